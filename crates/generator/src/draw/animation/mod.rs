//! Turns a scene's story into a single animated picture: either an SVG that needs no script, for
//! pages that only accept images, or part of an HTML page, which then controls when it plays.
//!
//! Anything that changes is drawn once per version, and each version is visible only while it
//! applies. All CSS animations have the same duration and loop after a pause. Where animation is
//! off, a poster frame is shown: the end for an SVG, and for a page the end of the sentence with
//! the most messages. In the SVG, readers who prefer reduced motion also see all the
//! sentences at once.

pub(crate) mod trajectories;

use crate::draw::animation::trajectories::{Trajectory, Waypoint};
use crate::draw::diagram::sequence_diagram;
use crate::draw::frame::placer::Layer;
use crate::draw::frame::slots::SlotFinder;
use crate::draw::frame::{Frame, place_frame};
use crate::draw::geometry::{Point, Rect, connection, point};
use crate::draw::layout::bounds::{content_bounds, room_for_frames};
use crate::draw::layout::viewport::PRINT_FRAME;
use crate::draw::layout::{Layout, arrange};
use crate::draw::number::format_two_decimals_max;
use crate::draw::parts::headings::draw_role_names;
use crate::draw::parts::{emphasis, figure, messages, shape_parts, wiring};
use crate::draw::style::look::RoleLooks;
use crate::draw::{diagram, markup, stage, to_inline_svg};
use crate::measure::{self, WordWidths};
use crate::moment::describe;
use crate::moment::key_frames::{KeyFrame, build_key_frames, take_snapshot};
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::picture::palette::{Fill, Palette, find_word};
use crate::scene::play::Play;
use crate::scene::run::Run;
use crate::simulation::timeline::TRAVEL_MS;
use crate::words;
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;
use svg::node::element::{Description, Group, Path, Rectangle, SVG, Style, TSpan, Text, Title};

/// How long the picture stands still at the end, in milliseconds.
const PAUSE_MS: u32 = 4_000;
/// More messages make no better poster frame.
const POSTER_MESSAGES_MAX: usize = 4;
/// The shortest time for which the frame of a sentence is shown, in milliseconds.
const REST_MS_MIN: u32 = 600;
/// How long a changed value is highlighted, in milliseconds.
const HIGHLIGHT_MS: u32 = 900;
/// How long a message takes to fade in or out, in milliseconds.
const FADE_MS: u32 = 120;
/// The width of the picture, in units; it is displayed at 1.5 times this size.
const WIDTH: i32 = 600;
/// The margin at the edges, in units.
const MARGIN: i32 = 14;
/// The font size and the line height of subtitles, in units.
const SUBTITLE_FONT: (i32, i32) = (17, 23);

/// The title, language and CSS of a standalone SVG.
#[derive(Clone, Copy, Debug)]
pub struct SvgMetadata<'a> {
    /// Its title.
    pub title: &'a str,
    /// Its language tag.
    pub language: &'a str,
    /// Its CSS.
    pub style: &'a str,
}

/// Returns the duration of one loop of the animation, including the final pause.
pub fn loop_duration_ms(play: &Play) -> u32 {
    play.story
        .schedule
        .beat_ends_ms
        .last()
        .map_or(0, |end| end + PAUSE_MS)
}

/// A scene as a self-contained animated SVG.
#[derive(Debug)]
pub struct AnimatedSvg {
    /// The SVG.
    pub svg: String,
    /// The width and the height at which it is displayed, in pixels.
    pub size: (u32, u32),
    /// The duration of one loop, in milliseconds.
    pub length_ms: u32,
}

