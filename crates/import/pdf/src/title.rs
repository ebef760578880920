//! Picks the title among the lines of a page: the largest text, preferably near the top.

use crate::text::Line;
use std::ops::Range;

/// The share of a page's height in which its title is, unless a much larger text is further down.
const TITLE_ZONE: f64 = 0.3;
/// The factor by which the font size of a line counts more in that zone.
const TITLE_ZONE_WEIGHT: f64 = 1.5;
/// Between these ratios, two lines have about the same size. A formula makes its line a bit larger.
const SIMILAR_SIZE_MIN: f64 = 0.94;
const SIMILAR_SIZE_MAX: f64 = 1.06;
/// The distance up to which two baselines are at the same height, in points.
const BASELINE_TOLERANCE: f64 = 1.0;
/// The share by which the font sizes of the lines of a title may differ.
const SIZE_TOLERANCE: f64 = 0.03;
/// The maximum distance between the baselines of a title, in font sizes.
const LINE_SPACING_MAX: f64 = 1.5;
/// The maximum number of lines in a title.
const TITLE_LINES_MAX: usize = 3;
/// The maximum number of characters in a title.
const TITLE_CHARS_MAX: usize = 120;
/// The characters that begin an item of a list.
const BULLETS: [char; 5] = ['•', '●', '▶', '–', '-'];

/// Returns the title of a page, and all lines in reading order: the title first, the footer last.
pub fn find_title(lines: &[Line], page_height: f64) -> (String, Vec<&Line>) {
    let title_lines = find_title_lines(lines, page_height);
    let title = join_title(&lines[title_lines.clone()]);

    let mut order: Vec<usize> = (0..lines.len()).collect();
    order.sort_by_key(|index| {
        let is_title = title_lines.contains(index);
        (!is_title, lines[*index].is_footer(page_height))
    });
    let ordered_lines = order.into_iter().map(|index| &lines[index]).collect();

    (title, ordered_lines)
}

/// Returns the indices of the most prominent line and of those that continue it.
fn find_title_lines(lines: &[Line], page_height: f64) -> Range<usize> {
    let mut best: Option<usize> = None;
    for (index, line) in lines.iter().enumerate() {
        if !has_words(line) || line.is_footer(page_height) {
            continue;
        }
        if best.is_none_or(|best| is_more_prominent(line, &lines[best], page_height)) {
            best = Some(index);
        }
    }
    let Some(first) = best else {
        return 0..0;
    };

    let end_max = lines.len().min(first + TITLE_LINES_MAX);
    let mut end = first + 1;
    while end < end_max && continues_title(&lines[end - 1], &lines[end]) {
        end += 1;
    }
    first..end
}

/// Whether a line has several letters. A large digit or symbol is a part of a figure.
fn has_words(line: &Line) -> bool {
    line.text.matches(char::is_alphabetic).count() > 1
}

/// The larger line is more prominent. Of two lines of about the same size, the upper one is.
fn is_more_prominent(line: &Line, other: &Line, page_height: f64) -> bool {
    let ratio = weighted_size(line, page_height) / weighted_size(other, page_height);
    let is_higher = line.y < other.y - BASELINE_TOLERANCE;
    ratio > SIMILAR_SIZE_MAX || (ratio > SIMILAR_SIZE_MIN && is_higher)
}

fn weighted_size(line: &Line, page_height: f64) -> f64 {
    if line.y < TITLE_ZONE * page_height {
        line.size * TITLE_ZONE_WEIGHT
    } else {
        line.size
    }
}

fn continues_title(above: &Line, line: &Line) -> bool {
    let has_same_size = (line.size / above.size - 1.0).abs() < SIZE_TOLERANCE;
    let spacing = line.y - above.y;
    let is_close = (-BASELINE_TOLERANCE..LINE_SPACING_MAX * line.size).contains(&spacing);
    has_same_size && is_close && !line.text.starts_with(BULLETS)
}

fn join_title(lines: &[Line]) -> String {
    let mut texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    // A shadow may be a second copy of the whole line.
    texts.dedup();
    texts.join(" ").chars().take(TITLE_CHARS_MAX).collect()
}
