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
pub fn arrange(scene: &Scene, history: &History, room: Room) -> Arrangement {
    // Larger text would dominate the diagram.
    let letters = room
        .letters
        .iter()
        .filter(|(value, _, price)| *value <= LETTERS_MAX && *price <= LEGIBLE);

    let mut plans: Vec<(i32, Letters, i32)> = Vec::new();
    for &(value, row, small) in letters {
        let row = value * row / 100;
        let letters = Letters { value, row };
        for (height, high) in room.heights {
            plans.push((small + high, letters, room.height * height / 100));
        }
    }
    plans.sort_by_key(|(price, ..)| *price);

    let mut last = None;

    for (_, letters, height) in plans {
        let (fits, arrangement) = place(scene, history, letters, Room { height, ..room });
        if fits {
            return arrangement;
        }
        last = Some(arrangement);
    }

    last.expect("a room has letters")
}

/// Places the actors with this font. Also returns whether everything fits.
fn place(scene: &Scene, history: &History, letters: Letters, room: Room) -> (bool, Arrangement) {
    let Room {
        width,
        height,
        is_tall,
        ..
    } = room;
    let size = Size { width, height };
    let (along, across) = turned(is_tall, width, height);

    // The outermost lifelines keep away from the edges, so that their values have room.
    let value = letters.value;
    let radius = letters.part(130);

    let mut widest = 0;
    let mut highest = value;
    for mark in &history.marks {
        let text = Values::of(mark, value);
        widest = widest.max(text.width);
        highest = highest.max(text.height);
    }

    let edge = value + if is_tall { widest } else { highest };
    let edge = edge.max(radius + RIM);

    let count = i32::try_from(scene.cast.actors().count()).expect("a cast is small");
    let pitch = ((across - 2 * edge) / (count - 1).max(1)).min(PITCH_MAX);

    let badge = Size {
        width: 2 * radius,
        height: 2 * radius,
    };

    let at = (0..).zip(scene.cast.actors()).map(|(nth, actor)| {
        let beside = (2 * nth + 1 - count) * pitch / 2;
        let (x, y) = turned(is_tall, radius + RIM - along / 2, beside);
        (actor, Area::around(point(x, y), badge))
    });
    let used = (2 * edge + (count - 1) * pitch).min(height);

    let arrangement = Arrangement {
        letters,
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

    let between = if is_tall {
        widest + 2 * value
    } else {
        highest + value * 5 / 2
    };
    let grid = Grid::of(&arrangement, history);
    let fits = (count == 1 || pitch >= between.max(badge.width + RIM))
        && grid.places(history).len() == history.moments.len();
    (fits, arrangement)
}

/// Converts coordinates along and across the lifelines to x and y, or back.
fn turned(is_down: bool, along: i32, across: i32) -> (i32, i32) {
    if is_down {
        (across, along)
    } else {
        (along, across)
    }
}

/// Estimates the width of a text, at 0.6em per character.
fn wide(words: &str, letter: i32) -> i32 {
    i32::try_from(words.chars().count()).unwrap_or(i32::MAX / 1000) * letter * 3 / 5
}

/// The values at an event, stacked, with their size.
struct Values<'a> {
    lines: Vec<&'a str>,
    width: i32,
    height: i32,
}

impl Values<'_> {
    fn of(mark: &Mark, letter: i32) -> Values<'_> {
        let lines: Vec<&str> = mark.holds.split(BETWEEN).collect();
        let count = i32::try_from(lines.len()).expect("an actor shows few values");
        let widths = lines.iter().map(|line| wide(line, letter));
        Values {
            width: widths.max().unwrap_or(0),
            height: letter + (count - 1) * line(letter),
            lines,
        }
    }

    /// Returns the extent along the lifeline.
    fn along(&self, is_down: bool) -> i32 {
        if is_down { self.height } else { self.width }
    }
}

