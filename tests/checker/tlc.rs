//! Compares our search with TLC's on the module that `synod export` writes: the numbers of states
//! and the verdicts must be the same.

use crate::checker::paxos::parse_protocol;
use crate::checker::searches::TURNS;
use crate::checker::textbook_protocols;
use crate::language::crash_detection::HIERARCHY;
use checker::breadth_first;
use checker::eventually;
use checker::finding::Violation;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use expect_test::expect_file;
use protocol::ablation::without_labelled_lines;
use protocol::ast::Runs;
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, Program, Search};
use simulation::rng::SeededRng;
use simulation::settle::Drive;
use simulation::world::{Rules, World};
use std::fs;
use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use support::command::{run_synod, stdout_and_stderr};
use support::files::bank_content;
use support::reference_runs::{CHOICES, GENERALS, INITIAL_VALUES, RANKS, TOKENS};
use tempfile::TempDir;

/// A search of a protocol: the number of actors of each role, the limits, and the faults.
#[derive(Clone, Copy, Debug)]
struct Case {
    cast: &'static [u8],
    limits: &'static [i32],
    crashes: bool,
    duplicates: bool,
    within: SearchBounds,
}

const fn without_faults(cast: &'static [u8], limits: &'static [i32]) -> Case {
    let within = SearchBounds {
        clicks: None,
        per_channel: None,
    };
    Case {
        cast,
        limits,
        crashes: false,
        duplicates: false,
        within,
    }
}

const fn with_crashes(cast: &'static [u8], limits: &'static [i32]) -> Case {
    Case {
        crashes: true,
        ..without_faults(cast, limits)
    }
}

const fn with_duplicates(cast: &'static [u8], limits: &'static [i32]) -> Case {
    Case {
        duplicates: true,
        ..without_faults(cast, limits)
    }
}

/// The result of a search.
#[derive(Debug, PartialEq, Eq)]
enum Verdict {
    /// All claims hold, in this many states.
    Holds(u64),
    /// This claim is violated.
    Breaks(String),
    /// A rule causes an error.
    Fails,
}

/// Returns the name of a claim in the TLA+ module.
fn tla_claim_name(claim: &Claim) -> String {
    let name = claim.name.replace('.', "_");
    claim.forbidden_change().map_or(name.clone(), |never| {
        format!("{name}_never_{}", never.keyword())
    })
}

impl Case {
    fn to_search(self, program: &Program) -> Search {
        Search {
            runs: Runs::Every,
            cast: self.cast.to_vec(),
            limits: self.limits.to_vec(),
            crashes: self.crashes,
            duplicates: self.duplicates,
            losses: false,
            fair_losses: false,
            partitions: false,
            states: None,
            clicks: self.within.clicks,
            per_channel: self.within.per_channel,
            span: program.source.span(0..0),
        }
    }

    fn our_verdict(self, program: &Program) -> Verdict {
        let cluster = Cluster::new(self.cast, self.limits.to_vec());
        let rules = Rules {
            program,
            cluster: &cluster,
        };
        let spec = SearchSpec {
            rules,
            start: World::initial(rules).expect("it has first values"),
            drive: Drive::Step,
            faults: Faults {
                crashes: self.crashes,
                restarts: self.crashes && !program.is_crash_stop(),
                duplicates: self.duplicates,
                losses: program.why_duplicates_are_impossible().is_none(),
                isolates: false,
            },
            within: self.within,
            possibles: false,
            reduced: false,
        };
        let bounds = ResourceLimits {
            states_max: 1_000_000,
            bytes_max: 1 << 30,
            infinite_states_max: usize::MAX,
            threads: 2,
        };
        let report = breadth_first::search(&spec, bounds, &mut |_, _| {
            std::ops::ControlFlow::Continue(())
        });
        match report.counterexample.map(|broken| broken.violation) {
            None => {
                assert!(report.complete, "{self:?}");
                Verdict::Holds(report.states)
            }
            Some(Violation::Claim(claim)) => {
                Verdict::Breaks(tla_claim_name(&program.claims[claim]))
            }
            Some(Violation::Error(_)) => Verdict::Fails,
        }
    }

    /// Writes the module and one configuration, `it-1.cfg`, to a temporary folder.
    fn export_to_temp_dir(self, program: &Program) -> TempDir {
        let mut program = program.clone();
        program.searches = vec![self.to_search(&program)];
        let folder = TempDir::new().expect("a folder for a test can be made");
        for (name, text) in tla::export_module("it", &program) {
            fs::write(folder.path().join(name), text).expect("it can be written");
        }
        folder
    }

