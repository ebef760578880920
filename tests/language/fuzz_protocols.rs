//! Fuzzes the protocol language with mutated protocols: the parser must terminate on any text, and
//! any protocol that parses must run without a panic.
//!
//! `SYNOD_NONSENSE=10000000 cargo test --release fuzz_protocols` tries that many texts. A normal
//! test run tries a few thousand, always the same ones.

use checker::breadth_first;
use checker::random_walk;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use diagnostic::{Diagnostics, Source};
use protocol::cluster::Cluster;
use protocol::program::Program;
use simulation::fault::Fault;
use simulation::rng::SeededRng;
use simulation::settle::Drive;
use simulation::timeline::{Click, ClickAction, RunConfig, Until, play_run};
use simulation::timing::Timing;
use simulation::world::{Rules, World};
use std::ops::ControlFlow;
use std::sync::Arc;
use support::suite::quick_or_full;

pub const BASE_PROTOCOLS: [&str; 4] = [
    include_str!("../kept/bank/content/protocols/single.protocol"),
    include_str!("../kept/bank/content/protocols/broadcast.protocol"),
    include_str!("../kept/bank/content/protocols/primary.protocol"),
    include_str!("../kept/bank/content/protocols/paxos.protocol"),
];
/// Tokens that mutations insert at random positions, separated by spaces.
const TOKENS: &str = "role on action when if else send say to from add append remove cut drop first last of limit \
    invariant goal judge never decreases changes outcome channels keep losses search every order orders all some in \
    count sum majority number max min implies others record entry for each reset agree alive self none {} [] = != < <= > >= + - * / ( ) , : . @ @adopt \
    \" \"x\" \"{self}\" \"{ 0 1 -1 7 2147483647 -2147483648 99999999999 durable queued outside by hand after \
    restart or and not acceptors proposer client request serial highest voted v s a p log queue \
    phase idle \t \n \n\n # é 🙂 \u{0} \r == <> -> && || ! ++ -- += := ; // ' elif while myPhase 500ms true";

#[test]
fn no_mutated_protocol_causes_a_panic_or_a_hang() {
    let cases = std::env::var("SYNOD_NONSENSE")
        .ok()
        .and_then(|cases| cases.parse().ok());
    let cases: u32 = cases.unwrap_or_else(|| quick_or_full(1_000, 4_000));
    let mut n_parsed = 0;
    for case in 0..cases {
        let mut rng = SeededRng::new([case, 0, 0, 77]);
        let text = random_protocol(&mut rng);
        let mut diagnostics = Diagnostics::new();
        let source = Source::from_bytes("p.protocol", text.as_bytes(), &mut diagnostics);
        if let Ok(program) = protocol::compile(&source) {
            play_and_search(&Arc::new(program), &mut rng);
            n_parsed += 1;
        }
    }
    // If the mutations broke almost every text, the simulation and the searches would go untested.
    assert!(
        n_parsed > cases / 50,
        "only {n_parsed} of {cases} can be run: too wild to be worth much"
    );
}

/// Returns a random mutation of one of the bank deck's protocols.
fn random_protocol(rng: &mut SeededRng) -> String {
    let text = BASE_PROTOCOLS[rng.next_below(BASE_PROTOCOLS.len() as u32) as usize];
    mutate_protocol(text, rng)
}

/// Swaps, removes, duplicates, re-indents or changes up to four random lines.
pub fn mutate_protocol(text: &str, rng: &mut SeededRng) -> String {
    let below = |rng: &mut SeededRng, bound: usize| rng.next_below(bound as u32) as usize;
    let mut lines: Vec<String> = text.lines().map(str::to_string).collect();
    for _ in 0..below(rng, 5) {
        let index = below(rng, lines.len());
        let other = below(rng, lines.len());
        match rng.next_below(7) {
            0 => lines.swap(index, other),
            1 => drop(lines.remove(index)),
            2 => lines.insert(other, lines[index].clone()),
            3 => lines[index].insert_str(0, "    "),
            4 => lines[index] = lines[index].trim_start().to_string(),
            _ => lines[index] = mutate_line(&lines[index], rng),
        }
        if lines.is_empty() {
            break;
        }
    }
    lines.join("\n")
}

