//! Tests the diagram `grid`: what it draws at each time of a story, and what it refuses.

use support::deck::{make_inputs, page_html, try_build};
use synod::site::Site;

/// The first node appends entries, and confirms them one by one. The second one copies them.
const NOTES: &str = r#"
record note(round, word)

role node
    round = 1   durable  "round"
    words = tea or milk
    notes = []  durable  "notes"
    draft = []           "draft"
    fixed = []  durable  "fixed"
    text  = []           "is {text}"
    bare  = []
    sure  = 0
    sent[node] = none

    action write by hand when number(self) = 1 and round < 6
        append note(round, tea if round = 1 else milk) to notes
        append round to draft
        round = round + 1
        for n in others
            sent[n] = count(notes)
        send copy(notes) to others
    action confirm by hand when sure < count(notes)
        sure = sure + 1
    action fix by hand when fixed = []
        fixed[2] = tea
    on copy(theirs)
        notes = theirs
"#;

fn build(grid: &str, story: &str) -> (Option<Site>, String) {
    let scene = format!(
        "[scene.a]\nslides = [1]\nprotocol = \"notes\"\ncast = {{ node = 2 }}\nshow = []\n\
         faults = [\"kill\"]\ngrid = {{ {grid} }}\n{story}\n"
    );
    let mut deck = make_inputs(b"title\tsubtitle\nNotes\tTwo nodes.\n", &scene);
    let files = &mut deck.content.files;
    files.insert("protocols/notes.protocol".into(), NOTES.into());
    try_build(&deck)
}

fn page(grid: &str, story: &str, name: &str) -> String {
    let (site, messages) = build(grid, story);
    page_html(&site.unwrap_or_else(|| panic!("{messages}")), name)
}

fn start(clicks: &[&str]) -> String {
    format!("start = {clicks:?}")
}

/// Returns the markup of each row in a page.
fn rows(html: &str) -> Vec<&str> {
    let rows = html.split(" grid-row").skip(1);
    rows.map(|row| row.split("</g>\n</g>").next().unwrap_or(row))
        .collect()
}

fn between<'a>(text: &'a str, before: &str, after: &str) -> &'a str {
    let rest = text.split_once(before).map_or("", |(_, rest)| rest);
    rest.split(after).next().unwrap_or_default()
}

/// Describes each cell of a row by its kind, its colour and its lines of text.
fn cells(row: &str) -> Vec<String> {
    let describe = |cell: &str| {
        let kind = cell.split('"').next().unwrap_or_default();
        let text = between(between(cell, "<text", "\n"), ">", "<");
        let detail = between(between(cell, "class=\"detail\"", "\n"), ">", "<");
        let parts = [kind, between(cell, "data-fill=\"", "\""), text, detail];
        let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
        parts.join(" ")
    };
    row.split("class=\"entry ").skip(1).map(describe).collect()
}

const WRITE: &str = "node 1: write";

#[test]
fn entries_have_the_colour_of_a_field_and_are_solid_up_to_an_index() {
    let grid = r#"list = "notes", colour = "round", solid = "sure", cells = 4"#;
    let clicks = start(&[WRITE, WRITE, WRITE, "node 1: confirm"]);
    let html = page(grid, &clicks, "index.html");
    let expected = [
        "final yellow tea round 1",
        "provisional blue milk round 2",
        "provisional green milk round 3",
        "vacant",
    ];
    assert_eq!(cells(rows(&html)[0]), expected);
    assert!(html.contains("aria-label=\"N1, notes 1:tea, 2:milk, 3:milk; sure 1\""));
}

#[test]
fn only_the_legend_names_the_state_of_entries() {
    let grid = r#"list = "notes", solid = "sure", cells = 3, legend = "safe""#;
    let html = page(grid, &start(&[WRITE]), "index.html");
    let legend = between(&html, "class=\"legend\"", " grid-row");
    assert!(legend.contains(">safe<") && legend.contains(">not safe<"));
    assert!(!rows(&html)[0].contains("safe"));
}

