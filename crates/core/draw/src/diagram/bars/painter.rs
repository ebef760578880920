//! Turns bars and their axis into SVG, and into a description for screen readers.

use crate::diagram::bars::axis::{BarMetrics, BarsAxis, TEXT_PADDING};
use crate::diagram::canvas::Canvas;
use crate::diagram::elements::DY_CENTRED;
use crate::diagram::label_colour::{fill_of_label, with_value_colour};
use crate::diagram::obstacle::Obstacle;
use crate::geometry::{Point, Rect, Side, point};
use scene::appearance::fill::Fill;
use scene::diagram::bars::{Bar, Bars, Effect};
use svg::node::element::{Circle, Group, Path, Text};

/// The maximum number of intervals between the numbers on the axis.
const TICKS_MAX: i64 = 10;

// These lengths are in percent of the font size.
/// How far the line of a tick reaches above the first lane.
const TICK_OVERHANG: i64 = 150;
/// The distance from the end of that line to the middle of its number.
const TICK_GAP: i64 = 75;
/// The radius of the dot that marks an effect, without and with a number in it.
const DOT_RADIUS: i64 = 30;
const NUMBERED_DOT_RADIUS: i64 = 50;
const CORNER_RADIUS: i64 = 25;
const LINE_HEIGHT: i64 = 110;
/// By how much a bar may be too short for its text before the text is left out.
const TEXT_TOLERANCE: i64 = 50;

/// Draws the parts of the diagram. Its attributes stand in where the style sheet does not apply.
pub(super) struct BarsPainter<'a> {
    pub settings: &'a Bars,
    pub canvas: Canvas<'a>,
    pub axis: BarsAxis,
    pub bars: &'a [Bar],
    pub lane_ys: &'a [i64],
}

