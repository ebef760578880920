//! Parses the files of a deck into slides, scenes and words, searches its protocols, and merges its
//! templates with the built-in ones.

use crate::deck::caption::{self, Caption, CaptionRoles, Captions, Images};
use crate::deck::pictures::SceneNames;
use crate::deck::sanitizer::Sanitizer;
use crate::deck::settings::{self, RoleSettings, Settings};
use crate::deck::{self, Deck};
use crate::diagnostic::{Diagnostic, Diagnostics, Place, Source, any_mistake, suggest};
use crate::draw::look::Looks;
use crate::page::{built_in, former, templates};
use crate::protocol;
use crate::protocol::analysis::names::former_plural;
use crate::protocol::program::{Program, RoleName};
use crate::scene::cast::RoleNames;
use crate::scene::play::{Play, Protocols};
use crate::scene::{self, Scene, guess};
use crate::site::{Folder, Inputs, OnBuild, Progress};
use crate::table::keyed::Placed;
use crate::table::sheet;
use crate::table::translation::Translation;
use crate::table::tsv::Cell;
use crate::verify::cache::ResultCache;
use crate::verify::session::{News, Verdict};
use crate::verify::{self, Verified, outside, unsearched};
use crate::words::{self, Words};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The prefix of protocol comments that are shown to readers.
const ABOUT: &str = "#:";
/// The file extensions of tables, in order of precedence.
pub const TABLES: [&str; 5] = ["tsv", "csv", "xlsx", "xlsm", "ods"];
/// The folder with the texts in other languages.
pub const TRANSLATIONS: &str = "translations/";

/// A parsed deck with the results of its searches.
#[derive(Debug)]
pub struct Content {
    /// The settings and slides, if they could be parsed.
    pub deck: Option<Deck>,
    /// The looks of its roles.
    pub looks: Looks,
    /// The built-in texts of its pages.
    pub words: Arc<Words>,
    /// The scenes.
    pub scenes: Vec<Scene>,
    /// The results of searches.
    pub verdicts: Vec<Verdict>,
    /// The number of searches that were postponed.
    pub unsearched: usize,
    /// The search results to save for the next build.
    pub kept: ResultCache,
}

/// Parses a deck, applies `translation` if there is one, and searches its protocols. Adds errors
/// and warnings to `diagnostics`.
pub fn read(
    inputs: &Inputs,
    translation: Option<&Translation>,
    template_files: &built_in::TemplateFiles,
    on_progress: &mut OnBuild<'_>,
    diagnostics: &mut Diagnostics,
) -> Content {
    let content = &inputs.content;
    let settings = settings(content, template_files, translation, diagnostics);
    let language = settings
        .as_ref()
        .map_or(words::LANGUAGE, |deck_settings| &deck_settings.language)
        .to_string();
    let mut words = built_in::words(&language, template_files, diagnostics);
    let slides = table(content, "slides", &language, diagnostics);

    let n_earlier_diagnostics = diagnostics.len();
    let protocols = protocols(content, translation, diagnostics);
    add_values(&mut words, &protocols);
    let words = Arc::new(words);

    let role_settings = settings
        .as_ref()
        .map_or(&[][..], |settings| &settings.roles);
    let called = called(role_settings, &protocols, translation);
    let mut scenes = read_scenes(content, &protocols, &words, &called, diagnostics);
    translate_scenes(&mut scenes, translation);

    // After an error, some roles may be missing, because the error may be in their declaration.
    let is_complete = !any_mistake(&diagnostics[n_earlier_diagnostics..]);
    let looks = Looks::of(
        &roles(&scenes, &protocols),
        is_complete,
        role_settings,
        diagnostics,
    )
    .in_theme(theme_text(settings.as_ref(), template_files));

    let roles = looks.in_captions(is_complete);
    let sanitizer = Sanitizer::new();
    let captions = captions(content, &roles, &language, &sanitizer, translation);
    let deck = slides.and_then(|slides| {
        let slides = NamedSlides {
            table: &slides,
            scenes: &scenes,
            is_complete,
        };
        read_deck(settings, &slides, template_files, &captions, diagnostics)
    });
    say_all(&mut scenes, &protocols, &captions, diagnostics);

    let mut cache = earlier_results(inputs, diagnostics);
    let verified = search(
        inputs,
        &protocols,
        &mut scenes,
        &mut cache,
        on_progress,
        diagnostics,
    );
    Content {
        deck,
        looks,
        words,
        scenes,
        verdicts: verified.verdicts,
        unsearched: verified.unsearched,
        kept: cache,
    }
}

