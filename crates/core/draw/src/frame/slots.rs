//! Finds the slots that any run fills: for the label on each wire, the reason for a refusal, and
//! the messages that wait in a game. They are free whatever the actors hold.

use crate::frame::actors::visible_actors;
use crate::frame::labels::{LABEL_GAP, WIRE_STEPS};
use crate::frame::occupied::{ItemKind, Occupied};
use crate::frame::placer::Placer;
use crate::frame::plate::{Link, Subject};
use crate::geometry::connection::cut_corners;
use crate::geometry::polyline::{self, point_at};
use crate::geometry::{ORIGIN, Point, Rect, RelativeSize, Size, point};
use crate::layout::message::measure_message_pill;
use crate::layout::note::Plate;
use crate::layout::value_size::{CHIP_HEIGHT, value_width_percent};
use crate::layout::{Layout, state_tag};
use crate::number::Percent;
use crate::parts::drawing::Drawing;
use scene::Picture;
use scene::cast::Actor;
use scene::picture::frames::moment::Moment;
use scene::picture::frames::overlay::Overlay;
use serde::Serialize;
use std::collections::BTreeMap;
use svg::node::element::Group;
use ts_rs::TS;

/// The size of a label with the reason for a refusal, in percent of its font size.
const REFUSAL_SIZE_PERCENT: RelativeSize = RelativeSize::new(Percent(820), Percent(260));
/// The size of that reason by itself.
const REASON_SIZE_PERCENT: RelativeSize = RelativeSize::new(Percent(1050), Percent(130));
/// It has no pointer, and so has to be close to its actor.
const REASON_COST_MAX: i32 = 800;
/// The widths that are tried if the widest label has no room, in percent of its width.
const NARROW_WIDTHS_PERCENT: [Percent; 2] = [Percent(70), Percent(45)];
/// The gap between a wire and a label above or below it, in percent of the font size.
const VERTICAL_GAP_PERCENT: Percent = Percent(75);
/// The distance from a wire to the middle of a label that has no room nearer to it, in the same
/// unit.
const FAR_OFFSET_PERCENT: Percent = Percent(430);
/// A label that stays within this part at one end of its wire would seem to belong to that actor.
const WIRE_END_PERCENT: i32 = 30;
/// The length from which a wire is long, in multiples of the font size.
const LONG_WIRE_EM: i32 = 25;

/// Slots do not depend on what a single moment draws across the actors.
static EMPTY_OVERLAY: Overlay = Overlay::EMPTY;

/// The part of a wire along which a label can travel without covering anything.
#[derive(Clone, Copy, Debug, Serialize, TS)]
pub struct LabelSlot {
    /// Where that begins, in percent of the wire.
    pub start: i32,
    /// Where it ends.
    pub end: i32,
    /// The largest label. Its centre is relative to its point of the wire.
    pub area: Rect,
}

/// Finds the slots of one layout.
pub(crate) struct SlotFinder<'a> {
    placer: Placer<'a>,
}

/// A point of a wire at which a label is tried.
struct WireStop {
    percent: i32,
    place: Point,
}

