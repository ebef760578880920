//! Escapes text with a leading apostrophe, so that a spreadsheet does not treat it as a formula.
//!
//! Text that already has apostrophes before a formula prefix gets one more, so that
//! [`unescape_formula`] undoes [`escape_formula`] for every text.

use std::borrow::Cow;

/// The characters that start a formula.
const FORMULA_PREFIXES: [char; 4] = ['=', '+', '-', '@'];

/// Adds an apostrophe if a spreadsheet would read `text` from a CSV or TSV file as a formula.
pub fn escape_formula(text: &str) -> Cow<'_, str> {
    if text.trim_start_matches('\'').starts_with(FORMULA_PREFIXES) {
        Cow::Owned(format!("'{text}"))
    } else {
        Cow::Borrowed(text)
    }
}

/// Removes the apostrophe that [`escape_formula`] adds. Any other apostrophe stays.
pub fn unescape_formula(cell: &str) -> &str {
    let rest = cell.strip_prefix('\'');
    rest.filter(|rest| rest.trim_start_matches('\'').starts_with(FORMULA_PREFIXES))
        .unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use super::{escape_formula, unescape_formula};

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
            assert_eq!(escape_formula(text), cell);
            assert_eq!(unescape_formula(cell), text);
        }
    }
}
