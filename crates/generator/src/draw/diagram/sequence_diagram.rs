//! Draws a run as a sequence diagram in the picture of a slide: a lifeline for each actor, with the
//! values that change at each event, and an arrow for each message. Time runs to the right, or
//! downwards in a portrait window.
//!
//! The time axis is ordinal: each moment gets a slot, however long it takes until the next. Several
//! values of one event are stacked. If not all events fit, the earliest are dropped, because
//! smaller text would be illegible.
//!
//! `web/player/draw/sequence_diagram.js` draws the same for the run that a reader plays.

use crate::draw::diagram::obstacle::Obstacle;
use crate::draw::geometry::{Point, Rect, Size, point, text_rect};
use crate::draw::layout::card::{self, ActorCard, FontMetrics};
use crate::draw::layout::viewport::Viewport;
use crate::draw::layout::{Layout, ShapeLayout};
use crate::draw::parts::shape_parts::with_fill;
use crate::draw::style::look::RoleLooks;
use crate::measure;
use crate::scene::cast::Actor;
use crate::scene::picture::palette::{Fill, Palette};
use crate::scene::picture::sequence_diagram::{EventMark, MessageArrow, SequenceDiagram};
use crate::scene::{Picture, View};
use std::collections::BTreeMap;
use std::ops::Range;
use svg::Node;
use svg::node::element::{Circle, Group, Path, Rectangle, Text};

/// The minimum number of steps that the time axis is scaled for, so that nothing moves during the
/// first events.
const STEPS_MIN: i32 = 6;
/// The offsets of successive events, in percent of a step. With even spacing, an arrow that passes
/// a lifeline would often seem to end at an event there.
const JITTER_PERCENT: [i32; 4] = [0, 20, 5, 25];
/// The positions to try for the label of a message, in percent of its arrow, best first.
const LABEL_POSITIONS: [i32; 7] = [35, 45, 27, 55, 65, 20, 75];
/// The separator between the values in a mark.
const VALUE_SEPARATOR: &str = " · ";
/// The labels of messages keep the font size divided by this from other texts.
const LABEL_MARGIN_DIVISOR: i32 = 5;
/// The radius of an event.
const EVENT_RADIUS: i32 = 9;
/// The length of an arrowhead, and half its width.
const ARROWHEAD_SIZE: (f64, f64) = (22.0, 9.0);
/// The length of an arm of the cross that marks a crash or a lost message.
const CROSS_ARM: i32 = 9;
/// The margin at the edges.
const MARGIN: i32 = 9;
/// The highest cost of a font that is still easy to read (see [`Viewport::fonts`]).
const FONT_COST_MAX: i32 = 100;
/// The largest distance between two lifelines.
const PITCH_MAX: i32 = 220;

/// A part of the diagram, and the interval in which it is visible, in milliseconds.
pub struct TimedShape {
    pub time: Range<u32>,
    pub shape: Group,
    obstacles: Vec<Obstacle>,
}

/// Places the actors of a picture at the starts of their lifelines, with the cheapest font and
/// height at which everything fits, or else the most expensive.
pub fn arrange_lifelines(
    picture: &Picture,
    diagram: &SequenceDiagram,
    viewport: Viewport,
) -> Layout {
    let font = viewport
        .fonts
        .iter()
        .filter(|(_, cost)| *cost <= FONT_COST_MAX);

    let mut candidates: Vec<(i32, FontMetrics, i32)> = Vec::new();
    for &(value_size, font_cost) in font {
        let font = FontMetrics::for_size(value_size);
        for (height, height_cost) in viewport.heights {
            candidates.push((
                font_cost + height_cost,
                font,
                viewport.height * height / 100,
            ));
        }
    }
    candidates.sort_by_key(|(cost, ..)| *cost);

    let mut last = None;

    for (_, font, height) in candidates {
        let (fits, layout) = arrange_lifelines_and_check_fit(
            picture,
            diagram,
            font,
            Viewport { height, ..viewport },
        );
        if fits {
            return layout;
        }
        last = Some(layout);
    }

    last.expect("a room has letters")
}

