//! Spreads the actors of each column of a system across the picture.

use crate::layout::note;
use crate::layout::system::planner::{ARROW_LENGTH_MIN, Planner, Spacing};
use crate::layout::system::route::ARC_DEPTH;
use crate::number::{Percent, count_to_i32};
use scene::cast::{Actor, RoleIndex};
use std::ops::Range;

// These lengths are in percent of the font size.
/// The most that the gap between two cards grows beyond what it needs.
const CARD_GAP_GROWTH_MAX: Percent = Percent(500);
/// The distance between the two halves of a staggered row.
const STAGGER_GAP: Percent = Percent(100);
/// The same if wires join the two halves.
const WIRED_STAGGER_GAP: Percent = Percent(450);
/// The furthest that a card moves to get a straight wire.
const LEVEL_TOLERANCE: Percent = Percent(200);

/// The actors of one column.
#[derive(Default)]
pub(super) struct Column {
    pub places: Vec<Place>,
    /// The length that it takes along the picture.
    pub depth: i32,
}

/// The centre of a card.
pub(super) struct Place {
    pub actor: Actor,
    /// Its distance from the start of its column.
    pub along: i32,
    /// Its distance from the middle of the picture.
    pub across: i32,
}

impl Planner<'_> {
    /// Returns `None` if a column does not fit.
    pub(super) fn build_columns(&self, roles: &[Vec<RoleIndex>]) -> Option<Vec<Column>> {
        let half = self.across(self.frame.size()) / 2;
        let first_boxed = roles.iter().position(|roles| self.has_box(roles));
        let last_boxed = roles.iter().rposition(|roles| self.has_box(roles));
        let boxed = first_boxed.unwrap_or(0)..last_boxed.map_or(0, |last| last + 1);
        let border = self.find_box_border(&roles[boxed.clone()], half);

        // A row without the box may use the room for its padding.
        let padding = self.needs.box_spacing(self.scale).padding;
        let free_half = if self.needs.is_tall {
            half + padding
        } else {
            half
        };

        let mut columns: Vec<Column> = Vec::new();
        for (index, own_roles) in roles.iter().enumerate() {
            let [outside, inside] = self.split_at_box(own_roles);
            let previous = columns.last();
            let mut column = if boxed.contains(&index) {
                let mut column = self.spread(&outside, -half..border.start, previous)?;
                column.append(self.spread(&inside, border.end..half, previous)?);
                column
            } else {
                self.spread(&outside, -free_half..free_half, previous)?
            };

            if boxed == (index..index + 1) && !self.needs.is_tall {
                column.deepen_to(self.needs.box_spacing(self.scale).title.width);
            }
            self.reserve_arcs(&mut column, index, roles.len());
            columns.push(column);
        }
        if boxed.is_empty() {
            self.straighten(&mut columns, half);
        }
        if !self.needs.is_tall {
            self.centre(&mut columns);
        }
        Some(columns)
    }

    /// Moves a card that is alone in its column if one of its wires is almost straight, which would
    /// look like an accident.
    fn straighten(&self, columns: &mut [Column], half: i32) {
        for index in (0..columns.len()).rev() {
            let [own] = &columns[index].places[..] else {
                continue;
            };
            let mut others = columns.iter().flat_map(|column| &column.places).rev();
            let level = others.find(|other| {
                self.are_joined(own.actor, other.actor)
                    && (own.across - other.across).abs() <= self.scale.em(LEVEL_TOLERANCE)
                    && other.across.abs() + self.extent_of(own.actor) / 2 <= half
            });
            if let Some(across) = level.map(|other| other.across) {
                columns[index].places[0].across = across;
            }
        }
    }

    /// Moves the cards of a long chain up and down in turn. Side by side, they would leave their
    /// arrows no room for labels, while most of the height stays empty.
    pub(super) fn zigzag(&self, columns: &mut [Column]) {
        if self.needs.picture().cluster().is_some() {
            return;
        }
        let half = self.frame.height / 2;
        let is_single = |column: &Column| column.places.len() == 1;
        let chains = columns.chunk_by_mut(|one, next| is_single(one) && is_single(next));
        for chain in chains.filter(|chain| chain.len() > 1) {
            for (column, direction) in chain.iter_mut().zip([-1, 1].into_iter().cycle()) {
                let place = &mut column.places[0];
                let reach = (half * 2 / 3).min(half - self.extent_of(place.actor) / 2);
                place.across = direction * reach;
            }
        }
    }

    fn centre(&self, columns: &mut [Column]) {
        let (mut start, mut end) = (i32::MAX, i32::MIN);
        for place in columns.iter().flat_map(|column| &column.places) {
            start = start.min(place.across - self.extent_of(place.actor) / 2);
            end = end.max(place.across + self.extent_of(place.actor) / 2);
        }
        for place in columns.iter_mut().flat_map(|column| &mut column.places) {
            place.across -= start.midpoint(end);
        }
    }

    /// Returns the actors outside the box, and those in it.
    fn split_at_box(&self, roles: &[RoleIndex]) -> [Vec<Actor>; 2] {
        let cast = self.needs.picture().cast();
        let actors = roles.iter().flat_map(|role| cast.actors_of_role(*role));
        let (inside, outside) = actors.partition(|actor| self.has_box(&[actor.role]));
        [outside, inside]
    }

    /// Returns the strip that separates the box from the other actors of its columns. Each side
    /// gets a share of the picture that matches what it needs.
    fn find_box_border(&self, columns: &[Vec<RoleIndex>], half: i32) -> Range<i32> {
        let spacing = self.needs.box_spacing(self.scale);
        let mut for_outside = 0;
        let mut for_inside = self.across(spacing.title);
        for roles in columns {
            let [outside, inside] = self.split_at_box(roles);
            for_outside = for_outside.max(self.packed_extent(&outside));
            for_inside = for_inside.max(self.packed_extent(&inside));
        }
        if for_outside == 0 {
            return -half..-half;
        }

        let width = spacing.padding + spacing.title.height / 2 + self.scale.card_gap;
        let start = (2 * half - width) * for_outside / (for_outside + for_inside) - half;
        start..start + width
    }

    /// Spreads actors over a range, as near as possible to those that lead to them.
    fn spread(
        &self,
        actors: &[Actor],
        range: Range<i32>,
        previous: Option<&Column>,
    ) -> Option<Column> {
        if actors.is_empty() {
            return Some(Column::default());
        }
        let packed = self.packed_extent(actors);
        let spare = range.end - range.start - packed;
        if spare < 0 {
            return self.stagger(actors, range);
        }

        // Half a share stays free at each end.
        let n_actors = count_to_i32(actors.len());
        let growth = (spare / n_actors).min(self.scale.em(CARD_GAP_GROWTH_MAX));
        let extent = packed + (n_actors - 1) * growth;
        // At the edge of a phone, an arrow would have no room for its label.
        let middle = if self.needs.is_tall {
            0
        } else {
            self.middle_of_partners(actors, previous)
        };
        let wanted_start = middle - extent / 2;
        let margin = ((range.end - range.start - extent) / 2).min(self.scale.font.value_size);
        let mut start = wanted_start.clamp(range.start + margin, range.end - margin - extent);

        let depth = self.depth_of(actors.iter());
        let mut places = Vec::new();
        for (index, &actor) in actors.iter().enumerate() {
            let own = self.extent_of(actor);
            places.push(Place {
                actor,
                along: depth / 2,
                across: start + own / 2,
            });
            start += own + self.gap_after(actors, index) + growth;
        }
        Some(Column { places, depth })
    }

    /// Moves every other card of a row further down, if a phone is too narrow for it.
    fn stagger(&self, actors: &[Actor], range: Range<i32>) -> Option<Column> {
        let &[first, .., last] = actors else {
            return None;
        };
        if !self.needs.is_tall || self.spacing == Spacing::Comfortable {
            return None;
        }

        let has_wire = actors
            .array_windows()
            .any(|&[one, next]| self.are_joined(one, next));
        let gap = self.scale.em(if has_wire {
            WIRED_STAGGER_GAP
        } else {
            STAGGER_GAP
        });
        let upper = self.depth_of(actors.iter().step_by(2));
        let lower = self.depth_of(actors.iter().skip(1).step_by(2));

        let start = range.start + self.extent_of(first) / 2;
        let end = range.end - self.extent_of(last) / 2;
        let pitch = (end - start) / (count_to_i32(actors.len()) - 1);
        let mut places = Vec::new();
        for (index, &actor) in (0..).zip(actors) {
            // The wire to a lower card passes between the upper ones.
            let across = start + index * pitch;
            let half_room = (pitch - self.scale.card_gap)
                .min(across - range.start)
                .min(range.end - across);
            if self.extent_of(actor) / 2 > half_room {
                return None;
            }
            let along = if index % 2 == 0 {
                upper / 2
            } else {
                upper + gap + lower / 2
            };
            places.push(Place {
                actor,
                along,
                across,
            });
        }
        Some(Column {
            places,
            depth: upper + gap + lower,
        })
    }

    /// Makes room for the wires that pass an actor of their own column. They bend outwards at both
    /// ends of the picture, and into the next gap elsewhere.
    fn reserve_arcs(&self, column: &mut Column, index: usize, n_columns: usize) {
        let mut room = 0;
        for (position, one) in column.places.iter().enumerate() {
            for (n_passed, other) in (1..).zip(column.places.iter().skip(position + 2)) {
                if self.are_joined(one.actor, other.actor) {
                    let label = self.along(self.label_size(one.actor.role, other.actor.role));
                    room = room.max(n_passed * self.scale.em(ARC_DEPTH) + label / 2);
                }
            }
        }

        if index == 0 {
            column.shift(room);
        }
        let is_outer = index == 0 || index + 1 == n_columns;
        column.depth += if is_outer { room } else { room / 2 };
    }

    fn middle_of_partners(&self, actors: &[Actor], previous: Option<&Column>) -> i32 {
        let places = previous.iter().flat_map(|column| &column.places);
        let partners: Vec<i32> = places
            .filter(|place| {
                actors
                    .iter()
                    .any(|actor| self.are_joined(place.actor, *actor))
            })
            .map(|place| place.across)
            .collect();
        partners.iter().sum::<i32>() / count_to_i32(partners.len()).max(1)
    }

    fn packed_extent(&self, actors: &[Actor]) -> i32 {
        (0..actors.len())
            .map(|index| self.extent_of(actors[index]) + self.gap_after(actors, index))
            .sum()
    }

    /// Returns the least distance from a card to the next one.
    fn gap_after(&self, actors: &[Actor], index: usize) -> i32 {
        let &[one, next, ..] = &actors[index..] else {
            return 0;
        };
        if !self.are_joined(one, next) {
            let for_tab = i32::from(!self.needs.is_tall) * (self.tab_rise(next.role) + note::GAP);
            return self.scale.card_gap.max(for_tab);
        }
        if self.spacing == Spacing::Tight {
            return self.scale.em(if self.needs.is_tall {
                2 * ARROW_LENGTH_MIN
            } else {
                ARROW_LENGTH_MIN
            });
        }
        self.across(self.label_size(one.role, next.role)) + self.scale.em(ARROW_LENGTH_MIN)
    }

    fn extent_of(&self, actor: Actor) -> i32 {
        self.across(self.cell(actor.role).size())
    }

    fn depth_of<'a>(&self, actors: impl Iterator<Item = &'a Actor>) -> i32 {
        actors
            .map(|actor| self.along(self.cell(actor.role).size()))
            .fold(0, i32::max)
    }
}

impl Column {
    fn append(&mut self, mut other: Column) {
        self.deepen_to(other.depth);
        other.deepen_to(self.depth);
        self.places.extend(other.places);
    }

    /// Makes it at least this deep, with its cards in the middle.
    fn deepen_to(&mut self, depth: i32) {
        self.shift((depth - self.depth).max(0) / 2);
        self.depth = self.depth.max(depth);
    }

    fn shift(&mut self, along: i32) {
        for place in &mut self.places {
            place.along += along;
        }
    }
}
