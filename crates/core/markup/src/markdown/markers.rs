//! Replaces the markup that the Markdown parser does not know with control characters, which a deck
//! cannot contain. They pass through the parser as text, and [`split_at_markers`] reads them back.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::formula::split_formula;
use crate::markdown::filler::{LETTER, SPACE};
use std::borrow::Cow;

/// Begins a column. The digits after it are the column's width in percent.
pub(crate) const COLUMN: char = '\u{4}';
/// Ends the columns.
const COLUMNS_END: char = '\u{5}';
/// What follows appears at the next step.
const PAUSE: char = '\u{6}';
/// Makes a box of the quotation that it begins. It stands once for the first of [`BOX_KINDS`],
/// twice for the second, and so on.
const BOX: char = '\u{e}';
/// Begins highlighted words.
const HIGHLIGHT: char = '\u{f}';
/// Ends them.
const HIGHLIGHT_END: char = '\u{10}';
/// A `|` that does not end the cell of a table.
pub(crate) const BAR: char = '\u{11}';
/// A `$` that belongs to no formula.
pub(crate) const DOLLAR: char = '\u{12}';

/// The kinds of boxes, which are those of GitHub.
const BOX_KINDS: [&str; 5] = ["note", "tip", "important", "warning", "caution"];
/// The lines that stand for a pause: Pandoc's and Beamer's.
const PAUSES: [&str; 2] = [". . .", "\\pause"];
/// What authors write on both sides of highlighted words.
const HIGHLIGHT_DELIMITER: &str = "==";
/// All markers, and the fillers.
const CONTROL_CHARS: [char; 10] = [
    COLUMN,
    COLUMNS_END,
    PAUSE,
    BOX,
    HIGHLIGHT,
    HIGHLIGHT_END,
    BAR,
    DOLLAR,
    LETTER,
    SPACE,
];

/// A part of a text from the parser.
pub(crate) enum Piece<'t> {
    /// Words without markers. In place of a filler, they are empty.
    Words(&'t str),
    /// Begins a column, perhaps with a width in percent.
    Column(Option<u32>),
    ColumnsEnd,
    Pause,
    /// Begins a box of this kind.
    BoxStart(&'static str),
    Highlight,
    HighlightEnd,
}

/// Converts the lines of a text that are only a marker.
#[derive(Default)]
pub(crate) struct MarkerLines {
    /// Pandoc's blocks that are open, from the outermost.
    open_blocks: Vec<PandocBlockKind>,
}

/// What a block between two lines with `:::` holds.
enum PandocBlockKind {
    Columns,
    Other,
}

impl MarkerLines {
    /// Converts a line that begins or ends columns. Pandoc's other lines with `:::` become blank.
    pub fn convert_column_marker(&mut self, line: &str) -> Option<String> {
        let markup = line.trim();
        let marker = if markup == "::bottom::" {
            COLUMNS_END.to_string()
        } else if is_column_break(markup) {
            column_marker(markup)
        } else if markup.starts_with(":::") {
            self.convert_fence(markup).unwrap_or_default()
        } else {
            return None;
        };
        Some(pad_to_line(&marker, line))
    }

    /// Opens or closes one of Pandoc's blocks. Returns a marker if that affects the columns.
    fn convert_fence(&mut self, fence: &str) -> Option<String> {
        let is_closing = fence.trim_matches([':', ' ']).is_empty();
        if is_closing {
            return match self.open_blocks.pop()? {
                PandocBlockKind::Columns => Some(COLUMNS_END.to_string()),
                PandocBlockKind::Other => None,
            };
        }

        if has_block_class(fence, &["columns"]) {
            self.open_blocks.push(PandocBlockKind::Columns);
            return None;
        }
        self.open_blocks.push(PandocBlockKind::Other);
        has_block_class(fence, &["column"]).then(|| column_marker(fence))
    }
}

/// Returns the words of a line such as `::: {.note title="A B"}`, without the quoted values.
pub(crate) fn block_attributes(fence: &str) -> impl Iterator<Item = &str> {
    let first_quote = fence.chars().find(|sign| matches!(sign, '"' | '\''));
    // Every other part is between two quotation marks.
    let unquoted_parts = fence.split(first_quote.unwrap_or('"')).step_by(2);
    unquoted_parts
        .flat_map(|part| part.split([':', ' ', '{', '}']))
        .filter(|word| !word.is_empty())
}

/// Whether a line with `:::` has one of these classes. Its first word is a class without a dot too.
pub(crate) fn has_block_class(fence: &str, classes: &[&str]) -> bool {
    for (index, word) in block_attributes(fence).enumerate() {
        let name = match word.strip_prefix('.') {
            Some(name) => name,
            None if index == 0 => word,
            None => continue,
        };
        if classes.iter().any(|class| class.eq_ignore_ascii_case(name)) {
            return true;
        }
    }
    false
}

/// Converts a line that is a pause, also inside a box or a list.
pub(crate) fn convert_pause(line: &str) -> Option<String> {
    let content = line.trim_start_matches([' ', '>']);
    if !PAUSES.contains(&content.trim_end()) {
        return None;
    }

    let prefix = &line[..line.len() - content.len()];
    Some(pad_to_line(&format!("{prefix}{PAUSE}"), line))
}

/// Converts the first line of a box: `> [!NOTE]`, perhaps followed by a title.
pub(crate) fn convert_box_start(line: &str) -> Option<String> {
    let (prefix, rest) = line.split_once("[!")?;
    let starts_quotation = prefix.contains('>') && prefix.trim_matches([' ', '>']).is_empty();
    if !starts_quotation {
        return None;
    }

    let (name, title) = rest.split_once(']')?;
    let kind_index = BOX_KINDS
        .iter()
        .position(|kind| kind.eq_ignore_ascii_case(name))?;

    let marker = BOX.to_string().repeat(kind_index + 1);
    let original_length = "[!]".len() + name.len();
    let padding = SPACE.to_string().repeat(original_length - marker.len());
    Some(format!("{prefix}{marker}{padding}{title}"))
}

/// Converts each `==highlight==` in a line. Comparisons, code and formulas stay as they are.
pub(crate) fn convert_highlights(line: &str) -> Cow<'_, str> {
    if !line.contains(HIGHLIGHT_DELIMITER) {
        return line.into();
    }

    let delimiter_at = |start: usize| start..start + HIGHLIGHT_DELIMITER.len();
    let mut output = line.to_string();
    let mut verbatim = VerbatimTracker::default();
    let mut opening = None;

    for (offset, letter) in line.char_indices() {
        let (before, rest) = line.split_at(offset);
        verbatim.advance(letter, before, rest);

        let Some(after) = rest.strip_prefix(HIGHLIGHT_DELIMITER) else {
            continue;
        };
        if verbatim.is_in_code || verbatim.is_in_formula || is_literal_delimiter(before, after) {
            continue;
        }

        if let Some(start) = opening
            && can_close_highlight(before, after)
        {
            // Asterisks next to the markers count as they would next to a space.
            output.replace_range(delimiter_at(start), &format!("{HIGHLIGHT}{SPACE}"));
            output.replace_range(delimiter_at(offset), &format!("{SPACE}{HIGHLIGHT_END}"));
            opening = None;
        } else if can_open_highlight(before, after) {
            opening = Some(offset);
        }
    }
    output.into()
}

