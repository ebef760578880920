//! Converts text that is pasted from other programs to Markdown: bullets from PowerPoint and Word,
//! formulas from Moodle and LaTeX, and tables that autocorrection has changed.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::markdown::code_blocks::{CodeFenceTracker, IndentedCodeTracker};
use crate::markdown::filler::{Insertions, SPACE};
use crate::markdown::latex::{FormulaTracker, find_words_after_environment};
use crate::markdown::list_nesting::ListNesting;
use crate::markdown::markers::{self, MarkerLines};
use std::borrow::Cow;
use table::cells::NO_BREAK_SPACE;

/// The bullets of other programs. The last three are private-use characters, by which Office refers
/// to the fonts Symbol and Wingdings.
const BULLETS: &str = "•◦▪▫‣⁃●○■□➢·\u{f0b7}\u{f0a7}\u{f0d8}";
/// Dashes count as bullets only if several lines begin with one, because a single dash may also
/// introduce an attribution or an aside.
const DASHES: &str = "–—";
/// One of Word's bullets is the letter `o`, followed by a tab.
const WORD_LETTER_BULLET: &str = "o\t";

/// What autocorrection makes of the second line of a table. A row of cells that only hold a dash
/// has none of these, because there is no hyphen beside the dash.
const CORRECTED_RULE_PARTS: [&str; 7] = ["–-", "-–", "—-", "-—", "|—|", "|–|", "——"];

/// A line that has been converted to Markdown.
pub(crate) struct ConvertedLine<'a> {
    /// How many spaces have to be inserted before it, to nest it in a list.
    pub indentation: usize,
    /// The text, with the same length in bytes as the original.
    pub text: Cow<'a, str>,
    /// What has to be inserted before and after it.
    pub insertions: Insertions,
    /// Whether it belongs to a block of code, which must stay as it is.
    pub is_code: bool,
}

impl<'a> ConvertedLine<'a> {
    fn new(text: impl Into<Cow<'a, str>>) -> ConvertedLine<'a> {
        ConvertedLine {
            indentation: 0,
            text: text.into(),
            insertions: Insertions::default(),
            is_code: false,
        }
    }

    fn unchanged(text: &'a str, is_code: bool) -> ConvertedLine<'a> {
        ConvertedLine {
            is_code,
            ..ConvertedLine::new(text)
        }
    }

    fn from_own_paragraph(text: String) -> ConvertedLine<'a> {
        ConvertedLine {
            insertions: Insertions {
                before: "\n",
                after: "\n",
            },
            ..ConvertedLine::new(text)
        }
    }
}

/// Converts a text line by line.
pub(crate) fn convert_lines(text: &str) -> Vec<ConvertedLine<'_>> {
    let mut converter = PastedLineConverter {
        bullets: choose_bullets(text),
        ..PastedLineConverter::default()
    };

    let mut lines = Vec::new();
    let mut start = 0;
    for line in split_lines(text) {
        let end = start + line.len();
        lines.push(converter.convert(line, &text[..start], &text[end..]));
        start = end;
    }
    lines
}

/// What the conversion of a line has to know about the lines before it.
#[derive(Default)]
struct PastedLineConverter {
    /// The characters that count as bullets in this text.
    bullets: String,
    /// The bullets so far. Programs use a different one on each level, so the order in which they
    /// first appear gives their depth.
    levels: Vec<char>,
    fenced_code: CodeFenceTracker,
    indented_code: IndentedCodeTracker,
    formulas: FormulaTracker,
    marker_lines: MarkerLines,
    nesting: ListNesting,
}

impl PastedLineConverter {
    /// Converts the next line, given all the text above and below it.
    fn convert<'l>(&mut self, line: &'l str, above: &str, below: &str) -> ConvertedLine<'l> {
        if self.fenced_code.scan_line_is_code(line) {
            return self.indent(line, ConvertedLine::unchanged(line, true));
        }

        // Column markers and bullets count even if they are indented like code. The rest does not.
        let is_code = self.indented_code.scan_line_is_code(line);
        if !is_code && let Some((text, insertions)) = self.formulas.convert_line(line, below) {
            let converted = ConvertedLine {
                insertions,
                ..ConvertedLine::new(text)
            };
            return self.indent(line, converted);
        }
        if let Some(text) = self.marker_lines.convert_column_marker(line) {
            self.nesting = ListNesting::default();
            return ConvertedLine::from_own_paragraph(text);
        }

        let is_verbatim = is_code || self.formulas.is_between_dollars(below);
        if !is_verbatim && let Some(converted) = convert_marker(line, above, below) {
            return self.indent(line, converted);
        }

        self.convert_list_item(line)
            .unwrap_or_else(|| self.indent(line, ConvertedLine::unchanged(line, is_code)))
    }

    fn indent<'l>(&mut self, typed: &str, line: ConvertedLine<'l>) -> ConvertedLine<'l> {
        ConvertedLine {
            indentation: self.nesting.indent_line(typed, line.is_code),
            ..line
        }
    }

    fn convert_list_item<'l>(&mut self, line: &'l str) -> Option<ConvertedLine<'l>> {
        let item = line.trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
        if !starts_with_bullet(item, &self.bullets) && !item.starts_with(WORD_LETTER_BULLET) {
            return None;
        }

        let bullet = item.chars().next()?;
        let depth = self.assign_depth(bullet);
        Some(ConvertedLine {
            indentation: self.nesting.indent_pasted_bullet(line, depth),
            ..ConvertedLine::new(to_markdown_list_item(line, item, bullet))
        })
    }

    fn assign_depth(&mut self, bullet: char) -> usize {
        if let Some(depth) = self.levels.iter().position(|known| *known == bullet) {
            return depth;
        }
        self.levels.push(bullet);
        self.levels.len() - 1
    }
}

