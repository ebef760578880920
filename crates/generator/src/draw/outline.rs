//! Draws sets of actors as outlines around their members, like `web/player/draw/outlines.js`.
//!
//! An outline is one wide stroke through the shapes of its members, on top of a wider one that is
//! its edge. Members that are not neighbours in one role are joined by a thin neck.

use crate::draw::arrangement::Arrangement;
use crate::draw::connection::CLEARANCE;
use crate::draw::figure::draw_rounded_rect;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::figure::OUTLINE_EXTENT;
use crate::draw::look::RoleLooks;
use crate::draw::message_placement::PlacementArea;
use crate::draw::shape_parts::with_fill;
use crate::frame::outlines::Outline;
use crate::measure;
use crate::scene::Scene;
use crate::scene::cast::Actor;
use std::fmt::Write;
use svg::node::element::{Circle, Group, Path, Text};

/// The radius of an outline and the width of a neck, in percent of the radius of shapes.
const RADIUS: i32 = 134;
const NECK: i32 = 30;
/// The width of the edge of an outline.
const EDGE: i32 = 3;
/// How far the plate behind a label extends beyond its text: to the sides, and up and down.
const PLATE: [i32; 2] = [6, 2];

/// Draws outlines and their labels, which belong above the lines of messages. Adds the labels to
/// the obstacles in `space`.
pub(super) fn draw_outlines(
    scene: &Scene,
    looks: &RoleLooks,
    outlines: &[Outline],
    space: &mut PlacementArea<'_>,
) -> [Group; 2] {
    let arrangement = space.arrangement;
    let mut group = Group::new().set("class", "sets");
    let mut labels = Vec::new();
    // Equal sets have one outline, and so no overlap to point out.
    let is_shared = |actor: &Actor| {
        let mut sets = outlines
            .iter()
            .map(|it| &it.members)
            .filter(|it| it.contains(actor));
        sets.next().is_some_and(|first| sets.any(|it| it != first))
    };
    let shared: Vec<Actor> = scene.cast.actors().filter(is_shared).collect();
    let joints: Vec<Point> = outlines
        .iter()
        .flat_map(|it| list_joints(&it.members, arrangement))
        .collect();
    for outline in outlines {
        let radius = arrangement.card(outline.members[0]).radius;
        let (body, necks) = trace_members(scene, &outline.members, arrangement);
        // Without a colour of its own, it has that of its members' role.
        let role = looks.look_of_actor(&scene.cast, outline.members[0]).class;
        let mut band = Group::new().set("class", format!("{role} set"));
        for (class, edge) in [("edge", 2 * EDGE), ("tint", 0)] {
            for (data, percent) in [(&necks, NECK), (&body, 2 * RADIUS)] {
                let path = Path::new().set("class", class).set("d", data.as_str());
                if !data.is_empty() {
                    band = band.add(path.set("stroke-width", radius * percent / 100 + edge));
                }
            }
        }
        group = group.add(with_fill(band, outline.fill));
        // The label keeps away from where outlines overlap.
        let mut members = outline.members.clone();
        if shared.contains(&members[0]) {
            members.reverse();
        }
        let label = place_label(&outline.label, &members, &joints, space);
        let label = label.map(|it| it.set("class", format!("{role} set-label")));
        labels.extend(label.map(|it| with_fill(it, outline.fill)));
    }

    for actor in &shared {
        let Point { x, y } = arrangement.shape_centre(*actor);
        let radius = arrangement.card(*actor).radius * RADIUS / 100;
        let ring = Circle::new().set("class", "overlap").set("r", radius);
        group = group.add(ring.set("cx", x).set("cy", y));
    }
    if let [actor] = shared[..] {
        labels.extend(place_label(
            scene.words.text("in_both"),
            &[actor],
            &joints,
            space,
        ));
    }
    let above = Group::new().set("class", "sets");
    [group, labels.into_iter().fold(above, Group::add)]
}

/// Returns the path through neighbouring members, and that of the necks between the others.
fn trace_members(scene: &Scene, members: &[Actor], arrangement: &Arrangement) -> (String, String) {
    let roles = members.chunk_by(|a, b| a.role == b.role);
    let (body, mut necks): (String, String) =
        roles.map(|it| trace_peers(scene, it, arrangement)).unzip();
    for pair in members.windows(2).filter(|it| it[0].role != it[1].role) {
        let [a, b] = [pair[0], pair[1]].map(|it| arrangement.shape_centre(it));
        let _ = write!(necks, "M{} {}L{} {}", a.x, a.y, b.x, b.y);
    }
    (body, necks)
}