/// Splits a text from the parser into words and markers.
pub(crate) fn split_at_markers(mut text: &str) -> impl Iterator<Item = Piece<'_>> {
    std::iter::from_fn(move || {
        let (piece, length) = read_piece(text)?;
        text = &text[length..];
        Some(piece)
    })
}

/// Removes the markers and fillers from what turns out to be code, a formula or an address, and
/// puts back the signs that markers stand for.
pub(crate) fn restore_source(text: &str) -> Cow<'_, str> {
    if !text.bytes().any(is_marker_or_filler) {
        return text.into();
    }
    let text = text.replace([HIGHLIGHT, HIGHLIGHT_END], HIGHLIGHT_DELIMITER);
    let text = text.replace(BAR, "|").replace(DOLLAR, "$");
    text.replace(CONTROL_CHARS, "").into()
}

/// Whether a line is `::left::` or `::right::`, perhaps with a width: `::left 60%::`.
fn is_column_break(markup: &str) -> bool {
    let after_side = markup
        .strip_prefix("::left")
        .or_else(|| markup.strip_prefix("::right"));
    let Some(width) = after_side.and_then(|rest| rest.strip_suffix("::")) else {
        return false;
    };

    let digits = width.trim_start().strip_suffix('%');
    width.is_empty() || digits.is_some_and(|digits| digits.parse::<u8>().is_ok())
}

fn column_marker(markup: &str) -> String {
    match parse_percentage(markup) {
        Some(percent @ 1..100) => format!("{COLUMN}{percent}"),
        _ => COLUMN.to_string(),
    }
}

/// Returns the number before the first `%`, rounded down.
fn parse_percentage(markup: &str) -> Option<u8> {
    let (before, _) = markup.split_once('%')?;
    let is_outside_number = |sign: char| !sign.is_ascii_digit() && sign != '.';
    let number = before.rsplit(is_outside_number).next()?;
    let whole_part = number.split('.').next()?;
    whole_part.parse().ok()
}

/// Fills a replacement with spaces up to the length of its line, and keeps the line ending.
fn pad_to_line(replacement: &str, line: &str) -> String {
    let end = if line.ends_with('\n') { "\n" } else { "" };
    let padding = " ".repeat(line.len() - end.len() - replacement.len());
    [replacement, &padding, end].concat()
}

