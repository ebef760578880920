//! Applies the difference between two versions of a file to a third: a table cell by cell, and any
//! other text word by word.

use crate::history::merge_rows::{Grid, plan_changes};
use crate::history::merge_text::{Versions, merge_edits};
use deck::columns::uses::SlideSchema;
use diagnostic::Source;
use generator::site::{Folder, TRANSLATIONS_DIR, is_slide_table};
use table::patch::apply_change;
use table::schema::Schema;
use table::translation;

/// Selects the changes to apply, by the cell or the line that they write. A change that writes
/// nothing, such as a removal, is represented by an empty text.
pub type ChangeFilter<'a> = &'a dyn Fn(&str) -> bool;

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

    /// Lists the cells of a table, or the lines of another file.
    pub fn list_texts(&self, bytes: &[u8]) -> Vec<String> {
        if self.schema.is_some() {
            return self.read_grid(bytes).map_or(Vec::new(), Grid::into_texts);
        }
        let text = decode(bytes).unwrap_or_default();
        text.lines().map(|line| line.trim().to_string()).collect()
    }

    /// Returns the merged file, or `None` if both sides have changed the same place.
    pub fn merge(&self, files: Versions<&[u8]>, filter: ChangeFilter<'_>) -> Option<Vec<u8>> {
        let as_text = merge_text_file(files, filter);
        let (Some(schema), Some(grids)) = (&self.schema, files.map(|file| self.read_grid(file)))
        else {
            return as_text;
        };

        let mut table = files.current.to_vec();
        for change in plan_changes(grids, filter)? {
            table = apply_change(self.name, &table, &**schema, &change).ok()?;
        }
        // Merged text can put a cell into the wrong column. If it does not, it is the better
        // result, because it also restores the author's quotes and header.
        let grid = self.read_grid(&table)?;
        let is_same = |text: &Vec<u8>| {
            self.read_grid(text)
                .is_some_and(|new| new.rows == grid.rows)
        };
        Some(as_text.filter(is_same).unwrap_or(table))
    }

    fn read_grid(&self, bytes: &[u8]) -> Option<Grid> {
        Grid::read(self.name, bytes, self.schema.as_deref()?)
    }
}

fn merge_text_file(files: Versions<&[u8]>, filter: ChangeFilter<'_>) -> Option<Vec<u8>> {
    let texts = files.map(decode)?;
    let edits = merge_edits(texts.as_deref(), filter)?;
    Source::apply_edits(files.current, &edits)
}

/// Returns `None` for a workbook or an image.
fn decode(bytes: &[u8]) -> Option<String> {
    Source::apply_edits(bytes, &[])?;
    Some(Source::from_bytes("", bytes, &mut Vec::new()).text.clone())
}
