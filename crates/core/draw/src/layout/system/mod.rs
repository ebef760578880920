//! Places the services of a `System` in their columns.
//!
//! On a phone the columns become rows. So lengths are measured *along* the way from one column to
//! the next, and *across* it. `column` spreads the actors of one column across the picture, this
//! module spreads the columns along it, and `route` joins them.

mod column;
pub(super) mod planner;
pub(super) mod route;

use crate::geometry::{Rect, Side, Size, point};
use crate::layout::figure::Form;
use crate::layout::index::PerLane;
use crate::layout::needs::{Needs, list_pairs};
use crate::layout::plan::{Block, Formation, Plan};
use crate::layout::scale::{MEDIUM, Scale};
use crate::layout::system::column::Column;
use crate::layout::system::planner::{ARROW_LENGTH_MIN, Planner, Spacing};
use crate::number::{Percent, count_to_i32};
use scene::cast::RoleIndex;

/// The margin for the ring or the dark border of a card, in units.
const RING_ROOM: i32 = 3;

// These lengths are in percent of the font size.
/// The part of an arrow that its label leaves visible.
const ARROW_BESIDE_LABEL: Percent = Percent(210);
/// The least room for labels where wires fan out, which would otherwise be too steep to tell apart.
const FAN_ROOM: Percent = Percent(280);
/// The most that a gap grows beyond what it needs.
const GAP_GROWTH_MAX: Percent = Percent(700);

/// Returns the plan for one size, or `None` if the actors do not fit into `frame`. On a phone, the
/// plan may be higher than that.
pub(super) fn place(
    needs: &Needs<'_>,
    columns: &[Vec<RoleIndex>],
    scale: Scale,
    frame: Rect,
    least: Spacing,
) -> Option<Plan> {
    // The tabs of the topmost cards must stay in the picture.
    let rises = needs
        .lanes
        .iter()
        .map(|it| it.tab_rise(Form::Stacked, scale));
    let for_tabs = (rises.max().unwrap_or(0) - RING_ROOM).max(0) / 2 * 2;
    let mut inner = frame.grown(-RING_ROOM).shifted(point(0, for_tabs / 2));
    inner.height -= for_tabs;

    let mut planner = Planner {
        needs,
        wires: needs
            .pictures
            .iter()
            .flat_map(|picture| list_pairs(picture))
            .chain(
                needs
                    .picture()
                    .deck_wiring()
                    .architecture
                    .wires
                    .iter()
                    .copied(),
            )
            .collect(),
        scale,
        frame: inner,
        form: Form::Stacked,
        n_lines: 1,
        spacing: Spacing::Comfortable,
    };

    let wrapped = if needs.is_tall { 1 } else { 2 };
    let attempts = [
        (Form::Stacked, 1, Spacing::Comfortable),
        (Form::Stacked, wrapped, Spacing::Comfortable),
        (Form::Upright, wrapped, Spacing::Comfortable),
        (Form::Stacked, wrapped, least),
        (Form::Upright, wrapped, least),
    ];
    // Large cards are not worth wrapped labels.
    let is_large = scale.font.value_size > MEDIUM.font.value_size;
    let n_attempts = if is_large { 1 } else { attempts.len() };
    attempts.into_iter().take(n_attempts).find_map(|attempt| {
        (planner.form, planner.n_lines, planner.spacing) = attempt;
        planner.plan(columns, frame.size())
    })
}

impl Planner<'_> {
    fn plan(&self, roles: &[Vec<RoleIndex>], mut size: Size) -> Option<Plan> {
        let mut columns = self.build_columns(roles)?;
        let depth: i32 = columns.iter().map(|column| column.depth).sum();
        let room = self.along(self.frame.size());
        let gaps = self.choose_gaps(roles, room - depth)?;
        let length = depth + gaps.iter().sum::<i32>();
        if length > room && !self.needs.is_tall {
            return None;
        }

        if self.spacing == Spacing::Tight && !self.needs.is_tall {
            self.zigzag(&mut columns);
        }

        size.height += (length - room).max(0);
        Some(Plan {
            scale: self.scale,
            blocks: self.build_blocks(&columns, &gaps, length),
            diagram_area: None,
            size,
            message_lines: self.n_lines,
        })
    }

    /// Shares `room` among the gaps between the columns.
    fn choose_gaps(&self, roles: &[Vec<RoleIndex>], room: i32) -> Option<Vec<i32>> {
        let pairs = roles.array_windows();
        let wanted: Vec<i32> = pairs
            .map(|[left, right]| self.wanted_gap(left, right))
            .collect();
        let total: i32 = wanted.iter().sum();
        let n_gaps = count_to_i32(wanted.len());
        if total <= room {
            let growth = ((room - total) / n_gaps).min(self.scale.em(GAP_GROWTH_MAX));
            return Some(wanted.iter().map(|gap| gap + growth).collect());
        }
        if self.spacing == Spacing::Comfortable {
            return None;
        }

        let least = self.scale.em(ARROW_LENGTH_MIN);
        let spare = (room - n_gaps * least).max(0);
        let shrink = |gap: &i32| least + (gap - least) * spare / (total - n_gaps * least);
        Some(wanted.iter().map(shrink).collect())
    }

    fn wanted_gap(&self, left: &[RoleIndex], right: &[RoleIndex]) -> i32 {
        let mut label = Size::ZERO;
        let mut n_wires = 0;
        for (one, other) in &self.wires {
            let joins = |from, to| left.contains(from) && right.contains(to);
            if joins(&one.role, &other.role) || joins(&other.role, &one.role) {
                label = label.max(self.label_size(one.role, other.role));
                n_wires += 1;
            }
        }

        let for_fan = if n_wires > 1 {
            self.scale.em(FAN_ROOM)
        } else {
            0
        };
        let gap = self.along(label).max(for_fan) + self.scale.em(ARROW_BESIDE_LABEL);
        if self.has_box(left) == self.has_box(right) {
            return gap;
        }
        gap + self.needs.box_spacing(self.scale).padding
    }

    fn build_blocks(&self, columns: &[Column], gaps: &[i32], length: i32) -> PerLane<Block> {
        let formation = if self.needs.is_tall {
            Formation::Row
        } else {
            Formation::Column
        };
        let mut blocks: PerLane<Block> = self
            .needs
            .lanes
            .iter()
            .map(|lane| Block::line(formation, self.form, self.cell(lane.role), 0, 0))
            .collect();

        let mut start = -length / 2;
        for (column, gap) in columns.iter().zip(gaps.iter().chain(&[0])) {
            for place in &column.places {
                let lane = self.needs.lane_of(place.actor.role);
                let block = &mut blocks[lane];
                let centre = self.point(start + place.along, place.across);
                block.anchors.push(centre - block.cell.centre());
                if self.needs.lanes[lane].n_actors == 1 {
                    block.note_side = Side::Below;
                }
            }
            start += column.depth + gap;
        }
        blocks
    }
}
