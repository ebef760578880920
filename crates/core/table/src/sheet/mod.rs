//! Turns an Excel or OpenDocument spreadsheet into a [`Source`] that remembers each cell's address.
//!
//! A cell's text is what the spreadsheet displays: `99.9%`, not the 0.999 that the file stores.
//! Superscripts, subscripts, struck-out words and hyperlinks become Markdown.

pub mod choice;
mod date_format;
mod displayed_cell;
pub mod excel;
mod excel_styles;
mod format_code;
mod limits;
mod links;
mod markdown;
mod number_format;
mod open_document;
mod open_document_styles;
pub mod package;
mod pictures;
mod source;

use crate::header::TITLE_ROWS_MAX;
use crate::schema::Schema;
use crate::sheet::choice::find_slides_sheet;
use crate::sheet::displayed_cell::Sheet;
use crate::sheet::limits::{Size, check_unpacked_size};
use crate::sheet::package::ReadError;
use crate::sheet::source::sheet_to_source;
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The file extensions of spreadsheets.
pub const EXTENSIONS: [&str; 3] = [".xlsx", ".xlsm", ".ods"];
/// The signature of an OLE compound file, the container of both `.xls` files and encrypted `.xlsx`
/// files.
const OLE_SIGNATURE: &[u8] = b"\xD0\xCF\x11\xE0";

/// Reads the sheet named `slides`, or else the first, with numbers formatted for `language`.
/// Reports an error and returns `None` if any part of the file is unreadable.
pub fn read_spreadsheet(
    path: &str,
    bytes: &[u8],
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let (_, source) = read_sheets_and_source(path, bytes, language, diagnostics)?;
    Some(source)
}

/// Like [`read_spreadsheet`], but says which sheets are ignored. It is an error if one of those
/// could be meant as well, because it has the columns of `schema`.
pub fn read_unambiguous_spreadsheet(
    path: &str,
    bytes: &[u8],
    schema: &dyn Schema,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Arc<Source>> {
    let (sheets, source) = read_sheets_and_source(path, bytes, language, diagnostics)?;
    let report = |error| diagnostics.push(unreadable_file_error(path, bytes, &error));
    let ambiguity = choice::check_other_sheets(&sheets, &source, schema);
    if let Some(error) = ambiguity.map_err(report).ok()? {
        diagnostics.push(error);
        return None;
    }
    diagnostics.extend(choice::warn_about_ignored_sheets(&sheets, &source));
    Some(source)
}

fn read_sheets_and_source(
    path: &str,
    bytes: &[u8],
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<(Vec<Sheet>, Arc<Source>)> {
    let mut report = |error| diagnostics.push(unreadable_file_error(path, bytes, &error));
    let sheets = read_sheets(bytes, language).map_err(&mut report).ok()?;
    let source = sheet_to_source(path, find_slides_sheet(&sheets));
    let source = Arc::new(source.map_err(report).ok()?);
    source.check_characters(diagnostics);
    Some((sheets, source))
}

/// Returns whether a file is a spreadsheet, by its name or by its first bytes.
pub fn is_spreadsheet(path: &str, bytes: &[u8]) -> bool {
    let path = path.to_lowercase();
    EXTENSIONS.iter().any(|it| path.ends_with(it))
        || bytes.starts_with(b"PK\x03\x04")
        || bytes.starts_with(OLE_SIGNATURE)
}

/// Reads the values that each visible sheet stores, as its rows that are not blank. Hyperlinks
/// count only below a cell that passes `is_link_header`: Excel also links every email address.
/// Reports an error and returns `None` if any part of the file is unreadable.
pub fn read_stored_values(
    path: &str,
    bytes: &[u8],
    is_link_header: &dyn Fn(&str) -> bool,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<Vec<Vec<String>>>> {
    let read = read_sheets(bytes, "en").and_then(|sheets| {
        let mut size = Size::default();
        let visible = sheets.iter().filter(|sheet| !sheet.is_hidden);
        visible
            .map(|sheet| list_stored_values(sheet, is_link_header, &mut size))
            .collect()
    });
    let report = |error| diagnostics.push(unreadable_file_error(path, bytes, &error));
    read.map_err(report).ok()
}

fn list_stored_values(
    sheet: &Sheet,
    is_link_header: &dyn Fn(&str) -> bool,
    size: &mut Size,
) -> Result<Vec<Vec<String>>, ReadError> {
    let left = sheet.cells.keys().map(|(_, column)| *column).min();
    let mut rows: BTreeMap<u32, Vec<String>> = BTreeMap::new();
    let mut link_columns = BTreeSet::new();
    for ((row, column), cell) in &sheet.cells {
        let value = cell.stored_value(sheet, link_columns.contains(column));
        if rows.len() <= 1 + TITLE_ROWS_MAX && is_link_header(&value) {
            link_columns.insert(column);
        }
        size.add_cell(&value)?;
        if value.is_empty() {
            continue;
        }
        let row = rows.entry(*row).or_default();
        while row.len() < (column - left.unwrap_or_default()) as usize {
            size.add_cell("")?;
            row.push(String::new());
        }
        row.push(value);
    }
    Ok(rows.into_values().collect())
}

fn read_sheets(bytes: &[u8], language: &str) -> Result<Vec<Sheet>, ReadError> {
    check_unpacked_size(bytes)?;
    // The content decides the format, so a file with the wrong extension is still read.
    match open_document::read_sheets(bytes) {
        Err(ReadError::OtherFormat) => excel::read_sheets(bytes, language),
        sheets => sheets,
    }
}

/// Builds the error for a file that cannot be read as a spreadsheet.
fn unreadable_file_error(path: &str, bytes: &[u8], error: &ReadError) -> Diagnostic {
    let (message, help) = match error {
        ReadError::Damaged(reason) => (
            format!("cannot be read completely: {reason}"),
            "restore an earlier copy, or save it again in Excel or LibreOffice and check that no \
             rows are missing",
        ),
        ReadError::TooLarge(limit) => (
            format!("is too large: it has more than {limit}"),
            "copy the rows and columns that you need into a new spreadsheet",
        ),
        ReadError::OtherFormat if bytes.starts_with(OLE_SIGNATURE) => (
            "is password-protected or in an old format".to_string(),
            "save it without a password, as an Excel workbook (.xlsx)",
        ),
        ReadError::OtherFormat => (
            "is not a spreadsheet".to_string(),
            "save it again in Excel or LibreOffice; if it is text separated by commas or \
             semicolons, give it the extension `.csv`",
        ),
    };
    let span = Source::new(path, "").span(0..0);
    Diagnostic::error(span, format!("`{path}` {message}")).help(help)
}
