//! Resolves the simple keys of a scene that plays: its drive, faults, seeds, delays, limits and
//! search budget, and the run to find.

use crate::play::{RunQuery, SearchBudget};
use crate::schema::{RawScene, SceneKey};
use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Span, suggest};
use protocol::ast::Runs;
use protocol::claim::{ClaimKind, ClaimScope};
use protocol::cluster::Cluster;
use protocol::program::{Claim, Expr, Program, Role, TextPart};
use protocol::value::Value;
use protocol::{compile_conditions, visit};
use simulation::fault::{FAULTS, Fault, FaultSet};
use simulation::settle::Drive;
use simulation::timing::{LATENCY_MS, Timing};
use std::ops::RangeInclusive;
use story::clicks;
use table::toml_reader::Spanned;
use words::Words;

/// The maximum number of seeds in a scene.
pub(crate) const SEEDS_MAX: usize = 9;

/// The delays that a scene can give its messages, in milliseconds. Faster ones could not be seen.
const DELAYS_MS: RangeInclusive<u32> = 100..=10_000;

/// The maximum number of kinds of messages in a protocol whose messages wait for readers.
/// `Drive::Network` has one bit for each.
const MESSAGES_MAX: usize = 64;

/// Warns about keys that have no effect with the other keys of a scene, or with its protocol.
pub(crate) fn warn_about_ignored_keys(raw: &RawScene, program: &Program, reader: &Reader) {
    if !raw.story.is_empty()
        && let Some(click) = raw.demo.first()
    {
        let message = "this scene has a `story`, so `demo` is ignored";
        reader.warning(&click.span, message, "remove one of them");
    }
    if let Some(word) = &raw.endings
        && program.outcome.is_none()
    {
        let message = "the protocol has no `outcome`, so `endings` is ignored";
        let help = "add a line to the protocol that names the register with the result of a run: \
                    `outcome learner.request`";
        reader.warning(&word.span, message, help);
    }
}

/// Returns the search budget, with defaults for what the scene does not set.
pub(crate) fn resolve_budget(raw: &RawScene, reader: &Reader) -> SearchBudget {
    let mut budget = SearchBudget::default();

    for (name, number) in &raw.budget {
        match name.value.as_str() {
            _ if *number == 0 => {
                let help = "write a larger number, or remove it";
                reader.error(&name.span, "a budget must be at least 1", help);
            }
            "states" => budget.states = *number,
            "orders" => budget.orders = *number,
            other => {
                let remedy = suggest::unknown_name_help(other, ["states", "orders"]);
                let message = format!("unknown budget key `{other}`");
                reader.error(&name.span, message, remedy);
            }
        }
    }

    budget
}

/// Returns the value of each limit of the protocol, with the scene's overrides.
pub(crate) fn resolve_limits(raw: &RawScene, program: &Program, reader: &Reader) -> Vec<i32> {
    let mut limits: Vec<i32> = program.limits.iter().map(|(_, number)| *number).collect();

    for (name, number) in &raw.limits {
        let index = program
            .limits
            .iter()
            .position(|(limit, _)| *limit == name.value);

        match (index, i32::try_from(*number)) {
            (Some(index), Ok(number)) => limits[index] = number,
            (Some(_), Err(_)) => {
                let message = format!("{number} is too large for a limit");
                let help = format!("write at most {}", i32::MAX);
                reader.error(&name.span, message, help);
            }
            (None, _) => {
                let message = format!("the protocol has no limit `{}`", name.value);
                let all = program.limits.iter().map(|(limit, _)| limit.as_str());
                let help = suggest::unknown_name_help(&name.value, all);
                reader.error(&name.span, message, help);
            }
        }
    }

    limits
}

/// Returns the index of the message with this name, and reports an error if there is none.
pub(super) fn resolve_message(
    program: &Program,
    name: &str,
    span: &Span,
    reader: &Reader,
) -> Option<usize> {
    let index = program.messages.iter().position(|known| known == name);
    if index.is_none() {
        let message = format!("the protocol has no message `{name}`");
        let known = program.messages.iter().map(String::as_str);
        reader.error(span, message, suggest::unknown_name_help(name, known));
    }
    index
}

/// Returns the drive, and checks that the keys that need `network` have it.
pub(crate) fn resolve_drive(raw: &RawScene, program: &Program, reader: &Reader) -> Drive {
    let drive = raw.drive.as_ref();
    let is_network = drive.is_some_and(|drive| drive.value == "network");

    let network_key = raw.waits.first().or(raw.dare.as_ref());
    if !is_network && let Some(other) = network_key {
        let message = "this key only works when readers decide which message arrives next";
        let help = "write `drive = \"network\"`";
        reader.error(&other.span, message, help);
    }

    let Some(drive) = drive else {
        return Drive::Step;
    };

    match drive.value.as_str() {
        "step" => Drive::Step,
        "auto" => Drive::Auto,
        "network" => resolve_network_drive(raw, &drive.span, program, reader),
        other => {
            let message = format!("`{other}` is not a valid value for `drive`");
            let help = "write `step` if each click is one action, `auto` if actors act on their \
                        own, or `network` if readers decide which message arrives next";
            let help = Help {
                text: help.to_string(),
                instead: suggest::build_suggestion(other, ["step", "auto", "network"]),
            };
            reader.error(&drive.span, message, help);
            Drive::Step
        }
    }
}

