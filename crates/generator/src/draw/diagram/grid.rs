//! Turns a grid of lists into a layout, and into SVG.
//!
//! Each list continues the row of its actor. If a phone is too narrow for that, or the actors stand
//! in a circle, the grid is a table, whose rows begin with their names.

use crate::draw::diagram::Canvas;
use crate::draw::diagram::obstacle::Obstacle;
use crate::draw::geometry::{Point, Rect, Side, Size, point};
use crate::draw::layout::card::FontMetrics;
use crate::draw::layout::needs::{DiagramRequest, DiagramSize};
use crate::draw::layout::viewport::{Viewport, WIDE};
use crate::draw::layout::{Layout, lanes};
use crate::draw::parts::shape_parts::with_fill;
use crate::draw::parts::state_tag;
use crate::measure;
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::diagram::grid::{CELLS_MIN, Entry, EntryColour, Grid, Row, fill_of_number};
use crate::scene::picture::palette::Fill;
use crate::scene::{DisplayRegister, Picture, ValueForm};
use svg::node::element::{Group, Path, Rectangle, Text};

// Lengths are in percent of the font size.
/// The smallest and the largest distance from one row of a table to the next.
const ROW_PITCH: [i32; 2] = [150, 310];
/// The smallest and the largest distance from one cell to the next, if its text is short.
const CELL_PITCH: [i32; 2] = [170, 600];
/// The gap between two cells.
const GAP: i32 = 20;
/// The additional gap below a row for pointers.
const POINTER_GAP: i32 = 25;
/// The padding around the text of a cell, both sides together.
const PADDING: i32 = 50;
/// The widest text of a cell. A longer one is compressed.
const TEXT_WIDTH_MAX: i32 = 600;
/// The height of the line with the legend.
const LINE_HEIGHT: i32 = 120;
/// The distance from the end of the title to the middle of the first index.
const INDEX_ROOM: i32 = 90;
/// The room for a title above shapes that have no heading.
const FREE_HEADING: i32 = 350;
/// The width of a sign in the legend with its gap, and the gap between two items.
const LEGEND_SPACING: [i32; 2] = [100, 70];
/// The gap between a cell and the note beside it, in units.
const NOTE_GAP: i32 = 12;
/// The most rows, and the most cells in each, that leave room for entries of two lines.
const TWO_LINES_MAX: usize = 4;
/// The most cells that a row insists on, and that it has unless the author asks for more.
const CELLS_MAX: [usize; 2] = [6, 12];

/// Places the actors, and leaves the area that the grid fills.
pub fn arrange(picture: &Picture, grid: &Grid, viewport: Viewport) -> Layout {
    // Even a phone may have room for rows, and then no actor is drawn twice.
    let in_rows = (viewport.is_tall
        && picture.cast.roles.len() == 1
        && !needs_circle(picture, grid))
    .then(|| {
        let is_tall = false;
        arrange_as(
            picture,
            grid,
            Viewport {
                is_tall,
                ..viewport
            },
        )
    });
    let in_rows = in_rows.filter(|it| it.size == viewport.size());
    in_rows.unwrap_or_else(|| arrange_as(picture, grid, viewport))
}

fn arrange_as(picture: &Picture, grid: &Grid, viewport: Viewport) -> Layout {
    let contents = GridContents::measure(picture, grid, viewport.size(), viewport.is_tall);
    let measure = |picture: &Picture, font| {
        let DiagramKind::Grid(grid) = &*picture.diagram.as_ref()?.kind else {
            return None;
        };
        let n_cells_min = match grid.cells {
            Some(cells) if viewport.width == WIDE.width => cells,
            Some(cells) => cells.min(CELLS_MAX[0]),
            None => grid.longest_in_story().clamp(CELLS_MIN, CELLS_MAX[0]),
        };
        Some(
            GridContents::measure(picture, grid, viewport.size(), viewport.is_tall)
                .sizes(font, n_cells_min),
        )
    };
    let request = DiagramRequest {
        measure: &measure,
        role: Some(grid.role).filter(|_| !needs_circle(picture, grid)),
    };
    let mut layout = lanes::arrange(picture, viewport, Some(request));
    layout.diagram_area = GridLayout::new(picture, &contents, &layout).map(|it| it.bounds);
    layout
}

