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
//! - in `checker/transitions.rs`: let new messages overtake those that wait at the start; check
//!   only the last of several steps at one moment against step invariants;
//! - in `checker/eventually.rs`: let messages or actions be put off for ever; treat actions by hand
//!   as certain; let messages without effect stay in flight.
//!
//! Faults that are harder to hit by chance have their own small protocols in `tests/verdicts.rs`.

mod generated;
mod naive;

use crate::differential::generated::{Generated, generated};
use crate::differential::naive::{
    Explored, Future, explore, in_passing, is_stuck_somewhere, judged, kind, queues, take, ways,
};
use crate::suite::sized;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::ops::Range;
use synod::checker::finding::{Counterexample, Endless, Finding, Violation};
use synod::checker::question::{Bounds, Faults, Question, Within};
use synod::checker::{breadth, counterexample, eventually, random};
use synod::diagnostic::{Diagnostics, Source, report};
use synod::protocol::ablation::without;
use synod::protocol::claim::ClaimKind;
use synod::protocol::cluster::Cluster;
use synod::protocol::program::{Claim, ClaimId, Condition, Expr, Program, RoleId};
use synod::protocol::value::{ActorId, Value, members};
use synod::simulation::fault::Fault;
use synod::simulation::moves::{Move, steps};
use synod::simulation::settle::Drive;
use synod::simulation::world::{Envelope, Rules, Step, World, is_queued};

/// The limits for a generated protocol.
const SMALL: Room = Room {
    states: 1_500,
    worlds: 2_000,
};
/// The maximum number of worlds in which the explorer looks for fair loops.
const SMALL_WORLDS: usize = 400;
/// The limits for a protocol of the deck.
const LARGE: Room = Room {
    states: 50_000,
    worlds: 20_000,
};
/// The number of random walks.
const WALKS: u32 = 12;
/// The value of `top`, the limit that every generated protocol declares.
const LIMIT: i32 = 2;
/// Both ways in which actors act: on clicks and by themselves.
const BOTH: [Drive; 2] = [Drive::Step, Drive::Auto];
/// The maximum length of a probe in bytes, which leaves a margin below the parser's line limit.
const LINE_MAX: usize = 380;
/// The approximate number of the explorer's worlds that the reduced search must reach.
const PROBES: usize = 6;

/// The limits of a search and of the explorer. If the reduced search does not finish, the protocol
/// is skipped. If only the others do not finish, we compare the part that they have seen.
#[derive(Clone, Copy)]
struct Room {
    states: usize,
    worlds: usize,
}

/// The numbers of comparisons, by the features of the protocol and by the result.
type Tally = BTreeMap<String, u32>;

/// The result of a comparison.
#[derive(Default)]
struct Compared {
    /// Labels for the tally. Empty if the protocol was too large.
    was: Vec<&'static str>,
    /// Goals that describe worlds seen by the explorer.
    probes: Vec<String>,
}

/// Returns the numbers of the protocols to compare.
fn cases() -> Range<u32> {
    let Ok(setting) = std::env::var("SYNOD_DIFFERENTIAL") else {
        return 0..sized(200, 1_600);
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

fn read(text: &str) -> Result<Program, String> {
    let mut diagnostics = Diagnostics::new();
    let source = Source::read("generated.protocol", text.as_bytes(), &mut diagnostics);
    synod::protocol::read(&source).map_err(|diagnostics| report::render(&diagnostics))
}

fn search(spec: &Question<'_>, states: usize, threads: usize) -> Finding {
    let bounds = Bounds {
        states,
        bytes: 1 << 30,
        endless: usize::MAX,
        threads,
    };
    breadth::search(spec, bounds, &mut |_, _| ControlFlow::Continue(()))
}

/// Whether a search stopped early without finding a violation.
fn is_open(finding: &Finding) -> bool {
    !finding.complete && finding.broken.is_none()
}

/// Builds the search for a generated case, including its start state. Returns `None` if a step on
/// the way to that state fails.
fn question<'a>(
    case: &Generated,
    program: &'a Program,
    cluster: &'a Cluster,
) -> Option<Question<'a>> {
    let rules = Rules { program, cluster };
    let mut spec = Question {
        rules,
        start: World::first(rules).ok()?,
        drive: if case.auto { Drive::Auto } else { Drive::Step },
        faults: Faults {
            crashes: case.crashes,
            restarts: case.restarts,
            duplicates: case.duplicates,
            losses: case.losses,
            isolates: false,
        },
        within: Within::default(),
        possibles: false,
        reduced: true,
    };
    for actor in &case.dead {
        spec.start
            .apply(rules, Step::Actor(Fault::Kill, ActorId(*actor)))
            .ok()?;
    }
    for actor in cluster.actors() {
        let settled = take(&spec, &spec.start, &[], actor).ok()?;
        spec.start = settled.last().unwrap_or(spec.start);
    }
    for choice in &case.before {
        let mut all = ways(&spec, &spec.start);
        if !all.is_empty() {
            let way = all.swap_remove(*choice as usize % all.len()).ok()?;
            spec.start = way.last()?;
        }
    }
    let arrives =
        |it: &Envelope| is_queued(rules, it.to, &it.message) && !case.auto && case.arrived;
    for envelope in spec.start.flying.clone().iter().filter(|it| arrives(it)) {
        spec.start.apply(rules, Step::Deliver(envelope.id)).ok()?;
    }
    Some(spec)
}

