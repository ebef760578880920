//! Creates temporary folders. They may hold speaker notes, so an export removes them on Ctrl+C.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use tempfile::{Builder, TempDir};

/// The exit code with which shells report Ctrl+C.
const INTERRUPTED: i32 = 130;

/// The folders that have been created, or `None` if nobody waits for an interrupt.
fn lock_folders() -> MutexGuard<'static, Option<Vec<PathBuf>>> {
    static FOLDERS: Mutex<Option<Vec<PathBuf>>> = Mutex::new(None);
    FOLDERS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Creates a folder inside `parent`, which is removed when it is dropped.
pub fn create_folder(builder: &Builder<'_, '_>, parent: &Path) -> io::Result<TempDir> {
    let mut folders = lock_folders();
    let folder = builder.tempdir_in(parent)?;
    if let Some(folders) = &mut *folders {
        folders.push(folder.path().to_path_buf());
    }
    Ok(folder)
}

/// Like [`create_folder`], for a folder that other users cannot read.
pub fn create_private_folder(parent: &Path) -> io::Result<TempDir> {
    let mut builder = Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    create_folder(builder.prefix("synod-"), parent)
}

/// Makes Ctrl+C remove these folders before it ends the process.
pub fn remove_folders_on_interrupt() {
    *lock_folders() = Some(Vec::new());
    std::thread::spawn(|| {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        if let Ok(runtime) = runtime.enable_all().build()
            && runtime.block_on(tokio::signal::ctrl_c()).is_ok()
        {
            // The lock is held until the end, so that no new folder appears.
            let folders = lock_folders();
            for folder in folders.iter().flatten() {
                let _ = std::fs::remove_dir_all(folder);
            }
            std::process::exit(INTERRUPTED);
        }
    });
}
