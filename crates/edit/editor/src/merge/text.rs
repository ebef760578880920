//! Turns three versions of a text into one that has the changes of both sides.
//!
//! The units are the words between spaces, so a merge never makes a word that nobody has typed.
//! Where both sides have changed the same word, there are two results, and the author chooses:
//!
//! | base | wanted | current | results |
//! |---|---|---|---|
//! | Disks fail | Disks fail often | Old disks fail | Old disks fail often |
//! | Disks fail | Disks fail at night | Disks fail silently | Disks fail at night silently |
//! | Wait 1.5 s | Wait 2.5 s | Now wait 1.8 s | Now wait 2.5 s, or: Now wait 1.8 s |

use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::ops::Range;

/// A line break in a cell. It separates words, like any other.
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
    /// Converts all three versions.
    pub fn map<U>(self, convert: impl Fn(T) -> U) -> Versions<U> {
        Versions {
            base: convert(self.base),
            wanted: convert(self.wanted),
            current: convert(self.current),
        }
    }

    /// Converts all three versions, or returns `None` if that fails for one.
    pub fn try_map<U>(self, convert: impl Fn(T) -> Option<U>) -> Option<Versions<U>> {
        Some(Versions {
            base: convert(self.base)?,
            wanted: convert(self.wanted)?,
            current: convert(self.current)?,
        })
    }

    /// Borrows all three versions.
    pub fn as_ref(&self) -> Versions<&T> {
        Versions {
            base: &self.base,
            wanted: &self.wanted,
            current: &self.current,
        }
    }
}

/// The results of a merge. They differ only where both sides have changed the same unit.
#[derive(Default)]
pub struct Merged<T> {
    /// The result with the wanted version in those places.
    pub own: T,
    /// The result with the current version there.
    pub other: T,
    /// Whether the changes contradict each other anywhere.
    pub has_conflict: bool,
}

impl<T> Merged<T> {
    /// Creates the result of a merge that needs no choice.
    pub fn without_conflict(value: T) -> Merged<T>
    where
        T: Clone,
    {
        Merged {
            own: value.clone(),
            other: value,
            has_conflict: false,
        }
    }

    /// Converts both results.
    pub fn map<U>(self, convert: impl Fn(T) -> U) -> Merged<U> {
        Merged {
            own: convert(self.own),
            other: convert(self.other),
            has_conflict: self.has_conflict,
        }
    }
}

/// A range of one text that another version replaces.
#[derive(Clone, PartialEq, Eq)]
pub struct Difference<'t> {
    /// The bytes that are replaced.
    pub range: Range<usize>,
    /// What the other version has instead.
    pub text: &'t str,
}

/// Merges a value that is one unit, such as a number or a name.
pub fn merge_whole<T: Clone + PartialEq>(values: Versions<&T>) -> Merged<T> {
    let Versions {
        base,
        wanted,
        current,
    } = values;
    let own = if wanted == base { current } else { wanted };
    let other = if current == base { wanted } else { current };
    Merged {
        own: own.clone(),
        other: other.clone(),
        has_conflict: own != other,
    }
}

/// Merges the versions of a text, such as a cell or a whole file.
pub fn merge_text(texts: Versions<&str>) -> Merged<String> {
    // What one side has added would make no sense without the text that the other has cleared.
    if texts.wanted.is_empty() || texts.current.is_empty() {
        return merge_whole(texts.map(String::from).as_ref());
    }

    // With a space before it, the first word equals the same word elsewhere.
    let padded = texts.map(|text| format!(" {text}"));
    let base = if texts.base.is_empty() {
        ""
    } else {
        &padded.base
    };
    let [mut own, mut others] = [&padded.wanted, &padded.current]
        .map(|text| find_differences(base, text).into_iter().peekable());

    let mut merged = Merged::<String>::default();
    let mut end = 0;
    loop {
        let next = [own.peek(), others.peek()].into_iter().flatten();
        let Some(start) = next.map(|difference| difference.range.start).min() else {
            break;
        };
        merged.append(&base[end..start]);

        end = start;
        let (mut own_here, mut others_here) = (Vec::new(), Vec::new());
        loop {
            let touches = |next: &Difference<'_>| next.range.start <= end;
            if let Some(difference) = own.next_if(touches) {
                end = end.max(difference.range.end);
                own_here.push(difference);
            } else if let Some(difference) = others.next_if(touches) {
                end = end.max(difference.range.end);
                others_here.push(difference);
            } else {
                break;
            }
        }
        merged.append_place(base, start..end, &own_here, &others_here);
    }
    merged.append(&base[end..]);
    merged.map(|text| text.strip_prefix(' ').unwrap_or(&text).to_string())
}

