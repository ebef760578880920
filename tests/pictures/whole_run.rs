//! Tests that a picture is made for everything that readers may see in it: runs that a search has
//! found, translations, and other numbers.

use crate::pictures::colours::{KITCHEN, kitchen, make_deck, pictures};
use draw::layout::viewport::WIDE;
use draw::storyboard::Storyboard;
use generator::site::content::load_for_export;
use support::deck::{build_or_panic, page_html};

#[test]
fn time_lines_on_paper_show_the_run_that_a_search_has_found() {
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { guest = 2, cook = 2 }\n\
                 picture = \"lines\"\nfind = \"quarrel\"\n";
    let site = build_or_panic(&make_deck(KITCHEN, scene, ""));
    let last = pictures(&site, "print.html").pop().expect("it has one");
    assert!(last.contains("soup, please") && last.contains("pie, please"));
}

#[test]
fn no_actor_moves_in_a_translated_series() {
    let scenes = "[scene.a]\ncast = { guest = 1, cook = 2 }\nregisters.cook = { dish = \"pie\" }\n\
                  [scene.b]\nafter = \"a\"\nregisters.cook = { dish = \"soup\" }\n";
    let mut inputs = make_deck(KITCHEN, scenes, "");
    let table = "text\ttranslation\nsoup\tHochzeitssuppe mit Nudeln\n";
    (inputs.content.files).insert("translations/de.tsv".into(), table.into());
    let (content, _) = load_for_export(&inputs, Some("de"), &mut Vec::new()).expect("it parses");
    let [a, b] =
        [0, 1].map(|it| Storyboard::alone(&content.scenes[it], &content.looks).layout(WIDE));
    assert_eq!(format!("{a:?}"), format!("{b:?}"));
}

#[test]
fn actors_keep_their_colours_when_a_reader_changes_a_limit() {
    let protocol = format!("limit most = 5\n{}", KITCHEN.replace("< 5", "< most"));
    let scene = kitchen("a", ["soup", "pie"], "numbers = { most = [1] }");
    let page = page_html(
        &build_or_panic(&make_deck(&protocol, &scene, "")),
        "index.html",
    );
    let (_, rest) = page.split_once("id=\"scene\">").expect("it plays");
    let (json, _) = rest.split_once("</script>").expect("its scene ends");
    let scene: serde_json::Value = serde_json::from_str(json).expect("it is JSON");
    assert!(scene["palette"]["sources"][1].is_array());
    assert_eq!(scene["switches"][0][5]["palette"], scene["palette"]);
}

#[test]
fn an_irregular_plural_is_kept_at_every_moment() {
    let protocol = KITCHEN.replace("role cook", "role child, children");
    let scene = kitchen("a", ["soup", "pie"], "").replace("cook", "child");
    let site = build_or_panic(&make_deck(
        &protocol.replace("cooks", "children"),
        &scene,
        "",
    ));
    let page = page_html(&site, "read.html");
    assert!(page.contains("2 children") && !page.contains("childs"));
}
