//! Turns the plate of a callout into a pill.
//!
//! The search for a place uses the smallest plate that holds the words, so that a callout is never
//! lost for the sake of its padding. It then grows into a pill, away from what it is about, if
//! necessary with smaller letters. Where neither has room, it stays as it is.

use crate::frame::placer::Placer;
use crate::frame::plate::CLEARANCE;
use crate::geometry::{Rect, Side};
use crate::layout::note::{GAP, Plate, bracket_depth};
use crate::number::Percent;
use scene::cast::Actor;

/// The length of the line from a bracket to its pill, in percent of the font size.
const STEM_PERCENT: Percent = Percent(35);

impl Placer<'_> {
    /// Returns a plate about these actors as a pill, if that has room. `subject` is the area that
    /// it belongs to.
    pub(super) fn grow_into_pill<'t>(
        &self,
        plate: Plate<'t>,
        subject: Rect,
        actors: &[Actor],
    ) -> Plate<'t> {
        if plate.is_pill {
            return plate;
        }
        let old = plate.area;
        let away = side_of(old, subject);
        // One that interrupts a line stays on it, and one that touches its bracket gets a stem.
        let is_on_line = self.occupied.count_lines(old) > 0;
        let bracket = subject.grown(bracket_depth(1, self.layout.font()));
        let stem = self.percent_of_font(STEM_PERCENT) * i32::from(bracket.overlaps(old, 2 * GAP));

        let font = self.layout.font();
        let sizes = [self.font_size, font.label_font_size(), font.tag_font_size()];
        for font_size in sizes.into_iter().filter(|size| *size <= plate.font_size) {
            let pill = Plate::pill(plate.lines.clone(), font_size);
            let growth = (pill.area.size().towards(away) - old.size().towards(away)) / 2;
            let along =
                (pill.area.size().towards(away.along()) - old.size().towards(away.along())) / 2;

            let outwards = if is_on_line {
                vec![0]
            } else {
                vec![growth + stem, growth, 0]
            };
            for distance in outwards {
                for shift in [0, along, -along] {
                    let centre = old
                        .centre()
                        .moved(away, distance)
                        .moved(away.along(), shift);
                    let area = pill.area.shifted(centre);
                    if self.is_as_free(area, old, actors) {
                        return Plate { area, ..pill };
                    }
                }
            }
        }
        plate
    }

    /// Returns whether an area touches nothing that an older one does not touch.
    fn is_as_free(&self, area: Rect, old: Rect, actors: &[Actor]) -> bool {
        let occupied = &self.occupied;
        let mut cells = occupied.empty_cells.iter();
        occupied.is_free(area, CLEARANCE)
            && !occupied.continues_heading(area)
            && !cells.any(|cell| cell.overlaps(area, 0))
            && occupied.count_lines(area.grown(CLEARANCE)) == occupied.count_lines(old)
            && self.is_at_another_card(area, actors) <= self.is_at_another_card(old, actors)
    }
}

/// Returns the side of `subject` on which an area lies.
fn side_of(area: Rect, subject: Rect) -> Side {
    let gaps = [
        (area.left() - subject.right(), Side::Right),
        (subject.left() - area.right(), Side::Left),
        (area.top() - subject.bottom(), Side::Below),
        (subject.top() - area.bottom(), Side::Above),
    ];
    let widest = gaps.into_iter().max_by_key(|(gap, _)| *gap);
    widest.expect("there are four sides").1
}
