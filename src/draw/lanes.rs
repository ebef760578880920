//! Turns a run into a space-time diagram: one lane per actor, time running downwards, and an arrow
//! for each message from the moment it is sent to the moment it arrives. Numbers refer to the
//! sentences of the story, and a line across all lanes marks where the run violates a claim or
//! reaches a goal. Another one marks the beginning of a loop that repeats for ever.
//!
//! The font size does not depend on the number of lanes because all lanes share one width. The text
//! of a message is written above the moment at which it is sent, on as many lines as needed to keep
//! texts apart. Time in which nothing happens is compressed.
//!
//! `web/player/draw/lanes.js` draws the same diagram for the run that a reader plays.

use crate::draw::in_html;
use crate::draw::look::{Look, Looks};
use crate::protocol::show;
use crate::protocol::value::ActorId;
use crate::scene::play::Play;
use crate::scene::shown::message;
use crate::simulation::fault::Fault;
use crate::simulation::timeline::Timeline;
use crate::simulation::world::{Envelope, EnvelopeId, Step};
use crate::story::sentences::Moment;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use svg::Node;
use svg::node::element::{Group, Path, SVG, Text, Use};

/// The total width of the lanes, on screens and on paper.
const WIDTH: i32 = 420;
const WIDTH_PAPER: i32 = 560;
/// The minimum width of a lane. With many actors, the diagram gets wider.
const LANE_MIN: i32 = 36;
/// The height of the row with the names of the lanes.
const NAMES: i32 = 28;
/// The distance from one moment to the next: the minimum, the minimum before a numbered moment, and
/// the maximum that elapsed time alone can add.
const ROW: i32 = 8;
const ROW_TOLD: i32 = 18;
const ROW_MAX: i32 = 44;
/// Between these limits, this many milliseconds make one unit.
const MS: i32 = 20;
/// The line height of message texts, and the distance of the lowest line from its moment.
const LINE: i32 = 15;
const ABOVE: i32 = 9;
/// The estimated width of a character.
const LETTER: i32 = 7;
/// The length of an arm of the cross that marks a crash.
const ARM: i32 = 7;
/// The colour of lines if the page's CSS is blocked.
const UNSTYLED: &str = "currentColor";
/// The maximum height of the slice of a diagram on one sheet of paper.
const PIECE_MAX: i32 = 720;

/// Draws the run of `play`, whose story is `story`: the names of the lanes, then the lanes.
pub fn draw(play: &Play, looks: &Looks, story: &[Moment]) -> String {
    let lanes = Lanes::of(play, looks, story, WIDTH);
    let svg = lanes.svg(0..lanes.end).add(lanes.all(story));
    lanes.names(looks) + &in_html(svg.into(), looks)
}

/// The slice of a diagram on one sheet of paper, and the sentences that belong to it.
pub struct Piece {
    /// The names and lanes as SVG.
    pub svg: String,
    /// The indices of the sentences in the story.
    pub told: Range<usize>,
}

/// Draws the diagram in slices that fit on sheets of paper. Only the first contains the drawing;
/// the others refer to it by `id`, which must be unique in the document.
pub fn on_paper(play: &Play, looks: &Looks, story: &[Moment], id: &str) -> Vec<Piece> {
    let lanes = Lanes::of(play, looks, story, WIDTH_PAPER);
    let mut slices: Vec<Piece> = Vec::new();
    let mut top = 0;
    let mut first_sentence = 0;
    while top < lanes.end {
        // Cut between two moments, after the last one that fits.
        let last = lanes
            .y
            .values()
            .rfind(|y| **y + ROW > top && **y + ROW <= top + PIECE_MAX);
        let bottom = match last {
            Some(y) if top + PIECE_MAX < lanes.end => y + ROW,
            _ => lanes.end,
        };

        let count = story[first_sentence..]
            .iter()
            .take_while(|moment| lanes.y[&moment.at] < bottom)
            .count();

        let svg = lanes.svg(top..bottom);
        let svg = if slices.is_empty() {
            // Styles apply inside a `<use>` only through classes on the copied element itself.
            svg.add(lanes.all(story).set("id", id).set("class", "lanes"))
        } else {
            svg.add(Use::new().set("href", format!("#{id}")))
        };
        let svg = lanes.names(looks) + &in_html(svg.into(), looks);
        slices.push(Piece {
            svg,
            told: first_sentence..first_sentence + count,
        });
        (top, first_sentence) = (bottom, first_sentence + count);
    }
    slices
}

