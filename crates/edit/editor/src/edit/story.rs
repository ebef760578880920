//! Lists and edits the story of a slide, and turns a played run into a story or an opening.

use crate::edit::keys::read_string_list;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use patch::toml_value::KeyValue;
use scene::Scene;
use scene::play::Play;
use scene::schema::SceneKey;
use serde::{Deserialize, Serialize};
use simulation::timeline::ClickAction;
use story::record::{BeatScript, RecordError};
use story::sentences::describe_event;
use verify::authoring::accept::find_outdated_sentences;
use verify::authoring::record::{self, RecordingStop};
use verify::authoring::story_source::{self, Sentence};

/// A request to replace the beats of a story. Those that stay keep their formatting.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetStoryRequest {
    /// The path of the page.
    pub page: String,
    /// The beats as they were listed, by which conflicts are detected.
    pub before: Vec<StoryBeat>,
    /// The new beats.
    pub story: Vec<StoryBeat>,
}

/// A request to turn a run into the story of its slide.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RecordStoryRequest {
    /// The path of the page.
    pub page: String,
    /// The fragment of its URL, which holds the run.
    pub run: String,
    /// The author's sentences. Present if the run was recorded without the old story; if there are
    /// none, the protocol narrates the run.
    #[cfg_attr(test, ts(optional))]
    pub sentences: Option<Vec<RecordedSentence>>,
}

/// A request to make a slide open at a moment of a run. Beats before that moment are removed.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetStartRequest {
    /// The path of the page.
    pub page: String,
    /// The fragment of its URL, which holds the run and the moment.
    pub run: String,
}

/// A beat of a story.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StoryBeat {
    /// Its sentence, in Markdown.
    pub say: String,
    /// The actions with which it begins.
    pub does: Vec<String>,
    /// The events that it waits for.
    pub until: Vec<String>,
    /// The registers that must change during it, with their new values.
    #[serde(default)]
    pub changes: Vec<String>,
    /// Whether it changes labelled registers that `changes` lacks. Ignored in requests.
    #[serde(default)]
    pub is_unchecked: bool,
    /// Describes the events that occur during it. Ignored in requests.
    #[serde(default)]
    pub happens: Vec<String>,
}

/// A sentence that an author typed while the run was paused.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RecordedSentence {
    /// The time of the pause within the run.
    pub time_ms: u32,
    /// The number of clicks before it. By default, all clicks up to that time.
    #[cfg_attr(test, ts(optional))]
    pub n_clicks: Option<usize>,
    /// The sentence, in Markdown.
    pub say: String,
}

/// Lists the beats that the author has written for the scene on a page.
pub fn list_beats(deck: &ParsedDeck, page: &str) -> Vec<StoryBeat> {
    let Ok((scene, play)) = deck.find_playing_scene(page) else {
        return Vec::new();
    };
    let sentences = story_source::story_sentences_from_source(scene)
        .into_iter()
        .enumerate();
    let outdated = find_outdated_sentences(scene);
    let beats = sentences.map(|(index, sentence)| StoryBeat {
        say: sentence.say,
        does: sentence.wording.does,
        until: sentence.wording.until,
        changes: sentence.changes,
        is_unchecked: outdated.iter().any(|outdated| outdated.index == index),
        happens: describe_beat_events(play, index),
    });
    beats.collect()
}

fn describe_beat_events(play: &Play, beat: usize) -> Vec<String> {
    // A story with an error has fewer beats than the file.
    if beat >= play.story().beats.len() {
        return Vec::new();
    }
    let events = play.story().events_of_beat(beat).iter();
    let sentences = events.filter_map(|event| describe_event(play.words(), play.rules(), event));
    sentences.collect()
}

fn beats_to_sentences(beats: &[StoryBeat]) -> Vec<Sentence> {
    let sentences = beats.iter().map(|beat| Sentence {
        say: beat.say.clone(),
        wording: BeatScript {
            does: beat.does.clone(),
            until: beat.until.clone(),
        },
        changes: beat.changes.clone(),
    });
    sentences.collect()
}

impl Edit for SetStoryRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, _) = deck.find_playing_scene(&self.page)?;
        let current = story_source::story_sentences_from_source(scene);
        if current != beats_to_sentences(&self.before) {
            let lines: Vec<String> = current.into_iter().map(|sentence| sentence.say).collect();
            return Err(EditError::from_other_value(lines.join("\n")));
        }

        replace_story_sentences(transaction, scene, &beats_to_sentences(&self.story))?;
        Ok(EditOutcome::from_scene_name(&scene.parsed.name))
    }
}

