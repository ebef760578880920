//! Chooses the positions at which messages in flight rest: each on its own line or just touching
//! it, as near as possible to its preferred position, covering nothing, and in the order of
//! sending.
//!
//! This is a local search: each message in turn takes its cheapest candidate position, given the
//! others, until nothing changes. `web/player/draw/message_placement.js` follows the same rule
//! while a page plays, and may also move a message between a shape and its values.

use crate::draw::arrangement::Arrangement;
use crate::draw::connection::{CLEARANCE, bow, cut_corners};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::scene::cast::Actor;
use crate::scene::picture::flight::Flight;
use std::ops::Range;

/// The offsets from its line at which a message still touches it, in halves of its size.
const SIDE_OFFSETS: [(i32, i32); 5] = [(0, 0), (0, -1), (0, 1), (-1, 0), (1, 0)];
/// The scales to try for messages, in percent. A smaller one is used if more messages then fit.
const SCALES: [i32; 3] = [100, 85, 70];
/// The width and height of a message that shows only one letter, in percent of the font size.
const ABBREVIATED_SIZE: i32 = 140;
/// The number of intervals between the candidate positions on a line.
const SAMPLES_PER_LINE: i32 = 32;
/// The maximum number of passes of the local search.
const PASSES_MAX: usize = 6;
/// The distance that messages keep from each other and from the names of roles.
const MESSAGE_GAP: i32 = 2;
/// The costs of covering another message, and of overtaking one on the same line.
const OVERLAP_COST: f64 = 20.0;
const OVERTAKE_COST: f64 = 20.0;
/// The cost of being nearer to another line than to its own, by more than the tolerance in units.
const STRAY_COST: f64 = 50.0;
const STRAY_TOLERANCE: f64 = 2.0;

/// The corners of a line, including both ends.
pub type Polyline = Vec<Point>;

/// A message that needs a resting position.
#[derive(Debug)]
pub struct MessageToPlace {
    /// The sender and the receiver.
    pub ends: (Actor, Actor),
    /// Its line, from the sender to the receiver.
    pub line: Polyline,
    /// The size of its pill.
    pub size: Size,
    /// The fraction of the free part of its line at which it would rest if it were alone.
    pub preferred_fraction: f64,
    /// When it rests. It keeps away only from those that rest at the same time.
    pub time: Range<u32>,
}

/// How far a message keeps to the left of its route, at its ends and in its middle, in percent of
/// its font size.
const BOW_BETWEEN_PEERS: [i32; 2] = [28, 100];
const BOW_OF_ARC: [i32; 2] = [32, 80];
const BOW_BETWEEN_SINGLES: [i32; 2] = [60, 120];
const BOW_OF_REPLY: [i32; 2] = [70, 70];
/// The same for a reply that curves. It keeps to the side of its sender, so that the replies of
/// several end side by side.
const SHIFT_OF_REPLY: i32 = 90;

/// The area in which messages are placed, with its obstacles.
#[derive(Clone, Debug)]
pub struct PlacementArea<'a> {
    /// Where the actors and the lines between them are.
    pub arrangement: &'a Arrangement,
    /// The areas that actors occupy.
    pub actors: Vec<Rect>,
    /// The bounding boxes of the names of the roles.
    pub names: Vec<Rect>,
    /// The bounds that messages stay within.
    pub bounds: Rect,
}

/// A resting position of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Placement {
    /// The rectangle that it covers.
    pub rect: Rect,
    /// How far along its line it is, from 0 to 1.
    pub fraction: f64,
    /// The fractions between which the message can move along the line without covering anything.
    pub free_range: (f64, f64),
    /// Whether there is only room for the first letter of its text.
    pub is_abbreviated: bool,
    /// Its projection on the direction of the line, unnormalized, to order the messages on it.
    progress: f64,
    /// The cost of this position, regardless of other messages.
    cost: f64,
}

