//! Shows each value that a sentence has replaced: before its successor, or else beside its card. It
//! only repeats the picture before, so it is left out where there is no room.

use crate::frame::actors::padded_value_rect;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, Placer};
use crate::geometry::{Rect, Side, Size, point, polyline, text_rect};
use crate::layout::note::{self, Plate};
use markup::measure;
use scene::cast::Actor;
use scene::picture::frames::key_frames::ReplacedValue;
use svg::node::element::{Group, Path, Text};

/// The gap between an old value and the edge of its card.
const CARD_GAP: i32 = 3;
/// The gap between an old value and other things on its card.
const ITEM_GAP: i32 = 1;
/// The width of the line from an old value to the new one.
const TIE_WIDTH: i32 = 2;

impl Placer<'_> {
    pub(super) fn place_replaced_values(&mut self) {
        for replaced in self.moment.replaced {
            let value =
                padded_value_rect(self.picture, self.layout, replaced.actor, replaced.index);
            let Some(value) = value.filter(|_| !replaced.text.is_empty()) else {
                continue;
            };

            let value = self.widen_to_frame(value);
            let drawn = self
                .write_before_value(replaced, value)
                .or_else(|| self.write_beside_card(replaced, value));
            if let Some(group) = drawn {
                self.add(Layer::Replaced, group.set("class", "old"));
            }
        }
    }

    /// Extends the area of a value to the sides of its frame, if it has one.
    fn widen_to_frame(&self, value: Rect) -> Rect {
        let mut frames = self.occupied.value_frames.iter();
        match frames.find(|frame| frame.contains(value)) {
            Some(&Rect { x, width, .. }) => Rect { x, width, ..value },
            None => value,
        }
    }

    fn write_before_value(&mut self, replaced: &ReplacedValue, value: Rect) -> Option<Group> {
        let text = format!("{}→", replaced.text);
        let font_size = self.layout.font().tag_font_size();
        let width = measure::regular_text_width(&text, font_size);
        let gap = font_size / 4;
        let centre = point(value.left() - gap - width / 2, value.y);
        let area = text_rect(centre, Size::new(width, font_size));
        if !self.has_room_on_card(replaced.actor, area) {
            return None;
        }

        self.occupied.add(area, ItemKind::Text, &text);
        let drawn = Text::new(text)
            .set("dy", ".35em")
            .set("x", area.x)
            .set("y", area.y);
        Some(Group::new().set("font-size", font_size).add(drawn))
    }

    fn has_room_on_card(&self, actor: Actor, area: Rect) -> bool {
        let is_inside = self.layout.whole_rect(actor).contains(area.grown(CARD_GAP));
        if !is_inside || self.occupied.lines.iter().any(|line| line.crosses(area)) {
            return false;
        }

        let left_margin = self.layout.font().tag_font_size() / 6;
        let needed = area.shifted(point(-left_margin, 0));
        let mut items = self.occupied.items.iter();
        !items.any(|item| item.kind != ItemKind::Surface && item.area.overlaps(needed, ITEM_GAP))
    }

    fn write_beside_card(&mut self, replaced: &ReplacedValue, value: Rect) -> Option<Group> {
        // A callout says more.
        let mut callouts = self.moment.overlay.callouts.iter();
        if callouts.any(|callout| callout.actors.contains(&replaced.actor)) {
            return None;
        }

        // In a table, it would not say which of the values in its row it belongs to.
        let mut neighbours = self.layout.card(replaced.actor).slots.array_windows();
        if neighbours.any(|[slot, next]| slot.value.y == next.value.y) {
            return None;
        }

        let words = self.picture.words();
        let text = words.format_text("was", &[("value", &replaced.text)]);
        let plate = self.find_plate_for_old_value(&text, replaced.actor, value)?;
        self.occupied.add(plate.area, ItemKind::Plate, &text);
        let tie = self.draw_tie(replaced.actor, value, plate.area);
        Some(plate.draw(Group::new()).add(tie))
    }

    /// Draws the short line from an old value to the new one. From the left, where the shape and
    /// the name are in the way, it ends at the card. It is dotted, so as not to look like a minus.
    fn draw_tie(&self, actor: Actor, value: Rect, plate: Rect) -> Path {
        let card = self.layout.actor_rect_without_bubble(actor);
        let target = if plate.right() <= card.left() {
            card
        } else {
            value.grown(ITEM_GAP)
        };
        let start = plate.nearest_to(value.centre());
        Path::new()
            .set("d", polyline::path_data(&[start, target.nearest_to(start)]))
            .set("stroke", "gray")
            .set("stroke-width", TIE_WIDTH)
            .set("stroke-linecap", "round")
            .set("stroke-dasharray", "0 5")
    }

    /// Finds a place that is level with the new value, or below a card that has no other.
    fn find_plate_for_old_value<'t>(
        &self,
        text: &'t str,
        actor: Actor,
        value: Rect,
    ) -> Option<Plate<'t>> {
        let layout = self.layout;
        let card = layout.actor_rect_without_bubble(actor).grown(note::GAP);
        let row = Rect {
            y: value.y,
            height: value.height,
            ..card
        };

        let mut places = vec![(row, Side::Right), (row, Side::Left)];
        let is_only_value = layout.card(actor).slots.len() == 1;
        if is_only_value && layout.shapes().note_side(actor.role) == Some(Side::Below) {
            places.insert(0, (card, Side::Below));
        }

        for lines in note::list_forms(text) {
            for &(area, side) in &places {
                let plate = Plate::new(lines.clone(), layout.font().tag_font_size());
                if let Some(placed) = self.slide_beside(plate, area, side)
                    && !self.is_on_another_card(placed.area, &[actor])
                {
                    return Some(placed);
                }
            }
        }
        None
    }
}
