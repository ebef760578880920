//! Turns a scene's story into a single animated picture: either an SVG that needs no script, for
//! pages that only accept images, or part of an HTML page, which then controls when it plays.
//!
//! Anything that changes is drawn once per version, and each version is visible only while it
//! applies. All CSS animations have the same duration and loop after a pause. Where animation is
//! off, a poster frame is shown: the end for an SVG, and for a page the end of the sentence with
//! the most messages in flight. In the SVG, readers who prefer reduced motion also see all the
//! sentences at once.

use crate::draw::area::{Area, Point, point};
use crate::draw::arrangement::Arrangement;
use crate::draw::courses::{self, Course, Flights};
use crate::draw::history;
use crate::draw::layout;
use crate::draw::look::Looks;
use crate::draw::measure::WordWidths;
use crate::draw::number::number;
use crate::draw::room::FRAME;
use crate::draw::{connection, figure, in_html, measure, stage, unstyled};
use crate::scene::cast::Actor;
use crate::scene::frames::still;
use crate::scene::play::Play;
use crate::scene::{Scene, describe};
use crate::words;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;
use svg::node::element::{Description, Group, Path, Rectangle, SVG, Style, Text, Title};

/// How long the picture stands still at the end, in milliseconds.
const PAUSE_MS: u32 = 4_000;
/// How long a changed value is highlighted, and a lost message stays visible, in milliseconds.
const FRESH_MS: u32 = 900;
/// How long a message takes to fade in or out, in milliseconds.
const FADE_MS: u32 = 120;
/// The width of the picture, in units; it is displayed at 1.5 times this size.
const WIDTH: i32 = 600;
/// The margin at the edges, in units.
const RIM: i32 = 14;
/// The font size and the line height of subtitles, in units.
const LETTERS: (i32, i32) = (17, 23);

/// The title, language and CSS of a standalone SVG.
#[derive(Clone, Copy, Debug)]
pub struct About<'a> {
    /// Its title.
    pub title: &'a str,
    /// Its language tag.
    pub language: &'a str,
    /// Its CSS.
    pub style: &'a str,
}

/// Returns the duration of one loop of the animation, including the final pause.
pub fn length_ms(play: &Play) -> u32 {
    play.story.times.ends.last().map_or(0, |end| end + PAUSE_MS)
}

/// Draws a scene's story as a standalone animated SVG.
pub fn draw(scene: &Scene, play: &Play, looks: &Looks, about: About<'_>) -> String {
    let end = length_ms(play);
    let mut clock = Clock::new("", end, end - 1);
    let run = Run::of(scene, play, looks);
    let world = run.draw(&mut clock);
    let used = stage::used(&run.arrangement);

    // A cast that is too wide is scaled down.
    let scale = f64::from(WIDTH) / f64::from(used.width.max(WIDTH));
    let top = RIM + (f64::from(used.height) * scale).ceil() as i32;
    let x = number(f64::from(WIDTH / 2) - f64::from(used.x) * scale);
    let y = number(f64::from(RIM) - f64::from(used.top()) * scale);
    let place = format!("translate({x} {y}) scale({})", number(scale));

    let stage = Group::new()
        .set("class", "stage")
        .set("transform", place)
        .add(world)
        // Only the sentences, and the marks below them, have the direction of the language.
        .set("direction", "ltr");

    let is_right_to_left = words::is_right_to_left(about.language);
    let sentences = sentences(play);
    let (said, height) = said(play, &sentences, top, is_right_to_left, &mut clock);

    let seconds = number(f64::from(clock.end) / 1000.0);
    // Programs that do not support `var()` would paint everything black. They support neither
    // `@supports` nor the `media` attribute below, so they ignore the CSS and use the attributes.
    let style = format!(
        "@supports (color: var(--ink)) {{{}\n.timed{{animation-duration:{seconds}s}}{}}}",
        about.style, clock.frames
    );
    let back = Rectangle::new()
        .set("class", "back")
        .set("width", WIDTH)
        .set("height", height);

    let described = format!("{} {}", describe::describe(scene), sentences.join(" "));
    let svg = SVG::new()
        .set("class", "animated")
        .set("viewBox", format!("0 0 {WIDTH} {height}"))
        .set("width", WIDTH * 3 / 2)
        .set("height", height * 3 / 2)
        .set("role", "img")
        .set("lang", about.language)
        .set("direction", if is_right_to_left { "rtl" } else { "ltr" })
        .add(Title::new(about.title))
        .add(Description::new().add(svg::node::Text::new(described)))
        .add(Style::new(style).set("media", "(min-width: 0)"))
        .add(back.set("rx", 10))
        .add(Group::new().set("class", "picture").add(stage))
        .add(said)
        .add(all_said(&sentences, is_right_to_left, top / 2..height));

    // XML does not allow control characters, not even escaped.
    let mut written = unstyled::markup(&svg, looks);
    written.retain(|letter| letter == '\n' || !letter.is_control());
    written
}

