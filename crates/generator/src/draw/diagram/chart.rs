//! Draws a chart: its title, the current number in large type, and a filled step curve over time.
//!
//! The time axis ends at the last change. The current value reaches a little beyond the present,
//! so a change can be seen at once. `web/player/diagram/chart.js` computes the same curve.

use crate::draw::diagram::Canvas;
use crate::draw::diagram::obstacle::Obstacle;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::card::FontMetrics;
use crate::draw::layout::needs::{DiagramRequest, DiagramSize};
use crate::draw::layout::viewport::Viewport;
use crate::draw::layout::{Layout, lanes};
use crate::draw::parts::shape_parts::with_fill;
use crate::measure;
use crate::protocol::format::with_minus_sign;
use crate::scene::Picture;
use crate::scene::diagram::DiagramKind;
use crate::scene::diagram::chart::{Chart, Sample};
use svg::node::element::{Group, Path, Rectangle, Text};

/// The font size of the current number, in percent of that of values.
const NUMBER_SIZE: i32 = 210;
/// The number of its characters that fit at that size. A longer number is scaled down.
const NUMBER_CHARS: i32 = 2;
/// The part of the plot's width by which the current value reaches beyond the present, in percent.
const LEAD: i32 = 14;
/// The space between the chart and the edge of its panel, in percent of the font size.
const PADDING: i32 = 60;
/// The maximum number of earlier values that are written above the curve.
const STEP_LABELS: usize = 6;
/// The maximum number of values that screen readers get.
const DESCRIBED_MAX: usize = 12;

/// Places the actors, and the chart after them.
pub fn arrange(picture: &Picture, _: &Chart, viewport: Viewport) -> Layout {
    let measure = |picture: &Picture, font: FontMetrics| {
        let DiagramKind::Chart(chart) = &*picture.diagram.as_ref()?.kind else {
            return None;
        };
        let em = |percent| font.percent_of_value_size(percent);
        let words = chart.title.split_whitespace();
        let longest = words.map(|word| measure::bold_text_width(word, font.label_font_size()));
        let width = em(950).max(longest.max().unwrap_or(0) + number_width(font));
        let header = header_height(chart, font, width);
        let [lowest, highest] = if viewport.is_tall {
            [260, 450]
        } else {
            [450, 1200]
        };
        let padding = em(2 * PADDING);
        Some(DiagramSize {
            min: Size {
                width: width + padding,
                height: header + em(lowest) + padding,
            },
            max: Size {
                width: width.max(em(1400)) + padding,
                height: header + em(highest) + padding,
            },
            footer: 0,
        })
    };
    let request = DiagramRequest {
        measure: &measure,
        role: None,
    };
    let mut layout = lanes::arrange(picture, viewport, Some(request));
    let padding = layout.font.percent_of_value_size(2 * PADDING);
    if let Some((area, shapes)) = (layout.diagram_area.as_mut()).zip(layout.shapes.as_mut()) {
        shapes.panels.push(*area);
        shapes.used_areas.push(*area);
        (area.width, area.height) = (area.width - padding, area.height - padding);
    }
    layout
}

fn number_width(font: FontMetrics) -> i32 {
    font.percent_of_value_size(NUMBER_SIZE * NUMBER_CHARS * 78 / 100)
}

fn title_lines(chart: &Chart, font: FontMetrics, width: i32) -> Vec<String> {
    let size = font.label_font_size();
    measure::wrap_text(&chart.title, size, width - number_width(font))
}

fn header_height(chart: &Chart, font: FontMetrics, width: i32) -> i32 {
    let n_lines = i32::try_from(title_lines(chart, font, width).len()).unwrap_or(1);
    (n_lines * font.label_font_size() * 6 / 5).max(font.percent_of_value_size(NUMBER_SIZE))
}

fn format_number(value: Option<i32>) -> String {
    value.map_or("–".to_string(), |it| with_minus_sign(&it.to_string()))
}

fn count_characters(text: &str) -> i32 {
    i32::try_from(text.chars().count()).unwrap_or(i32::MAX)
}

/// The curve at one time. The origin is the top left corner of the plot.
struct Curve {
    /// The path of its upper edge.
    line: String,
    /// The height of the number 0, and of the target.
    zero: i32,
    target: Option<i32>,
    /// The earlier values whose steps are wide enough for a label.
    labels: Vec<(Point, String)>,
}

