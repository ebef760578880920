//! Turns the run of a scene into the space that its picture needs for everything that readers may
//! see.

use crate::cast::{Actor, Cast};
use crate::picture::labels::{format_register_values, message_label};
use crate::picture::reserved_space::{ReservedSpace, ValueKind};
use crate::play::Play;
use crate::run::Run;
use crate::run::random_runs::{FAULTS, RUNS, visit_worlds_of_random_run};
use protocol::cluster::Cluster;
use protocol::evaluate::Registers;
use protocol::program::Program;
use rustc_hash::FxHashSet;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::timing::Timing;
use simulation::world::{Connectivity, EnvelopeId, World};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

/// Reserves space for everything that readers may see: in the story, with any seed, with lines
/// switched, and after clicks of their own.
pub fn reserve_space(run: &Run, cast: &Cast) -> ReservedSpace {
    let mut space = ReservedSpace::default();
    let mut observer = SpaceObserver::after_story(&run.play, cast, &mut space);
    for variant in &run.exercise_variants {
        let ends = variant.runs.iter().map(|run| &run.end);
        for world in [&variant.world].into_iter().chain(ends) {
            observer.next_envelope = EnvelopeId(0);
            observer.reserve_space_for_world(world, &mut space);
        }
    }
    space.end_story();

    for variant in &run.switch_variants {
        SpaceObserver::after_story(&variant.play, cast, &mut space);
    }

    let play = &run.play;
    space.merge(&cached_space_for_random_runs(play, cast));
    if play.faults.contains(Fault::Kill) || play.faults.contains(Fault::Isolate) {
        for role in play.program.roles.iter().filter(|role| !role.outside) {
            space.failing_roles.extend(cast.role_index(&role.name));
        }
    }
    space
}

/// The key of the cache: everything on which random runs and their pictures depend.
#[derive(PartialEq)]
struct SpaceCacheKey {
    cluster: Cluster,
    drive: Drive,
    /// Which of the faults of random runs are allowed.
    faults: [bool; 2],
    timings: Vec<Timing>,
    cast: Cast,
    program: Arc<Program>,
}

/// The results of random runs, oldest first. Several slides show the same cast, and
/// `synod watch` builds the same scenes after each change.
static SPACE_CACHE: Mutex<VecDeque<(SpaceCacheKey, Arc<ReservedSpace>)>> =
    Mutex::new(VecDeque::new());
/// The maximum number of entries in the cache.
const SPACE_CACHE_MAX: usize = 1_000;

/// Returns the space that random runs need. They begin in the first state of the protocol, not at
/// the opening, so slides that show one run step by step reserve the same space, and no actor moves
/// between them.
fn cached_space_for_random_runs(play: &Play, cast: &Cast) -> Arc<ReservedSpace> {
    let key = SpaceCacheKey {
        cluster: play.cluster.clone(),
        drive: play.drive,
        faults: FAULTS.map(|fault| play.faults.contains(fault)),
        timings: play.timings.clone(),
        cast: cast.clone(),
        program: play.program.clone(),
    };

    let cache = SPACE_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, space)) = cache.iter().find(|(cached_key, _)| *cached_key == key) {
        return space.clone();
    }
    // The lock is not held during the runs, which are slow.
    drop(cache);

    let space = Arc::new(space_needed_by_random_runs(play, cast));
    let mut cache = SPACE_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.len() == SPACE_CACHE_MAX {
        cache.pop_front();
    }
    cache.push_back((key, space.clone()));
    space
}

/// Returns the space for everything that is seen in random runs.
fn space_needed_by_random_runs(play: &Play, cast: &Cast) -> ReservedSpace {
    let mut space = ReservedSpace::default();
    let mut observer = SpaceObserver::new(play, cast);
    for run in 0..RUNS {
        // Each run numbers its messages from 0. The register values seen so far stay known.
        observer.next_envelope = EnvelopeId(0);
        visit_worlds_of_random_run(play, run, |world| {
            observer.reserve_space_for_world(world, &mut space);
        });
    }
    space
}

/// Watches the worlds of runs, and reserves space for each new value and message.
struct SpaceObserver<'a> {
    play: &'a Play,
    actors: Vec<ObservedActor>,
    /// The first message of this run that has not been observed.
    next_envelope: EnvelopeId,
}

struct ObservedActor {
    /// The actor in the cast of the picture, if it is there.
    in_cast: Option<Actor>,
    /// The register values that it has had. Most of them recur, and are formatted only once.
    seen: FxHashSet<Registers>,
}

impl<'a> SpaceObserver<'a> {
    /// Returns an observer that has seen nothing yet.
    fn new(play: &'a Play, cast: &Cast) -> SpaceObserver<'a> {
        let actors = play.cluster.actors().map(|id| ObservedActor {
            in_cast: play.actor_id_to_cast_actor(cast, id),
            seen: FxHashSet::default(),
        });
        SpaceObserver {
            play,
            actors: actors.collect(),
            next_envelope: EnvelopeId(0),
        }
    }

    /// Returns an observer that has reserved space for the story.
    fn after_story(play: &'a Play, cast: &Cast, space: &mut ReservedSpace) -> SpaceObserver<'a> {
        let mut observer = SpaceObserver::new(play, cast);
        let mut world = play.opening.clone();
        observer.reserve_space_for_world(&world, space);
        for event in play.story.events() {
            let _ = world.apply(play.rules(), event.step);
            observer.reserve_space_for_world(&world, space);
        }
        observer
    }

    /// Reserves space for the values and messages that are new in this world.
    fn reserve_space_for_world(&mut self, world: &World, space: &mut ReservedSpace) {
        let play = self.play;
        for (id, observed) in play.cluster.actors().zip(&mut self.actors) {
            let Some(actor) = observed.in_cast else {
                continue;
            };
            let state = &world.actors[id];
            if !state.alive || state.network == Connectivity::Isolated {
                space.failing_roles.insert(actor.role);
            }

            let current = &state.registers;
            if observed.seen.contains(current) {
                continue;
            }
            observed.seen.insert(current.clone());

            let mut forms = Vec::new();
            for (register, _, text, form) in format_register_values(play, world, id) {
                space.note_value(actor, forms.len(), &text, ValueKind::of(&current[register]));
                forms.push(form);
            }
            space.reserve_for_registers(actor, &forms);
        }

        for envelope in &world.flying {
            if envelope.id >= self.next_envelope
                && let Some(from) = self.actors[envelope.from].in_cast
                && let Some(to) = self.actors[envelope.to].in_cast
            {
                let label = message_label(&play.program, &play.cluster, envelope);
                space.reserve_for_message(from, to, &label);
                space.note_kind(envelope.message.name, (from.role, to.role), &label);
            }
        }
        self.next_envelope = EnvelopeId(world.counts.sent);
    }
}
