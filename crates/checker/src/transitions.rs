//! Interns local states and messages, and memoizes the transitions of single actors.
//!
//! Rules are pure, so the effect of a message on an actor in some local state is computed once and
//! cached; from then on, a search only handles numbers. Many threads may look up transitions at the
//! same time. An absent entry is a [`CacheMiss`], which one thread resolves while the others wait.

use crate::compiled::{Word, encode_value_as_word};
use crate::interchangeable::SymmetryClasses;
use crate::local_state::{InFlight, LocalState};
use crate::read_sets::{
    ReadGroup, ReadSet, affected_groups_mask, computed_value_step_invariants,
    group_claims_by_read_set, groups_reading_messages_mask,
};
use crate::spec::SearchSpec;
use hashbrown::HashTable;
use protocol::eval_expr::RegisterLookup;
use protocol::evaluate::{
    Effect, EvalResult, Message, OutgoingMessage, RuleEvaluator, RuntimeError, initial_registers,
};
use protocol::program::{ClaimId, MessageId, Program, RoleId, Rule, Trigger};
use protocol::value::{ActorId, Value};
use rustc_hash::{FxBuildHasher, FxHashMap};
use simulation::claims;
use simulation::settle::{Drive, is_immediate_trigger, run_until_idle};
use simulation::world::{Rules, World, crash_notifications, is_queued_on_arrival};
use std::hash::BuildHasher;

/// The maximum number of local states of one role: more do not fit into sixteen bits.
pub const LOCALS_MAX: usize = 65_535;
/// A safety margin: more local states than a single random walk adds.
const LOCALS_MARGIN: usize = 4_096;

/// The index of a [`Transition`]. The first three values are sentinels.
pub type TransitionId = u32;

/// Not computed yet.
const UNKNOWN: TransitionId = 0;
/// The step changes nothing and sends nothing, so it is not a transition.
pub const NO_EFFECT: TransitionId = 1;
/// The message stays queued: its guards do not hold yet, or older messages are handled first.
pub const DEFERRED: TransitionId = 2;

/// The effect of one step of one actor, in terms of interned states and messages.
#[derive(Clone, Debug, Default)]
pub struct Transition {
    /// The actor's local state afterwards.
    pub local: u16,
    /// The messages that it sends, each as if no identical one were in flight.
    pub sends: Vec<u32>,
    /// The rules that ran, in order.
    pub rules: Vec<u8>,
    /// The argument of the first rule, if that is an action with a parameter.
    pub argument: Option<Box<Value>>,
    /// Whether it handles the message that has waited longest.
    pub handles_inbox: bool,
    /// The intermediate local states, if the actor continues by itself, each with the number of
    /// messages sent up to then.
    pub intermediates: Vec<(u16, usize)>,
    /// The first step invariant about a single register that it violates.
    pub violated_claim: Option<ClaimId>,
    /// Whether it changes an input of a step invariant about a computed value.
    pub affects_step_invariants: bool,
    /// Whether it is a timed action.
    pub is_timed: bool,
    /// Whether it is a manual action.
    pub is_click: bool,
    /// A bit mask of the groups of claims whose inputs it changes.
    pub affected_groups: u64,
}

/// The maximum number of actors in a search if actions read the registers of other actors.
const OBSERVED_ACTORS_MAX: usize = 16;

/// The local states of all actors: the cache key for actions that read other actors.
pub type AllLocalStates = [u16; OBSERVED_ACTORS_MAX];

/// An absent cache entry, which `Model::resolve_miss` can compute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CacheMiss {
    /// The effect of a message on its receiver in a local state.
    Receive(u16, u32),
    /// The actions of an actor in a local state.
    Actions(usize, u16),
    /// The actions of an actor that read other actors, given the local states of all.
    ObservingActions(usize, AllLocalStates),
    /// The effect of a crash.
    Crash(usize, u16),
    /// The effect of a restart.
    Restart(usize, u16),
    /// The number of the next copy of this message.
    NextCopy(u32),
    /// The image of a local state under a permutation: permutation, role and local state.
    LocalImage(usize, usize, u16),
    /// The image of a message under a permutation of actors.
    MessageImage(usize, u32),
    /// The effect that a message can still have on its receiver in a local state.
    MessageRelevance(u32, u16),
    /// Whether all replies to a message are dead at its sender in a local state.
    DeadReplies(u32, u16),
    /// A message has a number for which rows have no bit yet.
    RowTooNarrow,
}

/// The cached transitions of an actor in one local state.
#[derive(Clone, Debug, Default)]
struct CachedTransitions {
    /// The effect of each message, by its index among those to this actor.
    receive: Vec<TransitionId>,
    actions: Option<Vec<TransitionId>>,
    /// How many of these actions are manual, immediate and timed, in this order.
    action_counts: [u32; 3],
    crash: TransitionId,
    restart: TransitionId,
}

