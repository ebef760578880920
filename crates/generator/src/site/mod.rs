//! Turns the files of a deck into the files of a site: all of them, or none if there is an error.

pub mod content;
pub mod course;
pub mod exam;
mod first_use;
mod inputs;
mod lint;
pub mod preview;
pub mod screen;

pub use crate::site::inputs::{BuildOptions, Folder, Inputs, Progress, ProgressCallback};
pub use crate::site::inputs::{
    SLIDE_TABLES, TABLE_PATH_ENTRY, TRANSLATIONS_DIR, TRANSLATIONS_PATH_ENTRY, is_slide_table,
};

use crate::checker::threads;
use crate::deck::slides::Slide;
use crate::deck::{self, Deck, settings};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, Source, has_errors, suggest};
use crate::draw::animation::{self, AnimatedSvg};
use crate::page::chunks::Contents;
use crate::page::context::{Card, ExitLink, OtherLanguage};
use crate::page::course::front_page;
use crate::page::course::series::{SITE_SEARCH_PAGE, SiteDeck, url_from_translation};
use crate::page::csp::FinishedPage;
use crate::page::documents::{overview, picture};
use crate::page::slide::{PageRenderer, count_text_steps};
use crate::page::templates::{self, Templates, built_in, deprecations};
use crate::scene::Scene;
use crate::scene::play::Play;
use crate::site::content::Content;
use crate::site::first_use::{FirstUse, FirstUseIndex};
use crate::table::translation::Translation;
use crate::words;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::sync::Arc;

/// A finished deck.
#[derive(Debug, Default)]
pub struct Site {
    /// The title of the deck.
    pub title: String,
    /// Its card on the front page.
    pub card: Card,
    /// The files, by name.
    pub files: BTreeMap<String, Contents>,
    /// The new contents of `.checks`, to pass to the next build.
    pub checks: String,
    /// The number of searches that were postponed.
    pub unsearched: usize,
    /// The URL at which the deck will be published, or empty.
    pub address: String,
    /// The pages that refer to a preview image of their slide, which the caller still has to
    /// render.
    pub previews: Vec<String>,
    /// The pages with a list that appears one point at a time. Their previews show all points.
    #[doc(hidden)]
    pub pages_with_points: BTreeSet<String>,
    /// The slides in order.
    #[doc(hidden)]
    pub slides: Vec<SlidePage>,
    /// The same deck in other languages, by language tag. The tag is also the name of its folder.
    pub translations: BTreeMap<String, Site>,
}

/// The page of a slide.
#[derive(Clone, Debug)]
pub struct SlidePage {
    /// The number that readers see.
    pub number: u32,
    /// The name of its file.
    pub page: String,
    /// How often Next stays on the slide: for a sentence, a point of a list, or an answer.
    pub n_steps: usize,
    /// Whether it is an exercise.
    pub is_exercise: bool,
}

impl SlidePage {
    fn new(slide: &Slide, scene: Option<&Scene>) -> SlidePage {
        let is_exercise = scene.is_some_and(|scene| scene.parsed.exercise.is_some());
        let n_steps = match scene.and_then(Scene::play) {
            _ if is_exercise => 1,
            Some(play) => play.story.beats.len(),
            None => count_text_steps(slide, scene),
        };
        SlidePage {
            number: slide.number,
            page: slide.page.clone(),
            n_steps,
            is_exercise,
        }
    }
}

impl Site {
    /// Returns all files by path, including those of translations.
    pub fn all_files(&self) -> BTreeMap<String, &Contents> {
        let files = self.files.iter();
        let mut all: BTreeMap<String, &Contents> =
            files.map(|(name, file)| (name.clone(), file)).collect();

        for (language, site) in &self.translations {
            let files = site.files.iter();
            all.extend(files.map(|(name, file)| (format!("{language}/{name}"), file)));
        }
        all
    }

    /// Like [`Site::all_files`], but with the bytes, which are assembled for one file at a time.
    pub fn all_bytes(&self) -> impl Iterator<Item = (String, Cow<'_, [u8]>)> {
        let files = self.all_files().into_iter();
        files.map(|(name, contents)| (name, contents.bytes()))
    }
}

