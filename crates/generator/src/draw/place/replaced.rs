//! Writes each value that a sentence has replaced beside its successor, or else above it. It only
//! repeats the picture before, so it is left out where there is no room.

use crate::draw::geometry::text_rect;
use crate::draw::geometry::{Rect, Size, point};
use crate::draw::place::occupied::{Kind, value_rect};
use crate::draw::place::placer::{Layer, Placer};
use crate::frame::key_frames::ReplacedValue;
use crate::measure;
use svg::node::element::Text;

impl Placer<'_> {
    pub(super) fn place_replaced_values(&mut self) {
        for replaced in self.moment.replaced {
            // Struck out, a single character would look like another one, so it leads to the new
            // one.
            let leads = replaced.text.chars().count() == 1;
            let text = format!("{}{}", replaced.text, if leads { "→" } else { "" });
            let Some(area) = self.find_beside_successor(replaced, &text, leads) else {
                continue;
            };
            self.occupied.add(area, Kind::Text, &text);
            let drawn = Text::new(text).set("dy", ".35em");
            let drawn = drawn.set("x", area.x).set("y", area.y);
            self.add(
                Layer::Replaced,
                if leads {
                    drawn.set("class", "leads")
                } else {
                    drawn
                },
            );
        }
    }

    fn find_beside_successor(
        &self,
        replaced: &ReplacedValue,
        text: &str,
        leads: bool,
    ) -> Option<Rect> {
        let (arrangement, actor) = (self.arrangement, replaced.actor);
        let value = value_rect(self.picture, arrangement, actor, replaced.index)?;
        let height = arrangement.font.value_size;
        let width = measure::regular_text_width(text, height);
        let reach = (value.width + width) / 2;
        // In front of another value, it would seem to be what that has replaced.
        let is_last = (self.picture.visible_registers(actor))
            .filter_map(|(index, _)| value_rect(self.picture, arrangement, actor, index))
            .all(|it| it.y != value.y || it.x <= value.x);
        let offsets = [
            Some(point(-reach - if leads { 3 } else { 10 }, 0)),
            (is_last && !leads).then_some(point(reach + 10, 0)),
            (!leads).then_some(point(0, -(value.height + height) / 2)),
        ];
        let row = (arrangement.shapes.as_ref()).and_then(|it| it.rows.get(&actor));
        let row = row.unwrap_or(&arrangement.actor_rects[&actor]);
        let places = offsets.into_iter().flatten();
        let mut places =
            places.map(|it| text_rect(value.centre().plus(it), Size { width, height }));
        places.find(|it| {
            // It must not seem to be part of a label.
            let with_gaps = Rect {
                width: it.width + 4,
                ..*it
            };
            row.contains(*it)
                && self.occupied.is_free(with_gaps, 0)
                && self.occupied.count_lines(*it, false) == 0
        })
    }
}