/// Does the same for members that have one role.
fn trace_peers(scene: &Scene, members: &[Actor], arrangement: &Arrangement) -> (String, String) {
    let centre = |actor: &Actor| arrangement.shape_centre(*actor);
    let all: Vec<Point> = (scene
        .cast
        .actors_of_role(members[0].role)
        .map(|it| centre(&it)))
    .collect();
    let is_line = all.iter().all(|it| it.x == all[0].x) || all.iter().all(|it| it.y == all[0].y);
    let radius = arrangement.card(members[0]).radius;

    let (mut body, mut necks) = (String::new(), String::new());
    for Point { x, y } in members.iter().map(centre) {
        let _ = write!(body, "M{x} {y}h.1");
    }
    // Around a whole circle, the middle is filled.
    if members.len() == all.len() {
        let corners: Vec<String> = all.iter().map(|it| format!("{} {}", it.x, it.y)).collect();
        let _ = write!(body, "M{}", corners.join("L"));
    }
    let (first, last) = (members[0], members[members.len() - 1]);
    // In a circle, the last actor stands next to the first.
    let closes = !is_line && usize::from(last.number - first.number) + 1 == all.len();
    let mut may_skip_neck = closes;
    let pairs = members
        .windows(2)
        .map(|it| (it[0], it[1], it[1].number - it[0].number == 1));
    for (one, other, are_neighbours) in pairs.chain(closes.then_some((last, first, true))) {
        let (a, b) = (centre(&one), centre(&other));
        if are_neighbours {
            let _ = write!(body, "M{} {}L{} {}", a.x, a.y, b.x, b.y);
        } else if !std::mem::take(&mut may_skip_neck) {
            // In a line, it swerves around the others, on the side that has no values.
            let side = -arrangement.card(one).badge.x.signum().min(0) * 2 - 1;
            let aside = i32::from(is_line) * radius * 4;
            let aside = if a.x == b.x {
                point(-side * aside, 0)
            } else {
                point(0, -aside)
            };
            let bend = a.part_way(b, 1, 2).plus(aside);
            let _ = write!(
                necks,
                "M{} {}Q{} {} {} {}",
                a.x, a.y, bend.x, bend.y, b.x, b.y
            );
        }
    }
    (body, necks)
}

/// Returns points on the way from each member to the next, if they are neighbours.
fn list_joints(members: &[Actor], arrangement: &Arrangement) -> Vec<Point> {
    let centre = |it| arrangement.shape_centre(it);
    // Between other members stands an actor that a label must not seem to be about.
    let peers = arrangement
        .actor_rects
        .keys()
        .filter(|it| it.role == members[0].role);
    let is_between = |a: Point, b: Point| {
        let middle = a.part_way(b, 1, 2);
        (peers.clone()).any(|it| centre(*it).distance_to(middle) + 2 < a.distance_to(middle))
    };
    let pairs = members.windows(2).map(|it| (centre(it[0]), centre(it[1])));
    let neighbours: Vec<_> = pairs.filter(|(a, b)| !is_between(*a, *b)).collect();
    let at = |quarters| {
        neighbours
            .iter()
            .map(move |(a, b)| a.part_way(*b, quarters, 4))
    };
    [2, 1, 3].into_iter().flat_map(at).collect()
}

/// Writes a text beside some members, at the first place that is free, and not on the `joints` of
/// any outline.
fn place_label(
    text: &str,
    members: &[Actor],
    joints: &[Point],
    space: &mut PlacementArea<'_>,
) -> Option<Group> {
    let arrangement = space.arrangement;
    let font_size = arrangement.font.label_font_size();
    let size = Size {
        width: measure::bold_text_width(text, font_size) + 2 * PLATE[0],
        height: font_size,
    };
    let reach = arrangement.card(members[0]).radius * OUTLINE_EXTENT / 100 + CLEARANCE + 1;
    // Between two members, no route ends.
    let mut origins = list_joints(members, arrangement);
    origins.extend(members.iter().map(|it| arrangement.shape_centre(*it)));
    let origins = || origins.iter().copied();
    let beside = |from: Point, (x, y): (i32, i32)| {
        let offset = point(x * (reach + size.width / 2), y * (reach + size.height / 2));
        Rect::from_centre(from.plus(offset), size)
    };
    // Messages come from the sides, so below or above it is less in their way.
    let vertical = origins().flat_map(|from| [(0, 1), (0, -1)].map(|it| beside(from, it)));
    let at_sides = |sides: [(i32, i32); 2]| {
        origins().flat_map(move |from| {
            let inwards = if from.x < 0 { 1 } else { -1 };
            sides.map(|(x, y)| beside(from, (x * inwards, y)))
        })
    };
    let is_on_outline = |place: Rect| {
        let mut points = joints.iter().map(|it| Rect::from_centre(*it, Size::ZERO));
        points.any(|it| it.overlaps(place, reach - 2))
    };
    // Diagonally from a single shape, a label would seem to be about its neighbour.
    let diagonal = at_sides([(-1, -1), (1, -1)]).filter(|_| members.len() > 1);
    // Between the rows of a lane, no message rests.
    let side = -arrangement.card(members[0]).badge.x.signum();
    let between_rows = list_joints(members, arrangement)
        .into_iter()
        .filter(|_| side != 0);
    let between_rows = between_rows.map(|from| beside(from, (side, 0)));
    let places = between_rows
        .chain(vertical)
        .chain(at_sides([(1, 0), (-1, 0)]));
    // On a phone, two labels may only fit above each other.
    let higher = origins().map(|from| beside(from, (0, -1)).shifted(point(0, -size.height - 4)));
    let mut places = places.chain(diagonal).chain(higher);
    let place = places.find(|it| space.is_unobstructed(*it) && !is_on_outline(*it))?;
    space.names.push(place);
    // Routes run between the rows, too, and would strike the text out.
    let plate = Size {
        width: size.width,
        height: size.height + 2 * PLATE[1],
    };
    let plate = Rect::from_centre(point(0, 0), plate);
    let group = Group::new()
        .set("class", "set-label")
        .add(draw_rounded_rect("plate", plate, plate.height / 4))
        .add(Text::new(text).set("dy", ".35em"));
    Some(group.set("transform", place.centre().to_svg_translate()))
}
