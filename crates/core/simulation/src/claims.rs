//! Evaluates claims in a world.

use crate::world::{Rules, World};
use protocol::claim::Never;
use protocol::cluster::Cluster;
use protocol::eval_expr::{EvalContext, InFlightMessage, collection_members};
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::format;
use protocol::program::{BinaryFunction, Claim, Condition, Expr, Instruction, RoleId, Statement};
use protocol::value::{ActorId, LIST_MAX, Value};
use protocol::visit;
use std::collections::BTreeSet;

/// The parts of a state that claims can observe.
#[derive(Clone, Debug)]
pub struct Observation<'a> {
    /// The registers of each actor, indexed by actor.
    pub registers: Vec<&'a [Value]>,
    /// A bit for each actor that is up.
    pub alive: u64,
    /// The messages in flight, if a claim asks about them.
    pub in_flight: Vec<InFlightMessage>,
}

impl Observation<'_> {
    /// Collects what a condition can observe in a world.
    pub fn from_world<'a>(world: &'a World, condition: &Condition) -> Observation<'a> {
        let living = (0..).zip(&world.actors).filter(|(_, actor)| actor.alive);

        // No rule has seen a queued message yet, so it still counts as in flight.
        let queued = world.actors.iter().flat_map(|actor| &actor.inbox);
        let observed_mask = visit::queried_in_flight_message_mask(&condition.body);
        let messages = world
            .flying
            .iter()
            .chain(queued)
            .filter(|it| observed_mask >> it.message.name.0 & 1 == 1);

        Observation {
            registers: world.actors.iter().map(|it| &it.registers[..]).collect(),
            alive: living.fold(0, |alive, (index, _)| alive | 1 << index),
            in_flight: messages
                .map(|it| it.message.to_in_flight(it.from, it.to))
                .collect(),
        }
    }

    /// Returns the context for evaluating the expressions of claims in this state.
    pub fn to_eval_context<'a>(&'a self, rules: Rules<'a>) -> EvalContext<'a> {
        EvalContext {
            all_registers: &self.registers,
            alive: self.alive,
            in_flight: &self.in_flight,
            ..EvalContext::new(rules.program, rules.cluster)
        }
    }
}

/// Whether a condition holds in a state.
pub fn condition_holds(
    rules: Rules<'_>,
    condition: &Condition,
    observation: &Observation<'_>,
) -> EvalResult<bool> {
    let truth = observation
        .to_eval_context(rules)
        .eval_bool(&condition.body);
    truth.map_err(RuntimeError::with_range(&condition.range))
}

/// Whether a condition holds in a world.
pub fn condition_holds_in_world(
    rules: Rules<'_>,
    condition: &Condition,
    world: &World,
) -> EvalResult<bool> {
    condition_holds(rules, condition, &Observation::from_world(world, condition))
}

/// The outcome if no actor has a value.
pub const NO_VALUE: &str = "none";
/// The separator between the values of an outcome.
pub const VALUE_SEPARATOR: &str = " and ";

/// Formats the outcome of a run from the final values of the outcome register: the distinct values
/// other than `none`, sorted as text.
pub fn format_outcome<'v>(rules: Rules<'_>, values: impl Iterator<Item = &'v Value>) -> String {
    let distinct: BTreeSet<String> = values
        .filter(|value| **value != Value::None)
        .map(|value| format::format_untranslated(rules.program, rules.cluster, value))
        .collect();

    if distinct.is_empty() {
        NO_VALUE.to_string()
    } else {
        distinct
            .into_iter()
            .collect::<Vec<_>>()
            .join(VALUE_SEPARATOR)
    }
}

/// Returns the outcome of a run that ended in `world`. `None` if the protocol declares none.
pub fn format_world_outcome(rules: Rules<'_>, world: &World) -> Option<String> {
    let (role, register) = rules.program.outcome?;
    let actors = rules.cluster.actors_of_role(role);
    let value = |actor: ActorId| &world.actors[actor].registers[register];
    Some(format_outcome(rules, actors.map(value)))
}

/// Whether a step invariant allows a value to change from `before` to `after`.
pub fn is_change_allowed(forbidden_change: Never, before: &Value, after: &Value) -> bool {
    match (forbidden_change, before, after) {
        (Never::Ends, Value::Truth(before), Value::Truth(after)) => !before || *after,
        (Never::Decreases, Value::Number(before), Value::Number(after)) => before <= after,
        // A register may always leave `none`: `never changes` means "is written only once".
        (_, before, after) => *before == Value::None || before == after,
    }
}

/// Whether a change to the registers of an actor violates a step invariant about one register of
/// its role.
pub fn violates_register_invariant(
    claim: &Claim,
    role: RoleId,
    before: &[Value],
    after: &[Value],
) -> bool {
    let (Some(never), Some((claim_role, register))) = (claim.forbidden_change(), claim.register)
    else {
        return false;
    };
    claim_role == role && !is_change_allowed(never, &before[register], &after[register])
}

/// A binding of a claim's quantified variables, and the claim's value for that binding.
pub type BindingValue = (Vec<Value>, EvalResult<Value>);

