//! Turns a command line into files and messages. All input and output happens here.

mod arguments;
pub mod core;
mod edit;
mod export;
mod failure;
mod import;

use crate::cli::arguments::{Command, Options, SiteOptions};
use crate::cli::core::build::build_and_write_deck;
use crate::cli::core::build_site::build_multi_deck_site;
use crate::cli::core::fs::course::is_course_folder;
use crate::cli::core::terminal::print::{eprint_styled, print_bytes, print_unless_quiet};
use crate::cli::core::theme::copy_or_print_default_theme;
use crate::cli::core::verify::model_check_deck;
use crate::cli::core::zip::zip_deck_or_course;
use crate::cli::edit::record_story::print_recorded_story;
use crate::cli::edit::tell::{accept_stories, print_story_transcripts};
use crate::cli::edit::translate::add_missing_translation_rows;
use crate::cli::export::pdf::print_deck_to_pdf;
use crate::cli::export::picture::export_scene_picture;
use crate::cli::export::screen::{ScreenFormat, export_for_screen};
use crate::cli::export::tla::export_tla_command;
use crate::cli::failure::Failure;
use crate::cli::import::lecture::import_lecture;
use crate::cli::import::trace::build_deck_from_trace;
use clap::FromArgMatches;
use clap::error::{ContextKind, ContextValue, ErrorKind as UsageError};
use clap::parser::ValueSource;
use diagnostic::escape::escape_for_terminal;
use editor::ide::language_page::LANGUAGE_PAGE;
use editor::starter::{Lesson, embedded_lessons};
use generator::site::BuildOptions;
use generator::site::course::COURSE_FILE;
use generator::site::read::deck_files::looks_like_table;
use include_dir::Dir;
use std::ffi::OsString;
use std::io::IsTerminal;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The compact reference of all formats.
const FORMATS_REFERENCE: &str = include_str!("../../docs/llms.txt");

/// The commands that take a table.
const TABLE_COMMANDS: [&str; 6] = ["build", "watch", "check", "zip", "pdf", "pptx"];

/// Runs the command that the process was started with. Exit codes: 0 success, 1 errors in the
/// content, 2 wrong usage, 3 a system error. `content` is the deck about Paxos, and `lessons`
/// contains the other decks that `synod new` can copy.
pub fn run(content: &'static Dir<'static>, lessons: &'static Dir<'static>) -> ExitCode {
    let lessons = embedded_lessons(content, lessons);
    let mut command =
        arguments::clap_command(&lessons.iter().map(|lesson| lesson.name).collect::<Vec<_>>());

    let matches = parse_command_line(&mut command);
    let cli = arguments::Cli::from_arg_matches(&matches)
        .unwrap_or_else(|error| error.format(&mut command).exit());
    let mut subcommand = cli.command.unwrap_or(Command::Build {
        table: None,
        single: false,
        notes: false,
    });

    let is_given = |option| matches.value_source(option) == Some(ValueSource::CommandLine);
    let table = subcommand.take_table();
    let name = matches.subcommand_name().unwrap_or("build");
    let options = &mut Options {
        table_command: TABLE_COMMANDS.into_iter().find(|command| *command == name),
        ..core::fs::locate::locate_deck(&cli.options, table, is_given("content"))
    };
    if let Some((files, extension)) = subcommand.export_files()
        && let Err(failure) =
            core::export_file::settle_name(options, files, extension, is_given("out"))
    {
        return report_and_get_exit_code(Err(failure));
    }
    if let Command::Grade(grade) = &mut subcommand
        && is_given("out")
        && let Err(message) = grade.use_out(&options.out)
    {
        return report_and_get_exit_code(Err(Failure::Usage(message)));
    }
    if subcommand.export_files().is_some() {
        core::fs::temporary::remove_folders_on_interrupt();
        // `--out` has named the file. An export only takes scaled photos from the folder.
        options.out = arguments::DEFAULT_OUTPUT_FOLDER.into();
    }
    if was_started_by_double_click(options) {
        return report_and_get_exit_code(edit::welcome::serve_welcome_page(options, &lessons));
    }
    report_and_get_exit_code(run_subcommand(subcommand, options, &lessons, command))
}