impl Curve {
    fn new(chart: &Chart, now_ms: Option<u32>, size: Size, letter: i32) -> Curve {
        let samples = chart.samples_until(now_ms);
        let widen = |(low, high): (i32, i32), it: i32| (low.min(it), high.max(it));
        let values = samples.iter().filter_map(|it| it.value);
        let (low, high) = values.fold(chart.initial_range(), widen);
        let scale = |length: i32, part: i64, whole: i64| {
            i32::try_from(i64::from(length) * part / whole).unwrap_or(length)
        };
        let y = |value: i32| {
            let below_top = |it: i32| i64::from(high) - i64::from(it);
            scale(size.height, below_top(value), below_top(low))
        };
        // The opening gets as much room as the present, because the first change may come at once.
        let (lead, span) = (size.width * LEAD / 100, chart.span_ms());
        let x = |time_ms: u32| {
            lead + scale(size.width - 2 * lead, time_ms.min(span).into(), span.into())
        };
        let end = lead + now_ms.map_or(0, x);

        let mut line = String::new();
        let mut labels = Vec::new();
        for (index, Sample { time_ms, value }) in samples.iter().enumerate() {
            let next = samples.get(index + 1).and_then(|it| it.time_ms);
            let (left, right) = (time_ms.map_or(0, x), next.map_or(end, x));
            if right == left {
                continue;
            }
            let (top, text) = (y(value.unwrap_or(0)), format_number(*value));
            let command = if line.is_empty() { "M0 " } else { "V" };
            line += &format!("{command}{top}H{right}");
            if next.is_some() && right - left >= count_characters(&text) * letter {
                labels.push((point((left + right) / 2, top), text));
            }
        }
        labels.drain(..labels.len().saturating_sub(STEP_LABELS));
        Curve {
            line,
            zero: y(0),
            target: chart.target.map(y),
            labels,
        }
    }
}

/// Draws the chart at the time of the canvas.
pub fn draw(chart: &Chart, canvas: Canvas<'_>) -> Group {
    if let Some(area) = canvas.layout.diagram_area {
        canvas.report(Obstacle::Surface(area));
    }
    let (font, Some(area)) = (canvas.layout.font, canvas.layout.diagram_area) else {
        return Group::new();
    };
    let samples = chart.samples_until(canvas.now_ms);
    let header = header_height(chart, font, area.width);
    let target = chart.target.map(|it| format_number(Some(it)));
    let letter = font.label_font_size();
    let gutter = target.map_or(0, |it| measure::bold_text_width(&it, letter) + letter / 3);
    // The labels of the highest steps need room above them.
    let corner = point(area.left() + gutter, area.top() + header + letter);
    let size = Size {
        width: (area.right() - corner.x).max(letter * 3),
        height: (area.bottom() - corner.y - letter / 3).max(letter),
    };

    let obstacle = Rectangle::new()
        .set("data-obstacle", "")
        .set("fill", "none")
        .set("x", area.left())
        .set("y", area.top())
        .set("width", area.width)
        .set("height", area.height);
    let palette = &canvas.picture.palette;
    let fill = (palette.fill_of_text(&chart.title)).or_else(|| palette.fill_of_text(&chart.words));
    let colour = fill.map_or("quiet".to_string(), |it| format!("value-{}", it.name()));
    let plot = draw_plot(chart, canvas, size, &colour).set("transform", corner.to_svg_translate());
    let current = samples.last().and_then(|it| it.value);
    with_fill(Group::new(), fill)
        .set("role", "img")
        .set("stroke", "none")
        .set("aria-label", describe(chart, samples))
        .add(obstacle)
        .add(draw_header(chart, current, font, area))
        .add(plot)
}

