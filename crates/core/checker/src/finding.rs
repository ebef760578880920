//! The output of a search: statistics, reached goals, outcomes and counterexamples.

use crate::growth::{DistinctValueCounts, Unbounded};
use protocol::evaluate::RuntimeError;
use protocol::program::ClaimId;
use protocol::value::Value;
use serde::{Deserialize, Serialize};
use simulation::moves::Move;
use simulation::timeline::Event;
use std::collections::BTreeMap;

/// Everything that a search has found.
#[derive(Clone, Debug, Default)]
pub struct Finding {
    /// The number of distinct states, random walks or timed runs, depending on `unit`.
    pub states: u64,
    /// The unit of `states`.
    pub unit: Unit,
    /// The number of transitions between the states; for walks and runs, the total number of steps.
    pub transitions: u64,
    /// The greatest distance of a state from the start; for walks and runs, the length of the
    /// longest.
    pub depth: u32,
    /// Whether every state was visited. If not, all states up to `depth` were.
    pub complete: bool,
    /// A run that violates a claim or causes a runtime error.
    pub counterexample: Option<Counterexample>,
    /// The goals that were reached, each with a witness run; timed runs leave it empty.
    pub goals: BTreeMap<ClaimId, Vec<Move>>,
    /// How runs can end, and in how many states; for walks and runs, how many ended that way.
    pub outcomes: BTreeMap<String, u64>,
    /// The size of the states themselves in bytes.
    pub state_bytes: usize,
    /// The approximate size of the whole search in bytes.
    pub bytes: usize,
    /// The claims that could not be decided within the limits.
    pub undecided: Vec<ClaimId>,
    /// How many distinct values registers and messages took, if the search did not finish.
    pub growth: Option<DistinctValueCounts>,
    /// The cause of an infinite state space, if the search stopped because of one.
    pub unbounded: Option<Unbounded>,
}

/// The unit in which a search counts its work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unit {
    /// Distinct states.
    #[default]
    States,
    /// Random walks.
    Walks,
    /// Timed runs.
    Runs,
}

/// A run that violates a claim or causes a runtime error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The violation at its end.
    pub violation: Violation,
    /// Its moves, unless it is a timed run.
    pub moves: Vec<Move>,
    /// Its events, if it is a timed run.
    pub events: Vec<Event>,
    /// For an `eventually` claim, how the run continues forever without the goal.
    pub lasso: Option<Lasso>,
}

/// The reason why a run is a counterexample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// It violates a claim: in its last state or step, or by what can follow.
    Claim(ClaimId),
    /// A rule or a claim causes a runtime error.
    Error(RuntimeError),
}

/// The infinite part of a counterexample to an `eventually` claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lasso {
    /// The values of the claim's quantified variables for which the goal is never reached.
    pub binding: Vec<Value>,
    /// The number of moves before the loop. If that is all of them, the run stops there, because
    /// nothing more has to happen.
    pub loop_start: usize,
}

impl Counterexample {
    /// Creates a counterexample from the moves that lead to a violation.
    pub fn new(violation: Violation, moves: Vec<Move>) -> Counterexample {
        Counterexample {
            violation,
            moves,
            events: Vec::new(),
            lasso: None,
        }
    }

    /// Creates a counterexample from the moves that lead to a runtime error.
    pub fn from_error(error: RuntimeError, moves: Vec<Move>) -> Counterexample {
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
        Counterexample::from_error(error, Vec::new())
    }
}

impl Finding {
    /// Adds the counts, goals and outcomes from another thread's runs.
    pub fn merge(&mut self, other: Finding) {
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
    fn from(counterexample: Counterexample) -> Finding {
        Finding {
            counterexample: Some(counterexample),
            ..Finding::default()
        }
    }
}
