//! Describes a change to a table. [`crate::patch`] writes it to the file.

/// A change to a table. Rows are indices into [`crate::tsv::Table::rows`], and columns are named
/// as in the header, without their type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Sets the text of a cell. A column that the table lacks is appended.
    SetCell {
        /// The row of the cell.
        row: usize,
        /// The column of the cell.
        column: String,
        /// The new text.
        text: String,
    },
    /// Moves a row.
    MoveRow {
        /// Its current index.
        row: usize,
        /// Its index after the move.
        to: usize,
    },
    /// Removes a row.
    RemoveRow {
        /// The row.
        row: usize,
    },
    /// Unhides a row of a spreadsheet.
    UnhideRow {
        /// The row.
        row: usize,
    },
    /// Inserts a row.
    InsertRow {
        /// The index of the new row.
        index: usize,
        /// Its texts by column. Columns that the table lacks are added, unless their text is empty.
        cells: Vec<(String, String)>,
    },
    /// Renames a column, keeping its type.
    RenameColumn {
        /// The old name.
        column: String,
        /// The new name.
        name: String,
    },
}
