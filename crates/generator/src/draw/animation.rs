//! Turns a scene's story into a single animated picture: either an SVG that needs no script, for
//! pages that only accept images, or part of an HTML page, which then controls when it plays.
//!
//! Anything that changes is drawn once per version, and each version is visible only while it
//! applies. All CSS animations have the same duration and loop after a pause. Where animation is
//! off, a poster frame is shown: the end for an SVG, and for a page the end of the sentence with
//! the most messages in flight. In the SVG, readers who prefer reduced motion also see all the
//! sentences at once.

use crate::draw::arrangement::Arrangement;
use crate::draw::blame::draw_blame;
use crate::draw::callout::draw_callouts;
use crate::draw::diagram;
use crate::draw::geometry::{Point, Rect};
use crate::draw::layout;
use crate::draw::look::RoleLooks;
use crate::draw::markup;
use crate::draw::message_placement::polyline_length;
use crate::draw::number::format_two_decimals_max;
use crate::draw::outline::draw_outlines;
use crate::draw::sequence_diagram;
use crate::draw::shape_parts;
use crate::draw::trajectories::{self, Trajectories, Trajectory, Waypoint};
use crate::draw::viewport::PRINT_FRAME;
use crate::draw::wall::draw_wall;
use crate::draw::{connection, emphasis, figure, messages, stage, to_inline_svg};
use crate::frame::describe;
use crate::frame::key_frames::{snapshot_scene, subjects_of_beat};
use crate::frame::overlay::{Overlay, OverlayFinder};
use crate::measure::{self, WordWidths};
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::picture::flight::FlightStatus;
use crate::scene::picture::palette::{Fill, Palette, find_word};
use crate::scene::play::Play;
use crate::words;
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;
use svg::node::element::{Description, Group, Path, Rectangle, SVG, Style, TSpan, Text, Title};

/// How long the picture stands still at the end, in milliseconds.
const PAUSE_MS: u32 = 4_000;
/// How long a changed value is highlighted, and a lost message stays visible, in milliseconds.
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
    scene: &Scene,
    play: &Play,
    looks: &RoleLooks,
    metadata: SvgMetadata<'_>,
) -> AnimatedSvg {
    let end = loop_duration_ms(play);
    // The poster frame is the last millisecond, because intervals exclude their end.
    let mut keyframes = Keyframes::new("", end, end - 1);
    let mut run = AnimatedStory::new(scene, play, looks);
    run.bounds = stage::with_room_for_callouts(scene, &run.arrangement, run.bounds);
    let world = run.draw_actors_and_messages(&mut keyframes);
    let world = (run.draw_callouts(&mut keyframes).into_iter()).fold(world, Group::add);
    let bounds = run.bounds;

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
    let story = (play, &*scene.palette);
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
        describe::scene_alt_text(scene),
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
    scene: &Scene,
    play: &Play,
    looks: &RoleLooks,
    prefix: &str,
) -> InlineAnimation {
    let end = loop_duration_ms(play);
    let run = AnimatedStory::new(scene, play, looks);

    // Candidates for the poster frame: the last millisecond of each beat.
    let ends = play.story.schedule.beat_ends_ms.iter().map(|end| end - 1);
    let poster_ms = trajectories::time_with_most_readable_messages(
        &run.flights.messages,
        &run.arrangement,
        ends,
    );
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
    scene: &'a Scene,
    play: &'a Play,
    looks: &'a RoleLooks,
    /// The scene after each event, with the time of the event in milliseconds.
    snapshots: Timed<Scene>,
    /// What is drawn across the actors then.
    overlays: Timed<Overlay>,
    arrangement: Arrangement,
    flights: Trajectories,
    /// The marks on the cause of a violation, and the walls of partitions, with their times.
    blames: Vec<(Range<u32>, Group)>,
    walls: Vec<(Range<u32>, Group)>,
    outlines: Vec<(Range<u32>, [Group; 2])>,
    /// The bounding box of everything.
    bounds: Rect,
}

