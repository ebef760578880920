//! Turns bars into lanes: the actors stand in a column, and time runs to the right of them.
//!
//! The axis of a run is ordinal: each call, return, effect and change gets a place, far enough from
//! the earlier ones for every label to fit into its bar. If a run gets too long, its beginning
//! scrolls out. Times from registers are drawn to scale. `web/player/diagram/bars.js` has the same
//! axis and the same shapes.

use crate::draw::diagram::Canvas;
use crate::draw::diagram::obstacle::Obstacle;
use crate::draw::diagram::sequence_diagram::{fill_of_label, with_value_colour};
use crate::draw::geometry::connection::{self, CLEARANCE};
use crate::draw::geometry::{Point, Rect, Side, Size, point};
use crate::draw::layout::card::{self, ActorCard, FontMetrics};
use crate::draw::layout::viewport::Viewport;
use crate::draw::layout::{Connection, Layout, ShapeLayout};
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::diagram::bars::{Bar, Bars};
use crate::scene::picture::palette::Fill;
use std::collections::{BTreeMap, BTreeSet};
use svg::node::element::{Circle, Group, Path, Text};

/// The margin at the edges.
const MARGIN: i32 = 8;
const FONT_SIZE_MAX: i32 = 33;
/// The highest cost of a font that is still easy to read (see [`Viewport::fonts`]).
const FONT_COST_MAX: i32 = 120;
/// The distance between two lanes, in percent of the font size.
const PITCH_MIN: i32 = 235;
const PITCH_MIN_WITH_TWO_LINES: i32 = 330;
const PITCH_MAX: i32 = 430;
/// The height of the row below the lanes, in percent of the font size.
const AXIS_HEIGHT: i32 = 130;
/// The maximum number of intervals between the numbers on the axis.
const TICKS_MAX: i64 = 10;

/// Arranges the lanes with the cheapest font and height at which the whole story fits, or else with
/// the smallest legible font.
pub fn arrange(picture: &Picture, bars: &Bars, mut viewport: Viewport) -> Layout {
    let story = bars.at(Some(u32::MAX), &picture.palette);
    loop {
        let fonts = viewport.fonts.iter();
        let mut candidates = Vec::new();
        for &(value_size, cost) in fonts.filter(|it| it.0 <= FONT_SIZE_MAX) {
            let font = FontMetrics::for_size(value_size);
            let heights = viewport.heights.iter().filter(|_| cost <= FONT_COST_MAX);
            candidates.extend(heights.map(|(height, more)| (cost + more, font, *height)));
        }
        candidates.sort_by_key(|(cost, ..)| *cost);

        let mut smallest: Option<Layout> = None;
        for (_, font, percent) in candidates {
            let height = viewport.height * percent / 100;
            let Some(lanes) = arrange_lanes(picture, bars, font, Viewport { height, ..viewport })
            else {
                continue;
            };
            if Metrics::new(&lanes).has_room_for(bars, &story) {
                return lanes;
            }
            if (smallest.as_ref()).is_none_or(|it| font.value_size < it.font.value_size) {
                smallest = Some(lanes);
            }
        }
        if let Some(lanes) = smallest {
            return lanes;
        }
        // There are too many lanes, so the picture gets more units, and is scaled down.
        viewport.width += viewport.width / 4;
        viewport.height += viewport.height / 4;
    }
}

