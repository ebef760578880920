//! Scenes that leave out a line or ask for a run: what the build finds for them, and its messages
//! if it finds nothing.

use crate::course::lessons::read_clean_content;
use protocol::value::Value;
use scene::schema::{ProtocolUse, SceneKey, ValueType};
use support::deck::{
    HEADER, build_or_panic, make_inputs, page_html, paxos_without_searches, try_build,
};
use support::reference_runs;
use support::suite::sample;
use synod::site::Inputs;
use verify::cache::ResultCache;

/// Returns a deck with one slide whose scene plays Paxos, without the protocol's large searches.
fn paxos_deck(scene: &str) -> Inputs {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = format!("[scene.a]\nslides = [0]\nprotocol = \"paxos\"\n{scene}");
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    deck.content.files.insert(
        "protocols/paxos.protocol".to_string(),
        paxos_without_searches().into_bytes(),
    );
    deck
}

const SMALL: &str = "cast = { client = 2, proposer = 2, acceptor = 3, learner = 1 }\n";

#[test]
fn a_scene_without_a_line_may_break_and_shows_how() {
    let deck = paxos_deck(&format!(
        "{SMALL}without = [\"adopt\"]\nfind = \"elections_agree\"\n"
    ));
    let (site, messages) = try_build(&deck);
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    assert!(
        site.checks.contains("\"broken\":\"elections_agree\""),
        "{}",
        site.checks
    );
    // The page is the same if the run comes from the cache.
    let again = Inputs {
        checks: site.checks.clone(),
        ..deck
    };
    let kept = try_build(&again).0.expect("it builds");
    assert_eq!(
        page_html(&site, "index.html"),
        page_html(&kept, "index.html")
    );
    assert_eq!(site.checks, kept.checks);
}

/// The slide's run stops at the decisive moment and names the values involved: in the list, in the
/// diagram, and on paper.
#[test]
fn a_run_that_breaks_a_claim_or_reaches_a_goal_stops_there_and_says_whose_values_do() {
    for (scene, words, sign) in [
        (
            "without = [\"adopt\"]\nfind = \"elections_agree\"\n",
            "✕ Proposer 1 says that add 10 was elected, \
             but proposer 2 says that double was.",
            '✕',
        ),
        (
            "find = \"duel\"\n",
            "● Proposer 1 and proposer 2 have both failed and must try again.",
            '●',
        ),
        (
            "without = [\"adopt\"]\nlimits = { tries = 1 }\ndemo = [\"client 1\", \"drop client 1 > proposer 2 @ 0ms\", \"client 2\", \
             \"proposer 1\", \"acceptor 1\", \"acceptor 2\", \"proposer 1\", \"acceptor 1\", \
             \"acceptor 2\", \"proposer 2\", \"acceptor 2\", \"acceptor 3\", \"acceptor 3\", \
             \"acceptor 3\", \"proposer 2\"]\n",
            "✕ Add 10 was elected, but now proposer 2 is proposing double.",
            '✕',
        ),
    ] {
        let (site, messages) = try_build(&paxos_deck(&format!("{SMALL}{scene}")));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        let (slide, paper) = (
            page_html(&site, "index.html"),
            page_html(&site, "print.html"),
        );
        for text in [&slide, &paper] {
            assert!(
                text.contains(&format!("data-end=\"{sign}\"")),
                "{scene}: no line across"
            );
        }
        let told = slide
            .split("<ol class=\"story\">")
            .nth(1)
            .expect("there is a list");
        let told = told.split("</ol>").next().expect("it ends");
        let last = told.rsplit("<li>").next().expect("there are steps");
        assert!(last.contains(words), "{scene}: {told}");
        let caption = paper
            .rsplit("<figcaption>")
            .next()
            .expect("there are key frames");
        assert!(caption.contains(words), "{scene}: {caption}");
    }
}

/// What never happens has a sentence for readers, to which the page adds the values.
#[test]
fn a_claim_about_steps_is_broken_in_its_own_words() {
    let protocol = "role shop\n    price = 1\n    action sell by hand\n        when price = 1\n        \
                    price = 0\nnever decreases shop.price\n    say \"It sells at an old price.\"\n";
    let scene = "cast = { shop = 1 }\nfind = \"shop.price\"\n";
    let page = page_html(
        &build_or_panic(&deck_with_protocol(protocol, scene)),
        "index.html",
    );
    let said = "✕ It sells at an old price: shop had price 1 and now has price 0.";
    assert!(page.contains(said), "{:?}", step_sentences(&page));
}

#[test]
fn a_claim_about_steps_without_words_says_who_has_changed_and_how() {
    let protocol = "role shop\n    price = 1\n    action sell by hand\n        when price = 1\n        \
                    price = 0\nnever decreases shop.price\n";
    let scene = "cast = { shop = 1 }\nfind = \"shop.price\"\n";
    let page = page_html(
        &build_or_panic(&deck_with_protocol(protocol, scene)),
        "index.html",
    );
    let said = "✕ Shop had price 1 and now has price 0.";
    assert!(page.contains(said), "{:?}", step_sentences(&page));
}

