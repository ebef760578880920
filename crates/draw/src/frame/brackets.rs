//! Stacks the brackets beside a lane, with which sets, callouts and violations join their actors.

use crate::frame::placer::Placer;
use crate::geometry::polyline::Polyline;
use crate::geometry::{Rect, Side};
use crate::layout::note::{Plate, bracket_depth};
use crate::number::count_to_i32;
use crate::parts::bracket;
use scene::cast::{Actor, RoleIndex};
use svg::node::element::Path;

/// The gap between the cards and a text on the side that has no brackets.
const OPPOSITE_GAP: i32 = 6;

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

    /// Finds the place for a text beyond the brackets, level with some of their members.
    pub(super) fn find_plate_at_bracket<'t>(
        &self,
        text: &'t str,
        members: &[Actor],
    ) -> Option<Plate<'t>> {
        let side = self.bracket_side(members)?;
        // Beside an actor that the bracket skips, it would seem to be about that one.
        let longest = self.list_runs(members).into_iter().max_by_key(Vec::len)?;
        let cards = Rect::enclosing(&longest)?;

        let depth = bracket_depth(self.count_brackets(members[0].role), self.layout.font());
        self.find_plate_beside(text, cards.grown(depth), side)
            .or_else(|| self.find_plate_beside(text, cards.grown(OPPOSITE_GAP), side.opposite()))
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
