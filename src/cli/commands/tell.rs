//! Prints the story of a scene for its author to proofread.

use crate::cli::arguments::Options;
use crate::cli::failure::Failure;
use crate::cli::fs::files;
use crate::cli::terminal::print::{print_diagnostics, print_unless_quiet};
use diagnostic::{Diagnostics, has_errors};
use generator::scene::Scene;
use generator::scene::authoring::transcript;
use generator::scene::play::Play;
use generator::site::{self, Progress, content::find_playable_scene};
use generator::verify::SearchMode;
use std::ops::ControlFlow;

/// Prints each sentence of `scene`, or of all scenes that play, with what happens during it.
pub fn print_story_transcripts(options: &Options, scene_name: Option<&str>) -> Result<(), Failure> {
    let mut inputs = files::read_deck(options)?;
    inputs.searches = SearchMode::CachedOnly;
    let mut diagnostics = Diagnostics::new();
    let mut on_progress = |_: Progress<'_>| ControlFlow::Continue(());
    let content = site::load_content(&inputs, &mut on_progress, &mut diagnostics);

    let playable = content
        .scenes
        .iter()
        .filter_map(|scene_name| Some((scene_name, scene_name.play.as_ref()?)));
    let selected: Vec<(&Scene, &Play)> = match scene_name {
        Some(_) if has_errors(&diagnostics) => Vec::new(),
        Some(name) => find_playable_scene(&content.scenes, name, &inputs.content, &mut diagnostics)
            .into_iter()
            .collect(),
        None => playable.collect(),
    };

    print_diagnostics(options, &diagnostics);
    if has_errors(&diagnostics) {
        return Err(Failure::Content);
    }

    let mut text = String::new();
    for (selected_scene, play) in selected {
        text.push_str(&format!(
            "[scene.{}]\n{}",
            selected_scene.name,
            transcript::format_transcript(play)
        ));
        text.push_str(&transcript::format_variants(selected_scene));
        // Without a sentence, there is nothing to proofread yet.
        let beats = &play.story.beats;
        if scene_name.is_some() && !beats.is_empty() && beats.iter().all(|beat| beat.say.is_none())
        {
            text.push_str(&format!(
                "\nA story to start from:\n\n{}",
                transcript::draft_story_toml(play)
            ));
        }
    }

    print_unless_quiet(options, &text)
}
