//! Differential tests of the checker. Compares three searches over thousands of generated
//! protocols: the reduced search, the same search without reductions, and a naive explorer that
//! shares neither the checker's reductions nor its tables.
//!
//! `SYNOD_DIFFERENTIAL=20000` compares this many protocols. `SYNOD_DIFFERENTIAL=1234..1235`
//! compares one, which is useful to reproduce a difference; the report includes the text of the
//! protocol.
//!
//! **To see that this test can fail**, make a reduction unsound on purpose. Each of the following
//! faults is detected within the first 2,500 protocols, most of them many times:
//!
//! - in `checker/symmetry.rs`: ignore a rule that uses `number(self)`, a claim that uses the number
//!   of an actor in a register, or a sentence that calculates with a number; treat actors that the
//!   start distinguishes as interchangeable;
//! - in `checker/dead_messages.rs`: use `carried <= held` where `=` and `>=` need `<`; assume that
//!   a register never decreases or never changes although it is not declared so; treat a sentence
//!   or a guard as safe although evaluating it may fail; treat answers as dead whatever their
//!   sender holds;
//! - in `checker/spec.rs`: treat a crash and the following restart as one transition although a
//!   claim uses `alive(a)`;
//! - in `checker/properties.rs`: do not judge claims that read no register; assume that a crash
//!   affects no claim;
//! - in `checker/breadth_first.rs`: do not judge intermediate states; and, detected by the test
//!   with many threads, report the last of several violating steps instead of the first;
//! - in `checker/model.rs`: let a run end where an actor can still act;
//! - in `checker/transitions/`: let new messages overtake those that wait at the start; check
//!   only the last of several steps at one moment against step invariants;
//! - in `checker/eventually.rs`: let messages or actions be put off for ever; treat actions by hand
//!   as certain; let messages without effect stay in flight.
//!
//! Faults that are harder to hit by chance have their own small protocols in
//! `tests/checker/verdict_regressions.rs`.

mod generator;
mod naive;

use crate::checker::differential::generator::{GeneratedCase, generate_case};
use crate::checker::differential::naive::{
    Exploration, WorldGraph, apply_and_settle, check_claims_in_world, explore_all_worlds,
    has_queued_messages, intermediate_violations, is_possible_claim_violated, next_transitions,
    violation_label,
};
use checker::breadth_first;
use checker::finding::{Counterexample, Finding, Lasso, Violation};
use checker::random_walk;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use checker::{counterexample, eventually};
use diagnostic::{Diagnostics, Source, report};
use protocol::ablation::without_labelled_lines;
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, ClaimId, Condition, Expr, Program, RoleId};
use protocol::value::{ActorId, Value, actors_in_set};
use simulation::fault::Fault;
use simulation::moves::{Move, apply_move};
use simulation::settle::Drive;
use simulation::world::{Envelope, Rules, Step, World, is_queued_on_arrival};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::ops::Range;
use support::suite::quick_or_full;

/// The limits for a generated protocol.
const SMALL_LIMITS: SizeLimits = SizeLimits {
    states: 1_500,
    worlds: 2_000,
};
/// The maximum number of worlds in which the explorer looks for fair loops.
const LIVENESS_WORLDS_MAX: usize = 400;
/// The limits for a protocol of the deck.
const LARGE_LIMITS: SizeLimits = SizeLimits {
    states: 50_000,
    worlds: 20_000,
};
/// The number of random walks.
const WALKS: u32 = 12;
/// The value of `top`, the limit that every generated protocol declares.
const TOP_LIMIT: i32 = 2;
/// Both ways in which actors act: on clicks and by themselves.
const BOTH_DRIVES: [Drive; 2] = [Drive::Step, Drive::Auto];
/// The maximum length of a probe in bytes, which leaves a margin below the parser's line limit.
const PROBE_LENGTH_MAX: usize = 380;
/// The approximate number of the explorer's worlds that the reduced search must reach.
const PROBES: usize = 6;

/// The limits of a search and of the explorer. If the reduced search does not finish, the protocol
/// is skipped. If only the others do not finish, we compare the part that they have seen.
#[derive(Clone, Copy)]
struct SizeLimits {
    states: usize,
    worlds: usize,
}

/// The numbers of comparisons, by the features of the protocol and by the result.
type Tally = BTreeMap<String, u32>;

/// The result of a comparison.
#[derive(Default)]
struct Comparison {
    /// Labels for the tally. Empty if the protocol was too large.
    labels: Vec<&'static str>,
    /// Goals that describe worlds seen by the explorer.
    probes: Vec<String>,
}

/// Returns the numbers of the protocols to compare.
fn case_numbers() -> Range<u32> {
    let Ok(setting) = std::env::var("SYNOD_DIFFERENTIAL") else {
        return 0..quick_or_full(100, 1_600);
    };
    let number = |text: &str| {
        text.trim()
            .parse()
            .expect("`SYNOD_DIFFERENTIAL` is N or N..M")
    };
    match setting.split_once("..") {
        Some((from, to)) => number(from)..number(to),
        None => 0..number(&setting),
    }
}

fn parse_program(text: &str) -> Result<Program, String> {
    let mut diagnostics = Diagnostics::new();
    let source = Source::from_bytes("generated.protocol", text.as_bytes(), &mut diagnostics);
    protocol::compile(&source).map_err(|diagnostics| report::render(&diagnostics))
}

fn search_breadth_first(spec: &SearchSpec<'_>, states: usize, threads: usize) -> Finding {
    let bounds = ResourceLimits {
        states_max: states,
        bytes_max: 1 << 30,
        infinite_states_max: usize::MAX,
        threads,
    };
    breadth_first::search(spec, bounds, &mut |_, _| ControlFlow::Continue(()))
}

/// Whether a search stopped early without finding a violation.
fn is_inconclusive(finding: &Finding) -> bool {
    !finding.complete && finding.counterexample.is_none()
}

