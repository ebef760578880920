//! Sanitizes the HTML of captions with an allow-list.

use crate::deck::links;
use ammonia::UrlRelative;
use std::borrow::Cow;
use std::collections::HashSet;

/// The roles that have a colour in every deck. Each is a CSS class on every page.
pub const ROLES: [&str; 7] = [
    "client", "server", "primary", "replica", "proposer", "acceptor", "learner",
];

/// The tags of running text, tables and code.
const TAGS: &str = "\
    a b blockquote br code del em h2 hr i li mark ol p pre s small span strong sub sup table tbody \
    td th thead tr u ul";
/// The tags of formulas.
const MATH_TAGS: &str = "\
    math menclose mfrac mi mmultiscripts mn mo mover mpadded mphantom mprescripts mroot mrow \
    mspace msqrt msub msubsup msup mtable mtd mtext mtr munder munderover";
/// The attributes of formulas. None of them has a meaning outside of them.
const MATH_ATTRIBUTES: &str = "\
    accent accentunder display displaystyle form height largeop linethickness lspace mathcolor \
    mathvariant maxsize minsize movablelimits notation rspace scriptlevel stretchy symmetric \
    width";
/// The classes of cells in tables.
const CELL_CLASSES: [&str; 3] = ["left", "center", "right"];

/// The allow-list that every caption goes through. It is built once and used for all captions.
pub struct Sanitizer(ammonia::Builder<'static>);

impl Sanitizer {
    /// Allows the classes in [`ROLES`], a few tags for running text, and formulas.
    #[expect(
        clippy::new_without_default,
        reason = "there is no default among allow-lists"
    )]
    pub fn new() -> Sanitizer {
        let mut builder = ammonia::Builder::empty();
        let cells = ["td", "th"].map(|tag| (tag, HashSet::from(CELL_CLASSES)));

        // Only formulas have inline styles. The content security policy of a page allows exactly
        // those.
        let math = MATH_TAGS
            .split(' ')
            .map(|tag| (tag, HashSet::from(["style"])));
        let attributes = [
            ("a", HashSet::from(["href"])),
            ("ol", HashSet::from(["start"])),
        ];
        let classes = cells.into_iter().chain([("span", HashSet::from(ROLES))]);

        builder
            .tags(TAGS.split(' ').chain(MATH_TAGS.split(' ')).collect())
            .clean_content_tags(HashSet::from(["script", "style"]))
            .tag_attributes(attributes.into_iter().chain(math).collect())
            .generic_attributes(MATH_ATTRIBUTES.split(' ').collect())
            .allowed_classes(classes.collect())
            .url_schemes(HashSet::from(links::SCHEMES))
            .url_relative(UrlRelative::Custom(Box::new(accept_sibling_page_url)))
            .link_rel(None);

        Sanitizer(builder)
    }

    /// Removes everything from `html` that is not allowed.
    pub fn sanitize(&self, html: &str) -> String {
        if can_skip_sanitizing(html) {
            html.to_string()
        } else {
            self.0.clean(html).to_string()
        }
    }
}

/// Accepts a relative URL only if it names a page of this deck or of one beside it.
fn accept_sibling_page_url(url: &str) -> Option<Cow<'_, str>> {
    (links::is_page_name(url) || links::is_page_of_other_deck(url)).then_some(Cow::Borrowed(url))
}

/// Returns whether sanitizing would change nothing: `html` has only paragraphs, lists, emphasis and
/// code, all properly nested. Most texts are that simple, and parsing them as a browser does would
/// take longer than all their other processing.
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
        let is_valid = match tag.strip_prefix('/') {
            Some(closed) => open.pop() == Some(closed),
            None => is_valid_child_tag(open.last().copied(), tag),
        };

        if !is_valid {
            return false;
        }
        if !tag.starts_with('/') {
            open.push(tag);
        }
    }
    open.is_empty()
}

/// Returns whether `tag` can be a direct child of `parent`, or at the top level, without a browser
/// implicitly closing `parent` first.
fn is_valid_child_tag(parent: Option<&str>, tag: &str) -> bool {
    match tag {
        "p" | "ul" => matches!(parent, None | Some("li")),
        "li" => parent == Some("ul"),
        "em" | "strong" | "code" => matches!(parent, Some("p" | "li" | "em" | "strong")),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::{Sanitizer, can_skip_sanitizing};

    /// Fragments from which the test builds both valid and invalid HTML.
    const PARTS: [&str; 12] = [
        "a", "\n", "&amp;", "<p>", "</p>", "<em>", "</em>", "</code>", "<ul>", "</ul>", "<li>",
        "</li>",
    ];

    #[test]
    fn fast_path_applies_only_if_sanitizing_changes_nothing() {
        let sanitizer = Sanitizer::new();
        let is_unchanged = |html: &str| sanitizer.0.clean(html).to_string() == html;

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

        for html in [
            "<p>\"One\" <em>two <strong><code>three</code></strong></em></p>\n",
            "<ul>\n<li>One\n<ul>\n<li>two</li>\n</ul>\n</li>\n</ul>\n",
            "<ul>\n<li>\n<p>One</p>\n</li>\n</ul>\n",
        ] {
            assert!(can_skip_sanitizing(html) && is_unchanged(html), "{html}");
        }
        for html in ["<p class=a>a</p>", "<p>a\u{a0}b</p>", "<b>a</b>", "a <"] {
            assert!(!can_skip_sanitizing(html), "{html}");
        }
    }
}
