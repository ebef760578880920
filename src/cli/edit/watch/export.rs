//! Makes the files that the editor's *Export* downloads.

use crate::cli::core::fs::named_images::list_shown_images;
use crate::cli::core::fs::output::and_n_more_suffix;
use crate::cli::core::images::{FILE_BYTES_MAX, describe_large_file};
use crate::cli::export::exam::{draw_seed, print_sheets_and_key};
use crate::cli::export::screen::ScreenFormat;
use crate::cli::failure::Failure;
use diagnostic::Diagnostics;
use editor::export::{
    ExportFormat, Exported, build_for_export, export_editable_copy, export_slides,
};
use generator::archive;
use generator::site::Inputs;
use generator::site::exam::{Exam, SHEETS_MAX, render_exam};
use generator::site::read::deck_files::{CONTENT_FOLDER, to_project_files};
use generator::site::screen::{Selection, render_screen_page};
use markup::image::{SHOWN_BYTES_MAX, deferred};
use std::path::Path;

/// Exports a deck in the format with this name. Adds what the author should know to `warnings`.
pub fn export_deck(inputs: &Inputs, format: &str, warnings: &mut Vec<String>) -> Exported {
    let (name, bytes) = create_file(inputs, format, warnings)?;
    // An editable copy is not for publishing, and has the author's own photos.
    if bytes.len() > FILE_BYTES_MAX && format != "copy" {
        let (site, _) = build_for_export(inputs.clone(), false)?;
        warnings.push(describe_large_file(&site, Path::new(&name), &bytes));
    }
    Ok((name, bytes))
}

fn create_file(inputs: &Inputs, format: &str, warnings: &mut Vec<String>) -> Exported {
    match format {
        "zip" => export_slides(inputs.clone(), ExportFormat::Zip),
        "single" => export_slides(inputs.clone(), ExportFormat::Single),
        "copy" => export_copy(inputs, warnings),
        "pdf" => export_for_screen(inputs, ScreenFormat::Pdf, false, warnings),
        "pptx" => export_for_screen(inputs, ScreenFormat::PowerPoint, false, warnings),
        "pptx notes" => export_for_screen(inputs, ScreenFormat::PowerPoint, true, warnings),
        _ => {
            let (n_sheets, seed) = parse_exam(format).ok_or("unknown export format")?;
            let seed = seed.map_or_else(draw_seed, Ok);
            let exam = Exam {
                n_sheets: n_sheets.into(),
                seed: seed.map_err(Failure::into_message)?,
                language: None,
            };
            export_exam(inputs, exam, warnings)
        }
    }
}

/// Exports the files from which a deck is made. Images that no text shows are left out if they
/// cannot be read, or if all images together are more than a deck may show.
fn export_copy(inputs: &Inputs, warnings: &mut Vec<String>) -> Exported {
    let shown = list_shown_images(&inputs.content.files);
    let mut files = to_project_files(inputs);
    let n_bytes: u64 = files.values().map(|it| deferred::file_size(it)).sum();

    let mut left_out = Vec::new();
    for (path, entry) in files.iter_mut().filter(|it| deferred::is_deferred(it.1)) {
        if shown.contains(path.strip_prefix(CONTENT_FOLDER).unwrap_or(path)) {
            deferred::load(entry)?;
        } else if n_bytes > SHOWN_BYTES_MAX || deferred::load(entry).is_err() {
            left_out.push(path.clone());
        }
    }
    files.retain(|path, _| !left_out.contains(path));
    warnings.extend(left_out.first().map(|first| {
        let more = and_n_more_suffix(left_out.len());
        format!("the copy has no room for `{first}`, which no slide shows{more}")
    }));
    export_editable_copy(inputs, &files)
}

/// Parses `exam SHEETS` or `exam SHEETS SEED`.
fn parse_exam(format: &str) -> Option<(u16, Option<u32>)> {
    let mut numbers = format.strip_prefix("exam ")?.split(' ');
    let n_sheets = numbers.next()?.parse().ok()?;
    let seed = numbers.next().map(str::parse).transpose().ok()?;
    let is_allowed = (1..=SHEETS_MAX).contains(&n_sheets);
    is_allowed.then_some((n_sheets, seed))
}

/// Exports an archive with the exam sheets and their answer key.
fn export_exam(inputs: &Inputs, exam: Exam<'_>, warnings: &mut Vec<String>) -> Exported {
    let (site, _) = build_for_export(inputs.clone(), false)?;
    let title = archive::folder_name_for_title(&site.title);
    let stem = format!("{title}-exam-{}", exam.seed);

    let mut diagnostics = Diagnostics::new();
    let pages = render_exam(inputs, exam, &mut diagnostics);
    warnings.extend(diagnostics.iter().map(|it| {
        let help = it.help.as_deref().unwrap_or_default();
        format!("{}\n{help}", it.message)
    }));
    let pages = pages.ok_or_else(|| warnings.pop().expect("a failure has a reason"))?;

    let documents = print_sheets_and_key(&pages).map_err(Failure::into_message)?;
    let names = ["sheets.pdf", "answers.pdf"].map(String::from);
    let files = archive::Files::from_iter(names.into_iter().zip(documents));
    let bytes = archive::pack(&stem, &files).map_err(|error| error.to_string())?;
    Ok((format!("{stem}.zip"), bytes))
}

/// Exports one slide per sentence, with the speaker notes if `notes`.
fn export_for_screen(
    inputs: &Inputs,
    format: ScreenFormat,
    notes: bool,
    warnings: &mut Vec<String>,
) -> Exported {
    let (site, suffix) = build_for_export(inputs.clone(), false)?;
    let stem = archive::folder_name_for_title(&site.title);
    let kind = if notes { "-with-notes" } else { "" };
    let name = format!("{stem}{kind}{suffix}.{}", format.extension());

    let selection = Selection {
        notes,
        ..Selection::default()
    };
    let mut diagnostics = Diagnostics::new();
    let page = render_screen_page(inputs, selection, &mut diagnostics).ok_or_else(|| {
        // The build has succeeded, so the error is in the one template that it does not render.
        let reason = diagnostics.last().map_or("", |error| &error.message);
        format!("Fix templates/screen.html first: {reason}")
    })?;
    let file = format.convert(&page).map_err(Failure::into_message)?;
    warnings.extend(file.advice());
    Ok((name, file.bytes))
}
