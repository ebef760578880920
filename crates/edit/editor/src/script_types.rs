//! Generates `web/shared/api.d.ts`, the scripts' view of our requests, responses and scenes, from
//! the Rust types. The scripts also get the table of diagrams and the narrator's constants this
//! way.

#![expect(
    clippy::disallowed_methods,
    reason = "this test updates generated files"
)]

use bake::narrator;
use generator::page::player::wire;
use scene::diagram::KINDS;
use serde_json::json;
use std::any::TypeId;
use std::collections::BTreeMap;
use std::{env, fs};
use ts_rs::{Config, TS, TypeVisitor};

const HEADER: &str = "\
// Generated from the Rust types. After changing one, run:
//     UPDATE_EXPECT=1 cargo test --lib script_types
";

/// A compiled protocol is a stored format, and is declared by hand as far as the player uses it.
const PROGRAM_TYPES: &str =
    "import type { Constant, Expr, Never, Part, Program } from \"../player/types.js\";\n";

/// The part of the editor in which a column, a scene key or another text appears.
#[derive(TS)]
#[ts(rename_all = "lowercase")]
pub enum Group {
    Slide,
    Story,
    Picture,
    Protocol,
    Deck,
}

/// The original is in a package that has no `TS`. This stops compiling if the two differ.
impl From<deck::Group> for Group {
    fn from(group: deck::Group) -> Group {
        match group {
            deck::Group::Slide => Group::Slide,
            deck::Group::Story => Group::Story,
            deck::Group::Picture => Group::Picture,
            deck::Group::Protocol => Group::Protocol,
            deck::Group::Deck => Group::Deck,
        }
    }
}

/// Returns the declarations of all messages, and of the types that they contain.
fn generate() -> String {
    let mut declarations = Declarations::default();
    declarations.visit::<crate::api::Envelope>();
    declarations.visit::<crate::api::Request>();
    declarations.visit::<crate::api::Response>();
    declarations.visit::<crate::studio::api::StudioRequest>();
    declarations.visit::<crate::studio::api::StudioResponse>();
    declarations.visit::<crate::studio::api::StudioEvent>();
    declarations.visit::<crate::starter::LessonChoice>();
    declarations.visit::<crate::starter::LessonList>();
    declarations.visit::<wire::scene::WireScene>();
    declarations.visit::<wire::exercise::WireExercise>();
    declarations.visit::<bake::film::Film>();

    let texts = declarations.by_name.into_values().map(|(_, text)| text);
    let text = format!(
        "{HEADER}\n{PROGRAM_TYPES}\n{}",
        texts.collect::<Vec<_>>().join("\n")
    );
    // ts-rs leaves a space in front of each doc comment.
    text.replace(" \n", "\n")
}

/// The TypeScript declarations of the types that have been visited.
#[derive(Default)]
struct Declarations {
    by_name: BTreeMap<String, (TypeId, String)>,
}

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        // Built-in types such as `String` have no path, and need no declaration.
        if T::output_path().is_none() {
            return;
        }
        // JSON has no `bigint`.
        let config = Config::new().with_large_int("number");
        let name = T::ident(&config);
        if let Some((id, _)) = self.by_name.get(&name) {
            let is_same = *id == TypeId::of::<T>();
            assert!(is_same, "two types are called {name}; use `ts(rename)`");
            return;
        }

        let docs = T::docs().unwrap_or_default();
        let text = format!("{docs}export {}\n", T::decl(&config));
        self.by_name.insert(name, (TypeId::of::<T>(), text));
        T::visit_dependencies(self);
    }
}

#[test]
fn the_types_of_the_scripts_are_up_to_date() {
    assert_up_to_date("shared/api.d.ts", &generate());
}

#[test]
fn the_kinds_of_diagrams_in_the_scripts_are_up_to_date() {
    let rows = (KINDS.iter()).map(|(name, title)| format!("  [{name:?}, {title:?}],\n"));
    let rows = rows.collect::<Vec<_>>().concat();
    let summary = "/** The kinds of diagrams, each with its name and its title. */";
    let kind = "/** @type {[string, string][]} */";
    let generated =
        format!("{summary}\n{HEADER}\n{kind}\nexport const DIAGRAM_KINDS = [\n{rows}];\n");
    assert_up_to_date("shared/diagram_kinds.js", &generated);
}

#[test]
fn the_constants_of_the_narrator_in_the_scripts_are_up_to_date() {
    let constants = [
        ("WORD_MS", json!(narrator::WORD_MS)),
        ("SENTENCE_MS_MIN", json!(narrator::SENTENCE_MS_MIN)),
        ("WORDS_MAX", json!(narrator::WORDS_MAX)),
        ("SUMMED_UP_MIN", json!(narrator::SUMMED_UP_MIN)),
        ("SUMMED_UP_MS_MIN", json!(narrator::SUMMED_UP_MS_MIN)),
        ("SIGNS", json!(narrator::SIGNS)),
    ];
    let lines = constants.map(|(name, value)| format!("export const {name} = {value};\n"));
    let summary =
        "/** The constants of both narrators. crates/core/bake/src/narrator.rs explains them. */";
    let generated = format!("{summary}\n{HEADER}\n{}", lines.concat());
    assert_up_to_date("player/source/narrator_constants.js", &generated);
}

fn assert_up_to_date(file: &str, generated: &str) {
    let path = format!("{}/../../../web/{file}", env!("CARGO_MANIFEST_DIR"));
    if env::var_os("UPDATE_EXPECT").is_some() {
        fs::write(&path, generated).expect("the file is writable");
    }
    let committed = fs::read_to_string(&path).expect("the file exists");
    assert!(committed == generated, "{path} is stale:\n{HEADER}");
}