/// Draws the grid at one time of its story.
pub fn draw(grid: &Grid, canvas: Canvas<'_>) -> Group {
    let Layout { size, is_tall, .. } = *canvas.layout;
    let contents = GridContents::measure(canvas.picture, grid, size, is_tall);
    let Some(layout) = GridLayout::new(canvas.picture, &contents, canvas.layout) else {
        return Group::new();
    };
    let rows = grid.rows_at(canvas.now_ms);
    let painter = GridPainter {
        grid,
        canvas,
        first_index: first_index(rows, layout.n_cells),
        contents,
        layout,
    };

    let area = painter.layout.bounds;
    let obstacle = rectangle(area.centre(), area.size())
        .set("fill", "none")
        .set("data-obstacle", "");
    // The group of a layout has the colours of lines, which must not be inherited.
    let mut group = Group::new()
        .set("stroke", "none")
        .set("fill", painter.theme_colour("ink"))
        .add(obstacle)
        .add(painter.draw_head());
    for (index, (actor, row)) in
        (canvas.picture.cast.actors_of_role(grid.role).zip(rows)).enumerate()
    {
        group = group.add(painter.draw_row(index, actor, row));
    }
    group
}

/// Returns the area of the column with the register at `index`, or else of an entry of the list.
pub fn find(
    picture: &Picture,
    grid: &Grid,
    layout: &Layout,
    actor: Actor,
    (index, entry): (usize, Option<usize>),
) -> Option<Rect> {
    let contents = GridContents::measure(picture, grid, layout.size, layout.is_tall);
    let positions = GridLayout::new(picture, &contents, layout)?;
    let row = usize::from(actor.number) - 1;
    let y = *positions.row_ys.get(row)?;
    if let Some(column) = grid.columns.iter().position(|it| it.displayed == index) {
        let (x, width) = *positions.columns.get(column)?;
        let height = layout.font.percent_of_value_size(130);
        return Some(Rect {
            x,
            y,
            width,
            height,
        });
    }
    let rows = grid.rows_at(picture.diagram.as_ref()?.now_ms);
    let entry = entry.unwrap_or(rows.get(row)?.entries.len());
    let position = entry.saturating_sub(first_index(rows, positions.n_cells));
    let x = positions.cell_x(position.min(positions.n_cells - 1));
    Some(Rect::from_centre(point(x, y), positions.cell))
}

/// Returns whether peers need a circle for their messages. Their lists are then a table beside it.
fn needs_circle(picture: &Picture, grid: &Grid) -> bool {
    let is_alone = picture.cast.roles.len() == 1 && grid.names.len() >= 4;
    is_alone && picture.traffic.is_endless && !picture.options.is_exercise
}

/// Returns the index of the first cell, counted from 1. If it is higher, that cell says how many
/// entries are hidden, and the others show the newest.
fn first_index(rows: &[Row], n_cells: usize) -> usize {
    let lengths = rows.iter().map(|row| row.entries.len());
    let pointed_at = rows.iter().flat_map(|row| row.pointed_at.iter().flatten());
    let longest = lengths.max().unwrap_or(0);
    // A pointer may be just behind the last entry, unless that would leave no cell for entries.
    let is_behind = n_cells > CELLS_MIN && pointed_at.into_iter().any(|it| *it > longest);
    1 + (longest + usize::from(is_behind)).saturating_sub(n_cells)
}

fn to_i32(count: usize) -> i32 {
    i32::try_from(count).expect("a grid has few rows and cells")
}

/// The measurements of what a grid shows, in percent of the font size.
struct GridContents<'a> {
    grid: &'a Grid,
    name_width: i32,
    /// The widths of the value and of the label of each column.
    columns: Vec<(i32, i32)>,
    /// The width of the longest entry that readers may see.
    text_width: i32,
    /// The number of cells beyond which more would stay empty.
    n_cells: usize,
    /// Whether it is a table apart from the actors.
    is_table: bool,
    /// Whether no other heading stands before its title, which may then begin above the shapes.
    is_first_heading: bool,
    /// The width of the second line of an entry, such as "term 1", if cells have one.
    detail_width: Option<i32>,
    /// The text after a list that has provisional entries, unless the legend explains these.
    note: Option<String>,
}

