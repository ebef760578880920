//! Prints exam sheets and their answer key to two PDF files.

use crate::cli::arguments::Options;
use crate::cli::core::build::{check_and_report, check_safe_to_overwrite};
use crate::cli::core::export_file::default_file;
use crate::cli::core::fs::{disk, files};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet};
use crate::cli::export::checksum::has_valid_checksum_trailer;
use crate::cli::export::pdf::{missing_translation_error, print_page};
use crate::cli::failure::Failure;
use diagnostic::Diagnostics;
use generator::archive;
use generator::site::DeckReader;
use generator::site::exam::{Exam, render_exam};
use std::path::PathBuf;

/// Returns a seed that nobody can guess, because students may have a copy of the lesson.
pub fn draw_seed() -> Result<u32, Failure> {
    getrandom::u32().map_err(|error| {
        Failure::System(format!(
            "cannot get a random seed: {error}; choose one yourself with `--seed`"
        ))
    })
}

/// Writes the sheets to `file`, and the answer key beside it.
pub fn print_exam(
    options: &Options,
    file: Option<PathBuf>,
    exam: Exam<'_>,
    is_seed_random: bool,
) -> Result<(), Failure> {
    let mut inputs = files::read_deck(options)?;
    let site = check_and_report(options, &DeckReader::new(&inputs), None)?;
    files::save_search_cache(&options.content, &inputs.checks, &site.checks);
    if let Some(tag) = exam
        .language
        .filter(|it| !site.translations.contains_key(*it))
    {
        return Err(missing_translation_error(tag));
    }

    let name = archive::folder_name_for_title(&site.title);
    let file = file.unwrap_or_else(|| default_file(options, &format!("{name}-exam"), "pdf"));
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    let paths = [
        file.clone(),
        file.with_file_name(format!("{stem}-answers.pdf")),
    ];
    // Only that key has the seed of its sheets, which may have been handed out.
    if is_seed_random && paths[1].exists() {
        return Err(Failure::System(format!(
            "`{}` is the key of an earlier exam, and a new one would replace it; choose another \
             file name, delete it, or give the seed on it with `--seed`",
            paths[1].shown()
        )));
    }
    for path in &paths {
        check_safe_to_overwrite(path, "a document", has_valid_checksum_trailer)?;
    }

    inputs.checks.clone_from(&site.checks);
    let mut diagnostics = Diagnostics::new();
    let pages = render_exam(&inputs, exam, &mut diagnostics);
    print_diagnostics(options, &diagnostics);
    let pages = pages.ok_or(Failure::Content)?;

    // Both are printed before either is written, so that a key never belongs to other sheets.
    let documents = print_sheets_and_key(&pages)?;
    for (path, document) in paths.iter().zip(documents) {
        disk::write_atomically(path, &document)?;
        let summary = format!("{}, {} kB\n", path.shown(), document.len() / 1000);
        print_unless_quiet(options, &summary)?;
    }
    let hint = format!("`--seed {}` gives these sheets again\n", exam.seed);
    print_unless_quiet(options, &hint)
}

/// Prints both documents of an exam. Fails if questions run over their page, because on both sides
/// of the paper, one student's sheet would then begin on the back of another's.
pub fn print_sheets_and_key([sheets, key]: &[String; 2]) -> Result<[Vec<u8>; 2], Failure> {
    let printed = print_page(sheets, "")?.bytes;
    // A page has two questions, and a sheet has an even number of pages.
    let count_pages = |sheet: &str| 2 * sheet.matches("<article>").count().div_ceil(4);
    let parts = sheets.split("<section class=\"questions\">").skip(1);
    let n_planned: usize = parts.map(count_pages).sum();
    let n_printed = memchr::memmem::find_iter(&printed, b"/Type /Page\n").count();
    if n_planned > 0 && n_printed > n_planned {
        return Err(Failure::Usage(format!(
            "the sheets take {n_printed} pages instead of {n_planned}, because two questions do \
             not fit on a page; shorten the longest text of an exercise"
        )));
    }
    Ok([printed, print_page(key, "")?.bytes])
}