/// Parses only the settings and slides again. The rest of the deck must be free of errors and
/// unchanged since `previous`.
pub(super) fn read_slides(
    inputs: &Inputs,
    translation: Option<&Translation>,
    files: &built_in::TemplateFiles,
    previous: &Content,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let content = &inputs.content;
    let settings = settings(content, files, translation, diagnostics)?;
    let language = settings.language.clone();
    let slides = NamedSlides {
        table: &table(content, "slides", &language, diagnostics)?,
        scenes: &previous.scenes,
        is_complete: true,
    };

    let (roles, sanitizer) = (previous.looks.in_captions(true), Sanitizer::new());
    let captions = captions(content, &roles, &language, &sanitizer, translation);
    read_deck(Some(settings), &slides, files, &captions, diagnostics)
}

/// Returns the context for rendering a deck's texts. Links to slides do not resolve in it yet.
fn captions<'a>(
    content: &'a Folder,
    roles: &'a CaptionRoles,
    language: &'a str,
    sanitizer: &'a Sanitizer,
    translation: Option<&'a Translation>,
) -> Captions<'a> {
    Captions {
        page: &|_| None,
        keeps_lines: false,
        roles,
        language,
        files: &content.files,
        sanitizer,
        translation,
    }
}

/// The table of slides, with the scenes that it can refer to.
struct NamedSlides<'a> {
    table: &'a Arc<Source>,
    scenes: &'a [Scene],
    /// Whether `scenes` is complete. After an error, some may be missing.
    is_complete: bool,
}

fn read_deck(
    settings: Option<Settings>,
    slides: &NamedSlides<'_>,
    files: &built_in::TemplateFiles,
    captions: &Captions<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let scenes = slides.scenes.iter();
    let names = SceneNames {
        slides: scenes
            .map(|scene| (scene.name.as_str(), scene.slides.as_slice()))
            .collect(),
        is_complete: slides.is_complete,
    };

    let has_numbered_pages = former::knows_only_numbers(files);
    deck::read(
        settings,
        slides.table,
        &names,
        captions,
        has_numbered_pages,
        diagnostics,
    )
}

/// Returns the CSS of the deck's theme, or an empty string if there is no such theme.
fn theme_text<'f>(settings: Option<&Settings>, files: &'f built_in::TemplateFiles) -> &'f str {
    let name = settings.map_or(settings::THEME, |settings| &settings.theme);
    let theme = files.get(&templates::theme(name));
    theme.map_or("", |theme| &theme.text)
}

/// Runs the searches whose results are not in `cache`, and applies the results to the scenes.
/// Searches nothing if the deck already has an error.
fn search(
    inputs: &Inputs,
    protocols: &Protocols,
    scenes: &mut [Scene],
    cache: &mut ResultCache,
    on_progress: &mut OnBuild<'_>,
    diagnostics: &mut Diagnostics,
) -> Verified {
    let verified = if any_mistake(diagnostics) {
        Verified::default()
    } else {
        let mut news = |news: News<'_>| on_progress(Progress::Searches(news));
        let mode = inputs.searches;
        verify::verify(protocols, scenes, cache, mode, &mut news, diagnostics)
    };
    // The searches are over, so there is nothing left for the callback to cancel.
    let _ = on_progress(Progress::Searched {
        found: cache,
        left: verified.unsearched,
    });

    for (scene, findings) in scenes.iter_mut().zip(&verified.findings) {
        scene.take(findings, diagnostics);
    }
    guess::deal(scenes);

    if inputs.extras.advice && !any_mistake(diagnostics) {
        unsearched::warn(protocols, scenes, diagnostics);
        outside::warn(protocols, scenes, diagnostics);
    }
    verified
}

