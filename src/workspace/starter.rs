//! The decks from which authors can start: a small starter deck, and the built-in lessons.

use crate::archive::Files;
use crate::deck::settings;
use crate::diagnostic::{Diagnostics, Source};
use crate::site::{Folder, Inputs};
use crate::verify::SearchMode;
use crate::words;
use include_dir::Dir;
use serde::{Deserialize, Serialize};
use std::path::Path;

/// The files of the starter deck.
const STARTER_FILES: [(&str, &str); 5] = [
    ("deck.toml", include_str!("starter/deck.toml")),
    ("slides.tsv", include_str!("starter/slides.tsv")),
    ("scenes.toml", include_str!("starter/scenes.toml")),
    ("lost.svg", include_str!("starter/lost.svg")),
    (
        "protocols/lock.protocol",
        include_str!("starter/lock.protocol"),
    ),
];
/// The name of the deck about Paxos among the lessons.
const PAXOS_LESSON: &str = "paxos";

/// A deck that comes with Synod.
#[derive(Clone)]
pub struct Lesson {
    /// The name for `--lesson`.
    pub name: &'static str,
    /// Its files, with their paths in the lesson.
    files: Vec<(String, &'static [u8])>,
}

/// A lesson in a list from which authors choose.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LessonSummary {
    /// The name of its folder.
    pub name: String,
    /// The title of its deck.
    pub title: String,
}

/// The lessons on the welcome page, which opens after a double click on the program.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LessonList {
    /// The folder with the author's lessons.
    pub folder: String,
    /// The lessons in that folder.
    pub own: Vec<LessonSummary>,
    /// The built-in lessons.
    pub lessons: Vec<LessonSummary>,
}

/// A request from the welcome page.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum LessonChoice {
    /// Opens the author's lesson with this name.
    Open(String),
    /// Creates a copy of the built-in lesson with this name, or else of the starter deck.
    New(Option<String>),
}

/// Returns the lessons that are embedded in the program: the deck about Paxos in `content`, and one
/// for each folder in `lessons`.
pub fn embedded_lessons(
    content: &'static Dir<'static>,
    lessons: &'static Dir<'static>,
) -> Vec<Lesson> {
    let flagship = Lesson {
        name: PAXOS_LESSON,
        files: list_embedded_files(content),
    };
    let others = lessons.dirs().map(|folder| Lesson {
        name: folder.path().to_str().expect("names are text"),
        files: list_embedded_files(folder),
    });
    [flagship].into_iter().chain(others).collect()
}

/// Returns the lessons among `files`, whose paths begin with `content/` or `lessons/`. The studio
/// downloads these instead of embedding them.
pub fn lessons_from_files(files: &'static Files) -> Vec<Lesson> {
    let mut lessons: Vec<Lesson> = Vec::new();
    for (path, bytes) in files {
        let (name, path) = match path.strip_prefix("lessons/") {
            Some(path) => path.split_once('/').unwrap_or_default(),
            None => (PAXOS_LESSON, path.trim_start_matches("content/")),
        };
        // The paths are sorted, so the files of a lesson are adjacent.
        if lessons.last().is_none_or(|last| last.name != name) {
            let files = Vec::new();
            lessons.push(Lesson { name, files });
        }
        let lesson = lessons.last_mut().expect("it was added");
        lesson.files.push((path.to_string(), bytes));
    }
    lessons
}

/// Returns all files in a folder and its subfolders, with their relative paths.
fn list_embedded_files(folder: &'static Dir<'static>) -> Vec<(String, &'static [u8])> {
    let name_of = |path: &Path| {
        let path = path
            .strip_prefix(folder.path())
            .expect("it lies in there")
            .to_string_lossy();
        path.replace('\\', "/")
    };

    let mut files = Vec::new();
    let mut folders = vec![folder];
    while let Some(folder) = folders.pop() {
        folders.extend(folder.dirs());
        let inside = folder.files();
        files.extend(inside.map(|file| (name_of(file.path()), file.contents())));
    }
    files
}

/// Returns the files of a new deck: a copy of `lesson` if given, otherwise of the starter deck.
pub fn new_deck_files(lesson: Option<&Lesson>) -> Vec<(String, Vec<u8>)> {
    let mut files = match lesson {
        Some(lesson) => lesson.copy_files(),
        None => STARTER_FILES
            .map(|(name, text)| (name.to_string(), text.into()))
            .to_vec(),
    };

    // Without a byte order mark, Excel assumes a legacy encoding.
    for (_, bytes) in files.iter_mut().filter(|(name, _)| name == "slides.tsv") {
        bytes.splice(0..0, "\u{FEFF}".bytes());
    }
    files
}

impl Lesson {
    /// Returns the inputs for building the lesson without searches.
    pub fn to_inputs(&self) -> Inputs {
        Inputs {
            content: Folder {
                name: self.name.to_string(),
                files: self.copy_files().into_iter().collect(),
            },
            searches: SearchMode::CachedOnly,
            ..Inputs::default()
        }
    }

    /// Parses the title from the lesson's `deck.toml`.
    pub fn title(&self) -> String {
        let file = self.files.iter().find(|(name, _)| name == "deck.toml");
        let (_, bytes) = file.expect("a lesson has a deck.toml");

        let mut diagnostics = Diagnostics::new();
        let source = Source::from_bytes("deck.toml", bytes, &mut diagnostics);
        let settings = settings::parse_deck_settings(
            &source,
            &[settings::DEFAULT_THEME],
            &[words::DEFAULT_LANGUAGE],
            &mut diagnostics,
        );
        settings.expect("a lesson has a title").title
    }

    /// Returns the name and title of the lesson.
    pub fn summary(&self) -> LessonSummary {
        LessonSummary {
            name: self.name.to_string(),
            title: self.title(),
        }
    }

    fn copy_files(&self) -> Vec<(String, Vec<u8>)> {
        self.files
            .iter()
            .map(|(name, bytes)| (name.clone(), bytes.to_vec()))
            .collect()
    }
}
