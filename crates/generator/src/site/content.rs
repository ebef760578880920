//! Parses the files of a deck into slides, scenes and words, searches its protocols, and merges its
//! templates with the built-in ones.

use crate::deck::caption::tree::Kind;
use crate::deck::caption::{self, Caption, CaptionContext, CaptionRoles};
use crate::deck::formula::macros::Macros;
use crate::deck::settings::{self, RoleSettings, Settings};
use crate::deck::slides::slide_scenes::SceneNames;
use crate::deck::slides::slide_table::JoinedTable;
use crate::deck::value_names::ValueNames;
use crate::deck::{self, Deck};
use crate::diagnostic::{Diagnostic, Diagnostics, Source, Span, has_errors, suggest};
use crate::draw::layout::neighbours::link_neighbours;
use crate::draw::style::look::RoleLooks;
use crate::page::templates;
use crate::page::templates::{built_in, deprecations};
use crate::protocol::analysis::names::legacy_plural;
use crate::protocol::program::{Program, RoleName};
use crate::scene::cast::RoleNames;
use crate::scene::parse::parse_scenes;
use crate::scene::parse::setup::SceneEnvironment;
use crate::scene::play::{Play, Protocols};
use crate::scene::run::Run;
use crate::scene::texts::SceneTexts;
use crate::scene::{ParsedScene, Scene};
use crate::site::inputs::{Folder, Inputs, Progress, ProgressCallback, TRANSLATIONS_DIR};
use crate::table::sheet;
use crate::table::toml_reader::Spanned;
use crate::table::translation::Translation;
use crate::table::tsv::Cell;
use crate::verify::cache::ResultCache;
use crate::verify::session::{SearchEvent, Verdict};
use crate::verify::{self, Verification, coverage, outside};
use crate::words::{self, Words};
use crate::{assemble, protocol};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::sync::Arc;

/// The prefix of protocol comments that are shown to readers.
const READER_COMMENT_PREFIX: &str = "#:";
/// The file extensions of tables, in order of precedence.
pub const TABLE_EXTENSIONS: [&str; 5] = ["tsv", "csv", "xlsx", "xlsm", "ods"];

/// A parsed deck with the results of its searches.
#[derive(Debug)]
pub struct Content {
    /// The settings and slides, if they could be parsed.
    pub deck: Option<Deck>,
    /// The looks of its roles.
    pub looks: RoleLooks,
    /// The built-in texts of its pages.
    pub words: Arc<Words>,
    /// The scenes.
    pub scenes: Vec<Scene>,
    /// The results of searches.
    pub verdicts: Vec<Verdict>,
    /// The number of searches that were postponed.
    pub n_postponed: usize,
    /// The search results to save for the next build.
    pub search_cache: ResultCache,
}

impl Content {
    /// Applies what depends on the slides to their scenes: whether they have stories, and which
    /// pictures follow each other.
    pub(super) fn adapt_scenes_to_slides(&mut self) {
        self.apply_story_setting();

        let names = self.scenes.iter().map(|scene| &scene.parsed.name);
        let indices: BTreeMap<&String, usize> = names.zip(0..).collect();
        let slides = self.deck.iter().flat_map(|deck| &deck.slides);
        let order: Vec<_> = slides
            .map(|slide| indices.get(slide.scene.as_ref()?).copied())
            .collect();
        link_neighbours(&mut self.scenes, &order);
    }

    /// Removes the stories and guesses from the scenes if the deck turns them off. This is only for
    /// its slides: the stories are still checked, and can be edited and exported as pictures.
    fn apply_story_setting(&mut self) {
        let Some(deck) = self.deck.as_mut().filter(|it| !it.settings.has_stories) else {
            return;
        };
        self.scenes = self.scenes.drain(..).map(Scene::without_story).collect();
        remove_questions(deck, &self.scenes);
    }
}

/// Removes the questions that stand in for a headline until a story ends. Those of games stay.
fn remove_questions(deck: &mut Deck, scenes: &[Scene]) {
    let is_game = |play: &Play| play.find.as_ref().is_some_and(|it| it.is_dare);
    let plays =
        |it: &&Scene| it.parsed.exercise.is_none() && it.play().is_some_and(|it| !is_game(it));
    let names: BTreeSet<&String> = scenes
        .iter()
        .filter(plays)
        .map(|it| &it.parsed.name)
        .collect();
    for slide in &mut deck.slides {
        let has_scene = slide.scene.as_ref().is_some_and(|it| names.contains(it));
        if has_scene && !slide.heading_text().is_empty() {
            slide.question = Caption::default();
        }
    }
}

