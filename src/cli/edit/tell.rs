//! Prints the story of a scene for its author to proofread, and writes down what it changes.

use crate::cli::arguments::Options;
use crate::cli::core::fs::files;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet};
use crate::cli::edit::watch::save::save_file;
use crate::cli::failure::Failure;
use diagnostic::{Diagnostic, Diagnostics, Source, format_count_with_noun, has_errors};
use generator::site::content::{Content, find_playable_scene};
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::{self, Inputs};
use scene::Scene;
use scene::run::Run;
use std::ops::ControlFlow;
use verify::SearchMode;
use verify::authoring::accept::{OutdatedSentence, find_outdated_sentences};
use verify::authoring::transcript;

/// Prints each sentence of `scene`, or of all scenes that play, with what happens during it.
pub fn print_story_transcripts(options: &Options, scene_name: Option<&str>) -> Result<(), Failure> {
    // A story may be the result of a search, and a search may show that a scene cannot be built.
    let inputs = files::read_deck(options)?;
    let (content, mut diagnostics) = load_content(&inputs);

    // A story whose `changes` fail still plays, and its author needs to see how.
    let mut text = String::new();
    for (scene, run) in select_scenes(&content, scene_name, &inputs, &mut diagnostics) {
        let play = &run.play;
        text.push_str(&format!("[scene.{}]\n", scene.parsed.name));
        text.push_str(&transcript::format_transcript(run));
        text.push_str(&transcript::format_variants(scene));
        if scene_name.is_some() && play.story().has_authored_sentences() {
            text.push_str(&transcript::format_reading_times(play));
        }
        // Without a sentence, there is nothing to proofread yet.
        let beats = &play.story().beats;
        if scene_name.is_some() && !beats.is_empty() && !play.story().has_authored_sentences() {
            let draft = transcript::draft_story_toml(play);
            text.push_str(&format!("\nA story to start from:\n\n{draft}"));
        }
    }
    print_result(options, &text, &diagnostics)
}

/// Adds or renews the `changes` of each sentence of `scene`, or of all scenes that play, and prints
/// the differences. Errors elsewhere do not prevent that, so stories can be accepted one by one.
pub fn accept_stories(options: &Options, scene_name: Option<&str>) -> Result<(), Failure> {
    let mut inputs = read_deck_without_searching(options)?;
    let (content, mut diagnostics) = load_content(&inputs);

    let mut text = String::new();
    let mut outdated = Vec::new();
    for (scene, _) in select_scenes(&content, scene_name, &inputs, &mut diagnostics) {
        let sentences = find_outdated_sentences(scene);
        if !sentences.is_empty() {
            text.push_str(&format!("[scene.{}]\n", scene.parsed.name));
        }
        text.extend(sentences.iter().map(format_difference));
        outdated.extend(sentences);
    }
    if outdated.is_empty() {
        let is_fine = !has_errors(&diagnostics);
        let text = is_fine.then_some("all `changes` are up to date\n");
        return print_result(options, text.unwrap_or_default(), &diagnostics);
    }

    let edits = outdated.iter().map(|it| &it.edit);
    let mut edits: Vec<_> = edits
        .map(|(span, new)| (span.range.clone(), &**new))
        .collect();
    edits.sort_by_key(|(range, _)| range.start);
    let old = inputs.content.files.get(SCENES_FILE);
    // That fails only for a file that is not text, which is among the errors.
    let Some(new) = old.and_then(|old| Source::apply_edits(old, &edits)) else {
        return print_result(options, "", &diagnostics);
    };

    let path = options.content.join(SCENES_FILE);
    save_file(options, &inputs.content, SCENES_FILE, &new)?;
    let n_sentences = format_count_with_noun(outdated.len(), "sentence");
    text.push_str(&format!("updated {n_sentences} in {}\n", path.shown()));

    inputs.content.files.insert(SCENES_FILE.to_string(), new);
    print_result(options, &text, &load_content(&inputs).1)
}

fn read_deck_without_searching(options: &Options) -> Result<Inputs, Failure> {
    Ok(Inputs {
        searches: SearchMode::CachedOnly,
        ..files::read_deck(options)?
    })
}

fn load_content(inputs: &Inputs) -> (Content, Diagnostics) {
    let mut diagnostics = Diagnostics::new();
    let content = site::load_content(inputs, &mut |_| ControlFlow::Continue(()), &mut diagnostics);
    (content, diagnostics)
}

/// Returns the scene with this name, or without a name all scenes that play.
fn select_scenes<'c>(
    content: &'c Content,
    name: Option<&str>,
    inputs: &Inputs,
    diagnostics: &mut Diagnostics,
) -> Vec<(&'c Scene, &'c Run)> {
    let scenes = content.scenes.iter();
    let playing = scenes.filter_map(|scene| Some((scene, scene.run.as_ref()?)));
    match name {
        // An error can remove a scene, so it would be wrong to say that there is none.
        Some(name) if has_errors(diagnostics) => {
            playing.filter(|it| it.0.parsed.name == name).collect()
        }
        Some(name) => {
            let found = find_playable_scene(&content.scenes, name, &inputs.content, diagnostics);
            found.into_iter().collect()
        }
        None => playing.collect(),
    }
}

/// Formats a sentence with the entries that it loses and gains.
fn format_difference(sentence: &OutdatedSentence) -> String {
    let OutdatedSentence { say, old, new, .. } = sentence;
    let mut text = format!("{:>2}. {say}\n", sentence.index + 1);
    for (sign, entries, others) in [('-', old, new), ('+', new, old)] {
        let different = entries.iter().filter(|entry| !others.contains(entry));
        text.extend(different.map(|entry| format!("      {sign} {entry}\n")));
    }
    text
}

/// Prints the errors last, where a long text does not push them out of view.
fn print_result(options: &Options, text: &str, diagnostics: &Diagnostics) -> Result<(), Failure> {
    print_unless_quiet(options, text)?;
    let in_detail: Diagnostics = diagnostics.iter().map(Diagnostic::in_detail).collect();
    print_diagnostics(options, &in_detail);
    if has_errors(diagnostics) {
        return Err(Failure::Content);
    }
    Ok(())
}
