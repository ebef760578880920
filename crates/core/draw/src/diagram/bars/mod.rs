//! Turns bars into lanes: the actors stand in a column, and time runs to the right of them.
//!
//! The axis of a run is ordinal: each call, return, effect and change gets a place, far enough from
//! the earlier ones for every label to fit into its bar. If a run gets too long, its beginning
//! scrolls out. Times from registers are drawn to scale. `web/player/diagram/bars.js` has the same
//! axis and the same shapes.

mod axis;
mod lanes;
mod painter;

use crate::diagram::bars::axis::{BarMetrics, BarsAxis};
use crate::diagram::bars::painter::BarsPainter;
use crate::diagram::canvas::Canvas;
use crate::diagram::elements::join_numbers;
use crate::diagram::sizing::{self, SizingCandidate};
use crate::layout::Layout;
use crate::layout::viewport::Viewport;
use scene::Picture;
use scene::diagram::bars::{Bar, Bars};
use svg::node::element::Group;

/// The largest font size, in units.
const FONT_SIZE_MAX: i32 = 33;
/// The highest cost of a font that is still easy to read (see [`Viewport::fonts`]).
const FONT_COST_MAX: i32 = 120;
/// A time after every event, in milliseconds.
const END_OF_STORY: Option<u32> = Some(u32::MAX);

/// Arranges the lanes with the cheapest font and height at which the whole story fits, or else with
/// the smallest legible font.
pub(super) fn arrange(
    picture: &Picture,
    _neighbours: &[Picture],
    settings: &Bars,
    mut viewport: Viewport,
) -> Layout {
    let story = settings.at(END_OF_STORY, &picture.palette().sources);
    loop {
        if let Some(layout) = arrange_within(picture, settings, &story, viewport) {
            return layout;
        }
        viewport = sizing::enlarge(viewport);
    }
}

/// Draws the lanes, and the bars as they are at the time of the canvas.
pub(super) fn draw(settings: &Bars, canvas: Canvas<'_>) -> Group {
    let picture = canvas.picture;
    let metrics = BarMetrics::new(canvas.layout);
    let story = settings.at(END_OF_STORY, &picture.palette().sources);
    let story_length = BarsAxis::new(metrics, settings, &story, 0).present;

    let bars = settings.at(canvas.now_ms, &picture.palette().sources);
    let lane_ys = lanes::lane_ys(settings, canvas.layout);
    let painter = BarsPainter {
        settings,
        canvas,
        axis: BarsAxis::new(metrics, settings, &bars, story_length),
        bars: &bars,
        lane_ys: &lane_ys,
    };

    // The player reads the data to draw on the same axis, and replaces the last group.
    let axis_data = [
        metrics.start,
        metrics.end,
        metrics.numbers_y,
        metrics.font_size,
        metrics.is_narrow.into(),
        story_length,
    ];
    let class = if settings.shows_messages {
        "bars"
    } else {
        "bars no-messages"
    };
    let ink = canvas.looks.light_mode_colour("ink").unwrap_or("black");
    Group::new()
        .set("class", class)
        .set("role", "img")
        .set("fill", ink)
        .set("stroke", "none")
        .set("aria-label", painter.describe())
        .set("data-grid", join_numbers(&axis_data))
        .set("data-across", join_numbers(&lane_ys))
        .set("data-word", picture.words().text("time"))
        .add(painter.draw_lanes())
        .add(painter.draw_bars())
}

/// Tries the fonts and heights of one viewport. Returns `None` if the lanes fit with none of them.
fn arrange_within(
    picture: &Picture,
    settings: &Bars,
    story: &[Bar],
    viewport: Viewport,
) -> Option<Layout> {
    let mut fallback: Option<Layout> = None;
    for SizingCandidate { font, viewport, .. } in
        sizing::candidates_by_cost(viewport, FONT_COST_MAX)
    {
        if font.value_size > FONT_SIZE_MAX {
            continue;
        }
        let Some(layout) = lanes::arrange(picture, settings, font, viewport) else {
            continue;
        };

        let axis = BarsAxis::new(BarMetrics::new(&layout), settings, story, 0);
        if axis.has_room_for(story) {
            return Some(layout);
        }

        let has_smallest_font = fallback
            .as_ref()
            .is_none_or(|other| font.value_size < other.font().value_size);
        if has_smallest_font {
            fallback = Some(layout);
        }
    }
    fallback
}
