//! Grades the links that students have handed in, and writes the result as a table.

use crate::cli::arguments::{GradeOptions, Options};
use crate::cli::core::fs::course::{may_mean_course, read_course};
use crate::cli::core::fs::{disk, files, locate};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet};
use crate::cli::failure::Failure;
use diagnostic::suggest::closest_match;
use diagnostic::{Diagnostics, format_count_with_noun, has_errors};
use editor::slice::scene_names_and_ranges;
use generator::site;
use generator::site::read::deck_files::SCENES_FILE;
use grade::{GradeRequest, grade_table};
use scene::Scene;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

/// The maximum size of a file, in bytes. It leaves room for rows that are far too long.
const BYTES_MAX: u64 = 1 << 28;

pub fn grade_homework(options: &Options, grade: &GradeOptions) -> Result<(), Failure> {
    let options = &find_lesson(options, &grade.scene)?;
    let inputs = files::read_deck(options)?;
    let mut diagnostics = Diagnostics::new();
    let path = grade.table.to_string_lossy();
    let table = disk::read_file_with_limit(&grade.table, BYTES_MAX)?;
    let table = table.ok_or_else(|| Failure::System(format!("cannot find the file `{path}`")))?;
    let content = site::load_content(
        &inputs,
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );

    let request = GradeRequest {
        scene: &grade.scene,
        scenes_path: &format!("{}/scenes.toml", inputs.content.name),
        table_path: &path,
        columns: [&grade.id, &grade.link],
    };
    let plays: Vec<_> = content.scenes.iter().filter_map(Scene::play).collect();
    let grades = (!has_errors(&diagnostics))
        .then(|| grade_table(&plays, request, &table, &mut diagnostics))
        .flatten();
    print_diagnostics(options, &diagnostics);
    let mut grades = grades.ok_or(Failure::Content)?;

    let is_tsv = |file: &Path| {
        file.extension()
            .is_some_and(|it| it.eq_ignore_ascii_case("tsv"))
    };
    let separator = &mut grades.table.separator;
    // Where the decimal sign is a comma, spreadsheets both write and expect semicolons.
    *separator = match *separator {
        _ if grade.file.as_deref().is_some_and(is_tsv) => '\t',
        ';' => ';',
        _ => ',',
    };
    let bytes = grades.table.to_bytes();
    let file = choose_output_file(grade, &bytes)?;
    disk::write_atomically(&file, &bytes)?;

    let students = format_count_with_noun(grades.counts.values().sum::<usize>(), "student");
    let rows = format_count_with_noun(grades.table.cells.len() - 1, "row");
    let counts = grades.counts.iter();
    let counts: String = counts
        .map(|(it, n)| format!("{n:>6} {}\n", it.name()))
        .collect();
    let summary = format!("{counts}{students}, {rows} in {}\n", file.shown());
    print_unless_quiet(options, &summary)
}

/// Returns the options for the deck with this scene. In the folder of a course, that may be any of
/// its lessons.
fn find_lesson(options: &Options, scene: &str) -> Result<Options, Failure> {
    if !may_mean_course(options) || list_scenes(options)?.iter().any(|it| it == scene) {
        return Ok(options.clone());
    }

    let (mut lessons, mut known) = (Vec::new(), Vec::new());
    for deck in read_course(options)?.1 {
        let lesson = locate::options_for_deck(options, &deck.content);
        let scenes = list_scenes(&lesson)?;
        if scenes.iter().any(|it| it == scene) {
            lessons.push(lesson);
        }
        known.extend(scenes);
    }
    let message = match &lessons[..] {
        [lesson] => return Ok(lesson.clone()),
        [] => {
            let help = match closest_match(scene, known.iter().map(String::as_str)) {
                Some(name) => format!("did you mean `{name}`?"),
                None => format!("use the name that the homework has in its `{SCENES_FILE}`"),
            };
            format!("no lesson of this course has a scene `{scene}`; {help}")
        }
        _ => {
            let flag = |it: &Options| format!("`--content {}`", it.content.shown());
            let flags: Vec<String> = lessons.iter().map(flag).collect();
            let flags = flags.join(" or ");
            format!("several lessons have a scene `{scene}`; add {flags}")
        }
    };
    Err(Failure::Usage(message))
}

/// Returns the names of the scenes of a deck, without building it.
fn list_scenes(options: &Options) -> Result<Vec<String>, Failure> {
    let path = options.content.join(SCENES_FILE);
    let bytes = disk::read_file_with_limit(&path, BYTES_MAX)?.unwrap_or_default();
    let scenes = scene_names_and_ranges(&String::from_utf8_lossy(&bytes));
    Ok(scenes.into_iter().map(|(name, _)| name).collect())
}

/// Returns a file that does not exist, or that already holds these bytes. An earlier result is
/// never replaced, because the teacher may have added marks to it.
fn choose_output_file(grade: &GradeOptions, bytes: &[u8]) -> Result<PathBuf, Failure> {
    let is_free = |file: &Path| Ok(disk::read_non_symlink_file(file)?.is_none_or(|it| it == bytes));
    if let Some(file) = &grade.file {
        let message = format!(
            "`{}` already exists; choose another file name",
            file.shown()
        );
        return (is_free(file)?.then(|| file.clone())).ok_or(Failure::System(message));
    }
    let stem = grade
        .table
        .file_stem()
        .unwrap_or_default()
        .to_string_lossy();
    let mut file = grade.table.with_file_name(format!("{stem}-graded.csv"));
    let mut number = 1;
    while !is_free(&file)? {
        number += 1;
        file.set_file_name(format!("{stem}-graded-{number}.csv"));
    }
    Ok(file)
}
