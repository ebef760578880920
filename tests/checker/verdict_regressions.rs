//! Regression tests for the checker: small protocols for which a search once gave a wrong verdict.

use crate::checker::paxos::parse_protocol;
use checker::breadth_first;
use checker::counterexample;
use checker::finding::{Finding, Violation};
use checker::random_walk;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use diagnostic::{Diagnostics, report};
use generator::site::content::Content;
use protocol::cluster::Cluster;
use protocol::evaluate::ActionChoice;
use protocol::program::{ClaimId, Program};
use protocol::value::{ActorId, Value};
use simulation::claims;
use simulation::fault::Fault;
use simulation::moves;
use simulation::settle::Drive;
use simulation::world::{Rules, Step, World};
use std::collections::BTreeSet;
use std::ops::ControlFlow;
use support::deck::{HEADER, make_inputs, paxos_without_searches};

const BOUNDS: ResourceLimits = ResourceLimits {
    states_max: 1_000_000,
    bytes_max: 1 << 30,
    infinite_states_max: usize::MAX,
    threads: 2,
};
const NO_FAULTS: Faults = Faults {
    crashes: false,
    restarts: false,
    duplicates: false,
    losses: false,
    isolates: false,
};
const LOSSES: Faults = Faults {
    losses: true,
    ..NO_FAULTS
};
const CRASHES: Faults = Faults {
    crashes: true,
    restarts: true,
    ..LOSSES
};

/// A small protocol, and the settings of its search.
struct SearchCase<'a> {
    text: &'a str,
    cast: &'a [u8],
    drive: Drive,
    faults: Faults,
    /// Steps that are applied before the search starts.
    setup_steps: &'a [Step],
}

impl SearchCase<'_> {
    /// Calls `check` with the search spec, first with reductions and then without.
    fn for_each_spec(&self, check: &mut dyn FnMut(&SearchSpec<'_>)) {
        let program = parse_protocol(self.text);
        let limits = program.limits.iter().map(|(_, number)| *number).collect();
        let cluster = Cluster::new(self.cast, limits);
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        let mut start = World::initial(rules).expect("it has first values");
        for step in self.setup_steps {
            let happened = start.apply(rules, *step).expect("nothing is asked in vain");
            assert!(happened.is_some(), "{step:?} does nothing");
        }
        let (drive, faults) = (self.drive, self.faults);
        for reduced in [true, false] {
            check(&SearchSpec {
                rules,
                start: start.clone(),
                drive,
                faults,
                within: SearchBounds::default(),
                possibles: true,
                reduced,
            });
        }
    }

    /// Searches exhaustively, and asserts that reductions do not change the result.
    fn search_summary(&self) -> SearchSummary {
        let mut all = Vec::new();
        self.for_each_spec(&mut |spec| {
            all.push(SearchSummary::from_report(
                spec,
                &search_breadth_first(spec),
            ));
        });
        assert_eq!(all[0], all[1], "reductions change it");
        all.swap_remove(0)
    }
}

/// The result of a search, as text.
#[derive(Debug, Default, PartialEq, Eq)]
struct SearchSummary {
    /// The name of the violated claim or the message of the error. Empty if there is neither.
    violation: String,
    goals: BTreeSet<String>,
    outcomes: BTreeSet<String>,
}

impl SearchSummary {
    /// Also asserts that the counterexample, if there is one, can be replayed.
    fn from_report(spec: &SearchSpec<'_>, report: &Finding) -> SearchSummary {
        let program: &Program = spec.rules.program;
        let name = |claim: &ClaimId| program.claims[*claim].name.clone();
        if let Some(it) = &report.counterexample {
            assert!(
                counterexample::reproduces_violation(spec, &it.violation, &it.moves),
                "{it:?}"
            );
        }
        SearchSummary {
            violation: match report.counterexample.as_ref().map(|it| &it.violation) {
                None => String::new(),
                Some(Violation::Claim(claim)) => name(claim),
                Some(Violation::Error(fault)) => fault.message.clone(),
            },
            goals: report.goals.keys().map(name).collect(),
            outcomes: report.outcomes.keys().cloned().collect(),
        }
    }

    fn outcome_names(&self) -> Vec<&str> {
        self.outcomes.iter().map(String::as_str).collect()
    }
}

