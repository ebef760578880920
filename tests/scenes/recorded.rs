//! Tests that a run that somebody has played becomes a story in `scenes.toml`, and that the build
//! then finds the same run.

use crate::course::lessons::{lesson_folders, shared_content};
use diagnostic::reader::Reader;
use protocol::value::Value;
use scene::Scene;
use scene::play::Play;
use simulation::timeline::{self, Click, ClickAction, Event, Until};
use simulation::world::Step;
use story::RawBeat;
use story::record::placeholder_beat;
use story::record::{BeatScript, RecordedBeat, derive_scripts_from_recording};
use story::solve::find_run_for_story;
use support::reference_runs;
use support::suite::quick_or_full;
use verify::authoring::story_source::{
    Sentence, edit_to_set_labels, edit_to_set_story, story_sentences_from_source,
};

/// Parses a file whose only scene is called `a`.
fn parse_scene(text: &str) -> Scene {
    let mut scenes = reference_runs::parse_scenes("en", &[], text.as_bytes());
    scenes.remove("a").expect("it is there")
}

fn sentence(say: &str, does: &[&str], until: &[&str]) -> Sentence {
    let texts = |all: &[&str]| all.iter().map(ToString::to_string).collect();
    Sentence {
        say: say.to_string(),
        wording: BeatScript {
            does: texts(does),
            until: texts(until),
        },
        changes: Vec::new(),
    }
}

/// Returns the file after its story has been replaced.
fn replace_story(text: &str, story: &[Sentence]) -> String {
    let (place, new) = edit_to_set_story(&parse_scene(text), story).expect("there is room");
    let [before, after] = [&text[..place.range.start], &text[place.range.end..]];
    format!("{before}{new}{after}")
}

#[test]
fn a_new_story_comes_after_the_keys_of_its_scene() {
    let story = [
        sentence("The client asks.", &["client 1"], &["rest"]),
        sentence("\"So what?\"", &[], &["a = 1", "b"]),
    ];
    let lines = r#"story = [
  { say = "The client asks.", do = "client 1", until = "rest" },
  { say = '"So what?"', until = ["a = 1", "b"] },
]"#;

    let cast = "[scene.a]\ncast = { client = 1 }";
    let after = "\n\n[scene.a.says]\nclient = \"a\"\n\n[scene.b]\ncast = { client = 1 }\n";
    for (before, after) in [("", ""), (" # one", after)] {
        let expected = format!("{cast}{before}\n{lines}{after}");
        assert_eq!(
            replace_story(&format!("{cast}{before}{after}"), &story),
            expected
        );
    }

    let inline = parse_scene("scene.a = { cast = { client = 1 } }\n");
    assert!(edit_to_set_story(&inline, &story).is_err());
}

/// A scene with a story, whose lines have comments.
const COMMENTED_STORY: &str = r#"[scene.a]
story    = [ # the first
  { look = "process 1",  say = "One." },
  # the second
  { say = 'Two.', do = "process 1: tell process 2", look = "process 2" }, # it waits
]
cast     = { process = 2 }
protocol = "lamport"
"#;

#[test]
fn sentences_that_stay_keep_their_lines() {
    let protocol =
        reference_runs::read_repository_file("lessons/clocks/protocols/lamport.protocol");
    let mut scenes =
        reference_runs::parse_scenes("en", &[("lamport", protocol)], COMMENTED_STORY.as_bytes());
    let scene = scenes.remove("a").expect("it is there");
    let rewrite = |story: &[Sentence]| {
        let (place, new) = edit_to_set_story(&scene, story).expect("there is room");
        COMMENTED_STORY.replacen(&COMMENTED_STORY[place.range], &new, 1)
    };

    let mut story = story_sentences_from_source(&scene);
    assert_eq!(rewrite(&story), COMMENTED_STORY);

    story[1].wording.until.push("rest".to_string());
    let old = r#"tell process 2", look = "process 2" }, # it waits"#;
    let changed = r#"tell process 2", until = "rest", look = "process 2" }, # it waits"#;
    assert_eq!(rewrite(&story), COMMENTED_STORY.replace(old, changed));

    story.push(sentence("Three.", &[], &[]));
    let more = format!("{changed}\n  {{ say = \"Three.\" }},");
    assert_eq!(rewrite(&story), COMMENTED_STORY.replace(old, &more));

    story.remove(0);
    assert!(!rewrite(&story).contains("One.") && rewrite(&story).contains("'Two.'"));
}

