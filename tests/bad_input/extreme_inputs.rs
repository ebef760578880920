//! Builds decks from huge, oddly formatted or random input. No build may panic, hang or flood the
//! terminal.

use crate::tables::slides;
use diagnostic::{Diagnostics, Source};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};
use support::suite::{quick_or_full, sample};
use table::tsv::{CELL_BYTES_MAX, ROWS_MAX};

#[test]
fn a_role_with_hundreds_of_rules_is_a_mistake() {
    let rule = |nth| format!("    on m{nth}() from s\n        x = {nth}\n");
    let text = format!(
        "role a\n    x = 0\n{}",
        (0..300).map(rule).collect::<String>()
    );
    let source = Source::from_bytes("p", text.as_bytes(), &mut Diagnostics::new());
    let mistakes = protocol::compile(&source).expect_err("there are too many");
    assert!(
        mistakes
            .iter()
            .any(|mistake| mistake.message == "more than 64 rules")
    );
}

/// Returns the errors of a deck whose protocol `p` has the role `a` and the limit `n`.
fn errors_of_scenes(scenes: &str) -> String {
    let mut inputs = make_inputs(b"title\tscene\nA\ts\n", scenes);
    let protocol = b"limit n = 1\nrole a\n    x = 0\n".to_vec();
    let files = &mut inputs.content.files;
    files.insert("protocols/p.protocol".into(), protocol);
    let (site, messages) = try_build(&inputs);
    assert!(site.is_none());
    messages
}

#[test]
fn a_protocol_with_an_empty_cast_is_an_error() {
    let errors = errors_of_scenes("[scene.s]\nprotocol = 'p'\ncast = {}");
    assert!(errors.contains("a cast must have 1 to"), "{errors}");
}

#[test]
fn an_inherited_cast_without_a_role_of_the_protocol_is_an_error() {
    let scenes = "[scene.o]\ncast = { b = 1 }\n[scene.s]\nprotocol = 'p'\nafter = 'o'";
    let errors = errors_of_scenes(scenes);
    assert!(errors.contains("only for static pictures"), "{errors}");
}

#[test]
fn a_limit_does_not_resize_an_inherited_role_of_the_same_name() {
    let errors = errors_of_scenes(
        "[scene.o]\ncast = { a = 1, n = 1 }\n\
         [scene.s]\nprotocol = 'p'\nafter = 'o'\nnumbers = { n = [256] }",
    );
    assert!(errors.contains("only for static pictures"), "{errors}");
}

#[test]
fn a_cell_of_a_megabyte_is_one_short_message() {
    let table = format!("{HEADER}0\tA\t{}\t1\t0\t1\t0\n", "word ".repeat(210_000));
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    assert!(site.is_none());
    assert!(
        messages.contains(&format!("the maximum is {CELL_BYTES_MAX}")),
        "{messages}"
    );
    assert!(messages.len() < 1_000, "{}", messages.len());
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "reads megabytes: tests/run")]
fn a_file_beyond_a_limit_is_refused_with_that_limit() {
    let svg = |body: &str| format!("<svg xmlns=\"http://www.w3.org/2000/svg\">{body}</svg>");
    let links: String = (0..=1_000)
        .map(|it| format!("<image href='{it}.png'/>"))
        .collect();
    let row = format!("A\t{}\n", "a".repeat(60_000));
    let cases = [
        (
            "slides.tsv",
            format!("title\tsubtitle\nA{}", "\tb".repeat(20_000)),
            "16384 cells",
        ),
        (
            "slides.tsv",
            format!("title\tsubtitle\n{}", row.repeat(300)),
            "16 MB",
        ),
        ("scenes.toml", "#".repeat(17 << 20), "16 MB"),
        (
            "scenes.toml",
            format!("a = [{}]", "1,".repeat(800_000)),
            "1500000 keys",
        ),
        (
            "deck.toml",
            format!("title = '{}'", "a".repeat(10_001)),
            "10000 bytes",
        ),
        ("a.svg", svg(&links), "links to more than 1000"),
        (
            "a.svg",
            svg(&format!("<text>{}</text>", " ".repeat(14 << 20))),
            "512 MB of images",
        ),
    ];
    for (name, text, limit) in sample(2, cases) {
        let table = format!("title\tsubtitle\n{}", "A\t![a](a.svg)\n".repeat(40));
        let mut deck = make_inputs(table.as_bytes(), "");
        deck.content.files.insert("a.svg".into(), svg("").into());
        deck.content.files.insert(name.into(), text.into());
        let (site, messages) = try_build(&deck);
        assert!(
            site.is_none() && messages.contains(limit),
            "{limit}: {messages}"
        );
    }
}

