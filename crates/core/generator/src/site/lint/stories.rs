//! Warns about stories that are hard to follow.

use diagnostic::{Diagnostic, Diagnostics, truncate_for_message};
use protocol::format;
use protocol::program::{Rule, Trigger};
use protocol::value::{ActorId, Value};
use scene::play::Play;
use simulation::timeline::Event;
use simulation::world::World;
use story::Until;

/// The maximum number of words in a step of a story: about two lines below the picture.
const WORDS_MAX: usize = 30;
/// The maximum number of sentences in a story that an audience can follow.
const SENTENCES_MAX: usize = 12;
/// The maximum time for which one sentence is shown, in milliseconds.
const BEAT_MS_MAX: u32 = 8_000;

/// Warns about things that make a story hard to follow.
pub(super) fn lint_story(play: &Play, diagnostics: &mut Diagnostics) {
    let mut start_ms = 0;
    let beats = play
        .story()
        .beats
        .iter()
        .zip(&play.story().schedule.beat_ends_ms);
    for (index, (beat, end_ms)) in beats.enumerate() {
        let duration_ms = end_ms - start_ms;
        start_ms = *end_ms;

        let Some(say) = &beat.say else { continue };
        let mut warn = |message: String, help: &str| {
            diagnostics.push(Diagnostic::warning(say.span.clone(), message).help(help));
        };

        let words = beat.text.split_whitespace().count();
        if words > WORDS_MAX {
            let message = format!("this sentence has {words} words");
            warn(
                message,
                "shorten or split it; about 30 words fit on the two lines below the picture",
            );
        } else if duration_ms > BEAT_MS_MAX {
            let message = format!(
                "this sentence takes {} s to play",
                duration_ms.div_ceil(1_000)
            );
            warn(
                message,
                "split it into two sentences, each with its own `until`",
            );
        }

        // Warn once, at the first sentence beyond the limit.
        if index == SENTENCES_MAX {
            let message = format!("this story has {} sentences", play.story().beats.len());
            warn(
                message,
                "an audience can follow about 12; move the rest to another slide",
            );
        }

        let waits_for_rest = beat.until.iter().any(|until| matches!(until, Until::Rest));
        if waits_for_rest && play.story().events_of_beat(index).is_empty() {
            let message = "nothing happens during this sentence, although it waits for `rest`";
            let help = match find_timed_action_after_beat(play, index) {
                Some(action) => format!(
                    "no message was in flight, but an actor is waiting for a timer; to see it \
                     act, write `until = \"{action}\"`"
                ),
                None => {
                    "no message was in flight; remove `until`, or start an action with `do`".into()
                }
            };
            warn(message.to_string(), &help);
        }

        for actor in mentioned_idle_actors(play, index) {
            let sentence = truncate_for_message(&beat.text);
            let message = format!("“{sentence}” mentions {actor}, which does nothing during it");
            warn(
                message,
                "run `synod tell` to see what happens during each sentence",
            );
        }
    }
}

/// Returns an action with an `after` delay that is enabled at the end of a beat, in the syntax of
/// `until`.
fn find_timed_action_after_beat(play: &Play, beat_index: usize) -> Option<String> {
    let mut world = play.opening().world().clone();
    let n_events: usize = (0..=beat_index)
        .map(|beat_index| play.story().events_of_beat(beat_index).len())
        .sum();
    for event in &play.story().events()[..n_events] {
        world.apply(play.rules(), event.step).ok()?;
    }

    let mut actors = play.cluster().actors();
    actors.find_map(|actor| find_enabled_timed_action(play, &world, actor))
}

/// Returns an enabled action of `actor` with an `after` delay, as `actor: action`.
fn find_enabled_timed_action(play: &Play, world: &World, actor: ActorId) -> Option<String> {
    if !world.actors[actor].alive {
        return None;
    }

    let role = &play.program().roles[play.cluster().role_of(actor)];
    let enabled = world
        .rule_evaluator(play.rules(), actor)
        .enabled_actions()
        .ok()?;
    let rules = enabled.iter().map(|choice| &role.rules[choice.rule]);
    let action = rules
        .filter(|rule| matches!(rule.trigger, Trigger::Action { after: Some(_), .. }))
        .find_map(Rule::action_name)?;

    let name = format::actor_source_name(play.program(), play.cluster(), actor);
    Some(format!("{name}: {action}"))
}

/// Returns the names of the actors that a sentence mentions although they do nothing in its beat
/// and the beat does not wait for them. A beat about something that never happens is exempt,
/// because idleness may be its point.
fn mentioned_idle_actors(play: &Play, beat_index: usize) -> Vec<String> {
    let beat = &play.story().beats[beat_index];
    let events = play.story().events_of_beat(beat_index);
    let is_never = |until: &Until| matches!(until, Until::Never(_));
    if events.is_empty() || beat.until.iter().any(is_never) {
        return Vec::new();
    }

    let idle = play.cluster().actors().filter(|actor| {
        let mut events = events.iter();
        !beat.look.contains(actor) && !events.any(|event| is_involved_in_event(*actor, event))
    });
    let text = beat.text.to_lowercase();
    // "The client" is often mentioned in passing, unlike "client 1" or "Alice".
    idle.map(|actor| {
        format::format_untranslated(play.program(), play.cluster(), &Value::Actor(actor))
    })
    .filter(|name| contains_whole_word(&text, &name.to_lowercase()))
    .collect()
}

fn is_involved_in_event(actor: ActorId, event: &Event) -> bool {
    let outcome = &event.outcome;
    let sender = outcome.envelope.as_ref().map(|envelope| envelope.from);
    // A message can be about an actor that is down: "this belongs to replica 3".
    let carried = outcome
        .envelope
        .iter()
        .flat_map(|envelope| &envelope.message.carries);
    let is_named = carried
        .chain(&outcome.argument)
        .any(|value| *value == Value::Actor(actor));
    outcome.actor == actor || sender == Some(actor) || is_named
}

/// Returns whether `text` contains `name`, and not only as a part of another word.
fn contains_whole_word(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(offset, name)| {
        let (before, after) = (&text[..offset], &text[offset + name.len()..]);
        !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
    })
}
