//! Turns a run into a space-time diagram: one lane per actor, time running downwards, and an arrow
//! for each message from the moment it is sent to the moment it arrives. Numbers refer to the
//! sentences of the story, and a line across all lanes marks where the run violates a claim or
//! reaches a goal. Another one marks the beginning of a loop that repeats for ever.
//!
//! The font size does not depend on the number of lanes because all lanes share one width. The text
//! of a message is written above the moment at which it is sent, on as many lines as needed to keep
//! texts apart. Time in which nothing happens is compressed.
//!
//! `web/player/draw/space_time_diagram.js` draws the same diagram for the run that a reader plays.

use crate::draw::style::look::{RoleLook, RoleLooks};
use crate::draw::to_inline_svg;
use crate::protocol::format;
use crate::protocol::value::ActorId;
use crate::scene::picture::labels::message_label;
use crate::scene::play::Play;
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
const LANE_WIDTH_MIN: i32 = 36;
/// The height of the row with the names of the lanes.
const HEADER_HEIGHT: i32 = 28;
/// The distance from one moment to the next: the minimum, the minimum before a numbered moment, and
/// the maximum that elapsed time alone can add.
const ROW_MIN: i32 = 8;
const ROW_NUMBERED_MIN: i32 = 18;
const ROW_MAX: i32 = 44;
/// Between these limits, this many milliseconds make one unit.
const MS_PER_UNIT: i32 = 20;
/// The line height of message texts, and the distance of the lowest line from its moment.
const LINE_HEIGHT: i32 = 15;
const LABEL_GAP: i32 = 9;
/// The estimated width of a character.
const CHAR_WIDTH: i32 = 7;
/// The length of an arm of the cross that marks a crash.
const CROSS_ARM: i32 = 7;
/// The colour of lines if the page's CSS is blocked.
const FALLBACK_STROKE: &str = "currentColor";
/// The maximum height of the slice of a diagram on one sheet of paper.
const SLICE_HEIGHT_MAX: i32 = 720;

/// Draws the run of `play`, whose story is `story`: the names of the lanes, then the lanes.
pub fn draw_space_time_diagram(play: &Play, looks: &RoleLooks, story: &[Moment]) -> String {
    let lanes = SpaceTimeDiagram::lay_out(play, looks, story, WIDTH);
    let svg = lanes
        .empty_svg_for_y_range(0..lanes.height)
        .add(lanes.draw_body(story));
    lanes.draw_actor_name_header(looks) + &to_inline_svg(svg.into(), looks)
}

/// The slice of a diagram on one sheet of paper, and the sentences that belong to it.
pub struct DiagramSlice {
    /// The names and lanes as SVG.
    pub svg: String,
    /// The indices of the sentences in the story.
    pub sentences: Range<usize>,
}

/// Draws the diagram in slices that fit on sheets of paper. Only the first contains the drawing;
/// the others refer to it by `id`, which must be unique in the document.
pub fn draw_diagram_in_page_slices(
    play: &Play,
    looks: &RoleLooks,
    story: &[Moment],
    id: &str,
) -> Vec<DiagramSlice> {
    let lanes = SpaceTimeDiagram::lay_out(play, looks, story, WIDTH_PAPER);
    let mut slices: Vec<DiagramSlice> = Vec::new();
    let mut top = 0;
    let mut first_sentence = 0;
    while top < lanes.height {
        // Cut between two moments, after the last one that fits.
        let last = lanes
            .moment_y
            .values()
            .rfind(|y| **y + ROW_MIN > top && **y + ROW_MIN <= top + SLICE_HEIGHT_MAX);
        let bottom = match last {
            Some(y) if top + SLICE_HEIGHT_MAX < lanes.height => y + ROW_MIN,
            _ => lanes.height,
        };

        let count = story[first_sentence..]
            .iter()
            .take_while(|moment| lanes.moment_y[&moment.time_ms] < bottom)
            .count();

        let svg = lanes.empty_svg_for_y_range(top..bottom);
        let svg = if slices.is_empty() {
            // Styles apply inside a `<use>` only through classes on the copied element itself.
            svg.add(lanes.draw_body(story).set("id", id).set("class", "lanes"))
        } else {
            svg.add(Use::new().set("href", format!("#{id}")))
        };
        let svg = lanes.draw_actor_name_header(looks) + &to_inline_svg(svg.into(), looks);
        slices.push(DiagramSlice {
            svg,
            sentences: first_sentence..first_sentence + count,
        });
        (top, first_sentence) = (bottom, first_sentence + count);
    }
    slices
}

