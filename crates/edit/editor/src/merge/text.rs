//! Turns three versions of a text into one that has the changes of both sides.
//!
//! A merge by lines would give up on changes to the same line, and even to neighbouring ones. So
//! lines that differ are compared again, by their words. A word that either side has written is
//! always in the result:
//!
//! | base | wanted | current | result |
//! |---|---|---|---|
//! | Disks fail | Disks fail often | Old disks fail | Old disks fail often |
//! | Disks fail | Disks fail often | Disks fail silently | Disks fail often silently |
//! | Disks fail | Disks break | Disks die | Disks break / die |

use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::ops::Range;

/// From this character on, most letters are of scripts that have no spaces between words.
const UNSPACED_SCRIPTS_START: char = '\u{2e80}';
/// A line break in a cell, which must not be cut apart.
const BREAK_TAG: &str = "<br>";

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

/// How much the changes of the two sides get in each other's way, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Overlap {
    /// They are in different places, or the same.
    None,
    /// They are in the same place, but need no choice: one side has only removed or added there.
    SamePlace,
    /// Both have replaced the same words, so the result has both versions.
    TwoVersions,
}

/// The result of a merge.
pub struct Merged<T> {
    /// What has the changes of both sides.
    pub value: T,
    /// The worst overlap of those changes.
    pub overlap: Overlap,
}

/// A range of one text that another version replaces.
#[derive(PartialEq, Eq)]
pub struct Difference<'t> {
    /// The bytes that are replaced.
    pub range: Range<usize>,
    /// What the other version has instead.
    pub text: &'t str,
}

/// Merges the versions of a cell or a sentence.
pub fn merge_cell(texts: Versions<&str>) -> Merged<String> {
    // With a space before it, the first word equals the same word elsewhere. With a final line
    // break, text that is added to an empty cell does not count as a new line.
    let [base, wanted, current] =
        [texts.base, texts.wanted, texts.current].map(|text| format!(" {text}\n"));
    let Merged { value, overlap } = merge_text(Versions {
        base: &base,
        wanted: &wanted,
        current: &current,
    });
    let text = value.strip_prefix(' ').unwrap_or(&value);
    let value = text.strip_suffix('\n').unwrap_or(text).to_string();
    Merged { value, overlap }
}

/// Merges the versions of a file.
pub fn merge_text(texts: Versions<&str>) -> Merged<String> {
    let [mut own, mut others] = [texts.wanted, texts.current]
        .map(|text| find_differences(texts.base, text).into_iter().peekable());
    let mut merged = Merged {
        value: String::new(),
        overlap: Overlap::None,
    };

    let mut end = 0;
    loop {
        let next = [own.peek(), others.peek()].into_iter().flatten();
        let Some(start) = next.map(|difference| difference.range.start).min() else {
            break;
        };
        append(&mut merged.value, &texts.base[end..start]);

        end = start;
        let mut place = Place::default();
        loop {
            let touches = |next: &Difference<'_>| next.range.start <= end;
            if let Some(difference) = own.next_if(touches) {
                end = end.max(difference.range.end);
                place.own.push(difference);
            } else if let Some(difference) = others.next_if(touches) {
                end = end.max(difference.range.end);
                place.others.push(difference);
            } else {
                break;
            }
        }
        merged.overlap = merged
            .overlap
            .max(place.write(texts.base, &mut merged.value));
    }
    append(&mut merged.value, &texts.base[end..]);
    merged
}

/// Differences of the two sides that touch each other. Together they replace every word of the base
/// that lies between them, so only their own texts are left to merge.
#[derive(Default)]
struct Place<'t> {
    own: Vec<Difference<'t>>,
    others: Vec<Difference<'t>>,
}

impl Place<'_> {
    /// Appends the merged words to `output`.
    fn write(&self, base: &str, output: &mut String) -> Overlap {
        let [own, other] = [&self.own, &self.others]
            .map(|side| side.iter().map(|change| change.text).collect::<String>());
        if self.own.iter().all(|own| self.others.contains(own)) {
            append(output, &other);
            return Overlap::None;
        }

        // A passage that one side has removed, and the other has changed, stays whole. Its new
        // words alone would make no sense, and could break a file.
        let is_within = |one: &Range<usize>, other: &Range<usize>| {
            one.start < other.end && other.start < one.end
        };
        if own.is_empty() != other.is_empty() && self.has_pair(is_within) {
            let changed = if own.is_empty() {
                &self.others
            } else {
                &self.own
            };
            append(output, &self.read_side(base, changed));
            return Overlap::SamePlace;
        }

        // If the texts are alike, one side has seen the other's and gone on from there. Otherwise,
        // the words that they happen to share would cut both into pieces.
        let differences = diff_ranges(&own, &other, split_words);
        let unshared_length: usize = differences.iter().map(|(own, _)| own.len()).sum();
        if 2 * (own.len() - unshared_length) > own.len().min(other.len()) {
            let (mut overlap, mut end) = (Overlap::SamePlace, 0);
            for (own_range, other_range) in differences {
                append(output, &own[end..own_range.start]);
                end = own_range.end;
                overlap = overlap.max(write_versions(output, &own[own_range], &other[other_range]));
            }
            append(output, &own[end..]);
            return overlap;
        }

        if self.has_pair(|own, other| own.start.max(other.start) < own.end.min(other.end)) {
            let [own, other] = [&self.own, &self.others].map(|side| self.read_side(base, side));
            return write_versions(output, &own, &other);
        }
        // What one side has added to a line comes before the line that the other has added.
        let mut in_order: Vec<_> = self.own.iter().chain(&self.others).collect();
        in_order.sort_by_key(|Difference { range, text }| {
            let begins_line = text.starts_with('\n') || text.starts_with(BREAK_TAG);
            (range.start, range.end, begins_line)
        });
        for difference in in_order {
            append(output, difference.text);
        }
        if self.has_pair(|own, other| own == other || is_within(own, other)) {
            Overlap::SamePlace
        } else {
            Overlap::None
        }
    }

    /// Returns the whole place as the side with these differences has it.
    fn read_side(&self, base: &str, differences: &[Difference<'_>]) -> String {
        let ranges = || {
            self.own
                .iter()
                .chain(&self.others)
                .map(|change| &change.range)
        };
        let mut end = ranges().map(|range| range.start).min().unwrap_or(0);
        let mut text = String::new();
        for difference in differences {
            append(&mut text, &base[end..difference.range.start]);
            append(&mut text, difference.text);
            end = difference.range.end;
        }
        let place_end = ranges().map(|range| range.end).max().unwrap_or(0);
        append(&mut text, &base[end..place_end]);
        text
    }

    fn has_pair(&self, test: impl Fn(&Range<usize>, &Range<usize>) -> bool) -> bool {
        let mut own = self.own.iter();
        own.any(|own| {
            self.others
                .iter()
                .any(|other| test(&own.range, &other.range))
        })
    }
}

