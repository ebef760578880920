//! Turns the diagram of a picture into a layout, and into SVG.

mod bars;
mod canvas;
mod chart;
mod elements;
mod grid;
mod label_colour;
pub(crate) mod obstacle;
mod ring;
pub(crate) mod sequence_diagram;
mod sizing;
pub mod space_time_diagram;

use crate::diagram::canvas::Canvas;
use crate::diagram::obstacle::Obstacle;
use crate::geometry::Rect;
use crate::layout::Layout;
use crate::layout::viewport::Viewport;
use crate::parts::drawing::Drawing;
use scene::Picture;
use scene::cast::Actor;
use scene::diagram::{Diagram, DiagramKind, with_kinds};
use std::cell::RefCell;
use svg::node::element::Group;

/// Defines the functions that call `arrange` and `draw` in the module of each kind of diagram.
macro_rules! dispatch {
    ($($kind:ident $name:ident $title:literal),+) => {
        /// Places the actors of a picture together with its diagram.
        pub(super) fn arrange(
            picture: &Picture,
            neighbours: &[Picture],
            diagram: &Diagram,
            viewport: Viewport,
        ) -> Layout {
            match &*diagram.kind {
                $(DiagramKind::$kind(settings) => {
                    $name::arrange(picture, neighbours, settings, viewport)
                })+
            }
        }

        fn draw_kind(kind: &DiagramKind, canvas: Canvas<'_>) -> Group {
            match kind {
                $(DiagramKind::$kind(settings) => $name::draw(settings, canvas)),+
            }
        }
    };
}
with_kinds!(dispatch);

/// Draws the diagram of a picture, if it has one.
pub(super) fn draw(drawing: Drawing<'_>) -> Option<Group> {
    let picture = drawing.picture();
    let diagram = picture.diagram()?;
    let (drawn, _) = draw_at(drawing, diagram, diagram.now_ms);
    Some(drawn)
}

/// Returns the area in a grid that shows a value of an actor. `value` is the index of a register,
/// and possibly that of one of its entries.
pub(super) fn find_in_grid(
    picture: &Picture,
    layout: &Layout,
    actor: Actor,
    register: usize,
    entry: Option<usize>,
) -> Option<Rect> {
    match &*picture.diagram()?.kind {
        DiagramKind::Grid(settings) if settings.role == actor.role => {
            grid::find(picture, settings, layout, actor, register, entry)
        }
        _ => None,
    }
}

/// Draws a diagram as it is at some time of the story, and lists its obstacles.
pub(super) fn draw_at(
    drawing: Drawing<'_>,
    diagram: &Diagram,
    now_ms: Option<u32>,
) -> (Group, Vec<Obstacle>) {
    let picture = drawing.picture();
    let looks = drawing.looks();
    let layout = drawing.layout();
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
