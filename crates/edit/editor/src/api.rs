//! The requests of the editor and their responses.
//!
//! Both are JSON. `web/shared/api.d.ts` is generated from these types. A request that only reads
//! gets the response of the same name, as do undo and redo; an edit gets [`Response::Saved`]. Any
//! request can get [`Response::Error`] instead.

use crate::edit::accept::AcceptStoryRequest;
use crate::edit::animation::Animation;
use crate::edit::cell::{SetCellRequest, SetSettingRequest};
use crate::edit::claims::{AddClaimRequest, SuggestConditionsRequest};
use crate::edit::fields::TextField;
use crate::edit::file::{RenameRoleRequest, SaveFileRequest};
use crate::edit::image::AddImageRequest;
use crate::edit::keys::SetKeysRequest;
use crate::edit::leave_out::LeaveOutRequest;
use crate::edit::protocols::{CopyProtocolRequest, DeleteProtocolRequest, RenameProtocolRequest};
use crate::edit::question::SetQuestionRequest;
use crate::edit::shortest_path::{FindPathRequest, PathStep};
use crate::edit::slides::{
    AddCounterexampleRequest, ChangeSlideRequest, LessonSlides, SlideAction, SlideSummary,
};
use crate::edit::story::{RecordStoryRequest, SetStartRequest, SetStoryRequest, StoryBeat};
use crate::edit::suggest::Condition;
use crate::edit::text::SetTextRequest;
use crate::edit::violation::ViolationSearch;
use crate::error::EditError;
use crate::exercise_choices::ExerciseChoices;
use crate::ide::code::{CodeRequest, CodeResponse};
use crate::outline::HistoryStatus;
use crate::outline::Outline;
use crate::scene_form::FormKey;
use crate::slide_tracker::SlideId;
use lecture::pdf::PdfDocument;
use serde::{Deserialize, Serialize};

/// A request, together with what any request can say.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Envelope {
    /// The slide that it is about. This takes precedence over the `page` of the request,
    /// which another slide may have got since.
    #[cfg_attr(test, ts(optional = nullable))]
    pub slide: Option<SlideId>,
    /// The language whose translation is being edited.
    #[cfg_attr(test, ts(optional = nullable))]
    pub language: Option<String>,
    /// Edits of one group that follow each other are undone together.
    #[cfg_attr(test, ts(optional = nullable))]
    pub group: Option<String>,
    /// The paths of keys to remove together with an edit, because it would break them.
    #[serde(default)]
    #[cfg_attr(test, ts(optional, as = "Option<Vec<Vec<String>>>"))]
    pub remove: Vec<Vec<String>>,
    /// The scenes whose stories are still true after an edit, although it alters their `changes`.
    #[serde(default)]
    #[cfg_attr(test, ts(optional, as = "Option<Vec<String>>"))]
    pub accept: Vec<String>,
    /// The request.
    #[serde(flatten)]
    pub request: Request,
}

/// A request from the editor. A `page` is a path such as `intro.html` or `de/intro.html`.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "do", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum Request {
    /// Lists all slides with their cells.
    Outline,
    /// Lists the text fields of a page.
    Texts { page: String },
    /// Lists the slides of the deck and of all lessons.
    Slides,
    /// Reads a text file, such as a protocol.
    File { file: String },
    /// Highlights, completes or checks a text in the code editor that is not saved yet.
    Code(CodeRequest),
    /// Suggests conditions about selected values.
    Conditions(SuggestConditionsRequest),
    /// Finds a shortest run after which a condition holds.
    ShortestPath(FindPathRequest),
    /// Searches the scene on a page for a run that breaks a claim.
    Violation { page: String },
    /// Lists the keys of a scene.
    Form { scene: String },
    /// Lists the beats of the story on a page.
    Story { page: String },
    /// Reads an image.
    Image { file: String },
    /// Returns the reference of the protocol language.
    Reference,

    /// Changes a cell of the slide in the envelope.
    SetCell(SetCellRequest),
    /// Changes a text of `deck.toml`.
    SetSetting(SetSettingRequest),
    /// Changes a text field.
    SetText(SetTextRequest),
    /// Changes a text file.
    SaveFile(SaveFileRequest),
    /// Renames a role everywhere.
    RenameRole(RenameRoleRequest),
    /// Renames a protocol.
    RenameProtocol(RenameProtocolRequest),
    /// Gives a scene a copy of its protocol.
    CopyProtocol(CopyProtocolRequest),
    /// Deletes a protocol and its scenes.
    DeleteProtocol(DeleteProtocolRequest),
    /// Leaves a line of a protocol out on one slide.
    LeaveOut(LeaveOutRequest),
    /// Gives the slide in the envelope a scene, or takes it away.
    SetAnimation(Animation),
    /// Adds an image to the deck.
    AddImage(AddImageRequest),
    /// Adds the pages of a PDF after the slide in the envelope, or updates them.
    ImportPdf { document: PdfDocument },
    /// Moves, copies, hides, removes or adds a slide.
    ChangeSlide(ChangeSlideRequest),
    /// Adds a slide with a run that breaks a claim.
    AddCounterexample(AddCounterexampleRequest),
    /// Adds a claim to a protocol.
    AddClaim(AddClaimRequest),
    /// Sets the question of a slide, and its answers.
    SetQuestion(SetQuestionRequest),
    /// Makes a slide open at a moment of a run.
    SetStart(SetStartRequest),
    /// Sets or removes keys of scenes, roles and values.
    SetKeys(SetKeysRequest),
    /// Replaces the beats of a story.
    SetStory(SetStoryRequest),
    /// Turns a run into the story of its slide.
    RecordStory(RecordStoryRequest),
    /// Writes down what each sentence of a story changes.
    AcceptStory(AcceptStoryRequest),

    /// Undoes the last edit.
    Undo,
    /// Applies the last undone edit again.
    Redo,
    /// Puts back the edits of a file that another program has overwritten.
    RestoreOverwritten {
        id: u32,
        /// For each choice of the offer, whether the author takes the editor's version.
        #[serde(default)]
        keeps_own: Vec<bool>,
    },
    /// Stops offering them.
    DiscardOverwritten { id: u32 },
    /// Stops the searches, or starts them again.
    Search { is_on: bool },
}