/// Parses `deck.toml`, and applies `translation` if there is one.
pub(super) fn settings(
    content: &Folder,
    files: &built_in::TemplateFiles,
    translation: Option<&Translation>,
    diagnostics: &mut Diagnostics,
) -> Option<Settings> {
    let source = source(content, "deck.toml", diagnostics)?;
    let (themes, languages) = (templates::themes(files), words::languages(files.keys()));
    let mut settings = settings::read(&source, &themes, &languages, diagnostics)?;

    let Some(translation) = translation else {
        return Some(settings);
    };

    if settings.language == translation.language {
        let message = format!("the deck itself is in `{}`", settings.language);
        let help = "write the language of your slides here, like `language = \"de\"`, or translate \
                    them into another one";
        diagnostics.push(Diagnostic::mistake(source.place(0..0), message).help(help));
    }

    settings.translate(translation);
    Some(settings)
}

/// Parses the search cache. Warns if it has entries, but none is readable.
fn earlier_results(inputs: &Inputs, diagnostics: &mut Diagnostics) -> ResultCache {
    if ResultCache::is_foreign(&inputs.checks) {
        let path = format!("{}/.checks", inputs.content.name);
        let file = Source::new(path, "");
        let message = "the results of earlier searches cannot be read";
        let help = "they may be from another version of Synod. You need not do anything: the next \
                    build searches again, and replaces this file";
        diagnostics.push(Diagnostic::warning(file.place(0..0), message).help(help));
    }

    ResultCache::read(&inputs.checks)
}

/// Parses `scenes.toml`, which is optional.
fn read_scenes(
    content: &Folder,
    protocols: &Protocols,
    words: &Arc<Words>,
    role_names: &RoleNames,
    diagnostics: &mut Diagnostics,
) -> Vec<Scene> {
    let Some(bytes) = content.files.get("scenes.toml") else {
        if misnamed(content, "scenes.toml").is_some() {
            // This call only reports the missing file, with a hint to rename the other one.
            source(content, "scenes.toml", diagnostics);
        }
        return Vec::new();
    };
    let source = Source::read(&format!("{}/scenes.toml", content.name), bytes, diagnostics);
    scene::read::scenes(&source, protocols, words, role_names, diagnostics)
}

/// Adds the translations of the protocols' symbolic values to `words`.
fn add_values(words: &mut Words, protocols: &Protocols) {
    for program in protocols.values().flatten() {
        words.add_values(program.words.iter().zip(&program.translated_words));
    }
}

/// Translates the texts of scenes, if there is a translation.
fn translate_scenes(scenes: &mut [Scene], translation: Option<&Translation>) {
    let Some(translation) = translation else {
        return;
    };
    for scene in scenes {
        let span = scene.place.clone();
        scene.translate(&|text| translation.text_at(text, &span));
    }
}

