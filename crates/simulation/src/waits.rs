//! Keeps track of the actors that wait for time, and of when each wait begins and ends.

use crate::world::{Rules, World};
use protocol::evaluate::Computed;
use protocol::program::Trigger;
use protocol::value::ActorId;
use std::collections::BTreeMap;

/// The actors that wait for time, and the actions that they wait for. An actor begins to wait when
/// it could do an action `after` some time, and stops when it does the action, can no longer do it,
/// or crashes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waits<T> {
    waiting: BTreeMap<(ActorId, usize), (u32, T)>,
    /// How many waits have begun, for each actor and action.
    begun: BTreeMap<(ActorId, usize), u32>,
}

/// A wait that begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The position of its action among the rules of the role.
    pub rule: usize,
    /// Its index among the waits for this action.
    pub nth: u32,
    /// The shortest and the longest time, in milliseconds.
    pub bounds: (u32, u32),
}

impl<T> Waits<T> {
    /// No actor waits.
    pub fn none() -> Waits<T> {
        Waits {
            waiting: BTreeMap::new(),
            begun: BTreeMap::new(),
        }
    }

    /// Updates the waits of an actor after something has happened to it. `begin` returns the data
    /// to store for each wait that begins. Returns the stored data of those that end.
    ///
    /// # Errors
    ///
    /// If a guard causes a runtime error.
    pub fn update(
        &mut self,
        rules: Rules<'_>,
        world: &World,
        actor: ActorId,
        mut begin: impl FnMut(Wait) -> T,
    ) -> Computed<Vec<T>> {
        let enabled = if world.actors[actor].alive {
            world.acting(rules, actor).enabled()?
        } else {
            Vec::new()
        };

        let mut ended = Vec::new();
        for (rule, it) in rules.role(actor).rules.iter().enumerate() {
            let Trigger::Action {
                after: Some(after), ..
            } = it.trigger
            else {
                continue;
            };

            let [least, most] = after.map(|time| time.ms(&rules.cluster.limits));
            let bounds = (least, most.max(least));
            let key = (actor, rule);
            if !enabled.iter().any(|choice| choice.rule == rule) {
                ended.extend(self.waiting.remove(&key).map(|(_, remembered)| remembered));
            } else if !self.waiting.contains_key(&key) {
                let begun = self.begun.entry(key).or_default();
                let wait = Wait {
                    rule,
                    nth: *begun,
                    bounds,
                };
                *begun += 1;
                self.waiting.insert(key, (wait.nth, begin(wait)));
            }
        }
        Ok(ended)
    }

    /// The stored data of all waits.
    pub fn all(&self) -> impl Iterator<Item = &T> {
        self.waiting.values().map(|(_, remembered)| remembered)
    }

    /// Ends an actor's wait for an action that it now performs. Returns the wait's index among
    /// those for this action, and its stored data.
    pub fn end(&mut self, actor: ActorId, rule: usize) -> Option<(u32, T)> {
        self.waiting.remove(&(actor, rule))
    }
}
