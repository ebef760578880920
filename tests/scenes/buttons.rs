//! What a slide offers to readers who want to cause a bug: buttons, a hint and the found run.

use support::deck::{HEADER, make_inputs, page_html, try_build};

const PROTOCOL: &str = "\
role client outside
    sent = 0
    action ask by hand
        when sent < 2
        sent = sent + 1
        send request() to servers
    action greet(s in servers) by hand
        when sent < 2
        sent = sent + 1
        send request() to s

role server
    heard = 0
    known = {}
    on request() from c
        heard = heard + 1
        add c to known
    action forget(c in known) after 500 to 1000
        when heard = 2
        remove c from known

goal twice
    server.heard = 2
";

/// Returns the page of a scene with these keys, and the build's messages.
fn build(keys: &str) -> (String, String) {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = format!(
        "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = {{ client = 1, server = 1 }}\n\
         drive = \"auto\"\n{keys}\n"
    );
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    deck.content
        .files
        .insert("protocols/p.protocol".to_string(), PROTOCOL.into());
    let (site, messages) = try_build(&deck);
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (page_html(&site, "index.html").to_string(), messages)
}

fn build_button(clicks: &str) -> (String, String) {
    build(&format!(
        "faults = [\"drop\", \"duplicate\", \"hold\", \"isolate\"]\n\
         buttons = [{{ say = \"Go\", do = {clicks} }}]"
    ))
}

#[test]
fn a_button_keeps_clicks_that_are_impossible_at_the_opening() {
    for (click, expected) in [
        ("drop client > server", r#""fault":"drop""#),
        ("duplicate client > server", r#""fault":"duplicate""#),
        ("hold client > server", r#""fault":"hold""#),
        ("server: forget client", r#""parameter":"client""#),
        ("heal", r#""buttons":[[[0,"heal",1]]]"#),
    ] {
        let (page, messages) = build_button(&format!("{click:?}"));
        assert!(page.contains(expected), "{click}");
        assert!(
            !messages.contains("button") && !messages.contains("never work"),
            "{messages}"
        );
    }
}

#[test]
fn a_button_that_can_never_work_is_reported() {
    for (clicks, expected) in [
        ("'drop server > client'", "no rule sends such a message"),
        ("'server'", "no action `by hand`"),
        ("'client: greet server 7'", "one of the values"),
        ("'500ms'", "a button cannot wait"),
        ("'client @ 2s'", "a button cannot wait"),
        ("'kill server'", "add \"kill\" to `faults`"),
    ] {
        let (_, messages) = build_button(clicks);
        assert!(messages.contains(expected), "{clicks}: {messages}");
    }
}

#[test]
fn a_slide_says_what_a_click_does_to_a_message_and_marks_a_found_run() {
    let (page, _) = build("faults = [\"drop\", \"hold\"]\nfind = \"twice\"");
    assert!(page.contains("data-always>You can drop or hold back a message"));
    assert!(page.contains(" data-found "));

    let (page, _) = build("");
    assert!(!page.contains("data-always>") && !page.contains(" data-found "));
}
