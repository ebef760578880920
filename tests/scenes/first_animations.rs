//! Tests what new authors write first: a story without a protocol, a Mermaid diagram, and a small
//! protocol.

use std::fs;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::deck::{make_inputs, page_html, try_build};

const ASK: &str = "role a\n    asked = no or yes\n    action ask by hand\n        when asked = no\n        \
                   asked = yes\n        send ask() to b as \"add 10\"\n\
                   role b\n    got = nothing or add_10 \"got\"\n    on ask()\n        got = add_10\n";

/// Builds one slide, and returns its page, which is empty after errors, and the messages.
fn build(caption: &str, scene: &str, files: &[(&str, &str)]) -> (String, String) {
    let (name, header) = if scene.is_empty() {
        ("", "")
    } else {
        ("ab", "[scene.ab]\n")
    };
    let table = format!("title\tsubtitle\tscene\nA\t{caption}\t{name}\n");
    let mut inputs = make_inputs(table.as_bytes(), &format!("{header}{scene}"));
    for (path, text) in files {
        inputs
            .content
            .files
            .insert(path.to_string(), text.as_bytes().into());
    }
    let (site, messages) = try_build(&inputs);
    (
        site.map(|site| page_html(&site, "index.html"))
            .unwrap_or_default(),
        messages,
    )
}

fn build_story(steps: &[&str]) -> (String, String) {
    build(
        "",
        &format!("cast = {{ a = 1, b = 2 }}\nstory = [{{ say = 'Look.', do = {steps:?} }}]"),
        &[],
    )
}

#[test]
fn every_kind_of_step_plays_without_a_protocol() {
    for steps in [
        &["a > b: GET /Cart"][..],
        &["b > a: GET /Cart"],
        &["drop a > b 1: GET /Cart"],
        &["a > b: GET /Cart", "drop a > b 2"],
        &["duplicate a > b 1: GET /Cart"],
        &["hold a > b 1: GET /Cart", "kill a", "b 1 gets GET /Cart"],
        &["kill b 1", "a > b: GET /Cart", "restart b 1"],
        &["a: last = GET /Cart, tries = 2"],
    ] {
        let (page, messages) = build_story(steps);
        assert_eq!(messages, "", "{steps:?}");
        assert!(page.contains("GET /Cart"), "{steps:?}");
        assert!(
            !page.contains("id=\"code\"") && !page.contains("“step "),
            "{steps:?}"
        );
    }
}

#[test]
fn a_wrong_step_is_reported_in_the_authors_words() {
    for (steps, expected) in [
        (&["kill a", "a > b: X"][..], "has crashed"),
        (&["a > c: X"], "`c`"),
        (&["a sends X"], "not a message, a new value or a fault"),
        (&["drop a > b 1"], "no message is on this way"),
        (&["a > b: X"; 61], "more than 60 steps"),
    ] {
        let (_, messages) = build_story(steps);
        assert!(
            messages.contains(expected) && messages.contains("scenes.toml:3:"),
            "{messages}"
        );
        assert!(
            !messages.contains("step_") && !messages.contains(".protocol"),
            "{messages}"
        );
    }
}

#[test]
fn a_sequence_diagram_is_drawn_from_a_cell_or_a_file_and_its_labels_stay_text() {
    let diagram = "sequenceDiagram\nA->>B: <marquee>\n";
    let block = format!("\"```mermaid\n{diagram}```\"");
    for (page, messages) in [
        build(&block, "", &[]),
        build("![A call](call.mmd)", "", &[("call.mmd", diagram)]),
    ] {
        assert_eq!(messages, "");
        assert!(page.contains("class=\"mermaid") && page.contains("&lt;marquee"));
        assert!(!page.contains("<marquee"));
    }
}

const CALL: (&str, &str) = ("call.mmd", "sequenceDiagram\nA->>B: hello\n");

#[test]
fn a_diagram_from_a_file_keeps_its_side_caption_and_description() {
    let caption = "![right 40%: A call](call.mmd 'Figure 1')<br><br>Words";
    let (page, messages) = build(caption, "", &[CALL]);
    assert_eq!(messages, "");
    let parts = [
        ">Words</p>",
        "--share:40",
        "aria-label=\"A call",
        "<small>Figure 1",
    ];
    assert!(parts.map(|part| page.find(part).expect(part)).is_sorted());
}

#[test]
fn a_diagram_that_is_not_shown_as_it_is_meant_gets_one_warning() {
    for (caption, expected) in [
        ("sequenceDiagram<br>    A->>B: a", "```mermaid"),
        ("```<br>sequenceDiagram<br>A->>B: a<br>```", "```mermaid"),
        (
            "```mermaid<br>sequenceDiagram<br>A->>B: $$a$$<br>```",
            "formula",
        ),
        ("![40%: A call](call.mmd)", "size is ignored"),
        ("- ![left: A call](call.mmd)", "side is ignored"),
    ] {
        let (_, messages) = build(caption, "", &[CALL]);
        assert!(messages.contains(expected), "{caption}: {messages}");
        assert_eq!(messages.matches("warning:").count(), 1, "{messages}");
    }
}

#[test]
fn a_diagram_beyond_the_limit_is_an_error() {
    let huge = CALL.1.repeat(10_000);
    let (page, messages) = build("![Calls](huge.mmd)", "", &[("huge.mmd", &huge)]);
    assert!(page.is_empty() && messages.contains("more than 64000 bytes"));
}

