//! Turns the pages of a PDF into slides: those of a new deck, or the changes to an existing one.
//!
//! Each page is a file `FOLDER/page-ID.svg`, and a row whose text is that image. A page keeps its
//! ID when a newer PDF changes or moves it, so its row stays as the lecturer has left it. A
//! large image that several pages show is a file in the same folder, named after its contents.

mod earlier_import;
mod page_files;
mod page_matching;
mod row_order;
mod row_updates;
mod shared_images;
mod summary;
mod titles;

use crate::pdf::earlier_import::{EarlierImport, shows_page};
use crate::pdf::page_files::{Files, folder_name, page_path, stem, write_pages};
use crate::pdf::row_order::{Row, order_rows};
use crate::pdf::row_updates::{set_cell, update_earlier_rows};
use crate::pdf::shared_images::{link_to_files, list_unused_images, write_images};
use crate::pdf::summary::{PageCounts, format_summary};
use crate::pdf::titles::{escape_markdown, list_titles};
use deck::columns::SlideColumn;
use deck::settings;
use deck::slides::RawSlide;
use generator::page::templates::built_in;
use markup::image::pdf_page;
use serde::Deserialize;
use std::collections::BTreeMap;
use table::apostrophe::escape_formula;
use table::change::Change;

/// A PDF whose pages `crates/import/pdf` has converted.
#[derive(Debug, Deserialize, ts_rs::TS)]
pub struct PdfDocument {
    /// The name of its file.
    pub name: String,
    /// Its author; may be empty.
    pub author: String,
    /// Its language tag; may be empty.
    pub language: String,
    /// The SVG of each page.
    pub pages: Vec<String>,
    /// The `data:` URL of each image that several pages link to.
    #[serde(default)]
    pub images: Vec<String>,
    /// The speaker's notes on each page, as plain text.
    #[serde(default)]
    pub notes: Vec<String>,
}

/// What an import does to a deck.
#[derive(Default)]
pub struct ImportPlan {
    /// The new contents of files. `None` removes one.
    pub files: BTreeMap<String, Option<Vec<u8>>>,
    /// The changes to the table of slides, in order.
    pub changes: Vec<Change>,
    /// What it amounts to, for the lecturer.
    pub summary: String,
}

/// Returns whether a deck has any imported page.
pub fn has_imported_pages(files: &Files) -> bool {
    files
        .values()
        .any(|file| pdf_page::split_page(file).is_some())
}

/// Returns the files of a new deck with these pages.
pub fn create_deck(document: &PdfDocument) -> Files {
    let folder = folder_name(&document.name);
    let paths = (1..=document.pages.len())
        .map(|id| page_path(&folder, id))
        .collect();
    let pages = NewPages::new(document, paths);

    let title = pages.titles.first().map_or("", String::as_str);
    let settings = write_settings(document, title);

    let svgs = link_to_files(&document.pages, &document.images);
    let mut files: Files = write_pages(&svgs, &pages.paths).collect();
    files.extend(write_images(&folder, &document.images));
    files.insert("deck.toml".to_string(), settings.into_bytes());
    files.insert("slides.tsv".to_string(), write_table(&pages));
    files
}

/// Plans an import into a deck. If the deck has an earlier version of the PDF, that is updated.
/// Otherwise, the pages are inserted before the row `position`.
pub fn plan_import(
    document: &PdfDocument,
    files: &Files,
    rows: &[RawSlide],
    position: usize,
) -> ImportPlan {
    let mut rows: Vec<&RawSlide> = rows.iter().collect();
    rows.sort_by_key(|row| row.row);

    let folder = folder_name(&document.name);
    let svgs = link_to_files(&document.pages, &document.images);
    let earlier = EarlierImport::find(&folder, &svgs, files, &rows);
    let pages = NewPages::new(document, earlier.assign_paths(files));

    let mut plan = ImportPlan::default();
    let images = write_images(&earlier.folder, &document.images);
    for (path, bytes) in write_pages(&svgs, &pages.paths).chain(images) {
        plan.files.insert(path, Some(bytes));
    }

    // Cells are changed first, while the rows still have their numbers.
    let n_other_notes = add_missing_notes(&mut plan, &pages, &rows);
    let updates = update_earlier_rows(&earlier, files, &rows, &pages.paths, &pages.titles);
    plan.changes.extend(updates.changes);
    plan.files.extend(updates.files);
    for path in list_unused_images(&earlier.folder, files, &plan.files, &rows) {
        plan.files.insert(path, None);
    }
    rows.retain(|row| !updates.removed.contains(&row.row));

    let order = order_rows(&rows, &earlier, &pages.paths, position);
    plan.changes.extend(rearrange_rows(&rows, &order, &pages));

    let counts = PageCounts {
        removed: updates.removed.len(),
        hidden: updates.n_hidden,
        with_other_notes: n_other_notes,
        ..count_new_pages(&pages, &plan, files, &rows)
    };
    plan.summary = format_summary(&document.name, &counts);
    plan
}

/// The pages of the PDF that is being imported, with the path and the title of each.
struct NewPages<'d> {
    document: &'d PdfDocument,
    paths: Vec<String>,
    titles: Vec<String>,
}

