//! Turns the difference between two snapshots into sentences.

use crate::message::Message;
use crate::names::{capitalize, humanize_name, join_with_and};
use crate::plan::{DisplayPlan, strip_action_parameters};
use crate::snapshot::Snapshot;
use protocol::format::replace_none_with_dash;
use std::collections::BTreeMap;

/// The maximum number of changes that a caption lists.
const CHANGES_MAX: usize = 3;
/// The placeholder for the actors that a step changes.
const WHO_PLACEHOLDER: &str = "{who}";

/// The headline of a step and the sentence below its picture, both in plain text.
pub struct StepText {
    /// The action of the step, or else its first change.
    pub headline: String,
    /// The changes that the step makes.
    pub caption: String,
}

/// Describes the step from `before` to `after`. `sentences` has the author's sentence for each
/// action. Without an informative action name, the first change becomes the headline.
pub fn describe_step(
    plan: &DisplayPlan,
    sentences: &BTreeMap<String, String>,
    before: &Snapshot,
    after: &Snapshot,
) -> StepText {
    let who = changed_actor_names(plan, before, after);
    let action = after.action.as_deref();
    let custom_sentence = action.and_then(|action| sentences.get(&strip_action_parameters(action)));

    let action_headline = match (custom_sentence, action) {
        (Some(custom_sentence), _) => {
            Some(custom_sentence.replace(WHO_PLACEHOLDER, &join_with_and(&who)))
        }
        (None, Some(action)) => Some(match &who[..] {
            [only] => format!("{only}: {}", humanize_name(action)),
            _ => capitalize(&humanize_name(action)),
        }),
        (None, None) => None,
    };

    let mut changes = describe_message_changes(plan, before, after);
    changes.extend(describe_crashes_and_restarts(plan, before, after));

    // The headline has already named the only actor.
    let is_named = action_headline.is_some() && who.len() == 1 && custom_sentence.is_none();
    for (actors, change) in describe_value_changes(plan, before, after) {
        changes.push(if actors.is_empty() || is_named {
            change
        } else {
            format!("{}: {change}", join_with_and(&actors))
        });
    }

    if changes.is_empty() {
        changes.push(describe_undisplayed_changes(after));
    }

    let headline = action_headline.unwrap_or_else(|| changes.remove(0));
    let more = changes.len().saturating_sub(CHANGES_MAX);
    changes.truncate(CHANGES_MAX);
    if more > 0 {
        changes.push(format!("and {more} more"));
    }
    StepText {
        headline,
        caption: changes.join("; "),
    }
}

/// Returns the display names of the actors whose state has changed.
fn changed_actor_names(plan: &DisplayPlan, before: &Snapshot, after: &Snapshot) -> Vec<String> {
    changed_actor_indices(before, after)
        .into_iter()
        .map(|index| plan.actor_label(&plan.actors[index]))
        .collect()
}

/// Returns the indices of the actors whose state has changed.
pub fn changed_actor_indices(before: &Snapshot, after: &Snapshot) -> Vec<usize> {
    let mut changed: Vec<usize> = (0..after.per_actor.len()).collect();
    changed.retain(|index| {
        before.per_actor[*index] != after.per_actor[*index]
            || before.down[*index] != after.down[*index]
    });
    changed
}

/// Returns the messages that are new in `after`.
pub fn newly_sent_messages<'m>(before: &Snapshot, after: &'m Snapshot) -> Vec<&'m Message> {
    after
        .messages
        .iter()
        .filter(|message| !before.final_messages.contains(message))
        .collect()
}

