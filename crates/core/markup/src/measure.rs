//! Measures text as it is set in the typeface that pages bring along.
//!
//! Letters that it lacks come from a font of the reader's system, so their widths are generous
//! estimates.

use rustc_hash::FxHashMap;
use std::ops::Range;
use std::sync::LazyLock;

/// The width of a text in regular and in bold weight, in percent of the font size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TextWidth {
    regular: i64,
    bold: i64,
}

impl TextWidth {
    /// Measures a text.
    pub fn measure(text: &str) -> TextWidth {
        let widths = text.chars().map(measure_char);
        widths.fold(TextWidth::default(), TextWidth::plus)
    }

    /// Returns the width in units when set in bold.
    pub fn bold_at_size(self, font_size: i32) -> i32 {
        percent_rounded_up(self.bold, font_size)
    }

    /// Returns the width in units when set in regular weight.
    pub fn regular_at_size(self, font_size: i32) -> i32 {
        percent_rounded_up(self.regular, font_size)
    }

    fn plus(self, other: TextWidth) -> TextWidth {
        TextWidth {
            regular: self.regular + other.regular,
            bold: self.bold + other.bold,
        }
    }
}

/// Returns `percent` of a length, rounded up so that text never gets less space than it needs.
fn percent_rounded_up(length: i64, percent: i32) -> i32 {
    i32::try_from((length * i64::from(percent) + 99) / 100).unwrap_or(i32::MAX)
}

/// The widths of the words of a text, and of the space after each. Its line breaks at any font size
/// follow from them.
#[derive(Debug, PartialEq, Eq)]
pub struct WordWidths(Vec<[TextWidth; 2]>);

impl WordWidths {
    /// Measures each word of a text.
    pub fn measure(text: &str) -> WordWidths {
        let measure = |(word, space)| [word, space].map(TextWidth::measure);
        WordWidths(split_into_words(text).map(measure).collect())
    }

    /// Measures a text in which the words that touch one of these ranges are always bold.
    pub fn measure_with_bold(text: &str, bold: &[Range<usize>]) -> WordWidths {
        let mut widths = WordWidths::measure(text);
        let mut start = 0;
        for ((word, _), [width, _]) in split_into_words(text).zip(&mut widths.0) {
            start += text[start..].find(word).unwrap_or(0);
            let end = start + word.len();
            if bold
                .iter()
                .any(|range| range.start < end && start < range.end)
            {
                width.regular = width.bold;
            }
            start = end;
        }
        widths
    }

    /// Returns the number of lines that [`wrap_text`] would produce.
    pub fn count_wrapped_lines(&self, font_size: i32, width_max: i32) -> usize {
        let starts = self.whether_words_start_lines(|it| it.bold_at_size(font_size) <= width_max);
        starts.filter(|starts_line| *starts_line).count()
    }

    /// Returns the number of lines in regular weight.
    pub fn count_regular_lines(&self, font_size: i32, width_max: i32) -> usize {
        let fits = |it: TextWidth| it.regular_at_size(font_size) <= width_max;
        let starts = self.whether_words_start_lines(fits);
        starts.filter(|starts_line| *starts_line).count()
    }

    /// Wraps greedily, and yields for each word whether it begins a line.
    fn whether_words_start_lines(
        &self,
        fits: impl Fn(TextWidth) -> bool,
    ) -> impl Iterator<Item = bool> {
        let mut line: Option<TextWidth> = None;

        self.0.iter().map(move |&[word, space]| {
            let longer = line.map(|line| line.plus(word)).filter(|it| fits(*it));
            line = Some(longer.unwrap_or(word).plus(space));
            longer.is_none()
        })
    }
}

/// Splits a text wherever a line may end. Yields each part, and the space after it if there is one.
/// Chinese and Japanese have none.
fn split_into_words(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut start = 0;
    unicode_linebreak::linebreaks(text).filter_map(move |(end, _)| {
        let part = &text[std::mem::replace(&mut start, end)..end];
        let word = part.trim_matches(|it: char| it.is_ascii_whitespace());
        let space = if part.ends_with(word) { "" } else { " " };
        (!word.is_empty()).then_some((word, space))
    })
}