    fn tlc_verdict(self, program: &Program) -> Verdict {
        let folder = self.export_to_temp_dir(program);
        run_tlc(folder.path(), "it-1.cfg", "it.tla")
    }

    fn assert_same_verdict(self, program: &Program) {
        assert_eq!(
            self.tlc_verdict(program),
            self.our_verdict(program),
            "{self:?}"
        );
    }
}

fn shipped_protocol(name: &str) -> Program {
    let path = format!("{}/content/protocols/{name}.protocol", env!("SYNOD_ROOT"));
    parse_protocol(&fs::read_to_string(path).expect("the protocol is there"))
}

/// Returns a command that runs a Java class of TLC, using only the loopback interface.
fn java_command(folder: &Path, port: u16, class: &str) -> Command {
    let jar = Path::new(env!("SYNOD_ROOT")).join("target/tools/tla2tools.jar");
    assert!(
        jar.is_file(),
        "{} is missing: tests/run installs it",
        jar.display()
    );
    let mut command = Command::new("java");
    command
        .current_dir(folder)
        .arg("-XX:+UseParallelGC")
        .arg("-Djava.rmi.server.hostname=127.0.0.1")
        .arg(format!("-Djava.io.tmpdir={}", folder.display()))
        .arg(format!("-Dtlc2.tool.distributed.TLCServer.port={port}"))
        .arg("-cp")
        .args([&jar, Path::new(class)])
        .stderr(Stdio::null());
    command
}

fn run_tlc(folder: &Path, config: &str, module: &str) -> Verdict {
    let mut command = java_command(folder, 0, "tlc2.TLC");
    // `-deadlock` turns the check for deadlocks off: a protocol may come to rest.
    command.args(["-workers", "2", "-deadlock", "-config", config, module]);
    let output = command.output().expect("Java is installed by tests/run");
    parse_tlc_verdict(&String::from_utf8_lossy(&output.stdout))
}

