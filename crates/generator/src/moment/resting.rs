//! Chooses the messages that a picture shows at the end of a sentence, unless its author has. All
//! of them together would hide what has come of them.

use crate::moment::beats::PlayedEvent;
use crate::protocol::value::ActorId;
use crate::scene::Picture;
use crate::scene::picture::flight::{FlightStatus, Weight};
use crate::scene::picture::labels::message_label;
use crate::scene::play::Play;
use crate::simulation::fault::Fault;
use crate::simulation::timeline::TRAVEL_MS;
use crate::simulation::world::{Envelope, Step, World};
use crate::story::{Beat, Until};
use std::collections::BTreeSet;

/// The most arrows between several senders and several receivers that can be followed.
const TANGLE: usize = 4;
/// The most messages that all have labels although the sentence is not about them.
const FEW: usize = 3;

/// A message at the end of a sentence.
pub type RestingMessage<'e> = (&'e Envelope, FlightStatus, Weight);

/// The end of a sentence.
#[derive(Clone, Copy)]
pub(super) struct Rest<'e> {
    pub picture: &'e Picture,
    pub play: &'e Play,
    pub beat: &'e Beat,
    /// Its events. A sentence without any comments on those of the one before.
    pub events: &'e [PlayedEvent<'e>],
    /// The event whose rule is beside the picture.
    pub ruled: Option<&'e PlayedEvent<'e>>,
    pub world: &'e World,
    /// Whether the sentence is about certain actors.
    pub has_subject: bool,
}

/// Lists the messages of a world that have not been handled.
pub fn list_pending(world: &World) -> Vec<RestingMessage<'_>> {
    let waiting = world.actors.iter().flat_map(|it| &it.inbox);
    let waiting = waiting.map(|it| (it, FlightStatus::Waiting, Weight::Main));
    let flying = (world.flying.iter()).map(|it| (it, FlightStatus::on_its_way(it), Weight::Main));
    waiting.chain(flying).collect()
}

/// Returns whether a sentence has the name of a message as a word, or the first word of its label.
/// One more letter may be an ending, but "acceptor" is not "accept".
pub(super) fn is_named_in(sentence: &str, play: &Play, envelope: &Envelope) -> bool {
    let label = message_label(&play.program, &play.cluster, envelope);
    let sentence = sentence.to_lowercase();
    let is_no_letter = |it: char| !it.is_alphabetic();
    [&play.program.messages[envelope.message.name], &label]
        .map(|it| it.split(is_no_letter).next().unwrap_or("").to_lowercase())
        .iter()
        .filter(|name| name.chars().count() >= 4)
        .any(|name| {
            let mut endings = (sentence.split(is_no_letter)).filter_map(|it| it.strip_prefix(name));
            endings.any(|it| it.chars().count() <= 1)
        })
}

impl<'e> Rest<'e> {
    /// Returns the messages to show, in the order of sending.
    pub fn choose_messages(self) -> Vec<RestingMessage<'e>> {
        let arrivals = self.choose_arrivals();
        let mut messages = list_pending(self.world);
        // A message on its way to the edge says little.
        messages.retain(|it| self.events.is_empty() || !self.is_hidden(it.0.to));

