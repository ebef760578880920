//! The narrator: turns the events of a run into sentences.
//!
//! No author can write a story for every run, because counterexamples come from a search. So each
//! event gets a sentence from the first of these sources that has one:
//!
//! 1. The rule that ran, if it has a `say`.
//! 2. A description of what that rule did, which the simulation generates.
//! 3. For faults and lost messages, a built-in text in the deck's language.
//!
//! For example, the Paxos rule for `prepare` says `"{self} prepares for serial {serial}."`, which
//! becomes "Acceptor 2 prepares for serial 1." If that acceptor is down, no rule runs, and the text
//! `lost_at_crashed` gives "Acceptor 2 has crashed: the message … is lost." A message that only
//! joins a queue gets no sentence until it is handled.
//!
//! # What always holds
//!
//! - The page narrates a reader's own runs with `web/player/simulation/story.js`, which must give
//!   the same sentences as [`describe_events`].
//! - A run is paced by the time that it takes to read, and saved links hold times. So the pace
//!   comes from [`summarize_event`], whose texts stay the same when we reword generated sentences.
//!
//! [`crate::beats`] groups these sentences into the steps that a reader goes through.

use crate::RunVerdict;
use protocol::format;
use protocol::program::Instruction;
use protocol::value::ActorId;
use protocol::visit;
use simulation::timeline::Event;
use simulation::world::{Envelope, Rules, Step};
use words::{Words, capitalize_sentences};

/// The description of what one actor does at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The time, in milliseconds.
    pub time_ms: u32,
    /// The actor.
    pub actor: ActorId,
    /// One or more sentences about the actor.
    pub sentence: String,
}

/// Describes events in order. Consecutive events of one actor at one time are merged, and the event
/// that leads to the verdict includes it. `web/player/simulation/story.js` must do the same.
pub fn describe_events(
    words: &Words,
    rules: Rules<'_>,
    events: &[Event],
    verdict: Option<&RunVerdict>,
) -> Vec<Moment> {
    let mut moments: Vec<Moment> = Vec::new();
    let run_verdict = verdict;

    for (index, event) in events.iter().enumerate() {
        let repeats = verdict.is_some_and(|verdict| verdict.repeats_from == Some(index));
        let verdict = verdict.filter(|verdict| verdict.event_index == index);

        let parts = [
            repeats.then(|| words.text("repeats").to_string()),
            describe_event(words, rules, event)
                .map(|text| strip_check_marks_after_violation(&text, event.time_ms, run_verdict)),
            verdict.map(|verdict| verdict.text.clone()),
        ];
        let sentence = parts.into_iter().flatten().collect::<Vec<_>>().join(" ");
        if sentence.is_empty() {
            continue;
        }

        let actor = event.outcome.actor;
        match moments.last_mut() {
            Some(last) if (last.time_ms, last.actor) == (event.time_ms, actor) => {
                last.sentence.push(' ');
                last.sentence.push_str(&sentence);
            }
            _ => moments.push(Moment {
                time_ms: event.time_ms,
                actor,
                sentence,
            }),
        }
    }

    moments
}

/// Removes the ✓ marks from `text` if a claim is already broken at `time_ms`.
pub fn strip_check_marks_after_violation(
    text: &str,
    time_ms: u32,
    verdict: Option<&RunVerdict>,
) -> String {
    match verdict {
        Some(verdict) if !verdict.is_goal && verdict.time_ms <= time_ms => text.replace("✓ ", ""),
        _ => text.to_string(),
    }
}

/// Returns the sentence for an event, or `None` if the picture does not change, as when a message
/// is only queued.
pub fn describe_event(words: &Words, rules: Rules<'_>, event: &Event) -> Option<String> {
    describe_event_uncapitalized(words, rules, event).map(|text| capitalize_sentences(&text))
}

