//! Turns the diagram of a scene into an arrangement, and into SVG.

mod bars;
mod chart;
mod grid;
mod ring;

use crate::draw::arrangement::Arrangement;
use crate::draw::look::RoleLooks;
use crate::draw::viewport::Viewport;
use crate::scene::Scene;
use crate::scene::diagram::{Diagram, DiagramKind, with_kinds};
use svg::node::element::Group;

/// Everything that a diagram is drawn from, besides its own data.
#[derive(Clone, Copy)]
struct Canvas<'a> {
    /// The scene at the time that is drawn. A snapshot has no play.
    scene: &'a Scene,
    looks: &'a RoleLooks,
    arrangement: &'a Arrangement,
    /// The time in the story, in milliseconds. `None` before anything has happened.
    now_ms: Option<u32>,
}

macro_rules! dispatch {
    ($($kind:ident $name:ident $title:literal),+) => {
        /// Places the actors of a scene together with its diagram.
        pub(super) fn arrange(scene: &Scene, diagram: &Diagram, viewport: Viewport) -> Arrangement {
            match &*diagram.kind {
                $(DiagramKind::$kind(it) => $name::arrange(scene, it, viewport)),+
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

/// Draws the diagram of a scene, if it has one.
pub(super) fn draw(scene: &Scene, looks: &RoleLooks, arrangement: &Arrangement) -> Option<Group> {
    let diagram = scene.diagram.as_ref()?;
    let canvas = Canvas {
        scene,
        looks,
        arrangement,
        now_ms: diagram.now_ms,
    };
    Some(draw_kind(&diagram.kind, canvas).set("data-diagram", diagram.name()))
}
