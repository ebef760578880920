//! Turns the rules of a role into groups of lines. The rules for one message are one group, in
//! which each is an alternative to those before it. Sentences, texts for the picture, labels and
//! `queued` are left out.

use crate::play::Play;
use crate::pseudocode::code::{Code, Renaming, Spelling, rename, with_spaces};
use crate::pseudocode::line::{RuleLine, RuleRow};
use crate::pseudocode::printer::{Printer, absent_labels};
use crate::pseudocode::writer::RuleWriter;
use protocol::ast::{RuleHead, RuleNode, StatementKind};
use protocol::program::RoleId;
use std::ops::Range;
use words::Words;

/// An action, or all rules for one message or for a restart.
pub struct RuleGroup<'p> {
    /// Its first line: `on accept(serial, request) from proposer`.
    pub heading: Code,
    /// The names of the values that it gets.
    pub parameters: Vec<&'p str>,
    /// Its rules, in the order of the source.
    pub alternatives: Vec<Alternative<'p>>,
}

/// A rule.
pub struct Alternative<'p> {
    /// Its index among the rules of its role.
    pub rule: usize,
    /// Its syntax tree.
    pub node: &'p RuleNode,
    /// Its printed guards and statements.
    pub lines: Vec<RuleLine<'p>>,
}

/// Returns the groups of a role, in the order of their first rules.
pub fn group_rules(printer: Printer<'_>, role: RoleId) -> Vec<RuleGroup<'_>> {
    let rules = &printer.role_node(role).rules;

    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (index, rule) in rules.iter().enumerate() {
        if printer.omits_label(rule.label.as_ref()) {
            continue;
        }
        let group = groups
            .iter_mut()
            .find(|indices| are_alternatives(&rules[indices[0]].head, &rule.head));
        match group {
            Some(indices) => indices.push(index),
            None => groups.push(vec![index]),
        }
    }

    groups
        .iter()
        .map(|indices| print_group(printer, role, indices))
        .collect()
}

/// Returns the rows of the line at this offset of the source.
pub(crate) fn list_rows(play: &Play, role: RoleId, offset: usize) -> Vec<RuleRow> {
    let absent = absent_labels(play);
    let line = group_rules(Printer::for_play(play, &absent), role)
        .into_iter()
        .flat_map(|group| group.alternatives)
        .flat_map(|alternative| alternative.lines)
        .find(|line| line.offset == Some(offset));
    line.map_or_else(Vec::new, |line| line.rows)
}

/// Returns the ranges of the guards and statements of a rule.
pub fn source_lines_of(rule: &RuleNode) -> Vec<Range<usize>> {
    let mut ranges: Vec<_> = rule
        .guards
        .iter()
        .map(|guard| guard.range.clone())
        .collect();
    let mut blocks = vec![&rule.body];
    while let Some(block) = blocks.pop() {
        for statement in block {
            ranges.push(statement.range.clone());
            match &statement.kind {
                StatementKind::If(_, then, otherwise) => blocks.extend([then, otherwise]),
                StatementKind::For(.., body) => blocks.push(body),
                _ => {}
            }
        }
    }
    ranges
}

/// Prints the rules with these indices under one heading.
fn print_group<'p>(printer: Printer<'p>, role: RoleId, indices: &[usize]) -> RuleGroup<'p> {
    let rules = &printer.role_node(role).rules;
    let first_head = &rules[indices[0]].head;
    let parameters = parameters_of(first_head);
    let sender = indices
        .iter()
        .find_map(|&index| sender_of(&rules[index].head));

    let mut alternatives = Vec::new();
    for &index in indices {
        let node = &rules[index];
        let renamings = choose_renamings(printer, node, &parameters, sender);
        let spelling = Spelling {
            source: &printer.program.source,
            renamings: &renamings,
            sender: sender_of(&node.head).map(|name| rename(&renamings, name)),
        };
        let writer = RuleWriter {
            printer,
            role,
            spelling,
        };

        let is_alternative = !alternatives.is_empty();
        alternatives.push(Alternative {
            rule: index,
            node,
            lines: writer.rule(node, is_alternative),
        });
    }

    RuleGroup {
        heading: print_heading(printer.words, first_head, sender),
        parameters,
        alternatives,
    }
}

/// A group has one heading, so all its rules use the `parameters` and the `sender` from there. A
/// rule keeps its own names if one of those means something else in it.
fn choose_renamings<'p>(
    printer: Printer<'_>,
    rule: &'p RuleNode,
    parameters: &[&'p str],
    sender: Option<&'p str>,
) -> Vec<Renaming<'p>> {
    let mut renamings = Vec::new();
    for (old, &new) in parameters_of(&rule.head).into_iter().zip(parameters) {
        renamings.push(Renaming { old, new });
    }
    if let Some(old) = sender_of(&rule.head)
        && let Some(new) = sender
    {
        renamings.push(Renaming { old, new });
    }
    renamings.retain(|renaming| renaming.old != renaming.new);

    for &Renaming { new, .. } in &renamings {
        let becomes_free = renamings.iter().any(|other| other.old == new);
        let mut lines = source_lines_of(rule).into_iter();
        if !becomes_free && lines.any(|line| printer.mentions(line, &[new])) {
            return Vec::new();
        }
    }
    renamings
}

fn print_heading(words: &Words, head: &RuleHead, sender: Option<&str>) -> Code {
    let on = Code::default().keyword("on").text(" ");
    match head {
        RuleHead::Message { name, .. } => {
            let heading = on.text(&print_signature(&name.text, head));
            match sender {
                Some(sender) => heading.text(" from ").text(&with_spaces(sender)),
                None => heading,
            }
        }
        RuleHead::Action { name, after, .. } => {
            let action = Code::default().keyword("action").text(" ");
            let heading = action.text(&print_signature(&name.text, head));
            match after {
                Some(_) => heading.text(", ").text(words.text("rule_timed")),
                None => heading,
            }
        }
        RuleHead::Crash(who) => on.text("crash of ").text(&with_spaces(&who.text)),
        RuleHead::Restart => on.text("restart"),
    }
}

/// Returns a name with the parameters of a rule, if it has any: `accept(serial, request)`.
fn print_signature(name: &str, head: &RuleHead) -> String {
    let name = with_spaces(name);
    let parameters = parameters_of(head);
    if parameters.is_empty() {
        return name;
    }
    format!("{name}({})", with_spaces(&parameters.join(", ")))
}

fn are_alternatives(first: &RuleHead, second: &RuleHead) -> bool {
    match (first, second) {
        (RuleHead::Message { name, .. }, RuleHead::Message { name: other, .. }) => {
            name.text == other.text
        }
        (RuleHead::Crash(_), RuleHead::Crash(_)) | (RuleHead::Restart, RuleHead::Restart) => true,
        _ => false,
    }
}

fn parameters_of(head: &RuleHead) -> Vec<&str> {
    match head {
        RuleHead::Message { parameters, .. } => {
            parameters.iter().map(|name| name.text.as_str()).collect()
        }
        RuleHead::Action { parameter, .. } => parameter
            .iter()
            .map(|(name, _)| name.text.as_str())
            .collect(),
        RuleHead::Crash(who) => vec![&who.text],
        RuleHead::Restart => Vec::new(),
    }
}

fn sender_of(head: &RuleHead) -> Option<&str> {
    match head {
        RuleHead::Message { from, .. } => Some(&from.as_ref()?.text),
        _ => None,
    }
}
