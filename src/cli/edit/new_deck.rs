//! Writes a deck to start from: a small one, or a lesson; or a whole course.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk::{self, io_failure};
use crate::cli::core::fs::files::read_named_table;
use crate::cli::core::fs::locate::DEFAULT_FOLDER;
use crate::cli::core::fs::named_images::{add_mentioned_images, list_shown_images};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet, shell_quote};
use crate::cli::failure::Failure;
use diagnostic::format_count_with_noun;
use editor::adopt::{AdoptionError, adopt_table};
use editor::error::EditError;
use editor::starter::{Lesson, new_course_files, new_deck_files};
use markup::image::{deferred, has_image_extension};
use std::fs;
use std::path::Path;

/// Lists the lessons, one per line.
pub fn format_lesson_list(lessons: &[Lesson]) -> String {
    let width = lessons
        .iter()
        .map(|lesson| lesson.name.len())
        .max()
        .unwrap_or_default();
    let line = |lesson: &Lesson| format!("{:<width$}  {}\n", lesson.name, lesson.title());
    let lines: String = lessons.iter().map(line).collect();

    format!(
        "{lines}\nTo start from one of them:\n\n  synod new DIR --lesson NAME\n\n\
         To copy the whole course:\n\n  synod new DIR --course\n"
    )
}

/// Writes a deck to `dir`: `lesson` if given, otherwise a small one. Returns a message about what
/// to do next.
pub fn write_new_deck(dir: &Path, lesson: Option<&Lesson>) -> Result<String, Failure> {
    write_deck_folder(dir, new_deck_files(lesson))?;
    let description = match lesson {
        None => "a starter deck of five slides".to_string(),
        Some(lesson) => format!("the lesson \u{201c}{}\u{201d}", lesson.title()),
    };
    Ok(format!(
        "{description} is in {}. To preview it while you edit, run:\n\n  {}\n",
        dir.shown(),
        command_to_watch(dir)
    ))
}

/// Writes `lesson` to `dir`, with a copy of `table` and its images instead of the lesson's table.
pub fn write_deck_with_table(
    options: &Options,
    dir: &Path,
    lesson: &Lesson,
    table: &Path,
) -> Result<(), Failure> {
    let mut files = read_named_table(table)?;
    add_mentioned_images(disk::parent_folder(table), &mut files, &[]);
    let mut deck = adopt_table(lesson, files).map_err(|error| match error {
        AdoptionError::Invalid(diagnostics) => {
            print_diagnostics(options, &diagnostics);
            Failure::Content
        }
        AdoptionError::Unwritable(error) => {
            let EditError::Rejected { problems } = error else {
                unreachable!("nobody else edits the copy")
            };
            let reason: String = problems
                .into_iter()
                .map(|problem| problem.message)
                .collect();
            Failure::Usage(format!("cannot use `{}`: {reason}", table.shown()))
        }
    })?;

    // The others have been added only to be suggested, or belong to the lesson's own table.
    let shown = list_shown_images(&deck.files);
    (deck.files).retain(|name, _| !has_image_extension(name) || shown.contains(name));
    let loaded = deck.files.values_mut().try_for_each(deferred::load);
    loaded.map_err(Failure::System)?;
    write_deck_folder(dir, deck.files)?;

    let message = format!(
        "the lesson \u{201c}{}\u{201d} is in {}, with {} for your table. From now on, edit the \
         copy `{}`, whose column `scene` names the picture of each row. To preview it while you \
         edit, run:\n\n  {}\n",
        lesson.title(),
        dir.shown(),
        format_count_with_noun(deck.n_pictures, "picture"),
        dir.join(DEFAULT_FOLDER).join(deck.file).shown(),
        command_to_watch(dir)
    );
    print_unless_quiet(options, &message)
}

/// Writes the small deck to `dir`. Somebody who types `synod new paxos` may expect the lesson of
/// that name instead, so the message then says how to get it.
pub fn write_starter_deck(dir: &Path, lessons: &[Lesson]) -> Result<String, Failure> {
    let message = write_new_deck(dir, None)?;
    let folder = dir.file_name().unwrap_or_default();
    let Some(lesson) = lessons
        .iter()
        .find(|lesson| folder.eq_ignore_ascii_case(lesson.name))
    else {
        return Ok(message);
    };

    let (name, title) = (lesson.name, lesson.title());
    Ok(format!(
        "{message}\nThere is also a built-in lesson called `{name}`: \u{201c}{title}\u{201d}. To \
         get that instead, run:\n\n  synod new {name}-lesson --lesson {name}\n"
    ))
}

/// Writes the course file and its lessons to `dir`. Returns a message about what to do next.
pub fn write_new_course(dir: &Path, lessons: &[Lesson]) -> Result<String, Failure> {
    write_new_folder(dir, new_course_files(lessons))?;
    Ok(format!(
        "a course of {} lessons is in {}. To build it into dist, run:\n\n  cd {}\n  synod site\n\n\
         To edit a lesson, run `synod watch --open` in its folder.\n",
        lessons.len(),
        dir.shown(),
        shell_quote(&dir.shown())
    ))
}

/// Returns the commands that open the deck in `dir`. Windows' default shell has no `&&`.
pub fn command_to_watch(dir: &Path) -> String {
    format!("cd {}\n  synod watch --open", shell_quote(&dir.shown()))
}

/// Writes the files of a new deck into `content` inside a new folder.
pub fn write_deck_folder(
    dir: &Path,
    files: impl IntoIterator<Item = (String, Vec<u8>)>,
) -> Result<(), Failure> {
    let files = files.into_iter();
    write_new_folder(
        dir,
        files
            .map(|(name, bytes)| (format!("content/{name}"), bytes))
            .collect(),
    )
}

/// Writes files and a `.gitignore`. Fails if the folder is not empty. If they cannot be written
/// completely, it stays empty.
fn write_new_folder(dir: &Path, mut files: Vec<(String, Vec<u8>)>) -> Result<(), Failure> {
    disk::create_folder_if_missing(dir)?;
    disk::remove_stale_staging_folders(dir);

    let mut entries = fs::read_dir(dir).map_err(|error| io_failure("read", dir, &error))?;
    if entries.next().is_some() {
        return Err(Failure::System(format!(
            "`{}` already exists; choose a new folder",
            dir.shown()
        )));
    }

    let draft =
        disk::create_staging_folder(dir).map_err(|error| io_failure("write", dir, &error))?;
    // Inside `dist`, this file would be copied along, and keep the pages out of any repository.
    files.insert(0, (".gitignore".into(), b"dist/\n".into()));
    for (name, bytes) in &files {
        disk::write_staged_file(&draft, dir, Path::new(name), bytes)?;
    }

    // The deck or the course file comes last: once it is there, everything is.
    let mut names: Vec<&str> = files
        .iter()
        .filter_map(|(it, _)| it.split('/').next())
        .collect();
    names.dedup();
    for name in names {
        let path = dir.join(name);
        let moved = disk::rename_with_retry(&draft.path().join(name), &path);
        moved.map_err(|error| io_failure("write", &path, &error))?;
    }
    Ok(())
}