fn search_breadth_first(spec: &SearchSpec<'_>) -> Finding {
    breadth_first::search(spec, BOUNDS, &mut |_, _| ControlFlow::Continue(()))
}

fn search_random_walks(spec: &SearchSpec<'_>, n_walks: u32) -> Finding {
    random_walk::search(spec, 1, n_walks, BOUNDS, &mut |_, _| {
        ControlFlow::Continue(())
    })
}

fn search_case<'a>(text: &'a str, cast: &'a [u8]) -> SearchCase<'a> {
    SearchCase {
        text,
        cast,
        drive: Drive::Step,
        faults: LOSSES,
        setup_steps: &[],
    }
}

/// Returns a protocol with these claims, in which guests ring at a door that opens for the first
/// one.
fn door_protocol(claims: &str) -> String {
    format!(
        "role guest outside
    rang = no or yes
    action ring by hand
        when rang = no
        rang = yes
        send ring() to door(1)
role door
    first = none
    on ring() from g
        when first = none
        first = g
{claims}"
    )
}

#[test]
fn symmetry_respects_the_order_of_a_loop() {
    let text = "role voter
    voted = no or yes
    action vote
        when voted = no
        voted = yes
        send vote() to counter(1)
role counter
    seen = {}
    last = none
    on vote() from v
        add v to seen
    action pick by hand
        when count(seen) = 2 and last = none
        for v in seen
            last = v
outcome counter.last
";
    assert_eq!(
        search_case(text, &[2, 1]).search_summary().outcome_names(),
        ["none", "voter 2"]
    );
}

#[test]
fn symmetry_respects_the_number_of_a_member_of_a_filtered_set() {
    let text = door_protocol(
        "role helper
    busy = no or yes
invariant guest_1_is_first
    all d in doors: d.first = none or all g in {d.first} - {h in helpers: h.busy = no}: number(g) = 1
",
    );
    assert_eq!(
        search_case(&text, &[2, 1, 1]).search_summary().violation,
        "guest_1_is_first"
    );
}

#[test]
fn symmetry_respects_the_number_of_an_actor_in_a_register() {
    let text = door_protocol(
        "invariant guest_1_is_first\n    all d in doors: d.first = none or number(d.first) = 1\n",
    );
    assert_eq!(
        search_case(&text, &[2, 1]).search_summary().violation,
        "guest_1_is_first"
    );
    let text = door_protocol(
        "goal guest_2_is_first\n    some d in doors: d.first != none and number(d.first) = 2\n",
    );
    assert!(
        search_case(&text, &[2, 1])
            .search_summary()
            .goals
            .contains("guest_2_is_first")
    );
}

#[test]
fn an_outcome_that_is_an_actor_may_be_any_of_them() {
    let text = door_protocol("outcome door.first\n");
    assert_eq!(
        search_case(&text, &[2, 1]).search_summary().outcome_names(),
        ["guest 1", "guest 2", "none"]
    );
}

/// Guest 2 is down from the start, and so can never be the first.
#[test]
fn symmetry_adds_no_unreachable_actor_to_the_outcomes() {
    let text = door_protocol("outcome door.first\n");
    let dead = [Step::ActorFault(Fault::Kill, ActorId(1))];
    let asked = SearchCase {
        setup_steps: &dead,
        ..search_case(&text, &[3, 1])
    };
    assert_eq!(
        asked.search_summary().outcome_names(),
        ["guest 1", "guest 3", "none"]
    );
}

#[test]
fn an_error_in_a_sentence_is_found_in_a_rule_without_other_effects() {
    let text = "role clerk
    asked = no or yes
    action ask
        when asked = no
        asked = yes
        send next() to desks
role desk
    queue = []
    on next() from c
        say \"Next is {first(queue)}.\"
";
    assert_eq!(
        search_case(text, &[1, 1]).search_summary().violation,
        "an empty list has no first entry"
    );
}