/// Places the actors and the area of the bars. Returns `None` if the lanes do not fit.
fn arrange_lanes(
    picture: &Picture,
    bars: &Bars,
    font: FontMetrics,
    viewport: Viewport,
) -> Option<Layout> {
    let em = |percent: i32| font.percent_of_value_size(percent);
    let n_lanes = i32::try_from(bars.lanes.len()).ok()? + i32::from(bars.has_shared_band());
    let pitch = ((viewport.height - 2 * MARGIN - em(AXIS_HEIGHT)) / n_lanes).min(em(PITCH_MAX));
    let (pitch_min, radius_max, message_lines) = match viewport.is_tall {
        true => (PITCH_MIN_WITH_TWO_LINES, 125, 2),
        false => (PITCH_MIN, 150, 1),
    };
    let radius = (pitch * 37 / 100).min(em(radius_max));
    // The ring around an actor is a quarter larger than its shape.
    let extent = radius * 5 / 4;

    let messages = (picture.widest_messages.values()).filter(|_| bars.shows_messages);
    let pills = messages.map(|it| connection::measure_message_pill(it, font, message_lines).width);
    let gutter = pills.max().map_or(0, |width| width + 2 * CLEARANCE);
    let left = MARGIN / 2 - viewport.width / 2;
    let x = left + gutter + extent;
    let top = -(n_lanes * pitch + em(AXIS_HEIGHT)) / 2;
    // The last number is centred on the end of the axis, so half of it needs room beyond that.
    let right_margin = bars.subdivisions().map_or(2 * MARGIN, |_| em(80));
    let area = Rect::from_corners(
        point(x + extent + em(40), top),
        point(viewport.width / 2 - right_margin, -top),
    );
    if pitch < em(pitch_min) || area.right() - x < viewport.width / 2 {
        return None;
    }

    let card = ActorCard {
        is_shape: true,
        ..card::badge_only_card(radius)
    };
    let centres = (0..).map(|row| point(x, top + row * pitch + pitch / 2));
    let actor_rects: BTreeMap<Actor, Rect> = (picture.cast.actors().zip(centres))
        .map(|(actor, centre)| (actor, Rect::from_centre(centre, card.size())))
        .collect();
    let track = |actor: &Rect| {
        let half = pitch / 2 - MARGIN / 2;
        let corners = [(x - extent - MARGIN / 2, -half), (viewport.width / 2, half)];
        let [first, last] = corners.map(|(x, y)| point(x, actor.y + y));
        Rect::from_corners(first, last)
    };
    let panels = actor_rects.values().map(track).collect();
    let routes = picture.connections.iter().filter(|_| gutter > 0);
    let connections = routes.map(|&(from, to)| {
        let [a, b] = [from, to].map(|actor| point(x - extent, actor_rects[&actor].y));
        let aside = left + gutter / 2;
        Connection {
            from,
            to,
            corners: connection::cut_corners(&[a, point(aside, a.y), point(aside, b.y), b]),
            is_drawn: false,
        }
    });
    Some(Layout {
        font,
        cards: vec![card; picture.cast.roles.len()],
        connections: connections.collect(),
        actor_rects,
        name_positions: Vec::new(),
        cluster: None,
        message_lines_max: message_lines,
        size: viewport.size(),
        is_tall: viewport.is_tall,
        shapes: Some(ShapeLayout {
            used_areas: vec![Rect::from_corners(
                point(left, top),
                point(viewport.width / 2, -top),
            )],
            panels,
            ..ShapeLayout::default()
        }),
        diagram_area: Some(area),
    })
}

/// The measurements that the bars of a layout share.
#[derive(Clone, Copy)]
struct Metrics {
    /// The ends of the axis, and the height at which its numbers stand.
    start: i64,
    end: i64,
    bottom: i64,
    font: i64,
    /// Whether the text in a bar has two lines.
    is_narrow: bool,
}

impl Metrics {
    fn new(layout: &Layout) -> Metrics {
        let whole = Rect::from_centre(point(0, 0), Size::ZERO);
        let area = layout.diagram_area.unwrap_or(whole);
        let axis_height = layout.font.percent_of_value_size(AXIS_HEIGHT);
        Metrics {
            start: area.left().into(),
            end: area.right().into(),
            bottom: (area.bottom() - axis_height / 2).into(),
            font: layout.font.value_size.into(),
            is_narrow: layout.is_tall,
        }
    }

    /// Returns the lines of text in a bar.
    fn lines(self, bar: &Bar) -> Vec<String> {
        let texts = [&bar.label].into_iter().chain(&bar.result);
        let text = (texts.map(String::as_str).collect::<Vec<_>>()).join(" ");
        let text = text.trim();
        let spaces = text.match_indices(' ');
        let spaces = spaces.filter(|_| self.is_narrow && !bar.is_band);
        let splits = spaces.map(|(index, _)| [&text[..index], &text[index + 1..]]);
        match splits.min_by_key(|[a, b]| a.chars().count().max(b.chars().count())) {
            Some(lines) => lines.map(String::from).into(),
            None => vec![text.to_string()],
        }
    }

    /// Estimates the length that a bar needs for its text, at 0.65em per character.
    fn length_needed(self, bar: &Bar) -> i64 {
        let lines = self.lines(bar);
        let longest = lines.iter().map(|it| it.chars().count()).max();
        i64::try_from(longest.unwrap_or(0)).unwrap_or(0) * self.font * 13 / 20 + self.font * 3 / 4
    }

    fn half_height(self, bar: &Bar) -> i64 {
        match (bar.is_band, self.is_narrow) {
            (true, _) => self.font * 7 / 10,
            (false, true) => self.font * 7 / 5,
            (false, false) => self.font * 19 / 20,
        }
    }

