//! Numbers the messages that can be in flight, so that a search can store each as one bit.
//!
//! A bit cannot count, so identical messages are told apart as *copies*. If a proposer sends
//! `prepare(1)` to the same acceptor twice, the first is copy 0 and the second is copy 1, and each
//! has its own id. Where channels keep order, the copy number is the position on the channel
//! instead, so a message moves up by becoming its previous copy.

use crate::interchangeable::SymmetryClasses;
use crate::local_state::InFlight;
use protocol::evaluate::Message;
use protocol::program::Program;
use protocol::value::ActorId;
use rustc_hash::FxHashMap;
use std::num::NonZeroU32;
use std::ops::Index;

/// The approximate size of the entries that one message has in the lists of numbers.
const INDEX_BYTES: usize = 16;

/// Identifies a message in flight: its sender, receiver, content and copy number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FlightId(pub u32);

impl FlightId {
    /// Returns the message that the lowest set bit stands for, in one word of a bit set.
    #[inline]
    pub fn from_lowest_bit(word_index: usize, word: u64) -> FlightId {
        FlightId(word_index as u32 * u64::BITS + word.trailing_zeros())
    }

    /// The position of this message in a list or bit set with an entry for each message.
    #[inline]
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// A set of messages. Its bits are laid out like those of a row, so that it can serve as a mask.
#[derive(Clone, Default)]
pub struct MessageSet(Vec<u64>);

impl MessageSet {
    /// Returns 64 bits of the set. Rows have spare words, so the index may be past the end.
    #[inline]
    pub fn word(&self, index: usize) -> u64 {
        self.0.get(index).copied().unwrap_or(0)
    }

    fn insert(&mut self, message: FlightId) {
        let word = (message.0 / u64::BITS) as usize;
        self.0.resize(self.0.len().max(word + 1), 0);
        self.0[word] |= 1 << (message.0 % u64::BITS);
    }
}

/// The messages that have been seen in flight. What a search reads for every state is kept apart
/// from their contents, so that more of it fits into the CPU's cache.
///
/// **Invariant:** equal messages have the same id.
/// **Invariant:** all earlier copies of a message are present, have smaller ids, and are linked.
pub struct Messages<'a> {
    program: &'a Program,
    messages: Vec<InFlight>,
    ids: FxHashMap<InFlight, FlightId>,
    links: Vec<Links>,
    symmetric_hashes: Vec<u64>,
    /// The messages of each channel.
    by_channel: Vec<MessageSet>,
    /// The messages to or from each actor.
    by_actor: Vec<MessageSet>,
    /// The number of messages to each actor.
    n_received: Vec<u32>,
    bytes: usize,
}

/// How a message relates to its receiver and to its other copies.
struct Links {
    receiver: ActorId,
    index_at_receiver: u32,
    /// For a first copy, this is its own id.
    previous_copy: FlightId,
    /// The id of the next copy. It is never 0, because it is larger than that of this one.
    next_copy: Option<NonZeroU32>,
}

