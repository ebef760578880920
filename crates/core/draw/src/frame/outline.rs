//! Marks sets of actors: with a bracket if they stand in one lane, and else with a halo behind
//! each.

use crate::frame::brackets::draw_bracket;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, NoteTone, Placer};
use crate::geometry::Rect;
use crate::layout::note::HALO_WIDTH;
use crate::number::count_to_i32;
use crate::parts::figure::{corner_radius, draw_rounded_rect};
use crate::parts::shape_parts::with_fill;
use scene::cast::Actor;
use scene::picture::frames::outlines::Outline;
use svg::node::element::{Group, Rectangle};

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
                    group = group.add(self.draw_halo(*member, HALO_WIDTH * count_to_i32(n_sets)));
                }
            }
            self.add(Layer::Outlines, group);
        }
    }

    /// Writes the names of the sets, and points out an actor that is the only one they share.
    pub(super) fn label_outlines(&mut self) {
        let actors = self.picture.cast().actors();
        let shared: Vec<Actor> = actors.filter(|actor| self.is_shared(*actor)).collect();
        if shared.len() == 1 {
            let group = Group::new().set("class", "set-label");
            self.label_members(
                self.picture.words().text("in_both"),
                &shared,
                &shared,
                group,
            );
        }

        let overlay = self.moment.overlay;
        for outline in &overlay.outlines {
            // An author's own words take the place of the name.
            let mut callouts = overlay.callouts.iter();
            let has_callout = callouts.any(|callout| callout.actors == outline.members);
            if outline.label.is_empty() || has_callout {
                continue;
            }

            // The label keeps away from where sets overlap.
            let mut near = outline.members.clone();
            if near.iter().any(|member| !shared.contains(member)) {
                near.retain(|member| !shared.contains(member));
            }
            let group = self.group_for(outline, "set-label");
            self.label_members(&outline.label, &outline.members, &near, group);
        }
    }

    /// Returns the area of an actor with the halos around it, which texts must not cut.
    pub(super) fn rect_with_halos(&self, actor: Actor) -> Rect {
        let sets = self.moment.overlay.outlines.iter().map(|set| &set.members);
        let halos = sets.filter(|set| set.contains(&actor) && self.bracket_side(set).is_none());
        let width = HALO_WIDTH * count_to_i32(halos.count());
        self.layout.whole_rect(actor).grown(width)
    }

    /// Draws a halo behind an actor's card, or behind its shape if the card has no border.
    fn draw_halo(&self, actor: Actor, width: i32) -> Rectangle {
        let layout = self.layout;
        let card = layout.card(actor);
        if card.has_border {
            let area = layout.whole_rect(actor).grown(width);
            return draw_rounded_rect("member-halo", area, corner_radius(layout.font()) + width);
        }

        let circle = layout.ring_rect(actor).grown(width);
        draw_rounded_rect("member-halo", circle, circle.width / 2)
    }

    /// Without a colour of its own, a set has that of its members' role.
    fn group_for(&self, outline: &Outline, class: &str) -> Group {
        let member = outline.members[0];
        let look = self
            .drawing
            .looks()
            .look_of_actor(self.picture.cast(), member);
        let group = Group::new().set("class", format!("{} {class}", look.class));
        with_fill(group, outline.fill)
    }

    /// Writes the name of a set beside those of its members that are `near`.
    fn label_members(&mut self, text: &str, members: &[Actor], near: &[Actor], group: Group) {
        let around =
            |member: &Actor| self.find_plate_around(text, &[self.rect_with_halos(*member)]);
        let plate = self
            .find_plate_at_bracket(text, near)
            .or_else(|| near.iter().find_map(around));
        let Some(plate) = plate else {
            return self.add_note(members, text, NoteTone::Quiet);
        };
        self.occupied.add(plate.area, ItemKind::Plate, text);
        self.add(Layer::OutlineLabels, plate.draw(group));
    }

    /// Returns whether an actor is in different sets. Equal sets have no overlap to point out.
    fn is_shared(&self, actor: Actor) -> bool {
        let outlines = self.moment.overlay.outlines.iter();
        let mut sets = outlines.filter(|outline| outline.members.contains(&actor));
        let Some(first) = sets.next() else {
            return false;
        };
        sets.any(|other| other.members != first.members)
    }
}
