//! Finds dead messages: those that can no longer have an effect, because every rule for them
//! requires something that can never be true again.
//!
//! The [crate documentation](crate) explains why removing them is sound. That a register never
//! decreases is not taken on trust: the same search checks it on every step. A message whose
//! arrival may cause a runtime error (the first of an empty list, a division by zero) is not dead,
//! because that error must be found.

use crate::local::InFlight;
use crate::row::Layout;
use crate::transitions::{Miss, Transitions};
use protocol::claim::Never;
use protocol::evaluate::Message;
use protocol::program::{
    Expr, Instruction, Program, RegisterId, RoleId, Rule, Statement, TextPart,
};
use protocol::tree::Operator;
use protocol::value::{ActorId, Value};
use protocol::visit;

/// The effect that a message can still have on an actor with given registers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Use {
    /// Perhaps some effect.
    Alive,
    /// No effect, now or ever.
    Dead,
    /// It can only cause replies to its sender, so it is dead if they are.
    Answers,
}

/// Caches which messages are dead, by message and local state.
#[derive(Default)]
pub struct Dead {
    uses: Vec<Vec<Option<Use>>>,
    answers: Vec<Vec<Option<bool>>>,
    bytes: usize,
}

impl Dead {
    /// The approximate size in bytes.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// Removes the dead messages to or from `actor` from a row.
    #[inline]
    pub fn sweep(
        &self,
        table: &Transitions<'_>,
        layout: Layout,
        row: &mut [u64],
        actor: usize,
    ) -> Result<(), Miss> {
        for word in 0..layout.width - layout.locals {
            let mut rest = row[layout.locals + word] & table.messages_of(actor, word);
            while rest != 0 {
                let message = word as u32 * 64 + rest.trailing_zeros();
                rest &= rest - 1;
                if self.is_dead(table, layout, row, message)? {
                    layout.remove(row, message);
                }
            }
        }
        Ok(())
    }

    #[inline]
    fn is_dead(
        &self,
        table: &Transitions<'_>,
        layout: Layout,
        row: &[u64],
        message: u32,
    ) -> Result<bool, Miss> {
        let local = layout.local(row, table.receiver(message));
        match known(&self.uses, message, local).ok_or(Miss::Use(message, local))? {
            Use::Alive => Ok(false),
            Use::Dead => Ok(true),
            Use::Answers => {
                let sender = usize::from(table.message(message).from.0);
                let local = layout.local(row, sender);
                known(&self.answers, message, local).ok_or(Miss::Answers(message, local))
            }
        }
    }

    /// Computes the missing relevance of a message, or whether its replies are dead.
    pub fn fill(&mut self, miss: Miss, table: &Transitions<'_>) {
        let actor = |actor: ActorId, local| {
            let role = table.role(usize::from(actor.0));
            Receiver {
                program: table.program(),
                role,
                registers: table.registers(role, local),
            }
        };

        match miss {
            Miss::Use(number, local) => {
                let InFlight { to, message, .. } = table.message(number);
                let relevance = if table.is_asked(message.name) {
                    Use::Alive
                } else {
                    actor(*to, local).use_of(message, table)
                };
                self.bytes += put(&mut self.uses, number, local, relevance);
            }

            Miss::Answers(number, local) => {
                let sent = table.message(number);
                let role = table.role(usize::from(sent.to.0));
                let are_dead = actor(sent.from, local).ignores_answers(role, &sent.message);
                self.bytes += put(&mut self.answers, number, local, are_dead);
            }
            _ => unreachable!("others fill other misses"),
        }
    }
}

#[inline]
fn known<T: Copy>(cells: &[Vec<Option<T>>], message: u32, local: u16) -> Option<T> {
    *cells.get(message as usize)?.get(usize::from(local))?
}

/// Stores a value, and returns how many more bytes that takes.
fn put<T: Copy>(cells: &mut Vec<Vec<Option<T>>>, message: u32, local: u16, value: T) -> usize {
    let n_rows = cells.len();
    let row = message as usize;
    cells.resize(n_rows.max(row + 1), Vec::new());

    let n_locals = cells[row].len();
    let local = usize::from(local);
    cells[row].resize(n_locals.max(local + 1), None);
    cells[row][local] = Some(value);

    (cells.len() - n_rows) * size_of::<Vec<Option<T>>>()
        + (cells[row].len() - n_locals) * size_of::<Option<T>>()
}

/// An actor that a message reaches, with its current registers.
struct Receiver<'a> {
    program: &'a Program,
    role: usize,
    registers: &'a [Value],
}

/// Whether the guards of a rule can still hold, now or ever.
enum Guards {
    /// One of them may cause a runtime error before it is clear that another fails.
    MayFail,
    /// One of them can never hold again.
    Over,
    /// They may hold.
    Open,
}

