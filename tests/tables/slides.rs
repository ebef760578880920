//! How the rows of a table become slides: their order, their numbers, their scenes and their pages.

use deck::slides::slide_scenes::SceneNames;
use deck::slides::slide_table::JoinedTable;
use deck::slides::{self, Slide};
use diagnostic::{Diagnostics, Source};
use markup::caption::{CaptionContext, CaptionRoles};
use std::collections::BTreeMap;
use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};

/// Reads the slides of a table in a deck without scenes.
pub fn parse_slide_table(table: &[u8], found: &mut Diagnostics) -> Vec<Slide> {
    let source = Source::from_bytes("slides.tsv", table, found);
    let captions = CaptionContext {
        resolve_page: &|_| None,
        preserves_line_breaks: true,
        roles: &CaptionRoles::default(),
        language: "en",
        macros: &Default::default(),
        files: &BTreeMap::new(),
        images: &Default::default(),
        translation: None,
        reveal: Default::default(),
    };
    let table = JoinedTable::parse(&source, captions.files);
    let scenes = SceneNames::default();
    slides::parse_slides(&table, &scenes, &captions, found).visible
}

/// Returns the title, number and page of each slide in a table whose rows are titled A, B, …
fn summarize_slides(states: &[&str]) -> Vec<String> {
    let rows = states
        .iter()
        .zip('A'..)
        .map(|(state, title)| format!("{state}\t{title}\t\t1\t1\t1\t0\n"));
    let table = HEADER.to_string() + &rows.collect::<String>();
    let mut found = Diagnostics::new();
    let slides = parse_slide_table(table.as_bytes(), &mut found);
    found.retain(|it| !it.message.contains("sorted by `state`"));
    assert_eq!(found, [], "{states:?}");
    slides
        .iter()
        .map(|slide| format!("{} {} {}", slide.title.text, slide.number, slide.page))
        .collect()
}

#[test]
fn slides_are_sorted_by_number_if_every_row_has_one() {
    for (states, expected) in [
        (
            ["0", "1", "2"],
            ["A 0 index.html", "B 1 1.html", "C 2 2.html"],
        ),
        (
            ["9", "3", "5"],
            ["B 1 index.html", "C 2 5.html", "A 3 9.html"],
        ),
        (
            ["0", "", "1"],
            ["A 0 index.html", "B 1 2.html", "C 2 1.html"],
        ),
        (
            ["2", "", "1"],
            ["A 1 index.html", "B 2 3.html", "C 3 1.html"],
        ),
        (
            ["", "16", ""],
            ["A 1 index.html", "B 2 16.html", "C 3 18.html"],
        ),
        (["", "", ""], ["A 1 index.html", "B 2 2.html", "C 3 3.html"]),
    ] {
        assert_eq!(summarize_slides(&states), expected, "{states:?}");
    }
}

/// Otherwise a slide could not move without a new address.
#[test]
fn slides_with_pages_stay_in_the_order_of_their_rows() {
    let read = |table: &str| {
        let mut found = Diagnostics::new();
        let slides = parse_slide_table(table.as_bytes(), &mut found);
        let pages = slides
            .iter()
            .map(|slide| format!("{} {} {}", slide.title.text, slide.number, slide.page));
        (pages.collect::<Vec<_>>(), found)
    };

    let table = "page:int\ttitle\tsubtitle\n9\tA\t\n3\tB\t\n5\tC\t\n";
    let (slides, found) = read(table);
    assert_eq!(slides, ["A 1 index.html", "B 2 3.html", "C 3 5.html"]);
    assert_eq!(found, []);

    let (_, found) = read("page\ttitle\tsubtitle\tstate\n9\tA\t\t1\n");
    let said: Vec<&str> = found
        .iter()
        .map(|mistake| mistake.message.as_str())
        .collect();
    assert_eq!(
        said,
        ["a table cannot have both a `page` column and a `state` column"]
    );
}

#[test]
fn pages_follow_the_order_of_the_slides() {
    let table = format!("{HEADER}1\tA\t\t1\t1\t1\t0\n\tB\t\t1\t1\t1\t0\n2\tC\t\t1\t1\t1\t0\n");
    let site = build_or_panic(&make_inputs(table.as_bytes(), ""));
    let middle = page_html(&site, "3.html");
    for part in [
        "rel=\"prev\" href=\"index.html\"",
        "rel=\"next\" href=\"2.html\"",
        "data-states=\"1,3,2\"",
        ">2 / 3<",
        "<title>B · 2 / 3 · A deck</title>",
    ] {
        assert!(middle.contains(part), "{part}: {middle}");
    }
    for name in ["overview.html", "present.html"] {
        let text = page_html(&site, name);
        let places = ["index", "3", "2"].map(|page| text.find(&format!("\"{page}.html\"")));
        assert!(
            places.is_sorted() && places[0].is_some(),
            "{name}: {places:?}"
        );
    }
}