/// Builds a deck in all its languages and reports to `on_progress` regularly. Adds errors and
/// warnings to `diagnostics`; returns `None` if there is an error.
pub fn build(
    inputs: &Inputs,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    build_among(inputs, None, on_progress, diagnostics)
}

/// Like [`build`]. If all `decks` of the site are known, links to any other deck become plain
/// text. They are not a part of [`Series`], whose fields other programs rely on.
pub fn build_among(
    inputs: &Inputs,
    decks: Option<&[SiteDeck]>,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let mut site = build_one_language(inputs, decks, None, "", on_progress, diagnostics)?;
    content::warn_about_ignored_translations(&inputs.content, diagnostics);
    let languages = content::translation_languages(&inputs.content);
    if !languages.is_empty() {
        // Translations reuse the search results.
        let inputs = Inputs {
            checks: site.checks.clone(),
            ..inputs.clone()
        };

        for language in languages {
            let original_language = &site.card.language;
            let translated = build_translation(
                &inputs,
                decks,
                language,
                original_language,
                on_progress,
                diagnostics,
            )?;
            site.translations.insert(language.to_string(), translated);
        }
    }
    Some(site)
}

/// Builds a translation of a deck. Reports only errors, and warnings about the translation itself:
/// the deck's own warnings have been reported already.
fn build_translation(
    inputs: &Inputs,
    decks: Option<&[SiteDeck]>,
    language: &str,
    original_language: &str,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let mut all_diagnostics = Diagnostics::new();
    let translation = content::load_translation(&inputs.content, language, &mut all_diagnostics)
        .filter(|_| !has_errors(&all_diagnostics));
    let site = translation.and_then(|translation| {
        let site = build_one_language(
            inputs,
            decks,
            Some(&translation),
            original_language,
            on_progress,
            &mut all_diagnostics,
        );
        if inputs.extras.advice {
            translation.report_missing_and_unused(&mut all_diagnostics);
        }
        site
    });

    let folder = format!("{}/{}", inputs.content.name, TRANSLATIONS_DIR);
    diagnostics.extend(all_diagnostics.into_iter().filter(|diagnostic| {
        diagnostic.severity == Severity::Error || diagnostic.place.source.path.starts_with(&folder)
    }));
    site
}

/// Returns links to the deck in each language except the one being built.
fn other_language_links(
    inputs: &Inputs,
    translation: Option<&Translation>,
    original_language: &str,
    files: &built_in::TemplateFiles,
) -> Vec<OtherLanguage> {
    let to_root = if translation.is_some() { "../" } else { "" };
    let current = translation.map_or(original_language, |translation| &translation.language);

    let others = content::translation_languages(&inputs.content)
        .into_iter()
        .map(|tag| (tag, format!("{tag}/")));
    let all = [(original_language, String::new())]
        .into_iter()
        .chain(others)
        .filter(|(tag, _)| *tag != current);
    all.map(|(tag, folder)| OtherLanguage {
        tag: tag.to_string(),
        name: built_in::native_language_name(tag, files),
        folder: format!("{to_root}{folder}"),
    })
    .collect()
}

/// The texts that a translation lacks.
#[derive(Debug, Default)]
pub struct MissingTranslations {
    /// How many texts have no translation yet.
    pub n_texts: usize,
    /// The rows to add to the table, in the order of the slides. Each names the slide on which its
    /// text first appears.
    pub rows: String,
    /// The header row for a new table.
    pub header: String,
}

