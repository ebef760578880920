//! Prints the story of a scene for its author to proofread.

use crate::cli::arguments::Options;
use crate::cli::{Failure, files, say, show_mistakes};
use crate::diagnostic::{Diagnostics, any_mistake};
use crate::scene::play::Play;
use crate::scene::{Scene, proof};
use crate::site::{self, Progress, content::playing};
use crate::verify::Searches;
use std::ops::ControlFlow;

/// Prints each sentence of `scene`, or of all scenes that play, with what happens during it.
pub fn tell(options: &Options, scene: Option<&str>) -> Result<(), Failure> {
    let mut inputs = files::read(options)?;
    inputs.searches = Searches::Later;
    let mut diagnostics = Diagnostics::new();
    let mut on_progress = |_: Progress<'_>| ControlFlow::Continue(());
    let content = site::read_content(&inputs, &mut on_progress, &mut diagnostics);

    let playable = content
        .scenes
        .iter()
        .filter_map(|scene| Some((scene, scene.play.as_ref()?)));
    let selected: Vec<(&Scene, &Play)> = match scene {
        Some(_) if any_mistake(&diagnostics) => Vec::new(),
        Some(name) => playing(&content.scenes, name, &inputs.content, &mut diagnostics)
            .into_iter()
            .collect(),
        None => playable.collect(),
    };

    show_mistakes(options, &diagnostics);
    if any_mistake(&diagnostics) {
        return Err(Failure::Mistakes);
    }

    let mut text = String::new();
    for (selected_scene, play) in selected {
        text.push_str(&format!(
            "[scene.{}]\n{}",
            selected_scene.name,
            proof::read(play)
        ));
        // Without a sentence, there is nothing to proofread yet.
        let beats = &play.story.beats;
        if scene.is_some() && !beats.is_empty() && beats.iter().all(|beat| beat.say.is_none()) {
            text.push_str(&format!(
                "\nA story to start from:\n\n{}",
                proof::draft(play)
            ));
        }
    }

    say(options, &text)
}
