//! Turns the exercises of a deck and a seed into pages with exam sheets and their answer key.

use crate::page::documents::exam::ExamTask;
use crate::page::documents::links;
use crate::page::templates::Templates;
use crate::site::content;
use crate::site::inputs::Inputs;
use crate::site::slideshow::Slideshow;
use diagnostic::{Diagnostic, Diagnostics, Source, format_count_with_noun, has_errors};
use scene::Scene;
use scene::run::variants::VariantBuilder;
use std::collections::BTreeSet;
use verify::exercise::{GenerationError, Request, generate_variants};

/// The number of variants to look for in each exercise. It must not depend on the number of sheets,
/// or one more sheet would change the others.
const VARIANTS_MAX: usize = 100;
/// The fewest variants that an exercise must have, counting those on its slide.
const VARIANTS_MIN: usize = 2;
/// With fewer new variants than this, those on the slide are used, too.
const NEW_VARIANTS_MIN: usize = 12;

/// The maximum number of sheets in an exam.
pub const SHEETS_MAX: u16 = 5000;

/// The exam to make.
#[derive(Clone, Copy, Debug)]
pub struct Exam<'a> {
    /// The number of sheets.
    pub n_sheets: usize,
    /// The seed of its variants.
    pub seed: u32,
    /// The language of a translation; `None` for that of the deck.
    pub language: Option<&'a str>,
}

/// Renders the page with the sheets, and that with the answer key. Adds errors to `diagnostics`;
/// returns `None` if there is one.
pub fn render_exam(
    inputs: &Inputs,
    exam: Exam<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<[String; 2]> {
    let (mut content, files) = content::load_for_export(inputs, exam.language, diagnostics)?;
    if has_errors(diagnostics) {
        return None;
    }
    let slideshow = Slideshow::new(&mut content)?;
    let Slideshow { content, deck, .. } = slideshow;
    // A build gives these warnings. Here, they would hide those about the exam.
    diagnostics.clear();

    let scenes = slideshow.storyboards.scenes_by_slide();
    let tasks = build_tasks(&scenes, exam.seed, diagnostics)?;

    let counts: Vec<usize> = tasks
        .iter()
        .map(|task| task.scene.exercise_variants().len())
        .collect();
    if let Some((message, help)) = check_sheet_count(&counts, exam.n_sheets) {
        let source = Source::new(format!("{}/scenes.toml", inputs.content.name), "");
        diagnostics.push(Diagnostic::error(source.span(0..0), message).help(help));
        return None;
    }
    let sheets: Vec<_> = (0..exam.n_sheets)
        .map(|sheet| deal_variants(&counts, sheet))
        .collect();

    let templates = Templates::new(&files, &deck.settings.theme, &content.words, diagnostics)
        .for_deck(&content.looks, &content.images);
    let pages = slideshow.renderer(&templates, None, Vec::new());
    let pages = pages.render_exam(&tasks, &sheets, exam.seed, diagnostics)?;
    let address = &deck.settings.address;
    Some(pages.map(|page| links::make_links_absolute_or_disable(&page.html.text(), address)))
}

/// Builds a task for each exercise, at the first slide that shows it. Stops at the first error.
fn build_tasks(
    scenes: &[Option<&Scene>],
    exam_seed: u32,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<ExamTask>> {
    let mut tasks: Vec<ExamTask> = Vec::new();
    for (slide, scene) in scenes.iter().enumerate() {
        let Some(scene) = scene else { continue };
        let is_this_scene = |task: &ExamTask| task.scene.parsed.name == scene.parsed.name;
        let is_new = !tasks.iter().any(is_this_scene);
        let Some(exercise) = scene.parsed.exercise().filter(|_| is_new) else {
            continue;
        };

        // Two exercises with the same protocol must not get the same states.
        let number = tasks.len() as u64 + 1;
        let seed = (number << u32::BITS) | u64::from(exam_seed);
        let n_earlier_diagnostics = diagnostics.len();
        let scene = with_new_variants(scene, seed, diagnostics)
            .map_err(|error| diagnostics.push(error.into_diagnostic(exercise)));

        // The editor shows diagnostics without their positions, so they name the question.
        for Diagnostic { message, .. } in &mut diagnostics[n_earlier_diagnostics..] {
            *message = format!("question {number}: {message}");
        }
        tasks.push(ExamTask {
            slide,
            scene: scene.ok()?,
        });
    }
    Some(tasks)
}

/// Returns the scene with variants that are not on its slide or, if there are too few of those,
/// with any.
fn with_new_variants(
    scene: &Scene,
    seed: u64,
    diagnostics: &mut Diagnostics,
) -> Result<Scene, GenerationError> {
    let keys_on_slide = scene
        .exercise_variants()
        .iter()
        .filter_map(|variant| scene.parsed.given_state_key(&variant.world, &variant.setup));
    let request = Request {
        seed,
        count: VARIANTS_MAX,
        avoid: &keys_on_slide.collect(),
    };
    let states = generate_variants(&scene.parsed, request, NEW_VARIANTS_MIN).or_else(|error| {
        // An exam tries more states than a build, so it can find that the picture hides a value.
        if error.is_ambiguous {
            return Err(error);
        }
        let message = "some exam sheets may repeat a variant that is on this exercise's slide";
        let help = "allow more varied states, or show fewer variants on the slide";
        diagnostics.push(Diagnostic::warning(scene.parsed.span.clone(), message).help(help));
        let avoid = &BTreeSet::new();
        generate_variants(&scene.parsed, Request { avoid, ..request }, VARIANTS_MIN)
    })?;

    let variants = scene
        .run
        .as_ref()
        .and_then(|run| VariantBuilder::new(&scene.parsed, &run.texts)?.build_all(&states));
    let changed = scene.with_exercise_variants(variants.unwrap_or_default());
    Ok(changed.expect("an exercise plays"))
}

/// Returns the message and the help of an error if the exercises do not allow this many sheets.
fn check_sheet_count(counts: &[usize], n_sheets: usize) -> Option<(String, &'static str)> {
    if counts.is_empty() {
        let help =
            "add `exercise` to the scene of a slide, or print the guesses with `--print quiz`";
        return Some(("this deck has no slide with an exercise".to_string(), help));
    }

    let n_possible = counts.iter().copied().fold(1, usize::saturating_mul);
    if n_sheets <= n_possible {
        return None;
    }
    let sheets = format_count_with_noun(n_possible, "different sheet");
    let help = "ask for fewer sheets, add an exercise, or allow more varied states in one";
    Some((format!("these exercises allow only {sheets}"), help))
}

/// Returns the index of each exercise's variant on one sheet. `counts` has the number of variants
/// of each exercise.
///
/// The sheet's number is written in mixed radix, with one digit per exercise, which makes every
/// sheet different. Adding the earlier digits to each makes neighbours seldom share a variant.
fn deal_variants(counts: &[usize], sheet: usize) -> Vec<usize> {
    let mut variants = Vec::with_capacity(counts.len());
    let mut rest = sheet;
    let mut digit_sum = 0;
    for count in counts {
        digit_sum += rest % count;
        rest /= count;
        variants.push(digit_sum % count);
    }
    variants
}

#[cfg(test)]
mod tests {
    use super::deal_variants;
    use std::collections::BTreeSet;

    #[test]
    fn every_combination_is_dealt_once() {
        let sheets: BTreeSet<_> = (0..60)
            .map(|sheet| deal_variants(&[4, 3, 5], sheet))
            .collect();
        assert_eq!(sheets.len(), 60);
        assert_eq!(deal_variants(&[4, 3, 5], 1), [1, 1, 1]);
    }
}
