//! Tests stories: every sentence of the deck with the events during it, stories of other protocols,
//! and the effects of small changes and of struck-out lines on a story.

use expect_test::expect_file;
use protocol::format;
use protocol::program::RoleId;
use scene::Scene;
use scene::play::Play;
use simulation::timeline::{RunConfig, Until, play_run};
use std::collections::BTreeMap;
use support::reference_runs::{self, built_in_words, read_bank_file, read_repository_file};
use verify::authoring::transcript;

/// Returns the scenes whose stories have sentences written by the author.
fn narrated_plays(scenes: &BTreeMap<String, Scene>) -> impl Iterator<Item = (&str, &Play)> {
    let plays = scenes
        .iter()
        .filter_map(|(name, scene)| Some((&**name, scene.play()?)));
    plays.filter(|(_, play)| play.story().has_authored_sentences())
}

fn render_transcripts(scenes: &BTreeMap<String, Scene>) -> String {
    narrated_plays(scenes)
        .filter_map(|(name, _)| Some((name, scenes[name].run.as_ref()?)))
        .map(|(name, run)| format!("[scene.{name}]\n{}", transcript::format_transcript(run)))
        .collect()
}

#[test]
fn the_deck_tells_what_happens() {
    let scenes = reference_runs::bank_scenes();
    assert!(narrated_plays(&scenes).count() > 15);
    expect_file!["../golden/stories.txt"].assert_eq(&render_transcripts(&scenes));
}

#[test]
fn stories_of_other_protocols_can_be_told() {
    let texts = [
        (
            "raft",
            read_repository_file("lessons/raft/protocols/raft.protocol"),
        ),
        (
            "commit",
            read_repository_file("lessons/two-phase-commit/protocols/commit.protocol"),
        ),
        (
            "accounts",
            read_repository_file("tests/player/accounts.protocol"),
        ),
    ];
    let scenes = reference_runs::parse_scenes(
        "en",
        &texts,
        &read_repository_file("tests/player/stories.toml"),
    );
    expect_file!["../golden/stories-of-others.txt"].assert_eq(&render_transcripts(&scenes));
}

/// Returns, for each beat, the sentences that the protocol says about its events.
fn sentences_by_beat(play: &Play) -> Vec<Vec<String>> {
    let said = |nth| {
        play.story()
            .events_of_beat(nth)
            .iter()
            .map(|event| event.outcome.sentence.clone())
            .collect()
    };
    (0..play.story().beats.len()).map(said).collect()
}

/// Four typical changes by authors: actors no longer wait for clicks, an answer is sent twice,
/// there is an additional message, or an actor has an additional action. Each sentence keeps the
/// events that belong to it.
#[test]
fn a_small_change_of_a_protocol_leaves_its_stories_true() {
    let text = |name: &str| {
        String::from_utf8(read_bank_file(&format!("protocols/{name}.protocol")))
            .expect("it is text")
    };
    let scenes = reference_runs::bank_scenes();
    let promise = "        send promise(serial, voted_at, voted_for) to proposer";
    let takes_up = "        request = wanted\n        say \"{self} will try to get {wanted}";
    let idle = "role learner\n    request = none  durable  \"request\"\n";
    let yawns = "    yawned = no or yes\n\n    action yawn\n        when yawned = no\n        \
                 yawned = yes\n        say \"{self} yawns.\"\n";
    let notes =
        "    on noted(v) from p\n        say \"{self} hears that {p} has request {v}.\"\n\n";
    let changes: [(&str, Vec<(&str, String)>); 4] = [
        ("nobody queues", vec![(", queued", String::new())]),
        (
            "a promise comes twice",
            vec![(promise, format!("{promise}\n{promise}"))],
        ),
        (
            "one more message",
            vec![
                (
                    takes_up,
                    format!("        send noted(wanted) to client\n{takes_up}"),
                ),
                (
                    "    on answer(done) from learner\n",
                    format!("{notes}    on answer(done) from learner\n"),
                ),
            ],
        ),
        ("one more action", vec![(idle, format!("{idle}{yawns}"))]),
    ];
    for (name, replaced) in changes {
        let mut paxos = text("paxos");
        for (old, new) in replaced {
            assert!(paxos.contains(old), "{name}: {old}");
            paxos = paxos.replacen(old, &new, if old == ", queued" { 99 } else { 1 });
        }
        let others = ["single", "broadcast", "primary"];
        let mut texts: Vec<(&str, Vec<u8>)> = others
            .iter()
            .map(|name| (*name, text(name).into_bytes()))
            .collect();
        texts.push(("paxos", paxos.into_bytes()));
        let names = ["large", "small"];
        let tables = String::from_utf8(read_bank_file("scenes.toml")).expect("it is text");
        let tables = tables.split("[scene.").filter(|table| {
            names
                .iter()
                .any(|name| table.starts_with(&format!("{name}]")))
        });
        let tables: String = tables.map(|table| format!("[scene.{table}")).collect();
        let changed = reference_runs::parse_scenes("en", &texts, tables.as_bytes());
        for scene in names {
            let [before, after] = [&scenes, &changed]
                .map(|scenes| sentences_by_beat(scenes[scene].play().expect("it plays")));
            for (nth, (before, after)) in before.iter().zip(after).enumerate() {
                let missing = before
                    .iter()
                    .find(|said| !said.is_empty() && !after.contains(said));
                assert_eq!(missing, None, "{name}: {scene}, sentence {}", nth + 1);
            }
        }
    }
}