    fn has_room_for(self, bars: &Bars, story: &[Bar]) -> bool {
        let axis = Axis::new(self, bars, story, 0);
        let fits = |bar: &Bar| axis.right_end(bar) - axis.x(bar.from) >= self.length_needed(bar);
        axis.scroll == 0 && story.iter().all(|bar| bar.is_band || fits(bar))
    }
}

/// The mapping from times to coordinates.
struct Axis {
    metrics: Metrics,
    /// The offset of each time in a run. Times from registers are their own offsets.
    offsets: BTreeMap<i64, i64>,
    /// The offset of the present, up to which bands and unfinished operations reach.
    front: i64,
    /// The offset at the start of the axis, and the range of offsets that it covers.
    scroll: i64,
    first: i64,
    length: i64,
}

impl Axis {
    /// `story_length` is the front at the end of the story, so that nothing moves while it plays.
    fn new(metrics: Metrics, settings: &Bars, bars: &[Bar], story_length: i64) -> Axis {
        let mut axis = Axis {
            metrics,
            offsets: BTreeMap::new(),
            front: 0,
            scroll: 0,
            first: 0,
            length: 1,
        };
        if settings.subdivisions().is_some() {
            axis.first = bars.iter().map(|it| it.from).min().unwrap_or(0);
            axis.front = bars.iter().filter_map(|it| it.to).max().unwrap_or(1);
            axis.length = axis.front - axis.first;
            return axis;
        }

        let times = (bars.iter()).flat_map(|it| [Some(it.from), it.to, it.effect.map(|it| it.at)]);
        let times: BTreeSet<i64> = times.flatten().filter(|time| *time > 0).collect();
        axis.offsets.insert(0, 0);
        for time in times.into_iter().map(Some).chain([None]) {
            let ending = bars.iter().filter(|it| it.to == time);
            let ends = ending.map(|it| axis.offsets[&it.from] + metrics.length_needed(it));
            axis.front = ends.fold(axis.front + metrics.font, i64::max);
            axis.offsets.extend(time.map(|time| (time, axis.front)));
        }
        let room = metrics.end - metrics.start;
        axis.scroll = (axis.front - room).max(0);
        axis.length = (axis.front.max(story_length)).clamp(room / 3, room);
        axis
    }

    fn x_of_offset(&self, offset: i64) -> i64 {
        let Metrics { start, end, .. } = self.metrics;
        start + (offset - self.first - self.scroll).max(0) * (end - start) / self.length
    }

    fn x(&self, time: i64) -> i64 {
        self.x_of_offset(self.offsets.get(&time).copied().unwrap_or(time))
    }

    fn right_end(&self, bar: &Bar) -> i64 {
        (bar.to).map_or_else(|| self.x_of_offset(self.front), |to| self.x(to))
    }
}

/// Draws the lanes, and the bars as they are at the time of the canvas.
pub fn draw(settings: &Bars, canvas: Canvas<'_>) -> Group {
    let Canvas {
        picture, layout, ..
    } = canvas;
    let metrics = Metrics::new(layout);
    let story = settings.at(Some(u32::MAX), &picture.palette);
    let story_length = Axis::new(metrics, settings, &story, 0).front;
    let bars = settings.at(canvas.now_ms, &picture.palette);

    let actors = settings.lanes.iter();
    let mut lanes: Vec<i64> = (actors.map(|it| layout.actor_rects[&it.0].y.into())).collect();
    let top = layout.diagram_area.map_or(0, Rect::top);
    let (first, last) = (lanes.iter().min(), lanes.iter().max());
    let below = (first.zip(last)).map(|(first, last)| last + 2 * (first - i64::from(top)));
    lanes.extend(below.filter(|_| settings.has_shared_band()));

    let painter = BarsPainter {
        settings,
        canvas,
        axis: Axis::new(metrics, settings, &bars, story_length),
        bars: &bars,
        lanes: &lanes,
    };
    let Metrics {
        start,
        end,
        bottom,
        font,
        is_narrow,
    } = metrics;
    let join = |numbers: &[i64]| (numbers.iter().map(i64::to_string).collect::<Vec<_>>()).join(" ");
    let grid = [start, end, bottom, font, is_narrow.into(), story_length];
    let class = match settings.shows_messages {
        true => "bars",
        false => "bars no-messages",
    };
    // The player reads the data to draw on the same axis, and replaces the last group.
    Group::new()
        .set("class", class)
        .set("role", "img")
        .set(
            "fill",
            canvas.looks.light_mode_colour("ink").unwrap_or("black"),
        )
        .set("stroke", "none")
        .set("aria-label", painter.describe())
        .set("data-grid", join(&grid))
        .set("data-across", join(&lanes))
        .set("data-word", picture.words.text("time"))
        .add(painter.draw_lanes())
        .add(painter.draw_bars())
}

