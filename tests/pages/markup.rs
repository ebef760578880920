//! Tests the generated pages: their markup, size and security, for small decks and for large ones.

use diagnostic::Source;
use expect_test::expect_file;
use generator::page::templates::built_in;
use protocol::program::Program;
use protocol::{self, ablation};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;
use support::deck::{
    HEADER, build_or_panic, make_inputs, page_html, paxos_without_searches, try_build,
};
use support::files::{bank_content, read_files_recursively};
use synod::site::{BuildOptions, Folder, Inputs, Site};
use verify::SearchMode;

const ROOT: &str = env!("SYNOD_ROOT");

#[test]
fn a_page_is_the_markup_that_themes_and_scripts_rely_on() {
    let table = format!(
        "{HEADER}0\t\t\t0\t0\t1\t0\n1\tA title\tA *caption* about a <span class='server'>server</span>.\t0.8\t1\t0\t1\n2\tEnd\t\t1\t1\t1\t0\n"
    );
    let scenes = "[scene.one]\nslides = [1]\ncast = { client = 1, server = 2 }\nchannels = [\"client server\"]\n\
                  dead = [\"server 2\"]\nregisters = { server = [\"highest -1\", \"request none\"] }\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    // Pictures repeat the colours of the theme in their attributes.
    let files = &mut deck.templates.files;
    files.insert("theme/calm.css".into(), "/* No colours. */".into());
    let site = build_or_panic(&deck);
    for name in ["index.html", "1.html", "overview.html"] {
        let mut text = page_html(&site, name);
        // Scripts, styles and the typeface change for reasons of their own, and their hashes in
        // the security policy change with them.
        for (open, close) in [
            ("<script>", "</script>"),
            ("<style>", "</style>"),
            ("<meta http-equiv", ">"),
        ] {
            text = elide(&text, open, close);
        }
        expect_file![format!("{ROOT}/tests/golden/{name}")].assert_eq(&text);
    }
}

/// Replaces everything between each `open` and the next `close` with an ellipsis.
fn elide(page: &str, open: &str, close: &str) -> String {
    let mut parts = page.split(open);
    let mut left = parts.next().expect("there is a first").to_string();
    for part in parts {
        let (_, after) = part.split_once(close).expect("it ends");
        left.push_str(&format!("{open}…{close}{after}"));
    }
    left
}

/// The role has a different position in each of the two scenes, which must not affect its look.
#[test]
fn a_role_looks_the_same_in_every_picture_and_in_captions() {
    let table = format!(
        "{HEADER}0\tA\tA <span class='participant'>participant</span>.\t1\t0\t1\t0\n1\tB\t\t1\t1\t1\t0\n"
    );
    let scenes = "[scene.a]\nslides = [0]\ncast = { coordinator = 1, participant = 2 }\n\
                  [scene.b]\nslides = [1]\ncast = { client = 1, auditor = 1, participant = 2 }\n";
    let figure = |page: &str| {
        let at = page
            .find("aria-label=\"participant 2\"")
            .expect("it is drawn");
        let figure = &page[at..];
        let class = figure
            .split("class=\"")
            .nth(1)
            .and_then(|rest| rest.split('"').next());
        let shape = figure
            .split("class=\"shape\"")
            .nth(1)
            .and_then(|rest| rest.get(..120));
        (
            // The first class is that of the colour.
            (class
                .and_then(|all| all.split(' ').next())
                .expect("it has a class"))
            .to_string(),
            shape.expect("it has a shape").to_string(),
        )
    };
    let mut deck = make_inputs(table.as_bytes(), scenes);
    let mut looks = Vec::new();
    for settings in [
        "",
        "[role.participant]\ncolour = \"learner\"\nshape = \"hexagon\"\n",
    ] {
        let settings = format!("title = \"A deck\"\n{settings}");
        deck.content
            .files
            .insert("deck.toml".to_string(), settings.into_bytes());
        let site = build_or_panic(&deck);
        let [first, second] = ["index.html", "1.html"].map(|name| figure(&page_html(&site, name)));
        assert_eq!(first, second);
        let word = format!("<span class=\"{}\">participant</span>", first.0);
        assert!(page_html(&site, "index.html").contains(&word), "{word}");
        looks.push(first);
    }
    assert_eq!(looks[1].0, "learner");
    assert!(
        looks[1].1.contains("<path") && looks[0].1 != looks[1].1,
        "{looks:?}"
    );
}