/// Draws a scene's story as a standalone animated SVG.
pub fn draw_animated_svg(
    picture: &Picture,
    run: &Run,
    looks: &RoleLooks,
    metadata: SvgMetadata<'_>,
) -> AnimatedSvg {
    let play = &run.play;
    let end = loop_duration_ms(play);
    // The poster frame is the last millisecond, because intervals exclude their end.
    let mut keyframes = Keyframes::new("", end, end - 1);
    let animated = AnimatedStory::new(picture, play, looks);
    let world = animated.draw_actors_and_messages(&mut keyframes);
    let bounds = animated.bounds;

    // A cast that is too wide is scaled down.
    let scale = f64::from(WIDTH) / f64::from(bounds.width.max(WIDTH));
    let top = MARGIN + (f64::from(bounds.height) * scale).ceil() as i32;
    let x = format_two_decimals_max(f64::from(WIDTH / 2) - f64::from(bounds.x) * scale);
    let y = format_two_decimals_max(f64::from(MARGIN) - f64::from(bounds.top()) * scale);
    let transform = format!(
        "translate({x} {y}) scale({})",
        format_two_decimals_max(scale)
    );

    let stage = Group::new()
        .set("class", "stage")
        .set("transform", transform)
        .add(world)
        // Only the sentences, and the marks below them, have the direction of the language.
        .set("direction", "ltr");

    let is_right_to_left = words::is_right_to_left(metadata.language);
    let sentences = subtitles_with_verdict(play);
    let story = (run, &*picture.palette);
    let (said, height) =
        draw_subtitles_and_progress_bar(story, &sentences, top, is_right_to_left, &mut keyframes);

    let seconds = format_two_decimals_max(f64::from(keyframes.duration_ms) / 1000.0);
    // Programs that do not support `var()` would paint everything black. They support neither
    // `@supports` nor the `media` attribute below, so they ignore the CSS and use the attributes.
    let style = format!(
        "@supports (color: var(--ink)) {{{}\n.timed{{animation-duration:{seconds}s}}{}}}",
        metadata.style, keyframes.css
    );
    let backdrop = Rectangle::new()
        .set("class", "back")
        .set("width", WIDTH)
        .set("height", height);

    let description = format!(
        "{} {}",
        describe::picture_alt_text(picture),
        sentences.join(" ")
    );
    let size = (WIDTH.unsigned_abs() * 3 / 2, height.unsigned_abs() * 3 / 2);
    let svg = SVG::new()
        .set("class", "animated")
        .set("viewBox", format!("0 0 {WIDTH} {height}"))
        .set("width", size.0)
        .set("height", size.1)
        .set("role", "img")
        .set("lang", metadata.language)
        .set("direction", if is_right_to_left { "rtl" } else { "ltr" })
        .add(Title::new(metadata.title))
        .add(Description::new().add(svg::node::Text::new(description)))
        // `media` is true in every browser; it is only there to hide the CSS from those programs.
        .add(Style::new(style).set("media", "(min-width: 0)"))
        .add(backdrop.set("rx", 10))
        .add(Group::new().set("class", "picture").add(stage))
        .add(said)
        .add(draw_numbered_transcript(
            &sentences,
            is_right_to_left,
            // The transcript may use everything below the upper half of the picture.
            top / 2..height,
        ));

    // XML does not allow control characters, not even escaped.
    let mut svg = markup::serialize_svg_with_fallbacks(&svg, looks);
    svg.retain(|character| character == '\n' || !character.is_control());
    AnimatedSvg {
        svg,
        size,
        length_ms: end,
    }
}

/// An animation that is part of a page, which controls when it plays.
#[derive(Clone, Debug, Default)]
pub struct InlineAnimation {
    /// The `<svg class="moving">` element.
    pub svg: String,
    /// The CSS rules that animate the picture and its subtitles.
    pub style: String,
    /// Its subtitles.
    pub subtitles: Vec<Subtitle>,
}

/// A sentence that is displayed beside an animation during its beat.
#[derive(Clone, Debug, Serialize)]
pub struct Subtitle {
    /// The sentence.
    pub text: String,
    /// The CSS classes that show it at the right time.
    pub class: String,
}

