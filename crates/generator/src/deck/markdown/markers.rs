//! Replaces the markup that the Markdown parser does not know with control characters, which a deck
//! cannot contain. They pass through the parser as text, and [`split_at_markers`] reads them back.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::deck::markdown::filler::{LETTER, SPACE};
use std::borrow::Cow;

/// Begins a column. The digits after it are the column's width in percent.
pub const COLUMN: char = '\u{4}';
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

/// The kinds of boxes, which are those of GitHub.
const BOX_KINDS: [&str; 5] = ["note", "tip", "important", "warning", "caution"];
/// The lines that stand for a pause: Pandoc's and Beamer's.
const PAUSES: [&str; 2] = [". . .", "\\pause"];
/// All markers, and the fillers.
const SIGNS: [char; 8] = [
    COLUMN,
    COLUMNS_END,
    PAUSE,
    BOX,
    HIGHLIGHT,
    HIGHLIGHT_END,
    LETTER,
    SPACE,
];

/// A part of a text from the parser.
pub enum Piece<'t> {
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
pub struct MarkerLines {
    /// For each of Pandoc's blocks that is open, whether it holds columns.
    open_blocks: Vec<bool>,
}

impl MarkerLines {
    /// Converts a line that begins or ends columns. Pandoc's other lines with `:::` become blank.
    pub fn convert_column_marker(&mut self, line: &str) -> Option<String> {
        let mark = line.trim();
        let marker = if mark == "::bottom::" {
            COLUMNS_END.to_string()
        } else if is_column_break(mark) {
            column_marker(mark)
        } else if !mark.starts_with(":::") {
            return None;
        } else if mark.trim_matches([':', ' ']).is_empty() {
            let ends_columns = self.open_blocks.pop() == Some(true);
            String::from_iter(ends_columns.then_some(COLUMNS_END))
        } else {
            let holds_columns = has_block_class(mark, &["columns"]);
            self.open_blocks.push(holds_columns);
            if has_block_class(mark, &["column"]) && !holds_columns {
                column_marker(mark)
            } else {
                String::new()
            }
        };
        Some(pad_to_line(&marker, line))
    }
}

/// Returns the words of a line such as `::: {.note title="A B"}`, without the quoted values.
pub fn block_attributes(mark: &str) -> impl Iterator<Item = &str> {
    let quote = mark.chars().find(|it| "\"'".contains(*it)).unwrap_or('"');
    let unquoted = mark.split(quote).step_by(2);
    let words = unquoted.flat_map(|it| it.split([':', ' ', '{', '}']));
    words.filter(|it| !it.is_empty())
}

/// Whether such a line has one of these classes. The first needs no dot.
pub fn has_block_class(mark: &str, classes: &[&str]) -> bool {
    let mut words = block_attributes(mark).enumerate();
    words.any(|(index, word)| {
        let class = word.strip_prefix('.').or((index == 0).then_some(word));
        class.is_some_and(|class| classes.iter().any(|it| it.eq_ignore_ascii_case(class)))
    })
}

/// Whether a line is `::left::` or `::right::`, perhaps with a width: `::left 60%::`.
fn is_column_break(mark: &str) -> bool {
    let inner = mark.strip_prefix("::").and_then(|it| it.strip_suffix("::"));
    let width = inner.and_then(|it| it.strip_prefix("left").or_else(|| it.strip_prefix("right")));
    width.is_some_and(|width| {
        let digits = width.trim_start().strip_suffix('%');
        width.is_empty() || digits.is_some_and(|digits| digits.parse::<u8>().is_ok())
    })
}

fn column_marker(mark: &str) -> String {
    let before = mark.split_once('%').map_or("", |(before, _)| before);
    let number = before
        .rsplit(|it: char| !it.is_ascii_digit() && it != '.')
        .next();
    let percent = number.and_then(|it| it.split('.').next()?.parse::<u8>().ok());
    match percent.filter(|percent| (1..100).contains(percent)) {
        Some(percent) => format!("{COLUMN}{percent}"),
        None => COLUMN.to_string(),
    }
}

/// Converts a line that is a pause, also inside a box or a list.
pub fn convert_pause(line: &str) -> Option<String> {
    let mark = line.trim_start_matches([' ', '>']);
    let prefix = &line[..line.len() - mark.len()];
    PAUSES
        .contains(&mark.trim_end())
        .then(|| pad_to_line(&format!("{prefix}{PAUSE}"), line))
}

