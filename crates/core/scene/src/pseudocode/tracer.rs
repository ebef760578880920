//! Turns an event into a [`Trace`], by running its rules again on a copy of the actor's registers.
//! `web/player/simulation/trace.js` does the same while a page plays.

use crate::play::Play;
use crate::pseudocode::relation::ValueRelation;
use crate::pseudocode::trace::{Comparison, Condition, RowMark, Trace};
use crate::pseudocode::values::abbreviate;
use protocol::ast::Operator;
use protocol::eval_expr::{EvalContext, collection_members};
use protocol::evaluate::initial_registers;
use protocol::program::{Expr, Instruction, Rule, Statement, Trigger};
use protocol::value::{ActorId, Value};
use protocol::visit;
use simulation::fault::Fault;
use simulation::timeline::Event;
use simulation::world::{Envelope, Step, World, is_queued_on_arrival};
use std::collections::BTreeMap;

/// The maximum number of characters in a list of registers with their values.
const NAMED_VALUES_LENGTH_MAX: usize = 30;

/// Traces an event that happens in the world `before`. Returns `None` if no rule is for it.
pub fn trace_event(play: &Play, before: &World, event: &Event) -> Option<Trace> {
    let rules = play.rules();
    let outcome = &event.outcome;
    let me = outcome.actor;

    let mut registers = before.actors[me].registers.clone();
    if let Step::ActorFault(Fault::Restart, _) = event.step {
        registers = initial_registers(rules.program, rules.cluster, me, Some(&registers)).ok()?;
    }

    let envelope = arrival_in(event);
    let arguments = match envelope {
        Some(envelope) => envelope.message.carries.clone(),
        None => Vec::from_iter(outcome.argument.clone()),
    };
    let sender = envelope.map(|envelope| Value::Actor(envelope.from));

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
    for (index, rule) in rules.role(me).rules.iter().enumerate() {
        if is_rule_for(event, index, rule) && tracer.try_rule(index, rule) {
            break;
        }
    }
    let trace = tracer.trace;

    // A queued message that a rule will take has only arrived so far.
    let is_queued =
        envelope.is_some_and(|envelope| is_queued_on_arrival(rules, me, &envelope.message));
    let has_only_arrived = is_queued && outcome.rule.is_none() && trace.ran.is_some();
    if trace.tried.is_empty() || has_only_arrived {
        return None;
    }
    Some(trace)
}

/// Returns the message that has reached its receiver in an event, or that the event has handled.
pub(crate) fn arrival_in(event: &Event) -> Option<&Envelope> {
    match event.step {
        Step::Deliver(_) | Step::Act(_) if !event.outcome.lost => event.outcome.envelope.as_ref(),
        _ => None,
    }
}

