//! Traces the bracket that joins some actors of a lane.
//!
//! `web/player/draw/outlines.js` draws a simpler one in the reader's own runs.

use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Point, Rect, Side};
use crate::layout::card::FontMetrics;
use crate::layout::note::{TICK_GAP, bracket_depth};

/// The distance between the dots beside a card that the bracket skips.
const DOT_GAP: i32 = 12;
pub(crate) const CORNER_RADIUS: i32 = 10;

/// A short line from a bracket towards a card.
struct BracketTick {
    /// The end on the bracket.
    base: Point,
    /// The end at the card.
    tip: Point,
}

/// Where the outer tick at a card is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BracketEnd {
    /// Beyond the middle of the card, so that the bracket holds it.
    Around,
    /// Before the middle, which leaves the other half to a bracket that begins there.
    Shared,
}

/// Returns the lines of a bracket beside runs of adjacent cards. Between two runs it is dotted, so
/// that it does not seem to include what it skips. `level` counts from 1, outwards.
pub(crate) fn trace(
    runs: &[Vec<Rect>],
    [start, end]: [BracketEnd; 2],
    side: Side,
    level: i32,
    font: FontMetrics,
) -> Vec<Polyline> {
    let tick = |card: Rect, eighths| place_tick(card, eighths, side, level, font);
    let reach = |end, is_outer| match end {
        BracketEnd::Shared if is_outer => -1,
        _ => 2,
    };

    let mut lines = Vec::new();
    let mut previous_end = None;
    for (index, cards) in runs.iter().enumerate() {
        let first = tick(cards[0], -reach(start, index == 0));
        let last = tick(cards[cards.len() - 1], reach(end, index + 1 == runs.len()));
        lines.push(vec![first.tip, first.base, last.base, last.tip]);

        if let Some(end) = previous_end {
            lines.extend(trace_dots(end, first.base, side));
        }
        previous_end = Some(last.base);
    }
    lines
}

/// Formats these lines as SVG path data.
pub(crate) fn path_data(lines: &[Polyline]) -> String {
    let format = |line: &Polyline| polyline::rounded_path_data(line, CORNER_RADIUS);
    lines.iter().map(format).collect()
}

/// Returns the tick that is some eighths of a card's length away from the middle of its side.
fn place_tick(card: Rect, eighths: i32, side: Side, level: i32, font: FontMetrics) -> BracketTick {
    // The ticks of two brackets at one card must not lie on each other.
    let stagger = (level - 1) * TICK_GAP * 3 / 2;
    let offset = eighths * card.size().towards(side.along()) / 8 + stagger;
    let place = card.centre().moved(side.along(), offset);
    BracketTick {
        base: card.grown(bracket_depth(level, font)).project(side, place),
        tip: card.grown(TICK_GAP).project(side, place),
    }
}

/// Returns the dots between two points, each as a line of one unit.
fn trace_dots(from: Point, to: Point, side: Side) -> impl Iterator<Item = Polyline> {
    let length = (to.x - from.x).abs() + (to.y - from.y).abs();
    let n_gaps = length / DOT_GAP;
    (1..n_gaps).map(move |nth| {
        let dot = from.part_way(to, nth, n_gaps);
        vec![dot, dot.moved(side.along(), 1)]
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;
    use crate::layout::scale::MEDIUM;

    #[test]
    fn no_solid_line_passes_a_card_that_is_skipped() {
        let card = |y| Rect::from_corners(point(0, y - 40), point(100, y + 40));
        let lines = trace(
            &[vec![card(-100)], vec![card(100)]],
            [BracketEnd::Around; 2],
            Side::Right,
            1,
            MEDIUM.font,
        );
        let areas = lines.iter().map(|line| polyline::bounds(line));
        let beside: Vec<_> = areas
            .filter(|area| area.top() < 40 && area.bottom() > -40)
            .collect();
        assert!(
            beside.len() > 2 && beside.iter().all(|dot| dot.height <= 2),
            "{beside:?}"
        );
    }
}
