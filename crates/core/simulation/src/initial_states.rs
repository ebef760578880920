//! Enumerates the initial states of a run in which registers may start with one of several values.

use crate::moves::{Move, apply_steps_and_run_until_idle};
use crate::settle::Drive;
use crate::world::{Rules, Step, World};
use protocol::evaluate::{ActionChoice, EvalResult};
use protocol::value::{ActorId, Value};

/// The initial states that a world allows: one for each combination of open initial values.
#[derive(Clone, Debug)]
pub struct InitialStates {
    /// For each open register: its actor, the rule that chooses its value, and the possible values.
    open: Vec<(ActorId, usize, Vec<Value>)>,
}

/// One initial state: the moves that choose its values, and the world after them.
pub type InitialState = (Vec<Move>, EvalResult<World>);

impl InitialStates {
    /// Collects the initial values that can still be chosen in `start`.
    ///
    /// # Errors
    ///
    /// Fails if computing them causes a runtime error.
    pub fn from_world(rules: Rules<'_>, start: &World) -> EvalResult<InitialStates> {
        let mut open = Vec::new();

        for (actor, state) in rules.cluster.actors().zip(&start.actors) {
            for (_, rule) in state.undecided_initial_values(rules, actor) {
                let values = start
                    .rule_evaluator(rules, actor)
                    .possible_action_arguments(rule)?;
                open.push((actor, rule, values.into_iter().flatten().collect()));
            }
        }

        Ok(InitialStates { open })
    }

    /// Whether there is nothing to choose.
    pub fn is_deterministic(&self) -> bool {
        self.open.is_empty()
    }

    /// Returns the number of initial states.
    pub fn count(&self) -> u64 {
        self.open.iter().fold(1, |count, (.., values)| {
            count.saturating_mul(values.len() as u64)
        })
    }

    /// Builds one initial state. `pick` gets the number of values of each open register, and
    /// returns the index of one.
    pub fn build_state(
        &self,
        rules: Rules<'_>,
        drive: Drive,
        start: &World,
        mut pick_value_index: impl FnMut(usize) -> usize,
    ) -> InitialState {
        let mut moves = Vec::new();
        let mut world = start.clone();
        let mut result = Ok(());

        for (actor, rule, values) in &self.open {
            let index = pick_value_index(values.len());
            let rule_index = u8::try_from(*rule).expect("a role has fewer rules");
            moves.push(Move::Act(
                *actor,
                vec![rule_index],
                Some(values[index].clone()),
            ));

            // Even if one choice causes an error, the moves list all choices.
            let steps = vec![Step::Do(
                *actor,
                ActionChoice {
                    rule: *rule,
                    parameter_index: index,
                },
            )];
            if result.is_ok() {
                result = apply_steps_and_run_until_idle(rules, &mut world, drive, *actor, steps)
                    .map(drop);
            }
        }
        (moves, result.map(|()| world))
    }

    /// Iterates over all initial states.
    pub fn iter<'a>(
        &'a self,
        rules: Rules<'a>,
        drive: Drive,
        start: &'a World,
    ) -> impl Iterator<Item = InitialState> + 'a {
        (0..self.count()).map(move |mut remaining| {
            // Read the index as a mixed-radix number, with one digit for each open register.
            self.build_state(rules, drive, start, |count| {
                let digit = remaining % count as u64;
                remaining /= count as u64;
                usize::try_from(digit).expect("it is less than the count")
            })
        })
    }
}
