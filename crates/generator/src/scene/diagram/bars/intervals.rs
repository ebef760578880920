//! Turns the states of a story into intervals on lanes. `web/player/diagram/bars.js` does the same
//! for the run that a reader plays.

use crate::protocol::format::replace_none_with_dash;
use crate::protocol::program::RoleId;
use crate::protocol::value::{ActorId, Value};
use crate::scene::diagram::bars::expression::{ActorExpr, BarText};
use crate::scene::picture::labels::displayed_registers_of_actor;
use crate::scene::play::Play;
use crate::simulation::world::{StepOutcome, World};

/// Times in registers are clamped to this, so that coordinates cannot overflow.
const TIME_MAX: i64 = 1_000_000;

/// A kind of operation in a run.
#[derive(Clone, Debug)]
pub struct Operation {
    /// Holds from its call to its return.
    pub condition: ActorExpr,
    pub label: BarText,
    pub result: BarText,
    pub effect: Option<Trigger>,
}

/// The event at which an operation takes effect.
#[derive(Clone, Debug)]
pub enum Trigger {
    /// An actor of this role handles the message with this index from the caller.
    Message(RoleId, usize),
    /// A condition holds for the first time.
    Condition(ActorExpr),
}

/// Operations whose times are in registers, one for each actor.
#[derive(Clone, Debug)]
pub struct Schedule {
    pub from: ActorExpr,
    pub to: ActorExpr,
    pub label: BarText,
    /// The place of an operation in the order in which they take effect.
    pub order: Option<ActorExpr>,
    /// The shared value before the first operation, and after each.
    pub band: Option<[BarText; 2]>,
}

/// What an interval shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The kind of operation with this index.
    Operation(usize),
    /// The register with this index among those that have a label.
    Register(usize),
}

/// An operation or a value in a run. Times count events, and the opening is 0.
#[derive(Clone, Debug)]
pub struct Interval {
    pub actor: ActorId,
    pub subject: Subject,
    pub from: i64,
    pub to: Option<i64>,
    /// The values in its label.
    pub label: Vec<String>,
    /// The values in its result. `None` if it never returns.
    pub result: Option<Vec<String>>,
    /// When it takes effect, and at which actor.
    pub effect: Option<(i64, Option<ActorId>)>,
}

/// An operation of a schedule in one state.
#[derive(Clone, Debug)]
pub struct ScheduleEntry {
    pub actor: ActorId,
    pub from: i64,
    pub to: i64,
    pub order: Option<i64>,
    /// The values in its label, and in the two texts of the band.
    pub values: [Vec<String>; 3],
}

/// Calls `visit` with the opening, and with the world after each event of the story.
pub fn replay_story(play: &Play, mut visit: impl FnMut(&World, Option<&StepOutcome>)) {
    let mut world = play.opening.clone();
    visit(&world, None);
    for event in play.story.events() {
        // This cannot fail: the same steps have been applied when the story was built.
        let _ = world.apply(play.rules(), event.step);
        visit(&world, Some(&event.outcome));
    }
}

/// Records the operations of one role, and all registers of the others: which of these fills an
/// actor is decided later.
pub fn record_intervals(play: &Play, role: RoleId, operations: &[Operation]) -> Vec<Interval> {
    let mut intervals: Vec<Interval> = Vec::new();
    let mut now = 0;
    replay_story(play, |world, outcome| {
        for actor in play.cluster.actors() {
            let mut current = current_subjects(play, world, actor, role, operations);
            let is_open = |it: &&mut Interval| it.actor == actor && it.to.is_none();
            for open in intervals.iter_mut().filter(is_open) {
                let operation = match open.subject {
                    Subject::Operation(index) => Some(&operations[index]),
                    Subject::Register(_) => None,
                };
                let trigger = operation.and_then(|it| it.effect.as_ref());
                if let (None, Some(trigger), Some(outcome)) = (open.effect, trigger, outcome) {
                    open.effect = trigger
                        .find(play, world, outcome, actor)
                        .map(|at| (now, at));
                }

                let n_before = current.len();
                current.retain(|(subject, label)| (*subject, label) != (open.subject, &open.label));
                if current.len() == n_before {
                    open.to = Some(now);
                    let returned = operation.filter(|_| world.actors[actor].alive);
                    open.result = returned.map(|it| it.result.evaluate(play.rules(), world, actor));
                }
            }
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
    if play.cluster.role_of(actor) != role {
        let registers = displayed_registers_of_actor(play, world, actor);
        let texts = registers.iter().map(|it| replace_none_with_dash(&it.value));
        let texts = texts.enumerate().filter(|(_, text)| text != "–");
        return (texts.map(|(index, text)| (Subject::Register(index), vec![text]))).collect();
    }
    let rules = play.rules();
    let runs = |it: &Operation| it.condition.evaluate(rules, world, actor) == Value::Truth(true);
    let running = operations.iter().position(runs).map(|index| {
        let label = operations[index].label.evaluate(rules, world, actor);
        (Subject::Operation(index), label)
    });
    running.into_iter().collect()
}

impl Trigger {
    /// If an operation of `caller` takes effect in this step, returns at which actor, if at any.
    #[allow(clippy::option_option, reason = "a condition has no actor")]
    fn find(
        &self,
        play: &Play,
        world: &World,
        step: &StepOutcome,
        caller: ActorId,
    ) -> Option<Option<ActorId>> {
        match self {
            Trigger::Condition(condition) => {
                let holds = condition.evaluate(play.rules(), world, caller) == Value::Truth(true);
                holds.then_some(None)
            }
            Trigger::Message(role, message) => {
                let envelope = step.envelope.as_ref().filter(|_| step.rule.is_some())?;
                let is_meant = envelope.from == caller
                    && usize::from(envelope.message.name.0) == *message
                    && play.cluster.role_of(step.actor) == *role;
                is_meant.then_some(Some(step.actor))
            }
        }
    }
}

impl Schedule {
    /// Returns the operations in a world. An actor has none unless both of its times are numbers.
    pub fn entries(&self, play: &Play, world: &World, role: RoleId) -> Vec<ScheduleEntry> {
        let rules = play.rules();
        let entry = |actor: ActorId| {
            let number = |expr: &ActorExpr| match expr.evaluate(rules, world, actor) {
                Value::Number(number) => Some(i64::from(number).clamp(-TIME_MAX, TIME_MAX)),
                _ => None,
            };
            let band = |index: usize| {
                let template = self.band.as_ref().map(|band| &band[index]);
                template.map_or(Vec::new(), |it| it.evaluate(rules, world, actor))
            };
            let from = number(&self.from)?;
            Some(ScheduleEntry {
                actor,
                from,
                to: number(&self.to)?.max(from + 1),
                order: self.order.as_ref().and_then(number),
                values: [self.label.evaluate(rules, world, actor), band(0), band(1)],
            })
        };
        (play.cluster.actors_of_role(role).filter_map(entry)).collect()
    }
}
