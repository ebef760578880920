//! Finds dead messages: those that can no longer have an effect, because every rule for them
//! requires something that can never be true again.
//!
//! The [crate documentation](crate) explains why removing them is sound. That a register never
//! decreases is not taken on trust: the same search checks it on every step. A message whose
//! arrival may cause a runtime error (the first of an empty list, a division by zero) is not dead,
//! because that error must be found.

use crate::local_state::InFlight;
use crate::row::RowLayout;
use crate::transitions::{CacheMiss, FlightId, LocalId, TransitionTable};
use protocol::ast::Operator;
use protocol::claim::Never;
use protocol::evaluate::Message;
use protocol::program::{
    Expr, Instruction, Program, RegisterId, RoleId, Rule, Statement, TextPart,
};
use protocol::value::{ActorId, Value};
use protocol::visit;

/// The effect that a message can still have on an actor with given registers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relevance {
    /// Perhaps some effect.
    Live,
    /// No effect, now or ever.
    Dead,
    /// It can only cause replies to its sender, so it is dead if they are.
    RepliesOnly,
}

/// Caches which messages are dead, by message and local state.
#[derive(Default)]
pub struct DeadMessageCache {
    relevance: Vec<Vec<Option<Relevance>>>,
    dead_replies: Vec<Vec<Option<bool>>>,
    bytes: usize,
}

impl DeadMessageCache {
    /// The approximate size in bytes.
    pub fn memory_bytes(&self) -> usize {
        self.bytes
    }

    /// Removes the dead messages to or from `actor` from a row.
    #[inline]
    pub fn remove_dead_messages(
        &self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &mut [u64],
        actor: usize,
    ) -> Result<(), CacheMiss> {
        for word in 0..layout.width - layout.local_words {
            let mut rest =
                row[layout.local_words + word] & table.messages().involving(actor).word(word);
            while rest != 0 {
                let message = FlightId::from_lowest_bit(word, rest);
                // Clears the lowest set bit, which was this message.
                rest &= rest - 1;
                if self.is_message_dead(table, layout, row, message)? {
                    layout.remove_message(row, message);
                }
            }
        }
        Ok(())
    }

    #[inline]
    fn is_message_dead(
        &self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
        message: FlightId,
    ) -> Result<bool, CacheMiss> {
        let local = layout.local_state_id(row, table.messages().receiver(message));
        match lookup_by_message_and_state(&self.relevance, message, local).ok_or(
            CacheMiss::MessageRelevance {
                message,
                state: local,
            },
        )? {
            Relevance::Live => Ok(false),
            Relevance::Dead => Ok(true),
            Relevance::RepliesOnly => {
                let sender = usize::from(table.messages()[message].from.0);
                let local = layout.local_state_id(row, sender);
                lookup_by_message_and_state(&self.dead_replies, message, local).ok_or(
                    CacheMiss::DeadReplies {
                        message,
                        state: local,
                    },
                )
            }
        }
    }

    /// Computes the missing relevance of a message, or whether its replies are dead.
    pub fn resolve_miss(&mut self, miss: CacheMiss, table: &TransitionTable<'_>) {
        let actor = |actor: ActorId, local| {
            let role = table.role(usize::from(actor.0));
            Receiver {
                program: table.program(),
                role,
                registers: &table.local_states(role)[local].registers,
            }
        };

        match miss {
            CacheMiss::MessageRelevance {
                message: number,
                state: local,
            } => {
                let InFlight { to, message, .. } = &table.messages()[number];
                // Even a message without effect matters if a claim asks whether it is in flight.
                let relevance = if table.claim_inputs().observes(message.name) {
                    Relevance::Live
                } else {
                    actor(*to, local).message_relevance(message, table)
                };
                self.bytes +=
                    store_and_count_added_bytes(&mut self.relevance, number, local, relevance);
            }

            CacheMiss::DeadReplies {
                message: number,
                state: local,
            } => {
                let sent = &table.messages()[number];
                let role = table.role(usize::from(sent.to.0));
                let are_dead = actor(sent.from, local).ignores_all_replies_to(role, &sent.message);
                self.bytes +=
                    store_and_count_added_bytes(&mut self.dead_replies, number, local, are_dead);
            }
            _ => unreachable!("others fill other misses"),
        }
    }
}