/// Markdown that could take quadratic time to parse.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn no_caption_takes_long() {
    let pieces = [
        "- ",
        "> ",
        "1. ",
        "*a ",
        "**",
        "_a",
        "[",
        "[a](",
        "![",
        "`",
        "``a",
        "<",
        "<a",
        "&",
        "&amp;",
        "\\",
        "<span class='client'>",
        "</span>",
        "<!--",
        "\"",
        "~",
        "|",
        "a](1.html) ",
        "<?",
        "]: ",
        "[a]: b ",
        "* ",
        "    ",
        "<a@b.c>",
        "http://",
        "*_",
        "<span class='client'>a</span>",
        "$",
        "$$",
        "$a$ ",
        "$5/",
        "{$",
        "は**「x」",
        "|a<br>|-<br>",
        "```<br>",
        "![a](b.png)",
        "![a](b c) ",
        "a \"b\" ",
    ];
    for piece in sample(8, pieces) {
        // Just below the maximum size of a cell.
        let caption = piece.repeat(65_000 / piece.len()) + "a";
        let began = std::time::Instant::now();
        try_build(&make_inputs(
            format!("{HEADER}0\tA\t{caption}\t1\t0\t1\t0\n").as_bytes(),
            "",
        ));
        assert!(
            began.elapsed().as_secs() < 60,
            "{piece}: {:?}",
            began.elapsed()
        );
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "reads megabytes: tests/run")]
fn a_file_that_is_no_text_at_all_is_a_few_messages() {
    let size = quick_or_full(1_000_000, 20_000_000);
    for bytes in [vec![0xFF; size], vec![0; size], b"x\n".repeat(size / 4)] {
        let mut found = diagnostic::Diagnostics::new();
        slides::parse_slide_table(&bytes, &mut found);
        let mut table = HEADER.as_bytes().to_vec();
        table.extend(&bytes);
        slides::parse_slide_table(&table, &mut found);
        assert!(found.len() < 11_000, "{}", found.len());
        assert!(
            found.iter().all(|one| one.message.len() < 1_000),
            "nobody reads that"
        );
    }
}

