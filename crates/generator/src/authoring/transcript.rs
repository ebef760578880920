//! Turns the story of a scene into a transcript for its author: each sentence, with what really
//! happens during it.

use crate::authoring::story_source::{self, Sentence};
use crate::protocol::format;
use crate::scene::Scene;
use crate::scene::exercise::variant::Solution;
use crate::scene::picture::labels::message_label;
use crate::scene::play::Play;
use crate::scene::run::Run;
use crate::simulation::story_timing::will_be_lost_on_arrival;
use crate::simulation::world::{Envelope, World};
use crate::story::record::{BeatScript, EventPhrase, phrase_for_event};
use crate::story::sentences::describe_event;

/// Lists the variants of an exercise: the state of each, and its answers with their reasons.
pub fn format_variants(scene: &Scene) -> String {
    let Some(play) = scene.play().filter(|_| scene.parsed.exercise.is_some()) else {
        return String::new();
    };
    if scene.exercise_variants().is_empty() {
        return "    no variants yet; build the deck to generate them\n".to_string();
    }
    let mut text = String::new();
    for (number, variant) in (1..).zip(scene.exercise_variants()) {
        text.push_str(&format!("{number:>2}. {}\n", strip_tags(&variant.ask)));
        for (id, name) in play.rules().actor_names() {
            let state = &variant.world.actors[id];
            let registers = play.rules().role(id).registers.iter().zip(&state.registers);
            let values = registers.map(|(register, value)| {
                let value = format::format_value(&play.program, &play.cluster, value);
                format!("{} {value}", register.name)
            });
            let values = values.chain((!state.alive).then(|| "crashed".to_string()));
            text.push_str(&format!(
                "      {name}: {}\n",
                values.collect::<Vec<_>>().join("; ")
            ));
        }
        for part in &variant.parts {
            let answer = match &part.solution {
                Solution::Possible(true) => "yes",
                Solution::Possible(false) => "no",
                Solution::Value { text, .. } => text,
            };
            let line = format!("    - {} → {answer}. {}", part.label, part.reason);
            text.push_str(&format!("{}\n", strip_tags(line.trim_end())));
        }
        for run in &variant.runs {
            text.push_str(&format!("      run: {}\n", run.sentences.join(" ")));
        }
    }
    text
}

/// Returns sanitized HTML as plain text.
fn strip_tags(html: &str) -> String {
    let mut pieces = html.split('<');
    let first = pieces.next().unwrap_or_default();
    let rest = pieces.map(|piece| piece.split_once('>').map_or("", |(_, after)| after));
    let text: String = [first].into_iter().chain(rest).collect();
    text.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&")
}

/// Lists each sentence, the events during it, the labelled registers that it changes, and the
/// messages in flight when it ends; then the answers, with a tick at the right one.
pub fn format_transcript(run: &Run) -> String {
    let play = &run.play;
    let mut text = String::new();
    let states = play.story_states();

    for (index, beat) in play.story.beats.iter().enumerate() {
        text.push_str(&format!("{:>2}. {}\n", index + 1, beat.text));

        for event in play.story.events_of_beat(index) {
            if let Some(description) = describe_event(&play.words, play.rules(), event) {
                let phrase = phrase_for_event(play.rules(), event)
                    .filter(|_| !play.is_scripted())
                    .map_or(String::new(), |it| format!("  `{}`", it.text));
                text.push_str(&format!("      - {description}{phrase}\n"));
            }
        }

        for entry in states.format_changes(index, &|it| play.has_label(it)) {
            text.push_str(&format!("      changes {entry}\n"));
        }

        let world = states.world_after(index);
        let flying: Vec<String> = world
            .flying
            .iter()
            .map(|one| describe_message_in_flight(play, world, one))
            .collect();
        if !flying.is_empty() {
            text.push_str(&format!("      on the way: {}\n", flying.join("; ")));
        }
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

fn describe_message_in_flight(play: &Play, world: &World, envelope: &Envelope) -> String {
    let label = message_label(&play.program, &play.cluster, envelope);
    let [from, to] = [envelope.from, envelope.to]
        .map(|actor| format::actor_display_name(&play.program, &play.cluster, actor));
    let is_lost = will_be_lost_on_arrival(play.rules(), world, envelope);
    let lost = if is_lost { " (will be lost)" } else { "" };
    format!("{label}, {from} to {to}{lost}")
}

/// Returns the TOML for a first draft of a story, made of the sentences of the protocol.
pub fn draft_story_toml(play: &Play) -> String {
    let beats = play.story.beats.iter().enumerate().map(|(index, beat)| {
        let phrases = play
            .story
            .events_of_beat(index)
            .iter()
            .filter_map(|event| phrase_for_event(play.rules(), event));

        // Clicks and faults go into `do`, and everything that follows from them into `until`.
        let (does, until): (Vec<EventPhrase>, _) = phrases.partition(|phrase| phrase.is_manual);
        let texts =
            |phrases: Vec<EventPhrase>| phrases.into_iter().map(|phrase| phrase.text).collect();
        Sentence {
            say: beat.text.clone(),
            wording: BeatScript {
                does: texts(does),
                until: texts(until),
            },
            changes: Vec::new(),
        }
    });
    format!(
        "{}\n",
        story_source::format_story_as_toml(&beats.collect::<Vec<Sentence>>())
    )
}
