//! Tests exercises: how their variants are made, cached, refused and printed.

use crate::course::exercise_answers::{Data, variants_in};
use crate::course::lessons::read_clean_content;
use crate::pages::markup::read_deck;
use diagnostic::{Diagnostics, report};
use editor::exercise_choices::list_exercise_choices;
use generator::site::exam::{Exam, render_exam};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::OnceLock;
use support::deck::{build_or_panic, make_inputs, try_build};
use support::suite::quick_or_full;
use synod::site::Inputs;
use verify::SearchMode;

/// A deck with each kind of exercise, and no cached results.
fn read_exercises() -> Inputs {
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/kept/exercises/content");
    let mut inputs = Inputs {
        checks: String::new(),
        ..read_deck(&folder)
    };

    // The variants are searched once for all tests.
    static CHECKS: OnceLock<String> = OnceLock::new();
    inputs.checks = CHECKS
        .get_or_init(|| build_or_panic(&inputs).checks)
        .clone();
    inputs
}

fn replace_in(inputs: &mut Inputs, file: &str, old: &str, new: &str) {
    let bytes = inputs.content.files.get_mut(file).expect("it is there");
    let text = String::from_utf8_lossy(bytes).into_owned();
    assert!(text.contains(old), "{old}");
    *bytes = text.replacen(old, new, 1).into_bytes();
}

/// Reduces a deck to the first scene that contains `text`, so that no other is searched.
fn keep_only_scene_with(inputs: &mut Inputs, text: &str) {
    let files = &mut inputs.content.files;
    let scenes = String::from_utf8_lossy(&files["scenes.toml"]).into_owned();
    let tables = scenes.split("[scene.");
    let found = tables.clone().find(|it| it.contains(text)).expect(text);
    let (name, _) = found.split_once(['.', ']']).expect("it has a name");
    let kept: String = tables
        .filter(|table| table.starts_with(name))
        .flat_map(|table| ["[scene.", table])
        .collect();
    let slides = format!("scene\ttitle\tsubtitle\n{name}\tAn exercise\t\n");
    files.insert("scenes.toml".into(), kept.into());
    files.insert("slides.tsv".into(), slides.into());
}

#[test]
fn variants_differ_and_half_of_them_are_tricky() {
    let variants = variants_in(&read_clean_content("exercises", &read_exercises()), "win");
    let (mut states, mut answers, mut n_tricky) = (BTreeSet::new(), BTreeSet::new(), 0);
    for variant in variants {
        let logs: Vec<i32> = variant
            .all("server", "entries")
            .iter()
            .map(Data::number)
            .collect();
        let wins = |own: &i32| logs.iter().filter(|other| *other <= own).count() >= 3;
        assert_eq!(variant.can, logs.iter().map(wins).collect::<Vec<_>>());
        n_tricky += usize::from(logs.iter().any(|own| *own >= 3 && !wins(own)));
        states.insert(logs);
        answers.insert(variant.can);
    }
    assert_eq!(states.len(), 12);
    assert!(
        answers.len() >= 10 && n_tricky >= 6,
        "{answers:?} {n_tricky}"
    );
}

#[test]
fn half_of_the_states_can_occur() {
    let variants = variants_in(&read_clean_content("exercises", &read_exercises()), "terms");
    for variant in &variants {
        let logs = variant.all("server", "log");
        assert_eq!(
            variant.can,
            [logs.iter().all(|log| log.numbers().is_sorted())]
        );
    }
    assert_eq!(variants.iter().filter(|it| it.can[0]).count(), 6);
}

#[test]
fn a_value_is_only_asked_for_if_all_runs_agree_on_it() {
    for variant in variants_in(&read_clean_content("exercises", &read_exercises()), "adopt") {
        let (serials, votes) = (
            variant.all("acceptor", "serial"),
            variant.all("acceptor", "vote"),
        );
        for [one, other] in [[0, 1], [0, 2], [1, 2]] {
            let highest = if serials[one] > serials[other] {
                one
            } else {
                other
            };
            assert_eq!(variant.values, [votes[highest].text()], "{variant:?}");
        }
    }
}

#[test]
fn variants_are_cached_and_survive_a_new_text() {
    let mut inputs = read_exercises();
    inputs.checks.clear();
    let first = build_or_panic(&inputs);
    inputs.checks.clone_from(&first.checks);
    inputs.searches = SearchMode::CachedOnly;
    assert_eq!(
        build_or_panic(&inputs).files["index.html"].text(),
        first.files["index.html"].text()
    );

    replace_in(
        &mut inputs,
        "scenes.toml",
        "Which servers can win the",
        "Who can win the",
    );
    replace_in(
        &mut inputs,
        "protocols/vote.protocol",
        "asks for votes",
        "stands",
    );
    assert_eq!(build_or_panic(&inputs).checks, first.checks);
}

