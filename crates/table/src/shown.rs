//! What the program of a spreadsheet shows, and what a slide cannot show of it.

use diagnostic::Note;
use std::collections::BTreeMap;
use std::ops::Range;

/// A sheet as a program shows it. Rows and columns are counted from 0.
#[derive(Debug, Default)]
pub struct Sheet {
    /// Its name.
    pub name: String,
    /// Whether the program does not show it.
    pub is_hidden: bool,
    /// The cells that have a text or a note, by row and column.
    pub cells: BTreeMap<(u32, u32), ShownCell>,
    /// The rows that are hidden or filtered.
    pub hidden_rows: Vec<Range<u32>>,
    /// The columns that are hidden.
    pub hidden_columns: Vec<Range<u32>>,
}

/// A cell as a program shows it.
#[derive(Clone, Debug, Default)]
pub struct ShownCell {
    /// What stands in it.
    pub text: String,
    /// The number behind the text, if there is one: 0.5 for `50%`.
    pub number: Option<String>,
    /// What the author has to know about it.
    pub note: Option<Note>,
}

/// A note about a link of a cell, unless its text already has the address.
pub fn link_note(text: &str, address: &str) -> Option<Note> {
    let is_written = text.contains(address.trim_end_matches('/'));
    (!is_written).then(|| Note {
        message: "the link of this cell is not on the slide".to_string(),
        help: format!(
            "write it into the text: `[{}]({address})`",
            text.trim().replace('\n', " ")
        ),
    })
}

/// A note about a cell that covers others below it.
pub fn merged_note() -> Note {
    Note {
        message: "this cell covers several rows, but only the first one has its text".to_string(),
        help: "split the cell, and write the text into each row".to_string(),
    }
}

/// A note about letters that are raised, lowered or crossed out in a spreadsheet.
pub fn marks_note() -> Note {
    Note {
        message: "raised, lowered and crossed-out letters are ordinary ones on the slide"
            .to_string(),
        help: "write a formula, `$n^2$`, or the letter itself, `n²`".to_string(),
    }
}

/// A note about a formula that no program has calculated yet.
pub fn no_result() -> Note {
    Note {
        message: "the formula in this cell has no result yet".to_string(),
        help: "open the file in Excel or LibreOffice and save it, or write the text itself"
            .to_string(),
    }
}