/// Evaluates a condition for each binding of its claim's quantified variables. The bindings are the
/// same in every state, and come in the same order.
pub fn evaluate_per_binding(
    rules: Rules<'_>,
    condition: &Condition,
    observation: &Observation<'_>,
) -> Vec<BindingValue> {
    let mut results = Vec::new();
    let mut add = |binding, value: Result<Value, String>| {
        results.push((
            binding,
            value.map_err(RuntimeError::with_range(&condition.range)),
        ));
    };

    evaluate_inside_quantifiers(
        &mut observation.to_eval_context(rules),
        &condition.body,
        condition.depth,
        &mut add,
    );

    results
}

/// Evaluates the expression inside the first `depth` quantifiers, once for each binding.
fn evaluate_inside_quantifiers(
    context: &mut EvalContext<'_>,
    body: &Expr,
    depth: usize,
    on_result: &mut dyn FnMut(Vec<Value>, Result<Value, String>),
) {
    let (Expr::Each(_, first, names, domain, inner), Some(depth)) = (body, depth.checked_sub(1))
    else {
        return on_result(context.locals.to_vec(), context.eval(body));
    };

    match context
        .eval(domain)
        .and_then(|members| collection_members(&members))
    {
        Err(error) => on_result(context.locals.to_vec(), Err(error)),
        Ok(members) => {
            let n_locals = usize::from(*first) + names.len();
            for_each_binding(context, &members, n_locals, &mut |context| {
                evaluate_inside_quantifiers(context, inner, depth, on_result);
            });
        }
    }
}

/// Binds further locals to `members` in every combination until there are `n_locals`, and calls
/// `visit` for each combination.
fn for_each_binding(
    context: &mut EvalContext<'_>,
    members: &[Value],
    n_locals: usize,
    visit: &mut dyn FnMut(&mut EvalContext<'_>),
) {
    if context.locals.len() == n_locals {
        return visit(context);
    }

    for member in members {
        let slot = context.locals.len();
        context.bind_local(slot, member.clone());
        for_each_binding(context, members, n_locals, visit);
        context.truncate_locals(slot);
    }
}

/// Like [`evaluate_per_binding`], but for a world.
pub fn evaluate_per_binding_in_world(
    rules: Rules<'_>,
    condition: &Condition,
    world: &World,
) -> Vec<BindingValue> {
    evaluate_per_binding(rules, condition, &Observation::from_world(world, condition))
}

/// Whether a step from one world to another satisfies a claim, if that is a step invariant.
///
/// # Errors
///
/// Fails if evaluating the claim causes a runtime error.
pub fn step_invariant_holds(
    rules: Rules<'_>,
    claim: &Claim,
    before: &World,
    after: &World,
) -> EvalResult<bool> {
    let Some(never) = claim.forbidden_change() else {
        return Ok(true);
    };

    let [before, after] =
        [before, after].map(|world| evaluate_per_binding_in_world(rules, &claim.condition, world));

    for ((_, before), (_, after)) in before.into_iter().zip(after) {
        if !is_change_allowed(never, &before?, &after?) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns an upper bound on the number of expressions that one check of a claim evaluates.
pub fn max_claim_eval_cost(claim: &Claim, cluster: &Cluster) -> u64 {
    let conditions = claim.conditions();
    saturating_sum(conditions.map(|condition| max_expr_eval_cost(&condition.body, cluster)))
}

fn saturating_sum(costs: impl Iterator<Item = u64>) -> u64 {
    costs.fold(0, u64::saturating_add)
}

fn max_expr_eval_cost(expr: &Expr, cluster: &Cluster) -> u64 {
    let inner_cost = match expr {
        // The body runs once for each combination of members, with one member per variable.
        Expr::Each(_, _, names, domain, body) => max_domain_size(domain, cluster)
            .saturating_pow(names.len() as u32)
            .saturating_mul(max_expr_eval_cost(body, cluster))
            .saturating_add(max_expr_eval_cost(domain, cluster)),
        _ => saturating_sum(
            visit::child_expressions(expr)
                .into_iter()
                .map(|child| max_expr_eval_cost(child, cluster)),
        ),
    };

    inner_cost.saturating_add(1)
}

/// Like [`max_claim_eval_cost`], but for the statements of a rule.
pub fn max_block_eval_cost(block: &[Statement], cluster: &Cluster) -> u64 {
    saturating_sum(block.iter().map(|statement| {
        let values = visit::statement_operands(statement).into_iter();
        let inner_cost = match &statement.does {
            Instruction::For(_, _, domain, block) => {
                max_domain_size(domain, cluster).saturating_mul(max_block_eval_cost(block, cluster))
            }
            Instruction::If(_, then, other) => {
                max_block_eval_cost(then, cluster).max(max_block_eval_cost(other, cluster))
            }
            _ => 0,
        };

        saturating_sum(values.map(|expr| max_expr_eval_cost(expr, cluster)))
            .saturating_add(inner_cost)
            .saturating_add(1)
    }))
}

/// Returns an upper bound on the size of a set or a list.
fn max_domain_size(domain: &Expr, cluster: &Cluster) -> u64 {
    // A set holds at most all actors, and a list at most `LIST_MAX` entries.
    let fallback = u64::from(cluster.actor_count()).max(LIST_MAX as u64);
    match domain {
        Expr::Everyone(role) => u64::from(cluster.actor_mask_of_role(*role).count_ones()),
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
pub fn mask_of_roles_read_by(claim: &Claim) -> u64 {
    let mut roles = 0;
    visit::walk_expressions(&claim.condition.body, &mut |expr| match expr {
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
