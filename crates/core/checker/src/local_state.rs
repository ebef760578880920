//! The parts of a search state: the local state of each actor, and the messages in flight.

use protocol::evaluate::{Message, Registers};
use protocol::value::ActorId;

/// The registers of one actor, and whether it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LocalState {
    /// A value for each register of its role. For a crashed actor, the values before the crash.
    pub registers: Registers,
    /// Whether the actor is up.
    pub alive: bool,
    /// The actor's inbox, oldest first, with senders. It holds the messages that were queued at the
    /// start and, where channels keep order, those that have arrived since.
    pub inbox: Vec<(ActorId, Message)>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InFlight {
    /// The sender.
    pub from: ActorId,
    /// The receiver.
    pub to: ActorId,
    /// The message.
    pub message: Message,
    /// The number of identical messages that were already in flight; where channels keep order, the
    /// number of messages before it on its channel.
    pub copy: u32,
}
