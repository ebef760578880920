//! Checks that protocols get the same syntax highlighting on slides, in captions and in editors.
//!
//! Slides and `synod lsp` use [`protocol::highlight`]. Until the language server has
//! started, editors use a TextMate grammar, which is generated here from the same keyword lists.
//! `editors/vscode/test/colours.test.mjs` compares its result with `tests/golden/colours.json`.

use diagnostic::Source;
use editor::ide::language_page::LANGUAGE_PAGE;
use expect_test::expect_file;
use protocol::ast::STATEMENT_KEYWORDS;
use protocol::builtin::builtin_names;
use protocol::highlight::{KEYWORDS, TOP_LEVEL_KEYWORDS, UNCOLOURED_KEYWORDS, highlight_line};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

fn repository_root() -> PathBuf {
    PathBuf::from(env!("SYNOD_ROOT"))
}

fn assert_golden_json(path: &Path, value: &Value) {
    let text = serde_json::to_string_pretty(value).expect("it can be written");
    expect_file![path].assert_eq(&(text + "\n"));
}

#[test]
fn the_grammar_for_editors_is_made_from_the_words_of_the_language() {
    let one_of = |words: &[&[&str]]| {
        let mut words = words.concat();
        words.sort_unstable();
        words.dedup();
        format!("\\b(?:{})\\b", words.join("|"))
    };
    let functions: Vec<&str> = builtin_names().collect();
    let colour = |name: &str, pattern: &str| json!({ "name": name, "match": pattern });
    let texts = [
        colour("comment.line.number-sign.protocol", "#.*$"),
        colour("string.quoted.double.protocol", "\"[^\"]*\""),
        colour("entity.name.label.protocol", "@[a-z0-9-]+(?: +off\\b)?"),
    ];
    let words = [
        colour(
            "keyword.control.protocol",
            &one_of(&[&STATEMENT_KEYWORDS, &KEYWORDS]),
        ),
        // These are highlighted like plain names, as on slides.
        colour(
            "meta.word.protocol",
            &one_of(&[&UNCOLOURED_KEYWORDS, &functions]),
        ),
    ];
    let at_margin = colour("keyword.other.protocol", &one_of(&[&TOP_LEVEL_KEYWORDS]));
    let [texts, words] = [&texts[..], &words].map(|patterns| json!({ "patterns": patterns }));
    let [all_texts, all_words] = ["#texts", "#words"].map(|part| json!({ "include": part }));
    let grammar = json!({
        "scopeName": "source.protocol",
        "patterns": [
            { "begin": "^(?=[a-z])", "end": "$", "patterns": [all_texts, at_margin, all_words] },
            all_texts,
            all_words,
        ],
        "repository": { "texts": texts, "words": words },
    });
    assert_golden_json(
        &repository_root().join("editors/vscode/grammars/protocol.json"),
        &grammar,
    );
}

#[test]
fn the_highlighter_knows_every_keyword_of_the_grammar_and_the_parser() {
    let functions: Vec<&str> = builtin_names().collect();
    let known = [
        &STATEMENT_KEYWORDS[..],
        &KEYWORDS,
        &TOP_LEVEL_KEYWORDS,
        &UNCOLOURED_KEYWORDS,
        &functions,
    ]
    .concat();
    let (_, grammar) = LANGUAGE_PAGE
        .split_once("### Grammar")
        .expect("the reference has a grammar");
    // The grammar puts its terminals in quotes, so they are every second piece.
    let in_grammar = grammar.split('"').skip(1).step_by(2);
    let parser = [
        include_str!("../../crates/core/protocol/src/parse/mod.rs"),
        include_str!("../../crates/core/protocol/src/parse/claims.rs"),
        include_str!("../../crates/core/protocol/src/parse/rule.rs"),
        include_str!("../../crates/core/protocol/src/parse/expression.rs"),
    ];
    let in_parser = parser.iter().flat_map(|code| code.split("word(\"").skip(1));
    let in_parser = in_parser.filter_map(|code| code.split('"').next());
    let is_word = |word: &&str| word.chars().all(|letter| letter.is_ascii_lowercase());
    let words: Vec<&str> = in_grammar.chain(in_parser).filter(is_word).collect();
    assert!(words.len() > 100, "the words are written differently now");
    for word in words {
        assert!(
            known.contains(&word),
            "`{word}` is missing in crates/core/protocol/src/highlight.rs"
        );
    }
}

/// Records how slides highlight the examples of the language reference.
#[test]
fn examples_have_the_colours_of_slides() {
    let blocks = LANGUAGE_PAGE
        .split("```text")
        .skip(1)
        .filter_map(|rest| rest.split("```").next());
    let lines = blocks
        .flat_map(|block| block.lines().skip(1))
        .filter(|line| !line.contains('\t'));
    let rows: Vec<Value> = lines
        .map(|line| {
            let source = Source::new("", line);
            // The editor's test is JavaScript, which measures strings in UTF-16 code units.
            let utf16_offset = |offset: usize| line[..offset].encode_utf16().count();
            let parts = highlight_line(&source, 0..line.len(), |_| false).into_iter();
            let parts = parts.map(|(part, colour)| {
                json!([
                    utf16_offset(part.start),
                    utf16_offset(part.end),
                    format!("{colour:?}").to_lowercase()
                ])
            });
            json!({ "line": line, "colours": parts.collect::<Vec<Value>>() })
        })
        .collect();
    assert_golden_json(
        &repository_root().join("tests/golden/colours.json"),
        &rows.into(),
    );
}
