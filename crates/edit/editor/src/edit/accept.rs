//! Brings the `changes` of stories up to date, by request or together with an edit that alters
//! their runs.

use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use generator::site::read::deck_files::SCENES_FILE;
use serde::Deserialize;
use verify::authoring::accept::find_outdated_sentences;

/// A request to write down what each sentence of a story changes.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AcceptStoryRequest {
    /// The name of the scene.
    pub scene: String,
}

impl Edit for AcceptStoryRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        write_changes(transaction, deck, std::slice::from_ref(&self.scene))?;
        Ok(EditOutcome::from_scene_name(&self.scene))
    }
}

/// Accepts the runs that the stories of these scenes have with the patches so far.
///
/// # Errors
///
/// If `scenes.toml` is not text.
pub fn accept_patched_stories(
    transaction: &mut Transaction<'_>,
    scenes: &[String],
) -> Result<(), EditError> {
    if scenes.is_empty() {
        return Ok(());
    }
    let patched = transaction.with_patched_deck(|inputs| ParsedDeck::parse(inputs, None));
    write_changes(transaction, &patched, scenes)
}

/// `deck` must have been parsed from the files as the transaction has them now.
fn write_changes(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    names: &[String],
) -> Result<(), EditError> {
    let scenes = deck.content.scenes.iter();
    let mut edits: Vec<_> = scenes
        .filter(|scene| names.contains(&scene.parsed.name))
        .flat_map(find_outdated_sentences)
        .map(|sentence| sentence.edit)
        .map(|(span, text)| (span.range, text))
        .collect();
    edits.sort_by_key(|(range, _)| range.start);
    transaction.edit_text(SCENES_FILE, &edits)
}