/// The player looks up the rule that ran by its index, even in a scene that leaves out some rules.
#[test]
fn the_listing_has_a_block_for_each_rule_of_the_program() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t1\n");
    let labelled =
        paxos_without_searches().replacen("    on restart\n", "    on restart  @back\n", 1);
    for (without, lacking) in [("", 0), ("without = [\"back\"]\n", 1)] {
        let scenes = format!(
            "[scene.play]\nslides = [1]\nprotocol = \"paxos\"\ndemo = [\"client 1\"]\n{without}\
             cast = {{ client = 1, proposer = 1, acceptor = 1, learner = 1 }}\n"
        );
        let mut deck = make_inputs(table.as_bytes(), &scenes);
        let file = "protocols/paxos.protocol".to_string();
        deck.content
            .files
            .insert(file, labelled.clone().into_bytes());
        let page = page_html(&build_or_panic(&deck), "1.html");
        let between = |open: &str, close: &str| {
            let (_, rest) = page.split_once(open).expect("it begins");
            rest.split_once(close).expect("it ends").0.to_string()
        };
        let scene = between("id=\"scene\">", "</script>");
        let scene: serde_json::Value = serde_json::from_str(&scene).expect("it is JSON");
        let roles = scene["program"]["roles"].as_array().expect("a list").iter();
        let rules: usize = roles
            .map(|role| role["rules"].as_array().expect("a list").len())
            .sum();
        let listing = between("<div class=\"listing\" dir=\"ltr\">", "</section>");
        assert_eq!(listing.matches("<div>").count(), rules);
        assert_eq!(
            rules,
            labelled.matches("\n    on ").count() + labelled.matches("\n    action ").count()
        );
        assert_eq!(
            listing.contains("    <s><b>on</b> <b>restart</b>"),
            lacking > 0
        );
    }
}

/// One label can be on several lines. They are struck out together, and the rest is a valid
/// protocol without them.
#[test]
fn lines_with_the_same_label_are_struck_out_together() {
    let with = "role client outside
    tries = 0 durable \"tries\"  @idea
    action ask by hand
        when tries < 3
        when tries >= 0  @idea
        tries = tries + 1
        send ask(tries) to servers  @idea
        send ask(0) to servers
        if tries = 2  @idea
            send ask(7) to servers  @idea
    on restart  @idea
        tries = 0
role server
    got = 0
    on ask(n) from c
        got = n
    on restart
        got = 1
";
    let lines = with.lines().filter(|line| !line.ends_with("@idea"));
    let lines = lines.filter(|line| *line != "        tries = 0");
    let lines: Vec<&str> = lines.collect();
    let left = lines
        .join("\n")
        .replace("outside\n", "outside\n    tries = 0\n");
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = "[scene.play]\nslides = [0]\nprotocol = \"it\"\ndemo = [\"client 1\"]\n\
                  without = [\"idea\"]\ncast = { client = 1, server = 1 }\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    deck.content.files.insert(
        "protocols/it.protocol".to_string(),
        with.as_bytes().to_vec(),
    );
    let page = page_html(&build_or_panic(&deck), "index.html");
    // Lines nested under a labelled one are struck out too.
    assert_eq!(
        page.matches("<s>").count(),
        with.matches("@idea").count() + 1,
        "{page}"
    );
    let read = |text: &str| {
        let mut found = Vec::new();
        let source = Source::from_bytes("it.protocol", text.as_bytes(), &mut found);
        protocol::compile(&source).unwrap_or_else(|found| panic!("{found:?}"))
    };
    let (with, left) = (read(with), read(&left));
    assert_eq!(with.labels, ["idea"]);
    let module = |program: &Program| {
        let (_, text) = tla::export_module("it", program).swap_remove(0);
        text
    };
    assert_eq!(
        module(&ablation::without_labelled_lines(&with, &[0])),
        module(&left)
    );
    // Two lines with the same label that become a single line of the TLA+ module have a single
    // comment.
    let module = module(&with);
    assert!(module.contains("\\* @idea"), "{module}");
    assert!(!module.contains("\\* @idea  \\* @idea"), "{module}");
}

#[test]
fn a_role_uses_the_plural_that_the_protocol_declares() {
    let text = "role process, processes outside
    heard = {} \"heard\"
    action call by hand
        when count(heard) = 0
        add self to heard
        send hello() to processes
    on hello() from p
        add p to heard
invariant nobody_is_forgotten
    all p in processes: count(p.heard) <= count(q in processes: q = q)
search every order of 2 processes
";
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = "[scene.play]\nslides = [0]\nprotocol = \"it\"\ndemo = [\"process 1\"]\n\
                  cast = { process = 2 }\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    deck.content.files.insert(
        "protocols/it.protocol".to_string(),
        text.as_bytes().to_vec(),
    );
    let page = page_html(&build_or_panic(&deck), "index.html");
    assert!(page.contains("The picture shows 2 processes"), "{page}");
}

