//! Turns the beats of a scene into key frames for paper: the state of the scene at the end of each
//! sentence, and the messages that travelled during it.

use crate::scene::flight::{Fate, Flight};
use crate::scene::history::History;
use crate::scene::play::Play;
use crate::scene::shown::message;
use crate::scene::still::Still;
use crate::scene::{Scene, shown};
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
}

/// Returns a key frame for each beat of the story.
pub fn frames(scene: &Scene, play: &Play) -> Vec<KeyFrame> {
    let mut world = play.opening.clone();
    let beats = 0..play.story.beats.len();
    beats
        .map(|index| build_key_frame(scene, play, index, &mut world))
        .collect()
}

/// Returns the key frame of a beat, and advances `world` from the start of the beat to its end.
fn build_key_frame(scene: &Scene, play: &Play, beat_index: usize, world: &mut World) -> KeyFrame {
    let mut travelled = BTreeMap::new();

    for event in play.story.events_of(beat_index) {
        let ends = matches!(event.step, Step::Deliver(_) | Step::Message(Fault::Drop, _));
        if let Some(envelope) = event.happened.envelope.as_ref().filter(|_| ends) {
            let fate = if event.happened.lost {
                Fate::Lost
            } else {
                Fate::Arrived
            };
            travelled.insert(envelope.id, envelope_to_flight(scene, play, envelope, fate));
        }
        // This cannot fail: the same steps have been applied when the story was built.
        let _ = world.apply(play.rules(), event.step);
    }
    for envelope in &world.flying {
        travelled.insert(
            envelope.id,
            envelope_to_flight(scene, play, envelope, Fate::OnItsWay),
        );
    }

    let history = scene.history.clone().map(|history| History {
        now: play.story.times.ends[beat_index],
        ..history
    });
    KeyFrame {
        scene: Scene {
            history,
            ..still(scene, play, world)
        },
        flights: travelled.into_values().flatten().collect(),
    }
}

fn envelope_to_flight(
    scene: &Scene,
    play: &Play,
    envelope: &Envelope,
    fate: Fate,
) -> Option<Flight> {
    Some(Flight {
        from: play.actor(&scene.cast, envelope.from)?,
        to: play.actor(&scene.cast, envelope.to)?,
        label: message(&play.program, &play.cluster, envelope),
        fate,
    })
}

/// Returns a still picture of the scene in a given world.
pub fn still(scene: &Scene, play: &Play, world: &World) -> Scene {
    let mut dead = BTreeSet::new();
    let mut isolated = BTreeSet::new();
    let mut registers = scene.registers.clone();

    for id in play.cluster.actors() {
        let Some(actor) = play.actor(&scene.cast, id) else {
            continue;
        };
        let state = &world.actors[id];

        if !state.alive {
            dead.insert(actor);
        }

        if state.is_cut_off() {
            isolated.insert(actor);
        }

        let now = shown::registers(play, world, id);
        for (register, now) in registers.entry(actor).or_default().iter_mut().zip(now) {
            register.form.show(now.form);
            register.value = now.value;
            register.raw = now.raw;
        }
    }
    registers.retain(|_, registers| !registers.is_empty());

    Scene {
        name: scene.name.clone(),
        place: scene.place.clone(),
        slides: Vec::new(),
        cast: scene.cast.clone(),
        dead,
        isolated,
        lit: scene.lit.clone(),
        registers,
        says: BTreeMap::new(),
        cluster: scene.cluster.clone(),
        cut: shown::cut(&scene.cast, &scene.connections, play, world),
        connections: scene.connections.clone(),
        are_connections_chosen: scene.are_connections_chosen,
        description: None,
        widest_messages: scene.widest_messages.clone(),
        soliloquists: scene.soliloquists.clone(),
        history: None,
        still: Still::default(),
        play: None,
        words: scene.words.clone(),
    }
}
