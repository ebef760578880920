//! Evaluates the expressions of the language.
//!
//! Pure: an expression in a rule sees its own actor and its message; one in a claim, or in an
//! action that looks at others, sees all actors.

use crate::ast::{Operator, Quantifier};
use crate::cluster::Cluster;
use crate::program::{BinaryFunction, Expr, Function, MessageId, Program, RegisterId, RoleId};
use crate::value::{ActorId, LIST_MAX, Value, actors_in_set};
use diagnostic::with_article;
use std::borrow::Cow;
use std::fmt::Debug;
use std::ops::Range;

/// The maximum number of ways to assign one of several values to each receiver of a message.
const ASSIGNMENTS_MAX: usize = 1_000;

/// A message in flight: its type, and a record of its values, its sender and its receiver.
pub type InFlightMessage = (MessageId, Value);

/// The registers of all actors, for an action that looks at them.
pub trait RegisterLookup: Debug {
    /// Returns the registers of an actor.
    fn registers(&self, actor: ActorId) -> &[Value];
}

/// The environment in which an expression is evaluated.
pub struct EvalContext<'a> {
    /// The protocol.
    pub program: &'a Program,
    /// The cast.
    pub cluster: &'a Cluster,
    /// The actor whose rule it is; `None` in a claim.
    pub me: Option<ActorId>,
    /// The registers of that actor.
    pub registers: &'a [Value],
    /// In a claim: the registers of every actor.
    pub all_registers: &'a [&'a [Value]],
    /// In an action that looks at others: the same, as they were when it began.
    pub others: Option<&'a dyn RegisterLookup>,
    /// In a claim: the actors that are up, as bits.
    pub alive: u64,
    /// In a claim: the messages under way that a claim may ask about.
    pub in_flight: &'a [InFlightMessage],
    /// Values from the message, and quantified values. Only a quantifier needs its own copy.
    pub locals: Cow<'a, [Value]>,
}

