//! The next-state relation: turns a state into its successors.
//!
//! Expanding a state only reads caches, so several threads can do it at once. If an entry is
//! absent, expansion fails with a [`CacheMiss`]; [`Model::resolve_miss`] computes the entry, and
//! the state is expanded again. As long as no miss is resolved, a row has the same successors on
//! every thread.

use crate::dead::Dead;
use crate::local::{InFlight, LocalState};
use crate::question::{Faults, Question};
use crate::row::Layout;
use crate::symmetry::{Scratch, Symmetry};
use crate::transitions::{LATER, Miss, NOTHING, Transition, TransitionId, Transitions, actor_id};
use protocol::evaluate::Computed;
use rustc_hash::FxHashMap;
use simulation::moves::Move;
use simulation::settle::ARRIVALS_MAX;
use simulation::world::{Envelope, World};
use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};

/// How many spare message bits a row gets, so that rows seldom have to be widened.
const ROOM: usize = 64;

/// An edge of the state graph. Its first field is the number of a message or the index of an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edge {
    /// A message arrives and is handled.
    Receive(u32, TransitionId),
    /// The same, but the message stays in flight and may arrive again.
    ReceiveCopy(u32, TransitionId),
    /// A message gets lost. Only messages whose every arrival is a transition have this edge.
    Lose(u32),
    /// An actor performs an action, or handles the message that has waited longest.
    Act(usize, TransitionId),
    /// An actor crashes; if a crash and a restart are one transition, it is back at once.
    Crash(usize, TransitionId),
    /// A crashed actor comes back.
    Restart(usize, TransitionId),
}

/// A protocol and a cast, with the caches needed to compute successors.
pub struct Model<'a> {
    /// The specification of the search.
    pub question: &'a Question<'a>,
    /// The local states, messages and transitions known so far.
    pub table: Transitions<'a>,
    /// The current layout of rows.
    pub layout: Layout,
    /// The initial state, before any reduction.
    pub start: Vec<u64>,
    /// Whether sending a message has no effect while an identical one is in flight (unless it must
    /// arrive): either the first one stays in flight anyway, or the second one gets lost.
    pub sends_once: bool,
    has_crashes: bool,
    /// For each actor, whether messages to it must arrive, so that an arrival counts even if it has
    /// no effect.
    must_arrive: Vec<bool>,
    /// Whether the arrivals of some messages are steps even if they have no effect.
    pub counts: bool,
    symmetry: Symmetry,
    dead: Dead,
}

/// An interned state: the number of each actor's local state, and those of the messages in flight.
struct Numbered {
    locals: Vec<u16>,
    messages: Vec<u32>,
}

impl Numbered {
    fn of(table: &mut Transitions<'_>, world: &World) -> Computed<Numbered> {
        let mut messages: Vec<u32> = Vec::new();
        // Identical messages need different bits. This maps each message to its latest copy.
        let mut last: FxHashMap<u32, u32> = FxHashMap::default();
        for Envelope {
            from, to, message, ..
        } in &world.flying
        {
            let from = *from;
            let to = *to;
            let message = message.clone();

            let channel = table.channel_of(from, to, &message);
            let is_on_channel = |other: &&u32| table.channel(**other) == channel;
            let before = if table.program().keeps_order() {
                messages.iter().filter(is_on_channel).count()
            } else {
                0
            };

            let copy = u32::try_from(before).expect("a run has fewer messages");
            let first = table.message_number(InFlight {
                from,
                to,
                message,
                copy,
            });

            let number = match last.get(&first) {
                Some(before) => {
                    table.fill(Miss::Copy(*before))?;
                    table.copy(*before).expect("it was just filled in")
                }
                None => first,
            };

            last.insert(first, number);
            messages.push(number);
        }

        let mut locals = Vec::new();
        for (index, actor) in world.actors.iter().enumerate() {
            let inbox = actor.inbox.iter();
            let local = LocalState {
                registers: actor.registers.clone(),
                alive: actor.alive,
                waits: inbox
                    .map(|envelope| (envelope.from, envelope.message.clone()))
                    .collect(),
            };
            locals.push(table.local(table.role(index), &local)?);
        }
        Ok(Numbered { locals, messages })
    }

