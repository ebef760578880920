//! Tests the size of long captions, and the tables that make room for them.

use crate::pictures::colours::make_deck;
use support::deck::{build_or_panic, page_html};
use synod::site::Site;

const SENTENCE: &str = "Every server keeps these four values, and tells the others about them. ";
const SCENES: &str = r#"
[scene.small]
cast = { client = 1, server = 1 }

[scene.group]
cast = { client = 1, acceptor = 3 }
registers = { acceptor = ["highest 0", "vote none"] }

[scene.crowded]
cast = { client = 1, proposer = 3, acceptor = 3, learner = 3 }
registers = { proposer = ["request none", "serial 1", "prepared 0", "votes 0"], acceptor = ["highest 0", "vote none"] }
"#;

/// Builds a cover, and for each entry a slide with that scene and so many sentences.
fn build(slides: &[(&str, usize)]) -> Site {
    let mut table = "page\ttitle\tsubtitle\tscene\n0\t\tA cover\t\n".to_string();
    for (page, (scene, n_sentences)) in (1..).zip(slides) {
        table += &format!("{page}\tA\t{}\t{scene}\n", SENTENCE.repeat(*n_sentences));
    }
    let mut deck = make_deck("", SCENES, "");
    deck.content.files.insert("slides.tsv".into(), table.into());
    build_or_panic(&deck)
}

/// Returns the size of a slide's `sentence` or its `lasting` caption at 1280 by 720, in pixels.
fn text_size(site: &Site, page: usize, text: &str) -> i32 {
    let html = page_html(site, &format!("{page}.html"));
    let (_, rest) = html
        .rsplit_once(&format!("--{text}-size:"))
        .expect("it has a size");
    let scale = rest.split([';', '}']).next().expect("it has a value");
    (scale.parse::<f64>().expect("it is a number") * 26.0).round() as i32
}

#[test]
fn a_deck_of_long_captions_has_one_size_except_for_the_longest() {
    let site = build(&[("small", 3), ("small", 4), ("small", 6), ("crowded", 12)]);
    let [short, medium, long, longest] = [1, 2, 3, 4].map(|page| text_size(&site, page, "lasting"));
    assert_eq!((short, medium), (long, long));
    assert!((1..=2).contains(&(long - longest)), "{long} {longest}");
    let sentences = [1, 2, 3, 4].map(|page| text_size(&site, page, "sentence"));
    assert_eq!(sentences, [long + 2; 4]);
}

#[test]
fn one_long_caption_leaves_the_short_ones_as_they_are() {
    let site = build(&[("small", 1), ("small", 2), ("crowded", 12)]);
    assert_eq!(
        [1, 2].map(|page| text_size(&site, page, "sentence")),
        [26, 26]
    );
    assert!(text_size(&site, 3, "lasting") < 26);
}

#[test]
fn only_a_crowded_role_becomes_a_table_above_a_long_caption() {
    let has_headings = |scene| {
        let html = page_html(&build(&[(scene, 12)]), "1.html");
        let (_, headings) = html.split_once("class=\"headers\"").unwrap_or_default();
        let first = headings.split("</text>").next().unwrap_or_default();
        first.contains("transform") && !first.contains("display=\"none\"")
    };
    assert_eq!(["group", "crowded"].map(has_headings), [false, true]);
}