/// Draws a scene's story for embedding in a page. All names in its CSS begin with `prefix`.
pub fn draw_inline_animation(
    picture: &Picture,
    play: &Play,
    looks: &RoleLooks,
    prefix: &str,
) -> InlineAnimation {
    let end = loop_duration_ms(play);
    let run = AnimatedStory::new(picture, play, looks);

    // Candidates for the poster frame: the last millisecond of each beat.
    let ends = play.story.schedule.beat_ends_ms.iter().zip(&run.key_frames);
    let poster = ends.max_by_key(|(_, frame)| frame.flights.len().min(POSTER_MESSAGES_MAX));
    let poster_ms = poster.map_or(0, |(end, _)| end - 1);
    let mut keyframes = Keyframes::new(prefix, end, poster_ms);

    let world = run.draw_actors_and_messages(&mut keyframes);
    let bounds = run.bounds;
    // The minimum width keeps a small cast from being blown up.
    let view = Rect {
        width: bounds.width.max(WIDTH),
        ..bounds
    };

    let svg = SVG::new()
        .set("class", "moving")
        .set("viewBox", view.to_view_box())
        .set("aria-hidden", "true")
        .set("width", stage::FALLBACK_WIDTH)
        .add(Group::new().set("class", "stage").add(world));

    let subtitles = subtitles_with_verdict(play)
        .into_iter()
        .enumerate()
        .map(|(index, text)| {
            let span = beat_interval_ms(play, index, end);
            let is_now = span.contains(&keyframes.poster_ms);
            let now = if is_now { " now" } else { "" };
            Subtitle {
                text,
                class: format!("timed {}{now}", keyframes.visibility_class(&span, false)),
            }
        })
        .collect();

    let seconds = format_two_decimals_max(f64::from(end) / 1000.0);
    let style = format!(
        "\n.{prefix}{{--lasts:{seconds}s}}.{prefix} .timed{{animation-duration:var(--lasts)}}{}",
        keyframes.css
    );
    InlineAnimation {
        svg: to_inline_svg(svg.into(), looks),
        style,
        subtitles,
    }
}

/// A story, laid out and ready to be animated.
struct AnimatedStory<'a> {
    picture: &'a Picture,
    play: &'a Play,
    looks: &'a RoleLooks,
    /// The picture after each event, with the time of the event in milliseconds.
    snapshots: Timed<Picture>,
    layout: Layout,
    key_frames: Vec<KeyFrame>,
    /// The frame of each sentence, with the time for which it rests.
    frames: Vec<(Range<u32>, Frame)>,
    trajectories: Vec<Trajectory>,
    /// The bounding box of everything.
    bounds: Rect,
}

