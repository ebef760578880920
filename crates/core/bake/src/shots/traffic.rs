//! Turns the messages of a moment into the list that the replayer moves along the wires.

use crate::film::{FilmMessage, Sighting};
use crate::recording::Recording;
use crate::shots::pool::Pool;
use draw::parts::messages::list_classes;
use draw::stage::tokens::{MovingMessage, PaintedTraffic};
use draw::storyboard::Storyboard;
use protocol::format::actor_display_name;
use protocol::value::ActorId;
use scene::appearance::flight::{Flight, FlightStatus};
use scene::picture::frames::key_frames::envelope_to_flight;
use scene::play::Play;
use simulation::timeline::Event;
use simulation::world::{Connectivity, Envelope, EnvelopeId, Step};
use std::collections::BTreeMap;

/// The messages of a film.
pub(super) struct Traffic<'a> {
    storyboard: &'a Storyboard<'a>,
    play: &'a Play,
    messages: Pool<FilmMessage>,
    keys: Pool<Vec<MessageKey>>,
    /// The messages of each list, in the order of `keys`.
    lists: Vec<Vec<MovingMessage>>,
    /// The times of the messages in the run that is being filmed, by their indices.
    flights: BTreeMap<usize, (i64, i64)>,
}

/// All that decides how a message is shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct MessageKey {
    message: usize,
    state: &'static str,
    is_meant: bool,
    is_stopped: bool,
    is_in_inbox: bool,
}

/// The messages of a film, once they have been painted.
pub(super) struct FinishedTraffic {
    pub messages: Vec<FilmMessage>,
    pub sightings: Vec<Sighting>,
    pub lists: Vec<Vec<usize>>,
}

/// The messages of one moment.
#[derive(Clone, Copy)]
pub(super) struct TrafficMoment<'a> {
    pub recording: &'a Recording,
    pub time_ms: u32,
    /// The earlier events whose messages stay visible, be they lost or not.
    pub ended: &'a [&'a Event],
    /// The messages that the sentence is about.
    pub meant: &'a [EnvelopeId],
    /// Whether the run is the reader's own.
    pub is_own: bool,
    /// The time of the run that the film calls 0. A poster shows a later moment at the opening.
    pub origin_ms: u32,
}