#[test]
fn advice_is_given_about_titles_of_any_length() {
    let table = format!("{HEADER}0\t{}\tB\t1\t0\t1\t0\n", "word ".repeat(10_000));
    let scenes = "[scene.a]\nslides = [0]\ncast = { client = 3, proposer = 1, acceptor = 5 }\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    deck.extras.advice = true;
    let (site, messages) = try_build(&deck);
    assert!(
        site.is_some() && messages.contains("this headline takes about"),
        "{messages}"
    );
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_cast_too_large_for_any_screen_is_still_drawn() {
    let names = ["a", "b", "c", "d", "e", "f", "g", "h"];
    let says = "word ".repeat(6);
    let of_each = |value: &str| names.map(|name| format!("{name} = {value}")).join(", ");
    for channels in ["\"a h\"", "\"a a\", \"b b\", \"a c\", \"b h\""] {
        let scenes = format!(
            "[scene.a]\nslides = [0]\ncast = {{ {} }}\nsays = {{ {} }}\nchannels = [{channels}]\n",
            of_each("9"),
            of_each(&format!("{says:?}"))
        );
        let site = build_or_panic(&make_inputs(
            format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n").as_bytes(),
            &scenes,
        ));
        assert_eq!(
            page_html(&site, "index.html")
                .matches("data-role=\"h\"")
                .count(),
            9
        );
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "reads megabytes: tests/run")]
fn too_many_rows_are_one_short_message() {
    let mut table = HEADER.to_string();
    for state in 0..quick_or_full(2 * ROWS_MAX, 1_000_000) {
        table.push_str(&format!("{state}\tA\tB\t1\t1\t1\t0\n"));
    }
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    assert!(site.is_none());
    assert!(
        messages.contains(&format!("slides.tsv:{}:1", ROWS_MAX + 2)),
        "{messages}"
    );
    assert!(messages.contains("1 error\n"), "{messages}");
}

#[test]
fn all_errors_are_counted_but_only_the_first_100_are_printed() {
    let mut table = HEADER.to_string();
    for state in 0..5_000 {
        table.push_str(&format!("{state}\tA\tB\t1\t1\t1\tmaybe\n"));
    }
    let (_, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    assert!(
        messages.contains("… and 4900 more\n5000 errors\n"),
        "{}",
        messages.len()
    );
}

#[test]
fn a_table_means_the_same_however_it_is_written() {
    let plain = format!("{HEADER}0\t\t\t0\t0\t1\t0\n1\tA\tB *c*\t1\t1\t1\t1\n");
    let expected = build_or_panic(&make_inputs(plain.as_bytes(), ""));
    let shuffled = "title:string\tstate:int\tresetenabled:int\tnextenabled:int\tprevenabled:int\topacity:float\tsubtitle:string\n\
                    A\t1\t1\t1\t1\t1\tB *c*\n\t0\t0\t1\t0\t0\t\n";
    for table in [
        plain.replace('\n', "\r\n"),
        plain.replace('\n', "\r"),
        plain.replacen("state:int\ttitle", "State:int\t Title", 1),
        plain.replace('\n', "\t\n\t\t\n"),
        format!("\u{feff}{plain}"),
        plain.trim_end().to_string(),
        plain.replace('\n', "\n\n"),
        plain.replace('\n', "\r\n\r\n"),
        shuffled.to_string(),
    ] {
        assert_eq!(
            build_or_panic(&make_inputs(table.as_bytes(), "")).files,
            expected.files,
            "{table:?}"
        );
    }
}

#[test]
fn notes_never_reach_a_page() {
    let table = format!(
        "{}0\tA\tB\t1\t0\t1\t0\tremember the milk\n",
        HEADER.replace('\n', "\tnotes:string\n")
    );
    for (name, page) in build_or_panic(&make_inputs(table.as_bytes(), "")).files {
        assert!(!page.text().contains("milk"), "{name}");
    }
}

proptest! {
    // A fixed seed makes a bug fail in the commit that introduces it, not in a random later one.
    #![proptest_config(ProptestConfig { cases: quick_or_full(32, 256), rng_seed: RngSeed::Fixed(quick_or_full(1, 2)), ..ProptestConfig::default() })]

    #[test]
    fn no_table_makes_the_build_panic(cells in prop::collection::vec("[\\PC\t\n\r<>*`\\[\\]()&']{0,40}", 0..12)) {
        let table = format!("{HEADER}{}", cells.join("\t"));
        try_build(&make_inputs(table.as_bytes(), ""));
    }

    #[test]
    fn no_bytes_make_the_build_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        try_build(&make_inputs(&bytes, &String::from_utf8_lossy(&bytes)));
    }

    #[test]
    fn whatever_a_caption_says_no_script_comes_through(caption in "[<>/a-z='\"\\[\\]()!&#;: $|{}^_\\\\]{0,60}") {
        let table = format!("{HEADER}0\tA\t{caption}\t1\t0\t1\t0\n");
        if let (Some(site), _) = try_build(&make_inputs(table.as_bytes(), "")) {
            let page = page_html(&site, "index.html");
            let (_, caption) = page.split_once("<div class=\"caption\"").expect("it has one");
            let (_, caption) = caption.split_once('>').expect("it begins");
            let (caption, _) = caption.split_once("</div>").expect("it ends");
            // The MathML of formulas has `style` attributes, which come from Synod and not from the
            // author.
            let outside = |part: &str| part.split_once("</math>").map_or(part, |(_, after)| after).to_string();
            let caption: String = caption.split("<math").map(outside).collect();
            let tags: String = caption.split('<').skip(1).filter_map(|tag| tag.split_once('>')).map(|(tag, _)| format!("<{tag}>")).collect();
            for bad in ["<script", "<style", "<img", "javascript:", " style=", " on"] {
                prop_assert!(!tags.contains(bad), "{caption}");
            }
        }
    }

    #[test]
    fn no_scene_makes_the_build_panic(clients in 0u8..12, proposers in 0u8..12, words in "\\PC{0,40}") {
        let scenes = format!(
            "[scene.a]\nslides = [0]\ncast = {{ client = {clients}, voter = {proposers} }}\nsays = {{ client = {words:?} }}\n\
             cluster = {{ title = {words:?}, roles = [\"voter\"] }}\n"
        );
        try_build(&make_inputs(format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n").as_bytes(), &scenes));
    }
}