/// Returns the text by which an event is timed. Links to runs hold times, so for a rule without a
/// sentence this must stay as it is, however such steps are worded for readers.
pub fn summarize_event(words: &Words, rules: Rules<'_>, event: &Event) -> Option<String> {
    let (outcome, Rules { program, cluster }) = (&event.outcome, rules);
    let Some(summary) = &outcome.summary else {
        return describe_event(words, rules, event);
    };
    if !summary.is_empty() {
        return Some(summary.clone());
    }

    let rule = &rules.role(outcome.actor).rules[outcome.rule?];
    let name = |actor| format::actor_display_name(program, cluster, actor);
    let who = name(outcome.actor);
    match &outcome.envelope {
        _ if visit::contains_say(&rule.body) => None,
        None => {
            let chosen = outcome.argument.iter();
            let chosen = chosen.map(|it| format::format_parameter(program, cluster, it));
            let action = rule.action_name()?.replace('_', " ");
            let action: Vec<String> = [action].into_iter().chain(chosen).collect();
            Some(format!("{who}: {}.", action.join(" ")))
        }
        Some(envelope) => (!outcome.sent.is_empty()).then(|| {
            let (message, from) = (text_of_message(rules, envelope), name(envelope.from));
            let parts = [("message", &*message), ("from", &from), ("to", &who)];
            let what = words.format_text("message", &parts);
            words.format_text("gets", &[("who", &who), ("message", &what)])
        }),
    }
}

/// Returns the sentence for a message that has arrived without any effect, if its rule has none.
/// A safety mechanism succeeds like this, so a reader's own run tells it, unless the author has
/// asked for silence with `say ""`.
pub fn describe_idle_arrival(words: &Words, rules: Rules<'_>, event: &Event) -> Option<String> {
    let outcome = &event.outcome;
    let envelope = outcome.envelope.as_ref()?;
    let role = rules.role(outcome.actor);
    let body = outcome.rule.map_or(&[][..], |rule| &role.rules[rule].body);
    if body
        .iter()
        .any(|line| line.does == Instruction::Say(vec![]))
    {
        return None;
    }

    let name = |actor| name_in_sentence(words, rules, actor);
    let (message, from) = (text_of_message(rules, envelope), name(envelope.from));
    let what = words.format_text("message", &[("message", &message), ("from", &from)]);

    let key = if outcome.rule.is_some() {
        "changes_nothing"
    } else {
        "ignores"
    };
    let text = words.format_text(key, &[("who", &name(outcome.actor)), ("message", &what)]);
    Some(capitalize_sentences(&text))
}

/// Returns `server 2`, or `the coordinator` for the only actor of a common role.
fn name_in_sentence(words: &Words, rules: Rules<'_>, actor: ActorId) -> String {
    let name = format::actor_display_name(rules.program, rules.cluster, actor);
    let is_common = words
        .text("common_roles")
        .split(' ')
        .any(|role| role == name);
    if is_common && rules.role(actor).called.is_none() {
        words.format_text("sole_actor", &[("role", &name)])
    } else {
        name
    }
}

fn text_of_message(rules: Rules<'_>, envelope: &Envelope) -> String {
    match envelope.shown.as_str() {
        "" => rules.program.messages[envelope.message.name].replace('_', " "),
        label => label.to_string(),
    }
}

/// Returns the protocol's own sentence for an event, or else a built-in one.
fn describe_event_uncapitalized(words: &Words, rules: Rules<'_>, event: &Event) -> Option<String> {
    let happened = &event.outcome;
    if !happened.sentence.is_empty() {
        return Some(happened.sentence.clone());
    }

    let name = |actor| name_in_sentence(words, rules, actor);
    let who = name(happened.actor);

    let mut message = String::new();
    let mut from = String::new();
    if let Some(envelope) = &happened.envelope {
        message = text_of_message(rules, envelope);
        from = name(envelope.from);
    }
    let arguments = [("message", message.as_str()), ("from", &from), ("to", &who)];

    match event.step {
        Step::ActorFault(fault, _) => {
            Some(words.format_text(fault.info().sentence, &[("who", &who)]))
        }
        Step::MessageFault(fault, _) => {
            let what = words.format_text("message_between", &arguments);
            Some(words.format_text(fault.info().sentence, &[("message", &what)]))
        }
        Step::Deliver(_) if happened.lost => Some(match happened.cut_off_actor {
            Some(cut) => {
                let what = words.format_text("message_between", &arguments);
                let parts = [("who", name(cut)), ("message", what)];
                let parts = parts
                    .each_ref()
                    .map(|(placeholder, text)| (*placeholder, text.as_str()));
                words.format_text("lost_at_cut_off", &parts)
            }
            None => {
                let what = words.format_text("message", &arguments);
                words.format_text("lost_at_crashed", &[("who", &who), ("message", &what)])
            }
        }),
        _ => None,
    }
}
