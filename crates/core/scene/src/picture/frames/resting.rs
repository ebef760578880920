//! Chooses the messages that a picture shows at the end of a sentence, unless its author has. All
//! of them together would hide what has come of them. Only a story without a protocol shows all,
//! because its author has listed each one.
//!
//! The choice has three steps. First come the arrivals that the sentence is about, usually one
//! wave: messages of one kind that are equally relevant. Lost and pending messages are added.
//! Finally, each message gets a weight, or is left out if it would distract from the arrivals.

use crate::Picture;
use crate::appearance::flight::{FlightStatus, Weight};
use crate::cast::{Actor, RoleIndex};
use crate::labels::message_label;
use crate::picture::frames::beats::PlayedEvent;
use crate::play::Play;
use simulation::fault::Fault;
use simulation::timeline::TRAVEL_MS;
use simulation::world::{Envelope, Step, World};
use std::collections::BTreeSet;
use story::{Beat, Until};

/// The most arrows between several senders and several receivers that can be followed.
const TANGLED_ARROWS_MAX: usize = 4;
/// The most messages that all have labels although the sentence is not about them.
const LABELLED_MESSAGES_MAX: usize = 3;
/// The fewest letters that the name of a message needs to be looked for in a sentence.
const NAME_LETTERS_MIN: usize = 4;
/// The most letters after a name that count as an ending: "accepts" is "accept", "acceptor" is not.
const ENDING_LETTERS_MAX: usize = 1;

/// A message at the end of a sentence.
pub(crate) struct RestingMessage<'e> {
    /// The message with its sender and receiver.
    pub envelope: &'e Envelope,
    /// What has become of it.
    pub status: FlightStatus,
    /// How much it has to do with the sentence.
    pub weight: Weight,
}

impl<'e> RestingMessage<'e> {
    /// Creates a message with the full weight.
    pub(super) fn new(envelope: &'e Envelope, status: FlightStatus) -> RestingMessage<'e> {
        RestingMessage {
            envelope,
            status,
            weight: Weight::Main,
        }
    }
}

/// The state of a story at the end of a sentence.
#[derive(Clone, Copy)]
pub(super) struct BeatEnd<'e> {
    pub picture: &'e Picture,
    pub play: &'e Play,
    pub beat: &'e Beat,
    /// Its events. A sentence without any comments on those of the one before.
    pub events: &'e [PlayedEvent<'e>],
    /// The event whose rule is beside the picture.
    pub rule_event: Option<&'e PlayedEvent<'e>>,
    pub world: &'e World,
    /// Whether the sentence is about certain actors.
    pub has_subject: bool,
}

/// Lists the messages of a world that have not been handled.
pub(crate) fn list_pending(world: &World) -> Vec<RestingMessage<'_>> {
    let mut messages = Vec::new();
    for envelope in world.actors.iter().flat_map(|actor| &actor.inbox) {
        messages.push(RestingMessage::new(envelope, FlightStatus::Waiting));
    }
    for envelope in &world.flying {
        let status = FlightStatus::on_its_way(envelope);
        messages.push(RestingMessage::new(envelope, status));
    }
    messages
}

/// Returns whether a sentence has the name of a message as a word, or the first word of its label.
pub(super) fn is_named_in(sentence: &str, play: &Play, envelope: &Envelope) -> bool {
    let name = &play.program().messages[envelope.message.name];
    let label = message_label(play.program(), play.cluster(), envelope);
    let sentence = sentence.to_lowercase();
    has_first_word_of(&sentence, name) || has_first_word_of(&sentence, &label)
}

/// A message, and the event in which it has arrived.
#[derive(Clone, Copy)]
struct PlayedArrival<'e> {
    played: &'e PlayedEvent<'e>,
    envelope: &'e Envelope,
}

/// How much an arrival has to do with a sentence. Each field outweighs all those below it.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct ArrivalRelevance {
    /// The sentence names the message.
    is_named: bool,
    /// The beat waits for such a message.
    is_awaited: bool,
    /// The beat is about its receiver.
    is_looked_at: bool,
    has_visible_effect: bool,
}

impl<'e> BeatEnd<'e> {
    /// Returns the messages that have travelled or are still pending, in the order of sending.
    pub fn list_all_messages(self) -> Vec<RestingMessage<'e>> {
        let mut messages = list_pending(self.world);
        for message in &mut messages {
            let mut sent = self.events.iter().flat_map(|played| &played.sent);
            if !sent.any(|envelope| envelope.id == message.envelope.id) {
                message.weight = Weight::Earlier;
            }
        }