/// Places the actors with this font. Also returns whether everything fits.
fn arrange_lifelines_and_check_fit(
    picture: &Picture,
    diagram: &SequenceDiagram,
    font: FontMetrics,
    viewport: Viewport,
) -> (bool, Layout) {
    let Viewport {
        width,
        height,
        is_tall,
        ..
    } = viewport;
    let size = Size { width, height };
    let (along, across) = swap_if_vertical(is_tall, width, height);

    // The outermost lifelines keep away from the edges, so that their values have room.
    let font_size = font.value_size;
    let radius = font.percent_of_value_size(130);

    let mut widest = 0;
    let mut highest = font_size;
    for mark in &diagram.marks {
        let text = ValueLabel::measure(mark, font_size);
        widest = widest.max(text.width);
        highest = highest.max(text.height);
    }

    // Values stand above or below a horizontal lifeline, and beside a vertical one.
    let edge = font_size + if is_tall { widest } else { highest };
    let edge = edge.max(radius + MARGIN);

    let count = i32::try_from(picture.cast.actors().count()).expect("a cast is small");
    let pitch = ((across - 2 * edge - if is_tall { 0 } else { MARGIN }) / (count - 1).max(1))
        .min(PITCH_MAX);

    let badge = Size {
        width: 2 * radius,
        height: 2 * radius,
    };

    let inset = MARGIN * if is_tall { 1 } else { 2 };
    let actors: Vec<Actor> = picture.cast.actors().collect();
    let at = (0..).zip(actors).map(|(index, actor)| {
        // The lifelines are centred on the middle of the picture.
        let offset = (2 * index + 1 - count) * pitch / 2;
        let (x, y) = swap_if_vertical(is_tall, radius + inset - along / 2, offset);
        (actor, Rect::from_centre(point(x, y), badge))
    });
    let used = (2 * edge + (count - 1) * pitch).min(height);

    // Each lifeline runs on a quiet panel, which has room for the values on both sides of it.
    let tracks = at.clone().filter(|_| !is_tall).map(|(_, it)| Rect {
        x: 0,
        y: it.y,
        width,
        height: (2 * edge - MARGIN).min(pitch - MARGIN).max(badge.height),
    });

    let is_shape = picture.view == View::Shapes;
    let card = ActorCard {
        is_shape,
        ..card::badge_only_card(radius)
    };
    let layout = Layout {
        font,
        cards: vec![card; picture.cast.roles.len()],
        actor_rects: at.clone().collect(),
        connections: Vec::new(),
        name_positions: Vec::new(),
        shapes: is_shape.then(|| ShapeLayout {
            panels: tracks.collect(),
            ..ShapeLayout::default()
        }),
        diagram_area: None,
        // No box is drawn for this. It makes `content_bounds` include the whole diagram, and not
        // only the badges.
        cluster: Some(Rect {
            x: 0,
            y: 0,
            width,
            height: if is_tall { height } else { used },
        }),
        message_lines_max: 1,
        size,
        is_tall,
    };

    // Between two lifelines there must be room for the largest label of values, and 2em or 2.5em
    // more.
    let pitch_min = if is_tall {
        widest + 2 * font_size
    } else {
        highest + font_size * 5 / 2
    };
    let grid = TimeAxis::new(&layout, diagram);
    let fits = (count == 1 || pitch >= pitch_min.max(badge.width + MARGIN))
        && grid.moment_positions(diagram).len() == diagram.moments.len();
    (fits, layout)
}

/// Converts coordinates along and across the lifelines to x and y, or back.
fn swap_if_vertical(is_vertical: bool, along: i32, across: i32) -> (i32, i32) {
    if is_vertical {
        (across, along)
    } else {
        (along, across)
    }
}

/// Estimates the width of a text, at 0.6em per character.
fn estimate_text_width(text: &str, font_size: i32) -> i32 {
    // The fallback is small enough that the multiplications do not overflow.
    i32::try_from(text.chars().count()).unwrap_or(i32::MAX / 1000) * font_size * 3 / 5
}

/// The values at an event, stacked, with their size.
struct ValueLabel<'a> {
    lines: Vec<&'a str>,
    width: i32,
    height: i32,
}

