//! The input of a search: the protocol and cast, the faults, the bounds and the method.

use protocol::claim::ClaimKind;
use protocol::program::{Claim, Program};
use protocol::visit;
use serde::Serialize;
use simulation::claims;
use simulation::settle::Drive;
use simulation::world::{Rules, World};
use std::ops::ControlFlow;

/// The cost up to which claims count as cheap, in expressions evaluated per state.
const CHEAP_CLAIM_COST: u64 = 1_000;

/// The faults that can happen in a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Faults {
    /// Actors of the service may crash.
    pub crashes: bool,
    /// Crashed actors may restart.
    pub restarts: bool,
    /// Messages may arrive again.
    pub duplicates: bool,
    /// Messages may never arrive.
    pub losses: bool,
    /// Actors of the service may be isolated and healed. Only timed runs use this.
    pub isolates: bool,
}

/// Bounds on the runs that a search explores.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct SearchBounds {
    /// The maximum number of manual actions in a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clicks: Option<u16>,
    /// The maximum number of messages in flight from one actor to another. A step that would send
    /// more has to wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_channel: Option<u16>,
}

impl SearchBounds {
    /// Whether no bound is set.
    pub fn is_unrestricted(&self) -> bool {
        *self == SearchBounds::default()
    }
}

/// The specification of a search. Its serialized form is hashed into the keys of `.checks`, so
/// fields cannot be renamed or reordered without invalidating cached results.
#[derive(Clone, Debug, Serialize)]
pub struct SearchSpec<'a> {
    /// The protocol and the cast.
    pub rules: Rules<'a>,
    /// The initial state.
    pub start: World,
    /// Whether actors wait for clicks or act by themselves.
    pub drive: Drive,
    /// The faults that can happen.
    pub faults: Faults,
    /// Bounds on the runs that are explored.
    #[serde(skip_serializing_if = "SearchBounds::is_unrestricted")]
    pub within: SearchBounds,
    /// Whether `possible` claims are checked in every state.
    pub possibles: bool,
    /// Whether to merge states that differ only in dead messages, or by a permutation of
    /// interchangeable actors.
    pub reduced: bool,
}

impl SearchSpec<'_> {
    /// Whether a crash and the following restart are one transition, because nothing can observe
    /// the difference.
    pub fn merges_crash_and_restart(&self) -> bool {
        let Faults {
            crashes,
            restarts,
            losses,
            ..
        } = self.faults;

        // Messages that arrive during the downtime are lost. Skipping the downtime is sound only if
        // they may as well get lost otherwise, or stay in flight.
        let may_skip = (losses || self.rules.program.why_duplicates_are_impossible().is_none())
            && self.within.per_channel.is_none();

        let is_one_move = !self.drive.has_manual_delivery();
        crashes && restarts && may_skip && is_one_move && !can_observe_crashes(self.rules.program)
    }

    /// Whether messages on one channel arrive in the order in which they were sent.
    pub fn has_fifo_channels(&self) -> bool {
        self.rules.program.has_fifo_channels()
    }

    /// Returns a bit mask of the messages whose every arrival is a transition. With bounded
    /// channels that is all of them, because each arrival makes room.
    pub fn tracked_message_mask(&self) -> u64 {
        let all = self.within.per_channel.map(|_| !0);
        all.unwrap_or_else(|| self.rules.program.arrival_is_step_message_mask())
    }

    /// Whether a crash is a transition. A crash without a restart makes no difference unless a
    /// claim or a rule observes it.
    pub fn explores_crashes(&self) -> bool {
        self.faults.crashes && (self.faults.restarts || can_observe_crashes(self.rules.program))
    }

    /// Returns how many states to check between two progress reports: `states_max`, or fewer if
    /// claims are expensive.
    pub fn states_per_progress_report(&self, states_max: usize) -> usize {
        let Rules { program, cluster } = self.rules;
        let costs = program
            .claims_evaluated_in_search()
            .map(|claim| claims::max_claim_eval_cost(claim, cluster));
        let cost = costs.fold(0, u64::saturating_add);

        let cost_factor = usize::try_from(cost / CHEAP_CLAIM_COST).unwrap_or(usize::MAX);
        (states_max / cost_factor.max(1)).max(1)
    }
}

/// Whether a protocol can observe that an actor is down: a checked claim uses `alive(a)` or asks
/// what is in flight (a crashed actor loses its messages), actors are notified of crashes, or there
/// is an `eventually` claim.
pub fn can_observe_crashes(program: &Program) -> bool {
    let mut observes = program.crash.is_some()
        || program.queried_in_flight_message_mask() != 0
        || program.has_claim_of_kind(&ClaimKind::Eventually);

    for condition in program
        .claims_evaluated_in_search()
        .flat_map(Claim::conditions)
    {
        visit::walk_expressions(&condition.body, &mut |expr| {
            observes |= expr.queries_alive_status();
        });
    }
    observes
}

/// The algorithm of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchMethod {
    /// Breadth-first search through all states.
    Exhaustive,
    /// A search of all fair runs, for `eventually` claims only.
    Liveness {
        /// Whether a message that is resent forever eventually arrives, although each copy may get
        /// lost.
        fair_losses: bool,
    },
    /// This many random walks.
    RandomWalks(u32),
    /// This many simulated runs on a clock.
    TimedRuns(u32),
}

/// A progress callback. It gets the number of states and transitions so far, and may stop the
/// search.
pub type OnProgress<'a> = dyn FnMut(u64, u64) -> ControlFlow<()> + 'a;

/// The resources that a search may use.
#[derive(Clone, Copy, Debug)]
pub struct ResourceLimits {
    /// The maximum number of states.
    pub states_max: usize,
    /// The maximum memory use, in bytes.
    pub bytes_max: usize,
    /// The maximum number of states once the state space is known to be infinite. Each level of
    /// depth counts as additional states.
    pub infinite_states_max: usize,
    /// The number of threads; the result does not depend on it.
    pub threads: usize,
}
