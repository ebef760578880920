//! Protocols from papers and textbooks, written like the originals and about as long. Each passes
//! the searches in its last lines, and violates a claim if any of its labelled lines is left out.

use crate::checker::paxos::parse_protocol;
use checker::breadth_first;
use checker::finding::{Finding, Violation};
use checker::random_walk;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use checker::timed;
use diagnostic::{Diagnostics, report};
use generator::site::content::Content;
use protocol::ablation::{retain_claims, without_labelled_lines};
use protocol::ast::Runs;
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, Program};
use scene::play::Play;
use simulation::moves::{self, Move};
use simulation::settle::Drive;
use simulation::world::{Rules, World};
use std::collections::BTreeSet;
use std::ops::ControlFlow;
use support::deck::{HEADER, make_inputs, try_build};

/// The name, the source and the maximum number of lines (without comments) of each protocol.
const PROTOCOLS: [(&str, &str, usize); 7] = [
    ("raft", include_str!("../protocols/raft.protocol"), 110),
    ("log", include_str!("../protocols/log.protocol"), 120),
    ("commit", include_str!("../protocols/commit.protocol"), 60),
    ("lease", include_str!("../protocols/lease.protocol"), 60),
    ("chain", include_str!("../protocols/chain.protocol"), 70),
    (
        "snapshot",
        include_str!("../protocols/snapshot.protocol"),
        60,
    ),
    ("ring", include_str!("../protocols/ring.protocol"), 35),
];

const BOUNDS: ResourceLimits = ResourceLimits {
    states_max: 5_000_000,
    bytes_max: 2 << 30,
    infinite_states_max: usize::MAX,
    threads: 2,
};

pub fn protocol_source(name: &str) -> &'static str {
    PROTOCOLS
        .iter()
        .find(|(other, ..)| *other == name)
        .expect("it is one of them")
        .1
}

