//! Records what a diagram occupies. Diagrams grow with their runs and place their own parts, so
//! this measures what they have drawn.

use crate::draw::geometry::text_rect;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::place::occupied::{Kind, Occupied};
use crate::draw::place::placer::{Layer, Placer};
use crate::draw::{diagram, polyline, sequence_diagram};
use crate::measure;
use crate::scene::diagram::DiagramKind;
use svg::Node;

impl Placer<'_> {
    pub(super) fn place_diagram(&mut self) {
        let (picture, looks, arrangement) = (self.picture, self.looks, self.arrangement);
        let history = (self.moment.history)
            .map(|it| sequence_diagram::draw_sequence_diagram(picture, it, looks, arrangement));
        let Some(drawn) = history.or_else(|| diagram::draw(picture, looks, arrangement)) else {
            return;
        };
        // The texts of bars are inside them, and those of a sequence diagram have a halo.
        let kind = picture.diagram.as_ref().map(|it| &*it.kind);
        let has_backgrounds = matches!(kind, None | Some(DiagramKind::Bars(_)));
        let style = Style {
            origin: point(0, 0),
            font_size: arrangement.font.value_size,
            is_bold: false,
            anchor: "middle",
            class: "",
            texts: Some(if has_backgrounds {
                Kind::Plate
            } else {
                Kind::Text
            }),
        };
        match (kind, arrangement.diagram_area) {
            (Some(DiagramKind::Chart(_)), Some(area)) => self.occupied.add(area, Kind::Shape, ""),
            _ => record(&drawn, style, &mut self.occupied),
        }
        // A page also shows the entries that the sentence has removed from a grid.
        let is_grid = matches!(kind, Some(DiagramKind::Grid(_)));
        if is_grid && !self.moment.overlay.callouts.is_empty() {
            let earlier = diagram::draw_at(picture, looks, arrangement, self.moment.since_ms);
            let texts = None;
            (earlier.iter())
                .for_each(|it| record(it, Style { texts, ..style }, &mut self.occupied));
        }
        self.add(Layer::Diagram, drawn);
    }
}

/// What an element inherits.
#[derive(Clone, Copy)]
struct Style<'a> {
    origin: Point,
    font_size: i32,
    is_bold: bool,
    anchor: &'a str,
    /// The nearest class.
    class: &'a str,
    /// The kind of its texts, unless they are left out.
    texts: Option<Kind>,
}

fn record<'a>(node: &'a dyn Node, mut style: Style<'a>, occupied: &mut Occupied) {
    let Some(attributes) = node.get_attributes() else {
        return;
    };
    let get = |name: &str| attributes.get(name).map(|it| &**it);
    let number = |name: &str| get(name).and_then(|it| it.parse::<i32>().ok());
    let at = |x: &str, y: &str| point(number(x).unwrap_or(0), number(y).unwrap_or(0));
    if get("display").is_some() {
        return;
    }
    let shift = get("transform").and_then(|it| it.strip_prefix("translate("));
    if let Some([x, y]) = shift.and_then(|it| list_numbers(it).first_chunk().copied()) {
        style.origin = style.origin.plus(point(x, y));
    }
    style.font_size = number("font-size").unwrap_or(style.font_size);
    style.is_bold = number("font-weight").map_or(style.is_bold, |it| it > 400);
    style.anchor = get("text-anchor").unwrap_or(style.anchor);
    style.class = get("class").unwrap_or(style.class);
    let children = node.get_children().map_or(&[][..], Vec::as_slice);

    match (node.get_name(), style.class) {
        ("g", _) => children
            .iter()
            .for_each(|it| record(&**it, style, occupied)),
        ("text", _) => {
            let text: String = children.iter().map(ToString::to_string).collect();
            if let Some(kind) = style.texts.filter(|_| !text.is_empty()) {
                let area = measure_text(&text, number("textLength"), style);
                occupied.add(area.shifted(at("x", "y")), kind, &text);
            }
        }
        ("circle", _) => {
            let size = Size::square(2 * number("r").unwrap_or(0));
            let area = Rect::from_centre(style.origin.plus(at("cx", "cy")), size);
            occupied.add(area, Kind::Shape, "");
        }
        ("rect", class) if get("data-obstacle").is_none() => {
            let corner = style.origin.plus(at("x", "y"));
            let area = Rect::from_corners(corner, corner.plus(at("width", "height")));
            match class {
                "column" | "entry vacant" | "entry earlier" => occupied.backgrounds.push(area),
                _ => occupied.add(area, Kind::Shape, ""),
            }
        }
        ("path", class) => {
            let points = list_corners(get("d").unwrap_or(""), style.origin);
            match class {
                "outline" => occupied.add(polyline::bounds(&points), Kind::Shape, ""),
                "sent" | "sent lost" | "link" => occupied.add_line(points, false),
                "time" | "time gone" => occupied.add_line(points, true),
                "lane" | "tick" => {}
                _ => occupied.backgrounds.push(polyline::bounds(&points)),
            }
        }
        _ => {}
    }
}

fn measure_text(text: &str, given_width: Option<i32>, style: Style<'_>) -> Rect {
    let height = style.font_size;
    let width = given_width.unwrap_or_else(|| match style.is_bold {
        true => measure::bold_text_width(text, height),
        false => measure::regular_text_width(text, height),
    });
    let x = match style.anchor {
        "start" => width / 2,
        "end" => -width / 2,
        _ => 0,
    };
    text_rect(style.origin.plus(point(x, 0)), Size { width, height })
}

/// Lists the numbers in a text, without their fractions.
fn list_numbers(text: &str) -> Vec<i32> {
    let words = text.split(|it: char| !it.is_ascii_digit() && !"-.".contains(it));
    (words.filter_map(|it| it.split('.').next()?.parse().ok())).collect()
}

/// Lists the ends of the absolute commands of a path. The relative ones only round its corners.
fn list_corners(data: &str, origin: Point) -> Vec<Point> {
    let mut last = point(0, 0);
    let is_command = |it: char| it.is_ascii_alphabetic();
    let commands = data.matches(is_command).zip(data.split(is_command).skip(1));
    let corners = commands.filter_map(|(command, numbers)| {
        last = match (command, &list_numbers(numbers)[..]) {
            ("H", &[x]) => point(x, last.y),
            ("V", &[y]) => point(last.x, y),
            ("M" | "L" | "A" | "Q", &[.., x, y]) => point(x, y),
            _ => return None,
        };
        Some(origin.plus(last))
    });
    corners.collect()
}
