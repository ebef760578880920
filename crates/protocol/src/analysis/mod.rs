//! Resolves names, checks types, and lowers the AST of a protocol to a program.
//!
//! [`names::Analyzer`] holds the symbol tables and collects the errors; the other files of this
//! folder add their checks to it.

mod claims;
mod expressions;
mod messages;
pub mod names;
mod rules;
mod types;
pub mod uses;

use crate::analysis::names::{Checker, KnownRecord, ROLES_MAX, copies, small};
use crate::analysis::types::Type;
use crate::analysis::uses::Use;
use crate::claim::{ClaimKind, Never};
use crate::program::{LabelId, Program, Record, Role, RoleId};
use crate::tree::{RuleHead, Tree};
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::sync::Arc;

/// Checks a protocol and lowers it to a program.
///
/// # Errors
///
/// All errors in it.
pub fn check(source: &Arc<Source>, tree: &Arc<Tree>) -> Result<Program, Diagnostics> {
    if tree.roles.is_empty() {
        let span = source.place(0..0);
        let help = "start with `role client`, followed by its registers and rules";
        return Err(vec![
            Diagnostic::mistake(span, "this protocol has no roles").help(help),
        ]);
    }

    let mut checker = Checker::of(source, tree);
    // Rules cannot be checked against declarations that have errors.
    if checker.is_mistaken() {
        return Err(checker.into_diagnostics());
    }

    let program = checker.program(tree);
    if !checker.is_mistaken() {
        messages::look(&program, &checker);
    }

    if checker.is_mistaken() {
        Err(checker.into_diagnostics())
    } else {
        Ok(program)
    }
}

/// Resolves the names of a protocol, even if it has errors.
pub fn uses(source: &Arc<Source>, tree: &Arc<Tree>) -> Vec<Use> {
    if !(1..=ROLES_MAX).contains(&tree.roles.len()) {
        return Vec::new();
    }
    let mut checker = Checker::of(source, tree);
    checker.program(tree);
    checker.noted.take().into_uses(&source.text, &checker.types)
}

impl Checker {
    /// Returns the labels of lines that only some scenes have.
    fn off(&self) -> Vec<LabelId> {
        self.labels
            .iter()
            .enumerate()
            .filter(|(_, label)| label.is_off)
            .filter_map(|(index, _)| small(index))
            .collect()
    }

    /// Checks the AST and lowers it. The program is usable only if there are no errors.
    fn program(&mut self, tree: &Arc<Tree>) -> Program {
        // The type of a value in a message may become clear only where the message is sent, further
        // down. So rules are checked twice: first to collect the types that are certain, then for
        // everything else, and for errors.
        self.checked_roles(tree);
        self.begin_again();
        let mut roles = self.checked_roles(tree);

        let claims = self.claims(tree);
        let outcome = tree
            .outcome
            .as_ref()
            .and_then(|(role, register)| self.field_of(role, register));
        let searches = self.searches(tree);

        let outcome_type =
            outcome.and_then(|(role, register)| self.types.get(self.holds(role, register)));
        let order_label = tree
            .keeps_order
            .as_ref()
            .and_then(|(_, label)| label.as_ref());
        let order_label = self.label(order_label);

        self.types.finish();

        for claim in &claims {
            if claim.kind == ClaimKind::Never(Never::Decreases)
                && let Some((role, register)) = claim.register
                && let Some(role) = roles.get_mut(usize::from(role.0))
                && let Some(register) = role.registers.get_mut(usize::from(register.0))
            {
                register.never_decreases = true;
            }
        }

        Program {
            source: self.source.clone(),
            tree: tree.clone(),
            translated_words: Vec::new(),
            and: "{first} and {last}".to_string(),
            words: copies(&self.words),
            roles,
            records: self.records.iter().map(record).collect(),
            messages: copies(&self.messages),
            carried: self
                .messages
                .iter()
                .map(|known| carried(tree, &known.name.text))
                .collect(),
            crash: self.crash,
            limits: tree
                .limits
                .iter()
                .map(|(name, number)| (name.text.clone(), *number))
                .collect(),
            claims,
            outcome,
            outcome_has_names: !matches!(outcome_type, None | Some(Type::Number | Type::Word)),
            order: tree
                .keeps_order
                .as_ref()
                .map(|(range, _)| self.place(range)),
            order_label,
            loses_nothing: tree.loses_nothing.is_some(),
            searches,
            labels: copies(&self.labels),
            off: self.off(),
        }
    }

    /// Checks the registers and the rules of all roles.
    fn checked_roles(&mut self, tree: &Tree) -> Vec<Role> {
        let roles = (0..).map(RoleId).zip(&tree.roles);
        roles
            .map(|(id, role)| self.checked_role(id, role))
            .collect()
    }
}

/// Returns the names that the first rule for a message gives to its values.
fn carried(tree: &Tree, message: &str) -> Vec<String> {
    let mut rules = tree.roles.iter().flat_map(|role| &role.rules);
    let names = rules.find_map(|rule| match &rule.head {
        RuleHead::Message {
            name, parameters, ..
        } if name.text == message => Some(copies(parameters)),
        _ => None,
    });
    names.unwrap_or_default()
}

fn record(symbol: &KnownRecord) -> Record {
    Record {
        name: symbol.name.text.clone(),
        fields: copies(&symbol.fields),
    }
}
