//! Follows slides through the versions of a deck. The table has no identifier for them: moving a
//! slide can change its page and its number, and editing it can change any other cell.

use crate::parsed::ParsedDeck;
use generator::deck::columns::SlideColumn;
use generator::deck::slides::{RawSlide, Slide};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

/// The cells by which a row is recognized, each with the name of its column.
type Cells = Vec<(&'static str, String)>;

/// Identifies a slide however it is moved or edited, for as long as the workspace lives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SlideId(u32);

/// A change to the order of the slides, by their indices.
#[derive(Clone, Copy, Debug)]
pub struct SlideMove {
    /// Where the slide was, unless it is new.
    pub from: Option<usize>,
    /// Where it is now, unless it has been removed.
    pub to: Option<usize>,
}

/// The slides that have been given an identifier.
#[derive(Default)]
pub struct SlideTracker {
    /// The rows of the current version.
    rows: Arc<[Cells]>,
    anchors: BTreeMap<SlideId, SlideAnchor>,
}

/// The last known position of a slide.
struct SlideAnchor {
    /// The rows of the last version that had the slide.
    rows: Arc<[Cells]>,
    /// The index of the slide in `rows`.
    index: usize,
    /// Whether the slide is missing from the current version.
    is_detached: bool,
}

impl SlideTracker {
    /// Returns whether there is no slide to follow.
    pub fn is_empty(&self) -> bool {
        self.anchors.is_empty()
    }

    /// Looks all slides up in the next version of the deck, in its own language.
    pub fn update(&mut self, deck: &ParsedDeck) {
        let rows = deck.table.iter().flat_map(|table| &table.rows);
        let rows: Arc<[Cells]> = rows.map(identifying_cells).collect();
        if rows == self.rows {
            return;
        }
        // Typing changes one row, and looking each slide up would take quadratic time.
        let n_changed = self
            .rows
            .iter()
            .zip(&*rows)
            .filter(|(old, new)| old != new)
            .count();
        let is_edit = rows.len() == self.rows.len() && n_changed == 1;
        for anchor in self.anchors.values_mut() {
            let stays = (is_edit && !anchor.is_detached).then_some(anchor.index);
            let index = stays.or_else(|| anchor.find_index_in(&rows).filter(|_| !is_edit));
            anchor.is_detached = index.is_none();
            if let Some(index) = index {
                (anchor.rows, anchor.index) = (rows.clone(), index);
            }
        }
        self.rows = rows;
    }

    /// Like [`Self::update`], for a version that differs by a known move. This also tells equal
    /// slides apart.
    pub fn update_after_move(&mut self, deck: &ParsedDeck, SlideMove { from, to }: SlideMove) {
        let rows = deck.table.iter().flat_map(|table| &table.rows);
        self.rows = rows.map(identifying_cells).collect();
        for anchor in self.anchors.values_mut().filter(|it| !it.is_detached) {
            let others_before =
                anchor.index - usize::from(from.is_some_and(|it| anchor.index > it));
            let index = if Some(anchor.index) == from {
                to
            } else {
                Some(others_before + usize::from(to.is_some_and(|to| to <= others_before)))
            };
            match index.filter(|index| *index < self.rows.len()) {
                Some(index) => (anchor.rows, anchor.index) = (self.rows.clone(), index),
                None => anchor.is_detached = true,
            }
        }
    }

    /// Returns the identifier of the slide on a page, given by its file name, and follows it from
    /// now on.
    pub fn track(&mut self, deck: &ParsedDeck, page: &str) -> Option<SlideId> {
        let row = deck.find_row(deck.find_slide(page)?)?;
        let rows = &deck.table.as_ref()?.rows;
        let index = rows.iter().position(|it| it.row == row.row)?;
        Some(self.track_all(deck)[index])
    }

    /// Returns the identifiers of all rows of the table, in order, and follows them from now on.
    pub fn track_all(&mut self, deck: &ParsedDeck) -> Vec<SlideId> {
        self.update(deck);
        let attached = self.anchors.iter().filter(|(_, it)| !it.is_detached);
        let known: BTreeMap<usize, SlideId> = attached.map(|(id, it)| (it.index, *id)).collect();
        // An open page can outlive `synod watch`. With a counter, or a hash of one row, its
        // identifiers could then mean other slides.
        let mut table = DefaultHasher::new();
        self.rows.hash(&mut table);
        let id_of = |index| {
            known
                .get(&index)
                .copied()
                .unwrap_or_else(|| self.add_anchor(index, table.clone()))
        };
        (0..deck.table.as_ref().map_or(0, |it| it.rows.len()))
            .map(id_of)
            .collect()
    }

    fn add_anchor(&mut self, index: usize, mut hasher: DefaultHasher) -> SlideId {
        index.hash(&mut hasher);
        let mut id = SlideId(hasher.finish() as u32);
        while self.is_known(id) {
            id.0 = id.0.wrapping_add(1);
        }
        let anchor = SlideAnchor {
            rows: self.rows.clone(),
            index,
            is_detached: false,
        };
        self.anchors.insert(id, anchor);
        id
    }

    /// Returns whether this tracker has issued `id`.
    pub fn is_known(&self, id: SlideId) -> bool {
        self.anchors.contains_key(&id)
    }

    /// Returns the slide in the version of the last update, unless it is removed or hidden.
    pub fn find_slide<'d>(&self, id: SlideId, deck: &'d ParsedDeck) -> Option<&'d Slide> {
        deck.find_slide_in_row(deck.table.as_ref()?.rows.get(self.find_index(id)?)?)
    }

    /// Returns the position of a slide among all rows, unless it is removed.
    pub fn find_index(&self, id: SlideId) -> Option<usize> {
        let anchor = self.anchors.get(&id).filter(|it| !it.is_detached)?;
        Some(anchor.index)
    }
}

