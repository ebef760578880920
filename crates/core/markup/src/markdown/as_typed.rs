//! Finds the places where Markdown would show something else than a cell clearly means, such as
//! the sign of `>80%`. `web/editor/text/parse.js` keeps the same lines as they are typed.

use crate::image::has_image_extension;
use crate::markdown::filler::SPACE;
use std::collections::BTreeSet;
use std::ops::Range;

/// How many characters are scanned for the end of an image's file name.
const FILE_NAME_MAX: usize = 500;

/// The highest day and month in a date.
const DAY_MAX: u64 = 31;
const MONTH_MAX: u64 = 12;

/// The months of the languages that write a day as `1.`, as far as English or German has them.
const MONTHS: &str = "jan januar january feb februar february mär märz march apr april mai may jun \
                      juni june jul juli july aug august sep sept september okt oktober october \
                      nov november dez dezember december";

/// For each line of a cell, returns the offset of a sign that looks like the start of a block, but
/// belongs to the text.
pub(crate) fn find_literal_signs(lines: &[&str]) -> Vec<Option<usize>> {
    let is_only_line = lines.iter().filter(|line| !line.trim().is_empty()).count() == 1;
    // A pasted bullet has become `- ` and fillers.
    let is_con = |line: &str| {
        let item = line.strip_prefix(['-', '–', '—', '−']).unwrap_or_default();
        item.strip_prefix(' ')
            .is_some_and(|item| !item.starts_with(SPACE))
    };
    // The last line of a sum begins with `=`.
    let is_pro = |line: &str| line.starts_with("+ ") || line.starts_with("= ");
    let has_pros_and_cons =
        lines.iter().any(|line| is_pro(line)) && lines.iter().any(|line| is_con(line));
    let has_footnote = has_asterisk_footnote(lines);
    let mentions = list_mentioned_labels(lines);

    let mut signs = Vec::new();
    for group in lines.chunk_by(|one, next| one.starts_with('>') && next.starts_with('>')) {
        // Within a quotation, a line may well begin with a number.
        let are_comparisons = group.iter().all(|line| is_spaced_comparison(line));
        signs.extend(group.iter().map(|line| {
            let text = line.trim_start();
            let is_literal = are_comparisons
                || (is_only_line && ["-", "+", "*", ">", "#"].contains(&text.trim_end()))
                || (has_pros_and_cons && (is_pro(line) || is_con(line)))
                || (has_footnote && line.starts_with("* "));
            let sign = is_literal.then_some(line.len() - text.len());
            sign.or_else(|| find_literal_sign(line))
                .or_else(|| find_unused_definition(line, &mentions))
        }));
    }
    signs
}

/// Like [`find_literal_signs`], for what does not depend on other lines.
pub(crate) fn find_literal_sign(line: &str) -> Option<usize> {
    let text = line.trim_start();
    let is_increase = text.strip_prefix("+ ").is_some_and(starts_with_amount);
    if is_increase || begins_with_literal_sign(text) {
        return Some(line.len() - text.len());
    }

    // The same signs can begin the text of a list item.
    let item = strip_item_marker(text)?;
    let is_literal = is_spaced_comparison(item) || begins_with_literal_sign(item);
    is_literal.then(|| line.len() - item.len())
}

/// Whether the only line that begins with `* ` explains a mark in the text, or a significance.
fn has_asterisk_footnote(lines: &[&str]) -> bool {
    let (notes, others): (Vec<&str>, Vec<&str>) =
        lines.iter().partition(|line| line.starts_with("* "));
    let has_mark = |line: &&str| {
        line.matches('*').count() == 1
            && line
                .split_whitespace()
                .any(|word| word.len() > 1 && word.ends_with('*'))
    };
    let is_significance = |note: &str| note.replace(' ', "").starts_with("*p<");
    matches!(notes[..], [note] if is_significance(note) || others.iter().any(has_mark))
}

fn strip_item_marker(text: &str) -> Option<&str> {
    let (marker, item) = text.split_once(' ')?;
    let is_item = ["-", "*", "+"].contains(&marker) || parse_item_number(marker).is_some();
    is_item.then(|| item.trim_start())
}

/// Whether a text is like `> 80 %`, and not a quoted list.
fn is_spaced_comparison(text: &str) -> bool {
    let amount = text.strip_prefix("> ").unwrap_or_default();
    starts_with_amount(amount) && strip_item_marker(amount).is_none()
}

