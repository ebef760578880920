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
    /// Its position in the program.
    pub name: MessageId,
    /// The values that it carries.
    pub carries: Vec<Value>,
}

/// A channel: two actors, and whether what travels on it tells of a crash.
pub type Channel = (ActorId, ActorId, bool);

impl Message {
    /// The channel on which it travels. Each crash is told on a channel of its own, so that no
    /// other message has to arrive before.
    pub fn channel(&self, program: &Program, from: ActorId, to: ActorId) -> Channel {
        match self.carries.first() {
            Some(Value::Actor(who)) if program.crash == Some(self.name) => (*who, to, true),
            _ => (from, to, false),
        }
    }

    /// It as claims see it while it is under way from one actor to another.
    pub fn under_way(&self, from: ActorId, to: ActorId) -> UnderWay {
        let ends = [from, to].map(Value::Actor);
        (
            self.name,
            Value::Record(self.carries.iter().cloned().chain(ends).collect()),
        )
    }

    /// The locals with which a rule for it begins: what it carries, and its sender.
    fn locals(&self, from: ActorId) -> Vec<Value> {
        [self.carries.as_slice(), &[Value::Actor(from)]].concat()
    }

    /// The approximate size of its values in bytes.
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

/// An action that an actor can do now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The position of the action among the rules of its role.
    pub rule: usize,
    /// The position of its parameter in the set or list from which that is chosen; 0 if the action
    /// has none.
    pub nth: usize,
}

impl Choice {
    /// An action without a parameter.
    pub const fn only(rule: usize) -> Choice {
        Choice { rule, nth: 0 }
    }
}

/// What a rule does to its actor, and what it asks of the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    /// The position of the rule in its role.
    pub rule: usize,
    /// The parameter, if it is an action that has one.
    pub chosen: Option<Value>,
    /// The actor's registers afterwards.
    pub registers: Registers,
    /// The messages that it sends, in order.
    pub sends: Vec<Sent>,
    /// The actions, as positions of rules, whose wait begins again.
    pub resets: Vec<usize>,
    /// Its sentence.
    pub said: String,
}

/// An error while a rule or a claim is evaluated: the first of an empty list, a division by zero.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RuntimeError {
    /// What went wrong.
    pub message: String,
    /// The line that caused it, as a range of bytes in the source.
    pub range: Range<usize>,
}

impl RuntimeError {
    /// Turns what went wrong into an error of a line.
    pub fn at(range: &Range<usize>) -> impl Fn(String) -> RuntimeError {
        move |message| RuntimeError {
            message,
            range: range.clone(),
        }
    }
}

/// What rules and claims compute.
pub type Computed<T> = Result<T, RuntimeError>;

/// An actor that is about to do something.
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
    /// Whether the texts that the picture shows for its messages are needed.
    pub is_seen: bool,
}

/// The first values of an actor's registers. Durable registers keep the values in `kept`, if given.
pub fn first(
    program: &Program,
    cluster: &Cluster,
    actor: ActorId,
    kept: Option<&[Value]>,
) -> Computed<Registers> {
    let role = &program.roles[cluster.role(actor)];
    let acting = Acting {
        program,
        cluster,
        actor,
        registers: &[],
        others: None,
        is_heard: false,
        is_seen: false,
    };

    let mut all = Vec::with_capacity(role.registers.len());
    for (nth, register) in role.registers.iter().enumerate() {
        if let Some(kept) = kept.filter(|_| register.durable) {
            all.push(kept[nth].clone());
            continue;
        }

        let first = acting.frame(&[]).value(&register.first);
        let range = role.rules.first().map_or(0..0, |rule| rule.range.clone());
        all.push(first.map_err(RuntimeError::at(&range))?);
    }

    Ok(all)
}

impl<'a> Acting<'a> {
    /// The effect of a message: runs the first rule for it whose guards hold. `None` if there is
    /// none.
    pub fn receive(&self, message: &Message, from: ActorId) -> Computed<Option<Effect>> {
        let locals = message.locals(from);
        self.first_that_fits(&locals, |rule| rule.is_for(message.name))
    }

