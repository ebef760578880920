//! Finds the place for a plate: a few words on a background.
//!
//! Beside a lane, the layout has reserved room, and the plate slides along its target until it is
//! free. In circles and diagrams, the search tries wider and wider rings around the target. Each
//! flaw of a place has a cost, and so has its distance, so the search stops at the first ring that
//! costs as much as the best place so far.

use crate::frame::occupied::{Item, ItemKind};
use crate::frame::placer::Placer;
use crate::geometry::{Point, Rect, Side, Size, point, polyline};
use crate::layout::note::{Plate, list_forms};
use crate::number::{Percent, count_to_i32};

/// The gaps between a target and the rings around it, in percent of the font size.
const RING_GAPS_PERCENT: [i32; 8] = [55, 95, 140, 200, 270, 360, 470, 600];
/// The places on each side of a ring, in quarters of the way from its middle to a corner.
const SLIDE_QUARTERS: [i32; 9] = [0, -1, 1, -2, 2, -3, 3, -4, 4];
/// The gap that a plate and its pointers keep to other things.
pub(super) const CLEARANCE: i32 = 1;
/// Rounding and frames make the areas of a target and of its parts differ by a few units.
pub(super) const PART_TOLERANCE: i32 = 4;
/// The most backgrounds under a plate that add to its cost.
const COUNTED_BACKGROUNDS_MAX: usize = 3;
/// The most faint lines under a plate that add to its cost.
const COUNTED_FAINT_LINES_MAX: i32 = 2;

/// What each flaw of a plate costs. 100 is as bad as being one font size further from the target.
mod cost {
    pub(crate) const WRAPPED: i32 = 150;
    /// For each percent by which the font is smaller.
    pub(crate) const SHRUNK: i32 = 8;
    pub(crate) const POINTER_CROSSES_LINE: i32 = 500;
    /// There, it would seem to be the label of that arrow.
    pub(crate) const BESIDE_LINE: i32 = 400;
    pub(crate) const HIDES_FAINT_LINE: i32 = 260;
    pub(crate) const HIDES_BACKGROUND: i32 = 110;
    pub(crate) const HIDES_PANEL_EDGE: i32 = 240;
    /// For each item within half the font size.
    pub(crate) const CROWDED: i32 = 80;
    pub(crate) const NEARER_TO_ANOTHER_CARD: i32 = 600;
    /// There, it would seem to be about the actor of that row.
    pub(crate) const IN_ANOTHER_ROW: i32 = 700;
    /// The most for a plate that has no pointer, and so has to be close to its target.
    pub(crate) const NEAR_MAX: i32 = 800;
}

/// A free place for a plate.
struct PlateCandidate {
    area: Rect,
    cost: i32,
}

/// Returns the ends of the line from a plate to its target.
pub(super) fn pointer_ends(plate: Rect, target: Rect, font_size: i32) -> [Point; 2] {
    // The line joins points well inside both areas, and is cut off at their edges.
    let in_target = target.grown(-font_size).nearest_to(plate.centre());
    let in_plate = plate.grown(-font_size).nearest_to(in_target);
    [
        plate.exit(in_plate, in_target),
        target.grown(CLEARANCE).exit(in_target, in_plate),
    ]
}

