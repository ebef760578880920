//! Measures and draws the texts of a sequence diagram.

use crate::diagram::elements::text_at;
use crate::diagram::label_colour::{fill_of_label, with_value_colour};
use crate::diagram::obstacle::Obstacle;
use crate::geometry::{Point, Size, point, text_rect};
use crate::number::Percent;
use crate::style::look::RoleLooks;
use markup::measure;
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::Palette;
use scene::picture::sequence_diagram::EventMark;
use svg::node::element::{Group, Rectangle};

/// The separator between the values in a mark.
const VALUE_SEPARATOR: &str = " · ";
/// The room for a text on a coloured chip, in percent of its estimated width.
const CHIP_TEXT_ROOM: Percent = Percent(110);

// These lengths are in percent of the font size.
/// The padding of a chip, both sides together.
const CHIP_PADDING: Percent = Percent(50);
const LINE_HEIGHT: Percent = Percent(120);

/// The values at an event, stacked, with their size.
pub(super) struct ValueLabel<'a> {
    pub lines: Vec<&'a str>,
    pub size: Size,
}

impl ValueLabel<'_> {
    /// Splits the values of a mark into lines, and estimates their size.
    pub fn measure(mark: &EventMark, font_size: i32) -> ValueLabel<'_> {
        let lines: Vec<&str> = mark.changed_values.split(VALUE_SEPARATOR).collect();
        let n_lines = i32::try_from(lines.len()).expect("an actor shows few values");
        let widths = lines
            .iter()
            .map(|line| estimate_text_width(line, font_size));
        let size = Size {
            width: widths.max().unwrap_or(0),
            height: font_size + (n_lines - 1) * line_height(font_size),
        };
        ValueLabel { lines, size }
    }
}

/// The font size and the colours of labels.
pub(super) struct SequenceLabelStyle<'a> {
    pub palette: &'a Palette,
    pub looks: &'a RoleLooks,
    pub font_size: i32,
}

impl SequenceLabelStyle<'_> {
    /// Adds a text to a group, on a chip in the colour of its value if that has one.
    pub fn add_label(&self, mut group: Group, label: &str, centre: Point) -> Group {
        let Some(fill) = fill_of_label(self.palette, label) else {
            return group.add(text_at(label, centre));
        };

        // A table of counters is a row of chips, which share the width equally.
        let shades = self.palette.shades_of_entries(label);
        let chips: Vec<(&str, Fill)> = if shades.is_empty() {
            vec![(label, fill)]
        } else {
            label.split(", ").zip(shades).collect()
        };
        let n_chips = i32::try_from(chips.len()).unwrap_or(i32::MAX);

        let text_room = CHIP_TEXT_ROOM.of(estimate_text_width(label, self.font_size));
        let total_width = text_room + CHIP_PADDING.of(self.font_size);
        let width = total_width / n_chips;
        let height = line_height(self.font_size);
        let corner_radius = self.font_size / 3;

        for (index, (text, fill)) in (0..).zip(chips) {
            let left = centre.x - total_width / 2 + total_width * index / n_chips;
            let background = Rectangle::new()
                .set("x", left)
                .set("y", centre.y - height / 2)
                .set("width", width)
                .set("height", height)
                .set("rx", corner_radius);
            let chip = with_value_colour(Group::new(), background, Some(fill), self.looks)
                .add(text_at(text, point(left + width / 2, centre.y)));
            group = group.add(chip);
        }
        group
    }

    /// Returns the obstacle for a label, with the measured width of its text.
    pub fn obstacle(&self, label: &str, centre: Point) -> Obstacle {
        let size = Size {
            width: measure::regular_text_width(label, self.font_size),
            height: self.font_size,
        };
        Obstacle::Label(text_rect(centre, size), label.to_string())
    }
}

/// Estimates the width of a text, at 0.6em per character.
pub(crate) fn estimate_text_width(text: &str, font_size: i32) -> i32 {
    // The fallback is small enough that the multiplications do not overflow.
    let n_chars = i32::try_from(text.chars().count()).unwrap_or(i32::MAX / 1000);
    n_chars * font_size * 3 / 5
}

/// Returns the distance between two stacked values.
pub(crate) fn line_height(font_size: i32) -> i32 {
    LINE_HEIGHT.of(font_size)
}