/// Returns the words in square brackets, in lower case, except those that begin a definition.
fn list_mentioned_labels(lines: &[&str]) -> BTreeSet<String> {
    let mut labels = BTreeSet::new();
    for line in lines {
        let definition = find_definition(line).map(|(offset, _)| offset);
        for (offset, _) in line.match_indices('[') {
            let rest = &line[offset + 1..];
            let label = rest.split(['[', ']']).next().unwrap_or_default();
            if Some(offset) != definition {
                labels.insert(label.to_lowercase());
            }
        }
    }
    labels
}

/// Finds a line such as `[1]: Lamport1978` to which no link refers, and which Markdown would drop.
fn find_unused_definition(line: &str, mentions: &BTreeSet<String>) -> Option<usize> {
    let (offset, label) = find_definition(line)?;
    (!mentions.contains(&label.to_lowercase())).then_some(offset)
}

/// Returns the offset and the label of what may define a link, but no footnote or comment.
fn find_definition(line: &str) -> Option<(usize, &str)> {
    let text = line.trim_start_matches([' ', '>']);
    let text = strip_item_marker(text).map_or(text, |item| item.trim_start_matches(SPACE));
    let (label, rest) = text.strip_prefix('[')?.split_once(']')?;
    let target = rest.strip_prefix(':')?.split_whitespace().next();
    // People write comments as `[//]: # (text)`.
    let is_other = label.starts_with('^') || matches!(target, Some("#" | "<>"));
    (!is_other).then_some((line.len() - text.len(), label))
}

/// Whether a text begins with a number, perhaps after a currency.
fn starts_with_amount(text: &str) -> bool {
    let number = text
        .strip_prefix(['$', '€', '£', '¥', '.', '-', '−'])
        .unwrap_or(text);
    number.starts_with(|first: char| first.is_ascii_digit())
}

/// Finds the backslashes of a path such as `C:\a\.b`, which Markdown takes for escapes.
#[derive(Default)]
pub(crate) struct PathBackslashes {
    /// The end of the last word that has been looked at.
    word_end: usize,
    is_path: bool,
}

impl PathBackslashes {
    /// Whether a path has lost a backslash before the text at `offset`. Offsets must come in order.
    pub fn is_dropped_before(&mut self, text: &str, offset: usize) -> bool {
        let (before, rest) = text.split_at(offset);
        let Some(earlier) = before.strip_suffix('\\') else {
            return false;
        };
        // Within a path, a backslash is doubled on purpose.
        if earlier.ends_with('\\')
            || (rest.starts_with('\\') && earlier.ends_with(char::is_alphanumeric))
        {
            return false;
        }
        if offset >= self.word_end {
            let is_in_word = |sign: char| !matches!(sign, ' ' | '\n');
            self.word_end = text.len() - rest.trim_start_matches(is_in_word).len();
            let start = before.trim_end_matches(is_in_word).len();
            self.is_path = is_unescaped_path(&text[start..self.word_end]);
        }
        self.is_path && rest.starts_with(|sign: char| sign.is_ascii_punctuation())
    }
}

/// Finds the lines of a paragraph that are indented like code, which Markdown would not show.
#[derive(Default)]
pub(crate) struct IndentedLines {
    has_begun: bool,
}

impl IndentedLines {
    /// Returns the indentation that the line after `line_end` keeps. Lines must come in order.
    pub fn count_spaces(&mut self, text: &str, line_end: usize) -> usize {
        let (above, rest) = text.split_at(line_end);
        let (_, below) = rest.split_once('\n').unwrap_or_default();
        let indentation = &below[..below.len() - below.trim_start_matches([' ', '\t']).len()];
        let n_spaces = indentation.replace('\t', "    ").len();
        let opens_block = above.trim_end().ends_with([':', '{', '(', '[', ')']);
        self.has_begun |= n_spaces >= if opens_block { 2 } else { 4 };
        if self.has_begun { n_spaces } else { 0 }
    }
}

/// Counts the items of a numbered list, to notice one that has been given another number.
pub(crate) struct ListNumbers {
    first: u64,
    next: u64,
    /// Whether all items so far are numbered 1, or all 0, which asks Markdown to count them.
    is_automatic: bool,
}

impl ListNumbers {
    /// Begins a list whose first item has this number.
    pub fn starting_at(first: u64) -> ListNumbers {
        ListNumbers {
            first,
            next: first,
            is_automatic: first <= 1,
        }
    }

