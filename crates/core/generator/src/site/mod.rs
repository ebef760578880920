//! Turns the files of a deck into the files of a site: all of them, or none if there is an error.
//!
//! [`build`] takes a deck through six stages. Each has a result of its own, which the next reads:
//!
//! | stage  | module      | result                                                     |
//! |--------|-------------|------------------------------------------------------------|
//! | read   | `read`      | the settings, and the table of slides as rows of cells     |
//! | parse  | `parse`     | protocols, scenes and slides                               |
//! | check  | `check`     | the model checker's verdicts, and the runs that it found   |
//! | run    | `content`   | a [`Content`], in which each scene has a run and a picture |
//! | draw   | `slideshow` | a storyboard for each scene                                |
//! | render | `render`    | a [`Site`], with the bytes of every page                   |
//!
//! Storyboards are lazy: they compute a layout or a frame when a page first asks for it. So most of
//! the work of drawing, and all painting of SVG, happens during the render stage. So does baking,
//! which turns the runs of a slide into its film. `scene_cache` keeps all that for the next build.
//!
//! An error does not end a stage. If `scenes.toml` misspells a role and row 7 names a missing
//! image, the author learns of both at once. Only the searches are skipped then, because they can
//! take minutes, and nothing is drawn or rendered.
//!
//! Other callers use the same stages. The editor stops after [`Content::load`] to validate a
//! change. [`preview`] goes on to render single slides, and [`screen`] and [`exam`] render the
//! pages from which PowerPoint and PDF files are made.

pub mod animation;
mod check;
pub mod content;
pub mod course;
pub mod exam;
mod first_use;
pub mod front_page;
mod inputs;
mod lint;
mod output;
mod parse;
pub mod preview;
pub mod public_copy;
pub mod read;
mod render;
mod scene_cache;
pub mod screen;
mod slideshow;
mod split_slides;
pub mod translations;

pub use content::{load_content, load_content_within};
pub use inputs::{
    BuildOptions, Folder, Inputs, Progress, ProgressCallback, SLIDE_TABLES, TABLE_PATH_ENTRY,
    TRANSLATIONS_DIR, TRANSLATIONS_PATH_ENTRY, is_slide_table,
};
pub use output::{Site, SlidePage};
pub use read::DeckReader;
pub use scene_cache::SceneCache;

use crate::page::course::series::SiteDeck;
use crate::page::templates::Templates;
use crate::site::check::SearchScope;
use crate::site::content::Content;
use crate::site::read::templates::merge_with_built_in_templates;
use crate::site::render::{RenderTarget, link_to_other_decks, render_site};
use crate::site::slideshow::Slideshow;
use crate::site::translations::in_each_language;
use deck::settings::DEFAULT_THEME;
use diagnostic::{Diagnostics, has_errors};
use std::sync::Arc;

/// Builds a deck in all its languages, and reports to `on_progress` regularly. If all `decks` of
/// the site are known, links to any other deck become plain text.
///
/// Each stage adds its errors and warnings to `diagnostics`, and passes on whatever is valid, so
/// that one build reports all errors. Returns `None` if there is one.
pub fn build(
    reader: &DeckReader<'_>,
    decks: Option<&[SiteDeck]>,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let scene_cache = None;
    build_with_cache(reader, decks, scene_cache, on_progress, diagnostics)
}

/// Like [`build`], for a deck that is being edited. It draws and bakes only those scenes for which
/// the parts in `scene_cache` no longer apply.
pub fn rebuild(
    inputs: &Arc<Inputs>,
    scene_cache: &mut SceneCache,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    scene_cache.set_inputs(inputs);
    let (reader, decks) = (DeckReader::new(inputs), None);
    let site = build_with_cache(&reader, decks, Some(scene_cache), on_progress, diagnostics)?;
    scene_cache.forget_unused();
    Some(site)
}

fn build_with_cache(
    reader: &DeckReader<'_>,
    decks: Option<&[SiteDeck]>,
    scene_cache: Option<&SceneCache>,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    in_each_language(reader, diagnostics, |reader, edition, diagnostics| {
        // Read, parse, check and run the deck.
        let inputs = reader.inputs();
        let translation = edition.translation();
        let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
        let scope = match inputs.extras.advice {
            true => SearchScope::AllScenes,
            false => SearchScope::NeededScenes,
        };
        let budget = inputs.searches.into();
        let mut content = Content::load_within(
            reader,
            translation,
            &files,
            budget,
            scope,
            on_progress,
            diagnostics,
        );

        // The templates are checked even if the deck has errors, so one build reports both.
        let theme = content
            .deck
            .as_ref()
            .map_or(DEFAULT_THEME, |deck| &deck.settings.theme);
        let templates = Templates::new(&files, theme, &content.words, diagnostics)
            .for_deck(&content.looks, &content.images);
        if has_errors(diagnostics) {
            return None;
        }
        let links_to_other_decks = link_to_other_decks(content.deck.as_mut()?, decks, translation);

        // Give each scene its storyboard, from which all its pictures are drawn.
        let slideshow = Slideshow::new(&mut content)?;

        // Render a page for each slide, and then the overview, the handout and the others.
        let target = RenderTarget {
            inputs,
            decks,
            edition,
            files: &files,
            templates: &templates,
        };
        let site = render_site(&slideshow, &target, scene_cache, on_progress, diagnostics)?;
        Some(Site {
            links_to_other_decks,
            ..site
        })
    })
}
