//! Formulas, images, tables and code in the texts of a deck, on every page that shows them.

use std::fs;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};
use synod::site::Inputs;

const LEDGER: &str = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 40 30'><rect width='9' height='9'/></svg>";

/// A deck with these captions and an image.
fn deck_with_image(captions: &[&str], scenes: &str) -> Inputs {
    let row = |(nth, caption)| format!("{nth}\tA\t{caption}\t1\t1\t1\t0\n");
    let rows: String = captions.iter().enumerate().map(row).collect();
    let mut deck = make_inputs(format!("{HEADER}{rows}").as_bytes(), scenes);
    deck.content
        .files
        .insert("ledger.svg".to_string(), LEDGER.into());
    deck
}

#[test]
fn an_image_is_the_picture_of_a_slide_without_a_scene() {
    let image = "See ![two copies](ledger.svg)";
    let scene = "[scene.a]\nslides = [1]\ncast = { client = 1 }\n";
    let mut deck = deck_with_image(&[image, image, "Only words."], scene);
    deck.extras.single = true;
    let site = build_or_panic(&deck);
    let picture = "<div class=\"stage images\"";
    for (name, pictures) in [
        ("index.html", 1),
        ("1.html", 0),
        ("2.html", 0),
        ("overview.html", 1),
        ("print.html", 1),
    ] {
        assert_eq!(
            page_html(&site, name).matches(picture).count(),
            pictures,
            "{name}"
        );
    }
    let beside = page_html(&site, "1.html");
    let (_, caption) = beside
        .split_once("role=\"status\"")
        .expect("there is a caption");
    assert!(
        caption.contains("alt=\"two copies\" width=\"40\" height=\"30\">"),
        "{caption}"
    );
    // Only pages that need more than words have a style for it.
    let has_style = |name: &str| page_html(&site, name).contains("menclose");
    assert!(has_style("index.html") && has_style("1.html") && !has_style("2.html"));
}

#[test]
fn a_document_with_all_slides_has_each_image_once() {
    let captions = [
        "![a](ledger.svg)",
        "![fill: b](ledger.svg)",
        "- ![c](ledger.svg)",
        "![d](once.svg)",
    ];
    let mut deck = deck_with_image(&captions, "");
    let files = &mut deck.content.files;
    files.insert("once.svg".into(), LEDGER.replace('9', "8").into());
    files.insert("logo.svg".into(), LEDGER.replace('9', "7").into());
    files.insert("deck.toml".into(), "title = 'A'\nlogo = 'logo.svg'".into());
    deck.extras.single = true;
    let site = build_or_panic(&deck);
    let count = |name| page_html(&site, name).matches("+xml;base64,").count();
    assert_eq!(
        ["deck.html", "print.html", "overview.html"].map(count),
        [3, 3, 2]
    );
}

#[test]
fn a_sentence_of_a_story_can_have_a_formula() {
    let told = |say: &str| {
        let scenes = format!(
            "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = {{ client = 1 }}\n\
             story = [{{ say = {say}, do = \"client 1\" }}]\n"
        );
        let mut deck = deck_with_image(&[""], &scenes);
        let protocol =
            "role client\n    n = 0\n    action ask by hand\n        when n = 0\n        n = 1\n";
        deck.content
            .files
            .insert("protocols/p.protocol".to_string(), protocol.into());
        let (site, messages) = try_build(&deck);
        site.map(|site| page_html(&site, "index.html"))
            .ok_or(messages)
    };
    for say in [
        "'It has $a \\to b$.'",
        "\"It has $a \\\\to b$.\"",
        "'''\nIt has\n$a \\to b$.'''",
    ] {
        let page = told(say).unwrap_or_else(|messages| panic!("{messages}"));
        assert!(page.contains("→</mo><mi>b</mi></math>."), "{say}");
    }
    // In double quotes, these are a tab, a form feed, and nothing at all.
    for say in [
        "\"It has $a \\to b$.\"",
        "\"It has $\\frac a b$.\"",
        "\"It has $\\le$.\"",
    ] {
        let messages = told(say).expect_err("it is a mistake");
        assert!(messages.contains("in single quotes"), "{messages}");
    }
}

