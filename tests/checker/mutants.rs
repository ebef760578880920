//! Mutation tests: injects one bug at a time into Paxos, and checks that the protocol's own
//! searches find it, as they would in an author's build.

use crate::checker::paxos::parse_protocol;
use diagnostic::{Diagnostics, Severity};
use protocol::ablation::without_labelled_lines;
use protocol::program::Program;
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;
use std::time::Instant;
use support::suite::quick_or_full;
use verify::cache::ResultCache;
use verify::{SearchMode, verify};

/// The name of a mutant, and the text replacements that create it.
type Mutant = (&'static str, &'static [(&'static str, &'static str)]);

const MUTANTS: &[Mutant] = &[
    (
        "no adoption",
        &[(
            "highest_vote = voted_at\n            request = voted_for\n",
            "highest_vote = voted_at\n",
        )],
    ),
    (
        "adopt the lowest",
        &[(
            "if voted_at > highest_vote ",
            "if voted_at >= 0 and (highest_vote = -1 or voted_at < highest_vote) ",
        )],
    ),
    (
        "adopt any",
        &[("if voted_at > highest_vote ", "if voted_at >= 0 ")],
    ),
    (
        "one prepared acceptor is enough",
        &[(
            "when count(prepared) >= majority(acceptors)",
            "when count(prepared) >= 1",
        )],
    ),
    (
        "half is enough",
        &[
            (
                "when count(prepared) >= majority(acceptors)",
                "when count(prepared) * 2 >= count(acceptors)",
            ),
            (
                "when count(votes) >= majority(acceptors)",
                "when count(votes) * 2 >= count(acceptors)",
            ),
        ],
    ),
    (
        "majority of the living, as far as a proposer has heard",
        &[
            (
                "    highest_vote = -1 ",
                "    heard = {}\n    highest_vote = -1 ",
            ),
            (
                "        add acceptor to prepared\n",
                "        add acceptor to prepared\n        add acceptor to heard\n",
            ),
            (
                "when count(prepared) >= majority(acceptors)",
                "when count(prepared) >= majority(heard) and count(heard) > 0",
            ),
        ],
    ),
    (
        "acceptor ignores its highest serial",
        &[(
            "        when serial >= highest_serial ",
            "        when serial >= voted_at ",
        )],
    ),
    (
        "voting does not raise the highest serial",
        &[(
            "        highest_serial = serial                          @raise\n",
            "",
        )],
    ),
    (
        "equal serials",
        &[
            ("serial       = number(self) ", "serial   = 1 "),
            (
                "when serial > highest_serial ",
                "when serial >= highest_serial ",
            ),
            (
                "invariant own_serials\n    all p, q in proposers: p = q or p.serial != q.serial\n    \
                 say \"{p} and {q} both have serial {p.serial}.\"\n",
                "",
            ),
        ],
    ),
    (
        "serials step by the number of acceptors",
        &[
            (
                "serial = serial + count(proposers) * ",
                "serial = serial + count(acceptors) * ",
            ),
            (
                "((highest - serial) / count(proposers) + 1)",
                "((highest - serial) / count(acceptors) + 1)",
            ),
            (
                "        serial = serial + count(proposers)\n        phase",
                "        serial = serial + count(acceptors)\n        phase",
            ),
            (
                "            serial = serial + count(proposers)\n        say",
                "            serial = serial + count(acceptors)\n        say",
            ),
        ],
    ),
    (
        "the next serial is one step short",
        &[(
            "((highest - serial) / count(proposers) + 1)",
            "((highest - serial) / count(proposers))",
        )],
    ),
    (
        "whoever has waited long enough keeps the serial",
        &[(
            "        serial = serial + count(proposers)\n        phase = refused",
            "        phase = refused",
        )],
    ),
    (
        "votes counted across serials",
        &[(
            "        when voted_at = serial                           @same-serial\n",
            "",
        )],
    ),
    (
        "“prepared” counted across serials",
        &[(
            "        when phase = preparing\n        when asked = serial\n",
            "        when phase = preparing\n",
        )],
    ),
    (
        "acceptor forgets on restart",
        &[
            ("-1    durable  \"highest serial", "-1  \"highest serial"),
            ("  @keep-promise", ""),
            ("-1    durable  \"at serial", "-1  \"at serial"),
            ("  @keep-vote", ""),
            ("none  durable  \"voted for", "none  \"voted for"),
            ("  @keep-request", ""),
        ],
    ),
    (
        "a proposer uses a serial again after a restart",
        &[(
            "        if used = serial                                 @fresh\n            serial = serial + count(proposers)\n",
            "",
        )],
    ),
    (
        "a proposer forgets which serial it has used",
        &[(
            "    used         = -1            durable ",
            "    used         = -1 ",
        )],
    ),
    (
        "a proposer answers the client before an election",
        &[(
            "        say \"{self} stores {wanted}",
            "        send response(wanted) to client\n        say \"{self} stores {wanted}",
        )],
    ),
    (
        "a proposer announces before it has the votes",
        &[(
            "        send proposal(serial, request) to acceptors",
            "        send elected(request) to learners\n        send proposal(serial, request) to acceptors",
        )],
    ),
    (
        "nobody tries again",
        &[(
            "        when phase = refused and attempts < tries\n        phase = idle",
            "        when phase = refused and attempts < 0\n        phase = idle",
        )],
    ),
    (
        "nobody gives up waiting",
        &[(
            "    action give_up after 9000 to 11000\n        when phase = preparing or phase = voting",
            "    action give_up after 9000 to 11000\n        when phase = elected and attempts < 0",
        )],
    ),
    (
        "an acceptor votes only once",
        &[(
            "        when serial >= highest_serial ",
            "        when serial >= highest_serial and voted_at = -1 ",
        )],
    ),
];

