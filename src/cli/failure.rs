//! The reason why a command failed.

/// The reason why a command failed.
pub(crate) enum Failure {
    /// Errors in the content, which have already been reported.
    Content,
    /// A system error; the message contains the path.
    System(String),
}

impl Failure {
    /// Returns the message of a system error; it is empty for errors in the content.
    pub fn into_message(self) -> String {
        match self {
            Failure::Content => String::new(),
            Failure::System(message) => message,
        }
    }

    /// Appends a note to the message of a system error.
    pub fn with_note(self, note: &str) -> Failure {
        match self {
            Failure::Content => Failure::Content,
            Failure::System(message) => Failure::System(format!("{message}; {note}")),
        }
    }
}
