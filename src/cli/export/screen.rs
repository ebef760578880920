//! Turns a deck into files in the shape of a screen, with a slide for each sentence of its stories:
//! a PowerPoint file or a PDF file. A browser on this machine lays out the slides for both.

use crate::cli::arguments::Options;
use crate::cli::core::build::{
    NOTES_HINT, PRINT_NOTES_HINT, build_and_report, check_safe_to_overwrite, report_omitted_notes,
};
use crate::cli::core::export_file::default_file;
use crate::cli::core::fs::{disk, files};
use crate::cli::core::images::warn_if_too_large;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet, print_warning};
use crate::cli::export::browser::{Browser, Rendered};
use crate::cli::export::checksum::{append_checksum_trailer, has_valid_checksum_trailer};
use crate::cli::export::pdf::{missing_translation_error, prepare_headings_for_bookmarks};
use crate::cli::failure::Failure;
use diagnostic::{Diagnostics, Severity};
use generator::archive;
use generator::site::screen::{Selection, render_screen_page};
use generator::site::{DeckReader, Inputs, Site};
use memchr::memmem;
use pptx::model::Presentation;
use std::collections::BTreeSet;
use std::path::PathBuf;

const PAGE: &str = "screen.html";
/// The text around the measured slides, with which the script of the page replaces it.
const RESULT_AFFIXES: (&str, &str) = ("<script type=\"application/json\">", "</script>");

/// A kind of file in the shape of a screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScreenFormat {
    PowerPoint,
    Pdf,
}

impl ScreenFormat {
    /// Returns the extension of its files.
    pub fn extension(self) -> &'static str {
        match self {
            ScreenFormat::PowerPoint => "pptx",
            ScreenFormat::Pdf => "pdf",
        }
    }

    /// Returns its name for readers.
    pub fn label(self) -> &'static str {
        match self {
            ScreenFormat::PowerPoint => "PowerPoint",
            ScreenFormat::Pdf => "PDF",
        }
    }

    /// Makes a file from the page of a deck.
    pub fn convert(self, page: &str) -> Result<Rendered, Failure> {
        let mut browser = Browser::find_installed()?;
        if self == ScreenFormat::Pdf {
            browser.write_temporary_page(PAGE, prepare_headings_for_bookmarks(page).as_bytes())?;
            let mut document = browser.print_to_pdf(PAGE)?;
            reset_pdf_dates(&mut document.bytes);
            renumber_pdf_nodes(&mut document.bytes);
            document.bytes = append_checksum_trailer(&document.bytes);
            return Ok(document);
        }

        browser.write_temporary_page(PAGE, page.as_bytes())?;
        let mut document = browser.dump_document(&format!("{PAGE}#pptx"))?;
        let presentation = parse_measured_slides(&document.bytes).map_err(|reason| {
            Failure::System(format!(
                "the browser failed to measure the slides: {reason}; update the browser, or \
                 export a PDF with `synod pdf --print screen`"
            ))
        })?;
        document.bytes = pptx::package::write(&presentation).map_err(|error| {
            Failure::System(format!("cannot create the PowerPoint file: {error}"))
        })?;
        Ok(document)
    }
}

/// Writes the deck, or one of its scenes, to a file, with the speaker notes if `notes`.
pub fn export_for_screen(
    options: &Options,
    file: Option<PathBuf>,
    format: ScreenFormat,
    [scene, language]: [Option<String>; 2],
    notes: bool,
) -> Result<(), Failure> {
    let selection = Selection {
        scene: scene.as_deref(),
        language: language.as_deref(),
        notes,
    };
    let inputs = files::read_deck(options)?;
    let site = build_and_report(options, &DeckReader::new(&inputs), None)?;
    files::save_search_cache(&options.content, &inputs.checks, &site.checks);

    let translated = |tag| {
        site.translations
            .get(tag)
            .ok_or_else(|| missing_translation_error(tag))
    };
    let title = &selection.language.map_or(Ok(&site), translated)?.title;
    let page = render_page_of_built_deck(options, inputs, &site, selection)?;

    let name = archive::folder_name_for_title(selection.scene.unwrap_or(title));
    let file = file.unwrap_or_else(|| default_file(options, &name, format.extension()));
    let is_ours = match format {
        ScreenFormat::PowerPoint => pptx::package::is_unchanged,
        ScreenFormat::Pdf => has_valid_checksum_trailer,
    };
    check_safe_to_overwrite(&file, "an unmodified document", is_ours)?;

    let converted = format.convert(&page)?;
    if let Some(advice) = converted.advice() {
        print_warning(options, &advice);
    }
    let bytes = converted.bytes;
    disk::write_atomically(&file, &bytes)?;
    warn_if_too_large(options, &site, &file, &bytes);
    let hint = match format {
        ScreenFormat::PowerPoint => NOTES_HINT,
        ScreenFormat::Pdf => PRINT_NOTES_HINT,
    };
    report_omitted_notes(options, site.omits_notes() && !notes, hint)?;
    let summary = format!("{}, {} kB\n", file.shown(), bytes.len() / 1000);
    print_unless_quiet(options, &summary)
}

/// Renders the page of a deck whose build has run all searches and printed all warnings.
pub fn render_page_of_built_deck(
    options: &Options,
    inputs: Inputs,
    site: &Site,
    selection: Selection<'_>,
) -> Result<String, Failure> {
    let checks = site.checks.clone();
    let mut diagnostics = Diagnostics::new();
    let page = render_screen_page(&Inputs { checks, ..inputs }, selection, &mut diagnostics);
    diagnostics.retain(|diagnostic| diagnostic.severity == Severity::Error);
    print_diagnostics(options, &diagnostics);
    page.ok_or(Failure::Content)
}

/// Reads the slides from the document that the script of the page has left, or else its error.
fn parse_measured_slides(document: &[u8]) -> Result<Presentation, String> {
    let document = String::from_utf8_lossy(document);
    let (start, end) = RESULT_AFFIXES;
    let json = document
        .split_once(start)
        .and_then(|(_, rest)| rest.split_once(end));
    let (json, _) = json.ok_or("the measuring script did not run")?;
    serde_json::from_str::<Result<Presentation, String>>(json).map_err(|error| error.to_string())?
}

/// Replaces the time of printing, so that the same deck gives the same bytes. The length stays,
/// because a PDF file lists the offsets of its objects.
fn reset_pdf_dates(document: &mut [u8]) {
    const DATE: &[u8] = b"19800101000000";
    for key in ["/CreationDate (D:", "/ModDate (D:"] {
        let start = memmem::find(document, key.as_bytes()).map(|offset| offset + key.len());
        if let Some(date) = start.and_then(|start| document.get_mut(start..start + DATE.len())) {
            date.copy_from_slice(DATE);
        }
    }
}

/// Replaces the ids of table cells, such as `(node00000051)`, by their ranks. Chromium's
/// numbers differ from run to run.
fn renumber_pdf_nodes(document: &mut [u8]) {
    const PREFIX: &[u8] = b"(node";
    let ids = memmem::find_iter(document, PREFIX).filter_map(|offset| {
        let range = offset + PREFIX.len()..offset + PREFIX.len() + 8;
        let digits = std::str::from_utf8(document.get(range.clone())?).ok()?;
        Some((digits.parse::<u32>().ok()?, range))
    });
    let ids: Vec<_> = ids.collect();
    let numbers: BTreeSet<u32> = ids.iter().map(|(number, _)| *number).collect();
    for (number, range) in ids {
        let rank = numbers.range(..=number).count();
        document[range].copy_from_slice(format!("{rank:08}").as_bytes());
    }
}
