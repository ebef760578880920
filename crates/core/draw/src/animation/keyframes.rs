//! Turns the times at which the parts of a picture appear and move into CSS animations.
//!
//! Every animation lasts one whole loop, so a time is a percentage of that. Each has a class of the
//! same name, which applies it.

use crate::geometry::Point;
use crate::number::format_two_decimals_max;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;
use svg::node::element::Group;

/// How long a changed value is highlighted, in milliseconds.
const HIGHLIGHT_MS: u32 = 900;
/// How long a message takes to fade in or out, in milliseconds.
const FADE_MS: u32 = 120;

/// Collects the CSS animations that show each part of the picture at the right time.
pub(super) struct Keyframes {
    /// The duration of one loop.
    pub duration_ms: u32,
    /// The `@keyframes` rules, and a class for each.
    pub css: String,
    /// The prefix of all animation names.
    prefix: String,
    /// The time of the frame that is shown where animation is off.
    poster_ms: u32,
    /// The number of animations that move a message, which numbers their names.
    n_movements: usize,
    /// The names of the visibility animations so far, for reuse.
    visibility_classes: BTreeMap<VisibilityKey, String>,
    /// What each animation does, by its name.
    pub timings: BTreeMap<String, Timing>,
}

/// When a part is visible, and how.
#[derive(Debug)]
pub(super) struct Timing {
    interval: Range<u32>,
    entrance: Entrance,
    /// Its way within the loop. Empty for a part that neither moves nor fades.
    waypoints: Vec<Waypoint>,
}

impl Timing {
    /// Returns the CSS declarations that its keyframes give a part at a time, unless it is hidden.
    pub fn style_at(&self, time_ms: u32) -> Option<String> {
        let Range { start, end } = self.interval;
        if !self.interval.contains(&time_ms) {
            return None;
        }
        if self.waypoints.is_empty() {
            let highlight_end = start + HIGHLIGHT_MS;
            let is_new = self.entrance == Entrance::Highlighted
                && (time_ms < highlight_end && highlight_end < end);
            return Some(if is_new { "--ink:var(--accent)" } else { "" }.to_string());
        }

        let n_passed = self.waypoints.partition_point(|it| it.time_ms <= time_ms);
        let from = self.waypoints[n_passed.saturating_sub(1)];
        let to = self.waypoints.get(n_passed).unwrap_or(&from);
        let elapsed_ms = f64::from(time_ms.saturating_sub(from.time_ms));
        let progress = elapsed_ms / f64::from((to.time_ms - from.time_ms).max(1));
        let mix = |from: i32, to: i32| f64::from(from) + f64::from(to - from) * progress;
        let x = mix(from.position.x, to.position.x);
        let y = mix(from.position.y, to.position.y);
        let faded_in_ms = (time_ms - start).min(end - time_ms).min(FADE_MS);
        let opacity = f64::from(faded_in_ms) / f64::from(FADE_MS);
        Some(format!(
            "opacity:{opacity:.2};transform:translate({x:.2}px,{y:.2}px)"
        ))
    }
}

/// How a part looks just after it has appeared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Entrance {
    Plain,
    Highlighted,
}

/// A position at a time. Between two waypoints, a part moves linearly.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waypoint {
    pub time_ms: u32,
    pub position: Point,
}

/// What parts must have in common to share a visibility animation.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct VisibilityKey {
    start_ms: u32,
    end_ms: u32,
    entrance: Entrance,
}

impl Keyframes {
    /// Creates an empty collection, whose names will begin with `prefix`.
    pub fn new(prefix: &str, duration_ms: u32, poster_ms: u32) -> Keyframes {
        Keyframes {
            duration_ms,
            css: String::new(),
            prefix: prefix.to_string(),
            poster_ms,
            n_movements: 0,
            visibility_classes: BTreeMap::new(),
            timings: BTreeMap::new(),
        }
    }

    /// Returns the interval of one loop.
    pub fn whole_loop(&self) -> Range<u32> {
        0..self.duration_ms
    }

    /// Cuts an interval off at the end of the loop.
    pub fn clip_to_loop(&self, interval: &Range<u32>) -> Range<u32> {
        interval.start..interval.end.min(self.duration_ms)
    }

    /// Wraps `part` so that it is visible only during `interval`.
    pub fn show_during(&mut self, part: Group, interval: &Range<u32>) -> Group {
        self.show_with_entrance(part, interval, Entrance::Plain)
    }

    /// Like [`Self::show_during`], but the part may be highlighted at first.
    pub fn show_with_entrance(
        &mut self,
        part: Group,
        interval: &Range<u32>,
        entrance: Entrance,
    ) -> Group {
        // A part that is always visible needs no animation.
        if *interval == self.whole_loop() {
            return part;
        }

        let name = self.visibility_class(interval, entrance);
        let mut group = Group::new().set("class", format!("timed {name}"));
        // The attribute only takes effect where animation is off.
        if !interval.contains(&self.poster_ms) {
            group = group.set("opacity", 0);
        }
        group.add(part)
    }

