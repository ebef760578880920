//! Finds out whether a run shows that something need not happen: the run repeats itself for ever
//! without it, or nothing more has to happen after the run. `crates/checker/src/eventually.rs`
//! searches for such runs, and explains which ones count.

use crate::claims::values_in;
use crate::timeline::hash_of;
use crate::told::is_doomed;
use crate::world::{Envelope, Next, Rules, Step, World};
use protocol::evaluate::{Computed, Message};
use protocol::program::{Claim, Condition};
use protocol::value::{ActorId, Value};

/// Something that must not be put off for ever while it is possible.
#[derive(Debug, PartialEq, Eq)]
enum Duty {
    /// A message like this one arrives.
    Arrival(ActorId, ActorId, Message),
    /// An actor does this action, which does not wait for a click.
    Action(ActorId, usize),
    /// An actor handles a message that waits.
    Handling(ActorId),
}

/// If a run can go on for ever without what must eventually happen: the number of steps before
/// those that repeat, or the number of all steps if nothing more has to happen.
///
/// # Errors
///
/// If a rule or the claim causes an error.
pub fn goes_on_without(
    claim: &Claim,
    rules: Rules<'_>,
    opening: &World,
    steps: &[Step],
) -> Computed<Option<usize>> {
    let worlds = worlds(rules, opening, steps.iter().copied())?;

    for from in (0..steps.len()).rev() {
        if is_fair_loop(rules, &worlds[from..], &steps[from..])?
            && missing(claim, rules, &worlds, from)?.is_some()
        {
            return Ok(Some(from));
        }
    }

    // Or nothing more has to happen.
    let ends = duties(rules, &worlds[steps.len()])?.is_empty()
        && missing(claim, rules, &worlds, steps.len())?.is_some();
    Ok(ends.then_some(steps.len()))
}

/// The members that a claim names and for which it does not happen in a run that repeats itself
/// after its first steps, or ends.
pub fn missing_for(
    claim: &Claim,
    rules: Rules<'_>,
    opening: &World,
    steps: impl Iterator<Item = Step>,
    from: usize,
) -> Option<Vec<Value>> {
    let worlds = worlds(rules, opening, steps).ok()?;
    let nth = missing(claim, rules, &worlds, from).ok()??;

    let mut values = values_in(rules, &claim.condition, opening);
    Some(values.swap_remove(nth).0)
}

/// The world before the first step, and after each one.
fn worlds(
    rules: Rules<'_>,
    opening: &World,
    steps: impl Iterator<Item = Step>,
) -> Computed<Vec<World>> {
    let mut worlds = vec![opening.clone()];

    for step in steps {
        let mut world = worlds[worlds.len() - 1].clone();
        world.apply(rules, step)?;
        worlds.push(world);
    }

    Ok(worlds)
}

/// Whether the last of these worlds is like the first one, and each duty is done on the way or is
/// not possible somewhere. Faults stop at some point, and first values are chosen only once, so
/// neither can be repeated for ever.
fn is_fair_loop(rules: Rules<'_>, worlds: &[World], steps: &[Step]) -> Computed<bool> {
    if steps.iter().any(|step| is_once(rules, *step))
        || !are_alike(rules, &worlds[0], &worlds[steps.len()])
    {
        return Ok(false);
    }

    let mut owed = duties(rules, &worlds[0])?;
    let mut fair = Vec::new();
    let mut all_done = Vec::new();

    for (step, pair) in steps.iter().zip(worlds.windows(2)) {
        let done = duty(rules, &pair[0], *step);
        let possible = duties(rules, &pair[1])?;
        owed.retain(|duty| Some(duty) != done.as_ref() && possible.contains(duty));
        fair.extend(possible.into_iter().filter(|duty| is_strong(rules, duty)));
        all_done.extend(done);
    }

    Ok(owed.is_empty() && fair.iter().all(|duty| all_done.contains(duty)))
}

/// Whether a step cannot be repeated for ever.
fn is_once(rules: Rules<'_>, step: Step) -> bool {
    match step {
        Step::Actor(..) => true,
        Step::Do(actor, choice) => rules.role(actor).rules[choice.rule].begins().is_some(),
        _ => false,
    }
}

