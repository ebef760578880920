//! Tests `arrows`, `ask` and `preview` in still pictures, and their errors.
//! `browser/pictures/sentence_keys.rs` tests the player's.

use crate::course::lessons::read_clean_content;
use crate::pictures::callouts::printed_pictures;
use crate::pictures::colours::make_deck;
use crate::pictures::emphasis::COMMITTEE;
use support::deck::{build_or_panic, page_html, try_build};
use synod::site::Inputs;
use verify::authoring::transcript::format_transcript;

/// Returns a scene with more keys. Its first sentence has the requests, and its second the replies.
fn committee(keys: &str, [first, second]: [&str; 2]) -> String {
    format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ chair = 1, member = 3 }}\ndrive = \"auto\"\n\
         {keys}\nstory = [\n\
         {{ say = \"It asks.\", do = \"chair 1\", until = \"member gets ask\"{first} }},\n\
         {{ say = \"Two agree.\", until = \"rest\"{second} }},\n]\n"
    )
}

fn count_arrows(picture: &str) -> usize {
    picture.matches("data-course=").count()
}

#[test]
fn a_sentence_draws_only_the_messages_that_it_lists() {
    for (arrows, n_arrows, label, left_out) in [
        (r#""refuse""#, 1, ">refuse<", ">agree<"),
        (r#"["member 1 > chair", "agree"]"#, 2, ">agree<", ">refuse<"),
        (r#""member > chair 1: agree""#, 2, ">agree<", ">refuse<"),
        // These are from the sentence before.
        (r#""chair > member 2""#, 1, ">ask<", ">agree<"),
        ("[]", 0, ">M1<", ">agree<"),
    ] {
        let pictures = printed_pictures(&committee("", ["", &format!(", arrows = {arrows}")]));
        let last = pictures[2].replace('\n', "");
        assert_eq!(count_arrows(&last), n_arrows, "{arrows}");
        assert!(last.contains(label) && !last.contains(left_out), "{arrows}");
    }
}

#[test]
fn a_preview_is_the_first_picture_on_paper_and_without_scripts() {
    let keys = "callouts = { \"chair 1\" = \"waits\" }";
    let own = ", preview = true, arrows = \"ask\", callouts = { \"member 1\" = \"agrees\" }";
    let scene = committee(keys, [own, ""]);
    let site = build_or_panic(&make_deck(COMMITTEE, &scene, ""));
    let page = page_html(&site, "index.html");
    let (_, fallback) = page
        .split_once("<noscript data-poster")
        .expect("it has one");
    let fallback = fallback.split_once("</noscript>").expect("it ends").0;
    for picture in [fallback, &printed_pictures(&scene)[0]] {
        assert_eq!(count_arrows(picture), 3);
        assert!(picture.contains("waits") && !picture.contains("agrees"));
    }
    assert_eq!(
        count_arrows(&printed_pictures(&committee(keys, ["", ""]))[0]),
        0
    );
}

/// Returns a deck with this caption, whose first slide asks after the first sentence.
fn make_asking_deck(caption: &str) -> Inputs {
    let mut inputs = make_deck(COMMITTEE, &committee("", [", ask = true", ""]), "");
    let table = format!(
        "title\tquestion\theadline\tsubtitle\tscene\tmore\n\
         Voting\tWho wins?\tA majority wins\t{caption}\ta\tSee [the end](2.html).\n\
         The end\t\t\tThat is <small>all</small>.\t\t\n"
    );
    inputs
        .content
        .files
        .insert("slides.tsv".into(), table.into());
    inputs
}

fn assert_in_order(html: &str, texts: &[&str]) {
    let places: Vec<_> = texts.iter().map(|it| html.find(it)).collect();
    assert!(
        places.is_sorted() && places[0].is_some(),
        "{texts:?}: {places:?}"
    );
}

#[test]
fn a_question_is_printed_with_the_moment_that_it_is_about() {
    let site = build_or_panic(&make_asking_deck("They meet."));
    assert!(!page_html(&site, "index.html").contains("<noscript data-poster"));
    let html = page_html(&site, "print.html");
    let (sheet, _) = html
        .split_once("class=\"sheet run\"")
        .expect("it has a story");
    let (_, sheet) = sheet.split_once("<section").expect("it has sheets");
    assert_in_order(
        sheet,
        &["Who wins?", "They meet.", "It asks.", "data-course="],
    );
}

#[test]
fn the_page_to_read_tells_a_slide_in_order_and_without_instructions() {
    let site = build_or_panic(&make_asking_deck(
        "They [meet](#more).<br><small>Click it.</small>",
    ));
    let html = page_html(&site, "read.html");
    let (_, article) = html.split_once("<section").expect("it has sections");
    let texts = [
        "href=\"#s1-more\">meet",
        "It asks.",
        "Who wins?",
        "Two agree.",
        "A majority wins",
        "id=\"s1-more\"",
    ];
    assert_in_order(article, &texts);
    assert_in_order(
        article,
        &[">Voting<", ">agree<", "href=\"#s2\"", "<small>all"],
    );
    assert!(!article.contains("Click it."));

    let site = build_or_panic(&make_asking_deck("Write `href=\"2.html\"`."));
    assert!(page_html(&site, "read.html").contains("<code>href=\"2.html\"</code>"));
}

#[test]
fn a_story_can_open_with_a_wall() {
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { chair = 1, member = 3 }\n\
        start = [\"split member 1\"]\nstory = [{ say = \"It heals.\", do = \"heal\" }]";
    let site = build_or_panic(&make_deck(COMMITTEE, scene, ""));
    let html = page_html(&site, "print.html");
    assert!(html.contains("partition</text>") && !html.contains(">isolated<"));
}

#[test]
fn a_line_break_separates_words_in_the_transcript() {
    let scenes = committee("", ["", ""]).replace("It asks.", "It<br>asks.");
    let content = read_clean_content("break", &make_deck(COMMITTEE, &scenes, ""));
    let run = content.scenes[0].run.as_ref().expect("it plays");
    assert!(format_transcript(run).contains("It asks."));
}

#[test]
fn a_whole_role_is_described_in_the_singular() {
    let scene = "[scene.a]\ncast = { chair = 1, member = 3 }\nlit = [\"member\"]";
    let site = build_or_panic(&make_deck("", scene, ""));
    assert!(page_html(&site, "index.html").contains("Every member is highlighted,"));
}

#[test]
fn wrong_arrows_and_previews_say_what_to_do() {
    let (ask, preview) = (", ask = true", ", preview = true");
    for (keys, sentences, message, remedy) in [
        ("", [", arrows = \"agre\"", ""], "`agre`", "`agree`"),
        (
            "",
            [", arrows = \"chair > membr\"", ""],
            "`membr`",
            "`member`",
        ),
        ("", [", arrows = \"chair: ask\"", ""], "no sender", " > "),
        ("", [", arrows = \"ask, agree\"", ""], "route", "by itself"),
        (
            "",
            [", arrows = \"member > member\"", ""],
            "no such message",
            "synod tell a",
        ),
        (
            "picture = \"lines\"",
            [", arrows = []", ""],
            "all of their",
            "remove `arrows`",
        ),
        (
            "",
            [preview, preview],
            "sentence 1 is already",
            "remove `preview`",
        ),
        ("", [ask, ask], "after sentence 1", "remove `ask`"),
        ("", [ask, preview], "comes at once", "remove `preview` or"),
        ("", ["", ask], "too late", "an earlier sentence"),
    ] {
        let (site, messages) = try_build(&make_deck(COMMITTEE, &committee(keys, sentences), ""));
        assert!(site.is_none(), "{message}");
        assert!(
            messages.contains(message) && messages.contains(remedy),
            "{messages}"
        );
    }
}
