//! Stacks the brackets beside a lane, with which sets, callouts and violations join their actors.

use crate::frame::placer::Placer;
use crate::frame::plate::CLEARANCE;
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Rect, Side, point};
use crate::layout::note::{Plate, bracket_depth};
use crate::number::count_to_i32;
use crate::parts::bracket;
use scene::cast::{Actor, RoleIndex};
use svg::node::element::Path;

/// The gap between the cards and a text on the side that has no brackets.
const OPPOSITE_GAP: i32 = 6;
/// The step by which a text slides along its bracket.
const SLIDE_STEP: usize = 4;

impl Placer<'_> {
    /// Returns the side on which a bracket can join these actors.
    pub(super) fn bracket_side(&self, members: &[Actor]) -> Option<Side> {
        let role = members.first()?.role;
        if members.iter().any(|member| member.role != role) {
            return None;
        }
        self.layout.shapes().note_side(role)
    }

    /// Reserves a bracket outside of the earlier ones of its lane, and returns its lines.
    pub(super) fn add_bracket(&mut self, members: &[Actor]) -> Option<Vec<Polyline>> {
        let side = self.bracket_side(members)?;
        let mut members = members.to_vec();
        members.sort_unstable();
        let level = 1 + self.count_brackets(members[0].role);
        let lines = bracket::trace(&self.list_runs(&members), side, level, self.layout.font());

        self.brackets.push(members);
        for line in &lines {
            self.occupied.add_line(line.clone());
        }
        Some(lines)
    }

    pub(super) fn count_brackets(&self, role: RoleIndex) -> i32 {
        let brackets = self.brackets.iter();
        count_to_i32(brackets.filter(|members| members[0].role == role).count())
    }

    /// Finds the place for a text beyond the brackets, level with some of their members. If it
    /// would touch the next actors there, it interrupts its bracket instead.
    pub(super) fn find_plate_at_bracket<'t>(
        &self,
        text: &'t str,
        members: &[Actor],
    ) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        // Beside an actor that the bracket skips, it would seem to be about that one.
        let longest = self.list_runs(members).into_iter().max_by_key(Vec::len)?;
        let cards = Rect::enclosing(&longest)?;

        // It moves out from its own bracket only if later ones are in the way.
        let own = self.list_brackets_around(members);
        let n_brackets = self.count_brackets(members[0].role);
        let level = own.last().map_or(n_brackets, |(level, _)| *level);
        let beyond = (level..=n_brackets).find_map(|level| {
            let depth = bracket_depth(level, self.layout.font());
            self.find_plate_beside(text, cards.grown(depth), side)
        });
        let is_plain = |plate: &Plate<'_>| !self.is_at_another_card(plate.area, members);
        if beyond.as_ref().is_some_and(is_plain) {
            return beyond;
        }
        self.find_plate_on_bracket(text, members)
            .or(beyond)
            .or_else(|| self.find_plate_beside(text, cards.grown(OPPOSITE_GAP), side.opposite()))
    }

    /// Lists the brackets that join all of these actors, each with its level.
    fn list_brackets_around(&self, members: &[Actor]) -> Vec<(i32, &Vec<Actor>)> {
        let brackets = self.brackets.iter();
        let of_lane = brackets.filter(|joined| joined[0].role == members[0].role);
        (1..)
            .zip(of_lane)
            .filter(|(_, joined)| members.iter().all(|member| joined.contains(member)))
            .collect()
    }

    /// Finds a place in the line of the one bracket below these actors, between its two ends.
    fn find_plate_on_bracket<'t>(&self, text: &'t str, members: &[Actor]) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        let (Side::Below, &[(level, joined)]) = (side, &self.list_brackets_around(members)[..])
        else {
            return None;
        };
        let run = self.list_runs(joined).into_iter().max_by_key(Vec::len)?;
        let own_lines = bracket::trace(&[run], side, level, self.layout.font());
        let ends = polyline::bounds(&own_lines[0]);
        let is_free = |area: Rect| {
            let mut lines = self.occupied.lines.iter().filter(|line| !line.is_faint);
            self.occupied.is_free(area, CLEARANCE)
                && !self.occupied.continues_heading(area)
                && !lines.any(|line| line.crosses(area) && !own_lines.contains(&line.points))
        };

        self.list_plates(text).into_iter().find_map(|plate| {
            let leeway = (ends.width - plate.area.width - self.font_size) / 2;
            let area = (0..=leeway)
                .step_by(SLIDE_STEP)
                .flat_map(|offset| [offset, -offset])
                .map(|offset| plate.area.shifted(point(ends.x + offset, ends.bottom())))
                .find(|area| is_free(*area))?;
            Some(Plate { area, ..plate })
        })
    }

    /// Groups the cards of those members that stand next to each other.
    fn list_runs(&self, members: &[Actor]) -> Vec<Vec<Rect>> {
        let card_of = |member: &Actor| self.layout.whole_rect(*member);
        let runs = members.chunk_by(|one, next| one.number + 1 == next.number);
        runs.map(|run| run.iter().map(card_of).collect()).collect()
    }
}

pub(super) fn draw_bracket(lines: &[Polyline]) -> Path {
    Path::new()
        .set("class", "bracket")
        .set("d", bracket::path_data(lines))
}
