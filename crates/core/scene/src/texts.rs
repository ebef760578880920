//! Turns the Markdown in the keys of a scene into HTML, in the language of its page.

use crate::ParsedScene;
use crate::exercise::Exercise;
use markup::caption::Caption;
use markup::caption::tree::Kind;
use std::collections::BTreeMap;
use std::sync::Arc;
use story::Beat;
use table::toml_reader::Spanned;

/// The rendered texts of a scene that plays, by their Markdown.
#[derive(Clone, Debug, Default)]
pub struct SceneTexts {
    /// The introduction that its protocol addresses to readers.
    pub introduction: Arc<Caption>,
    /// The author's sentences in the story.
    pub sentences: BTreeMap<String, Arc<Caption>>,
    /// Whether they are translations of their Markdown.
    pub is_translated: bool,
    /// The HTML of its answers, its controls and its exercise.
    others: BTreeMap<String, String>,
}

impl SceneTexts {
    /// Renders each text of a scene. `introductions` has those of the protocols, by name.
    pub fn render(
        scene: &ParsedScene,
        introductions: &BTreeMap<&str, Arc<Caption>>,
        is_translated: bool,
        mut render: impl FnMut(&Spanned<String>) -> Caption,
    ) -> SceneTexts {
        let Some(play) = scene.play() else {
            return SceneTexts::default();
        };

        let mut sentences = BTreeMap::new();
        for text in play
            .story()
            .beats
            .iter()
            .filter_map(|beat| beat.say.as_ref())
        {
            sentences.insert(text.value.clone(), Arc::new(render(text)));
        }

        let mut others = BTreeMap::new();
        let questions = scene.exercise().into_iter().flat_map(Exercise::texts);
        for text in play.answer_and_control_texts().chain(questions) {
            others.insert(text.value.clone(), render(text).html);
        }

        let introduction = introductions.get(play.protocol());
        SceneTexts {
            introduction: introduction.cloned().unwrap_or_default(),
            sentences,
            is_translated,
            others,
        }
    }

    /// Returns the author's sentence for a beat of the story, if it has one.
    pub fn sentence_of(&self, beat: &Beat) -> Option<&Caption> {
        Some(self.sentences.get(&beat.say.as_ref()?.value)?)
    }

    /// Returns the plain text of the author's sentence for a beat, if the source cannot serve as
    /// that: a formula becomes its characters, images and speaker notes are left out, and a
    /// translation replaces it.
    pub(crate) fn plain_text_of(&self, beat: &Beat) -> Option<String> {
        let sentence = self.sentence_of(beat)?;
        let has_notes = beat.say.as_ref()?.value.contains(":::");
        let has_other_text = sentence
            .tree
            .has(|kind| matches!(kind, Kind::Formula(_) | Kind::Image(_)));
        (has_other_text || has_notes || self.is_translated).then(|| sentence.text.clone())
    }

    /// Returns the HTML of an answer, a control or a part of the exercise.
    pub fn html_of(&self, markdown: &Spanned<String>) -> &str {
        self.others.get(&markdown.value).map_or("", String::as_str)
    }
}
