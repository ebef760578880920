//! Tests searches through whole builds: limits on memory and time, restarts, liveness claims, timed
//! runs, and warnings about claims that no search checks.

use crate::checker::paxos::parse_protocol;
use checker::breadth_first;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use checker::timed;
use protocol::cluster::Cluster;
use simulation::claims;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::timeline::Event;
use simulation::world::{Rules, Step, World};
use std::ops::ControlFlow;
use support::binary::synod_binary;
use support::deck::{HEADER, make_inputs, try_build};
use support::reference_runs::FORKS;
use support::watch_process::WatchProcess;
use synod::site::{Inputs, Progress, Site};
use verify::session::SearchEvent;

/// Returns a deck with one slide, whose scene plays `protocol` and has the keys in `scene`.
fn deck_with_scene(protocol: &str, scene: &str) -> Inputs {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = format!("[scene.a]\nslides = [0]\nprotocol = \"p\"\n{scene}");
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    deck.content.files.insert(
        "protocols/p.protocol".to_string(),
        protocol.as_bytes().to_vec(),
    );
    deck
}

/// Asserts that the deck builds, and returns the diagnostics.
fn assert_builds(protocol: &str, scene: &str) -> String {
    let (site, messages) = try_build(&deck_with_scene(protocol, scene));
    assert!(site.is_some(), "{messages}");
    messages
}

/// Asserts that the build fails, and returns the diagnostics.
fn assert_fails(protocol: &str, scene: &str) -> String {
    let (site, messages) = try_build(&deck_with_scene(protocol, scene));
    assert!(site.is_none(), "it builds");
    messages
}

/// Asserts that the deck builds, and returns all warnings, including the optional ones.
fn collect_warnings(protocol: &str, scene: &str) -> String {
    let mut deck = deck_with_scene(protocol, scene);
    deck.extras.advice = true;
    let (site, messages) = try_build(&deck);
    assert!(site.is_some(), "{messages}");
    messages
}

const ASKING_CLIENT: &str = "role client outside
    sent = no or yes
    action ask by hand
        when sent = no
        sent = yes
        send ask(number(self)) to servers
";

const MANY_QUEUED_MESSAGES: &str = "role starter outside
    sent = no or yes
    action go by hand
        when sent = no
        sent = yes
        send one(number(self)) to nodes
        send two(number(self)) to nodes
role node
    got = 0
    on one(v) from n, queued
        got = got + 1
    on two(v) from n, queued
        got = got + 1
invariant few
    all n in nodes: n.got < 19
";

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_scene_may_open_with_any_number_of_messages_that_wait() {
    let clicks: Vec<String> = (1..=9).map(|nth| format!("\"starter {nth}\"")).collect();
    let scene = format!(
        "cast = {{ starter = 9, node = 9 }}\nstart = [{}]\n",
        clicks.join(", ")
    );
    assert_builds(MANY_QUEUED_MESSAGES, &scene);
}

const RESTARTING_SERVER: &str = "role server
    got = none durable
    loops = no or yes
    on ask(v) from c
        got = v
    on restart
        got = 9
        loops = yes
    action spin
        when loops = yes
        got = 9
invariant known
    all s in servers: s.got = none or s.got < 9
";

#[test]
fn a_search_restarts_initially_dead_actors_if_readers_can() {
    let cast = "cast = { client = 1, server = 2 }\ndead = [\"server 2\"]\n";
    let protocol = format!("{ASKING_CLIENT}{RESTARTING_SERVER}");
    let messages = assert_fails(&protocol, &format!("{cast}faults = [\"restart\"]\n"));
    assert!(messages.contains("`known` does not hold"), "{messages}");
    assert!(messages.contains("1. server 2 comes back."), "{messages}");
    // An actor that cannot be restarted stays down.
    assert_builds(&protocol, cast);
    assert_builds(&protocol, &format!("{cast}faults = [\"kill\"]\n"));
}

#[test]
fn an_actor_that_loops_forever_after_a_restart_is_a_build_error() {
    let protocol = format!(
        "{ASKING_CLIENT}{}",
        RESTARTING_SERVER.replace("s.got < 9", "s.got < 99")
    );
    let scene = "cast = { client = 1, server = 2 }\ndrive = \"auto\"\ndead = [\"server 2\"]\n";
    let messages = assert_fails(&protocol, &format!("{scene}faults = [\"restart\"]\n"));
    assert!(
        messages.contains("a server never stops acting"),
        "{messages}"
    );
    assert_builds(&protocol, scene);
}

/// If actors can restart, whether they are up is part of the state.
#[test]
fn claims_see_the_dead_come_back() {
    let protocol = format!(
        "{ASKING_CLIENT}role server
    got = none
    on ask(v) from c
        got = v
goal all_up
    all s in servers: alive(s) and s.got != none
"
    );
    let scene = "cast = { client = 1, server = 2 }\ndead = [\"server 2\"]\nfind = \"all_up\"\n";
    assert_builds(&protocol, &format!("{scene}faults = [\"restart\"]\n"));
    let messages = assert_fails(&protocol, scene);
    assert!(
        messages.contains("no run of this scene leads to `all_up`"),
        "{messages}"
    );
}

/// Random walks also restart actors that are down. With 9 actors, searching every order is
/// impossible.
#[test]
fn random_orders_restart_the_dead() {
    let protocol = "role node outside
    high = 0
    action grow by hand
        when high < 40
        high = high + 1
        send hi(high) to nodes
    on hi(v) from n
        high = max(high, v)
role spare
    back = no or yes
    on restart
        back = yes
invariant stays_down
    all s in spares: s.back = no
";
    let scene = "cast = { node = 8, spare = 1 }\ndead = [\"spare 1\"]\nfaults = [\"restart\"]\n";
    let messages = assert_fails(protocol, scene);
    assert!(
        messages.contains("`stays_down` does not hold"),
        "{messages}"
    );
    assert!(messages.contains("spare comes back."), "{messages}");
}

