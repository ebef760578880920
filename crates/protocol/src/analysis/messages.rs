//! Checks a protocol as a whole: messages that are never handled or never sent, rules that never
//! run, and words that no register can hold.

use crate::analysis::names::Checker;
use crate::program::{
    BinaryFunction, Expr, Instruction, MessageId, Program, RoleId, Rule, Trigger,
};
use crate::value::Value;
use crate::visit;
use diagnostic::{Diagnostic, Place, suggest};

/// A `send` statement.
struct Sending {
    message: MessageId,
    /// The role that it goes to, if the syntax determines it.
    to: Option<RoleId>,
    place: Place,
}

/// Runs all of these checks.
pub fn look(program: &Program, analyzer: &Checker) {
    let sendings = sendings(program);

    // If a message was probably sent under a wrong name, only that is reported, and not that the
    // right name is never sent.
    let mut misspelled = Vec::new();
    for sending in &sendings {
        misspelled.extend(unhandled(program, sending, &sendings, analyzer));
    }

    for role in &program.roles {
        for (index, rule) in role.rules.iter().enumerate() {
            unsent(program, rule, &sendings, &misspelled, analyzer);
            unreachable(program, &role.rules[..index], rule, analyzer);
            restless(program, rule, analyzer);
        }
    }
    idle_words(program, analyzer);
}

fn sendings(program: &Program) -> Vec<Sending> {
    let mut sites = Vec::new();

    for rule in program.rules() {
        visit::statements(&rule.body, &mut |statement| {
            if let Instruction::Send(message, _, to, _) = &statement.does {
                let to = match to {
                    Expr::Everyone(role) | Expr::Actor(role, _) => Some(*role),
                    _ => None,
                };
                let span = program.source.place(statement.range.clone());

                sites.push(Sending {
                    message: *message,
                    to,
                    place: span,
                });
            }
        });
    }
    sites
}

/// Reports a message that its receivers do not handle. Returns the message that was probably meant.
fn unhandled(
    program: &Program,
    site: &Sending,
    sendings: &[Sending],
    analyzer: &Checker,
) -> Option<MessageId> {
    let name = &program.messages[site.message];
    let handlers = handlers(program, site.message);
    let Some(handler) = handlers.first() else {
        return unknown(program, site, sendings, analyzer);
    };

    let to = site.to.map(|to| usize::from(to.0));

    if let Some(to) = to.filter(|to| !handlers.contains(to)) {
        let to = &program.roles[to].plural;
        let handler = &program.roles[*handler].plural;
        let message = format!("`{name}` is sent to {to}, which do not handle it");
        let help = format!("{handler} do; send it to them, or add `on {name}(…)` to both roles");
        analyzer.mistake(site.place.clone(), message, help);
    }

    None
}

/// Reports a message that nobody handles. Returns the message that was probably meant.
fn unknown(
    program: &Program,
    site: &Sending,
    sites: &[Sending],
    analyzer: &Checker,
) -> Option<MessageId> {
    let name = &program.messages[site.message];
    let handled: Vec<MessageId> = (0..)
        .take(program.messages.len())
        .map(MessageId)
        .filter(|message| !handlers(program, *message).is_empty())
        .collect();

    let texts = handled.iter().map(|id| program.messages[*id].as_str());
    let near = suggest::nearest(name, texts.clone());

    let meant = texts
        .zip(&handled)
        .find(|(text, _)| Some(*text) == near)
        .map(|(_, id)| *id);

    // If nobody sends the similar message either, the typo may be in its rule.
    let unsent = meant.filter(|meant| sites.iter().all(|it| it.message != *meant));
    let rule = unsent.and_then(|unsent| program.rules().find(|rule| rule.is_for(unsent)));

    let help = match (near, rule) {
        (Some(near), Some(_)) => format!("write `{name}` or `{near}` in both places"),
        (Some(near), None) => {
            format!("did you mean `{near}`? If not, add a rule: `on {name}(…)`")
        }
        (None, _) => format!("add a rule for it: `on {name}(…)`"),
    };

    let message = format!("nobody handles `{name}`");
    let mut error = Diagnostic::mistake(site.place.clone(), message).help(help);
    if let Some(rule) = rule {
        error = error.also(analyzer.place(&rule.range), "this message is never sent");
    }
    analyzer.report(error);
    meant
}

/// Returns the indices of the roles that have a rule for a message.
fn handlers(program: &Program, message: MessageId) -> Vec<usize> {
    (0..program.roles.len())
        .filter(|role| program.roles[*role].rules_for(message).next().is_some())
        .collect()
}

