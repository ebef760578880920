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

/// Adds an apostrophe wherever a formula could begin, even if a spreadsheet splits the text at
/// another separator than that of its file. This cannot be undone.
pub fn escape_for_any_separator(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    // Spreadsheets skip spaces and quotes at the start of a cell.
    let (mut is_cell_start, mut is_word_start) = (true, true);
    for (offset, letter) in text.char_indices() {
        let is_prefix = FORMULA_PREFIXES.contains(&letter) || "＝＋－＠".contains(letter);
        // Only LibreOffice offers to split at spaces, and its formulas begin with `=`.
        let is_formula = letter == '=' && !text[offset + 1..].starts_with(' ');
        if is_cell_start && is_prefix || is_word_start && is_formula {
            escaped.push('\'');
        }
        escaped.push(letter);
        is_cell_start = ",;|".contains(letter) || is_cell_start && " \"".contains(letter);
        is_word_start = letter == ' ' || is_word_start && letter == '"';
    }
    escaped
}

/// Removes the apostrophe that [`escape_formula`] adds. Any other apostrophe stays.
pub fn unescape_formula(cell: &str) -> &str {
    let rest = cell.strip_prefix('\'');
    rest.filter(|rest| rest.trim_start_matches('\'').starts_with(FORMULA_PREFIXES))
        .unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use super::{escape_for_any_separator, escape_formula, unescape_formula};

    #[test]
    fn no_separator_splits_off_a_formula() {
        for (text, cell) in [
            ("see;=1+1;x", "see;'=1+1;x"),
            ("a, @b|+c", "a, '@b|'+c"),
            ("\"=1\";\"-2", "\"'=1\";\"'-2"),
            ("＝1 =2", "'＝1 '=2"),
            ("a = b - c, d@e?f=g", "a = b - c, d@e?f=g"),
        ] {
            assert_eq!(escape_for_any_separator(text), cell);
        }
    }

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
