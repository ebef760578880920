//! Turns the lifelines, events and messages of a run into shapes, each with the time when it shows.
//!
//! Labels are placed greedily. Values have fixed places beside their events. The label of a message
//! then takes the best of a few positions on its arrow that is still free.

use crate::diagram::elements::{coordinates, cross_path_data, segment_path_data};
use crate::diagram::label_colour::fill_of_label;
use crate::diagram::obstacle::Obstacle;
use crate::diagram::sequence_diagram::axis::{TimeAxis, TimeDirection};
use crate::diagram::sequence_diagram::labels::{
    SequenceLabelStyle, ValueLabel, estimate_text_width, line_height,
};
use crate::geometry::{Point, Rect, Size, point};
use crate::layout::Layout;
use crate::number::Percent;
use crate::parts::drawing::Drawing;
use crate::parts::shape_parts::with_fill;
use crate::style::look::RoleLooks;
use scene::Picture;
use scene::cast::Actor;
use scene::picture::sequence_diagram::{EventMark, MessageArrow, SequenceDiagram};
use std::collections::BTreeMap;
use std::ops::Range;
use svg::node::element::{Circle, Group, Path};

/// The end of the time of a shape that never disappears.
const FOR_EVER: u32 = u32::MAX;
/// The positions to try for the label of a message, in percent of its arrow, best first.
const LABEL_POSITIONS: [i32; 7] = [35, 45, 27, 55, 65, 20, 75];
/// The distance that the label of a message keeps from other texts, in percent of the font size.
const LABEL_MARGIN: Percent = Percent(20);
/// The number of steps in which an arrow is sampled, to see whether a label covers it.
const N_ARROW_STEPS: i32 = 24;
/// How far beyond the last moment an arrow aims if its arrival is unknown, in font sizes.
const UNKNOWN_ARRIVAL_EM: i32 = 4;

// These lengths are in units.
const EVENT_RADIUS: i32 = 9;
const ARROWHEAD_LENGTH: f64 = 22.0;
const ARROWHEAD_HALF_WIDTH: f64 = 9.0;
/// The length of an arm of the cross that marks a crash or a lost message.
const CROSS_ARM: i32 = 9;

/// A part of the diagram that is visible for some time.
pub(crate) struct TimedShape {
    /// The interval in which it is visible, in milliseconds.
    pub time: Range<u32>,
    /// Its SVG.
    pub shape: Group,
    pub(super) obstacles: Vec<Obstacle>,
}

/// Draws the parts of a diagram, and tracks the space that its labels take.
pub(crate) struct SequencePainter<'a> {
    picture: &'a Picture,
    diagram: &'a SequenceDiagram,
    looks: &'a RoleLooks,
    layout: &'a Layout,
    label_style: SequenceLabelStyle<'a>,
    axis: TimeAxis,
    /// The coordinate of each moment that has not been dropped.
    positions: BTreeMap<u32, i32>,
    /// The rectangles that labels cover so far.
    label_rects: Vec<Rect>,
}

/// A crash or a restart.
struct LifelineChange {
    time_ms: u32,
    is_up_after: bool,
}

