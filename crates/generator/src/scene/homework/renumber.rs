//! Renumbers the interchangeable actors in the start, the goal and the moves of homework.

use crate::checker::interchangeable::{asymmetric_roles_mask, permute_value};
use crate::protocol::ablation::retain_claims;
use crate::protocol::ast::Quantifier;
use crate::protocol::cluster::Cluster;
use crate::protocol::evaluate::ActionChoice;
use crate::protocol::program::{Claim, Expr, RoleId, TextPart};
use crate::protocol::value::{ActorId, Value};
use crate::protocol::visit;
use crate::scene::homework::task::Version;
use crate::scene::parse::setup::initial_world;
use crate::scene::play::Play;
use crate::simulation::timeline::{Click, ClickAction, RunConfig, Timeline};
use crate::simulation::world::{Step, World};
use std::sync::Arc;

/// The maximum number of versions of a task. Its page contains the start of each.
const VERSIONS_MAX: u64 = 24;
/// A prime. Its multiples pick permutations that are all different, and spread over all actors.
const STRIDE: u64 = 2_654_435_761;

/// Returns the versions of a task. One whose start cannot be renumbered is the same as the first.
pub fn build_versions(play: &Play) -> Vec<Version> {
    let roles = interchangeable_roles(play);
    let sizes = roles
        .iter()
        .map(|it| play.cluster.actors_of_role(*it).count());
    let factors = sizes.flat_map(|size| 1..=size as u64);
    let count = factors.fold(1, u64::saturating_mul).min(VERSIONS_MAX);

    let original = Version {
        permutation: play.cluster.actors().map(|it| it.0).collect(),
        dead: play.dead.clone(),
        start: play.start.clone(),
        opening: play.opening.clone(),
    };
    let permutations = (0..count).map(|it| nth_permutation(&play.cluster, &roles, it * STRIDE));
    permutations
        .map(|it| renumber_start(play, it).unwrap_or_else(|| original.clone()))
        .collect()
}

/// Returns the roles whose actors differ in nothing but their numbers: no rule reads those, the
/// goal only uses them to name actors, and the deck gives the actors no names of their own.
fn interchangeable_roles(play: &Play) -> Vec<RoleId> {
    let mut computes_with_numbers = false;
    let goal = play.find.iter().map(|it| &play.program.claims[it.claim]);
    for condition in goal.flat_map(Claim::conditions) {
        visit::walk_expressions(&condition.body, &mut |expr| {
            computes_with_numbers |= match expr {
                Expr::Actor(_, number) => !matches!(**number, Expr::Value(_)),
                Expr::Each(Quantifier::First | Quantifier::Last, ..) => true,
                _ => expr.reads_actor_numbers(),
            };
        });
    }
    let fixed = asymmetric_roles_mask(&retain_claims(&play.program, |_, _| false));
    let fixed = fixed.filter(|_| !computes_with_numbers).unwrap_or(!0);
    let roles = play.program.role_ids().filter(|role| {
        let names = play.program.roles[*role].called.as_ref();
        fixed >> role.0 & 1 == 0 && names.is_none_or(|it| it.names.is_empty())
    });
    roles.collect()
}

/// Reads `index` as a number whose digits each pick one of the remaining actors of a role.
fn nth_permutation(cluster: &Cluster, roles: &[RoleId], mut index: u64) -> Vec<u8> {
    let mut permutation: Vec<u8> = cluster.actors().map(|it| it.0).collect();
    for role in roles {
        let mut remaining: Vec<ActorId> = cluster.actors_of_role(*role).collect();
        for actor in cluster.actors_of_role(*role) {
            let base = remaining.len() as u64;
            permutation[actor] = remaining.remove((index % base) as usize).0;
            index /= base;
        }
    }
    permutation
}

/// Returns the permutation that leads from one version to another.
pub fn between(from: &[u8], to: &[u8]) -> Vec<u8> {
    let mut permutation = from.to_vec();
    for (from, to) in from.iter().zip(to) {
        permutation[usize::from(*from)] = *to;
    }
    permutation
}

fn image(permutation: &[u8], actor: ActorId) -> ActorId {
    ActorId(permutation[usize::from(actor.0)])
}

/// Plays the start with other numbers. Returns `None` unless the actors end up with the values of
/// those whose parts they take, which the texts of the slide describe.
fn renumber_start(play: &Play, permutation: Vec<u8>) -> Option<Version> {
    let dead: Vec<ActorId> = (play.dead.iter().map(|it| image(&permutation, *it))).collect();
    let worlds = [
        initial_world(play.rules(), &play.dead).ok()?,
        initial_world(play.rules(), &dead).ok()?,
    ];
    let configs = worlds.each_ref().map(|opening| RunConfig {
        opening,
        has_timers: false,
        ..play.run_config(0)
    });
    let moves: Vec<ClickAction> = play.start.iter().map(|it| it.action).collect();
    let (moves, opening) = translate_moves(configs, &permutation, &moves)?;

    let is_alike = play.cluster.actors().all(|actor| {
        let registers = play.opening.actors[actor].registers.iter();
        let expected = registers.map(|it| permute_value(it, &permutation));
        expected.eq((opening.actors[image(&permutation, actor)].registers.iter()).cloned())
    });
    let start = play.start.iter().zip(moves).map(|(click, action)| Click {
        time_ms: click.time_ms,
        action,
    });
    is_alike.then(|| Version {
        permutation,
        dead,
        start: start.collect(),
        opening,
    })
}