/// Appends what the two sides have in place of the same words.
fn write_versions(output: &mut String, own: &str, other: &str) -> Overlap {
    append(output, own);
    let has_both = !own.trim().is_empty() && !other.trim().is_empty();
    // Whole lines are apart already.
    if has_both && !own.ends_with('\n') {
        output.push_str(if other.starts_with(' ') { " /" } else { " / " });
    }
    append(output, other);
    if has_both {
        Overlap::TwoVersions
    } else {
        Overlap::SamePlace
    }
}

/// Appends whole words. Two that come from different sides must not run together.
fn append(text: &mut String, words: &str) {
    if text.ends_with(is_letter) && words.starts_with(is_letter) {
        text.push(' ');
    }
    text.push_str(words);
}

fn is_letter(ch: char) -> bool {
    ch.is_alphanumeric() && ch < UNSPACED_SCRIPTS_START
}

/// Splits a text into words and other single characters. Each includes the spaces before it, so
/// that two different sentences have nothing in common.
pub fn split_words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let unspaced = rest.trim_start_matches(' ');
        let length = match unspaced.chars().next() {
            _ if unspaced.starts_with(BREAK_TAG) => BREAK_TAG.len(),
            Some('\n') if unspaced.len() < rest.len() => 0,
            Some(first) if !is_letter(first) => first.len_utf8(),
            _ => unspaced.find(|ch| !is_letter(ch)).unwrap_or(unspaced.len()),
        };
        let (word, after) = rest.split_at(rest.len() - unspaced.len() + length);
        words.push(word);
        rest = after;
    }
    words
}

/// Returns the sorted replacements that turn `base` into `other`.
pub fn find_differences<'t>(base: &str, other: &'t str) -> Vec<Difference<'t>> {
    let mut differences = Vec::new();
    for (old, new) in diff_ranges(base, other, |text| text.split_inclusive('\n').collect()) {
        let lines = &other[new];
        for (old_words, new_words) in diff_ranges(&base[old.clone()], lines, split_words) {
            differences.push(Difference {
                range: old.start + old_words.start..old.start + old_words.end,
                text: &lines[new_words],
            });
        }
    }
    differences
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

#[cfg(test)]
mod tests {
    use super::{Overlap, Versions, merge_cell};

    #[test]
    fn a_merge_keeps_the_words_of_both_sides() {
        use Overlap::{None, SamePlace, TwoVersions};
        let cases = [
            ("a b", "a b c", "z a b", "z a b c", None),
            ("a b", "a b c", "a y", "a y c", None),
            ("a b", "x b", "a y", "x y", None),
            ("a b", "a b c", "a b c", "a b c", None),
            ("a", "a b", "a b c", "a b c", SamePlace),
            ("a", "a b c", "a b", "a b c", SamePlace),
            (
                "a.",
                "a. One two.",
                "a. Six ten.",
                "a. One two. Six ten.",
                SamePlace,
            ),
            ("a b c", "a c", "a x c", "a x c", SamePlace),
            ("a b c d", "a b x c d", "a d", "a b x c d", SamePlace),
            (
                "a\n[b]\nc d\ne",
                "a\ne",
                "a\n[b]\nc x d\ne",
                "a\n[b]\nc x d\ne",
                SamePlace,
            ),
            ("a b", "a x", "a y", "a x / y", TwoVersions),
            ("a b", "x y z", "c d b", "x y z / c d b", TwoVersions),
            ("", "Mine", "Theirs", "Mine / Theirs", TwoVersions),
            (
                "a",
                "a one two six",
                "a one ten six",
                "a one two / ten six",
                TwoVersions,
            ),
            ("a.", "a.x", "a", "a x", None),
            ("- a", "- a<br>- b", "- a z", "- a z<br>- b", SamePlace),
            ("a b", "a new b", "a new c", "a new c", SamePlace),
        ];
        for (base, wanted, current, text, overlap) in cases {
            let merged = merge_cell(Versions {
                base,
                wanted,
                current,
            });
            assert_eq!((&*merged.value, merged.overlap), (text, overlap));
        }
    }
}
