//! The decks from which authors can start: an empty one, a small starter deck, and the built-in
//! lessons.
//!
//! The built-in lessons are stored in one layout, and a copy of the course gets another:
//!
//! | Lesson | Stored in | Entry in `course.toml` | Copied to |
//! |---|---|---|---|
//! | Paxos | `content/` | `paxos=content` | `paxos/content/` |
//! | any other | `lessons/NAME/` | `lessons/NAME` | `NAME/content/` |

use crate::parsed::ParsedDeck;
use crate::slice::{self};
use deck::settings::{self, Settings};
use diagnostic::{Diagnostics, Source};
use draw::storyboard::Storyboard;
use generator::archive::Files;
use generator::page::templates;
use generator::page::templates::styles::{self, Styles};
use generator::site::course::{COURSE_FILE, parse_course};
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{CONTENT_FOLDER, SEARCH_CACHE_FILE, SETTINGS_FILE};
use generator::site::read::templates::merge_with_built_in_templates;
use generator::site::{Folder, Inputs};
use include_dir::Dir;
use scene::picture::colours::is_value_style;
use serde::{Deserialize, Serialize};
use std::ops::Range;
use std::path::Path;
use verify::SearchMode;

/// The folder in which all built-in lessons but Paxos are stored.
const LESSONS_FOLDER: &str = "lessons/";
/// Follows the name of the Paxos lesson in the course file, and gives its folder.
const PAXOS_ENTRY_SUFFIX: &str = "=content";
/// The table of slides in a new deck.
const SLIDES_FILE: &str = "slides.tsv";

/// The style sheets that the picture of any lesson includes.
const PICTURE_STYLES: [&str; 7] = [
    "stage", "history", "values", "shapes", "emphasis", "tokens", "cards",
];

/// The course file of the built-in lessons.
const COURSE: &str = embed!("course.toml");
/// The files of the starter deck.
const STARTER_FILES: [(&str, &str); 5] = [
    (SETTINGS_FILE, include_str!("starter/deck.toml")),
    (SLIDES_FILE, include_str!("starter/slides.tsv")),
    (SCENES_FILE, include_str!("starter/scenes.toml")),
    ("lost.svg", include_str!("starter/lost.svg")),
    (
        "protocols/lock.protocol",
        include_str!("starter/lock.protocol"),
    ),
];
/// The files of a deck that has only a cover. Without its number, the cover would be an empty row,
/// and those are no slides.
const EMPTY_FILES: [(&str, &str); 2] = [
    (
        SETTINGS_FILE,
        "title = \"Untitled lesson\"\ndescription = \"\"\nauthor = \"\"\nlanguage = \"en\"\n",
    ),
    (
        SLIDES_FILE,
        "page:int\tscene:string\ttitle:string\tquestion:string\tsubtitle:string\tnotes:string\n\
         1\t\t\t\t\t\n",
    ),
];
/// The name by which the first screen asks for the empty deck.
pub const EMPTY_LESSON: &str = "empty";
/// The name of the deck about Paxos among the lessons.
pub const PAXOS_LESSON: &str = "paxos";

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
    /// Creates a copy of the empty or built-in lesson with this name, or else of the starter deck.
    New(Option<String>),
}

/// Returns the lessons that are embedded in the program: the deck about Paxos in `content`, and one
/// for each folder in `lessons`, in the order of the course.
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
    sort_as_in_course([flagship].into_iter().chain(others).collect())
}

/// Returns the files of a copy of the built-in course. Each lesson is in a folder like those that
/// `synod new` makes, so that all commands work inside it.
pub fn new_course_files(lessons: &[Lesson]) -> Vec<(String, Vec<u8>)> {
    let mut files = Vec::new();
    for lesson in lessons {
        for (path, bytes) in new_deck_files(Some(lesson)) {
            files.push((path_in_copied_course(lesson.name, &path), bytes));
        }
    }

    // The copy lists its lessons by name. Replacing from the end keeps the other ranges valid.
    let mut course = COURSE.to_string();
    for CourseEntry { name, range } in list_course_entries().into_iter().rev() {
        course.replace_range(range, &format!("\"{name}\""));
    }
    files.push((COURSE_FILE.to_string(), course.into_bytes()));
    files
}

/// Returns the lessons among `files`, whose paths begin with `content/` or `lessons/`. The studio
/// downloads these instead of embedding them.
pub fn lessons_from_files(files: &'static Files) -> Vec<Lesson> {
    let mut lessons: Vec<Lesson> = Vec::new();
    for (path, bytes) in files {
        let (name, path) = split_stored_path(path);
        // The paths are sorted, so the files of a lesson are adjacent.
        if lessons.last().is_none_or(|last| last.name != name) {
            let files = Vec::new();
            lessons.push(Lesson { name, files });
        }
        let lesson = lessons.last_mut().expect("it was added");
        lesson.files.push((path.to_string(), bytes));
    }
    sort_as_in_course(lessons)
}