        for PlayedEvent { event, .. } in self.events.iter().rev() {
            let status = if event.outcome.lost {
                FlightStatus::Lost
            } else {
                FlightStatus::Arrived
            };
            let envelope = event.outcome.envelope.as_ref();
            messages.extend(envelope.map(|envelope| RestingMessage::new(envelope, status)));
        }

        // The sort is stable, so each message keeps its latest status.
        messages.sort_by_key(|message| message.envelope.id);
        messages.dedup_by_key(|message| message.envelope.id);
        messages
    }

    /// Returns the messages to show, in the order of sending.
    pub fn choose_messages(self) -> Vec<RestingMessage<'e>> {
        let arrivals = self.choose_arrivals();

        let mut messages = list_pending(self.world);
        if !self.events.is_empty() {
            // A message on its way to the edge of the picture says little.
            messages
                .retain(|message| !self.is_hidden(self.play.roster().receiver(message.envelope)));
        }
        self.add_arrived_and_lost(&arrivals, &mut messages);
        messages.sort_by_key(|message| message.envelope.id);

        let n_messages = messages.len();
        let mut shown = Vec::new();
        for message in messages {
            if let Some(weight) = self.weigh_message(&message, &arrivals, n_messages) {
                shown.push(RestingMessage { weight, ..message });
            }
        }
        shown
    }

    /// Returns the arrivals that the sentence is about.
    fn choose_arrivals(self) -> Vec<&'e Envelope> {
        let of_rule = self.arrivals_of_shown_rule();
        if !of_rule.is_empty() {
            return of_rule;
        }

        let since_ms = self.start_of_last_exchange_ms();
        let recent = self
            .arrivals()
            .filter(|arrival| arrival.played.event.time_ms >= since_ms)
            .filter(|arrival| self.shows_both_ends(arrival.envelope));
        // A sentence about certain actors only shows arrivals that are relevant in some way.
        let relevance_min = ArrivalRelevance {
            has_visible_effect: self.has_subject,
            ..ArrivalRelevance::default()
        };
        let wave = self.last_wave(recent, relevance_min);

        let mut flying = self.world.flying.iter();
        if !wave.is_empty() || flying.any(|envelope| self.shows_both_ends(envelope)) {
            return wave;
        }
        self.arrivals_with_hidden_end()
    }

    /// Returns the arrivals that the rule beside the picture has handled or sent.
    fn arrivals_of_shown_rule(self) -> Vec<&'e Envelope> {
        let Some(played) = self.rule_event else {
            return Vec::new();
        };
        self.arrivals()
            .map(|arrival| arrival.envelope)
            .filter(|envelope| self.shows_both_ends(envelope))
            .filter(|&envelope| {
                played.arrival() == Some(envelope) || played.sent.contains(envelope)
            })
            .collect()
    }

    /// Returns the time from which arrivals count. An actor that sends of its own accord, long
    /// after an arrival, begins something new.
    fn start_of_last_exchange_ms(self) -> u32 {
        let last = self
            .events
            .iter()
            .rfind(|played| !played.event.outcome.lost);
        match last {
            Some(last) if !last.sent.is_empty() && last.event.outcome.envelope.is_none() => {
                (last.event.time_ms + 1).saturating_sub(TRAVEL_MS)
            }
            _ => 0,
        }
    }

    /// Returns messages from or to hidden actors, for a picture that has no others to show. They
    /// have to be refusals, unless the sentence names the hidden role.
    fn arrivals_with_hidden_end(self) -> Vec<&'e Envelope> {
        let sentence = self.beat.text.to_lowercase();
        let roster = self.play.roster();
        let is_hidden_but_named = |actor| {
            let role = self.play.rules().role(roster.id(actor));
            self.is_hidden(actor) && sentence.contains(&role.display_name().to_lowercase())
        };
        let candidates = self.arrivals().filter(|PlayedArrival { envelope, .. }| {
            is_hidden_but_named(roster.sender(envelope))
                || is_hidden_but_named(roster.receiver(envelope))
                || (self.is_refusal(envelope) && !self.shows_both_ends(envelope))
        });

        // In reverse, a request is chosen over its reply.
        let mut wave = self.last_wave(candidates.rev(), ArrivalRelevance::default());
        if let Some(&last) = wave.last() {
            wave.retain(|envelope| envelope.message.name == last.message.name);
        }
        wave
    }

    /// Returns the last kind of message among the most relevant arrivals, or nothing if even
    /// those are below `relevance_min`.
    fn last_wave(
        self,
        arrivals: impl Iterator<Item = PlayedArrival<'e>>,
        relevance_min: ArrivalRelevance,
    ) -> Vec<&'e Envelope> {
        let mut all = Vec::new();
        let mut wave = Vec::new();
        let mut highest = relevance_min;
        for arrival in arrivals {
            all.push(arrival.envelope);

            let relevance = self.relevance(arrival);
            if relevance > highest {
                highest = relevance;
                wave.clear();
            }
            if relevance == highest {
                wave.push(arrival.envelope);
            }
        }
        let Some(&last) = wave.last() else {
            return Vec::new();
        };

        // A request and its reply are not in each other's way.
        all.dedup();
        if let [request, reply] = all[..]
            && request.from == reply.to
            && request.to == reply.from
            && self.sending_role(request) != self.receiving_role(request)
        {
            return all;
        }

        wave.retain(|envelope| envelope.message.name == last.message.name);

        // If everybody tells everybody, one receiver stands for the others.
        let has_several_senders = wave.iter().any(|envelope| envelope.from != last.from);
        if wave.len() > TANGLED_ARROWS_MAX && has_several_senders {
            wave.retain(|envelope| envelope.to == last.to);
        }
        wave
    }

    fn relevance(self, arrival: PlayedArrival<'_>) -> ArrivalRelevance {
        let envelope = arrival.envelope;
        let is_awaited = self.beat.until.iter().any(|until| match until {
            Until::Gets(_, pattern, _) => pattern.name == envelope.message.name,
            _ => false,
        });
        ArrivalRelevance {
            is_named: is_named_in(&self.beat.text, self.play, envelope),
            is_awaited,
            is_looked_at: self.beat.look.contains(&envelope.to),
            has_visible_effect: self.has_visible_effect(arrival),
        }
    }

    /// Returns whether an arrival has changed a register that is written out or fills a shape.
    fn has_visible_effect(self, arrival: PlayedArrival<'_>) -> bool {
        let BeatEnd { picture, play, .. } = self;
        let actor = play.roster().receiver(arrival.envelope);
        let displayed = picture.registers(actor);

        let fill_source = picture.palette().sources.get(&actor.role);
        let registers = &play.rules().role(arrival.envelope.to).registers;
        displayed.iter().enumerate().any(|(index, display)| {
            let fills_shape = fill_source.is_some_and(|source| source.index == index);
            let is_visible = !display.is_hidden || fills_shape;
            let mut changed = arrival.played.changed.iter();
            is_visible && changed.any(|id| registers[*id].name == display.register)
        })
    }

    /// Adds the chosen arrivals to `messages`, and the losses that go with them.
    fn add_arrived_and_lost(self, arrivals: &[&Envelope], messages: &mut Vec<RestingMessage<'e>>) {
        let last_arrival = self.events.iter().rev().find_map(PlayedEvent::arrival);
        let main_arrival = arrivals.first().copied().or(last_arrival);
        let main_kind = main_arrival.map(|envelope| envelope.message.name);

        let mut used_routes = BTreeSet::new();
        for PlayedEvent { event, .. } in self.events.iter().rev() {
            let Some(envelope) = &event.outcome.envelope else {
                continue;
            };

            let status = if event.outcome.lost {
                FlightStatus::Lost
            } else {
                FlightStatus::Arrived
            };
            let is_shown = if status == FlightStatus::Lost {
                // A loss makes way for arrivals of another kind, unless somebody has caused it.
                let is_dropped = matches!(event.step, Step::MessageFault(Fault::Drop, _));
                let is_main_kind = main_kind.is_none_or(|kind| kind == envelope.message.name);
                is_main_kind || (is_dropped && arrivals.is_empty())
            } else {
                arrivals.contains(&envelope)
            };

            // One message that has ended on a route is enough. `same_wire.rs` may add others.
            let is_new = messages
                .iter()
                .all(|known| known.envelope.id != envelope.id);
            if is_shown && is_new && used_routes.insert((envelope.from, envelope.to)) {
                messages.push(RestingMessage::new(envelope, status));
            }
        }
    }

    /// Returns the weight with which a message lets the arrivals stand out among `n_messages`, or
    /// `None` if it is not drawn.
    fn weigh_message(
        self,
        message: &RestingMessage<'_>,
        arrivals: &[&Envelope],
        n_messages: usize,
    ) -> Option<Weight> {
        let envelope = message.envelope;
        if message.status == FlightStatus::Lost && !arrivals.is_empty() {
            return Some(Weight::Aside);
        }
        if message.status != FlightStatus::InFlight || self.is_refusal(envelope) {
            return Some(Weight::Main);
        }

        // `None` means before this sentence, and is less than any index.
        let sent_at = self
            .events
            .iter()
            .position(|played| played.sent.contains(envelope));
        let Some(first_arrival) = arrivals.first() else {
            let is_earlier = sent_at.is_none() && !self.events.is_empty();
            return Some(if is_earlier {
                Weight::Earlier
            } else {
                Weight::Main
            });
        };

        // In a crowd, another kind of message is only drawn if the sentence names it.
        let kind = envelope.message.name;
        let is_crowded = n_messages > LABELLED_MESSAGES_MAX;
        let is_other_kind = arrivals.iter().all(|arrival| arrival.message.name != kind);
        if is_crowded && is_other_kind && !is_named_in(&self.beat.text, self.play, envelope) {
            return None;
        }
        if arrivals
            .iter()
            .any(|arrival| self.is_in_the_way(envelope, sent_at, arrival, n_messages))
        {
            return None;
        }

        let repeats_arrival = arrivals.iter().any(|arrival| {
            arrival.from == envelope.from
                && arrival.to == envelope.to
                && arrival.message.name == kind
        });
        if is_crowded || repeats_arrival {
            Some(Weight::Aside)
        } else if sent_at < self.index_of_arrival(first_arrival) {
            Some(Weight::Earlier)
        } else {
            Some(Weight::Main)
        }
    }

    /// Returns whether a message in flight, which the event with the index `sent_at` has sent,
    /// would obscure an arrival. Replies belong to the next sentence, so they are not drawn yet
    /// among several messages, nor between peers, whose arcs they would cross.
    fn is_in_the_way(
        self,
        flying: &Envelope,
        sent_at: Option<usize>,
        arrival: &Envelope,
        n_messages: usize,
    ) -> bool {
        let is_reply = arrival.to == flying.from && self.index_of_arrival(arrival) <= sent_at;

        let follows_peer = self.sending_role(arrival) == self.sending_role(flying);
        let goes_back = self.sending_role(arrival) == self.receiving_role(flying);
        let came_from_peer = self.sending_role(arrival) == self.receiving_role(arrival);
        let are_all_peers = follows_peer && goes_back && came_from_peer;
        if are_all_peers {
            let is_other_kind = flying.message.name != arrival.message.name;
            return is_reply || is_other_kind || n_messages > TANGLED_ARROWS_MAX + 1;
        }

        let has_other_messages = n_messages > 2;
        is_reply && (follows_peer || (goes_back && has_other_messages))
    }

    fn arrivals(self) -> impl DoubleEndedIterator<Item = PlayedArrival<'e>> {
        self.events.iter().filter_map(|played| {
            let envelope = played.arrival()?;
            Some(PlayedArrival { played, envelope })
        })
    }

    fn index_of_arrival(self, envelope: &Envelope) -> Option<usize> {
        self.events
            .iter()
            .position(|played| played.arrival() == Some(envelope))
    }

    fn sending_role(self, envelope: &Envelope) -> RoleIndex {
        self.play.roster().sender(envelope).role
    }

    fn receiving_role(self, envelope: &Envelope) -> RoleIndex {
        self.play.roster().receiver(envelope).role
    }

    fn is_refusal(self, envelope: &Envelope) -> bool {
        self.picture
            .options()
            .refusals
            .contains(&envelope.message.name)
    }

    fn shows_both_ends(self, envelope: &Envelope) -> bool {
        let roster = self.play.roster();
        !self.is_hidden(roster.sender(envelope)) && !self.is_hidden(roster.receiver(envelope))
    }

    fn is_hidden(self, actor: Actor) -> bool {
        self.picture.hides_role(actor.role)
    }
}

/// Returns whether a sentence in lower case has the first word of `text`, perhaps with an ending.
fn has_first_word_of(sentence: &str, text: &str) -> bool {
    let is_separator = |character: char| !character.is_alphabetic();
    let name = text.split(is_separator).next().unwrap_or("").to_lowercase();
    if name.chars().count() < NAME_LETTERS_MIN {
        return false;
    }

    sentence
        .split(is_separator)
        .filter_map(|word| word.strip_prefix(&name))
        .any(|ending| ending.chars().count() <= ENDING_LETTERS_MAX)
}