impl SlideAnchor {
    fn find_index_in(&self, rows: &[Cells]) -> Option<usize> {
        let cells = &self.rows[self.index];
        let count = |rows: &[Cells], cells: &Cells| rows.iter().filter(|it| *it == cells).count();

        // Equal rows can only be told apart by their order, and only while none of them is missing.
        if count(rows, cells) >= count(&self.rows, cells) {
            let mut equal = (0..rows.len()).filter(|index| rows[*index] == *cells);
            return equal.nth(count(&self.rows[..self.index], cells));
        }
        // A new row in the place of a removed slide is another slide.
        if self.is_detached {
            return None;
        }

        // With the same number of rows, a changed row at the same index is taken to be the slide
        // after an edit.
        let is_new = |row: &Cells| count(rows, row) > count(&self.rows, row);
        if rows.len() == self.rows.len() {
            let row = &rows[self.index];
            if row == cells || is_new(row) {
                return Some(self.index);
            }
        }

        // Another program can edit and move a slide in one save. Then its heading has to do.
        let heading = heading_cell(cells)?;
        rows.iter()
            .position(|row| heading_cell(row) == Some(heading) && is_new(row))
    }
}

/// Returns the cells that are not empty, except those that change when a slide is moved or hidden.
fn identifying_cells(row: &RawSlide) -> Cells {
    let ignored = [SlideColumn::State, SlideColumn::Page, SlideColumn::Hidden];
    let ignored = ignored.map(SlideColumn::name);
    (row.cells.iter())
        .filter(|(column, text)| !text.is_empty() && !ignored.contains(*column))
        .map(|(column, text)| (*column, text.clone()))
        .collect()
}

fn heading_cell(cells: &Cells) -> Option<&(&'static str, String)> {
    let find = |column: SlideColumn| cells.iter().find(|(name, _)| *name == column.name());
    find(SlideColumn::Headline).or_else(|| find(SlideColumn::Title))
}
