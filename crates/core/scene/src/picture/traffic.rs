//! Finds out from a protocol how its messages and their progress are shown: the queues of a
//! game, and the sets that get a tally or a band.

use crate::ParsedScene;
use crate::cast::RoleIndex;
use crate::picture::space::{SeenKind, keep_wider_text};
use crate::play::Play;
use crate::run::conclusion::judge_world;
use protocol::ast::{Operator, Quantifier};
use protocol::eval_expr::EvalContext;
use protocol::program::{Expr, Function, MessageId, RegisterId, RoleId, Trigger};
use protocol::value::Value;
use protocol::visit;
use simulation::settle::Drive;
use std::collections::{BTreeMap, BTreeSet};

/// The most boxes in a tally.
const TALLY_BOXES_MAX: i32 = 5;

/// The messages of a scene, as far as they are known before any run.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// The names of the kinds of messages that readers may see.
    pub kinds: BTreeMap<MessageId, String>,
    /// The names of the sets that get bands.
    pub outline_names: Vec<String>,
    /// The sets whose progress is shown at their owners.
    pub tallies: Vec<Tally>,
    /// The verdict that stands at the actors who disagree.
    pub comparison: Option<Comparison>,
    /// For each role of the cast, the widest label that waits for readers to deliver it.
    pub queued_labels: BTreeMap<RoleIndex, String>,
    /// For each such role, the roles from which these messages come.
    pub queued_senders: BTreeMap<RoleIndex, BTreeSet<RoleIndex>>,
    /// Whether actors send by their own timers, and so never come to rest.
    pub is_endless: bool,
}

/// A set that has to reach a certain size, such as the votes for a candidate.
#[derive(Clone, Debug)]
pub struct Tally {
    /// The role of its owners in the cast.
    pub role: RoleIndex,
    /// Its register.
    pub register: RegisterId,
    /// Its name for readers.
    pub label: String,
    /// The size that it has to reach.
    pub needed: i32,
}

/// The first `judge` that compares the actors of a role with each other, as in `all a, b in
/// replicas: …`, and has words for when they differ.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// Its position among the judges that the slide shows.
    pub judge: usize,
    /// That role in the cast.
    pub role: RoleIndex,
    /// Its verdict with a sign: `≠ out of sync`.
    pub verdict: String,
    /// Whether the story ends with that verdict. Only then does the layout keep room for it.
    pub ends_story: bool,
}

/// Describes the traffic of a scene in whose runs these kinds have been seen.
pub(crate) fn describe_traffic(scene: &ParsedScene, play: &Play, seen: &[SeenKind]) -> Traffic {
    let mut traffic = Traffic {
        kinds: seen
            .iter()
            .map(|kind| (kind.id, play.program().messages[kind.id].clone()))
            .collect(),
        outline_names: list_outline_names(scene, play),
        tallies: find_tallies(scene, play),
        comparison: find_comparison(scene, play),
        is_endless: is_endless(play),
        ..Traffic::default()
    };

    for kind in seen {
        let is_queued =
            play.drive().has_manual_delivery() && !play.drive().delivers_instantly(kind.id);
        if !is_queued {
            continue;
        }
        for ((from, to), label) in &kind.widest {
            let widest = traffic.queued_labels.entry(*to).or_default();
            keep_wider_text(widest, label);
            traffic.queued_senders.entry(*to).or_default().insert(*from);
        }
    }
    traffic
}

fn list_outline_names(scene: &ParsedScene, play: &Play) -> Vec<String> {
    let mut names = Vec::new();
    for (role, id) in &scene.options.outlines {
        let register = &play.program().roles[*role].registers[*id];
        let name = register.picture_label().unwrap_or(&register.name);
        names.push(name.to_string());
    }
    names
}

