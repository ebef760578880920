//! Turns paths into bytes and bytes into files, and system errors into messages with a remedy.
//!
//! Only regular files are read: reading a pipe could block forever, and a device may be endless.

use crate::cli::core::fs::temporary;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::failure::Failure;
use diagnostic::format_thousands;
use std::fs::{self, Metadata, OpenOptions};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::Duration;
use tempfile::TempDir;

/// The prefix and the suffix of the name of a staging folder.
const STAGING_AFFIXES: (&str, &str) = (".synod-", ".draft");
/// How long to wait before each new attempt to rename or remove a file, in milliseconds. Virus
/// scanners and programs like Dropbox open every new file for a moment, and Windows then refuses.
const RETRY_DELAYS_MS: [u64; 9] = [5, 10, 20, 40, 80, 160, 320, 640, 1280];
/// Windows' `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION`, which have no [`ErrorKind`].
const WINDOWS_IN_USE_CODES: [i32; 2] = [32, 33];

/// Reads an input file of limited size, or returns `None` if there is none. It may be a link,
/// because authors share files in this way.
pub fn read_file_with_limit(path: &Path, bytes_max: u64) -> Result<Option<Vec<u8>>, Failure> {
    let Some(metadata) = require_regular_file(path, fs::metadata(path))? else {
        return Ok(None);
    };
    if metadata.len() > bytes_max {
        let (path, size, bytes_max) = (
            path.shown(),
            format_thousands(metadata.len()),
            format_thousands(bytes_max),
        );
        return Err(Failure::System(format!(
            "`{path}` is too large: {size} bytes; the maximum is {bytes_max}"
        )));
    }

    fs::read(path)
        .map(Some)
        .map_err(|error| io_failure("read", path, &error))
}

/// Reads a file that is about to be replaced, or returns `None` if there is none. It must not be a
/// link, because Synod never writes any.
pub fn read_non_symlink_file(path: &Path) -> Result<Option<Vec<u8>>, Failure> {
    match require_regular_file(path, fs::symlink_metadata(path))? {
        None => Ok(None),
        Some(_) => fs::read(path)
            .map(Some)
            .map_err(|error| io_failure("read", path, &error)),
    }
}

/// Returns whether there is a folder at `path`. Fails if there is something else.
pub fn folder_exists(path: &Path) -> Result<bool, Failure> {
    match metadata_if_exists(path, fs::metadata(path))? {
        Some(metadata) if !metadata.is_dir() => {
            Err(wrong_file_type_error(path, &metadata, "a folder"))
        }
        metadata => Ok(metadata.is_some()),
    }
}

/// Fails if there is a link at `path`, through which a command would change files elsewhere.
pub fn reject_symlink(path: &Path) -> Result<(), Failure> {
    match metadata_if_exists(path, fs::symlink_metadata(path))? {
        Some(metadata) if metadata.is_symlink() => {
            Err(wrong_file_type_error(path, &metadata, "a folder"))
        }
        _ => Ok(()),
    }
}

fn require_regular_file(
    path: &Path,
    metadata: io::Result<Metadata>,
) -> Result<Option<Metadata>, Failure> {
    match metadata_if_exists(path, metadata)? {
        Some(metadata) if !metadata.is_file() => {
            Err(wrong_file_type_error(path, &metadata, "a file"))
        }
        metadata => Ok(metadata),
    }
}

fn metadata_if_exists(
    path: &Path,
    metadata: io::Result<Metadata>,
) -> Result<Option<Metadata>, Failure> {
    match metadata {
        Ok(metadata) => Ok(Some(metadata)),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            Ok(None)
        }
        Err(error) => Err(io_failure("read", path, &error)),
    }
}

fn wrong_file_type_error(path: &Path, found: &Metadata, expected: &str) -> Failure {
    let found = match found {
        found if found.is_file() => "a file",
        found if found.is_dir() => "a folder",
        found if found.is_symlink() => "a symbolic link",
        _ => "a pipe, a socket or a device",
    };
    Failure::System(format!(
        "`{}` is {found}, not {expected}; move it out of the way",
        path.shown()
    ))
}