/// Returns whether an event can trigger a rule, which has this index in its role.
fn is_rule_for(event: &Event, index: usize, rule: &Rule) -> bool {
    if let Some(envelope) = arrival_in(event) {
        return rule.handles_message(envelope.message.name);
    }
    match event.step {
        Step::ActorFault(Fault::Restart, _) => rule.trigger == Trigger::Restart,
        _ => event.outcome.rule == Some(index) && rule.register_chosen_at_start().is_none(),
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

            let marks = vec![Some(RowMark::ran(note))];
            self.trace.marks.insert(statement.range.start, marks);
        }
    }

    /// A number is shown with the one before, as in `1 → 2`. An unchanged value is not shown.
    fn describe_change(&self, old: &Value, new: &Value) -> String {
        if old == new {
            return String::new();
        }

        let after = abbreviate(self.play, new);
        if let (Value::Number(_), Value::Number(_)) = (old, new) {
            return format!("{} → {after}", abbreviate(self.play, old));
        }
        self.play
            .words()
            .format_text("rule_now", &[("value", &after)])
    }

    /// Runs a loop, and returns its members as text.
    fn run_loop(&mut self, local: usize, domain: &Expr, body: &[Statement]) -> String {
        let collection = self.eval(domain);
        let members = collection_members(&collection).unwrap_or_default();

        // In nested loops, the marks name the members of the outermost one that has several.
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
        abbreviate(self.play, &collection)
    }

    /// Evaluates the condition of a line, and marks its rows.
    fn test(&mut self, offset: usize, guard: Option<usize>, condition: &Expr) -> bool {
        let mut marks = Vec::new();
        let holds = self.test_clauses(condition, true, &mut marks);

        // In a loop, the values differ from member to member, so the marks list members instead.
        if let Some(member) = &self.member {
            let members = self.true_for.entry(offset).or_default();
            if holds && !members.contains(member) {
                members.push(member.clone());
            }
            mark_loop_condition(self.play, members, &mut marks);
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

        if !is_reached {
            marks.push(None);
            return false;
        }

        let holds = self.eval(expr) == Value::Truth(true);
        marks.push(Some(RowMark {
            holds: Some(holds),
            note: with_verdict(holds, &self.describe_values(expr, holds)),
            comparison: self.compare(expr, holds),
        }));
        holds
    }

    /// Returns what a clause has compared, if it is a comparison.
    fn compare(&self, expr: &Expr, holds: bool) -> Option<Comparison> {
        let Expr::Binary(operator, left, right) = expr else {
            return None;
        };
        let tested = ValueRelation::tested_by(*operator)?;

        let mut registers = Vec::new();
        visit::walk_expressions(expr, &mut |part| {
            if let Expr::Register(id) = part {
                registers.push(*id);
            }
        });
        Some(Comparison {
            left: self.eval(left),
            right: self.eval(right),
            relation: tested.negated_unless(holds),
            registers,
        })
    }

    /// Returns a clause with its values: `1 < 2`.
    fn describe_values(&self, expr: &Expr, holds: bool) -> String {
        let Expr::Binary(operator, left, right) = expr else {
            return self.describe_registers(expr);
        };
        let Some(tested) = ValueRelation::tested_by(*operator) else {
            return self.describe_registers(expr);
        };

        match tested.negated_unless(holds) {
            // `idle = idle` would say nothing.
            ValueRelation::Equal if is_constant(right) => String::new(),
            ValueRelation::Unequal if is_constant(right) => {
                let value = self.eval_to_text(left);
                self.play
                    .words()
                    .format_text("rule_is", &[("value", &value)])
            }
            _ => {
                let left = self.eval_to_text(left);
                let right = self.eval_to_text(right);
                format!("{left} {} {right}", tested.sign())
            }
        }
    }

    /// Lists the registers in a clause with their values, as far as they fit.
    fn describe_registers(&self, expr: &Expr) -> String {
        let registers = &self.play.rules().role(self.me).registers;
        let mut items: Vec<String> = Vec::new();
        let mut length = 0;
        visit::walk_expressions(expr, &mut |part| {
            let Expr::Register(id) = part else { return };
            let name = registers[*id].name.replace('_', " ");
            let item = format!("{name} {}", self.eval_to_text(part));

            let new_length = length + item.chars().count();
            if !items.contains(&item) && new_length <= NAMED_VALUES_LENGTH_MAX {
                items.push(item);
                length = new_length;
            }
        });
        items.join(", ")
    }

    fn eval_to_text(&self, expr: &Expr) -> String {
        abbreviate(self.play, &self.eval(expr))
    }

    fn eval(&self, expr: &Expr) -> Value {
        let mut context = EvalContext {
            me: Some(self.me),
            registers: &self.registers,
            others: Some(self.world),
            locals: self.locals.as_slice().into(),
            ..EvalContext::new(self.play.program(), self.play.cluster())
        };
        context.eval(expr).unwrap_or(Value::None)
    }
}

/// Replaces the marks of a condition in a loop. Its first row names the members for which it held.
fn mark_loop_condition(play: &Play, members: &[String], marks: &mut [Option<RowMark>]) {
    let which = members.join(", ");
    let note = if which.is_empty() {
        with_verdict(false, "")
    } else {
        let text = play.words().format_text("rule_for", &[("which", &which)]);
        with_verdict(true, &text)
    };

    let mark = RowMark {
        holds: Some(!members.is_empty()),
        note: String::new(),
        comparison: None,
    };
    marks.fill(Some(mark.clone()));
    marks[0] = Some(RowMark { note, ..mark });
}

fn with_verdict(holds: bool, values: &str) -> String {
    let note = format!("{} {values}", if holds { '✓' } else { '✕' });
    note.trim_end().to_string()
}

fn is_constant(expr: &Expr) -> bool {
    matches!(expr, Expr::Value(_))
        || matches!(expr, Expr::Negative(inner) if matches!(**inner, Expr::Value(_)))
}
