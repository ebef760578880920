//! Traverses a program: the rules for a message, the statements of a block, and subexpressions.

use crate::ast::{Operator, Quantifier};
use crate::builtin::{Fails, HiddenInput};
use crate::program::{
    BinaryFunction, Claim, Expr, Instruction, MessageId, Program, RegisterId, Role, RoleId, Rule,
    Statement, Trigger,
};

/// Visits every statement of a block, including those below an `if` or a `for`.
pub fn walk_statements<'p>(block: &'p [Statement], visit: &mut dyn FnMut(&'p Statement)) {
    for statement in block {
        visit(statement);

        match &statement.does {
            Instruction::If(_, then, otherwise) => {
                walk_statements(then, visit);
                walk_statements(otherwise, visit);
            }
            Instruction::For(.., block) => walk_statements(block, visit),
            _ => {}
        }
    }
}

/// Returns whether a block contains a `say` statement.
pub fn contains_say(block: &[Statement]) -> bool {
    let mut found = false;
    walk_statements(block, &mut |statement| {
        found |= matches!(statement.does, Instruction::Say(_));
    });
    found
}

/// Visits every `send` of a block: the message, the values that it carries, and its receivers.
pub fn walk_sends<'p>(
    block: &'p [Statement],
    visit: &mut dyn FnMut(MessageId, &'p [Expr], &'p Expr),
) {
    walk_statements(block, &mut |statement| {
        if let Instruction::Send(message, carried, to, _) = &statement.does {
            visit(*message, carried, to);
        }
    });
}

/// Visits an expression and then all its subexpressions.
pub fn walk_expressions<'p>(expr: &'p Expr, visit: &mut dyn FnMut(&'p Expr)) {
    visit(expr);
    for inner in child_expressions(expr) {
        walk_expressions(inner, visit);
    }
}

/// Returns the message types that a condition asks about with `under way`, as a bit set.
pub fn queried_in_flight_message_mask(condition: &Expr) -> u64 {
    let mut mask = 0;
    walk_expressions(condition, &mut |expr| {
        if let Expr::UnderWay(message) = expr {
            mask |= 1 << message.0;
        }
    });
    mask
}

/// The body of the next two functions, which differ only in their kind of reference.
macro_rules! children {
    ($expr:ident) => {
        match $expr {
            Expr::Function(_, a)
            | Expr::Not(a)
            | Expr::Negative(a)
            | Expr::Actor(_, a)
            | Expr::Field(a, ..)
            | Expr::RegisterOf(a, ..)
            | Expr::Carried(a, ..)
            | Expr::Table(_, a) => vec![a],
            Expr::BinaryFunction(_, a, b) | Expr::Binary(_, a, b) => vec![a, b],
            Expr::Conditional(a, b, c) | Expr::Put(a, b, c) => vec![a, b, c],
            Expr::Each(_, _, _, domain, body) => vec![domain, body],
            Expr::Record(_, values) => values.into_iter().collect(),
            Expr::Value(_)
            | Expr::Register(_)
            | Expr::Local(_)
            | Expr::Me
            | Expr::Everyone(_)
            | Expr::UnderWay(_)
            | Expr::Limit(_) => Vec::new(),
        }
    };
}

/// Returns the direct subexpressions of an expression.
pub fn child_expressions(expr: &Expr) -> Vec<&Expr> {
    children!(expr)
}

/// Like [`child_expressions`], to change them.
pub fn child_expressions_mut(expr: &mut Expr) -> Vec<&mut Expr> {
    children!(expr)
}

/// Returns the expressions that decide what a statement does. Sentences and labels change no state,
/// so they are left out.
pub fn statement_operands(statement: &Statement) -> Vec<&Expr> {
    match &statement.does {
        Instruction::Set(_, value)
        | Instruction::If(value, ..)
        | Instruction::For(_, _, value, _) => vec![value],
        Instruction::Send(_, carried, to, _) => carried.iter().chain([to]).collect(),
        Instruction::Reset(_) | Instruction::Say(_) => Vec::new(),
    }
}

impl Expr {
    /// Returns whether this is a range of numbers, `1 to 3`.
    pub fn is_range(&self) -> bool {
        matches!(self, Expr::BinaryFunction(BinaryFunction::Range, ..))
    }

    /// Returns the input that the function that it calls has besides its arguments.
    fn implicit_function_input(&self) -> HiddenInput {
        match self {
            Expr::Function(function, _) => function.properties().reads,
            Expr::BinaryFunction(function, ..) => function.properties().reads,
            _ => HiddenInput::Nothing,
        }
    }

    /// Returns whether it calls a function that asks which actors are up, as `alive` does.
    pub fn queries_alive_status(&self) -> bool {
        self.implicit_function_input() == HiddenInput::Crashes
    }

