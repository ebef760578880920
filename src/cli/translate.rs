//! Writes the texts of a deck that have no translation yet to the table in which its author
//! translates them.

use crate::cli::arguments::Options;
use crate::cli::{Failure, disk, files, print, say, show_mistakes};
use crate::diagnostic::{Diagnostics, Part, Source, any_mistake, counted};
use crate::site::content::{TABLES, TRANSLATIONS};
use crate::site::{self, Inputs};
use crate::verify::Searches;

/// The byte order mark. Without it, Excel takes a table for text in a legacy encoding.
const MARK: char = '\u{FEFF}';

/// Adds all texts without a translation into `language` to the end of its table. A spreadsheet is
/// not changed: its rows are printed, to be copied.
pub fn translate(options: &Options, language: &str) -> Result<(), Failure> {
    let inputs = Inputs {
        searches: Searches::Later,
        ..files::read(options)?
    };

    let mut diagnostics = Diagnostics::new();
    let texts = site::untranslated(&inputs, language, &mut diagnostics);

    if any_mistake(&diagnostics) {
        show_mistakes(options, &diagnostics);
        return Err(Failure::Mistakes);
    }

    let name = |extension| format!("{TRANSLATIONS}{language}.{extension}");
    let existing = TABLES
        .map(name)
        .into_iter()
        .find(|name| inputs.content.files.contains_key(name));
    let name = existing.clone().unwrap_or_else(|| name(TABLES[0]));
    let path = options.content.join(&name);
    let display_path = path.display();

    if texts.n_texts == 0 {
        return say(
            options,
            &format!("every text has its translation in {display_path}\n"),
        );
    }

    if !texts.rows.is_empty() {
        if existing.is_some() && !name.ends_with(".tsv") {
            say(
                options,
                &format!("copy these rows to the end of {display_path}:\n\n"),
            )?;
            return print(anstream::stdout(), texts.rows.as_bytes());
        }

        let before = inputs.content.files.get(&name);
        let before = before.map_or(texts.header.as_bytes(), Vec::as_slice);
        disk::make_folder(&options.content.join(TRANSLATIONS))?;
        disk::rewrite(&path, &appended(before, &texts.rows))?;
    }

    let n_texts = counted(texts.n_texts, "text");
    say(
        options,
        &format!("{display_path} has {n_texts} to translate, in the column `translation`\n"),
    )
}

/// Appends rows to a table, in its encoding and with its line ends.
fn appended(table: &[u8], rows: &str) -> Vec<u8> {
    let text = &Source::read("", table, &mut Diagnostics::new()).text;
    let line_end = if text.ends_with('\n') { "" } else { "\n" };
    let parts = [Part::Rest(0), Part::New(line_end), Part::New(rows)];
    let table = Source::composed(table, &parts).expect("it was read without a mistake");

    match String::from_utf8(table) {
        Ok(text) if text.starts_with(MARK) => text.into_bytes(),
        Ok(text) => format!("{MARK}{text}").into_bytes(),
        // UTF-16 always has a mark.
        Err(other) => other.into_bytes(),
    }
}
