//! Turns a picture into a [`Layout`]: the place of every actor, and the wires between them.
//!
//! Authors say who takes part in a scene, but never where they stand. We have to find places that
//! suit the window, and that have room for the longest values and messages that readers may see,
//! so that no actor moves while the scene plays.
//!
//! # Example
//!
//! The Paxos scene `prepare` has four roles with one actor each. A slide is 1152 units wide, with
//! the origin at its centre, and gets this layout at font size 27:
//!
//! ```text
//! x =    -508          -177                  275         508
//!     +--------+   +----------+         +----------+ +---------+
//!     | client |---| proposer |---------| acceptor | | learner |   shapes at y = -73
//!     +--------+   +----------+         +----------+ +---------+
//!         |             +------------------------------+  |
//!         +-----------------------------------------------+
//! ```
//!
//! Each actor is a *card*, which holds its shape and its values. Each role has a *lane*, which is
//! a column here, and a row on a phone. The gaps differ, because each has room for
//! the messages that cross it: the wire to the acceptor runs from x = -61 to 151, while nothing
//! passes between the last two lanes. Wires that skip a lane go around it on a *trunk*.
//!
//! # Invariants
//!
//! `LayoutBuilder` is the only way to create a layout, and asserts that:
//!
//! - Exactly the actors of the cast have a place, and each role has a card.
//! - Either every role has a place for its name, or none has.
//! - A connection leads from an actor to a later one of the cast, and has at least two corners.
//! - The connections are sorted, and no pair of actors has two.
//!
//! Afterwards, only the panels and the area of the diagram can change.
//!
//! # Where to read on
//!
//! A storyboard asks for a layout with `arrange_picture`, in `storyboard/arrange.rs`. For most
//! pictures, that leads here:
//!
//! 1. `needs` measures what a picture and its neighbouring slides have to show.
//! 2. `lanes` compares the *plans* at each `scale`. A plan gives each actor a *cell* that is large
//!    enough on all those slides. Start reading there.
//! 3. `assemble` puts the picture's own cards, which `figure` lays out, into these cells.
//! 4. `route` adds the wires. Actors of one lane that send to each other are *peers*, and are
//!    joined by arcs or stand in a circle.
//!
//! Services share columns, which the package `scene` chooses, and `system` makes their plan. A grid
//! may *continue* the rows of the last lane. Rings, bars and lifelines place their actors
//! themselves, in [`crate::diagram`].

mod assemble;
pub(crate) mod bounds;
pub(crate) mod builder;
pub(crate) mod card;
pub(crate) mod card_name;
mod circle;
mod classic_card;
mod columns;
pub(crate) mod contents;
mod detour;
pub(crate) mod figure;
mod gaps;
mod index;
mod lane_needs;
pub(crate) mod lanes;
pub(crate) mod message;
pub(crate) mod needs;
pub(crate) mod note;
mod plan;
pub(crate) mod queue;
pub(crate) mod route;
mod rows;
pub(crate) mod scale;
pub(crate) mod shapes;
pub(crate) mod state_tag;
mod system;
pub mod value_size;
pub mod viewport;

use crate::geometry::{Point, Rect, Size};
use crate::layout::card::{ActorCard, FontMetrics};
use crate::layout::shapes::ShapeLayout;
use scene::View;
use scene::cast::{Actor, Cast, RoleIndex};
use std::collections::BTreeMap;

/// The places of everything that stays still during a run, relative to the centre of the picture.
///
/// Methods that take an actor panic if it is not in the cast that the layout was built for.
#[derive(Clone, Debug)]
pub struct Layout {
    format: Format,
    /// The card of each role, in the order of the cast. All actors of a role share it.
    cards: Vec<ActorCard>,
    /// The bounding box of each actor, including its speech bubble.
    actor_rects: BTreeMap<Actor, Rect>,
    /// Sorted by their ends, with at most one for each pair of actors.
    connections: Vec<Connection>,
    bundle: Bundle,
    /// One for each role, or none at all.
    name_positions: Vec<Point>,
    cluster: Option<Rect>,
    diagram_area: Option<Rect>,
    /// Empty if the actors are plain cards.
    shapes: ShapeLayout,
}

