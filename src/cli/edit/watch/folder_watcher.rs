//! Notices when something may have changed in the folders of a deck, and waits for a pause in the
//! changes.
//!
//! Events from the system only trigger a read; the workspace decides whether anything has changed
//! by comparing the files. So extra events are harmless, and where a system reports none (on some
//! mounted folders, for example) polling is enough.

use crate::cli::edit::watch::save::EditorRequest;
use editor::rebuild::SearchOutcome;
use notify::event::{AccessKind, AccessMode};
use notify::{Event, EventKind, PathOp, RecommendedWatcher, RecursiveMode, Watcher};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::sync::{Arc, PoisonError, RwLock};
use std::time::{Duration, Instant};

/// How long there must be no changes before we assume that writing is complete.
const DEBOUNCE: Duration = Duration::from_millis(10);
/// How long changes may continue before we read the files anyway.
const BURST_MAX: Duration = Duration::from_millis(250);
/// How often to read the files even though the system reports changes, in case it has missed one.
const RESCAN_INTERVAL: Duration = Duration::from_secs(2);
/// How often to read them if it does not report changes.
const POLL_INTERVAL: Duration = Duration::from_millis(150);

/// An event for the main loop of `synod watch`.
pub enum WatchEvent {
    /// The files may have changed.
    Files,
    /// The editor has sent a request.
    EditorRequest(EditorRequest),
    /// The search job has visited this many states of this protocol or scene.
    SearchProgress(String, u64),
    /// The search job has finished.
    SearchFinished(SearchOutcome),
    /// The user wants to stop watching.
    Stop,
}

/// Watches some files and folders for changes.
pub struct FolderWatcher {
    events: Receiver<WatchEvent>,
    watcher: Option<RecommendedWatcher>,
    /// The thread that gets the system's events needs them, too.
    paths: Arc<RwLock<Vec<PathBuf>>>,
    interval: Duration,
    /// When the files were last due to be read.
    last_read: Instant,
}

impl FolderWatcher {
    /// Creates a watcher without paths. It polls if `use_polling` is set or the system cannot
    /// report changes. Other threads can use the returned sender to wake up
    /// [`FolderWatcher::wait_for_event`].
    pub fn new(use_polling: bool) -> (FolderWatcher, Sender<WatchEvent>) {
        let (sender, events) = channel();
        let paths = Arc::<RwLock<Vec<PathBuf>>>::default();

        let (event_sender, watched) = (sender.clone(), paths.clone());
        let on_event = move |event: notify::Result<Event>| {
            let watched = watched.read().unwrap_or_else(PoisonError::into_inner);
            // After an error, events may have been lost.
            if event.map_or(true, |event| is_change_in_folders(&event, &watched)) {
                let _ = event_sender.send(WatchEvent::Files);
            }
        };

        let watcher = if use_polling {
            None
        } else {
            notify::recommended_watcher(on_event).ok()
        };

        let folder_watcher = FolderWatcher {
            events,
            watcher,
            paths,
            interval: POLL_INTERVAL,
            last_read: Instant::now(),
        };
        (folder_watcher, sender)
    }

    /// Sets the files and folders to watch, which need not exist.
    pub fn set_paths(&mut self, paths: &[PathBuf]) {
        let absolute = |path: &PathBuf| std::path::absolute(path).unwrap_or_else(|_| path.clone());
        let mut paths: Vec<PathBuf> = paths.iter().map(absolute).collect();
        // macOS reports the real path of a change, and a linked file changes where it really is.
        let real = paths.iter().filter_map(|path| path.canonicalize().ok());
        let real: Vec<PathBuf> = real
            .filter(|path| cfg!(unix) && !paths.contains(path))
            .collect();
        paths.extend(real);
        if paths != self.copy_paths() {
            *self.paths.write().unwrap_or_else(PoisonError::into_inner) = paths;
            self.register_folders();
        }
    }

    /// Returns a copy, because registering a path waits for the thread that reads them.
    fn copy_paths(&self) -> Vec<PathBuf> {
        let paths = self.paths.read();
        paths.unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Waits for the next event. A burst of changes to files counts as one.
    pub fn wait_for_event(&mut self) -> WatchEvent {
        let event = self.receive_event();
        if let WatchEvent::Files = event {
            self.last_read = Instant::now();
        }
        event
    }

    fn receive_event(&mut self) -> WatchEvent {
        let time_left = self.interval.saturating_sub(self.last_read.elapsed());
        match self.events.recv_timeout(time_left) {
            // A search reports its progress all the time, which must not put off the next read.
            Ok(WatchEvent::SearchProgress(..)) if time_left.is_zero() => return WatchEvent::Files,
            Ok(WatchEvent::Files) => {}
            Ok(other) => return other,
            Err(RecvTimeoutError::Timeout) => return WatchEvent::Files,
            Err(RecvTimeoutError::Disconnected) => return WatchEvent::Stop,
        }

        let started = Instant::now();
        while started.elapsed() < BURST_MAX {
            match self.events.recv_timeout(DEBOUNCE) {
                Ok(WatchEvent::Files) => {}
                Ok(other) => return other,
                Err(_) => break,
            }
        }

        self.register_folders();
        WatchEvent::Files
    }

    /// Starts watching the folders that exist now. This must be repeated because a folder that was
    /// replaced is no longer watched.
    fn register_folders(&mut self) {
        let paths = self.copy_paths();
        let Some(watcher) = &mut self.watcher else {
            return;
        };

        // A parent reports when its file or folder is created, removed or replaced.
        let parents = paths.iter().map(|path| path.parent().unwrap_or(path));
        let mut folders: BTreeMap<&Path, RecursiveMode> = parents
            .map(|parent| (parent, RecursiveMode::NonRecursive))
            .collect();
        for folder in paths.iter().filter(|path| path.is_dir()) {
            folders.insert(folder, RecursiveMode::Recursive);
        }

        // On macOS, each change of the watched paths drops the waiting events, so we make only one.
        let mut batch = Vec::from_iter(folders.keys().map(PathOp::unwatch));
        batch.extend(folders.iter().map(|(folder, mode)| match mode {
            RecursiveMode::Recursive => PathOp::watch_recursive(folder),
            RecursiveMode::NonRecursive => PathOp::watch_non_recursive(folder),
        }));
        let mut is_watched = true;
        // A batch ends at its first failure, such as a folder that was not watched yet.
        while !batch.is_empty()
            && let Err(error) = watcher.update_paths(batch)
        {
            is_watched &= matches!(error.origin, Some(PathOp::Unwatch(_)));
            batch = error.remaining;
        }

        self.interval = if is_watched {
            RESCAN_INTERVAL
        } else {
            POLL_INTERVAL
        };
    }
}

/// Returns whether an event concerns the folders. Read accesses do not count, because we cause them
/// ourselves.
fn is_change_in_folders(event: &Event, folders: &[PathBuf]) -> bool {
    // Closing a file after writing is reported as an access too, but it is a change.
    let is_reading = matches!(event.kind, EventKind::Access(access)
        if access != AccessKind::Close(AccessMode::Write));
    let is_inside = |path: &PathBuf| folders.iter().any(|folder| path.starts_with(folder));
    event.need_rescan() || !is_reading && event.paths.iter().any(is_inside)
}
