//! Turns what an author asks about a run into the question of its slide.

use crate::scene::record::linked;
use crate::site::Inputs;
use crate::table::strings::KeyValue;
use crate::workspace::edit::fields::{Spot, texts};
use crate::workspace::edit::story::{Recorded, content, nothing, on_page, tell};
use crate::workspace::edit::text::{Changed, Refusal, checked, with_keys, written_at};
use crate::workspace::slice::SCENES;
use serde::Deserialize;
use std::collections::BTreeMap;

/// A question that readers answer before they see the run.
#[derive(Debug, Deserialize)]
pub struct Question {
    /// The page.
    pub page: String,
    /// The end of its address, which holds the run.
    pub run: String,
    /// The question, in Markdown.
    pub question: String,
    /// The answers.
    pub answers: Vec<String>,
    /// The position of the right one.
    pub right: usize,
    /// The condition that makes it right at the end of the run. Empty if the question is about an
    /// idea.
    pub when: String,
}

/// Gives a slide a question. A run that somebody has played becomes its story.
///
/// # Errors
///
/// If the deck could no longer be built, such as when several answers are right.
pub fn put(deck: &Inputs, asked: &Question) -> Result<Changed, Refusal> {
    let content = content(deck);
    let (scene, play) = on_page(&content, &asked.page).ok_or_else(nothing)?;
    let mut files = BTreeMap::new();
    if !linked(play, &asked.run).is_told() {
        let recorded = Recorded {
            page: asked.page.clone(),
            run: asked.run.clone(),
            sentences: None,
        };
        files = tell(deck, &recorded)?.files;
    }
    let mut after = deck.clone();
    after.content.files.extend(files.clone());

    let answers = asked.answers.iter().enumerate().map(|(nth, say)| {
        let say = ("say".to_string(), KeyValue::Text(say.clone()));
        let right = match asked.when.as_str() {
            "" => ("right", KeyValue::Truth(true)),
            when => ("when", KeyValue::Text(when.to_string())),
        };
        let right = (nth == asked.right).then_some((right.0.to_string(), right.1));
        [say].into_iter().chain(right).collect()
    });
    let keys: &[&str] = &["scene", &scene.name, "guess"];
    let guess = KeyValue::Tables(answers.collect());
    let scenes = with_keys(&after, SCENES, &[(keys, guess)])?;
    files.insert(SCENES.to_string(), scenes);

    // The question stands on the slide, and the headline comes with the answer.
    let now = texts(deck, &asked.page).unwrap_or_default();
    let is_question =
        |spot: &Spot| matches!(spot, Spot::Cell { column, .. } if column == "question");
    if let Some(text) = now.iter().find(|text| is_question(&text.spot)) {
        files.extend(written_at(deck, &now, &text.spot, &asked.question)?);
    }
    let place = format!("scenes.toml, scene.{}", scene.name);
    checked(deck, &asked.page, files, place)
}