/// An animation that is part of a page, which controls when it plays.
#[derive(Clone, Debug, Default)]
pub struct Preview {
    /// The `<svg class="moving">` element.
    pub svg: String,
    /// The CSS rules that animate the picture and its subtitles.
    pub style: String,
    /// Its subtitles.
    pub said: Vec<Said>,
}

/// A sentence that is displayed beside an animation during its beat.
#[derive(Clone, Debug, Serialize)]
pub struct Said {
    /// The sentence.
    pub text: String,
    /// The CSS classes that show it at the right time.
    pub class: String,
}

/// Draws a scene's story for embedding in a page. All names in its CSS begin with `prefix`.
pub fn preview(scene: &Scene, play: &Play, looks: &Looks, name: &str) -> Preview {
    let end = length_ms(play);
    let run = Run::of(scene, play, looks);

    // Candidates for the poster frame: the last millisecond of each beat.
    let ends = play.story.times.ends.iter().map(|end| end - 1);
    let rest = courses::busiest(&run.flights.courses, &run.arrangement, ends);
    let mut clock = Clock::new(name, end, rest);

    let world = run.draw(&mut clock);
    let used = stage::used(&run.arrangement);
    let view = Area {
        width: used.width.max(WIDTH),
        ..used
    };

    let svg = SVG::new()
        .set("class", "moving")
        .set("viewBox", view.view_box())
        .set("aria-hidden", "true")
        .set("width", stage::UNSTYLED_WIDTH)
        .add(Group::new().set("class", "stage").add(world));

    let said = sentences(play)
        .into_iter()
        .enumerate()
        .map(|(nth, text)| {
            let span = beat_span(play, nth, end);
            let is_now = span.contains(&clock.rest);
            let now = if is_now { " now" } else { "" };
            Said {
                text,
                class: format!("timed {}{now}", clock.named(&span, false)),
            }
        })
        .collect();

    let seconds = number(f64::from(end) / 1000.0);
    let style = format!(
        "\n.{name}{{--lasts:{seconds}s}}.{name} .timed{{animation-duration:var(--lasts)}}{}",
        clock.frames
    );
    Preview {
        svg: in_html(svg.into(), looks),
        style,
        said,
    }
}

/// A story, laid out and ready to be animated.
struct Run<'a> {
    scene: &'a Scene,
    play: &'a Play,
    looks: &'a Looks,
    /// The scene after each event, with the time of the event in milliseconds.
    states: Vec<(u32, Scene)>,
    arrangement: Arrangement,
    flights: Flights,
}

