//! Runs one rule of one actor: its new registers, the messages it sends, and its sentence.
//!
//! Pure: a rule sees its own actor and its message, but no clock and no chance. Only an action that
//! looks at others sees their registers.

use crate::cluster::Cluster;
use crate::frame::{Everyone, Frame, UnderWay, members_of};
use crate::program::{
    Expr, Guard, Instruction, MessageId, Program, Rule, Statement, TextPart, Trigger,
};
use crate::show;
use crate::value::{ActorId, Value, members};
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
    pub fn under_way(&self, from: ActorId, to: ActorId) -> UnderWay {
        let ends = [from, to].map(Value::Actor);
        (
            self.name,
            Value::Record(self.carries.iter().cloned().chain(ends).collect()),
        )
    }

    /// Returns the initial locals of a rule that handles it: its values, and then its sender.
    fn locals(&self, from: ActorId) -> Vec<Value> {
        [self.carries.as_slice(), &[Value::Actor(from)]].concat()
    }

    /// Returns the approximate size of its values in bytes.
    pub fn bytes(&self) -> usize {
        self.carries.iter().map(Value::bytes).sum()
    }
}

/// A message that an actor sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent {
    /// The message itself.
    pub message: Message,
    /// The receiver.
    pub to: ActorId,
    /// The text that the picture shows for it; empty if the picture shows everything it carries.
    pub shown: String,
}

/// An enabled action, with a choice of its parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The index of the action among the rules of its role.
    pub rule: usize,
    /// The index of its parameter in the set or list from which that is chosen; 0 if it has none.
    pub nth: usize,
}

impl Choice {
    /// Creates the choice of an action that has no parameter.
    pub const fn only(rule_index: usize) -> Choice {
        Choice {
            rule: rule_index,
            nth: 0,
        }
    }
}

/// The result of running a rule: the actor's new registers, and its requests to the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    /// The index of the rule in its role.
    pub rule: usize,
    /// The parameter, if it is an action that has one.
    pub chosen: Option<Value>,
    /// The actor's registers afterwards.
    pub registers: Registers,
    /// The messages that it sends, in order.
    pub sends: Vec<Sent>,
    /// The indices of the actions whose timers restart.
    pub resets: Vec<usize>,
    /// The text of its `say` statements.
    pub said: String,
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
    pub fn at(range: &Range<usize>) -> impl Fn(String) -> RuntimeError {
        move |message| RuntimeError {
            message,
            range: range.clone(),
        }
    }
}

/// The result of evaluating a rule or a claim.
pub type Computed<T> = Result<T, RuntimeError>;

/// Evaluates the rules of one actor in one state.
#[derive(Clone, Copy, Debug)]
pub struct Acting<'a> {
    /// The protocol.
    pub program: &'a Program,
    /// The cast.
    pub cluster: &'a Cluster,
    /// The actor.
    pub actor: ActorId,
    /// Its registers.
    pub registers: &'a [Value],
    /// The registers of all actors. Without them, it does no action that looks at others.
    pub others: Option<&'a dyn Everyone>,
    /// Whether its sentences are needed. If not, they are not created, but their values are still
    /// evaluated, so that errors are found.
    pub is_heard: bool,
    /// Whether the labels that the picture shows for its messages are needed.
    pub is_seen: bool,
}

/// Evaluates the initial values of an actor's registers. After a crash, durable registers keep
/// their values from `before_crash`.
pub fn first(
    program: &Program,
    cluster: &Cluster,
    actor: ActorId,
    before_crash: Option<&[Value]>,
) -> Computed<Registers> {
    let role = &program.roles[cluster.role(actor)];
    let evaluator = Acting {
        program,
        cluster,
        actor,
        registers: &[],
        others: None,
        is_heard: false,
        is_seen: false,
    };

    let mut values = Vec::with_capacity(role.registers.len());
    for (index, register) in role.registers.iter().enumerate() {
        if let Some(before_crash) = before_crash.filter(|_| register.durable) {
            values.push(before_crash[index].clone());
            continue;
        }

        let first = evaluator.frame(&[]).value(&register.first);
        let range = role.rules.first().map_or(0..0, |rule| rule.range.clone());
        values.push(first.map_err(RuntimeError::at(&range))?);
    }

    Ok(values)
}

impl<'a> Acting<'a> {
    /// Runs the first rule for this message whose guards hold. Returns `None` if there is none.
    pub fn receive(&self, message: &Message, from: ActorId) -> Computed<Option<Effect>> {
        let locals = message.locals(from);
        self.first_that_fits(&locals, |rule| rule.is_for(message.name))
    }

