//! Checks whether a run is a counterexample to an `eventually` claim: a lasso, which ends in a fair
//! loop without the goal, or a run after which nothing more has to happen.
//!
//! `crates/core/checker/src/eventually.rs` searches for such runs, and defines which ones are fair.

use crate::claims::evaluate_per_binding_in_world;
use crate::story_timing::will_be_lost_on_arrival;
use crate::timeline::hash_world;
use crate::world::{Activity, Envelope, Rules, Step, World};
use protocol::evaluate::{EvalResult, Message};
use protocol::program::{Claim, Condition};
use protocol::value::{ActorId, Value};

/// A step that a fair run cannot postpone forever while it is enabled.
#[derive(Debug, PartialEq, Eq)]
enum FairnessObligation {
    /// A message with this sender, receiver and content arrives.
    Arrival(ActorId, ActorId, Message),
    /// An actor performs this action, which does not wait for a click.
    Action(ActorId, usize),
    /// An actor handles a queued message.
    Handling(ActorId),
}

/// If a run can continue forever without the goal of an `eventually` claim, returns the number of
/// steps before its loop, or the number of all steps if nothing more has to happen.
///
/// # Errors
///
/// Fails if a rule or the claim causes a runtime error.
pub fn find_violating_loop_start(
    claim: &Claim,
    rules: Rules<'_>,
    opening: &World,
    steps: &[Step],
) -> EvalResult<Option<usize>> {
    let worlds = replay_and_collect_worlds(rules, opening, steps.iter().copied())?;

    // Try the shortest loop first.
    for loop_start in (0..steps.len()).rev() {
        if is_fair_loop(rules, &worlds[loop_start..], &steps[loop_start..])?
            && index_of_binding_missing_goal(claim, rules, &worlds, loop_start)?.is_some()
        {
            return Ok(Some(loop_start));
        }
    }

    // There is no loop, but a run may also stop where it has no obligations.
    let may_stop = enabled_fairness_obligations(rules, &worlds[steps.len()])?.is_empty()
        && index_of_binding_missing_goal(claim, rules, &worlds, steps.len())?.is_some();
    Ok(may_stop.then_some(steps.len()))
}

/// Returns the binding of the claim's quantified variables for which the goal is never reached, in
/// a run that loops from step `loop_start` on or stops there.
pub fn find_binding_missing_goal(
    claim: &Claim,
    rules: Rules<'_>,
    opening: &World,
    steps: impl Iterator<Item = Step>,
    loop_start: usize,
) -> Option<Vec<Value>> {
    let worlds = replay_and_collect_worlds(rules, opening, steps).ok()?;
    let index = index_of_binding_missing_goal(claim, rules, &worlds, loop_start).ok()??;

    let mut values = evaluate_per_binding_in_world(rules, &claim.condition, opening);
    Some(values.swap_remove(index).0)
}

/// Returns the world before the first step, and the world after each step.
fn replay_and_collect_worlds(
    rules: Rules<'_>,
    opening: &World,
    steps: impl Iterator<Item = Step>,
) -> EvalResult<Vec<World>> {
    let mut worlds = vec![opening.clone()];

    for step in steps {
        let mut world = worlds[worlds.len() - 1].clone();
        world.apply(rules, step)?;
        worlds.push(world);
    }

    Ok(worlds)
}

/// Whether the steps lead back to the first world, and every obligation is either met or disabled
/// somewhere along the way. Faults stop eventually and initial values are chosen only once, so a
/// loop can contain neither.
fn is_fair_loop(rules: Rules<'_>, worlds: &[World], steps: &[Step]) -> EvalResult<bool> {
    if steps.iter().any(|step| cannot_repeat_forever(rules, *step))
        || !is_same_state(rules, &worlds[0], &worlds[steps.len()])
    {
        return Ok(false);
    }

    // Weak fairness: an obligation stays unmet only if it is enabled in every world of the loop.
    // Strong fairness: one that is enabled in any world has to be met.
    let mut unmet = enabled_fairness_obligations(rules, &worlds[0])?;
    let mut strong = Vec::new();
    let mut all_met = Vec::new();

    for (step, pair) in steps.iter().zip(worlds.windows(2)) {
        let met = obligation_met_by(rules, &pair[0], *step);
        let enabled = enabled_fairness_obligations(rules, &pair[1])?;
        unmet.retain(|obligation| Some(obligation) != met.as_ref() && enabled.contains(obligation));
        strong.extend(
            enabled
                .into_iter()
                .filter(|obligation| is_strongly_fair(rules, obligation)),
        );
        all_met.extend(met);
    }

    Ok(unmet.is_empty() && strong.iter().all(|obligation| all_met.contains(obligation)))
}

/// Whether a step cannot be repeated forever.
fn cannot_repeat_forever(rules: Rules<'_>, step: Step) -> bool {
    match step {
        Step::ActorFault(..) => true,
        Step::Do(actor, choice) => rules.role(actor).rules[choice.rule]
            .register_chosen_at_start()
            .is_some(),
        _ => false,
    }
}

