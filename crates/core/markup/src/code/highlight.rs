//! Highlights the syntax of a protocol line as HTML.
//!
//! Colours come from plain elements, to keep pages small: `<b>` is a keyword, `<i>` quoted text,
//! `<em>` a comment, `<u>` a label. Roles have the same colours as in captions.

use crate::formula::decode_entities;
use diagnostic::Source;
use protocol::highlight::{Highlight, highlight_line};
use std::ops::Range;
use std::sync::Arc;

/// Renders the line at `range` as HTML. `class_of` returns the CSS class of a role, given its name
/// or its plural.
pub fn highlight_protocol_line<'c>(
    source: &Arc<Source>,
    range: Range<usize>,
    class_of: impl Fn(&str) -> Option<&'c str>,
) -> String {
    let text = &source.text;
    let mut html = String::new();
    let mut offset = range.start;

    for (part, colour) in highlight_line(source, range.clone(), |word| class_of(word).is_some()) {
        let before = &text[offset..part.start];
        let token = &text[part.clone()];
        offset = part.end;
        if colour == Highlight::Label {
            // The stylesheet moves labels to the end of their line, so the space before them does
            // not matter. The `@` and an `off` after the label are for authors only.
            let name = escape_html(token[1..].split(' ').next().unwrap_or_default());
            html.push_str(&format!("{} <u>{name}</u>", escape_html(before.trim_end())));
            continue;
        }

        html.push_str(&escape_html(before));
        let token = escape_html(token);
        match colour {
            Highlight::Keyword => html.extend(["<b>", &token, "</b>"]),
            Highlight::Text => html.extend(["<i>", &token, "</i>"]),
            Highlight::Comment => html.extend(["<em>", &token, "</em>"]),
            Highlight::Role | Highlight::Label => {
                let class = class_of(&token).unwrap_or_default();
                html.extend(["<span class='", class, "'>", &token, "</span>"]);
            }
        }
    }

    html.push_str(&escape_html(text[offset..range.end].trim_end()));
    html
}

/// Escapes a text for the content of an element. Quotation marks stay, so attributes need more.
pub fn escape_html(text: &str) -> String {
    quick_xml::escape::minimal_escape(text).into_owned()
}

/// Returns the characters of HTML that Synod has written, without the markup.
pub fn html_to_plain_text(html: &str) -> String {
    let mut parts = html.split('<');
    let mut text = parts.next().unwrap_or_default().to_string();
    for part in parts {
        if let Some((_tag, after_tag)) = part.split_once('>') {
            text.push_str(after_tag);
        }
    }
    if text.contains('&') {
        decode_entities(&text)
    } else {
        text
    }
}
