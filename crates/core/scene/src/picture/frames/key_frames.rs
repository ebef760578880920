//! Turns a story into key frames: one picture at rest for each of its sentences.
//!
//! A story is a list of *beats*, each a sentence with the events that happen while it is shown. A
//! handout cannot animate those events, and a slide stands still once they are over. The state of
//! the actors alone would not explain the sentence, because a message that has arrived is no longer
//! part of that state. So a [`KeyFrame`] adds to a snapshot what has led to it: the messages that
//! matter, the values that were replaced, and the actors to look at.
//!
//! # Example
//!
//! A client pays into a bank. None of the three sentences points at an actor:
//!
//! ```text
//! sentence                events        flights              subjects    replaced
//! "A deposit is sent."    it is sent    deposit, in flight   none        none
//! "It arrives."           5 becomes 8   deposit, arrived     the bank    "5"
//! "The money is safe."    none          deposit, arrived     the bank    "5"
//! ```
//!
//! The bank is the subject of the second frame because its balance has changed. Nothing happens in
//! the third beat, so its sentence is taken as a comment on the second, whose events stay in view.
//!
//! # Invariants
//!
//! - There is exactly one frame for each beat, in the order of the story.
//! - Each picture is a snapshot of the opening picture, so one layout fits them all.
//! - The subjects of a frame are among its involved actors, which are sorted and distinct.
//!
//! # Where to read on
//!
//! Start at [`build_key_frames`]. `resting.rs` chooses the messages, and [`super::overlay`]
//! finds what is drawn across several actors. The package `draw` then positions each frame.

use crate::appearance::flight::{Flight, FlightStatus, Origin, Weight};
use crate::cast::Actor;
use crate::diagram::DiagramKind;
use crate::labels::message_label;
use crate::picture::colours::equality::EMPTY_VALUES;
use crate::picture::frames::beats::{PlayedEvent, find_subject, play_events};
use crate::picture::frames::changed_entry::find_changed_entry;
use crate::picture::frames::named_values::find_named_values;
use crate::picture::frames::numbering::number_flights;
use crate::picture::frames::outlines::keep_for_sentence;
use crate::picture::frames::overlay::{Overlay, OverlayFinder};
use crate::picture::frames::reason::{find_reason, may_need_reason};
use crate::picture::frames::resting::{BeatEnd, RestingMessage};
use crate::picture::frames::same_wire::complete_wires;
use crate::play::Play;
use crate::{Picture, ValueForm, View};
use protocol::format::replace_none_with_dash;
use simulation::timeline::Event;
use simulation::world::{Envelope, World};

/// If a beat changes more actors than this, none of them stands out as its subject.
const CHANGED_SUBJECTS_MAX: usize = 3;

/// The most messages in a picture at rest. More could not be told apart.
const FLIGHTS_MAX: usize = 40;

/// A beat of a run as a picture.
#[derive(Clone, Debug)]
pub struct KeyFrame {
    /// The actors at the end of the beat.
    pub picture: Picture,
    /// The messages that are shown, in the order in which they were sent.
    pub flights: Vec<Flight>,
    /// The actors that its sentence is about.
    pub subjects: Vec<Actor>,
    /// The subjects, and all other actors that take part in the beat. The rest are dimmed.
    pub involved: Vec<Actor>,
    /// The time at which its events began, or `None` if they began at the opening.
    pub since_ms: Option<u32>,
    /// The values that the beat has replaced.
    pub replaced: Vec<ReplacedValue>,
    /// The other values that its sentence names, each by its index in [`Picture::registers`].
    pub named: Vec<(Actor, usize)>,
    /// What is drawn across its actors.
    pub overlay: Overlay,
}

/// The earlier value of a register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplacedValue {
    /// The actor that has the register.
    pub actor: Actor,
    /// The index of the register in [`Picture::registers`].
    pub index: usize,
    /// The earlier text. It is empty if that would tell readers nothing.
    pub text: String,
}

/// Returns a key frame for each beat of the story.
pub fn build_key_frames(picture: &Picture, play: &Play) -> Vec<KeyFrame> {
    let mut replay = KeyFrameReplay {
        picture,
        play,
        overlays: OverlayFinder::new(picture, play),
        world: play.opening().world().clone(),
        events: Vec::new(),
        beat_of_events: 0,
    };

    let mut frames = Vec::new();
    for index in 0..play.story().beats.len() {
        replay.play_beat(index);
        frames.push(replay.build_frame(index, &frames));
    }
    frames
}

impl KeyFrame {
    /// Returns a moment that no sentence is about.
    pub(crate) fn without_sentence(
        picture: Picture,
        flights: Vec<Flight>,
        overlay: Overlay,
    ) -> KeyFrame {
        KeyFrame {
            picture,
            flights,
            subjects: Vec::new(),
            involved: Vec::new(),
            replaced: Vec::new(),
            named: Vec::new(),
            since_ms: None,
            overlay,
        }
    }