#[test]
fn labels_replace_a_list_or_become_a_new_one() {
    let labels = ["adopt".to_string()];
    let text = "[scene.a]\ncast = { client = 1 }\n";
    let edit = edit_to_set_labels(&parse_scene(text), "without", &labels).expect("there is room");
    let (place, new) = edit.expect("it changes something");
    assert_eq!(
        (place.range, new.as_str()),
        (31..31, "\nwithout = [\"adopt\"]")
    );
    assert_eq!(
        edit_to_set_labels(&parse_scene(text), "without", &[]),
        Ok(None)
    );
}

/// The stories of the lessons, or some of them in the quick suite.
fn list_lesson_stories() -> Vec<(String, Scene)> {
    let mut all = Vec::new();
    for name in lesson_folders().into_keys() {
        let scenes = shared_content(&name).scenes.iter().cloned();
        let told = scenes.filter(|scene| {
            let play = scene.play();
            play.is_some_and(|play| play.story().has_authored_sentences())
        });
        all.extend(told.map(|scene| (format!("{name}, {}", scene.parsed.name), scene)));
    }
    all.into_iter().step_by(quick_or_full(8, 1)).collect()
}

/// Splits a run into beats that end at these times.
fn split_into_beats(events: &[Event], ends: &[u32]) -> Vec<RecordedBeat> {
    let mut from = 0;
    let part = |end: &u32| {
        let to = events.partition_point(|event| event.time_ms <= *end);
        let events = events[from..to].to_vec();
        from = to;
        RecordedBeat {
            events,
            end_ms: *end,
            existing: None,
        }
    };
    ends.iter().map(part).collect()
}

/// For the end of each beat, whether each actor is up, and its registers.
type ActorStates = Vec<Vec<(bool, Vec<Value>)>>;

fn states_after_beats<'s>(
    play: &Play,
    sentences: impl Iterator<Item = Vec<&'s Step>>,
) -> ActorStates {
    let mut world = play.opening().world().clone();
    let after = |steps: Vec<&Step>| {
        for step in steps {
            world.apply(play.rules(), *step).expect("it has happened");
        }
        let actors = world.actors.iter();
        actors
            .map(|actor| (actor.alive, actor.registers.clone()))
            .collect()
    };
    sentences.map(after).collect()
}

/// Records a run as a story and solves that story. Returns the number of beats after which both
/// runs are in the same state.
fn count_reproduced_beats(name: &str, play: &Play, parts: &[RecordedBeat]) -> usize {
    let goes_on = play.search().query().is_some();
    let recorded = derive_scripts_from_recording(play.run_config(0), goes_on, parts);

    let wordings = match recorded {
        Ok(wordings) => wordings,
        Err(unwritten) => {
            println!("{name}: {unwritten}");
            return unwritten.beat_index;
        }
    };

    let beats = (wordings.iter()).map(|it| placeholder_beat(&it.does, &it.until, play.span()));
    let beats: Vec<RawBeat> = beats.collect();
    let reader = Reader::new(&play.span().source);
    let (solved, _) =
        find_run_for_story(&beats, play.run_config(0), goes_on, play.words(), &reader)
            .expect("it has been solved");

    let recorded = parts
        .iter()
        .map(|part| part.events.iter().map(|event| &event.step).collect());
    let recorded = states_after_beats(play, recorded);
    let solved = states_after_beats(play, solved.iter().map(|(_, steps)| steps.iter().collect()));
    let same = recorded
        .iter()
        .zip(&solved)
        .filter(|(one, other)| one == other);
    same.count()
}