impl Receiver<'_> {
    /// Returns the effect that `message` can still have.
    fn use_of(&self, message: &Message, table: &Transitions<'_>) -> Use {
        let mut relevance = Use::Dead;
        for rule in self.program.roles[self.role].rules_for(message.name) {
            match self.guards(rule, &message.carries) {
                Guards::MayFail => return Use::Alive,
                Guards::Over => continue,
                Guards::Open if is_idle(&rule.body) => continue,
                Guards::Open => {}
            }

            // A reply that a claim observes is never dead.
            let mut is_observed = false;
            visit::sends(&rule.body, &mut |name, _, _| {
                is_observed |= table.is_asked(name);
            });
            if is_observed || !answers_only(&rule.body, message.carries.len()) {
                return Use::Alive;
            }
            relevance = Use::Answers;
        }
        relevance
    }

    /// Whether every reply to `message` by an actor of `role` is dead when it reaches this actor.
    fn ignores_answers(&self, role: usize, message: &Message) -> bool {
        let mut dead = true;
        for rule in self.program.roles[role].rules_for(message.name) {
            visit::sends(&rule.body, &mut |name, carried, _| {
                // Only the values that a reply copies from the message are known. The others become
                // `none`, which never rules out a guard.
                let copied = carried.iter().map(|value| match value {
                    Expr::Local(index) => message.carries.get(usize::from(*index)).cloned(),
                    _ => None,
                });
                let carries: Vec<Value> = copied.map(|copy| copy.unwrap_or(Value::None)).collect();

                let mut rules = self.program.roles[self.role].rules_for(name);
                dead &= rules.all(|rule| match self.guards(rule, &carries) {
                    Guards::MayFail => false,
                    Guards::Over => true,
                    Guards::Open => is_idle(&rule.body),
                });
            });
        }
        dead
    }

    fn guards(&self, rule: &Rule, carries: &[Value]) -> Guards {
        for guard in &rule.guards {
            if self.is_over(&guard.condition, carries) {
                return Guards::Over;
            }
            if !guard.condition.always_has_a_value() {
                return Guards::MayFail;
            }
        }
        Guards::Open
    }

    /// Whether a condition is false forever, and can always be evaluated.
    fn is_over(&self, expr: &Expr, carries: &[Value]) -> bool {
        let Expr::Binary(operator, a, b) = expr else {
            return false;
        };
        if *operator == Operator::And {
            // The second condition is evaluated only if the first one holds.
            return self.is_over(a, carries)
                || (a.always_has_a_value() && self.is_over(b, carries));
        }

        // Normalize comparisons to `carried operator register`.
        let (operator, local, register) = match (&**a, &**b) {
            (Expr::Local(local), Expr::Register(register)) => (*operator, *local, *register),
            (Expr::Register(register), Expr::Local(local)) => {
                (turned(*operator), *local, *register)
            }
            (Expr::Register(register), Expr::Value(Value::None)) => {
                return *operator == Operator::Equal
                    && self.is_declared(Never::Changes, *register)
                    && self.registers[*register] != Value::None;
            }
            _ => return false,
        };

        let carried = carries.get(usize::from(local));
        let (Some(Value::Number(carried)), Value::Number(current)) =
            (carried, &self.registers[register])
        else {
            return false;
        };

        let is_stale = match operator {
            Operator::Equal | Operator::GreaterOrEqual => carried < current,
            Operator::Greater => carried <= current,
            _ => false,
        };
        is_stale && self.is_declared(Never::Decreases, register)
    }

    /// Whether the protocol declares this step invariant for a register of the actor.
    fn is_declared(&self, never: Never, register: RegisterId) -> bool {
        let target = u8::try_from(self.role)
            .ok()
            .map(|role| (RoleId(role), register));
        self.program
            .claims
            .iter()
            .any(|claim| claim.never() == Some(never) && claim.register == target)
    }
}

/// Whether a block only says something, and cannot cause a runtime error.
fn is_idle(block: &[Statement]) -> bool {
    block.iter().all(|statement| match &statement.does {
        Instruction::Say(parts) => parts.iter().all(is_said_safely),
        Instruction::If(condition, then, other) => {
            condition.always_has_a_value() && is_idle(then) && is_idle(other)
        }
        _ => false,
    })
}

/// Whether a block only says something and replies to the sender, who is in the local
/// `sender_local`. (The locals of a rule are the carried values, followed by the sender.)
fn answers_only(block: &[Statement], sender_local: usize) -> bool {
    block.iter().all(|statement| match &statement.does {
        Instruction::Say(parts) => parts.iter().all(is_said_safely),
        Instruction::Send(_, carried, Expr::Local(to), _) => {
            usize::from(*to) == sender_local && carried.iter().all(Expr::always_has_a_value)
        }
        _ => false,
    })
}

fn is_said_safely(part: &TextPart) -> bool {
    match part {
        TextPart::Words(_) => true,
        TextPart::Value(expr) => expr.always_has_a_value(),
    }
}

/// Returns the comparison that gives the same result with its operands swapped.
fn turned(operator: Operator) -> Operator {
    match operator {
        Operator::Less => Operator::Greater,
        Operator::LessOrEqual => Operator::GreaterOrEqual,
        Operator::Greater => Operator::Less,
        Operator::GreaterOrEqual => Operator::LessOrEqual,
        other => other,
    }
}
