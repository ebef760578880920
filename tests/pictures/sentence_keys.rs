//! Tests `arrows` and `preview` in still pictures, and their errors. `browser/pictures/sentence_keys.rs`
//! tests the player's.

use crate::pictures::callouts::printed_pictures;
use crate::pictures::colours::make_deck;
use crate::pictures::emphasis::COMMITTEE;
use support::deck::{build_or_panic, page_html, try_build};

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

#[test]
fn wrong_arrows_and_previews_say_what_to_do() {
    let preview = ", preview = true";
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
    ] {
        let (site, messages) = try_build(&make_deck(COMMITTEE, &committee(keys, sentences), ""));
        assert!(site.is_none(), "{message}");
        assert!(
            messages.contains(message) && messages.contains(remedy),
            "{messages}"
        );
    }
}