#[test]
fn the_stories_of_lessons_are_reproduced_from_their_runs() {
    let (mut all, mut same) = (0, 0);
    for (name, scene) in list_lesson_stories() {
        let play = scene.play().expect("it plays");
        let parts = split_into_beats(play.story().events(), &play.story().schedule.beat_ends_ms);
        all += parts.len();
        same += count_reproduced_beats(&name, play, &parts);
    }
    println!("{same} of {all} sentences");
    assert!(same * 100 >= all * 98, "{same} of {all} sentences");
}

/// Whether a reader has to click for this. Otherwise, actors do it by themselves.
fn is_click(play: &Play, act: &ClickAction) -> bool {
    match act {
        ClickAction::Do(actor, choice) => {
            let rule = &play.rules().role(*actor).rules[choice.rule];
            !play.drive().is_automatic()
                || rule.is_click_action()
                || rule.register_chosen_at_start().is_some()
        }
        ClickAction::Act(_) => !play.drive().is_automatic(),
        _ => true,
    }
}

/// The clicks of each story come at its times, while messages travel and actors act as they do for
/// a reader.
#[test]
fn runs_that_readers_have_played_become_stories() {
    let (mut all, mut same) = (0, 0);
    for (name, scene) in list_lesson_stories() {
        let play = scene.play().expect("it plays");
        let times = &play.story().schedule;
        let clicks = times
            .clicks
            .iter()
            .filter(|click| is_click(play, &click.action));
        let clicks: Vec<Click> = clicks.cloned().collect();
        let end = times.beat_ends_ms.last().expect("it has sentences");
        let run = timeline::play_run(play.run_config(0), &clicks, Until::Time(*end));

        let parts = split_into_beats(&run.expect("it can be played").events, &times.beat_ends_ms);
        all += parts.len();
        same += count_reproduced_beats(&name, play, &parts);
    }
    println!("{same} of {all} sentences");
    assert!(same * 100 >= all * 95, "{same} of {all} sentences");
}

#[test]
fn a_crash_stays_after_what_its_author_has_waited_for() {
    let protocol = "role shop\n    sold = 0\n    action sell by hand\n        when sold = 0\n        sold = 1\n        \
        send sale() to consumers\n    on ack()\n        sold = 2\n\n\
        role consumer\n    billed = 0\n    on sale() from s\n        billed = 1\n        \
        send ack() to s\n";
    let scene = "[scene.a]\nprotocol = 'p'\ncast = { shop = 1, consumer = 1 }\ndrive = 'auto'\n\
        story = [{ say = 'A', do = ['shop 1', 'consumer 1 gets sale', 'kill shop 1'] }]";
    let scenes = reference_runs::parse_scenes("en", &[("p", protocol.into())], scene.as_bytes());
    let play = scenes["a"].play().expect("it plays");
    let parts = split_into_beats(play.story().events(), &play.story().schedule.beat_ends_ms);
    let scripts = derive_scripts_from_recording(play.run_config(0), false, &parts);
    let does = &scripts.expect("it can be written")[0].does;
    assert_eq!(does, &["shop 1", "consumer 1 gets sale", "kill shop 1"]);
}

/// Nodes that never stop telling each other what they have heard.
const GOSSIP: &str = "role node
    heard = 0  \"has heard\"

    action tell after 200 to 700
        send news(heard) to others

    on news(n)
        heard = n + 1 mod 4
";

