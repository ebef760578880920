//! Writes the texts of a deck that have no translation yet to the table in which its author
//! translates them.

use crate::cli::arguments::Options;
use crate::cli::core::fs::{files, locate};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_bytes, print_diagnostics, print_unless_quiet};
use crate::cli::edit::watch::save::save_file;
use crate::cli::failure::Failure;
use diagnostic::{Diagnostics, Segment, Source, format_count_with_noun, has_errors};
use generator::site::Inputs;
use generator::site::TRANSLATIONS_DIR;
use generator::site::read::files::find_table_file;
use generator::site::translations::find_missing_translations;
use verify::SearchMode;

/// The byte order mark. Without it, Excel takes a table for text in a legacy encoding.
const BYTE_ORDER_MARK: char = '\u{FEFF}';

/// Adds all texts without a translation into `language` to the end of its table. A spreadsheet is
/// not changed: its rows are printed, to be copied.
pub fn add_missing_translation_rows(options: &Options, language: &str) -> Result<(), Failure> {
    let inputs = Inputs {
        searches: SearchMode::CachedOnly,
        ..files::read_deck(options)?
    };

    let mut diagnostics = Diagnostics::new();
    let texts = find_missing_translations(&inputs, language, &mut diagnostics);

    if has_errors(&diagnostics) {
        print_diagnostics(options, &diagnostics);
        return Err(Failure::Content);
    }

    let table = format!("{TRANSLATIONS_DIR}{language}");
    let existing = find_table_file(&inputs.content, &table);
    let name = existing.clone().unwrap_or_else(|| format!("{table}.tsv"));
    let path = locate::path_on_disk(options, &name);
    let display_path = path.shown();

    if texts.n_texts == 0 {
        return print_unless_quiet(
            options,
            &format!("all texts are already translated in {display_path}\n"),
        );
    }

    if !texts.rows.is_empty() {
        if existing.is_some() && !name.ends_with(".tsv") {
            print_unless_quiet(
                options,
                &format!("copy these rows to the end of {display_path}:\n\n"),
            )?;
            return print_bytes(anstream::stdout(), texts.rows.as_bytes());
        }

        let before = inputs.content.files.get(&name);
        let before = before.map_or(texts.header.as_bytes(), Vec::as_slice);
        let table = append_rows(before, &texts.rows);
        save_file(options, &inputs.content, &name, &table)?;
    }

    let n_texts = format_count_with_noun(texts.n_texts, "text");
    print_unless_quiet(
        options,
        &format!("{display_path} has {n_texts} to translate; fill in the `translation` column\n"),
    )
}

/// Appends rows to a table, in its encoding and with its line ends.
fn append_rows(table: &[u8], rows: &str) -> Vec<u8> {
    let text = &Source::from_bytes("", table, &mut Diagnostics::new()).text;
    let line_end = if text.ends_with('\n') { "" } else { "\n" };
    let parts = [
        Segment::OriginalFrom(0),
        Segment::New(line_end),
        Segment::New(rows),
    ];
    let table = Source::assemble(table, &parts).expect("it was read without a mistake");

    match String::from_utf8(table) {
        Ok(text) if text.starts_with(BYTE_ORDER_MARK) => text.into_bytes(),
        Ok(text) => format!("{BYTE_ORDER_MARK}{text}").into_bytes(),
        // UTF-16 always has a mark.
        Err(other) => other.into_bytes(),
    }
}
