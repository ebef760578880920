//! Turns the moments of a run into coordinates along the lifelines.
//!
//! The moments are packed greedily, as tightly as their labels allow. Then the earliest are dropped
//! until the rest fit, and these are stretched to fill the axis.

use crate::diagram::sequence_diagram::labels::ValueLabel;
use crate::geometry::{Point, Size, point};
use crate::layout::Layout;
use crate::number::Percent;
use scene::cast::Actor;
use scene::picture::sequence_diagram::SequenceDiagram;
use std::collections::BTreeMap;

/// The margin at the edges of the picture, in units.
pub(crate) const MARGIN: i32 = 9;
/// The minimum distance between two moments in each direction, in percent of the font size.
const STEP_RIGHT: Percent = Percent(300);
const STEP_DOWN: Percent = Percent(250);
/// The minimum number of steps that the time axis is scaled for, so that nothing moves during the
/// first events.
const STEPS_MIN: i32 = 6;
/// The offsets of successive events, in percent of a step. With even spacing, an arrow that passes
/// a lifeline would often seem to end at an event there.
const JITTER_PERCENT: [Percent; 4] = [Percent(0), Percent(20), Percent(5), JITTER_PERCENT_MAX];
const JITTER_PERCENT_MAX: Percent = Percent(25);

/// The direction in which the lifelines run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TimeDirection {
    Right,
    Down,
}

impl TimeDirection {
    /// Returns the direction for a portrait or another window.
    pub fn for_window(is_tall: bool) -> TimeDirection {
        if is_tall {
            TimeDirection::Down
        } else {
            TimeDirection::Right
        }
    }

    /// Returns the point with these coordinates along and across the lifelines.
    pub fn point(self, along: i32, across: i32) -> Point {
        match self {
            TimeDirection::Right => point(along, across),
            TimeDirection::Down => point(across, along),
        }
    }

    /// Returns the coordinate of a point along the lifelines.
    pub fn along(self, point: Point) -> i32 {
        match self {
            TimeDirection::Right => point.x,
            TimeDirection::Down => point.y,
        }
    }

    /// Returns the coordinate of a point across the lifelines.
    pub fn across(self, point: Point) -> i32 {
        match self {
            TimeDirection::Right => point.y,
            TimeDirection::Down => point.x,
        }
    }

    /// Returns the extent of a size along the lifelines.
    pub fn length(self, size: Size) -> i32 {
        self.along(point(size.width, size.height))
    }

    /// Returns the extent of a size across the lifelines.
    pub fn breadth(self, size: Size) -> i32 {
        self.across(point(size.width, size.height))
    }
}

/// The mapping from moments to coordinates along the lifelines.
#[derive(Clone, Copy)]
pub(super) struct TimeAxis {
    pub direction: TimeDirection,
    /// The coordinate of the actors' centres.
    pub actor_centre: i32,
    /// The coordinates of the start of time, and of its end.
    pub start: i32,
    pub end: i32,
    pub font_size: i32,
    /// The minimum distance between two moments.
    pub step: i32,
    /// The length that the story needs.
    pub story_length: i32,
}

impl TimeAxis {
    /// Creates the axis that reaches from the actors of a layout to its far edge.
    pub fn new(layout: &Layout, diagram: &SequenceDiagram) -> TimeAxis {
        let direction = TimeDirection::for_window(layout.is_tall());
        let font_size = layout.font().value_size;
        let badge = layout.actor_rects().next().expect("a cast has an actor");
        let actor_centre = direction.along(badge.centre());

        // Marks without a time hold the initial values, which need room before the first event.
        let initial_lengths = diagram
            .marks
            .iter()
            .filter(|mark| mark.at.is_none())
            .map(|mark| direction.length(ValueLabel::measure(mark, font_size).size));
        let initial_space = (initial_lengths.max().unwrap_or(0) + font_size) / 2;

        let step = match direction {
            TimeDirection::Right => layout.font().percent_of_value_size(STEP_RIGHT),
            TimeDirection::Down => layout.font().percent_of_value_size(STEP_DOWN),
        };
        let offsets = pack_moments(diagram, font_size, step, direction);

        TimeAxis {
            direction,
            actor_centre,
            start: actor_centre + badge.width / 2 + initial_space,
            end: direction.length(layout.size()) / 2 - MARGIN,
            font_size,
            step,
            // There is one step before the first moment, and one after the last.
            story_length: offsets.last().map_or(0, |last| last + 2 * step),
        }
    }

