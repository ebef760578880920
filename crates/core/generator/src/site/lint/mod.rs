//! Warns about things that are valid but probably unintended.
//!
//! Every build reports what readers would miss: slides behind a dead end, texts that overflow their
//! slide, and scenes without a slide. `synod check` adds warnings about headlines and pictures that
//! do not fit, stories that are hard to follow, answers that are easy to guess, and colours with
//! low contrast.

mod contrast;
mod questions;
mod scenes;
mod slides;
mod stories;

use crate::site::lint::contrast::warn_about_low_contrast;
use crate::site::lint::questions::{
    warn_about_guessable_exercise, warn_about_long_correct_answer, warn_if_always_never_only_wrong,
};
use crate::site::lint::scenes::{
    find_unused_scenes, unused_scenes_warning, warn_about_cut_labels,
    warn_if_picture_text_too_small,
};
use crate::site::lint::slides::{
    misread_caption_warning, warn_about_ignored_cover_parts, warn_about_long_caption,
    warn_about_long_headline, warn_about_navigation_dead_ends, warn_if_one_by_one_has_no_effect,
};
use crate::site::lint::stories::lint_story;
use deck::Deck;
use diagnostic::{Diagnostics, Source};
use draw::storyboard::Storyboards;
use scene::Scene;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Warns about slides, texts and scenes that readers cannot see, or not without scrolling.
pub(crate) fn warn_about_unseen_content(
    deck: &Deck,
    storyboards: &Storyboards<'_>,
    scenes: &[Scene],
    diagnostics: &mut Diagnostics,
) {
    let slide_scenes = &storyboards.scenes_by_slide();
    warn_about_navigation_dead_ends(deck, diagnostics);
    warn_about_ignored_cover_parts(&deck.slides[0], slide_scenes[0], diagnostics);
    for (index, slide) in deck.slides.iter().enumerate() {
        warn_about_long_caption(deck, slide, storyboards.of_slide(index), diagnostics);
        diagnostics.extend(misread_caption_warning(slide));
        warn_if_one_by_one_has_no_effect(slide, slide_scenes[index], diagnostics);
    }

    let unused = find_unused_scenes(deck, slide_scenes, scenes);
    diagnostics.extend(unused_scenes_warning(&unused));
}

/// Returns the names of the scenes that slides refer to.
fn used_scene_names(deck: &Deck) -> BTreeSet<&str> {
    deck.slides
        .iter()
        .filter_map(|slide| slide.scene.as_deref())
        .collect()
}

/// Runs the optional checks on the slides, scenes and theme of a deck.
pub(crate) fn run_optional_lints(
    deck: &Deck,
    storyboards: &Storyboards<'_>,
    scenes: &[Scene],
    theme: Option<&Arc<Source>>,
    diagnostics: &mut Diagnostics,
) {
    for slide in &deck.slides {
        warn_about_long_headline(slide, diagnostics);
    }

    let shown = used_scene_names(deck);
    for storyboard in storyboards.all() {
        let scene = storyboard.scene();
        if !shown.contains(scene.parsed.name.as_str()) {
            continue;
        }
        warn_if_picture_text_too_small(storyboard, diagnostics);
        if let Some(exercise) = scene.parsed.exercise() {
            warn_about_guessable_exercise(exercise, scene.exercise_variants(), diagnostics);
        }
        if let Some(run) = &scene.run {
            lint_story(&run.play, diagnostics);
            warn_about_cut_labels(&run.play, diagnostics);
            warn_about_long_correct_answer(&run.answers, diagnostics);
        }
    }

    warn_if_always_never_only_wrong(scenes, diagnostics);
    if let Some(theme) = theme {
        warn_about_low_contrast(theme, diagnostics);
    }
}
