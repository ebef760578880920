//! Turns an imported deck into the texts of `slides.tsv` and `deck.toml`.

use markdown_reader::{Deck, Slide};
use table::apostrophe::escape_formula;

/// The text of `slides.tsv`, with the places of its cells.
pub struct SlideTable {
    pub text: String,
    cells: Vec<CellPosition>,
}

/// The place of a cell in the text of the table.
pub struct CellPosition {
    /// The index of its slide.
    pub slide: usize,
    pub column: Column,
    /// The offset at which it begins.
    pub start: usize,
}

/// The columns that an import can fill.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Column {
    Title,
    Subtitle,
    Notes,
    OneByOne,
    Hidden,
}

impl SlideTable {
    /// Writes the slides, with the columns that they need.
    pub fn write(slides: &[Slide]) -> SlideTable {
        let columns = list_needed_columns(slides);
        let header: Vec<&str> = columns.iter().map(|column| column.name()).collect();
        let mut text = header.join("\t");
        let mut cells = Vec::new();

        for (index, slide) in slides.iter().enumerate() {
            for &column in &columns {
                text.push(if column == Column::Title { '\n' } else { '\t' });
                cells.push(CellPosition {
                    slide: index,
                    column,
                    start: text.len(),
                });
                text += &escape_cell(column.cell(slide));
            }
        }
        text.push('\n');

        SlideTable { text, cells }
    }

    /// Returns the cell at an offset, or `None` in the header.
    pub fn cell_at(&self, offset: usize) -> Option<&CellPosition> {
        self.cells.iter().rfind(|cell| cell.start <= offset)
    }
}

/// Writes `deck.toml`.
pub fn write_settings(deck: &Deck) -> String {
    deck.settings
        .iter()
        .map(|(key, value)| write_setting(key, value))
        .collect()
}

/// Writes one key of `deck.toml`, with its line ending.
pub fn write_setting(key: &str, value: &str) -> String {
    // In a literal string, the backslashes of LaTeX need no escapes.
    if key == "macros" && !value.contains("'''") {
        return format!("{key} = '''\n{value}\n'''\n");
    }
    // A JSON string is also a TOML string.
    format!("{key} = {}\n", serde_json::Value::from(value))
}

impl Column {
    fn name(self) -> &'static str {
        match self {
            Column::Title => "title",
            Column::Subtitle => "subtitle",
            Column::Notes => "notes",
            Column::OneByOne => "onebyone",
            Column::Hidden => "hidden",
        }
    }

    fn cell(self, slide: &Slide) -> &str {
        let flag = |is_set: bool| if is_set { "1" } else { "" };
        match self {
            Column::Title => &slide.title,
            Column::Subtitle => &slide.text,
            Column::Notes => &slide.notes,
            Column::OneByOne => flag(slide.is_one_by_one),
            Column::Hidden => flag(slide.is_hidden),
        }
    }
}

fn list_needed_columns(slides: &[Slide]) -> Vec<Column> {
    let mut columns = vec![Column::Title, Column::Subtitle];
    for optional in [Column::Notes, Column::OneByOne, Column::Hidden] {
        if slides.iter().any(|slide| !optional.cell(slide).is_empty()) {
            columns.push(optional);
        }
    }
    columns
}

fn escape_cell(text: &str) -> String {
    // A tab would make the lines of a cell look like rows.
    let text = escape_formula(text).replace('\t', "    ");
    if text.contains(['\n', '"']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}
