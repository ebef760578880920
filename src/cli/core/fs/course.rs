//! Reads the course file of the current folder, and finds the folders of its lessons.

use crate::cli::arguments::{DeckFolder, Options, duplicate_name_error};
use crate::cli::core::fs::disk;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::print_diagnostics;
use crate::cli::failure::Failure;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors};
use generator::site::course::{COURSE_FILE, Course, parse_course};
use std::path::Path;

/// The maximum size of the file, in bytes.
const BYTES_MAX: u64 = 1 << 20;

/// Whether the current folder has a course and no deck, so that commands can only mean the course.
pub fn is_course_folder(options: &Options) -> bool {
    may_mean_course(options) && !options.content.exists()
}

/// Whether the current folder has a course, and the command line names no deck.
pub fn may_mean_course(options: &Options) -> bool {
    let is_default = options.content == Path::new("content") && options.table.is_none();
    is_default && Path::new(COURSE_FILE).is_file()
}

/// Reads the course, and returns it with the folder of each lesson.
pub fn read_course(options: &Options) -> Result<(Course, Vec<DeckFolder>), Failure> {
    let bytes = disk::read_file_with_limit(Path::new(COURSE_FILE), BYTES_MAX)?;
    let bytes = bytes.ok_or_else(|| {
        Failure::System(format!(
            "cannot find `{COURSE_FILE}`; to start from the built-in course, run \
             `synod new DIR --course`"
        ))
    })?;
    let mut diagnostics = Diagnostics::new();
    let source = Source::from_bytes(COURSE_FILE, &bytes, &mut diagnostics);
    let course = parse_course(&source, &mut diagnostics);

    let mut decks = Vec::new();
    for lesson in &course.lessons {
        let text = &lesson.folder.value;
        let (message, help) = match text.parse::<DeckFolder>() {
            Err(help) => (format!("`{text}` is not a valid name for a lesson"), help),
            Ok(deck) if !deck.content.is_dir() => (
                format!("cannot find the folder `{}`", deck.content.shown()),
                format!("write the path from the folder of `{COURSE_FILE}`"),
            ),
            Ok(deck) => {
                decks.push(deck);
                let Some(help) = duplicate_name_error(&decks) else {
                    continue;
                };
                decks.pop();
                ("an earlier lesson has the same name".to_string(), help)
            }
        };
        diagnostics.push(Diagnostic::error(lesson.folder.span.clone(), message).help(help));
    }
    print_diagnostics(options, &diagnostics);
    match has_errors(&diagnostics) {
        true => Err(Failure::Content),
        false => Ok((course, decks)),
    }
}
