//! A frame while it is being built. The other modules here add one kind of part each.

use crate::frame::actors::{record_actors, visible_actors};
use crate::frame::occupied::Occupied;
use crate::geometry::Rect;
use crate::layout::Layout;
use crate::number::Percent;
use crate::parts::drawing::Drawing;
use scene::Picture;
use scene::cast::Actor;
use scene::picture::frames::moment::Moment;
use std::collections::BTreeMap;
use svg::Node;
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
    pub(crate) fn is_below_actors(self) -> bool {
        self <= Layer::Messages
    }

    fn empty_group(self) -> Group {
        let class = match self {
            Layer::Diagram | Layer::Messages => return Group::new(),
            Layer::Outlines | Layer::OutlineLabels => "sets",
            Layer::Wall => "wall",
            Layer::Blame => "blame",
            Layer::Replaced => "replaced",
            Layer::Reason => "reason",
            Layer::Callouts => "callouts",
            Layer::Notes => "callouts below",
        };
        Group::new().set("class", class)
    }
}

/// A text that has no room in the picture, and goes below it.
pub(super) struct Note {
    pub text: String,
    pub tone: NoteTone,
    /// The middle of the actors that it is about.
    pub x: i32,
}

/// Decides the colour of a note or a callout.
#[derive(Clone, Copy)]
pub(super) enum NoteTone {
    Neutral,
    Good,
    Bad,
    Quiet,
}

impl NoteTone {
    /// Returns the tone of a callout. One that begins with a sign has the colour of that sign.
    pub fn from_text(text: &str) -> NoteTone {
        match text.chars().next() {
            Some('✕') => NoteTone::Bad,
            Some('✓') => NoteTone::Good,
            _ => NoteTone::Neutral,
        }
    }

    pub fn class(self) -> &'static str {
        match self {
            NoteTone::Neutral => "callout",
            NoteTone::Good => "callout good",
            NoteTone::Bad => "callout bad",
            NoteTone::Quiet => "callout quiet",
        }
    }
}

/// Builds a frame.
pub(super) struct Placer<'a> {
    pub moment: Moment<'a>,
    pub drawing: Drawing<'a>,
    // The picture and the layout of `drawing`, which almost every step reads.
    pub picture: &'a Picture,
    pub layout: &'a Layout,
    /// The font size of messages and notes.
    pub font_size: i32,
    pub occupied: Occupied,
    pub layers: BTreeMap<Layer, Group>,
    pub notes: Vec<Note>,
}

impl<'a> Placer<'a> {
    pub fn new(drawing: Drawing<'a>, moment: Moment<'a>, bounds: Rect) -> Placer<'a> {
        let layout = drawing.layout();
        Placer {
            moment,
            drawing: drawing.showing(moment.picture),
            picture: moment.picture,
            layout,
            font_size: layout.font().message_font_size(),
            occupied: record_actors(moment.picture, layout, bounds),
            layers: BTreeMap::new(),
            notes: Vec::new(),
        }
    }

    /// Adds a part on top of a layer.
    pub fn add(&mut self, layer: Layer, part: impl Node) {
        let group = self
            .layers
            .entry(layer)
            .or_insert_with(|| layer.empty_group());
        group.append(part);
    }

    /// Returns a percentage of the font size, in units.
    pub fn percent_of_font(&self, percent: Percent) -> i32 {
        percent.of(self.font_size)
    }

    /// Returns whether an area reaches into the card or the row of any actor but these.
    pub fn is_on_another_card(&self, area: Rect, own: &[Actor]) -> bool {
        visible_actors(self.picture)
            .filter(|actor| !own.contains(actor))
            .any(|actor| self.layout.whole_rect(actor).overlaps(area, 0))
    }

    /// Returns a group for a callout about some actors. Without a sign, it has the colour of their
    /// role.
    pub fn group_for_callout(&self, tone: NoteTone, actors: &[Actor]) -> Group {
        let mut class = tone.class().to_string();
        if let (NoteTone::Neutral, [first, ..]) = (tone, actors)
            && actors.iter().all(|actor| actor.role == first.role)
        {
            let look = self
                .drawing
                .looks()
                .look_of_actor(self.picture.cast(), *first);
            class = format!("{} {class}", look.class);
        }
        let group = Group::new().set("class", class);
        if !matches!(tone, NoteTone::Bad) {
            return group;
        }

        // The player makes the outlines of these actors red.
        let names = actors.iter().map(|it| self.picture.cast().actor_name(*it));
        group.set("data-about", Vec::from_iter(names).join(", "))
    }

    /// Returns the bounding box of some actors with their values, if there are any.
    pub fn bounds_of(&self, actors: &[Actor]) -> Option<Rect> {
        let cards = actors.iter().map(|actor| self.layout.whole_rect(*actor));
        cards.reduce(Rect::union)
    }
}