impl Placement {
    /// Returns `text`, or only its first letter if there is no room for more.
    pub fn abbreviate_if_needed(&self, text: &str) -> String {
        let chars = text.chars();
        let count = if self.is_abbreviated { 1 } else { usize::MAX };
        chars.take(count).collect()
    }
}

/// Places messages, which are given in the order of sending. Also returns their scale in percent.
pub fn place_messages(
    messages: &[MessageToPlace],
    space: &PlacementArea<'_>,
) -> (Vec<Placement>, i32) {
    let mut best: Option<(usize, Vec<Placement>, i32)> = None;
    for scale in SCALES {
        let choices: Vec<_> = messages
            .iter()
            .map(|message| candidate_placements(message, space, scale))
            .collect();

        // The messages that choose first take the best positions, and may leave none for the
        // others. The reverse order can get out of such a local minimum.
        for is_reversed in [false, true] {
            let (n_misfits, placements) = optimize_placements(messages, &choices, is_reversed);
            if n_misfits == 0 {
                return (placements, scale);
            }

            if best.as_ref().is_none_or(|(fewest, ..)| n_misfits < *fewest) {
                best = Some((n_misfits, placements, scale));
            }
        }
    }

    let (_, placements, scale) = best.expect("there is a scale");
    (placements, scale)
}

/// Moves each message to its cheapest position given the others, in the order of sending or the
/// reverse, until nothing changes. Also returns how many overlap, are out of order or are
/// abbreviated.
fn optimize_placements(
    messages: &[MessageToPlace],
    candidates: &[Vec<Placement>],
    is_reversed: bool,
) -> (usize, Vec<Placement>) {
    let mut placements: Vec<Option<Placement>> = vec![None; messages.len()];

    let mut n_misfits = 0;
    for _ in 0..PASSES_MAX {
        let before = placements.clone();
        n_misfits = 0;

        for turn in 0..messages.len() {
            let index = if is_reversed {
                messages.len() - 1 - turn
            } else {
                turn
            };

            let candidates = &candidates[index];
            let mut best_cost = f64::INFINITY;
            let mut best = candidates[0];
            for candidate in candidates {
                // Candidates are sorted, and other messages only add to the cost.
                if candidate.cost >= best_cost {
                    break;
                }
                let cost =
                    placement_cost_given_others(messages, &placements, index, candidate, best_cost);
                if cost < best_cost {
                    (best_cost, best) = (cost, *candidate);
                }
            }

            n_misfits += usize::from(best_cost >= OVERLAP_COST || best.is_abbreviated);
            placements[index] = Some(best);
        }

        if placements == before {
            break;
        }
    }
    (n_misfits, placements.into_iter().flatten().collect())
}

/// Returns all candidate positions of a message, cheapest first. It is abbreviated only if its full
/// size fits nowhere.
fn candidate_placements(
    message: &MessageToPlace,
    space: &PlacementArea<'_>,
    scale_percent: i32,
) -> Vec<Placement> {
    let size = Size {
        width: message.size.width * scale_percent / 100,
        height: message.size.height * scale_percent / 100,
    };
    let abbreviated = space.arrangement.font.label_font_size() * ABBREVIATED_SIZE / 100;
    let abbreviated = Size {
        width: abbreviated,
        height: abbreviated,
    };

    for (size, is_abbreviated) in [(size, false), (abbreviated, true)] {
        let mut free = unobstructed_placements(message, space, size, is_abbreviated);
        if !free.is_empty() {
            free.sort_by(|a, b| a.cost.total_cmp(&b.cost));
            return free;
        }
    }

    // Nothing fits anywhere, so it rests in the middle of its line, at the cost of an overlap.
    let area = Rect::from_centre(point_at_fraction(&message.line, 0.5), abbreviated);
    vec![Placement {
        rect: area,
        fraction: 0.5,
        free_range: (0.5, 0.5),
        is_abbreviated: true,
        progress: 0.0,
        cost: OVERLAP_COST,
    }]
}

