//! Leads a wire around the actors that its usual route would pass through.
//!
//! Each actor has an *outline*, which runs along the middle of the gaps to its neighbours. A short
//! way around rectangles bends only at their corners, so a detour is a path through the corners of
//! these outlines: an A* search in their visibility graph.

use crate::geometry::connection::{round_corners, smooth};
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Point, Rect, Side, point};
use crate::number::Percent;
use scene::cast::Actor;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The least distance from an actor to its outline, in units.
const MARGIN_MIN: i32 = 3;
/// How far a wire may be inside an outline through rounding, in units.
const TOLERANCE: i32 = 2;
/// The weight of the remaining distance, in percent. Above 100, the search accepts a slightly
/// longer way, and ends much sooner in a large cast.
const ESTIMATE_WEIGHT: Percent = Percent(110);

// These costs are lengths, in multiples of the font size.
const BEND_COST: i32 = 1;
/// For a segment that passes between an actor and its outline.
const GRAZE_COST: i32 = 4;
/// For a bend so near to an end that it leaves no room for an arrowhead.
const STUB_COST: i32 = 4;
/// For a bend outside the picture.
const OUTSIDE_COST: i32 = 30;

/// The visible actors of a picture.
pub(super) struct Obstacles {
    items: Vec<Obstacle>,
    bounds: Rect,
    font_size: i32,
}

struct Obstacle {
    actor: Actor,
    body: Rect,
    outline: Rect,
}

impl Obstacles {
    /// Finds the outlines of some actors, in a picture with these bounds.
    pub fn new(bodies: &[(Actor, Rect)], bounds: Rect, font_size: i32) -> Obstacles {
        let mut items = Vec::new();
        for &(actor, body) in bodies {
            let margin = |side| measure_margin(body, side, bodies, bounds, font_size);
            let left = body.left() - margin(Side::Left);
            let top = body.top() - margin(Side::Above);
            let right = body.right() + margin(Side::Right);
            let bottom = body.bottom() + margin(Side::Below);
            items.push(Obstacle {
                actor,
                body,
                outline: Rect::from_corners(point(left, top), point(right, bottom)),
            });
        }
        Obstacles {
            items,
            bounds,
            font_size,
        }
    }

    /// Returns whether the curve of a route touches anybody but the actors at its ends.
    pub fn block(&self, corners: &[Point], ends: [Actor; 2]) -> bool {
        let area = polyline::bounds(corners);
        let mut curve = None;
        self.items
            .iter()
            .filter(|item| !ends.contains(&item.actor) && item.body.overlaps(area, 1))
            .any(|item| {
                let curve = curve.get_or_insert_with(|| smooth(corners.to_vec()));
                polyline::crosses(curve, item.body)
            })
    }

    /// Returns whether a line touches any actor.
    pub fn block_all(&self, line: &[Point]) -> bool {
        let mut items = self.items.iter();
        items.any(|item| polyline::crosses(line, item.body))
    }

    /// Returns a way from a point in one actor to a point in another, with sharp corners.
    pub fn find_way(&self, ends: [Actor; 2], start: Point, goal: Point) -> Option<Polyline> {
        let mut nodes = vec![start, goal];
        let others = self.items.iter().filter(|item| !ends.contains(&item.actor));
        for Obstacle { outline, .. } in others {
            for x in [outline.left(), outline.right()] {
                nodes.extend([point(x, outline.top()), point(x, outline.bottom())]);
            }
        }

        let mut costs = vec![i32::MAX; nodes.len()];
        let mut previous = vec![None; nodes.len()];
        let mut is_done = vec![false; nodes.len()];
        let mut queue = BinaryHeap::from([(Reverse(0), 0)]);
        costs[0] = 0;
        while let Some((_, node)) = queue.pop() {
            if node == 1 {
                let backwards = std::iter::successors(Some(node), |node| previous[*node]);
                let mut way: Polyline = backwards.map(|node| nodes[node]).collect();
                way.reverse();
                return Some(way);
            }
            if std::mem::replace(&mut is_done[node], true) {
                continue;
            }

            for next in (0..nodes.len()).filter(|next| !is_done[*next]) {
                let segment = [nodes[node], nodes[next]];
                let least = costs[node] + nodes[node].distance_to(nodes[next]);
                let owners = [
                    (node == 0).then_some(ends[0]),
                    (next == 1).then_some(ends[1]),
                ];
                if least + BEND_COST * self.font_size < costs[next]
                    && let Some(extra) = self.extra_cost(segment, owners)
                    && least + extra < costs[next]
                {
                    costs[next] = least + extra;
                    previous[next] = Some(node);
                    let estimate = ESTIMATE_WEIGHT.of(nodes[next].distance_to(goal));
                    queue.push((Reverse(costs[next] + estimate), next));
                }
            }
        }
        None
    }

    /// Rounds the corners of a way as far as the actors beside it allow.
    pub fn round(&self, way: &[Point], ends: [Actor; 2]) -> Polyline {
        let mut reach = self.font_size;
        loop {
            let rounded = round_corners(way, reach);
            if reach == 0 || !self.block(&rounded, ends) {
                return rounded;
            }
            reach /= 2;
        }
    }

    /// Returns what a segment costs besides its length, or `None` if an actor is in its way.
    /// `owners` are the actors in which it begins and ends.
    fn extra_cost(&self, segment: [Point; 2], owners: [Option<Actor>; 2]) -> Option<i32> {
        let mut cost = BEND_COST;
        for item in &self.items {
            if let Some(end) = owners.iter().position(|owner| *owner == Some(item.actor)) {
                if item.body.gap_to(Rect::from_point(segment[1 - end])) < self.font_size {
                    cost += STUB_COST;
                }
            } else if polyline::crosses(&segment, item.outline) {
                if polyline::crosses(&segment, item.body.grown(1)) {
                    return None;
                }
                if polyline::crosses(&segment, item.outline.grown(-TOLERANCE)) {
                    cost += GRAZE_COST;
                }
            }
        }
        if owners[1].is_none() && !self.bounds.contains(Rect::from_point(segment[1])) {
            cost += OUTSIDE_COST;
        }
        Some(cost * self.font_size)
    }
}

/// Returns the distance from one side of an actor to its outline, which is at most `widest`.
fn measure_margin(
    body: Rect,
    side: Side,
    bodies: &[(Actor, Rect)],
    bounds: Rect,
    widest: i32,
) -> i32 {
    let middle = body.project(side, body.centre());
    let to_edge = middle.distance_to(bounds.project(side, middle));
    let ahead = body.union(Rect::from_point(middle.moved(side, 2 * widest)));
    bodies
        .iter()
        .filter(|(_, other)| *other != body && other.overlaps(ahead, 0))
        .map(|(_, other)| body.gap_to(*other) / 2)
        .fold(widest.min(to_edge - TOLERANCE), i32::min)
        .max(MARGIN_MIN)
}