/// The layout of a space-time diagram.
struct Lanes<'a> {
    play: &'a Play,
    run: &'a Timeline,
    looks: Vec<Look>,
    width: i32,
    /// The texts of messages, by the moment at which they are sent.
    labels: BTreeMap<u32, Vec<Label>>,
    /// The y coordinate of each moment.
    y: BTreeMap<u32, i32>,
    end: i32,
}

/// The text of a message, or of several with the same text that are sent together.
struct Label {
    from: ActorId,
    words: String,
    left: i32,
    /// The text line above the moment, counted from the bottom.
    line: i32,
}

impl<'a> Lanes<'a> {
    fn of(play: &'a Play, looks: &Looks, story: &[Moment], width: i32) -> Lanes<'a> {
        let roles = play.program.roles.iter();
        let mut lanes = Lanes {
            play,
            run: &play.story.run,
            looks: roles.map(|role| looks.get(&role.name)).collect(),
            width: width.max(LANE_MIN * i32::from(play.cluster.size())),
            labels: BTreeMap::new(),
            y: BTreeMap::new(),
            end: 0,
        };
        lanes.say();

        let numbered: BTreeSet<u32> = story.iter().map(|moment| moment.at).collect();

        let mut y = 0;
        let mut previous = 0;
        for moment in lanes.moments() {
            let labels = lanes.labels.get(&moment).into_iter().flatten();
            let lines = labels.map(|label| label.line + 1).max();
            let lines = lines.map_or(0, |lines| lines * LINE + 4);

            let row = if numbered.contains(&moment) {
                ROW_TOLD
            } else {
                ROW
            };

            let time = i32::try_from(moment - previous).unwrap_or(i32::MAX) / MS;
            y += (row + lines).max(time.min(ROW_MAX));
            lanes.y.insert(moment, y);
            previous = moment;
        }
        lanes.end = y + ROW_TOLD;
        lanes
    }

    /// Returns every moment at which a message is sent or arrives, or something else happens.
    fn moments(&self) -> BTreeSet<u32> {
        let mut moments: BTreeSet<u32> = [0].into();
        moments.extend(self.play.story.events().iter().map(|event| event.at));

        // Arrows of messages still in flight when the run stops end there.
        let last = moments.last().copied().unwrap_or(0);
        let flights = self.run.flights.values().filter(|(left, _)| *left <= last);
        moments.extend(flights.flat_map(|(left, arrives)| [*left, (*arrives).min(last)]));
        moments
    }

    /// Places the labels of messages. A message to several actors is labelled once, on the first
    /// arrow.
    fn say(&mut self) {
        let mut labels: BTreeMap<u32, Vec<Label>> = BTreeMap::new();
        for (envelope, _) in self.flown() {
            let (left, _) = self.run.flights[&envelope.id];
            let text = message(&self.play.program, &self.play.cluster, envelope);
            let here = labels.entry(left).or_default();

            let is_same = |other: &Label| other.from == envelope.from && other.words == text;
            if here.iter().any(is_same) {
                continue;
            }

            let width = width(&text);
            let from = self.x(envelope.from);
            let is_to_left = self.x(envelope.to) < from;
            let beside = if is_to_left {
                from - 5 - width
            } else {
                from + 5
            };

            let left = beside.min(self.width - width).max(0);

            // The lowest line on which it overlaps no other label.
            let near = here.iter().filter(|other| {
                let right = other.left + self::width(&other.words);
                other.left < left + width + LETTER && left < right + LETTER
            });
            let taken: BTreeSet<i32> = near.map(|other| other.line).collect();
            let line = (0..)
                .find(|line| !taken.contains(line))
                .expect("one of all is free");

            here.push(Label {
                from: envelope.from,
                words: text,
                left,
                line,
            });
        }

        self.labels = labels;
    }

    fn x(&self, actor: ActorId) -> i32 {
        self.width * (2 * i32::from(actor.0) + 1) / (2 * i32::from(self.play.cluster.size()))
    }

    fn class(&self, actor: ActorId) -> &'static str {
        self.looks[usize::from(self.play.cluster.role(actor).0)].class
    }

