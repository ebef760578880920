//! Turns three versions of a text into the edits that merge them.
//!
//! A merge by lines would refuse changes to the same line, and even to neighbouring ones. So lines
//! that differ are compared again, by their words.

use crate::history::merge::ChangeFilter;
use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::ops::Range;

/// From this character on, most letters are of scripts that have no spaces between words.
const UNSPACED_SCRIPTS_START: char = '\u{2e80}';

/// The inputs of a merge: what has changed from `base` to `wanted` is applied to `current`.
#[derive(Clone, Copy)]
pub struct Versions<T> {
    /// The version from which both others have come.
    pub base: T,
    /// The version with the changes to apply.
    pub wanted: T,
    /// The version with the changes to keep.
    pub current: T,
}

impl<T> Versions<T> {
    /// Converts all three versions, or returns `None` if that fails for one.
    pub fn map<U>(self, convert: impl Fn(T) -> Option<U>) -> Option<Versions<U>> {
        Some(Versions {
            base: convert(self.base)?,
            wanted: convert(self.wanted)?,
            current: convert(self.current)?,
        })
    }
}

impl Versions<String> {
    /// Borrows the texts.
    pub fn as_deref(&self) -> Versions<&str> {
        Versions {
            base: &self.base,
            wanted: &self.wanted,
            current: &self.current,
        }
    }
}

/// A range of the base that another version replaces.
struct Difference<'t> {
    range: Range<usize>,
    text: &'t str,
    /// The whole lines of the other version that contain `text`.
    lines: &'t str,
    /// Whether it only inserts or removes whole lines.
    is_whole_lines: bool,
}

impl Difference<'_> {
    /// Changes that touch within a line are not independent: they may form one word.
    fn precedes(&self, other: &Difference<'_>) -> bool {
        self.range.end < other.range.start
            || self.range.end == other.range.start && self.is_whole_lines
    }
}

/// Returns sorted edits of the current text, or `None` if both sides have changed the same words.
pub fn merge_edits<'t>(
    texts: Versions<&'t str>,
    filter: ChangeFilter<'_>,
) -> Option<Vec<(Range<usize>, &'t str)>> {
    let others = find_differences(texts.base, texts.current);
    let mut edits = Vec::new();
    for own in find_differences(texts.base, texts.wanted) {
        let is_selected = filter("") || own.lines.lines().any(|line| filter(line.trim()));
        let is_same = |other: &Difference<'_>| other.range == own.range && other.text == own.text;
        if !is_selected || others.iter().any(is_same) {
            continue;
        }

        let mut start = own.range.start;
        for other in others.iter().filter(|other| !own.precedes(other)) {
            if !other.precedes(&own) {
                return None;
            }
            start = start + other.text.len() - other.range.len();
        }
        edits.push((start..start + own.range.len(), own.text));
    }
    Some(edits)
}

/// Splits a text into words, and single characters between them.
pub fn split_words(text: &str) -> Vec<&str> {
    let is_letter = |ch: char| ch.is_alphanumeric() && ch < UNSPACED_SCRIPTS_START;
    let mut words = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = rest.find(|ch| !is_letter(ch)).unwrap_or(rest.len());
        let (word, after) = rest.split_at(length.max(first.len_utf8()));
        words.push(word);
        rest = after;
    }
    words
}

fn find_differences<'t>(base: &str, other: &'t str) -> Vec<Difference<'t>> {
    let mut differences = Vec::new();
    for (old, new) in diff_ranges(base, other, |text| text.split_inclusive('\n').collect()) {
        let lines = &other[new];
        if old.is_empty() || lines.is_empty() {
            differences.push(Difference {
                range: old,
                text: lines,
                lines,
                is_whole_lines: true,
            });
            continue;
        }
        for (old_words, new_words) in diff_ranges(&base[old.clone()], lines, split_words) {
            differences.push(Difference {
                range: old.start + old_words.start..old.start + old_words.end,
                text: &lines[new_words.clone()],
                lines: lines_around(lines, &new_words),
                is_whole_lines: false,
            });
        }
    }
    differences
}

fn lines_around<'t>(text: &'t str, range: &Range<usize>) -> &'t str {
    let start = text[..range.start].rfind('\n').map_or(0, |index| index + 1);
    let rest = text[range.end..].split('\n').next().unwrap_or_default();
    &text[start..range.end + rest.len()]
}

/// Compares the parts into which `split` cuts two texts. Returns the byte ranges that differ.
fn diff_ranges(
    old: &str,
    new: &str,
    split: fn(&str) -> Vec<&str>,
) -> Vec<(Range<usize>, Range<usize>)> {
    let (old, new) = (split(old), split(new));
    let mut ranges = Vec::new();
    let (mut old_start, mut new_start) = (0, 0);
    for operation in capture_diff_slices(Algorithm::Myers, &old, &new) {
        let old_end = old_start + old[operation.old_range()].concat().len();
        let new_end = new_start + new[operation.new_range()].concat().len();
        if operation.tag() != DiffTag::Equal {
            ranges.push((old_start..old_end, new_start..new_end));
        }
        (old_start, new_start) = (old_end, new_end);
    }
    ranges
}