    /// Lists the named values as the players know them: by the id of their actor, and by their
    /// position among its visible registers.
    pub fn list_named_slots(&self, play: &Play) -> Vec<(u8, usize)> {
        let slots = self.named.iter().filter_map(|&(actor, index)| {
            let mut visible = self.picture.visible_registers(actor);
            let slot = visible.position(|(other, _)| other == index)?;
            Some((play.roster().position(actor), slot))
        });
        slots.collect()
    }

    /// Completes `involved`, which starts with the actors whose values have changed, and removes
    /// the outlines that would distract from these actors.
    fn add_involved(&mut self) {
        for flight in &self.flights {
            if flight.weight == Weight::Main && flight.status != FlightStatus::Lost {
                self.involved.extend([flight.from, flight.to]);
            }
        }
        for callout in &self.overlay.callouts {
            self.involved.extend(&callout.actors);
        }
        self.involved.extend(&self.subjects);
        self.involved.sort_unstable();
        self.involved.dedup();

        let is_bystander =
            |actor: Actor| !self.involved.contains(&actor) && !self.picture.hides_role(actor.role);
        let has_bystander = self.picture.cast().actors().any(is_bystander);
        if has_bystander && !self.subjects.is_empty() {
            keep_for_sentence(&mut self.overlay.outlines, &self.involved);
        }
    }
}

/// Returns the end of the story without any messages, if the scene has a story.
pub(crate) fn build_final_frame(picture: &Picture, play: &Play) -> Option<KeyFrame> {
    let end_ms = *play.story().schedule.beat_ends_ms.last()?;

    let world = play.world_after_story();
    let snapshot = picture.snapshot(play, &world, end_ms);
    let overlay = OverlayFinder::new(picture, play).find(&snapshot, &world, end_ms);
    Some(KeyFrame::without_sentence(snapshot, Vec::new(), overlay))
}

/// Returns the actors that the sentence of a beat is about: those that it names, or else the few
/// whose values differ between the pictures before and after it.
pub(crate) fn subjects_of_beat(
    play: &Play,
    beat_index: usize,
    before: &Picture,
    after: &Picture,
) -> Vec<Actor> {
    let named = play.roster().subjects(&play.story().beats[beat_index]);
    if !named.is_empty() {
        return named;
    }

    let changed = list_changed(before, after);
    if changed.len() > CHANGED_SUBJECTS_MAX {
        return Vec::new();
    }
    changed
}

/// Converts messages to flights, as far as the picture can show them.
pub(super) fn messages_to_flights(
    picture: &Picture,
    play: &Play,
    messages: Vec<RestingMessage<'_>>,
) -> Vec<Flight> {
    let flights = messages.into_iter().filter_map(|message| {
        let mut flight = envelope_to_flight(picture, play, message.envelope, message.status)?;
        flight.weight = message.weight;
        Some(flight)
    });
    flights.take(FLIGHTS_MAX).collect()
}

/// Returns all messages that are in flight in a world, as the picture shows them.
pub(crate) fn list_flying(picture: &Picture, play: &Play, world: &World) -> Vec<Flight> {
    world
        .flying
        .iter()
        .filter_map(|envelope| envelope_to_flight(picture, play, envelope, FlightStatus::InFlight))
        .collect()
}

/// Returns a message as a picture shows it, unless the picture hides all messages, or both
/// the sender and the receiver.
pub fn envelope_to_flight(
    picture: &Picture,
    play: &Play,
    envelope: &Envelope,
    status: FlightStatus,
) -> Option<Flight> {
    if let Some(diagram) = picture.diagram()
        && !diagram.shows_messages()
    {
        return None;
    }

    let from = play.roster().sender(envelope);
    let to = play.roster().receiver(envelope);
    if picture.hides_role(from.role) && picture.hides_role(to.role) {
        return None;
    }

    let label = message_label(play.program(), play.cluster(), envelope);
    Some(Flight {
        weight: Weight::Main,
        origin: Some(Origin {
            id: envelope.id,
            name: envelope.message.name,
            nth: envelope.nth,
        }),
        from,
        to,
        is_refusal: picture.options().refusals.contains(&envelope.message.name),
        fill: picture.palette().fill_of_message(play, envelope, &label),
        label,
        status,
    })
}

/// A story that is replayed beat by beat.
struct KeyFrameReplay<'a> {
    /// The picture on which the scene opens.
    picture: &'a Picture,
    play: &'a Play,
    overlays: OverlayFinder<'a>,
    world: World,
    /// The events that the current sentence is about.
    events: Vec<PlayedEvent<'a>>,
    /// The index of the beat in which they have happened.
    beat_of_events: usize,
}

