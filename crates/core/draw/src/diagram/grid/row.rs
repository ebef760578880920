//! Turns the list of one actor into a row of a grid.
//!
//! The parts are drawn at y = 0, and moved together. Only obstacles need the row's real `y`.

use crate::diagram::canvas::Canvas;
use crate::diagram::elements::{BOLD, REGULAR, rectangle, shown_if, text_at};
use crate::diagram::grid::painter::{FADED_OPACITY, GridCellKind, GridPainter};
use crate::diagram::obstacle::Obstacle;
use crate::geometry::{Rect, point};
use crate::number::{Percent, count_to_i32};
use crate::parts::shape_parts::with_fill;
use markup::measure;
use scene::DisplayRegister;
use scene::appearance::fill::Fill;
use scene::cast::Actor;
use scene::diagram::grid::{Entry, EntryColour, Row, fill_of_number};
use svg::node::element::{Group, Text};

/// The part of the width of a box that its text may fill, in percent.
const TEXT_SHARE: Percent = Percent(90);

// These lengths are in percent of the font size.
/// The distance from the middle of a cell to that of its second line.
const DETAIL_DROP: Percent = Percent(50);
/// The distance from the bottom of a cell to the middle of its pointers.
const POINTER_DROP: Percent = Percent(10);
/// Half the distance between two pointers below one cell.
const POINTER_HALF_PITCH: Percent = Percent(32);

