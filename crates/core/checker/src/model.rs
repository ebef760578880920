//! The next-state relation: turns a state into its successors.
//!
//! Expanding a state only reads caches, so several threads can do it at once. If an entry is
//! absent, expansion fails with a [`CacheMiss`]; [`Model::resolve_miss`] computes the entry, and
//! the state is expanded again. As long as no miss is resolved, a row has the same successors on
//! every thread.

use crate::dead_messages::DeadMessageCache;
use crate::local_state::{InFlight, LocalState};
use crate::row::RowLayout;
use crate::spec::{Faults, SearchSpec};
use crate::symmetry::{SortBuffers, Symmetry};
use crate::transitions::{
    CacheMiss, DEFERRED, FlightId, LocalId, NO_EFFECT, Transition, TransitionId, TransitionTable,
    to_actor_id,
};
use protocol::evaluate::EvalResult;
use rustc_hash::FxHashMap;
use simulation::moves::Move;
use simulation::settle::ARRIVALS_MAX;
use simulation::world::{Envelope, World};
use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};

/// How many spare message bits a row gets, so that rows seldom have to be widened.
const SPARE_MESSAGE_BITS: usize = 64;

/// An edge of the state graph. Its first field is a message or the index of an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edge {
    /// A message arrives and is handled.
    Receive(FlightId, TransitionId),
    /// The same, but the message stays in flight and may arrive again.
    ReceiveCopy(FlightId, TransitionId),
    /// A message gets lost. Only messages whose every arrival is a transition have this edge.
    Lose(FlightId),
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
    pub spec: &'a SearchSpec<'a>,
    /// The local states, messages and transitions known so far.
    pub table: TransitionTable<'a>,
    /// The current layout of rows.
    pub layout: RowLayout,
    /// The initial state, before any reduction.
    pub start: Vec<u64>,
    /// Whether sending a message has no effect while an identical one is in flight (unless it must
    /// arrive): either the first one stays in flight anyway, or the second one gets lost.
    pub merges_identical_sends: bool,
    explores_crashes: bool,
    /// For each actor, whether messages to it must arrive, so that an arrival counts even if it has
    /// no effect.
    must_arrive: Vec<bool>,
    /// Whether the arrivals of some messages are steps even if they have no effect.
    pub has_tracked_messages: bool,
    /// A bit mask of the names of those messages.
    tracked_messages: u64,
    symmetry: Symmetry,
    dead_messages: DeadMessageCache,
}

/// An interned state: the number of each actor's local state, and those of the messages in flight.
struct InternedState {
    locals: Vec<LocalId>,
    messages: Vec<FlightId>,
}

impl InternedState {
    fn from_world(table: &mut TransitionTable<'_>, world: &World) -> EvalResult<InternedState> {
        let mut messages: Vec<FlightId> = Vec::new();
        // Identical messages need different bits. This maps each message to its latest copy.
        let mut last: FxHashMap<FlightId, FlightId> = FxHashMap::default();
        for Envelope {
            from, to, message, ..
        } in &world.flying
        {
            let from = *from;
            let to = *to;
            let message = message.clone();

            let channel = table.messages().channel_between(from, to, &message);
            let is_on_channel = |other: &&FlightId| table.messages().channel(**other) == channel;
            let before = if table.program().has_fifo_channels() {
                messages.iter().filter(is_on_channel).count()
            } else {
                0
            };

            let copy = u32::try_from(before).expect("a run has fewer messages");
            let first = table.intern_message(InFlight {
                from,
                to,
                message,
                copy,
            });

            let number = match last.get(&first) {
                Some(before) => table.intern_next_copy(*before),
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
                inbox: inbox
                    .map(|envelope| (envelope.from, envelope.message.clone()))
                    .collect(),
            };
            locals.push(table.intern_local_state(table.role(index), &local)?);
        }
        Ok(InternedState { locals, messages })
    }