/// Returns the positions on and beside the line of a message at which it covers no actor and no
/// name, each with its cost.
fn unobstructed_placements(
    message: &MessageToPlace,
    space: &PlacementArea<'_>,
    size: Size,
    is_abbreviated: bool,
) -> Vec<Placement> {
    let fractions =
        (0..=SAMPLES_PER_LINE).map(|index| f64::from(index) / f64::from(SAMPLES_PER_LINE));
    let points: Vec<(f64, Point)> = fractions
        .map(|fraction| (fraction, point_at_fraction(&message.line, fraction)))
        .collect();

    // The preferred position is measured on the longest stretch of the line where the message
    // covers nothing.
    let pieces = points.split(|(_, point)| !space.is_unobstructed(Rect::from_centre(*point, size)));
    let longest = pieces.max_by_key(|piece| piece.len()).unwrap_or_default();
    let free_range = match longest {
        [] => (0.5, 0.5),
        [(first, _), ..] => (*first, longest[longest.len() - 1].0),
    };

    let preferred = free_range.0 + (free_range.1 - free_range.0) * message.preferred_fraction;

    // A connection is stored once for both directions, with the smaller actor first.
    let (from, to) = message.ends;
    let ends = (from.min(to), from.max(to));
    let others: Vec<&[Point]> = space
        .arrangement
        .connections
        .iter()
        .filter(|line| line.is_drawn && (line.from, line.to) != ends)
        .flat_map(|line| line.corners.windows(2))
        .collect();

    let own: Vec<&[Point]> = message.line.windows(2).collect();
    let (start, end) = (message.line[0], message.line[message.line.len() - 1]);

    let mut placements = Vec::new();
    for (fraction, Point { x, y }) in points {
        for (right, down) in SIDE_OFFSETS {
            let centre = point(x + right * size.width / 2, y + down * size.height / 2);
            let area = Rect::from_centre(centre, size);
            if !space.is_unobstructed(area) {
                continue;
            }

            // It must be clear to which line the message belongs. Another line within one font size
            // of its centre costs up to 1, and one that is nearer than its own costs more than an
            // overlap.
            let own = distance_from_centre_to_segments(&own, area);
            let other = distance_from_centre_to_segments(&others, area);
            let ambiguity = if other < own - STRAY_TOLERANCE {
                STRAY_COST
            } else {
                (1.0 - other / f64::from(space.arrangement.font.label_font_size())).max(0.0)
            };

            // Leaving the line costs as much as being off by three quarters of its length.
            let aside = 1.5 * f64::from(right.abs() + down.abs());
            let cost = 2.0 * (fraction - preferred).abs() + aside + ambiguity;
            let progress =
                (area.x - start.x) * (end.x - start.x) + (area.y - start.y) * (end.y - start.y);
            placements.push(Placement {
                rect: area,
                fraction,
                free_range,
                is_abbreviated,
                progress: f64::from(progress),
                cost,
            });
        }
    }
    placements
}

