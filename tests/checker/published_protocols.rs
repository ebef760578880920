//! Tests protocols from the literature: small decks in `tests/published/`, and single files in
//! `tests/protocols/`. Our verdicts must match the publications: each protocol passes its searches,
//! and violates a claim without any of the rules that its authors require.

use crate::checker::paxos::parse_protocol;
use crate::course::lessons::read_clean_content;
use diagnostic::{Diagnostics, report};
use protocol::ablation::without_labelled_lines;
use protocol::program::Program;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::path::Path;
use std::sync::Arc;
use support::deck::make_inputs;
use support::files::read_files_recursively;
use support::suite::sample;
use synod::site::Inputs;
use verify::cache::ResultCache;
use verify::{SearchMode, verify};

/// The name of each deck, and the maximum number of lines of its protocol.
const DECKS: [(&str, usize); 22] = [
    ("abd-register", 60),
    ("alternating-bit", 40),
    ("anonymous", 40),
    ("atomic-commit", 70),
    ("basket", 30),
    ("ben-or", 50),
    ("bracha", 45),
    ("broadcast", 35),
    ("chain", 45),
    ("chandy-misra-haas", 40),
    ("chang-roberts", 25),
    ("counter", 25),
    ("dijkstra-scholten", 45),
    ("echo", 40),
    ("ewd426", 20),
    ("flexible-paxos", 50),
    ("handshake", 40),
    ("memcache", 65),
    ("naimi-trehel", 45),
    ("pbft", 45),
    ("raft-members", 60),
    ("suzuki-kasami", 45),
];

/// The name, the source and the maximum number of lines of each protocol without a deck.
const PROTOCOLS: [(&str, &str, usize); 11] = [
    ("bakery", include_str!("../protocols/bakery.protocol"), 50),
    ("bully", include_str!("../protocols/bully.protocol"), 45),
    (
        "dijkstra",
        include_str!("../protocols/dijkstra.protocol"),
        20,
    ),
    (
        "exclusion",
        include_str!("../protocols/exclusion.protocol"),
        45,
    ),
    (
        "generals",
        include_str!("../protocols/generals.protocol"),
        45,
    ),
    (
        "peterson",
        include_str!("../protocols/peterson.protocol"),
        45,
    ),
    (
        "philosophers",
        include_str!("../protocols/philosophers.protocol"),
        50,
    ),
    ("safra", include_str!("../protocols/safra.protocol"), 50),
    (
        "three-phase",
        include_str!("../protocols/three-phase.protocol"),
        70,
    ),
    ("token", include_str!("../protocols/token.protocol"), 30),
    (
        "viewstamped",
        include_str!("../protocols/viewstamped.protocol"),
        90,
    ),
];

/// Each labelled line as (protocol, label, search, claim): without the line, the search finds a
/// violation of the claim.
const ABLATIONS: [(&str, &str, &str, &str); 19] = [
    (
        "bakery",
        "choosing",
        "every order of 2 processes",
        "exclusion",
    ),
    (
        "bakery",
        "ticket",
        "every order of 2 processes",
        "exclusion",
    ),
    ("bully", "no-answer", "every order of 2 processes", "e1"),
    (
        "bully",
        "late",
        "every order of 2 processes, crashes, duplicates",
        "nobody_follows_the_dead",
    ),
    ("exclusion", "all", "every order of 2 nodes", "exclusion"),
    (
        "exclusion",
        "highest",
        "every order of 2 nodes",
        "exclusion",
    ),
    ("generals", "all", "every order of 4 generals", "ic"),
    ("peterson", "order", "every order of 4 nodes", "highest"),
    (
        "philosophers",
        "clean",
        "every order of 3 philosophers",
        "nobody_starves",
    ),
    (
        "philosophers",
        "give-back",
        "every order of 3 philosophers",
        "nobody_starves",
    ),
    (
        "safra",
        "dirty",
        "every order of 2 nodes, messages 1",
        "safe",
    ),
    (
        "safra",
        "again",
        "every order of 2 nodes, messages 1",
        "detected",
    ),
    (
        "three-phase",
        "no-partition",
        "every order of 2 sites",
        "consistent",
    ),
    (
        "three-phase",
        "leader",
        "every order of 3 sites, crashes",
        "consistent",
    ),
    ("token", "pass", "every order of 2 nodes", "a_turn"),
    (
        "viewstamped",
        "in-order",
        "every order of 1 client, 3 replicas, views 0",
        "same_order",
    ),
    (
        "viewstamped",
        "quorum",
        "1000 orders of 1 client, 3 replicas",
        "same_order",
    ),
    (
        "viewstamped",
        "view-quorum",
        "1000 orders of 1 client, 3 replicas",
        "same_order",
    ),
    (
        "viewstamped",
        "last-normal",
        "20000 orders of 1 client, 3 replicas",
        "same_order",
    ),
];

/// Counts the lines that are neither blank nor comments.
fn count_code_lines(text: &str) -> usize {
    text.lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .count()
}

fn protocol_source(name: &str) -> &'static str {
    PROTOCOLS
        .iter()
        .find(|(other, ..)| *other == name)
        .expect("it is one of them")
        .1
}

fn read_published_deck(name: &str) -> Inputs {
    let folder = Path::new(env!("SYNOD_ROOT"))
        .join("tests/published")
        .join(name);
    let mut deck = make_inputs(b"", "");
    deck.content.files.clear();
    read_files_recursively(&folder, "", &mut deck.content.files);
    deck
}