impl<'a> GridContents<'a> {
    fn measure(picture: &Picture, grid: &'a Grid, room: Size, is_tall: bool) -> GridContents<'a> {
        let is_table = is_tall || needs_circle(picture, grid);
        let register = |index: usize| {
            let first = picture.cast.actors_of_role(grid.role).next()?;
            picture.registers.get(&first)?.get(index)
        };
        let (mut text_width, mut longest) = (0, 0);
        for list in grid.lists.iter().filter_map(|it| register(it.displayed)) {
            if let ValueForm::Cells {
                len_max, widest, ..
            } = &list.form
            {
                text_width = text_width.max(measure::bold_text_width(widest, 100));
                longest = longest.max(*len_max);
            }
        }
        let columns = grid.columns.iter().filter_map(|it| register(it.displayed));
        let column_widths = |it: &DisplayRegister| {
            let value = match &it.form {
                ValueForm::Text(longest) => measure::bold_text_width(&grid.shorten(longest), 100),
                _ => TEXT_WIDTH_MAX,
            };
            let value = value.min(TEXT_WIDTH_MAX) + PADDING;
            let label = measure::regular_text_width(&it.name, 100);
            (value.max(CELL_PITCH[0]), label)
        };
        let names = grid.names.iter();
        let names = names.map(|it| measure::bold_text_width(it, 100));
        let note = match &grid.legend[..] {
            _ if is_table || !grid.pointers.is_empty() => None,
            // It stands in the line of the tags.
            _ if state_tag::reserved_width_percent(picture, grid.role) == 0 => None,
            [solid] => Some(picture.words.format_text("not_yet", &[("state", solid)])),
            texts => texts.get(1).cloned(),
        };
        let n_cells = grid.cells.unwrap_or(longest.clamp(CELLS_MIN, CELLS_MAX[1]));
        let has_room =
            room.width >= WIDE.width && !is_table && grid.names.len().max(n_cells) <= TWO_LINES_MAX;
        let details = grid.entries_in_story().filter_map(|it| it.lines.as_ref());
        let details = details.map(|[_, detail]| measure::regular_text_width(detail, 100));
        GridContents {
            grid,
            is_table,
            is_first_heading: !is_table
                && picture.cast.roles.len() == 1
                && picture
                    .cast
                    .actors()
                    .all(|it| picture.visible_registers(it).next().is_none()),
            detail_width: details.max().filter(|_| has_room),
            note,
            name_width: names.max().unwrap_or(0) + 2 * GAP,
            columns: columns.map(column_widths).collect(),
            text_width: text_width.min(TEXT_WIDTH_MAX),
            n_cells,
        }
    }

    /// Returns the widths of the names and of each column, with their gaps, in units.
    fn leading_widths(&self, font: FontMetrics) -> Vec<i32> {
        let columns = self.columns.iter().map(|(value, label)| {
            let label = font.label_font_size() * label / 100;
            label.max(font.percent_of_value_size(*value)) + font.percent_of_value_size(3 * GAP)
        });
        let name = i32::from(self.is_table) * font.percent_of_value_size(self.name_width);
        std::iter::once(name).chain(columns).collect()
    }

    /// Returns how far the title reaches out in front of the cells. It ends at the first index.
    fn title_overhang(&self, font: FontMetrics) -> i32 {
        let title = measure::regular_text_width(&self.grid.title, font.label_font_size());
        let before_index = self.cell_pitches(font)[0] / 2 - font.percent_of_value_size(INDEX_ROOM);
        let free = match self.columns.is_empty() {
            true if self.is_first_heading => font.percent_of_value_size(FREE_HEADING),
            true => self.leading_widths(font)[0],
            false => 0,
        };
        // The title must not read as one phrase with the header before it.
        (title + font.percent_of_value_size(2 * GAP) - before_index - free).max(0)
    }

    /// Returns the width of the note with the gap before it, in units.
    fn note_width(&self, font: FontMetrics) -> i32 {
        let width = |it: &String| measure::regular_text_width(it, font.tag_font_size());
        self.note.as_ref().map_or(0, |it| width(it) + 2 * NOTE_GAP)
    }

    /// Returns the room for the legend or a note below the cells.
    fn legend_height(&self, font: FontMetrics) -> i32 {
        // Below high cells, a note would stick out of its lane.
        let has_low_note = self.note.is_some() && self.detail_width.is_some();
        match self.legend(font).1 {
            0 => i32::from(has_low_note) * font.tag_font_size() / 2,
            _ => font.percent_of_value_size(LINE_HEIGHT) * self.count_legend_rows(),
        }
    }

    /// Returns the smallest and the largest distance from one cell to the next, in units.
    fn cell_pitches(&self, font: FontMetrics) -> [i32; 2] {
        let for_text = [1, 4].map(|it| self.text_width + it * PADDING + GAP);
        let detail = self.detail_width.unwrap_or(0) * font.tag_font_size() / 100;
        let least = detail + font.percent_of_value_size(PADDING + 2 * GAP);
        [0, 1].map(|it| (font.percent_of_value_size(CELL_PITCH[it].max(for_text[it]))).max(least))
    }

    /// Returns the smallest and the largest distance from one row of a table to the next, in units.
    fn row_pitches(&self, font: FontMetrics) -> [i32; 2] {
        ROW_PITCH.map(|it| font.percent_of_value_size(it - GAP) + self.row_gap(font))
    }

    fn row_gap(&self, font: FontMetrics) -> i32 {
        font.percent_of_value_size(GAP + POINTER_GAP * i32::from(!self.grid.pointers.is_empty()))
    }

    /// A table is narrow, so the pointers have their own row in its legend.
    fn count_legend_rows(&self) -> i32 {
        let has_both = !self.grid.legend.is_empty() && !self.grid.pointers.is_empty();
        1 + i32::from(self.is_table && has_both)
    }

    /// Returns the items of the legend, each with its offset from the start of the last row, and
    /// the width of all.
    fn legend(&self, font: FontMetrics) -> (Vec<(Sign, &'a str, Point)>, i32) {
        let grid = self.grid;
        let entries = [Sign::Solid, Sign::Provisional]
            .into_iter()
            .zip(grid.legend.iter().filter(|_| self.note.is_none()));
        let pointers = grid.pointers.iter().enumerate();
        let pointers = pointers.map(|(index, (_, name))| (Sign::Pointer(index), name));
        let [sign_width, gap] = LEGEND_SPACING.map(|it| font.percent_of_value_size(it));

        let (mut end, mut width) = (-gap, 0);
        let mut y = (1 - self.count_legend_rows()) * font.percent_of_value_size(LINE_HEIGHT);
        let mut items = Vec::new();
        for (sign, text) in entries.chain(pointers) {
            if y < 0 && matches!(sign, Sign::Pointer(_)) {
                (end, y) = (-gap, 0);
            }
            items.push((sign, text.as_str(), point(end + gap, y)));
            end += gap + sign_width + measure::regular_text_width(text, font.label_font_size());
            width = end.max(width);
        }
        (items, width)
    }

    fn sizes(&self, font: FontMetrics, n_cells_min: usize) -> DiagramSize {
        let footer = self.legend_height(font);
        let leading = self.leading_widths(font).iter().sum::<i32>() + self.title_overhang(font);
        let [narrow, wide] = self.cell_pitches(font);
        let rows = to_i32(self.grid.names.len()) * self.row_pitches(font)[0];
        // Centring the area may cost it a unit.
        let width = |n_cells: usize, pitch: i32| leading + to_i32(n_cells) * pitch + 2;
        let min = Size {
            // A note has room beside a single entry.
            width: (width(n_cells_min, narrow).max(self.legend(font).1))
                .max(width(1, narrow) + self.note_width(font)),
            height: font.heading_height() + rows + footer,
        };
        let max = Size {
            width: (width(self.n_cells, wide) + self.note_width(font)).max(min.width),
            // Beside the actors, the rows have to reach as far as these do.
            height: if self.is_table {
                min.height + rows / 3
            } else {
                i32::MAX
            },
        };
        DiagramSize { min, max, footer }
    }
}

/// What an item of the legend explains.
#[derive(Clone, Copy)]
enum Sign {
    Solid,
    Provisional,
    Pointer(usize),
}

/// The positions of the parts of a grid, in units.
struct GridLayout {
    bounds: Rect,
    /// The middle of the line with the title and the indices.
    heading_y: i32,
    /// The middle of the names, unless the rows continue the lines of their actors.
    name_x: Option<i32>,
    /// The middle and the width of each column.
    columns: Vec<(i32, i32)>,
    /// The middle of each row.
    row_ys: Vec<i32>,
    /// The left edge of the first cell.
    cells_left: i32,
    cell_pitch: i32,
    cell: Size,
    n_cells: usize,
}

impl GridLayout {
    /// Fits a grid into the area of a layout. It is the same if that area is its `bounds`.
    fn new(picture: &Picture, contents: &GridContents<'_>, layout: &Layout) -> Option<GridLayout> {
        let (area, font) = (layout.diagram_area?, layout.font);
        let em = |percent| font.percent_of_value_size(percent);
        let (head, footer) = (font.heading_height(), contents.legend_height(font));
        let n_rows = to_i32(contents.grid.names.len()).max(1);
        let [lowest, highest] = contents.row_pitches(font);

        let (row_ys, pitch, heading_y): (Vec<i32>, i32, i32) = if contents.is_table {
            let pitch = ((area.height - head - footer) / n_rows).clamp(lowest, highest);
            let first = area.y + (head - footer - (n_rows - 1) * pitch) / 2;
            let ys = (0..n_rows).map(|row| first + row * pitch);
            (ys.collect(), pitch, first - (pitch + head) / 2)
        } else {
            let actors = picture.cast.actors_of_role(contents.grid.role);
            let ys: Vec<i32> = actors.map(|it| layout.shape_centre(it).y).collect();
            // A note needs room below the cells.
            let tenths = if contents.note.is_some() { 14 } else { 17 };
            let height = (layout.cards[contents.grid.role].radius * tenths / 10).max(em(180));
            let for_two_lines = contents
                .detail_width
                .map_or(0, |_| em(170) + font.tag_font_size());
            let shape = height.max(for_two_lines) + contents.row_gap(font);
            let pitch = ys.get(1).map_or(highest, |second| second - ys[0]);
            let heading_y = layout.name_positions[contents.grid.role].y;
            (ys, pitch.min(shape), heading_y)
        };

        let leading = contents.leading_widths(font);
        let mut cells_left = area.left() + leading[0];
        let mut columns = Vec::new();
        for (width, (value, _)) in leading[1..].iter().zip(&contents.columns) {
            columns.push((cells_left + width / 2 - em(GAP), em(*value)));
            cells_left += width;
        }
        cells_left += contents.title_overhang(font);
        let room = area.right() - cells_left;
        let [narrow, wide] = contents.cell_pitches(font);
        let fitting = usize::try_from(room / narrow.max(1)).unwrap_or(0);
        let n_cells = fitting.min(contents.n_cells).max(CELLS_MIN);
        // If there is room, a note fits after the last cell, or else in its place.
        let pitches =
            [n_cells, n_cells - 1].map(|it| (room - contents.note_width(font)) / to_i32(it));
        let find = |least: i32| pitches.into_iter().find(|it| *it >= least);
        let with_note = find(narrow * 7 / 4)
            .or(find(narrow * 4 / 3))
            .or(find(narrow));
        let cell_pitch = (room / to_i32(n_cells)).min(with_note.unwrap_or(wide).min(wide));

        // Rounding must not make the bounds smaller than what they contain.
        let top = heading_y - head / 2;
        let mut rows_bottom = row_ys[row_ys.len() - 1] + pitch / 2;
        if let Some(last) = picture
            .cast
            .actors_of_role(contents.grid.role)
            .last()
            .filter(|_| !contents.is_table)
        {
            rows_bottom = rows_bottom.max(layout.whole_rect(last).bottom());
        }
        let bottom = rows_bottom + footer + 2;
        Some(GridLayout {
            bounds: Rect {
                y: (top + bottom) / 2,
                height: bottom - top,
                ..area
            },
            heading_y,
            name_x: contents
                .is_table
                .then_some(area.left() + leading[0] / 2 - em(GAP) / 2),
            columns,
            row_ys,
            cells_left,
            cell_pitch,
            cell: Size {
                width: cell_pitch - em(GAP),
                height: (pitch - contents.row_gap(font)).min(cell_pitch * 9 / 8),
            },
            n_cells,
        })
    }

    fn cell_x(&self, position: usize) -> i32 {
        self.cells_left + to_i32(position) * self.cell_pitch + self.cell.width / 2
    }
}

fn rectangle(centre: Point, size: Size) -> Rectangle {
    Rectangle::new()
        .set("x", centre.x - size.width / 2)
        .set("y", centre.y - size.height / 2)
        .set("width", size.width)
        .set("height", size.height)
}

fn text_at(text: &str, at: Point) -> Text {
    let text = Text::new(text).set("dy", ".35em");
    text.set("x", at.x).set("y", at.y)
}

/// Draws the parts of a grid. Their colours are attributes, too, for where the CSS is blocked.
struct GridPainter<'a> {
    grid: &'a Grid,
    canvas: Canvas<'a>,
    contents: GridContents<'a>,
    layout: GridLayout,
    first_index: usize,
}

impl GridPainter<'_> {
    fn em(&self, percent: i32) -> i32 {
        self.canvas.layout.font.percent_of_value_size(percent)
    }

