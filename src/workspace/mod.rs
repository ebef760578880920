//! The deck that is being edited: its files, and the requests that read or change them.
//!
//! `synod watch`, the language server and the studio are hosts around a [`Workspace`]. It does no
//! input or output itself.

pub mod api;
pub mod deck_files;
pub mod edit;
pub mod ide;
pub mod live;
pub mod rebuild;
pub mod slice;
pub mod starter;

use crate::site::Inputs;
use crate::site::preview::{Preview, PreviewCache};
use crate::workspace::api::{Edits, FileChange, Write};
use crate::workspace::rebuild::{Build, Rebuilder, SearchJob, SearchOutcome};
use crate::workspace::starter::Lesson;
use serde_json::Value;
use std::sync::Arc;

/// The owner of a deck that is being edited.
pub struct Workspace {
    /// The current files of the deck, and the options with which it is built.
    inputs: Inputs,
    rebuilder: Rebuilder,
    previews: PreviewCache,
    edits: Edits,
}

impl Default for Workspace {
    fn default() -> Workspace {
        Workspace::new(&[])
    }
}

impl Workspace {
    /// Creates a workspace without files. Authors can copy slides from `lessons`.
    pub fn new(lessons: &[Lesson]) -> Workspace {
        Workspace {
            inputs: Inputs::default(),
            rebuilder: Rebuilder::default(),
            previews: PreviewCache::default(),
            edits: Edits::new(lessons),
        }
    }

    /// Replaces the lessons from which authors can copy slides.
    pub fn set_lessons(&mut self, lessons: &[Lesson]) {
        self.edits.lessons = lessons.to_vec();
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

/// Builds. The module [`rebuild`] describes how a host drives them.
impl Workspace {
    /// Returns whether the files have changed since the last rebuild.
    pub fn needs_rebuild(&self) -> bool {
        self.rebuilder.needs_rebuild(&self.inputs)
    }

    /// Builds the deck without waiting for searches, and updates [`Workspace::search_job`].
    pub fn rebuild(&mut self) -> Build {
        self.rebuilder.rebuild(&self.inputs)
    }

    /// Returns the job that the host should be running in the background.
    pub fn search_job(&self) -> Option<&SearchJob> {
        self.rebuilder.search_job()
    }

    /// Stores the outcome of a search job. The next rebuild reports it.
    pub fn finish_search(&mut self, outcome: SearchOutcome) {
        self.rebuilder.finish_search(outcome);
    }

    /// Renders only the slides at `paths`, which is much faster than a rebuild.
    pub fn preview_slides(&mut self, paths: &[String]) -> Preview {
        let inputs = self.inputs_with_cached_results();
        let pages = self.previews.render_slides(&inputs, paths);
        Preview { inputs, pages }
    }

    /// Returns a copy of the files with all search results, including those not saved yet.
    pub fn inputs_with_cached_results(&self) -> Arc<Inputs> {
        self.rebuilder.with_cached_results(&self.inputs)
    }
}
