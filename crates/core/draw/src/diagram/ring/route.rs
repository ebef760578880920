//! Turns the angles of two actors on a ring into the corners of the route between them.

use crate::diagram::ring::oval::{Oval, TURN, polar};
use crate::geometry::{ORIGIN, Point};

/// Neighbours that are closer than this angle get a detour instead of an arc.
const ARC_ANGLE_MIN: i32 = TURN / 6;
/// The angle of each of the straight segments that approximate an arc.
const SEGMENT_ANGLE: i32 = TURN / 40;
/// An angle is at the left or right end of the ring if its sine exceeds this, in percent.
const END_SINE_MIN: i32 = 70;
/// How far a detour leads outwards from the orbit, in multiples of the font size.
const DETOUR_EM: i32 = 4;

/// Routes messages between the actors that stand at a ring.
pub(super) struct RingRouter {
    pub oval: Oval,
    /// The radius at which the actors stand.
    pub orbit: i32,
    pub actor_angles: Vec<i32>,
    pub font_size: i32,
}

impl RingRouter {
    /// Returns the corners of the route between two angles, without its ends.
    pub fn corners(&self, from: i32, to: i32) -> Vec<Point> {
        let sweep = shorter_sweep(from, to);
        if self.passes_actor(from, sweep) {
            return vec![ORIGIN];
        }
        if sweep.abs() >= ARC_ANGLE_MIN {
            return self.arc(from, sweep);
        }

        // Only the ends of a stretched ring have room for a detour on the outside.
        let middle = from + sweep / 2;
        let is_at_end = polar(middle, 100).x.abs() > END_SINE_MIN;
        if self.oval.stretch > 0 && is_at_end {
            let radius = self.orbit + DETOUR_EM * self.font_size;
            vec![self.oval.point_at(middle, radius)]
        } else {
            vec![ORIGIN]
        }
    }

    /// Returns whether an actor stands strictly between the ends of an arc.
    fn passes_actor(&self, from: i32, sweep: i32) -> bool {
        self.actor_angles.iter().any(|&angle| {
            let to_actor = shorter_sweep(from, angle);
            let is_same_direction = to_actor * sweep > 0;
            is_same_direction && to_actor.abs() < sweep.abs()
        })
    }

    fn arc(&self, from: i32, sweep: i32) -> Vec<Point> {
        let n_segments = sweep.abs() / SEGMENT_ANGLE;
        let mut corners = Vec::new();
        for index in 1..n_segments {
            let angle = from + sweep * index / n_segments;
            corners.push(self.oval.point_at(angle, self.orbit + self.bulge(angle)));
        }
        corners
    }

    /// Returns how far an arc leaves the orbit: sin²(2 · angle) times half the font size. That is
    /// greatest on the diagonals, where the corners of the picture have room.
    fn bulge(&self, angle: i32) -> i32 {
        let Point { x, y } = polar(angle, 100);
        let sine_percent = 2 * x * y / 100;
        sine_percent.pow(2) * self.font_size / (2 * 100 * 100)
    }
}

/// Returns the angle of the shorter way around, which is negative if that is anticlockwise.
fn shorter_sweep(from: i32, to: i32) -> i32 {
    (to - from + TURN / 2).rem_euclid(TURN) - TURN / 2
}