impl<'a> EvalContext<'a> {
    /// Creates a context without an actor, registers or locals.
    #[inline]
    pub fn new(program: &'a Program, cluster: &'a Cluster) -> EvalContext<'a> {
        EvalContext {
            program,
            cluster,
            me: None,
            registers: &[],
            all_registers: &[],
            others: None,
            alive: 0,
            in_flight: &[],
            locals: Cow::Borrowed(&[]),
        }
    }

    /// Sets the local at this index, and drops those after it.
    pub fn bind_local(&mut self, index: usize, value: Value) {
        self.truncate_locals(index);
        self.locals.to_mut().push(value);
    }

    /// Drops the locals from this index on.
    pub fn truncate_locals(&mut self, len: usize) {
        match &mut self.locals {
            Cow::Borrowed(locals) => *locals = &locals[..len.min(locals.len())],
            Cow::Owned(locals) => locals.truncate(len),
        }
    }

    /// Evaluates an expression. The error is a message for the author.
    pub fn eval(&mut self, expr: &Expr) -> Result<Value, String> {
        Ok(match expr {
            Expr::Value(value) => value.clone(),
            Expr::Register(index) => self.registers[*index].clone(),
            Expr::Local(index) => self.locals[usize::from(*index)].clone(),
            Expr::Me => Value::Actor(self.me.expect("a claim has no `self`")),
            Expr::Everyone(role) => Value::Set(self.cluster.actor_mask_of_role(*role)),
            Expr::Limit(index) => Value::Number(self.cluster.limits[usize::from(*index)]),

            // Functions of one value and of two.
            Expr::Function(function, inner) => {
                let value = self.eval_borrowed(inner)?;
                self.apply_unary(*function, &value)
                    .map_err(|error| self.blame_empty_register(inner).unwrap_or(error))?
            }
            Expr::Conditional(condition, a, b) => {
                if self.eval_bool(condition)? {
                    self.eval(a)?
                } else {
                    self.eval(b)?
                }
            }
            Expr::BinaryFunction(BinaryFunction::Ways, values, receivers) => {
                self.enumerate_receiver_assignments(values, receivers)?
            }
            Expr::BinaryFunction(function, a, b) => apply_binary(
                *function,
                &*self.eval_borrowed(a)?,
                &*self.eval_borrowed(b)?,
            )?,

            // Values that consist of others, and their parts.
            Expr::Record(_, values) => {
                let values = values.iter().map(|value| self.eval(value));
                Value::Record(values.collect::<Result<_, _>>()?)
            }
            Expr::Field(record, _, field) | Expr::Carried(record, _, field) => {
                match &*self.eval_borrowed(record)? {
                    Value::Record(values) => values[usize::from(*field)].clone(),
                    // A field of `none` is `none`, like a missing entry of a list.
                    _ => Value::None,
                }
            }
            Expr::Table(role, value) => self.eval_uniform_table(*role, value)?,
            Expr::Put(container, index, value) => {
                let container = self.eval(container)?;
                let index = self.eval(index)?;
                set_entry(container, &index, self.eval(value)?)?
            }

            // Actors, numbers and conditions.
            Expr::Actor(role, number) => {
                let number = self.eval_number(number)?;
                let actor = self.cluster.find_actor(*role, number);
                let name = &self.program.roles[*role].name;
                Value::Actor(actor.ok_or_else(|| format!("there is no {name} {number}"))?)
            }
            Expr::Not(inner) => Value::Truth(!self.eval_bool(inner)?),
            Expr::Negative(inner) => {
                Value::Number(self.eval_number(inner)?.checked_neg().ok_or(TOO_LARGE)?)
            }
            Expr::Binary(operator, a, b) => self.eval_operator(*operator, a, b)?,

            // Only claims, and actions that look at others, can ask for these.
            Expr::RegisterOf(actor, role, register) => {
                self.read_register(actor, *role, *register)?.clone()
            }
            Expr::UnderWay(name) => {
                let all = self.in_flight.iter().filter(|(known, _)| known == name);
                Value::List(all.map(|(_, message)| message.clone()).collect())
            }

            // Quantifiers and other loops over a set or a list.
            Expr::Each(each, first, names, domain, body) => {
                let domain = self.eval(domain)?;
                self.eval_quantifier(*each, *first..*first + names.len() as u8, &domain, body)?
            }
        })
    }

    /// Builds a table with an entry for each actor of a role, all with this value.
    fn eval_uniform_table(&mut self, role: RoleId, value: &Expr) -> Result<Value, String> {
        let value = self.eval(value)?;
        let actors: Vec<ActorId> = self.cluster.actors_of_role(role).collect();
        let first = actors.first().copied().unwrap_or(ActorId(0));
        Ok(Value::Table(first, vec![value; actors.len()]))
    }

    /// Lists all ways to assign one of the values to each receiver, as tables. The receivers have
    /// the same role, and its other actors get `none`.
    fn enumerate_receiver_assignments(
        &mut self,
        values: &Expr,
        receivers: &Expr,
    ) -> Result<Value, String> {
        let values = collection_members(&self.eval(values)?)?;
        let Value::Set(receivers) = self.eval(receivers)? else {
            return Err("`none` is not a set".to_string());
        };

        let role = actors_in_set(receivers)
            .next()
            .map(|receiver_id| self.cluster.role_of(receiver_id));
        let role_actors: Vec<ActorId> = match role {
            Some(role) => self.cluster.actors_of_role(role).collect(),
            None => Vec::new(),
        };
        let first = role_actors.first().copied().unwrap_or(ActorId(0));

        // Build the Cartesian product one receiver at a time. It grows exponentially, so the limit
        // is checked before each step.
        let mut assignments = vec![vec![Value::None; role_actors.len()]];
        for receiver in actors_in_set(receivers) {
            if assignments.len() * values.len() > ASSIGNMENTS_MAX {
                return Err(format!(
                    "there are more than {ASSIGNMENTS_MAX} ways to tell each something"
                ));
            }

            let mut extended = Vec::new();
            for assignment in &assignments {
                for value in &values {
                    let mut assignment = assignment.clone();
                    assignment[usize::from(receiver.0 - first.0)] = value.clone();
                    extended.push(assignment);
                }
            }

            assignments = extended;
        }

        let tables = assignments
            .into_iter()
            .map(|assignment| Value::Table(first, assignment));
        Ok(Value::List(tables.collect()))
    }

    /// Evaluates an expression, without cloning its value if that is in a register or a message.
    #[inline]
    fn eval_borrowed(&mut self, expr: &Expr) -> Result<Cow<'a, Value>, String> {
        let register = match expr {
            Expr::Register(index) => &self.registers[*index],
            Expr::RegisterOf(actor, role, register) => {
                self.read_register(actor, *role, *register)?
            }
            // Owned locals change while a quantifier runs, so only borrowed ones can be lent.
            Expr::Local(index) if let Cow::Borrowed(locals) = self.locals => {
                &locals[usize::from(*index)]
            }
            // These are the most common of the rest, and going through `eval` is slower.
            Expr::Value(value) => return Ok(Cow::Owned(value.clone())),
            Expr::Binary(operator, a, b) => {
                return self.eval_operator(*operator, a, b).map(Cow::Owned);
            }
            _ => return self.eval(expr).map(Cow::Owned),
        };
        Ok(Cow::Borrowed(register))
    }

    /// Evaluates a condition.
    pub fn eval_bool(&mut self, expr: &Expr) -> Result<bool, String> {
        match *self.eval_borrowed(expr)? {
            Value::Truth(truth) => Ok(truth),
            _ => Err("this is neither true nor false".to_string()),
        }
    }

    fn eval_number(&mut self, expr: &Expr) -> Result<i32, String> {
        match *self.eval_borrowed(expr)? {
            Value::Number(number) => Ok(number),
            _ => Err("`none` is not a number".to_string()),
        }
    }

    /// Evaluates an expression that must be an actor.
    pub fn eval_actor(&mut self, expr: &Expr) -> Result<ActorId, String> {
        match self.eval(expr)? {
            Value::Actor(actor) => Ok(actor),
            _ => Err("`none` is not an actor".to_string()),
        }
    }

    /// Reads a register of an actor, which must be of this role.
    fn read_register(
        &mut self,
        actor: &Expr,
        role: RoleId,
        register: RegisterId,
    ) -> Result<&'a Value, String> {
        let actor = self.eval_actor(actor)?;
        let actual_role = self.cluster.role_of(actor);
        if actual_role != role {
            let register = &self.program.roles[role].registers[register].name;
            let actual_role = with_article(&self.program.roles[actual_role].name);
            return Err(format!("{actual_role} has no register `{register}`"));
        }

        // An action gets the registers through `others`, and a claim through `all_registers`.
        let registers = match self.others {
            Some(others) => others.registers(actor),
            None => self.all_registers[usize::from(actor.0)],
        };

        Ok(&registers[register])
    }

    /// Returns an error that names the argument of a function, if that is a register without a
    /// value.
    #[cold]
    fn blame_empty_register(&self, argument: &Expr) -> Option<String> {
        let Expr::Register(register) = argument else {
            return None;
        };
        let name = &self.program.roles[self.cluster.role_of(self.me?)].registers[*register].name;
        (self.registers[*register] == Value::None)
            .then(|| format!("`{name}` is `none` here, but this line needs a value"))
    }

    fn apply_unary(&self, function: Function, value: &Value) -> Result<Value, String> {
        let number = |count: usize| Value::Number(i32::try_from(count).unwrap_or(i32::MAX));

        Ok(match (function, value) {
            (Function::Count, Value::Set(set)) => number(set.count_ones() as usize),
            (Function::Count, Value::List(list)) => number(list.len()),
            (Function::Majority, Value::Set(set)) => number(set.count_ones() as usize / 2 + 1),
            (Function::Number, Value::Actor(actor)) => {
                Value::Number(i32::from(self.cluster.number_in_role(*actor)))
            }

            (Function::Next, Value::Actor(actor)) => {
                Value::Actor(self.cluster.next_in_ring(*actor))
            }
            (Function::Previous, Value::Actor(actor)) => {
                Value::Actor(self.cluster.previous_in_ring(*actor))
            }
            (Function::Alive, Value::Actor(actor)) => Value::Truth(self.alive >> actor.0 & 1 == 1),

            (Function::First, Value::List(list)) => list
                .first()
                .ok_or("an empty list has no first entry")?
                .clone(),
            // Only for a register that may begin with any member of a set.
            (Function::First, Value::Set(set)) => Value::Actor(
                actors_in_set(*set)
                    .next()
                    .ok_or("an empty set has no members")?,
            ),

            (Function::Last, Value::List(list)) => list.last().cloned().unwrap_or(Value::None),
            (Function::Rest, Value::List(list)) => {
                let rest = list.get(1..).ok_or("an empty list has no first entry")?;
                Value::List(rest.to_vec())
            }

            // After type checking, only `none` is left. The functions are spelled out so that a new
            // one is a compile error here.
            (
                Function::Count
                | Function::Majority
                | Function::Number
                | Function::Next
                | Function::Previous
                | Function::Alive
                | Function::First
                | Function::Last
                | Function::Rest,
                _,
            ) => return Err("`none` has no such value".to_string()),
        })
    }

    fn eval_operator(&mut self, operator: Operator, a: &Expr, b: &Expr) -> Result<Value, String> {
        use Operator as O;

        let truth = match operator {
            // These short-circuit, so that the left side can guard the right one against `none`.
            O::Or => self.eval_bool(a)? || self.eval_bool(b)?,
            O::And => self.eval_bool(a)? && self.eval_bool(b)?,
            O::Equal => self.eval_borrowed(a)? == self.eval_borrowed(b)?,
            O::Unequal => self.eval_borrowed(a)? != self.eval_borrowed(b)?,
            O::In => match (self.eval_actor(a)?, self.eval(b)?) {
                (actor, Value::Set(set)) => set >> actor.0 & 1 == 1,
                _ => return Err("`none` is not a set".to_string()),
            },

            O::Less => self.eval_number(a)? < self.eval_number(b)?,
            O::LessOrEqual => self.eval_number(a)? <= self.eval_number(b)?,
            O::Greater => self.eval_number(a)? > self.eval_number(b)?,
            O::GreaterOrEqual => self.eval_number(a)? >= self.eval_number(b)?,

            O::Plus | O::Minus | O::Times | O::Divided | O::Remainder => {
                let a = self.eval_number(a)?;
                let b = self.eval_number(b)?;

                let result = match operator {
                    O::Plus => a.checked_add(b),
                    O::Minus => a.checked_sub(b),
                    O::Times => a.checked_mul(b),
                    _ if b == 0 => return Err("division by zero".to_string()),
                    O::Remainder => Some(floor_mod(a, b)),
                    _ => floor_div(a, b),
                };

                return Ok(Value::Number(result.ok_or(TOO_LARGE)?));
            }
        };
        Ok(Value::Truth(truth))
    }

    /// Returns the member for which `body` is smallest or, with `is_last`, largest; `none` if there
    /// are no members. `local` is the index of the loop variable.
    fn eval_argmin_or_argmax(
        &mut self,
        is_last: bool,
        local: u8,
        domain: &Value,
        body: &Expr,
    ) -> Result<Value, String> {
        let mut chosen: Option<(i32, Value)> = None;

        for member in collection_members(domain)? {
            self.bind_local(usize::from(local), member.clone());
            let number = self.eval_number(body)?;

            // A tie goes to the earlier member for `first`, and to the later one for `last`.
            let is_better = match &chosen {
                None => true,
                Some((best, _)) if is_last => number >= *best,
                Some((best, _)) => number < *best,
            };

            if is_better {
                chosen = Some((number, member));
            }
        }

        self.truncate_locals(usize::from(local));
        Ok(chosen.map_or(Value::None, |(_, member)| member))
    }

    /// Evaluates a quantifier, count, sum, filter or selection, with one nested loop over `domain`
    /// for each of these locals.
    fn eval_quantifier(
        &mut self,
        quantifier: Quantifier,
        mut locals: Range<u8>,
        domain: &Value,
        body: &Expr,
    ) -> Result<Value, String> {
        if matches!(quantifier, Quantifier::First | Quantifier::Last) {
            return self.eval_argmin_or_argmax(
                quantifier == Quantifier::Last,
                locals.start,
                domain,
                body,
            );
        }

        // Once all locals are bound, the recursion ends with the body.
        let Some(first) = locals.next() else {
            return match quantifier {
                Quantifier::Count => Ok(Value::Number(i32::from(self.eval_bool(body)?))),
                Quantifier::Sum => Ok(Value::Number(self.eval_number(body)?)),
                _ => Ok(Value::Truth(self.eval_bool(body)?)),
            };
        };

        // The sum is wider than a number of the language, so that an overflow does not depend on
        // the order of the members either.
        let mut sum = 0i64;
        let mut filtered = 0;
        let mut first_error = None;

        for member in collection_members(domain)? {
            self.bind_local(usize::from(first), member.clone());

            // The result must not depend on the order of the members: an error for one member
            // counts only if no other member decides the result.
            match (
                quantifier,
                self.eval_quantifier(quantifier, locals.clone(), domain, body),
            ) {
                (_, Err(message)) => first_error = first_error.or(Some(message)),
                (Quantifier::Count | Quantifier::Sum, Ok(Value::Number(addend))) => {
                    sum += i64::from(addend);
                }
                // The local may stay bound after an early return: `bind_local` drops stale ones.
                (Quantifier::All, Ok(Value::Truth(false))) => return Ok(Value::Truth(false)),
                (Quantifier::Some, Ok(Value::Truth(true))) => return Ok(Value::Truth(true)),
                (Quantifier::Filter, Ok(Value::Truth(true))) => {
                    if let Value::Actor(actor) = member {
                        filtered |= 1 << actor.0;
                    }
                }
                _ => {}
            }
        }

        self.truncate_locals(usize::from(first));
        if let Some(message) = first_error {
            return Err(message);
        }

        Ok(match quantifier {
            Quantifier::Count | Quantifier::Sum => {
                Value::Number(i32::try_from(sum).map_err(|_| TOO_LARGE)?)
            }
            Quantifier::All => Value::Truth(true),
            Quantifier::Some => Value::Truth(false),
            Quantifier::Filter => Value::Set(filtered),
            Quantifier::First | Quantifier::Last => unreachable!("these have returned above"),
        })
    }
}

