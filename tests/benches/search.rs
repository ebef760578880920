//! Measures how fast we search states, compared with stateright and TLC on the same protocol.
//!
//! `cargo bench --bench search` prints the states and transitions per second of all three for one
//! model, on one core and on all. stateright searches a hand-written version of Paxos, and TLC the
//! module that `synod export` writes. Reductions are off, so all three see the same states. After
//! that, it prints the speed and memory of our search with reductions, for one of the deck's
//! searches.

mod actors;

use actors::Cast;
use stateright::{Checker, HasDiscoveries, Model};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use synod::checker::breadth;
use synod::checker::finding::Finding;
use synod::checker::question::{Bounds, Faults, Question, Within};
use synod::diagnostic::{Diagnostics, Source};
use synod::protocol;
use synod::protocol::cluster::Cluster;
use synod::protocol::program::{Program, Search};
use synod::protocol::tree::Runs;
use synod::simulation::settle::Drive;
use synod::simulation::world::{Rules, World};
use synod::tla;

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
const LINE: Cast = Cast {
    clients: 2,
    crashes: true,
    ..MODEL
};

/// The result of one timed search.
#[derive(Clone, Copy)]
struct Measured {
    states: u64,
    transitions: u64,
    seconds: f64,
}

impl Measured {
    fn transitions_a_second(self) -> f64 {
        self.transitions as f64 / self.seconds
    }
}

fn main() {
    assert_eq!(
        env!("SYNOD_OPT_LEVEL"),
        "3",
        "stateright is compiled as a part of this benchmark, so the comparison would be unfair"
    );

    let program = paxos();
    let cores = std::thread::available_parallelism().map_or(1, |cores| cores.get());
    beside_others(&program, cores);
    println!();
    reduced(&program, cores);
}

fn beside_others(program: &Program, cores: usize) {
    println!("Paxos: {}, every order, nothing reduced", described(MODEL));
    println!();
    println!(
        "{:<12} {:>7} {:>10} {:>12} {:>9} {:>11} {:>14} {:>12}",
        "", "cores", "states", "transitions", "seconds", "states/s", "transitions/s", "of synod's"
    );
    let jar = tlc_jar();
    let tlc = Tlc::written(program, MODEL);
    for threads in both(cores) {
        let ours = ours(&measure(program, MODEL, threads, false));
        line("synod", threads, ours, "1");
        let theirs = stateright(MODEL, threads);
        assert_eq!(ours.states, theirs.states, "stateright sees other states");
        line("stateright", threads, theirs, &part(theirs, ours));
        if let Ok(jar) = &jar {
            let theirs = tlc.run(jar, threads);
            assert_eq!(ours.states, theirs.states, "TLC sees other states");
            line("TLC", threads, theirs, &part(theirs, ours));
        }
    }
    println!();
    match jar {
        Ok(jar) => {
            let start = Tlc::written(program, SMALLEST).run(&jar, 1);
            println!(
                "TLC's seconds include the start of Java: for a model of {} states it takes {:.2} s.",
                start.states, start.seconds
            );
        }
        Err(missing) => println!("TLC is left out: {missing}; `tests/run full` installs it."),
    }
}

