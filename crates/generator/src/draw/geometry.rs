//! Points, sizes and rectangles, in SVG user units. The origin is the centre of the picture.

/// A point in a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

impl Point {
    /// Returns the SVG `transform` that moves the origin to this point.
    pub fn to_svg_translate(self) -> String {
        format!("translate({} {})", self.x, self.y)
    }

    /// Returns the distance to another point, rounded down.
    pub fn distance_to(self, other: Point) -> i32 {
        let [x, y] = [other.x - self.x, other.y - self.y].map(i64::from);
        i32::try_from((x * x + y * y).isqrt()).unwrap_or(i32::MAX)
    }

    /// Returns the point at this distance in the direction of `target`.
    pub fn towards(self, target: Point, distance: i32) -> Point {
        let length = self.distance_to(target).max(1);
        let step = |from: i32, to: i32| from + (to - from) * distance / length;
        point(step(self.x, target.x), step(self.y, target.y))
    }
}

/// A width and a height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// The distance from the left edge to the right.
    pub width: i32,
    /// The distance from the top edge to the bottom.
    pub height: i32,
}

impl Size {
    /// The size of a point.
    pub const ZERO: Size = Size {
        width: 0,
        height: 0,
    };
}

/// A rectangle given by its centre and size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    pub fn from_corners(top_left: Point, bottom_right: Point) -> Rect {
        Rect {
            x: (top_left.x + bottom_right.x) / 2,
            y: (top_left.y + bottom_right.y) / 2,
            width: bottom_right.x - top_left.x,
            height: bottom_right.y - top_left.y,
        }
    }

    /// Its centre.
    pub fn centre(self) -> Point {
        point(self.x, self.y)
    }

    /// Its size.
    pub fn size(self) -> Size {
        Size {
            width: self.width,
            height: self.height,
        }
    }

    /// Returns the `viewBox` that shows exactly this rectangle.
    pub fn to_view_box(self) -> String {
        format!(
            "{} {} {} {}",
            self.left(),
            self.top(),
            self.width,
            self.height
        )
    }

    /// The left edge.
    pub fn left(self) -> i32 {
        self.x - self.width / 2
    }

    /// The right edge.
    pub fn right(self) -> i32 {
        self.x + self.width / 2
    }

    /// The top edge.
    pub fn top(self) -> i32 {
        self.y - self.height / 2
    }

    /// The bottom edge.
    pub fn bottom(self) -> i32 {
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
        Rect::from_corners(
            point(self.left().min(other.left()), self.top().min(other.top())),
            point(
                self.right().max(other.right()),
                self.bottom().max(other.bottom()),
            ),
        )
    }
}

/// The position of the first point on an ellipse.
#[derive(Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum EllipseStart {
    Left,
    Top,
    /// Beside the last point.
    TopLeft,
}

/// Places `count` points on an ellipse stretched to fill the square from −1000 to 1000, clockwise.
pub fn points_on_ellipse(count: i32, first: EllipseStart) -> Vec<(i32, i32)> {
    let turn = std::f64::consts::TAU / f64::from(count);
    // Angles count from the right, and clockwise because y grows downwards.
    let start = match first {
        EllipseStart::Left => 0.5 * std::f64::consts::TAU,
        EllipseStart::Top => -0.25 * std::f64::consts::TAU,
        EllipseStart::TopLeft => -0.25 * std::f64::consts::TAU - turn / 2.0,
    };

    let points = (0..count).map(|index| (start + turn * f64::from(index)).sin_cos());
    let x: Vec<f64> = points.clone().map(|(_, x)| x).collect();
    let y: Vec<f64> = points.map(|(y, _)| y).collect();
    normalize_to_thousandths(&x)
        .zip(normalize_to_thousandths(&y))
        .collect()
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
