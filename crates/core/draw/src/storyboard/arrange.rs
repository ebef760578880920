//! Chooses how a picture is laid out: as lifelines, around a diagram, or in lanes.

use crate::diagram;
use crate::diagram::sequence_diagram;
use crate::layout::viewport::{Viewport, WIDE};
use crate::layout::{Layout, lanes};
use scene::Picture;

/// Consecutive slides with the same cast, on which actors keep their size and their places.
#[derive(Debug)]
pub(crate) struct Neighbours {
    /// All their pictures.
    pub pictures: Vec<Picture>,
    /// The font size of their values on a slide.
    pub font_size: i32,
}

/// Arranges a picture for a viewport. With `neighbours`, it also has room for what those show, so
/// that all of them get the same places.
pub(crate) fn arrange_picture(
    picture: &Picture,
    neighbours: Option<&Neighbours>,
    mut viewport: Viewport,
) -> Layout {
    viewport.height -= count_control_rows(picture, neighbours) * viewport.control_row_height;

    // Diagrams that place their own actors only match their neighbours at the same font size.
    if let Some(neighbours) = neighbours
        && viewport.width == WIDE.width
    {
        let n_larger = viewport
            .fonts
            .partition_point(|font| font.size > neighbours.font_size);
        viewport.fonts = &viewport.fonts[n_larger..];
    }

    if let Some(history) = picture.sequence_diagram() {
        return sequence_diagram::arrange_lifelines(picture, history, viewport);
    }
    let others = neighbours.map_or(&[][..], |neighbours| &neighbours.pictures);
    match picture.diagram() {
        Some(diagram) => diagram::arrange(picture, others, diagram, viewport),
        None => lanes::arrange(picture, others, viewport, None),
    }
}

/// Counts the rows of answers and other controls that a picture leaves room for: the most that it
/// or any of its neighbours has.
pub(crate) fn count_control_rows(picture: &Picture, neighbours: Option<&Neighbours>) -> i32 {
    let others = neighbours
        .into_iter()
        .flat_map(|neighbours| &neighbours.pictures);
    others
        .map(|other| other.options().n_control_rows)
        .fold(picture.options().n_control_rows, i32::max)
}
