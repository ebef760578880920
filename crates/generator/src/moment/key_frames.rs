//! Turns the beats of a scene into key frames: the picture at the end of each sentence, and
//! the messages that it is about.

use crate::moment::beats::{find_subject, play_events};
use crate::moment::equality::EMPTY_VALUES;
use crate::moment::outlines::keep_for_sentence;
use crate::moment::overlay::{Overlay, OverlayFinder, find_partition};
use crate::moment::reason::{find_reason, may_need_reason};
use crate::moment::resting::{Rest, RestingMessage};
use crate::protocol::format::replace_none_with_dash;
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::picture::flight::{Flight, FlightStatus, Origin, Weight};
use crate::scene::picture::labels;
use crate::scene::picture::labels::message_label;
use crate::scene::picture::sequence_diagram::SequenceDiagram;
use crate::scene::picture::still::StillPicture;
use crate::scene::play::Play;
use crate::scene::{Picture, Scene, ValueForm, View};
use crate::simulation::timeline::Event;
use crate::simulation::world::{Envelope, World};
use std::collections::{BTreeMap, BTreeSet};

/// The most actors that a sentence is taken to be about because it has changed them.
const CHANGED_SUBJECTS_MAX: usize = 3;

/// The most messages in a picture at rest. More could not be told apart.
const FLIGHTS_MAX: usize = 40;

/// A beat of a run as a picture.
#[derive(Debug)]
pub struct KeyFrame {
    /// The actors at the end of the beat.
    pub picture: Picture,
    /// The messages that are shown, in the order in which they were sent.
    pub flights: Vec<Flight>,
    /// The actors that its sentence is about.
    pub subjects: Vec<Actor>,
    /// These, and all others that take part. The rest recede.
    pub involved: Vec<Actor>,
    /// The time at which the events began that it shows, unless that is the opening.
    pub since_ms: Option<u32>,
    /// The values that the beat has replaced.
    pub replaced: Vec<ReplacedValue>,
    /// What is drawn across its actors.
    pub overlay: Overlay,
}

/// The earlier value of a register.
#[derive(Debug)]
pub struct ReplacedValue {
    /// Whose it is.
    pub actor: Actor,
    /// The index of the register in [`Picture::registers`].
    pub index: usize,
    /// Its text.
    pub text: String,
}

/// Returns a key frame for each beat of the story.
pub fn build_key_frames(picture: &Picture, play: &Play) -> Vec<KeyFrame> {
    build_first_key_frames(picture, play, usize::MAX)
}

/// Returns at most `n_frames` of them.
pub fn build_first_key_frames(picture: &Picture, play: &Play, n_frames: usize) -> Vec<KeyFrame> {
    let mut world = play.opening.clone();
    let mut frames: Vec<KeyFrame> = Vec::new();
    let overlays = OverlayFinder::new(picture, play);
    // Outlines and rings already show what has come of earlier messages.
    let is_ring = (picture.diagram.iter()).any(|it| matches!(*it.kind, DiagramKind::Ring(_)));
    let keeps_traces = picture.options.outlines.is_empty() && !is_ring;
    // A sentence in which nothing happens comments on the events of the one before.
    let (mut events, mut first) = (Vec::new(), 0);

    for (index, beat) in play.story.beats.iter().enumerate().take(n_frames) {
        let ends_ms = &play.story.schedule.beat_ends_ms;
        let opens_rule = play.controls.opens_rule;
        let needs_trace = |it: &Event| opens_rule || may_need_reason(picture, play, beat, it);
        let own = play_events(play, index, &mut world, needs_trace);
        if !own.is_empty() || !keeps_traces {
            (events, first) = (own, index);
        }
        let now = ends_ms[index];
        let history = picture.sequence_diagram.clone();
        let snapshot = Picture {
            sequence_diagram: history.map(|it| SequenceDiagram { now, ..it }),
            ..take_snapshot(picture, play, &world, now)
        };
        let before = first.checked_sub(1);
        let pictures = [before.map_or(picture, |it| &frames[it].picture), &snapshot];
        let changed = list_changed(pictures);
        let subject = find_subject(play, index, &events);
        let rest = Rest {
            picture,
            play,
            beat,
            events: &events,
            ruled: subject.filter(|_| opens_rule),
            world: &world,
            has_subject: !beat.look.is_empty() || !changed.is_empty(),
        };

        let callouts = picture.options.callouts.after(index + 1).to_vec();
        // An author's own words take the place of a comparison, unless the rule is shown, too.
        let has_reason = first == index && (callouts.is_empty() || opens_rule);
        let has_reason =
            has_reason && picture.view == View::Shapes && picture.sequence_diagram.is_none();
        let reason = has_reason.then(|| find_reason((picture, play), beat, &events, subject));
        let mut frame = KeyFrame {
            overlay: Overlay {
                callouts,
                reason: reason.flatten(),
                ..overlays.find(&snapshot, &world, now)
            },
            flights: choose_flights(rest, index),
            subjects: subjects_of_beat(play, index, pictures),
            involved: changed,
            replaced: find_replaced_values(pictures),
            since_ms: before.map(|it| ends_ms[it]),
            picture: snapshot,
        };
        frame.add_involved();
        frames.push(frame);
    }
    frames
}

