//! Symmetry reduction: merges states that differ only by a permutation of interchangeable actors.
//!
//! The [crate documentation](crate) explains why this is sound; this is how it works. Of all states
//! that differ only in names, the search keeps one. Interchangeable actors are sorted by a key that
//! does not depend on names, made of their local state and the messages to and from them. If
//! several have the same key, their possible orders are tried, and the smallest row is kept. If
//! there are too many orders to try, some of these states stay separate, which costs memory and
//! nothing else.

use crate::interchangeable::{CLASS_SIZE_MAX, SymmetryClasses, permute_message, permute_value};
use crate::row::RowLayout;
use crate::spec::SearchSpec;
use crate::transitions::{CacheMiss, FlightId, LocalId, TransitionTable};
use protocol::value::ActorId;

/// The maximum number of orders that are tried for actors with the same key.
const TIE_ORDERS_MAX: usize = 24;
/// Marks an image that has not been computed yet.
const UNKNOWN: u32 = u32::MAX;
/// Marks an image that cannot be interned, because its role has too many local states.
const NO_ROOM: u32 = u32::MAX - 1;

/// All permutations of the interchangeable actors of a cast.
pub struct Symmetry {
    classes: SymmetryClasses,
    /// For each class, the orders to try, by the pattern of ties.
    tie_orders: Vec<Vec<Vec<Vec<u8>>>>,
    permutations: Vec<Permutation>,
    bytes: usize,
}

/// A permutation: the new position of each actor, and the cached images of local states and
/// messages.
struct Permutation {
    mapping: Vec<u8>,
    /// Whether rows also hold the number of clicks so far.
    counts_clicks: bool,
    local_images: Vec<Vec<u32>>,
    message_images: Vec<u32>,
}

/// Reusable buffers for sorting the actors of a row.
#[derive(Default)]
pub struct SortBuffers {
    keys: Vec<(u64, u64)>,
    candidates: Vec<usize>,
    best: Vec<u64>,
    next: Vec<u64>,
}

impl Symmetry {
    /// Enumerates all permutations. The first is the identity.
    pub fn new(spec: &SearchSpec<'_>, table: &TransitionTable<'_>) -> Symmetry {
        let n_roles = table.program().roles.len();
        let n_actors = u8::try_from(table.n_actors()).expect("a cast has fewer actors");

        // The index of a permutation is a mixed-radix number with one digit per class: the
        // lexicographic rank of that class's order. `find_sorting_permutations` relies on this.
        let mut mappings: Vec<Vec<u8>> = vec![(0..n_actors).collect()];
        for actors in &table.symmetry_classes().classes {
            let block: Vec<u8> = actors.iter().map(|actor| *actor as u8).collect();

            let mut next = Vec::new();
            for mapping in mappings {
                for order in all_permutations(&block) {
                    let mut mapping = mapping.clone();
                    for (actor, target) in actors.iter().zip(order) {
                        mapping[*actor] = target;
                    }
                    next.push(mapping);
                }
            }
            mappings = next;
        }

        let permutation = |mapping| Permutation {
            mapping,
            counts_clicks: spec.within.clicks.is_some(),
            local_images: vec![Vec::new(); n_roles],
            message_images: Vec::new(),
        };
        let classes = table.symmetry_classes().classes.iter();
        Symmetry {
            tie_orders: classes
                .map(|class| tie_permutations_by_mask(class.len()))
                .collect(),
            classes: table.symmetry_classes().clone(),
            permutations: mappings.into_iter().map(permutation).collect(),
            bytes: 0,
        }
    }

    /// Returns the approximate size of the cached images.
    pub fn memory_bytes(&self) -> usize {
        self.bytes
    }

    /// All permutations, each as the new position of every actor.
    pub fn permutations(&self) -> impl Iterator<Item = &[u8]> {
        self.permutations
            .iter()
            .map(|permutation| permutation.mapping.as_slice())
    }

    /// Returns the permutation with this index, as the new position of every actor.
    pub fn permutation(&self, index: usize) -> &[u8] {
        &self.permutations[index].mapping
    }