/// Only one of two otherwise identical actors has a sentence that cannot be computed.
#[test]
fn a_sentence_that_only_one_of_several_cannot_say_is_found() {
    for number in [1, 2] {
        let text = format!(
            "role clerk
    chosen = none
    on ask() from d
        when chosen = none
        chosen = d
        send turn() to d
role desk
    asked = no or yes
    action ask
        when asked = no
        asked = yes
        send ask() to clerks
    on turn() from c
        say \"{{6 / ({number} - number(self))}}\"
"
        );
        let wrong = |before: &[Step]| {
            SearchCase {
                setup_steps: before,
                ..search_case(&text, &[1, 2])
            }
            .search_summary()
            .violation
        };
        assert_eq!(wrong(&[]), "division by zero", "desk {number}");
        let one = ActorId(number);
        let other = ActorId(3 - number);
        assert_eq!(
            wrong(&[Step::ActorFault(Fault::Kill, other)]),
            "division by zero",
            "desk {number}"
        );
        assert_eq!(
            wrong(&[Step::ActorFault(Fault::Kill, one)]),
            "",
            "desk {number} is down"
        );
    }
}

/// `v > seen` can never hold again, but `2 / left` is evaluated before it.
#[test]
fn an_error_in_a_guard_is_found_although_a_later_guard_stays_false() {
    let text = "role clock outside
    ticks = 0
    action tick by hand
        when ticks < 2
        ticks = ticks + 1
        send tick(ticks) to bells
role bell
    seen = 0
    left = 1
    on tick(v) from c
        when 2 / left >= 1
        when v > seen
        seen = v
        left = 2 - v
never decreases bell.seen
";
    assert_eq!(
        search_case(text, &[1, 1]).search_summary().violation,
        "division by zero"
    );
}

#[test]
fn who_crashes_is_not_alive() {
    let text = "role lamp
    lit = 0 durable
    action light
        when lit = 0
        lit = 1
invariant nobody_crashes
    all l in lamps: alive(l)
goal one_of_two
    count(l in lamps: alive(l)) = 1
";
    let crashes = SearchCase {
        faults: CRASHES,
        ..search_case(text, &[2])
    };
    assert_eq!(crashes.search_summary().violation, "nobody_crashes");
    let for_good = Faults {
        restarts: false,
        ..CRASHES
    };
    assert_eq!(
        SearchCase {
            faults: for_good,
            ..search_case(text, &[2])
        }
        .search_summary()
        .violation,
        "nobody_crashes"
    );
    assert_eq!(
        search_case(text, &[2]).search_summary(),
        SearchSummary::default()
    );
}

#[test]
fn a_claim_that_names_no_register_is_judged() {
    let text = "role lamp
    lit = 0
    action light
        when lit = 0
        lit = 1
invariant three_lamps
    count(lamps) = 3
";
    assert_eq!(
        search_case(text, &[2]).search_summary().violation,
        "three_lamps"
    );
    assert_eq!(search_case(text, &[3]).search_summary().violation, "");
}

/// A jar that contains nine for a moment.
const JAR: &str = "role child outside
    gave = no or yes
    action give by hand
        when gave = no
        gave = yes
        send gift() to jars
role jar
    holds = 0
    on gift() from c
        holds = holds + 9
    action empty
        when holds > 5
        holds = holds - 9
";

#[test]
fn invariants_are_checked_in_transient_states() {
    let text = format!("{JAR}invariant small\n    all j in jars: j.holds < 6\n");
    for drive in [Drive::Step, Drive::Auto] {
        assert_eq!(
            SearchCase {
                drive,
                ..search_case(&text, &[1, 1])
            }
            .search_summary()
            .violation,
            "small",
            "{drive:?}"
        );
    }
}

/// A goal must hold in a state where a run can come to rest, in random walks as well as in full
/// searches.
#[test]
fn a_transient_state_does_not_reach_a_goal() {
    let text = format!("{JAR}goal full\n    some j in jars: j.holds > 5\n");
    for (drive, goals) in [(Drive::Step, 1), (Drive::Auto, 0)] {
        SearchCase {
            drive,
            ..search_case(&text, &[1, 1])
        }
        .for_each_spec(&mut |question| {
            assert_eq!(
                search_breadth_first(question).goals.len(),
                goals,
                "{drive:?}"
            );
            assert_eq!(
                search_random_walks(question, 50).goals.len(),
                goals,
                "{drive:?}"
            );
        });
    }
}