#[test]
fn a_self_closing_break_stays_in_its_label_whatever_else_the_row_has() {
    let diagram = "```mermaid<br>sequenceDiagram <br>A->>B: pay<br/>five<br />euros<br>```";
    for table in [
        format!("Title\tContent\tImage\nA\t{diagram}\t\n"),
        format!("title\tsubtitle\nA\tDear <name><br>{diagram}\n"),
    ] {
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        let page = page_html(&site.expect(&messages), "index.html");
        assert!(page.contains(">five</text>"), "{table}{messages}");
    }
}

#[test]
fn a_flowchart_stays_code_and_a_mistyped_diagram_is_refused() {
    let build = |diagram: &str| build(&format!("\"```mermaid\n{diagram}\n```\""), "", &[]);
    let (page, messages) = build("flowchart LR\nA-->B");
    let has_warning = messages.starts_with("warning") && messages.contains("tsv:3:1");
    assert!(has_warning, "{messages}");
    assert!(page.contains("<pre") && !page.contains("class=\"mermaid"));

    let (_, messages) = build("sequenceDiagram\nA ? B");
    let has_error = messages.starts_with("error") && messages.contains("tsv:4:1");
    assert!(has_error, "{messages}");
}

#[test]
fn a_role_stands_for_its_actor_only_if_it_has_no_other() {
    let files = [("protocols/ask.protocol", ASK)];
    let scene = "protocol = 'ask'\ncast = { a = 1, b = 1 }\nstory = [{ say = 'Look.', do = ['a', 'b gets ask'] }]";
    assert_eq!(build("", scene, &files).1, "");
    let (_, messages) = build("", &scene.replace("b = 1", "b = 2"), &files);
    assert!(messages.contains("`b` could be any of 2"), "{messages}");
}

#[test]
fn a_display_name_replaces_a_value_in_the_picture_and_in_bold_text() {
    let settings = "title = 'A'\n[value]\nadd_10 = { name = 'Deposit' }";
    let files = [("protocols/ask.protocol", ASK), ("deck.toml", settings)];
    let scene = "protocol = 'ask'\ncast = { a = 1, b = 1 }";
    for caption in ["", "It is **add 10**."] {
        let (page, messages) = build(caption, scene, &files);
        assert!(
            page.contains("Deposit") && !page.contains(">add 10<"),
            "{messages}"
        );
    }
}

#[test]
fn a_story_that_fails_shows_a_way_out_and_its_run_only_on_request() {
    let scene = "protocol = 'ask'\ncast = { a = 1, b = 1 }\n\
                 story = [{ say = 'One.', do = 'a' }, { say = 'Two.', do = 'a' }]";
    let (_, messages) = build("", scene, &[("protocols/ask.protocol", ASK)]);
    for expected in [
        "the actions of `a 1` are `ask`",
        "`synod tell` shows the run",
        "to go on without the story",
    ] {
        assert!(messages.contains(expected), "{messages}");
    }
    assert!(!messages.contains("on its way"), "{messages}");

    let folder = create_temp_deck();
    let content = folder.path().join("content");
    fs::create_dir(content.join("protocols")).expect("it is new");
    for (name, text) in [
        ("slides.tsv", "title\tsubtitle\tscene\nA\tB\tab\n"),
        ("protocols/ask.protocol", ASK),
        ("scenes.toml", &format!("[scene.ab]\n{scene}")),
    ] {
        fs::write(content.join(name), text).expect("it can be written");
    }
    let (_, told) = stdout_and_stderr(&run_synod(folder.path(), &["tell", "ab"]));
    assert!(
        told.contains("on its way: `ask` from `a 1` to `b 1`"),
        "{told}"
    );
}

#[test]
fn an_empty_say_leaves_a_message_without_effect_untold() {
    let page = |body: &str| {
        let protocol = ASK
            .replace("nothing or add_10", "0")
            .replace("got = add_10\n", body);
        let files = [
            ("protocols/ask.protocol", protocol.as_str()),
            ("deck.toml", "title = 'A'\nbake = true"),
        ];
        let (page, messages) = build("B", "protocol = 'ask'\ncast = { a = 1, b = 1 }", &files);
        assert!(page.contains("id=\"film\""), "{messages}");
        page
    };
    assert!(page("got = 0\n").contains("changes nothing"));
    assert!(!page("say \"\"\n").contains("changes nothing"));
}

#[test]
fn a_quoted_value_is_pointed_to_display_names() {
    let protocol = "role a\n    address = \"192.0.2.80\"\n";
    let (_, messages) = build("", "", &[("protocols/a.protocol", protocol)]);
    assert!(messages.contains("under `[value]`"), "{messages}");
}

#[test]
fn a_story_that_leaves_out_a_whole_if_gets_a_warning() {
    let protocol = ASK.replace(
        "got = add_10",
        "if got = nothing  @once\n            got = add_10",
    );
    let scene = "protocol = 'ask'\ncast = { a = 1, b = 1 }\nwithout = ['once']\n\
                 story = [{ say = 'Look.', do = ['a', 'b gets ask'] }]";
    let (_, messages) = build("", scene, &[("protocols/ask.protocol", &protocol)]);
    assert!(
        messages.contains("the whole block of its `if`"),
        "{messages}"
    );
}
