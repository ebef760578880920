//! Brings the rows of an earlier import up to date, without losing what the lecturer has written.

use crate::pdf::earlier_import::{EarlierImport, shows_page};
use crate::pdf::page_files::{Files, folder_name};
use crate::pdf::titles::{escape_markdown, list_titles};
use deck::columns::SlideColumn;
use deck::slides::RawSlide;
use markup::image::pdf_page;
use std::collections::{BTreeMap, BTreeSet};
use table::change::Change;

/// What happens to the rows and files of an earlier import.
#[derive(Default)]
pub struct RowUpdates {
    /// The changes to the table, in order.
    pub changes: Vec<Change>,
    /// The new contents of the files of pages that are gone. `None` removes one.
    pub files: BTreeMap<String, Option<Vec<u8>>>,
    /// The rows that are removed.
    pub removed: BTreeSet<usize>,
    /// How many rows are hidden instead.
    pub n_hidden: usize,
}

/// Updates the titles that the lecturer has not changed, takes away the pages that are gone, and
/// shows those that are back.
pub fn update_earlier_rows(
    earlier: &EarlierImport,
    files: &Files,
    rows: &[&RawSlide],
    new_paths: &[String],
    new_titles: &[String],
) -> RowUpdates {
    let old_svgs = earlier.paths.iter().map(|path| files[path].as_slice());
    let old_titles = list_titles(old_svgs, "");
    let mut updates = RowUpdates::default();

    for (path, title) in earlier.paths.iter().zip(&old_titles) {
        let page = OldPage {
            folder: &earlier.folder,
            path,
            title,
            svg: &files[path],
            was_dropped: earlier.dropped.contains(path),
        };
        match new_paths.iter().position(|new_path| new_path == path) {
            Some(index) => updates.keep_page(&page, &new_titles[index], rows),
            None => updates.drop_page(&page, rows),
        }
    }

    // Removing from the end leaves the numbers of the other rows valid.
    for &row in updates.removed.iter().rev() {
        updates.changes.push(Change::RemoveRow { row });
    }
    updates
}

/// Returns the change that replaces the text of a cell.
pub fn set_cell(row: &RawSlide, column: SlideColumn, text: String) -> Change {
    Change::SetCell {
        row: row.row,
        column: column.name().to_string(),
        text,
    }
}

/// A page of the earlier import.
struct OldPage<'p> {
    folder: &'p str,
    path: &'p str,
    title: &'p str,
    svg: &'p [u8],
    /// Whether an import has hidden its slides.
    was_dropped: bool,
}

impl RowUpdates {
    /// Updates the rows of a page that is in the new PDF.
    fn keep_page(&mut self, page: &OldPage<'_>, new_title: &str, rows: &[&RawSlide]) {
        for row in rows.iter().filter(|row| shows_page(row, page.path)) {
            if page.was_dropped {
                let show = set_cell(row, SlideColumn::Hidden, String::new());
                self.changes.push(show);
            }
            if title_cell(row) == escape_markdown(page.title) {
                let rename = set_cell(row, SlideColumn::Title, escape_markdown(new_title));
                self.changes.push(rename);
            }
        }
    }

    /// Removes the rows of a page that is gone, or hides them if the lecturer has edited them.
    fn drop_page(&mut self, page: &OldPage<'_>, rows: &[&RawSlide]) {
        for row in rows.iter().filter(|row| shows_page(row, page.path)) {
            if has_imported_title(row, page) && has_only_page(row) {
                self.removed.insert(row.row);
            } else if !row.is_hidden {
                let hide = set_cell(row, SlideColumn::Hidden, "1".to_string());
                self.changes.push(hide);
                self.n_hidden += 1;

                let marked = pdf_page::mark_as_dropped(page.svg);
                self.files.insert(page.path.to_string(), Some(marked));
            }
        }

        let is_still_used = rows
            .iter()
            .filter(|row| !self.removed.contains(&row.row))
            .any(|row| row.cells.values().any(|cell| cell.contains(page.path)));
        if !is_still_used {
            self.files.insert(page.path.to_string(), None);
        }
    }
}

/// Whether a row still has the title that an import gave it.
fn has_imported_title(row: &RawSlide, page: &OldPage<'_>) -> bool {
    let title = title_cell(row);
    if title == escape_markdown(page.title) {
        return true;
    }

    // Pages without any text are named after the file of their first import.
    let file_name = format!("{title}.pdf");
    page.title.is_empty() && page.folder.starts_with(&folder_name(&file_name))
}

/// Whether a row has nothing but two cells: a title and its page.
fn has_only_page(row: &RawSlide) -> bool {
    let n_cells = SlideColumn::text_columns()
        .into_iter()
        .chain([SlideColumn::Scene])
        .filter_map(|column| row.non_empty_cell(column))
        .count();
    let subtitle = row.non_empty_cell(SlideColumn::Subtitle);
    n_cells == 2 && subtitle.is_some_and(is_single_image)
}

fn is_single_image(text: &str) -> bool {
    text.starts_with("![") && text.find(')') == Some(text.len() - 1)
}

fn title_cell(row: &RawSlide) -> &str {
    row.non_empty_cell(SlideColumn::Title).unwrap_or_default()
}