/// The build searches each protocol and each scene. It would report a scene that does not find its
/// run, and a protocol that violates one of its claims.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn published_decks_are_short_and_show_why_each_rule_is_needed() {
    for (name, lines_max) in sample(4, DECKS) {
        let deck = read_published_deck(name);
        let (mut labels, mut shown) = (BTreeSet::new(), BTreeSet::new());
        for (file, text) in &deck.content.files {
            if file.ends_with(".protocol") {
                let text = std::str::from_utf8(text).expect("it is text");
                assert!(text.starts_with("# "), "{name} names its publication");
                assert!(
                    count_code_lines(text) <= lines_max,
                    "{name} has {} lines",
                    count_code_lines(text)
                );
                labels.extend(parse_protocol(text).labels);
            }
        }
        for scene in read_clean_content(name, &deck).scenes {
            let play = scene.play().expect("every scene is played");
            if !play.switches().removed().is_empty() {
                let verdict = play.story().verdict.as_ref();
                let is_broken = verdict.is_some_and(|verdict| !verdict.is_goal);
                assert!(
                    is_broken,
                    "{name}: nothing breaks without {:?}",
                    play.switches().removed()
                );
            }
            shown.extend(
                play.switches()
                    .removed()
                    .iter()
                    .chain(play.switches().added())
                    .cloned(),
            );
        }
        assert_eq!(shown, labels, "{name} has a scene for each labelled line");
    }
}

/// Runs the searches of a protocol, and returns the diagnostics as plain text.
fn verify_and_report(program: Program) -> String {
    let protocols = BTreeMap::from([("it".to_string(), Some(Arc::new(program)))]);
    let mut diagnostics = Diagnostics::new();
    verify(
        &protocols,
        &[],
        &mut ResultCache::default(),
        SearchMode::Run.into(),
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );
    anstream::adapter::strip_str(&report::render(&diagnostics)).to_string()
}

/// Parses a protocol without its goals, and with `search` in place of its own searches.
fn parse_with_search(text: &str, search: &str) -> Program {
    let claims = text
        .split("\n\n")
        .filter(|part| !part.starts_with("search "));
    let claims = claims.collect::<Vec<_>>().join("\n\n");
    let (before, _) = claims.split_once("\ngoal ").expect("its goals come last");
    parse_protocol(&format!("{before}\nsearch {search}\n"))
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn published_protocols_are_short_and_hold() {
    for (name, text, lines_max) in PROTOCOLS {
        assert!(
            count_code_lines(text) <= lines_max,
            "{name} has {} lines",
            count_code_lines(text)
        );
        assert_eq!(verify_and_report(parse_protocol(text)), "", "{name}");
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn every_labelled_line_of_a_published_protocol_is_needed() {
    let labels = PROTOCOLS.iter().flat_map(|(name, text, _)| {
        parse_protocol(text)
            .labels
            .into_iter()
            .map(|label| ((*name).to_string(), label))
    });
    let mut labels: BTreeSet<(String, String)> = labels.collect();
    for (name, label, search, claim) in ABLATIONS {
        let program = parse_with_search(protocol_source(name), search);
        let label_id = program
            .find_label(label)
            .unwrap_or_else(|| panic!("{name} has no @{label}"));
        let found = verify_and_report(without_labelled_lines(&program, &[label_id]));
        let expected = format!("error: `{claim}` ");
        assert!(
            found.contains(&expected),
            "{name} without @{label}: {found}"
        );
        labels.remove(&(name.to_string(), label.to_string()));
    }
    assert!(
        labels.is_empty(),
        "no search of what breaks without {labels:?}"
    );
}

/// Without fairness, nothing has to happen: actors that only act by hand may never act, and
/// messages may get lost.
#[test]
fn nobody_gets_a_turn_if_actors_need_not_act_or_messages_need_not_arrive() {
    for (name, search, claim) in [
        (
            "philosophers",
            "every order of 3 philosophers",
            "nobody_starves",
        ),
        ("safra", "every order of 2 nodes, messages 1", "detected"),
        ("token", "every order of 2 nodes", "a_turn"),
    ] {
        let by_hand =
            protocol_source(name)
                .lines()
                .map(|line| match line.starts_with("    action ") {
                    true => format!("{} by hand\n", line.trim_end_matches(" by hand")),
                    false => format!("{line}\n"),
                });
        let lossy = format!("{search}, losses");
        for (text, search) in [
            (by_hand.collect(), search),
            (protocol_source(name).to_string(), &lossy),
        ] {
            let found = verify_and_report(parse_with_search(&text, search));
            assert!(
                found.contains(&format!("error: `{claim}` may never happen")),
                "{found}"
            );
        }
    }
}

/// See section 2 of Lamport, Shostak and Pease, "The Byzantine Generals Problem".
#[test]
fn three_generals_cannot_agree_if_one_is_a_traitor() {
    let found = verify_and_report(parse_with_search(
        protocol_source("generals"),
        "every order of 3 generals",
    ));
    assert!(found.contains("`ic` does not hold"), "{found}");
}

/// As Coulouris and others say in their book: a process that comes back can become coordinator
/// while another one, which has noticed the crash, does so as well.
#[test]
fn the_bully_election_breaks_if_crashed_processes_come_back() {
    let rule = "    on restart\n        coordinator = none\n\ninvariant e1";
    let text = protocol_source("bully").replacen("\ninvariant e1", rule, 1);
    let found = verify_and_report(parse_with_search(
        &text,
        "every order of 2 processes, crashes",
    ));
    assert!(found.contains("`e1` does not hold"), "{found}");
}