    fn theme_colour(&self, name: &str) -> &str {
        self.canvas.looks.light_mode_colour(name).unwrap_or("none")
    }

    fn value_colour(&self, fill: Option<Fill>, otherwise: &str) -> &str {
        match fill {
            Some(fill) => self.theme_colour(&format!("value-{}", fill.name())),
            None => self.theme_colour(otherwise),
        }
    }

    /// Draws a text of the head or the legend, which is centred or reaches to one side.
    fn draw_heading(&self, text: &str, anchor: Point, side: Option<Side>) -> Text {
        self.canvas.report_text(
            text,
            self.canvas.layout.font.label_font_size(),
            anchor,
            side,
        );
        text_at(text, anchor)
    }

    /// Draws the title, the legend, the labels of the columns, and the indices.
    fn draw_head(&self) -> Group {
        let (layout, font) = (&self.layout, self.canvas.layout.font);
        let index_y = layout.heading_y;
        let legend_y = layout.bounds.bottom() - self.em(LINE_HEIGHT * 2 / 5);
        let (items, width) = self.contents.legend(font);
        let left = layout.cells_left.min(layout.bounds.right() - width);

        let title_end = point(layout.cell_x(0) - self.em(INDEX_ROOM), index_y);
        // Before the first index alone, it would look like a header that is off centre.
        let header = format!("{} #{}", self.grid.title, layout.n_cells);
        let is_repeated = measure::regular_text_width(&header, font.label_font_size())
            <= layout.cell_pitch - self.em(3 * GAP);
        let (title, prefix) = match is_repeated {
            true => ("", format!("{} #", self.grid.title)),
            false => (self.grid.title.as_str(), "#".to_string()),
        };
        let title = self
            .draw_heading(title, title_end, Some(Side::Left))
            .set("text-anchor", "end");
        let mut legend = Group::new()
            .set("class", "legend")
            .set("text-anchor", "start");
        for (sign, text, offset) in items {
            let side = self.em(70);
            let centre = offset.plus(point(left + side / 2, legend_y));
            let size = Size {
                width: side,
                height: side,
            };
            self.canvas
                .report(Obstacle::Surface(Rect::from_centre(centre, size)));
            let swatch = |kind| {
                let group = Group::new().set("class", format!("entry {kind}"));
                group.add(self.draw_box(centre, size, kind, None))
            };
            legend = match sign {
                Sign::Solid => legend.add(swatch("final")),
                Sign::Provisional => legend.add(swatch("provisional")),
                Sign::Pointer(index) => legend.add(self.draw_pointer(index, centre)),
            };
            let start = offset.plus(point(left + self.em(LEGEND_SPACING[0]), legend_y));
            legend = legend.add(self.draw_heading(text, start, Some(Side::Right)));
        }

        let mut head = Group::new()
            .set("class", "grid-head")
            .set("data-prefix", prefix.as_str())
            .set("aria-hidden", "true")
            .set("fill", self.theme_colour("muted"))
            .set("font-size", font.label_font_size())
            .add(title.set("class", "grid-title"))
            .add(legend);
        let first = self
            .canvas
            .picture
            .cast
            .actors_of_role(self.grid.role)
            .next();
        for (register, (x, _)) in
            (first.iter().flat_map(|it| self.columns(*it))).zip(&layout.columns)
        {
            head = head.add(self.draw_heading(&register.name, point(*x, index_y), None));
        }
        for position in 0..layout.n_cells {
            let index = match self.is_overflow_sign(position) {
                true => "…".to_string(),
                // A bare number would look like an entry, or like a part of the title.
                false => format!("{prefix}{}", self.first_index + position),
            };
            let text = self.draw_heading(&index, point(layout.cell_x(position), index_y), None);
            head = head.add(text.set("class", "index"));
        }
        head
    }

