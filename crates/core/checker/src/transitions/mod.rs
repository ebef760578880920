//! Turns the rules of a protocol into a lookup table, which is filled in as a search needs it.
//!
//! A search visits millions of states, and interpreting rules for each would be slow. But these
//! states are combinations of far fewer *local* states of single actors, and a rule for a message
//! depends only on that message and on its receiver. So we number the local states and the
//! messages, run each rule once for each combination, and from then on handle only numbers.
//!
//! # Example
//!
//! Suppose that a Paxos acceptor that has promised nothing is in local state 0, and that
//! `prepare(1)` is on its way to it as message 4.
//!
//! 1. The search calls [`TransitionTable::lookup_receive_transition`] with these two ids. The first
//!    time, it gets [`CacheMiss::Receive`].
//! 2. It passes that to [`TransitionTable::resolve_miss`], which runs the rule `on prepare`. The
//!    acceptor with `promised = 1` becomes, say, local state 1, and its promise becomes message 5.
//! 3. The same lookup now finds a [`Transition`] that says "go to state 1 and send message 5". It
//!    does so in every state with this acceptor and this message, whatever the other actors do.
//!
//! Looking up and computing are separate so that threads can share the table without locks. They
//! only read it, and one thread resolves their misses while the others wait.
//!
//! # What always holds
//!
//! - Nothing is ever removed, so an id keeps its meaning as long as its table exists. It means
//!   nothing in another table.
//! - Once a miss has been resolved, the lookup that caused it succeeds.
//!
//! [`LocalStates`] and [`Messages`] assign the ids, `builder.rs` runs the rules, and `cache.rs`
//! keeps the results. `model.rs` combines the transitions of all actors into a state's successors.

mod builder;
mod cache;
mod local_states;
mod messages;

pub use cache::{
    ActionCounts, AllLocalStates, Checkpoint, DEFERRED, NO_EFFECT, Transition, TransitionId,
};
pub use local_states::{LOCALS_MAX, LocalId, LocalStates};
pub use messages::{FlightId, MessageSet, Messages};

use crate::interchangeable::SymmetryClasses;
use crate::local_state::{InFlight, LocalState};
use crate::read_sets::{ClaimInputs, ReadSet};
use crate::spec::SearchSpec;
use builder::TransitionBuilder;
use cache::TransitionCache;
use protocol::evaluate::EvalResult;
use protocol::program::{Program, RoleId};
use protocol::value::ActorId;
use simulation::settle::Drive;
use simulation::world::{Rules, World};

/// Something that a search needs and that has not been computed yet. `Model::resolve_miss` passes
/// it to the cache that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum CacheMiss {
    /// The effect of a message on its receiver in a local state.
    Receive { state: LocalId, message: FlightId },
    /// The actions of an actor in a local state.
    Actions { actor: usize, state: LocalId },
    /// The actions of an actor that read other actors, given the local states of all.
    ObservingActions {
        actor: usize,
        states: AllLocalStates,
    },
    /// The effect of a crash on an actor in a local state.
    Crash { actor: usize, state: LocalId },
    /// The effect of a restart on an actor in a local state.
    Restart { actor: usize, state: LocalId },
    /// The id of the next copy of a message.
    NextCopy { message: FlightId },
    /// The image of a role's local state under a permutation of actors.
    LocalImage {
        permutation: usize,
        role: RoleId,
        state: LocalId,
    },
    /// The image of a message under a permutation of actors.
    MessageImage {
        permutation: usize,
        message: FlightId,
    },
    /// The effect that a message can still have on its receiver in a local state.
    MessageRelevance { message: FlightId, state: LocalId },
    /// Whether all replies to a message are dead at its sender in a local state.
    DeadReplies { message: FlightId, state: LocalId },
    /// A message has an id for which rows have no bit yet.
    RowTooNarrow,
}

/// The local states, messages and transitions that one search has met so far. Actors are given by
/// their index in the cast.
pub struct TransitionTable<'a> {
    // These are fixed when the search begins.
    rules: Rules<'a>,
    actors: Vec<Actor>,
    symmetry_classes: SymmetryClasses,
    claim_inputs: ClaimInputs,
    drive: Drive,
    /// Whether a crash and the restart after it are one transition.
    merges_crash_and_restart: bool,

    // These grow as misses are resolved.
    states_by_role: Vec<LocalStates>,
    /// Their total size. Random walks ask for it at every step, so it is not summed up each time.
    state_bytes: usize,
    messages: Messages<'a>,
    cache: TransitionCache,
}

/// The facts about an actor that a search needs in every state.
struct Actor {
    role: RoleId,
    reads_other_actors: bool,
}