#[test]
fn step_invariants_hold_however_many_there_are() {
    let mut protocol = format!(
        "{ASKING_CLIENT}role server
    got = 5
    on ask(v) from c
        got = v
search every order of 1 client, 1 server
"
    );
    protocol.push_str(&"never changes client.sent\n".repeat(256));
    protocol = protocol.replace("sent = no or yes", "sent = none");
    protocol = protocol
        .replace("sent = no\n", "sent = none\n")
        .replace("sent = yes", "sent = 1");
    assert_builds(&protocol, "cast = { client = 1, server = 1 }\n");
    protocol.push_str("never decreases server.got\n");
    let messages = assert_fails(&protocol, "cast = { client = 1, server = 1 }\n");
    assert!(
        messages.contains("`got` of a server decreases"),
        "{messages}"
    );
}

#[test]
fn a_search_of_no_states_is_a_mistake() {
    let protocol = |states: &str| {
        format!(
            "{ASKING_CLIENT}role server\n    got = 5\n    on ask(v) from c\n        got = v\nsearch every order of 1 client, 1 server, states {states}\n"
        )
    };
    let scene = "cast = { client = 1, server = 1 }\n";
    assert_builds(&protocol("10"), scene);
    for states in ["-1", "0"] {
        let messages = assert_fails(&protocol(states), scene);
        assert!(
            messages.contains(&format!("must be positive, not {states}")),
            "{messages}"
        );
        assert!(messages.contains("p.protocol:11:43"), "{messages}");
    }
}

#[test]
fn more_than_256_words_or_labels_are_an_error() {
    let words = |count: usize| {
        let words: Vec<String> = (0..count).map(|nth| format!("w{nth}")).collect();
        let registers: Vec<String> = (0..)
            .zip(words.chunks(40))
            .map(|(nth, words)| format!("    r{nth} = {}\n", words.join(" or ")))
            .collect();
        let sets: Vec<String> = words
            .iter()
            .map(|word| format!("        r0 = {word}\n"))
            .collect();
        format!(
            "{ASKING_CLIENT}role server\n{}    on ask(v) from c\n{}",
            registers.concat(),
            sets.concat()
        )
    };
    // `no` and `yes` are two additional words.
    assert_builds(&words(254), "cast = { client = 1, server = 1 }\n");
    let messages = assert_fails(&words(255), "cast = { client = 1, server = 1 }\n");
    assert!(messages.contains("more than 256 words"), "{messages}");
    let labels = |count: usize| {
        let sets: Vec<String> = (0..count)
            .map(|nth| format!("        got = v @l{nth}\n"))
            .collect();
        format!(
            "{ASKING_CLIENT}role server\n    got = 0\n    on ask(v) from c\n{}",
            sets.concat()
        )
    };
    assert_builds(&labels(256), "cast = { client = 1, server = 1 }\n");
    let messages = assert_fails(&labels(257), "cast = { client = 1, server = 1 }\n");
    assert!(messages.contains("more than 256 labels"), "{messages}");
}

#[test]
fn a_rule_that_sends_more_than_1000_messages_is_an_error() {
    let sends = "        send ask(1) to servers\n".repeat(200);
    let protocol =
        format!("{ASKING_CLIENT}role server\n    got = 0\n    on ask(v) from c\n        got = v\n")
            .replace("        send ask(number(self)) to servers\n", &sends);
    let messages = assert_fails(&protocol, "cast = { client = 1, server = 9 }\n");
    assert!(
        messages.contains("more than 1000 messages at once"),
        "{messages}"
    );
}

#[test]
fn a_scene_in_which_nobody_can_crash_lists_its_endings_all_the_same() {
    let protocol = "role client outside
    got = none
    action ask by hand
        when got = none
        got = 1
outcome client.got
";
    let scene = "cast = { client = 2 }\ndrive = \"auto\"\nfaults = [\"kill\"]\nendings = \"got\"\n";
    assert_builds(protocol, scene);
}

const WIDE_INVARIANT_PREFIX: &str = "role client outside
    sent = no or yes
    on hi(v) from c
        sent = no
    action ask by hand
        when sent = no
        sent = yes
        send hi(1) to clients
invariant wide
";

#[test]
fn a_claim_that_is_too_expensive_to_evaluate_is_an_error() {
    let wide = |names: &str| {
        format!(
            "{WIDE_INVARIANT_PREFIX}    all {names} in clients: a.sent = b.sent or b.sent != c.sent or c.sent != d.sent or a.sent = e.sent or e.sent = f.sent or f.sent = a.sent\n"
        )
    };
    let scene = "cast = { client = 9 }\n";
    let long =
        wide("a, b, c, d, e, f").replace("f.sent = a.sent", &["f.sent = a.sent"; 10].join(" or "));
    let messages = assert_fails(&long, scene);
    assert!(messages.contains("`wide` evaluates "), "{messages}");
    assert_builds(&long, "cast = { client = 2 }\n");
}

/// A claim about six of nine actors takes milliseconds to check, but the search still reports its
/// progress.
#[test]
#[ignore = "slow: tests/run full"]
fn a_search_reports_progress_while_it_checks_expensive_claims() {
    let protocol = format!(
        "{WIDE_INVARIANT_PREFIX}    all a, b, c, d, e, f in clients: a.sent = b.sent or b.sent != c.sent or c.sent != d.sent or a.sent = e.sent or e.sent = f.sent or f.sent = a.sent\n"
    );
    for search in [
        "search every order of 9 clients\n",
        "search 8000 orders of 9 clients\n",
    ] {
        let mut deck = deck_with_scene(&format!("{protocol}{search}"), "cast = { client = 1 }\n");
        deck.content
            .files
            .insert("scenes.toml".to_string(), Vec::new());
        let mut n_reports = 0;
        let mut on_progress = |done: Progress<'_>| {
            n_reports += u32::from(matches!(
                done,
                Progress::Searches(SearchEvent::Search { .. })
            ));
            if n_reports == 4 {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        };
        let mut found = diagnostic::Diagnostics::new();
        let content = generator::site::load_content(&deck, &mut on_progress, &mut found);
        assert_eq!((n_reports, content.n_postponed), (4, 1), "{search}");
    }
}