impl KeyFrame {
    /// Returns a moment that no sentence is about.
    pub fn without_sentence(picture: Picture, flights: Vec<Flight>, overlay: Overlay) -> KeyFrame {
        KeyFrame {
            picture,
            flights,
            subjects: Vec::new(),
            involved: Vec::new(),
            replaced: Vec::new(),
            since_ms: None,
            overlay,
        }
    }

    /// Adds all who take part in the sentence, and leaves only their outlines.
    fn add_involved(&mut self) {
        let flights = self.flights.iter();
        let main =
            flights.filter(|it| it.weight == Weight::Main && it.status != FlightStatus::Lost);
        let called_out = self.overlay.callouts.iter().flat_map(|it| &it.actors);
        self.involved.extend(main.flat_map(|it| [it.from, it.to]));
        self.involved.extend(self.subjects.iter().chain(called_out));
        self.involved.sort_unstable();
        self.involved.dedup();

        let hidden = &self.picture.options.hidden_roles;
        let mut actors = self.picture.cast.actors();
        let has_bystander =
            actors.any(|it| !self.involved.contains(&it) && !hidden.contains(&it.role));
        if has_bystander && !self.subjects.is_empty() {
            keep_for_sentence(&mut self.overlay.outlines, &self.involved);
        }
    }
}

/// Returns the messages at the end of the beat with this index.
fn choose_flights(rest: Rest<'_>, index: usize) -> Vec<Flight> {
    let Rest { picture, play, .. } = rest;
    let messages = match picture.options.arrows.get(&index) {
        _ if picture.sequence_diagram.is_some() => Vec::new(),
        Some(chosen) => (chosen.iter().map(|it| (&it.0, it.1, Weight::Main))).collect(),
        None => rest.choose_messages(),
    };
    messages_to_flights(picture, play, messages)
}

/// Returns those of some messages that the picture can show.
pub(super) fn messages_to_flights(
    picture: &Picture,
    play: &Play,
    messages: Vec<RestingMessage<'_>>,
) -> Vec<Flight> {
    let flights = messages
        .into_iter()
        .filter_map(|(envelope, status, weight)| {
            let flight = envelope_to_flight(picture, play, envelope, status)?;
            Some(Flight { weight, ..flight })
        });
    flights.take(FLIGHTS_MAX).collect()
}

/// Returns the actors whose values differ between two pictures.
fn list_changed([before, after]: [&Picture; 2]) -> Vec<Actor> {
    let has_changed =
        |it: &Actor| !(before.visible_registers(*it)).eq(after.visible_registers(*it));
    after.cast.actors().filter(has_changed).collect()
}

/// Returns the end of the story without any messages, if the scene has a story.
pub fn build_final_frame(scene: &Scene) -> Option<KeyFrame> {
    let (picture, play) = (&scene.picture, scene.play()?);
    let end_ms = *play.story.schedule.beat_ends_ms.last()?;
    let world = play.world_after_story();
    let snapshot = take_snapshot(picture, play, &world, end_ms);
    let overlay = OverlayFinder::new(picture, play).find(&snapshot, &world, end_ms);
    Some(KeyFrame::without_sentence(snapshot, Vec::new(), overlay))
}