    /// Draws the names of the lanes, as an SVG of their own.
    fn names(&self, looks: &Looks) -> String {
        let mut svg = SVG::new()
            .set("class", "names")
            .set("viewBox", format!("0 0 {} {NAMES}", self.width))
            .set("aria-hidden", "true");

        for actor in self.play.cluster.actors() {
            let name = show::initial(&self.play.program, &self.play.cluster, actor);
            let name = Text::new(name)
                .set("x", self.x(actor))
                .set("y", 19)
                .set("class", self.class(actor));
            svg = svg.add(name);
        }

        in_html(svg.into(), looks)
    }

    /// Creates an empty `<svg>` that shows this vertical range of the diagram.
    fn svg(&self, Range { start, end }: Range<i32>) -> SVG {
        let view = format!("0 {start} {} {}", self.width, end - start);
        SVG::new()
            .set("class", "lanes")
            .set("viewBox", view)
            .set("role", "img")
            .set("aria-label", self.play.words.of("diagram_described"))
    }

    /// Draws everything except the names.
    fn all(&self, story: &[Moment]) -> Group {
        let mut body = Group::new();
        for actor in self.play.cluster.actors() {
            body = body.add(self.lane(actor));
        }
        for group in self.messages() {
            body = body.add(group);
        }

        for (moment, labels) in &self.labels {
            for Label {
                words, left, line, ..
            } in labels
            {
                let y = self.y[moment] - ABOVE - line * LINE;
                body = body.add(Text::new(words.as_str()).set("x", *left).set("y", y));
            }
        }

        for (number, moment) in (1..).zip(story) {
            let x = self.x(moment.actor);
            let y = self.y[&moment.at] + 5;
            body = body.add(mark(format!("{number}"), x, y));
        }

        if let Some(verdict) = &self.play.story.verdict {
            let events = self.play.story.events();
            let sign = if verdict.is_goal { "●" } else { "✕" };
            let mut end = Group::new().set("data-end", sign).set("stroke", UNSTYLED);
            let last = Some((sign, events[verdict.event].at));
            let repeats = verdict.repeats_from.map(|index| ("↻", events[index].at));

            for (sign, moment_ms) in [last, repeats].into_iter().flatten() {
                let y = self.y[&moment_ms];
                end = end
                    .add(Path::new().set("d", format!("M0 {y}H{}", self.width)))
                    .add(Text::new(sign).set("x", 2).set("y", y - 4));
            }
            body = body.add(end);
        }

        body
    }

    /// Draws a lane, dashed while its actor is down or isolated, with a cross where it crashes.
    fn lane(&self, actor: ActorId) -> Group {
        let x = self.x(actor);
        let opening = &self.play.opening.actors[actor];
        let mut lane = String::new();
        let mut down = String::new();
        let mut isolated = String::new();
        let mut crosses = String::new();

        // The y coordinates at which the actor last crashed or restarted, and became isolated.
        let mut from = 0;
        let mut alive = opening.alive;
        let mut isolated_since = opening.is_cut_off().then_some(0);

        for event in self.play.story.events() {
            let Step::Actor(fault, who) = event.step else {
                continue;
            };
            if who != actor {
                continue;
            }

            let y = self.y[&event.at];
            match fault {
                Fault::Kill | Fault::Restart => {
                    let path = if alive { &mut lane } else { &mut down };
                    path.push_str(&format!("M{x} {from}V{y}"));
                    if fault == Fault::Kill && alive && y < self.end {
                        crosses.push_str(&cross(x, y));
                    }
                    (from, alive) = (y, fault == Fault::Restart);
                }
                Fault::Isolate | Fault::Split => {
                    isolated_since.get_or_insert(y);
                }
                Fault::Heal => {
                    let isolated_since = isolated_since.take().unwrap_or(y);
                    isolated.push_str(&format!("M{x} {isolated_since}V{y}"));
                }
                _ => {}
            }
        }

        let path = if alive { &mut lane } else { &mut down };
        path.push_str(&format!("M{x} {from}V{}", self.end));
        if let Some(isolated_since) = isolated_since {
            isolated.push_str(&format!("M{x} {isolated_since}V{}", self.end));
        }

        let mut group = Group::new().set("stroke", UNSTYLED);
        for (class, path) in [
            ("lane", lane),
            ("gone", down),
            ("cut", isolated),
            ("cross", crosses),
        ] {
            if !path.is_empty() {
                group = group.add(Path::new().set("class", class).set("d", path));
            }
        }
        group
    }

