//! Turns a command line into files and messages. All input and output happens here.

mod arguments;
pub mod commands;
pub mod fs;
mod lsp;
mod pdf_reader;
pub mod render;
mod search_thread;
pub mod terminal;
mod watch;

use crate::archive;
use crate::cli::arguments::{Command, Options};
use crate::cli::commands::build_site::build_multi_deck_site;
use crate::cli::commands::export_tla::export_tla_command;
use crate::cli::commands::record_story::print_recorded_story;
use crate::cli::commands::tell::print_story_transcripts;
use crate::cli::commands::theme::copy_or_print_default_theme;
use crate::cli::commands::trace::build_deck_from_trace;
use crate::cli::commands::translate::add_missing_translation_rows;
use crate::cli::fs::output::{OutputChanges, OutputKind, StagedOutput};
use crate::cli::render::pdf::print_deck_to_pdf;
use crate::cli::render::picture::export_scene_picture;
use crate::cli::render::screen::{ScreenFormat, export_for_screen};
use crate::cli::terminal::progress::{ProgressLine, VerdictFilter};
use crate::diagnostic::escape::escape_for_terminal;
use crate::diagnostic::{Diagnostics, format_count_with_noun, has_errors, report};
use crate::site::{self, BuildOptions, Inputs, Site};
use crate::workspace::ide::hover_docs::LANGUAGE_PAGE;
use crate::workspace::starter::{Lesson, embedded_lessons};
use clap::FromArgMatches;
use clap::error::ErrorKind as UsageError;
use include_dir::Dir;
use std::ffi::OsStr;
use std::io::{ErrorKind, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// The last line of a build with errors.
const BUILD_FAILED: &str = "build failed; no files were written\n";
/// The compact reference of all formats.
const FORMATS_REFERENCE: &str = include_str!("../../docs/llms.txt");

/// The reason why a command failed.
pub(crate) enum Failure {
    /// Errors in the content, which have already been reported.
    Content,
    /// A system error; the message contains the path.
    System(String),
}

impl Failure {
    /// Returns the message of a system error; it is empty for errors in the content.
    fn into_message(self) -> String {
        match self {
            Failure::Content => String::new(),
            Failure::System(message) => message,
        }
    }

    /// Appends a note to the message of a system error.
    fn with_note(self, note: &str) -> Failure {
        match self {
            Failure::Content => Failure::Content,
            Failure::System(message) => Failure::System(format!("{message}; {note}")),
        }
    }
}

/// Runs the command that the process was started with. Exit codes: 0 success, 1 errors in the
/// content, 2 wrong usage, 3 a system error. `content` is the deck about Paxos, and `lessons`
/// contains the other decks that `synod new` can copy.
pub fn run(content: &'static Dir<'static>, lessons: &'static Dir<'static>) -> ExitCode {
    let lessons = embedded_lessons(content, lessons);
    let mut command =
        arguments::clap_command(&lessons.iter().map(|lesson| lesson.name).collect::<Vec<_>>());

    let cli = arguments::Cli::from_arg_matches(&command.get_matches_mut())
        .unwrap_or_else(|error| error.format(&mut command).exit());
    let options = &fs::files::options_for_deck_or_project(&cli.options, &cli.options.content);
    if was_started_by_double_click(options) {
        return report_and_get_exit_code(commands::welcome::serve_welcome_page(options, &lessons));
    }

    let subcommand = cli.command.unwrap_or(Command::Build {
        single: false,
        notes: false,
    });
    report_and_get_exit_code(run_subcommand(subcommand, options, &lessons, command))
}

/// Runs a subcommand. `command` describes the whole command line, for help and usage errors.
fn run_subcommand(
    subcommand: Command,
    options: &Options,
    lessons: &[Lesson],
    mut command: clap::Command,
) -> Result<(), Failure> {
    match subcommand {
        Command::Build { single, notes } => build_and_write_deck(
            options,
            BuildOptions {
                single,
                notes,
                ..BuildOptions::default()
            },
        ),
        Command::Watch(watch_options) => {
            watch::watch_and_serve(options, &watch_options, None, lessons)
        }
        Command::Trace {
            file,
            dir,
            watch,
            open,
        } => build_deck_from_trace(options, &file, dir, watch, open),
        Command::Completions { shell } => print_shell_completions(command, shell),
        Command::Lsp { .. } => lsp::serve(options),
        Command::Zip { file, notes } => write_deck_as_zip(options, file, notes),
        Command::Check { json: false } => commands::check::check_deck(options),
        Command::Check { json: true } => commands::check::check_deck_as_json(options),
        Command::Screenshot(request) => render::screenshot::write_screenshot(options, &request),
        Command::Export { name, tla } => export_tla_command(options, &name, &tla),
        Command::Verify { again } => model_check_deck(options, again),
        Command::Record { scene, run, stops } => {
            print_recorded_story(options, &scene, &run, &stops)
        }
        Command::Tell { scene } => print_story_transcripts(options, scene.as_deref()),
        Command::Picture {
            scene,
            file,
            language,
        } => export_scene_picture(options, &scene, language.as_deref(), file.as_deref()),
        Command::Pdf {
            file,
            exam: Some(n_sheets),
            seed,
            language,
            ..
        } => {
            let exam = crate::site::exam::Exam {
                n_sheets: n_sheets.into(),
                seed,
                language: language.as_deref(),
            };
            render::exam::print_exam(options, file, exam)
        }
        Command::Pdf {
            file,
            print,
            scene,
            language,
            ..
        } => print_deck(options, file, &print, [scene, language]),
        Command::Pptx {
            file,
            scene,
            language,
        } => export_for_screen(options, file, ScreenFormat::PowerPoint, [scene, language]),
        Command::Import { file, dir } => commands::import::import_lecture(options, &file, dir),
        Command::Translate { language } => add_missing_translation_rows(options, &language),
        Command::Theme { name } => copy_or_print_default_theme(options, name.as_deref()),
        Command::Help { topic } => print_help(command, topic),
        Command::New { dir, lesson, .. } => {
            create_deck_or_list_lessons(options, dir, lesson.as_deref(), lessons)
        }
        Command::Site(site) => {
            if let Some(message) = arguments::duplicate_name_error(&site.decks) {
                command.error(UsageError::ValueValidation, message).exit();
            }
            build_multi_deck_site(options, &site)
        }
    }
}

/// Writes a PDF file for paper or for a screen.
fn print_deck(
    options: &Options,
    file: Option<PathBuf>,
    layout: &str,
    [scene, language]: [Option<String>; 2],
) -> Result<(), Failure> {
    if layout == "screen" {
        export_for_screen(options, file, ScreenFormat::Pdf, [scene, language])
    } else if scene.is_some() {
        let message = "`--scene` only works with `--print screen`";
        Err(Failure::System(message.to_string()))
    } else {
        print_deck_to_pdf(options, file, layout, language.as_deref())
    }
}

/// Writes a new deck, or lists the lessons from which it can start.
fn create_deck_or_list_lessons(
    options: &Options,
    dir: Option<PathBuf>,
    lesson: Option<&str>,
    lessons: &[Lesson],
) -> Result<(), Failure> {
    let lesson = lesson.and_then(|name| lessons.iter().find(|candidate| candidate.name == name));
    let message = dir.map_or_else(
        || Ok(commands::new_deck::format_lesson_list(lessons)),
        |dir| commands::new_deck::write_new_deck(&dir, lesson),
    );
    print_unless_quiet(options, &message?)
}

/// Returns whether the program was probably started by a double click: in a terminal, without
/// arguments, where there is no deck.
fn was_started_by_double_click(options: &Options) -> bool {
    let has_arguments = std::env::args_os().len() > 1;
    !has_arguments && !options.content.exists() && std::io::stdout().is_terminal()
}

/// Prints a failure that has not been reported yet, and returns its exit code.
fn report_and_get_exit_code(result: Result<(), Failure>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failure::Content) => ExitCode::from(1),
        Err(Failure::System(message)) => {
            eprint_styled(&format!(
                "\x1b[1;31merror\x1b[0m: {}\n",
                escape_for_terminal(&message)
            ));
            ExitCode::from(3)
        }
    }
}

