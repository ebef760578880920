//! Prepares the text of a cell for the Markdown parser, and maps offsets in the result back to the
//! cell.
//!
//! A cell may be a single line, so `<br>` ends a line. The rules of Markdown also need some help:
//!
//! - Next to punctuation, asterisks only count if there is a space on their other side. Chinese and
//!   Japanese have no spaces between words, so the asterisks in `これは**「重要」**です` would be
//!   left standing.
//! - Amounts of money and the variables of a shell look like formulas: `$5/$6`, `$HOME/$USER`.
//! - An address on the web is a link only between `<` and `>`, and people just type it.
//! - In a title, nothing begins a list or a table: `1. Introduction` is just that.
//!
//! Where neighbouring characters decide this, we insert filler characters that the parser takes for
//! a letter or a space, and remove them from the result.

pub(crate) mod as_typed;
mod code_blocks;
mod css_allowed;
mod css_blocks;
mod delimiters;
pub mod emphasis;
pub(crate) mod filler;
pub mod foreign_markup;
mod html_cleanup;
mod html_hidden;
pub(crate) mod html_losses;
mod html_source;
mod html_styles;
mod html_tables;
pub mod html_tags;
pub mod html_to_markdown;
mod html_tree;
mod html_writer;
mod latex;
mod list_nesting;
pub(crate) mod markers;
mod pasted;
pub mod public_text;
pub(crate) mod punctuation;
mod tables;
pub(super) mod tags;

use crate::links;
use crate::markdown::code_blocks::CodeFenceTracker;
use crate::markdown::delimiters::{DelimiterScanner, find_delimiter_run, is_price_class};
use crate::markdown::filler::{LETTER_THEN_SPACE, SPACE};
use crate::markdown::tables::TableTracker;
use std::borrow::Cow;
use std::ops::Range;
use table::cells::NO_BREAK_SPACE;

/// The ways to write a line break in HTML.
const BR_TAGS: [&str; 3] = ["<br>", "<br/>", "<br />"];

/// The text of a cell, prepared for the parser.
pub(crate) struct PreparedMarkdown {
    /// The text.
    pub text: String,
    /// The offsets in `text` of all inserted bytes, in ascending order.
    inserted_offsets: Vec<usize>,
}

impl PreparedMarkdown {
    /// Prepares a cell that may have several lines and blocks.
    pub fn from_cell(cell: &str) -> PreparedMarkdown {
        let lines = expand_line_ending_br_tags(cell);
        let lines = latex::convert_latex_delimiters(&lines);
        let mut markdown = PreparedMarkdown::with_capacity(lines.len());
        let lines = normalize_marker_spaces(&lines);
        let lines = pasted::convert_lines(&lines);
        let prose = lines
            .iter()
            .map(|line| if line.is_code { "" } else { &*line.text });
        let prose: Vec<&str> = prose.collect();
        let signs = as_typed::find_literal_signs(&prose);
        let mut tables = TableTracker::default();

        for (index, line) in lines.iter().enumerate() {
            let (gap, text) = tables.scan_line(prose[index], prose.get(index + 1).unwrap_or(&""));
            markdown.append_synthetic_text(&gap);
            markdown.append_synthetic_text(line.insertions.before);
            markdown.append_synthetic_text(&" ".repeat(line.indentation));
            if line.is_code {
                markdown.text.push_str(&line.text);
            } else {
                markdown.append_line(&text, signs[index]);
            }
            markdown.append_synthetic_text(line.insertions.after);
        }

        markdown
    }

    /// Prepares a cell that is a single line, such as a title.
    pub fn from_single_line(cell: &str) -> PreparedMarkdown {
        let mut markdown = PreparedMarkdown::with_capacity(cell.len());
        // A line that begins with a letter is not a list, a quotation or a heading.
        markdown.append_synthetic_text(LETTER_THEN_SPACE);
        markdown.append_with_fillers(&latex::convert_latex_delimiters(&cell.replace('\n', " ")));
        markdown
    }

    /// Whether a line begins a column.
    pub fn has_columns(&self) -> bool {
        self.text.contains(markers::COLUMN)
    }

    /// Converts an offset in the prepared text to the offset in the cell.
    pub fn to_cell_offset(&self, offset: usize) -> usize {
        let n_inserted = self
            .inserted_offsets
            .partition_point(|inserted| *inserted < offset);
        offset - n_inserted
    }

    fn with_capacity(capacity: usize) -> PreparedMarkdown {
        PreparedMarkdown {
            text: String::with_capacity(capacity),
            inserted_offsets: Vec::new(),
        }
    }

    /// Appends a line, and keeps the parser from misreading its first sign or its image names.
    fn append_line(&mut self, line: &str, literal_sign: Option<usize>) {
        let mut done = 0;
        if let Some(sign) = literal_sign {
            self.text.push_str(&line[..sign]);
            self.append_synthetic_text(LETTER_THEN_SPACE);
            done = sign;
        }

        for name in as_typed::find_image_names_with_spaces(line) {
            self.append_with_fillers(&line[done..name.start]);
            self.append_in_angle_brackets(&line[name.clone()]);
            done = name.end;
        }
        self.append_with_fillers(&line[done..]);
    }