    fn to_row(&self, layout: RowLayout) -> Vec<u64> {
        let mut row = vec![0; layout.width];
        self.locals
            .iter()
            .enumerate()
            .for_each(|(actor, local)| layout.set_local_state_id(&mut row, actor, *local));
        self.messages
            .iter()
            .for_each(|message| layout.add_message(&mut row, *message));
        row
    }
}

/// Returns the number of 16-bit slots in a row: one for each actor and, if clicks are bounded, one
/// for their count.
fn local_slot_count(spec: &SearchSpec<'_>) -> usize {
    spec.start.actors.len() + usize::from(spec.within.clicks.is_some())
}

/// A reusable buffer for the successors of a state.
#[derive(Default)]
pub struct Successors {
    /// Their rows, one after another.
    pub rows: Vec<u64>,
    /// The edge to each of them.
    pub edges: Vec<Edge>,
    scratch: SortBuffers,
}

impl<'a> Model<'a> {
    /// Creates a model, and interns the initial state.
    ///
    /// # Errors
    ///
    /// Fails if a role has too many local states.
    pub fn new(spec: &'a SearchSpec<'a>) -> EvalResult<Model<'a>> {
        let mut table = TransitionTable::new(spec);
        let first = InternedState::from_world(&mut table, &spec.start)?;
        let actors = &spec.start.actors;
        let layout = RowLayout::new(
            local_slot_count(spec),
            table.messages().count() + SPARE_MESSAGE_BITS,
        );
        let start = first.to_row(layout);

        let Faults {
            losses,
            crashes,
            duplicates: sends_once,
            ..
        } = spec.faults;
        // Only outcomes depend on whether a message without effect has arrived.
        let must_arrive = |actor: usize| {
            let is_sure = !losses && !spec.drive.has_manual_delivery();
            let may_crash = crashes && table.may_crash(actor);
            table.program().outcome.is_some() && is_sure && !may_crash
        };
        let must_arrive = (0..actors.len()).map(must_arrive).collect();
        let tracked_messages = spec.tracked_message_mask();

