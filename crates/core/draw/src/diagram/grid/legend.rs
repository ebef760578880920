//! Turns the kinds of entries and the pointers of a grid into the rows of a legend.

use crate::geometry::{Point, point};
use crate::layout::card::FontMetrics;
use crate::number::Percent;
use markup::measure;
use scene::diagram::grid::Grid;

// Lengths are in percent of the font size.
/// The height of a row.
pub(crate) const LINE_HEIGHT: Percent = Percent(120);
/// The width of a symbol with the gap before its text.
pub(crate) const SYMBOL_ROOM: Percent = Percent(100);
/// The gap between two items.
const ITEM_GAP: Percent = Percent(70);

/// The items of a legend, and its size in units.
pub(super) struct GridLegend<'a> {
    pub items: Vec<GridLegendItem<'a>>,
    pub width: i32,
    pub height: i32,
}

/// A symbol with its explanation.
pub(super) struct GridLegendItem<'a> {
    pub symbol: GridSymbol,
    pub text: &'a str,
    /// Its offset from the start of the last row.
    pub offset: Point,
}

/// What an item of the legend explains.
#[derive(Clone, Copy)]
pub(super) enum GridSymbol {
    Solid,
    Provisional,
    Pointer(usize),
}

impl<'a> GridLegend<'a> {
    /// Places the texts that explain solid and provisional entries, then the names of the pointers.
    pub fn new(
        grid: &'a Grid,
        entry_texts: &'a [String],
        is_table: bool,
        font: FontMetrics,
    ) -> GridLegend<'a> {
        // A table is narrow, so the pointers have their own row in its legend.
        let has_two_rows = is_table && !entry_texts.is_empty() && !grid.pointers.is_empty();
        let n_rows = if has_two_rows { 2 } else { 1 };
        let line_height = font.percent_of_value_size(LINE_HEIGHT);
        let mut legend = GridLegend {
            items: Vec::new(),
            width: 0,
            height: n_rows * line_height,
        };

        let mut offset = point(0, line_height - legend.height);
        let symbols = [GridSymbol::Solid, GridSymbol::Provisional];
        for (symbol, text) in symbols.into_iter().zip(entry_texts) {
            offset = legend.add(symbol, text, offset, font);
        }

        if has_two_rows {
            offset = point(0, 0);
        }
        for (index, (_, name)) in grid.pointers.iter().enumerate() {
            offset = legend.add(GridSymbol::Pointer(index), name, offset, font);
        }
        legend
    }

    /// Adds an item, and returns the offset for the next one in its row.
    fn add(
        &mut self,
        symbol: GridSymbol,
        text: &'a str,
        offset: Point,
        font: FontMetrics,
    ) -> Point {
        self.items.push(GridLegendItem {
            symbol,
            text,
            offset,
        });

        let text_width = measure::regular_text_width(text, font.label_font_size());
        let right = offset.x + font.percent_of_value_size(SYMBOL_ROOM) + text_width;
        self.width = self.width.max(right);
        point(right + font.percent_of_value_size(ITEM_GAP), offset.y)
    }
}
