//! Turns the regular expression of a separator, such as `^(Speaker|Say):`, into its lines.
//!
//! A recursive descent enumerates the texts that the pattern matches: a sequence stands for the
//! Cartesian product of its parts, and an alternation for their union.

use std::collections::BTreeSet;
use std::iter::Peekable;
use std::str::Chars;

/// The maximum number of texts that a pattern stands for.
const TEXTS_MAX: usize = 256;
/// The maximum depth of groups.
const DEPTH_MAX: usize = 8;

/// Returns the lines that a pattern matches, the longest first. A repetition counts at most once.
pub fn expand(pattern: &str) -> Vec<String> {
    let texts = expand_group(&mut pattern.chars().peekable(), 0);
    let lines = texts.iter().map(|text| text.trim().to_string());
    let mut lines: Vec<String> = lines.filter(|line| !line.is_empty()).collect();
    lines.sort_by_key(|line| std::cmp::Reverse(line.len()));
    lines
}

/// Returns the texts that the rest of a group matches, and consumes its closing bracket.
fn expand_group(chars: &mut Peekable<Chars<'_>>, depth: usize) -> BTreeSet<String> {
    let mut earlier_alternatives = BTreeSet::new();
    let mut texts = only_empty_text();
    while let Some(ch) = chars.next() {
        if ch == ')' && depth > 0 {
            break;
        }
        if ch == '|' {
            earlier_alternatives.extend(texts);
            texts = only_empty_text();
            continue;
        }

        let mut endings = expand_atom(ch, chars, depth);
        let quantifier = chars.next_if(|next| "?*+".contains(*next));
        if matches!(quantifier, Some('?' | '*')) {
            endings.insert(String::new());
        }
        texts = texts
            .iter()
            .flat_map(|text| endings.iter().map(move |ending| format!("{text}{ending}")))
            .take(TEXTS_MAX)
            .collect();
    }

    earlier_alternatives
        .into_iter()
        .chain(texts)
        .take(TEXTS_MAX)
        .collect()
}

/// Returns the texts for the group, class, anchor or character that begins with `first`.
fn expand_atom(first: char, chars: &mut Peekable<Chars<'_>>, depth: usize) -> BTreeSet<String> {
    match first {
        '(' if depth < DEPTH_MAX => {
            // The `?:` of a group that captures nothing is skipped.
            if chars.next_if_eq(&'?').is_some() {
                chars.next();
            }
            expand_group(chars, depth + 1)
        }
        '[' => {
            let mut members = BTreeSet::new();
            while let Some(ch) = chars.next()
                && ch != ']'
            {
                members.insert(read_character(ch, chars));
            }
            members
        }
        '^' | '$' => only_empty_text(),
        _ => BTreeSet::from([read_character(first, chars)]),
    }
}

fn only_empty_text() -> BTreeSet<String> {
    BTreeSet::from([String::new()])
}

/// Returns the text for a character or an escape. Line breaks are no part of a line.
fn read_character(ch: char, chars: &mut Peekable<Chars<'_>>) -> String {
    if ch != '\\' {
        return ch.to_string();
    }
    match chars.next() {
        None | Some('b' | 'n' | 'r') => String::new(),
        Some('s' | 't') => " ".to_string(),
        Some(escaped) => escaped.to_string(),
    }
}
