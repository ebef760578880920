//! Turns a run that somebody has played on a page into the sentences of a story.

use crate::authoring::story_source::{self, Sentence};
use diagnostic::reader::Reader;
use protocol::ablation;
use protocol::program::Program;
use scene::Scene;
use scene::play::Play;
use scene::play::RunQuery;
use scene::play::link::{self, RunLink};
use simulation::timeline::{
    self, Click, ClickAction, Event, RUN_MS_MAX, RunConfig, Timeline, Until,
};
use simulation::world::{Rules, World};
use std::sync::Arc;
use story::RawBeat;
use story::changes::StoryStates;
use story::record::{self, BeatScript, RecordError, RecordedBeat};
use story::sentences;
use story::solve::find_run_for_story;

/// A moment at which an author has stopped a run, to say what has happened since the last one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordingStop {
    /// The time in the run, in milliseconds.
    pub at: u32,
    /// The number of clicks so far. By default, all clicks up to this time.
    pub clicks: Option<usize>,
    /// The sentence, in Markdown.
    pub say: String,
}

/// A run that has been turned into a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// Its sentences.
    pub story: Vec<Sentence>,
    /// The new `without` and `with`, if the author has switched lines during the run.
    pub changed_lines: Option<ChangedLines>,
}

/// The values of the keys `without` and `with`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangedLines {
    /// The labels of the lines that it leaves out: `without`.
    pub without: Vec<String>,
    /// The labels of the lines that are `off` and that it puts in: `with`.
    pub with: Vec<String>,
}

impl Recording {
    /// Returns the edits that write the recording into `scenes.toml`, in source order.
    ///
    /// # Errors
    ///
    /// If the scene is written in a way that leaves no room for them.
    pub fn to_edits(&self, scene: &Scene) -> Result<Vec<story_source::TextEdit>, String> {
        let mut edits = vec![story_source::edit_to_set_story(scene, &self.story)?];
        if let Some(ChangedLines { without, with }) = &self.changed_lines {
            edits.extend(story_source::edit_to_set_labels(scene, "without", without)?);
            edits.extend(story_source::edit_to_set_labels(scene, "with", with)?);
        }
        edits.sort_by_key(|(place, _)| place.range.start);
        Ok(edits)
    }
}

/// Turns a run of a scene into a story with a sentence for each stop. The stops are in order.
///
/// # Errors
///
/// The sentence that cannot be written, and the reason.
pub fn story_from_recorded_run(
    scene: &Scene,
    play: &Play,
    run: &RunLink,
    stops: &[RecordingStop],
) -> Result<Recording, RecordError> {
    let (program, changed) = program_with_run_switches(play, run);
    let config = run_config_with_program(play, &program);
    let parts = split_events_at_stops(scene, play, config, run, stops)?;

    // A `find` continues an existing story. In a scene without one, the new story replaces it.
    let has_story = !story_source::story_sentences_from_source(scene).is_empty();
    let continues_story = |find: &RunQuery| has_story || find.is_dare;
    let run_continues = play.search().query().is_some_and(continues_story);
    let wordings = record::derive_scripts_from_recording(config, run_continues, &parts)?;
    let states = play_scripts(play, config, run_continues, &wordings);

    let mut story = Vec::new();
    for (index, (stop, wording)) in stops.iter().zip(wordings).enumerate() {
        let changes = match &states {
            Some(states) => states.format_changes(index, &|register| play.has_label(register)),
            None => Vec::new(),
        };
        story.push(Sentence {
            say: stop.say.clone(),
            wording,
            changes,
        });
    }
    Ok(Recording {
        story,
        changed_lines: changed,
    })
}

/// Returns the states of the run that the build will find for these scripts. It can go further than
/// the recorded one, because the last sentence delivers what is still in flight. Returns `None` if
/// the build will reject the story, for example because it is too long.
fn play_scripts<'a>(
    play: &Play,
    config: RunConfig<'a>,
    run_continues: bool,
    scripts: &[BeatScript],
) -> Option<StoryStates<'a>> {
    let story: Vec<RawBeat> = scripts
        .iter()
        .map(|script| record::placeholder_beat(&script.does, &script.until, play.span()))
        .collect();
    let reader = Reader::new(&play.span().source);
    let (beats, _) = find_run_for_story(&story, config, run_continues, play.words(), &reader)?;
    let steps = beats.into_iter().map(|(_, steps)| steps);
    StoryStates::replay(config.rules, config.opening, steps).ok()
}

/// Returns a stop for each moment of a run up to the reader's position, with the sentences of the
/// protocol.
///
/// # Errors
///
/// If the run does not belong to this scene.
pub fn auto_narrated_stops(play: &Play, run: &RunLink) -> Result<Vec<RecordingStop>, RecordError> {
    let (program, _) = program_with_run_switches(play, run);
    let config = run_config_with_program(play, &program);
    let events = events_until(play, config, run, &run.clicks, run.now)?;
    let moments = sentences::describe_events(play.words(), config.rules, &events, None);

    let mut stops: Vec<RecordingStop> = Vec::new();
    for moment in moments {
        let next = RecordingStop {
            at: moment.time_ms,
            clicks: None,
            say: moment.sentence,
        };
        // A story cannot stop between two things that happen at the same moment.
        match stops.last_mut() {
            Some(last) if last.at == next.at => last.say += &format!(" {}", next.say),
            _ => stops.push(next),
        }
    }
    Ok(stops)
}

fn run_config_with_program<'p>(play: &'p Play, program: &'p Program) -> RunConfig<'p> {
    RunConfig {
        rules: Rules {
            program,
            cluster: play.cluster(),
        },
        ..play.run_config(0)
    }
}