/// The interned local states, messages and transitions of a program and a cast.
pub struct TransitionTable<'a> {
    /// The protocol and the cast.
    pub rules: Rules<'a>,
    /// Which actors are interchangeable.
    pub symmetry_classes: SymmetryClasses,
    /// The claims that are checked, in groups that read the same registers.
    pub groups: Vec<ReadGroup>,
    /// A bit mask of the groups that ask what is in flight.
    pub message_groups: u64,
    /// The messages that they ask about, as bits.
    observed_messages: u64,
    /// The messages whose every arrival is a step, as bits.
    tracked_messages: u64,
    /// The read sets of the step invariants about computed values.
    step_invariant_reads: Vec<ReadSet>,
    /// Whether the number of clicks so far is part of a state.
    pub counts_clicks: bool,
    drive: Drive,
    /// Whether a crash and the restart after it are one transition.
    merges_crash_and_restart: bool,
    roles: Vec<usize>,
    /// For each role, a hash table of indices into `locals`, which avoids storing each state twice.
    local_numbers: Vec<HashTable<u16>>,
    locals: Vec<Vec<LocalState>>,
    words: Vec<Vec<Vec<Word>>>,
    local_hashes: Vec<Vec<u64>>,
    message_hashes: Vec<u64>,
    messages: Vec<InFlight>,
    message_numbers: FxHashMap<InFlight, u32>,
    receivers: Vec<u8>,
    /// For each message, its index among those to the same actor. This keeps the caches dense.
    receiver_indices: Vec<u32>,
    /// For each message, the number of its next copy. `UNKNOWN` is 0, which is never a later copy.
    next_copies: Vec<u32>,
    /// For each message, the number of its previous copy; for a first copy, its own.
    previous_copies: Vec<u32>,
    /// The messages of each channel, as bits.
    channel_messages: Vec<Vec<u64>>,
    /// The messages to or from each actor, as bits.
    actor_messages: Vec<Vec<u64>>,
    n_messages_to: Vec<u32>,
    transitions: Vec<Transition>,
    /// The cached transitions, by actor and local state.
    cache: Vec<Vec<CachedTransitions>>,
    /// Whether each actor has actions that read the registers of others.
    observes_others: Vec<bool>,
    /// The cached transitions of those actions.
    observing_actions: FxHashMap<(usize, AllLocalStates), Vec<TransitionId>>,
    bytes: usize,
}

/// The registers of all actors in an [`AllLocalStates`].
#[derive(Debug)]
struct AllRegisters<'t>(Vec<&'t [Value]>);

impl RegisterLookup for AllRegisters<'_> {
    fn registers(&self, actor: ActorId) -> &[Value] {
        self.0[usize::from(actor.0)]
    }
}

impl<'a> TransitionTable<'a> {
    /// Creates an empty table.
    pub fn new(spec: &SearchSpec<'a>) -> TransitionTable<'a> {
        let rules = spec.rules;
        let roles: Vec<usize> = rules
            .cluster
            .actors()
            .map(|actor| usize::from(rules.cluster.role_of(actor).0))
            .collect();
        let actors = roles.len();
        let n_roles = rules.program.roles.len();
        let groups = group_claims_by_read_set(rules.program);

        TransitionTable {
            rules,
            // Instant deliveries happen in the order of the actors, which breaks symmetry.
            symmetry_classes: if spec.reduced && !spec.drive.has_manual_delivery() {
                SymmetryClasses::from_program(rules.program, rules.cluster, &spec.start)
            } else {
                SymmetryClasses::empty(rules.cluster)
            },
            message_groups: groups_reading_messages_mask(&groups),
            observed_messages: rules.program.queried_in_flight_message_mask(),
            tracked_messages: spec.tracked_message_mask(),
            groups,
            step_invariant_reads: computed_value_step_invariants(rules.program)
                .into_iter()
                .map(|(_, reads)| reads)
                .collect(),
            counts_clicks: spec.within.clicks.is_some(),
            drive: spec.drive,
            merges_crash_and_restart: spec.merges_crash_and_restart(),
            local_numbers: vec![HashTable::new(); n_roles],
            locals: vec![Vec::new(); n_roles],
            words: vec![Vec::new(); n_roles],
            local_hashes: vec![Vec::new(); n_roles],
            message_hashes: Vec::new(),
            messages: Vec::new(),
            message_numbers: FxHashMap::default(),
            receivers: Vec::new(),
            receiver_indices: Vec::new(),
            next_copies: Vec::new(),
            previous_copies: Vec::new(),
            // Each pair of actors has a second channel, for crash notifications.
            channel_messages: vec![Vec::new(); 2 * actors * actors],
            actor_messages: vec![Vec::new(); actors],
            n_messages_to: vec![0; actors],
            // Placeholders for `UNKNOWN`, `NO_EFFECT` and `DEFERRED`.
            transitions: vec![Transition::default(); 3],
            cache: vec![Vec::new(); actors],
            observes_others: roles
                .iter()
                .map(|role| rules.program.roles[*role].reads_other_actors())
                .collect(),
            observing_actions: FxHashMap::default(),
            roles,
            bytes: 0,
        }
    }

    /// The protocol.
    pub fn program(&self) -> &'a Program {
        self.rules.program
    }

