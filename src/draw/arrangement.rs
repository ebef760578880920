//! The result of the layout: the position of everything in a picture, which all drawing uses.

use crate::draw::card::{Card, FontMetrics};
use crate::draw::figure;
use crate::draw::geometry::{Point, Rect, Size};
use crate::scene::cast::Actor;
use std::collections::BTreeMap;

/// The position of everything in a picture, relative to its centre (0, 0).
#[derive(Clone, Debug)]
pub struct Arrangement {
    /// The font size and the row height.
    pub font: FontMetrics,
    /// The card of each role.
    pub cards: Vec<Card>,
    /// The bounding box of each actor, including its speech bubble.
    pub actor_rects: BTreeMap<Actor, Rect>,
    /// The lines along which messages travel.
    pub connections: Vec<Connection>,
    /// The anchor of each role's name: the middle of its column, or the start of its row.
    pub name_positions: Vec<Point>,
    /// The box around some roles, if there is one.
    pub cluster: Option<Rect>,
    /// The maximum number of lines in a message.
    pub message_lines_max: usize,
    /// The size of the picture: that of its viewport, or more if the cast does not fit there.
    pub size: Size,
    /// Whether roles are arranged in rows.
    pub is_tall: bool,
}

impl Arrangement {
    /// Returns the bounding box of an actor without its speech bubble.
    pub fn actor_rect_without_bubble(&self, actor: Actor) -> Rect {
        let rect = self.actor_rects[&actor];
        let body = figure::card_outline_rect(&self.cards[actor.role], 0);
        Rect {
            x: rect.x + body.x,
            y: rect.y + body.y,
            ..body
        }
    }
}

/// A line between two actors.
#[derive(Clone, Debug)]
pub struct Connection {
    /// The actor that comes first in the cast.
    pub from: Actor,
    /// The other actor.
    pub to: Actor,
    /// Its corners, including the two ends.
    pub corners: Vec<Point>,
    /// The longest run of sample points at which a message covers no card.
    pub visible_points: Vec<Point>,
    /// Whether it passes behind no other actor, and its messages are visible without interruption.
    pub is_clear: bool,
}
