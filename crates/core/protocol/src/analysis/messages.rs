//! Checks a protocol as a whole: messages that are never handled or never sent, rules that never
//! run, and words that no register can hold.

use crate::analysis::names::Analyzer;
use crate::program::{
    BinaryFunction, Expr, Instruction, MessageId, Program, RoleId, Rule, Trigger,
};
use crate::value::Value;
use crate::visit;
use diagnostic::{Diagnostic, Span, suggest};

/// A `send` statement.
struct SendSite {
    message: MessageId,
    /// The role that it goes to, if the syntax determines it.
    to: Option<RoleId>,
    span: Span,
}

/// Reports unhandled and unsent messages, unreachable rules, unguarded actions and unused words.
pub fn check_whole_program(program: &Program, analyzer: &Analyzer) {
    let sites = collect_send_sites(program);

    // If a message was probably sent under a wrong name, only that is reported, and not that the
    // right name is never sent.
    let mut misspelled = Vec::new();
    for site in &sites {
        misspelled.extend(check_message_is_handled(program, site, &sites, analyzer));
    }

    for role in &program.roles {
        for (index, rule) in role.rules.iter().enumerate() {
            check_message_is_sent(program, rule, &sites, &misspelled, analyzer);
            check_rule_is_reachable(program, &role.rules[..index], rule, analyzer);
            check_action_is_guarded(program, rule, analyzer);
        }
    }
    check_unused_words(program, analyzer);
}

fn collect_send_sites(program: &Program) -> Vec<SendSite> {
    let mut sites = Vec::new();

    for rule in program.rules() {
        visit::walk_statements(&rule.body, &mut |statement| {
            if let Instruction::Send(message, _, to, _) = &statement.does {
                let to = match to {
                    Expr::Everyone(role) | Expr::Actor(role, _) => Some(*role),
                    _ => None,
                };
                let span = program.source.span(statement.range.clone());

                sites.push(SendSite {
                    message: *message,
                    to,
                    span,
                });
            }
        });
    }
    sites
}

/// Reports a message that its receivers do not handle. Returns the message that was probably meant.
fn check_message_is_handled(
    program: &Program,
    site: &SendSite,
    sites: &[SendSite],
    analyzer: &Analyzer,
) -> Option<MessageId> {
    let name = &program.messages[site.message];
    let handlers = roles_handling_message(program, site.message);
    let Some(handler) = handlers.first() else {
        return report_unhandled_message(program, site, sites, analyzer);
    };

    let to = site.to.map(|to| usize::from(to.0));

    if let Some(to) = to.filter(|to| !handlers.contains(to)) {
        let to = &program.roles[to].plural;
        let handler = &program.roles[*handler].plural;
        let message = format!("`{name}` is sent to {to}, which do not handle it");
        let help =
            format!("send it to {handler}, which handle it, or add `on {name}(…)` to both roles");
        analyzer.report_error(site.span.clone(), message, help);
    }

    None
}

/// Reports a message that nobody handles. Returns the message that was probably meant.
fn report_unhandled_message(
    program: &Program,
    site: &SendSite,
    sites: &[SendSite],
    analyzer: &Analyzer,
) -> Option<MessageId> {
    let name = &program.messages[site.message];
    let handled: Vec<MessageId> = (0..)
        .take(program.messages.len())
        .map(MessageId)
        .filter(|message| !roles_handling_message(program, *message).is_empty())
        .collect();

    let texts = handled.iter().map(|id| program.messages[*id].as_str());
    let near = suggest::closest_match(name, texts.clone());

    let meant = texts
        .zip(&handled)
        .find(|(text, _)| Some(*text) == near)
        .map(|(_, id)| *id);

    // If nobody sends the similar message either, the typo may be in its rule.
    let unsent = meant.filter(|meant| sites.iter().all(|it| it.message != *meant));
    let rule = unsent.and_then(|unsent| program.rules().find(|rule| rule.handles_message(unsent)));

    let help = match (near, rule) {
        (Some(near), Some(_)) => format!("write `{name}` or `{near}` in both places"),
        (Some(near), None) => {
            format!("did you mean `{near}`? If not, add a rule: `on {name}(…)`")
        }
        (None, _) => format!("add a rule for it: `on {name}(…)`"),
    };

    let message = format!("no rule handles `{name}`");
    let mut error = Diagnostic::error(site.span.clone(), message).help(help);
    if let Some(rule) = rule {
        error = error.with_related_span(analyzer.span(&rule.range), "this message is never sent");
    }
    analyzer.report_diagnostic(error);
    meant
}

/// Returns the indices of the roles that have a rule for a message.
fn roles_handling_message(program: &Program, message: MessageId) -> Vec<usize> {
    (0..program.roles.len())
        .filter(|role| {
            program.roles[*role]
                .rules_for_message(message)
                .next()
                .is_some()
        })
        .collect()
}