/// Parses the arguments of the process, or exits. A table without a command is built.
fn parse_command_line(command: &mut clap::Command) -> clap::ArgMatches {
    let mut words: Vec<OsString> = std::env::args_os().collect();
    let is_table = |word: &OsString| looks_like_table(&word.to_string_lossy());
    let n_tables = words.iter().filter(|word| is_table(word)).count();

    let mut parsed = command.try_get_matches_from_mut(&words);
    if let Err(error) = &parsed
        && let Some(unknown) = error.get(ContextKind::InvalidSubcommand)
        && looks_like_table(&unknown.to_string())
    {
        words.insert(1, "build".into());
        parsed = command.try_get_matches_from_mut(&words);
    }
    parsed.unwrap_or_else(|mut error| {
        if error.kind() == UsageError::UnknownArgument && n_tables > 1 {
            let tip = "`synod site` builds several tables, each into a folder of its own";
            error.insert(
                ContextKind::Suggested,
                ContextValue::StyledStrs(vec![tip.into()]),
            );
        }
        error.exit()
    })
}

/// Runs a subcommand. `command` describes the whole command line, for help and usage errors.
fn run_subcommand(
    subcommand: Command,
    options: &Options,
    lessons: &[Lesson],
    command: clap::Command,
) -> Result<(), Failure> {
    match subcommand {
        Command::Build { single, notes, .. } => run_build_command(options, single, notes),
        Command::Watch {
            options: watch_options,
            ..
        } => edit::watch::watch_and_serve(options, &watch_options, None, lessons),
        Command::Trace {
            file,
            dir,
            watch,
            open,
        } => build_deck_from_trace(options, &file, dir, watch, open),
        Command::Completions { shell } => print_shell_completions(command, shell),
        Command::Lsp { .. } => edit::lsp::serve(options),
        Command::Zip {
            files,
            course,
            notes,
        } => zip_deck_or_course(options, files.file, course, notes),
        Command::Grade(grade) => export::grade::grade_homework(options, &grade),
        Command::Check { json: false, .. } => edit::check::check_deck(options),
        Command::Check { json: true, .. } => edit::check::check_deck_as_json(options),
        Command::Screenshot(request) => export::screenshot::write_screenshot(options, &request),
        Command::Export { name, tla } => export_tla_command(options, &name, &tla),
        Command::Verify { again } => model_check_deck(options, again),
        Command::Record { scene, run, stops } => {
            print_recorded_story(options, &scene, &run, &stops)
        }
        Command::Tell { scene, accept } if accept => accept_stories(options, scene.as_deref()),
        Command::Tell { scene, .. } => print_story_transcripts(options, scene.as_deref()),
        Command::Picture {
            scene,
            file,
            language,
        } => export_scene_picture(options, &scene, language.as_deref(), file.as_deref()),
        Command::Pdf {
            files,
            exam: Some(n_sheets),
            seed,
            language,
            ..
        } => {
            let exam = generator::site::exam::Exam {
                n_sheets: n_sheets.into(),
                seed: seed.map_or_else(export::exam::draw_seed, Ok)?,
                language: language.as_deref(),
            };
            export::exam::print_exam(options, files.file, exam, seed.is_none())
        }
        Command::Pdf {
            files,
            print,
            scene,
            language,
            ..
        } => print_deck(options, files.file, &print, [scene, language]),
        Command::Pptx {
            files,
            scene,
            language,
            notes,
        } => {
            let format = ScreenFormat::PowerPoint;
            export_for_screen(options, files.file, format, [scene, language], notes)
        }
        Command::Import { file, dir, slide } => import_lecture(options, &file, dir, slide),
        Command::Translate { language } => add_missing_translation_rows(options, &language),
        Command::Theme { name } => copy_or_print_default_theme(options, name.as_deref()),
        Command::Help { topic } => print_help(command, topic),
        Command::New {
            dir,
            lesson,
            course,
            table,
            ..
        } => create_deck_or_list_lessons(options, dir, (lesson.as_deref(), table, course), lessons),
        Command::Site(site) => check_and_build_site(options, &site, command),
    }
}

