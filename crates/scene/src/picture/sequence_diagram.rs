//! The contents of a sequence diagram (`picture = "lines"`), which `moment` records.

use crate::cast::Actor;
use std::collections::BTreeSet;

/// What the keys of a scene say about its sequence diagram.
#[derive(Clone, Debug)]
pub struct SequenceDiagramSettings {
    /// The registers that the key `show` leaves out, each as `role.register`.
    pub hidden: BTreeSet<String>,
}

/// The contents of a sequence diagram. All times are in milliseconds.
#[derive(Clone, Debug, Default)]
pub struct SequenceDiagram {
    /// The distinct times of events, in order.
    pub moments: Vec<u32>,
    /// The initial values of all actors, followed by their events.
    pub marks: Vec<EventMark>,
    /// The messages, in the order of sending.
    pub arrows: Vec<MessageArrow>,
    /// Crashes and restarts: the actor, the time, and whether it is up afterwards.
    pub crashes_and_restarts: Vec<(Actor, u32, bool)>,
    /// The registers that the key `show` leaves out, each as `role.register`.
    pub hidden: BTreeSet<String>,
    /// The time up to which it is shown.
    pub now: u32,
}

/// A dot on the line of an actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventMark {
    /// The actor on whose line it is.
    pub actor: Actor,
    /// The time of the event. `None` at the beginning.
    pub at: Option<u32>,
    /// The values that have changed, as text.
    pub changed_values: String,
}

/// The arrow of a message from one line to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageArrow {
    /// Its sender.
    pub from: Actor,
    /// Its receiver.
    pub to: Actor,
    /// Its text.
    pub label: String,
    /// When it was sent. `None` if that was before the slide opened.
    pub sent_at: Option<u32>,
    /// When it arrives or gets lost, if it does.
    pub arrives_at: Option<u32>,
    /// Whether it gets lost.
    pub is_lost: bool,
}
