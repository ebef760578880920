//! Runs one rule of one actor: its new registers, the messages it sends, and its sentence.
//!
//! Pure: a rule sees its own actor and its message, but no clock and no chance. Only an action that
//! looks at others sees their registers.

use crate::cluster::Cluster;
use crate::eval_expr::{EvalContext, InFlightMessage, RegisterLookup, collection_members};
use crate::format;
use crate::program::{
    Expr, Guard, Instruction, MessageId, Program, Rule, Statement, TextPart, Trigger,
};
use crate::value::{ActorId, Value, actors_in_set};
use serde::Serialize;
use std::ops::Range;

/// The maximum number of messages that an actor sends at once.
pub const SENDS_MAX: usize = 1_000;

/// The registers of an actor: a value for each register of its role.
pub type Registers = Vec<Value>;

/// A message and what it carries.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Message {
    /// Its type.
    pub name: MessageId,
    /// The values that it carries.
    pub carries: Vec<Value>,
}

/// A channel: the sender, the receiver, and whether it carries crash notifications.
pub type Channel = (ActorId, ActorId, bool);

impl Message {
    /// Returns the channel on which it travels. Each crash is notified on a channel of its own, so
    /// that no other message has to arrive first.
    pub fn channel(&self, program: &Program, from: ActorId, to: ActorId) -> Channel {
        match self.carries.first() {
            Some(Value::Actor(who)) if program.crash == Some(self.name) => (*who, to, true),
            _ => (from, to, false),
        }
    }

    /// Returns the message as claims see it while it is in flight.
    pub fn to_in_flight(&self, from: ActorId, to: ActorId) -> InFlightMessage {
        let ends = [from, to].map(Value::Actor);
        (
            self.name,
            Value::Record(self.carries.iter().cloned().chain(ends).collect()),
        )
    }

    /// Returns the initial locals of a rule that handles it: its values, and then its sender.
    fn values_and_sender(&self, from: ActorId) -> Vec<Value> {
        [self.carries.as_slice(), &[Value::Actor(from)]].concat()
    }

    /// Returns the approximate size of its values in bytes.
    pub fn size_in_bytes(&self) -> usize {
        self.carries.iter().map(Value::size_in_bytes).sum()
    }
}

/// A message that an actor sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutgoingMessage {
    /// The message itself.
    pub message: Message,
    /// The receiver.
    pub to: ActorId,
    /// The text that the picture shows for it; empty if the picture shows everything it carries.
    pub label: String,
}

/// An enabled action, with a choice of its parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActionChoice {
    /// The index of the action among the rules of its role.
    pub rule: usize,
    /// The index of its parameter in the set or list from which that is chosen; 0 if it has none.
    pub parameter_index: usize,
}

impl ActionChoice {
    /// Creates the choice of an action that has no parameter.
    pub const fn without_parameter(rule_index: usize) -> ActionChoice {
        ActionChoice {
            rule: rule_index,
            parameter_index: 0,
        }
    }
}

/// The result of running a rule: the actor's new registers, and its requests to the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    /// The index of the rule in its role.
    pub rule: usize,
    /// The parameter, if it is an action that has one.
    pub parameter: Option<Value>,
    /// The actor's registers afterwards.
    pub registers: Registers,
    /// The messages that it sends, in order.
    pub sends: Vec<OutgoingMessage>,
    /// The indices of the actions whose timers restart.
    pub resets: Vec<usize>,
    /// The text of its `say` statements.
    pub sentence: String,
}

/// An error while a rule or a claim is evaluated: the first of an empty list, a division by zero.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RuntimeError {
    /// The description of the error.
    pub message: String,
    /// The line that caused it, as a range of bytes in the source.
    pub range: Range<usize>,
}

impl RuntimeError {
    /// Returns a function for `map_err` that attaches this source range to a message.
    pub fn with_range(range: &Range<usize>) -> impl Fn(String) -> RuntimeError {
        move |message| RuntimeError {
            message,
            range: range.clone(),
        }
    }
}

