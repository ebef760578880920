//! Tests which comparisons a picture draws for a refusal, and in which words.
//! `tests/scripts/reason.test.mjs` tests the player's part.

use crate::pictures::colours::make_deck;
use support::deck::{build_or_panic, page_html};

const PROTOCOL: &str = r#"role client
    sent = no or yes
    action ask by hand
        when sent = no
        sent = yes
        send ask(1) to servers
    on refuse()
        sent = yes

role server
    promised = 2               "highest serial"
    lock     = 3               "lock {lock if lock > 0 else none}"
    deposits = 4               "balance {10 * deposits}"
    secret   = 5
    phase    = busy or idle    "phase"
    holder   = none            "holder"
    votes    = {}              "votes {count(votes)}/{count(clients)}"
    log      = [6, 7]          "log"
    on ask(n) from c
        when GUARD
        add c to votes
        phase = idle
    on ask(n) from c
        send refuse() to c
"#;

/// Returns the comparison that the story draws if this guard fails, and the labels that the player
/// gets for its operands. Both are empty if there are none.
fn find_reason(guard: &str, keys: &str) -> [String; 2] {
    let scenes = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ client = 1, server = 1 }}\ndrive = \"auto\"\n\
         refusals = [\"refuse\"]\n{keys}\n\
         story = [{{ say = \"No.\", do = \"client 1\", until = \"client 1 gets refuse\" }}]\n"
    );
    let site = build_or_panic(&make_deck(&PROTOCOL.replace("GUARD", guard), &scenes, ""));

    let print = page_html(&site, "print.html").replace('\n', "");
    assert!(print.contains(" refusal"), "{guard} has no red message");
    let reason = ["class=\"why\"", "class=\"reason\""]
        .iter()
        .find_map(|class| print.split_once(class)?.1.split_once("</text>"))
        .and_then(|(markup, _)| markup.rsplit_once('>'));

    let page = page_html(&site, "index.html");
    let labels = page
        .split_once("data-of='")
        .and_then(|(_, rest)| rest.split_once('\''));
    [reason.map(|it| it.1), labels.map(|it| it.0)].map(|text| {
        text.unwrap_or_default()
            .replace("&lt;", "<")
            .replace('\u{a0}', " ")
    })
}

#[test]
fn a_reason_names_only_what_the_card_shows() {
    let grid = "grid = { list = \"log\", columns = [\"promised\"] }";
    for (guard, keys, expected) in [
        (
            "n > promised",
            "",
            ["1 < highest serial 2", "|highest serial"],
        ),
        (
            "n > promised",
            grid,
            ["1 < highest serial 2", "|highest serial"],
        ),
        ("n > lock", "numbered = [\"lock\"]", ["1 < lock 3", "|lock"]),
        ("n = lock", "", ["1 ≠ lock 3", "|lock"]),
        ("n > lock or n = lock", "", ["1 < lock 3", "|lock"]),
        ("lock > secret", "", ["lock 3 < 5", "lock|"]),
        ("lock > log[1]", "", ["lock 3 < 6", "lock|"]),
        ("count(votes) >= n", "", ["votes 0 < 1", "votes|"]),
    ] {
        assert_eq!(find_reason(guard, keys), expected, "{guard}, {keys}");
    }
}

#[test]
fn a_reason_compares_only_numbers() {
    for guard in [
        "phase = idle",
        "holder != none",
        "c in votes",
        "lock = none",
    ] {
        assert_eq!(find_reason(guard, "")[0], "", "{guard}");
    }
}

#[test]
fn a_reason_needs_a_number_on_the_card() {
    for (guard, keys) in [
        ("n > secret", ""),
        ("n > deposits", ""),
        ("n > promised + 1", ""),
        ("n > count(log)", ""),
        ("n > promised", "show = [\"lock\"]"),
        ("n > promised", "hide = [\"server\"]"),
    ] {
        assert_eq!(find_reason(guard, keys), ["", ""], "{guard}, {keys}");
    }
}
