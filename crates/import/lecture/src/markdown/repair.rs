//! Changes an imported deck until it builds.
//!
//! Each round builds the deck, and traces every error back to a setting or a cell. A setting is
//! removed. A cell gives up more of its markup the more rounds have failed: see [`Repair`].

use crate::markdown::serialize::{Column, SlideTable, write_setting, write_settings};
use diagnostic::{Diagnostic, Severity};
use generator::site::{self, Inputs};
use markdown_reader::{Deck, Slide, escape_line};
use markup::markdown::foreign_markup::START_OF_NOTES;
use std::cmp::{Ordering, Reverse};
use std::ops::ControlFlow;

/// How often single lines are repaired before whole cells are.
const LINE_REPAIRS: usize = 3;
/// How often a deck is built before the import gives up.
const BUILDS_MAX: usize = 8;
/// The maximum size of a text, which leaves room for quoting it below the limit of a cell.
const CELL_BYTES_MAX: usize = 30_000;

/// Writes the deck into `inputs`, and changes it until it builds.
pub fn build_and_repair(deck: &mut Deck, inputs: &mut Inputs) -> Result<(), String> {
    let mut last_error = String::new();

    for round in 0..BUILDS_MAX {
        check_cell_sizes(&deck.slides)?;
        let table = SlideTable::write(&deck.slides);
        let files = &mut inputs.content.files;
        files.insert("slides.tsv".to_string(), table.text.clone().into_bytes());
        files.insert("deck.toml".to_string(), write_settings(deck).into_bytes());

        let mut diagnostics = Vec::new();
        if site::build(
            &site::DeckReader::new(inputs),
            None,
            &mut |_| ControlFlow::Continue(()),
            &mut diagnostics,
        )
        .is_some()
        {
            return Ok(());
        }

        for error in select_errors(diagnostics) {
            if error.place.source.path.ends_with("deck.toml") {
                remove_setting(deck, &error);
            } else {
                repair_cell(deck, &table, &error, Repair::for_round(round));
            }
            last_error = error.message;
        }
    }

    Err(format!(
        "cannot be converted to a deck: {last_error}; export it as PDF and import that"
    ))
}

/// What is done to a cell with an error, from the mildest to the most drastic.
#[derive(Clone, Copy)]
enum Repair {
    /// Escapes the markup in the line of the error.
    EscapeLine,
    /// Escapes the markup in all lines.
    EscapeCell,
    /// Replaces everything but ASCII letters, digits and spaces with entities.
    EncodeCell,
}

impl Repair {
    fn for_round(round: usize) -> Repair {
        match round.cmp(&LINE_REPAIRS) {
            Ordering::Less => Repair::EscapeLine,
            Ordering::Equal => Repair::EscapeCell,
            Ordering::Greater => Repair::EncodeCell,
        }
    }

    fn apply(self, cell: &str, error_line: usize) -> String {
        let mut lines = Vec::new();
        for (index, line) in cell.lines().enumerate() {
            lines.push(match self {
                Repair::EscapeLine if index != error_line => line.to_string(),
                Repair::EscapeLine | Repair::EscapeCell => escape_line(line),
                Repair::EncodeCell => line.trim().chars().map(encode_character).collect(),
            });
        }
        lines.join("\n")
    }
}

/// Returns one error for each line, from the last to the first, so that a repair does not move the
/// errors that are still to come.
fn select_errors(mut diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    diagnostics.retain(|diagnostic| diagnostic.severity == Severity::Error);
    diagnostics.sort_by_key(|error| Reverse(error.place.range.start));
    diagnostics.dedup_by_key(|error| {
        let (line, _) = error.place.line_and_column();
        (error.place.source.path.clone(), line)
    });
    diagnostics
}

fn check_cell_sizes(slides: &[Slide]) -> Result<(), String> {
    for (number, slide) in (1..).zip(slides) {
        for (name, cell) in [
            ("title", &slide.title),
            ("text", &slide.text),
            ("notes", &slide.notes),
        ] {
            if cell.len() > CELL_BYTES_MAX {
                return Err(format!(
                    "has more than {CELL_BYTES_MAX} bytes in the {name} of slide {number}; split \
                     that slide"
                ));
            }
        }
    }
    Ok(())
}

/// Removes the setting that has an error. The title is replaced, because a deck needs one.
fn remove_setting(deck: &mut Deck, error: &Diagnostic) {
    let Some(index) = find_setting_at(deck, error.place.range.start) else {
        return;
    };

    let (key, value) = deck.settings.remove(index);
    let loss = format!("the {key} `{value}` was skipped: {}", error.message);
    deck.losses.push(loss);

    if key == "title" {
        deck.settings.insert(0, (key, "Slides".to_string()));
    }
}

/// Returns the index of the setting at an offset in `deck.toml`.
fn find_setting_at(deck: &Deck, offset: usize) -> Option<usize> {
    let mut end = 0;
    for (index, (key, value)) in deck.settings.iter().enumerate() {
        end += write_setting(key, value).len();
        if offset < end {
            return Some(index);
        }
    }
    None
}

/// Repairs the cell that has an error, and records what is lost by that.
fn repair_cell(deck: &mut Deck, table: &SlideTable, error: &Diagnostic, repair: Repair) {
    let offset = error.place.range.start;
    let Some(position) = table.cell_at(offset) else {
        return;
    };
    let before_error = table.text.get(position.start..offset).unwrap_or_default();
    let error_line = before_error.matches('\n').count();

    let slide = &mut deck.slides[position.slide];
    // Showing such a line as plain text would publish the notes.
    if matches!(position.column, Column::Subtitle) && error.message.contains(START_OF_NOTES) {
        let above = slide.text.split_inclusive('\n').take(error_line);
        let notes = slide.text.split_off(above.map(str::len).sum());
        slide.notes = [notes.trim(), &slide.notes].join("\n\n").trim().to_string();
        let loss = "text that looks like speaker notes was moved to the notes";
        return record_once(&mut slide.losses, loss.to_string());
    }
    let cell = match position.column {
        Column::Title => &mut slide.title,
        Column::Subtitle => &mut slide.text,
        Column::Notes | Column::OneByOne | Column::Hidden => &mut slide.notes,
    };
    *cell = repair.apply(cell, error_line);

    let loss = format!("some markup is shown as plain text: {}", error.message);
    record_once(&mut slide.losses, loss);
}

fn encode_character(character: char) -> String {
    if character.is_ascii_alphanumeric() || character == ' ' {
        character.to_string()
    } else {
        format!("&#{};", u32::from(character))
    }
}

fn record_once(losses: &mut Vec<String>, loss: String) {
    if !losses.contains(&loss) {
        losses.push(loss);
    }
}
