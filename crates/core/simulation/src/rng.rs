//! Seeded random numbers that are the same on every machine.
//!
//! A run draws no numbers while it is played. Its seed yields a table of numbers beforehand, and a
//! message picks its entry by its channel and its sequence number on that channel. So if one thing
//! in a run changes, the timing of everything else stays the same, and a page needs only the table,
//! not the generator.

use rand::rngs::Xoshiro128PlusPlus;
use rand::{Rng, SeedableRng};

/// A random number generator: Xoshiro128++ (Blackman and Vigna, "Scrambled linear pseudorandom
/// number generators", 2021). Only `next_u32` is used.
pub struct SeededRng(Xoshiro128PlusPlus);

impl SeededRng {
    /// Creates a generator from a 128-bit key. Callers put a seed or a run's index into the first
    /// words, and a constant of their own into the last, so that different uses get different
    /// numbers.
    pub fn new(key: [u32; 4]) -> SeededRng {
        let mut seed = [0; 16];
        let (chunks, _) = seed.as_chunks_mut();
        for (bytes, word) in chunks.iter_mut().zip(key) {
            *bytes = word.to_le_bytes();
        }
        let mut generator = Xoshiro128PlusPlus::from_seed(seed);
        // The first numbers for keys that differ in only a few bits are similar, so skip them.
        for _ in 0..16 {
            generator.next_u32();
        }
        SeededRng(generator)
    }

    /// Returns a number below `bound`, each equally likely up to one part in 2³² / `bound`.
    pub fn next_below(&mut self, bound: u32) -> u32 {
        // Scales by `bound / 2³²` instead of rejecting, so every call consumes exactly one number.
        let product = u64::from(self.0.next_u32()) * u64::from(bound);
        (product >> 32) as u32
    }

    /// Picks a random item. Draws no number if there is no choice.
    pub fn choose<T: Copy>(&mut self, items: &[T]) -> Option<T> {
        match items {
            [] | [_] => items.first().copied(),
            _ => Some(items[self.next_below(u32::try_from(items.len()).ok()?) as usize]),
        }
    }
}

/// The length of a seed's table. It is prime: see [`random_table_index`].
pub const TABLE_LEN: usize = 127;
/// The largest number in the table; the smallest is 0.
pub const NUMBER_MAX: u32 = 40;

/// Returns the table of random numbers for a seed.
pub fn random_table(seed: u32) -> [u8; TABLE_LEN] {
    let mut rng = SeededRng::new([seed, 0, 0, 1]);
    std::array::from_fn(|_| rng.next_below(NUMBER_MAX + 1) as u8)
}

/// Returns the table index for an occurrence of a pair: a channel from one actor to another, or an
/// actor and one of its rules. The factors are coprime to the length of the table, so that
/// neighbours land far apart. `web/player/simulation/timing.js` uses the same formula.
pub fn random_table_index(first: usize, second: usize, occurrence: usize) -> usize {
    (first * 37 + second * 11 + occurrence * 53) % TABLE_LEN
}

#[cfg(test)]
mod tests {
    use super::{NUMBER_MAX, SeededRng, random_table, random_table_index};

    #[test]
    fn the_same_seed_gives_the_same_numbers_for_ever() {
        assert_eq!(random_table(7)[..8], [2, 33, 24, 9, 1, 19, 35, 4]);
        assert_eq!(random_table(11)[119..], [27, 14, 22, 37, 17, 9, 1, 8]);
    }

    #[test]
    fn numbers_spread_over_their_whole_range() {
        let mut seen = [0u32; NUMBER_MAX as usize + 1];
        for number in (0..33).flat_map(random_table) {
            seen[usize::from(number)] += 1;
        }
        // 102 of each are expected; 50 fewer or more would be five standard deviations.
        assert!(
            seen.iter().all(|count| (52..=152).contains(count)),
            "{seen:?}"
        );
        assert_eq!(SeededRng::new([1, 2, 3, 4]).next_below(1), 0);
    }

    #[test]
    fn messages_to_a_few_actors_and_the_next_ones_take_different_numbers() {
        for from in 0..12 {
            let taken =
                (0..12).flat_map(|to| (0..4).map(move |nth| random_table_index(from, to, nth)));
            let different: std::collections::BTreeSet<usize> = taken.collect();
            assert!(different.len() >= 42, "{}", different.len());
        }
    }
}
