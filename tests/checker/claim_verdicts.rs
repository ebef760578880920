//! Tests the verdict of each claim, and the commands that fail if a claim was not checked.

use std::fs;
use support::command::{run_synod, stdout_and_stderr};
use tempfile::TempDir;

const COUNTER: &str = "role counter
    n = 0
    action tick by hand
        when n < 9
        n = n + 1
";
const SMALL: &str = "invariant small\n    all c in counters: c.n < 10\n";
const EVERY_ORDER: &str = "search every order of 1 counter";

/// A deck with one protocol, and a scene of it if `keys` has any.
struct Deck(TempDir);

impl Deck {
    fn new(protocol: &str, keys: &str) -> Deck {
        let folder = TempDir::new().expect("a folder can be made");
        let content = folder.path().join("content");
        fs::create_dir_all(content.join("protocols")).expect("a folder can be made");
        let write = |name, text: &str| fs::write(content.join(name), text).expect("it is writable");
        write("protocols/count.protocol", protocol);
        if keys.is_empty() {
            write("slides.tsv", "title\tsubtitle\nA\tB\n");
        } else {
            write("slides.tsv", "title\tsubtitle\tscene\nA\tB\ta\n");
            let scene = "[scene.a]\nprotocol = 'count'\ncast = { counter = 1 }";
            write("scenes.toml", &format!("{scene}\n{keys}"));
        }
        Deck(folder)
    }

    /// Returns whether a command succeeds, and all that it prints.
    fn run(&self, arguments: &[&str]) -> (bool, String) {
        let output = run_synod(self.0.path(), arguments);
        let (out, err) = stdout_and_stderr(&output);
        (output.status.success(), out + &err)
    }

    /// Asserts what `verify` prints, and whether it and both forms of `check` pass.
    fn assert_verdict(&self, verdict: &str, passes: bool) {
        let (is_ok, text) = self.run(&["verify"]);
        assert!(
            is_ok == passes && text.contains(verdict),
            "{verdict}: {text}"
        );
        let (is_ok, text) = self.run(&["check"]);
        assert_eq!(is_ok, passes, "{text}");
        let (is_ok, text) = self.run(&["check", "--json"]);
        assert!(
            is_ok == passes && text.contains(&format!("\"ok\": {passes}")),
            "{text}"
        );
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_verdict_says_how_far_its_claim_was_checked() {
    let sampled = "search 50 orders of 1 counter";
    let limited = format!("{sampled}\n{EVERY_ORDER}, states 3");
    let both = format!("{sampled}\n{EVERY_ORDER}");
    let budget = "budget = { states = 3, orders = 40 }";
    for (searches, keys, verdict, is_partial) in [
        (
            both.as_str(),
            "",
            "holds in every order of 1 counter\n",
            false,
        ),
        (&limited, "", "holds up to depth ", true),
        (sampled, "", "holds in 50 random runs of 1 counter", true),
        (
            "",
            "drive = 'step'",
            "holds in every order of the scene `a`",
            false,
        ),
        ("", budget, "holds in 40 random runs of the scene `a`", true),
    ] {
        let deck = Deck::new(&format!("{COUNTER}{SMALL}{searches}\n"), keys);
        deck.assert_verdict(&format!("`small` {verdict}"), true);
        let count = "no errors; 1 claim not checked in every order";
        assert_eq!(
            deck.run(&["check"]).1.contains(count),
            is_partial,
            "{verdict}"
        );
    }
}

#[test]
fn a_false_claim_fails_unless_a_scene_is_meant_to_show_it() {
    let protocol = format!("{COUNTER}{}", SMALL.replace("10", "2"));
    Deck::new(&format!("{protocol}{EVERY_ORDER}\n"), "")
        .assert_verdict("`small` is false\n", false);
    Deck::new(&protocol, "drive = 'step'").assert_verdict("`small` is false\n", false);
    let shown = "`small` is false, which the scene `a` is meant to show";
    Deck::new(&protocol, "find = 'small'").assert_verdict(shown, true);
}

#[test]
fn an_unchecked_claim_builds_but_does_not_pass() {
    let eventually = SMALL.replace("invariant", "eventually");
    let other = "invariant tiny\n    all c in counters: c.n < 2\n";
    for (claims, keys) in [
        (SMALL.to_string(), ""),
        (format!("{eventually}{EVERY_ORDER}, duplicates\n"), ""),
        (format!("{eventually}{EVERY_ORDER}, states 3\n"), ""),
        (format!("{SMALL}{other}"), "find = 'tiny'"),
    ] {
        let deck = Deck::new(&format!("{COUNTER}{claims}"), keys);
        deck.assert_verdict("`small` was not checked", false);
        assert!(deck.run(&["build"]).0, "{claims}");
    }
}

#[test]
fn a_search_that_gives_up_passes_only_with_states() {
    let endless = COUNTER.replace("        when n < 9\n", "");
    let protocol = format!("{endless}{}{EVERY_ORDER}", SMALL.replace("10", "5000000"));
    let deck = Deck::new(&format!("{protocol}\n"), "");
    deck.assert_verdict("error: this search would never end", false);
    assert!(deck.run(&["build"]).0);
    Deck::new(&format!("{protocol}, states 100\n"), "").assert_verdict("holds up to depth", true);
}