/// Builds the search for a generated case, including its start state. Returns `None` if a step on
/// the way to that state fails.
fn build_spec<'a>(
    case: &GeneratedCase,
    program: &'a Program,
    cluster: &'a Cluster,
) -> Option<SearchSpec<'a>> {
    let rules = Rules { program, cluster };
    let mut spec = SearchSpec {
        rules,
        start: World::initial(rules).ok()?,
        drive: if case.auto { Drive::Auto } else { Drive::Step },
        faults: Faults {
            crashes: case.crashes,
            restarts: case.restarts,
            duplicates: case.duplicates,
            losses: case.losses,
            isolates: false,
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    for actor in &case.crashed_at_start {
        spec.start
            .apply(rules, Step::ActorFault(Fault::Kill, ActorId(*actor)))
            .ok()?;
    }
    for actor in cluster.actors() {
        let settled = apply_and_settle(&spec, &spec.start, &[], actor).ok()?;
        spec.start = settled.into_last_world().unwrap_or(spec.start);
    }
    for choice in &case.warm_up_choices {
        let mut all = next_transitions(&spec, &spec.start);
        if !all.is_empty() {
            let way = all.swap_remove(*choice as usize % all.len()).ok()?;
            spec.start = way.into_last_world()?;
        }
    }
    let arrives = |it: &Envelope| {
        is_queued_on_arrival(rules, it.to, &it.message)
            && !case.auto
            && case.starts_with_messages_queued
    };
    for envelope in spec.start.flying.clone().iter().filter(|it| arrives(it)) {
        spec.start.apply(rules, Step::Deliver(envelope.id)).ok()?;
    }
    Some(spec)
}

/// Returns the number of steps after which a violation occurs. A runtime error in a rule occurs one
/// step after the reported moves.
fn violation_depth(spec: &SearchSpec<'_>, violation: &Violation, moves: &[Move]) -> usize {
    let is_rule_error = matches!(violation, Violation::Error(_))
        && !is_violated_in_final_state(spec, violation, moves)
        && !fails_on_initial_value(spec, violation, moves);
    // Choosing an initial value is a move, but not a step.
    let n_initial_choices: usize = spec.start.actors.iter().map(|actor| actor.open.len()).sum();
    moves.len().saturating_sub(n_initial_choices) + usize::from(is_rule_error)
}

/// Whether one of these moves chooses an initial value that causes a runtime error at once.
fn fails_on_initial_value(spec: &SearchSpec<'_>, violation: &Violation, moves: &[Move]) -> bool {
    let mut world = spec.start.clone();
    let is_open = |world: &World| world.actors.iter().any(|actor| !actor.open.is_empty());
    matches!(violation, Violation::Error(_))
        && moves.iter().any(|next_move| {
            is_open(&world) && apply_move(spec.rules, &mut world, next_move, spec.drive).is_err()
        })
}

fn is_violated_in_final_state(
    spec: &SearchSpec<'_>,
    violation: &Violation,
    moves: &[Move],
) -> bool {
    let mut world = spec.start.clone();
    for next_move in moves {
        if apply_move(spec.rules, &mut world, next_move, spec.drive).is_err() {
            return false;
        }
    }
    check_claims_in_world(spec, &world, &mut BTreeSet::new()).contains(&violation_label(violation))
}

/// Checks that a run, played step by step, causes this violation with its last move. For an error
/// in a rule, the violation may also occur in the step after that.
fn check_counterexample(
    spec: &SearchSpec<'_>,
    violation: &Violation,
    moves: &[Move],
) -> Result<(), String> {
    let fail = |reason: &str| {
        Err(format!(
            "{} after {moves:?}: {reason}",
            violation_label(violation)
        ))
    };
    let mut world = spec.start.clone();
    let mut violations = check_claims_in_world(spec, &world, &mut BTreeSet::new());
    for next_move in moves {
        let before = world.clone();
        let Ok(taken) = apply_move(spec.rules, &mut world, next_move, spec.drive) else {
            return match fails_on_initial_value(spec, violation, moves) {
                true => Ok(()),
                false => fail("a move cannot be made"),
            };
        };
        // `taken` already includes the automatic steps, so replay them without adding any.
        let stepwise = SearchSpec {
            drive: Drive::Step,
            start: before.clone(),
            ..spec.clone()
        };
        let passed = apply_and_settle(&stepwise, &before, &taken, ActorId(0));
        let Ok(passed) = passed else {
            return fail("a step cannot be taken");
        };
        violations = intermediate_violations(spec, &before, &passed);
        violations.append(&mut check_claims_in_world(
            spec,
            &world,
            &mut BTreeSet::new(),
        ));
    }
    if can_next_step_fail(spec, &world) {
        violations.insert("fault".to_string());
    }
    if !violations.contains(&violation_label(violation)) {
        return fail("nothing of the kind");
    }
    match counterexample::reproduces_violation(spec, violation, moves) {
        true => Ok(()),
        false => fail("`goes_wrong` says that nothing is"),
    }
}

/// Whether some next step causes an error in a rule.
fn can_next_step_fail(spec: &SearchSpec<'_>, world: &World) -> bool {
    let second_step_fails = |step: Step, next: Step, actor: ActorId| {
        let mut world = world.clone();
        let result = world.apply(spec.rules, step);
        matches!(result, Ok(Some(_))) && apply_and_settle(spec, &world, &[next], actor).is_err()
    };
    // The checker can treat two steps as one transition: a delivery and its handling, or a crash
    // and its restart. So the error may be in the second of them.
    let mut deliveries = world
        .flying
        .iter()
        .map(|it| (Step::Deliver(it.id), Step::Act(it.to), it.to));
    let crashes = spec.faults.crashes && spec.faults.restarts;
    let mut crash_restarts = spec.rules.cluster.actors().map(|it| {
        (
            Step::ActorFault(Fault::Kill, it),
            Step::ActorFault(Fault::Restart, it),
            it,
        )
    });
    next_transitions(spec, world).iter().any(Result::is_err)
        || deliveries.any(|(step, next, actor)| second_step_fails(step, next, actor))
        || (crashes
            && crash_restarts.any(|(step, next, actor)| second_step_fails(step, next, actor)))
}

fn check_equal<T: PartialEq + std::fmt::Debug>(
    label: &str,
    left: &T,
    right: &T,
) -> Result<(), String> {
    match left == right {
        true => Ok(()),
        false => Err(format!("{label}: {left:?} and {right:?}")),
    }
}

/// Compares a reduced search with the same search without reductions.
fn compare_with_unreduced(
    spec: &SearchSpec<'_>,
    reduced: &Finding,
    unreduced: &Finding,
) -> Result<(), String> {
    check_equal("complete", &reduced.complete, &unreduced.complete)?;
    let depth_of = |report: &Finding| {
        let broken = report.counterexample.as_ref()?;
        Some(violation_depth(spec, &broken.violation, &broken.moves))
    };
    check_equal(
        "steps to what is wrong",
        &depth_of(reduced),
        &depth_of(unreduced),
    )?;
    if reduced.counterexample.is_some() {
        return Ok(());
    }
    if reduced.depth > unreduced.depth || reduced.states > unreduced.states {
        let sizes = [
            (reduced.depth, reduced.states),
            (unreduced.depth, unreduced.states),
        ];
        return Err(format!("depths and states: {sizes:?}"));
    }
    let goals = |report: &Finding| {
        report
            .goals
            .iter()
            .map(|(goal, moves)| (*goal, moves.len()))
            .collect::<Vec<_>>()
    };
    check_equal("goals and their steps", &goals(reduced), &goals(unreduced))?;
    for (goal, moves) in &reduced.goals {
        let holds = counterexample::claim_holds_after(spec, *goal, moves);
        check_equal("the goal holds after its run", &holds, &Some(true))?;
    }
    let outcomes = |report: &Finding| report.outcomes.keys().cloned().collect::<Vec<_>>();
    check_equal("outcomes", &outcomes(reduced), &outcomes(unreduced))
}

/// Compares a reduced search with the explorer.
fn compare_with_explorer(
    spec: &SearchSpec<'_>,
    reduced: &Finding,
    naive: &Exploration,
) -> Result<(), String> {
    let is_wrong = naive.first_violations.is_some();
    check_equal(
        "something is wrong",
        &reduced.counterexample.is_some(),
        &is_wrong,
    )?;
    // Depths are comparable only if each transition of the checker is one step of the explorer.
    let is_one_to_one = !spec.merges_crash_and_restart()
        && (spec.drive == Drive::Auto || !has_queued_messages(spec) || spec.has_fifo_channels());
    match (&reduced.counterexample, &naive.first_violations) {
        (Some(broken), Some((depth, kinds))) if is_one_to_one => {
            let level = violation_depth(spec, &broken.violation, &broken.moves);
            check_equal("steps of the explorer", &level, depth)?;
            check_equal(
                "a kind of the explorer's",
                &kinds.contains(&violation_label(&broken.violation)),
                &true,
            )
        }
        (Some(_), _) => Ok(()),
        _ => {
            let goals: BTreeSet<ClaimId> = reduced.goals.keys().copied().collect();
            check_equal("goals of the explorer", &goals, &naive.goals)?;
            let outcomes: BTreeSet<String> = reduced.outcomes.keys().cloned().collect();
            check_equal("outcomes of the explorer", &outcomes, &naive.outcomes)
        }
    }
}

/// Checks that the search gives the same result on two and three threads as on one.
fn check_thread_independence(
    spec: &SearchSpec<'_>,
    states_max: usize,
    single_threaded: &Finding,
) -> Result<(), String> {
    for threads in [2, 3] {
        let other = search_breadth_first(spec, states_max, threads);
        check_equal(
            "what is wrong on more threads",
            &single_threaded.counterexample,
            &other.counterexample,
        )?;
        check_equal(
            "goals on more threads",
            &single_threaded.goals,
            &other.goals,
        )?;
        check_equal(
            "outcomes on more threads",
            &single_threaded.outcomes,
            &other.outcomes,
        )?;
        let sizes = |report: &Finding| {
            let Finding {
                states: states_max,
                transitions,
                depth,
                complete,
                ..
            } = report;
            (*states_max, *transitions, *depth, *complete)
        };
        check_equal(
            "sizes on more threads",
            &sizes(single_threaded),
            &sizes(&other),
        )?;
    }
    Ok(())
}

/// Compares random walks with a full search: they must not find or reach anything else. Returns
/// whether they find a violation.
fn compare_with_random_walks(spec: &SearchSpec<'_>, exhaustive: &Finding) -> Result<bool, String> {
    let bounds = ResourceLimits {
        states_max: usize::MAX,
        bytes_max: 1 << 30,
        infinite_states_max: usize::MAX,
        threads: 1,
    };
    let walks = random_walk::search(
        spec,
        1,
        WALKS,
        bounds,
        &mut |_, _| ControlFlow::Continue(()),
    );
    if let Some(broken) = &walks.counterexample {
        check_equal(
            "walks find what is wrong",
            &exhaustive.counterexample.is_some(),
            &true,
        )?;
        check_counterexample(spec, &broken.violation, &broken.moves)
            .map_err(|reason| format!("a walk: {reason}"))?;
        return Ok(true);
    }
    for (goal, moves) in &walks.goals {
        let holds = counterexample::claim_holds_after(spec, *goal, moves);
        check_equal("the goal holds after the walk", &holds, &Some(true))?;
    }
    compare_with_partial_search(exhaustive, walks.goals.keys(), walks.outcomes.keys())?;
    Ok(false)
}

/// Checks that a complete search has all the goals and outcomes that a partial one found.
fn compare_with_partial_search<'r>(
    complete: &Finding,
    goals: impl Iterator<Item = &'r ClaimId>,
    outcomes: impl Iterator<Item = &'r String>,
) -> Result<(), String> {
    if complete.counterexample.is_some() {
        return Ok(());
    }
    let goals: Vec<&ClaimId> = goals
        .filter(|goal| !complete.goals.contains_key(goal))
        .collect();
    check_equal("goals that only a part reaches", &goals, &Vec::new())?;
    let ends: Vec<&String> = outcomes
        .filter(|it| !complete.outcomes.contains_key(*it))
        .collect();
    check_equal("outcomes that only a part has", &ends, &Vec::new())
}

