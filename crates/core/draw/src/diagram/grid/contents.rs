//! Turns the texts of a grid into the room that it needs with a given font.
//!
//! From left to right, a row has a name if it is in a table, a column for each of some registers,
//! and the cells of its list. A pitch is the distance from one cell or row to the next.

use crate::diagram::grid::legend::GridLegend;
use crate::geometry::Size;
use crate::layout::card::FontMetrics;
use crate::layout::needs::DiagramSize;
use crate::layout::state_tag;
use crate::layout::viewport::WIDE;
use crate::number::{Percent, count_to_i32};
use markup::measure;
use scene::diagram::grid::{CELLS_MIN, Grid, LabelledRegister};
use scene::{DisplayRegister, Picture, ValueForm};

/// The units that are added to a length, because centring an area rounds its edges.
pub(crate) const ROUNDING_SLACK: i32 = 2;
/// The most rows, and the most cells in each, that leave room for entries of two lines.
const TWO_LINES_MAX: usize = 4;
/// The most cells that a row has, unless the author asks for more.
const CELLS_MAX: usize = 12;
/// The smallest number of peers that stand in a circle.
const CIRCLE_PEERS_MIN: usize = 4;

// These lengths are in percent of the font size.
/// The gap between two cells.
pub(crate) const GAP: Percent = Percent(20);
/// The smallest gap between two headers.
pub(crate) const HEADER_GAP: Percent = Percent(3 * GAP.0);
/// The distance from the end of the title to the middle of the first index.
pub(crate) const INDEX_ROOM: Percent = Percent(90);
/// The pitch of the rows of a table.
const ROW_PITCH: PitchLimits<Percent> = PitchLimits {
    min: Percent(150),
    max: Percent(310),
};
/// The pitch of cells, if their text is short.
const CELL_PITCH: PitchLimits<Percent> = PitchLimits {
    min: Percent(170),
    max: Percent(600),
};
/// The additional gap below a row for pointers.
const POINTER_GAP: Percent = Percent(25);
/// The padding around the text of a cell, both sides together.
const PADDING: Percent = Percent(50);
const PADDING_MAX: Percent = Percent(4 * PADDING.0);
/// The widest text of a cell. A longer one is compressed.
const TEXT_WIDTH_MAX: Percent = Percent(600);
/// The room for a title above shapes that have no heading.
const FREE_HEADING: Percent = Percent(350);
/// The room for a legend below the shapes.
const FREE_FOOTER: Percent = Percent(200);

/// The measurements of what a grid shows. Fields are in percent of the font size, and methods
/// return units.
pub(super) struct GridContents<'a> {
    pub grid: &'a Grid,
    pub columns: Vec<GridColumnWidths>,
    /// The number of cells beyond which more would stay empty.
    pub n_cells: usize,
    /// Whether it is a table apart from the actors.
    pub is_table: bool,
    /// The legend's words for solid and for provisional entries.
    entry_texts: Vec<String>,
    /// The width of the tags that name the actors' states, in percent of their own font size.
    tag_width: Percent,
    /// The width of the longest name, with its gaps.
    name_width: Percent,
    /// The width of the longest entry that readers may see.
    text_width: Percent,
    /// The width of the second line of an entry, such as "term 1", if cells have one.
    detail_width: Option<Percent>,
    /// Whether no other heading stands before its title, which may then begin above the shapes.
    is_first_heading: bool,
}

/// The widths of the value and of the label of a column, each in percent of its own font size.
pub(super) struct GridColumnWidths {
    pub value: Percent,
    label: Percent,
}

/// The smallest and the largest pitch, in units or in percent.
#[derive(Clone, Copy)]
pub(super) struct PitchLimits<Length = i32> {
    pub min: Length,
    pub max: Length,
}

impl<'a> GridContents<'a> {
    /// Measures a grid for a picture of the size `room`.
    pub fn measure(
        picture: &Picture,
        grid: &'a Grid,
        room: Size,
        is_tall: bool,
    ) -> GridContents<'a> {
        let is_table = is_tall || needs_circle(picture, grid);

