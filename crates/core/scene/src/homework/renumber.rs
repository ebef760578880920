//! Renumbers the interchangeable actors in the start and the moves of homework.
//!
//! A renumbering is a permutation: a list that has, at the ID of each actor, the ID of the actor
//! that takes its part. Actors only trade places within their role.

use crate::play::homework::{Version, image};
use crate::play::initial_world;
use crate::play::{Opening, Play};
use checker::interchangeable::{asymmetric_roles_mask, permute_value};
use protocol::ablation::retain_claims;
use protocol::ast::Quantifier;
use protocol::cluster::Cluster;
use protocol::evaluate::ActionChoice;
use protocol::program::{Claim, Expr, RoleId};
use protocol::value::{ActorId, Value};
use protocol::visit;
use simulation::timeline::{Click, ClickAction, RunConfig, Timeline};
use simulation::world::{Step, World};

/// The maximum number of versions of a task. Its page contains the start of each.
const VERSIONS_MAX: u64 = 24;
/// A prime. Its multiples pick permutations that are all different, and spread over all actors.
const STRIDE: u64 = 2_654_435_761;

/// The counterpart of a run in another version.
pub(crate) struct RenumberedRun {
    /// Its moves.
    pub moves: Vec<ClickAction>,
    /// The world after them.
    pub world: World,
}

/// Returns the versions of a task. One whose start cannot be renumbered is the same as the first.
pub(crate) fn build_versions(play: &Play) -> Vec<Version> {
    let roles = interchangeable_roles(play);

    // The number of permutations is the product of the factorials of the roles' sizes.
    let sizes = roles
        .iter()
        .map(|role| play.cluster().actors_of_role(*role).count());
    let factors = sizes.flat_map(|size| 1..=size as u64);
    let count = factors.fold(1, u64::saturating_mul).min(VERSIONS_MAX);

    let original = Version {
        permutation: identity(play.cluster()),
        opening: play.opening().clone(),
    };
    let mut versions = Vec::new();
    for index in 0..count {
        let permutation = nth_permutation(play.cluster(), &roles, index * STRIDE);
        let version = renumber_start(play, permutation);
        versions.push(version.unwrap_or_else(|| original.clone()));
    }
    versions
}

/// Returns the permutation that leads from one version to another.
pub(crate) fn between(from: &[u8], to: &[u8]) -> Vec<u8> {
    let mut permutation = from.to_vec();
    for (from, to) in from.iter().zip(to) {
        permutation[usize::from(*from)] = *to;
    }
    permutation
}

/// Makes moves in a run of `source`, and their counterparts in one of `target`. Returns `None` if
/// one is not possible.
pub(crate) fn translate_moves(
    source: RunConfig<'_>,
    target: RunConfig<'_>,
    permutation: &[u8],
    moves: &[ClickAction],
) -> Option<RenumberedRun> {
    use ClickAction::{Act, ActorFault, Deliver, Do, LeaveStory, MessageFault};
    let mut original = Timeline::start(source).ok()?;
    let mut copy = Timeline::start(target).ok()?;
    let other = |actor| image(permutation, actor);

    let mut translated = Vec::new();
    for action in moves {
        let counterpart = match *action {
            Act(actor) => Act(other(actor)),
            ActorFault(fault, actor) => ActorFault(fault, other(actor)),
            MessageFault(fault, from, to, nth) => MessageFault(fault, other(from), other(to), nth),
            Deliver(from, to, nth) => Deliver(other(from), other(to), nth),
            Do(actor, choice) => {
                // The renumbered argument may have another place in the list of choices.
                let choices = list_arguments(source, &original.world, actor, choice.rule);
                let argument = permute_value(choices.get(choice.parameter_index)?, permutation);
                let choices = list_arguments(target, &copy.world, other(actor), choice.rule);
                let choice = ActionChoice {
                    parameter_index: choices.iter().position(|value| *value == argument)?,
                    ..choice
                };
                Do(other(actor), choice)
            }
            LeaveStory(_) => return None,
        };

        original.apply_click(source, *action).ok()?;
        let has_effect = copy.apply_click(target, counterpart).ok()?;
        if !has_effect {
            return None;
        }
        translated.push(counterpart);
    }
    Some(RenumberedRun {
        moves: translated,
        world: copy.world,
    })
}

/// Describes the moves of a run so that two runs have the same description if they are equal after
/// a renumbering. The actors get their numbers in the order in which the moves first name them.
pub fn describe_moves_without_numbers(play: &Play, moves: &[ClickAction]) -> String {
    let config = play.run_config(0);
    let Ok(mut run) = Timeline::start(config) else {
        return String::new();
    };
    let mut aliases = ActorAliases {
        cluster: play.cluster(),
        interchangeable: interchangeable_roles(play),
        seen: Vec::new(),
    };
    let mut name = |actor| aliases.name(actor);

    let mut text = String::new();
    for action in moves {
        let before = run.world.clone();
        let n_events = run.events.len();
        let _ = run.apply_click(config, *action);

        // The step is the same whether an action was chosen from a menu or by a plain click.
        let first_step = run.events.get(n_events).map(|event| event.step);
        text += &match (*action, first_step) {
            (_, Some(Step::Do(actor, choice))) => {
                let values = list_arguments(config, &before, actor, choice.rule);
                let actor = name(actor);
                let rule = choice.rule;
                match values.get(choice.parameter_index) {
                    Some(Value::Actor(chosen)) => format!("{actor} {rule} {};", name(*chosen)),
                    value => format!("{actor} {rule} {value:?};"),
                }
            }
            (ClickAction::ActorFault(fault, actor), _) => format!("{fault:?} {};", name(actor)),
            (ClickAction::Deliver(from, to, nth), _) => {
                format!("{} {} {nth};", name(from), name(to))
            }
            (ClickAction::MessageFault(fault, from, to, nth), _) => {
                format!("{fault:?} {} {} {nth};", name(from), name(to))
            }
            (other, _) => format!("{other:?};"),
        };
    }
    text
}