impl<'a> TransitionTable<'a> {
    /// Creates an empty table.
    pub fn new(spec: &SearchSpec<'a>) -> TransitionTable<'a> {
        let Rules { program, cluster } = spec.rules;
        let describe = |actor| Actor {
            role: cluster.role_of(actor),
            reads_other_actors: spec.rules.role(actor).reads_other_actors(),
        };
        let actors: Vec<Actor> = cluster.actors().map(describe).collect();

        // Instant deliveries happen in the order of the actors, which breaks symmetry.
        let symmetry_classes = if spec.reduced && !spec.drive.has_manual_delivery() {
            SymmetryClasses::from_program(program, cluster, &spec.start)
        } else {
            SymmetryClasses::empty(cluster)
        };

        TransitionTable {
            rules: spec.rules,
            symmetry_classes,
            claim_inputs: ClaimInputs::new(program),
            drive: spec.drive,
            merges_crash_and_restart: spec.merges_crash_and_restart(),
            states_by_role: vec![LocalStates::default(); program.roles.len()],
            state_bytes: 0,
            messages: Messages::new(program, actors.len()),
            cache: TransitionCache::new(actors.len()),
            actors,
        }
    }

    /// The protocol and the cast.
    #[inline]
    pub fn rules(&self) -> Rules<'a> {
        self.rules
    }