    /// The number of actors.
    pub fn n_actors(&self) -> usize {
        self.roles.len()
    }

    /// Returns the actors whose registers are in a read set, with their roles.
    pub fn actors_in_read_set(&self, reads: &ReadSet) -> Vec<(usize, usize)> {
        (0..self.n_actors())
            .map(|actor| (actor, self.role(actor)))
            .filter(|(_, role)| reads.registers.contains_key(role))
            .collect()
    }

    /// Whether some role is about to run out of numbers for local states.
    pub fn is_near_local_state_limit(&self) -> bool {
        self.locals
            .iter()
            .any(|locals| locals.len() > LOCALS_MAX - LOCALS_MARGIN)
    }

    /// The approximate size in bytes.
    pub fn memory_bytes(&self) -> usize {
        self.bytes
    }

    /// The number of interned messages.
    pub fn n_messages(&self) -> usize {
        self.messages.len()
    }

    /// The message with this number.
    pub fn message(&self, number: u32) -> &InFlight {
        &self.messages[number as usize]
    }

    /// Whether a claim asks if messages with this name are in flight.
    pub fn is_message_read_by_claims(&self, name: MessageId) -> bool {
        self.observed_messages >> name.0 & 1 == 1
    }

    /// Whether every arrival of a message of this name is a step, even if it has no effect.
    #[inline]
    pub fn is_arrival_always_a_step(&self, name: MessageId) -> bool {
        self.tracked_messages >> name.0 & 1 == 1
    }

    /// The receiver of a message.
    #[inline]
    pub fn receiver(&self, message: u32) -> usize {
        usize::from(self.receivers[message as usize])
    }

    /// Returns one word of the bit set of the messages to or from an actor.
    #[inline]
    pub fn actor_message_mask_word(&self, actor: usize, word_index: usize) -> u64 {
        self.actor_messages[actor]
            .get(word_index)
            .copied()
            .unwrap_or(0)
    }

    /// Returns the channel index of an interned message.
    pub fn message_channel(&self, message: u32) -> usize {
        let InFlight {
            from, to, message, ..
        } = self.message(message);
        self.channel_index(*from, *to, message)
    }

    /// Returns the index of the channel on which a message travels. Crash notifications have
    /// channels of their own, after all others.
    pub fn channel_index(&self, from: ActorId, to: ActorId, message: &Message) -> usize {
        let (from, to, is_crash_notification) = message.channel(self.rules.program, from, to);
        // The layout is that of an array indexed by `[is_crash_notification][from][to]`.
        let kind = usize::from(is_crash_notification) * self.n_actors();
        (kind + usize::from(from.0)) * self.n_actors() + usize::from(to.0)
    }

    /// Returns one word of the bit set of the messages on a channel.
    pub fn channel_message_mask_word(&self, channel: usize, word_index: usize) -> u64 {
        self.channel_messages[channel]
            .get(word_index)
            .copied()
            .unwrap_or(0)
    }

    /// Returns the number that a message gets when the one ahead of it is gone; for the first, its
    /// own.
    pub fn previous_message_copy(&self, message: u32) -> u32 {
        self.previous_copies[message as usize]
    }

    /// The role of an actor.
    #[inline]
    pub fn role(&self, actor: usize) -> usize {
        self.roles[actor]
    }

    /// The local states of a role, by their number.
    pub fn local_states(&self, role: usize) -> &[LocalState] {
        &self.locals[role]
    }

    /// The registers of an actor of a role in a local state.
    #[inline]
    pub fn registers(&self, role: usize, local: u16) -> &[Value] {
        &self.locals[role][usize::from(local)].registers
    }

    /// Whether an actor of a role is up in a local state.
    #[inline]
    pub fn is_alive(&self, role: usize, local: u16) -> bool {
        self.locals[role][usize::from(local)].alive
    }

    /// The registers of an actor of a role in a local state, as integers.
    #[inline]
    pub fn register_words(&self, role: usize, local: u16) -> &[Word] {
        &self.words[role][usize::from(local)]
    }

    /// Returns a hash of a local state that does not change when interchangeable actors are
    /// permuted.
    #[inline]
    pub fn symmetric_local_hash(&self, role: usize, local: u16) -> u64 {
        self.local_hashes[role][usize::from(local)]
    }

    /// Returns a hash of a message that does not change when interchangeable actors are permuted.
    #[inline]
    pub fn symmetric_message_hash(&self, message: u32) -> u64 {
        self.message_hashes[message as usize]
    }

    /// The transition with this id.
    #[inline]
    pub fn transition(&self, id: TransitionId) -> &Transition {
        &self.transitions[id as usize]
    }

