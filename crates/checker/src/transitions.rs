//! Interns local states and messages, and memoizes the transitions of single actors.
//!
//! Rules are pure, so the effect of a message on an actor in some local state is computed once and
//! cached; from then on, a search only handles numbers. Many threads may look up transitions at the
//! same time. An absent entry is a [`CacheMiss`], which one thread resolves while the others wait.

use crate::compiled::{Word, word};
use crate::interchangeable::Blocks;
use crate::local::{InFlight, LocalState};
use crate::question::Question;
use crate::reads::{Group, Reads, asking_of_messages, followed, groups, touched};
use hashbrown::HashTable;
use protocol::evaluate::{Acting, Computed, Effect, Message, RuntimeError, Sent, first};
use protocol::frame::Everyone;
use protocol::program::{ClaimId, MessageId, Program, RoleId, Rule, Trigger};
use protocol::value::{ActorId, Value};
use rustc_hash::{FxBuildHasher, FxHashMap};
use simulation::claims;
use simulation::settle::{Drive, is_immediate, settle};
use simulation::world::{Rules, World, is_queued, told_of_crash};
use std::hash::BuildHasher;

/// The maximum number of local states of one role: more do not fit into sixteen bits.
pub const LOCALS_MAX: usize = 65_535;
/// A safety margin: more local states than a single random walk adds.
const ROOM: usize = 4_096;

/// The index of a [`Transition`]. The first three values are sentinels.
pub type TransitionId = u32;

/// Not computed yet.
const UNKNOWN: TransitionId = 0;
/// The step changes nothing and sends nothing, so it is not a transition.
pub const NOTHING: TransitionId = 1;
/// The message stays queued: its guards do not hold yet, or older messages are handled first.
pub const LATER: TransitionId = 2;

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
    pub chosen: Option<Box<Value>>,
    /// Whether it handles the message that has waited longest.
    pub handles: bool,
    /// The intermediate local states, if the actor continues by itself, each with the number of
    /// messages sent up to then.
    pub between: Vec<(u16, usize)>,
    /// The first step invariant about a single register that it violates.
    pub breaks: Option<ClaimId>,
    /// Whether it changes an input of a step invariant about a computed value.
    pub is_followed: bool,
    /// Whether it is a timed action.
    pub is_timed: bool,
    /// Whether it is a manual action.
    pub is_click: bool,
    /// A bit mask of the groups of claims whose inputs it changes.
    pub touched: u64,
}

/// The maximum number of actors in a search if actions read the registers of other actors.
const LOOKED_AT_MAX: usize = 16;

/// The local states of all actors: the cache key for actions that read other actors.
pub type View = [u16; LOOKED_AT_MAX];

/// An absent cache entry, which [`crate::model::Model::resolve_miss`] can compute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Miss {
    /// The effect of a message on its receiver in a local state.
    Receive(u16, u32),
    /// The actions of an actor in a local state.
    Actions(usize, u16),
    /// The actions of an actor that read other actors, given the local states of all.
    Look(usize, View),
    /// The effect of a crash.
    Crash(usize, u16),
    /// The effect of a restart.
    Restart(usize, u16),
    /// The number of the next copy of this message.
    Copy(u32),
    /// The image of a local state under a permutation: permutation, role and local state.
    Image(usize, usize, u16),
    /// The image of a message under a permutation of actors.
    MessageImage(usize, u32),
    /// The effect that a message can still have on its receiver in a local state.
    Use(u32, u16),
    /// Whether all replies to a message are dead at its sender in a local state.
    Answers(u32, u16),
    /// A message has a number for which rows have no bit yet.
    Wide,
}

/// The cached transitions of an actor in one local state.
#[derive(Clone, Debug, Default)]
struct KnownState {
    /// The effect of each message, by its index among those to this actor.
    receive: Vec<TransitionId>,
    actions: Option<Vec<TransitionId>>,
    /// How many of these actions are manual, immediate and timed, in this order.
    ready: [u32; 3],
    crash: TransitionId,
    restart: TransitionId,
}