#[test]
fn roles_have_english_plurals() {
    let deck = |plural: &str| {
        let protocol = format!(
            "role process\n    price = 1\n    action sell by hand\n        when price = 1\n        \
             price = 0\ninvariant cheap\n    all p in {plural}: p.price < 2\n"
        );
        deck_with_protocol(&protocol, "cast = { process = 3 }\n")
    };
    let page = page_html(&build_or_panic(&deck("processes")), "index.html");
    assert!(page.contains("3 processes"), "{:?}", step_sentences(&page));

    let (site, messages) = try_build(&deck("processs"));
    assert!(
        site.is_none() && messages.contains("`processes`"),
        "{messages}"
    );
}

#[test]
fn a_scene_may_play_without_showing_what_actors_hold() {
    for (registers, shows) in [("", true), ("registers = {}\n", false)] {
        let (site, messages) = try_build(&paxos_deck(&format!("{SMALL}{registers}")));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        let slide = page_html(&site, "index.html");
        assert_eq!(slide.contains("class=\"value"), shows, "{registers}");
    }
}

/// The page shows the whole run to readers without scripts, and paper one more step per sentence.
#[test]
fn a_scene_may_have_a_line_for_each_actor() {
    let story = "picture = \"lines\"\nstory = [\n  { say = \"A\", do = \"client 1\" },\n  \
                 { say = \"B\", until = \"proposer 1 gets request\" },\n]\n";
    let (site, messages) = try_build(&paxos_deck(&format!("{SMALL}{story}")));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let events = |html: &str| html.matches("<circle cx").count();
    let slide = page_html(&site, "index.html");
    let (_, lines) = slide
        .split_once("class=\"history wide\"")
        .expect("the picture has lines");
    let all = events(lines.split("class=\"beside\"").next().expect("it ends"));
    assert!(!slide.contains("class=\"value"), "values stand at events");
    let paper = page_html(&site, "print.html");
    let frames: Vec<usize> = paper
        .split("class=\"history\"")
        .skip(2)
        .map(events)
        .collect();
    assert!(all > 1, "{lines}");
    assert_eq!(frames, [1, all]);
}

#[test]
fn readers_see_what_a_protocol_says_to_them_and_no_other_comments() {
    let mut deck = paxos_deck(SMALL);
    let protocol = deck
        .content
        .files
        .get_mut("protocols/paxos.protocol")
        .expect("it is there");
    let text = String::from_utf8(std::mem::take(protocol)).expect("it is text");
    let own = text
        .lines()
        .filter(|line| !line.starts_with('#'))
        .collect::<Vec<_>>()
        .join("\n");
    let with = |comments: &str| format!("{comments}\n{own}\n").into_bytes();
    *protocol =
        with("# Private.\n#: As in **“Paxos”**:\n#:\n#: - one\n#:   line\n# Hidden.\n#: - two");
    let slide = page_html(&try_build(&deck).0.expect("it builds"), "index.html");
    assert!(slide.contains("About this protocol"), "{slide}");
    assert!(
        slide.contains("<p>As in <strong>“Paxos”</strong>:</p>"),
        "{slide}"
    );
    assert!(slide.contains("line") && !slide.contains("Private.") && !slide.contains("Hidden."));
    // An error is reported where it is.
    let files = &mut deck.content.files;
    files.insert(
        "protocols/paxos.protocol".to_string(),
        with("# Private.\n#: A [link](9.html)."),
    );
    let (_, messages) = try_build(&deck);
    assert!(messages.contains("paxos.protocol:2:"), "{messages}");
    deck.content
        .files
        .insert("protocols/paxos.protocol".to_string(), with("# Private."));
    let slide = page_html(&try_build(&deck).0.expect("it builds"), "index.html");
    assert!(!slide.contains("About this protocol"));
}

#[test]
fn a_scene_finds_the_run_that_reaches_a_goal() {
    for drive in ["step", "auto"] {
        let scene = format!("{SMALL}drive = \"{drive}\"\nfind = \"duel\"\n");
        let (site, messages) = try_build(&paxos_deck(&scene));
        assert!(site.is_some(), "{drive}: {messages}");
    }
}

