//! Turns a picture into a layout: the position of every actor, and the routes between them.
//!
//! `needs` measures what a picture and its neighbours have to show, and [`figure`] lays out one
//! actor. `columns` and `bands` make a `plan` of where the actors stand at one [`scale`], or fail.
//! [`lanes`] takes the largest scale that works, `assemble` turns its plan into a layout, and
//! `route` adds the wires. For services that share columns, `system` makes the plan instead.
//!
//! A *lane* holds the actors of one role: a column on a slide, a horizontal *band* on a phone. A
//! *cell* is the room for one actor. *Peers* are actors of one lane that send to each other, and a
//! *trunk* is the shared path of the wires that skip a lane. The rows of a lane are *continued* if
//! they extend into a diagram.

mod assemble;
mod bands;
pub mod bounds;
pub mod card;
mod circle;
pub mod classic_card;
mod columns;
pub mod contents;
mod detour;
pub mod figure;
mod gaps;
mod lane_needs;
pub mod lanes;
pub mod needs;
mod plan;
pub mod queue;
mod route;
pub mod scale;
mod system;
pub mod value_size;
pub mod viewport;

use crate::geometry::{Point, Rect, Side, Size};
use crate::layout::card::{ActorCard, FontMetrics};
use scene::cast::Actor;
use std::collections::BTreeMap;

/// The position of everything in a picture, relative to its centre (0, 0).
#[derive(Clone, Debug)]
pub struct Layout {
    /// The font size and the row height.
    pub font: FontMetrics,
    /// The card of each role.
    pub cards: Vec<ActorCard>,
    /// The bounding box of each actor, including its speech bubble.
    pub actor_rects: BTreeMap<Actor, Rect>,
    /// The lines along which messages travel.
    pub connections: Vec<Connection>,
    /// The centre of each role's name.
    pub name_positions: Vec<Point>,
    /// The box around some roles, if there is one.
    pub cluster: Option<Rect>,
    /// The maximum number of lines in a message.
    pub message_lines_max: usize,
    /// The size of the picture: that of its viewport, or more if the cast does not fit there.
    pub size: Size,
    /// Whether roles are arranged in rows.
    pub is_tall: bool,
    /// The parts that only shapes have. `None` for cards.
    pub shapes: Option<ShapeLayout>,
    /// The area of the scene's diagram, if it has one of its own.
    pub diagram_area: Option<Rect>,
}

/// The positions of the parts that only shapes have.
#[derive(Clone, Debug, Default)]
pub struct ShapeLayout {
    /// The side of each role that has room for its notes and brackets. A circle has none.
    pub note_sides: BTreeMap<usize, Side>,
    /// The panels behind diagrams, and behind the rows that continue in one.
    pub panels: Vec<Rect>,
    /// The panel behind each actor that a sentence is about. Without one, it gets a halo.
    pub rows: BTreeMap<Actor, Rect>,
    /// The bounding boxes of the headers, by role and by position among its visible registers.
    pub headers: BTreeMap<(usize, usize), Rect>,
    /// The full name at the start of each lifeline, if there is room for these.
    pub lifeline_names: BTreeMap<Actor, Rect>,
    /// The parts of a diagram that messages must not cover, if it has no area of its own.
    pub obstacles: Vec<Rect>,
    /// Rectangles that together contain everything in the picture.
    pub used_areas: Vec<Rect>,
}

impl Layout {
    /// Returns the card of an actor.
    pub fn card(&self, actor: Actor) -> &ActorCard {
        &self.cards[actor.role]
    }

    /// Returns the centre of an actor's shape.
    pub fn shape_centre(&self, actor: Actor) -> Point {
        self.actor_rects[&actor]
            .centre()
            .plus(self.card(actor).badge)
    }

    /// Returns the area of an actor with its values, and with its panel if it has one.
    pub fn whole_rect(&self, actor: Actor) -> Rect {
        let own = self.actor_rect_without_bubble(actor);
        if let Some(shapes) = &self.shapes
            && let Some(row) = shapes.rows.get(&actor)
            && shapes.panels.contains(row)
        {
            return row.union(own);
        }
        own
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
        if from > to {
            corners.reverse();
        }
        corners
    }

    /// Returns the side of a role on which its notes stand.
    pub fn note_side(&self, role: usize) -> Option<Side> {
        self.shapes.as_ref()?.note_sides.get(&role).copied()
    }

    /// Returns the square around an actor's shape, the row with its name, or its plain card.
    pub fn shape_rect(&self, actor: Actor) -> Rect {
        let card = self.card(actor);
        if let Some(name) = card.name {
            let header = Rect {
                x: 0,
                width: card.body_width,
                ..name
            };
            header.shifted(self.actor_rects[&actor].centre())
        } else if card.is_shape {
            Rect::from_centre(self.shape_centre(actor), Size::square(2 * card.radius))
        } else {
            self.actor_rect_without_bubble(actor)
        }
    }

    /// Returns the square around the ring of an actor's shape.
    pub fn ring_rect(&self, actor: Actor) -> Rect {
        card::ring_rect(self.card(actor)).shifted(self.actor_rects[&actor].centre())
    }

    /// Returns the bounding box of an actor without its speech bubble.
    pub fn actor_rect_without_bubble(&self, actor: Actor) -> Rect {
        let rect = self.actor_rects[&actor];
        let body = card::outline_rect(self.card(actor), 0);
        Rect {
            x: rect.x + body.x,
            y: rect.y + body.y,
            ..body
        }
    }
}

/// A line between two actors.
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
