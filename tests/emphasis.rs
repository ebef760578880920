//! Tests what stands out in a still picture: outlines, hidden roles, refusals, raised rows and
//! replaced values.

use crate::colours::make_deck;
use crate::deck::{build_or_panic, page_html, try_build};

/// A chair asks three members for their votes. The last one refuses.
pub const COMMITTEE: &str = r#"role chair
    votes = {}  "votes"
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send ask() to members
    on agree() from m
        add m to votes
    on refuse() from m
        asked = yes

role member
    round = 1  "holds v{round}"
    on ask() from c
        if self = member(3)
            send refuse() to c
        else
            round = 2
            send agree() to c
"#;

/// Returns a scene of [`COMMITTEE`] with more keys.
fn committee(keys: &str) -> String {
    format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ chair = 1, member = 3 }}\ndrive = \"auto\"\n{keys}\n\
         story = [{{ say = \"Two agree.\", do = \"chair 1\", until = \"rest\" }}]\n"
    )
}

/// Returns the picture that the handout has for the end of the story.
fn last_frame(keys: &str) -> String {
    let site = build_or_panic(&make_deck(COMMITTEE, &committee(keys), ""));
    let html = page_html(&site, "print.html");
    let pictures = html.split("<svg").filter_map(|it| it.split_once("</svg>"));
    let last = pictures
        .filter(|(svg, _)| svg.contains("class=\"stage\""))
        .last();
    last.expect("the handout has pictures").0.to_string()
}

fn error_for(keys: &str) -> String {
    let (site, messages) = try_build(&make_deck(COMMITTEE, &committee(keys), ""));
    assert!(site.is_none(), "{keys} builds");
    messages
}

#[test]
fn a_set_is_outlined_under_the_label_of_its_register() {
    assert!(!last_frame("").contains(" set\""));
    for name in ["votes", "chair.votes"] {
        let frame = last_frame(&format!("outline = [\"{name}\"]"));
        assert_eq!(frame.matches(" set\"").count(), 1, "{frame}");
        let (_, label) = frame.split_once("set-label").expect("it has a label");
        assert!(label.contains("votes"), "{label}");
    }
}

#[test]
fn only_refusals_are_marked_as_such() {
    assert!(!last_frame("").contains("refusal"));
    let frame = last_frame("refusals = [\"refuse\"]");
    let marked = frame.split("<g").filter(|it| it.contains("pill refusal"));
    let marked: Vec<&str> = marked.collect();
    assert!(
        matches!(marked[..], [it] if it.contains("refuse")),
        "{frame}"
    );
}

#[test]
fn a_hidden_role_has_neither_a_name_nor_values() {
    assert!(last_frame("").contains("data-register=\"round\""));
    let frame = last_frame("hide = [\"member\"]");
    assert_eq!(frame.matches("offstage").count(), 3, "{frame}");
    assert!(!frame.contains("data-register=\"round\""), "{frame}");
    assert!(!frame.contains("members"), "{frame}");
}

#[test]
fn wrong_keys_say_what_to_do() {
    for (keys, message, remedy) in [
        ("hide = [\"chair\"]", "readers must click", "`start`"),
        ("hide = [\"membr\"]", "no role `membr`", "`member`"),
        ("hide = [\"member\", \"chair\"]", "every role", "remove"),
        ("outline = [\"round\"]", "holds a set", "chair.votes"),
        ("refusals = [\"refus\"]", "no message `refus`", "`refuse`"),
        (
            "picture = \"cards\"\nhide = [\"member\"]",
            "cards",
            "remove",
        ),
    ] {
        let error = error_for(keys);
        assert!(error.contains(message) && error.contains(remedy), "{error}");
    }
}

#[test]
fn changed_rows_are_raised_and_keep_their_old_values() {
    let frame = last_frame("");
    assert_eq!(frame.matches("class=\"lift\"").count(), 3, "{frame}");
    let (_, replaced) = frame.split_once("class=\"replaced\"").expect("it has them");
    let (replaced, _) = replaced.split_once("</g>").expect("the group ends");
    assert_eq!(replaced.matches("v1").count(), 2, "{replaced}");
}

#[test]
fn a_letter_that_touches_a_value_stays_with_it() {
    let frame = last_frame("");
    let texts = frame.split(['<', '>']).map(str::trim);
    let texts: Vec<&str> = texts.collect();
    assert!(texts.contains(&"holds") && texts.contains(&"v2"), "{frame}");
}
