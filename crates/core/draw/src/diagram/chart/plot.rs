//! Turns the curve of a chart into SVG, with its axis, its target and its labels.
//!
//! Colours are attributes, too, for programs that ignore CSS.

use crate::diagram::canvas::Canvas;
use crate::diagram::chart::curve::{Curve, CurveLabel, STEP_LABELS_MAX, format_number};
use crate::diagram::chart::header;
use crate::diagram::elements::DY_CENTRED;
use crate::diagram::label_colour::colour_name;
use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use markup::measure;
use scene::appearance::fill::Fill;
use scene::diagram::chart::Chart;
use svg::node::element::{Group, Path, Text};

/// The width of all lines, in units.
const STROKE_WIDTH: i32 = 2;
/// The smallest width of a plot, in multiples of the font size.
const WIDTH_MIN_EM: i32 = 3;
/// The path data of the arrowhead on the time axis, relative to its tip.
const ARROWHEAD: &str = "m-9-5l9 5-9 5";

/// Draws the plot in the part of the chart's area that the header leaves.
pub(super) fn draw(chart: &Chart, canvas: Canvas<'_>, area: Rect, fill: Option<Fill>) -> Group {
    let font_size = canvas.layout.font().label_font_size();

    // The target is written to the left of the plot, and the highest steps are labelled above it.
    let mut left = area.left();
    if chart.target.is_some() {
        let label = format_number(chart.target);
        left += measure::bold_text_width(&label, font_size) + margin(font_size);
    }
    let top = area.top() + header::height(chart, canvas.layout.font(), area.width) + font_size;
    let size = Size {
        width: (area.right() - left).max(WIDTH_MIN_EM * font_size),
        height: (area.bottom() - top - margin(font_size)).max(font_size),
    };

    let curve = Curve::new(chart, canvas.now_ms, size, font_size);
    let below_curve = Path::new()
        .set("class", "chart-area")
        .set("fill", canvas.colour_or_grey(&colour_name(fill, "quiet")))
        .set("d", format!("{}V{}H0z", curve.line, curve.zero_y));
    let arrow = format!("M0 0H{}{ARROWHEAD}", size.width);
    let time_axis = canvas
        .draw_line("chart-axis", arrow, "muted", STROKE_WIDTH)
        .set("transform", point(0, curve.zero_y).to_svg_translate());

    let mut plot = Group::new()
        .set("class", "chart-plot")
        .set("font-size", font_size)
        .set("data-size", format!("{} {}", size.width, size.height))
        .set("transform", point(left, top).to_svg_translate())
        .add(below_curve)
        .add(time_axis);

    // The axis is labelled only at the opening. Later, the curve explains it, and needs the room.
    if canvas.now_ms.is_none() {
        let label = Text::new(canvas.picture.words().text("time"))
            .set("class", "chart-time")
            .set("text-anchor", "end")
            .set("x", size.width)
            .set("y", curve.zero_y - font_size / 2);
        plot = plot.add(label);
    }
    if let Some(y) = curve.target_y {
        plot = plot.add(draw_target(chart, canvas, y, size.width));
    }

    plot.add(canvas.draw_line("chart-line", curve.line, "ink", STROKE_WIDTH))
        .add(draw_step_labels(&curve.labels, canvas))
}

/// Draws the dashed line at the target, with its number.
fn draw_target(chart: &Chart, canvas: Canvas<'_>, y: i32, width: i32) -> Group {
    let line = canvas
        .draw_line("chart-axis", format!("M0 0H{width}"), "muted", STROKE_WIDTH)
        .set("stroke-dasharray", "7 6");
    let label = Text::new(format_number(chart.target))
        .set("x", -margin(canvas.layout.font().label_font_size()))
        .set("dy", DY_CENTRED)
        .set("text-anchor", "end");

    Group::new()
        .set("class", "chart-target")
        .set("transform", point(0, y).to_svg_translate())
        .add(line)
        .add(label)
}

fn draw_step_labels(labels: &[CurveLabel], canvas: Canvas<'_>) -> Group {
    let mut group = Group::new().set("class", "chart-steps");
    for label in labels {
        group = group.add(draw_step_label(&label.text, label.position));
    }

    // A picture that plays needs all labels, even while they are empty.
    if canvas.picture.plays() {
        for _ in labels.len()..STEP_LABELS_MAX {
            group = group.add(draw_step_label("", ORIGIN));
        }
    }
    group
}

fn draw_step_label(text: &str, position: Point) -> Text {
    Text::new(text)
        .set("dy", "-.35em")
        .set("transform", position.to_svg_translate())
}

/// Returns the space below the plot, and between it and the number of the target.
fn margin(font_size: i32) -> i32 {
    font_size / 3
}
