//! Places the roles of a picture one after the other: in lanes on a wide screen, and in bands on a
//! phone. A picture gets the first size on the viewport's scale at which it fits.

use crate::draw::arrangement::{Arrangement, ShapeLayout};
use crate::draw::card::FontMetrics;
use crate::draw::geometry::{Rect, Size, point};
use crate::draw::layout::attempt::{Attempt, BlockLayout, DiagramRequest, Problem};
use crate::draw::layout::block::{Block, Role};
use crate::draw::layout::panels::{self, Panels};
use crate::draw::layout::route::Router;
use crate::draw::layout::spacing::Spacing::{self, Normal, Roomy, Spread, Tight, Wrapped};
use crate::draw::layout::{bands, columns};
use crate::draw::viewport::{LEGIBLE_FONT_PX, Viewport};
use crate::scene::cast::Actor;
use crate::scene::{Picture, View};
use std::collections::BTreeMap;

/// The margin at the edges of a picture, in units.
const MARGIN: i32 = 5;
/// The width of a checkbox with its gap, in units.
const CHECKBOX_ROOM: i32 = 52;
/// The largest font size at which messages take two lines. Above it, smaller type looks better.
const WRAP_FONT_MAX: i32 = 26;

/// Arranges the actors of a picture, and leaves room for a diagram if there is one.
pub fn arrange(
    picture: &Picture,
    mut viewport: Viewport,
    diagram: Option<DiagramRequest<'_>>,
) -> Arrangement {
    let problem = Problem::new(picture, diagram, viewport.is_tall);
    // The largest shapes are for a few actors. Otherwise the size would change from slide to slide
    // with the room that the text leaves.
    let visible = problem.visible_roles();
    let is_small = visible.len() == 1 || visible.iter().all(|it| it.count < 3);
    let may_spread = (visible.len() == 1 || problem.pairs.is_empty()) && diagram.is_none();
    // In a table, large letters matter more than large shapes.
    let is_table = problem.continued_role().is_some();
    let large = (viewport.large_sizes.iter())
        .filter(|it| is_small && (!is_table || it.0 >= viewport.sizes[0].0));
    let smallest = viewport.sizes[viewport.sizes.len() - 1];
    let mut sizes: Vec<_> = (large.chain(viewport.sizes))
        .flat_map(|size| [Spread, Roomy, Normal, Wrapped, Tight].map(|it| (*size, it)))
        .filter(|(_, spacing)| *spacing != Spread || may_spread)
        .filter(|(size, spacing)| match viewport.is_tall {
            true => *spacing > Roomy,
            false => {
                *spacing < Wrapped
                    || size.0 <= WRAP_FONT_MAX && *spacing < Tight
                    || size.0 == smallest.0
            }
        })
        .collect();
    // Small actors with room around them are better than large ones without.
    sizes.sort_by_key(|(_, spacing)| *spacing == Tight);

    let height = viewport.height;
    loop {
        let fitting = sizes
            .iter()
            .find_map(|size| problem.try_size(*size, viewport, false));
        let found = fitting.or_else(|| problem.arrange_too_high(viewport));
        if let Some(arrangement) = found {
            // If only the width was short, more height would make everything smaller for nothing.
            let low = Viewport { height, ..viewport };
            let has_grown = viewport.height > height && !viewport.is_tall;
            let low = has_grown.then(|| problem.try_size((smallest, Tight), low, false));
            return low.flatten().unwrap_or(arrangement);
        }
        // Nothing fits, so the picture gets more units, and is scaled down.
        sizes = vec![(smallest, Tight)];
        viewport.width += viewport.width / 25;
        viewport.height += viewport.height / 25;
    }
}