#[test]
fn images_are_read_from_the_folder_of_the_deck_and_from_folders_inside_it() {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    fs::create_dir(content.join("pictures")).expect("it is new");
    fs::write(content.join("pictures/Two copies.SVG"), LEDGER).expect("it can be written");
    let table = format!("{HEADER}0\tA\t![a](<pictures/Two copies.SVG>)\t1\t0\t1\t0\n");
    fs::write(content.join("slides.tsv"), table).expect("it can be written");
    let output = run_synod(folder.path(), &["build"]);
    assert!(output.status.success(), "{:?}", stdout_and_stderr(&output));
}

#[test]
fn images_are_found_in_nested_folders_whatever_else_is_there() {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    let check = |path: &str| {
        let file = content.join(path);
        fs::create_dir_all(file.parent().expect("it has one")).expect("it can be made");
        fs::write(file, LEDGER).expect("it can be written");
        let table = format!("title\tsubtitle\nA\t![a]({path})\n");
        fs::write(content.join("slides.tsv"), table).expect("it can be written");
        stdout_and_stderr(&run_synod(folder.path(), &["check"])).1
    };
    assert_eq!(check("figures/week/a.svg"), "");

    let scan = fs::File::create(content.join("figures/week/scan.png")).expect("it is new");
    scan.set_len(20 << 20).expect("there is room");
    assert_eq!(check("1/2/3/4/5/6/7/8/a.svg"), "");

    let messages = check("1/2/3/4/5/6/7/8/9/a.svg");
    assert!(messages.contains("more than 8 folders deep"), "{messages}");
}

/// macOS writes the names of files with separate accents, and keyboards do not.
#[test]
fn names_of_files_from_a_mac_are_those_that_authors_type() {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    fs::write(content.join("gro\u{308}\u{df}e.svg"), LEDGER).expect("it can be written");
    for name in ["gr\u{f6}\u{df}e.svg", "gro\u{308}\u{df}e.svg"] {
        let table = format!("{HEADER}0\tA\t![a]({name})\t1\t0\t1\t0\n");
        fs::write(content.join("slides.tsv"), table).expect("it can be written");
        let output = run_synod(folder.path(), &["check"]);
        assert_eq!(
            stdout_and_stderr(&output),
            ("no errors\n".to_string(), String::new()),
            "{name}"
        );
    }
}

#[test]
fn a_photo_that_a_drawing_lacks_is_an_error() {
    let drawing = LEDGER.replace("</svg>", "<image href='photo.jpg'/></svg>");
    let mut deck = deck_with_image(&["![a](ledger.svg)"], "");
    deck.content
        .files
        .insert("ledger.svg".to_string(), drawing.into());
    let (site, messages) = try_build(&deck);
    assert!(
        site.is_none() && messages.contains("`ledger.svg` refers to `photo.jpg`"),
        "{messages}"
    );
}

/// The first page of a deck with this title and this text, and the messages of its build.
fn build_first_page(title: &str, text: &str) -> (String, String) {
    let text = text.replace('"', "\"\"");
    let table = format!("title\tsubtitle\n{title}\t\"{text}\"\n");
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (page_html(&site, "index.html"), messages)
}