    fn is_overflow_sign(&self, position: usize) -> bool {
        position == 0 && self.first_index > 1
    }

    fn columns(&self, actor: Actor) -> impl Iterator<Item = &DisplayRegister> {
        let registers = self.canvas.picture.registers.get(&actor);
        (self.grid.columns.iter()).filter_map(move |it| registers?.get(it.displayed))
    }

    fn draw_row(&self, index: usize, actor: Actor, row: &Row) -> Group {
        let Canvas { picture, looks, .. } = self.canvas;
        let class = looks.look_of_actor(&picture.cast, actor).class;
        let name = &self.grid.names[index];
        let mut group = Group::new()
            .set("class", format!("{class} grid-row"))
            .set(
                "transform",
                point(0, self.layout.row_ys[index]).to_svg_translate(),
            )
            .set("font-weight", 700)
            .set("role", "img")
            .set("aria-label", self.describe(name, row));
        if picture.dead.contains(&actor) {
            group = group
                .set("class", format!("{class} grid-row dead"))
                .set("fill-opacity", 0.4);
        }
        let y = self.layout.row_ys[index];
        if let Some(x) = self.layout.name_x {
            self.canvas
                .report_text(name, self.em(100), point(x, y), None);
            group = group.add(text_at(name, point(x, 0)).set("class", "row-name"));
        }

        let columns = self.columns(actor).zip(&self.layout.columns);
        for (index, (register, (x, width))) in columns.enumerate() {
            let is_coloured = self.grid.coloured_column == Some(index);
            let fill = match register.raw.parse() {
                Ok(number) if is_coloured => fill_of_number(number),
                _ => picture.palette.fill_of_text(&register.value),
            };
            let size = Size {
                width: *width,
                height: self.em(130),
            };
            self.canvas
                .report(Obstacle::Surface(Rect::from_centre(point(*x, y), size)));
            let chip = rectangle(point(*x, 0), size)
                .set("rx", size.height / 2)
                .set("fill", self.value_colour(fill, "paper"));
            let text = self.fitted_text(&self.grid.shorten(&register.value), *x, *width);
            let column = Group::new().set("class", "column").add(chip).add(text);
            group = group.add(with_fill(column, fill));
        }
        group =
            (0..self.layout.n_cells).fold(group, |group, it| group.add(self.draw_cell(row, y, it)));
        self.draw_note(row, y).into_iter().fold(group, Group::add)
    }