impl<'a> AnimatedStory<'a> {
    fn new(picture: &'a Picture, play: &'a Play, looks: &'a RoleLooks) -> AnimatedStory<'a> {
        let snapshots = snapshots_after_each_event(picture, play);
        let is_diagram = picture.sequence_diagram.is_some();
        let first = if is_diagram { picture } else { &snapshots[0].1 };
        let layout = arrange::arrange_picture(first, PRINT_FRAME);
        let (room, key_frames) = (room_for_frames(&layout), build_key_frames(picture, play));

        // A sequence diagram has arrows instead of moving messages.
        let slots = SlotFinder::new(first, looks, &layout, content_bounds(&layout));
        let trajectories = match is_diagram {
            true => Vec::new(),
            false => trajectories::plan_trajectories((picture, play), &key_frames, &layout, &slots),
        };
        let frames = key_frames.iter().enumerate().map(|(index, it)| {
            let frame = place_frame(it.into(), looks, &layout, room);
            (rest_interval_ms(play, index), frame)
        });
        let frames: Vec<_> = frames.collect();
        let least = content_bounds(&layout);
        AnimatedStory {
            picture,
            play,
            looks,
            snapshots,
            bounds: frames
                .iter()
                .fold(least, |used, it| it.1.occupied.extent(used)),
            layout,
            key_frames,
            frames,
            trajectories,
        }
    }

    /// Draws all actors and the messages between them.
    fn draw_actors_and_messages(&self, keyframes: &mut Keyframes) -> Group {
        let AnimatedStory {
            picture,
            looks,
            snapshots,
            layout,
            ..
        } = self;

        let panels = emphasis::draw_panels(layout).into_iter();
        let mut world = panels
            .fold(stage::root_group(layout), Group::add)
            .add(wiring::draw(
                &snapshots[0].1,
                layout,
                wiring::WirePurpose::Step,
            ));

        if let Some(history) = &picture.sequence_diagram {
            let mut group = Group::new().set("class", "history");
            for part in
                sequence_diagram::draw_diagram_as_timed_shapes(picture, history, looks, layout)
            {
                let time = part.time.start..part.time.end.min(keyframes.duration_ms);
                group = group.add(keyframes.show_during(part.shape, &time, false));
            }
            world = world.add(group);
        }

        // A lifted row lies behind everything, and a border on top of its card.
        let highlights = self.draw_highlights(keyframes);
        let (behind, on_top) = match layout.shapes {
            Some(_) => (highlights, Group::new()),
            None => (Group::new(), highlights),
        };
        world = world.add(behind);

        // A diagram is drawn again whenever it changes.
        let diagram = |picture: &Picture| diagram::draw(picture, looks, layout);
        let markup = |picture: &Picture| {
            diagram(picture).map(|it| markup::serialize_svg_with_fallbacks(&it, looks))
        };
        for (span, picture) in
            intervals_with_constant_key(snapshots, 0..keyframes.duration_ms, markup)
        {
            if let Some(diagram) = diagram(picture) {
                world = world.add(keyframes.show_during(diagram, &span, false));
            }
        }
        if let Some(headers) = shape_parts::draw_headers(picture, layout) {
            world = world.add(headers);
        }

        world = world.add(self.draw_layers(true, keyframes));
        world = world.add(self.draw_messages(keyframes));

        for actor in picture.cast.actors() {
            world = world.add(draw_animated_actor(
                snapshots, looks, layout, actor, keyframes,
            ));
        }
        world
            .add(on_top)
            .add(draw_role_names(picture, looks, layout))
            .add(self.draw_layers(false, keyframes))
    }

    /// Highlights the actors that a sentence is about, while that sentence is shown.
    fn draw_highlights(&self, keyframes: &mut Keyframes) -> Group {
        let mut group = Group::new();
        for (index, frame) in self.key_frames.iter().enumerate() {
            let time = beat_interval_ms(self.play, index, keyframes.duration_ms);
            for actor in &frame.subjects {
                let mark =
                    emphasis::draw_highlight(&frame.picture, self.looks, &self.layout, *actor);
                group = group.add(keyframes.show_during(mark, &time, false));
            }
        }
        group
    }

    /// Draws the layers of the frames below the actors, or above them. One that the next frame has,
    /// too, stays in between.
    fn draw_layers(&self, is_below: bool, keyframes: &mut Keyframes) -> Group {
        let mut versions: Vec<(Layer, Range<u32>, &Group)> = Vec::new();
        let mut last_end_ms = 0;
        for (time, frame) in &self.frames {
            let layers = frame.layers.iter();
            let layers =
                layers.filter(|it| it.0.is_below_actors() == is_below && *it.0 != Layer::Diagram);
            for (&layer, group) in layers {
                let earlier = versions
                    .iter_mut()
                    .rfind(|it| it.0 == layer && it.1.end == last_end_ms);
                let is_same = |it: &Group| {
                    markup::serialize_for_script(it) == markup::serialize_for_script(group)
                };
                match earlier.filter(|it| layer != Layer::Messages && is_same(it.2)) {
                    Some(earlier) => earlier.1.end = time.end,
                    // Messages stop at a wall before the sentence has ended.
                    None if layer == Layer::Wall => {
                        versions.push((layer, last_end_ms..time.end, group));
                    }
                    None => versions.push((layer, time.clone(), group)),
                }
            }
            last_end_ms = time.end;
        }
        versions.sort_by_key(|it| it.0);
        let shown =
            (versions.into_iter()).map(|it| keyframes.show_during(it.2.clone(), &it.1, false));
        shown.fold(Group::new(), Group::add)
    }

    /// Draws the messages that move from one frame to the next.
    fn draw_messages(&self, keyframes: &mut Keyframes) -> Group {
        let letter = self.layout.font.message_font_size();
        let drawn = self.trajectories.iter().map(|trajectory| {
            let Trajectory { flight, time, .. } = trajectory;
            let style = |group| messages::with_style(group, self.picture, self.looks, flight);
            let wire = Path::new().set("class", "wire");
            let wire =
                Group::new().add(wire.set("d", connection::curve_path_data(&trajectory.wire)));
            let shown = time.start..time.end.min(keyframes.duration_ms);
            let direction = trajectory.wire[trajectory.wire.len() - 1].minus(trajectory.wire[0]);
            let token = style(messages::draw_token(flight, Some(direction), letter));
            let label = trajectory.label.as_ref().map(|waypoints| {
                let pill = messages::Pill {
                    text: &flight.label,
                    n_lines: self.layout.message_lines_max,
                    reason: None,
                    font: self.layout.font,
                };
                keyframes.move_along(style(pill.draw(point(0, 0), 100)), time, waypoints)
            });
            let token = keyframes.move_along(token, time, &trajectory.waypoints);
            (
                time,
                [
                    Some(keyframes.show_during(wire, &shown, false)),
                    Some(token),
                    label,
                ],
            )
        });
        let drawn: Vec<_> = drawn.collect();

        let (mut all, mut start_ms) = (Group::new(), 0);
        for (rest, _) in &self.frames {
            let time = std::mem::replace(&mut start_ms, rest.end)..rest.start;
            let moving = drawn
                .iter()
                .filter(|it| it.0.start < time.end && time.start < it.0.end);
            let parts =
                (0..3).flat_map(|layer| moving.clone().filter_map(move |it| it.1[layer].clone()));
            if !time.is_empty() {
                all = all.add(keyframes.show_during(
                    parts.fold(Group::new(), Group::add),
                    &time,
                    false,
                ));
            }
        }
        all
    }
}

/// Returns when the frame of a beat is shown: once its events have happened, and what they have
/// sent has come halfway.
fn rest_interval_ms(play: &Play, beat_index: usize) -> Range<u32> {
    let beat = beat_interval_ms(play, beat_index, loop_duration_ms(play));
    let calm = play.story.events_of_beat(beat_index).iter().map(|event| {
        event.time_ms
            + if event.outcome.sent.is_empty() {
                0
            } else {
                TRAVEL_MS / 2
            }
    });
    let last_ms = play.story.schedule.beat_ends_ms[beat_index];
    let start = calm
        .max()
        .unwrap_or(0)
        .min(last_ms.saturating_sub(REST_MS_MIN));
    start.max(beat.start)..beat.end
}

/// Returns the sentence of each beat, followed by the verdict if the run reaches one in that beat.
fn subtitles_with_verdict(play: &Play) -> Vec<String> {
    play.story
        .beats
        .iter()
        .enumerate()
        .map(|(index, beat)| match play.story.verdict_in_beat(index) {
            Some(verdict) => format!("{} {}", beat.text, verdict.text),
            None => beat.text.clone(),
        })
        .collect()
}

/// Values with the times from which they apply, in milliseconds.
type Timed<T> = Vec<(u32, T)>;

/// Replays the story, and returns the picture after each event.
fn snapshots_after_each_event(picture: &Picture, play: &Play) -> Timed<Picture> {
    let mut world = play.opening.clone();
    let mut snapshots = vec![(0, take_snapshot(picture, play, &world, 0))];
    for event in play.story.events() {
        let _ = world.apply(play.rules(), event.step);
        let now = event.time_ms;
        // Events at the same moment become visible together.
        if snapshots.last().is_some_and(|(at, _)| *at == now) {
            snapshots.pop();
        }
        snapshots.push((now, take_snapshot(picture, play, &world, now)));
    }
    snapshots
}

/// Collects the CSS animations that show each part of the picture at the right time.
struct Keyframes {
    /// The prefix of all animation names.
    prefix: String,
    /// The duration of one loop.
    duration_ms: u32,
    /// The time of the frame that is shown where animation is off.
    poster_ms: u32,
    /// The `@keyframes` rules, and a class for each.
    css: String,
    /// The number of animations that move a message, which numbers their names.
    n_movements: usize,
    /// The names of the visibility animations so far, for reuse. The key is the start, the end, and
    /// whether the part is highlighted at first.
    visibility_classes: BTreeMap<(u32, u32, bool), String>,
}

impl Keyframes {
    fn new(prefix: &str, duration_ms: u32, poster_ms: u32) -> Keyframes {
        Keyframes {
            prefix: prefix.to_string(),
            duration_ms,
            poster_ms,
            css: String::new(),
            n_movements: 0,
            visibility_classes: BTreeMap::new(),
        }
    }

