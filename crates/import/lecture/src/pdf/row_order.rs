//! Decides the order of the rows after an import.
//!
//! Each new or moved page goes after the one that precedes it in the PDF. A page and the lecturer's
//! own slides after it form a group, which stays together.

use crate::pdf::earlier_import::{EarlierImport, find_page, shows_page};
use deck::slides::RawSlide;

/// A row of the table after an import.
pub enum Row<'r> {
    Existing(&'r RawSlide),
    /// The index of a new page.
    New(usize),
}

/// Returns all rows in their new order. `paths` are those of the new pages, which begin at the row
/// `position` unless the deck has earlier ones.
pub fn order_rows<'r>(
    rows: &[&'r RawSlide],
    earlier: &EarlierImport,
    paths: &[String],
    position: usize,
) -> Vec<Row<'r>> {
    let mut order: Vec<Row<'r>> = rows.iter().copied().map(Row::Existing).collect();
    let first_row = rows
        .iter()
        .position(|row| earlier.paths.iter().any(|path| shows_page(row, path)))
        .unwrap_or(position);

    for (page, matched) in earlier.matches.iter().enumerate() {
        let has_moved = matched.is_some_and(|matched| matched.has_moved);
        let group = if matched.is_none() {
            vec![Row::New(page)]
        } else if has_moved && let Some(start) = find_row(&order, paths, page) {
            order.drain(start..group_end(&order, start)).collect()
        } else {
            continue;
        };

        // The lecturer may have deleted the slides of the pages just before it.
        let previous_row = (0..page)
            .rev()
            .find_map(|previous| find_row(&order, paths, previous));
        let index = match previous_row {
            Some(start) => group_end(&order, start),
            None => first_row.min(order.len()),
        };
        order.splice(index..index, group);
    }
    order
}

/// Returns the index of the first row that shows a page of the new PDF.
fn find_row(order: &[Row<'_>], paths: &[String], page: usize) -> Option<usize> {
    order.iter().position(|row| match row {
        Row::Existing(row) => shows_page(row, &paths[page]),
        Row::New(other) => *other == page,
    })
}

/// Returns the index after the group that begins at `start`. A new page is a group by itself.
fn group_end(order: &[Row<'_>], start: usize) -> usize {
    let mut end = start + 1;
    if let Row::Existing(_) = order[start] {
        while order.get(end).is_some_and(is_own_slide) {
            end += 1;
        }
    }
    end
}

fn is_own_slide(row: &Row<'_>) -> bool {
    matches!(row, Row::Existing(row) if find_page(row).is_none())
}