    /// Returns whether it calls a function that depends on the numbers of actors, as `next` does.
    pub fn reads_actor_numbers(&self) -> bool {
        self.implicit_function_input() == HiddenInput::ActorNumbers
    }

    /// Returns the role of all members of this set, if the syntax alone determines it.
    pub fn role_of_members(&self) -> Option<RoleId> {
        match self {
            Expr::Everyone(role) => Some(*role),
            Expr::BinaryFunction(BinaryFunction::Except | BinaryFunction::Minus, set, _)
            | Expr::Each(Quantifier::Filter, _, _, set, _) => set.role_of_members(),
            _ => None,
        }
    }

    /// Returns whether it evaluates without error for any contents of registers and messages. Sets
    /// and lists are never `none`, so they can always be counted; everything else may be.
    pub fn is_infallible(&self) -> bool {
        match self {
            // Reading stored values cannot fail.
            Expr::Value(_)
            | Expr::Register(_)
            | Expr::Local(_)
            | Expr::Me
            | Expr::Everyone(_)
            | Expr::UnderWay(_)
            | Expr::Limit(_) => true,
            Expr::Function(function, a) => is_call_infallible(function.properties().fails, &[a]),
            Expr::BinaryFunction(function, a, b) => {
                is_call_infallible(function.properties().fails, &[a, b])
            }
            Expr::Not(inner) => inner.is_infallible(),
            Expr::Binary(
                Operator::Equal | Operator::Unequal | Operator::And | Operator::Or,
                a,
                b,
            ) => a.is_infallible() && b.is_infallible(),
            Expr::Record(_, values) => values.iter().all(Expr::is_infallible),
            Expr::Field(inner, ..) | Expr::Carried(inner, ..) => inner.is_infallible(),

            // Numbers may be too large, an actor may be `none`, and so on.
            Expr::Conditional(..)
            | Expr::Put(..)
            | Expr::Table(..)
            | Expr::Actor(..)
            | Expr::Negative(_)
            | Expr::Binary(..)
            | Expr::RegisterOf(..)
            | Expr::Each(..) => false,
        }
    }
}

/// Returns whether a call with these arguments can never cause a runtime error.
fn is_call_infallible(fails: Fails, arguments: &[&Expr]) -> bool {
    arguments.iter().all(|argument| match fails {
        Fails::Never => argument.is_infallible(),
        Fails::WithoutActor => matches!(argument, Expr::Me),
        Fails::Sometimes => false,
    })
}

impl Program {
    /// Returns the message types that claims ask about with `under way`, as a bit set.
    pub fn queried_in_flight_message_mask(&self) -> u64 {
        let conditions = self
            .claims_evaluated_in_search()
            .flat_map(Claim::conditions);
        conditions.fold(0, |all, condition| {
            all | queried_in_flight_message_mask(&condition.body)
        })
    }

    /// Returns the message types whose every arrival is a step, even without an effect, as a bit
    /// set: those that a claim asks about or, where channels lose nothing, all. Their losses are
    /// steps, too. Any other message that has no effect may as well stay in flight for ever, like a
    /// lost one.
    pub fn arrival_is_step_message_mask(&self) -> u64 {
        if self.loses_nothing {
            !0
        } else {
            self.queried_in_flight_message_mask()
        }
    }
}

impl Rule {
    /// Returns whether it is a rule for this message.
    #[inline]
    pub fn handles_message(&self, message_id: MessageId) -> bool {
        matches!(self.trigger, Trigger::Message { message, .. } if message == message_id)
    }

    /// Returns its name, if it is an action.
    pub fn action_name(&self) -> Option<&str> {
        if let Trigger::Action { name, .. } = &self.trigger {
            Some(name)
        } else {
            None
        }
    }

    /// Returns the set or list from which the parameter of an action is chosen, if it has one.
    pub fn parameter_domain(&self) -> Option<&Expr> {
        if let Trigger::Action { choices, .. } = &self.trigger {
            choices.as_ref()
        } else {
            None
        }
    }

    /// Returns the register whose initial value it chooses, if that is all it does.
    #[inline]
    pub fn register_chosen_at_start(&self) -> Option<RegisterId> {
        if let Trigger::Action { begins, .. } = &self.trigger {
            *begins
        } else {
            None
        }
    }

    /// Returns whether it is a strongly fair action, which happens in the end even if it is enabled
    /// only intermittently.
    pub fn is_strongly_fair(&self) -> bool {
        matches!(self.trigger, Trigger::Action { fairly: true, .. })
    }

    /// Returns whether its message waits until the receiver acts.
    pub fn is_queued(&self) -> bool {
        matches!(self.trigger, Trigger::Message { queued: true, .. })
    }
}

impl Role {
    /// Returns the rules for a message, in the order in which they are tried.
    pub fn rules_for_message(&self, message: MessageId) -> impl Iterator<Item = &Rule> {
        self.rules
            .iter()
            .filter(move |rule| rule.handles_message(message))
    }
}