/// Describes who receives and sends which messages. A message that has disappeared counts as
/// received.
fn describe_message_changes(
    plan: &DisplayPlan,
    before: &Snapshot,
    after: &Snapshot,
) -> Vec<String> {
    let names = |all: &[String]| {
        join_with_and(
            &all.iter()
                .map(|actor| plan.actor_label(actor))
                .collect::<Vec<_>>(),
        )
    };
    let mut all: Vec<MessageClause> = Vec::new();

    for message in &before.final_messages {
        if after.messages.contains(message) {
            continue;
        }
        for to in &message.to {
            let from = vec![message.from.clone()];
            all.push(MessageClause::new(to, "gets", &message.text, "from", from));
        }
    }

    for Message { from, to, text, .. } in newly_sent_messages(before, after) {
        all.push(MessageClause::new(from, "sends", text, "to", to.clone()));
    }

    // The same message to or from several actors becomes one clause that lists them.
    let mut merged: Vec<MessageClause> = Vec::new();
    for next in all {
        match merged.iter_mut().find(|known| known.can_merge_with(&next)) {
            Some(known) => known.others.extend(next.others),
            None => merged.push(next),
        }
    }
    // Many models let everybody broadcast in one step, which gets a single sentence.
    let senders: Vec<String> = merged.iter().map(|view| view.subject.clone()).collect();
    if merged.len() > 2 && merged.iter().all(|view| view.others.is_empty()) {
        let mut texts: Vec<String> = merged.into_iter().map(|view| view.text).collect();
        texts.dedup();
        return vec![format!(
            "{} send {}",
            names(&senders),
            join_with_and(&texts)
        )];
    }

    let mut sentences: Vec<(String, String)> = Vec::new();

    for MessageClause {
        subject: who,
        verb,
        text,
        preposition,
        others,
    } in merged
    {
        let mut ends = String::new();
        if !others.is_empty() {
            ends = format!(" {preposition} {}", names(&others));
        }

        match sentences.last_mut().filter(|(last, _)| *last == who) {
            // An actor often gets a message and sends an answer.
            Some((_, sentence)) => sentence.push_str(&format!(" and {verb} {text}{ends}")),
            None => {
                let sentence = format!("{} {verb} {text}{ends}", plan.actor_label(&who));
                sentences.push((who, sentence));
            }
        }
    }
    sentences
        .into_iter()
        .map(|(_, sentence)| sentence)
        .collect()
}

/// A message from one actor's point of view, as the parts of a sentence: `p1` `gets` `vote` `from`
/// the others.
struct MessageClause {
    subject: String,
    verb: &'static str,
    text: String,
    preposition: &'static str,
    others: Vec<String>,
}

impl MessageClause {
    fn new(
        subject: &str,
        verb: &'static str,
        text: &str,
        preposition: &'static str,
        others: Vec<String>,
    ) -> MessageClause {
        MessageClause {
            subject: subject.to_string(),
            verb,
            text: text.to_string(),
            preposition,
            others,
        }
    }

    fn can_merge_with(&self, other: &MessageClause) -> bool {
        (&self.subject, self.verb, &self.text) == (&other.subject, other.verb, &other.text)
    }
}

/// Describes who has crashed or recovered.
fn describe_crashes_and_restarts(
    plan: &DisplayPlan,
    before: &Snapshot,
    after: &Snapshot,
) -> Vec<String> {
    let mut sentences = Vec::new();

    for (is_down, singular, plural) in [(true, "is down", "are down"), (false, "is up", "are up")] {
        let mut who = Vec::new();
        for (index, actor) in plan.actors.iter().enumerate() {
            if after.down[index] == is_down && before.down[index] != is_down {
                who.push(plan.actor_label(actor));
            }
        }

        match who.as_slice() {
            [] => {}
            [only] => sentences.push(format!("{only} {singular}")),
            _ => sentences.push(format!("{} {plural}", join_with_and(&who))),
        }
    }

    sentences
}

/// Describes the new values, such as `decision → 1`, each with the actors that it applies to.
/// Changes of the same actors are joined. Shared values have no actors.
fn describe_value_changes(
    plan: &DisplayPlan,
    before: &Snapshot,
    after: &Snapshot,
) -> Vec<(Vec<String>, String)> {
    let mut changes: Vec<(Vec<String>, String)> = Vec::new();

    for (value_index, shown) in plan.per_actor.iter().enumerate() {
        let mut by_value: Vec<(&str, Vec<String>)> = Vec::new();
        for (actor_index, actor) in plan.actors.iter().enumerate() {
            let value = after.per_actor[actor_index][value_index].as_str();
            if value == before.per_actor[actor_index][value_index] {
                continue;
            }

            match by_value.iter_mut().find(|(known, _)| *known == value) {
                Some((_, who)) => who.push(plan.actor_label(actor)),
                None => by_value.push((value, vec![plan.actor_label(actor)])),
            }
        }

        for (value, who) in by_value {
            let change = format!("{} → {}", shown.label, replace_none_with_dash(value));
            match changes.iter_mut().find(|(known, _)| *known == who) {
                Some((_, text)) => text.push_str(&format!(", {change}")),
                None => changes.push((who, change)),
            }
        }
    }

    for (value_index, shown) in plan.shared.iter().enumerate() {
        if after.shared[value_index] != before.shared[value_index] {
            let change = format!(
                "{} → {}",
                shown.label,
                replace_none_with_dash(&after.shared[value_index])
            );
            changes.push((Vec::new(), change));
        }
    }
    changes
}

/// Describes a step that changes nothing in the picture.
fn describe_undisplayed_changes(snapshot: &Snapshot) -> String {
    match &snapshot.changed_variables[..] {
        [] => "Nothing changes".to_string(),
        [only] => format!("Only {only} changes"),
        all => format!("Only {} change", join_with_and(all)),
    }
}