/// The search removes messages that can have no more effect, based on registers that never
/// decrease. This must not affect whether it finds a run, nor the length of the run.
#[test]
#[ignore = "slow: tests/run full"]
fn a_scene_finds_as_short_a_run_where_no_message_is_dead() {
    let cast = "cast = { client = 2, proposer = 2, acceptor = 2, learner = 1 }\n\
                faults = [\"kill\", \"restart\"]\nlimits = { tries = 1 }\nbudget = { states = 1000000 }\n";
    let run = |label: &str, keeps: &dyn Fn(&&str) -> bool| {
        let scene = format!("{cast}without = [\"{label}\"]\nfind = \"elections_agree\"\n");
        let mut deck = paxos_deck(&scene);
        let lines: Vec<String> = paxos_without_searches()
            .lines()
            .filter(keeps)
            .map(|it| format!("{it}\n"))
            .collect();
        let text = lines.concat().into_bytes();
        deck.content
            .files
            .insert("protocols/paxos.protocol".to_string(), text);
        let (site, messages) = try_build(&deck);
        let Some(site) = site else {
            assert!(
                messages.contains("no run of this scene leads to"),
                "{scene}{messages}"
            );
            return None;
        };
        ResultCache::read(&site.checks)
            .facts
            .into_values()
            .map(|facts| (facts.run.len(), facts.states))
            .max()
    };
    let mut fewer = 0;
    for label in [
        "adopt",
        "quorum",
        "majority",
        "promise",
        "fence",
        "obey",
        "keep-promise",
    ] {
        let reduced = run(label, &|_| true);
        let whole = run(label, &|line| !line.starts_with("never "));
        assert_eq!(
            reduced.map(|(run, _)| run),
            whole.map(|(run, _)| run),
            "{label}"
        );
        fewer += usize::from(reduced.map(|(_, states)| states) < whole.map(|(_, states)| states));
    }
    assert!(fewer > 0, "nothing is taken out");
}

/// From the beginning, the run would be longer, and readers would not know why it goes this way.
#[test]
fn a_search_begins_where_the_story_ends() {
    let told = |story: &str| {
        let scene = format!("{SMALL}without = [\"adopt\"]\n{story}find = \"elections_agree\"\n");
        let (site, messages) = try_build(&paxos_deck(&scene));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        let page = page_html(&site, "index.html");
        let (_, told) = page.split_once("id=\"told\"><li>").expect("it has a story");
        let (told, _) = told.split_once("</ol>").expect("it ends");
        told.split("<li>").map(str::to_string).collect::<Vec<_>>()
    };
    let story = "story = [{ say = \"Client 1 asks.\", do = \"client 1\", \
                 until = \"proposer 1 gets request\" }]\n";
    let (found, follows) = (told(""), told(story));
    assert_eq!(follows[0], "Client 1 asks.");
    assert!(
        follows.len() > 2 && !found.contains(&follows[0]),
        "{follows:#?}"
    );
    assert!(
        follows.last().is_some_and(|last| last.contains('✕')),
        "{follows:#?}"
    );
}

#[test]
fn a_goal_that_no_run_reaches_is_a_mistake_of_the_scene() {
    let scene = "cast = { client = 1, proposer = 1, acceptor = 1, learner = 1 }\nfind = \"duel\"\n";
    let (site, messages) = try_build(&paxos_deck(scene));
    assert!(site.is_none());
    assert!(
        messages.contains("no run of this scene leads to `duel`"),
        "{messages}"
    );
    assert!(messages.contains("content/scenes.toml:5:8"), "{messages}");
}

/// With only one try, proposers cannot duel.
#[test]
fn a_scene_has_limits_of_its_own() {
    let scene = |limits: &str| {
        let cast = "cast = { client = 1, proposer = 2, acceptor = 1, learner = 1 }";
        paxos_deck(&format!("{cast}\n{limits}\nfind = \"duel\"\n"))
    };
    let (site, messages) = try_build(&scene("limits = { tries = 2 }"));
    assert!(site.is_some(), "{messages}");
    let (site, messages) = try_build(&scene("limits = { tries = 0 }"));
    assert!(site.is_none());
    assert!(
        messages.contains("no run of this scene leads to `duel`"),
        "{messages}"
    );
}

#[test]
fn a_scene_is_searched_as_far_as_its_budget_says() {
    let counted = |budget: &str| {
        let (site, messages) = try_build(&paxos_deck(&format!("{SMALL}{budget}")));
        let checks = site.unwrap_or_else(|| panic!("{messages}")).checks.clone();
        ResultCache::read(&checks)
            .facts
            .into_values()
            .map(|facts| facts.states)
            .collect()
    };
    let all: Vec<u64> = counted("");
    assert!(all.contains(&20_000), "{all:?}");
    let few: Vec<u64> = counted("budget = { states = 500, orders = 700 }\n");
    assert!(few.contains(&700) && !few.contains(&20_000), "{few:?}");
}

#[test]
fn a_protocol_that_breaks_fails_the_build_with_the_run_that_breaks_it() {
    let mut deck = paxos_deck(SMALL);
    let broken = paxos_without_searches()
        .replace(">= majority(acceptors)      @quorum", ">= 1      @quorum");
    deck.content
        .files
        .insert("protocols/paxos.protocol".to_string(), broken.into_bytes());
    let (site, messages) = try_build(&deck);
    assert!(site.is_none());
    assert!(
        messages.contains("the shortest run that breaks it has"),
        "{messages}"
    );
    assert!(
        messages.contains("client 1 sends add 10 to every proposer"),
        "{messages}"
    );
}