/// Prints a script that completes commands in a shell.
fn print_shell_completions(
    mut command: clap::Command,
    shell: clap_complete::Shell,
) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, "synod", &mut script);
    print_bytes(std::io::stdout(), &script)
}

/// Prints a reference, or the same help for a command as `--help`.
fn print_help(command: clap::Command, topic: Option<String>) -> Result<(), Failure> {
    match topic.as_deref() {
        Some("language") => print_bytes(std::io::stdout(), LANGUAGE_PAGE.as_bytes()),
        Some("formats") => print_bytes(std::io::stdout(), FORMATS_REFERENCE.as_bytes()),
        // This prints the help, or an error if there is no such command, and exits.
        _ => {
            let words = ["synod".to_string()].into_iter().chain(topic);
            command.get_matches_from(words.chain(["--help".to_string()]));
            Ok(())
        }
    }
}

fn build_and_write_deck(options: &Options, mut extras: BuildOptions) -> Result<(), Failure> {
    let started = Instant::now();
    fs::output::check_output_disjoint_from_inputs(
        &options.out,
        &[&options.content, options.templates_folder()],
    )?;
    // Once `deck.html` exists, it must not become stale.
    extras.single |= fs::output::has_single_file_deck(&options.out);

    let (mut site, previous_cache) =
        build_and_print_diagnostics(options, read_build_inputs(options, extras)?)?.ok_or_else(
            || {
                eprint_escaped(BUILD_FAILED);
                Failure::Content
            },
        )?;

    fs::files::save_search_cache(&options.content, &previous_cache, &site.checks);
    render::previews::add_link_preview_images(options, &mut site, true)?;

    let changes = write_site(options, &site)?;
    print_build_summary(options, &site, &changes, started.elapsed())
}

