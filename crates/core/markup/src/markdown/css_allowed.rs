//! Turns the styles of pasted HTML into the first declaration of each tag that may hide text.
//!
//! A slide drops nearly all styles, so it would show what they have hidden. CSS has too many ways
//! of hiding to list them. So this lists what is harmless, and judges each declaration without
//! asking which elements it applies to. Only colours are followed from a tag to the text inside it.

use crate::markdown::css_blocks::{CssReader, Declaration};
use crate::markdown::html_tags::{FoundTag, has_visible_text};
use std::collections::BTreeMap;
use std::ops::Range;

/// The properties that hide nothing, whatever their value. Each stands for its parts, too, as
/// `border` does for `border-top-width`. The last line has those of Word.
const HARMLESS: &str = "align appearance aspect-ratio background border box break caption-side \
    caret-color clear color-scheme column columns contain content counter cursor direction \
    empty-cells fill flex float font forced-color-adjust gap grid hanging-punctuation hyphens \
    image-rendering isolation justify line-break line-height list-style min object order orphans \
    outline overflow-anchor overflow-wrap overscroll-behavior page place pointer-events \
    print-color-adjust quotes resize row-gap ruby scroll scrollbar speak stroke tab-size \
    table-layout text touch-action transition unicode-bidi user-select vertical-align white-space \
    widows will-change word-break word-wrap writing-mode z-index \
    behavior layout-grid punctuation-wrap so-language tab-interval tab-stops";
/// The properties that move text.
const OFFSETS: &str = "bottom inset left margin padding right text-indent top";
const HEIGHTS: &str = "block-size height max-block-size max-height";
const WIDTHS: &str = "inline-size max-inline-size max-width width";
/// A vendor's property is harmless, except for its own forms of these.
const HIDING_VENDOR_PROPERTIES: &str = "animation clip filter hide line-clamp margin mask opacity \
                                        text-security transform";
/// The values with which a property does nothing, except for `display: none`.
const NEUTRAL_VALUES: &str = "auto inherit initial none normal revert revert-layer unset visible";
/// The elements that grow to fit their text, whatever size they are given.
const TABLE_ELEMENTS: &str = "col colgroup table tbody td tfoot th thead tr";

/// The smallest letters that can be read, and the smallest box that shows one, in pixels.
const LEGIBLE_PIXELS_MIN: f32 = 6.0;
/// How far text can move and still be on the page, in pixels.
const OFFSET_PIXELS: Range<f32> = -200.0..800.0;
/// Letters that move closer together than this, in pixels, cover each other.
const SPACING_PIXELS_MIN: f32 = -3.0;
const OPACITY_MIN: f32 = 0.3;
/// Text differs from its background by at least this much in one channel, out of 1.
const COLOUR_DIFFERENCE_MIN: f32 = 0.18;
/// What `1em` is assumed to be, and `100%` of a box, in pixels.
const FONT_PIXELS: f32 = 16.0;
const BOX_PIXELS: f32 = 1000.0;

/// Returns the declaration that may hide text for each tag that has one, by the index of the tag.
/// That of a `<style>` or a `<link>` is about the whole cell.
pub(super) fn find_unsafe_styles(cell: &str, tags: &[FoundTag]) -> BTreeMap<usize, String> {
    let mut reader = CssReader::default();
    let mut found = BTreeMap::new();
    // The start tags around the text, each with the colours inside it.
    let mut open: Vec<(usize, Colours)> = Vec::new();
    let mut done = 0;
    let mut has_dark_rule = false;

    for (index, tag) in tags.iter().enumerate() {
        if tag.range.start < done {
            continue;
        }
        done = tag.range.end;

        if tag.is_end {
            let start = open
                .iter()
                .rposition(|(start, _)| tag.partner == Some(*start));
            open.truncate(start.unwrap_or(open.len()));
        } else if let Some(end) = tag.partner.filter(|_| tag.name == "style") {
            done = tags[end].range.start;
            let css = cell[tag.range.end..done].replace("<br>", " ");
            let blocks = reader.read_blocks(&css);
            has_dark_rule |= blocks.iter().any(|block| has_dark_background(block));
            let culprit = blocks.iter().find_map(|block| judge_rule(block));
            found.extend(culprit.map(|culprit| (index, culprit)));
            continue;
        } else {
            // An element without an end tag ends at the next one of its kind.
            open.pop_if(|(start, _)| {
                tags[*start].partner.is_none() && tags[*start].name == tag.name
            });
            let block = read_own_style(tag, &mut reader);
            let culprit = judge_element(tag, &block, has_text(cell, tags, tag));
            found.extend(culprit.map(|culprit| (index, culprit)));

            let mut outer = open.last().map(|(_, colours)| *colours).unwrap_or_default();
            // Office shades the cells of a table by their class, and colours their text inline.
            if has_dark_rule && tag.is_among("td th") && tag.classes().next().is_some() {
                outer.background = None;
            }
            if !tag.is_void() {
                open.push((index, outer.inside(index, &block)));
            }
        }

        let end = tags
            .get(index + 1)
            .map_or(cell.len(), |next| next.range.start);
        if let Some((_, colours)) = open.last()
            && !colours.are_legible()
            && has_visible_text(&cell[done..end])
        {
            found.entry(colours.source).or_insert(ILLEGIBLE.to_string());
        }
    }
    found
}