/// Whether a claim can be evaluated does not depend on the order of the actors.
#[test]
fn a_claim_about_all_says_the_same_whoever_comes_first() {
    let text = "role scale
    load = 1
    action lift
        when load = 1
        load = 0
    action lower
        when load = 1
        load = -1
goal all_up
    all s in scales: 2 / s.load > 0
goal one_down
    some s in scales: 2 / s.load < 0
";
    let program = parse_protocol(text);
    let cluster = Cluster::new(&[2], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    for loads in [[0, -1], [-1, 0]] {
        let mut world = World::initial(rules).expect("it has first values");
        for (actor, load) in world.actors.iter_mut().zip(loads) {
            actor.registers[0] = Value::Number(load);
        }
        let holds = |nth: usize| {
            claims::condition_holds_in_world(rules, &program.claims[nth].condition, &world).ok()
        };
        assert_eq!((holds(0), holds(1)), (Some(false), Some(true)), "{loads:?}");
    }
}

/// A random walk ends at an error in a rule, and is reported without unnecessary steps.
#[test]
fn a_walk_to_a_fault_is_a_run_that_leads_there() {
    let text = "role sender
    sent = 0
    action post
        when sent < 3
        sent = sent + 1
        send part(sent) to receivers
role receiver
    got = 3
    on part(v) from s
        got = got - 1
        say \"{6 / got} each.\"
";
    search_case(text, &[1, 1]).for_each_spec(&mut |question| {
        let broken = search_random_walks(question, 100)
            .counterexample
            .expect("three parts are too many");
        let (wrong, moves) = (broken.violation, broken.moves);
        assert!(matches!(wrong, Violation::Error(_)), "{wrong:?}");
        assert!(counterexample::reproduces_violation(
            question, &wrong, &moves
        ));
        assert_eq!(
            moves.len(),
            5,
            "three parts are sent and two arrive: {moves:?}"
        );
        for nth in 0..moves.len() {
            let mut fewer = moves.clone();
            fewer.remove(nth);
            assert!(
                !counterexample::reproduces_violation(question, &wrong, &fewer),
                "{fewer:?}"
            );
        }
    });
}

/// The runs of this protocol never end: a ball goes back and forth.
#[test]
fn a_walk_that_goes_on_for_ever_has_no_outcome() {
    let text = "role player outside
    served = no or yes
    hits   = 0
    action serve by hand
        when served = no
        served = yes
        send ball() to players
    on ball() from p
        hits = 1 - hits
        send ball() to p
outcome player.hits
";
    SearchCase {
        faults: NO_FAULTS,
        ..search_case(text, &[1])
    }
    .for_each_spec(&mut |question| {
        assert_eq!(search_breadth_first(question).outcomes.len(), 0);
        assert_eq!(search_random_walks(question, 5).outcomes.len(), 0);
    });
}

#[test]
fn walks_lose_messages_only_where_messages_get_lost() {
    let text = door_protocol("outcome door.first\n");
    for (faults, ends) in [
        (NO_FAULTS, vec!["guest 1"]),
        (LOSSES, vec!["guest 1", "none"]),
    ] {
        SearchCase {
            faults,
            ..search_case(&text, &[1, 1])
        }
        .for_each_spec(&mut |question| {
            assert_eq!(
                SearchSummary::from_report(question, &search_breadth_first(question))
                    .outcome_names(),
                ends
            );
            assert_eq!(
                SearchSummary::from_report(question, &search_random_walks(question, 500))
                    .outcome_names(),
                ends
            );
        });
    }
}

/// A letter that arrives before the bin is open has no effect, and does not arrive again.
#[test]
fn a_message_that_does_nothing_has_arrived_all_the_same() {
    let text = "role sender
    sent = no or yes
    action post
        when sent = no
        sent = yes
        send letter() to bins
role bin
    state = shut or open
    holds = 0
    action open
        when state = shut
        state = open
    on letter() from s
        when state = open
        holds = 1
outcome bin.holds
";
    let asked = SearchCase {
        faults: NO_FAULTS,
        ..search_case(text, &[1, 1])
    };
    assert_eq!(asked.search_summary().outcome_names(), ["0", "1"]);
}

/// A message that arrives while its receiver is down is not delivered after the restart.
#[test]
fn a_message_to_somebody_who_is_down_may_be_gone_when_he_is_back() {
    let text = "role sender
    sent = no or yes
    action post
        when sent = no
        sent = yes
        send letter() to bins
role bin
    holds = 0
    on letter() from s
        holds = holds + 1
    on restart
        holds = 5
outcome bin.holds
";
    let faults = Faults {
        restarts: true,
        ..NO_FAULTS
    };
    let asked = SearchCase {
        faults,
        setup_steps: &[Step::ActorFault(Fault::Kill, ActorId(1))],
        ..search_case(text, &[1, 1])
    };
    assert_eq!(asked.search_summary().outcome_names(), ["0", "5", "6"]);
}

/// Waiting messages are handled in the order of their arrival, and before any later ones.
#[test]
fn what_waits_at_the_start_is_handled_in_its_order() {
    let text = "role caller
    calls = 0
    action call
        when calls < 3
        calls = calls + 1
        send call(calls) to desks
role desk
    heard = []
    on call(v) from c, queued
        append v to heard
outcome desk.heard
goal first
    some d in desks: count(d.heard) = 1
";
    let call = Step::Do(ActorId(0), ActionChoice::without_parameter(0));
    let id = simulation::world::EnvelopeId;
    let before = [call, call, Step::Deliver(id(1)), Step::Deliver(id(0))];
    let waiting = SearchCase {
        faults: NO_FAULTS,
        setup_steps: &before,
        ..search_case(text, &[1, 1])
    };
    assert_eq!(waiting.search_summary().outcome_names(), ["2, 1, 3"]);
    let none = SearchCase {
        faults: NO_FAULTS,
        ..search_case(text, &[1, 1])
    };
    assert_eq!(
        none.search_summary().outcome_names().len(),
        6,
        "any order, where nothing waits yet"
    );
    waiting.for_each_spec(&mut |question| {
        let SearchSpec {
            rules,
            start,
            drive,
            ..
        } = question;
        let report = search_breadth_first(question);
        let (goal, run) = report.goals.first_key_value().expect("somebody is heard");
        assert_eq!(run, &[moves::Move::Handle(ActorId(1))]);
        let written = moves::encode_moves(*rules, start, *drive, run).expect("it can be written");
        let again = moves::decode_moves(*rules, start, *drive, &written).expect("it can be read");
        assert_eq!(
            (
                &again,
                counterexample::claim_holds_after(question, *goal, run)
            ),
            (run, Some(true))
        );
    });
}

/// Identical messages are counted in the same way, whichever of several actors sent them.
#[test]
fn messages_that_are_alike_are_counted_whoever_sent_them() {
    let text = "role twin
    told = no or yes
    heard = 0
    action tell
        when told = no
        told = yes
        heard = 2
        send question() to twins
        send answer() to twins
    on question() from t
        when heard < 2
        send answer() to twins
    on answer() from t
        heard = max(heard, 1)
outcome twin.heard
";
    let mut sizes = Vec::new();
    SearchCase {
        faults: NO_FAULTS,
        ..search_case(text, &[2])
    }
    .for_each_spec(&mut |question| {
        let report = search_breadth_first(question);
        sizes.push((report.states, report.depth));
    });
    let [(reduced, depth), (plain, same)] = sizes[..] else {
        panic!("two searches")
    };
    // With two interchangeable actors, most states come in pairs. Only symmetric ones stand alone.
    assert!(
        reduced * 2 >= plain && reduced * 5 < plain * 3,
        "{reduced} of {plain}"
    );
    assert_eq!(depth, same);
}

/// Reads and searches a deck with one protocol. Returns its content and the diagnostics.
fn read_and_search(protocol: &str, scenes: &str) -> (Content, String) {
    let slides: String = (0..8)
        .map(|nth| format!("{nth}\tA\tB\t1\t1\t1\t1\n"))
        .collect();
    let mut inputs = make_inputs(format!("{HEADER}{slides}").as_bytes(), scenes);
    let text = protocol.as_bytes().to_vec();
    inputs
        .content
        .files
        .insert("protocols/small.protocol".to_string(), text);
    let mut found = Diagnostics::new();
    let content =
        generator::site::load_content(&inputs, &mut |_| ControlFlow::Continue(()), &mut found);
    (
        content,
        anstream::adapter::strip_str(&report::render(&found)).to_string(),
    )
}

fn first_scene_outcomes(content: &Content) -> Vec<&str> {
    let run = content.scenes[0].run.as_ref().expect("it plays");
    run.findings.outcomes.keys().map(String::as_str).collect()
}

#[test]
fn an_actor_that_is_dead_at_the_start_comes_back_if_readers_can_bring_it_back() {
    let text = "role child outside
    gave = no or yes
    action give by hand
        when gave = no
        gave = yes
        send gift() to jars
role jar
    holds = 0 durable
    on gift() from c
        holds = 1
    on restart
        holds = 9
invariant small
    all j in jars: j.holds < 9
search every order of 1 child, 2 jars
";
    let scene = "[scene.a]\nslides = [0]\nprotocol = \"small\"\ncast = { child = 1, jar = 2 }\n";
    let asked =
        "dead = [\"jar 2\"]\nfaults = [\"restart\"]\ndrive = \"auto\"\ndemo = [\"child 1\"]\n";
    let (_, messages) = read_and_search(text, &format!("{scene}{asked}"));
    assert!(messages.contains("`small` does not hold"), "{messages}");
    let (_, messages) = read_and_search(text, &format!("{scene}demo = [\"child 1\"]\n"));
    assert_eq!(messages, "");
}

#[test]
fn what_readers_can_do_to_messages_and_actors_shows_in_how_runs_end() {
    let text = "role child outside
    gave = no or yes
    action give by hand
        when gave = no
        gave = yes
        send gift(number(self)) to jars
role jar
    holds = none durable
    on gift(v) from c
        when holds = none
        holds = v
outcome jar.holds
";
    let scene = "[scene.a]\nslides = [0]\nprotocol = \"small\"\ncast = { child = 2, jar = 1 }\n\
                 drive = \"auto\"\nendings = \"kept\"\ndemo = [\"child 1\", \"child 2\"]\n";
    for (faults, ends) in [
        ("[]", vec!["1", "2"]),
        ("[\"drop\"]", vec!["1", "2", "none"]),
        ("[\"kill\"]", vec!["1", "2", "none"]),
        ("[\"kill\", \"restart\"]", vec!["1", "2", "none"]),
    ] {
        let (content, messages) = read_and_search(text, &format!("{scene}faults = {faults}\n"));
        assert_eq!(
            (messages.as_str(), first_scene_outcomes(&content)),
            ("", ends),
            "{faults}"
        );
    }
}

/// This is far more than a search initially has room for.
#[test]
fn hundreds_of_messages_may_wait_when_a_slide_opens() {
    let text = "role starter outside
    sent = no or yes
    action go by hand
        when sent = no
        sent = yes
        send one(number(self)) to nodes
        send two(number(self)) to nodes
role node
    got = 0
    on one(v) from n, queued
        when got < 1
        got = got + 1
    on two(v) from n, queued
        when got < 1
        got = got + 1
goal some_got
    some n in nodes: n.got > 0
";
    let all: Vec<String> = (1..=9).map(|nth| format!("\"starter {nth}\"")).collect();
    let scene = format!(
        "[scene.a]\nslides = [0]\nprotocol = \"small\"\ncast = {{ starter = 9, node = 9 }}\n\
         start = [{}]\ndemo = [\"node 9\"]\n",
        all.join(", ")
    );
    let (content, messages) = read_and_search(text, &scene);
    assert_eq!(messages, "");
    let waiting = content.scenes[0]
        .play()
        .expect("it plays")
        .opening()
        .world()
        .actors
        .iter();
    assert_eq!(waiting.map(|actor| actor.inbox.len()).sum::<usize>(), 162);
    assert_eq!(content.verdicts[0].facts.goals, ["some_got"]);
}

/// Reads and searches a scene of Paxos that leaves out a labelled line.
fn search_paxos_without(label: &str, extra_keys: &str) -> (Content, String) {
    read_and_search(
        &paxos_without_searches(),
        &format!(
            "[scene.a]\nslides = [0]\nprotocol = \"small\"\nwithout = [\"{label}\"]\n\
             cast = {{ client = 2, proposer = 2, acceptor = 3, learner = 1 }}\n{extra_keys}"
        ),
    )
}

#[test]
fn a_scene_that_lacks_a_line_reaches_goals() {
    let (content, messages) = search_paxos_without("adopt", "find = \"election\"\n");
    assert_eq!(messages, "");
    assert!(
        !content.scenes[0]
            .play()
            .expect("it plays")
            .story()
            .beats
            .is_empty()
    );
}

#[test]
fn a_scene_that_lacks_a_line_lists_how_runs_end() {
    let scene = "drive = \"auto\"\nendings = \"elected\"\ndemo = [\"client 1\", \"client 2\"]\n";
    let (content, messages) = search_paxos_without("adopt", scene);
    assert_eq!(messages, "");
    let ends = first_scene_outcomes(&content);
    assert!(
        ["add 10", "double"].iter().all(|end| ends.contains(end)),
        "{ends:?}"
    );
}

/// Every labelled line is needed, and a search finds a run that shows it.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_scene_finds_what_goes_wrong_without_a_line() {
    let faults = "faults = [\"kill\", \"restart\", \"drop\"]\nfind = \"elections_agree\"\n";
    for line in [
        "adopt",
        "obey",
        "quorum",
        "majority",
        "fence",
        "keep-promise",
        "keep-vote",
        "raise",
    ] {
        let (content, messages) = search_paxos_without(line, faults);
        assert_eq!(messages, "", "{line}");
        let play = content.scenes[0].play().expect("it plays");
        assert!(!play.story().beats.is_empty(), "{line}");
        let broken = play
            .program()
            .find_claim("elections_agree")
            .expect("it is claimed");
        let broken = &play.program().claims[broken].condition;
        let holds = claims::condition_holds_in_world(play.rules(), broken, &play.story().run.world);
        assert_eq!(holds, Ok(false), "{line}");
    }
}

