//! Tests guesses, the multiple-choice questions before a story. The build must prove that exactly
//! one answer is right.

use support::deck::{make_inputs, page_html, try_build};
use synod::site::Inputs;

/// Two clients broadcast to two replicas, which may receive the requests in different orders.
const SHOUT: &str = r#"
role client outside
    asked = no or yes

    action ask by hand
        when asked = no
        asked = yes
        send request(number(self)) to replicas

role replica
    log = []  "log"

    on request(v) from c
        append v to log

invariant same
    all a, b in replicas: count(a.log) < 2 or count(b.log) < 2 or a.log = b.log
    say "The logs of {a} and {b} differ."
invariant short
    all a in replicas: count(a.log) < 4
"#;

const STORY: &str = r#"story = [
  { say = "Both ask.", do = ["client 1", "client 2"] },
  { say = "They race.", do = ["replica 1 gets request from client 2", "replica 2 gets request from client 1"] },
  { say = "The logs differ.", until = "same" },
]
"#;

fn deck_with_scene(scene_toml: &str) -> Inputs {
    let table = b"title\tsubtitle\tquestion\theadline\nOrder\tTwo ask.\tSame order?\tThey differ\n";
    let scenes = format!(
        "[scene.a]\nslides = [1]\nprotocol = \"shout\"\ncast = {{ client = 2, replica = 2 }}\n{scene_toml}"
    );
    let mut deck = make_inputs(table, &scenes);
    deck.content.files.insert(
        "protocols/shout.protocol".to_string(),
        SHOUT.as_bytes().to_vec(),
    );
    deck
}

/// Builds a slide with these answers. Returns its page, or the diagnostics if the build fails.
fn build_page_with_answers(answers: &str) -> Result<String, String> {
    let (site, messages) = try_build(&deck_with_scene(&format!("{STORY}guess = [\n{answers}]\n")));
    site.map(|site| page_html(&site, "index.html"))
        .ok_or(messages)
}

const SAME: &str = "  { say = \"Same\", when = \"all a, b in replicas: a.log = b.log\" },\n";
const OTHER: &str = "  { say = \"Other\", when = \"some a, b in replicas: a.log != b.log\" },\n";

#[test]
fn a_page_marks_the_answer_that_is_right_at_the_end_of_the_story() {
    let page =
        build_page_with_answers(&format!("{SAME}{OTHER}")).unwrap_or_else(|why| panic!("{why}"));
    let button = |answer: &str| {
        let before = page
            .split(&format!("<span>{answer}</span>"))
            .next()
            .expect("it is there");
        before
            .rsplit("<button")
            .next()
            .unwrap_or_default()
            .to_string()
    };
    assert!(
        button("Other").contains("data-right"),
        "{}",
        button("Other")
    );
    assert!(!button("Same").contains("data-right"), "{}", button("Same"));
    assert!(page.contains("Same order?"));
}

#[test]
fn exactly_one_answer_must_be_right() {
    let none = build_page_with_answers(&format!(
        "{SAME}  {{ say = \"Lost\", when = \"all a in replicas: a.log = []\" }},\n"
    ));
    let none = none.expect_err("no answer is right");
    assert!(none.contains("none of these answers is right"), "{none}");
    assert!(none.contains("replica 1: log 2, 1"), "{none}");
    let both = build_page_with_answers(&format!(
        "{OTHER}  {{ say = \"Two\", when = \"all a in replicas: count(a.log) = 2\" }},\n"
    ));
    let both = both.expect_err("two answers are right");
    assert!(
        both.contains("several of these answers are right"),
        "{both}"
    );
}

/// Returns a deck of six slides with the same story and answers. Six slides can be divided evenly
/// among two or three answers.
fn six_slide_deck(answers: &str) -> Inputs {
    let row = "Order\tTwo ask.\tSame order?\tThey differ\n";
    let table = format!("title\tsubtitle\tquestion\theadline\n{}", row.repeat(6));
    let scene = |number: usize| {
        format!(
            "[scene.s{number}]\nslides = [{number}]\nprotocol = \"shout\"\n\
             cast = {{ client = 2, replica = 2 }}\n{STORY}guess = [\n{answers}]\n"
        )
    };
    let scenes: String = (1..=6).map(scene).collect();
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    let protocol = ("protocols/shout.protocol".to_string(), SHOUT.into());
    deck.content.files.extend([protocol]);
    deck
}

/// Returns the position of the right answer on each slide, after checking that it is the same on
/// screen and in print.
fn right_answer_positions(answers: &str) -> Vec<usize> {
    let (site, messages) = try_build(&six_slide_deck(answers));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let position_of = |page: &str, answer_tag: &str, right_marker: &str| {
        let mut answers = page.split(answer_tag).skip(1);
        answers.position(|answer| {
            answer
                .split('>')
                .next()
                .unwrap_or_default()
                .contains(right_marker)
        })
    };
    let paper = page_html(&site, "print.html");
    let lists = paper.split("<ul class=\"answers\">").skip(1);
    let on_paper: Vec<_> = lists
        .map(|list| position_of(list, "<li", "right"))
        .collect();
    let names = ["index.html".to_string()]
        .into_iter()
        .chain((2..=6).map(|number| format!("s{number}.html")));
    let on_screen: Vec<_> = names
        .map(|name| {
            position_of(
                &page_html(&site, &name),
                "<button aria-pressed",
                "data-right",
            )
        })
        .collect();
    assert_eq!(on_screen, on_paper);
    on_screen
        .into_iter()
        .map(|position_of| position_of.expect("an answer is right"))
        .collect()
}