    /// Counts an item, given its source. Returns its number if a new list has to begin with it.
    pub fn count_item(&mut self, item: &str) -> Option<u64> {
        let mut words = item.split_whitespace();
        let marker = words.next().unwrap_or_default();
        let typed = parse_item_number(marker).unwrap_or(self.next);
        let is_date = words.next().is_some_and(is_month_name);
        if typed != self.first || is_date {
            self.is_automatic = false;
        }

        let needs_new_list = typed != self.next && !self.is_automatic;
        let shown = if needs_new_list { typed } else { self.next };
        self.next = shown.saturating_add(1);
        needs_new_list.then_some(typed)
    }
}

/// Returns the ranges of the file names with spaces in a line, as in `![A](my photo (1).png)`.
/// Markdown would need `<` and `>` around them.
pub(crate) fn find_image_names_with_spaces(line: &str) -> Vec<Range<usize>> {
    let mut names = Vec::new();
    let mut done = 0;
    while let Some((before, image)) = line[done..].split_once("![")
        && let Some((_, rest)) = image.split_once("](")
    {
        // After an odd number of backticks, we are inside inline code.
        let is_code = line[..done + before.len()].matches('`').count() % 2 == 1;
        let is_escaped = before.ends_with('\\');
        done = line.len() - rest.len();

        // The name may be followed by a title in quotation marks.
        let target = up_to_closing_parenthesis(rest).unwrap_or_default();
        let name = target.split(" \"").next().unwrap_or_default().trim_end();
        if needs_angle_brackets(name) && has_image_extension(name) && !is_code && !is_escaped {
            names.push(done..done + name.len());
            done += name.len();
        }
    }
    names
}

/// Returns `text` up to the parenthesis that closes one that was opened before it.
pub(crate) fn up_to_closing_parenthesis(text: &str) -> Option<&str> {
    let mut depth = 0;
    for (offset, letter) in text.char_indices().take(FILE_NAME_MAX) {
        match letter {
            '(' => depth += 1,
            ')' if depth == 0 => return Some(&text[..offset]),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// Whether a word is a Windows path with single backslashes, and not just escaped Markdown.
fn is_unescaped_path(word: &str) -> bool {
    let word = word.trim_start_matches(|sign: char| sign.is_control() || "(\"“*".contains(sign));
    let is_on_server = word
        .strip_prefix(r"\\")
        .is_some_and(|server| server.starts_with(char::is_alphanumeric));
    let word = word.replace(r"\\", "/");
    let mut parts = word.split('\\');
    let root = parts.next().unwrap_or_default();
    let is_drive = root.len() == 2 && root.ends_with(':');

    parts.any(|name| {
        let is_pattern = name.starts_with("*.") && root.ends_with(char::is_alphanumeric);
        let is_name = name
            .trim_start_matches('.')
            .starts_with(char::is_alphabetic);
        is_on_server || is_drive || is_pattern || is_name
    })
}

/// Whether a text begins with a comparison, a date, `# of` or a Python prompt.
fn begins_with_literal_sign(text: &str) -> bool {
    let after_sign = text.strip_prefix('>').unwrap_or_default();
    let is_comparison = starts_with_amount(after_sign) || after_sign.starts_with('=');
    is_comparison || starts_with_date(text) || text.starts_with("# of ") || text.starts_with(">>> ")
}

/// Whether a text begins with a date such as `24. 12.`, which looks like two nested lists.
fn starts_with_date(text: &str) -> bool {
    let mut words = text.split_whitespace();
    for max in [DAY_MAX, MONTH_MAX] {
        let number = words.next().and_then(parse_item_number);
        if number.is_none_or(|number| number > max) {
            return false;
        }
    }

    // Nested lists really begin with `1. 1.`, so that is only a date if a year follows.
    !text.starts_with("1. 1. ") || words.next().is_some_and(starts_with_amount)
}

fn is_month_name(word: &str) -> bool {
    let word = word.trim_end_matches(['.', ',', ':']).to_lowercase();
    MONTHS.split(' ').any(|month| month == word)
}

fn parse_item_number(marker: &str) -> Option<u64> {
    marker.strip_suffix(['.', ')'])?.parse().ok()
}

fn needs_angle_brackets(name: &str) -> bool {
    name.contains(' ') && !name.starts_with(' ') && !name.contains(['<', '>'])
}