impl ValueLabel<'_> {
    fn measure(mark: &EventMark, font_size: i32) -> ValueLabel<'_> {
        let lines: Vec<&str> = mark.changed_values.split(VALUE_SEPARATOR).collect();
        let count = i32::try_from(lines.len()).expect("an actor shows few values");
        let widths = lines
            .iter()
            .map(|line| estimate_text_width(line, font_size));
        ValueLabel {
            width: widths.max().unwrap_or(0),
            height: font_size + (count - 1) * line_height_for_font(font_size),
            lines,
        }
    }

    /// Returns the extent along the lifeline.
    fn extent_along_lifeline(&self, is_vertical: bool) -> i32 {
        if is_vertical { self.height } else { self.width }
    }
}

/// Returns the distance between two stacked values.
fn line_height_for_font(font_size: i32) -> i32 {
    font_size * 6 / 5
}

/// The mapping from moments to coordinates along the lifelines.
#[derive(Clone, Copy)]
struct TimeAxis {
    is_vertical: bool,
    /// The coordinates of the actors' centres, of the start of time, and of its end.
    actor_centre: i32,
    start: i32,
    end: i32,
    font_size: i32,
    /// The minimum distance between two moments.
    step: i32,
    /// The length that the story needs.
    story_length: i32,
}

impl TimeAxis {
    fn new(layout: &Layout, diagram: &SequenceDiagram) -> TimeAxis {
        let Layout {
            is_tall: is_vertical,
            font,
            size,
            ..
        } = *layout;
        let font_size = font.value_size;
        let first = layout
            .actor_rects
            .values()
            .next()
            .expect("a cast has an actor");
        let (from, _) = swap_if_vertical(is_vertical, first.x, first.y);

        // Marks without a time hold the initial values, which need room before the first event.
        let initial_extents = diagram
            .marks
            .iter()
            .filter(|mark| mark.at.is_none())
            .map(|mark| ValueLabel::measure(mark, font_size).extent_along_lifeline(is_vertical));
        let initial_space = (initial_extents.max().unwrap_or(0) + font_size) / 2;

        // Moments are at least 2.5em apart downwards, and 3em to the right.
        let step = if is_vertical {
            font_size * 5 / 2
        } else {
            3 * font_size
        };
        let last = packed_moment_offsets(diagram, font_size, step, is_vertical)
            .last()
            .copied();
        let (length, _) = swap_if_vertical(is_vertical, size.width, size.height);
        TimeAxis {
            is_vertical,
            actor_centre: from,
            start: from + first.width / 2 + initial_space,
            end: length / 2 - MARGIN,
            font_size,
            step,
            // One step before the first moment, and one after the last.
            story_length: last.map_or(0, |last| last + 2 * step),
        }
    }

    /// Returns the coordinate of each moment. If not all fit, the earliest are left out.
    fn moment_positions(self, diagram: &SequenceDiagram) -> BTreeMap<u32, i32> {
        let TimeAxis {
            start, end, step, ..
        } = self;
        let distances = packed_moment_offsets(diagram, self.font_size, step, self.is_vertical);
        let Some(last) = distances.last() else {
            return BTreeMap::new();
        };

        let available = end - start;
        // `begins[i]` is where the axis starts if moment `i` is the first one shown. Only if that
        // is moment 0 are the initial values shown too, which takes another step.
        let mut begins: Vec<i32> = distances.iter().map(|distance| distance - step).collect();
        begins[0] = -step;
        let first = begins
            .iter()
            .position(|begin| last - begin + step <= available)
            .unwrap_or(distances.len() - 1);

        let begin = begins[first];
        // The offsets are stretched to fill the axis. The factor depends on the whole story, so
        // that events stay where they are while it plays.
        let length = self.story_length.max(STEPS_MIN * step).min(available);

        let mut positions = BTreeMap::new();
        for (index, (moment, distance)) in diagram
            .moments
            .iter()
            .zip(&distances)
            .skip(first)
            .enumerate()
        {
            let jitter = step * JITTER_PERCENT[(index + 1) % JITTER_PERCENT.len()] / 100;
            positions.insert(
                *moment,
                start + (distance - begin) * available / length + jitter,
            );
        }
        positions
    }
}

