//! Fuzzes the protocol language with mutated protocols: the parser must terminate on any text, and
//! any protocol that parses must run without a panic.
//!
//! `SYNOD_NONSENSE=10000000 cargo test --release fuzz_protocols` tries that many texts. A normal
//! test run tries a few thousand, always the same ones.

use crate::suite::sized;
use std::ops::ControlFlow;
use std::sync::Arc;
use synod::checker::question::{Bounds, Faults, Question, Within};
use synod::checker::{breadth, random};
use synod::diagnostic::{Diagnostics, Source};
use synod::protocol;
use synod::protocol::cluster::Cluster;
use synod::protocol::program::Program;
use synod::simulation::chance::Stream;
use synod::simulation::fault::Fault;
use synod::simulation::settle::Drive;
use synod::simulation::timeline::{Act, Click, Stage, Until, play};
use synod::simulation::timing::Timing;
use synod::simulation::world::{Rules, World};

pub const TEXTS: [&str; 4] = [
    include_str!("../content/protocols/single.protocol"),
    include_str!("../content/protocols/broadcast.protocol"),
    include_str!("../content/protocols/primary.protocol"),
    include_str!("../content/protocols/paxos.protocol"),
];
/// Tokens that mutations insert at random positions, separated by spaces.
const PIECES: &str = "role on action when if else send say to from add append remove cut drop first last of limit \
    invariant goal judge never decreases changes outcome channels keep losses search every order orders all some in \
    count sum majority number max min implies others record entry for each reset agree alive self none {} [] = != < <= > >= + - * / ( ) , : . @ @adopt \
    \" \"x\" \"{self}\" \"{ 0 1 -1 7 2147483647 -2147483648 99999999999 durable queued outside by hand after \
    restart or and not acceptors proposer client request serial highest voted v s a p log queue \
    phase idle \t \n \n\n # é 🙂 \u{0} \r == <> -> && || ! ++ -- += := ; // ' elif while myPhase 500ms true";

#[test]
fn no_text_panics_or_hangs_what_reads_and_runs_it() {
    let cases = std::env::var("SYNOD_NONSENSE")
        .ok()
        .and_then(|cases| cases.parse().ok());
    let cases: u32 = cases.unwrap_or_else(|| sized(1_000, 4_000));
    let mut n_parsed = 0;
    for case in 0..cases {
        let mut rng = Stream::new([case, 0, 0, 77]);
        let text = text(&mut rng);
        let mut diagnostics = Diagnostics::new();
        let source = Source::read("p.protocol", text.as_bytes(), &mut diagnostics);
        if let Ok(program) = protocol::read(&source) {
            run(&Arc::new(program), &mut rng);
            n_parsed += 1;
        }
    }
    // If the mutations broke almost every text, the simulation and the searches would go untested.
    assert!(
        n_parsed > cases / 50,
        "only {n_parsed} of {cases} can be run: too wild to be worth much"
    );
}

/// Returns a random mutation of one of the shipped protocols.
fn text(rng: &mut Stream) -> String {
    let text = TEXTS[rng.below(TEXTS.len() as u32) as usize];
    text_of(text, rng)
}

/// Swaps, removes, duplicates, re-indents or changes up to four random lines.
pub fn text_of(text: &str, rng: &mut Stream) -> String {
    let below = |rng: &mut Stream, bound: usize| rng.below(bound as u32) as usize;
    let mut lines: Vec<String> = text.lines().map(str::to_string).collect();
    for _ in 0..below(rng, 5) {
        let index = below(rng, lines.len());
        let other = below(rng, lines.len());
        match rng.below(7) {
            0 => lines.swap(index, other),
            1 => drop(lines.remove(index)),
            2 => lines.insert(other, lines[index].clone()),
            3 => lines[index].insert_str(0, "    "),
            4 => lines[index] = lines[index].trim_start().to_string(),
            _ => lines[index] = changed(&lines[index], rng),
        }
        if lines.is_empty() {
            break;
        }
    }
    lines.join("\n")
}