#[test]
fn notes_in_a_block_are_in_no_output() {
    for notes in [
        "::: {.notes}<br>Classified<br>:::",
        "::: notes<br>Classified<br>:::",
        ":::: {#a .wide .notes} ::::<br>::: tip<br>Classified<br>:::<br>Classified<br>::::",
        ":::hidden<br>```<br>:::<br>Classified<br>```<br>![Classified](gone.png)<br>:::",
    ] {
        let text = format!("Before<br>{notes}<br>After");
        let table = format!("title\tsubtitle\tmore\tscene\nA\t{text}\t{text}\ta\n");
        let scenes = format!(
            "[scene.a]\nprotocol = \"p\"\ncast = {{ client = 1 }}\n\
             story = [{{ say = \"{text}\", do = \"client 1\" }}]\n"
        );
        let mut deck = make_inputs(table.as_bytes(), &scenes);
        deck.extras.single = true;
        let protocol = "role client\n    n = 0\n    action ask by hand\n        n = 1\n";
        let settings = "title = \"A\"\naddress = \"https://example.org/\"\n";
        let german = format!("text\ttranslation\n{text}\tVorher<br>{notes}<br>After\n");
        deck.content.files.extend([
            ("deck.toml".to_string(), settings.into()),
            ("protocols/p.protocol".to_string(), protocol.into()),
            ("translations/de.tsv".to_string(), german.into()),
        ]);

        let (site, messages) = try_build(&deck);
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        assert!(messages.contains("this block is not shown"), "{messages}");
        let files = site.all_files();
        assert!(files["de/index.html"].text().contains("<p>Vorher</p>"));
        assert!(files["index.html"].text().contains("<p>After</p>"));
        for (name, file) in files {
            assert!(!file.text().contains("Classified"), "{name}: {notes}");
        }
    }
}

#[test]
fn what_may_be_notes_or_a_comment_is_an_error() {
    for (title, text) in [
        ("A", "Why?<br>???<br>Classified"),
        ("A", "Why?<br>Speaker notes: Classified"),
        ("A", "- Why?<br>- **Speaker Notes:** Classified"),
        ("A", "Why?<br><br>*Presenter's note*:<br>Classified"),
        ("A", "Why? (Speaker notes: Classified)"),
        ("A", "Why?<br>Teacher notes (do not show): Classified"),
        ("A", "<p>Why?</p><p>speaker notes: Classified</p>"),
        ("A", "Why? \\note{Classified}"),
        ("A", "Why? \\note<2>[item]{Classified}"),
        ("A", "Why? [Classified]{.notes}"),
        ("A", "Why? ::: notes Classified :::"),
        ("A", "Why?<br>[//]: # (Classified)"),
        ("A", "Why?<br>% Classified"),
        ("A", "Why? %%Classified%%"),
        ("A", "Why? <!– Classified –>"),
        (
            "A",
            "::: {.content-visible when-profile=staff}<br>Classified<br>:::",
        ),
        ("A <aside>Classified</aside>", ""),
        ("A \\note{Classified}", ""),
        ("Classified {visibility=hidden}", ""),
    ] {
        let table = format!("title\tsubtitle\n{title}\t{text}\n");
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        assert!(site.is_none(), "{title} {text}");
        assert!(messages.contains("`notes` column"), "{text}: {messages}");
    }
}

#[test]
fn markup_of_other_programs_that_may_be_text_stays_with_a_warning() {
    for (title, text, expected) in [
        ("A", "::: {.fragment}<br>Shown<br>:::", "line is ignored"),
        ("A", "Why?<br><br>--<br><br>Shown", "a pause"),
        ("A", "Why? \\pause Shown", "a pause"),
        ("A", "> [!QUESTION]<br>> Shown", "a callout"),
        ("A", "| Shown |<br>| — |", "part of a table"),
    ] {
        let (page, messages) = build_first_page(title, text);
        assert!(page.contains("Shown"), "{title} {text}");
        assert!(messages.contains(expected), "{title} {text}: {messages}");
    }
}

