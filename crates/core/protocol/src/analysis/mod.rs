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

use crate::analysis::names::{Analyzer, ROLES_MAX, RecordSymbol, index_to_u8, owned_names};
use crate::analysis::types::Type;
use crate::analysis::uses::NameUse;
use crate::ast::{Ast, RuleHead};
use crate::claim::{ClaimKind, Never};
use crate::program::{LabelId, Program, Record, Role, RoleId};
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::sync::Arc;

/// Checks a protocol and lowers it to a program.
///
/// # Errors
///
/// All errors in it.
pub fn check_protocol(source: &Arc<Source>, tree: &Arc<Ast>) -> Result<Program, Diagnostics> {
    if tree.roles.is_empty() {
        let span = source.span(0..0);
        let help = "start with `role client`, followed by its registers and rules";
        return Err(vec![
            Diagnostic::error(span, "this protocol has no roles").help(help),
        ]);
    }

    let mut analyzer = Analyzer::new(source, tree);
    // Rules cannot be checked against declarations that have errors.
    if analyzer.has_errors() {
        return Err(analyzer.into_diagnostics());
    }

    let program = analyzer.lower_program(tree);
    if !analyzer.has_errors() {
        messages::check_whole_program(&program, &analyzer);
    }

    if analyzer.has_errors() {
        Err(analyzer.into_diagnostics())
    } else {
        Ok(program)
    }
}

/// Resolves the names of a protocol, even if it has errors.
pub fn collect_name_uses(source: &Arc<Source>, tree: &Arc<Ast>) -> Vec<NameUse> {
    if !(1..=ROLES_MAX).contains(&tree.roles.len()) {
        return Vec::new();
    }
    let mut analyzer = Analyzer::new(source, tree);
    analyzer.lower_program(tree);
    analyzer
        .symbol_index
        .take()
        .into_uses(&source.text, &analyzer.types)
}

impl Analyzer {
    /// Returns the labels marked `off`, whose lines are disabled unless a scene enables them.
    fn disabled_label_ids(&self) -> Vec<LabelId> {
        self.labels
            .iter()
            .enumerate()
            .filter(|(_, label)| label.is_off)
            .filter_map(|(index, _)| index_to_u8(index))
            .collect()
    }

    /// Checks the AST and lowers it. The program is usable only if there are no errors.
    fn lower_program(&mut self, tree: &Arc<Ast>) -> Program {
        // The type of a value in a message may become clear only where the message is sent, further
        // down. So rules are checked twice: first to collect the types that are certain, then for
        // everything else, and for errors.
        self.check_roles(tree);
        self.start_second_pass();
        let mut roles = self.check_roles(tree);

        let claims = self.check_claims(tree);
        let outcome = tree
            .outcome
            .as_ref()
            .and_then(|(role, register)| self.resolve_qualified_register(role, register));
        let searches = self.check_searches(tree);

        let outcome_type = outcome
            .and_then(|(role, register)| self.types.resolve(self.register_type(role, register)));
        let order_label = tree
            .keeps_order
            .as_ref()
            .and_then(|(_, label)| label.as_ref());
        let order_label = self.intern_label(order_label);

        self.types.check_deferred_constraints();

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
            ast: tree.clone(),
            translated_words: Vec::new(),
            none_name: None,
            sole_actor_uses: self.sole_actor_uses.clone(),
            scene_cast: Vec::new(),
            generated: false,
            and_template: "{first} and {last}".to_string(),
            phrases: Arc::default(),
            words: owned_names(&self.words),
            roles,
            records: self.records.iter().map(lower_record).collect(),
            messages: owned_names(&self.messages),
            message_parameter_names: self
                .messages
                .iter()
                .map(|known| message_parameter_names(tree, &known.name.text))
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
            order: tree.keeps_order.as_ref().map(|(range, _)| self.span(range)),
            order_label,
            loses_nothing: tree.loses_nothing.is_some(),
            searches,
            labels: owned_names(&self.labels),
            off_labels: self.disabled_label_ids(),
        }
    }

    /// Checks the registers and the rules of all roles.
    fn check_roles(&mut self, tree: &Ast) -> Vec<Role> {
        let roles = (0..).map(RoleId).zip(&tree.roles);
        roles.map(|(id, role)| self.check_role(id, role)).collect()
    }
}

/// Returns the names that the first rule for a message gives to its values.
fn message_parameter_names(tree: &Ast, message: &str) -> Vec<String> {
    let mut rules = tree.roles.iter().flat_map(|role| &role.rules);
    let names = rules.find_map(|rule| match &rule.head {
        RuleHead::Message {
            name, parameters, ..
        } if name.text == message => Some(owned_names(parameters)),
        _ => None,
    });
    names.unwrap_or_default()
}

fn lower_record(symbol: &RecordSymbol) -> Record {
    Record {
        name: symbol.name.text.clone(),
        fields: owned_names(&symbol.fields),
    }
}