#[test]
fn words_have_the_colours_of_the_deck() {
    let clicks = start(&[WRITE, WRITE, WRITE]);
    let html = page(r#"list = "notes", cells = 3"#, &clicks, "index.html");
    let expected = [
        "final yellow tea round 1",
        "final blue milk round 2",
        "final blue milk round 3",
    ];
    assert_eq!(cells(rows(&html)[0]), expected);
}

#[test]
fn entries_of_a_long_row_have_one_line() {
    let html = page(
        r#"list = "notes", cells = 5"#,
        &start(&[WRITE]),
        "index.html",
    );
    assert_eq!(cells(rows(&html)[0])[0], "final yellow 1:tea");
}

#[test]
fn a_long_list_shows_its_newest_entries_under_their_indices() {
    let html = page(
        r#"list = "draft", cells = 3"#,
        &start(&[WRITE; 5]),
        "index.html",
    );
    let rows = rows(&html);
    assert_eq!(
        cells(rows[0]),
        ["earlier +3", "final pink 4", "final orange 5"]
    );
    assert_eq!(cells(rows[1]), ["earlier", "vacant", "vacant"]);
    let indices = html.split("class=\"index\"").skip(1).take(3);
    let indices: Vec<&str> = indices.map(|it| between(it, ">", "<")).collect();
    assert_eq!(indices, ["…", "draft #4", "draft #5"]);
}

#[test]
fn a_second_list_says_which_entries_are_solid_and_may_have_gaps() {
    let grid = r#"list = "notes", solid = "fixed", cells = 2"#;
    let html = page(grid, &start(&[WRITE, "node 1: fix"]), "index.html");
    let expected = ["provisional yellow tea round 1", "final yellow tea"];
    assert_eq!(cells(rows(&html)[0]), expected);
}

#[test]
fn a_crash_takes_only_a_list_that_is_not_durable() {
    for (list, expected) in [("notes", "final yellow 1:tea"), ("draft", "vacant")] {
        let clicks = start(&[WRITE, "kill node 1"]);
        let html = page(&format!("list = \"{list}\""), &clicks, "index.html");
        let first = rows(&html)[0];
        assert!(first.starts_with(" dead"), "{first}");
        assert_eq!(cells(first)[0], expected);
    }
}

#[test]
fn paper_shows_the_grid_after_each_sentence() {
    let story = r#"story = [
      { say = "It writes.", do = "node 1: write" },
      { say = "It confirms.", do = "node 1: confirm" },
    ]"#;
    let html = page(r#"list = "notes", solid = "sure""#, story, "print.html");
    let first_node = rows(&html).into_iter().step_by(2);
    let firsts: Vec<String> = first_node.map(|row| cells(row).swap_remove(0)).collect();
    let expected = ["vacant", "provisional yellow 1:tea", "final yellow 1:tea"];
    assert_eq!(firsts, expected);
}

#[test]
fn the_list_is_not_shown_beside_the_actors_as_well() {
    let scene = "[scene.a]\nslides = [1]\nprotocol = \"notes\"\ncast = { node = 2 }\n\
                 grid = { list = \"notes\", columns = \"round\" }\n";
    let mut deck = make_inputs(b"title\tsubtitle\nNotes\tTwo nodes.\n", scene);
    let files = &mut deck.content.files;
    files.insert("protocols/notes.protocol".into(), NOTES.into());
    let html = page_html(&support::deck::build_or_panic(&deck), "index.html");
    let is_shown = |name: &str| html.contains(&format!("data-register=\"{name}\""));
    assert_eq!(
        ["notes", "round", "draft"].map(is_shown),
        [false, false, true]
    );
}

#[test]
fn wrong_keys_get_an_error_with_a_position_and_a_remedy() {
    let notes = |more: &str| format!("list = \"notes\", {more}");
    for (grid, expected) in [
        (String::new(), "a grid needs a `list`"),
        ("list = \"notez\"".into(), "did you mean `notes`?"),
        ("list = \"round\"".into(), "`round` is not a list"),
        ("list = \"bare\"".into(), "`bare` has no label"),
        ("list = \"text\"".into(), "shows text instead of the list"),
        (notes("colour = \"rond\""), "did you mean `round`?"),
        (notes("solid = \"words\""), "does not hold an index"),
        (notes("solid = \"sent\""), "does not hold an index"),
        (notes("columns = \"sure\""), "`sure` has no label"),
        (notes("pointers = \"draft\""), "does not hold an index"),
        (notes("pointers = [\"a\", \"b\", \"c\"]"), "at most two"),
        (notes("cells = 1"), "from 2 to 32"),
        (notes("legend = \"safe\""), "has no `solid`"),
        (notes("color = \"round\""), "`colour`"),
    ] {
        let (_, messages) = build(&grid, "");
        assert!(messages.contains(expected), "{grid}: {messages}");
        assert!(messages.contains("scenes.toml:7:"), "{grid}: {messages}");
    }
}
