//! Marks sets of actors: with a bracket if they stand in one lane, and else with a halo behind
//! each.

use crate::draw::frame::occupied::ItemKind;
use crate::draw::frame::placer::{Layer, Placer};
use crate::draw::geometry::polyline::Polyline;
use crate::draw::geometry::{Rect, Side};
use crate::draw::layout::figure::count_to_i32;
use crate::draw::parts::bracket;
use crate::draw::parts::figure::{corner_radius, draw_rounded_rect};
use crate::draw::parts::note::Plate;
use crate::draw::parts::shape_parts::{ring_rect, with_fill};
use crate::moment::outlines::Outline;
use crate::scene::cast::Actor;
use svg::node::element::{Group, Path};

/// The width of a halo.
const HALO: i32 = 6;

impl Placer<'_> {
    pub(super) fn place_outlines(&mut self) {
        let outlines = &self.moment.overlay.outlines;
        for (index, outline) in outlines.iter().enumerate() {
            let mut group = self.group_for(outline, "set");
            if let Some(lines) = self.add_bracket(&outline.members) {
                group = group.add(draw_bracket(&lines));
            } else {
                for member in &outline.members {
                    // A later halo lies on top, so it has to be smaller.
                    let n_sets = outlines[index..]
                        .iter()
                        .filter(|other| other.members.contains(member))
                        .count();
                    let (area, radius) = self.halo_of(*member, HALO * count_to_i32(n_sets));
                    group = group.add(draw_rounded_rect("member-halo", area, radius));
                }
            }
            self.add(Layer::Outlines, group);
        }
    }

    /// Returns the area of an actor's halo, and the radius of its corners.
    fn halo_of(&self, actor: Actor, width: i32) -> (Rect, i32) {
        let (layout, card) = (self.layout, self.layout.card(actor));
        if card.has_border {
            return (
                layout.whole_rect(actor).grown(width),
                corner_radius(layout.font) + width,
            );
        }
        let area = ring_rect(card)
            .shifted(layout.actor_rects[&actor].centre())
            .grown(width);
        (area, area.width / 2)
    }

    /// Returns the side on which a bracket can join these actors.
    pub(super) fn bracket_side(&self, members: &[Actor]) -> Option<Side> {
        let role = members.first()?.role;
        let is_one_lane = members.iter().all(|member| member.role == role);
        self.layout.note_side(role).filter(|_| is_one_lane)
    }

    /// Reserves a bracket outside of the earlier ones of its lane, and returns its lines.
    pub(super) fn add_bracket(&mut self, members: &[Actor]) -> Option<Vec<Polyline>> {
        let side = self.bracket_side(members)?;
        let mut members = members.to_vec();
        members.sort_unstable();
        let level = 1 + self.count_brackets(members[0].role);
        let lines = bracket::trace(&self.list_runs(&members), side, level, self.layout.font);

        self.brackets.push(members);
        for line in &lines {
            self.occupied.add_line(line.clone(), false);
        }
        Some(lines)
    }

    /// Groups the cards of those members that stand next to each other.
    fn list_runs(&self, members: &[Actor]) -> Vec<Vec<Rect>> {
        let card_of = |member: &Actor| self.layout.whole_rect(*member);
        let runs = members.chunk_by(|one, next| one.number + 1 == next.number);
        runs.map(|run| run.iter().map(card_of).collect()).collect()
    }

    pub(super) fn count_brackets(&self, role: usize) -> i32 {
        count_to_i32(
            self.brackets
                .iter()
                .filter(|members| members[0].role == role)
                .count(),
        )
    }

    /// Finds the place for a text beyond the brackets, level with some of their members.
    pub(super) fn find_plate_at_bracket<'t>(
        &self,
        text: &'t str,
        members: &[Actor],
    ) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        // Beside an actor that the bracket skips, it would seem to be about that one.
        let longest = self.list_runs(members).into_iter().max_by_key(Vec::len)?;
        let cards = longest.into_iter().reduce(Rect::union)?;
        let depth = bracket::depth(self.count_brackets(members[0].role), self.layout.font);
        self.find_plate_beside(text, cards.grown(depth), side)
            .or_else(|| self.find_plate_beside(text, cards.grown(HALO), side.opposite()))
    }

    pub(super) fn label_outlines(&mut self) {
        let shared = self.list_shared();
        if shared.len() == 1 {
            let group = Group::new().set("class", "set-label");
            self.label_members(self.picture.words.text("in_both"), &shared, &shared, group);
        }

        for outline in self
            .moment
            .overlay
            .outlines
            .iter()
            .filter(|outline| !outline.label.is_empty())
        {
            // An author's own words take the place of the name.
            if self
                .moment
                .overlay
                .callouts
                .iter()
                .any(|callout| callout.actors == outline.members)
            {
                continue;
            }
            // The label keeps away from where sets overlap.
            let mut own = outline.members.clone();
            if own.iter().any(|member| !shared.contains(member)) {
                own.retain(|member| !shared.contains(member));
            }
            let group = self.group_for(outline, "set-label");
            self.label_members(&outline.label, &outline.members, &own, group);
        }
    }

    /// Without a colour of its own, a set has that of its members' role.
    fn group_for(&self, outline: &Outline, class: &str) -> Group {
        let role = self
            .looks
            .look_of_actor(&self.picture.cast, outline.members[0]);
        with_fill(
            Group::new().set("class", format!("{} {class}", role.class)),
            outline.fill,
        )
    }

    /// Writes the name of a set beside those of its members that are `near`.
    fn label_members(&mut self, text: &str, members: &[Actor], near: &[Actor], group: Group) {
        let around =
            |member: &Actor| self.find_plate_around(text, &[self.layout.whole_rect(*member)]);
        let plate = self
            .find_plate_at_bracket(text, near)
            .or_else(|| near.iter().find_map(around));
        let Some(plate) = plate else {
            return self.add_note(members, text, "callout quiet");
        };
        self.occupied.add(plate.area, ItemKind::Plate, text);
        self.add(Layer::OutlineLabels, plate.draw(group));
    }

    /// Lists the actors in different sets. Equal sets have no overlap to point out.
    fn list_shared(&self) -> Vec<Actor> {
        let is_shared = |actor: &Actor| {
            let sets = self
                .moment
                .overlay
                .outlines
                .iter()
                .map(|outline| &outline.members);
            let mut sets = sets.filter(|members| members.contains(actor));
            sets.next()
                .is_some_and(|first| sets.any(|other| other != first))
        };
        self.picture.cast.actors().filter(is_shared).collect()
    }
}

pub(super) fn draw_bracket(lines: &[Polyline]) -> Path {
    Path::new()
        .set("class", "bracket")
        .set("d", bracket::path_data(lines))
}