/// Converts the first line of a box: `> [!NOTE]`, perhaps followed by a title.
pub fn convert_box_start(line: &str) -> Option<String> {
    let (prefix, rest) = line.split_once("[!")?;
    let (name, title) = rest.split_once(']')?;
    let kind = BOX_KINDS
        .iter()
        .position(|kind| kind.eq_ignore_ascii_case(name))?;
    // The 3 is for `[!` and `]`.
    let padding = SPACE.to_string().repeat(name.len() + 3 - (kind + 1));
    let marker = BOX.to_string().repeat(kind + 1);
    (prefix.contains('>') && prefix.trim_matches([' ', '>']).is_empty())
        .then(|| format!("{prefix}{marker}{padding}{title}"))
}

/// Fills a replacement with spaces up to the length of its line, and keeps the line ending.
fn pad_to_line(replacement: &str, line: &str) -> String {
    let end = if line.ends_with('\n') { "\n" } else { "" };
    let padding = " ".repeat(line.len() - end.len() - replacement.len());
    [replacement, &padding, end].concat()
}

/// Converts each `==highlight==` in a line. A comparison is none, and neither is code or a formula.
pub fn convert_highlights(line: &str) -> Cow<'_, str> {
    if !line.contains("==") {
        return line.into();
    }
    let mut output = line.to_string();
    let mut opening = None;
    let (mut is_code, mut is_formula) = (false, false);
    for (offset, letter) in line.char_indices() {
        let (before, rest) = line.split_at(offset);
        is_code ^= letter == '`' && !before.ends_with(['`', '\\']);
        // A price opens no formula.
        is_formula ^= letter == '$'
            && !is_code
            && !before.ends_with(['$', '\\'])
            && (is_formula || split_formula(rest.trim_start_matches('$')).is_some());
        let Some(after) = rest.strip_prefix("==").filter(|_| !is_code && !is_formula) else {
            continue;
        };
        let word = before.rsplit(char::is_whitespace).next().unwrap_or(before);
        let is_address = word.contains("://") && !word.ends_with(')');
        if before.ends_with(['=', '\\']) || after.starts_with('=') || is_address {
            continue;
        }

        let (previous, next) = (before.chars().next_back(), after.chars().next());
        let is_space = |it: Option<char>| it.is_none_or(char::is_whitespace);
        let is_word = |it: Option<char>| it.is_some_and(|it| it.is_ascii_alphanumeric());
        if let Some(start) = opening.filter(|_| !is_space(previous) && !is_word(next)) {
            // Asterisks next to the markers count as they would next to a space.
            output.replace_range(start..start + 2, &format!("{HIGHLIGHT}{SPACE}"));
            output.replace_range(offset..offset + 2, &format!("{SPACE}{HIGHLIGHT_END}"));
            opening = None;
        } else if !is_word(previous) && !is_space(next) && !before.ends_with([')', ']']) {
            opening = Some(offset);
        }
    }
    output.into()
}

/// Splits what follows a dollar sign into a formula and the rest. As in Markdown, a formula has no
/// space at either end, which tells it from two prices.
pub fn split_formula(text: &str) -> Option<(&str, &str)> {
    text.split_once('$')
        .filter(|(latex, _)| !latex.is_empty() && latex.trim() == *latex)
}

/// Splits a text from the parser into words and markers.
pub fn split_at_markers(mut text: &str) -> impl Iterator<Item = Piece<'_>> {
    std::iter::from_fn(move || {
        let count = |text: &str, is_it: fn(&u8) -> bool| text.bytes().take_while(is_it).count();
        let (piece, length) = match text.chars().next()? {
            COLUMN => {
                let end = 1 + count(&text[1..], u8::is_ascii_digit);
                (Piece::Column(text[1..end].parse().ok()), end)
            }
            BOX => {
                let length = count(text, |it| char::from(*it) == BOX).min(BOX_KINDS.len());
                let end = length + count(&text[length..], |it| char::from(*it) == SPACE);
                (Piece::BoxStart(BOX_KINDS[length - 1]), end)
            }
            COLUMNS_END => (Piece::ColumnsEnd, 1),
            PAUSE => (Piece::Pause, 1),
            HIGHLIGHT => (Piece::Highlight, 1),
            HIGHLIGHT_END => (Piece::HighlightEnd, 1),
            LETTER | SPACE => (Piece::Words(""), 1),
            _ => {
                let end = count(text, |it| !is_sign(*it));
                (Piece::Words(&text[..end]), end)
            }
        };
        text = &text[length..];
        Some(piece)
    })
}

/// Removes the markers and fillers from what turns out to be code, a formula or an address, and
/// puts the signs of highlights back.
pub fn restore_source(text: &str) -> Cow<'_, str> {
    if !text.bytes().any(is_sign) {
        return text.into();
    }
    let text = text.replace([HIGHLIGHT, HIGHLIGHT_END], "==");
    text.replace(SIGNS, "").into()
}

fn is_sign(byte: u8) -> bool {
    byte.is_ascii_control() && SIGNS.contains(&char::from(byte))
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