/// Returns the protocol with the lines that the run has, and the `without` and `with` that give a
/// scene these lines if the run has switched any.
fn program_with_run_switches(play: &Play, run: &RunLink) -> (Arc<Program>, Option<ChangedLines>) {
    let Some(struck) = &run.struck_labels else {
        return (play.program().clone(), None);
    };
    let lacks = |label: &String| run_lacks_label(play, struck, label);

    let labels = &play.switches().full().labels;
    let lacking = labels.iter().filter(|label| lacks(label));
    let ids = lacking.filter_map(|label| play.switches().full().find_label(label));
    let program =
        ablation::without_labelled_lines(play.switches().full(), &ids.collect::<Vec<_>>());

    let (off, on): (Vec<String>, _) = labels
        .iter()
        .cloned()
        .partition(|label| play.switches().is_off_by_default(label));
    let changed = ChangedLines {
        without: on.into_iter().filter(|label| lacks(label)).collect(),
        with: off.into_iter().filter(|label| !lacks(label)).collect(),
    };
    (Arc::new(program), Some(changed))
}

/// Whether a run in which the `struck_labels` are struck out lacks the line with this label.
fn run_lacks_label(play: &Play, struck_labels: &[String], label: &String) -> bool {
    if play.switches().offers(label) {
        struck_labels.contains(label)
    } else {
        play.switches().omits(label)
    }
}

/// Returns the run to which an address leads. An address may also name a sentence of the story;
/// anything else leads to the opening of the slide.
pub fn run_from_url_or_opening(play: &Play, address: &str) -> RunLink {
    let opening = RunLink {
        seed: 0,
        clicks: Vec::new(),
        now: 0,
        struck_labels: None,
    };
    let beat = address.split_once("#beat=").map(|(_, beat)| beat.parse());
    let Some(Ok(beat)) = beat else {
        return link::parse_run_from_url(address).unwrap_or(opening);
    };

    // A run that follows the story to its end is stored as leaving it after the latest possible
    // time, as in `web/player/simulation/story_timing.js`.
    let leaves = Click {
        time_ms: RUN_MS_MAX + 1,
        action: ClickAction::LeaveStory(0),
    };
    let ends = &play.story().schedule.beat_ends_ms;
    // Beats count from 1 in an address. 0 is the opening, and one past the end is the last.
    let end = ends.iter().take(beat).next_back();
    RunLink {
        clicks: vec![leaves],
        now: end.copied().unwrap_or(0),
        ..opening
    }
}

/// Returns the world at the reader's position in a run.
///
/// # Errors
///
/// If the run does not belong to this scene.
pub fn world_at_reader_position(play: &Play, run: &RunLink) -> Result<World, RecordError> {
    let (program, _) = program_with_run_switches(play, run);
    let config = run_config_with_program(play, &program);
    let timeline = replay_until(play, config, run, &run.clicks, run.now)?;
    Ok(timeline.world)
}

/// Returns the events of a run with these clicks, up to `end_ms`.
fn events_until(
    play: &Play,
    config: RunConfig<'_>,
    run: &RunLink,
    clicks: &[Click],
    end_ms: u32,
) -> Result<Vec<Event>, RecordError> {
    Ok(replay_until(play, config, run, clicks, end_ms)?.events)
}

/// Replays a run with these clicks, up to `end_ms`.
fn replay_until(
    play: &Play,
    config: RunConfig<'_>,
    run: &RunLink,
    clicks: &[Click],
    end_ms: u32,
) -> Result<Timeline, RecordError> {
    let failed = |why: String| RecordError {
        beat_index: 0,
        reason: why,
    };
    if run.seed >= play.timings().len() {
        return Err(failed("this run belongs to a different scene".to_string()));
    }

    // The label of a variant with other numbers begins with `N`; labels of lines are in lower case.
    let mut struck = run.struck_labels.iter().flatten();
    if struck.any(|label| label.starts_with('N')) {
        let why = "this run uses different numbers from the scene; change them in the scene first";
        return Err(failed(why.to_string()));
    }

    let clicks: Vec<Click> = clicks
        .iter()
        .filter(|click| link::is_click_possible_in_story(play, click))
        .cloned()
        .collect();
    let follows_story =
        matches!(clicks.first(), Some(click) if click.action == ClickAction::LeaveStory(0));
    let config = RunConfig {
        rules: config.rules,
        story: follows_story.then_some(&play.story().schedule),
        ..play.run_config(run.seed)
    };
    let timeline = timeline::play_run(config, &clicks, Until::Time(end_ms));
    timeline.map_err(|fault| failed(fault.message))
}

/// Splits the events of a run at the stops.
fn split_events_at_stops(
    scene: &Scene,
    play: &Play,
    config: RunConfig<'_>,
    run: &RunLink,
    stops: &[RecordingStop],
) -> Result<Vec<RecordedBeat>, RecordError> {
    let mut earlier = story_source::story_sentences_from_source(scene);
    let mut parts = Vec::new();
    let mut from = 0;
    for stop in stops {
        // Time stands still while an author writes, so the next click may come at the same moment.
        let count = stop.clicks.unwrap_or(usize::MAX).min(run.clicks.len());
        let events = events_until(play, config, run, &run.clicks[..count], stop.at)?;
        // A stop that has no more events than the previous one gets an empty beat.
        let to = events.len().max(from);
        // A sentence of the old story with the same text offers its wording, but only once.
        let known = earlier.iter().position(|sentence| sentence.say == stop.say);
        parts.push(RecordedBeat {
            events: events[from..to].to_vec(),
            existing: known.map(|at| earlier.remove(at).wording),
            end_ms: stop.at,
        });
        from = to;
    }
    Ok(parts)
}