/// The interned local states, messages and transitions of a program and a cast.
pub struct Transitions<'a> {
    /// The protocol and the cast.
    pub rules: Rules<'a>,
    /// Which actors are interchangeable.
    pub blocks: Blocks,
    /// The claims that are checked, in groups that read the same registers.
    pub groups: Vec<Group>,
    /// A bit mask of the groups that ask what is in flight.
    pub watching: u64,
    /// The messages that they ask about, as bits.
    asked: u64,
    /// The messages whose every arrival is a step, as bits.
    counted: u64,
    /// The read sets of the step invariants about computed values.
    followed: Vec<Reads>,
    /// Whether the number of clicks so far is part of a state.
    pub counts_clicks: bool,
    drive: Drive,
    /// Whether a crash and the restart after it are one transition.
    at_once: bool,
    roles: Vec<usize>,
    /// For each role, a hash table of indices into `locals`, which avoids storing each state twice.
    numbers: Vec<HashTable<u16>>,
    locals: Vec<Vec<LocalState>>,
    words: Vec<Vec<Vec<Word>>>,
    shapes: Vec<Vec<u64>>,
    message_shapes: Vec<u64>,
    messages: Vec<InFlight>,
    message_numbers: FxHashMap<InFlight, u32>,
    receivers: Vec<u8>,
    /// For each message, its index among those to the same actor. This keeps the caches dense.
    places: Vec<u32>,
    /// For each message, the number of its next copy. `UNKNOWN` is 0, which is never a later copy.
    copies: Vec<u32>,
    /// For each message, the number of its previous copy; for a first copy, its own.
    nearer: Vec<u32>,
    /// The messages of each channel, as bits.
    messages_on: Vec<Vec<u64>>,
    /// The messages to or from each actor, as bits.
    messages_of: Vec<Vec<u64>>,
    arriving: Vec<u32>,
    transitions: Vec<Transition>,
    /// The cached transitions, by actor and local state.
    known: Vec<Vec<KnownState>>,
    /// Whether each actor has actions that read the registers of others.
    looks: Vec<bool>,
    /// The cached transitions of those actions.
    looked: FxHashMap<(usize, View), Vec<TransitionId>>,
    bytes: usize,
}

/// The registers of all actors in an [`AllLocalStates`].
#[derive(Debug)]
struct Looked<'t>(Vec<&'t [Value]>);

impl Everyone for Looked<'_> {
    fn registers(&self, actor: ActorId) -> &[Value] {
        self.0[usize::from(actor.0)]
    }
}

impl<'a> Transitions<'a> {
    /// Creates an empty table.
    pub fn new(spec: &Question<'a>) -> Transitions<'a> {
        let rules = spec.rules;
        let roles: Vec<usize> = rules
            .cluster
            .actors()
            .map(|actor| usize::from(rules.cluster.role(actor).0))
            .collect();
        let actors = roles.len();
        let n_roles = rules.program.roles.len();
        let groups = groups(rules.program);

        Transitions {
            rules,
            // Instant deliveries happen in the order of the actors, which breaks symmetry.
            blocks: if spec.reduced && !spec.drive.is_network() {
                Blocks::of(rules.program, rules.cluster, &spec.start)
            } else {
                Blocks::none(rules.cluster)
            },
            watching: asking_of_messages(&groups),
            asked: rules.program.asked_of_messages(),
            counted: spec.counted_messages(),
            groups,
            followed: followed(rules.program)
                .into_iter()
                .map(|(_, reads)| reads)
                .collect(),
            counts_clicks: spec.within.clicks.is_some(),
            drive: spec.drive,
            at_once: spec.crash_is_restart(),
            numbers: vec![HashTable::new(); n_roles],
            locals: vec![Vec::new(); n_roles],
            words: vec![Vec::new(); n_roles],
            shapes: vec![Vec::new(); n_roles],
            message_shapes: Vec::new(),
            messages: Vec::new(),
            message_numbers: FxHashMap::default(),
            receivers: Vec::new(),
            places: Vec::new(),
            copies: Vec::new(),
            nearer: Vec::new(),
            // Each pair of actors has a second channel, for crash notifications.
            messages_on: vec![Vec::new(); 2 * actors * actors],
            messages_of: vec![Vec::new(); actors],
            arriving: vec![0; actors],
            // Placeholders for `UNKNOWN`, `NO_EFFECT` and `DEFERRED`.
            transitions: vec![Transition::default(); 3],
            known: vec![Vec::new(); actors],
            looks: roles
                .iter()
                .map(|role| rules.program.roles[*role].looks())
                .collect(),
            looked: FxHashMap::default(),
            roles,
            bytes: 0,
        }
    }

    /// The protocol.
    pub fn program(&self) -> &'a Program {
        self.rules.program
    }

