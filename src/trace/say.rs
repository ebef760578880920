//! Turns the difference between two snapshots into sentences.

use crate::protocol::show::with_dashes;
use crate::trace::message::Message;
use crate::trace::moment::Moment;
use crate::trace::names::{as_words, capitalized, listed};
use crate::trace::plan::{Plan, action_name};
use std::collections::BTreeMap;

/// The maximum number of changes that a caption lists.
const CHANGES_MAX: usize = 3;
/// The placeholder for the actors that a step changes.
const WHO: &str = "{who}";

/// The headline of a step and the sentence below its picture, both in plain text.
pub struct Wording {
    /// What happens.
    pub headline: String,
    /// What it changes.
    pub caption: String,
}

/// Describes the step from `before` to `after`. `sentences` has the author's sentence for each
/// action. Without an informative action name, the first change becomes the headline.
pub fn step(
    plan: &Plan,
    sentences: &BTreeMap<String, String>,
    before: &Moment,
    after: &Moment,
) -> Wording {
    let who = who(plan, before, after);
    let action = after.action.as_deref();
    let custom_sentence = action.and_then(|action| sentences.get(&action_name(action)));

    let action_headline = match (custom_sentence, action) {
        (Some(custom_sentence), _) => Some(custom_sentence.replace(WHO, &listed(&who))),
        (None, Some(action)) => Some(match &who[..] {
            [only] => format!("{only}: {}", as_words(action)),
            _ => capitalized(&as_words(action)),
        }),
        (None, None) => None,
    };

    let mut changes = messages(plan, before, after);
    changes.extend(crashes(plan, before, after));

    // The headline has already named the only actor.
    let is_named = action_headline.is_some() && who.len() == 1 && custom_sentence.is_none();
    for (actors, change) in values(plan, before, after) {
        changes.push(if actors.is_empty() || is_named {
            change
        } else {
            format!("{}: {change}", listed(&actors))
        });
    }

    if changes.is_empty() {
        changes.push(unseen(after));
    }

    let headline = action_headline.unwrap_or_else(|| changes.remove(0));
    let more = changes.len().saturating_sub(CHANGES_MAX);
    changes.truncate(CHANGES_MAX);
    if more > 0 {
        changes.push(format!("and {more} more"));
    }
    Wording {
        headline,
        caption: changes.join("; "),
    }
}

/// Returns the display names of the actors whose state has changed.
fn who(plan: &Plan, before: &Moment, after: &Moment) -> Vec<String> {
    changed(before, after)
        .into_iter()
        .map(|index| plan.name(&plan.actors[index]))
        .collect()
}

/// Returns the indices of the actors whose state has changed.
pub fn changed(before: &Moment, after: &Moment) -> Vec<usize> {
    let mut changed: Vec<usize> = (0..after.own.len()).collect();
    changed.retain(|index| {
        before.own[*index] != after.own[*index] || before.down[*index] != after.down[*index]
    });
    changed
}

/// Returns the messages that are new in `after`.
pub fn sent<'m>(before: &Moment, after: &'m Moment) -> Vec<&'m Message> {
    after
        .messages
        .iter()
        .filter(|message| !before.left.contains(message))
        .collect()
}