/// Writes a file and replaces any that is already there. Whoever reads it gets either the old one
/// or the new one, and nothing is written through a link.
pub fn write_atomically(path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    let write = || {
        // The draft is in the same folder, because a rename cannot cross file systems.
        let drafts = create_staging_folder(parent_folder(path))?;
        let draft = drafts.path().join("draft");
        fs::write(&draft, bytes)?;
        rename_with_retry(&draft, path)
    };
    write().map_err(|error| io_failure("write", path, &error))
}

/// Renames a file or a folder, and waits a little if another program has it open.
pub fn rename_with_retry(from: &Path, to: &Path) -> io::Result<()> {
    retry_while_in_use(|| fs::rename(from, to), std::thread::sleep)
}

/// Repeats `attempt` for a while, as long as another program has its file open.
pub fn retry_while_in_use(
    mut attempt: impl FnMut() -> io::Result<()>,
    mut wait: impl FnMut(Duration),
) -> io::Result<()> {
    for delay in RETRY_DELAYS_MS {
        match attempt() {
            // Windows also denies access to a file that is merely open.
            Err(error)
                if is_file_in_use_error(&error) || error.kind() == ErrorKind::PermissionDenied =>
            {
                wait(Duration::from_millis(delay));
            }
            result => return result,
        }
    }
    // After the last delay, whatever happens is the result.
    attempt()
}

fn is_file_in_use_error(error: &io::Error) -> bool {
    let code = error.raw_os_error().filter(|_| cfg!(windows));
    error.kind() == ErrorKind::ResourceBusy
        || code.is_some_and(|code| WINDOWS_IN_USE_CODES.contains(&code))
}

/// Returns the folder that contains a file. A name without a path is in the current folder.
pub fn parent_folder(file: &Path) -> &Path {
    let folder = file
        .parent()
        .filter(|folder| !folder.as_os_str().is_empty());
    folder.unwrap_or(Path::new("."))
}

/// Fails if there is a file that we may not write. A rename would replace it anyway, because only
/// the permissions of its folder count for that.
pub fn check_writable(path: &Path) -> Result<(), Failure> {
    let Some(metadata) = require_regular_file(path, fs::metadata(path))? else {
        return Ok(());
    };
    // The file may be writable, but only for somebody else.
    let is_denied = || {
        let opened = OpenOptions::new().write(true).open(path);
        opened.is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
    };
    if metadata.permissions().readonly() || is_denied() {
        return Err(Failure::System(format!(
            "`{}` is read-only; make it writable and try again",
            path.shown()
        )));
    }
    Ok(())
}

/// Removes a file, and waits a little if another program has it open.
pub fn remove_with_retry(path: &Path) -> Result<(), Failure> {
    retry_while_in_use(|| fs::remove_file(path), std::thread::sleep)
        .map_err(|error| io_failure("remove", path, &error))
}

/// Returns where a path leads if every link in it is followed. The file itself need not exist.
pub fn resolve_symlinks(path: &Path) -> Result<PathBuf, Failure> {
    let real = match path.canonicalize() {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            let folder = path.parent().unwrap_or(Path::new("."));
            let name = path.file_name().unwrap_or_default();
            folder.canonicalize().map(|folder| folder.join(name))
        }
        real => real,
    };
    real.map_err(|error| io_failure("find", path, &error))
}

/// Creates a temporary folder inside `folder`, in which files are written as drafts before they are
/// moved into place. It is removed when it is dropped.
pub fn create_staging_folder(folder: &Path) -> io::Result<TempDir> {
    let mut builder = tempfile::Builder::new();
    builder.prefix(STAGING_AFFIXES.0).suffix(STAGING_AFFIXES.1);
    let drafts = temporary::create_folder(&builder, folder);

    // The whole error contains the name of the draft, which would mean nothing to the user.
    drafts.map_err(|error| error.kind().into())
}

