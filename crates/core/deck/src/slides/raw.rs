//! Lists the rows of the table of slides as their author wrote them, without rendering any text.

use crate::columns::SlideColumn;
use crate::slides::row_order::number_and_sort_rows;
use crate::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostics, Span};
use markup::markdown::html_tags::list_classes;
use std::collections::BTreeMap;

/// A row of the table with the source of its cells, for editing.
pub struct RawSlide {
    /// Its index in the table.
    pub row: usize,
    /// The number by which links lead to it. It depends on the position if the row has none.
    pub state: u32,
    /// The span that it has in common with its [`Slide`](super::Slide).
    pub span: Span,
    /// Whether the slide is hidden.
    pub is_hidden: bool,
    /// Its cells by column.
    pub cells: BTreeMap<&'static str, String>,
}

impl RawSlide {
    /// Returns the trimmed text of a cell, unless it is empty.
    pub fn non_empty_cell(&self, column: SlideColumn) -> Option<&str> {
        let text = self.cells.get(column.name())?.trim();
        (!text.is_empty()).then_some(text)
    }

    /// Returns the classes of the tags in its text, such as `proposer`.
    pub fn caption_classes(&self) -> impl Iterator<Item = String> {
        list_classes(self.non_empty_cell(SlideColumn::Subtitle).unwrap_or(""))
    }

    /// Returns the first line of its headline, title or text.
    pub fn name(&self) -> &str {
        use SlideColumn::{Headline, Subtitle, Title};
        let mut texts = [Headline, Title, Subtitle].into_iter();
        let text = texts.find_map(|column| self.non_empty_cell(column));
        text.and_then(|text| text.lines().next()).unwrap_or("")
    }
}

/// Returns all rows of a table in the order of the slides, including hidden ones. Ignores errors.
pub fn list_raw_slides(joined: &JoinedTable) -> Vec<RawSlide> {
    let mut ignored = Diagnostics::new();
    let rows = number_and_sort_rows(&joined.table, None, &mut ignored);

    let mut slides = Vec::with_capacity(rows.len());
    for row in rows {
        let is_flagged = row.cells.flag(SlideColumn::Hidden, &mut ignored) == Some(true);
        let cells = SlideColumn::ALL.iter().filter_map(|column| {
            let cell = row.cells.get(*column)?;
            Some((column.name(), cell.text.to_string()))
        });
        slides.push(RawSlide {
            row: row.index,
            state: row.state,
            span: row.cells.span(),
            is_hidden: is_flagged || row.cells.is_hidden_in_spreadsheet(),
            cells: cells.collect(),
        });
    }
    slides
}
