//! Draws a run as a sequence diagram in the picture of a slide: a lifeline for each actor, with the
//! values that change at each event, and an arrow for each message. Time runs to the right, or
//! downwards in a portrait window.
//!
//! The time axis is ordinal: each moment gets a slot, however long it takes until the next. Several
//! values of one event are stacked. If not all events fit, the earliest are dropped, because
//! smaller text would be illegible.
//!
//! `web/player/draw/history.js` draws the same for the run that a reader plays.

use crate::draw::area::{Area, Point, Size, point};
use crate::draw::arrangement::Arrangement;
use crate::draw::card::{self, Letters};
use crate::draw::look::Looks;
use crate::draw::room::Room;
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::history::{History, Letter, Mark};
use std::collections::BTreeMap;
use std::ops::Range;
use svg::node::element::{Circle, Group, Path, Text};

/// The minimum number of steps that the time axis is scaled for, so that nothing moves during the
/// first events.
const STEPS_MIN: i32 = 6;
/// The offsets of successive events, in percent of a step. With even spacing, an arrow that passes
/// a lifeline would often seem to end at an event there.
const LATE: [i32; 4] = [0, 20, 5, 25];
/// The positions to try for the label of a message, in percent of its arrow, best first.
const PARTS: [i32; 7] = [35, 45, 27, 55, 65, 20, 75];
/// The separator between the values in a mark.
const BETWEEN: &str = " · ";
/// The labels of messages keep the font size divided by this from other texts.
const AIR: i32 = 5;
/// The radius of an event.
const DOT: i32 = 7;
/// The length of an arrowhead, and half its width.
const HEAD: (f64, f64) = (18.0, 7.0);
/// The length of an arm of the cross that marks a crash or a lost message.
const ARM: i32 = 9;
/// The margin at the edges.
const RIM: i32 = 9;
/// The largest font size.
const LETTERS_MAX: i32 = 30;
/// The highest cost of a font that is still easy to read (see [`Viewport::fonts`]).
const LEGIBLE: i32 = 100;
/// The largest distance between two lifelines.
const PITCH_MAX: i32 = 180;

/// A part of the diagram, and the interval in which it is visible, in milliseconds.
pub struct Part {
    pub time: Range<u32>,
    pub shape: Group,
}

/// Places the actors of a scene at the starts of their lifelines, with the cheapest font and height
/// at which everything fits, or else the most expensive.
pub fn arrange(scene: &Scene, history: &History, viewport: Room) -> Arrangement {
    // Larger text would dominate the diagram.
    let font = viewport
        .letters
        .iter()
        .filter(|(value, _, cost)| *value <= LETTERS_MAX && *cost <= LEGIBLE);

    let mut candidates: Vec<(i32, Letters, i32)> = Vec::new();
    for &(value, row, font_cost) in font {
        let row = value * row / 100;
        let font = Letters { value, row };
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
        let (fits, arrangement) = place(scene, history, font, Room { height, ..viewport });
        if fits {
            return arrangement;
        }
        last = Some(arrangement);
    }

    last.expect("a room has letters")
}

/// Places the actors with this font. Also returns whether everything fits.
fn place(scene: &Scene, history: &History, font: Letters, viewport: Room) -> (bool, Arrangement) {
    let Room {
        width,
        height,
        is_tall,
        ..
    } = viewport;
    let size = Size { width, height };
    let (along, across) = turned(is_tall, width, height);

    // The outermost lifelines keep away from the edges, so that their values have room.
    let font_size = font.value;
    let radius = font.part(130);

    let mut widest = 0;
    let mut highest = font_size;
    for mark in &history.marks {
        let text = Values::of(mark, font_size);
        widest = widest.max(text.width);
        highest = highest.max(text.height);
    }

    let edge = font_size + if is_tall { widest } else { highest };
    let edge = edge.max(radius + RIM);

    let count = i32::try_from(scene.cast.actors().count()).expect("a cast is small");
    let pitch = ((across - 2 * edge) / (count - 1).max(1)).min(PITCH_MAX);

    let badge = Size {
        width: 2 * radius,
        height: 2 * radius,
    };

    let at = (0..).zip(scene.cast.actors()).map(|(index, actor)| {
        let offset = (2 * index + 1 - count) * pitch / 2;
        let (x, y) = turned(is_tall, radius + RIM - along / 2, offset);
        (actor, Area::around(point(x, y), badge))
    });
    let used = (2 * edge + (count - 1) * pitch).min(height);

    let arrangement = Arrangement {
        letters: font,
        cards: vec![card::badge(radius); scene.cast.roles.len()],
        at: at.collect(),
        connections: Vec::new(),
        names: Vec::new(),
        cluster: Some(Area {
            x: 0,
            y: 0,
            width,
            height: if is_tall { height } else { used },
        }),
        lines: 1,
        size,
        is_tall,
    };

    let pitch_min = if is_tall {
        widest + 2 * font_size
    } else {
        highest + font_size * 5 / 2
    };
    let grid = Grid::of(&arrangement, history);
    let fits = (count == 1 || pitch >= pitch_min.max(badge.width + RIM))
        && grid.places(history).len() == history.moments.len();
    (fits, arrangement)
}