    /// Interns a local state of a role, and returns its number.
    ///
    /// # Errors
    ///
    /// Fails if the role has more than [`LOCALS_MAX`] local states.
    pub fn intern_local_state(&mut self, role: usize, local: &LocalState) -> EvalResult<u16> {
        let locals = &self.locals[role];
        let hash = FxBuildHasher.hash_one(local);
        if let Some(number) =
            self.local_numbers[role].find(hash, |index| locals[usize::from(*index)] == *local)
        {
            return Ok(*number);
        }

        let number = locals.len();
        if number >= LOCALS_MAX {
            return Err(RuntimeError {
                message: format!("more than {LOCALS_MAX} local states of one role"),
                range: 0..0,
            });
        }

        let number = u16::try_from(number).expect("the limit is below");
        self.words[role].push(local.registers.iter().map(encode_value_as_word).collect());
        self.local_hashes[role].push(self.symmetry_classes.symmetric_local_hash(local));
        self.locals[role].push(local.clone());

        let locals = &self.locals[role];
        let hash_of = |index: &u16| FxBuildHasher.hash_one(&locals[usize::from(*index)]);
        self.local_numbers[role].insert_unique(hash, number, hash_of);

        // An estimate, which the search compares with its memory limit.
        let inbox_bytes: usize = local
            .inbox
            .iter()
            .map(|(_, message)| message.size_in_bytes())
            .sum();
        let register_bytes: usize = local.registers.iter().map(Value::size_in_bytes).sum();
        self.bytes += 2 * size_of::<LocalState>() + register_bytes + inbox_bytes;
        Ok(number)
    }

    /// Interns a message and all its earlier copies, and returns its number.
    pub fn intern_message(&mut self, message: InFlight) -> u32 {
        if let Some(number) = self.message_numbers.get(&message) {
            return *number;
        }

        let previous = message.copy.checked_sub(1).map(|copy| {
            self.intern_message(InFlight {
                copy,
                ..message.clone()
            })
        });

        let number = u32::try_from(self.messages.len()).expect("a search stops before");
        let (from, to) = (usize::from(message.from.0), usize::from(message.to.0));
        self.receivers.push(message.to.0);
        self.receiver_indices.push(self.n_messages_to[to]);
        self.n_messages_to[to] += 1;
        self.next_copies.push(UNKNOWN);

        // Link the copies here, so that the link exists no matter who interned this one.
        if let Some(previous_number) = previous {
            self.next_copies[previous_number as usize] = number;
        }
        self.previous_copies.push(previous.unwrap_or(number));

        for actor in [from, to] {
            set_message_bit(&mut self.actor_messages[actor], number);
        }
        let channel = self.channel_index(message.from, message.to, &message.message);
        set_message_bit(&mut self.channel_messages[channel], number);

        // The message is stored twice: in `messages`, and as a key of `message_numbers`.
        self.bytes += 2 * (size_of::<InFlight>() + message.message.size_in_bytes()) + 16;
        self.message_hashes
            .push(self.symmetry_classes.symmetric_message_hash(&message));
        self.message_numbers.insert(message.clone(), number);
        self.messages.push(message);
        number
    }

    /// Looks up the effect of a message on its receiver in a local state.
    #[inline]
    pub fn lookup_receive_transition(
        &self,
        local: u16,
        message: u32,
    ) -> Result<TransitionId, CacheMiss> {
        self.cache[self.receiver(message)]
            .get(usize::from(local))
            .and_then(|cached| {
                cached
                    .receive
                    .get(self.receiver_indices[message as usize] as usize)
            })
            .copied()
            .filter(|id| *id != UNKNOWN)
            .ok_or(CacheMiss::Receive(local, message))
    }

    /// Looks up the actions of an actor in a local state. With an automatic drive, these are only
    /// the actions that wait for a click or for time.
    #[inline]
    pub fn lookup_actions(&self, actor: usize, local: u16) -> Result<&[TransitionId], CacheMiss> {
        let cached = self.cache[actor].get(usize::from(local));
        cached
            .and_then(|entry| entry.actions.as_deref())
            .ok_or(CacheMiss::Actions(actor, local))
    }

    /// Whether an actor has actions that read the registers of others.
    #[inline]
    pub fn reads_other_actors(&self, actor: usize) -> bool {
        self.observes_others[actor]
    }

    /// Looks up an actor's actions that read other actors. `local_of` returns each actor's local
    /// state.
    pub fn lookup_actions_reading_others(
        &self,
        actor: usize,
        local_of: impl Fn(usize) -> u16,
    ) -> Result<&[TransitionId], CacheMiss> {
        let mut locals = AllLocalStates::default();
        (0..self.roles.len())
            .zip(&mut locals)
            .for_each(|(other, slot)| *slot = local_of(other));
        self.observing_actions
            .get(&(actor, locals))
            .map(Vec::as_slice)
            .ok_or(CacheMiss::ObservingActions(actor, locals))
    }

    /// Looks up how many actions of an actor in a local state are manual, immediate and timed.
    #[inline]
    pub fn lookup_action_counts_by_kind(
        &self,
        actor: usize,
        local: u16,
    ) -> Result<[u32; 3], CacheMiss> {
        let cached = self.cache[actor]
            .get(usize::from(local))
            .filter(|entry| entry.actions.is_some());
        cached
            .map(|entry| entry.action_counts)
            .ok_or(CacheMiss::Actions(actor, local))
    }