/// Returns the drive in which readers deliver the messages named by `waits`, or all.
fn resolve_network_drive(
    raw: &RawScene,
    drive_span: &Span,
    program: &Program,
    reader: &Reader,
) -> Drive {
    let has_queue = program.roles.iter().any(may_leave_message_in_queue);
    let problem = if program.has_fifo_channels() {
        Some("it has `channels keep order`")
    } else if has_queue {
        Some("some of its messages wait in a queue until a condition holds")
    } else if program.messages.len() > MESSAGES_MAX {
        Some("it has too many kinds of messages")
    } else {
        None
    };

    if let Some(why) = problem {
        let message = format!("readers cannot deliver the messages of this protocol: {why}");
        reader.error(drive_span, message, "use `drive = \"auto\"`");
        return Drive::Auto;
    }

    // A bit for each kind of message that waits for readers; without `waits`, all do.
    let mut waits = if raw.waits.is_empty() { !0 } else { 0 };

    for name in &raw.waits {
        if let Some(index) = resolve_message(program, &name.value, &name.span, reader) {
            waits |= 1 << index;
        }
    }

    Drive::Network(waits)
}

/// Whether a queued message may have to wait because every rule for it has a guard.
fn may_leave_message_in_queue(role: &Role) -> bool {
    role.rules.iter().any(|rule| {
        let mut same = role
            .rules
            .iter()
            .filter(|other| other.trigger == rule.trigger);
        rule.is_queued() && same.all(|rule| !rule.guards.is_empty())
    })
}

/// Returns the faults that readers may cause.
pub(crate) fn resolve_allowed_faults(
    raw: &RawScene,
    program: &Program,
    reader: &Reader,
) -> FaultSet {
    let mut faults = FaultSet::default();

    for fault in &raw.faults {
        let Some(row) = Fault::find_by_name(&fault.value) else {
            let message = format!("unknown fault `{}`", fault.value);
            let all = FAULTS.map(|row| format!("`{}`", row.name)).join(", ");
            let remedy = match Fault::find_by_synonym(&fault.value) {
                Some(meant) => {
                    let help = format!("write \"{}\"; the faults are {all}", meant.name);
                    Help::from(help).with_replacement(&fault.value, meant.name)
                }
                None => suggest::unknown_name_help(&fault.value, FAULTS.map(|row| row.name)),
            };
            reader.error(&fault.span, message, remedy);
            continue;
        };

        if let Some(error) = clicks::impossible_fault_error(row.fault, program, &fault.span) {
            reader.report(error);
            continue;
        }

        faults.insert(row.fault);
        // Readers who may cut an actor off may also reconnect it.
        if row.undone_by == Some(Fault::Heal) {
            faults.insert(Fault::Heal);
        }
    }
    faults
}

/// Returns the timing for each seed. A scene without seeds has the seed 1.
pub(crate) fn resolve_timings(raw: &RawScene, program: &Program, reader: &Reader) -> Vec<Timing> {
    if let Some(extra) = raw.seeds.get(SEEDS_MAX) {
        let message = format!("more than {SEEDS_MAX} seeds");
        reader.error(&extra.span, message, "keep only the interesting ones");
    }

    let seeds = raw.seeds.iter().take(SEEDS_MAX);
    let mut timings: Vec<Timing> = seeds.map(|seed| Timing::from_seed(seed.value)).collect();
    if timings.is_empty() {
        timings.push(Timing::from_seed(1));
    }

    let latency_range_ms = resolve_delays(raw, program, reader).unwrap_or(LATENCY_MS);
    for timing in &mut timings {
        timing.latency_range_ms = latency_range_ms;
    }
    timings
}

/// Returns the shortest and the longest delay of a message, if the scene sets valid ones.
fn resolve_delays(raw: &RawScene, program: &Program, reader: &Reader) -> Option<(u32, u32)> {
    let span = &raw.delays.first()?.span;
    // Timed searches use the default delays, so their verdict would not apply to this scene.
    let mut searches = program.searches.iter();
    if searches.any(|search| matches!(search.runs, Runs::Timed(_))) {
        let message = "this protocol is checked by timed runs, which assume the default delays";
        let help = "remove `delays`, and change the protocol's timers instead";
        reader.error(span, message, help);
        return None;
    }

    if let [min, max] = &raw.delays[..]
        && [*DELAYS_MS.start(), min.value, max.value, *DELAYS_MS.end()].is_sorted()
    {
        return Some((min.value, max.value));
    }
    let (min, max) = DELAYS_MS.into_inner();
    let message = format!("`delays` must be two numbers from {min} to {max}, the smaller first");
    let help = "write the shortest and the longest delay in milliseconds, like `[400, 3000]`";
    reader.error(span, message, help);
    None
}