/// Runs every kind of search and compares the results. `Err` describes a difference.
fn compare_all_searches(spec: &SearchSpec<'_>, limits: SizeLimits) -> Result<Comparison, String> {
    let mut comparison = Comparison::default();
    let reduced = search_breadth_first(spec, limits.states, 1);
    if is_inconclusive(&reduced) {
        return Ok(comparison);
    }
    check_thread_independence(spec, limits.states, &reduced)?;
    let labels = &mut comparison.labels;
    labels.push(
        match reduced
            .counterexample
            .as_ref()
            .map(|broken| &broken.violation)
        {
            None => "nothing is wrong",
            Some(Violation::Claim(claim)) => match spec.rules.program.claims[*claim].kind {
                ClaimKind::Invariant => "an invariant breaks",
                ClaimKind::Never(_) => "a step invariant breaks",
                _ => "something is possible no more",
            },
            Some(Violation::Error(_)) => "somebody asks in vain",
        },
    );
    let plain = SearchSpec {
        reduced: false,
        ..spec.clone()
    };
    let unreduced = search_breadth_first(&plain, limits.states, 1);
    if is_inconclusive(&unreduced) {
        labels.push("too large without reductions");
        compare_with_partial_search(&reduced, unreduced.goals.keys(), unreduced.outcomes.keys())?;
    } else {
        compare_with_unreduced(spec, &reduced, &unreduced)?;
    }
    for (spec, report) in [(spec, &reduced), (&plain, &unreduced)] {
        if let Some(broken) = &report.counterexample {
            check_counterexample(spec, &broken.violation, &broken.moves)?;
        }
    }
    labels
        .extend(compare_with_random_walks(spec, &reduced)?.then_some("a walk finds what is wrong"));
    let is_smaller = reduced.counterexample.is_none() && reduced.states < unreduced.states;
    labels.extend(is_smaller.then_some("reductions leave states out"));
    labels.extend((reduced.states > 500).then_some("more than 500 states"));
    let naive = explore_all_worlds(spec, limits.worlds);
    if naive.complete {
        labels.push("explored to the end");
        compare_with_explorer(spec, &reduced, &naive)?;
    } else {
        compare_with_partial_search(&reduced, naive.goals.iter(), naive.outcomes.iter())?;
    }
    if reduced.counterexample.is_none() {
        let some = naive
            .sample
            .iter()
            .rev()
            .step_by(naive.sample.len().div_ceil(PROBES).max(1));
        comparison.probes = some.map(|world| probe_condition(spec, world)).collect();
    }
    Ok(comparison)
}

