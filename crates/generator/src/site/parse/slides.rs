//! Parses the table of slides against the scenes of its deck.

use crate::page::templates::built_in::TemplateFiles;
use crate::page::templates::deprecations;
use crate::site::inputs::{Folder, Inputs};
use crate::site::read::files::load_table;
use crate::site::read::load_settings;
use deck::Deck;
use deck::caption::{CaptionContext, CaptionRoles};
use deck::formula::macros::Macros;
use deck::settings::Settings;
use deck::slides::slide_scenes::SceneNames;
use deck::value_names::ValueNames;
use diagnostic::{Diagnostic, Diagnostics, Source};
use draw::style::look::RoleLooks;
use scene::{ParsedScene, Scene};
use std::sync::Arc;
use table::translation::Translation;

/// The table of slides, with the scenes that it can refer to.
pub(super) struct SlideSources<'a> {
    pub table: &'a Arc<Source>,
    pub scenes: Vec<&'a ParsedScene>,
    /// Whether `scenes` is complete. After an error, some may be missing.
    pub is_complete: bool,
    /// Whether the deck is built together with others, to which it can link.
    pub has_neighbours: bool,
}

/// Parses the slides, each with the scene that it shows.
pub(super) fn parse_slides_with_scenes(
    settings: Option<Settings>,
    slides: &SlideSources<'_>,
    files: &TemplateFiles,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let scenes = slides.scenes.iter();
    let names = SceneNames {
        slides: scenes
            .map(|scene| (scene.name.as_str(), scene.slides.as_slice()))
            .collect(),
        is_complete: slides.is_complete,
        last_state: settings.as_ref().and_then(|deck| deck.last_state.clone()),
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

/// Parses only the settings and slides again. The rest of the deck must be free of errors and
/// unchanged since `scenes` and `looks` were built.
pub(crate) fn reparse_slides(
    inputs: &Inputs,
    translation: Option<&Translation>,
    files: &TemplateFiles,
    scenes: &[Scene],
    looks: &RoleLooks,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let content = &inputs.content;
    let settings = load_settings(content, files, translation, diagnostics)?;
    let language = settings.language.clone();
    let macros = settings.macros.clone();
    let slides = SlideSources {
        table: &load_table(content, "slides", &language, diagnostics)?,
        scenes: scenes.iter().map(|scene| &*scene.parsed).collect(),
        is_complete: true,
        has_neighbours: inputs.series.is_some(),
    };

    let roles = looks.to_caption_roles(true, ValueNames::new(&settings.values, translation));
    let captions = caption_context(content, &roles, &language, &macros, translation);
    parse_slides_with_scenes(Some(settings), &slides, files, &captions, diagnostics)
}

/// Returns the context for rendering a deck's texts. Links to slides do not resolve in it yet.
pub(super) fn caption_context<'a>(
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
        reveal: Default::default(),
    }
}

/// Returns a scene with its hidden roles if readers must click them. Only a cover does that for
/// them, and its row may have been moved.
pub(super) fn with_roles_that_readers_click(
    scene: ParsedScene,
    deck: Option<&Deck>,
    diagnostics: &mut Diagnostics,
) -> ParsedScene {
    let (Some(deck), Some(span)) = (deck, scene.options.hidden_clicks.first()) else {
        return scene;
    };
    let has_cover = deck.slides[0].title.text.is_empty();
    let mut slides = deck.slides.iter().skip(usize::from(has_cover));
    let Some(slide) = slides.find(|slide| slide.scene.as_ref() == Some(&scene.name)) else {
        return scene;
    };
    let message = "readers must click a role that this picture hides, so all are drawn";
    let help = "only a cover makes that click itself; on other slides, remove the role from \
                `hide`, or let it act in a `story` or in `start`";
    let warning = Diagnostic::warning(slide.span.clone(), message).help(help);
    diagnostics.push(warning.with_related_span(span.clone(), "hidden here"));
    scene.with_all_roles()
}

/// Makes the title of slide 0 that of the deck if its picture only works on a cover. That cell is
/// where authors look for the title.
fn keep_cover_with_typed_title(deck: &mut Deck, scenes: &[&ParsedScene]) {
    let first = &mut deck.slides[0];
    let scene = scenes
        .iter()
        .find(|scene| first.scene.as_ref() == Some(&scene.name));
    let is_for_cover = scene.is_some_and(|scene| !scene.options.hidden_clicks.is_empty());
    if first.state == 0 && is_for_cover && !first.title.text.is_empty() {
        deck.settings.title = std::mem::take(&mut first.title).text;
    }
}