    fn keyframe_percentage(&self, time_ms: u32) -> String {
        format_two_decimals_max(
            f64::from(time_ms.min(self.duration_ms)) * 100.0 / f64::from(self.duration_ms),
        ) + "%"
    }

    /// Wraps `part` so that it is visible only during `interval`, at first highlighted if
    /// `highlight`.
    fn show_during(&mut self, part: Group, interval: &Range<u32>, highlight: bool) -> Group {
        // A part that is always visible needs no animation.
        if *interval == (0..self.duration_ms) {
            return part;
        }
        let name = self.visibility_class(interval, highlight);
        self.group_with_animation("timed", &name, interval)
            .add(part)
    }

    /// Returns the class that makes a part visible during `interval`, at first highlighted if
    /// `highlight`. Adds its keyframes if they are new.
    fn visibility_class(&mut self, interval: &Range<u32>, highlight: bool) -> String {
        let key = (interval.start, interval.end, highlight);
        if let Some(name) = self.visibility_classes.get(&key) {
            return name.clone();
        }

        let name = format!("{}s{}", self.prefix, self.visibility_classes.len());
        let _ = write!(
            self.css,
            ".{name}{{animation-name:{name}}}@keyframes {name}{{"
        );
        if interval.start > 0 {
            self.css.push_str("0%{opacity:0}");
        }

        let start = self.keyframe_percentage(interval.start);
        // A part that disappears before its highlight would end gets none, because that keyframe
        // would lie outside its interval.
        let _ = if highlight && interval.start + HIGHLIGHT_MS < interval.end {
            let highlight_end = self.keyframe_percentage(interval.start + HIGHLIGHT_MS);
            write!(
                self.css,
                "{start}{{opacity:1;--ink:var(--accent)}}{highlight_end}{{--ink:var(--calm)}}"
            )
        } else {
            write!(self.css, "{start}{{opacity:1}}")
        };

        let _ = if interval.end < self.duration_ms {
            write!(
                self.css,
                "{},to{{opacity:0}}}}",
                self.keyframe_percentage(interval.end)
            )
        } else {
            write!(self.css, "to{{opacity:1}}}}")
        };

        self.visibility_classes.insert(key, name.clone());
        name
    }