impl<'a> Run<'a> {
    fn of(scene: &'a Scene, play: &'a Play, looks: &'a Looks) -> Run<'a> {
        let states = states(scene, play);
        let is_drawn = scene.history.is_some();
        let first = if is_drawn { scene } else { &states[0].1 };
        let arrangement = layout::arrange(first, FRAME);

        // A sequence diagram has arrows instead of moving messages.
        let flights = if is_drawn {
            Flights {
                courses: Vec::new(),
                scale: 100,
            }
        } else {
            courses::flights(scene, play, &stage::space(scene, &arrangement), FRESH_MS)
        };

        Run {
            scene,
            play,
            looks,
            states,
            arrangement,
            flights,
        }
    }

    /// Draws all actors and the messages between them.
    fn draw(&self, clock: &mut Clock) -> Group {
        let Run {
            scene,
            play,
            looks,
            states,
            arrangement,
            ..
        } = self;

        let mut world = stage::world(arrangement, arrangement.size.width)
            .add(stage::background(&states[0].1, arrangement))
            .add(self.messages(clock));

        if let Some(history) = &scene.history {
            let mut group = Group::new().set("class", "history");
            for part in history::parts(scene, history, looks, arrangement) {
                let time = part.time.start..part.time.end.min(clock.end);
                group = group.add(clock.seen(part.shape, &time, false));
            }
            world = world.add(group);
        }

        for actor in scene.cast.actors() {
            world = world.add(changing(states, looks, arrangement, actor, clock));
        }
        world = world.add(highlights(scene, play, looks, arrangement, clock));
        world.add(stage::names(scene, looks, arrangement))
    }

    /// Draws every message while it is in flight, and for a while after it was lost. If the picture
    /// has no connection for it, one is shown for that time.
    fn messages(&self, clock: &mut Clock) -> Group {
        let mut lines = Group::new();
        let mut pills = Group::new();

        for course in &self.flights.courses {
            if let Some(line) = &course.line {
                let line = Path::new()
                    .set("class", "connection")
                    .set("d", connection::path(line));
                lines = lines.add(clock.seen(Group::new().add(line), &course.time, false));
            }

            // A moving message is drawn at the origin, and its keyframes translate it.
            let mut place = course.at(course.time.start);
            if !course.is_lost {
                (place.x, place.y) = (0, 0);
            }

            let class = self.looks.of_actor(&self.scene.cast, course.from).class;
            let scale = self.flights.scale;
            let pill = stage::pill(&course.label, class, place, scale, &self.arrangement);

            pills = pills.add(if course.is_lost {
                clock.seen(pill.set("data-state", "lost"), &course.time, false)
            } else {
                clock.moves(pill, course)
            });
        }

        lines.add(pills)
    }
}

/// Returns the sentence of each beat, followed by the verdict if the run reaches one in that beat.
fn sentences(play: &Play) -> Vec<String> {
    play.story
        .beats
        .iter()
        .enumerate()
        .map(|(nth, beat)| match play.story.comes_to(nth) {
            Some(verdict) => format!("{} {}", beat.text, verdict.words),
            None => beat.text.clone(),
        })
        .collect()
}

/// Replays the story, and returns the scene after each event with its time in milliseconds.
fn states(scene: &Scene, play: &Play) -> Vec<(u32, Scene)> {
    let mut world = play.opening.clone();
    let mut states = vec![(0, still(scene, play, &world))];
    for event in play.story.events() {
        let _ = world.apply(play.rules(), event.step);
        // Events at the same moment become visible together.
        if states.last().is_some_and(|(at, _)| *at == event.at) {
            states.pop();
        }
        states.push((event.at, still(scene, play, &world)));
    }
    states
}

/// Collects the CSS animations that show each part of the picture at the right time.
struct Clock {
    /// The prefix of all animation names.
    name: String,
    /// The duration of one loop.
    end: u32,
    /// The time of the frame that is shown where animation is off.
    rest: u32,
    /// The `@keyframes` rules, and a class for each.
    frames: String,
    /// The number of animations that move a message, which numbers their names.
    n_moves: usize,
    /// The names of the visibility animations so far, for reuse. The key is the start, the end, and
    /// whether the part is highlighted at first.
    spans: BTreeMap<(u32, u32, bool), String>,
}

impl Clock {
    fn new(name: &str, end: u32, rest: u32) -> Clock {
        Clock {
            name: name.to_string(),
            end,
            rest,
            frames: String::new(),
            n_moves: 0,
            spans: BTreeMap::new(),
        }
    }

    fn percent(&self, at: u32) -> String {
        number(f64::from(at.min(self.end)) * 100.0 / f64::from(self.end)) + "%"
    }

    /// Wraps `part` so that it is visible only during `interval`, at first highlighted if
    /// `highlight`.
    fn seen(&mut self, part: Group, span: &Range<u32>, is_fresh: bool) -> Group {
        if *span == (0..self.end) {
            return part;
        }
        let name = self.named(span, is_fresh);
        self.timed("timed", &name, span).add(part)
    }

    /// Returns the class that makes a part visible during `interval`, at first highlighted if
    /// `highlight`. Adds its keyframes if they are new.
    fn named(&mut self, span: &Range<u32>, is_fresh: bool) -> String {
        let key = (span.start, span.end, is_fresh);
        if let Some(name) = self.spans.get(&key) {
            return name.clone();
        }

        let name = format!("{}s{}", self.name, self.spans.len());
        let _ = write!(
            self.frames,
            ".{name}{{animation-name:{name}}}@keyframes {name}{{"
        );
        if span.start > 0 {
            self.frames.push_str("0%{opacity:0}");
        }

        let start = self.percent(span.start);
        let _ = if is_fresh && span.start + FRESH_MS < span.end {
            let calm = self.percent(span.start + FRESH_MS);
            write!(
                self.frames,
                "{start}{{opacity:1;--ink:var(--accent)}}{calm}{{--ink:var(--calm)}}"
            )
        } else {
            write!(self.frames, "{start}{{opacity:1}}")
        };

        let _ = if span.end < self.end {
            write!(self.frames, "{},to{{opacity:0}}}}", self.percent(span.end))
        } else {
            write!(self.frames, "to{{opacity:1}}}}")
        };

        self.spans.insert(key, name.clone());
        name
    }

