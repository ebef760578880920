//! Points, sizes and rectangles, in SVG user units. The origin is the centre of the picture.

pub mod connection;
pub mod polyline;

use crate::number::Percent;
use std::ops::{Add, AddAssign, Div, Mul, Neg, Sub};

/// A point in a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
pub struct Point {
    /// The horizontal position; it grows to the right.
    pub x: i32,
    /// The vertical position; it grows downwards.
    pub y: i32,
}

/// Shorthand for `Point { x, y }`.
#[inline]
pub const fn point(x: i32, y: i32) -> Point {
    Point { x, y }
}

/// The centre of a picture.
pub(crate) const ORIGIN: Point = point(0, 0);

/// The height of the letters of a text, in percent of its line.
const LETTER_HEIGHT_PERCENT: Percent = Percent(90);

/// A side of a rectangle, or the direction in which it faces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Side {
    Left,
    Right,
    Above,
    Below,
}

impl Side {
    /// Returns the side that faces the other way.
    pub fn opposite(self) -> Side {
        match self {
            Side::Left => Side::Right,
            Side::Right => Side::Left,
            Side::Above => Side::Below,
            Side::Below => Side::Above,
        }
    }

    /// Returns the direction that runs along it: downwards, or to the right.
    pub fn along(self) -> Side {
        match self {
            Side::Left | Side::Right => Side::Below,
            Side::Above | Side::Below => Side::Right,
        }
    }
}

impl Point {
    /// Returns the point at this distance on one side of it.
    pub(crate) fn moved(self, side: Side, distance: i32) -> Point {
        match side {
            Side::Left => point(self.x - distance, self.y),
            Side::Right => point(self.x + distance, self.y),
            Side::Above => point(self.x, self.y - distance),
            Side::Below => point(self.x, self.y + distance),
        }
    }

    /// Returns the SVG `transform` that moves the origin to this point.
    pub(crate) fn to_svg_translate(self) -> String {
        format!("translate({} {})", self.x, self.y)
    }

    /// Returns this vector, turned to the left by a right angle.
    pub(crate) fn turned_left(self) -> Point {
        point(self.y, -self.x)
    }

    /// Returns the point after `part` of `whole` equal steps to `target`.
    pub fn part_way(self, target: Point, part: i32, whole: i32) -> Point {
        self + (target - self) * part / whole
    }

    /// Returns the point after a percentage of the way to `target`.
    pub(crate) fn percent_towards(self, target: Point, Percent(part): Percent) -> Point {
        self.part_way(target, part, 100)
    }

    /// Returns the distance to another point, rounded down.
    pub(crate) fn distance_to(self, other: Point) -> i32 {
        // Unlike `hypot`, these operations give the same result on every system.
        let x = f64::from(other.x - self.x);
        let y = f64::from(other.y - self.y);
        (x * x + y * y).sqrt() as i32
    }

    /// Returns the point at this distance in the direction of `target`.
    pub(crate) fn towards(self, target: Point, distance: i32) -> Point {
        let length = self.distance_to(target).max(1);
        self.part_way(target, distance, length)
    }
}

impl Add for Point {
    type Output = Point;

    fn add(self, other: Point) -> Point {
        point(self.x + other.x, self.y + other.y)
    }
}

impl AddAssign for Point {
    fn add_assign(&mut self, other: Point) {
        *self = *self + other;
    }
}

impl Sub for Point {
    type Output = Point;

    fn sub(self, other: Point) -> Point {
        point(self.x - other.x, self.y - other.y)
    }
}

impl Neg for Point {
    type Output = Point;

    fn neg(self) -> Point {
        point(-self.x, -self.y)
    }
}

impl Mul<i32> for Point {
    type Output = Point;

    fn mul(self, factor: i32) -> Point {
        point(self.x * factor, self.y * factor)
    }
}

/// Rounds both coordinates towards zero.
impl Div<i32> for Point {
    type Output = Point;

    fn div(self, divisor: i32) -> Point {
        point(self.x / divisor, self.y / divisor)
    }
}

/// A width and a height.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    /// The distance from the left edge to the right.
    pub width: i32,
    /// The distance from the top edge to the bottom.
    pub height: i32,
}

impl Size {
    /// The size of a point.
    pub(crate) const ZERO: Size = Size {
        width: 0,
        height: 0,
    };