/// Returns the distance between two stacked values.
fn line(letter: i32) -> i32 {
    letter * 6 / 5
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
            is_tall: is_down,
            letters,
            size,
            ..
        } = *arrangement;
        let letter = letters.value;
        let first = arrangement.at.values().next().expect("a cast has an actor");
        let (from, _) = turned(is_down, first.x, first.y);

        // Marks without a time hold the initial values, which need room before the first event.
        let begins = history
            .marks
            .iter()
            .filter(|mark| mark.at.is_none())
            .map(|mark| Values::of(mark, letter).along(is_down));
        let room = (begins.max().unwrap_or(0) + letter) / 2;

        let step = if is_down { letter * 5 / 2 } else { 3 * letter };
        let last = distances(history, letter, step, is_down).last().copied();
        let (length, _) = turned(is_down, size.width, size.height);
        Grid {
            is_down,
            from,
            start: from + first.width / 2 + room,
            end: length / 2 - RIM,
            letter,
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

        let room = end - start;
        // `begins[i]` is where the axis starts if moment `i` is the first one shown. Only if that
        // is moment 0 are the initial values shown too, which takes another step.
        let mut begins: Vec<i32> = distances.iter().map(|at| at - step).collect();
        begins[0] = -step;
        let first = begins
            .iter()
            .position(|begin| last - begin + step <= room)
            .unwrap_or(distances.len() - 1);

        let begin = begins[first];
        let length = self.told.max(STEPS_MIN * step).min(room);

        let mut places = BTreeMap::new();
        for (nth, (moment, at)) in history
            .moments
            .iter()
            .zip(&distances)
            .skip(first)
            .enumerate()
        {
            let late = step * LATE[(nth + 1) % LATE.len()] / 100;
            places.insert(*moment, start + (at - begin) * room / length + late);
        }
        places
    }
}

/// Returns the offset of each moment when they are packed as tightly as the labels on each lifeline
/// allow. Events of other actors may lie between two events of one actor.
fn distances(history: &History, letter: i32, step: i32, is_down: bool) -> Vec<i32> {
    let mut latest: BTreeMap<Actor, (i32, i32)> = BTreeMap::new();
    let mut place = -step;
    let mut places = Vec::new();
    let moments = history.moments.iter().copied().map(Some);

    for at in std::iter::once(None).chain(moments) {
        let here: Vec<(Actor, i32)> = history
            .marks
            .iter()
            .filter(|mark| mark.at == at && !mark.holds.is_empty())
            .map(|mark| (mark.actor, Values::of(mark, letter).along(is_down)))
            .collect();

        if at.is_some() {
            // The previous event may be shifted by up to a quarter of a step (`JITTER_PERCENT`).
            let needs = here.iter().filter_map(|(actor, length)| {
                let (before, other) = latest.get(actor)?;
                Some(before + (length + other + letter) / 2 + step / 4)
            });
            place = needs.fold(place + step, i32::max);
            places.push(place);
        }

        for (actor, length) in here {
            latest.insert(actor, (place, length));
        }
    }

    places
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
    let grid = Grid::of(arrangement, history);
    let Grid {
        from,
        start,
        end,
        letter,
        step,
        told,
        ..
    } = grid;

    // The player reads these attributes to draw on the same axis.
    let numbers = [from, start, end, letter, step, told].map(|number| number.to_string());
    let lines: Vec<String> = scene
        .cast
        .actors()
        .map(|actor| {
            let area = &arrangement.at[&actor];
            turned(grid.is_down, area.x, area.y).1.to_string()
        })
        .collect();

    let group = Group::new()
        .set("class", "history")
        .set("data-down", i32::from(grid.is_down))
        .set("data-grid", numbers.join(" "))
        .set("data-across", lines.join(" "));

    let seen = parts(scene, history, looks, arrangement)
        .into_iter()
        .filter(|part| part.time.contains(&history.now));
    seen.fold(group, |group, part| group.add(part.shape))
}

