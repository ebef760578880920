//! Draws the boxes and pointers that both the rows of a grid and its legend show.

use crate::diagram::canvas::Canvas;
use crate::diagram::elements::rectangle;
use crate::diagram::grid::contents::GridContents;
use crate::diagram::grid::positions::GridPositions;
use crate::diagram::label_colour::colour_name;
use crate::geometry::{Point, Rect};
use crate::number::Percent;
use scene::appearance::fill::Fill;
use scene::diagram::grid::Grid;
use svg::node::element::{Group, Path};

/// The opacity of provisional entries, and of the row of a crashed actor.
pub(crate) const FADED_OPACITY: f64 = 0.4;
/// The radius of the corners of a cell, in percent of its height.
const CORNER_RADIUS: Percent = Percent(20);
/// The radius of a pointer, in percent of the font size.
const POINTER_RADIUS: Percent = Percent(29);
/// By how much an arrowhead is higher than a dot, in units.
const ARROWHEAD_OVERSHOOT: i32 = 2;

/// Draws the parts of a grid. Their colours are attributes, too, for where the CSS is blocked.
pub(super) struct GridPainter<'a> {
    pub grid: &'a Grid,
    pub canvas: Canvas<'a>,
    pub contents: GridContents<'a>,
    pub positions: GridPositions,
    /// The index in the lists that the first cell has, counted from 1.
    pub first_index: usize,
}

/// What a cell shows.
#[derive(Clone, Copy)]
pub(super) enum GridCellKind {
    Solid,
    Provisional,
    Vacant,
    /// The number of earlier entries, for which there is no room.
    Overflow,
}

impl GridPainter<'_> {
    /// Draws a cell without its text.
    pub fn draw_box(&self, area: Rect, kind: GridCellKind, fill: Option<Fill>) -> Group {
        let outline = rectangle(area).set("rx", CORNER_RADIUS.of(area.height));
        let outline = match kind {
            GridCellKind::Solid => outline
                .set("fill", self.value_colour(fill, "surface"))
                .set("stroke", self.theme_colour("ink"))
                .set("stroke-width", 1),
            GridCellKind::Provisional => outline
                .set("fill", self.value_colour(fill, "surface"))
                .set("fill-opacity", FADED_OPACITY)
                .set("stroke", self.theme_colour("ink"))
                .set("stroke-dasharray", "5 4"),
            GridCellKind::Vacant | GridCellKind::Overflow => outline.set("fill", "none"),
        };
        Group::new().set("class", kind.class()).add(outline)
    }

    /// Draws a dot for the first pointer, and an arrowhead for the second.
    pub fn draw_pointer(&self, index: usize, Point { x, y }: Point) -> Path {
        let radius = self.em(POINTER_RADIUS);
        let data = if index == 0 {
            format!("M{} {y}a{radius} {radius} 0 1 0 0-.1z", x - radius)
        } else {
            let width = 2 * radius;
            let height = width + ARROWHEAD_OVERSHOOT;
            let top = y + radius - height;
            format!("M{x} {top}l{radius} {height}h-{width}z")
        };

        Path::new()
            .set("class", "pointer")
            .set("d", data)
            .set("fill", self.theme_colour("ink"))
    }

    /// Returns whether the cells at this position stand for the entries that are hidden.
    pub fn is_overflow(&self, position: usize) -> bool {
        position == 0 && self.first_index > 1
    }

    /// Converts a percentage of the font size to units.
    pub fn em(&self, percent: Percent) -> i32 {
        self.canvas.layout.font().percent_of_value_size(percent)
    }

    /// Returns a colour of the theme in light mode.
    pub fn theme_colour(&self, name: &str) -> &str {
        self.canvas.looks.light_mode_colour(name).unwrap_or("none")
    }

    /// Returns the colour of a value, or else the theme's colour `fallback`.
    pub fn value_colour(&self, fill: Option<Fill>, fallback: &str) -> &str {
        self.theme_colour(&colour_name(fill, fallback))
    }
}

impl GridCellKind {
    fn class(self) -> &'static str {
        match self {
            GridCellKind::Solid => "entry final",
            GridCellKind::Provisional => "entry provisional",
            GridCellKind::Vacant => "entry vacant",
            GridCellKind::Overflow => "entry earlier",
        }
    }
}