/// Without the line that makes a proposer adopt an earlier vote, the same story elects a different
/// request.
#[test]
fn without_adopt_the_story_of_slide_23_elects_the_other_request() {
    let scenes = reference_runs::bank_scenes();
    let run = scenes["automatic"].run.as_ref().expect("it plays");
    let whole = &run.play;
    let [struck] = run.switch_variants.as_slice() else {
        panic!("one line can be struck out")
    };
    for (play_of, expected) in [(whole, "add_10"), (&struck.play, "double")] {
        let stage = RunConfig {
            story: Some(&whole.story().schedule),
            ..play_of.run_config(0)
        };
        let run = play_run(stage, &[], Until::Rest).expect("it plays");
        let learner = whole
            .cluster()
            .actors_of_role(RoleId(3))
            .next()
            .expect("there is a learner");
        let learnt = &run.world.actors[usize::from(learner.0)].registers[0];
        assert_eq!(
            format::format_machine_readable(whole.program(), whole.cluster(), learnt),
            expected
        );
    }
}

/// To translate a deck, it is enough to change its sentences.
#[test]
fn a_translated_story_is_the_same_run() {
    let scenes = String::from_utf8(read_bank_file("scenes.toml")).expect("it is text");
    let said = "P3 has the higher serial 3, so A2 promises,";
    assert!(scenes.contains(said));
    let german = "P3 hat die höhere Nummer 3, also verspricht A2 es,";
    let german = reference_runs::parse_deck_scenes_in_language(
        "de",
        scenes.replace(said, german).as_bytes(),
    );
    let english = reference_runs::bank_scenes();
    let steps = |scenes: &BTreeMap<String, Scene>| {
        let play = scenes["automatic"].play().expect("it plays");
        play.story()
            .events()
            .iter()
            .map(|event| event.step)
            .collect::<Vec<_>>()
    };
    assert_eq!(steps(&german), steps(&english));
    assert_ne!(
        built_in_words("de").text("beat_of"),
        built_in_words("en").text("beat_of")
    );
}

/// Builds a Paxos scene with the given keys. Its two proposers have requests from the start.
fn election_play(scene_toml: &str) -> Play {
    let paxos = read_repository_file("lessons/paxos-without/protocols/paxos.protocol");
    let cast = "cast = { proposer = 2, acceptor = 3, learner = 1 }";
    let scene_toml =
        format!("[scene.it]\nslides = [0]\nprotocol = \"paxos\"\n{cast}\n{scene_toml}");
    let mut scenes = reference_runs::parse_scenes("en", &[("paxos", paxos)], scene_toml.as_bytes());
    scenes
        .remove("it")
        .and_then(|it| Some(it.run?.play))
        .expect("it plays")
}

