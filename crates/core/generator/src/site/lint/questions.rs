//! Warns about questions whose answers are easy to guess.

use diagnostic::{Diagnostic, Diagnostics};
use scene::Scene;
use scene::exercise::Exercise;
use scene::exercise::variant::Variant;
use scene::run::JudgedAnswer;

/// The largest share of an exercise's variants that may have the same answer.
const SAME_ANSWER_PERCENT_MAX: usize = 75;

/// Warns if one answer is right in too many variants.
pub(super) fn warn_about_guessable_exercise(
    exercise: &Exercise,
    variants: &[Variant],
    diagnostics: &mut Diagnostics,
) {
    let mut n_same = 0;
    for variant in variants {
        let alike = variants.iter().filter(|other| other.has_answer_of(variant));
        n_same = n_same.max(alike.count());
    }

    let n_variants = variants.len();
    if 100 * n_same > SAME_ANSWER_PERCENT_MAX * n_variants {
        let message =
            format!("{n_same} of the {n_variants} variants of this exercise have the same answer");
        let help = "try another number of random steps (`steps`), or ask for fewer variants";
        diagnostics.push(Diagnostic::warning(exercise.span.clone(), message).help(help));
    }
}

/// The correct answer may be this many characters longer than the longest other one, or 50% if that
/// is more.
const EXTRA_ANSWER_LENGTH_MAX: usize = 10;

/// Warns if the correct answer is much longer than the others, which gives it away.
pub(super) fn warn_about_long_correct_answer(
    answers: &[JudgedAnswer],
    diagnostics: &mut Diagnostics,
) {
    let length = |answer: &JudgedAnswer| answer.say.value.chars().count();
    let is_right = |answer: &&JudgedAnswer| answer.is_right == Some(true);
    let Some(right) = answers.iter().find(is_right) else {
        return;
    };

    let others = answers.iter().filter(|answer| !is_right(answer));
    let longest = others.map(length).max().unwrap_or_default();
    let allowed = (longest + EXTRA_ANSWER_LENGTH_MAX).max(longest * 3 / 2);

    if length(right) > allowed {
        let message = "the right answer is much longer than the others";
        let help = "its length gives it away; shorten it, or make the others longer";
        diagnostics.push(Diagnostic::warning(right.say.span.clone(), message).help(help));
    }
}

/// Words that quiz authors tend to use only in wrong answers.
const ABSOLUTE_WORDS: [&str; 2] = ["always", "never"];

/// Warns if several answers of a deck say “always” or “never”, and all of them are wrong.
pub(super) fn warn_if_always_never_only_wrong(scenes: &[Scene], diagnostics: &mut Diagnostics) {
    let answers = scenes
        .iter()
        .flat_map(|scene| &scene.run)
        .flat_map(|run| &run.answers);
    let all: Vec<&JudgedAnswer> = answers
        .filter(|answer| contains_always_or_never(answer))
        .collect();

    let [first, others @ ..] = all.as_slice() else {
        return;
    };
    if others.is_empty() || all.iter().any(|answer| answer.is_right != Some(false)) {
        return;
    }

    let message = "every answer that says “always” or “never” is wrong";
    let help = "readers notice this pattern; reword these answers, or ask a question where one of \
                them is right";
    let mut warning = Diagnostic::warning(first.say.span.clone(), message).help(help);
    for other in others {
        warning = warning.with_related_span(other.say.span.clone(), "also wrong");
    }
    diagnostics.push(warning);
}

fn contains_always_or_never(answer: &JudgedAnswer) -> bool {
    let text = answer.say.value.to_lowercase();
    let mut words = text.split(|letter: char| !letter.is_alphanumeric());
    words.any(|word| ABSOLUTE_WORDS.contains(&word))
}