    /// Draws the note after a list that ends in a provisional entry, or else below its end. The
    /// player needs it anyway.
    fn draw_note(&self, row: &Row, y: i32) -> Option<Text> {
        let is_shown = matches!(row.entries.last(), Some(Some(it)) if !it.is_solid);
        let note = self.contents.note.as_ref();
        let note = note.filter(|_| is_shown || self.canvas.picture.plays())?;
        let (layout, font) = (&self.layout, self.canvas.layout.font);
        let n_filled = (row.entries.len() + 1).saturating_sub(self.first_index);
        let x = layout.cell_x(n_filled) - layout.cell.width / 2 + NOTE_GAP;
        let last = layout.bounds.right() - self.contents.note_width(font) + 5 * NOTE_GAP / 2;
        let below = layout.cell.height / 2 + font.tag_font_size() * 3 / 5;
        let start = if x <= last {
            point(x, 0)
        } else {
            point(last.min(x - layout.cell_pitch), below)
        };
        if is_shown {
            self.canvas.report_text(
                note,
                font.tag_font_size(),
                start.plus(point(0, y)),
                Some(Side::Right),
            );
        }
        let text = text_at(note, start)
            .set("data-places", format!("{last} {below}"))
            .set("class", "note")
            .set("text-anchor", "start")
            .set("font-weight", 400)
            .set("font-size", font.tag_font_size());
        Some(if is_shown {
            text
        } else {
            text.set("display", "none")
        })
    }

