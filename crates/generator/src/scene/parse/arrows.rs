//! Finds the messages that belong to a sentence: all that travel during it, or those that its key
//! `arrows` names.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::suggest;
use crate::scene::cast::Actor;
use crate::scene::parse::picture_keys::ActorResolver;
use crate::scene::picture::flight::{Arrow, FlightStatus};
use crate::scene::play::Play;
use crate::scene::schema::RawScene;
use crate::scene::{ParsedScene, View};
use crate::simulation::fault::Fault;
use crate::simulation::world::{Envelope, Step, World};
use crate::table::toml_reader::Spanned;
use std::collections::BTreeMap;

/// Advances `world` from the start of a beat to its end. Returns the messages that have travelled,
/// in the order of sending.
fn play_beat(play: &Play, beat_index: usize, world: &mut World) -> Vec<Arrow> {
    let mut travelled = BTreeMap::new();
    for event in play.story.events_of_beat(beat_index) {
        let ends = matches!(
            event.step,
            Step::Deliver(_) | Step::MessageFault(Fault::Drop, _)
        );
        if let Some(envelope) = event.outcome.envelope.as_ref().filter(|_| ends) {
            let status = match event.outcome.lost {
                true => FlightStatus::Lost,
                false => FlightStatus::Arrived,
            };
            travelled.insert(envelope.id, (envelope.clone(), status));
        }
        // This cannot fail: the same steps have been applied when the story was built.
        let _ = world.apply(play.rules(), event.step);
    }
    for envelope in &world.flying {
        travelled.insert(
            envelope.id,
            (envelope.clone(), FlightStatus::on_its_way(envelope)),
        );
    }
    travelled.into_values().collect()
}

/// Resolves `arrows`, by the index of each sentence that has the key. Errors go to `reader`.
pub(crate) fn resolve_arrows(
    raw: &RawScene,
    scene: &ParsedScene,
    reader: &Reader,
) -> BTreeMap<usize, Vec<Arrow>> {
    let mut chosen = BTreeMap::new();
    let has_key = raw.story.iter().any(|it| it.arrows.is_some());
    let Some(play) = scene.play.as_ref().filter(|_| has_key) else {
        return chosen;
    };

    let (mut world, mut beats) = (play.opening.clone(), Vec::new());
    // A story that could not be told has no beats, and has been reported.
    for (index, sentence) in raw.story.iter().take(play.story.beats.len()).enumerate() {
        beats.push(play_beat(play, index, &mut world));
        let Some(entries) = &sentence.arrows else {
            continue;
        };
        if scene.sequence_diagram.is_some() || scene.view == View::Cards {
            let message = "cards and lines always show all of their messages";
            let span = &entries.first().unwrap_or(&sentence.say).span;
            reader.error(span, message, "remove `arrows`");
            continue;
        }
        let found = entries.iter().filter_map(|entry| {
            Pattern::resolve(entry, scene, play, reader)?.find(&beats, entry, reader)
        });
        let by_id: BTreeMap<_, _> = found.flatten().map(|it| (it.0.id, it)).collect();
        chosen.insert(index, by_id.into_values().collect());
    }
    chosen
}

/// An entry of `arrows`: `vote`, `server 1 > server`, or `server 1 > server: vote`.
struct Pattern<'a> {
    scene: &'a ParsedScene,
    play: &'a Play,
    /// The possible senders and receivers.
    ends: Option<[Vec<Actor>; 2]>,
    name: Option<&'a str>,
}

impl<'a> Pattern<'a> {
    fn resolve(
        entry: &'a Spanned<String>,
        scene: &'a ParsedScene,
        play: &'a Play,
        reader: &Reader,
    ) -> Option<Pattern<'a>> {
        if entry.value.contains(['→', ',']) || entry.value.contains("->") {
            let message = format!(
                "`{}` is not the name or the route of a message",
                entry.value
            );
            let help = "write each by itself, as `name`, `sender > receiver` or \
                        `sender > receiver: name`";
            return reader.error(&entry.span, message, help).into_none();
        }
        let (route, name) = match entry.value.split_once(':') {
            Some((route, name)) => (Some(route), Some(name.trim())),
            None if entry.value.contains('>') => (Some(entry.value.as_str()), None),
            None => (None, Some(entry.value.trim())),
        };
        let names = play.program.messages.iter().map(String::as_str);
        if let Some(name) = name.filter(|name| names.clone().all(|it| it != *name)) {
            let message = format!("the protocol has no message `{name}`");
            let help = suggest::unknown_name_help(name, names);
            return reader.error(&entry.span, message, help).into_none();
        }

        let cast = &scene.cast;
        let resolve_end = |text: &str| {
            let (value, span) = (text.trim().to_string(), entry.span.clone());
            let actors = ActorResolver { reader, cast }.resolve_actors(&Spanned { value, span });
            Some(actors).filter(|it| !it.is_empty())
        };
        let ends = match route.map(|it| it.split_once('>')) {
            None => None,
            Some(Some((from, to))) => Some([resolve_end(from)?, resolve_end(to)?]),
            Some(None) => {
                let message = "this names no sender and receiver";
                let help = "write it like `client > server 1: request`, or only `request`";
                return reader.error(&entry.span, message, help).into_none();
            }
        };
        Some(Pattern {
            scene,
            play,
            ends,
            name,
        })
    }

    fn matches(&self, envelope: &Envelope) -> bool {
        let is_among = |id, actors: &[Actor]| {
            let actor = self.play.actor_id_to_cast_actor(&self.scene.cast, id);
            actor.is_some_and(|it| actors.contains(&it))
        };
        let name = &self.play.program.messages[envelope.message.name];
        self.name.is_none_or(|it| it == name)
            && (self.ends.iter())
                .all(|[from, to]| is_among(envelope.from, from) && is_among(envelope.to, to))
    }

    /// Returns the messages that match in the last of these beats that has any. Between two actors,
    /// that is only the latest, because they share a route.
    fn find(
        &self,
        beats: &[Vec<Arrow>],
        entry: &Spanned<String>,
        reader: &Reader,
    ) -> Option<Vec<Arrow>> {
        let found = beats.iter().rev().find_map(|arrows| {
            let matching = arrows.iter().filter(|(it, _)| self.matches(it));
            let by_route: BTreeMap<_, _> = matching.map(|it| ((it.0.from, it.0.to), it)).collect();
            (!by_route.is_empty()).then(|| by_route.into_values().cloned().collect())
        });
        if found.is_none() {
            let message = "the story has no such message up to the end of this sentence";
            let name = &self.scene.name;
            let help = format!("remove it; `synod tell {name}` lists what happens");
            reader.error(&entry.span, message, help);
        }
        found
    }
}