/// An actor that is down cannot be interchanged with one that is up. Server 2 is down from the
/// start here, so only servers 1 and 3 are interchangeable.
#[test]
fn the_dead_are_not_exchanged_with_the_living() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = { client = 1, server = 3 }\ndead = [\"server 2\"]\nfind = \"all_but_one\"\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    let text = "role client outside\n    sent = no or yes\n    action ask by hand\n        when sent = no\n        sent = yes\n        send ask() to servers\nrole server\n    asked = no or yes\n    on ask() from c\n        asked = yes\ngoal all_but_one\n    count(s in servers: s.asked = yes) = 2\ninvariant some_lack\n    count(s in servers: s.asked = yes) < 3\n";
    deck.content
        .files
        .insert("protocols/p.protocol".to_string(), text.as_bytes().to_vec());
    let (site, messages) = try_build(&deck);
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    // The start, the client has asked, one of the two servers has received the request, or both
    // have: four states, not three.
    assert!(site.checks.contains("\"states\":4,"), "{}", site.checks);
}

const FINDS: &str =
    "cast = { client = 1, proposer = 1, acceptor = 3, learner = 1 }\nfind = \"election\"\n";

/// Returns the cached search results with the runs replaced. Everything else in the cache is
/// still valid.
fn replace_cached_runs(checks: &str, run: &str) -> String {
    let kept = verify::cache::ResultCache::read(checks);
    let mut forged = kept.clone();
    for facts in forged.facts.values_mut() {
        assert!(!facts.run.is_empty());
        facts.run = run
            .split('.')
            .filter_map(|number| number.parse().ok())
            .collect();
    }
    forged.write()
}

/// A cached run is not trusted. If it cannot be played or does not reach the goal, the search runs
/// again.
#[test]
fn a_run_that_was_kept_is_played_before_it_is_believed() {
    let deck = paxos_deck(FINDS);
    let site = try_build(&deck).0.expect("it builds");
    for run in ["", "4000000000", "0.0.0.0", "1"] {
        let again = Inputs {
            checks: replace_cached_runs(&site.checks, run),
            ..deck.clone()
        };
        assert_ne!(again.checks, site.checks);
        let (other, messages) = try_build(&again);
        let other = other.unwrap_or_else(|| panic!("{run:?}: {messages}"));
        assert_eq!(
            page_html(&site, "index.html"),
            page_html(&other, "index.html"),
            "{run:?}"
        );
        assert_eq!(site.checks, other.checks, "{run:?}");
    }
}

/// A damaged cache is not the author's mistake, so nothing is reported.
#[test]
fn what_was_kept_and_is_damaged_is_searched_again() {
    let deck = paxos_deck(FINDS);
    let site = try_build(&deck).0.expect("it builds");
    for at in sample(5, (0..site.checks.len()).step_by(7)) {
        let mut damaged = site.checks.clone().into_bytes();
        damaged[at] = if damaged[at] == b'1' { b'2' } else { b'1' };
        let checks = String::from_utf8_lossy(&damaged).into_owned();
        let (other, messages) = try_build(&Inputs {
            checks,
            ..deck.clone()
        });
        let other = other.unwrap_or_else(|| panic!("{at}: {messages}"));
        assert_eq!(site.checks, other.checks, "{at}");
    }
}

/// Returns a deck with one slide whose scene plays this protocol.
fn deck_with_protocol(protocol: &str, scene: &str) -> Inputs {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = format!("[scene.a]\nslides = [0]\nprotocol = \"p\"\n{scene}");
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    deck.content.files.insert(
        "protocols/p.protocol".to_string(),
        protocol.as_bytes().to_vec(),
    );
    deck
}

/// Returns the sentences in a slide's list of steps.
fn step_sentences(page: &str) -> Vec<&str> {
    let list = page
        .split("<ol class=\"story\">")
        .nth(1)
        .expect("there is a list");
    list.split("</ol>")
        .next()
        .expect("it ends")
        .split("<li>")
        .skip(1)
        .collect()
}

const ASKING: &str = "role client outside
    answers = 0  \"answers\"
    action ask by hand
        when answers < 9
        send ask() to servers
        say \"{self} asks.\"
    on answer() from s
        answers = answers + 1
        say \"{self} has {answers}.\"
role server
    on ask() from c
        send answer() to c
        say \"{self} answers.\"
";

