//! Evaluates claims in a world.

use crate::world::{Rules, World};
use protocol::claim::Never;
use protocol::cluster::Cluster;
use protocol::evaluate::{Computed, RuntimeError};
use protocol::frame::{Frame, UnderWay, members_of};
use protocol::program::{BinaryFunction, Claim, Condition, Expr, Instruction, RoleId, Statement};
use protocol::show;
use protocol::value::{ActorId, LIST_MAX, Value};
use protocol::visit;
use std::collections::BTreeSet;

/// The parts of a state that claims can observe.
#[derive(Clone, Debug)]
pub struct Observation<'a> {
    /// The registers of each actor, indexed by actor.
    pub everyone: Vec<&'a [Value]>,
    /// A bit for each actor that is up.
    pub alive: u64,
    /// The messages in flight, if a claim asks about them.
    pub under_way: Vec<UnderWay>,
}

impl Observation<'_> {
    /// Collects what a condition can observe in a world.
    pub fn of<'a>(world: &'a World, condition: &Condition) -> Observation<'a> {
        let living = (0..).zip(&world.actors).filter(|(_, actor)| actor.alive);

        // No rule has seen a queued message yet, so it still counts as in flight.
        let queued = world.actors.iter().flat_map(|actor| &actor.inbox);
        let observed_mask = visit::asked_of_messages(&condition.body);
        let messages = world
            .flying
            .iter()
            .chain(queued)
            .filter(|it| observed_mask >> it.message.name.0 & 1 == 1);

        Observation {
            everyone: world.actors.iter().map(|it| &it.registers[..]).collect(),
            alive: living.fold(0, |alive, (index, _)| alive | 1 << index),
            under_way: messages
                .map(|it| it.message.under_way(it.from, it.to))
                .collect(),
        }
    }

    /// Returns a frame that evaluates the expressions of claims in this state.
    pub fn frame<'a>(&'a self, rules: Rules<'a>) -> Frame<'a> {
        Frame {
            everyone: &self.everyone,
            alive: self.alive,
            under_way: &self.under_way,
            ..Frame::new(rules.program, rules.cluster)
        }
    }
}

/// Whether a condition holds in a state.
pub fn holds(
    rules: Rules<'_>,
    condition: &Condition,
    observation: &Observation<'_>,
) -> Computed<bool> {
    let truth = observation.frame(rules).truth(&condition.body);
    truth.map_err(RuntimeError::at(&condition.range))
}

/// Whether a condition holds in a world.
pub fn holds_in(rules: Rules<'_>, condition: &Condition, world: &World) -> Computed<bool> {
    holds(rules, condition, &Observation::of(world, condition))
}

/// The outcome if no actor has a value.
pub const NO_VALUE: &str = "none";
/// The separator between the values of an outcome.
pub const BETWEEN_VALUES: &str = " and ";

/// Formats the outcome of a run from the final values of the outcome register: the distinct values
/// other than `none`, sorted as text.
pub fn outcome_of<'v>(rules: Rules<'_>, values: impl Iterator<Item = &'v Value>) -> String {
    let distinct: BTreeSet<String> = values
        .filter(|value| **value != Value::None)
        .map(|value| show::untranslated(rules.program, rules.cluster, value))
        .collect();

    if distinct.is_empty() {
        NO_VALUE.to_string()
    } else {
        distinct
            .into_iter()
            .collect::<Vec<_>>()
            .join(BETWEEN_VALUES)
    }
}

/// Returns the outcome of a run that ended in `world`. `None` if the protocol declares none.
pub fn outcome_in(rules: Rules<'_>, world: &World) -> Option<String> {
    let (role, register) = rules.program.outcome?;
    let actors = rules.cluster.of(role);
    let value = |actor: ActorId| &world.actors[actor].registers[register];
    Some(outcome_of(rules, actors.map(value)))
}

/// Whether a step invariant allows a value to change from `before` to `after`.
pub fn keeps(never: Never, before: &Value, after: &Value) -> bool {
    match (never, before, after) {
        (Never::Ends, Value::Truth(before), Value::Truth(after)) => !before || *after,
        (Never::Decreases, Value::Number(before), Value::Number(after)) => before <= after,
        // A register may always leave `none`: `never changes` means "is written only once".
        (_, before, after) => *before == Value::None || before == after,
    }
}

/// Whether a change to the registers of an actor violates a step invariant about one register of
/// its role.
pub fn breaks(claim: &Claim, role: RoleId, before: &[Value], after: &[Value]) -> bool {
    let (Some(never), Some((claim_role, register))) = (claim.never(), claim.register) else {
        return false;
    };
    claim_role == role && !keeps(never, &before[register], &after[register])
}

/// A binding of a claim's quantified variables, and the claim's value for that binding.
pub type MemberValue = (Vec<Value>, Computed<Value>);

/// Evaluates a condition for each binding of its claim's quantified variables. The bindings are the
/// same in every state, and come in the same order.
pub fn values(
    rules: Rules<'_>,
    condition: &Condition,
    observation: &Observation<'_>,
) -> Vec<MemberValue> {
    let mut results = Vec::new();
    let mut add = |binding, value: Result<Value, String>| {
        results.push((binding, value.map_err(RuntimeError::at(&condition.range))));
    };

    collect(
        &mut observation.frame(rules),
        &condition.body,
        condition.depth,
        &mut add,
    );

    results
}

