//! Finds the place for a few words. Beside a lane, the layout has reserved it. In circles and
//! diagrams, it is the cheapest of the free places around their target.

use crate::draw::frame::occupied::{Item, ItemKind};
use crate::draw::frame::placer::Placer;
use crate::draw::geometry::{Point, Rect, Side, Size, point, polyline};
use crate::draw::parts::note::{self, Plate, list_forms};

/// The gaps between a plate and its target that are tried, in percent of a letter. A cost of 100 is
/// as bad as one letter more.
const GAPS: [i32; 8] = [55, 95, 140, 200, 270, 360, 470, 600];
/// What it costs to take a second line, and to be 1 % smaller.
const WRAPS: i32 = 150;
const SHRINKS: i32 = 8;
/// What it costs if a pointer crosses a wire, and to cover a faint line, a cell or a panel's edge.
const CROSSES: i32 = 500;
const COVERS: i32 = 260;
const FILLS: i32 = 110;
const STRADDLES: i32 = 240;
/// What it costs to be close to something.
const CROWDS: i32 = 80;
/// What it costs to be nearer to another card than to the target.
const MISLEADS: i32 = 600;

/// Returns the ends of the line from a plate to its target.
pub(super) fn pointer_ends(plate: Rect, target: Rect, letter: i32) -> [Point; 2] {
    let aim = target.grown(-letter).nearest_to(plate.centre());
    let base = plate.grown(-letter).nearest_to(aim);
    [plate.exit(base, aim), target.exit(aim, base)]
}

