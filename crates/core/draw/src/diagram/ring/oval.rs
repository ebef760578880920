//! Turns places and angles on a ring into points. The origin is the centre of the ring.

use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::layout::card::FontMetrics;
use crate::number::{Percent, count_to_i32};
use scene::diagram::ring::Ring;

/// A full turn, in the unit of angles. They begin at the top, and grow clockwise.
pub(crate) const TURN: i32 = 7_200;
/// The radius of the hole, in percent of that of the ring.
pub(crate) const HOLE_RADIUS: Percent = Percent(58);
/// The radius of the circle of numbers, in percent of that of the ring.
const NUMBERS_RADIUS: Percent = Percent(79);
/// The radius of a pin, in percent of the font size of labels.
const PIN_RADIUS: Percent = Percent(105);
/// 4π, rounded.
const FOUR_PI: i32 = 13;
/// Sines are rounded to four decimals, because their last digits differ between machines.
const SINE_PRECISION: f64 = 1e4;

/// The size of a ring, which is an ellipse.
#[derive(Clone, Copy)]
pub(crate) struct Oval {
    /// Half its height.
    pub radius: i32,
    /// By how much half its width exceeds that.
    pub stretch: i32,
}

impl Oval {
    /// Returns the point at an angle, on the ellipse with the same stretch and another radius.
    pub fn point_at(self, angle: i32, radius: i32) -> Point {
        // Equal angles would give longer arcs at the top than at the sides. A sine wave with two
        // periods evens them out. Its amplitude is the first term of the series for the arc length
        // of an ellipse, taken in the middle of the band, at about 4/5 of the ring's radius.
        let sum_of_half_axes = self.stretch + 2 * self.radius * 4 / 5;
        let amplitude = TURN * self.stretch / (FOUR_PI * sum_of_half_axes);
        let angle = angle - polar(2 * angle, amplitude).x;

        point(
            polar(angle, radius + self.stretch).x,
            polar(angle, radius).y,
        )
    }

    /// Returns the radius of the inner edge of the ring.
    pub fn hole_radius(self) -> i32 {
        HOLE_RADIUS.of(self.radius)
    }

    /// Returns the radius at which the numbers of the places are written.
    pub fn numbers_radius(self) -> i32 {
        NUMBERS_RADIUS.of(self.radius)
    }

    /// Returns the bounding box of the pin at an angle. It touches the ring from outside.
    pub fn pin_rect(self, angle: i32, font: FontMetrics) -> Rect {
        let pin_radius = PIN_RADIUS.of(font.label_font_size());
        let centre = self.point_at(angle, self.radius + pin_radius);
        Rect::from_centre(centre, Size::square(2 * pin_radius))
    }

    /// Returns the bounding box of the ellipse with the same stretch and another radius.
    pub fn bounds(self, radius: i32) -> Rect {
        let corner = point(radius + self.stretch, radius);
        Rect::from_corners(-corner, corner)
    }

    /// Returns whether a rectangle reaches into the ring.
    pub fn overlaps(self, rect: Rect) -> bool {
        // Compressing x turns the ellipse into a circle.
        let nearest = rect.nearest_to(ORIGIN);
        let x = nearest.x * self.radius / (self.radius + self.stretch);
        ORIGIN.distance_to(point(x, nearest.y)) < self.radius
    }
}

/// Returns the point at this angle and distance from the centre.
pub(crate) fn polar(angle: i32, distance: i32) -> Point {
    let radians = std::f64::consts::TAU * f64::from(angle) / f64::from(TURN);
    let (sin, cos) = radians.sin_cos();
    point(scale_sine(sin, distance), scale_sine(-cos, distance))
}

/// Returns the angle of the middle of a place.
pub(crate) fn angle_of_place(ring: &Ring, place: usize) -> i32 {
    TURN * count_to_i32(place) / count_to_i32(ring.size)
}

/// Returns the angle at which a place ends, and the next one begins.
pub(crate) fn end_of_place(ring: &Ring, place: usize) -> i32 {
    TURN * count_to_i32(2 * place + 1) / count_to_i32(2 * ring.size)
}

fn scale_sine(sine: f64, distance: i32) -> i32 {
    ((sine * SINE_PRECISION).round() * f64::from(distance) / SINE_PRECISION).round() as i32
}
