//! Turns the variants of an exercise into what its page and its sheets show.

use markup::code::highlight::escape_html;
use protocol::format;
use protocol::value::Value;
use scene::Scene;
use scene::exercise::variant::{Part, Solution, Variant};
use scene::exercise::{Exercise, Question};
use scene::picture::describe;
use scene::picture::exercise::blank_name;
use scene::run::Run;
use serde::Serialize;
use std::collections::BTreeSet;
use words::Words;

/// An exercise on the page of its slide.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct ExerciseContext {
    /// Its variants. The picture of the first is that of the slide, and is empty here.
    pub variants: Vec<VariantContext>,
    /// The answers from which readers choose a value; empty if they type it.
    pub choices: BTreeSet<String>,
    /// The JSON for `web/exercise/`.
    pub scene: String,
}

/// A variant, on a page or on paper.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct VariantContext {
    /// The picture as SVG.
    pub picture: String,
    /// The picture in words.
    pub described: String,
    /// The question as HTML.
    pub ask: String,
    /// How it is answered: `options`, `yes-no` or `values`.
    pub kind: AnswerFormat,
    /// The options or the blanks.
    pub parts: Vec<PartContext>,
    /// The whole answer as HTML.
    pub answer: String,
}

/// How readers answer a variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum AnswerFormat {
    /// They select all options that are possible.
    Options,
    /// They say whether one thing is possible.
    YesNo,
    /// They give a value for each part.
    Values,
}

/// An option or a blank.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct PartContext {
    /// Its name as HTML.
    pub label: String,
    /// The actor that stands for it in the picture, or nothing.
    pub actor: String,
    /// The text that stands in its place in the picture, or nothing.
    pub blank: String,
    /// `yes`, `no`, or the value.
    pub solution: String,
    /// The reason as HTML.
    pub reason: String,
    /// The sentences of its run, for paper.
    pub sentences: String,
    /// The index of its run, or nothing.
    pub run: String,
}

/// Builds the context of a variant, whose picture is `shown` and has been drawn as `picture`.
pub(crate) fn build_variant_context(
    scene: &Scene,
    variant: &Variant,
    shown: &Scene,
    picture: String,
) -> VariantContext {
    let mut parts = Vec::new();
    for (index, part) in variant.parts.iter().enumerate() {
        parts.push(build_part_context(scene, variant, index, part));
    }

    let kind = match variant.parts.first() {
        Some(part) if matches!(part.solution, Solution::Value { .. }) => AnswerFormat::Values,
        Some(part) if part.member.is_none() => AnswerFormat::YesNo,
        _ => AnswerFormat::Options,
    };
    let words = scene.picture.words();
    let answer = match kind {
        AnswerFormat::Values => format_values(&parts),
        AnswerFormat::YesNo => escape_html(words.text(&format!("exercise_{}", parts[0].solution))),
        AnswerFormat::Options => format_right_options(&parts, words),
    };

    VariantContext {
        picture,
        described: describe::picture_alt_text(&shown.picture),
        ask: variant.ask.clone(),
        kind,
        parts,
        answer,
    }
}

fn build_part_context(scene: &Scene, variant: &Variant, index: usize, part: &Part) -> PartContext {
    let actor = match (&part.member, scene.play()) {
        (Some(Value::Actor(id)), Some(play)) => Some(play.roster().actor(*id)),
        _ => None,
    };
    let (solution, blank) = match &part.solution {
        Solution::Possible(is_possible) => (if *is_possible { "yes" } else { "no" }, None),
        Solution::Value { text, blank } => (text.as_str(), *blank),
    };

    // A part about a single step has that step's sentence in its reason.
    let is_about_one_step = blank.is_some_and(|blank| blank.step.is_some());
    let sentences = match part.run {
        Some(run) if !is_about_one_step => variant.runs[run].sentences.join(" "),
        _ => String::new(),
    };

    PartContext {
        label: part.label.clone(),
        actor: actor.map_or(String::new(), |actor| {
            scene.picture.cast().actor_name(actor)
        }),
        blank: blank.map_or(String::new(), |_| blank_name(index)),
        solution: solution.to_string(),
        reason: part.reason.clone(),
        sentences,
        run: part.run.map_or(String::new(), |run| run.to_string()),
    }
}

/// Returns the values from which readers choose: the answers of all variants, unless one has a
/// number and no word. With typed words, a synonym or a typo would be wrong.
pub(crate) fn list_choices(exercise: &Exercise, run: &Run) -> BTreeSet<String> {
    let play = &run.play;
    let Question::Value { value, .. } = &exercise.problem.question else {
        return BTreeSet::new();
    };
    let mut choices = BTreeSet::new();
    for variant in &run.exercise_variants {
        for part in &variant.parts {
            if let Solution::Value { text, .. } = &part.solution {
                choices.insert(text.clone());
            }
            // If the answer is an actor, any of its role could be.
            let end = part
                .run
                .map_or(&variant.world, |index| &variant.runs[index].end);
            if let Ok(Value::Actor(id)) = value.evaluate(play.rules(), end, part.member.as_ref()) {
                for peer in play.cluster().actors_of_role(play.cluster().role_of(id)) {
                    let name = format::actor_display_name(play.program(), play.cluster(), peer);
                    choices.insert(name);
                }
            }
        }
    }
    if choices
        .iter()
        .any(|text| !text.contains(char::is_alphabetic))
    {
        choices.clear();
    }
    choices
}

/// Returns each value after the name of its blank, or else after its label, as HTML.
fn format_values(parts: &[PartContext]) -> String {
    let mut values = Vec::new();
    for part in parts {
        let name = if part.blank.is_empty() {
            &part.label
        } else {
            &part.blank
        };
        values.push(format!("{name} <b>{}</b>", escape_html(&part.solution)));
    }
    values.join("; ")
}

/// Returns the labels of the right options as HTML, or says that there are none.
fn format_right_options(parts: &[PartContext], words: &Words) -> String {
    let right_options = parts.iter().filter(|part| part.solution == "yes");
    let labels: Vec<&str> = right_options.map(|part| part.label.as_str()).collect();
    if labels.is_empty() {
        return escape_html(words.text("exercise_none"));
    }
    labels.join(", ")
}
