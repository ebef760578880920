//! Checks that exactly one answer of a scene is right, and shuffles the answers.

use crate::answer::{Answer, RightIf};
use crate::play::Play;
use crate::run::JudgedAnswer;
use checker::result::SearchResult;
use diagnostic::{Diagnostic, Diagnostics, format_thousands};
use protocol::program::{ClaimId, Expr};
use protocol::{format, visit};
use sha2::{Digest, Sha256};
use simulation::claims::condition_holds_in_world;
use simulation::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// Puts the answers of each scene in the order in which readers see them.
///
/// Authors tend to write the right answer last, and a reader who notices that stops thinking. So
/// its positions are dealt like cards: of three guesses with three answers each, one has the right
/// answer first, one in the middle, and one last. The names of the scenes seed the shuffle, so the
/// order is the same in every build and in every language.
///
/// Wrong answers stay in the author's order. A list of numbers is only ever kept or reversed.
#[derive(Default)]
pub(super) struct AnswerShuffler {
    /// The positions that are left to deal, by the number of all positions.
    cards: BTreeMap<usize, Vec<usize>>,
}

impl AnswerShuffler {
    /// Shuffles the answers of the next scene of the deck.
    pub fn shuffle(&mut self, name: &str, mut answers: Vec<JudgedAnswer>) -> Vec<JudgedAnswer> {
        if answers.is_empty() {
            return answers;
        }
        let are_numbers = answers
            .iter()
            .all(|answer| answer.say.value.starts_with(is_digit));

        // A list of numbers can only be reversed, so its two cards stand for the two halves.
        let n_positions = if are_numbers { 2 } else { answers.len() };
        let deck = self.cards.entry(n_positions).or_default();
        if deck.is_empty() {
            *deck = seeded_permutation(n_positions, name);
        }

        // No answer is right if the search that decides it was postponed.
        let right = answers
            .iter()
            .position(|answer| answer.is_right == Some(true));
        let (Some(position), Some(right)) = (deck.pop(), right) else {
            return answers;
        };

        if !are_numbers {
            let right = answers.remove(right);
            answers.insert(position, right);
            return answers;
        }

        // Card 1 asks for the right answer in the second half, and card 0 in the first.
        let is_in_second_half = 2 * right >= answers.len();
        let belongs_in_second_half = position == 1;
        if is_in_second_half != belongs_in_second_half {
            answers.reverse();
        }
        answers
    }
}

/// Returns whether each answer is right, and reports an error unless exactly one is. `results`
/// has the finished searches for the claims that answers depend on.
pub(super) fn judge_answers(
    play: &Play,
    results: &[(ClaimId, SearchResult)],
    diagnostics: &mut Diagnostics,
) -> Option<Vec<Option<bool>>> {
    let first = play.answers().first()?;
    let about_end = play
        .answers()
        .iter()
        .find(|answer| matches!(answer.right_if, RightIf::Holds(_)));

    if play.story().beats.is_empty()
        && let Some(answer) = about_end
    {
        let message = "this answer is checked at the end of the story, but the scene has no story";
        let help = "add a `story`, or ask about every run with `always` and `breaks`";
        diagnostics.push(Diagnostic::error(answer.say.span.clone(), message).help(help));
        return None;
    }

    let span = first.say.span.clone();
    let world = play.world_after_story();
    let verdicts = play
        .answers()
        .iter()
        .map(|answer| evaluate_whether_answer_is_right(play, answer, &world, results, diagnostics));
    let verdicts: Vec<Option<bool>> = verdicts.collect::<Option<_>>()?;

    let judged = play.answers().iter().zip(&verdicts);
    let right = judged
        .filter(|(_, verdict)| **verdict == Some(true))
        .map(|(answer, _)| answer);
    let error = match right.collect::<Vec<_>>().as_slice() {
        [_] => return Some(verdicts),
        // One that has not been searched yet may turn out to be right.
        [] if verdicts.contains(&None) => return Some(verdicts),
        [] => Diagnostic::error(span, "none of these answers is right"),
        [first, others @ ..] => {
            let span = first.say.span.clone();
            let mut error = Diagnostic::error(span, "several of these answers are right");
            for other in others {
                error = error.with_related_span(other.say.span.clone(), "also right");
            }
            error
        }
    };

    diagnostics.push(error.help(answer_help_with_register_values(play, &world)));
    Some(verdicts)
}

/// Whether an answer is right. Returns `Some(None)` if its search has not run yet, and `None`
/// after an error.
fn evaluate_whether_answer_is_right(
    play: &Play,
    answer: &Answer,
    world: &World,
    results: &[(ClaimId, SearchResult)],
    diagnostics: &mut Diagnostics,
) -> Option<Option<bool>> {
    if let RightIf::Holds(condition) = &answer.right_if {
        return match condition_holds_in_world(play.rules(), condition, world) {
            Ok(holds) => Some(Some(holds)),
            Err(error) => {
                let place = answer.say.span.clone();
                diagnostics.push(Diagnostic::error(place, error.message));
                None
            }
        };
    }

    if let RightIf::Declared(is_right) = answer.right_if {
        return Some(Some(is_right));
    }

    let claim = answer.claim_to_search()?;
    let Some((_, result)) = results.iter().find(|(of, _)| *of == claim) else {
        return Some(None);
    };

    let breaks = !result.broken.is_empty();
    // A violation settles the question even in an unfinished search. Its absence does not.
    if !breaks && !result.complete {
        let name = &play.program().claims[claim].name;
        let states = format_thousands(result.states);
        let message =
            format!("the search could not determine whether `{name}` always holds in this scene");
        let help = format!(
            "it holds in the {states} states searched, but there are more; use a smaller \
             cast, lower a limit, or allow fewer faults"
        );
        diagnostics.push(Diagnostic::error(answer.say.span.clone(), message).help(help));
        return None;
    }

    let is_right = breaks == matches!(answer.right_if, RightIf::Breaks(_));
    Some(Some(is_right))
}

/// Returns the help for a wrong number of right answers, with the values that decide them.
fn answer_help_with_register_values(play: &Play, world: &World) -> String {
    let mut registers = BTreeSet::new();

    for answer in play.answers() {
        let RightIf::Holds(condition) = &answer.right_if else {
            continue;
        };
        visit::walk_expressions(&condition.body, &mut |expr| {
            if let Expr::RegisterOf(_, role, register) = expr {
                registers.insert((*role, *register));
            }
        });
    }

    let program = play.program();
    let cluster = play.cluster();
    let mut values = Vec::new();
    for (role, register) in registers {
        let what = &program.roles[role].registers[register].name;
        for actor in cluster.actors_of_role(role) {
            let who = format::actor_source_name(program, cluster, actor);
            let value = &world.actors[actor].registers[register];
            let value = format::format_value(program, cluster, value);
            values.push(format!("{who}: {what} {value}"));
        }
    }

    let change = "change the answers or their conditions so that exactly one is right";
    if values.is_empty() {
        change.to_string()
    } else {
        format!("{change}. When the story ends:\n{}", values.join("\n"))
    }
}

fn is_digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

/// Returns a permutation of `0..count` that depends only on `seed`.
fn seeded_permutation(count: usize, seed: &str) -> Vec<usize> {
    let mut numbers: Vec<usize> = (0..count).collect();
    // Sorting by a hash shuffles the numbers in the same way on every machine.
    numbers.sort_by_cached_key(|index| <[u8; 32]>::from(Sha256::digest(format!("{seed} {index}"))));
    numbers
}