#[test]
fn a_page_has_only_the_parts_of_the_player_that_it_uses() {
    for (keys, expected) in [
        ("", "core"),
        ("faults = [\"kill\"]", "core"),
        ("faults = [\"split\", \"heal\"]", "core wall"),
        ("start = [\"split process 1\"]", "core wall"),
        ("values = [\"n\"]", "core values"),
        ("picture = \"lines\"", "core history"),
    ] {
        let page = page_html(&build_or_panic(&deck_with_one_scene(keys)), "index.html");
        let bundles = built_in::player_bundles().iter();
        let used = bundles.filter(|(_, script)| page.contains(&script.text));
        let used: Vec<&str> = used.map(|(name, _)| &name["player/".len()..]).collect();
        assert_eq!(used.join(" "), expected, "{keys}");
    }
}

#[test]
fn a_range_alone_gets_the_part_for_lists() {
    let mut deck = deck_with_one_scene("");
    let protocol = "role process\n    n = 0\n    action go\n        when n = 0\n        \
                    for i in 1 to 3\n            n = n + i\n";
    deck.content
        .files
        .insert("protocols/it.protocol".into(), protocol.into());
    let page = page_html(&build_or_panic(&deck), "index.html");
    let mut bundles = built_in::player_bundles().iter();
    assert!(bundles.any(|(name, script)| name.ends_with("lists") && page.contains(&script.text)));
}

fn deck_with_one_scene(keys: &str) -> Inputs {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes =
        format!("[scene.one]\nslides = [0]\nprotocol = \"it\"\ncast = {{ process = 2 }}\n{keys}");
    let protocol =
        "role process\n    n = 0 \"n\"\n    action go\n        when n = 0\n        n = 1\n";
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    let files = &mut deck.content.files;
    files.insert("protocols/it.protocol".into(), protocol.into());
    deck
}

#[test]
fn a_custom_player_bundle_replaces_the_built_in_one() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = "[scene.one]\nslides = [0]\nprotocol = \"paxos\"\n\
                  cast = { client = 1, proposer = 1, acceptor = 3, learner = 1 }\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    deck.content.files.insert(
        "protocols/paxos.protocol".into(),
        paxos_without_searches().into_bytes(),
    );

    for player in ["own()", "other()"] {
        deck.templates
            .files
            .insert("bundles/player.js".into(), player.into());
        let page = page_html(&build_or_panic(&deck), "index.html");
        assert!(page.contains(&format!("{player}\n;")), "{player}");
    }
}

/// Slides 2 and 3 are interactive. So is the cover, but it has its own prompt to click.
#[test]
fn only_the_first_interactive_slide_has_the_hint() {
    let rows = "0\t\t\t0\t1\t1\t1\n1\tA\tB\t1\t1\t1\t1\n2\tA\tB\t1\t1\t1\t1\n3\tA\tB\t1\t1\t1\t1\n";
    let scenes = "[scene.one]\nslides = [0, 2, 3]\nprotocol = \"paxos\"\n\
                  cast = { client = 1, proposer = 1, acceptor = 3, learner = 1 }\n\
                  start = [\"isolate acceptor 2\"]\nfaults = [\"kill\", \"heal\"]\n\
                  dead = [\"acceptor 1\"]\n";
    let mut deck = make_inputs(format!("{HEADER}{rows}").as_bytes(), scenes);
    deck.content.files.insert(
        "protocols/paxos.protocol".into(),
        paxos_without_searches().into_bytes(),
    );
    let site = build_or_panic(&deck);
    let has = |text| {
        ["index.html", "1.html", "2.html", "3.html"]
            .map(|name| page_html(&site, name).contains(text))
    };
    assert_eq!(has("<p class=\"hint\""), [false, false, true, false]);
    // Two of three acceptors are up, but only one of them can answer. So the page claims neither.
    assert_eq!(has("<p class=\"judged\"></p>"), [true, false, true, true]);
}

