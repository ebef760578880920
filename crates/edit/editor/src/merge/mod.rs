//! Applies the difference between two versions of a file to a third: a table cell by cell, and any
//! other text word by word. Undo, typing and *Put it back* all merge with these rules.
//!
//! **Invariant:** a result has no word and no value that neither side has written.

pub mod grid;
pub mod match_rows;
pub mod rows;
pub mod settings;
pub mod text;

use crate::merge::grid::Grid;
use crate::merge::rows::{merge_grids, plan_changes};
use crate::merge::settings::merge_settings;
use crate::merge::text::{Merged, Versions, find_differences, merge_text};
use deck::columns::uses::SlideSchema;
use diagnostic::Source;
use generator::site::{Folder, TRANSLATIONS_DIR, is_slide_table};
use patch::table_patch::apply_change;
use table::schema::Schema;
use table::translation;

/// What a file says, however it is encoded. The images in a workbook are not part of it.
#[derive(Clone, PartialEq, Eq)]
pub enum Document {
    /// A table of slides or of translations.
    Table(Grid),
    /// Any other file.
    Text(String),
}

/// Reads, merges and writes the versions of one file of a deck.
pub struct FileMerger<'a> {
    name: &'a str,
    /// The columns of the file, if it is a table.
    schema: Option<Box<dyn Schema>>,
}

impl<'a> FileMerger<'a> {
    /// Creates a merger for the file `name`, which `content` need not have.
    pub fn new(content: &Folder, name: &'a str) -> FileMerger<'a> {
        let schema: Option<Box<dyn Schema>> = if is_slide_table(name) {
            Some(Box::new(SlideSchema::for_deck(&content.files)))
        } else if name.starts_with(TRANSLATIONS_DIR) {
            Some(Box::new(*translation::COLUMNS))
        } else {
            None
        };
        FileMerger { name, schema }
    }

    /// Returns the path of the file within the deck.
    pub fn name(&self) -> &str {
        self.name
    }

    /// Returns whether the file is a table.
    pub fn is_table(&self) -> bool {
        self.schema.is_some()
    }

    /// Reads a version. Returns `None` for an image, and for a table without a header.
    pub fn read(&self, bytes: &[u8]) -> Option<Document> {
        match &self.schema {
            Some(schema) => Grid::read(self.name, bytes, &**schema).map(Document::Table),
            None => decode(bytes).map(Document::Text),
        }
    }

    /// Merges versions that this merger has read.
    pub fn merge(&self, documents: Versions<&Document>) -> Merged<Document> {
        if let Some(grids) = documents.try_map(Document::as_grid) {
            return merge_grids(grids).map(Document::Table);
        }
        let texts = documents.try_map(Document::as_text);
        let texts = texts.expect("the versions of a file are of one kind");
        merge_file_texts(self.name, texts).map(Document::Text)
    }

    /// Changes `bytes` so that they say what `document` does, and keeps all that is the same.
    ///
    /// # Errors
    ///
    /// If the file cannot be read, or its format cannot hold a change.
    pub fn write(&self, bytes: &[u8], document: &Document) -> Result<Vec<u8>, String> {
        let unreadable = || format!("fix the errors in `{}` first", self.name);
        let (wanted, schema) = match (document, &self.schema) {
            (Document::Table(grid), Some(schema)) => (grid, &**schema),
            _ => {
                let text = document.as_text();
                return text
                    .and_then(|text| encode(bytes, text))
                    .ok_or_else(unreadable);
            }
        };

        let mut table = bytes.to_vec();
        if table.is_empty() {
            let separator = if self.name.ends_with(".csv") {
                ","
            } else {
                "\t"
            };
            table = (wanted.columns.join(separator) + "\n").into_bytes();
        }
        let current = &Grid::read(self.name, &table, schema).ok_or_else(unreadable)?;
        let plan = plan_changes(Versions {
            base: current,
            wanted,
            current,
        });
        for change in &plan.own {
            table = apply_change(self.name, &table, schema, change)?;
        }
        Ok(table)
    }

    /// Returns the merged file, or `None` if the author would have to choose, or if a version
    /// cannot be read, or the result written.
    pub fn merge_files(&self, files: Versions<&[u8]>) -> Option<Vec<u8>> {
        let merged = self.merge(files.try_map(|file| self.read(file))?.as_ref());
        if merged.has_conflict {
            return None;
        }

        // Merged text can put a cell into the wrong column. If it does not, it is the better
        // result, because it also restores the author's quotes and header.
        if let Document::Table(grid) = &merged.own
            && let Some(texts) = files.try_map(decode)
            && let Some(file) = encode(
                files.current,
                &merge_text(texts.as_ref().map(|text| &**text)).own,
            )
            && let Some(Document::Table(written)) = self.read(&file)
            && written.rows == grid.rows
        {
            return Some(file);
        }
        self.write(files.current, &merged.own).ok()
    }
}

impl Document {
    /// Returns the same file without any text. A table keeps its header.
    pub fn cleared(&self) -> Document {
        match self {
            Document::Table(grid) => Document::Table(Grid {
                columns: grid.columns.clone(),
                rows: Vec::new(),
            }),
            Document::Text(_) => Document::Text(String::new()),
        }
    }

    /// Returns the table, if it is one.
    pub fn as_grid(&self) -> Option<&Grid> {
        match self {
            Document::Table(grid) => Some(grid),
            Document::Text(_) => None,
        }
    }

    /// Returns the text, unless it is a table.
    pub fn as_text(&self) -> Option<&str> {
        match self {
            Document::Table(_) => None,
            Document::Text(text) => Some(text),
        }
    }
}

/// Merges the texts of the file `name`.
pub fn merge_file_texts(name: &str, texts: Versions<&str>) -> Merged<String> {
    if name.ends_with(".toml") {
        merge_settings(texts)
    } else {
        merge_text(texts)
    }
}

/// Returns the text of a file, or `None` for a workbook or an image.
fn decode(bytes: &[u8]) -> Option<String> {
    Source::apply_edits(bytes, &[])?;
    Some(Source::from_bytes("", bytes, &mut Vec::new()).text.clone())
}

/// Gives a file another text. Replacing only the differences keeps its encoding and line endings.
fn encode(bytes: &[u8], text: &str) -> Option<Vec<u8>> {
    let differences = find_differences(&decode(bytes)?, text).into_iter();
    let edits: Vec<_> = differences
        .map(|change| (change.range, change.text))
        .collect();
    Source::apply_edits(bytes, &edits)
}
