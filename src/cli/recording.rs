//! Prints a run that an author has played as a story.

use crate::cli::arguments::Options;
use crate::cli::{Failure, files, say, show_mistakes};
use crate::diagnostic::{Diagnostic, Diagnostics, any_mistake};
use crate::scene::link::Linked;
use crate::scene::record::{Stop, record};
use crate::site::{self, content::playing};
use crate::verify::Searches;
use std::ops::ControlFlow;

/// Prints the lines that make this run the story of a scene.
pub fn print(
    options: &Options,
    scene_name: &str,
    run: &Linked,
    stops: &[Stop],
) -> Result<(), Failure> {
    let mut inputs = files::read(options)?;
    inputs.searches = Searches::Later;
    let mut diagnostics = Diagnostics::new();
    let content = site::read_content(
        &inputs,
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );

    let scene = if any_mistake(&diagnostics) {
        None
    } else {
        playing(
            &content.scenes,
            scene_name,
            &inputs.content,
            &mut diagnostics,
        )
    };
    let edits = scene.and_then(|(scene, play)| {
        let recorded = record(scene, play, run, stops).map_err(|error| error.to_string());
        let edits = recorded.and_then(|recording| recording.edits(scene));
        let to_diagnostic = |message| Diagnostic::mistake(scene.place.clone(), message);
        edits
            .map_err(|message| diagnostics.push(to_diagnostic(message)))
            .ok()
    });

    show_mistakes(options, &diagnostics);
    let edits = edits.ok_or(Failure::Mistakes)?;
    let lines: Vec<&str> = edits.iter().map(|(_, text)| text.trim_start()).collect();
    say(options, &(lines.join("\n") + "\n"))
}