#[test]
fn claims_that_no_search_checks_get_a_warning() {
    let protocol = format!(
        "{ASKING_CLIENT}role server
    got = none
    on ask(v) from c
        got = v
invariant small
    all s in servers: s.got = none or s.got < 9
goal served
    some s in servers: s.got != none
never changes server.got
"
    );
    let mut unplayed = deck_with_scene(&protocol, "");
    unplayed
        .content
        .files
        .insert("scenes.toml".to_string(), Vec::new());
    unplayed.extras.advice = true;
    let messages = try_build(&unplayed).1;
    for claimed in [
        "`small` holds",
        "`served` can be reached",
        "`got` of a server changes",
    ] {
        let expected = format!("no search checks whether {claimed}");
        assert!(messages.contains(&expected), "{messages}");
    }
    assert!(
        messages.contains("search every order of 1 client, 1 server"),
        "{messages}"
    );
    let cast = "cast = { client = 1, server = 1 }\n";
    let played = collect_warnings(&protocol, cast);
    assert!(!played.contains("no search checks"), "{played}");
    let found = collect_warnings(&protocol, &format!("{cast}find = \"served\"\n"));
    assert!(!found.contains("no search checks"), "{found}");
    let searched = format!("{protocol}search every order of 1 client, 1 server\n");
    assert!(!collect_warnings(&searched, cast).contains("no search checks"));
    // A scene that leaves out a line may violate claims.
    let labelled = protocol.replace("        got = v\n", "        got = v @keep\n");
    let lacking = collect_warnings(&labelled, &format!("{cast}without = [\"keep\"]\n"));
    assert!(lacking.contains("`small` holds"), "{lacking}");
}

/// All clicks without effect are reported, not just the first.
#[test]
fn all_invalid_clicks_of_a_demo_are_reported() {
    let protocol =
        format!("{ASKING_CLIENT}role server\n    got = 0\n    on ask(v) from c\n        got = v\n");
    let cast = "cast = { client = 1, server = 1 }\n";
    let demo = "demo = [\"cleint 1\", \"client 1\", \"sever 1\"]\n";
    let messages = assert_fails(&protocol, &format!("{cast}{demo}"));
    assert!(
        messages.contains("cleint 1") && messages.contains("sever 1"),
        "{messages}"
    );
    let demo = "demo = [\"client 1\", \"client 1\", \"server 1\"]\n";
    let messages = assert_fails(&protocol, &format!("{cast}{demo}"));
    assert_eq!(
        messages.matches("this click has no effect").count(),
        2,
        "{messages}"
    );
}

/// Actors that keep sending messages with new values.
const UNBOUNDED_VALUES: &str = "role node outside
    a = 0
    b = 0
    c = 0
    action grow by hand
        when a < 100000
        a = a + number(self)
        b = b * 3 + a
        send hi(a, b, c, number(self)) to nodes
    on hi(v, w, x, n) from m
        a = max(a, v) + 1
        c = c + w - w / 7 * 7
        send ho(a, c, v) to m
    on ho(v, w, x) from m
        c = c - v
        b = w - w / 1000 * 1000
";

/// The memory for messages is limited, and the search continues when it is full.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow: tests/run full"]
fn random_walks_stay_within_the_memory_limit() {
    let protocol = format!("{UNBOUNDED_VALUES}search 150 orders of 9 nodes\n");
    // The limit is 2 GB in total, including threads. The numbers alone may use half a gigabyte.
    let output = verify_with_memory_limit(2_000_000, &protocol, "");
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(
        said.contains("150 random walks"),
        "{said}{}",
        String::from_utf8_lossy(&output.stderr)
    );
}

/// The scene is that of `a_scene_may_open_with_any_number_of_messages_that_wait`.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn watch_reports_the_verdict_on_a_scene_with_many_queued_messages() {
    let clicks: Vec<String> = (1..=9).map(|nth| format!("\"starter {nth}\"")).collect();
    let scenes = format!(
        "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = {{ starter = 9, node = 9 }}\nstart = [{}]\n",
        clicks.join(", ")
    );
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n")),
        ("scenes.toml", &scenes),
        ("protocols/p.protocol", MANY_QUEUED_MESSAGES),
    ]);
    watched.wait_until("a verdict", |watched| {
        watched.count_output_lines("all searches finished: no errors found") == 1
    });
}

/// An incomplete search says so, unless its limit was given explicitly.
#[test]
#[ignore = "slow: tests/run full"]
fn a_search_that_stops_at_its_limit_says_so() {
    let search = |line: &str| {
        let mut deck = deck_with_scene(
            &format!("{UNBOUNDED_VALUES}search every order of 9 nodes{line}\n"),
            "",
        );
        deck.content
            .files
            .insert("scenes.toml".to_string(), Vec::new());
        let (site, messages) = try_build(&deck);
        assert!(site.is_some(), "{messages}");
        messages
    };
    let messages = search("");
    assert!(
        messages.contains("warning: this search is incomplete: "),
        "{messages}"
    );
    assert!(
        messages.contains(" states, including all up to depth "),
        "{messages}"
    );
    assert!(
        messages.contains(" values: the contents of `hi`"),
        "{messages}"
    );
    assert_eq!(search(", states 1000"), "");
}

/// A client that may ask twice, and a server that accepts everything.
const ASKS_TWICE: &str = "role client outside
    tried = 0
    action ask by hand
        when tried < 2
        tried = tried + 1
        send ask(number(self)) to servers
role server
    got = none
    on ask(v) from c
        got = v
possible an_answer
    when CONDITION
    some s in servers: s.got != none
search every order of 1 client, 1 server
";

#[test]
fn a_possible_claim_must_survive_the_loss_of_all_messages() {
    let scene = "cast = { client = 1, server = 1 }";
    let protocol = |condition: &str| ASKS_TWICE.replace("CONDITION", condition);
    assert_eq!(
        collect_warnings(&protocol("some c in clients: c.tried < 2"), scene),
        ""
    );
    let messages = assert_fails(&protocol("1 = 1"), scene);
    for told in [
        "`an_answer` is no longer possible",
        "the shortest run that breaks it has 2 steps:",
        "If all messages in transit are lost, it is unreachable from this state",
        "server: got none",
        "found here",
        "1 error",
    ] {
        assert!(messages.contains(told), "{told}: {messages}");
    }
    let random = protocol("1 = 1").replace("every order", "10 orders");
    let messages = collect_warnings(&random, scene);
    assert!(
        messages.contains("no search checks whether `an_answer` stays possible"),
        "{messages}"
    );
}

/// A token that goes round. A node that is resting ignores it.
const TOKEN: &str = "role node
    holds = 1 if number(self) = 1 else 0 durable
    rests = no or yes
    action pass by hand
        when holds = 1
        holds = 0
        send token() to next(self)
    action rest by hand
        when RESTS
        rests = yes
    on token()
        when rests = no
        holds = 1