    /// The number of actors.
    pub fn actors(&self) -> usize {
        self.roles.len()
    }

    /// Returns the actors whose registers are in a read set, with their roles.
    pub fn actors_read(&self, reads: &Reads) -> Vec<(usize, usize)> {
        (0..self.actors())
            .map(|actor| (actor, self.role(actor)))
            .filter(|(_, role)| reads.registers.contains_key(role))
            .collect()
    }

    /// Whether some role is about to run out of numbers for local states.
    pub fn is_nearly_full(&self) -> bool {
        self.locals
            .iter()
            .any(|locals| locals.len() > LOCALS_MAX - ROOM)
    }

    /// The approximate size in bytes.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// The number of interned messages.
    pub fn messages(&self) -> usize {
        self.messages.len()
    }

    /// The message with this number.
    pub fn message(&self, number: u32) -> &InFlight {
        &self.messages[number as usize]
    }

    /// Whether a claim asks if messages with this name are in flight.
    pub fn is_asked(&self, name: MessageId) -> bool {
        self.asked >> name.0 & 1 == 1
    }

    /// Whether every arrival of a message of this name is a step, even if it has no effect.
    #[inline]
    pub fn is_counted(&self, name: MessageId) -> bool {
        self.counted >> name.0 & 1 == 1
    }

    /// The receiver of a message.
    #[inline]
    pub fn receiver(&self, message: u32) -> usize {
        usize::from(self.receivers[message as usize])
    }

    /// Returns one word of the bit set of the messages to or from an actor.
    #[inline]
    pub fn messages_of(&self, actor: usize, word_index: usize) -> u64 {
        self.messages_of[actor]
            .get(word_index)
            .copied()
            .unwrap_or(0)
    }

    /// Returns the channel index of an interned message.
    pub fn channel(&self, message: u32) -> usize {
        let InFlight {
            from, to, message, ..
        } = self.message(message);
        self.channel_of(*from, *to, message)
    }

    /// Returns the index of the channel on which a message travels. Crash notifications have
    /// channels of their own, after all others.
    pub fn channel_of(&self, from: ActorId, to: ActorId, message: &Message) -> usize {
        let (from, to, is_crash_notification) = message.channel(self.rules.program, from, to);
        let kind = usize::from(is_crash_notification) * self.actors();
        (kind + usize::from(from.0)) * self.actors() + usize::from(to.0)
    }

    /// Returns one word of the bit set of the messages on a channel.
    pub fn messages_on(&self, channel: usize, word_index: usize) -> u64 {
        self.messages_on[channel]
            .get(word_index)
            .copied()
            .unwrap_or(0)
    }

    /// Returns the number that a message gets when the one ahead of it is gone; for the first, its
    /// own.
    pub fn nearer(&self, message: u32) -> u32 {
        self.nearer[message as usize]
    }

    /// The role of an actor.
    #[inline]
    pub fn role(&self, actor: usize) -> usize {
        self.roles[actor]
    }

