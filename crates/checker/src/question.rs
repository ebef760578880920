//! What a search is asked: which protocol and cast, with which faults, within which bounds.

use protocol::claim::ClaimKind;
use protocol::program::{Claim, Expr, Function, Program};
use protocol::visit;
use serde::Serialize;
use simulation::claims;
use simulation::settle::Drive;
use simulation::world::{Rules, World};
use std::ops::ControlFlow;

/// The number of values that a cheap claim looks at.
const CHEAP: u64 = 1_000;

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
    /// Actors of the service may be isolated and healed. Only runs on a clock use this.
    pub isolates: bool,
}

/// Which runs are searched: those that stay within these bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Within {
    /// The maximum number of actions by hand in a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clicks: Option<u16>,
    /// The maximum number of messages that are under way from one actor to another. A step that
    /// would send more has to wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_channel: Option<u16>,
}

impl Within {
    /// Whether these are all runs.
    pub fn is_everything(&self) -> bool {
        *self == Within::default()
    }
}

/// What is searched.
#[derive(Clone, Debug, Serialize)]
pub struct Question<'a> {
    /// The protocol and the cast.
    pub rules: Rules<'a>,
    /// The state that the search begins in.
    pub start: World,
    /// What makes actors act.
    pub drive: Drive,
    /// The faults that can happen.
    pub faults: Faults,
    /// Which runs are searched.
    #[serde(skip_serializing_if = "Within::is_everything")]
    pub within: Within,
    /// Whether `possible` claims are checked in every state.
    pub possibles: bool,
    /// Whether states count as one if they differ only in dead messages, or in which of several
    /// interchangeable actors is which.
    pub reduced: bool,
}

impl Question<'_> {
    /// Whether a crash and the restart after it are one transition, because no claim sees the
    /// difference.
    pub fn crash_is_restart(&self) -> bool {
        let Faults {
            crashes,
            restarts,
            losses,
            ..
        } = self.faults;

        let may_skip = (losses || self.rules.program.arrives_once().is_none())
            && self.within.per_channel.is_none();

        let is_one_move = !self.drive.is_network();
        crashes && restarts && may_skip && is_one_move && !sees_crashes(self.rules.program)
    }

    /// Whether messages on one channel arrive in the order in which they were sent.
    pub fn keeps_order(&self) -> bool {
        self.rules.program.keeps_order()
    }

    /// The messages whose every arrival is a step, as bits. Where a channel holds only so many, all
    /// are, because each of them makes room.
    pub fn counted_messages(&self) -> u64 {
        let all = self.within.per_channel.map(|_| !0);
        all.unwrap_or_else(|| self.rules.program.counted_messages())
    }

    /// Whether a crash is a transition. A crash without a restart makes no difference, unless a
    /// claim or a rule sees it.
    pub fn has_crashes(&self) -> bool {
        self.faults.crashes && (self.faults.restarts || sees_crashes(self.rules.program))
    }

    /// How many states may be checked between two progress reports: `most`, or fewer if claims are
    /// expensive.
    pub fn states_between_news(&self, most: usize) -> usize {
        let Rules { program, cluster } = self.rules;
        let costs = program
            .searched_claims()
            .map(|claim| claims::cost_of(claim, cluster));
        let cost = costs.fold(0, u64::saturating_add);

        let times_as_dear = usize::try_from(cost / CHEAP).unwrap_or(usize::MAX);
        (most / times_as_dear.max(1)).max(1)
    }
}

/// Whether a crash is visible, and may last: a claim that is checked uses `alive(a)` or asks what
/// is under way (an actor that is down loses its messages), actors are told of the crash, or
/// something must eventually happen.
pub fn sees_crashes(program: &Program) -> bool {
    let mut asks = program.crash.is_some()
        || program.asked_of_messages() != 0
        || program.has(&ClaimKind::Eventually);

    for condition in program.searched_claims().flat_map(Claim::conditions) {
        visit::expressions(&condition.body, &mut |expr| {
            asks |= matches!(expr, Expr::Function(Function::Alive, _));
        });
    }
    asks
}

/// How runs are searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// Every order, the shortest runs first.
    Every,
    /// Every order in which nothing is put off for ever: only for what must eventually happen.
    Fair {
        /// Whether some messages arrive if they are sent again and again, although each of them may
        /// get lost.
        fair_losses: bool,
    },
    /// This many random orders.
    Orders(u32),
    /// This many runs on a clock.
    Timed(u32),
}

/// Called with the number of states and steps so far; may end the search.
pub type OnProgress<'a> = dyn FnMut(u64, u64) -> ControlFlow<()> + 'a;

/// The limits of a search, and its number of threads.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// The maximum number of states.
    pub states: usize,
    /// The maximum size in bytes.
    pub bytes: usize,
    /// The maximum number of states once it is certain that the search would never end. States that
    /// are far from the start count many times.
    pub endless: usize,
    /// The number of threads; the result does not depend on it.
    pub threads: usize,
}
