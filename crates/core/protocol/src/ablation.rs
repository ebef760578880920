//! Turns a program into one without some of its parts: labelled lines, claims, or all texts.

use crate::claim::ClaimKind;
use crate::program::{
    Claim, ClaimId, Expr, Guard, Instruction, LabelId, Program, Role, Statement, TextPart, Trigger,
};
use crate::value::Value;
use std::borrow::Cow;

/// Returns the program as it runs by default: without the lines whose labels are `off`.
pub fn without_off_lines(program: &Program) -> Cow<'_, Program> {
    if program.off_labels.is_empty() {
        Cow::Borrowed(program)
    } else {
        Cow::Owned(without_labelled_lines(program, &program.off_labels))
    }
}

/// Returns the program without the lines that have these labels: a guard always holds, a statement
/// does nothing, a rule never runs and no message waits for it, a register is reset by a crash, and
/// channels do not keep order.
///
/// Rules and registers keep their indices, because runs, links and random times refer to them.
pub fn without_labelled_lines(program: &Program, labels: &[LabelId]) -> Program {
    let mut program = program.clone();
    let is_dropped = |label: Option<LabelId>| label.is_some_and(|label| labels.contains(&label));
    program.order = program.order.filter(|_| !is_dropped(program.order_label));

    for role in &mut program.roles {
        for register in &mut role.registers {
            register.durable &= !is_dropped(register.label);
        }

        for rule in &mut role.rules {
            if !is_dropped(rule.label) {
                rule.guards.retain(|guard| !is_dropped(guard.label));
                remove_labelled_statements(&mut rule.body, &is_dropped);
                continue;
            }

            rule.guards = vec![Guard {
                condition: Expr::Value(Value::Truth(false)),
                label: None,
                range: rule.range.clone(),
            }];
            match &mut rule.trigger {
                Trigger::Message { queued, .. } => *queued = false,
                Trigger::Action { choices, .. } => *choices = None,
                Trigger::Restart => {}
            }
        }
    }

    program
}

/// Returns the program with messages that are handled as soon as they arrive.
pub fn without_message_queueing(program: &Program) -> Program {
    let mut program = program.clone();
    for rule in program.roles.iter_mut().flat_map(|role| &mut role.rules) {
        if let Trigger::Message { queued, .. } = &mut rule.trigger {
            *queued = false;
        }
    }
    program
}

fn remove_labelled_statements(
    block: &mut Vec<Statement>,
    is_dropped: &dyn Fn(Option<LabelId>) -> bool,
) {
    block.retain(|statement| !is_dropped(statement.label));

    for statement in block {
        match &mut statement.does {
            Instruction::If(_, then, otherwise) => {
                remove_labelled_statements(then, is_dropped);
                remove_labelled_statements(otherwise, is_dropped);
            }
            Instruction::For(.., block) => remove_labelled_statements(block, is_dropped),
            _ => {}
        }
    }
}

/// Returns the program in which only the claims that `keep` accepts are checked. All claims keep
/// their IDs.
pub fn retain_claims(program: &Program, keep: impl Fn(ClaimId, &Claim) -> bool) -> Program {
    let mut reduced = program.clone();
    for (id, claim) in program.claims_with_ids() {
        if keep(id, claim) {
            continue;
        }
        // Searches ignore a judge, so this disables the claim without shifting the IDs of the
        // others.
        reduced.claims[id.0].register = None;
        reduced.claims[id.0].kind = ClaimKind::Judge {
            yes: String::new(),
            no: String::new(),
        };
    }
    reduced
}

/// Returns the program as searches see it: without sentences, labels, texts in the picture and
/// display names, so that changing these does not invalidate cached results.
pub fn without_display_texts(program: &Program) -> Program {
    let mut program = program.clone();
    program.labels.clear();
    program.order_label = None;
    for claim in &mut program.claims {
        claim.say.clear();
    }

    for role in &mut program.roles {
        // Cached outcomes contain display names if the outcome is an actor.
        if !program.outcome_has_names {
            role.called = None;
        }

        for register in &mut role.registers {
            register.shown = None;
            register.label = None;
        }

        for rule in &mut role.rules {
            rule.label = None;
            for guard in &mut rule.guards {
                guard.label = None;
            }
            strip_display_texts(&mut rule.body);
        }
    }

    program
}

/// Returns the registers and rules of a program, without anything that only words or checks them.
pub fn roles_without_texts(program: &Program) -> Vec<Role> {
    let mut roles = without_display_texts(program).roles;
    for role in &mut roles {
        role.called = None;
        (role.registers.iter_mut()).for_each(|it| it.never_decreases = false);
        (role.rules.iter_mut()).for_each(|it| remove_sentences(&mut it.body));
    }
    roles
}

/// Removes every `say`, and each `if` and `for` that has nothing else.
fn remove_sentences(block: &mut Vec<Statement>) {
    block.retain_mut(|statement| match &mut statement.does {
        Instruction::Say(_) => false,
        Instruction::If(_, then, otherwise) => {
            remove_sentences(then);
            remove_sentences(otherwise);
            !then.is_empty() || !otherwise.is_empty()
        }
        Instruction::For(.., block) => {
            remove_sentences(block);
            !block.is_empty()
        }
        _ => true,
    });
}

/// Removes the texts from a block. Values in them that may cause a runtime error stay, because a
/// search must find that error.
fn strip_display_texts(block: &mut Vec<Statement>) {
    for statement in &mut *block {
        statement.label = None;

        match &mut statement.does {
            Instruction::If(_, then, otherwise) => {
                [then, otherwise].into_iter().for_each(strip_display_texts);
            }
            Instruction::For(.., block) => strip_display_texts(block),
            Instruction::Send(.., texts) => texts.clear(),
            Instruction::Say(parts) => {
                parts.retain(|part| match part {
                    TextPart::Words(_) => false,
                    TextPart::Value(value) => !value.is_infallible(),
                });
            }
            _ => {}
        }
    }

    let is_silent = |it: &Instruction| matches!(it, Instruction::Say(parts) if parts.is_empty());
    block.retain(|statement| !is_silent(&statement.does));
}
