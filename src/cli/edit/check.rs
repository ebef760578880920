//! Checks a deck without writing anything, and prints its diagnostics for people or as JSON.

use crate::cli::arguments::Options;
use crate::cli::core::build::{check_and_report, read_build_inputs};
use crate::cli::core::fs::missing_scenes::warn_about_missing_scenes;
use crate::cli::core::terminal::print::{print_bytes, print_unless_quiet};
use crate::cli::failure::Failure;
use diagnostic::{Diagnostic, Diagnostics, Severity, Span, format_count_with_noun, report};
use editor::ide::diagnostics::quick_fixes;
use generator::page::slide::baked::SimulatedScene;
use generator::site::{self, BuildOptions, DeckReader, Inputs};
use serde::Serialize;
use std::ops::ControlFlow;
use verify::SearchMode;

/// The maximum number of diagnostics in a report. The counts include the others.
const REPORTED_MAX: usize = 1000;

/// The output of `check --json`, which `docs/scripting.md` describes. Fields may be added, but
/// never changed.
#[derive(Serialize)]
struct Report {
    ok: bool,
    errors: usize,
    warnings: usize,
    diagnostics: Vec<Entry>,
}

#[derive(Default, Serialize)]
struct Entry {
    severity: &'static str,
    message: String,
    #[serde(flatten)]
    location: Location,
    label: Option<String>,
    help: Option<String>,
    fix: Option<Fix>,
    /// The names that are valid in the place of a wrong one.
    candidates: Vec<String>,
    related: Vec<Related>,
    /// A scene that plays the counterexample, as TOML.
    scene: Option<String>,
}

#[derive(Default, Serialize)]
struct Location {
    file: Option<String>,
    start: Option<Position>,
    end: Option<Position>,
    /// A spreadsheet has an address like `B7` instead of lines and columns.
    cell: Option<String>,
}

#[derive(Serialize)]
struct Position {
    line: usize,
    column: usize,
}

/// A replacement within the file of its diagnostic.
#[derive(Serialize)]
struct Fix {
    start: Position,
    end: Position,
    text: String,
}

#[derive(Serialize)]
struct Related {
    #[serde(flatten)]
    location: Location,
    label: String,
}

/// Checks a deck, and prints the result for people.
pub fn check_deck(options: &Options) -> Result<(), Failure> {
    let site = check_and_report(options, &DeckReader::new(&read_inputs(options)?), None)?;

    let mut text = String::new();
    for SimulatedScene { name, reason } in &site.simulated_scenes {
        text += &format!("the scene `{name}` keeps the simulator, because {reason}\n");
    }
    text += "no errors";
    if site.n_partly_checked_claims > 0 {
        let claims = format_count_with_noun(site.n_partly_checked_claims, "claim");
        text += &format!("; {claims} not checked in every order, see `synod verify`");
    }
    print_unless_quiet(options, &format!("{text}\n"))
}

/// Checks a deck, and prints one JSON object to standard output, even if it cannot be read.
pub fn check_deck_as_json(options: &Options) -> Result<(), Failure> {
    let inputs = read_inputs(options).or_else(|failure| {
        print_report(&Report::from_system_error(&failure.clone().into_message()))?;
        Err(failure)
    })?;

    let reader = DeckReader::new(&inputs);
    warn_about_missing_scenes(options, &reader);

    let mut diagnostics = Diagnostics::new();
    let site = site::build(
        &reader,
        None,
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );
    print_report(&Report::new(&diagnostics))?;
    site.map(drop).ok_or(Failure::Content)
}

fn read_inputs(options: &Options) -> Result<Inputs, Failure> {
    // Everything optional is built too, so that no error can hide in it.
    let extras = BuildOptions {
        advice: true,
        single: true,
        notes: true,
    };
    Ok(Inputs {
        searches: SearchMode::Strict,
        ..read_build_inputs(options, extras)?
    })
}

fn print_report(report: &Report) -> Result<(), Failure> {
    let json = serde_json::to_string_pretty(report).expect("all keys are strings");
    print_bytes(std::io::stdout(), format!("{json}\n").as_bytes())
}

impl Report {
    fn new(diagnostics: &[Diagnostic]) -> Report {
        let mut sorted = report::sort_and_deduplicate(diagnostics);
        // Errors come first, so that the limit cuts off warnings.
        sorted.sort_by_key(|it| it.severity);
        let errors = sorted.partition_point(|it| it.severity == Severity::Error);
        let reported = sorted.iter().take(REPORTED_MAX);
        Report {
            ok: errors == 0,
            errors,
            warnings: sorted.len() - errors,
            diagnostics: reported.map(|it| Entry::new(it)).collect(),
        }
    }

    fn from_system_error(message: &str) -> Report {
        Report {
            ok: false,
            errors: 1,
            warnings: 0,
            diagnostics: vec![Entry {
                severity: "error",
                message: message.to_string(),
                ..Entry::default()
            }],
        }
    }
}

impl Entry {
    fn new(diagnostic: &Diagnostic) -> Entry {
        let help = diagnostic.help.as_ref();
        let suggestion = help.and_then(|help| help.instead.as_ref());
        // Without a likely candidate, editors offer all of them, but a script cannot choose.
        let is_likely = suggestion.is_some_and(|it| it.meant.is_some());
        let fix = quick_fixes(diagnostic).pop().filter(|_| is_likely);
        let related = diagnostic.also.iter().map(|(span, label)| Related {
            location: Location::new(span),
            label: label.clone(),
        });

        Entry {
            severity: match diagnostic.severity {
                Severity::Error => "error",
                Severity::Warning => "warning",
            },
            message: diagnostic.message.clone(),
            location: Location::new(&diagnostic.place),
            label: Some(diagnostic.label.clone()).filter(|label| !label.is_empty()),
            help: help.map(|help| help.text.clone()),
            fix: fix.map(|(span, text)| {
                let [start, end] = start_and_end(&span);
                Fix { start, end, text }
            }),
            candidates: suggestion.map(|it| it.known.clone()).unwrap_or_default(),
            related: related.collect(),
            scene: diagnostic.scene.clone(),
        }
    }
}

impl Location {
    fn new(span: &Span) -> Location {
        let cell = span.cell().map(|cell| cell.address());
        let [start, end] = start_and_end(span).map(|it| cell.is_none().then_some(it));
        Location {
            file: Some(span.source.path.clone()),
            start,
            end,
            cell,
        }
    }
}

fn start_and_end(span: &Span) -> [Position; 2] {
    [span.range.start, span.range.end].map(|offset| {
        let (line, column) = span.source.span(offset..offset).line_and_column();
        Position { line, column }
    })
}
