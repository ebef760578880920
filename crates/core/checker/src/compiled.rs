//! Compiles a claim to an expression on plain integers, which is many times faster to evaluate.
//!
//! Claims that look into lists are not compiled. [`simulation::claims::condition_holds`] defines
//! what a claim means.

use protocol::ast::{Operator, Quantifier};
use protocol::cluster::Cluster;
use protocol::program::{BinaryFunction, Expr, Function};
use protocol::value::{ActorId, Value};
use std::ops::Range;

/// A value as an integer: types never mix, so numbers, words, actors and sets can share it.
pub type Word = i64;

/// Encodes `none`. Numbers have 32 bits, so no number has this value.
const NONE: Word = Word::MIN;
/// Stands for a list, a record or a table, which have no integer form.
const NO_INTEGER_FORM: Word = Word::MIN + 1;

/// Encodes a value as an integer.
pub fn encode_value_as_word(value: &Value) -> Word {
    match value {
        Value::None => NONE,
        Value::Number(number) => Word::from(*number),
        Value::Word(word) => Word::from(*word),
        Value::Actor(actor) => Word::from(actor.0),
        Value::Set(set) => set.cast_signed(),
        Value::Truth(truth) => Word::from(*truth),
        Value::List(_) | Value::Record(_) | Value::Table(..) => NO_INTEGER_FORM,
    }
}

/// A value that can be read directly.
#[derive(Clone, Copy, Debug)]
pub enum Operand {
    /// A constant.
    Value(Word),
    /// A quantified actor.
    Local(u8),
    /// A register of a quantified actor.
    Field(u8, u8),
}

/// An expression of a claim, on integers.
#[derive(Clone, Debug)]
pub enum CompiledExpr {
    /// A value that can be read directly.
    Operand(Operand),
    /// A function of one value.
    Call(Function, Box<CompiledExpr>),
    /// Logical negation.
    Not(Box<CompiledExpr>),
    /// Arithmetic negation.
    Negative(Box<CompiledExpr>),
    /// The larger of two values.
    Max(Box<CompiledExpr>, Box<CompiledExpr>),
    /// A binary operation.
    Binary(Operator, Box<CompiledExpr>, Box<CompiledExpr>),
    /// A register of an actor that is not quantified itself, such as a neighbour: the actor, its
    /// role, and the register.
    RegisterOf(Box<CompiledExpr>, u8, u8),
    /// A binary operation on two values that can be read directly, the most common case.
    OperandBinary(Operator, Operand, Operand),
    /// A quantifier or count over these actors: the locals, the actors and the body.
    Quantifier(Quantifier, Range<u8>, Range<u8>, Box<CompiledExpr>),
}

