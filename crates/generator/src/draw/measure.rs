//! Estimates the width of text without knowing the font.
//!
//! The reader's font is unknown at build time, so widths are estimates for the widest common one
//! (DejaVu Sans Bold). In any other font, text is narrower than its space, and nothing overlaps.

/// The width of a bold text, in percent of the font size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextWidth(i64);

impl TextWidth {
    /// Measures a text.
    pub fn measure(text: &str) -> TextWidth {
        TextWidth(text.chars().map(estimate_char_width_percent).sum())
    }

    /// Returns the width in units when set in bold.
    pub fn bold_at_size(self, font_size: i32) -> i32 {
        percent_rounded_up(self.0, font_size)
    }

    /// Returns the width in units when set in regular weight, estimated as 89 % of bold.
    pub fn regular_at_size(self, font_size: i32) -> i32 {
        percent_rounded_up(self.bold_at_size(font_size).into(), 89)
    }
}

/// Returns `percent` of a length, rounded up so that text never gets less space than it needs.
fn percent_rounded_up(length: i64, percent: i32) -> i32 {
    i32::try_from((length * i64::from(percent) + 99) / 100).unwrap_or(i32::MAX)
}

/// The widths of the words of a text, from which its line breaks follow at any font size.
#[derive(Debug, PartialEq, Eq)]
pub struct WordWidths(Vec<TextWidth>);

impl WordWidths {
    /// Measures each word of a text.
    pub fn measure(text: &str) -> WordWidths {
        WordWidths(text.split_whitespace().map(TextWidth::measure).collect())
    }

    /// Returns the number of lines that [`wrap_text`] would produce.
    pub fn count_wrapped_lines(&self, font_size: i32, width_max: i32) -> usize {
        self.whether_words_start_lines(font_size, width_max)
            .filter(|starts_line| *starts_line)
            .count()
    }

    /// Wraps greedily, and yields for each word whether it begins a line.
    fn whether_words_start_lines(
        &self,
        font_size: i32,
        width_max: i32,
    ) -> impl Iterator<Item = bool> {
        let mut line: Option<TextWidth> = None;

        self.0.iter().map(move |word| {
            let longer =
                line.map(|line| TextWidth(line.0 + estimate_char_width_percent(' ') + word.0));
            let longer = longer.filter(|line| line.bold_at_size(font_size) <= width_max);
            line = longer.or(Some(*word));
            longer.is_none()
        })
    }
}

/// Returns the width of `text` in units when set in bold.
pub fn bold_text_width(text: &str, font_size: i32) -> i32 {
    TextWidth::measure(text).bold_at_size(font_size)
}

/// Returns the width of `text` in units when set in regular weight.
pub fn regular_text_width(text: &str, font_size: i32) -> i32 {
    TextWidth::measure(text).regular_at_size(font_size)
}

/// Breaks `text` at spaces into lines no wider than `width_max`. A longer word gets its own line.
pub fn wrap_text(text: &str, font_size: i32, width_max: i32) -> Vec<String> {
    let widths = WordWidths::measure(text);
    let mut lines: Vec<String> = Vec::new();

    for (word, breaks) in text
        .split_whitespace()
        .zip(widths.whether_words_start_lines(font_size, width_max))
    {
        match lines.last_mut() {
            Some(line) if !breaks => line.extend([" ", word]),
            _ => lines.push(word.to_string()),
        }
    }

    lines
}

/// Estimates the advance width of a character, in percent of the font size.
#[inline]
fn estimate_char_width_percent(character: char) -> i64 {
    match character {
        // Accents, vowel signs, and marks that only change the direction of a text.
        '\u{300}'..='\u{36F}'
        | '\u{591}'..='\u{5BD}'
        | '\u{610}'..='\u{61A}'
        | '\u{64B}'..='\u{65F}'
        | '\u{200B}'..='\u{200F}'
        | '\u{2066}'..='\u{2069}' => 0,
        'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | ';' | '\'' | '|' | '!' | ' ' | '’' => 40,
        'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '/' | '-' => 52,
        'm' | 'w' | 'M' | 'W' | '@' | '%' | '—' | '…' => 112,
        'A'..='Z' | '−' | '+' | '=' | '<' | '>' | '→' => 88,
        '\u{0}'..='\u{2E7F}' => 72,
        // The CJK blocks begin at U+2E80. From there on, characters count as full width.
        _ => 112,
    }
}

#[cfg(test)]
mod tests {
    use super::{WordWidths, bold_text_width, regular_text_width, wrap_text};

    #[test]
    fn width_grows_with_text_size_and_weight() {
        assert_eq!(bold_text_width("", 32), 0);
        assert_eq!(bold_text_width("o", 100), 72);
        assert!(regular_text_width("prepared", 32) < bold_text_width("prepared", 32));
        assert!(bold_text_width("漢字", 32) > bold_text_width("ab", 32));
    }

    #[test]
    fn text_wraps_between_words_only() {
        assert_eq!(
            wrap_text("one cluster, one request", 30, 260),
            ["one cluster,", "one request"]
        );
        assert_eq!(wrap_text("indivisible", 30, 10), ["indivisible"]);
        assert!(wrap_text("  ", 30, 100).is_empty());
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