    /// Returns what screen readers say about a row, with all its entries.
    fn describe(&self, name: &str, row: &Row) -> String {
        let entries = row.entries.iter();
        let entries: Vec<&str> = entries
            .map(|it| it.as_ref().map_or("–", |it| &it.text))
            .collect();
        let list = Some(entries.join(", ")).filter(|it| !it.is_empty());
        let title = &self.grid.title;
        let mut parts = vec![format!(
            "{name}, {title} {}",
            list.as_deref().unwrap_or("–")
        )];
        parts.extend(row.solid_text.clone());
        for ((_, name), indices) in self.grid.pointers.iter().zip(&row.pointed_at) {
            parts.extend(indices.iter().map(|index| format!("{name} {index}")));
        }
        parts.join("; ")
    }

    fn draw_cell(&self, row: &Row, y: i32, position: usize) -> Group {
        let index = self.first_index + position;
        let entry = row.entries.get(index - 1).and_then(Option::as_ref);
        let (kind, text, fill) = match entry {
            _ if self.is_overflow_sign(position) => {
                let n_hidden = Some(row.entries.len().min(index)).filter(|it| *it > 0);
                let text = n_hidden.map_or(String::new(), |it| format!("+{it}"));
                ("earlier", text, None)
            }
            Some(entry) if entry.is_solid => ("final", entry.text.clone(), self.fill_of(entry)),
            Some(entry) => ("provisional", entry.text.clone(), self.fill_of(entry)),
            None => ("vacant", String::new(), None),
        };

        let (x, size) = (self.layout.cell_x(position), self.layout.cell);
        let area = Rect::from_centre(point(x, y), size);
        self.canvas.report(if text.is_empty() && entry.is_none() {
            Obstacle::Background(area)
        } else {
            Obstacle::Surface(area)
        });
        let mut cell = Group::new()
            .set("class", format!("entry {kind}"))
            .add(self.draw_box(point(x, 0), size, kind, fill));
        // Only the player needs the parts that are empty at the moment.
        let plays = self.canvas.picture.plays();
        if self.contents.detail_width.is_some() {
            let lines = entry
                .filter(|_| kind != "earlier")
                .and_then(|it| it.lines.clone());
            let [first, second] = lines.unwrap_or([text, String::new()]);
            let letter = self.canvas.layout.font.tag_font_size();
            let first = self.fitted_text(&first, x, size.width);
            let second = text_at(&second, point(x, self.em(50))).set("class", "detail");
            cell = cell.add(first.set("y", -letter * 2 / 3));
            cell = cell.add(second.set("font-size", letter).set("font-weight", 400));
        } else if plays || !text.is_empty() {
            cell = cell.add(self.fitted_text(&text, x, size.width));
        }
        for (nth, indices) in row.pointed_at.iter().enumerate() {
            let is_shown = indices.contains(&index) && !self.is_overflow_sign(position);
            let shift = (2 * to_i32(nth) + 1 - to_i32(row.pointed_at.len())) * self.em(32);
            let pointer = self.draw_pointer(nth, point(x + shift, size.height / 2 + self.em(10)));
            if is_shown {
                cell = cell.add(pointer);
            } else if plays {
                cell = cell.add(pointer.set("display", "none"));
            }
        }
        with_fill(cell, fill)
    }

