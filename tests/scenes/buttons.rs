//! What a slide offers to readers who want to cause a bug: buttons, a hint and the found run.

use std::fs;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};
use synod::site::Inputs;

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
    action quit by hand
        when sent > 2
        send bye(sent) to servers

role server
    heard = 0
    known = {}
    on request() from c
        heard = heard + 1
        add c to known
    on bye(n)
        heard = n
    action forget(c in known) after 500 to 1000
        when heard = 2
        remove c from known

goal twice
    server.heard = 2
";

fn make_deck(protocol: &str, keys: &str) -> Inputs {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = format!("[scene.a]\nslides = [0]\nprotocol = \"p\"\ndrive = \"auto\"\n{keys}\n");
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    deck.content
        .files
        .insert("protocols/p.protocol".to_string(), protocol.into());
    deck
}

/// Returns the page of a scene with these keys, and the build's messages.
fn build(keys: &str) -> (String, String) {
    let keys = format!("cast = {{ client = 1, server = 1 }}\n{keys}");
    let (site, messages) = try_build(&make_deck(PROTOCOL, &keys));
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
        ("drop client > server: request", r#""from":[0],"name":"#),
        ("server gets request", r#""fault":"deliver","from":[0,1]"#),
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
        ("'client: quit'", "no run makes the action possible"),
        (
            "'drop client > server: bye'",
            "no rule sends such a message",
        ),
        ("'client gets request'", "no rule sends such a message"),
    ] {
        let (_, messages) = build_button(clicks);
        assert!(messages.contains(expected), "{clicks}: {messages}");
    }
}

const SEAT: &str = "\
role guest
    state = browsing or waiting or seated or upgraded
    action book by hand
        when state = browsing    @once
        state = waiting
        send book() to airline
    action cancel by hand
        when state = seated
        send cancel() to airline
    on ticket(row)
        state = seated if row > 1 else upgraded

role airline
    on book() from g
        send ticket(12) to g
    on cancel()
        say \"It is cancelled.\"
";

fn messages_for_seat(keys: &str) -> String {
    let keys = format!("cast = {{ guest = 2, airline = 1 }}\n{keys}");
    try_build(&make_deck(SEAT, &keys)).1
}

#[test]
fn a_button_is_only_reported_if_no_run_lets_it_work() {
    let booked = "start = ['guest 1']\nfaults = ['drop']";
    let faults = "faults = ['drop', 'kill']";
    for (keys, click, is_reported) in [
        ("", "guest 1: cancel", false),
        (faults, "drop airline > guest: ticket 12", false),
        (faults, "drop airline > guest: ticket 1", true),
        (faults, "kill seated", false),
        (faults, "kill upgraded", true),
        (booked, "guest 1: book", true),
        (booked, "guest 2: book", false),
        (booked, "drop guest 1 > airline: book", true),
        (booked, "drop guest > airline: book", false),
        (
            "start = ['guest 1']\nfaults = ['kill', 'restart']",
            "guest 1: book",
            false,
        ),
        (
            "start = ['guest 1']\nfaults = []\nswitches = ['once']",
            "guest 1: book",
            false,
        ),
    ] {
        let button = format!("buttons = [{{ say = 'Go', do = ['{click}'] }}]");
        let messages = messages_for_seat(&format!("{keys}\n{button}"));
        assert!(!messages.contains("error"), "{click}: {messages}");
        assert_eq!(
            messages.contains("never work"),
            is_reported,
            "{click}: {messages}"
        );
    }
}

#[test]
fn a_form_that_a_button_cannot_do_has_a_remedy() {
    for (click, expected) in [
        ("guest 1 > airline: book", "name the action that sends it"),
        ("drop guest > airline: bok", "`book`"),
        ("airline gets book @ 1s", "remove the time"),
        ("500ms", "a button cannot wait"),
        ("guest 1 @ 2s", "a button cannot wait"),
        ("kill airline", "add \"kill\" to `faults`"),
    ] {
        let messages = messages_for_seat(&format!("buttons = [{{ say = 'Go', do = '{click}' }}]"));
        assert!(
            messages.contains("error") && messages.contains(expected),
            "{messages}"
        );
    }
}

#[test]
fn a_story_names_the_message_of_a_fault_like_a_button() {
    for (name, is_sent) in [("book", true), ("cancel", false)] {
        let messages = messages_for_seat(&format!(
            "story = [{{ say = 'Lost.', do = ['guest 2', 'drop guest > airline: {name}'] }}]"
        ));
        assert_eq!(!messages.contains("has no effect"), is_sent, "{messages}");
    }
}

#[test]
fn a_slide_says_what_a_click_does_to_a_message_and_marks_a_found_run() {
    let (page, _) = build("faults = [\"drop\", \"hold\"]\nfind = \"twice\"");
    assert!(page.contains("class=\"hint stays\" lang=\"en\">You can drop or hold back a message"));
    assert!(page.contains(" data-found "));

    let (page, _) = build("");
    assert!(!page.contains("data-always>") && !page.contains(" data-found "));
}

const SOLD_TWICE: &str = "\
role guest
    seat = none  \"seat\"
    action sit by hand
        when seat = none
        seat = 12
    action leave by hand
        when seat != none
        seat = none

invariant one_per_seat
    count(g in guests: g.seat != none) <= 1
";

/// Returns whether `synod tell` succeeds for a new scene with these keys, and all that it prints.
fn tell(keys: &str) -> (bool, String) {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    fs::create_dir(content.join("protocols")).expect("it is new");
    let scenes = format!("[scene.a]\nprotocol = 'p'\n{keys}");
    for (name, text) in [
        ("slides.tsv", "state\ttitle\tscene\n1\tA\ta\n"),
        ("protocols/p.protocol", SOLD_TWICE),
        ("scenes.toml", &scenes),
    ] {
        fs::write(content.join(name), text).expect("it can be written");
    }
    let told = run_synod(folder.path(), &["tell", "a"]);
    let (out, err) = stdout_and_stderr(&told);
    (told.status.success(), out + &err)
}

#[test]
fn tell_fails_if_the_search_finds_no_run() {
    let (is_fine, text) = tell("cast = { guest = 1 }\nfind = 'one_per_seat'");
    assert!(!is_fine && text.contains("no run of this scene"), "{text}");
}

#[test]
fn a_count_that_is_too_high_blames_only_those_who_are_counted() {
    let deck = make_deck(SOLD_TWICE, "cast = { guest = 3 }\nfind = 'one_per_seat'");
    let site = build_or_panic(&deck);
    let page = page_html(&site, "index.html");
    assert!(page.contains(">!</text>") && !page.contains(">≠</text>"));
}

#[test]
fn a_register_that_becomes_empty_is_cleared() {
    let (_, text) = tell("cast = { guest = 1 }\ndemo = ['guest', 'guest']");
    assert!(text.contains("runs “leave” and clears seat."), "{text}");
}