/// Converts coordinates along and across the lifelines to x and y, or back.
fn turned(is_vertical: bool, along: i32, across: i32) -> (i32, i32) {
    if is_vertical {
        (across, along)
    } else {
        (along, across)
    }
}

/// Estimates the width of a text, at 0.6em per character.
fn wide(text: &str, font_size: i32) -> i32 {
    i32::try_from(text.chars().count()).unwrap_or(i32::MAX / 1000) * font_size * 3 / 5
}

/// The values at an event, stacked, with their size.
struct Values<'a> {
    lines: Vec<&'a str>,
    width: i32,
    height: i32,
}

impl Values<'_> {
    fn of(mark: &Mark, font_size: i32) -> Values<'_> {
        let lines: Vec<&str> = mark.holds.split(BETWEEN).collect();
        let count = i32::try_from(lines.len()).expect("an actor shows few values");
        let widths = lines.iter().map(|line| wide(line, font_size));
        Values {
            width: widths.max().unwrap_or(0),
            height: font_size + (count - 1) * line(font_size),
            lines,
        }
    }

    /// Returns the extent along the lifeline.
    fn along(&self, is_vertical: bool) -> i32 {
        if is_vertical { self.height } else { self.width }
    }
}

/// Returns the distance between two stacked values.
fn line(font_size: i32) -> i32 {
    font_size * 6 / 5
}

/// The mapping from moments to coordinates along the lifelines.
#[derive(Clone, Copy)]
struct Grid {
    is_down: bool,
    /// The coordinates of the actors' centres, of the start of time, and of its end.
    from: i32,
    start: i32,
    end: i32,
    letter: i32,
    /// The minimum distance between two moments.
    step: i32,
    /// The length that the story needs.
    told: i32,
}

impl Grid {
    fn of(arrangement: &Arrangement, history: &History) -> Grid {
        let Arrangement {
            is_tall: is_vertical,
            letters: font,
            size,
            ..
        } = *arrangement;
        let font_size = font.value;
        let first = arrangement.at.values().next().expect("a cast has an actor");
        let (from, _) = turned(is_vertical, first.x, first.y);

        // Marks without a time hold the initial values, which need room before the first event.
        let initial_extents = history
            .marks
            .iter()
            .filter(|mark| mark.at.is_none())
            .map(|mark| Values::of(mark, font_size).along(is_vertical));
        let initial_space = (initial_extents.max().unwrap_or(0) + font_size) / 2;

        let step = if is_vertical {
            font_size * 5 / 2
        } else {
            3 * font_size
        };
        let last = distances(history, font_size, step, is_vertical)
            .last()
            .copied();
        let (length, _) = turned(is_vertical, size.width, size.height);
        Grid {
            is_down: is_vertical,
            from,
            start: from + first.width / 2 + initial_space,
            end: length / 2 - RIM,
            letter: font_size,
            step,
            told: last.map_or(0, |last| last + 2 * step),
        }
    }

