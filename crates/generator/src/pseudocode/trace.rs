//! Turns an event into marks on the lines of its rules: which ran, and what each condition saw.
//! `web/player/simulation/trace.js` does the same while a page plays.

use crate::protocol::ast::Operator;
use crate::protocol::eval_expr::{EvalContext, collection_members};
use crate::protocol::evaluate::initial_registers;
use crate::protocol::program::{Expr, Instruction, RegisterId, Rule, Statement, Trigger};
use crate::protocol::value::{ActorId, Value, actors_in_set};
use crate::protocol::{format, visit};
use crate::scene::play::Play;
use crate::simulation::fault::Fault;
use crate::simulation::timeline::Event;
use crate::simulation::world::{Step, World, is_queued_on_arrival};
use std::collections::BTreeMap;

/// The maximum number of characters of a value, and of a list of named values.
const VALUE_LENGTH_MAX: usize = 18;
const NAMED_VALUES_LENGTH_MAX: usize = 30;

/// What an event has done in the rules for it.
#[derive(Default)]
pub struct Trace {
    /// The rules whose guards were evaluated, in order.
    pub tried: Vec<usize>,
    /// The last of them, if its guards held.
    pub ran: Option<usize>,
    /// The marks on the rows of each line that was reached, by its offset in the source.
    pub marks: BTreeMap<usize, Vec<Option<RowMark>>>,
    /// The conditions that were evaluated, in order.
    pub conditions: Vec<Condition>,
    /// The values of the message, or the parameter of the action.
    pub arguments: Vec<Value>,
}

/// A guard, or the condition of an `if`.
pub struct Condition {
    /// The index of its rule.
    rule: usize,
    /// Its offset in the source.
    pub offset: usize,
    /// Its position among the guards of its rule, if it is one.
    guard: Option<usize>,
    /// Its value.
    pub holds: bool,
}

impl Trace {
    /// Returns whether the line at this offset is a guard that was false.
    pub fn is_failed_guard(&self, offset: usize) -> bool {
        (self.conditions.iter()).any(|it| it.offset == offset && it.guard.is_some() && !it.holds)
    }

    /// Returns the comparison that has decided which way the rules went. A rule that failed at a
    /// later guard was the one for this case, so that guard counts most.
    pub fn deciding_condition(&self) -> Option<&Condition> {
        let compares = |it: &&Condition| {
            let mut marks = self.marks[&it.offset].iter().flatten();
            marks.any(|it| it.comparison.is_some())
        };
        let all = || self.conditions.iter().rev().filter(compares);
        let failed = || all().filter(|it| it.guard.is_some() && !it.holds);
        (failed().find(|it| it.guard > Some(0)))
            .or_else(|| all().find(|it| Some(it.rule) == self.ran))
            .or_else(|| failed().next())
    }
}

/// Two values that a condition has compared.
#[derive(Clone)]
pub struct Comparison {
    /// The left value and the right one.
    pub values: [Value; 2],
    /// The sign that is true between them.
    pub sign: &'static str,
    /// The registers that it has read.
    pub registers: Vec<RegisterId>,
}

/// What happened in a row.
#[derive(Clone)]
pub struct RowMark {
    /// The value of its condition; `None` for a statement.
    pub holds: Option<bool>,
    /// The values that it saw or made.
    pub note: String,
    /// What it has compared, if it is a comparison.
    pub comparison: Option<Comparison>,
}

/// Traces an event that happens in the world `before`. Returns `None` if no rule is for it.
pub fn trace_event(play: &Play, before: &World, event: &Event) -> Option<Trace> {
    let (outcome, rules) = (&event.outcome, play.rules());
    let (me, all) = (outcome.actor, &rules.role(outcome.actor).rules);
    let mut registers = before.actors[me].registers.clone();

    let is_handled = matches!(event.step, Step::Deliver(_) | Step::Act(_)) && !outcome.lost;
    let envelope = outcome.envelope.as_ref().filter(|_| is_handled);
    let is_candidate = |(index, rule): &(usize, &Rule)| match (envelope, event.step) {
        (Some(envelope), _) => rule.handles_message(envelope.message.name),
        (_, Step::ActorFault(Fault::Restart, _)) => rule.trigger == Trigger::Restart,
        _ => outcome.rule == Some(*index) && rule.register_chosen_at_start().is_none(),
    };
    if let Step::ActorFault(Fault::Restart, _) = event.step {
        registers = initial_registers(rules.program, rules.cluster, me, Some(&registers)).ok()?;
    }

    let arguments = match envelope {
        Some(envelope) => envelope.message.carries.clone(),
        None => Vec::from_iter(outcome.argument.clone()),
    };
    let sender = envelope.map(|it| Value::Actor(it.from));
    let mut tracer = Tracer {
        play,
        world: before,
        me,
        registers,
        locals: arguments.iter().cloned().chain(sender).collect(),
        member: None,
        trace: Trace {
            arguments,
            ..Trace::default()
        },
        true_for: BTreeMap::new(),
    };
    for (index, rule) in all.iter().enumerate().filter(is_candidate) {
        if tracer.try_rule(index, rule) {
            break;
        }
    }

    // A queued message that a rule will take has only arrived so far.
    let is_queued = envelope.is_some_and(|it| is_queued_on_arrival(rules, me, &it.message));
    let has_only_arrived = is_queued && outcome.rule.is_none() && tracer.trace.ran.is_some();
    (!tracer.trace.tried.is_empty() && !has_only_arrived).then_some(tracer.trace)
}