/// Reports a rule for a message that nobody sends, unless it is among the `misspelled` ones.
fn unsent(
    program: &Program,
    rule: &Rule,
    sites: &[Sending],
    misspelled: &[MessageId],
    analyzer: &Checker,
) {
    let Trigger::Message { message, .. } = rule.trigger else {
        return;
    };
    let is_sent = program.crash == Some(message) || misspelled.contains(&message);

    if !is_sent && !sites.iter().any(|sending| sending.message == message) {
        let name = &program.messages[message];
        let text = format!("nobody sends `{name}`, so this rule never runs");
        let help = "send it somewhere, or remove the rule";
        analyzer.mistake(analyzer.place(&rule.range), text, help);
    }
}

/// Reports a rule that comes after another one for the same message which always applies, or a
/// queued rule beside one that is not queued.
fn unreachable(program: &Program, earlier_rules: &[Rule], rule: &Rule, analyzer: &Checker) {
    let same: Vec<&Rule> = earlier_rules
        .iter()
        .filter(|other| are_for_the_same(&other.trigger, &rule.trigger))
        .collect();

    // A scene can leave out a rule with a label.
    let always_applies = |first: &&&Rule| first.label.is_none() && !is_guarded(program, first);
    if let Some(first) = same.iter().find(always_applies) {
        let message = "this rule never runs";
        let label = "this rule always comes first";
        let help = "for each message, only the first rule whose guards hold runs";
        analyzer.conflict(&rule.range, message, &first.range, label, help);
        return;
    }

    let mut same = same.iter();
    if let Some(other) = same.find(|other| other.is_queued() != rule.is_queued()) {
        let message = "some rules for this message are queued, and others are not";
        let help = "write `, queued` on all of them, or on none";
        analyzer.conflict(&rule.range, message, &other.range, "the other", help);
    }
}

/// Returns whether two rules are for the same message, or both for a restart.
fn are_for_the_same(first: &Trigger, other: &Trigger) -> bool {
    match (first, other) {
        (Trigger::Message { message: a, .. }, Trigger::Message { message: b, .. }) => a == b,
        (Trigger::Restart, Trigger::Restart) => true,
        _ => false,
    }
}

/// Returns whether a rule has a guard that is not `off`.
fn is_guarded(program: &Program, rule: &Rule) -> bool {
    rule.guards.iter().any(|guard| {
        !guard
            .label
            .is_some_and(|label| program.off.contains(&label))
    })
}

/// Reports an action that can happen again and again.
fn restless(program: &Program, rule: &Rule, analyzer: &Checker) {
    let Trigger::Action {
        name,
        after: None,
        by_hand,
        begins: None,
        ..
    } = &rule.trigger
    else {
        return;
    };

    if is_guarded(program, rule) {
        return;
    }

    // Readers may do the same thing twice, if that is all.
    let mut sends = false;
    visit::sends(&rule.body, &mut |_, _, _| sends = true);
    if *by_hand && (!sends || program.counts_clicks()) {
        return;
    }

    let message = format!("`{name}` has no guard, so it can happen again and again");
    let help = if *by_hand {
        "add a guard that says when it happens, `when …`, or say in the search how often \
         somebody clicks: `clicks 4`"
    } else {
        "add a guard that says when it happens: `when …`"
    };
    analyzer.mistake(analyzer.place(&rule.range), message, help);
}

/// Reports words that no register can ever hold.
fn idle_words(program: &Program, analyzer: &Checker) {
    let mut used = vec![false; program.words.len()];

    for role in &program.roles {
        for register in &role.registers {
            words(&register.first, &mut used);
        }
    }

    for rule in program.rules() {
        if let Some(choices) = rule.choices() {
            words(choices, &mut used);
        }

        visit::statements(&rule.body, &mut |statement| match &statement.does {
            Instruction::Set(_, value) => words(value, &mut used),
            Instruction::Send(_, values, ..) => {
                values.iter().for_each(|value| words(value, &mut used));
            }
            _ => {}
        });
    }

    for (word, is_used) in analyzer.words.iter().zip(used) {
        if !is_used {
            let message = format!("no rule ever sets it to `{}`", word.text);
            let help = "set it somewhere, or remove it";
            analyzer.mistake(analyzer.place(&word.range), message, help);
        }
    }
}

/// Marks the words that a value may be, or contain.
fn words(value: &Expr, used: &mut [bool]) {
    match value {
        Expr::Value(Value::Word(word)) => used[usize::from(*word)] = true,
        Expr::Conditional(_, a, b) => [a, b].into_iter().for_each(|value| words(value, used)),
        Expr::Put(_, _, value) => words(value, used),
        Expr::BinaryFunction(
            BinaryFunction::Append | BinaryFunction::Join | BinaryFunction::Ways,
            a,
            b,
        ) => [a, b].into_iter().for_each(|value| words(value, used)),
        Expr::Record(_, values) => values.iter().for_each(|value| words(value, used)),
        Expr::Table(_, value) => words(value, used),
        _ => {}
    }
}
