//! Draws a few words that stand beside something: a callout, or the name of a set.

use crate::geometry::polyline::{self, Polyline};
use crate::layout::note::{LINE_HEIGHT, Plate};
use crate::number::count_to_i32;
use crate::parts::figure::draw_rounded_rect;
use svg::node::element::{Group, Path, Text};

/// Draws the lines from some words to what they are about.
pub(crate) fn draw_pointers(lines: &[Polyline]) -> Path {
    let data: String = lines.iter().map(|line| polyline::path_data(line)).collect();
    Path::new().set("class", "pointer-line").set("d", data)
}

impl Plate<'_> {
    /// Adds it to a group.
    pub fn draw(&self, group: Group) -> Group {
        let step = LINE_HEIGHT.of(self.font_size);
        let top = self.area.y - (count_to_i32(self.lines.len()) - 1) * step / 2;

        let class = if self.is_pill { "plate round" } else { "plate" };
        let mut group = group.add(draw_rounded_rect(class, self.area, self.corner_radius()));
        for (row, line) in (0..).zip(&self.lines) {
            let text = Text::new(*line).set("dy", ".35em");
            group = group.add(text.set("x", self.area.x).set("y", top + row * step));
        }
        group.set("font-size", self.font_size)
    }
}
