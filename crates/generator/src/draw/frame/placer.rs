//! A frame while it is being built. The other modules here add one kind of part each.

use crate::draw::frame::occupied::Occupied;
use crate::draw::geometry::Rect;
use crate::draw::layout::Layout;
use crate::draw::style::look::RoleLooks;
use crate::moment::Moment;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use std::collections::BTreeMap;
use svg::node::element::Group;

/// The parts of a frame, from the bottom up. The actors lie on top of the messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, ts_rs::TS)]
#[serde(rename_all = "camelCase")]
#[allow(missing_docs, reason = "the names say it")]
pub enum Layer {
    Diagram,
    Outlines,
    Wall,
    Messages,
    OutlineLabels,
    Blame,
    Replaced,
    Reason,
    Callouts,
    Notes,
}

impl Layer {
    /// Returns whether it is painted before the actors.
    pub fn is_below_actors(self) -> bool {
        self <= Layer::Messages
    }
}

/// A text without room.
pub(super) struct Note {
    pub text: String,
    pub class: &'static str,
    /// The middle of the actors that it is about.
    pub x: i32,
}

/// Builds a frame.
pub(super) struct Placer<'a> {
    pub moment: Moment<'a>,
    pub picture: &'a Picture,
    pub looks: &'a RoleLooks,
    pub layout: &'a Layout,
    /// The font size of messages and notes.
    pub letter: i32,
    pub occupied: Occupied,
    pub layers: BTreeMap<Layer, Group>,
    pub notes: Vec<Note>,
    /// The members of each bracket so far.
    pub brackets: Vec<Vec<Actor>>,
}

impl<'a> Placer<'a> {
    pub fn new(
        moment: Moment<'a>,
        looks: &'a RoleLooks,
        layout: &'a Layout,
        bounds: Rect,
    ) -> Placer<'a> {
        Placer {
            moment,
            picture: moment.picture,
            looks,
            layout,
            letter: layout.font.message_font_size(),
            occupied: Occupied::by_actors(moment.picture, layout, bounds),
            layers: BTreeMap::new(),
            notes: Vec::new(),
            brackets: Vec::new(),
        }
    }

    pub fn add(&mut self, layer: Layer, part: impl svg::Node) {
        let class = match layer {
            Layer::Diagram | Layer::Messages => None,
            Layer::Outlines | Layer::OutlineLabels => Some("sets"),
            Layer::Wall => Some("wall"),
            Layer::Blame => Some("blame"),
            Layer::Replaced => Some("replaced"),
            Layer::Reason => Some("reason"),
            Layer::Callouts => Some("callouts"),
            Layer::Notes => Some("callouts below"),
        };
        let with_class = |group: Group, class| group.set("class", class);
        let new = || class.into_iter().fold(Group::new(), with_class);
        svg::Node::append(self.layers.entry(layer).or_insert_with(new), part);
    }
}