impl Layout {
    /// Asserts the invariants that the module's documentation lists.
    fn assert_complete(&self, cast: &Cast) {
        let n_roles = cast.n_roles();
        assert!(self.actors().eq(cast.actors()), "each actor has a place");
        assert_eq!(self.cards.len(), n_roles, "each role has a card");
        assert!(
            self.name_positions.is_empty() || self.name_positions.len() == n_roles,
            "either all roles have a place for their name, or none has"
        );

        for wire in &self.connections {
            assert!(wire.from < wire.to, "a wire starts at the earlier actor");
            assert!(
                self.has_actor(wire.from) && self.has_actor(wire.to),
                "a wire joins actors of the cast"
            );
            assert!(wire.corners.len() >= 2, "a wire has two ends");
        }
        let pairs = self.connections.iter().map(|wire| (wire.from, wire.to));
        assert!(
            pairs.is_sorted_by(|one, next| one < next),
            "wires are sorted, and none is repeated"
        );
        self.shapes.assert_belongs_to(cast);
    }

    /// Returns the size of the picture: that of its viewport, or more if the cast does not fit.
    pub fn size(&self) -> Size {
        self.format.size
    }

    /// Returns the font sizes for which the texts have room.
    pub fn font(&self) -> FontMetrics {
        self.format.font
    }

    /// Returns whether the roles follow each other downwards, rather than from left to right.
    pub(crate) fn is_tall(&self) -> bool {
        self.format.is_tall
    }

    /// Returns the number of lines into which the label of a message may be broken.
    pub(crate) fn message_lines_max(&self) -> usize {
        self.format.message_lines_max
    }

    /// Returns whether the actors are coloured shapes, rather than plain cards.
    pub fn has_shapes(&self) -> bool {
        self.format.view == View::Shapes
    }

    /// Returns the panels, headers and other parts around shapes. Plain cards have none of them.
    pub fn shapes(&self) -> &ShapeLayout {
        &self.shapes
    }

    /// Returns the centre of each role's name. It is empty in diagrams that name no roles.
    pub(crate) fn name_positions(&self) -> &[Point] {
        &self.name_positions
    }

    /// Returns the box that groups some roles, if there is one.
    pub fn cluster(&self) -> Option<Rect> {
        self.cluster
    }

    /// Returns the area of the scene's diagram, if that stands apart from the actors.
    pub(crate) fn diagram_area(&self) -> Option<Rect> {
        self.diagram_area
    }

    /// Returns the wires along which messages travel.
    pub fn connections(&self) -> &[Connection] {
        &self.connections
    }

    /// Returns the line that stands for the idle wires which skip a lane.
    pub fn bundle(&self) -> &Bundle {
        &self.bundle
    }

    /// Lists the actors in the order of the cast.
    pub fn actors(&self) -> impl Iterator<Item = Actor> + Clone {
        self.actor_rects.keys().copied()
    }

    /// Returns whether an actor has a place.
    pub(crate) fn has_actor(&self, actor: Actor) -> bool {
        self.actor_rects.contains_key(&actor)
    }

    /// Lists the bounding boxes of all actors, in the order of the cast.
    pub fn actor_rects(&self) -> impl Iterator<Item = Rect> {
        self.actor_rects.values().copied()
    }

    /// Returns the bounding box of an actor, including its speech bubble.
    pub fn actor_rect(&self, actor: Actor) -> Rect {
        self.actor_rects[&actor]
    }

    /// Returns the point to which the positions on an actor's card are relative.
    pub(crate) fn actor_centre(&self, actor: Actor) -> Point {
        self.actor_rect(actor).centre()
    }

    /// Returns the card of each role, in the order of the cast.
    pub fn cards(&self) -> &[ActorCard] {
        &self.cards
    }

    /// Returns the card of an actor.
    pub fn card(&self, actor: Actor) -> &ActorCard {
        &self.cards[actor.role]
    }

    /// Returns the centre of an actor's shape.
    pub fn shape_centre(&self, actor: Actor) -> Point {
        self.actor_centre(actor) + self.card(actor).badge
    }