    /// Returns whether all moments of a diagram fit.
    pub fn has_room_for(self, diagram: &SequenceDiagram) -> bool {
        self.moment_positions(diagram).len() == diagram.moments.len()
    }

    /// Returns the coordinate of each moment. If not all fit, the earliest are left out.
    pub fn moment_positions(self, diagram: &SequenceDiagram) -> BTreeMap<u32, i32> {
        let step = self.step;
        let available = self.end - self.start;
        let offsets = pack_moments(diagram, self.font_size, step, self.direction);
        let Some(last) = offsets.last() else {
            return BTreeMap::new();
        };

        // The axis begins at the initial values if no moment is dropped, or else one step before
        // the first that remains. The last moment always remains.
        let mut n_dropped = 0;
        let mut origin = -step;
        while last + step - origin > available && n_dropped + 1 < offsets.len() {
            n_dropped += 1;
            origin = offsets[n_dropped] - step;
        }

        // The offsets are stretched to fill the axis. The factor depends on the whole story, so
        // that events stay where they are while it plays.
        let length = self.story_length.max(STEPS_MIN * step).min(available);

        let mut positions = BTreeMap::new();
        let remaining = diagram.moments.iter().zip(&offsets).skip(n_dropped);
        for (index, (moment, offset)) in remaining.enumerate() {
            let stretched = (offset - origin) * available / length;
            let jitter = JITTER_PERCENT[(index + 1) % JITTER_PERCENT.len()].of(step);
            positions.insert(*moment, self.start + stretched + jitter);
        }
        positions
    }
}

/// The part of a lifeline that a label takes.
struct PackedLabel {
    /// The offset of its middle.
    offset: i32,
    length: i32,
}

/// Returns the offset of each moment when they are packed as tightly as the labels on each lifeline
/// allow. Events of other actors may lie between two events of one actor.
fn pack_moments(
    diagram: &SequenceDiagram,
    font_size: i32,
    step: i32,
    direction: TimeDirection,
) -> Vec<i32> {
    // The initial values come first, one step before offset 0.
    let mut offset = -step;
    let mut latest_labels = BTreeMap::new();
    for (actor, length) in label_lengths(diagram, None, font_size, direction) {
        latest_labels.insert(actor, PackedLabel { offset, length });
    }

    let jitter_max = JITTER_PERCENT_MAX.of(step);
    let mut offsets = Vec::new();
    for &moment in &diagram.moments {
        let lengths = label_lengths(diagram, Some(moment), font_size, direction);

        // Each label keeps 0.5em from the previous one on its lifeline, even if jitter moves that.
        offset += step;
        for (actor, length) in &lengths {
            if let Some(previous) = latest_labels.get(actor) {
                let distance = (previous.length + length + font_size) / 2 + jitter_max;
                offset = offset.max(previous.offset + distance);
            }
        }
        offsets.push(offset);

        for (actor, length) in lengths {
            latest_labels.insert(actor, PackedLabel { offset, length });
        }
    }
    offsets
}

/// Returns the actors that have a label at a moment, each with its length along the lifeline.
fn label_lengths(
    diagram: &SequenceDiagram,
    moment: Option<u32>,
    font_size: i32,
    direction: TimeDirection,
) -> Vec<(Actor, i32)> {
    let mut lengths = Vec::new();
    for mark in &diagram.marks {
        if mark.at == moment && !mark.changed_values.is_empty() {
            let label = ValueLabel::measure(mark, font_size);
            lengths.push((mark.actor, direction.length(label.size)));
        }
    }
    lengths
}
