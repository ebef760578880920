//! Rewrites links between the pages of a deck so that they work in a single document.

use std::collections::BTreeSet;

/// The start of a link, up to its target.
pub(crate) const LINK_PREFIX: &str = "<a href=\"";

/// Turns links to slides into links to their anchors, if `html` has them: `lock.html#beat=2`
/// becomes `#lock.html`.
pub(crate) fn slide_links_to_local_anchors(html: &str) -> String {
    let ids = html.split(" id=\"").skip(1);
    let ids: BTreeSet<&str> = ids.filter_map(|rest| rest.split('"').next()).collect();

    rewrite_links(html, |target| {
        let page = target.split('#').next().unwrap_or_default();
        let has_anchor = page.ends_with(".html") && ids.contains(page);
        has_anchor.then(|| format!("{LINK_PREFIX}#{page}"))
    })
}

/// Makes links to other pages of the deck absolute. If `base_url` is empty, disables them, because
/// a standalone document has no pages beside it.
pub fn make_links_absolute_or_disable(html: &str, base_url: &str) -> String {
    rewrite_links(html, |target| {
        // A target with a colon has a scheme, such as `https:` or `mailto:`.
        let is_relative = !target.contains(':') && !target.starts_with('#');
        is_relative.then(|| match base_url {
            "" => format!("<a data-href=\"{target}"),
            _ => format!("{LINK_PREFIX}{base_url}{target}"),
        })
    })
}

/// Calls `rewrite` with the target of each link. Its result, if any, replaces the link from `<a` to
/// the end of the target.
pub(crate) fn rewrite_links(html: &str, rewrite: impl Fn(&str) -> Option<String>) -> String {
    let mut parts = html.split(LINK_PREFIX);
    let mut output = parts.next().unwrap_or_default().to_string();

    for part in parts {
        let (target, rest) = part.split_at(part.find('"').unwrap_or(part.len()));
        let link = rewrite(target).unwrap_or_else(|| format!("{LINK_PREFIX}{target}"));
        output.extend([&link, rest]);
    }

    output
}

#[cfg(test)]
mod tests {
    use super::{make_links_absolute_or_disable, slide_links_to_local_anchors};

    #[test]
    fn a_document_links_to_itself_and_to_the_web() {
        let page = "<p id=\"lock.html\"> <a href=\"lock.html#beat=1\">a</a> \
                    <a href=\"overview.html\">b</a> <a href=\"https://example.org\">c</a>";
        let own = page.replace("\"lock.html#beat=1", "\"#lock.html");
        assert_eq!(slide_links_to_local_anchors(page), own);

        let dead = own.replace("href=\"over", "data-href=\"over");
        let live = own.replace("\"over", "\"https://a.org/b/over");
        for (address, expected) in [("", dead), ("https://a.org/b/", live)] {
            assert_eq!(make_links_absolute_or_disable(&own, address), expected);
        }
    }
}
