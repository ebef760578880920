//! Lets an actor act until it can do nothing more without waiting.

use crate::world::Rules;
use diagnostic::with_article;
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::{MessageId, Trigger};
use protocol::value::ActorId;
use serde::Serialize;

/// The maximum number of rules that an actor may run at one instant. More count as an endless loop.
pub const ACTS_MAX: usize = 100;

/// The error message for an actor that exceeds [`ACTS_MAX`]; it follows the name of the role.
pub const ENDLESS_LOOP_MESSAGE: &str = "never stops acting";

/// Determines when enabled actors act.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Drive {
    /// They act one at a time, in any order.
    Step,
    /// Each acts as soon as it can.
    Auto,
    /// Each acts as soon as it can, and time stands still. Messages whose bit is set in this mask
    /// wait until a reader delivers them, one at a time; all others arrive instantly.
    Network(u64),
}

impl Drive {
    /// Whether actors act by themselves.
    pub fn is_automatic(self) -> bool {
        self != Drive::Step
    }

    /// Whether readers decide which message arrives next.
    pub fn has_manual_delivery(self) -> bool {
        matches!(self, Drive::Network(_))
    }

    /// Whether a message arrives instantly, because readers deliver only other kinds.
    pub fn delivers_instantly(self, message: MessageId) -> bool {
        matches!(self, Drive::Network(manual_mask) if manual_mask >> message.0 & 1 == 0)
    }
}

/// The maximum number of instant deliveries after one step. More count as an endless loop.
pub const ARRIVALS_MAX: usize = 1_000;

/// Whether an action waits neither for a click nor for time.
pub fn is_immediate_trigger(trigger: &Trigger) -> bool {
    matches!(
        trigger,
        Trigger::Action {
            by_hand: false,
            after: None,
            ..
        }
    )
}

/// Lets `actor` act until nothing is left that it does without waiting. `find_next` finds the next
/// such activity, and `perform` carries it out.
///
/// # Errors
///
/// Fails if a rule causes a runtime error, or the actor never stops.
pub fn run_until_idle<W, N>(
    rules: Rules<'_>,
    actor: ActorId,
    world: &mut W,
    find_next: impl Fn(&W) -> EvalResult<Option<N>>,
    mut perform: impl FnMut(&mut W, N) -> EvalResult<()>,
) -> EvalResult<()> {
    let mut n_acts = 0;
    while let Some(activity) = find_next(world)? {
        n_acts += 1;
        if n_acts > ACTS_MAX {
            let role = rules.role(actor);
            return Err(RuntimeError {
                message: format!("{} {ENDLESS_LOOP_MESSAGE}", with_article(&role.name)),
                // The loop may involve several rules, so the error points at the role's first.
                range: role.rules[0].range.clone(),
            });
        }

        perform(world, activity)?;
    }
    Ok(())
}
