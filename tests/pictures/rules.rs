//! The figure of an algorithm, and the rule view on paper.

use support::deck::{build_or_panic, make_inputs, page_html, try_build};
use synod::site::Inputs;

const STORE: &str = include_str!("../kept/rules/content/protocols/store.protocol");
const SCENES: &str = include_str!("../kept/rules/content/scenes.toml");
const SLIDES: &str = include_str!("../kept/rules/content/slides.tsv");

fn make_deck(slides: &str, scenes: &str, protocol: &str) -> Inputs {
    let mut deck = make_inputs(slides.as_bytes(), scenes);
    let file = "protocols/store.protocol".to_string();
    deck.content.files.insert(file, protocol.into());
    deck
}

/// Returns the headings and rows of each element with a class that begins like this.
fn read_rows(page: &str, class: &str) -> Vec<String> {
    let start = format!("<div class='{class}");
    let parts = page.split(&start).skip(1);
    let parts = parts.map(|it| it.split("</section>").next().unwrap_or_default());
    let parts = parts.map(|it| it.split("</main>").next().unwrap_or_default());
    let parts = parts.map(|it| it.split("</figure>").next().unwrap_or_default());
    let parts = parts.map(|it| it.split("<footer>").next().unwrap_or_default());
    let read = |part: &str| {
        let rows = part.split('<').filter_map(|it| it.split_once('>'));
        let rows = rows.map(|(tag, text)| match tag {
            "/p" | "/h2" | "/h3" => " | ".to_string(),
            "small" => format!(" {text}"),
            _ => text.to_string(),
        });
        let text = rows
            .collect::<String>()
            .replace("&gt;", ">")
            .replace("&lt;", "<");
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        text.trim_end_matches(" |").to_string()
    };
    parts.map(read).collect()
}

#[test]
fn the_figure_has_the_chosen_rules_without_bookkeeping() {
    let site = build_or_panic(&make_deck(SLIDES, SCENES, STORE));
    let figures = read_rows(&page_html(&site, "print.html"), "algorithm");
    expect_test::expect![[r#"
        writer
        state
        latest ← 0
        action write
        latest ← latest + 1
        for replica in replicas
        send store(latest) to replica
        replica
        state
        held ← 0 on disk; the latest version that it knows
        on store(version) from writer
        An older version must not replace a newer one.
        when version > held
        held ← version
        otherwise
        send stale(version) to writer
        A rule runs as a whole, from top to bottom. An action can run whenever its conditions hold. A message that meets no conditions is ignored. What is on disk is written before any message leaves; a restart resets all else. Lists begin at 1, a missing entry is none, and division rounds down."#]].assert_eq(&figures.concat().replace(" | ", "\n"));
}

#[test]
fn a_figure_without_a_slide_is_offered_by_the_slides_that_play_and_printed() {
    let slides = SLIDES.replace("figure\tAll rules\t\n", "");
    let site = build_or_panic(&make_deck(&slides, SCENES, STORE));
    for page in ["story.html", "print.html"] {
        let figures = read_rows(&page_html(&site, page), "algorithm");
        assert_eq!(figures.len(), 1, "{page}");
        assert!(figures[0].contains("when version > held"), "{figures:?}");
    }
}

#[test]
fn paper_has_the_rule_of_each_sentence_if_the_slide_opens_with_it() {
    let print = |scenes: &str| {
        let site = build_or_panic(&make_deck(SLIDES, scenes, STORE));
        read_rows(&page_html(&site, "print.html"), "rule'")
    };
    expect_test::expect![[r#"
        writer runs write | when sent < writes ✓ 0 < 2 | latest ← latest + 1 0 → 1 | sent ← sent + 1 0 → 1 | for replica in replicas {R1, R2} | send store(latest) to replica
        writer runs write | when sent < writes ✓ 1 < 2 | latest ← latest + 1 1 → 2 | sent ← sent + 1 1 → 2 | for replica in replicas {R1, R2} | send store(latest) to replica
        R1 gets store(version 2) from writer | when version > held ✓ 2 > 0 | held ← version 0 → 2 | otherwise | send stale(version) to writer
        R1 gets store(version 1) from writer | when version > held ✕ 1 > 2 | held ← version | otherwise | send stale(version) to writer
        R2 gets store(version 2) from writer | when version > held ✓ 2 > 1 | held ← version 1 → 2 | otherwise | send stale(version) to writer"#]].assert_eq(&print(SCENES).join("\n"));
    assert_eq!(print(&SCENES.replace("code = true\n", "")), [""; 0]);
}

#[test]
fn mistakes_in_a_figure_are_reported_together() {
    let scenes = SCENES
        .replace("replica.store", "replica.stor")
        .replace("[\"sent\"]", "[\"snet\"]\ncast = { writer = 1 }");
    let (site, messages) = try_build(&make_deck(SLIDES, &scenes, STORE));
    assert!(site.is_none());
    for expected in [
        "`replica.stor` names no rule of `store`",
        "did you mean `replica.store`?",
        "there is no register, limit, message or label `snet`",
        "`cast`",
    ] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

#[test]
fn comments_stay_text() {
    let protocol = STORE.replace("An older version", "<img src=x> & a version");
    let site = build_or_panic(&make_deck(SLIDES, SCENES, &protocol));
    for page in ["figure.html", "story.html", "print.html"] {
        let html = page_html(&site, page);
        assert!(html.contains("&lt;img src=x"), "{page}");
        assert!(!html.contains("<img src=x"), "{page}");
    }
}

#[test]
fn the_step_that_breaks_a_claim_has_a_sentence_of_its_own() {
    let scenes = "[scene.story]\nprotocol = 'store'\ncast = { writer = 1, replica = 1 }\n\
        without = ['newer']\nfind = 'replica.held'\n";
    let slides = SLIDES.replace("figure\tAll rules\t\n", "");
    let site = build_or_panic(&make_deck(&slides, scenes, STORE));
    let last = "</b> Replica gets “store” from writer and changes held from 2 to 1. ✕";
    assert!(page_html(&site, "print.html").contains(last));
}