/// Writes the pages of a deck to its output folder, and warns about those that somebody has edited.
fn write_site(options: &Options, site: &Site) -> Result<OutputChanges, Failure> {
    commit_staged_output(options, stage_site_files(options, site)?)
}

/// Writes drafts of the pages of a deck, and of its translations, which have a folder each.
fn stage_site_files(options: &Options, site: &Site) -> Result<StagedOutput, Failure> {
    StagedOutput::prepare(
        &options.out,
        OutputKind::Deck,
        site.all_bytes(),
        options.quiet,
    )
}

/// Moves drafts to their final paths, and warns about pages that somebody has edited.
fn commit_staged_output(options: &Options, output: StagedOutput) -> Result<OutputChanges, Failure> {
    let changes = output.move_into_place()?;
    warn_about_edited_pages(options, &changes);
    Ok(changes)
}

/// Writes an archive of the deck, without touching the output folder.
fn write_deck_as_zip(options: &Options, file: Option<PathBuf>, notes: bool) -> Result<(), Failure> {
    let extras = BuildOptions {
        notes,
        ..BuildOptions::default()
    };
    let (site, previous_cache) =
        build_and_print_diagnostics(options, read_build_inputs(options, extras)?)?
            .ok_or(Failure::Content)?;
    fs::files::save_search_cache(&options.content, &previous_cache, &site.checks);

    let folder = archive::folder_name_for_title(&site.title);
    let file = file.unwrap_or_else(|| PathBuf::from(format!("{folder}.zip")));
    let bytes = archive::pack_with_guide(&folder, &site.title, site.all_bytes())
        .map_err(|error| Failure::System(format!("cannot create the archive: {error}")))?;

    check_safe_to_overwrite(&file, "an archive", archive::is_synod_archive)?;
    fs::disk::write_atomically(&file, &bytes)?;

    // The archive also contains the guide.
    let (n_files, kilobytes) = (site.all_files().len() + 1, bytes.len() / 1000);
    print_unless_quiet(
        options,
        &format!(
            "{} in {}, {kilobytes} kB\n",
            format_count_with_noun(n_files, "file"),
            file.display()
        ),
    )
}

/// Fails if there is anything at `file` that Synod did not write, because it may be the user's only
/// copy.
fn check_safe_to_overwrite(
    file: &Path,
    kind: &str,
    is_ours: fn(&[u8]) -> bool,
) -> Result<(), Failure> {
    match fs::disk::read_non_symlink_file(file)? {
        Some(existing) if !is_ours(&existing) => Err(Failure::System(format!(
            "`{}` is not {kind} that Synod wrote; move it, or choose another file name",
            file.display()
        ))),
        _ => Ok(()),
    }
}

/// Reads the inputs of a deck that is to be built with these build options.
fn read_build_inputs(options: &Options, extras: BuildOptions) -> Result<Inputs, Failure> {
    Ok(Inputs {
        extras,
        ..fs::files::read_deck(options)?
    })
}

/// Builds the site in memory, and returns it with the search cache from before the build. Returns
/// `None` if there are errors, which have then been reported.
fn build_and_print_diagnostics(
    options: &Options,
    inputs: Inputs,
) -> Result<Option<(Site, String)>, Failure> {
    build_among_and_print_diagnostics(options, inputs, None)
}

/// Like [`build_and_print_diagnostics`], with the `folders` of [`site::build_among`].
fn build_among_and_print_diagnostics(
    options: &Options,
    inputs: Inputs,
    folders: Option<&[&str]>,
) -> Result<Option<(Site, String)>, Failure> {
    let mut diagnostics = Diagnostics::new();
    let mut progress = ProgressLine::new(options, VerdictFilter::Uncached);
    let site = site::build_among(
        &inputs,
        folders,
        &mut |event| progress.update(event),
        &mut diagnostics,
    );

    progress.finish()?;
    print_diagnostics(options, &diagnostics);
    Ok(site.map(|site| (site, inputs.checks)))
}

