//! Turns sentences and the events that they are about into the lines of a film, with their HTML.

use crate::film::{Line, LineRule};
use crate::narrator::News;
use crate::recording::Recording;
use crate::shots::RuleCard;
use crate::shots::pool::Pool;
use markup::code::highlight::escape_html;
use protocol::evaluate::Message;
use protocol::format::{actor_display_name, format_value};
use protocol::value::{ActorId, Value};
use scene::Picture;
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::find_word;
use scene::picture::frames::beats::PlayedEvent;
use scene::play::Play;
use scene::pseudocode::tracer::trace_event;
use simulation::timeline::Event;
use simulation::world::World;
use std::collections::BTreeMap;

/// A shorter value, such as `a` or `no`, may just as well be an ordinary word.
const COLOURED_CHARS_MIN: usize = 3;

/// The lines of a film.
pub(super) struct Lines<'a> {
    play: &'a Play,
    /// The values that have a colour in sentences, in lower case.
    values: Vec<(String, Fill)>,
    render_rule: &'a dyn Fn(RuleCard<'_>) -> String,
    lines: Pool<Line>,
    sentences: Pool<String>,
    cards: Pool<String>,
    /// The card of each event so far. Tracing and rendering are slow, and runs repeat each other.
    known_cards: BTreeMap<Cause, usize>,
}

/// All that decides what an event does.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Cause {
    actor: ActorId,
    registers: Vec<Value>,
    message: Option<(ActorId, Message)>,
    rule: Option<usize>,
    argument: Option<Value>,
    is_lost: bool,
}

