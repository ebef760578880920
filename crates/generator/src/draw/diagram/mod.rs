//! Turns the diagram of a picture into a layout, and into SVG.

mod bars;
mod chart;
mod grid;
pub(crate) mod obstacle;
mod ring;
pub(crate) mod sequence_diagram;
pub mod space_time_diagram;

use crate::draw::diagram::obstacle::Obstacle;
use crate::draw::geometry::{Point, Rect, Side, Size, text_rect};
use crate::draw::layout::Layout;
use crate::draw::layout::viewport::Viewport;
use crate::draw::style::look::RoleLooks;
use crate::measure;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::diagram::{Diagram, DiagramKind, with_kinds};
use std::cell::RefCell;
use svg::node::element::Group;

/// Everything that a diagram is drawn from, besides its own data.
#[derive(Clone, Copy)]
struct Canvas<'a> {
    /// The actors at the time that is drawn.
    picture: &'a Picture,
    looks: &'a RoleLooks,
    layout: &'a Layout,
    /// The time in the story, in milliseconds. `None` before anything has happened.
    now_ms: Option<u32>,
    /// The parts that have been drawn so far.
    obstacles: &'a RefCell<Vec<Obstacle>>,
}

impl Canvas<'_> {
    fn report(self, obstacle: Obstacle) {
        self.obstacles.borrow_mut().push(obstacle);
    }

    /// Reports a text that is centred on a point, or that reaches from there to one side.
    fn report_text(self, text: &str, font_size: i32, anchor: Point, side: Option<Side>) {
        let size = Size {
            width: measure::regular_text_width(text, font_size),
            height: font_size,
        };
        let centre = side.map_or(anchor, |side| anchor.moved(side, size.width / 2));
        if !text.is_empty() {
            self.report(Obstacle::Text(text_rect(centre, size), text.to_string()));
        }
    }
}

macro_rules! dispatch {
    ($($kind:ident $name:ident $title:literal),+) => {
        /// Places the actors of a picture together with its diagram.
        pub(super) fn arrange(
            picture: &Picture,
            diagram: &Diagram,
            viewport: Viewport,
        ) -> Layout {
            match &*diagram.kind {
                $(DiagramKind::$kind(it) => $name::arrange(picture, it, viewport)),+
            }
        }

        fn draw_kind(kind: &DiagramKind, canvas: Canvas<'_>) -> Group {
            match kind {
                $(DiagramKind::$kind(it) => $name::draw(it, canvas)),+
            }
        }
    };
}
with_kinds!(dispatch);

/// Draws the diagram of a picture, if it has one.
pub(super) fn draw(picture: &Picture, looks: &RoleLooks, layout: &Layout) -> Option<Group> {
    let diagram = picture.diagram.as_ref()?;
    let (drawn, _) = draw_at(picture, diagram, looks, layout, diagram.now_ms);
    Some(drawn)
}

/// Returns the area in a grid that shows an actor's register with this index, or an entry of that.
pub(super) fn find_in_grid(
    picture: &Picture,
    layout: &Layout,
    actor: Actor,
    value: (usize, Option<usize>),
) -> Option<Rect> {
    match &*picture.diagram.as_ref()?.kind {
        DiagramKind::Grid(it) if it.role == actor.role => {
            grid::find(picture, it, layout, actor, value)
        }
        _ => None,
    }
}

/// Draws a diagram as it is at some time of the story, and lists its obstacles.
pub(super) fn draw_at(
    picture: &Picture,
    diagram: &Diagram,
    looks: &RoleLooks,
    layout: &Layout,
    now_ms: Option<u32>,
) -> (Group, Vec<Obstacle>) {
    let obstacles = RefCell::default();
    let canvas = Canvas {
        picture,
        looks,
        layout,
        now_ms,
        obstacles: &obstacles,
    };
    let drawn = draw_kind(&diagram.kind, canvas).set("data-diagram", diagram.name());
    (drawn, obstacles.into_inner())
}