/// Draws all parts of the diagram in painting order, each with the time when it is visible.
pub fn parts(
    scene: &Scene,
    history: &History,
    looks: &Looks,
    arrangement: &Arrangement,
) -> Vec<Part> {
    let grid = Grid::of(arrangement, history);
    let places = grid.places(history);
    let mut lines = Lines {
        arrangement,
        history,
        grid,
        places,
        taken: Vec::new(),
    };

    let class = |actor: Actor| looks.of_actor(&scene.cast, actor).class;
    let mut parts = Vec::new();
    for actor in scene.cast.actors() {
        parts.extend(lines.line(actor));
    }

    // Values claim their space before the labels of messages, but are painted over the arrows.
    let marks: Vec<Part> = history
        .marks
        .iter()
        .filter_map(|mark| lines.mark(mark, class(mark.actor)))
        .collect();

    let mut words = Vec::new();
    for letter in &history.letters {
        parts.extend(lines.letter(letter, class(letter.from), &mut words));
    }

    parts.extend(marks);
    parts.extend(words);
    parts
}

impl Lines<'_> {
    fn across(&self, actor: Actor) -> i32 {
        let Area { x, y, .. } = self.arrangement.at[&actor];
        turned(self.grid.is_down, x, y).1
    }

    /// Returns the coordinate of a moment on the time axis. Dropped moments are at its start.
    fn along(&self, at: Option<u32>) -> i32 {
        at.and_then(|at| self.places.get(&at))
            .copied()
            .unwrap_or(self.grid.start)
    }

    fn point(&self, actor: Actor, along: i32) -> Point {
        let (x, y) = turned(self.grid.is_down, along, self.across(actor));
        point(x, y)
    }

    /// Whether a moment has not been dropped. `None` stands for the initial state.
    fn has_room(&self, at: Option<u32>) -> bool {
        match at {
            Some(at) => self.places.contains_key(&at),
            None => self.places.len() == self.history.moments.len(),
        }
    }

    /// Draws the lifeline of an actor, in one version for each crash or restart so far. It is
    /// dashed while the actor is down, with a cross where it crashes.
    fn line(&self, actor: Actor) -> Vec<Part> {
        let turns: Vec<(u32, bool)> = self
            .history
            .turns
            .iter()
            .filter(|(who, ..)| *who == actor)
            .map(|(_, at, is_up)| (*at, *is_up))
            .collect();

        let mut parts = Vec::new();
        for count in 0..=turns.len() {
            let since = count.checked_sub(1).map_or(0, |last| turns[last].0);
            let until = turns.get(count).map_or(u32::MAX, |(at, _)| *at);

            if since < until {
                parts.push(Part {
                    time: since..until,
                    shape: self.pieces(actor, &turns[..count]),
                });
            }
        }

        parts
    }

    /// Draws a lifeline after these transitions: times, and whether the actor is up afterwards.
    fn pieces(&self, actor: Actor, turns: &[(u32, bool)]) -> Group {
        let mut shape = Group::new();
        let mut from = self.grid.from;
        let mut is_up = true;
        for &(at, after) in turns {
            // An actor that is down from the start gets no cross.
            let to = if at == 0 {
                self.grid.from
            } else {
                self.along(Some(at))
            };
            shape = shape.add(self.piece(actor, from..to, is_up));
            if !after && at > 0 {
                shape = shape.add(cross(self.point(actor, to)));
            }
            (from, is_up) = (to, after);
        }
        shape.add(self.piece(actor, from..self.grid.end, is_up))
    }

    fn piece(&self, actor: Actor, along: Range<i32>, is_up: bool) -> Path {
        let way = path(self.point(actor, along.start), self.point(actor, along.end));
        let class = if is_up { "time" } else { "time gone" };
        Path::new().set("class", class).set("d", way)
    }

    /// Draws an event, and the values that it has changed on the side with fewer arrows.
    fn mark(&mut self, mark: &Mark, class: &str) -> Option<Part> {
        let Mark { actor, at, holds } = mark;
        if !self.has_room(*at) || (at.is_none() && holds.is_empty()) {
            return None;
        }

        // The sign says on which side most of its arrows begin or end.
        let mut aside = 0;

        for letter in self.history.letters.iter().filter(|_| at.is_some()) {
            let other = match (letter.from == *actor, letter.to == *actor) {
                (true, false) if letter.left == *at => letter.to,
                (false, true) if letter.arrives == *at => letter.from,
                _ => *actor,
            };
            aside += (self.across(other) - self.across(*actor)).signum();
        }

        let side = if aside < 0 { 1 } else { -1 };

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

        let place = if self.grid.is_down {
            point(x + side * (width / 2 + letter * 3 / 4), y)
        } else {
            point(x, y + side * (height + letter) / 2)
        };

        self.taken.push(Area::around(place, Size { width, height }));
        let top = place.y - (height - letter) / 2;

        for (nth, value) in (0..).zip(lines) {
            shape = shape.add(text(value, point(place.x, top + nth * line(letter))));
        }

        Some(Part {
            time: at.unwrap_or(0)..u32::MAX,
            shape,
        })
    }

    /// Draws the arrow of a message, which reaches only as far as its label while the message is in
    /// flight. The label is added to `labels`, to be painted last.
    fn letter(&mut self, letter: &Letter, class: &str, words: &mut Vec<Part>) -> Vec<Part> {
        let Letter {
            from,
            to,
            left,
            arrives,
            is_lost,
            ..
        } = letter;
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
        let middle = self.free(&letter.words, start, end);

        let (left, arrives) = (left.unwrap_or(0), arrives.unwrap_or(u32::MAX));
        let group = || Group::new().set("class", class);
        words.push(Part {
            time: left..u32::MAX,
            shape: group().add(text(&letter.words, middle)),
        });

        let way = Path::new()
            .set("class", "sent")
            .set("d", path(start, middle));
        let mut all = vec![Part {
            time: left..arrives,
            shape: group().add(way),
        }];

        if arrives < u32::MAX {
            let way = Path::new().set("d", path(start, end));
            let shape = if *is_lost {
                group().add(way.set("class", "sent lost")).add(cross(end))
            } else {
                group().add(way.set("class", "sent")).add(head(start, end))
            };
            all.push(Part {
                time: arrives..u32::MAX,
                shape,
            });
        }
        all
    }

    /// Finds the first position on an arrow where its label covers no other, and reserves it.
    fn free(&mut self, words: &str, start: Point, end: Point) -> Point {
        let size = Size {
            width: wide(words, self.grid.letter),
            height: self.grid.letter,
        };
        let place = |part: i32| {
            let x = start.x + (end.x - start.x) * part / 100;
            let y = start.y + (end.y - start.y) * part / 100;
            Area::around(point(x, y), size)
        };

        let air = size.height / AIR;
        let mut places = PARTS.into_iter().map(place);
        let free = places.find(|place| !self.taken.iter().any(|other| place.meets(*other, air)));
        let place = free.unwrap_or_else(|| place(PARTS[0]));
        self.taken.push(place);
        place.centre()
    }
}

