//! Rebuilds a deck whenever its files change, serves it, and keeps the output folder up to date.
//! There is one build at a time, and changes during a build lead to one more build.
//!
//! The slides that are open are made and served first. That way, an author does not wait for all
//! the other pages.

mod folder_watcher;
mod save;
pub mod search;
pub mod serve;

use crate::cli::arguments::{Options, WatchOptions};
use crate::cli::trace_deck::TraceDeck;
use crate::cli::watch::folder_watcher::{FolderWatcher, WatchEvent};
use crate::cli::watch::save::EditorRequest;
use crate::cli::watch::search::{Built, Rebuilding};
use crate::cli::watch::serve::Server;
use crate::cli::{Failure, disk, draw, files, open_page, output, previews, say, write};
use crate::diagnostic::shown::shown;
use crate::diagnostic::{Diagnostic, Diagnostics, counted, report};
use crate::site::preview::PreviewCache;
use crate::site::{Extras, Folder, Inputs, Site};
use crate::workspace::Workspace;
use crate::workspace::live::LiveDeck;
use crate::workspace::starter::Lesson;
use serde_json::json;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::{Duration, Instant};

/// How long a file may be missing, empty or truncated before we assume that the author intended it.
const UNFINISHED_MAX: Duration = Duration::from_millis(400);
/// How often to look at such a file.
const UNFINISHED: Duration = Duration::from_millis(20);

/// How long a browser can load an open slide before the whole build begins. With few cores, both
/// would slow each other down.
const HEAD_START: Duration = Duration::from_millis(60);

/// The first port to try, unless somebody asks for another one.
pub const PORT: u16 = 4680;

/// How often to retry writing the output after a failure.
const AGAIN: Duration = Duration::from_secs(1);

/// Watches until it is interrupted. If the deck tells a trace, `trace_deck` writes it again when
/// the trace changes. Authors can take slides from `lessons`.
pub fn watch(
    options: &Options,
    watch_options: &WatchOptions,
    trace_deck: Option<TraceDeck>,
    lessons: &[Lesson],
) -> Result<(), Failure> {
    watch_and_notify(options, watch_options, trace_deck, lessons, |_| {})
}

/// The same as [`watch`], and calls `on_serving` with the address once the deck is served there.
pub fn watch_and_notify(
    options: &Options,
    watch_options: &WatchOptions,
    trace_deck: Option<TraceDeck>,
    lessons: &[Lesson],
    on_serving: impl FnOnce(&str),
) -> Result<(), Failure> {
    output::apart(&options.out, &[&options.content, options.templates()])?;
    let told = trace_deck
        .as_ref()
        .map(TraceDeck::files)
        .unwrap_or_default();

    // Another command may add the speaker's notes to the output folder.
    let mut places = vec![
        options.content.as_path(),
        options.templates(),
        options.out.as_path(),
    ];
    places.extend(told.iter().map(PathBuf::as_path));

    let (mut changes, wake) = FolderWatcher::new(&places, watch_options.poll);
    let server = Server::start(watch_options.port, wake.clone())?;
    let address = format!("http://127.0.0.1:{}/", server.port);

    let extras = Extras {
        notes: watch_options.notes,
        advice: true,
        ..Extras::default()
    };
    let mut watch = Watch {
        options,
        trace_deck,
        extras,
        server,
        wake,
        seen: None,
        ahead: PreviewCache::default(),
        rebuilding: Rebuilding::default(),
        unwritten: None,
        good: Arc::default(),
        warnings: Vec::new(),
        workspace: Workspace::new(lessons),
    };

    watch.look();
    let _ = say(
        options,
        &format!("watching {}; {address}\n", options.content.display()),
    );

    if watch_options.open {
        open_page(&address);
    }
    on_serving(&address);

    loop {
        match changes.wait_for_event() {
            WatchEvent::Files => watch.look(),
            WatchEvent::EditorRequest(question) => watch.answer(question),
            WatchEvent::Built(built) => {
                watch.rebuilding.end(*built);
                watch.build();
            }
            WatchEvent::Stop => return Ok(()),
        }
    }
}