impl Placer<'_> {
    /// Lists the ways to write a text, the best first.
    fn list_plates<'t>(&self, text: &'t str) -> Vec<Plate<'t>> {
        let font = self.layout.font;
        let sizes = [self.letter, font.label_font_size(), font.tag_font_size()];
        let in_sizes = |lines: Vec<&'t str>| sizes.map(|size| Plate::new(lines.clone(), size));
        list_forms(text).into_iter().flat_map(in_sizes).collect()
    }

    /// Puts a text on one side of an area, as near to the middle of that as there is room.
    pub(super) fn find_plate_beside<'t>(
        &self,
        text: &'t str,
        area: Rect,
        side: Side,
    ) -> Option<Plate<'t>> {
        let plates = self.list_plates(text).into_iter();
        let free = plates.filter_map(|plate| self.slide_beside(plate, area, side));
        // Far from the middle, it may seem to belong to a neighbour. A second line is better.
        let middle = area.project(side, area.centre());
        free.min_by_key(|plate| {
            !plate
                .area
                .grown(self.letter / 2)
                .contains(Rect::from_centre(middle, Size::default()))
        })
    }

    /// Does the same for one way to write it.
    pub(super) fn slide_beside<'t>(
        &self,
        plate: Plate<'t>,
        area: Rect,
        side: Side,
    ) -> Option<Plate<'t>> {
        let size = plate.area.size();
        let middle = area
            .project(side, area.centre())
            .moved(side, note::GAP + size.towards(side) / 2);
        let step = self.letter / 2;
        let n_steps = area.size().towards(side.along()) / 2 / step;
        let offsets = (0..=n_steps).flat_map(|nth| [nth * step, -nth * step]);
        let mut places =
            offsets.map(|offset| Rect::from_centre(middle.moved(side.along(), offset), size));
        // On a wire, it would look like a message.
        let is_free =
            |place: &Rect| self.is_clear(*place) && self.occupied.count_lines(*place, true) == 0;
        Some(Plate {
            area: places.find(is_free)?,
            ..plate
        })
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
            let mut form_cost = SHRINKS * 100 * (self.letter - plate.font_size) / self.letter;
            if plate.lines.len() > 1 {
                form_cost += WRAPS;
            }
            if let Some((cost, area)) =
                self.find_area(plate.area.size(), targets, best_cost - form_cost)
            {
                best_cost = cost + form_cost;
                best = Some(Plate { area, ..plate });
            }
        }
        best
    }

    /// Finds the cheapest place of this size that costs less than `limit`, and its cost.
    fn find_area(&self, size: Size, targets: &[Rect], mut limit: i32) -> Option<(i32, Rect)> {
        let (letter, bounds) = (self.letter, self.occupied.bounds);
        let whole = targets.iter().copied().reduce(Rect::union)?;
        let origins = targets.iter().chain((targets.len() > 1).then_some(&whole));
        let centres = Rect {
            width: bounds.width - size.width - 2,
            height: bounds.height - size.height - 2,
            ..bounds
        };

        let mut best = None;
        for gap in GAPS {
            if gap >= limit {
                break;
            }
            let around = origins
                .clone()
                .flat_map(|origin| list_around(*origin, size, gap * letter / 100));
            for centre in around.chain([whole.centre()]) {
                let area = Rect::from_centre(centres.nearest_to(centre), size);
                let distances = targets.iter().map(|target| target.gap_to(area));
                // It looks placed on purpose if it lines up with its target.
                let skew = ((area.x - whole.x).abs() / 2).min((area.y - whole.y).abs());
                let distance_cost = 100 * (distances.clone().max()? + skew) / letter;
                if distance_cost >= limit || distances.min()? < letter / 3 || !self.is_clear(area) {
                    continue;
                }
                if let Some(cost) = self.cost_of_plate(area, targets)
                    && cost + distance_cost < limit
                {
                    limit = cost + distance_cost;
                    best = Some((limit, area));
                }
            }
        }
        best
    }

    fn is_clear(&self, area: Rect) -> bool {
        self.occupied.is_free(area, 1) && self.occupied.count_lines(area.grown(1), false) == 0
    }

    /// Returns what a free place costs apart from its distance, unless a pointer from there would
    /// strike something out.
    fn cost_of_plate(&self, area: Rect, targets: &[Rect]) -> Option<i32> {
        let occupied = &self.occupied;
        let mut cost = 0;
        for target in targets {
            let pointer = pointer_ends(area, *target, self.letter);
            for item in occupied
                .items
                .iter()
                .filter(|item| !is_part_of(item, *target))
            {
                if polyline::crosses(&pointer, item.area.grown(1)) {
                    return None;
                }
                if item.area.gap_to(area) < self.letter / 2 {
                    cost += CROWDS;
                }
            }
            if occupied.count_lines(polyline::bounds(&pointer), false) > 0 {
                cost += CROSSES;
            }
        }

        let filled = occupied
            .backgrounds
            .iter()
            .filter(|background| background.overlaps(area, 0));
        cost += filled.take(3).map(|_| FILLS).sum::<i32>();
        cost += COVERS * occupied.count_lines(area, true).min(2);
        if self.is_nearer_to_another_card(area, targets) {
            cost += MISLEADS;
        }
        if occupied.is_on_edge(area) {
            cost += STRADDLES;
        }
        Some(cost)
    }

    fn is_nearer_to_another_card(&self, area: Rect, targets: &[Rect]) -> bool {
        let layout = self.layout;
        let middle = Rect::from_centre(area.centre(), Size::default());
        let actors = layout
            .actor_rects
            .keys()
            .filter(|actor| layout.card(**actor).has_border);
        let nearest = actors
            .map(|actor| layout.whole_rect(*actor))
            .min_by_key(|card| card.gap_to(middle));
        nearest.is_some_and(|card| !targets.iter().any(|target| target.overlaps(card, 0)))
    }
}

fn is_part_of(item: &Item, target: Rect) -> bool {
    // Rounding and frames make areas differ by a few units.
    const TOLERANCE: i32 = 4;
    match item.kind {
        ItemKind::Shape | ItemKind::Surface => target.overlaps(item.area, -TOLERANCE),
        ItemKind::Text | ItemKind::Plate => target.contains(item.area),
    }
}

/// Lists the centres of areas that keep a gap to a target, on each of its sides.
fn list_around(target: Rect, size: Size, gap: i32) -> impl Iterator<Item = Point> {
    let reach = point(
        (target.width + size.width) / 2,
        (target.height + size.height) / 2,
    );
    [0, -1, 1, -2, 2, -3, 3, -4, 4]
        .into_iter()
        .flat_map(move |quarters| {
            let slide = point(reach.x * quarters / 4, reach.y * quarters / 4);
            let offsets = [
                point(slide.x, -reach.y - gap),
                point(reach.x + gap, slide.y),
                point(-reach.x - gap, slide.y),
                point(slide.x, reach.y + gap),
            ];
            offsets.map(|it| target.centre().plus(it))
        })
}