/// Parses the verdict in TLC's output.
fn parse_tlc_verdict(output: &str) -> Verdict {
    for line in output.lines() {
        let broken = ["Error: Invariant ", "Error: Action property "]
            .iter()
            .find_map(|start| line.strip_prefix(start)?.strip_suffix(" is violated."));
        if let Some(name) = broken {
            return Verdict::Breaks(name.to_string());
        }
    }
    if output.contains("Error: TLC threw an unexpected exception.")
        && output.contains("The error occurred when TLC was evaluating the nested")
    {
        return Verdict::Fails;
    }
    let states = output.lines().rev().find_map(|line| {
        let (_, rest) = line.split_once(" states generated, ")?;
        rest.strip_suffix(" distinct states found, 0 states left on queue.")?
            .parse()
            .ok()
    });
    let is_complete = output.contains("Model checking completed. No error has been found.");
    Verdict::Holds(
        states
            .filter(|_| is_complete)
            .unwrap_or_else(|| panic!("{output}")),
    )
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_of_paxos() {
    let program = shipped_protocol("paxos");
    // These numbers were counted by an independent interpreter, with clients that forget their
    // answers, and proposers that count beyond a majority and forget that they were refused.
    let text = include_str!("../../content/protocols/paxos.protocol")
        .replace("        when count(prepared) < majority(acceptors)\n", "")
        .replace("    outbid       = no or yes", "")
        .replace("        outbid = yes\n", "")
        .replace(".outbid = yes", ".phase = refused")
        .replace("        when count(votes) < majority(acceptors)\n", "");
    let forgetful = parse_protocol(&text.replace("        answer = done\n", ""));
    for (case, states) in [
        (with_crashes(&[1, 1, 3, 1], &[1, 0]), 1_082),
        (with_duplicates(&[1, 1, 3, 1], &[1, 0]), 2_527),
        (with_crashes(&[1, 2, 2, 1], &[1, 0]), 5_917),
        (without_faults(&[2, 2, 2, 1], &[1, 0]), 15_236),
    ] {
        assert_eq!(
            case.our_verdict(&forgetful),
            Verdict::Holds(states),
            "{case:?}"
        );
        assert_eq!(
            case.tlc_verdict(&forgetful),
            Verdict::Holds(states),
            "{case:?}"
        );
    }
    for case in [
        with_crashes(&[1, 1, 3, 1], &[1, 0]),
        without_faults(&[2, 2, 2, 1], &[1, 0]),
        with_crashes(&[2, 1, 1, 2], &[2, 0]),
        with_duplicates(&[1, 2, 1, 1], &[1, 0]),
        Case {
            duplicates: true,
            ..with_crashes(&[1, 1, 1, 1], &[2, 0])
        },
    ] {
        case.assert_same_verdict(&program);
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_of_the_other_protocols() {
    for (name, cases) in [
        (
            "single",
            [without_faults(&[2, 1], &[]), with_crashes(&[3, 1], &[])],
        ),
        // After a restart, a primary receives a message about a request that it has forgotten.
        (
            "primary",
            [
                without_faults(&[2, 1, 3], &[]),
                with_crashes(&[1, 1, 1], &[]),
            ],
        ),
        (
            "broadcast",
            [without_faults(&[2, 3], &[]), with_crashes(&[2, 2], &[])],
        ),
    ] {
        let program = shipped_protocol(name);
        for case in cases {
            case.assert_same_verdict(&program);
        }
    }
}

/// These protocols use records, tables and loops. The replicated log and vector clocks are left out
/// because their loops have lines that depend on one another, which cannot be expressed in TLA+.
#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_of_protocols_of_textbooks() {
    let both = |case| Case {
        duplicates: true,
        crashes: true,
        ..case
    };
    for (name, cases) in [
        (
            "raft",
            vec![
                with_duplicates(&[1, 2], &[2, 1]),
                both(without_faults(&[1, 2], &[1, 1])),
            ],
        ),
        ("commit", vec![both(without_faults(&[1, 2], &[]))]),
        ("chain", vec![both(without_faults(&[1, 2], &[1]))]),
    ] {
        let program = parse_protocol(textbook_protocols::protocol_source(name));
        for case in cases {
            case.assert_same_verdict(&program);
        }
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn both_refute_a_textbook_without_one_of_its_lines() {
    for (name, label, case) in [
        ("raft", "majority", with_duplicates(&[1, 2], &[1, 1])),
        ("commit", "unanimous", with_duplicates(&[1, 2], &[])),
        (
            "chain",
            "keep-log",
            Case {
                duplicates: true,
                ..with_crashes(&[1, 2], &[1])
            },
        ),
    ] {
        let program = parse_protocol(textbook_protocols::protocol_source(name));
        let label = program.find_label(label).expect("there is such a line");
        let broken = without_labelled_lines(&program, &[label]);
        for verdict in [case.our_verdict(&broken), case.tlc_verdict(&broken)] {
            assert!(
                matches!(verdict, Verdict::Breaks(_)),
                "{name}, {case:?}: {verdict:?}"
            );
        }
    }
}

/// All features of the language that the deck does not use, with names that also occur in a TLA+
/// module.
const ALL_FEATURES: &str = "\
# A leader (* hands out */ numbers ==== to whoever asks — \\* or not.
limit n = 2
limit network = -3

role client outside
    leader = none
    type   = idle or none_yet or busy
    vars   = {}
    me     = []
    turns  = 0

    action ask by hand when type = idle and turns < n
        type = busy
        turns = turns + 1
        send hello(vars, me, n / network) to withs
        if turns > 1
            send hello(vars, me, turns / network) to withs

    on welcome(type_, a) from m
        leader = m
        add m to vars
        add a to vars
        append type_ to me
        if count(me) > 1
            drop first of me
            drop first of me
            append -type_ - (1 - 2) * n to me
            if first(me) = type_ or a = leader
                type = idle
            else
                send bye() to leader
        else if me != [] or leader in vars and not (a != leader)
            send bye() to self
            type = none_yet
    on bye() from b when leader != none and not (last(me) in me and me[2] = last(me))
        leader = none
        type = idle

role with
    number = number(self)  durable
    asked  = none
    heard  = 0             durable
    kept   = []            durable
    heard_from = {}

    on hello(group, list, a) from s when asked = none or count(group) + count(list) < max(asked, a)
        asked = max(n, count(group) + count(list))
        heard = 1
        send welcome(asked / network, with(1)) to s
    on hello(group, list, a) from s
        send welcome(a, self) to group
        send welcome(a + number, self) to client(1)

    on welcome(type_, a) from s when type_ != asked
        asked = type_

    on bye() from c when asked != none and asked > 0, queued
        asked = asked - 1

    on bye() from c, queued
        cut kept to min(count(others), 0) + 1
        append c to kept
        add c to heard_from
        if count(kept) > 1
            remove kept[2] from heard_from
        if self in withs - others implies heard_from - c = {} or c in kept
            send welcome(0 if asked = none else min(asked, 1), kept[1]) to clients - client(1) if n > 1 else clients

    action out after 5 to 6
        when asked != none and asked > 1 or number = 9
        asked = none

    on restart when heard > 0
        heard = 0
        send bye() to client(1)
    on restart when number > 1
        asked = 0

invariant me
    all client, with in clients: client.leader = with.leader or count(m in withs: m.heard > 9) = 0
invariant m
    count(a, b in withs: a.number <= b.number and alive(a)) <= majority(withs) * 3
invariant client
    all a, b in clients: agree(a.me, b.me) or (some c in withs: c.heard >= -1) and not a.vars = withs
invariant with
    all a in withs: a.asked = none or a.asked < 9
never decreases with.number
never changes with.number
goal network
    some a, b in withs: a != b and a.asked = 2
";

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_of_whatever_the_language_can_say() {
    let program = parse_protocol(ALL_FEATURES);
    for case in [
        with_crashes(&[1, 1], &[2, -3]),
        with_crashes(&[1, 2], &[1, -3]),
        with_duplicates(&[1, 1], &[2, 2]),
        with_duplicates(&[1, 2], &[1, -2]),
        without_faults(&[2, 1], &[1, -2]),
    ] {
        case.assert_same_verdict(&program);
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_where_something_is_chosen() {
    let program = parse_protocol(CHOICES);
    without_faults(&[2], &[3]).assert_same_verdict(&program);
    with_duplicates(&[2], &[2]).assert_same_verdict(&program);
    // An actor that forgets whom it has helped sends more and more messages.
    let remembers = parse_protocol(&CHOICES.replace("helped = {}    ", "helped = {} durable"));
    with_crashes(&[2], &[2]).assert_same_verdict(&remembers);
    without_faults(&[2], &[]).assert_same_verdict(&parse_protocol(RANKS));
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_where_actors_look_at_each_other() {
    for (name, case) in [
        ("dijkstra", without_faults(&[4], &[4])),
        ("bakery", without_faults(&[2], &[2])),
    ] {
        let mut program = parse_protocol(&read_protocol_source(name));
        // With an `eventually` claim, the module distinguishes more states: it counts every
        // arrival.
        program
            .claims
            .retain(|claim| claim.kind != ClaimKind::Eventually);
        case.assert_same_verdict(&program);
    }
}

/// A line that is `off` exists neither in the module nor in the protocol's own searches.
#[test]
fn a_module_lacks_lines_that_are_off() {
    let text = "role node\n    n = 0\n    action go\n        when n = 0\n        n = 1\n        \
        n = 2  @wrong off\n";
    let module = &tla::export_module("it", &parse_protocol(text))[0].1;
    assert!(module.contains("![self].n = 1"), "{module}");
    assert!(!module.contains("wrong"), "{module}");
}

#[test]
fn a_register_may_limit_what_an_action_can_choose() {
    let text = "role node\n    most = 2\n    got = 0\n    action pick(v in 1 to most) by hand\n        \
        when got = 0\n        got = v\n";
    let module = &tla::export_module("it", &parse_protocol(text))[0].1;
    assert!(
        module.contains("\\E v \\in 1 .. node[self].most"),
        "{module}"
    );
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_for_every_beginning() {
    let program = parse_protocol(INITIAL_VALUES);
    without_faults(&[1, 1], &[]).assert_same_verdict(&program);
    with_crashes(&[1, 2], &[]).assert_same_verdict(&program);
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_where_messages_are_counted() {
    let program = parse_protocol(TOKENS);
    without_faults(&[3], &[]).assert_same_verdict(&program);
    with_crashes(&[3], &[]).assert_same_verdict(&program);
}

/// An owner can send letters forever, so only bounds make this protocol finite.
const PIGEONS: &str = "role owner outside
    letters = 0
    heard = 0
    action write by hand
        when heard < 2
        letters = letters + 1
        send letter() to towers
    action again
        when letters > 0
        send letter() to tower(1)
    on answer(n)
        heard = n
role tower
    answers = 0
    on letter() from o
        when answers < 2
        answers = answers + 1
        send answer(answers) to o
invariant few
    all t in towers: t.answers < 3
";

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_within_bounds() {
    let (free, nothing_lost) = (
        parse_protocol(PIGEONS),
        format!("{PIGEONS}channels lose nothing\n"),
    );
    let within = SearchBounds {
        clicks: Some(2),
        per_channel: Some(2),
    };
    for program in [free, parse_protocol(&nothing_lost)] {
        Case {
            within,
            ..without_faults(&[1, 1], &[])
        }
        .assert_same_verdict(&program);
        Case {
            within,
            ..with_crashes(&[1, 2], &[])
        }
        .assert_same_verdict(&program);
    }
    let clicks = SearchBounds {
        clicks: Some(3),
        per_channel: None,
    };
    let once = PIGEONS.replace(
        "    action again\n        when letters > 0\n        send letter() to tower(1)\n",
        "",
    );
    Case {
        within: clicks,
        ..without_faults(&[2, 2], &[])
    }
    .assert_same_verdict(&parse_protocol(&once));
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_with_a_traitor() {
    let program = parse_protocol(GENERALS);
    for lieutenants in [&[1, 1], &[1, 2]] {
        let (ours, theirs) = (
            without_faults(lieutenants, &[]).our_verdict(&program),
            without_faults(lieutenants, &[]),
        );
        let theirs = theirs.tlc_verdict(&program);
        let is_broken = |verdict: &Verdict| matches!(verdict, Verdict::Breaks(_));
        assert!(
            ours == theirs || (is_broken(&ours) && is_broken(&theirs)),
            "{ours:?}, {theirs:?}"
        );
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_where_actors_are_told_of_crashes() {
    let restart = "    on restart\n        round = 1\n    on crash of p\n";
    for text in [
        HIERARCHY,
        &HIERARCHY.replace("    on crash of p\n", restart),
    ] {
        with_crashes(&[2], &[]).assert_same_verdict(&parse_protocol(text));
    }
    without_faults(&[3], &[]).assert_same_verdict(&parse_protocol(HIERARCHY));
}

/// Whether messages may get lost while an `eventually` claim is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Losses {
    None,
    Any,
    Fair,
}

/// Returns whether all `eventually` claims hold according to our search, and according to TLC.
fn liveness_verdicts(case: Case, program: &Program, losses: Losses) -> (bool, bool) {
    let (losses, fair_losses) = (losses != Losses::None, losses == Losses::Fair);
    let cluster = Cluster::new(case.cast, case.limits.to_vec());
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let restarts = case.crashes && !program.is_crash_stop();
    let faults = Faults {
        crashes: case.crashes,
        restarts,
        losses,
        ..Faults::default()
    };
    let start = World::initial(rules).expect("it has first values");
    let spec = SearchSpec {
        rules,
        start,
        drive: Drive::Step,
        faults,
        within: case.within,
        possibles: false,
        reduced: true,
    };
    let bounds = ResourceLimits {
        states_max: 1_000_000,
        bytes_max: 1 << 30,
        infinite_states_max: usize::MAX,
        threads: 2,
    };
    let on_progress = &mut |_, _| std::ops::ControlFlow::Continue(());
    let ours = eventually::search(&spec, fair_losses, bounds, on_progress);
    let mut program = program.clone();
    program.searches = vec![Search {
        losses,
        fair_losses,
        ..case.to_search(&program)
    }];
    let folder = TempDir::new().expect("a folder for a test can be made");
    for (name, text) in tla::export_module("it", &program) {
        fs::write(folder.path().join(name), text).expect("it can be written");
    }
    let mut command = java_command(folder.path(), 0, "tlc2.TLC");
    let output = command.args([
        "-workers",
        "2",
        "-deadlock",
        "-config",
        "it-1.cfg",
        "it.tla",
    ]);
    let output = output.output().expect("Java is installed by tests/run");
    let stdout = String::from_utf8_lossy(&output.stdout);
    let is_broken = stdout.contains("Error: Temporal properties were violated.");
    let holds = stdout.contains("Model checking completed. No error has been found.");
    assert!(is_broken != holds, "{stdout}");
    assert!(
        ours.complete || ours.counterexample.is_some(),
        "there are few states"
    );
    (ours.complete, holds)
}

/// A server that may crash before or after it answers.
const SINGLE_REQUEST: &str = "role client outside
    asked = no or yes
    answers = 0
    action ask
        when asked = no
        asked = yes
        send ask() to servers
    on answer() when answers < 1
        answers = answers + 1
role server
    served = 0
    on ask() from c when served = 0
        served = 1
        send answer() to c
eventually an_answer
    some c in clients: c.answers = 1
";

/// A client that asks until it gets an answer. With room for one message, that is a finite
/// protocol.
const RETRIED_REQUEST: &str = "role client outside
    answered = no or yes
    action ask
        when answered = no
        send ask() to servers
    on answer()
        answered = yes
role server
    on ask() from c
        send answer() to c
eventually an_answer
    some c in clients: c.answered = yes
";

/// Reads a protocol in `tests/protocols/`.
fn read_protocol_source(name: &str) -> String {
    let path = format!("{}/tests/protocols/{name}.protocol", env!("SYNOD_ROOT"));
    fs::read_to_string(path).expect("the protocol is there")
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_where_channels_lose_nothing() {
    for (name, case) in [
        ("token", without_faults(&[3], &[])),
        ("philosophers", without_faults(&[3], &[])),
        ("ring", without_faults(&[3], &[])),
        ("", with_crashes(&[1, 2], &[])),
    ] {
        let text = if name.is_empty() {
            SINGLE_REQUEST.to_string()
        } else {
            read_protocol_source(name)
        };
        let mut program = parse_protocol(&text);
        program.loses_nothing = true;
        program.claims.clear();
        case.assert_same_verdict(&program);
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_agrees_about_eventually_claims() {
    for (name, label, case, losses, expected) in [
        ("token", "", without_faults(&[3], &[]), false, true),
        ("token", "", without_faults(&[3], &[]), true, false),
        ("token", "pass", without_faults(&[3], &[]), false, false),
        ("philosophers", "", without_faults(&[3], &[]), false, true),
        (
            "philosophers",
            "clean",
            without_faults(&[3], &[]),
            false,
            false,
        ),
        ("safra", "", without_faults(&[2], &[1]), false, true),
        ("safra", "again", without_faults(&[2], &[1]), false, false),
        ("ring", "", without_faults(&[3], &[]), false, true),
        ("ring", "yield", without_faults(&[3], &[]), false, true),
        ("dijkstra", "", without_faults(&[4], &[3]), false, true),
        ("dijkstra", "", without_faults(&[4], &[2]), false, false),
        ("bakery", "", without_faults(&[2], &[2]), false, true),
    ] {
        let program = parse_protocol(&read_protocol_source(name));
        let labels: Vec<u8> = program.find_label(label).into_iter().collect();
        let mut program = without_labelled_lines(&program, &labels);
        // TLC stops at the first invariant that is broken.
        program
            .claims
            .retain(|claim| claim.kind == ClaimKind::Eventually);
        let losses = if losses { Losses::Any } else { Losses::None };
        let both = liveness_verdicts(case, &program, losses);
        assert_eq!(
            both,
            (expected, expected),
            "{name} without {label:?}, {case:?}"
        );
    }
    let or_crashes = SINGLE_REQUEST.replace(
        "answers = 1\n",
        "answers = 1 or some s in servers: not alive(s)\n",
    );
    let unfair = TURNS.replace(" fairly", "");
    for (text, case, expected) in [
        (TURNS, without_faults(&[2], &[]), true),
        (&unfair, without_faults(&[2], &[]), false),
        (SINGLE_REQUEST, without_faults(&[1, 1], &[]), true),
        (SINGLE_REQUEST, with_crashes(&[1, 1], &[]), false),
        (&or_crashes, with_crashes(&[1, 1], &[]), true),
    ] {
        let both = liveness_verdicts(case, &parse_protocol(text), Losses::None);
        assert_eq!(both, (expected, expected), "{text}, {case:?}");
    }
    let within = SearchBounds {
        clicks: None,
        per_channel: Some(1),
    };
    let one_message = Case {
        within,
        ..without_faults(&[1, 1], &[])
    };
    for (text, losses, expected) in [
        (RETRIED_REQUEST, Losses::None, true),
        (RETRIED_REQUEST, Losses::Any, false),
        (RETRIED_REQUEST, Losses::Fair, true),
        (SINGLE_REQUEST, Losses::Fair, false),
    ] {
        let both = liveness_verdicts(one_message, &parse_protocol(text), losses);
        assert_eq!(both, (expected, expected), "{text}, {losses:?}");
    }
}

#[test]
fn a_protocol_that_tla_cannot_express_is_not_exported() {
    let deck = TempDir::new().expect("a folder for a test can be made");
    let protocols = deck.path().join("content/protocols");
    fs::create_dir_all(&protocols).expect("a folder can be made");
    let text = include_str!("../player/tables.protocol");
    fs::write(protocols.join("tables.protocol"), text).expect("it can be written");
    let output = run_synod(deck.path(), &["export", "tables", "--tla", "tla"]);
    assert_eq!(output.status.code(), Some(1));
    let told = stdout_and_stderr(&output).1;
    assert_eq!(
        told.matches("this loop cannot be exported to TLA+").count(),
        4,
        "{told}"
    );
    assert!(told.contains("tables.protocol:45"), "{told}");
    assert!(!deck.path().join("tla").exists());
}

#[test]
#[ignore = "slow: tests/run full"]
fn both_refute_a_protocol_without_one_of_its_lines() {
    let program = shipped_protocol("paxos");
    for (label, case) in [
        ("adopt", without_faults(&[2, 2, 1, 1], &[1, 0])),
        ("fence", without_faults(&[1, 2, 1, 1], &[1, 0])),
        ("keep-promise", with_crashes(&[1, 1, 1, 1], &[1, 0])),
    ] {
        let label = program.find_label(label).expect("there is such a line");
        let broken = without_labelled_lines(&program, &[label]);
        // It is random which of several violated claims is found first.
        for verdict in [case.our_verdict(&broken), case.tlc_verdict(&broken)] {
            assert!(
                matches!(verdict, Verdict::Breaks(_)),
                "{case:?}: {verdict:?}"
            );
        }
    }
}

/// A child process that is killed when the test ends.
struct ChildGuard(Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        // The process may already have ended.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn spawn_with_log(mut command: Command, log: &Path) -> ChildGuard {
    let log = fs::File::create(log).expect("it can be written");
    ChildGuard(
        command
            .stdout(log)
            .spawn()
            .expect("Java is installed by tests/run"),
    )
}

/// One server and two workers, like on three machines.
#[test]
#[ignore = "slow: tests/run full"]
fn tlc_finds_as_many_states_when_two_workers_share_the_search() {
    let program = shipped_protocol("paxos");
    let case = with_crashes(&[1, 2, 2, 1], &[1, 0]);
    let folder = case.export_to_temp_dir(&program);
    let folder = folder.path();
    let free = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = free.local_addr().expect("it is bound").port();
    drop(free);
    let mut server = java_command(folder, port, "tlc2.tool.distributed.TLCServer");
    server.args(["-deadlock", "-config", "it-1.cfg", "it.tla"]);
    let log = folder.join("server.log");
    let mut server = spawn_with_log(server, &log);
    let workers = ["first", "second"].map(|name| {
        let own = folder.join(name);
        fs::create_dir(&own).expect("it is new");
        let mut worker = java_command(&own, port, "tlc2.tool.distributed.TLCWorker");
        worker.arg("127.0.0.1");
        (spawn_with_log(worker, &own.join("log")), own.join("log"))
    });
    let begun = Instant::now();
    while server.0.try_wait().expect("it was started").is_none() {
        assert!(
            begun.elapsed() < Duration::from_secs(1_200),
            "{}",
            read_log(&log)
        );
        std::thread::sleep(Duration::from_millis(100));
    }
    let said = read_log(&log);
    assert_eq!(parse_tlc_verdict(&said), case.our_verdict(&program));
    let registered = said.matches("Registration for worker").count();
    assert!(registered >= 2, "{said}");
    for (_, log) in &workers {
        assert!(
            read_log(log).contains("TLC worker with"),
            "{}",
            read_log(log)
        );
    }
}

fn read_log(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_default()
}

/// The module is meant to be read by people, so review its layout when this changes.
#[test]
fn the_module_of_paxos_matches_its_golden_file() {
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/golden/tla");
    for (name, text) in &tla::export_module("paxos", &shipped_protocol("paxos"))[..2] {
        expect_file![folder.join(name)].assert_eq(text);
    }
}

#[test]
fn export_writes_a_module_and_a_configuration_for_each_search_in_every_order() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let content = bank_content().display().to_string();
    let export = |name| {
        stdout_and_stderr(&run_synod(
            folder.path(),
            &["export", name, "--tla", "to/tla", "--content", &content],
        ))
    };
    let (out, err) = export("primary");
    assert_eq!(
        (out.as_str(), err.as_str()),
        ("primary.tla, primary-1.cfg, primary-2.cfg in to/tla\n", "")
    );
    let written = folder.path().join("to/tla");
    assert!(written.join("primary-2.cfg").is_file());
    let (out, err) = export("primry");
    assert_eq!(out, "");
    assert!(
        err.contains("protocols/primry.protocol` is missing"),
        "{err}"
    );
    assert!(err.contains("did you mean `primary`?"), "{err}");
}

/// Generates a protocol from a seed. Its rules have nested loops, whose lines overwrite what
/// earlier lines have assigned.
fn generate_loop_protocol(seed: u32) -> String {
    let mut text = String::from(
        "role node\n    x = 0\n    t[node] = 0\n    u[node] = 0\n    s = {}\n\n    action go\n        \
         when x = 0 or some k in nodes: t[k] > x\n        x = 1\n",
    );
    let mut rng = SeededRng::new([seed, 0, 0, 21]);
    append_random_statements(&mut rng, &mut Vec::new(), &mut text);
    text.push_str("\n    on told(v, w) from c\n        when v > x\n");
    append_random_statements(&mut rng, &mut Vec::new(), &mut text);
    text + "search every order of 2 nodes\n"
}

/// Appends random statements to `text`. `loop_variables` are those of the enclosing loops.
fn append_random_statements(
    rng: &mut SeededRng,
    loop_variables: &mut Vec<&str>,
    text: &mut String,
) {
    let indent = " ".repeat(8 + 4 * loop_variables.len());
    for _ in 0..1 + rng.next_below(4) {
        let actor = loop_variables.last().copied().unwrap_or("self");
        let line = match rng.next_below(9) {
            0 => format!("t[{actor}] = t[{actor}] + 1"),
            1 => format!("u[{actor}] = u[{actor}] + count(k5 in nodes: k5 in s)"),
            2 => format!("add {actor} to s"),
            3 => format!("send told(x, s - {actor}) to {actor}"),
            4 => "send told(x, s) to nodes - self".to_string(),
            5 if loop_variables.is_empty() => "s = nodes - self".to_string(),
            6 if loop_variables.is_empty() => "x = x + sum(k in nodes: t[k])".to_string(),
            7 => {
                text.push_str(&format!(
                    "{indent}if {actor} in s\n{indent}    add {actor} to s\n"
                ));
                format!("else\n{indent}    t[{actor}] = x")
            }
            _ if loop_variables.len() < 2 => {
                let names = [["k", "j"], ["a", "b"]][loop_variables.len()];
                let name = names[rng.next_below(2) as usize];
                let all = ["nodes", "others", "s", "nodes - self"][rng.next_below(4) as usize];
                text.push_str(&format!("{indent}for {name} in {all}\n"));
                loop_variables.push(name);
                append_random_statements(rng, loop_variables, text);
                loop_variables.pop();
                continue;
            }
            _ => continue,
        };
        text.push_str(&format!("{indent}{line}\n"));
    }
    text.push_str(&format!("{indent}send told(0, {{}}) to self\n"));
}

/// Checks that the parser of TLA+ accepts the modules of all generated protocols that can be
/// exported.
fn assert_generated_modules_parse(seeds: std::ops::Range<u32>) {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let mut modules = Vec::new();
    for seed in seeds.clone() {
        let program = parse_protocol(&generate_loop_protocol(seed));
        if tla::check_exportable(&program).is_empty() {
            let (name, text) = tla::export_module(&format!("p{seed}"), &program).swap_remove(0);
            assert!(
                text.len() < 40_000,
                "{} bytes of\n{}",
                text.len(),
                generate_loop_protocol(seed)
            );
            fs::write(folder.path().join(&name), text).expect("it can be written");
            modules.push(name);
        }
    }
    assert!(modules.len() > seeds.len() / 4, "{} modules", modules.len());
    let output = java_command(folder.path(), 0, "tla2sany.SANY")
        .args(&modules)
        .output();
    let output = output.expect("Java is installed by tests/run");
    let stdout = String::from_utf8_lossy(&output.stdout);
    let read = stdout.matches("Semantic processing of module p").count();
    let is_wrong = stdout.to_lowercase().contains("error");
    assert!(
        !is_wrong && read == modules.len(),
        "{read} of {}\n{stdout}",
        modules.len()
    );
}

#[test]
#[ignore = "slow: tests/run full"]
fn modules_of_generated_protocols_can_be_read() {
    assert_generated_modules_parse(0..1_500);
}

/// Each additional line that depends on earlier ones must add the same amount of text.
#[test]
fn a_module_grows_with_its_protocol_and_not_faster() {
    let size = |loops: usize| {
        let mut text = String::from(
            "role node\n    x = 0\n    t[node] = 0\n    action go\n        when x = 0\n        x = 1\n",
        );
        for nth in 0..loops {
            text.push_str(&format!(
                "        for k{nth} in others\n            t[k{nth}] = t[k{nth}] + 1\n"
            ));
        }
        tla::export_module("p", &parse_protocol(&text))[0].1.len()
    };
    let [few, more, many] = [10, 20, 30].map(size);
    assert!(many - more < 2 * (more - few), "{few}, {more}, {many}");
}

#[test]
#[ignore = "slow: tests/run full"]
fn tlc_reads_what_export_writes() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let content = bank_content().display().to_string();
    run_synod(
        folder.path(),
        &["export", "primary", "--tla", "tla", "--content", &content],
    );
    let text = fs::read_to_string(bank_content().join("protocols/primary.protocol"));
    let program = parse_protocol(&text.expect("it is there"));
    for (config, case) in [
        ("primary-1.cfg", without_faults(&[2, 1, 3], &[])),
        ("primary-2.cfg", without_faults(&[3, 1, 2], &[])),
    ] {
        let verdict = run_tlc(&folder.path().join("tla"), config, "primary.tla");
        assert!(matches!(verdict, Verdict::Holds(_)), "{verdict:?}");
        assert_eq!(verdict, case.our_verdict(&program));
    }
}