impl<'a> Messages<'a> {
    pub(super) fn new(program: &'a Program, n_actors: usize) -> Messages<'a> {
        Messages {
            program,
            messages: Vec::new(),
            ids: FxHashMap::default(),
            links: Vec::new(),
            symmetric_hashes: Vec::new(),
            // Each pair of actors has a second channel, for crash notifications.
            by_channel: vec![MessageSet::default(); 2 * n_actors * n_actors],
            by_actor: vec![MessageSet::default(); n_actors],
            n_received: vec![0; n_actors],
            bytes: 0,
        }
    }

    /// Returns the id of a message. If it is new, adds it after all its earlier copies.
    pub(super) fn intern(&mut self, message: InFlight, classes: &SymmetryClasses) -> FlightId {
        if let Some(id) = self.ids.get(&message) {
            return *id;
        }

        let previous = message.copy.checked_sub(1).map(|copy| {
            let earlier = InFlight {
                copy,
                ..message.clone()
            };
            self.intern(earlier, classes)
        });
        let id = FlightId(u32::try_from(self.count()).expect("the memory limit is reached first"));
        if let Some(previous) = previous {
            let link = &mut self.links[previous.index()].next_copy;
            assert!(link.is_none(), "a message has only one next copy");
            *link = Some(NonZeroU32::new(id.0).expect("the previous copy has a smaller id"));
        }

        let (from, to) = (usize::from(message.from.0), usize::from(message.to.0));
        self.links.push(Links {
            receiver: message.to,
            index_at_receiver: self.n_received[to],
            previous_copy: previous.unwrap_or(id),
            next_copy: None,
        });
        self.n_received[to] += 1;
        self.by_actor[from].insert(id);
        self.by_actor[to].insert(id);
        let channel = self.channel_between(message.from, message.to, &message.message);
        self.by_channel[channel].insert(id);
        self.symmetric_hashes
            .push(classes.symmetric_message_hash(&message));

        // The message is stored twice: in `messages`, and as a key of `ids`.
        self.bytes += 2 * (size_of::<InFlight>() + message.message.size_in_bytes()) + INDEX_BYTES;
        self.ids.insert(message.clone(), id);
        self.messages.push(message);
        assert_eq!(self.ids.len(), self.count(), "each message has one id");
        id
    }

    /// The number of messages.
    pub fn count(&self) -> usize {
        self.messages.len()
    }

    /// Iterates over the messages in the order of their ids.
    pub fn iter(&self) -> impl Iterator<Item = &InFlight> {
        self.messages.iter()
    }

    /// The index of the actor that receives a message.
    #[inline]
    pub fn receiver(&self, id: FlightId) -> usize {
        usize::from(self.links[id.index()].receiver.0)
    }

    /// The index of a message among those to the same actor. Caches that use it have no gaps for
    /// the messages to other actors.
    #[inline]
    pub(super) fn index_at_receiver(&self, id: FlightId) -> usize {
        self.links[id.index()].index_at_receiver as usize
    }

    /// Returns the next copy of a message, if that has been interned.
    #[inline]
    pub fn next_copy(&self, id: FlightId) -> Option<FlightId> {
        let next = self.links[id.index()].next_copy?;
        Some(FlightId(next.get()))
    }

    /// Returns what a message becomes when one ahead of it is gone. A first copy stays as it is.
    #[inline]
    pub fn previous_copy(&self, id: FlightId) -> FlightId {
        self.links[id.index()].previous_copy
    }

    /// Returns copy 0 of a message.
    pub fn first_copy(&self, id: FlightId) -> FlightId {
        (0..self[id].copy).fold(id, |later, _| self.previous_copy(later))
    }

    /// A hash of a message that does not change when interchangeable actors are permuted.
    #[inline]
    pub fn symmetric_hash(&self, id: FlightId) -> u64 {
        self.symmetric_hashes[id.index()]
    }

    /// The messages to or from an actor.
    #[inline]
    pub fn involving(&self, actor: usize) -> &MessageSet {
        &self.by_actor[actor]
    }

    /// The messages that travel on a channel.
    #[inline]
    pub fn on_channel(&self, channel: usize) -> &MessageSet {
        &self.by_channel[channel]
    }

    /// Returns the index of the channel on which an interned message travels.
    pub fn channel(&self, id: FlightId) -> usize {
        let sent = &self[id];
        self.channel_between(sent.from, sent.to, &sent.message)
    }

    /// Returns the index of the channel on which a message would travel.
    pub fn channel_between(&self, from: ActorId, to: ActorId, message: &Message) -> usize {
        let n_actors = self.by_actor.len();
        let (from, to, is_crash_notification) = message.channel(self.program, from, to);
        // The layout is that of an array indexed by `[is_crash_notification][from][to]`.
        let kind = usize::from(is_crash_notification) * n_actors;
        (kind + usize::from(from.0)) * n_actors + usize::from(to.0)
    }

    /// The approximate size in bytes.
    pub(super) fn memory_bytes(&self) -> usize {
        self.bytes
    }
}

impl Index<FlightId> for Messages<'_> {
    type Output = InFlight;

    #[inline]
    fn index(&self, id: FlightId) -> &InFlight {
        &self.messages[id.index()]
    }
}