        let mut text_width = Percent::ZERO;
        let mut longest_list = 0;
        for list in registers_of_first_actor(picture, grid, &grid.lists) {
            if let ValueForm::Cells {
                len_max, widest, ..
            } = &list.form
            {
                text_width = text_width.max(Percent::bold_width(widest));
                longest_list = longest_list.max(*len_max);
            }
        }
        let n_cells = grid
            .cells
            .unwrap_or(longest_list.clamp(CELLS_MIN, CELLS_MAX));

        let is_small = grid.names.len().max(n_cells) <= TWO_LINES_MAX;
        let has_room_for_details = is_small && !is_table && room.width >= WIDE.width;
        let detail_width = if has_room_for_details {
            widest_detail(grid)
        } else {
            None
        };

        let name_widths = grid.names.iter().map(|name| Percent::bold_width(name));
        let columns = registers_of_first_actor(picture, grid, &grid.columns)
            .map(|register| GridColumnWidths::measure(grid, register))
            .collect();

        GridContents {
            grid,
            columns,
            n_cells,
            is_table,
            entry_texts: list_entry_texts(picture, grid, is_table),
            tag_width: state_tag::reserved_width_percent(picture, grid.role),
            name_width: name_widths.max().unwrap_or_default() + 2 * GAP,
            text_width: text_width.min(TEXT_WIDTH_MAX),
            detail_width,
            is_first_heading: !is_table && is_one_role_without_values(picture),
        }
    }

    /// Returns the sizes at which the grid can be drawn with at least `n_cells_min` cells.
    pub fn sizes(&self, font: FontMetrics, n_cells_min: usize) -> DiagramSize {
        let columns: i32 = self.columns.iter().map(|column| column.total(font)).sum();
        let before_cells = self.name_room(font) + columns + self.title_overhang(font);
        let row_width =
            |n_cells, pitch: i32| before_cells + count_to_i32(n_cells) * pitch + ROUNDING_SLACK;
        let cell_pitch = self.cell_pitch_limits(font);
        let rows_height = count_to_i32(self.grid.names.len()) * self.row_pitch_limits(font).min;
        let footer = self.footer_height(font);

        let for_cells = row_width(n_cells_min, cell_pitch.min);
        let for_legend = self.legend(font).width - self.legend_overhang(font);
        let min = Size {
            width: for_cells.max(for_legend),
            height: font.heading_height() + rows_height + footer,
        };

        // A table's rows may grow by a third. Beside the actors, rows reach as far as these do.
        let for_everything = row_width(self.n_cells, cell_pitch.max);
        let max = Size {
            width: for_everything.max(min.width),
            height: if self.is_table {
                min.height + rows_height / 3
            } else {
                i32::MAX
            },
        };
        DiagramSize { min, max, footer }
    }

    /// Returns whether cells have a second line of text.
    pub fn has_two_lines(&self) -> bool {
        self.detail_width.is_some()
    }

    /// Returns the width of the names, which only a table has.
    pub fn name_room(&self, font: FontMetrics) -> i32 {
        if self.is_table {
            font.percent_of_value_size(self.name_width)
        } else {
            0
        }
    }

    /// Returns how far the title reaches out in front of the cells. It ends at the first index.
    pub fn title_overhang(&self, font: FontMetrics) -> i32 {
        let em = |percent| font.percent_of_value_size(percent);

        // The gap keeps the title from reading as one phrase with the header before it.
        let title_width = measure::regular_text_width(&self.grid.title, font.label_font_size());
        let needed = title_width + em(2 * GAP);

        let room_above_cell = self.cell_pitch_limits(font).min / 2 - em(INDEX_ROOM);
        let room_before_cell = if !self.columns.is_empty() {
            0
        } else if self.is_first_heading {
            em(FREE_HEADING)
        } else {
            self.name_room(font)
        };
        (needed - room_above_cell - room_before_cell).max(0)
    }

    /// Returns the room for the legend below the cells.
    pub fn footer_height(&self, font: FontMetrics) -> i32 {
        let legend = self.legend(font);
        if legend.items.is_empty() {
            0
        } else {
            legend.height
        }
    }

    /// Returns the pitches at which cells hold their texts.
    pub fn cell_pitch_limits(&self, font: FontMetrics) -> PitchLimits {
        let em = |percent| font.percent_of_value_size(percent);
        let min = em(CELL_PITCH.min.max(self.text_width + PADDING + GAP));
        let max = em(CELL_PITCH.max.max(self.text_width + PADDING_MAX + GAP));

        let detail_width = self
            .detail_width
            .unwrap_or_default()
            .of(font.tag_font_size());
        let for_detail = detail_width + em(PADDING + 2 * GAP);
        PitchLimits {
            min: min.max(for_detail),
            max: max.max(for_detail),
        }
    }

    /// Returns the pitches that the rows of a table may have.
    pub fn row_pitch_limits(&self, font: FontMetrics) -> PitchLimits {
        PitchLimits {
            min: font.percent_of_value_size(ROW_PITCH.min - GAP) + self.row_gap(font),
            max: font.percent_of_value_size(ROW_PITCH.max - GAP) + self.row_gap(font),
        }
    }

    /// Returns the gap between two rows, which includes the room for pointers.
    pub fn row_gap(&self, font: FontMetrics) -> i32 {
        if self.grid.pointers.is_empty() {
            font.percent_of_value_size(GAP)
        } else {
            font.percent_of_value_size(GAP + POINTER_GAP)
        }
    }

    /// Returns the legend, which may be empty.
    pub fn legend(&self, font: FontMetrics) -> GridLegend<'_> {
        GridLegend::new(self.grid, &self.entry_texts, self.is_table, font)
    }

    /// Returns how far the legend may reach out in front of the grid, below the shapes and tags.
    fn legend_overhang(&self, font: FontMetrics) -> i32 {
        if self.is_table {
            return 0;
        }
        font.percent_of_value_size(FREE_FOOTER) + state_tag::tag_size(self.tag_width, font).width
    }
}