/// Returns the display names of the roles that `deck.toml` or the translation renames.
fn called(
    role_settings: &[RoleSettings],
    protocols: &Protocols,
    translation: Option<&Translation>,
) -> RoleNames {
    let mut called: RoleNames = role_settings
        .iter()
        .filter_map(|settings| Some((settings.role.value.clone(), settings.called.clone()?)))
        .collect();
    let Some(translation) = translation else {
        return called;
    };

    for program in protocols.values().flatten() {
        let protocol_span = program.source.place(0..0);
        for role in &program.roles {
            if called.contains_key(&role.name) {
                continue;
            }
            // Earlier versions asked translators for this plural, whatever the protocol declared,
            // and their tables must keep working.
            let legacy_plural = former_plural(&role.name);
            let many = translation.name(&legacy_plural);
            let many = if many == legacy_plural {
                translation.text_at(&role.plural, &protocol_span)
            } else {
                many
            };

            let one = translation.text_at(&role.name, &protocol_span);
            if one != role.name {
                let names = Vec::new();
                called.insert(role.name.clone(), RoleName { one, many, names });
            }
        }
    }
    called
}

/// Returns the scene `name` if it plays a protocol. Otherwise reports an error.
pub fn playing<'a>(
    scenes: &'a [Scene],
    name: &str,
    content: &Folder,
    diagnostics: &mut Diagnostics,
) -> Option<(&'a Scene, &'a Play)> {
    let named = scenes.iter().find(|scene| scene.name == name);
    if let Some((scene, play)) = named.and_then(|scene| Some((scene, scene.play.as_ref()?))) {
        return Some((scene, play));
    }

    let play: Vec<&str> = scenes
        .iter()
        .filter(|scene| scene.play.is_some())
        .map(|scene| scene.name.as_str())
        .collect();

    diagnostics.push(match named {
        Some(scene) => {
            let message = format!("nothing happens in the scene `{name}`");
            let help = "a scene that plays has a `protocol`, and a `story` or a `demo`";
            Diagnostic::mistake(scene.place.clone(), message).help(help)
        }
        None => {
            let path = format!("{}/scenes.toml", content.name);
            let source = Source::new(path, "");
            let message = format!("no scene that plays is called `{name}`");
            Diagnostic::mistake(source.place(0..0), message).help(suggest::remedy(name, play))
        }
    });

    None
}

/// Renders the authors' texts in scenes, and the reader comments of their protocols, as HTML.
fn say_all(
    scenes: &mut [Scene],
    protocols: &Protocols,
    captions: &Captions<'_>,
    diagnostics: &mut Diagnostics,
) {
    let about: BTreeMap<&str, String> = protocols
        .iter()
        .filter_map(|(name, program)| {
            Some((
                name.as_str(),
                about(&program.as_ref()?.source, captions, diagnostics),
            ))
        })
        .collect();

    for scene in scenes {
        scene.typeset(&about, &mut |raw_text| {
            let Caption { html, text, .. } = sentence(raw_text, captions, diagnostics);
            // The source serves as the plain text unless the two really differ: a formula becomes
            // its characters, images and speaker notes are left out, and a translation replaces it.
            let has_other_text = html.contains("<math")
                || html.contains("<img")
                || raw_text.value.contains(":::")
                || captions.translation.is_some();
            (html, has_other_text.then_some(text))
        });
    }
}

/// Renders the `#:` comments of a protocol as HTML.
fn about(protocol: &Arc<Source>, captions: &Captions<'_>, diagnostics: &mut Diagnostics) -> String {
    let markdown: String = protocol
        .text
        .split_inclusive('\n')
        .map(for_readers)
        .collect();
    let start = markdown.len() - markdown.trim_start().len();
    let end = markdown.trim_end().len();

    if start >= end {
        return String::new();
    }

    // Start at the beginning of the line, because indentation is significant in a Markdown list.
    let start = markdown[..start].rfind('\n').map_or(0, |before| before + 1);
    let markdown = &markdown[start..end];
    let cell = Cell {
        text: markdown,
        place: protocol.place(start..end),
    };
    caption::read(&cell, Images::Inside, captions, diagnostics).html
}

/// Replaces everything in a line with spaces except the text of a reader comment. This preserves
/// byte offsets, so that errors point to the right place in the protocol.
fn for_readers(line: &str) -> String {
    match line.strip_prefix(ABOUT) {
        Some(comment) => " ".repeat(ABOUT.len()) + comment,
        None => " ".repeat(line.trim_end_matches('\n').len()) + "\n",
    }
}

