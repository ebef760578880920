//! Counts the rows that the answers and other controls of a scene take from its picture.

use crate::play::Play;
use crate::schema::RawScene;
use markup::measure;

/// The width of an answer that leaves room for a text beside it, in percent of its font size.
const SHORT_ANSWER_WIDTH: i32 = 1500;

/// Returns the number of rows. Answers and buttons share one, and `numbers` have another.
pub(super) fn count_control_rows(play: &Play, raw: &RawScene) -> i32 {
    let has_answer_row = !raw.guess.is_empty() && !are_answers_beside_text(play, raw);
    let has_button_row = has_answer_row || !raw.buttons.is_empty();
    let has_number_row = !raw.numbers.is_empty();
    i32::from(has_button_row) + i32::from(has_number_row)
}

/// Returns whether a scene has two short answers, which are no higher than the text beside them.
fn are_answers_beside_text(play: &Play, raw: &RawScene) -> bool {
    if raw.guess.len() != 2 || !raw.numbers.is_empty() {
        return false;
    }

    let has_verdicts = play.displayed_judge_claims().next().is_some();
    let is_short = |text: &str| measure::bold_text_width(text, 100) <= SHORT_ANSWER_WIDTH;
    let mut answers = play.answers().iter();
    !has_verdicts && answers.all(|answer| is_short(&answer.say.value))
}
