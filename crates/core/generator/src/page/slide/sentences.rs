//! Turns the beats of a story into sentences in HTML, with the verdicts that they reach.

use markup::code::highlight::escape_html;
use scene::Scene;
use scene::play::Play;
use story::Story;

/// Returns the sentences of a story as HTML. If none is the author's, the player adds the verdict.
pub(super) fn story_sentences_html(scene: &Scene, play: &Play) -> Vec<String> {
    let beats = play.story().beats.iter().enumerate();
    let sentences = beats.map(|(index, beat)| {
        if play.story().has_authored_sentences() {
            sentence_html_with_unsaid_verdict(scene, play, index)
        } else {
            scene.sentence_html(beat)
        }
    });
    sentences.collect()
}

/// Returns the sentence of a beat as HTML, followed by the verdict if the run reaches one in it.
pub(crate) fn sentence_html_with_verdict(scene: &Scene, play: &Play, beat_index: usize) -> String {
    let sentence = scene.sentence_html(&play.story().beats[beat_index]);
    match play.story().verdict_in_beat(beat_index) {
        Some(verdict) => format!("{sentence} {}", escape_html(&verdict.text)),
        None => sentence,
    }
}

/// Like [`sentence_html_with_verdict`], but an author's own sentence is expected to say what went
/// wrong.
pub(crate) fn sentence_html_with_unsaid_verdict(
    scene: &Scene,
    play: &Play,
    beat_index: usize,
) -> String {
    match &play.story().beats[beat_index] {
        beat if beat.say.is_some() => scene.sentence_html(beat),
        _ => sentence_html_with_verdict(scene, play, beat_index),
    }
}

/// Returns, for each beat, the sentence of an earlier one that broke a claim. Stories often go on
/// to state the rule, and the marks in the picture would then seem to contradict the text.
pub(super) fn list_earlier_violations(story: &Story) -> Vec<String> {
    let mut violations = Vec::with_capacity(story.beats.len());
    let mut latest = "";
    for (index, beat) in story.beats.iter().enumerate() {
        violations.push(latest.to_string());
        if let Some(verdict) = story.verdict_in_beat(index)
            && !verdict.is_goal
        {
            latest = if beat.say.is_some() {
                &beat.text
            } else {
                verdict.text.trim_start_matches("✕ ")
            };
        }
    }
    violations
}
