//! Keeps the editor's recent edits and open offers in a hidden folder of the deck, so that they
//! outlast `synod watch`. Nothing that goes wrong here stops a build or an edit.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::eprint_styled;
use crate::cli::failure::Failure;
use diagnostic::escape::escape_for_terminal;
use editor::history::edit_log::{self, EditLog};
use std::path::PathBuf;

/// Several times what the limits of the log allow for the files of an ordinary deck.
const BYTES_MAX: u64 = 256 << 20;

/// The file that has the log of a deck.
pub struct StoredEdits {
    /// `None` if the file could not be read. It is then left as it is.
    path: Option<PathBuf>,
    /// The revision of the log that was last read or written.
    revision: u32,
    has_reported_failure: bool,
}

impl StoredEdits {
    /// Reads the log of a deck, which is empty at first.
    pub fn open(options: &Options) -> (StoredEdits, EditLog) {
        // Several tables can share a folder.
        let table = options.table.as_ref().and_then(|path| path.file_stem());
        let name = format!("{}.json", table.unwrap_or("slides".as_ref()).display());
        let path = options.content.join(edit_log::FOLDER).join(name);

        let log = match disk::read_file_with_limit(&path, BYTES_MAX) {
            Ok(None) => Ok(EditLog::default()),
            Ok(Some(json)) => EditLog::from_json(&json).map_err(|reason| {
                let path = path.shown();
                format!("cannot read `{path}`, because {reason}; delete it to start anew")
            }),
            Err(failure) => Err(failure.into_message()),
        };
        let log = log.inspect_err(|message| warn(message)).ok();
        let stored = StoredEdits {
            path: log.is_some().then_some(path),
            revision: log.as_ref().map_or(0, EditLog::revision),
            has_reported_failure: false,
        };
        (stored, log.unwrap_or_default())
    }

    /// Writes the log if it has changed. After a failure, the next call tries again.
    pub fn save(&mut self, log: &EditLog) {
        if log.revision() == self.revision {
            return;
        }
        match self.write(log) {
            Ok(()) => (self.revision, self.has_reported_failure) = (log.revision(), false),
            Err(failure) if !self.has_reported_failure => {
                self.has_reported_failure = true;
                warn(&failure.into_message());
            }
            Err(_) => {}
        }
    }

    fn write(&self, log: &EditLog) -> Result<(), Failure> {
        let Some(path) = &self.path else {
            return Ok(());
        };
        // The log has notes and deleted texts, so Git must not pick it up.
        let folder = disk::parent_folder(path);
        let ignore_file = folder.join(".gitignore");
        if !ignore_file.exists() {
            disk::create_folder_if_missing(folder)?;
            disk::write_atomically(&ignore_file, b"*\n")?;
        }
        disk::write_atomically(path, &log.to_json())
    }
}

fn warn(message: &str) {
    let message = escape_for_terminal(message);
    eprint_styled(&format!(
        "warning: {message}\n\
         Until then, overwritten edits can only be put back while `synod watch` runs.\n"
    ));
}