impl<'a> AnimatedStory<'a> {
    fn new(scene: &'a Scene, play: &'a Play, looks: &'a RoleLooks) -> AnimatedStory<'a> {
        let (snapshots, overlays) = snapshots_after_each_event(scene, play);
        let is_diagram = scene.sequence_diagram.is_some();
        let first = if is_diagram { scene } else { &snapshots[0].1 };
        let arrangement = layout::arrange_scene(first, PRINT_FRAME);

        let space = stage::message_placement_area(scene, &arrangement);
        let whole = 0..loop_duration_ms(play);
        let partitions =
            intervals_with_constant_key(&overlays, whole.clone(), |it| it.partition.clone());
        let partitions: Vec<_> = (partitions.into_iter())
            .filter_map(|(time, it)| Some((time, it.partition.as_ref()?)))
            .collect();

        // A sequence diagram has arrows instead of moving messages.
        let flights = if is_diagram {
            Trajectories {
                messages: Vec::new(),
                scale_percent: 100,
            }
        } else {
            trajectories::plan_message_trajectories(scene, play, &space, &partitions, HIGHLIGHT_MS)
        };

        let walls = (partitions.into_iter())
            .map(|(time, partition)| {
                (
                    time,
                    draw_wall(partition, scene.words.text("partition"), &space),
                )
            })
            .collect();
        let outlines =
            intervals_with_constant_key(&overlays, whole.clone(), |it| it.outlines.clone());
        let outlines = outlines
            .into_iter()
            .filter(|(_, it)| !it.outlines.is_empty());
        let outlines = outlines
            .map(|(time, it)| {
                (
                    time,
                    draw_outlines(scene, looks, &it.outlines, &mut space.clone()),
                )
            })
            .collect();
        let mut bounds = space.bounds;
        let mut blames = Vec::new();
        for (time, overlay) in intervals_with_constant_key(&overlays, whole, |it| it.blame.clone())
        {
            if let Some(blame) = &overlay.blame {
                let (marks, area) = draw_blame(scene, blame, &space);
                bounds = bounds.union(area);
                blames.push((time, marks));
            }
        }

        AnimatedStory {
            scene,
            play,
            looks,
            snapshots,
            overlays,
            arrangement,
            flights,
            blames,
            walls,
            outlines,
            bounds,
        }
    }

    /// Draws all actors and the messages between them.
    fn draw_actors_and_messages(&self, keyframes: &mut Keyframes) -> Group {
        let AnimatedStory {
            scene,
            play,
            looks,
            snapshots,
            arrangement,
            ..
        } = self;

        let panels = emphasis::draw_panels(arrangement).into_iter();
        let mut world = panels.fold(stage::root_group(arrangement), Group::add).add(
            stage::draw_cluster_box_and_connections(&snapshots[0].1, arrangement, false),
        );

        if let Some(history) = &scene.sequence_diagram {
            let mut group = Group::new().set("class", "history");
            for part in
                sequence_diagram::draw_diagram_as_timed_shapes(scene, history, looks, arrangement)
            {
                let time = part.time.start..part.time.end.min(keyframes.duration_ms);
                group = group.add(keyframes.show_during(part.shape, &time, false));
            }
            world = world.add(group);
        }

        // A lifted row lies behind everything, and a border on top of its card.
        let highlights =
            draw_actor_highlights_per_beat(snapshots, play, looks, arrangement, keyframes);
        let (behind, on_top) = match arrangement.shapes {
            Some(_) => (highlights, Group::new()),
            None => (Group::new(), highlights),
        };
        world = world.add(behind);

        // A diagram is drawn again whenever it changes.
        let diagram = |scene: &Scene| diagram::draw(scene, looks, arrangement);
        let markup = |scene: &Scene| {
            diagram(scene).map(|it| markup::serialize_svg_with_fallbacks(&it, looks))
        };
        for (span, scene) in
            intervals_with_constant_key(snapshots, 0..keyframes.duration_ms, markup)
        {
            if let Some(diagram) = diagram(scene) {
                world = world.add(keyframes.show_during(diagram, &span, false));
            }
        }
        if let Some(headers) = shape_parts::draw_headers(scene, arrangement) {
            world = world.add(headers);
        }

        for (time, [bands, _]) in &self.outlines {
            world = world.add(keyframes.show_during(bands.clone(), time, false));
        }
        for (time, wall) in &self.walls {
            world = world.add(keyframes.show_during(wall.clone(), time, false));
        }
        world = world.add(self.draw_messages(keyframes));
        for (time, [_, labels]) in &self.outlines {
            world = world.add(keyframes.show_during(labels.clone(), time, false));
        }

        for actor in scene.cast.actors() {
            world = world.add(draw_animated_actor(
                snapshots,
                looks,
                arrangement,
                actor,
                keyframes,
            ));
        }
        world = world
            .add(on_top)
            .add(stage::draw_role_names(scene, looks, arrangement));
        for (time, marks) in &self.blames {
            world = world.add(keyframes.show_during(marks.clone(), time, false));
        }
        world
    }

    /// Draws the callouts of each sentence, for the time after its last event.
    fn draw_callouts(&self, keyframes: &mut Keyframes) -> Vec<Group> {
        let mut groups = Vec::new();
        for index in 0..self.play.story.beats.len() {
            let callouts = self.scene.options.callouts.after(index + 1);
            // The lines of a sequence diagram leave no place that is sure to be free.
            if callouts.is_empty() || self.scene.sequence_diagram.is_some() {
                continue;
            }
            let beat = beat_interval_ms(self.play, index, keyframes.duration_ms);
            let last = self.snapshots.iter().rfind(|(at, _)| *at < beat.end);
            let (last_ms, scene) = last.unwrap_or(&self.snapshots[0]);
            let time = beat.start.max(*last_ms)..beat.end;

            let mut space = stage::message_placement_area(scene, &self.arrangement);
            let is_seen = |it: &Range<u32>| it.start < time.end && time.start < it.end;
            let messages = self.flights.messages.iter().filter(|it| is_seen(&it.time));
            let flights: Vec<_> = messages.clone().map(|it| it.flight.clone()).collect();
            (space.names).extend(messages.map(|it| it.rect_at(it.time.end.min(time.end) - 1)));
            // The labels of outlines take room, too.
            let overlay = self.overlays.iter().rfind(|(at, _)| *at < beat.end);
            if let Some((_, overlay)) = overlay {
                draw_outlines(scene, self.looks, &overlay.outlines, &mut space);
            }
            let group = draw_callouts(scene, callouts, &flights, self.bounds, &mut space);
            groups.push(keyframes.show_during(group, &time, false));
        }
        groups
    }

    /// Draws every message with its trail while it is in flight, and for a while after it was lost.
    fn draw_messages(&self, keyframes: &mut Keyframes) -> Group {
        let mut lines = Group::new();
        let mut pills = Group::new();

        for trajectory in &self.flights.messages {
            // A moving message is drawn at the origin, and its keyframes translate it.
            let mut rect = trajectory.rect_at(trajectory.time.start);
            if !trajectory.is_lost {
                (rect.x, rect.y) = (0, 0);
            }

            let flight = &trajectory.flight;
            let style = |group| messages::with_message_style(group, self.scene, self.looks, flight);
            let scale = self.flights.scale_percent;
            let pill = messages::draw_message_pill(&flight.label, rect, scale, &self.arrangement);
            let pill = style(pill);

            let now = trajectory.waypoint_at(keyframes.poster_ms);
            let (pill, trail) = if trajectory.is_lost {
                let name = keyframes.visibility_class(&trajectory.time, false);
                let group = keyframes.group_with_animation("timed", &name, &trajectory.time);
                (group.clone().add(pill.set("data-state", "lost")), group)
            } else {
                // The trail shares the keyframes of the pill, but its class keeps it in place.
                let name = keyframes.add_movement(trajectory);
                let [moving, trail] = ["timed moves", "timed moves trails"]
                    .map(|class| keyframes.group_with_animation(class, &name, &trajectory.time));
                // The attribute places the message in the poster frame. The animation overrides it.
                let moving = moving.set("transform", now.position.to_svg_translate());
                (moving.add(pill), trail)
            };
            pills = pills.add(pill);
            let trail = trail.set("stroke-dashoffset", now.distance_left);
            lines = lines.add(trail.add(style(draw_trail(trajectory, &self.arrangement))));
        }

        lines.add(pills)
    }
}

/// Draws the line of a message as one long dash, which an inherited `stroke-dashoffset` shortens to
/// the way that the message has come. Dots show the rest, unless it is lost.
fn draw_trail(trajectory: &Trajectory, arrangement: &Arrangement) -> Group {
    let line = Path::new().set("d", connection::curve_path_data(&trajectory.line));
    let mut group = Group::new().set("class", "trail");
    if trajectory.is_lost {
        group = group.set("data-course", FlightStatus::Lost.name());
    } else {
        let dots = line.clone().set("class", "ahead");
        group = group.add(dots.set("stroke-dashoffset", 0));
        group = group.add(messages::draw_arrowhead(&trajectory.line, arrangement));
    }
    let length = polyline_length(&trajectory.line).round() as i32;
    let dashes = format!("{length} {}", 2 * length);
    group.add(line.set("class", "behind").set("stroke-dasharray", dashes))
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

/// Replays the story, and returns the scene and the overlay after each event.
fn snapshots_after_each_event(scene: &Scene, play: &Play) -> (Timed<Scene>, Timed<Overlay>) {
    let finder = OverlayFinder::new(scene, play);
    let mut world = play.opening.clone();
    let mut snapshots = vec![(0, snapshot_scene(scene, play, &world, 0))];
    let mut overlays = vec![(0, finder.find(&snapshots[0].1, &world, 0))];
    for event in play.story.events() {
        let _ = world.apply(play.rules(), event.step);
        let now = event.time_ms;
        // Events at the same moment become visible together.
        if snapshots.last().is_some_and(|(at, _)| *at == now) {
            snapshots.pop();
            overlays.pop();
        }
        snapshots.push((now, snapshot_scene(scene, play, &world, now)));
        overlays.push((
            now,
            finder.find(&snapshots[snapshots.len() - 1].1, &world, now),
        ));
    }
    (snapshots, overlays)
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

    /// Adds an animation in which a message fades in, follows its trajectory, and fades out.
    /// Returns its name.
    fn add_movement(&mut self, trajectory: &Trajectory) -> String {
        let Trajectory {
            waypoints, time, ..
        } = trajectory;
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
        let count = waypoints.partition_point(|it| it.time_ms < self.duration_ms);
        for (index, waypoint) in waypoints[..count].iter().enumerate() {
            let first = if index == 0 { "0%," } else { "" };
            let last = if index + 1 == count { ",to" } else { "" };
            let when = self.keyframe_percentage(waypoint.time_ms);
            let declarations = waypoint_to_css(*waypoint);
            let _ = write!(self.css, "{first}{when}{last}{{{declarations}}}");
        }
        self.css.push('}');
        name
    }
}

/// Returns the declarations that put a message, and the end of its trail, at a waypoint.
fn waypoint_to_css(waypoint: Waypoint) -> String {
    let Point { x, y } = waypoint.position;
    let mut css = format!("transform:translate({x}px,{y}px)");
    if waypoint.size_percent != 100 {
        let size = format_two_decimals_max(f64::from(waypoint.size_percent) / 100.0);
        let _ = write!(css, " scale({size})");
    }
    let _ = write!(css, ";stroke-dashoffset:{}px", waypoint.distance_left);
    css
}

/// Draws an actor and each value that it holds over time.
fn draw_animated_actor(
    snapshots: &[(u32, Scene)],
    looks: &RoleLooks,
    arrangement: &Arrangement,
    actor: Actor,
    keyframes: &mut Keyframes,
) -> Group {
    let card = arrangement.card(actor);
    let centre = arrangement.actor_rects[&actor].centre();
    let mut group = Group::new().set("transform", centre.to_svg_translate());
    let look = looks.look_of_actor(&snapshots[0].1.cast, actor);

    // The figure is drawn again when its colour or its state changes, and each value when it does.
    let state = |scene: &Scene| {
        let faults = (scene.dead.contains(&actor), scene.isolated.contains(&actor));
        let fill = scene.palette.fill_of_actor(scene, actor);
        (faults, fill, shape_parts::mark_of_actor(scene, actor))
    };

    for (span, scene) in intervals_with_constant_key(snapshots, 0..keyframes.duration_ms, state) {
        let mut figure =
            figure::draw_actor_without_registers(scene, actor, look, card, arrangement.font);
        for (slot, (index, register)) in scene.visible_registers(actor).enumerate() {
            if card.slots[slot].name.is_some() {
                figure = figure.add(figure::draw_register_name(register, slot, card));
            }
            let register_value = |scene: &Scene| scene.registers[&actor][index].clone();
            for (held, scene) in
                intervals_with_constant_key(snapshots, span.clone(), register_value)
            {
                let value = figure::draw_register_value(scene, actor, (slot, index), card);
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
    for (time_ms, scene) in snapshots
        .iter()
        .filter(|(time_ms, _)| within.contains(time_ms))
    {
        match intervals.last_mut() {
            Some((_, last)) if key(last) == key(scene) => continue,
            Some((interval, _)) => interval.end = *time_ms,
            None => {}
        }

        intervals.push((*time_ms..within.end, scene));
    }

    intervals
}

/// Highlights the actors that a sentence is about, while that sentence is shown.
fn draw_actor_highlights_per_beat(
    snapshots: &[(u32, Scene)],
    play: &Play,
    looks: &RoleLooks,
    arrangement: &Arrangement,
    keyframes: &mut Keyframes,
) -> Group {
    let mut group = Group::new();

    for index in 0..play.story.beats.len() {
        let time = beat_interval_ms(play, index, keyframes.duration_ms);
        let last_until = |end: u32| snapshots.partition_point(|(at, _)| *at <= end).max(1) - 1;
        let [before, scene] = [time.start, time.end].map(|it| &snapshots[last_until(it)].1);
        for actor in subjects_of_beat(play, index, [before, scene]) {
            group = group.add(keyframes.show_during(
                emphasis::draw_highlight(scene, looks, arrangement, actor),
                &time,
                false,
            ));
        }
    }

    group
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
    (play, palette): (&Play, &Palette),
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
        let sentence = play.sentence_of(beat);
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