        Ok(Model {
            spec,
            symmetry: Symmetry::new(spec, &table),
            table,
            layout,
            start,
            merges_identical_sends: sends_once,
            explores_crashes: spec.explores_crashes(),
            must_arrive,
            has_tracked_messages: tracked_messages != 0,
            tracked_messages,
            dead_messages: DeadMessageCache::default(),
        })
    }

    /// Computes a missing cache entry. Returns `true` if rows are wider now.
    ///
    /// # Errors
    ///
    /// Fails if a rule causes a runtime error, or a role has too many local states.
    pub fn resolve_miss(&mut self, miss: CacheMiss) -> EvalResult<bool> {
        match miss {
            CacheMiss::LocalImage { .. } | CacheMiss::MessageImage { .. } => {
                self.symmetry.resolve_miss(miss, &mut self.table);
            }
            CacheMiss::MessageRelevance { .. } | CacheMiss::DeadReplies { .. } => {
                self.dead_messages.resolve_miss(miss, &self.table);
            }
            CacheMiss::RowTooNarrow => {
                // Grow in any case, or the step that missed could miss again forever.
                let capacity = self
                    .table
                    .messages()
                    .count()
                    .max(self.layout.message_capacity() + 1)
                    + SPARE_MESSAGE_BITS;
                self.layout = RowLayout::new(local_slot_count(self.spec), capacity);
                self.start.resize(self.layout.width, 0);
                return Ok(true);
            }
            miss => self.table.resolve_miss(miss)?,
        }

        Ok(false)
    }

    /// Encodes a world as a row, without any reduction. Also returns whether rows are wider now.
    ///
    /// # Errors
    ///
    /// Fails if a role has too many local states.
    pub fn encode_world(&mut self, world: &World) -> EvalResult<(Vec<u64>, bool)> {
        let interned = InternedState::from_world(&mut self.table, world)?;
        let has_room = |message: &FlightId| message.index() < self.layout.message_capacity();
        let is_wider = !interned.messages.iter().all(has_room)
            && self.resolve_miss(CacheMiss::RowTooNarrow)?;
        Ok((interned.to_row(self.layout), is_wider))
    }

    /// Returns the canonical row of a world, and the index of the permutation that leads to it.
    ///
    /// # Errors
    ///
    /// Fails if a role has too many local states.
    pub fn canonical_row(&mut self, world: &World) -> EvalResult<(Vec<u64>, usize)> {
        let (start, _) = self.encode_world(world)?;

        loop {
            // Start over after each miss: it may leave the row half changed, or widen the layout.
            let mut row = start.clone();
            row.resize(self.layout.width, 0);

            match self.canonicalize(&mut row) {
                Ok(permutation) => return Ok((row, permutation)),
                Err(miss) => {
                    self.resolve_miss(miss)?;
                }
            }
        }
    }

    /// Returns the approximate size of all caches.
    pub fn memory_bytes(&self) -> usize {
        self.table.memory_bytes() + self.symmetry.memory_bytes() + self.dead_messages.memory_bytes()
    }

    /// All permutations of interchangeable actors, each as the new position of every actor.
    pub fn permutations(&self) -> impl Iterator<Item = &[u8]> {
        self.symmetry.permutations()
    }

    /// Returns the permutation with this index, as the new position of every actor.
    pub fn permutation(&self, index: usize) -> &[u8] {
        self.symmetry.permutation(index)
    }

    /// Replaces a row by its canonical form: without dead messages, and with interchangeable actors
    /// sorted. Returns the index of the permutation that sorts them.
    pub fn canonicalize(&self, row: &mut [u64]) -> Result<usize, CacheMiss> {
        if !self.spec.reduced {
            // Permutation 0 is the identity.
            return Ok(0);
        }

        if self.removes_dead_messages() {
            for actor in 0..self.table.n_actors() {
                self.dead_messages
                    .remove_dead_messages(&self.table, self.layout, row, actor)?;
            }
        }

        self.symmetry.sort_interchangeable_actors(
            &self.table,
            self.layout,
            row,
            &mut SortBuffers::default(),
        )
    }

    /// Computes the canonical successors of a canonical state.
    pub fn compute_successors(&self, state: &[u64], out: &mut Successors) -> Result<(), CacheMiss> {
        out.rows.clear();
        self.collect_edges(state, &mut out.edges)?;
        for index in 0..out.edges.len() {
            let start = out.rows.len();
            out.rows.extend_from_slice(state);
            self.apply_edge_and_canonicalize(
                &mut out.rows[start..],
                out.edges[index],
                &mut out.scratch,
            )?;
        }
        Ok(())
    }

    /// Replaces `row` by the canonical form of its successor along an edge. Only messages to or
    /// from the actor that takes the step can become dead. Returns the index of the permutation
    /// that sorts the actors.
    #[inline]
    pub fn apply_edge_and_canonicalize(
        &self,
        row: &mut [u64],
        edge: Edge,
        scratch: &mut SortBuffers,
    ) -> Result<usize, CacheMiss> {
        let actor = self.apply_edge(row, edge)?;
        if !self.spec.reduced {
            return Ok(0);
        }
        if self.spec.drive.has_manual_delivery() {
            // Instant deliveries may change any actor, so all messages have to be checked.
            return self.canonicalize(row);
        }
        if self.removes_dead_messages() {
            self.dead_messages
                .remove_dead_messages(&self.table, self.layout, row, actor)?;
        }
        self.symmetry
            .sort_interchangeable_actors(&self.table, self.layout, row, scratch)
    }

    /// Replaces the contents of `edges` by the outgoing edges of a state.
    #[inline]
    pub fn collect_edges(&self, state: &[u64], edges: &mut Vec<Edge>) -> Result<(), CacheMiss> {
        edges.clear();
        if self.spec.has_fifo_channels() {
            self.add_fifo_arrival_edges(state, edges)?;
        } else {
            self.add_unordered_arrival_edges(state, edges)?;
        }

        self.add_action_and_fault_edges(state, edges)?;

        match self.spec.within.per_channel {
            Some(capacity) => {
                self.retain_edges_within_capacity(state, edges, usize::from(capacity))
            }
            None => Ok(()),
        }
    }

    /// Removes the edges after which a channel would exceed its capacity.
    fn retain_edges_within_capacity(
        &self,
        state: &[u64],
        edges: &mut Vec<Edge>,
        capacity: usize,
    ) -> Result<(), CacheMiss> {
        let layout = self.layout;
        let mut kept = Vec::new();

        for edge in edges.iter().copied() {
            let mut row = state.to_vec();
            self.apply_edge(&mut row, edge)?;

            let channels: BTreeSet<usize> = layout
                .messages_in_flight(&row)
                .map(|message| self.table.messages().channel(message))
                .collect();

            let count_on_channel = |row: &[u64], channel: usize| {
                let mut count = 0;
                layout.for_each_message_in_mask(
                    row,
                    |word| self.table.messages().on_channel(channel).word(word),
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
    fn add_unordered_arrival_edges(
        &self,
        state: &[u64],
        edges: &mut Vec<Edge>,
    ) -> Result<(), CacheMiss> {
        let layout = self.layout;
        for (word_index, word) in state[layout.local_words..].iter().enumerate() {
            let mut rest = *word;
            while rest != 0 {
                let message = FlightId::from_lowest_bit(word_index, rest);
                // Clears the lowest set bit, which was this message.
                rest &= rest - 1;
                // Identical messages are interchangeable, so only the last copy arrives. That also
                // keeps the numbers of the remaining copies contiguous.
                if let Some(copy) = self.table.messages().next_copy(message)
                    && copy.index() < layout.message_capacity()
                    && layout.has_message(state, copy)
                {
                    continue;
                }

                let receiver = self.table.messages().receiver(message);
                let id = self
                    .table
                    .lookup_receive_transition(layout.local_state_id(state, receiver), message)?;
                let Faults {
                    duplicates, losses, ..
                } = self.spec.faults;

                let is_counted = self.is_arrival_always_a_step(message);
                let must_arrive = self.must_arrive[receiver] || is_counted;

                // Where messages are duplicated, the arrival that leaves a copy in flight stands
                // for the one that does not, unless the message must arrive.
                if id != DEFERRED && (must_arrive || (id != NO_EFFECT && !duplicates)) {
                    edges.push(Edge::Receive(message, id));
                }
                if id.has_effect() && duplicates {
                    edges.push(Edge::ReceiveCopy(message, id));
                }
                // Without an effect, the arrival above already leads to the same state as a loss.
                if is_counted && losses && id != NO_EFFECT {
                    edges.push(Edge::Lose(message));
                }
            }
        }
        Ok(())
    }

    /// Adds the edges for arrivals where channels keep order: the first message on each channel. If
    /// messages may get lost, every message that has an effect can arrive, and those before it are
    /// lost; but if every arrival is a transition, so is every loss.
    fn add_fifo_arrival_edges(
        &self,
        state: &[u64],
        edges: &mut Vec<Edge>,
    ) -> Result<(), CacheMiss> {
        let layout = self.layout;
        let losses = self.spec.faults.losses;
        let may_skip = losses && !self.has_tracked_messages;

        for message in layout.messages_in_flight(state) {
            edges.extend((losses && self.has_tracked_messages).then_some(Edge::Lose(message)));
            // Where channels keep order, `copy` is the position on the channel, and 0 is its head.
            if !may_skip && self.table.messages()[message].copy > 0 {
                continue;
            }

            let local = layout.local_state_id(state, self.table.messages().receiver(message));
            let id = self.table.lookup_receive_transition(local, message)?;
            if !may_skip || id != NO_EFFECT {
                edges.push(Edge::Receive(message, id));
            }
        }

        Ok(())
    }

    /// Whether the bound on clicks allows another manual action.
    #[inline]
    pub fn is_below_click_bound(&self, row: &[u64]) -> bool {
        let is_over = |most| self.layout.clicks(row, self.table.n_actors()) >= most;
        !self.spec.within.clicks.is_some_and(is_over)
    }

    /// Whether dead messages are removed. They are not if they block or fill a channel.
    fn removes_dead_messages(&self) -> bool {
        !self.spec.has_fifo_channels() && self.spec.within.per_channel.is_none()
    }

    /// Whether the arrival of a message is a step even if it has no effect.
    #[inline]
    pub fn is_arrival_always_a_step(&self, message: FlightId) -> bool {
        if !self.has_tracked_messages {
            return false;
        }
        let name = self.table.messages()[message].message.name;
        self.tracked_messages >> name.0 & 1 == 1
    }

    /// Adds the edges for actions, crashes and restarts.
    #[inline]
    fn add_action_and_fault_edges(
        &self,
        state: &[u64],
        edges: &mut Vec<Edge>,
    ) -> Result<(), CacheMiss> {
        let layout = self.layout;
        let may_click = self.is_below_click_bound(state);

        for actor in 0..self.table.n_actors() {
            let local = layout.local_state_id(state, actor);
            let is_possible =
                |id: &&TransitionId| may_click || !self.table.transition(**id).is_click;
            let actions = self
                .table
                .lookup_actions(actor, local)?
                .iter()
                .filter(is_possible);
            edges.extend(actions.map(|id| Edge::Act(actor, *id)));

            if self.table.reads_other_actors(actor) {
                let observing = self
                    .table
                    .lookup_actions_reading_others(actor, |other| {
                        layout.local_state_id(state, other)
                    })?
                    .iter()
                    .filter(is_possible);
                edges.extend(observing.map(|id| Edge::Act(actor, *id)));
            }

            if self.explores_crashes {
                let id = self.table.lookup_crash_transition(actor, local)?;
                edges.extend((id != NO_EFFECT).then_some(Edge::Crash(actor, id)));
            }

            if self.spec.faults.restarts {
                let id = self.table.lookup_restart_transition(actor, local)?;
                edges.extend((id != NO_EFFECT).then_some(Edge::Restart(actor, id)));
            }
        }
        Ok(())
    }

    /// Applies an edge without canonicalizing the result, and returns the actor that takes it.
    #[inline]
    fn apply_edge(&self, row: &mut [u64], edge: Edge) -> Result<usize, CacheMiss> {
        let (actor, id) = self.actor_and_transition(edge);
        self.consume_message(row, edge);

        if id != NO_EFFECT {
            let transition = self.table.transition(id);
            self.layout.set_local_state_id(row, actor, transition.local);
            if transition.is_click && self.spec.within.clicks.is_some() {
                self.layout.add_clicks(row, self.table.n_actors(), 1);
            }

            if self.spec.drive.has_manual_delivery() {
                self.send_and_deliver_instantly(row, &transition.sends, &mut |_, _| ())?;
            } else {
                self.send_messages(row, &transition.sends)?;
            }
        }

        Ok(actor)
    }

    /// Sends messages under `Drive::Network`: those that do not wait for a reader arrive instantly,
    /// in the order of sending. Calls `visit` with each transition along the way and every row that
    /// it passes through.
    pub fn send_and_deliver_instantly(
        &self,
        row: &mut [u64],
        sends: &[FlightId],
        visit: &mut dyn FnMut(TransitionId, &[u64]),
    ) -> Result<(), CacheMiss> {
        let mut sent: VecDeque<FlightId> = sends.iter().copied().collect();
        let mut arrived = 0;
        // Called only for its cache misses, so that replaying this step later cannot have any.
        self.row_with_observable_sends(row, sends)?;

        while let Some(message) = sent.pop_front() {
            let name = self.table.messages()[message].message.name;
            if !self.spec.drive.delivers_instantly(name) {
                self.send_messages(row, &[message])?;
                continue;
            }
            // Instant messages may trigger each other forever. Dropping the rest ends the step.
            if arrived == ARRIVALS_MAX {
                continue;
            }
            arrived += 1;

            let to = self.table.messages().receiver(message);
            let id = self
                .table
                .lookup_receive_transition(self.layout.local_state_id(row, to), message)?;
            if id != NO_EFFECT {
                let transition = self.table.transition(id);
                for point in &transition.intermediates {
                    self.layout.set_local_state_id(row, to, point.local);
                    // At this point, the earlier messages and only the first sends of this
                    // transition are in flight.
                    let so_far: Vec<FlightId> = sent
                        .iter()
                        .chain(&transition.sends[..point.n_sent])
                        .copied()
                        .collect();
                    visit(id, &self.row_with_observable_sends(row, &so_far)?);
                }
                self.layout.set_local_state_id(row, to, transition.local);
                sent.extend(&transition.sends);
            }

            if id != NO_EFFECT || self.has_tracked_messages {
                visit(
                    id,
                    &self.row_with_observable_sends(row, sent.make_contiguous())?,
                );
            }
        }
        Ok(())
    }

    /// Returns the row that claims see while these messages are in flight. Unless some messages are
    /// tracked, claims cannot see them, and the row is unchanged.
    pub fn row_with_observable_sends<'r>(
        &self,
        row: &'r [u64],
        sends: &[FlightId],
    ) -> Result<Cow<'r, [u64]>, CacheMiss> {
        let mut row = Cow::Borrowed(row);
        if self.has_tracked_messages {
            self.send_messages(row.to_mut(), sends)?;
        }
        Ok(row)
    }

    /// Removes the message that an edge delivers or loses.
    #[inline]
    pub fn consume_message(&self, row: &mut [u64], edge: Edge) {
        match edge {
            Edge::Receive(message, _) | Edge::Lose(message) if self.spec.has_fifo_channels() => {
                self.remove_from_channel(row, message, matches!(edge, Edge::Lose(_)));
            }
            Edge::Receive(message, _) | Edge::Lose(message) => {
                self.layout.remove_message(row, message);
            }
            _ => {}
        }
    }

    /// Adds messages to a row. Each is given by the number of its first copy, and gets that of the
    /// next free one.
    #[inline]
    pub fn send_messages(&self, row: &mut [u64], sends: &[FlightId]) -> Result<(), CacheMiss> {
        let layout = self.layout;
        let is_sent_once = |message| {
            self.merges_identical_sends
                && !self.must_arrive[self.table.messages().receiver(message)]
        };

        for sent in sends {
            // Where channels keep order, the copy number is the position, so go to the end of the
            // channel.
            let mut number = *sent;
            for _ in 0..self.count_messages_ahead(row, *sent) {
                number = self.table.lookup_next_message_copy(number)?;
            }

            // An identical message that is already in flight has this number.
            loop {
                if number.index() >= layout.message_capacity() {
                    return Err(CacheMiss::RowTooNarrow);
                }
                if is_sent_once(number) || !layout.has_message(row, number) {
                    break;
                }
                number = self.table.lookup_next_message_copy(number)?;
            }

            layout.add_message(row, number);
        }
        Ok(())
    }

    /// Counts the messages ahead of a new message on its channel. Returns 0 unless channels keep
    /// order.
    #[inline]
    fn count_messages_ahead(&self, row: &[u64], message: FlightId) -> usize {
        let mut count = 0;
        if self.spec.has_fifo_channels() {
            let channel = self.table.messages().channel(message);
            self.layout.for_each_message_in_mask(
                row,
                |word| self.table.messages().on_channel(channel).word(word),
                |_| count += 1,
            );
        }
        count
    }

    /// Removes a message from its channel, together with those ahead of it unless `is_loss`. The
    /// messages behind it move up.
    fn remove_from_channel(&self, row: &mut [u64], message: FlightId, is_loss: bool) {
        let layout = self.layout;
        let table = &self.table;
        let channel = table.messages().channel(message);
        let last = table.messages()[message].copy;
        let first = if is_loss { last } else { 0 };

        let mut affected = Vec::new();
        layout.for_each_message_in_mask(
            row,
            |word| table.messages().on_channel(channel).word(word),
            |other| affected.push(other),
        );

        // A message's number includes its position on the channel, so moving up means renumbering.
        affected.retain(|other| table.messages()[*other].copy >= first);
        // Clear all bits first, because a new number may be the old one of another message.
        affected
            .iter()
            .for_each(|other| layout.remove_message(row, *other));
        for other in affected
            .into_iter()
            .filter(|other| table.messages()[*other].copy > last)
        {
            layout.add_message(
                row,
                (first..=last).fold(other, |other, _| table.messages().previous_copy(other)),
            );
        }
    }

    /// Returns the actor that takes an edge, and its transition.
    #[inline]
    pub fn actor_and_transition(&self, edge: Edge) -> (usize, TransitionId) {
        match edge {
            Edge::Receive(message, id) | Edge::ReceiveCopy(message, id) => {
                (self.table.messages().receiver(message), id)
            }
            Edge::Lose(message) => (self.table.messages().receiver(message), NO_EFFECT),
            Edge::Act(actor, id) | Edge::Crash(actor, id) | Edge::Restart(actor, id) => (actor, id),
        }
    }

    /// Whether a run may end in a state with these edges: no actor has to act any more, and the
    /// messages in flight may get lost.
    #[inline]
    pub fn can_run_end_in_state(&self, state: &[u64], edges: &[Edge]) -> bool {
        // With bounded channels, any message in flight may be what blocks its sender.
        if self.spec.within.per_channel.is_some() {
            let can_arrive = |message: FlightId| {
                let local = self
                    .layout
                    .local_state_id(state, self.table.messages().receiver(message));
                // Of identical messages, only the last one has been looked up.
                self.table
                    .lookup_receive_transition(local, message)
                    .is_ok_and(|id| id != DEFERRED)
            };
            if self.layout.messages_in_flight(state).any(can_arrive) {
                return false;
            }
        }

        let Faults {
            losses, crashes, ..
        } = self.spec.faults;
        // Where channels keep order, a message that has no effect may let through one that has.

        let is_idle = |id: TransitionId| id == NO_EFFECT && !self.spec.has_fifo_channels();
        // Faults never have to happen. An actor that may crash need not act or receive, because it
        // could crash instead.
        edges.iter().all(|edge| match *edge {
            Edge::Crash(..) | Edge::Restart(..) | Edge::Lose(_) => true,
            Edge::Receive(_, id) if is_idle(id) => true,
            Edge::Receive(message, _) | Edge::ReceiveCopy(message, _) => {
                losses
                    || (crashes
                        && self
                            .table
                            .may_crash(self.table.messages().receiver(message)))
            }
            Edge::Act(actor, _) => crashes && self.table.may_crash(actor),
        })
    }

    /// Converts an edge to a move, which does not depend on the numbering of this search.
    pub fn edge_to_move(&self, edge: Edge) -> Move {
        match edge {
            Edge::Receive(message, _) | Edge::ReceiveCopy(message, _) | Edge::Lose(message) => {
                let InFlight {
                    from,
                    to,
                    message,
                    copy,
                } = self.table.messages()[message].clone();
                let n_ahead = if self.spec.has_fifo_channels() {
                    copy as usize
                } else {
                    0
                };

                if let Edge::Lose(_) = edge {
                    return Move::Lose {
                        from,
                        to,
                        message,
                        n_ahead,
                    };
                }
                Move::Receive {
                    from,
                    to,
                    message,
                    keeps_copy: matches!(edge, Edge::ReceiveCopy(..)),
                    n_ahead,
                }
            }

            Edge::Act(actor, id) if self.table.transition(id).handles_inbox => {
                Move::Handle(to_actor_id(actor))
            }
            Edge::Act(actor, id) => {
                let Transition {
                    rules,
                    argument: chosen,
                    ..
                } = self.table.transition(id);
                Move::Act(
                    to_actor_id(actor),
                    rules.clone(),
                    chosen.as_deref().cloned(),
                )
            }

            Edge::Crash(actor, _) if self.spec.merges_crash_and_restart() => {
                Move::CrashAndRestart(to_actor_id(actor))
            }
            Edge::Crash(actor, _) => Move::Crash(to_actor_id(actor)),
            Edge::Restart(actor, _) => Move::Restart(to_actor_id(actor)),
        }
    }
}
