//! Places the actors of a role around a ring, and draws its places in the colours of their owners.
//!
//! Each actor stands at its first place; its other places get a pin. Messages between neighbours
//! go around the ring, and others through its middle. Other roles stand before the ring.

mod oval;
mod painter;
mod planner;
mod route;

use crate::diagram::canvas::Canvas;
use crate::diagram::ring::oval::Oval;
use crate::diagram::ring::painter::RingPainter;
use crate::diagram::ring::planner::RingPlanner;
use crate::diagram::sizing;
use crate::layout::Layout;
use crate::layout::card::FontMetrics;
use crate::layout::contents::RoleContents;
use crate::layout::viewport::Viewport;
use scene::Picture;
use scene::diagram::ring::Ring;
use svg::node::element::Group;

/// How many of the smallest fonts a ring does not try. They are for pictures that cannot grow.
const N_FONTS_SKIPPED: usize = 2;

/// Places the actors of a picture around its ring, with the largest font that fits.
pub(super) fn arrange(
    picture: &Picture,
    _neighbours: &[Picture],
    ring: &Ring,
    mut viewport: Viewport,
) -> Layout {
    let contents: Vec<RoleContents> = picture
        .cast()
        .roles()
        .map(|role| RoleContents::measure(picture, role))
        .collect();

    let mut fonts = &viewport.fonts[..viewport.fonts.len() - N_FONTS_SKIPPED];
    loop {
        for font in fonts {
            let planner = RingPlanner {
                picture,
                ring,
                contents: &contents,
                font: FontMetrics::for_size(font.size),
                size: viewport.size(),
                is_tall: viewport.is_tall,
            };
            if let Some(layout) = planner.arrange() {
                return layout;
            }
        }

        // Nothing fits, so the last font is tried again with more room.
        fonts = &fonts[fonts.len() - 1..];
        viewport = sizing::enlarge(viewport);
    }
}

/// Draws the ring at the time of the canvas.
pub(super) fn draw(ring: &Ring, canvas: Canvas<'_>) -> Group {
    // The planner lists the bounding box of the ring first.
    let Some(area) = canvas.layout.shapes().used_areas().first() else {
        return Group::new();
    };

    let painter = RingPainter {
        ring,
        canvas,
        state: ring.state_at(canvas.now_ms),
        centre: area.centre(),
        oval: Oval {
            radius: area.height / 2,
            stretch: (area.width - area.height) / 2,
        },
    };
    painter.draw()
}