/// Runs the protocol's own searches, and returns what `synod build` would report.
fn verify_protocol(program: Program) -> Diagnostics {
    let protocols = BTreeMap::from([("paxos".to_string(), Some(Arc::new(program)))]);
    let mut diagnostics = Diagnostics::new();
    verify(
        &protocols,
        &[],
        &mut ResultCache::default(),
        SearchMode::Run.into(),
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );
    diagnostics
}

/// Checks that a mutant causes exactly one error. Prints the error and the time taken, visible with
/// `--nocapture`.
fn assert_mutant_is_caught(name: &str, program: Program) {
    let started = Instant::now();
    let diagnostics = verify_protocol(program);
    let seconds = started.elapsed().as_secs_f64();
    assert_eq!(diagnostics.len(), 1, "{name}: {diagnostics:#?}");
    assert_eq!(
        diagnostics[0].severity,
        Severity::Error,
        "{name}: {diagnostics:#?}"
    );
    let help = diagnostics[0].help.as_deref().unwrap_or_default();
    let how = help.lines().next().unwrap_or_default();
    println!(
        "{seconds:>6.2} s  {name}: {}: {how}",
        diagnostics[0].message
    );
}

#[test]
fn every_bug_injected_into_paxos_is_reported_once() {
    for (name, changes) in MUTANTS.iter().step_by(quick_or_full(6, 1)) {
        let mut text = include_str!("../../content/protocols/paxos.protocol").to_string();
        for (old, new) in *changes {
            assert!(
                text.contains(old),
                "{name}: the protocol no longer says {old:?}"
            );
            text = text.replacen(old, new, 1);
        }
        assert_mutant_is_caught(name, parse_protocol(&text));
    }
}

#[test]
fn every_labelled_line_is_needed() {
    let program = parse_protocol(include_str!("../../content/protocols/paxos.protocol"));
    for (nth, label) in program
        .labels
        .iter()
        .enumerate()
        .step_by(quick_or_full(6, 1))
    {
        let broken = without_labelled_lines(&program, &[u8::try_from(nth).expect("few labels")]);
        assert_mutant_is_caught(&format!("without @{label}"), broken);
    }
}

/// Returns the words of a line without its `@label` and its quoted display name.
fn words_without_labels(line: &str) -> Vec<&str> {
    let code = line.split(['"', '@']).next().unwrap_or_default();
    code.split_whitespace().collect()
}

#[test]
fn the_labelled_lines_of_paxos_without_match_the_main_protocol() {
    let ours = include_str!("../../content/protocols/paxos.protocol");
    let lesson = include_str!("../../lessons/paxos-without/protocols/paxos.protocol");
    for line in lesson
        .lines()
        .filter(|line| line.contains(" @") && !line.starts_with('#'))
    {
        // That lesson has the words of textbooks.
        let line = line.replace("promised", "highest_serial");
        let line = line.replace("promises", "prepared");
        let is_ours = ours
            .lines()
            .any(|other| words_without_labels(other) == words_without_labels(&line));
        assert!(is_ours, "the deck about Paxos has no line {line:?}");
    }
    let (ours, lesson) = (parse_protocol(ours), parse_protocol(lesson));
    assert!(
        ours.labels
            .iter()
            .all(|label| lesson.find_label(label).is_some())
    );
}