    /// Sorts interchangeable actors, so that a row represents all states that differ from it only
    /// in names. Returns the index of the permutation that does it.
    #[inline]
    pub fn sort_interchangeable_actors(
        &self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &mut [u64],
        scratch: &mut SortBuffers,
    ) -> Result<usize, CacheMiss> {
        if self.permutations.len() <= 1 {
            return Ok(0);
        }

        self.find_sorting_permutations(table, layout, row, scratch);
        let SortBuffers {
            candidates,
            best,
            next,
            ..
        } = scratch;
        // Only the identity: the row is sorted already.
        if candidates[..] == [0] {
            return Ok(0);
        }

        best.clear();
        let mut chosen = 0;
        for index in candidates.iter().copied() {
            let is_interned =
                self.permutations[index].permute_row(index, table, layout, row, next)?;
            if is_interned && (best.is_empty() || next < best) {
                std::mem::swap(best, next);
                chosen = index;
            }
        }

        // If no image could be interned, the row represents itself.
        if !best.is_empty() {
            row.copy_from_slice(best);
        }
        Ok(chosen)
    }

    /// Writes the indices of the permutations that sort the actors of each class by their keys into
    /// `scratch.candidates`.
    fn find_sorting_permutations(
        &self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
        scratch: &mut SortBuffers,
    ) {
        let keys = &mut scratch.keys;
        let indices = &mut scratch.candidates;
        indices.clear();
        indices.push(0);

        for (class, tie_orders) in self.classes.classes.iter().zip(&self.tie_orders) {
            keys.clear();
            for actor in class {
                let local = layout.local_state_id(row, *actor);
                let states = table.local_states(table.role(*actor));
                keys.push((states.symmetric_hash(local), 0));
            }

            // Messages take longer to compare, so they only decide between equal local states.
            let (mut positions, mut ties) = sorted_order_and_tie_mask(keys);
            if ties != 0 {
                for (actor, key) in class.iter().zip(&mut *keys) {
                    key.1 = hash_actor_messages(table, layout, row, *actor);
                }
                (positions, ties) = sorted_order_and_tie_mask(keys);
            }

            // Every order of the earlier classes combines with every order of this one.
            let count = class.len();
            let n_orders: usize = (1..=count).product();
            let before = indices.len();
            let mut tied = tie_orders[ties].as_slice();
            // With too many combinations, try only one order of the ties. At worst, equivalent
            // states stay separate.
            if before * tied.len() > TIE_ORDERS_MAX {
                tied = &tied[..1];
            }

            // Append this class's digit to each index. The other orders go first, because they need
            // the old indices, which the first order then overwrites.
            for order in &tied[1..] {
                let rank =
                    permutation_rank(|position| positions[usize::from(order[position])], count);
                (0..before).for_each(|index| indices.push(indices[index] * n_orders + rank));
            }

            let rank = permutation_rank(|position| positions[position], count);
            for index in &mut indices[..before] {
                *index = *index * n_orders + rank;
            }
        }
    }

    /// Computes the missing image of a local state or a message.
    pub fn resolve_miss(&mut self, miss: CacheMiss, table: &mut TransitionTable<'_>) {
        match miss {
            CacheMiss::LocalImage {
                permutation,
                role,
                state: local,
            } => {
                let permutation = &mut self.permutations[permutation];
                let mapping = &permutation.mapping;
                let mut state = table.local_states(role)[local].clone();

                for value in &mut state.registers {
                    *value = permute_value(value, mapping);
                }
                for (from, message) in &mut state.inbox {
                    *from = ActorId(mapping[usize::from(from.0)]);
                    *message = permute_message(message, mapping);
                }

                let image = table.intern_local_state(role, &state);
                let images = &mut permutation.local_images[usize::from(role.0)];
                self.bytes += grow_and_count_added_bytes(images, local.index());
                images[local.index()] = image.map_or(NO_ROOM, |id| u32::from(id.0));
            }

            CacheMiss::MessageImage {
                permutation,
                message,
            } => {
                let permutation = &mut self.permutations[permutation];
                let mapping = &permutation.mapping;
                let mut image = table.messages()[message].clone();
                for actor in [&mut image.from, &mut image.to] {
                    *actor = ActorId(mapping[usize::from(actor.0)]);
                }
                image.message = permute_message(&image.message, mapping);

                let image = table.intern_message(image);
                let images = &mut permutation.message_images;
                self.bytes += grow_and_count_added_bytes(images, message.index());
                images[message.index()] = image.0;
            }

            _ => unreachable!("others fill other misses"),
        }
    }
}

