//! Writes paths for people, in the same way on every system.

use std::path::{MAIN_SEPARATOR, Path};

pub trait ShownPath {
    /// Returns the path with `/` between its parts. Windows understands that, too, and a message
    /// can then be compared or pasted anywhere.
    fn shown(&self) -> String;
}

impl ShownPath for Path {
    fn shown(&self) -> String {
        let text = self.to_string_lossy();
        // After this prefix, Windows takes a slash for a part of a name.
        if text.starts_with(r"\\?\") {
            return text.into_owned();
        }
        text.replace(MAIN_SEPARATOR, "/")
    }
}
