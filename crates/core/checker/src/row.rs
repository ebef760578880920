//! The packed form of a state, called a row: an array of 64-bit words. It has 16 bits per actor for
//! the number of its local state, four actors to a word, and then one bit for each interned
//! message, which is set while that message is in flight.

use crate::transitions::{FlightId, LocalId};
use std::iter::successors;

/// The layout of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowLayout {
    /// The number of words for local states.
    pub local_words: usize,
    /// The total number of words.
    pub width: usize,
}

impl RowLayout {
    /// Creates a layout for this many actors, with room for at least this many messages.
    pub fn new(n_actors: usize, n_messages: usize) -> RowLayout {
        let locals = n_actors.div_ceil(4);
        RowLayout {
            local_words: locals,
            width: locals + n_messages.div_ceil(64).max(1),
        }
    }

    /// Returns how many messages a row has room for.
    pub fn message_capacity(self) -> usize {
        (self.width - self.local_words) * 64
    }

    /// Returns the number of an actor's local state.
    #[inline]
    pub fn local_state_id(self, row: &[u64], actor: usize) -> LocalId {
        LocalId((row[actor / 4] >> (actor % 4 * 16) & 0xFFFF) as u16)
    }

    /// Sets the number of an actor's local state.
    #[inline]
    pub fn set_local_state_id(self, row: &mut [u64], actor: usize, local: LocalId) {
        let shift = actor % 4 * 16;
        row[actor / 4] = row[actor / 4] & !(0xFFFF << shift) | u64::from(local.0) << shift;
    }

    /// Returns the number of clicks so far. A search that bounds it keeps it in the slot after the
    /// last actor.
    #[inline]
    pub fn clicks(self, row: &[u64], n_actors: usize) -> u16 {
        self.local_state_id(row, n_actors).0
    }

    /// Adds to the number of clicks so far.
    #[inline]
    pub fn add_clicks(self, row: &mut [u64], n_actors: usize, added: u16) {
        let clicks = self.clicks(row, n_actors) + added;
        self.set_local_state_id(row, n_actors, LocalId(clicks));
    }

    /// Whether a message is in flight.
    #[inline]
    pub fn has_message(self, row: &[u64], message: FlightId) -> bool {
        row[self.local_words + message.index() / 64] >> (message.0 % 64) & 1 == 1
    }

    /// Adds a message to those in flight.
    #[inline]
    pub fn add_message(self, row: &mut [u64], message: FlightId) {
        row[self.local_words + message.index() / 64] |= 1 << (message.0 % 64);
    }

    /// Removes a message from those in flight.
    #[inline]
    pub fn remove_message(self, row: &mut [u64], message: FlightId) {
        row[self.local_words + message.index() / 64] &= !(1 << (message.0 % 64));
    }

    /// Iterates over the messages in flight, in the order of their numbers.
    pub fn messages_in_flight(self, row: &[u64]) -> impl Iterator<Item = FlightId> {
        (0..)
            .zip(&row[self.local_words..])
            .flat_map(|(word_index, word)| {
                // `rest & (rest - 1)` clears the lowest set bit. The subtraction wraps because
                // `successors` also computes the item after 0.
                let rests = successors(Some(*word), |rest| Some(rest & rest.wrapping_sub(1)))
                    .take_while(|rest| *rest != 0);
                rests.map(move |rest| FlightId::from_lowest_bit(word_index, rest))
            })
    }

    /// Calls `visit` with each message in flight that is also in a bit set, in the order of their
    /// numbers. `mask_word` returns one word of that set.
    #[inline]
    pub fn for_each_message_in_mask(
        self,
        row: &[u64],
        mask_word: impl Fn(usize) -> u64,
        mut visit: impl FnMut(FlightId),
    ) {
        for (word_index, word) in row[self.local_words..].iter().enumerate() {
            let mut rest = *word & mask_word(word_index);
            while rest != 0 {
                visit(FlightId::from_lowest_bit(word_index, rest));
                // Clears the lowest set bit, which was this message.
                rest &= rest - 1;
            }
        }
    }
}