struct Watch<'a> {
    options: &'a Options,
    /// What writes the deck, if it tells a trace.
    trace_deck: Option<TraceDeck>,
    extras: Extras,
    server: Server,
    wake: Sender<WatchEvent>,
    /// The result of the last read: the inputs, or a system error.
    seen: Option<Result<Inputs, String>>,
    ahead: PreviewCache,
    rebuilding: Rebuilding,
    /// If the last build could not be written, the reason and the time of the attempt.
    unwritten: Option<(String, Instant)>,
    /// The last deck without mistakes …
    good: Arc<LiveDeck>,
    /// … and the warnings about it.
    warnings: Vec<Warning>,
    workspace: Workspace,
}

/// A warning as its author recognizes it, even if lines have been added above it: the message, and
/// the text that it is about.
type Warning = (String, String);

impl Watch<'_> {
    /// Reads the deck, and builds it if anything is new.
    fn look(&mut self) {
        if let Some(trace_deck) = &mut self.trace_deck {
            let is_new = trace_deck.follow();
            if !trace_deck.mistakes.is_empty() {
                self.seen = None;
                let mistakes = trace_deck.mistakes.clone();
                if is_new {
                    self.fail(&mistakes, None);
                }
                return;
            }
        }

        // The trace is fine, so the deck that tells it can be read.
        let now = self.read_finished();
        let is_new = self.seen.as_ref().map(parts_of) != Some(parts_of(&now));
        self.seen = Some(now);
        if !is_new {
            // There is no event when the output folder becomes writable again, so we retry.
            let unwritten = self.unwritten.as_ref();
            if unwritten.is_some_and(|(_, tried)| tried.elapsed() > AGAIN) {
                self.build();
            }
            return;
        }

        self.unwritten = None;
        self.show_open();
        self.build();
    }

    /// Serves the slides that are open, as they are in what was read last.
    fn show_open(&mut self) {
        let Some(Ok(inputs)) = &self.seen else { return };
        let inputs = self.rebuilding.without_waiting(inputs.clone());
        let slides = self
            .ahead
            .render_slides(&inputs, &self.server.open_slides());

        if let Some(deck) = self.server.live_deck().with(&slides) {
            self.server.publish(deck);
            std::thread::sleep(HEAD_START);
        }
    }

    /// Answers a question of a page where the deck is edited, and shows what has changed.
    fn answer(&mut self, EditorRequest { body, reply }: EditorRequest) {
        let (answer, has_changed) = match self.read() {
            Ok(deck) => {
                let write = &mut |files: &[_]| save::save_files(self.options, files);
                self.workspace.set_inputs(deck);
                self.workspace.handle_request(&body, write)
            }
            Err(message) => (json!({ "cannot": message }), false),
        };
        let _ = reply.send(answer);
        if has_changed {
            self.look();
        }
    }

    /// Reads the deck. Waits a little if a file seems to be only partly written.
    fn read_finished(&self) -> Result<Inputs, String> {
        let began = Instant::now();
        loop {
            let now = self.read();
            let before = self.seen.as_ref().and_then(|seen| seen.as_ref().ok());
            let is_whole = before.is_none_or(|before| is_finished(before, &now));
            if is_whole || began.elapsed() > UNFINISHED_MAX {
                return now;
            }

            std::thread::sleep(UNFINISHED);
        }
    }

    fn read(&self) -> Result<Inputs, String> {
        let read = files::read(self.options);
        let mut inputs = read.map_err(Failure::into_message)?;
        inputs.extras = Extras {
            notes: self.extras.notes || has_notes(self.options),
            single: output::has_single(&self.options.out),
            ..self.extras
        };
        Ok(inputs)
    }

    /// Builds what was read last, and shows the result. If searches are left for later, the build
    /// that follows them in the background has the last word.
    fn build(&mut self) {
        let started = Instant::now();
        let before = self.unwritten.take().map(|(message, _)| message);
        let inputs = match &self.seen {
            Some(Ok(inputs)) => inputs.clone(),
            Some(Err(message)) => {
                return self.fail(&format!("error: {}\n", shown(message)), None);
            }
            None => return,
        };

        let (stored, wake) = (inputs.checks.clone(), self.wake.clone());
        let built = self.rebuilding.build(inputs, move |built| {
            let _ = wake.send(WatchEvent::Built(Box::new(built)));
        });

        let Built {
            site: Some(mut site),
            diagnostics,
            unsearched,
            ..
        } = built
        else {
            let mut scenes = built.diagnostics.iter().filter_map(|it| it.scene.clone());
            return self.fail(&report::render(&built.diagnostics), scenes.next());
        };

        self.warn(&diagnostics);
        let added = previews::add(self.options, &mut site, false);
        if let Err(failure) = added.and_then(|()| self.write(&site, &diagnostics, started)) {
            let message = failure.into_message();
            if before.as_ref() != Some(&message) {
                self.fail(&format!("error: {}\n", shown(&message)), None);
            }
            self.unwritten = Some((message, Instant::now()));
            return;
        }

        let mut news = String::new();
        if unsearched > 0 {
            let searches = if unsearched == 1 {
                "search"
            } else {
                "searches"
            };
            news = format!("{unsearched} {searches} left, in the background\n");
        } else if site.checks != stored {
            files::keep(&self.options.content, &stored, &site.checks);
            news = "all searches are done: nothing is broken\n".to_string();
        }

        let _ = say(self.options, &news);
    }

    /// Shows the warnings that the author has not seen yet.
    fn warn(&mut self, diagnostics: &[Diagnostic]) {
        let warnings = diagnostics.iter().map(warning).collect();
        let known = std::mem::replace(&mut self.warnings, warnings);

        let is_new = |one: &&Diagnostic| !known.contains(&warning(one));
        let new: Vec<Diagnostic> = diagnostics.iter().filter(is_new).cloned().collect();
        draw(&report::render(&new));
    }

    /// Writes the site to disk, and then serves it.
    fn write(
        &mut self,
        site: &Site,
        warnings: &Diagnostics,
        started: Instant,
    ) -> Result<(), Failure> {
        let options = self.options;
        let changes = write(options, site)?;
        self.good = Arc::new(self.server.live_deck().next(site, warnings));
        self.server.publish(self.good.clone());

        let written = counted(changes.written.len(), "file");
        let removed = changes.removed.len();
        let ms = started.elapsed().as_secs_f64() * 1000.0;
        let news = format!("{written} written, {removed} removed, {ms:.0} ms\n");
        let _ = say(options, &news);
        Ok(())
    }

    /// Shows mistakes in the terminal and in open pages. The last good deck is still served.
    /// One of them may have a scene that shows it.
    fn fail(&self, messages: &str, scene: Option<String>) {
        draw(messages);
        self.server.publish(self.good.mistaken(messages, scene));
    }
}