    /// Creates a group with the animation `name`. Where animation is off, the group is visible if
    /// `interval` contains the poster frame.
    fn timed(&self, class: &str, name: &str, span: &Range<u32>) -> Group {
        let group = Group::new().set("class", format!("{class} {name}"));
        if span.contains(&self.rest) {
            group
        } else {
            group.set("opacity", 0)
        }
    }

    /// Wraps the pill of a message so that it fades in, follows its trajectory, and fades out.
    fn moves(&mut self, pill: Group, course: &Course) -> Group {
        let Course { stops, time, .. } = course;
        let name = format!("{}m{}", self.name, self.n_moves);
        self.n_moves += 1;

        let start = self.percent(time.start);
        let seen = self.percent(time.start + FADE_MS);
        let _ = write!(
            self.frames,
            ".{name}{{animation-name:{name}}}@keyframes {name}{{"
        );

        let _ = write!(self.frames, "0%,{start}{{opacity:0}}");
        let _ = if time.end < self.end {
            let fades = self.percent(time.end.saturating_sub(FADE_MS));
            let end = self.percent(time.end);
            write!(
                self.frames,
                "{seen},{fades}{{opacity:1}}{end},to{{opacity:0}}"
            )
        } else {
            write!(self.frames, "{seen},to{{opacity:1}}")
        };

        // The first waypoint also applies from 0%, and the last one until the end of the loop.
        let mut before = "0%,";
        let mut place = point(0, 0);

        for (at, next) in stops.iter().filter(|(at, _)| *at < self.end) {
            place = *next;
            let at = self.percent(*at);
            let Point { x, y } = place;
            let _ = write!(
                self.frames,
                "{before}{at}{{transform:translate({x}px,{y}px)}}"
            );
            before = "";
        }

        let Point { x, y } = place;
        let _ = write!(self.frames, "to{{transform:translate({x}px,{y}px)}}}}");

        self.timed("timed moves", &name, time)
            .set("transform", course.at(self.rest).centre().translate())
            .add(pill)
    }
}

/// Draws an actor and each value that it holds over time.
fn changing(
    states: &[(u32, Scene)],
    looks: &Looks,
    arrangement: &Arrangement,
    actor: Actor,
    clock: &mut Clock,
) -> Group {
    let card = &arrangement.cards[actor.role];
    let place = arrangement.at[&actor].centre();
    let mut group = Group::new().set("transform", place.translate());
    let look = looks.of_actor(&states[0].1.cast, actor);

    // The figure is drawn again when its actor crashes or is isolated, and each value when it
    // changes.
    let stands = |scene: &Scene| (scene.dead.contains(&actor), scene.isolated.contains(&actor));

    for (span, scene) in spans(states, 0..clock.end, stands) {
        let mut figure = figure::body(scene, actor, look, card, arrangement.letters);
        let registers = scene.registers.get(&actor).map_or(&[][..], Vec::as_slice);

        for (nth, register) in registers.iter().enumerate() {
            figure = figure.add(figure::label(register, nth, card));
            let holds = |scene: &Scene| scene.registers[&actor][nth].clone();
            for (held, scene) in spans(states, span.clone(), holds) {
                let value = figure::value(&holds(scene), nth, card);
                figure = figure.add(clock.seen(value, &held, held.start > span.start));
            }
        }
        group = group.add(clock.seen(figure, &span, false));
    }

    group
}

/// Splits `within` into intervals in which `key` is constant, each with its first scene.
fn spans<T: PartialEq>(
    states: &[(u32, Scene)],
    within: Range<u32>,
    of: impl Fn(&Scene) -> T,
) -> Vec<(Range<u32>, &Scene)> {
    let mut spans: Vec<(Range<u32>, &Scene)> = Vec::new();
    for (at, scene) in states.iter().filter(|(at, _)| within.contains(at)) {
        match spans.last_mut() {
            Some((_, last)) if of(last) == of(scene) => continue,
            Some((span, _)) => span.end = *at,
            None => {}
        }

        spans.push((*at..within.end, scene));
    }

    spans
}

/// Draws a thick border around the actors that a sentence is about, while that sentence is shown.
fn highlights(
    scene: &Scene,
    play: &Play,
    looks: &Looks,
    arrangement: &Arrangement,
    clock: &mut Clock,
) -> Group {
    let mut group = Group::new();

    for (nth, beat) in play.story.beats.iter().enumerate() {
        let actors = beat.look.iter();
        for actor in actors.filter_map(|id| play.actor(&scene.cast, *id)) {
            let card = &arrangement.cards[actor.role];
            let border = Group::new()
                .set("class", looks.of_actor(&scene.cast, actor).class)
                .set("transform", arrangement.at[&actor].centre().translate())
                .add(figure::rectangle("look", card, 0, arrangement.letters));
            group = group.add(clock.seen(border, &beat_span(play, nth, clock.end), false));
        }
    }

    group
}

/// Returns when a beat is shown, in milliseconds. The last one stays until `end_ms`.
fn beat_span(play: &Play, nth: usize, end: u32) -> Range<u32> {
    let ends = &play.story.times.ends;
    let start = nth.checked_sub(1).map_or(0, |before| ends[before]);
    let is_last = nth + 1 == ends.len();
    start..if is_last { end } else { ends[nth] }
}

/// Draws each sentence below the picture while it is current, above a progress bar with one segment
/// per sentence. Also returns the height of the whole picture.
fn said(
    play: &Play,
    sentences: &[String],
    top: i32,
    is_right_to_left: bool,
    clock: &mut Clock,
) -> (Group, i32) {
    let (size, step) = LETTERS;
    let lines: Vec<Vec<String>> = sentences.iter().map(|text| balanced(text, size)).collect();
    let most = lines.iter().map(Vec::len).max().unwrap_or(1);
    let bottom = top + step * i32::try_from(most).expect("a sentence has few lines") + RIM;
    let count = i32::try_from(lines.len()).expect("a story has few sentences");
    let width = (WIDTH - 2 * RIM) / count.max(1);

    let mut group = Group::new().set("class", "said");
    for (nth, lines) in (0..).zip(lines) {
        let span = beat_span(play, usize::try_from(nth).unwrap_or(0), clock.end);

        let mut text = Group::new();
        for (line, words) in (1..).zip(lines) {
            let line = Text::new(words)
                .set("x", WIDTH / 2)
                .set("y", top + line * step);
            text = text.add(line);
        }
        group = group.add(clock.seen(text, &span, false));

        // The segment of a sentence is filled once it has begun.
        let place = if is_right_to_left {
            count - 1 - nth
        } else {
            nth
        };
        let mark = Rectangle::new()
            .set("x", RIM + place * width + 2)
            .set("y", bottom)
            .set("width", width - 4)
            .set("height", 4)
            .set("rx", 2);
        let done = Group::new().add(mark.clone().set("class", "done"));
        group = group.add(mark.set("class", "mark")).add(clock.seen(
            done,
            &(span.start..clock.end),
            false,
        ));
    }
    (group, bottom + 4 + RIM)
}

/// Wraps a text into as few lines as possible, all of about the same length.
fn balanced(text: &str, size: i32) -> Vec<String> {
    // `measure` assumes bold text, and regular text is about a tenth narrower.
    let size = size * 9 / 10;
    let words = WordWidths::of(text);
    let widest = WIDTH - 4 * RIM;
    let fewest = words.n_lines(size, widest);

    let mut narrower = (widest / 2..widest).step_by(10);
    let width = narrower.find(|width| words.n_lines(size, *width) == fewest);
    measure::wrap(text, size, width.unwrap_or(widest))
}

/// Draws all sentences as a numbered list for readers who prefer reduced motion, in the largest
/// font that fits into `y_range`.
fn all_said(sentences: &[String], is_right_to_left: bool, height: Range<i32>) -> Group {
    let room = height.end - height.start - RIM;
    let width = WIDTH - 4 * RIM;
    let numbered: Vec<String> = (1..)
        .zip(sentences)
        .map(|(nth, text)| format!("{nth}. {text}"))
        .collect();

    let words: Vec<_> = numbered.iter().map(|it| WordWidths::of(it)).collect();
    // The line height is 5/4, and 9/10 converts from bold to regular widths.
    let fits = |size: &i32| {
        let lines = words.iter().map(|it| it.n_lines(size * 9 / 10, width));
        i32::try_from(lines.sum::<usize>()).unwrap_or(i32::MAX / 100) * size * 5 / 4 < room
    };
    let size = (6..=LETTERS.0).rev().find(fits).unwrap_or(6);
    let lines = numbered
        .iter()
        .flat_map(|text| measure::wrap(text, size * 9 / 10, width));

    let edge = if is_right_to_left {
        WIDTH - 2 * RIM
    } else {
        2 * RIM
    };

    let mut group = Group::new().set("class", "all").set("font-size", size);
    for (nth, line) in (1..).zip(lines) {
        let line = Text::new(line)
            .set("x", edge)
            .set("y", height.start + nth * size * 5 / 4);
        group = group.add(line);
    }

    group
}
