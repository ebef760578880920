//! Advice on how to fix a problem: a sentence and, where that is enough, the word to write instead.

use std::fmt;
use std::ops::Deref;

/// How to fix a problem.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Help {
    /// The advice, for people.
    pub text: String,
    /// If replacing a word is all there is to do: that word. Editors offer to do it.
    pub instead: Option<Instead>,
}

/// A word at the place of a problem, and what could stand there instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Instead {
    /// The word as written.
    pub of: String,
    /// What was probably meant.
    pub meant: Option<String>,
    /// Everything that could stand there, if that is a list of names.
    pub known: Vec<String>,
}

impl Help {
    /// Adds the text that replaces `word` in the place of the problem.
    pub fn instead(mut self, word: &str, write: impl Into<String>) -> Help {
        self.instead = Some(Instead {
            of: word.to_string(),
            meant: Some(write.into()),
            known: Vec::new(),
        });
        self
    }
}

impl Deref for Help {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Help {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text)
    }
}

impl<T: Into<String>> From<T> for Help {
    fn from(text: T) -> Help {
        Help {
            text: text.into(),
            instead: None,
        }
    }
}
