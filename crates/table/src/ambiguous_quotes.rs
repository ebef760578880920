//! Distinguishes a quoted multi-line cell from a quotation that runs over several slides.
//!
//! If a cell has tabs and line breaks in just the right places, each of its lines looks like a
//! whole row. Other programs read it as one cell, and so do we, unless the lines have plausible
//! slide settings in the right columns. Comma-separated tables are never in doubt: text is full of
//! commas, so quotes there are taken to be CSV quoting.

use crate::schema::Column;

/// The words that people type for a boolean in a numeric column.
const BOOLEAN_WORDS: [&str; 5] = ["x", "yes", "no", "true", "false"];

/// Returns whether a row has several lines, each with as many tabs as a whole row.
pub fn is_ambiguous_row(row: &str, n_columns: usize) -> bool {
    let is_whole = |line: &str| line.matches('\t').count() + 1 == n_columns;
    row.contains('\n') && row.split('\n').all(is_whole)
}

/// Returns whether the lines of an ambiguous row are separate rows. `layout` has the requested
/// column at each position of the header.
pub fn is_several_rows(row: &str, layout: &[Option<Column>]) -> bool {
    let cells = |position: usize| {
        let lines = row.split('\n');
        lines.map(move |line| line.split('\t').nth(position).unwrap_or_default().trim())
    };

    // Numbers and scene names must be plausible on every line. Free text proves nothing, except
    // that an optional column which is empty on every line is unlikely to be a coincidence.
    let mut has_evidence = false;
    for (position, column) in layout.iter().enumerate() {
        let fits: fn(&str) -> bool = match column {
            Some(column) if column.kind != "string" => is_number_or_boolean,
            Some(column) if column.name == "scene" => has_only_scene_name_chars,
            Some(column) if !column.optional => continue,
            _ => {
                has_evidence |= cells(position).all(str::is_empty);
                continue;
            }
        };
        if !cells(position).all(|text| text.is_empty() || fits(text)) {
            return false;
        }
        has_evidence = true;
    }
    has_evidence
}

fn is_number_or_boolean(text: &str) -> bool {
    text.replace(',', ".").parse::<f64>().is_ok()
        || BOOLEAN_WORDS.contains(&text.to_lowercase().as_str())
}

fn has_only_scene_name_chars(text: &str) -> bool {
    let mut chars = text.chars();
    chars.all(|ch| ch.is_lowercase() || ch.is_numeric() || "-_".contains(ch))
}