    /// The local states of a role, by their number.
    pub fn locals(&self, role: usize) -> &[LocalState] {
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
    pub fn words(&self, role: usize, local: u16) -> &[Word] {
        &self.words[role][usize::from(local)]
    }

    /// Returns a hash of a local state that does not change when interchangeable actors are
    /// permuted.
    #[inline]
    pub fn local_shape(&self, role: usize, local: u16) -> u64 {
        self.shapes[role][usize::from(local)]
    }

    /// Returns a hash of a message that does not change when interchangeable actors are permuted.
    #[inline]
    pub fn message_shape(&self, message: u32) -> u64 {
        self.message_shapes[message as usize]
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
    pub fn local(&mut self, role: usize, local: &LocalState) -> Computed<u16> {
        let locals = &self.locals[role];
        let hash = FxBuildHasher.hash_one(local);
        if let Some(number) =
            self.numbers[role].find(hash, |index| locals[usize::from(*index)] == *local)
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
        self.words[role].push(local.registers.iter().map(word).collect());
        self.shapes[role].push(self.blocks.local_shape(local));
        self.locals[role].push(local.clone());

        let locals = &self.locals[role];
        let hash_of = |index: &u16| FxBuildHasher.hash_one(&locals[usize::from(*index)]);
        self.numbers[role].insert_unique(hash, number, hash_of);

        let inbox_bytes: usize = local.waits.iter().map(|(_, message)| message.bytes()).sum();
        let register_bytes: usize = local.registers.iter().map(Value::bytes).sum();
        self.bytes += 2 * size_of::<LocalState>() + register_bytes + inbox_bytes;
        Ok(number)
    }

    /// Interns a message and all its earlier copies, and returns its number.
    pub fn message_number(&mut self, message: InFlight) -> u32 {
        if let Some(number) = self.message_numbers.get(&message) {
            return *number;
        }

        let previous = message.copy.checked_sub(1).map(|copy| {
            self.message_number(InFlight {
                copy,
                ..message.clone()
            })
        });

        let number = u32::try_from(self.messages.len()).expect("a search stops before");
        let (from, to) = (usize::from(message.from.0), usize::from(message.to.0));
        self.receivers.push(message.to.0);
        self.places.push(self.arriving[to]);
        self.arriving[to] += 1;
        self.copies.push(UNKNOWN);

        // Link the copies here, so that the link exists no matter who interned this one.
        if let Some(previous_number) = previous {
            self.copies[previous_number as usize] = number;
        }
        self.nearer.push(previous.unwrap_or(number));

        for actor in [from, to] {
            note(&mut self.messages_of[actor], number);
        }
        let channel = self.channel_of(message.from, message.to, &message.message);
        note(&mut self.messages_on[channel], number);

        self.bytes += 2 * (size_of::<InFlight>() + message.message.bytes()) + 16;
        self.message_shapes
            .push(self.blocks.message_shape(&message));
        self.message_numbers.insert(message.clone(), number);
        self.messages.push(message);
        number
    }

    /// Looks up the effect of a message on its receiver in a local state.
    #[inline]
    pub fn receive(&self, local: u16, message: u32) -> Result<TransitionId, Miss> {
        self.known[self.receiver(message)]
            .get(usize::from(local))
            .and_then(|cached| cached.receive.get(self.places[message as usize] as usize))
            .copied()
            .filter(|id| *id != UNKNOWN)
            .ok_or(Miss::Receive(local, message))
    }

    /// Looks up the actions of an actor in a local state. With an automatic drive, these are only
    /// the actions that wait for a click or for time.
    #[inline]
    pub fn actions(&self, actor: usize, local: u16) -> Result<&[TransitionId], Miss> {
        let cached = self.known[actor].get(usize::from(local));
        cached
            .and_then(|entry| entry.actions.as_deref())
            .ok_or(Miss::Actions(actor, local))
    }

    /// Whether an actor has actions that read the registers of others.
    #[inline]
    pub fn looks(&self, actor: usize) -> bool {
        self.looks[actor]
    }

    /// Looks up an actor's actions that read other actors. `local_of` returns each actor's local
    /// state.
    pub fn looking(
        &self,
        actor: usize,
        local_of: impl Fn(usize) -> u16,
    ) -> Result<&[TransitionId], Miss> {
        let mut locals = View::default();
        (0..self.roles.len())
            .zip(&mut locals)
            .for_each(|(other, slot)| *slot = local_of(other));
        self.looked
            .get(&(actor, locals))
            .map(Vec::as_slice)
            .ok_or(Miss::Look(actor, locals))
    }

    /// Looks up how many actions of an actor in a local state are manual, immediate and timed.
    #[inline]
    pub fn ready(&self, actor: usize, local: u16) -> Result<[u32; 3], Miss> {
        let cached = self.known[actor]
            .get(usize::from(local))
            .filter(|entry| entry.actions.is_some());
        cached
            .map(|entry| entry.ready)
            .ok_or(Miss::Actions(actor, local))
    }

    /// Looks up the effect of a crash, including the restart if both are one transition.
    #[inline]
    pub fn crash(&self, actor: usize, local: u16) -> Result<TransitionId, Miss> {
        let cached = self.known[actor]
            .get(usize::from(local))
            .map(|entry| entry.crash);
        cached
            .filter(|id| *id != UNKNOWN)
            .ok_or(Miss::Crash(actor, local))
    }

    /// Looks up the effect of restarting a crashed actor.
    #[inline]
    pub fn restart(&self, actor: usize, local: u16) -> Result<TransitionId, Miss> {
        let cached = self.known[actor]
            .get(usize::from(local))
            .map(|entry| entry.restart);
        cached
            .filter(|id| *id != UNKNOWN)
            .ok_or(Miss::Restart(actor, local))
    }

    /// Looks up the number of the next copy of a message.
    #[inline]
    pub fn copy(&self, message: u32) -> Result<u32, Miss> {
        let copy = self.copies[message as usize];
        if copy == UNKNOWN {
            Err(Miss::Copy(message))
        } else {
            Ok(copy)
        }
    }

    /// Returns the number of the next copy of a message, if that has been interned.
    #[inline]
    pub fn known_copy(&self, message: u32) -> Option<u32> {
        Some(self.copies[message as usize]).filter(|copy| *copy != UNKNOWN)
    }

    /// Computes a missing transition or copy of a message.
    ///
    /// # Errors
    ///
    /// Fails if a rule causes a runtime error, or a role has too many local states.
    pub fn fill(&mut self, miss: Miss) -> Computed<()> {
        match miss {
            Miss::Receive(local, message) => self.find_receipt(local, message)?,
            Miss::Actions(actor, local) => {
                let actions = self.find_actions(actor, local)?;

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

                let cached = self.known(actor, local);
                cached.ready = counts;
                cached.actions = Some(actions);
            }

            Miss::Look(actor, locals) => self.look(actor, locals)?,
            Miss::Crash(actor, local) => {
                let id = self.find_crash(actor, local)?;
                self.known(actor, local).crash = id;
            }
            Miss::Restart(actor, local) => {
                let id = self.find_restart(actor, local)?;
                self.known(actor, local).restart = id;
            }
            Miss::Copy(message) => {
                let original = self.message(message).clone();
                let copy = original.copy + 1;
                self.copies[message as usize] = self.message_number(InFlight { copy, ..original });
            }
            Miss::Image(..)
            | Miss::MessageImage(..)
            | Miss::Use(..)
            | Miss::Answers(..)
            | Miss::Wide => {
                unreachable!("others fill other misses")
            }
        }
        Ok(())
    }

    /// Computes and caches the effect of a message on its receiver in a local state.
    fn find_receipt(&mut self, local: u16, message: u32) -> Computed<()> {
        let InFlight {
            from,
            to,
            message: content,
            ..
        } = self.message(message);
        let from = *from;
        let to = *to;

        let actor = usize::from(to.0);
        let index = self.places[message as usize] as usize;
        let state = &self.locals[self.roles[actor]][usize::from(local)];
        let is_in_order = self.rules.program.keeps_order();
        let is_queued = is_queued(self.rules, to, content);

        let id = if !state.alive {
            NOTHING
        } else if is_in_order && is_queued {
            self.find_arrival(to, local, message)?
        } else {
            // A queued message waits for its guards, and for those before it.
            let context = self.acting(to, &state.registers);
            let must_wait = is_queued
                && (!context.takes(content, from)? || first_waiting(&context, state)?.is_some());
            if must_wait {
                LATER
            } else {
                let effect = context.receive(content, from)?;
                self.transition_of(to, local, effect)?
            }
        };

        let receive = &mut self.known(actor, local).receive;
        let grown = (index + 1).saturating_sub(receive.len());
        receive.resize(receive.len().max(index + 1), UNKNOWN);
        receive[index] = id;
        self.bytes += grown * 4;
        Ok(())
    }

    /// Computes the transition that adds a queued message to its receiver's inbox.
    fn find_arrival(&mut self, to: ActorId, local: u16, message: u32) -> Computed<TransitionId> {
        let role = self.roles[usize::from(to.0)];
        let mut state = self.locals[role][usize::from(local)].clone();
        let InFlight { from, message, .. } = self.message(message).clone();
        state.waits.push((from, message));
        let enqueued = self.local(role, &state)?;
        let transition = self.follow(to, enqueued, None)?;
        Ok(self.push(role, local, transition))
    }

    fn find_actions(&mut self, actor: usize, local: u16) -> Computed<Vec<TransitionId>> {
        let id = actor_id(actor);
        let state = self.locals[self.roles[actor]][usize::from(local)].clone();
        let mut actions = Vec::new();
        if !state.alive {
            return Ok(actions);
        }

        if let Some(index) = first_waiting(&self.acting(id, &state.registers), &state)? {
            let mut inbox = state.waits.clone();
            let (from, message) = inbox.remove(index);
            let role = self.roles[actor];
            let rest = LocalState {
                waits: inbox,
                ..state.clone()
            };
            let dequeued = self.local(role, &rest)?;
            let effect = self.acting(id, &state.registers).receive(&message, from)?;
            let handled = Transition {
                handles: true,
                ..self.follow(id, dequeued, effect)?
            };
            actions.push(self.push(role, local, handled));
        }

        for choice in self.acting(id, &state.registers).enabled()? {
            // With an automatic drive, immediate actions are part of the preceding transition.
            if self.drive.is_automatic() && self.is_immediate(actor, choice.rule) {
                continue;
            }

            let effect = self.acting(id, &state.registers).act(choice)?;
            let transition = self.transition_of(id, local, Some(effect))?;
            actions.extend(Some(transition).filter(|id| *id != NOTHING));
        }
        Ok(actions)
    }

    /// Computes and caches an actor's actions that read other actors.
    fn look(&mut self, actor: usize, locals: View) -> Computed<()> {
        if self.roles.len() > LOOKED_AT_MAX {
            return Err(RuntimeError {
                message: format!("more than {LOOKED_AT_MAX} actors who look at each other"),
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
        let others = Looked(others.collect());
        let context = Acting {
            others: Some(&others),
            ..self.acting(actor_id(actor), &state.registers)
        };

        let rules = &self.rules.program.roles[role].rules;
        let mut effects = Vec::new();
        if state.alive {
            for choice in context.enabled()? {
                if rules[choice.rule].looks {
                    effects.push(context.act(choice)?);
                }
            }
        }

        let mut actions = Vec::new();
        for effect in effects {
            let transition = self.transition_of(actor_id(actor), local, Some(effect))?;
            actions.extend(Some(transition).filter(|id| *id != NOTHING));
        }

        self.bytes += size_of::<(usize, View)>() + 2 * size_of::<Vec<u32>>();
        self.looked.insert((actor, locals), actions);
        Ok(())
    }

    fn find_crash(&mut self, actor: usize, local: u16) -> Computed<TransitionId> {
        let role = self.roles[actor];
        let mut state = self.locals[role][usize::from(local)].clone();
        if !state.alive || !self.may_crash(actor) {
            return Ok(NOTHING);
        }

        state.alive = false;
        state.waits.clear();
        let down = self.local(role, &state)?;
        // No claim sees the actor down, so only the change from before to after counts.
        if self.at_once {
            let id = self.find_restart(actor, down)?;
            let both = self.transition(id).clone();
            if both.local == local && both.sends.is_empty() && both.between.is_empty() {
                return Ok(NOTHING);
            }
            return Ok(self.push(role, local, both));
        }

        let mut sends = Vec::new();
        for Sent { message, to, .. } in told_of_crash(self.rules, actor_id(actor)) {
            sends.push(self.message_number(InFlight {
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
        Ok(self.push(role, local, crash))
    }

    fn find_restart(&mut self, actor: usize, local: u16) -> Computed<TransitionId> {
        let id = actor_id(actor);
        let role = self.roles[actor];
        let state = self.locals[role][usize::from(local)].clone();
        if state.alive {
            return Ok(NOTHING);
        }

        let Rules { program, cluster } = self.rules;
        let registers = first(program, cluster, id, Some(&state.registers))?;
        let effect = self.acting(id, &registers).restart()?;

        let restarted = LocalState {
            registers,
            alive: true,
            waits: Vec::new(),
        };
        let up = self.local(role, &restarted)?;

        let has_rule = effect.is_some();
        let mut transition = self.follow(id, up, effect)?;

        // The state right after the restart has to be checked too. With a restart rule,
        // `append_effect` records the intermediate states.
        if !has_rule && transition.local != up {
            transition.between.insert(0, (up, 0));
        }

        Ok(self.push(role, local, transition))
    }

    /// Interns the transition that an effect causes, or returns `NO_EFFECT`.
    fn transition_of(
        &mut self,
        actor: ActorId,
        before: u16,
        effect: Option<Effect>,
    ) -> Computed<TransitionId> {
        let role = self.roles[usize::from(actor.0)];
        let transition = self.follow(actor, before, effect)?;
        if transition.local == before
            && transition.sends.is_empty()
            && transition.between.is_empty()
        {
            Ok(NOTHING)
        } else {
            Ok(self.push(role, before, transition))
        }
    }

    /// Builds the transition for an effect. With an automatic drive, it includes everything that
    /// the actor then does immediately.
    fn follow(
        &mut self,
        actor: ActorId,
        before: u16,
        effect: Option<Effect>,
    ) -> Computed<Transition> {
        let mut transition = Transition {
            local: before,
            ..Transition::default()
        };

        let mut sends = Vec::new();
        if let Some(mut effect) = effect {
            transition.chosen = effect.chosen.take().map(Box::new);
            self.run(actor, effect, None, &mut transition, &mut sends)?;
        }

        if self.drive.is_automatic() {
            let rules = self.rules;
            settle(
                rules,
                actor,
                &mut (&mut *self, &mut transition, &mut sends),
                |(table, transition, _)| table.next_at_once(actor, transition.local),
                |(table, transition, sends), (handled, effect)| {
                    table.run(actor, effect, handled, transition, sends)
                },
            )?;
        }

        for Sent { message, to, .. } in sends {
            let number = self.message_number(InFlight {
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
    fn run(
        &mut self,
        actor: ActorId,
        effect: Effect,
        handled: Option<usize>,
        transition: &mut Transition,
        sends: &mut Vec<Sent>,
    ) -> Computed<()> {
        let role = self.roles[usize::from(actor.0)];
        let mut inbox = self.locals[role][usize::from(transition.local)]
            .waits
            .clone();
        if let Some(index) = handled {
            inbox.remove(index);
        }

        let after = LocalState {
            registers: effect.registers,
            alive: true,
            waits: inbox,
        };
        let after = self.local(role, &after)?;

        if !transition.rules.is_empty() {
            transition.between.push((transition.local, sends.len()));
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
    fn next_at_once(
        &self,
        actor: ActorId,
        local: u16,
    ) -> Computed<Option<(Option<usize>, Effect)>> {
        let actor_index = usize::from(actor.0);
        let state = &self.locals[self.roles[actor_index]][usize::from(local)];
        let context = self.acting(actor, &state.registers);

        if self.rules.program.keeps_order()
            && let Some(index) = first_waiting(&context, state)?
        {
            let (from, message) = &state.waits[index];
            let effect = context.receive(message, *from)?;
            return Ok(effect.map(|effect| (Some(index), effect)));
        }

        let next = context
            .enabled()?
            .into_iter()
            .find(|action| self.is_immediate(actor_index, action.rule));
        match next {
            Some(choice) => Ok(Some((None, context.act(choice)?))),
            None => Ok(None),
        }
    }

    fn is_immediate(&self, actor: usize, rule: usize) -> bool {
        is_immediate(&self.rules.program.roles[self.roles[actor]].rules[rule].trigger)
    }

    /// Returns the first step invariant about a single register that is violated along a path of
    /// local states.
    fn broken(&self, role: usize, before: u16, path: &[u16]) -> Option<ClaimId> {
        let role_id = RoleId(role as u8);
        let mut before = self.registers(role, before);

        for after in path {
            let after = self.registers(role, *after);
            let mut claims = self.rules.program.numbered_claims();
            let violated = claims.find(|(_, claim)| claims::breaks(claim, role_id, before, after));
            if let Some((claim, _)) = violated {
                return Some(claim);
            }
            before = after;
        }
        None
    }

    /// Whether an actor belongs to the service, so that it may crash.
    pub fn may_crash(&self, actor: usize) -> bool {
        !World::is_outside(self.rules, actor_id(actor))
    }

    /// Computes how a transition from a local state affects the claims, stores it, and returns its
    /// id.
    fn push(&mut self, role: usize, before: u16, mut transition: Transition) -> TransitionId {
        let path: Vec<u16> = transition
            .between
            .iter()
            .map(|(local, _)| *local)
            .chain([transition.local])
            .collect();
        transition.breaks = self.broken(role, before, &path);

        let rules = &self.rules.program.roles[role].rules;
        let first = transition
            .rules
            .first()
            .map(|rule| &rules[usize::from(*rule)]);
        transition.is_timed = first
            .is_some_and(|rule| matches!(rule.trigger, Trigger::Action { after: Some(_), .. }));
        transition.is_click = first.is_some_and(Rule::is_by_hand);

        let local = |number: u16| &self.locals[role][usize::from(number)];
        transition.touched = touched(&self.groups, role, local(before), local(transition.local));
        transition.is_followed = path.iter().any(|after| {
            self.followed
                .iter()
                .any(|reads| reads.differ(role, local(before), local(*after)))
        });

        let Transition {
            sends,
            rules,
            between,
            ..
        } = &transition;
        self.bytes += size_of::<Transition>() + sends.len() * 4 + rules.len() + between.len() * 16;
        self.transitions.push(transition);
        u32::try_from(self.transitions.len() - 1).expect("a search stops before")
    }

    fn known(&mut self, actor: usize, local: u16) -> &mut KnownState {
        let entries = &mut self.known[actor];
        let index = usize::from(local);
        if entries.len() <= index {
            self.bytes += (index + 1 - entries.len()) * size_of::<KnownState>();
            entries.resize(index + 1, KnownState::default());
        }
        &mut entries[index]
    }

    fn acting<'b>(&'b self, actor: ActorId, registers: &'b [Value]) -> Acting<'b> {
        let Rules { program, cluster } = self.rules;
        Acting {
            program,
            cluster,
            actor,
            registers,
            others: None,
            is_heard: false,
            is_seen: false,
        }
    }
}

/// Returns the inbox index of the oldest message that an actor can handle.
fn first_waiting(context: &Acting<'_>, state: &LocalState) -> Computed<Option<usize>> {
    for (index, (from, message)) in state.waits.iter().enumerate() {
        if context.takes(message, *from)? {
            return Ok(Some(index));
        }
    }
    Ok(None)
}

/// Adds a message to a bit set, which grows as needed.
fn note(bits: &mut Vec<u64>, message: u32) {
    let word = message as usize / 64;
    bits.resize(bits.len().max(word + 1), 0);
    bits[word] |= 1 << (message % 64);
}

/// Converts an index in the cast to an actor id.
pub fn actor_id(index: usize) -> ActorId {
    ActorId(u8::try_from(index).expect("a cast has fewer actors"))
}
