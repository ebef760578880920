//! Turns the beats of a scene into key frames for paper: the state of the scene at the end of each
//! sentence, and the messages that travelled during it.

use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::picture::flight::{Flight, FlightStatus};
use crate::scene::picture::labels;
use crate::scene::picture::labels::message_label;
use crate::scene::picture::overlay::{Overlay, OverlayFinder, find_partition};
use crate::scene::picture::sequence_diagram::SequenceDiagram;
use crate::scene::picture::still::StillPicture;
use crate::scene::play::Play;
use crate::simulation::fault::Fault;
use crate::simulation::world::{Envelope, Step, World};
use std::collections::{BTreeMap, BTreeSet};

/// A beat of a run as a picture.
#[derive(Debug)]
pub struct KeyFrame {
    /// The still picture at the end of the beat.
    pub scene: Scene,
    /// The messages that travelled, in the order in which they were sent.
    pub flights: Vec<Flight>,
    /// The actors that its sentence is about.
    pub subjects: Vec<Actor>,
    /// What is drawn across its actors.
    pub overlay: Overlay,
}

/// Returns a key frame for each beat of the story.
pub fn build_key_frames(scene: &Scene, play: &Play) -> Vec<KeyFrame> {
    let mut world = play.opening.clone();
    let beats = 0..play.story.beats.len();
    let overlays = OverlayFinder::new(scene, play);
    beats
        .map(|index| {
            let end_ms = play.story.schedule.beat_ends_ms[index];
            let frame = build_key_frame(scene, play, index, &mut world);
            KeyFrame {
                overlay: overlays.find(&world, end_ms),
                ..frame
            }
        })
        .collect()
}

/// Returns the end of the story without any messages, if the scene has a story.
pub fn build_final_frame(scene: &Scene) -> Option<KeyFrame> {
    let play = scene.play.as_ref()?;
    let end_ms = *play.story.schedule.beat_ends_ms.last()?;
    let world = play.world_after_story();
    Some(KeyFrame {
        scene: snapshot_scene(scene, play, &world, end_ms),
        flights: Vec::new(),
        subjects: Vec::new(),
        overlay: OverlayFinder::new(scene, play).find(&world, end_ms),
    })
}

/// Returns the actors that the sentence of a beat is about.
pub fn subjects_of_beat(scene: &Scene, play: &Play, beat_index: usize) -> Vec<Actor> {
    let ids = play.story.beats[beat_index].look.iter();
    ids.filter_map(|id| play.actor_id_to_cast_actor(&scene.cast, *id))
        .collect()
}

/// Returns the key frame of a beat, and advances `world` from the start of the beat to its end.
fn build_key_frame(scene: &Scene, play: &Play, beat_index: usize, world: &mut World) -> KeyFrame {
    // Keyed by the id of the envelope, which puts the messages in the order of sending.
    let mut travelled = BTreeMap::new();

    for event in play.story.events_of_beat(beat_index) {
        let ends = matches!(
            event.step,
            Step::Deliver(_) | Step::MessageFault(Fault::Drop, _)
        );
        if let Some(envelope) = event.outcome.envelope.as_ref().filter(|_| ends) {
            let fate = if event.outcome.lost {
                FlightStatus::Lost
            } else {
                FlightStatus::Arrived
            };
            travelled.insert(envelope.id, envelope_to_flight(scene, play, envelope, fate));
        }
        // This cannot fail: the same steps have been applied when the story was built.
        let _ = world.apply(play.rules(), event.step);
    }
    for envelope in &world.flying {
        travelled.insert(
            envelope.id,
            envelope_to_flight(scene, play, envelope, FlightStatus::InFlight),
        );
    }

    let now = play.story.schedule.beat_ends_ms[beat_index];
    let history = scene
        .sequence_diagram
        .clone()
        .map(|history| SequenceDiagram { now, ..history });
    KeyFrame {
        scene: Scene {
            sequence_diagram: history,
            ..snapshot_scene(scene, play, world, now)
        },
        flights: travelled.into_values().flatten().collect(),
        subjects: subjects_of_beat(scene, play, beat_index),
        overlay: Overlay::default(),
    }
}

/// Returns a message as a picture shows it, if both its ends are in the picture.
pub(crate) fn envelope_to_flight(
    scene: &Scene,
    play: &Play,
    envelope: &Envelope,
    status: FlightStatus,
) -> Option<Flight> {
    let label = message_label(&play.program, &play.cluster, envelope);
    Some(Flight {
        from: play.actor_id_to_cast_actor(&scene.cast, envelope.from)?,
        to: play.actor_id_to_cast_actor(&scene.cast, envelope.to)?,
        fill: scene.palette.fill_of_message(play, envelope, &label),
        label,
        status,
    })
}

/// Returns a still picture of the scene in the world that its story has reached at `time_ms`.
pub fn snapshot_scene(scene: &Scene, play: &Play, world: &World, time_ms: u32) -> Scene {
    let mut dead = BTreeSet::new();
    let mut isolated = BTreeSet::new();
    let mut registers = scene.registers.clone();

    for id in play.cluster.actors() {
        let Some(actor) = play.actor_id_to_cast_actor(&scene.cast, id) else {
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
    if let Some([split_off, _]) = find_partition(scene, play, world) {
        isolated.retain(|actor| !split_off.contains(actor));
    }
    registers.retain(|_, registers| !registers.is_empty());

    Scene {
        name: scene.name.clone(),
        span: scene.span.clone(),
        slides: Vec::new(),
        cast: scene.cast.clone(),
        dead,
        isolated,
        highlighted: scene.highlighted.clone(),
        registers,
        bubbles: BTreeMap::new(),
        cluster: scene.cluster.clone(),
        blocked_connections: labels::find_blocked_connections(
            &scene.cast,
            &scene.connections,
            play,
            world,
        ),
        connections: scene.connections.clone(),
        has_explicit_connections: scene.has_explicit_connections,
        description: None,
        widest_messages: scene.widest_messages.clone(),
        self_sending_roles: scene.self_sending_roles.clone(),
        permanent_connections: scene.permanent_connections.clone(),
        view: scene.view,
        palette: scene.palette.clone(),
        chosen_fills: scene.chosen_fills.clone(),
        seen_values: BTreeMap::new(),
        seen_messages: BTreeSet::new(),
        diagram: scene.diagram.as_ref().map(|diagram| diagram.at(time_ms)),
        sequence_diagram: None,
        still: StillPicture::default(),
        play: None,
        exercise: None,
        words: scene.words.clone(),
    }
}