impl BarsPainter<'_> {
    /// Draws the line of each lane. An axis without numbers is labelled "time".
    pub fn draw_lanes(&self) -> Group {
        let BarMetrics {
            start,
            end,
            numbers_y,
            ..
        } = self.axis.metrics;
        let lines = self.lane_ys.iter().map(|y| format!("M{start} {y}H{end}"));
        let group = Group::new().add(self.canvas.draw_path("lane", lines.collect(), "line"));
        if self.settings.subdivisions().is_some() {
            return group;
        }

        let label = format!("{} →", self.canvas.picture.words().text("time"));
        self.canvas
            .report_label(&label, to_point(end, numbers_y), Some(Side::Left));
        let label = draw_text(&label, end, numbers_y)
            .set("class", "axis")
            .set("text-anchor", "end");
        group.add(label)
    }

    /// Draws the ticks, and the bars and effects that have not scrolled out.
    pub fn draw_bars(&self) -> Group {
        let start = self.axis.metrics.start;
        let visible_bars = self
            .bars
            .iter()
            .filter(|bar| self.axis.right_end(bar) > start);
        let visible_effects = visible_bars
            .clone()
            .filter_map(|bar| Some((bar, bar.effect?)))
            .filter(|(_, effect)| self.axis.x(effect.at) > start);

        // The links of effects pass behind the bars, and their dots lie on top.
        let mut group = self.draw_ticks();
        for (bar, effect) in visible_effects.clone() {
            group = group.add(self.draw_effect_link(bar, effect));
        }
        for bar in visible_bars {
            group = group.add(self.draw_bar(bar));
        }
        for (bar, effect) in visible_effects {
            group = group.add(self.draw_effect_dot(bar, effect));
        }
        group
    }

    /// Lists the bars with their times, for readers who cannot see them.
    pub fn describe(&self) -> String {
        let mut description = format!("{}.", self.canvas.picture.words().text("time"));
        for bar in self.bars {
            if let Some(name) = self.actor_name(bar.lane) {
                description += &format!(" {name}:");
            }

            let text = self.axis.metrics.lines(bar).join(" ");
            let from = self.describe_time(bar.from);
            let to = match bar.to {
                Some(time) => self.describe_time(time),
                None => "…".to_string(),
            };
            description += &format!(" {text}, {from}–{to}");

            if let Some(effect) = bar.effect {
                description += &format!(", {}", self.describe_effect(effect));
            }
            description.push('.');
        }
        description
    }

    /// Draws the numbers on the axis, if the times come from registers.
    fn draw_ticks(&self) -> Group {
        let mut group = Group::new();
        let Some(subdivisions) = self.settings.subdivisions() else {
            return group;
        };
        if self.bars.is_empty() {
            return group;
        }

        let metrics = self.axis.metrics;
        let first_lane_y = self.lane_ys.iter().min();
        let top = first_lane_y.map_or(0, |y| y - metrics.em(TICK_OVERHANG));
        let bottom = metrics.numbers_y - metrics.em(TICK_GAP);

        // Rounding up keeps the number of intervals within the limit.
        let numbers_per_tick = (self.axis.length / subdivisions + TICKS_MAX - 1) / TICKS_MAX;
        let stride = subdivisions * numbers_per_tick;
        for tick in 0..=self.axis.length / stride {
            let time = self.axis.first + tick * stride;
            let x = self.axis.x(time);
            let line = format!("M{x} {top}V{bottom}");
            let number = (time / subdivisions).to_string();

            self.canvas
                .report_label(&number, to_point(x, metrics.numbers_y), None);
            group = group
                .add(self.canvas.draw_path("tick", line, "line"))
                .add(draw_text(&number, x, metrics.numbers_y).set("class", "axis"));
        }
        group
    }

    /// Draws the line from a bar, through its effect, to the lane in which that happens.
    fn draw_effect_link(&self, bar: &Bar, effect: Effect) -> Path {
        let x = self.axis.x(effect.at);
        let y = self.effect_y(bar, effect);
        let start_x = x.min(self.axis.right_end(bar));
        let end_y = effect.lane.map_or(y, |lane| self.lane_ys[lane]);
        self.canvas
            .report(Obstacle::Line(vec![to_point(x, y), to_point(x, end_y)]));

        let data = format!("M{start_x} {y}H{x}V{end_y}");
        self.canvas
            .draw_path("link", data, "ink")
            .set("fill", "none")
    }

    fn draw_effect_dot(&self, bar: &Bar, effect: Effect) -> Group {
        let x = self.axis.x(effect.at);
        let y = self.effect_y(bar, effect);
        let radius = match effect.order {
            Some(_) => self.axis.metrics.em(NUMBERED_DOT_RADIUS),
            None => self.axis.metrics.em(DOT_RADIUS),
        };
        self.canvas.report(Obstacle::Dot(Rect::from_corners(
            to_point(x - radius, y - radius),
            to_point(x + radius, y + radius),
        )));

        let dot = Circle::new().set("cx", x).set("cy", y).set("r", radius);
        let mut group = Group::new().set("class", "effect").add(dot);
        if let Some(order) = effect.order {
            group = group.add(draw_text(&order.to_string(), x, y).set("fill", "white"));
        }
        group
    }

    /// Returns the edge of a bar that faces the lane of its effect. A dot there covers no text.
    fn effect_y(&self, bar: &Bar, effect: Effect) -> i64 {
        let y = self.lane_ys[bar.lane];
        let half_height = self.axis.metrics.half_height(bar);
        let is_above = effect.lane.is_some_and(|lane| self.lane_ys[lane] < y);
        if is_above {
            y - half_height
        } else {
            y + half_height
        }
    }

    fn draw_bar(&self, bar: &Bar) -> Group {
        let Canvas { picture, looks, .. } = self.canvas;
        let metrics = self.axis.metrics;
        let left = self.axis.x(bar.from);
        let right = self.axis.right_end(bar);

        let outline = self.draw_outline(bar, left, right);
        let group = Group::new()
            .set("class", self.class_of(bar))
            .set("data-lane", bar.lane);
        let mut group = with_value_colour(group, outline, self.fill_of(bar), looks);
        if let Some(mark) = picture.palette().mark_of_text(&bar.label) {
            group = group.set("data-mark", mark.name());
        }

        if right - left < metrics.length_needed(bar) - metrics.em(TEXT_TOLERANCE) {
            return group;
        }

        let lines = metrics.lines(bar);
        let x = left + metrics.em(TEXT_PADDING) / 2;
        let mut y = self.lane_ys[bar.lane];
        if lines.len() > 1 {
            y -= metrics.em(LINE_HEIGHT) / 2;
        }
        for line in &lines {
            group = group.add(draw_text(line, x, y).set("text-anchor", "start"));
            y += metrics.em(LINE_HEIGHT);
        }
        group
    }

    /// Draws the outline of a bar, clockwise from the top left. A band has square corners.
    fn draw_outline(&self, bar: &Bar, left: i64, right: i64) -> Path {
        let metrics = self.axis.metrics;
        let y = self.lane_ys[bar.lane];
        let top = y - metrics.half_height(bar);
        let bottom = y + metrics.half_height(bar);
        let area = Rect::from_corners(to_point(left, top), to_point(right, bottom));
        self.canvas.report(Obstacle::Surface(area));

        let r = if bar.is_band {
            0
        } else {
            metrics.em(CORNER_RADIUS)
        };
        let right_side = match bar.to {
            Some(_) => format!("H{}q{r} 0 {r} {r}V{}q0 {r} -{r} {r}", right - r, bottom - r),
            // An operation that has not returned points into the future.
            None => format!("H{0}L{right} {y}L{0} {bottom}", right - 2 * r),
        };
        let left_side = format!("H{}q-{r} 0 -{r} -{r}V{}q0 -{r} {r} -{r}", left + r, top + r);
        let data = format!("M{} {top}{right_side}{left_side}z", left + r);
        self.canvas.draw_path("outline", data, "muted")
    }

    fn class_of(&self, bar: &Bar) -> String {
        let Canvas { picture, looks, .. } = self.canvas;
        let actor = match self.settings.lanes.get(bar.lane) {
            Some((actor, _)) if !bar.is_band => *actor,
            _ => return "band".to_string(),
        };

        let role = looks.look_of_actor(picture.cast(), actor).class;
        let is_cut_by_crash = bar.to.is_some() && bar.result.is_none();
        if is_cut_by_crash {
            format!("{role} bar cut")
        } else {
            format!("{role} bar")
        }
    }

    /// Returns the colour of the value that a bar returns or names, or else writes.
    fn fill_of(&self, bar: &Bar) -> Option<Fill> {
        let written = self.band_started_by(bar).map(|band| &band.label);
        [bar.result.as_ref(), Some(&bar.label), written]
            .into_iter()
            .flatten()
            .find_map(|text| fill_of_label(self.canvas.picture.palette(), text))
    }

    /// Returns the band that begins where an operation takes effect.
    fn band_started_by(&self, operation: &Bar) -> Option<&Bar> {
        let effect = operation.effect?;
        let lane = effect.lane?;
        self.bars
            .iter()
            .find(|bar| bar.is_band && bar.lane == lane && bar.from == effect.at)
    }

    fn describe_effect(&self, effect: Effect) -> String {
        if let Some(order) = effect.order {
            return format!("#{order}");
        }

        let time = self.describe_time(effect.at);
        let name = effect.lane.and_then(|lane| self.actor_name(lane));
        format!("{time} ({})", name.unwrap_or("✓"))
    }

    fn describe_time(&self, time: i64) -> String {
        match self.settings.subdivisions() {
            Some(subdivisions) => time.div_euclid(subdivisions).to_string(),
            None => self.axis.rank(time).to_string(),
        }
    }

    /// Returns the name of a lane's actor. The band of a shared value has none.
    fn actor_name(&self, lane: usize) -> Option<&str> {
        let (_, name) = self.settings.lanes.get(lane)?;
        Some(name)
    }
}

fn draw_text(text: &str, x: i64, y: i64) -> Text {
    Text::new(text)
        .set("x", x)
        .set("y", y)
        .set("dy", DY_CENTRED)
}

/// Converts a place on the axis, which lies inside the picture.
fn to_point(x: i64, y: i64) -> Point {
    let to_i32 = |coordinate| i32::try_from(coordinate).unwrap_or(0);
    point(to_i32(x), to_i32(y))
}
