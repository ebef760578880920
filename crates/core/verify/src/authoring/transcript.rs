//! Turns the story of a scene into a transcript for its author: each sentence, with what really
//! happens during it.

use crate::authoring::story_source::{self, Sentence};
use markup::code::highlight::html_to_plain_text;
use protocol::format;
use scene::Scene;
use scene::exercise::variant::Solution;
use scene::labels::message_label;
use scene::picture::frames::beats::{PlayedEvent, play_events};
use scene::play::Play;
use scene::run::Run;
use scene::run::conclusion::find_conclusion;
use simulation::story_timing::will_be_lost_on_arrival;
use simulation::world::{Envelope, World};
use story::format_seconds;
use story::record::{BeatScript, phrase_for_event};
use story::sentences::describe_event;

/// Lists the variants of an exercise: the state of each, and its answers with their reasons.
pub fn format_variants(scene: &Scene) -> String {
    let (Some(play), Some(_)) = (scene.play(), scene.parsed.exercise()) else {
        return String::new();
    };
    if scene.exercise_variants().is_empty() {
        return "    no variants yet; build the deck to generate them\n".to_string();
    }

    let mut text = String::new();
    for (number, variant) in (1..).zip(scene.exercise_variants()) {
        text.push_str(&format!(
            "{number:>2}. {}\n",
            html_to_plain_text(&variant.ask)
        ));
        text.push_str(&format_actor_states(play, &variant.world));
        for part in &variant.parts {
            let answer = match &part.solution {
                Solution::Possible(true) => "yes",
                Solution::Possible(false) => "no",
                Solution::Value { text, .. } => text,
            };
            let line = format!("    - {} → {answer}. {}", part.label, part.reason);
            text.push_str(&format!("{}\n", html_to_plain_text(line.trim_end())));
        }
        for run in &variant.runs {
            text.push_str(&format!("      run: {}\n", run.sentences.join(" ")));
        }
    }
    text
}

/// Returns a line for each actor, with the values of its registers.
fn format_actor_states(play: &Play, world: &World) -> String {
    let mut text = String::new();
    for (actor, name) in play.rules().actor_names() {
        let state = &world.actors[actor];
        let registers = &play.rules().role(actor).registers;

        let mut entries = Vec::new();
        for (register, value) in registers.iter().zip(&state.registers) {
            let value = format::format_value(play.program(), play.cluster(), value);
            entries.push(format!("{} {value}", register.name));
        }
        if !state.alive {
            entries.push("crashed".to_string());
        }
        text.push_str(&format!("      {name}: {}\n", entries.join("; ")));
    }
    text
}

/// Lists each sentence, the events during it, the labelled registers that it changes, and the
/// messages in flight when it ends; then what the protocol says about the end of the run, and the
/// answers, with a tick at the right one.
pub fn format_transcript(run: &Run) -> String {
    let play = &run.play;
    let mut text = String::new();
    let states = play.story_states();
    let mut end = play.opening().world().clone();
    let mut earlier = Vec::new();
    for (index, beat) in play.story().beats.iter().enumerate() {
        text.push_str(&format!("{:>2}. {}\n", index + 1, beat.text));

        for played in play_events(play, index, &mut end, |_| false) {
            text.extend(format_event(play, &played, &earlier));
            earlier.push(played);
        }

        for entry in states.format_changes(index, &|register| play.has_label(register)) {
            text.push_str(&format!("      changes {entry}\n"));
        }

        let world = states.world_after(index);
        let flying: Vec<String> = world
            .flying
            .iter()
            .map(|envelope| describe_message_in_flight(play, world, envelope))
            .collect();
        if !flying.is_empty() {
            text.push_str(&format!("      on the way: {}\n", flying.join("; ")));
        }
    }

    // Judges are written for runs that have come to rest.
    if !earlier.is_empty()
        && end.flying.is_empty()
        && let Some(conclusion) = find_conclusion(play, &end)
    {
        text.push_str(&format!("    ending: {}\n", conclusion.text));
    }

    for answer in &run.answers {
        let sign = match answer.is_right {
            Some(true) => "✓",
            Some(false) => " ",
            None => "?",
        };
        text.push_str(&format!("    {sign} {}\n", answer.say.value));
    }
    text
}

/// Lists the values of `reading_time` with which each sentence would last as long as it does now.
pub fn format_reading_times(play: &Play) -> String {
    let beats = (1..).zip(&play.story().beats);
    let times =
        beats.map(|(number, beat)| format!("{number}: {}", format_seconds(beat.reading_ms())));
    format!("    reading times: {}\n", Vec::from_iter(times).join(", "))
}

/// Returns the line for an event, unless it has no sentence or only repeats an earlier one.
fn format_event(
    play: &Play,
    played: &PlayedEvent<'_>,
    earlier: &[PlayedEvent<'_>],
) -> Option<String> {
    if played.only_repeats(earlier) {
        return None;
    }

    let description = describe_event(play.words(), play.rules(), played.event)?;
    let phrase = match phrase_for_event(play.rules(), played.event) {
        Some(phrase) if !play.is_scripted() => format!("  `{}`", phrase.text),
        _ => String::new(),
    };
    Some(format!("      - {description}{phrase}\n"))
}

fn describe_message_in_flight(play: &Play, world: &World, envelope: &Envelope) -> String {
    let label = message_label(play.program(), play.cluster(), envelope);
    let [from, to] = [envelope.from, envelope.to]
        .map(|actor| format::actor_display_name(play.program(), play.cluster(), actor));
    let is_lost = will_be_lost_on_arrival(play.rules(), world, envelope);
    let lost = if is_lost { " (will be lost)" } else { "" };
    format!("{label}, {from} to {to}{lost}")
}

/// Returns the TOML for a first draft of a story, made of the sentences of the protocol.
pub fn draft_story_toml(play: &Play) -> String {
    let mut story = Vec::new();
    for (index, beat) in play.story().beats.iter().enumerate() {
        // Clicks and faults go into `do`, and everything that follows from them into `until`.
        let mut wording = BeatScript::default();
        for event in play.story().events_of_beat(index) {
            match phrase_for_event(play.rules(), event) {
                Some(phrase) if phrase.is_manual => wording.does.push(phrase.text),
                Some(phrase) => wording.until.push(phrase.text),
                None => {}
            }
        }
        story.push(Sentence {
            say: beat.text.clone(),
            wording,
            changes: Vec::new(),
        });
    }
    format!("{}\n", story_source::format_story_as_toml(&story))
}