/// Returns a goal condition that describes this world, up to a permutation of actors.
fn probe_condition(spec: &SearchSpec<'_>, world: &World) -> String {
    let Rules { program, cluster } = spec.rules;
    let (mut text, mut conditions) = (String::new(), Vec::new());
    for (role_id, role) in (0..).map(RoleId).zip(&program.roles) {
        let names: Vec<String> = cluster
            .actors_of_role(role_id)
            .map(|actor| format!("x{}", actor.0))
            .collect();
        text.push_str(&format!("some {} in {}s: ", names.join(", "), role.name));
        for (index, name) in names.iter().enumerate() {
            conditions.extend(
                names[..index]
                    .iter()
                    .map(|other| format!("{name} != {other}")),
            );
        }
    }
    for actor in cluster.actors() {
        let registers = &program.roles[cluster.role_of(actor)].registers;
        let held = &world.actors[usize::from(actor.0)].registers;
        for (register, value) in registers.iter().zip(held) {
            let held = format!("x{}.{}", actor.0, register.name);
            match value {
                Value::Set(set) => {
                    conditions.push(format!("count({held}) = {}", set.count_ones()));
                    conditions.extend(actors_in_set(*set).map(|it| format!("x{} in {held}", it.0)));
                }
                Value::List(list) => {
                    conditions.push(format!("count({held}) = {}", list.len()));
                    let first = list
                        .first()
                        .map(|it| format!("first({held}) = {}", format_probe_value(program, it)));
                    conditions.extend(first);
                }
                Value::Table(first, places) => {
                    conditions.extend((first.0..).zip(places).map(|(actor, place)| {
                        format!("{held}[x{actor}] = {}", format_probe_value(program, place))
                    }));
                }
                value => {
                    conditions.push(format!("{held} = {}", format_probe_value(program, value)));
                }
            }
        }
    }
    // The parser limits the length and the nesting depth of a line, so drop what does not fit and
    // group the rest. What matters is to combine conditions on different actors.
    let mut length = text.len();
    conditions.retain(|condition| {
        length += condition.len() + " and ".len() + "()".len();
        length < PROBE_LENGTH_MAX
    });
    let groups = conditions
        .chunks(8)
        .map(|group| format!("({})", group.join(" and ")));
    text + &groups.collect::<Vec<_>>().join(" and ")
}

fn format_probe_value(program: &Program, value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::Word(word) => program.words[usize::from(*word)].clone(),
        Value::Actor(actor) => format!("x{}", actor.0),
        _ => "none".to_string(),
    }
}

/// Snippets of protocol text that mark a feature. The tally counts how often each occurs.
const FEATURE_MARKERS: [&str; 51] = [
    "on crash of q",
    "(q in ",
    " to q",
    ", queued",
    "by hand",
    " outside\n",
    "after 100",
    "on restart",
    "durable",
    "top",
    "= {}",
    "= []",
    "none",
    "idle",
    "number(self)",
    "number(s)",
    "2 - number(self)",
    "alive(a)",
    "alive(a.",
    "number(a.",
    "number(first(a.",
    "never decreases",
    "never changes",
    "never ends v",
    "never decreases v",
    "never changes v",
    "invariant",
    "goal",
    "outcome",
    " in r",
    "for d in",
    "sum(d in",
    "{d in",
    "some a in",
    "some a, b",
    "all a, b",
    "count(a in",
    "\n    count(",
    "/ (count",
    "drop first",
    "first(",
    "2000000000",
    "10 / r",
    "next(",
    "previous(",
    "= any of",
    "(any of",
    " under way",
    "action peek",
    " mod 3",
    "first(g in",
];

/// Returns the tally labels for the features of a case's text and of its search.
fn feature_labels(case: &GeneratedCase, spec: &SearchSpec<'_>) -> Vec<String> {
    let text = case.protocol_source();
    let marks = FEATURE_MARKERS
        .iter()
        .filter(|mark| text.contains(**mark))
        .map(|mark| format!("{mark:?}"));
    let has_queued = spec
        .start
        .actors
        .iter()
        .any(|actor| !actor.inbox.is_empty());
    let has_in_flight = !spec.start.flying.is_empty();
    let search_features = [
        (case.auto, "actors act at once"),
        (case.crashes && case.restarts, "crashes and restarts"),
        (case.crashes && !case.restarts, "crashes for good"),
        (spec.merges_crash_and_restart(), "a crash is a restart"),
        (
            case.crashes && !spec.merges_crash_and_restart() && spec.explores_crashes(),
            "a crash is seen",
        ),
        (case.duplicates, "duplicates"),
        (case.duplicates && !case.losses, "duplicates without losses"),
        (spec.has_fifo_channels(), "channels keep order"),
        (
            spec.has_fifo_channels() && case.losses,
            "channels keep order and lose",
        ),
        (
            spec.has_fifo_channels() && case.crashes,
            "channels keep order to who crashes",
        ),
        (
            spec.has_fifo_channels() && has_queued_messages(spec),
            "channels keep order to who waits",
        ),
        (case.losses, "losses"),
        (!case.losses, "no losses"),
        (!case.crashed_at_start.is_empty(), "dead at the start"),
        (
            !case.crashed_at_start.is_empty() && case.restarts,
            "dead at the start, and comes back",
        ),
        (has_queued, "waits at the start"),
        (has_in_flight, "under way at the start"),
        (!case.without.is_empty(), "lacks lines"),
    ];
    let search_features = search_features
        .iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, label)| (*label).to_string());
    marks.chain(search_features).collect()
}