impl<'a> Lines<'a> {
    pub fn new(
        picture: &Picture,
        play: &'a Play,
        render_rule: &'a dyn Fn(RuleCard<'_>) -> String,
    ) -> Lines<'a> {
        let actors = play.cluster().actors();
        let names: Vec<String> = actors
            .map(|actor| actor_display_name(play.program(), play.cluster(), actor))
            .collect();
        let words = picture.palette().words.iter().filter(|(word, _)| {
            word.starts_with(char::is_alphabetic)
                && word.chars().count() >= COLOURED_CHARS_MIN
                && !names.contains(word)
        });

        Lines {
            play,
            values: words
                .map(|(word, fill)| (word.to_ascii_lowercase(), *fill))
                .collect(),
            render_rule,
            lines: Pool::new(),
            sentences: Pool::new(),
            cards: Pool::new(),
            known_cards: BTreeMap::new(),
        }
    }

    pub fn add(&mut self, line: Line) -> usize {
        self.lines.add(line)
    }

    /// Adds the line about all that happens at a time, if anything in `news` does.
    pub fn add_events_at(
        &mut self,
        recording: &Recording,
        events: &[PlayedEvent<'_>],
        news: &[News],
        time_ms: u32,
    ) -> Option<usize> {
        let now: Vec<&News> = news.iter().filter(|news| news.time_ms == time_ms).collect();
        let first = now.first()?.event;
        let texts: Vec<&str> = now.iter().map(|news| news.text.as_str()).collect();
        let line = Line {
            sentence: Some(self.add_sentence(&texts.join(" "), recording.world_at(time_ms))),
            events: vec![list_actors(events[first].event)],
            rule: self.describe_rule(recording, events, Some(first)),
            ..Line::default()
        };
        Some(self.add(line))
    }

    /// Adds a sentence of the protocol. Its sign gets its colour, and so do the values that
    /// somebody holds in `world`. Any other, such as `paid`, may be meant as an ordinary word.
    pub fn add_sentence(&mut self, text: &str, world: &World) -> usize {
        let mut html = String::new();
        let mut rest = text;
        if let Some(sign) = text
            .chars()
            .next()
            .filter(|first| ['✓', '✕'].contains(first))
        {
            html = format!("<b data-sign='{sign}'>{sign}</b>");
            rest = &text[sign.len_utf8()..];
        }

        while let Some((start, end, fill)) = self.find_first_value(rest, world) {
            let [before, value] = [&rest[..start], &rest[start..end]].map(escape_html);
            html += &format!(
                "{before}<strong data-fill='{}'>{value}</strong>",
                fill.name()
            );
            rest = &rest[end..];
        }
        self.sentences.add(html + &escape_html(rest))
    }

    /// Returns the start, the end and the colour of the first value in a text that is held.
    fn find_first_value(&self, text: &str, world: &World) -> Option<(usize, usize, Fill)> {
        // A value may begin a sentence. Lowering only ASCII keeps the byte offsets.
        let text = text.to_ascii_lowercase();
        let found = self.values.iter().filter_map(|(word, fill)| {
            let start = find_word(&text, word)?;
            self.is_held(word, world)
                .then_some((start, start + word.len(), *fill))
        });
        found.min_by_key(|(start, ..)| *start)
    }

    /// Returns whether a register of any actor has a value, also as a part of a list or a record.
    fn is_held(&self, word: &str, world: &World) -> bool {
        let mut values = world.actors.iter().flat_map(|actor| actor.registers.iter());
        values.any(|value| {
            let text = format_value(self.play.program(), self.play.cluster(), value);
            find_word(&text.to_ascii_lowercase(), word).is_some()
        })
    }

    /// Describes the rule of the event with this index, or that there is none.
    pub fn describe_rule(
        &mut self,
        recording: &Recording,
        events: &[PlayedEvent<'_>],
        index: Option<usize>,
    ) -> LineRule {
        let Some(index) = index else {
            return self.describe_card(RuleCard::Empty);
        };

        let PlayedEvent { event, sent, .. } = &events[index];
        let mut actors = list_actors(event);
        actors.extend(sent.iter().map(|envelope| envelope.to.0));
        LineRule {
            card: self.add_card_of_event(recording, index),
            is_pending: false,
            actors,
            listed: self.position_in_source(event),
        }
    }

    /// Describes a card that is about no event.
    pub fn describe_card(&mut self, card: RuleCard<'_>) -> LineRule {
        LineRule {
            card: self.cards.add((self.render_rule)(card)),
            ..LineRule::default()
        }
    }

    fn add_card_of_event(&mut self, recording: &Recording, index: usize) -> usize {
        let event = &recording.events()[index];
        let before = recording.world_before(index);
        let outcome = &event.outcome;
        let envelope = outcome.envelope.as_ref();
        let cause = Cause {
            actor: outcome.actor,
            registers: before.actors[outcome.actor].registers.to_vec(),
            message: envelope.map(|envelope| (envelope.from, envelope.message.clone())),
            rule: outcome.rule,
            argument: outcome.argument.clone(),
            is_lost: outcome.lost,
        };

        *self.known_cards.entry(cause).or_insert_with(|| {
            let trace = trace_event(self.play, before, event);
            let card = trace
                .as_ref()
                .map_or(RuleCard::Empty, |trace| RuleCard::Traced(event, trace));
            self.cards.add((self.render_rule)(card))
        })
    }

    /// Returns the position of an event's rule in the listing. The choice of a first value is not
    /// there, because it belongs to a register.
    pub fn position_in_source(&self, event: &Event) -> Option<usize> {
        let index = event.outcome.rule?;
        let role = self.play.cluster().role_of(event.outcome.actor);
        let roles = &self.play.program().roles;
        let earlier = roles.iter().take(usize::from(role.0));
        let n_earlier = earlier
            .flat_map(|role| &role.rules)
            .filter(|rule| rule.register_chosen_at_start().is_none())
            .count();
        let is_listed = roles[role].rules[index]
            .register_chosen_at_start()
            .is_none();
        is_listed.then_some(n_earlier + index)
    }

    /// Returns the lines, and the HTML of their sentences and their cards.
    pub fn into_lists(self) -> (Vec<Line>, Vec<String>, Vec<String>) {
        (
            self.lines.into_list(),
            self.sentences.into_list(),
            self.cards.into_list(),
        )
    }
}

/// Returns the actor of an event, and then the sender of its message if it has one.
pub(super) fn list_actors(event: &Event) -> Vec<u8> {
    let mut actors = vec![event.outcome.actor.0];
    actors.extend(
        event
            .outcome
            .envelope
            .iter()
            .map(|envelope| envelope.from.0),
    );
    actors
}