/// The result of evaluating a rule or a claim.
pub type EvalResult<T> = Result<T, RuntimeError>;

/// Evaluates the rules of one actor in one state.
#[derive(Clone, Copy, Debug)]
pub struct RuleEvaluator<'a> {
    /// The protocol.
    pub program: &'a Program,
    /// The cast.
    pub cluster: &'a Cluster,
    /// The actor.
    pub actor: ActorId,
    /// Its registers.
    pub registers: &'a [Value],
    /// The registers of all actors. Without them, actions that read other actors are disabled.
    pub others: Option<&'a dyn RegisterLookup>,
    /// Whether its sentences are needed. If not, they are not created, but their values are still
    /// evaluated, so that errors are found.
    pub needs_sentences: bool,
    /// Whether the labels that the picture shows for its messages are needed.
    pub needs_labels: bool,
}

/// Evaluates the initial values of an actor's registers. After a crash, durable registers keep
/// their values from `before_crash`.
pub fn initial_registers(
    program: &Program,
    cluster: &Cluster,
    actor: ActorId,
    before_crash: Option<&[Value]>,
) -> EvalResult<Registers> {
    let role = &program.roles[cluster.role_of(actor)];
    let evaluator = RuleEvaluator {
        program,
        cluster,
        actor,
        registers: &[],
        others: None,
        needs_sentences: false,
        needs_labels: false,
    };

    let mut values = Vec::with_capacity(role.registers.len());
    for (index, register) in role.registers.iter().enumerate() {
        if let Some(before_crash) = before_crash.filter(|_| register.durable) {
            values.push(before_crash[index].clone());
            continue;
        }

        let first = evaluator.eval_context(&[]).eval(&register.first);
        let range = role.rules.first().map_or(0..0, |rule| rule.range.clone());
        values.push(first.map_err(RuntimeError::with_range(&range))?);
    }

    Ok(values)
}

impl<'a> RuleEvaluator<'a> {
    /// Runs the first rule for this message whose guards hold. Returns `None` if there is none.
    pub fn receive_message(&self, message: &Message, from: ActorId) -> EvalResult<Option<Effect>> {
        let locals = message.values_and_sender(from);
        self.run_first_enabled_rule(&locals, |rule| rule.handles_message(message.name))
    }

