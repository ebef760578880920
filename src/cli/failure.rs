//! The reason why a command failed.

/// The reason why a command failed.
#[derive(Clone)]
pub(crate) enum Failure {
    /// Errors in the content, which have already been reported.
    Content,
    /// An argument that is invalid, although the command line has the right form.
    Usage(String),
    /// A system error; the message contains the path.
    System(String),
}

impl Failure {
    /// Returns its message, which is empty for errors in the content.
    pub fn into_message(self) -> String {
        match self {
            Failure::Content => String::new(),
            Failure::Usage(message) | Failure::System(message) => message,
        }
    }

    /// Appends a note to the message of a system error.
    pub fn with_note(self, note: &str) -> Failure {
        match self {
            Failure::System(message) => Failure::System(format!("{message}; {note}")),
            other => other,
        }
    }
}
