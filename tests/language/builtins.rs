//! Checks the table of built-in functions against the places that the compiler cannot see: the
//! player and the language reference. `highlighting.rs` does the same for the grammar for editors.

use diagnostic::Source;
use editor::ide::language_page::LANGUAGE_PAGE;
use protocol::builtin::{BUILTINS, Signature, builtin_names};
use protocol::program::Function;
use std::fs;
use std::path::Path;

/// Returns whether `text` calls the function `name`, and not one whose name only ends like it.
fn has_call(text: &str, name: &str) -> bool {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    text.match_indices(&format!("{name}("))
        .any(|(offset, _)| !text[..offset].ends_with(is_letter))
}

#[test]
fn the_player_evaluates_every_function() {
    let scripts = concat!(
        include_str!("../../web/player/simulation/evaluate.js"),
        include_str!("../../web/player/simulation/lists.js"),
    );

    for builtin in BUILTINS {
        let key = match builtin.signature {
            // It needs the world, so it is not an entry of the player's table.
            Signature::Unary(Function::Alive, ..) => "name !== \"Alive\"".to_string(),
            Signature::Unary(function, ..) | Signature::Select(function, _) => {
                format!("\n  {function:?}: ")
            }
            Signature::Binary(function, ..) => format!("\n  {function:?}: "),
            Signature::Count => "\n  Count: ".to_string(),
            Signature::Sum => "how === \"Sum\"".to_string(),
        };
        assert!(
            scripts.contains(&key),
            "add `{}` to `FUNCTIONS` in web/player/simulation/evaluate.js",
            key.trim()
        );
    }
}

/// `parity.rs` plays these protocols in Rust and in the player, and compares the runs.
#[test]
fn every_function_is_compared_between_rust_and_the_player() {
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/player");
    let mut protocols: String = fs::read_dir(folder)
        .expect("the folder exists")
        .map(|entry| entry.expect("it can be listed").path())
        .filter(|path| path.extension() == Some("protocol".as_ref()))
        .map(|path| fs::read_to_string(path).expect("it can be read"))
        .collect();
    protocols.push_str(include_str!(
        "../kept/bank/content/protocols/paxos.protocol"
    ));
    protocols.push_str(include_str!("../protocols/dijkstra.protocol"));

    for name in builtin_names() {
        assert!(
            has_call(&protocols, name),
            "call `{name}` in a protocol in tests/player"
        );
    }
}

#[test]
fn the_reference_describes_every_function() {
    let (_, reference) = LANGUAGE_PAGE
        .split_once("## Reference")
        .expect("it has this heading");

    for name in builtin_names() {
        assert!(
            has_call(reference, name),
            "describe `{name}(…)` in docs/language.md"
        );
        let compact = include_str!("../../docs/llms.txt");
        assert!(
            compact.contains(&format!("`{name}")),
            "docs/llms.txt lacks `{name}`"
        );
    }
}

/// Otherwise a new function could break a protocol that was written before it existed.
#[test]
fn a_role_takes_precedence_over_a_function_of_the_same_name() {
    for name in ["max", "alive", "majority"] {
        let text = format!(
            "role {name}\n    peer = none\n    action pick by hand\n        peer = {name}(1)\n"
        );
        let program = protocol::compile(&Source::new("test.protocol", text));
        assert!(program.is_ok(), "{name}: {program:?}");
    }
}
