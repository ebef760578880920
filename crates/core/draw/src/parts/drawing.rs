//! Joins the three things that all drawing needs: what to show, how it looks, and where it goes.

use crate::layout::Layout;
use crate::parts::emphasis::draw_outline;
use crate::parts::figure;
use crate::parts::headings::role_names;
use crate::style::look::RoleLooks;
use scene::Picture;
use scene::appearance::flight::{FlightStatus, Weight};
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use scene::picture::frames::moment::Moment;
use std::collections::BTreeSet;
use svg::node::element::{Group, Text};

/// A picture that is ready to be drawn: each of its actors has a place in the layout.
#[derive(Clone, Copy)]
pub struct Drawing<'a> {
    picture: &'a Picture,
    looks: &'a RoleLooks,
    layout: &'a Layout,
}

impl<'a> Drawing<'a> {
    /// Joins a picture with a layout. Panics if that lacks one of its actors.
    pub fn new(picture: &'a Picture, looks: &'a RoleLooks, layout: &'a Layout) -> Drawing<'a> {
        assert!(
            picture.cast().actors().all(|actor| layout.has_actor(actor)),
            "each actor has a place"
        );
        Drawing {
            picture,
            looks,
            layout,
        }
    }

    /// Returns the drawing of another moment of the same scene, in the same places.
    pub(crate) fn showing(self, picture: &'a Picture) -> Drawing<'a> {
        Drawing::new(picture, self.looks, self.layout)
    }

    pub(crate) fn picture(self) -> &'a Picture {
        self.picture
    }

    pub(crate) fn looks(self) -> &'a RoleLooks {
        self.looks
    }

    pub(crate) fn layout(self) -> &'a Layout {
        self.layout
    }

    /// Creates the empty group that will contain everything.
    pub(crate) fn root_group(self) -> Group {
        let Drawing {
            picture, layout, ..
        } = self;
        let bars = match picture.diagram().map(|diagram| &*diagram.kind) {
            Some(DiagramKind::Bars(bars)) => Some(bars),
            _ => None,
        };

        let classes = [
            ("world", true),
            ("shapes", layout.has_shapes()),
            ("has-ground", !layout.shapes().panels().is_empty()),
            (
                "has-lanes",
                bars.is_some() || picture.sequence_diagram().is_some(),
            ),
            (
                "hides-messages",
                bars.is_some_and(|bars| !bars.shows_messages),
            ),
        ];
        let classes = classes
            .into_iter()
            .filter_map(|(class, applies)| applies.then_some(class));
        Group::new()
            .set("class", Vec::from_iter(classes).join(" "))
            .set("font-size", layout.font().value_size)
    }

    /// Draws an actor at its position.
    pub(crate) fn draw_actor(self, actor: Actor) -> Group {
        self.draw_actor_with_marks(actor, &[])
    }

    /// The same with a mark on the registers that have these indices.
    pub(crate) fn draw_actor_with_marks(self, actor: Actor, marked: &[usize]) -> Group {
        let Drawing {
            picture,
            looks,
            layout,
        } = self;
        let look = looks.look_of_actor(picture.cast(), actor);
        let card = layout.card(actor);
        let figure = figure::draw_actor(picture, actor, look, card, layout.font(), marked);
        let centre = layout.actor_centre(actor);
        figure.set("transform", centre.to_svg_translate())
    }

    /// Draws the name of each role once, above its actors.
    pub(crate) fn draw_role_names(self) -> Group {
        let Drawing {
            picture,
            looks,
            layout,
        } = self;
        let mut group = Group::new()
            .set("class", "roles")
            .set("aria-hidden", "true");
        if layout.name_positions().len() < 2 {
            return group;
        }

        let names = role_names(picture).zip(picture.cast().role_sizes());
        for ((name, (role, _)), position) in names.zip(layout.name_positions()) {
            let text = Text::new(name)
                .set("class", looks.look_of_role(role).class)
                .set("transform", position.to_svg_translate())
                .set("dy", ".35em");
            group = group.add(text);
        }
        group
    }

    /// Marks the actors that a moment is about, and the one that its leading messages go to. Those
    /// that have gone wrong are red. `web/slide/draw/emphasis.js` chooses the same ones.
    pub(crate) fn draw_highlights(self, moment: Moment<'_>) -> Group {
        let picture = moment.picture;
        let mut actors: BTreeSet<Actor> = moment.subjects.iter().copied().collect();
        actors.extend(picture.highlighted_actors());
        // If all actors of a lane were marked, none would stand out.
        let subjects = actors.clone();
        actors.retain(|actor| {
            let mut lane = picture.cast().actors_of_role(actor.role);
            picture.cast().role_size(actor.role) == 1 || lane.any(|peer| !subjects.contains(&peer))
        });

        let leading = moment
            .flights
            .iter()
            .filter(|flight| flight.weight == Weight::Main && flight.status != FlightStatus::Lost);
        if let [receiver] = Vec::from_iter(BTreeSet::from_iter(leading.map(|flight| flight.to)))[..]
            && self.layout.card(receiver).has_border
        {
            actors.insert(receiver);
        }

        let callouts = moment.overlay.callouts.iter();
        let complaints = callouts.filter(|callout| callout.text.starts_with('✕'));
        let mut wrong = Vec::from_iter(complaints.flat_map(|callout| &callout.actors));
        wrong.extend(moment.overlay.blame.iter().flat_map(|blame| &blame.actors));

        actors.retain(|actor| !picture.hides_role(actor.role));
        let highlights = actors.into_iter().map(|actor| {
            let class = if wrong.contains(&&actor) || picture.is_dead(actor) {
                "wrong"
            } else {
                self.looks.look_of_actor(picture.cast(), actor).class
            };
            self.draw_highlight(actor).set("class", class)
        });
        highlights.fold(Group::new(), Group::add)
    }

    /// Outlines the card or the row of an actor, or else puts a halo around its shape.
    fn draw_highlight(self, actor: Actor) -> Group {
        let layout = self.layout;
        if let Some(outline) = draw_outline(layout, actor) {
            return Group::new().add(outline);
        }

        let card = layout.card(actor);
        let class = if card.is_shape { "halo" } else { "look" };
        Group::new()
            .set("transform", layout.actor_centre(actor).to_svg_translate())
            .add(figure::draw_ring(class, card, 0, layout.font()))
    }
}
