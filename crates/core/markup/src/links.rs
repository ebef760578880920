//! Recognizes URLs in texts, and adjusts external links. Nothing is loaded until a reader clicks.

use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use std::ops::Range;

/// The link target that opens the *More* of the same slide.
pub const MORE: &str = "#more";
/// The prefixes of external URLs.
const URL_PREFIXES: [&str; 3] = ["https://", "http://", "mailto:"];
/// The schemes of these URLs.
pub(crate) const SCHEMES: [&str; 3] = ["https", "http", "mailto"];
/// The ASCII characters that a URL cannot contain as they are.
const NOT_IN_URLS: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'"')
    .add(b'<')
    .add(b'>')
    .add(b'[')
    .add(b'\\')
    .add(b']')
    .add(b'`')
    .add(b'{')
    .add(b'|')
    .add(b'}');

/// Returns whether a link target is a web or mail URL.
pub(crate) fn is_external_url(target: &str) -> bool {
    URL_PREFIXES.iter().any(|start| {
        let first = target.get(..start.len());
        target.len() > start.len() && first.is_some_and(|first| first.eq_ignore_ascii_case(start))
    })
}

/// Returns whether a link target is a page of another deck of the same site: `../raft/3.html`.
pub(crate) fn is_page_of_other_deck(target: &str) -> bool {
    let Some(path) = target.strip_prefix("../") else {
        return false;
    };
    let (folder, page) = path.split_once('/').unwrap_or_default();
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    !folder.is_empty() && folder.bytes().all(is_plain) && is_page_name(page)
}

/// Returns whether a link target is such a page as a translation links to it, from one folder
/// deeper: `../../raft/3.html`, or `../../raft/de/3.html`.
pub(crate) fn is_link_from_translation(target: &str) -> bool {
    let parts: Vec<&str> = target.split('/').collect();
    match parts[..] {
        ["..", "..", folder, page] => is_page_of_other_deck(&format!("../{folder}/{page}")),
        ["..", "..", folder, language, page] => {
            is_page_of_other_deck(&format!("../{folder}-{language}/{page}"))
        }
        _ => false,
    }
}

/// Returns whether a link target is the name of a page, perhaps with a fragment.
pub(crate) fn is_page_name(target: &str) -> bool {
    let name = target.split('#').next().unwrap_or_default();
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b".-".contains(&byte);
    name.bytes().all(is_plain) && name.ends_with(".html")
}

/// Returns whether the host name has non-ASCII letters, which links cannot contain. Browsers
/// display such a name, but copy it as Punycode: `xn--…`.
pub(crate) fn has_non_ascii_host(target: &str) -> bool {
    let (_, rest) = target.split_once("://").unwrap_or_default();
    let host = rest.split(['/', '?', '#']).next();
    !host.unwrap_or_default().is_ascii()
}

/// Returns the first URL within `range` of `text` that is not already a link or code.
pub(crate) fn find_bare_url(text: &str, range: Range<usize>) -> Option<Range<usize>> {
    let mut from = range.start;
    while let Some(found) = text[from..range.end].find("http") {
        let start = from + found;
        let rest = &text[start..range.end];
        let ends = |letter: char| letter.is_whitespace() || "<>\"`|“”".contains(letter);
        let url = trim_trailing_punctuation(&rest[..rest.find(ends).unwrap_or(rest.len())]);

        if is_external_url(url) && can_precede_bare_url(&text[..start]) {
            return Some(start..start + url.len());
        }
        from = start + "http".len();
    }
    None
}

/// Removes the punctuation of the surrounding sentence from the end of a URL. A closing parenthesis
/// stays if the URL also has an opening one.
fn trim_trailing_punctuation(url: &str) -> &str {
    let plain = url.trim_end_matches(|letter: char| ".,;:!?'’*_~。，、）".contains(letter));
    match plain.strip_suffix(')') {
        Some(inner) if !inner.contains('(') => trim_trailing_punctuation(inner),
        _ => plain,
    }
}

/// Returns whether a URL after the text `before` is bare: it begins a word, and is neither in code
/// nor the text or target of a link.
fn can_precede_bare_url(before: &str) -> bool {
    let last = before.chars().next_back();
    let is_apart = last.is_none_or(|last| last.is_whitespace() || "(–—:".contains(last));
    // After an odd number of backticks, we are inside inline code.
    let is_code = before.matches('`').count() % 2 == 1;
    // `None` is less than any offset, so this also holds if there is no `]` at all.
    let is_inside = before.rfind('[') > before.rfind(']');
    is_apart && !before.ends_with("](") && !is_code && !is_inside
}

/// Returns the attributes that a link needs besides its target. A web page opens in a new tab, so
/// that neither the slide nor a talk is lost, and it gets no referrer.
pub(crate) fn new_tab_attributes(target: &str) -> &'static str {
    let scheme = target.get(.."http".len()).unwrap_or_default();
    if is_external_url(target) && scheme.eq_ignore_ascii_case("http") {
        " target=\"_blank\" rel=\"noreferrer\""
    } else {
        ""
    }
}

/// Escapes a link target for the value of an attribute.
pub(crate) fn escape_url(target: &str) -> String {
    let encoded = utf8_percent_encode(target, NOT_IN_URLS).to_string();
    encoded.replace('&', "&amp;")
}

#[cfg(test)]
mod tests {
    use super::find_bare_url;

    #[test]
    fn an_address_ends_before_the_punctuation_around_it() {
        for (text, expected) in [
            (
                "See https://example.org/a_b(c).",
                Some("https://example.org/a_b(c)"),
            ),
            ("(http://example.org/)", Some("http://example.org/")),
            (
                "At https://example.org, https://example.com",
                Some("https://example.org"),
            ),
            ("[paper](https://example.org)", None),
            ("[https://example.org](https://example.org)", None),
            ("<https://example.org>", None),
            ("`curl https://example.org`", None),
            ("xhttps://example.org, https:// and http", None),
        ] {
            assert_eq!(
                find_bare_url(text, 0..text.len()).map(|range| &text[range]),
                expected,
                "{text}"
            );
        }
    }
}