/// Compiles the protocol of a case, and removes the lines that the case omits.
fn compile_case(case: &GeneratedCase) -> Program {
    let whole = parse_program(&case.protocol_source())
        .unwrap_or_else(|messages| panic!("{messages}\n{}", case.protocol_source()));
    let labels: Vec<u8> = case
        .without
        .iter()
        .filter_map(|label| whole.find_label(label))
        .collect();
    without_labelled_lines(&whole, &labels)
}

/// Generates the case with this number. Most cases leave out claims that are already violated at
/// the start.
fn prepare_case(index: u32) -> GeneratedCase {
    let mut case = generate_case(index);
    let (program, cluster) = (
        compile_case(&case),
        Cluster::new(&case.cast, vec![TOP_LIMIT]),
    );
    if let Some(question) =
        build_spec(&case, &program, &cluster).filter(|_| !index.is_multiple_of(8))
    {
        let wrong = check_claims_in_world(&question, &question.start, &mut BTreeSet::new());
        let claims = std::mem::take(&mut case.claims).into_iter().enumerate();
        let is_right = |index: usize| !wrong.contains(&format!("claim {index}"));
        case.claims = claims
            .filter(|(index, _)| is_right(*index))
            .map(|(_, claim)| claim)
            .collect();
    }
    case
}

/// Compares one generated case. `Err` describes a difference.
fn check_case(case: &GeneratedCase, tally: &mut Tally) -> Result<(), String> {
    let mut add = |label: &str| *tally.entry(label.to_string()).or_default() += 1;
    let (program, cluster) = (
        compile_case(case),
        Cluster::new(&case.cast, vec![TOP_LIMIT]),
    );
    let Some(question) = build_spec(case, &program, &cluster) else {
        add("cannot be started");
        return Ok(());
    };
    let Comparison {
        labels: was,
        probes,
    } = compare_all_searches(&question, SMALL_LIMITS)?;
    if was.is_empty() {
        add("too large");
        return Ok(());
    }
    add("compared");
    was.into_iter().for_each(&mut add);
    feature_labels(case, &question)
        .iter()
        .for_each(|label| add(label));
    if !probes.is_empty() {
        add("asked for what the explorer has seen");
        check_probes_reachable(case, &question, &probes)?;
    }
    Ok(())
}

/// Searches for worlds that the explorer has seen. If the reduced search does not reach one of
/// them, it leaves something out, even if no claim is affected.
fn check_probes_reachable(
    case: &GeneratedCase,
    spec: &SearchSpec<'_>,
    probes: &[String],
) -> Result<(), String> {
    let first = spec.rules.program.claims.len();
    let probes: Vec<String> = (0..)
        .zip(probes)
        .map(|(index, probe)| format!("goal x{index}\n    {probe}\n"))
        .collect();
    let claims = case.claims.iter().chain(&probes).cloned().collect();
    let program = compile_case(&GeneratedCase {
        claims,
        ..case.clone()
    });
    let rules = Rules {
        program: &program,
        ..spec.rules
    };
    let report = search_breadth_first(
        &SearchSpec {
            rules,
            ..spec.clone()
        },
        SMALL_LIMITS.states,
        1,
    );
    check_equal(
        "something is wrong with more goals",
        &report.counterexample,
        &None,
    )?;
    let mut goals = (first..).map(ClaimId).zip(&probes);
    let missed = goals.find(|(goal, _)| !report.goals.contains_key(goal));
    check_equal("a world that is not reached", &missed, &None)
}

/// Formats a difference with everything needed to reproduce it.
fn format_difference(case_number: u32, case: &GeneratedCase, difference: &str) -> String {
    format!(
        "SYNOD_DIFFERENTIAL={case_number}..{}: {difference}\n{case}",
        case_number + 1
    )
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn reductions_keep_every_verdict_goal_and_outcome_of_generated_protocols() {
    let mut tally = Tally::new();
    let cases = case_numbers();
    let mut differences = Vec::new();
    for nth in cases.clone() {
        let case = prepare_case(nth);
        differences.extend(
            check_case(&case, &mut tally)
                .err()
                .map(|why| format_difference(nth, &case, &why)),
        );
    }
    println!("{tally:#?}");
    let first = differences.first().map_or("", String::as_str);
    assert!(
        differences.is_empty(),
        "{} differences; the first:\n{first}",
        differences.len()
    );
    // The expected frequencies only hold for a large sample.
    if cases.len() >= 1_000 {
        assert_feature_coverage(&tally, u32::try_from(cases.len()).expect("a few thousand"));
    }
}

/// When readers decide which message arrives next, the search finds a violation after the same
/// number of moves as the explorer.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn nobody_needs_fewer_moves_than_the_search() {
    let (mut broken, mut whole) = (0, 0);
    for nth in 0..quick_or_full(300, 3_000) {
        let case = prepare_case(nth);
        let (program, cluster) = (
            compile_case(&case),
            Cluster::new(&case.cast, vec![TOP_LIMIT]),
        );
        let Some(question) = build_spec(&case, &program, &cluster) else {
            continue;
        };
        if program.has_fifo_channels()
            || has_queued_messages(&question)
            || !question.start.flying.is_empty()
        {
            continue;
        }
        // Multiplicative hashing with the golden ratio turns the case number into a pseudorandom
        // mask of the messages that wait for readers.
        let drive = Drive::Network(u64::from(nth).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 32);
        let faults = Faults {
            duplicates: false,
            losses: false,
            ..question.faults
        };
        let question = SearchSpec {
            drive,
            faults,
            ..question
        };
        let (ours, naive) = (
            search_breadth_first(&question, SMALL_LIMITS.states, 1),
            explore_all_worlds(&question, SMALL_LIMITS.worlds),
        );
        let is_endless = naive
            .first_violations
            .as_ref()
            .is_some_and(|(_, kinds)| kinds.contains("fault"));
        if is_inconclusive(&ours) || !naive.complete || is_endless {
            continue;
        }
        let moves = ours
            .counterexample
            .as_ref()
            .map(|it| violation_depth(&question, &it.violation, &it.moves));
        let least = naive.first_violations.as_ref().map(|(depth, _)| *depth);
        assert_eq!(
            moves,
            least,
            "{}",
            format_difference(nth, &case, "another number of moves")
        );
        let goals: BTreeSet<ClaimId> = ours.goals.keys().copied().collect();
        assert!(
            moves.is_some() || goals == naive.goals,
            "{}",
            format_difference(nth, &case, "other goals")
        );
        broken += u32::from(moves.is_some());
        whole += u32::from(moves.is_none());
    }
    assert!(
        broken > quick_or_full(10, 100) && whole > quick_or_full(30, 300),
        "{broken} and {whole}"
    );
}