impl KeyFrameReplay<'_> {
    /// Advances to the end of the beat with this index.
    fn play_beat(&mut self, index: usize) {
        let KeyFrameReplay { picture, play, .. } = *self;
        let beat = &play.story().beats[index];
        let opens_rule = play.controls().opens_rule;
        // A trace records how a rule ran. Only the rule view and the reason for a refusal read it.
        let needs_trace = |event: &Event| opens_rule || may_need_reason(picture, play, beat, event);
        let events = play_events(play, index, &mut self.world, needs_trace);

        // A sentence in which nothing happens comments on the events of the one before.
        if events.is_empty() && keeps_earlier_messages(picture) {
            return;
        }
        self.events = events;
        self.beat_of_events = index;
    }

    /// Builds the frame of the beat that has just been played, given those of the earlier beats.
    fn build_frame(&self, index: usize, earlier: &[KeyFrame]) -> KeyFrame {
        let KeyFrameReplay { picture, play, .. } = *self;
        let beat = &play.story().beats[index];
        let ends_ms = &play.story().schedule.beat_ends_ms;

        // Compare with the picture before the events in view, which may be several beats ago.
        let previous_beat = self.beat_of_events.checked_sub(1);
        let before = previous_beat.map_or(picture, |previous| &earlier[previous].picture);
        let after = picture.snapshot_with_history(play, &self.world, ends_ms[index]);
        let changed = list_changed(before, &after);

        let subject = find_subject(play, index, &self.events);
        let beat_end = BeatEnd {
            picture,
            play,
            beat,
            events: &self.events,
            rule_event: if play.controls().opens_rule {
                subject
            } else {
                None
            },
            world: &self.world,
            has_subject: !beat.look.is_empty() || !changed.is_empty(),
        };

        let mut overlay = self.overlays.find(&after, &self.world, ends_ms[index]);
        // Callouts count the sentences from 1, because 0 stands for the opening.
        overlay.callouts = picture.options().callouts.after(index + 1).to_vec();
        for callout in &mut overlay.callouts {
            callout.entry = callout
                .entry
                .or_else(|| find_changed_entry(callout, before, &after));
        }
        if self.beat_of_events == index && self.can_show_reason(&overlay) {
            overlay.reason = find_reason(picture, play, beat, &self.events, subject);
        }

        let mut frame = KeyFrame {
            overlay,
            flights: choose_flights(beat_end, index),
            subjects: subjects_of_beat(play, index, before, &after),
            involved: changed,
            replaced: find_replaced_values(before, &after),
            named: Vec::new(),
            since_ms: previous_beat.map(|previous| ends_ms[previous]),
            picture: after,
        };
        frame.add_involved();
        frame.named = find_named_values(&beat.text, &frame.involved, before, &frame.picture);
        frame
    }

    /// Whether the frame may show the comparison for which an actor has refused a message. The
    /// author's callouts replace that explanation, unless the slide also shows the rule.
    fn can_show_reason(&self, overlay: &Overlay) -> bool {
        self.picture.view() == View::Shapes
            && self.picture.sequence_diagram().is_none()
            && (overlay.callouts.is_empty() || self.play.controls().opens_rule)
    }
}

/// Returns whether messages stay in the picture during a sentence without events. Outlines and
/// rings already show what has come of them.
fn keeps_earlier_messages(picture: &Picture) -> bool {
    let kind = picture.diagram().map(|diagram| &*diagram.kind);
    picture.options().outlines.is_empty() && !matches!(kind, Some(DiagramKind::Ring(_)))
}

/// Returns the messages at the end of the beat with this index: those that the author has listed,
/// or else the most relevant ones. A sequence diagram draws its own arrows, so it gets none.
fn choose_flights(beat_end: BeatEnd<'_>, index: usize) -> Vec<Flight> {
    let BeatEnd { picture, play, .. } = beat_end;
    if picture.sequence_diagram().is_some() {
        return Vec::new();
    }

    let messages = match picture.options().arrows.get(&index) {
        Some(arrows) => {
            let listed = arrows
                .iter()
                .map(|(envelope, status)| RestingMessage::new(envelope, *status));
            complete_wires(beat_end, listed.collect())
        }
        None if play.is_scripted() => beat_end.list_all_messages(),
        None => complete_wires(beat_end, beat_end.choose_messages()),
    };
    let mut flights = messages_to_flights(picture, play, messages);
    if play.is_scripted() {
        number_flights(&mut flights, beat_end.events);
    }
    flights
}

/// Returns the actors whose values differ between two pictures.
fn list_changed(before: &Picture, after: &Picture) -> Vec<Actor> {
    let changed = after.cast().actors().filter(|&actor| {
        let old = before.visible_registers(actor);
        old.ne(after.visible_registers(actor))
            || before.check_mark_register(actor) != after.check_mark_register(actor)
    });
    changed.collect()
}

/// Returns the values of one picture that differ in the next.
pub(super) fn find_replaced_values(before: &Picture, after: &Picture) -> Vec<ReplacedValue> {
    let mut replaced = Vec::new();
    for actor in after.cast().actors() {
        let old_registers = before.visible_registers(actor);
        let new_registers = after.visible_registers(actor);
        for ((index, old), (_, new)) in old_registers.zip(new_registers) {
            if old.value == new.value {
                continue;
            }

            let text = replace_none_with_dash(&old.value);
            let is_empty =
                text.split(", ").all(|entry| EMPTY_VALUES.contains(&entry)) || old.raw == "none";
            // A set usually grows by one member, so its earlier value would tell readers nothing.
            let is_telling = matches!(old.form, ValueForm::Text(_)) && !is_empty && !old.is_set;
            let text = if is_telling { text } else { String::new() };
            replaced.push(ReplacedValue { actor, index, text });
        }
    }
    replaced
}