    /// The protocol.
    #[inline]
    pub fn program(&self) -> &'a Program {
        self.rules.program
    }

    /// Which actors are interchangeable.
    pub fn symmetry_classes(&self) -> &SymmetryClasses {
        &self.symmetry_classes
    }

    /// What the claims of the protocol read.
    #[inline]
    pub fn claim_inputs(&self) -> &ClaimInputs {
        &self.claim_inputs
    }

    /// The number of actors.
    #[inline]
    pub fn n_actors(&self) -> usize {
        self.actors.len()
    }

    /// The role of an actor.
    #[inline]
    pub fn role(&self, actor: usize) -> RoleId {
        self.actors[actor].role
    }

    /// Whether an actor has actions that read the registers of others.
    #[inline]
    pub fn reads_other_actors(&self, actor: usize) -> bool {
        self.actors[actor].reads_other_actors
    }

    /// Whether an actor belongs to the service, so that it may crash.
    pub fn may_crash(&self, actor: usize) -> bool {
        !World::is_outside_service(self.rules, to_actor_id(actor))
    }

    /// Returns the actors whose registers are in a read set, with their roles.
    pub fn actors_in_read_set(&self, reads: &ReadSet) -> Vec<(usize, RoleId)> {
        (0..self.n_actors())
            .map(|actor| (actor, self.role(actor)))
            .filter(|(_, role)| reads.registers.contains_key(role))
            .collect()
    }

    /// The local states of a role.
    #[inline]
    pub fn local_states(&self, role: RoleId) -> &LocalStates {
        &self.states_by_role[usize::from(role.0)]
    }

    /// The local state that an id stands for at an actor.
    #[inline]
    pub fn state_of(&self, actor: usize, id: LocalId) -> &LocalState {
        &self.local_states(self.role(actor))[id]
    }

    /// The messages.
    #[inline]
    pub fn messages(&self) -> &Messages<'a> {
        &self.messages
    }

    /// The transition with this id.
    #[inline]
    pub fn transition(&self, id: TransitionId) -> &Transition {
        self.cache.transition(id)
    }

    /// Whether some role is about to run out of ids for local states.
    pub fn is_near_local_state_limit(&self) -> bool {
        self.states_by_role.iter().any(LocalStates::is_nearly_full)
    }

    /// The approximate size in bytes, which a search compares with its memory limit.
    #[inline]
    pub fn memory_bytes(&self) -> usize {
        self.state_bytes + self.messages.memory_bytes() + self.cache.memory_bytes()
    }

    /// Returns the id of a role's local state, and adds the state if it is new.
    ///
    /// # Errors
    ///
    /// Fails if the role has more than [`LOCALS_MAX`] local states.
    pub fn intern_local_state(&mut self, role: RoleId, state: &LocalState) -> EvalResult<LocalId> {
        let states = &mut self.states_by_role[usize::from(role.0)];
        let bytes_before = states.memory_bytes();
        let id = states.intern(state, &self.symmetry_classes)?;
        self.state_bytes += states.memory_bytes() - bytes_before;
        Ok(id)
    }

    /// Returns the id of a message, and adds the message if it is new.
    pub fn intern_message(&mut self, message: InFlight) -> FlightId {
        self.messages.intern(message, &self.symmetry_classes)
    }

    /// Returns the id of the next copy of a message, and adds that copy if it is new.
    pub fn intern_next_copy(&mut self, message: FlightId) -> FlightId {
        let mut next = self.messages[message].clone();
        next.copy += 1;
        let next = self.intern_message(next);
        assert_eq!(self.messages.next_copy(message), Some(next));
        next
    }

    /// Looks up the effect of a message on its receiver in a local state.
    #[inline]
    pub fn lookup_receive_transition(
        &self,
        state: LocalId,
        message: FlightId,
    ) -> Result<TransitionId, CacheMiss> {
        let actor = self.messages.receiver(message);
        let index = self.messages.index_at_receiver(message);
        self.cache
            .receive(actor, state, index)
            .ok_or(CacheMiss::Receive { state, message })
    }

    /// Looks up the actions of an actor in a local state. With an automatic drive, these are only
    /// the actions that wait for a click or for time.
    #[inline]
    pub fn lookup_actions(
        &self,
        actor: usize,
        state: LocalId,
    ) -> Result<&[TransitionId], CacheMiss> {
        self.cache
            .actions(actor, state)
            .ok_or(CacheMiss::Actions { actor, state })
    }

    /// Looks up how many actions of an actor in a local state are manual, immediate and timed.
    #[inline]
    pub fn lookup_action_counts_by_kind(
        &self,
        actor: usize,
        state: LocalId,
    ) -> Result<ActionCounts, CacheMiss> {
        self.cache
            .action_counts(actor, state)
            .ok_or(CacheMiss::Actions { actor, state })
    }

    /// Looks up an actor's actions that read other actors. `state_of` returns each actor's local
    /// state.
    pub fn lookup_actions_reading_others(
        &self,
        actor: usize,
        state_of: impl Fn(usize) -> LocalId,
    ) -> Result<&[TransitionId], CacheMiss> {
        let mut states = AllLocalStates::default();
        for (other, state) in (0..self.n_actors()).zip(&mut states) {
            *state = state_of(other);
        }
        self.cache
            .observing_actions(actor, states)
            .ok_or(CacheMiss::ObservingActions { actor, states })
    }

    /// Looks up the effect of a crash, including the restart if both are one transition.
    #[inline]
    pub fn lookup_crash_transition(
        &self,
        actor: usize,
        state: LocalId,
    ) -> Result<TransitionId, CacheMiss> {
        self.cache
            .crash(actor, state)
            .ok_or(CacheMiss::Crash { actor, state })
    }

    /// Looks up the effect of restarting a crashed actor.
    #[inline]
    pub fn lookup_restart_transition(
        &self,
        actor: usize,
        state: LocalId,
    ) -> Result<TransitionId, CacheMiss> {
        self.cache
            .restart(actor, state)
            .ok_or(CacheMiss::Restart { actor, state })
    }

    /// Looks up the id of the next copy of a message.
    #[inline]
    pub fn lookup_next_message_copy(&self, message: FlightId) -> Result<FlightId, CacheMiss> {
        self.messages
            .next_copy(message)
            .ok_or(CacheMiss::NextCopy { message })
    }

    /// Computes what a lookup in this table has missed.
    ///
    /// # Errors
    ///
    /// Fails if a rule causes a runtime error, or a role has too many local states.
    pub fn resolve_miss(&mut self, miss: CacheMiss) -> EvalResult<()> {
        match miss {
            CacheMiss::Receive { state, message } => {
                let actor = self.messages.receiver(message);
                let index = self.messages.index_at_receiver(message);
                let id = TransitionBuilder::new(self, actor).receive(state, message)?;
                self.cache.insert_receive(actor, state, index, id);
            }
            CacheMiss::Actions { actor, state } => {
                let actions = TransitionBuilder::new(self, actor).actions(state)?;
                self.cache.insert_actions(actor, state, actions);
            }
            CacheMiss::ObservingActions { actor, states } => {
                let actions = TransitionBuilder::new(self, actor).observing_actions(states)?;
                self.cache.insert_observing_actions(actor, states, actions);
            }
            CacheMiss::Crash { actor, state } => {
                let id = TransitionBuilder::new(self, actor).crash(state)?;
                self.cache.insert_crash(actor, state, id);
            }
            CacheMiss::Restart { actor, state } => {
                let id = TransitionBuilder::new(self, actor).restart(state)?;
                self.cache.insert_restart(actor, state, id);
            }
            CacheMiss::NextCopy { message } => {
                self.intern_next_copy(message);
            }
            CacheMiss::LocalImage { .. }
            | CacheMiss::MessageImage { .. }
            | CacheMiss::MessageRelevance { .. }
            | CacheMiss::DeadReplies { .. }
            | CacheMiss::RowTooNarrow => unreachable!("no lookup in this table returns {miss:?}"),
        }
        Ok(())
    }
}

/// Converts an index in the cast to an actor id.
pub fn to_actor_id(index: usize) -> ActorId {
    ActorId(u8::try_from(index).expect("a cast has fewer actors"))
}
