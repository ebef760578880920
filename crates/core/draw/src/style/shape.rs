//! Turns the shape of an actor into SVG.

use crate::geometry::{Point, point};
use crate::number::Percent;
use svg::node::element::{Circle, Element, Group, Path, Rectangle};

// These lengths and corners are in percent of the shape's radius.
const SQUARE: RoundedSquare = RoundedSquare {
    half_side: Percent(92),
    corner_radius: Percent(40),
};
const FRAME_OUTSIDE: RoundedSquare = RoundedSquare {
    half_side: Percent(96),
    corner_radius: Percent(40),
};
const FRAME_INSIDE: RoundedSquare = RoundedSquare {
    half_side: Percent(76),
    corner_radius: Percent(20),
};
const ARROW: &[(i32, i32)] = &[(-96, -90), (46, -90), (118, 0), (46, 90), (-96, 90)];
const HEXAGON: &[(i32, i32)] = &[
    (-58, -98),
    (58, -98),
    (116, 0),
    (58, 98),
    (-58, 98),
    (-116, 0),
];
const DIAMOND: &[(i32, i32)] = &[(0, -130), (130, 0), (0, 130), (-130, 0)];
const DRUM_HALF_WIDTH: Percent = Percent(96);
/// Half the height of a drum's straight sides.
const DRUM_HALF_HEIGHT: Percent = Percent(72);
/// The vertical radius of the ellipses at both ends of a drum.
const DRUM_LID_RADIUS: Percent = Percent(26);
/// The lid takes up the top of a drum, so the initial moves down to the middle of the rest.
const DRUM_INITIAL_OFFSET: Percent = Percent(22);

/// How much of a polygon's edge each rounded corner takes, in percent.
const CORNER_ROUNDING: Percent = Percent(20);

/// The shape of an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Shape {
    Disc,
    Square,
    Frame,
    Drum,
    Arrow,
    Hexagon,
    Diamond,
}

impl Shape {
    /// Draws it, centred on (0, 0).
    pub(crate) fn draw(self, radius: i32) -> Element {
        match self {
            Shape::Disc => Circle::new().set("r", radius).into(),
            Shape::Square => SQUARE.draw(radius).into(),
            Shape::Frame => {
                let outside = FRAME_OUTSIDE.draw(radius);
                let inside = FRAME_INSIDE.draw(radius).set("class", "inset");
                Group::new().add(outside).add(inside).into()
            }
            Shape::Drum => draw_drum(radius).into(),
            Shape::Arrow => draw_rounded_polygon(ARROW, radius).into(),
            Shape::Hexagon => draw_rounded_polygon(HEXAGON, radius).into(),
            Shape::Diamond => draw_rounded_polygon(DIAMOND, radius).into(),
        }
    }

    /// Returns how far below its centre an initial looks centred.
    pub(crate) fn initial_offset_y(self, radius: i32) -> i32 {
        match self {
            Shape::Drum => DRUM_INITIAL_OFFSET.of(radius),
            _ => 0,
        }
    }
}

/// The proportions of a square, in percent of the shape's radius.
struct RoundedSquare {
    half_side: Percent,
    corner_radius: Percent,
}

impl RoundedSquare {
    fn draw(&self, radius: i32) -> Rectangle {
        let half_side = self.half_side.of(radius);
        Rectangle::new()
            .set("x", -half_side)
            .set("y", -half_side)
            .set("width", 2 * half_side)
            .set("height", 2 * half_side)
            .set("rx", self.corner_radius.of(radius))
    }
}

/// Draws a polygon in which each corner is the control point of a quadratic Bézier curve.
fn draw_rounded_polygon(corners_percent: &[(i32, i32)], radius: i32) -> Path {
    let corners: Vec<Point> = corners_percent
        .iter()
        .map(|&(x, y)| point(Percent(x).of(radius), Percent(y).of(radius)))
        .collect();

    let mut curves = Vec::new();
    for (index, corner) in corners.iter().enumerate() {
        let previous = corners[(index + corners.len() - 1) % corners.len()];
        let next = corners[(index + 1) % corners.len()];
        let from = corner.percent_towards(previous, CORNER_ROUNDING);
        let to = corner.percent_towards(next, CORNER_ROUNDING);
        curves.push(format!(
            "{} {}Q{} {} {} {}",
            from.x, from.y, corner.x, corner.y, to.x, to.y
        ));
    }
    Path::new().set("d", format!("M{}z", curves.join("L")))
}

/// Draws a cylinder, the usual symbol for storage.
fn draw_drum(radius: i32) -> Group {
    let half_width = DRUM_HALF_WIDTH.of(radius);
    let half_height = DRUM_HALF_HEIGHT.of(radius);
    let lid_radius = DRUM_LID_RADIUS.of(radius);
    let height = 2 * half_height;

    let top_left = format!("M{} {}", -half_width, -half_height);
    let front_arc = format!("a{half_width} {lid_radius} 0 0 0 {} 0", 2 * half_width);
    let back_arc = format!("a{half_width} {lid_radius} 0 0 0 {} 0", -2 * half_width);

    // The outline runs down, around the bottom, up, and along the back edge of the lid.
    let outline = format!("{top_left}v{height}{front_arc}v{}{back_arc}", -height);
    let lid_front = format!("{top_left}{front_arc}");
    Group::new()
        .add(Path::new().set("d", outline))
        .add(Path::new().set("d", lid_front).set("class", "inset"))
}
