//! Finds what looks like HTML tags in a Markdown text, and pairs their starts and ends.

use crate::deck::markdown::expand_line_ending_br_tags;
use pulldown_cmark::{Event, Options, Parser};
use std::collections::BTreeMap;
use std::ops::Range;

/// A start tag or an end tag.
pub struct FoundTag<'a> {
    pub range: Range<usize>,
    /// Its name in lower case.
    pub name: String,
    /// The text after its name.
    pub attributes: &'a str,
    pub is_end: bool,
    /// The index of the other tag of its element.
    pub partner: Option<usize>,
}

impl<'a> FoundTag<'a> {
    /// Parses the tag that begins at `start`.
    fn parse(text: &'a str, start: usize) -> Option<FoundTag<'a>> {
        let rest = &text[start + 1..];
        let length = rest.find(['<', '>'])?;
        if !rest[length..].starts_with('>') {
            return None;
        }

        let inner = rest[..length].trim_matches('/');
        let (name, attributes) = inner.split_once(char::is_whitespace).unwrap_or((inner, ""));
        if !is_tag_name(name) {
            return None;
        }

        Some(FoundTag {
            range: start..start + length + "<>".len(),
            name: name.to_lowercase(),
            attributes: attributes.trim(),
            is_end: rest.starts_with('/'),
            partner: None,
        })
    }

    /// Returns the value of an attribute as it is written, which is empty if it has none.
    pub fn attribute(&self, wanted: &str) -> Option<&'a str> {
        let mut rest = self.attributes;
        while !rest.is_empty() {
            let name_end = rest.find(|letter: char| letter == '=' || letter.is_whitespace());
            let (name, after_name) = rest.split_at(name_end.unwrap_or(rest.len()));
            let (value, after_value) = match after_name.trim_start().strip_prefix('=') {
                Some(text) => split_off_value(text.trim_start()),
                None => ("", after_name),
            };
            if name.eq_ignore_ascii_case(wanted) {
                return Some(value);
            }
            rest = after_value.trim_start();
        }
        None
    }
}

/// Returns the tags of a cell in order, except those in code and formulas.
pub fn find_tags(cell: &str) -> Vec<FoundTag<'_>> {
    let lines = expand_line_ending_br_tags(cell);
    let mut tags: Vec<FoundTag<'_>> = Vec::new();
    for (event, range) in Parser::new_ext(&lines, Options::ENABLE_MATH).into_offset_iter() {
        if matches!(event, Event::Html(_) | Event::InlineHtml(_)) {
            for (offset, _) in lines[range.clone()].match_indices('<') {
                tags.extend(FoundTag::parse(cell, range.start + offset));
            }
        }
    }

    pair_tags(&mut tags);
    tags
}

/// Pairs each end tag with the innermost open start tag of the same name.
fn pair_tags(tags: &mut [FoundTag<'_>]) {
    let mut open_by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for index in 0..tags.len() {
        let open = open_by_name.entry(tags[index].name.clone()).or_default();
        if !tags[index].is_end {
            open.push(index);
        } else if let Some(start) = open.pop() {
            tags[start].partner = Some(index);
            tags[index].partner = Some(start);
        }
    }
}

fn is_tag_name(name: &str) -> bool {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || letter == '-';
    name.starts_with(|first: char| first.is_ascii_alphabetic()) && name.chars().all(is_allowed)
}

/// Splits what follows `=` into the value of an attribute, without its quotes, and the rest.
fn split_off_value(text: &str) -> (&str, &str) {
    let parts = match text.chars().next() {
        Some(quote @ ('"' | '\'')) => text[1..].split_once(quote),
        _ => text.split_once(char::is_whitespace),
    };
    parts.unwrap_or((text, ""))
}