/// The layout of a space-time diagram.
struct SpaceTimeDiagram<'a> {
    play: &'a Play,
    run: &'a Timeline,
    looks: Vec<RoleLook>,
    width: i32,
    /// The texts of messages, by the moment at which they are sent.
    labels: BTreeMap<u32, Vec<ArrowLabel>>,
    /// The y coordinate of each moment.
    moment_y: BTreeMap<u32, i32>,
    height: i32,
}

/// The text of a message, or of several with the same text that are sent together.
struct ArrowLabel {
    from: ActorId,
    text: String,
    left: i32,
    /// The text line above the moment, counted from the bottom.
    line: i32,
}

impl<'a> SpaceTimeDiagram<'a> {
    fn lay_out(
        play: &'a Play,
        looks: &RoleLooks,
        story: &[Moment],
        width: i32,
    ) -> SpaceTimeDiagram<'a> {
        let roles = play.program.roles.iter();
        let mut lanes = SpaceTimeDiagram {
            play,
            run: &play.story.run,
            looks: roles.map(|role| looks.look_of_role(&role.name)).collect(),
            width: width.max(LANE_WIDTH_MIN * i32::from(play.cluster.actor_count())),
            labels: BTreeMap::new(),
            moment_y: BTreeMap::new(),
            height: 0,
        };
        lanes.place_message_labels();

        let numbered: BTreeSet<u32> = story.iter().map(|moment| moment.time_ms).collect();