    fn row(&self, layout: Layout) -> Vec<u64> {
        let mut row = vec![0; layout.width];
        self.locals
            .iter()
            .enumerate()
            .for_each(|(actor, local)| layout.set_local(&mut row, actor, *local));
        self.messages
            .iter()
            .for_each(|message| layout.add(&mut row, *message));
        row
    }
}

/// Returns the number of 16-bit slots in a row: one for each actor and, if clicks are bounded, one
/// for their count.
fn places(spec: &Question<'_>) -> usize {
    spec.start.actors.len() + usize::from(spec.within.clicks.is_some())
}

/// A reusable buffer for the successors of a state.
#[derive(Default)]
pub struct Successors {
    /// Their rows, one after another.
    pub rows: Vec<u64>,
    /// The edge to each of them.
    pub edges: Vec<Edge>,
    scratch: Scratch,
}

impl<'a> Model<'a> {
    /// Creates a model, and interns the initial state.
    ///
    /// # Errors
    ///
    /// Fails if a role has too many local states.
    pub fn new(spec: &'a Question<'a>) -> Computed<Model<'a>> {
        let mut table = Transitions::new(spec);
        let first = Numbered::of(&mut table, &spec.start)?;
        let actors = &spec.start.actors;
        let layout = Layout::new(places(spec), table.messages() + ROOM);
        let start = first.row(layout);

        let Faults {
            losses,
            crashes,
            duplicates: sends_once,
            ..
        } = spec.faults;
        // Only outcomes depend on whether a message without effect has arrived.
        let must_arrive = |actor: usize| {
            let is_sure = !losses && !spec.drive.is_network();
            let may_crash = crashes && table.may_crash(actor);
            table.program().outcome.is_some() && is_sure && !may_crash
        };
        let must_arrive = (0..actors.len()).map(must_arrive).collect();