/// Returns the pages that a table makes, each with its heading.
fn page_headings(table: &str) -> Vec<String> {
    let scenes = "[scene.lock]\ncast = { client = 1 }\n[scene.vote]\ncast = { client = 2 }\n";
    let site = build_or_panic(&make_inputs(table.as_bytes(), scenes));
    let pages = site.files.iter().filter_map(|(name, page)| {
        let page = page.text();
        let (_, heading) = page.split_once("<h1>")?;
        let (heading, _) = heading.split_once("</h1>")?;
        let is_slide = page.contains("data-slide=");
        is_slide.then(|| format!("{name}: {heading}"))
    });
    pages.collect()
}

#[test]
fn a_page_keeps_the_name_of_its_scene_when_a_row_is_inserted() {
    let table = "title\tsubtitle\tscene\nA\tB\t\nWho *wins*?\tD\tvote\nTwo\tE\tvote\nOne\tF\tlock\nEnd\tG\t\n";
    let before = page_headings(table);
    let expected = [
        "5.html: End",
        "index.html: A",
        "lock.html: One",
        "vote-2.html: Two",
        "vote.html: Who <em>wins</em>?",
    ];
    assert_eq!(before, expected);
    let after = page_headings(&table.replace("Who", "New\tG\t\nWho"));
    assert_eq!(after.len(), 6);
    assert!(
        before[1..].iter().all(|page| after.contains(page)),
        "{after:?}"
    );
}

/// Earlier versions called the second page `2.html`.
#[test]
fn a_link_to_the_number_of_a_slide_leads_on() {
    let table = b"title\tsubtitle\tscene\nA\tB\t\nLock\tD\tlock\n";
    let scene = "[scene.lock]\ncast = { client = 1 }\n";
    let site = build_or_panic(&make_inputs(table, scene));
    let moved = page_html(&site, "2.html");
    assert!(
        moved.contains("+ \"lock.html\" + location.search"),
        "{moved}"
    );
}

#[test]
fn a_page_does_not_list_what_is_regular_in_its_deck() {
    let rows = |states: &[u32]| -> String {
        let rows = states.iter().map(|state| format!("{state}\tA\tB\t\n"));
        rows.collect()
    };
    let (first, last) = (rows(&[0, 1, 2, 4, 7]), rows(&[10, 20, 30, 40, 45]));
    let table = format!("page\ttitle\tsubtitle\tscene\n{first}\tLock\tB\tlock\n{last}");
    let deck = make_inputs(table.as_bytes(), "[scene.lock]\ncast = { client = 1 }\n");
    let short = "data-states=\"0-2,4,7,46,10-40/10,45\" data-pages=\"+5 lock +5\"";
    assert!(page_html(&build_or_panic(&deck), "20.html").contains(short));
}

#[test]
fn a_hidden_slide_keeps_its_row_and_its_number() {
    let table = "title\tsubtitle\thidden\nA\t[x](2) and [y](3)\t\nB\t\tTRUE\nC\t\t0\n";
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    assert!(
        messages.contains("`2` is hidden, so this link is shown as plain text"),
        "{messages}"
    );
    assert!(page_html(&site, "index.html").contains("<a>x</a> and <a href=\"3.html\">y</a>"));
    assert!(page_html(&site, "3.html").contains(">2 / 2<"));
    assert!(!site.files.contains_key("2.html"));
    let (site, messages) = try_build(&make_inputs(b"title\tsubtitle\thidden\nA\tB\tx\n", ""));
    assert!(
        site.is_none() && messages.contains("every slide is hidden"),
        "{messages}"
    );
}

#[test]
fn points_appear_one_by_one_if_the_author_asks_for_it() {
    let table = "title\tsubtitle\tonebyone\nA\t- one<br>- two\t1\nB\t- one\t\nC\tNone.\tyes\n";
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let has_points = |name| page_html(&site, name).contains("<div class=\"caption\" data-points>");
    assert!(has_points("index.html") && !has_points("2.html") && !has_points("3.html"));
    // Going back leads to the last point.
    assert!(page_html(&site, "2.html").contains("rel=\"prev\" href=\"index.html#beat=2\""));
    assert!(
        messages.contains("no bullet points to reveal one by one"),
        "{messages}"
    );
}