impl Request {
    /// Returns the name of the lesson from which the request copies, if there is one.
    pub fn source_lesson(&self) -> Option<&str> {
        match self {
            Request::SetAnimation(Animation::Lesson { lesson, .. })
            | Request::ChangeSlide(ChangeSlideRequest {
                action: SlideAction::Take { lesson, .. },
                ..
            }) => Some(lesson),
            _ => None,
        }
    }

    /// Returns the path of the page that the request is about, if there is one.
    pub fn page_mut(&mut self) -> Option<&mut String> {
        match self {
            Request::Texts { page }
            | Request::Story { page }
            | Request::Violation { page }
            | Request::LeaveOut(LeaveOutRequest { page, .. })
            | Request::Conditions(SuggestConditionsRequest { page, .. })
            | Request::ShortestPath(FindPathRequest { page, .. })
            | Request::SetText(SetTextRequest { page, .. })
            | Request::AddCounterexample(AddCounterexampleRequest { page, .. })
            | Request::AddClaim(AddClaimRequest { page, .. })
            | Request::SetQuestion(SetQuestionRequest { page, .. })
            | Request::SetStart(SetStartRequest { page, .. })
            | Request::SetStory(SetStoryRequest { page, .. })
            | Request::RecordStory(RecordStoryRequest { page, .. }) => Some(page),
            _ => None,
        }
    }
}

/// The response to a request from the editor.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum Response {
    Outline {
        outline: Outline,
    },
    Texts {
        /// The slide on the page, to be sent along with later requests.
        slide: Option<SlideId>,
        texts: Vec<TextField>,
        history: HistoryStatus,
    },
    Slides {
        slides: Vec<SlideSummary>,
        lessons: Vec<LessonSlides>,
        history: HistoryStatus,
    },
    File {
        /// The saved text, if the file exists.
        text: Option<String>,
    },
    Code {
        result: CodeResponse,
    },
    Conditions {
        /// The most likely one comes first.
        conditions: Vec<Condition>,
    },
    ShortestPath {
        /// Empty if the search has found no run.
        steps: Vec<PathStep>,
    },
    Violation {
        outcome: ViolationSearch,
    },
    Form {
        keys: Vec<FormKey>,
        exercise: ExerciseChoices,
    },
    Story {
        story: Vec<StoryBeat>,
    },
    Image {
        /// A data URL, if the deck has the image.
        url: Option<String>,
        /// Its HTML, if it is a Mermaid file.
        diagram: Option<String>,
    },
    Reference {
        html: String,
    },

    /// An edit has been committed.
    Saved {
        /// Tells the author where: `slides.tsv, column title`.
        saved: String,
        /// The text fields of the edited page. Empty without a page, or if the deck has errors.
        texts: Vec<TextField>,
        outline: Outline,
    },
    Undo {
        /// Tells the author where the edit was.
        undone: String,
        outline: Outline,
    },
    Redo {
        /// Tells the author where the edit is.
        redone: String,
        outline: Outline,
    },
    Search,

    /// The request has failed, and the deck is unchanged.
    Error {
        error: EditError,
    },
}

impl From<EditError> for Response {
    fn from(error: EditError) -> Response {
        Response::Error { error }
    }
}