/// Returns the number of steps after which a violation occurs. A runtime error in a rule occurs one
/// step after the reported moves.
fn level(spec: &Question<'_>, violation: &Violation, moves: &[Move]) -> usize {
    let is_rule_error = matches!(violation, Violation::Error(_))
        && !is_wrong_after(spec, violation, moves)
        && !cannot_begin(spec, violation, moves);
    // Choosing an initial value is a move, but not a step.
    let n_initial_choices: usize = spec.start.actors.iter().map(|actor| actor.open.len()).sum();
    moves.len().saturating_sub(n_initial_choices) + usize::from(is_rule_error)
}

/// Whether one of these moves chooses an initial value that causes a runtime error at once.
fn cannot_begin(spec: &Question<'_>, violation: &Violation, moves: &[Move]) -> bool {
    let mut world = spec.start.clone();
    let is_open = |world: &World| world.actors.iter().any(|actor| !actor.open.is_empty());
    matches!(violation, Violation::Error(_))
        && moves.iter().any(|next_move| {
            is_open(&world) && steps(spec.rules, &mut world, next_move, spec.drive).is_err()
        })
}

fn is_wrong_after(spec: &Question<'_>, violation: &Violation, moves: &[Move]) -> bool {
    let mut world = spec.start.clone();
    for next_move in moves {
        if steps(spec.rules, &mut world, next_move, spec.drive).is_err() {
            return false;
        }
    }
    judged(spec, &world, &mut BTreeSet::new()).contains(&kind(violation))
}

/// Checks that a run, played step by step, causes this violation with its last move. For an error
/// in a rule, the violation may also occur in the step after that.
fn is_true(spec: &Question<'_>, violation: &Violation, moves: &[Move]) -> Result<(), String> {
    let fail = |reason: &str| Err(format!("{} after {moves:?}: {reason}", kind(violation)));
    let mut world = spec.start.clone();
    let mut violations = judged(spec, &world, &mut BTreeSet::new());
    for next_move in moves {
        let before = world.clone();
        let Ok(taken) = steps(spec.rules, &mut world, next_move, spec.drive) else {
            return match cannot_begin(spec, violation, moves) {
                true => Ok(()),
                false => fail("a move cannot be made"),
            };
        };
        // `taken` already includes the automatic steps, so replay them without adding any.
        let stepwise = Question {
            drive: Drive::Step,
            start: before.clone(),
            ..spec.clone()
        };
        let passed = take(&stepwise, &before, &taken, ActorId(0));
        let Ok(passed) = passed else {
            return fail("a step cannot be taken");
        };
        violations = in_passing(spec, &before, &passed);
        violations.append(&mut judged(spec, &world, &mut BTreeSet::new()));
    }
    if asks_in_vain(spec, &world) {
        violations.insert("fault".to_string());
    }
    if !violations.contains(&kind(violation)) {
        return fail("nothing of the kind");
    }
    match counterexample::goes_wrong(spec, violation, moves) {
        true => Ok(()),
        false => fail("`goes_wrong` says that nothing is"),
    }
}

/// Whether some next step causes an error in a rule.
fn asks_in_vain(spec: &Question<'_>, world: &World) -> bool {
    let second_step_fails = |step: Step, next: Step, actor: ActorId| {
        let mut world = world.clone();
        let result = world.apply(spec.rules, step);
        matches!(result, Ok(Some(_))) && take(spec, &world, &[next], actor).is_err()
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
            Step::Actor(Fault::Kill, it),
            Step::Actor(Fault::Restart, it),
            it,
        )
    });
    ways(spec, world).iter().any(Result::is_err)
        || deliveries.any(|(step, next, actor)| second_step_fails(step, next, actor))
        || (crashes
            && crash_restarts.any(|(step, next, actor)| second_step_fails(step, next, actor)))
}