/// Returns the width of `text` in units when set in bold.
pub fn bold_text_width(text: &str, font_size: i32) -> i32 {
    TextWidth::measure(text).bold_at_size(font_size)
}

/// Returns the width of `text` in units when set in regular weight.
pub fn regular_text_width(text: &str, font_size: i32) -> i32 {
    TextWidth::measure(text).regular_at_size(font_size)
}

/// Breaks `text` into lines no wider than `width_max` in bold. A longer word gets its own line.
pub fn wrap_text(text: &str, font_size: i32, width_max: i32) -> Vec<String> {
    let widths = WordWidths::measure(text);
    let starts = widths.whether_words_start_lines(|it| it.bold_at_size(font_size) <= width_max);
    let mut lines: Vec<String> = Vec::new();
    let mut gap = "";

    for ((word, space), starts_line) in split_into_words(text).zip(starts) {
        match lines.last_mut() {
            Some(line) if !starts_line => line.extend([gap, word]),
            _ => lines.push(word.to_string()),
        }
        gap = space;
    }

    lines
}

fn measure_char(character: char) -> TextWidth {
    static WIDTHS: LazyLock<FxHashMap<char, TextWidth>> = LazyLock::new(|| {
        let parse = |line: &str| {
            let mut numbers = line.split(' ').map(|it| it.parse::<u32>().ok());
            let character = char::from_u32(numbers.next()??)?;
            let (regular, bold) = (numbers.next()??.into(), numbers.next()??.into());
            Some((character, TextWidth { regular, bold }))
        };
        let lines = include_str!("widths.txt").lines();
        lines.filter_map(parse).collect()
    });

    WIDTHS.get(&character).copied().unwrap_or_else(|| {
        let (regular, bold) = match character {
            // Accents, vowel signs, and marks that only change the direction of a text.
            '\u{300}'..='\u{36F}'
            | '\u{591}'..='\u{5BD}'
            | '\u{610}'..='\u{61A}'
            | '\u{64B}'..='\u{65F}'
            | '\u{200B}'..='\u{200F}'
            | '\u{2066}'..='\u{2069}' => (0, 0),
            // Arrows, mathematical signs and dingbats.
            '\u{2190}'..='\u{27FF}' => (90, 90),
            '\u{0}'..='\u{2E7F}' => (64, 72),
            // The CJK blocks begin at U+2E80, and their letters are square.
            '\u{2E80}'..='\u{FFFF}' => (100, 102),
            _ => (125, 125),
        };
        TextWidth { regular, bold }
    })
}

#[cfg(test)]
mod tests {
    use super::{WordWidths, bold_text_width, regular_text_width, wrap_text};

    #[test]
    fn width_grows_with_text_size_and_weight() {
        assert_eq!(bold_text_width("", 32), 0);
        assert!(bold_text_width("il", 100) < bold_text_width("o", 100));
        assert!(regular_text_width("prepared", 32) < bold_text_width("prepared", 32));
        assert!(bold_text_width("漢字", 32) > bold_text_width("ab", 32));
    }

    #[test]
    fn text_wraps_between_words_only() {
        assert_eq!(
            wrap_text("one cluster, one request", 30, 200),
            ["one cluster,", "one request"]
        );
        assert_eq!(wrap_text("indivisible", 30, 10), ["indivisible"]);
        assert!(wrap_text("  ", 30, 100).is_empty());
    }

    #[test]
    fn japanese_wraps_without_spaces_but_not_before_a_full_stop() {
        assert_eq!(
            wrap_text("過半数が必要。次へ", 10, 35),
            ["過半数", "が必", "要。次", "へ"]
        );
    }

    #[test]
    fn a_word_joins_a_line_exactly_if_the_whole_line_fits() {
        let text = "one cluster, one request";
        let widths = WordWidths::measure(text);
        for size in [7, 30, 1_602] {
            assert_eq!(
                widths.count_wrapped_lines(size, bold_text_width(text, size)),
                1
            );
            assert_eq!(
                widths.count_wrapped_lines(size, bold_text_width(text, size) - 1),
                2
            );
        }
    }

    #[test]
    fn no_word_is_too_long_to_be_measured() {
        let text = format!("a {}", "w".repeat(65_000));
        assert_eq!(wrap_text(&text, 1_602, 118_400).len(), 2);
    }
}
