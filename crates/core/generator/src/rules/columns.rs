//! Divides the paragraphs of a figure into steps of two columns.
//!
//! The division is greedy: each step takes as many paragraphs as fit, but gives some back to keep
//! the rules for one message together. Its two columns are then balanced.

use crate::rules::paragraphs::Paragraph;

/// Heights are in thirds of a line, because that is about the gap above a heading.
const THIRDS_PER_LINE: usize = 3;
const HEADING_GAP_THIRDS: usize = 1;

/// The paragraphs in a column, of which there is at least one.
pub(super) type ParagraphColumn = Vec<Paragraph>;

/// Returns the columns of each step, given the number of lines that fit in a column.
pub(super) fn fill_steps(
    mut paragraphs: Vec<Paragraph>,
    column_lines: usize,
) -> Vec<Vec<ParagraphColumn>> {
    let mut steps = Vec::new();
    while !paragraphs.is_empty() {
        let n_taken = count_in_first_step(&paragraphs, column_lines);
        let mut left: ParagraphColumn = paragraphs.drain(..n_taken).collect();
        let right = left.split_off(balance(&left).n_left);

        if right.is_empty() {
            steps.push(vec![left]);
        } else {
            steps.push(vec![left, right]);
        }
    }
    steps
}

/// Returns how many of these paragraphs their first step takes: at least one, however long.
fn count_in_first_step(paragraphs: &[Paragraph], column_lines: usize) -> usize {
    let fits = |step: &[Paragraph]| balance(step).height_thirds <= THIRDS_PER_LINE * column_lines;
    let mut n_fitting = 1;
    while n_fitting < paragraphs.len() && fits(&paragraphs[..=n_fitting]) {
        n_fitting += 1;
    }

    // A break there may fall inside a group. That group moves to the next step, unless it needs two
    // steps anyway.
    let is_boundary = |index: &usize| paragraphs.get(*index).is_none_or(Paragraph::begins_group);
    let group_start = (1..=n_fitting).rfind(is_boundary).unwrap_or(n_fitting);
    let group_end = (n_fitting..).find(is_boundary).unwrap_or(n_fitting);
    if fits(&paragraphs[group_start..group_end]) {
        group_start
    } else {
        n_fitting
    }
}

/// A division of paragraphs into two columns.
#[derive(Default)]
struct ParagraphSplit {
    /// The number of paragraphs in the left column.
    n_left: usize,
    /// The height of the higher column.
    height_thirds: usize,
}

/// Returns the split with the least height, and the earliest of equals.
fn balance(paragraphs: &[Paragraph]) -> ParagraphSplit {
    let splits = (1..=paragraphs.len()).map(|n_left| {
        let (left, right) = paragraphs.split_at(n_left);
        ParagraphSplit {
            n_left,
            height_thirds: height_thirds(left).max(height_thirds(right)),
        }
    });
    splits
        .min_by_key(|split| split.height_thirds)
        .unwrap_or_default()
}

fn height_thirds(column: &[Paragraph]) -> usize {
    let mut height = 0;
    if let Some(first) = column.first()
        && let Some(heading) = &first.repeated_heading
    {
        height += THIRDS_PER_LINE * heading.n_lines;
    }

    for paragraph in column {
        height += THIRDS_PER_LINE * paragraph.n_lines;
        if paragraph.begins_group() {
            height += HEADING_GAP_THIRDS;
        }
    }
    height
}