    /// Whether a message has an effect: whether the guards of a rule for it hold.
    pub fn takes(&self, message: &Message, from: ActorId) -> Computed<bool> {
        let locals = message.locals(from);
        for rule in self.rules() {
            if rule.is_for(message.name) && self.holds(rule, &locals)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The effect of a restart after a crash.
    pub fn restart(&self) -> Computed<Option<Effect>> {
        self.first_that_fits(&[], |rule| rule.trigger == Trigger::Restart)
    }

    /// The actions whose guards hold, each with every parameter for which they do. The choice of a
    /// first value is not among them.
    pub fn enabled(&self) -> Computed<Vec<Choice>> {
        let mut all = Vec::new();
        for (rule, it) in self.rules().iter().enumerate() {
            let can_look = !it.looks || self.others.is_some();
            if !can_look || !matches!(it.trigger, Trigger::Action { begins: None, .. }) {
                continue;
            }

            let Some(choices) = it.choices() else {
                if self.holds(it, &[])? {
                    all.push(Choice::only(rule));
                }
                continue;
            };

            for (nth, parameter) in self.chosen_from(it, choices)?.into_iter().enumerate() {
                if self.holds(it, &[parameter])? {
                    all.push(Choice { rule, nth });
                }
            }
        }
        Ok(all)
    }

    /// The locals with which an action can begin: one list for each parameter that may be chosen.
    /// Without a parameter, there is one list, which is empty.
    pub fn parameters(&self, rule: usize) -> Computed<Vec<Vec<Value>>> {
        let rule = &self.rules()[rule];
        let Some(choices) = rule.choices() else {
            return Ok(vec![Vec::new()]);
        };

        let all = self.chosen_from(rule, choices)?;
        Ok(all.into_iter().map(|one| vec![one]).collect())
    }

    /// The values from which the parameter of an action is chosen.
    fn chosen_from(&self, rule: &Rule, choices: &Expr) -> Computed<Vec<Value>> {
        let all = self.frame(&[]).value(choices);
        all.and_then(|all| members_of(&all))
            .map_err(RuntimeError::at(&rule.range))
    }

    /// The effect of an action that is enabled.
    pub fn act(&self, Choice { rule, nth }: Choice) -> Computed<Effect> {
        let action = &self.rules()[rule];
        let all = action.choices().map(|all| self.chosen_from(action, all));
        let chosen = all.transpose()?.map(|mut all| all.swap_remove(nth));

        let effect = self.run(rule, chosen.as_slice())?;
        Ok(Effect { chosen, ..effect })
    }

    fn rules(&self) -> &'a [Rule] {
        &self.program.roles[self.cluster.role(self.actor)].rules
    }

    fn first_that_fits(
        &self,
        locals: &[Value],
        is_for: impl Fn(&Rule) -> bool,
    ) -> Computed<Option<Effect>> {
        for (nth, rule) in self.rules().iter().enumerate() {
            if is_for(rule) && self.holds(rule, locals)? {
                return self.run(nth, locals).map(Some);
            }
        }
        Ok(None)
    }

    /// The first guard of an action that does not hold.
    pub fn refused_by(&self, Choice { rule, nth }: Choice) -> Computed<Option<&'a Guard>> {
        failing(
            &self.rules()[rule],
            &mut self.frame(&self.parameters(rule)?[nth]),
        )
    }

    fn holds(&self, rule: &'a Rule, locals: &[Value]) -> Computed<bool> {
        Ok(failing(rule, &mut self.frame(locals))?.is_none())
    }

    fn run(&self, nth: usize, locals: &[Value]) -> Computed<Effect> {
        let mut effect = Effect {
            rule: nth,
            chosen: None,
            registers: self.registers.to_vec(),
            sends: Vec::new(),
            resets: Vec::new(),
            said: String::new(),
        };

        self.block(&self.rules()[nth].body, locals, &mut effect)?;
        Ok(effect)
    }

    fn block(&self, block: &[Statement], locals: &[Value], effect: &mut Effect) -> Computed<()> {
        for statement in block {
            let fault = RuntimeError::at(&statement.range);
            let acting = self.after(effect);

            match &statement.does {
                Instruction::If(condition, then, other) => {
                    let holds = acting.frame(locals).truth(condition).map_err(fault)?;
                    self.block(if holds { then } else { other }, locals, effect)?;
                }
                Instruction::For(local, _, all, block) => {
                    let all = acting.frame(locals).value(all);
                    let all = all.and_then(|all| members_of(&all)).map_err(fault)?;

                    for member in all {
                        let mut inner = locals[..usize::from(*local)].to_vec();
                        inner.push(member);
                        self.block(block, &inner, effect)?;
                    }
                }

                _ => self.step(&statement.does, locals, effect).map_err(fault)?,
            }
        }

        Ok(())
    }

    /// The same actor, with the registers that it has now.
    fn after<'e>(&self, effect: &'e Effect) -> Acting<'e>
    where
        'a: 'e,
    {
        Acting {
            registers: &effect.registers,
            ..*self
        }
    }

    fn step(
        &self,
        does: &Instruction,
        locals: &[Value],
        effect: &mut Effect,
    ) -> Result<(), String> {
        let mut frame = self.after(effect).frame(locals);

        match does {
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

                let whom = match frame.value(to)? {
                    Value::Actor(actor) => 1 << actor.0,
                    Value::Set(set) => set,
                    _ => return Err("there is nobody to send it to".to_string()),
                };

                let shown = self.shown_as(texts, &mut frame);
                effect.sends.extend(members(whom).map(|to| Sent {
                    message: message.clone(),
                    to,
                    shown: shown.clone(),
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

    /// A sentence; empty if it is not needed.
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

    /// The text that the picture shows for a message; empty if it is not needed.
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

/// The first guard of a rule that does not hold.
fn failing<'r>(rule: &'r Rule, frame: &mut Frame<'_>) -> Computed<Option<&'r Guard>> {
    for guard in &rule.guards {
        let holds = frame.truth(&guard.condition);
        if !holds.map_err(RuntimeError::at(&guard.range))? {
            return Ok(Some(guard));
        }
    }
    Ok(None)
}