/// Tracks, character by character, whether a line is inside inline code or a formula.
#[derive(Default)]
struct VerbatimTracker {
    is_in_code: bool,
    is_in_formula: bool,
}

impl VerbatimTracker {
    /// Advances past `letter`, with which `rest` begins. Only the first of several backticks or
    /// dollar signs counts, and only if it is not escaped.
    fn advance(&mut self, letter: char, before: &str, rest: &str) {
        match letter {
            '`' if !before.ends_with(['`', '\\']) => self.is_in_code = !self.is_in_code,
            '$' if !self.is_in_code && !before.ends_with(['$', '\\']) => {
                // The sign closes a formula that is open. Otherwise, it may just be a price.
                let after = rest.trim_start_matches('$');
                self.is_in_formula = !self.is_in_formula && split_formula(after).is_some();
            }
            _ => {}
        }
    }
}

/// Whether `==` between these texts is escaped, or is part of a longer run or of a URL.
fn is_literal_delimiter(before: &str, after: &str) -> bool {
    let word = before.rsplit(char::is_whitespace).next().unwrap_or(before);
    let is_in_url = word.contains("://") && !word.ends_with(')');
    before.ends_with(['=', '\\']) || after.starts_with('=') || is_in_url
}

/// Whether `==` between these texts begins a word, unlike in `a == b`, `a==b` and `f(a)==b`.
fn can_open_highlight(before: &str, after: &str) -> bool {
    let ends_operand = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, ')' | ']');
    !before.ends_with(ends_operand) && after.starts_with(|sign: char| !sign.is_whitespace())
}

/// Whether `==` between these texts ends a word.
fn can_close_highlight(before: &str, after: &str) -> bool {
    before.ends_with(|sign: char| !sign.is_whitespace())
        && !after.starts_with(|sign: char| sign.is_ascii_alphanumeric())
}

/// Returns the first piece of a text, and its length in bytes. Each marker has one byte.
fn read_piece(text: &str) -> Option<(Piece<'_>, usize)> {
    Some(match text.chars().next()? {
        COLUMN => {
            let end = 1 + count_leading(&text[1..], |byte| byte.is_ascii_digit());
            let percent = text[1..end].parse().ok();
            (Piece::Column(percent), end)
        }
        BOX => {
            let n_markers = count_leading(text, |byte| byte == BOX as u8).min(BOX_KINDS.len());
            let n_fillers = count_leading(&text[n_markers..], |byte| byte == SPACE as u8);
            let kind = BOX_KINDS[n_markers - 1];
            (Piece::BoxStart(kind), n_markers + n_fillers)
        }
        COLUMNS_END => (Piece::ColumnsEnd, 1),
        PAUSE => (Piece::Pause, 1),
        HIGHLIGHT => (Piece::Highlight, 1),
        HIGHLIGHT_END => (Piece::HighlightEnd, 1),
        BAR => (Piece::Words("|"), 1),
        DOLLAR => (Piece::Words("$"), 1),
        LETTER | SPACE => (Piece::Words(""), 1),
        _ => {
            let end = count_leading(text, |byte| !is_marker_or_filler(byte));
            (Piece::Words(&text[..end]), end)
        }
    })
}

fn count_leading(text: &str, condition: impl Fn(u8) -> bool) -> usize {
    text.bytes().take_while(|byte| condition(*byte)).count()
}

fn is_marker_or_filler(byte: u8) -> bool {
    byte.is_ascii_control() && CONTROL_CHARS.contains(&char::from(byte))
}

#[cfg(test)]
mod tests {
    use super::{HIGHLIGHT, HIGHLIGHT_END, convert_highlights, restore_source};

    #[test]
    fn only_words_between_equals_signs_are_highlighted() {
        for (line, expected) in [
            ("==a== and (==b c==).", "<a> and (<b c>)."),
            ("**==a==** ==`b`==", "**<a>** <`b`>"),
            ("これは==重要==です", "これは<重要>です"),
            ("$5 for ==one==", "$5 for <one>"),
            ("$5, ==now== $6", "$5, <now> $6"),
            ("[a](https://a.org/==b==)", "[a](https://a.org/==b==)"),
            ("==[a](https://a.org)==", "<[a](https://a.org)>"),
            ("a == b and c == d", "a == b and c == d"),
            ("a==b, f(c)==d==", "a==b, f(c)==d=="),
            (
                "`==a==` $==b==$ \\==c== ===d===",
                "`==a==` $==b==$ \\==c== ===d===",
            ),
        ] {
            let converted = convert_highlights(line);
            assert_eq!(converted.len(), line.len());
            let shown = converted
                .replace(HIGHLIGHT, "<")
                .replace(HIGHLIGHT_END, ">");
            assert_eq!(restore_source(&shown), expected);
        }
    }
}