/// Renders a string from `scenes.toml` as HTML.
fn sentence(
    say: &Placed<String>,
    captions: &Captions<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    // The span includes the quotation marks.
    let Place { source, range } = &say.place;
    let range = range.start + 1..range.end - 1;
    let cell = Cell {
        text: &say.value,
        place: source.place(range),
    };

    let mut caption = caption::read(&cell, Images::Inside, captions, diagnostics);

    // In double quotes, TOML silently turns the start of `\times`, `\neq` or `\rho` into a control
    // character.
    if caption.html.contains("<math") {
        let literal = source.text[say.place.range.clone()].replace("\\\\", "");
        let is_lost = |escape| literal.starts_with('"') && literal.contains(escape);
        if ["\\t", "\\n", "\\r"].into_iter().any(is_lost) {
            let message = "a formula in this text has lost a backslash";
            let help = "put the text in single quotes, `'` `'`: in double quotes, `\\t`, `\\n` and \
                        `\\r` are spaces";
            diagnostics.push(Diagnostic::mistake(say.place.clone(), message).help(help));
        }
    }

    // A single paragraph is inline text, and needs no `<p>`.
    let paragraph = caption
        .html
        .strip_prefix("<p>")
        .and_then(|html| html.strip_suffix("</p>"));
    if let Some(paragraph) = paragraph.filter(|paragraph| !paragraph.contains("<p>")) {
        caption.html = paragraph.to_string();
    }
    caption
}

/// Parses all files `protocols/*.protocol`. One with errors is entered as `None`.
fn protocols(
    content: &Folder,
    translation: Option<&Translation>,
    diagnostics: &mut Diagnostics,
) -> Protocols {
    let mut protocols = Protocols::new();
    for (path, bytes) in &content.files {
        let name = path.strip_prefix("protocols/");
        let Some(name) = name.and_then(|name| name.strip_suffix(".protocol")) else {
            continue;
        };

        let source = Source::read(&format!("{}/{path}", content.name), bytes, diagnostics);
        let program = match translation {
            Some(translation) => read_translated(&source, translation),
            None => protocol::read(&source),
        };

        let program = program.map_err(|errors| diagnostics.extend(errors));
        protocols.insert(name.to_string(), program.ok().map(Arc::new));
    }
    protocols
}

/// Parses a protocol with its texts translated.
fn read_translated(
    source: &Arc<Source>,
    translation: &Translation,
) -> Result<Program, Diagnostics> {
    let span = source.place(0..0);
    let source = protocol::with_texts(source, |text| {
        protocol::as_text(&translation.text_at(text, &span))
    });
    let mut program = protocol::read(&source)?;

    let words = program.words.iter().map(|word| word.replace('_', " "));
    program.translated_words = words
        .map(|word| translation.text_at(&word, &span))
        .collect();
    Ok(program)
}

