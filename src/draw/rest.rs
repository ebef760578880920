//! Chooses the positions at which messages in flight rest: each on its own line or just touching
//! it, as near as possible to its preferred position, covering nothing, and in the order of
//! sending.
//!
//! This is a local search: each message in turn takes its cheapest candidate position, given the
//! others, until nothing changes. `web/player/draw/rest.js` follows the same rule while a page
//! plays.

use crate::draw::area::{Area, Point, Size, point};
use crate::draw::arrangement::Arrangement;
use crate::draw::connection::CLEAR;
use crate::scene::cast::Actor;
use std::ops::Range;

/// The offsets from its line at which a message still touches it, in halves of its size.
const ASIDE: [(i32, i32); 5] = [(0, 0), (0, -1), (0, 1), (-1, 0), (1, 0)];
/// The scales to try for messages, in percent. A smaller one is used if more messages then fit.
const SCALES: [i32; 3] = [100, 85, 70];
/// The width and height of a message that shows only one letter, in percent of the font size.
const SHORT: i32 = 140;
/// The number of intervals between the candidate positions on a line.
const STEPS: i32 = 32;
/// The maximum number of passes of the local search.
const PASSES: usize = 6;
/// The distance that messages keep from each other and from the names of roles.
const AIR: i32 = 2;
/// The costs of covering another message, and of overtaking one on the same line.
const COVERS: f64 = 20.0;
const OVERTAKES: f64 = 20.0;
/// The cost of being nearer to another line than to its own, by more than the tolerance in units.
const STRAYS: f64 = 50.0;
const STRAYS_FROM: f64 = 2.0;

/// The corners of a line, including both ends.
pub type Line = Vec<Point>;

/// A message that needs a resting position.
#[derive(Debug)]
pub struct Message {
    /// The sender and the receiver.
    pub ends: (Actor, Actor),
    /// Its line, from the sender to the receiver.
    pub line: Line,
    /// The size of its pill.
    pub size: Size,
    /// The fraction of the free part of its line at which it would rest if it were alone.
    pub wish: f64,
    /// When it rests. It keeps away only from those that rest at the same time.
    pub time: Range<u32>,
}

/// The area in which messages are placed, with its obstacles.
#[derive(Debug)]
pub struct Space<'a> {
    /// Where the actors and the lines between them are.
    pub arrangement: &'a Arrangement,
    /// The bounding boxes of the actors.
    pub actors: Vec<Area>,
    /// The bounding boxes of the names of the roles.
    pub names: Vec<Area>,
    /// The bounds that messages stay within.
    pub frame: Area,
}

/// A resting position of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// The rectangle that it covers.
    pub area: Area,
    /// How far along its line it is, from 0 to 1.
    pub part: f64,
    /// The fractions between which the message can move along the line without covering anything.
    pub open: (f64, f64),
    /// Whether there is only room for the first letter of its text.
    pub is_short: bool,
    /// Its projection on the direction of the line, unnormalized, to order the messages on it.
    ahead: f64,
    /// The cost of this position, regardless of other messages.
    cost: f64,
}

impl Place {
    /// Returns `text`, or only its first letter if there is no room for more.
    pub fn label(&self, text: &str) -> String {
        let letters = text.chars();
        let count = if self.is_short { 1 } else { usize::MAX };
        letters.take(count).collect()
    }
}

/// Places messages, which are given in the order of sending. Also returns their scale in percent.
pub fn places(messages: &[Message], space: &Space<'_>) -> (Vec<Place>, i32) {
    let mut best: Option<(usize, Vec<Place>, i32)> = None;
    for scale in SCALES {
        let choices: Vec<_> = messages
            .iter()
            .map(|it| choices(it, space, scale))
            .collect();

        for is_reversed in [false, true] {
            let (faults, places) = placed(messages, &choices, is_reversed);
            if faults == 0 {
                return (places, scale);
            }

            if best.as_ref().is_none_or(|(least, ..)| faults < *least) {
                best = Some((faults, places, scale));
            }
        }
    }

    let (_, places, scale) = best.expect("there is a scale");
    (places, scale)
}

/// Moves each message to its cheapest position given the others, in the order of sending or the
/// reverse, until nothing changes. Also returns how many overlap, are out of order or are
/// abbreviated.
fn placed(messages: &[Message], choices: &[Vec<Place>], is_reversed: bool) -> (usize, Vec<Place>) {
    let mut places: Vec<Option<Place>> = vec![None; messages.len()];

    let mut faults = 0;
    for _ in 0..PASSES {
        let before = places.clone();
        faults = 0;

        for nth in 0..messages.len() {
            let one = if is_reversed {
                messages.len() - 1 - nth
            } else {
                nth
            };

            let choices = &choices[one];
            let mut least = f64::INFINITY;
            let mut best = choices[0];
            for place in choices {
                // Candidates are sorted, and other messages only add to the cost.
                if place.cost >= least {
                    break;
                }
                let cost = cost_among(messages, &places, one, place, least);
                if cost < least {
                    (least, best) = (cost, *place);
                }
            }

            faults += usize::from(least >= COVERS || best.is_short);
            places[one] = Some(best);
        }

        if places == before {
            break;
        }
    }
    (faults, places.into_iter().flatten().collect())
}

