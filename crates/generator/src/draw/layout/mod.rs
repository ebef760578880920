//! Turns a picture into an arrangement: the position of every actor, and the routes between them.
//!
//! Rules decide what stands where, and only the size is searched for. [`figure`] places the values
//! around one shape, `block` the actors of one role, and [`lanes`] the roles, with `columns` or
//! `bands`. `panels` puts surfaces behind them, and `route` finds the way for messages.

pub mod attempt;
mod bands;
mod block;
mod columns;
pub mod figure;
pub mod lanes;
mod panels;
mod route;
pub mod spacing;
mod widths;

use crate::draw::arrangement::Arrangement;
use crate::draw::viewport::Viewport;
use crate::draw::{diagram, key, sequence_diagram};
use crate::scene::Picture;

/// Arranges a picture for a viewport.
pub fn arrange_picture(picture: &Picture, viewport: Viewport) -> Arrangement {
    let controls = picture.options.n_control_rows * viewport.control_row_height;
    // A phone has no key.
    let key = i32::from(!viewport.is_tall) * key::reserved_height(picture);
    let viewport = Viewport {
        height: viewport.height - controls - key,
        ..viewport
    };
    if let Some(history) = &picture.sequence_diagram {
        return sequence_diagram::arrange_lifelines(picture, history, viewport);
    }
    match &picture.diagram {
        Some(diagram) => diagram::arrange(picture, diagram, viewport),
        None => lanes::arrange(picture, viewport, None),
    }
}
