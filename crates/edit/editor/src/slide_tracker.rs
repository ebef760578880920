//! Follows slides through the versions of a deck. The table has no identifier for them: moving a
//! slide can change its page and its number, and editing it can change any other cell.
//!
//! So each slide has an anchor: its index in the last version that had it. After a move by the
//! editor, the new index is computed. After any other change, the rows of the two versions are
//! matched. A slide that is gone keeps its anchor, and gets its identifier back if its row returns.

use crate::merge::match_rows::{Row, list_destinations, match_rows};
use crate::parsed::ParsedDeck;
use deck::columns::SlideColumn;
use deck::slides::{RawSlide, Slide};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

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
    rows: Arc<[Row]>,
    anchors: BTreeMap<SlideId, SlideAnchor>,
}

/// The last known position of a slide.
struct SlideAnchor {
    /// The rows of the last version that had the slide.
    rows: Arc<[Row]>,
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

    /// Looks all slides up in a version of the deck that another program has saved.
    pub fn update(&mut self, deck: &ParsedDeck) {
        self.follow_rows(deck, match_rows);
    }

    fn follow_rows(&mut self, deck: &ParsedDeck, find: fn(&[Row], &[Row]) -> Vec<Option<usize>>) {
        let rows = identifying_rows(deck);
        if rows == self.rows {
            return;
        }

        let sources = find(&self.rows, &rows);
        let destinations = list_destinations(&sources, self.rows.len());
        let mut added: Vec<usize> = (0..rows.len())
            .filter(|index| sources[*index].is_none())
            .collect();
        for anchor in self.anchors.values_mut() {
            let new_index = match anchor.current_index() {
                Some(index) => destinations[index],
                None => {
                    let cells = &anchor.rows[anchor.index];
                    let returned = added.iter().position(|index| rows[*index] == *cells);
                    returned.map(|position| added.remove(position))
                }
            };
            match new_index {
                Some(index) => anchor.attach(&rows, index),
                None => anchor.is_detached = true,
            }
        }
        self.rows = rows;
    }

    /// Like [`Self::update`], for a version that differs by a known move. This also tells equal
    /// slides apart.
    pub fn update_after_move(&mut self, deck: &ParsedDeck, slide_move: SlideMove) {
        self.rows = identifying_rows(deck);
        for anchor in self.anchors.values_mut() {
            let Some(old_index) = anchor.current_index() else {
                continue;
            };
            match slide_move.new_index(old_index) {
                Some(index) if index < self.rows.len() => anchor.attach(&self.rows, index),
                _ => anchor.is_detached = true,
            }
        }
    }

    /// Returns the identifier of the slide on a page, given by its file name, and follows it from
    /// now on.
    pub fn track(&mut self, deck: &ParsedDeck, page: &str) -> Option<SlideId> {
        let row = deck.find_row(deck.find_slide(page)?)?;
        let rows = &deck.table.as_ref()?.rows;
        let index = rows.iter().position(|other| other.row == row.row)?;
        Some(self.track_all(deck)[index])
    }

    /// Returns the identifiers of all rows of the table, in order, and follows them from now on.
    /// Whatever has changed since the last update is the editor's work.
    pub fn track_all(&mut self, deck: &ParsedDeck) -> Vec<SlideId> {
        self.follow_rows(deck, match_edited_rows);
        let ids_by_index: BTreeMap<usize, SlideId> = self
            .anchors
            .iter()
            .filter_map(|(id, anchor)| Some((anchor.current_index()?, *id)))
            .collect();

        // New identifiers hash the whole table, because an open page can outlive `synod watch`.
        // With a counter, or a hash of one row, its identifiers could then mean other slides.
        let mut table_hasher = DefaultHasher::new();
        self.rows.hash(&mut table_hasher);

        (0..self.rows.len())
            .map(|index| match ids_by_index.get(&index) {
                Some(id) => *id,
                None => self.add_anchor(index, table_hasher.clone()),
            })
            .collect()
    }

    /// Issues an identifier for the row at `index`. `hasher` has already hashed the table.
    fn add_anchor(&mut self, index: usize, mut hasher: DefaultHasher) -> SlideId {
        index.hash(&mut hasher);
        let mut number = hasher.finish() as u32;
        while self.is_known(SlideId(number)) {
            number = number.wrapping_add(1);
        }

        let id = SlideId(number);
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
        let table = deck.table.as_ref()?;
        let row = table.rows.get(self.find_index(id)?)?;
        deck.find_slide_in_row(row)
    }

    /// Returns the position of a slide among all rows, unless it is removed.
    pub fn find_index(&self, id: SlideId) -> Option<usize> {
        self.anchors.get(&id)?.current_index()
    }
}

impl SlideMove {
    /// Returns where the slide at `index` is after the move, unless it has been removed.
    pub(crate) fn new_index(self, mut index: usize) -> Option<usize> {
        if self.from == Some(index) {
            return self.to;
        }

        // Taking the moved slide out pulls up those after it, and inserting it pushes them down.
        if self.from.is_some_and(|from| from < index) {
            index -= 1;
        }
        if self.to.is_some_and(|to| to <= index) {
            index += 1;
        }
        Some(index)
    }
}

impl SlideAnchor {
    /// Returns the index of the slide in the current version, unless it is missing there.
    fn current_index(&self) -> Option<usize> {
        if self.is_detached {
            None
        } else {
            Some(self.index)
        }
    }

    fn attach(&mut self, rows: &Arc<[Row]>, index: usize) {
        self.rows = Arc::clone(rows);
        self.index = index;
        self.is_detached = false;
    }
}

/// An edit never puts one slide in the place of another, but it may replace every word of a slide.
fn match_edited_rows(old: &[Row], new: &[Row]) -> Vec<Option<usize>> {
    let mut sources = match_rows(old, new);
    if old.len() == new.len() {
        let destinations = list_destinations(&sources, old.len());
        for index in (0..old.len()).filter(|index| destinations[*index].is_none()) {
            sources[index].get_or_insert(index);
        }
    }
    sources
}

fn identifying_rows(deck: &ParsedDeck) -> Arc<[Row]> {
    let rows = deck.table.iter().flat_map(|table| &table.rows);
    rows.map(identifying_cells).collect()
}

/// Returns the cells that are not empty, except those that change when a slide is moved or hidden.
fn identifying_cells(row: &RawSlide) -> Row {
    let ignored = [SlideColumn::State, SlideColumn::Page, SlideColumn::Hidden];
    let ignored = ignored.map(SlideColumn::name);
    row.cells
        .iter()
        .filter(|(column, text)| !text.is_empty() && !ignored.contains(*column))
        .map(|(column, text)| (column.to_string(), text.clone()))
        .collect()
}
