//! What a search has found.

use crate::growth::{Growth, Unbounded};
use protocol::evaluate::RuntimeError;
use protocol::program::ClaimId;
use protocol::value::Value;
use serde::{Deserialize, Serialize};
use simulation::moves::Move;
use simulation::timeline::Event;
use std::collections::BTreeMap;

/// What a search has found.
#[derive(Clone, Debug, Default)]
pub struct Finding {
    /// The number of distinct states; for random walks or runs on a clock, the number of these.
    pub states: u64,
    /// What these are.
    pub counted: Unit,
    /// The number of steps between them; for walks and runs, of all steps.
    pub transitions: u64,
    /// The greatest distance of a state from the start; for walks and runs, the length of the
    /// longest.
    pub depth: u32,
    /// Whether every state was visited. If not, all states up to `depth` were.
    pub complete: bool,
    /// A run that breaks a claim.
    pub broken: Option<Counterexample>,
    /// The goals that were reached, each with a run; for runs on a clock, the run is empty.
    pub goals: BTreeMap<ClaimId, Vec<Move>>,
    /// How runs can end, and in how many states; for walks and runs, how many ended that way.
    pub outcomes: BTreeMap<String, u64>,
    /// The size of the states themselves in bytes.
    pub state_bytes: usize,
    /// The approximate size of the whole search in bytes.
    pub bytes: usize,
    /// The claims that could not be decided, because too many states follow from one that was seen.
    pub undecided: Vec<ClaimId>,
    /// What grew, if the search did not finish.
    pub growth: Option<Growth>,
    /// What grows without end, if the search stopped because of it.
    pub unbounded: Option<Unbounded>,
}

/// What a search counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unit {
    /// Distinct states.
    #[default]
    States,
    /// Random walks.
    Walks,
    /// Runs on a clock.
    Runs,
}

/// A run that breaks a claim, or causes a runtime error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// What is wrong at its end.
    pub violation: Violation,
    /// Its moves, unless it is a run on a clock.
    pub moves: Vec<Move>,
    /// The events of a run on a clock.
    pub events: Vec<Event>,
    /// If something must happen eventually, but need not: how it never does.
    pub endless: Option<Endless>,
}

/// What is wrong with a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// It breaks a claim: with its last state or step, or because of what can follow.
    Claim(ClaimId),
    /// A rule or a claim causes a runtime error.
    Error(RuntimeError),
}

/// How a run goes on for ever without something that must eventually happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endless {
    /// The members for which it does not happen, if the claim names any.
    pub members: Vec<Value>,
    /// The number of moves before those that repeat. If these are all, nothing has to happen any
    /// more.
    pub repeats_from: usize,
}

impl Counterexample {
    /// These moves lead to this violation.
    pub fn new(violation: Violation, moves: Vec<Move>) -> Counterexample {
        Counterexample {
            violation,
            moves,
            events: Vec::new(),
            endless: None,
        }
    }

    /// After these moves, a rule or a claim causes this error.
    pub fn error(error: RuntimeError, moves: Vec<Move>) -> Counterexample {
        Counterexample::new(Violation::Error(error), moves)
    }
}

impl From<RuntimeError> for Violation {
    fn from(error: RuntimeError) -> Violation {
        Violation::Error(error)
    }
}

/// An error before the first move.
impl From<RuntimeError> for Counterexample {
    fn from(error: RuntimeError) -> Counterexample {
        Counterexample::error(error, Vec::new())
    }
}

impl Finding {
    /// Adds what another thread has found in runs of its own.
    pub fn add(&mut self, other: Finding) {
        self.states += other.states;
        self.transitions += other.transitions;
        self.depth = self.depth.max(other.depth);
        self.goals.extend(other.goals);
        for (outcome, count) in other.outcomes {
            *self.outcomes.entry(outcome).or_default() += count;
        }
    }
}

impl From<Counterexample> for Finding {
    fn from(broken: Counterexample) -> Finding {
        Finding {
            broken: Some(broken),
            ..Finding::default()
        }
    }
}
