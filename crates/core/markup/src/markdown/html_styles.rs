//! Reads the styles and classes that change what pasted HTML says.

use crate::code::highlight::escape_html;
use crate::markdown::html_tags::{FoundTag, decode_entities};

/// Characters, and what the font Symbol shows for them.
const SYMBOL_FONT: [(&str, &str); 3] = [
    ("abcdefghijklmnopqrstuvwxyz", "αβχδεφγηιϕκλμνοπθρστυϖωξψζ"),
    ("ABCDEFGHIJKLMNOPQRSTUVWXYZ", "ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ"),
    (
        "¢£¥«¬®³´µ¶·¸¹º»ÆÇÈÌÍÎÏÑÕÖØÙÚÛÜÞåò",
        "′≤∞↔←→≥×∝∂•÷≠≡≈∅∩∪⊂⊆∈∉∇∏√¬∧∨⇔⇐⇒∑∫",
    ),
];

/// Returns the names of the inline elements that say what a tag's style says.
pub(crate) fn elements_for_style(tag: &FoundTag) -> impl Iterator<Item = &'static str> {
    let value = |property| tag.style(property).unwrap_or_default();
    let weight = value("font-weight");
    let is_bold = weight.starts_with("bold") || weight.parse().is_ok_and(|n: u16| n >= 600);
    let is_italic = matches!(value("font-style").as_str(), "italic" | "oblique");
    let lines = value("text-decoration") + &value("text-decoration-line");
    let is_inline = tag.is_among("a b em font i small span strong");
    let position = value("vertical-align");
    [
        ("b", is_bold && tag.is_among("a em font i p span td")),
        ("i", is_italic && tag.is_among("a b font p span strong td")),
        ("s", lines.contains("line-through") && tag.name != "del"),
        ("sup", is_inline && position == "super"),
        ("sub", is_inline && position == "sub"),
    ]
    .into_iter()
    .filter_map(|(name, applies)| applies.then_some(name))
}

/// Whether a tag chooses the font Symbol, or `None` if it chooses no font.
pub(crate) fn chooses_symbol_font(tag: &FoundTag) -> Option<bool> {
    let face = tag.attribute("face").map(str::to_lowercase);
    let fonts = tag.style("font-family").or(face)?;
    Some(fonts.split(',').next()?.trim_matches([' ', '"']) == "symbol")
}

/// Returns what the font Symbol shows for a text. Both have entities.
pub(crate) fn convert_symbol_font(text: &str) -> String {
    let convert = |sign: char| {
        // Word may move the characters to a private area of Unicode.
        let sign = u8::try_from(u32::from(sign).wrapping_sub(0xf000)).map_or(sign, char::from);
        let mut pairs = SYMBOL_FONT
            .iter()
            .flat_map(|(typed, shown)| typed.chars().zip(shown.chars()));
        pairs
            .find(|pair| pair.0 == sign)
            .map_or(sign, |pair| pair.1)
    };
    let shown: String = decode_entities(text).chars().map(convert).collect();
    escape_html(&shown)
}

/// Returns the level of a paragraph that is a list item in Word.
pub(crate) fn word_list_level(tag: &FoundTag) -> Option<u8> {
    let list = tag.style("mso-list").filter(|_| tag.name == "p")?;
    list.split(' ')
        .find_map(|word| word.strip_prefix("level")?.parse().ok())
}

/// Whether an element holds the bullet or the number of such a paragraph.
pub(crate) fn is_word_list_marker(tag: &FoundTag) -> bool {
    tag.has_style("mso-list", "ignore")
}

/// Whether a list counts with letters, with Roman numerals, or downwards.
pub(crate) fn has_other_numbering(tag: &FoundTag) -> bool {
    let has_letters = |property| {
        let style = tag.style(property).unwrap_or_default();
        style.contains("lower-") || style.contains("upper-")
    };
    tag.name == "ol"
        && (tag.attribute("reversed").is_some()
            || matches!(tag.attribute("type"), Some("a" | "A" | "i" | "I"))
            || has_letters("list-style-type")
            || has_letters("list-style"))
}

/// Whether a highlighter has added this element to number a line of code.
pub(crate) fn is_line_number(tag: &FoundTag) -> bool {
    let names = [
        "line-number",
        "linenumber",
        "lineno",
        "linenos",
        "ln",
        "lnt",
    ];
    tag.name == "span" && tag.partner.is_some() && tag.classes().any(|class| names.contains(&class))
}

/// Whether a block keeps its spaces by its style, as code that is copied from an editor does.
pub(crate) fn is_styled_as_code(tag: &FoundTag) -> bool {
    tag.name == "div" && tag.has_style("white-space", "pre")
}

/// Whether a tag chooses a font such as Wingdings, in which `à` is an arrow.
pub(crate) fn chooses_picture_font(tag: &FoundTag) -> bool {
    tag.style("font-family")
        .is_some_and(|fonts| fonts.contains("dings"))
}
