//! Hosts a [`Workspace`] for `synod watch`: feeds it the files whenever they change, serves its
//! builds, and keeps the output folder up to date. There is one build at a time, and changes during
//! a build lead to one more build.
//!
//! The open slides are rendered and served first, so the author does not wait for the other pages.

mod export;
mod folder_watcher;
pub mod save;
pub mod serve;
mod stored_edits;
mod written;

use crate::cli::arguments::{Options, WatchOptions};
use crate::cli::core::build::{print_column_uses, report_omitted_notes, write_site};
use crate::cli::core::fs::files;
use crate::cli::core::fs::locate;
use crate::cli::core::fs::missing_scenes::warn_about_missing_scenes;
use crate::cli::core::fs::output::{self, OutputChanges};
use crate::cli::core::images::{list_photos, reuse_scaled_photos, scale_down_photos};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{eprint_styled, open_in_browser, print_unless_quiet};
use crate::cli::edit::search_thread::SearchThread;
use crate::cli::edit::watch::folder_watcher::{FolderWatcher, WatchEvent};
use crate::cli::edit::watch::save::EditorRequest;
use crate::cli::edit::watch::serve::Server;
use crate::cli::edit::watch::stored_edits::StoredEdits;
use crate::cli::edit::watch::written::WrittenFiles;
use crate::cli::export::previews;
use crate::cli::failure::Failure;
use crate::cli::import::trace_deck::TraceDeck;
use diagnostic::escape::escape_for_terminal;
use diagnostic::{Diagnostic, format_count_with_noun, report};
use editor::Workspace;
use editor::error::EditError;
use editor::live::LiveDeck;
use editor::rebuild::{Build, ErrorReport};
use editor::starter::Lesson;
use generator::site::{BuildOptions, DeckReader, Folder, Inputs, Site};
use markup::image::raster_image::normalize_to_nfc;
use markup::image::{Image, deferred, has_image_extension};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::{Duration, Instant};

/// How long a file may be missing, empty or truncated before we assume that the author intended it.
const PARTIAL_WRITE_TIMEOUT: Duration = Duration::from_millis(400);
/// How often to read such a file again.
const PARTIAL_WRITE_INTERVAL: Duration = Duration::from_millis(20);

/// How long a browser can load an open slide before the whole build begins. With few cores, both
/// would slow each other down.
const HEAD_START: Duration = Duration::from_millis(60);

/// How often to retry writing the output after a failure.
const WRITE_RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// Watches a deck until the user interrupts it. If the deck is generated from a trace, `trace_deck`
/// regenerates it when the trace changes. Authors can copy slides from `lessons`.
pub fn watch_and_serve(
    options: &Options,
    watch_options: &WatchOptions,
    trace_deck: Option<TraceDeck>,
    lessons: &[Lesson],
) -> Result<(), Failure> {
    watch_and_serve_with_callback(options, watch_options, trace_deck, lessons, |_| {})
}

/// Works like [`watch_and_serve`], and calls `on_serving` with the address once the deck is served
/// there.
pub fn watch_and_serve_with_callback(
    options: &Options,
    watch_options: &WatchOptions,
    trace_deck: Option<TraceDeck>,
    lessons: &[Lesson],
    on_serving: impl FnOnce(&str),
) -> Result<(), Failure> {
    output::check_output_disjoint_from_inputs(&options.out, &locate::input_paths(options))?;
    let (mut watcher, event_sender) = FolderWatcher::new(watch_options.poll);
    let server = Server::start(
        watch_options.port,
        options.deck_path(),
        event_sender.clone(),
    )?;
    let address = format!("http://127.0.0.1:{}/", server.port);

    let (stored_edits, edit_log) = StoredEdits::open(options);
    let mut workspace = Workspace::new(lessons);
    workspace.set_edit_log(edit_log);

    let mut watch = Watch {
        options,
        writes_notes: watch_options.notes,
        has_reported_notes: false,
        trace_deck,
        workspace,
        stored_edits,
        reported_offers: Vec::new(),
        search_thread: SearchThread::default(),
        server,
        event_sender,
        last_read: None,
        written: WrittenFiles::default(),
        write_failure: None,
        photos: Vec::new(),
        added_images: BTreeSet::new(),
        last_good_deck: Arc::default(),
        printed_warnings: Vec::new(),
    };

    // Build before announcing the address, so that the first visitor finds a deck there.
    watcher.set_paths(&watch.list_watched_paths());
    watch.rebuild_if_changed();
    watch.print_hints_about_table();
    let _ = print_unless_quiet(
        options,
        &format!("watching {}; {address}\n", options.deck_path().shown()),
    );

    if watch_options.open {
        open_in_browser(&address);
    }
    on_serving(&address);

    loop {
        watcher.set_paths(&watch.list_watched_paths());
        match watcher.wait_for_event() {
            WatchEvent::Files => watch.rebuild_if_changed(),
            WatchEvent::EditorRequest(request) => watch.handle_editor_request(request),
            WatchEvent::SearchFinished(outcome) => {
                watch.workspace.finish_search(outcome);
                watch.rebuild();
            }
            WatchEvent::SearchProgress(subject, states) => {
                if let Some(deck) = watch.server.live_deck().with_progress(subject, states) {
                    watch.server.serve_deck(deck);
                }
            }
            WatchEvent::Stop => return Ok(()),
        }
    }
}

