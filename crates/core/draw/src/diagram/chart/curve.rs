//! Turns the samples of a chart into a step curve. The origin is the top left corner of the plot.

use crate::geometry::{Point, Size, point};
use crate::number::Percent;
use protocol::format::with_minus_sign;
use scene::diagram::chart::{Chart, Sample};

/// The maximum number of earlier values that are written above the curve.
pub(crate) const STEP_LABELS_MAX: usize = 6;
/// The part of the plot's width by which the current value reaches beyond the present, in percent.
const LEAD: Percent = Percent(14);

/// The curve at one time.
pub(super) struct Curve {
    /// The path data of its upper edge.
    pub line: String,
    pub zero_y: i32,
    pub target_y: Option<i32>,
    /// The earlier values whose steps are wide enough for a label.
    pub labels: Vec<CurveLabel>,
}

/// A value that is written above the middle of its step.
pub(super) struct CurveLabel {
    pub position: Point,
    pub text: String,
}

impl Curve {
    /// Traces the samples up to `now_ms` in a plot of this size.
    pub fn new(chart: &Chart, now_ms: Option<u32>, size: Size, font_size: i32) -> Curve {
        let samples = chart.samples_until(now_ms);
        let axes = PlotAxes::new(chart, samples, size);
        let end = axes.x(now_ms) + axes.lead;

        let mut line = String::new();
        let mut labels = Vec::new();
        for (index, sample) in samples.iter().enumerate() {
            let next_ms = samples.get(index + 1).and_then(|next| next.time_ms);
            let is_current = next_ms.is_none();
            let left = axes.x(sample.time_ms);
            let right = if is_current { end } else { axes.x(next_ms) };
            if right == left {
                continue;
            }

            let y = axes.y(sample.value.unwrap_or(0));
            let command = if line.is_empty() { "M0 " } else { "V" };
            line += &format!("{command}{y}H{right}");

            // The current value is in the header already.
            let text = format_number(sample.value);
            if !is_current && right - left >= count_characters(&text) * font_size {
                let position = point((left + right) / 2, y);
                labels.push(CurveLabel { position, text });
            }
        }

        // Only the latest labels are kept.
        labels.drain(..labels.len().saturating_sub(STEP_LABELS_MAX));
        Curve {
            line,
            zero_y: axes.y(0),
            target_y: chart.target.map(|target| axes.y(target)),
            labels,
        }
    }
}

/// Formats a value. One that cannot be computed is a dash.
pub(crate) fn format_number(value: Option<i32>) -> String {
    match value {
        Some(value) => with_minus_sign(&value.to_string()),
        None => "–".to_string(),
    }
}

/// Returns the length of a text in characters.
pub(crate) fn count_characters(text: &str) -> i32 {
    i32::try_from(text.chars().count()).unwrap_or(i32::MAX)
}

/// The mapping from times and values to coordinates.
struct PlotAxes {
    size: Size,
    /// The room after the last change, in units. The opening gets as much, because the first change
    /// may come at once.
    lead: i32,
    span_ms: u32,
    value_min: i32,
    value_max: i32,
}

impl PlotAxes {
    fn new(chart: &Chart, samples: &[Sample], size: Size) -> PlotAxes {
        let (mut value_min, mut value_max) = chart.initial_range();
        for value in samples.iter().filter_map(|sample| sample.value) {
            value_min = value_min.min(value);
            value_max = value_max.max(value);
        }

        PlotAxes {
            size,
            lead: LEAD.of(size.width),
            span_ms: chart.span_ms(),
            value_min,
            value_max,
        }
    }

    /// Returns the x coordinate of a time. `None` is the opening.
    fn x(&self, time_ms: Option<u32>) -> i32 {
        let Some(time_ms) = time_ms else {
            return 0;
        };
        let width = self.size.width - 2 * self.lead;
        self.lead + fraction_of(width, time_ms.min(self.span_ms).into(), self.span_ms.into())
    }

    fn y(&self, value: i32) -> i32 {
        let below_max = i64::from(self.value_max) - i64::from(value);
        let range = i64::from(self.value_max) - i64::from(self.value_min);
        fraction_of(self.size.height, below_max, range)
    }
}

/// Returns `length * part / whole`, without overflow in the product.
fn fraction_of(length: i32, part: i64, whole: i64) -> i32 {
    i32::try_from(i64::from(length) * part / whole).unwrap_or(length)
}
