//! Routes the wires of a system: straight to a neighbour, and in an arc around the cards between
//! two actors of one column.

use crate::geometry::connection::cut_corners;
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Point, Rect, Side};
use crate::layout::route::{END_GAP, Router};
use crate::number::{Percent, count_to_i32};
use scene::cast::{Actor, RoleIndex};

/// The depth of an arc for each card that it passes, in percent of the font size.
pub(super) const ARC_DEPTH: Percent = Percent(170);
/// How far the end of a wire leans towards the other one, in percent of their offset.
const LEAN: Percent = Percent(14);
/// The middle part of a card's side in which wires may end, in percent of that side.
const PORT_RANGE: Percent = Percent(64);

impl Router<'_> {
    /// Returns the corners of the route between two actors that stand in `columns`.
    pub fn route_in_system(&self, columns: &[Vec<RoleIndex>], from: Actor, to: Actor) -> Polyline {
        let column_of = |actor: Actor| {
            let index = columns.iter().position(|roles| roles.contains(&actor.role));
            index.expect("every role has a column")
        };
        let column = column_of(from);
        let forwards = if self.needs.is_tall {
            Side::Below
        } else {
            Side::Right
        };
        let start = self.border_of(from);
        let end = self.border_of(to);

        // In a chain, nothing is beside the two cards, so a steep wire need not hug their sides.
        let cast = self.needs.picture().cast();
        let is_alone =
            |actor: Actor| columns[column_of(actor)].len() == 1 && cast.role_size(actor.role) == 1;
        if column != column_of(to) && !(is_alone(from) && is_alone(to)) {
            let side = if column < column_of(to) {
                forwards
            } else {
                forwards.opposite()
            };
            return vec![port(start, side, end), port(end, side.opposite(), start)];
        }

        let straight = vec![
            start.exit(start.centre(), end.centre()),
            end.exit(end.centre(), start.centre()),
        ];
        let passed: Vec<Rect> = cast
            .actors()
            .filter(|actor| ![from, to].contains(actor))
            .map(|actor| self.border_of(actor))
            .filter(|border| polyline::crosses(&straight, *border))
            .collect();
        if passed.is_empty() {
            return straight;
        }

        let side = if column == 0 {
            forwards.opposite()
        } else {
            forwards
        };
        let depth = count_to_i32(passed.len()) * self.plan.scale.em(ARC_DEPTH);
        let outline = passed
            .into_iter()
            .fold(start.union(end), Rect::union)
            .grown(depth);
        let first = port(start, side, end);
        let last = port(end, side, start);
        cut_corners(&[
            first,
            outline.project(side, first),
            outline.project(side, last),
            last,
        ])
    }

    fn border_of(&self, actor: Actor) -> Rect {
        let lane = self.needs.lane_of(actor.role);
        let anchor = self.plan.blocks[lane].anchors[usize::from(actor.number) - 1];
        self.figures[lane].body().shifted(anchor).grown(END_GAP)
    }
}

/// Returns the point on one side of a card at which the wire to `target` begins.
fn port(card: Rect, side: Side, target: Rect) -> Point {
    let leaning = card.centre().percent_towards(target.centre(), LEAN);
    let inner = Rect::from_centre(card.centre(), card.size().scaled(PORT_RANGE));
    card.project(side, inner.nearest_to(leaning))
}