struct Watch<'a> {
    options: &'a Options,
    /// Whether the output folder gets the speaker notes.
    writes_notes: bool,
    /// Whether the author has been told that it does not.
    has_reported_notes: bool,
    /// The generator of the deck, if it shows a trace.
    trace_deck: Option<TraceDeck>,
    workspace: Workspace,
    stored_edits: StoredEdits,
    /// The offers that the terminal has reported, and that are still open.
    reported_offers: Vec<u32>,
    search_thread: SearchThread,
    server: Server,
    event_sender: Sender<WatchEvent>,
    /// Whether the files could be read last time. `None` at first, and while the trace has errors.
    last_read: Option<Result<(), String>>,
    written: WrittenFiles,
    /// The reason and the time, if the last build could not be written.
    write_failure: Option<(String, Instant)>,
    /// The scaled photos of the last build. The next one finds them as long as they are kept here.
    photos: Vec<Arc<Image>>,
    /// The images that the editor has added. Undo compares their bytes, so they are not deferred.
    added_images: BTreeSet<String>,
    /// The last whole build without errors. A preview may turn out to be part of a failing one.
    last_good_deck: Arc<LiveDeck>,
    printed_warnings: Vec<WarningKey>,
}

/// Identifies a warning even if lines are added above it: its message, and the text of its span.
type WarningKey = (String, String);