    /// Returns whether the guards of any rule for this message hold.
    pub fn takes(&self, message: &Message, from: ActorId) -> Computed<bool> {
        let locals = message.locals(from);
        for rule in self.rules() {
            if rule.is_for(message.name) && self.holds(rule, &locals)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Runs the first rule `on restart` whose guards hold. Returns `None` if there is none.
    pub fn restart(&self) -> Computed<Option<Effect>> {
        self.first_that_fits(&[], |rule| rule.trigger == Trigger::Restart)
    }

    /// Returns the actions whose guards hold, each with every parameter for which they do. The
    /// choice of an initial value is not among them.
    pub fn enabled(&self) -> Computed<Vec<Choice>> {
        let mut enabled_so_far = Vec::new();
        for (rule, action) in self.rules().iter().enumerate() {
            let can_look = !action.looks || self.others.is_some();
            if !can_look || !matches!(action.trigger, Trigger::Action { begins: None, .. }) {
                continue;
            }

            let Some(choices) = action.choices() else {
                if self.holds(action, &[])? {
                    enabled_so_far.push(Choice::only(rule));
                }
                continue;
            };

            for (parameter_index, parameter) in
                self.chosen_from(action, choices)?.into_iter().enumerate()
            {
                if self.holds(action, &[parameter])? {
                    enabled_so_far.push(Choice {
                        rule,
                        nth: parameter_index,
                    });
                }
            }
        }
        Ok(enabled_so_far)
    }

    /// Returns the possible initial locals of an action: one list for each value of its parameter.
    /// Without a parameter, there is one list, which is empty.
    pub fn parameters(&self, rule: usize) -> Computed<Vec<Vec<Value>>> {
        let rule = &self.rules()[rule];
        let Some(choices) = rule.choices() else {
            return Ok(vec![Vec::new()]);
        };

        let values = self.chosen_from(rule, choices)?;
        Ok(values.into_iter().map(|value| vec![value]).collect())
    }

    /// Evaluates the set or list from which the parameter of an action is chosen.
    fn chosen_from(&self, rule: &Rule, choices: &Expr) -> Computed<Vec<Value>> {
        let domain = self.frame(&[]).value(choices);
        domain
            .and_then(|domain| members_of(&domain))
            .map_err(RuntimeError::at(&rule.range))
    }

    /// Runs an action. The caller has checked that it is enabled.
    pub fn act(
        &self,
        Choice {
            rule,
            nth: parameter_index,
        }: Choice,
    ) -> Computed<Effect> {
        let action = &self.rules()[rule];
        let all = action.choices().map(|all| self.chosen_from(action, all));
        let chosen = all
            .transpose()?
            .map(|mut all| all.swap_remove(parameter_index));

        let effect = self.run(rule, chosen.as_slice())?;
        Ok(Effect { chosen, ..effect })
    }

    fn rules(&self) -> &'a [Rule] {
        &self.program.roles[self.cluster.role(self.actor)].rules
    }

    fn first_that_fits(
        &self,
        locals: &[Value],
        is_triggered: impl Fn(&Rule) -> bool,
    ) -> Computed<Option<Effect>> {
        for (index, rule) in self.rules().iter().enumerate() {
            if is_triggered(rule) && self.holds(rule, locals)? {
                return self.run(index, locals).map(Some);
            }
        }
        Ok(None)
    }

    /// Returns the first guard of an action that does not hold.
    pub fn refused_by(
        &self,
        Choice {
            rule,
            nth: parameter_index,
        }: Choice,
    ) -> Computed<Option<&'a Guard>> {
        failing(
            &self.rules()[rule],
            &mut self.frame(&self.parameters(rule)?[parameter_index]),
        )
    }

    fn holds(&self, rule: &'a Rule, locals: &[Value]) -> Computed<bool> {
        Ok(failing(rule, &mut self.frame(locals))?.is_none())
    }

    fn run(&self, rule_index: usize, locals: &[Value]) -> Computed<Effect> {
        let mut effect = Effect {
            rule: rule_index,
            chosen: None,
            registers: self.registers.to_vec(),
            sends: Vec::new(),
            resets: Vec::new(),
            said: String::new(),
        };

        self.block(&self.rules()[rule_index].body, locals, &mut effect)?;
        Ok(effect)
    }

