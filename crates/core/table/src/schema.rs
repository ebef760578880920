//! Describes the columns that a caller wants to read, and how to find them in a header.

use diagnostic::Span;
use diagnostic::reader::Reader;

/// A column that the caller wants to read.
#[derive(Clone, Copy, Debug)]
pub struct Column {
    /// The name before the colon.
    pub name: &'static str,
    /// The type after it: `int`, `float` or `string`.
    pub kind: &'static str,
    /// Whether a table may omit it.
    pub optional: bool,
}

/// A column as it is in the file.
#[derive(Clone, Debug)]
pub struct FoundColumn {
    /// The text of its header cell, without spaces around it.
    pub header: String,
    /// The span of that cell.
    pub span: Span,
    /// Its cells in the first rows, without the empty ones.
    pub samples: Vec<String>,
}

/// The columns of a kind of table. A plain array of columns knows each only by its own name.
pub trait Schema {
    /// Returns the columns to read.
    fn columns(&self) -> &[Column];

    /// Whether a header cell is another name for one of them.
    fn is_alias(&self, _header: &str) -> bool {
        false
    }

    /// Returns the name under which each column is read, unless that is its own. Returns `None`
    /// after reporting an error.
    ///
    /// A schema that renames a column takes responsibility for the header: the new name need not
    /// be that of a requested column, and a missing required column is read as empty.
    fn rename_columns(
        &self,
        _reader: &Reader,
        found: &[FoundColumn],
    ) -> Option<Vec<Option<String>>> {
        Some(vec![None; found.len()])
    }

    /// Whether a sheet with the columns `other` could be the table that is meant, instead of the
    /// one with the columns `first`.
    fn could_be_meant_instead(&self, other: &[FoundColumn], _first: &[FoundColumn]) -> bool {
        let mut required = self.columns().iter().filter(|column| !column.optional);
        let names = || {
            other
                .iter()
                .flat_map(|found| found.header.split(':').next())
        };
        required.all(|column| names().any(|name| name.trim().eq_ignore_ascii_case(column.name)))
    }

    /// Returns the header cell for a column that is added to a table.
    fn header_for_new_column<'a>(&self, name: &'a str) -> &'a str {
        name
    }
}

impl<const N: usize> Schema for [Column; N] {
    fn columns(&self) -> &[Column] {
        self
    }
}