    /// Appends source text, with fillers around the asterisks and dollar signs that need them.
    fn append_with_fillers(&mut self, lines: &str) {
        let lines = &*markers::convert_highlights(lines);
        let mut scanner = DelimiterScanner::default();
        let mut done = 0;

        let mut scanned = 0;
        while let Some(run) = find_delimiter_run(lines, scanned) {
            scanned = run.end;
            let fillers = scanner.fillers_around(lines, run.clone());
            self.append_with_autolinks(lines, done..run.start);
            done = run.end;
            if is_price_class(lines, run.clone()) {
                self.text.extend(run.map(|_| markers::DOLLAR));
                continue;
            }
            self.append_synthetic_text(fillers.before);
            self.text.push_str(&lines[run]);
            self.append_synthetic_text(fillers.after);
        }

        self.append_with_autolinks(lines, done..lines.len());
    }

    /// Appends a part of `lines`, and turns bare URLs into links.
    fn append_with_autolinks(&mut self, lines: &str, part: Range<usize>) {
        let mut done = part.start;

        while let Some(url) = links::find_bare_url(lines, done..part.end) {
            self.text.push_str(&lines[done..url.start]);
            self.append_in_angle_brackets(&lines[url.clone()]);
            done = url.end;
        }

        self.text.push_str(&lines[done..part.end]);
    }

    fn append_in_angle_brackets(&mut self, address: &str) {
        self.append_synthetic_text("<");
        self.text.push_str(address);
        self.append_synthetic_text(">");
    }

    /// Appends characters that are not in the cell, and records their offsets.
    fn append_synthetic_text(&mut self, characters: &str) {
        let offset = self.text.len();
        self.inserted_offsets
            .extend(offset..offset + characters.len());
        self.text.push_str(characters);
    }
}

/// Replaces each `<br>` that ends a line with a line break. All offsets stay the same.
///
/// If the cell has real newlines, a `<br>` may be part of a table cell or of code. Then it ends a
/// line only where list items or block fences are written on one line.
pub(crate) fn expand_line_ending_br_tags(cell: &str) -> Cow<'_, str> {
    if !cell.contains('\n') || !cell.contains("<br") {
        return br_tags_to_hard_breaks(cell);
    }

    let mut fence = CodeFenceTracker::default();
    let mut output = String::with_capacity(cell.len());
    for line in cell.split_inclusive('\n') {
        let is_literal = fence.scan_line_is_code(line) || line.contains('|');
        let broken = br_tags_to_hard_breaks(line);
        if !is_literal && broken.lines().skip(1).any(starts_list_item_or_fenced_div) {
            output.push_str(&broken);
        } else {
            output.push_str(line);
        }
    }
    Cow::Owned(output)
}

/// Returns whether a line begins with a list marker, or with Pandoc's `:::`.
fn starts_list_item_or_fenced_div(line: &str) -> bool {
    let marker = line.split_whitespace().next().unwrap_or_default();
    let is_number = |digits: &str| digits.parse::<u32>().is_ok();
    ["-", "*", "+"].contains(&marker)
        || marker.strip_suffix('.').is_some_and(is_number)
        || marker.starts_with(":::")
}

/// Returns a cell for editing line by line: `<br>` becomes a newline, unless the cell already has
/// newlines.
pub fn br_tags_to_newlines(cell: &str) -> String {
    if cell.contains('\n') {
        return cell.to_string();
    }
    replace_br_tags(cell, ["\n"; 3])
}

/// Replaces each `<br>` with a Markdown line break of the same length in bytes, so that all other
/// characters keep their positions.
pub(crate) fn br_tags_to_hard_breaks(text: &str) -> Cow<'_, str> {
    if !text.contains("<br") {
        return Cow::Borrowed(text);
    }
    // In Markdown, two or more spaces at the end of a line make a line break.
    Cow::Owned(replace_br_tags(text, ["   \n", "    \n", "     \n"]))
}

/// Replaces each of [`BR_TAGS`] with its line end, except within the cells of a table.
fn replace_br_tags(text: &str, line_ends: [&str; 3]) -> String {
    let mut output = String::with_capacity(text.len());
    let mut done = 0;
    for row in find_rows_with_br_tags(text) {
        output += &replace_br_tags_outside_labels(&text[done..row.start], line_ends);
        output += &text[row.clone()];
        done = row.end;
    }
    output + &replace_br_tags_outside_labels(&text[done..], line_ends)
}

