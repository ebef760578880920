//! Gives a slide a question about a run, with its answers.

use crate::edit::fields::find_cell_field;
use crate::edit::story::write_run_as_story;
use crate::edit::text::write_text_field;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use patch::toml_value::KeyValue;
use scene::schema::SceneKey;
use serde::Deserialize;
use verify::authoring::record::run_from_url_or_opening;

/// A request to set the question that readers answer before they see a run.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetQuestionRequest {
    /// The path of the page.
    pub page: String,
    /// The fragment of its URL, which holds the run. Unless that is the story, it replaces it.
    pub run: String,
    /// The question, in Markdown.
    pub question: String,
    /// The answers, in Markdown.
    pub answers: Vec<String>,
    /// The index of the right answer.
    pub right: usize,
    /// The condition that makes it right at the end of the run. Empty if the question is about an
    /// idea.
    pub when: String,
}

impl Edit for SetQuestionRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, play) = deck.find_playing_scene(&self.page)?;
        if !run_from_url_or_opening(play, &self.run).only_follows_story() {
            write_run_as_story(transaction, scene, play, &self.run, None)?;
        }
        transaction.set_scene_key(&scene.parsed.name, SceneKey::Guess, &self.answers_as_toml())?;

        if let Some(field) = find_cell_field(deck, &self.page, SlideColumn::Question) {
            write_text_field(transaction, &[], &field.location, &self.question)?;
        }
        Ok(EditOutcome::from_scene_name(&scene.parsed.name))
    }
}

impl SetQuestionRequest {
    fn answers_as_toml(&self) -> KeyValue {
        let mark = match self.when.as_str() {
            "" => ("right".to_string(), KeyValue::Truth(true)),
            when => ("when".to_string(), KeyValue::Text(when.to_string())),
        };
        let tables = self.answers.iter().enumerate().map(|(index, answer)| {
            let mut entries = vec![("say".to_string(), KeyValue::Text(answer.clone()))];
            if index == self.right {
                entries.push(mark.clone());
            }
            entries
        });
        KeyValue::Tables(tables.collect())
    }
}
