//! Turns the route between two actors into the curve that a message follows, and measures messages.
//!
//! A route is a few corners, and its curve is their quadratic B-spline.

use crate::draw::geometry::{Point, Size, point};
use crate::draw::layout::card::FontMetrics;
use crate::draw::parts::figure::RING_GAP;
use crate::measure;
use std::fmt::Write;

/// The distance that messages keep from actors, so that they do not touch the rings around them.
pub const CLEARANCE: i32 = RING_GAP + 2;
/// The minimum number of characters in a text that is broken into two lines.
const WRAP_CHARS_MIN: usize = 12;

/// Returns the corners of the same curve that are twice as many, and closer to it.
pub fn cut_corners(corners: &[Point]) -> Vec<Point> {
    let last = corners.len() - 1;
    let mut cut = vec![corners[0]];
    for (index, ends) in corners.windows(2).enumerate() {
        let at = |quarters: i32| ends[0].part_way(ends[1], quarters, 4);
        match (index == 0, index + 1 == last) {
            (true, true) => {}
            (false, false) => cut.extend([at(1), at(3)]),
            _ => cut.push(at(2)),
        }
    }
    cut.push(corners[last]);
    cut
}

/// Moves a route to the left of its direction.
pub fn shift_left(corners: &[Point], distance: i32) -> Vec<Point> {
    let shifted = corners.iter().enumerate().map(|(index, corner)| {
        let after = corners[(index + 1).min(corners.len() - 1)];
        let direction = after.minus(corners[index.saturating_sub(1)]);
        corner.towards(corner.plus(point(direction.y, -direction.x)), distance)
    });
    shifted.collect()
}

/// Formats the curve of some corners as SVG path data.
///
/// Copies of earlier players read the corners from it: the first point, the control points, and the
/// end of the last line. They also turn it around by reversing its points, so it begins with a line
/// as well.
pub fn curve_path_data(corners: &[Point]) -> String {
    let (first, last) = (corners[0], corners[corners.len() - 1]);
    let mut path = format!("M{} {}", first.x, first.y);
    for (index, three) in corners.windows(3).enumerate() {
        if index == 0 {
            let _ = write!(path, "L{} {}", first.x, first.y);
        }
        let is_last = index + 3 == corners.len();
        let end = three[1].part_way(three[2], 1 + i32::from(is_last), 2);
        let _ = write!(path, "Q{} {} {} {}", three[1].x, three[1].y, end.x, end.y);
    }
    let _ = write!(path, "L{} {}", last.x, last.y);
    path
}

/// Breaks the text of a message into at most two lines, after a colon or else near its middle: at a
/// space, or before a Chinese or Japanese letter.
pub fn wrap_message_text(text: &str, lines_max: usize) -> Vec<String> {
    let is_square = |it: char| ('\u{3041}'..='\u{9FFF}').contains(&it);
    let length = |text: &str| text.chars().map(|it| 1 + usize::from(is_square(it))).sum();
    let breaks = (text.char_indices().skip(1)).filter(|(_, it)| *it == ' ' || is_square(*it));
    let halves =
        breaks.map(|(offset, _)| (&text[..offset], text[offset..].trim_start_matches(' ')));
    // A number alone on its line would lose its meaning.
    let halves = halves.filter(|(_, second)| length(second) > 2);
    let cost = |(first, second): &(&str, &str)| {
        let longest = usize::max(length(first), length(second));
        (!first.ends_with(':'), longest)
    };
    match halves.min_by_key(cost) {
        Some((first, second)) if lines_max > 1 && length(text) >= WRAP_CHARS_MIN => {
            // The second line may begin with a foreign word. If the text is in a right-to-left
            // script (U+0590 to U+08FF), a right-to-left mark keeps its direction.
            let letter = text.chars().find(|character| character.is_alphabetic());
            let is_right_to_left = matches!(letter, Some('\u{590}'..='\u{8FF}'));
            let mark = if is_right_to_left { "\u{200F}" } else { "" };
            vec![first.to_string(), format!("{mark}{second}")]
        }
        _ => vec![text.to_string()],
    }
}

/// Returns the size of a message with this text on up to `lines_max` lines.
pub fn measure_message_pill(text: &str, font: FontMetrics, lines_max: usize) -> Size {
    let font_size = font.message_font_size();
    let lines = wrap_message_text(text, lines_max);
    let widths = lines
        .iter()
        .map(|line| measure::bold_text_width(line, font_size));
    let lines_max = i32::try_from(lines.len()).expect("one or two");
    // The padding is 0.5em at each side and 0.2em above and below, and a line is 1.2em high.
    Size {
        width: widths.max().unwrap_or(0) + font_size,
        height: lines_max * font_size * 6 / 5 + font_size * 2 / 5,
    }
}

#[cfg(test)]
mod tests {
    use super::{shift_left, wrap_message_text};
    use crate::draw::geometry::point;

    #[test]
    fn a_request_and_its_reply_keep_apart() {
        let [a, b] = [point(0, 0), point(300, 0)];
        assert!(shift_left(&[a, b], 5).iter().all(|it| it.y < 0));
        assert!(shift_left(&[b, a], 5).iter().all(|it| it.y > 0));
    }

    #[test]
    fn a_message_wraps_in_any_script() {
        assert_eq!(wrap_message_text("accept 1: add", 2), ["accept 1:", "add"]);
        assert_eq!(wrap_message_text("请求投票任期", 2), ["请求投", "票任期"]);
        assert_eq!(wrap_message_text("RequestVote 1", 2), ["RequestVote 1"]);
    }
}
