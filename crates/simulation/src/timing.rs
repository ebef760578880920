//! How long messages travel and actions wait in a run.

use crate::chance::{NUMBER_MAX, NUMBERS, numbers, place};
use protocol::value::ActorId;

/// The shortest and the longest time that a message travels, in milliseconds.
pub const LATENCY_MS: (u32, u32) = (400, 1200);

/// Where channels keep order, the minimum time between a message's arrival and that of the one
/// before it, in milliseconds.
pub const IN_ORDER_MS: u32 = 150;

/// How long messages travel and actions wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    /// The seed from which the numbers are drawn.
    pub seed: u32,
    /// The numbers.
    pub numbers: [u8; NUMBERS],
}

impl Timing {
    /// The timing for a seed.
    pub fn drawn(seed: u32) -> Timing {
        Timing {
            seed,
            numbers: numbers(seed),
        }
    }

    /// How long the `nth` message from one actor to another travels, in milliseconds.
    pub fn latency(&self, from: ActorId, to: ActorId, nth: u32) -> u32 {
        let (least, most) = LATENCY_MS;
        self.between(
            least,
            most,
            place(from.0.into(), to.0.into(), nth as usize % NUMBERS),
        )
    }

    /// The same where channels keep order, if the message before it arrives in `before`
    /// milliseconds.
    pub fn latency_behind(&self, from: ActorId, to: ActorId, nth: u32, before: u32) -> u32 {
        self.latency(from, to, nth).max(before + IN_ORDER_MS)
    }

    /// How long an actor's `nth` wait for an action takes, in milliseconds.
    pub fn wait(&self, actor: ActorId, rule: usize, nth: u32, least: u32, most: u32) -> u32 {
        self.between(
            least,
            most,
            place(actor.0.into(), rule, nth as usize % NUMBERS),
        )
    }

    /// Which of `count` values chance chooses as the parameter of an action, after an actor's `nth`
    /// wait for it.
    pub fn chosen(&self, actor: ActorId, rule: usize, nth: u32, count: usize) -> usize {
        // The wait itself has used the number for this pair in the other order.
        let place = place(rule, actor.0.into(), nth as usize % NUMBERS);
        usize::from(self.numbers[place]) * count / (NUMBER_MAX as usize + 1)
    }

    /// A time between these two, by the number at `place`.
    fn between(&self, least: u32, most: u32, place: usize) -> u32 {
        let number = self.numbers[place];
        let span = u64::from(most - least) * u64::from(number) / u64::from(NUMBER_MAX);
        least + u32::try_from(span).expect("it is at most the difference")
    }
}

#[cfg(test)]
mod tests {
    use super::Timing;
    use protocol::value::ActorId;

    #[test]
    fn the_same_seed_gives_the_same_times_for_ever() {
        let timing = Timing::drawn(7);
        let latencies = (0..6).map(|nth| timing.latency(ActorId(0), ActorId(1), nth));
        assert_eq!(
            latencies.collect::<Vec<_>>(),
            [820, 820, 700, 1200, 1000, 920]
        );
        let waits = (0..3).map(|nth| timing.wait(ActorId(2), 5, nth, 1500, 3000));
        assert_eq!(waits.collect::<Vec<_>>(), [2400, 2362, 2700]);
    }
}