impl CompiledExpr {
    /// Compiles an expression. Returns `None` if it uses something that has no integer form.
    pub fn compile(expr: &Expr, cluster: &Cluster) -> Option<CompiledExpr> {
        let compile_child = |expr: &Expr| CompiledExpr::compile(expr, cluster).map(Box::new);
        let constant = |word| CompiledExpr::Operand(Operand::Value(word));

        Some(match expr {
            Expr::Value(value) => {
                constant(Some(encode_value_as_word(value)).filter(|word| *word != NO_INTEGER_FORM)?)
            }
            Expr::Everyone(role) => constant(cluster.actor_mask_of_role(*role).cast_signed()),
            Expr::Limit(index) => constant(Word::from(cluster.limits[usize::from(*index)])),
            Expr::Local(index) => CompiledExpr::Operand(Operand::Local(*index)),
            Expr::RegisterOf(actor, role, register) => match **actor {
                Expr::Local(local) => CompiledExpr::Operand(Operand::Field(local, register.0)),
                _ => CompiledExpr::RegisterOf(compile_child(actor)?, role.0, register.0),
            },

            Expr::Function(
                function @ (Function::Count
                | Function::Majority
                | Function::Number
                | Function::Next
                | Function::Previous
                | Function::Alive),
                inner,
            ) => CompiledExpr::Call(*function, compile_child(inner)?),
            Expr::Not(inner) => CompiledExpr::Not(compile_child(inner)?),
            Expr::Negative(inner) => CompiledExpr::Negative(compile_child(inner)?),
            Expr::BinaryFunction(BinaryFunction::Max, a, b) => {
                CompiledExpr::Max(compile_child(a)?, compile_child(b)?)
            }
            // These are left to the general evaluator, which is slower but complete.
            Expr::Function(..) | Expr::BinaryFunction(..) | Expr::Conditional(..) => return None,

            Expr::Binary(operator, a, b) => match (*compile_child(a)?, *compile_child(b)?) {
                (CompiledExpr::Operand(a), CompiledExpr::Operand(b))
                    // `and` and `or` short-circuit, so they cannot read both operands first.
                    if !matches!(operator, Operator::And | Operator::Or) =>
                {
                    CompiledExpr::OperandBinary(*operator, a, b)
                }
                (a, b) => CompiledExpr::Binary(*operator, Box::new(a), Box::new(b)),
            },

            Expr::Each(
                each @ (Quantifier::All | Quantifier::Some | Quantifier::Count),
                first,
                names,
                domain,
                body,
            ) => {
                let Expr::Everyone(role) = **domain else {
                    return None;
                };

                // The actors of a role have consecutive ids.
                let mut actors = cluster.actors_of_role(role).map(|actor| actor.0);
                let from = actors.next().unwrap_or(0);
                let actors = from..from + cluster.actor_mask_of_role(role).count_ones() as u8;
                let locals = *first..*first + names.len() as u8;
                CompiledExpr::Quantifier(*each, locals, actors, compile_child(body)?)
            }

            Expr::Each(..)
            | Expr::Record(..)
            | Expr::Field(..)
            | Expr::UnderWay(_)
            | Expr::Carried(..)
            | Expr::Table(..)
            | Expr::Put(..)
            | Expr::Actor(..)
            | Expr::Register(_)
            | Expr::Me => return None,
        })
    }
}

/// A state with its registers as integers, in which compiled expressions are evaluated.
pub struct WordState<'a> {
    /// The actors that take part.
    pub cluster: &'a Cluster,
    /// The registers of every actor.
    pub registers: &'a [&'a [Word]],
    /// The actors that are up, as bits.
    pub alive: u64,
}