/// Evaluates the expression inside the first `depth` quantifiers, once for each binding.
fn collect(
    frame: &mut Frame<'_>,
    body: &Expr,
    depth: usize,
    on_result: &mut dyn FnMut(Vec<Value>, Result<Value, String>),
) {
    let (Expr::Each(_, first, names, domain, inner), Some(depth)) = (body, depth.checked_sub(1))
    else {
        return on_result(frame.locals.to_vec(), frame.value(body));
    };

    match frame.value(domain).and_then(|members| members_of(&members)) {
        Err(error) => on_result(frame.locals.to_vec(), Err(error)),
        Ok(members) => {
            let n_locals = usize::from(*first) + names.len();
            go_through(frame, &members, n_locals, &mut |frame| {
                collect(frame, inner, depth, on_result);
            });
        }
    }
}

/// Binds further locals to `members` in every combination until there are `n_locals`, and calls
/// `visit` for each combination.
fn go_through(
    frame: &mut Frame<'_>,
    members: &[Value],
    n_locals: usize,
    visit: &mut dyn FnMut(&mut Frame<'_>),
) {
    if frame.locals.len() == n_locals {
        return visit(frame);
    }

    for member in members {
        let slot = frame.locals.len();
        frame.bind(slot, member.clone());
        go_through(frame, members, n_locals, visit);
        frame.forget(slot);
    }
}

/// Like [`evaluate_per_binding`], but for a world.
pub fn values_in(rules: Rules<'_>, condition: &Condition, world: &World) -> Vec<MemberValue> {
    values(rules, condition, &Observation::of(world, condition))
}

/// Whether a step from one world to another satisfies a claim, if that is a step invariant.
///
/// # Errors
///
/// Fails if evaluating the claim causes a runtime error.
pub fn keeps_in(rules: Rules<'_>, claim: &Claim, before: &World, after: &World) -> Computed<bool> {
    let Some(never) = claim.never() else {
        return Ok(true);
    };

    let [before, after] = [before, after].map(|world| values_in(rules, &claim.condition, world));

    for ((_, before), (_, after)) in before.into_iter().zip(after) {
        if !keeps(never, &before?, &after?) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns an upper bound on the number of expressions that one check of a claim evaluates.
pub fn cost_of(claim: &Claim, cluster: &Cluster) -> u64 {
    let conditions = claim.conditions();
    total(conditions.map(|condition| cost(&condition.body, cluster)))
}

fn total(costs: impl Iterator<Item = u64>) -> u64 {
    costs.fold(0, u64::saturating_add)
}

fn cost(expr: &Expr, cluster: &Cluster) -> u64 {
    let inner_cost = match expr {
        Expr::Each(_, _, names, domain, body) => most_members(domain, cluster)
            .saturating_pow(names.len() as u32)
            .saturating_mul(cost(body, cluster))
            .saturating_add(cost(domain, cluster)),
        _ => total(
            visit::inside(expr)
                .into_iter()
                .map(|child| cost(child, cluster)),
        ),
    };

    inner_cost.saturating_add(1)
}

/// Like [`claim_cost`], but for the statements of a rule.
pub fn cost_of_block(block: &[Statement], cluster: &Cluster) -> u64 {
    total(block.iter().map(|statement| {
        let values = visit::of_statement(statement).into_iter();
        let inner_cost = match &statement.does {
            Instruction::For(_, _, domain, block) => {
                most_members(domain, cluster).saturating_mul(cost_of_block(block, cluster))
            }
            Instruction::If(_, then, other) => {
                cost_of_block(then, cluster).max(cost_of_block(other, cluster))
            }
            _ => 0,
        };

        total(values.map(|expr| cost(expr, cluster)))
            .saturating_add(inner_cost)
            .saturating_add(1)
    }))
}

/// Returns an upper bound on the size of a set or a list.
fn most_members(domain: &Expr, cluster: &Cluster) -> u64 {
    let fallback = u64::from(cluster.size()).max(LIST_MAX as u64);
    match domain {
        Expr::Everyone(role) => u64::from(cluster.set(*role).count_ones()),
        Expr::BinaryFunction(BinaryFunction::Range, start, end) => match (&**start, &**end) {
            // A range such as `1 to entries` has as many members as the limit says.
            (Expr::Value(Value::Number(1)), Expr::Limit(limit)) => {
                u64::try_from(cluster.limits[usize::from(*limit)]).unwrap_or(0)
            }
            _ => fallback,
        },
        _ => fallback,
    }
}

/// Returns a bit mask of the roles whose actors a claim reads.
pub fn looks_at(claim: &Claim) -> u64 {
    let mut roles = 0;
    visit::expressions(&claim.condition.body, &mut |expr| match expr {
        Expr::Each(_, _, _, domain, _) => {
            if let Expr::Everyone(role) = **domain {
                roles |= 1 << role.0;
            }
        }
        Expr::RegisterOf(_, role, _) => roles |= 1 << role.0,
        _ => {}
    });
    roles
}
