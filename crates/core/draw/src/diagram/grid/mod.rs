//! Turns a grid of lists into a layout, and into SVG.
//!
//! Each list continues the row of its actor. If a phone is too narrow for that, or the actors stand
//! in a circle, the grid is a table, whose rows begin with their names.

mod contents;
mod head;
mod legend;
mod painter;
mod positions;
mod row;

use crate::diagram::canvas::Canvas;
use crate::diagram::elements::{invisible_obstacle, rectangle};
use crate::diagram::grid::contents::{GridContents, needs_circle};
use crate::diagram::grid::painter::GridPainter;
use crate::diagram::grid::positions::GridPositions;
use crate::geometry::Rect;
use crate::layout::card::FontMetrics;
use crate::layout::needs::{DiagramRequest, DiagramSize};
use crate::layout::viewport::{Viewport, WIDE};
use crate::layout::{Layout, lanes};
use scene::Picture;
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use scene::diagram::grid::{CELLS_MIN, Grid, Row};
use svg::node::element::Group;

/// The most cells for which a row demands room. On a full slide, the author may ask for more.
const REQUIRED_CELLS_MAX: usize = 6;

/// Places the actors, and leaves the area that the grid fills.
pub(super) fn arrange(
    picture: &Picture,
    neighbours: &[Picture],
    grid: &Grid,
    viewport: Viewport,
) -> Layout {
    // Even a phone may have room for rows, and then no actor is drawn twice.
    if viewport.is_tall && picture.cast().n_roles() == 1 && !needs_circle(picture, grid) {
        let as_wide = Viewport {
            is_tall: false,
            ..viewport
        };
        let in_rows = arrange_within(picture, neighbours, grid, as_wide);
        if in_rows.size() == viewport.size() {
            return in_rows;
        }
    }
    arrange_within(picture, neighbours, grid, viewport)
}

/// Draws the grid at one time of its story.
pub(super) fn draw(grid: &Grid, canvas: Canvas<'_>) -> Group {
    let Canvas {
        picture, layout, ..
    } = canvas;
    let contents = GridContents::measure(picture, grid, layout.size(), layout.is_tall());
    let Some(positions) = GridPositions::new(picture, &contents, layout) else {
        return Group::new();
    };

    let rows = grid.rows_at(canvas.now_ms);
    let painter = GridPainter {
        grid,
        canvas,
        first_index: first_index(rows, positions.n_cells),
        contents,
        positions,
    };

    // The enclosing group has the colours of lines, which must not be inherited.
    let mut group = Group::new()
        .set("stroke", "none")
        .set("fill", painter.theme_colour("ink"))
        .add(invisible_obstacle(rectangle(painter.positions.bounds)))
        .add(painter.draw_head());
    let actors = picture.cast().actors_of_role(grid.role);
    for (index, (actor, row)) in actors.zip(rows).enumerate() {
        group = group.add(painter.draw_row(index, actor, row));
    }
    group
}

/// Returns the area of the column that shows the register with this index, or else that of an entry
/// of the list. Entries are counted from 1, and `None` is the last one.
pub(super) fn find(
    picture: &Picture,
    grid: &Grid,
    layout: &Layout,
    actor: Actor,
    register: usize,
    entry: Option<usize>,
) -> Option<Rect> {
    let contents = GridContents::measure(picture, grid, layout.size(), layout.is_tall());
    let positions = GridPositions::new(picture, &contents, layout)?;
    let row = usize::from(actor.number) - 1;
    let y = *positions.row_ys.get(row)?;

    let column = grid
        .columns
        .iter()
        .position(|column| column.displayed == register);
    if let Some(column) = column {
        let chip = *positions.chips.get(column)?;
        return Some(Rect { y, ..chip });
    }

    // An entry that is not visible gets the nearest cell.
    let rows = grid.rows_at(picture.diagram()?.now_ms);
    let entry = entry.unwrap_or(rows.get(row)?.entries.len());
    let position = entry.saturating_sub(first_index(rows, positions.n_cells));
    let cell = positions.cell(position.min(positions.n_cells - 1));
    Some(Rect { y, ..cell })
}

fn arrange_within(
    picture: &Picture,
    neighbours: &[Picture],
    grid: &Grid,
    viewport: Viewport,
) -> Layout {
    let continues_rows = !needs_circle(picture, grid);
    let request = DiagramRequest {
        measure: &|picture, font| measure_grid(picture, font, viewport),
        role: continues_rows.then_some(grid.role),
    };
    let mut layout = lanes::arrange(picture, neighbours, viewport, Some(request));

    let contents = GridContents::measure(picture, grid, viewport.size(), viewport.is_tall);
    let positions = GridPositions::new(picture, &contents, &layout);
    layout.fit_diagram_area(positions.map(|positions| positions.bounds));
    layout
}

/// Returns the sizes at which the grid of a picture can be drawn, if it has one.
fn measure_grid(picture: &Picture, font: FontMetrics, viewport: Viewport) -> Option<DiagramSize> {
    let DiagramKind::Grid(grid) = &*picture.diagram()?.kind else {
        return None;
    };

    let n_cells_min = match grid.cells {
        Some(n_cells) if viewport.width == WIDE.width => n_cells,
        Some(n_cells) => n_cells.min(REQUIRED_CELLS_MAX),
        None => grid.longest_in_story().clamp(CELLS_MIN, REQUIRED_CELLS_MAX),
    };
    let contents = GridContents::measure(picture, grid, viewport.size(), viewport.is_tall);
    Some(contents.sizes(font, n_cells_min))
}

/// Returns the index of the first cell, counted from 1. If it is higher, that cell says how many
/// entries are hidden, and the others show the newest.
fn first_index(rows: &[Row], n_cells: usize) -> usize {
    let longest = rows.iter().map(|row| row.entries.len()).max().unwrap_or(0);

    // A pointer may be just behind the last entry, unless that would leave no cell for entries.
    let mut pointed_at = rows.iter().flat_map(|row| row.pointed_at.iter().flatten());
    let needs_extra_cell = n_cells > CELLS_MIN && pointed_at.any(|&index| index > longest);

    let last_index = longest + usize::from(needs_extra_cell);
    1 + last_index.saturating_sub(n_cells)
}
