//! Turns the exercises of a deck and a seed into pages with exam sheets and their answer key.

use crate::diagnostic::{Diagnostic, Diagnostics, Source, format_count_with_noun, has_errors};
use crate::page::documents::exam::ExamTask;
use crate::page::documents::links;
use crate::page::renderer::PageRenderer;
use crate::page::templates::Templates;
use crate::scene::Scene;
use crate::scene::run::variants::VariantBuilder;
use crate::site::content;
use crate::site::content::scenes_by_slide;
use crate::site::inputs::Inputs;
use crate::verify::exercise::{Request, generate_variants};
use std::collections::BTreeSet;

/// The number of variants to look for in each exercise. It must not depend on the number of sheets,
/// or one more sheet would change the others.
const VARIANTS_MAX: usize = 100;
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
    let (content, files) = content::load_for_export(inputs, exam.language, diagnostics)?;
    let deck = content.deck.as_ref().filter(|_| !has_errors(diagnostics))?;
    // A build gives these warnings. Here, they would hide those about the exam.
    diagnostics.clear();

    let mut tasks: Vec<ExamTask> = Vec::new();
    for (slide, scene) in scenes_by_slide(deck, &content.scenes)
        .into_iter()
        .enumerate()
    {
        let is_new = |scene: &&Scene| {
            tasks
                .iter()
                .all(|task| task.scene.parsed.name != scene.parsed.name)
        };
        if let Some(scene) = scene
            .filter(|it| it.parsed.exercise.is_some())
            .filter(is_new)
        {
            // Two exercises with the same protocol must not get the same states.
            let seed = (tasks.len() as u64 + 1) << 32 | u64::from(exam.seed);
            let first = diagnostics.len();
            let scene = with_new_variants(scene, seed, diagnostics);
            let scene = scene.map_err(|error| diagnostics.push(*error));
            // The editor shows these without their positions.
            for Diagnostic { message, .. } in &mut diagnostics[first..] {
                *message = format!("question {}: {message}", tasks.len() + 1);
            }
            tasks.push(ExamTask {
                slide,
                scene: scene.ok()?,
            });
        }
    }

    let counts: Vec<usize> = tasks
        .iter()
        .map(|it| it.scene.exercise_variants().len())
        .collect();
    if let Some((message, help)) = check_sheet_count(&counts, exam.n_sheets) {
        let source = Source::new(format!("{}/scenes.toml", inputs.content.name), "");
        diagnostics.push(Diagnostic::error(source.span(0..0), message).help(help));
        return None;
    }
    let sheets: Vec<_> = (0..exam.n_sheets)
        .map(|it| deal_variants(&counts, it))
        .collect();

    let templates = Templates::new(&files, &deck.settings.theme, &content.words, diagnostics);
    let pages = PageRenderer::new(deck, &content.looks, &templates, None, Vec::new());
    let pages = pages.render_exam(&tasks, &sheets, diagnostics)?;
    let address = &deck.settings.address;
    Some(pages.map(|it| links::make_links_absolute_or_disable(&it.html.text(), address)))
}

/// Returns the scene with variants that are not on its slide or, if there are too few of those,
/// with any.
fn with_new_variants(
    scene: &Scene,
    seed: u64,
    diagnostics: &mut Diagnostics,
) -> Result<Scene, Box<Diagnostic>> {
    let public = scene.exercise_variants().iter();
    let public = public.filter_map(|it| scene.parsed.describe_given_state(&it.world, &it.setup));
    let request = Request {
        seed,
        count: VARIANTS_MAX,
        avoid: &public.collect(),
        skips_ambiguous: true,
    };
    let states =
        generate_variants(&scene.parsed, request, NEW_VARIANTS_MIN, diagnostics).or_else(|_| {
            let message = "some exam sheets may repeat a variant that is on this exercise's slide";
            let help = "allow more varied states, or show fewer variants on the slide";
            diagnostics.push(Diagnostic::warning(scene.parsed.span.clone(), message).help(help));
            let avoid = &BTreeSet::new();
            generate_variants(&scene.parsed, Request { avoid, ..request }, 2, diagnostics)
        })?;

    let variants = (scene.run.as_ref())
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
    let n_possible = counts.iter().fold(1, |all, it| it.saturating_mul(all));
    let sheets = format_count_with_noun(n_possible, "different sheet");
    let help = "ask for fewer sheets, add an exercise, or allow more varied states in one";
    (n_possible < n_sheets).then(|| (format!("these exercises allow only {sheets}"), help))
}

/// Returns the variants of one sheet, if the exercises have this many. The digits of its number
/// make every sheet different, and adding those before each keeps neighbours from sharing any.
fn deal_variants(counts: &[usize], sheet: usize) -> Vec<usize> {
    let (mut rest, mut shift) = (sheet, 0);
    let deal = |count: &usize| {
        shift += rest % count;
        rest /= count;
        shift % count
    };
    counts.iter().map(deal).collect()
}

#[cfg(test)]
mod tests {
    use super::deal_variants;
    use std::collections::BTreeSet;

    #[test]
    fn every_combination_is_dealt_once() {
        let sheets: BTreeSet<_> = (0..60).map(|it| deal_variants(&[4, 3, 5], it)).collect();
        assert_eq!(sheets.len(), 60);
        assert_eq!(deal_variants(&[4, 3, 5], 1), [1, 1, 1]);
    }
}
