//! Writes a typed text into the cell or string that it belongs to.

use crate::edit::fields::{
    TextField, TextLocation, find_possibly_moved_field, list_editable_fields,
};
use crate::edit::keys::read_string_list;
use crate::edit::slide_table::change_slides;
use crate::edit::{Edit, EditOutcome, check_unchanged};
use crate::error::EditError;
use crate::ide::rename::rename_symbol_at;
use crate::merge::text::merge_text;
use crate::parsed::{ParsedDeck, page_file_name};
use crate::transaction::Transaction;
use diagnostic::{Diagnostics, Source};
use generator::site::TRANSLATIONS_DIR;
use generator::site::read::deck_files::SETTINGS_FILE;
use generator::site::read::files::find_table_file;
use generator::site::read::files::load_table;
use patch::toml_patch::{self, quote_in_original_style};
use patch::toml_value::KeyValue;
use serde::Deserialize;
use std::sync::Arc;
use table::change::Change;
use table::toml_strings::find_toml_strings;
use table::translation;

/// A request to change a text field.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetTextRequest {
    /// The path of the page.
    pub page: String,
    /// The location of the field when it was listed.
    pub location: TextLocation,
    /// Its text when typing began, by which conflicts are detected.
    pub before: String,
    /// The new text.
    pub text: String,
}

impl Edit for SetTextRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn applies_to_translations(&self) -> bool {
        true
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let fields = list_editable_fields(transaction.inputs(), deck, page_file_name(&self.page))?;
        let field = find_possibly_moved_field(&fields, &self.location, &self.before)
            .ok_or_else(|| EditError::from_message("this text is no longer in the deck"))?;
        check_unchanged(field.source.clone(), &self.before, &self.text, merge_text)?;

        write_text_field(transaction, &fields, &field.location, &self.text)?;
        Ok(EditOutcome::new(field.location.to_string()))
    }
}

/// Writes `text` to a location. `fields` are those of its page.
pub(super) fn write_text_field(
    transaction: &mut Transaction<'_>,
    fields: &[TextField],
    location: &TextLocation,
    text: &str,
) -> Result<(), EditError> {
    match location {
        TextLocation::Cell { file, row, column } => {
            let change = Change::SetCell {
                row: *row,
                column: column.name().to_string(),
                text: text.to_string(),
            };
            change_slides(transaction, file, &change)
        }
        TextLocation::String { file, offset, .. } => {
            let edit = edit_to_replace_string_literal(&transaction.read_text(file)?, *offset, text);
            transaction.edit_text(file, &[edit])
        }
        TextLocation::Identifier { file, offset } => {
            // Pages show the underscores of a name as spaces.
            let name = text.trim().replace(' ', "_");
            let edits = rename_symbol_at(transaction.inputs(), file, *offset, &name);
            transaction.edit_spans(edits.map_err(EditError::from_message)?)
        }
        TextLocation::Role { role } => {
            let name = KeyValue::Text(text.trim().to_string());
            transaction.set_key(SETTINGS_FILE, &["role", role, "name"], &name)
        }
        TextLocation::Actor { role, number } => {
            let settings = transaction.read_text(SETTINGS_FILE)?;
            let mut names = actor_names_padded_to_count(&settings, fields, role, *number);
            // Actors are numbered from 1.
            names[usize::from(*number) - 1] = text.trim().to_string();
            let names = KeyValue::List(names);
            transaction.set_key(SETTINGS_FILE, &["role", role, "names"], &names)
        }
        TextLocation::Translation { language, original } => {
            write_translation(transaction, language, original, text)
        }
    }
}

/// Returns the edit that replaces the string at `offset` in a protocol or in a TOML file.
fn edit_to_replace_string_literal(
    source: &Arc<Source>,
    offset: usize,
    text: &str,
) -> toml_patch::Edit {
    if source.path.ends_with(".protocol") {
        let mut ranges = protocol::string_literals(source)
            .into_iter()
            .map(|(range, _)| range);
        let range = ranges.find(|range| range.start == offset);
        let range = range.expect("the field was listed from this text");
        return (range, protocol::sanitize_literal(text));
    }
    let mut spans = find_toml_strings(source)
        .into_iter()
        .map(|string| string.text.span);
    let span = spans.find(|span| span.range.start == offset);
    let span = span.expect("the field was listed from this text");
    (span.range.clone(), quote_in_original_style(text, &span))
}

/// Returns the `names` of a role, with at least `count` entries. The list cannot have gaps, so
/// actors without a name of their own get the one that readers see now.
fn actor_names_padded_to_count(
    settings: &Arc<Source>,
    fields: &[TextField],
    role: &str,
    count: u8,
) -> Vec<String> {
    let mut names = read_string_list(settings, &["role", role, "names"]);

    let actors = fields.iter().filter(
        |field| matches!(&field.location, TextLocation::Actor { role: other, .. } if other == role),
    );
    let visible = actors.map(|field| field.source.clone());
    names.extend(visible.take(usize::from(count)).skip(names.len()));
    names
}

pub(super) fn write_translation(
    transaction: &mut Transaction<'_>,
    language: &str,
    original: &str,
    translated: &str,
) -> Result<(), EditError> {
    let files = &transaction.inputs().content;
    let name = format!("{TRANSLATIONS_DIR}{language}");
    let file = find_table_file(files, &name).ok_or_else(|| {
        EditError::from_message(format!(
            "there is no table `{name}`; to create it, run `synod translate {language}`"
        ))
    })?;
    let ignored = &mut Diagnostics::new();
    let table = load_table(files, &name, translation::COLUMNS, language, ignored)
        .ok_or_else(|| EditError::from_message(format!("fix the errors in `{file}` first")))?;

    let change = translation::set_translation_change(&table, original, translated);
    transaction.change_table(&file, translation::COLUMNS, &change)
}