/// Makes moves in the first run, and their counterparts in the second. Returns those, and the
/// world after them, or `None` if one is not possible.
pub fn translate_moves(
    [from, to]: [RunConfig<'_>; 2],
    permutation: &[u8],
    moves: &[ClickAction],
) -> Option<(Vec<ClickAction>, World)> {
    use ClickAction::{Act, ActorFault, Deliver, Do, LeaveStory, MessageFault};
    let (mut original, mut copy) = (Timeline::start(from).ok()?, Timeline::start(to).ok()?);
    let other = |actor| image(permutation, actor);
    let mut translated = Vec::new();
    for action in moves {
        let counterpart = match *action {
            Act(actor) => Act(other(actor)),
            ActorFault(fault, actor) => ActorFault(fault, other(actor)),
            MessageFault(fault, from, to, nth) => MessageFault(fault, other(from), other(to), nth),
            Deliver(from, to, nth) => Deliver(other(from), other(to), nth),
            Do(actor, choice) => {
                let values = list_arguments(from, &original.world, actor, choice.rule);
                let value = permute_value(values.get(choice.parameter_index)?, permutation);
                let values = list_arguments(to, &copy.world, other(actor), choice.rule);
                let choice = ActionChoice {
                    parameter_index: values.iter().position(|it| *it == value)?,
                    ..choice
                };
                Do(other(actor), choice)
            }
            LeaveStory(_) => return None,
        };
        original.apply_click(from, *action).ok()?;
        copy.apply_click(to, counterpart).ok().filter(|it| *it)?;
        translated.push(counterpart);
    }
    Some((translated, copy.world))
}

/// Lists the values among which an action chooses. One without a parameter has `none`.
fn list_arguments(config: RunConfig<'_>, world: &World, actor: ActorId, rule: usize) -> Vec<Value> {
    let evaluator = world.rule_evaluator(config.rules, actor);
    let all = evaluator
        .possible_action_arguments(rule)
        .unwrap_or_default();
    let values = all.into_iter().map(|it| it.into_iter().next());
    values.map(|it| it.unwrap_or(Value::None)).collect()
}

/// Describes the moves of a run so that two runs have the same description if they are equal after
/// a renumbering. The actors get their numbers in the order in which the moves first name them.
pub fn describe_moves_without_numbers(play: &Play, moves: &[ClickAction]) -> String {
    let config = play.run_config(0);
    let (roles, mut named) = (interchangeable_roles(play), Vec::new());
    let mut name = |actor: ActorId| {
        let role = play.cluster.role_of(actor);
        if !named.contains(&actor) {
            named.push(actor);
        }
        match roles.contains(&role) {
            true => format!("{role:?}{:?}", named.iter().position(|it| *it == actor)),
            false => format!("{actor:?}"),
        }
    };

    let (Ok(mut run), mut text) = (Timeline::start(config), String::new()) else {
        return String::new();
    };
    for action in moves {
        let (before, n_events) = (run.world.clone(), run.events.len());
        let _ = run.apply_click(config, *action);
        // The step is the same whether an action was chosen from a menu or by a plain click.
        text += &match (*action, run.events.get(n_events).map(|it| it.step)) {
            (_, Some(Step::Do(actor, choice))) => {
                let values = list_arguments(config, &before, actor, choice.rule);
                let (actor, rule) = (name(actor), choice.rule);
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

impl Play {
    /// Returns the task of the students who get this version.
    pub fn with_version(&self, version: &Version) -> Play {
        let mut play = Play {
            dead: version.dead.clone(),
            start: version.start.clone(),
            opening: version.opening.clone(),
            ..self.clone()
        };
        if let Some(find) = &self.find {
            let goal = &mut Arc::make_mut(&mut play.program).claims[find.claim.0];
            let said = goal.say.iter_mut().filter_map(|part| match part {
                TextPart::Value(expr) => Some(expr),
                TextPart::Words(_) => None,
            });
            for expr in said.chain([&mut goal.condition.body]) {
                renumber_actors(expr, &self.cluster, &version.permutation);
            }
        }
        play
    }
}

/// Renumbers each `server(2)` in an expression. `web/player/homework.js` does the same.
fn renumber_actors(expr: &mut Expr, cluster: &Cluster, permutation: &[u8]) {
    if let Expr::Actor(role, number) = expr
        && let Expr::Value(Value::Number(number)) = &mut **number
        && let Some(actor) = cluster.find_actor(*role, *number)
    {
        *number = cluster.number_in_role(image(permutation, actor)).into();
    }
    for child in visit::child_expressions_mut(expr) {
        renumber_actors(child, cluster, permutation);
    }
}