impl<'a> SequencePainter<'a> {
    /// Creates a painter that has placed no label yet.
    pub fn new(drawing: Drawing<'a>, diagram: &'a SequenceDiagram) -> SequencePainter<'a> {
        let picture = drawing.picture();
        let looks = drawing.looks();
        let layout = drawing.layout();
        let axis = TimeAxis::new(layout, diagram);
        SequencePainter {
            picture,
            diagram,
            looks,
            layout,
            label_style: SequenceLabelStyle {
                palette: picture.palette(),
                looks,
                font_size: axis.font_size,
            },
            axis,
            positions: axis.moment_positions(diagram),
            label_rects: Vec::new(),
        }
    }

    /// Draws all parts, in painting order.
    pub fn draw(mut self) -> Vec<TimedShape> {
        let mut parts = Vec::new();
        for actor in self.picture.cast().actors() {
            parts.extend(self.draw_lifeline_versions(actor));
        }

        // Values claim their space before the labels of messages, but are painted over the arrows.
        let mut events = Vec::new();
        for mark in &self.diagram.marks {
            events.extend(self.draw_event(mark));
        }

        let mut labels = Vec::new();
        for arrow in &self.diagram.arrows {
            // If an arrow ends at a moment that was dropped, all of it lies before the axis begins.
            if arrow.arrives_at.is_some() && !self.is_moment_visible(arrow.arrives_at) {
                continue;
            }

            let [start, end] = self.arrow_ends(arrow);
            let label_centre = self.reserve_label_position(&arrow.label, start, end);
            if !self.only_repeats_its_start(arrow) {
                labels.push(self.draw_message_label(arrow, label_centre));
            }
            parts.push(self.draw_arrow_in_flight(arrow, start, label_centre));
            parts.extend(self.draw_finished_arrow(arrow, start, end));
        }

        parts.extend(events);
        parts.extend(labels);
        parts
    }

    /// Draws the lifeline of an actor as it is at first, and after each crash or restart.
    fn draw_lifeline_versions(&self, actor: Actor) -> Vec<TimedShape> {
        let mut changes = Vec::new();
        for &(affected, time_ms, is_up_after) in &self.diagram.crashes_and_restarts {
            if affected == actor {
                changes.push(LifelineChange {
                    time_ms,
                    is_up_after,
                });
            }
        }

        let start = self.point_on_lifeline(actor, self.axis.actor_centre);
        let end = self.point_on_lifeline(actor, self.axis.end);
        let mut versions = Vec::new();
        for n_past in 0..=changes.len() {
            let (past, future) = changes.split_at(n_past);
            let since = past.last().map_or(0, |change| change.time_ms);
            let until = future.first().map_or(FOR_EVER, |change| change.time_ms);

            // A crash at time 0, or two changes at once, leave a version that is never visible.
            if since < until {
                versions.push(TimedShape {
                    time: since..until,
                    shape: self.draw_lifeline(actor, past),
                    obstacles: vec![Obstacle::FaintLine(vec![start, end])],
                });
            }
        }
        versions
    }

    /// Draws a lifeline, dashed while the actor is down, with a cross where it crashes.
    fn draw_lifeline(&self, actor: Actor, changes: &[LifelineChange]) -> Group {
        let mut shape = Group::new();
        let mut from = self.axis.actor_centre;
        let mut is_up = true;
        for change in changes {
            let is_initial = change.time_ms == 0;
            let to = if is_initial {
                self.axis.actor_centre
            } else {
                self.time_coordinate(Some(change.time_ms))
            };
            shape = shape.add(self.draw_lifeline_segment(actor, from..to, is_up));

            // An actor that is down from the start gets no cross.
            if !change.is_up_after && !is_initial {
                shape = shape.add(draw_cross(self.point_on_lifeline(actor, to)));
            }
            from = to;
            is_up = change.is_up_after;
        }
        shape.add(self.draw_lifeline_segment(actor, from..self.axis.end, is_up))
    }

    fn draw_lifeline_segment(&self, actor: Actor, extent: Range<i32>, is_up: bool) -> Path {
        let class = if is_up { "time" } else { "time gone" };
        let start = self.point_on_lifeline(actor, extent.start);
        let end = self.point_on_lifeline(actor, extent.end);
        draw_segment(class, start, end)
    }

    /// Draws the dot of an event, and the values that it has changed. Initial values have no dot.
    fn draw_event(&mut self, mark: &EventMark) -> Option<TimedShape> {
        let has_dot = mark.at.is_some();
        let has_values = !mark.changed_values.is_empty();
        let is_empty = !has_dot && !has_values;
        if is_empty || !self.is_moment_visible(mark.at) {
            return None;
        }

        let position = self.point_on_lifeline(mark.actor, self.time_coordinate(mark.at));
        let mut shape = self.actor_group(mark.actor);
        let mut obstacles = Vec::new();

        if has_dot {
            let dot = Circle::new()
                .set("cx", position.x)
                .set("cy", position.y)
                .set("r", EVENT_RADIUS);
            shape = shape.add(dot);

            // It counts as a surface, because labels are painted on top of it.
            let area = Rect::from_centre(position, Size::square(2 * EVENT_RADIUS));
            obstacles.push(Obstacle::Surface(area));
        }

        if has_values {
            let font_size = self.axis.font_size;
            let label = ValueLabel::measure(mark, font_size);
            let area = self.place_values(mark, position, label.size);
            self.label_rects.push(area);

            let first_y = area.y - (area.height - font_size) / 2;
            for (index, value) in (0..).zip(label.lines) {
                let centre = point(area.x, first_y + index * line_height(font_size));
                shape = self.label_style.add_label(shape, value, centre);
                obstacles.push(self.label_style.obstacle(value, centre));
            }
        }

        Some(TimedShape {
            time: mark.at.unwrap_or(0)..FOR_EVER,
            shape,
            obstacles,
        })
    }

    /// Returns the area for the values of an event, on the side of its lifeline with fewer arrows.
    fn place_values(&self, mark: &EventMark, event: Point, size: Size) -> Rect {
        let sign = if self.arrow_balance(mark) < 0 { 1 } else { -1 };

        // The values keep 0.5em from a horizontal lifeline, and 0.75em from a vertical one.
        let TimeAxis {
            direction,
            font_size,
            ..
        } = self.axis;
        let distance = match direction {
            TimeDirection::Right => (size.height + font_size) / 2,
            TimeDirection::Down => size.width / 2 + font_size * 3 / 4,
        };
        Rect::from_centre(event + direction.point(0, sign * distance), size)
    }

    /// Counts the arrows that join an event to later lifelines, minus those to earlier ones.
    fn arrow_balance(&self, mark: &EventMark) -> i32 {
        if mark.at.is_none() {
            return 0;
        }

        let mut balance = 0;
        for arrow in &self.diagram.arrows {
            let other = if arrow.from == mark.actor && arrow.sent_at == mark.at {
                arrow.to
            } else if arrow.to == mark.actor && arrow.arrives_at == mark.at {
                arrow.from
            } else {
                continue;
            };
            balance += (self.lifeline_offset(other) - self.lifeline_offset(mark.actor)).signum();
        }
        balance
    }

    /// On a phone, a label that repeats the value beside its start would only hide other arrows.
    fn only_repeats_its_start(&self, arrow: &MessageArrow) -> bool {
        let is_start = |mark: &&EventMark| {
            mark.actor == arrow.from && mark.at.is_some() && mark.at == arrow.sent_at
        };
        let start = self.diagram.marks.iter().find(is_start);
        matches!(self.axis.direction, TimeDirection::Down)
            && start.is_some_and(|mark| mark.changed_values == arrow.label)
    }

    fn draw_message_label(&self, arrow: &MessageArrow, centre: Point) -> TimedShape {
        let group = self.actor_group(arrow.from);
        TimedShape {
            time: arrow.sent_at.unwrap_or(0)..FOR_EVER,
            shape: self.label_style.add_label(group, &arrow.label, centre),
            obstacles: vec![self.label_style.obstacle(&arrow.label, centre)],
        }
    }

    /// Draws the arrow of a message in flight, which reaches only as far as its label.
    fn draw_arrow_in_flight(&self, arrow: &MessageArrow, start: Point, label: Point) -> TimedShape {
        let line = draw_segment("sent", start, label);
        TimedShape {
            time: arrow.sent_at.unwrap_or(0)..arrow.arrives_at.unwrap_or(FOR_EVER),
            shape: self.arrow_group(arrow).add(line),
            obstacles: vec![Obstacle::Line(vec![start, label])],
        }
    }

    /// Draws the arrow of a message after it has arrived or got lost, if that ever happens.
    fn draw_finished_arrow(
        &self,
        arrow: &MessageArrow,
        start: Point,
        end: Point,
    ) -> Option<TimedShape> {
        let time = arrow.arrives_at?..FOR_EVER;
        if time.is_empty() {
            return None;
        }

        let group = self.arrow_group(arrow);
        let shape = if arrow.is_lost {
            group
                .add(draw_segment("sent lost", start, end))
                .add(draw_cross(end))
        } else {
            group
                .add(draw_segment("sent", start, end))
                .add(draw_arrowhead(start, end))
        };
        Some(TimedShape {
            time,
            shape,
            obstacles: vec![Obstacle::Line(vec![start, end])],
        })
    }

    /// Returns the start and the end of an arrow.
    fn arrow_ends(&self, arrow: &MessageArrow) -> [Point; 2] {
        let departure = self.time_coordinate(arrow.sent_at);
        let arrival = if arrow.arrives_at.is_some() {
            self.time_coordinate(arrow.arrives_at)
        } else {
            let last = self.positions.values().last().copied();
            let beyond = last.unwrap_or(self.axis.start) + UNKNOWN_ARRIVAL_EM * self.axis.font_size;
            beyond.min(self.axis.end)
        };
        [
            self.point_on_lifeline(arrow.from, departure),
            self.point_on_lifeline(arrow.to, arrival),
        ]
    }

    /// Finds the position on an arrow where its label covers no other label, and as little as
    /// possible of the arrows that it avoids. Reserves it, and returns its centre.
    fn reserve_label_position(&mut self, label: &str, start: Point, end: Point) -> Point {
        let font_size = self.axis.font_size;
        let size = Size {
            width: estimate_text_width(label, font_size),
            height: font_size,
        };
        let candidates = LABEL_POSITIONS
            .map(|percent| Rect::from_centre(start.part_way(end, percent, 100), size));

        let margin = LABEL_MARGIN.of(font_size);
        let arrow_points = self.points_on_other_arrows(start, end);
        let free = candidates
            .into_iter()
            .filter(|&area| {
                overlapping(area, &self.label_rects, margin)
                    .next()
                    .is_none()
            })
            .min_by_key(|&area| {
                let n_arrow_points = overlapping(area, &arrow_points, margin).count();
                (self.is_on_lifeline(area), n_arrow_points)
            });

        // If every position covers a label, the preferred one is used anyway.
        let area = free.unwrap_or(candidates[0]);
        self.label_rects.push(area);
        area.centre()
    }

    /// Returns whether a label could cover an event, now or later.
    fn is_on_lifeline(&self, area: Rect) -> bool {
        let along = self.axis.direction.along(area.centre());
        self.picture.cast().actors().any(|actor| {
            let point = self
                .axis
                .direction
                .point(along, self.lifeline_offset(actor));
            area.overlaps(Rect::from_point(point), EVENT_RADIUS)
        })
    }

    /// Returns points along the arrows that labels keep off, but not on the one with these ends.
    fn points_on_other_arrows(&self, start: Point, end: Point) -> Vec<Rect> {
        // Labels avoid arrows only in exercises. While a run plays, they would have to jump.
        if !self.picture.is_exercise() {
            return Vec::new();
        }

        let mut points = Vec::new();
        for arrow in &self.diagram.arrows {
            let [from, to] = self.arrow_ends(arrow);
            if arrow.arrives_at.is_none() || [from, to] == [start, end] {
                continue;
            }
            for step in 0..=N_ARROW_STEPS {
                let sample = from.part_way(to, step, N_ARROW_STEPS);
                points.push(Rect::from_centre(sample, Size::ZERO));
            }
        }
        points
    }

    /// Returns an empty group in the colour of an actor's role.
    fn actor_group(&self, actor: Actor) -> Group {
        let look = self.looks.look_of_actor(self.picture.cast(), actor);
        Group::new().set("class", look.class)
    }

    /// Returns an empty group in the colours of the sender and of the value of a message.
    fn arrow_group(&self, arrow: &MessageArrow) -> Group {
        let fill = fill_of_label(self.picture.palette(), &arrow.label);
        with_fill(self.actor_group(arrow.from), fill)
    }

    fn point_on_lifeline(&self, actor: Actor, along: i32) -> Point {
        let across = self.lifeline_offset(actor);
        self.axis.direction.point(along, across)
    }

    fn lifeline_offset(&self, actor: Actor) -> i32 {
        let badge = self.layout.actor_rect(actor);
        self.axis.direction.across(badge.centre())
    }

    /// Returns the coordinate of a moment on the time axis. Dropped moments are at its start.
    fn time_coordinate(&self, moment: Option<u32>) -> i32 {
        moment
            .and_then(|moment| self.positions.get(&moment))
            .copied()
            .unwrap_or(self.axis.start)
    }

    /// Whether a moment has not been dropped. `None` stands for the initial state.
    fn is_moment_visible(&self, moment: Option<u32>) -> bool {
        match moment {
            Some(moment) => self.positions.contains_key(&moment),
            None => self.positions.len() == self.diagram.moments.len(),
        }
    }
}

