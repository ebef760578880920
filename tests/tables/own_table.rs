//! Tests what happens when authors edit or replace the table of a deck.

use crate::pages::markup::{bank_deck, read_deck};
use std::fs;
use std::path::Path;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, make_inputs, page_html, try_build};
use synod::site::{Inputs, Site};

/// Returns a deck with this table, whose slide 1 plays a scene with these further keys.
fn deck_with(table: &str, keys: &str) -> Inputs {
    let scene = format!(
        "[scene.pay]\nslides = [1]\nprotocol = \"single\"\ncast = {{ client = 1, server = 1 }}\n\
         story = [{{ say = \"It pays.\", do = \"client 1\" }}]\n{keys}"
    );
    let mut inputs = make_inputs(table.as_bytes(), &scene);
    let protocol = include_str!("../kept/bank/content/protocols/single.protocol");
    let files = &mut inputs.content.files;
    files.insert("protocols/single.protocol".into(), protocol.into());
    files.insert("deck.toml".into(), "title = \"A\"\nlast-state = 1".into());
    inputs
}

#[test]
fn an_inserted_row_keeps_the_pictures_in_place_or_fails() {
    let (site, messages) = try_build(&deck_with(
        "state,title,subtitle\n,New,a\n,Too,a\n1,Old,b",
        "",
    ));
    assert_eq!(messages, "");
    assert!(page_html(&site.expect("it builds"), "1.html").contains("It pays."));

    let (site, messages) = try_build(&deck_with("state,title,subtitle\n1,New,a\n2,Old,b", ""));
    assert!(site.is_none());
    for part in [
        "pictures may be on the wrong slides",
        "slides.tsv:3:1",
        "delete `last-state`",
        "an empty cell for a new one",
        "--table FILE",
    ] {
        assert!(messages.contains(part), "{messages}");
    }
}

/// Builds the bank deck after `edit` has changed its rows, of which the first is the header.
fn build_edited_paxos(edit: impl FnOnce(&mut Vec<String>)) -> (Site, String) {
    let mut deck = bank_deck();
    let table = String::from_utf8_lossy(&deck.content.files["slides.tsv"]);
    let mut rows: Vec<String> = table.lines().map(String::from).collect();
    edit(&mut rows);
    (deck.content.files).insert("slides.tsv".into(), rows.join("\n").into());
    let (site, messages) = try_build(&deck);
    (site.unwrap_or_else(|| panic!("{messages}")), messages)
}

