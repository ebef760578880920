//! Turns the key `arrows` of each sentence into the messages that its picture shows.
//!
//! The story is replayed beat by beat, to learn which messages travel in each. An entry of `arrows`
//! is a pattern, which picks its matches from the latest beat that has any.

use crate::View;
use crate::appearance::flight::{Arrow, FlightStatus};
use crate::cast::{Actor, Cast};
use crate::parse::options::resolve_message;
use crate::parse::picture_keys::ActorResolver;
use crate::parse::playing_picture::PlayingPicture;
use crate::play::Play;
use crate::schema::RawScene;
use diagnostic::Span;
use diagnostic::reader::Reader;
use simulation::fault::Fault;
use simulation::world::{Envelope, Step, World};
use std::collections::BTreeMap;
use table::toml_reader::Spanned;

/// Resolves `arrows`, by the index of each sentence that has the key. Errors go to `reader`.
pub(super) fn resolve_arrows(
    raw: &RawScene,
    scene: PlayingPicture<'_>,
    reader: &Reader,
) -> BTreeMap<usize, Vec<Arrow>> {
    let mut chosen = BTreeMap::new();
    let play = scene.play;
    if raw.story.iter().all(|sentence| sentence.arrows.is_none()) {
        return chosen;
    }

    let mut world = play.opening().world().clone();
    let mut beats = Vec::new();
    // A story that could not be told has no beats, and has been reported.
    for (index, sentence) in raw.story.iter().take(play.story().beats.len()).enumerate() {
        beats.push(play_beat(play, index, &mut world));

        let Some(entries) = &sentence.arrows else {
            continue;
        };
        if scene.depiction.sequence_diagram().is_some() || scene.appearance.view == View::Cards {
            let message = "cards and lines always show all of their messages";
            let span = &entries.first().unwrap_or(&sentence.say).span;
            reader.error(span, message, "remove `arrows`");
            continue;
        }
        chosen.insert(index, choose_arrows(entries, &beats, scene, reader));
    }
    chosen
}

/// Returns whether a text has a list or an arrow that an entry of `arrows` cannot have.
pub(super) fn has_foreign_separator(text: &str) -> bool {
    text.contains(['→', ',']) || text.contains("->")
}

/// Advances `world` from the start of a beat to its end. Returns the messages that have travelled,
/// in the order of sending.
fn play_beat(play: &Play, beat_index: usize, world: &mut World) -> Vec<Arrow> {
    let mut travelled = BTreeMap::new();
    for event in play.story().events_of_beat(beat_index) {
        let ends_flight = matches!(
            event.step,
            Step::Deliver(_) | Step::MessageFault(Fault::Drop, _)
        );
        if ends_flight && let Some(envelope) = &event.outcome.envelope {
            let status = if event.outcome.lost {
                FlightStatus::Lost
            } else {
                FlightStatus::Arrived
            };
            travelled.insert(envelope.id, (envelope.clone(), status));
        }
        // This cannot fail: the same steps have been applied when the story was built.
        let _ = world.apply(play.rules(), event.step);
    }

    for envelope in &world.flying {
        let status = FlightStatus::on_its_way(envelope);
        travelled.insert(envelope.id, (envelope.clone(), status));
    }
    travelled.into_values().collect()
}

/// Returns the messages that the entries of one sentence pick from the beats so far, each once and
/// in the order of sending.
fn choose_arrows(
    entries: &[Spanned<String>],
    beats: &[Vec<Arrow>],
    scene: PlayingPicture<'_>,
    reader: &Reader,
) -> Vec<Arrow> {
    let mut by_id = BTreeMap::new();
    for entry in entries {
        let Some(pattern) = ArrowPattern::resolve(entry, scene.cast, scene.play, reader) else {
            continue;
        };

        let matches = pattern.latest_matches(beats);
        if matches.is_empty() {
            let message = "the story has no such message up to the end of this sentence";
            let name = scene.name;
            let help = format!("remove it; `synod tell {name}` lists what happens");
            reader.error(&entry.span, message, help);
        }
        for (envelope, status) in matches {
            by_id.insert(envelope.id, (envelope, status));
        }
    }
    by_id.into_values().collect()
}

/// An entry of `arrows`: `vote`, `server 1 > server`, or `server 1 > server: vote`.
struct ArrowPattern<'a> {
    play: &'a Play,
    /// Between whom the message travels; `None` for anyone.
    ends: Option<PatternEnds>,
    /// The name of the message; `None` for any.
    name: Option<&'a str>,
}

/// The actors that the two sides of `sender > receiver` stand for.
struct PatternEnds {
    senders: Vec<Actor>,
    receivers: Vec<Actor>,
}

impl<'a> ArrowPattern<'a> {
    fn resolve(
        entry: &'a Spanned<String>,
        cast: &Cast,
        play: &'a Play,
        reader: &Reader,
    ) -> Option<ArrowPattern<'a>> {
        if has_foreign_separator(&entry.value) {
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
        if let Some(name) = name {
            resolve_message(play.program(), name, &entry.span, reader)?;
        }
        let ends = match route {
            Some(route) => Some(resolve_ends(route, &entry.span, cast, reader)?),
            None => None,
        };
        Some(ArrowPattern { play, ends, name })
    }

    /// Returns the messages that match in the last of these beats that has any. Between two actors,
    /// that is the latest of each kind; `picture/frames/same_wire.rs` adds the others that matter.
    fn latest_matches(&self, beats: &[Vec<Arrow>]) -> Vec<Arrow> {
        for arrows in beats.iter().rev() {
            let mut by_route = BTreeMap::new();
            for arrow in arrows {
                let (envelope, _) = arrow;
                if self.matches(envelope) {
                    by_route.insert((envelope.from, envelope.to, envelope.message.name), arrow);
                }
            }
            if !by_route.is_empty() {
                return by_route.into_values().cloned().collect();
            }
        }
        Vec::new()
    }

    fn matches(&self, envelope: &Envelope) -> bool {
        let name = &self.play.program().messages[envelope.message.name];
        if self.name.is_some_and(|wanted| wanted != name) {
            return false;
        }
        let Some(ends) = &self.ends else { return true };
        let roster = self.play.roster();
        ends.senders.contains(&roster.sender(envelope))
            && ends.receivers.contains(&roster.receiver(envelope))
    }
}

/// Resolves `sender > receiver`. Returns `None` after the first error.
fn resolve_ends(route: &str, span: &Span, cast: &Cast, reader: &Reader) -> Option<PatternEnds> {
    let Some((from, to)) = route.split_once('>') else {
        let message = "this names no sender and receiver";
        let help = "write it like `client > server 1: request`, or only `request`";
        return reader.error(span, message, help).into_none();
    };

    let resolver = ActorResolver { reader, cast };
    let senders = resolver.resolve_actors_at(from, span);
    if senders.is_empty() {
        return None;
    }
    let receivers = resolver.resolve_actors_at(to, span);
    if receivers.is_empty() {
        return None;
    }
    Some(PatternEnds { senders, receivers })
}
