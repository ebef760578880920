//! Turns the settings with which Anki begins a file of flash cards into the header that it lacks.

use crate::cells::{self, COLUMNS_MAX, RawCell};
use std::ops::Range;

/// The start of the line that names the fields. Anki reads it, but never writes it.
pub const COLUMNS_PREFIX: &str = "#columns:";

/// Whether a text begins with a setting, such as `#html:true`.
pub fn is_setting(text: &str) -> bool {
    parse_setting(text).is_some()
}

/// Returns the separator that one of these lines declares.
pub fn declared_separator(lines: &[&str]) -> Option<char> {
    let mut settings = lines.iter().copied().filter_map(parse_setting);
    let (_, name) = settings.find(|(key, _)| *key == "separator")?;
    match name.to_lowercase().as_str() {
        "tab" => Some('\t'),
        "comma" | "," => Some(','),
        "semicolon" | ";" => Some(';'),
        "pipe" | "|" => Some('|'),
        "colon" | ":" => Some(':'),
        "space" => Some(' '),
        _ => None,
    }
}

/// Returns a header that takes the place of the last setting. Settings such as `#deck column:1`
/// name some columns, and the first two of the others are the front and the back. Reads at
/// most `rows_max` rows.
pub fn implied_header(
    text: &str,
    last_setting: &Range<usize>,
    separator: char,
    rows_max: usize,
) -> Vec<RawCell> {
    let mut names = vec![None; count_columns(text, last_setting.end + 1, separator, rows_max)];
    for (key, value) in text[..last_setting.end].lines().filter_map(parse_setting) {
        if key.ends_with(" column")
            && let Ok(number @ 1..) = value.parse::<usize>()
            && let Some(name) = names.get_mut(number - 1)
        {
            *name = Some(key);
        }
    }

    let mut sides = ["card front", "card back"].into_iter();
    let mut header = Vec::new();
    for (number, name) in (1..).zip(names) {
        let name = name.or_else(|| sides.next());
        let name = name.map_or_else(|| format!("field {number}"), String::from);
        header.push(RawCell::with_text(last_setting.clone(), name));
    }
    header
}

/// Returns the key and the value in the first line of a text.
fn parse_setting(text: &str) -> Option<(&str, &str)> {
    const KEYS: [&str; 6] = [
        "separator",
        "html",
        "tags",
        "deck",
        "notetype",
        "if matches",
    ];
    let (key, value) = text.strip_prefix('#')?.lines().next()?.split_once(':')?;
    (KEYS.contains(&key) || key.ends_with(" column")).then_some((key, value.trim()))
}

/// Returns the width of the widest row, because each type of note has its own number of fields.
fn count_columns(text: &str, mut offset: usize, separator: char, rows_max: usize) -> usize {
    let mut n_columns = 2;
    for _ in 0..rows_max {
        if offset >= text.len() || n_columns > COLUMNS_MAX {
            break;
        }
        let row = cells::split_row(text, offset, separator);
        n_columns = n_columns.max(row.len());
        offset = row[row.len() - 1].range.end + 1;
    }
    n_columns
}
