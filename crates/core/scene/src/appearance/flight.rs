//! A message between two actors of a picture, and whether it has arrived.

use crate::appearance::fill::Fill;
use crate::cast::Actor;
use protocol::program::MessageId;
use simulation::world::{Envelope, EnvelopeId};

/// A message of a story, and what has become of it by the end of a sentence.
pub type Arrow = (Envelope, FlightStatus);

/// A message that travels in a picture.
#[derive(Clone, Debug)]
pub struct Flight {
    /// The sender.
    pub from: Actor,
    /// The receiver.
    pub to: Actor,
    /// The text that it shows: `accept 2, 1`.
    pub label: String,
    /// Whether it has arrived.
    pub status: FlightStatus,
    /// The colour of the value that it carries.
    pub fill: Option<Fill>,
    /// Whether the scene lists it among its `refusals`.
    pub is_refusal: bool,
    /// How much it has to do with the sentence.
    pub weight: Weight,
    /// What it is in its run. A still picture has none.
    pub origin: Option<Origin>,
}

/// A message as a part of a run.
#[derive(Clone, Copy, Debug)]
pub struct Origin {
    /// Its number in the run.
    pub id: EnvelopeId,
    /// Its kind.
    pub name: MessageId,
    /// The number of earlier messages between the same actors.
    pub nth: u32,
}

/// How much a message has to do with a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// The sentence is about it.
    Main,
    /// It has been on its way for a while. It keeps its label.
    Earlier,
    /// It needs no label.
    Aside,
}

/// The status of a message at the moment of the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum FlightStatus {
    Arrived,
    Lost,
    InFlight,
    /// It has arrived, and its receiver has yet to handle it.
    Waiting,
    Held,
}

impl Flight {
    /// Returns its label in a picture at rest, which has a cross if it is lost.
    pub fn resting_label(&self) -> String {
        if self.status == FlightStatus::Lost {
            return format!("✕\u{a0}{}", self.label);
        }
        self.label.clone()
    }

    /// Returns whether it is no message, but an arrow in the `channels` of a still picture.
    pub fn is_channel(&self) -> bool {
        self.origin.is_none() && self.status == FlightStatus::Arrived
    }

    /// Returns whether another message has the same sender and the same receiver.
    pub fn has_same_way(&self, other: &Flight) -> bool {
        self.from == other.from && self.to == other.to
    }
}

impl FlightStatus {
    /// Returns its name in the attributes `data-state` and `data-course`.
    pub fn name(self) -> &'static str {
        match self {
            FlightStatus::Arrived => "arrived",
            FlightStatus::Lost => "lost",
            FlightStatus::InFlight => "moves",
            FlightStatus::Waiting => "waits",
            FlightStatus::Held => "held",
        }
    }

    /// Returns whether the message has come all the way.
    pub fn is_at_receiver(self) -> bool {
        matches!(self, FlightStatus::Arrived | FlightStatus::Waiting)
    }

    /// Returns whether the message may still arrive.
    pub fn is_on_its_way(self) -> bool {
        matches!(self, FlightStatus::InFlight | FlightStatus::Held)
    }

    /// Returns the status of a message that has not arrived.
    pub(crate) fn on_its_way(envelope: &Envelope) -> FlightStatus {
        if envelope.is_held {
            FlightStatus::Held
        } else {
            FlightStatus::InFlight
        }
    }
}
