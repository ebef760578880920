//! Finds the queues in which the messages of a game wait beside their receivers.
//!
//! The actors of a role get queues of the same form: the first one that has room beside them all.

use crate::frame::occupied::ItemKind;
use crate::frame::placer::Placer;
use crate::geometry::polyline::point_at;
use crate::geometry::{Point, Rect, Side, Size};
use crate::layout::queue;
use crate::number::Percent;
use scene::cast::{Actor, RoleIndex};
use std::collections::BTreeMap;

/// The most messages in a queue.
const SLOTS_MAX: i32 = 4;
/// The widths that are tried, in percent of what the labels need.
const WIDTHS_PERCENT: [Percent; 3] = [Percent(100), Percent(85), Percent(70)];
/// The gap between two queues of a role.
const NEIGHBOUR_GAP: i32 = 6;
/// The gap between a queue and other things.
const ITEM_GAP: i32 = 1;

/// The size of a queue, and the number of its slots.
#[derive(Clone, Copy)]
struct QueueForm {
    size: Size,
    n_slots: i32,
}

/// The sides of its actor on which a queue may stand.
#[derive(Clone, Copy, PartialEq, Eq)]
enum QueueSides {
    /// Only that from which the messages come.
    Arrivals,
    Any,
}

/// The queue of one actor.
struct QueuePlace {
    actor: Actor,
    area: Rect,
    n_slots: i32,
}

impl Placer<'_> {
    /// Reserves the queues, and returns the slots of each actor that has one.
    pub(super) fn place_queues(&mut self) -> BTreeMap<Actor, Vec<Rect>> {
        for panel in self.layout.shapes().panels() {
            self.occupied.add(*panel, ItemKind::Shape, "");
        }

        let mut slots = BTreeMap::new();
        for &role in self.picture.traffic().queued_labels.keys() {
            for place in self.find_queues_of_role(role) {
                self.occupied.add(place.area, ItemKind::Shape, "");
                slots.insert(place.actor, queue::divide(place.area, place.n_slots));
            }
        }
        slots
    }

    fn find_queues_of_role(&self, role: RoleIndex) -> Vec<QueuePlace> {
        let forms = list_queue_forms(queue::slot_size(self.picture, role, self.layout.font()));
        for sides in [QueueSides::Arrivals, QueueSides::Any] {
            for &form in &forms {
                if let Some(places) = self.fit_queues(role, form, sides) {
                    return places;
                }
            }
        }
        Vec::new()
    }

    /// Finds a place for a queue beside each actor of a role, if all of them have room.
    fn fit_queues(
        &self,
        role: RoleIndex,
        form: QueueForm,
        sides: QueueSides,
    ) -> Option<Vec<QueuePlace>> {
        let mut places: Vec<QueuePlace> = Vec::new();
        for actor in self.picture.cast().actors_of_role(role) {
            let centres = self.list_queue_centres(actor, form.size, sides).into_iter();
            let mut areas = centres.map(|centre| Rect::from_centre(centre, form.size));
            let area = areas.find(|area| {
                let is_too_close = |other: &QueuePlace| other.area.overlaps(*area, NEIGHBOUR_GAP);
                self.occupied.is_free(*area, ITEM_GAP) && !places.iter().any(is_too_close)
            })?;
            places.push(QueuePlace {
                actor,
                area,
                n_slots: form.n_slots,
            });
        }
        Some(places)
    }

    /// Lists the centres that an actor's queue may have, the best first.
    fn list_queue_centres(&self, actor: Actor, size: Size, sides: QueueSides) -> Vec<Point> {
        let card = self.layout.whole_rect(actor);
        let distance = |side| (card.size().towards(side) + size.towards(side)) / 2 + queue::GAP;
        let centred = |side| card.centre().moved(side, distance(side));

        // A queue that is taller than its actor may also line up with the bottom or the top.
        let leeway = (size.height - card.height).max(0) / 2;
        let beside = |side| [0, -leeway, leeway].map(|down| centred(side).moved(Side::Below, down));

        let arrivals = self.side_of_arrivals(actor);
        let mut centres = beside(arrivals).to_vec();
        if sides == QueueSides::Any {
            centres.extend(beside(arrivals.opposite()));
            centres.extend([centred(Side::Above), centred(Side::Below)]);
        }
        centres
    }

    /// Returns the side from which the messages that wait at an actor mostly come: left or right.
    fn side_of_arrivals(&self, actor: Actor) -> Side {
        let sender_roles = self.picture.traffic().queued_senders.get(&actor.role);
        let actor_x = self.layout.whole_rect(actor).x;

        let mut total_offset = 0;
        for &role in sender_roles.into_iter().flatten() {
            for sender in self.picture.cast().actors_of_role(role) {
                if sender != actor {
                    let middle = point_at(&self.layout.route(sender, actor), 50);
                    total_offset += middle.x - actor_x;
                }
            }
        }
        if total_offset > 0 {
            Side::Right
        } else {
            Side::Left
        }
    }
}

/// Lists the forms of a queue whose slots should have this size, the best first.
fn list_queue_forms(slot: Size) -> Vec<QueueForm> {
    let mut forms = Vec::new();
    for width_percent in WIDTHS_PERCENT {
        for n_slots in (1..=SLOTS_MAX).rev() {
            let size = Size {
                width: width_percent.of(slot.width),
                height: n_slots * (slot.height + queue::GAP),
            };
            forms.push(QueueForm { size, n_slots });
        }
    }

    // Two narrow slots are better than one wide one.
    forms.sort_by_key(|form| form.n_slots == 1);
    forms
}
