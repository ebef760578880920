//! Compiles a claim to an expression on plain integers, which is many times faster to evaluate.
//!
//! Claims that look into lists are not compiled. [`simulation::claims::condition_holds`] defines
//! what a claim means.

use protocol::cluster::Cluster;
use protocol::program::{BinaryFunction, Expr, Function};
use protocol::tree::{Each, Operator};
use protocol::value::{ActorId, Value};
use std::ops::Range;

/// A value as an integer: types never mix, so numbers, words, actors and sets can share it.
pub type Word = i64;

/// Encodes `none`. Numbers have 32 bits, so no number has this value.
const NONE: Word = Word::MIN;
/// Stands for a list, a record or a table, which have no integer form.
const LIST: Word = Word::MIN + 1;

/// Encodes a value as an integer.
pub fn word(value: &Value) -> Word {
    match value {
        Value::None => NONE,
        Value::Number(number) => Word::from(*number),
        Value::Word(word) => Word::from(*word),
        Value::Actor(actor) => Word::from(actor.0),
        Value::Set(set) => set.cast_signed(),
        Value::Truth(truth) => Word::from(*truth),
        Value::List(_) | Value::Record(_) | Value::Table(..) => LIST,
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
pub enum Compiled {
    /// A value that can be read directly.
    Operand(Operand),
    /// A function of one value.
    Of(Function, Box<Compiled>),
    /// Logical negation.
    Not(Box<Compiled>),
    /// Arithmetic negation.
    Negative(Box<Compiled>),
    /// The larger of two values.
    Max(Box<Compiled>, Box<Compiled>),
    /// A binary operation.
    Binary(Operator, Box<Compiled>, Box<Compiled>),
    /// A register of an actor that is not quantified itself, such as a neighbour: the actor, its
    /// role, and the register.
    RegisterOf(Box<Compiled>, u8, u8),
    /// A binary operation on two values that can be read directly, the most common case.
    Simple(Operator, Operand, Operand),
    /// A quantifier or count over these actors: the locals, the actors and the body.
    Each(Each, Range<u8>, Range<u8>, Box<Compiled>),
}

impl Compiled {
    /// Compiles an expression. Returns `None` if it uses something that has no integer form.
    pub fn of(expr: &Expr, cluster: &Cluster) -> Option<Compiled> {
        let compile_child = |expr: &Expr| Compiled::of(expr, cluster).map(Box::new);
        let constant = |word| Compiled::Operand(Operand::Value(word));

        Some(match expr {
            Expr::Value(value) => constant(Some(word(value)).filter(|word| *word != LIST)?),
            Expr::Everyone(role) => constant(cluster.set(*role).cast_signed()),
            Expr::Limit(index) => constant(Word::from(cluster.limits[usize::from(*index)])),
            Expr::Local(index) => Compiled::Operand(Operand::Local(*index)),
            Expr::RegisterOf(actor, role, register) => match **actor {
                Expr::Local(local) => Compiled::Operand(Operand::Field(local, register.0)),
                _ => Compiled::RegisterOf(compile_child(actor)?, role.0, register.0),
            },

            Expr::Function(
                function @ (Function::Count
                | Function::Majority
                | Function::Number
                | Function::Next
                | Function::Previous
                | Function::Alive),
                inner,
            ) => Compiled::Of(*function, compile_child(inner)?),
            Expr::Not(inner) => Compiled::Not(compile_child(inner)?),
            Expr::Negative(inner) => Compiled::Negative(compile_child(inner)?),
            Expr::BinaryFunction(BinaryFunction::Max, a, b) => {
                Compiled::Max(compile_child(a)?, compile_child(b)?)
            }
            // These are left to the general evaluator, which is slower but complete.
            Expr::Function(..) | Expr::BinaryFunction(..) | Expr::Conditional(..) => return None,

            Expr::Binary(operator, a, b) => match (*compile_child(a)?, *compile_child(b)?) {
                (Compiled::Operand(a), Compiled::Operand(b))
                    // `and` and `or` short-circuit, so they cannot read both operands first.
                    if !matches!(operator, Operator::And | Operator::Or) =>
                {
                    Compiled::Simple(*operator, a, b)
                }
                (a, b) => Compiled::Binary(*operator, Box::new(a), Box::new(b)),
            },

            Expr::Each(
                each @ (Each::All | Each::Some | Each::Count),
                first,
                names,
                domain,
                body,
            ) => {
                let Expr::Everyone(role) = **domain else {
                    return None;
                };

                // The actors of a role have consecutive ids.
                let mut actors = cluster.of(role).map(|actor| actor.0);
                let from = actors.next().unwrap_or(0);
                let actors = from..from + cluster.set(role).count_ones() as u8;
                let locals = *first..*first + names.len() as u8;
                Compiled::Each(*each, locals, actors, compile_child(body)?)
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
pub struct View<'a> {
    /// The actors that take part.
    pub cluster: &'a Cluster,
    /// The registers of every actor.
    pub everyone: &'a [&'a [Word]],
    /// The actors that are up, as bits.
    pub alive: u64,
}

impl View<'_> {
    /// Evaluates an expression. Returns `None` if it looks into a list or causes a runtime error:
    /// then the original claim must be evaluated.
    pub fn value(&self, compiled: &Compiled, locals: &mut [u8; 8]) -> Option<Word> {
        Some(match compiled {
            Compiled::Operand(operand) => self.operand(*operand, locals)?,
            Compiled::Simple(operator, a, b) => between(
                *operator,
                self.operand(*a, locals)?,
                self.operand(*b, locals)?,
            )?,

            Compiled::Of(function, inner) => {
                self.function(*function, self.number(inner, locals)?)?
            }
            Compiled::RegisterOf(actor, role, register) => {
                let actor = ActorId(u8::try_from(self.value(actor, locals)?).ok()?);
                if self.cluster.role(actor).0 != *role {
                    return None;
                }

                let word = self.everyone[usize::from(actor.0)][usize::from(*register)];
                return Some(word).filter(|word| *word != LIST);
            }
            Compiled::Not(inner) => 1 - self.value(inner, locals)?,
            Compiled::Negative(inner) => number(-self.number(inner, locals)?)?,
            Compiled::Max(a, b) => self.number(a, locals)?.max(self.number(b, locals)?),
            Compiled::Binary(operator, a, b) => self.binary(*operator, a, b, locals)?,
            Compiled::Each(each, names, actors, body) => {
                self.each(*each, names.clone(), actors, body, locals)?
            }
        })
    }

    #[inline]
    fn operand(&self, operand: Operand, locals: &[u8; 8]) -> Option<Word> {
        match operand {
            Operand::Value(word) => Some(word),
            Operand::Local(index) => Some(Word::from(locals[usize::from(index)])),
            Operand::Field(local, register) => {
                let actor = locals[usize::from(local)];
                let word = self.everyone[usize::from(actor)][usize::from(register)];
                Some(word).filter(|word| *word != LIST)
            }
        }
    }
    #[inline]
    fn function(&self, function: Function, argument: Word) -> Option<Word> {
        let actor = || u8::try_from(argument).ok().map(ActorId);
        Some(match function {
            Function::Count => Word::from(argument.count_ones()),
            Function::Majority => Word::from(argument.count_ones() / 2 + 1),
            Function::Number => Word::from(self.cluster.number(actor()?)),
            Function::Next => Word::from(self.cluster.next(actor()?).0),
            Function::Previous => Word::from(self.cluster.previous(actor()?).0),
            Function::Alive => Word::from(self.alive >> argument & 1 == 1),
            _ => return None,
        })
    }

    fn number(&self, compiled: &Compiled, locals: &mut [u8; 8]) -> Option<Word> {
        self.value(compiled, locals).filter(|value| *value != NONE)
    }

    fn binary(
        &self,
        operator: Operator,
        a: &Compiled,
        b: &Compiled,
        locals: &mut [u8; 8],
    ) -> Option<Word> {
        match (operator, self.value(a, locals)?) {
            (Operator::Or, 1) => Some(1),
            (Operator::And, 0) => Some(0),
            (Operator::Or | Operator::And, _) => self.value(b, locals),
            (_, a) => between(operator, a, self.value(b, locals)?),
        }
    }

    fn each(
        &self,
        quantifier: Each,
        mut names: Range<u8>,
        actors: &Range<u8>,
        body: &Compiled,
        locals: &mut [u8; 8],
    ) -> Option<Word> {
        let Some(name) = names.next() else {
            return self.value(body, locals);
        };

        let mut sum = 0;
        for actor in actors.clone() {
            locals[usize::from(name)] = actor;
            let inner = self.each(quantifier, names.clone(), actors, body, locals)?;
            match quantifier {
                Each::Count => sum += inner,
                Each::All if inner == 0 => return Some(0),
                Each::Some if inner == 1 => return Some(1),
                _ => {}
            }
        }

        Some(match quantifier {
            Each::All => 1,
            Each::Some => 0,
            _ => sum,
        })
    }
}

/// Applies a binary operator. Returns `None` if it needs an operand that is `none`, divides by
/// zero, or overflows.
#[inline]
fn between(operator: Operator, a: Word, b: Word) -> Option<Word> {
    use Operator as O;
    match operator {
        O::Equal => return Some(Word::from(a == b)),
        O::Unequal => return Some(Word::from(a != b)),
        _ if a == NONE || b == NONE => return None,
        _ => {}
    }

    Some(match operator {
        O::In => b >> a & 1,
        O::Less => Word::from(a < b),
        O::LessOrEqual => Word::from(a <= b),
        O::Greater => Word::from(a > b),
        O::GreaterOrEqual => Word::from(a >= b),
        O::Plus => number(a + b)?,
        O::Minus => number(a - b)?,
        O::Times => number(a * b)?,
        _ if b == 0 => return None,
        // Division rounds down, so the remainder has the sign of the divisor.
        O::Remainder if b < 0 => -(-a).rem_euclid(-b),
        O::Remainder => a.rem_euclid(b),
        _ => number((a * b.signum()).div_euclid(b.abs()))?,
    })
}

/// Returns `value` if it fits the 32-bit numbers of the language.
fn number(value: Word) -> Option<Word> {
    i32::try_from(value).ok().map(Word::from)
}
