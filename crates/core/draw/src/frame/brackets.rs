//! Places the brackets beside a lane, with which sets, callouts and violations join their actors.
//!
//! Two brackets are equally far from the cards if one ends where the other begins, or before that.
//! Otherwise, the later one goes around the earlier. A lane that is too close to the next one for
//! any words has its brackets on the other side while no arrow is there.

use crate::frame::occupied::ItemKind;
use crate::frame::placer::{PlacedBracket, Placer};
use crate::frame::plate::CLEARANCE;
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Rect, Side, point};
use crate::layout::note::{Plate, bracket_depth};
use crate::parts::bracket::{self, BracketEnd, CORNER_RADIUS};
use scene::appearance::flight::Flight;
use scene::cast::{Actor, RoleIndex};
use svg::node::element::Path;

/// The gap between the cards and a text on the side that has no brackets.
const OPPOSITE_GAP: i32 = 6;
/// The room for a bracket with one short word, in multiples of the font size.
const WORDS_EM: i32 = 4;
/// The step by which a text slides along its bracket.
const SLIDE_STEP: usize = 4;

impl Placer<'_> {
    /// Returns the side on which a bracket can join these actors.
    pub(super) fn bracket_side(&self, members: &[Actor]) -> Option<Side> {
        let role = members.first()?.role;
        if members.iter().any(|member| member.role != role) {
            return None;
        }
        let side = self.layout.shapes().note_side(role)?;
        if side == Side::Below {
            return Some(side);
        }

        let lane = self.bounds_of(&Vec::from_iter(self.picture.cast().actors_of_role(role)))?;
        let strip = |side| {
            let width = WORDS_EM * self.font_size;
            let middle = lane.project(side, lane.centre()).moved(side, width / 2 + 1);
            Rect {
                x: middle.x,
                width,
                ..lane
            }
        };
        let has_room = |strip: Rect| {
            self.occupied.bounds.contains(strip) && !self.is_on_another_card(strip, &[])
        };
        let other = strip(side.opposite());
        let is_crossed =
            |flight: &Flight| polyline::crosses(&self.layout.route(flight.from, flight.to), other);
        let changes_sides = !has_room(strip(side))
            && has_room(other)
            && self.occupied.count_faint_lines(other) == 0
            && !self.moment.flights.iter().any(is_crossed);
        Some(if changes_sides { side.opposite() } else { side })
    }

    /// Reserves a bracket that keeps clear of the earlier ones of its lane, and returns its lines.
    pub(super) fn add_bracket(&mut self, members: &[Actor]) -> Option<Vec<Polyline>> {
        let side = self.bracket_side(members)?;
        let mut members = members.to_vec();
        members.sort_unstable();
        let level = self.level_for(&members);
        let ends = self.choose_ends(&members);
        let runs = self.list_runs(&members);
        let lines = bracket::trace(&runs, ends, side, level, self.layout.font());

        for line in &lines {
            self.occupied.add_line(line.clone());
        }
        self.brackets.push(PlacedBracket {
            members,
            level,
            lines: lines.clone(),
        });
        Some(lines)
    }

    /// Returns the level that a new bracket around these actors gets.
    pub(super) fn level_for(&self, members: &[Actor]) -> i32 {
        let [first, last] = span(members);
        let in_the_way = self.brackets.iter().filter(|other| {
            let [other_first, other_last] = span(&other.members);
            let is_apart = last < other_first || other_last < first;
            !is_apart && !follows(members, &other.members) && !follows(&other.members, members)
        });
        1 + in_the_way.map(|other| other.level).max().unwrap_or(0)
    }

    /// Returns the level of the outermost bracket of a lane, or 0.
    pub(super) fn outer_level(&self, role: RoleIndex) -> i32 {
        let brackets = self.brackets.iter();
        let of_lane = brackets.filter(|bracket| bracket.members[0].role == role);
        of_lane.map(|bracket| bracket.level).max().unwrap_or(0)
    }

    /// Finds the place for a text at the bracket of these actors, or else opposite of it.
    pub(super) fn find_plate_at_bracket<'t>(
        &self,
        text: &'t str,
        members: &[Actor],
    ) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        let opposite = self.longest_run(members)?.grown(OPPOSITE_GAP);
        self.find_plate_at_own_bracket(text, members)
            .or_else(|| self.find_plate_beyond_brackets(text, members))
            .or_else(|| self.find_plate_beside(text, opposite, side.opposite()))
    }

    /// Finds a place in which a text plainly belongs to the bracket of these actors: beyond it, or
    /// if it would touch the next actors there, in its line or on the two cards that it joins.
    pub(super) fn find_plate_at_own_bracket<'t>(
        &self,
        text: &'t str,
        members: &[Actor],
    ) -> Option<Plate<'t>> {
        self.find_plate_beyond_brackets(text, members)
            .filter(|plate| !self.is_at_another_card(plate.area, members))
            .or_else(|| self.find_plate_on_bracket(text, members))
            .or_else(|| self.find_plate_on_seam(text, members))
    }

    /// Reserves and returns the line from the bracket of these actors to a plate that stands beyond
    /// it, or past one of its ends.
    pub(super) fn add_stem(&mut self, plate: Rect, members: &[Actor]) -> Option<Polyline> {
        let side = self.bracket_side(members)?;
        let outline = polyline::bounds(self.find_bracket(members)?.longest_line());
        let level = outline.project(side, plate.centre());
        let start = outline.nearest_to(level);

        let stem = if start == level {
            let end = plate.project(side.opposite(), level);
            let is_beyond = start.moved(side, start.distance_to(end)) == end;
            is_beyond.then(|| vec![start, end])?
        } else {
            // It leaves the straight part of the bracket, and turns towards the plate.
            let start = start.towards(outline.project(side, outline.centre()), CORNER_RADIUS);
            if plate.contains(Rect::from_point(level)) {
                vec![start, plate.nearest_to(start)]
            } else {
                vec![start, level, plate.nearest_to(level)]
            }
        };

        let mut items = self.occupied.items.iter();
        if items.any(|item| polyline::crosses(&stem, item.area)) {
            return None;
        }
        self.occupied.add_line(stem.clone());
        Some(stem)
    }

    /// Returns which ends of a bracket leave room for another one of this moment.
    fn choose_ends(&self, members: &[Actor]) -> [BracketEnd; 2] {
        let overlay = self.moment.overlay;
        let sets = overlay.outlines.iter().map(|set| &set.members);
        let callouts = overlay.callouts.iter().map(|callout| &callout.actors);
        let blamed = overlay.blame.iter().map(|blame| &blame.actors);

        let mut ends = [BracketEnd::Around; 2];
        for other in sets.chain(callouts).chain(blamed) {
            if self.bracket_side(other).is_none() {
                continue;
            }
            if follows(members, other) {
                ends[0] = BracketEnd::Shared;
            }
            if follows(other, members) {
                ends[1] = BracketEnd::Shared;
            }
        }
        ends
    }

    /// Returns the last bracket that joins all of these actors.
    fn find_bracket(&self, members: &[Actor]) -> Option<&PlacedBracket> {
        let mut brackets = self.brackets.iter();
        brackets.rfind(|bracket| members.iter().all(|actor| bracket.members.contains(actor)))
    }

    /// Finds the place beyond the brackets, level with some of their members.
    fn find_plate_beyond_brackets<'t>(
        &self,
        text: &'t str,
        members: &[Actor],
    ) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        // Beside an actor that the bracket skips, it would seem to be about that one.
        let cards = self.longest_run(members)?;

        // It moves out from its own bracket only if later ones are in the way.
        let outer_level = self.outer_level(members[0].role);
        let own = self.find_bracket(members);
        (own.map_or(outer_level, |own| own.level)..=outer_level).find_map(|level| {
            let depth = bracket_depth(level, self.layout.font());
            self.find_plate_beside(text, cards.grown(depth), side)
        })
    }

    /// Finds a place in the line of the bracket below these actors, between its two ends.
    fn find_plate_on_bracket<'t>(&self, text: &'t str, members: &[Actor]) -> Option<Plate<'t>> {
        let own = self.find_bracket(members)?;
        // In one of several brackets that hold more, it would seem to name that one.
        let holders = self
            .brackets
            .iter()
            .filter(|it| it.members.contains(&members[0]));
        let is_plain = members.len() == own.members.len() || holders.count() == 1;
        if self.bracket_side(members)? != Side::Below || !is_plain {
            return None;
        }
        let ends = polyline::bounds(own.longest_line());
        let is_free = |area: Rect| {
            self.occupied.bounds.contains(area)
                && !self.occupied.continues_heading(area)
                && self.covers_only_own_cards(area, own)
        };

        let places = self.list_plates(text).into_iter().filter_map(|plate| {
            // It keeps clear of the cards' borders if it can, and else rises into their padding.
            let half_height = plate.area.height / 2 + CLEARANCE;
            let lowered = ends.bottom().max(ends.top() + half_height);
            let raised = ends
                .bottom()
                .min(self.occupied.bounds.bottom() - half_height);

            let leeway = (ends.width - plate.area.width - self.font_size) / 2;
            let area = (0..=leeway)
                .step_by(SLIDE_STEP)
                .flat_map(|offset| [offset, -offset])
                .flat_map(|offset| [lowered, raised].map(|y| point(ends.x + offset, y)))
                .map(|centre| plate.area.shifted(centre))
                .find(|area| is_free(*area))?;
            Some(Plate { area, ..plate })
        });
        places.min_by_key(|plate| self.is_on_another_card(plate.area, &[]))
    }

    /// Returns whether an area covers nothing but a bracket and empty parts of its members' cards.
    fn covers_only_own_cards(&self, area: Rect, own: &PlacedBracket) -> bool {
        let mut items = self.occupied.items.iter();
        let mut lines = self.occupied.lines.iter().filter(|line| !line.is_faint);
        !self.is_on_another_card(area.grown(CLEARANCE), &own.members)
            && !items.any(|it| it.kind != ItemKind::Surface && it.area.overlaps(area, CLEARANCE))
            && !lines.any(|line| line.crosses(area) && !own.lines.contains(&line.points))
    }

    /// Finds the place inside a bracket beside two cards, across the edges at which they meet.
    fn find_plate_on_seam<'t>(&self, text: &'t str, members: &[Actor]) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        let runs = self.list_runs(members);
        let ([run], Side::Left | Side::Right) = (&runs[..], side) else {
            return None;
        };
        let &[upper, lower] = &run[..] else {
            return None;
        };
        let own = self.find_bracket(members)?;
        let seam = point(0, (upper.bottom() + lower.top()) / 2);
        let tip = polyline::bounds(own.longest_line()).project(side, seam);

        let font = self.layout.font();
        let sizes = [font.label_font_size(), font.tag_font_size()];
        sizes.into_iter().find_map(|font_size| {
            let pill = Plate::pill(vec![text], font_size);
            let area = pill
                .area
                .shifted(tip.moved(side.opposite(), pill.area.width / 2));
            self.covers_only_own_cards(area, own)
                .then_some(Plate { area, ..pill })
        })
    }

    /// Returns the bounding box of the most members that stand next to each other.
    fn longest_run(&self, members: &[Actor]) -> Option<Rect> {
        Rect::enclosing(&self.list_runs(members).into_iter().max_by_key(Vec::len)?)
    }

    /// Groups the cards of those members that stand next to each other.
    fn list_runs(&self, members: &[Actor]) -> Vec<Vec<Rect>> {
        let card_of = |member: &Actor| self.layout.whole_rect(*member);
        let runs = members.chunk_by(|one, next| one.number + 1 == next.number);
        runs.map(|run| run.iter().map(card_of).collect()).collect()
    }
}

impl PlacedBracket {
    fn longest_line(&self) -> &Polyline {
        let longest = self.lines.iter().max_by_key(|line| polyline::length(line));
        longest.expect("a bracket has a line")
    }
}

/// Returns the first and the last of some actors.
fn span(members: &[Actor]) -> [Option<&Actor>; 2] {
    [members.iter().min(), members.iter().max()]
}

/// Returns whether the bracket of `later` begins at the actor at which that of `earlier` ends. An
/// actor that is a run by itself needs both halves of its card.
fn follows(later: &[Actor], earlier: &[Actor]) -> bool {
    let ([Some(first), _], [_, Some(last)]) = (span(later), span(earlier)) else {
        return false;
    };
    let has_neighbour = |members: &[Actor]| {
        let mut numbers = members.iter().map(|member| member.number);
        numbers.any(|number| number.abs_diff(first.number) == 1)
    };
    first == last && has_neighbour(later) && has_neighbour(earlier)
}

pub(super) fn draw_bracket(lines: &[Polyline]) -> Path {
    Path::new()
        .set("class", "bracket")
        .set("d", bracket::path_data(lines))
}
