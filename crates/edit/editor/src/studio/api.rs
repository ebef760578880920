//! The messages between the studio's page and the program, which runs in a web worker.
//!
//! They are JSON, and `web/shared/api.d.ts` is generated from them. Files travel beside the JSON,
//! by their paths in a project, so that images need no encoding.

use crate::export::ExportFormat;
use crate::live::LiveStatus;
use crate::rebuild::{JobId, SearchOutcome};
use crate::starter::LessonSummary;
use lecture::pdf::PdfDocument;
use serde::{Deserialize, Serialize};

/// A request from the studio's page.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum StudioRequest {
    /// Stores the attached built-in lessons, which are downloaded separately from the program.
    LoadLessons,
    /// Returns the picture of a built-in lesson.
    DrawLesson {
        /// The name of the lesson.
        lesson: String,
    },
    /// Returns the files of a new deck.
    NewDeck {
        /// The built-in lesson to copy, or `empty`. Without one, the deck is the starter deck.
        #[cfg_attr(test, ts(optional))]
        lesson: Option<String>,
    },
    /// Returns the files of a new deck with the pages of a PDF.
    NewDeckFromPdf {
        /// The converted PDF.
        document: PdfDocument,
    },
    /// Adds the attached files to the deck, or replaces them.
    UpdateFiles {
        /// The paths of the files that are gone.
        removed: Vec<String>,
    },
    /// Builds the pages without waiting for searches. Returns `.checks` if it has to be saved.
    Build,
    /// Returns a page of the last build.
    GetPage {
        /// Its path in the site.
        path: String,
        /// The query of its address, with or without the `?`.
        query: String,
    },
    /// Passes on a request from the editor. Returns the files that have to be saved.
    Edit {
        /// The body of the request, as `synod watch` would get it.
        body: String,
    },
    /// Reverts the last edit, whose files could not be saved.
    RevertEdit,
    /// Returns the current search job with its files, for a second worker.
    GetSearchJob,
    /// Runs a search job on the files of this worker.
    RunSearchJob {
        /// The number under which the first worker knows the job.
        job: JobId,
    },
    /// Stores the outcome of a search job for the next build.
    FinishSearchJob {
        /// The outcome from the second worker.
        outcome: SearchOutcome,
    },
    /// Builds the deck with its own templates, and returns it as one file.
    Export {
        /// The kind of file.
        format: ExportFormat,
    },
    /// Returns an archive of all files of the deck.
    Pack,
    /// Returns the files of the deck in the attached archive.
    Unpack,
}

/// A response to the studio's page. One with data has the same `type` as its request.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum StudioResponse {
    /// The request has succeeded, and returns at most files.
    Done,
    /// The request has failed.
    Error {
        /// The reason, for the author.
        message: String,
    },
    /// The lessons have been stored.
    LoadLessons {
        /// The lessons from which a deck can start.
        lessons: Vec<LessonSummary>,
    },
    /// A lesson has been drawn.
    DrawLesson {
        /// An SVG file, if the lesson has a picture.
        svg: Option<String>,
    },
    /// The deck has been built, with or without errors.
    Build {
        /// The event to send to open pages.
        status: Box<LiveStatus>,
        /// The title of the deck, if its settings can be parsed.
        title: Option<String>,
        /// The search job that should be running.
        job: Option<JobId>,
    },
    /// A page has been looked up.
    GetPage {
        /// Its HTML, if it exists.
        page: Option<String>,
    },
    /// The editor's request has been handled.
    Edit {
        /// The body of the response, as `synod watch` would send it.
        body: String,
        /// The paths of the files to delete.
        removed: Vec<String>,
        /// Whether a build has to follow.
        needs_build: bool,
    },
    /// The files of the search job are attached.
    GetSearchJob {
        /// The job, unless it has been cancelled in the meantime.
        job: Option<JobId>,
    },
    /// A search job has finished.
    RunSearchJob {
        /// Its outcome, for the first worker.
        outcome: SearchOutcome,
    },
    /// An archive has been unpacked.
    Unpack {
        /// The files in it that are no part of the deck.
        omitted: Vec<String>,
    },
}

/// A message that the program sends while it handles a request.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum StudioEvent {
    /// A search has made progress.
    Progress {
        /// The protocol or scene that is being searched.
        subject: String,
        /// The number of states visited so far.
        states: u64,
    },
    /// The program is about to abort. The browser's own error would only say "unreachable".
    Panic {
        /// The message and location of the panic.
        message: String,
    },
}
