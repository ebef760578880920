//! Finds out which values are sets and which are lists: TLA+ counts them, and sends to them, in
//! different ways.

use protocol::ast::Quantifier;
use protocol::builtin::ResultKind;
use protocol::program::{BinaryFunction, Expr, Program, Register, Role, Rule, Trigger};
use protocol::value::Value;
use protocol::visit;

/// The kind of a value, as far as TLA+ needs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueKind {
    /// A set of actors.
    Set,
    /// A list.
    List,
    /// A number, a word, an actor or a record.
    Single,
    /// A table, and the kind of its entries.
    Table(&'static ValueKind),
}

/// The kinds of the registers and locals that an expression can use.
#[derive(Clone, Debug, Default)]
pub struct KindsInScope {
    /// For each register of the acting role.
    pub registers: Vec<ValueKind>,
    /// For each local.
    pub locals: Vec<ValueKind>,
    /// In a claim: for each register of each role.
    pub roles: Vec<Vec<ValueKind>>,
    /// In a claim: for each value of each message.
    pub messages: Vec<Vec<ValueKind>>,
}

/// The kinds of all registers, and of the values in messages.
#[derive(Clone, Debug)]
pub struct Kinds {
    /// For each register of each role.
    pub roles: Vec<Vec<ValueKind>>,
    /// For each value of each message.
    pub messages: Vec<Vec<ValueKind>>,
}

impl Kinds {
    /// Infers the kinds of a program's registers from their initial values, and those of the values
    /// in messages from what is sent.
    pub fn infer(program: &Program) -> Kinds {
        let nothing = KindsInScope::default();
        let kind = |register: &Register| expr_kind(&register.first, &nothing);
        let kinds = |role: &Role| role.registers.iter().map(kind).collect();
        let mut kinds = Kinds {
            roles: program.roles.iter().map(kinds).collect(),
            messages: vec![Vec::new(); program.messages.len()],
        };

        // A message may pass on a value from another one, so repeat this until nothing new is
        // found.
        while kinds.propagate_message_kinds(program) {}
        kinds
    }

    /// Returns the kinds that a claim can use.
    pub fn scope_for_claim(&self) -> KindsInScope {
        KindsInScope {
            roles: self.roles.clone(),
            messages: self.messages.clone(),
            ..KindsInScope::default()
        }
    }

    /// Returns the kinds of the registers and locals of a rule.
    pub fn scope_for_rule(&self, role: usize, rule: &Rule) -> KindsInScope {
        let locals = match rule.trigger {
            Trigger::Message {
                message, carries, ..
            } => {
                let known = &self.messages[usize::from(message.0)];
                (0..=usize::from(carries))
                    .map(|index| known.get(index).copied().unwrap_or(ValueKind::Single))
                    .collect()
            }
            _ => rule
                .parameter_domain()
                .iter()
                .map(|_| ValueKind::Single)
                .collect(),
        };

        KindsInScope {
            registers: self.roles[role].clone(),
            locals,
            roles: self.roles.clone(),
            ..KindsInScope::default()
        }
    }

    /// Infers the kinds in messages from every `send`. Returns whether any has changed.
    fn propagate_message_kinds(&mut self, program: &Program) -> bool {
        let mut has_changed = false;

        for (index, role) in program.roles.iter().enumerate() {
            for rule in &role.rules {
                let kinds = self.scope_for_rule(index, rule);
                visit::walk_sends(&rule.body, &mut |message, carried, _| {
                    let known = &mut self.messages[usize::from(message.0)];
                    known.resize(carried.len(), ValueKind::Single);

                    for (known, value) in known.iter_mut().zip(carried) {
                        let kind = expr_kind(value, &kinds);
                        if kind != ValueKind::Single && kind != *known {
                            *known = kind;
                            has_changed = true;
                        }
                    }
                });
            }
        }

        has_changed
    }
}

/// Returns the kind of an expression.
pub fn expr_kind(expr: &Expr, kinds: &KindsInScope) -> ValueKind {
    let known = |all: &[ValueKind], index: u8| {
        let known = all.get(usize::from(index)).copied();
        known.unwrap_or(ValueKind::Single)
    };

    match expr {
        Expr::Everyone(_) | Expr::Value(Value::Set(_)) | Expr::Each(Quantifier::Filter, ..) => {
            ValueKind::Set
        }
        Expr::Value(Value::List(_)) => ValueKind::List,

        // In TLA+, this is a set of functions, not a list.
        Expr::BinaryFunction(BinaryFunction::Ways, ..) => ValueKind::Single,
        Expr::Function(function, a) => call_result_kind(function.properties().result, a, kinds),
        Expr::BinaryFunction(function, a, _) => {
            call_result_kind(function.properties().result, a, kinds)
        }

        Expr::Conditional(_, a, b) => match expr_kind(a, kinds) {
            ValueKind::Single => expr_kind(b, kinds),
            known => known,
        },
        Expr::Table(_, value) => ValueKind::Table(match expr_kind(value, kinds) {
            ValueKind::Set => &ValueKind::Set,
            ValueKind::List => &ValueKind::List,
            _ => &ValueKind::Single,
        }),

        Expr::Put(whole, ..) => expr_kind(whole, kinds),

        Expr::Register(index) => known(&kinds.registers, index.0),
        Expr::Local(index) => known(&kinds.locals, *index),
        Expr::Carried(_, message, part) => kinds
            .messages
            .get(usize::from(message.0))
            .map_or(ValueKind::Single, |all| known(all, *part)),
        Expr::RegisterOf(_, role, register) => kinds
            .roles
            .get(usize::from(role.0))
            .map_or(ValueKind::Single, |all| known(all, register.0)),
        _ => ValueKind::Single,
    }
}

/// Returns the kind of a call of a built-in function.
fn call_result_kind(result: ResultKind, first_argument: &Expr, kinds: &KindsInScope) -> ValueKind {
    match result {
        ResultKind::Single => ValueKind::Single,
        ResultKind::Set => ValueKind::Set,
        ResultKind::List => ValueKind::List,
        ResultKind::Entry => match expr_kind(first_argument, kinds) {
            ValueKind::Table(entry) => *entry,
            // A list cannot contain sets or lists.
            _ => ValueKind::Single,
        },
    }
}
