//! Lets only one command at a time write to an output folder.

use crate::cli::core::fs::manifest::sha256_hex;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::eprint_escaped;
use same_file::Handle;
use std::fs::{File, TryLockError};
use std::path::Path;

/// Locks a folder until the result is dropped, waiting if necessary. Returns `None` if the system
/// offers no way to do that.
pub fn lock_folder(folder: &Path, quiet: bool) -> Option<Handle> {
    let Some(locked) = File::open(folder)
        .ok()
        .and_then(|file| lock(file, folder, quiet))
    else {
        return lock(open_stand_in(folder)?, folder, quiet);
    };

    // Another command may have replaced the folder since we opened it.
    if Handle::from_path(folder).is_ok_and(|current| current != locked) {
        return lock_folder(folder, quiet);
    }
    Some(locked)
}

/// Windows and some file systems can only lock files. This one is not in the folder, because it
/// would be published.
fn open_stand_in(folder: &Path) -> Option<File> {
    let path = folder.canonicalize().ok()?;
    let hash = sha256_hex(path.as_os_str().as_encoded_bytes());
    let file = std::env::temp_dir().join(format!("synod-{hash}.lock"));
    File::create_new(&file).or_else(|_| File::open(&file)).ok()
}

fn lock(file: File, folder: &Path, quiet: bool) -> Option<Handle> {
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::Error(_)) => return None,
        Err(TryLockError::WouldBlock) => {
            if !quiet {
                let folder = folder.shown();
                eprint_escaped(&format!(
                    "waiting for another command to finish writing to `{folder}`…\n"
                ));
            }
            file.lock().ok()?;
        }
    }
    Handle::from_file(file).ok()
}
