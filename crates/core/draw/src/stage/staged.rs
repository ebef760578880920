//! Lays out a scene in one viewport, and draws the parts that differ from those in other viewports.

use crate::diagram::sequence_diagram::draw_sequence_diagram;
use crate::frame::Frame;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::Layer;
use crate::geometry::Rect;
use crate::layout::Layout;
use crate::layout::bounds::room_for_frames;
use crate::layout::viewport::Viewport;
use crate::parts::drawing::Drawing;
use crate::parts::emphasis::{draw_outline, draw_panels};
use crate::parts::wiring::{self, WirePurpose};
use crate::storyboard::Storyboard;
use scene::Picture;
use scene::picture::frames::key_frames::KeyFrame;
use scene::picture::frames::moment::{Moment, OpeningMoment};
use scene::picture::frames::overlay::Overlay;
use std::sync::Arc;
use svg::node::element::Group;

/// The moments that a slide shows.
pub(super) struct SlideMoments<'a> {
    opening: OpeningMoment<'a>,
    /// What the player shows instead of the opening, if anything.
    preview: Option<&'a KeyFrame>,
    /// The moment after each sentence.
    pub story: &'a [KeyFrame],
    /// The moments of readers' own runs, if the page replays those.
    more: &'a [KeyFrame],
}

/// The picture of a slide in one viewport.
pub(super) struct Staged {
    /// The class of the parts that belong to this viewport.
    pub class: &'static str,
    pub is_phone: bool,
    pub layout: Arc<Layout>,
    /// The area in which everything but the notes stays.
    pub bounds: Rect,
    /// The height that notes need below that.
    pub footer: i32,
    /// What the page shows before any script runs.
    pub layers: Layers,
    /// What the player shows when the slide opens, after each sentence, and at any other moments.
    pub frames: Vec<Frame>,
}

/// The parts of a picture that belong to one layout, from the bottom up.
pub(super) struct Layers {
    pub below_actors: Vec<Group>,
    pub above_actors: Vec<Group>,
}

impl<'a> SlideMoments<'a> {
    pub fn new(storyboard: &'a Storyboard<'_>, more: &'a [KeyFrame]) -> SlideMoments<'a> {
        let scene = storyboard.scene();
        SlideMoments {
            opening: scene.opening_moment(),
            preview: storyboard.preview(),
            more,
            story: if scene.picture.is_exercise() {
                &[]
            } else {
                storyboard.key_frames()
            },
        }
    }
}

/// Places the moments of a scene in one viewport.
pub(super) fn stage_picture(
    storyboard: &Storyboard<'_>,
    moments: &SlideMoments<'_>,
    class: &'static str,
    viewport: Viewport,
) -> Staged {
    let picture = moments.opening.picture;
    let layout = storyboard.layout(viewport);
    let bounds = room_for_frames(&layout);
    let drawing = Drawing::new(picture, storyboard.looks(), &layout);
    let place = |moment| Frame::place(drawing, moment);

    let opening = place(moments.opening.moment());
    let layers = draw_layers(drawing, &opening);

    let mut frames = match moments.preview {
        Some(preview) => vec![place(preview.into())],
        None => vec![opening],
    };
    for key_frame in moments.story {
        frames.push(place(key_frame.into()));
    }

    // The picture has the same size whether or not the page replays.
    let footer = footer_height(&frames, bounds);
    frames.extend(moments.more.iter().map(|frame| place(frame.into())));

    Staged {
        class,
        is_phone: viewport.is_tall,
        layout,
        bounds,
        footer,
        layers,
        frames,
    }
}

/// Returns how far the notes of any frame reach below the bounds.
fn footer_height(frames: &[Frame], bounds: Rect) -> i32 {
    let mut height = 0;
    for item in frames.iter().flat_map(|frame| &frame.occupied.items) {
        if item.kind == ItemKind::Plate {
            height = height.max(item.area.bottom() - bounds.bottom());
        }
    }

    // The picture moves up by half of it, so it has to be even.
    height + height % 2
}

/// Draws the background and the opening frame.
fn draw_layers(drawing: Drawing<'_>, opening: &Frame) -> Layers {
    let picture = drawing.picture();
    let mut below_actors = draw_background(drawing);
    let mut above_actors = Vec::new();

    // Without a script, a sequence diagram is whole.
    if let Some(history) = picture.sequence_diagram() {
        let (whole, _) = draw_sequence_diagram(drawing, history);
        // The page hides it until the player has drawn it, which would be never in a still picture.
        let class = if picture.plays() {
            "history"
        } else {
            "history drawn"
        };
        below_actors.push(whole.set("class", class));
    }

    for (&layer, group) in &opening.layers {
        let copy = copy_opening_layer(picture, layer, group);
        if layer.is_below_actors() {
            below_actors.extend(copy);
        } else {
            above_actors.extend(copy);
        }
    }
    Layers {
        below_actors,
        above_actors,
    }
}

/// Draws the panels, the highlights and the wires, from the bottom up.
fn draw_background(drawing: Drawing<'_>) -> Vec<Group> {
    let picture = drawing.picture();
    let layout = drawing.layout();
    let mut layers = Vec::new();
    layers.extend(draw_panels(layout));
    if layout.has_shapes() && !picture.plays() {
        let no_overlay = Overlay::EMPTY;
        let moment = Moment::without_sentence(picture, &[], &no_overlay);
        layers.push(drawing.draw_highlights(moment));
    }
    if picture.plays() {
        layers.extend(draw_row_outlines(drawing));
    }

    let purpose = if picture.plays() {
        WirePurpose::Player
    } else {
        WirePurpose::Opening
    };
    let mut wires = wiring::draw(picture, layout, purpose, &picture.still().flights);
    wires.get_attributes_mut().remove("class");
    layers.push(wires.set("data-lines", layout.message_lines_max()));
    layers
}

/// Draws the outline of each row of a grid. The player shows those that a sentence is about.
fn draw_row_outlines(drawing: Drawing<'_>) -> Option<Group> {
    let (cast, layout) = (drawing.picture().cast(), drawing.layout());
    let in_grid = cast
        .actors()
        .filter(|actor| layout.shapes().row(*actor).is_some());
    let mut group: Option<Group> = None;
    for actor in in_grid {
        let class = drawing.looks().look_of_role(cast.role_name(actor)).class;
        let outline = draw_outline(layout, actor)?.set("data-row", cast.actor_name(actor));
        let rows = group.unwrap_or_else(|| Group::new().set("class", format!("rows {class}")));
        group = Some(rows.add(outline));
    }
    group
}

/// Returns a layer of the opening frame as the page has it, unless the page leaves it out.
fn copy_opening_layer(picture: &Picture, layer: Layer, group: &Group) -> Option<Group> {
    let wrapped = || Group::new().add(group.clone());
    match layer {
        Layer::Diagram if picture.sequence_diagram().is_some() => None,
        Layer::Diagram => Some(group.clone()),
        Layer::Messages if !picture.plays() => Some(wrapped()),
        // The script of an exercise removes these before it plays a run.
        Layer::Messages if picture.is_exercise() => Some(wrapped().set("data-given", "")),
        // The player draws the messages of a run itself.
        Layer::Messages => None,
        // The player removes these, and paints its frames.
        _ => Some(wrapped().set("class", "opening")),
    }
}