#[test]
fn the_page_hides_values_and_gives_reasons() {
    let site = build_or_panic(&read_exercises());
    let rule = "This rule prevents it: <code>when log = [] or t >= last(log)</code>";
    assert!(site.files["terms.html"].text().contains(rule));
    let clocks = site.files["clocks.html"].text();
    assert!(clocks.contains(">(a)<") && clocks.contains("data-blank=\"(f)\""));
}

#[test]
fn a_bad_exercise_is_refused_with_a_remedy() {
    let small = "cast = { server = 3 }";
    for (old, new, expected) in [
        (
            "can = \"s.state = leader\"",
            "",
            "exactly one of `can`, `value` and `occur`",
        ),
        ("s.state = leader", "s.stat = leader", "`state`"),
        ("s in servers\"", "servers\"", "expected `NAME in MEMBERS`"),
        ("{s} gets", "{s gets", "is never closed"),
        (
            "can = \"s.state = leader\"",
            "can = \"1 = 2\"",
            "have the same answer",
        ),
        (
            "s.entries >= 3",
            "s.entries = 5",
            "must have the tricky case",
        ),
        (
            "variants = 4 }",
            "variants = 24, given = \"server(1).entries = 1 and server(2).entries = 3\" }",
            "has only 5 different states",
        ),
        (
            small,
            "cast = { server = 3 }\nbudget = { states = 1 }",
            "some searches did not finish",
        ),
        (
            small,
            "cast = { server = 3 }\ndemo = [\"server 1\"]",
            "cannot have `demo`",
        ),
        ("change = \"ordered\"", "change = \"orderd\"", "`ordered`"),
        ("steps = [4, 6]", "after = []", "remove `after`"),
        (
            "grid = { list = \"log\" }\nexercise = { ask = \"Can the logs look like this?\", occur = \"log\", \
          change = \"ordered\"",
            "exercise = { ask = \"Log?\", value = \"server(1).log\"",
            "gives away the answer",
        ),
        (
            "steps = [4, 6]",
            "steps = [6, 4]",
            "invalid number of steps",
        ),
        (
            "steps = [4, 6]",
            "before = \"extent\"",
            "no action `extent`",
        ),
        (
            "cast = { proposer = 1, acceptor = 3 }",
            "cast = { proposer = 1, acceptor = 3 }\nshow = [\"serial\"]",
            "look the same, but have different answers",
        ),
    ] {
        let mut inputs = read_exercises();
        // Some errors come only after all attempts, which takes long with five servers.
        replace_in(&mut inputs, "scenes.toml", "cast = { server = 5 }", small);
        keep_only_scene_with(&mut inputs, old);
        replace_in(&mut inputs, "scenes.toml", old, new);
        let (site, messages) = try_build(&inputs);
        assert!(
            site.is_none() && messages.contains(expected),
            "{new}: {messages}"
        );
    }
}

