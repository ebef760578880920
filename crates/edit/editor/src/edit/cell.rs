//! Writes a cell of a slide, or a text of `deck.toml`. Both work while the deck has errors.

use crate::edit::slide_table::change_slides;
use crate::edit::text::write_translation;
use crate::edit::{Edit, EditOutcome, check_unchanged};
use crate::error::EditError;
use crate::merge::rows::merge_cell;
use crate::merge::settings::merge_setting;
use crate::outline::{cell_text, translate};
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use generator::site::read::deck_files::SETTINGS_FILE;
use patch::toml_value::KeyValue;
use serde::Deserialize;
use table::change::Change;
use table::toml_strings::find_toml_strings;

/// A request to change a cell of the slide that the envelope names.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetCellRequest {
    /// The name of its column.
    #[cfg_attr(test, ts(type = "string"))]
    pub column: SlideColumn,
    /// Its text when typing began, by which conflicts are detected.
    pub before: String,
    /// The new text.
    pub text: String,
}

/// A [`SetCellRequest`] together with its slide.
pub struct CellEdit {
    /// The position of the slide in the outline.
    pub index: usize,
    /// The change to its cell.
    pub request: SetCellRequest,
}

/// A request to change a text at the top of `deck.toml`.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetSettingRequest {
    /// Its key, such as `title`.
    pub key: String,
    /// Its text when typing began, by which conflicts are detected.
    pub before: String,
    /// The new text.
    pub text: String,
}

impl Edit for CellEdit {
    fn applies_to_translations(&self) -> bool {
        self.request.column.text_format().is_some()
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let SetCellRequest {
            column,
            before,
            text,
        } = &self.request;
        let (table, row) = deck.row_at(self.index)?;
        let current = cell_text(row, *column, deck.translation.as_ref());
        check_unchanged(current, before, text, |cells| {
            merge_cell(column.name(), cells)
        })?;

        if let Some(language) = &deck.language {
            let original = row.cells.get(column.name()).map_or("", String::as_str);
            return translate_text(transaction, language, original, text);
        }
        let change = Change::SetCell {
            row: row.row,
            column: column.name().to_string(),
            text: text.clone(),
        };
        change_slides(transaction, &table.file, &change)?;
        let file = transaction.inputs().content.display_name(&table.file);
        Ok(EditOutcome::new(format!(
            "{file}, column {}",
            column.name()
        )))
    }
}

impl Edit for SetSettingRequest {
    fn applies_to_translations(&self) -> bool {
        true
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let strings = find_toml_strings(&transaction.read_text(SETTINGS_FILE)?);
        let original = strings
            .iter()
            .find(|string| string.keys == [self.key.as_str()]);
        let original = original.map_or("", |string| &string.text.value);
        let current = translate(original, deck.translation.as_ref());
        check_unchanged(current, &self.before, &self.text, |strings| {
            merge_setting(&self.key, strings)
        })?;

        if let Some(language) = &deck.language {
            return translate_text(transaction, language, original, &self.text);
        }
        let value = match self.text.as_str() {
            "" => KeyValue::Nothing,
            text => KeyValue::Text(text.to_string()),
        };
        transaction.set_key(SETTINGS_FILE, &[&self.key], &value)?;
        Ok(EditOutcome::new(format!("{SETTINGS_FILE}, {}", self.key)))
    }
}

fn translate_text(
    transaction: &mut Transaction<'_>,
    language: &str,
    original: &str,
    text: &str,
) -> Result<EditOutcome, EditError> {
    if original.trim().is_empty() {
        let message =
            "there is no original text to translate; write it in the deck's main language first";
        return Err(EditError::from_message(message));
    }
    write_translation(transaction, language, original, text)?;
    Ok(EditOutcome::new(format!("the translation into {language}")))
}
