//! Turns the look of an element's text into the styles of Synod, and names what has no equivalent.

use crate::css::boxes::kind_of_colour;
use crate::dom::{Element, is_block_tag, is_one_of};
use crate::style::TextStyle;
use crate::text::{contains_any, up_to};

/// The colours in classes such as `red` and `text-red-500`.
const COLOURS: &str = "red green blue orange purple yellow pink teal";

/// Returns the styles of Synod that come closest to that of an element's text.
pub fn text_styles(element: &Element) -> Vec<TextStyle> {
    let mut styles = Vec::new();
    let is_highlighted = is_highlighted(element);
    if is_highlighted {
        styles.push(TextStyle::Highlighted);
    }
    // Bold also stands in for a colour, unless a highlight already sets the text apart.
    if is_bold(element) || (!is_highlighted && is_coloured(element)) {
        styles.push(TextStyle::Bold);
    }
    if is_italic(element) {
        styles.push(TextStyle::Italic);
    }
    if is_underlined(element) {
        styles.push(TextStyle::Underlined);
    }
    if is_struck(element) {
        styles.push(TextStyle::Struck);
    }
    if element.name == "span" {
        match element.style("vertical-align") {
            "sub" => styles.push(TextStyle::Subscript),
            "super" => styles.push(TextStyle::Superscript),
            _ => {}
        }
    }
    styles
}

/// Describes the styles of an element that Synod lacks, and that can change what its text says.
pub fn find_lost_styles(element: &Element) -> Vec<&'static str> {
    let mut lost = Vec::new();
    if has_inline_border(element, "border-top") || has_decoration(element, "overline") {
        lost.push("the line above");
    }
    if has_inline_border(element, "border-bottom") {
        lost.push("the line below");
    }
    if has_inline_border(element, "border") {
        lost.push("the frame around");
    }
    if element.name != "li" && has_lettered_items(element) {
        lost.push("the lettering of the list");
    }
    if has_inserted_text(element) {
        lost.push("the text that a style adds to");
    }
    lost
}

/// Whether an element is a footnote or a margin note.
pub fn is_footnote(element: &Element) -> bool {
    is_one_of(&element.name, "aside footer")
        || element.has_class("footnote footnotes aside footer column-margin credit citation source")
}

/// Whether the text of an element is struck out.
pub fn is_struck(element: &Element) -> bool {
    element.has_class("strike line-through") || has_decoration(element, "line-through")
}

fn is_bold(element: &Element) -> bool {
    element.has_class("bold font-bold font-semibold font-extrabold fw-bold alert")
        || is_one_of(element.style("font-weight"), "bold bolder 600 700 800 900")
}

fn is_italic(element: &Element) -> bool {
    element.has_class("italic italics") || is_one_of(element.style("font-style"), "italic oblique")
}

fn is_underlined(element: &Element) -> bool {
    element.has_class("underline") || (element.name != "a" && has_decoration(element, "underline"))
}

fn is_highlighted(element: &Element) -> bool {
    let has_directive = element
        .attributes
        .keys()
        .any(|name| name.starts_with("v-mark"));
    let is_filled_span = element.name == "span"
        && (has_hue(element, "background") || has_hue(element, "background-color"));
    has_directive
        || is_filled_span
        || element.has_class("mark highlight hl highlight-red highlight-blue")
}

fn is_coloured(element: &Element) -> bool {
    element.has("color") || element.classes().any(is_colour_class) || has_hue(element, "color")
}

fn is_colour_class(class: &str) -> bool {
    let name = match class.strip_prefix("text-") {
        Some(shade) => up_to(shade, &['-']),
        None => class,
    };
    is_one_of(name, COLOURS)
}

/// Whether the value of a property is a colour other than a grey.
fn has_hue(element: &Element, property: &str) -> bool {
    kind_of_colour(element.style(property)).is_some()
}

fn has_decoration(element: &Element, line: &str) -> bool {
    is_one_of(line, element.style("text-decoration"))
        || is_one_of(line, element.style("text-decoration-line"))
}

/// Whether a property draws a visible border on words that are not a link.
fn has_inline_border(element: &Element, property: &str) -> bool {
    if is_block_tag(&element.name) || element.name == "a" {
        return false;
    }
    let border = element.style(property);
    let has_word = |list| border.split(' ').any(|word| is_one_of(word, list));
    has_word("solid dashed dotted double") && !has_word("0 0px transparent")
}

fn has_lettered_items(element: &Element) -> bool {
    let alphabets = ["alpha", "latin", "roman", "greek"];
    contains_any(element.style("list-style"), &alphabets)
        || contains_any(element.style("list-style-type"), &alphabets)
}

fn has_inserted_text(element: &Element) -> bool {
    let content = element.style("content");
    content.starts_with(['"', '\'']) && !content.trim_matches(['"', '\'', ' ']).is_empty()
}
