//! Checks `possible` claims: from every state in which a claim's condition holds, a run without
//! further faults must reach the goal, even if all messages in flight get lost. Only crash
//! notifications are kept, because a failure detector does not depend on the network. (Where
//! channels lose nothing, [`eventually::check_possible_on_graph`] checks the claims instead.)
//!
//! In the terms of CTL: from every such state, once its messages are gone, the goal is reachable
//! (`EF goal`; `AG EF goal` is called resetability). This depends not on a state alone, but on the
//! states that follow it. So each state that a search has visited, whether that is all of them or
//! not, is the start of a depth-first search. It tries messages first and timeouts last, because
//! protocols make progress through messages; usually the first run that it tries reaches the goal.
//! It caches the states from which the goal was reached, because many starts lead to the same
//! states. If everything reachable has been visited without finding the goal, the goal is
//! impossible from there.
//!
//! An action that sends the same message again and again, as an actor that waits for an answer
//! does, leads to infinitely many states, one for each number of copies in flight. So each start is
//! first searched for runs in which a message is lost if an identical one is in flight: there are
//! few such states. If one of these runs reaches the goal, it is possible, because losses are
//! allowed. If none does, a second copy may be needed, and all runs are tried.
//!
//! Starts are searched in the order of their distance, so that the reported run is a shortest one.
//! An answer does not depend on what is cached, so it is the same for any number of threads. The
//! reductions described in the [crate documentation](crate) are valid here as well. They preserve
//! every goal that can be reached from the state that a search begins in, and here one begins in
//! each start. A permutation of interchangeable actors maps runs onto runs and changes no goal, so
//! a state leads to the goal if and only if its image does, whether or not the start is its own
//! image.

use crate::explored::{Explored, StateId};
use crate::finding::{Counterexample, Violation};
use crate::model::{Edge, Model};
use crate::properties::CompiledCondition;
use crate::question::{Bounds, Faults, OnProgress, Question};
use crate::row::Layout;
use crate::symmetry::Scratch;
use crate::threads;
use crate::transitions::{Miss, Transitions};
use crate::visited::Visited;
use crate::{counterexample, eventually};
use protocol::claim::ClaimKind;
use protocol::evaluate::{Computed, RuntimeError};
use protocol::program::{Claim, ClaimId, Condition};

/// How many starts are searched between two progress reports.
const ROUND: usize = 4_096;
/// The number of cached states at which the cache is cleared, and the maximum number visited for
/// one start before it counts as undecided. If the main search has a low limit, one start may visit
/// only ten times that many.
const STATES_MAX: usize = 2_000_000;
/// The same limits in bytes.
const BYTES_MAX: usize = 1 << 28;

/// Whether the goal can be reached from a start.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Answer {
    Yes,
    No,
    Undecided,
    Error(RuntimeError),
}

/// Checks all `possible` claims in every state that a search has visited. Returns those that could
/// not be decided.
///
/// # Errors
///
/// Returns a shortest run to a state from which a goal has become unreachable.
pub fn stay(
    space: &Explored<'_>,
    is_complete: bool,
    limits: Bounds,
    progress: &mut OnProgress<'_>,
) -> Result<Vec<ClaimId>, Counterexample> {
    let original = space.model.question;
    if original.rules.program.loses_nothing {
        // That check needs the whole graph. If the search did not finish, a limit of 0 skips it.
        let limits = Bounds {
            states: if is_complete { usize::MAX } else { 0 },
            ..limits
        };
        return eventually::stays_possible(original, limits, progress);
    }

    let spec = Question {
        faults: Faults {
            crashes: false,
            restarts: original.faults.restarts,
            duplicates: false,
            // The messages lost at the start are no longer in flight, and later losses cannot help
            // to reach the goal.
            losses: !original.keeps_order(),
            isolates: false,
        },
        possibles: false,
        ..original.clone()
    };

    let states_max = limits.states.saturating_mul(10).min(STATES_MAX);

    let mut undecided = Vec::new();
    for (id, claim) in spec.rules.program.claims_of(&ClaimKind::Possible) {
        let finders: Computed<Vec<Finder<'_>>> = (0..limits.threads.max(1))
            .map(|_| Finder::new(&spec, claim, states_max))
            .collect();

        match ask(space, &mut finders?, progress) {
            Some((_, Answer::Undecided)) => undecided.push(id),
            Some((state, reachability)) => {
                let violation = match reachability {
                    Answer::Error(error) => Violation::Error(error),
                    _ => Violation::Claim(id),
                };
                let moves = counterexample::moves_to(space, state);
                return Err(Counterexample::new(violation, moves));
            }
            None => {}
        }
    }
    Ok(undecided)
}

