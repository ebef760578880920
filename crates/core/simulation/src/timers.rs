//! Tracks the timers of timed actions: when each one starts, fires or is cancelled.

use crate::world::{Rules, World};
use protocol::evaluate::EvalResult;
use protocol::program::Trigger;
use protocol::value::ActorId;
use std::collections::BTreeMap;

/// The running timers, each with some data of the caller. A timer starts when an actor's `after`
/// action becomes enabled, and stops when the actor performs the action, the action is disabled, or
/// the actor crashes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timers<T> {
    running: BTreeMap<(ActorId, usize), (u32, T)>,
    /// How many timers have started so far, for each actor and action.
    n_started: BTreeMap<(ActorId, usize), u32>,
}

/// A timer that is about to start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    /// The index of its action among the rules of the role.
    pub rule: usize,
    /// How many timers the actor has started for this action before.
    pub occurrence: u32,
    /// The minimum and maximum duration, in milliseconds.
    pub range_ms: (u32, u32),
}

impl<T> Timers<T> {
    /// Creates a set with no running timers.
    pub fn new() -> Timers<T> {
        Timers {
            running: BTreeMap::new(),
            n_started: BTreeMap::new(),
        }
    }

    /// Starts and cancels an actor's timers after a step. `on_start` returns the data to store with
    /// each new timer. Returns the data of the cancelled ones.
    ///
    /// # Errors
    ///
    /// Fails if a guard causes a runtime error.
    pub fn start_and_cancel_for_actor(
        &mut self,
        rules: Rules<'_>,
        world: &World,
        actor: ActorId,
        mut on_start: impl FnMut(Timer) -> T,
    ) -> EvalResult<Vec<T>> {
        let enabled = if world.actors[actor].alive {
            world.rule_evaluator(rules, actor).enabled_actions()?
        } else {
            Vec::new()
        };

        let mut cancelled = Vec::new();
        for (rule, definition) in rules.role(actor).rules.iter().enumerate() {
            let Trigger::Action {
                after: Some(after), ..
            } = definition.trigger
            else {
                continue;
            };

            let [min_ms, max_ms] = after.map(|time| time.to_millis(&rules.cluster.limits));
            // A bound may be one of the scene's limits, so the maximum can turn out to be the
            // smaller.
            let bounds = (min_ms, max_ms.max(min_ms));
            let key = (actor, rule);
            if !enabled.iter().any(|choice| choice.rule == rule) {
                cancelled.extend(self.running.remove(&key).map(|(_, data)| data));
            } else if !self.running.contains_key(&key) {
                let n_started = self.n_started.entry(key).or_default();
                let timer = Timer {
                    rule,
                    occurrence: *n_started,
                    range_ms: bounds,
                };
                *n_started += 1;
                self.running
                    .insert(key, (timer.occurrence, on_start(timer)));
            }
        }
        Ok(cancelled)
    }

    /// Iterates over the data of all running timers.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.running.values().map(|(_, data)| data)
    }

    /// Iterates over the same, each with its actor.
    pub fn iter_with_actors(&self) -> impl Iterator<Item = (ActorId, &T)> {
        let running = self.running.iter();
        running.map(|((actor, _), (_, data))| (*actor, data))
    }

    /// Stops an actor's timer for an action. Returns its occurrence number and its data.
    pub fn stop(&mut self, actor: ActorId, rule: usize) -> Option<(u32, T)> {
        self.running.remove(&(actor, rule))
    }
}
