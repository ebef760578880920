//! Turns values that an author has pointed at into claims of a protocol.

use crate::diagnostic::{Diagnostics, Place, Source};
use crate::protocol;
use crate::protocol::program::{Claim, Program, RegisterId};
use crate::protocol::show;
use crate::protocol::value::ActorId;
use crate::scene::Scene;
use crate::scene::play::Play;
use crate::scene::record;
use crate::simulation::world::World;
use crate::site::Inputs;
use crate::table::strings::{KeyValue, strings};
use crate::words::capitalized;
use crate::workspace::edit::fields::file_in;
use crate::workspace::edit::model_check::proven;
use crate::workspace::edit::slides::{append_scene, insert_slide};
use crate::workspace::edit::story::{content, nothing, on_page};
use crate::workspace::edit::suggest::{self, Reading, Readings};
use crate::workspace::edit::text::{Changed, Refusal, checked, in_text, source, with_keys};
use crate::workspace::slice::SCENES;
use serde::Deserialize;
use std::collections::BTreeSet;

/// Values in a picture that an author has chosen.
#[derive(Debug, Deserialize)]
pub struct Pointed {
    /// The page.
    pub page: String,
    /// The end of its address, which holds the run.
    pub run: String,
    /// What they are to mean.
    pub meaning: Meaning,
    /// The answer that they make right.
    #[serde(default)]
    pub answer: String,
    /// The values: whose they are, as in `replica 1`, and the register that holds them.
    pub values: Vec<(String, String)>,
}

/// What the author means by a reading.
#[derive(Debug, Deserialize)]
pub struct Meant {
    /// The page.
    pub page: String,
    /// The reading.
    pub reading: Reading,
    /// What it is: `never`, `possible` or `goal`.
    pub meaning: Meaning,
    /// Whether readers see a shortest run that leads there: on a new slide, if this one has a run.
    #[serde(default)]
    pub is_shown: bool,
}

/// What can be claimed about a moment.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Meaning {
    /// It must never happen.
    Never,
    /// From every state, some run leads to it.
    Possible,
    /// Some run leads to it.
    Goal,
    /// It makes an answer right.
    Answer,
}

/// The ways to read the chosen values.
pub fn readings(deck: &Inputs, pointed: &Pointed) -> Vec<Reading> {
    let content = content(deck);
    let Some((_, play)) = on_page(&content, &pointed.page) else {
        return Vec::new();
    };
    let Ok(world) = record::world(play, &record::linked(play, &pointed.run)) else {
        return Vec::new();
    };

    if pointed.values.is_empty() && matches!(pointed.meaning, Meaning::Answer) {
        return about_answer(play, &world, &pointed.answer);
    }
    let values = pointed.values.iter().filter_map(|(actor, register)| {
        let (actor, _) = play.rules().names().find(|(_, name)| name == actor)?;
        let mut registers = (0..)
            .map(RegisterId)
            .zip(&play.rules().role(actor).registers);
        let (register, _) = registers.find(|(_, it)| it.name == *register)?;
        Some((actor, register))
    });
    read(play, &world, pointed.meaning, &values.collect::<Vec<_>>())
}

/// What may make an answer right, if its author has not chosen any values: the values in the
/// picture that have changed. Those that the answer names come first.
fn about_answer(play: &Play, world: &World, answer: &str) -> Vec<Reading> {
    let rules = play.rules();
    let answer = answer.to_lowercase();
    let words: Vec<&str> = answer.split(|it: char| !it.is_alphanumeric()).collect();

    let mut changed = Vec::new();
    for (actor, before) in play.cluster.actors().zip(&play.opening.actors) {
        for (register, it) in (0..).map(RegisterId).zip(&rules.role(actor).registers) {
            let value = &world.actors[actor].registers[register];
            if it.shown.is_some() && before.registers[register] != *value {
                let shown = show::untranslated(rules.program, rules.cluster, value).to_lowercase();
                changed.push((!words.contains(&shown.as_str()), (actor, register)));
            }
        }
    }
    changed.sort_by_key(|(is_other, _)| *is_other);
    let readings = changed.iter().filter_map(|(_, value)| {
        let readings = read(play, world, Meaning::Answer, &[*value]);
        readings.into_iter().next()
    });
    readings.take(READINGS_MAX).collect()
}

/// The maximum number of readings that are offered.
const READINGS_MAX: usize = 6;

/// The ways to read these values of a world in which a scene may be, the most likely first.
pub fn read(
    play: &Play,
    world: &World,
    meaning: Meaning,
    values: &[(ActorId, RegisterId)],
) -> Vec<Reading> {
    let rules = play.rules();
    let Ok(first) = World::first(rules) else {
        return Vec::new();
    };
    // A claim is about anybody, and the answer to a question about what has happened here.
    let Readings {
        of_everybody,
        of_some,
        of_these,
    } = suggest::readings(rules, &first, world, values);
    let mut readings = match meaning {
        Meaning::Answer => [of_everybody, of_these, of_some],
        _ => [of_everybody, of_some, of_these],
    }
    .concat();
    let mut known = BTreeSet::new();
    readings.retain(|it| known.insert(it.holds.clone()));
    readings.truncate(3 * READINGS_MAX);
    // Some values cannot be compared in the language.
    while let Err(mistakes) = written(rules.program, &readings) {
        let is_wrong = |text: &String| mistakes.iter().any(|it| it.place.source.text == *text);
        let before = readings.len();
        readings.retain(|it| !is_wrong(&it.holds) && !is_wrong(&it.fails));
        if readings.len() == before {
            return Vec::new();
        }
    }
    readings.truncate(READINGS_MAX);
    readings
}