/// Draws the parts of the diagram. Its attributes stand in where the style sheet does not apply.
struct BarsPainter<'a> {
    settings: &'a Bars,
    canvas: Canvas<'a>,
    axis: Axis,
    bars: &'a [Bar],
    /// The height of each lane.
    lanes: &'a [i64],
}

impl BarsPainter<'_> {
    fn line(&self, class: &str, colour: &str, data: String) -> Path {
        let colour = self.canvas.looks.light_mode_colour(colour);
        (Path::new().set("class", class).set("d", data)).set("stroke", colour.unwrap_or("gray"))
    }

    fn draw_lanes(&self) -> Group {
        let Metrics {
            start, end, bottom, ..
        } = self.axis.metrics;
        let lanes = self.lanes.iter().map(|y| format!("M{start} {y}H{end}"));
        let group = Group::new().add(self.line("lane", "line", lanes.collect()));
        if self.settings.subdivisions().is_some() {
            return group;
        }
        let word = format!("{} →", self.canvas.picture.words.text("time"));
        self.canvas.report_text(
            &word,
            self.canvas.layout.font.label_font_size(),
            to_point(end, bottom),
            Some(Side::Left),
        );
        let word = text(&word, end, bottom).set("class", "axis");
        group.add(word.set("text-anchor", "end"))
    }

    fn draw_bars(&self) -> Group {
        let Metrics { start, .. } = self.axis.metrics;
        let mut group = self.draw_ticks(Group::new());
        let visible = || (self.bars.iter()).filter(|bar| self.axis.right_end(bar) > start);
        let effects = || {
            let effects = visible().filter_map(|bar| Some((bar, bar.effect?)));
            effects.filter(|(_, effect)| self.axis.x(effect.at) > start)
        };

        // A point is on the edge of its bar, where it covers no text.
        let edge = |bar: &Bar, other: Option<usize>| {
            let y = self.lanes[bar.lane];
            let is_above = other.is_some_and(|other| self.lanes[other] < y);
            y + self.axis.metrics.half_height(bar) * if is_above { -1 } else { 1 }
        };
        for (bar, effect) in effects() {
            let (x, y) = (self.axis.x(effect.at), edge(bar, effect.lane));
            let end = effect.lane.map_or(y, |lane| self.lanes[lane]);
            let data = format!("M{} {y}H{x}V{end}", x.min(self.axis.right_end(bar)));
            self.canvas
                .report(Obstacle::Line(vec![to_point(x, y), to_point(x, end)]));
            group = group.add(self.line("link", "ink", data).set("fill", "none"));
        }
        for bar in visible() {
            group = group.add(self.draw_bar(bar));
        }
        for (bar, effect) in effects() {
            let (x, y) = (self.axis.x(effect.at), edge(bar, effect.lane));
            let radius = self.axis.metrics.font * if effect.order.is_some() { 5 } else { 3 } / 10;
            self.canvas.report(Obstacle::Dot(Rect::from_corners(
                to_point(x - radius, y - radius),
                to_point(x + radius, y + radius),
            )));
            let dot = Circle::new().set("cx", x).set("cy", y).set("r", radius);
            let mut point = Group::new().set("class", "effect").add(dot);
            if let Some(order) = effect.order {
                point = point.add(text(&order.to_string(), x, y).set("fill", "white"));
            }
            group = group.add(point);
        }
        group
    }

    /// Adds the numbers on the axis, if the times are the author's.
    fn draw_ticks(&self, mut group: Group) -> Group {
        let Some(unit) = self
            .settings
            .subdivisions()
            .filter(|_| !self.bars.is_empty())
        else {
            return group;
        };
        let Metrics { bottom, font, .. } = self.axis.metrics;
        let top = self.lanes.iter().min().map_or(0, |y| y - font * 3 / 2);
        let stride = unit * ((self.axis.length / unit + TICKS_MAX - 1) / TICKS_MAX);
        for time in (0..=self.axis.length / stride).map(|n| self.axis.first + n * stride) {
            let x = self.axis.x(time);
            let data = format!("M{x} {top}V{}", bottom - font * 3 / 4);
            let number = (time / unit).to_string();
            self.canvas.report_text(
                &number,
                self.canvas.layout.font.label_font_size(),
                to_point(x, bottom),
                None,
            );
            group = (group.add(self.line("tick", "line", data)))
                .add(text(&number, x, bottom).set("class", "axis"));
        }
        group
    }

    fn draw_bar(&self, bar: &Bar) -> Group {
        let Canvas { picture, looks, .. } = self.canvas;
        let metrics = self.axis.metrics;
        let (left, right) = (self.axis.x(bar.from), self.axis.right_end(bar));
        let (y, half) = (self.lanes[bar.lane], metrics.half_height(bar));
        let (top, bottom) = (y - half, y + half);
        self.canvas.report(Obstacle::Surface(Rect::from_corners(
            to_point(left, top),
            to_point(right, bottom),
        )));
        let r = if bar.is_band { 0 } else { metrics.font / 4 };
        // An operation that has not returned points into the future.
        let end = match bar.to {
            Some(_) => format!("H{}q{r} 0 {r} {r}V{}q0 {r} -{r} {r}", right - r, bottom - r),
            None => format!("H{0}L{right} {y}L{0} {bottom}", right - 2 * r),
        };
        let (x, upper) = (left + r, top + r);
        let data = format!("M{x} {top}{end}H{x}q-{r} 0 -{r} -{r}V{upper}q0 -{r} {r} -{r}z");

        let class = match self.settings.lanes.get(bar.lane).filter(|_| !bar.is_band) {
            Some((actor, _)) => {
                let is_cut = bar.to.is_some() && bar.result.is_none();
                let role = looks.look_of_actor(&picture.cast, *actor).class;
                format!("{role} bar{}", if is_cut { " cut" } else { "" })
            }
            None => "band".to_string(),
        };
        let outline = self.line("outline", "muted", data);
        let group = Group::new().set("class", class).set("data-lane", bar.lane);
        let mut group = with_value_colour(group, outline, self.fill_of(bar), looks);
        if let Some(mark) = picture.palette.mark_of_text(&bar.label) {
            group = group.set("data-mark", mark.name());
        }

        if right - left >= metrics.length_needed(bar) - metrics.font / 2 {
            let lines = metrics.lines(bar);
            let pitch = metrics.font * 11 / 10;
            let first = y - if lines.len() > 1 { pitch / 2 } else { 0 };
            for (row, line) in (0..).zip(&lines) {
                let line = text(line, left + metrics.font * 3 / 8, first + row * pitch);
                group = group.add(line.set("text-anchor", "start"));
            }
        }
        group
    }

    /// Returns the colour of the value that a bar returns or names, or else writes.
    fn fill_of(&self, bar: &Bar) -> Option<Fill> {
        let written = bar.effect.and_then(|effect| {
            let mut bands = self.bars.iter().filter(|it| it.is_band);
            bands.find(|it| Some(it.lane) == effect.lane && it.from == effect.at)
        });
        let texts = (bar.result.iter().chain([&bar.label])).chain(written.map(|it| &it.label));
        let mut fills = texts.filter_map(|text| fill_of_label(&self.canvas.picture.palette, text));
        fills.next()
    }

    /// Lists the bars with their times, for readers who cannot see them.
    fn describe(&self) -> String {
        let number = |time: i64| match self.settings.subdivisions() {
            Some(unit) => time.div_euclid(unit).to_string(),
            None => self.axis.offsets.range(..time).count().to_string(),
        };
        let name = |lane: Option<usize>| Some(self.settings.lanes.get(lane?)?.1.as_str());
        let word = self.canvas.picture.words.text("time");
        let sentences = self.bars.iter().map(|bar| {
            let who = name(Some(bar.lane)).map_or(String::new(), |it| format!("{it}: "));
            let what = self.axis.metrics.lines(bar).join(" ");
            let (from, to) = (number(bar.from), bar.to.map_or("…".to_string(), number));
            let effect = bar.effect.map_or(String::new(), |it| match it.order {
                Some(order) => format!(", #{order}"),
                None => format!(", {} ({})", number(it.at), name(it.lane).unwrap_or("✓")),
            });
            format!(" {who}{what}, {from}–{to}{effect}.")
        });
        format!("{word}.{}", sentences.collect::<String>())
    }
}

fn text(content: &str, x: i64, y: i64) -> Text {
    (Text::new(content).set("x", x).set("y", y)).set("dy", ".35em")
}

/// Converts a place on the axis, which lies inside the picture.
fn to_point(x: i64, y: i64) -> Point {
    let narrow = |coordinate| i32::try_from(coordinate).unwrap_or(0);
    point(narrow(x), narrow(y))
}