#[test]
fn ordinary_text_is_not_taken_for_notes() {
    for text in [
        "**Note:** Shown",
        "- Why?<br>Note: Shown",
        "Shown<br>Speaker notes\\: for readers",
        "Shown in the speaker notes: nothing",
        "Shown<br>% of voters",
        "`Speaker notes: a` and `\\note{a}` are Shown",
        "```<br>???<br>Speaker notes: Shown<br>```",
        "Take note: Shown. Why???",
        "Shown<br>???",
        "Why?<br>\\???<br>Shown",
        "Shown if a == b and c==d or d==e",
        "`::: notes`, `\\pause` and $\\begin{matrix} a \\end{matrix}$ are Shown",
        "```<br>::: notes<br>Note: Shown<br>```",
        "~~~<br>::: notes<br>Shown<br>~~~",
        ":::: columns<br>::: column<br>Shown<br>:::<br>::::",
        "| a | b |<br>|---|---|<br>| Shown |<br>| 1 | `x` |",
    ] {
        let (page, messages) = build_first_page("Note: a title", text);
        assert!(page.contains("Shown"), "{text}");
        assert_eq!(messages, "", "{text}");
    }
}

#[test]
fn notes_in_html_are_errors_that_name_the_column_for_notes() {
    for text in ["<aside>a</aside>", "a <!-- b -->"] {
        let (site, messages) = try_build(&deck_with_image(&[text], ""));
        assert!(site.is_none(), "{text}");
        assert!(messages.contains("the `notes` column"), "{messages}");
    }
}

#[test]
fn punctuation_in_commands_stays_as_it_is_typed() {
    for (text, expected) in [
        ("Run synod --open.", "Run synod --open."),
        ("--open (-o/--out) \"--all\"", "--open (-o/--out) “--all”"),
        ("a --> b <-- c, i--;", "a --&gt; b &lt;-- c, i--;"),
        ("go test ./... waits...", "go test ./... waits…"),
        ("--by=\"Ada L\" is \"it\"", "--by=\"Ada L\" is “it”"),
        (
            "a -- b, 1--5, Chandy--Lamport",
            "a – b, 1–5, Chandy–Lamport",
        ),
        ("a---b, \"a\"--b, *a*--b", "a—b, “a”–b, <em>a</em>–b"),
    ] {
        let (page, _) = build_first_page("A", text);
        assert!(page.contains(&format!("<p>{expected}</p>")), "{text}");
    }
}

#[test]
fn points_on_one_line_stay_points_in_a_cell_with_several_lines() {
    let (page, _) = build_first_page("A", "Ask:<br>- one<br>- two\n- three");
    let points = "<li>one</li>\n<li>two</li>\n<li>three</li>";
    assert!(page.contains(points));
}

#[test]
fn more_of_the_cover_introduces_the_page_to_read() {
    let (site, messages) = try_build(&make_inputs(b"title\tsubtitle\tmore\n\t\tDetails\n", ""));
    assert!(!messages.contains("ignores"), "{messages}");
    assert!(page_html(&site.expect("it builds"), "read.html").contains("Details"));
}

#[test]
fn what_a_slide_cannot_show_is_a_warning() {
    let (_, messages) = try_build(&deck_with_image(&[".center[Hi]"], ""));
    assert!(messages.contains("treat this as a style"), "{messages}");
}

#[test]
fn a_drawing_with_crlf_gives_the_same_page() {
    let [unix, windows] = ["\n", "\r\n"].map(|ending| {
        let mut deck = deck_with_image(&["![a](ledger.svg)"], "");
        let files = &mut deck.content.files;
        files.insert("ledger.svg".into(), format!("{LEDGER}{ending}").into());
        page_html(&build_or_panic(&deck), "index.html")
    });
    assert!(unix == windows);
}

#[test]
fn no_number_of_warnings_drops_a_slide() {
    let pauses = "\\pause ".repeat(500);
    let site = build_or_panic(&deck_with_image(&[pauses.as_str(); 22], ""));
    assert!(site.files.contains_key("21.html"));
}

#[test]
fn a_link_to_a_scene_gets_no_warning_while_the_scenes_have_an_error() {
    let (_, messages) = try_build(&deck_with_image(
        &["See [it](pay)."],
        "[scene.pay]\nslides = [",
    ));
    assert!(
        messages.contains("error") && !messages.contains("warning"),
        "{messages}"
    );
}