/// Returns the offset of each moment when they are packed as tightly as the labels on each lifeline
/// allow. Events of other actors may lie between two events of one actor.
fn packed_moment_offsets(
    diagram: &SequenceDiagram,
    font_size: i32,
    step: i32,
    is_vertical: bool,
) -> Vec<i32> {
    // The offset and the extent of the latest label on each lifeline. The initial values come
    // first, one step before moment 0.
    let mut latest: BTreeMap<Actor, (i32, i32)> = BTreeMap::new();
    let mut offset = -step;
    let mut offsets = Vec::new();
    let moments = diagram.moments.iter().copied().map(Some);

    for moment in std::iter::once(None).chain(moments) {
        let here: Vec<(Actor, i32)> = diagram
            .marks
            .iter()
            .filter(|mark| mark.at == moment && !mark.changed_values.is_empty())
            .map(|mark| {
                (
                    mark.actor,
                    ValueLabel::measure(mark, font_size).extent_along_lifeline(is_vertical),
                )
            })
            .collect();

        if moment.is_some() {
            // The previous event may be shifted by up to a quarter of a step (`JITTER_PERCENT`).
            let minimums = here.iter().filter_map(|(actor, length)| {
                let (before, other) = latest.get(actor)?;
                Some(before + (length + other + font_size) / 2 + step / 4)
            });
            offset = minimums.fold(offset + step, i32::max);
            offsets.push(offset);
        }

        for (actor, length) in here {
            latest.insert(actor, (offset, length));
        }
    }

    offsets
}

/// Draws the parts of a diagram, and tracks the space that its labels take.
struct DiagramPainter<'a> {
    layout: &'a Layout,
    diagram: &'a SequenceDiagram,
    palette: &'a Palette,
    looks: &'a RoleLooks,
    axis: TimeAxis,
    positions: BTreeMap<u32, i32>,
    /// The rectangles that labels cover so far.
    label_rects: Vec<Rect>,
    /// Whether labels also keep off other arrows. While a run plays, they would have to jump.
    avoids_arrows: bool,
}

/// Draws the diagram as it is at `diagram.now`, and lists its obstacles.
pub fn draw_sequence_diagram(
    picture: &Picture,
    diagram: &SequenceDiagram,
    looks: &RoleLooks,
    layout: &Layout,
) -> (Group, Vec<Obstacle>) {
    let axis = TimeAxis::new(layout, diagram);
    let TimeAxis {
        actor_centre: from,
        start,
        end,
        font_size,
        step,
        story_length,
        ..
    } = axis;

    // The player reads these attributes to draw on the same axis.
    let numbers =
        [from, start, end, font_size, step, story_length].map(|number| number.to_string());
    let lines: Vec<String> = picture
        .cast
        .actors()
        .map(|actor| {
            let area = &layout.actor_rects[&actor];
            swap_if_vertical(axis.is_vertical, area.x, area.y)
                .1
                .to_string()
        })
        .collect();

    let mut group = Group::new()
        .set("class", "history")
        .set("data-down", i32::from(axis.is_vertical))
        .set("data-grid", numbers.join(" "))
        .set("data-across", lines.join(" "));
    if !diagram.hidden.is_empty() {
        let names: Vec<&str> = diagram.hidden.iter().map(String::as_str).collect();
        group.assign("data-hide", names.join(" "));
    }

    let mut obstacles = Vec::new();
    let so_far = cut_off_overflow(diagram, axis);
    for part in draw_diagram_as_timed_shapes(picture, &so_far, looks, layout) {
        if part.time.contains(&diagram.now) {
            group = group.add(part.shape);
            obstacles.extend(part.obstacles);
        }
    }
    (group, obstacles)
}