/// Cached results for a scene with several seeds are not used if it now has fewer.
#[test]
fn cached_runs_never_refer_to_a_removed_seed() {
    let text = door_protocol("outcome door.first\n");
    let scene = |seeds: &str| {
        format!(
            "[scene.a]\nslides = [0]\nprotocol = \"small\"\ncast = {{ guest = 2, door = 1 }}\n\
             drive = \"auto\"\nendings = \"first\"\nseeds = {seeds}\ndemo = [\"guest 1\"]\n"
        )
    };
    let slides = format!("{HEADER}0\tA\tB\t1\t1\t1\t1\n");
    let mut deck = make_inputs(slides.as_bytes(), &scene("[1, 2, 3, 4]"));
    deck.content
        .files
        .insert("protocols/small.protocol".to_string(), text.into_bytes());
    let mut found = Diagnostics::new();
    let searched =
        generator::site::load_content(&deck, &mut |_| ControlFlow::Continue(()), &mut found);
    deck.checks = searched.search_cache.write();
    deck.content
        .files
        .insert("scenes.toml".to_string(), scene("[1]").into_bytes());
    let again =
        generator::site::load_content(&deck, &mut |_| ControlFlow::Continue(()), &mut found);
    assert!(found.is_empty(), "{}", report::render(&found));
    let findings = &again.scenes[0].run.as_ref().expect("it plays").findings;
    assert_eq!(findings.endings.len(), 2);
    for run in findings.endings.values() {
        assert!(run.starts_with("0/"), "there is one seed: {run}");
    }
}