    /// Returns the coordinate of each moment. If not all fit, the earliest are left out.
    fn places(self, history: &History) -> BTreeMap<u32, i32> {
        let Grid {
            start, end, step, ..
        } = self;
        let distances = distances(history, self.letter, step, self.is_down);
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
        let length = self.told.max(STEPS_MIN * step).min(available);

        let mut positions = BTreeMap::new();
        for (index, (moment, distance)) in history
            .moments
            .iter()
            .zip(&distances)
            .skip(first)
            .enumerate()
        {
            let jitter = step * LATE[(index + 1) % LATE.len()] / 100;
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
fn distances(history: &History, font_size: i32, step: i32, is_vertical: bool) -> Vec<i32> {
    let mut latest: BTreeMap<Actor, (i32, i32)> = BTreeMap::new();
    let mut offset = -step;
    let mut offsets = Vec::new();
    let moments = history.moments.iter().copied().map(Some);

    for moment in std::iter::once(None).chain(moments) {
        let here: Vec<(Actor, i32)> = history
            .marks
            .iter()
            .filter(|mark| mark.at == moment && !mark.holds.is_empty())
            .map(|mark| (mark.actor, Values::of(mark, font_size).along(is_vertical)))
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
struct Lines<'a> {
    arrangement: &'a Arrangement,
    history: &'a History,
    grid: Grid,
    places: BTreeMap<u32, i32>,
    /// The rectangles that labels cover so far.
    taken: Vec<Area>,
}

/// Draws the diagram as it is at `history.now`.
pub fn draw(scene: &Scene, history: &History, looks: &Looks, arrangement: &Arrangement) -> Group {
    let axis = Grid::of(arrangement, history);
    let Grid {
        from,
        start,
        end,
        letter: font_size,
        step,
        told: story_length,
        ..
    } = axis;

    // The player reads these attributes to draw on the same axis.
    let numbers =
        [from, start, end, font_size, step, story_length].map(|number| number.to_string());
    let lines: Vec<String> = scene
        .cast
        .actors()
        .map(|actor| {
            let area = &arrangement.at[&actor];
            turned(axis.is_down, area.x, area.y).1.to_string()
        })
        .collect();

    let group = Group::new()
        .set("class", "history")
        .set("data-down", i32::from(axis.is_down))
        .set("data-grid", numbers.join(" "))
        .set("data-across", lines.join(" "));

    let visible = parts(scene, history, looks, arrangement)
        .into_iter()
        .filter(|part| part.time.contains(&history.now));
    visible.fold(group, |group, part| group.add(part.shape))
}

/// Draws all parts of the diagram in painting order, each with the time when it is visible.
pub fn parts(
    scene: &Scene,
    history: &History,
    looks: &Looks,
    arrangement: &Arrangement,
) -> Vec<Part> {
    let axis = Grid::of(arrangement, history);
    let positions = axis.places(history);
    let mut painter = Lines {
        arrangement,
        history,
        grid: axis,
        places: positions,
        taken: Vec::new(),
    };

    let class = |actor: Actor| looks.of_actor(&scene.cast, actor).class;
    let mut parts = Vec::new();
    for actor in scene.cast.actors() {
        parts.extend(painter.line(actor));
    }

    // Values claim their space before the labels of messages, but are painted over the arrows.
    let marks: Vec<Part> = history
        .marks
        .iter()
        .filter_map(|mark| painter.mark(mark, class(mark.actor)))
        .collect();

    let mut labels = Vec::new();
    for arrow in &history.letters {
        parts.extend(painter.letter(arrow, class(arrow.from), &mut labels));
    }

    parts.extend(marks);
    parts.extend(labels);
    parts
}

impl Lines<'_> {
    fn across(&self, actor: Actor) -> i32 {
        let Area { x, y, .. } = self.arrangement.at[&actor];
        turned(self.grid.is_down, x, y).1
    }

    /// Returns the coordinate of a moment on the time axis. Dropped moments are at its start.
    fn along(&self, moment: Option<u32>) -> i32 {
        moment
            .and_then(|moment| self.places.get(&moment))
            .copied()
            .unwrap_or(self.grid.start)
    }

    fn point(&self, actor: Actor, coordinate: i32) -> Point {
        let (x, y) = turned(self.grid.is_down, coordinate, self.across(actor));
        point(x, y)
    }

    /// Whether a moment has not been dropped. `None` stands for the initial state.
    fn has_room(&self, moment: Option<u32>) -> bool {
        match moment {
            Some(moment) => self.places.contains_key(&moment),
            None => self.places.len() == self.history.moments.len(),
        }
    }

    /// Draws the lifeline of an actor, in one version for each crash or restart so far. It is
    /// dashed while the actor is down, with a cross where it crashes.
    fn line(&self, actor: Actor) -> Vec<Part> {
        let transitions: Vec<(u32, bool)> = self
            .history
            .turns
            .iter()
            .filter(|(who, ..)| *who == actor)
            .map(|(_, time_ms, is_up)| (*time_ms, *is_up))
            .collect();

        let mut parts = Vec::new();
        for count in 0..=transitions.len() {
            let since = count.checked_sub(1).map_or(0, |last| transitions[last].0);
            let until = transitions
                .get(count)
                .map_or(u32::MAX, |(time_ms, _)| *time_ms);

            if since < until {
                parts.push(Part {
                    time: since..until,
                    shape: self.pieces(actor, &transitions[..count]),
                });
            }
        }

        parts
    }

    /// Draws a lifeline after these transitions: times, and whether the actor is up afterwards.
    fn pieces(&self, actor: Actor, transitions: &[(u32, bool)]) -> Group {
        let mut shape = Group::new();
        let mut from = self.grid.from;
        let mut is_up = true;
        for &(time_ms, is_up_after) in transitions {
            // An actor that is down from the start gets no cross.
            let to = if time_ms == 0 {
                self.grid.from
            } else {
                self.along(Some(time_ms))
            };
            shape = shape.add(self.piece(actor, from..to, is_up));
            if !is_up_after && time_ms > 0 {
                shape = shape.add(cross(self.point(actor, to)));
            }
            (from, is_up) = (to, is_up_after);
        }
        shape.add(self.piece(actor, from..self.grid.end, is_up))
    }

    fn piece(&self, actor: Actor, extent: Range<i32>, is_up: bool) -> Path {
        let data = path(
            self.point(actor, extent.start),
            self.point(actor, extent.end),
        );
        let class = if is_up { "time" } else { "time gone" };
        Path::new().set("class", class).set("d", data)
    }

    /// Draws an event, and the values that it has changed on the side with fewer arrows.
    fn mark(&mut self, mark: &Mark, class: &str) -> Option<Part> {
        let Mark { actor, at, holds } = mark;
        if !self.has_room(*at) || (at.is_none() && holds.is_empty()) {
            return None;
        }

        // The sign says on which side most of its arrows begin or end.
        let mut arrow_balance = 0;

        for letter in self.history.letters.iter().filter(|_| at.is_some()) {
            let other = match (letter.from == *actor, letter.to == *actor) {
                (true, false) if letter.left == *at => letter.to,
                (false, true) if letter.arrives == *at => letter.from,
                _ => *actor,
            };
            arrow_balance += (self.across(other) - self.across(*actor)).signum();
        }

        let side = if arrow_balance < 0 { 1 } else { -1 };

        let Point { x, y } = self.point(*actor, self.along(*at));
        let mut shape = Group::new().set("class", class);

        if at.is_some() {
            shape = shape.add(Circle::new().set("cx", x).set("cy", y).set("r", DOT));
        }

        if holds.is_empty() {
            return Some(Part {
                time: at.unwrap_or(0)..u32::MAX,
                shape,
            });
        }

        let letter = self.grid.letter;
        let Values {
            lines,
            width,
            height,
        } = Values::of(mark, letter);

        let centre = if self.grid.is_down {
            point(x + side * (width / 2 + letter * 3 / 4), y)
        } else {
            point(x, y + side * (height + letter) / 2)
        };

        self.taken
            .push(Area::around(centre, Size { width, height }));
        let top = centre.y - (height - letter) / 2;

        for (index, value) in (0..).zip(lines) {
            shape = shape.add(text(value, point(centre.x, top + index * line(letter))));
        }

        Some(Part {
            time: at.unwrap_or(0)..u32::MAX,
            shape,
        })
    }

    /// Draws the arrow of a message, which reaches only as far as its label while the message is in
    /// flight. The label is added to `labels`, to be painted last.
    fn letter(&mut self, arrow: &Letter, class: &str, labels: &mut Vec<Part>) -> Vec<Part> {
        let Letter {
            from,
            to,
            left,
            arrives,
            is_lost,
            ..
        } = arrow;
        if arrives.is_some() && !self.has_room(*arrives) {
            return Vec::new();
        }

        // The arrival time is unknown, so the arrow aims a little beyond the last moment.
        let along = if arrives.is_some() {
            self.along(*arrives)
        } else {
            let last = self.places.values().last().copied();
            let later = last.unwrap_or(self.grid.start) + 4 * self.grid.letter;
            later.min(self.grid.end)
        };

        let start = self.point(*from, self.along(*left));
        let end = self.point(*to, along);
        let middle = self.free(&arrow.words, start, end);

        let (left, arrives) = (left.unwrap_or(0), arrives.unwrap_or(u32::MAX));
        let group = || Group::new().set("class", class);
        labels.push(Part {
            time: left..u32::MAX,
            shape: group().add(text(&arrow.words, middle)),
        });

        let stroke = Path::new()
            .set("class", "sent")
            .set("d", path(start, middle));
        let mut shapes = vec![Part {
            time: left..arrives,
            shape: group().add(stroke),
        }];

        if arrives < u32::MAX {
            let stroke = Path::new().set("d", path(start, end));
            let shape = if *is_lost {
                group()
                    .add(stroke.set("class", "sent lost"))
                    .add(cross(end))
            } else {
                group()
                    .add(stroke.set("class", "sent"))
                    .add(head(start, end))
            };
            shapes.push(Part {
                time: arrives..u32::MAX,
                shape,
            });
        }
        shapes
    }

    /// Finds the first position on an arrow where its label covers no other, and reserves it.
    fn free(&mut self, label: &str, start: Point, end: Point) -> Point {
        let size = Size {
            width: wide(label, self.grid.letter),
            height: self.grid.letter,
        };
        let rect = |percent: i32| {
            let x = start.x + (end.x - start.x) * percent / 100;
            let y = start.y + (end.y - start.y) * percent / 100;
            Area::around(point(x, y), size)
        };

        let margin = size.height / AIR;
        let mut candidates = PARTS.into_iter().map(rect);
        let free =
            candidates.find(|rect| !self.taken.iter().any(|other| rect.meets(*other, margin)));
        let rect = free.unwrap_or_else(|| rect(PARTS[0]));
        self.taken.push(rect);
        rect.centre()
    }
}

fn text(content: &str, centre: Point) -> Text {
    Text::new(content)
        .set("x", centre.x)
        .set("y", centre.y)
        .set("dy", ".35em")
}

fn path(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)
}

fn cross(centre: Point) -> Path {
    let (left, top, arm) = (centre.x - ARM, centre.y - ARM, 2 * ARM);
    let data = format!("M{left} {top}l{arm} {arm}m0 -{arm}l-{arm} {arm}");
    Path::new().set("class", "cross").set("d", data)
}

/// Draws the head of an arrow, with its tip at the edge of the event's dot.
fn head(start: Point, end: Point) -> Path {
    let (x, y) = (f64::from(end.x - start.x), f64::from(end.y - start.y));
    let length = (x * x + y * y).sqrt().max(1.0);
    let (x, y) = (x / length, y / length);

    // Halves are rounded up, as in the player. `f64::round` rounds them away from zero.
    let round = |coordinate: f64| (coordinate + 0.5).floor() as i32;
    let corner = |back: f64, aside: f64| {
        let across = round(f64::from(end.x) - x * back + -y * aside);
        let down = round(f64::from(end.y) - y * back + x * aside);
        format!("{across} {down}")
    };

    let (head_length, half_width) = HEAD;
    let tip = f64::from(DOT);
    let a = corner(tip, 0.0);
    let b = corner(tip + head_length, half_width);
    let c = corner(tip + head_length, -half_width);

    Path::new()
        .set("class", "head")
        .set("d", format!("M{a}L{b}L{c}z"))
}