fn find_comparison(scene: &ParsedScene, play: &Play) -> Option<Comparison> {
    let mut judges = play.displayed_judge_claims().enumerate();
    judges.find_map(|(judge, (claim, _, no))| {
        let Expr::Each(Quantifier::All, _, names, domain, _) = &claim.condition.body else {
            return None;
        };
        let Expr::Everyone(id) = **domain else {
            return None;
        };
        let role = scene.cast.role_index(&play.program().roles[id].name)?;
        let may_differ = names.len() == 2 && scene.cast.role_size(role) > 1;
        (may_differ && !no.is_empty()).then(|| Comparison {
            judge,
            role,
            verdict: format!("≠ {no}"),
            ends_story: judge_world(play, &play.world_after_story())[judge].holds == Some(false),
        })
    })
}

fn is_endless(play: &Play) -> bool {
    let mut rules = play.program().roles.iter().flat_map(|role| &role.rules);
    play.drive() == Drive::Auto
        && rules.any(|rule| {
            let mut sends = false;
            visit::walk_sends(&rule.body, &mut |_, _, _| sends = true);
            sends && matches!(rule.trigger, Trigger::Action { after: Some(_), .. })
        })
}

/// Finds the sets whose size a rule waits for, unless the picture shows them anyway. Where each
/// step takes a click, its sentence has the count, so only outlined sets get a tally there.
fn find_tallies(scene: &ParsedScene, play: &Play) -> Vec<Tally> {
    if scene.options.is_exercise || scene.sequence_diagram().is_some() {
        return Vec::new();
    }

    let mut tallies = Vec::new();
    for id in play.program().role_ids() {
        let definition = &play.program().roles[id];
        let Some(role) = scene.cast.role_index(&definition.name) else {
            continue;
        };
        let first = scene.cast.actors_of_role(role).take(1);
        let registers = first
            .filter_map(|actor| scene.appearance.registers.get(&actor))
            .flatten();
        let shown: Vec<_> = registers.filter(|register| !register.is_hidden).collect();

        for (register, needed) in find_thresholds(play, id) {
            let written = &definition.registers[register];
            let is_shown = shown.iter().any(|shown| shown.register == written.name);
            let is_outlined = scene.options.outlines.contains(&(id, register));
            if (play.drive() != Drive::Step || is_outlined) && !is_shown {
                let label = written.picture_label().unwrap_or(&written.name);
                tallies.push(Tally {
                    role,
                    register,
                    label: label.replace('_', " "),
                    needed,
                });
            }
        }
    }
    tallies
}

/// Returns the registers of a role that occur in a condition `count(register) >= constant`.
fn find_thresholds(play: &Play, role: RoleId) -> BTreeMap<RegisterId, i32> {
    let mut thresholds = BTreeMap::new();
    let definition = &play.program().roles[role];
    let mut note = |expr: &Expr| {
        if let Some((register, needed)) = match_threshold(play, role, expr)
            && (2..=TALLY_BOXES_MAX).contains(&needed)
        {
            thresholds.entry(register).or_insert(needed);
        }
    };
    for rule in &definition.rules {
        for guard in &rule.guards {
            visit::walk_expressions(&guard.condition, &mut note);
        }
        visit::walk_statements(&rule.body, &mut |statement| {
            for operand in visit::statement_operands(statement) {
                visit::walk_expressions(operand, &mut note);
            }
        });
    }
    thresholds
}

/// If an expression compares the size of a set with a constant, returns the register of that set
/// and the least size that satisfies it.
fn match_threshold(play: &Play, role: RoleId, expr: &Expr) -> Option<(RegisterId, i32)> {
    let Expr::Binary(operator @ (Operator::GreaterOrEqual | Operator::Greater), left, right) = expr
    else {
        return None;
    };
    let Expr::Function(Function::Count, counted) = &**left else {
        return None;
    };
    let Expr::Register(register) = **counted else {
        return None;
    };

    let initial_value = &play.program().roles[role].registers[register].first;
    let mut is_constant = true;
    visit::walk_expressions(right, &mut |part| {
        is_constant &= !matches!(part, Expr::Register(_) | Expr::Local(_) | Expr::Me);
    });
    if !is_constant || !matches!(initial_value, Expr::Value(Value::Set(_))) {
        return None;
    }

    let Ok(Value::Number(bound)) = EvalContext::new(play.program(), play.cluster()).eval(right)
    else {
        return None;
    };
    let needed = bound.saturating_add((*operator == Operator::Greater).into());
    Some((register, needed))
}