#[inline]
fn lookup_by_message_and_state<T: Copy>(
    cells: &[Vec<Option<T>>],
    message: FlightId,
    local_state: LocalId,
) -> Option<T> {
    *cells.get(message.index())?.get(local_state.index())?
}

/// Stores a value, and returns how many more bytes that takes.
fn store_and_count_added_bytes<T: Copy>(
    cells: &mut Vec<Vec<Option<T>>>,
    message: FlightId,
    local: LocalId,
    value: T,
) -> usize {
    let n_rows = cells.len();
    let row = message.index();
    cells.resize(n_rows.max(row + 1), Vec::new());

    let n_locals = cells[row].len();
    let local = local.index();
    cells[row].resize(n_locals.max(local + 1), None);
    cells[row][local] = Some(value);

    (cells.len() - n_rows) * size_of::<Vec<Option<T>>>()
        + (cells[row].len() - n_locals) * size_of::<Option<T>>()
}

/// An actor that a message reaches, with its current registers.
struct Receiver<'a> {
    program: &'a Program,
    role: RoleId,
    registers: &'a [Value],
}

/// Whether the guards of a rule can still hold, now or ever.
enum GuardStatus {
    /// One of them may cause a runtime error before it is clear that another fails.
    MayError,
    /// One of them can never hold again.
    NeverAgain,
    /// They may hold.
    MayHold,
}

