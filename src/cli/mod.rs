//! Turns a command line into files and messages. All input and output happens here.

mod arguments;
mod browser;
mod decks;
mod disk;
mod export;
mod files;
mod lsp;
mod output;
mod pdf;
mod picture;
mod pixels;
mod previews;
mod progress;
mod record;
mod recording;
mod search_thread;
mod starter;
mod table;
mod tell;
mod theme;
mod trace;
mod trace_deck;
mod translate;
mod watch;
mod welcome;

use crate::archive;
use crate::cli::arguments::{Command, Options};
use crate::cli::output::{Output, OutputChanges, Purpose};
use crate::cli::progress::{ProgressLine, Verdicts};
use crate::diagnostic::shown::shown;
use crate::diagnostic::{Diagnostics, any_mistake, counted, report};
use crate::protocol;
use crate::site::{self, Extras, Inputs, Site};
use crate::workspace::starter::{Lesson, lessons as lessons_of};
use clap::FromArgMatches;
use clap::error::ErrorKind as UsageError;
use include_dir::Dir;
use std::ffi::OsStr;
use std::io::{ErrorKind, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// The reason why a command failed.
pub(crate) enum Failure {
    /// Errors in the content, which have already been reported.
    Mistakes,
    /// A system error; the message contains the path.
    Machine(String),
}

impl Failure {
    /// Returns the message of a system error; it is empty for errors in the content.
    fn into_message(self) -> String {
        match self {
            Failure::Mistakes => String::new(),
            Failure::Machine(message) => message,
        }
    }

    /// Appends a note to the message of a system error.
    fn and(self, note: &str) -> Failure {
        match self {
            Failure::Mistakes => Failure::Mistakes,
            Failure::Machine(message) => Failure::Machine(format!("{message}; {note}")),
        }
    }
}

/// Runs the command that the process was started with. Exit codes: 0 success, 1 errors in the
/// content, 2 wrong usage, 3 a system error. `content` is the deck about Paxos, and `lessons`
/// contains the other decks that `synod new` can copy.
pub fn run(content: &'static Dir<'static>, lessons: &'static Dir<'static>) -> ExitCode {
    let lessons = lessons_of(content, lessons);
    let mut command =
        arguments::command(&lessons.iter().map(|lesson| lesson.name).collect::<Vec<_>>());

    let cli = arguments::Cli::from_arg_matches(&command.get_matches_mut())
        .unwrap_or_else(|error| error.format(&mut command).exit());
    let options = &files::options_for(&cli.options, &cli.options.content);
    if is_double_click(options) {
        return exit_code(welcome::welcome(options, &lessons));
    }

    let result = match cli.command.unwrap_or(Command::Build {
        single: false,
        notes: false,
    }) {
        Command::Build { single, notes } => build(
            options,
            Extras {
                single,
                notes,
                ..Extras::default()
            },
        ),
        Command::Watch(watch_options) => watch::watch(options, &watch_options, None, &lessons),
        Command::Trace {
            file,
            dir,
            watch,
            open,
        } => trace::trace(options, &file, dir, watch, open),
        Command::Completions { shell } => completions(command, shell),
        Command::Lsp { .. } => lsp::serve(options),
        Command::Zip { file, notes } => zip(options, file, notes),
        Command::Check => check(options),
        Command::Export { name, tla } => export::tla(options, &name, &tla),
        Command::Verify { again } => verify(options, again),
        Command::Record { scene, run, stops } => recording::print(options, &scene, &run, &stops),
        Command::Tell { scene } => tell::tell(options, scene.as_deref()),
        Command::Picture {
            scene,
            file,
            language,
        } => picture::picture(options, &scene, language.as_deref(), file.as_deref()),
        Command::Pdf {
            file,
            print,
            language,
        } => pdf::pdf(options, file, &print, language.as_deref()),
        Command::Translate { language } => translate::translate(options, &language),
        Command::Theme { name } => theme::theme(options, name.as_deref()),
        Command::Help { topic } => help(command, topic),
        Command::New { dir, lesson, .. } => new(options, dir, lesson.as_deref(), &lessons),
        Command::Site {
            decks,
            title,
            notes,
            studio,
        } => {
            if let Some(message) = arguments::named_alike(&decks) {
                command.error(UsageError::ValueValidation, message).exit();
            }
            decks::site(options, &decks, &title, notes, studio.as_deref())
        }
    };
    exit_code(result)
}

/// Writes a new deck, or lists the lessons from which it can start.
fn new(
    options: &Options,
    dir: Option<PathBuf>,
    lesson: Option<&str>,
    lessons: &[Lesson],
) -> Result<(), Failure> {
    let lesson = lesson.and_then(|name| lessons.iter().find(|candidate| candidate.name == name));
    let message = dir.map_or_else(
        || Ok(starter::list(lessons)),
        |dir| starter::write(&dir, lesson),
    );
    say(options, &message?)
}

/// Returns whether the program was probably started by a double click: in a terminal, without
/// arguments, where there is no deck.
fn is_double_click(options: &Options) -> bool {
    let has_arguments = std::env::args_os().len() > 1;
    !has_arguments && !options.content.exists() && std::io::stdout().is_terminal()
}

/// Prints a failure that has not been reported yet, and returns its exit code.
fn exit_code(result: Result<(), Failure>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failure::Mistakes) => ExitCode::from(1),
        Err(Failure::Machine(message)) => {
            draw(&format!("\x1b[1;31merror\x1b[0m: {}\n", shown(&message)));
            ExitCode::from(3)
        }
    }
}