impl<'a> SlotFinder<'a> {
    /// Reserves the room for every tag, for the widest values and for the whole diagram.
    pub fn new(drawing: Drawing<'a>, bounds: Rect) -> SlotFinder<'a> {
        let picture = drawing.picture();
        let layout = drawing.layout();
        let moment = Moment::without_sentence(picture, &[], &EMPTY_OVERLAY);
        let mut placer = Placer::new(drawing, moment, bounds);
        for actor in visible_actors(picture) {
            reserve_for_actor(picture, layout, actor, &mut placer.occupied);
        }

        let diagram_parts = layout.shapes().obstacles();
        for area in diagram_parts.iter().chain(&layout.diagram_area()) {
            placer.occupied.add(*area, ItemKind::Shape, "");
        }
        SlotFinder { placer }
    }

    /// Finds the longest free part of a wire for a label of this size, on it or else beside it.
    pub fn find_label(&self, wire: &[Point], size: Size) -> Option<LabelSlot> {
        // A label has room on a trunk only between two lanes, and long steps could miss that.
        let is_long = polyline::length(wire) > LONG_WIRE_EM * self.placer.font_size;
        let n_steps = if is_long { 2 * WIRE_STEPS } else { WIRE_STEPS };
        let stops: Vec<WireStop> = (1..n_steps)
            .map(|step| 100 * step / n_steps)
            .map(|percent| WireStop {
                percent,
                place: point_at(wire, percent),
            })
            .collect();

        let x = size.width / 2 + self.placer.font_size / 2;
        let y = size.height / 2 + self.placer.percent_of_font(VERTICAL_GAP_PERCENT);
        // On a trunk at the lower edge of the picture, it has to rise a little.
        let raised = point(0, -size.height / 5);
        let mut offsets = vec![
            ORIGIN,
            raised,
            point(0, -y),
            point(-x, 0),
            point(x, 0),
            point(0, y),
        ];
        // A short wire between high cards has room only above or below the first of them.
        if !self.placer.layout.is_tall() && polyline::length(wire) < size.width {
            let (x, y) = (
                -size.width / 4,
                self.placer.percent_of_font(FAR_OFFSET_PERCENT),
            );
            offsets.extend([point(x, -y), point(x, y)]);
        }
        offsets
            .into_iter()
            .find_map(|offset| self.find_free_part(&stops, Rect::from_centre(offset, size)))
    }

    /// Finds the slot for the labels between two actors. If the widest has no room, others may.
    pub fn find_label_between(
        &self,
        from: Actor,
        to: Actor,
        may_refuse: bool,
    ) -> Option<LabelSlot> {
        let Placer {
            picture, layout, ..
        } = self.placer;
        let text = picture.widest_message(from.role, to.role)?;
        let wire = cut_corners(&layout.route(from, to));

        let one_line = measure_message_pill(text, layout.font(), 1);
        let two_lines = measure_message_pill(text, layout.font(), 2);
        let mut sizes = Vec::new();
        if may_refuse {
            let refusal = REFUSAL_SIZE_PERCENT.at(self.placer.font_size);
            sizes.extend([one_line.max(refusal), two_lines.max(refusal)]);
        }
        sizes.extend([one_line, two_lines]);

        // On its wire, a label is best even if it takes two lines.
        let mut beside_wire = None;
        for size in sizes {
            let Some(slot) = self.find_label(&wire, size) else {
                continue;
            };
            if slot.area.contains(Rect::from_point(ORIGIN)) {
                return Some(slot);
            }
            beside_wire.get_or_insert(slot);
        }
        if beside_wire.is_some() {
            return beside_wire;
        }

        NARROW_WIDTHS_PERCENT.into_iter().find_map(|percent| {
            let width = percent.of(one_line.width);
            self.find_label(&wire, Size { width, ..one_line })
        })
    }

    /// Finds the slot beside an actor for the line that says why it has refused a message.
    pub fn find_reason_at(&self, actor: Actor) -> Option<Rect> {
        let layout = self.placer.layout;
        let size = REASON_SIZE_PERCENT.at(layout.font().tag_font_size());
        let blank = Plate {
            area: Rect::from_centre(ORIGIN, size),
            ..Plate::new(Vec::new(), 0)
        };
        let subject = Subject {
            actors: &[actor],
            areas: &[layout.actor_rect_without_bubble(actor)],
        };
        let spots = self.placer.list_spots_around(subject, Link::None, 0);
        let place = self.placer.find_place(vec![(blank, 0)], spots, subject)?;
        (place.cost < REASON_COST_MAX).then_some(place.plate.area)
    }

    /// Finds the slots in which messages wait at each actor. All of a role have equally many, which
    /// may be none.
    pub fn find_queues(&mut self) -> BTreeMap<Actor, Vec<Rect>> {
        self.placer.place_queues()
    }

    /// Draws the verdict for any run in which the actors of a lane disagree, if it has room.
    pub fn draw_verdict(mut self) -> Option<Group> {
        self.placer.place_verdict()
    }

    /// Finds the longest series of stops at which an area, relative to each, is free.
    fn find_free_part(&self, stops: &[WireStop], area: Rect) -> Option<LabelSlot> {
        let occupied = &self.placer.occupied;
        let free_parts = stops.split(|stop| !occupied.is_free(area.shifted(stop.place), LABEL_GAP));
        let longest = free_parts.max_by_key(|part| part.len())?;

        let start = longest.first()?.percent;
        let end = longest.last()?.percent;
        let reaches_middle = start < 100 - WIRE_END_PERCENT && end > WIRE_END_PERCENT;
        reaches_middle.then_some(LabelSlot { start, end, area })
    }
}

/// Returns the place of the widest tag that an actor may get.
fn reserved_tag(picture: &Picture, layout: &Layout, actor: Actor) -> Option<Rect> {
    let width_percent = state_tag::reserved_width_percent(picture, actor.role);
    let tag = state_tag::tag_rect(layout.card(actor), width_percent, layout.font());
    (tag.width > 0).then(|| tag.shifted(layout.actor_centre(actor)))
}

/// Reserves the room for the widest tag and the widest values that an actor may get.
fn reserve_for_actor(picture: &Picture, layout: &Layout, actor: Actor, occupied: &mut Occupied) {
    let card = layout.card(actor);
    if !card.is_shape {
        return;
    }
    let centre = layout.actor_centre(actor);

    if let Some(tag) = reserved_tag(picture, layout, actor) {
        occupied.add(tag, ItemKind::Tab, "");
    }

    for (slot, (_, register)) in card.slots.iter().zip(picture.visible_registers(actor)) {
        let size_percent = RelativeSize::new(value_width_percent(register), CHIP_HEIGHT);
        let size = size_percent.at(layout.font().value_size);
        let area = Rect::from_centre(centre + slot.value, size);
        occupied.add(area, ItemKind::Text, "");
    }
}