/// Whether the value of `dare` is a condition, and not the name of a claim or a misspelling of one.
pub(crate) fn is_condition(dare: &str, program: &Program) -> bool {
    dare.contains(['(', ':', '=', '<', '>']) && program.find_claim(dare).is_none()
}

/// Compiles a goal that is named after its condition. Unlike a goal of the protocol, it need only
/// make sense for the cast of one scene. Returns `None` after errors.
pub(crate) fn compile_dare_goal(
    condition: &Spanned<String>,
    program: &Program,
    cluster: &Cluster,
    words: &Words,
    reader: &Reader,
) -> Option<Claim> {
    let compiled = compile_conditions(program, &[(&condition.value, condition.span.clone())]);
    let mut goal = compiled
        .map_err(|errors| reader.report_all(errors))
        .ok()?
        .pop()?;
    report_missing_actors(
        &goal.condition.body,
        &condition.span,
        program,
        cluster,
        reader,
    );

    goal.name.clone_from(&condition.value);
    goal.span = condition.span.clone();
    // It has no place in the source of the protocol.
    goal.condition.range = 0..0;
    goal.say = vec![TextPart::Words(words.text("goal_reached").to_string())];
    Some(goal)
}

/// Reports each `server(4)` in a condition that the cast is too small for.
fn report_missing_actors(
    condition: &Expr,
    span: &Span,
    program: &Program,
    cluster: &Cluster,
    reader: &Reader,
) {
    visit::walk_expressions(condition, &mut |expr| {
        if let Expr::Actor(role, number) = expr
            && let Expr::Value(Value::Number(number)) = **number
            && cluster.find_actor(*role, number).is_none()
        {
            let message = format!("this scene has no {} {number}", program.roles[*role].name);
            reader.error(span, message, "use a smaller number, or a larger cast");
        }
    });
}

/// Returns the run that `find` or `dare` asks for, and checks the keys that conflict with them.
pub(crate) fn resolve_find_or_dare(
    raw: &RawScene,
    protocol: &str,
    program: &Program,
    reader: &Reader,
) -> Option<RunQuery> {
    let is_dare = raw.dare.is_some();

    if let (Some(dare), Some(find)) = (&raw.dare, &raw.find) {
        let message = "a scene cannot have both `dare` and `find`";
        let help = "remove `find`; readers can ask for the solution to a dare";
        let twice = Diagnostic::error(find.span.clone(), message)
            .with_related_span(dare.span.clone(), "the dare is here");
        reader.report(twice.help(help));
    }

    if !is_dare && let Some(never) = &raw.never {
        let message =
            "`never` is the text shown when a dare is impossible, but this scene has no `dare`";
        let help = "add `dare`, or remove `never`";
        reader.error(&never.span, message, help);
    }

    let name = raw.dare.as_ref().or(raw.find.as_ref());
    let name = name.filter(|name| !name.value.is_empty())?;

    report_conflict_with_scripted_run(raw, &name.span, reader);

    let claims = program.claims_with_ids().filter(|(_, candidate)| {
        // Readers cannot see for themselves that something is no longer possible.
        let can_be_seen = !is_dare || candidate.kind != ClaimKind::Possible;
        can_be_seen && candidate.kind.evaluation_scope() != ClaimScope::Nothing
    });

    let Some((claim, _)) = claims.clone().find(|(_, claim)| claim.name == name.value) else {
        let message = format!("`{protocol}` has no goal or invariant `{}`", name.value);
        let remedy =
            suggest::unknown_name_help(&name.value, claims.map(|(_, claim)| claim.name.as_str()));
        return reader.error(&name.span, message, remedy).into_none();
    };

    Some(RunQuery {
        claim,
        name: name.value.clone(),
        span: name.span.clone(),
        is_dare,
    })
}

/// Reports a `demo` or a `story` that the `find` or `dare` at `query_span` would replace.
fn report_conflict_with_scripted_run(raw: &RawScene, query_span: &Span, reader: &Reader) {
    let is_dare = raw.dare.is_some();
    let script_span = match (raw.demo.first(), raw.story.first()) {
        (Some(click), _) => &click.span,
        // A `find` may continue a story, but a dare may not.
        (None, Some(sentence)) if is_dare => &sentence.say.span,
        _ => return,
    };

    let key = if is_dare {
        SceneKey::Dare
    } else {
        SceneKey::Find
    };
    let key = key.name();
    let message = format!("a scene cannot have both `{key}` and a scripted run");
    let error = Diagnostic::error(script_span.clone(), message)
        .with_related_span(query_span.clone(), "requested here");
    reader.report(error.help("remove one of them"));
}

#[cfg(test)]
mod tests {
    use super::SearchBudget;

    #[test]
    fn a_budget_is_serialized_as_the_keys_of_cached_results_expect() {
        let json = serde_json::to_string(&SearchBudget::default()).expect("it has only numbers");
        assert_eq!(json, r#"{"states":130000,"orders":20000}"#);
    }
}