fn model_check_deck(options: &Options, ignore_cache: bool) -> Result<(), Failure> {
    let mut inputs = fs::files::read_deck(options)?;
    let previous_cache = std::mem::take(&mut inputs.checks);
    // Without the earlier results, everything is searched again.
    if !ignore_cache {
        inputs.checks.clone_from(&previous_cache);
    }

    let mut diagnostics = Diagnostics::new();
    let mut progress = ProgressLine::new(options, VerdictFilter::All);
    let content = site::load_content(
        &inputs,
        &mut |event| progress.update(event),
        &mut diagnostics,
    );

    let printed = progress.finish();
    print_diagnostics(options, &diagnostics);
    // The results are saved first, so that a failure to print does not waste the searches.
    fs::files::save_search_cache(
        &options.content,
        &previous_cache,
        &content.search_cache.write(),
    );
    printed?;
    if has_errors(&diagnostics) {
        Err(Failure::Content)
    } else {
        Ok(())
    }
}

fn print_diagnostics(options: &Options, diagnostics: &Diagnostics) {
    if !options.quiet || has_errors(diagnostics) {
        eprint_styled(&report::render(diagnostics));
    }
}

fn print_build_summary(
    options: &Options,
    site: &Site,
    changes: &OutputChanges,
    elapsed: Duration,
) -> Result<(), Failure> {
    let mut text = format_changed_files(options, changes);
    text.push_str(&format!(
        "{} in {}: {} written, {} removed, {:.1} ms\n",
        format_count_with_noun(site.card.n_slides, "slide"),
        options.out.display(),
        format_count_with_noun(changes.written.len(), "file"),
        changes.removed.len(),
        elapsed.as_secs_f64() * 1000.0
    ));
    print_unless_quiet(options, &text)
}

/// Lists the files that a build wrote and removed, if `--verbose` is set.
fn format_changed_files(options: &Options, changes: &OutputChanges) -> String {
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
fn warn_about_edited_pages(options: &Options, changes: &OutputChanges) {
    let OutputChanges { edited, kept, .. } = changes;
    let path = |name: &String| options.out.join(name).display().to_string();

    let mut warnings = Vec::new();
    if let Some(first) = edited.first() {
        let (path, more) = (path(first), fs::output::and_n_more_suffix(edited.len()));
        warnings.push(format!(
            "`{path}` was edited after Synod wrote it, and has been overwritten{more}; to \
             keep a change, make it in the deck or its templates"
        ));
    }

    warnings.extend(kept.iter().map(|name| {
        let path = path(name);
        format!(
            "`{path}` is no longer part of the deck, but was kept because it has been edited; \
             delete it if you do not need it"
        )
    }));

    warnings
        .iter()
        .for_each(|warning| print_warning(options, warning));
}

/// Writes a warning to standard error, unless `--quiet` is set.
fn print_warning(options: &Options, warning: &str) {
    if !options.quiet {
        eprint_styled(&format!(
            "\x1b[1;33mwarning\x1b[0m: {}\n",
            escape_for_terminal(warning)
        ));
    }
}

/// Opens a page in the browser of this machine.
fn open_in_browser(address: impl AsRef<OsStr>) {
    if let Err(error) = open::that_detached(address) {
        eprint_escaped(&format!("cannot open a browser: {error}\n"));
    }
}

/// Writes to standard output with control characters escaped, unless `--quiet` is set.
fn print_unless_quiet(options: &Options, text: &str) -> Result<(), Failure> {
    if options.quiet {
        Ok(())
    } else {
        print_bytes(anstream::stdout(), escape_for_terminal(text).as_bytes())
    }
}

/// Writes to standard output. A closed pipe is not an error; anything else that prevents writing
/// is.
fn print_bytes(mut out: impl Write, bytes: &[u8]) -> Result<(), Failure> {
    match out.write_all(bytes).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Failure::System(format!(
            "cannot write to standard output: {error}; {}",
            fs::disk::io_error_hint(&error)
        ))),
        _ => Ok(()),
    }
}

/// Writes to standard error, with control characters escaped.
fn eprint_escaped(text: &str) {
    eprint_styled(&escape_for_terminal(text));
}

/// Writes to standard error, with colours if it is a terminal. Untrusted text must be escaped
/// first.
fn eprint_styled(text: &str) {
    let _ = anstream::stderr().write_all(text.as_bytes());
}