/// Finds the texts of a deck that have no translation into `language` yet. Adds errors to
/// `diagnostics`.
pub fn find_missing_translations(
    inputs: &Inputs,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> MissingTranslations {
    let is_new = !content::translation_languages(&inputs.content).contains(language);
    let translation = if is_new {
        Some(Translation::empty(language, &Source::new("", "")))
    } else {
        content::load_translation(&inputs.content, language, diagnostics)
    };
    let Some(translation) = translation else {
        return MissingTranslations::default();
    };

    let files = content::merge_with_built_in_templates(&inputs.templates, diagnostics);
    let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
    // The translation records each text that it is asked for and does not have.
    let content = content::parse_and_model_check(
        inputs,
        Some(&translation),
        &files,
        on_progress,
        diagnostics,
    );

    let first_uses = FirstUseIndex::from_content(&content);
    let missing =
        translation.missing_translations(|entry| first_uses.lookup_first_use(entry.span.as_ref()));
    let new = missing.iter().filter(|entry| !entry.is_listed);
    let rows = new.map(
        |entry| match first_uses.lookup_first_use(entry.span.as_ref()) {
            FirstUse::OnSlide(slide, _) => {
                translation.format_untranslated_row(&entry.text, &slide.to_string())
            }
            _ => translation.format_untranslated_row(&entry.text, ""),
        },
    );

    MissingTranslations {
        n_texts: missing.len(),
        rows: rows.collect(),
        header: translation.header_line(),
    }
}

/// Builds a deck in one language: that of `translation`, or else its own. `original_language` is
/// used only with a translation.
fn build_one_language(
    inputs: &Inputs,
    decks: Option<&[SiteDeck]>,
    translation: Option<&Translation>,
    original_language: &str,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let files = content::merge_with_built_in_templates(&inputs.templates, diagnostics);
    let mut content =
        content::parse_and_model_check(inputs, translation, &files, on_progress, diagnostics);
    content.adapt_scenes_to_slides();
    let Content {
        deck,
        looks,
        words,
        scenes,
        search_cache: cache,
        n_postponed: unsearched,
        ..
    } = content;

    let theme = deck
        .as_ref()
        .map_or(deck::settings::DEFAULT_THEME, |deck| &deck.settings.theme);
    // The templates are checked even if the deck has errors, so one build reports both.
    let templates = Templates::new(&files, theme, &words, diagnostics);
    let mut deck = deck.filter(|_| !has_errors(diagnostics))?;
    link_to_other_decks(&mut deck, decks, translation);

    let all_scenes = &scenes;
    let scenes = scenes_by_slide(&deck, all_scenes);
    deprecations::warn_about_homework_in_old_templates(&files, &scenes, diagnostics);
    lint::warn_about_unseen_content(&deck, &scenes, all_scenes, diagnostics);
    if inputs.extras.advice {
        let theme = files.get(&templates::theme_file_path(&deck.settings.theme));
        lint::run_optional_lints(&deck, all_scenes, theme, diagnostics);
    }

    let preview = (deck.settings.has_stories)
        .then(|| choose_front_page_scene(&deck, all_scenes, diagnostics))
        .flatten();
    let original_language = if translation.is_some() {
        original_language
    } else {
        &deck.settings.language
    };
    let languages = other_language_links(inputs, translation, original_language, &files);
    let renderer = |series| PageRenderer::new(&deck, &looks, &templates, series, languages);
    // A translation has its own search, and no card on the front page.
    let pages = match (&inputs.series, translation) {
        (Some(series), Some(_)) => {
            renderer(None).with_links_from_translation(series, decks.unwrap_or_default())
        }
        (series, _) => renderer(series.as_ref()),
    };

    let page_files = render_all_pages(
        &pages,
        &deck,
        &scenes,
        inputs.extras,
        on_progress,
        diagnostics,
    )?;

    let address = deck.settings.address.clone();
    // Link previews need absolute URLs, so they exist only if the deck has an address.
    let previewed = deck.slides.iter().filter(|_| !address.is_empty());
    let site = Site {
        title: deck.settings.title.clone(),
        card: pages.build_front_page_card(&scenes, preview),
        files: page_files,
        checks: cache.write(),
        unsearched,
        previews: previewed.map(|slide| slide.page.clone()).collect(),
        pages_with_points: (deck.slides.iter().zip(&scenes))
            .filter(|(slide, scene)| count_text_steps(slide, **scene) > 0)
            .map(|(slide, _)| slide.page.clone())
            .collect(),
        slides: (deck.slides.iter().zip(&scenes))
            .map(|(slide, scene)| SlidePage::new(slide, *scene))
            .collect(),
        address,
        translations: BTreeMap::new(),
    };
    (!has_errors(diagnostics)).then_some(site)
}

/// Makes plain text of the links to decks that the site lacks, and adjusts those of a translation,
/// which lies one folder deeper.
fn link_to_other_decks(
    deck: &mut Deck,
    decks: Option<&[SiteDeck]>,
    translation: Option<&Translation>,
) {
    deck.change_links_to_other_decks(&|folder, page| {
        let exists = decks.is_none_or(|all| all.iter().any(|it| it.folder == folder));
        exists.then(|| match translation {
            Some(it) => url_from_translation(decks.unwrap_or_default(), &it.language, folder, page),
            None => format!("../{folder}/{page}"),
        })
    });
}

/// Returns the title of a deck. Returns `None` if there is no deck, or if `deck.toml` is invalid,
/// which [`build`] reports.
pub fn parse_deck_title(inputs: &Inputs) -> Option<String> {
    let ignored = &mut Diagnostics::new();
    let source = content::load_optional_file(&inputs.content, "deck.toml", ignored);
    let mut settings = settings::parse_deck_settings(&source, &[], &[], ignored)?;
    content::fill_in_title(&mut settings, &inputs.content, ignored);
    Some(settings.title).filter(|title| !title.is_empty())
}

/// Builds the front page and the search of several decks from the folder name and card of each.
/// Adds errors to `diagnostics`; returns `None` if there is one.
pub fn build_front_page(
    own_templates: &Folder,
    title: &str,
    links: &[ExitLink],
    cards: &[(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let first = cards.first().map(|(_, card)| card);
    let templates = load_site_templates(own_templates, first, diagnostics);
    let page = front_page::render_front_page(&templates, title, links, cards, diagnostics)?;
    let search = front_page::render_site_search(&templates, title, cards, diagnostics)?;
    let files = [("index.html", page), (SITE_SEARCH_PAGE, search)];
    let site = Site {
        title: title.to_string(),
        files: files.map(|(name, page)| (name.to_string(), page)).into(),
        ..Site::default()
    };
    (!has_errors(diagnostics)).then_some(site)
}

/// Loads the templates for the pages that decks share, with the theme and language of the first.
fn load_site_templates(
    own_templates: &Folder,
    first: Option<&Card>,
    diagnostics: &mut Diagnostics,
) -> Templates {
    let files = content::merge_with_built_in_templates(own_templates, diagnostics);
    let language = first.map_or(words::DEFAULT_LANGUAGE, |card| &card.language);
    let words = Arc::new(built_in::load_words_for_language(
        language,
        &files,
        diagnostics,
    ));
    let theme = first.map_or(deck::settings::DEFAULT_THEME, |card| &card.theme);
    Templates::new(&files, theme, &words, diagnostics)
}

/// Parses a deck and searches its protocols, without rendering pages. Adds errors and warnings to
/// `diagnostics`.
pub fn load_content(
    inputs: &Inputs,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Content {
    let files = content::merge_with_built_in_templates(&inputs.templates, diagnostics);
    content::parse_and_model_check(inputs, None, &files, on_progress, diagnostics)
}

/// The maximum duration of an animation, in seconds.
const ANIMATION_SECONDS_MAX: u32 = 120;

/// Renders the story of the scene `name` as an animated SVG, translated if `language` is given.
/// Adds errors to `diagnostics`; returns `None` if there is one.
pub fn render_scene_animation(
    inputs: &Inputs,
    (name, language): (&str, Option<&str>),
    diagnostics: &mut Diagnostics,
) -> Option<AnimatedSvg> {
    let (content, files) = content::parse_for_export(inputs, language, diagnostics)?;
    let deck = content.deck.as_ref().filter(|_| !has_errors(diagnostics))?;
    let (scene, run) =
        content::find_playable_scene(&content.scenes, name, &inputs.content, diagnostics)?;

    if let Some((message, help)) = reason_scene_cannot_be_animated(name, &run.play) {
        diagnostics.push(Diagnostic::error(scene.parsed.span.clone(), message).help(help));
        return None;
    }

    let templates = Templates::new(&files, &deck.settings.theme, &content.words, diagnostics);
    let svg = picture::render_animated_svg(deck, scene, run, &content.looks, &templates);
    (!has_errors(diagnostics)).then_some(svg)
}

/// Returns an error message and a hint if a scene cannot be animated.
fn reason_scene_cannot_be_animated(name: &str, play: &Play) -> Option<(String, String)> {
    let seconds = animation::loop_duration_ms(play).div_ceil(1000);
    if play.story.beats.is_empty() && play.find.is_some() {
        Some((
            format!("the run that `{name}` shows has not been found yet"),
            "run `synod verify` to find it".to_string(),
        ))
    } else if play.story.beats.is_empty() {
        Some((
            format!("nothing happens in `{name}` until a reader clicks"),
            "give it a `story` or a `demo`".to_string(),
        ))
    } else if seconds > ANIMATION_SECONDS_MAX {
        Some((
            format!(
                "`{name}` takes {seconds} s, but a picture can last at most \
                 {ANIMATION_SECONDS_MAX} s"
            ),
            format!("shorten the story; run `synod tell {name}` to see what happens in it"),
        ))
    } else {
        None
    }
}

/// Chooses the scene that represents the deck on the front page: the author's choice, or else the
/// last of the scenes with the most beats.
fn choose_front_page_scene<'a>(
    deck: &Deck,
    scenes: &'a [Scene],
    diagnostics: &mut Diagnostics,
) -> Option<&'a Scene> {
    let longest = || animatable_scenes(scenes).max_by_key(|(_, play)| play.story.beats.len());
    let Some(chosen) = &deck.settings.picture else {
        return longest().map(|(scene, _)| scene);
    };

    let is_chosen = |scene: &Scene| scene.parsed.name == chosen.value;
    let chosen_scene = animatable_scenes(scenes).find(|(scene, _)| is_chosen(scene));
    // A scene whose run is still to be found by a search has no story yet, so we do not warn about
    // it.
    let is_searched = |scene: &Scene| scene.play().is_some_and(|play| play.find.is_some());
    let mut scenes_of_name = scenes.iter().filter(|scene| is_chosen(scene));

    if chosen_scene.is_none() && !scenes_of_name.any(is_searched) {
        let name = &chosen.value;
        let message = format!("there is no scene `{name}` with a story or demo to show");
        let names = animatable_scenes(scenes).map(|(scene, _)| scene.parsed.name.as_str());
        let warning = Diagnostic::warning(chosen.span.clone(), message);
        diagnostics.push(warning.help(suggest::unknown_name_help(name, names)));
    }

    chosen_scene.or_else(longest).map(|(scene, _)| scene)
}

/// Returns the scenes that have a story or a demo that is short enough to animate.
fn animatable_scenes(scenes: &[Scene]) -> impl Iterator<Item = (&Scene, &Play)> + Clone {
    let plays = scenes
        .iter()
        .filter_map(|scene| Some((scene, scene.play()?)));
    plays.filter(|(_, play)| {
        let seconds = animation::loop_duration_ms(play).div_ceil(1000);
        !play.story.beats.is_empty() && seconds <= ANIMATION_SECONDS_MAX
    })
}

/// Returns the scene of each slide, in the order of the slides.
fn scenes_by_slide<'a>(deck: &Deck, scenes: &'a [Scene]) -> Vec<Option<&'a Scene>> {
    let by_name: BTreeMap<&str, &Scene> = scenes
        .iter()
        .map(|scene| (scene.parsed.name.as_str(), scene))
        .collect();
    let scene = |slide: &Slide| by_name.get(slide.scene.as_deref()?).copied();
    deck.slides.iter().map(scene).collect()
}

