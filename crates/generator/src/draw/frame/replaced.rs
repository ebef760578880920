//! Shows each value that a sentence has replaced: before its successor, or else beside its card. It
//! only repeats the picture before, so it is left out where there is no room.

use crate::draw::frame::occupied::{ItemKind, value_rect};
use crate::draw::frame::placer::{Layer, Placer};
use crate::draw::geometry::{Rect, Side, Size, point, text_rect};
use crate::draw::parts::note::{self, Plate};
use crate::measure;
use crate::moment::key_frames::ReplacedValue;
use svg::node::element::{Group, Text};

impl Placer<'_> {
    pub(super) fn place_replaced_values(&mut self) {
        for replaced in self.moment.replaced {
            let Some(value) = value_rect(self.picture, self.layout, replaced.actor, replaced.index)
            else {
                continue;
            };
            let drawn = self
                .write_before_value(replaced, value)
                .or_else(|| self.write_beside_card(replaced, value));
            if let Some(group) = drawn {
                self.add(Layer::Replaced, group.set("class", "old"));
            }
        }
    }

    fn write_before_value(&mut self, replaced: &ReplacedValue, value: Rect) -> Option<Group> {
        let text = format!("{}→", replaced.text);
        let font_size = self.layout.font.tag_font_size();
        let width = measure::regular_text_width(&text, font_size);
        let centre = point(value.left() - font_size / 4 - width / 2, value.y);
        let area = text_rect(
            centre,
            Size {
                width,
                height: font_size,
            },
        );

        let mut others = self
            .occupied
            .items
            .iter()
            .filter(|item| item.kind != ItemKind::Surface);
        let card = self.layout.whole_rect(replaced.actor);
        let is_struck = self.occupied.lines.iter().any(|line| line.crosses(area));
        if !card.contains(area.grown(3))
            || is_struck
            || others.any(|item| {
                item.area
                    .overlaps(area.shifted(point(-font_size / 6, 0)), 1)
            })
        {
            return None;
        }
        self.occupied.add(area, ItemKind::Text, &text);
        let drawn = Text::new(text)
            .set("dy", ".35em")
            .set("x", area.x)
            .set("y", area.y);
        Some(Group::new().set("font-size", font_size).add(drawn))
    }

    fn write_beside_card(&mut self, replaced: &ReplacedValue, value: Rect) -> Option<Group> {
        let layout = self.layout;
        // In a table, it would not say which of the values in its row it belongs to. And a
        // callout says more.
        let slots = &layout.card(replaced.actor).slots;
        let has_callout = self
            .moment
            .overlay
            .callouts
            .iter()
            .any(|callout| callout.actors.contains(&replaced.actor));
        if has_callout
            || slots
                .windows(2)
                .any(|pair| pair[0].value.y == pair[1].value.y)
        {
            return None;
        }

        let text = self
            .picture
            .words
            .format_text("was", &[("value", &replaced.text)]);
        let card = layout
            .actor_rect_without_bubble(replaced.actor)
            .grown(note::GAP);
        let row = Rect {
            y: value.y,
            height: value.height,
            ..card
        };
        let mut places = vec![(row, Side::Right), (row, Side::Left)];
        if slots.len() == 1 && layout.note_side(replaced.actor.role) == Some(Side::Below) {
            places.insert(0, (card, Side::Below));
        }
        let plate = note::list_forms(&text).into_iter().find_map(|lines| {
            places.iter().find_map(|&(area, side)| {
                self.slide_beside(
                    Plate::new(lines.clone(), layout.font.tag_font_size()),
                    area,
                    side,
                )
            })
        })?;
        self.occupied.add(plate.area, ItemKind::Plate, &text);
        Some(plate.draw(Group::new()))
    }
}
