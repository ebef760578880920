//! Keeps a spreadsheet from taking a text for a formula, by an apostrophe in front of it.
//!
//! A text that already has apostrophes before such a sign gets one more, so that [`strip`] undoes
//! [`protect`] for every text.

use std::borrow::Cow;

/// The characters with which a formula begins.
const SIGNS: [char; 4] = ['=', '+', '-', '@'];

/// A text as it has to be written into a CSV or TSV file.
pub fn protect(text: &str) -> Cow<'_, str> {
    if text.trim_start_matches('\'').starts_with(SIGNS) {
        Cow::Owned(format!("'{text}"))
    } else {
        Cow::Borrowed(text)
    }
}

/// The text of a cell without the apostrophe that protects it. Any other apostrophe stays.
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