/// With a bound on clicks or on messages per channel, all searches agree with the explorer, which
/// enforces the bounds independently.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn bounds_of_runs_keep_every_verdict_goal_and_outcome() {
    let (mut tally, mut n_made_finite) = (Tally::new(), 0);
    for nth in 0..quick_or_full(200, 3_000) {
        let case = prepare_case(nth);
        let (program, cluster) = (
            compile_case(&case),
            Cluster::new(&case.cast, vec![TOP_LIMIT]),
        );
        let Some(question) = build_spec(&case, &program, &cluster) else {
            continue;
        };
        // Cycle through a bound on channels, on clicks, and on both, each with the values 1 and 2.
        let most = u16::try_from(nth / 3 % 2).expect("it is small");
        let within = SearchBounds {
            clicks: (nth % 3 != 0).then_some(most + 1),
            per_channel: (nth % 3 != 1).then_some(most + 1),
        };
        // The checker and the explorer count differently in these cases: a message queued at the
        // start is part of its receiver's state, and a duplicate that must arrive is a second
        // message.
        let waits = question
            .start
            .actors
            .iter()
            .any(|actor| !actor.inbox.is_empty());
        let is_incomparable =
            waits || (case.crashes && !case.restarts) || (case.duplicates && !case.losses);
        if within.per_channel.is_some() && is_incomparable {
            continue;
        }
        let unbounded = search_breadth_first(&question, SMALL_LIMITS.states, 1);
        let question = SearchSpec { within, ..question };
        let compared = compare_all_searches(&question, SMALL_LIMITS);
        let compared =
            compared.unwrap_or_else(|why| panic!("{}", format_difference(nth, &case, &why)));
        compared
            .labels
            .iter()
            .for_each(|what| *tally.entry((*what).to_string()).or_default() += 1);
        n_made_finite += u32::from(is_inconclusive(&unbounded) && !compared.labels.is_empty());
    }
    println!("{tally:#?}, {n_made_finite} of them endless without bounds");
    let ended = tally.get("explored to the end").copied().unwrap_or(0);
    assert!(
        ended > quick_or_full(80, 1_200) && n_made_finite > quick_or_full(2, 30),
        "{ended}, {n_made_finite}"
    );
}

/// The heuristic that detects unbounded state spaces never fires for a finite one.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_finite_protocol_is_never_reported_as_unbounded() {
    let (mut finite, mut endless) = (0, 0);
    for nth in 0..quick_or_full(80, 3_000) {
        let case = prepare_case(nth);
        let (program, cluster) = (
            compile_case(&case),
            Cluster::new(&case.cast, vec![TOP_LIMIT]),
        );
        let Some(question) = build_spec(&case, &program, &cluster) else {
            continue;
        };
        let whole = search_breadth_first(&question, SMALL_LIMITS.states * 10, 1);
        let bounds = ResourceLimits {
            states_max: 5_000,
            bytes_max: 1 << 30,
            infinite_states_max: 20,
            threads: 1,
        };
        let found = breadth_first::search(&question, bounds, &mut |_, _| ControlFlow::Continue(()));
        if is_inconclusive(&whole) {
            endless += u32::from(found.unbounded.is_some());
        } else if whole.counterexample.is_none() {
            assert_eq!(
                found.unbounded,
                None,
                "{}",
                format_difference(nth, &case, "it does end")
            );
            finite += 1;
        }
    }
    assert!(
        finite > quick_or_full(15, 600) && endless > quick_or_full(0, 50),
        "{finite} and {endless}"
    );
}

/// A feature that never occurs is never tested, so this checks that each occurs often enough.
fn assert_feature_coverage(tally: &Tally, n_cases: u32) {
    let often = [
        ("compared", 70),
        ("explored to the end", 60),
        ("asked for what the explorer has seen", 20),
        ("nothing is wrong", 30),
        ("an invariant breaks", 9),
        ("a step invariant breaks", 5),
        ("somebody asks in vain", 5),
        ("a walk finds what is wrong", 15),
        ("reductions leave states out", 10),
        ("more than 500 states", 1),
        ("actors act at once", 20),
        ("crashes and restarts", 15),
        ("a crash is a restart", 8),
        ("a crash is seen", 3),
        ("crashes for good", 6),
        ("duplicates", 6),
        ("duplicates without losses", 3),
        ("channels keep order", 12),
        ("channels keep order and lose", 5),
        ("channels keep order to who crashes", 4),
        ("channels keep order to who waits", 4),
        ("no losses", 25),
        ("dead at the start", 15),
        ("dead at the start, and comes back", 6),
        ("under way at the start", 8),
        ("lacks lines", 10),
    ];
    let rare = ["too large without reductions", "waits at the start"];
    let rare = rare.iter().map(|label| (*label).to_string());
    let rare = rare
        .chain(FEATURE_MARKERS.iter().map(|mark| format!("{mark:?}")))
        .map(|label| (label, 8));
    let often = often
        .iter()
        .map(|(label, percent)| ((*label).to_string(), percent * 10));
    for (label, per_mille) in often.chain(rare) {
        let (count, minimum) = (
            tally.get(&label).copied().unwrap_or(0),
            n_cases * per_mille / 1000,
        );
        assert!(
            count >= minimum,
            "{label}: {count} of {n_cases} and not {minimum}: {tally:#?}"
        );
    }
}

