//! The ways in which a request from the editor can fail.

use serde::{Deserialize, Serialize};

/// The reason why a request has failed. The deck is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum EditError {
    /// Somebody else has changed the same text in the meantime.
    Conflict {
        /// Their version.
        current: String,
        /// A text that has both changes, unless the value is no text. Where both have changed the
        /// same words, it has the author's.
        merged: Option<String>,
        /// The same with their words in those places.
        merged_with_other: Option<String>,
        /// Whether both have changed the same words, so that the author has to choose.
        needs_choice: bool,
    },
    /// The request is impossible, or would break the deck.
    Rejected {
        /// The reasons; at least one.
        problems: Vec<Problem>,
    },
}

/// An error or a warning about the deck, or another reason for rejecting a request. Only the former
/// have a file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Problem {
    /// The problem, in one sentence.
    pub message: String,
    /// How to fix it.
    pub remedy: Option<String>,
    /// Whether it is only advice.
    pub is_warning: bool,
    /// The path of the file within the deck.
    pub file: Option<String>,
    /// The line in that file, or the row of a spreadsheet, from 1.
    pub line: Option<usize>,
    /// In the table of slides, the row, from 0.
    pub row: Option<usize>,
    /// In a TOML file, the path of the key, such as `scene`, `vote`, `story`.
    pub setting: Vec<String>,
    /// In a story, the position of the sentence, from 0.
    pub sentence: Option<usize>,
    /// Whether it is about the `changes` of a sentence, so that accepting the story solves it.
    #[serde(default)]
    pub can_accept: bool,
    /// The slide concerned, if a request has caused the problem.
    pub slide: Option<SlideLink>,
    /// A fix that takes one click.
    pub replacement: Option<Replacement>,
    /// A scene that replays the run that breaks a claim, as TOML for `scenes.toml`.
    pub counterexample: Option<String>,
    /// The name of a scene whose story fits the cast, if that of this scene does not.
    pub other_scene: Option<String>,
    /// The message as a terminal shows it.
    pub details: String,
}

/// A reference to a slide that readers see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SlideLink {
    /// The file name of its page.
    pub page: String,
    /// Its headline or title, without markup.
    pub name: String,
}

/// A wrong word, and the words that could replace it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Replacement {
    /// The word as it was typed.
    pub word: String,
    /// The candidates; at least one.
    pub candidates: Vec<String>,
}

impl EditError {
    /// Creates a conflict about a value that cannot be merged.
    pub fn from_other_value(current: String) -> EditError {
        EditError::Conflict {
            current,
            merged: None,
            merged_with_other: None,
            needs_choice: true,
        }
    }

    /// Creates a rejection whose reason is not located in any file.
    pub fn from_message(message: impl Into<String>) -> EditError {
        let problem = Problem {
            message: message.into(),
            ..Problem::default()
        };
        EditError::Rejected {
            problems: vec![problem],
        }
    }
}