/// Prints a script that completes commands in a shell.
fn completions(mut command: clap::Command, shell: clap_complete::Shell) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, "synod", &mut script);
    print(std::io::stdout(), &script)
}

/// Prints the language reference, or the same help for a command as `--help`.
fn help(command: clap::Command, topic: Option<String>) -> Result<(), Failure> {
    match topic.as_deref() {
        Some("language") => print(std::io::stdout(), protocol::LANGUAGE.as_bytes()),
        // This prints the help, or an error if there is no such command, and exits.
        _ => {
            let words = ["synod".to_string()].into_iter().chain(topic);
            command.get_matches_from(words.chain(["--help".to_string()]));
            Ok(())
        }
    }
}

fn build(options: &Options, mut extras: Extras) -> Result<(), Failure> {
    let started = Instant::now();
    output::apart(&options.out, &[&options.content, options.templates()])?;
    // Once `deck.html` exists, it must not become stale.
    extras.single |= output::has_single(&options.out);

    let (mut site, previous_cache) = make(options, read(options, extras)?)?.ok_or_else(|| {
        complain("nothing was written\n");
        Failure::Mistakes
    })?;

    files::keep(&options.content, &previous_cache, &site.checks);
    previews::add(options, &mut site, true)?;

    let changes = write(options, &site)?;
    report(options, &site, &changes, started.elapsed())
}

fn check(options: &Options) -> Result<(), Failure> {
    // Everything optional is built too, so that no error can hide in it.
    let extras = Extras {
        advice: true,
        single: true,
        notes: true,
    };
    make(options, read(options, extras)?)?.ok_or(Failure::Mistakes)?;
    say(options, "no mistakes\n")
}

/// Writes the pages of a deck to its output folder, and warns about those that somebody has edited.
fn write(options: &Options, site: &Site) -> Result<OutputChanges, Failure> {
    publish(options, prepare(options, site)?)
}

/// Writes drafts of the pages of a deck, and of its translations, which have a folder each.
fn prepare(options: &Options, site: &Site) -> Result<Output, Failure> {
    Output::prepare(&options.out, Purpose::Deck, site.all_bytes(), options.quiet)
}

/// Moves drafts to their final paths, and warns about pages that somebody has edited.
fn publish(options: &Options, output: Output) -> Result<OutputChanges, Failure> {
    let changes = output.publish()?;
    warn_of_edited(options, &changes);
    Ok(changes)
}

/// Writes an archive of the deck, without touching the output folder.
fn zip(options: &Options, file: Option<PathBuf>, notes: bool) -> Result<(), Failure> {
    let extras = Extras {
        notes,
        ..Extras::default()
    };
    let (site, previous_cache) = make(options, read(options, extras)?)?.ok_or(Failure::Mistakes)?;
    files::keep(&options.content, &previous_cache, &site.checks);

    let folder = archive::folder(&site.title);
    let file = file.unwrap_or_else(|| PathBuf::from(format!("{folder}.zip")));
    let bytes = archive::zip(&folder, &site.title, site.all_bytes())
        .map_err(|error| Failure::Machine(format!("cannot pack the deck: {error}")))?;

    may_be_replaced(&file, "an archive", archive::is_ours)?;
    disk::replace(&file, &bytes)?;

    // The archive also contains the guide.
    let (n_files, kilobytes) = (site.all_files().len() + 1, bytes.len() / 1000);
    say(
        options,
        &format!(
            "{} in {}, {kilobytes} kB\n",
            counted(n_files, "file"),
            file.display()
        ),
    )
}

/// Fails if there is anything at `file` that Synod did not write, because it may be the user's only
/// copy.
fn may_be_replaced(file: &Path, kind: &str, is_ours: fn(&[u8]) -> bool) -> Result<(), Failure> {
    match disk::read_output(file)? {
        Some(existing) if !is_ours(&existing) => Err(Failure::Machine(format!(
            "`{}` is not {kind} that Synod wrote; move it, or name another file",
            file.display()
        ))),
        _ => Ok(()),
    }
}

/// Reads the inputs of a deck that is to be built with these extras.
fn read(options: &Options, extras: Extras) -> Result<Inputs, Failure> {
    Ok(Inputs {
        extras,
        ..files::read(options)?
    })
}

