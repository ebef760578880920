//! Gives a slide a scene, or takes it away: a new protocol, one of the deck, or a lesson's scene.

use crate::edit::scenes::{
    append_scene_copy, find_scene_name, find_unused_name, import_scene, keep_role_looks,
    release_scene,
};
use crate::edit::slide_table::change_slides;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::starter::Lesson;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use diagnostic::Source;
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::protocol_path;
use patch::toml_value::KeyValue;
use protocol::program::Program;
use scene::algorithm::list_rules;
use scene::schema::SceneKey;
use serde::Deserialize;
use table::change::Change;

/// A small protocol from which authors begin their own.
struct StarterProtocol {
    name: &'static str,
    /// The entries of its scene's `cast`, in TOML.
    cast: &'static str,
    text: &'static str,
}

const STARTERS: [StarterProtocol; 4] = [
    StarterProtocol {
        name: "ask",
        cast: "client = 2, server = 1",
        text: include_str!("../starter/animations/ask.protocol"),
    },
    StarterProtocol {
        name: "copies",
        cast: "leader = 1, follower = 3",
        text: include_str!("../starter/animations/copies.protocol"),
    },
    StarterProtocol {
        name: "peers",
        cast: "peer = 4",
        text: include_str!("../starter/animations/peers.protocol"),
    },
    StarterProtocol {
        name: "ring",
        cast: "node = 5",
        text: include_str!("../starter/animations/ring.protocol"),
    },
];
/// The number of words that the name of a new protocol keeps from what the author has typed.
const NAME_WORDS_MAX: usize = 3;
/// The names that the page of a new scene must not have.
const RESERVED_NAMES: [&str; 5] = ["index", "overview", "present", "print", "deck"];
/// The number of actors of a protocol's only role, which need peers to talk to.
const N_PEERS: u8 = 3;
/// With these settings, one click sets off everything that follows from it.
const PLAYING_KEYS: &str = "drive = \"auto\"\n";
/// A story without a protocol, with one step of each common kind.
const STORY_KEYS: &str = r#"cast = { shop = 1, bank = 1 }
story = [
  { say = "The shop asks, and the bank pays.", do = ["shop > bank: pay $5", "bank: paid = $5"] },
  { say = "The answer is lost.", do = "drop bank > shop: done" },
  { say = "The bank crashes.", do = "kill bank" },
]
"#;

/// Where the scene of a slide comes from.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "from", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum Animation {
    /// A copy of a small protocol, under a name that the author has chosen.
    Starter { starter: String, name: String },
    /// A protocol of the deck.
    Protocol { name: String },
    /// A scene of the deck. Only this can take the place of another.
    Scene { name: String },
    /// The rules of a protocol of the deck, as a figure.
    Algorithm { name: String },
    /// The scene on a slide of a lesson, with its story.
    Lesson { lesson: String, row: usize },
    /// A picture without a protocol.
    Still,
    /// A story without a protocol.
    Story,
    /// Removes the scene, and the question about it.
    Nowhere,
}

/// An [`Animation`] together with its slide.
pub struct AnimationEdit {
    /// The position of the slide in the outline.
    pub index: usize,
    /// Where its scene comes from.
    pub animation: Animation,
    /// The lessons to copy from.
    pub lessons: Vec<Lesson>,
}

impl Edit for AnimationEdit {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let AnimationEdit {
            index,
            animation,
            lessons,
        } = self;
        let (table, row) = deck.row_at(*index)?;
        let old_scene = find_scene_name(deck, row);
        let mut rows = vec![row];
        let mut cells = Vec::new();
        let scene = match animation {
            Animation::Nowhere => {
                release_scene(transaction, deck, row)?;
                cells.push((SlideColumn::Question, String::new()));
                String::new()
            }
            Animation::Scene { name } => {
                if let Some(old) = old_scene {
                    // The old scene can be chosen again, and both halves of a split slide change.
                    transaction.set_scene_key(old, SceneKey::Optional, &KeyValue::Truth(true))?;
                    rows = table.rows.iter().collect();
                    rows.retain(|row| find_scene_name(deck, row) == old_scene);
                }
                name.clone()
            }
            _ if old_scene.is_some() => {
                return Err(EditError::from_message("this slide already has a picture"));
            }
            Animation::Starter { starter, name } => add_starter(transaction, starter, name)?,
            Animation::Protocol { name } => add_scene_for_protocol(transaction, deck, name)?,
            Animation::Algorithm { name } => add_algorithm(transaction, name)?,
            Animation::Still => append_scene(
                transaction,
                "picture",
                "cast = { client = 1, server = 2 }\n",
            )?,
            Animation::Story => append_scene(transaction, "story", STORY_KEYS)?,
            Animation::Lesson { lesson, row } => {
                let lesson = lessons.iter().find(|known| known.name == lesson);
                let (scene, question) = import_from_lesson(transaction, lesson, *row)?;
                cells.extend(question.map(|text| (SlideColumn::Question, text)));
                scene
            }
        };
        cells.push((SlideColumn::Scene, scene));