fn must<T: PartialEq + std::fmt::Debug>(label: &str, left: &T, right: &T) -> Result<(), String> {
    match left == right {
        true => Ok(()),
        false => Err(format!("{label}: {left:?} and {right:?}")),
    }
}

/// Compares a reduced search with the same search without reductions.
fn beside_plain(spec: &Question<'_>, reduced: &Finding, unreduced: &Finding) -> Result<(), String> {
    must("complete", &reduced.complete, &unreduced.complete)?;
    let depth_of = |report: &Finding| {
        let broken = report.broken.as_ref()?;
        Some(level(spec, &broken.violation, &broken.moves))
    };
    must(
        "steps to what is wrong",
        &depth_of(reduced),
        &depth_of(unreduced),
    )?;
    if reduced.broken.is_some() {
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
    must("goals and their steps", &goals(reduced), &goals(unreduced))?;
    for (goal, moves) in &reduced.goals {
        let holds = counterexample::holds_after(spec, *goal, moves);
        must("the goal holds after its run", &holds, &Some(true))?;
    }
    let outcomes = |report: &Finding| report.outcomes.keys().cloned().collect::<Vec<_>>();
    must("outcomes", &outcomes(reduced), &outcomes(unreduced))
}

/// Compares a reduced search with the explorer.
fn beside_naive(spec: &Question<'_>, reduced: &Finding, naive: &Explored) -> Result<(), String> {
    let is_wrong = naive.wrong.is_some();
    must("something is wrong", &reduced.broken.is_some(), &is_wrong)?;
    // Depths are comparable only if each transition of the checker is one step of the explorer.
    let is_one_to_one = !spec.crash_is_restart()
        && (spec.drive == Drive::Auto || !queues(spec) || spec.keeps_order());
    match (&reduced.broken, &naive.wrong) {
        (Some(broken), Some((depth, kinds))) if is_one_to_one => {
            let level = level(spec, &broken.violation, &broken.moves);
            must("steps of the explorer", &level, depth)?;
            must(
                "a kind of the explorer's",
                &kinds.contains(&kind(&broken.violation)),
                &true,
            )
        }
        (Some(_), _) => Ok(()),
        _ => {
            let goals: BTreeSet<ClaimId> = reduced.goals.keys().copied().collect();
            must("goals of the explorer", &goals, &naive.goals)?;
            let outcomes: BTreeSet<String> = reduced.outcomes.keys().cloned().collect();
            must("outcomes of the explorer", &outcomes, &naive.outcomes)
        }
    }
}

/// Checks that the search gives the same result on two and three threads as on one.
fn on_threads(
    spec: &Question<'_>,
    states_max: usize,
    single_threaded: &Finding,
) -> Result<(), String> {
    for threads in [2, 3] {
        let other = search(spec, states_max, threads);
        must(
            "what is wrong on more threads",
            &single_threaded.broken,
            &other.broken,
        )?;
        must(
            "goals on more threads",
            &single_threaded.goals,
            &other.goals,
        )?;
        must(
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
        must(
            "sizes on more threads",
            &sizes(single_threaded),
            &sizes(&other),
        )?;
    }
    Ok(())
}

/// Compares random walks with a full search: they must not find or reach anything else. Returns
/// whether they find a violation.
fn beside_walks(spec: &Question<'_>, exhaustive: &Finding) -> Result<bool, String> {
    let bounds = Bounds {
        states: usize::MAX,
        bytes: 1 << 30,
        endless: usize::MAX,
        threads: 1,
    };
    let walks = random::search(
        spec,
        1,
        WALKS,
        bounds,
        &mut |_, _| ControlFlow::Continue(()),
    );
    if let Some(broken) = &walks.broken {
        must(
            "walks find what is wrong",
            &exhaustive.broken.is_some(),
            &true,
        )?;
        is_true(spec, &broken.violation, &broken.moves)
            .map_err(|reason| format!("a walk: {reason}"))?;
        return Ok(true);
    }
    for (goal, moves) in &walks.goals {
        let holds = counterexample::holds_after(spec, *goal, moves);
        must("the goal holds after the walk", &holds, &Some(true))?;
    }
    beside_part(exhaustive, walks.goals.keys(), walks.outcomes.keys())?;
    Ok(false)
}

/// Checks that a complete search has all the goals and outcomes that a partial one found.
fn beside_part<'r>(
    complete: &Finding,
    goals: impl Iterator<Item = &'r ClaimId>,
    outcomes: impl Iterator<Item = &'r String>,
) -> Result<(), String> {
    if complete.broken.is_some() {
        return Ok(());
    }
    let goals: Vec<&ClaimId> = goals
        .filter(|goal| !complete.goals.contains_key(goal))
        .collect();
    must("goals that only a part reaches", &goals, &Vec::new())?;
    let ends: Vec<&String> = outcomes
        .filter(|it| !complete.outcomes.contains_key(*it))
        .collect();
    must("outcomes that only a part has", &ends, &Vec::new())
}

/// Runs every kind of search and compares the results. `Err` describes a difference.
fn compare(spec: &Question<'_>, limits: Room) -> Result<Compared, String> {
    let mut comparison = Compared::default();
    let reduced = search(spec, limits.states, 1);
    if is_open(&reduced) {
        return Ok(comparison);
    }
    on_threads(spec, limits.states, &reduced)?;
    let labels = &mut comparison.was;
    labels.push(
        match reduced.broken.as_ref().map(|broken| &broken.violation) {
            None => "nothing is wrong",
            Some(Violation::Claim(claim)) => match spec.rules.program.claims[*claim].kind {
                ClaimKind::Invariant => "an invariant breaks",
                ClaimKind::Never(_) => "a step invariant breaks",
                _ => "something is possible no more",
            },
            Some(Violation::Error(_)) => "somebody asks in vain",
        },
    );
    let plain = Question {
        reduced: false,
        ..spec.clone()
    };
    let unreduced = search(&plain, limits.states, 1);
    if is_open(&unreduced) {
        labels.push("too large without reductions");
        beside_part(&reduced, unreduced.goals.keys(), unreduced.outcomes.keys())?;
    } else {
        beside_plain(spec, &reduced, &unreduced)?;
    }
    for (spec, report) in [(spec, &reduced), (&plain, &unreduced)] {
        if let Some(broken) = &report.broken {
            is_true(spec, &broken.violation, &broken.moves)?;
        }
    }
    labels.extend(beside_walks(spec, &reduced)?.then_some("a walk finds what is wrong"));
    let is_smaller = reduced.broken.is_none() && reduced.states < unreduced.states;
    labels.extend(is_smaller.then_some("reductions leave states out"));
    labels.extend((reduced.states > 500).then_some("more than 500 states"));
    let naive = explore(spec, limits.worlds);
    if naive.complete {
        labels.push("explored to the end");
        beside_naive(spec, &reduced, &naive)?;
    } else {
        beside_part(&reduced, naive.goals.iter(), naive.outcomes.iter())?;
    }
    if reduced.broken.is_none() {
        let some = naive
            .some
            .iter()
            .rev()
            .step_by(naive.some.len().div_ceil(PROBES).max(1));
        comparison.probes = some.map(|world| probe(spec, world)).collect();
    }
    Ok(comparison)
}

/// Returns a goal condition that describes this world, up to a permutation of actors.
fn probe(spec: &Question<'_>, world: &World) -> String {
    let Rules { program, cluster } = spec.rules;
    let (mut text, mut conditions) = (String::new(), Vec::new());
    for (role_id, role) in (0..).map(RoleId).zip(&program.roles) {
        let names: Vec<String> = cluster
            .of(role_id)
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
        let registers = &program.roles[cluster.role(actor)].registers;
        let held = &world.actors[usize::from(actor.0)].registers;
        for (register, value) in registers.iter().zip(held) {
            let held = format!("x{}.{}", actor.0, register.name);
            match value {
                Value::Set(set) => {
                    conditions.push(format!("count({held}) = {}", set.count_ones()));
                    conditions.extend(members(*set).map(|it| format!("x{} in {held}", it.0)));
                }
                Value::List(list) => {
                    conditions.push(format!("count({held}) = {}", list.len()));
                    let first = list
                        .first()
                        .map(|it| format!("first({held}) = {}", plain(program, it)));
                    conditions.extend(first);
                }
                Value::Table(first, places) => {
                    conditions.extend((first.0..).zip(places).map(|(actor, place)| {
                        format!("{held}[x{actor}] = {}", plain(program, place))
                    }));
                }
                value => conditions.push(format!("{held} = {}", plain(program, value))),
            }
        }
    }
    // The parser limits the length and the nesting depth of a line, so drop what does not fit and
    // group the rest. What matters is to combine conditions on different actors.
    let mut length = text.len();
    conditions.retain(|condition| {
        length += condition.len() + " and ".len() + "()".len();
        length < LINE_MAX
    });
    let groups = conditions
        .chunks(8)
        .map(|group| format!("({})", group.join(" and ")));
    text + &groups.collect::<Vec<_>>().join(" and ")
}

fn plain(program: &Program, value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::Word(word) => program.words[usize::from(*word)].clone(),
        Value::Actor(actor) => format!("x{}", actor.0),
        _ => "none".to_string(),
    }
}

