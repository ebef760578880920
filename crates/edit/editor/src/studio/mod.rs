//! Hosts a [`Workspace`] in a web page, where there is no disk and no thread. Files come in with
//! requests, and the page saves those that go out with responses.
//!
//! The page runs a search job in a second worker with a [`Studio`] of its own, because
//! terminating a worker is the only way to interrupt WebAssembly.
//!
//! **Invariant:** the pages that the studio shows contain no script or markup from the deck's own
//! templates. They share its origin, and with it the storage of all lessons, and any deck may come
//! from a stranger. Such templates never enter the workspace.

pub mod api;
mod import;

use crate::Workspace;
use crate::export::{ExportFormat, Exported, export_editable_copy, export_slides};
use crate::history::History;
use crate::live::{EDITOR_PAGE, LiveDeck, LiveStatus, render_editor_page};
use crate::rebuild::SearchJob;
use crate::starter::{self, Lesson};
use crate::studio::api::{StudioEvent, StudioRequest, StudioResponse};
use crate::transaction::FileChange;
use generator::archive::{self, Files};
use generator::site::DeckReader;
use generator::site::read::deck_files::{
    CONTENT_FOLDER, FileKind, SEARCH_CACHE_FILE, TEMPLATES_FOLDER, classify_file,
    is_style_or_words, is_template_path, to_project_files,
};
use generator::site::{Inputs, Progress};
use lecture::pdf;
use markup::image::raster_image;
use std::ops::ControlFlow;
use std::sync::Arc;
use verify::session::SearchEvent;

/// The token that makes pages editable. It is no secret: only our own scripts run on them.
const TOKEN: &str = "here";

/// The deck that is open in the studio.
pub struct Studio {
    lessons: Vec<Lesson>,
    /// The deck as its pages show it: its templates are only styles and words.
    workspace: Workspace,
    /// The other files in its folder of templates, which are untrusted. Only saved copies and
    /// exports get them.
    withheld: Files,
    live_deck: LiveDeck,
    last_edit: Option<RevertibleEdit>,
}

/// The state to go back to if the page cannot save the changes of an edit.
struct RevertibleEdit {
    history: History,
    /// The names and old contents of the changed files.
    old_files: Vec<(String, Option<Vec<u8>>)>,
}

impl Default for Studio {
    fn default() -> Studio {
        let mut workspace = Workspace::default();
        workspace.update_inputs(|inputs| {
            inputs.extras.advice = true;
            inputs.content.name = CONTENT_FOLDER.trim_end_matches('/').to_string();
            inputs.templates.name = TEMPLATES_FOLDER.trim_end_matches('/').to_string();
        });
        Studio {
            lessons: Vec::new(),
            workspace,
            withheld: Files::new(),
            live_deck: LiveDeck::default(),
            last_edit: None,
        }
    }
}

impl Studio {
    /// Handles a request with its attached files. Returns the response with its attached files.
    pub fn handle_request(
        &mut self,
        request: StudioRequest,
        files: Files,
        on_event: &mut dyn FnMut(StudioEvent),
    ) -> (StudioResponse, Files) {
        let on_progress = &mut |progress: Progress<'_>| {
            if let Progress::Searches(SearchEvent::Search { of, states, .. }) = progress {
                let subject = of.to_string();
                on_event(StudioEvent::Progress { subject, states });
            }
            ControlFlow::Continue(())
        };

