//! Detects that a run has ended only because it reached one of its protocol's limits.
//!
//! Limits such as `terms` or `tries` keep searches finite. A reader would blame the protocol for
//! the end of the run, so pages name the limit. `web/player/simulation/limit.js` does the same.

use crate::settle::Drive;
use crate::timeline::{RunConfig, Timeline};
use crate::world::{Rules, World};
use protocol::cluster::Cluster;
use protocol::program::Trigger;
use protocol::value::ActorId;

/// Returns the index of the limit that stops a run which has come to rest or repeats itself. `None`
/// if the run would also end without limits.
pub fn find_limit_that_ends_run(config: RunConfig<'_>, run: &Timeline) -> Option<usize> {
    // Where readers deliver messages, a run rests only because it waits for them.
    if config.drive.has_manual_delivery() {
        return None;
    }

    let rules = config.rules;
    let idle: Vec<ActorId> = rules
        .cluster
        .actors()
        .filter(|actor| takes_no_further_steps(run, *actor))
        .collect();

    let is_allowed = |trigger: &Trigger| {
        config.drive == Drive::Step || !matches!(trigger, Trigger::Action { by_hand: true, .. })
    };
    let can_continue = |cluster: &Cluster| {
        let rules = Rules { cluster, ..rules };
        idle.iter().any(|actor| {
            matches!(
                run.world.next_activity(rules, *actor, is_allowed),
                Ok(Some(_))
            )
        })
    };
    if can_continue(rules.cluster) || is_service_down(rules, run) {
        return None;
    }

    // Raise the limits one after another, keeping the earlier ones raised, and blame the one that
    // lets an actor continue. A limit of 0 has not been used up: it switches a rule off.
    let mut raised = rules.cluster.clone();
    let mut used = (0..raised.limits.len()).filter(|limit| rules.cluster.limits[*limit] != 0);
    used.find(|limit| {
        raised.limits[*limit] = raised.limits[*limit].saturating_mul(2).saturating_add(1);
        can_continue(&raised)
    })
}

/// Whether all actors of the service are down. If so, that is why nothing happens, not a limit.
fn is_service_down(rules: Rules<'_>, run: &Timeline) -> bool {
    let mut service = rules
        .cluster
        .actors()
        .filter(|actor| !World::is_outside_service(rules, *actor))
        .peekable();
    service.peek().is_some() && service.all(|actor| !run.world.actors[actor].alive)
}

/// Whether an actor takes no further steps. If the run repeats itself, an actor that could act
/// would do so in every cycle.
fn takes_no_further_steps(run: &Timeline, actor: ActorId) -> bool {
    let Some(cycle_start_ms) = run.cycle_start_ms else {
        return true;
    };

    let repeated = run
        .events
        .iter()
        .rev()
        .take_while(|event| event.time_ms > cycle_start_ms);
    !repeated
        .into_iter()
        .any(|event| event.outcome.actor == actor && !event.outcome.lost)
}
