//! Applies the difference between two versions of a file to a third: a table cell by cell, and any
//! other text word by word. Undo, typing and *Put it back* all merge with these rules.

pub mod match_rows;
pub mod rows;
pub mod text;

use crate::merge::rows::{Grid, plan_changes};
use crate::merge::text::{Merged, Overlap, Versions, find_differences, merge_text};
use deck::columns::uses::SlideSchema;
use diagnostic::Source;
use generator::site::{Folder, TRANSLATIONS_DIR, is_slide_table};
use patch::table_patch::apply_change;
use table::schema::Schema;
use table::translation;

/// Reads and merges the versions of one file of a deck.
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

    /// Returns the merged file, or `None` if a version cannot be read, or the result written.
    pub fn merge(&self, files: Versions<&[u8]>) -> Option<Merged<Vec<u8>>> {
        let as_text = merge_text_file(files);
        let Some(mut as_table) = self.merge_table(files) else {
            return as_text;
        };
        // Merged text can put a cell into the wrong column. If it does not, it is the better
        // result, because it also restores the author's quotes and header.
        let read_rows = |bytes: &[u8]| self.read_grid(bytes).map(|grid| grid.rows);
        if let Some(text) = as_text
            && text.overlap == Overlap::None
            && read_rows(&text.value) == read_rows(&as_table.value)
        {
            as_table.value = text.value;
        }
        Some(as_table)
    }

    fn merge_table(&self, files: Versions<&[u8]>) -> Option<Merged<Vec<u8>>> {
        let schema = self.schema.as_deref()?;
        let plan = plan_changes(files.map(|file| self.read_grid(file))?);
        let mut table = files.current.to_vec();
        for change in &plan.value {
            table = apply_change(self.name, &table, schema, change).ok()?;
        }
        Some(Merged {
            value: table,
            overlap: plan.overlap,
        })
    }

    /// Returns the rows of a version, if the file is a table and has a header.
    pub fn read_grid(&self, bytes: &[u8]) -> Option<Grid> {
        Grid::read(self.name, bytes, self.schema.as_deref()?)
    }
}

fn merge_text_file(files: Versions<&[u8]>) -> Option<Merged<Vec<u8>>> {
    let texts = files.map(decode)?;
    let Merged { value, overlap } = merge_text(texts.as_deref());
    // Replacing only the differences keeps the file's encoding and line endings.
    let differences = find_differences(&texts.current, &value).into_iter();
    let edits: Vec<_> = differences
        .map(|change| (change.range, change.text))
        .collect();
    let value = Source::apply_edits(files.current, &edits)?;
    Some(Merged { value, overlap })
}

/// Returns the text of a file, or `None` for a workbook or an image.
pub fn decode(bytes: &[u8]) -> Option<String> {
    Source::apply_edits(bytes, &[])?;
    Some(Source::from_bytes("", bytes, &mut Vec::new()).text.clone())
}
