//! Patches the files of a deck in memory, and then commits all patches or rolls them back.
//!
//! Edits do not replace the bytes of a file. They describe a change to its text, a key or a row,
//! and the writers keep every other byte: encoding, line endings, comments and quoting.
//!
//! Files are patched in place, and only the replaced versions are set aside. So the cost of a
//! transaction does not depend on the images in the deck.

use crate::error::EditError;
use diagnostic::{Diagnostics, Source, Span};
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::SETTINGS_FILE;
use patch::table_patch::apply_change;
use patch::toml_patch::{Edit, edit_to_set_key};
use patch::toml_value::KeyValue;
use scene::schema::SceneKey;
use std::collections::BTreeMap;
use std::mem;
use std::sync::Arc;
use table::change::Change;
use table::schema::Schema;

/// Changes to the files of a deck. Dropping it without [`Transaction::commit`] rolls them back.
pub struct Transaction<'w> {
    inputs: &'w mut Inputs,
    /// The contents that the patched files had at the start. `None` for a new file.
    originals: BTreeMap<String, Option<Vec<u8>>>,
}

/// The change to one file. `None` stands for a file that does not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileChange {
    /// Its path within the deck.
    pub name: String,
    /// Its contents before the change.
    pub before: Option<Vec<u8>>,
    /// Its contents after the change.
    pub after: Option<Vec<u8>>,
}

/// The host's function for storing changes. It must store all of them, or none.
pub type SaveChanges<'a> = dyn FnMut(&[FileChange]) -> Result<(), EditError> + 'a;