const NOT_BEFORE_AND: &str = "role node
    x = 0
    action go when not x = 3 and not x > 3 and x >= 0
        x = x + 1
goal three
    some a in nodes: not a.x < 3 and a.x > 2
goal four
    some a in nodes: not a.x < 4 and a.x > 3
";

#[test]
fn not_binds_tighter_than_and() {
    let asked = SearchCase {
        text: NOT_BEFORE_AND,
        cast: &[1],
        drive: Drive::Step,
        faults: NO_FAULTS,
        setup_steps: &[],
    };
    assert_eq!(
        asked.search_summary().goals,
        BTreeSet::from(["three".to_string()])
    );
}

/// An actor that is down receives nothing, and an actor that waits for its answer keeps asking.
#[test]
fn a_possible_claim_is_decided_despite_endless_retries() {
    let text = "role client
    got = no or yes
    action ask
        when got = no
        send ask() to servers
    on answer() from s
        got = yes
role server
    heard = 0
    on ask() from c
        heard = 1
        send answer() to c
goal down
    some s in servers: not alive(s)
possible an_answer
    all c in clients: c.got = yes
";
    let faults = Faults {
        duplicates: true,
        ..CRASHES
    };
    SearchCase {
        faults,
        ..search_case(text, &[1, 1])
    }
    .for_each_spec(&mut |question| {
        let report = search_breadth_first(question);
        assert!(
            report.complete && report.counterexample.is_none(),
            "{report:?}"
        );
    });
}