/// Returns all candidate positions of a message, cheapest first. It is abbreviated only if its full
/// size fits nowhere.
fn choices(message: &Message, space: &Space<'_>, scale: i32) -> Vec<Place> {
    let size = Size {
        width: message.size.width * scale / 100,
        height: message.size.height * scale / 100,
    };
    let short = space.arrangement.letters.name() * SHORT / 100;
    let short = Size {
        width: short,
        height: short,
    };

    for (size, is_short) in [(size, false), (short, true)] {
        let mut free = free_places(message, space, size, is_short);
        if !free.is_empty() {
            free.sort_by(|a, b| a.cost.total_cmp(&b.cost));
            return free;
        }
    }

    // Nothing fits anywhere.
    let area = Area::around(along(&message.line, 0.5), short);
    vec![Place {
        area,
        part: 0.5,
        open: (0.5, 0.5),
        is_short: true,
        ahead: 0.0,
        cost: COVERS,
    }]
}

/// Returns the positions on and beside the line of a message at which it covers no actor and no
/// name, each with its cost.
fn free_places(message: &Message, space: &Space<'_>, size: Size, is_short: bool) -> Vec<Place> {
    let parts = (0..=STEPS).map(|nth| f64::from(nth) / f64::from(STEPS));
    let points: Vec<(f64, Point)> = parts
        .map(|part| (part, along(&message.line, part)))
        .collect();

    let pieces = points.split(|(_, point)| !space.is_free(Area::around(*point, size)));
    let longest = pieces.max_by_key(|piece| piece.len()).unwrap_or_default();
    let open = match longest {
        [] => (0.5, 0.5),
        [(first, _), ..] => (*first, longest[longest.len() - 1].0),
    };

    let best = open.0 + (open.1 - open.0) * message.wish;

    let (from, to) = message.ends;
    let ends = (from.min(to), from.max(to));
    let others: Vec<&[Point]> = space
        .arrangement
        .connections
        .iter()
        .filter(|line| (line.from, line.to) != ends)
        .flat_map(|line| line.corners.windows(2))
        .collect();

    let own: Vec<&[Point]> = message.line.windows(2).collect();
    let (start, end) = (message.line[0], message.line[message.line.len() - 1]);

    let mut places = Vec::new();
    for (part, Point { x, y }) in points {
        for (right, down) in ASIDE {
            let place = point(x + right * size.width / 2, y + down * size.height / 2);
            let area = Area::around(place, size);
            if !space.is_free(area) {
                continue;
            }

            // It must be clear to which line the message belongs.
            let own = distance(&own, area);
            let other = distance(&others, area);
            let near = if other < own - STRAYS_FROM {
                STRAYS
            } else {
                (1.0 - other / f64::from(space.arrangement.letters.name())).max(0.0)
            };

            // Leaving the line costs as much as being off by three quarters of its length.
            let aside = 1.5 * f64::from(right.abs() + down.abs());
            let cost = 2.0 * (part - best).abs() + aside + near;
            let ahead =
                (area.x - start.x) * (end.x - start.x) + (area.y - start.y) * (end.y - start.y);
            places.push(Place {
                area,
                part,
                open,
                is_short,
                ahead: f64::from(ahead),
                cost,
            });
        }
    }
    places
}