/// Uses the protocols of the bank deck, with casts that are small enough even for the explorer.
#[test]
#[ignore = "slow: tests/run full"]
fn reductions_keep_every_verdict_goal_and_outcome_of_the_deck() {
    let crashes = Faults {
        crashes: true,
        restarts: true,
        duplicates: false,
        losses: true,
        isolates: false,
    };
    let losses = Faults {
        losses: true,
        ..Faults::default()
    };
    let duplicates = Faults {
        duplicates: true,
        ..losses
    };
    let only_duplicates = Faults {
        losses: false,
        ..duplicates
    };
    let none = Faults::default();
    let mut smaller = 0;
    for (name, cast, limits, faults, drives) in [
        (
            "single",
            &[3, 1][..],
            &[][..],
            &[none, losses, crashes, only_duplicates][..],
            &BOTH_DRIVES[..],
        ),
        (
            "broadcast",
            &[2, 2],
            &[],
            &[none, losses, crashes],
            &BOTH_DRIVES,
        ),
        (
            "primary",
            &[2, 1, 2],
            &[],
            &[none, losses, crashes],
            &BOTH_DRIVES,
        ),
        (
            "paxos",
            &[1, 1, 1, 1],
            &[1, 0],
            &[none, losses, crashes, duplicates],
            &BOTH_DRIVES,
        ),
        (
            "paxos",
            &[1, 1, 1, 1],
            &[2, 0],
            &[none, losses, crashes],
            &BOTH_DRIVES,
        ),
        (
            "paxos",
            &[1, 1, 2, 1],
            &[1, 0],
            &[none, losses],
            &BOTH_DRIVES,
        ),
        ("paxos", &[2, 2, 1, 1], &[1, 0], &[none], &BOTH_DRIVES[1..]),
    ] {
        let path = support::files::bank_content().join(format!("protocols/{name}.protocol"));
        let text = std::fs::read_to_string(path).expect("the protocol is there");
        let program = parse_program(&text).unwrap_or_else(|told| panic!("{told}"));
        let cluster = Cluster::new(cast, limits.to_vec());
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        for (faults, drive) in faults
            .iter()
            .flat_map(|it| drives.iter().map(move |at| (it, at)))
        {
            let start = World::initial(rules).expect("it has first values");
            let faults = *faults;
            let question = SearchSpec {
                rules,
                start,
                drive: *drive,
                faults,
                within: SearchBounds::default(),
                possibles: false,
                reduced: true,
            };
            let told = format!("{name} {cast:?} {faults:?} {drive:?}");
            let compared = compare_all_searches(&question, LARGE_LIMITS)
                .unwrap_or_else(|why| panic!("{told}: {why}"));
            assert!(
                compared.labels.contains(&"explored to the end"),
                "{told}: {:?}",
                compared.labels
            );
            smaller += u32::from(compared.labels.contains(&"reductions leave states out"));
        }
    }
    assert!(smaller >= 10, "reductions change something: {smaller}");
}

/// Tests `possible` with the goals and invariants of generated protocols. Each must stay reachable
/// from the states in which the next one holds, and the last from every state.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn possible_claims_fail_exactly_when_the_explorer_gets_stuck() {
    // The bits of the index are: 1 for stuck, 2 for confirmed by the explorer, 4 for lossless.
    let mut tally = [0; 8];
    for nth in case_numbers().take(quick_or_full(32, 80)) {
        let case = prepare_case(nth);
        let mut program = compile_case(&case);
        let asked: Vec<Claim> = state_claims(&program).cloned().collect();
        let cluster = Cluster::new(&case.cast, vec![TOP_LIMIT; program.limits.len()]);
        let both = [false, true]
            .into_iter()
            .filter(|is_so| !is_so || !case.duplicates);
        let both = both.flat_map(|is_so| asked.iter().enumerate().map(move |it| (is_so, it)));
        for (loses_nothing, (at, goal)) in both {
            let when = asked.get(at + 1).map(|it| it.condition.clone());
            program
                .claims
                .retain(|claim| claim.kind != ClaimKind::Possible);
            program.claims.push(Claim {
                kind: ClaimKind::Possible,
                when,
                ..goal.clone()
            });
            program.loses_nothing = loses_nothing;
            let Some(question) = build_spec(&case, &program, &cluster) else {
                continue;
            };
            let losses = question.faults.losses && !program.loses_nothing;
            let faults = Faults {
                losses,
                ..question.faults
            };
            let question = SearchSpec {
                possibles: true,
                faults,
                ..question
            };
            let actors = &question.start.actors;
            // The explorer does not distinguish actors that are down at the start from those that
            // crash later.
            let is_incomparable = (!losses && !program.loses_nothing)
                || actors.iter().any(|it| !it.inbox.is_empty())
                || (question.merges_crash_and_restart() && actors.iter().any(|it| !it.alive));
            let reduced = search_breadth_first(&question, SMALL_LIMITS.states, 1);
            if is_incomparable || is_inconclusive(&reduced) {
                continue;
            }
            let plain = SearchSpec {
                reduced: false,
                ..question.clone()
            };
            let plain = search_breadth_first(&plain, SMALL_LIMITS.states * 20, 2);
            let summary = |report: &Finding| {
                report
                    .counterexample
                    .as_ref()
                    .map(|it| (violation_label(&it.violation), it.moves.len()))
            };
            if !is_inconclusive(&plain) {
                assert_eq!(
                    summary(&reduced),
                    summary(&plain),
                    "{nth}: {}",
                    case.protocol_source()
                );
            }
            let stuck = Violation::Claim(ClaimId(program.claims.len() - 1));
            let is_stuck = reduced
                .counterexample
                .as_ref()
                .is_some_and(|it| it.violation == stuck);
            if !is_stuck && reduced.counterexample.is_some() {
                continue;
            }
            let kind = usize::from(is_stuck) + 4 * usize::from(program.loses_nothing);
            tally[kind] += 1;
            if let Some(naive) = is_possible_claim_violated(&question, SMALL_LIMITS.worlds) {
                assert_eq!(
                    is_stuck,
                    naive,
                    "{nth}: {:?}\n{}",
                    reduced.counterexample,
                    case.protocol_source()
                );
                tally[kind + 2] += 1;
            }
        }
    }
    assert!(
        tally.iter().all(|count| *count > quick_or_full(0, 1)),
        "{tally:?}"
    );
}

/// A role that never stops acting. Fairness requires that all others still get their turn.
const CLOCK: &str = "role clock outside
    ticks = no or yes
    action tick
        when ticks = no
        ticks = yes
        send tock() to self
    on tock()
        ticks = no
";