#[test]
fn a_sentence_lets_a_run_go_on_that_never_rests() {
    let scene = "[scene.a]\nprotocol = \"gossip\"\ncast = { node = 3 }\ndrive = \"auto\"
story = [{ say = \"Everybody talks at once.\", until = \"3 s\" },
  { say = \"And on.\", until = \"2 s\" }]";
    let read =
        || reference_runs::parse_scenes("en", &[("gossip", GOSSIP.into())], scene.as_bytes());
    let (first, second) = (read(), read());
    let play = first["a"].play().expect("it plays");
    assert_eq!(
        play.story().schedule,
        second["a"].play().expect("it plays").story().schedule
    );

    let live =
        timeline::play_run(play.run_config(0), &[], Until::Time(5_000)).expect("it can be played");
    let steps = |events: &[Event]| events.iter().map(|event| event.step).collect::<Vec<Step>>();
    assert!(live.events.len() > 30);
    assert_eq!(steps(play.story().events()), steps(&live.events));
}

#[test]
fn a_demo_lets_time_pass_in_a_run_that_never_rests() {
    let scene = "[scene.a]\nprotocol = \"gossip\"\ncast = { node = 3 }\ndrive = \"auto\"
demo = [\"2 s\", \"kill node 1\", \"1 s\"]";
    let scenes = reference_runs::parse_scenes("en", &[("gossip", GOSSIP.into())], scene.as_bytes());
    let story = &scenes["a"].play().expect("it plays").story();
    let crash = |event: &Event| matches!(event.step, Step::ActorFault(..));
    let at = story.events().iter().position(crash).expect("it happens");
    assert!(at > 5 && at + 3 < story.events().len());
}

/// A client asks twice, and the second message overtakes the first.
#[test]
fn a_story_says_which_of_two_messages_comes_first() {
    let protocol = "role client  outside
    asked = 0

    action ask by hand
        when asked < 2
        asked = asked + 1
        send request(asked) to servers

role server
    got = 0  \"got\"

    on request(n) from c
        got = n
";
    let scene = "[scene.a]\nprotocol = \"ask\"\ncast = { client = 1, server = 1 }
story = [{ say = \"It asks twice.\", do = [\"client 1\", \"client 1\"] },
  { say = \"The second comes first.\", do = \"server 1 gets request 2\" }]";
    let scenes = reference_runs::parse_scenes("en", &[("ask", protocol.into())], scene.as_bytes());
    let play = scenes["a"].play().expect("it plays");
    let got = |event: &Event| event.outcome.sentence.clone();
    let said: Vec<String> = play.story().events_of_beat(1).iter().map(got).collect();
    let gets = |change| format!("server gets “request” from client and changes got {change}.");
    assert_eq!(said, ["from 0 to 2", "from 2 to 1"].map(gets));

    let mut parts = split_into_beats(play.story().events(), &play.story().schedule.beat_ends_ms);
    parts[1].events.truncate(1);
    let story =
        derive_scripts_from_recording(play.run_config(0), false, &parts).expect("it can be told");
    assert_eq!(story[0].does, ["client 1", "client 1"]);
    assert_eq!(story[1].does, ["server 1 gets request 2 from client 1"]);
    assert_eq!(story[1].until, ["0 s"]);
}

/// A message that somebody holds back arrives only when the story says so.
#[test]
fn a_message_is_held_back() {
    let protocol = "role client  outside
    asked = no or yes

    action ask by hand
        when asked = no
        asked = yes
        send request() to servers

role server
    got = 0  \"got\"

    on request() from c
        got = got + 1
";
    let story = "story = [
  { say = \"Only server 1 hears of it.\", do = [\"client 1\", \"hold client 1 > server 2\"], until = \"rest\" },
  { say = \"So does server 2, much later.\", until = \"server 2 gets request\" },
]";
    for drive in ["auto", "step"] {
        let scene = format!(
            "[scene.a]\nprotocol = \"ask\"\ncast = {{ client = 1, server = 2 }}\n\
             drive = \"{drive}\"\n{story}"
        );
        let scenes =
            reference_runs::parse_scenes("en", &[("ask", protocol.into())], scene.as_bytes());
        let play = scenes["a"].play().expect("it plays");
        let said = |event: &Event| event.outcome.sentence.clone();
        let said: Vec<String> = play.story().events_of_beat(1).iter().map(said).collect();
        assert_eq!(
            said,
            ["server 2 gets “request” from client and changes got from 0 to 1."]
        );

        let parts = split_into_beats(play.story().events(), &play.story().schedule.beat_ends_ms);
        let again = derive_scripts_from_recording(play.run_config(0), false, &parts)
            .expect("it can be told");
        assert_eq!(again[0].does, ["client 1", "hold client 1 > server 2"]);
        assert_eq!(again[1].until, ["server 2 gets request"]);
    }
}