/// On paper, each sentence of a story has a picture of the state at its end, with the messages that
/// travelled meanwhile.
#[test]
fn paper_has_a_picture_for_each_sentence() {
    let paper = page_html(&BANK, "print.html");
    let of_slide = |sheet: &&str| sheet.contains("aria-label=\"What happens on slide 23,");
    let sheets: Vec<&str> = paper.split("<section class=").filter(of_slide).collect();
    let figures: Vec<Vec<&str>> = sheets
        .iter()
        .map(|sheet| sheet.split("<figure>").skip(1).collect())
        .collect();
    // The sheets are filled evenly.
    assert_eq!(figures.iter().map(Vec::len).collect::<Vec<_>>(), [4, 4, 4]);
    let [elected, crashed] = [figures[0][2], figures[0][3]];
    assert!(
        elected.contains("vote for <strong data-fill=\"yellow\">add 10</strong>. They"),
        "{elected}"
    );
    assert!(
        elected.contains(">vote for") && elected.contains("acceptor trail"),
        "{elected}"
    );
    assert!(
        !crashed.contains(" trail") && crashed.contains("\"proposer figure dead "),
        "{crashed}"
    );
    // A story with a single sentence is on the same sheet as its slide.
    let slide = paper
        .split("<section class=")
        .find(|sheet| sheet.contains("\"Slide 1\""));
    let slide = slide.expect("it has a sheet");
    assert!(
        slide.contains("<figcaption>The server adds 10 to"),
        "{slide}"
    );
    assert!(!paper.contains("on slide 1,"), "and needs no other");
}

#[test]
fn the_same_inputs_give_the_same_bytes() {
    let mut elsewhere = bank_deck();
    elsewhere.content.name = "/somewhere/else".to_string();
    elsewhere.templates.name = "t".to_string();
    let mut found = Vec::new();
    let again = synod::site::build(
        &elsewhere,
        &mut |_| std::ops::ControlFlow::Continue(()),
        &mut found,
    )
    .expect("it builds");
    assert_eq!(BANK.files, again.files);
}

#[test]
fn the_deck_we_ship_has_no_mistakes_and_a_picture_on_every_slide() {
    let (site, messages) = try_build(&read_deck(&Path::new(ROOT).join("content")));
    assert_eq!(messages, "");
    let site = site.expect("it builds");
    assert_eq!(site.files.len(), 30);
    for (name, bytes) in site
        .files
        .iter()
        .filter(|(name, _)| !["deck.html", "present.html", "search.html"].contains(&name.as_str()))
    {
        let page = bytes.text();
        assert!(page.contains("<svg"), "{name} has no picture");
        // These are the ways in which a page could load something, and inline handlers and styles,
        // which its policy forbids.
        for bad in [
            " src=",
            "@import",
            "url(",
            "<link rel=\"stylesheet",
            " style=\"",
            " onclick=",
            "http://",
            "https://",
        ] {
            // References to elements of the page itself do not load anything.
            let page = page
                .replace("http://www.w3.org/2000/svg", "")
                .replace("url(\"data:", "")
                .replace("url(#", "");
            assert!(!page.contains(bad), "{name} has {bad}");
        }
    }
}

/// Texts are shown and never executed, so scripts must not use anything that parses text as markup.
#[test]
fn no_script_makes_markup_of_texts() {
    let html_sinks = [
        "innerHTML",
        "outerHTML",
        "insertAdjacentHTML",
        "document.write",
        "setHTMLUnsafe",
        "parseFromString",
        "createContextualFragment",
    ];
    let live = include_str!("../../web/bundles/live.js");
    let files = generator::page::templates::built_in::template_files();
    let scripts = files.iter().filter(|(path, _)| path.ends_with(".js"));
    let scripts = scripts.map(|(path, source)| (path.as_str(), source.text.as_str()));
    for (path, text) in scripts.chain([("live.js", live)]) {
        for sink in html_sinks {
            // `becomeSlide` writes a whole page that the build has made, as `srcdoc` shows one.
            let n_allowed = usize::from((path, sink) == ("bundles/present.js", "document.write"));
            assert_eq!(text.matches(sink).count(), n_allowed, "{sink} in {path}");
        }
    }
}

/// Browsers have special rules for the contents of scripts: `<!--` and `<script` in a text would
/// change where the script ends.
#[test]
fn embedded_json_escapes_every_opening_angle_bracket() {
    let text = "<!-- <script> </script> ]]> \u{2028}";
    let table = format!("{HEADER}0\t\\{text}\t`{text}`\t1\t0\t1\t0\n1\t\\{text}\t\t1\t1\t1\t1\n");
    let scenes = "[scene.play]\nslides = [1]\nprotocol = \"play\"\ncast = { client = 1 }\n";
    let protocol = format!(
        "role client outside\n    sent = no or yes  \"{text}\"\n    action ask by hand\n        when sent = no\n\
         \x20       sent = yes\n        say \"{text}\"\n"
    );
    let mut deck = make_inputs(table.as_bytes(), scenes);
    deck.content
        .files
        .insert("protocols/play.protocol".to_string(), protocol.into_bytes());
    deck.extras.single = true;
    let site = build_or_panic(&deck);
    for (name, id) in [
        ("1.html", "scene"),
        ("present.html", "deck"),
        ("deck.html", "deck"),
    ] {
        let page = page_html(&site, name);
        let (_, data) = page
            .split_once(&format!("id=\"{id}\">"))
            .expect("it has data");
        let (data, _) = data.split_once("</script>").expect("it ends");
        assert!(!data.contains('<'), "{name}");
        let data: serde_json::Value = serde_json::from_str(data).expect("it is JSON");
        assert!(
            data.to_string().contains("<!-- <script> </script> ]]>"),
            "{name}"
        );
    }
}