/// Parses and checks a deck in one language, and returns it with its templates. Returns `None` if
/// that translation cannot be loaded.
pub fn parse_for_export(
    inputs: &Inputs,
    language: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> Option<(Content, built_in::TemplateFiles)> {
    let translation = match language {
        Some(tag) => Some(load_translation(&inputs.content, tag, diagnostics)?),
        None => None,
    };
    let translation = translation.as_ref();
    let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
    let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
    let content = parse_and_model_check(inputs, translation, &files, on_progress, diagnostics);
    Some((content, files))
}

/// Parses a deck, applies `translation` if there is one, and searches its protocols. Adds errors
/// and warnings to `diagnostics`.
pub fn parse_and_model_check(
    inputs: &Inputs,
    translation: Option<&Translation>,
    template_files: &built_in::TemplateFiles,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Content {
    let content = &inputs.content;
    // The settings come first, because their language decides the built-in words and how
    // spreadsheet cells are formatted.
    let settings = load_settings(content, template_files, translation, diagnostics);
    let language = settings
        .as_ref()
        .map_or(words::DEFAULT_LANGUAGE, |deck| &deck.language)
        .to_string();
    let mut words = built_in::load_words_for_language(&language, template_files, diagnostics);
    let slides = load_table(content, "slides", &language, diagnostics);

    let n_earlier_diagnostics = diagnostics.len();
    let value_settings = settings.as_ref().map_or(Vec::new(), |it| it.values.clone());
    let value_names = ValueNames::new(&value_settings, translation);
    let protocols = load_protocols(content, translation, &value_names, diagnostics);
    add_protocol_value_translations(&mut words, &protocols);
    let words = Arc::new(words);

    let role_settings = settings
        .as_ref()
        .map_or(&[][..], |settings| &settings.roles);
    let called = role_display_names(role_settings, &protocols, translation);
    let context = SceneEnvironment {
        protocols: &protocols,
        words: &words,
        role_names: &called,
        value_names: &value_names,
        translation,
        needs_cards: deprecations::needs_cards(template_files),
    };
    let source = load_optional_file(content, "scenes.toml", diagnostics);
    let scenes = parse_scenes(&source, context, diagnostics);

    // After an error, some roles may be missing, because the error may be in their declaration.
    let is_complete = !has_errors(&diagnostics[n_earlier_diagnostics..]);
    let looks = RoleLooks::assign_to_roles(
        &collect_role_names(&scenes, &protocols),
        is_complete,
        role_settings,
        diagnostics,
    )
    .with_theme_colours(theme_css(settings.as_ref(), template_files));

    // Texts can colour the names of roles, so they are rendered only once all roles are known.
    let roles = looks.to_caption_roles(is_complete, value_names);
    let macros = settings
        .as_ref()
        .map(|it| it.macros.clone())
        .unwrap_or_default();
    let captions = caption_context(content, &roles, &language, &macros, translation);
    let deck = slides.and_then(|slides| {
        let slides = SlideSources {
            table: &slides,
            scenes: scenes.iter().collect(),
            is_complete,
            has_neighbours: inputs.series.is_some(),
        };
        parse_deck(settings, &slides, template_files, &captions, diagnostics)
    });
    let texts = render_scene_texts(&scenes, &protocols, &captions, diagnostics);
    let scenes: Vec<ParsedScene> = (scenes.into_iter())
        .map(|it| with_roles_that_readers_click(it, deck.as_ref(), diagnostics))
        .collect();

    // Searching is slow, so it comes last, where any earlier error skips it.
    let mut cache = load_search_cache(inputs, diagnostics);
    let verified = run_model_checker_searches(
        inputs,
        &protocols,
        &scenes,
        &mut cache,
        on_progress,
        diagnostics,
    );
    let (results, values) = (&verified.findings, &value_settings);
    let scenes =
        assemble::assemble_scenes(scenes, texts, results, values, is_complete, diagnostics);
    if inputs.extras.advice && !has_errors(diagnostics) {
        coverage::warn_about_unchecked_claims(&protocols, &scenes, diagnostics);
        outside::warn_about_crashing_clients(&protocols, &scenes, diagnostics);
    }
    Content {
        deck,
        looks,
        words,
        scenes,
        verdicts: verified.verdicts,
        n_postponed: verified.n_postponed,
        search_cache: cache,
    }
}

/// Parses only the settings and slides again. The rest of the deck must be free of errors and
/// unchanged since `previous`.
pub(super) fn reparse_slides(
    inputs: &Inputs,
    translation: Option<&Translation>,
    files: &built_in::TemplateFiles,
    previous: &Content,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let content = &inputs.content;
    let settings = load_settings(content, files, translation, diagnostics)?;
    let (language, macros) = (settings.language.clone(), settings.macros.clone());
    let slides = SlideSources {
        table: &load_table(content, "slides", &language, diagnostics)?,
        scenes: previous.scenes.iter().map(|it| &*it.parsed).collect(),
        is_complete: true,
        has_neighbours: inputs.series.is_some(),
    };

    let roles = previous
        .looks
        .to_caption_roles(true, ValueNames::new(&settings.values, translation));
    let captions = caption_context(content, &roles, &language, &macros, translation);
    parse_deck(Some(settings), &slides, files, &captions, diagnostics)
}

/// Returns the context for rendering a deck's texts. Links to slides do not resolve in it yet.
fn caption_context<'a>(
    content: &'a Folder,
    roles: &'a CaptionRoles,
    language: &'a str,
    macros: &'a Macros,
    translation: Option<&'a Translation>,
) -> CaptionContext<'a> {
    CaptionContext {
        resolve_page: &|_| None,
        preserves_line_breaks: false,
        roles,
        language,
        macros,
        files: &content.files,
        translation,
    }
}