impl Merged<String> {
    fn append(&mut self, words: &str) {
        append_words(&mut self.own, words);
        append_words(&mut self.other, words);
    }

    /// Appends a `place` of the base, in which the differences of the two sides touch each other.
    fn append_place(
        &mut self,
        base: &str,
        place: Range<usize>,
        own: &[Difference<'_>],
        others: &[Difference<'_>],
    ) {
        // A change that both sides have made is applied once.
        let (mut own_left, mut others_left) = (own.to_vec(), others.to_vec());
        own_left.retain(|own| !others.iter().any(|other| other.includes(own)));
        others_left.retain(|other| !own_left.iter().any(|own| own.includes(other)));

        let conflicts = |own: &Difference<'_>| {
            let mut others = others_left.iter();
            others.any(|other| base.is_empty() || own.conflicts_with(other))
        };
        if own_left.iter().any(conflicts) {
            self.has_conflict = true;
            append_words(&mut self.own, &apply(base, place.clone(), own));
            append_words(&mut self.other, &apply(base, place, others));
            return;
        }

        // What one side has added to a line comes before the line that the other has added.
        let mut all = [own_left, others_left].concat();
        all.sort_by_key(|Difference { range, text }| {
            let begins_line = text.starts_with('\n') || text.starts_with(BREAK_TAG);
            (range.start, range.end, begins_line)
        });
        self.append(&apply(base, place, &all));
    }
}

impl Difference<'_> {
    /// Returns whether this makes the `other` change, and perhaps more.
    fn includes(&self, other: &Difference<'_>) -> bool {
        let covers = self.range.start <= other.range.start && other.range.end <= self.range.end;
        if other.text.is_empty() {
            return covers && self.text.is_empty();
        }
        let [words, other_words] = [self.text, other.text].map(list_trimmed_words);
        let mut passages = words.windows(other_words.len());
        covers
            && (other.range.is_empty() || other.range == self.range)
            && passages.any(|passage| passage == other_words)
    }

    fn conflicts_with(&self, other: &Difference<'_>) -> bool {
        if self.range != other.range || !self.range.is_empty() {
            return self.range.start < other.range.end && other.range.start < self.range.end;
        }

        // Both have added words at the same point. If those are alike, they are two versions of one
        // addition, and keeping both would say it twice.
        let [words, other_words] = [self.text, other.text].map(list_trimmed_words);
        let n_shared = words.iter().filter(|word| other_words.contains(word));
        // If they begin alike, one may only go on for longer.
        let n_words = if words.first() == other_words.first() {
            words.len().min(other_words.len())
        } else {
            words.len().max(other_words.len())
        };
        n_words == 1 || 2 * n_shared.count() > n_words
    }
}

