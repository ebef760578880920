//! Turns the route between two actors into the curve that a message follows, and measures messages.
//!
//! A route is a few corners, and its curve is their quadratic B-spline.

use crate::geometry::{Point, Size};
use crate::layout::card::FontMetrics;
use crate::parts::figure::RING_GAP;
use deck::measure;
use std::fmt::Write;

/// The distance that messages keep from actors, so that they do not touch the rings around them.
pub const CLEARANCE: i32 = RING_GAP + 2;
/// The minimum number of characters in a text that is broken into two lines.
const WRAP_CHARS_MIN: usize = 12;
/// The minimum number of characters in a second line. A number alone would lose its meaning.
const SECOND_LINE_CHARS_MIN: usize = 3;
/// The number of corners from which a line looks like a curve.
const SMOOTH_CORNERS_MIN: usize = 15;
const RIGHT_TO_LEFT_MARK: &str = "\u{200F}";

/// The height of a line of a message, in percent of its font size.
pub const PILL_LINE_PERCENT: i32 = 120;
/// The padding above and below the lines of a message, in percent of its font size.
pub const PILL_PADDING_PERCENT: i32 = 20;

/// Returns about twice as many corners, which have the same curve and are closer to it.
///
/// This is one round of Chaikin's algorithm: each segment is replaced by its middle half. The first
/// and the last one keep their outer halves instead, so that the ends stay in place.
pub fn cut_corners(corners: &[Point]) -> Vec<Point> {
    let last = corners.len() - 1;
    let mut cut = vec![corners[0]];
    for (index, &[start, end]) in corners.array_windows().enumerate() {
        let is_first = index == 0;
        let is_last = index + 1 == last;
        if !is_first && !is_last {
            cut.extend([start.part_way(end, 1, 4), start.part_way(end, 3, 4)]);
        } else if is_first != is_last {
            cut.push(start.part_way(end, 1, 2));
        }
    }
    cut.push(corners[last]);
    cut
}

/// Adds a point before and after each corner, so that the curve of a route is straight elsewhere.
pub fn round_corners(corners: &[Point], reach: i32) -> Vec<Point> {
    let mut rounded = vec![corners[0]];
    for bend in corners.windows(3) {
        let corner = bend[1];
        let near = |other: Point| corner.towards(other, reach.min(corner.distance_to(other) / 2));
        rounded.extend([near(bend[0]), corner, near(bend[2])]);
    }
    rounded.push(corners[corners.len() - 1]);
    rounded
}

/// Returns corners that are close enough to the curve of a route to be joined by straight lines.
pub fn smooth(mut corners: Vec<Point>) -> Vec<Point> {
    while corners.len() > 2 && corners.len() < SMOOTH_CORNERS_MIN {
        corners = cut_corners(&corners);
    }
    corners
}

/// Moves a route to the left of its direction.
pub fn shift_left(corners: &[Point], distance: i32) -> Vec<Point> {
    let mut shifted = Vec::with_capacity(corners.len());
    for (index, &corner) in corners.iter().enumerate() {
        let previous = corners[index.saturating_sub(1)];
        let next = corners[(index + 1).min(corners.len() - 1)];
        let left = (next - previous).turned_left();
        shifted.push(corner.towards(corner + left, distance));
    }
    shifted
}

/// Formats the curve of some corners as SVG path data.
///
/// Copies of earlier players read the corners from it: the first point, the control points, and the
/// end of the last line. They also turn it around by reversing its points, so it begins with a line
/// as well.
pub fn curve_path_data(corners: &[Point]) -> String {
    let first = corners[0];
    let last = corners[corners.len() - 1];

    let mut path = format!("M{} {}", first.x, first.y);
    for (index, &[_, control, next]) in corners.array_windows().enumerate() {
        if index == 0 {
            let _ = write!(path, "L{} {}", first.x, first.y);
        }
        let is_last = index + 3 == corners.len();
        let end = if is_last {
            next
        } else {
            control.part_way(next, 1, 2)
        };
        let _ = write!(path, "Q{} {} {} {}", control.x, control.y, end.x, end.y);
    }
    let _ = write!(path, "L{} {}", last.x, last.y);
    path
}

/// Breaks the text of a message into at most two lines, after a colon or else near its middle: at a
/// space, or before a Chinese or Japanese letter. Each line of `text` is a message of its own.
pub fn wrap_message_text(text: &str, lines_max: usize) -> Vec<String> {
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
pub fn measure_message_pill(text: &str, font: FontMetrics, lines_max: usize) -> Size {
    let font_size = font.message_font_size();
    let lines = wrap_message_text(text, lines_max);
    let widths = lines
        .iter()
        .map(|line| measure::bold_text_width(line, font_size));
    let n_lines = i32::try_from(lines.len()).expect("at most two for each message");
    let text_height = n_lines * font_size * PILL_LINE_PERCENT / 100;

    // The padding at each side is half the font size.
    Size {
        width: widths.max().unwrap_or(0) + font_size,
        height: text_height + 2 * font_size * PILL_PADDING_PERCENT / 100,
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
    use super::{shift_left, wrap_message_text};
    use crate::geometry::point;

    #[test]
    fn a_request_and_its_reply_keep_apart() {
        let [a, b] = [point(0, 0), point(300, 0)];
        assert!(shift_left(&[a, b], 5).iter().all(|corner| corner.y < 0));
        assert!(shift_left(&[b, a], 5).iter().all(|corner| corner.y > 0));
    }

    #[test]
    fn a_message_wraps_in_any_script() {
        assert_eq!(wrap_message_text("accept 1: add", 2), ["accept 1:", "add"]);
        assert_eq!(wrap_message_text("请求投票任期", 2), ["请求投", "票任期"]);
        assert_eq!(wrap_message_text("RequestVote 1", 2), ["RequestVote 1"]);
    }
}
