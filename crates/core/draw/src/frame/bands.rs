//! Places the bands with which sets, callouts and violations join their actors.
//!
//! A band lies behind the cards of its members, and reaches out on one side to hold its name. That
//! strip also joins the members that are not neighbours. A band across the lanes has its name
//! between two of its cards.

use crate::frame::occupied::PlacedBand;
use crate::frame::placer::Placer;
use crate::frame::plate::{Link, Place, Spot, Subject, cost};
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Rect, Side, Size};
use crate::layout::note::{GAP, band_padding};
use crate::parts::band;
use crate::parts::figure::corner_radius;
use crate::parts::note::draw_pointers;
use scene::cast::Actor;
use svg::node::element::{Group, Path};

/// The cost of a name on the side that is not meant for it.
const OPPOSITE_COST: i32 = 450;
/// The cost of a strip that lies behind arrows.
const BEHIND_ARROWS_COST: i32 = 500;
/// The cost of a name outside its band, which points at that.
const OUTSIDE_COST: i32 = 1300;

/// A band in its place.
pub(super) struct Band<'t> {
    corners: Polyline,
    /// `None` if it has none, or no room for it.
    pub name: Option<Place<'t>>,
    /// Whether it overlaps an earlier one, and so needs another colour.
    pub is_second: bool,
}

impl Band<'_> {
    /// Adds its name to a group.
    pub fn draw_name(&self, mut group: Group) -> Option<Group> {
        let name = self.name.as_ref()?;
        if !name.lines.is_empty() {
            group = group.add(draw_pointers(&name.lines));
        }
        Some(name.plate.draw(group))
    }
}