/// Returns the members of a set or a list, in order.
pub fn collection_members(collection: &Value) -> Result<Vec<Value>, String> {
    match collection {
        Value::Set(set) => Ok(actors_in_set(*set).map(Value::Actor).collect()),
        Value::List(list) => Ok(list.clone()),
        _ => Err("`none` is not a set".to_string()),
    }
}

/// Applies a function to two values.
fn apply_binary(function: BinaryFunction, a: &Value, b: &Value) -> Result<Value, String> {
    use BinaryFunction as F;
    Ok(match (function, a, b) {
        // Functions of numbers and lists.
        (F::Max, Value::Number(a), Value::Number(b)) => Value::Number(*a.max(b)),
        (F::Min, Value::Number(a), Value::Number(b)) => Value::Number(*a.min(b)),
        (F::Agree, Value::List(a), Value::List(b)) => {
            Value::Truth(a.iter().zip(b).all(|(a, b)| a == b))
        }

        // Lists are indexed from 1, and a missing entry is `none`.
        (F::Item, Value::List(list), Value::Number(index)) => {
            let index = usize::try_from(*index)
                .ok()
                .and_then(|index| index.checked_sub(1));
            let item = index.and_then(|index| list.get(index).cloned());
            item.unwrap_or(Value::None)
        }
        (F::Item, Value::Table(first, table), Value::Actor(actor)) => {
            actor_index_in_table(*first, *actor)
                .and_then(|index| table.get(index))
                .cloned()
                .unwrap_or(Value::None)
        }

        (F::IsIn, value, Value::List(list)) => Value::Truth(list.contains(value)),

        // Sets.
        (F::Except, Value::Set(set), Value::Actor(actor)) => Value::Set(set & !(1 << actor.0)),
        (F::Minus, Value::Set(set), Value::Set(removed)) => Value::Set(set & !removed),
        (F::With, Value::Set(set), Value::Actor(actor)) => Value::Set(set | 1 << actor.0),
        (F::Union, Value::Set(set), Value::Set(more)) => Value::Set(set | more),

        // Lists: none of them may become too long.
        (F::Append, Value::List(list), value) => concat_lists(list, std::slice::from_ref(value))?,
        (F::Join, Value::List(list), Value::List(more)) => concat_lists(list, more)?,
        (F::Cut, Value::List(list), Value::Number(length)) => {
            let length = usize::try_from(*length).unwrap_or(0).min(list.len());
            Value::List(list[..length].to_vec())
        }
        (F::From, Value::List(list), Value::Number(index)) => {
            let before = usize::try_from(index.saturating_sub(1))
                .unwrap_or(0)
                .min(list.len());
            Value::List(list[before..].to_vec())
        }
        (F::Range, Value::Number(low), Value::Number(high)) => {
            // The difference of two numbers may not fit into an `i32`.
            if i64::from(*high) - i64::from(*low) >= LIST_MAX as i64 {
                return Err(list_too_long_message());
            }
            Value::List((*low..=*high).map(Value::Number).collect())
        }

        // After type checking, only `none` is left. The functions are spelled out so that a new one
        // is a compile error here.
        (F::Max | F::Min | F::Range, ..) | (F::Item | F::Cut | F::From, Value::List(_), _) => {
            return Err("`none` is not a number".to_string());
        }
        (F::Except | F::With, Value::Set(_), _) | (F::Item, Value::Table(..), _) => {
            return Err("`none` is not an actor".to_string());
        }
        (F::Agree, ..) => return Err("`agree` compares lists".to_string()),
        (F::Except | F::With | F::Minus | F::Union, ..)
        | (F::Item | F::IsIn | F::Append | F::Join | F::Cut | F::From, ..) => {
            return Err("`none` has no such value".to_string());
        }
        (F::Ways, ..) => unreachable!("it needs the cluster, so `EvalContext` evaluates it"),
    })
}