fn changed(line: &str, rng: &mut Stream) -> String {
    let tokens: Vec<&str> = PIECES.split(' ').collect();
    let mut words: Vec<&str> = line.split_inclusive(' ').collect();
    let index = rng.below(words.len().max(1) as u32) as usize;
    let token = tokens[rng.below(tokens.len() as u32) as usize];
    match rng.below(3) {
        0 if index < words.len() => words[index] = token,
        1 if index < words.len() => drop(words.remove(index)),
        _ => words.insert(index, token),
    }
    words.concat()
}

/// Plays twelve random clicks, and for one program in twenty also runs two short searches.
fn run(program: &Program, rng: &mut Stream) {
    let cast: Vec<u8> = program
        .roles
        .iter()
        .map(|_| 1 + rng.below(2) as u8)
        .collect();
    let limits = program.limits.iter().map(|(_, number)| *number).collect();
    let cluster = Cluster::new(&cast, limits);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let Ok(start) = World::first(rules) else {
        return;
    };
    let timing = Timing::drawn(rng.below(9));
    let drive = if rng.below(2) == 0 {
        Drive::Step
    } else {
        Drive::Auto
    };
    let size = u32::from(cluster.size());
    let clicks: Vec<Click> = (0..12)
        .map(|index| {
            let actor = synod::protocol::value::ActorId(rng.below(size) as u8);
            let act = match rng.below(6) {
                0 => Act::Actor(Fault::Kill, actor),
                1 => Act::Actor(Fault::Restart, actor),
                _ => Act::Act(actor),
            };
            Click {
                at: index * 500,
                act,
            }
        })
        .collect();
    let (has_waits, told, is_varied) = (true, None, true);
    let stage = Stage {
        rules,
        drive,
        opening: &start,
        timing: &timing,
        has_waits,
        told,
        is_varied,
    };
    let _ = play(stage, &clicks, Until::Rest);
    let spec = Question {
        rules,
        start: start.clone(),
        drive,
        faults: Faults {
            crashes: true,
            restarts: true,
            duplicates: false,
            losses: true,
            isolates: false,
        },
        within: Within::default(),
        possibles: false,
        reduced: true,
    };
    let bounds = Bounds {
        states: 100,
        bytes: 1 << 24,
        endless: usize::MAX,
        threads: 1,
    };
    if rng.below(20) == 0 {
        let _ = breadth::search(&spec, bounds, &mut |_, _| ControlFlow::Continue(()));
        let _ = random::search(&spec, 1, 2, bounds, &mut |_, _| ControlFlow::Continue(()));
    }
}

/// Regression test from a run of ten million texts: the checker failed to count a message with an
/// ever-growing number of copies in flight.
#[test]
fn a_message_under_way_any_number_of_times_is_counted() {
    let text = "role client\n    sent = no or yes\n    action ask by hand\n        when sent = no\n        sent = yes\n        send tick() to self\n    on tick() from c\n        send tick() to self\n        send tick() to self\n";
    let mut diagnostics = Diagnostics::new();
    let source = Source::read("p.protocol", text.as_bytes(), &mut diagnostics);
    let program = protocol::read(&source).expect("it can be read");
    let cluster = Cluster::new(&[1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let start = World::first(rules).expect("it has first values");
    let spec = Question {
        rules,
        start,
        drive: Drive::Step,
        faults: Faults::default(),
        within: Within::default(),
        possibles: false,
        reduced: true,
    };
    let bounds = Bounds {
        states: 900,
        bytes: 1 << 28,
        endless: usize::MAX,
        threads: 1,
    };
    let report = breadth::search(&spec, bounds, &mut |_, _| ControlFlow::Continue(()));
    assert!(!report.complete && report.broken.is_none() && report.states > 900);
}
