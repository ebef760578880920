//! Draws the messages of a still picture: each with its trail, which is solid as far as it has
//! come.
//!
//! `web/player/draw/messages.js` draws the same while a page plays.

use crate::draw::arrangement::Arrangement;
use crate::draw::connection::{self, curve_path_data};
use crate::draw::figure;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::look::RoleLooks;
use crate::draw::message_placement::{
    self, MessageToPlace, PlacementArea, point_at_fraction, truncate_polyline,
};
use crate::draw::number::format_two_decimals_max;
use crate::draw::shape_parts::with_fill;
use crate::scene::Scene;
use crate::scene::picture::flight::{Flight, FlightStatus};
use svg::node::element::{Group, Path, Rectangle, Text};

/// The length of an arrowhead and half its width, in percent of the font size of messages.
const ARROWHEAD: (i32, i32) = (80, 42);
/// The number of rows in which a label touches its line, and of all in which it may stand.
const NEAR_ROWS: usize = 3;
const ALL_ROWS: usize = 5;

/// Draws messages, with their labels where they cover nothing.
pub(super) fn draw_messages(
    scene: &Scene,
    looks: &RoleLooks,
    flights: &[Flight],
    space: &PlacementArea<'_>,
) -> Group {
    let arrangement = space.arrangement;
    let labels = list_labels(scene, flights);
    let request = |(flight, label): &(&Flight, String)| {
        let lines = arrangement.message_lines_max;
        let size = connection::measure_message_pill(label, arrangement.font, lines);
        MessageToPlace {
            ends: (flight.from, flight.to),
            line: space.course_among(flight, flights, size.width),
            size,
            preferred_fraction: 0.5,
            // All messages of a still picture are visible at once, so they share one time.
            time: 0..0,
        }
    };

    // Messages that have not arrived are placed first, because their position shows how far they
    // have come.
    let (arrived, others): (Vec<_>, Vec<_>) =
        (flights.iter().zip(labels)).partition(|(it, _)| it.status == FlightStatus::Arrived);
    let resting: Vec<MessageToPlace> = others.iter().map(request).collect();
    let (placements, scale) = message_placement::place_messages(&resting, space);

    let (mut trails, mut pills) = (Group::new(), Group::new());
    for (((flight, label), message), place) in others.iter().zip(&resting).zip(&placements) {
        let style = |group| with_message_style(group, scene, looks, flight);
        let trail = draw_trail(&message.line, place.fraction, flight.status, arrangement);
        trails = trails.add(style(trail));
        let label = place.abbreviate_if_needed(label);
        let pill = draw_message_pill(&label, place.rect, scale, arrangement);
        pills = pills.add(style(pill).set("data-state", flight.status.name()));
    }

    let mut taken: Vec<Rect> = placements.iter().map(|place| place.rect).collect();
    let arrows: Vec<MessageToPlace> = arrived.iter().map(request).collect();
    for ((flight, label), MessageToPlace { line, size, .. }) in arrived.iter().zip(&arrows) {
        let style = |group| with_message_style(group, scene, looks, flight);
        trails = trails.add(style(draw_trail(line, 1.0, flight.status, arrangement)));
        if label.is_empty() {
            continue;
        }

        // On the line of another sender, the label would seem to be that of its message.
        let all = resting.iter().chain(&arrows);
        let crossing = all.filter(|it| it.ends.0 != flight.from);
        let points = crossing.flat_map(|it| {
            (0..=32).map(|step| point_at_fraction(&it.line, f64::from(step) / 32.0))
        });
        let dots = points.map(|it| Rect::from_centre(it, Size::ZERO));
        let with_lines: Vec<Rect> = taken.iter().copied().chain(dots).collect();
        let find = |taken: &[Rect], rows| find_free_label_rect(line, *size, space, taken, rows);
        // If there is no room for the text, the arrow is drawn without it.
        if let Some(place) = find(&with_lines, NEAR_ROWS).or_else(|| find(&taken, ALL_ROWS)) {
            taken.push(place);
            let pill = draw_message_pill(label, place, 100, arrangement);
            pills = pills.add(style(pill).set("data-state", flight.status.name()));
        }
    }
    Group::new().add(trails).add(pills)
}

/// Returns the text of each message. The copies of a broadcast share one, unless readers have to
/// pick among them, and so do equal messages to one actor.
fn list_labels(scene: &Scene, flights: &[Flight]) -> Vec<String> {
    let is_picked =
        scene.options.is_exercise || (scene.play.iter()).any(|it| it.drive.has_manual_delivery());
    let label = |(index, flight): (usize, &Flight)| {
        let has_arrived = flight.status == FlightStatus::Arrived;
        let is_repeated = flights[..index].iter().any(|other| {
            (other.status, &other.label) == (flight.status, &flight.label)
                && (other.from == flight.from) != (other.to == flight.to)
        });
        match flight.status {
            FlightStatus::Lost if is_repeated => "✕".to_string(),
            FlightStatus::Lost => format!("✕\u{a0}{}", flight.label),
            _ if is_repeated && (has_arrived || !is_picked) => String::new(),
            _ => flight.label.clone(),
        }
    };
    flights.iter().enumerate().map(label).collect()
}

