//! Reduces states to what a picture shows, and merges consecutive states that look the same.

use crate::trace::guess;
use crate::trace::message::{self, Message};
use crate::trace::names::without_control;
use crate::trace::plan::Plan;
use crate::trace::value::Value;
use crate::trace::written::State;

/// The approximate maximum length of the details beside a picture.
const DETAILS_MAX: usize = 1_500;

/// The contents of one picture, which stands for one or more consecutive states.
#[derive(Clone, Debug)]
pub struct Moment {
    /// The numbers of the first and the last state that look like this.
    pub numbers: (usize, usize),
    /// The name of the action that led here, if it says what happens.
    pub action: Option<String>,
    /// The displayed values of each actor.
    pub own: Vec<Vec<String>>,
    /// The displayed global values.
    pub shared: Vec<String>,
    /// Whether each actor is down.
    pub down: Vec<bool>,
    /// The messages that exist in the first of these states.
    pub messages: Vec<Message>,
    /// The messages that exist in the last one.
    pub left: Vec<Message>,
    /// The names of the variables that have changed.
    pub changed: Vec<String>,
    /// The new values of these variables, for readers who want to know more.
    pub details: String,
}

/// Returns the snapshots of these states.
pub fn moments(plan: &Plan, states: &[State]) -> Vec<Moment> {
    let mut moments: Vec<Moment> = Vec::new();
    for (index, state) in states.iter().enumerate() {
        let previous = index.checked_sub(1).map(|previous| &states[previous]);
        let mut next = moment(plan, state, previous);
        if let Some(last) = moments.last() {
            // Sets have no order, so restore the order of sending: old messages first, and new ones
            // last.
            next.messages.sort_by_key(|message| {
                let position = last.left.iter().position(|old| old == message);
                position.unwrap_or(usize::MAX)
            });
            next.left.clone_from(&next.messages);
        }

        match moments.last_mut() {
            Some(last) if next.looks_like(last) => {
                last.numbers.1 = state.number;
                last.left = next.messages;
            }
            _ => moments.push(next),
        }
    }
    moments
}

impl Moment {
    /// Returns whether nothing that a reader could notice has happened since `previous`. The
    /// disappearance of a broadcast is not noticeable.
    fn looks_like(&self, previous: &Moment) -> bool {
        let is_not_delivered =
            |message: &Message| message.to.is_empty() || self.messages.contains(message);
        let are_old = self
            .messages
            .iter()
            .all(|message| previous.left.contains(message));
        let has_no_new_action =
            self.changed.is_empty() || self.action.is_none() || self.action == previous.action;
        self.own == previous.own
            && self.shared == previous.shared
            && self.down == previous.down
            && are_old
            && previous.left.iter().all(is_not_delivered)
            && has_no_new_action
    }
}

fn moment(plan: &Plan, state: &State, previous: Option<&State>) -> Moment {
    let text = |value: Option<Value>| value.map_or("none".to_string(), |value| plan.text(&value));
    let own = plan.actors.iter().map(|actor| {
        let held = plan
            .own
            .iter()
            .map(|shown| guess::own(state, &shown.path, &plan.domain, actor));
        held.map(text).collect()
    });

    let shared = plan.shared.iter();
    let shared = shared.map(|shown| guess::shared(state, &shown.path));
    let down = plan.actors.iter().map(|actor| is_down(plan, state, actor));

    let messages = plan
        .messages
        .as_ref()
        .and_then(|path| guess::shared(state, path))
        .map(|all| message::all(&all, &plan.domain))
        .unwrap_or_default();
    let action = state.action.clone();

    let changed: Vec<_> = state
        .own()
        .filter(|(name, _)| previous.is_some_and(|previous| previous.get(name) != state.get(name)))
        .collect();

    let mut details = String::new();
    for (name, value) in &changed {
        let line = format!("{name} = {}\n", without_control(&value.in_full()));
        let remaining = DETAILS_MAX.saturating_sub(details.len());
        match line.char_indices().nth(remaining) {
            Some((end, _)) => details.push_str(&format!("{}…\n", &line[..end])),
            None => details.push_str(&line),
        }

        if details.len() >= DETAILS_MAX {
            break;
        }
    }

    Moment {
        numbers: (state.number, state.number),
        action: action.filter(|action| plan.actions.contains(action)),
        own: own.collect(),
        shared: shared.map(text).collect(),
        down: down.collect(),
        left: messages.clone(),
        messages,
        changed: changed.iter().map(|(name, _)| name.to_string()).collect(),
        details,
    }
}

fn is_down(plan: &Plan, state: &State, actor: &str) -> bool {
    let Some(path) = &plan.down else { return false };
    // The value is either a boolean per actor or a set of actors. If its name does not tell, it
    // means "down".
    let says_up = guess::says_up(path).unwrap_or(false);
    if let Some(flag) = guess::own(state, path, &plan.domain, actor).and_then(|value| value.holds())
    {
        return flag != says_up;
    }

    let set = guess::shared(state, path);
    let members = set.as_ref().and_then(|set| set.items()).unwrap_or_default();
    members.iter().any(|member| member.atom() == Some(actor)) != says_up
}