        // A loss makes way for arrivals of another kind, unless somebody has caused it.
        let last = self.events.iter().rev().find_map(PlayedEvent::arrival);
        let kind = arrivals.first().copied().or(last).map(|it| it.message.name);
        let mut lines = BTreeSet::new();
        for played in self.events.iter().rev() {
            let (step, outcome) = (played.event.step, &played.event.outcome);
            let Some(envelope) = &outcome.envelope else {
                continue;
            };
            let is_dropped = matches!(step, Step::MessageFault(Fault::Drop, _));
            let (is_shown, status) = match outcome.lost {
                true => (
                    arrivals.is_empty() && is_dropped
                        || kind.is_none_or(|it| it == envelope.message.name),
                    FlightStatus::Lost,
                ),
                false => (arrivals.contains(&envelope), FlightStatus::Arrived),
            };
            // Of the messages that have ended on one line, only the last stays.
            let is_new = messages.iter().all(|it| it.0.id != envelope.id);
            if is_shown && is_new && lines.insert((envelope.from, envelope.to)) {
                messages.push((envelope, status, Weight::Main));
            }
        }
        messages.sort_by_key(|it| it.0.id);
        let count = messages.len();
        let weighed = messages.into_iter().filter_map(|(envelope, status, _)| {
            let weight = self.weigh_message((envelope, status), &arrivals, count)?;
            Some((envelope, status, weight))
        });
        weighed.collect()
    }

    /// Lets the arrivals stand out among `count` messages. Replies belong to the next sentence, and
    /// are not drawn yet where they would be in the way: among several messages, and between peers,
    /// whose arcs they would cross. Nor is a kind that the sentence does not name, in a crowd.
    fn weigh_message(
        self,
        (envelope, status): (&Envelope, FlightStatus),
        arrivals: &[&Envelope],
        count: usize,
    ) -> Option<Weight> {
        let name = envelope.message.name;
        if status == FlightStatus::Lost && !arrivals.is_empty() {
            return Some(Weight::Aside);
        }
        if status != FlightStatus::InFlight || self.picture.options.refusals.contains(&name) {
            return Some(Weight::Main);
        }
        let sender = (self.events.iter()).position(|it| it.sent.contains(envelope));
        if arrivals.is_empty() {
            let is_earlier = sender.is_none() && !self.events.is_empty();
            return Some([Weight::Main, Weight::Earlier][usize::from(is_earlier)]);
        }

        let role = |id| self.play.cluster.role_of(id);
        let position =
            |it: &Envelope| (self.events.iter()).position(|event| event.arrival() == Some(it));
        let is_in_the_way = |request: &&Envelope| {
            let is_reply = request.to == envelope.from && position(request) <= sender;
            let ends = [envelope.to, request.from, request.to];
            match ends.iter().all(|it| role(*it) == role(envelope.from)) {
                true => is_reply || name != request.message.name || count > TANGLE + 1,
                false => {
                    is_reply
                        && (role(request.from) == role(envelope.from)
                            || role(request.from) == role(envelope.to) && count > 2)
                }
            }
        };
        let is_noise = count > FEW
            && arrivals.iter().all(|it| it.message.name != name)
            && !is_named_in(&self.beat.text, self.play, envelope);
        let is_copy = (arrivals.iter())
            .any(|it| (it.from, it.to, it.message.name) == (envelope.from, envelope.to, name));
        if is_noise || arrivals.iter().any(is_in_the_way) {
            None
        } else if count > FEW || is_copy {
            Some(Weight::Aside)
        } else if sender < position(arrivals[0]) {
            Some(Weight::Earlier)
        } else {
            Some(Weight::Main)
        }
    }

    fn is_hidden(self, id: ActorId) -> bool {
        let actor = self.play.actor_id_to_cast_actor(&self.picture.cast, id);
        actor.is_none_or(|it| self.picture.options.hidden_roles.contains(&it.role))
    }

    fn choose_arrivals(self) -> Vec<&'e Envelope> {
        let is_seen = |it: &Envelope| !self.is_hidden(it.from) && !self.is_hidden(it.to);
        let all = (self.events.iter()).filter_map(|it| Some((it, it.arrival()?)));
        if let Some(ruled) = self.ruled {
            let is_own = |it: &Envelope| ruled.arrival() == Some(it) || ruled.sent.contains(it);
            let own = all.clone().map(|(_, it)| it);
            let own: Vec<_> = own.filter(|it| is_seen(it) && is_own(it)).collect();
            if !own.is_empty() {
                return own;
            }
        }

        // An actor that sends of its own accord, long after an arrival, begins something new.
        let last = self.events.iter().rfind(|it| !it.event.outcome.lost);
        let new = last.filter(|it| !it.sent.is_empty() && it.event.outcome.envelope.is_none());
        let since_ms = new.map_or(0, |it| (it.event.time_ms + 1).saturating_sub(TRAVEL_MS));
        let causes = (all.clone()).filter(|it| it.0.event.time_ms >= since_ms && is_seen(it.1));
        let wave = self.last_wave(causes.collect(), u8::from(self.has_subject));
        if !wave.is_empty() || self.world.flying.iter().any(is_seen) {
            return wave;
        }

        // If nothing else is to be seen, the messages of hidden actors are, if the sentence names
        // them or they are refusals. In reverse, a request is chosen over its reply.
        let sentence = self.beat.text.to_lowercase();
        let is_named = |id: ActorId| {
            let role = self.play.rules().role(id).display_name().to_lowercase();
            self.is_hidden(id) && sentence.contains(&role)
        };
        let named = all.rev().filter(|(_, it)| {
            let is_refusal = self.picture.options.refusals.contains(&it.message.name);
            is_named(it.from) || is_named(it.to) || is_refusal && !is_seen(it)
        });
        let mut wave = self.last_wave(named.collect(), 0);
        let kind = wave.last().map(|it| it.message.name);
        wave.retain(|it| Some(it.message.name) == kind);
        wave
    }

    /// Returns the last kind of message among the arrivals that matter most.
    fn last_wave(
        self,
        arrivals: Vec<(&PlayedEvent<'_>, &'e Envelope)>,
        weight_min: u8,
    ) -> Vec<&'e Envelope> {
        let weighed = arrivals.into_iter();
        let weighed: Vec<_> = (weighed.map(|it| (self.weigh_arrival(it), it.1))).collect();
        let heaviest = weighed.iter().max_by_key(|it| it.0);
        let Some(&(most, last)) = heaviest.filter(|it| it.0 >= weight_min) else {
            return Vec::new();
        };

        // A request and its reply are not in each other's way.
        let mut all: Vec<&Envelope> = weighed.iter().map(|it| it.1).collect();
        all.dedup();
        if let [request, reply] = all[..]
            && (request.from, request.to) == (reply.to, reply.from)
            && self.play.cluster.role_of(request.from) != self.play.cluster.role_of(request.to)
        {
            return all;
        }
        let wave = (weighed.iter()).filter(|it| it.0 == most);
        let mut wave: Vec<&Envelope> = wave.map(|it| it.1).collect();
        wave.retain(|it| it.message.name == last.message.name);
        // If everybody tells everybody, one receiver stands for the others.
        if wave.len() > TANGLE && wave.iter().any(|it| it.from != last.from) {
            wave.retain(|it| it.to == last.to);
        }
        wave
    }

    /// An arrival counts most if the sentence names it, then if the beat waits for it or is about
    /// its receiver, and then if its effect can be seen.
    fn weigh_arrival(self, (played, envelope): (&PlayedEvent<'_>, &Envelope)) -> u8 {
        let Rest { picture, play, .. } = self;
        let is_awaited = (self.beat.until.iter())
            .any(|it| matches!(it, Until::Gets(_, it, _) if it.name == envelope.message.name));
        let actor = play.actor_id_to_cast_actor(&picture.cast, envelope.to);
        let source = actor.and_then(|it| picture.palette.sources.get(&it.role));
        let shown = actor.and_then(|it| picture.registers.get(&it));
        let mut shown = shown.into_iter().flatten().enumerate();
        let registers = &play.rules().role(envelope.to).registers;
        let is_visible = shown.any(|(index, it)| {
            (!it.is_hidden || source.is_some_and(|it| it.index == index))
                && (played.changed.iter()).any(|id| registers[*id].name == it.register)
        });
        let is_named = is_named_in(&self.beat.text, play, envelope);
        let is_looked_at = self.beat.look.contains(&envelope.to);
        let reasons = [is_named, is_awaited, is_looked_at, is_visible].into_iter();
        reasons.fold(0, |weight, holds| 2 * weight + u8::from(holds))
    }
}