        Ok(Model {
            question: spec,
            symmetry: Symmetry::new(&table),
            table,
            layout,
            start,
            sends_once,
            has_crashes: spec.has_crashes(),
            must_arrive,
            counts: spec.counted_messages() != 0,
            dead: Dead::default(),
        })
    }

    /// Computes a missing cache entry. Returns `true` if rows are wider now.
    ///
    /// # Errors
    ///
    /// Fails if a rule causes a runtime error, or a role has too many local states.
    pub fn fill(&mut self, miss: Miss) -> Computed<bool> {
        match miss {
            Miss::Image(..) | Miss::MessageImage(..) => self.symmetry.fill(miss, &mut self.table),
            Miss::Use(..) | Miss::Answers(..) => self.dead.fill(miss, &self.table),
            Miss::Wide => {
                let capacity = self.table.messages().max(self.layout.messages() + 1) + ROOM;
                self.layout = Layout::new(places(self.question), capacity);
                self.start.resize(self.layout.width, 0);
                return Ok(true);
            }
            miss => self.table.fill(miss)?,
        }

        Ok(false)
    }

    /// Encodes a world as a row, without any reduction. Also returns whether rows are wider now.
    ///
    /// # Errors
    ///
    /// Fails if a role has too many local states.
    pub fn row_of(&mut self, world: &World) -> Computed<(Vec<u64>, bool)> {
        let interned = Numbered::of(&mut self.table, world)?;
        let has_room = |message: &u32| (*message as usize) < self.layout.messages();
        let is_wider = !interned.messages.iter().all(has_room) && self.fill(Miss::Wide)?;
        Ok((interned.row(self.layout), is_wider))
    }

    /// Returns the canonical row of a world, and the index of the permutation that leads to it.
    ///
    /// # Errors
    ///
    /// Fails if a role has too many local states.
    pub fn representative(&mut self, world: &World) -> Computed<(Vec<u64>, usize)> {
        let (start, _) = self.row_of(world)?;

        loop {
            let mut row = start.clone();
            row.resize(self.layout.width, 0);

            match self.reduce(&mut row) {
                Ok(permutation) => return Ok((row, permutation)),
                Err(miss) => {
                    self.fill(miss)?;
                }
            }
        }
    }

    /// Returns the approximate size of all caches.
    pub fn bytes(&self) -> usize {
        self.table.bytes() + self.symmetry.bytes() + self.dead.bytes()
    }

    /// All permutations of interchangeable actors, each as the new position of every actor.
    pub fn permutations(&self) -> impl Iterator<Item = &[u8]> {
        self.symmetry.permutations()
    }

    /// Returns the permutation with this index, as the new position of every actor.
    pub fn who(&self, index: usize) -> &[u8] {
        self.symmetry.who(index)
    }

    /// Replaces a row by its canonical form: without dead messages, and with interchangeable actors
    /// sorted. Returns the index of the permutation that sorts them.
    pub fn reduce(&self, row: &mut [u64]) -> Result<usize, Miss> {
        if !self.question.reduced {
            return Ok(0);
        }

        if self.has_dead_messages() {
            for actor in 0..self.table.actors() {
                self.dead.sweep(&self.table, self.layout, row, actor)?;
            }
        }

        self.symmetry
            .order(&self.table, self.layout, row, &mut Scratch::default())
    }

    /// Computes the canonical successors of a canonical state.
    pub fn expand(&self, state: &[u64], out: &mut Successors) -> Result<(), Miss> {
        out.rows.clear();
        self.edges(state, &mut out.edges)?;
        for index in 0..out.edges.len() {
            let start = out.rows.len();
            out.rows.extend_from_slice(state);
            self.follow(&mut out.rows[start..], out.edges[index], &mut out.scratch)?;
        }
        Ok(())
    }

    /// Replaces `row` by the canonical form of its successor along an edge. Only messages to or
    /// from the actor that takes the step can become dead. Returns the index of the permutation
    /// that sorts the actors.
    #[inline]
    pub fn follow(
        &self,
        row: &mut [u64],
        edge: Edge,
        scratch: &mut Scratch,
    ) -> Result<usize, Miss> {
        let actor = self.step(row, edge)?;
        if !self.question.reduced {
            return Ok(0);
        }
        if self.question.drive.is_network() {
            // Instant deliveries may change any actor, so all messages have to be checked.
            return self.reduce(row);
        }
        if self.has_dead_messages() {
            self.dead.sweep(&self.table, self.layout, row, actor)?;
        }
        self.symmetry.order(&self.table, self.layout, row, scratch)
    }

    /// Replaces the contents of `edges` by the outgoing edges of a state.
    #[inline]
    pub fn edges(&self, state: &[u64], edges: &mut Vec<Edge>) -> Result<(), Miss> {
        edges.clear();
        if self.question.keeps_order() {
            self.arrivals_in_order(state, edges)?;
        } else {
            self.arrivals(state, edges)?;
        }

        self.edges_of_actors(state, edges)?;

        match self.question.within.per_channel {
            Some(capacity) => self.keep_with_room(state, edges, usize::from(capacity)),
            None => Ok(()),
        }
    }

    /// Removes the edges after which a channel would exceed its capacity.
    fn keep_with_room(
        &self,
        state: &[u64],
        edges: &mut Vec<Edge>,
        capacity: usize,
    ) -> Result<(), Miss> {
        let layout = self.layout;
        let mut kept = Vec::new();

        for edge in edges.iter().copied() {
            let mut row = state.to_vec();
            self.step(&mut row, edge)?;

            let channels: BTreeSet<usize> = layout
                .flying(&row)
                .map(|message| self.table.channel(message))
                .collect();

            let count_on_channel = |row: &[u64], channel: usize| {
                let mut count = 0;
                layout.each(
                    row,
                    |word| self.table.messages_on(channel, word),
                    |_| count += 1,
                );
                count
            };
            // A channel may be overfull from the start; then it just must not grow.
            let fits = |used_channel: usize| {
                count_on_channel(&row, used_channel)
                    <= capacity.max(count_on_channel(state, used_channel))
            };

            kept.extend(channels.into_iter().all(fits).then_some(edge));
        }

        *edges = kept;
        Ok(())
    }

    /// Adds the edges for arrivals and losses where messages may overtake each other.
    #[inline]
    fn arrivals(&self, state: &[u64], edges: &mut Vec<Edge>) -> Result<(), Miss> {
        let layout = self.layout;
        for (word_index, word) in state[layout.locals..].iter().enumerate() {
            let mut rest = *word;
            while rest != 0 {
                let message = word_index as u32 * 64 + rest.trailing_zeros();
                rest &= rest - 1;
                // Identical messages are interchangeable, so only the last copy arrives. That also
                // keeps the numbers of the remaining copies contiguous.
                if let Some(copy) = self.table.known_copy(message)
                    && (copy as usize) < layout.messages()
                    && layout.has(state, copy)
                {
                    continue;
                }

                let receiver = self.table.receiver(message);
                let id = self.table.receive(layout.local(state, receiver), message)?;
                let Faults {
                    duplicates, losses, ..
                } = self.question.faults;

                let is_counted = self.is_counted(message);
                let must_arrive = self.must_arrive[receiver] || is_counted;

                if id != LATER && (must_arrive || (id != NOTHING && !duplicates)) {
                    edges.push(Edge::Receive(message, id));
                }
                // Ids above `DEFERRED` are real transitions.
                if id > LATER && duplicates {
                    edges.push(Edge::ReceiveCopy(message, id));
                }
                if is_counted && losses && id != NOTHING {
                    edges.push(Edge::Lose(message));
                }
            }
        }
        Ok(())
    }

    /// Adds the edges for arrivals where channels keep order: the first message on each channel. If
    /// messages may get lost, every message that has an effect can arrive, and those before it are
    /// lost; but if every arrival is a transition, so is every loss.
    fn arrivals_in_order(&self, state: &[u64], edges: &mut Vec<Edge>) -> Result<(), Miss> {
        let layout = self.layout;
        let losses = self.question.faults.losses;
        let may_skip = losses && !self.counts;

        for message in layout.flying(state) {
            edges.extend((losses && self.counts).then_some(Edge::Lose(message)));
            if !may_skip && self.table.message(message).copy > 0 {
                continue;
            }

            let local = layout.local(state, self.table.receiver(message));
            let id = self.table.receive(local, message)?;
            if !may_skip || id != NOTHING {
                edges.push(Edge::Receive(message, id));
            }
        }

        Ok(())
    }

    /// Whether the bound on clicks allows another manual action.
    #[inline]
    pub fn may_click(&self, row: &[u64]) -> bool {
        let is_over = |most| self.layout.local(row, self.table.actors()) >= most;
        !self.question.within.clicks.is_some_and(is_over)
    }

    /// Whether dead messages are removed. They are not if they block or fill a channel.
    fn has_dead_messages(&self) -> bool {
        !self.question.keeps_order() && self.question.within.per_channel.is_none()
    }

    /// Whether the arrival of a message is a step even if it has no effect.
    #[inline]
    pub fn is_counted(&self, message: u32) -> bool {
        self.counts
            && self
                .table
                .is_counted(self.table.message(message).message.name)
    }

    /// Adds the edges for actions, crashes and restarts.
    #[inline]
    fn edges_of_actors(&self, state: &[u64], edges: &mut Vec<Edge>) -> Result<(), Miss> {
        let layout = self.layout;
        let may_click = self.may_click(state);

        for actor in 0..self.table.actors() {
            let local = layout.local(state, actor);
            let is_possible =
                |id: &&TransitionId| may_click || !self.table.transition(**id).is_click;
            let actions = self.table.actions(actor, local)?.iter().filter(is_possible);
            edges.extend(actions.map(|id| Edge::Act(actor, *id)));

            if self.table.looks(actor) {
                let observing = self
                    .table
                    .looking(actor, |other| layout.local(state, other))?
                    .iter()
                    .filter(is_possible);
                edges.extend(observing.map(|id| Edge::Act(actor, *id)));
            }

            if self.has_crashes {
                let id = self.table.crash(actor, local)?;
                edges.extend((id != NOTHING).then_some(Edge::Crash(actor, id)));
            }

            if self.question.faults.restarts {
                let id = self.table.restart(actor, local)?;
                edges.extend((id != NOTHING).then_some(Edge::Restart(actor, id)));
            }
        }
        Ok(())
    }

    /// Applies an edge without canonicalizing the result, and returns the actor that takes it.
    #[inline]
    fn step(&self, row: &mut [u64], edge: Edge) -> Result<usize, Miss> {
        let (actor, id) = self.of(edge);
        self.take(row, edge);

        if id != NOTHING {
            let transition = self.table.transition(id);
            self.layout.set_local(row, actor, transition.local);
            if transition.is_click && self.question.within.clicks.is_some() {
                let clicks_slot = self.table.actors();
                self.layout
                    .set_local(row, clicks_slot, self.layout.local(row, clicks_slot) + 1);
            }

            if self.question.drive.is_network() {
                self.arrive(row, &transition.sends, &mut |_, _| ())?;
            } else {
                self.send(row, &transition.sends)?;
            }
        }

        Ok(actor)
    }

    /// Sends messages under `Drive::Network`: those that do not wait for a reader arrive instantly,
    /// in the order of sending. Calls `visit` with each transition along the way and every row that
    /// it passes through.
    pub fn arrive(
        &self,
        row: &mut [u64],
        sends: &[u32],
        visit: &mut dyn FnMut(TransitionId, &[u64]),
    ) -> Result<(), Miss> {
        let mut sent: VecDeque<u32> = sends.iter().copied().collect();
        let mut arrived = 0;
        // Called only for its cache misses, so that replaying this step later cannot have any.
        self.with_sent(row, sends)?;

        while let Some(message) = sent.pop_front() {
            let name = self.table.message(message).message.name;
            if !self.question.drive.is_at_once(name) {
                self.send(row, &[message])?;
                continue;
            }
            if arrived == ARRIVALS_MAX {
                continue;
            }
            arrived += 1;

            let to = self.table.receiver(message);
            let id = self.table.receive(self.layout.local(row, to), message)?;
            if id != NOTHING {
                let transition = self.table.transition(id);
                for (local, sends) in &transition.between {
                    self.layout.set_local(row, to, *local);
                    let so_far: Vec<u32> = sent
                        .iter()
                        .chain(&transition.sends[..*sends])
                        .copied()
                        .collect();
                    visit(id, &self.with_sent(row, &so_far)?);
                }
                self.layout.set_local(row, to, transition.local);
                sent.extend(&transition.sends);
            }

            if id != NOTHING || self.counts {
                visit(id, &self.with_sent(row, sent.make_contiguous())?);
            }
        }
        Ok(())
    }

    /// Returns the row that claims see while these messages are in flight. Unless some messages are
    /// counted, claims cannot see them, and the row is unchanged.
    pub fn with_sent<'r>(&self, row: &'r [u64], sends: &[u32]) -> Result<Cow<'r, [u64]>, Miss> {
        let mut row = Cow::Borrowed(row);
        if self.counts {
            self.send(row.to_mut(), sends)?;
        }
        Ok(row)
    }

    /// Removes the message that an edge delivers or loses.
    #[inline]
    pub fn take(&self, row: &mut [u64], edge: Edge) {
        match edge {
            Edge::Receive(message, _) | Edge::Lose(message) if self.question.keeps_order() => {
                self.take_from_channel(row, message, matches!(edge, Edge::Lose(_)));
            }
            Edge::Receive(message, _) | Edge::Lose(message) => self.layout.remove(row, message),
            _ => {}
        }
    }

    /// Adds messages to a row. Each is given by the number of its first copy, and gets that of the
    /// next free one.
    #[inline]
    pub fn send(&self, row: &mut [u64], sends: &[u32]) -> Result<(), Miss> {
        let layout = self.layout;
        let is_sent_once =
            |message| self.sends_once && !self.must_arrive[self.table.receiver(message)];

        for sent in sends {
            let mut number = *sent;
            for _ in 0..self.before(row, *sent) {
                number = self.table.copy(number)?;
            }

            // An identical message that is already in flight has this number.
            loop {
                if number as usize >= layout.messages() {
                    return Err(Miss::Wide);
                }
                if is_sent_once(number) || !layout.has(row, number) {
                    break;
                }
                number = self.table.copy(number)?;
            }

            layout.add(row, number);
        }
        Ok(())
    }

    /// Counts the messages ahead of a new message on its channel. Returns 0 unless channels keep
    /// order.
    #[inline]
    fn before(&self, row: &[u64], message: u32) -> usize {
        let mut count = 0;
        if self.question.keeps_order() {
            let channel = self.table.channel(message);
            self.layout.each(
                row,
                |word| self.table.messages_on(channel, word),
                |_| count += 1,
            );
        }
        count
    }

    /// Removes a message from its channel, together with those ahead of it unless `is_loss`. The
    /// messages behind it move up.
    fn take_from_channel(&self, row: &mut [u64], message: u32, is_loss: bool) {
        let layout = self.layout;
        let table = &self.table;
        let channel = table.channel(message);
        let last = table.message(message).copy;
        let first = if is_loss { last } else { 0 };

        let mut affected = Vec::new();
        layout.each(
            row,
            |word| table.messages_on(channel, word),
            |other| affected.push(other),
        );

        // A message's number includes its position on the channel, so moving up means renumbering.
        affected.retain(|other| table.message(*other).copy >= first);
        affected.iter().for_each(|other| layout.remove(row, *other));
        for other in affected
            .into_iter()
            .filter(|other| table.message(*other).copy > last)
        {
            layout.add(
                row,
                (first..=last).fold(other, |other, _| table.nearer(other)),
            );
        }
    }

    /// Returns the actor that takes an edge, and its transition.
    #[inline]
    pub fn of(&self, edge: Edge) -> (usize, TransitionId) {
        match edge {
            Edge::Receive(message, id) | Edge::ReceiveCopy(message, id) => {
                (self.table.receiver(message), id)
            }
            Edge::Lose(message) => (self.table.receiver(message), NOTHING),
            Edge::Act(actor, id) | Edge::Crash(actor, id) | Edge::Restart(actor, id) => (actor, id),
        }
    }

    /// Whether a run may end in a state with these edges: no actor has to act any more, and the
    /// messages in flight may get lost.
    #[inline]
    pub fn may_end(&self, state: &[u64], edges: &[Edge]) -> bool {
        // With bounded channels, any message in flight may be what blocks its sender.
        if self.question.within.per_channel.is_some() {
            let can_arrive = |message: u32| {
                let local = self.layout.local(state, self.table.receiver(message));
                // Of identical messages, only the last one has been looked up.
                self.table
                    .receive(local, message)
                    .is_ok_and(|id| id != LATER)
            };
            if self.layout.flying(state).any(can_arrive) {
                return false;
            }
        }

        let Faults {
            losses, crashes, ..
        } = self.question.faults;
        // Where channels keep order, a message that has no effect may let through one that has.

        let is_idle = |id: TransitionId| id == NOTHING && !self.question.keeps_order();
        edges.iter().all(|edge| match *edge {
            Edge::Crash(..) | Edge::Restart(..) | Edge::Lose(_) => true,
            Edge::Receive(_, id) if is_idle(id) => true,
            Edge::Receive(message, _) | Edge::ReceiveCopy(message, _) => {
                losses || (crashes && self.table.may_crash(self.table.receiver(message)))
            }
            Edge::Act(actor, _) => crashes && self.table.may_crash(actor),
        })
    }

    /// Converts an edge to a move, which does not depend on the numbering of this search.
    pub fn named(&self, edge: Edge) -> Move {
        match edge {
            Edge::Receive(message, _) | Edge::ReceiveCopy(message, _) | Edge::Lose(message) => {
                let InFlight {
                    from,
                    to,
                    message,
                    copy,
                } = self.table.message(message).clone();
                let n_ahead = if self.question.keeps_order() {
                    copy as usize
                } else {
                    0
                };

                if let Edge::Lose(_) = edge {
                    return Move::Lose {
                        from,
                        to,
                        message,
                        past: n_ahead,
                    };
                }
                Move::Receive {
                    from,
                    to,
                    message,
                    again: matches!(edge, Edge::ReceiveCopy(..)),
                    past: n_ahead,
                }
            }

            Edge::Act(actor, id) if self.table.transition(id).handles => {
                Move::Handle(actor_id(actor))
            }
            Edge::Act(actor, id) => {
                let Transition { rules, chosen, .. } = self.table.transition(id);
                Move::Act(actor_id(actor), rules.clone(), chosen.as_deref().cloned())
            }

            Edge::Crash(actor, _) if self.question.crash_is_restart() => {
                Move::CrashAndRestart(actor_id(actor))
            }
            Edge::Crash(actor, _) => Move::Crash(actor_id(actor)),
            Edge::Restart(actor, _) => Move::Restart(actor_id(actor)),
        }
    }
}
