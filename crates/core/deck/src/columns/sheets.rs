//! Turns the columns of two sheets into whether the second could be the slides as well.
//!
//! `Title | Text` could, and `Title | Author | Year` could not. `Title | Description | URL` could
//! be read as slides, but beside a sheet that clearly has slides, it is their list of sources.

use crate::columns::names::is_citation;
use crate::columns::uses::{ColumnUse, TITLE};
use std::collections::BTreeSet;
use table::header::bare_name;
use table::schema::FoundColumn;

/// What the columns of a sheet say about it.
pub(super) struct SheetColumns {
    /// The names of those that its slides would show.
    shown: BTreeSet<String>,
    kind: SheetKind,
}

#[derive(Clone, Copy, PartialEq)]
enum SheetKind {
    /// It has a title and a caption.
    Slides,
    /// It also has a column such as `Author` or `URL`.
    SlidesOrSources,
    Other,
}

impl SheetColumns {
    /// `uses` is `None` if there are several titles or captions to choose from.
    pub fn new(found: &[FoundColumn], uses: Option<&[ColumnUse]>, is_own_header: bool) -> Self {
        let has_title_and_caption = uses.is_none_or(|uses| {
            uses.contains(&TITLE) && uses.iter().any(|column_use| column_use.is_in_caption())
        });
        let kind = if !has_title_and_caption {
            SheetKind::Other
        } else if !is_own_header && found.iter().any(|column| is_citation(&column.header)) {
            SheetKind::SlidesOrSources
        } else {
            SheetKind::Slides
        };

        let shown = (found.iter().zip(uses.unwrap_or_default()))
            .filter(|(_, column_use)| **column_use == TITLE || column_use.is_in_caption())
            .map(|(column, _)| bare_name(&column.header));
        SheetColumns {
            shown: shown.collect(),
            kind,
        }
    }

    /// Whether an author could expect this sheet to be read, although `first` comes before it.
    pub fn could_be_meant_instead_of(&self, first: &SheetColumns) -> bool {
        let is_other_version = !self.shown.is_empty() && self.shown == first.shown;
        match self.kind {
            SheetKind::Slides => true,
            SheetKind::SlidesOrSources => is_other_version || first.kind != SheetKind::Slides,
            SheetKind::Other => is_other_version,
        }
    }
}
