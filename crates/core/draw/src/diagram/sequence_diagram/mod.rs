//! Draws a run as a sequence diagram in the picture of a slide: a lifeline for each actor, with the
//! values that change at each event, and an arrow for each message. Time runs to the right, or
//! downwards in a portrait window.
//!
//! The time axis is ordinal: each moment gets a slot, however long it takes until the next. Several
//! values of one event are stacked. If not all events fit, the earliest are dropped, because
//! smaller text would be illegible.
//!
//! `web/player/draw/sequence_diagram.js` draws the same for the run that a reader plays.

mod axis;
mod labels;
mod lifelines;
mod painter;

use crate::diagram::elements::join_numbers;
use crate::diagram::obstacle::Obstacle;
use crate::diagram::sequence_diagram::axis::{TimeAxis, TimeDirection};
use crate::diagram::sequence_diagram::lifelines::LifelineSpacing;
use crate::diagram::sequence_diagram::painter::{SequencePainter, TimedShape};
use crate::diagram::sizing;
use crate::layout::Layout;
use crate::layout::viewport::Viewport;
use crate::parts::drawing::Drawing;
use scene::Picture;
use scene::picture::sequence_diagram::SequenceDiagram;
use svg::node::element::Group;

/// The highest cost of a font that is still easy to read (see [`Viewport::fonts`]).
const FONT_COST_MAX: i32 = 100;

/// Places the actors of a picture at the starts of their lifelines, with the cheapest font and
/// height at which everything fits, or else the most expensive.
pub(crate) fn arrange_lifelines(
    picture: &Picture,
    diagram: &SequenceDiagram,
    viewport: Viewport,
) -> Layout {
    let mut unnamed = None;
    let mut last = None;
    for candidate in sizing::candidates_by_cost(viewport, FONT_COST_MAX) {
        let spacing = LifelineSpacing::new(picture, diagram, candidate.font, candidate.viewport);
        let named = spacing.with_names(picture);
        let layout = named.unwrap_or(spacing).build_layout(picture);
        let fits = |layout: &Layout| {
            spacing.has_room_for_labels() && TimeAxis::new(layout, diagram).has_room_for(diagram)
        };
        if fits(&layout) && (named.is_some() || !picture.is_scripted()) {
            return layout;
        }

        // Services do without their names only if these fit at no size.
        if picture.is_scripted() && unnamed.is_none() {
            unnamed = Some(spacing.build_layout(picture)).filter(fits);
        }
        last = Some(layout);
    }
    unnamed.or(last).expect("a viewport has a legible font")
}

/// Draws the diagram as it is at `diagram.now`, and lists its obstacles.
pub(crate) fn draw_sequence_diagram(
    drawing: Drawing<'_>,
    diagram: &SequenceDiagram,
) -> (Group, Vec<Obstacle>) {
    let picture = drawing.picture();
    let layout = drawing.layout();
    let axis = TimeAxis::new(layout, diagram);
    let so_far = cut_off_overflow(diagram, axis);

    let mut group = group_with_player_data(picture, diagram, layout, axis);
    let mut obstacles = Vec::new();
    for part in draw_diagram_as_timed_shapes(drawing, &so_far) {
        if part.time.contains(&diagram.now) {
            group = group.add(part.shape);
            obstacles.extend(part.obstacles);
        }
    }
    (group, obstacles)
}

/// Draws all parts of the diagram in painting order, each with the time when it is visible.
pub(crate) fn draw_diagram_as_timed_shapes(
    drawing: Drawing<'_>,
    diagram: &SequenceDiagram,
) -> Vec<TimedShape> {
    SequencePainter::new(drawing, diagram).draw()
}

/// Returns an empty group with the attributes that the player reads to draw on the same axis.
fn group_with_player_data(
    picture: &Picture,
    diagram: &SequenceDiagram,
    layout: &Layout,
    axis: TimeAxis,
) -> Group {
    let is_down = axis.direction == TimeDirection::Down;
    let axis_data = [
        axis.actor_centre,
        axis.start,
        axis.end,
        axis.font_size,
        axis.step,
        axis.story_length,
    ];
    let lifeline_offsets: Vec<i32> = picture
        .cast()
        .actors()
        .map(|actor| axis.direction.across(layout.actor_centre(actor)))
        .collect();

    let mut group = Group::new()
        .set("class", "history")
        .set("data-down", i32::from(is_down))
        .set("data-grid", join_numbers(&axis_data))
        .set("data-across", join_numbers(&lifeline_offsets));
    if !diagram.hidden.is_empty() {
        let names: Vec<&str> = diagram.hidden.iter().map(String::as_str).collect();
        group = group.set("data-hide", names.join(" "));
    }
    group
}

/// Removes the future moments that do not fit. They would push out those that have happened.
fn cut_off_overflow(diagram: &SequenceDiagram, axis: TimeAxis) -> SequenceDiagram {
    let mut so_far = diagram.clone();
    while !axis.has_room_for(&so_far)
        && let Some(&last) = so_far.moments.last()
        && last > diagram.now
    {
        so_far.moments.retain(|moment| *moment != last);
        so_far.marks.retain(|mark| mark.at != Some(last));
        so_far.arrows.retain(|arrow| arrow.sent_at != Some(last));
        for arrow in &mut so_far.arrows {
            arrow.arrives_at = arrow.arrives_at.filter(|moment| *moment != last);
        }
    }
    so_far
}
