//! Turns the files of a deck into the files of a site: all of them, or none if there is an error.
//!
//! [`build`] shows the stages. The editor and the exports stop after some of them, with a
//! [`content::Content`].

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
pub mod read;
mod render;
pub mod screen;
pub mod translations;

pub use content::load_content;
pub use inputs::{
    BuildOptions, Folder, Inputs, Progress, ProgressCallback, SLIDE_TABLES, TABLE_PATH_ENTRY,
    TRANSLATIONS_DIR, TRANSLATIONS_PATH_ENTRY, is_slide_table,
};
pub use output::{Site, SlidePage};

use crate::page::course::series::SiteDeck;
use crate::site::check::check_claims;
use crate::site::content::run_scenes;
use crate::site::parse::parse_sources;
use crate::site::read::read_sources;
use crate::site::read::templates::merge_with_built_in_templates;
use crate::site::render::{RenderTarget, render_site};
use crate::site::translations::in_each_language;
use diagnostic::Diagnostics;

/// Builds a deck in all its languages, and reports to `on_progress` regularly. If all `decks` of
/// the site are known, links to any other deck become plain text.
///
/// Each stage adds its errors and warnings to `diagnostics`, and passes on whatever is valid, so
/// that one build reports all errors. Returns `None` if there is one.
pub fn build(
    inputs: &Inputs,
    decks: Option<&[SiteDeck]>,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    in_each_language(inputs, diagnostics, |inputs, edition, diagnostics| {
        // Read the templates, the settings and the table, whichever format that has.
        let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
        let sources = read_sources(inputs, edition.translation(), &files, diagnostics);

        // Parse the protocols, the scenes that play them, and the rows that show those.
        let parsed = parse_sources(sources, diagnostics);

        // Check every claim with the model checker, unless its result is cached.
        let checked = check_claims(inputs, &parsed, on_progress, diagnostics);

        // Run each scene, with what the searches have found.
        let mut content = run_scenes(parsed, checked, inputs.extras, diagnostics);
        content.apply_story_setting();

        // Drawing begins with the layouts that neighbouring slides share. Frames are only painted
        // as a page needs them, so that a long deck does not hold all its pictures twice.
        content.share_layouts();

        // Render a page for each slide, and then the overview, the handout and the others.
        let target = RenderTarget {
            inputs,
            decks,
            edition,
            files: &files,
        };
        render_site(content, &target, on_progress, diagnostics)
    })
}
