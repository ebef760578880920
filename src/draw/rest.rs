//! Chooses where messages rest: each on its own line or just touching it, as near as possible
//! to where it would rest alone, covering nothing, and in the order of sending.
//!
//! All places are chosen together. `web/player/draw/rest.js` follows the same rule while a page
//! plays.

use crate::draw::area::{Area, Point, Size, point};
use crate::draw::arrangement::Arrangement;
use crate::draw::connection::CLEAR;
use crate::scene::cast::Actor;
use std::ops::Range;

/// How far a message may rest beside its line, which it still touches, in halves of its size.
const ASIDE: [(i32, i32); 5] = [(0, 0), (0, -1), (0, 1), (-1, 0), (1, 0)];
/// The sizes of messages, in hundredths. A smaller one is used if more of them then have room.
const SCALES: [i32; 3] = [100, 85, 70];
/// The width and height of a message with a single letter, in hundredths of the font size.
const SHORT: i32 = 140;
/// The number of steps from one end of a line to the other.
const STEPS: i32 = 32;
/// The maximum number of times that every message looks for a better place.
const PASSES: usize = 6;
/// The distances that messages keep from each other and from the names of roles.
const AIR: i32 = 2;
/// What it costs to cover another message, and to overtake one.
const COVERS: f64 = 20.0;
const OVERTAKES: f64 = 20.0;
/// What it costs to be nearer to another line, and by how many units that counts.
const STRAYS: f64 = 50.0;
const STRAYS_FROM: f64 = 2.0;

/// The corners of a line, including both ends.
pub type Line = Vec<Point>;

/// A message that rests on its way.
#[derive(Debug)]
pub struct Message {
    /// The sender and the receiver.
    pub ends: (Actor, Actor),
    /// Its line, from the sender to the receiver.
    pub line: Line,
    /// The size of its pill.
    pub size: Size,
    /// The part of its way after which it would rest if it were alone.
    pub wish: f64,
    /// When it rests. It keeps away only from those that rest at the same time.
    pub time: Range<u32>,
}

/// The space between actors.
#[derive(Debug)]
pub struct Space<'a> {
    /// Where the actors and the lines between them are.
    pub arrangement: &'a Arrangement,
    /// The areas of the actors …
    pub actors: Vec<Area>,
    /// … and of the names of the roles.
    pub names: Vec<Area>,
    /// The picture, which messages do not leave.
    pub frame: Area,
}

/// Where a message rests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// The area that it covers.
    pub area: Area,
    /// How far along its line, from 0 to 1, and the ends of the part where it covers nothing.
    pub part: f64,
    pub open: (f64, f64),
    /// Whether there is only room for the first letter of its text.
    pub is_short: bool,
    /// How far it has come, for the order on a line.
    ahead: f64,
    cost: f64,
}

impl Place {
    /// The part of a text for which there is room.
    pub fn label(&self, text: &str) -> String {
        let letters = text.chars();
        let count = if self.is_short { 1 } else { usize::MAX };
        letters.take(count).collect()
    }
}

/// The places of messages, which are given in the order of sending, and their scale in hundredths.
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

/// Gives each message the best place beside the others, in the order of sending or the reverse,
/// again and again until none finds a better one. Also returns how many have no room.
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
                // They are sorted, so all others cost at least as much.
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

/// All places where a message could rest, the best first.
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

/// The places on the way of a message, and beside it, at which it covers no actor and no name.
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

            // It must be clear to which line it belongs.
            let own = distance(&own, area);
            let other = distance(&others, area);
            let near = if other < own - STRAYS_FROM {
                STRAYS
            } else {
                (1.0 - other / f64::from(space.arrangement.letters.name())).max(0.0)
            };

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
    /// Whether a message covers nothing here.
    pub fn is_free(&self, area: Area) -> bool {
        let mut actors = self.actors.iter();
        let mut names = self.names.iter();
        self.frame.contains(area)
            && !actors.any(|actor| area.meets(*actor, CLEAR - 1))
            && !names.any(|name| area.meets(*name, AIR))
    }

    /// The line from one actor to another for a message of this width, and whether the picture
    /// always shows it. Authors may leave out lines, and the loop of an actor that sends to itself
    /// is only shown while it does.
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

    /// A loop beside an actor, on the outer side if there is room, even if it is only long enough
    /// for a message of this width.
    fn own_loop(&self, body: Area, wide: i32) -> Line {
        let letter = self.arrangement.letters.name();
        let outwards = if body.x < 0 { -1 } else { 1 };
        let least = CLEAR + wide / 2;

        // The direction, how far it goes, and the width that must be free there.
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

/// What it costs if a message rests here while the others rest at their places. Stops counting at
/// `enough`.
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

/// The point after this part of a line, from 0 to 1.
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

/// The first part of a line, up to this point.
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

/// How far the middle of an area is from the nearest of these straight pieces of lines.
fn distance(pieces: &[&[Point]], area: Area) -> f64 {
    let squares = pieces.iter().map(|ends| {
        let dx = f64::from(ends[1].x - ends[0].x);
        let dy = f64::from(ends[1].y - ends[0].y);
        let right = f64::from(area.x - ends[0].x);
        let down = f64::from(area.y - ends[0].y);

        // The nearest point of this piece, from one end to the other.
        let part = (right * dx + down * dy) / (dx * dx + dy * dy).max(1.0);
        let part = part.clamp(0.0, 1.0);
        let (right, down) = (right - dx * part, down - dy * part);
        right * right + down * down
    });
    squares.fold(f64::MAX, f64::min).sqrt()
}