impl PlacementArea<'_> {
    /// Whether a message with this rectangle is within the bounds and covers no actor or name.
    pub fn is_unobstructed(&self, rect: Rect) -> bool {
        let mut actors = self.actors.iter();
        let mut names = self.names.iter();
        self.bounds.contains(rect)
            && !actors.any(|actor| rect.overlaps(*actor, CLEARANCE - 1))
            && !names.any(|name| rect.overlaps(*name, MESSAGE_GAP))
    }

    /// Returns the line that a message follows from one actor to another.
    pub fn course(&self, from: Actor, to: Actor, message_width: i32) -> Polyline {
        self.follow_route([from, to], message_width, true)
    }

    /// The same in a picture with only these messages. A lone one between peers is straight.
    pub fn course_among(&self, one: &Flight, all: &[Flight], message_width: i32) -> Polyline {
        let Flight { from, to, .. } = *one;
        let may_bow = from.role != to.role || all.iter().any(|it| (it.to, it.from) == (from, to));
        self.follow_route([from, to], message_width, may_bow)
    }

    fn follow_route(&self, [from, to]: [Actor; 2], message_width: i32, may_bow: bool) -> Polyline {
        let arrangement = self.arrangement;
        let ends = (from.min(to), from.max(to));
        let route = (arrangement.connections.iter()).find(|it| (it.from, it.to) == ends);
        let [a, b] = [from, to].map(|it| arrangement.actor_rect_without_bubble(it));

        let mut corners = route.map_or(vec![a.centre(), b.centre()], |it| it.corners.clone());
        if route.is_some() && from > to {
            corners.reverse();
        }
        if from == to {
            corners = cut_corners(&self.route_self_loop(a, message_width));
        } else if may_bow && route.is_some_and(|it| !it.is_drawn) {
            // A request and its reply bow apart. If one may be part of a broadcast, only the way
            // back bends, so that the copies fan out evenly.
            let has_peer = |it: Actor| {
                arrangement
                    .actor_rects
                    .contains_key(&Actor { number: 2, ..it })
            };
            let fans_out = from.role != to.role && (has_peer(from) || has_peer(to));
            if !fans_out || from > to {
                let [ahead, chord] = [1, corners.len() - 1].map(|it| corners[it].minus(corners[0]));
                let turn = (ahead.x * chord.y - ahead.y * chord.x).signum();
                let percents = match fans_out {
                    true if turn != 0 => [turn * SHIFT_OF_REPLY; 2],
                    true => BOW_OF_REPLY,
                    false if from.role == to.role && corners.len() > 2 => BOW_OF_ARC,
                    false if from.role == to.role => BOW_BETWEEN_PEERS,
                    false => BOW_BETWEEN_SINGLES,
                };
                let letter = arrangement.font.label_font_size();
                corners = bow(&corners, percents.map(|it| it * letter / 100));
            }
        }
        cut_corners(&corners)
    }

    /// Routes the loop for messages from an actor to itself. It prefers the outer side, even if the
    /// loop is then only just long enough for the message.
    fn route_self_loop(&self, body: Rect, message_width: i32) -> Polyline {
        let font_size = self.arrangement.font.label_font_size();
        let outwards = if body.x < 0 { -1 } else { 1 };
        let length_min = CLEARANCE + message_width / 2;

        // The candidates: a direction, the length of the loop, and the width that must be free at
        // its far end. For each side, they are a loop of 3.5em, the shortest that keeps the message
        // off the card, and one of 1.8em above the actor (outer side) or below it (inner side).
        let sides = [outwards, -outwards].into_iter().flat_map(|side| {
            [
                (point(side, 0), font_size * 7 / 2, 5 * font_size),
                (point(side, 0), length_min, message_width),
                (point(0, side * -outwards), font_size * 9 / 5, 5 * font_size),
            ]
        });

        let loops: Vec<(Point, Point, Rect)> = sides
            .map(|(side, loop_length, free_width)| {
                let x = body.x + side.x * body.width / 2;
                let y = body.y + side.y * body.height / 2;
                let far = Rect {
                    x: x + side.x * loop_length,
                    y: y + side.y * loop_length,
                    width: free_width,
                    height: 2 * font_size,
                };
                (side, point(x, y), far)
            })
            .collect();
        let free = loops.iter().find(|(.., far)| self.is_unobstructed(*far));
        let (side, edge, far) = *free.unwrap_or(&loops[0]);

        let shifted = |from: Point, sign: i32| {
            if side.y == 0 {
                point(from.x, from.y + sign * side.x * font_size)
            } else {
                // Above or below an actor, it is beside the line to the next one.
                point(body.x + (2 + sign * side.y) * font_size, from.y)
            }
        };
        let far = far.centre();
        vec![
            shifted(edge, -1),
            shifted(far, -1),
            shifted(far, 1),
            shifted(edge, 1),
        ]
    }
}

