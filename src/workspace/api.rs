//! Answers the pages on which an author edits a deck, and takes back what has been changed there.
//!
//! The questions and the answers are JSON. `web/edit/types.js` describes them.

use crate::site::Inputs;
use crate::workspace::edit::claims::{Meant, Pointed, mean, readings};
use crate::workspace::edit::fields::{Text, texts};
use crate::workspace::edit::picture::{self, Decision};
use crate::workspace::edit::question::{Question, put};
use crate::workspace::edit::shortest_path::{Wanted, way};
use crate::workspace::edit::slides::{Kept, SlideChange, keep, listed, rearrange};
use crate::workspace::edit::story::{self, Arranged, Moment, Recorded};
use crate::workspace::edit::text::{
    Changed, Dropped, Refusal, Rewritten, Typed, add_image, change, rewrite,
};
use crate::workspace::ide::code::{self, CodeRequest};
use crate::workspace::slice;
use crate::workspace::starter::Lesson;
use serde::Deserialize;
use serde_json::{Value, json};

/// What a page asks for.
#[derive(Deserialize)]
#[serde(tag = "do", rename_all = "lowercase")]
enum Request {
    /// The texts that it may show.
    Texts { page: String },
    /// Another text.
    Change(Typed),
    /// An image on a slide.
    Image(Dropped),
    /// All slides, and the lessons from which there can be more.
    Slides,
    /// Another order of slides, or other slides.
    Slide(SlideChange),
    /// A protocol.
    Code { file: String },
    /// What an editor of code asks about a protocol that is not saved yet.
    Ask(CodeRequest),
    /// Another text of a protocol.
    Save(Rewritten),
    /// What the values that somebody points at may mean.
    Readings(Pointed),
    /// What they mean.
    Mean(Meant),
    /// How readers get to a moment.
    Way(Wanted),
    /// The question of a slide.
    Question(Question),
    /// Where a slide begins.
    Begin(Moment),
    /// What can be decided about a picture.
    Picture { page: String },
    /// A decision about it.
    Decide(Decision),
    /// The story of a slide.
    Story { page: String },
    /// Other sentences of a story, or another order.
    Arrange(Arranged),
    /// A run that becomes the story of a slide.
    Tell(Recorded),
    /// A run that breaks a claim, which gets a slide.
    Keep(Kept),
    /// The files as they were before the last change.
    Undo,
}

/// The maximum number of changes that can be taken back.
const DONE_MAX: usize = 500;

/// What has been changed so far.
pub struct Edits {
    /// Slides can come from there.
    pub lessons: Vec<Lesson>,
    done: Vec<Done>,
}

/// A change that can be taken back.
struct Done {
    /// Where it was, for people.
    place: String,
    files: Vec<FileChange>,
}

/// What has become of a file. `None` if there was none, or is none any more.
#[derive(Clone)]
pub struct FileChange {
    /// Its path in the folder of the deck.
    pub name: String,
    /// Its contents before the change.
    pub before: Option<Vec<u8>>,
    /// Its contents after it.
    pub after: Option<Vec<u8>>,
}

/// Writes files of a deck, or none of them, and says why not.
pub type Write<'a> = dyn FnMut(&[FileChange]) -> Result<(), Refusal> + 'a;

impl Edits {
    /// No changes yet.
    pub fn new(lessons: &[Lesson]) -> Edits {
        Edits {
            lessons: lessons.to_vec(),
            done: Vec::new(),
        }
    }

    /// Answers a question about a deck. Returns the answer, and whether files have changed.
    pub fn answer(
        &mut self,
        write: &mut Write<'_>,
        deck: &Inputs,
        question: &[u8],
    ) -> (Value, bool) {
        let request = match serde_json::from_slice(question) {
            Ok(request) => request,
            Err(error) => return (json!({ "cannot": error.to_string() }), false),
        };

        let changed = match request {
            Request::Texts { page } => return (self.texts(deck, &page), false),
            Request::Slides => return (self.slides(deck), false),
            Request::Code { file } => return (json!({ "code": text_of(deck, &file) }), false),
            Request::Ask(request) => return (json!(code::respond(deck, &request)), false),

            Request::Undo => match self.undo(write, deck) {
                Ok(place) => return (json!({ "undone": place, "undo": self.last() }), true),
                Err(refusal) => Err(refusal),
            },

            Request::Change(typed) => {
                let now = texts(deck, &typed.page).unwrap_or_default();
                change(deck, &now, &typed)
            }
            Request::Image(dropped) => {
                let now = texts(deck, &dropped.page).unwrap_or_default();
                add_image(deck, &now, &dropped)
            }

            Request::Slide(wanted) => rearrange(deck, &wanted, &|name| self.lesson(name)),
            Request::Readings(pointed) => {
                return (json!({ "readings": readings(deck, &pointed) }), false);
            }
            Request::Mean(meant) => mean(deck, &meant),

            Request::Way(wanted) => match way(deck, &wanted) {
                Ok(steps) => return (json!({ "way": steps }), false),
                Err(refusal) => Err(refusal),
            },

            Request::Question(asked) => put(deck, &asked),
            Request::Begin(moment) => story::begin(deck, &moment),
            Request::Picture { page } => {
                return (json!({ "picture": picture::listed(deck, &page) }), false);
            }
            Request::Decide(decision) => picture::decide(deck, &decision),

            Request::Story { page } => {
                return (json!({ "story": story::listed(deck, &page) }), false);
            }
            Request::Arrange(arranged) => story::arrange(deck, &arranged),
            Request::Tell(recorded) => story::tell(deck, &recorded),
            Request::Keep(kept) => keep(deck, &kept),
            Request::Save(rewritten) => rewrite(deck, &rewritten),
        };

        match changed.and_then(|changed| self.take(write, deck, changed)) {
            Ok((place, texts)) => {
                let saved = json!({ "saved": place, "texts": texts, "undo": self.last() });
                (saved, true)
            }
            Err(refusal) => (json!(refusal), false),
        }
    }

