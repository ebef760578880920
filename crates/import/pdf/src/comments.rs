//! Reads the comments among the annotations of a page, which become speaker notes.

use crate::strings::decode_text_string;
use hayro_svg::hayro_syntax::object::{Array, Dict, Name, String as PdfString};
use hayro_svg::hayro_syntax::page::Page;

/// The annotations whose contents are not a comment, but a description or the visible text.
const NON_COMMENT_KINDS: [&str; 7] = [
    "FreeText",
    "Link",
    "Movie",
    "Popup",
    "RichMedia",
    "Screen",
    "Widget",
];
/// The flags of an annotation that is not shown on a screen.
const NOT_SHOWN_FLAGS: u32 = 0b10_0010;

/// Returns the texts of the sticky notes and other comments on a page.
pub fn list_comments(page: &Page<'_>) -> Vec<String> {
    let Some(annotations) = page.raw().get::<Array<'_>>("Annots") else {
        return Vec::new();
    };
    annotations
        .iter::<Dict<'_>>()
        .filter_map(|annotation| read_comment(&annotation))
        .collect()
}

fn read_comment(annotation: &Dict<'_>) -> Option<String> {
    let kind = annotation.get::<Name<'_>>("Subtype")?;
    let flags = annotation.get::<u32>("F").unwrap_or(0);
    let text = annotation.get::<PdfString<'_>>("Contents")?;

    let is_shown = flags & NOT_SHOWN_FLAGS == 0;
    if is_shown && NON_COMMENT_KINDS.contains(&kind.as_str()) {
        return None;
    }
    Some(decode_text_string(text.as_bytes()))
}