impl<'w> Transaction<'w> {
    /// Starts a transaction without changes.
    pub fn new(inputs: &'w mut Inputs) -> Transaction<'w> {
        Transaction {
            inputs,
            originals: BTreeMap::new(),
        }
    }

    /// Returns the deck with the patches so far.
    pub fn inputs(&self) -> &Inputs {
        self.inputs
    }

    /// Returns the text of a file with the patches so far.
    ///
    /// # Errors
    ///
    /// If the file does not exist.
    pub fn read_text(&self, file: &str) -> Result<Arc<Source>, EditError> {
        let path = self.inputs.content.display_path(file);
        Ok(Source::from_bytes(
            &path,
            self.read_bytes(file)?,
            &mut Vec::new(),
        ))
    }

    /// Replaces ranges of a text file. They must be sorted, and must not overlap.
    ///
    /// # Errors
    ///
    /// If the file does not exist, or is not text.
    pub fn edit_text(&mut self, file: &str, edits: &[Edit]) -> Result<(), EditError> {
        let edits = edits.iter().map(|(range, text)| (range.clone(), &**text));
        let edited = Source::apply_edits(self.read_bytes(file)?, &edits.collect::<Vec<_>>());
        let edited = edited.ok_or_else(|| {
            EditError::from_message(format!("`{file}` is not UTF-8 text; save it as UTF-8"))
        })?;
        self.overwrite_file(file, Some(edited));
        Ok(())
    }

    /// Replaces spans in any number of text files. The spans come from the parsed deck, so this
    /// has to be the first patch of those files.
    ///
    /// # Errors
    ///
    /// If one of the files does not exist, is not text, or has been patched already.
    pub fn edit_spans(&mut self, edits: Vec<(Span, String)>) -> Result<(), EditError> {
        let mut by_file: BTreeMap<String, Vec<Edit>> = BTreeMap::new();
        for (span, text) in edits {
            let file = self.inputs.content.file_at(&span.source.path).to_string();
            by_file.entry(file).or_default().push((span.range, text));
        }

        for (file, mut edits) in by_file {
            if self.originals.contains_key(&file) {
                let message = format!("`{file}` has changed during this edit; nothing was saved");
                return Err(EditError::from_message(message));
            }
            edits.sort_by_key(|(range, _)| range.start);
            self.edit_text(&file, &edits)?;
        }
        Ok(())
    }

    /// Sets or removes a key of a TOML file, and adds the tables that lead to it.
    ///
    /// # Errors
    ///
    /// If the file does not exist, or `path` leads through something that is not a table.
    pub fn set_key(
        &mut self,
        file: &str,
        path: &[&str],
        value: &KeyValue,
    ) -> Result<(), EditError> {
        let source = Source::from_bytes(file, self.read_bytes(file)?, &mut Diagnostics::new());
        let edit = edit_to_set_key(&source, path, value).ok_or_else(|| {
            let table = path[..path.len() - 1].join(".");
            EditError::from_message(format!("`{table}` in {file} is not a table"))
        })?;
        self.edit_text(file, &[edit])
    }

    /// Sets or removes a key of a scene.
    ///
    /// # Errors
    ///
    /// As for [`Transaction::set_key`].
    pub fn set_scene_key(
        &mut self,
        scene: &str,
        key: SceneKey,
        value: &KeyValue,
    ) -> Result<(), EditError> {
        self.set_key(SCENES_FILE, &["scene", scene, key.name()], value)
    }

    /// Changes a cell, a row or a heading of a table that has these columns.
    ///
    /// # Errors
    ///
    /// If the file does not exist, or its format cannot hold the change.
    pub fn change_table(
        &mut self,
        file: &str,
        schema: &dyn Schema,
        change: &Change,
    ) -> Result<(), EditError> {
        let table = apply_change(file, self.read_bytes(file)?, schema, change);
        let name = self.inputs.content.display_name(file);
        let table =
            table.map_err(|message| EditError::from_message(message.replace(file, name)))?;
        self.overwrite_file(file, Some(table));
        Ok(())
    }

    /// Adds a file, unless the deck already has one of this name.
    pub fn add_file_if_missing(&mut self, file: &str, bytes: Vec<u8>) {
        if !self.inputs.content.files.contains_key(file) {
            self.overwrite_file(file, Some(bytes));
        }
    }

    /// Replaces or removes a whole file.
    pub fn replace_file(&mut self, file: &str, bytes: Option<Vec<u8>>) {
        self.overwrite_file(file, bytes);
    }

    /// Whether any file differs from its original.
    pub fn has_changes(&self) -> bool {
        self.changed_files().next().is_some()
    }

    /// Stores the changes through `write`, and returns them.
    ///
    /// # Errors
    ///
    /// The error of `write`. The transaction is then rolled back.
    pub fn commit(mut self, write: &mut SaveChanges<'_>) -> Result<Vec<FileChange>, EditError> {
        let changes = self.changed_files().map(|name| FileChange {
            name: name.clone(),
            before: self.originals[name].clone(),
            after: self.inputs.content.files.get(name).cloned(),
        });
        let changes: Vec<FileChange> = changes.collect();
        if !changes.is_empty() {
            write(&changes)?;
        }
        // Dropping the transaction restores the originals, so forgetting them makes it final.
        self.originals.clear();
        Ok(changes)
    }

    /// Replaces or removes a whole file. Edits must not use this, because it preserves nothing: it
    /// is for undo and redo, and for transactions that are never committed.
    pub(super) fn overwrite_file(&mut self, file: &str, bytes: Option<Vec<u8>>) {
        let previous = swap_file(self.inputs, file, bytes);
        // Only the first patch of a file sets its original aside.
        self.originals.entry(file.to_string()).or_insert(previous);
    }

    /// Calls `read` with the patched deck, which it has to leave as it is.
    pub(super) fn with_patched_deck<T>(&mut self, read: impl FnOnce(&mut Inputs) -> T) -> T {
        read(self.inputs)
    }

    /// Calls `read` with the deck as it was at the start, which it has to leave as it is.
    pub(super) fn with_original_deck<T>(&mut self, read: impl FnOnce(&mut Inputs) -> T) -> T {
        self.swap_patched_and_original_files();
        let result = read(self.inputs);
        self.swap_patched_and_original_files();
        result
    }

    fn read_bytes(&self, file: &str) -> Result<&[u8], EditError> {
        match self.inputs.content.files.get(file) {
            Some(bytes) => Ok(bytes),
            // A deck need not have settings until the first one is made.
            None if file == SETTINGS_FILE => Ok(&[]),
            None => Err(missing_file_error(file)),
        }
    }

    fn changed_files(&self) -> impl Iterator<Item = &String> {
        let originals = self.originals.iter();
        originals
            .filter(|(name, original)| original.as_ref() != self.inputs.content.files.get(*name))
            .map(|(name, _)| name)
    }

    /// Exchanges each patched file with the version that is set aside.
    fn swap_patched_and_original_files(&mut self) {
        for (name, original) in &mut self.originals {
            *original = swap_file(self.inputs, name, mem::take(original));
        }
    }
}

impl Drop for Transaction<'_> {
    fn drop(&mut self) {
        self.swap_patched_and_original_files();
    }
}

