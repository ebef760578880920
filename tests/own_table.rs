//! Tests what happens when authors edit or replace the table of a deck.

use crate::command::{create_temp_deck, run_synod, stdout_and_stderr};
use crate::deck::{build_or_panic, make_inputs, page_html, try_build};
use std::fs;
use synod::site::Inputs;

/// Returns a deck with this table, whose slide 1 plays a scene with these further keys.
fn deck_with(table: &str, keys: &str) -> Inputs {
    let scene = format!(
        "[scene.pay]\nslides = [1]\nprotocol = \"single\"\ncast = {{ client = 1, server = 1 }}\n\
         story = [{{ say = \"It pays.\", do = \"client 1\" }}]\n{keys}"
    );
    let mut inputs = make_inputs(table.as_bytes(), &scene);
    let protocol = include_str!("../content/protocols/single.protocol");
    let files = &mut inputs.content.files;
    files.insert("protocols/single.protocol".into(), protocol.into());
    files.insert("deck.toml".into(), "title = \"A\"\nlast-state = 1".into());
    inputs
}

#[test]
fn an_inserted_row_keeps_the_pictures_in_place_or_warns() {
    let (site, messages) = try_build(&deck_with("state,title,subtitle\n,New,a\n1,Old,b", ""));
    assert_eq!(messages, "");
    assert!(page_html(&site.expect("it builds"), "1.html").contains("It pays."));

    let (site, messages) = try_build(&deck_with("state,title,subtitle\n1,New,a\n2,Old,b", ""));
    assert!(site.is_some());
    for part in [
        "pictures may be on the wrong slides",
        "slides.tsv:3:1",
        "last-state = 2",
    ] {
        assert!(messages.contains(part), "{messages}");
    }
}

#[test]
fn answers_appear_only_with_a_question() {
    let guess = "guess = [{ say = \"Sixty\", right = true }, { say = \"Fifty\" }]";
    let rhetorical = format!("A,Why?{},", " Because.".repeat(25));
    for (cells, asks) in [
        ("A,B,How much", true),
        ("How much?,B,", true),
        ("A,How much? Guess.,", true),
        ("A,B,", false),
        (&rhetorical, false),
    ] {
        let mut inputs = deck_with(&format!("title,subtitle,question\n{cells}"), guess);
        inputs.extras.advice = true;
        let (site, messages) = try_build(&inputs);
        assert!(!messages.contains("question"), "{messages}");

        let site = site.expect("it builds");
        for page in ["index.html", "print.html", "overview.html"] {
            assert_eq!(
                page_html(&site, page).contains("Sixty"),
                asks,
                "{page}: {cells}"
            );
        }
    }
}

#[test]
fn delays_are_a_range() {
    let deck = |delays| deck_with("title,subtitle\nA,B", &format!("delays = {delays}"));
    let page = page_html(&build_or_panic(&deck("[600, 3000]")), "index.html");
    assert!(page.contains("\"latencyMs\":[600,3000]"));

    for delays in [
        "[500]",
        "[900, 500]",
        "[0, 500]",
        "[500, 10001]",
        "[200, 300, 400]",
    ] {
        let (site, messages) = try_build(&deck(delays));
        assert!(
            site.is_none() && messages.contains("must be two numbers"),
            "{messages}"
        );
    }
}

#[test]
fn importing_a_table_says_where_it_belongs() {
    let folder = create_temp_deck();
    fs::write(folder.path().join("mine.tsv"), "title\tsubtitle\nA\tB\n").expect("it is written");
    let output = run_synod(folder.path(), &["import", "mine.tsv"]);
    let (_, message) = stdout_and_stderr(&output);
    assert!(
        !output.status.success() && message.contains("content/slides.tsv"),
        "{message}"
    );
    assert!(!folder.path().join("mine").exists());
}

#[test]
fn a_site_links_only_to_its_own_decks() {
    let folder = create_temp_deck();
    let table = "state\ttitle\tsubtitle\n0\tA\t[b](../b/1.html) [c](../c/1.html)\n1\tB\tC\n";
    fs::write(folder.path().join("content/slides.tsv"), table).expect("it is written");
    assert!(
        run_synod(folder.path(), &["site", "a=content", "b=content"])
            .status
            .success()
    );
    let page = fs::read_to_string(folder.path().join("dist/a/index.html")).expect("it is built");
    assert!(page.contains("<a href=\"../b/1.html") && !page.contains("<a href=\"../c/"));
}