#[test]
fn at_rest_nobody_has_a_message_left_to_handle() {
    let play = election_play(
        "story = [{ say = \"It asks for votes.\", until = \"proposer 1: propose\" },
          { say = \"It crashes, and all vote.\", do = \"kill proposer 1\", until = \"rest\" },
          { say = \"Nobody counts.\" }]",
    );
    let votes = sentences_by_beat(&play)[1]
        .iter()
        .filter(|said| said.contains("votes for"))
        .count();
    assert_eq!(votes, 3);
}

/// Several claims may be violated when a line is struck out. The page marks the one that the story
/// names.
#[test]
fn a_story_comes_to_the_claim_that_it_names() {
    let play = election_play(
        "without = [\"adopt\"]
        story = [{ say = \"Request 1 wins.\", until = \"learner 1 gets elected\" },
          { say = \"Who asks for request 2?\", until = \"proposer 2: propose\" },
          { say = \"Request 2 wins, too.\", until = \"elections_agree\" }]",
    );
    assert!(play.story().verdict_in_beat(1).is_none() && play.story().verdict_in_beat(2).is_some());
}

/// If a liveness claim fails because the run simply stops, the sentence that says so has no events.
#[test]
fn a_verdict_comes_with_the_sentence_that_waits_for_it() {
    let protocol = "role server
    got = no or yes
    action ask by hand
        when got = no
        send news() to others
    on news()
        got = yes                       @learn
eventually news_spreads
    some s in servers: s.got = yes
";
    let scene = "[scene.it]\nprotocol = \"it\"\ncast = { server = 2 }\nwithout = [\"learn\"]
        story = [{ say = \"Server 2 gets news.\", do = \"server 1\", until = \"rest\" },
          { say = \"It does not listen.\", until = \"news_spreads\" }]";
    let scenes = reference_runs::parse_scenes("en", &[("it", protocol.into())], scene.as_bytes());
    let story = &scenes["it"].play().expect("it plays").story();
    assert!(story.verdict_in_beat(0).is_none() && story.verdict_in_beat(1).is_some());
}

/// Returns the sentences that are generated for a scene without a story.
fn generated_sentences(protocol: &str, scene: &str) -> Vec<String> {
    let scene = format!("[scene.it]\nprotocol = \"it\"\n{scene}");
    let scenes = reference_runs::parse_scenes("en", &[("it", protocol.into())], scene.as_bytes());
    let play = scenes["it"].play().expect("it plays");
    play.story()
        .beats
        .iter()
        .map(|beat| beat.text.clone())
        .collect()
}

#[test]
fn no_sentence_stays_while_something_else_happens() {
    let runners = "role runner
    state = ready or running or there  \"is\"
    action start after 300 to 900
        when state = ready
        state = running
        send baton() to next(self)
        say \"{self} starts.\"
    on baton() from r
        when state = running
        state = there
        say \"{self} has the baton of {r}.\"
";
    let told = generated_sentences(runners, "cast = { runner = 3 }\ndrive = \"auto\"\n");
    let starts = "Runner 1 starts. Runner 2 starts. Runner 3 starts.";
    let ends = "Runner 2 has the baton of runner 1. Runner 3 has the baton of runner 2. \
                Runner 1 has the baton of runner 3.";
    assert_eq!(told, [starts, ends]);
    // What follows from a click belongs to it, if that is short.
    let told = generated_sentences(runners, "cast = { runner = 1 }\ndrive = \"auto\"\n");
    assert_eq!(told, ["Runner starts. Runner has the baton of runner."]);
}

#[test]
fn a_rule_without_a_sentence_is_told_by_what_it_changes() {
    let lamp = "role lamp
    light = 0  \"light\"
    turns = 0
    action next after 800
        when light < 2
        light = light + 1
    action rest after 800
        when light = 2 and turns = 0
        turns = 1
";
    let told = generated_sentences(lamp, "cast = { lamp = 1 }\ndrive = \"auto\"\n");
    assert_eq!(
        told,
        [
            "Lamp runs “next” and changes light from 0 to 1.",
            "Lamp runs “next” and changes light from 1 to 2.",
            "Lamp runs “rest”."
        ]
    );
}

#[test]
fn in_a_demo_an_actor_handles_what_has_waited_longest() {
    let box_ = "role client outside
    sent = no or yes
    action ask by hand
        when sent = no
        sent = yes
        send put(number(self)) to servers
role server
    has = none  \"has\"
    on put(v) from c, queued
        has = v
        say \"{self} takes {v}.\"
";
    let cast = "cast = { client = 3, server = 1 }\n";
    let told = |clicks| {
        generated_sentences(
            box_,
            &format!("{cast}demo = [\"client 1\", \"client 2\", {clicks}]\n"),
        )
    };
    assert_eq!(told("\"server 1\"")[1..], ["Server takes 1."]);
    // What has arrived is not lost if its receiver is isolated later.
    let isolated = told("\"client 3\", \"isolate server 1\", \"server 1\", \"server 1\"");
    assert_eq!(
        isolated[isolated.len() - 2..],
        ["Server takes 1.", "Server takes 2."]
    );
}

/// With random latencies, the same messages are never in flight twice, although nothing new
/// happens.
#[test]
fn a_demo_ends_when_the_same_happens_again_and_again() {
    let scene = "[scene.one]\nprotocol = \"gossip\"\ncast = { node = 6 }\ndrive = \"auto\"\n\
                 demo = [\"node 1\"]\n";
    let texts = [(
        "gossip",
        read_repository_file("tests/protocols/gossip.protocol"),
    )];
    let scenes = reference_runs::parse_scenes("en", &texts, scene.as_bytes());
    let story = &scenes["one"].play().expect("it plays").story();
    let said = story.events().iter().map(|event| &event.outcome.sentence);
    let know = said.filter(|said| said.ends_with("knows it now.")).count();
    assert_eq!(know, 5, "everybody hears of it");
    assert!(story.beats.len() < 15, "{} sentences", story.beats.len());
}

#[test]
fn a_story_lets_the_shorter_timeout_expire() {
    let protocol = "role node
    first = 0
    action slow after 5000
        when first = 0
        first = 1
        say \"The slow one.\"
    action fast after 100
        when first = 0
        first = 2
        say \"The fast one.\"
";
    let scene = "[scene.one]\nprotocol = \"race\"\ncast = { node = 1 }\ndrive = \"auto\"\n\
                 story = [{ say = \"One expires.\", until = \"node(1).first != 0\" }]\n";
    let scenes = reference_runs::parse_scenes("en", &[("race", protocol.into())], scene.as_bytes());
    let transcript = render_transcripts(&scenes);
    assert!(
        transcript.contains("fast") && !transcript.contains("slow"),
        "{transcript}"
    );
}

/// A reader may strike out a line, and then this message may never be sent.
#[test]
fn a_sentence_is_true_only_if_its_messages_arrive() {
    let scenes = reference_runs::bank_scenes();
    let play = scenes["broadcast"].play().expect("it plays");
    assert!(matches!(
        &play.story().beats[1].until[..],
        [story::Until::Gets(..)]
    ));
}