/// Writes a draft of the file `name` in `folder`. Errors mention its final path.
pub fn write_staged_file(
    drafts: &TempDir,
    folder: &Path,
    name: &Path,
    bytes: &[u8],
) -> Result<(), Failure> {
    let path = drafts.path().join(name);
    let parent = path
        .parent()
        .filter(|parent| *parent != drafts.path())
        .map_or(Ok(()), fs::create_dir_all);

    let written = parent.and_then(|()| fs::write(&path, bytes));
    written.map_err(|error| io_failure("write", &folder.join(name), &error))
}

/// Removes the staging folders that killed commands have left in a folder.
pub fn remove_stale_staging_folders(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with(STAGING_AFFIXES.0) && name.ends_with(STAGING_AFFIXES.1) {
            // Links are removed, not followed.
            let _ = fs::remove_dir_all(entry.path());
        }
    }
}

/// Creates a folder and its parents, unless it exists. Returns whether it is new.
pub fn create_folder_if_missing(folder: &Path) -> Result<bool, Failure> {
    if folder_exists(folder)? {
        return Ok(false);
    }
    fs::create_dir_all(folder)
        .map(|()| true)
        .map_err(|error| io_failure("create the folder", folder, &error))
}

/// Describes a system error: what was tried, the path, and a remedy.
pub fn io_failure(action: &str, path: &Path, error: &io::Error) -> Failure {
    let remedy = io_error_hint(error);
    Failure::System(format!(
        "cannot {action} `{}`: {error}; {remedy}",
        path.shown()
    ))
}

/// Returns a hint on how to fix a system error.
pub fn io_error_hint(error: &io::Error) -> &'static str {
    match error.kind() {
        _ if is_file_in_use_error(error) => {
            "another program has it open; close it there, and try again"
        }
        ErrorKind::PermissionDenied if cfg!(windows) => {
            "close it in other programs and check its permissions, or choose another location"
        }
        ErrorKind::NotFound => "its folder does not exist; create the folder and try again",
        ErrorKind::PermissionDenied => {
            "check its permissions with `ls -l`, or choose another location"
        }
        ErrorKind::ReadOnlyFilesystem => "the disk is read-only; choose another location",
        ErrorKind::AlreadyExists | ErrorKind::IsADirectory | ErrorKind::DirectoryNotEmpty => {
            "a file or folder with this name already exists; move it out of the way"
        }
        ErrorKind::NotADirectory => "part of this path is not a folder; choose another path",
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => "the disk is full; free some space",
        ErrorKind::FileTooLarge => "the file exceeds the size limit (see `ulimit -f`)",
        ErrorKind::InvalidFilename => "choose a shorter name",
        _ => "try again, or choose another location",
    }
}

#[cfg(test)]
mod tests {
    use super::{RETRY_DELAYS_MS, retry_while_in_use};
    use std::io::ErrorKind::{NotFound, PermissionDenied, ResourceBusy};

    #[test]
    fn a_blocked_rename_is_retried_for_a_while() {
        for (kind, n_failures, expected, n_waits) in [
            (PermissionDenied, 0, Ok(()), 0),
            (PermissionDenied, 3, Ok(()), 3),
            (ResourceBusy, 1, Ok(()), 1),
            (
                PermissionDenied,
                99,
                Err(PermissionDenied),
                RETRY_DELAYS_MS.len(),
            ),
            (NotFound, 1, Err(NotFound), 0),
        ] {
            let mut failures = std::iter::repeat_n(kind, n_failures);
            let mut waits = Vec::new();
            let result = retry_while_in_use(
                || failures.next().map_or(Ok(()), |kind| Err(kind.into())),
                |delay| waits.push(delay),
            );
            assert_eq!(result.map_err(|error| error.kind()), expected);
            assert_eq!(waits.len(), n_waits, "{kind} {n_failures}");
        }
    }
}
