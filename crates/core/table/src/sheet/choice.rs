//! Turns the sheets of a spreadsheet into the one that is read: `slides`, or else the first.
//!
//! Columns never make us pick a later sheet, because that may be an old draft behind slides whose
//! header we do not recognize. They only tell whether the author has to choose.

use crate::header::TITLE_ROWS_MAX;
use crate::schema::Schema;
use crate::sheet::displayed_cell::Sheet;
use crate::sheet::limits::Size;
use crate::sheet::package::ReadError;
use crate::sheet::source::first_rows_to_source;
use crate::tsv::{SAMPLE_ROWS_MAX, find_columns};
use diagnostic::{Diagnostic, Source};
use std::sync::Arc;

/// The name that marks the sheet to read.
const SLIDES_SHEET_NAME: &str = "slides";

/// Picks the sheet to read.
pub fn find_slides_sheet(sheets: &[Sheet]) -> Option<&Sheet> {
    list_candidates(sheets).first().copied()
}

/// Returns an error if another sheet could be meant than the one that has become `source`.
pub fn check_other_sheets(
    sheets: &[Sheet],
    source: &Arc<Source>,
    schema: &dyn Schema,
) -> Result<Option<Diagnostic>, ReadError> {
    let [first, others @ ..] = &list_candidates(sheets)[..] else {
        return Ok(None);
    };
    let first_columns = find_columns(source, schema);

    let mut size = Size::default();
    for other in others {
        let n_rows = TITLE_ROWS_MAX + 1 + SAMPLE_ROWS_MAX;
        let top = first_rows_to_source(&source.path, Some(other), n_rows, &mut size)?;
        if schema.could_be_meant_instead(&find_columns(&Arc::new(top), schema), &first_columns) {
            let (first, other) = (&first.name, &other.name);
            let message = format!("cannot tell whether to read the sheet `{first}` or `{other}`");
            let help = "rename the right sheet to `slides`, or hide or delete the others";
            let span = Source::new(source.path.as_str(), "").span(0..0);
            return Ok(Some(Diagnostic::error(span, message).help(help)));
        }
    }
    Ok(None)
}

/// Returns a warning if the author may expect another sheet than `source` to be read, too.
pub fn warn_about_ignored_sheets(sheets: &[Sheet], source: &Arc<Source>) -> Option<Diagnostic> {
    let mut hidden = sheets
        .iter()
        .filter(|sheet| sheet.is_hidden && !sheet.cells.is_empty());
    let (message, help) = if let Some(hidden) = hidden.find(|sheet| is_named_slides(sheet)) {
        (
            format!("the sheet `{}` is hidden, so it is ignored", hidden.name),
            "unhide it in the spreadsheet, or delete it",
        )
    } else if let [first, _, ..] = list_candidates(sheets)[..] {
        (
            format!("only the first sheet, `{}`, is read", first.name),
            "rename the sheet that holds your slides to `slides`, or delete the other sheets",
        )
    } else {
        return None;
    };
    Some(Diagnostic::warning(source.span(0..0), message).help(help))
}

/// Lists the visible sheets that are not empty. If any are named `slides`, it lists only those.
fn list_candidates(sheets: &[Sheet]) -> Vec<&Sheet> {
    let (named, others): (Vec<&Sheet>, Vec<&Sheet>) = sheets
        .iter()
        .filter(|sheet| !sheet.is_hidden && !sheet.cells.is_empty())
        .partition(|sheet| is_named_slides(sheet));
    if named.is_empty() { others } else { named }
}

fn is_named_slides(sheet: &Sheet) -> bool {
    sheet.name.trim().eq_ignore_ascii_case(SLIDES_SHEET_NAME)
}