#[test]
fn a_table_may_be_called_csv() {
    let mut deck = make_inputs(b"", "");
    deck.content.files.remove("slides.tsv");
    deck.content
        .files
        .insert("slides.csv".to_string(), b"title,subtitle\nA,B\n".to_vec());
    assert!(page_html(&build_or_panic(&deck), "index.html").contains("<h1>A</h1>"));
    // Excel reads such a line, and other programs write it for Excel.
    deck.content.files.insert(
        "slides.csv".to_string(),
        b"sep=;\ntitle;subtitle\nA;B\n".to_vec(),
    );
    assert!(page_html(&build_or_panic(&deck), "index.html").contains("<h1>A</h1>"));
    deck.content.files.insert(
        "slides.tsv".to_string(),
        b"title\tsubtitle\nC\tD\n".to_vec(),
    );
    let (site, messages) = try_build(&deck);
    assert!(site.is_none() && messages.contains("1 error"), "{messages}");
}

#[test]
fn a_logo_and_a_line_are_on_every_slide() {
    let mut deck = make_inputs(b"title\tsubtitle\nA\tB\nC\tD\n", "");
    let settings = "title = \"T\"\nlogo = \"logo.svg\"\nfooter = \"*Course* 7\"\n\
                    address = \"https://example.org/t\"\n";
    deck.content
        .files
        .insert("deck.toml".to_string(), settings.into());
    let logo = "<svg xmlns='http://www.w3.org/2000/svg' width='40' height='20'/>";
    deck.content
        .files
        .insert("logo.svg".to_string(), logo.into());
    let site = build_or_panic(&deck);
    for name in ["index.html", "2.html"] {
        let page = page_html(&site, name);
        assert!(page.contains("<em>Course</em> 7</p>"), "{name}");
        assert!(
            page.contains("--ratio:40/20;background-image:url(data:image/svg+xml;"),
            "{name}"
        );
        let preview = format!(
            "content=\"https://example.org/t/{}",
            name.replace("html", "png")
        );
        assert!(page.contains(&preview), "{name}");
    }
    deck.content.files.remove("logo.svg");
    let (site, messages) = try_build(&deck);
    assert!(
        site.is_none() && messages.contains("deck.toml:2:8"),
        "{messages}"
    );
}

#[test]
fn a_slide_names_its_scene_or_the_scene_lists_its_slides() {
    let table = format!(
        "{}0\tA\tB\t1\t0\t1\t0\tone\n1\tC\tD\t1\t1\t1\t0\ttwo\n2\tE\tF\t1\t1\t1\t0\tone\n",
        HEADER.replace('\n', "\tscene:string\n")
    );
    let scenes = "[scene.one]\ncast = { client = 1 }\n[scene.two]\ncast = { client = 2 }\n";
    let named = build_or_panic(&make_inputs(table.as_bytes(), scenes)).files;
    let table = table.replace("\tone\n", "\t\n").replace("\ttwo\n", "\t\n");
    let listed = scenes
        .replace("one]", "one]\nslides = [0, 2]")
        .replace("two]", "two]\nslides = [1]");
    assert_eq!(
        build_or_panic(&make_inputs(table.as_bytes(), &listed)).files,
        named
    );
}

#[test]
fn a_link_leads_to_a_slide_by_its_page_its_number_or_its_scene() {
    let scenes = "[scene.vote]\nslides = [5, 7]\ncast = { client = 1 }\n";
    for (link, expected) in [
        ("index.html", Some("index.html")),
        ("overview.html", Some("overview.html")),
        ("5.html", Some("5.html")),
        ("5", Some("5.html")),
        ("5.html#s1", Some("5.html#s1")),
        ("3.html", Some("index.html")),
        ("vote", Some("5.html")),
        ("vote.html#beat=2", Some("5.html#beat=2")),
        ("05.html", Some("5.html")),
        ("6.html", None),
        ("5.htm", None),
        ("/5.html", None),
        ("Vote", None),
    ] {
        let table = format!(
            "{HEADER}3\tA\t[x]({link})\t1\t1\t1\t0\n5\tB\t\t1\t1\t1\t0\n7\tC\t\t1\t1\t1\t0\n"
        );
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), scenes));
        assert_eq!(
            messages.is_empty(),
            expected.is_some(),
            "{link}: {messages}"
        );
        // Only what cannot be the name of a slide is an error.
        assert_eq!(
            site.is_none(),
            ["5.htm", "/5.html"].contains(&link),
            "{link}"
        );
        if let (Some(site), Some(expected)) = (site, expected) {
            let page = page_html(&site, "index.html");
            assert!(
                page.contains(&format!("<a href=\"{expected}\">x</a>")),
                "{link}: {page}"
            );
        }
    }
}