/// Finds one of `lessons`, or the empty lesson, by its name.
pub fn find_lesson(lessons: &[Lesson], name: &str) -> Option<Lesson> {
    if name == EMPTY_LESSON {
        let files = EMPTY_FILES.map(|(name, text)| (name.to_string(), text.as_bytes()));
        return Some(Lesson {
            name: EMPTY_LESSON,
            files: files.to_vec(),
        });
    }
    lessons.iter().find(|lesson| lesson.name == name).cloned()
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
    for (_, bytes) in files.iter_mut().filter(|(name, _)| name == SLIDES_FILE) {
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
        self.parse_settings().title
    }

    /// Returns the results of its searches, in the format of `.checks`.
    pub fn search_cache(&self) -> String {
        let cache = slice::decode_text_file(&self.to_inputs(), SEARCH_CACHE_FILE);
        cache.map(|source| source.text.clone()).unwrap_or_default()
    }

    /// Draws the scene that `deck.toml` names as the lesson's picture, as an SVG file. Only that
    /// scene is played, because a whole lesson takes seconds in a browser.
    pub fn draw_picture(&self) -> Option<String> {
        let settings = self.parse_settings();
        let name = settings.picture?.value;
        let mut inputs = self.to_inputs();
        // The story of the scene may be a run that a search has found.
        inputs.checks = self.search_cache();

        let scenes = slice::decode_text_file(&inputs, SCENES_FILE)?;
        let sections = slice::scene_sections(&scenes.text);
        let section = sections.iter().find(|section| section.name == name)?;
        // The very start of a section is also the end of the one before.
        let offset = section.range.start + 1;
        let mut inputs = slice::reduce_deck_to_offset_context(&inputs, SCENES_FILE, offset);
        let content = ParsedDeck::parse(&mut inputs, None).content;
        let scene = content
            .scenes
            .iter()
            .find(|scene| scene.parsed.name == name)?;

        let files = merge_with_built_in_templates(&inputs.templates, &mut Diagnostics::new());
        let mut sheets = PICTURE_STYLES.to_vec();
        sheets.extend(styles::diagram_styles([scene]));
        let theme = templates::theme_file_path(&settings.theme);
        let style = Styles::new(&files, &theme).concat_with_common(&sheets);
        let thumbnail = Storyboard::alone(scene, &content.looks).draw_thumbnail();
        Some(format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 320 180\">\
             <style><![CDATA[{style}svg.stage{{height:100%}}]]></style>{thumbnail}</svg>"
        ))
    }

    /// Returns the name and title of the lesson.
    pub fn summary(&self) -> LessonSummary {
        LessonSummary {
            name: self.name.to_string(),
            title: self.title(),
        }
    }

    fn parse_settings(&self) -> Settings {
        let file = self.files.iter().find(|(name, _)| name == SETTINGS_FILE);
        let (_, bytes) = file.expect("a lesson has a deck.toml");

        let mut diagnostics = Diagnostics::new();
        let source = Source::from_bytes(SETTINGS_FILE, bytes, &mut diagnostics);
        let settings = settings::parse_deck_settings(
            &source,
            &[settings::DEFAULT_THEME],
            &[words::DEFAULT_LANGUAGE],
            is_value_style,
            &mut diagnostics,
        );
        settings.expect("a lesson has a title")
    }

    fn copy_files(&self) -> Vec<(String, Vec<u8>)> {
        self.files
            .iter()
            .map(|(name, bytes)| (name.clone(), bytes.to_vec()))
            .collect()
    }
}

/// A lesson as [`COURSE`] lists it.
struct CourseEntry {
    name: String,
    /// The position of the entry in the file, with its quotes.
    range: Range<usize>,
}

fn list_course_entries() -> Vec<CourseEntry> {
    let course = parse_course(&Source::new(COURSE_FILE, COURSE), &mut Diagnostics::new());
    course
        .lessons
        .iter()
        .map(|lesson| CourseEntry {
            name: lesson_name_in_entry(&lesson.folder.value).to_string(),
            range: lesson.folder.span.range.clone(),
        })
        .collect()
}

/// Lessons that the course does not list come last.
fn sort_as_in_course(mut lessons: Vec<Lesson>) -> Vec<Lesson> {
    let entries = list_course_entries();
    let position = |lesson: &Lesson| entries.iter().position(|entry| entry.name == lesson.name);
    lessons.sort_by_key(|lesson| position(lesson).unwrap_or(entries.len()));
    lessons
}

fn lesson_name_in_entry(entry: &str) -> &str {
    entry
        .trim_start_matches(LESSONS_FOLDER)
        .trim_end_matches(PAXOS_ENTRY_SUFFIX)
}

/// Splits the path of a stored file into the name of its lesson and the path within that lesson.
fn split_stored_path(path: &str) -> (&str, &str) {
    match path.strip_prefix(LESSONS_FOLDER) {
        Some(path) => path.split_once('/').unwrap_or_default(),
        None => (PAXOS_LESSON, path.trim_start_matches(CONTENT_FOLDER)),
    }
}

fn path_in_copied_course(lesson: &str, path: &str) -> String {
    format!("{lesson}/{CONTENT_FOLDER}{path}")
}

/// Returns all files in a folder and its subfolders, with their relative paths.
fn list_embedded_files(root: &'static Dir<'static>) -> Vec<(String, &'static [u8])> {
    let mut files = Vec::new();
    let mut folders = vec![root];
    while let Some(folder) = folders.pop() {
        // Whoever has compiled the program may have edited a lesson, which leaves a hidden folder.
        let is_hidden = |inner: &Dir<'_>| {
            let name = inner.path().file_name().unwrap_or_default();
            name.as_encoded_bytes().starts_with(b".")
        };
        folders.extend(folder.dirs().filter(|inner| !is_hidden(inner)));
        // macOS leaves this file in the folders of a checkout.
        for file in folder
            .files()
            .filter(|file| !file.path().ends_with(".DS_Store"))
        {
            files.push((relative_name(root.path(), file.path()), file.contents()));
        }
    }
    files
}

fn relative_name(root: &Path, path: &Path) -> String {
    let relative = path.strip_prefix(root).expect("it lies in there");
    relative.to_string_lossy().replace('\\', "/")
}
