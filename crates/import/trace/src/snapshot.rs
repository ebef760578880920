//! Reduces states to what a picture shows, and merges consecutive states that look the same.

use crate::guess;
use crate::message::{self, Message};
use crate::names::replace_control_chars;
use crate::plan::DisplayPlan;
use crate::raw::State;
use crate::value::Value;

/// The approximate maximum length of the details beside a picture.
const DETAILS_MAX: usize = 1_500;

/// The contents of one picture, which stands for one or more consecutive states.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The numbers of the first and the last state that look like this.
    pub state_numbers: (usize, usize),
    /// The name of the action that led here, if it says what happens.
    pub action: Option<String>,
    /// The displayed values of each actor.
    pub per_actor: Vec<Vec<String>>,
    /// The displayed global values.
    pub shared: Vec<String>,
    /// Whether each actor is down.
    pub down: Vec<bool>,
    /// The messages that exist in the first of these states.
    pub messages: Vec<Message>,
    /// The messages that exist in the last one.
    pub final_messages: Vec<Message>,
    /// The names of the variables that have changed.
    pub changed_variables: Vec<String>,
    /// The new values of these variables, for readers who want to know more.
    pub details: String,
}

/// Returns the snapshots of these states.
pub fn build_snapshots(plan: &DisplayPlan, states: &[State]) -> Vec<Snapshot> {
    let mut moments: Vec<Snapshot> = Vec::new();
    for (index, state) in states.iter().enumerate() {
        let previous = index.checked_sub(1).map(|previous| &states[previous]);
        let mut next = snapshot_of_state(plan, state, previous);
        if let Some(last) = moments.last() {
            // Sets have no order, so restore the order of sending: old messages first, and new ones
            // last.
            next.messages.sort_by_key(|message| {
                let position = last.final_messages.iter().position(|old| old == message);
                position.unwrap_or(usize::MAX)
            });
            next.final_messages.clone_from(&next.messages);
        }

        match moments.last_mut() {
            Some(last) if next.looks_same_as(last) => {
                last.state_numbers.1 = state.number;
                last.final_messages = next.messages;
            }
            _ => moments.push(next),
        }
    }
    moments
}

impl Snapshot {
    /// Returns whether nothing that a reader could notice has happened since `previous`. The
    /// disappearance of a broadcast is not noticeable.
    fn looks_same_as(&self, previous: &Snapshot) -> bool {
        let is_not_delivered =
            |message: &Message| message.to.is_empty() || self.messages.contains(message);
        let are_old = self
            .messages
            .iter()
            .all(|message| previous.final_messages.contains(message));
        let has_no_new_action = self.changed_variables.is_empty()
            || self.action.is_none()
            || self.action == previous.action;
        self.per_actor == previous.per_actor
            && self.shared == previous.shared
            && self.down == previous.down
            && are_old
            && previous.final_messages.iter().all(is_not_delivered)
            && has_no_new_action
    }
}

fn snapshot_of_state(plan: &DisplayPlan, state: &State, previous: Option<&State>) -> Snapshot {
    let text =
        |value: Option<Value>| value.map_or("none".to_string(), |value| plan.format_value(&value));
    let own = plan.actors.iter().map(|actor| {
        let held = plan
            .per_actor
            .iter()
            .map(|shown| guess::lookup_actor_value(state, &shown.path, &plan.domain, actor));
        held.map(text).collect()
    });

    let shared = plan.shared.iter();
    let shared = shared.map(|shown| guess::lookup_global_value(state, &shown.path));
    let down = plan
        .actors
        .iter()
        .map(|actor| is_actor_down(plan, state, actor));

    let messages = plan
        .messages
        .as_ref()
        .and_then(|path| guess::lookup_global_value(state, path))
        .map(|all| message::find_messages(&all, &plan.domain))
        .unwrap_or_default();
    let action = state.action.clone();

    let changed: Vec<_> = state
        .model_variables()
        .filter(|(name, _)| {
            previous
                .is_some_and(|previous| previous.variable_value(name) != state.variable_value(name))
        })
        .collect();

    let mut details = String::new();
    for (name, value) in &changed {
        let line = format!(
            "{name} = {}\n",
            replace_control_chars(&value.to_math_notation())
        );
        let remaining = DETAILS_MAX.saturating_sub(details.len());
        match line.char_indices().nth(remaining) {
            Some((end, _)) => details.push_str(&format!("{}…\n", &line[..end])),
            None => details.push_str(&line),
        }

        if details.len() >= DETAILS_MAX {
            break;
        }
    }

    Snapshot {
        state_numbers: (state.number, state.number),
        action: action.filter(|action| plan.actions.contains(action)),
        per_actor: own.collect(),
        shared: shared.map(text).collect(),
        down: down.collect(),
        final_messages: messages.clone(),
        messages,
        changed_variables: changed.iter().map(|(name, _)| name.to_string()).collect(),
        details,
    }
}

fn is_actor_down(plan: &DisplayPlan, state: &State, actor: &str) -> bool {
    let Some(path) = &plan.crash_status_path else {
        return false;
    };
    // The value is either a boolean per actor or a set of actors. If its name does not tell, it
    // means "down".
    let says_up = guess::name_means_alive(path).unwrap_or(false);
    if let Some(flag) = guess::lookup_actor_value(state, path, &plan.domain, actor)
        .and_then(|value| value.as_bool())
    {
        return flag != says_up;
    }

    let set = guess::lookup_global_value(state, path);
    let members = set
        .as_ref()
        .and_then(|set| set.as_elements())
        .unwrap_or_default();
    members.iter().any(|member| member.as_atom() == Some(actor)) != says_up
}