#[test]
fn a_message_is_lost_if_its_sender_or_its_receiver_is_isolated_when_it_would_arrive() {
    let demo = [
        "client 1",
        "isolate server 1 @ 0ms",
        "heal server 1 @ 10s",
        // Reconnected before the message arrives.
        "client 1 @ 20s",
        "isolate server 1 @ 20s",
        "heal server 1 @ 20.1s",
        // The response is lost too.
        "client 1 @ 30s",
        "isolate server 1 @ 31.3s",
        "restart server 1 @ 39s",
    ];
    let scene = |demo: &[&str]| {
        format!("cast = {{ client = 1, server = 1 }}\ndrive = \"auto\"\ndemo = {demo:?}\n")
    };
    let (site, messages) = try_build(&deck_with_protocol(ASKING, &scene(&demo)));
    assert!(
        site.is_none() && messages.contains("this click has no effect"),
        "it never crashed"
    );
    let mut demo = demo.to_vec();
    demo.pop();
    let (site, messages) = try_build(&deck_with_protocol(ASKING, &scene(&demo)));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let slide = page_html(&site, "index.html");
    assert_eq!(
        step_sentences(&slide),
        [
            "Client asks.",
            "The server is isolated.",
            "The server is cut off: the message “ask” from the client to the server is lost.",
            "The server is connected again.",
            "Client asks.",
            "The server is isolated.",
            "The server is connected again.",
            "Server answers.",
            "Client has 1.",
            "Client asks.",
            "Server answers.",
            "The server is isolated.",
            "The server is cut off: the message “answer” from the server to the client is lost.",
        ]
    );
    // An isolated actor is marked as such on paper and in the diagram. If it is isolated from the
    // start, the opening picture shows it too.
    assert!(
        slide.contains("class=\"cut\" d=\"M247 "),
        "the lane of who is isolated is marked"
    );
    let paper = page_html(&site, "print.html");
    assert!(
        paper.contains("class=\"server figure solid isolated "),
        "{paper}"
    );
    let start = "start = [\"isolate server 1\"]\nfaults = [\"heal\"]\n";
    let (site, messages) = try_build(&deck_with_protocol(ASKING, &(scene(&["client 1"]) + start)));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let slide = page_html(&site, "index.html");
    assert!(
        slide.contains("class=\"server figure solid isolated "),
        "{slide}"
    );
    assert!(
        slide.contains("Server is isolated.</p>"),
        "nobody hears of it: {slide}"
    );
}

/// When asked, each server sends to the others. The client can reach all of them.
const TALKING: &str = "role client outside
    asked = 0
    action ask by hand
        when asked = 0
        asked = 1
        send ask() to servers
role server
    heard = {} \"heard\"
    on ask() from c
        send hello() to others
    on hello() from s
        add s to heard
";