/// The table of slides, with the scenes that it can refer to.
struct SlideSources<'a> {
    table: &'a Arc<Source>,
    scenes: Vec<&'a ParsedScene>,
    /// Whether `scenes` is complete. After an error, some may be missing.
    is_complete: bool,
    /// Whether the deck is built together with others, to which it can link.
    has_neighbours: bool,
}

fn parse_deck(
    settings: Option<Settings>,
    slides: &SlideSources<'_>,
    files: &built_in::TemplateFiles,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let scenes = slides.scenes.iter();
    let names = SceneNames {
        slides: scenes
            .map(|scene| (scene.name.as_str(), scene.slides.as_slice()))
            .collect(),
        is_complete: slides.is_complete,
        last_state: settings.as_ref().and_then(|it| it.last_state.clone()),
    };

    let has_numbered_pages = deprecations::assumes_numbered_pages(files);
    let mut deck = deck::parse_deck(
        settings,
        slides.table,
        &names,
        captions,
        has_numbered_pages,
        diagnostics,
    )?;
    keep_cover_with_typed_title(&mut deck, &slides.scenes);
    if !slides.has_neighbours {
        deck.change_links_to_other_decks(&|_, _| None);
    }
    Some(deck)
}

/// Makes the title of slide 0 that of the deck if its picture only works on a cover. That cell is
/// where authors look for the title.
fn keep_cover_with_typed_title(deck: &mut Deck, scenes: &[&ParsedScene]) {
    let first = &mut deck.slides[0];
    let scene = scenes
        .iter()
        .find(|it| first.scene.as_ref() == Some(&it.name));
    let is_for_cover = scene.is_some_and(|it| !it.options.hidden_clicks.is_empty());
    if first.state == 0 && is_for_cover && !first.title.text.is_empty() {
        deck.settings.title = std::mem::take(&mut first.title).text;
    }
}

/// Returns a scene with its hidden roles if readers must click them. Only a cover does that for
/// them, and its row may have been moved.
fn with_roles_that_readers_click(
    scene: ParsedScene,
    deck: Option<&Deck>,
    diagnostics: &mut Diagnostics,
) -> ParsedScene {
    let (Some(deck), Some(span)) = (deck, scene.options.hidden_clicks.first()) else {
        return scene;
    };
    let has_cover = deck.slides[0].title.text.is_empty();
    let mut slides = deck.slides.iter().skip(usize::from(has_cover));
    let Some(slide) = slides.find(|it| it.scene.as_ref() == Some(&scene.name)) else {
        return scene;
    };
    let message = "readers must click a role that this picture hides, so all are drawn";
    let help = "only a cover makes that click itself; on other slides, remove the role from \
                `hide`, or let it act in a `story` or in `start`";
    let warning = Diagnostic::warning(slide.span.clone(), message).help(help);
    diagnostics.push(warning.with_related_span(span.clone(), "hidden here"));
    scene.with_all_roles()
}

/// Returns the CSS of the deck's theme, or an empty string if there is no such theme.
fn theme_css<'f>(settings: Option<&Settings>, files: &'f built_in::TemplateFiles) -> &'f str {
    let name = settings.map_or(settings::DEFAULT_THEME, |settings| &settings.theme);
    let theme = files.get(&templates::theme_file_path(name));
    theme.map_or("", |theme| &theme.text)
}

