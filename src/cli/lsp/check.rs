//! Builds decks in memory while somebody edits them, lets their searches run in the background, and
//! tells the editor what is wrong.

use crate::cli::arguments::Options;
use crate::cli::files;
use crate::cli::lsp::open::OpenFiles;
use crate::cli::lsp::to_lsp::{diagnostics_by_uri, diagnostics_notification};
use crate::cli::watch::search::{Built, Rebuilding};
use crate::diagnostic::Diagnostics;
use crate::protocol;
use crate::site::{Extras, Inputs};
use crate::workspace::slice::text;
use lsp_server::Message;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::{Duration, Instant};

/// How long nobody must have typed before a deck is checked.
const QUIET: Duration = Duration::from_millis(80);
/// How often to look at the files on the disk, if the editor does not report their changes.
const LOOK: Duration = Duration::from_secs(1);
/// How long somebody may go on typing before it is checked anyway.
const BURST_MAX: Duration = Duration::from_millis(500);

/// Why a check wakes up.
enum Wake {
    /// A file of this deck has changed.
    Changed(PathBuf, OpenFiles),
    /// A complete build of this deck has finished in the background.
    Built(PathBuf, Box<Built>),
}

/// Checks decks on its own thread.
pub struct Checker {
    wake: Sender<Wake>,
}

impl Checker {
    /// Starts the thread. It sends mistakes to `editor`. Unless that `reports` changes on the disk,
    /// it looks for them.
    pub fn start(
        options: &Options,
        reports: bool,
        editor: impl Fn(Message) + Send + 'static,
    ) -> Checker {
        let (wake, wakes) = channel();
        let (options, own) = (options.clone(), wake.clone());
        std::thread::spawn(move || {
            let mut decks = BTreeMap::new();
            loop {
                let waited = if reports {
                    wakes.recv().map_err(|_| RecvTimeoutError::Disconnected)
                } else {
                    wakes.recv_timeout(LOOK)
                };

                let changed = match waited {
                    Ok(first) => next(first, &wakes, &mut decks),
                    Err(RecvTimeoutError::Timeout) => changed_on_disk(&options, &decks),
                    Err(RecvTimeoutError::Disconnected) => return,
                };

                for (folder, open) in changed {
                    let deck: &mut CheckedDeck = decks.entry(folder.clone()).or_default();
                    deck.check(&options, &folder, &open, &own);
                    deck.publish(&folder, &open, &editor);
                }
            }
        });
        Checker { wake }
    }

    /// Checks a deck as soon as nobody types.
    pub fn check(&self, deck: &Path, open: &OpenFiles) {
        let _ = self
            .wake
            .send(Wake::Changed(deck.to_path_buf(), open.clone()));
    }
}

/// The decks whose files are not as they were checked last.
fn changed_on_disk(
    options: &Options,
    decks: &BTreeMap<PathBuf, CheckedDeck>,
) -> BTreeMap<PathBuf, OpenFiles> {
    let changed = decks.iter().filter(|(folder, deck)| {
        let (Some(seen), Ok(now)) = (&deck.seen, deck.open.whole_deck(options, folder)) else {
            return false;
        };
        seen.content.files != now.content.files || seen.templates.files != now.templates.files
    });
    changed
        .map(|(folder, deck)| (folder.clone(), deck.open.clone()))
        .collect()
}

/// Takes the first change and those after it, until there is a pause. Returns the decks that need a
/// check.
fn next(
    first: Wake,
    wakes: &Receiver<Wake>,
    decks: &mut BTreeMap<PathBuf, CheckedDeck>,
) -> BTreeMap<PathBuf, OpenFiles> {
    let mut changed = BTreeMap::new();
    let mut wake = Some(first);
    let begun = Instant::now();

    while let Some(one) = wake {
        match one {
            Wake::Changed(folder, open) => drop(changed.insert(folder, open)),
            Wake::Built(folder, built) => {
                let deck = decks.entry(folder.clone()).or_default();
                deck.on_built(&folder, *built);
                let open = deck.open.clone();
                changed.entry(folder).or_insert(open);
            }
        }

        let is_long = begun.elapsed() > BURST_MAX;
        wake = if is_long {
            None
        } else {
            wakes.recv_timeout(QUIET).ok()
        };
    }
    changed
}

/// What we know about a deck.
#[derive(Default)]
struct CheckedDeck {
    open: OpenFiles,
    /// The inputs of the last check.
    seen: Option<Inputs>,
    rebuilding: Rebuilding,
    diagnostics: Diagnostics,
    /// The files about which the editor has been told something.
    told: BTreeSet<String>,
}

impl CheckedDeck {
    fn check(&mut self, options: &Options, folder: &Path, open: &OpenFiles, wake: &Sender<Wake>) {
        self.open = open.clone();
        // A folder that cannot be read may be readable again after the next change.
        let Ok(mut deck) = open.whole_deck(options, folder) else {
            return;
        };

        self.diagnostics = Diagnostics::new();
        let files = &deck.content.files;
        let is_ours = |name: &String| name == "deck.toml" || name.starts_with("slides.");
        if !files.keys().any(is_ours) {
            self.diagnostics = alone(&deck);
            return;
        }

        deck.extras = Extras {
            advice: true,
            ..Extras::default()
        };
        let (wake, folder) = (wake.clone(), folder.to_path_buf());
        let built = self.rebuilding.build(deck, move |built| {
            let _ = wake.send(Wake::Built(folder, Box::new(built)));
        });

        self.diagnostics = built.diagnostics;
        self.seen = Some(built.inputs);
    }

    /// Takes a complete build. Its results are stored beside the deck, unless they are about a text
    /// that has not been saved.
    fn on_built(&mut self, folder: &Path, built: Built) {
        if let Some(site) = &built.site
            && files::is_saved(folder, &built.inputs)
        {
            files::keep(folder, &built.inputs.checks, &site.checks);
        }
        self.rebuilding.end(built);
    }

    /// Tells the editor what is wrong in each file, and what no longer is.
    fn publish(&mut self, folder: &Path, open: &OpenFiles, editor: &impl Fn(Message)) {
        let mut files = diagnostics_by_uri(&self.diagnostics, open);
        // A file about which there is nothing more to say must hear that, too.
        let told = std::mem::take(&mut self.told).into_iter();
        for uri in told.chain(open.uris(folder)) {
            files.entry(uri).or_default();
        }

        for (uri, diagnostics) in files {
            if !diagnostics.is_empty() {
                self.told.insert(uri.clone());
            }
            editor(diagnostics_notification(uri, diagnostics).into());
        }
    }
}

/// The mistakes in protocols that belong to no deck.
fn alone(deck: &Inputs) -> Diagnostics {
    let names = deck
        .content
        .files
        .keys()
        .filter(|name| name.ends_with(".protocol"));
    let sources = names.filter_map(|name| text(deck, name));
    sources
        .filter_map(|source| protocol::read(&source).err())
        .flatten()
        .collect()
}