/// Extends `images` to include `index`, and returns how many more bytes that takes.
fn grow_and_count_added_bytes(images: &mut Vec<u32>, index: usize) -> usize {
    let before = images.len();
    images.resize(before.max(index + 1), UNKNOWN);
    (images.len() - before) * size_of::<u32>()
}

impl Permutation {
    /// Writes the image of `row` into `out`. Returns `false` if a local state cannot be interned.
    #[inline]
    fn permute_row(
        &self,
        permutation: usize,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
        out: &mut Vec<u64>,
    ) -> Result<bool, CacheMiss> {
        out.clear();
        out.resize(row.len(), 0);

        for actor in 0..self.mapping.len() {
            let role = table.role(actor);
            let local = layout.local_state_id(row, actor);
            let cached = self.local_images[usize::from(role.0)].get(local.index());
            match cached.copied().unwrap_or(UNKNOWN) {
                UNKNOWN => {
                    return Err(CacheMiss::LocalImage {
                        permutation,
                        role,
                        state: local,
                    });
                }
                NO_ROOM => return Ok(false),
                image => {
                    layout.set_local_state_id(
                        out,
                        usize::from(self.mapping[actor]),
                        LocalId(image as u16),
                    );
                }
            }
        }
        // The count of clicks, in the slot after the last actor, belongs to nobody and stays put.
        if self.counts_clicks {
            let n_actors = self.mapping.len();
            layout.add_clicks(out, n_actors, layout.clicks(row, n_actors));
        }

        for (word_index, word) in row[layout.local_words..].iter().enumerate() {
            let mut rest = *word;
            while rest != 0 {
                let message = FlightId::from_lowest_bit(word_index, rest);
                // Clears the lowest set bit, which was this message.
                rest &= rest - 1;

                let image = self
                    .message_images
                    .get(message.index())
                    .copied()
                    .unwrap_or(UNKNOWN);
                if image == UNKNOWN {
                    return Err(CacheMiss::MessageImage {
                        permutation,
                        message,
                    });
                }
                if image as usize >= layout.message_capacity() {
                    return Err(CacheMiss::RowTooNarrow);
                }
                layout.add_message(out, FlightId(image));
            }
        }
        Ok(true)
    }
}

/// Hashes the messages to or from an actor, regardless of their order.
fn hash_actor_messages(
    table: &TransitionTable<'_>,
    layout: RowLayout,
    row: &[u64],
    actor: usize,
) -> u64 {
    let mut sum = 0u64;
    layout.for_each_message_in_mask(
        row,
        |word| table.messages().involving(actor).word(word),
        |message| {
            // The low bit tells receiving a message from sending it.
            let is_to = u64::from(table.messages().receiver(message) == actor);
            let hash = table.messages().symmetric_hash(message) ^ is_to;
            // Mix before adding, or flipping the low bits of two hashes could cancel out. The
            // multiplier is 2⁶⁴ divided by the golden ratio.
            sum = sum.wrapping_add((hash ^ hash >> 29).wrapping_mul(0x9E37_79B9_7F4A_7C15));
        },
    );
    sum
}

/// Returns the indices of a few keys in sorted order, by insertion sort. Also returns a mask of
/// ties: bit `i` is set if the sorted keys `i` and `i + 1` are equal.
#[inline]
fn sorted_order_and_tie_mask(keys: &[(u64, u64)]) -> ([u8; CLASS_SIZE_MAX], usize) {
    let mut order = [0u8; CLASS_SIZE_MAX];

    for index in 0..keys.len() {
        let mut position = index;
        while position > 0 && keys[usize::from(order[position - 1])] > keys[index] {
            order[position] = order[position - 1];
            position -= 1;
        }
        order[position] = index as u8;
    }

    let ties = (1..keys.len()).filter(|position| {
        keys[usize::from(order[*position])] == keys[usize::from(order[*position - 1])]
    });
    let ties = ties.fold(0, |ties, position| ties | 1 << (position - 1));
    (order, ties)
}

