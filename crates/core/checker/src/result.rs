//! The stored form of a search's findings. It uses numbers and names that mean the same in every
//! later version.

use crate::finding::{Finding, Unit, Violation};
use crate::growth::{DistinctValueCounts, Unbounded};
use diagnostic::with_article;
use protocol::claim::ClaimKind;
use protocol::program::{ClaimId, Program};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How many of the registers and messages with the most values are reported.
const TOP_VALUE_COUNTS_MAX: usize = 4;

/// The part of a [`Finding`] that is cached in `.checks`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchResult {
    /// The number of states, walks or runs, depending on `counted`.
    pub states: u64,
    /// The number of transitions between them.
    pub transitions: u64,
    /// The greatest distance of a state from the start, in steps; for random walks, the length of
    /// the longest one.
    pub depth: u32,
    /// Whether the search covered everything that it was asked for.
    pub complete: bool,
    /// The unit of `states`.
    pub counted: Unit,
    /// The `possible` and `eventually` claims for which the search has no verdict.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub undecided: Vec<String>,
    /// The cause of an infinite state space, if the search stopped because of one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unbounded: Option<Unbounded>,
    /// If the search did not finish: the registers and messages with the most distinct values, and
    /// how many they have.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub largest: Vec<(usize, String)>,
    /// The goals that were reached.
    pub goals: Vec<String>,
    /// How runs ended, and how often.
    pub outcomes: BTreeMap<String, u64>,
    /// The description of the violated claim or the runtime error; empty if there is none.
    pub broken: String,
    /// The run that a scene asked for, encoded by [`simulation::moves::encode_moves`].
    pub run: Vec<u32>,
    /// If that run ends in a loop, the number of moves before it; if nothing more has to happen,
    /// the number of all moves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repeats_from: Option<usize>,
    /// A run for each outcome, in the format of links.
    pub endings: BTreeMap<String, String>,
    /// The variants of an exercise.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub variants: Vec<SolvedState>,
}

/// A state with the answers to a question about it. Runs are encoded like [`SearchResult::run`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SolvedState {
    /// The run that leads to the state.
    pub setup: Vec<u32>,
    /// For each part of the question, a shortest run that reaches its goal; `None` if none does.
    pub witnesses: Vec<Option<Vec<u32>>>,
    /// For each part, the label of a line without which its goal could be reached. Empty if that
    /// was not asked.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub obstacles: Vec<Option<u8>>,
    /// The number of states that were searched.
    pub states: u64,
}

impl SearchResult {
    /// Converts a finding, leaving out its runs.
    pub fn from_finding(finding: &Finding, program: &Program) -> SearchResult {
        let name = |claim: &ClaimId| program.claims[*claim].name.clone();
        SearchResult {
            states: finding.states,
            transitions: finding.transitions,
            depth: finding.depth,
            complete: finding.complete,
            counted: finding.unit,
            unbounded: finding.unbounded.clone(),
            undecided: finding.undecided.iter().map(name).collect(),
            largest: finding.growth.as_ref().map_or_else(Vec::new, |growth| {
                describe_top_value_counts(program, growth)
            }),
            goals: finding.goals.keys().map(name).collect(),
            outcomes: finding.outcomes.clone(),
            broken: match finding
                .counterexample
                .as_ref()
                .map(|broken| &broken.violation)
            {
                Some(Violation::Claim(claim)) => describe_violated_claim(program, *claim),
                Some(Violation::Error(error)) => error.message.clone(),
                None => String::new(),
            },
            ..SearchResult::default()
        }
    }

    /// Returns the violated claim. `None` if there is none, or if the violation is a runtime error.
    pub fn violated_claim(&self, program: &Program) -> Option<ClaimId> {
        let mut claims = program.claims_with_ids().map(|(claim, _)| claim);
        claims.find(|claim| describe_violated_claim(program, *claim) == self.broken)
    }
}

/// Returns the registers and messages with the most distinct values, each as count and label.
fn describe_top_value_counts(
    program: &Program,
    growth: &DistinctValueCounts,
) -> Vec<(usize, String)> {
    let register = |((role, register), values): (&(usize, usize), &usize)| {
        let role = &program.roles[*role];
        let name = &role.registers[*register].name;
        (*values, format!("`{name}` of {}", role.name))
    };
    let mut entries: Vec<(usize, String)> = growth.registers.iter().map(register).collect();
    entries.extend(growth.messages.iter().map(|(message, values)| {
        let name = &program.messages[*message];
        (*values, format!("the contents of `{name}`"))
    }));
    entries.sort_by(|a, b| (b.0, &a.1).cmp(&(a.0, &b.1)));
    entries.truncate(TOP_VALUE_COUNTS_MAX);
    entries
}

/// Describes a violated claim for results and messages: by its name or, for a step invariant, by
/// what happened: `` `highest` of an acceptor decreases ``.
pub fn describe_violated_claim(program: &Program, claim: ClaimId) -> String {
    let claim = &program.claims[claim];
    let ClaimKind::Never(never) = claim.kind else {
        return claim.name.clone();
    };
    let subject = match claim.register {
        Some((role, register)) => {
            let role = &program.roles[role];
            let register = &role.registers[register].name;
            format!("`{register}` of {}", with_article(&role.name))
        }
        None => format!("`{}`", claim.name),
    };
    format!("{subject} {}", never.keyword())
}
