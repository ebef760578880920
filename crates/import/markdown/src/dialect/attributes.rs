//! Rewrites attributes in braces, as Pandoc and Slidev have them, as HTML: `[word]{.red}`.

use crate::dom::Element;
use crate::text::{Replacement, bracketed, encode_attribute, up_to};

/// Parses what is between the braces: `#id .class key="value"`. A bare word is a class.
pub fn parse(text: &str) -> Element {
    let mut element = Element::default();
    let mut classes = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let word = up_to(rest, &[' ', '\n', '=']);
        rest = &rest[word.len()..];
        if let Some(assigned) = rest.strip_prefix('=') {
            let (value, after) = split_value(assigned);
            element.set(&word.to_lowercase(), value);
            rest = after;
        } else if let Some(id) = word.strip_prefix('#') {
            element.set("id", id);
        } else {
            classes.extend(word.split('.').filter(|class| !class.is_empty()));
        }
        rest = rest.trim_start();
    }

    let all_classes = format!("{} {}", element.get("class"), classes.join(" "));
    element.set("class", all_classes);
    element
}

/// Writes the attributes of an element as those of a tag.
pub fn to_html(element: &Element) -> String {
    element
        .attributes
        .iter()
        .filter(|(name, _)| is_valid_name(name))
        .map(|(name, value)| format!(" {name}=\"{}\"", encode_attribute(value)))
        .collect()
}

/// Returns the attributes at the start of a text, and their length.
pub fn find(text: &str) -> Option<(Element, usize)> {
    let (inner, length) = bracketed(text, '{', '}')?;

    // The first word tells attributes from other text in braces.
    let first = inner.split_whitespace().next()?;
    let is_named = first
        .strip_prefix(['.', '#'])
        .is_some_and(|name| name.starts_with(char::is_alphabetic));
    let has_value = first.starts_with(char::is_alphabetic) && first.contains('=');
    (is_named || has_value || first == "-").then(|| (parse(inner), length))
}

/// Rewrites a span with attributes, or the attributes of an image, a link or code.
pub fn rewrite(
    before: &str,
    rest: &str,
    rewrite_inner: &mut dyn FnMut(&str) -> String,
) -> Replacement {
    if before.ends_with([')', '`'])
        && let Some((element, length)) = find(rest)
    {
        let html = format!("<x-attributes{}></x-attributes>", to_html(&element));
        return Some((length, html));
    }

    // The description of an image is not a span.
    if before.ends_with('!') {
        return None;
    }
    let (inner, text_length) = bracketed(rest, '[', ']')?;
    let (element, attributes_length) = find(&rest[text_length..])?;
    let html = format!("<span{}>{}</span>", to_html(&element), rewrite_inner(inner));
    Some((text_length + attributes_length, html))
}

/// Splits a text into the value with which it begins, without its quotes, and the rest.
fn split_value(text: &str) -> (&str, &str) {
    for quote in ['"', '\''] {
        if let Some(quoted) = text.strip_prefix(quote) {
            return quoted.split_once(quote).unwrap_or((quoted, ""));
        }
    }
    text.split_once(' ').unwrap_or((text, ""))
}

fn is_valid_name(name: &str) -> bool {
    let is_allowed = |ch: char| ch.is_ascii_alphanumeric() || ch == '-';
    name.starts_with(|ch: char| ch.is_ascii_alphabetic()) && name.chars().all(is_allowed)
}