/// Reads the conditions of all readings.
fn written(program: &Program, readings: &[Reading]) -> Result<Vec<Claim>, Diagnostics> {
    let texts: Vec<(&str, Place)> = readings
        .iter()
        .flat_map(|it| [&it.holds, &it.fails])
        .map(|text| {
            let source = Source::new("", text.as_str());
            (text.as_str(), source.place(0..text.len()))
        })
        .collect();
    protocol::conditions(program, &texts)
}

/// Adds a claim to the end of the protocol of a page.
///
/// # Errors
///
/// If the deck could no longer be built, or a search finds out at once that the claim is false.
pub fn mean(deck: &Inputs, meant: &Meant) -> Result<Changed, Refusal> {
    let content = content(deck);
    let (scene, play) = on_page(&content, &meant.page).ok_or_else(nothing)?;
    // What only a scene without some line can show must not happen in the protocol.
    let meaning = match meant.meaning {
        Meaning::Goal if meant.is_shown && !play.is_whole() => Meaning::Never,
        meaning => meaning,
    };

    let (name, file, text) = with_claim(deck, play, &meant.reading, meaning)?;
    let mut place = format!("{file}, {name}");
    let mut after = deck.clone();
    after.content.files.insert(file, text);

    let mut shown = scene.name.clone();
    if meant.is_shown && has_run(scene) {
        let (copy, scenes) = append_scene(deck, &scene.place.source, &scene.name, &RUN_KEYS)?;
        let title = capitalized(&meant.reading.words);
        let table = insert_slide(deck, &meant.page, copy.clone(), title)?;
        let files = &mut after.content.files;
        files.extend([table, (SCENES.to_string(), scenes)]);
        place += ", and a new slide after this one";
        shown = copy;
    }

    // Where readers deliver the messages, they are dared to get there.
    let is_dare =
        matches!(meaning, Meaning::Goal) && play.drive.is_network() && play.find.is_none();
    if meant.is_shown || is_dare {
        let key = if meant.is_shown { "find" } else { "dare" };
        let keys: &[&str] = &["scene", &shown, key];
        let scenes = with_keys(&after, SCENES, &[(keys, KeyValue::Text(name))])?;
        after.content.files.insert(SCENES.to_string(), scenes);
    }

    let mut files = after.content.files;
    files.retain(|file, bytes| deck.content.files.get(file) != Some(bytes));
    let changed = checked(deck, &meant.page, files, place)?;
    proven(deck, &shown, changed)
}

/// The keys with which a scene tells a run, or asks about one.
const RUN_KEYS: [&str; 6] = ["story", "demo", "find", "guess", "dare", "never"];

/// Whether another run would replace something that the author of a scene has written.
fn has_run(scene: &Scene) -> bool {
    strings(&scene.place.source).iter().any(|string| {
        matches!(&string.keys[..], [table, name, key, ..]
            if table == "scene" && *name == scene.name && RUN_KEYS.contains(&key.as_str()))
    })
}

/// The protocol of a scene after a claim has been added to its end: the name of the claim, the
/// file, and its contents.
pub(super) fn with_claim(
    deck: &Inputs,
    play: &Play,
    reading: &Reading,
    meaning: Meaning,
) -> Result<(String, String, Vec<u8>), Refusal> {
    let file = file_in(&deck.content, &play.whole.source.path).to_string();
    let text = &source(deck, &file)?.text;
    let Reading {
        words,
        say,
        holds,
        fails,
    } = reading;

    let name = name_of(&play.whole, words, meaning);
    // The page begins the name of an actor with a capital letter.
    let say = if say.starts_with('{') {
        say.clone()
    } else {
        capitalized(say)
    };
    let say = protocol::as_text(&say);

    let claim = match meaning {
        Meaning::Never => format!("invariant {name}\n    {fails}\n    say \"{say}.\"\n"),
        Meaning::Possible => format!("possible {name}\n    {holds}\n"),
        Meaning::Goal | Meaning::Answer => {
            format!("goal {name}\n    {holds}\n    say \"{say}.\"\n")
        }
    };

    let gap = if text.ends_with('\n') { "\n" } else { "\n\n" };
    let edit = (text.len()..text.len(), format!("{gap}{claim}"));
    let edited = in_text(deck, &file, &[edit])?;
    Ok((name, file, edited))
}

/// The maximum number of words in the name of a claim.
const NAME_WORDS_MAX: usize = 5;
/// Words that say little in a name.
const SMALL_WORDS: [&str; 15] = [
    "a", "all", "an", "and", "another", "but", "has", "have", "in", "of", "other", "than", "the",
    "they", "two",
];

/// A name for a claim that the protocol does not have yet: `never_replicas_differ_balance`.
fn name_of(program: &Program, words: &str, meaning: Meaning) -> String {
    let words = words.to_lowercase();
    let words = words.split(|letter: char| !letter.is_ascii_alphanumeric());
    let mut all = vec![if matches!(meaning, Meaning::Never) {
        "never"
    } else {
        "once"
    }];
    for word in words.filter(|word| !word.is_empty() && !SMALL_WORDS.contains(word)) {
        if all.len() <= NAME_WORDS_MAX && !all.contains(&word) {
            all.push(word);
        }
    }

    let mut name = all.join("_");
    while program.claims.iter().any(|claim| claim.name == name) {
        name += "_too";
    }
    name
}