/// Reports a rule for a message that nobody sends, unless it is among the `misspelled` ones.
fn check_message_is_sent(
    program: &Program,
    rule: &Rule,
    sites: &[SendSite],
    misspelled: &[MessageId],
    analyzer: &Analyzer,
) {
    let Trigger::Message { message, .. } = rule.trigger else {
        return;
    };
    // Crash notifications are sent by the runtime, not by a rule.
    let is_sent = program.crash == Some(message) || misspelled.contains(&message);

    if !is_sent && !sites.iter().any(|sending| sending.message == message) {
        let name = &program.messages[message];
        let text = format!("no rule sends `{name}`, so this rule never runs");
        let help = "send the message from another rule, or remove this rule";
        analyzer.report_error(analyzer.span(&rule.range), text, help);
    }
}

/// Reports a rule that comes after another one for the same message which always applies, or a
/// queued rule beside one that is not queued.
fn check_rule_is_reachable(
    program: &Program,
    earlier_rules: &[Rule],
    rule: &Rule,
    analyzer: &Analyzer,
) {
    let same: Vec<&Rule> = earlier_rules
        .iter()
        .filter(|other| have_same_event(&other.trigger, &rule.trigger))
        .collect();

    // A scene can leave out a rule with a label.
    let always_applies =
        |first: &&&Rule| first.label.is_none() && !has_active_guard(program, first);
    if let Some(first) = same.iter().find(always_applies) {
        let message = "this rule never runs";
        let label = "this earlier rule always matches";
        let help = "a message goes to the first rule whose guards hold; add a guard to the earlier \
                    rule, or remove one of the two";
        analyzer.report_error_with_related_range(&rule.range, message, &first.range, label, help);
        return;
    }

    let mut same = same.iter();
    if let Some(other) = same.find(|other| other.is_queued() != rule.is_queued()) {
        let message = "some rules for this message are queued, and others are not";
        let help = "write `, queued` on all of them, or on none";
        analyzer.report_error_with_related_range(
            &rule.range,
            message,
            &other.range,
            "conflicts with this rule",
            help,
        );
    }
}

/// Returns whether two rules are for the same message, or both for a restart.
fn have_same_event(first: &Trigger, other: &Trigger) -> bool {
    match (first, other) {
        (Trigger::Message { message: a, .. }, Trigger::Message { message: b, .. }) => a == b,
        (Trigger::Restart, Trigger::Restart) => true,
        _ => false,
    }
}

/// Returns whether a rule has a guard that is not `off`.
fn has_active_guard(program: &Program, rule: &Rule) -> bool {
    rule.guards.iter().any(|guard| {
        !guard
            .label
            .is_some_and(|label| program.off_labels.contains(&label))
    })
}

/// Reports an action that can happen again and again.
fn check_action_is_guarded(program: &Program, rule: &Rule, analyzer: &Analyzer) {
    // An action with a timer is paced by it, and the choice of an initial value happens only once.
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

    if has_active_guard(program, rule) {
        return;
    }

    // An unguarded click action is allowed if it sends nothing, or if a search limits the clicks.
    let mut sends = false;
    visit::walk_sends(&rule.body, &mut |_, _, _| sends = true);
    if *by_hand && (!sends || program.has_click_limit()) {
        return;
    }

    let message = format!("`{name}` has no guard, so it can repeat forever");
    let help = if *by_hand {
        "give the role a register `sent = 0`, and begin the action with the lines \
         `when sent < 3` and \
         `sent = sent + 1`; or end a `search` line with `, clicks 4`"
    } else {
        "add a guard: `when …`"
    };
    analyzer.report_error(analyzer.span(&rule.range), message, help);
}

/// Reports words that no register can ever hold.
fn check_unused_words(program: &Program, analyzer: &Analyzer) {
    let mut used = vec![false; program.words.len()];

    for role in &program.roles {
        for register in &role.registers {
            mark_used_words(&register.first, &mut used);
        }
    }

    for rule in program.rules() {
        if let Some(choices) = rule.parameter_domain() {
            mark_used_words(choices, &mut used);
        }

        visit::walk_statements(&rule.body, &mut |statement| match &statement.does {
            Instruction::Set(_, value) => mark_used_words(value, &mut used),
            Instruction::Send(_, values, ..) => {
                values
                    .iter()
                    .for_each(|value| mark_used_words(value, &mut used));
            }
            _ => {}
        });
    }

    for (word, is_used) in analyzer.words.iter().zip(used) {
        if !is_used {
            let message = format!("no rule ever sets this register to `{}`", word.text);
            let help = "assign this value in a rule, or remove it";
            analyzer.report_error(analyzer.span(&word.range), message, help);
        }
    }
}

/// Marks the words that a value may be, or contain.
fn mark_used_words(value: &Expr, used: &mut [bool]) {
    // Conditions and keys are skipped: comparing with a word does not store it.
    match value {
        Expr::Value(Value::Word(word)) => used[usize::from(*word)] = true,
        Expr::Conditional(_, a, b) => [a, b]
            .into_iter()
            .for_each(|value| mark_used_words(value, used)),
        Expr::Put(_, _, value) => mark_used_words(value, used),
        Expr::BinaryFunction(
            BinaryFunction::Append | BinaryFunction::Join | BinaryFunction::Ways,
            a,
            b,
        ) => [a, b]
            .into_iter()
            .for_each(|value| mark_used_words(value, used)),
        Expr::Record(_, values) => values.iter().for_each(|value| mark_used_words(value, used)),
        Expr::Table(_, value) => mark_used_words(value, used),
        _ => {}
    }
}