/// Returns the first state from which the goal is not known to be reachable, and why.
fn ask(
    space: &Explored<'_>,
    finders: &mut [Finder<'_>],
    progress: &mut OnProgress<'_>,
) -> Option<(StateId, Answer)> {
    let layout = space.model.layout;
    let program = space.model.table.program();
    // Messages are dropped at the start, so states that differ only in them need one check. That
    // does not hold if crash notifications survive, or a condition observes messages.
    let messages_matter = program.crash.is_some() || program.asked_of_messages() != 0;
    let width = if messages_matter {
        layout.width
    } else {
        layout.locals
    };

    let mut seen = Visited::new(width);
    let mut n_checked = 0;
    for level in 0..space.n_levels() {
        let starts: Vec<StateId> = space
            .level(level)
            .into_iter()
            .filter(|state| seen.insert(&space.row(*state)[..width]).1)
            .collect();

        for chunk in starts.chunks(ROUND) {
            let stuck = first_bad(space, finders, chunk);
            if stuck.is_some() {
                return stuck;
            }

            n_checked += chunk.len() as u64;
            if progress(n_checked, 0).is_break() {
                return Some((chunk[0], Answer::Undecided));
            }
        }
    }
    None
}
/// Like [`find_first_stuck_state`], but for one chunk of states, which the threads share.
fn first_bad(
    space: &Explored<'_>,
    finders: &mut [Finder<'_>],
    states: &[StateId],
) -> Option<(StateId, Answer)> {
    let threads = finders.len();
    let first = threads::scope(|scope| {
        let mut handles = Vec::new();
        for (thread, finder) in finders.iter_mut().enumerate() {
            let share = states.iter().enumerate().skip(thread).step_by(threads);
            handles.push(scope.spawn(move || finder.first_bad(space, share)));
        }

        let found = handles
            .into_iter()
            .filter_map(|handle| handle.join().expect("it cannot panic"));
        found.min_by_key(|(index, _)| *index)
    });
    first.map(|(index, reachability)| (states[index], reachability))
}

/// One thread's search for runs that reach a goal.
struct Finder<'a> {
    model: Model<'a>,
    claim: &'a Claim,
    /// The maximum number of states visited for one start.
    most: usize,
    when: Option<CompiledCondition>,
    goal: CompiledCondition,
    rows: Visited,
    /// For each row, whether it is known to lead to the goal.
    leads: Vec<bool>,
    /// For each row, the generation in which it was last visited.
    looked: Vec<u32>,
    /// Counts the depth-first searches, so that `last_visit` never has to be cleared.
    start: u32,
    scratch: Scratch,
}

/// A state on the current path, and its edges that have not been tried yet.
struct Here {
    row: usize,
    untried: Vec<Edge>,
}

impl<'a> Finder<'a> {
    fn new(spec: &'a Question<'a>, claim: &'a Claim, states_max: usize) -> Computed<Finder<'a>> {
        let model = Model::new(spec)?;
        let when = claim.when.as_ref();
        Ok(Finder {
            when: when.map(|when| CompiledCondition::of(when, &model.table)),
            goal: CompiledCondition::of(&claim.condition, &model.table),
            claim,
            most: states_max,
            rows: Visited::new(model.layout.width),
            model,
            leads: Vec::new(),
            looked: Vec::new(),
            start: 0,
            scratch: Scratch::default(),
        })
    }

    /// Returns the first of these states from which the goal is not known to be reachable.
    fn first_bad<'s>(
        &mut self,
        space: &Explored<'_>,
        states: impl Iterator<Item = (usize, &'s StateId)>,
    ) -> Option<(usize, Answer)> {
        for (index, state) in states {
            let reachability = self.answer(space, *state).unwrap_or_else(Answer::Error);
            if reachability != Answer::Yes {
                return Some((index, reachability));
            }
        }
        None
    }

    /// Decides whether the goal can be reached from a state. If the claim's condition does not hold
    /// there, that counts as reachable.
    fn answer(&mut self, space: &Explored<'_>, state: StateId) -> Computed<Answer> {
        let Model { table, layout, .. } = &space.model;
        let row = space.row(state);
        let holds = |compiled: &CompiledCondition, condition: &Condition| {
            compiled.holds_in(condition, table, *layout, row)
        };

        if let (Some(compiled), Some(when)) = (&self.when, &self.claim.when)
            && !holds(compiled, when)?
        {
            return Ok(Answer::Yes);
        }

        if holds(&self.goal, &self.claim.condition)? {
            return Ok(Answer::Yes);
        }

        // The cache only saves time, so it can be cleared.
        if self.rows.len() > STATES_MAX || self.bytes() > BYTES_MAX {
            *self = Finder::new(self.model.question, self.claim, self.most)?;
        }

        // Most goals can be reached without a second copy of any message.
        let first = self.first(table, *layout, row)?;
        self.model.sends_once = true;
        let reachability = self.find(first)?;
        if reachability == Answer::Yes {
            return Ok(reachability);
        }

        self.model.sends_once = false;
        self.find(first)
    }

    /// Copies a state of the main search into this finder, without its messages except for crash
    /// notifications, and returns its index. The two have separate tables, so everything is
    /// interned again.
    fn first(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> Computed<usize> {
        loop {
            let mut start = vec![0; self.model.layout.width];
            for actor in 0..table.actors() {
                let role = table.role(actor);
                let mut local = table.locals(role)[usize::from(layout.local(row, actor))].clone();

                // Where channels keep order, queued messages count as in flight, and are lost too.
                // Elsewhere, an inbox holds only messages that were queued at the start.
                if self.model.question.keeps_order() {
                    local.waits.clear();
                }

                let local = self.model.table.local(role, &local)?;
                self.model.layout.set_local(&mut start, actor, local);
            }

            let notifications: Vec<u32> = layout
                .flying(row)
                .map(|message| table.message(message))
                .filter(|sent| table.program().crash == Some(sent.message.name))
                .map(|sent| self.model.table.message_number(sent.clone()))
                .collect();

            let capacity = self.model.layout.messages();
            if notifications
                .iter()
                .any(|message| *message as usize >= capacity)
            {
                self.fill(Miss::Wide)?;
                continue;
            }
            for message in notifications {
                self.model.layout.add(&mut start, message);
            }

            match self.model.reduce(&mut start) {
                Ok(_) => return Ok(self.insert(&start)),
                Err(miss) => self.fill(miss)?,
            }
        }
    }

    /// Searches depth-first for a path from a row to the goal.
    fn find(&mut self, start: usize) -> Computed<Answer> {
        self.start += 1;
        let states = self.rows.len();
        let bytes = self.bytes();

        let mut stack: Vec<Here> = Vec::new();
        let mut next = Some(start);
        loop {
            if let Some(row) = next.take() {
                let untried = self.untried(row)?;
                stack.push(Here { row, untried });
                if self.leads[row] || self.is_goal(row)? {
                    stack.iter().for_each(|frame| self.leads[frame.row] = true);
                    return Ok(Answer::Yes);
                }
                self.looked[row] = self.start;
            }

            let visited = self.rows.len() - states;
            if visited > self.most || self.bytes().saturating_sub(bytes) > BYTES_MAX {
                return Ok(Answer::Undecided);
            }

            let Some(frame) = stack.last_mut() else {
                return Ok(Answer::No);
            };
            let Some(edge) = frame.untried.pop() else {
                stack.pop();
                continue;
            };

            let from = frame.row;
            let row = self.follow(from, edge)?;
            next = (self.looked[row] != self.start).then_some(row);
        }
    }

    /// Returns the approximate size of all caches.
    fn bytes(&self) -> usize {
        self.model.bytes() + self.rows.bytes()
    }

    fn is_goal(&self, row: usize) -> Computed<bool> {
        let Model { table, layout, .. } = &self.model;
        self.goal
            .holds_in(&self.claim.condition, table, *layout, self.rows.row(row))
    }

    /// Returns the edges from a row. The most promising come last, because they are popped first.
    fn untried(&mut self, row: usize) -> Computed<Vec<Edge>> {
        let mut edges = Vec::new();
        while let Err(miss) = self.model.edges(self.rows.row(row), &mut edges) {
            self.fill(miss)?;
        }

        edges.sort_by_key(|edge| match *edge {
            Edge::Restart(..) | Edge::Crash(..) | Edge::Lose(_) => 0,
            Edge::Act(_, id) if self.model.table.transition(id).is_timed => 1,
            Edge::Act(..) => 2,
            Edge::Receive(..) | Edge::ReceiveCopy(..) => 3,
        });
        Ok(edges)
    }

    fn follow(&mut self, from: usize, edge: Edge) -> Computed<usize> {
        loop {
            let mut row = self.rows.row(from).to_vec();
            match self.model.follow(&mut row, edge, &mut self.scratch) {
                Ok(_) => return Ok(self.insert(&row)),
                Err(miss) => self.fill(miss)?,
            }
        }
    }

    fn insert(&mut self, row: &[u64]) -> usize {
        let (index, is_new) = self.rows.insert(row);
        if is_new {
            self.leads.push(false);
            self.looked.push(0);
        }
        index
    }

    fn fill(&mut self, miss: Miss) -> Computed<()> {
        if self.model.fill(miss)? {
            self.rows.widen(self.model.layout.width);
        }
        Ok(())
    }
}
