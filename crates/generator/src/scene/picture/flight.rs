//! A message between two actors of a picture, and whether it has arrived.

use crate::scene::cast::Actor;
use crate::scene::picture::palette::Fill;
use crate::simulation::world::Envelope;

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
}

/// The status of a message at the moment of the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum FlightStatus {
    Arrived,
    Lost,
    InFlight,
}

impl FlightStatus {
    /// Returns its name in the attributes `data-state` and `data-course`.
    pub fn name(self) -> &'static str {
        ["arrived", "lost", "moves"][self as usize]
    }
}