impl Placer<'_> {
    /// Groups the cards of the members that are neighbours. Returns `None` if no band can join
    /// them: in a circle, or if it would take in another actor.
    pub(super) fn list_runs(&self, members: &[Actor]) -> Option<Vec<Rect>> {
        let mut members = members.to_vec();
        members.sort_unstable();
        let runs: Vec<Rect> = if self.find_note_side(&members).is_some() {
            let runs = members.chunk_by(|one, next| one.number + 1 == next.number);
            runs.filter_map(|run| self.bounds_of(run)).collect()
        } else if self.are_in_one_row(&members) {
            vec![self.bounds_of(&members)?]
        } else {
            return None;
        };
        let has_outsider = |run: &Rect| self.is_on_another_card(*run, &members);
        (!runs.iter().any(has_outsider)).then_some(runs)
    }

    /// Returns whether each of these actors is in another lane, and all are level across the lanes.
    fn are_in_one_row(&self, members: &[Actor]) -> bool {
        let layout = self.layout;
        let are_level = |&[one, next]: &[Actor; 2]| {
            let offset = layout.actor_centre(one) - layout.actor_centre(next);
            let across = if layout.is_tall() { offset.x } else { offset.y };
            one.role != next.role && across.abs() <= self.font_size
        };
        let has_card = |member: &Actor| layout.card(*member).has_border;
        members.len() > 1 && members.iter().all(has_card) && members.array_windows().all(are_level)
    }

    /// Reserves a band and the place of its name, which may be empty. Returns `None` if no band can
    /// join these actors.
    pub(super) fn add_band<'t>(
        &mut self,
        members: &[Actor],
        name: &'t str,
        as_pill: bool,
    ) -> Option<Band<'t>> {
        let runs = self.list_runs(members)?;
        let whole = Rect::enclosing(&runs)?;
        let mut earlier = self.occupied.bands.iter();
        let is_second = earlier.any(|it| it.members.iter().any(|actor| members.contains(actor)));
        let padding = self.choose_padding(members, whole, is_second);

        let subject = Subject {
            actors: members,
            areas: &runs,
        };
        let inset = if as_pill { padding } else { GAP };
        let spots = self.list_spots_on_band(members, inset, is_second);
        let place = self.find_name_place(name, as_pill, &spots, subject);
        let place = place.filter(|_| !name.is_empty());

        let on_strip = place.as_ref().filter(|it| it.spot.link == Link::None);
        let side = on_strip.and_then(|place| place.spot.side);
        let side = side.or(self.find_note_side(members)).unwrap_or(Side::Below);
        let strip = on_strip.map(|place| place.plate.area.grown(inset));
        let corners = band::trace(&runs, side, padding, strip);

        if let Some(place) = &place {
            self.occupy(place, name);
        }
        self.occupied.bands.push(PlacedBand {
            members: members.to_vec(),
            area: polyline::bounds(&corners),
        });
        Some(Band {
            corners,
            name: place,
            is_second,
        })
    }

    /// Finds the best of the spots on a band, as far as its strip then stays clear of other cards,
    /// or else a place outside it.
    fn find_name_place<'t>(
        &self,
        name: &'t str,
        as_pill: bool,
        spots: &[Spot],
        subject: Subject<'_>,
    ) -> Option<Place<'t>> {
        let mut forms = self.list_plate_forms(name, as_pill);
        // Beside a column, two lines keep the strip narrow.
        let side = self.find_note_side(subject.actors);
        if matches!(side, Some(Side::Left | Side::Right)) && !as_pill {
            for (plate, cost) in &mut forms {
                *cost += (cost::WRAPPED + cost::SLID) * i32::from(plate.lines.len() == 1);
            }
        }

        let whole = Rect::enclosing(subject.areas)?;
        let inset = if as_pill {
            band_padding(self.layout.font())
        } else {
            GAP
        };
        let on_sides = spots
            .chunk_by(|one, next| one.side == next.side)
            .map(|spots| {
                let mut fitting = forms.clone();
                if let Some(side) = spots[0].side {
                    fitting.retain_mut(|(plate, cost)| {
                        let depth = plate.area.size().towards(side) + 2 * inset;
                        let strip = strip_beside(whole, side, depth).grown(-1);
                        *cost += BEHIND_ARROWS_COST * self.occupied.count_lines(strip).min(1);
                        !self.is_on_another_card(strip, subject.actors)
                    });
                }
                (fitting, spots.to_vec())
            });
        let outside = self.list_spots_around(subject, Link::Pointers, OUTSIDE_COST);
        let choices = on_sides.chain([(forms.clone(), outside)]);
        let places = choices.filter_map(|(forms, spots)| self.find_place(forms, spots, subject));
        places.min_by_key(|place| place.cost)
    }

    /// Draws a band without its name, and leaves out some `holes`.
    pub(super) fn draw_band_shape(&self, band: &Band<'_>, holes: &[Rect]) -> Path {
        band::draw(&band.corners, corner_radius(self.layout.font()), holes)
    }

    /// Returns how far a band reaches beyond its cards. It stays clear of others and of headings,
    /// and the edges of two bands do not lie on each other.
    fn choose_padding(&self, members: &[Actor], whole: Rect, is_second: bool) -> i32 {
        let preferred = band_padding(self.layout.font()) + GAP * i32::from(is_second);
        let others = self.layout.actors().filter(|it| !members.contains(it));
        let cards = others.map(|other| self.layout.whole_rect(other));
        let cards = cards.chain(self.occupied.headings.iter().copied());
        let gaps = cards.flat_map(|card| {
            let own = members.iter().map(|it| self.layout.whole_rect(*it));
            own.map(move |own| own.gap_to(card))
        });
        let room = self.occupied.bounds.grown(preferred - GAP);
        let to_edge = (0..preferred).rfind(|it| room.contains(whole.grown(it + 1)));
        let most = gaps
            .map(|gap| gap - GAP)
            .fold(to_edge.unwrap_or(0) + 1, i32::min);
        most.max(2)
    }

    /// Lists the spots for a name beside the runs of a lane, or between the cards of a row. Beside
    /// an actor that the band skips or shares, it would seem to be about that one or the other
    /// band.
    fn list_spots_on_band(&self, members: &[Actor], gap: i32, is_second: bool) -> Vec<Spot> {
        let Some(own_side) = self.find_note_side(members) else {
            let cards = Vec::from_iter(members.iter().map(|it| self.layout.whole_rect(*it)));
            let between = cards.array_windows().map(|[one, next]| {
                let (start, end) = (one.nearest_to(next.centre()), next.nearest_to(one.centre()));
                Spot::centred(start.part_way(end, 1, 2), Link::None, 0)
            });
            return between.collect();
        };

        let overlay = self.moment.overlay;
        let callouts = overlay.callouts.iter().filter(|it| self.names_band(it));
        let sets = overlay.outlines.iter().map(|it| &it.members);
        let others = sets.chain(callouts.map(|it| &it.actors));
        let shared = Vec::from_iter(others.filter(|it| *it != members).flatten());
        let own = Vec::from_iter(members.iter().copied().filter(|it| !shared.contains(&it)));
        let runs = self.list_runs(&own).or_else(|| self.list_runs(members));
        let runs = runs.unwrap_or_default();

        // Two bands reach out on different sides.
        let best_side = if is_second {
            own_side.opposite()
        } else {
            own_side
        };
        let length_of = |run: &Rect| run.size().towards(own_side.along());
        let longest = runs.iter().map(length_of).max().unwrap_or(0);
        let mut spots = Vec::new();
        for (side, cost) in [(best_side, 0), (best_side.opposite(), OPPOSITE_COST)] {
            for run in &runs {
                let cost = cost + cost::SLID * i32::from(length_of(run) < longest);
                let middle = Spot::beside(*run, side, gap, Link::None, cost);
                // The name stays within the length of its run, as far as it is shorter.
                spots.extend(middle.sliding(length_of(run)).map(|spot| Spot {
                    quarters: -spot.quarters,
                    ..spot
                }));
            }
        }
        spots
    }
}

/// Returns the strip of some depth along one side of an area.
fn strip_beside(area: Rect, side: Side, depth: i32) -> Rect {
    let centre = area.project(side, area.centre()).moved(side, depth / 2);
    let size = match side {
        Side::Left | Side::Right => Size::new(depth, area.height),
        Side::Above | Side::Below => Size::new(area.width, depth),
    };
    Rect::from_centre(centre, size)
}
