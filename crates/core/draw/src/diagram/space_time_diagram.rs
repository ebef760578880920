//! Turns a run into a space-time diagram: one lane per actor, time running downwards, and an arrow
//! for each message from the moment it is sent to the moment it arrives. Numbers refer to the
//! sentences of the story, and a line across all lanes marks where the run violates a claim or
//! reaches a goal. Another one marks the beginning of a loop that repeats for ever.
//!
//! On a screen, a unit is at least a pixel, so a diagram with many lanes scrolls sideways. The text
//! of a message is written above the moment at which it is sent, on as many lines as needed to keep
//! texts apart. Time in which nothing happens is compressed.
//!
//! `web/player/draw/space_time_diagram.js` draws the same diagram for the run that a reader plays.

use crate::diagram::elements::{cross_path_data, segment_path_data};
use crate::geometry::{Point, point};
use crate::layout::card_name;
use crate::number::{Percent, count_to_i32, format_two_decimals_max};
use crate::style::look::{RoleLook, RoleLooks};
use crate::to_inline_svg;
use markup::measure;
use protocol::format;
use scene::Picture;
use scene::cast::Actor;
use scene::labels::message_label;
use scene::play::Play;
use scene::roster::Roster;
use simulation::fault::Fault;
use simulation::timeline::Timeline;
use simulation::world::{Envelope, EnvelopeId, Step};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use story::sentences::Moment;
use svg::Node;
use svg::node::element::{Group, Path, SVG, Text, Use};

/// The total width of the lanes on screens, where it fits the panel of a laptop and of a phone, and
/// on paper.
const WIDTH: i32 = 330;
const WIDTH_PAPER: i32 = 560;
/// The minimum width of a lane. With many actors, the diagram gets wider.
const LANE_WIDTH_MIN: i32 = 30;
/// The height of the row with the names of the lanes.
const HEADER_HEIGHT: i32 = 28;
/// The baseline of the names within that row.
const HEADER_BASELINE: i32 = 19;
/// Their font size, as in `player.css`, and the least gap between two of them.
const NAME_FONT_SIZE: i32 = 14;
const NAME_GAP: i32 = 5;
/// The distance from one moment to the next: the minimum, the minimum before a numbered moment, and
/// the maximum that elapsed time alone can add.
const ROW_MIN: i32 = 8;
const ROW_NUMBERED_MIN: i32 = 18;
const ROW_MAX: i32 = 44;
/// Between these limits, this many milliseconds make one unit.
const MS_PER_UNIT: i32 = 20;
/// The line height of message texts, and the distance of the lowest line from its moment, which
/// leaves room for the head of an arrow that arrives then.
const LINE_HEIGHT: i32 = 15;
const LABEL_GAP: i32 = 16;
/// The height that a moment with texts gets in addition to their lines.
const LABEL_PADDING: i32 = 11;
/// The distance of a text from the lane of its sender.
const LABEL_INDENT: i32 = 5;
/// The baseline of a number is this far below its moment, which about centres it there.
const NUMBER_BASELINE: i32 = 5;
/// The position of the sign on a line across all lanes, relative to the left end of the line.
const SIGN_OFFSET: Point = point(2, -4);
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
    let diagram = SpaceTimeDiagram::new(play, looks, story, WIDTH);
    let svg = diagram
        .empty_svg_for_y_range(0..diagram.height)
        .add(diagram.draw_body(story));
    diagram.draw_actor_name_header(looks, None) + &to_inline_svg(svg.into(), looks)
}

/// Returns the y coordinate of each moment in that diagram, by its time in milliseconds.
pub fn locate_moments(play: &Play, looks: &RoleLooks, story: &[Moment]) -> BTreeMap<u32, i32> {
    SpaceTimeDiagram::new(play, looks, story, WIDTH).moment_y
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
    picture: &Picture,
    play: &Play,
    looks: &RoleLooks,
    story: &[Moment],
    id: &str,
) -> Vec<DiagramSlice> {
    let diagram = SpaceTimeDiagram::new(play, looks, story, WIDTH_PAPER);
    let services = (picture.is_scripted() || picture.shows_system()).then_some(picture);
    let mut slices: Vec<DiagramSlice> = Vec::new();
    let mut top = 0;
    let mut first_sentence = 0;
    while top < diagram.height {
        let bottom = diagram.slice_bottom(top);
        let n_sentences = story[first_sentence..]
            .iter()
            .take_while(|moment| diagram.moment_y[&moment.time_ms] < bottom)
            .count();

        let svg = diagram.empty_svg_for_y_range(top..bottom);
        let svg = if slices.is_empty() {
            // Styles apply inside a `<use>` only through classes on the copied element itself.
            svg.add(diagram.draw_body(story).set("id", id).set("class", "lanes"))
        } else {
            svg.add(Use::new().set("href", format!("#{id}")))
        };
        let svg =
            diagram.draw_actor_name_header(looks, services) + &to_inline_svg(svg.into(), looks);
        slices.push(DiagramSlice {
            svg,
            sentences: first_sentence..first_sentence + n_sentences,
        });

        top = bottom;
        first_sentence += n_sentences;
    }
    slices
}