    /// Returns whether the guards of any rule for this message hold.
    pub fn accepts_message(&self, message: &Message, from: ActorId) -> EvalResult<bool> {
        let locals = message.values_and_sender(from);
        for rule in self.rules() {
            if rule.handles_message(message.name) && self.guards_hold(rule, &locals)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Runs the first rule `on restart` whose guards hold. Returns `None` if there is none.
    pub fn run_restart_rule(&self) -> EvalResult<Option<Effect>> {
        self.run_first_enabled_rule(&[], |rule| rule.trigger == Trigger::Restart)
    }

    /// Returns the actions whose guards hold, each with every parameter for which they do. The
    /// choice of an initial value is not among them.
    pub fn enabled_actions(&self) -> EvalResult<Vec<ActionChoice>> {
        let mut enabled_so_far = Vec::new();
        for (rule, action) in self.rules().iter().enumerate() {
            let can_look = !action.looks || self.others.is_some();
            if !can_look || !matches!(action.trigger, Trigger::Action { begins: None, .. }) {
                continue;
            }

            let Some(choices) = action.parameter_domain() else {
                if self.guards_hold(action, &[])? {
                    enabled_so_far.push(ActionChoice::without_parameter(rule));
                }
                continue;
            };

            for (parameter_index, parameter) in self
                .eval_parameter_domain(action, choices)?
                .into_iter()
                .enumerate()
            {
                if self.guards_hold(action, &[parameter])? {
                    enabled_so_far.push(ActionChoice {
                        rule,
                        parameter_index,
                    });
                }
            }
        }
        Ok(enabled_so_far)
    }

    /// Returns the possible initial locals of an action: one list for each value of its parameter.
    /// Without a parameter, there is one list, which is empty.
    pub fn possible_action_arguments(&self, rule: usize) -> EvalResult<Vec<Vec<Value>>> {
        let rule = &self.rules()[rule];
        let Some(choices) = rule.parameter_domain() else {
            return Ok(vec![Vec::new()]);
        };

        let values = self.eval_parameter_domain(rule, choices)?;
        Ok(values.into_iter().map(|value| vec![value]).collect())
    }

    /// Evaluates the set or list from which the parameter of an action is chosen.
    fn eval_parameter_domain(&self, rule: &Rule, choices: &Expr) -> EvalResult<Vec<Value>> {
        let domain = self.eval_context(&[]).eval(choices);
        domain
            .and_then(|domain| collection_members(&domain))
            .map_err(RuntimeError::with_range(&rule.range))
    }

    /// Runs an action. The caller has checked that it is enabled.
    pub fn run_action(
        &self,
        ActionChoice {
            rule,
            parameter_index,
        }: ActionChoice,
    ) -> EvalResult<Effect> {
        let action = &self.rules()[rule];
        let all = action
            .parameter_domain()
            .map(|all| self.eval_parameter_domain(action, all));
        let chosen = all
            .transpose()?
            .map(|mut all| all.swap_remove(parameter_index));

        let effect = self.run_rule(rule, chosen.as_slice())?;
        Ok(Effect {
            parameter: chosen,
            ..effect
        })
    }

    fn rules(&self) -> &'a [Rule] {
        &self.program.roles[self.cluster.role_of(self.actor)].rules
    }

    fn run_first_enabled_rule(
        &self,
        locals: &[Value],
        is_triggered: impl Fn(&Rule) -> bool,
    ) -> EvalResult<Option<Effect>> {
        for (index, rule) in self.rules().iter().enumerate() {
            if is_triggered(rule) && self.guards_hold(rule, locals)? {
                return self.run_rule(index, locals).map(Some);
            }
        }
        Ok(None)
    }

    /// Returns the first guard of an action that does not hold.
    pub fn guard_blocking_action(
        &self,
        ActionChoice {
            rule,
            parameter_index,
        }: ActionChoice,
    ) -> EvalResult<Option<&'a Guard>> {
        first_failing_guard(
            &self.rules()[rule],
            &mut self.eval_context(&self.possible_action_arguments(rule)?[parameter_index]),
        )
    }

    fn guards_hold(&self, rule: &'a Rule, locals: &[Value]) -> EvalResult<bool> {
        Ok(first_failing_guard(rule, &mut self.eval_context(locals))?.is_none())
    }

    fn run_rule(&self, rule_index: usize, locals: &[Value]) -> EvalResult<Effect> {
        let mut effect = Effect {
            rule: rule_index,
            parameter: None,
            registers: self.registers.to_vec(),
            sends: Vec::new(),
            resets: Vec::new(),
            sentence: String::new(),
        };

        self.run_block(&self.rules()[rule_index].body, locals, &mut effect)?;
        Ok(effect)
    }

    fn run_block(
        &self,
        block: &[Statement],
        locals: &[Value],
        effect: &mut Effect,
    ) -> EvalResult<()> {
        for statement in block {
            let to_error = RuntimeError::with_range(&statement.range);
            let evaluator = self.with_registers_from(effect);

            match &statement.does {
                Instruction::If(condition, then, otherwise) => {
                    let holds = evaluator
                        .eval_context(locals)
                        .eval_bool(condition)
                        .map_err(to_error)?;
                    self.run_block(if holds { then } else { otherwise }, locals, effect)?;
                }
                Instruction::For(local, _, domain, block) => {
                    // The domain is evaluated once, so changes in the body do not affect the
                    // iteration.
                    let domain = evaluator.eval_context(locals).eval(domain);
                    let domain = domain
                        .and_then(|domain| collection_members(&domain))
                        .map_err(to_error)?;

                    for member in domain {
                        let mut inner = locals[..usize::from(*local)].to_vec();
                        inner.push(member);
                        self.run_block(block, &inner, effect)?;
                    }
                }

                _ => self
                    .run_instruction(&statement.does, locals, effect)
                    .map_err(to_error)?,
            }
        }

        Ok(())
    }