/// Returns a value in its shortest form: `A2`, `{A1, A3}`, `[1:x, 2:y]`.
pub fn abbreviate(play: &Play, value: &Value) -> String {
    let text = write_value(play, value);
    match text.char_indices().nth(VALUE_LENGTH_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

fn write_value(play: &Play, value: &Value) -> String {
    let join = |values: &[Value], separator: &str| {
        let texts: Vec<String> = values.iter().map(|it| write_value(play, it)).collect();
        texts.join(separator)
    };
    let is_actor = |it: &Value| matches!(it, Value::Actor(_));
    match value {
        Value::Actor(who) => name_of_actor(play, *who),
        Value::Set(set) => {
            let members: Vec<Value> = actors_in_set(*set).map(Value::Actor).collect();
            format!("{{{}}}", join(&members, ", "))
        }
        // The player cannot tell such a list from a set.
        Value::List(all) if !all.is_empty() && all.iter().all(is_actor) => {
            format!("{{{}}}", join(all, ", "))
        }
        Value::List(all) | Value::Table(_, all) => format!("[{}]", join(all, ", ")),
        Value::Record(fields) => join(fields, ":"),
        _ => format::format_value(&play.program, &play.cluster, value),
    }
}

/// The only actor of a role has no number, and its letter alone would say little.
fn name_of_actor(play: &Play, actor: ActorId) -> String {
    let (role, cluster) = (play.rules().role(actor), &play.cluster);
    let own = (role.called.as_ref()).and_then(|it| it.actor_name(cluster.number_in_role(actor)));
    let is_only = cluster.actors_of_role(cluster.role_of(actor)).count() == 1;
    match own.or(is_only.then(|| role.display_name())) {
        Some(name) => name.to_string(),
        None => format::actor_abbreviation(&play.program, cluster, actor),
    }
}

/// Runs rules again, and writes down what it sees.
struct Tracer<'a> {
    play: &'a Play,
    world: &'a World,
    me: ActorId,
    registers: Vec<Value>,
    locals: Vec<Value>,
    /// The current member, in a loop over several.
    member: Option<String>,
    trace: Trace,
    /// The members for which each condition in such a loop has held so far.
    true_for: BTreeMap<usize, Vec<String>>,
}

impl Tracer<'_> {
    /// Returns whether the guards of a rule hold. If so, it is run.
    fn try_rule(&mut self, index: usize, rule: &Rule) -> bool {
        self.trace.tried.push(index);
        for (nth, guard) in rule.guards.iter().enumerate() {
            if !self.test(guard.range.start, Some(nth), &guard.condition) {
                return false;
            }
        }
        self.trace.ran = Some(index);
        self.run(&rule.body);
        true
    }

    fn run(&mut self, block: &[Statement]) {
        for statement in block {
            let mut note = String::new();
            match &statement.does {
                Instruction::If(condition, then, otherwise) => {
                    let holds = self.test(statement.range.start, None, condition);
                    self.run(if holds { then } else { otherwise });
                    continue;
                }
                Instruction::For(local, _, domain, body) => {
                    note = self.run_loop(usize::from(*local), domain, body);
                }
                Instruction::Set(register, expr) => {
                    let value = self.eval(expr);
                    if !is_constant(expr) && self.member.is_none() {
                        note = self.describe_change(&self.registers[*register], &value);
                    }
                    self.registers[*register] = value;
                }
                _ => {}
            }
            let mark = RowMark {
                holds: None,
                note,
                comparison: None,
            };
            (self.trace.marks).insert(statement.range.start, vec![Some(mark)]);
        }
    }

    /// A number is shown with the one before, as in `1 → 2`. An unchanged value is not shown.
    fn describe_change(&self, old: &Value, new: &Value) -> String {
        let [before, after] = [old, new].map(|it| abbreviate(self.play, it));
        match (old, new) {
            _ if old == new => String::new(),
            (Value::Number(_), Value::Number(_)) => format!("{before} → {after}"),
            _ => (self.play.words).format_text("rule_now", &[("value", &after)]),
        }
    }

    /// Runs a loop, and returns its members as text.
    fn run_loop(&mut self, local: usize, domain: &Expr, body: &[Statement]) -> String {
        let all = self.eval(domain);
        let members = collection_members(&all).unwrap_or_default();
        let outer = self.member.clone();
        for member in &members {
            if members.len() > 1 && outer.is_none() {
                self.member = Some(abbreviate(self.play, member));
            }
            self.locals.truncate(local);
            self.locals.push(member.clone());
            self.run(body);
        }
        self.locals.truncate(local);
        self.member = outer;
        abbreviate(self.play, &all)
    }

    /// Evaluates the condition of a line, and marks its rows.
    fn test(&mut self, offset: usize, guard: Option<usize>, condition: &Expr) -> bool {
        let mut marks = Vec::new();
        let holds = self.test_clauses(condition, true, &mut marks);

        // In a loop, the values differ from member to member.
        if let Some(member) = &self.member {
            let members = self.true_for.entry(offset).or_default();
            if holds && !members.contains(member) {
                members.push(member.clone());
            }
            let (words, which) = (&self.play.words, members.join(", "));
            let mark = |note| {
                let holds = Some(!members.is_empty());
                Some(RowMark {
                    holds,
                    note,
                    comparison: None,
                })
            };
            marks.fill(mark(String::new()));
            marks[0] = mark(match which.as_str() {
                "" => with_verdict(false, ""),
                _ => with_verdict(true, &words.format_text("rule_for", &[("which", &which)])),
            });
        }
        self.trace.marks.insert(offset, marks);
        let rule = self.trace.tried.last().copied().unwrap_or_default();
        self.trace.conditions.push(Condition {
            rule,
            offset,
            guard,
            holds,
        });
        holds
    }

    /// Adds an item to `marks` for each operand of `and` and `or`. Those that are not reached have
    /// no mark.
    fn test_clauses(
        &self,
        expr: &Expr,
        is_reached: bool,
        marks: &mut Vec<Option<RowMark>>,
    ) -> bool {
        if let Expr::Binary(operator @ (Operator::And | Operator::Or), left, right) = expr {
            let first = self.test_clauses(left, is_reached, marks);
            let is_decided = first == (*operator == Operator::Or);
            let second = self.test_clauses(right, is_reached && !is_decided, marks);
            return if is_decided { first } else { second };
        }

        let holds = is_reached && self.eval(expr) == Value::Truth(true);
        marks.push(is_reached.then(|| {
            let note = with_verdict(holds, &self.describe_values(expr, holds));
            RowMark {
                holds: Some(holds),
                note,
                comparison: self.compare(expr, holds),
            }
        }));
        holds
    }

    fn compare(&self, expr: &Expr, holds: bool) -> Option<Comparison> {
        let Expr::Binary(operator, left, right) = expr else {
            return None;
        };
        let mut registers = Vec::new();
        visit::walk_expressions(expr, &mut |part| {
            if let Expr::Register(id) = part {
                registers.push(*id);
            }
        });
        Some(Comparison {
            sign: signs_of(*operator)?[usize::from(holds)],
            values: [left, right].map(|it| self.eval(it)),
            registers,
        })
    }

    /// Returns a clause with its values: `1 < 2`.
    fn describe_values(&self, expr: &Expr, holds: bool) -> String {
        let text = |side: &Expr| abbreviate(self.play, &self.eval(side));
        if let Expr::Binary(operator, left, right) = expr
            && let Some(signs) = signs_of(*operator)
        {
            // `idle = idle` would say nothing.
            return match (signs[usize::from(holds)], is_constant(right)) {
                ("=", true) => String::new(),
                ("≠", true) => {
                    (self.play.words).format_text("rule_is", &[("value", &text(left))])
                }
                _ => format!("{} {} {}", text(left), signs[1], text(right)),
            };
        }

        let registers = &self.play.rules().role(self.me).registers;
        let mut named: Vec<String> = Vec::new();
        visit::walk_expressions(expr, &mut |part| {
            let Expr::Register(id) = part else { return };
            let item = format!("{} {}", registers[*id].name.replace('_', " "), text(part));
            let length: usize = named
                .iter()
                .chain([&item])
                .map(|it| it.chars().count())
                .sum();
            if !named.contains(&item) && length <= NAMED_VALUES_LENGTH_MAX {
                named.push(item);
            }
        });
        named.join(", ")
    }

    fn eval(&self, expr: &Expr) -> Value {
        let mut context = EvalContext {
            me: Some(self.me),
            registers: &self.registers,
            others: Some(self.world),
            locals: self.locals.as_slice().into(),
            ..EvalContext::new(&self.play.program, &self.play.cluster)
        };
        context.eval(expr).unwrap_or(Value::None)
    }
}

fn with_verdict(holds: bool, values: &str) -> String {
    let note = format!("{} {values}", if holds { '✓' } else { '✕' });
    note.trim_end().to_string()
}

fn is_constant(expr: &Expr) -> bool {
    matches!(expr, Expr::Value(_))
        || matches!(expr, Expr::Negative(inner) if matches!(**inner, Expr::Value(_)))
}

/// Returns the sign between two values if a comparison of them is false, and if it is true.
fn signs_of(operator: Operator) -> Option<[&'static str; 2]> {
    Some(match operator {
        Operator::Equal => ["≠", "="],
        Operator::Unequal => ["=", "≠"],
        Operator::Less => ["≥", "<"],
        Operator::LessOrEqual => [">", "≤"],
        Operator::Greater => ["≤", ">"],
        Operator::GreaterOrEqual => ["<", "≥"],
        Operator::In => ["not in", "in"],
        _ => return None,
    })
}