impl Placer<'_> {
    /// Puts a text on one side of a target, as near to the middle of that as there is room.
    pub(super) fn find_plate_beside<'t>(
        &self,
        text: &'t str,
        target: Rect,
        side: Side,
    ) -> Option<Plate<'t>> {
        let middle = Rect::from_point(target.project(side, target.centre()));
        let mut fallback = None;
        for plate in self.list_plates(text) {
            let Some(plate) = self.slide_beside(plate, target, side) else {
                continue;
            };
            // Far from the middle, it may seem to belong to a neighbour. A second line is better.
            if plate.area.grown(self.font_size / 2).contains(middle) {
                return Some(plate);
            }
            fallback.get_or_insert(plate);
        }
        fallback
    }

    /// Slides a plate along one side of a target, from the middle outwards, until it is free.
    pub(super) fn slide_beside<'t>(
        &self,
        plate: Plate<'t>,
        target: Rect,
        side: Side,
    ) -> Option<Plate<'t>> {
        let size = plate.area.size();
        let distance = plate.distance_from(side);
        let middle = target.project(side, target.centre()).moved(side, distance);
        let step_length = self.font_size / 2;
        let n_steps = target.size().towards(side.along()) / 2 / step_length;

        for step in 0..=n_steps {
            for offset in [step * step_length, -step * step_length] {
                let area = Rect::from_centre(middle.moved(side.along(), offset), size);
                // Even on a faint wire, it would look like a message.
                if self.is_clear(area) && self.occupied.count_faint_lines(area) == 0 {
                    return Some(Plate { area, ..plate });
                }
            }
        }
        None
    }

    /// Finds the cheapest place and form from which a text can point at its targets.
    pub(super) fn find_plate_around<'t>(
        &self,
        text: &'t str,
        targets: &[Rect],
    ) -> Option<Plate<'t>> {
        let mut best = None;
        let mut best_cost = i32::MAX;
        for plate in self.list_plates(text) {
            let shrinkage = self.font_size - plate.font_size;
            let mut form_cost = cost::SHRUNK * 100 * shrinkage / self.font_size;
            if plate.lines.len() > 1 {
                form_cost += cost::WRAPPED;
            }

            let found = self.search_rings(plate.area.size(), targets, best_cost - form_cost);
            if let Some(PlateCandidate { area, cost }) = found {
                best_cost = cost + form_cost;
                best = Some(Plate { area, ..plate });
            }
        }
        best
    }

    /// Puts a text in the middle of the straight line between two targets, and returns that line.
    /// It leads from `from` to `to`, and is cut off at the edges of the targets.
    pub(super) fn find_plate_between<'t>(
        &self,
        text: &'t str,
        [one, other]: [Rect; 2],
        [from, to]: [Point; 2],
    ) -> Option<(Plate<'t>, [Point; 2])> {
        let line = [one.exit(from, to), other.exit(to, from)];
        let is_in_the_way = |item: &Item| {
            !is_part_of(item, one)
                && !is_part_of(item, other)
                && polyline::crosses(&line, item.area)
        };
        if self.occupied.items.iter().any(is_in_the_way) {
            return None;
        }

        let middle = line[0].part_way(line[1], 1, 2);
        self.list_plates(text).into_iter().find_map(|plate| {
            let area = plate.area.shifted(middle);
            let shows_line = one.gap_to(area).min(other.gap_to(area)) >= self.font_size / 3;
            (shows_line && self.is_clear(area)).then_some((Plate { area, ..plate }, line))
        })
    }

    /// Finds the best place of this size around a target, if there is one close to it.
    pub(super) fn find_area_near(&self, size: Size, target: Rect) -> Option<Rect> {
        Some(self.search_rings(size, &[target], cost::NEAR_MAX)?.area)
    }

    /// Lists the ways to write a text, the best first.
    pub(super) fn list_plates<'t>(&self, text: &'t str) -> Vec<Plate<'t>> {
        let font = self.layout.font();
        let mut plates = Vec::new();
        for lines in list_forms(text) {
            for font_size in [self.font_size, font.label_font_size(), font.tag_font_size()] {
                plates.push(Plate::new(lines.clone(), font_size));
            }
        }
        plates
    }

    /// Finds the cheapest place of this size that costs less than `limit`.
    fn search_rings(&self, size: Size, targets: &[Rect], mut limit: i32) -> Option<PlateCandidate> {
        // Rings go around each target, and around all of them together.
        let whole = Rect::enclosing(targets)?;
        let mut anchors = targets.to_vec();
        if targets.len() > 1 {
            anchors.push(whole);
        }

        let mut best = None;
        for gap_percent in RING_GAPS_PERCENT {
            if gap_percent >= limit {
                break;
            }
            let gap = self.percent_of_font(Percent(gap_percent));
            let rings = anchors
                .iter()
                .flat_map(|anchor| ring_around(*anchor, size, gap));
            for centre in rings.chain([whole.centre()]) {
                let area = self.occupied.fit_inside(centre, size);
                if let Some(cost) = self.cost_of_plate(area, targets, whole, limit) {
                    limit = cost;
                    best = Some(PlateCandidate { area, cost });
                }
            }
        }
        best
    }

    /// Returns the cost of a place, if it is usable and costs less than `limit`. `whole` is the
    /// bounding box of the targets.
    fn cost_of_plate(&self, area: Rect, targets: &[Rect], whole: Rect, limit: i32) -> Option<i32> {
        // It looks placed on purpose if it lines up with its targets.
        let misalignment = ((area.x - whole.x).abs() / 2).min((area.y - whole.y).abs());
        let gaps = targets.iter().map(|target| target.gap_to(area));
        let mut total = 100 * (gaps.clone().max()? + misalignment) / self.font_size;

        let gap_min = self.font_size / 3;
        if total >= limit || gaps.min()? < gap_min || !self.is_clear(area) {
            return None;
        }

        for target in targets {
            total += self.cost_of_pointing(area, *target)?;
        }
        total += self.cost_of_hiding_background(area);
        if self.occupied.count_lines(area.grown(self.font_size / 2)) > 0 {
            total += cost::BESIDE_LINE;
        }
        let mut owners = self.layout.actors();
        let owner = owners.find(|actor| self.layout.whole_rect(*actor).overlaps(whole, 0));
        let is_between =
            targets.len() == 1 && owner.is_some_and(|it| self.is_between_cards(area, it));
        if is_between {
            return None;
        }
        if self.is_nearer_to_another_card(area, targets) {
            total += cost::NEARER_TO_ANOTHER_CARD;
        }
        let is_foreign = |row: &Rect| row.overlaps(area, 0) && !row.overlaps(whole, 0);
        let mut rows = self.layout.shapes().panels().iter();
        if rows.any(is_foreign) {
            total += cost::IN_ANOTHER_ROW;
        }
        (total < limit).then_some(total)
    }

    /// Returns the cost of pointing at a target from an area, unless that strikes something out.
    fn cost_of_pointing(&self, area: Rect, target: Rect) -> Option<i32> {
        let pointer = pointer_ends(area, target, self.font_size);
        let mut total = 0;
        for item in &self.occupied.items {
            if is_part_of(item, target) {
                continue;
            }
            if polyline::crosses(&pointer, item.area.grown(CLEARANCE)) {
                return None;
            }
            if item.area.gap_to(area) < self.font_size / 2 {
                total += cost::CROWDED;
            }
        }

        if self.occupied.count_lines(polyline::bounds(&pointer)) > 0 {
            total += cost::POINTER_CROSSES_LINE;
        }
        Some(total)
    }

    fn cost_of_hiding_background(&self, area: Rect) -> i32 {
        let backgrounds = self.occupied.backgrounds_under(area);
        let n_backgrounds = count_to_i32(backgrounds.take(COUNTED_BACKGROUNDS_MAX).count());
        let n_faint_lines = self.occupied.count_faint_lines(area);

        let mut total = cost::HIDES_BACKGROUND * n_backgrounds;
        total += cost::HIDES_FAINT_LINE * n_faint_lines.min(COUNTED_FAINT_LINES_MAX);
        if self.occupied.is_on_edge(area) {
            total += cost::HIDES_PANEL_EDGE;
        }
        total
    }

    /// Returns whether an area is free of items, of cells, and of all lines but faint ones, and
    /// apart from the headings.
    pub(super) fn is_clear(&self, area: Rect) -> bool {
        let mut cells = self.occupied.empty_cells.iter();
        self.occupied.is_free(area, CLEARANCE)
            && !self.occupied.continues_heading(area)
            && !cells.any(|cell| cell.overlaps(area, 0))
            && self.occupied.count_lines(area.grown(CLEARANCE)) == 0
    }

    fn is_nearer_to_another_card(&self, area: Rect, targets: &[Rect]) -> bool {
        let layout = self.layout;
        let middle = Rect::from_point(area.centre());
        let actors = layout.actors();
        let nearest = actors
            .filter(|actor| layout.card(*actor).has_border)
            .map(|actor| layout.whole_rect(actor))
            .min_by_key(|card| card.gap_to(middle));
        nearest.is_some_and(|card| !targets.iter().any(|target| target.overlaps(card, 0)))
    }
}

fn is_part_of(item: &Item, target: Rect) -> bool {
    match item.kind {
        ItemKind::Shape | ItemKind::Surface => target.overlaps(item.area, -PART_TOLERANCE),
        ItemKind::Text | ItemKind::Plate => target.contains(item.area),
    }
}

/// Lists the centres of areas that keep a gap to a target, on each of its sides.
fn ring_around(target: Rect, size: Size, gap: i32) -> impl Iterator<Item = Point> {
    // At this offset, the area touches a corner of the target.
    let corner = point(
        (target.width + size.width) / 2,
        (target.height + size.height) / 2,
    );
    SLIDE_QUARTERS.into_iter().flat_map(move |quarters| {
        let slide = point(corner.x * quarters / 4, corner.y * quarters / 4);
        let above = point(slide.x, -corner.y - gap);
        let right = point(corner.x + gap, slide.y);
        let left = point(-corner.x - gap, slide.y);
        let below = point(slide.x, corner.y + gap);
        [above, right, left, below].map(|offset| target.centre() + offset)
    })
}
