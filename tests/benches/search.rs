//! Measures how fast we search states, compared with stateright and TLC on the same protocol.
//!
//! `cargo bench --bench search --features stateright` prints the states and transitions per second
//! of all three for one model, on one core and on all. stateright searches a hand-written version
//! of Paxos, and TLC the module that `synod export` writes. Reductions are off, so all three see
//! the same states. After that, it prints the speed and memory of our search with reductions, for
//! one of the deck's searches.

mod actors;

use actors::Cast;
use checker::breadth_first;
use checker::finding::Finding;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use diagnostic::{Diagnostics, Source};
use protocol::ast::Runs;
use protocol::cluster::Cluster;
use protocol::program::{Program, Search};
use simulation::settle::Drive;
use simulation::world::{Rules, World};
use stateright::{Checker, HasDiscoveries, Model};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;

/// The model that all three search.
const MODEL: Cast = Cast {
    clients: 1,
    proposers: 2,
    acceptors: 3,
    learners: 1,
    tries: 1,
    crashes: false,
    adopts: true,
};
/// A tiny model. The time that TLC takes for it is the startup time of Java.
const SMALLEST: Cast = Cast {
    proposers: 1,
    acceptors: 1,
    ..MODEL
};
/// The deck's search that is measured with reductions.
const REDUCED_MODEL: Cast = Cast {
    clients: 2,
    crashes: true,
    ..MODEL
};

/// The result of one timed search.
#[derive(Clone, Copy)]
struct Measurement {
    states: u64,
    transitions: u64,
    seconds: f64,
}

impl Measurement {
    fn transitions_per_second(self) -> f64 {
        self.transitions as f64 / self.seconds
    }
}

fn main() {
    assert_eq!(
        env!("SYNOD_OPT_LEVEL"),
        "3",
        "stateright is compiled as a part of this benchmark, so the comparison would be unfair"
    );

    let program = parse_paxos();
    let cores = std::thread::available_parallelism().map_or(1, |cores| cores.get());
    compare_with_other_checkers(&program, cores);
    println!();
    print_reduced_search(&program, cores);
}

fn compare_with_other_checkers(program: &Program, cores: usize) {
    println!(
        "Paxos: {}, every order, nothing reduced",
        describe_cast(MODEL)
    );
    println!();
    println!(
        "{:<12} {:>7} {:>10} {:>12} {:>9} {:>11} {:>14} {:>12}",
        "", "cores", "states", "transitions", "seconds", "states/s", "transitions/s", "of synod's"
    );
    let jar = find_tlc_jar();
    let tlc = TlcModel::export(program, MODEL);
    for threads in thread_counts(cores) {
        let ours = to_measurement(&time_our_search(program, MODEL, threads, false));
        print_row("synod", threads, ours, "1");
        let theirs = time_stateright(MODEL, threads);
        assert_eq!(ours.states, theirs.states, "stateright sees other states");
        print_row(
            "stateright",
            threads,
            theirs,
            &format_speed_ratio(theirs, ours),
        );
        if let Ok(jar) = &jar {
            let theirs = tlc.run(jar, threads);
            assert_eq!(ours.states, theirs.states, "TLC sees other states");
            print_row("TLC", threads, theirs, &format_speed_ratio(theirs, ours));
        }
    }
    println!();
    match jar {
        Ok(jar) => {
            let start = TlcModel::export(program, SMALLEST).run(&jar, 1);
            println!(
                "TLC's seconds include the start of Java: for a model of {} states it takes {:.2} s.",
                start.states, start.seconds
            );
        }
        Err(missing) => println!("TLC is left out: {missing}; `tests/run full` installs it."),
    }
}