/// Describes who receives and sends which messages. A message that has disappeared counts as
/// received.
fn messages(plan: &Plan, before: &Moment, after: &Moment) -> Vec<String> {
    let names =
        |all: &[String]| listed(&all.iter().map(|actor| plan.name(actor)).collect::<Vec<_>>());
    let mut all: Vec<MessageView> = Vec::new();

    for message in &before.left {
        if after.messages.contains(message) {
            continue;
        }
        for to in &message.to {
            let from = vec![message.from.clone()];
            all.push(MessageView::of(to, "gets", &message.text, "from", from));
        }
    }

    for Message { from, to, text, .. } in sent(before, after) {
        all.push(MessageView::of(from, "sends", text, "to", to.clone()));
    }

    let mut merged: Vec<MessageView> = Vec::new();
    for next in all {
        match merged.iter_mut().find(|known| known.is_like(&next)) {
            Some(known) => known.others.extend(next.others),
            None => merged.push(next),
        }
    }
    // Many models let everybody broadcast in one step, which gets a single sentence.
    let senders: Vec<String> = merged.iter().map(|view| view.who.clone()).collect();
    if merged.len() > 2 && merged.iter().all(|view| view.others.is_empty()) {
        let mut texts: Vec<String> = merged.into_iter().map(|view| view.text).collect();
        texts.dedup();
        return vec![format!("{} send {}", names(&senders), listed(&texts))];
    }

    let mut sentences: Vec<(String, String)> = Vec::new();

    for MessageView {
        who,
        does,
        text,
        way,
        others,
    } in merged
    {
        let mut ends = String::new();
        if !others.is_empty() {
            ends = format!(" {way} {}", names(&others));
        }

        match sentences.last_mut().filter(|(last, _)| *last == who) {
            // An actor often gets a message and sends an answer.
            Some((_, sentence)) => sentence.push_str(&format!(" and {does} {text}{ends}")),
            None => {
                let sentence = format!("{} {does} {text}{ends}", plan.name(&who));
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
struct MessageView {
    who: String,
    does: &'static str,
    text: String,
    way: &'static str,
    others: Vec<String>,
}

impl MessageView {
    fn of(
        subject: &str,
        verb: &'static str,
        text: &str,
        preposition: &'static str,
        others: Vec<String>,
    ) -> MessageView {
        MessageView {
            who: subject.to_string(),
            does: verb,
            text: text.to_string(),
            way: preposition,
            others,
        }
    }

    fn is_like(&self, other: &MessageView) -> bool {
        (&self.who, self.does, &self.text) == (&other.who, other.does, &other.text)
    }
}

/// Describes who has crashed or recovered.
fn crashes(plan: &Plan, before: &Moment, after: &Moment) -> Vec<String> {
    let mut sentences = Vec::new();

    for (is_down, singular, plural) in [(true, "is down", "are down"), (false, "is up", "are up")] {
        let mut who = Vec::new();
        for (index, actor) in plan.actors.iter().enumerate() {
            if after.down[index] == is_down && before.down[index] != is_down {
                who.push(plan.name(actor));
            }
        }

        match who.as_slice() {
            [] => {}
            [only] => sentences.push(format!("{only} {singular}")),
            _ => sentences.push(format!("{} {plural}", listed(&who))),
        }
    }

    sentences
}

/// Describes the new values, such as `decision → 1`, each with the actors that it applies to.
/// Changes of the same actors are joined. Shared values have no actors.
fn values(plan: &Plan, before: &Moment, after: &Moment) -> Vec<(Vec<String>, String)> {
    let mut changes: Vec<(Vec<String>, String)> = Vec::new();

    for (value_index, shown) in plan.own.iter().enumerate() {
        let mut by_value: Vec<(&str, Vec<String>)> = Vec::new();
        for (actor_index, actor) in plan.actors.iter().enumerate() {
            let value = after.own[actor_index][value_index].as_str();
            if value == before.own[actor_index][value_index] {
                continue;
            }

            match by_value.iter_mut().find(|(known, _)| *known == value) {
                Some((_, who)) => who.push(plan.name(actor)),
                None => by_value.push((value, vec![plan.name(actor)])),
            }
        }

        for (value, who) in by_value {
            let change = format!("{} → {}", shown.label, with_dashes(value));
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
                with_dashes(&after.shared[value_index])
            );
            changes.push((Vec::new(), change));
        }
    }
    changes
}

/// Describes a step that changes nothing in the picture.
fn unseen(snapshot: &Moment) -> String {
    match &snapshot.changed[..] {
        [] => "Nothing changes".to_string(),
        [only] => format!("Only {only} changes"),
        all => format!("Only {} change", listed(all)),
    }
}
