//! Finds the slots that any run fills: for the label on each wire, and for the messages that
//! wait in a game. They are free whatever the actors hold.

use crate::draw::frame::occupied::{ItemKind, Occupied};
use crate::draw::frame::placer::Placer;
use crate::draw::frame::wires;
use crate::draw::geometry::connection::{cut_corners, measure_message_pill};
use crate::draw::geometry::polyline::point_at;
use crate::draw::geometry::{Point, Rect, Size, point, text_rect};
use crate::draw::layout::value_size::{CHIP_HEIGHT, value_width_percent};
use crate::draw::layout::{Layout, queue};
use crate::draw::parts::state_tag;
use crate::draw::style::look::RoleLooks;
use crate::moment::Moment;
use crate::moment::overlay::Overlay;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// The number of steps from one end of a wire to the other.
const STEPS: i32 = 20;
/// The size of a label with the reason for a refusal, in percent of its font size.
const REFUSAL_SIZE: Size = Size {
    width: 820,
    height: 260,
};
/// The most messages in a queue.
const QUEUE_MAX: i32 = 4;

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
pub struct SlotFinder<'a>(Placer<'a>);

/// What is drawn across actors if nothing is.
static NOTHING: Overlay = Overlay::EMPTY;

impl<'a> SlotFinder<'a> {
    /// Reserves the room for every tag, for the widest values and for the whole diagram.
    pub fn new(
        picture: &'a Picture,
        looks: &'a RoleLooks,
        layout: &'a Layout,
        bounds: Rect,
    ) -> SlotFinder<'a> {
        let moment = Moment::without_sentence(picture, &[], &NOTHING);
        let mut placer = Placer::new(moment, looks, layout, bounds);
        let hidden = &picture.options.hidden_roles;
        for actor in picture
            .cast
            .actors()
            .filter(|it| !hidden.contains(&it.role))
        {
            reserve_for_actor(picture, layout, actor, &mut placer.occupied);
        }
        let parts = layout.shapes.iter().flat_map(|it| &it.obstacles);
        for area in parts.chain(&layout.diagram_area) {
            placer.occupied.add(*area, ItemKind::Shape, "");
        }
        SlotFinder(placer)
    }

    /// Finds the longest free part of a wire for a label of this size, on it or else beside it.
    pub fn find_label(&self, wire: &[Point], size: Size) -> Option<LabelSlot> {
        let percents = (1..STEPS).map(|it| 100 * it / STEPS);
        let points: Vec<(i32, Point)> = percents.map(|it| (it, point_at(wire, it))).collect();
        let (right, down) = (
            size.width / 2 + self.0.letter,
            size.height / 2 + self.0.letter * 3 / 4,
        );
        let shifts = [(0, 0), (0, -down), (-right, 0), (right, 0), (0, down)];
        shifts.into_iter().find_map(|(x, y)| {
            let area = Rect::from_centre(point(x, y), size);
            let parts = points.split(|it| !self.0.occupied.is_free(area.shifted(it.1), 3));
            let longest = parts.max_by_key(|it| it.len())?;
            let (start, end) = (longest.first()?.0, longest.last()?.0);
            // At one end, it would seem to belong to that actor.
            (start < 70 && end > 30).then_some(LabelSlot { start, end, area })
        })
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
        } = self.0;
        let text = picture.widest_messages.get(&(from.role, to.role))?;
        let wire = cut_corners(&wires::route(layout, from, to));
        let in_lines = |n_lines| measure_message_pill(text, layout.font, n_lines);
        let narrow = [70, 45].map(|percent| Size {
            width: in_lines(1).width * percent / 100,
            ..in_lines(1)
        });
        let sizes = [in_lines(1), in_lines(2)];
        let with_reason = sizes.map(|size| size.max(REFUSAL_SIZE.scaled(self.0.letter)));

        // On its wire, a label is best even if it takes two lines.
        let whole = with_reason.into_iter().filter(|_| may_refuse).chain(sizes);
        let slots = whole.filter_map(|size| self.find_label(&wire, size));
        let on_wire = slots.clone().find(|slot| slot.area.centre() == point(0, 0));
        on_wire.or_else(|| {
            slots
                .chain(
                    narrow
                        .into_iter()
                        .filter_map(|size| self.find_label(&wire, size)),
                )
                .next()
        })
    }

    /// Finds the slots in which messages wait at each actor. All of a role have equally many, which
    /// may be none.
    pub fn find_queues(&mut self) -> BTreeMap<Actor, Vec<Rect>> {
        let Placer {
            picture, layout, ..
        } = self.0;
        let mut queues = BTreeMap::new();
        for panel in layout.shapes.iter().flat_map(|it| &it.panels) {
            self.0.occupied.add(*panel, ItemKind::Shape, "");
        }
        for &role in picture.traffic.queued_labels.keys() {
            let wanted = queue::slot_size(picture, role, layout.font);
            let widths = [100, 85, 70].map(|it| wanted.width * it / 100);
            // Two narrow slots are better than one wide one.
            let many = widths
                .iter()
                .flat_map(|it| (2..=QUEUE_MAX).rev().map(move |count| (*it, count)));
            let forms = many.chain(widths.map(|it| (it, 1)));
            let found = [false, true].into_iter().find_map(|is_anywhere| {
                let place = |(width, count)| {
                    self.place_queues(role, Size { width, ..wanted }, count, is_anywhere)
                };
                forms.clone().find_map(place)
            });
            for (actor, area, count) in found.into_iter().flatten() {
                self.0.occupied.add(area, ItemKind::Shape, "");
                queues.insert(actor, queue::divide(area, count));
            }
        }
        queues
    }

    /// Places a queue of `count` slots beside each actor of a role, if all of them have room:
    /// on the side from which messages come, unless it may be anywhere.
    fn place_queues(
        &self,
        role: usize,
        slot: Size,
        count: i32,
        is_anywhere: bool,
    ) -> Option<Vec<(Actor, Rect, i32)>> {
        let Placer {
            picture, layout, ..
        } = self.0;
        let size = Size {
            height: count * (slot.height + queue::GAP),
            ..slot
        };
        let mut placed: Vec<(Actor, Rect, i32)> = Vec::new();
        for actor in picture.cast.actors_of_role(role) {
            let body = layout.whole_rect(actor);
            let side = self.side_of_arrivals(actor);
            let beside = [side, -side].into_iter().flat_map(|side| {
                let x = body.x + side * ((body.width + size.width) / 2 + queue::GAP);
                let leeway = (size.height - body.height).max(0) / 2;
                [0, -leeway, leeway].map(|it| point(x, body.y + it))
            });
            let reach = (body.height + size.height) / 2 + queue::GAP;
            let ends = [-1, 1].map(|it| point(body.x, body.y + it * reach));
            let places = beside
                .chain(ends)
                .take(if is_anywhere { usize::MAX } else { 3 });
            let area = (places.map(|it| Rect::from_centre(it, size))).find(|area| {
                self.0.occupied.is_free(*area, 1)
                    && !placed.iter().any(|it| it.1.overlaps(*area, 6))
            })?;
            placed.push((actor, area, count));
        }
        Some(placed)
    }

    /// Returns -1 if the messages that wait at an actor mostly come from the left, and else 1.
    fn side_of_arrivals(&self, actor: Actor) -> i32 {
        let Placer {
            picture, layout, ..
        } = self.0;
        let roles = picture
            .traffic
            .queued_senders
            .get(&actor.role)
            .into_iter()
            .flatten();
        let senders = roles.flat_map(|it| picture.cast.actors_of_role(*it));
        let sides = senders.filter(|it| *it != actor).map(|sender| {
            let middle = point_at(&wires::route(layout, sender, actor), 50);
            middle.x - layout.whole_rect(actor).x
        });
        if sides.sum::<i32>() > 0 { 1 } else { -1 }
    }
}

fn reserve_for_actor(picture: &Picture, layout: &Layout, actor: Actor, occupied: &mut Occupied) {
    let (card, font) = (layout.card(actor), layout.font);
    if !card.is_shape {
        return;
    }
    let centre = layout.actor_rects[&actor].centre();
    let tag = state_tag::tag_rect(
        state_tag::reserved_width_percent(picture, actor.role),
        0,
        font,
    );
    if tag.width > 0 {
        let place = centre.plus(state_tag::tag_position(card));
        occupied.add(text_rect(place, tag.size()), ItemKind::Text, "");
    }
    for (slot, (_, register)) in card.slots.iter().zip(picture.visible_registers(actor)) {
        let (width, height) = (value_width_percent(register), CHIP_HEIGHT);
        let size = Size { width, height }.scaled(font.value_size);
        occupied.add(
            Rect::from_centre(centre.plus(slot.value), size),
            ItemKind::Text,
            "",
        );
    }
}
