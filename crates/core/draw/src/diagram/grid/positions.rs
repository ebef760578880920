//! Turns the contents of a grid and its area into the positions of rows, columns and cells.

use crate::diagram::grid::contents::{GAP, GridContents, ROUNDING_SLACK};
use crate::geometry::{Rect, Size, point};
use crate::layout::Layout;
use crate::layout::card::FontMetrics;
use crate::number::{Percent, count_to_i32};
use scene::Picture;
use scene::diagram::grid::CELLS_MIN;

/// The height of a cell beside a shape, in percent of the shape's radius.
const CELL_HEIGHT: Percent = Percent(170);

// These lengths are in percent of the font size.
/// The height that a cell asks for even beside a small shape.
const CELL_HEIGHT_MIN: Percent = Percent(180);
/// The height that a cell with two lines needs in addition to its second line.
const FIRST_LINE_HEIGHT: Percent = Percent(170);
/// The least distance from a cell to the border of its row.
const ROW_PADDING_MIN: Percent = Percent(16);
/// The height of the chip that shows a value in a column.
const COLUMN_CHIP_HEIGHT: Percent = Percent(130);

/// The positions of the parts of a grid, in units.
pub(super) struct GridPositions {
    pub bounds: Rect,
    /// The middle of the line with the title and the indices.
    pub heading_y: i32,
    /// The middle of the names, unless the rows continue the lines of their actors.
    pub name_x: Option<i32>,
    /// The area of the value in each column, for a row at y = 0.
    pub chips: Vec<Rect>,
    /// The middle of each row.
    pub row_ys: Vec<i32>,
    /// The left edge of the first cell.
    pub cells_left: i32,
    pub cell_pitch: i32,
    pub n_cells: usize,
    cell_size: Size,
}

/// The vertical positions in a grid, in units.
struct GridRows {
    heading_y: i32,
    ys: Vec<i32>,
    /// The height of a row with its gap.
    height: i32,
    bottom: i32,
}

impl GridPositions {
    /// Fits a grid into the area of a layout. The result is the same if that area is its `bounds`.
    pub fn new(
        picture: &Picture,
        contents: &GridContents<'_>,
        layout: &Layout,
    ) -> Option<GridPositions> {
        let area = layout.diagram_area()?;
        let font = layout.font();
        let em = |percent| font.percent_of_value_size(percent);

        let rows = if contents.is_table {
            GridRows::in_table(contents, font, area)
        } else {
            GridRows::beside_actors(picture, contents, layout)
        };
        let top = rows.heading_y - font.heading_height() / 2;
        let bottom = rows.bottom + contents.footer_height(font) + ROUNDING_SLACK;

        // The names and columns take the width that they need.
        let name_room = contents.name_room(font);
        let name_x = area.left() + name_room / 2 - em(GAP) / 2;
        let mut left = area.left() + name_room;
        let mut chips = Vec::new();
        for column in &contents.columns {
            let width = column.total(font);
            chips.push(Rect {
                x: left + width / 2 - em(GAP),
                y: 0,
                width: em(column.value),
                height: em(COLUMN_CHIP_HEIGHT),
            });
            left += width;
        }

        // The cells share the rest.
        let cells_left = left + contents.title_overhang(font);
        let room = area.right() - cells_left;
        let limits = contents.cell_pitch_limits(font);
        let n_fitting = usize::try_from(room / limits.min.max(1)).unwrap_or(0);
        let n_cells = n_fitting.min(contents.n_cells).max(CELLS_MIN);
        let cell_pitch = (room / count_to_i32(n_cells)).min(limits.max);

        // A cell is at most an eighth higher than its pitch.
        let cell_size = Size {
            width: cell_pitch - em(GAP),
            height: (rows.height - contents.row_gap(font)).min(cell_pitch * 9 / 8),
        };

        Some(GridPositions {
            bounds: Rect {
                y: (top + bottom) / 2,
                height: bottom - top,
                ..area
            },
            heading_y: rows.heading_y,
            name_x: contents.is_table.then_some(name_x),
            chips,
            row_ys: rows.ys,
            cells_left,
            cell_pitch,
            n_cells,
            cell_size,
        })
    }

    /// Returns the area of the cell at a position, counted from 0, for a row at y = 0.
    pub fn cell(&self, position: usize) -> Rect {
        let left = self.cells_left + count_to_i32(position) * self.cell_pitch;
        Rect::from_centre(point(left + self.cell_size.width / 2, 0), self.cell_size)
    }
}

impl GridRows {
    /// Spaces the rows evenly, and centres them between the heading and the footer.
    fn in_table(contents: &GridContents<'_>, font: FontMetrics, area: Rect) -> GridRows {
        let heading = font.heading_height();
        let footer = contents.footer_height(font);
        let n_rows = count_to_i32(contents.grid.names.len()).max(1);
        let limits = contents.row_pitch_limits(font);
        let pitch = ((area.height - heading - footer) / n_rows).clamp(limits.min, limits.max);

        let first_to_last = (n_rows - 1) * pitch;
        let first_y = area.y + (heading - footer - first_to_last) / 2;
        GridRows {
            heading_y: first_y - (pitch + heading) / 2,
            ys: (0..n_rows).map(|row| first_y + row * pitch).collect(),
            height: pitch,
            bottom: first_y + first_to_last + pitch / 2,
        }
    }

    /// Aligns each row with the shape of its actor, and the heading with the name of their role.
    fn beside_actors(picture: &Picture, contents: &GridContents<'_>, layout: &Layout) -> GridRows {
        let role = contents.grid.role;
        let actors = picture.cast().actors_of_role(role);
        let ys: Vec<i32> = actors.map(|actor| layout.shape_centre(actor).y).collect();

        let pitch = match ys[..] {
            [first, second, ..] => second - first,
            _ => contents.row_pitch_limits(layout.font()).max,
        };
        let preferred = preferred_cell_height(contents, layout) + contents.row_gap(layout.font());
        let mut height = preferred.min(pitch);

        let mut bottom = ys[ys.len() - 1];
        if let Some(last) = picture.cast().actors_of_role(role).last() {
            let panel = layout.whole_rect(last);
            let padding = layout.font().percent_of_value_size(ROW_PADDING_MIN);
            height = height.min(panel.height - 2 * padding + contents.row_gap(layout.font()));
            bottom = panel.bottom().max(bottom + height / 2);
        }

        GridRows {
            heading_y: layout.name_positions()[role].y,
            ys,
            height,
            bottom,
        }
    }
}

/// Returns the height at which a cell matches the shape beside it, and holds its text.
fn preferred_cell_height(contents: &GridContents<'_>, layout: &Layout) -> i32 {
    let font = layout.font();
    let for_shape = CELL_HEIGHT.of(layout.cards()[contents.grid.role].radius);

    let mut height = for_shape.max(font.percent_of_value_size(CELL_HEIGHT_MIN));
    if contents.has_two_lines() {
        height = height.max(font.percent_of_value_size(FIRST_LINE_HEIGHT) + font.tag_font_size());
    }
    height
}