/// Returns those of the other rectangles that are less than `margin` away from `area`.
fn overlapping(area: Rect, others: &[Rect], margin: i32) -> impl Iterator<Item = &Rect> {
    others
        .iter()
        .filter(move |other| area.overlaps(**other, margin))
}

fn draw_segment(class: &str, start: Point, end: Point) -> Path {
    let data = segment_path_data(start, end);
    Path::new().set("class", class).set("d", data)
}

fn draw_cross(centre: Point) -> Path {
    let data = cross_path_data(centre, CROSS_ARM);
    Path::new().set("class", "cross").set("d", data)
}

/// Draws the head of an arrow, with its tip at the edge of the event's dot.
fn draw_arrowhead(start: Point, end: Point) -> Path {
    let corner = |back, aside| coordinates(point_near_end(start, end, back, aside));
    let to_tip = f64::from(EVENT_RADIUS);
    let tip = corner(to_tip, 0.0);
    let right = corner(to_tip + ARROWHEAD_LENGTH, ARROWHEAD_HALF_WIDTH);
    let left = corner(to_tip + ARROWHEAD_LENGTH, -ARROWHEAD_HALF_WIDTH);

    Path::new()
        .set("class", "head")
        .set("d", format!("M{tip}L{right}L{left}z"))
}

/// Returns the point that is `back` units before the end of an arrow, and `aside` to its right.
fn point_near_end(start: Point, end: Point, back: f64, aside: f64) -> Point {
    let dx = f64::from(end.x - start.x);
    let dy = f64::from(end.y - start.y);
    // `max` guards against an arrow of length 0.
    let length = (dx * dx + dy * dy).sqrt().max(1.0);
    let unit_x = dx / length;
    let unit_y = dy / length;

    // Halves are rounded up, as in the player. `f64::round` rounds them away from zero.
    let round = |coordinate: f64| (coordinate + 0.5).floor() as i32;
    point(
        round(f64::from(end.x) - unit_x * back - unit_y * aside),
        round(f64::from(end.y) - unit_y * back + unit_x * aside),
    )
}