        let response = match request {
            StudioRequest::LoadLessons => self.load_lessons(files),
            StudioRequest::DrawLesson { lesson } => {
                let lesson = starter::find_lesson(&self.lessons, &lesson);
                let svg = lesson.and_then(|lesson| lesson.draw_picture());
                StudioResponse::DrawLesson { svg }
            }
            StudioRequest::RevertEdit => {
                self.revert_last_edit();
                StudioResponse::Done
            }
            StudioRequest::UpdateFiles { removed } => {
                self.update_files(files, &removed);
                StudioResponse::Done
            }
            StudioRequest::GetPage { path, .. } if path == EDITOR_PAGE => {
                // The address of a lesson tells it from the others.
                let page = Some(render_editor_page(TOKEN, "", false));
                StudioResponse::GetPage { page }
            }
            StudioRequest::GetPage { path, query } => {
                let query = query.trim_start_matches('?');
                let page = self.live_deck.render_page(&path, Some(query), TOKEN);
                StudioResponse::GetPage { page }
            }
            StudioRequest::RunSearchJob { job: id } => {
                let inputs = Arc::new(self.workspace.inputs().clone());
                let outcome = SearchJob { id, inputs }.run(on_progress);
                StudioResponse::RunSearchJob { outcome }
            }
            StudioRequest::FinishSearchJob { outcome } => {
                self.workspace.finish_search(outcome);
                StudioResponse::Done
            }

            StudioRequest::NewDeck { lesson } => {
                let lesson = lesson.and_then(|name| starter::find_lesson(&self.lessons, &name));
                return respond_with_new_deck(starter::new_deck_files(lesson.as_ref()));
            }
            StudioRequest::NewDeckFromPdf { document } => {
                return respond_with_new_deck(pdf::create_deck(&document));
            }
            StudioRequest::Build => return self.rebuild(),
            StudioRequest::Edit { body } => return self.handle_editor_request(&body),
            StudioRequest::GetSearchJob => return self.respond_with_search_job(),
            StudioRequest::Export { format } => return respond_with_file(self.export_deck(format)),
            StudioRequest::Pack => {
                let inputs = self.workspace.inputs();
                let files = self.all_project_files(inputs);
                return respond_with_file(export_editable_copy(inputs, &files));
            }
            StudioRequest::Unpack => return unpack_project(files),
        };
        (response, Files::new())
    }

    fn load_lessons(&mut self, files: Files) -> StudioResponse {
        // A `Lesson` borrows its files for `'static`, because the native program embeds them. A
        // worker loads them once.
        self.lessons = starter::lessons_from_files(Box::leak(Box::new(files)));
        self.workspace.set_lessons(&self.lessons);
        let lessons = self.lessons.iter().map(Lesson::summary).collect();
        StudioResponse::LoadLessons { lessons }
    }

    /// Applies the changes in a project to the workspace, except for withheld templates.
    fn update_files(&mut self, files: Files, removed: &[String]) {
        let removed = removed.iter().map(|path| (path.clone(), None));
        let changed = files.into_iter().map(|(path, bytes)| (path, Some(bytes)));

        self.workspace.update_inputs(|inputs| {
            for (path, bytes) in removed.chain(changed) {
                // A Mac stores `ö` as two characters, and authors type it as one.
                let path = raster_image::normalize_to_nfc(&path);
                if let Some(name) = path.strip_prefix(TEMPLATES_FOLDER) {
                    if is_style_or_words(name) {
                        insert_or_remove_file(&mut inputs.templates.files, name, bytes);
                    } else {
                        insert_or_remove_file(&mut self.withheld, name, bytes);
                    }
                } else if let Some(name) = path.strip_prefix(CONTENT_FOLDER) {
                    match (classify_file(name), bytes) {
                        (Some(FileKind::SearchCache), Some(bytes)) => {
                            inputs.checks = String::from_utf8(bytes).unwrap_or_default();
                        }
                        (None, Some(_)) => {}
                        (_, bytes) => insert_or_remove_file(&mut inputs.content.files, name, bytes),
                    }
                }
            }
        });
    }

    fn rebuild(&mut self) -> (StudioResponse, Files) {
        let build = self.workspace.rebuild();
        if let Some(site) = &build.site {
            let live_deck = &self.live_deck;
            self.live_deck = live_deck.with_site(site, &build);
        }
        // Only the second worker has the build in which a search failed. Here, its errors come with
        // a build that skipped that search.
        if let Some(errors) = build.error_report().or(build.previous_errors) {
            self.live_deck = self.live_deck.with_errors(errors);
        }

        let mut files = Files::new();
        if let Some(cache) = build.new_search_cache {
            let path = format!("{CONTENT_FOLDER}{SEARCH_CACHE_FILE}");
            files.insert(path, cache.clone().into_bytes());
            self.workspace.update_inputs(|inputs| inputs.checks = cache);
        }

        let status = LiveStatus {
            own_templates: self.untrusted_templates().into_keys().collect(),
            search: build.search,
            ..self.live_deck.status()
        };
        let response = StudioResponse::Build {
            status: Box::new(status),
            title: DeckReader::new(self.workspace.inputs()).title(),
            job: self.workspace.search_job().map(|job| job.id),
        };
        (response, files)
    }

    /// Handles a request from the editor. The page saves the changed files afterwards, and reverts
    /// the edit if that fails.
    fn handle_editor_request(&mut self, body: &str) -> (StudioResponse, Files) {
        let mut files = Files::new();
        let mut removed = Vec::new();
        let history = self.workspace.history().clone();
        let mut old_files = Vec::new();
        let collect_changes = &mut |changes: &[FileChange]| {
            for change in changes {
                old_files.push((change.name.clone(), change.before.clone()));
                let path = format!("{CONTENT_FOLDER}{}", change.name);
                match &change.after {
                    Some(bytes) => {
                        files.insert(path, bytes.clone());
                    }
                    None => removed.push(path),
                }
            }
            Ok(())
        };

        let workspace = &mut self.workspace;
        let (response, needs_build) = workspace.handle_request(body.as_bytes(), collect_changes);
        self.last_edit = Some(RevertibleEdit { history, old_files });
        let body = serde_json::to_string(&response).expect("all keys are strings");
        let response = StudioResponse::Edit {
            body,
            removed,
            needs_build,
        };
        (response, files)
    }

    fn revert_last_edit(&mut self) {
        let Some(edit) = self.last_edit.take() else {
            return;
        };
        self.workspace.restore_history(edit.history);
        self.workspace.update_inputs(|inputs| {
            for (name, bytes) in edit.old_files {
                insert_or_remove_file(&mut inputs.content.files, &name, bytes);
            }
        });
    }

    fn respond_with_search_job(&self) -> (StudioResponse, Files) {
        let job = self.workspace.search_job();
        let files = job.map(|job| to_project_files(&job.inputs));
        let job = job.map(|job| job.id);
        let response = StudioResponse::GetSearchJob { job };
        (response, files.unwrap_or_default())
    }

    /// Builds the deck exactly as the command line does.
    fn export_deck(&self, format: ExportFormat) -> Exported {
        let mut inputs = Arc::unwrap_or_clone(self.workspace.inputs_with_cached_results());
        // An export is only downloaded, never shown.
        inputs.templates.files.extend(self.untrusted_templates());
        export_slides(inputs, format)
    }

    /// Returns the files of `inputs` and the withheld ones, by their paths in a project.
    fn all_project_files(&self, inputs: &Inputs) -> Files {
        let mut files = to_project_files(inputs);
        for (name, bytes) in &self.withheld {
            files.insert(format!("{TEMPLATES_FOLDER}{name}"), bytes.clone());
        }
        files
    }

    /// Returns the withheld files that the command line would read as templates.
    fn untrusted_templates(&self) -> Files {
        let mut files = self.withheld.clone();
        files.retain(|name, _| is_template_path(name));
        files
    }
}

/// Inserts a file, or removes it if there are no `bytes`.
fn insert_or_remove_file(files: &mut Files, name: &str, bytes: Option<Vec<u8>>) {
    match bytes {
        Some(bytes) => files.insert(name.to_string(), bytes),
        None => files.remove(name),
    };
}

fn unpack_project(attachments: Files) -> (StudioResponse, Files) {
    let bytes = attachments.into_values().next().unwrap_or_default();
    match archive::unpack(&bytes) {
        Ok(files) => {
            let (project, omitted) = import::split_project_and_omitted_files(files);
            (StudioResponse::Unpack { omitted }, project)
        }
        Err(error) => respond_with_file(Err(error.to_string())),
    }
}

fn respond_with_new_deck(
    files: impl IntoIterator<Item = (String, Vec<u8>)>,
) -> (StudioResponse, Files) {
    let files = files
        .into_iter()
        .map(|(name, bytes)| (format!("{CONTENT_FOLDER}{name}"), bytes));
    (StudioResponse::Done, files.collect())
}

fn respond_with_file(file: Exported) -> (StudioResponse, Files) {
    match file {
        Ok(file) => (StudioResponse::Done, [file].into()),
        Err(message) => (StudioResponse::Error { message }, Files::new()),
    }
}
