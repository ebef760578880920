//! Finds the place for a plate: a few words on a background.
//!
//! Callouts, the names of bands, verdicts and reasons each only list the [`Spot`]s that they could
//! take. [`Placer::find_place`] tries every form of the words at each of these. Every flaw has a
//! cost, and the cheapest place wins; among equals, the first.

use crate::frame::occupied::{Item, ItemKind};
use crate::frame::placer::Placer;
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Point, Rect, Side, Size};
use crate::layout::note::{Plate, list_forms};
use crate::number::{Percent, count_to_i32};
use scene::cast::Actor;

/// The gaps between a target and the rings around it, in percent of the font size.
const RING_GAPS_PERCENT: [i32; 9] = [75, 20, 110, 150, 200, 270, 360, 470, 600];
/// The places along a side, in quarters of the way from its middle to a corner.
pub(super) const SLIDE_QUARTERS: [i32; 9] = [0, -1, 1, -2, 2, -3, 3, -4, 4];
/// The gap that a plate and its pointers keep to other things.
const CLEARANCE: i32 = 1;
/// Rounding and frames make the areas of a target and of its parts differ by a few units.
pub(super) const PART_TOLERANCE: i32 = 4;
/// The most backgrounds under a plate that add to its cost.
const COUNTED_BACKGROUNDS_MAX: usize = 3;
/// The most faint lines under a plate that add to its cost.
const COUNTED_FAINT_LINES_MAX: i32 = 2;

/// What each flaw of a plate costs. 100 is as bad as being one font size further from the target.
pub(super) mod cost {
    pub(crate) const WRAPPED: i32 = 110;
    /// For each percent by which the font is smaller.
    pub(crate) const SHRUNK: i32 = 8;
    pub(crate) const WITHOUT_ROUND_ENDS: i32 = 160;
    /// For each quarter of the way from the middle of a side to its corner.
    pub(crate) const SLID: i32 = 35;
    /// For a side on which the layout has left no room for it.
    pub(crate) const OTHER_SIDE: i32 = 40;
    /// For standing so close that no pointer can be seen.
    pub(crate) const WITHOUT_POINTER: i32 = 170;
    pub(crate) const POINTER_CROSSES_LINE: i32 = 500;
    /// There, it would seem to be the label of that arrow.
    pub(crate) const BESIDE_LINE: i32 = 300;
    pub(crate) const BESIDE_FAINT_LINE: i32 = 220;
    pub(crate) const HIDES_FAINT_LINE: i32 = 260;
    pub(crate) const HIDES_BACKGROUND: i32 = 110;
    pub(crate) const HIDES_PANEL_EDGE: i32 = 240;
    pub(crate) const ON_ANOTHER_BAND: i32 = 500;
    /// For each item within half the font size.
    pub(crate) const CROWDED: i32 = 80;
    pub(crate) const TOUCHES_ANOTHER_CARD: i32 = 200;
    pub(crate) const NEARER_TO_ANOTHER_CARD: i32 = 600;
    /// There, it would seem to be about the actor of that row.
    pub(crate) const IN_ANOTHER_ROW: i32 = 700;
}

/// What a plate is about.
#[derive(Clone, Copy)]
pub(super) struct Subject<'s> {
    pub actors: &'s [Actor],
    /// Their cards, shapes or values.
    pub areas: &'s [Rect],
}

/// A place that a plate of any size could take.
#[derive(Clone, Copy)]
pub(super) struct Spot {
    /// The middle of the plate, or of the edge that faces its subject.
    pub at: Point,
    /// The direction in which it extends from there, unless that is its middle.
    pub side: Option<Side>,
    /// How far it slides along that edge, in quarters of the way to its corner.
    pub quarters: i32,
    pub link: Link,
    /// How much worse it is than the best spot, whatever else is in the picture.
    pub cost: i32,
}

/// How a plate is joined with its subject.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Link {
    None,
    /// By a pointer to each of its areas.
    Pointers,
    /// By a pointer to this area.
    Pointer(Rect),
    /// By this line, on which it stands.
    Line([Point; 2]),
}

