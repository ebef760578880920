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
pub fn step(plan: &Plan, say: &BTreeMap<String, String>, before: &Moment, now: &Moment) -> Wording {
    let who = who(plan, before, now);
    let action = now.action.as_deref();
    let said = action.and_then(|action| say.get(&action_name(action)));

    let named = match (said, action) {
        (Some(said), _) => Some(said.replace(WHO, &listed(&who))),
        (None, Some(action)) => Some(match &who[..] {
            [one] => format!("{one}: {}", as_words(action)),
            _ => capitalized(&as_words(action)),
        }),
        (None, None) => None,
    };

    let mut changes = messages(plan, before, now);
    changes.extend(crashes(plan, before, now));

    // The headline has already named the only actor.
    let is_named = named.is_some() && who.len() == 1 && said.is_none();
    for (whose, change) in values(plan, before, now) {
        changes.push(if whose.is_empty() || is_named {
            change
        } else {
            format!("{}: {change}", listed(&whose))
        });
    }

    if changes.is_empty() {
        changes.push(unseen(now));
    }

    let headline = named.unwrap_or_else(|| changes.remove(0));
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
fn who(plan: &Plan, before: &Moment, now: &Moment) -> Vec<String> {
    changed(before, now)
        .into_iter()
        .map(|nth| plan.name(&plan.actors[nth]))
        .collect()
}

/// Returns the indices of the actors whose state has changed.
pub fn changed(before: &Moment, now: &Moment) -> Vec<usize> {
    let mut changed: Vec<usize> = (0..now.own.len()).collect();
    changed.retain(|nth| before.own[*nth] != now.own[*nth] || before.down[*nth] != now.down[*nth]);
    changed
}

/// Returns the messages that are new in `after`.
pub fn sent<'m>(before: &Moment, now: &'m Moment) -> Vec<&'m Message> {
    now.messages
        .iter()
        .filter(|it| !before.left.contains(it))
        .collect()
}

/// Describes who receives and sends which messages. A message that has disappeared counts as
/// received.
fn messages(plan: &Plan, before: &Moment, now: &Moment) -> Vec<String> {
    let names = |all: &[String]| listed(&all.iter().map(|one| plan.name(one)).collect::<Vec<_>>());
    let mut all: Vec<MessageView> = Vec::new();

    for message in &before.left {
        if now.messages.contains(message) {
            continue;
        }
        for to in &message.to {
            let from = vec![message.from.clone()];
            all.push(MessageView::of(to, "gets", &message.text, "from", from));
        }
    }

    for Message { from, to, text, .. } in sent(before, now) {
        all.push(MessageView::of(from, "sends", text, "to", to.clone()));
    }

    let mut told: Vec<MessageView> = Vec::new();
    for next in all {
        match told.iter_mut().find(|known| known.is_like(&next)) {
            Some(known) => known.others.extend(next.others),
            None => told.push(next),
        }
    }
    // Many models let everybody broadcast in one step, which gets a single sentence.
    let senders: Vec<String> = told.iter().map(|passed| passed.who.clone()).collect();
    if told.len() > 2 && told.iter().all(|passed| passed.others.is_empty()) {
        let mut texts: Vec<String> = told.into_iter().map(|passed| passed.text).collect();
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
    } in told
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
        who: &str,
        does: &'static str,
        text: &str,
        way: &'static str,
        others: Vec<String>,
    ) -> MessageView {
        MessageView {
            who: who.to_string(),
            does,
            text: text.to_string(),
            way,
            others,
        }
    }

    fn is_like(&self, other: &MessageView) -> bool {
        (&self.who, self.does, &self.text) == (&other.who, other.does, &other.text)
    }
}

/// Describes who has crashed or recovered.
fn crashes(plan: &Plan, before: &Moment, now: &Moment) -> Vec<String> {
    let mut all = Vec::new();

    for (is_down, one, many) in [(true, "is down", "are down"), (false, "is up", "are up")] {
        let mut who = Vec::new();
        for (nth, actor) in plan.actors.iter().enumerate() {
            if now.down[nth] == is_down && before.down[nth] != is_down {
                who.push(plan.name(actor));
            }
        }

        match who.as_slice() {
            [] => {}
            [only] => all.push(format!("{only} {one}")),
            _ => all.push(format!("{} {many}", listed(&who))),
        }
    }

    all
}

/// Describes the new values, such as `decision → 1`, each with the actors that it applies to.
/// Changes of the same actors are joined. Shared values have no actors.
fn values(plan: &Plan, before: &Moment, now: &Moment) -> Vec<(Vec<String>, String)> {
    let mut told: Vec<(Vec<String>, String)> = Vec::new();

    for (at, shown) in plan.own.iter().enumerate() {
        let mut by_value: Vec<(&str, Vec<String>)> = Vec::new();
        for (nth, actor) in plan.actors.iter().enumerate() {
            let value = now.own[nth][at].as_str();
            if value == before.own[nth][at] {
                continue;
            }

            match by_value.iter_mut().find(|(known, _)| *known == value) {
                Some((_, who)) => who.push(plan.name(actor)),
                None => by_value.push((value, vec![plan.name(actor)])),
            }
        }

        for (value, who) in by_value {
            let change = format!("{} → {}", shown.label, with_dashes(value));
            match told.iter_mut().find(|(known, _)| *known == who) {
                Some((_, text)) => text.push_str(&format!(", {change}")),
                None => told.push((who, change)),
            }
        }
    }

    for (at, shown) in plan.shared.iter().enumerate() {
        if now.shared[at] != before.shared[at] {
            let change = format!("{} → {}", shown.label, with_dashes(&now.shared[at]));
            told.push((Vec::new(), change));
        }
    }
    told
}

/// Describes a step that changes nothing in the picture.
fn unseen(now: &Moment) -> String {
    match &now.changed[..] {
        [] => "Nothing changes".to_string(),
        [one] => format!("Only {one} changes"),
        all => format!("Only {} change", listed(all)),
    }
}
