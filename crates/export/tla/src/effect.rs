//! Turns the lines of a rule into their combined effect: the final value of each register, and the
//! messages that are sent.
//!
//! A rule changes registers line by line, but an action gives the final value of each register at
//! once. So a rule is run with expressions instead of values: each register holds the expression
//! for its current value, and an `if` leaves `IF … THEN … ELSE …` in those that it changes.

use crate::formula::negate_term;
use crate::kinds::{ValueKind, expr_kind};
use crate::term::{LocalTerm, Precedence, Term, TermScope, Translator};
use protocol::program::{
    Expr, Instruction, LabelId, MessageId, RegisterId, Rule, Statement, Trigger,
};
use protocol::visit;
use std::collections::BTreeSet;

/// An expression with more characters than this is not repeated, but gets a name.
const INLINE_LENGTH_MAX: usize = 60;

/// The effect of a rule.
pub struct SymbolicEffect {
    /// The values of the registers after its last line.
    pub scope: TermScope,
    /// The registers that it sets, in the order of its lines.
    pub assigned: Vec<RegisterId>,
    /// The labels of the lines that set them.
    pub labels: Vec<(RegisterId, LabelId)>,
    /// The messages that it sends, in order.
    pub sends: Vec<SymbolicSend>,
}

/// A message that a rule sends.
#[derive(Clone, Debug)]
pub struct SymbolicSend {
    /// The type of the message.
    pub message: MessageId,
    /// The values that it carries.
    pub carries: Vec<String>,
    /// The receivers.
    pub receivers: Receivers,
    /// The conditions for sending it; empty if it is always sent.
    pub conditions: Vec<String>,
    /// The loops around it, each as a name for the member and the set: it is sent for each member.
    pub loops: Vec<(String, String)>,
    /// The labels of its line and of the statements around it.
    pub labels: Vec<LabelId>,
}

/// The statements that enclose a block.
#[derive(Clone, Copy, Default)]
pub struct BlockContext<'a> {
    /// Their labels.
    labels: &'a [LabelId],
    /// The conditions under which the block runs.
    conditions: &'a [String],
}

/// The receivers of a message.
#[derive(Clone, Debug)]
pub enum Receivers {
    /// An actor.
    One(String),
    /// Each member of a set.
    All(String),
}

