//! Derives the latencies and timer durations of a run from its seed.

use crate::rng::{NUMBER_MAX, TABLE_LEN, random_table, random_table_index};
use protocol::value::ActorId;

/// The default minimum and maximum latency of a message, in milliseconds.
pub const LATENCY_MS: (u32, u32) = (400, 1200);

/// Where channels keep order, the minimum time between a message's arrival and that of the one
/// before it, in milliseconds.
pub const FIFO_GAP_MS: u32 = 150;

/// The source of latencies and timer durations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    /// The seed from which the numbers are drawn.
    pub seed: u32,
    /// The seed's table of random numbers.
    pub numbers: [u8; TABLE_LEN],
    /// The minimum and maximum latency of a message, in milliseconds.
    pub latency_range_ms: (u32, u32),
}

impl Timing {
    /// Draws the timing for a seed.
    pub fn from_seed(seed: u32) -> Timing {
        Timing {
            seed,
            numbers: random_table(seed),
            latency_range_ms: LATENCY_MS,
        }
    }

    /// Returns the latency of the message with this sequence number, in milliseconds.
    pub fn latency_ms(&self, from: ActorId, to: ActorId, sequence: u32) -> u32 {
        let (min_ms, max_ms) = self.latency_range_ms;
        self.sample_range(
            min_ms,
            max_ms,
            random_table_index(from.0.into(), to.0.into(), sequence as usize % TABLE_LEN),
        )
    }

    /// Returns the latency on a channel that keeps order, where the previous message arrives in
    /// `previous_ms` milliseconds.
    pub fn fifo_latency_ms(
        &self,
        from: ActorId,
        to: ActorId,
        sequence: u32,
        previous_ms: u32,
    ) -> u32 {
        self.latency_ms(from, to, sequence)
            .max(previous_ms + FIFO_GAP_MS)
    }

    /// Returns the duration of one occurrence of an actor's timer, in milliseconds.
    pub fn timer_duration_ms(
        &self,
        actor: ActorId,
        rule: usize,
        occurrence: u32,
        min_ms: u32,
        max_ms: u32,
    ) -> u32 {
        self.sample_range(
            min_ms,
            max_ms,
            random_table_index(actor.0.into(), rule, occurrence as usize % TABLE_LEN),
        )
    }

    /// Picks the index of a timed action's argument, out of `count`, for one occurrence of its
    /// timer.
    pub fn pick_argument_index(
        &self,
        actor: ActorId,
        rule: usize,
        occurrence: u32,
        count: usize,
    ) -> usize {
        // The pair is swapped so as not to reuse the number that set the timer's duration.
        let index = random_table_index(rule, actor.0.into(), occurrence as usize % TABLE_LEN);
        // Dividing by one more than the largest number keeps the result below `count`.
        usize::from(self.numbers[index]) * count / (NUMBER_MAX as usize + 1)
    }

    /// Scales the random number at `index` to the range from `min` to `max`, inclusive.
    fn sample_range(&self, min: u32, max: u32, table_position: usize) -> u32 {
        let number = self.numbers[table_position];
        // The product may not fit into 32 bits.
        let span = u64::from(max - min) * u64::from(number) / u64::from(NUMBER_MAX);
        min + u32::try_from(span).expect("it is at most the difference")
    }
}

#[cfg(test)]
mod tests {
    use super::Timing;
    use protocol::value::ActorId;

    #[test]
    fn the_same_seed_gives_the_same_times_for_ever() {
        let timing = Timing::from_seed(7);
        let latencies = (0..6).map(|nth| timing.latency_ms(ActorId(0), ActorId(1), nth));
        assert_eq!(
            latencies.collect::<Vec<_>>(),
            [820, 820, 700, 1200, 1000, 920]
        );
        let waits = (0..3).map(|nth| timing.timer_duration_ms(ActorId(2), 5, nth, 1500, 3000));
        assert_eq!(waits.collect::<Vec<_>>(), [2400, 2362, 2700]);
    }
}