impl NewPages<'_> {
    fn new(document: &PdfDocument, paths: Vec<String>) -> NewPages<'_> {
        let svgs = document.pages.iter().map(String::as_bytes);
        let titles = list_titles(svgs, stem(&document.name));
        NewPages {
            document,
            paths,
            titles,
        }
    }

    fn title_cell(&self, page: usize) -> String {
        escape_markdown(&self.titles[page])
    }

    fn image_cell(&self, page: usize) -> String {
        let name = folder_name(&self.document.name);
        format!("![fill: {name}.pdf]({})", self.paths[page])
    }

    fn notes_cell(&self, page: usize) -> String {
        let notes = self.document.notes.get(page).map_or("", String::as_str);
        let lines: Vec<String> = notes.lines().map(markdown_reader::escape_line).collect();
        lines.join("<br>")
    }

    /// Returns the cells of a page's row that are not empty, with the names of their columns.
    fn cells(&self, page: usize) -> Vec<(String, String)> {
        let cells = [
            (SlideColumn::Title, self.title_cell(page)),
            (SlideColumn::Subtitle, self.image_cell(page)),
            (SlideColumn::Notes, self.notes_cell(page)),
        ];
        cells
            .into_iter()
            .filter(|(_, text)| !text.is_empty())
            .map(|(column, text)| (column.name().into(), text))
            .collect()
    }
}

/// Writes `slides.tsv` for a new deck.
fn write_table(pages: &NewPages<'_>) -> Vec<u8> {
    let mut table = csv::WriterBuilder::new()
        .delimiter(b'\t')
        .from_writer(Vec::new());
    let mut write_row = |row: &[&str]| table.write_record(row).expect("memory can be written");

    write_row(&["title", "subtitle", "notes"]);
    for page in 0..pages.paths.len() {
        write_row(&[
            &escape_formula(&pages.title_cell(page)),
            &pages.image_cell(page),
            &escape_formula(&pages.notes_cell(page)),
        ]);
    }
    table.into_inner().unwrap_or_default()
}

/// Writes `deck.toml` for a new deck.
fn write_settings(document: &PdfDocument, title: &str) -> String {
    // A JSON string is also a TOML string.
    let quote = |text: &str| serde_json::to_string(text).expect("any string can be serialized");

    let mut toml = format!("title = {}\n", quote(title));
    if !document.author.is_empty() {
        toml += &format!("author = {}\n", quote(&document.author));
    }
    // Programs write their own language into a PDF, so it only counts if Synod has words for it.
    if is_supported_language(&document.language) {
        toml += &format!("language = {}\n", quote(&document.language));
    }
    toml
}

fn is_supported_language(tag: &str) -> bool {
    let templates = built_in::template_files();
    let available = words::available_languages(templates.keys());
    words::best_language_match(tag, &available).is_some() && settings::is_language_tag(tag)
}

/// Gives slides without notes those of their pages. Returns how many slides have other notes, which
/// the lecturer may have written.
fn add_missing_notes(plan: &mut ImportPlan, pages: &NewPages<'_>, rows: &[&RawSlide]) -> usize {
    let mut n_other_notes = 0;
    for row in rows {
        let Some(page) = pages.paths.iter().position(|path| shows_page(row, path)) else {
            continue;
        };
        let notes = pages.notes_cell(page);
        if notes.is_empty() {
            continue;
        }

        match row.non_empty_cell(SlideColumn::Notes) {
            None => plan.changes.push(set_cell(row, SlideColumn::Notes, notes)),
            Some(existing) if existing != notes => n_other_notes += 1,
            Some(_) => {}
        }
    }
    n_other_notes
}

/// Returns the insertions and moves that turn `rows` into `order`, from the top to the bottom.
fn rearrange_rows(rows: &[&RawSlide], order: &[Row<'_>], pages: &NewPages<'_>) -> Vec<Change> {
    // Every change shifts the rows, so we track which original row is at each place of the table.
    let mut table: Vec<Option<usize>> = rows.iter().map(|row| Some(row.row)).collect();
    let mut changes = Vec::new();

    for (index, row) in order.iter().enumerate() {
        match row {
            Row::New(page) => {
                let cells = pages.cells(*page);
                changes.push(Change::InsertRow { index, cells });
                table.insert(index, None);
            }
            Row::Existing(slide) => {
                let place = table.iter().position(|other| *other == Some(slide.row));
                if let Some(from) = place
                    && from != index
                {
                    changes.push(Change::MoveRow {
                        row: from,
                        to: index,
                    });
                    table[index..=from].rotate_right(1);
                }
            }
        }
    }
    changes
}

/// Counts the pages of the new PDF that are added, skipped and updated.
fn count_new_pages(
    pages: &NewPages<'_>,
    plan: &ImportPlan,
    files: &Files,
    rows: &[&RawSlide],
) -> PageCounts {
    let mut counts = PageCounts::default();
    for path in &pages.paths {
        if !files.contains_key(path) {
            counts.added += 1;
        } else if !rows.iter().any(|row| shows_page(row, path)) {
            counts.skipped += 1;
        } else if files.get(path) != plan.files[path].as_ref() {
            counts.updated += 1;
        }
    }
    counts
}
