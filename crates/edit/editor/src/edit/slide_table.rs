//! Writes a change of the slides into the columns that the author's table has.

use crate::error::EditError;
use crate::parsed::SlideTable;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use deck::columns::uses::SlideSchema;
use generator::site::Folder;
use generator::site::read::parse_slide_table;
use table::change::Change;

/// Applies a change that names columns as [`SlideColumn`] does.
pub(super) fn change_slides(
    transaction: &mut Transaction<'_>,
    file: &str,
    change: &Change,
) -> Result<(), EditError> {
    let content = &transaction.inputs().content;
    let schema = SlideSchema::for_deck(&content.files);
    for part in spread_caption(content, change) {
        transaction.change_table(file, &schema, &part)?;
    }

    // A row with nothing but a running number is no slide, so it would vanish from the editor.
    if let Change::SetCell { row, text, .. } = change
        && text.trim().is_empty()
        && let Some(table) = SlideTable::parse(&transaction.inputs().content)
        && table.rows.iter().all(|slide| slide.row != *row)
    {
        let message = "a row cannot be empty: add some text, or remove the row";
        return Err(EditError::from_message(message));
    }
    Ok(())
}

/// Returns the changes with the same effect in a table whose captions may have several columns.
fn spread_caption(content: &Folder, change: &Change) -> Vec<Change> {
    match change {
        Change::SetCell { row, column, text } => {
            let mut cells = split_cell(content, Some(*row), column, text);
            // Cells are cleared last, so that the row is never empty in between.
            cells.sort_by_key(|(_, text)| text.is_empty());
            let row = *row;
            cells
                .into_iter()
                .map(|(column, text)| Change::SetCell { row, column, text })
                .collect()
        }
        Change::InsertRow { index, cells } => {
            let cells = cells
                .iter()
                .flat_map(|(column, text)| split_cell(content, None, column, text));
            vec![Change::InsertRow {
                index: *index,
                cells: cells.collect(),
            }]
        }
        other => vec![other.clone()],
    }
}

/// Returns the columns into which a text goes, each with its part. Only a caption has several.
fn split_cell(
    content: &Folder,
    row: Option<usize>,
    column: &str,
    text: &str,
) -> Vec<(String, String)> {
    if column == SlideColumn::Subtitle.name()
        && let Some(table) = parse_slide_table(content)
    {
        return table.split_caption(row, text, &content.files);
    }
    vec![(column.to_string(), text.to_string())]
}