    /// Looks up the effect of a crash, including the restart if both are one transition.
    #[inline]
    pub fn lookup_crash_transition(
        &self,
        actor: usize,
        local: u16,
    ) -> Result<TransitionId, CacheMiss> {
        let cached = self.cache[actor]
            .get(usize::from(local))
            .map(|entry| entry.crash);
        cached
            .filter(|id| *id != UNKNOWN)
            .ok_or(CacheMiss::Crash(actor, local))
    }

    /// Looks up the effect of restarting a crashed actor.
    #[inline]
    pub fn lookup_restart_transition(
        &self,
        actor: usize,
        local: u16,
    ) -> Result<TransitionId, CacheMiss> {
        let cached = self.cache[actor]
            .get(usize::from(local))
            .map(|entry| entry.restart);
        cached
            .filter(|id| *id != UNKNOWN)
            .ok_or(CacheMiss::Restart(actor, local))
    }

    /// Looks up the number of the next copy of a message.
    #[inline]
    pub fn lookup_next_message_copy(&self, message: u32) -> Result<u32, CacheMiss> {
        let copy = self.next_copies[message as usize];
        if copy == UNKNOWN {
            Err(CacheMiss::NextCopy(message))
        } else {
            Ok(copy)
        }
    }

    /// Returns the number of the next copy of a message, if that has been interned.
    #[inline]
    pub fn next_copy_if_interned(&self, message: u32) -> Option<u32> {
        Some(self.next_copies[message as usize]).filter(|copy| *copy != UNKNOWN)
    }

    /// Computes a missing transition or copy of a message.
    ///
    /// # Errors
    ///
    /// Fails if a rule causes a runtime error, or a role has too many local states.
    pub fn resolve_miss(&mut self, miss: CacheMiss) -> EvalResult<()> {
        match miss {
            CacheMiss::Receive(local, message) => self.cache_receive_transition(local, message)?,
            CacheMiss::Actions(actor, local) => {
                let actions = self.compute_action_transitions(actor, local)?;

                // Manual, immediate and timed. Random walks weigh an actor by these counts, without
                // going through its actions.
                let mut counts = [0; 3];
                for id in &actions {
                    let Transition {
                        is_click, is_timed, ..
                    } = self.transition(*id);
                    let kind = if *is_click {
                        0
                    } else {
                        1 + usize::from(*is_timed)
                    };
                    counts[kind] += 1;
                }

                let cached = self.cache_entry_mut(actor, local);
                cached.action_counts = counts;
                cached.actions = Some(actions);
            }

            CacheMiss::ObservingActions(actor, locals) => {
                self.cache_actions_reading_others(actor, locals)?;
            }
            CacheMiss::Crash(actor, local) => {
                let id = self.compute_crash_transition(actor, local)?;
                self.cache_entry_mut(actor, local).crash = id;
            }
            CacheMiss::Restart(actor, local) => {
                let id = self.compute_restart_transition(actor, local)?;
                self.cache_entry_mut(actor, local).restart = id;
            }
            CacheMiss::NextCopy(message) => {
                let original = self.message(message).clone();
                let copy = original.copy + 1;
                self.next_copies[message as usize] =
                    self.intern_message(InFlight { copy, ..original });
            }
            CacheMiss::LocalImage(..)
            | CacheMiss::MessageImage(..)
            | CacheMiss::MessageRelevance(..)
            | CacheMiss::DeadReplies(..)
            | CacheMiss::RowTooNarrow => {
                unreachable!("others fill other misses")
            }
        }
        Ok(())
    }

    /// Computes and caches the effect of a message on its receiver in a local state.
    fn cache_receive_transition(&mut self, local: u16, message: u32) -> EvalResult<()> {
        let InFlight {
            from,
            to,
            message: content,
            ..
        } = self.message(message);
        let from = *from;
        let to = *to;

        let actor = usize::from(to.0);
        let index = self.receiver_indices[message as usize] as usize;
        let state = &self.locals[self.roles[actor]][usize::from(local)];
        let is_in_order = self.rules.program.has_fifo_channels();
        let is_queued = is_queued_on_arrival(self.rules, to, content);

        let id = if !state.alive {
            // A message that reaches a crashed actor is lost.
            NO_EFFECT
        } else if is_in_order && is_queued {
            self.compute_enqueue_transition(to, local, message)?
        } else {
            // A queued message waits for its guards, and for those before it.
            let context = self.rule_evaluator(to, &state.registers);
            let must_wait = is_queued
                && (!context.accepts_message(content, from)?
                    || oldest_ready_inbox_index(&context, state)?.is_some());
            if must_wait {
                DEFERRED
            } else {
                let effect = context.receive_message(content, from)?;
                self.add_transition_unless_no_effect(to, local, effect)?
            }
        };

        let receive = &mut self.cache_entry_mut(actor, local).receive;
        let grown = (index + 1).saturating_sub(receive.len());
        receive.resize(receive.len().max(index + 1), UNKNOWN);
        receive[index] = id;
        // A `TransitionId` has four bytes.
        self.bytes += grown * 4;
        Ok(())
    }

