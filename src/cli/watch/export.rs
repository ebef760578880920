//! Makes the files that the editor's *Export* downloads.

use crate::archive;
use crate::cli::Failure;
use crate::cli::render::screen::ScreenFormat;
use crate::diagnostic::Diagnostics;
use crate::site::Inputs;
use crate::site::screen::{Selection, render_screen_page};
use crate::workspace::deck_files::to_project_files;
use crate::workspace::export::{
    ExportFormat, Exported, build_for_export, export_editable_copy, export_slides,
};
use std::env;

/// Exports a deck in the format with this name.
pub fn export_deck(inputs: &Inputs, format: &str) -> Exported {
    match format {
        "zip" => export_slides(inputs.clone(), ExportFormat::Zip),
        "single" => export_slides(inputs.clone(), ExportFormat::Single),
        "copy" => export_editable_copy(inputs, &to_project_files(inputs)),
        "pdf" => export_for_screen(inputs, ScreenFormat::Pdf),
        "pptx" => export_for_screen(inputs, ScreenFormat::PowerPoint),
        _ => Err("unknown export format".to_string()),
    }
}

/// Exports one slide per sentence. The PowerPoint file is for the author, so it has the notes.
fn export_for_screen(inputs: &Inputs, format: ScreenFormat) -> Exported {
    let (site, suffix) = build_for_export(inputs.clone(), false)?;
    let stem = archive::folder_name_for_title(&site.title);
    let name = format!("{stem}{suffix}.{}", format.extension());

    let selection = Selection {
        notes: format == ScreenFormat::PowerPoint,
        ..Selection::default()
    };
    let mut diagnostics = Diagnostics::new();
    let page = render_screen_page(inputs, selection, &mut diagnostics).ok_or_else(|| {
        // The build has succeeded, so the error is in the one template that it does not render.
        let reason = diagnostics.last().map_or("", |error| &error.message);
        format!("Fix templates/screen.html first: {reason}")
    })?;
    let file = format.convert(&page, &env::temp_dir().join(&name));
    Ok((name, file.map_err(Failure::into_message)?))
}