/// A run with the positions of its moments and labels.
struct SpaceTimeDiagram<'a> {
    play: &'a Play,
    roster: &'a Roster,
    run: &'a Timeline,
    looks: BTreeMap<Actor, RoleLook>,
    width: i32,
    /// The texts of messages, by the moment at which they are sent.
    labels: BTreeMap<u32, Vec<ArrowLabel>>,
    /// The y coordinate of each moment.
    moment_y: BTreeMap<u32, i32>,
    height: i32,
}

/// The text of a message, or of several with the same text that are sent together.
struct ArrowLabel {
    from: Actor,
    text: String,
    left: i32,
    /// The text line above the moment, counted from the bottom.
    line: i32,
}

/// A message that is sent during the story.
struct StoryMessage<'a> {
    envelope: &'a Envelope,
    /// The time at which it is lost, if that happens during the story too.
    lost_ms: Option<u32>,
}

impl<'a> SpaceTimeDiagram<'a> {
    fn new(
        play: &'a Play,
        looks: &RoleLooks,
        story: &[Moment],
        width: i32,
    ) -> SpaceTimeDiagram<'a> {
        let roster = play.roster();
        let look_of = |actor| looks.look_of_role(&play.rules().role(roster.id(actor)).name);
        let mut diagram = SpaceTimeDiagram {
            play,
            run: &play.story().run,
            roster,
            looks: roster
                .actors()
                .map(|actor| (actor, look_of(actor)))
                .collect(),
            width: width.max(LANE_WIDTH_MIN * i32::from(play.cluster().actor_count())),
            labels: BTreeMap::new(),
            moment_y: BTreeMap::new(),
            height: 0,
        };
        diagram.place_message_labels();
        diagram.place_moments(story);
        diagram
    }

    /// Puts each moment far enough below the previous one for its labels, which are above it, and
    /// for its number. Elapsed time matters only if it asks for more.
    fn place_moments(&mut self, story: &[Moment]) {
        let numbered: BTreeSet<u32> = story.iter().map(|moment| moment.time_ms).collect();

        let mut y = 0;
        let mut previous_ms = 0;
        for time_ms in self.event_and_message_times() {
            let labels = self.labels.get(&time_ms).into_iter().flatten();
            let n_lines = labels.map(|label| label.line + 1).max();
            let for_labels = n_lines.map_or(0, |n_lines| n_lines * LINE_HEIGHT + LABEL_PADDING);
            let row_min = if numbered.contains(&time_ms) {
                ROW_NUMBERED_MIN
            } else {
                ROW_MIN
            };

            let elapsed_ms = i32::try_from(time_ms - previous_ms).unwrap_or(i32::MAX);
            let for_time = (elapsed_ms / MS_PER_UNIT).min(ROW_MAX);

            y += for_time.max(row_min + for_labels);
            self.moment_y.insert(time_ms, y);
            previous_ms = time_ms;
        }
        self.height = y + ROW_NUMBERED_MIN;
    }

    /// Returns every moment at which a message is sent or arrives, or something else happens.
    fn event_and_message_times(&self) -> BTreeSet<u32> {
        let mut moments: BTreeSet<u32> = [0].into();
        moments.extend(self.play.story().events().iter().map(|event| event.time_ms));

        // Arrows of messages still in flight when the run stops end there.
        let last_ms = moments.last().copied().unwrap_or(0);
        for &(sent_ms, arrives_ms) in self.run.flights.values() {
            if sent_ms <= last_ms {
                moments.extend([sent_ms, arrives_ms.min(last_ms)]);
            }
        }
        moments
    }

    /// Places the labels of messages. A message to several actors is labelled once, on the first
    /// arrow.
    fn place_message_labels(&mut self) {
        let mut labels: BTreeMap<u32, Vec<ArrowLabel>> = BTreeMap::new();
        for StoryMessage { envelope, .. } in self.story_messages() {
            let (sent_ms, _) = self.run.flights[&envelope.id];
            let text = message_label(self.play.program(), self.play.cluster(), envelope);
            let placed = labels.entry(sent_ms).or_default();

            let is_same = |other: &ArrowLabel| {
                other.from == self.roster.sender(envelope) && other.text == text
            };
            if placed.iter().any(is_same) {
                continue;
            }

            let width = estimate_label_width(&text);
            let left = self.label_left(envelope, width);
            let line = lowest_free_line(placed, left, width);
            placed.push(ArrowLabel {
                from: self.roster.sender(envelope),
                text,
                left,
                line,
            });
        }

        self.labels = labels;
    }

    /// Returns the left edge of a label. It stands beside the sender's lane, on the side to which
    /// the arrow goes, but stays inside the diagram.
    fn label_left(&self, envelope: &Envelope, label_width: i32) -> i32 {
        let sender_x = self.lane_x(self.roster.sender(envelope));
        let left = if self.lane_x(self.roster.receiver(envelope)) < sender_x {
            sender_x - LABEL_INDENT - label_width
        } else {
            sender_x + LABEL_INDENT
        };
        left.min(self.width - label_width).max(0)
    }

    /// Returns where the slice that begins at `top` ends: just below the last moment that fits.
    fn slice_bottom(&self, top: i32) -> i32 {
        let limit = top + SLICE_HEIGHT_MAX;
        if self.height <= limit {
            return self.height;
        }

        let mut cuts = self.moment_y.values().map(|y| y + ROW_MIN);
        cuts.rfind(|&cut| top < cut && cut <= limit)
            .unwrap_or(self.height)
    }

    /// Returns its width on a screen. A sheet of paper stretches it, unless styles are blocked.
    fn screen_width(&self) -> i32 {
        WIDTH.max(LANE_WIDTH_MIN * i32::from(self.play.cluster().actor_count()))
    }

    /// Returns the middle of an actor's equal share of the width.
    fn lane_x(&self, actor: Actor) -> i32 {
        let index = self.roster.position(actor);
        let n_lanes = i32::from(self.play.cluster().actor_count());
        self.width * (2 * i32::from(index) + 1) / (2 * n_lanes)
    }

    fn colour_class(&self, actor: Actor) -> &'static str {
        self.looks[&actor].class
    }

    /// Draws the names of the lanes, as an SVG of their own. Those of `services` are written out.
    fn draw_actor_name_header(&self, looks: &RoleLooks, services: Option<&Picture>) -> String {
        let mut svg = SVG::new()
            .set("class", "names")
            .set("width", self.screen_width())
            .set("viewBox", format!("0 0 {} {HEADER_HEIGHT}", self.width))
            .set("aria-hidden", "true");

        for actor in self.roster.actors() {
            if let Some(picture) = services {
                svg = svg.add(self.draw_full_name(actor, &card_name::full_name(picture, actor)));
                continue;
            }

            let id = self.roster.id(actor);
            let name = format::actor_abbreviation(self.play.program(), self.play.cluster(), id);
            let name = Text::new(name)
                .set("x", self.lane_x(actor))
                .set("y", HEADER_BASELINE)
                .set("class", self.colour_class(actor));
            svg = svg.add(name);
        }

        to_inline_svg(svg.into(), looks)
    }

    /// Draws a name above its lane. If it is too wide, it takes two lines or smaller letters.
    fn draw_full_name(&self, actor: Actor, name: &str) -> Group {
        let room = self.width / i32::from(self.play.cluster().actor_count()) - NAME_GAP;
        let lines = wrap_name(name, room);
        let width = measure_name(&lines);
        let n_lines = count_to_i32(lines.len());
        let fit_height = Percent::ratio(HEADER_HEIGHT, n_lines * LINE_HEIGHT + NAME_GAP);
        let percent = Percent::ratio(room, width.max(1))
            .min(fit_height)
            .min(Percent::FULL);

        let centre = point(self.lane_x(actor), HEADER_HEIGHT / 2).to_svg_translate();
        let scale = format_two_decimals_max(percent.to_factor());
        let mut group = Group::new().set("transform", format!("{centre} scale({scale})"));
        let mut y = HEADER_BASELINE - (HEADER_HEIGHT + (n_lines - 1) * LINE_HEIGHT) / 2;
        for line in lines {
            group.append(
                Text::new(line)
                    .set("y", y)
                    .set("class", self.colour_class(actor)),
            );
            y += LINE_HEIGHT;
        }
        group
    }

    /// Creates an empty `<svg>` that shows this vertical range of the diagram.
    fn empty_svg_for_y_range(&self, Range { start, end }: Range<i32>) -> SVG {
        let view = format!("0 {start} {} {}", self.width, end - start);
        SVG::new()
            .set("class", "lanes")
            .set("width", self.screen_width())
            .set("viewBox", view)
            .set("role", "img")
            .set("aria-label", self.play.words().text("diagram_described"))
    }

    /// Draws everything except the names.
    fn draw_body(&self, story: &[Moment]) -> Group {
        let mut body = Group::new();
        for actor in self.roster.actors() {
            body = body.add(self.draw_lane(actor));
        }
        for group in self.draw_message_arrows() {
            body = body.add(group);
        }

        for (sent_ms, labels) in &self.labels {
            for label in labels {
                let y = self.moment_y[sent_ms] - LABEL_GAP - label.line * LINE_HEIGHT;
                body = body.add(text_on_baseline(&label.text, point(label.left, y)));
            }
        }

        // Of several sentences about one actor at one moment, only the first has room for a number.
        let mut numbered = BTreeSet::new();
        for (index, moment) in story.iter().enumerate() {
            if !numbered.insert((moment.time_ms, self.roster.actor(moment.actor))) {
                continue;
            }
            let number = (index + 1).to_string();
            let x = self.lane_x(self.roster.actor(moment.actor));
            let y = self.moment_y[&moment.time_ms] + NUMBER_BASELINE;
            body = body.add(text_on_baseline(&number, point(x, y)).set("class", "mark"));
        }

        if let Some(verdict) = self.draw_verdict() {
            body = body.add(verdict);
        }
        body
    }

    /// Marks where the run violates a claim or reaches a goal, and where it begins to repeat.
    fn draw_verdict(&self) -> Option<Group> {
        let verdict = self.play.story().verdict.as_ref()?;
        let sign = if verdict.is_goal { "●" } else { "✕" };

        let mut group = Group::new()
            .set("data-end", sign)
            .set("stroke", FALLBACK_STROKE);
        group = self.add_line_across(group, sign, verdict.event_index);
        if let Some(event_index) = verdict.repeats_from {
            group = self.add_line_across(group, "↻", event_index);
        }
        Some(group)
    }

    /// Adds a line across all lanes at an event, with a sign at its left end.
    fn add_line_across(&self, group: Group, sign: &str, event_index: usize) -> Group {
        let time_ms = self.play.story().events()[event_index].time_ms;
        let y = self.moment_y[&time_ms];
        group
            .add(Path::new().set("d", format!("M0 {y}H{}", self.width)))
            .add(text_on_baseline(sign, point(0, y) + SIGN_OFFSET))
    }

    /// Draws a lane, dashed while its actor is down or isolated, with a cross where it crashes.
    fn draw_lane(&self, actor: Actor) -> Group {
        let x = self.lane_x(actor);
        let opening = self.roster.state(self.play.opening().world(), actor);

        // Each style of line is one path, whose data is collected here.
        let mut up = String::new();
        let mut down = String::new();
        let mut isolated = String::new();
        let mut crosses = String::new();

        // The y coordinates at which the actor last crashed or restarted, and became isolated.
        let mut from = 0;
        let mut is_up = opening.alive;
        let mut isolated_since = opening.is_disconnected().then_some(0);

        for event in self.play.story().events() {
            let Step::ActorFault(fault, affected) = event.step else {
                continue;
            };
            if self.roster.actor(affected) != actor {
                continue;
            }

            let y = self.moment_y[&event.time_ms];
            match fault {
                Fault::Kill | Fault::Restart => {
                    let path = if is_up { &mut up } else { &mut down };
                    path.push_str(&format!("M{x} {from}V{y}"));
                    if fault == Fault::Kill && is_up && y < self.height {
                        crosses.push_str(&cross_path_data(point(x, y), CROSS_ARM));
                    }
                    from = y;
                    is_up = fault == Fault::Restart;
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
        let path = if is_up { &mut up } else { &mut down };
        path.push_str(&format!("M{x} {from}V{}", self.height));
        if let Some(isolated_since) = isolated_since {
            isolated.push_str(&format!("M{x} {isolated_since}V{}", self.height));
        }

        let mut group = Group::new().set("stroke", FALLBACK_STROKE);
        for (class, path) in [
            ("lane", up),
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
        for StoryMessage { envelope, lost_ms } in self.story_messages() {
            let (sent_ms, arrives_ms) = self.run.flights[&envelope.id];
            let start = point(
                self.lane_x(self.roster.sender(envelope)),
                self.moment_y[&sent_ms],
            );

            // A message that arrives after the story ends has no row, so its arrow stops at the
            // last one.
            let end_ms = lost_ms.unwrap_or(arrives_ms);
            let last_y = self.height - ROW_NUMBERED_MIN;
            let end_y = self.moment_y.get(&end_ms).copied().unwrap_or(last_y);
            let end = point(self.lane_x(self.roster.receiver(envelope)), end_y);

            let is_lost = lost_ms.is_some();
            let class = self.colour_class(self.roster.sender(envelope));
            let group = groups.entry((class, is_lost)).or_insert_with(|| {
                let lost = if is_lost { " lost" } else { "" };
                Group::new()
                    .set("class", format!("{class}{lost}"))
                    .set("stroke", FALLBACK_STROKE)
            });

            group.append(Path::new().set("d", segment_path_data(start, end)));
            if is_lost {
                let cross = cross_path_data(end, CROSS_ARM);
                group.append(Path::new().set("class", "cross").set("d", cross));
            }
        }
        groups.into_values().collect()
    }

    /// Returns every message that is sent during the story, ordered by id.
    fn story_messages(&self) -> Vec<StoryMessage<'a>> {
        let story_events = self.play.story().events();
        let sent: BTreeSet<EnvelopeId> = story_events
            .iter()
            .flat_map(|event| &event.outcome.sent)
            .copied()
            .collect();

        let mut messages = Vec::new();

        // The run may go on after the story. A message that is lost only then is drawn as in
        // flight.
        for (index, event) in self.run.events.iter().enumerate() {
            let ends_flight = matches!(
                event.step,
                Step::Deliver(_) | Step::MessageFault(Fault::Drop, _)
            );
            if let Some(envelope) = event.outcome.envelope.as_ref()
                && ends_flight
                && sent.contains(&envelope.id)
            {
                let is_lost = index < story_events.len() && event.outcome.lost;
                let lost_ms = is_lost.then_some(event.time_ms);
                messages.push(StoryMessage { envelope, lost_ms });
            }
        }

        // If a run ends by returning to an earlier state, some messages are still in flight.
        for envelope in &self.run.world.flying {
            if sent.contains(&envelope.id) {
                messages.push(StoryMessage {
                    envelope,
                    lost_ms: None,
                });
            }
        }

        messages.sort_by_key(|message| message.envelope.id);
        messages
    }
}

/// Returns the lowest line on which a new label is at least a character away from all others.
fn lowest_free_line(placed: &[ArrowLabel], left: i32, width: i32) -> i32 {
    let right = left + width;
    let mut taken = BTreeSet::new();
    for other in placed {
        let other_right = other.left + estimate_label_width(&other.text);
        if other.left < right + CHAR_WIDTH && left < other_right + CHAR_WIDTH {
            taken.insert(other.line);
        }
    }

    let mut line = 0;
    while taken.contains(&line) {
        line += 1;
    }
    line
}

/// Breaks a name between two words if it is wider than `room`.
fn wrap_name(name: &str, room: i32) -> Vec<&str> {
    let breaks = name.match_indices([' ', '-', '_']);
    breaks
        .map(|(index, _)| vec![&name[..=index], &name[index + 1..]])
        .min_by_key(|lines| measure_name(lines))
        .filter(|_| measure_name(&[name]) > room)
        .unwrap_or_else(|| vec![name])
}

fn measure_name(lines: &[&str]) -> i32 {
    lines
        .iter()
        .map(|line| measure::bold_text_width(line, NAME_FONT_SIZE))
        .fold(0, i32::max)
}

fn estimate_label_width(text: &str) -> i32 {
    CHAR_WIDTH * i32::try_from(text.chars().count()).unwrap_or(i32::MAX / 2 / CHAR_WIDTH)
}

fn text_on_baseline(text: &str, Point { x, y }: Point) -> Text {
    Text::new(text).set("x", x).set("y", y)
}