#[test]
fn a_template_without_a_content_security_policy_gets_a_warning() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t0\t1\n");
    let head = include_str!("../../templates/partials/head.html");
    let head_without_policy: String = head
        .lines()
        .filter(|line| !line.contains("Security"))
        .map(|line| format!("{line}\n"))
        .collect();
    let mut deck = make_inputs(table.as_bytes(), "");
    deck.templates.files.insert(
        "partials/head.html".to_string(),
        head_without_policy.into_bytes(),
    );
    let (site, messages) = try_build(&deck);
    assert!(site.is_some(), "{messages}");
    let warning = "pages made with this template have no content security policy";
    assert_eq!(messages.matches(warning).count(), 1, "{messages}");
    assert!(
        messages.contains("templates/partials/head.html:1:1"),
        "{messages}"
    );
    deck.templates
        .files
        .insert("partials/head.html".to_string(), head.into());
    let own = "<!doctype html><html lang=\"en\"><title>{{ title }}</title>\n";
    deck.templates
        .files
        .insert("overview.html".to_string(), own.into());
    let (_, messages) = try_build(&deck);
    assert_eq!(messages.matches(warning).count(), 1, "{messages}");
    assert!(
        messages.contains("templates/overview.html:1:1"),
        "{messages}"
    );
}

#[test]
fn a_link_may_ask_for_what_a_reader_could_click() {
    let scenes = support::reference_runs::large_scenes();
    let play = scenes["automatic"].play().expect("it plays");
    for (run, expected) in [
        ("0/0a0.400a1.2000k4.2600r4", true),
        ("0/0k0", false),
        ("0/0k99", false),
        ("0/0d2-0", false),
        ("0/0x0-2-0", false),
        ("0/700000a0", false),
    ] {
        let (_, clicks) = scene::play::link::decode_run(run).expect("it is a run");
        let allowed = clicks
            .iter()
            .all(|click| scene::play::link::is_click_allowed_for_reader(play, click));
        assert_eq!(allowed, expected, "{run}");
    }
}

/// Reads the frozen deck that is for tests that need any deck.
pub fn bank_deck() -> Inputs {
    read_deck(&bank_content())
}

/// Baking the bank deck takes seconds, so the tests that only read its pages share one build.
static BANK: LazyLock<Site> = LazyLock::new(|| build_or_panic(&bank_deck()));

/// Reads the deck in a folder, with its cached search results.
pub fn read_deck(folder: &Path) -> Inputs {
    let mut files = BTreeMap::new();
    read_files_recursively(folder, "", &mut files);
    let checks = files
        .remove(".checks")
        .expect("what was searched is kept beside the content");
    let checks = String::from_utf8(checks).expect("it is text");
    let content = Folder {
        name: "content".to_string(),
        files,
    };
    Inputs {
        content,
        templates: Folder::default(),
        checks,
        extras: BuildOptions::default(),
        searches: SearchMode::Run,
        series: None,
    }
}

/// Readers get the speaker's notes only from a deck that was built with them.
#[test]
fn notes_are_on_paper_only_if_they_are_asked_for() {
    let table = HEADER.replace('\n', "\tnotes:string\n");
    let table = format!("{table}0\tA\tB\t1\t0\t1\t0\tDo not tell them.\n");
    for notes in [false, true] {
        let mut deck = make_inputs(table.as_bytes(), "");
        deck.extras = BuildOptions {
            notes,
            single: true,
            ..BuildOptions::default()
        };
        let site = build_or_panic(&deck);
        for name in ["print.html", "deck.html"] {
            let page = page_html(&site, name);
            assert_eq!(page.contains("Do not tell them."), notes, "{name}");
            assert_eq!(page.contains("value=\"notes\""), notes, "{name}");
        }
        assert!(!page_html(&site, "index.html").contains("Do not tell them."));
    }
}