fn warning(Diagnostic { message, place, .. }: &Diagnostic) -> Warning {
    let about = &place.source.text[place.range.clone()];
    (message.clone(), about.to_string())
}

/// Whether the pages in the output folder have the speaker's notes, because the last build included
/// them. Then so does the next one.
fn has_notes(options: &Options) -> bool {
    let page = disk::read_output(&options.out.join("present.html"))
        .ok()
        .flatten()
        .unwrap_or_default();
    String::from_utf8_lossy(&page).contains("\"hasNotes\":true")
}

/// Everything on which the pages depend, or why it could not be read.
fn parts_of(seen: &Result<Inputs, String>) -> Result<(&Folder, &Folder, Extras), &String> {
    seen.as_ref()
        .map(|inputs| (&inputs.content, &inputs.templates, inputs.extras))
}

/// Whether no file seems to be only partly written. Compared with `before`, no file may have
/// disappeared, become empty, or lost the line ending at its end.
fn is_finished(before: &Inputs, now: &Result<Inputs, String>) -> bool {
    let Ok(now) = now else { return false };
    is_whole(&before.content, &now.content) && is_whole(&before.templates, &now.templates)
}

fn is_whole(before: &Folder, now: &Folder) -> bool {
    before.files.iter().all(|(name, bytes)| {
        let now = now.files.get(name).map_or(&[][..], Vec::as_slice);
        bytes.is_empty() || !now.is_empty() && (!bytes.ends_with(b"\n") || now.ends_with(b"\n"))
    })
}