        for (column, text) in cells {
            for row in &rows {
                if row.non_empty_cell(column).unwrap_or_default() != text {
                    let change = Change::SetCell {
                        row: row.row,
                        column: column.name().to_string(),
                        text: text.clone(),
                    };
                    change_slides(transaction, &table.file, &change)?;
                }
            }
        }
        keep_role_looks(transaction, deck)?;
        Ok(EditOutcome::new(SCENES_FILE))
    }
}

fn append_scene(
    transaction: &mut Transaction<'_>,
    name: &str,
    keys: &str,
) -> Result<String, EditError> {
    let source = Source::new(SCENES_FILE, format!("[scene.\"{name}\"]\n{keys}"));
    append_scene_copy(transaction, &source, name, &[])
}

fn add_starter(
    transaction: &mut Transaction<'_>,
    starter: &str,
    name: &str,
) -> Result<String, EditError> {
    let Some(starter) = STARTERS.iter().find(|known| known.name == starter) else {
        return Err(EditError::from_message("no such protocol"));
    };

    let name = to_file_name(name).unwrap_or_else(|| starter.name.to_string());
    let files = &transaction.inputs().content.files;
    let name = find_unused_name(&name, |name| files.contains_key(&protocol_path(name)));
    transaction.add_file_if_missing(&protocol_path(&name), starter.text.as_bytes().to_vec());

    let cast = starter.cast;
    let keys = format!("protocol = \"{name}\"\ncast = {{ {cast} }}\n{PLAYING_KEYS}");
    append_scene(transaction, &name, &keys)
}

/// Turns what an author has typed into a name for a file and a page, if it gives a usable one.
fn to_file_name(typed: &str) -> Option<String> {
    let words: Vec<&str> = typed
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .take(NAME_WORDS_MAX)
        .collect();
    let name = words.join("-").to_lowercase();
    let is_usable = name.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && !RESERVED_NAMES.contains(&name.as_str());
    is_usable.then_some(name)
}

/// The new scene has the cast of the last one that plays the protocol.
fn add_scene_for_protocol(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    name: &str,
) -> Result<String, EditError> {
    let mut scenes = deck.content.scenes.iter().rev();
    let model = scenes.find(|scene| scene.play().is_some_and(|play| play.protocol() == name));
    let cast = match model {
        Some(scene) => scene.picture.cast().role_sizes().to_vec(),
        None => {
            let program = compile_protocol(transaction, name)?;
            let count = default_count(program.roles.len());
            program
                .roles
                .iter()
                .map(|role| (role.name.clone(), count))
                .collect()
        }
    };

    let keys = format!("protocol = \"\"\ncast = {{}}\n{PLAYING_KEYS}");
    let scene = append_scene(transaction, name, &keys)?;
    transaction.set_scene_key(
        &scene,
        SceneKey::Protocol,
        &KeyValue::Text(name.to_string()),
    )?;
    let entries = cast
        .into_iter()
        .map(|(role, count)| (role, KeyValue::Number(count.into())))
        .collect();
    transaction.set_scene_key(&scene, SceneKey::Cast, &KeyValue::Table { entries })?;
    Ok(scene)
}

/// Lists every rule, so that the author can untick some.
fn add_algorithm(transaction: &mut Transaction<'_>, name: &str) -> Result<String, EditError> {
    let rules = list_rules(&compile_protocol(transaction, name)?);
    let mut rules: Vec<String> = rules.into_iter().map(|(name, ..)| name).collect();
    rules.dedup();
    let scene = append_scene(transaction, "algorithm", "protocol = \"\"\n")?;
    transaction.set_scene_key(
        &scene,
        SceneKey::Protocol,
        &KeyValue::Text(name.to_string()),
    )?;
    transaction.set_scene_key(&scene, SceneKey::Rules, &KeyValue::List(rules))?;
    Ok(scene)
}

fn compile_protocol(transaction: &Transaction<'_>, name: &str) -> Result<Program, EditError> {
    let program = protocol::compile(&transaction.read_text(&protocol_path(name))?);
    program.map_err(|_| EditError::from_message("fix the errors in this protocol first"))
}

/// Returns the number of actors of a new role.
pub(super) fn default_count(n_roles: usize) -> u8 {
    if n_roles == 1 { N_PEERS } else { 1 }
}

/// Returns the name of the copied scene, and the question that its answers belong to.
fn import_from_lesson(
    transaction: &mut Transaction<'_>,
    lesson: Option<&Lesson>,
    row: usize,
) -> Result<(String, Option<String>), EditError> {
    let missing = || EditError::from_message("this slide of the lesson has no picture");
    let mut inputs: Inputs = lesson.ok_or_else(missing)?.to_inputs();
    let deck = ParsedDeck::parse(&mut inputs, None);
    let mut rows = deck.table.iter().flat_map(|table| &table.rows);
    let row = rows
        .find(|candidate| candidate.row == row)
        .ok_or_else(missing)?;
    let scene = find_scene_name(&deck, row).ok_or_else(missing)?;
    let question = row.non_empty_cell(SlideColumn::Question).map(String::from);
    Ok((import_scene(transaction, &inputs, scene)?, question))
}