/// Runs the searches whose results are not in `cache`. Searches nothing if the deck already has an
/// error.
fn run_model_checker_searches(
    inputs: &Inputs,
    protocols: &Protocols,
    scenes: &[ParsedScene],
    cache: &mut ResultCache,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Verification {
    let verified = if has_errors(diagnostics) {
        Verification::default()
    } else {
        let mut news = |news: SearchEvent<'_>| on_progress(Progress::Searches(news));
        let mode = inputs.searches;
        verify::verify(protocols, scenes, cache, mode, &mut news, diagnostics)
    };
    // The searches are over, so there is nothing left for the callback to cancel.
    let _ = on_progress(Progress::Searched {
        found: cache,
        left: verified.n_postponed,
    });
    verified
}

/// Parses `deck.toml`, which is optional, and applies `translation` if there is one.
pub(super) fn load_settings(
    content: &Folder,
    files: &built_in::TemplateFiles,
    translation: Option<&Translation>,
    diagnostics: &mut Diagnostics,
) -> Option<Settings> {
    let source = load_optional_file(content, "deck.toml", diagnostics);
    let (themes, languages) = (
        templates::list_theme_names(files),
        words::available_languages(files.keys()),
    );
    let mut settings = settings::parse_deck_settings(&source, &themes, &languages, diagnostics)?;
    fill_in_title(&mut settings, content, diagnostics);

    let Some(translation) = translation else {
        return Some(settings);
    };

    if settings.language == translation.language {
        let message = format!("the deck is already written in `{}`", settings.language);
        let help = "set the language that your slides are written in, like `language = \"de\"`, \
                    or translate them into a different language";
        diagnostics.push(Diagnostic::error(source.span(0..0), message).help(help));
    }

    settings.translate(translation);
    Some(settings)
}

/// Takes the title from the table of slides, unless the settings have one.
pub(super) fn fill_in_title(
    settings: &mut Settings,
    content: &Folder,
    diagnostics: &mut Diagnostics,
) {
    // The errors in the table are reported when its slides are parsed.
    if settings.title.trim().is_empty()
        && let Some(table) = load_table(content, "slides", &settings.language, &mut Vec::new())
    {
        settings.title = deck::title::derive_title(&table, &content.files, diagnostics);
    }
}

/// Parses the search cache. Warns if it has entries, but none is readable.
fn load_search_cache(inputs: &Inputs, diagnostics: &mut Diagnostics) -> ResultCache {
    if ResultCache::has_only_unparsable_entries(&inputs.checks) {
        let path = format!("{}/.checks", inputs.content.name);
        let file = Source::new(path, "");
        let message = "the cached search results cannot be read";
        let help = "they may be from another version of Synod; the next build reruns the searches \
                    and replaces this file, so you do not need to do anything";
        diagnostics.push(Diagnostic::warning(file.span(0..0), message).help(help));
    }

    ResultCache::read(&inputs.checks)
}

/// Adds the translations of the protocols' symbolic values to `words`.
fn add_protocol_value_translations(words: &mut Words, protocols: &Protocols) {
    for program in protocols.values().flatten() {
        words.add_register_translations(program.words.iter().zip(&program.translated_words));
    }
}

/// Returns the display names of the roles that `deck.toml` or the translation renames.
fn role_display_names(
    role_settings: &[RoleSettings],
    protocols: &Protocols,
    translation: Option<&Translation>,
) -> RoleNames {
    let mut display_names: RoleNames = role_settings
        .iter()
        .filter_map(|settings| Some((settings.role.value.clone(), settings.display_name.clone()?)))
        .collect();
    let Some(translation) = translation else {
        return display_names;
    };

    for program in protocols.values().flatten() {
        let protocol_span = program.source.span(0..0);
        for role in &program.roles {
            if display_names.contains_key(&role.name) {
                continue;
            }
            // Earlier versions asked translators for this plural, whatever the protocol declared,
            // and their tables must keep working.
            let legacy_plural = legacy_plural(&role.name);
            let many = translation.translate_if_available(&legacy_plural);
            let many = if many == legacy_plural {
                translation.translate_at(&role.plural, &protocol_span)
            } else {
                many
            };

            let one = translation.translate_at(&role.name, &protocol_span);
            if one != role.name {
                let names = Vec::new();
                display_names.insert(role.name.clone(), RoleName { one, many, names });
            }
        }
    }
    display_names
}

/// Returns the scene `name` if it plays a protocol. Otherwise reports an error.
pub fn find_playable_scene<'a>(
    scenes: &'a [Scene],
    name: &str,
    content: &Folder,
    diagnostics: &mut Diagnostics,
) -> Option<(&'a Scene, &'a Run)> {
    let named = scenes.iter().find(|scene| scene.parsed.name == name);
    if let Some((scene, run)) = named.and_then(|scene| Some((scene, scene.run.as_ref()?))) {
        return Some((scene, run));
    }

    let play: Vec<&str> = scenes
        .iter()
        .filter(|scene| scene.run.is_some())
        .map(|scene| scene.parsed.name.as_str())
        .collect();

    diagnostics.push(match named {
        Some(scene) => {
            let message = format!("nothing happens in the scene `{name}`");
            let help = "give it a `protocol`, and a `story` or a `demo`";
            Diagnostic::error(scene.parsed.span.clone(), message).help(help)
        }
        None => {
            let path = format!("{}/scenes.toml", content.name);
            let source = Source::new(path, "");
            let message = format!("there is no scene `{name}` with a protocol");
            Diagnostic::error(source.span(0..0), message)
                .help(suggest::unknown_name_help(name, play))
        }
    });

    None
}