impl Translator<'_> {
    /// Returns the effect of a rule before its first line.
    pub fn symbolic_state_at_rule_start(&self, role: usize, rule: &Rule) -> SymbolicEffect {
        let register_names: Vec<String> = self.program.roles[role]
            .registers
            .iter()
            .map(|register| register.name.clone())
            .collect();
        let register = |name: &String| Term::atom(format!("me.{name}"));
        let mut locals = Vec::new();

        // The locals must be in the program's order, which refers to them by index: the values of
        // the message, and then its sender.
        let mut add = |text: String, is_actor| locals.push(LocalTerm { text, is_actor });
        if let Trigger::Message {
            message, carries, ..
        } = rule.trigger
        {
            for field in self.message_field_names(message, carries) {
                add(format!("m.{field}"), false);
            }
            add("m.from".to_string(), true);
        }

        // Every action may use these: the actor, the message, the actor's registers, and a
        // receiver.
        let mut bound = ["self", "m", "me", "a"].map(str::to_string).to_vec();
        let kinds = self.kinds.scope_for_rule(role, rule);
        if let Some(choices) = rule.parameter_domain() {
            let parameter = self.names.fresh_variable(&rule.locals[0], &bound);
            bound.push(parameter.clone());
            add(parameter, expr_kind(choices, &kinds) == ValueKind::Set);
        }

        SymbolicEffect {
            scope: TermScope {
                registers: register_names.iter().map(register).collect(),
                register_names,
                locals,
                kinds,
                bound,
                ..TermScope::default()
            },
            assigned: Vec::new(),
            labels: Vec::new(),
            sends: Vec::new(),
        }
    }

    /// Returns the field names for a message's values, from the first rule for it, if there is one.
    pub fn message_field_names(&self, message: MessageId, value_count: u8) -> Vec<String> {
        let first = self
            .program
            .rules()
            .find(|rule| rule.handles_message(message));
        let name = |index: u8| first.map(|rule| rule.locals[usize::from(index)].as_str());
        (0..value_count)
            .map(|index| match name(index) {
                // The field `type` tells messages apart.
                Some("type") => "type_".to_string(),
                Some(name) => name.to_string(),
                None => format!("value{}", index + 1),
            })
            .collect()
    }

    /// Runs a block symbolically, and adds the result to `effect`.
    pub fn translate_block(
        &mut self,
        block: &[Statement],
        context: BlockContext<'_>,
        effect: &mut SymbolicEffect,
    ) {
        for Statement { does, label, .. } in block {
            let mut labels = context.labels.to_vec();
            labels.extend(label.filter(|label| !labels.contains(label)));
            let context = BlockContext {
                labels: &labels,
                ..context
            };

            match does {
                Instruction::Set(register, value) => {
                    let value = self.translate_expr(value, &mut effect.scope);
                    effect.scope.registers[usize::from(register.0)] = value;
                    effect.record_assignment(*register, &labels);
                }
                Instruction::Send(message, carried, to, _) => {
                    self.translate_send(*message, carried, to, context, effect);
                }

                Instruction::If(condition, then, otherwise) => {
                    self.translate_if(condition, then, otherwise, context, effect);
                }
                Instruction::For(_, name, domain, block) => {
                    self.translate_for_loop(name, domain, block, context, effect);
                }
                // There is no time in the module, so there is nothing to reset.
                Instruction::Reset(_) | Instruction::Say(_) => {}
            }
        }
    }

    /// Adds the effect of a loop. Each iteration changes its member's entry in a table or adds to a
    /// set, and none reads what another has changed. So in the end, each entry holds what its own
    /// iteration has put there.
    fn translate_for_loop(
        &mut self,
        name: &String,
        domain: &Expr,
        block: &[Statement],
        context: BlockContext<'_>,
        effect: &mut SymbolicEffect,
    ) {
        // Run the body once, for a symbolic member.
        let changed = self.bind_long_registers_with_let(&[block], &mut effect.scope);
        let (bound, set) =
            self.enter_quantifier(std::slice::from_ref(name), domain, &mut effect.scope);
        let before = effect.scope.registers.clone();
        let n_sends = effect.sends.len();
        self.translate_block(block, context, effect);
        self.leave_quantifier(1, &mut effect.scope);

        // Inner loops have added themselves already, so this one goes in front.
        let bound = &bound[0];
        for sending in &mut effect.sends[n_sends..] {
            sending.loops.insert(0, (bound.clone(), set.clone()));
        }

        // Combine the iterations: a set is the union of their results, and a table takes each entry
        // from the iteration for that actor.
        for index in changed {
            let before = &before[index];
            let after = effect.scope.registers[index].clone();
            let text = match effect.scope.kinds.registers[index] {
                ValueKind::Set => {
                    let before = before.parenthesize_for(Precedence::Union);
                    let union = format!("UNION {{{} : {bound} \\in {set}}}", after.text);
                    Term::new(format!("{before} \\cup {union}"), Precedence::Union)
                }

                _ => {
                    let a = after.parenthesize_for(Precedence::Atom);
                    let b = before.parenthesize_for(Precedence::Atom);
                    let is_visited = format!("{bound} \\in {set}");
                    let entry = format!("IF {is_visited} THEN {a}[{bound}] ELSE {b}[{bound}]");
                    Term::atom(format!("[{bound} \\in DOMAIN {b} |-> {entry}]"))
                }
            };

            effect.scope.registers[index] = text;
        }
    }

    /// Binds the values of the registers that these blocks change with `LET`, if they are long:
    /// they are repeated, and would grow each time. Returns the indices of all changed registers.
    fn bind_long_registers_with_let(
        &self,
        blocks: &[&[Statement]],
        scope: &mut TermScope,
    ) -> BTreeSet<usize> {
        let mut changed = BTreeSet::new();
        for block in blocks {
            visit::walk_statements(block, &mut |statement| {
                if let Instruction::Set(register, _) = statement.does {
                    changed.insert(usize::from(register.0));
                }
            });
        }

        for index in &changed {
            if scope.registers[*index].text.len() > INLINE_LENGTH_MAX {
                let name = scope.register_names[*index].clone();
                let current = scope.registers[*index].clone();
                scope.registers[*index] = self.bind_with_let(&name, &current, scope);
            }
        }
        changed
    }

    /// Adds the effect of an `if`.
    fn translate_if(
        &mut self,
        condition: &Expr,
        then: &[Statement],
        otherwise: &[Statement],
        context: BlockContext<'_>,
        effect: &mut SymbolicEffect,
    ) {
        let mut condition = self.translate_expr(condition, &mut effect.scope);
        // The condition is repeated for each change, so it gets a name if there are several.
        if count_assignments_and_sends(then) + count_assignments_and_sends(otherwise) > 1 {
            condition = self.bind_with_let("holds", &condition, &mut effect.scope);
        }
        self.bind_long_registers_with_let(&[then, otherwise], &mut effect.scope);

        // Both branches start from the same registers. Their sends need no merging, because each
        // carries its own conditions.
        let before = effect.scope.registers.clone();

        let mut run = |block, condition: String, effect: &mut SymbolicEffect| {
            let when = &[context.conditions, &[condition]].concat();
            self.translate_block(
                block,
                BlockContext {
                    conditions: when,
                    ..context
                },
                effect,
            );
        };
        run(then, condition.parenthesize_for(Precedence::Not), effect);
        let then_value = std::mem::replace(&mut effect.scope.registers, before);
        run(otherwise, negate_term(&condition), effect);

        // Only the registers in which the branches differ need an `IF`.
        for (merged, then_value) in effect.scope.registers.iter_mut().zip(then_value) {
            if *merged != then_value {
                let a = then_value.parenthesize_for(Precedence::Or);
                let b = merged.parenthesize_for(Precedence::Or);
                let text = format!("IF {} THEN {a} ELSE {b}", condition.text);
                *merged = Term::new(text, Precedence::Lowest);
            }
        }
    }

    fn translate_send(
        &mut self,
        message: MessageId,
        arguments: &[Expr],
        to: &Expr,
        context: BlockContext<'_>,
        effect: &mut SymbolicEffect,
    ) {
        let scope = &mut effect.scope;
        let mut carries = Vec::new();

        for value in arguments {
            carries.push(self.translate_expr(value, scope).text);
        }

        let receivers = match expr_kind(to, &scope.kinds) {
            ValueKind::Set => Receivers::All(self.translate_expr(to, scope).text),
            _ => Receivers::One(self.translate_non_none_actor(to, scope)),
        };

        effect.sends.push(SymbolicSend {
            message,
            carries,
            receivers,
            conditions: context.conditions.to_vec(),
            labels: context.labels.to_vec(),
            loops: Vec::new(),
        });
    }
}

impl SymbolicEffect {
    fn record_assignment(&mut self, register: RegisterId, labels: &[LabelId]) {
        if !self.assigned.contains(&register) {
            self.assigned.push(register);
        }

        for label in labels {
            if !self.labels.contains(&(register, *label)) {
                self.labels.push((register, *label));
            }
        }
    }
}

/// Counts the statements of a block that change a register or send a message.
fn count_assignments_and_sends(block: &[Statement]) -> usize {
    let mut count = 0;
    visit::walk_statements(block, &mut |statement| {
        let is_change = matches!(statement.does, Instruction::Set(..) | Instruction::Send(..));
        count += usize::from(is_change);
    });
    count
}
