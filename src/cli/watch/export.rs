//! Makes the files that the editor's *Export* downloads.

use crate::archive;
use crate::cli::Failure;
use crate::cli::render::pdf::print_site;
use crate::site::Inputs;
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
        "pdf" => {
            let (site, suffix) = build_for_export(inputs.clone(), false)?;
            let name = format!(
                "{}{suffix}.pdf",
                archive::folder_name_for_title(&site.title)
            );
            let document = print_site(&site, "stories", &env::temp_dir().join(&name));
            Ok((name, document.map_err(Failure::into_message)?))
        }
        _ => Err("there is no such format".to_string()),
    }
}
