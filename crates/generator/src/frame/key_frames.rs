//! Turns the beats of a scene into key frames for paper: the state of the scene at the end of each
//! sentence, and the messages that travelled during it.

use crate::frame::arrows::play_beat;
use crate::frame::equality::EMPTY_VALUES;
use crate::frame::overlay::{Overlay, OverlayFinder, find_partition};
use crate::protocol::format::replace_none_with_dash;
use crate::scene::cast::Actor;
use crate::scene::picture::flight::{Flight, FlightStatus};
use crate::scene::picture::labels;
use crate::scene::picture::labels::message_label;
use crate::scene::picture::sequence_diagram::SequenceDiagram;
use crate::scene::picture::still::StillPicture;
use crate::scene::play::Play;
use crate::scene::{Scene, ValueForm};
use crate::simulation::world::{Envelope, World};
use std::collections::{BTreeMap, BTreeSet};

/// The most actors that a sentence is taken to be about because it has changed them.
const CHANGED_SUBJECTS_MAX: usize = 3;

/// A beat of a run as a picture.
#[derive(Debug)]
pub struct KeyFrame {
    /// The still picture at the end of the beat.
    pub scene: Scene,
    /// The messages that travelled, in the order in which they were sent.
    pub flights: Vec<Flight>,
    /// The actors that its sentence is about.
    pub subjects: Vec<Actor>,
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
    /// The index of the register in [`Scene::registers`].
    pub index: usize,
    /// Its text.
    pub text: String,
}

/// Returns a key frame for each beat of the story.
pub fn build_key_frames(scene: &Scene, play: &Play) -> Vec<KeyFrame> {
    build_first_key_frames(scene, play, usize::MAX)
}

/// Returns at most `n_frames` of them.
pub fn build_first_key_frames(scene: &Scene, play: &Play, n_frames: usize) -> Vec<KeyFrame> {
    let mut world = play.opening.clone();
    let mut frames: Vec<KeyFrame> = Vec::new();
    let overlays = OverlayFinder::new(scene, play);
    for index in 0..play.story.beats.len().min(n_frames) {
        let now = play.story.schedule.beat_ends_ms[index];
        let travelled = play_beat(play, index, &mut world);
        let arrows = scene.options.arrows.get(&index).unwrap_or(&travelled);
        let flights = (arrows.iter())
            .filter_map(|(envelope, status)| envelope_to_flight(scene, play, envelope, *status));
        let history = scene.sequence_diagram.clone();
        let snapshot = Scene {
            sequence_diagram: history.map(|it| SequenceDiagram { now, ..it }),
            ..snapshot_scene(scene, play, &world, now)
        };
        let pictures = [frames.last().map_or(scene, |it| &it.scene), &snapshot];
        frames.push(KeyFrame {
            overlay: Overlay {
                callouts: scene.options.callouts.after(index + 1).to_vec(),
                ..overlays.find(&snapshot, &world, now)
            },
            flights: flights.collect(),
            subjects: subjects_of_beat(play, index, pictures),
            replaced: find_replaced_values(pictures),
            scene: snapshot,
        });
    }
    frames
}

/// Returns the end of the story without any messages, if the scene has a story.
pub fn build_final_frame(scene: &Scene) -> Option<KeyFrame> {
    let play = scene.play.as_ref()?;
    let end_ms = *play.story.schedule.beat_ends_ms.last()?;
    let world = play.world_after_story();
    let snapshot = snapshot_scene(scene, play, &world, end_ms);
    Some(KeyFrame {
        overlay: OverlayFinder::new(scene, play).find(&snapshot, &world, end_ms),
        scene: snapshot,
        flights: Vec::new(),
        subjects: Vec::new(),
        replaced: Vec::new(),
    })
}

/// Returns the actors that the sentence of a beat is about: those that it names, or else the few
/// whose values differ between the pictures before and after it.
pub fn subjects_of_beat(
    play: &Play,
    beat_index: usize,
    [before, after]: [&Scene; 2],
) -> Vec<Actor> {
    let ids = play.story.beats[beat_index].look.iter();
    let mut subjects: Vec<Actor> = ids
        .filter_map(|id| play.actor_id_to_cast_actor(&after.cast, *id))
        .collect();
    if subjects.is_empty() {
        let has_changed = |it: &Actor| {
            !before
                .visible_registers(*it)
                .eq(after.visible_registers(*it))
        };
        subjects.extend(after.cast.actors().filter(has_changed));
        subjects.truncate(if subjects.len() > CHANGED_SUBJECTS_MAX {
            0
        } else {
            CHANGED_SUBJECTS_MAX
        });
    }
    subjects
}

/// Returns the values of one picture that differ in the next, unless they were empty.
fn find_replaced_values([before, after]: [&Scene; 2]) -> Vec<ReplacedValue> {
    let mut replaced = Vec::new();
    for actor in after.cast.actors() {
        let pairs = before
            .visible_registers(actor)
            .zip(after.visible_registers(actor));
        for ((index, old), _) in pairs.filter(|((_, old), (_, new))| old.value != new.value) {
            let text = replace_none_with_dash(&old.value);
            // Struck out, a 0 would look like θ.
            let is_empty = text.split(", ").all(|it| EMPTY_VALUES.contains(&it))
                || old.raw == "none"
                || text == "0";
            if matches!(old.form, ValueForm::Text(_)) && !is_empty {
                replaced.push(ReplacedValue { actor, index, text });
            }
        }
    }
    replaced
}

/// Returns a message as a picture shows it, if both its ends are in the picture, and one is
/// visible.
pub(crate) fn envelope_to_flight(
    scene: &Scene,
    play: &Play,
    envelope: &Envelope,
    status: FlightStatus,
) -> Option<Flight> {
    let label = message_label(&play.program, &play.cluster, envelope);
    let from = play.actor_id_to_cast_actor(&scene.cast, envelope.from)?;
    let to = play.actor_id_to_cast_actor(&scene.cast, envelope.to)?;
    let is_visible = |it: Actor| !scene.options.hidden_roles.contains(&it.role);
    (is_visible(from) || is_visible(to)).then(|| Flight {
        from,
        to,
        is_refusal: scene.options.refusals.contains(&envelope.message.name),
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
        options: scene.options.clone(),
        palette: scene.palette.clone(),
        chosen_fills: scene.chosen_fills.clone(),
        seen_values: BTreeMap::new(),
        seen_messages: BTreeSet::new(),
        diagram: scene.diagram.as_ref().map(|diagram| diagram.at(time_ms)),
        sequence_diagram: None,
        still: StillPicture::default(),
        play: None,
        exercise: None,
        algorithm: None,
        words: scene.words.clone(),
    }
}