/// Tests `eventually` with the goals and invariants of generated protocols, and with their
/// negations. Each is required after the states in which the next one holds, and the last from the
/// start.
#[test]
fn eventually_claims_fail_exactly_when_the_explorer_finds_a_fair_loop() {
    let mut tally = Tally::new();
    for nth in case_numbers().take(quick_or_full(100, 1_600)) {
        let mut case = prepare_case(nth);
        if nth % 3 > 0 {
            case.rules.push_str(CLOCK);
            case.cast.push(1);
            case.claims
                .push("goal ticks\n    clock(1).ticks = yes\n".to_string());
        }
        let mut program = compile_case(&case);
        let negated = |condition: &Condition| Condition {
            body: Expr::Not(condition.body.clone().into()),
            ..condition.clone()
        };
        let asked = state_claims(&program).map(|claim| &claim.condition);
        let asked = asked.flat_map(|it| [negated(it), it.clone()]);
        let asked: Vec<Condition> = asked.collect();
        let Some(first) = state_claims(&program).next().cloned() else {
            continue;
        };
        let eventually = Claim {
            kind: ClaimKind::Eventually,
            say: Vec::new(),
            ..first
        };
        program.claims.push(Claim {
            condition: asked[0].clone(),
            ..eventually.clone()
        });
        let cluster = Cluster::new(&case.cast, vec![TOP_LIMIT; program.limits.len()]);
        let Some(base_spec) = build_spec(&case, &program, &cluster) else {
            continue;
        };
        // Skip what the explorer models differently: it loses messages one by one, and handles
        // queued messages in order.
        let is_incomparable = case.duplicates
            || (base_spec.has_fifo_channels() && case.losses)
            || (has_queued_messages(&base_spec) && !base_spec.has_fifo_channels() && !case.auto);
        let Some(graph) =
            WorldGraph::build(&base_spec, LIVENESS_WORLDS_MAX).filter(|_| !is_incomparable)
        else {
            continue;
        };
        for (at, goal) in asked.iter().enumerate() {
            let (when, condition) = (asked.get(at + 1).cloned(), goal.clone());
            let mut program = program.clone();
            program.claims.pop();
            program.claims.push(Claim {
                when,
                condition,
                ..eventually.clone()
            });
            let rules = Rules {
                program: &program,
                ..base_spec.rules
            };
            let what = compare_liveness(
                &SearchSpec {
                    rules,
                    ..base_spec.clone()
                },
                &graph,
            );
            let what = what.unwrap_or_else(|why| panic!("{nth}, claim {at}: {why}\n{case}"));
            let Some(what) = what else { continue };
            for (is_so, what) in [
                (true, what),
                (case.losses, "losses"),
                (case.crashes, "crashes"),
                (case.auto, "actors act at once"),
                (base_spec.has_fifo_channels(), "channels keep order"),
            ] {
                *tally.entry(what.to_string()).or_default() += u32::from(is_so);
            }
        }
    }
    println!("{tally:#?}");
    for what in [
        "it happens",
        "a run ends without it",
        "a loop goes on without it",
    ] {
        assert!(
            tally.get(what).copied().unwrap_or(0) > quick_or_full(2, 25),
            "{what}: {tally:?}"
        );
    }
}

/// Returns the claims that searches check in each state: invariants and goals.
fn state_claims(program: &Program) -> impl Iterator<Item = &Claim> {
    let is_of_states = |it: &&Claim| matches!(it.kind, ClaimKind::Invariant | ClaimKind::Goal);
    program.claims.iter().filter(is_of_states)
}

/// Compares the search for a fair loop with the explorer's, and returns a label for the tally.
/// Returns `None` if evaluating the claim causes an error.
fn compare_liveness(
    spec: &SearchSpec<'_>,
    graph: &WorldGraph,
) -> Result<Option<&'static str>, String> {
    let claim = spec
        .rules
        .program
        .claims
        .last()
        .ok_or("there is no claim")?;
    let holds = |condition: &Condition| graph.evaluate_in_each_world(spec, condition);
    let Some(goal_holds) = holds(&claim.condition) else {
        return Ok(None);
    };
    let is_missing: Vec<bool> = goal_holds.iter().map(|holds| !holds).collect();
    let is_triggered = match claim.when.as_ref().map(holds) {
        None => (0..is_missing.len())
            .map(|at| at < graph.n_initial)
            .collect(),
        Some(Some(asked)) => asked,
        Some(None) => return Ok(None),
    };
    let bounds = ResourceLimits {
        states_max: SMALL_LIMITS.worlds * 20,
        bytes_max: 1 << 30,
        infinite_states_max: usize::MAX,
        threads: 1,
    };
    let ours = eventually::search(spec, false, bounds, &mut |_, _| ControlFlow::Continue(()));
    let naive = graph.can_miss_goal_forever(&is_missing, &is_triggered);
    let Some(Counterexample {
        violation,
        moves,
        lasso: endless,
        ..
    }) = ours.counterexample
    else {
        check_equal("it is decided", &ours.complete, &true)?;
        check_equal("it may never happen", &false, &naive)?;
        return Ok(Some("it happens"));
    };
    let Some(Lasso {
        loop_start: from, ..
    }) = endless
    else {
        return Err(format!(
            "an error that the explorer does not find: {violation:?}"
        ));
    };
    check_equal("it may never happen", &true, &naive)?;
    check_equal(
        &format!("{moves:?} loop"),
        &graph.is_fair_loop(spec, &moves, from),
        &true,
    )?;
    let ends = from == moves.len();
    Ok(Some(if ends {
        "a run ends without it"
    } else {
        "a loop goes on without it"
    }))
}

/// Six counters with an intermediate step each, which gives levels of hundreds of states for the
/// threads to share.
const COUNTERS: &str = "role counter outside
    at = 0
    busy = no or yes
    mine = number(self)
    action up by hand
        when at < 9
        at = at + 1
        busy = yes
    action rest
        when busy = yes
        busy = no
goal three
    some a, b in counters: a.at = 3 and b.at = 2
outcome counter.mine
invariant few
";

/// The last level has many violations of each kind: in a state, in an intermediate state, and by an
/// error in a rule.
#[test]
fn the_reported_violation_does_not_depend_on_the_number_of_threads() {
    for (claim, wrong) in [
        ("all a, b in counters: a = b or a.at + b.at < 8", "claim 1"),
        (
            "all a, b in counters: a = b or a.busy = no or a.at + b.at < 8",
            "claim 1",
        ),
        (
            "all a, b in counters: a = b or 8 / (8 - a.at - b.at) > 0",
            "fault",
        ),
        (
            "all a, b in counters: a = b or a.busy = no or 8 / (8 - a.at - b.at) > 0",
            "fault",
        ),
    ] {
        let program = parse_program(&format!("{COUNTERS}    {claim}\n"));
        let program = program.unwrap_or_else(|told| panic!("{told}"));
        let cluster = Cluster::new(&[6], Vec::new());
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        let start = World::initial(rules).expect("it has first values");
        let (drive, faults) = (Drive::Auto, Faults::default());
        let question = SearchSpec {
            rules,
            start,
            drive,
            faults,
            within: SearchBounds::default(),
            possibles: false,
            reduced: false,
        };
        let report = search_breadth_first(&question, LARGE_LIMITS.states, 1);
        let told = report
            .counterexample
            .as_ref()
            .map(|it| (violation_label(&it.violation), it.moves.len()));
        assert_eq!(told, Some((wrong.to_string(), 8)), "{claim}");
        check_thread_independence(&question, LARGE_LIMITS.states, &report)
            .unwrap_or_else(|why| panic!("{claim}: {why}"));
    }
}