impl<'a> Traffic<'a> {
    pub fn new(storyboard: &'a Storyboard<'a>, play: &'a Play) -> Traffic<'a> {
        Traffic {
            storyboard,
            play,
            messages: Pool::new(),
            keys: Pool::new(),
            lists: Vec::new(),
            flights: BTreeMap::new(),
        }
    }

    /// Returns the index of the list without any message.
    pub fn add_nothing(&mut self) -> usize {
        self.add_list(Vec::new(), Vec::new())
    }

    fn add_list(&mut self, keys: Vec<MessageKey>, messages: Vec<MovingMessage>) -> usize {
        let index = self.keys.add(keys);
        if index == self.lists.len() {
            self.lists.push(messages);
        }
        index
    }

    /// Adds a message that a frame shows, so that the replayer can name it for screen readers.
    pub fn add_message(&mut self, envelope: &Envelope) {
        self.add_flight(envelope, FlightStatus::InFlight);
    }

    /// Adds a message, and returns its index and its look, unless the picture leaves it out.
    fn add_flight(&mut self, envelope: &Envelope, status: FlightStatus) -> Option<(usize, Flight)> {
        let play = self.play;
        let picture = &self.storyboard.scene().picture;
        let flight = envelope_to_flight(picture, play, envelope, status)?;

        let classes = list_classes(picture, self.storyboard.looks(), &flight, "token");
        let mut style = BTreeMap::from([("class", classes)]);
        style.extend(
            flight
                .fill
                .map(|fill| ("data-fill", fill.name().to_string())),
        );
        let [from, to] = [envelope.from, envelope.to]
            .map(|actor| actor_display_name(play.program(), play.cluster(), actor));

        let index = self.messages.add(FilmMessage {
            from: envelope.from.0,
            to: envelope.to.0,
            nth: envelope.nth,
            name: play.program().messages[envelope.message.name].clone(),
            spoken: format!("{} from {from} to {to}", flight.label),
            style,
        });
        Some((index, flight))
    }

    /// Adds the messages that are visible at a moment, and returns the index of their list.
    pub fn add(&mut self, moment: TrafficMoment<'_>) -> usize {
        let world = moment.recording.world_at(moment.time_ms);

        // A message has one state, so each of these replaces those before it. The ids are in the
        // order of sending.
        let mut visible = BTreeMap::new();
        for event in moment.ended {
            let Some(envelope) = &event.outcome.envelope else {
                continue;
            };
            let status = if event.outcome.lost {
                FlightStatus::Lost
            } else {
                FlightStatus::Arrived
            };
            let is_dropped = matches!(event.step, Step::MessageFault(..));
            visible.insert(envelope.id, (envelope, status, is_dropped));
        }
        for envelope in world.actors.iter().flat_map(|actor| &actor.inbox) {
            visible.insert(envelope.id, (envelope, FlightStatus::Waiting, false));
        }
        for envelope in &world.flying {
            let status = if envelope.is_held {
                FlightStatus::Held
            } else {
                FlightStatus::InFlight
            };
            visible.insert(envelope.id, (envelope, status, envelope.is_held));
        }

        let mut keys = Vec::new();
        let mut list = Vec::new();
        for (envelope, status, is_halted) in visible.into_values() {
            let Some((message, flight)) = self.add_flight(envelope, status) else {
                continue;
            };
            self.record_flight(moment, envelope.id, message);

            let is_split_off =
                |actor: ActorId| world.actors[actor].network == Connectivity::SplitOff;
            let meets_wall = is_split_off(envelope.from) != is_split_off(envelope.to);
            let is_stopped = is_halted || (meets_wall && !status.is_at_receiver());
            let is_meant = moment.meant.contains(&envelope.id);
            let is_in_inbox = moment.is_own && status == FlightStatus::Waiting && !is_meant;
            keys.push(MessageKey {
                message,
                state: status.name(),
                is_meant,
                is_stopped,
                is_in_inbox,
            });
            list.push(MovingMessage {
                flight,
                is_meant,
                is_stopped,
                is_in_inbox,
            });
        }
        self.add_list(keys, list)
    }

    fn record_flight(&mut self, moment: TrafficMoment<'_>, id: EnvelopeId, message: usize) {
        // A message that has been waiting since before the slide opened has no flight.
        let flights = &moment.recording.timeline.flights;
        let (sent_ms, arrival_ms) = flights.get(&id).copied().unwrap_or((0, 0));
        let in_film = |time_ms| i64::from(time_ms) - i64::from(moment.origin_ms);
        self.flights
            .insert(message, (in_film(sent_ms), in_film(arrival_ms)));
    }

    /// Returns the flights of the run that has just been filmed.
    pub fn take_flights(&mut self) -> BTreeMap<usize, (i64, i64)> {
        std::mem::take(&mut self.flights)
    }

    /// Returns the lists that have to be painted.
    pub fn lists(&self) -> &[Vec<MovingMessage>] {
        &self.lists
    }

    /// Joins the messages with their tokens in each layout.
    pub fn finish(self, painted: &BTreeMap<&'static str, PaintedTraffic>) -> FinishedTraffic {
        let mut sightings = Pool::new();
        let mut lists = Vec::new();
        for (list, keys) in self.keys.into_list().into_iter().enumerate() {
            let indices = keys.into_iter().enumerate().map(|(position, key)| {
                let layouts = painted.iter();
                let tokens =
                    layouts.map(|(class, traffic)| (*class, traffic.lists[list][position]));
                sightings.add(Sighting {
                    message: key.message,
                    state: key.state,
                    tokens: tokens.collect(),
                })
            });
            lists.push(indices.collect());
        }

        FinishedTraffic {
            messages: self.messages.into_list(),
            sightings: sightings.into_list(),
            lists,
        }
    }
}