fn mutate_line(line: &str, rng: &mut SeededRng) -> String {
    let tokens: Vec<&str> = TOKENS.split(' ').collect();
    let mut words: Vec<&str> = line.split_inclusive(' ').collect();
    let index = rng.next_below(words.len().max(1) as u32) as usize;
    let token = tokens[rng.next_below(tokens.len() as u32) as usize];
    match rng.next_below(3) {
        0 if index < words.len() => words[index] = token,
        1 if index < words.len() => drop(words.remove(index)),
        _ => words.insert(index, token),
    }
    words.concat()
}

/// Plays twelve random clicks, and for one program in twenty also runs two short searches.
fn play_and_search(program: &Program, rng: &mut SeededRng) {
    let cast: Vec<u8> = program
        .roles
        .iter()
        .map(|_| 1 + rng.next_below(2) as u8)
        .collect();
    let limits = program.limits.iter().map(|(_, number)| *number).collect();
    let cluster = Cluster::new(&cast, limits);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let Ok(start) = World::initial(rules) else {
        return;
    };
    let timing = Timing::from_seed(rng.next_below(9));
    let drive = if rng.next_below(2) == 0 {
        Drive::Step
    } else {
        Drive::Auto
    };
    let size = u32::from(cluster.actor_count());
    let clicks: Vec<Click> = (0..12)
        .map(|index| {
            let actor = protocol::value::ActorId(rng.next_below(size) as u8);
            let act = match rng.next_below(6) {
                0 => ClickAction::ActorFault(Fault::Kill, actor),
                1 => ClickAction::ActorFault(Fault::Restart, actor),
                _ => ClickAction::Act(actor),
            };
            Click {
                time_ms: index * 500,
                action: act,
            }
        })
        .collect();
    let (has_waits, told, is_varied) = (true, None, true);
    let stage = RunConfig {
        rules,
        drive,
        opening: &start,
        timing: &timing,
        has_timers: has_waits,
        story: told,
        randomizes_initial_values: is_varied,
    };
    let _ = play_run(stage, &clicks, Until::Rest);
    let spec = SearchSpec {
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
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    let bounds = ResourceLimits {
        states_max: 100,
        bytes_max: 1 << 24,
        infinite_states_max: usize::MAX,
        threads: 1,
    };
    if rng.next_below(20) == 0 {
        let _ = breadth_first::search(&spec, bounds, &mut |_, _| ControlFlow::Continue(()));
        let _ = random_walk::search(&spec, 1, 2, bounds, &mut |_, _| ControlFlow::Continue(()));
    }
}

/// Each `tick` sends two more, so the number of copies in flight has no bound.
#[test]
fn a_message_under_way_any_number_of_times_is_counted() {
    let text = "role client\n    sent = no or yes\n    action ask by hand\n        when sent = no\n        sent = yes\n        send tick() to self\n    on tick() from c\n        send tick() to self\n        send tick() to self\n";
    let mut diagnostics = Diagnostics::new();
    let source = Source::from_bytes("p.protocol", text.as_bytes(), &mut diagnostics);
    let program = protocol::compile(&source).expect("it can be read");
    let cluster = Cluster::new(&[1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let start = World::initial(rules).expect("it has first values");
    let spec = SearchSpec {
        rules,
        start,
        drive: Drive::Step,
        faults: Faults::default(),
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    let bounds = ResourceLimits {
        states_max: 900,
        bytes_max: 1 << 28,
        infinite_states_max: usize::MAX,
        threads: 1,
    };
    let report = breadth_first::search(&spec, bounds, &mut |_, _| ControlFlow::Continue(()));
    assert!(!report.complete && report.counterexample.is_none() && report.states > 900);
}
