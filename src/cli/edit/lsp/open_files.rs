//! The files that are open in an editor, with their unsaved texts, and the decks that they belong
//! to.

use crate::cli::arguments::Options;
use crate::cli::core::fs::files;
use crate::cli::edit::lsp::lines::byte_range;
use crate::cli::edit::lsp::types::TextChange;
use crate::cli::failure::Failure;
use editor::ide::is_protocol;
use generator::site::Inputs;
use generator::site::read::deck_files::{FileKind, classify_file};
use lsp_server::Notification;
use serde_json::{Value, from_value};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use url::Url;

/// A file of a deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeckFile {
    /// The folder with the content of the deck.
    pub deck: PathBuf,
    /// The name of the file in it.
    pub name: String,
}

impl DeckFile {
    /// Returns the file at a URI, if decks have such files. A protocol that is not in a folder
    /// `protocols` stands on its own.
    pub fn from_uri(uri: &str) -> Option<DeckFile> {
        let path = Url::parse(uri).ok()?.to_file_path().ok()?;
        let (folder, name) = (path.parent()?, path.file_name()?.to_str()?);

        // A spreadsheet is part of a deck too, but an editor of text would garble it.
        let is_text = matches!(
            name.rsplit('.').next()?,
            "toml" | "tsv" | "csv" | "protocol"
        );
        let subfolder = folder.file_name().unwrap_or_default().to_string_lossy();
        let nested_name = format!("{subfolder}/{name}");

        let (deck, name) = match (classify_file(&nested_name), classify_file(name)) {
            _ if !is_text => return None,
            (Some(FileKind::Protocol | FileKind::Translation), _) => {
                (folder.parent()?, nested_name)
            }
            (_, Some(FileKind::Main)) => (folder, name.to_string()),
            _ if is_protocol(name) => (folder, name.to_string()),
            _ => return None,
        };

        Some(DeckFile {
            deck: deck.to_path_buf(),
            name,
        })
    }

    fn path(&self) -> PathBuf {
        self.deck.join(&self.name)
    }
}

/// A text as it is in the editor.
#[derive(Clone, Debug)]
struct OpenFile {
    uri: String,
    text: String,
}

impl OpenFile {
    fn apply_change(&mut self, change: &TextChange) {
        let range = match change.range {
            Some(range) => byte_range(&self.text, range),
            None => 0..self.text.len(),
        };
        self.text
            .replace_range(range, &normalize_line_ends(&change.text));
    }
}

/// All open files, by path. Clones share them until one changes, so other threads get snapshots.
#[derive(Clone, Debug, Default)]
pub struct OpenFiles(Arc<BTreeMap<PathBuf, OpenFile>>);

impl OpenFiles {
    /// Applies a notification from the editor. Returns the folders of the decks that may have
    /// changed.
    pub fn apply_notification(&mut self, notification: Notification) -> BTreeSet<PathBuf> {
        let method = notification.method.as_str();
        if method == "workspace/didChangeWatchedFiles" {
            // Templates lie outside the folder of a deck, so any open deck may be affected.
            let files = self
                .0
                .values()
                .filter_map(|file| DeckFile::from_uri(&file.uri));
            return files.map(|file| file.deck).collect();
        }
        let deck = self.apply_document_notification(method, notification.params);
        deck.into_iter().collect()
    }

    /// Returns the folder of the document's deck, or `None` if the notification is ignored.
    fn apply_document_notification(&mut self, method: &str, mut params: Value) -> Option<PathBuf> {
        let open = Arc::make_mut(&mut self.0);
        let uri = params["textDocument"]["uri"].as_str()?.to_string();
        let file = DeckFile::from_uri(&uri)?;
        match method {
            "textDocument/didOpen" => {
                let text = normalize_line_ends(params["textDocument"]["text"].as_str()?);
                open.insert(file.path(), OpenFile { uri, text });
            }
            "textDocument/didChange" => {
                let changes: Vec<TextChange> = from_value(params["contentChanges"].take()).ok()?;
                let open_file = open.get_mut(&file.path())?;
                for change in &changes {
                    open_file.apply_change(change);
                }
            }
            "textDocument/didClose" => drop(open.remove(&file.path())),
            "textDocument/didSave" => {}
            _ => return None,
        }
        Some(file.deck)
    }

    /// Reads the texts of a deck from the disk, and replaces those that are open.
    pub fn read_deck_texts(&self, options: &Options, folder: &Path) -> Result<Inputs, Failure> {
        Ok(self.overlay_open_files(
            files::read_deck_without_images(&options_with_sibling_templates(options, folder))?,
            folder,
        ))
    }

    /// Does the same, and also reads the images.
    pub fn read_deck_with_images(
        &self,
        options: &Options,
        folder: &Path,
    ) -> Result<Inputs, Failure> {
        Ok(self.overlay_open_files(
            files::read_deck(&options_with_sibling_templates(options, folder))?,
            folder,
        ))
    }

    fn overlay_open_files(&self, mut deck: Inputs, folder: &Path) -> Inputs {
        for (path, file) in &*self.0 {
            let name = path.strip_prefix(folder).ok().and_then(Path::to_str);
            if let Some(name) = name {
                let text = file.text.clone().into_bytes();
                let files = &mut deck.content.files;
                files.insert(name.replace('\\', "/"), text);
            }
        }
        deck
    }

    /// Returns the URIs of the open files of a deck.
    pub fn uris_in_deck(&self, folder: &Path) -> Vec<String> {
        let files = self.0.iter().filter(|(path, _)| path.starts_with(folder));
        files.map(|(_, file)| file.uri.clone()).collect()
    }

    /// Returns the URI of a file. An open one keeps the spelling of the editor, because the same
    /// path can be escaped in several ways.
    pub fn uri_for_path(&self, path: &str) -> String {
        let path = std::path::absolute(path).unwrap_or_else(|_| PathBuf::from(path));
        let address = || Url::from_file_path(&path).map_or(String::new(), |url| url.to_string());

        self.0
            .get(&path)
            .map_or_else(address, |file| file.uri.clone())
    }
}

/// Normalizes line ends to line feeds, as [`diagnostic::Source`] does.
fn normalize_line_ends(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Returns the options for a deck. Its templates lie beside it, as if `synod` ran there.
fn options_with_sibling_templates(options: &Options, folder: &Path) -> Options {
    let beside = folder.with_file_name("templates");
    let templates = options
        .templates
        .clone()
        .or_else(|| beside.is_dir().then_some(beside));
    Options {
        content: folder.to_path_buf(),
        table: None,
        templates,
        ..options.clone()
    }
}