    /// Shorthand for `Size { width, height }`.
    pub(crate) const fn new(width: i32, height: i32) -> Size {
        Size { width, height }
    }

    /// Returns a percentage of it.
    pub(crate) fn scaled(self, percent: Percent) -> Size {
        Size {
            width: percent.of(self.width),
            height: percent.of(self.height),
        }
    }

    /// Returns the smallest size that holds either.
    pub(crate) fn max(self, other: Size) -> Size {
        Size {
            width: self.width.max(other.width),
            height: self.height.max(other.height),
        }
    }

    /// Returns its length in a direction.
    pub(crate) fn towards(self, side: Side) -> i32 {
        match side {
            Side::Left | Side::Right => self.width,
            Side::Above | Side::Below => self.height,
        }
    }

    /// Returns the size of a square.
    pub(crate) fn square(side: i32) -> Size {
        Size {
            width: side,
            height: side,
        }
    }
}

/// A width and a height, both relative to a font size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct RelativeSize {
    /// The distance from the left edge to the right.
    pub width: Percent,
    /// The distance from the top edge to the bottom.
    pub height: Percent,
}

impl RelativeSize {
    /// Shorthand for `RelativeSize { width, height }`.
    pub const fn new(width: Percent, height: Percent) -> RelativeSize {
        RelativeSize { width, height }
    }

    /// Returns the size in units at this font size.
    pub fn at(self, font_size: i32) -> Size {
        Size::new(self.width.of(font_size), self.height.of(font_size))
    }

    /// Returns the smallest size that holds either.
    pub fn max(self, other: RelativeSize) -> RelativeSize {
        RelativeSize::new(self.width.max(other.width), self.height.max(other.height))
    }
}

/// A rectangle given by its centre and size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
pub struct Rect {
    /// The horizontal position of the centre.
    pub x: i32,
    /// The vertical position of the centre; it grows downwards.
    pub y: i32,
    /// The distance from the left edge to the right.
    pub width: i32,
    /// The distance from the top edge to the bottom.
    pub height: i32,
}

impl Rect {
    /// Creates a rectangle from its centre and its size.
    #[inline]
    pub fn from_centre(Point { x, y }: Point, Size { width, height }: Size) -> Rect {
        Rect {
            x,
            y,
            width,
            height,
        }
    }

    /// Creates a rectangle from two corners.
    pub(crate) fn from_corners(top_left: Point, bottom_right: Point) -> Rect {
        Rect {
            x: (top_left.x + bottom_right.x) / 2,
            y: (top_left.y + bottom_right.y) / 2,
            width: bottom_right.x - top_left.x,
            height: bottom_right.y - top_left.y,
        }
    }

    /// Creates a rectangle without width and height.
    pub fn from_point(centre: Point) -> Rect {
        Rect::from_centre(centre, Size::ZERO)
    }

    /// Returns the bounding box of some rectangles, if there are any.
    pub(crate) fn enclosing(rects: &[Rect]) -> Option<Rect> {
        rects.iter().copied().reduce(Rect::union)
    }

    /// Its centre.
    pub fn centre(self) -> Point {
        point(self.x, self.y)
    }

    /// Returns the same rectangle, moved by a vector.
    pub(crate) fn shifted(self, by: Point) -> Rect {
        Rect::from_centre(self.centre() + by, self.size())
    }

    /// Returns it with each edge moved outwards. It shrinks no further than to its centre.
    pub fn grown(self, by: i32) -> Rect {
        Rect {
            width: (self.width + 2 * by).max(0),
            height: (self.height + 2 * by).max(0),
            ..self
        }
    }

    /// Returns the point in it that is nearest to another.
    pub fn nearest_to(self, Point { x, y }: Point) -> Point {
        point(
            x.min(self.right()).max(self.left()),
            y.min(self.bottom()).max(self.top()),
        )
    }

    /// Moves a point straight onto the line through one of its sides.
    pub(crate) fn project(self, side: Side, Point { x, y }: Point) -> Point {
        match side {
            Side::Left => point(self.left(), y),
            Side::Right => point(self.right(), y),
            Side::Above => point(x, self.top()),
            Side::Below => point(x, self.bottom()),
        }
    }

