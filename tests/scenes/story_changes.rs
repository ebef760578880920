//! Tests the key `changes`, which keeps a sentence from becoming false when its protocol changes.

use crate::editor::cells::{read_all, read_slide, refuse, save};
use crate::editor::requests::{first_problem, make_workspace, respond};
use editor::Workspace;
use editor::ide::rename::rename_symbol_at;
use expect_test::expect;
use serde_json::{Value, json};
use std::fs;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, make_inputs, try_build};
use synod::site::Inputs;

const FILE: &str = "protocols/copy.protocol";
const PROTOCOL: &str = r#"record entry(version, word)

role client
    acks = {}  "acks {count(acks)}"
    action put by hand
        send store(1) to replicas
    on ack() from r
        add r to acks

role replica
    version = 0  "version"
    state = stale or fresh  "is {state}"
    log = []  "log"
    writes = 0
    on store(v) from c
        version = v
        state = fresh
        append entry(v, fresh) to log
        writes = writes + 1
        send ack() to c

search every order of 1 client, 2 replicas, clicks 1
"#;
const TABLE: &str = "scene\ttitle\tsubtitle\nput\tA\tB\n";
const SCENE: &str =
    "[scene.put]\nprotocol = \"copy\"\ncast = { client = 1, replica = 2 }\ndrive = \"auto\"\n";
const STORY: &str = r#"story = [
  { say = "The client writes.", do = "client 1" },
  { say = "Both store it.", until = "replica gets store" }, # at once
  { say = "Both answer." },
]
"#;
const ACCEPTED: &str = r#"story = [
  { say = "The client writes.", do = "client 1" },
  { say = "Both store it.", until = "replica gets store", changes = "replica: version = 1, state = fresh, log = [1:fresh]" }, # at once
  { say = "Both answer.", changes = "client 1: acks = {replica 1, replica 2}" },
]
"#;

fn make_deck(protocol: &str, keys: &str) -> Inputs {
    let mut deck = make_inputs(TABLE.as_bytes(), &format!("{SCENE}{keys}"));
    deck.content.files.insert(FILE.into(), protocol.into());
    deck
}

fn workspace_with(keys: &str) -> Workspace {
    make_workspace(&[
        ("deck.toml", "title = \"A\"\n"),
        ("slides.tsv", TABLE),
        ("scenes.toml", &format!("{SCENE}{keys}")),
        (FILE, PROTOCOL),
    ])
}

fn read_keys(workspace: &Workspace) -> String {
    read_all(workspace)["scenes.toml"].replacen(SCENE, "", 1)
}

/// Returns the keys of the scene after its story has been accepted.
fn accept(keys: &str) -> String {
    let mut workspace = workspace_with(keys);
    save(
        &mut workspace,
        &json!({ "do": "accept_story", "scene": "put" }),
    );
    read_keys(&workspace)
}

/// Returns the first lines of the errors of a build, which has to fail.
fn list_errors(deck: &Inputs) -> String {
    let (site, messages) = try_build(deck);
    assert!(site.is_none(), "{messages}");
    let errors = messages.lines().filter_map(|it| it.strip_prefix("error: "));
    errors.map(|line| format!("{line}\n")).collect()
}

#[test]
fn accepting_writes_the_labelled_registers_whatever_the_picture_shows() {
    for hiding in ["", "show = []\n", "registers = {}\n"] {
        assert_eq!(
            accept(&format!("{hiding}{STORY}")),
            format!("{hiding}{ACCEPTED}")
        );
    }
    assert_eq!(accept(ACCEPTED), ACCEPTED);
}

#[test]
fn accepting_keeps_a_register_without_a_label_and_drops_what_does_not_happen() {
    let by_hand = STORY
        .replace("store\" }", "store\", changes = 'replica 2: writes = 7' }")
        .replace(
            "1\" }",
            "1\", changes = 'nobody: x = 1', look = 'client 1' }",
        );
    let expected = ACCEPTED
        .replace("\"replica: v", "[\"replica: v")
        .replace("fresh]\"", "fresh]\", \"replica 2: writes = 1\"]")
        .replace("\"client 1\" }", "\"client 1\", look = 'client 1' }");
    assert_eq!(accept(&by_hand), expected);
}

