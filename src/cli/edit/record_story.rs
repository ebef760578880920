//! Prints a run that an author has played as a story.

use crate::cli::arguments::Options;
use crate::cli::core::fs::files;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet};
use crate::cli::failure::Failure;
use diagnostic::{Diagnostic, Diagnostics, has_errors};
use generator::site::{self, content::find_playable_scene};
use scene::play::link::RunLink;
use std::ops::ControlFlow;
use verify::SearchMode;
use verify::authoring::record::{RecordingStop, story_from_recorded_run};

/// Prints the lines that make this run the story of a scene.
pub fn print_recorded_story(
    options: &Options,
    scene_name: &str,
    run: &RunLink,
    stops: &[RecordingStop],
) -> Result<(), Failure> {
    let mut inputs = files::read_deck(options)?;
    inputs.searches = SearchMode::CachedOnly;
    let mut diagnostics = Diagnostics::new();
    let content = site::load_content(
        &inputs,
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );

    let scene = if has_errors(&diagnostics) {
        None
    } else {
        find_playable_scene(
            &content.scenes,
            scene_name,
            &inputs.content,
            &mut diagnostics,
        )
    };
    let edits = scene.and_then(|(scene, scene_run)| {
        let recorded = story_from_recorded_run(scene, &scene_run.play, run, stops)
            .map_err(|error| error.to_string());
        let edits = recorded.and_then(|recording| recording.to_edits(scene));
        let to_diagnostic = |message| Diagnostic::error(scene.parsed.span.clone(), message);
        edits
            .map_err(|message| diagnostics.push(to_diagnostic(message)))
            .ok()
    });

    print_diagnostics(options, &diagnostics);
    let edits = edits.ok_or(Failure::Content)?;
    let lines: Vec<&str> = edits.iter().map(|(_, text)| text.trim_start()).collect();
    print_unless_quiet(options, &(lines.join("\n") + "\n"))
}
