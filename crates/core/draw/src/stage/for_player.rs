//! What the player needs to paint a picture without searching for any place: the frames of its
//! story, and the slots that all other runs fill. `web/shared/api.d.ts` is generated from these
//! types.

use crate::frame::Frame;
use crate::frame::placer::Layer;
use crate::frame::slots::{LabelSlot, SlotFinder};
use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::layout::bounds::used_bounds;
use crate::layout::{Layout, queue, state_tag};
use crate::markup;
use crate::number::Percent;
use crate::parts::drawing::Drawing;
use crate::stage::staged::Staged;
use crate::style::look::RoleLooks;
use protocol::program::RegisterId;
use scene::Picture;
use scene::cast::Actor;
use scene::picture::frames::key_frames::KeyFrame;
use scene::picture::traffic::Tally;
use scene::play::Play;
use serde::Serialize;
use std::collections::BTreeMap;
use svg::node::element::Group;
use ts_rs::TS;

/// The height of the row for a note, in percent of its font size.
const NOTE_HEIGHT_PERCENT: Percent = Percent(120);

/// The picture of one cast.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct PictureData {
    /// Its layouts, by the class of their parts: `wide`, `beside` and `tall`.
    pub layouts: BTreeMap<&'static str, PlayerLayout>,
    /// The sets whose progress is shown at their owners.
    pub tallies: Vec<TallyData>,
    /// The ids of the actors that take part in each sentence of the story.
    pub involved: Vec<Vec<usize>>,
    /// The values that each sentence names: the id of an actor, and a position on its card.
    pub named: Vec<Vec<(u8, usize)>>,
    /// The markup of the different layers. The picture has them in a template, from which
    /// the player copies them, so that no script has to parse a text as markup.
    #[serde(skip)]
    pub parts: Parts,
}

/// Pieces of markup, each only once.
#[derive(Debug, Default)]
pub struct Parts {
    indices: BTreeMap<String, usize>,
    markup: String,
}

impl Parts {
    /// Adds a part unless it is known, and returns its index.
    pub(super) fn add(&mut self, part: &Group) -> usize {
        let next = self.indices.len();
        let entry = self.indices.entry(markup::serialize_for_script(part));
        *entry.or_insert_with_key(|markup| {
            self.markup.push_str(markup);
            next
        })
    }

    /// Returns all of them, in the order of their indices.
    pub fn markup(&self) -> &str {
        &self.markup
    }
}

/// The places of everything in one viewport. Lengths are in the units of the picture.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct PlayerLayout {
    /// The font size of labels.
    #[serde(rename = "letter")]
    pub label_font_size: i32,
    /// The font size of queues.
    #[serde(rename = "smallLetter")]
    pub queue_font_size: i32,
    /// The font size of tags, tallies, reasons and old values.
    #[serde(rename = "tagLetter")]
    pub tag_font_size: i32,
    /// Whether the messages of a game wait in a list below the picture, instead of in queues.
    pub has_list: bool,
    /// The area that everything stays in.
    pub bounds: Rect,
    /// The slots of each actor, by its id.
    pub actors: Vec<ActorSlots>,
    /// The slot for a label on each wire, in the order of the paths in the picture.
    pub labels: Vec<Option<LabelSlot>>,
    /// The row below the picture, for a reason that has no room in a label or at its actor.
    pub note: Rect,
    /// The verdict on the band of actors that disagree, if there is one and it has room.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub verdict: Option<VerdictPart>,
    /// The index of each layer among the parts: when the slide opens, and after each sentence of
    /// its story.
    pub frames: Vec<BTreeMap<Layer, usize>>,
}

/// A verdict that has been painted for any run.
#[derive(Debug, Serialize, TS)]
pub struct VerdictPart {
    /// The position of its judge among those that the slide shows.
    pub judge: usize,
    /// The name of the role whose actors it compares.
    pub role: String,
    /// Its index among the parts.
    pub part: usize,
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
    /// The side on which its bands have their names, unless it is in a circle.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub side: Option<Point>,
    /// The slots for the messages that wait for readers to deliver them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub queue: Option<Vec<Rect>>,
    /// The slot for the reason why it has refused a message, if that is not in a label.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reason: Option<Rect>,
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
    /// Describes a scene with the key frames of its story, in each of these viewports.
    pub(super) fn new(
        picture: &Picture,
        play: &Play,
        looks: &RoleLooks,
        story: &[KeyFrame],
        viewports: &[Staged],
    ) -> PictureData {
        let tallies = picture.traffic().tallies.iter();
        let actors: Vec<Actor> = play.roster().actors().collect();
        let involved = story.iter().map(|frame| list_ids(&frame.involved, &actors));

        let mut layouts = BTreeMap::new();
        let mut parts = Parts::default();
        for staged in viewports {
            let layout = describe_layout(picture, play, looks, staged, &mut parts);
            layouts.insert(staged.class, layout);
        }

        PictureData {
            layouts,
            tallies: tallies
                .map(|tally| describe_tally(picture, tally))
                .collect(),
            involved: involved.collect(),
            named: story
                .iter()
                .map(|frame| frame.list_named_slots(play))
                .collect(),
            parts,
        }
    }
}

