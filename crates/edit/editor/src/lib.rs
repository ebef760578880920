//! The deck that is being edited: its files, and the requests that read or change them.
//!
//! A deck can be edited through `synod watch`, the language server or the studio, which runs in a
//! browser without a file system. So that all three behave alike, a [`Workspace`] owns the files,
//! the parsed deck, the search results and the undo history, and leaves all input and output to the
//! program around it, its *host*.
//!
//! # Example
//!
//! An author changes a guard of a protocol in the editor:
//!
//! 1. The host passes the editor's [`api::Request`] to [`Workspace::handle_request`].
//! 2. A [`transaction`] patches the files in memory, and the result is validated once. If it is
//!    accepted, the host writes the files. Otherwise, all patches are rolled back.
//! 3. The host calls [`Workspace::rebuild`], which makes pages from cached search results. Those
//!    for the changed protocol are missing, so there is now a [`rebuild::SearchJob`].
//! 4. The host runs that job on a thread or in a second web worker, passes its outcome to
//!    [`Workspace::finish_search`], and rebuilds again.
//!
//! If another program changes a file, the host calls [`Workspace::set_inputs`] and goes to step 3.
//!
//! # What always holds
//!
//! - The patches of one edit are committed together or not at all, and keep all other bytes.
//! - Only new errors count against an edit, so a broken deck can be repaired one edit at a time.
//! - A rebuild never waits for the model checker.
//!
//! [`api`] lists the requests, `requests.rs` dispatches them, and [`edit`] carries out the edits.
//! [`history`] has undo and redo, `merge` reconciles edits with those of other programs, and
//! [`studio`] is the host for browsers.

/// The text of a file in the repository's `docs/` or `web/bundles/`.
macro_rules! embed {
    ($path:literal) => {
        include_str!(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/",
            env!("SYNOD_FILES"),
            "/",
            $path
        ))
    };
}

pub mod adopt;
pub mod api;
pub mod edit;
pub mod error;
pub mod exercise_choices;
pub mod export;
mod form_control;
pub mod history;
pub mod ide;
pub mod live;
mod merge;
pub mod offer;
pub mod outline;
pub mod parsed;
mod problems;
pub mod rebuild;
mod requests;
pub mod scene_form;
#[cfg(test)]
mod script_types;
pub mod slice;
pub mod slide_tracker;
pub mod starter;
pub mod studio;
pub mod transaction;
mod validate;

use crate::history::History;
use crate::history::edit_log::EditLog;
use crate::parsed::ParseCache;
use crate::rebuild::{Build, Rebuilder, SearchJob, SearchOutcome};
use crate::slide_tracker::SlideTracker;
use crate::starter::Lesson;
use generator::site::Inputs;
use generator::site::preview::{Preview, PreviewCache};
use std::sync::Arc;

/// The owner of a deck that is being edited.
pub struct Workspace {
    /// The current files of the deck, and the options with which it is built.
    inputs: Inputs,
    rebuilder: Rebuilder,
    previews: PreviewCache,
    /// The parsed forms of `inputs`. Whatever changes the files must update it.
    parsed: ParseCache,
    history: History,
    slides: SlideTracker,
    /// The lessons from which authors can copy slides.
    lessons: Vec<Lesson>,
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
            parsed: ParseCache::default(),
            history: History::default(),
            slides: SlideTracker::default(),
            lessons: lessons.to_vec(),
        }
    }

    /// Replaces the lessons from which authors can copy slides.
    pub fn set_lessons(&mut self, lessons: &[Lesson]) {
        self.lessons = lessons.to_vec();
    }

    /// Returns the current files of the deck.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// Replaces the files with those that the host has read.
    pub fn set_inputs(&mut self, inputs: Inputs) {
        // `synod watch` reads the folder before each request, and mostly finds it unchanged.
        let old = &self.inputs;
        if (&old.content, &old.templates, &old.checks)
            != (&inputs.content, &inputs.templates, &inputs.checks)
        {
            self.parsed.clear();
            self.history
                .log
                .record_outside_change(&old.content, &inputs.content);
        }
        self.inputs = inputs;
    }

    /// Returns the recent edits and the open offers, which a host can store.
    pub fn edit_log(&self) -> &EditLog {
        &self.history.log
    }

    /// Goes on with a stored log. This has to come before the first [`Workspace::set_inputs`].
    pub fn set_edit_log(&mut self, log: EditLog) {
        self.history.log = log;
    }

    /// Returns the undo history, of which a host can cheaply keep a copy.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// Goes back to an earlier undo history, after the host has put back the files of that time.
    pub fn restore_history(&mut self, history: History) {
        self.history = history;
    }

    /// Changes the files in place.
    pub fn update_inputs(&mut self, update: impl FnOnce(&mut Inputs)) {
        update(&mut self.inputs);
        self.parsed.clear();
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
        self.rebuilder.store_search_outcome(outcome);
    }

    /// Renders only the slides at `paths`, which is much faster than a rebuild.
    pub fn preview_slides(&mut self, paths: &[String]) -> Preview {
        let inputs = self.inputs_with_cached_results();
        let scene_cache = &mut self.rebuilder.scene_cache;
        let pages = self.previews.render_slides(&inputs, paths, scene_cache);
        let slide_keys = self.previews.list_slide_keys();
        Preview {
            inputs,
            pages,
            slide_keys,
        }
    }

    /// Returns a copy of the files with all search results, including those not saved yet.
    pub fn inputs_with_cached_results(&self) -> Arc<Inputs> {
        self.rebuilder.with_cached_results(&self.inputs)
    }
}
