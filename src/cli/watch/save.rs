//! Writes what authors change on the pages of a watched deck.
//!
//! Only files of the deck are written, and each as a whole: whoever reads one gets either the old
//! or the new one.

use crate::cli::arguments::Options;
use crate::cli::{Failure, disk};
use crate::workspace::api::Response;
use crate::workspace::error::EditError;
use crate::workspace::transaction::FileChange;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use tokio::sync::oneshot::Sender;

/// What a page asks, and where the answer goes.
pub struct EditorRequest {
    /// The question, as JSON.
    pub body: Vec<u8>,
    /// Takes the answer.
    pub reply: Sender<Response>,
}

/// Writes files of a deck, or none of them if one cannot be written.
pub fn save_files(options: &Options, files: &[FileChange]) -> Result<(), EditError> {
    let mut paths = Vec::new();
    for file in files {
        paths.push(resolve_writable_path(&options.content, &file.name)?);
    }

    for (index, (path, file)) in paths.iter().zip(files).enumerate() {
        if let Err(failure) = write_or_remove(path, file.after.as_deref()) {
            for (path, file) in paths.iter().zip(files).take(index) {
                let _ = write_or_remove(path, file.before.as_deref());
            }
            return Err(EditError::from_message(failure.into_message()));
        }
    }
    Ok(())
}

/// Gives a file these contents, or removes it.
fn write_or_remove(path: &Path, bytes: Option<&[u8]>) -> Result<(), Failure> {
    match bytes {
        Some(bytes) => disk::rewrite(path, bytes),
        None => disk::remove(path),
    }
}

/// Where a file of a deck is written. It must be in the folder of the deck, and no other program
/// may have it open with changes that would be lost.
fn resolve_writable_path(content: &Path, name: &str) -> Result<PathBuf, EditError> {
    let path = content.join(name);
    let to_error = |failure: Failure| EditError::from_message(failure.into_message());
    // A deck may not have any protocols yet.
    let folder = path.parent().unwrap_or(content);
    disk::make_folder(folder).map_err(to_error)?;
    let real = disk::real(&path).map_err(to_error)?;
    if !real.starts_with(disk::real(content).map_err(to_error)?) {
        return Err(EditError::from_message(format!(
            "`{name}` is a link to a file outside of this deck; change it there"
        )));
    }

    for (prefix, suffix, program) in LOCK_FILES {
        let mut lock = OsString::from(prefix);
        lock.push(path.file_name().unwrap_or_default());
        lock.push(suffix);
        let lock = path.with_file_name(lock);
        if lock.symlink_metadata().is_ok() {
            return Err(EditError::from_message(format!(
                "`{name}` is open in {program}. Save and close it there, and try again; if it is \
                 not open, remove `{}`",
                lock.display()
            )));
        }
    }
    disk::check_writable(&path).map_err(to_error)?;
    Ok(real)
}

/// What stands before and after the name of a file in the name of its lock, and whose lock it is.
const LOCK_FILES: [(&str, &str, &str); 3] = [
    (".~lock.", "#", "LibreOffice"),
    ("~$", "", "Excel"),
    (".#", "", "Emacs"),
];
