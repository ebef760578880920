//! Places sets of actors as outlines around their members, with labels.
//!
//! An outline is one wide stroke through the shapes of its members, on top of a wider one that is
//! its edge. Members that are not neighbours in one role are joined by a thin neck.

use crate::draw::arrangement::Arrangement;
use crate::draw::figure::draw_rounded_rect;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::place::occupied::Kind;
use crate::draw::place::placer::{Layer, Placer};
use crate::draw::place::plate::{Request, list_forms};
use crate::draw::shape_parts::with_fill;
use crate::frame::outlines::Outline;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use std::fmt::Write;
use svg::node::element::{Circle, Group, Path};

/// The radius of an outline and the width of a neck, in percent of the radius of shapes.
const RADIUS: i32 = 134;
const NECK: i32 = 30;
/// The width of the edge of an outline.
const EDGE: i32 = 3;

impl Placer<'_> {
    pub(super) fn place_outlines(&mut self) {
        for outline in &self.moment.overlay.outlines {
            let radius = self.arrangement.card(outline.members[0]).radius;
            let (body, necks) = trace_members(self.picture, &outline.members, self.arrangement);
            let mut band = self.group_for(outline, "set");
            for (class, edge) in [("edge", 2 * EDGE), ("tint", 0)] {
                for (data, percent) in [(&necks, NECK), (&body, 2 * RADIUS)] {
                    let path = Path::new().set("class", class).set("d", data.as_str());
                    if !data.is_empty() {
                        band = band.add(path.set("stroke-width", radius * percent / 100 + edge));
                    }
                }
            }
            self.add(Layer::Outlines, band);
            let parts = self.list_parts(&outline.members);
            self.occupied.backgrounds.extend(parts);
        }
        for actor in self.list_shared() {
            let Rect { x, y, width, .. } = self.list_parts(&[actor])[0];
            let ring = Circle::new().set("class", "overlap").set("r", width / 2);
            self.add(Layer::Outlines, ring.set("cx", x).set("cy", y));
        }
    }

    pub(super) fn label_outlines(&mut self) {
        let (outlines, shared) = (&self.moment.overlay.outlines, self.list_shared());
        for outline in outlines.iter().filter(|it| !it.label.is_empty()) {
            // The label keeps away from where outlines overlap.
            let mut members = outline.members.clone();
            if members.iter().any(|it| !shared.contains(it)) {
                members.retain(|it| !shared.contains(it));
            }
            let group = self.group_for(outline, "set-label");
            if !self.label_members(&outline.label, &members, group) {
                self.add_note(&outline.members, &outline.label, "callout quiet");
            }
        }
        let (text, group) = (self.picture.words.text("in_both"), Group::new());
        if shared.len() == 1 && !self.label_members(text, &shared, group.set("class", "set-label"))
        {
            self.add_note(&shared, text, "callout quiet");
        }
    }

    /// Without a colour of its own, an outline has that of its members' role.
    fn group_for(&self, outline: &Outline, class: &str) -> Group {
        let role = self
            .looks
            .look_of_actor(&self.picture.cast, outline.members[0]);
        let group = Group::new().set("class", format!("{} {class}", role.class));
        with_fill(group, outline.fill)
    }

    /// Writes a text beside some members. Returns whether there is room.
    fn label_members(&mut self, text: &str, members: &[Actor], group: Group) -> bool {
        let bottom = self.occupied.bounds.bottom();
        let plates = self.list_parts(members).into_iter().filter_map(|part| {
            self.find_plate(&Request {
                forms: list_forms(text),
                targets: &[part],
                has_pointer: false,
            })
        });
        let Some(plate) = plates.min_by_key(|it| (it.area.bottom().max(bottom), it.cost)) else {
            return false;
        };
        self.occupied.add(plate.area, Kind::Plate, text);
        let backing = draw_rounded_rect("plate", plate.area, plate.font_size / 3);
        self.add(Layer::OutlineLabels, plate.write(group.add(backing)));
        true
    }

    /// Lists the actors in different sets. Equal sets have one outline, and so no overlap.
    fn list_shared(&self) -> Vec<Actor> {
        let is_shared = |actor: &Actor| {
            let sets = self.moment.overlay.outlines.iter().map(|it| &it.members);
            let mut sets = sets.filter(|it| it.contains(actor));
            sets.next().is_some_and(|first| sets.any(|it| it != first))
        };
        self.picture.cast.actors().filter(is_shared).collect()
    }

    /// Lists the areas of an outline around neighbours in a line, and around each other member.
    fn list_parts(&self, members: &[Actor]) -> Vec<Rect> {
        let area = |actor: &Actor| {
            let size = Size::square(self.arrangement.card(*actor).radius * RADIUS / 50);
            Rect::from_centre(self.arrangement.shape_centre(*actor), size)
        };
        let are_in_line = |a: &Actor, b: &Actor| {
            let (one, other) = (area(a), area(b));
            a.role == b.role && a.number + 1 == b.number && (one.x == other.x || one.y == other.y)
        };
        let runs = members.chunk_by(are_in_line);
        (runs.filter_map(|it| it.iter().map(area).reduce(Rect::union))).collect()
    }
}

/// Returns the path through neighbouring members, and that of the necks between the others.
fn trace_members(
    picture: &Picture,
    members: &[Actor],
    arrangement: &Arrangement,
) -> (String, String) {
    let roles = members.chunk_by(|a, b| a.role == b.role);
    let (body, mut necks): (String, String) = roles
        .map(|it| trace_peers(picture, it, arrangement))
        .unzip();
    for pair in members.windows(2).filter(|it| it[0].role != it[1].role) {
        let [a, b] = [pair[0], pair[1]].map(|it| arrangement.shape_centre(it));
        let _ = write!(necks, "M{} {}L{} {}", a.x, a.y, b.x, b.y);
    }
    (body, necks)
}

/// Does the same for members that have one role.
fn trace_peers(
    picture: &Picture,
    members: &[Actor],
    arrangement: &Arrangement,
) -> (String, String) {
    let centre = |actor: &Actor| arrangement.shape_centre(*actor);
    let all: Vec<Point> = (picture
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