        // Each moment lies far enough below the previous one for its labels, which are above it,
        // and for its number. Elapsed time matters only if it asks for more.
        let mut y = 0;
        let mut previous = 0;
        for moment in lanes.event_and_message_times() {
            let labels = lanes.labels.get(&moment).into_iter().flatten();
            let lines = labels.map(|label| label.line + 1).max();
            let lines = lines.map_or(0, |lines| lines * LINE_HEIGHT + 4);

            let row = if numbered.contains(&moment) {
                ROW_NUMBERED_MIN
            } else {
                ROW_MIN
            };

            let time = i32::try_from(moment - previous).unwrap_or(i32::MAX) / MS_PER_UNIT;
            y += (row + lines).max(time.min(ROW_MAX));
            lanes.moment_y.insert(moment, y);
            previous = moment;
        }
        lanes.height = y + ROW_NUMBERED_MIN;
        lanes
    }

    /// Returns every moment at which a message is sent or arrives, or something else happens.
    fn event_and_message_times(&self) -> BTreeSet<u32> {
        let mut moments: BTreeSet<u32> = [0].into();
        moments.extend(self.play.story.events().iter().map(|event| event.time_ms));

        // Arrows of messages still in flight when the run stops end there.
        let last = moments.last().copied().unwrap_or(0);
        let flights = self.run.flights.values().filter(|(left, _)| *left <= last);
        moments.extend(flights.flat_map(|(left, arrives)| [*left, (*arrives).min(last)]));
        moments
    }

    /// Places the labels of messages. A message to several actors is labelled once, on the first
    /// arrow.
    fn place_message_labels(&mut self) {
        let mut labels: BTreeMap<u32, Vec<ArrowLabel>> = BTreeMap::new();
        for (envelope, _) in self.sent_messages_with_loss_time() {
            let (left, _) = self.run.flights[&envelope.id];
            let text = message_label(&self.play.program, &self.play.cluster, envelope);
            let here = labels.entry(left).or_default();

            let is_same = |other: &ArrowLabel| other.from == envelope.from && other.text == text;
            if here.iter().any(is_same) {
                continue;
            }

            let width = estimate_label_width(&text);
            let from = self.lane_x(envelope.from);
            let is_to_left = self.lane_x(envelope.to) < from;
            // A label starts 5 units from the sender's lane, on the side to which the arrow goes,
            // and is then pushed back inside the diagram.
            let beside = if is_to_left {
                from - 5 - width
            } else {
                from + 5
            };

            let left = beside.min(self.width - width).max(0);

            // The lowest line on which it overlaps no other label.
            let near = here.iter().filter(|other| {
                let right = other.left + self::estimate_label_width(&other.text);
                other.left < left + width + CHAR_WIDTH && left < right + CHAR_WIDTH
            });
            let taken: BTreeSet<i32> = near.map(|other| other.line).collect();
            let line = (0..)
                .find(|line| !taken.contains(line))
                .expect("one of all is free");

            here.push(ArrowLabel {
                from: envelope.from,
                text,
                left,
                line,
            });
        }

        self.labels = labels;
    }

    fn lane_x(&self, actor: ActorId) -> i32 {
        // The middle of the actor's equal share of the width.
        self.width * (2 * i32::from(actor.0) + 1) / (2 * i32::from(self.play.cluster.actor_count()))
    }

    fn colour_class(&self, actor: ActorId) -> &'static str {
        self.looks[usize::from(self.play.cluster.role_of(actor).0)].class
    }

    /// Draws the names of the lanes, as an SVG of their own.
    fn draw_actor_name_header(&self, looks: &RoleLooks) -> String {
        let mut svg = SVG::new()
            .set("class", "names")
            .set("viewBox", format!("0 0 {} {HEADER_HEIGHT}", self.width))
            .set("aria-hidden", "true");

        for actor in self.play.cluster.actors() {
            let name = format::actor_abbreviation(&self.play.program, &self.play.cluster, actor);
            let name = Text::new(name)
                .set("x", self.lane_x(actor))
                // The baseline of the text, within `HEADER_HEIGHT`.
                .set("y", 19)
                .set("class", self.colour_class(actor));
            svg = svg.add(name);
        }

        to_inline_svg(svg.into(), looks)
    }

    /// Creates an empty `<svg>` that shows this vertical range of the diagram.
    fn empty_svg_for_y_range(&self, Range { start, end }: Range<i32>) -> SVG {
        let view = format!("0 {start} {} {}", self.width, end - start);
        SVG::new()
            .set("class", "lanes")
            .set("viewBox", view)
            .set("role", "img")
            .set("aria-label", self.play.words.text("diagram_described"))
    }

    /// Draws everything except the names.
    fn draw_body(&self, story: &[Moment]) -> Group {
        let mut body = Group::new();
        for actor in self.play.cluster.actors() {
            body = body.add(self.draw_lane(actor));
        }
        for group in self.draw_message_arrows() {
            body = body.add(group);
        }

        for (moment, labels) in &self.labels {
            for ArrowLabel {
                text: words,
                left,
                line,
                ..
            } in labels
            {
                let y = self.moment_y[moment] - LABEL_GAP - line * LINE_HEIGHT;
                body = body.add(Text::new(words.as_str()).set("x", *left).set("y", y));
            }
        }

        for (number, moment) in (1..).zip(story) {
            let x = self.lane_x(moment.actor);
            // `y` is the baseline of the number, so 5 units lower puts its middle at about the
            // moment.
            let y = self.moment_y[&moment.time_ms] + 5;
            body = body.add(draw_sentence_number(format!("{number}"), x, y));
        }

        if let Some(verdict) = &self.play.story.verdict {
            let events = self.play.story.events();
            let sign = if verdict.is_goal { "●" } else { "✕" };
            let mut end = Group::new()
                .set("data-end", sign)
                .set("stroke", FALLBACK_STROKE);
            let last = Some((sign, events[verdict.event_index].time_ms));
            let repeats = verdict
                .repeats_from
                .map(|index| ("↻", events[index].time_ms));

            for (sign, moment_ms) in [last, repeats].into_iter().flatten() {
                let y = self.moment_y[&moment_ms];
                end = end
                    .add(Path::new().set("d", format!("M0 {y}H{}", self.width)))
                    .add(Text::new(sign).set("x", 2).set("y", y - 4));
            }
            body = body.add(end);
        }

        body
    }

    /// Draws a lane, dashed while its actor is down or isolated, with a cross where it crashes.
    fn draw_lane(&self, actor: ActorId) -> Group {
        let x = self.lane_x(actor);
        let opening = &self.play.opening.actors[actor];
        let mut lane = String::new();
        let mut down = String::new();
        let mut isolated = String::new();
        let mut crosses = String::new();

        // The y coordinates at which the actor last crashed or restarted, and became isolated.
        let mut from = 0;
        let mut alive = opening.alive;
        let mut isolated_since = opening.is_disconnected().then_some(0);

        for event in self.play.story.events() {
            let Step::ActorFault(fault, who) = event.step else {
                continue;
            };
            if who != actor {
                continue;
            }

            let y = self.moment_y[&event.time_ms];
            match fault {
                Fault::Kill | Fault::Restart => {
                    let path = if alive { &mut lane } else { &mut down };
                    path.push_str(&format!("M{x} {from}V{y}"));
                    if fault == Fault::Kill && alive && y < self.height {
                        crosses.push_str(&cross_path_data(x, y));
                    }
                    (from, alive) = (y, fault == Fault::Restart);
                }
                Fault::Isolate | Fault::Split => {
                    // A second fault does not restart an isolation that has already begun.
                    isolated_since.get_or_insert(y);
                }
                Fault::Heal => {
                    let isolated_since = isolated_since.take().unwrap_or(y);
                    isolated.push_str(&format!("M{x} {isolated_since}V{y}"));
                }
                _ => {}
            }
        }

        // Whatever state the actor is in at the end lasts to the bottom of the diagram.
        let path = if alive { &mut lane } else { &mut down };
        path.push_str(&format!("M{x} {from}V{}", self.height));
        if let Some(isolated_since) = isolated_since {
            isolated.push_str(&format!("M{x} {isolated_since}V{}", self.height));
        }

        let mut group = Group::new().set("stroke", FALLBACK_STROKE);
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
    fn draw_message_arrows(&self) -> Vec<Group> {
        let mut groups: BTreeMap<(&str, bool), Group> = BTreeMap::new();
        for (envelope, lost_at) in self.sent_messages_with_loss_time() {
            let (sent_ms, arrives) = self.run.flights[&envelope.id];

            let is_lost = lost_at.is_some();
            let arrives = lost_at.unwrap_or(arrives);
            // A message that arrives after the story ends has no row, so its arrow stops at the
            // last one.
            let end = self
                .moment_y
                .get(&arrives)
                .copied()
                .unwrap_or(self.height - ROW_NUMBERED_MIN);

            let x = self.lane_x(envelope.from);
            let to = self.lane_x(envelope.to);
            let line = Path::new().set("d", format!("M{x} {}L{to} {end}", self.moment_y[&sent_ms]));

            let class = self.colour_class(envelope.from);
            let group = groups.entry((class, is_lost)).or_insert_with(|| {
                let lost = if is_lost { " lost" } else { "" };
                Group::new()
                    .set("class", format!("{class}{lost}"))
                    .set("stroke", FALLBACK_STROKE)
            });
            group.append(line);
            if is_lost {
                group.append(
                    Path::new()
                        .set("class", "cross")
                        .set("d", cross_path_data(to, end)),
                );
            }
        }
        groups.into_values().collect()
    }

    /// Returns every message that is sent during the story, with the time at which it was lost, if
    /// that happens during the story too.
    fn sent_messages_with_loss_time(&self) -> Vec<(&'a Envelope, Option<u32>)> {
        let story_events = self.play.story.events();
        let sent: BTreeSet<EnvelopeId> = story_events
            .iter()
            .flat_map(|event| &event.outcome.sent)
            .copied()
            .collect();

        let mut messages: Vec<(&Envelope, Option<u32>)> = Vec::new();

        // The run may go on after the story. A message that is lost only then is drawn as in
        // flight.
        for (index, event) in self.run.events.iter().enumerate() {
            let ends = matches!(
                event.step,
                Step::Deliver(_) | Step::MessageFault(Fault::Drop, _)
            );
            if let Some(envelope) = event.outcome.envelope.as_ref()
                && ends
                && sent.contains(&envelope.id)
            {
                let is_lost = index < story_events.len() && event.outcome.lost;
                messages.push((envelope, is_lost.then_some(event.time_ms)));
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

fn estimate_label_width(text: &str) -> i32 {
    CHAR_WIDTH * i32::try_from(text.chars().count()).unwrap_or(i32::MAX / 2 / CHAR_WIDTH)
}

fn draw_sentence_number(text: String, x: i32, y: i32) -> Text {
    Text::new(text).set("x", x).set("y", y).set("class", "mark")
}

fn cross_path_data(x: i32, y: i32) -> String {
    let (left, top, arm) = (x - CROSS_ARM, y - CROSS_ARM, 2 * CROSS_ARM);
    format!("M{left} {top}l{arm} {arm}m0 -{arm}l-{arm} {arm}")
}
