//! Identifies a search for its author.

use scene::play::Play;
use std::fmt::{self, Display};

/// What is searched.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Subject<'a> {
    /// A protocol from its initial state, by its name.
    Protocol(&'a str),
    /// A scene or one of its variants, by its name.
    Scene(&'a str, &'a Play),
}

/// One question about a protocol or a scene.
#[derive(Clone, Debug)]
pub(crate) struct SearchId<'a> {
    pub subject: Subject<'a>,
    /// The question, such as `what readers can do`.
    pub description: String,
}

impl<'a> SearchId<'a> {
    pub fn new(subject: Subject<'a>, description: impl Into<String>) -> SearchId<'a> {
        SearchId {
            subject,
            description: description.into(),
        }
    }

    /// Returns the name under which its progress is reported.
    pub fn title(&self) -> String {
        format_title(&self.subject.to_string(), &self.description)
    }
}

impl Display for Subject<'_> {
    /// Writes `paxos` for a protocol, and `prepare (paxos)` for a scene.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Subject::Protocol(name) => f.write_str(name),
            Subject::Scene(name, play) => write!(f, "{name} ({})", play.protocol()),
        }
    }
}

/// The library's events and verdicts have these parts only as text, so both get their title here.
pub(crate) fn format_title(subject: &str, description: &str) -> String {
    format!("{subject}: {description}")
}