/// Renders the authors' texts in scenes, and the reader comments of their protocols, as HTML.
fn render_scene_texts(
    scenes: &[ParsedScene],
    protocols: &Protocols,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Vec<SceneTexts> {
    let about: BTreeMap<&str, Arc<Caption>> = protocols
        .iter()
        .filter_map(|(name, program)| {
            Some((
                name.as_str(),
                render_reader_comments(&program.as_ref()?.source, captions, diagnostics).into(),
            ))
        })
        .collect();

    let is_translated = captions.translation.is_some();
    let render_scene = |scene| {
        let render = |text: &_| render_scene_markdown(text, captions, diagnostics);
        SceneTexts::render(scene, &about, is_translated, render)
    };
    scenes.iter().map(render_scene).collect()
}

/// Renders the `#:` comments of a protocol as HTML.
fn render_reader_comments(
    protocol: &Arc<Source>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let markdown: String = protocol
        .text
        .split_inclusive('\n')
        .map(blank_all_but_reader_comment)
        .collect();
    let start = markdown.len() - markdown.trim_start().len();
    let end = markdown.trim_end().len();

    if start >= end {
        return Caption::default();
    }

    // Start at the beginning of the line, because indentation is significant in a Markdown list.
    let start = markdown[..start].rfind('\n').map_or(0, |before| before + 1);
    let markdown = &markdown[start..end];
    let cell = Cell {
        text: markdown,
        span: protocol.span(start..end),
    };
    caption::render_caption(&cell, captions, diagnostics)
}

/// Replaces everything in a line with spaces except the text of a reader comment. This preserves
/// byte offsets, so that errors point to the right place in the protocol.
fn blank_all_but_reader_comment(line: &str) -> String {
    match line.strip_prefix(READER_COMMENT_PREFIX) {
        Some(comment) => " ".repeat(READER_COMMENT_PREFIX.len()) + comment,
        None => " ".repeat(line.trim_end_matches('\n').len()) + "\n",
    }
}

/// Renders a string from `scenes.toml` as HTML.
fn render_scene_markdown(
    markdown: &Spanned<String>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    // The span includes the quotation marks.
    let Span { source, range } = &markdown.span;
    let range = range.start + 1..range.end - 1;
    let cell = Cell {
        text: &markdown.value,
        span: source.span(range),
    };

    let caption = caption::render_sentence(&cell, captions, diagnostics);

    // In double quotes, TOML silently turns the start of `\times`, `\neq` or `\rho` into a control
    // character.
    if caption.tree.has(|it| matches!(it, Kind::Formula(_))) {
        let literal = source.text[markdown.span.range.clone()].replace("\\\\", "");
        let is_lost = |escape| literal.starts_with('"') && literal.contains(escape);
        if ["\\t", "\\n", "\\r"].into_iter().any(is_lost) {
            let message = "a formula in this text has lost a backslash";
            let help = "put the text in single quotes (`'…'`); in double quotes, `\\t`, `\\n` and \
                        `\\r` turn into whitespace";
            diagnostics.push(Diagnostic::error(markdown.span.clone(), message).help(help));
        }
    }
    caption
}

/// Parses all files `protocols/*.protocol`. One with errors is entered as `None`.
fn load_protocols(
    content: &Folder,
    translation: Option<&Translation>,
    value_names: &ValueNames,
    diagnostics: &mut Diagnostics,
) -> Protocols {
    let mut protocols = Protocols::new();
    for (path, bytes) in &content.files {
        let name = path.strip_prefix("protocols/");
        let Some(name) = name.and_then(|name| name.strip_suffix(".protocol")) else {
            continue;
        };

        let source = Source::from_bytes(&format!("{}/{path}", content.name), bytes, diagnostics);
        let program = match translation {
            Some(translation) => parse_translated_protocol(&source, translation),
            None => protocol::compile(&source),
        };

        let program = program.map(|program| value_names.apply_to(program));
        let program = program.map_err(|errors| diagnostics.extend(errors));
        protocols.insert(name.to_string(), program.ok().map(Arc::new));
    }
    protocols
}

/// Parses a protocol with its texts translated.
fn parse_translated_protocol(
    source: &Arc<Source>,
    translation: &Translation,
) -> Result<Program, Diagnostics> {
    let span = source.span(0..0);
    let source = protocol::map_string_literals(source, |text| {
        protocol::sanitize_literal(&translation.translate_at(text, &span))
    });
    let mut program = protocol::compile(&source)?;

    let words = program.words.iter().map(|word| word.replace('_', " "));
    program.translated_words = words
        .map(|word| translation.translate_at(&word, &span))
        .collect();
    Ok(program)
}

/// Returns all role names of a deck, in order of first use by its scenes and then its protocols.
fn collect_role_names(scenes: &[ParsedScene], protocols: &Protocols) -> Vec<String> {
    let cast = scenes
        .iter()
        .flat_map(|scene| scene.cast.roles.iter().map(|(role, _)| role));
    let programs = protocols.values().flatten();
    let others = programs.flat_map(|program| program.roles.iter().map(|role| &role.name));

    let mut roles: Vec<String> = Vec::new();
    for role in cast.chain(others) {
        if !roles.contains(role) {
            roles.push(role.clone());
        }
    }
    roles
}

/// Returns the tags of the languages that have a table in the folder `translations`.
pub fn translation_languages(content: &Folder) -> BTreeSet<&str> {
    let names = content
        .files
        .keys()
        .filter_map(|name| name.strip_prefix(TRANSLATIONS_DIR));
    // A copy may be called `de (1).csv`.
    names
        .filter(|name| has_table_extension(name))
        .filter_map(|name| name.split(['.', ' ']).next())
        .collect()
}

fn has_table_extension(file_name: &str) -> bool {
    let extension = file_name.rsplit('.').next().unwrap_or_default();
    TABLE_EXTENSIONS.contains(&extension.to_lowercase().as_str())
}

/// Warns about translations in an unsupported format, such as Excel's `de.txt`.
pub fn warn_about_ignored_translations(content: &Folder, diagnostics: &mut Diagnostics) {
    for path in content
        .files
        .keys()
        .filter(|path| !has_table_extension(path))
    {
        let name = path.strip_prefix(TRANSLATIONS_DIR);
        let language = name.and_then(|name| name.split(['.', ' ']).next());
        // Unlike a `readme.txt`, a translation begins with a language code.
        let is_code =
            |tag: &&str| matches!(tag.split(['-', '_']).next().map(str::len), Some(2 | 3));
        let Some(language) = language.filter(is_code) else {
            continue;
        };

        let table = format!("{TRANSLATIONS_DIR}{language}");
        let help =
            table_conversion_hint(path, &table).unwrap_or(format!("rename it to `{table}.tsv`"));
        let file = Source::new(format!("{}/{path}", content.name), "");
        let warning = Diagnostic::warning(file.span(0..0), "this translation is ignored");
        diagnostics.push(warning.help(help));
    }
}

/// Parses the translation into `language`. Reports an error if there is none.
pub fn load_translation(
    content: &Folder,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Translation> {
    let name = format!("{TRANSLATIONS_DIR}{language}");
    let table = load_table(content, &name, language, diagnostics)?;
    Some(Translation::parse(language, &table, diagnostics))
}

/// Returns the possible file names of the table `name`, in order of precedence.
fn table_file_candidates(name: &str) -> [String; 5] {
    TABLE_EXTENSIONS.map(|extension| format!("{name}.{extension}"))
}

/// Returns the name of the file from which the table `name` is read.
pub fn find_table_file(content: &Folder, name: &str) -> Option<String> {
    table_file_candidates(name)
        .into_iter()
        .find(|file| content.files.contains_key(file))
}

/// Parses only the table of slides, and ignores its errors.
pub fn parse_slide_table(content: &Folder) -> Option<JoinedTable> {
    let ignored = &mut Diagnostics::new();
    let source = load_table(content, "slides", words::DEFAULT_LANGUAGE, ignored)?;
    Some(JoinedTable::parse(&source, &content.files, ignored))
}

/// Loads the table `name`, and warns about other files that seem to be the same table. Spreadsheet
/// cells are formatted for `language`.
pub fn load_table(
    content: &Folder,
    name: &str,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let candidates = table_file_candidates(name);
    let mut existing = candidates
        .iter()
        .filter(|name| content.files.contains_key(*name));
    let Some(first) = existing.next() else {
        return load_required_file(content, &candidates[0], diagnostics);
    };

    let keep = "keep only the one that you edit";
    let copies = content
        .files
        .keys()
        .filter(|other| !candidates.contains(other) && is_copy_of_table(other, name));
    let others = existing.map(|other| (other, keep.to_string()));

    let copies = copies.map(|other| {
        let help = match table_conversion_hint(other, name) {
            Some(hint) => format!("{keep}; to use this one, remove `{first}` and {hint}"),
            None => keep.to_string(),
        };
        (other, help)
    });

    for (other, help) in others.chain(copies) {
        let unread = Source::new(format!("{}/{other}", content.name), "");
        let message = format!("this table is ignored, because `{first}` also exists");
        diagnostics.push(Diagnostic::warning(unread.span(0..0), message).help(help));
    }

    if sheet::EXTENSIONS
        .iter()
        .any(|extension| first.ends_with(extension))
    {
        let path = content.display_path(first);
        sheet::read_spreadsheet(&path, &content.files[first], language, diagnostics)
    } else {
        load_required_file(content, first, diagnostics)
    }
}

/// Returns the text of a file, which is empty if the file is missing. That is an error only if
/// another file has nearly its name.
pub(super) fn load_optional_file(
    content: &Folder,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Arc<Source> {
    let is_intended =
        content.files.contains_key(name) || misnamed_file_hint(content, name).is_some();
    let source = is_intended.then(|| load_required_file(content, name, diagnostics));
    (source.flatten()).unwrap_or_else(|| Source::new(content.display_path(name), ""))
}

/// Returns the text of a required file. Reports an error if it is missing.
pub fn load_required_file(
    content: &Folder,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let path = content.display_path(name);
    if let Some(bytes) = content.files.get(name) {
        return Some(Source::from_bytes(&path, bytes, diagnostics));
    }

    let empty_source = Source::new(path.as_str(), "");
    let missing = Diagnostic::error(empty_source.span(0..0), format!("`{path}` is missing"));

    let language = name
        .strip_prefix(TRANSLATIONS_DIR)
        .and_then(|name| name.split('.').next());
    let help = match (misnamed_file_hint(content, name), language) {
        (Some(help), _) => help,
        (None, Some(language)) => format!("to create it, run `synod translate {language}`"),
        (None, None) => "to create a deck, run `synod new DIR`".to_string(),
    };
    diagnostics.push(missing.help(help));
    None
}

/// Returns a hint if another file is probably meant to be `name`: it has nearly this name, or is
/// the only table.
fn misnamed_file_hint(content: &Folder, name: &str) -> Option<String> {
    let (stem, extension) = name.rsplit_once('.')?;
    if extension == "toml" {
        let is_near = |other: &&String| other.to_lowercase().starts_with(name);
        let other = content.files.keys().find(is_near)?;
        return Some(format!(
            "rename `{other}` to `{name}`; Windows may hide the file extension"
        ));
    }

    let folder = stem.rfind('/').map_or("", |end| &stem[..=end]);
    let mut tables = content.files.keys().filter(|other| {
        let rest = other.strip_prefix(folder);
        rest.is_some_and(|rest| !rest.contains('/')) && intended_table_extension(other).is_some()
    });
    let other = tables
        .clone()
        .find(|other| is_copy_of_table(other, stem))
        // Any table in the deck's own folder may be the slides, but another translation is just
        // another language.
        .or_else(|| tables.next().filter(|_| folder.is_empty()));
    if let Some(other) = other {
        return table_conversion_hint(other, stem);
    }

    // Excel saves tab-separated tables as `.txt`, but so many other files have that extension that
    // the hint is only conditional.
    let names = content.files.keys().filter(|_| folder.is_empty());
    let texts = names.filter(|other| other.to_lowercase().ends_with(".txt"));
    let text = texts.min_by_key(|other| !other.to_lowercase().contains(stem))?;
    Some(format!("if `{text}` is the table, rename it to `{name}`"))
}

/// Returns whether a file seems to be a copy of the table `name`: `slides (1).csv`,
/// `Lecture - slides.csv`, `slides.xlsx.csv`.
fn is_copy_of_table(file: &str, name: &str) -> bool {
    let (folder, name) = name.split_at(name.rfind('/').map_or(0, |end| end + 1));
    let file = file.strip_prefix(folder).unwrap_or_default();

    let lower = file.to_lowercase();
    let mut words = lower.split(|letter: char| !letter.is_alphanumeric() && letter != '/');
    intended_table_extension(file).is_some() && words.any(|word| word == name.to_lowercase())
}

/// Returns the extension that a table file should have, or an empty string if it has to be
/// converted by another program. Returns `None` if the file is not a table.
fn intended_table_extension(file: &str) -> Option<&'static str> {
    let lower = file.to_lowercase();
    let mut extensions = lower.rsplit('.');
    let known = |extension: &str| {
        TABLE_EXTENSIONS
            .into_iter()
            .find(|known| *known == extension)
    };
    match extensions.next()? {
        "xls" | "xlsb" | "xltx" | "fods" | "ots" | "numbers" | "gsheet" => Some(""),
        "tab" | "slides" => Some("tsv"),
        "txt" => match extensions.next()? {
            // Excel saves tab-separated tables under this name, and a browser may add a number.
            stem if stem.trim_end_matches(|letter: char| !letter.is_alphabetic()) == "slides" => {
                Some("tsv")
            }
            // Windows hides extensions, so `slides.tsv.txt` looks like `slides.tsv`.
            extension => known(extension),
        },
        extension => known(extension),
    }
}

/// Returns a hint on how to turn `file` into the table `name`.
fn table_conversion_hint(file: &str, name: &str) -> Option<String> {
    Some(match intended_table_extension(file)? {
        "" => {
            format!(
                "open `{file}` in your spreadsheet program and save it as an Excel workbook, \
                 `{name}.xlsx`"
            )
        }
        extension => format!("rename `{file}` to `{name}.{extension}`"),
    })
}

/// Returns the built-in templates, overridden and extended by the deck's own. Warns about those
/// that no page uses.
pub fn merge_with_built_in_templates(
    deck_templates: &Folder,
    diagnostics: &mut Diagnostics,
) -> built_in::TemplateFiles {
    let mut files: built_in::TemplateFiles = built_in::template_files();
    let has_bundles = deck_templates
        .files
        .keys()
        .any(|path| path.starts_with("bundles/"));
    for (path, bytes) in &deck_templates.files {
        let source = Source::from_bytes(
            &format!("{}/{path}", deck_templates.name),
            bytes,
            diagnostics,
        );
        if !files.contains_key(path) && !is_extra_template_used(deck_templates, path) {
            // A deck may keep the source modules of its bundles beside them.
            let is_module = path.ends_with(".js") && !path.starts_with("bundles/");
            if !is_module || !has_bundles {
                diagnostics.push(unused_template_warning(&source, path, is_module, &files));
            }
        } else if files
            .get(path)
            .is_none_or(|ours| !deprecations::is_unchanged_copy(path, &ours.text, &source.text))
        {
            // An unchanged copy keeps counting as built in.
            files.insert(path.clone(), source);
        }
    }
    files
}

/// Returns whether pages use a deck's template that has no built-in counterpart.
fn is_extra_template_used(deck_templates: &Folder, path: &str) -> bool {
    let is_partial = path.starts_with("partials/");
    path.starts_with("theme/")
        || path.starts_with("words/")
        || deprecations::PARTIAL_PLAYERS.contains(&path)
        || is_partial
            && deck_templates
                .files
                .values()
                .any(|text| mentions_path(text, path))
}

fn unused_template_warning(
    source: &Arc<Source>,
    path: &str,
    is_module: bool,
    known: &built_in::TemplateFiles,
) -> Diagnostic {
    let remedy = if is_module {
        "to replace a script, name your file `bundles/first.js`, `bundles/reader.js` or \
         `bundles/player.js`"
            .into()
    } else {
        suggest::unknown_name_help(path, known.keys().map(String::as_str))
    };
    let message = format!("no page uses `{path}`");
    Diagnostic::warning(source.span(0..0), message).help(remedy)
}

/// Returns whether the text of a template contains the path of another one.
fn mentions_path(text: &[u8], path: &str) -> bool {
    text.windows(path.len())
        .any(|window| window == path.as_bytes())
}