#[test]
fn a_split_network_has_two_sides_and_clients_reach_both() {
    // The actors that each server has heard from, as a bit mask in which client 1 is bit 0.
    let heard = |demo: &str| {
        let scene = format!(
            "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = {{ client = 1, server = 4 }}\n\
             drive = \"auto\"\nstart = [\"split server 1, server 2\"]\nfaults = [\"split\"]\n\
             demo = [{demo}]\n"
        );
        let mut scenes =
            reference_runs::parse_scenes("en", &[("p", TALKING.into())], scene.as_bytes());
        let play = scenes
            .remove("a")
            .and_then(|it| Some(it.run?.play))
            .expect("it plays");
        let servers = &play.story().run.world.actors[1..];
        servers
            .iter()
            .map(|server| server.registers[0].clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(
        heard("\"client 1\""),
        [0b100, 0b10, 0b10000, 0b1000].map(Value::Set)
    );
    let healed = [0b11100, 0b11010, 0b10110, 0b01110].map(Value::Set);
    assert_eq!(heard("\"heal\", \"client 1\""), healed);
    assert_eq!(heard("\"heal server 1, server 2\", \"client 1\""), healed);
}

#[test]
fn a_message_that_is_duplicated_arrives_twice() {
    let scene = "cast = { client = 1, server = 1 }\ndrive = \"auto\"\n\
        demo = [\"client 1\", \"duplicate client 1 > server 1 @ 0ms\"]\n";
    let (site, messages) = try_build(&deck_with_protocol(ASKING, scene));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let slide = page_html(&site, "index.html");
    let told = step_sentences(&slide);
    assert_eq!(
        told[1],
        "The message “ask” from the client to the server is sent twice."
    );
    assert_eq!(
        told.iter().filter(|one| **one == "Server answers.").count(),
        2,
        "{told:?}"
    );
    assert_eq!(told.last(), Some(&"Client has 2."), "{told:?}");
}

#[test]
fn a_message_shows_what_its_protocol_says() {
    let send = "send ask() to servers";
    let shown = format!("{send} as \"first ask\" if answers = 0 else \"ask after {{answers}}\"");
    let scene = "cast = { client = 1, server = 1 }\ndrive = \"auto\"\n\
        demo = [\"client 1\", \"client 1 @ 9s\"]\n";
    let (site, messages) = try_build(&deck_with_protocol(&ASKING.replace(send, &shown), scene));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let (slide, paper) = (
        page_html(&site, "index.html"),
        page_html(&site, "print.html"),
    );
    for words in [">first ask</text>", ">ask after 1</text>"] {
        assert!(slide.contains(words), "the diagram lacks {words}");
        assert!(paper.contains(words), "paper lacks {words}");
    }
}

#[test]
fn a_message_to_who_has_crashed_is_lost() {
    let scene = "cast = { client = 1, server = 1 }\ndrive = \"auto\"\n\
        demo = [\"client 1\", \"kill server 1 @ 0ms\"]\n";
    let (site, messages) = try_build(&deck_with_protocol(ASKING, scene));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let slide = page_html(&site, "index.html");
    assert_eq!(
        step_sentences(&slide),
        [
            "Client asks.",
            "The server crashes.",
            "The server is down: the message “ask” from the client is lost.",
        ]
    );
}

const PAYING: &str = "role client outside
    sent = no or yes
    action pay by hand
        when sent = no
        sent = yes
        send pay() to servers
        say \"{self} pays.\"
role server
    paid = 0  \"paid\"
    on pay() from c
        when paid < 1    @once
        paid = paid + 1
        say \"{self} books {paid}.\"
invariant once
    all s in servers: s.paid < 2
search every order of 1 client, 1 server
";

/// Only messages that must arrive twice are duplicated, and a cached run is shown again.
#[test]
fn a_scene_finds_what_breaks_where_readers_may_duplicate_messages() {
    for drive in ["step", "auto"] {
        let scene = |faults: &str| {
            format!(
                "cast = {{ client = 1, server = 1 }}\ndrive = \"{drive}\"\nwithout = [\"once\"]\n\
                 faults = [{faults}]\nfind = \"once\"\n"
            )
        };
        let deck = deck_with_protocol(PAYING, &scene("\"duplicate\""));
        let (site, messages) = try_build(&deck);
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        let slide = page_html(&site, "index.html");
        assert_eq!(
            step_sentences(&slide),
            [
                "Client pays.",
                "The message “pay” from the client to the server is sent twice.",
                "Server books 1.",
                "Server books 2. ✕ “Once” does not hold: server has paid 2.",
            ]
        );
        let again = Inputs {
            checks: site.checks.clone(),
            ..deck
        };
        assert_eq!(
            slide,
            page_html(&try_build(&again).0.expect("it builds"), "index.html")
        );
        let (site, messages) =
            try_build(&deck_with_protocol(PAYING, &scene("\"drop\", \"isolate\"")));
        assert!(
            site.is_none() && messages.contains("no run of this scene leads to"),
            "{messages}"
        );
    }
}

/// After something is renamed, a cached result must not contain the old name: the page is the same
/// as without the cache.
#[test]
fn a_page_is_the_same_with_and_without_what_was_kept() {
    let text = "role client outside
    sent = 0
    action ask by hand
        when sent < 2
        sent = sent + 1
        send ask(sent) to servers
role server
    got = none  \"got\"
    on ask(n) from c
        when got = none  @once
        got = n
        say \"{self} keeps {n}.\"
never changes server.got
invariant small
    all s in servers: s.got = none or s.got < 3
search every order of 1 client, 1 server
";
    let scene = "cast = { client = 1, server = 1 }\nswitches = [\"once\"]\n";
    let of = |text: &str, checks: &str| {
        let mut deck = paxos_deck(scene);
        deck.content
            .files
            .insert("protocols/paxos.protocol".into(), text.into());
        deck.checks = checks.to_string();
        let (site, messages) = try_build(&deck);
        site.unwrap_or_else(|| panic!("{messages}"))
    };
    let kept = of(text, "").checks;
    for (from, to) in [
        ("got", "held"),
        ("small", "below_three"),
        ("s.got < 3", "s.got < 4"),
        ("never changes server.got\n", ""),
    ] {
        let changed = text.replace(from, to);
        let (with, without) = (of(&changed, &kept), of(&changed, ""));
        assert_eq!(
            page_html(&with, "index.html"),
            page_html(&without, "index.html"),
            "{from}: {to}"
        );
        assert_eq!(with.checks, without.checks, "{from}: {to}");
    }
    // Changes to words, labels in the picture and comments do not require a new search.
    for (from, to) in [
        ("keeps", "holds"),
        ("  \"got\"", "  \"had\""),
        ("role server", "# !\nrole server"),
    ] {
        assert_eq!(of(&text.replace(from, to), "").checks, kept, "{from}: {to}");
    }
}

/// Each node may leave. In a small cast, all of them may.
const LEAVING: &str = "limit most = 2
role node
    left = no or yes  \"left\"
    action leave by hand
        when left = no
        left = yes
        say \"{self} leaves.\"
invariant somebody
    count(nodes) > most or some n in nodes: n.left = no
    say \"Nobody is left.\"
search every order of 3 nodes
";

/// A reader gets two lines, one after the other.
const READING: &str = "channels keep order @order
role writer
    sent = no or yes
    action write by hand
        when sent = no
        sent = yes
        send line(1) to readers
        send line(2) to readers
role reader
    got = none  \"got\"
    on line(n) from w
        got = n if got = none or n > got else -1
invariant in_order
    all r in readers: r.got != -1
search every order of 1 writer, 1 reader
";

/// A scene may break a claim that it asks for, whatever the reason.
#[test]
fn a_scene_shows_what_breaks_because_of_its_cast_or_a_limit() {
    for scene in [
        "cast = { node = 2 }\n",
        "cast = { node = 3 }\nlimits = { most = 3 }\n",
    ] {
        let (site, messages) = try_build(&deck_with_protocol(LEAVING, scene));
        assert!(
            site.is_none() && messages.contains("`somebody` does not hold"),
            "{messages}"
        );
        assert!(
            messages.contains("write `find = \"somebody\"`"),
            "{messages}"
        );
        let deck = deck_with_protocol(LEAVING, &format!("{scene}find = \"somebody\"\n"));
        let (site, messages) = try_build(&deck);
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        let slide = page_html(&site, "index.html");
        assert!(
            step_sentences(&slide)
                .last()
                .is_some_and(|last| last.ends_with("✕ Nobody is left."))
        );
        let again = Inputs {
            checks: site.checks.clone(),
            ..deck
        };
        assert_eq!(
            slide,
            page_html(&try_build(&again).0.expect("it builds"), "index.html")
        );
    }
}

/// The line `channels keep order` can have a label, like any other that a scene may leave out.
#[test]
fn a_scene_shows_what_breaks_if_channels_do_not_keep_order() {
    let cast = "cast = { writer = 1, reader = 1 }\n";
    let finds = format!("{cast}find = \"in_order\"\n");
    let (site, messages) = try_build(&deck_with_protocol(READING, &finds));
    assert!(
        site.is_none() && messages.contains("no run of this scene leads to"),
        "{messages}"
    );
    for (scene, shows) in [
        (
            format!("{finds}without = [\"order\"]\n"),
            "<p><s><b>channels</b> <b>keep</b> <b>order</b>",
        ),
        (
            format!("{cast}switches = [\"order\"]\n"),
            "“in order” does not hold",
        ),
    ] {
        let (site, messages) = try_build(&deck_with_protocol(READING, &scene));
        let slide = page_html(&site.unwrap_or_else(|| panic!("{messages}")), "index.html");
        assert!(slide.contains(shows), "{scene}: {slide}");
    }
}

#[test]
fn a_claim_that_breaks_before_anybody_clicks_is_broken_when_the_slide_opens() {
    let role = "role node\n    x = 0\n    action go\n        when x < 1\n        x = x + 1\n";
    for (claim, find, is_so) in [
        (
            "invariant zero\n    all n in nodes: n.x = 0 or count(nodes) = 1\n",
            "zero",
            "broken",
        ),
        ("goal one\n    some n in nodes: n.x = 1\n", "one", "reached"),
    ] {
        let scene = format!("cast = {{ node = 2 }}\ndrive = \"auto\"\nfind = \"{find}\"\n");
        let text = format!("{role}{claim}search every order of 1 node\n");
        let (site, messages) = try_build(&deck_with_protocol(&text, &scene));
        let told = format!("`{find}` is already {is_so} when the slide opens");
        assert!(site.is_none() && messages.contains(&told), "{messages}");
    }
}

/// The budget limits how much is searched in vain, not how far a search goes for a run.
#[test]
fn a_search_for_a_run_goes_on_when_the_budget_is_used_up() {
    let scene = format!("{SMALL}find = \"duel\"\nbudget = {{ states = 9, orders = 1 }}\n");
    let (site, messages) = try_build(&paxos_deck(&scene));
    assert!(site.is_some(), "{messages}");
}

#[test]
fn keys_that_have_no_effect_are_warnings() {
    let plays = "protocol = \"p\"\nstory = [{ say = \"It asks.\", do = \"client 1\" }]\n";
    for (protocol, keys, expected) in [
        ("", "faults = []\nlimits = {}", ""),
        (plays, "demo = [\"client 1\"]", "`demo` is ignored"),
        (plays, "endings = \"asked\"", "`endings` is ignored"),
        (
            plays,
            "picture = \"lines\"\nchannels = [\"client client\"]",
            "ignores `channels`",
        ),
    ] {
        let scenes = format!("[scene.a]\ncast = {{ client = 2 }}\n{protocol}{keys}\n");
        let mut deck = make_inputs(b"title\tsubtitle\tscene\nA\tB\ta\n", &scenes);
        let text = "role client\n    n = 0\n    action ask by hand\n        n = 1\n";
        let files = &mut deck.content.files;
        files.insert("protocols/p.protocol".to_string(), text.into());
        let (site, messages) = try_build(&deck);
        assert!(site.is_some(), "{messages}");
        assert!(messages.contains(expected), "{keys}: {messages}");
        assert_eq!(messages.is_empty(), expected.is_empty(), "{messages}");
    }
}

/// Returns a line that sets a key to some value of its type.
fn sample_line(key: SceneKey) -> String {
    let value = match (key, key.spec().value_type) {
        (SceneKey::Names, _) => "{ client = \"x\" }",
        (SceneKey::Numbers, _) => "{ x = [1] }",
        (SceneKey::Guess, _) => "[{ say = \"x\" }]",
        (_, ValueType::Flag) => "true",
        (_, ValueType::String) => "\"x\"",
        (_, ValueType::Strings | ValueType::StringsOrTrue) => "[\"x\"]",
        (_, ValueType::Integers) => "[1]",
        (_, ValueType::Table) => "{ x = 1 }",
        (_, ValueType::Tables) => "[{ say = \"x\", do = \"x\" }]",
    };
    format!("{} = {value}\n", key.name())
}

#[test]
fn every_key_is_reported_where_the_schema_does_not_allow_it() {
    for key in SceneKey::ALL {
        let (protocol, expected) = match key.spec().protocol {
            ProtocolUse::Optional => continue,
            // A story plays without one, but its clicks do not.
            _ if *key == SceneKey::Story => ("", "give the scene a `protocol`"),
            ProtocolUse::Required => ("", "this key needs a protocol"),
            ProtocolUse::Forbidden => ("protocol = \"p\"\n", "only for static pictures"),
        };
        let line = sample_line(*key);
        let scenes = format!("[scene.a]\ncast = {{ client = 1 }}\n{protocol}{line}");
        let (site, messages) =
            try_build(&make_inputs(b"title\tsubtitle\tscene\nA\tB\ta\n", &scenes));
        assert!(messages.contains(expected), "{line}{messages}");
        assert!(site.is_none(), "{line}{messages}");
    }
}

#[test]
fn an_unknown_key_is_answered_with_all_keys_in_the_order_of_the_schema() {
    let (_, messages) = try_build(&paxos_deck(&format!("{SMALL}zzzzzzzz = 1\n")));
    let (_, list) = messages.split_once("available:").expect("it lists keys");
    let listed: Vec<&str> = list.split('`').skip(1).step_by(2).collect();
    assert_eq!(listed, SceneKey::names_where(|_| true));
}

/// The second scene has no `cast` of its own at which the error could point.
#[test]
fn an_inherited_cast_that_lacks_a_receiver_is_an_error() {
    let mut deck = deck_with_protocol(ASKING, "");
    let scenes = "[scene.a]\ncast = { client = 1 }\n\
                  [scene.b]\nslides = [0]\nafter = \"a\"\nprotocol = \"p\"\n";
    let files = &mut deck.content.files;
    files.insert("scenes.toml".to_string(), scenes.into());
    let (site, messages) = try_build(&deck);
    assert!(site.is_none());
    assert!(messages.contains("but the cast has none"), "{messages}");
}

#[test]
fn a_hidden_register_stays_hidden_when_a_later_scene_changes_it() {
    let scenes = "[scene.a]\ncast = { server = 1 }\nshow = [\"log\"]\n\
                  registers = { server = [\"log pay\", \"term 1\"] }\n\
                  [scene.b]\nafter = \"a\"\nregisters = { server = [\"term 2\"] }\n";
    let deck = make_inputs(b"scene\ttitle\tsubtitle\na\tA\tA\nb\tB\tB\n", scenes);
    let content = read_clean_content("series", &deck);
    let picture = &content.scenes[1].picture;
    let registers = picture
        .cast()
        .actors()
        .flat_map(|actor| picture.registers(actor));
    let hidden: Vec<_> = registers.map(|it| it.is_hidden).collect();
    assert_eq!(hidden, [false, true]);
}

#[test]
fn texts_for_readers_are_labelled_by_their_path() {
    for (key, path, expected) in [
        (SceneKey::Story, &["0", "say"][..], Some("sentence 1")),
        (SceneKey::Story, &["0", "do"], None),
        (SceneKey::Messages, &["2"], Some("message 3")),
        (
            SceneKey::Registers,
            &["client", "0"],
            Some("what client holds"),
        ),
        (SceneKey::Cluster, &["title"], Some("title of the box")),
        (SceneKey::Cluster, &["roles", "0"], None),
        (SceneKey::Never, &[], Some("if nobody can do it")),
        (SceneKey::Dare, &[], None),
    ] {
        assert_eq!(
            key.editor_label_for_path(path).as_deref(),
            expected,
            "{key:?} {path:?}"
        );
    }
}
