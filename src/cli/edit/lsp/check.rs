//! Hosts a [`Workspace`] per deck for the language server: rebuilds it while the author types, runs
//! its searches in the background, and publishes its diagnostics.

use crate::cli::arguments::Options;
use crate::cli::core::fs::files;
use crate::cli::edit::lsp::open_files::OpenFiles;
use crate::cli::edit::lsp::to_lsp::{diagnostics_by_uri, diagnostics_notification};
use crate::cli::edit::search_thread::SearchThread;
use diagnostic::Diagnostics;
use editor::Workspace;
use editor::rebuild::SearchOutcome;
use editor::slice::decode_text_file;
use generator::site::Inputs;
use generator::site::read::deck_files::marks_deck;
use lsp_server::Message;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::{Duration, Instant};

/// The pause in typing after which a deck is checked.
const DEBOUNCE: Duration = Duration::from_millis(80);
/// How long typing can delay a check.
const DEBOUNCE_MAX: Duration = Duration::from_millis(500);
/// How often to read the files on the disk, if the editor does not report their changes.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// A reason to check the deck in a folder.
enum CheckEvent {
    FilesChanged(PathBuf, OpenFiles),
    SearchFinished(PathBuf, SearchOutcome),
}

/// The decks that have been checked, by folder.
type Decks = BTreeMap<PathBuf, CheckedDeck>;

/// Checks decks on its own thread.
pub struct DiagnosticsThread {
    sender: Sender<CheckEvent>,
}

impl DiagnosticsThread {
    /// Starts the thread, which passes diagnostics to `send_to_editor`. It polls the disk unless
    /// the editor watches the files.
    pub fn start(
        options: &Options,
        editor_watches_files: bool,
        send_to_editor: impl Fn(Message) + Send + 'static,
    ) -> DiagnosticsThread {
        let (sender, events) = channel();
        let (options, outcome_sender) = (options.clone(), sender.clone());
        std::thread::spawn(move || {
            let mut decks = Decks::new();
            loop {
                let event = if editor_watches_files {
                    events.recv().map_err(|_| RecvTimeoutError::Disconnected)
                } else {
                    events.recv_timeout(POLL_INTERVAL)
                };

                let folders = match event {
                    Ok(first) => apply_events_until_pause(first, &events, &mut decks),
                    Err(RecvTimeoutError::Timeout) => find_decks_changed_on_disk(&options, &decks),
                    Err(RecvTimeoutError::Disconnected) => return,
                };

                for (folder, deck) in &mut decks {
                    if folders.contains(folder) {
                        deck.recompute_diagnostics(&options, folder, &outcome_sender);
                        deck.publish_diagnostics(folder, &send_to_editor);
                    }
                }
            }
        });
        DiagnosticsThread { sender }
    }

    /// Checks the deck in `folder` at the next pause in typing.
    pub fn schedule_check(&self, folder: &Path, open_files: &OpenFiles) {
        let event = CheckEvent::FilesChanged(folder.to_path_buf(), open_files.clone());
        let _ = self.sender.send(event);
    }
}

/// Returns the folders of the decks whose files have changed since their last check.
fn find_decks_changed_on_disk(options: &Options, decks: &Decks) -> BTreeSet<PathBuf> {
    let changed = decks.iter().filter(|(folder, deck)| {
        let checked = deck.workspace.inputs();
        let now = deck.open_files.read_deck_with_images(options, folder);
        now.is_ok_and(|now| checked.content != now.content || checked.templates != now.templates)
    });
    changed.map(|(folder, _)| folder.clone()).collect()
}

/// Applies `first` and the events that closely follow it. Returns the folders that need a check.
fn apply_events_until_pause(
    first: CheckEvent,
    events: &Receiver<CheckEvent>,
    decks: &mut Decks,
) -> BTreeSet<PathBuf> {
    let started = Instant::now();
    let receive_next = || {
        let may_wait = started.elapsed() <= DEBOUNCE_MAX;
        may_wait.then(|| events.recv_timeout(DEBOUNCE).ok())?
    };

    let mut folders = BTreeSet::new();
    for event in std::iter::once(first).chain(std::iter::from_fn(receive_next)) {
        let (CheckEvent::FilesChanged(folder, _) | CheckEvent::SearchFinished(folder, _)) = &event;
        folders.insert(folder.clone());
        let deck = decks.entry(folder.clone()).or_default();
        match event {
            CheckEvent::FilesChanged(_, open_files) => deck.open_files = open_files,
            CheckEvent::SearchFinished(_, outcome) => deck.workspace.finish_search(outcome),
        }
    }
    folders
}

/// A deck of which the editor has opened a file.
#[derive(Default)]
struct CheckedDeck {
    open_files: OpenFiles,
    workspace: Workspace,
    search_thread: SearchThread,
    diagnostics: Diagnostics,
    /// The addresses of the files for which the editor currently shows diagnostics.
    uris_with_diagnostics: BTreeSet<String>,
}

impl CheckedDeck {
    fn recompute_diagnostics(
        &mut self,
        options: &Options,
        folder: &Path,
        sender: &Sender<CheckEvent>,
    ) {
        // A folder that cannot be read may be readable again after the next change.
        let Ok(mut inputs) = self.open_files.read_deck_with_images(options, folder) else {
            return;
        };
        inputs.extras.advice = true;
        self.workspace.set_inputs(inputs);

        let mut names = self.workspace.inputs().content.files.keys();
        // Without settings or slides, this is no deck, and a build would report them as missing.
        if !names.any(|name| marks_deck(name)) {
            self.diagnostics = check_standalone_protocols(self.workspace.inputs());
            return;
        }

        let build = self.workspace.rebuild();
        self.diagnostics = build.diagnostics;
        // Results about unsaved text would replace those that a build of the saved files needs.
        if let Some(cache) = &build.new_search_cache
            && files::protocols_and_scenes_match_disk(folder, &build.inputs)
        {
            files::save_search_cache(folder, &self.workspace.inputs().checks, cache);
        }

        let (sender, folder) = (sender.clone(), folder.to_path_buf());
        let on_finish = move |it| drop(sender.send(CheckEvent::SearchFinished(folder, it)));
        let job = self.workspace.search_job();
        self.search_thread.switch_to_job(job, |_, _| {}, on_finish);
    }

    fn publish_diagnostics(&mut self, folder: &Path, send_to_editor: &impl Fn(Message)) {
        let mut files = diagnostics_by_uri(&self.diagnostics, &self.open_files);
        // An editor shows the diagnostics of a file until it gets an empty list for it.
        let previous = std::mem::take(&mut self.uris_with_diagnostics).into_iter();
        for uri in previous.chain(self.open_files.uris_in_deck(folder)) {
            files.entry(uri).or_default();
        }

        for (uri, diagnostics) in files {
            if !diagnostics.is_empty() {
                self.uris_with_diagnostics.insert(uri.clone());
            }
            send_to_editor(diagnostics_notification(&uri, &diagnostics).into());
        }
    }
}

/// Returns the errors in the protocols of a folder that is no deck.
fn check_standalone_protocols(inputs: &Inputs) -> Diagnostics {
    let names = inputs.content.files.keys();
    let names = names.filter(|name| name.ends_with(".protocol"));
    let sources = names.filter_map(|name| decode_text_file(inputs, name));
    sources
        .filter_map(|source| protocol::compile(&source).err())
        .flatten()
        .collect()
}
