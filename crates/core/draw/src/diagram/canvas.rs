//! The context in which a diagram is drawn. It also collects the diagram's obstacles.

use crate::diagram::obstacle::Obstacle;
use crate::geometry::{Point, Side, Size, text_rect};
use crate::layout::Layout;
use crate::style::look::RoleLooks;
use markup::measure;
use scene::Picture;
use std::cell::RefCell;
use svg::node::element::Path;

/// Everything that a diagram is drawn from, besides its own data.
#[derive(Clone, Copy)]
pub(super) struct Canvas<'a> {
    /// The actors at the time that is drawn.
    pub picture: &'a Picture,
    pub looks: &'a RoleLooks,
    pub layout: &'a Layout,
    /// The time in the story, in milliseconds. `None` before anything has happened.
    pub now_ms: Option<u32>,
    /// The parts that have been drawn so far.
    pub obstacles: &'a RefCell<Vec<Obstacle>>,
}

impl<'a> Canvas<'a> {
    /// Records a part that messages and notes keep away from.
    pub fn report(self, obstacle: Obstacle) {
        self.obstacles.borrow_mut().push(obstacle);
    }

    /// Reports a text that is centred on a point, or that reaches from there to one side.
    pub fn report_text(self, text: &str, font_size: i32, anchor: Point, side: Option<Side>) {
        if text.is_empty() {
            return;
        }

        let size = Size {
            width: measure::regular_text_width(text, font_size),
            height: font_size,
        };
        let centre = side.map_or(anchor, |side| anchor.moved(side, size.width / 2));
        self.report(Obstacle::Text(text_rect(centre, size), text.to_string()));
    }

    /// Like [`Canvas::report_text`], for a text in the font size of labels.
    pub fn report_label(self, text: &str, anchor: Point, side: Option<Side>) {
        self.report_text(text, self.layout.font().label_font_size(), anchor, side);
    }

    /// Returns a colour of the theme in light mode, or grey if the theme lacks it.
    pub fn colour_or_grey(self, name: &str) -> &'a str {
        self.looks.light_mode_colour(name).unwrap_or("gray")
    }

    /// Draws a path whose stroke has a colour of the theme.
    pub fn draw_path(self, class: &str, data: String, colour: &str) -> Path {
        Path::new()
            .set("class", class)
            .set("d", data)
            .set("stroke", self.colour_or_grey(colour))
    }

    /// Like [`Canvas::draw_path`], for an unfilled line of some width.
    pub fn draw_line(self, class: &str, data: String, colour: &str, width: i32) -> Path {
        self.draw_path(class, data, colour)
            .set("fill", "none")
            .set("stroke-width", width)
    }
}
