//! Draws a chart: its title, the current number in large type, and a filled step curve over time.
//!
//! The time axis ends at the last change. The current value reaches a little beyond the present,
//! so a change can be seen at once. `web/player/diagram/chart.js` computes the same curve.

mod curve;
mod header;
mod plot;

use crate::diagram::canvas::Canvas;
use crate::diagram::chart::curve::format_number;
use crate::diagram::elements::{invisible_obstacle, rectangle};
use crate::diagram::obstacle::Obstacle;
use crate::geometry::Size;
use crate::layout::card::FontMetrics;
use crate::layout::needs::{DiagramRequest, DiagramSize};
use crate::layout::viewport::Viewport;
use crate::layout::{Layout, lanes};
use crate::number::Percent;
use crate::parts::shape_parts::with_fill;
use scene::Picture;
use scene::diagram::DiagramKind;
use scene::diagram::chart::{Chart, Sample};
use std::ops::RangeInclusive;
use svg::node::element::Group;

/// The maximum number of values that screen readers get.
const DESCRIBED_MAX: usize = 12;

// These lengths are in percent of the font size.
/// The space between the chart and the edge of its panel.
const PADDING: Percent = Percent(60);
/// The limits of the width, unless a word of the title needs more.
const WIDTH_MIN: Percent = Percent(950);
const WIDTH_MAX: Percent = Percent(1400);
/// The limits of the height below the header, in a wide and in a portrait window.
const PLOT_HEIGHTS_WIDE: RangeInclusive<Percent> = Percent(450)..=Percent(1200);
const PLOT_HEIGHTS_TALL: RangeInclusive<Percent> = Percent(260)..=Percent(450);

/// Places the actors, and the chart after them.
pub(super) fn arrange(
    picture: &Picture,
    neighbours: &[Picture],
    _: &Chart,
    viewport: Viewport,
) -> Layout {
    let request = DiagramRequest {
        measure: &|picture, font| measure_chart(picture, font, viewport),
        role: None,
    };
    let mut layout = lanes::arrange(picture, neighbours, viewport, Some(request));

    let padding = layout.font().percent_of_value_size(2 * PADDING);
    layout.put_diagram_on_panel(padding);
    layout
}

/// Draws the chart at the time of the canvas.
pub(super) fn draw(chart: &Chart, canvas: Canvas<'_>) -> Group {
    let Some(area) = canvas.layout.diagram_area() else {
        return Group::new();
    };
    canvas.report(Obstacle::Surface(area));

    let samples = chart.samples_until(canvas.now_ms);
    let current = samples.last().and_then(|sample| sample.value);
    let palette = canvas.picture.palette();
    let fill = palette
        .fill_of_text(&chart.title)
        .or_else(|| palette.fill_of_text(&chart.words));

    with_fill(Group::new(), fill)
        .set("role", "img")
        .set("stroke", "none")
        .set("aria-label", describe(chart, samples))
        .add(invisible_obstacle(rectangle(area)))
        .add(header::draw(chart, current, canvas.layout.font(), area))
        .add(plot::draw(chart, canvas, area, fill))
}

/// Returns the sizes at which the chart of a picture can be drawn, if it has one.
fn measure_chart(picture: &Picture, font: FontMetrics, viewport: Viewport) -> Option<DiagramSize> {
    let DiagramKind::Chart(chart) = &*picture.diagram()?.kind else {
        return None;
    };
    let em = |percent| font.percent_of_value_size(percent);

    let width = em(WIDTH_MIN).max(header::width_min(chart, font));
    let header_height = header::height(chart, font, width);
    let plot_heights = if viewport.is_tall {
        PLOT_HEIGHTS_TALL
    } else {
        PLOT_HEIGHTS_WIDE
    };
    let padding = em(2 * PADDING);

    Some(DiagramSize {
        min: Size {
            width: width + padding,
            height: header_height + em(*plot_heights.start()) + padding,
        },
        max: Size {
            width: width.max(em(WIDTH_MAX)) + padding,
            height: header_height + em(*plot_heights.end()) + padding,
        },
        footer: 0,
    })
}

/// Describes the chart for screen readers: `how many know: 1, 2, 4`.
fn describe(chart: &Chart, samples: &[Sample]) -> String {
    let n_skipped = samples.len().saturating_sub(DESCRIBED_MAX);
    let mut values = Vec::new();
    if n_skipped > 0 {
        values.push("…".to_string());
    }
    for sample in &samples[n_skipped..] {
        values.push(format_number(sample.value));
    }

    let mut description = format!("{}: {}", chart.title, values.join(", "));
    if chart.target.is_some() {
        description += &format!(" / {}", format_number(chart.target));
    }
    description
}