fn draw_header(chart: &Chart, current: Option<i32>, font: FontMetrics, area: Rect) -> Group {
    let middle = area.top() + header_height(chart, font, area.width) / 2;
    let lines = title_lines(chart, font, area.width);
    let pitch = font.label_font_size() * 6 / 5;
    let top = middle - pitch * (i32::try_from(lines.len()).unwrap_or(1) - 1) / 2;
    let mut title = Group::new()
        .set("class", "chart-title")
        .set("font-size", font.label_font_size())
        .set("text-anchor", "start");
    for (index, line) in (0..).zip(lines) {
        let text = Text::new(line).set("x", area.left()).set("dy", ".35em");
        title = title.add(text.set("y", top + index * pitch));
    }

    let text = format_number(current);
    let percent = (100 * NUMBER_CHARS / count_characters(&text)).min(100);
    let number = Text::new(text)
        .set(
            "transform",
            format!("scale({})", f64::from(percent) / 100.0),
        )
        .set("dy", ".35em");
    let number = Group::new()
        .set("class", "chart-number")
        .set("font-size", font.percent_of_value_size(NUMBER_SIZE))
        .set("font-weight", 700)
        .set("text-anchor", "end")
        .set("transform", point(area.right(), middle).to_svg_translate())
        .add(number);
    Group::new().add(title).add(number)
}

/// Draws the curve and its axes. Colours are attributes, too, for programs that ignore CSS.
fn draw_plot(chart: &Chart, canvas: Canvas<'_>, size: Size, fill: &str) -> Group {
    let letter = canvas.layout.font.label_font_size();
    let curve = Curve::new(chart, canvas.now_ms, size, letter);
    let colour = |name: &str| canvas.looks.light_mode_colour(name).unwrap_or("gray");
    let stroke = |class: &str, data: String, name: &str| {
        let path = Path::new().set("class", class).set("d", data);
        let path = path.set("fill", "none").set("stroke-width", 2);
        path.set("stroke", colour(name))
    };
    let at_height = |y: i32| point(0, y).to_svg_translate();

    let area = Path::new()
        .set("class", "chart-area")
        .set("fill", colour(fill))
        .set("d", format!("{}V{}H0z", curve.line, curve.zero));
    let arrow = format!("M0 0H{}m-9-5l9 5-9 5", size.width);
    let mut group = Group::new()
        .set("class", "chart-plot")
        .set("font-size", letter)
        .set("data-size", format!("{} {}", size.width, size.height))
        .add(area)
        .add(stroke("chart-axis", arrow, "muted").set("transform", at_height(curve.zero)));

    // Later, the curve shows what the axis is, and needs its room.
    if canvas.now_ms.is_none() {
        let label = Text::new(canvas.picture.words.text("time")).set("class", "chart-time");
        let label = label.set("text-anchor", "end").set("x", size.width);
        group = group.add(label.set("y", curve.zero - letter / 2));
    }
    if let Some(y) = curve.target {
        let line = stroke("chart-axis", format!("M0 0H{}", size.width), "muted");
        let label = Text::new(format_number(chart.target)).set("x", -letter / 3);
        let target = Group::new()
            .set("class", "chart-target")
            .set("transform", at_height(y))
            .add(line.set("stroke-dasharray", "7 6"))
            .add(label.set("dy", ".35em").set("text-anchor", "end"));
        group = group.add(target);
    }

    // A picture that plays needs all labels, even while they are empty.
    let mut labels = Group::new().set("class", "chart-steps");
    let n_spare = if canvas.picture.plays() {
        STEP_LABELS
    } else {
        0
    };
    for index in 0..curve.labels.len().max(n_spare) {
        let (at, text) = (curve.labels.get(index).cloned()).unwrap_or((point(0, 0), String::new()));
        let text = Text::new(text).set("dy", "-.35em");
        labels = labels.add(text.set("transform", at.to_svg_translate()));
    }
    group
        .add(stroke("chart-line", curve.line, "ink"))
        .add(labels)
}

/// Describes the chart for screen readers: `how many know: 1, 2, 4`.
fn describe(chart: &Chart, samples: &[Sample]) -> String {
    let n_skipped = samples.len().saturating_sub(DESCRIBED_MAX);
    let values = samples[n_skipped..]
        .iter()
        .map(|it| format_number(it.value));
    let skipped = (n_skipped > 0).then(|| "…".to_string());
    let values: Vec<String> = skipped.into_iter().chain(values).collect();
    let target = chart
        .target
        .map(|it| format!(" / {}", format_number(Some(it))));
    let target = target.unwrap_or_default();
    format!("{}: {}{target}", chart.title, values.join(", "))
}
