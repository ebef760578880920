//! Finds the calmest way from one state of a run to a goal, for the solver of stories.
//!
//! A run is calm if messages arrive in the order in which they were sent, no actor acts while a
//! message is in flight, and no wait times out. Each exception to these rules costs 1. For example,
//! with two messages in flight, delivering the older one is free, delivering the newer one costs 1,
//! and a timeout at an actor that has no part in either costs 2. The number of steps does not
//! count. (This is known as delay-bounded scheduling: Emmi, Qadeer and Rakamarić, 2011.)
//!
//! [`Scheduler`] lists the possible steps with their costs, and [`Search`] finds the cheapest path.

use crate::errors::SearchFailure;
use crate::{Until, clicks};
use protocol::evaluate::{EvalResult, Message};
use protocol::program::Trigger;
use protocol::value::{ActorId, Value};
use simulation::settle::Drive;
use simulation::story_timing::will_arrive;
use simulation::timeline::hash_world;
use simulation::world::{Envelope, Rules, Step, StepOutcome, World, is_queued_on_arrival};
use std::collections::{BTreeMap, BTreeSet, HashSet, VecDeque};

/// The maximum number of exceptions to the rules of a calm run.
const COST_MAX: usize = 40;
/// The cost of delivering a message that is held back. It is high, so that this is a last resort.
const HELD_COST: usize = 10;

/// One search, with the tree of the states that it has reached.
///
/// **Invariant:** the root comes first, and every other node comes after its parent.
pub struct Search<'a> {
    scheduler: Scheduler<'a>,
    states_max: usize,
    nodes: Vec<Node>,
    n_steps_tried: usize,
}

/// Identifies a state in a [`Search`].
#[derive(Clone, Copy)]
pub struct NodeId(usize);

const ROOT: NodeId = NodeId(0);

struct Node {
    world: World,
    /// How the search got here. Only the root has none.
    edge: Option<Edge>,
}

struct Edge {
    parent: NodeId,
    step: Step,
    actor_step: Option<ActorStep>,
}

impl<'a> Search<'a> {
    /// Prepares a search from `start` that gives up after `states_max` distinct states.
    pub fn new(scheduler: Scheduler<'a>, start: World, states_max: usize) -> Search<'a> {
        Search {
            scheduler,
            states_max,
            nodes: vec![Node {
                world: start,
                edge: None,
            }],
            n_steps_tried: 0,
        }
    }

    /// Returns the end of the cheapest path for which `is_goal` holds.
    ///
    /// This is Dijkstra's algorithm with one queue for each cost. Each queue is first in, first
    /// out, so that ties are always broken in the same way.
    pub fn find(
        &mut self,
        is_goal: impl Fn(Path<'_>) -> EvalResult<bool>,
    ) -> Result<NodeId, SearchFailure> {
        assert_eq!(self.nodes.len(), 1, "a search is used only once");
        let keeps_order = self.scheduler.rules.program.has_fifo_channels();
        let mut queues = BTreeMap::from([(0, VecDeque::from([ROOT]))]);
        let mut seen = HashSet::new();

        while let Some((cost, mut queue)) = queues.pop_first() {
            while let Some(node) = queue.pop_front() {
                // Test before deduplicating: a goal may depend on the step that led to a state, and
                // not only on the state.
                let path = self.path_to(node);
                if is_goal(path)? {
                    return Ok(node);
                }
                if !seen.insert(hash_world(path.world(), keeps_order)) {
                    continue;
                }
                if seen.len() > self.states_max {
                    return Err(SearchFailure::TooManyStates(self.states_max));
                }

                for (step, step_cost) in self.scheduler.steps_with_costs(path.world())? {
                    let Some(child) = self.add_child(node, step)? else {
                        continue;
                    };
                    if step_cost == 0 {
                        queue.push_back(child);
                    } else if cost + step_cost <= COST_MAX {
                        queues.entry(cost + step_cost).or_default().push_back(child);
                    }
                }
            }
        }
        Err(SearchFailure::Exhausted(seen.len()))
    }

    pub fn path_to(&self, end: NodeId) -> Path<'_> {
        Path {
            nodes: &self.nodes,
            end,
        }
    }

    pub fn n_steps_tried(&self) -> usize {
        self.n_steps_tried
    }

    /// Adds the state that a step leads to. Returns `None` if the step is impossible.
    fn add_child(&mut self, parent: NodeId, step: Step) -> EvalResult<Option<NodeId>> {
        self.n_steps_tried += 1;
        let before = &self.nodes[parent.0].world;
        let Some(Successor { world, actor_step }) = self.scheduler.successor(before, step)? else {
            return Ok(None);
        };
        let edge = Some(Edge {
            parent,
            step,
            actor_step,
        });
        self.nodes.push(Node { world, edge });
        Ok(Some(NodeId(self.nodes.len() - 1)))
    }
}

/// The way from the start of a search to one of its states.
#[derive(Clone, Copy)]
pub struct Path<'s> {
    nodes: &'s [Node],
    end: NodeId,
}

