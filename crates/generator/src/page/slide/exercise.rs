//! Turns the variants of an exercise into what its page and its sheets show.

use crate::deck::code::highlight::escape_html;
use crate::moment::describe;
use crate::moment::exercise::blank_name;
use crate::protocol::format;
use crate::protocol::value::Value;
use crate::scene::Scene;
use crate::scene::exercise::variant::{Part, Solution, Variant};
use crate::scene::exercise::{Exercise, Question};
use crate::scene::run::Run;
use serde::Serialize;
use std::collections::BTreeSet;

/// An exercise on the page of its slide.
#[derive(Debug, Serialize)]
pub struct ExerciseContext {
    /// Its variants. The picture of the first is that of the slide, and is empty here.
    pub variants: Vec<VariantContext>,
    /// The answers from which readers choose a value; empty if they type it.
    pub choices: BTreeSet<String>,
    /// The JSON for `web/exercise/`.
    pub scene: String,
}

/// A variant, on a page or on paper.
#[derive(Clone, Debug, Serialize)]
pub struct VariantContext {
    /// The picture as SVG.
    pub picture: String,
    /// The picture in words.
    pub described: String,
    /// The question as HTML.
    pub ask: String,
    /// How it is answered: `options`, `yes-no` or `values`.
    pub kind: &'static str,
    /// The options or the blanks.
    pub parts: Vec<PartContext>,
    /// The whole answer as HTML.
    pub answer: String,
}

/// An option or a blank.
#[derive(Clone, Debug, Serialize)]
pub struct PartContext {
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
pub fn build_variant_context(
    scene: &Scene,
    variant: &Variant,
    shown: &Scene,
    picture: String,
) -> VariantContext {
    let words = &scene.picture.words;
    let parts = variant.parts.iter().enumerate();
    let parts: Vec<_> = parts
        .map(|it| build_part_context(scene, variant, it))
        .collect();
    let (kind, answer) = match variant.parts.first() {
        Some(Part {
            solution: Solution::Value { .. },
            ..
        }) => {
            let values = parts.iter().map(|part| {
                let name = if part.blank.is_empty() {
                    &part.label
                } else {
                    &part.blank
                };
                format!("{name} <b>{}</b>", escape_html(&part.solution))
            });
            ("values", values.collect::<Vec<_>>().join("; "))
        }
        Some(Part { member: None, .. }) => {
            let word = format!("exercise_{}", parts[0].solution);
            ("yes-no", escape_html(words.text(&word)))
        }
        _ => {
            let right = parts.iter().filter(|part| part.solution == "yes");
            let right: Vec<&str> = right.map(|part| part.label.as_str()).collect();
            let none = || escape_html(words.text("exercise_none"));
            (
                "options",
                if right.is_empty() {
                    none()
                } else {
                    right.join(", ")
                },
            )
        }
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

fn build_part_context(
    scene: &Scene,
    variant: &Variant,
    (index, part): (usize, &Part),
) -> PartContext {
    let actor = match (&part.member, scene.play()) {
        (Some(Value::Actor(id)), Some(play)) => {
            play.actor_id_to_cast_actor(&scene.picture.cast, *id)
        }
        _ => None,
    };
    let (solution, blank) = match &part.solution {
        Solution::Possible(is_possible) => (if *is_possible { "yes" } else { "no" }, None),
        Solution::Value { text, blank } => (text.as_str(), *blank),
    };
    let run = part
        .run
        .filter(|_| blank.is_none_or(|it| it.step.is_none()));
    PartContext {
        label: part.label.clone(),
        actor: actor.map_or(String::new(), |it| scene.picture.cast.actor_name(it)),
        blank: blank.map_or(String::new(), |_| blank_name(index)),
        solution: solution.to_string(),
        reason: part.reason.clone(),
        sentences: run.map_or(String::new(), |it| variant.runs[it].sentences.join(" ")),
        run: part.run.map_or(String::new(), |it| it.to_string()),
    }
}

/// Returns the values from which readers choose: the answers of all variants, unless one has a
/// number and no word. With typed words, a synonym or a typo would be wrong.
pub fn list_choices(exercise: &Exercise, run: &Run) -> BTreeSet<String> {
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
            let end = part.run.map_or(&variant.world, |it| &variant.runs[it].end);
            if let Ok(Value::Actor(id)) = value.evaluate(play.rules(), end, part.member.as_ref()) {
                let peers = play.cluster.actors_of_role(play.cluster.role_of(id));
                choices.extend(
                    peers.map(|it| format::actor_display_name(&play.program, &play.cluster, it)),
                );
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
