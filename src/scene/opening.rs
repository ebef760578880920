//! Turns the world in which a scene opens into its picture, and reserves space for everything that
//! readers may see later.

use crate::diagnostic::Place;
use crate::diagnostic::reader::Reader;
use crate::protocol::cluster::Cluster;
use crate::protocol::evaluate::Registers;
use crate::protocol::program::{Program, RoleId};
use crate::scene::cast::{Actor, Cast};
use crate::scene::play::Play;
use crate::scene::random_runs::{FAULTS, RUNS, look_around};
use crate::scene::room::Room;
use crate::scene::shown::{cut, message, registers, values};
use crate::scene::{Scene, ValueForm, channels};
use crate::simulation::settle::Drive;
use crate::simulation::timing::Timing;
use crate::simulation::world::{EnvelopeId, World};
use rustc_hash::FxHashSet;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

/// Adds a play and its opening state to a scene: the registers, and the actors that have crashed or
/// are cut off. Space has to be reserved before the scene is drawn.
pub fn open(scene: &mut Scene, play: Play, place: &Place, reader: &Reader) {
    if !scene.registers.is_empty() {
        let help = "remove `registers`; the quoted texts in the protocol say what is shown";
        let message = "a scene with a `protocol` cannot have `registers` as well";
        reader.mistake(place, message, help);
    }

    for id in play.cluster.actors() {
        let Some(actor) = play.actor(&scene.cast, id) else {
            continue;
        };

        let registers = registers(&play, &play.opening, id);
        if !registers.is_empty() {
            scene.registers.insert(actor, registers);
        }

        let state = &play.opening.actors[id];
        if !state.alive {
            scene.dead.insert(actor);
        }
        if state.is_cut_off() {
            scene.isolated.insert(actor);
        }
    }

    scene.play = Some(play);
}

impl Scene {
    /// Reserves space in its picture, and in those of its variants with other casts.
    pub(super) fn make_room(&mut self) {
        make_room_in(self);

        let drawn = self.other_casts();
        if let Some(play) = &mut self.play {
            for nth in drawn {
                make_room_in(&mut play.turned[nth]);
            }
        }
    }

    /// Returns the indices of the number variants that need a picture of their own: the first one
    /// with each other cast.
    pub fn other_casts(&self) -> Vec<usize> {
        let turned = self.play.as_ref().map_or(&[][..], |play| &play.turned);
        let is_new = |nth: &usize| {
            let mut before = std::iter::once(self).chain(&turned[..*nth]);
            before.all(|other| other.cast != turned[*nth].cast)
        };
        (0..turned.len()).filter(is_new).collect()
    }
}

/// Reserves space for everything that readers may see: in the story, with any seed, with lines
/// switched, and after clicks of their own. Also connects the actors between which messages travel,
/// unless the author has chosen the connections.
fn make_room_in(scene: &mut Scene) {
    let Some(play) = &scene.play else { return };
    let mut room = Room::default();
    for play in std::iter::once(play).chain(&play.switches) {
        let mut reader = Observer::new(play, &scene.cast);
        let mut world = play.opening.clone();
        for event in &play.story.run.events {
            let _ = world.apply(play.rules(), event.step);
            reader.look(&world, &mut room);
        }
    }
    room.add(&explored(play, &scene.cast));

    let mut connections = std::mem::take(&mut room.connections);
    let role = |at: RoleId| scene.cast.role(&play.program.roles[at].name);
    let channels = channels::of(&play.program);

    for ring in channels.rings.into_iter().filter_map(role) {
        let ring: Vec<Actor> = scene.cast.actors_of(ring).collect();
        connections.extend(channels::around(&ring));
    }

    for (from, to) in channels.to_all {
        if let (Some(from), Some(to)) = (role(from), role(to)) {
            let [from, to] = [from, to].map(|role| scene.cast.actors_of(role).collect::<Vec<_>>());
            connections.extend(channels::between(&from, &to));
        }
    }

    if !scene.are_connections_chosen {
        scene.connections.extend(connections);
    }
    scene.cut = cut(&scene.cast, &scene.connections, play, &play.opening);
    room.give(scene);
}

