//! The kinds of claims that a protocol can make, and what other modules have to know about them.

use serde::Serialize;

/// The kinds of claims.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClaimKind {
    /// It holds in every state.
    Invariant,
    /// It holds in some state, which is worth showing.
    Goal,
    /// The picture shows whether it holds. Its sentence, if any, ends the runs in which it does.
    Judge {
        /// The text if it does.
        yes: String,
        /// The text if it does not.
        no: String,
    },
    /// A run can reach it from every state, or from those in which a condition holds, even if all
    /// messages in flight get lost, where that can happen.
    Possible,
    /// It happens sooner or later: once in each run, or after each state in which a condition
    /// holds.
    Eventually,
    /// On no step does this happen to a register or a value.
    Never(Never),
}

/// The part of the state graph that decides whether a claim is true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimScope {
    /// Nothing: only the picture shows it.
    Nothing,
    /// Each state.
    States,
    /// Each step.
    Steps,
    /// The runs that can follow each state.
    Futures,
}

impl ClaimKind {
    /// Returns the part of the state graph that decides whether such a claim is true.
    pub fn evaluation_scope(&self) -> ClaimScope {
        match self {
            ClaimKind::Judge { .. } => ClaimScope::Nothing,
            ClaimKind::Invariant | ClaimKind::Goal => ClaimScope::States,
            ClaimKind::Never(_) => ClaimScope::Steps,
            ClaimKind::Possible | ClaimKind::Eventually => ClaimScope::Futures,
        }
    }

    /// Returns the words that follow the name of such a claim in a verdict.
    pub fn verdict_phrase(&self) -> &'static str {
        match self {
            ClaimKind::Invariant | ClaimKind::Judge { .. } => "holds",
            ClaimKind::Goal => "can be reached",
            ClaimKind::Possible => "stays possible",
            ClaimKind::Eventually => "happens",
            ClaimKind::Never(never) => never.keyword(),
        }
    }
}

/// The change of a value that a `never` claim forbids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Never {
    /// It changes, once it is not `none`.
    Changes,
    /// It decreases; `none` is less than any number.
    Decreases,
    /// It stops holding, once it holds.
    Ends,
}

impl Never {
    /// Returns the keyword after `never`.
    pub fn keyword(self) -> &'static str {
        match self {
            Never::Changes => "changes",
            Never::Decreases => "decreases",
            Never::Ends => "ends",
        }
    }
}