#[test]
fn the_contents_of_a_message_must_be_visible_if_the_answer_depends_on_them() {
    let protocol = "role node\n    v = any of 1 to 3\n    got = 0\n    sent = no or yes\n\
        \x20   action tell by hand when sent = no\n        sent = yes\n\
        \x20       send m(v) to others as \"m {v}\"\n        v = 1\n    on m(x)\n        got = x\n";
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { node = 2 }\nexercise = { ask = \"Two?\", \
        can = \"some n in nodes: n.got = 2\", steps = 1, after = [] }\n";
    let mut inputs = make_inputs(b"scene\ttitle\tsubtitle\na\tA\tB\n", scene);
    let file = "protocols/p.protocol";
    inputs
        .content
        .files
        .insert(file.to_string(), protocol.into());
    inputs.checks = build_or_panic(&inputs).checks;

    replace_in(&mut inputs, file, "m {v}", "m");
    let (_, messages) = try_build(&inputs);
    assert!(messages.contains("look the same"), "{messages}");
}

#[test]
fn an_answer_that_is_nearly_always_right_gets_a_warning() {
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { node = 1 }\n\
        exercise = { ask = \"One?\", can = \"node(1).v = 1\" }\n";
    let mut inputs = make_inputs(b"scene\ttitle\tsubtitle\na\tA\tB\n", scene);
    inputs.extras.advice = true;
    let protocol = "role node\n    v = any of 1 to 5 \"v\"\n";
    let file = "protocols/p.protocol".to_string();
    inputs.content.files.insert(file, protocol.into());
    let (site, messages) = try_build(&inputs);
    assert!(
        site.is_some() && messages.contains("4 of the 5 variants"),
        "{messages}"
    );
}

fn render_sheets(inputs: &Inputs, n_sheets: usize, seed: u32) -> Result<[String; 2], String> {
    let exam = Exam {
        n_sheets,
        seed,
        language: None,
    };
    let mut diagnostics = Diagnostics::new();
    render_exam(inputs, exam, &mut diagnostics).ok_or_else(|| report::render(&diagnostics))
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn exam_sheets_differ_and_only_their_key_has_answers() {
    let inputs = read_exercises();
    let count = quick_or_full(5, 20);
    let [sheets, key] = render_sheets(&inputs, count, 7).expect("it has exercises");
    let tasks = sheets.split("<section class=\"questions\">").skip(1);
    let tasks: BTreeSet<_> = tasks
        .filter_map(|it| Some(it.split_once("<article>")?.1))
        .collect();
    assert_eq!(
        (tasks.len(), key.matches("class=\"key\"").count()),
        (count, count)
    );
    assert!(key.contains("gets only") && !sheets.contains("gets only"));
    // Without this box, a skipped question could be marked as right.
    assert!(sheets.contains("<i></i> None of them"));
    let fewer = render_sheets(&inputs, 3, 7).expect("as before");
    for (few, many) in fewer.iter().zip([&sheets, &key]) {
        let (_, body) = few.split_once("<main>").expect("it has one");
        assert!(many.contains(body.split("</main>").next().unwrap_or(body)));
    }

    let code = |page: &str| page.split_once("Sheet 1 · ").expect("it has one").1[..6].to_string();
    let [others, _] = render_sheets(&inputs, 1, 8).expect("as before");
    assert_eq!(code(&sheets), code(&key));
    assert_ne!(code(&sheets), code(&others));
}

#[test]
fn an_exam_refuses_a_picture_with_two_answers() {
    // Only the picture with 3 and 7 depends on the hidden coin, and the build never comes across
    // it.
    let protocol = "role node\n    v = any of 1 to 8 \"v\"\n    w = any of 1 to 8 \"w\"\n\
        \x20   coin = any of 1 to 2\n";
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { node = 1 }\nexercise = { ask = \"?\", \
        can = \"some n in nodes: n.v > 4 or n.v = 3 and n.w = 7 and n.coin = 1\", variants = 2 }\n";
    let mut inputs = make_inputs(b"scene\ttitle\tsubtitle\na\tA\tB\n", scene);
    let file = "protocols/p.protocol".to_string();
    inputs.content.files.insert(file, protocol.into());

    let messages = render_sheets(&inputs, 30, 1).expect_err("its key may be wrong");
    let error = "question 1: two states of this exercise look the same";
    assert!(messages.contains(error), "{messages}");
}

#[test]
fn the_editor_offers_a_value_that_the_story_never_shows() {
    let folder = Path::new(env!("SYNOD_ROOT")).join("lessons/two-phase-commit");
    let scenes = read_clean_content("two-phase-commit", &read_deck(&folder)).scenes;
    let scene = scenes.iter().find(|it| it.parsed.name == "ask");
    let roles = list_exercise_choices(scene.expect("it is there")).roles;
    let conditions = &roles.last().expect("it has participants").conditions;
    let is_offered = conditions.iter().any(|it| it.0 == "one.decision = commit");
    assert!(is_offered, "{conditions:?}");
}

#[test]
fn more_sheets_than_there_can_be_are_refused() {
    let mut inputs = read_exercises();
    let slides = b"scene\ttitle\tsubtitle\nsum\tSum\tAdd them.\n".to_vec();
    inputs
        .content
        .files
        .insert("slides.tsv".to_string(), slides);
    let error = render_sheets(&inputs, 500, 1).expect_err("there are 125 states");
    assert!(error.contains("these exercises allow only"), "{error}");
}

#[test]
#[ignore = "slow: tests/run full"]
fn the_exam_of_every_lesson_can_be_printed() {
    for (name, folder) in crate::course::lessons::lesson_folders() {
        println!("{name}");
        if let Err(error) = render_sheets(&read_deck(&folder), 2, 1) {
            assert!(
                error.contains("no slide with an exercise"),
                "{name}: {error}"
            );
        }
    }
}