    fn fill_of(&self, entry: &Entry) -> Option<Fill> {
        match &entry.colour {
            EntryColour::Number(number) => fill_of_number(*number),
            EntryColour::Text(text) => self.canvas.picture.palette.fill_of_text(text),
        }
    }

    fn draw_box(&self, centre: Point, size: Size, kind: &str, fill: Option<Fill>) -> Rectangle {
        let plain = rectangle(centre, size).set("rx", size.height / 5);
        let outlined = |rect: Rectangle| {
            rect.set("fill", self.value_colour(fill, "surface"))
                .set("stroke", self.theme_colour("ink"))
        };
        match kind {
            "final" => outlined(plain).set("stroke-width", 1),
            "provisional" => outlined(plain)
                .set("fill-opacity", 0.4)
                .set("stroke-dasharray", "5 4"),
            _ => plain.set("fill", "none"),
        }
    }

    /// Draws a dot for the first pointer, and an arrowhead for the second.
    fn draw_pointer(&self, index: usize, centre: Point) -> Path {
        let (Point { x, y }, r) = (centre, self.em(29));
        let data = match index {
            0 => format!("M{} {y}a{r} {r} 0 1 0 0-.1z", x - r),
            _ => format!("M{x} {}l{r} {}h-{}z", y - r - 2, 2 * r + 2, 2 * r),
        };
        Path::new()
            .set("class", "pointer")
            .set("d", data)
            .set("fill", self.theme_colour("ink"))
    }

    /// Draws a text in the middle of a row, compressed if it is wider than its box.
    fn fitted_text(&self, text: &str, x: i32, width: i32) -> Text {
        let room = width * 9 / 10;
        let drawn = text_at(text, point(x, 0));
        if measure::bold_text_width(text, self.em(100)) <= room {
            return drawn;
        }
        drawn
            .set("textLength", room)
            .set("lengthAdjust", "spacingAndGlyphs")
    }
}
