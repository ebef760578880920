//! Chooses how a picture is laid out: as lifelines, around a diagram, or in lanes.

use crate::diagram;
use crate::diagram::sequence_diagram;
use crate::layout::viewport::{Viewport, WIDE};
use crate::layout::{Layout, lanes};
use scene::Picture;

/// Arranges a picture for a viewport.
pub fn arrange_picture(picture: &Picture, mut viewport: Viewport) -> Layout {
    viewport.height -= picture.count_control_rows() * viewport.control_row_height;

    // Diagrams that place their own actors only match their neighbours at the same font size.
    if let Some(neighbours) = &picture.neighbours
        && viewport.width == WIDE.width
    {
        let n_larger = viewport
            .fonts
            .partition_point(|font| font.size > neighbours.font_size);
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
