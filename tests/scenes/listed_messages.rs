//! Tests which messages a story without a protocol draws, and what it tells authors and readers.

use support::deck::{make_inputs, page_html, try_build};

/// Builds a story of one sentence, and returns its page and the diagnostics.
fn build(sentence: &str, rest: &str) -> (String, String) {
    let scene = format!(
        "[scene.ab]\ncast = {{ a = 1, b = 1, c = 2 }}\n\
         story = [{{ say = 'Look.', {sentence} }}]\n{rest}"
    );
    let (site, messages) = try_build(&make_inputs(b"title\tscene\nCover\t\nA\tab\n", &scene));
    let page = site.map(|site| page_html(&site, "ab.html"));
    (page.unwrap_or_default().replace('\u{a0}', " "), messages)
}

#[test]
fn all_messages_of_a_sentence_are_numbered_if_their_order_matters() {
    for (steps, labels) in [
        (
            "'a > b: go', 'b > c: go', 'drop b > a: no'",
            ["1) go", "2) go", "✕ 3) no"],
        ),
        (
            "'drop a > b: go', 'a > b: go', 'a > b: end'",
            ["✕ 1) go", "2) go", "3) end"],
        ),
        (
            "'b > a: save', 'b > c: Set-Cookie: sid=9f2c; HttpOnly', 'a: n = 1'",
            ["1) save", "HttpOnly<", "class=\"value v0 marked\""],
        ),
    ] {
        let (page, messages) = build(&format!("do = [{steps}]"), "");
        for label in labels {
            assert!(page.contains(label), "{label} {messages}");
        }
    }
    for steps in ["'b > a: go', 'b > c: go'", "'c > c: go'"] {
        let (page, messages) = build(&format!("do = [{steps}]"), "");
        assert!(messages.is_empty() && !page.contains("1) go"), "{messages}");
    }
}

#[test]
fn arrows_chooses_messages_by_their_text() {
    let steps = "do = ['a > b: go', 'b > c: x > 1, y: 2', 'c > b: OK']";
    let (page, messages) = build(
        &format!("{steps}, arrows = ['x > 1, y: 2', 'c > b: OK']"),
        "",
    );
    assert!(
        page.contains("2) OK") && !page.contains("1) go"),
        "{messages}"
    );
}

#[test]
fn errors_do_not_mention_the_generated_protocol() {
    for (arrows, rest, expected) in [
        ("'helo'", "", "did you mean `hello`"),
        ("'a -> b: hello'", "", "`a -> b: hello` is not"),
        ("[]", "show = ['x']", "register `x`"),
        ("[]", "[scene.next]\nafter = 'ab'", "has a story"),
    ] {
        let (_, messages) = build(&format!("do = 'a > b: hello', arrows = {arrows}"), rest);
        assert!(messages.contains(expected), "{messages}");
        assert!(
            !messages.contains("message_") && !messages.contains("protocol"),
            "{messages}"
        );
    }
}

#[test]
fn readers_are_not_asked_to_click() {
    let (page, _) = build("do = 'a > b: hello'", "");
    assert!(page.contains("hello") && page.contains(">Press → to begin.</p>"));
}

#[test]
fn the_warning_about_a_flowchart_points_to_still_pictures() {
    let table = b"title\tsubtitle\nA\t\"```mermaid\nflowchart LR\nA-->B\n```\"\n";
    let (_, messages) = try_build(&make_inputs(table, ""));
    assert!(messages.contains("channels = [\"a > b\"]"), "{messages}");
}
