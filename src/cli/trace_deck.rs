//! Turns the trace of another tool into the content of a deck, again whenever the trace changes.

use crate::archive;
use crate::cli::arguments::Options;
use crate::cli::disk::{self, failure};
use crate::cli::output::{Output, Purpose};
use crate::cli::{Failure, show_mistakes};
use crate::diagnostic::shown::shown;
use crate::diagnostic::{Diagnostic, Diagnostics, Source, any_mistake, report};
use crate::trace::settings::{self, Settings};
use crate::trace::{self, Deck, draft, read};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// The maximum size of a trace, and of its settings, in bytes.
const TRACE_BYTES_MAX: u64 = 1 << 30;
const SETTINGS_BYTES_MAX: u64 = 1 << 20;
/// The file with the settings, in the folder of the deck.
const SETTINGS: &str = "trace.toml";
/// How long a tool may pause while it writes a trace.
const PAUSE: Duration = Duration::from_millis(300);

/// A deck that shows the trace of another tool.
pub struct TraceDeck {
    /// The options for the deck, with its folders.
    pub options: Options,
    /// The trace, unless the settings name it.
    trace: Option<PathBuf>,
    /// The file with the settings, which need not exist.
    pub settings: PathBuf,
    /// The stamps of the input files when they were last read.
    seen: Vec<Stamp>,
    /// The rendered errors of that attempt; empty if it produced a deck.
    pub mistakes: String,
}

/// The time of the last change of a file, and its size; `None` if it is missing.
type Stamp = Option<(SystemTime, u64)>;

impl TraceDeck {
    /// Prepares a deck for the trace in `file`, or for the one that the settings in `file` name.
    /// Without a `folder`, the deck gets one that is named after the file.
    pub fn new(options: &Options, file: &Path, folder: Option<PathBuf>) -> TraceDeck {
        let are_settings = file
            .extension()
            .is_some_and(|extension| extension == "toml");
        let folder = folder.unwrap_or_else(|| {
            let name = name(file);
            // A file without an extension already occupies that name.
            PathBuf::from(if Path::new(&name).is_file() {
                name + "-deck"
            } else {
                name
            })
        });

        let mut options = options.clone();
        options.content = folder.join("content");
        options.out = folder.join("dist");
        let templates = folder.join("templates");
        if options.templates.is_none() && templates.is_dir() {
            options.templates = Some(templates);
        }

        let file = file.to_path_buf();
        let (trace, settings) = if are_settings {
            (None, file)
        } else {
            (Some(file), folder.join(SETTINGS))
        };

        TraceDeck {
            options,
            trace,
            settings,
            seen: Vec::new(),
            mistakes: String::new(),
        }
    }

    /// Returns the paths of the settings and of the trace.
    pub fn files(&self) -> Vec<PathBuf> {
        let mut files = vec![self.settings.clone()];
        files.extend(self.trace.clone().or_else(|| {
            let settings = self.read_settings(&mut Diagnostics::new()).ok()?;
            settings
                .trace
                .map(|trace| self.beside_settings(&trace.value))
        }));
        files
    }

    /// Writes the deck again if a file has changed. Returns whether one has.
    pub fn follow(&mut self) -> bool {
        if self.seen == self.stamps() {
            return false;
        }

        loop {
            self.seen = self.stamps();
            let mut diagnostics = Diagnostics::new();

            self.mistakes = match self.write(&mut diagnostics) {
                Ok(_) if any_mistake(&diagnostics) => report::render(&diagnostics),
                Ok(_) => String::new(),
                Err(failure) => format!("error: {}\n", shown(&failure.into_message())),
            };

            if self.mistakes.is_empty() && diagnostics.is_empty() {
                return true;
            }

            // The tool may still be writing.
            std::thread::sleep(PAUSE);
            if self.seen == self.stamps() {
                if self.mistakes.is_empty() {
                    show_mistakes(&self.options, &diagnostics);
                }
                return true;
            }
        }
    }

    fn stamps(&self) -> Vec<Stamp> {
        let stamp = |file: &PathBuf| {
            let metadata = fs::metadata(file).ok()?;
            Some((metadata.modified().ok()?, metadata.len()))
        };
        self.files().iter().map(stamp).collect()
    }

    /// Writes the content of the deck. Returns `None` if the trace or the settings have errors,
    /// which are then in `diagnostics`.
    pub fn write(&self, diagnostics: &mut Diagnostics) -> Result<Option<Deck>, Failure> {
        let settings = self.read_settings(diagnostics)?;
        let file = match (&self.trace, &settings.trace) {
            (Some(trace), _) => trace.clone(),
            (None, Some(trace)) => self.beside_settings(&trace.value),
            (None, None) => {
                diagnostics.push(self.names_no_trace());
                return Ok(None);
            }
        };

        let Some(bytes) = disk::read(&file, TRACE_BYTES_MAX)? else {
            return Err(Failure::Machine(format!(
                "there is no file `{}`",
                file.display()
            )));
        };

        let source = read::source(&file.display().to_string(), bytes);
        let raw_trace = match read::read(&source) {
            Ok(raw_trace) => raw_trace,
            Err(error) => {
                diagnostics.push(*error);
                return Ok(None);
            }
        };

        if any_mistake(diagnostics) {
            return Ok(None);
        }

        let deck = trace::deck(&raw_trace, &settings, &name(&file), diagnostics);
        if let Some(deck) = &deck {
            let content = &self.options.content;
            let quiet = self.options.quiet;
            let files = archive::each(&deck.files);
            Output::prepare(content, Purpose::Export, files, quiet)?.publish()?;
            // Once there is a file with settings, it belongs to the author.
            if disk::read_output(&self.settings)?.is_none() {
                disk::replace(&self.settings, draft::draft(&deck.plan).as_bytes())?;
            }
        }
        Ok(deck)
    }

    fn read_settings(&self, diagnostics: &mut Diagnostics) -> Result<Settings, Failure> {
        let Some(bytes) = disk::read(&self.settings, SETTINGS_BYTES_MAX)? else {
            if self.trace.is_none() {
                let missing = std::io::Error::from(std::io::ErrorKind::NotFound);
                return Err(failure("read", &self.settings, &missing));
            }
            return Ok(Settings::default());
        };

        let source = Source::read(&self.settings.display().to_string(), &bytes, diagnostics);
        Ok(settings::read(&source, diagnostics))
    }

    fn beside_settings(&self, trace: &str) -> PathBuf {
        self.settings.with_file_name("").join(trace)
    }

    fn names_no_trace(&self) -> Diagnostic {
        let path = self.settings.display().to_string();
        let source = Source::new(path, "");
        Diagnostic::mistake(
            source.place(0..0),
            "these settings do not say which trace to tell",
        )
        .help("add a line like `trace = \"out.txt\"`, or give the trace itself")
    }
}

/// Returns the name of a trace: that of its file without extensions, of which `.itf.json` has two.
fn name(file: &Path) -> String {
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    stem.strip_suffix(".itf").unwrap_or(&stem).to_string()
}