/// Returns a `place` of the base with sorted `differences`, which do not overlap.
fn apply(base: &str, place: Range<usize>, differences: &[Difference<'_>]) -> String {
    let (mut text, mut end) = (String::new(), place.start);
    for difference in differences {
        append_words(&mut text, &base[end..difference.range.start]);
        append_words(&mut text, difference.text);
        end = difference.range.end;
    }
    append_words(&mut text, &base[end..place.end]);
    text
}

/// Appends whole words. Two that come from different sides must not run together.
fn append_words(text: &mut String, words: &str) {
    let ends_in_word = text.ends_with(|ch| !is_space(ch)) && !text.ends_with(BREAK_TAG);
    if ends_in_word && words.starts_with(|ch| !is_space(ch)) && !words.starts_with(BREAK_TAG) {
        text.push(' ');
    }
    text.push_str(words);
}

fn is_space(ch: char) -> bool {
    matches!(ch, ' ' | '\t' | '\n')
}

/// Splits a text into words and line breaks. Each includes the spaces before it, so that two
/// different sentences have nothing in common.
fn split_words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let unspaced = rest.trim_start_matches([' ', '\t']);
        let word = &unspaced[..unspaced.find(is_space).unwrap_or(unspaced.len())];
        let length = match word.find(BREAK_TAG) {
            _ if unspaced.starts_with('\n') => 1,
            Some(0) => BREAK_TAG.len(),
            Some(length) => length,
            None => word.len(),
        };
        let (word, after) = rest.split_at(rest.len() - unspaced.len() + length);
        words.push(word);
        rest = after;
    }
    words
}

fn list_trimmed_words(text: &str) -> Vec<&str> {
    split_words(text).into_iter().map(str::trim).collect()
}

/// Returns the words of a text in lower case, and without the punctuation around them.
pub fn list_bare_words(text: &str) -> Vec<String> {
    let words = split_words(text).into_iter();
    let words = words.filter(|word| !word.ends_with(BREAK_TAG));
    let words = words.map(|word| word.trim_matches(|ch: char| !ch.is_alphanumeric()));
    let words = words.filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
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
    use super::{Versions, merge_text};

    /// Merges "base|wanted|current". Two results are separated in the same way.
    fn merge(texts: &str) -> String {
        let texts: Vec<&str> = texts.split('|').collect();
        let merged = merge_text(Versions {
            base: texts[0],
            wanted: texts[1],
            current: texts[2],
        });
        assert_eq!(merged.has_conflict, merged.own != merged.other);
        if merged.has_conflict {
            format!("{}|{}", merged.own, merged.other)
        } else {
            merged.own
        }
    }

    #[test]
    fn changes_to_different_words_are_both_kept() {
        let cases = [
            ("a b|a b c|z a b", "z a b c"),
            ("a b|a b c|a y", "a y c"),
            ("a b|x b|a y", "x y"),
            ("a b|a b c|a b c", "a b c"),
            ("a|a b|a b c", "a b c"),
            ("a|a b c|a b", "a b c"),
            ("|b|b c", "b c"),
            ("a.|a. One two.|a. Six ten.", "a. One two. Six ten."),
            ("- a|- a<br>- b|- a z", "- a z<br>- b"),
            ("a b|a new b|a new c", "a new c"),
            ("a b c d|a d|a c d", "a d"),
            ("a\n|a|a\nb\n", "a b\n"),
        ];
        for (texts, expected) in cases {
            assert_eq!(merge(texts), expected, "{texts}");
        }
    }

    #[test]
    fn changes_to_the_same_word_give_two_results() {
        let cases = [
            ("a b|a x|z a y", "z a x|z a y"),
            ("1.5 ms|2.5 ms|1.8 ms", "2.5 ms|1.8 ms"),
            ("2027-05-12|2027-06-12|2027-05-30", "2027-06-12|2027-05-30"),
            ("a b c|a c|a x c", "a c|a x c"),
            ("a b c d|a b x c d|a d", "a b x c d|a d"),
            ("|My title|Theirs", "My title|Theirs"),
            ("a|a b|", "a b|"),
            ("wait ms|wait 4 ms|wait 5 ms", "wait 4 ms|wait 5 ms"),
            (
                "a|a one two six|a one ten six",
                "a one two six|a one ten six",
            ),
        ];
        for (texts, expected) in cases {
            assert_eq!(merge(texts), expected, "{texts}");
        }
    }
}