fn choose_bullets(text: &str) -> String {
    let dashed_lines = text.lines().filter(|line| starts_with_bullet(line, DASHES));
    // Beside `+ `, they are minus signs.
    if dashed_lines.count() > 1 && !text.lines().any(|line| line.starts_with("+ ")) {
        [BULLETS, DASHES].concat()
    } else {
        BULLETS.to_string()
    }
}

/// Splits a text after each line, and between a formula's environment and the words after it.
fn split_lines(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive('\n')
        .flat_map(|line| {
            let offset = find_words_after_environment(line).unwrap_or(line.len());
            [&line[..offset], &line[offset..]]
        })
        .filter(|part| !part.is_empty())
}

/// Converts a pause, the start of a box, or the second line of a table.
fn convert_marker<'l>(line: &'l str, above: &str, below: &str) -> Option<ConvertedLine<'l>> {
    // As the last line, three dots mean that there is more to say.
    if let Some(pause) = markers::convert_pause(line)
        && !below.trim().is_empty()
    {
        let is_in_list_or_box = line.starts_with([' ', '>']);
        if is_in_list_or_box {
            return Some(ConvertedLine::new(pause));
        }
        return Some(ConvertedLine::from_own_paragraph(pause));
    }

    markers::convert_box_start(line)
        .or_else(|| repair_table_rule(line, above))
        .map(ConvertedLine::new)
}

/// Returns whether a line begins with one of `bullets` and a space.
fn starts_with_bullet(line: &str, bullets: &str) -> bool {
    let mut letters = line.chars();
    letters
        .next()
        .is_some_and(|bullet| bullets.contains(bullet))
        && letters.next().is_some_and(char::is_whitespace)
}

/// Replaces the bullet of a line with `- `, and pads with fillers to keep its length. `trimmed` is
/// the line without indentation.
fn to_markdown_list_item(line: &str, trimmed: &str, bullet: char) -> String {
    let text = trimmed[bullet.len_utf8()..].trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
    let padding = line.len() - text.len() - "- ".len();
    format!("- {}{text}", SPACE.to_string().repeat(padding))
}

/// Whether a line has only the signs of a table's second line.
pub(super) fn has_only_rule_signs(line: &str) -> bool {
    line.trim_end().chars().all(|sign| "|-–—: ".contains(sign))
}

/// Restores the second line of a table, in which autocorrection has turned `--` into a dash. A dash
/// has as many bytes as three hyphens.
fn repair_table_rule(line: &str, above: &str) -> Option<String> {
    let is_corrected = CORRECTED_RULE_PARTS.iter().any(|part| line.contains(part));
    if !has_only_rule_signs(line) || !is_corrected || !line.contains('|') {
        return None;
    }

    // Above the second line of a table, there is exactly one row.
    let last_two_lines = above.lines().rev().take(2);
    let n_rows_above = last_two_lines.filter(|line| line.contains('|')).count();
    (n_rows_above == 1).then(|| line.replace(['–', '—'], "---"))
}

#[cfg(test)]
mod tests {
    use super::convert_lines;

    #[test]
    fn conversion_preserves_offsets() {
        for text in [
            "•\tone\no\ttwo\n▪\tthree",
            "– one\n– two",
            "a\n::right::\nb",
            "::: {.column}\na\n:::",
            "::left 60%::\na\n::bottom::\n. . .\n> [!TIP] b\n> \\pause\n|—-|",
            "\\begin{align}\n- a\n\\end{align}",
        ] {
            let made: String = convert_lines(text)
                .iter()
                .map(|line| line.text.as_ref())
                .collect();
            assert_eq!(made.len(), text.len(), "{text}");
        }
    }
}