    /// Draws the arrows of all messages, grouped by the role of the sender. A lost message ends in
    /// a cross. The arrowheads come from CSS.
    fn messages(&self) -> Vec<Group> {
        let mut groups: BTreeMap<(&str, bool), Group> = BTreeMap::new();
        for (envelope, lost_at) in self.flown() {
            let (sent_ms, arrives) = self.run.flights[&envelope.id];

            let is_lost = lost_at.is_some();
            let arrives = lost_at.unwrap_or(arrives);
            let end = self.y.get(&arrives).copied().unwrap_or(self.end - ROW_TOLD);

            let x = self.x(envelope.from);
            let to = self.x(envelope.to);
            let line = Path::new().set("d", format!("M{x} {}L{to} {end}", self.y[&sent_ms]));

            let class = self.class(envelope.from);
            let group = groups.entry((class, is_lost)).or_insert_with(|| {
                let lost = if is_lost { " lost" } else { "" };
                Group::new()
                    .set("class", format!("{class}{lost}"))
                    .set("stroke", UNSTYLED)
            });
            group.append(line);
            if is_lost {
                group.append(Path::new().set("class", "cross").set("d", cross(to, end)));
            }
        }
        groups.into_values().collect()
    }

    /// Returns every message that is sent during the story, with the time at which it was lost, if
    /// that happens during the story too.
    fn flown(&self) -> Vec<(&'a Envelope, Option<u32>)> {
        let story_events = self.play.story.events();
        let sent: BTreeSet<EnvelopeId> = story_events
            .iter()
            .flat_map(|event| &event.happened.sent)
            .copied()
            .collect();

        let mut messages: Vec<(&Envelope, Option<u32>)> = Vec::new();

        for (index, event) in self.run.events.iter().enumerate() {
            let ends = matches!(event.step, Step::Deliver(_) | Step::Message(Fault::Drop, _));
            if let Some(envelope) = event.happened.envelope.as_ref()
                && ends
                && sent.contains(&envelope.id)
            {
                let is_lost = index < story_events.len() && event.happened.lost;
                messages.push((envelope, is_lost.then_some(event.at)));
            }
        }

        // If a run ends by returning to an earlier state, some messages are still in flight.
        let flying = self
            .run
            .world
            .flying
            .iter()
            .filter(|envelope| sent.contains(&envelope.id));
        messages.extend(flying.map(|envelope| (envelope, None)));
        messages.sort_by_key(|(envelope, _)| envelope.id);
        messages
    }
}

fn width(text: &str) -> i32 {
    LETTER * i32::try_from(text.chars().count()).unwrap_or(i32::MAX / 2 / LETTER)
}

fn mark(text: String, x: i32, y: i32) -> Text {
    Text::new(text).set("x", x).set("y", y).set("class", "mark")
}

fn cross(x: i32, y: i32) -> String {
    let (left, top, arm) = (x - ARM, y - ARM, 2 * ARM);
    format!("M{left} {top}l{arm} {arm}m0 -{arm}l-{arm} {arm}")
}
