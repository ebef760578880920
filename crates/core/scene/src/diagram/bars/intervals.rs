//! Turns the states of a story into intervals on lanes. `web/player/diagram/bars.js` does the same
//! for the run that a reader plays.

use crate::diagram::bars::expression::{ActorExpr, BarText};
use crate::diagram::replay::replay_story;
use crate::labels::displayed_registers_of_actor;
use crate::play::Play;
use protocol::format::replace_none_with_dash;
use protocol::program::RoleId;
use protocol::value::{ActorId, Value};
use simulation::world::{StepOutcome, World};

/// Times in registers are clamped to this, so that coordinates cannot overflow.
const TIME_MAX: i64 = 1_000_000;

/// A kind of operation in a run.
#[derive(Clone, Debug)]
pub(crate) struct Operation {
    /// Holds from its call to its return.
    pub condition: ActorExpr,
    pub label: BarText,
    pub result: BarText,
    pub effect: Option<Trigger>,
}

/// The event at which an operation takes effect.
#[derive(Clone, Debug)]
pub(crate) enum Trigger {
    /// An actor of this role handles the message with this index from the caller.
    Message(RoleId, usize),
    /// A condition holds for the first time.
    Condition(ActorExpr),
}

/// Operations whose times are in registers, one for each actor.
#[derive(Clone, Debug)]
pub(crate) struct Schedule {
    pub from: ActorExpr,
    pub to: ActorExpr,
    pub label: BarText,
    /// The place of an operation in the order in which they take effect.
    pub order: Option<ActorExpr>,
    pub band: Option<BandTexts>,
}

/// The texts for the value that the operations of a schedule share.
#[derive(Clone, Debug)]
pub(crate) struct BandTexts {
    /// The value before the first operation.
    pub before: BarText,
    /// The value after each.
    pub after: BarText,
}

/// What an interval shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    /// The kind of operation with this index.
    Operation(usize),
    /// The register with this index among those that have a label.
    Register(usize),
}

/// An operation or a value in a run. Times count events, and the opening is 0.
#[derive(Clone, Debug)]
pub(crate) struct Interval {
    pub actor: ActorId,
    pub subject: Subject,
    pub from: i64,
    pub to: Option<i64>,
    /// The values in its label.
    pub label: Vec<String>,
    /// The values in its result. `None` if it never returns.
    pub result: Option<Vec<String>>,
    pub effect: Option<RecordedEffect>,
}

/// When and where an operation of a run takes effect.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecordedEffect {
    pub at: i64,
    /// The actor that handles the message. A condition has none.
    pub actor: Option<ActorId>,
}

/// An operation of a schedule in one state.
#[derive(Clone, Debug)]
pub(crate) struct ScheduleEntry {
    pub actor: ActorId,
    pub from: i64,
    pub to: i64,
    pub order: Option<i64>,
    /// The values in its label.
    pub label: Vec<String>,
    /// The values in [`BandTexts::before`].
    pub before: Vec<String>,
    /// The values in [`BandTexts::after`].
    pub after: Vec<String>,
}

/// Records the operations of one role, and all registers of the others: which of these fills an
/// actor is decided later.
pub(crate) fn record_intervals(
    play: &Play,
    role: RoleId,
    operations: &[Operation],
) -> Vec<Interval> {
    let mut intervals: Vec<Interval> = Vec::new();
    let mut now = 0;
    replay_story(play, |event, world| {
        for actor in play.cluster().actors() {
            let mut current = current_subjects(play, world, actor, role, operations);
            for open in &mut intervals {
                if open.actor != actor || open.to.is_some() {
                    continue;
                }
                let operation = match open.subject {
                    Subject::Operation(index) => Some(&operations[index]),
                    Subject::Register(_) => None,
                };

                if open.effect.is_none()
                    && let Some(operation) = operation
                    && let Some(trigger) = &operation.effect
                    && let Some(event) = event
                {
                    open.effect = trigger.find_effect(play, world, &event.outcome, actor, now);
                }

                // An interval goes on for as long as the lane shows the same.
                let same = current
                    .iter()
                    .position(|(subject, label)| *subject == open.subject && *label == open.label);
                if let Some(index) = same {
                    current.remove(index);
                    continue;
                }

                open.to = Some(now);
                if world.actors[actor].alive
                    && let Some(operation) = operation
                {
                    open.result = Some(operation.result.evaluate(play.rules(), world, actor));
                }
            }

            // Whatever has not continued an interval begins one.
            intervals.extend(current.into_iter().map(|(subject, label)| Interval {
                actor,
                subject,
                from: now,
                to: None,
                label,
                result: None,
                effect: None,
            }));
        }
        now += 1;
    });
    intervals
}