/// Returns the ranges of the table rows that have a `<br>` between their first and last `|`.
fn find_rows_with_br_tags(text: &str) -> Vec<Range<usize>> {
    let tags = text.match_indices("<br").filter_map(|(start, _)| {
        let tag = BR_TAGS
            .iter()
            .find(|tag| text[start..].starts_with(**tag))?;
        Some(start..start + tag.len())
    });

    let mut rows = Vec::new();
    let mut fence = CodeFenceTracker::default();
    let (mut start, mut open_row, mut has_rule) = (0, None, false);
    for tag in tags.chain(std::iter::once(text.len()..text.len())) {
        let line = text[start..tag.start].trim();
        let is_closed = line.ends_with('|') && !line.ends_with("\\|");
        if fence.scan_line_is_code(line) {
            open_row = None;
        } else if line.starts_with('|') && (line != "|" || open_row.is_none()) {
            has_rule |= line.contains(['-', '–', '—']) && pasted::has_only_rule_signs(line);
            open_row = (!is_closed).then_some(start);
        } else if is_closed {
            rows.extend(open_row.take().map(|row| row..tag.start));
        }
        start = tag.end;
    }
    if has_rule { rows } else { Vec::new() }
}

/// In a diagram whose lines end with `<br>`, the other two tags stay, because they break a label.
fn replace_br_tags_outside_labels(text: &str, line_ends: [&str; 3]) -> String {
    let mut is_in_diagram = false;
    let mut lines = Vec::new();
    for line in text.split(BR_TAGS[0]) {
        let after_fence = line.rsplit_once("```").or_else(|| line.rsplit_once("~~~"));
        if is_in_diagram && after_fence.is_none() {
            lines.push(line.to_string());
            continue;
        }
        is_in_diagram = after_fence.is_some_and(|(_, info)| names_mermaid(info));
        let line = line.replace(BR_TAGS[1], line_ends[1]);
        lines.push(line.replace(BR_TAGS[2], line_ends[2]));
    }
    lines.join(line_ends[0])
}

/// Whether the text after an opening fence says Mermaid, perhaps with options.
pub(crate) fn names_mermaid(info: &str) -> bool {
    let language = info
        .split(|letter: char| !letter.is_alphanumeric())
        .find(|word| !word.is_empty());
    language.is_some_and(|language| language.eq_ignore_ascii_case("mermaid"))
}

/// Replaces the no-break spaces that word processors and keyboards put around a marker with
/// ordinary spaces of the same length in bytes. Otherwise, it would begin no list or heading.
fn normalize_marker_spaces(lines: &str) -> Cow<'_, str> {
    if !lines.contains(NO_BREAK_SPACE) {
        return Cow::Borrowed(lines);
    }
    Cow::Owned(
        lines
            .split_inclusive('\n')
            .map(normalize_marker_spaces_in_line)
            .collect(),
    )
}

fn normalize_marker_spaces_in_line(line: &str) -> String {
    let Some(item) = strip_list_marker(line).or_else(|| strip_heading_marker(line)) else {
        return line.to_string();
    };
    // A no-break space has two bytes in UTF-8, so it becomes two spaces.
    let marker = &line[..line.len() - item.len()];
    marker.replace(NO_BREAK_SPACE, "  ") + item
}

/// If a line is a heading, returns what follows its signs and one space.
fn strip_heading_marker(line: &str) -> Option<&str> {
    let after_signs = line.strip_prefix('#')?.trim_start_matches('#');
    // `# of users` is no heading.
    let title = after_signs.strip_prefix(NO_BREAK_SPACE)?;
    (!title.starts_with("of ")).then_some(title)
}

/// If a line is an item of a list, returns what follows its marker and one space.
fn strip_list_marker(line: &str) -> Option<&str> {
    let unindented = line.trim_start_matches([' ', NO_BREAK_SPACE]);
    let after_number = unindented.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let after_marker = if after_number.len() < unindented.len() {
        after_number.strip_prefix(['.', ')'])?
    } else {
        unindented.strip_prefix(['-', '*', '+'])?
    };
    after_marker.strip_prefix([' ', NO_BREAK_SPACE])
}

/// Returns whether the dollar sign at `range` of a prepared text has fillers on both sides, so that
/// it can neither begin nor end a formula.
pub(crate) fn is_dollar_escaped_by_fillers(text: &str, range: Range<usize>) -> bool {
    text[..range.start].ends_with(SPACE) && text[range.end..].starts_with(SPACE)
}

#[cfg(test)]
mod tests {
    use super::PreparedMarkdown;
    use crate::markdown::filler::strip_filler_chars;

    #[test]
    fn fillers_are_removable_and_offsets_map_back() {
        for text in [
            "**“重要”**です",
            "これは**「重要」**です",
            "US$5/$6 と *「x」*で",
            "a*b*",
            "$$",
        ] {
            for markdown in [
                PreparedMarkdown::from_cell(text),
                PreparedMarkdown::from_single_line(text),
            ] {
                assert_eq!(strip_filler_chars(&markdown.text), text);
                for (at, letter) in markdown.text.char_indices() {
                    let cell = &text[markdown.to_cell_offset(at)..];
                    assert!(
                        letter.is_control() || cell.starts_with(letter),
                        "{text} at {at}"
                    );
                }
            }
        }
    }
}
