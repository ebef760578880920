//! Turns a run that an author has played on a page into the story of its slide.

use crate::diagnostic::Diagnostics;
use crate::protocol::evaluate::Registers;
use crate::scene::Scene;
use crate::scene::lines::{self, Edit, Sentence};
use crate::scene::play::Play;
use crate::scene::record::{self, Stop};
use crate::simulation::timeline::{Act, Click};
use crate::simulation::world::World;
use crate::site::content::Content;
use crate::site::{self, Inputs};
use crate::story::record::{Unwritten, Wording};
use crate::story::sentences::sentence;
use crate::table::strings::{KeyValue, strings};
use crate::verify::Searches;
use crate::workspace::edit::model_check::proven;
use crate::workspace::edit::text::{Changed, Refusal, checked, in_texts, with_keys};
use crate::workspace::slice::SCENES;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::ControlFlow;

/// A run with what its author says about it.
#[derive(Debug, Deserialize)]
pub struct Recorded {
    /// The page on which it has been played.
    pub page: String,
    /// The end of its address, which holds the run.
    pub run: String,
    /// If it has been recorded without the story of the slide: the sentences. Without any, the
    /// protocol tells the run.
    pub sentences: Option<Vec<Stop>>,
}

/// The sentences of a story in another order, or others.
#[derive(Debug, Deserialize)]
pub struct Arranged {
    /// The page of its slide.
    pub page: String,
    /// Its sentences.
    pub story: Vec<Listed>,
}

/// A sentence of a story with everything that belongs to it.
#[derive(Debug, Serialize, Deserialize)]
pub struct Listed {
    /// The sentence, in Markdown.
    pub say: String,
    /// What happens from outside.
    pub does: Vec<String>,
    /// What it waits for.
    pub until: Vec<String>,
    /// What really happens during it.
    #[serde(default)]
    pub happens: Vec<String>,
}

/// The story of the slide on this page. Empty if its author has written none.
pub fn listed(deck: &Inputs, page: &str) -> Vec<Listed> {
    let content = content(deck);
    let Some((scene, play)) = on_page(&content, page) else {
        return Vec::new();
    };
    let (words, rules) = (&play.words, play.rules());

    let happens = |nth: usize| {
        let beats = play.story.beats.len();
        let events = if nth < beats {
            play.story.events_of(nth)
        } else {
            &[]
        };
        events
            .iter()
            .filter_map(|event| sentence(words, rules, event))
            .collect()
    };

    lines::read(scene)
        .into_iter()
        .enumerate()
        .map(|(nth, Sentence { say, wording })| Listed {
            say,
            does: wording.does,
            until: wording.until,
            happens: happens(nth),
        })
        .collect()
}

/// Gives a slide these sentences. What is said of them before stays as it is written.
///
/// # Errors
///
/// If they cannot come true in this order.
pub fn arrange(deck: &Inputs, arranged: &Arranged) -> Result<Changed, Refusal> {
    let sentence = |listed: &Listed| Sentence {
        say: listed.say.clone(),
        wording: Wording {
            does: listed.does.clone(),
            until: listed.until.clone(),
        },
    };
    let story: Vec<Sentence> = arranged.story.iter().map(sentence).collect();
    write(deck, &arranged.page, |scene, _| {
        Ok(vec![lines::write(scene, &story)?])
    })
}

/// Makes a run the story of its slide.
///
/// # Errors
///
/// If the story would not lead to the same run, or the deck could no longer be built.
pub fn tell(deck: &Inputs, recorded: &Recorded) -> Result<Changed, Refusal> {
    write(deck, &recorded.page, |scene, play| {
        let mut run = record::linked(play, &recorded.run);
        if run.now == 0 {
            return Err("Play something first".to_string());
        }
        if recorded.sentences.is_some() {
            let is_left = |click: &Click| matches!(click.act, Act::Leave(_));
            run.clicks.retain(|click| !is_left(click));
        }

        let stops = match &recorded.sentences {
            Some(said) if !said.is_empty() => said.clone(),
            _ => record::sentences(play, &run).map_err(|unwritten| unwritten.to_string())?,
        };
        let recorded = record::record(scene, play, &run, &stops);
        recorded
            .map_err(|unwritten| unwritten.to_string())?
            .edits(scene)
    })
}

/// A moment of a run.
#[derive(Debug, Deserialize)]
pub struct Moment {
    /// The page.
    pub page: String,
    /// The end of its address, which holds the run.
    pub run: String,
}

