//! The deck that is being edited: its files, and the requests that read or change them.
//!
//! `synod watch`, the language server and the studio are hosts around a [`Workspace`]. It does no
//! input or output itself.

pub mod api;
pub mod edit;
pub mod ide;
pub mod live;
pub mod slice;
pub mod starter;

use crate::site::Inputs;
use crate::workspace::api::{Edits, FileChange, Write};
use crate::workspace::starter::Lesson;
use serde_json::Value;

/// The owner of a deck that is being edited.
pub struct Workspace {
    /// The current files of the deck, and the options with which it is built.
    inputs: Inputs,
    edits: Edits,
}

impl Workspace {
    /// Creates a workspace without files. Authors can copy slides from `lessons`.
    pub fn new(lessons: &[Lesson]) -> Workspace {
        Workspace {
            inputs: Inputs::default(),
            edits: Edits::new(lessons),
        }
    }

    /// Returns the current files of the deck.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// Replaces the files with those that the host has read.
    pub fn set_inputs(&mut self, inputs: Inputs) {
        self.update_inputs(|current| *current = inputs);
    }

    /// Changes the files in place. Every change to them goes through here.
    pub fn update_inputs(&mut self, update: impl FnOnce(&mut Inputs)) {
        update(&mut self.inputs);
    }

    /// Handles a request from the editor, given as JSON. If it changes files, `write` saves them
    /// first, and can refuse. Returns the response, and whether files have changed.
    pub fn handle_request(&mut self, request: &[u8], write: &mut Write<'_>) -> (Value, bool) {
        let mut saved = Vec::new();
        let save = &mut |changes: &[FileChange]| write(changes).map(|()| saved = changes.to_vec());
        let response = self.edits.answer(save, &self.inputs, request);

        self.update_inputs(|inputs| {
            for FileChange { name, after, .. } in saved {
                match after {
                    Some(bytes) => inputs.content.files.insert(name, bytes),
                    None => inputs.content.files.remove(&name),
                };
            }
        });
        response
    }
}
