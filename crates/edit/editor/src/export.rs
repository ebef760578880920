//! Packs a deck into one file for the editor's *Export*. It waits for no search: a deck that is not
//! checked completely is called a draft.

use crate::problems;
use crate::rebuild::Build;
use generator::archive::{self, Files};
use generator::site::DeckReader;
use generator::site::{BuildOptions, Inputs, Site};
use serde::Deserialize;
use std::ops::ControlFlow;
use std::sync::Arc;

/// The forms in which readers can get a deck.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum ExportFormat {
    /// An archive of pages, as from `synod zip`.
    Zip,
    /// All slides in one page, as from `synod build --single`.
    Single,
}

/// The name and the contents of a file, or the reason why there is none.
pub type Exported = Result<(String, Vec<u8>), String>;

/// Builds a deck with the search results that it has. Returns the site, and the end of its name.
///
/// # Errors
///
/// The first error in the deck.
pub fn build_for_export(inputs: Inputs, single: bool) -> Result<(Site, &'static str), String> {
    let extras = BuildOptions {
        single,
        ..BuildOptions::default()
    };
    let inputs = Arc::new(Inputs { extras, ..inputs });
    let (build, _) = Build::run(inputs, &mut |_| ControlFlow::Continue(()));
    let Some(site) = build.site else {
        // It may be in a template of the deck's own, and then the editor has not shown it.
        let all = problems::describe_all(&build.inputs.content, &build.diagnostics);
        let details = all.first().map_or("", |problem| &problem.details);
        return Err(format!("Fix the errors in the lesson first.\n{details}"));
    };
    let is_draft = build.pending_searches > 0;
    let suffix = if is_draft { "-draft" } else { "" };
    Ok((site, suffix))
}

/// Returns what readers get.
///
/// # Errors
///
/// If the deck has errors, or is too large for an archive.
pub fn export_slides(inputs: Inputs, format: ExportFormat) -> Exported {
    let (site, suffix) = build_for_export(inputs, format == ExportFormat::Single)?;
    let folder = archive::folder_name_for_title(&site.title);
    match format {
        ExportFormat::Zip => archive::pack_with_guide(&folder, &site.title, site.all_bytes())
            .map(|bytes| (format!("{folder}-website{suffix}.zip"), bytes))
            .map_err(|error| error.to_string()),
        ExportFormat::Single => {
            let page = site.files["deck.html"].bytes().into_owned();
            Ok((format!("{folder}-slides{suffix}.html"), page))
        }
    }
}

/// Returns an archive of the files from which a deck is made.
///
/// # Errors
///
/// If they are too large for an archive.
pub fn export_editable_copy(inputs: &Inputs, files: &Files) -> Exported {
    let folder =
        archive::folder_name_for_title(&DeckReader::new(inputs).title().unwrap_or_default());
    archive::pack(&folder, files)
        .map(|bytes| (format!("{folder}-editable.zip"), bytes))
        .map_err(|error| error.to_string())
}
