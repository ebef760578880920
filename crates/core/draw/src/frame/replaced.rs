//! Shows each value that a sentence has replaced at its successor: as `1→` before it, or else at
//! the nearest edge of its card. It only repeats the picture before, so it is left out where there
//! is no room.

use crate::frame::actors::padded_value_rect;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, Placer};
use crate::geometry::{Rect, Side, Size, point, polyline, text_rect};
use crate::layout::note::Plate;
use crate::parts::shape_parts::with_fill;
use markup::measure;
use scene::cast::Actor;
use scene::picture::frames::key_frames::ReplacedValue;
use svg::node::element::{Group, Path, Text};

/// The gap between an old value and the edge of its card.
const CARD_GAP: i32 = 3;
/// The gap between an old value and other things on its card.
const ITEM_GAP: i32 = 1;
/// The fewest letters of a value that can still be read if it is struck out. Digits cannot.
const STRUCK_LETTERS_MIN: usize = 4;
/// The gap between an old value and an arrow, whose head is wider than its line.
const ARROW_GAP: i32 = 6;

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
                .or_else(|| self.write_at_edge(replaced, value));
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

        let card = self.layout.whole_rect(replaced.actor);
        let with_margin = area.shifted(point(-font_size / 6, 0)).grown(ITEM_GAP);
        if !card.contains(area.grown(CARD_GAP)) || !self.has_room(replaced.actor, with_margin) {
            return None;
        }

        self.occupied.add(area, ItemKind::Text, &text);
        let drawn = Text::new(text)
            .set("dy", ".35em")
            .set("x", area.x)
            .set("y", area.y);
        Some(Group::new().set("font-size", font_size).add(drawn))
    }

    /// Returns whether an area covers nothing but empty parts of an actor's card.
    fn has_room(&self, actor: Actor, area: Rect) -> bool {
        let occupied = &self.occupied;
        let card = self.layout.whole_rect(actor);
        let mut items = occupied.items.iter().filter(|it| it.area.overlaps(area, 0));
        occupied.bounds.contains(area)
            && items.all(|it| it.kind == ItemKind::Surface && card.overlaps(it.area, 0))
            && !self.is_on_another_card(area, &[actor])
            && !occupied.lines.iter().any(|line| line.crosses(area))
            && (card.contains(area) || occupied.count_lines(area.grown(ARROW_GAP)) == 0)
    }

    /// Lists the areas right after, above and below a value. Anywhere else, an old one would seem
    /// to belong to another value.
    fn list_edge_areas(&self, actor: Actor, value: Rect, size: Size) -> Vec<Rect> {
        let card = self.layout.whole_rect(actor);
        let x = value.x.min(card.right() - CARD_GAP - size.width / 2);
        let beside = |area: Rect, side: Side| {
            let edge = area.project(side, point(x, value.y));
            Rect::from_centre(edge.moved(side, size.towards(side) / 2 + ITEM_GAP), size)
        };
        let is_at_edge = |side: Side| {
            let [own, edge] = [value, card].map(|it| it.project(side, value.centre()));
            own.distance_to(edge) < 2 * size.height
        };

        // Only the upper edge is one that tabs stand on. The others must not cut the text.
        let [after, below] = [Side::Right, Side::Below].map(|side| {
            let inside = Some(beside(value, side)).filter(|area| card.contains(*area));
            let inside = inside.filter(|_| side == Side::Below);
            inside.or_else(|| is_at_edge(side).then(|| beside(card.grown(CARD_GAP), side)))
        });
        // The first value of a column has only the shape between it and the upper edge.
        let below_shape = value.top() - self.layout.shape_rect(actor).bottom();
        let on_top = (0..size.height / 2).contains(&below_shape);
        let on_top = on_top.then(|| beside(card.grown(-CARD_GAP), Side::Above));
        let areas = [after, Some(beside(value, Side::Above)), below, on_top];
        // Nothing may stand between the old value and the new one.
        let is_adjacent = |area: &Rect| {
            let between = Rect::from_point(area.nearest_to(value.centre())).union(value);
            let mut texts = self.occupied.items.iter().filter(|it| it.kind.has_words());
            !texts.any(|it| {
                it.area.overlaps(between, -CARD_GAP) && !it.area.overlaps(value, -CARD_GAP)
            })
        };
        areas.into_iter().flatten().filter(is_adjacent).collect()
    }

    /// Writes an old value on a plate at the new one. It is struck out, unless it has too few
    /// letters.
    fn write_at_edge(&mut self, replaced: &ReplacedValue, value: Rect) -> Option<Group> {
        let letters = replaced.text.chars().filter(|it| it.is_alphabetic());
        let is_short = letters.count() < STRUCK_LETTERS_MIN;
        let in_words = (self.picture.words()).format_text("was", &[("value", &replaced.text)]);
        let text = if is_short { &in_words } else { &replaced.text };
        let mut plate = Plate::new(vec![text], self.layout.font().tag_font_size());
        let areas = self.list_edge_areas(replaced.actor, value, plate.area.size());
        plate.area = areas
            .into_iter()
            .find(|area| self.has_room(replaced.actor, *area))?;
        self.occupied.add(plate.area, ItemKind::Plate, text);

        let fill = self.picture.palette().fill_of_text(&replaced.text);
        let group = plate.draw(with_fill(Group::new(), fill.filter(|_| !is_short)));
        if is_short {
            return Some(group);
        }
        let inner = plate.area.grown(-CARD_GAP);
        let line = [inner.left(), inner.right()].map(|x| point(x, inner.y));
        let stroke = Path::new().set("d", polyline::path_data(&line));
        let group = group.add(stroke.set("class", "strike"));
        Some(
            group
                .set("role", "img")
                .set("aria-label", in_words.as_str()),
        )
    }
}