/// Replaces or removes a file, and returns its previous contents.
fn swap_file(inputs: &mut Inputs, file: &str, bytes: Option<Vec<u8>>) -> Option<Vec<u8>> {
    match bytes {
        Some(bytes) => inputs.content.files.insert(file.to_string(), bytes),
        None => inputs.content.files.remove(file),
    }
}

fn missing_file_error(file: &str) -> EditError {
    EditError::from_message(format!("the deck no longer has `{file}`"))
}

#[cfg(test)]
mod tests {
    use super::{FileChange, Transaction};
    use crate::error::EditError;
    use generator::site::Inputs;
    use patch::toml_value::KeyValue;

    const SETTINGS: &str = "\u{feff}title = 'A' # mine\r\n";

    fn deck() -> Inputs {
        let mut deck = Inputs::default();
        let files = [("deck.toml", SETTINGS), ("photo.png", "pixels")];
        deck.content.files = files.map(|(name, text)| (name.into(), text.into())).into();
        deck
    }

    /// Patches one file twice, and adds another.
    fn patch(transaction: &mut Transaction<'_>) {
        for key in ["author", "footer"] {
            let set = transaction.set_key("deck.toml", &[key], &KeyValue::Text("B".into()));
            set.expect("the file is TOML");
        }
        transaction.add_file_if_missing("new.svg", b"<svg/>".to_vec());
        transaction.add_file_if_missing("photo.png", b"other pixels".to_vec());
    }

    #[test]
    fn a_span_from_before_a_patch_is_refused() {
        let mut deck = deck();
        let mut transaction = Transaction::new(&mut deck);
        let source = transaction.read_text("deck.toml").expect("it is text");
        let edit = || vec![(source.span(0..5), "author".to_string())];

        assert!(transaction.edit_spans(edit()).is_ok());
        assert!(transaction.edit_spans(edit()).is_err());
        let edited = transaction.read_text("deck.toml").expect("it is text");
        assert!(edited.text.starts_with("author = 'A'"));
    }

    #[test]
    fn a_commit_writes_each_changed_file_once_and_keeps_the_other_bytes() {
        let mut deck = deck();
        let mut transaction = Transaction::new(&mut deck);
        patch(&mut transaction);
        let mut written = Vec::new();
        let changes = transaction.commit(&mut |changes| {
            written.extend_from_slice(changes);
            Ok(())
        });

        let settings = format!("{SETTINGS}author = \"B\"\r\nfooter = \"B\"\r\n");
        let expected = [
            ("deck.toml", Some(SETTINGS), settings.as_str()),
            ("new.svg", None, "<svg/>"),
        ]
        .map(|(name, before, after)| FileChange {
            name: name.into(),
            before: before.map(Into::into),
            after: Some(after.into()),
        });
        assert_eq!(written, expected);
        assert_eq!(changes, Ok(written));
        assert_eq!(deck.content.files["deck.toml"], settings.as_bytes());
    }

    #[test]
    fn dropping_a_transaction_rolls_it_back() {
        let mut patched = deck();
        patch(&mut Transaction::new(&mut patched));
        assert_eq!(patched.content, deck().content);
    }

    #[test]
    fn a_failed_write_rolls_back() {
        let mut patched = deck();
        let mut transaction = Transaction::new(&mut patched);
        patch(&mut transaction);
        let error = EditError::from_message("the disk is full");
        assert_eq!(transaction.commit(&mut |_| Err(error.clone())), Err(error));
        assert_eq!(patched.content, deck().content);
    }

    #[test]
    fn patches_that_cancel_out_write_nothing() {
        let mut deck = deck();
        let mut transaction = Transaction::new(&mut deck);
        for title in ["B", "A"] {
            let edited = transaction.edit_text("deck.toml", &[(9..10, title.into())]);
            edited.expect("the file is text");
            assert_eq!(transaction.has_changes(), title == "B");
        }
        let changes = transaction.commit(&mut |changes| panic!("wrote {changes:?}"));
        assert_eq!(changes, Ok(Vec::new()));
    }

    #[test]
    fn the_original_deck_can_be_read_without_losing_the_patches() {
        let mut patched = deck();
        let mut transaction = Transaction::new(&mut patched);
        patch(&mut transaction);
        let after = transaction.inputs().content.clone();
        let before = transaction.with_original_deck(|deck| deck.content.clone());
        assert_eq!(before, deck().content);
        assert_eq!(transaction.inputs().content, after);
    }
}