/// Returns what the lane of an actor shows in a world. It is empty while the actor is down.
fn current_subjects(
    play: &Play,
    world: &World,
    actor: ActorId,
    role: RoleId,
    operations: &[Operation],
) -> Vec<(Subject, Vec<String>)> {
    if !world.actors[actor].alive {
        return Vec::new();
    }

    if play.cluster().role_of(actor) != role {
        let registers = displayed_registers_of_actor(play, world, play.roster().actor(actor));
        let mut subjects = Vec::new();
        for (index, register) in registers.iter().enumerate() {
            let text = replace_none_with_dash(&register.value);
            if text != "–" {
                subjects.push((Subject::Register(index), vec![text]));
            }
        }
        return subjects;
    }

    // Only the first operation whose condition holds is running.
    let rules = play.rules();
    for (index, operation) in operations.iter().enumerate() {
        if operation.condition.evaluate(rules, world, actor) == Value::Truth(true) {
            let label = operation.label.evaluate(rules, world, actor);
            return vec![(Subject::Operation(index), label)];
        }
    }
    Vec::new()
}

impl Trigger {
    /// Returns the effect of an operation of `caller`, if it happens in the step at the time `at`.
    fn find_effect(
        &self,
        play: &Play,
        world: &World,
        step: &StepOutcome,
        caller: ActorId,
        at: i64,
    ) -> Option<RecordedEffect> {
        match self {
            Trigger::Condition(condition) => {
                let holds = condition.evaluate(play.rules(), world, caller) == Value::Truth(true);
                holds.then_some(RecordedEffect { at, actor: None })
            }
            Trigger::Message(role, message) => {
                let envelope = step.envelope.as_ref()?;
                let is_meant = step.rule.is_some()
                    && envelope.from == caller
                    && usize::from(envelope.message.name.0) == *message
                    && play.cluster().role_of(step.actor) == *role;
                let actor = Some(step.actor);
                is_meant.then_some(RecordedEffect { at, actor })
            }
        }
    }
}

impl Schedule {
    /// Returns the operations in a world. An actor has none unless both of its times are numbers.
    pub fn entries(&self, play: &Play, world: &World, role: RoleId) -> Vec<ScheduleEntry> {
        play.cluster()
            .actors_of_role(role)
            .filter_map(|actor| self.entry_of(play, world, actor))
            .collect()
    }

    fn entry_of(&self, play: &Play, world: &World, actor: ActorId) -> Option<ScheduleEntry> {
        let rules = play.rules();
        let number = |expr: &ActorExpr| as_time(&expr.evaluate(rules, world, actor));
        let values = |text: &BarText| text.evaluate(rules, world, actor);

        let band = self.band.as_ref();
        let from = number(&self.from)?;
        Some(ScheduleEntry {
            actor,
            from,
            to: number(&self.to)?.max(from + 1),
            order: self.order.as_ref().and_then(number),
            label: values(&self.label),
            before: band.map_or(Vec::new(), |band| values(&band.before)),
            after: band.map_or(Vec::new(), |band| values(&band.after)),
        })
    }
}

fn as_time(value: &Value) -> Option<i64> {
    match value {
        Value::Number(number) => Some(i64::from(*number).clamp(-TIME_MAX, TIME_MAX)),
        _ => None,
    }
}