/// Gives a pill or a trail the colours of its message.
pub(super) fn with_message_style(
    mut group: Group,
    scene: &Scene,
    looks: &RoleLooks,
    flight: &Flight,
) -> Group {
    let look = looks.look_of_actor(&scene.cast, flight.from);
    let sender = look.class;
    let own = &group.get_attributes_mut()["class"];
    let refusal = if flight.is_refusal { " refusal" } else { "" };
    let is_solid = figure::is_solid(scene, look, flight.from);
    let solid = if is_solid { " of-solid" } else { "" };
    let class = format!("{sender} {own}{solid}{refusal}");
    with_fill(group.set("class", class), flight.fill)
}

/// Draws the line of a message: solid up to a fraction of its length, and dashed from there.
fn draw_trail(
    line: &[Point],
    fraction: f64,
    status: FlightStatus,
    arrangement: &Arrangement,
) -> Group {
    let path = |class, line| {
        Path::new()
            .set("class", class)
            .set("d", curve_path_data(line))
    };
    let shaft = without_tip(line);
    let mut group = Group::new().set("class", "trail");
    if status == FlightStatus::InFlight {
        group = group.add(path("ahead", &shaft));
    }
    if fraction > 0.0 {
        group = group.add(path("behind", &truncate_polyline(line, fraction)));
    }
    if status != FlightStatus::Lost {
        group = group.add(draw_arrowhead(line, arrangement));
    }
    group.set("data-course", status.name())
}

/// Shortens a line so that its dashes end inside its arrowhead.
fn without_tip(line: &[Point]) -> Vec<Point> {
    let length = message_placement::polyline_length(line).max(1.0);
    truncate_polyline(line, (1.0 - 8.0 / length).max(0.5))
}

/// Draws the arrowhead at the end of a line.
pub(super) fn draw_arrowhead(line: &[Point], arrangement: &Arrangement) -> Path {
    let em = |percent: i32| arrangement.font.label_font_size() * percent / 100;
    let (tip, before) = (line[line.len() - 1], point_at_fraction(line, 0.9));
    let base = tip.towards(before, em(ARROWHEAD.0));
    let direction = tip.minus(before);
    let [left, right] = [1, -1].map(|side| {
        let across = point(side * direction.y, -side * direction.x);
        base.towards(base.plus(across), em(ARROWHEAD.1))
    });
    let corners = [tip, left, right].map(|it| format!("{} {}", it.x, it.y));
    let path = Path::new().set("class", "head");
    path.set("d", format!("M{}z", corners.join("L")))
}

/// Finds a position for the label of a message that has arrived: near the end of its line, or above
/// or below it, where it covers nothing.
fn find_free_label_rect(
    line: &[Point],
    size: Size,
    space: &PlacementArea<'_>,
    taken: &[Rect],
    n_rows: usize,
) -> Option<Rect> {
    // Every position on the line is tried before the rows above and below it, which are three
    // quarters of a label apart. Labels stay 2 units apart.
    // But on a short line, it would hide the arrow.
    let chord = line[line.len() - 1].minus(line[0]);
    let is_short = chord.x.abs() < 2 * size.width && chord.y.abs() < size.width;
    let first_rows = if is_short { [-1, 1, 0] } else { [0, -1, 1] };
    for row_offset in first_rows.into_iter().chain([-2, 2]).take(n_rows) {
        for fraction in [0.5, 0.6, 0.7, 0.4, 0.3, 0.8, 0.2, 0.1, 0.9, 0.0] {
            let Point { x, y } = point_at_fraction(line, fraction);
            let rect = Rect::from_centre(point(x, y + row_offset * size.height * 3 / 4), size);
            if space.is_unobstructed(rect) && !taken.iter().any(|other| rect.overlaps(*other, 2)) {
                return Some(rect);
            }
        }
    }
    None
}

/// Draws a message as a pill with its text inside.
pub(super) fn draw_message_pill(
    label: &str,
    rect: Rect,
    text_scale_percent: i32,
    arrangement: &Arrangement,
) -> Group {
    let font_size = arrangement.font.label_font_size();
    let panel = Rectangle::new()
        .set("x", -rect.width / 2)
        .set("y", -rect.height / 2)
        .set("width", rect.width)
        .set("height", rect.height)
        .set(
            "rx",
            (font_size * 85 / 100).min(rect.height / if label.is_empty() { 6 } else { 2 }),
        );
    let mut group = Group::new()
        .set("class", if label.is_empty() { "pill dot" } else { "pill" })
        .set("data-message", "")
        .set("transform", rect.centre().to_svg_translate())
        .add(panel);
    if label.is_empty() {
        let (right, up, down) = (
            rect.width * 42 / 100,
            -rect.height * 36 / 100,
            rect.height / 8,
        );
        let flap = Path::new().set("class", "flap");
        group = group.add(flap.set("d", format!("M{} {up}L0 {down}L{right} {up}", -right)));
    }

    let mut lines = connection::wrap_message_text(label, arrangement.message_lines_max);
    lines.retain(|line| !line.is_empty());
    // The line height must match `measure_message_pill`. The lines are centred on the origin.
    let step = font_size * 6 / 5;
    let count = i32::try_from(lines.len()).expect("at most two");
    for (index, line) in (0..).zip(lines) {
        let y = (2 * index + 1 - count) * step / 2;
        let mut text = Text::new(line).set("y", y).set("dy", ".35em");
        // Only the text is scaled, because `rect` already has the scaled size.
        if text_scale_percent != 100 {
            let scale = format_two_decimals_max(f64::from(text_scale_percent) / 100.0);
            text = text.set("transform", format!("scale({scale})"));
        }
        group = group.add(text);
    }
    group
}