possible a_turn
    node(1).holds = 1
channels lose nothing
search every order of 3 nodes
";

#[test]
fn a_token_comes_round_only_where_channels_lose_nothing() {
    let scene = "cast = { node = 3 }";
    let protocol = TOKEN.replace("RESTS", "number(self) = 4");
    assert_eq!(collect_warnings(&protocol, scene), "");
    let messages = assert_fails(&protocol.replace("channels lose nothing\n", ""), scene);
    assert!(
        messages.contains("If all messages in transit are lost, it is unreachable"),
        "{messages}"
    );
    let messages = assert_fails(&TOKEN.replace("RESTS", "number(self) = 3"), scene);
    assert!(messages.contains("It is unreachable from"), "{messages}");
    let messages = assert_fails(&protocol.replace("3 nodes\n", "3 nodes, crashes\n"), scene);
    assert!(messages.contains("node 2 crashes."), "{messages}");
}

/// A server that needs a moment before it can answer.
const SLOW_SERVER: &str = "role client outside
    asked = no or yes
    action ask
        when asked = no
        asked = yes
        send ask() to servers
role server
    ready = no or yes
    served = 0
    action prepare
        when ready = no
        ready = yes
    on ask() from c when ready = yes
        served = 1
eventually an_answer for s in servers
    s.served = 1
";

#[test]
fn an_eventually_claim_must_hold_in_every_fair_run() {
    let scene = "cast = { client = 1, server = 1 }";
    let search = "search every order of 1 client, 1 server";
    let waits = SLOW_SERVER.replace("from c when ready = yes", "from c when ready = yes, queued");
    assert_eq!(collect_warnings(&format!("{waits}{search}\n"), scene), "");
    // A message that arrives too early has no effect.
    let messages = assert_fails(&format!("{SLOW_SERVER}{search}\n"), scene);
    for told in [
        "`an_answer` may never happen for server",
        "nothing more has to happen after this run:",
        "2. server gets ask() from client.",
        "server: served 0",
    ] {
        assert!(messages.contains(told), "{told}: {messages}");
    }
    let messages = assert_fails(&format!("{waits}{search}, crashes\n"), scene);
    assert!(messages.contains("server crashes."), "{messages}");
    let messages = assert_fails(&format!("{waits}{search}, losses\n"), scene);
    assert!(
        messages.contains("The messages in transit get lost"),
        "{messages}"
    );
    let alive = waits.replace("    s.served = 1\n", "    s.served = 1 or not alive(s)\n");
    assert_eq!(
        collect_warnings(&format!("{alive}{search}, crashes\n"), scene),
        ""
    );
    let messages = collect_warnings(&format!("{waits}{search}, duplicates\n"), scene);
    assert!(
        messages.contains("no search checks whether `an_answer` happens"),
        "{messages}"
    );
}

/// A voter that decides only if it votes yes.
const VOTER: &str = "role voter
    vote = any of yes or no
    done = no or yes
    action decide
        when done = no
        when vote = yes
        done = yes
eventually a_decision for v in voters
    v.done = yes
search every order of 2 voters
";

#[test]
fn an_eventually_claim_must_hold_from_every_initial_state() {
    let scene = "cast = { voter = 2 }";
    let messages = assert_fails(VOTER, scene);
    for told in [
        "`a_decision` may never happen for voter",
        ": vote no.",
        "done no",
    ] {
        assert!(messages.contains(told), "{told}: {messages}");
    }
    assert_eq!(
        collect_warnings(
            &VOTER.replace("v.done = yes", "v.done = yes or v.vote = no"),
            scene
        ),
        ""
    );
}

#[test]
fn a_message_that_a_claim_asks_about_arrives_or_gets_lost() {
    let scene = "cast = { client = 1, server = 1 }";
    let (rules, _) = SLOW_SERVER
        .split_once("eventually")
        .expect("it has a claim");
    let rules = rules.replace("from c when ready = yes", "from c when ready = yes, queued");
    let claim = "eventually quiet\n    when count(ask under way) > 0\n    \
                 count(ask under way) = 0\n";
    for faults in ["", ", losses", ", crashes", ", crashes, losses"] {
        let search = format!("search every order of 1 client, 1 server{faults}\n");
        assert_eq!(
            collect_warnings(&format!("{rules}{claim}{search}"), scene),
            "",
            "{faults}"
        );
    }
}

#[test]
fn a_scene_shows_a_run_in_which_something_never_happens() {
    let text = include_str!("../protocols/philosophers.protocol");
    let scene = "cast = { philosopher = 3 }\nfind = \"nobody_starves\"\n";
    let messages = assert_fails(text, scene);
    assert!(
        messages.contains("`nobody_starves` always happens in this scene"),
        "{messages}"
    );
    let (site, messages) = try_build(&deck_with_scene(
        text,
        &format!("{scene}without = [\"clean\"]\n"),
    ));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let pages = site
        .files
        .iter()
        .filter(|(path, _)| path.ends_with(".html"));
    let pages: Vec<String> = pages.map(|(_, page)| page.text()).collect();
    for told in [
        "From here on, these steps repeat forever.",
        "✕ “Nobody starves” does not hold: the same steps",
    ] {
        assert!(
            pages.iter().filter(|page| page.contains(told)).count() >= 2,
            "{told}"
        );
    }
}

/// A lock that prefers processes with low numbers.
const UNFAIR_LOCK: &str = "role process, processes outside
    state = idle or waiting or inside
    action ask after 100
        when state = idle
        state = waiting
        send ask() to locks
    on enter()
        state = inside
    action leave after 100
        when state = inside
        state = idle
        send left() to locks
role lock
    holder = none
    asked = {}
    on ask() from p
        add p to asked
    action admit
        when holder = none and asked != {}
        holder = process(1) if process(1) in asked else process(2) if process(2) in asked else process(3)
        remove holder from asked
        send enter() to holder
    on left() from p
        holder = none
eventually a_turn for p in processes
    when p.state = waiting
    p.state = inside
";