/// A plate in its place.
pub(super) struct Place<'t> {
    pub plate: Plate<'t>,
    pub spot: Spot,
    /// The lines that join it with its subject.
    pub lines: Vec<Polyline>,
    pub cost: i32,
}

/// A way to write a text, with its cost.
pub(super) type PlateForm<'t> = (Plate<'t>, i32);

impl Spot {
    /// Returns a spot at a distance from the middle of one side of an area.
    pub fn beside(area: Rect, side: Side, gap: i32, link: Link, cost: i32) -> Spot {
        Spot {
            at: area.project(side, area.centre()).moved(side, gap),
            side: Some(side),
            quarters: 0,
            link,
            cost,
        }
    }

    /// Returns a spot for the middle of a plate.
    pub fn centred(at: Point, link: Link, cost: i32) -> Spot {
        Spot {
            at,
            side: None,
            quarters: 0,
            link,
            cost,
        }
    }

    /// Lists it together with the spots along a side of this length, up to its corners.
    pub fn sliding(self, length: i32) -> [Spot; SLIDE_QUARTERS.len()] {
        let along = self.side.map_or(Side::Right, Side::along);
        SLIDE_QUARTERS.map(|quarters| Spot {
            at: self.at.moved(along, length * quarters / 8),
            quarters,
            cost: self.cost + cost::SLID * quarters.abs(),
            ..self
        })
    }

    fn centre_for(self, size: Size) -> Point {
        let Some(side) = self.side else {
            return self.at;
        };
        let slide = size.towards(side.along()) * self.quarters / 8;
        let centre = self.at.moved(side, size.towards(side) / 2);
        centre.moved(side.along(), slide)
    }
}