impl<'s> Path<'s> {
    /// The state at its end.
    pub fn world(self) -> &'s World {
        &self.nodes[self.end.0].world
    }

    /// What an actor did in the very last step, if anything.
    pub fn last_actor_step(self) -> Option<&'s ActorStep> {
        self.nodes[self.end.0].edge.as_ref()?.actor_step.as_ref()
    }

    pub fn steps(self) -> Vec<Step> {
        self.edges().map(|edge| edge.step).collect()
    }

    pub fn actor_steps(self) -> impl Iterator<Item = ActorStep> {
        self.edges().filter_map(|edge| edge.actor_step.clone())
    }

    /// Returns the edges from the start to the end.
    fn edges(self) -> impl Iterator<Item = &'s Edge> {
        let mut edges = Vec::new();
        let mut node = self.end;
        while let Some(edge) = &self.nodes[node.0].edge {
            assert!(edge.parent.0 < node.0, "a node comes after its parent");
            edges.push(edge);
            node = edge.parent;
        }
        edges.into_iter().rev()
    }
}

/// Decides which steps can happen by themselves in a state, and what they cost.
#[derive(Clone, Copy)]
pub struct Scheduler<'a> {
    rules: Rules<'a>,
    drive: Drive,
}

/// The state after a step, and what an actor did in that step.
pub struct Successor {
    pub world: World,
    pub actor_step: Option<ActorStep>,
}