/// Snippets of protocol text that mark a feature. The tally counts how often each occurs.
const MARKS: [&str; 51] = [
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
fn features(case: &Generated, spec: &Question<'_>) -> Vec<String> {
    let text = case.text();
    let marks = MARKS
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
        (spec.crash_is_restart(), "a crash is a restart"),
        (
            case.crashes && !spec.crash_is_restart() && spec.has_crashes(),
            "a crash is seen",
        ),
        (case.duplicates, "duplicates"),
        (case.duplicates && !case.losses, "duplicates without losses"),
        (spec.keeps_order(), "channels keep order"),
        (
            spec.keeps_order() && case.losses,
            "channels keep order and lose",
        ),
        (
            spec.keeps_order() && case.crashes,
            "channels keep order to who crashes",
        ),
        (
            spec.keeps_order() && queues(spec),
            "channels keep order to who waits",
        ),
        (case.losses, "losses"),
        (!case.losses, "no losses"),
        (!case.dead.is_empty(), "dead at the start"),
        (
            !case.dead.is_empty() && case.restarts,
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
fn program(case: &Generated) -> Program {
    let whole = read(&case.text()).unwrap_or_else(|messages| panic!("{messages}\n{}", case.text()));
    let labels: Vec<u8> = case
        .without
        .iter()
        .filter_map(|label| whole.label(label))
        .collect();
    without(&whole, &labels)
}

/// Generates the case with this number. Most cases leave out claims that are already violated at
/// the start.
fn case(index: u32) -> Generated {
    let mut case = generated(index);
    let (program, cluster) = (program(&case), Cluster::new(&case.cast, vec![LIMIT]));
    if let Some(question) = question(&case, &program, &cluster).filter(|_| !index.is_multiple_of(8))
    {
        let wrong = judged(&question, &question.start, &mut BTreeSet::new());
        let claims = std::mem::take(&mut case.claims).into_iter().enumerate();
        let is_right = |index: usize| !wrong.contains(&format!("invariant {index}"));
        case.claims = claims
            .filter(|(index, _)| is_right(*index))
            .map(|(_, claim)| claim)
            .collect();
    }
    case
}

/// Compares one generated case. `Err` describes a difference.
fn one(case: &Generated, tally: &mut Tally) -> Result<(), String> {
    let mut add = |label: &str| *tally.entry(label.to_string()).or_default() += 1;
    let (program, cluster) = (program(case), Cluster::new(&case.cast, vec![LIMIT]));
    let Some(question) = question(case, &program, &cluster) else {
        add("cannot be started");
        return Ok(());
    };
    let Compared { was, probes } = compare(&question, SMALL)?;
    if was.is_empty() {
        add("too large");
        return Ok(());
    }
    add("compared");
    was.into_iter().for_each(&mut add);
    features(case, &question)
        .iter()
        .for_each(|label| add(label));
    if !probes.is_empty() {
        add("asked for what the explorer has seen");
        reaches(case, &question, &probes)?;
    }
    Ok(())
}

/// Searches for worlds that the explorer has seen. If the reduced search does not reach one of
/// them, it leaves something out, even if no claim is affected.
fn reaches(case: &Generated, spec: &Question<'_>, probes: &[String]) -> Result<(), String> {
    let first = spec.rules.program.claims.len();
    let probes: Vec<String> = (0..)
        .zip(probes)
        .map(|(index, probe)| format!("goal x{index}\n    {probe}\n"))
        .collect();
    let claims = case.claims.iter().chain(&probes).cloned().collect();
    let program = program(&Generated {
        claims,
        ..case.clone()
    });
    let rules = Rules {
        program: &program,
        ..spec.rules
    };
    let report = search(
        &Question {
            rules,
            ..spec.clone()
        },
        SMALL.states,
        1,
    );
    must("something is wrong with more goals", &report.broken, &None)?;
    let mut goals = (first..).map(ClaimId).zip(&probes);
    let missed = goals.find(|(goal, _)| !report.goals.contains_key(goal));
    must("a world that is not reached", &missed, &None)
}

/// Formats a difference with everything needed to reproduce it.
fn told(case_number: u32, case: &Generated, difference: &str) -> String {
    format!(
        "SYNOD_DIFFERENTIAL={case_number}..{}: {difference}\n{case}",
        case_number + 1
    )
}

#[test]
fn reductions_keep_every_verdict_goal_and_outcome_of_generated_protocols() {
    let mut tally = Tally::new();
    let cases = cases();
    let mut differences = Vec::new();
    for nth in cases.clone() {
        let case = case(nth);
        differences.extend(
            one(&case, &mut tally)
                .err()
                .map(|why| told(nth, &case, &why)),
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
        assert_many(&tally, u32::try_from(cases.len()).expect("a few thousand"));
    }
}

/// When readers decide which message arrives next, the search finds a violation after the same
/// number of moves as the explorer.
#[test]
fn nobody_needs_fewer_moves_than_the_search() {
    let (mut broken, mut whole) = (0, 0);
    for nth in 0..sized(300, 3_000) {
        let case = case(nth);
        let (program, cluster) = (program(&case), Cluster::new(&case.cast, vec![LIMIT]));
        let Some(question) = question(&case, &program, &cluster) else {
            continue;
        };
        if program.keeps_order() || queues(&question) || !question.start.flying.is_empty() {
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
        let question = Question {
            drive,
            faults,
            ..question
        };
        let (ours, naive) = (
            search(&question, SMALL.states, 1),
            explore(&question, SMALL.worlds),
        );
        let is_endless = naive
            .wrong
            .as_ref()
            .is_some_and(|(_, kinds)| kinds.contains("fault"));
        if is_open(&ours) || !naive.complete || is_endless {
            continue;
        }
        let moves = ours
            .broken
            .as_ref()
            .map(|it| level(&question, &it.violation, &it.moves));
        let least = naive.wrong.as_ref().map(|(depth, _)| *depth);
        assert_eq!(
            moves,
            least,
            "{}",
            told(nth, &case, "another number of moves")
        );
        let goals: BTreeSet<ClaimId> = ours.goals.keys().copied().collect();
        assert!(
            moves.is_some() || goals == naive.goals,
            "{}",
            told(nth, &case, "other goals")
        );
        broken += u32::from(moves.is_some());
        whole += u32::from(moves.is_none());
    }
    assert!(
        broken > sized(10, 100) && whole > sized(30, 300),
        "{broken} and {whole}"
    );
}

/// With a bound on clicks or on messages per channel, all searches agree with the explorer, which
/// enforces the bounds independently.
#[test]
fn bounds_of_runs_keep_every_verdict_goal_and_outcome() {
    let (mut tally, mut n_made_finite) = (Tally::new(), 0);
    for nth in 0..sized(200, 3_000) {
        let case = case(nth);
        let (program, cluster) = (program(&case), Cluster::new(&case.cast, vec![LIMIT]));
        let Some(question) = question(&case, &program, &cluster) else {
            continue;
        };
        // Cycle through a bound on channels, on clicks, and on both, each with the values 1 and 2.
        let most = u16::try_from(nth / 3 % 2).expect("it is small");
        let within = Within {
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
        let unbounded = search(&question, SMALL.states, 1);
        let question = Question { within, ..question };
        let compared = compare(&question, SMALL);
        let compared = compared.unwrap_or_else(|why| panic!("{}", told(nth, &case, &why)));
        compared
            .was
            .iter()
            .for_each(|what| *tally.entry((*what).to_string()).or_default() += 1);
        n_made_finite += u32::from(is_open(&unbounded) && !compared.was.is_empty());
    }
    println!("{tally:#?}, {n_made_finite} of them endless without bounds");
    let ended = tally.get("explored to the end").copied().unwrap_or(0);
    assert!(
        ended > sized(80, 1_200) && n_made_finite > sized(2, 30),
        "{ended}, {n_made_finite}"
    );
}

/// The heuristic that detects unbounded state spaces never fires for a finite one.
#[test]
fn only_endless_protocols_are_taken_for_endless_ones() {
    let (mut finite, mut endless) = (0, 0);
    for nth in 0..sized(200, 3_000) {
        let case = case(nth);
        let (program, cluster) = (program(&case), Cluster::new(&case.cast, vec![LIMIT]));
        let Some(question) = question(&case, &program, &cluster) else {
            continue;
        };
        let whole = search(&question, SMALL.states * 10, 1);
        let bounds = Bounds {
            states: 5_000,
            bytes: 1 << 30,
            endless: 20,
            threads: 1,
        };
        let found = breadth::search(&question, bounds, &mut |_, _| ControlFlow::Continue(()));
        if is_open(&whole) {
            endless += u32::from(found.unbounded.is_some());
        } else if whole.broken.is_none() {
            assert_eq!(found.unbounded, None, "{}", told(nth, &case, "it does end"));
            finite += 1;
        }
    }
    assert!(
        finite > sized(40, 600) && endless > sized(3, 50),
        "{finite} and {endless}"
    );
}

/// A feature that never occurs is never tested, so this checks that each occurs often enough.
fn assert_many(tally: &Tally, n_cases: u32) {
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
        .chain(MARKS.iter().map(|mark| format!("{mark:?}")))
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

/// Uses the protocols of the shipped deck, with casts that are small enough even for the explorer.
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
            &BOTH[..],
        ),
        ("broadcast", &[2, 2], &[], &[none, losses, crashes], &BOTH),
        ("primary", &[2, 1, 2], &[], &[none, losses, crashes], &BOTH),
        (
            "paxos",
            &[1, 1, 1, 1],
            &[1],
            &[none, losses, crashes, duplicates],
            &BOTH,
        ),
        (
            "paxos",
            &[1, 1, 1, 1],
            &[2],
            &[none, losses, crashes],
            &BOTH,
        ),
        ("paxos", &[1, 1, 2, 1], &[1], &[none, losses], &BOTH),
        ("paxos", &[2, 2, 1, 1], &[1], &[none], &BOTH[1..]),
    ] {
        let path = format!("{}/content/protocols/{name}.protocol", env!("SYNOD_ROOT"));
        let text = std::fs::read_to_string(path).expect("the protocol is there");
        let program = read(&text).unwrap_or_else(|told| panic!("{told}"));
        let cluster = Cluster::new(cast, limits.to_vec());
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        for (faults, drive) in faults
            .iter()
            .flat_map(|it| drives.iter().map(move |at| (it, at)))
        {
            let start = World::first(rules).expect("it has first values");
            let faults = *faults;
            let question = Question {
                rules,
                start,
                drive: *drive,
                faults,
                within: Within::default(),
                possibles: false,
                reduced: true,
            };
            let told = format!("{name} {cast:?} {faults:?} {drive:?}");
            let compared = compare(&question, LARGE).unwrap_or_else(|why| panic!("{told}: {why}"));
            assert!(
                compared.was.contains(&"explored to the end"),
                "{told}: {:?}",
                compared.was
            );
            smaller += u32::from(compared.was.contains(&"reductions leave states out"));
        }
    }
    assert!(smaller >= 10, "reductions change something: {smaller}");
}

/// Tests `possible` with the goals and invariants of generated protocols. Each must stay reachable
/// from the states in which the next one holds, and the last from every state.
#[test]
fn what_must_stay_possible_is_stuck_where_the_explorer_is() {
    // The bits of the index are: 1 for stuck, 2 for confirmed by the explorer, 4 for lossless.
    let mut tally = [0; 8];
    for nth in cases().take(sized(32, 80)) {
        let case = case(nth);
        let mut program = program(&case);
        let asked: Vec<Claim> = of_states(&program).cloned().collect();
        let cluster = Cluster::new(&case.cast, vec![LIMIT; program.limits.len()]);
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
            let Some(question) = question(&case, &program, &cluster) else {
                continue;
            };
            let losses = question.faults.losses && !program.loses_nothing;
            let faults = Faults {
                losses,
                ..question.faults
            };
            let question = Question {
                possibles: true,
                faults,
                ..question
            };
            let actors = &question.start.actors;
            // The explorer does not distinguish actors that are down at the start from those that
            // crash later.
            let is_incomparable = (!losses && !program.loses_nothing)
                || actors.iter().any(|it| !it.inbox.is_empty())
                || (question.crash_is_restart() && actors.iter().any(|it| !it.alive));
            let reduced = search(&question, SMALL.states, 1);
            if is_incomparable || is_open(&reduced) {
                continue;
            }
            let plain = Question {
                reduced: false,
                ..question.clone()
            };
            let plain = search(&plain, SMALL.states * 20, 2);
            let summary = |report: &Finding| {
                report
                    .broken
                    .as_ref()
                    .map(|it| (kind(&it.violation), it.moves.len()))
            };
            if !is_open(&plain) {
                assert_eq!(summary(&reduced), summary(&plain), "{nth}: {}", case.text());
            }
            let stuck = Violation::Claim(ClaimId(program.claims.len() - 1));
            let is_stuck = reduced
                .broken
                .as_ref()
                .is_some_and(|it| it.violation == stuck);
            if !is_stuck && reduced.broken.is_some() {
                continue;
            }
            let kind = usize::from(is_stuck) + 4 * usize::from(program.loses_nothing);
            tally[kind] += 1;
            if let Some(naive) = is_stuck_somewhere(&question, SMALL.worlds) {
                assert_eq!(
                    is_stuck,
                    naive,
                    "{nth}: {:?}\n{}",
                    reduced.broken,
                    case.text()
                );
                tally[kind + 2] += 1;
            }
        }
    }
    assert!(tally.iter().all(|count| *count > sized(0, 1)), "{tally:?}");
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
fn what_must_happen_happens_unless_there_is_a_fair_loop_without_it() {
    let mut tally = Tally::new();
    for nth in cases().take(sized(100, 1_600)) {
        let mut case = case(nth);
        if nth % 3 > 0 {
            case.rules.push_str(CLOCK);
            case.cast.push(1);
            case.claims
                .push("goal ticks\n    clock(1).ticks = yes\n".to_string());
        }
        let mut program = program(&case);
        let negated = |condition: &Condition| Condition {
            body: Expr::Not(condition.body.clone().into()),
            ..condition.clone()
        };
        let asked = of_states(&program).map(|claim| &claim.condition);
        let asked = asked.flat_map(|it| [negated(it), it.clone()]);
        let asked: Vec<Condition> = asked.collect();
        let Some(first) = of_states(&program).next().cloned() else {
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
        let cluster = Cluster::new(&case.cast, vec![LIMIT; program.limits.len()]);
        let Some(base_spec) = question(&case, &program, &cluster) else {
            continue;
        };
        // Skip what the explorer models differently: it loses messages one by one, and handles
        // queued messages in order.
        let is_incomparable = case.duplicates
            || (base_spec.keeps_order() && case.losses)
            || (queues(&base_spec) && !base_spec.keeps_order() && !case.auto);
        let Some(graph) = Future::of(&base_spec, SMALL_WORLDS).filter(|_| !is_incomparable) else {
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
            let what = compare_futures(
                &Question {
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
                (base_spec.keeps_order(), "channels keep order"),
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
            tally.get(what).copied().unwrap_or(0) > sized(2, 25),
            "{what}: {tally:?}"
        );
    }
}

/// Returns the claims that searches check in each state: invariants and goals.
fn of_states(program: &Program) -> impl Iterator<Item = &Claim> {
    let is_of_states = |it: &&Claim| matches!(it.kind, ClaimKind::Invariant | ClaimKind::Goal);
    program.claims.iter().filter(is_of_states)
}

/// Compares the search for a fair loop with the explorer's, and returns a label for the tally.
/// Returns `None` if evaluating the claim causes an error.
fn compare_futures(spec: &Question<'_>, graph: &Future) -> Result<Option<&'static str>, String> {
    let claim = spec
        .rules
        .program
        .claims
        .last()
        .ok_or("there is no claim")?;
    let holds = |condition: &Condition| graph.holds(spec, condition);
    let Some(goal_holds) = holds(&claim.condition) else {
        return Ok(None);
    };
    let is_missing: Vec<bool> = goal_holds.iter().map(|holds| !holds).collect();
    let is_triggered = match claim.when.as_ref().map(holds) {
        None => (0..is_missing.len())
            .map(|at| at < graph.beginnings)
            .collect(),
        Some(Some(asked)) => asked,
        Some(None) => return Ok(None),
    };
    let bounds = Bounds {
        states: SMALL.worlds * 20,
        bytes: 1 << 30,
        endless: usize::MAX,
        threads: 1,
    };
    let ours = eventually::search(spec, false, bounds, &mut |_, _| ControlFlow::Continue(()));
    let naive = graph.may_miss(&is_missing, &is_triggered);
    let Some(Counterexample {
        violation,
        moves,
        endless,
        ..
    }) = ours.broken
    else {
        must("it is decided", &ours.complete, &true)?;
        must("it may never happen", &false, &naive)?;
        return Ok(Some("it happens"));
    };
    let Some(Endless {
        repeats_from: from, ..
    }) = endless
    else {
        return Err(format!(
            "an error that the explorer does not find: {violation:?}"
        ));
    };
    must("it may never happen", &true, &naive)?;
    must(
        &format!("{moves:?} loop"),
        &graph.is_loop(spec, &moves, from),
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
fn what_is_told_does_not_depend_on_the_number_of_threads() {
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
        let program = read(&format!("{COUNTERS}    {claim}\n"));
        let program = program.unwrap_or_else(|told| panic!("{told}"));
        let cluster = Cluster::new(&[6], Vec::new());
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        let start = World::first(rules).expect("it has first values");
        let (drive, faults) = (Drive::Auto, Faults::default());
        let question = Question {
            rules,
            start,
            drive,
            faults,
            within: Within::default(),
            possibles: false,
            reduced: false,
        };
        let report = search(&question, LARGE.states, 1);
        let told = report
            .broken
            .as_ref()
            .map(|it| (kind(&it.violation), it.moves.len()));
        assert_eq!(told, Some((wrong.to_string(), 8)), "{claim}");
        on_threads(&question, LARGE.states, &report).unwrap_or_else(|why| panic!("{claim}: {why}"));
    }
}