impl Receiver<'_> {
    /// Returns the effect that `message` can still have.
    fn message_relevance(&self, message: &Message, table: &TransitionTable<'_>) -> Relevance {
        let mut relevance = Relevance::Dead;
        for rule in self.program.roles[self.role].rules_for_message(message.name) {
            match self.guard_status(rule, &message.carries) {
                GuardStatus::MayError => return Relevance::Live,
                GuardStatus::NeverAgain => continue,
                GuardStatus::MayHold if is_block_without_effect(&rule.body) => continue,
                GuardStatus::MayHold => {}
            }

            // A reply that a claim observes is never dead.
            let mut is_observed = false;
            visit::walk_sends(&rule.body, &mut |name, _, _| {
                is_observed |= table.claim_inputs().observes(name);
            });
            if is_observed || !only_replies_to_sender(&rule.body, message.carries.len()) {
                return Relevance::Live;
            }
            relevance = Relevance::RepliesOnly;
        }
        relevance
    }

    /// Whether every reply to `message` by an actor of `role` is dead when it reaches this actor.
    fn ignores_all_replies_to(&self, replier_role: RoleId, message: &Message) -> bool {
        let mut dead = true;
        for rule in self.program.roles[replier_role].rules_for_message(message.name) {
            visit::walk_sends(&rule.body, &mut |name, carried, _| {
                // Only the values that a reply copies from the message are known. The others become
                // `none`, which never rules out a guard.
                let copied = carried.iter().map(|value| match value {
                    Expr::Local(index) => message.carries.get(usize::from(*index)).cloned(),
                    _ => None,
                });
                let carries: Vec<Value> = copied.map(|copy| copy.unwrap_or(Value::None)).collect();

                let mut rules = self.program.roles[self.role].rules_for_message(name);
                dead &= rules.all(|rule| match self.guard_status(rule, &carries) {
                    GuardStatus::MayError => false,
                    GuardStatus::NeverAgain => true,
                    GuardStatus::MayHold => is_block_without_effect(&rule.body),
                });
            });
        }
        dead
    }

    fn guard_status(&self, rule: &Rule, message_arguments: &[Value]) -> GuardStatus {
        // Guards are evaluated in order, so an error in an earlier one counts even if a later one
        // is false forever.
        for guard in &rule.guards {
            if self.is_false_forever(&guard.condition, message_arguments) {
                return GuardStatus::NeverAgain;
            }
            if !guard.condition.is_infallible() {
                return GuardStatus::MayError;
            }
        }
        GuardStatus::MayHold
    }

    /// Whether a condition is false forever, and can always be evaluated.
    fn is_false_forever(&self, expr: &Expr, message_arguments: &[Value]) -> bool {
        let Expr::Binary(operator, a, b) = expr else {
            return false;
        };
        if *operator == Operator::And {
            // The second condition is evaluated only if the first one holds.
            return self.is_false_forever(a, message_arguments)
                || (a.is_infallible() && self.is_false_forever(b, message_arguments));
        }

        // Normalize comparisons to `carried operator register`.
        let (operator, local, register) = match (&**a, &**b) {
            (Expr::Local(local), Expr::Register(register)) => (*operator, *local, *register),
            (Expr::Register(register), Expr::Local(local)) => {
                (mirror_comparison(*operator), *local, *register)
            }
            (Expr::Register(register), Expr::Value(Value::None)) => {
                // A register that is set and never changes cannot be `none` again.
                return *operator == Operator::Equal
                    && self.has_step_invariant(Never::Changes, *register)
                    && self.registers[*register] != Value::None;
            }
            _ => return false,
        };

        let carried = message_arguments.get(usize::from(local));
        let (Some(Value::Number(carried)), Value::Number(current)) =
            (carried, &self.registers[register])
        else {
            return false;
        };

        // A register that never decreases cannot come back down to a number that it has passed.
        let is_stale = match operator {
            Operator::Equal | Operator::GreaterOrEqual => carried < current,
            Operator::Greater => carried <= current,
            _ => false,
        };
        is_stale && self.has_step_invariant(Never::Decreases, register)
    }

    /// Whether the protocol declares this step invariant for a register of the actor.
    fn has_step_invariant(&self, never: Never, register: RegisterId) -> bool {
        let target = Some((self.role, register));
        self.program
            .claims
            .iter()
            .any(|claim| claim.forbidden_change() == Some(never) && claim.register == target)
    }
}

/// Whether a block only says something, and cannot cause a runtime error.
fn is_block_without_effect(block: &[Statement]) -> bool {
    block.iter().all(|statement| match &statement.does {
        Instruction::Say(parts) => parts.iter().all(is_infallible_text),
        Instruction::If(condition, then, other) => {
            condition.is_infallible()
                && is_block_without_effect(then)
                && is_block_without_effect(other)
        }
        _ => false,
    })
}

/// Whether a block only says something and replies to the sender, who is in the local
/// `sender_local`. (The locals of a rule are the carried values, followed by the sender.)
fn only_replies_to_sender(block: &[Statement], sender_local: usize) -> bool {
    block.iter().all(|statement| match &statement.does {
        Instruction::Say(parts) => parts.iter().all(is_infallible_text),
        Instruction::Send(_, carried, Expr::Local(to), _) => {
            usize::from(*to) == sender_local && carried.iter().all(Expr::is_infallible)
        }
        _ => false,
    })
}

fn is_infallible_text(part: &TextPart) -> bool {
    match part {
        TextPart::Words(_) => true,
        TextPart::Value(expr) => expr.is_infallible(),
    }
}

/// Returns the comparison that gives the same result with its operands swapped.
fn mirror_comparison(operator: Operator) -> Operator {
    match operator {
        Operator::Less => Operator::Greater,
        Operator::LessOrEqual => Operator::GreaterOrEqual,
        Operator::Greater => Operator::Less,
        Operator::GreaterOrEqual => Operator::LessOrEqual,
        other => other,
    }
}
