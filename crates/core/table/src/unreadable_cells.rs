//! Finds the cells whose value is lost, or that no slide can show as the spreadsheet does.

use crate::cells::RawCell;
use diagnostic::Diagnostic;
use diagnostic::reader::Reader;

/// Such a cell. Only the user of a table knows whether it is shown, and so whether to report it.
#[derive(Debug)]
pub struct UnreadableCell {
    /// The offset of its row in the source.
    pub row_start: usize,
    /// The position of its column in the header.
    pub position: usize,
    /// The error.
    pub error: Diagnostic,
}

/// Finds those of a row.
pub(crate) fn find_in_row(reader: &Reader, cells: &[RawCell]) -> Vec<UnreadableCell> {
    let found = cells.iter().enumerate().filter_map(|(position, cell)| {
        Some(UnreadableCell {
            row_start: cells[0].range.start,
            position,
            error: find_error(reader, cell)?,
        })
    });
    found.collect()
}

fn find_error(reader: &Reader, cell: &RawCell) -> Option<Diagnostic> {
    let text = cell.text(&reader.source.text).trim();
    let span = reader.span(cell.range.clone());
    let (message, help) = if let Some(error) = span.cell().and_then(|cell| cell.note.clone()) {
        (error.message, error.help)
    } else if is_formula_error(text) {
        (
            format!("this cell contains the spreadsheet error `{text}`"),
            format!(
                "fix the formula, or retype a text such as `- one` with an apostrophe first; to \
                 show this word, write `\\{text}`"
            )
            .replace("\\Err:", "Err\\:"),
        )
    } else if text.len() > 2 && text.trim_matches('#').is_empty() {
        (
            "this column was too narrow for its number when the table was saved".to_string(),
            format!(
                "widen the column and save the table again; to show these signs, write `\\{text}`"
            ),
        )
    } else {
        return None;
    };
    Some(Diagnostic::error(span, message).help(help))
}

/// The "not available" error of spreadsheets, in the languages that Synod ships with. Unlike the
/// other errors, it does not end in `?` or `!`.
const NOT_AVAILABLE_ERRORS: [&str; 3] = ["#N/A", "#NV", "#N/D"];

/// Returns whether `text` is the error value of a formula, in any language: `#NAME?`, `#WERT!`,
/// `#¿NOMBRE?`, or LibreOffice's `Err:502`.
fn is_formula_error(text: &str) -> bool {
    let text = text.trim();
    let inner = text
        .strip_prefix('#')
        .and_then(|it| it.strip_suffix(['?', '!']));
    // The shortest names have three characters, as in `#REF!`. The signs are for `#DIV/0!` and for
    // Spanish.
    let is_name = inner.is_some_and(|inner| {
        let mut chars = inner.chars();
        inner.len() > 2 && chars.all(|it| it.is_uppercase() || "¿¡/0".contains(it))
    });
    // LibreOffice's error codes have three digits.
    let number = text.strip_prefix("Err:");
    let is_number = number.is_some_and(|it| it.len() == 3 && it.parse::<u16>().is_ok());

    is_name || is_number || NOT_AVAILABLE_ERRORS.contains(&text)
}

#[cfg(test)]
mod tests {
    use super::is_formula_error;

    #[test]
    fn formula_errors_are_recognized_in_every_language() {
        for text in [
            "#NAME?",
            " #WERT! ",
            "#¿NOMBRE?",
            "#DIV/0!",
            "#N/A",
            "#NV",
            "Err:502",
        ] {
            assert!(is_formula_error(text), "{text}");
        }
        for text in ["", "#", "#?", "#1!", "#Paxos!", "Who is #ONE?", "#GO WEST!"] {
            assert!(!is_formula_error(text), "{text}");
        }
    }
}