impl Problem<'_> {
    /// Arranges a picture that is too high for a phone at every size. The smallest size is only
    /// worth it if the browser can then scale it into view; otherwise the page scrolls anyway.
    fn arrange_too_high(&self, viewport: Viewport) -> Option<Arrangement> {
        let visible_height = viewport.visible_height?;
        let [larger, smallest] = *viewport.sizes.last_chunk()?;
        let sizes = [(larger, Wrapped), (smallest, Tight)].into_iter();
        let candidates = sizes.filter_map(|size| self.try_size(size, viewport, true));

        // Takes the first that fits when scaled down, or the larger one if neither does.
        candidates.min_by_key(|arrangement| {
            let font_size = arrangement.font.tag_font_size();
            arrangement.size.height * LEGIBLE_FONT_PX / font_size > visible_height
        })
    }

    fn try_size(
        &self,
        ((value_size, radius), spacing): ((i32, i32), Spacing),
        viewport: Viewport,
        may_scroll: bool,
    ) -> Option<Arrangement> {
        let mut attempt = Attempt {
            problem: self,
            font: FontMetrics::for_size(value_size),
            radius,
            spacing,
            frame: Rect::from_centre(point(0, 0), viewport.size()),
        };
        let (padding, title) = attempt.box_padding();
        attempt.frame.y = (title.height - padding) / 2;
        attempt.frame.width -= 2 * (MARGIN + padding);
        attempt.frame.height -= 2 * MARGIN + padding + title.height;
        // The panels behind large shapes reach further.
        attempt.frame.height -= (radius - 42).max(0);
        // The checkboxes of an exercise stand beside its rows.
        if self.picture.options.has_checkboxes && !viewport.is_tall {
            attempt.frame.x -= CHECKBOX_ROOM / 2;
            attempt.frame.width -= CHECKBOX_ROOM;
        }
        if title.width > attempt.frame.width {
            return None;
        }

        // A single role has the whole width to itself, unless its rows go on in a diagram.
        let is_row = |role: &Role| self.diagram.is_none() && (role.count < 3 || !role.has_peers);
        let is_in_bands = self.is_tall || matches!(self.visible_roles()[..], [it] if is_row(it));
        let mut size = viewport.size();
        let placed = if is_in_bands {
            let (placed, height) = bands::place(attempt)?;
            size.height = size.height.max(size.height - attempt.frame.height + height);
            let height_max = viewport.visible_height.unwrap_or(viewport.height);
            (size.height <= height_max || may_scroll).then_some(placed)?
        } else {
            columns::place(attempt)?
        };
        Some(attempt.assemble(&placed, size, is_in_bands))
    }
}

impl Attempt<'_> {
    fn assemble(
        self,
        (blocks, diagram_area): &BlockLayout,
        size: Size,
        is_in_bands: bool,
    ) -> Arrangement {
        let Problem { picture, roles, .. } = self.problem;
        let in_cast_order = || (0..roles.len()).map(|role| &blocks[self.problem.lane_of(role)]);

        let panels = panels::place(self, blocks);
        let mut shapes = ShapeLayout::default();
        let (mut actor_rects, mut own_cards) = (BTreeMap::new(), BTreeMap::new());
        for (role, block) in in_cast_order().enumerate() {
            for (number, placed) in (1..).zip(&block.actors) {
                actor_rects.insert(Actor { role, number }, placed.rect());
                if placed.card != block.actors[0].card {
                    own_cards.insert(Actor { role, number }, placed.card.clone());
                }
            }
            let headers = block.headers.iter().enumerate();
            (shapes.headers).extend(headers.map(|(index, rect)| ((role, index), *rect)));
            let Panels { quiet, rows } = &panels[self.problem.lane_of(role)];
            let rows = (1..).zip(rows);
            (shapes.rows).extend(rows.map(|(number, rect)| (Actor { role, number }, *rect)));
            shapes.panels.extend(quiet);
            shapes.used_areas.push(block.bounds_with_gutter());
        }
        (shapes.used_areas).extend(shapes.rows.values().chain(&shapes.panels));

        let router = Router {
            blocks,
            panels: &panels,
            frame: Rect::from_centre(point(0, 0), size),
            is_in_bands,
        };
        let connections = self.problem.pairs.iter().map(|&(from, to)| {
            let is_drawn = picture.permanent_connections.contains(&(from, to))
                || picture.view == View::Cards && picture.connections.contains(&(from, to));
            let lanes = [from, to].map(|it| self.problem.lane_of(it.role));
            router.connect([from, to], lanes, is_drawn)
        });
        Arrangement {
            font: self.font,
            cards: in_cast_order()
                .map(|it| it.actors[0].card.clone())
                .collect(),
            own_cards,
            actor_rects,
            connections: connections.collect(),
            name_positions: in_cast_order().map(|it| it.name.centre()).collect(),
            cluster: self.box_around(blocks, &panels, size),
            message_lines_max: self.message_lines(),
            size,
            is_tall: is_in_bands,
            shapes: (picture.view == View::Shapes).then_some(shapes),
            diagram_area: *diagram_area,
        }
    }

    fn box_around(self, blocks: &[Block], panels: &[Panels], size: Size) -> Option<Rect> {
        let (first, last) = self.problem.boxed_lanes()?;
        let bounds = blocks[first..=last].iter().map(Block::bounds_with_gutter);
        let quiet = panels[first..=last]
            .iter()
            .flat_map(|it| it.quiet.iter().copied());
        let inner = bounds.chain(quiet).reduce(Rect::union)?;
        let (padding, title) = self.box_padding();
        // The title is on the upper edge.
        let above = title.height - self.font.value_size * 6 / 10;
        // The panels of a circle reach beyond the frame, and would push the title out of sight.
        let above = above.min(inner.top() + size.height / 2 - self.font.value_size / 2);
        // A box around everything lines up with the margins of the slide.
        let across = if last - first + 1 == blocks.len() {
            self.frame
        } else {
            inner
        };
        Some(Rect {
            x: across.x,
            y: inner.y + (padding - above) / 2,
            width: across.width.max(title.width) + 2 * padding,
            height: inner.height + padding + above,
        })
    }
}
