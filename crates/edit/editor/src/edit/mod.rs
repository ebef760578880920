//! The edits that an author can make, and the queries that prepare them.
//!
//! An edit only patches files. Parsing, validation, writing and undo are the same for all edits.

pub mod accept;
pub mod animation;
pub mod cell;
pub mod claims;
pub mod fields;
pub mod file;
pub mod image;
pub mod keys;
pub mod leave_out;
pub mod model_check;
mod moved_slides;
pub mod pdf;
pub mod protocols;
pub mod question;
mod scenes;
mod services;
pub mod shortest_path;
mod slide_table;
pub mod slides;
pub mod story;
pub mod suggest;
mod template;
pub mod text;
pub mod violation;

use crate::error::EditError;
use crate::merge::text::{Merged, Versions};
use crate::parsed::ParsedDeck;
use crate::slide_tracker::SlideMove;
use crate::transaction::Transaction;
use simulation::world::World;

/// A request that changes the files of a deck.
pub trait Edit {
    /// Returns the path of the page on which the edit was made, if it is about a page.
    fn page(&self) -> Option<&str> {
        None
    }

    /// Whether the edit changes the translation if its page is in another language.
    fn applies_to_translations(&self) -> bool {
        false
    }

    /// Patches the files. `deck` is their parsed form from before the transaction.
    ///
    /// # Errors
    ///
    /// If the edit does not fit the deck. Patches that were already made are then rolled back.
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError>;
}

/// Describes an applied edit, for its author and for validation.
pub struct EditOutcome {
    /// Tells the author where the edit is: `slides.tsv, column title`.
    pub label: String,
    /// A scene whose claims or possible runs have changed. It is searched while the author waits.
    pub scene_to_search: Option<String>,
    /// The state in which the slide of the page has to open.
    pub expected_opening: Option<World>,
    /// The slide that has been added, moved or removed.
    pub moved_slide: Option<SlideMove>,
}

impl EditOutcome {
    /// Creates the outcome of an edit that only has to leave the deck without new errors.
    pub fn new(label: impl Into<String>) -> EditOutcome {
        EditOutcome {
            label: label.into(),
            scene_to_search: None,
            expected_opening: None,
            moved_slide: None,
        }
    }

    /// Like [`Self::new`], for an edit to the keys of a scene.
    pub fn from_scene_name(scene: &str) -> EditOutcome {
        EditOutcome::new(format!("scenes.toml, scene.{scene}"))
    }
}

/// Refuses a `text` that was typed over `before`, if another program has changed that. The editor
/// then shows the merged text and sends it, because more may have been typed in the meantime.
fn check_unchanged(
    current: String,
    before: &str,
    text: &str,
    merge: impl FnOnce(Versions<&str>) -> Merged<String>,
) -> Result<(), EditError> {
    // A request is repeated if its response got lost, and then finds its own text.
    if current == before || current == text {
        return Ok(());
    }
    let merged = merge(Versions {
        base: before,
        wanted: text,
        current: &current,
    });
    Err(EditError::Conflict {
        current,
        merged: Some(merged.own),
        merged_with_other: Some(merged.other),
        needs_choice: merged.has_conflict,
    })
}