/// Whether two worlds are in the same state, ignoring counters and message ids.
fn is_same_state(rules: Rules<'_>, a: &World, b: &World) -> bool {
    let keeps_order = rules.program.has_fifo_channels();
    hash_world(a, keeps_order) == hash_world(b, keeps_order)
}

/// Returns the obligations that are enabled in a world and would change its state.
fn enabled_fairness_obligations(
    rules: Rules<'_>,
    world: &World,
) -> EvalResult<Vec<FairnessObligation>> {
    let mut obligations = Vec::new();
    for step in enabled_non_fault_steps(rules, world)? {
        let Some(obligation) = obligation_met_by(rules, world, step) else {
            continue;
        };

        let mut after = world.clone();
        after.apply(rules, step)?;
        if !is_same_state(rules, world, &after) {
            obligations.push(obligation);
        }
    }
    Ok(obligations)
}

/// Returns all enabled steps other than faults.
fn enabled_non_fault_steps(rules: Rules<'_>, world: &World) -> EvalResult<Vec<Step>> {
    let mut steps = Vec::new();

    // Where channels keep order, only the first message of each can arrive.
    let mut channels = Vec::new();
    for envelope in &world.flying {
        if will_be_lost_on_arrival(rules, world, envelope) {
            continue;
        }

        let channel = envelope.channel(rules);
        if !rules.program.has_fifo_channels() || !channels.contains(&channel) {
            steps.push(Step::Deliver(envelope.id));
        }
        channels.push(channel);
    }

    for actor in rules.cluster.actors() {
        if !world.actors[actor].alive {
            continue;
        }
        // The filter rules out all actions, which are added below.
        if let Some(Activity::Handle) = world.next_activity(rules, actor, |_| false)? {
            steps.push(Step::Act(actor));
        }

        let choices = world.rule_evaluator(rules, actor).enabled_actions()?;
        steps.extend(choices.into_iter().map(|choice| Step::Do(actor, choice)));
    }
    Ok(steps)
}

/// Whether an obligation is strongly fair: it must be met even if it is enabled only
/// intermittently.
fn is_strongly_fair(rules: Rules<'_>, obligation: &FairnessObligation) -> bool {
    let FairnessObligation::Action(actor, rule) = obligation else {
        return false;
    };
    rules.role(*actor).rules[*rule].is_strongly_fair()
}

/// Returns the obligation that a step meets, if any.
fn obligation_met_by(rules: Rules<'_>, world: &World, step: Step) -> Option<FairnessObligation> {
    match step {
        Step::Deliver(id) => {
            let Envelope {
                from, to, message, ..
            } = world.find_in_flight(id)?;
            Some(FairnessObligation::Arrival(*from, *to, message.clone()))
        }
        Step::Act(actor) => Some(FairnessObligation::Handling(actor)),
        Step::Do(actor, choice) => {
            let rule = &rules.role(actor).rules[choice.rule];
            (!rule.is_click_action()).then_some(FairnessObligation::Action(actor, choice.rule))
        }
        Step::ActorFault(..) | Step::MessageFault(..) => None,
    }
}

/// Returns the index of a binding whose goal is demanded at some point, stays false from there on,
/// and is false throughout the loop. If the goal must last (`eventually always`), it is enough that
/// it is false in one world of the loop.
fn index_of_binding_missing_goal(
    claim: &Claim,
    rules: Rules<'_>,
    worlds: &[World],
    loop_start: usize,
) -> EvalResult<Option<usize>> {
    let mut pending: Vec<bool> = Vec::new();
    let mut fails_in_loop: Vec<bool> = Vec::new();

    for (position, world) in worlds.iter().enumerate() {
        let goals = truth_per_binding(rules, &claim.condition, world)?;
        let demanded = match &claim.when {
            Some(when) => Some(truth_per_binding(rules, when, world)?),
            None => None,
        };
        pending.resize(goals.len(), false);
        // A lasting goal fails if it is false in any world of the loop, so that starts as false.
        // Any other must be false in all of them, so that starts as true.
        fails_in_loop.resize(goals.len(), !claim.lasts);

        for (index, is_reached) in goals.iter().enumerate() {
            // Without a `when` condition, the goal is demanded once, at the start.
            let is_demanded = demanded
                .as_ref()
                .map_or(position == 0, |demanded| demanded[index]);
            if claim.lasts {
                pending[index] |= is_demanded;
                fails_in_loop[index] |= position >= loop_start && !is_reached;
            } else {
                pending[index] = !is_reached && (pending[index] || is_demanded);
                fails_in_loop[index] &= position < loop_start || !is_reached;
            }
        }
    }

    let mut bindings = pending.into_iter().zip(fails_in_loop);
    Ok(bindings.position(|(pending, fails_in_loop)| pending && fails_in_loop))
}

/// Returns whether a condition holds, for each binding of its quantified variables.
fn truth_per_binding(
    rules: Rules<'_>,
    condition: &Condition,
    world: &World,
) -> EvalResult<Vec<bool>> {
    evaluate_per_binding_in_world(rules, condition, world)
        .into_iter()
        .map(|(_, value)| Ok(value? == Value::Truth(true)))
        .collect()
}
