//! Turns the trace of another tool into the content of a deck, again whenever the trace changes.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk::{self, io_failure};
use crate::cli::core::fs::output::{OutputKind, StagedOutput};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::print_diagnostics;
use crate::cli::failure::Failure;
use diagnostic::escape::escape_for_terminal;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors, report};
use generator::archive;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use trace::settings::{self, TraceSettings};
use trace::{self, GeneratedDeck, draft, read};

/// The maximum size of a trace, and of its settings, in bytes.
const TRACE_BYTES_MAX: u64 = 1 << 30;
const SETTINGS_BYTES_MAX: u64 = 1 << 20;
/// The file with the settings, in the folder of the deck.
const SETTINGS_FILE: &str = "trace.toml";
/// How long a tool may pause while it writes a trace.
const WRITE_PAUSE: Duration = Duration::from_millis(300);

/// A deck that shows the trace of another tool.
pub struct TraceDeck {
    /// The options for the deck, with its folders.
    pub options: Options,
    /// The trace, unless the settings name it.
    trace: Option<PathBuf>,
    /// The file with the settings, which need not exist.
    pub settings: PathBuf,
    /// The stamps of the input files when they were last read.
    last_stamps: Vec<FileStamp>,
    /// The rendered errors of that attempt; empty if it produced a deck.
    pub errors: String,
}

/// The time of the last change of a file, and its size; `None` if it is missing.
type FileStamp = Option<(SystemTime, u64)>;

impl TraceDeck {
    /// Prepares a deck for the trace in `file`, or for the one that the settings in `file` name.
    /// Without a `folder`, the deck gets one that is named after the file.
    pub fn new(options: &Options, file: &Path, folder: Option<PathBuf>) -> TraceDeck {
        let are_settings = file
            .extension()
            .is_some_and(|extension| extension == "toml");
        let folder = folder.unwrap_or_else(|| {
            let name = trace_file_stem(file);
            // A file without an extension already occupies that name.
            PathBuf::from(if Path::new(&name).is_file() {
                name + "-deck"
            } else {
                name
            })
        });

        let mut options = options.clone();
        options.content = folder.join("content");
        options.table = None;
        options.out = folder.join("dist");
        let templates = folder.join("templates");
        if options.templates.is_none() && templates.is_dir() {
            options.templates = Some(templates);
        }

        let file = file.to_path_buf();
        let (trace, settings) = if are_settings {
            (None, file)
        } else {
            (Some(file), folder.join(SETTINGS_FILE))
        };

        TraceDeck {
            options,
            trace,
            settings,
            last_stamps: Vec::new(),
            errors: String::new(),
        }
    }

    /// Returns the paths of the settings and of the trace.
    pub fn input_files(&self) -> Vec<PathBuf> {
        let mut files = vec![self.settings.clone()];
        files.extend(self.trace.clone().or_else(|| {
            let settings = self.read_settings(&mut Diagnostics::new()).ok()?;
            settings
                .trace
                .map(|trace| self.path_beside_settings(&trace.value))
        }));
        files
    }

    /// Writes the deck again if a file has changed. Returns whether one has.
    pub fn regenerate_if_changed(&mut self) -> bool {
        if self.last_stamps == self.input_mtimes_and_sizes() {
            return false;
        }

        loop {
            // The stamps are taken before reading, so that a change during it is noticed.
            self.last_stamps = self.input_mtimes_and_sizes();
            let mut diagnostics = Diagnostics::new();

            self.errors = match self.generate_and_write_deck(&mut diagnostics) {
                Ok(_) if has_errors(&diagnostics) => report::render(&diagnostics),
                Ok(_) => String::new(),
                Err(failure) => {
                    format!("error: {}\n", escape_for_terminal(&failure.into_message()))
                }
            };

            if self.errors.is_empty() && diagnostics.is_empty() {
                return true;
            }

            // The tool may still be writing.
            std::thread::sleep(WRITE_PAUSE);
            if self.last_stamps == self.input_mtimes_and_sizes() {
                if self.errors.is_empty() {
                    print_diagnostics(&self.options, &diagnostics);
                }
                return true;
            }
        }
    }

    fn input_mtimes_and_sizes(&self) -> Vec<FileStamp> {
        let stamp = |file: &PathBuf| {
            let metadata = fs::metadata(file).ok()?;
            Some((metadata.modified().ok()?, metadata.len()))
        };
        self.input_files().iter().map(stamp).collect()
    }

    /// Writes the content of the deck. Returns `None` if the trace or the settings have errors,
    /// which are then in `diagnostics`.
    pub fn generate_and_write_deck(
        &self,
        diagnostics: &mut Diagnostics,
    ) -> Result<Option<GeneratedDeck>, Failure> {
        let settings = self.read_settings(diagnostics)?;
        let file = match (&self.trace, &settings.trace) {
            (Some(trace), _) => trace.clone(),
            (None, Some(trace)) => self.path_beside_settings(&trace.value),
            (None, None) => {
                diagnostics.push(self.missing_trace_error());
                return Ok(None);
            }
        };

        let Some(bytes) = disk::read_file_with_limit(&file, TRACE_BYTES_MAX)? else {
            return Err(Failure::System(format!(
                "cannot find the file `{}`",
                file.shown()
            )));
        };

        let source = read::decode_trace_file(&file.shown(), bytes);
        let raw_trace = match read::parse_trace(&source) {
            Ok(raw_trace) => raw_trace,
            Err(error) => {
                diagnostics.push(*error);
                return Ok(None);
            }
        };

        if has_errors(diagnostics) {
            return Ok(None);
        }

        let deck =
            trace::generate_deck(&raw_trace, &settings, &trace_file_stem(&file), diagnostics);
        if let Some(deck) = &deck {
            let content = &self.options.content;
            let quiet = self.options.quiet;
            let files = archive::borrowed_file_entries(&deck.files);
            StagedOutput::prepare(content, OutputKind::Export, files, quiet)?.move_into_place()?;
            // Once there is a file with settings, it belongs to the author.
            if disk::read_non_symlink_file(&self.settings)?.is_none() {
                disk::write_atomically(
                    &self.settings,
                    draft::draft_settings_toml(&deck.plan).as_bytes(),
                )?;
            }
        }
        Ok(deck)
    }

    fn read_settings(&self, diagnostics: &mut Diagnostics) -> Result<TraceSettings, Failure> {
        let Some(bytes) = disk::read_file_with_limit(&self.settings, SETTINGS_BYTES_MAX)? else {
            if self.trace.is_none() {
                let missing = std::io::Error::from(std::io::ErrorKind::NotFound);
                return Err(io_failure("read", &self.settings, &missing));
            }
            return Ok(TraceSettings::default());
        };

        let source = Source::from_bytes(&self.settings.shown(), &bytes, diagnostics);
        Ok(settings::parse_trace_settings(&source, diagnostics))
    }

    fn path_beside_settings(&self, trace: &str) -> PathBuf {
        self.settings.with_file_name("").join(trace)
    }

    fn missing_trace_error(&self) -> Diagnostic {
        let path = self.settings.shown();
        let source = Source::new(path, "");
        Diagnostic::error(
            source.span(0..0),
            "this settings file does not name a trace",
        )
        .help("add a line like `trace = \"out.txt\"`, or pass the trace file instead")
    }
}

/// Returns the name of a trace: that of its file without extensions, of which `.itf.json` has two.
fn trace_file_stem(file: &Path) -> String {
    let stem = file.file_stem().unwrap_or_default().to_string_lossy();
    stem.strip_suffix(".itf").unwrap_or(&stem).to_string()
}
