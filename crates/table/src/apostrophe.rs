//! Escapes text with a leading apostrophe, so that a spreadsheet does not treat it as a formula.
//!
//! Text that already has apostrophes before a formula prefix gets one more, so that
//! [`unescape_formula`] undoes [`escape_formula`] for every text.

use std::borrow::Cow;

/// The characters that start a formula.
const SIGNS: [char; 4] = ['=', '+', '-', '@'];

/// Adds an apostrophe if a spreadsheet would read `text` from a CSV or TSV file as a formula.
pub fn protect(text: &str) -> Cow<'_, str> {
    if text.trim_start_matches('\'').starts_with(SIGNS) {
        Cow::Owned(format!("'{text}"))
    } else {
        Cow::Borrowed(text)
    }
}

/// Removes the apostrophe that [`escape_formula`] adds. Any other apostrophe stays.
pub fn strip(cell: &str) -> &str {
    let rest = cell.strip_prefix('\'');
    rest.filter(|rest| rest.trim_start_matches('\'').starts_with(SIGNS))
        .unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use super::{protect, strip};

    #[test]
    fn only_a_formula_sign_gets_an_apostrophe_and_loses_it_again() {
        for (text, cell) in [
            ("=2*3", "'=2*3"),
            ("+1", "'+1"),
            ("- one", "'- one"),
            ("@adopt", "'@adopt"),
            ("'=' compares", "''=' compares"),
            ("''-", "'''-"),
            ("'Tis true", "'Tis true"),
            ("''", "''"),
            ("a = b", "a = b"),
            ("", ""),
        ] {
            assert_eq!(protect(text), cell);
            assert_eq!(strip(cell), text);
        }
    }
}