impl Edit for RecordStoryRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, play) = deck.find_playing_scene(&self.page)?;
        let sentences = self.sentences.as_deref();
        write_run_as_story(transaction, scene, play, &self.run, sentences)?;
        Ok(EditOutcome::from_scene_name(&scene.parsed.name))
    }
}

impl Edit for SetStartRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, play) = deck.find_playing_scene(&self.page)?;
        let run = record::run_from_url_or_opening(play, &self.run);
        let to_error = |error: RecordError| EditError::from_message(error.reason);
        let world = record::world_at_reader_position(play, &run).map_err(to_error)?;
        if run.only_follows_story() {
            remove_beats_ended_by(transaction, scene, play, run.now)?;
        }

        // Recorded as a single beat, the run yields the actions that lead to the moment.
        let stop = RecordingStop {
            at: run.now,
            clicks: None,
            say: String::new(),
        };
        let recording =
            record::story_from_recorded_run(scene, play, &run, &[stop]).map_err(to_error)?;
        let new_actions = recording
            .story
            .into_iter()
            .flat_map(|sentence| sentence.wording.does);

        // The run began at the old opening, so the old actions come first.
        let path = ["scene", &scene.parsed.name, SceneKey::Start.name()];
        let old_actions = read_string_list(&scene.parsed.span.source, &path).into_iter();
        let start = KeyValue::List(old_actions.chain(new_actions).collect());
        transaction.set_scene_key(&scene.parsed.name, SceneKey::Start, &start)?;

        Ok(EditOutcome {
            scene_to_search: Some(scene.parsed.name.clone()),
            expected_opening: Some(world),
            ..EditOutcome::from_scene_name(&scene.parsed.name)
        })
    }
}

/// Replaces the story of a scene with one that leads to the run in the URL `fragment`.
pub(super) fn write_run_as_story(
    transaction: &mut Transaction<'_>,
    scene: &Scene,
    play: &Play,
    fragment: &str,
    sentences: Option<&[RecordedSentence]>,
) -> Result<(), EditError> {
    let mut run = record::run_from_url_or_opening(play, fragment);
    if run.now == 0 {
        return Err(EditError::from_message("Play something first"));
    }
    // The recorder's page has no story, so there is none to leave.
    if sentences.is_some() {
        run.clicks
            .retain(|click| !matches!(click.action, ClickAction::LeaveStory(_)));
    }

    let to_error = |error: RecordError| EditError::from_message(error.to_string());
    let stops = match sentences {
        None | Some([]) => record::auto_narrated_stops(play, &run).map_err(to_error)?,
        Some(sentences) => sentences.iter().map(stop_for_sentence).collect(),
    };
    let recording = record::story_from_recorded_run(scene, play, &run, &stops).map_err(to_error)?;
    transaction.edit_spans(recording.to_edits(scene).map_err(EditError::from_message)?)
}

fn stop_for_sentence(sentence: &RecordedSentence) -> RecordingStop {
    RecordingStop {
        at: sentence.time_ms,
        clicks: sentence.n_clicks,
        say: sentence.say.clone(),
    }
}

/// Removes the beats that have ended by `time_ms`.
fn remove_beats_ended_by(
    transaction: &mut Transaction<'_>,
    scene: &Scene,
    play: &Play,
    time_ms: u32,
) -> Result<(), EditError> {
    let sentences = story_source::story_sentences_from_source(scene);
    if sentences.is_empty() {
        return Ok(());
    }
    let ends = play.story().schedule.beat_ends_ms.iter();
    let n_ended = ends.filter(|end| **end <= time_ms).count();
    let rest = sentences.get(n_ended..).unwrap_or_default();
    replace_story_sentences(transaction, scene, rest)?;

    // A scene without a story has nothing to ask about either.
    if rest.is_empty() {
        transaction.set_scene_key(&scene.parsed.name, SceneKey::Story, &KeyValue::Nothing)?;
        transaction.set_scene_key(&scene.parsed.name, SceneKey::Guess, &KeyValue::Nothing)?;
    }
    Ok(())
}

fn replace_story_sentences(
    transaction: &mut Transaction<'_>,
    scene: &Scene,
    sentences: &[Sentence],
) -> Result<(), EditError> {
    let edit =
        story_source::edit_to_set_story(scene, sentences).map_err(EditError::from_message)?;
    transaction.edit_spans(vec![edit])
}