/// Two identical messages in flight are not the same as one.
#[test]
fn what_takes_two_messages_that_are_alike_is_possible() {
    let text = |coins: u8| {
        format!(
            "role child
    gave = no or yes
    action give
        when gave = no
        gave = yes
        send coin() to jars
        send coin() to jars
role jar
    coins = 0 durable
    on coin() from c
        coins = coins + 1
possible full
    when all c in children: c.gave = no
    all j in jars: j.coins = {coins}
"
        )
        .replace("role child", "role child, children")
    };
    for (coins, is_possible) in [(2, true), (3, false)] {
        search_case(&text(coins), &[1, 1]).for_each_spec(&mut |question| {
            let broken = search_breadth_first(question)
                .counterexample
                .map(|it| it.violation);
            let claim = question
                .rules
                .program
                .find_claim("full")
                .map(Violation::Claim);
            assert_eq!(broken, claim.filter(|_| !is_possible), "{coins}");
        });
    }
}

/// A server that answers each question once, or at most twice.
const ANSWERS: &str = "role client outside
    sent = no or yes
    action ask by hand
        when sent = no
        sent = yes
        send ask() to servers
role server
    got = 0
    on ask() from c
        when got < 2
        got = got + 1
outcome server.got
";

/// A message that can be duplicated does not have to be, and one that cannot get lost arrives.
#[test]
fn a_run_may_end_without_the_faults_that_it_may_have() {
    let duplicates = Faults {
        duplicates: true,
        ..NO_FAULTS
    };
    for (faults, ends) in [
        (NO_FAULTS, &["1"][..]),
        (duplicates, &["1", "2"]),
        (LOSSES, &["0", "1"]),
        (
            Faults {
                losses: true,
                ..duplicates
            },
            &["0", "1", "2"],
        ),
    ] {
        let found = SearchCase {
            faults,
            ..search_case(ANSWERS, &[1, 1])
        }
        .search_summary();
        assert_eq!(found.outcome_names(), ends, "{faults:?}");
    }
}