impl Space<'_> {
    /// Whether a message with this rectangle is within the bounds and covers no actor or name.
    pub fn is_free(&self, area: Area) -> bool {
        let mut actors = self.actors.iter();
        let mut names = self.names.iter();
        self.frame.contains(area)
            && !actors.any(|actor| area.meets(*actor, CLEAR - 1))
            && !names.any(|name| area.meets(*name, AIR))
    }

    /// Returns the line from one actor to another, and whether the picture always shows it. Authors
    /// may leave out lines, and the loop of an actor that sends to itself is only shown while it
    /// does.
    pub fn line(&self, from: Actor, to: Actor, wide: i32) -> (Line, bool) {
        let ends = (from.min(to), from.max(to));
        let mut lines = self.arrangement.connections.iter();

        if let Some(line) = lines.find(|line| (line.from, line.to) == ends) {
            let mut corners = line.corners.clone();
            if from > to {
                corners.reverse();
            }
            return (corners, true);
        }

        let a = self.arrangement.body(from);
        let b = self.arrangement.body(to);
        if from == to {
            return (self.own_loop(a, wide), false);
        }
        (vec![a.centre(), b.centre()], false)
    }

    /// Routes the loop for messages from an actor to itself. It prefers the outer side, even if the
    /// loop is then only just long enough for the message.
    fn own_loop(&self, body: Area, wide: i32) -> Line {
        let letter = self.arrangement.letters.name();
        let outwards = if body.x < 0 { -1 } else { 1 };
        let least = CLEAR + wide / 2;

        // The candidates: a direction, the length of the loop, and the width that must be free at
        // its far end.
        let sides = [outwards, -outwards].into_iter().flat_map(|side| {
            [
                (point(side, 0), letter * 7 / 2, 5 * letter),
                (point(side, 0), least, wide),
                (point(0, side * -outwards), letter * 9 / 5, 5 * letter),
            ]
        });

        let loops: Vec<(Point, Point, Area)> = sides
            .map(|(side, long, needs)| {
                let x = body.x + side.x * body.width / 2;
                let y = body.y + side.y * body.height / 2;
                let far = Area {
                    x: x + side.x * long,
                    y: y + side.y * long,
                    width: needs,
                    height: 2 * letter,
                };
                (side, point(x, y), far)
            })
            .collect();
        let free = loops.iter().find(|(.., far)| self.is_free(*far));
        let (side, edge, far) = *free.unwrap_or(&loops[0]);

        let aside = |from: Point, sign: i32| {
            if side.y == 0 {
                point(from.x, from.y + sign * side.x * letter)
            } else {
                // Above or below an actor, it is beside the line to the next one.
                point(body.x + (2 + sign * side.y) * letter, from.y)
            }
        };
        let far = far.centre();
        vec![
            aside(edge, -1),
            aside(far, -1),
            aside(far, 1),
            aside(edge, 1),
        ]
    }
}

/// Returns the cost of `candidate` for the message at `index`, given where the others are. Stops
/// adding once it reaches `cutoff`.
fn cost_among(
    messages: &[Message],
    places: &[Option<Place>],
    one: usize,
    place: &Place,
    enough: f64,
) -> f64 {
    let Message { ends, time, .. } = &messages[one];
    let mut cost = place.cost;

    for (other, its) in places.iter().enumerate() {
        let Some(its) = its.as_ref().filter(|_| other != one && cost < enough) else {
            continue;
        };

        let message = &messages[other];

        let rests_then = time.start <= message.time.end && message.time.start <= time.end;
        if !rests_then {
            continue;
        }

        let (a, b) = (place.area, its.area);
        if a.meets(b, AIR) {
            // Larger overlaps cost up to three times as much, so that a crowd still spreads out.
            let across = (a.width + b.width) / 2 + AIR - (a.x - b.x).abs();
            let down = (a.height + b.height) / 2 + AIR - (a.y - b.y).abs();
            let part = |of: i32, all: i32| (f64::from(of) / f64::from(all)).min(1.0);
            cost += COVERS * (1.0 + 2.0 * part(across, a.width) * part(down, a.height));
        }

        let overtakes = if other < one {
            its.ahead <= place.ahead
        } else {
            its.ahead >= place.ahead
        };
        if message.ends == *ends && overtakes {
            cost += OVERTAKES;
        }
    }
    cost
}

/// Returns the point at a fraction (0 to 1) of the length of a line.
pub fn along(line: &[Point], part: f64) -> Point {
    let mut left = part * length(line);

    for ends in line.windows(2) {
        let long = length(ends);
        if left <= long && long > 0.0 {
            let on =
                |from: i32, to: i32| from + (f64::from(to - from) * left / long).round() as i32;
            return point(on(ends[0].x, ends[1].x), on(ends[0].y, ends[1].y));
        }
        left -= long;
    }

    line[line.len() - 1]
}

fn length(line: &[Point]) -> f64 {
    line.windows(2)
        .map(|ends| {
            let right = f64::from(ends[1].x - ends[0].x);
            let down = f64::from(ends[1].y - ends[0].y);
            (right * right + down * down).sqrt()
        })
        .sum()
}

/// Returns the start of a line, up to a fraction (0 to 1) of its length.
pub fn until(line: &[Point], part: f64) -> Line {
    let mut way = Vec::new();

    for (nth, corner) in line.iter().enumerate() {
        if length(&line[..=nth]) >= part * length(line) {
            break;
        }
        way.push(*corner);
    }

    way.push(along(line, part));
    way
}

/// Returns the distance from the centre of `rect` to the nearest of these segments.
fn distance(pieces: &[&[Point]], area: Area) -> f64 {
    let squares = pieces.iter().map(|ends| {
        let dx = f64::from(ends[1].x - ends[0].x);
        let dy = f64::from(ends[1].y - ends[0].y);
        let right = f64::from(area.x - ends[0].x);
        let down = f64::from(area.y - ends[0].y);

        // Projects the centre onto the segment. `max` guards against a segment of length 0.
        let part = (right * dx + down * dy) / (dx * dx + dy * dy).max(1.0);
        let part = part.clamp(0.0, 1.0);
        let (right, down) = (right - dx * part, down - dy * part);
        right * right + down * down
    });
    squares.fold(f64::MAX, f64::min).sqrt()
}