    /// Computes the transition that adds a queued message to its receiver's inbox.
    fn compute_enqueue_transition(
        &mut self,
        to: ActorId,
        local: u16,
        message: u32,
    ) -> EvalResult<TransitionId> {
        let role = self.roles[usize::from(to.0)];
        let mut state = self.locals[role][usize::from(local)].clone();
        let InFlight { from, message, .. } = self.message(message).clone();
        state.inbox.push((from, message));
        let enqueued = self.intern_local_state(role, &state)?;
        let transition = self.build_transition(to, enqueued, None)?;
        Ok(self.annotate_and_store_transition(role, local, transition))
    }

    fn compute_action_transitions(
        &mut self,
        actor: usize,
        local: u16,
    ) -> EvalResult<Vec<TransitionId>> {
        let id = to_actor_id(actor);
        let state = self.locals[self.roles[actor]][usize::from(local)].clone();
        let mut actions = Vec::new();
        if !state.alive {
            return Ok(actions);
        }

        // Handling a queued message counts as an action. It is stored even if its rule has no
        // effect, because the inbox changes.
        if let Some(index) =
            oldest_ready_inbox_index(&self.rule_evaluator(id, &state.registers), &state)?
        {
            let mut inbox = state.inbox.clone();
            let (from, message) = inbox.remove(index);
            let role = self.roles[actor];
            let rest = LocalState {
                inbox,
                ..state.clone()
            };
            let dequeued = self.intern_local_state(role, &rest)?;
            let effect = self
                .rule_evaluator(id, &state.registers)
                .receive_message(&message, from)?;
            let handled = Transition {
                handles_inbox: true,
                ..self.build_transition(id, dequeued, effect)?
            };
            actions.push(self.annotate_and_store_transition(role, local, handled));
        }

        for choice in self
            .rule_evaluator(id, &state.registers)
            .enabled_actions()?
        {
            // With an automatic drive, immediate actions are part of the preceding transition.
            if self.drive.is_automatic() && self.is_immediate_action(actor, choice.rule) {
                continue;
            }

            let effect = self
                .rule_evaluator(id, &state.registers)
                .run_action(choice)?;
            let transition = self.add_transition_unless_no_effect(id, local, Some(effect))?;
            actions.extend(Some(transition).filter(|id| *id != NO_EFFECT));
        }
        Ok(actions)
    }

    /// Computes and caches an actor's actions that read other actors.
    fn cache_actions_reading_others(
        &mut self,
        actor: usize,
        locals: AllLocalStates,
    ) -> EvalResult<()> {
        // `locals` holds only the first actors of a larger cast, so it would not identify the
        // state.
        if self.roles.len() > OBSERVED_ACTORS_MAX {
            return Err(RuntimeError {
                message: format!("more than {OBSERVED_ACTORS_MAX} actors who look at each other"),
                range: 0..0,
            });
        }

        let role = self.roles[actor];
        let local = locals[actor];
        let state = &self.locals[role][usize::from(local)];

        let others = self
            .roles
            .iter()
            .zip(locals)
            .map(|(role, local)| self.registers(*role, local));
        let others = AllRegisters(others.collect());
        let context = RuleEvaluator {
            others: Some(&others),
            ..self.rule_evaluator(to_actor_id(actor), &state.registers)
        };

        // The evaluator borrows the table, so all effects are computed before any is interned.
        let rules = &self.rules.program.roles[role].rules;
        let mut effects = Vec::new();
        if state.alive {
            for choice in context.enabled_actions()? {
                // The other actions depend on this actor alone, and are cached by its local state.
                if rules[choice.rule].looks {
                    effects.push(context.run_action(choice)?);
                }
            }
        }

        let mut actions = Vec::new();
        for effect in effects {
            let transition =
                self.add_transition_unless_no_effect(to_actor_id(actor), local, Some(effect))?;
            actions.extend(Some(transition).filter(|id| *id != NO_EFFECT));
        }

        self.bytes += size_of::<(usize, AllLocalStates)>() + 2 * size_of::<Vec<u32>>();
        self.observing_actions.insert((actor, locals), actions);
        Ok(())
    }

    fn compute_crash_transition(&mut self, actor: usize, local: u16) -> EvalResult<TransitionId> {
        let role = self.roles[actor];
        let mut state = self.locals[role][usize::from(local)].clone();
        if !state.alive || !self.may_crash(actor) {
            return Ok(NO_EFFECT);
        }

        // Queued messages are lost. The registers stay, because a restart may keep some of them.
        state.alive = false;
        state.inbox.clear();
        let down = self.intern_local_state(role, &state)?;
        // No claim sees the actor down, so only the change from before to after counts.
        if self.merges_crash_and_restart {
            let id = self.compute_restart_transition(actor, down)?;
            let both = self.transition(id).clone();
            if both.local == local && both.sends.is_empty() && both.intermediates.is_empty() {
                return Ok(NO_EFFECT);
            }
            return Ok(self.annotate_and_store_transition(role, local, both));
        }

        let mut sends = Vec::new();
        for OutgoingMessage { message, to, .. } in
            crash_notifications(self.rules, to_actor_id(actor))
        {
            sends.push(self.intern_message(InFlight {
                from: to,
                to,
                message,
                copy: 0,
            }));
        }

        let crash = Transition {
            local: down,
            sends,
            ..Transition::default()
        };
        Ok(self.annotate_and_store_transition(role, local, crash))
    }