    /// Where the last change was.
    fn last(&self) -> Option<&String> {
        self.done.last().map(|done| &done.place)
    }

    fn texts(&self, deck: &Inputs, page: &str) -> Value {
        match texts(deck, page) {
            Ok(texts) => json!({ "texts": texts, "undo": self.last() }),
            Err(_) => json!({ "cannot": "Correct the mistakes in the deck first" }),
        }
    }

    fn slides(&self, deck: &Inputs) -> Value {
        let lesson = |lesson: &Lesson| {
            let slides = listed(&lesson.inputs());
            json!({ "name": lesson.name, "title": lesson.title(), "slides": slides })
        };
        let lessons: Vec<Value> = self.lessons.iter().map(lesson).collect();
        json!({ "slides": listed(deck), "lessons": lessons, "undo": self.last() })
    }

    fn lesson(&self, name: &str) -> Option<Inputs> {
        let lesson = self.lessons.iter().find(|lesson| lesson.name == name);
        lesson.map(Lesson::inputs)
    }

    /// Writes what has changed, and remembers how to take it back.
    fn take(&mut self, write: &mut Write<'_>, deck: &Inputs, changed: Changed) -> Saved {
        let Changed {
            files,
            place,
            texts,
        } = changed;
        let files: Vec<FileChange> = files
            .into_iter()
            .map(|(name, after)| FileChange {
                before: deck.content.files.get(&name).cloned(),
                after: Some(after),
                name,
            })
            .filter(|file| file.before != file.after)
            .collect();
        if files.is_empty() {
            return Ok((place, texts));
        }

        write(&files)?;
        if self.done.len() == DONE_MAX {
            self.done.remove(0);
        }
        self.done.push(Done {
            place: place.clone(),
            files,
        });
        Ok((place, texts))
    }

    /// Takes back the last change. What others have changed since then stays.
    fn undo(&mut self, write: &mut Write<'_>, deck: &Inputs) -> Result<String, Refusal> {
        let Some(Done { place, files }) = self.done.last() else {
            return Err(Refusal::Cannot("there is nothing to undo".to_string()));
        };

        let mut back = Vec::new();
        for file in files {
            let now = deck.content.files.get(&file.name);
            let Some(before) = undone(file, now) else {
                let name = &file.name;
                let why = format!("`{name}` has changed at the same place since then");
                return Err(Refusal::Cannot(why));
            };
            back.push(FileChange {
                name: file.name.clone(),
                before: now.cloned(),
                after: before,
            });
        }
        write(&back)?;

        let place = place.clone();
        self.done.pop();
        Ok(place)
    }
}

/// Where a change has been written, and the texts of its page after it.
type Saved = Result<(String, Vec<Text>), Refusal>;

fn text_of(deck: &Inputs, file: &str) -> Option<String> {
    slice::text(deck, file).map(|source| source.text.clone())
}

/// A file without a change: as it was before, or with the changes that others have made elsewhere
/// in it since then. `None` if these cannot be told apart.
fn undone(file: &FileChange, now: Option<&Vec<u8>>) -> Option<Option<Vec<u8>>> {
    if now == file.after.as_ref() {
        return Some(file.before.clone());
    }
    let (before, after, now) = (file.before.as_ref()?, file.after.as_ref()?, now?);

    // What has changed, with some bytes around it by which its place is recognized.
    let start = common(before.iter(), after.iter());
    let end = common(before[start..].iter().rev(), after[start..].iter().rev());
    let (start, end) = (start.saturating_sub(CONTEXT), end.saturating_sub(CONTEXT));
    let old = &before[start..before.len() - end];
    let new = &after[start..after.len() - end];

    // Others have changed something either behind this place or in front of it.
    let from_end = now.len().checked_sub(end + new.len());
    let mut places = [Some(start), from_end].into_iter().flatten();
    let at = places.find(|at| now.get(*at..).is_some_and(|rest| rest.starts_with(new)))?;
    Some(Some([&now[..at], old, &now[at + new.len()..]].concat()))
}

/// The number of bytes around a change by which its place is recognized.
const CONTEXT: usize = 16;

/// The number of elements that two sequences have in common at their beginning.
fn common<'a>(one: impl Iterator<Item = &'a u8>, other: impl Iterator<Item = &'a u8>) -> usize {
    one.zip(other)
        .take_while(|(one, other)| one == other)
        .count()
}