/// Whether nothing tells two worlds apart but what has happened before.
fn are_alike(rules: Rules<'_>, one: &World, other: &World) -> bool {
    let keeps_order = rules.program.keeps_order();
    hash_of(one, keeps_order) == hash_of(other, keeps_order)
}

/// Everything that must not be put off for ever, and would change something.
fn duties(rules: Rules<'_>, world: &World) -> Computed<Vec<Duty>> {
    let mut all = Vec::new();
    for step in next_steps(rules, world)? {
        let Some(duty) = duty(rules, world, step) else {
            continue;
        };

        let mut after = world.clone();
        after.apply(rules, step)?;
        if !are_alike(rules, world, &after) {
            all.push(duty);
        }
    }
    Ok(all)
}

/// Everything that can happen without a fault.
fn next_steps(rules: Rules<'_>, world: &World) -> Computed<Vec<Step>> {
    let mut steps = Vec::new();

    // Where channels keep order, only the first message of each can arrive.
    let mut channels = Vec::new();
    for envelope in &world.flying {
        if is_doomed(rules, world, envelope) {
            continue;
        }

        let channel = envelope.channel(rules);
        if !rules.program.keeps_order() || !channels.contains(&channel) {
            steps.push(Step::Deliver(envelope.id));
        }
        channels.push(channel);
    }

    for actor in rules.cluster.actors() {
        if !world.actors[actor].alive {
            continue;
        }
        if let Some(Next::Handle) = world.next(rules, actor, |_| false)? {
            steps.push(Step::Act(actor));
        }

        let choices = world.acting(rules, actor).enabled()?;
        steps.extend(choices.into_iter().map(|choice| Step::Do(actor, choice)));
    }
    Ok(steps)
}

/// Whether something must be done even if it is possible only again and again.
fn is_strong(rules: Rules<'_>, duty: &Duty) -> bool {
    let Duty::Action(actor, rule) = duty else {
        return false;
    };
    rules.role(*actor).rules[*rule].is_fair()
}

/// What a step does that must not be put off for ever.
fn duty(rules: Rules<'_>, world: &World, step: Step) -> Option<Duty> {
    match step {
        Step::Deliver(id) => {
            let Envelope {
                from, to, message, ..
            } = world.message(id)?;
            Some(Duty::Arrival(*from, *to, message.clone()))
        }
        Step::Act(actor) => Some(Duty::Handling(actor)),
        Step::Do(actor, choice) => {
            let rule = &rules.role(actor).rules[choice.rule];
            (!rule.is_by_hand()).then_some(Duty::Action(actor, choice.rule))
        }
        Step::Actor(..) | Step::Message(..) => None,
    }
}

/// The position, among the members that the claim names, of one for which what must eventually
/// happen is missing from a world in which it is asked for until the end, and in all worlds since
/// `from`. If it must last, one such world is enough.
fn missing(
    claim: &Claim,
    rules: Rules<'_>,
    worlds: &[World],
    from: usize,
) -> Computed<Option<usize>> {
    let mut waits: Vec<bool> = Vec::new();
    let mut ever: Vec<bool> = Vec::new();

    for (at, world) in worlds.iter().enumerate() {
        let goals = values(rules, &claim.condition, world)?;
        let asked = match &claim.when {
            Some(when) => Some(values(rules, when, world)?),
            None => None,
        };
        waits.resize(goals.len(), false);
        ever.resize(goals.len(), !claim.lasts);

        for (nth, is_there) in goals.iter().enumerate() {
            let is_asked = asked.as_ref().map_or(at == 0, |asked| asked[nth]);
            if claim.lasts {
                waits[nth] |= is_asked;
                ever[nth] |= at >= from && !is_there;
            } else {
                waits[nth] = !is_there && (waits[nth] || is_asked);
                ever[nth] &= at < from || !is_there;
            }
        }
    }

    let mut all = waits.into_iter().zip(ever);
    Ok(all.position(|(waits, ever)| waits && ever))
}

/// Whether a condition holds, for each member that it names.
fn values(rules: Rules<'_>, condition: &Condition, world: &World) -> Computed<Vec<bool>> {
    values_in(rules, condition, world)
        .into_iter()
        .map(|(_, value)| Ok(value? == Value::Truth(true)))
        .collect()
}