#[test]
fn accepting_works_under_headers() {
    let story = "[[scene.put.story]]\nsay = 'All.' # why\ndo = 'client 1' # how\n";
    expect![[r#"
        [[scene.put.story]]
        say = 'All.' # why
        do = 'client 1' # how
        changes = ["client 1: acks = {replica 1, replica 2}", "replica: version = 1, state = fresh, log = [1:fresh]"]
    "#]].assert_eq(&accept(story));
}

#[test]
fn a_sentence_that_loses_its_effect_fails_the_build() {
    let without_effect = PROTOCOL.replace("        version = v\n", "");
    build_or_panic(&make_deck(&without_effect, STORY));
    expect![[r#"
        error: sentence 2 may have become false: `version` of replica 1, replica 2 stays `0` instead of becoming `1`
         --> content/scenes.toml:7:89
          |
        7 |   { say = "Both store it.", until = "replica gets store", changes = "replica: version = 1, state = fresh, log = [1:fresh]" }, # at once
          |                                                                                         ^
          |
          = help: it says “Both store it.”; correct the protocol, or check that sentence and accept the new values. To accept them, run `synod tell --accept put`

        1 error
    "#]].assert_eq(&try_build(&make_deck(&without_effect, ACCEPTED)).1);
}

#[test]
fn the_error_says_what_happens_instead() {
    let change = |old, new| list_errors(&make_deck(&PROTOCOL.replace(old, new), ACCEPTED));
    let rewrite = |old, new| list_errors(&make_deck(PROTOCOL, &ACCEPTED.replace(old, new)));
    let errors = [
        change("store(1)", "store(2)"),
        change("version = 0", "version = 1"),
        rewrite("replica gets store", "replica 1 gets store"),
        rewrite("version = 1", "verison = 1"),
        rewrite("state = fresh", "state = frsh"),
        rewrite("client 1: acks", "client 2: acks"),
        rewrite("client 1: acks =", "acks"),
        rewrite("version = 1", "version 1"),
    ];
    expect![[r#"
        sentence 2 may have become false: `version` of replica 1, replica 2 becomes `2` instead of `1`; `log` of replica 1, replica 2 becomes `[2:fresh]` instead of `[1:fresh]`
        sentence 2 may have become false: `version` of replica 1, replica 2 is already `1` before it
        sentence 2 may have become false: `version` of replica 2 stays `0` instead of becoming `1`, which happens in sentence 3; `state` of replica 2 stays `stale` instead of becoming `fresh`, which happens in sentence 3; `log` of replica 2 stays `[]` instead of becoming `[1:fresh]`, which happens in sentence 3
        `replica` has no register `verison`
        the protocol has no value `frsh`
        this scene has no actor called `client 2`
        this is not a change of a register
        this is not a change of a register
    "#]].assert_eq(&errors.concat());
}

#[test]
fn a_value_that_stays_is_sent_to_until() {
    let story = STORY.replace("1\" }", "1\", changes = 'replica 1: version = 0' }");
    let (_, messages) = try_build(&make_deck(PROTOCOL, &story));
    assert!(messages.contains("belongs in `until`"), "{messages}");
}

#[test]
fn extra_changes_and_other_labels_are_harmless() {
    for (old, new) in [
        ("writes = 0", "writes = 0  \"writes\""),
        ("writes + 1", "writes + 2"),
        ("\"version\"", "\"holds v{version}\""),
        ("  \"log\"", ""),
    ] {
        build_or_panic(&make_deck(&PROTOCOL.replace(old, new), ACCEPTED));
    }
    build_or_panic(&make_deck(PROTOCOL, &ACCEPTED.replace("n = 1, s", "n=1,s")));
}

#[test]
fn changes_never_steer_the_run() {
    let pages = |story| {
        let site = build_or_panic(&make_deck(PROTOCOL, story));
        site.files.values().map(|it| it.text()).collect::<Vec<_>>()
    };
    assert!(pages(STORY) == pages(ACCEPTED));

    // Another order of the messages would make this true.
    let story = "story = [{ say = 'One.', do = 'client 1', \
                 until = 'some r in replicas: r.version = 1', changes = 'replica 2: version = 1' }, \
                 { say = 'Two.' }]";
    let errors = list_errors(&make_deck(PROTOCOL, story));
    assert!(errors.contains("happens in sentence 2"), "{errors}");
}

#[test]
fn the_editor_refuses_a_change_until_its_author_accepts_the_story() {
    let mut workspace = workspace_with(ACCEPTED);
    let text = PROTOCOL.replace("store(1)", "store(2)");
    let mut request = json!({ "do": "save_file", "file": FILE, "before": PROTOCOL, "text": text });
    let refusal = refuse(&mut workspace, &request);
    assert!(first_problem(&refusal).starts_with("sentence 2 may have become false"));
    assert_eq!(refusal["error"]["problems"][0]["can_accept"], true);

    request["accept"] = json!(["put"]);
    save(&mut workspace, &request);
    let renewed = ACCEPTED.replace("= 1,", "= 2,").replace("[1:", "[2:");
    assert_eq!(read_keys(&workspace), renewed);

    save(&mut workspace, &json!({ "do": "undo" }));
    assert_eq!(read_keys(&workspace), ACCEPTED);
    assert_eq!(read_all(&workspace)[FILE], PROTOCOL);
}

#[test]
fn sentences_keep_their_changes_when_another_is_added() {
    let mut workspace = workspace_with(ACCEPTED);
    let page = read_slide(&mut workspace, 0)["page"].take();
    let before = respond(&mut workspace, &json!({ "do": "story", "page": page }))["story"].take();
    let mut story: Vec<Value> = before.as_array().expect("it is a list").clone();
    assert!(story.iter().all(|beat| beat["is_unchecked"] == false));

    story.insert(0, json!({ "say": "Look.", "does": [], "until": [] }));
    let request = json!({ "do": "set_story", "page": page, "before": before, "story": story });
    save(&mut workspace, &request);
    let expected = ACCEPTED.replacen("[\n", "[\n  { say = \"Look.\" },\n", 1);
    assert_eq!(read_keys(&workspace), expected);
}

#[test]
fn a_recording_has_its_changes() {
    let mut workspace = workspace_with("");
    let page = read_slide(&mut workspace, 0)["page"].take();
    let sentences = json!([{ "time_ms": 10, "say": "One." }, { "time_ms": 9000, "say": "Two." }]);
    let run = "#run=0/0a0/9000";
    let request = json!({ "do": "record_story", "page": page, "run": run, "sentences": sentences });
    save(&mut workspace, &request);

    let recorded = read_keys(&workspace);
    assert!(
        recorded.contains("\"replica: version = 1, state"),
        "{recorded}"
    );
    assert_eq!(accept(&recorded), recorded);
}

#[test]
fn a_recording_keeps_values_out_of_its_conditions() {
    let mut workspace = workspace_with("");
    let page = read_slide(&mut workspace, 0)["page"].take();
    let times = (1..=9).map(|it| json!({ "time_ms": it * 400, "say": "Look." }));
    let (run, sentences) = ("#run=0/0a0/3600", times.collect::<Value>());
    let request = json!({ "do": "record_story", "page": page, "run": run, "sentences": sentences });
    save(&mut workspace, &request);

    let recorded = read_keys(&workspace);
    assert!(recorded.contains("until"), "{recorded}");
    let other = PROTOCOL.replace("store(1)", "store(2)");
    let errors = list_errors(&make_deck(&other, &recorded));
    let can_accept = |line: &str| line.contains("may have become false");
    assert!(errors.lines().all(can_accept), "{recorded}{errors}");
}

#[test]
fn a_sentence_that_has_become_false_can_be_reworded() {
    let mut workspace = workspace_with(&ACCEPTED.replace("= 1,", "= 5,"));
    let texts = respond(
        &mut workspace,
        &json!({ "do": "texts", "page": "index.html" }),
    );
    let request = json!({
        "do": "set_text", "page": "index.html", "location": texts["texts"][1]["location"],
        "before": "Both store it.", "text": "Both have 1.",
    });
    save(&mut workspace, &request);
    assert!(read_keys(&workspace).contains("say = \"Both have 1.\""));
}

#[test]
fn changes_follow_a_new_name() {
    let deck = make_deck(PROTOCOL, ACCEPTED);
    for (place, name, count) in [
        ("version = 0", "version", 1),
        ("fresh  ", "fresh", 2),
        ("replica\n", "replica", 5),
    ] {
        let offset = PROTOCOL.find(place).expect("it is there");
        let edits = rename_symbol_at(&deck, FILE, offset, "mirror").expect("the name is free");
        let in_scenes = edits
            .iter()
            .filter(|it| it.0.source.path.ends_with("scenes.toml"));
        assert_eq!(in_scenes.count(), count, "{name}");
    }
}

#[test]
fn the_command_shows_a_false_story_and_accepts_it_in_the_encoding_of_the_file() {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    let as_windows = |story: &str| format!("\u{feff}{SCENE}{story}").replace('\n', "\r\n");
    fs::create_dir(content.join("protocols")).expect("it is new");
    for (name, text) in [
        ("slides.tsv", TABLE),
        (FILE, PROTOCOL),
        (
            "scenes.toml",
            &as_windows(&ACCEPTED.replace("= 1,", "= 5,")),
        ),
    ] {
        fs::write(content.join(name), text).expect("it can be written");
    }

    let told = run_synod(folder.path(), &["tell", "put"]);
    let (out, err) = stdout_and_stderr(&told);
    assert!(
        !told.status.success() && err.contains("--accept put"),
        "{err}"
    );
    assert!(out.contains("changes replica: version = 1, state"), "{out}");

    let accepted = run_synod(folder.path(), &["tell", "--accept"]);
    let (out, err) = stdout_and_stderr(&accepted);
    assert!(accepted.status.success(), "{err}");
    expect![[r#"
        [scene.put]
         2. Both store it.
              - replica: version = 5, state = fresh, log = [1:fresh]
              + replica: version = 1, state = fresh, log = [1:fresh]
        updated 1 sentence in content/scenes.toml
    "#]]
    .assert_eq(&out.replace('\\', "/"));
    let file = fs::read_to_string(content.join("scenes.toml")).expect("it is text");
    assert_eq!(file, as_windows(ACCEPTED));
}