fn text(words: &str, at: Point) -> Text {
    Text::new(words)
        .set("x", at.x)
        .set("y", at.y)
        .set("dy", ".35em")
}

fn path(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)
}

fn cross(at: Point) -> Path {
    let (left, top, arm) = (at.x - ARM, at.y - ARM, 2 * ARM);
    let way = format!("M{left} {top}l{arm} {arm}m0 -{arm}l-{arm} {arm}");
    Path::new().set("class", "cross").set("d", way)
}

/// Draws the head of an arrow, with its tip at the edge of the event's dot.
fn head(start: Point, end: Point) -> Path {
    let (x, y) = (f64::from(end.x - start.x), f64::from(end.y - start.y));
    let length = (x * x + y * y).sqrt().max(1.0);
    let (x, y) = (x / length, y / length);

    // Halves are rounded up, as in the player. `f64::round` rounds them away from zero.
    let round = |place: f64| (place + 0.5).floor() as i32;
    let corner = |back: f64, aside: f64| {
        let across = round(f64::from(end.x) - x * back + -y * aside);
        let down = round(f64::from(end.y) - y * back + x * aside);
        format!("{across} {down}")
    };

    let (long, wide) = HEAD;
    let tip = f64::from(DOT);
    let a = corner(tip, 0.0);
    let b = corner(tip + long, wide);
    let c = corner(tip + long, -wide);

    Path::new()
        .set("class", "head")
        .set("d", format!("M{a}L{b}L{c}z"))
}