/// Returns the actors that the sentence of a beat is about: those that it names, or else the few
/// whose values differ between the pictures before and after it.
pub fn subjects_of_beat(
    play: &Play,
    beat_index: usize,
    [before, after]: [&Picture; 2],
) -> Vec<Actor> {
    let ids = play.story.beats[beat_index].look.iter();
    let mut subjects: Vec<Actor> = ids
        .filter_map(|id| play.actor_id_to_cast_actor(&after.cast, *id))
        .collect();
    if subjects.is_empty() {
        subjects = list_changed([before, after]);
        subjects.truncate(if subjects.len() > CHANGED_SUBJECTS_MAX {
            0
        } else {
            CHANGED_SUBJECTS_MAX
        });
    }
    subjects
}

/// Returns the values of one picture that differ in the next, unless they were empty.
fn find_replaced_values([before, after]: [&Picture; 2]) -> Vec<ReplacedValue> {
    let mut replaced = Vec::new();
    for actor in after.cast.actors() {
        let pairs = before
            .visible_registers(actor)
            .zip(after.visible_registers(actor));
        for ((index, old), _) in pairs.filter(|((_, old), (_, new))| old.value != new.value) {
            let text = replace_none_with_dash(&old.value);
            let is_empty =
                text.split(", ").all(|entry| EMPTY_VALUES.contains(&entry)) || old.raw == "none";
            // That the count of a set has grown by one goes without saying.
            if matches!(old.form, ValueForm::Text(_)) && !is_empty && !old.is_set {
                replaced.push(ReplacedValue { actor, index, text });
            }
        }
    }
    replaced
}

/// Returns a message as a picture shows it, if both its ends are in the picture, and one is
/// visible.
pub(crate) fn envelope_to_flight(
    picture: &Picture,
    play: &Play,
    envelope: &Envelope,
    status: FlightStatus,
) -> Option<Flight> {
    let label = message_label(&play.program, &play.cluster, envelope);
    let from = play.actor_id_to_cast_actor(&picture.cast, envelope.from)?;
    let to = play.actor_id_to_cast_actor(&picture.cast, envelope.to)?;
    let is_shown = (picture.diagram.iter()).all(|it| it.shows_messages());
    let is_visible = |it: Actor| is_shown && !picture.options.hidden_roles.contains(&it.role);
    let (name, nth) = (envelope.message.name, envelope.nth);
    (is_visible(from) || is_visible(to)).then(|| Flight {
        weight: Weight::Main,
        origin: Some(Origin {
            id: envelope.id,
            name,
            nth,
        }),
        from,
        to,
        is_refusal: picture.options.refusals.contains(&envelope.message.name),
        fill: picture.palette.fill_of_message(play, envelope, &label),
        label,
        status,
    })
}

/// Returns a still picture of the world that a story has reached at `time_ms`.
pub fn take_snapshot(picture: &Picture, play: &Play, world: &World, time_ms: u32) -> Picture {
    let mut dead = BTreeSet::new();
    let mut isolated = BTreeSet::new();
    let mut registers = picture.registers.clone();

    for id in play.cluster.actors() {
        let Some(actor) = play.actor_id_to_cast_actor(&picture.cast, id) else {
            continue;
        };
        let state = &world.actors[id];

        if !state.alive {
            dead.insert(actor);
        }

        if state.is_disconnected() {
            isolated.insert(actor);
        }

        // Only the contents are replaced. The reserved sizes stay, so every snapshot has the same
        // cards.
        let now = labels::displayed_registers_of_actor(play, world, id);
        for (register, now) in registers.entry(actor).or_default().iter_mut().zip(now) {
            register.form.set_contents_keeping_size(now.form);
            register.value = now.value;
            register.raw = now.raw;
        }
    }
    // A wall shows who is split off.
    if let Some([split_off, _]) = find_partition(picture, play, world) {
        isolated.retain(|actor| !split_off.contains(actor));
    }
    registers.retain(|_, registers| !registers.is_empty());

    Picture {
        dead,
        isolated,
        registers,
        bubbles: BTreeMap::new(),
        blocked_connections: labels::find_blocked_connections(
            &picture.cast,
            &picture.connections,
            play,
            world,
        ),
        description: None,
        diagram: picture.diagram.as_ref().map(|diagram| diagram.at(time_ms)),
        sequence_diagram: None,
        still: StillPicture::default(),
        drive: None,
        ..picture.clone()
    }
}
