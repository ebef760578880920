//! Draws what explains a grid: its title, its legend, the labels of its columns, and the indices.

use crate::diagram::elements::text_at;
use crate::diagram::grid::contents::{
    HEADER_GAP, INDEX_ROOM, ROUNDING_SLACK, registers_of_first_actor,
};
use crate::diagram::grid::legend::{GridSymbol, LINE_HEIGHT, SYMBOL_ROOM};
use crate::diagram::grid::painter::{GridCellKind, GridPainter};
use crate::diagram::obstacle::Obstacle;
use crate::geometry::{Point, Rect, Side, Size, point};
use crate::number::Percent;
use markup::measure;
use svg::node::element::{Group, Text};

// Lengths are in percent of the font size.
/// The side of a symbol in the legend.
const SYMBOL_SIZE: Percent = Percent(70);
/// The distance from the middle of the legend's last row to the bottom of the grid.
const LEGEND_INSET: Percent = Percent(LINE_HEIGHT.0 * 2 / 5);

impl GridPainter<'_> {
    /// Draws everything except the rows.
    pub fn draw_head(&self) -> Group {
        let GridPainter {
            grid,
            canvas,
            positions,
            ..
        } = self;
        let y = positions.heading_y;

        // Every index has a prefix: a bare number would look like an entry, or a part of the title.
        let (title, prefix) = if self.repeats_title() {
            ("", format!("{} #", grid.title))
        } else {
            (grid.title.as_str(), "#".to_string())
        };
        let title_end = point(positions.cell(0).x - self.em(INDEX_ROOM), y);
        let title = self
            .draw_label(title, title_end, Some(Side::Left))
            .set("class", "grid-title")
            .set("text-anchor", "end");

        let mut head = Group::new()
            .set("class", "grid-head")
            .set("data-prefix", prefix.as_str())
            .set("aria-hidden", "true")
            .set("fill", self.theme_colour("muted"))
            .set("font-size", canvas.layout.font().label_font_size())
            .add(title)
            .add(self.draw_legend());

        let registers = registers_of_first_actor(canvas.picture, grid, &grid.columns);
        for (register, chip) in registers.zip(&positions.chips) {
            head = head.add(self.draw_label(&register.name, point(chip.x, y), None));
        }

        for position in 0..positions.n_cells {
            let index = if self.is_overflow(position) {
                "…".to_string()
            } else {
                format!("{prefix}{}", self.first_index + position)
            };
            let label = self.draw_label(&index, point(positions.cell(position).x, y), None);
            head = head.add(label.set("class", "index"));
        }
        head
    }

    /// Returns whether the cells are wide enough to have the title before every index. Before the
    /// first index alone, it would then look like a header that is off centre.
    fn repeats_title(&self) -> bool {
        let header = format!("{} #{}", self.grid.title, self.positions.n_cells);
        let width =
            measure::regular_text_width(&header, self.canvas.layout.font().label_font_size());
        width <= self.positions.cell_pitch - self.em(HEADER_GAP)
    }

    fn draw_legend(&self) -> Group {
        let legend = self.contents.legend(self.canvas.layout.font());
        let symbol_size = Size::square(self.em(SYMBOL_SIZE));

        // It starts below the first cell, unless it would stick out on the right.
        let bounds = self.positions.bounds;
        let left = self.positions.cells_left.min(bounds.right() - legend.width);

        // Rounding may push the grid a little beyond the picture, where a phone would cut it off.
        let bottom = bounds
            .bottom()
            .min(self.canvas.layout.size().height / 2 - ROUNDING_SLACK);
        let origin = point(left, bottom - self.em(LEGEND_INSET));

        let mut group = Group::new()
            .set("class", "legend")
            .set("text-anchor", "start");
        for item in legend.items {
            let start = origin + item.offset;
            let centre = start.moved(Side::Right, symbol_size.width / 2);
            let area = Rect::from_centre(centre, symbol_size);
            self.canvas.report(Obstacle::Surface(area));

            let swatch = |kind| self.draw_box(area, kind, None);
            group = match item.symbol {
                GridSymbol::Solid => group.add(swatch(GridCellKind::Solid)),
                GridSymbol::Provisional => group.add(swatch(GridCellKind::Provisional)),
                GridSymbol::Pointer(index) => group.add(self.draw_pointer(index, centre)),
            };

            let text_start = start.moved(Side::Right, self.em(SYMBOL_ROOM));
            group = group.add(self.draw_label(item.text, text_start, Some(Side::Right)));
        }
        group
    }

    /// Draws and reports a text that is centred on `anchor`, or reaches from there to one side.
    fn draw_label(&self, text: &str, anchor: Point, side: Option<Side>) -> Text {
        self.canvas.report_label(text, anchor, side);
        text_at(text, anchor)
    }
}