/// Concatenates two lists, unless the result would be too long.
fn concat_lists(list: &[Value], more: &[Value]) -> Result<Value, String> {
    if list.len() + more.len() > LIST_MAX {
        Err(list_too_long_message())
    } else {
        Ok(Value::List([list, more].concat()))
    }
}

/// Replaces one entry of a list or a table. A list that is too short is padded with `none`.
fn set_entry(container: Value, key: &Value, value: Value) -> Result<Value, String> {
    match (container, key) {
        (Value::List(mut list), Value::Number(key)) => {
            let key = usize::try_from(*key)
                .ok()
                .and_then(|key| key.checked_sub(1))
                .ok_or("the first entry of a list is number 1")?;
            if key >= LIST_MAX {
                return Err(list_too_long_message());
            }

            list.resize(list.len().max(key + 1), Value::None);
            list[key] = value;
            Ok(Value::List(list))
        }

        (Value::Table(first, mut table), Value::Actor(actor)) => {
            let key = actor_index_in_table(first, *actor).filter(|key| *key < table.len());
            table[key.ok_or("this table has no entry for this actor")?] = value;
            Ok(Value::Table(first, table))
        }

        (Value::List(_), _) => Err("`none` is not a number".to_string()),
        (Value::Table(..), _) => Err("`none` is not an actor".to_string()),
        _ => Err("`none` has no such value".to_string()),
    }
}

/// Returns the index of an actor in a table that begins with the actor `first`.
fn actor_index_in_table(first: ActorId, actor: ActorId) -> Option<usize> {
    actor.0.checked_sub(first.0).map(usize::from)
}

fn list_too_long_message() -> String {
    format!("a list has more than {LIST_MAX} entries")
}

const TOO_LARGE: &str = "a number is too large";

/// Returns the remainder of [`floor_div`]: it has the sign of `b`, so `-1 mod 3` is `2`.
fn floor_mod(a: i32, b: i32) -> i32 {
    // `i32::MIN % -1` overflows, although its result, 0, fits.
    let rest = a.wrapping_rem(b);
    if rest != 0 && (rest < 0) != (b < 0) {
        rest + b
    } else {
        rest
    }
}

/// Divides two numbers and rounds down, so that `-1 / 3` is `-1`.
fn floor_div(a: i32, b: i32) -> Option<i32> {
    let quotient = a.checked_div(b)?;
    let rest = a.checked_rem(b)?;
    // Rust rounds towards zero, which is one too high for a negative quotient with a remainder.
    if rest != 0 && (rest < 0) != (b < 0) {
        quotient.checked_sub(1)
    } else {
        Some(quotient)
    }
}
