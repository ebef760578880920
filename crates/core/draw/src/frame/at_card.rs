//! Finds the place for a callout about one actor of a lane, or about one of its values.
//!
//! The best place is right next to the value, with a short pointer across the card's padding. Next
//! come the sides of the card. None lies between two cards, where it would seem to be about both.

use crate::frame::callouts::CalloutPlace;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::Placer;
use crate::frame::plate::{PART_TOLERANCE, pointer_ends};
use crate::geometry::{Point, Rect, Side};
use crate::layout::note::{Plate, bracket_depth};
use scene::cast::Actor;

/// A pointer crosses less of a card than this, in multiples of the font size.
const EDGE_GAP_EM: i32 = 2;
/// How far a callout moves along its card to get out of the way, in halves of the font size.
const SHIFTS: [i32; 9] = [0, -1, 1, -2, 2, -3, 3, -4, 4];
/// The gap between a pointer and an arrow.
const ARROW_GAP: i32 = 3;
/// The number of pieces in which a pointer is checked for that.
const POINTER_PIECES: i32 = 6;

/// A way to attach a callout to a card.
#[derive(Clone, Copy)]
struct Anchor {
    side: Side,
    /// The part of the card beside which it stands.
    area: Rect,
    /// What its pointer leads to.
    target: Rect,
    /// Whether the pointer reaches a value. Such a place is worth covering idle wires.
    is_at_value: bool,
}

impl Placer<'_> {
    /// Finds the place beside an actor of a lane, level with one of its values if that is given.
    pub(super) fn find_place_at_card<'t>(
        &self,
        text: &'t str,
        actor: Actor,
        value: Option<Rect>,
    ) -> Option<CalloutPlace<'t>> {
        let card = self.layout.actor_rect_without_bubble(actor);
        // If its row goes on in a grid, the far end of that would be nowhere near.
        if card != self.layout.whole_rect(actor) {
            return None;
        }
        // Nor is the card near a cell of the grid below it.
        if value.is_some_and(|value| !value.overlaps(card, 0)) {
            return None;
        }
        let note_side = self.layout.shapes().note_side(actor.role)?;
        let mut anchors = self.list_anchors(card, value, note_side);
        // On that side, a pointer would cross the bracket of a violation.
        let mut brackets = self.brackets.iter();
        let has_bracket = brackets.any(|bracket| bracket.members.contains(&actor));
        if has_bracket && self.moment.overlay.blame.is_some() {
            anchors.sort_by_key(|anchor| anchor.side == note_side);
        }

        // Without room for a pointer, the plate touches its card. Only if all else fails does it
        // touch one of another lane.
        let depth = bracket_depth(self.outer_level(actor.role).max(1), self.layout.font());
        for (gap, may_touch) in [(depth, false), (0, false), (depth, true), (0, true)] {
            for &anchor in &anchors {
                let found = self.list_plates_at(text, anchor, gap).find(|plate| {
                    !self.is_between_cards(plate.area, actor)
                        && (may_touch || !self.is_at_another_card(plate.area, &[actor]))
                        && self.can_point(plate.area, anchor.target)
                });
                if let Some(plate) = found {
                    let pointed_at = vec![anchor.target];
                    return Some(CalloutPlace { plate, pointed_at });
                }
            }
        }
        None
    }

    /// Lists where a callout may stand at a card. The sides that a value is next to come first,
    /// and among equals, the one that has room for notes.
    fn list_anchors(&self, card: Rect, value: Option<Rect>, note_side: Side) -> Vec<Anchor> {
        let mut anchors = Vec::new();
        if let Some(value) = value {
            for side in [Side::Right, Side::Left, Side::Below, Side::Above] {
                let area = Rect::from_point(card.project(side, value.centre()));
                let is_at_value = self.is_next_to(value, area);
                // From further away, it still points along the row of the value.
                if is_at_value || side.along() == Side::Below {
                    anchors.push(Anchor {
                        side,
                        area,
                        target: if is_at_value { value } else { area },
                        is_at_value,
                    });
                }
            }
            anchors.sort_by_key(|anchor| (!anchor.is_at_value, anchor.side != note_side));
        }

        anchors.extend([note_side, note_side.opposite()].map(|side| Anchor {
            side,
            area: card,
            target: card,
            is_at_value: false,
        }));
        anchors
    }

    /// Lists the free places at a distance from an anchor, the best first.
    fn list_plates_at<'t>(
        &self,
        text: &'t str,
        Anchor {
            side,
            area,
            is_at_value,
            ..
        }: Anchor,
        gap: i32,
    ) -> impl Iterator<Item = Plate<'t>> {
        let beyond = Rect::from_centre(area.centre().moved(side, gap), area.size());
        let sliding = (!is_at_value).then(|| self.find_plate_beside(text, beyond, side));

        let plates = if is_at_value {
            self.list_plates(text)
        } else {
            Vec::new()
        };
        let shifted = plates.into_iter().flat_map(move |plate| {
            let middle = beyond.centre().moved(side, plate.distance_from(side));
            SHIFTS.map(|shift| {
                let centre = middle.moved(side.along(), shift * self.font_size / 2);
                Plate {
                    area: plate.area.shifted(centre),
                    ..plate.clone()
                }
            })
        });
        let free = shifted.filter(|plate| self.is_clear(plate.area));
        sliding.flatten().into_iter().chain(free)
    }

    /// Returns whether there is only padding between a value and a point on the edge of its card.
    fn is_next_to(&self, value: Rect, edge: Rect) -> bool {
        let between = value.union(edge).grown(-PART_TOLERANCE);
        let mut items = self.occupied.items.iter();
        value.gap_to(edge) < EDGE_GAP_EM * self.font_size
            && !items.any(|item| {
                item.kind != ItemKind::Surface
                    && item.area.overlaps(between, 0)
                    && !item.area.overlaps(value, -PART_TOLERANCE)
            })
    }

    /// Returns whether a pointer passes no text, and touches no arrow.
    fn can_point(&self, plate: Rect, target: Rect) -> bool {
        let [start, end] = pointer_ends(plate, target, self.font_size);

        let is_arrow = |points: &Vec<Point>| {
            let mut brackets = self.brackets.iter();
            !brackets.any(|bracket| bracket.lines.contains(points))
        };
        let touches_arrow = (0..=POINTER_PIECES).any(|piece| {
            let spot =
                Rect::from_point(start.part_way(end, piece, POINTER_PIECES)).grown(ARROW_GAP);
            let mut lines = self.occupied.lines.iter();
            lines.any(|line| !line.is_faint && line.crosses(spot) && is_arrow(&line.points))
        });
        !touches_arrow && !self.occupied.strikes_text(&[start, end])
    }
}