/// The key of the cache: everything on which random runs and their pictures depend.
#[derive(PartialEq)]
struct Explored {
    cluster: Cluster,
    drive: Drive,
    /// Which of the faults of random runs are allowed.
    faults: [bool; 2],
    timings: Vec<Timing>,
    cast: Cast,
    program: Arc<Program>,
}

/// The results of random runs, oldest first. A scene reserves its space again after searches,
/// several slides show the same cast, and `synod watch` builds the same scenes after each change.
static KNOWN: Mutex<VecDeque<(Explored, Arc<Room>)>> = Mutex::new(VecDeque::new());
/// The maximum number of entries in the cache.
const KNOWN_MAX: usize = 1_000;

/// Returns the space that random runs need. They begin in the first state of the protocol, not at
/// the opening, so slides that show one run step by step reserve the same space, and no actor moves
/// between them.
fn explored(play: &Play, cast: &Cast) -> Arc<Room> {
    let explored = Explored {
        cluster: play.cluster.clone(),
        drive: play.drive,
        faults: FAULTS.map(|fault| play.faults.has(fault)),
        timings: play.timings.clone(),
        cast: cast.clone(),
        program: play.program.clone(),
    };

    let known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, room)) = known.iter().find(|(it, _)| *it == explored) {
        return room.clone();
    }
    // The lock is not held during the runs, which are slow.
    drop(known);

    let room = Arc::new(explore(play, cast));
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if known.len() == KNOWN_MAX {
        known.pop_front();
    }
    known.push_back((explored, room.clone()));
    room
}

/// Returns the space for everything that is seen in random runs.
fn explore(play: &Play, cast: &Cast) -> Room {
    let mut room = Room::default();
    let mut reader = Observer::new(play, cast);
    for run in 0..RUNS {
        reader.next = EnvelopeId(0);
        look_around(play, run, |world| reader.look(world, &mut room));
    }
    room
}

/// Watches the worlds of runs, and reserves space for each new value and message.
struct Observer<'a> {
    play: &'a Play,
    /// Each actor in the cast of the picture, and the register values that it has had. Most of them
    /// recur, and are formatted only once.
    actors: Vec<(Option<Actor>, FxHashSet<Registers>)>,
    /// The first message of this run that has not been observed.
    next: EnvelopeId,
}

impl<'a> Observer<'a> {
    /// Returns an observer that has seen nothing yet.
    fn new(play: &'a Play, cast: &Cast) -> Observer<'a> {
        let actors = play.cluster.actors();
        let actors = actors.map(|id| (play.actor(cast, id), FxHashSet::default()));
        Observer {
            play,
            actors: actors.collect(),
            next: EnvelopeId(0),
        }
    }

    /// Reserves space for the values and messages that are new in this world.
    fn look(&mut self, world: &World, room: &mut Room) {
        let play = self.play;
        for (id, (actor, held)) in play.cluster.actors().zip(&mut self.actors) {
            let holds = &world.actors[id].registers;
            let Some(actor) = actor.filter(|_| !held.contains(holds)) else {
                continue;
            };

            held.insert(holds.clone());
            let forms: Vec<ValueForm> = values(play, world, id).map(|(.., form)| form).collect();
            room.hold(actor, &forms);
        }

        for envelope in world.flying.iter().filter(|it| it.id >= self.next) {
            let [from, to] = [envelope.from, envelope.to].map(|id| self.actors[id].0);
            if let (Some(from), Some(to)) = (from, to) {
                let words = message(&play.program, &play.cluster, envelope);
                room.carry(from, to, &words);
            }
        }
        self.next = EnvelopeId(world.counts.sent);
    }
}