impl WordState<'_> {
    /// Evaluates an expression. Returns `None` if it looks into a list or causes a runtime error:
    /// then the original claim must be evaluated.
    /// `locals` holds the actor bound to each quantified name. Eight slots are enough, because a
    /// claim has at most six such names at a time.
    pub fn eval(&self, compiled: &CompiledExpr, locals: &mut [u8; 8]) -> Option<Word> {
        Some(match compiled {
            CompiledExpr::Operand(operand) => self.read_operand(*operand, locals)?,
            CompiledExpr::OperandBinary(operator, a, b) => apply_operator(
                *operator,
                self.read_operand(*a, locals)?,
                self.read_operand(*b, locals)?,
            )?,

            CompiledExpr::Call(function, inner) => {
                self.call_function(*function, self.eval_non_none(inner, locals)?)?
            }
            CompiledExpr::RegisterOf(actor, role, register) => {
                let actor = ActorId(u8::try_from(self.eval(actor, locals)?).ok()?);
                if self.cluster.role_of(actor).0 != *role {
                    return None;
                }

                let word = self.registers[usize::from(actor.0)][usize::from(*register)];
                return Some(word).filter(|word| *word != NO_INTEGER_FORM);
            }
            // Truth values are 0 and 1.
            CompiledExpr::Not(inner) => 1 - self.eval(inner, locals)?,
            CompiledExpr::Negative(inner) => checked_i32_word(-self.eval_non_none(inner, locals)?)?,
            CompiledExpr::Max(a, b) => self
                .eval_non_none(a, locals)?
                .max(self.eval_non_none(b, locals)?),
            CompiledExpr::Binary(operator, a, b) => self.eval_binary(*operator, a, b, locals)?,
            CompiledExpr::Quantifier(each, names, actors, body) => {
                self.eval_quantifier(*each, names.clone(), actors, body, locals)?
            }
        })
    }

    #[inline]
    fn read_operand(&self, operand: Operand, locals: &[u8; 8]) -> Option<Word> {
        match operand {
            Operand::Value(word) => Some(word),
            Operand::Local(index) => Some(Word::from(locals[usize::from(index)])),
            Operand::Field(local, register) => {
                let actor = locals[usize::from(local)];
                let word = self.registers[usize::from(actor)][usize::from(register)];
                Some(word).filter(|word| *word != NO_INTEGER_FORM)
            }
        }
    }
    #[inline]
    fn call_function(&self, function: Function, argument: Word) -> Option<Word> {
        let actor = || u8::try_from(argument).ok().map(ActorId);
        Some(match function {
            // A set is a bit mask of actors, so its size is the number of set bits.
            Function::Count => Word::from(argument.count_ones()),
            Function::Majority => Word::from(argument.count_ones() / 2 + 1),
            Function::Number => Word::from(self.cluster.number_in_role(actor()?)),
            Function::Next => Word::from(self.cluster.next_in_ring(actor()?).0),
            Function::Previous => Word::from(self.cluster.previous_in_ring(actor()?).0),
            Function::Alive => Word::from(self.alive >> argument & 1 == 1),
            _ => return None,
        })
    }

    fn eval_non_none(&self, compiled: &CompiledExpr, locals: &mut [u8; 8]) -> Option<Word> {
        self.eval(compiled, locals).filter(|value| *value != NONE)
    }

    fn eval_binary(
        &self,
        operator: Operator,
        a: &CompiledExpr,
        b: &CompiledExpr,
        locals: &mut [u8; 8],
    ) -> Option<Word> {
        match (operator, self.eval(a, locals)?) {
            (Operator::Or, 1) => Some(1),
            (Operator::And, 0) => Some(0),
            (Operator::Or | Operator::And, _) => self.eval(b, locals),
            (_, a) => apply_operator(operator, a, self.eval(b, locals)?),
        }
    }

    fn eval_quantifier(
        &self,
        quantifier: Quantifier,
        mut unbound_locals: Range<u8>,
        actors: &Range<u8>,
        body: &CompiledExpr,
        locals: &mut [u8; 8],
    ) -> Option<Word> {
        let Some(local) = unbound_locals.next() else {
            return self.eval(body, locals);
        };

        let mut sum = 0;
        for actor in actors.clone() {
            locals[usize::from(local)] = actor;
            let inner =
                self.eval_quantifier(quantifier, unbound_locals.clone(), actors, body, locals)?;
            match quantifier {
                Quantifier::Count => sum += inner,
                Quantifier::All if inner == 0 => return Some(0),
                Quantifier::Some if inner == 1 => return Some(1),
                _ => {}
            }
        }

        Some(match quantifier {
            Quantifier::All => 1,
            Quantifier::Some => 0,
            _ => sum,
        })
    }
}

/// Applies a binary operator. Returns `None` if it needs an operand that is `none`, divides by
/// zero, or overflows.
#[inline]
fn apply_operator(operator: Operator, a: Word, b: Word) -> Option<Word> {
    use Operator as O;
    match operator {
        O::Equal => return Some(Word::from(a == b)),
        O::Unequal => return Some(Word::from(a != b)),
        _ if a == NONE || b == NONE => return None,
        _ => {}
    }

    Some(match operator {
        // `b` is a set of actors as a bit mask, and `a` is an actor.
        O::In => b >> a & 1,
        O::Less => Word::from(a < b),
        O::LessOrEqual => Word::from(a <= b),
        O::Greater => Word::from(a > b),
        O::GreaterOrEqual => Word::from(a >= b),
        O::Plus => checked_i32_word(a + b)?,
        O::Minus => checked_i32_word(a - b)?,
        O::Times => checked_i32_word(a * b)?,
        _ if b == 0 => return None,
        // Division rounds down, so the remainder has the sign of the divisor.
        O::Remainder if b < 0 => -(-a).rem_euclid(-b),
        O::Remainder => a.rem_euclid(b),
        // Division. `div_euclid` rounds down only for a positive divisor, so its sign moves to the
        // dividend.
        _ => checked_i32_word((a * b.signum()).div_euclid(b.abs()))?,
    })
}

/// Returns `value` if it fits the 32-bit numbers of the language.
fn checked_i32_word(value: Word) -> Option<Word> {
    i32::try_from(value).ok().map(Word::from)
}
