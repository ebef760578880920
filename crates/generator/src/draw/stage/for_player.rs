//! What the player needs to paint a picture without searching for any place: the frames of its
//! story, and the slots that all other runs fill. `web/api.d.ts` is generated from these types.

use crate::draw::frame::Frame;
use crate::draw::frame::placer::Layer;
use crate::draw::frame::slots::{LabelSlot, SlotFinder};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::bounds::used_bounds;
use crate::draw::layout::{Layout, queue};
use crate::draw::markup;
use crate::draw::parts::state_tag;
use crate::draw::style::look::RoleLooks;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::play::Play;
use serde::Serialize;
use std::collections::BTreeMap;
use svg::node::element::Group;
use ts_rs::TS;

/// The picture of one cast.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct PictureData {
    /// Its layouts, by the class of their parts: `wide`, `beside` and `tall`.
    pub layouts: BTreeMap<&'static str, PlayerLayout>,
    /// Always empty. Copies of earlier players look up the shapes of their tokens here.
    #[ts(skip)]
    pub tokens: BTreeMap<String, String>,
    /// The sets whose progress is shown at their owners.
    pub tallies: Vec<TallyData>,
    /// The ids of the actors that take part in each sentence of the story.
    pub involved: Vec<Vec<usize>>,
    /// The markup of the different layers. The picture has them in a template, from which
    /// the player copies them, so that no script has to parse a text as markup.
    #[serde(skip)]
    pub parts: Vec<String>,
}

/// The places of everything in one viewport. Lengths are in the units of the picture.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct PlayerLayout {
    /// The font size of labels.
    pub letter: i32,
    /// The font size of queues.
    pub small_letter: i32,
    /// The font size of tags, tallies, reasons and old values.
    pub tag_letter: i32,
    /// Whether the messages of a game wait in a list below the picture, instead of in queues.
    pub has_list: bool,
    /// The area that everything stays in.
    pub bounds: Rect,
    /// The slots of each actor, by its id.
    pub actors: Vec<ActorSlots>,
    /// The slot for a label on each wire, in the order of the paths in the picture.
    pub labels: Vec<Option<LabelSlot>>,
    /// The row below the picture, for a reason that has no room in a label.
    pub note: Rect,
    /// The index of each layer among the parts: when the slide opens, and after each sentence of
    /// its story.
    pub frames: Vec<BTreeMap<Layer, usize>>,
}

/// The places that belong to an actor.
#[derive(Debug, Serialize, TS)]
pub struct ActorSlots {
    /// The square around its shape, or its card.
    pub shape: Rect,
    /// The same with its values.
    pub area: Rect,
    /// The middle of its tally, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub tally: Option<Point>,
    /// The direction in which its brackets stand, unless it is in a circle.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub side: Option<Point>,
    /// The slots for the messages that wait for readers to deliver them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub queue: Option<Vec<Rect>>,
}

/// A set that has to reach a certain size.
#[derive(Debug, Serialize, TS)]
pub struct TallyData {
    /// The name of its owners' role.
    pub role: String,
    /// The index of its register.
    pub register: u8,
    /// Its name for readers.
    pub label: String,
    /// The size that it has to reach.
    pub needed: i32,
}

impl PictureData {
    /// Describes a scene whose sentences involve these actors. It has no layouts yet.
    pub(crate) fn new<'a>(
        picture: &Picture,
        play: &Play,
        involved: impl Iterator<Item = &'a [Actor]>,
    ) -> PictureData {
        let traffic = &picture.traffic;
        let tallies = traffic.tallies.iter().map(|it| TallyData {
            role: picture.cast.roles[it.role].0.clone(),
            register: it.register.0,
            label: it.label.clone(),
            needed: it.needed,
        });
        let by_id: Vec<Actor> = list_actors_by_id(picture, play).collect();
        let ids = |actors: &[Actor]| {
            (0..by_id.len())
                .filter(|it| actors.contains(&by_id[*it]))
                .collect()
        };
        PictureData {
            layouts: BTreeMap::new(),
            tokens: BTreeMap::new(),
            tallies: tallies.collect(),
            involved: involved.map(ids).collect(),
            parts: Vec::new(),
        }
    }
}

fn list_actors_by_id<'a>(picture: &'a Picture, play: &'a Play) -> impl Iterator<Item = Actor> + 'a {
    (play.cluster.actors()).filter_map(|id| play.actor_id_to_cast_actor(&picture.cast, id))
}

/// Adds a part unless it is known, and returns its index.
fn add_part(parts: &mut Vec<String>, part: &Group) -> usize {
    let markup = markup::serialize_for_script(part);
    parts
        .iter()
        .position(|it| *it == markup)
        .unwrap_or_else(|| {
            parts.push(markup);
            parts.len() - 1
        })
}

/// Describes one layout.
pub(crate) fn describe_layout(
    (picture, play): (&Picture, &Play),
    looks: &RoleLooks,
    (layout, bounds): (&Layout, Rect),
    frames: &[Frame],
    is_phone: bool,
    parts: &mut Vec<String>,
) -> PlayerLayout {
    let mut finder = SlotFinder::new(picture, looks, layout, bounds);
    let is_game = play.drive.has_manual_delivery() && !picture.options.is_exercise;
    let may_refuse = !picture.options.refusals.is_empty() || play.program.source.text.contains('✕');
    let connections = layout.connections.iter().filter(|_| !is_game);
    let labels = connections
        .map(|it| finder.find_label_between(it.from, it.to, may_refuse))
        .collect();
    let mut queues = (!is_phone && is_game).then(|| finder.find_queues());

    let actors = list_actors_by_id(picture, play).map(|actor| {
        let (card, centre) = (layout.card(actor), layout.actor_rects[&actor].centre());
        let has_tally = (picture.traffic.tallies.iter()).any(|it| it.role == actor.role);
        let tag = centre.plus(state_tag::tag_position(card));
        ActorSlots {
            shape: layout.shape_rect(actor),
            area: layout.whole_rect(actor),
            tally: (has_tally && card.is_shape).then_some(tag),
            side: layout
                .note_side(actor.role)
                .map(|side| point(0, 0).moved(side, 1)),
            queue: queues.as_mut().and_then(|it| it.remove(&actor)),
        }
    });

    let letter = layout.font.message_font_size();
    let size = Size {
        width: layout.size.width,
        height: layout.font.tag_font_size() * 6 / 5,
    };
    let below = point(0, used_bounds(layout).bottom() + size.height / 2);
    let write = |frame: &Frame| {
        // The player draws diagrams itself, and the messages of a game wait in its queues.
        let is_own = |layer: Layer| layer == Layer::Diagram || is_game && layer == Layer::Messages;
        let layers = frame.layers.iter().filter(|it| !is_own(*it.0));
        (layers.map(|(layer, group)| (*layer, add_part(parts, group)))).collect()
    };
    PlayerLayout {
        letter,
        small_letter: queue::font_size(layout.font),
        tag_letter: layout.font.tag_font_size(),
        has_list: is_phone && is_game,
        bounds,
        actors: actors.collect(),
        labels,
        note: Rect::from_centre(below, size),
        frames: frames.iter().map(write).collect(),
    }
}