/// As soon as one node has heard from another, the goal is out of reach, and there are more states
/// than the search visits.
const STUCK: &str = "role node
    able = no or yes
    heard = 0
    n = 0
    action tell
        when able = no and heard = 0
        able = yes
        send told(1) to others
    action tick
        when n < 30
        n = n + 1
    on told(one) from s
        heard = one
possible all_able
    all a in nodes: a.able = yes
";

#[test]
fn an_incomplete_search_still_refutes_a_possible_claim() {
    search_case(STUCK, &[2]).for_each_spec(&mut |question| {
        for states in [100, 1_000_000] {
            let bounds = ResourceLimits {
                states_max: states,
                ..BOUNDS
            };
            let report =
                breadth_first::search(question, bounds, &mut |_, _| ControlFlow::Continue(()));
            let broken = report.counterexample.expect("it is stuck");
            let claim = question
                .rules
                .program
                .find_claim("all_able")
                .map(Violation::Claim);
            assert_eq!(
                (Some(broken.violation), broken.moves.len()),
                (claim, 2),
                "{states}"
            );
        }
    });
}

/// The contents of lists, records and tables also count towards the memory limit: about 50 kB in
/// each of 900 states here.
#[test]
fn a_search_keeps_to_its_memory_whatever_holds_the_values() {
    let text = "record big(a, b, c, d, e, f)
role server
    n = 0
    l = []
    t[sink] = []
    action fill
        when l = []
        for i in 1 to 32
            append big(i, i, i, i, i, i) to l
        for s in sinks
            t[s] = l
    action go
        when count(l) = 32 and n < 900
        n = n + 1
role sink
    x = 0
";
    search_case(text, &[1, 9]).for_each_spec(&mut |question| {
        let bytes = 10 << 20;
        let bounds = ResourceLimits {
            bytes_max: bytes,
            ..BOUNDS
        };
        let report = breadth_first::search(question, bounds, &mut |_, _| ControlFlow::Continue(()));
        assert!(
            !report.complete && report.counterexample.is_none(),
            "{} states",
            report.states
        );
        assert!(report.bytes < 2 * bytes, "{} bytes", report.bytes);
    });
}