impl Watch<'_> {
    /// Says what a build says about the table. That is done once, and not after every change.
    fn print_hints_about_table(&self) {
        let reader = DeckReader::new(self.workspace.inputs());
        warn_about_missing_scenes(self.options, &reader);
        print_column_uses(self.options, &reader);
    }

    fn list_watched_paths(&self) -> Vec<PathBuf> {
        let mut paths = locate::input_paths(self.options);
        // The output folder is left to the regular rescan, because each of our own writes to it
        // would make us read all photos again.
        paths.extend(self.trace_deck.iter().flat_map(TraceDeck::input_files));
        if self.options.table.is_some() {
            paths.extend(self.loaded_images().map(|it| self.options.content.join(it)));
        }
        paths
    }

    fn loaded_images(&self) -> impl Iterator<Item = &String> {
        let names = self.workspace.inputs().content.files.keys();
        names.filter(|name| has_image_extension(name))
    }

    /// Reads the deck, and rebuilds it if it has changed.
    fn rebuild_if_changed(&mut self) {
        if let Some(trace_deck) = &mut self.trace_deck {
            let has_changed = trace_deck.regenerate_if_changed();
            if !trace_deck.errors.is_empty() {
                self.last_read = None;
                let errors = trace_deck.errors.clone();
                if has_changed {
                    self.show_error_message(&errors);
                }
                return;
            }
        }

        let read = self.read_inputs_once_fully_written("");
        let read = read.map(|inputs| self.workspace.set_inputs(inputs));
        self.store_and_report_offers();
        let has_changed = self.last_read.as_ref() != Some(&read)
            || read.is_ok() && self.workspace.needs_rebuild();
        self.last_read = Some(read);

        if has_changed {
            self.write_failure = None;
            self.preview_open_slides();
            self.rebuild();
        } else if let Some((_, time)) = &self.write_failure
            && time.elapsed() > WRITE_RETRY_INTERVAL
        {
            // There is no event when the output folder becomes writable again.
            self.rebuild();
        } else if self.write_failure.is_none() && self.written.has_deleted_files(&self.options.out)
        {
            self.restore_deleted_files();
        }
    }

    /// Writes what somebody has deleted from the output folder, perhaps with `git clean`. That
    /// needs no build, so it also works while the deck has errors.
    fn restore_deleted_files(&mut self) {
        let site = self.written.to_site(&self.options.out);
        if let Some(Ok(changes)) = site.map(|site| self.write(&site)) {
            let files = format_count_with_noun(changes.written.len(), "file");
            let _ = print_unless_quiet(self.options, &format!("{files} restored\n"));
        } else {
            // A build reports what is in the way, and retries.
            self.written = WrittenFiles::default();
            self.rebuild();
        }
    }

    fn preview_open_slides(&mut self) {
        let open = self.server.recently_served_slides();
        if self.last_read != Some(Ok(())) || open.is_empty() {
            return;
        }
        let preview = self.workspace.preview_slides(&open);
        if let Some(deck) = self.server.live_deck().with_preview(&preview) {
            self.server.serve_deck(deck);
            std::thread::sleep(HEAD_START);
        }
    }

    fn handle_editor_request(&mut self, EditorRequest { body, reply }: EditorRequest) {
        // Another program may have saved a file since the last event, or be saving one now.
        let request = String::from_utf8_lossy(&body);
        let (response, has_changed) = save::edit_latest_files(self.options, |save| {
            match self.read_inputs_once_fully_written(&request) {
                Ok(inputs) => {
                    self.workspace.set_inputs(inputs);
                    self.workspace.handle_request(&body, &mut |changes| {
                        let new = changes.iter().filter(|change| change.before.is_none());
                        let images = new.filter(|change| has_image_extension(&change.name));
                        (self.added_images).extend(images.map(|change| change.name.clone()));
                        save(changes)
                    })
                }
                Err(message) => (EditError::from_message(message).into(), false),
            }
        });
        self.store_and_report_offers();
        let _ = reply.send(response);
        if has_changed {
            self.rebuild_if_changed();
        }
    }

    /// Stores the recent edits, and tells the author if another program has overwritten some. The
    /// message quotes no text, because others may see the screen.
    fn store_and_report_offers(&mut self) {
        let log = self.workspace.edit_log();
        self.stored_edits.save(log);

        let offers = log.list_offers(&self.workspace.inputs().content);
        for offer in offers
            .iter()
            .filter(|offer| !self.reported_offers.contains(&offer.id))
        {
            let file = escape_for_terminal(&offer.file);
            eprint_styled(&format!(
                "warning: another program has overwritten changes that you made to `{file}` in the \
                 editor; click Edit on any slide to put them back or leave them out\n"
            ));
        }
        self.reported_offers = offers.iter().map(|offer| offer.id).collect();
        let files = offers.into_iter().map(|offer| offer.file);
        self.server.set_overwritten_files(files.collect());
    }

    /// Reads the deck, with any images that a `request` of the editor mentions. Waits a little if a
    /// file seems to be only partly written.
    fn read_inputs_once_fully_written(&self, request: &str) -> Result<Inputs, String> {
        let started = Instant::now();
        let before = self.workspace.inputs();
        let looks_complete = |now: &Inputs| {
            files_look_fully_written(&before.content, &now.content)
                && files_look_fully_written(&before.templates, &now.templates)
        };
        loop {
            let now = self.read_inputs(request);
            // Without an earlier successful read, there is nothing to compare the files with.
            let is_complete =
                self.last_read != Some(Ok(())) || now.as_ref().is_ok_and(looks_complete);
            if is_complete || started.elapsed() > PARTIAL_WRITE_TIMEOUT {
                return now;
            }
            std::thread::sleep(PARTIAL_WRITE_INTERVAL);
        }
    }

    fn read_inputs(&self, request: &str) -> Result<Inputs, String> {
        let mut mentions = Vec::new();
        collect_strings(
            serde_json::from_str(request).unwrap_or_default(),
            &mut mentions,
        );
        let n_requested = mentions.len();
        // An image that no text mentions any more stays in the deck, because undo may need it.
        mentions.extend(self.loaded_images().cloned());
        let inputs = files::read_deck_and_mentioned_images(self.options, &mentions);
        let mut inputs = inputs.map_err(Failure::into_message)?;

        // The editor may ask for an image itself. A build reports one that cannot be read.
        for name in mentions[..n_requested].iter().chain(&self.added_images) {
            let entry = inputs.content.files.get_mut(&normalize_to_nfc(name));
            let _ = entry.map(deferred::load);
        }
        inputs.extras = BuildOptions {
            notes: self.writes_notes,
            single: output::has_single_file_deck(&self.options.out),
            advice: true,
        };
        Ok(inputs)
    }

    /// Builds the files that were read last, publishes the result, and starts pending searches.
    fn rebuild(&mut self) {
        let started = Instant::now();
        let last_failure = self.write_failure.take().map(|(message, _)| message);
        match &self.last_read {
            Some(Ok(())) => {}
            Some(Err(message)) => return self.show_system_error(message),
            None => return,
        }

        let mut build = self.workspace.rebuild();
        let sender = self.event_sender.clone();
        let on_finish = move |outcome| drop(sender.send(WatchEvent::SearchFinished(outcome)));
        let sender = self.event_sender.clone();
        let on_progress = move |subject: &str, states| {
            drop(sender.send(WatchEvent::SearchProgress(subject.to_string(), states)));
        };
        let job = self.workspace.search_job();
        self.search_thread
            .switch_to_job(job, on_progress, on_finish);

        if let Some(errors) = build.error_report() {
            eprint_styled(&report::render(&build.diagnostics));
            return self
                .server
                .serve_deck(self.last_good_deck.with_errors(errors));
        }
        let mut site = build.site.take().expect("there are no errors");

        self.print_new_warnings(&build.diagnostics);
        reuse_scaled_photos(self.options, &site);
        scale_down_photos(self.options, &site);
        self.photos = list_photos(&site);
        let published = previews::add_link_preview_images(self.options, &mut site, false)
            .and_then(|()| self.write_and_serve(site, &build, started));
        match published {
            Ok(()) => self.report_searches_and_save_cache(&build),
            Err(failure) => {
                let message = failure.into_message();
                // Writing is retried regularly, and the same failure is shown only once.
                if last_failure.as_ref() != Some(&message) {
                    self.show_system_error(&message);
                }
                self.write_failure = Some((message, Instant::now()));
            }
        }
    }

    /// Prints how many searches are pending, or saves their results if all are done.
    fn report_searches_and_save_cache(&self, build: &Build) {
        let message = match (build.pending_searches, &build.new_search_cache) {
            (0, None) => return,
            (0, Some(cache)) => {
                let saved = &self.workspace.inputs().checks;
                files::save_search_cache(&self.options.content, saved, cache);
                "all searches finished: no errors found\n".to_string()
            }
            (1, _) => "1 search left to run in the background\n".to_string(),
            (count, _) => format!("{count} searches left to run in the background\n"),
        };
        let _ = print_unless_quiet(self.options, &message);
    }

    fn print_new_warnings(&mut self, warnings: &[Diagnostic]) {
        let keys = warnings.iter().map(warning_key).collect();
        let printed = std::mem::replace(&mut self.printed_warnings, keys);

        let is_new = |warning: &&Diagnostic| !printed.contains(&warning_key(warning));
        let new: Vec<Diagnostic> = warnings.iter().filter(is_new).cloned().collect();
        eprint_styled(&report::render(&new));
    }

    fn write(&mut self, site: &Site) -> Result<OutputChanges, Failure> {
        let current = self.written.list_current(&self.options.out, site);
        let changes = write_site(self.options, site, &current)?;
        self.written.record(&self.options.out, site, &current);
        Ok(changes)
    }

    fn write_and_serve(
        &mut self,
        mut site: Site,
        build: &Build,
        started: Instant,
    ) -> Result<(), Failure> {
        let changes = self.write(&site)?;
        if site.omits_notes() && !std::mem::replace(&mut self.has_reported_notes, true) {
            let hint = "only the presenter view that is served here shows them";
            let _ = report_omitted_notes(self.options, true, hint);
        }
        site.show_notes_to_presenter();
        let served = self.server.live_deck();
        self.last_good_deck = Arc::new(served.with_site(&site, build));
        self.server.serve_deck(self.last_good_deck.clone());

        let written = format_count_with_noun(changes.written.len(), "file");
        let removed = changes.removed.len();
        let ms = started.elapsed().as_secs_f64() * 1000.0;
        let summary = format!("{written} written, {removed} removed, {ms:.0} ms\n");
        let _ = print_unless_quiet(self.options, &summary);
        Ok(())
    }

    fn show_system_error(&self, message: &str) {
        self.show_error_message(&format!("error: {}\n", escape_for_terminal(message)));
    }

    /// Shows a message in the terminal and on open pages. The last good deck is still served.
    fn show_error_message(&self, message: &str) {
        eprint_styled(message);
        let errors = ErrorReport::from_message(message);
        self.server
            .serve_deck(self.last_good_deck.with_errors(errors));
    }
}

fn warning_key(warning: &Diagnostic) -> WarningKey {
    let text = &warning.place.source.text[warning.place.range.clone()];
    (warning.message.clone(), text.to_string())
}

fn collect_strings(json: Value, strings: &mut Vec<String>) {
    match json {
        Value::String(text) => strings.push(text),
        Value::Array(items) => items
            .into_iter()
            .for_each(|item| collect_strings(item, strings)),
        Value::Object(fields) => fields
            .into_values()
            .for_each(|field| collect_strings(field, strings)),
        _ => {}
    }
}

/// Returns whether no file seems to be in the middle of a save: compared with `before`, none has
/// disappeared, become empty, or lost its final line break.
fn files_look_fully_written(before: &Folder, now: &Folder) -> bool {
    before.files.iter().all(|(name, bytes)| {
        let now = now.files.get(name).map_or(&[][..], Vec::as_slice);
        bytes.is_empty() || !now.is_empty() && (!bytes.ends_with(b"\n") || now.ends_with(b"\n"))
    })
}