/// In the folder of a course, `synod build` does the same as `synod site`.
fn run_build_command(options: &Options, single: bool, notes: bool) -> Result<(), Failure> {
    if is_course_folder(options) && !single {
        let site = SiteOptions {
            notes,
            ..SiteOptions::default()
        };
        build_multi_deck_site(options, &site)
    } else {
        let extras = BuildOptions {
            single,
            notes,
            ..BuildOptions::default()
        };
        build_and_write_deck(options, extras)
    }
}

fn check_and_build_site(
    options: &Options,
    site: &SiteOptions,
    mut command: clap::Command,
) -> Result<(), Failure> {
    if site.decks.is_empty() && !Path::new(COURSE_FILE).exists() {
        let message = format!("name the decks' folders, or list them in `{COURSE_FILE}`");
        command
            .error(UsageError::MissingRequiredArgument, message)
            .exit();
    }
    if let Some(message) = arguments::duplicate_name_error(&site.decks) {
        command.error(UsageError::ValueValidation, message).exit();
    }
    build_multi_deck_site(options, site)
}

/// Writes a PDF file for paper or for a screen.
fn print_deck(
    options: &Options,
    file: Option<PathBuf>,
    layout: &str,
    [scene, language]: [Option<String>; 2],
) -> Result<(), Failure> {
    if layout == "screen" {
        export_for_screen(options, file, ScreenFormat::Pdf, [scene, language], false)
    } else if scene.is_some() {
        let message = "`--scene` only works with `--print screen`";
        Err(Failure::Usage(message.to_string()))
    } else {
        print_deck_to_pdf(options, file, layout, language.as_deref())
    }
}

/// Writes a new deck or course, or lists the lessons from which it can start.
fn create_deck_or_list_lessons(
    options: &Options,
    dir: Option<PathBuf>,
    (lesson, table, is_course): (Option<&str>, Option<PathBuf>, bool),
    lessons: &[Lesson],
) -> Result<(), Failure> {
    let lesson = lesson.and_then(|name| lessons.iter().find(|candidate| candidate.name == name));
    if let (Some(dir), Some(lesson), Some(table)) = (&dir, lesson, table) {
        return edit::new_deck::write_deck_with_table(options, dir, lesson, &table);
    }
    let message = match dir {
        Some(dir) if is_course => edit::new_deck::write_new_course(&dir, lessons),
        Some(dir) if lesson.is_none() => edit::new_deck::write_starter_deck(&dir, lessons),
        Some(dir) => edit::new_deck::write_new_deck(&dir, lesson),
        None => Ok(edit::new_deck::format_lesson_list(lessons)),
    };
    print_unless_quiet(options, &message?)
}

/// Returns whether the program was probably started by a double click: in a terminal, without
/// arguments, where there is no deck.
fn was_started_by_double_click(options: &Options) -> bool {
    let has_arguments = std::env::args_os().len() > 1;
    let has_deck = options.content.exists() || is_course_folder(options);
    !has_arguments && !has_deck && std::io::stdout().is_terminal()
}

/// Prints a failure that has not been reported yet, and returns its exit code.
fn report_and_get_exit_code(result: Result<(), Failure>) -> ExitCode {
    let (message, code) = match result {
        Ok(()) => return ExitCode::SUCCESS,
        Err(Failure::Content) => return ExitCode::from(1),
        Err(Failure::Usage(message)) => (message, 2),
        Err(Failure::System(message)) => (message, 3),
    };
    eprint_styled(&format!(
        "\x1b[1;31merror\x1b[0m: {}\n",
        escape_for_terminal(&message)
    ));
    ExitCode::from(code)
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