#[test]
#[ignore = "slow: tests/run full"]
fn protocols_of_textbooks_are_short_and_hold() {
    for (name, text, lines_max) in PROTOCOLS {
        let is_code = |line: &&str| {
            let line = line.trim();
            !line.is_empty() && !line.starts_with('#') && !line.starts_with("search ")
        };
        let lines = text.lines().filter(is_code).count();
        assert!(lines <= lines_max, "{name} has {lines} lines");
        let mut deck = make_inputs(format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n").as_bytes(), "");
        deck.content.files.insert(
            format!("protocols/{name}.protocol"),
            text.as_bytes().to_vec(),
        );
        let (site, messages) = try_build(&deck);
        assert!(site.is_some(), "{name}: {messages}");
    }
}

/// A protocol, a search, and pairs of a label and the claim that is violated without its lines.
type Ablation = (
    &'static str,
    &'static str,
    &'static [(&'static str, &'static str)],
);

/// Only `own-term` of Raft is missing here, because it needs the whole scenario of figure 8.
const ABLATIONS: &[Ablation] = &[
    (
        "raft",
        "2000 orders of 1 client, 3 servers, terms 2, entries 1, crashes, duplicates",
        &[
            ("keep-term", "never decreases server.term"),
            ("keep-vote", "election_safety"),
            ("up-to-date", "leader_completeness"),
            ("same-term", "election_safety"),
            ("majority", "election_safety"),
        ],
    ),
    (
        "raft",
        "20000 orders of 1 client, 3 servers, terms 2, entries 1, crashes",
        &[("keep-log", "leader_completeness")],
    ),
    (
        "raft",
        "2000 orders of 1 client, 3 servers, terms 2, entries 2",
        &[("consistency", "log_matching")],
    ),
    (
        "log",
        "2000 orders of 1 client, 3 servers, rounds 2, entries 2, crashes, duplicates",
        &[
            ("keep-promise", "promises_are_kept"),
            ("keep-votes", "learned_is_chosen"),
            ("fence", "promises_are_kept"),
            ("same-ballot", "promises_are_kept"),
            ("adopt", "one_value"),
            ("quorum", "one_value"),
            ("obey", "never decreases server.promised"),
            ("raise", "votes_are_promised"),
        ],
    ),
    // In a cluster of three, one vote in addition to the leader's own is a majority, so this takes
    // four servers.
    (
        "log",
        "2000 orders of 1 client, 4 servers, rounds 1, entries 1, duplicates",
        &[("majority", "learned_is_chosen")],
    ),
    (
        "log",
        "30000 orders of 1 client, 5 servers, rounds 2, entries 1, crashes",
        &[("same-election", "counted_have_voted")],
    ),
    (
        "commit",
        "every order of 1 coordinator, 2 participants, crashes, duplicates",
        &[
            ("keep-decision", "ac1"),
            ("unanimous", "ac3"),
            ("keep-vote", "ac3"),
        ],
    ),
    (
        "lease",
        "1000 runs of 2 clients, 1 lock, crashes",
        &[
            ("margin", "one_holder"),
            ("keep-holder", "one_holder"),
            ("free", "one_holder"),
        ],
    ),
    (
        "chain",
        "every order of 2 clients, 3 nodes, queries 1, crashes, duplicates",
        &[
            ("keep-log", "update_propagation"),
            ("head", "update_propagation"),
            ("in-order", "update_propagation"),
            ("tail", "seen_is_stored"),
        ],
    ),
    (
        "snapshot",
        "every order of 2 processes, payments 1",
        &[("catch", "nothing_lost")],
    ),
    (
        "ring",
        "every order of 3 nodes",
        &[("yield", "others_have_lost")],
    ),
];

/// Returns a claim's name as written in a protocol: `agreement`,
/// `never decreases acceptor.promised`.
fn claim_name(claim: &Claim) -> String {
    let Claim { name, .. } = claim;
    claim.forbidden_change().map_or(name.clone(), |never| {
        format!("never {} {name}", never.keyword())
    })
}

/// Removes all claims except the goals and the named one.
fn keep_only_claim(program: &Program, claim: &str) -> Program {
    assert!(
        program.claims.iter().any(|it| claim_name(it) == claim),
        "nothing is called `{claim}`"
    );
    retain_claims(program, |_, it| {
        it.kind == ClaimKind::Goal || claim_name(it) == claim
    })
}

/// Removes all invariants except the named one.
fn keep_only_invariant(program: &Program, claim: &str) -> Program {
    retain_claims(program, |_, it| !it.is_invariant() || it.name == claim)
}

/// Runs the program's first search. Returns whether it violates a claim, and the report.
fn search_for_violation(program: &Program) -> (bool, Finding) {
    let search = &program.searches[0];
    let cluster = Cluster::new(&search.cast, search.limits.clone());
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let is_timed = matches!(search.runs, Runs::Timed(_));
    let spec = SearchSpec {
        rules,
        start: World::initial(rules).expect("it has first values"),
        drive: if is_timed { Drive::Auto } else { Drive::Step },
        faults: Faults {
            crashes: search.crashes,
            restarts: search.crashes,
            duplicates: search.duplicates,
            losses: search.losses || program.why_duplicates_are_impossible().is_none(),
            isolates: false,
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    let progress = &mut |_, _| ControlFlow::Continue(());
    let report = match search.runs {
        Runs::Every => breadth_first::search(&spec, BOUNDS, progress),
        Runs::Orders(number) => random_walk::search(&spec, 1, number, BOUNDS, progress),
        Runs::Timed(runs) => timed::search(&spec, 1, runs, BOUNDS, progress),
    };
    let violation = report.counterexample.as_ref().map(|it| &it.violation);
    (matches!(violation, Some(Violation::Claim(_))), report)
}

#[test]
#[ignore = "slow: tests/run full"]
fn every_labelled_line_of_a_textbook_is_needed() {
    let mut labels: BTreeSet<(&str, String)> = BTreeSet::new();
    for (name, text, _) in PROTOCOLS {
        labels.extend(
            parse_protocol(text)
                .labels
                .into_iter()
                .map(|label| (name, label)),
        );
    }
    for (name, search, lines) in ABLATIONS {
        let own = protocol_source(name)
            .lines()
            .filter(|line| !line.starts_with("search "));
        let program = parse_protocol(&format!(
            "{}\nsearch {search}\n",
            own.collect::<Vec<_>>().join("\n")
        ));
        for (label, claim) in *lines {
            let nth = program
                .find_label(label)
                .unwrap_or_else(|| panic!("{name} has no @{label}"));
            let broken = keep_only_claim(&without_labelled_lines(&program, &[nth]), claim);
            let (is_broken, report) = search_for_violation(&broken);
            assert!(
                is_broken,
                "{name} without @{label}: {claim} holds in {}",
                report.states
            );
            println!(
                "{name} without @{label}: {claim} breaks after {}",
                report.states
            );
            labels.remove(&(*name, (*label).to_string()));
        }
    }
    let own_term = BTreeSet::from([("raft", "own-term".to_string())]);
    assert_eq!(labels, own_term, "no search of what breaks without these");
}

/// Figure 8 of the Raft paper, from (b) on, with three servers: the figure's S1 is server 1, its S5
/// is server 2, and server 3 stands for the servers whose votes both need. Server 1 has led in term
/// 1, stored an entry and crashed. Server 2 leads in term 2 and has stored a different entry.
const FIGURE_8: &str = "[scene.a]\nslides = [0]\nprotocol = \"raft\"\n\
    cast = { client = 1, server = 3 }\nlimits = { terms = 4, entries = 2 }\n\
    faults = [\"restart\", \"duplicate\"]\nbudget = { states = STATES, orders = 1 }\n\
    start = [\"server 1: timeout\", \"server 1: lead\", \"client 1\", \"kill server 1\", \
             \"server 2: timeout\", \"server 2: lead\", \"client 1\"CRASH]\n";
/// On the way to (c), server 2 crashes too.
const CRASH: &str = ", \"kill server 2\"";

/// Reads a deck with the scene of figure 8, searched up to `states_max` states. Returns its content
/// and the diagnostics.
fn read_figure_8_deck(extra_click: &str, extra_keys: &str, states_max: u32) -> (Content, String) {
    let scene = FIGURE_8
        .replace("CRASH", extra_click)
        .replace("STATES", &states_max.to_string());
    let slides = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let mut deck = make_inputs(slides.as_bytes(), &format!("{scene}{extra_keys}"));
    let raft = protocol_source("raft")
        .lines()
        .filter(|line| !line.starts_with("search "));
    let raft = raft
        .map(|line| format!("{line}\n"))
        .collect::<String>()
        .into_bytes();
    deck.content
        .files
        .insert("protocols/raft.protocol".to_string(), raft);
    let mut diagnostics = Diagnostics::new();
    let content =
        generator::site::load_content(&deck, &mut |_| ControlFlow::Continue(()), &mut diagnostics);
    (
        content,
        anstream::adapter::strip_str(&report::render(&diagnostics)).to_string(),
    )
}

/// Searches every order from the opening of the scene.
fn search_from_opening(play: &Play, program: &Program) -> Finding {
    let spec = SearchSpec {
        rules: Rules {
            program,
            cluster: play.cluster(),
        },
        start: play.search_start_world(),
        drive: Drive::Step,
        faults: Faults {
            restarts: true,
            duplicates: true,
            ..Faults::default()
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    breadth_first::search(&spec, BOUNDS, &mut |_, _| ControlFlow::Continue(()))
}

/// Replays moves from the opening of the scene, and returns what the protocol says about them.
fn narrate_moves(play: &Play, moves: &[Move]) -> Vec<String> {
    let mut world = play.search_start_world();
    let steps = moves::replay_moves(play.rules(), &mut world.clone(), moves, Drive::Step);
    let steps = steps.expect("a run that was found can be played");
    let happened = steps
        .into_iter()
        .filter_map(|step| world.apply(play.rules(), step).ok()?);
    happened
        .map(|it| it.sentence)
        .filter(|it| !it.is_empty())
        .collect()
}

fn contains_sentence(sentences: &[String], sentence: &str) -> bool {
    sentences.iter().any(|it| it == sentence)
}

/// (c) and (d): server 1 restarts, leads in term 3, replicates its old entry to a majority, and
/// commits it because it only counts replicas. Server 2 then leads in term 4 without that entry,
/// whichever of the two others votes for it.
const FIGURE_8_SENTENCES: [&str; 4] = [
    "✓ server 1 leads in term 3.",
    "server 3 stores 1 entries of server 1.",
    "✓ server 1 commits entry 1 and carries out request 1.",
    "✓ server 2 leads in term 4.",
];

#[test]
#[ignore = "slow: tests/run full"]
fn without_the_own_term_line_a_scene_finds_figure_8() {
    let more = "without = [\"own-term\"]\nfind = \"leader_completeness\"\n";
    let (content, messages) = read_figure_8_deck(CRASH, more, 1_000_000);
    assert_eq!(messages, "");
    let play = content.scenes[0].play().expect("it plays");
    let said = play
        .story()
        .events()
        .iter()
        .map(|it| it.outcome.sentence.clone());
    let said: Vec<String> = said.filter(|it| !it.is_empty()).collect();
    assert!(
        FIGURE_8_SENTENCES
            .iter()
            .all(|words| contains_sentence(&said, words)),
        "{said:#?}"
    );
    assert_eq!(
        said.last().map(String::as_str),
        FIGURE_8_SENTENCES.last().copied(),
        "it ends there"
    );
    let verdict = play.story().verdict.as_ref().expect("something breaks");
    assert!(
        verdict
            .text
            .starts_with("✕ “Leader completeness” does not hold"),
        "{}",
        verdict.text
    );
}

/// The search is breadth-first, so no run is shorter.
#[test]
#[ignore = "slow: tests/run full"]
fn without_the_own_term_line_figure_8_is_the_shortest_run() {
    for (crash, steps) in [("", 18), (CRASH, 19)] {
        let (content, messages) = read_figure_8_deck(crash, "without = [\"own-term\"]\n", 1);
        assert_eq!(messages, "");
        let play = content.scenes[0].play().expect("it plays");
        let moves = search_from_opening(play, play.program())
            .counterexample
            .expect("it breaks")
            .moves;
        assert_eq!(moves.len(), steps, "{moves:#?}");
        let said = narrate_moves(play, &moves);
        assert!(
            FIGURE_8_SENTENCES
                .iter()
                .all(|words| contains_sentence(&said, words)),
            "{said:#?}"
        );
        if crash.is_empty() {
            continue;
        }
        // Continuing from there, the entry of server 2 replaces the committed one and is committed.
        let program = keep_only_invariant(play.program(), "state_machine_safety");
        let moves = search_from_opening(play, &program)
            .counterexample
            .expect("it breaks")
            .moves;
        let said = narrate_moves(play, &moves);
        let stores = [
            FIGURE_8_SENTENCES[1],
            FIGURE_8_SENTENCES[3],
            "server 3 stores 1 entries of server 2.",
        ];
        let mut rest = said.iter();
        assert!(
            stores.iter().all(|words| rest.any(|other| other == words)),
            "{said:#?}"
        );
        let commits = [
            FIGURE_8_SENTENCES[2],
            "✓ server 2 commits entry 1 and carries out request 2.",
        ];
        assert!(
            commits.iter().all(|words| contains_sentence(&said, words)),
            "{said:#?}"
        );
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn with_the_own_term_line_nothing_breaks_behind_figure_8() {
    for crash in ["", CRASH] {
        let (content, messages) = read_figure_8_deck(crash, "", 1);
        assert_eq!(messages, "");
        let play = content.scenes[0].play().expect("it plays");
        let report = search_from_opening(play, play.program());
        assert!(
            report.complete && report.counterexample.is_none(),
            "{report:?}"
        );
        println!("{} states, to depth {}", report.states, report.depth);
    }
}