/// What stands for the declaration if the colours of several are to blame.
const ILLEGIBLE: &str = "a colour that is hard to see on its background";

/// Returns the declarations of a tag, including those that its attributes stand for.
fn read_own_style(tag: &FoundTag, reader: &mut CssReader) -> Vec<Declaration> {
    let mut block = Vec::new();
    for (attribute, property) in [("color", "color"), ("bgcolor", "background")] {
        let value = tag.attribute(attribute);
        block.extend(value.map(|value| Declaration::new(property, value)));
    }
    let relation = tag.attribute("rel").unwrap_or_default().to_lowercase();
    if tag.name == "link" && relation.contains("stylesheet") {
        let address = tag.attribute("href").unwrap_or_default();
        block.push(Declaration::new("@import", &format!("{address:?}")));
    }
    if let Some(css) = tag.attribute("style") {
        block.extend(reader.read_blocks(css).into_iter().flatten());
    }
    block
}

/// Whether there may be words inside a tag, and not just an image.
fn has_text(cell: &str, tags: &[FoundTag], tag: &FoundTag) -> bool {
    let Some(end) = tag.partner else {
        return !tag.is_void();
    };
    let start = tags[end].partner.unwrap_or(end);
    let mut neighbours = tags[start..=end].windows(2);
    neighbours.any(|pair| has_visible_text(&cell[pair[0].range.end..pair[1].range.start]))
}

/// Judges a rule of a style sheet, which may apply to any text on a white page.
fn judge_rule(block: &[Declaration]) -> Option<String> {
    let culprit = block
        .iter()
        .find(|declaration| !is_harmless(declaration) || clips(declaration));
    let is_legible = Colours::default().inside(0, block).are_legible();
    culprit
        .map(quote)
        .or_else(|| (!is_legible).then(|| ILLEGIBLE.to_string()))
}

fn has_dark_background(block: &[Declaration]) -> bool {
    let background = Colours::default().inside(0, block).background;
    background.is_some_and(|colour| colour[..3].iter().any(|channel| *channel < 0.5))
}

/// Judges the style of an element, apart from its colours.
fn judge_element(tag: &FoundTag, block: &[Declaration], has_text: bool) -> Option<String> {
    // The sheet that hides a spoiler usually stays behind on its site.
    if let Some(class) = tag.classes().find(|class| class.contains("spoiler")) {
        return Some(format!(
            "the class `{}`",
            diagnostic::truncate_for_message(class)
        ));
    }
    let grows = tag.is_among(TABLE_ELEMENTS);
    let has_height = block
        .iter()
        .any(|other| is_listed(&other.property, HEIGHTS) && !is_neutral(other));

    let culprit = block.iter().find(|declaration| {
        let is_size =
            is_listed(&declaration.property, HEIGHTS) || is_listed(&declaration.property, WIDTHS);
        let cuts_off_lines = clips(declaration) && has_height && has_text && !grows;
        cuts_off_lines || !(is_harmless(declaration) || (is_size && grows))
    });
    culprit.map(quote)
}

/// Whether a declaration hides what does not fit into its box.
fn clips(declaration: &Declaration) -> bool {
    let is_clipping = |word: &String| word == "hidden" || word == "clip";
    declaration.property.starts_with("overflow") && declaration.words.iter().any(is_clipping)
}

fn is_neutral(declaration: &Declaration) -> bool {
    let mut words = declaration.words.iter();
    words.all(|word| is_listed(word, NEUTRAL_VALUES))
}

/// Whether a declaration leaves text readable, unless its colour or [`clips`] is to blame.
fn is_harmless(declaration: &Declaration) -> bool {
    let Declaration { property, words } = declaration;
    let pixels = |percent_of| list_pixels(words, percent_of);
    let is_part_of = |list| is_part_of(property, list);

    match property.as_str() {
        "display" => words.iter().all(|word| word != "none"),
        _ if is_neutral(declaration) => true,
        "color" | "overflow" | "overflow-x" | "overflow-y" => true,
        // Services that supply fonts do so with a style sheet.
        "@import" => words
            .iter()
            .any(|word| word.contains("//fonts.") || word.contains("/fonts/")),
        "font" | "font-size" => {
            let size = pixels(FONT_PIXELS).next();
            size.is_none_or(|size| size >= LEGIBLE_PIXELS_MIN)
        }
        "letter-spacing" | "word-spacing" => {
            pixels(FONT_PIXELS).all(|spacing| spacing >= SPACING_PIXELS_MIN)
        }
        "opacity" => words[0]
            .parse()
            .is_ok_and(|opacity: f32| opacity >= OPACITY_MIN),
        "position" => is_listed(&words[0], "relative static sticky"),
        // With this format, Excel shows nothing of a cell.
        "mso-number-format" => !words[0].replace('\\', "").contains(";;;"),
        "content-visibility" | "text-security" => false,
        _ if is_part_of(OFFSETS) => {
            pixels(BOX_PIXELS).all(|offset| OFFSET_PIXELS.contains(&offset))
        }
        _ if is_listed(property, HEIGHTS) || is_listed(property, WIDTHS) => {
            let size = pixels(BOX_PIXELS).next();
            size.is_none_or(|size| size >= LEGIBLE_PIXELS_MIN)
        }
        _ => match strip_vendor(property) {
            Some(name) if self::is_part_of(name, HIDING_VENDOR_PROPERTIES) => {
                is_harmless(&Declaration::new(name, &words.join(" ")))
            }
            Some(_) => true,
            None => is_part_of(HARMLESS),
        },
    }
}