    /// Returns the area of an actor with its values, and with its panel if it has one. Its speech
    /// bubble is left out.
    pub fn whole_rect(&self, actor: Actor) -> Rect {
        let own = self.actor_rect_without_bubble(actor);
        self.shapes.row(actor).map_or(own, |row| row.union(own))
    }

    /// Returns the corners of the route from one actor to another. If the layout has none, it is
    /// straight.
    pub fn route(&self, from: Actor, to: Actor) -> Vec<Point> {
        let ends = (from.min(to), from.max(to));
        let mut connections = self.connections.iter();
        let Some(route) = connections.find(|route| (route.from, route.to) == ends) else {
            let sender = self.actor_rect_without_bubble(from);
            let receiver = self.actor_rect_without_bubble(to);
            return vec![
                sender.nearest_to(receiver.centre()),
                receiver.nearest_to(sender.centre()),
            ];
        };

        let mut corners = route.corners.clone();
        // Both directions share one connection, which starts at the earlier actor.
        if from > to {
            corners.reverse();
        }
        corners
    }

    /// Returns the part of an actor that identifies it. That is the row with the name for a
    /// service, the square around a shape, and the whole of a plain card.
    pub(crate) fn shape_rect(&self, actor: Actor) -> Rect {
        let card = self.card(actor);
        if let Some(name) = card.name {
            let header = Rect {
                x: 0,
                width: card.body_width,
                ..name
            };
            header.shifted(self.actor_centre(actor))
        } else if card.is_shape {
            Rect::from_centre(self.shape_centre(actor), Size::square(2 * card.radius))
        } else {
            self.actor_rect_without_bubble(actor)
        }
    }

    /// Returns the square around the ring of an actor's shape.
    pub fn ring_rect(&self, actor: Actor) -> Rect {
        card::ring_rect(self.card(actor)).shifted(self.actor_centre(actor))
    }

    /// Returns the bounding box of an actor without its speech bubble.
    pub fn actor_rect_without_bubble(&self, actor: Actor) -> Rect {
        card::outline_rect(self.card(actor), 0).shifted(self.actor_centre(actor))
    }

    /// Turns the area that was reserved for a diagram into a panel, and leaves the diagram what is
    /// inside. `padding` is that of two opposite sides together. Plain cards get no panel.
    pub(crate) fn put_diagram_on_panel(&mut self, padding: i32) {
        if self.has_shapes()
            && let Some(area) = &mut self.diagram_area
        {
            self.shapes.add_panel(*area);
            self.shapes.mark_used(*area);
            area.width -= padding;
            area.height -= padding;
        }
    }

    /// Replaces the area that was reserved for a diagram by the one that it really covers, if any.
    /// A grid only knows that once the actors, whose rows it continues, have their places.
    pub(crate) fn fit_diagram_area(&mut self, covered: Option<Rect>) {
        self.diagram_area = covered;
    }

    /// Returns the same layout without any panels, as a cover shows it.
    pub(crate) fn without_panels(mut self) -> Layout {
        self.shapes.remove_panels();
        self
    }
}

/// The choices that apply to a whole layout. [`Layout`] has a method that describes each.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Format {
    pub view: View,
    pub font: FontMetrics,
    pub size: Size,
    pub is_tall: bool,
    pub message_lines_max: usize,
}

/// One line in place of the many idle wires that skip a lane.
#[derive(Clone, Debug, Default)]
pub struct Bundle {
    /// The pairs of roles whose wires it stands for.
    pub roles: Vec<[RoleIndex; 2]>,
    /// The corners of its way between each of these, as far as it has room. They overlap.
    pub lines: Vec<Vec<Point>>,
}

/// The wire between two actors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Connection {
    /// The actor that comes first in the cast.
    pub from: Actor,
    /// The other actor.
    pub to: Actor,
    /// Its corners, including the two ends.
    pub corners: Vec<Point>,
    /// Whether it is drawn even while no message travels on it.
    pub is_drawn: bool,
    /// Whether it leaves the usual route to avoid a third actor.
    pub is_detour: bool,
}