fn print_reduced_search(program: &Program, cores: usize) {
    println!(
        "Paxos: {}, reduced as `synod verify` does",
        describe_cast(REDUCED_MODEL)
    );
    println!();
    let runs = thread_counts(cores).map(|threads| {
        (
            threads,
            time_our_search(program, REDUCED_MODEL, threads, true),
        )
    });
    let all: Vec<(usize, (Finding, f64))> = runs.collect();
    let first = to_measurement(&all[0].1).transitions_per_second();
    println!(
        "{:<12} {:>7} {:>10} {:>12} {:>9} {:>11} {:>14} {:>12}",
        "", "cores", "states", "transitions", "seconds", "states/s", "transitions/s", "of one core"
    );
    for (threads, measured) in &all {
        let done = to_measurement(measured);
        let times = done.transitions_per_second() / first;
        print_row("synod", *threads, done, &format!("{times:.2}"));
    }
    println!();
    let report = &all[0].1.0;
    let (all, own, states) = (report.bytes, report.state_bytes, report.states as f64);
    println!(
        "memory: {:.1} bytes a state, of which the state itself needs {:.1} and all else {:.1}",
        all as f64 / states,
        own as f64 / states,
        (all - own) as f64 / states
    );
}

/// Returns 1, and the number of cores if there are several.
fn thread_counts(cores: usize) -> impl Iterator<Item = usize> {
    [1, cores].into_iter().take(if cores > 1 { 2 } else { 1 })
}

/// Formats another checker's transitions per second as a fraction of ours.
fn format_speed_ratio(theirs: Measurement, ours: Measurement) -> String {
    format!(
        "1/{:.1}",
        ours.transitions_per_second() / theirs.transitions_per_second()
    )
}

fn print_row(name: &str, threads: usize, measurement: Measurement, ratio: &str) {
    println!(
        "{name:<12} {threads:>7} {:>10} {:>12} {:>9.2} {:>11.0} {:>14.0} {ratio:>12}",
        measurement.states,
        measurement.transitions,
        measurement.seconds,
        measurement.states as f64 / measurement.seconds,
        measurement.transitions_per_second(),
    );
}

fn describe_cast(cast: Cast) -> String {
    let Cast {
        clients,
        proposers,
        acceptors,
        learners,
        tries,
        crashes,
        ..
    } = cast;
    let count = |count: usize, role: &str| format!("{count} {role}{}", &"s"[..(count != 1).into()]);
    format!(
        "{}, {}, {}, {}, tries {tries}{}",
        count(clients, "client"),
        count(proposers, "proposer"),
        count(acceptors, "acceptor"),
        count(learners, "learner"),
        if crashes { ", crashes" } else { "" }
    )
}

fn parse_paxos() -> Program {
    let mut found = Diagnostics::new();
    let text = include_bytes!("../../content/protocols/paxos.protocol");
    let source = Source::from_bytes("paxos.protocol", text, &mut found);
    protocol::compile(&source).expect("the protocol is right")
}

fn role_sizes(cast: Cast) -> Vec<u8> {
    [cast.clients, cast.proposers, cast.acceptors, cast.learners]
        .map(|count| u8::try_from(count).expect("a small cast"))
        .to_vec()
}