/// The file name and contents of a page.
type NamedPage = (String, FinishedPage);

/// Renders all pages of a deck, and returns them by file name.
fn render_all_pages(
    pages: &PageRenderer<'_>,
    deck: &Deck,
    scenes: &[Option<&Scene>],
    options: BuildOptions,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<BTreeMap<String, Contents>> {
    // The other pages take as long as all slides together, so we render both in parallel.
    let (slides, others) = run_in_parallel(
        diagnostics,
        |diagnostics| render_slide_pages(pages, deck, scenes, on_progress, diagnostics),
        |diagnostics| render_auxiliary_pages(pages, scenes, options.notes, diagnostics),
    );
    let (slides, mut others) = (slides?, others?);

    // The single file contains the other pages, so it has to wait for both threads.
    if options.single {
        let overview = others.iter().filter(|(name, _)| name == "overview.html");
        let inner = slides.iter().chain(overview);
        let inner = inner.map(|(name, page)| (&**name, page)).collect();

        let single =
            pages.render_deck_as_single_file(scenes, &inner, options.notes, diagnostics)?;
        others.push(("deck.html".to_string(), single));
    }

    let all = slides.into_iter().chain(others);
    Some(all.map(|(name, page)| (name, page.html)).collect())
}

/// Renders the page of each slide, and a redirect from its former name if it has one.
fn render_slide_pages(
    pages: &PageRenderer<'_>,
    deck: &Deck,
    scenes: &[Option<&Scene>],
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<NamedPage>> {
    let mut rendered = Vec::with_capacity(scenes.len());
    for (index, slide) in deck.slides.iter().enumerate() {
        // A template that fails for one slide would fail for the next one too, so stop at the
        // first.
        rendered.push((
            slide.page.clone(),
            pages.render_slide(index, scenes, diagnostics)?,
        ));
        if let Some(former) = &slide.former_page {
            rendered.push((
                former.clone(),
                pages.render_redirect_to_slide(slide, diagnostics)?,
            ));
        }
        // The callback can cancel only searches, so its answer does not matter here.
        let _ = on_progress(Progress::Pages {
            pages: index + 1,
            of: scenes.len(),
        });
    }
    Some(rendered)
}

/// Renders the overview, the presenter window, the printout, the page to read and the search.
fn render_auxiliary_pages(
    pages: &PageRenderer<'_>,
    scenes: &[Option<&Scene>],
    with_notes: bool,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<NamedPage>> {
    let mut others = vec![
        (
            "overview.html".to_string(),
            overview::render_overview(pages, scenes, diagnostics)?,
        ),
        (
            "present.html".to_string(),
            pages.render_presenter_page(scenes, with_notes, diagnostics)?,
        ),
        (
            "print.html".to_string(),
            pages.render_print_page(scenes, with_notes, diagnostics)?,
        ),
        (
            pages.deck_context.read.clone(),
            pages.render_reading_page(scenes, diagnostics)?,
        ),
    ];
    // The decks of a site share one search.
    if !pages.deck_context.above {
        let search = pages.render_search_page(scenes, diagnostics)?;
        others.push((pages.deck_context.search.clone(), search));
    }
    Some(others)
}

/// Runs `first` on this thread and `second` on another one. The diagnostics of `first` come first,
/// so their order does not depend on timing.
fn run_in_parallel<A, B: Send>(
    diagnostics: &mut Diagnostics,
    first: impl FnOnce(&mut Diagnostics) -> A,
    second: impl FnOnce(&mut Diagnostics) -> B + Send,
) -> (A, B) {
    threads::scope(|scope| {
        let second = scope.spawn(|| {
            let mut diagnostics = Diagnostics::new();
            (second(&mut diagnostics), diagnostics)
        });

        let first = first(diagnostics);
        let (second, more) = second.join().expect("making pages does not panic");
        // A problem that both find is reported once.
        let more: Diagnostics = more
            .into_iter()
            .filter(|diagnostic| !diagnostics.contains(diagnostic))
            .collect();
        diagnostics.extend(more);
        (first, second)
    })
}