#[test]
fn the_right_answer_is_in_each_position_equally_often() {
    let lost = "  { say = \"Lost\", when = \"all a in replicas: a.log = []\" },\n";
    for (answers, count) in [
        (format!("{SAME}{OTHER}"), 2),
        (format!("{SAME}{lost}{OTHER}"), 3),
    ] {
        let places = right_answer_positions(&answers);
        for nth in 0..count {
            let here = places.iter().filter(|place| **place == nth).count();
            assert_eq!(here, 6 / count, "{places:?}");
        }
    }
}

#[test]
fn numeric_answers_stay_sorted() {
    let number =
        |n: usize| format!("  {{ say = \"{n}\", when = \"count(replica(1).log) = {n}\" }},\n");
    let places = right_answer_positions(&format!("{}{}{}", number(0), number(1), number(2)));
    // The right answer is the largest, so it is last in ascending and first in descending order.
    assert_eq!(
        places.iter().filter(|place| **place == 2).count(),
        3,
        "{places:?}"
    );
    assert_eq!(
        places.iter().filter(|place| **place == 0).count(),
        3,
        "{places:?}"
    );
}

#[test]
fn guesses_that_take_no_thought_are_reported() {
    let advice = |answers: &str| {
        let mut deck = six_slide_deck(answers);
        deck.extras.advice = true;
        try_build(&deck).1
    };
    let long = OTHER.replace(
        "Other",
        "They differ, because messages can overtake each other",
    );
    let message = "the right answer is much longer than the others";
    assert!(advice(&format!("{SAME}{long}")).contains(message));
    let message = "every answer that says “always” or “never” is wrong";
    let always = SAME.replace("Same", "Always the same");
    assert!(advice(&format!("{always}{OTHER}")).contains(message));
    let never = OTHER.replace("Other", "Never the same");
    let quiet = advice(&format!("{always}{never}"));
    assert!(!quiet.contains("answer"), "{quiet}");
}

#[test]
fn an_answer_may_be_about_every_run() {
    let every = |claim: &str| {
        build_page_with_answers(&format!(
            "  {{ say = \"Never\", always = \"{claim}\" }},\n  {{ say = \"Sometimes\", breaks = \"{claim}\" }},\n"
        ))
        .unwrap_or_else(|why| panic!("{why}"))
    };
    let right = |page: &str| {
        let button = page
            .split("data-right")
            .nth(1)
            .expect("an answer is right")
            .to_string();
        button
            .split("</span>")
            .next()
            .unwrap_or_default()
            .ends_with("Sometimes")
    };
    assert!(right(&every("same")));
    assert!(!right(&every("short")));
}

/// The answer to a conceptual question cannot be derived from the run.
#[test]
fn an_author_may_say_which_answer_is_right() {
    let page = build_page_with_answers("  { say = \"A\" },\n  { say = \"B\", right = true },\n");
    let page = page.unwrap_or_else(|why| panic!("{why}"));
    let right = page.split("data-right").nth(1).expect("an answer is right");
    assert!(
        right
            .split("</span>")
            .next()
            .is_some_and(|it| it.ends_with('B'))
    );
}

/// If a story ends by violating a claim, readers may violate that claim in other ways too. Other
/// claims must still hold.
#[test]
fn a_story_may_end_by_breaking_a_claim() {
    let (site, messages) = try_build(&deck_with_scene(STORY));
    assert!(site.is_some(), "{messages}");
    let without = STORY.replace(", until = \"same\"", "");
    let (site, messages) = try_build(&deck_with_scene(&without));
    assert!(
        site.is_none() && messages.contains("`same` does not hold"),
        "{messages}"
    );
}

#[test]
fn errors_in_answers_say_what_to_write() {
    for (answers, message) in [
        (SAME.to_string(), "a guess must have 2 to 4 answers"),
        (
            "  { say = \"x\" },\n  { say = \"y\" },\n".to_string(),
            "no answer is marked as right",
        ),
        (
            // At the end of the story, the logs differ.
            format!("{SAME}  {{ say = \"x\" }},\n"),
            "none of these answers is right",
        ),
        (
            format!("{SAME}  {{ when = \"same\" }},\n"),
            "this answer has no text",
        ),
        (
            format!("{SAME}  {{ say = \"x\", always = \"smae\" }},\n"),
            "did you mean `same`?",
        ),
        (
            format!("{SAME}  {{ say = \"x\", always = \"same\", breaks = \"same\" }},\n"),
            "this answer has both `always` and `breaks`",
        ),
    ] {
        let messages = build_page_with_answers(&answers).expect_err("the answers are wrong");
        assert!(messages.contains(message), "{answers}: {messages}");
    }
}
