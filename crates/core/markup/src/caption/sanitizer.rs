//! Sanitizes the HTML of running text with an allow-list.

use crate::links;
use ammonia::UrlRelative;
use std::borrow::Cow;
use std::collections::HashSet;
use std::sync::LazyLock;

/// The roles that have a colour in every deck. Each is a CSS class on every page.
pub const ROLES: [&str; 7] = [
    "client", "server", "primary", "replica", "proposer", "acceptor", "learner",
];

/// The classes of the other colours that a role can have.
const COLOUR_CLASSES: [&str; 4] = ["red", "grey", "pink", "yellow"];

/// The classes of the colours that a deck writes as codes, in the order of their first use.
pub const OWN_COLOUR_CLASSES: [&str; 12] = [
    "own-1", "own-2", "own-3", "own-4", "own-5", "own-6", "own-7", "own-8", "own-9", "own-10",
    "own-11", "own-12",
];

/// The tags of running text.
const TAGS: &str = "a b br code del em i mark nobr s small span strong sub sup u";
/// The tags of formulas.
const MATH_TAGS: &str = "\
    math menclose mfrac mi mmultiscripts mn mo mover mpadded mphantom mprescripts mroot mrow \
    mspace msqrt msub msubsup msup mtable mtd mtext mtr munder munderover";
/// The attributes of formulas. None of them has a meaning outside of them.
const MATH_ATTRIBUTES: &str = "\
    accent accentunder display displaystyle form height largeop linethickness lspace mathcolor \
    mathvariant maxsize minsize movablelimits notation rspace scriptlevel stretchy symmetric \
    width";

/// The allow-list: the classes in [`ROLES`], a few tags for running text, and formulas.
static ALLOW_LIST: LazyLock<ammonia::Builder<'static>> = LazyLock::new(|| {
    // Only formulas have inline styles. The content security policy of a page allows exactly those.
    let math = MATH_TAGS
        .split(' ')
        .map(|tag| (tag, HashSet::from(["style"])));
    let attributes = [
        ("a", HashSet::from(["href", "data-href"])),
        ("strong", HashSet::from(["data-fill"])),
    ];

    let mut builder = ammonia::Builder::empty();
    builder
        .tags(TAGS.split(' ').chain(MATH_TAGS.split(' ')).collect())
        .clean_content_tags(HashSet::from(["script", "style"]))
        .tag_attributes(attributes.into_iter().chain(math).collect())
        .add_tag_attribute_values("a", "target", ["_blank"])
        .add_tag_attribute_values("a", "rel", ["noreferrer"])
        .generic_attributes(MATH_ATTRIBUTES.split(' ').collect())
        .allowed_classes([("span", HashSet::from(ROLES))].into())
        .add_allowed_classes("span", COLOUR_CLASSES.iter().chain(&OWN_COLOUR_CLASSES))
        .url_schemes(HashSet::from(links::SCHEMES))
        .url_relative(UrlRelative::Custom(Box::new(accept_sibling_page_url)))
        .link_rel(None);
    builder
});

/// Removes everything that is not allowed from the part of `html` that begins at `start`.
pub(crate) fn sanitize_from(html: &mut String, start: usize) {
    if !can_skip_sanitizing(&html[start..]) {
        let clean = ALLOW_LIST.clean(&html[start..]).to_string();
        html.replace_range(start.., &clean);
    }
}

/// Accepts a relative URL only if it names the slide's *More*, or a page of this deck or of one
/// beside it.
fn accept_sibling_page_url(url: &str) -> Option<Cow<'_, str>> {
    (url == links::MORE
        || links::is_page_name(url)
        || links::is_page_of_other_deck(url)
        || links::is_link_from_translation(url))
    .then_some(Cow::Borrowed(url))
}

/// Returns whether sanitizing would change nothing: `html` has only line breaks, emphasis, roles
/// and code, all properly nested. Most texts are that simple, and parsing them as a browser does
/// would take longer than all their other processing.
fn can_skip_sanitizing(html: &str) -> bool {
    // The sanitizer may serialize these differently.
    if html.contains(['&', '\u{a0}', '\r']) {
        return false;
    }

    let mut open: Vec<&str> = Vec::new();
    for part in html.split('<').skip(1) {
        let Some((tag, _)) = part.split_once('>') else {
            return false;
        };
        let class = tag
            .strip_prefix("span class=\"")
            .and_then(|it| it.strip_suffix('"'));
        match tag {
            "br" => {}
            _ if class.is_some_and(|it| ROLES.contains(&it)) => open.push("span"),
            "em" | "strong" | "code" => open.push(tag),
            // Any other tag must close the innermost element.
            _ => {
                let Some(innermost) = open.pop() else {
                    return false;
                };
                if tag.strip_prefix('/') != Some(innermost) {
                    return false;
                }
            }
        }
    }
    open.is_empty()
}

#[cfg(test)]
mod tests {
    use super::{ALLOW_LIST, can_skip_sanitizing, sanitize_from};

    /// Fragments from which the test builds both valid and invalid HTML.
    const PARTS: [&str; 14] = [
        "<span class=\"client\">",
        "</span>",
        "a",
        "\n",
        "&amp;",
        "<p>",
        "</p>",
        "<em>",
        "</em>",
        "<code>",
        "</code>",
        "<br>",
        "</br>",
        "<strong>",
    ];

    #[test]
    fn fast_path_applies_only_if_sanitizing_changes_nothing() {
        let is_unchanged = |html: &str| ALLOW_LIST.clean(html).to_string() == html;

        let mut n_plain = 0;
        for mut digits in 0..PARTS.len().pow(5) {
            let mut html = String::new();
            while digits > 0 {
                html.push_str(PARTS[digits % PARTS.len()]);
                digits /= PARTS.len();
            }
            if can_skip_sanitizing(&html) {
                n_plain += 1;
                assert!(is_unchanged(&html), "{html}");
            }
        }
        assert!(n_plain > 100, "{n_plain}");

        let html = "\"One\"<br>\n<em>two <strong><code>three</code></strong></em>";
        assert!(can_skip_sanitizing(html) && is_unchanged(html));
        for html in [
            "<em class=a>a</em>",
            "<span class=\"a\">a</span>",
            "a\u{a0}b",
            "<b>a</b>",
            "a <",
        ] {
            assert!(!can_skip_sanitizing(html), "{html}");
        }
    }

    #[test]
    fn only_the_end_of_a_page_is_sanitized() {
        let mut html =
            "<p><a href='javascript:x' target=top onclick=x>a</a><img src=x>".to_string();
        sanitize_from(&mut html, "<p>".len());
        assert_eq!(html, "<p><a>a</a>");
    }
}
