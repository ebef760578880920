//! Turns the diagram of a picture into an arrangement, and into SVG.

mod bars;
mod chart;
mod grid;
mod ring;

use crate::draw::arrangement::Arrangement;
use crate::draw::geometry::Rect;
use crate::draw::look::RoleLooks;
use crate::draw::viewport::Viewport;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::diagram::{Diagram, DiagramKind, with_kinds};
use svg::node::element::Group;

/// Everything that a diagram is drawn from, besides its own data.
#[derive(Clone, Copy)]
struct Canvas<'a> {
    /// The actors at the time that is drawn.
    picture: &'a Picture,
    looks: &'a RoleLooks,
    arrangement: &'a Arrangement,
    /// The time in the story, in milliseconds. `None` before anything has happened.
    now_ms: Option<u32>,
}

macro_rules! dispatch {
    ($($kind:ident $name:ident $title:literal),+) => {
        /// Places the actors of a picture together with its diagram.
        pub(super) fn arrange(
            picture: &Picture,
            diagram: &Diagram,
            viewport: Viewport,
        ) -> Arrangement {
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
pub(super) fn draw(
    picture: &Picture,
    looks: &RoleLooks,
    arrangement: &Arrangement,
) -> Option<Group> {
    draw_at(
        picture,
        looks,
        arrangement,
        picture.diagram.as_ref()?.now_ms,
    )
}

/// Returns the area in a grid that shows an actor's register with this index, or an entry of that.
pub(super) fn find_in_grid(
    picture: &Picture,
    arrangement: &Arrangement,
    actor: Actor,
    value: (usize, Option<usize>),
) -> Option<Rect> {
    match &*picture.diagram.as_ref()?.kind {
        DiagramKind::Grid(it) if it.role == actor.role => {
            grid::find(picture, it, arrangement, actor, value)
        }
        _ => None,
    }
}

/// Draws it as it is at another time of the story.
pub(super) fn draw_at(
    picture: &Picture,
    looks: &RoleLooks,
    arrangement: &Arrangement,
    now_ms: Option<u32>,
) -> Option<Group> {
    let diagram = picture.diagram.as_ref()?;
    let canvas = Canvas {
        picture,
        looks,
        arrangement,
        now_ms,
    };
    Some(draw_kind(&diagram.kind, canvas).set("data-diagram", diagram.name()))
}
