//! Measures and draws a few words that stand beside something: a callout, or the name of a set.

use crate::geometry::{ORIGIN, Rect, Size};
use crate::number::count_to_i32;
use crate::parts::figure::draw_rounded_rect;
use deck::measure::bold_text_width;
use svg::node::element::{Group, Text};

/// The gap that a note keeps to other things.
pub const GAP: i32 = 3;
/// The distance from one line to the next, in percent of the font size.
const LINE_HEIGHT: i32 = 115;
/// The padding above and below the lines together, in percent of the font size.
const PADDING: i32 = 15;
/// The most characters in a text that is never broken.
const ONE_LINE_MAX: usize = 8;

/// A few words on a background, which interrupts the wires behind them.
pub struct Plate<'a> {
    pub area: Rect,
    pub font_size: i32,
    pub lines: Vec<&'a str>,
}

impl<'a> Plate<'a> {
    /// Returns a plate at the origin.
    pub fn new(lines: Vec<&'a str>, font_size: i32) -> Plate<'a> {
        let widths = lines.iter().map(|line| bold_text_width(line, font_size));
        let size = Size {
            width: widths.max().unwrap_or(0) + font_size / 2,
            height: font_size * (PADDING + LINE_HEIGHT * count_to_i32(lines.len())) / 100,
        };
        Plate {
            area: Rect::from_centre(ORIGIN, size),
            font_size,
            lines,
        }
    }

    /// Adds it to a group.
    pub fn draw(&self, group: Group) -> Group {
        let step = self.font_size * LINE_HEIGHT / 100;
        let top = self.area.y - (count_to_i32(self.lines.len()) - 1) * step / 2;
        let corner_radius = self.font_size / 3;

        let mut group = group.add(draw_rounded_rect("plate", self.area, corner_radius));
        for (row, line) in (0..).zip(&self.lines) {
            let text = Text::new(*line).set("dy", ".35em");
            group = group.add(text.set("x", self.area.x).set("y", top + row * step));
        }
        group.set("font-size", self.font_size)
    }
}

/// Returns a text in one line, and in two of similar length if it has a space for that.
pub fn list_forms(text: &str) -> Vec<Vec<&str>> {
    let mut forms = vec![vec![text]];
    let spaces = text.match_indices(' ').map(|(offset, _)| offset);
    // A sign at the start stays with its word.
    let spaces = spaces.filter(|offset| text[..*offset].chars().count() > 1);
    if let Some(middle) = spaces.min_by_key(|offset| (2 * offset).abs_diff(text.len()))
        && text.chars().count() > ONE_LINE_MAX
    {
        forms.push(vec![&text[..middle], &text[middle + 1..]]);
    }
    forms
}

/// Returns the size of a text on up to `n_lines`.
pub fn measure(text: &str, font_size: i32, n_lines: usize) -> Size {
    let form = list_forms(text).into_iter().take(n_lines).next_back();
    Plate::new(form.unwrap_or_default(), font_size).area.size()
}