    /// Creates a group with the animation `name`. Where animation is off, the group is visible if
    /// `interval` contains the poster frame.
    fn group_with_animation(&self, class: &str, name: &str, interval: &Range<u32>) -> Group {
        let group = Group::new().set("class", format!("{class} {name}"));
        if interval.contains(&self.poster_ms) {
            group
        } else {
            group.set("opacity", 0)
        }
    }

    /// Wraps `part` so that it fades in, follows the waypoints, and fades out. The poster frame is
    /// at rest, so it is not seen there.
    fn move_along(&mut self, part: Group, time: &Range<u32>, waypoints: &[Waypoint]) -> Group {
        let name = format!("{}m{}", self.prefix, self.n_movements);
        self.n_movements += 1;

        let start = self.keyframe_percentage(time.start);
        let faded_in = self.keyframe_percentage(time.start + FADE_MS);
        let _ = write!(
            self.css,
            ".{name}{{animation-name:{name}}}@keyframes {name}{{"
        );

        let _ = write!(self.css, "0%,{start}{{opacity:0}}");
        let _ = if time.end < self.duration_ms {
            let fades_out = self.keyframe_percentage(time.end.saturating_sub(FADE_MS));
            let end = self.keyframe_percentage(time.end);
            write!(
                self.css,
                "{faded_in},{fades_out}{{opacity:1}}{end},to{{opacity:0}}"
            )
        } else {
            write!(self.css, "{faded_in},to{{opacity:1}}")
        };

        // The first waypoint also applies from 0%, and the last one until the end of the loop.
        let count = waypoints.partition_point(|it| it.0 < self.duration_ms);
        for (index, (time_ms, Point { x, y })) in waypoints[..count].iter().enumerate() {
            let first = if index == 0 { "0%," } else { "" };
            let last = if index + 1 == count { ",to" } else { "" };
            let when = self.keyframe_percentage(*time_ms);
            let _ = write!(
                self.css,
                "{first}{when}{last}{{transform:translate({x}px,{y}px)}}"
            );
        }
        self.css.push('}');
        self.group_with_animation("timed moves", &name, &(0..0))
            .add(part)
    }
}

/// Draws an actor and each value that it holds over time.
fn draw_animated_actor(
    snapshots: &[(u32, Picture)],
    looks: &RoleLooks,
    layout: &Layout,
    actor: Actor,
    keyframes: &mut Keyframes,
) -> Group {
    let card = layout.card(actor);
    let centre = layout.actor_rects[&actor].centre();
    let mut group = Group::new().set("transform", centre.to_svg_translate());
    let look = looks.look_of_actor(&snapshots[0].1.cast, actor);

    // The figure is drawn again when its colour or its state changes, and each value when it does.
    let state = |picture: &Picture| {
        let faults = (
            picture.dead.contains(&actor),
            picture.isolated.contains(&actor),
        );
        let fill = picture.palette.fill_of_actor(picture, actor);
        (faults, fill, shape_parts::mark_of_actor(picture, actor))
    };

    for (span, picture) in intervals_with_constant_key(snapshots, 0..keyframes.duration_ms, state) {
        let mut figure =
            figure::draw_actor_without_registers(picture, actor, look, card, layout.font);
        for (slot, (index, register)) in picture.visible_registers(actor).enumerate() {
            if card.slots[slot].name.is_some() {
                figure = figure.add(figure::draw_register_name(register, slot, card));
            }
            let register_value = |picture: &Picture| picture.registers[&actor][index].clone();
            for (held, picture) in
                intervals_with_constant_key(snapshots, span.clone(), register_value)
            {
                let value = figure::draw_register_value(picture, actor, (slot, index), card);
                // A value is highlighted only if it is a change, not if it appears together with
                // its figure.
                figure = figure.add(keyframes.show_during(value, &held, held.start > span.start));
            }
        }
        group = group.add(keyframes.show_during(figure, &span, false));
    }

    group
}

/// Splits `within` into intervals in which `key` is constant, each with its first snapshot.
fn intervals_with_constant_key<S, T: PartialEq>(
    snapshots: &[(u32, S)],
    within: Range<u32>,
    key: impl Fn(&S) -> T,
) -> Vec<(Range<u32>, &S)> {
    let mut intervals: Vec<(Range<u32>, &S)> = Vec::new();
    for (time_ms, picture) in snapshots
        .iter()
        .filter(|(time_ms, _)| within.contains(time_ms))
    {
        match intervals.last_mut() {
            Some((_, last)) if key(last) == key(picture) => continue,
            Some((interval, _)) => interval.end = *time_ms,
            None => {}
        }

        intervals.push((*time_ms..within.end, picture));
    }

    intervals
}

/// Returns when a beat is shown, in milliseconds. The last one stays until `end_ms`.
fn beat_interval_ms(play: &Play, beat_index: usize, loop_end_ms: u32) -> Range<u32> {
    let ends = &play.story.schedule.beat_ends_ms;
    let start = beat_index.checked_sub(1).map_or(0, |before| ends[before]);
    let is_last = beat_index + 1 == ends.len();
    start..if is_last {
        loop_end_ms
    } else {
        ends[beat_index]
    }
}

/// Draws each sentence below the picture while it is current, above a progress bar with one segment
/// per sentence. Also returns the height of the whole picture.
fn draw_subtitles_and_progress_bar(
    (Run { play, texts, .. }, palette): (&Run, &Palette),
    sentences: &[String],
    top: i32,
    is_right_to_left: bool,
    keyframes: &mut Keyframes,
) -> (Group, i32) {
    let (size, line_height) = SUBTITLE_FONT;
    let lines: Vec<Vec<String>> = sentences
        .iter()
        .map(|text| wrap_into_even_lines(text, size))
        .collect();
    // The bar stays in one place, below the longest sentence.
    let n_lines = lines.iter().map(Vec::len).max().unwrap_or(1);
    let bottom =
        top + line_height * i32::try_from(n_lines).expect("a sentence has few lines") + MARGIN;
    let count = i32::try_from(lines.len()).expect("a story has few sentences");
    let width = (WIDTH - 2 * MARGIN) / count.max(1);

    let mut group = Group::new().set("class", "said");
    for ((index, lines), beat) in (0..).zip(lines).zip(&play.story.beats) {
        let sentence = texts.sentence_of(beat);
        let values = sentence.map_or(Vec::new(), |it| palette.list_bold_values(it));
        let span = beat_interval_ms(
            play,
            usize::try_from(index).unwrap_or(0),
            keyframes.duration_ms,
        );

        let mut text = Group::new();
        for (line, words) in (1..).zip(lines) {
            let line = colour_values_in_line(&words, &values)
                .set("x", WIDTH / 2)
                .set("y", top + line * line_height);
            text = text.add(line);
        }
        group = group.add(keyframes.show_during(text, &span, false));

        // The segment of a sentence is filled once it has begun.
        let slot = if is_right_to_left {
            count - 1 - index
        } else {
            index
        };
        // A segment is 4 units high, and inset by 2 at each end to separate it from the next.
        let mark = Rectangle::new()
            .set("x", MARGIN + slot * width + 2)
            .set("y", bottom)
            .set("width", width - 4)
            .set("height", 4)
            .set("rx", 2);
        let done = Group::new().add(mark.clone().set("class", "done"));
        group = group
            .add(mark.set("class", "mark"))
            .add(keyframes.show_during(done, &(span.start..keyframes.duration_ms), false));
    }
    (group, bottom + 4 + MARGIN)
}

/// Returns a line of text in which these values are bold, behind a dot in their colour. A box would
/// not fit them, because their width depends on the reader's font.
fn colour_values_in_line(line: &str, values: &[(&str, Fill)]) -> Text {
    let mut text = Text::new("");
    let mut rest = line;
    loop {
        let found = (values.iter()).filter_map(|it| Some((find_word(rest, it.0)?, it)));
        let Some((start, (value, fill))) = found.min_by_key(|it| (it.0, Reverse(it.1.0.len())))
        else {
            return text.add(svg::node::Text::new(rest));
        };
        let dot = TSpan::new("●").set("class", "swatch");
        text = (text.add(svg::node::Text::new(&rest[..start])))
            .add(dot.set("data-fill", fill.name()))
            .add(TSpan::new(*value).set("font-weight", 700));
        rest = &rest[start + value.len()..];
    }
}

/// Wraps a text into as few lines as possible, all of about the same length.
fn wrap_into_even_lines(text: &str, font_size: i32) -> Vec<String> {
    let words = WordWidths::measure(text);
    let widest = WIDTH - 4 * MARGIN;
    let fewest = words.count_wrapped_lines(font_size, widest);

    // The narrowest width that needs no extra line evens out the lines. Steps of 10 units keep the
    // search short.
    let mut narrower = (widest / 2..widest).step_by(10);
    let width = narrower.find(|width| words.count_wrapped_lines(font_size, *width) == fewest);
    measure::wrap_text(text, font_size, width.unwrap_or(widest))
}

/// Draws all sentences as a numbered list for readers who prefer reduced motion, in the largest
/// font that fits into `y_range`.
fn draw_numbered_transcript(
    sentences: &[String],
    is_right_to_left: bool,
    y_range: Range<i32>,
) -> Group {
    let available = y_range.end - y_range.start - MARGIN;
    let width = WIDTH - 4 * MARGIN;
    let numbered: Vec<String> = (1..)
        .zip(sentences)
        .map(|(index, text)| format!("{index}. {text}"))
        .collect();

    let words: Vec<_> = numbered
        .iter()
        .map(|sentence| WordWidths::measure(sentence))
        .collect();
    // The line height is 5/4.
    let fits = |size: &i32| {
        let lines = words
            .iter()
            .map(|sentence| sentence.count_wrapped_lines(*size, width));
        i32::try_from(lines.sum::<usize>()).unwrap_or(i32::MAX / 100) * size * 5 / 4 < available
    };
    // If even a font of 6 units does not fit, the list overflows.
    let size = (6..=SUBTITLE_FONT.0).rev().find(fits).unwrap_or(6);
    let lines = numbered
        .iter()
        .flat_map(|text| measure::wrap_text(text, size, width));

    let edge = if is_right_to_left {
        WIDTH - 2 * MARGIN
    } else {
        2 * MARGIN
    };

    let mut group = Group::new().set("class", "all").set("font-size", size);
    for (index, line) in (1..).zip(lines) {
        let line = Text::new(line)
            .set("x", edge)
            .set("y", y_range.start + index * size * 5 / 4);
        group = group.add(line);
    }

    group
}
