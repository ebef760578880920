//! Points and rectangles in a picture. All lengths are in its units.

/// A point in a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The distance from the middle of the picture to the right.
    pub x: i32,
    /// The same downwards.
    pub y: i32,
}

/// Shortens lists of points.
#[inline]
pub const fn point(x: i32, y: i32) -> Point {
    Point { x, y }
}

impl Point {
    /// The value of `transform` that moves something from the middle of the picture to here.
    pub fn translate(self) -> String {
        format!("translate({} {})", self.x, self.y)
    }
}

/// How large something is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// The distance from the left edge to the right.
    pub width: i32,
    /// The distance from the top edge to the bottom.
    pub height: i32,
}

/// A rectangle given by its centre and size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Area {
    /// The horizontal position of the centre.
    pub x: i32,
    /// The vertical position of the centre; it grows downwards.
    pub y: i32,
    /// The distance from the left edge to the right.
    pub width: i32,
    /// The distance from the top edge to the bottom.
    pub height: i32,
}

impl Area {
    /// The area of this size around a point.
    #[inline]
    pub fn around(Point { x, y }: Point, Size { width, height }: Size) -> Area {
        Area {
            x,
            y,
            width,
            height,
        }
    }

    /// The area between two corners.
    pub fn between(one: Point, other: Point) -> Area {
        Area {
            x: (one.x + other.x) / 2,
            y: (one.y + other.y) / 2,
            width: other.x - one.x,
            height: other.y - one.y,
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

    /// The value of `viewBox` that shows exactly this area.
    pub fn view_box(self) -> String {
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

    /// Whether the two areas overlap or are less than `air` apart.
    #[inline]
    pub fn meets(self, other: Area, air: i32) -> bool {
        2 * (self.x - other.x).abs() < self.width + other.width + 2 * air
            && 2 * (self.y - other.y).abs() < self.height + other.height + 2 * air
    }

    /// Whether the other area lies inside.
    #[inline]
    pub fn contains(self, other: Area) -> bool {
        self.left() <= other.left()
            && other.right() <= self.right()
            && self.top() <= other.top()
            && other.bottom() <= self.bottom()
    }

    /// The smallest area that covers both.
    pub fn union(self, other: Area) -> Area {
        Area::between(
            point(self.left().min(other.left()), self.top().min(other.top())),
            point(
                self.right().max(other.right()),
                self.bottom().max(other.bottom()),
            ),
        )
    }
}
