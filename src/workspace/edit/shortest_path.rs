//! Finds a shortest way for readers to get to a moment, and says how to forbid each step of it.

use crate::protocol::program::RegisterId;
use crate::protocol::show;
use crate::scene::play::Play;
use crate::simulation::timeline::Event;
use crate::simulation::world::{Step, World};
use crate::site::Inputs;
use crate::story::record::phrase;
use crate::story::sentences::sentence;
use crate::table::strings::KeyValue;
use crate::workspace::edit::claims::{Meaning, with_claim};
use crate::workspace::edit::model_check::search;
use crate::workspace::edit::story::{content, nothing, on_page};
use crate::workspace::edit::suggest::{Reading, readings};
use crate::workspace::edit::text::{Refusal, with_keys};
use crate::workspace::slice::SCENES;
use serde::{Deserialize, Serialize};

/// A moment to which readers should get.
#[derive(Debug, Deserialize)]
pub struct Wanted {
    /// The page.
    pub page: String,
    /// What is true then.
    pub reading: Reading,
}

/// A step of a run.
#[derive(Debug, Serialize)]
pub struct WayStep {
    /// What happens.
    pub say: String,
    /// Whether readers do it.
    pub is_move: bool,
    /// The same moment without this step, if that can be said.
    pub without: Option<Reading>,
}

/// What a scene tells, asks and offers, which makes no difference to the way.
const ELSEWHERE: [&str; 9] = [
    "story", "demo", "guess", "dare", "never", "endings", "switches", "numbers", "reveal",
];

/// The steps of a shortest way to a moment. Empty if there is none.
///
/// # Errors
///
/// If nothing can happen on this slide.
pub fn way(deck: &Inputs, wanted: &Wanted) -> Result<Vec<WayStep>, Refusal> {
    let now = content(deck);
    let (scene, play) = on_page(&now, &wanted.page).ok_or_else(nothing)?;
    let (goal, file, protocol) = with_claim(deck, play, &wanted.reading, Meaning::Goal)?;

    // The scene looks for the moment. Other searches only say how far it may go.
    let protocol: Vec<String> = String::from_utf8_lossy(&protocol)
        .lines()
        .map(shortened)
        .collect();
    let protocol = protocol.join("\n").into_bytes();
    let mut after = deck.clone();
    after.content.files.insert(file, protocol);

    let gone = ELSEWHERE.map(|key| (["scene", &*scene.name, key], KeyValue::Nothing));
    let find = (["scene", &*scene.name, "find"], KeyValue::Text(goal));
    let keys: Vec<(&[&str], KeyValue)> = gone
        .iter()
        .chain([&find])
        .map(|(keys, value)| (&keys[..], value.clone()))
        .collect();

    let scenes = with_keys(&after, SCENES, &keys)?;
    after.content.files.insert(SCENES.to_string(), scenes);

    let (found, _) = search(&after, &scene.name);
    let found = found
        .as_ref()
        .and_then(|scene| scene.play.as_ref())
        .filter(|play| play.story.verdict.as_ref().is_some_and(|it| it.is_goal));
    Ok(found.map_or(Vec::new(), |play| steps(play, &wanted.reading)))
}

/// A line of a protocol. If it is a search, that ends soon.
fn shortened(line: &str) -> String {
    let code = line.split('#').next().unwrap_or_default().trim_end();
    match code.split_whitespace().collect::<Vec<_>>()[..] {
        ["search", "every", ..] if !code.contains(" states ") => format!("{code}, states 1000"),
        ["search", number, ..] if number != "every" => code.replacen(number, "1", 1),
        _ => line.to_string(),
    }
}

/// The steps of the story of a scene up to its goal.
fn steps(play: &Play, reading: &Reading) -> Vec<WayStep> {
    let last = play
        .story
        .verdict
        .as_ref()
        .map_or(0, |verdict| verdict.event);
    let events = &play.story.events()[..=last];

    let mut worlds = vec![play.opening.clone()];
    for event in events {
        let mut world = worlds[worlds.len() - 1].clone();
        // It has been applied before, when the story was told.
        let _ = world.apply(play.rules(), event.step);
        worlds.push(world);
    }

    events
        .iter()
        .enumerate()
        .filter_map(|(nth, event)| {
            let is_asked = phrase(play.rules(), event).is_some_and(|phrase| phrase.is_asked);
            let is_delivered = play.drive.is_network() && matches!(event.step, Step::Deliver(_));
            let is_move = is_asked || is_delivered;
            Some(WayStep {
                say: sentence(&play.words, play.rules(), event)?,
                is_move,
                without: is_move
                    .then(|| without(play, event, &worlds[nth], &worlds[events.len()], reading))
                    .flatten(),
            })
        })
        .collect()
}

/// The reading if this event has not happened: what it has changed is still as it was.
fn without(
    play: &Play,
    event: &Event,
    before: &World,
    last: &World,
    reading: &Reading,
) -> Option<Reading> {
    let rules = play.rules();
    let actor = event.happened.actor;
    let (was, is) = (&before.actors[actor], &last.actors[actor]);

    let still = if was.alive && !is.alive {
        let who = show::written(rules.program, rules.cluster, actor);
        let written = format!(
            "alive({}({}))",
            rules.role(actor).name,
            rules.cluster.number(actor)
        );
        Reading {
            words: format!("{who} is up"),
            say: format!("{who} is up"),
            fails: format!("not {written}"),
            holds: written,
        }
    } else {
        // What the moment is about has to change.
        let names = &rules.role(actor).registers;
        let is_free = |register: RegisterId| {
            let name = &names[register].name;
            was.registers[register] != is.registers[register]
                && !reading.holds.contains(&format!(".{name} "))
        };

        let mut registers = (0..).map(RegisterId).take(names.len());
        let register = registers.find(|register| is_free(*register))?;
        let first = World::first(rules).ok()?;
        let readings = readings(rules, &first, before, &[(actor, register)]);
        readings.of_these.into_iter().next()?
    };

    let both = |one: &str, and: &str, other: &str| format!("{one}{and}{other}");
    Some(Reading {
        words: both(&reading.words, ", and ", &still.words),
        say: both(&reading.say, ", and ", &still.say),
        holds: both(&reading.holds, " and ", &still.holds),
        fails: both(&reading.fails, " or ", &still.fails),
    })
}