impl GridColumnWidths {
    /// Returns the width of the column with its gap, in units.
    pub fn total(&self, font: FontMetrics) -> i32 {
        let label = self.label.of(font.label_font_size());
        let value = font.percent_of_value_size(self.value);
        label.max(value) + font.percent_of_value_size(HEADER_GAP)
    }

    fn measure(grid: &Grid, register: &DisplayRegister) -> GridColumnWidths {
        let text_width = match &register.form {
            ValueForm::Text(longest) => Percent::bold_width(&grid.shorten(longest)),
            _ => TEXT_WIDTH_MAX,
        };
        GridColumnWidths {
            value: (text_width.min(TEXT_WIDTH_MAX) + PADDING).max(CELL_PITCH.min),
            label: Percent::regular_width(&register.name),
        }
    }
}

/// Returns whether peers need a circle for their messages. Their lists are then a table beside it.
pub(crate) fn needs_circle(picture: &Picture, grid: &Grid) -> bool {
    let has_many_peers = picture.cast().n_roles() == 1 && grid.names.len() >= CIRCLE_PEERS_MIN;
    has_many_peers && picture.traffic().is_endless && !picture.is_exercise()
}

/// Looks up registers in the first actor of a grid, for their names and forms.
pub(crate) fn registers_of_first_actor<'a>(
    picture: &'a Picture,
    grid: &Grid,
    wanted: &[LabelledRegister],
) -> impl Iterator<Item = &'a DisplayRegister> {
    let first = picture.cast().actors_of_role(grid.role).next();
    let registers = first.map(|actor| picture.registers(actor));
    wanted
        .iter()
        .filter_map(move |register| registers?.get(register.displayed))
}

/// Lists the legend's words for entries. If the author has only one, such as "committed", and the
/// line has room, provisional entries are "not committed".
fn list_entry_texts(picture: &Picture, grid: &Grid, is_table: bool) -> Vec<String> {
    let mut texts = grid.legend.clone();
    let has_room = !is_table && grid.pointers.is_empty();
    if has_room && let [solid] = &grid.legend[..] {
        texts.push(picture.words().format_text("not_yet", &[("state", solid)]));
    }
    texts
}

/// Returns the width of the longest second line of an entry, in percent of its font size.
fn widest_detail(grid: &Grid) -> Option<Percent> {
    grid.entries_in_story()
        .filter_map(|entry| entry.lines.as_ref())
        .map(|[_, detail]| Percent::regular_width(detail))
        .max()
}

fn is_one_role_without_values(picture: &Picture) -> bool {
    let shows_values = |actor| picture.visible_registers(actor).next().is_some();
    picture.cast().n_roles() == 1 && !picture.cast().actors().any(shows_values)
}
