//! Notices when something may have changed in the folders of a deck, and waits for a pause in the
//! changes.
//!
//! Events from the system only say when to look. Whether anything is new is decided by comparing
//! what was read. It is therefore harmless to get too many events, and where a system reports none
//! (on some mounted folders, for example) regular polling is enough.

use crate::cli::watch::edit::Question;
use crate::cli::watch::search::Built;
use notify::event::{AccessKind, AccessMode};
use notify::{Event, EventKind, RecommendedWatcher, RecursiveMode, Watcher};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::{Duration, Instant};

/// How long there must be no changes before we assume that writing is complete.
const QUIET: Duration = Duration::from_millis(10);
/// How long changes may continue before we read the files anyway.
const BURST_MAX: Duration = Duration::from_millis(250);
/// How often to look if the system reports changes, because it may have missed one.
const LOOK: Duration = Duration::from_secs(2);
/// How often to look if it does not.
const POLL: Duration = Duration::from_millis(150);

/// Why a watch wakes up.
pub enum Wake {
    /// Something may have changed.
    Files,
    /// Somebody edits the deck on one of its pages.
    Asked(Question),
    /// A complete build has finished in the background.
    Built(Box<Built>),
    /// The user wants to stop watching.
    Stop,
}

/// Watches some folders for changes.
pub struct FolderWatcher {
    wakes: Receiver<Wake>,
    watcher: Option<RecommendedWatcher>,
    folders: Vec<PathBuf>,
    every: Duration,
}

impl FolderWatcher {
    /// Watches `folders`, which need not exist. The sender can be used to wake up
    /// [`FolderWatcher::wait`]. Polls instead if `polls` is set or the system cannot report
    /// changes.
    pub fn new(folders: &[&Path], polls: bool) -> (FolderWatcher, Sender<Wake>) {
        let (sender, wakes) = channel();
        let folders: Vec<PathBuf> = folders
            .iter()
            .map(|folder| std::path::absolute(folder).unwrap_or_else(|_| folder.to_path_buf()))
            .collect();

        let (own, ours) = (sender.clone(), folders.clone());
        let on_event = move |event: notify::Result<Event>| {
            if event.map_or(true, |event| matters(&event, &ours)) {
                let _ = own.send(Wake::Files);
            }
        };

        let watcher = if polls {
            None
        } else {
            notify::recommended_watcher(on_event).ok()
        };

        let mut changes = FolderWatcher {
            wakes,
            watcher,
            folders,
            every: POLL,
        };
        changes.listen();
        (changes, sender)
    }

    /// Waits until something may have changed and there has been a pause in the changes.
    pub fn wait(&mut self) -> Wake {
        match self.wakes.recv_timeout(self.every) {
            Ok(Wake::Files) => {}
            Ok(other) => return other,
            Err(RecvTimeoutError::Timeout) => return Wake::Files,
            Err(RecvTimeoutError::Disconnected) => return Wake::Stop,
        }

        let began = Instant::now();
        while began.elapsed() < BURST_MAX {
            match self.wakes.recv_timeout(QUIET) {
                Ok(Wake::Files) => {}
                Ok(other) => return other,
                Err(_) => break,
            }
        }

        self.listen();
        Wake::Files
    }

    /// Starts watching the folders that exist now. This must be repeated because a folder that was
    /// replaced is no longer watched.
    fn listen(&mut self) {
        let Some(watcher) = &mut self.watcher else {
            return;
        };

        let mut is_heard = true;
        for folder in &self.folders {
            // The parent folder reports when this one is created, removed or replaced.
            let around = folder.parent().unwrap_or(folder);

            let _ = watcher.unwatch(folder);
            let _ = watcher.unwatch(around);

            is_heard &= watcher.watch(around, RecursiveMode::NonRecursive).is_ok();
            is_heard &= !folder.is_dir() || watcher.watch(folder, RecursiveMode::Recursive).is_ok();
        }

        self.every = if is_heard { LOOK } else { POLL };
    }
}

/// Whether an event concerns the folders and is more than a read access.
fn matters(event: &Event, folders: &[PathBuf]) -> bool {
    let is_reading = matches!(event.kind, EventKind::Access(access)
        if access != AccessKind::Close(AccessMode::Write));
    let is_inside = |path: &PathBuf| folders.iter().any(|folder| path.starts_with(folder));
    event.need_rescan() || !is_reading && event.paths.iter().any(is_inside)
}
