//! The help text of a diagnostic, with an optional replacement that editors offer as a quick fix.

use std::fmt;
use std::ops::Deref;

/// A hint on how to fix a problem.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Help {
    /// The text after `help:`.
    pub text: String,
    /// The quick fix, if replacing one word solves the problem.
    pub instead: Option<Suggestion>,
}

/// A wrong word within the span of a diagnostic, and its possible replacements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The word to replace.
    pub of: String,
    /// The most likely replacement, if there is one.
    pub meant: Option<String>,
    /// All names that are valid here. Empty if the word is not a name from a list.
    pub known: Vec<String>,
}

impl Help {
    /// Suggests replacing `word`, within the diagnostic's span, with `replacement`.
    pub fn with_replacement(mut self, word: &str, replacement: impl Into<String>) -> Help {
        self.instead = Some(Suggestion {
            of: word.to_string(),
            meant: Some(replacement.into()),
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