/// Names for actors that no renumbering changes.
struct ActorAliases<'a> {
    cluster: &'a Cluster,
    interchangeable: Vec<RoleId>,
    /// The actors that have been named, in that order.
    seen: Vec<ActorId>,
}

impl ActorAliases<'_> {
    fn name(&mut self, actor: ActorId) -> String {
        if !self.seen.contains(&actor) {
            self.seen.push(actor);
        }

        let role = self.cluster.role_of(actor);
        if !self.interchangeable.contains(&role) {
            return format!("{actor:?}");
        }
        let position = self.seen.iter().position(|seen| *seen == actor);
        format!("{role:?}{position:?}")
    }
}

/// Returns the roles whose actors differ in nothing but their numbers: no rule reads those, the
/// goal only uses them to name actors, and the deck gives the actors no names of their own.
fn interchangeable_roles(play: &Play) -> Vec<RoleId> {
    if goal_computes_with_actor_numbers(play) {
        return Vec::new();
    }
    let without_claims = retain_claims(play.program(), |_, _| false);
    let Some(asymmetric_mask) = asymmetric_roles_mask(&without_claims) else {
        return Vec::new();
    };

    let roles = play.program().role_ids().filter(|role| {
        let is_symmetric = asymmetric_mask >> role.0 & 1 == 0;
        let called = play.program().roles[*role].called.as_ref();
        is_symmetric && called.is_none_or(|called| called.names.is_empty())
    });
    roles.collect()
}

/// Whether the goal does more with the numbers of actors than to name one, as in `server(2)`.
fn goal_computes_with_actor_numbers(play: &Play) -> bool {
    let mut computes_with_numbers = false;
    let goal = play.requested_claim().into_iter();
    for condition in goal.flat_map(Claim::conditions) {
        visit::walk_expressions(&condition.body, &mut |expr| {
            computes_with_numbers |= match expr {
                Expr::Actor(_, number) => !matches!(**number, Expr::Value(_)),
                Expr::Each(Quantifier::First | Quantifier::Last, ..) => true,
                _ => expr.reads_actor_numbers(),
            };
        });
    }
    computes_with_numbers
}

/// Returns the permutation that leaves every actor in its place.
fn identity(cluster: &Cluster) -> Vec<u8> {
    cluster.actors().map(|ActorId(id)| id).collect()
}

/// Decodes `index` as a Lehmer code: a number whose digits each pick one of the remaining actors of
/// a role.
fn nth_permutation(cluster: &Cluster, roles: &[RoleId], mut index: u64) -> Vec<u8> {
    let mut permutation = identity(cluster);
    for role in roles {
        let mut remaining: Vec<ActorId> = cluster.actors_of_role(*role).collect();
        for actor in cluster.actors_of_role(*role) {
            let base = remaining.len() as u64;
            let ActorId(picked) = remaining.remove((index % base) as usize);
            permutation[actor] = picked;
            index /= base;
        }
    }
    permutation
}

/// Plays the start with other numbers. Returns `None` unless the actors end up with the values of
/// those whose parts they take, which the texts of the slide describe.
fn renumber_start(play: &Play, permutation: Vec<u8>) -> Option<Version> {
    let dead: Vec<ActorId> = play
        .opening()
        .dead()
        .iter()
        .map(|actor| image(&permutation, *actor))
        .collect();
    let source = RunConfig {
        opening: &initial_world(play.rules(), play.opening().dead()).ok()?,
        has_timers: false,
        ..play.run_config(0)
    };
    let target = RunConfig {
        opening: &initial_world(play.rules(), &dead).ok()?,
        ..source
    };
    let moves: Vec<ClickAction> = play
        .opening()
        .clicks()
        .iter()
        .map(|click| click.action)
        .collect();
    let run = translate_moves(source, target, &permutation, &moves)?;

    for actor in play.cluster().actors() {
        let registers = play.opening().world().actors[actor].registers.iter();
        let expected = registers.map(|value| permute_value(value, &permutation));
        let counterpart = &run.world.actors[image(&permutation, actor)];
        if !expected.eq(counterpart.registers.iter().cloned()) {
            return None;
        }
    }

    let start = play
        .opening()
        .clicks()
        .iter()
        .zip(run.moves)
        .map(|(click, action)| Click { action, ..*click });
    Some(Version {
        permutation,
        opening: Opening::new(dead, start.collect(), run.world),
    })
}

/// Lists the values among which an action chooses. One without a parameter has `none`.
fn list_arguments(config: RunConfig<'_>, world: &World, actor: ActorId, rule: usize) -> Vec<Value> {
    let evaluator = world.rule_evaluator(config.rules, actor);
    let all = evaluator
        .possible_action_arguments(rule)
        .unwrap_or_default();
    let values = all
        .into_iter()
        .map(|arguments| arguments.into_iter().next());
    values.map(|value| value.unwrap_or(Value::None)).collect()
}