fn has_picture(site: &Site, page: &str) -> bool {
    page_html(site, page).contains("id=\"picture\"")
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn deleted_rows_get_one_warning_and_links_to_them_become_text() {
    let (site, messages) = build_edited_paxos(|rows| {
        rows.retain(|row| !["7\t", "15\t", "23\t"].iter().any(|it| row.starts_with(it)));
        rows.push("\tThanks\t[Back](23.html)".into());
    });
    assert!(messages.ends_with("1 warning\n"), "{messages}");
    assert!(messages.contains("`primary-crashed`, `prepare` and `automatic`"));

    let demo = page_html(&site, "21.html");
    assert!(demo.contains("<a>Prepare</a>") && demo.contains("<a href=\"17.html\">Accept</a>"));
    // The new row takes over neither the picture of the last one nor the links to it.
    assert!(!has_picture(&site, "24.html"));
    assert!(!page_html(&site, "24.html").contains("html\">Back</a>"));
    assert!(!site.files.contains_key("23.html"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_moved_row_gets_a_remedy_that_works() {
    let pages = |site: &Site| [11, 12].map(|it| site.slides[it].page.clone());
    let (site, messages) = build_edited_paxos(|rows| {
        rows.swap(12, 13);
        rows[0] = rows[0].replacen("page", "state", 1);
    });
    assert_eq!(pages(&site), ["11.html", "12.html"]);
    assert!(
        messages.contains("rename the column `state` to `page`"),
        "{messages}"
    );

    let (site, messages) = build_edited_paxos(|rows| rows.swap(12, 13));
    assert_eq!(
        (pages(&site), &*messages),
        (["12.html", "11.html"].map(String::from), "")
    );
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn the_pictures_of_our_table_follow_their_texts_when_rows_are_renumbered() {
    let (site, messages) = build_edited_paxos(|rows| {
        rows.insert(12, "\tA break\tCoffee".into());
        for (state, row) in rows[1..].iter_mut().enumerate() {
            *row = format!("{state}\t{}", row.split_once('\t').expect("it has cells").1);
        }
    });
    assert_eq!(messages, "");
    assert!(!has_picture(&site, "11.html"));
    let acceptors = page_html(&site, "13.html");
    assert!(acceptors.contains("Acceptors vote") && acceptors.contains("has answered both"));
    assert!(page_html(&site, "18.html").contains("<a href=\"14.html\">choose between two"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_title_typed_into_the_cover_row_is_the_title_of_the_deck() {
    let (site, messages) = build_edited_paxos(|rows| rows[1].insert_str(2, "Agreeing"));
    assert_eq!((&*site.title, &*messages), ("Agreeing", ""));
    assert!(page_html(&site, "index.html").contains("class=\"slide cover"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_moved_cover_still_plays() {
    let (site, _) = build_edited_paxos(|rows| rows.insert(1, "\tWelcome\tSit down".into()));
    assert!(page_html(&site, "0.html").contains("data-actor=\"client 1\""));
}

#[test]
fn a_copied_row_stays_where_it_is_pasted_and_keeps_its_picture() {
    let table = "state,title,subtitle\n0,A,a\n1,B,b\n2,C,c\n1,B,b";
    let mut inputs = deck_with(table, "");
    inputs.content.files.remove("deck.toml");
    let (site, messages) = try_build(&inputs);
    assert!(messages.contains("two rows have the state 1"), "{messages}");
    assert!(messages.contains("write `pay` in a column"), "{messages}");

    let site = site.expect("it builds");
    let pages: Vec<&str> = site.slides.iter().map(|it| &*it.page).collect();
    assert_eq!(pages, ["index.html", "1.html", "2.html", "pay.html"]);
    assert!(has_picture(&site, "1.html") && has_picture(&site, "pay.html"));
}

#[test]
fn a_table_on_another_topic_gets_none_of_our_pictures() {
    let table = ["title\tsubtitle", "Bread\ta", "Flour\tb"].map(String::from);
    let (site, messages) = build_edited_paxos(|rows| *rows = table.into());
    assert!(messages.ends_with("1 warning\n"), "{messages}");
    assert!(!has_picture(&site, "index.html") && !has_picture(&site, "2.html"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn without_stories_each_row_is_one_slide() {
    // Raft has runs that a search has found, clocks have sequence diagrams, and both have
    // exercises.
    for folder in ["tests/kept/bank/content", "lessons/raft", "lessons/clocks"] {
        let mut deck = read_deck(&Path::new(env!("SYNOD_ROOT")).join(folder));
        (deck.content.files).insert("deck.toml".into(), "stories = false\ntitle = \"A\"".into());
        let site = try_build(&deck).0.expect("it builds");
        let mut n_playing = 0;
        for slide in site.slides.iter().filter(|it| !it.is_exercise) {
            let page = page_html(&site, &slide.page);
            if page.contains("type=\"application/json\" id=\"scene\"") {
                n_playing += 1;
                assert_eq!(slide.n_steps, 0, "{folder} {}", slide.page);
                assert!(!page.contains("<ol id=\"told\"") && !page.contains("class=\"guess\""));
            }
        }
        assert!(!page_html(&site, "print.html").contains("What will the balance be?"));
        assert!(n_playing > 5, "{folder}");
        let sentence = "The server adds 10, and replies";
        assert!(site.files.values().all(|it| !it.text().contains(sentence)));
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn without_stories_a_guided_scene_keeps_only_the_clicks_of_its_story() {
    let build = |bakes: bool| {
        let mut deck = bank_deck();
        let settings = format!("stories = false\nbake = {bakes}\ntitle = \"A\"");
        (deck.content.files).insert("deck.toml".into(), settings.into());
        try_build(&deck).0.expect("it builds")
    };
    let (baked, simulated) = (build(true), build(false));

    for (page, actor) in (14..=20).zip([0, 1, 2, 1, 2, 1, 3]) {
        let page = format!("{page}.html");
        let guide = format!("\"guide\":[{actor}]");
        assert!(page_html(&simulated, &page).contains(&guide), "{page}");

        // A baked link is a seed and clicks, such as `0/1a0`.
        let html = page_html(&baked, &page);
        let links = html.split("\"link\":\"").skip(1);
        let mut clicks = links.filter_map(|rest| Some(rest.split_once('"')?.0.split_once('/')?.1));
        let only = format!("1a{actor}");
        assert!(clicks.clone().any(|it| it == only), "{page}");
        assert!(clicks.all(|it| it.is_empty() || it == only), "{page}");
        // Only the opening waits for a click.
        assert_eq!(html.matches("\"awaits\"").count(), 1, "{page}");
    }
}

#[test]
fn without_stories_a_guided_scene_asks_for_no_click_where_actors_act_by_themselves() {
    let protocol = r#"
role lamp
    phase = off or warm or lit  "phase"
    action switch by hand
        when phase = off
        phase = warm
    action shine
        when phase = warm
        phase = lit
"#;
    let scene = r#"
[scene.lamp]
protocol = "lamp"
drive = "auto"
guided = true
cast = { lamp = 2 }
story = [
  { say = "One.", do = "lamp 2", until = "lamp(2).phase = lit" },
  { say = "Both.", do = "lamp 1", until = "lamp(1).phase = lit" },
]
"#;
    let mut inputs = make_inputs(b"title,subtitle,scene\nA,a,lamp", scene);
    let files = &mut inputs.content.files;
    files.insert("protocols/lamp.protocol".into(), protocol.into());
    files.insert("deck.toml".into(), "stories = false\ntitle = \"A\"".into());
    let (site, messages) = try_build(&inputs);
    let page = page_html(&site.expect(&messages), "index.html");
    assert!(page.contains("\"guide\":[1,0]"));
}

#[test]
fn a_table_as_people_first_write_it_gets_the_right_remedy() {
    for (table, expected) in [
        (
            "title,subtitle\nA,IMG_1.JPG",
            "write `![description](IMG_1.JPG)`",
        ),
        (
            "title,subtitle\nA,- One<br>![B](b.svg)",
            "an empty line before it",
        ),
        (
            "title,subtitle\nA,\"- One\n<br><br>![B](b.svg)\"",
            "an empty line before it",
        ),
        ("title,subtitle\nA,B<br><br>---", "remove this line"),
        ("title,subtitle,Photo\nA,B,b.svg", "[columns]"),
        (
            "title,subtitle\nA,![B](screenshot.png)",
            "its whole file name",
        ),
        ("title,subtitle\nA,Etna (1).jpg", "(<Etna (1).jpg>)"),
        (
            "title,subtitle\nA,Name | Height<br>Etna | 3403",
            "`--- | ---`",
        ),
        ("title,subtitle,opacity\nA,B,0", "its `opacity` is 0"),
    ] {
        let mut inputs = make_inputs(table.as_bytes(), "");
        let drawing = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 9'/>";
        inputs.content.files.insert("b.svg".into(), drawing.into());
        let (_, messages) = try_build(&inputs);
        assert!(messages.contains(expected), "{table}: {messages}");
    }
}

#[test]
fn an_address_in_a_block_of_code_stays_as_it_is() {
    for code in [
        "```<br>curl https://example.org<br>```",
        "B<br><br>    curl https://example.org",
    ] {
        let site = build_or_panic(&make_inputs(
            format!("title,subtitle\nA,{code}").as_bytes(),
            "",
        ));
        assert!(page_html(&site, "index.html").contains("curl https://example.org"));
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
fn importing_a_table_says_how_to_build_it() {
    let folder = create_temp_deck();
    fs::write(folder.path().join("mine.tsv"), "title\tsubtitle\nA\tB\n").expect("it is written");
    let output = run_synod(folder.path(), &["import", "mine.tsv"]);
    let (_, message) = stdout_and_stderr(&output);
    assert!(
        !output.status.success() && message.contains("synod build mine.tsv"),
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

#[test]
fn a_deleted_row_is_an_error_if_the_others_were_renumbered() {
    let build = |table: &str| {
        let mut deck = deck_with(table, "");
        let settings = "title = \"A\"\nlast-state = 3";
        deck.content
            .files
            .insert("deck.toml".into(), settings.into());
        try_build(&deck).1
    };
    assert_eq!(build("state,title,subtitle\n1,First,a\n3,Last,b"), "");

    let messages = build("state,title,subtitle\n1,First,a\n2,Last,b");
    for part in [
        "error: pictures may be on the wrong slides",
        "gap for a deleted row",
        "`scene` column",
    ] {
        assert!(messages.contains(part), "{messages}");
    }
}