    fn compute_restart_transition(&mut self, actor: usize, local: u16) -> EvalResult<TransitionId> {
        let id = to_actor_id(actor);
        let role = self.roles[actor];
        let state = self.locals[role][usize::from(local)].clone();
        if state.alive {
            return Ok(NO_EFFECT);
        }

        let Rules { program, cluster } = self.rules;
        let registers = initial_registers(program, cluster, id, Some(&state.registers))?;
        let effect = self.rule_evaluator(id, &registers).run_restart_rule()?;

        let restarted = LocalState {
            registers,
            alive: true,
            inbox: Vec::new(),
        };
        let up = self.intern_local_state(role, &restarted)?;

        let has_rule = effect.is_some();
        let mut transition = self.build_transition(id, up, effect)?;

        // The state right after the restart has to be checked too. With a restart rule,
        // `append_effect` records the intermediate states.
        if !has_rule && transition.local != up {
            transition.intermediates.insert(0, (up, 0));
        }

        Ok(self.annotate_and_store_transition(role, local, transition))
    }

    /// Interns the transition that an effect causes, or returns `NO_EFFECT`.
    fn add_transition_unless_no_effect(
        &mut self,
        actor: ActorId,
        before: u16,
        effect: Option<Effect>,
    ) -> EvalResult<TransitionId> {
        let role = self.roles[usize::from(actor.0)];
        let transition = self.build_transition(actor, before, effect)?;
        if transition.local == before
            && transition.sends.is_empty()
            && transition.intermediates.is_empty()
        {
            Ok(NO_EFFECT)
        } else {
            Ok(self.annotate_and_store_transition(role, before, transition))
        }
    }

    /// Builds the transition for an effect. With an automatic drive, it includes everything that
    /// the actor then does immediately.
    fn build_transition(
        &mut self,
        actor: ActorId,
        before: u16,
        effect: Option<Effect>,
    ) -> EvalResult<Transition> {
        let mut transition = Transition {
            local: before,
            ..Transition::default()
        };

        let mut sends = Vec::new();
        if let Some(mut effect) = effect {
            transition.argument = effect.parameter.take().map(Box::new);
            self.append_effect(actor, effect, None, &mut transition, &mut sends)?;
        }

        if self.drive.is_automatic() {
            let rules = self.rules;
            run_until_idle(
                rules,
                actor,
                &mut (&mut *self, &mut transition, &mut sends),
                |(table, transition, _)| table.next_immediate_effect(actor, transition.local),
                |(table, transition, sends), (handled, effect)| {
                    table.append_effect(actor, effect, handled, transition, sends)
                },
            )?;
        }

        for OutgoingMessage { message, to, .. } in sends {
            let number = self.intern_message(InFlight {
                from: actor,
                to,
                message,
                copy: 0,
            });
            transition.sends.push(number);
        }
        Ok(transition)
    }

    /// Appends the effect of one rule to a transition. `handled` is the inbox index of the message
    /// that the rule handles.
    fn append_effect(
        &mut self,
        actor: ActorId,
        effect: Effect,
        handled: Option<usize>,
        transition: &mut Transition,
        sends: &mut Vec<OutgoingMessage>,
    ) -> EvalResult<()> {
        let role = self.roles[usize::from(actor.0)];
        let mut inbox = self.locals[role][usize::from(transition.local)]
            .inbox
            .clone();
        if let Some(index) = handled {
            inbox.remove(index);
        }

        let after = LocalState {
            registers: effect.registers,
            alive: true,
            inbox,
        };
        let after = self.intern_local_state(role, &after)?;

        // The state before the first rule is the source of the transition, not an intermediate
        // state.
        if !transition.rules.is_empty() {
            transition
                .intermediates
                .push((transition.local, sends.len()));
        }

        transition.local = after;
        sends.extend(effect.sends);
        transition
            .rules
            .push(u8::try_from(effect.rule).expect("a role has fewer rules"));
        Ok(())
    }

