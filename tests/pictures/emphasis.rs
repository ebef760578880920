//! Tests what stands out in a still picture: outlines, hidden roles, refusals, raised rows and
//! replaced values.

use crate::pictures::colours::{attribute, make_deck};
use support::deck::{build_or_panic, page_html, try_build};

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

/// Returns the picture that the handout has for the end of the committee's story.
fn last_frame(keys: &str) -> String {
    last_frame_of(COMMITTEE, &committee(keys))
}

#[test]
fn highlights_fade_the_others_only_in_the_opening() {
    let keys = "lit = [\"chair\"]";
    let site = build_or_panic(&make_deck(COMMITTEE, &committee(keys), ""));
    assert!(page_html(&site, "index.html").contains(" dim\""));
    assert!(!last_frame(keys).contains(" dim\""));
}

fn last_frame_of(protocol: &str, scenes: &str) -> String {
    let site = build_or_panic(&make_deck(protocol, scenes, ""));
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
fn no_line_strikes_out_the_label_of_an_outline() {
    let frame = last_frame("outline = [\"votes\"]");
    let (below, label) = frame.split_once("set-label").expect("it has a label");
    assert!(
        below.contains("trail") && !label.contains("trail"),
        "{frame}"
    );
    let (behind_text, _) = label.split_once("<text").expect("it has a text");
    assert!(behind_text.contains("class=\"plate\""), "{label}");
}

#[test]
fn only_refusals_are_marked_as_such() {
    let arrows = "arrows = [\"agree\", \"refuse\"], until";
    let draw = |keys| last_frame_of(COMMITTEE, &committee(keys).replace("until", arrows));
    assert!(!draw("").contains("refusal"));
    let frame = draw("refusals = [\"refuse\"]");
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
fn a_role_that_must_be_clicked_can_only_be_hidden_if_a_story_does_that() {
    let scene = committee("hide = [\"chair\"]");
    build_or_panic(&make_deck(COMMITTEE, &scene, ""));

    let (without_story, _) = scene.split_once("story").expect("it has one");
    let (site, messages) = try_build(&make_deck(COMMITTEE, without_story, ""));
    assert!(
        messages.contains("warning: readers must click"),
        "{messages}"
    );
    let page = page_html(&site.expect("it builds"), "index.html");
    assert!(page.contains("data-actor=\"chair 1\""));
    assert!(messages.contains("`start`"), "{messages}");
}

/// Member 2 refuses here, and stands between the two that agree.
#[test]
fn the_label_of_an_outline_is_not_beside_an_outsider() {
    let protocol = COMMITTEE.replace("member(3)", "member(2)");
    let site = build_or_panic(&make_deck(
        &protocol,
        &committee("outline = [\"votes\"]"),
        "",
    ));
    let html = page_html(&site, "print.html");
    let (_, frame) = html
        .rsplit_once("class=\"stage\"")
        .expect("it has pictures");
    let height_after = |mark: &str, nth: usize| -> i32 {
        let rest = frame.split(mark).nth(nth).expect("it is drawn");
        let place = rest.split("translate(").nth(1).expect("it has a place");
        let y = place
            .split([' ', ',', ')'])
            .nth(1)
            .expect("it has two numbers");
        y.parse().expect("it is a whole number")
    };
    let label = frame
        .split("set-label")
        .nth(1)
        .and_then(|it| it.split("<text").nth(1));
    let label = label.and_then(|it| attribute(it, "y")?.parse::<i32>().ok());
    let label = label.expect("it is drawn");
    // The first figure is the chair.
    let distances = [2, 3, 4].map(|it| (height_after(" figure", it) - label).abs());
    assert!(
        distances[0].min(distances[2]) < distances[1],
        "{distances:?}"
    );
}

#[test]
fn changed_actors_are_outlined_and_keep_their_old_values() {
    let frame = last_frame("");
    assert_eq!(frame.matches("class=\"highlight\"").count(), 3, "{frame}");
    let (_, replaced) = frame.split_once("class=\"replaced\"").expect("it has them");
    assert_eq!(replaced.matches("was v1").count(), 2, "{replaced}");
}

#[test]
fn a_long_old_value_is_struck_out_at_its_successor() {
    let protocol = COMMITTEE.replace("holds v{round}", "holds {round} steps");
    let frame = last_frame_of(&protocol, &committee(""));
    let (_, replaced) = frame.split_once("class=\"replaced\"").expect("it has them");
    assert_eq!(
        replaced.matches("class=\"strike\"").count(),
        2,
        "{replaced}"
    );
    assert!(
        replaced.contains("aria-label=\"was 1 steps\""),
        "{replaced}"
    );
}

#[test]
fn only_a_count_to_a_fixed_number_from_two_to_seven_is_a_row_of_dots() {
    for (needed, dots) in [
        ("1", None),
        ("2", Some([2, 2])),
        ("{count(members) + 4}", Some([7, 2])),
        ("8", None),
        ("{count(votes) + 2}", None),
    ] {
        let label = format!("\"votes {{count(votes)}}/{needed}\"");
        let frame = last_frame_of(&COMMITTEE.replace("\"votes\"", &label), &committee(""));
        let found = frame.split_once("dots counts").map(|(_, rest)| {
            let (row, _) = rest.split_once("</g>").expect("it ends");
            ["<circle", "\"filled\""].map(|part| row.matches(part).count())
        });
        assert_eq!(found, dots, "{needed}");
    }
}

/// Left of the first value is its shape, and right of it is the column of the second.
#[test]
fn an_old_value_stays_in_its_column() {
    let protocol = "role chair\n    asked = no or yes\n    action ask by hand\n        \
        when asked = no\n        asked = yes\n        send ask() to members\n\
        role member\n    copy = valid or empty  \"copy\"\n    \
        round = 1  \"the latest round\"\n    on ask()\n        copy = empty\n        round = 2\n";
    let frame = last_frame_of(protocol, &committee(""));
    let (_, replaced) = frame.split_once("class=\"replaced\"").expect("it has them");
    let mut heights = replaced.split(" y=\"").skip(1).map(|it| {
        let (y, _) = it.split_once('"').expect("it ends");
        y.parse::<i32>().expect("it is a whole number")
    });
    assert!(heights.next() < heights.next(), "{replaced}");
}

#[test]
fn a_letter_that_touches_a_value_stays_with_it() {
    for (text, label, value) in [
        ("holds v{round}", "holds", "v2"),
        ("確定した第{round}版", "確定した", "第2版"),
    ] {
        let protocol = COMMITTEE.replace("holds v{round}", text);
        let frame = last_frame_of(&protocol, &committee(""));
        let texts: Vec<&str> = frame.split(['<', '>']).map(str::trim).collect();
        assert!(texts.contains(&label) && texts.contains(&value), "{frame}");
    }
}

#[test]
fn an_outline_has_members_of_several_roles() {
    let protocol = COMMITTEE.replace(
        "add m to votes",
        "add m to votes\n        add self to votes",
    );
    let frame = last_frame_of(&protocol, &committee("outline = [\"votes\"]"));
    // No band could join the chair and the two members that agree.
    assert_eq!(frame.matches("member-halo").count(), 3, "{frame}");
}

const VOTERS: &str = "[scene.a]\ncast = { voter = 3, clerk = 1 }\n";

#[test]
fn a_static_scene_outlines_the_actors_of_its_cluster() {
    let cluster = "cluster = { title = \"most\", actors = [\"voter 1\", \"voter 2\"] }";
    let site = build_or_panic(&make_deck(COMMITTEE, &format!("{VOTERS}{cluster}"), ""));
    let html = page_html(&site, "print.html");
    assert_eq!(html.matches(" set\"").count(), 1);
    assert!(html.contains(">most</text>") && !html.contains("class=\"cluster\""));
    assert!(html.contains("and voter 2 says: “most”"), "it is described");
}

#[test]
fn a_cluster_of_actors_needs_one_role_and_no_protocol() {
    let mixed = format!("{VOTERS}cluster = {{ actors = [\"voter 1\", \"clerk 1\"] }}");
    let (site, messages) = try_build(&make_deck(COMMITTEE, &mixed, ""));
    assert!(
        site.is_none() && messages.contains("of one role"),
        "{messages}"
    );

    let error = error_for("cluster = { actors = [\"member 1\"] }");
    assert!(
        error.contains("static") && error.contains("`outline`"),
        "{error}"
    );
}

/// The chair's request is on its way, although nobody has clicked.
#[test]
fn a_cover_shows_a_moment_of_its_run_without_scripts() {
    let mut deck = make_deck(COMMITTEE, &committee(""), "");
    let table = "title\tsubtitle\tscene\n\t\ta\n";
    (deck.content.files).insert("slides.tsv".into(), table.into());
    let site = build_or_panic(&deck);
    let page = page_html(&site, "index.html");
    let (_, without_scripts) = page
        .split_once("<noscript data-poster")
        .expect("it has one");
    let (without_scripts, _) = without_scripts.split_once("</noscript>").expect("it ends");
    assert!(without_scripts.contains("pill"), "{without_scripts}");
    let handout = page_html(&site, "print.html");
    let first = handout.split("class=\"stage\"").nth(1);
    assert!(first.is_some_and(|it| it.contains("pill")));
}

#[test]
fn two_lost_copies_look_the_same() {
    let scene = committee("dead = [\"member\"]").replace("member = 3", "member = 2");
    let frame = last_frame_of(&COMMITTEE.replace("member(3)", "member(2)"), &scene);
    assert_eq!(frame.matches("class=\"capsule\"").count(), 2, "{frame}");
}