/// Lets a slide open at a moment of a run. Sentences about what has happened before it are gone.
///
/// # Errors
///
/// If no slide can open like that, or the rest of the story could not be told.
pub fn begin(deck: &Inputs, moment: &Moment) -> Result<Changed, Refusal> {
    let now = content(deck);
    let (scene, play) = on_page(&now, &moment.page).ok_or_else(nothing)?;

    let run = record::linked(play, &moment.run);
    let unwritten = |why: Unwritten| Refusal::Cannot(why.why);
    let world = record::world(play, &run).map_err(unwritten)?;

    // What the story has told so far is over.
    let mut files = BTreeMap::new();
    let mut after = deck.clone();
    if run.is_told() && !lines::read(scene).is_empty() {
        let ends = &play.story.times.ends;
        let told = ends.iter().filter(|end| **end <= run.now).count();

        let rest = &lines::read(scene)[told..];
        let edit = lines::write(scene, rest).map_err(Refusal::Cannot)?;
        files = in_texts(deck, vec![edit])?;
        after.content.files.extend(files.clone());

        // A scene without a story has nothing to ask about either.
        if rest.is_empty() {
            let keys: [&[&str]; 2] = [
                &["scene", &scene.name, "story"],
                &["scene", &scene.name, "guess"],
            ];
            let gone = keys.map(|keys| (keys, KeyValue::Nothing));
            let scenes = with_keys(&after, SCENES, &gone)?;
            after.content.files.insert(SCENES.to_string(), scenes);
        }
    }

    let stop = Stop {
        at: run.now,
        clicks: None,
        say: String::new(),
    };
    let recorded = record::record(scene, play, &run, &[stop]).map_err(unwritten)?;

    let start = strings(&scene.place.source)
        .into_iter()
        .filter(|it| it.keys.len() == 4 && it.keys[..3] == ["scene", &*scene.name, "start"])
        .map(|it| it.text.value);
    let does = recorded
        .story
        .into_iter()
        .flat_map(|sentence| sentence.wording.does);

    let keys: &[&str] = &["scene", &scene.name, "start"];
    let scenes = with_keys(
        &after,
        SCENES,
        &[(keys, KeyValue::List(start.chain(does).collect()))],
    )?;
    files.insert(SCENES.to_string(), scenes);

    let place = format!("scenes.toml, scene.{}", scene.name);
    let changed = checked(deck, &moment.page, files.clone(), place)?;
    after.content.files.extend(files);

    if !opens_as(&after, &moment.page, &world) {
        let travelling =
            "A slide opens when every message has arrived. Play on until nothing moves";
        return Err(Refusal::Cannot(travelling.to_string()));
    }
    proven(deck, &scene.name, changed)
}

/// Whether everybody holds the same as in this world when a slide opens.
fn opens_as(deck: &Inputs, page: &str, world: &World) -> bool {
    let content = content(deck);
    let Some((_, play)) = on_page(&content, page) else {
        return false;
    };
    let held = |world: &World| -> Vec<(bool, Registers)> {
        world
            .actors
            .iter()
            .map(|it| (it.alive, it.registers.clone()))
            .collect()
    };
    held(&play.opening) == held(world)
}

/// Why a still picture has no moments.
pub(super) fn nothing() -> Refusal {
    Refusal::Cannot("Nothing can happen on this slide".to_string())
}

/// Everything that a deck says, without waiting for searches.
pub(super) fn content(deck: &Inputs) -> Content {
    let later = Inputs {
        searches: Searches::Later,
        ..deck.clone()
    };
    let mut mistakes = Diagnostics::new();
    site::read_content(&later, &mut |_| ControlFlow::Continue(()), &mut mistakes)
}

/// What the slide of a page plays.
pub(super) fn on_page<'c>(content: &'c Content, page: &str) -> Option<(&'c Scene, &'c Play)> {
    let slides = &content.deck.as_ref()?.slides;
    let slide = slides.iter().find(|slide| slide.page == page)?;
    let scene = content
        .scenes
        .iter()
        .find(|scene| Some(&scene.name) == slide.scene.as_ref())?;
    Some((scene, scene.play.as_ref()?))
}

/// Writes `edits` of a scene, which depend on what it plays.
fn write(
    deck: &Inputs,
    page: &str,
    edits: impl FnOnce(&Scene, &Play) -> Result<Vec<Edit>, String>,
) -> Result<Changed, Refusal> {
    let content = content(deck);
    let (scene, play) = on_page(&content, page).ok_or_else(nothing)?;
    let files = in_texts(deck, edits(scene, play).map_err(Refusal::Cannot)?)?;
    checked(
        deck,
        page,
        files,
        format!("scenes.toml, scene.{}", scene.name),
    )
}
