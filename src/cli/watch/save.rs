//! Saves the changes from the editor to the files of a watched deck.
//!
//! Only files inside the deck are written, and each atomically: a reader gets either the old or the
//! new contents.

use crate::cli::arguments::Options;
use crate::cli::failure::Failure;
use crate::cli::fs::{disk, locate};
use crate::cli::terminal::paths::ShownPath;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use tokio::sync::oneshot::Sender;
use workspace::api::Response;
use workspace::error::EditError;
use workspace::transaction::FileChange;

/// A request from the editor, on its way from the server to the main loop.
pub struct EditorRequest {
    /// The request, as JSON.
    pub body: Vec<u8>,
    /// The channel for the response.
    pub reply: Sender<Response>,
}

/// Saves all changes, or none of them if one file cannot be written.
pub fn save_files(options: &Options, files: &[FileChange]) -> Result<(), EditError> {
    let mut paths = Vec::new();
    for file in files {
        paths.push(resolve_writable_path(options, file)?);
    }

    for (index, (path, file)) in paths.iter().zip(files).enumerate() {
        if let Err(failure) = write_or_remove(path, file.after.as_deref()) {
            // Roll back the files that have already been written.
            for (path, file) in paths.iter().zip(files).take(index) {
                let _ = write_or_remove(path, file.before.as_deref());
            }
            return Err(EditError::from_message(failure.into_message()));
        }
    }
    Ok(())
}

fn write_or_remove(path: &Path, bytes: Option<&[u8]>) -> Result<(), Failure> {
    match bytes {
        Some(bytes) => disk::overwrite_keeping_permissions(path, bytes),
        None => disk::remove_with_retry(path),
    }
}

/// Returns the real path to which a file of a deck can be written. Fails if that is outside the
/// deck, or if another program has the file open and would overwrite the change.
fn resolve_writable_path(options: &Options, file: &FileChange) -> Result<PathBuf, EditError> {
    let path = locate::path_on_disk(options, &file.name);
    // A table that the user has named may be anywhere.
    let is_named = options.table.as_ref() == Some(&path);
    let name = path.strip_prefix(&options.content).unwrap_or(&path).shown();
    let to_error = |failure: Failure| EditError::from_message(failure.into_message());
    // A deck may not have any protocols yet.
    disk::create_folder_if_missing(disk::parent_folder(&path)).map_err(to_error)?;
    let real = disk::resolve_symlinks(&path).map_err(to_error)?;
    if file.before.is_none() && real.exists() {
        return Err(EditError::from_message(format!(
            "the deck's folder already has a file `{name}`; rename yours, and try again"
        )));
    }
    if !is_named && !real.starts_with(disk::resolve_symlinks(&options.content).map_err(to_error)?) {
        return Err(EditError::from_message(format!(
            "`{name}` is a symbolic link to a file outside this deck; edit that file directly"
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
                lock.shown()
            )));
        }
    }
    disk::check_writable(&path).map_err(to_error)?;
    Ok(real)
}

/// The prefix and suffix that a program adds to a file's name for its lock file, and the program.
const LOCK_FILES: [(&str, &str, &str); 3] = [
    (".~lock.", "#", "LibreOffice"),
    ("~$", "", "Excel"),
    (".#", "", "Emacs"),
];