impl<'a> Scheduler<'a> {
    pub fn new(rules: Rules<'a>, drive: Drive) -> Scheduler<'a> {
        Scheduler { rules, drive }
    }

    /// Applies a step to a copy of `world`. Returns `None` if the step is impossible.
    pub fn successor(self, world: &World, step: Step) -> EvalResult<Option<Successor>> {
        let mut world = world.clone();
        let outcome = world.apply(self.rules, step)?;
        Ok(outcome.map(|outcome| Successor {
            world,
            actor_step: ActorStep::from_outcome(self.rules, step, &outcome),
        }))
    }

    /// Returns whether all messages that can arrive have arrived.
    pub fn is_network_idle(self, world: &World) -> bool {
        let mut flying = world.flying.iter();
        !flying.any(|envelope| will_arrive(self.rules, world, envelope))
    }

    /// Returns the step that takes priority over all others, if any: a delivered message is
    /// handled at once, and automatic actions run as soon as their guards hold.
    pub fn immediate_step(self, world: &World) -> EvalResult<Option<Step>> {
        let Scheduler { rules, drive } = self;
        for actor in rules.cluster.actors() {
            let next = world.next_activity(rules, actor, |trigger| {
                drive.is_automatic() && !needs_message_timeout_or_click(trigger)
            })?;
            if let Some(next) = next {
                return Ok(Some(next.to_step(actor)));
            }
        }

        // If readers deliver certain messages by hand, all others arrive at once.
        let next = world
            .flying
            .iter()
            .find(|flying| drive.delivers_instantly(flying.message.name));
        Ok(next.map(|flying| Step::Deliver(flying.id)))
    }

    /// Returns the steps that can happen by themselves, each with its cost.
    fn steps_with_costs(self, world: &World) -> EvalResult<Vec<(Step, usize)>> {
        let rules = self.rules;
        // An immediate step has no alternative, which also keeps the search small.
        if let Some(step) = self.immediate_step(world)? {
            return Ok(vec![(step, 0)]);
        }

        let flying = world.flying.iter();
        let arriving: Vec<&Envelope> = flying
            .filter(|flying| will_arrive(rules, world, flying))
            .collect();

        // The oldest message is free, and any other costs one exception. If channels keep order,
        // only the first message of each can arrive.
        let mut moves = Vec::new();
        let mut channels = BTreeSet::new();
        for flying in &arriving {
            let is_first = channels.insert(flying.channel(rules));
            if is_first || !rules.program.has_fifo_channels() {
                moves.push((Step::Deliver(flying.id), usize::from(!moves.is_empty())));
            }
        }

        let held = world.flying.iter().filter(|flying| flying.is_held);
        moves.extend(held.map(|held| (Step::Deliver(held.id), HELD_COST)));

        let is_network_idle = arriving.is_empty();
        for actor in rules.cluster.actors() {
            if !world.actors[actor].alive {
                continue;
            }

            // An actor does not time out while a message from it or to it is in flight.
            let is_busy = arriving
                .iter()
                .any(|flying| flying.from == actor || flying.to == actor);

            // Of equally good runs the first wins, and a short timeout expires before a long one.
            let role = rules.role(actor);
            let mut choices = world.rule_evaluator(rules, actor).enabled_actions()?;
            choices.sort_by_key(|choice| match role.rules[choice.rule].trigger {
                Trigger::Action { after, .. } => {
                    after.map(|[shortest, _]| shortest.to_millis(&rules.cluster.limits))
                }
                _ => None,
            });

            for choice in choices {
                let trigger = &role.rules[choice.rule].trigger;
                // A timeout is one exception, and acting while messages are in flight is another.
                let cost = match trigger {
                    Trigger::Action { by_hand: true, .. } => continue,
                    Trigger::Action { after: Some(_), .. } if is_busy => continue,
                    Trigger::Action { after: Some(_), .. } => 1 + usize::from(!is_network_idle),
                    _ => usize::from(!is_network_idle),
                };
                moves.push((Step::Do(actor, choice), cost));
            }
        }
        Ok(moves)
    }
}

/// Returns whether a trigger needs a message, a timeout or a click.
fn needs_message_timeout_or_click(trigger: &Trigger) -> bool {
    !matches!(
        trigger,
        Trigger::Action {
            by_hand: false,
            after: None,
            ..
        }
    )
}

/// Something that an actor did, which a beat can wait for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActorStep {
    actor: ActorId,
    /// The message that it handled, and its sender.
    received: Option<(Message, ActorId)>,
    /// The rule that ran.
    rule: Option<usize>,
    /// Its parameter, if it has one.
    parameter: Option<Value>,
}

impl ActorStep {
    /// Returns what an actor did in a step, unless it neither handled a message nor ran a rule.
    pub fn from_outcome(rules: Rules<'_>, step: Step, outcome: &StepOutcome) -> Option<ActorStep> {
        let envelope = outcome.envelope.as_ref();
        let is_queued = |sent: &Envelope| is_queued_on_arrival(rules, outcome.actor, &sent.message);
        // A message that is lost or only queued does not satisfy `gets`; it has to be handled.
        let has_acted = match step {
            _ if outcome.lost => false,
            Step::MessageFault(..) => false,
            Step::Deliver(_) if envelope.is_some_and(is_queued) => false,
            _ => envelope.is_some() || outcome.rule.is_some(),
        };
        has_acted.then(|| ActorStep {
            actor: outcome.actor,
            received: envelope.map(|sent| (sent.message.clone(), sent.from)),
            rule: outcome.rule,
            parameter: outcome.argument.clone(),
        })
    }

    /// Returns whether this is what `until` expects of `actor`.
    pub fn satisfies(&self, rules: Rules<'_>, until: &Until, actor: ActorId) -> bool {
        if self.actor != actor {
            return false;
        }
        match (until, &self.received, self.rule) {
            (Until::Gets(_, pattern, from), Some((message, sender)), _) => {
                pattern.matches(rules, message) && from.is_none_or(|from| from == *sender)
            }
            (Until::Does(_, action, parameter), None, Some(rule)) => {
                let matches = |value| clicks::parameter_matches_text(rules, value, parameter);
                rules.role(actor).rules[rule].action_name() == Some(action)
                    && (parameter.is_empty() || self.parameter.as_ref().is_some_and(matches))
            }
            _ => false,
        }
    }
}
