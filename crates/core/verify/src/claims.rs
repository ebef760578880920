//! Turns the results of all searches into one verdict for each claim.
//!
//! A search speaks only for the claims that it has evaluated, and only as far as it came. So a
//! verdict names its search: a proof for the cast of a small scene is none for a larger cast.

use crate::violations::describe_claim_as_clause;
use checker::finding::Unit;
use checker::result::SearchResult;
use diagnostic::{Diagnostic, format_count_with_noun};
use protocol::claim::{ClaimKind, ClaimScope};
use protocol::cluster::Cluster;
use protocol::program::{Claim, ClaimId, Program, RoleId};
use simulation::claims::mask_of_roles_read_by;
use std::fmt::{self, Display};

/// What is known about a claim, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// No search checks it.
    Unchecked,
    /// A search that would check it has been postponed, or skipped after an error.
    Postponed,
    /// It holds in this many random runs.
    RandomRuns(u64),
    /// It holds in all runs of up to this many steps.
    UpToDepth(u32),
    /// It holds in every order.
    EveryOrder,
    /// It is a goal, and a run reaches it.
    Reached,
    /// A run breaks it, in a scene that is meant to show that.
    ShownFalse,
    /// A run breaks it, or it is a goal that no search reaches. That has been reported as an error.
    False,
}

impl Outcome {
    /// Returns what a search that evaluates `claim` has found out. A result is missing if the
    /// search was postponed.
    pub(crate) fn from_result(claim: &Claim, result: Option<&SearchResult>) -> Outcome {
        let Some(result) = result else {
            return Outcome::Postponed;
        };
        if claim.kind == ClaimKind::Goal {
            return match result.goals.contains(&claim.name) {
                true => Outcome::Reached,
                false => Outcome::Unchecked,
            };
        }
        // A search ends at its first violation, so it says nothing about the other claims.
        if !result.broken.is_empty() || result.undecided.contains(&claim.name) {
            return Outcome::Unchecked;
        }
        match result.counted {
            Unit::States if result.complete => Outcome::EveryOrder,
            Unit::States => Outcome::UpToDepth(result.depth),
            Unit::Walks | Unit::Runs => Outcome::RandomRuns(result.states),
        }
    }

    /// Returns whether the claim has held in all runs that were tried.
    pub(crate) fn holds(self) -> bool {
        self == Outcome::EveryOrder || self.is_partial()
    }

    /// Returns whether the claim has held so far, but some orders have not been tried.
    pub fn is_partial(self) -> bool {
        matches!(self, Outcome::RandomRuns(_) | Outcome::UpToDepth(_))
    }
}

/// What one search says about a claim.
pub(crate) struct Evidence {
    pub outcome: Outcome,
    /// What was searched: `3 servers, crashes`, or ``the scene `prepare` ``.
    pub searched: String,
    /// Whether actors crash and restart in it.
    pub has_restarts: bool,
}

/// The strongest verdict of a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimVerdict {
    /// The name of its protocol.
    pub protocol: String,
    /// The name of the claim.
    pub claim: String,
    /// What is known.
    pub outcome: Outcome,
    /// The search from which it is known.
    pub searched: String,
}

impl ClaimVerdict {
    /// Picks the strongest evidence; of several that are equal, the first.
    pub(crate) fn new(protocol: &str, claim: &Claim, evidence: &[Evidence]) -> ClaimVerdict {
        let best = evidence.iter().rev().max_by_key(|it| it.outcome);
        ClaimVerdict {
            protocol: protocol.to_string(),
            claim: match claim.forbidden_change() {
                Some(never) => format!("never {} {}", never.keyword(), claim.name),
                None => claim.name.clone(),
            },
            outcome: best.map_or(Outcome::Unchecked, |it| it.outcome),
            searched: best.map(|it| it.searched.clone()).unwrap_or_default(),
        }
    }
}

impl Display for ClaimVerdict {
    /// Writes `` `agreement` holds in every order of 3 servers ``.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let searched = &self.searched;
        write!(f, "`{}` ", self.claim)?;
        match self.outcome {
            Outcome::Unchecked | Outcome::Postponed => write!(f, "was not checked"),
            Outcome::RandomRuns(count) => {
                let runs = format_count_with_noun(count, "random run");
                write!(f, "holds in {runs} of {searched}")
            }
            Outcome::UpToDepth(depth) => write!(f, "holds up to depth {depth} for {searched}"),
            Outcome::EveryOrder => write!(f, "holds in every order of {searched}"),
            Outcome::Reached => write!(f, "is reached in a run of {searched}"),
            Outcome::ShownFalse => write!(f, "is false, which {searched} is meant to show"),
            Outcome::False => write!(f, "is false"),
        }
    }
}

/// Returns whether a search of this cast can say anything about a claim. Without an actor of some
/// role that it reads, a claim may hold for lack of a case.
pub(crate) fn is_testable(claim: &Claim, cluster: &Cluster) -> bool {
    // Both the roles of a claim and the actors of a role are 64-bit sets.
    let roles = mask_of_roles_read_by(claim);
    claim.kind == ClaimKind::Goal
        || (0..64)
            .all(|role| roles >> role & 1 == 0 || cluster.actor_mask_of_role(RoleId(role)) != 0)
}

/// Returns the warning for a claim that no search checks, with the search that would.
pub(crate) fn unchecked_claim_warning(program: &Program, id: ClaimId) -> Diagnostic {
    let claim = &program.claims[id];
    let roles = program.roles.iter().map(|role| format!("1 {}", role.name));
    let cast = roles.collect::<Vec<_>>().join(", ");
    let search = match claim.kind {
        ClaimKind::Eventually => "a search without `duplicates` that is small enough to finish",
        _ if claim.kind.evaluation_scope() == ClaimScope::Futures => {
            "a search that is small enough to finish"
        }
        _ => "a search with all roles that it reads",
    };

    let clause = describe_claim_as_clause(program, id);
    Diagnostic::warning(
        claim.span.clone(),
        format!("no search checks whether {clause}"),
    )
    .help(format!("add {search}: `search every order of {cast}`"))
}