/// Describes one layout, and adds the markup of its frames to `parts`.
fn describe_layout(
    picture: &Picture,
    play: &Play,
    looks: &RoleLooks,
    staged: &Staged,
    parts: &mut Parts,
) -> PlayerLayout {
    let layout = &staged.layout;
    let is_game = play.drive().has_manual_delivery() && !picture.is_exercise();
    let has_list = is_game && staged.is_phone;
    let may_refuse =
        !picture.options().refusals.is_empty() || play.program().source.text.contains('✕');

    // The messages of a game wait in queues or in a list. All others have labels on their wires.
    let mut finder = SlotFinder::new(Drawing::new(picture, looks, layout), staged.bounds);
    let mut labels = Vec::new();
    let mut queues = BTreeMap::new();
    if !is_game {
        for wire in layout.connections() {
            labels.push(finder.find_label_between(wire.from, wire.to, may_refuse));
        }
    } else if !has_list {
        queues = finder.find_queues();
    }

    let actors = play.roster().actors();
    let actors = actors.map(|actor| ActorSlots {
        queue: queues.remove(&actor),
        reason: may_refuse.then(|| finder.find_reason_at(actor)).flatten(),
        ..describe_actor(picture, layout, actor)
    });
    let actors = actors.collect();
    let comparison = picture.traffic().comparison.as_ref();
    let verdict = comparison.and_then(|comparison| {
        Some(VerdictPart {
            judge: comparison.judge,
            role: picture.cast().name_of_role(comparison.role).to_string(),
            part: parts.add(&finder.draw_verdict()?),
        })
    });
    let frames = staged.frames.iter();
    let frames = frames.map(|frame| describe_frame(frame, is_game, parts));

    PlayerLayout {
        label_font_size: layout.font().message_font_size(),
        queue_font_size: queue::font_size(layout.font()),
        tag_font_size: layout.font().tag_font_size(),
        has_list,
        bounds: staged.bounds,
        actors,
        labels,
        note: note_row(layout),
        verdict,
        frames: frames.collect(),
    }
}

fn describe_actor(picture: &Picture, layout: &Layout, actor: Actor) -> ActorSlots {
    let card = layout.card(actor);
    let centre = layout.actor_centre(actor);
    let has_tally = card.is_shape && state_tag::has_tally(picture, actor.role);
    let note_side = layout.shapes().note_side(actor.role);

    ActorSlots {
        shape: layout.shape_rect(actor),
        area: layout.whole_rect(actor),
        tally: has_tally.then(|| centre + state_tag::tag_position(card)),
        side: note_side.map(|side| ORIGIN.moved(side, 1)),
        queue: None,
        reason: None,
    }
}

fn describe_tally(picture: &Picture, tally: &Tally) -> TallyData {
    let role = picture.cast().name_of_role(tally.role);
    let RegisterId(register) = tally.register;
    TallyData {
        role: role.to_string(),
        register,
        label: tally.label.clone(),
        needed: tally.needed,
    }
}

/// Adds the layers of a frame to `parts`, and returns their indices there.
fn describe_frame(frame: &Frame, is_game: bool, parts: &mut Parts) -> BTreeMap<Layer, usize> {
    let mut indices = BTreeMap::new();
    for (&layer, group) in &frame.layers {
        // The player draws diagrams itself, and the messages of a game wait in its queues.
        let is_drawn_by_player = layer == Layer::Diagram || (is_game && layer == Layer::Messages);
        if !is_drawn_by_player {
            indices.insert(layer, parts.add(group));
        }
    }
    indices
}

fn note_row(layout: &Layout) -> Rect {
    let height = NOTE_HEIGHT_PERCENT.of(layout.font().tag_font_size());
    let centre = point(0, used_bounds(layout).bottom() + height / 2);
    Rect::from_centre(centre, Size::new(layout.size().width, height))
}

/// Returns the ids of some actors, in ascending order.
fn list_ids(actors: &[Actor], all_by_id: &[Actor]) -> Vec<usize> {
    let ids = 0..all_by_id.len();
    ids.filter(|id| actors.contains(&all_by_id[*id])).collect()
}
