//! Recognizes the few HTML tags that authors may write.

/// The inline HTML tags that authors may write.
const INLINE_TAGS: [&str; 12] = [
    "b", "code", "del", "em", "i", "mark", "s", "small", "strong", "sub", "sup", "u",
];

/// A tag that authors may write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HtmlTag<'a> {
    LineBreak,
    Start(&'static str),
    /// `<span class='…'>`, with its class.
    RoleStart(&'a str),
    End(&'static str),
}

impl HtmlTag<'_> {
    /// Returns `None` if the tag is not allowed.
    pub fn parse(html: &str) -> Option<HtmlTag<'_>> {
        let find = |name: &str| INLINE_TAGS.into_iter().find(|tag| *tag == name);
        match html.trim_end().strip_prefix('<')?.strip_suffix('>')? {
            "br" | "br/" | "br /" => Some(HtmlTag::LineBreak),
            "/span" => Some(HtmlTag::End("span")),
            inner => match (inner.strip_prefix('/'), inner.strip_prefix("span ")) {
                (Some(name), _) => find(name).map(HtmlTag::End),
                (_, Some(attributes)) => parse_class(attributes).map(HtmlTag::RoleStart),
                _ => find(inner).map(HtmlTag::Start),
            },
        }
    }
}

/// Returns the class in `class='…'`. A word processor may have replaced the quotation marks.
fn parse_class(attributes: &str) -> Option<&str> {
    let value = attributes.trim().strip_prefix("class=")?;
    let quotes = ['\'', '"', '‘', '’', '‚', '“', '”', '„'];
    let class = value.strip_prefix(quotes)?.strip_suffix(quotes)?;
    (!class.contains(quotes) && !class.contains(['<', '>'])).then_some(class)
}