/// Builds the site in memory, and returns it with the search cache from before the build. Returns
/// `None` if there are errors, which have then been reported.
fn make(options: &Options, inputs: Inputs) -> Result<Option<(Site, String)>, Failure> {
    let mut diagnostics = Diagnostics::new();
    let mut progress = ProgressLine::begin(options, Verdicts::New);
    let site = site::build(&inputs, &mut |event| progress.show(event), &mut diagnostics);

    progress.end()?;
    show_mistakes(options, &diagnostics);
    Ok(site.map(|site| (site, inputs.checks)))
}

fn verify(options: &Options, ignore_cache: bool) -> Result<(), Failure> {
    let mut inputs = files::read(options)?;
    let previous_cache = std::mem::take(&mut inputs.checks);
    // Without the earlier results, everything is searched again.
    if !ignore_cache {
        inputs.checks.clone_from(&previous_cache);
    }

    let mut diagnostics = Diagnostics::new();
    let mut progress = ProgressLine::begin(options, Verdicts::Result);
    let content = site::read_content(&inputs, &mut |event| progress.show(event), &mut diagnostics);

    let printed = progress.end();
    show_mistakes(options, &diagnostics);
    // The results are saved first, so that a failure to print does not waste the searches.
    files::keep(&options.content, &previous_cache, &content.kept.write());
    printed?;
    if any_mistake(&diagnostics) {
        Err(Failure::Mistakes)
    } else {
        Ok(())
    }
}

fn show_mistakes(options: &Options, diagnostics: &Diagnostics) {
    if !options.quiet || any_mistake(diagnostics) {
        draw(&report::render(diagnostics));
    }
}

fn report(
    options: &Options,
    site: &Site,
    changes: &OutputChanges,
    elapsed: Duration,
) -> Result<(), Failure> {
    let mut text = files_told(options, changes);
    text.push_str(&format!(
        "{} in {}: {} written, {} removed, {:.1} ms\n",
        counted(site.card.n_slides, "slide"),
        options.out.display(),
        counted(changes.written.len(), "file"),
        changes.removed.len(),
        elapsed.as_secs_f64() * 1000.0
    ));
    say(options, &text)
}

/// Lists the files that a build wrote and removed, if `--verbose` is set.
fn files_told(options: &Options, changes: &OutputChanges) -> String {
    let mut text = String::new();
    if options.verbose {
        for (verb, names) in [("wrote", &changes.written), ("removed", &changes.removed)] {
            for name in names {
                text.push_str(&format!("{verb} {}\n", options.out.join(name).display()));
            }
        }
    }
    text
}

/// Warns about pages that somebody has edited: some have been replaced, and some have been kept
/// although they are no longer part of the deck.
fn warn_of_edited(options: &Options, changes: &OutputChanges) {
    let OutputChanges { edited, kept, .. } = changes;
    let path = |name: &String| options.out.join(name).display().to_string();

    let mut warnings = Vec::new();
    if let Some(first) = edited.first() {
        let (path, more) = (path(first), output::and_more(edited.len()));
        warnings.push(format!(
            "`{path}` had been changed since Synod wrote it, and has been replaced{more}; to \
             change pages for good, change the deck or its templates"
        ));
    }

    warnings.extend(kept.iter().map(|name| {
        let path = path(name);
        format!(
            "`{path}` is no longer in the deck, but has been changed since Synod wrote it; \
             remove it if you do not need it"
        )
    }));

    warnings.iter().for_each(|warning| warn(options, warning));
}

/// Writes a warning to standard error, unless `--quiet` is set.
fn warn(options: &Options, warning: &str) {
    if !options.quiet {
        draw(&format!("\x1b[1;33mwarning\x1b[0m: {}\n", shown(warning)));
    }
}

/// Opens a page in the browser of this machine.
fn open_page(address: impl AsRef<OsStr>) {
    if let Err(error) = open::that_detached(address) {
        complain(&format!("cannot open a browser: {error}\n"));
    }
}

/// Writes to standard output with control characters escaped, unless `--quiet` is set.
fn say(options: &Options, text: &str) -> Result<(), Failure> {
    if options.quiet {
        Ok(())
    } else {
        print(anstream::stdout(), shown(text).as_bytes())
    }
}

/// Writes to standard output. A closed pipe is not an error; anything else that prevents writing
/// is.
fn print(mut out: impl Write, bytes: &[u8]) -> Result<(), Failure> {
    match out.write_all(bytes).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Failure::Machine(format!(
            "cannot write the result: {error}; {}",
            disk::remedy(&error)
        ))),
        _ => Ok(()),
    }
}

/// Writes to standard error, with control characters escaped.
fn complain(text: &str) {
    draw(&shown(text));
}

/// Writes to standard error, with colours if it is a terminal. Untrusted text must be escaped
/// first.
fn draw(text: &str) {
    let _ = anstream::stderr().write_all(text.as_bytes());
}
