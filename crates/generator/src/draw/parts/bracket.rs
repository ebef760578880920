//! The bracket that joins some actors of a lane, with a tick at each of them.
//!
//! `web/player/draw/outlines.js` draws a simpler one in the reader's own runs.

use crate::draw::geometry::polyline::{self, Polyline};
use crate::draw::geometry::{Point, Rect, Side, point};
use crate::draw::layout::card::FontMetrics;

/// The gap between a card and its tick.
const TICK_GAP: i32 = 5;
/// The distance between the dots beside a card that the bracket skips.
const DOT_GAP: i32 = 12;

/// Returns how far this many brackets reach out from their cards.
pub fn depth(n_brackets: i32, font: FontMetrics) -> i32 {
    if n_brackets == 0 {
        return 0;
    }
    TICK_GAP + n_brackets * font.message_font_size() / 2
}

/// Returns the lines of a bracket beside runs of adjacent cards. Between two runs it is dotted, so
/// that it does not seem to include what it skips. `level` counts the brackets there from 1.
pub fn trace(runs: &[Vec<Rect>], side: Side, level: i32, font: FontMetrics) -> Vec<Polyline> {
    let mut lines = Vec::new();
    let mut previous_end = None;
    for cards in runs {
        let (run, [start, end]) = trace_run(cards, side, level, font);
        lines.extend(run);
        if let Some(from) = previous_end.replace(end) {
            let length = (start.x - from.x).abs() + (start.y - from.y).abs();
            let n_gaps = length / DOT_GAP;
            for nth in 1..n_gaps {
                let dot = point(
                    from.x + (start.x - from.x) * nth / n_gaps,
                    from.y + (start.y - from.y) * nth / n_gaps,
                );
                lines.push(vec![dot, dot.moved(side.along(), 1)]);
            }
        }
    }
    lines
}

/// Returns the lines beside adjacent cards, and the two corners.
fn trace_run(
    cards: &[Rect],
    side: Side,
    level: i32,
    font: FontMetrics,
) -> (Vec<Polyline>, [Point; 2]) {
    let tick = |card: &Rect, quarters: i32| {
        // The ticks of two brackets at one card must not lie on each other.
        let offset =
            quarters * card.size().towards(side.along()) / 4 + (level - 1) * TICK_GAP * 3 / 2;
        let place = card.centre().moved(side.along(), offset);
        [TICK_GAP, depth(level, font)].map(|distance| card.grown(distance).project(side, place))
    };

    let [first_tip, first_corner] = tick(&cards[0], -1);
    let [last_tip, last_corner] = tick(&cards[cards.len() - 1], 1);
    let mut lines = vec![vec![first_tip, first_corner, last_corner, last_tip]];
    let inner = cards.iter().take(cards.len() - 1).skip(1);
    lines.extend(inner.map(|card| tick(card, 0).to_vec()));
    (lines, [first_corner, last_corner])
}

/// Formats these lines as SVG path data.
pub fn path_data(lines: &[Polyline]) -> String {
    lines.iter().map(|line| polyline::path_data(line)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::layout::scale::MEDIUM;

    #[test]
    fn no_solid_line_passes_a_card_that_is_skipped() {
        let card = |y| Rect::from_corners(point(0, y - 40), point(100, y + 40));
        let lines = trace(
            &[vec![card(-100)], vec![card(100)]],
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
