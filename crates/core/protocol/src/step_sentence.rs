//! Describes a step of a rule that has no sentence of its own: what set it off, what it changed in
//! the picture, and what it sent. `web/player/simulation/step_sentence.js` must do the same.

use crate::cluster::Cluster;
use crate::evaluate::Effect;
use crate::format::{
    actor_display_name, format_for_sentence, format_parameter, format_register, join_with_and,
    replace_none_with_dash,
};
use crate::program::{MessageId, Program, RegisterId};
use crate::value::{ActorId, Value};
use crate::visit;

/// A step that an actor has taken.
pub struct TakenStep<'a> {
    /// The actor.
    pub actor: ActorId,
    /// The message that it has handled: its name, its text in the picture, and its sender.
    pub received: Option<(MessageId, &'a str, ActorId)>,
    /// Its registers before the step.
    pub before: &'a [Value],
    /// What its rule has done.
    pub effect: &'a Effect,
}

/// Returns `replica 3 gets “put 1” from client 1 and changes version from 2 to 1.` The text is
/// empty if there is nothing to see, or if the rule has sentences for other cases and changes
/// nothing.
pub fn describe_step(program: &Program, cluster: &Cluster, step: &TakenStep<'_>) -> String {
    let rule = &program.roles[cluster.role_of(step.actor)].rules[step.effect.rule];
    let changes = describe_changes(program, cluster, step);
    let has_acted = rule.action_name().is_some() || !step.effect.sends.is_empty();
    if changes.is_empty() && (!has_acted || visit::contains_say(&rule.body)) {
        return String::new();
    }

    let (phrases, name) = (&program.phrases, |it| {
        actor_display_name(program, cluster, it)
    });
    let text_of = |message: MessageId, label: &str| match label {
        "" => program.messages[message].replace('_', " "),
        _ => label.to_string(),
    };
    let cause = match (step.received, rule.action_name()) {
        // A crash is not told by anybody.
        (Some((message, ..)), _) if program.crash == Some(message) => None,
        (Some((message, label, from)), _) => {
            let parts = [
                ("{from}", name(from)),
                ("{message}", text_of(message, label)),
            ];
            Some(fill(&phrases.gets, &parts))
        }
        (None, Some(action)) if !program.generated && rule.register_chosen_at_start().is_none() => {
            let parameter = step.effect.parameter.iter();
            let parameter = parameter.map(|it| format_parameter(program, cluster, it));
            let words: Vec<String> = [action.replace('_', " ")]
                .into_iter()
                .chain(parameter)
                .collect();
            Some(fill(&phrases.runs, &[("{action}", words.join(" "))]))
        }
        _ => None,
    };

    // One kind of message is enough for a sentence.
    let sends = step.effect.sends.first().map(|first| {
        let same = step.effect.sends.iter();
        let same =
            same.filter(|it| it.message.name == first.message.name && it.label == first.label);
        let receivers = Value::Set(same.fold(0, |set, it| set | 1 << it.to.0));
        let parts = [
            ("{to}", format_for_sentence(program, cluster, &receivers)),
            ("{message}", text_of(first.message.name, &first.label)),
        ];
        fill(&phrases.sends, &parts)
    });

    let clauses: Vec<String> = cause.into_iter().chain(changes).chain(sends).collect();
    if clauses.is_empty() {
        return String::new();
    }
    format!("{} {}.", name(step.actor), join_with_and(program, clauses))
}

fn describe_changes(program: &Program, cluster: &Cluster, step: &TakenStep<'_>) -> Vec<String> {
    let registers = &program.roles[cluster.role_of(step.actor)].registers;
    let changed = (0..)
        .map(RegisterId)
        .zip(registers)
        .filter_map(|(id, register)| {
            let shown = |registers| format_register(program, cluster, step.actor, registers, id);
            let (before, after) = (shown(step.before)?, shown(&step.effect.registers)?);
            let was_empty = before == "none" || before == "empty";
            let phrase = if was_empty {
                &program.phrases.sets
            } else if after == "none" {
                &program.phrases.clears
            } else {
                &program.phrases.changes
            };
            let parts = [
                ("{name}", register.display_name().replace('_', " ")),
                ("{before}", replace_none_with_dash(&before)),
                ("{after}", replace_none_with_dash(&after)),
            ];
            (before != after).then(|| fill(phrase, &parts))
        });
    changed.collect()
}

fn fill(phrase: &str, parts: &[(&str, String)]) -> String {
    let filled = parts.iter();
    filled.fold(phrase.to_string(), |text, (name, value)| {
        text.replace(name, value)
    })
}