/// Removes the future moments that do not fit. They would push out those that have happened.
fn cut_off_overflow(diagram: &SequenceDiagram, axis: TimeAxis) -> SequenceDiagram {
    let mut so_far = diagram.clone();
    while axis.moment_positions(&so_far).len() < so_far.moments.len()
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

/// Draws all parts of the diagram in painting order, each with the time when it is visible.
pub fn draw_diagram_as_timed_shapes(
    picture: &Picture,
    diagram: &SequenceDiagram,
    looks: &RoleLooks,
    layout: &Layout,
) -> Vec<TimedShape> {
    let axis = TimeAxis::new(layout, diagram);
    let positions = axis.moment_positions(diagram);
    let mut painter = DiagramPainter {
        layout,
        diagram,
        palette: &picture.palette,
        looks,
        axis,
        positions,
        label_rects: Vec::new(),
        avoids_arrows: picture.options.is_exercise,
    };

    let class = |actor: Actor| looks.look_of_actor(&picture.cast, actor).class;
    let mut parts = Vec::new();
    for actor in picture.cast.actors() {
        parts.extend(painter.draw_lifeline_per_crash_state(actor));
    }

    // Values claim their space before the labels of messages, but are painted over the arrows.
    let marks: Vec<TimedShape> = diagram
        .marks
        .iter()
        .filter_map(|mark| painter.draw_event(mark, class(mark.actor)))
        .collect();

    let mut labels = Vec::new();
    for arrow in &diagram.arrows {
        parts.extend(painter.draw_message_arrow(arrow, class(arrow.from), &mut labels));
    }

    parts.extend(marks);
    parts.extend(labels);
    parts
}

impl DiagramPainter<'_> {
    fn lifeline_offset(&self, actor: Actor) -> i32 {
        let Rect { x, y, .. } = self.layout.actor_rects[&actor];
        swap_if_vertical(self.axis.is_vertical, x, y).1
    }

    /// Returns the coordinate of a moment on the time axis. Dropped moments are at its start.
    fn time_coordinate(&self, moment: Option<u32>) -> i32 {
        moment
            .and_then(|moment| self.positions.get(&moment))
            .copied()
            .unwrap_or(self.axis.start)
    }

    fn point_on_lifeline(&self, actor: Actor, coordinate: i32) -> Point {
        let (x, y) = swap_if_vertical(
            self.axis.is_vertical,
            coordinate,
            self.lifeline_offset(actor),
        );
        point(x, y)
    }

    /// Whether a moment has not been dropped. `None` stands for the initial state.
    fn is_moment_visible(&self, moment: Option<u32>) -> bool {
        match moment {
            Some(moment) => self.positions.contains_key(&moment),
            None => self.positions.len() == self.diagram.moments.len(),
        }
    }

    /// Draws the lifeline of an actor, in one version for each crash or restart so far. It is
    /// dashed while the actor is down, with a cross where it crashes.
    fn draw_lifeline_per_crash_state(&self, actor: Actor) -> Vec<TimedShape> {
        let transitions: Vec<(u32, bool)> = self
            .diagram
            .crashes_and_restarts
            .iter()
            .filter(|(who, ..)| *who == actor)
            .map(|(_, time_ms, is_up)| (*time_ms, *is_up))
            .collect();

        let mut parts = Vec::new();
        let ends =
            [self.axis.actor_centre, self.axis.end].map(|end| self.point_on_lifeline(actor, end));
        // A crash at time 0, or two changes at once, leave a version that is never visible, which
        // is skipped.
        for count in 0..=transitions.len() {
            let since = count.checked_sub(1).map_or(0, |last| transitions[last].0);
            let until = transitions
                .get(count)
                .map_or(u32::MAX, |(time_ms, _)| *time_ms);

            if since < until {
                parts.push(TimedShape {
                    time: since..until,
                    obstacles: vec![Obstacle::FaintLine(ends.to_vec())],
                    shape: self.draw_lifeline(actor, &transitions[..count]),
                });
            }
        }

        parts
    }

    /// Draws a lifeline after these crashes and restarts: times, and whether the actor is up
    /// afterwards.
    fn draw_lifeline(&self, actor: Actor, crashes_and_restarts: &[(u32, bool)]) -> Group {
        let mut shape = Group::new();
        let mut from = self.axis.actor_centre;
        let mut is_up = true;
        for &(time_ms, is_up_after) in crashes_and_restarts {
            // An actor that is down from the start gets no cross.
            let to = if time_ms == 0 {
                self.axis.actor_centre
            } else {
                self.time_coordinate(Some(time_ms))
            };
            shape = shape.add(self.draw_lifeline_segment(actor, from..to, is_up));
            if !is_up_after && time_ms > 0 {
                shape = shape.add(draw_cross(self.point_on_lifeline(actor, to)));
            }
            (from, is_up) = (to, is_up_after);
        }
        shape.add(self.draw_lifeline_segment(actor, from..self.axis.end, is_up))
    }

    fn draw_lifeline_segment(&self, actor: Actor, extent: Range<i32>, is_up: bool) -> Path {
        let data = segment_path_data(
            self.point_on_lifeline(actor, extent.start),
            self.point_on_lifeline(actor, extent.end),
        );
        let class = if is_up { "time" } else { "time gone" };
        Path::new().set("class", class).set("d", data)
    }

    /// Draws an event, and the values that it has changed on the side with fewer arrows.
    fn draw_event(&mut self, mark: &EventMark, class: &str) -> Option<TimedShape> {
        let EventMark {
            actor,
            at,
            changed_values,
        } = mark;
        if !self.is_moment_visible(*at) || (at.is_none() && changed_values.is_empty()) {
            return None;
        }

        // The sign says on which side most of its arrows begin or end.
        let mut arrow_balance = 0;

        for letter in self.diagram.arrows.iter().filter(|_| at.is_some()) {
            let other = match (letter.from == *actor, letter.to == *actor) {
                (true, false) if letter.sent_at == *at => letter.to,
                (false, true) if letter.arrives_at == *at => letter.from,
                _ => *actor,
            };
            arrow_balance += (self.lifeline_offset(other) - self.lifeline_offset(*actor)).signum();
        }

        let side = if arrow_balance < 0 { 1 } else { -1 };

        let Point { x, y } = self.point_on_lifeline(*actor, self.time_coordinate(*at));
        let mut shape = Group::new().set("class", class);

        let mut obstacles = Vec::new();
        if at.is_some() {
            // Labels are painted on top of it.
            obstacles.push(Obstacle::Surface(Rect::from_centre(
                point(x, y),
                Size::square(2 * EVENT_RADIUS),
            )));
            shape = shape.add(
                Circle::new()
                    .set("cx", x)
                    .set("cy", y)
                    .set("r", EVENT_RADIUS),
            );
        }

        if changed_values.is_empty() {
            return Some(TimedShape {
                time: at.unwrap_or(0)..u32::MAX,
                obstacles,
                shape,
            });
        }

        let letter = self.axis.font_size;
        let ValueLabel {
            lines,
            width,
            height,
        } = ValueLabel::measure(mark, letter);

        // The label keeps 0.75em from a vertical lifeline, and 0.5em from a horizontal one.
        let centre = if self.axis.is_vertical {
            point(x + side * (width / 2 + letter * 3 / 4), y)
        } else {
            point(x, y + side * (height + letter) / 2)
        };

        self.label_rects
            .push(Rect::from_centre(centre, Size { width, height }));
        let top = centre.y - (height - letter) / 2;

        for (index, value) in (0..).zip(lines) {
            let centre = point(centre.x, top + index * line_height_for_font(letter));
            shape = self.add_label(shape, value, centre);
            obstacles.push(self.label_obstacle(value, centre));
        }

        Some(TimedShape {
            time: at.unwrap_or(0)..u32::MAX,
            obstacles,
            shape,
        })
    }

    /// Draws the arrow of a message, which reaches only as far as its label while the message is in
    /// flight. The label is added to `labels`, to be painted last.
    fn draw_message_arrow(
        &mut self,
        arrow: &MessageArrow,
        class: &str,
        labels: &mut Vec<TimedShape>,
    ) -> Vec<TimedShape> {
        let MessageArrow {
            from,
            to,
            sent_at,
            arrives_at,
            is_lost,
            ..
        } = arrow;
        // The arrow ends at a moment that was dropped, so all of it lies before the axis begins.
        if arrives_at.is_some() && !self.is_moment_visible(*arrives_at) {
            return Vec::new();
        }

        // The arrival time is unknown, so the arrow aims a little beyond the last moment.
        let along = if arrives_at.is_some() {
            self.time_coordinate(*arrives_at)
        } else {
            let last = self.positions.values().last().copied();
            let later = last.unwrap_or(self.axis.start) + 4 * self.axis.font_size;
            later.min(self.axis.end)
        };

        let start = self.point_on_lifeline(*from, self.time_coordinate(*sent_at));
        let end = self.point_on_lifeline(*to, along);
        let middle = self.reserve_label_position(&arrow.label, start, end);

        let (sent_at, arrives_at) = (sent_at.unwrap_or(0), arrives_at.unwrap_or(u32::MAX));
        let group = || Group::new().set("class", class);
        labels.push(TimedShape {
            time: sent_at..u32::MAX,
            obstacles: vec![self.label_obstacle(&arrow.label, middle)],
            shape: self.add_label(group(), &arrow.label, middle),
        });

        let group = || with_fill(group(), fill_of_label(self.palette, &arrow.label));
        let stroke = Path::new()
            .set("class", "sent")
            .set("d", segment_path_data(start, middle));
        let mut shapes = vec![TimedShape {
            time: sent_at..arrives_at,
            obstacles: vec![Obstacle::Line(vec![start, middle])],
            shape: group().add(stroke),
        }];

        if arrives_at < u32::MAX {
            let stroke = Path::new().set("d", segment_path_data(start, end));
            let shape = if *is_lost {
                group()
                    .add(stroke.set("class", "sent lost"))
                    .add(draw_cross(end))
            } else {
                group()
                    .add(stroke.set("class", "sent"))
                    .add(draw_arrowhead(start, end))
            };
            shapes.push(TimedShape {
                time: arrives_at..u32::MAX,
                obstacles: vec![Obstacle::Line(vec![start, end])],
                shape,
            });
        }
        shapes
    }

    fn label_obstacle(&self, text: &str, centre: Point) -> Obstacle {
        let height = self.axis.font_size;
        let width = measure::regular_text_width(text, height);
        Obstacle::Label(text_rect(centre, Size { width, height }), text.to_string())
    }

    /// Adds a text to a group, on the colour of its value if that has one. A table of
    /// counters is a row of cells.
    fn add_label(&self, group: Group, label: &str, centre: Point) -> Group {
        let Some(fill) = fill_of_label(self.palette, label) else {
            return group.add(centred_text(label, centre));
        };
        let font_size = self.axis.font_size;
        let width = estimate_text_width(label, font_size) * 11 / 10 + font_size / 2;
        let height = line_height_for_font(font_size);
        let shades = self.palette.shades_of_entries(label);
        let parts: Vec<(&str, Fill)> = if shades.is_empty() {
            vec![(label, fill)]
        } else {
            label.split(", ").zip(shades).collect()
        };
        let n_parts = i32::try_from(parts.len()).unwrap_or(i32::MAX);
        (0..)
            .zip(parts)
            .fold(group, |group, (index, (text, fill))| {
                let (left, width) = (
                    centre.x - width / 2 + width * index / n_parts,
                    width / n_parts,
                );
                let chip = Rectangle::new()
                    .set("x", left)
                    .set("y", centre.y - height / 2)
                    .set("width", width)
                    .set("height", height)
                    .set("rx", font_size / 3);
                let text = centred_text(text, point(left + width / 2, centre.y));
                group.add(with_value_colour(Group::new(), chip, Some(fill), self.looks).add(text))
            })
    }

    /// Returns points along the arrows that labels keep off, but not on the one with these ends.
    fn points_on_other_arrows(&self, start: Point, end: Point) -> Vec<Rect> {
        let arrows = self
            .diagram
            .arrows
            .iter()
            .filter(|it| self.avoids_arrows && it.arrives_at.is_some());
        let ends = arrows.map(|it| {
            [(it.from, it.sent_at), (it.to, it.arrives_at)]
                .map(|(actor, at)| self.point_on_lifeline(actor, self.time_coordinate(at)))
        });
        let others = ends.filter(|it| *it != [start, end]);
        let points =
            others.flat_map(|[from, to]| (0..=24).map(move |it| from.part_way(to, it, 24)));
        points.map(|it| Rect::from_centre(it, Size::ZERO)).collect()
    }

    /// Finds the first position on an arrow where its label covers no other, and reserves it.
    fn reserve_label_position(&mut self, label: &str, start: Point, end: Point) -> Point {
        let size = Size {
            width: estimate_text_width(label, self.axis.font_size),
            height: self.axis.font_size,
        };
        let rect = |percent: i32| {
            let x = start.x + (end.x - start.x) * percent / 100;
            let y = start.y + (end.y - start.y) * percent / 100;
            Rect::from_centre(point(x, y), size)
        };

        let margin = size.height / LABEL_MARGIN_DIVISOR;
        let is_free = |rect: &Rect| !(self.label_rects.iter()).any(|it| rect.overlaps(*it, margin));
        let candidates = LABEL_POSITIONS.into_iter().map(rect).filter(is_free);
        let others = self.points_on_other_arrows(start, end);
        let free = candidates.min_by_key(|rect| {
            others
                .iter()
                .filter(|it| rect.overlaps(**it, margin))
                .count()
        });
        // If every position covers something, the best one is used anyway.
        let rect = free.unwrap_or_else(|| rect(LABEL_POSITIONS[0]));
        self.label_rects.push(rect);
        rect.centre()
    }
}