/// Returns all role names of a deck, in order of first use by its scenes and then its protocols.
fn roles(scenes: &[Scene], protocols: &Protocols) -> Vec<String> {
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
pub fn languages(content: &Folder) -> BTreeSet<&str> {
    let names = content
        .files
        .keys()
        .filter_map(|name| name.strip_prefix(TRANSLATIONS));
    // A copy may be called `de (1).csv`.
    names
        .filter(|name| is_table(name))
        .filter_map(|name| name.split(['.', ' ']).next())
        .collect()
}

fn is_table(file_name: &str) -> bool {
    let extension = file_name.rsplit('.').next().unwrap_or_default();
    TABLES.contains(&extension.to_lowercase().as_str())
}

/// Warns about translations in an unsupported format, such as Excel's `de.txt`.
pub fn unread_translations(content: &Folder, diagnostics: &mut Diagnostics) {
    for path in content.files.keys().filter(|path| !is_table(path)) {
        let name = path.strip_prefix(TRANSLATIONS);
        let language = name.and_then(|name| name.split(['.', ' ']).next());
        // Unlike a `readme.txt`, a translation begins with a language code.
        let is_code =
            |tag: &&str| matches!(tag.split(['-', '_']).next().map(str::len), Some(2 | 3));
        let Some(language) = language.filter(is_code) else {
            continue;
        };

        let table = format!("{TRANSLATIONS}{language}");
        let help = remedy(path, &table).unwrap_or(format!("rename it to `{table}.tsv`"));
        let file = Source::new(format!("{}/{path}", content.name), "");
        let warning = Diagnostic::warning(file.place(0..0), "this translation is not read");
        diagnostics.push(warning.help(help));
    }
}

/// Parses the translation into `language`. Reports an error if there is none.
pub fn translation(
    content: &Folder,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Translation> {
    let name = format!("{TRANSLATIONS}{language}");
    let table = table(content, &name, language, diagnostics)?;
    Some(Translation::read(language, &table, diagnostics))
}

/// Returns the possible file names of the table `name`, in order of precedence.
fn table_files(name: &str) -> [String; 5] {
    TABLES.map(|extension| format!("{name}.{extension}"))
}

/// Returns the name of the file from which the table `name` is read.
pub fn table_file(content: &Folder, name: &str) -> Option<String> {
    table_files(name)
        .into_iter()
        .find(|file| content.files.contains_key(file))
}

/// Loads the table `name`, and warns about other files that seem to be the same table. Spreadsheet
/// cells are formatted for `language`.
pub fn table(
    content: &Folder,
    name: &str,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let candidates = table_files(name);
    let mut existing = candidates
        .iter()
        .filter(|name| content.files.contains_key(*name));
    let Some(first) = existing.next() else {
        return source(content, &candidates[0], diagnostics);
    };

    let keep = "keep only the one that you edit";
    let copies = content
        .files
        .keys()
        .filter(|other| !candidates.contains(other) && is_copy(other, name));
    let others = existing.map(|other| (other, keep.to_string()));

    let copies = copies.map(|other| {
        let help = match remedy(other, name) {
            Some(hint) => format!("{keep}; to read this one, remove `{first}` and {hint}"),
            None => keep.to_string(),
        };
        (other, help)
    });

    for (other, help) in others.chain(copies) {
        let unread = Source::new(format!("{}/{other}", content.name), "");
        let message = format!("this table is not read, because there is also `{first}`");
        diagnostics.push(Diagnostic::warning(unread.place(0..0), message).help(help));
    }

    if sheet::ENDINGS
        .iter()
        .any(|extension| first.ends_with(extension))
    {
        let path = format!("{}/{first}", content.name);
        sheet::read(&path, &content.files[first], language, diagnostics)
    } else {
        source(content, first, diagnostics)
    }
}

/// Returns the text of a required file. Reports an error if it is missing.
pub fn source(content: &Folder, name: &str, diagnostics: &mut Diagnostics) -> Option<Arc<Source>> {
    let path = format!("{}/{name}", content.name);
    if let Some(bytes) = content.files.get(name) {
        return Some(Source::read(&path, bytes, diagnostics));
    }

    let empty_source = Source::new(path.as_str(), "");
    let missing = Diagnostic::mistake(empty_source.place(0..0), format!("`{path}` is missing"));

    let language = name
        .strip_prefix(TRANSLATIONS)
        .and_then(|name| name.split('.').next());
    let help = match (misnamed(content, name), language) {
        (Some(help), _) => help,
        (None, Some(language)) => format!("`synod translate {language}` makes it"),
        (None, None) => "`synod new DIR` makes a deck to start from".to_string(),
    };
    diagnostics.push(missing.help(help));
    None
}

/// Returns a hint if another file is probably meant to be `name`: it has nearly this name, or is
/// the only table.
fn misnamed(content: &Folder, name: &str) -> Option<String> {
    let (stem, extension) = name.rsplit_once('.')?;
    if extension == "toml" {
        let is_near = |other: &&String| other.to_lowercase().starts_with(name);
        let other = content.files.keys().find(is_near)?;
        return Some(format!(
            "rename `{other}` to `{name}`; Windows hides the end of a name"
        ));
    }

    let folder = stem.rfind('/').map_or("", |end| &stem[..=end]);
    let mut tables = content.files.keys().filter(|other| {
        let rest = other.strip_prefix(folder);
        rest.is_some_and(|rest| !rest.contains('/')) && meant(other).is_some()
    });
    let other = tables
        .clone()
        .find(|other| is_copy(other, stem))
        .or_else(|| tables.next().filter(|_| folder.is_empty()));
    if let Some(other) = other {
        return remedy(other, stem);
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
fn is_copy(file: &str, name: &str) -> bool {
    let (folder, name) = name.split_at(name.rfind('/').map_or(0, |end| end + 1));
    let file = file.strip_prefix(folder).unwrap_or_default();

    let lower = file.to_lowercase();
    let mut words = lower.split(|letter: char| !letter.is_alphanumeric() && letter != '/');
    meant(file).is_some() && words.any(|word| word == name.to_lowercase())
}

/// Returns the extension that a table file should have, or an empty string if it has to be
/// converted by another program. Returns `None` if the file is not a table.
fn meant(file: &str) -> Option<&'static str> {
    let lower = file.to_lowercase();
    let mut extensions = lower.rsplit('.');
    let known = |extension: &str| TABLES.into_iter().find(|known| *known == extension);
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
fn remedy(file: &str, name: &str) -> Option<String> {
    Some(match meant(file)? {
        "" => {
            format!("open `{file}` in its program, and save it as an Excel workbook, `{name}.xlsx`")
        }
        extension => format!("rename `{file}` to `{name}.{extension}`"),
    })
}

/// Returns the built-in templates, overridden and extended by the deck's own. Warns about those
/// that no page uses.
pub fn template_files(
    deck_templates: &Folder,
    diagnostics: &mut Diagnostics,
) -> built_in::TemplateFiles {
    let mut files: built_in::TemplateFiles = built_in::sources();
    let has_bundles = deck_templates
        .files
        .keys()
        .any(|path| path.starts_with("bundles/"));
    for (path, bytes) in &deck_templates.files {
        let source = Source::read(
            &format!("{}/{path}", deck_templates.name),
            bytes,
            diagnostics,
        );
        if !files.contains_key(path) && !is_used(deck_templates, path) {
            // A deck may keep the source modules of its bundles beside them.
            let is_module = path.ends_with(".js") && !path.starts_with("bundles/");
            if !is_module || !has_bundles {
                diagnostics.push(unused(&source, path, is_module, &files));
            }
        } else if files.get(path).is_none_or(|ours| ours.text != source.text) {
            // An unchanged copy keeps counting as built in.
            files.insert(path.clone(), source);
        }
    }
    files
}

/// Returns whether pages use a deck's template that has no built-in counterpart.
fn is_used(deck_templates: &Folder, path: &str) -> bool {
    let is_partial = path.starts_with("partials/");
    path.starts_with("theme/")
        || path.starts_with("words/")
        || is_partial
            && deck_templates
                .files
                .values()
                .any(|text| includes(text, path))
}

fn unused(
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
        suggest::remedy(path, known.keys().map(String::as_str))
    };
    let message = format!("no page uses `{path}`");
    Diagnostic::warning(source.place(0..0), message).help(remedy)
}

/// Returns whether the text of a template contains the path of another one.
fn includes(text: &[u8], path: &str) -> bool {
    text.windows(path.len())
        .any(|window| window == path.as_bytes())
}