fn reduced(program: &Program, cores: usize) {
    println!("Paxos: {}, reduced as `synod verify` does", described(LINE));
    println!();
    let runs = both(cores).map(|threads| (threads, measure(program, LINE, threads, true)));
    let all: Vec<(usize, (Finding, f64))> = runs.collect();
    let first = ours(&all[0].1).transitions_a_second();
    println!(
        "{:<12} {:>7} {:>10} {:>12} {:>9} {:>11} {:>14} {:>12}",
        "", "cores", "states", "transitions", "seconds", "states/s", "transitions/s", "of one core"
    );
    for (threads, measured) in &all {
        let done = ours(measured);
        let times = done.transitions_a_second() / first;
        line("synod", *threads, done, &format!("{times:.2}"));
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
fn both(cores: usize) -> impl Iterator<Item = usize> {
    [1, cores].into_iter().take(if cores > 1 { 2 } else { 1 })
}

/// Formats another checker's transitions per second as a fraction of ours.
fn part(theirs: Measured, ours: Measured) -> String {
    format!(
        "1/{:.1}",
        ours.transitions_a_second() / theirs.transitions_a_second()
    )
}

fn line(name: &str, threads: usize, measurement: Measured, ratio: &str) {
    println!(
        "{name:<12} {threads:>7} {:>10} {:>12} {:>9.2} {:>11.0} {:>14.0} {ratio:>12}",
        measurement.states,
        measurement.transitions,
        measurement.seconds,
        measurement.states as f64 / measurement.seconds,
        measurement.transitions_a_second(),
    );
}

fn described(cast: Cast) -> String {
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

fn paxos() -> Program {
    let mut found = Diagnostics::new();
    let text = include_bytes!("../../content/protocols/paxos.protocol");
    let source = Source::read("paxos.protocol", text, &mut found);
    protocol::read(&source).expect("the protocol is right")
}

fn sizes(cast: Cast) -> Vec<u8> {
    [cast.clients, cast.proposers, cast.acceptors, cast.learners]
        .map(|count| u8::try_from(count).expect("a small cast"))
        .to_vec()
}

/// Runs our search, and returns its report and its time in seconds.
fn measure(program: &Program, cast: Cast, threads: usize, reduced: bool) -> (Finding, f64) {
    let cluster = Cluster::new(&sizes(cast), vec![cast.tries]);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let spec = Question {
        rules,
        start: World::first(rules).expect("it has first values"),
        drive: Drive::Step,
        faults: Faults {
            crashes: cast.crashes,
            restarts: cast.crashes,
            duplicates: false,
            losses: true,
            isolates: false,
        },
        within: Within::default(),
        possibles: false,
        reduced,
    };
    let bounds = Bounds {
        states: 100_000_000,
        bytes: 8 << 30,
        endless: usize::MAX,
        threads,
    };
    let started = Instant::now();
    let report = breadth::search(&spec, bounds, &mut |_, _| ControlFlow::Continue(()));
    let seconds = started.elapsed().as_secs_f64();
    assert!(report.complete && report.broken.is_none(), "{cast:?}");
    (report, seconds)
}

fn ours((report, seconds): &(Finding, f64)) -> Measured {
    Measured {
        states: report.states,
        transitions: report.transitions,
        seconds: *seconds,
    }
}

/// Times both of stateright's searches, and returns the faster one. Only the breadth-first one
/// finds shortest runs as ours does, but both visit every state.
fn stateright(cast: Cast, threads: usize) -> Measured {
    let checker = || {
        // No property has this name, so the checker never stops early.
        let never = HasDiscoveries::AllOf(["none"].into());
        cast.model().checker().finish_when(never).threads(threads)
    };

    let breadth_first = timed(|| checker().spawn_bfs().join());
    let depth_first = timed(|| checker().spawn_dfs().join());
    assert_eq!(breadth_first.states, depth_first.states);
    std::cmp::min_by(breadth_first, depth_first, |a, b| {
        a.seconds.total_cmp(&b.seconds)
    })
}

fn timed<M: Model, C: Checker<M>>(search: impl FnOnce() -> C) -> Measured {
    let started = Instant::now();
    let checker = search();
    Measured {
        seconds: started.elapsed().as_secs_f64(),
        states: checker.unique_state_count() as u64,
        transitions: checker.state_count() as u64,
    }
}

/// A TLA+ module with its configuration, in a temporary folder.
struct Tlc {
    folder: tempfile::TempDir,
}

impl Tlc {
    fn written(program: &Program, cast: Cast) -> Tlc {
        let search = Search {
            runs: Runs::Every,
            cast: sizes(cast),
            limits: vec![cast.tries],
            crashes: cast.crashes,
            duplicates: false,
            losses: false,
            fair_losses: false,
            partitions: false,
            states: None,
            clicks: None,
            per_channel: None,
            place: program.source.place(0..0),
        };
        let program = Program {
            searches: vec![search],
            ..program.clone()
        };
        let folder = tempfile::TempDir::new().expect("a folder can be made");
        for (name, text) in tla::export("it", &program) {
            std::fs::write(folder.path().join(name), text).expect("it can be written");
        }
        Tlc { folder }
    }

    /// Runs TLC and measures the wall time, including the startup of Java.
    fn run(&self, jar: &Path, workers: usize) -> Measured {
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
        Measured {
            states,
            transitions,
            seconds,
        }
    }
}

/// Returns the path of TLC's jar, or a message that says whether it or Java is missing.
fn tlc_jar() -> Result<PathBuf, String> {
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