#[test]
fn a_story_may_end_in_a_loop() {
    let scene = |last: &str| {
        format!(
            "cast = {{ process = 3, lock = 1 }}\ndrive = \"auto\"\nstory = [
  {{ say = \"Process 1 is inside.\", until = \"process(1).state = inside\" }},
  {{ say = \"Process 3 waits.\", until = {last} }},
  {{ say = \"It never gets in.\", until = \"a_turn\" }},
]\n"
        )
    };
    let (site, messages) = try_build(&deck_with_scene(
        UNFAIR_LOCK,
        &scene("\"process(3).state = waiting\""),
    ));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let pages: Vec<_> = site.files.values().map(|it| it.text()).collect();
    for told in [
        "From here on, these steps repeat forever.",
        "the same steps repeat forever",
        "↻",
    ] {
        assert!(pages.iter().any(|page| page.contains(told)), "{told}");
    }
    let messages = assert_fails(UNFAIR_LOCK, &scene("\"a_turn\""));
    assert!(
        messages.contains("`a_turn` can only end a story"),
        "{messages}"
    );
    let fair = UNFAIR_LOCK.replace("if process(2) in asked", "if not process(3) in asked");
    let fair = fair.replace("if process(1) in asked", "if asked = {process(1)}");
    let messages = assert_fails(&fair, &scene("\"process(3).state = waiting\""));
    assert!(
        messages.contains("no run goes on forever without `a_turn`"),
        "{messages}"
    );
}

/// A story may reset a register by choosing its initial value again, but that is no loop of the
/// protocol.
#[test]
fn a_story_cannot_end_in_a_loop_of_first_values() {
    let text = "role voter outside
    vote = any of yes or no
    asked = no
    action ask by hand
        when asked = no
        asked = yes
eventually always agreed
    all v in voters: v.vote = yes
";
    let scene = "cast = { voter = 1 }\nstory = [
  { say = \"Voter 1 says no.\", do = \"voter 1: vote no\" },
  { say = \"Voter 1 says yes.\", do = \"voter 1: vote yes\" },
  { say = \"That never lasts.\", until = \"agreed\" },
]\n";
    let messages = assert_fails(text, scene);
    assert!(
        messages.contains("no run goes on forever without `agreed`"),
        "{messages}"
    );
}

#[test]
fn an_action_by_hand_needs_no_guard_if_clicks_are_bounded() {
    let text = "role node
    heard = 0
    action ask by hand
        send hello() to others
    on hello()
        heard = 1
";
    assert_builds(
        &format!("{text}search every order of 2 nodes, clicks 2\n"),
        "cast = { node = 2 }\n",
    );
}

#[test]
fn a_claim_called_rest_is_not_what_a_sentence_waits_for() {
    let text = format!(
        "{ASKING_CLIENT}{RESTARTING_SERVER}goal rest\n    some s in servers: s.got != none\n"
    );
    let story = "story = [{ say = \"The client asks.\", do = \"client 1\", until = \"rest\" }]\n";
    let messages = assert_builds(
        &text,
        &format!("cast = {{ client = 1, server = 1 }}\n{story}"),
    );
    assert!(messages.contains("not for the claim `rest`"), "{messages}");
}

#[test]
fn a_guard_may_be_one_of_two_conditions() {
    let back = RESTARTING_SERVER.replace(
        "when loops = yes",
        "when loops = yes if got = 9 else got = 8",
    );
    assert_builds(
        &format!("{ASKING_CLIENT}{back}"),
        "cast = { client = 1, server = 1 }\n",
    );
}

#[test]
fn a_sentence_waits_for_several_things_in_a_list() {
    let scene = |until: &str| {
        format!(
            "cast = {{ client = 1, server = 2 }}\n\
             story = [{{ say = \"Both are asked.\", do = \"client 1\", until = {until} }}]\n"
        )
    };
    let text = format!("{ASKING_CLIENT}{RESTARTING_SERVER}");
    let messages = assert_fails(&text, &scene("\"server 1 gets ask and server 2 gets ask\""));
    let list = "[\"server 1 gets ask\", \"server 2 gets ask\"]";
    assert!(messages.contains(list), "{messages}");
    assert_builds(&text, &scene(list));
}

#[test]
fn a_guard_may_follow_the_word_queued() {
    let back = RESTARTING_SERVER.replace(
        "on ask(v) from c",
        "on ask(v) from c, queued when got = none",
    );
    assert_builds(
        &format!("{ASKING_CLIENT}{back}"),
        "cast = { client = 1, server = 1 }\n",
    );
}

#[test]
fn a_register_may_be_called_like_a_word_of_another_role() {
    let asks = ASKING_CLIENT.replace("no or yes", "no or got");
    let text = format!(
        "{}{RESTARTING_SERVER}",
        asks.replace("sent = yes", "sent = got")
    );
    assert_builds(&text, "cast = { client = 1, server = 1 }\n");
}

/// Two processes that read each other's state. `enter` is enabled only intermittently, so it needs
/// strong fairness (`fairly`).
pub const TURNS: &str = "role process, processes
    state = out or waiting or inside
    action come
        when state = out
        state = waiting
    action enter after 100 fairly
        when state = waiting and all q in others: q.state != inside
        state = inside
    action leave
        when state = inside
        state = out
eventually a_turn for p in processes
    when p.state = waiting
    p.state = inside
    say \"{p} waits for ever.\"
";

#[test]
fn an_action_may_ask_for_a_fair_turn() {
    let text = format!("{TURNS}search every order of 2 processes\n");
    let scene = "cast = { process = 2 }\n";
    assert_builds(&text, scene);
    let messages = assert_fails(&text.replace(" fairly", ""), scene);
    assert!(
        messages.contains("`a_turn` may never happen for process"),
        "{messages}"
    );
    assert!(messages.contains("waits for ever."), "{messages}");
    let messages = assert_fails(&text.replace("after 100 fairly", "by hand fairly"), scene);
    assert!(messages.contains("remove `fairly`"), "{messages}");
}

#[test]
fn eventually_always_fails_if_the_condition_does_not_last() {
    let text = |claim: &str| {
        format!(
            "role lamp\n    light = 0\n    times = 0\n    action switch\n        when times < 3\n        \
             times = times + 1\n        light = 1 - light\neventually {claim}\n    \
             lamp(1).light = 1\nsearch every order of 1 lamp\n"
        )
    };
    let scene = "cast = { lamp = 1 }\n";
    assert_builds(&text("bright"), scene);
    assert_builds(&text("always bright"), scene);
    let blinks = text("always bright").replace("when times < 3", "when times < 4");
    let messages = assert_fails(&blinks, scene);
    assert!(
        messages.contains("`bright` may never hold permanently"),
        "{messages}"
    );
    assert_builds(&blinks.replace("always ", ""), scene);
    let for_ever = text("always bright").replace("times = times + 1", "times = 1 - times");
    assert!(assert_fails(&for_ever, scene).contains("these steps repeat forever"));
}

#[test]
fn a_scene_shows_a_run_after_which_something_is_impossible() {
    let scene = "cast = { fork = 2, eater = 2 }\ndrive = \"auto\"\nfind = \"a_meal\"\n";
    let (site, messages) = try_build(&deck_with_scene(FORKS, scene));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let shown = |site: &Site| {
        let pages = site.files.values().map(|it| it.text());
        pages
            .filter(|it| it.contains("✕ Forks 1 and 2 are taken, and nobody has both."))
            .count()
    };
    assert!(shown(&site) > 0);
    // The second build takes the run from the cache, and validates it before showing it.
    let (again, _) = try_build(&Inputs {
        checks: site.checks.clone(),
        ..deck_with_scene(FORKS, scene)
    });
    let again = again.expect("it builds again");
    assert_eq!((again.files, again.checks), (site.files, site.checks));
    let one = scene.replace("eater = 2", "eater = 1");
    let messages = assert_fails(FORKS, &one);
    assert!(
        messages.contains("`a_meal` always stays possible in this scene"),
        "{messages}"
    );
}

/// A server that keeps the largest number that it has heard or, wrongly, the last one.
const WITH_DISABLED_LINES: &str = "role client outside
    sent = 0
    action go_on by hand
        when sent < 2
        sent = sent + 1
        send hear(sent) to servers
role server
    last = 0
    on hear(n) from c                @never off
        last = 0
    on hear(n) from c
        last = max(last, n)          @newest
        last = n                     @latest off
        if n = 1                     @unused off
            last = 9
never decreases server.last
search every order of 1 client, 1 server
";

#[test]
fn a_disabled_line_exists_only_where_a_scene_enables_it() {
    let page = |scene: &str| {
        let scene = format!("cast = {{ client = 1, server = 1 }}\n{scene}");
        let (site, messages) = try_build(&deck_with_scene(WITH_DISABLED_LINES, &scene));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        assert_eq!(messages, "", "{scene}");
        let pages = site
            .files
            .iter()
            .filter(|(path, _)| path.ends_with(".html"));
        pages.map(|(_, page)| page.text()).collect::<String>()
    };
    let without = page("");
    assert!(without.contains("<u>newest</u>") && !without.contains("<u>latest</u>"));
    assert!(
        without.contains("<div hidden></div>"),
        "a rule that is off keeps its place"
    );
    let with = page("with = [\"latest\"]\nwithout = [\"newest\"]\nfind = \"server.last\"\n");
    assert!(with.contains("<u>latest</u>") && with.contains("<s>last = max(last, n) <u>newest"));
    assert!(!with.contains("<u>unused</u>") && with.contains("had last 2 and now has last 1"));
    let switched = page("switches = [\"latest\"]\n");
    assert!(
        switched.contains("<code data-line='latest' class='struck'>"),
        "{switched}"
    );
    assert!(switched.contains("\"off\":[\"latest\"]") && switched.contains("never decreases"));
    let advice = collect_warnings(
        WITH_DISABLED_LINES,
        "cast = { client = 1, server = 1 }\nwith = [\"newest\"]\n",
    );
    assert!(
        advice.contains("the line `@newest` is already enabled"),
        "{advice}"
    );
}

#[test]
fn crashes_where_everybody_stands_outside_are_a_mistake() {
    let protocol = format!(
        "{ASKING_CLIENT}role server outside\n    got = 5\n    on ask(v) from c\n        got = v\n    action rest by \
         hand\n        when got != 5\n        got = 5\nsearch every order of 1 client, 1 server"
    );
    let scene = "cast = { client = 1, server = 1 }";
    assert_eq!(collect_warnings(&format!("{protocol}\n"), scene), "");
    let messages = assert_fails(&format!("{protocol}, crashes\n"), scene);
    assert!(
        messages.contains("no actor can crash, because every role is `outside`"),
        "{messages}"
    );
}

/// `by hand` only means that an action happens on a click. An actor that is not declared `outside`
/// crashes like all others, and authors who may not know that get a warning.
#[test]
fn an_actor_with_manual_actions_can_crash_unless_its_role_is_outside() {
    let text = |role: &str, search: &str| {
        format!(
            "role {role}
    sent = no or yes durable
    asked = no or yes
    action ask by hand
        when sent = no
        sent = yes
        asked = yes
        send ask() to servers
role server
    got = 0
    on ask() from c
        got = 1
invariant asked_once
    all c in clients: c.sent = c.asked
search every order of 1 client, 1 server{search}
"
        )
    };
    let scene = "cast = { client = 1, server = 1 }\n";
    assert_eq!(
        collect_warnings(&text("client outside", ", crashes"), scene),
        ""
    );
    assert_eq!(collect_warnings(&text("client", ""), scene), "");
    let told = assert_fails(&text("client", ", crashes"), scene);
    for words in [
        "`asked_once` does not hold",
        "client crashes",
        "`role client outside`",
    ] {
        assert!(told.contains(words), "{words}: {told}");
    }
    let held =
        text("client", ", crashes").replace("asked = no or yes", "asked = no or yes durable");
    let told = collect_warnings(&held, scene);
    assert!(
        told.contains("clients can crash too, because no role is `outside`"),
        "{told}"
    );
    let told = collect_warnings(
        &held.replace(", crashes", ""),
        &format!("{scene}faults = [\"kill\"]\n"),
    );
    assert!(
        told.contains("`role client outside` if they are not part of it"),
        "{told}"
    );
    let story = "story = [{ say = \"It crashes.\", do = \"kill client 1\" }]\n";
    assert_eq!(collect_warnings(&held, &format!("{scene}{story}")), "");
}

/// Returns a protocol with a lock that expires after 5,000 ms. `hold_ms` is the range of time for
/// which clients hold it.
fn lease_protocol(hold_ms: &str, search: &str) -> String {
    format!(
        "role client outside
    phase = idle or waiting or holding or done
    action ask by hand
        when phase = idle
        phase = waiting
        send ask() to locks
    on grant() from l
        phase = holding
    action let_go after {hold_ms}
        when phase = holding
        phase = done
role lock
    free = yes or no
    line = []
    on ask() from c
        append c to line
    action grant
        when free = yes and line != []
        free = no
        send grant() to first(line)
        drop first of line
    action take_back after 5000 to 5000
        when free = no
        free = yes
invariant one_holder
    all a, b in clients: a = b or a.phase != holding or b.phase != holding
goal both
    all c in clients: c.phase = done
outcome lock.free
search {search} of 2 clients, 1 lock
"
    )
}

#[test]
fn a_lease_is_safe_in_timed_runs_but_not_in_every_order() {
    let scene = "cast = { client = 2, lock = 1 }\ndrive = \"auto\"\nseeds = [1, 2]";
    let soon = "2000 to 3000";
    assert_eq!(
        collect_warnings(&lease_protocol(soon, "2000 runs"), scene),
        ""
    );
    // In some orders, the lock expires before its holder releases it.
    let messages = assert_fails(&lease_protocol(soon, "every order"), scene);
    assert!(
        messages.contains("`one_holder` does not hold"),
        "{messages}"
    );
    assert!(
        messages.contains("`search 10000 runs of …` respects them"),
        "{messages}"
    );
    let messages = assert_fails(&lease_protocol("5500 to 6000", "2000 runs"), scene);
    for told in [
        "`one_holder` does not hold",
        "this run breaks it; there may be a shorter one:",
        " ms: client ",
        "client 1: phase holding",
        "client 2: phase holding",
        "1 error",
    ] {
        assert!(messages.contains(told), "{told}: {messages}");
    }
    // Both clients ask, both get the lock, and it expires in between. None of these steps can be
    // left out.
    let run = messages
        .lines()
        .filter(|line| line.contains(" ms: client "))
        .count();
    assert!(run <= 4, "{messages}");
}

/// The cached result of timed runs is not reused when the scene is searched in every order.
#[test]
fn a_scene_is_searched_again_when_its_protocol_leaves_the_clock() {
    let scene = "cast = { client = 2, lock = 1 }\ndrive = \"auto\"\nseeds = [1, 2]";
    let goal = "goal both\n    all c in clients: c.phase = done\n";
    let soon = |search: &str| lease_protocol("2000 to 3000", search).replace(goal, "");
    let timed = deck_with_scene(&soon("2000 runs"), scene);
    let kept = try_build(&timed)
        .0
        .expect("it holds on a clock")
        .checks
        .clone();
    let alone = soon("every order").replace("of 2 clients", "of 1 client");
    let again = Inputs {
        checks: kept,
        ..deck_with_scene(&alone, scene)
    };
    let (site, messages) = try_build(&again);
    assert!(
        site.is_none(),
        "what was found on a clock is taken for every order"
    );
    assert!(
        messages.contains("`one_holder` does not hold"),
        "{messages}"
    );
}

#[test]
fn runs_on_a_clock_are_the_same_on_any_number_of_threads() {
    let program = parse_protocol(&lease_protocol("5500 to 6000", "2000 runs"));
    let cluster = Cluster::new(&[2, 1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let question = SearchSpec {
        rules,
        start: World::initial(rules).expect("it has first values"),
        drive: Drive::Auto,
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
    let found = [1, 2, 3].map(|threads| {
        let bounds = ResourceLimits {
            states_max: 1_000,
            bytes_max: 1 << 20,
            infinite_states_max: usize::MAX,
            threads,
        };
        let report = timed::search(&question, 1, 500, bounds, &mut |_, _| {
            ControlFlow::Continue(())
        });
        let broken = report.counterexample.expect("it breaks");
        (
            report.complete,
            format!("{:?} {:?}", broken.violation, broken.events),
        )
    });
    assert!(found.iter().all(|one| *one == found[0]), "{found:#?}");
}

/// Heartbeats with an invariant that only eight consecutive losses can violate, which in practice
/// takes a partition.
const HEARTBEATS: &str = "role owner outside
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send go() to servers
role server
    n = 0
    goes = no or yes
    on go() from o
        goes = yes
    action beat after 500 to 500
        when goes = yes and n < 60
        n = n + 1
        send beat(n) to watchers
role watcher
    last = 0
    gap = 0
    on beat(k) from s
        gap = max(gap, k - last)
        last = max(last, k)
invariant heard
    all w in watchers: w.gap < 9
search 200 runs of 1 owner, 1 server, 1 watcher
";

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn on_a_clock_partitions_cut_actors_off_for_a_while() {
    let scene = "cast = { owner = 1, server = 1, watcher = 1 }\ndrive = \"auto\"\n";
    assert_builds(HEARTBEATS, scene);
    let messages = assert_fails(
        &HEARTBEATS.replace("1 watcher\n", "1 watcher, partitions\n"),
        scene,
    );
    assert!(messages.contains("`heard` does not hold"), "{messages}");
    // Readers may cause the same fault, so the search of their possible clicks includes it.
    let messages = assert_fails(HEARTBEATS, &format!("{scene}faults = [\"isolate\"]\n"));
    assert!(messages.contains("`heard` does not hold"), "{messages}");

    let program = parse_protocol(HEARTBEATS);
    let cluster = Cluster::new(&[1, 1, 1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let question = SearchSpec {
        rules,
        start: World::initial(rules).expect("it has first values"),
        drive: Drive::Auto,
        faults: Faults {
            losses: true,
            isolates: true,
            ..Faults::default()
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    let bounds = ResourceLimits {
        states_max: 1_000,
        bytes_max: 1 << 20,
        infinite_states_max: usize::MAX,
        threads: 2,
    };
    let go_on = &mut |_: u64, _: u64| ControlFlow::Continue(());
    let broken = |seed| timed::search(&question, seed, 200, bounds, go_on).counterexample;
    let steps = (1..20).filter_map(broken).map(|run| run.events);
    let is_for_a_while = |events: Vec<Event>| {
        let steps: Vec<Step> = events.iter().map(|event| event.step).collect();
        let cut = steps
            .iter()
            .position(|step| matches!(step, Step::ActorFault(Fault::Isolate | Fault::Split, _)));
        let healed = steps
            .iter()
            .position(|step| matches!(step, Step::ActorFault(Fault::Heal, _)));
        cut.is_some() && cut < healed
    };
    assert!(
        steps.into_iter().any(is_for_a_while),
        "what is lost in a row is lost by who is cut off"
    );
}

/// Servers that never stop sending, so that a demo cannot end.
#[cfg(target_os = "linux")]
const FLOOD: &str = "role client outside
    sent = no or yes
    action ask by hand
        when sent = no
        sent = yes
        send go() to servers
role server
    x = 0
    on go() from c
        x = 1
    action tick after 1
        when x > 0
        x = x + 1
        send echo(x) to others
    on echo(n) from s
        x = max(x, n)
";

/// Thousands of messages at thousands of moments must not all be stored, because that would take 4
/// GB.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow: tests/run full"]
fn a_demo_that_never_ends_is_a_mistake_before_it_takes_the_memory() {
    let scene = "[scene.a]\nslides = [0]\nprotocol = \"p\"\ndrive = \"auto\"\n\
                 cast = { client = 1, server = 9 }\ndemo = [\"client 1\"]\n";
    let output = verify_with_memory_limit(1_500_000, FLOOD, scene);
    let told = String::from_utf8_lossy(&output.stderr);
    assert!(
        told.contains("the run never settles after this click"),
        "{told}"
    );
}

/// Runs `synod verify` on a deck, with its virtual memory limited to `kilobytes`.
#[cfg(target_os = "linux")]
fn verify_with_memory_limit(kilobytes: u32, protocol: &str, scenes: &str) -> std::process::Output {
    let folder = tempfile::TempDir::new().expect("a folder can be made");
    let path = |name: &str| folder.path().join("content").join(name);
    std::fs::create_dir_all(path("protocols")).expect("it can be made");
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    for (name, text) in [
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &table),
        ("scenes.toml", scenes),
        ("protocols/p.protocol", protocol),
    ] {
        std::fs::write(path(name), text).expect("it can be written");
    }
    let limited = format!("ulimit -v {kilobytes}; exec \"$0\" verify");
    std::process::Command::new("sh")
        .args(["-c", &limited, synod_binary()])
        .current_dir(folder.path())
        .output()
        .expect("a shell starts")
}

/// When readers choose which message arrives next, all other messages arrive at once, and their
/// receivers may act several times before the next move. The states in between must be checked too.
#[test]
fn a_violation_between_two_moves_is_found() {
    let program = parse_protocol(
        "role client outside
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send ask() to server(1)
role server
    n = 0
    on ask() from c
        n = 1
    action settle
        when n = 1
        n = 2
invariant settled
    all s in servers: s.n = 1 implies all c in clients: c.asked = no
",
    );
    let cluster = Cluster::new(&[1, 1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let question = SearchSpec {
        rules,
        start: World::initial(rules).expect("it has first values"),
        drive: Drive::Network(0),
        faults: Faults::default(),
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    let bounds = ResourceLimits {
        states_max: 1_000,
        bytes_max: 1 << 20,
        infinite_states_max: usize::MAX,
        threads: 1,
    };
    let found = breadth_first::search(&question, bounds, &mut |_, _| ControlFlow::Continue(()));
    assert!(found.counterexample.is_some(), "{found:?}");
}

/// The player skips claims that are too expensive. The cost estimate must use the declared limit,
/// not the maximum list length of 32.
#[test]
fn a_claim_about_entries_up_to_a_limit_costs_as_much_as_the_limit_says() {
    let program = parse_protocol(
        "limit entries = 2
role node
    n = 0
    action go
        when n < entries
        n = n + 1
invariant counts
    all a, b, c in 1 to entries: a + b + c > 0
",
    );
    let (_, claim) = program.claims_with_ids().next().expect("it has one");
    let cost = |entries| claims::max_claim_eval_cost(claim, &Cluster::new(&[1], vec![entries]));
    assert!(
        cost(2) < 200 && cost(20) > 8_000,
        "{} {}",
        cost(2),
        cost(20)
    );
}

/// A service that charges once for each key. `RULE` stands for the lines that decide.
const PAYMENTS: &str = "role shop outside
    tries = 0
    action pay by hand
        when tries < 2
        tries = tries + 1
        send charge(17) to bank
role bank
    charged = 0
    keys = []
    on charge(key)
RULE
invariant charged_once
    bank.charged <= 40
";

#[test]
fn a_failed_find_names_the_branches_that_a_label_has_removed() {
    let scene = "cast = { shop = 1, bank = 1 }\nwithout = [\"key\"]\nfind = \"charged_once\"\n";
    let charge = "            append key to keys\n            charged = charged + 40";
    for (condition, removed) in [
        (
            "if key in keys @key\n            say \"Again.\"\n        else",
            "its `else`",
        ),
        ("if not (key in keys) @key", "the lines below it"),
    ] {
        let protocol = PAYMENTS.replace("RULE", &format!("        {condition}\n{charge}"));
        let messages = assert_fails(&protocol, scene);
        let note = format!("without `@key`, this `if` is removed together with {removed}");
        assert!(messages.contains(&note), "{messages}");
    }
}

#[test]
fn an_invariant_whose_registers_a_crash_resets_gets_one_warning() {
    let rule = "        when not (key in keys)
        append key to keys
        charged = charged + 40";
    let search = "search every order of 1 shop, 1 bank, crashes\n";
    let protocol = PAYMENTS.replace("RULE", rule) + search + search;
    let count_warnings = |protocol: &str| {
        let messages = assert_builds(protocol, "cast = { shop = 1, bank = 1 }\n");
        messages.matches("a crash resets all that it reads").count()
    };
    assert_eq!(count_warnings(&protocol), 1);
    assert_eq!(count_warnings(&protocol.replace(", crashes", "")), 0);
    let scene = "cast = { shop = 1, bank = 1 }\nfaults = ['kill', 'restart']\n";
    for protocol in [&protocol, &protocol.replace(search, "")] {
        let messages = assert_builds(protocol, scene);
        assert_eq!(
            messages.matches("a crash resets all").count(),
            1,
            "{messages}"
        );
    }

    let durable = protocol.replace("    charged = 0", "    charged = 0 durable");
    assert_fails(&durable, "cast = { shop = 1, bank = 1 }\n");
    assert_eq!(
        count_warnings(&durable.replace("    keys = []", "    keys = [] durable")),
        0
    );
}