impl GridPainter<'_> {
    /// Draws the row with this index: its name, columns and cells.
    pub fn draw_row(&self, index: usize, actor: Actor, row: &Row) -> Group {
        let Canvas {
            picture,
            looks,
            layout,
            ..
        } = self.canvas;
        let class = looks.look_of_actor(picture.cast(), actor).class;
        let name = &self.grid.names[index];
        let y = self.positions.row_ys[index];

        let mut group = Group::new()
            .set("class", format!("{class} grid-row"))
            .set("transform", point(0, y).to_svg_translate())
            .set("font-weight", BOLD)
            .set("role", "img")
            .set("aria-label", self.describe(name, row));
        if picture.is_dead(actor) {
            group = group
                .set("class", format!("{class} grid-row dead"))
                .set("fill-opacity", FADED_OPACITY);
        }

        if let Some(x) = self.positions.name_x {
            self.canvas
                .report_text(name, layout.font().value_size, point(x, y), None);
            group = group.add(text_at(name, point(x, 0)).set("class", "row-name"));
        }

        let chips = self.column_registers(actor).zip(&self.positions.chips);
        for (column, (register, &area)) in chips.enumerate() {
            self.canvas.report(Obstacle::Surface(Rect { y, ..area }));
            group = group.add(self.draw_chip(column, register, area));
        }

        for position in 0..self.positions.n_cells {
            group = group.add(self.draw_cell(row, y, position));
        }
        group
    }

    fn column_registers(&self, actor: Actor) -> impl Iterator<Item = &DisplayRegister> {
        let registers = self.canvas.picture.registers(actor);
        self.grid
            .columns
            .iter()
            .filter_map(move |column| registers.get(column.displayed))
    }

    /// Draws the value of a register in its column.
    fn draw_chip(&self, column: usize, register: &DisplayRegister, area: Rect) -> Group {
        let has_colours_of_entries = self.grid.coloured_column == Some(column);
        let fill = match register.raw.parse() {
            Ok(number) if has_colours_of_entries => fill_of_number(number),
            _ => self.canvas.picture.palette().fill_of_text(&register.value),
        };

        let background = rectangle(area)
            .set("rx", area.height / 2)
            .set("fill", self.value_colour(fill, "paper"));
        let text = self.fitted_text(&self.grid.shorten(&register.value), area);
        let chip = Group::new()
            .set("class", "column")
            .add(background)
            .add(text);
        with_fill(chip, fill)
    }

    fn draw_cell(&self, row: &Row, y: i32, position: usize) -> Group {
        let index = self.first_index + position;
        let is_overflow = self.is_overflow(position);
        let entry = match row.entries.get(index - 1) {
            Some(Some(entry)) if !is_overflow => Some(entry),
            _ => None,
        };
        let (kind, text) = match entry {
            Some(entry) if entry.is_solid => (GridCellKind::Solid, entry.text.clone()),
            Some(entry) => (GridCellKind::Provisional, entry.text.clone()),
            None if is_overflow => (GridCellKind::Overflow, self.overflow_text(row)),
            None => (GridCellKind::Vacant, String::new()),
        };
        let fill = entry.and_then(|entry| self.fill_of(entry));

        let area = self.positions.cell(position);
        if entry.is_none() && text.is_empty() {
            self.canvas.report(Obstacle::EmptyCell(Rect { y, ..area }));
        } else {
            self.canvas.report(Obstacle::Surface(Rect { y, ..area }));
        }
        if matches!(kind, GridCellKind::Provisional) {
            self.canvas.report(Obstacle::Dashes(Rect { y, ..area }));
        }

        let mut cell = with_fill(self.draw_box(area, kind, fill), fill);
        if self.contents.has_two_lines() {
            cell = match entry.and_then(|entry| entry.lines.as_ref()) {
                Some([value, detail]) => self.add_two_lines(cell, value, detail, area),
                None => self.add_two_lines(cell, &text, "", area),
            };
        } else if self.is_needed(!text.is_empty()) {
            cell = cell.add(self.fitted_text(&text, area));
        }
        self.add_pointers(cell, row, position)
    }

    /// Says how many entries of a row are hidden, including the one whose cell this text takes.
    fn overflow_text(&self, row: &Row) -> String {
        match row.entries.len().min(self.first_index) {
            0 => String::new(),
            n_hidden => format!("+{n_hidden}"),
        }
    }

    fn add_two_lines(&self, cell: Group, value: &str, detail: &str, area: Rect) -> Group {
        // The value moves up by two thirds of the second line.
        let detail_font_size = self.canvas.layout.font().tag_font_size();
        let value = self
            .fitted_text(value, area)
            .set("y", -detail_font_size * 2 / 3);

        let detail = text_at(detail, point(area.x, self.em(DETAIL_DROP)))
            .set("class", "detail")
            .set("font-size", detail_font_size)
            .set("font-weight", REGULAR);
        cell.add(value).add(detail)
    }

    /// Adds the pointers at a cell. Each has its own place in a row that is centred below the cell.
    fn add_pointers(&self, mut cell: Group, row: &Row, position: usize) -> Group {
        let index = self.first_index + position;
        let area = self.positions.cell(position);
        let y = area.bottom() + self.em(POINTER_DROP);
        let n_pointers = count_to_i32(row.pointed_at.len());

        for (pointer, targets) in row.pointed_at.iter().enumerate() {
            let is_shown = targets.contains(&index) && !self.is_overflow(position);
            if self.is_needed(is_shown) {
                let half_steps = 2 * count_to_i32(pointer) + 1 - n_pointers;
                let x = area.x + half_steps * self.em(POINTER_HALF_PITCH);
                cell = cell.add(shown_if(is_shown, self.draw_pointer(pointer, point(x, y))));
            }
        }
        cell
    }

    /// Returns what screen readers say about a row, with all its entries.
    fn describe(&self, name: &str, row: &Row) -> String {
        let mut entries = Vec::new();
        for entry in &row.entries {
            entries.push(entry.as_ref().map_or("–", |entry| &entry.text));
        }
        let mut list = entries.join(", ");
        if list.is_empty() {
            list.push('–');
        }

        let mut parts = vec![format!("{name}, {} {list}", self.grid.title)];
        parts.extend(row.solid_text.clone());
        for ((_, pointer), targets) in self.grid.pointers.iter().zip(&row.pointed_at) {
            parts.extend(targets.iter().map(|index| format!("{pointer} {index}")));
        }
        parts.join("; ")
    }

    /// Returns whether a part has to be in the SVG. Only the player needs those that do not show.
    fn is_needed(&self, is_shown: bool) -> bool {
        is_shown || self.canvas.picture.plays()
    }

    fn fill_of(&self, entry: &Entry) -> Option<Fill> {
        match &entry.colour {
            EntryColour::Number(number) => fill_of_number(*number),
            EntryColour::Text(text) => self.canvas.picture.palette().fill_of_text(text),
        }
    }

    /// Draws a text in the middle of a box, compressed if it is too wide.
    fn fitted_text(&self, text: &str, area: Rect) -> Text {
        let room = TEXT_SHARE.of(area.width);
        let drawn = text_at(text, area.centre());
        if measure::bold_text_width(text, self.canvas.layout.font().value_size) <= room {
            return drawn;
        }
        drawn
            .set("textLength", room)
            .set("lengthAdjust", "spacingAndGlyphs")
    }
}
