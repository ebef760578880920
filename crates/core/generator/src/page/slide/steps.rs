//! Counts the presses of Next that stay on a slide.

use crate::rules::algorithm::AlgorithmFigure;
use deck::slides::Slide;
use scene::Scene;

/// Counts the steps within a slide: the beats of its story, or those of its text.
pub(crate) fn count_steps(slide: &Slide, scene: Option<&Scene>) -> usize {
    match scene.and_then(Scene::play) {
        Some(play) => play.story().beats.len(),
        None => count_text_steps(slide, scene),
    }
}

/// Counts the steps in which the text of a slide appears. Beside a picture that plays, all of it is
/// visible at once.
pub(crate) fn count_text_steps(slide: &Slide, scene: Option<&Scene>) -> usize {
    if scene.is_some_and(|scene| scene.run.is_some()) {
        return 0;
    }
    let figure = AlgorithmFigure::on_slide(slide, scene);
    let n_figure_steps = figure.map_or(0, |figure| figure.count_later_steps());
    slide.caption.n_steps.max(n_figure_steps)
}

/// Returns the URL of a slide at its last step, which is where going back leads.
pub(super) fn last_step_url(slide: &Slide, scene: Option<&Scene>) -> String {
    match count_steps(slide, scene) {
        0 => slide.page.clone(),
        beats => format!("{}#beat={beats}", slide.page),
    }
}
