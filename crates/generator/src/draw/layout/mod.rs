//! Turns a picture into an arrangement: the position of every actor, and the routes between them.
//!
//! `needs` measures what a picture and its [`neighbours`] have to show, and [`figure`] lays out one
//! actor. `columns` and `bands` make a `plan` of where the actors stand at one [`scale`], or fail.
//! [`lanes`] takes the largest scale that works, and `route` adds the wires.

mod bands;
mod circle;
mod columns;
pub mod contents;
pub mod figure;
mod gaps;
pub mod lanes;
pub mod needs;
pub mod neighbours;
mod plan;
mod route;
pub mod scale;

use crate::draw::arrangement::Arrangement;
use crate::draw::viewport::{Viewport, WIDE};
use crate::draw::{diagram, sequence_diagram};
use crate::scene::Picture;

/// Arranges a picture for a viewport.
pub fn arrange_picture(picture: &Picture, mut viewport: Viewport) -> Arrangement {
    viewport.height -= picture.count_control_rows() * viewport.control_row_height;

    // Diagrams that place their own actors hold still if they have the same font.
    if let Some(neighbours) = &picture.neighbours
        && viewport.width == WIDE.width
    {
        let n_larger = (viewport.fonts).partition_point(|(size, _)| *size > neighbours.font_size);
        viewport.fonts = &viewport.fonts[n_larger..];
    }

    if let Some(history) = &picture.sequence_diagram {
        return sequence_diagram::arrange_lifelines(picture, history, viewport);
    }
    match &picture.diagram {
        Some(diagram) => diagram::arrange(picture, diagram, viewport),
        None => lanes::arrange(picture, viewport, None),
    }
}
