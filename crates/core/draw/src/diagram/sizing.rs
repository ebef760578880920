//! Turns a viewport into the fonts and sizes that a diagram tries until it fits.

use crate::layout::card::FontMetrics;
use crate::layout::viewport::Viewport;
use crate::number::Percent;

/// By how much a picture grows in each direction if nothing fits, in percent.
const GROWTH: Percent = Percent(25);

/// A font and a height to try.
pub(crate) struct SizingCandidate {
    /// The font to try.
    pub font: FontMetrics,
    /// The viewport, with the height to try.
    pub viewport: Viewport,
    cost: i32,
}

/// Combines each font that costs at most `font_cost_max` with each height, cheapest first.
pub(crate) fn candidates_by_cost(viewport: Viewport, font_cost_max: i32) -> Vec<SizingCandidate> {
    let mut candidates = Vec::new();
    for font_choice in viewport.fonts {
        if font_choice.cost > font_cost_max {
            continue;
        }

        let font = FontMetrics::for_size(font_choice.size);
        for height_choice in viewport.heights {
            let height = height_choice.percent.of(viewport.height);
            candidates.push(SizingCandidate {
                font,
                viewport: Viewport { height, ..viewport },
                cost: font_choice.cost + height_choice.cost,
            });
        }
    }

    // The sort is stable, so the larger font wins a tie.
    candidates.sort_by_key(|candidate| candidate.cost);
    candidates
}

/// Gives a viewport more units. The picture is then scaled down to the same space.
pub(crate) fn enlarge(viewport: Viewport) -> Viewport {
    Viewport {
        width: viewport.width + GROWTH.of(viewport.width),
        height: viewport.height + GROWTH.of(viewport.height),
        ..viewport
    }
}
