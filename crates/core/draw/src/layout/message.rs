//! Breaks the label of a message into lines, and measures it.

use crate::geometry::Size;
use crate::layout::card::{FontMetrics, RING_GAP};
use crate::number::Percent;
use markup::measure;

/// The distance that messages keep from actors, so that they do not touch the rings around them.
pub(crate) const CLEARANCE: i32 = RING_GAP + 2;
/// The minimum number of characters in a text that is broken into two lines.
const WRAP_CHARS_MIN: usize = 12;
/// The minimum number of characters in a second line. A number alone would lose its meaning.
const SECOND_LINE_CHARS_MIN: usize = 3;
const RIGHT_TO_LEFT_MARK: &str = "\u{200F}";
/// The height of a line of a message, in percent of its font size.
pub(crate) const PILL_LINE_PERCENT: Percent = Percent(120);
/// The padding above and below the lines of a message, in percent of its font size.
pub(crate) const PILL_PADDING_PERCENT: Percent = Percent(20);

/// Breaks the text of a message into at most two lines, after a colon or else near its middle: at a
/// space, or before a Chinese or Japanese letter. Each line of `text` is a message of its own.
pub(crate) fn wrap_message_text(text: &str, lines_max: usize) -> Vec<String> {
    if text.contains('\n') {
        let wrap = |message| wrap_message_text(message, lines_max);
        return text.lines().flat_map(wrap).collect();
    }
    if lines_max > 1
        && count_columns(text) >= WRAP_CHARS_MIN
        && let Some([first, second]) = find_line_break(text)
    {
        // The second line may begin with a foreign word. The mark keeps its direction.
        let mark = if is_right_to_left(text) {
            RIGHT_TO_LEFT_MARK
        } else {
            ""
        };
        return vec![first.to_string(), format!("{mark}{second}")];
    }
    vec![text.to_string()]
}

/// Returns the size of a message with this text on up to `lines_max` lines.
pub(crate) fn measure_message_pill(text: &str, font: FontMetrics, lines_max: usize) -> Size {
    let font_size = font.message_font_size();
    let lines = wrap_message_text(text, lines_max);
    let widths = lines
        .iter()
        .map(|line| measure::bold_text_width(line, font_size));
    let n_lines = i32::try_from(lines.len()).expect("at most two for each message");
    let text_height = PILL_LINE_PERCENT.of(n_lines * font_size);

    // The padding at each side is half the font size.
    Size {
        width: widths.max().unwrap_or(0) + font_size,
        height: text_height + PILL_PADDING_PERCENT.of(2 * font_size),
    }
}

/// Returns the two lines at the best break, if the text has any.
fn find_line_break(text: &str) -> Option<[&str; 2]> {
    let mut breaks = Vec::new();
    for (offset, character) in text.char_indices().skip(1) {
        if character == ' ' || is_full_width(character) {
            let second = text[offset..].trim_start_matches(' ');
            if count_columns(second) >= SECOND_LINE_CHARS_MIN {
                breaks.push([&text[..offset], second]);
            }
        }
    }

    breaks.into_iter().min_by_key(|[first, second]| {
        let longest = count_columns(first).max(count_columns(second));
        (!first.ends_with(':'), longest)
    })
}

/// Counts the characters of a text, and those of full width twice.
fn count_columns(text: &str) -> usize {
    let columns = |character| if is_full_width(character) { 2 } else { 1 };
    text.chars().map(columns).sum()
}

/// Returns whether a character is Chinese or Japanese.
fn is_full_width(character: char) -> bool {
    ('\u{3041}'..='\u{9FFF}').contains(&character)
}

fn is_right_to_left(text: &str) -> bool {
    let first_letter = text.chars().find(|character| character.is_alphabetic());
    matches!(first_letter, Some('\u{590}'..='\u{8FF}'))
}

#[cfg(test)]
mod tests {
    use super::wrap_message_text;

    #[test]
    fn a_message_wraps_in_any_script() {
        assert_eq!(wrap_message_text("accept 1: add", 2), ["accept 1:", "add"]);
        assert_eq!(wrap_message_text("请求投票任期", 2), ["请求投", "票任期"]);
        assert_eq!(wrap_message_text("RequestVote 1", 2), ["RequestVote 1"]);
    }
}