/// Returns the name after a prefix such as `-webkit-`, or after Office's `mso-`.
fn strip_vendor(property: &str) -> Option<&str> {
    let prefixed = || Some(property.strip_prefix('-')?.split_once('-')?.1);
    property.strip_prefix("mso-").or_else(prefixed)
}

/// Lists the lengths in a value, also those inside functions. Other bare numbers than 0 are none.
fn list_pixels(words: &[String], percent_of: f32) -> impl Iterator<Item = f32> {
    let parts = words
        .iter()
        .flat_map(|word| word.split(['(', ')', ',', ' ']));
    parts.filter_map(move |part| {
        let digits = part.trim_end_matches(|sign: char| sign.is_ascii_alphabetic() || sign == '%');
        let number: f32 = digits.parse().ok()?;
        let unit_pixels = match &part[digits.len()..] {
            "" if number != 0.0 => return None,
            "" | "px" => 1.0,
            "pt" => 96.0 / 72.0,
            "mm" => 96.0 / 25.4,
            "cm" => 96.0 / 2.54,
            "in" => 96.0,
            "%" => percent_of / 100.0,
            "vh" | "vmax" | "vmin" | "vw" => BOX_PIXELS / 100.0,
            _ => FONT_PIXELS,
        };
        Some(number * unit_pixels)
    })
}

/// The colours of a text, as red, green, blue and opacity.
#[derive(Clone, Copy)]
struct Colours {
    text: [f32; 4],
    /// `None` for an image, or a variable that the cell does not define.
    background: Option<[f32; 4]>,
    /// The index of the tag that has changed one of them last.
    source: usize,
}

impl Default for Colours {
    fn default() -> Colours {
        Colours {
            text: [0.0, 0.0, 0.0, 1.0],
            background: Some([1.0; 4]),
            source: 0,
        }
    }
}

impl Colours {
    /// Returns the colours inside the tag with this index and these declarations.
    fn inside(mut self, index: usize, block: &[Declaration]) -> Colours {
        for Declaration { property, words } in block {
            let colour = words.iter().find_map(|word| self.parse(word));
            let is_unknown = words.iter().any(|word| word.ends_with(')'));
            match (property.as_str(), colour) {
                ("color" | "-webkit-text-fill-color", Some(colour)) => self.text = colour,
                ("background" | "background-color", Some(colour)) => {
                    let is_opaque = colour[3] >= 1.0;
                    let blended = self.background.map(|below| blend(colour, below));
                    self.background = blended.or(is_opaque.then_some(colour));
                }
                ("background" | "background-color" | "background-image", None) if is_unknown => {
                    self.background = None;
                }
                _ => continue,
            }
            self.source = index;
        }
        self
    }

    fn parse(self, word: &str) -> Option<[f32; 4]> {
        let name = match word {
            "currentcolor" => return Some(self.text),
            "canvastext" | "windowtext" => "black",
            "canvas" | "window" => "white",
            // The parser takes a number such as `100` for hexadecimal.
            _ if word.starts_with(|first: char| first.is_ascii_digit()) => return None,
            _ => word,
        };
        Some(csscolorparser::parse(name).ok()?.to_array())
    }

    fn are_legible(self) -> bool {
        let difference = self.background.map_or(1.0, |background| {
            let channels = (0..3).map(|channel| (self.text[channel] - background[channel]).abs());
            channels.fold(0.0, f32::max)
        });
        self.text[3] * difference >= COLOUR_DIFFERENCE_MIN
    }
}

/// Returns what is seen where a colour lies over an opaque one.
fn blend(above: [f32; 4], below: [f32; 4]) -> [f32; 4] {
    let opacity = above[3];
    let mix = |channel: usize| opacity * above[channel] + (1.0 - opacity) * below[channel];
    [mix(0), mix(1), mix(2), 1.0]
}

fn quote(declaration: &Declaration) -> String {
    let value = declaration.words.join(" ");
    let value = diagnostic::truncate_for_message(&value);
    match declaration.property.as_str() {
        "@import" => format!("the style sheet {value}"),
        property => format!("`{}: {value}`", diagnostic::truncate_for_message(property)),
    }
}

/// Whether a property is in a list, or is a part of one that is, as `margin-top` is of `margin`.
fn is_part_of(property: &str, list: &str) -> bool {
    let mut rests = list
        .split_whitespace()
        .filter_map(|name| property.strip_prefix(name));
    rests.any(|rest| rest.is_empty() || rest.starts_with('-'))
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}
