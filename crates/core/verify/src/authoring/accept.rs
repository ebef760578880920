//! Turns the run of a story into edits that bring the `changes` of its sentences up to date.

use crate::authoring::story_source::{self, TextEdit};
use scene::Scene;
use story::changes::named_registers;

/// A sentence whose `changes` differ from what happens during it.
pub struct OutdatedSentence {
    /// Its position in the story, from 0.
    pub index: usize,
    /// Its text, in Markdown.
    pub say: String,
    /// The entries that it has.
    pub old: Vec<String>,
    /// The entries that it should have.
    pub new: Vec<String>,
    /// The edit of `scenes.toml` that replaces them.
    pub edit: TextEdit,
}

/// Lists the sentences of a scene whose `changes` are missing, incomplete or wrong.
pub fn find_outdated_sentences(scene: &Scene) -> Vec<OutdatedSentence> {
    let Some(play) = scene.play().filter(|play| !play.is_scripted()) else {
        return Vec::new();
    };
    let states = play.story_states();
    let sentences = story_source::parse_source_sentences(scene).into_iter();

    let mut outdated = Vec::new();
    for (index, source) in sentences.take(play.story().beats.len()).enumerate() {
        // An author may have added a register that has no label.
        let named = named_registers(&source.changes, play.rules());
        let is_listed = |register| play.has_label(register) || named.contains(&register);
        let new = states.format_changes(index, &is_listed);
        if new != source.sentence.changes {
            outdated.push(OutdatedSentence {
                index,
                edit: source.edit_to_set_changes(&new),
                say: source.sentence.say,
                old: source.sentence.changes,
                new,
            });
        }
    }
    outdated
}