/// Returns the cost of `candidate` for the message at `index`, given where the others are. Stops
/// adding once it reaches `cutoff`.
fn placement_cost_given_others(
    messages: &[MessageToPlace],
    placements: &[Option<Placement>],
    index: usize,
    candidate: &Placement,
    cutoff: f64,
) -> f64 {
    let MessageToPlace { ends, time, .. } = &messages[index];
    let mut cost = candidate.cost;

    for (other, theirs) in placements.iter().enumerate() {
        let Some(theirs) = theirs.as_ref().filter(|_| other != index && cost < cutoff) else {
            continue;
        };

        let message = &messages[other];

        // The ends count too: in a still picture, every message has the empty interval `0..0`.
        let rests_then = time.start <= message.time.end && message.time.start <= time.end;
        if !rests_then {
            continue;
        }

        let (a, b) = (candidate.rect, theirs.rect);
        if a.overlaps(b, MESSAGE_GAP) {
            // Larger overlaps cost up to three times as much, so that a crowd still spreads out.
            let across = (a.width + b.width) / 2 + MESSAGE_GAP - (a.x - b.x).abs();
            let down = (a.height + b.height) / 2 + MESSAGE_GAP - (a.y - b.y).abs();
            let ratio = |overlap: i32, whole: i32| (f64::from(overlap) / f64::from(whole)).min(1.0);
            cost += OVERLAP_COST * (1.0 + 2.0 * ratio(across, a.width) * ratio(down, a.height));
        }

        // Messages are in the order of sending, so an earlier one must be further along the line.
        let overtakes = if other < index {
            theirs.progress <= candidate.progress
        } else {
            theirs.progress >= candidate.progress
        };
        if message.ends == *ends && overtakes {
            cost += OVERTAKE_COST;
        }
    }
    cost
}

/// Returns the point at a fraction (0 to 1) of the length of a line.
pub fn point_at_fraction(line: &[Point], fraction: f64) -> Point {
    let mut remaining = fraction * polyline_length(line);

    for ends in line.windows(2) {
        let segment_length = polyline_length(ends);
        if remaining <= segment_length && segment_length > 0.0 {
            let interpolate = |from: i32, to: i32| {
                from + (f64::from(to - from) * remaining / segment_length).round() as i32
            };
            return point(
                interpolate(ends[0].x, ends[1].x),
                interpolate(ends[0].y, ends[1].y),
            );
        }
        remaining -= segment_length;
    }

    line[line.len() - 1]
}

/// Returns the length of a line.
pub fn polyline_length(line: &[Point]) -> f64 {
    line.windows(2)
        .map(|ends| {
            let right = f64::from(ends[1].x - ends[0].x);
            let down = f64::from(ends[1].y - ends[0].y);
            (right * right + down * down).sqrt()
        })
        .sum()
}

/// Returns the start of a line, up to a fraction (0 to 1) of its length.
pub fn truncate_polyline(line: &[Point], fraction: f64) -> Polyline {
    let mut corners = Vec::new();

    for (index, corner) in line.iter().enumerate() {
        if polyline_length(&line[..=index]) >= fraction * polyline_length(line) {
            break;
        }
        corners.push(*corner);
    }

    corners.push(point_at_fraction(line, fraction));
    corners
}

/// Returns the distance from the centre of `rect` to the nearest of these segments.
fn distance_from_centre_to_segments(segments: &[&[Point]], rect: Rect) -> f64 {
    let squares = segments.iter().map(|ends| {
        let dx = f64::from(ends[1].x - ends[0].x);
        let dy = f64::from(ends[1].y - ends[0].y);
        let right = f64::from(rect.x - ends[0].x);
        let down = f64::from(rect.y - ends[0].y);

        // Projects the centre onto the segment. `max` guards against a segment of length 0.
        let fraction = (right * dx + down * dy) / (dx * dx + dy * dy).max(1.0);
        let fraction = fraction.clamp(0.0, 1.0);
        let (right, down) = (right - dx * fraction, down - dy * fraction);
        right * right + down * down
    });
    squares.fold(f64::MAX, f64::min).sqrt()
}
