//! Distinguishes a quoted multi-line cell from a quotation that runs over several slides.
//!
//! If a cell has tabs and line breaks in just the right places, each of its lines looks like a
//! whole row. If these lines have plausible slide settings in the right columns, they are rows.
//! Otherwise it is an error, unless they are a list or indented code.

use crate::cells::RawCell;
use crate::schema::Column;

/// The words that people type for a boolean in a numeric column.
const BOOLEAN_WORDS: [&str; 5] = ["x", "yes", "no", "true", "false"];

/// Returns whether a row has several lines, each with as many tabs as a whole row.
pub fn is_ambiguous_row(row: &str, n_columns: usize) -> bool {
    let is_whole = |line: &str| line.matches('\t').count() + 1 == n_columns;
    row.contains('\n') && row.split('\n').all(is_whole)
}

/// Returns whether the cells of a row with several lines may be several rows.
pub fn may_swallow_rows(text: &str, cells: &[RawCell], separator: char, n_columns: usize) -> bool {
    let row = &text[cells[0].range.start..cells[cells.len() - 1].range.end];
    let lines: Vec<&str> = row.lines().filter(|line| !line.trim().is_empty()).collect();
    let counts: Vec<usize> = lines
        .iter()
        .map(|line| count_cells(line, separator))
        .collect();
    let begins_like_row = |line: &&str| {
        let first = line.split(separator).next().unwrap_or_default().trim();
        let is_list_marker = first == "o" || (first.len() <= 3 && first.ends_with(['.', ')']));
        first.contains(char::is_alphanumeric) && !is_list_marker
    };
    if !lines.iter().skip(1).any(begins_like_row) {
        return false;
    }

    if separator == '\t' {
        // People omit the empty cells at the end of a row, but programs do not.
        let may_be_short = counts[0] == n_columns || cells.len() < n_columns;
        return may_be_short && counts.iter().all(|count| (2..=n_columns).contains(count));
    }
    // Text is full of commas, so it takes more: the quote must swallow a cell of its own line, too.
    let n_on_first_line = cells
        .iter()
        .filter(|cell| cell.range.start - cells[0].range.start <= lines[0].len());
    n_on_first_line.count() < n_columns && counts.iter().all(|count| *count == n_columns)
}

/// Counts the cells that a line has without quotes. In a sentence, a space follows a comma.
fn count_cells(line: &str, separator: char) -> usize {
    let later = line.split(separator).skip(1);
    1 + later
        .filter(|cell| separator == '\t' || !cell.starts_with(' '))
        .count()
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