/// Runs our search, and returns its report and its time in seconds.
fn time_our_search(program: &Program, cast: Cast, threads: usize, reduced: bool) -> (Finding, f64) {
    let cluster = Cluster::new(&role_sizes(cast), vec![cast.tries, 0]);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let spec = SearchSpec {
        rules,
        start: World::initial(rules).expect("it has first values"),
        drive: Drive::Step,
        faults: Faults {
            crashes: cast.crashes,
            restarts: cast.crashes,
            duplicates: false,
            losses: true,
            isolates: false,
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced,
    };
    let bounds = ResourceLimits {
        states_max: 100_000_000,
        bytes_max: 8 << 30,
        infinite_states_max: usize::MAX,
        threads,
    };
    let started = Instant::now();
    let report = breadth_first::search(&spec, bounds, &mut |_, _| ControlFlow::Continue(()));
    let seconds = started.elapsed().as_secs_f64();
    assert!(
        report.complete && report.counterexample.is_none(),
        "{cast:?}"
    );
    (report, seconds)
}

fn to_measurement((report, seconds): &(Finding, f64)) -> Measurement {
    Measurement {
        states: report.states,
        transitions: report.transitions,
        seconds: *seconds,
    }
}

/// Times both of stateright's searches, and returns the faster one. Only the breadth-first one
/// finds shortest runs as ours does, but both visit every state.
fn time_stateright(cast: Cast, threads: usize) -> Measurement {
    let checker = || {
        // No property has this name, so the checker never stops early.
        let never = HasDiscoveries::AllOf(["none"].into());
        cast.build_model()
            .checker()
            .finish_when(never)
            .threads(threads)
    };

    let breadth_first = time_checker(|| checker().spawn_bfs().join());
    let depth_first = time_checker(|| checker().spawn_dfs().join());
    assert_eq!(breadth_first.states, depth_first.states);
    std::cmp::min_by(breadth_first, depth_first, |a, b| {
        a.seconds.total_cmp(&b.seconds)
    })
}

fn time_checker<M: Model, C: Checker<M>>(search: impl FnOnce() -> C) -> Measurement {
    let started = Instant::now();
    let checker = search();
    Measurement {
        seconds: started.elapsed().as_secs_f64(),
        states: checker.unique_state_count() as u64,
        transitions: checker.state_count() as u64,
    }
}

/// A TLA+ module with its configuration, in a temporary folder.
struct TlcModel {
    folder: tempfile::TempDir,
}

impl TlcModel {
    fn export(program: &Program, cast: Cast) -> TlcModel {
        let search = Search {
            runs: Runs::Every,
            cast: role_sizes(cast),
            limits: vec![cast.tries, 0],
            crashes: cast.crashes,
            duplicates: false,
            losses: false,
            fair_losses: false,
            partitions: false,
            states: None,
            clicks: None,
            per_channel: None,
            span: program.source.span(0..0),
        };
        let program = Program {
            searches: vec![search],
            ..program.clone()
        };
        let folder = tempfile::TempDir::new().expect("a folder can be made");
        for (name, text) in tla::export_module("it", &program) {
            std::fs::write(folder.path().join(name), text).expect("it can be written");
        }
        TlcModel { folder }
    }

    /// Runs TLC and measures the wall time, including the startup of Java.
    fn run(&self, jar: &Path, workers: usize) -> Measurement {
        let mut command = Command::new("java");
        command
            .current_dir(self.folder.path())
            .arg("-XX:+UseParallelGC")
            .arg(format!("-Djava.io.tmpdir={}", self.folder.path().display()))
            .arg("-cp")
            .args([jar, Path::new("tlc2.TLC")])
            .args(["-workers", &workers.to_string(), "-deadlock"])
            .args(["-config", "it-1.cfg", "it.tla"])
            .stderr(Stdio::null());
        let started = Instant::now();
        let output = command.output().expect("Java was there a moment ago");
        let seconds = started.elapsed().as_secs_f64();
        let said = String::from_utf8_lossy(&output.stdout);
        let counts = said.lines().rev().find_map(|line| {
            let (generated, rest) = line.split_once(" states generated, ")?;
            let states = rest.strip_suffix(" distinct states found, 0 states left on queue.")?;
            Some((generated.parse().ok()?, states.parse().ok()?))
        });
        let (transitions, states) = counts.unwrap_or_else(|| panic!("{said}"));
        Measurement {
            states,
            transitions,
            seconds,
        }
    }
}

/// Returns the path of TLC's jar, or a message that says whether it or Java is missing.
fn find_tlc_jar() -> Result<PathBuf, String> {
    let jar = Path::new(env!("SYNOD_ROOT")).join("target/tools/tla2tools.jar");
    if !jar.is_file() {
        return Err(format!("{} is missing", jar.display()));
    }
    let version = Command::new("java")
        .arg("-version")
        .stderr(Stdio::null())
        .status();
    match version.is_ok_and(|status| status.success()) {
        true => Ok(jar),
        false => Err("`java` is missing".to_string()),
    }
}
