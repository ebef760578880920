//! Tests the Paxos deck with its own table, and with one that gets the pictures by number.

use crate::course::lessons::deck_folders;
use crate::pages::markup::read_deck;
use support::deck::{page_html, try_build};
use synod::site::{Inputs, Site};

fn read_lesson() -> Inputs {
    read_deck(&deck_folders()["paxos"])
}

/// Returns the lesson with a table that has these numbers, and names no scenes.
fn with_numbered_table(states: impl Iterator<Item = u32>) -> Inputs {
    let rows = states.map(|state| format!("{state}\tTitle {state}\tText {state}\n"));
    let table = format!("state\ttitle\tsubtitle\n{}", String::from_iter(rows));
    let mut lesson = read_lesson();
    (lesson.content.files).insert("slides.tsv".into(), table.into());
    lesson
}

fn build_without_warnings(inputs: &Inputs) -> Site {
    let (site, messages) = try_build(inputs);
    assert_eq!(messages, "");
    site.expect("it builds")
}

/// Returns the numbers of the slides whose page has `html`, without the cover.
fn slides_with(site: &Site, html: &str) -> Vec<u32> {
    let has_it = |state: &u32| page_html(site, &format!("{state}.html")).contains(html);
    (1..=23).filter(has_it).collect()
}

#[test]
fn its_own_table_plays_the_reasons_and_bakes_all_but_the_two_large_demos() {
    let mut lesson = read_lesson();
    lesson.extras.advice = true;
    let site = build_without_warnings(&lesson);
    assert_eq!(slides_with(&site, "id=\"scene\""), [22, 23]);
    let baked = Vec::from_iter((1..=21).filter(|state| *state != 10));
    assert_eq!(slides_with(&site, "id=\"film\""), baked);
    assert_eq!(slides_with(&site, "class=\"guess"), [5, 9, 11, 12, 13]);
}

#[test]
fn a_table_with_numbers_gets_still_pictures_for_the_roles_and_no_guess() {
    let lesson = with_numbered_table(0..=23);
    let site = build_without_warnings(&lesson);
    assert_eq!(slides_with(&site, "id=\"scene\""), [22, 23]);
    let baked = Vec::from_iter((1..=7).chain(14..=21));
    assert_eq!(slides_with(&site, "id=\"film\""), baked);
    assert_eq!(slides_with(&site, "data-actor="), Vec::from_iter(1..=23));
    assert!(slides_with(&site, "class=\"guess").is_empty());
    assert_eq!(site.checks, lesson.checks);
}

#[test]
fn a_new_row_can_name_the_duel_or_five_acceptors() {
    let mut lesson = read_lesson();
    lesson.extras.advice = true;
    let table = "page\ttitle\tscene\n0\t\tcover\n1\tA duel\tduel\n2\tFive\tfive-acceptors\n";
    (lesson.content.files).insert("slides.tsv".into(), table.into());
    let (site, messages) = try_build(&lesson);
    let site = site.expect("it builds");
    assert!(page_html(&site, "1.html").contains("could go on forever"));
    assert!(page_html(&site, "2.html").contains("survive two crashes"));
    assert!(
        !messages.contains("duel") && !messages.contains("five"),
        "{messages}"
    );
    assert_eq!(site.checks, lesson.checks);
}

#[test]
fn a_renumbered_table_is_an_error() {
    let (site, messages) = try_build(&with_numbered_table(0..=24));
    assert!(site.is_none());
    assert!(
        messages.contains("pictures may be on the wrong slides"),
        "{messages}"
    );
}
