//! Decides which file `zip`, `pdf` and `pptx` write.

use crate::cli::arguments::{ExportFiles, Options};
use crate::cli::core::fs::disk;
use crate::cli::core::fs::locate::DEFAULT_FOLDER;
use crate::cli::core::terminal::print::{print_note, print_warning, shell_quote};
use crate::cli::failure::Failure;
use generator::site::read::deck_files::table_format;
use std::path::{Path, PathBuf};

/// Leaves the name that the user has given in `files.file`, from which the table has been taken.
pub fn settle_name(
    options: &Options,
    files: &mut ExportFiles,
    extension: &str,
    has_out: bool,
) -> Result<(), Failure> {
    let is_out_a_file = options
        .out
        .extension()
        .is_some_and(|found| found.eq_ignore_ascii_case(extension));
    if has_out && !is_out_a_file {
        let warning = format!("`--out` is ignored, because it does not end in `.{extension}`");
        print_warning(options, &warning);
    }

    let mut names = [files.first.take(), files.file.take()]
        .into_iter()
        .flatten();
    let name = names.next();
    // Nobody wants a table to be replaced with an export.
    if names.next().is_some() || name.as_deref().and_then(table_format).is_some() {
        return Err(Failure::Usage(format!(
            "name one table and one file to write, \
             as in `synod {extension} talk.tsv talk.{extension}`"
        )));
    }
    files.file = name.or_else(|| is_out_a_file.then(|| options.out.clone()));
    Ok(())
}

/// Returns the file for an export that is named after its title. Two decks may have the same
/// title, and an export does not say which it is from, so this points out any that is replaced.
pub fn default_file(options: &Options, stem: &str, extension: &str) -> PathBuf {
    let file = PathBuf::from(format!("{stem}.{extension}"));
    if !file.is_file() {
        return file;
    }

    let quote = |path: &Path| shell_quote(&path.to_string_lossy());
    let mut command = vec![format!("synod {extension}")];
    command.extend(options.table.as_deref().map(quote));
    let implied_folder = options.table.as_deref().map(disk::parent_folder);
    if options.content != implied_folder.unwrap_or(Path::new(DEFAULT_FOLDER)) {
        command.push(format!("--content {}", quote(&options.content)));
    }

    let after_table = options
        .table
        .iter()
        .map(|table| table.with_extension(extension));
    let numbered = (2..u32::MAX).map(|number| format!("{stem}-{number}.{extension}").into());
    let free_name = after_table.chain(numbered).find(|name| !name.exists());
    command.extend(free_name.as_deref().map(quote));

    let note = format!(
        "replacing `{stem}.{extension}`; if another deck has the same title, keep both by naming \
         each file, as in `{}`",
        command.join(" ")
    );
    print_note(options, &note);
    file
}