    /// Returns the effect of the next thing that an actor does without waiting. Where channels keep
    /// order, it handles queued messages immediately, and the inbox index is returned too;
    /// elsewhere, queued messages count as in flight.
    fn next_immediate_effect(
        &self,
        actor: ActorId,
        local: u16,
    ) -> EvalResult<Option<(Option<usize>, Effect)>> {
        let actor_index = usize::from(actor.0);
        let state = &self.locals[self.roles[actor_index]][usize::from(local)];
        let context = self.rule_evaluator(actor, &state.registers);

        if self.rules.program.has_fifo_channels()
            && let Some(index) = oldest_ready_inbox_index(&context, state)?
        {
            let (from, message) = &state.inbox[index];
            let effect = context.receive_message(message, *from)?;
            return Ok(effect.map(|effect| (Some(index), effect)));
        }

        let next = context
            .enabled_actions()?
            .into_iter()
            .find(|action| self.is_immediate_action(actor_index, action.rule));
        match next {
            Some(choice) => Ok(Some((None, context.run_action(choice)?))),
            None => Ok(None),
        }
    }

    fn is_immediate_action(&self, actor: usize, rule: usize) -> bool {
        is_immediate_trigger(&self.rules.program.roles[self.roles[actor]].rules[rule].trigger)
    }

    /// Returns the first step invariant about a single register that is violated along a path of
    /// local states.
    fn find_violated_register_invariant(
        &self,
        role: usize,
        before: u16,
        path: &[u16],
    ) -> Option<ClaimId> {
        let role_id = RoleId(role as u8);
        let mut before = self.registers(role, before);

        for after in path {
            let after = self.registers(role, *after);
            let mut claims = self.rules.program.claims_with_ids();
            let violated = claims.find(|(_, claim)| {
                claims::violates_register_invariant(claim, role_id, before, after)
            });
            if let Some((claim, _)) = violated {
                return Some(claim);
            }
            before = after;
        }
        None
    }

    /// Whether an actor belongs to the service, so that it may crash.
    pub fn may_crash(&self, actor: usize) -> bool {
        !World::is_outside_service(self.rules, to_actor_id(actor))
    }

    /// Computes how a transition from a local state affects the claims, stores it, and returns its
    /// id.
    fn annotate_and_store_transition(
        &mut self,
        role: usize,
        before: u16,
        mut transition: Transition,
    ) -> TransitionId {
        let path: Vec<u16> = transition
            .intermediates
            .iter()
            .map(|(local, _)| *local)
            .chain([transition.local])
            .collect();
        transition.violated_claim = self.find_violated_register_invariant(role, before, &path);

        let rules = &self.rules.program.roles[role].rules;
        let first = transition
            .rules
            .first()
            .map(|rule| &rules[usize::from(*rule)]);
        transition.is_timed = first
            .is_some_and(|rule| matches!(rule.trigger, Trigger::Action { after: Some(_), .. }));
        transition.is_click = first.is_some_and(Rule::is_click_action);

        // Groups are rechecked only for the final state; intermediate states are checked against
        // all of them. Step invariants also see a change that a later rule undoes, hence the whole
        // path.
        let local = |number: u16| &self.locals[role][usize::from(number)];
        transition.affected_groups =
            affected_groups_mask(&self.groups, role, local(before), local(transition.local));
        transition.affects_step_invariants = path.iter().any(|after| {
            self.step_invariant_reads
                .iter()
                .any(|reads| reads.sees_difference_between(role, local(before), local(*after)))
        });

        let Transition {
            sends,
            rules,
            intermediates: between,
            ..
        } = &transition;
        // A message number has 4 bytes, a rule 1, and an intermediate state 16 on a 64-bit machine.
        self.bytes += size_of::<Transition>() + sends.len() * 4 + rules.len() + between.len() * 16;
        self.transitions.push(transition);
        u32::try_from(self.transitions.len() - 1).expect("a search stops before")
    }

    fn cache_entry_mut(&mut self, actor: usize, local: u16) -> &mut CachedTransitions {
        let entries = &mut self.cache[actor];
        let index = usize::from(local);
        if entries.len() <= index {
            self.bytes += (index + 1 - entries.len()) * size_of::<CachedTransitions>();
            entries.resize(index + 1, CachedTransitions::default());
        }
        &mut entries[index]
    }

    fn rule_evaluator<'b>(&'b self, actor: ActorId, registers: &'b [Value]) -> RuleEvaluator<'b> {
        let Rules { program, cluster } = self.rules;
        RuleEvaluator {
            program,
            cluster,
            actor,
            registers,
            others: None,
            needs_sentences: false,
            needs_labels: false,
        }
    }
}

/// Returns the inbox index of the oldest message that an actor can handle.
fn oldest_ready_inbox_index(
    context: &RuleEvaluator<'_>,
    state: &LocalState,
) -> EvalResult<Option<usize>> {
    for (index, (from, message)) in state.inbox.iter().enumerate() {
        if context.accepts_message(message, *from)? {
            return Ok(Some(index));
        }
    }
    Ok(None)
}

/// Adds a message to a bit set, which grows as needed.
fn set_message_bit(bits: &mut Vec<u64>, message: u32) {
    let word = message as usize / 64;
    bits.resize(bits.len().max(word + 1), 0);
    bits[word] |= 1 << (message % 64);
}

/// Converts an index in the cast to an actor id.
pub fn to_actor_id(index: usize) -> ActorId {
    ActorId(u8::try_from(index).expect("a cast has fewer actors"))
}