    /// Returns an evaluator that sees the registers as the statements so far have left them.
    fn with_registers_from<'e>(&self, effect: &'e Effect) -> RuleEvaluator<'e>
    where
        'a: 'e,
    {
        RuleEvaluator {
            registers: &effect.registers,
            ..*self
        }
    }

    /// Runs a statement that contains no block.
    fn run_instruction(
        &self,
        instruction: &Instruction,
        locals: &[Value],
        effect: &mut Effect,
    ) -> Result<(), String> {
        let mut context = self.with_registers_from(effect).eval_context(locals);

        match instruction {
            Instruction::Set(register, value) => {
                let value = context.eval(value)?;
                effect.registers[*register] = value;
            }

            Instruction::Send(name, carried, to, texts) => {
                let carries = carried.iter().map(|value| context.eval(value));
                let message = Message {
                    name: *name,
                    carries: carries.collect::<Result<_, _>>()?,
                };

                // A single receiver is treated as a set with one bit.
                let receivers = match context.eval(to)? {
                    Value::Actor(actor) => 1 << actor.0,
                    Value::Set(set) => set,
                    _ => return Err("there is nobody to send it to".to_string()),
                };

                let label = self.render_message_label(texts, &mut context);
                effect
                    .sends
                    .extend(actors_in_set(receivers).map(|to| OutgoingMessage {
                        message: message.clone(),
                        to,
                        label: label.clone(),
                    }));
                if effect.sends.len() > SENDS_MAX {
                    return Err(format!("more than {SENDS_MAX} messages at once"));
                }
            }

            Instruction::Say(parts) => {
                let sentence = self.render_sentence(parts, &mut context)?;
                if !effect.sentence.is_empty() {
                    effect.sentence.push(' ');
                }
                effect.sentence.push_str(&sentence);
            }

            Instruction::Reset(rule) => effect.resets.push(usize::from(*rule)),
            Instruction::If(..) | Instruction::For(..) => unreachable!("blocks are run above"),
        }

        Ok(())
    }

    /// Renders a sentence. If it is not needed, only evaluates its values and returns an empty
    /// text.
    fn render_sentence(
        &self,
        parts: &[TextPart],
        context: &mut EvalContext<'_>,
    ) -> Result<String, String> {
        if self.needs_sentences {
            return format::interpolate(self.program, self.cluster, parts, context);
        }

        for part in parts {
            if let TextPart::Value(value) = part {
                context.eval(value)?;
            }
        }
        Ok(String::new())
    }

    /// Renders the first label whose condition holds; empty if labels are not needed.
    fn render_message_label(
        &self,
        texts: &[(Expr, Vec<TextPart>)],
        context: &mut EvalContext<'_>,
    ) -> String {
        // A label only decorates the picture, so an error in it must not stop the rule.
        let mut texts = texts.iter().filter(|_| self.needs_labels);
        let text = texts.find(|(condition, _)| context.eval_bool(condition) == Ok(true));
        text.map_or(String::new(), |(_, parts)| {
            format::interpolate_lossy(self.program, self.cluster, parts, context)
        })
    }

    fn eval_context<'l>(&self, locals: &'l [Value]) -> EvalContext<'l>
    where
        'a: 'l,
    {
        EvalContext {
            me: Some(self.actor),
            registers: self.registers,
            others: self.others,
            locals: locals.into(),
            ..EvalContext::new(self.program, self.cluster)
        }
    }
}

/// Returns the first guard of a rule that does not hold.
fn first_failing_guard<'r>(
    rule: &'r Rule,
    context: &mut EvalContext<'_>,
) -> EvalResult<Option<&'r Guard>> {
    for guard in &rule.guards {
        let holds = context.eval_bool(&guard.condition);
        if !holds.map_err(RuntimeError::with_range(&guard.range))? {
            return Ok(Some(guard));
        }
    }
    Ok(None)
}