/// Returns the colour of the value that a label is, names, or ends with. The last entry of a list
/// does not stand for the list.
pub(crate) fn fill_of_label(palette: &Palette, label: &str) -> Option<Fill> {
    let last = label.rsplit_once(' ').filter(|it| !it.0.ends_with(','));
    (palette.fill_of_value(label))
        .or_else(|| palette.fill_of_text(label))
        .or_else(|| palette.fill_of_value(last?.1))
}

/// Adds a background to a group, in the colour of a value. The attribute `fill` is for programs
/// that ignore the style sheet.
pub(crate) fn with_value_colour(
    mut group: Group,
    mut background: impl Node,
    fill: Option<Fill>,
    looks: &RoleLooks,
) -> Group {
    let mut colour = "surface".to_string();
    if let Some(fill) = fill {
        group.assign("data-fill", fill.name());
        colour = format!("value-{}", fill.name());
    }
    background.assign("fill", looks.light_mode_colour(&colour).unwrap_or("none"));
    group.add(background)
}

fn centred_text(content: &str, centre: Point) -> Text {
    Text::new(content)
        .set("x", centre.x)
        .set("y", centre.y)
        .set("dy", ".35em")
}

fn segment_path_data(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)
}

fn draw_cross(centre: Point) -> Path {
    let (left, top, arm) = (centre.x - CROSS_ARM, centre.y - CROSS_ARM, 2 * CROSS_ARM);
    let data = format!("M{left} {top}l{arm} {arm}m0 -{arm}l-{arm} {arm}");
    Path::new().set("class", "cross").set("d", data)
}

/// Draws the head of an arrow, with its tip at the edge of the event's dot.
fn draw_arrowhead(start: Point, end: Point) -> Path {
    let (x, y) = (f64::from(end.x - start.x), f64::from(end.y - start.y));
    // The direction as a unit vector. `max` guards against an arrow of length 0.
    let length = (x * x + y * y).sqrt().max(1.0);
    let (x, y) = (x / length, y / length);

    // Halves are rounded up, as in the player. `f64::round` rounds them away from zero.
    let round = |coordinate: f64| (coordinate + 0.5).floor() as i32;
    let corner = |back: f64, aside: f64| {
        let across = round(f64::from(end.x) - x * back + -y * aside);
        let down = round(f64::from(end.y) - y * back + x * aside);
        format!("{across} {down}")
    };

    let (head_length, half_width) = ARROWHEAD_SIZE;
    let tip = f64::from(EVENT_RADIUS);
    let a = corner(tip, 0.0);
    let b = corner(tip + head_length, half_width);
    let c = corner(tip + head_length, -half_width);

    Path::new()
        .set("class", "head")
        .set("d", format!("M{a}L{b}L{c}z"))
}