/// Returns the lexicographic rank of the permutation of `n` actors that moves the actor at
/// `order(position)` to `position`.
#[inline]
fn permutation_rank(order: impl Fn(usize) -> u8, n: usize) -> usize {
    let mut positions = [0u8; CLASS_SIZE_MAX];
    (0..n).for_each(|position| positions[usize::from(order(position))] = position as u8);

    // The Lehmer code of the permutation, read as a number in the factorial number system.
    let mut rank = 0;
    for index in 0..n {
        let later = positions[index + 1..n].iter();
        let smaller = later.filter(|later| **later < positions[index]).count();
        rank = rank * (n - index) + smaller;
    }
    rank
}

/// Returns, for each mask of ties among `n_keys` sorted keys (see [`sorted_order_and_tie_mask`]),
/// the orders that leave the keys sorted. Only the identity if there would be too many.
fn tie_permutations_by_mask(n_keys: usize) -> Vec<Vec<Vec<u8>>> {
    let all_orders = all_permutations(&(0..n_keys as u8).collect::<Vec<u8>>());
    let mut by_mask = Vec::new();
    // A mask has one bit for each of the `n_keys - 1` pairs of neighbours.
    for ties in 0..1 << n_keys.saturating_sub(1) {
        // Positions with equal keys belong to one group.
        let group = |position: u8| {
            let before = 0..usize::from(position);
            before.filter(|index| ties >> index & 1 == 0).count()
        };
        let stays_sorted = |order: &&Vec<u8>| {
            let mut positions = (0..).zip(*order);
            positions.all(|(index, position)| group(index) == group(*position))
        };

        let mut valid: Vec<Vec<u8>> = all_orders.iter().filter(stays_sorted).cloned().collect();
        if valid.len() > TIE_ORDERS_MAX {
            valid.truncate(1);
        }
        by_mask.push(valid);
    }
    by_mask
}

/// Returns all permutations of some items, in lexicographic order.
fn all_permutations<T: Copy>(items: &[T]) -> Vec<Vec<T>> {
    if items.len() <= 1 {
        return vec![items.to_vec()];
    }

    let mut permutations = Vec::new();
    for (index, first) in items.iter().enumerate() {
        let mut rest = items.to_vec();
        rest.remove(index);

        for mut order in all_permutations(&rest) {
            order.insert(0, *first);
            permutations.push(order);
        }
    }
    permutations
}

#[cfg(test)]
mod tests {
    use super::{
        all_permutations, permutation_rank, sorted_order_and_tie_mask, tie_permutations_by_mask,
    };

    #[test]
    fn permutations_are_numbered_as_they_are_listed() {
        for n in 1..=5 {
            let all = all_permutations(&(0..n as u8).collect::<Vec<u8>>());
            for (index, mapping) in all.iter().enumerate() {
                let source_of = |position: usize| {
                    mapping
                        .iter()
                        .position(|target| usize::from(*target) == position)
                };
                assert_eq!(
                    permutation_rank(
                        |position| source_of(position).expect("somebody is there") as u8,
                        n
                    ),
                    index
                );
            }
        }
    }

    #[test]
    fn ties_are_tried_in_every_order_that_leaves_keys_sorted() {
        let all = tie_permutations_by_mask(3);
        assert_eq!(all[0b00], [[0, 1, 2]]);
        assert_eq!(all[0b01], [[0, 1, 2], [1, 0, 2]]);
        assert_eq!(all[0b10], [[0, 1, 2], [0, 2, 1]]);
        assert_eq!(all[0b11].len(), 6);
        assert_eq!(
            sorted_order_and_tie_mask(&[(5, 0), (3, 1), (3, 1)]),
            ([1, 2, 0, 0, 0, 0], 0b01)
        );
    }
}
