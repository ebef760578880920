//! Turns the keys `rules` and `bookkeeping` into the parts of a protocol that a figure shows.

use crate::schema::{RawScene, SceneKey};
use diagnostic::reader::Reader;
use diagnostic::suggest;
use protocol::ast::RuleHead;
use protocol::program::{Program, RoleId};
use std::sync::Arc;
use table::toml_reader::Spanned;

/// The contents of a figure of an algorithm.
#[derive(Debug)]
pub struct Algorithm {
    /// The name of the protocol.
    pub protocol: String,
    /// The protocol.
    pub program: Arc<Program>,
    /// The roles and the indices of their rules, in the author's order.
    pub roles: Vec<(RoleId, Vec<usize>)>,
    /// The registers, limits, messages and labels that are left out.
    pub bookkeeping: Vec<String>,
}

impl Algorithm {
    /// The keys that such a scene can have.
    pub const KEYS: [SceneKey; 5] = [
        SceneKey::Slides,
        SceneKey::Optional,
        SceneKey::Rules,
        SceneKey::Bookkeeping,
        SceneKey::Protocol,
    ];

    /// Resolves the names in `raw`. Returns `None` if no rule is left. Errors go to `reader`.
    pub(crate) fn resolve(
        raw: &RawScene,
        protocol: &str,
        program: Arc<Program>,
        reader: &Reader,
    ) -> Option<Algorithm> {
        let roles = choose_rules(raw, protocol, &program, reader);
        report_unknown_bookkeeping(&raw.bookkeeping, &program, reader);
        if roles.is_empty() {
            if let Some(span) = &raw.rules.all {
                let message = format!("`{protocol}` has no rules");
                reader.error(span, message, "add one, or remove this scene");
            }
            return None;
        }

        Some(Algorithm {
            protocol: protocol.to_string(),
            roles,
            bookkeeping: raw
                .bookkeeping
                .iter()
                .map(|name| name.value.clone())
                .collect(),
            program,
        })
    }
}

/// Returns the name of each rule, such as `acceptor.prepare`, with its role and its index. Rules
/// for the same message have the same name.
pub fn list_rules(program: &Program) -> Vec<(String, RoleId, usize)> {
    let mut rules = Vec::new();
    for (id, role) in program.role_ids().zip(&program.ast.roles) {
        for (index, rule) in role.rules.iter().enumerate() {
            let name = match &rule.head {
                RuleHead::Message { name, .. } | RuleHead::Action { name, .. } => &name.text,
                RuleHead::Crash(_) => "crash",
                RuleHead::Restart => "restart",
            };
            rules.push((format!("{}.{name}", role.name.text), id, index));
        }
    }
    rules
}

/// Returns the names that `bookkeeping` can have.
pub fn list_bookkeeping_names(program: &Program) -> impl Iterator<Item = &str> + Clone {
    let registers = program.roles.iter().flat_map(|role| &role.registers);
    let limits = program.limits.iter().map(|(name, _)| name);
    let names = registers
        .map(|register| &register.name)
        .chain(limits)
        .chain(program.messages.iter());
    names.chain(&program.labels).map(String::as_str)
}

/// Returns the rules that the key `rules` names, grouped by role. A role stands for all its rules.
fn choose_rules(
    raw: &RawScene,
    protocol: &str,
    program: &Program,
    reader: &Reader,
) -> Vec<(RoleId, Vec<usize>)> {
    let known = list_rules(program);
    let mut chosen: Vec<&(String, RoleId, usize)> = Vec::new();
    if raw.rules.all.is_some() {
        chosen.extend(&known);
    }
    for Spanned { value, span } in &raw.rules.names {
        let matching = known
            .iter()
            .filter(|(name, role, _)| name == value || program.roles[*role].name == *value);
        let n_before = chosen.len();
        chosen.extend(matching);
        if chosen.len() == n_before {
            let roles = program.roles.iter().map(|role| role.name.as_str());
            let names = roles.chain(known.iter().map(|(name, ..)| name.as_str()));
            let message = format!("`{value}` names no rule of `{protocol}`");
            reader.error(span, message, suggest::unknown_name_help(value, names));
        }
    }

    let mut roles: Vec<(RoleId, Vec<usize>)> = Vec::new();
    for (_, role, rule) in chosen {
        match roles.iter_mut().find(|(listed, _)| listed == role) {
            Some((_, rules)) => rules.push(*rule),
            None => roles.push((*role, vec![*rule])),
        }
    }
    roles
}

fn report_unknown_bookkeeping(names: &[Spanned<String>], program: &Program, reader: &Reader) {
    for Spanned { value, span } in names {
        if !list_bookkeeping_names(program).any(|known| known == value) {
            let message = format!("there is no register, limit, message or label `{value}`");
            let help = suggest::unknown_name_help(value, list_bookkeeping_names(program));
            reader.error(span, message, help);
        }
    }
}