impl Placer<'_> {
    /// Finds the cheapest combination of a form and a spot that is free.
    pub(super) fn find_place<'t>(
        &self,
        forms: Vec<PlateForm<'t>>,
        mut spots: Vec<Spot>,
        subject: Subject<'_>,
    ) -> Option<Place<'t>> {
        spots.sort_by_key(|spot| spot.cost);
        let mut best = None;
        let mut limit = i32::MAX;
        for (plate, form_cost) in forms {
            let size = plate.area.size();
            for &spot in &spots {
                if form_cost + spot.cost >= limit {
                    break;
                }
                let area = self.occupied.fit_inside(spot.centre_for(size), size);
                let Some(place_cost) = self.cost_of_place(area, spot, subject) else {
                    continue;
                };
                let cost = form_cost + spot.cost + place_cost;
                if cost < limit {
                    limit = cost;
                    best = Some(Place {
                        plate: Plate {
                            area,
                            ..plate.clone()
                        },
                        spot,
                        lines: self.trace_link(area, spot.link, subject),
                        cost,
                    });
                }
            }
        }
        best
    }

    /// Records a place, so that later parts keep clear of it.
    pub(super) fn occupy(&mut self, place: &Place<'_>, text: &str) {
        self.occupied.add(place.plate.area, ItemKind::Plate, text);
        for line in &place.lines {
            self.occupied.add_line(line.clone());
        }
    }

    /// Lists the ways to write a text. A pill is better if it has room.
    pub(super) fn list_plate_forms<'t>(&self, text: &'t str, as_pill: bool) -> Vec<PlateForm<'t>> {
        let font = self.layout.font();
        let mut sizes = vec![self.font_size, font.label_font_size(), font.tag_font_size()];
        sizes.dedup();

        let mut forms = Vec::new();
        for lines in list_forms(text) {
            for &size in &sizes {
                let shrunk_percent = 100 * (self.font_size - size) / self.font_size;
                let mut cost = cost::SHRUNK * shrunk_percent;
                cost += cost::WRAPPED * i32::from(lines.len() > 1);
                if as_pill {
                    forms.push((Plate::pill(lines.clone(), size), cost));
                    cost += cost::WITHOUT_ROUND_ENDS;
                }
                forms.push((Plate::new(lines.clone(), size), cost));
            }
        }
        forms
    }

    /// Lists the spots on wider and wider rings around each area of a subject, and around all of
    /// them together.
    pub(super) fn list_spots_around(
        &self,
        subject: Subject<'_>,
        link: Link,
        cost: i32,
    ) -> Vec<Spot> {
        let mut anchors = subject.areas.to_vec();
        let mut spots = Vec::new();
        if let Some(whole) = Rect::enclosing(subject.areas).filter(|_| anchors.len() > 1) {
            anchors.push(whole);
            spots.push(Spot::centred(whole.centre(), link, cost));
        }

        let note_side = self.find_note_side(subject.actors);
        for gap_percent in RING_GAPS_PERCENT {
            let gap = self.percent_of_font(Percent(gap_percent));
            let is_touching = gap_percent < RING_GAPS_PERCENT[0] && link != Link::None;
            let ring_cost = cost + gap_percent + cost::WITHOUT_POINTER * i32::from(is_touching);
            for side in [Side::Above, Side::Right, Side::Left, Side::Below] {
                let is_other_side = note_side.is_some_and(|own| own != side);
                let cost = ring_cost + cost::OTHER_SIDE * i32::from(is_other_side);
                for anchor in &anchors {
                    let length = anchor.size().towards(side.along());
                    spots.extend(Spot::beside(*anchor, side, gap, link, cost).sliding(length));
                }
            }
        }
        spots
    }

    /// Returns the side on which the layout has left room for words, if all these actors stand in
    /// one lane.
    pub(super) fn find_note_side(&self, actors: &[Actor]) -> Option<Side> {
        let role = actors.first()?.role;
        let side = self.layout.shapes().note_side(role)?;
        actors.iter().all(|it| it.role == role).then_some(side)
    }

    fn trace_link(&self, plate: Rect, link: Link, subject: Subject<'_>) -> Vec<Polyline> {
        let point_at = |target: &Rect| trace_pointer(plate, *target, self.font_size);
        match link {
            Link::None => Vec::new(),
            Link::Pointers => subject.areas.iter().map(point_at).collect(),
            Link::Pointer(target) => vec![point_at(&target)],
            Link::Line(line) => vec![line.to_vec()],
        }
    }

    /// Returns what the surroundings of an area cost, or `None` if a plate cannot stand there.
    fn cost_of_place(&self, area: Rect, spot: Spot, subject: Subject<'_>) -> Option<i32> {
        let is_between = matches!(subject.actors, [actor] if self.is_between_cards(area, *actor));
        if !self.is_clear(area) || is_between {
            return None;
        }

        // The edge of the picture may have pushed it away, and some targets may be further off.
        let mut distance = area.centre().distance_to(spot.centre_for(area.size()));
        let gaps = subject.areas.iter().map(|target| target.gap_to(area));
        match spot.link {
            Link::Pointers => distance += gaps.clone().max()? - gaps.min()?,
            Link::Line(_) if gaps.min()? < self.font_size / 3 => return None,
            _ => {}
        }

        let mut total = 100 * distance / self.font_size;
        for line in self.trace_link(area, spot.link, subject) {
            total += self.cost_of_line(&line, subject)?;
        }
        Some(total + self.cost_of_hiding(area, subject) + self.cost_of_neighbours(area, subject))
    }

    /// Returns whether an area is free of items, of cells, and of all lines but faint ones, and
    /// apart from the headings.
    fn is_clear(&self, area: Rect) -> bool {
        let mut cells = self.occupied.empty_cells.iter();
        self.occupied.is_free(area, CLEARANCE)
            && !self.occupied.continues_heading(area)
            && !cells.any(|cell| cell.overlaps(area, 0))
            && self.occupied.count_lines(area.grown(CLEARANCE)) == 0
    }

    /// Returns the cost of a line to a subject, unless it strikes something out.
    fn cost_of_line(&self, line: &[Point], subject: Subject<'_>) -> Option<i32> {
        // It may end in the padding of a card or in a cell, but not pass the texts there.
        let is_in_the_way = |item: &Item| {
            let is_own = |target: &Rect| target.overlaps(item.area, -PART_TOLERANCE);
            if item.kind.has_words() {
                polyline::crosses(line, item.area.grown(-CLEARANCE))
            } else {
                polyline::crosses(line, item.area) && !subject.areas.iter().any(is_own)
            }
        };
        if self.occupied.items.iter().any(is_in_the_way) {
            return None;
        }
        let crosses_line = self
            .occupied
            .count_lines(polyline::bounds(line).grown(CLEARANCE))
            > 0;
        Some(cost::POINTER_CROSSES_LINE * i32::from(crosses_line))
    }

    fn cost_of_hiding(&self, area: Rect, subject: Subject<'_>) -> i32 {
        let occupied = &self.occupied;
        let backgrounds = occupied.backgrounds_under(area);
        let n_backgrounds = count_to_i32(backgrounds.take(COUNTED_BACKGROUNDS_MAX).count());
        let n_faint_lines = occupied.count_faint_lines(area);
        let mut bands = occupied.bands.iter();
        let is_on_band = bands.any(|it| it.members != subject.actors && it.area.overlaps(area, 0));

        cost::HIDES_BACKGROUND * n_backgrounds
            + cost::HIDES_FAINT_LINE * n_faint_lines.min(COUNTED_FAINT_LINES_MAX)
            + cost::HIDES_PANEL_EDGE * i32::from(occupied.is_on_edge(area))
            + cost::ON_ANOTHER_BAND * i32::from(is_on_band)
    }

    /// Returns what it costs that a plate may seem to belong to something else.
    fn cost_of_neighbours(&self, area: Rect, subject: Subject<'_>) -> i32 {
        let layout = self.layout;
        let is_own = |other: Rect| subject.areas.iter().any(|it| it.overlaps(other, 0));
        let surroundings = area.grown(self.font_size / 2);
        let items = self.occupied.items.iter();
        let near = items.filter(|item| item.area.overlaps(surroundings, 0) && !is_own(item.area));
        let mut total = cost::CROWDED * count_to_i32(near.count());
        total += cost::BESIDE_LINE * self.occupied.count_lines(surroundings).min(1);
        total += cost::BESIDE_FAINT_LINE * self.occupied.count_faint_lines(surroundings).min(1);

        let with_cards = layout.actors().filter(|it| layout.card(*it).has_border);
        // Along a lane, it is equally far from several cards, and its middle decides.
        let nearest = with_cards.min_by_key(|actor| {
            let card = layout.whole_rect(*actor);
            let gaps = [area, Rect::from_point(area.centre())].map(|it| card.gap_to(it));
            (gaps, !subject.actors.contains(actor))
        });
        if nearest.is_some_and(|actor| !subject.actors.contains(&actor)) {
            total += cost::NEARER_TO_ANOTHER_CARD;
        } else if self.is_on_another_card(area.grown(self.font_size / 3), subject.actors) {
            total += cost::TOUCHES_ANOTHER_CARD;
        }

        let mut rows = layout.shapes().panels().iter();
        let is_in_another_row = rows.any(|row| row.overlaps(area, 0) && !is_own(*row));
        total + cost::IN_ANOTHER_ROW * i32::from(is_in_another_row)
    }

    /// Returns whether a text lies between an actor and the next one of its lane, and not plainly
    /// nearer to the first.
    fn is_between_cards(&self, area: Rect, own: Actor) -> bool {
        let card = self.layout.whole_rect(own);
        let reach = card.gap_to(area) + self.font_size;
        let lane = self.picture.cast().actors_of_role(own.role);
        let others = lane.filter(|other| *other != own);
        let mut others = others.map(|other| self.layout.whole_rect(other));
        !card.overlaps(area, 0)
            && others.any(|other| card.union(other).overlaps(area, 0) && other.gap_to(area) < reach)
    }
}

/// Returns the line from a plate to its target.
fn trace_pointer(plate: Rect, target: Rect, font_size: i32) -> Polyline {
    // The line joins points well inside both areas, and is cut off at their edges.
    let in_target = target.grown(-font_size).nearest_to(plate.centre());
    let in_plate = plate.grown(-font_size).nearest_to(in_target);
    vec![
        plate.exit(in_plate, in_target),
        target.grown(CLEARANCE).exit(in_target, in_plate),
    ]
}