    /// Returns the point at which the line from `inside` to `outside` leaves it.
    pub(crate) fn exit(self, inside: Point, outside: Point) -> Point {
        let line = outside - inside;
        let room = self.nearest_to(outside) - inside;

        // The line leaves on the axis on which it first runs out of room.
        let per_mille = |part: i32, whole: i32| {
            if whole == 0 {
                1000
            } else {
                1000 * part / whole
            }
        };
        let inside_per_mille = per_mille(room.x, line.x).min(per_mille(room.y, line.y));
        inside.part_way(outside, inside_per_mille, 1000)
    }

    /// Returns the distance between two rectangles.
    pub fn gap_to(self, other: Rect) -> i32 {
        let x = (self.x - other.x).abs() - (self.width + other.width) / 2;
        let y = (self.y - other.y).abs() - (self.height + other.height) / 2;
        match (x.max(0), y.max(0)) {
            (0, gap) | (gap, 0) => gap,
            (x, y) => point(x, y).distance_to(ORIGIN),
        }
    }

    /// Its size.
    pub(crate) fn size(self) -> Size {
        Size {
            width: self.width,
            height: self.height,
        }
    }

    /// Returns the `viewBox` that shows exactly this rectangle.
    pub(crate) fn to_view_box(self) -> String {
        format!(
            "{} {} {} {}",
            self.left(),
            self.top(),
            self.width,
            self.height
        )
    }

    /// The left edge.
    pub(crate) fn left(self) -> i32 {
        self.x - self.width / 2
    }

    /// The right edge.
    pub(crate) fn right(self) -> i32 {
        self.x + self.width / 2
    }

    /// The top edge.
    pub fn top(self) -> i32 {
        self.y - self.height / 2
    }

    /// The bottom edge.
    pub(crate) fn bottom(self) -> i32 {
        self.y + self.height / 2
    }

    /// Whether the rectangles overlap or are less than `margin` apart.
    #[inline]
    pub fn overlaps(self, other: Rect, margin: i32) -> bool {
        // Both sides are doubled, so that halving the sizes does not round.
        2 * (self.x - other.x).abs() < self.width + other.width + 2 * margin
            && 2 * (self.y - other.y).abs() < self.height + other.height + 2 * margin
    }

    /// Whether `other` lies completely inside.
    #[inline]
    pub fn contains(self, other: Rect) -> bool {
        self.left() <= other.left()
            && other.right() <= self.right()
            && self.top() <= other.top()
            && other.bottom() <= self.bottom()
    }

    /// Returns the bounding box of both rectangles.
    pub fn union(self, other: Rect) -> Rect {
        let left = self.left().min(other.left());
        let top = self.top().min(other.top());

        // An odd size would lose a unit when it is halved, again with every union.
        let half_width = (self.right().max(other.right()) - left + 1) / 2;
        let half_height = (self.bottom().max(other.bottom()) - top + 1) / 2;
        Rect {
            x: left + half_width,
            y: top + half_height,
            width: 2 * half_width,
            height: 2 * half_height,
        }
    }
}

/// Places `count` points on an ellipse stretched to fill the square from −1000 to 1000, clockwise
/// from the top. An even number has none in the middle, where values would be in the way of
/// messages.
pub(crate) fn points_on_ellipse(count: i32) -> Vec<(i32, i32)> {
    let turn = std::f64::consts::TAU / f64::from(count);
    // Angles count from the right, and clockwise because y grows downwards.
    let start = -0.25 * std::f64::consts::TAU - turn / 2.0 * f64::from(1 - count % 2);

    let points = (0..count).map(|index| (start + turn * f64::from(index)).sin_cos());
    let x: Vec<f64> = points.clone().map(|(_, x)| x).collect();
    let y: Vec<f64> = points.map(|(y, _)| y).collect();
    normalize_to_thousandths(&x)
        .zip(normalize_to_thousandths(&y))
        .collect()
}

/// Returns the area of a line of text, without the space above and below its letters.
pub(super) fn text_rect(centre: Point, Size { width, height }: Size) -> Rect {
    let height = LETTER_HEIGHT_PERCENT.of(height);
    Rect::from_centre(centre, Size { width, height })
}

/// Scales numbers to fill the range from −1000 to 1000. The last digits of a sine differ between
/// machines, and rounding removes them.
fn normalize_to_thousandths(values: &[f64]) -> impl Iterator<Item = i32> {
    let min = values.iter().copied().fold(f64::MAX, f64::min);
    let max = values.iter().copied().fold(f64::MIN, f64::max);
    values
        .iter()
        .map(move |value| ((2.0 * value - min - max) / (max - min) * 1000.0).round() as i32)
}