    fn block(&self, block: &[Statement], locals: &[Value], effect: &mut Effect) -> Computed<()> {
        for statement in block {
            let to_error = RuntimeError::at(&statement.range);
            let evaluator = self.after(effect);

            match &statement.does {
                Instruction::If(condition, then, otherwise) => {
                    let holds = evaluator.frame(locals).truth(condition).map_err(to_error)?;
                    self.block(if holds { then } else { otherwise }, locals, effect)?;
                }
                Instruction::For(local, _, domain, block) => {
                    let domain = evaluator.frame(locals).value(domain);
                    let domain = domain
                        .and_then(|domain| members_of(&domain))
                        .map_err(to_error)?;

                    for member in domain {
                        let mut inner = locals[..usize::from(*local)].to_vec();
                        inner.push(member);
                        self.block(block, &inner, effect)?;
                    }
                }

                _ => self
                    .step(&statement.does, locals, effect)
                    .map_err(to_error)?,
            }
        }

        Ok(())
    }

    /// Returns an evaluator that sees the registers as the statements so far have left them.
    fn after<'e>(&self, effect: &'e Effect) -> Acting<'e>
    where
        'a: 'e,
    {
        Acting {
            registers: &effect.registers,
            ..*self
        }
    }

    /// Runs a statement that contains no block.
    fn step(
        &self,
        instruction: &Instruction,
        locals: &[Value],
        effect: &mut Effect,
    ) -> Result<(), String> {
        let mut frame = self.after(effect).frame(locals);

        match instruction {
            Instruction::Set(register, value) => {
                let value = frame.value(value)?;
                effect.registers[*register] = value;
            }

            Instruction::Send(name, carried, to, texts) => {
                let carries = carried.iter().map(|value| frame.value(value));
                let message = Message {
                    name: *name,
                    carries: carries.collect::<Result<_, _>>()?,
                };

                let receivers = match frame.value(to)? {
                    Value::Actor(actor) => 1 << actor.0,
                    Value::Set(set) => set,
                    _ => return Err("there is nobody to send it to".to_string()),
                };

                let label = self.shown_as(texts, &mut frame);
                effect.sends.extend(members(receivers).map(|to| Sent {
                    message: message.clone(),
                    to,
                    shown: label.clone(),
                }));
                if effect.sends.len() > SENDS_MAX {
                    return Err(format!("more than {SENDS_MAX} messages at once"));
                }
            }

            Instruction::Say(parts) => {
                let sentence = self.sentence(parts, &mut frame)?;
                if !effect.said.is_empty() {
                    effect.said.push(' ');
                }
                effect.said.push_str(&sentence);
            }

            Instruction::Reset(rule) => effect.resets.push(usize::from(*rule)),
            Instruction::If(..) | Instruction::For(..) => unreachable!("blocks are run above"),
        }

        Ok(())
    }

    /// Renders a sentence. If it is not needed, only evaluates its values and returns an empty
    /// text.
    fn sentence(&self, parts: &[TextPart], frame: &mut Frame<'_>) -> Result<String, String> {
        if self.is_heard {
            return show::text(self.program, self.cluster, parts, frame);
        }

        for part in parts {
            if let TextPart::Value(value) = part {
                frame.value(value)?;
            }
        }
        Ok(String::new())
    }

    /// Renders the first label whose condition holds; empty if labels are not needed.
    fn shown_as(&self, texts: &[(Expr, Vec<TextPart>)], frame: &mut Frame<'_>) -> String {
        let mut texts = texts.iter().filter(|_| self.is_seen);
        let text = texts.find(|(condition, _)| frame.truth(condition) == Ok(true));
        text.map_or(String::new(), |(_, parts)| {
            show::text_so_far(self.program, self.cluster, parts, frame)
        })
    }

    fn frame<'l>(&self, locals: &'l [Value]) -> Frame<'l>
    where
        'a: 'l,
    {
        Frame {
            me: Some(self.actor),
            registers: self.registers,
            others: self.others,
            locals: locals.into(),
            ..Frame::new(self.program, self.cluster)
        }
    }
}

/// Returns the first guard of a rule that does not hold.
fn failing<'r>(rule: &'r Rule, frame: &mut Frame<'_>) -> Computed<Option<&'r Guard>> {
    for guard in &rule.guards {
        let holds = frame.truth(&guard.condition);
        if !holds.map_err(RuntimeError::at(&guard.range))? {
            return Ok(Some(guard));
        }
    }
    Ok(None)
}
