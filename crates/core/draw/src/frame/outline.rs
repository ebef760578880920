//! Marks sets of actors: with a band if one can join them, and else with a halo behind each.

use crate::frame::bands::Band;
use crate::frame::placer::{Layer, NoteTone, Placer};
use crate::frame::plate::{Link, Subject};
use crate::geometry::Rect;
use crate::layout::note::HALO_WIDTH;
use crate::number::count_to_i32;
use crate::parts::figure::{corner_radius, draw_rounded_rect};
use crate::parts::shape_parts::with_fill;
use scene::appearance::callout::Callout;
use scene::cast::Actor;
use scene::picture::frames::outlines::Outline;
use svg::node::element::{Group, Rectangle};

impl Placer<'_> {
    /// Draws the bands of the outlined sets and of the callouts about sets, each with its name.
    pub(super) fn place_bands(&mut self) {
        let overlay = self.moment.overlay;
        for (index, outline) in overlay.outlines.iter().enumerate() {
            if self.list_runs(&outline.members).is_none() {
                self.place_halos(outline, &overlay.outlines[index..]);
            } else if !self.has_callout(outline) {
                self.place_outline(outline);
            }
        }
        for callout in &overlay.callouts {
            if self.names_band(callout) {
                self.place_band_of_callout(callout);
            }
        }
    }

    /// Returns whether a callout is about a set of actors that a band can join.
    pub(super) fn names_band(&self, callout: &Callout) -> bool {
        let Callout {
            actors, register, ..
        } = callout;
        let is_shown = |name: &String| {
            let mut values = actors.iter().map(|it| self.find_value(*it, name, None));
            values.all(|value| value.is_some())
        };
        actors.len() > 1
            && !register.as_ref().is_some_and(is_shown)
            && self.list_runs(actors).is_some()
    }

    /// Returns whether an author's own words take the place of the name of a set.
    fn has_callout(&self, outline: &Outline) -> bool {
        let mut callouts = self.moment.overlay.callouts.iter();
        let is_band = self.list_runs(&outline.members).is_some();
        callouts.any(|it| it.actors == outline.members && self.names_band(it) == is_band)
    }

    fn place_outline(&mut self, outline: &Outline) {
        let Outline { members, label, .. } = outline;
        let Some(band) = self.add_band(members, label, false) else {
            return;
        };
        let [shape, name] = ["set", "set-label"].map(|class| self.group_for(outline, class));
        if !self.draw_band(&band, members, [shape, name]) && !label.is_empty() {
            self.add_note(members, label, NoteTone::Quiet);
        }
    }

    fn place_band_of_callout(&mut self, callout: &Callout) {
        let Callout { text, actors, .. } = callout;
        let tone = NoteTone::from_text(text);
        let has_sign = !matches!(tone, NoteTone::Neutral);
        let Some(band) = self.add_band(actors, text, has_sign) else {
            return;
        };
        let group = self.group_for_callout(tone, actors);
        let name = self.describe_callout(group.clone(), callout);
        if !self.draw_band(&band, actors, [group, name]) {
            self.add_note(actors, text, tone);
        }
    }

    /// Adds a band below the actors and its name above them, each in one of the `groups`. Returns
    /// whether it has a name.
    fn draw_band(&mut self, band: &Band<'_>, members: &[Actor], groups: [Group; 2]) -> bool {
        let [shape, name] = groups.map(|group| {
            let order = if band.is_second { "second" } else { "first" };
            group.set("data-band", order)
        });
        // The rows of a grid are painted first, and their cells must keep their colours.
        let rows = members
            .iter()
            .filter_map(|it| self.layout.shapes().row(*it));
        let drawn = self.draw_band_shape(band, &Vec::from_iter(rows));
        self.add(Layer::Outlines, shape.add(drawn));
        let name = band.draw_name(name);
        name.map(|name| self.add(Layer::OutlineLabels, name))
            .is_some()
    }

    /// Draws the halos of a set, which is the first of the `remaining` ones.
    fn place_halos(&mut self, outline: &Outline, remaining: &[Outline]) {
        let mut group = self.group_for(outline, "set");
        for member in &outline.members {
            // A later halo lies on top, so it has to be smaller.
            let sets = remaining.iter().filter(|it| it.members.contains(member));
            group = group.add(self.draw_halo(*member, HALO_WIDTH * count_to_i32(sets.count())));
        }
        self.add(Layer::Outlines, group);
    }

    /// Writes the names of the sets that have halos, and points out an actor that is the only one
    /// they share.
    pub(super) fn label_halos(&mut self) {
        let actors = self.picture.cast().actors();
        let shared: Vec<Actor> = actors.filter(|actor| self.is_shared(*actor)).collect();
        if shared.len() == 1 {
            let text = self.picture.words().text("in_both");
            let group = Group::new().set("class", "set-label");
            self.label_members(text, &shared, &shared, group);
        }

        for outline in Vec::from_iter(self.list_sets_with_halos()) {
            if outline.label.is_empty() || self.has_callout(&outline) {
                continue;
            }
            // The label keeps away from where sets overlap.
            let mut near = outline.members.clone();
            if near.iter().any(|member| !shared.contains(member)) {
                near.retain(|member| !shared.contains(member));
            }
            let group = self.group_for(&outline, "set-label");
            self.label_members(&outline.label, &outline.members, &near, group);
        }
    }

    fn list_sets_with_halos(&self) -> impl Iterator<Item = Outline> {
        let outlines = self.moment.overlay.outlines.iter();
        outlines
            .filter(|outline| self.list_runs(&outline.members).is_none())
            .cloned()
    }

    /// Returns the area of an actor with the halos around it, which texts must not cut.
    pub(super) fn rect_with_halos(&self, actor: Actor) -> Rect {
        let sets = self.list_sets_with_halos();
        let n_halos = sets.filter(|set| set.members.contains(&actor)).count();
        let width = HALO_WIDTH * count_to_i32(n_halos);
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

    /// Writes the name of a set beside one of those of its members that are `near`.
    fn label_members(&mut self, text: &str, members: &[Actor], near: &[Actor], group: Group) {
        let places = near.iter().filter_map(|member| {
            let subject = Subject {
                actors: &[*member],
                areas: &[self.rect_with_halos(*member)],
            };
            let spots = self.list_spots_around(subject, Link::None, 0);
            self.find_place(self.list_plate_forms(text, false), spots, subject)
        });
        let Some(place) = places.min_by_key(|place| place.cost) else {
            return self.add_note(members, text, NoteTone::Quiet);
        };
        self.occupy(&place, text);
        self.add(Layer::OutlineLabels, place.plate.draw(group));
    }

    /// Returns whether an actor has the halos of different sets. Equal sets have no overlap to
    /// point out.
    fn is_shared(&self, actor: Actor) -> bool {
        let sets = self.list_sets_with_halos();
        let mut sets = sets.filter(|outline| outline.members.contains(&actor));
        let Some(first) = sets.next() else {
            return false;
        };
        sets.any(|other| other.members != first.members)
    }
}