    /// Returns the class that shows a part during `interval`. Adds its keyframes if they are new.
    pub fn visibility_class(&mut self, interval: &Range<u32>, entrance: Entrance) -> String {
        let key = VisibilityKey {
            start_ms: interval.start,
            end_ms: interval.end,
            entrance,
        };
        if let Some(name) = self.visibility_classes.get(&key) {
            return name.clone();
        }

        let name = format!("{}s{}", self.prefix, self.visibility_classes.len());
        self.open_animation(&name);
        self.write_visibility(interval, entrance);
        self.close_animation();

        self.visibility_classes.insert(key, name.clone());
        self.add_timing(&name, interval, entrance, &[]);
        name
    }

    /// Wraps `part` so that it fades in, follows the waypoints, and fades out.
    pub fn move_along(
        &mut self,
        part: Group,
        interval: &Range<u32>,
        waypoints: &[Waypoint],
    ) -> Group {
        let name = format!("{}m{}", self.prefix, self.n_movements);
        self.n_movements += 1;

        let n_inside = waypoints.partition_point(|waypoint| waypoint.time_ms < self.duration_ms);
        self.open_animation(&name);
        self.write_fades(interval);
        self.write_movement(&waypoints[..n_inside]);
        self.close_animation();
        self.add_timing(&name, interval, Entrance::Plain, &waypoints[..n_inside]);

        // The poster frame is at rest, so a moving part is hidden where animation is off.
        Group::new()
            .set("class", format!("timed moves {name}"))
            .set("opacity", 0)
            .add(part)
    }

    fn add_timing(
        &mut self,
        name: &str,
        interval: &Range<u32>,
        entrance: Entrance,
        waypoints: &[Waypoint],
    ) {
        let timing = Timing {
            interval: interval.clone(),
            entrance,
            waypoints: waypoints.to_vec(),
        };
        self.timings.insert(name.to_string(), timing);
    }

    /// Writes the class of an animation, and opens its `@keyframes` rule.
    fn open_animation(&mut self, name: &str) {
        let _ = write!(self.css, ".{name}{{animation-name:{name}}}");
        let _ = write!(self.css, "@keyframes {name}{{");
    }

    fn close_animation(&mut self) {
        self.css.push('}');
    }

    /// Writes the keyframes that show a part at the start of an interval, and hide it at the end.
    fn write_visibility(&mut self, interval: &Range<u32>, entrance: Entrance) {
        if interval.start > 0 {
            self.css.push_str("0%{opacity:0}");
        }

        // A part that disappears before its highlight would end gets none, because that keyframe
        // would lie outside its interval.
        let start = self.format_percentage(interval.start);
        if entrance == Entrance::Highlighted && interval.start + HIGHLIGHT_MS < interval.end {
            let highlight_end = self.format_percentage(interval.start + HIGHLIGHT_MS);
            let _ = write!(self.css, "{start}{{opacity:1;--ink:var(--accent)}}");
            let _ = write!(self.css, "{highlight_end}{{--ink:var(--calm)}}");
        } else {
            let _ = write!(self.css, "{start}{{opacity:1}}");
        }

        if interval.end < self.duration_ms {
            let end = self.format_percentage(interval.end);
            let _ = write!(self.css, "{end},to{{opacity:0}}");
        } else {
            self.css.push_str("to{opacity:1}");
        }
    }

    /// Writes the keyframes that fade a part in, and out again unless it outlasts the loop.
    fn write_fades(&mut self, interval: &Range<u32>) {
        let start = self.format_percentage(interval.start);
        let _ = write!(self.css, "0%,{start}{{opacity:0}}");

        let fade_in_end = self.format_percentage(interval.start + FADE_MS);
        if interval.end < self.duration_ms {
            let fade_out_start = self.format_percentage(interval.end.saturating_sub(FADE_MS));
            let end = self.format_percentage(interval.end);
            let _ = write!(self.css, "{fade_in_end},{fade_out_start}{{opacity:1}}");
            let _ = write!(self.css, "{end},to{{opacity:0}}");
        } else {
            let _ = write!(self.css, "{fade_in_end},to{{opacity:1}}");
        }
    }

    /// Writes a keyframe for each waypoint.
    fn write_movement(&mut self, waypoints: &[Waypoint]) {
        for (index, waypoint) in waypoints.iter().enumerate() {
            // The first waypoint also applies from 0%, and the last one until the end of the loop.
            let from_start = if index == 0 { "0%," } else { "" };
            let until_end = if index + 1 == waypoints.len() {
                ",to"
            } else {
                ""
            };
            let time = self.format_percentage(waypoint.time_ms);
            let Point { x, y } = waypoint.position;
            let _ = write!(
                self.css,
                "{from_start}{time}{until_end}{{transform:translate({x}px,{y}px)}}"
            );
        }
    }

    /// Formats a time as a percentage of the loop.
    fn format_percentage(&self, time_ms: u32) -> String {
        let elapsed_ms = f64::from(time_ms.min(self.duration_ms));
        format_two_decimals_max(elapsed_ms * 100.0 / f64::from(self.duration_ms)) + "%"
    }
}
