//! Parses and draws written and random diagrams.

use crate::{parse, to_html};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

fn measure(text: &str, font_size: i32) -> i32 {
    text.chars().count() as i32 * font_size / 2
}

#[test]
fn statements_become_steps() {
    for (source, expected) in [
        ("A->>+B: Hi: you\nB-->>-A:", "A → B: Hi: you|B → A: "),
        (
            "actor A as Ada<br/>L.\nA-)A: think",
            "Ada L. → Ada L.: think",
        ),
        (
            "participant D@{ \"type\": \"queue\",\n\"alias\": \"Jobs, new\" }\nD--xD: a",
            "Jobs, new → ✕ Jobs, new: a",
        ),
        (
            "web-xml<<-->>Link: a; b\nLink /|- My App: c; A->B: d;",
            "web-xml ↔ Link: a; b|Link ← My App: c|A → B: d",
        ),
        (
            "autonumber 10 0.5\nA->B: #35;1 #lt;\nA->B: #no;\nautonumber off\nA->B: c",
            "(10) A → B: #1 <|(10.5) A → B: #no;|A → B: c",
        ),
        (
            "alt ok\nA->B: a\nelse\nloop x->y: z\nnote over B,A: b\nend\nend",
            "[alt ok: A → B: a|else : [loop x->y: z: A, B: b]]",
        ),
        (
            "%% a\nbox Aqua Us\nparticipant A\nend\ncreate actor B\nA->>()B: a\n\
             destroy B\nNote left of B: b",
            "A → B: a|B: b",
        ),
    ] {
        let source = format!("---\ntitle: T\n---\n%%{{init:\n{{}} }}%%\nsequenceDiagram\n{source}");
        assert_eq!(
            parse(&source).expect(&source).describe_steps().join("|"),
            expected
        );
    }
}

fn describe(source: &str) -> String {
    parse(source).expect(source).describe_steps().join("|")
}

#[test]
fn a_name_may_begin_with_a_keyword() {
    for word in "Details Link Links Properties Title Note Actor Create Option End".split(' ') {
        let source = format!("sequenceDiagram\n{word} Page->>B: a\nlink web-xml: Home @ a.html");
        assert_eq!(describe(&source), format!("{word} Page → B: a"));
    }
}

#[test]
fn a_semicolon_ends_a_label_only_before_a_statement_that_makes_sense() {
    for words in [
        "activate account",
        "actor signs",
        "and go",
        "break it",
        "end",
        "note it",
    ] {
        let source = format!("sequenceDiagram\nA->>B: pay; {words}");
        assert_eq!(describe(&source), format!("A → B: pay; {words}"));
    }
    for words in ["activate B", "create actor C", "%% a; A->>B: b"] {
        assert_eq!(
            describe(&format!("sequenceDiagram\nA->>B: pay; {words}")),
            "A → B: pay"
        );
    }
    assert_eq!(
        describe("sequenceDiagram; A->B: 0; par a; A->B: 1; and b; A->B: 2; end"),
        "A → B: 0|[par a: A → B: 1|and b: A → B: 2]"
    );
}

#[test]
fn comments_are_skipped_and_numbers_follow_the_settings() {
    for (start, number) in [
        (
            "sequenceDiagram %% a\nautonumber 10 10\nautonumber 5 # b",
            6,
        ),
        (
            "%%{init: {'sequence': {'showSequenceNumbers': true}}}%%\nsequenceDiagram",
            2,
        ),
        (
            "---\nconfig:\n  sequence:\n    showSequenceNumbers: true\n---\nsequenceDiagram",
            2,
        ),
    ] {
        let steps = describe(&format!("{start}\nopt\nA->B: a\nend # done\nA->B: b"));
        assert!(
            steps.ends_with(&format!("]|({number}) A → B: b")),
            "{steps}"
        );
    }
}

#[test]
fn markup_in_a_label_gets_a_warning() {
    let markup = ["$$a$$", "$x^2$", r"\(a\)", "<b>a</b>", r"a\nb"];
    let plain = ["$5/$6", "$A or $B", "List<b>", r"C:\new", "#92;n"];
    for label in markup.iter().chain(&plain) {
        let diagram = parse(&format!("sequenceDiagram\nA->B: {label}")).expect(label);
        assert_eq!(
            diagram.warnings.is_empty(),
            plain.contains(label),
            "{label}"
        );
    }
}

#[test]
fn eight_messages_with_a_block_and_a_note_fit_a_laptop() {
    /// The height in a window of 1366 by 650 pixels, with the smallest letters.
    const ROOM: i32 = 485;
    let four = "A->>B: a\n".repeat(4);
    let source = format!("sequenceDiagram\nactor A\nalt\n{four}else\n{four}Note over A: b\nend");
    let html = to_html(&parse(&source).expect(&source), None, measure);
    assert!((0..=ROOM).any(|height| html.contains(&format!("--h:{height}\""))));
}

#[test]
fn errors_have_their_lines() {
    for (source, expected) in [
        ("\nflowchart LR\nA --> B".to_string(), vec![1]),
        (
            "sequenceDiagram\nA => B: a\nA->>>B: b\nelse\nopt".to_string(),
            vec![1, 2, 3, 4],
        ),
        (format!("sequenceDiagram{}", "\nopt".repeat(20)), vec![9]),
        (
            format!("sequenceDiagram{}", "\nA->B: a".repeat(300)),
            vec![201],
        ),
    ] {
        let errors = parse(&source).expect_err(&source);
        assert_eq!(
            Vec::from_iter(errors.iter().map(|error| error.line)),
            expected
        );
    }
}

#[test]
fn random_input_is_refused_or_drawn_with_its_labels_as_text() {
    const STARTS: [&str; 16] = [
        "A->>B: ",
        "B--x+A: ",
        "É-)-É: ",
        "Note over A,C: ",
        "Note left of A: ",
        "Note right of É: ",
        "actor C as ",
        "title ",
        "alt ",
        "else ",
        "rect ",
        "box ",
        "end\n%%",
        "create actor ",
        "autonumber\n%%",
        "",
    ];
    const PIECES: [&str; 14] = [
        "<script>",
        "\" onload=\"",
        "#60;script",
        "<br>",
        ";",
        ":",
        " ",
        "漢字",
        "->",
        "@{",
        "#",
        "&",
        "(",
        "unbreakable_identifier",
    ];
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut n_drawn = 0;
    for _ in 0..2_000 {
        let mut source = "sequenceDiagram".to_string();
        for _ in 0..random.random_range(1..6) {
            source.extend(["\n", STARTS[random.random_range(0..STARTS.len())]]);
            for _ in 0..random.random_range(0..6) {
                source += PIECES[random.random_range(0..PIECES.len())];
            }
        }
        match parse(&source) {
            Ok(diagram) => {
                let html = to_html(&diagram, Some(0), measure);
                assert!(
                    !html.contains("<script") && !html.contains("onload=\""),
                    "{source}"
                );
                assert!(
                    !html.contains("width=\"-") && !html.contains("height=\"-"),
                    "{source}"
                );
                n_drawn += 1;
            }
            Err(errors) => assert!(
                errors
                    .iter()
                    .all(|error| error.line < source.lines().count())
            ),
        }
    }
    assert!(n_drawn > 300, "{n_drawn}");
}
