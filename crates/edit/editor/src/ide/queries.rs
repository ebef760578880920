//! The queries with which the language server asks a [`Workspace`] about a position: the name of a
//! file in the deck, and a byte offset in its text. None of them changes the workspace.

use crate::Workspace;
use crate::ide::complete::{self, Completion};
use crate::ide::hover::{self, Hover};
use crate::ide::rename::{self, RenameTarget};
use crate::ide::{TextEdit, symbols};
use diagnostic::Span;

impl Workspace {
    /// Returns the words that the author could type at a position.
    pub fn completions_at(&self, file: &str, offset: usize) -> Vec<Completion> {
        complete::completions_at(&self.inputs, file, offset)
    }

    /// Returns the explanation of the word at a position.
    pub fn hover_at(&self, file: &str, offset: usize) -> Option<Hover> {
        hover::hover_at(&self.inputs, file, offset)
    }

    /// Returns the definitions of the name at a position.
    pub fn find_definitions(&self, file: &str, offset: usize) -> Vec<Span> {
        symbols::find_definitions(&self.inputs, file, offset)
    }

    /// Returns the references to the name at a position.
    pub fn find_references(&self, file: &str, offset: usize) -> Vec<Span> {
        symbols::find_references(&self.inputs, file, offset)
    }

    /// Returns the name at a position, if it can be renamed.
    pub fn rename_target(&self, file: &str, offset: usize) -> Option<RenameTarget> {
        rename::rename_target(&self.inputs, file, offset)
    }

    /// Returns the edits that rename the name at a position throughout the deck, or the reason why
    /// it cannot be renamed. The code editor applies them, because it owns the unsaved text.
    pub fn edits_for_rename(
        &self,
        file: &str,
        offset: usize,
        new_name: &str,
    ) -> Result<Vec<TextEdit>, String> {
        rename::rename_symbol_at(&self.inputs, file, offset, new_name)
    }
}
