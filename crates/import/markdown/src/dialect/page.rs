//! Finds the title and the scripts of an HTML page, without parsing all of it.

use crate::dom::Element;

/// Returns the content of the `<title>` element.
pub fn find_title(html: &str) -> Option<&str> {
    let (_, rest) = html.split_once("<title>")?;
    let (title, _) = rest.split_once("</title>")?;
    Some(title)
}

/// Returns the text of each script, including the attributes of its tag.
pub fn scripts(html: &str) -> impl Iterator<Item = &str> {
    html.split("<script")
        .skip(1)
        .filter_map(|rest| rest.split("</script").next())
}

/// Reads a text as a browser reads a `<textarea>`: it decodes entities, and finds no tags.
pub fn decode_entities(text: &str) -> String {
    Element::parse(&text.replace('<', "&lt;")).text()
}
