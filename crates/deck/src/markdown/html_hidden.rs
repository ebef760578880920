//! Finds the parts of pasted HTML that the readers of its page would not see.
//!
//! A browser hides things in three ways, which differ in what becomes of their neighbours and their
//! children:
//!
//! | example              | effect                                                       |
//! |----------------------|--------------------------------------------------------------|
//! | `display: none`      | The element is gone, and the next table cell takes its place. |
//! | `visibility: hidden` | It is blank, but keeps its place.                            |
//! | `font-size: 0`       | Its own text is blank, but a child may set another size.     |

use crate::markdown::foreign_markup::HIDDEN_CLASSES;
use crate::markdown::html_sheets::{OwnStyle, Style, StyleSheets};
use crate::markdown::html_source::MixedText;
use crate::markdown::html_tags::FoundTag;
use crate::markdown::html_to_markdown::{Destination, Loss, Losses};
use crate::markdown::html_tree::{HtmlNode, Mark, ROOT, find_ancestors};
use std::collections::BTreeSet;

/// The properties that this module reads, each with the value that hides the most.
pub(super) const PROPERTIES: [(&str, &str); 30] = [
    ("-webkit-background-clip", "border-box"),
    ("-webkit-text-fill-color", "transparent"),
    ("animation", "forwards"),
    ("animation-fill-mode", "forwards"),
    ("background-clip", "border-box"),
    ("clip", "rect(0)"),
    ("clip-path", "circle(0)"),
    ("color", "transparent"),
    ("content-visibility", "hidden"),
    ("display", "none"),
    ("font-size", "0"),
    ("height", "0"),
    ("left", "-9999px"),
    ("margin-left", "-9999px"),
    ("max-height", "0"),
    ("max-width", "0"),
    ("mso-element", "comment"),
    ("mso-hide", "all"),
    ("opacity", "0"),
    ("overflow", "hidden"),
    ("overflow-x", "hidden"),
    ("overflow-y", "hidden"),
    ("padding-bottom", "0"),
    ("padding-top", "0"),
    ("scale", "0"),
    ("text-indent", "-9999px"),
    ("top", "-9999px"),
    ("transform", "scale(0)"),
    ("visibility", "hidden"),
    ("width", "0"),
];
/// The declarations that hide an element, and that may mark speaker notes.
const HIDING_STYLES: [(&str, &str, Hiding); 5] = [
    ("display", "none", Hiding::NoBox),
    ("mso-hide", "all", Hiding::NoBox),
    ("visibility", "hidden", Hiding::Blank),
    ("visibility", "collapse", Hiding::Blank),
    ("content-visibility", "hidden", Hiding::Blank),
];
/// The classes with which CSS frameworks take an element out of the page.
const REMOVING_CLASSES: [&str; 3] = ["d-none", "hide", "is-hidden"];
/// Those with which they make it invisible, or leave it to screen readers.
const BLANKING_CLASSES: [&str; 5] = [
    "invisible",
    "is-invisible",
    "screen-reader-text",
    "sr-only",
    "visually-hidden",
];
/// What has been moved further than this to the left or the top is off any screen.
const OFF_SCREEN: f32 = -999.0;

/// How an element is hidden with all that is in it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Hiding {
    /// It takes no room.
    NoBox,
    /// It keeps its room.
    Blank,
}

/// What a start tag does to the visibility of its content.
#[derive(Default)]
pub(super) struct Concealment {
    hiding: Option<Hiding>,
    /// Whether its author has plainly marked it as not for readers, as with `class="notes"`.
    is_declared: bool,
    /// Whether its letters have a size, unless they inherit that.
    has_size: Option<bool>,
    /// The same for a colour.
    has_colour: Option<bool>,
    /// The `<style>` tags that might hide it in a way that is not applied, or `None` for its own.
    unclear_styles: BTreeSet<Option<usize>>,
}

impl From<Hiding> for Concealment {
    fn from(hiding: Hiding) -> Concealment {
        Concealment {
            hiding: Some(hiding),
            ..Concealment::default()
        }
    }
}

impl Concealment {
    pub fn of_tag(tag: &FoundTag, sheets: &StyleSheets) -> Concealment {
        let own = OwnStyle::parse(tag);
        let cascade = sheets.apply(tag, &own);
        let mut concealment = Concealment::of_style(tag, &cascade.style);
        if concealment.hiding.is_some() || cascade.doubts.is_empty() {
            return concealment;
        }

        let doubted: BTreeSet<_> = cascade.doubts.iter().map(|doubt| doubt.0).collect();
        let mut worst = cascade.style;
        worst.extend(
            PROPERTIES
                .into_iter()
                .filter(|(name, _)| doubted.contains(name)),
        );
        let is_animated = doubted.iter().any(|name| name.starts_with("animation"));
        if is_animated || Concealment::of_style(tag, &worst).may_hide() {
            concealment.unclear_styles = cascade.doubts.iter().map(|doubt| doubt.1).collect();
        }
        concealment
    }

    fn of_style(tag: &FoundTag, style: &Style<'_>) -> Concealment {
        let declared = find_declared_hiding(tag);
        let styled = find_hiding_style(|property, value| style.get(property) == Some(&value));
        let is_image = tag.name == "img";
        Concealment {
            hiding: declared
                .or(styled)
                .or_else(|| find_other_hiding(tag, style)),
            is_declared: declared.is_some(),
            has_size: has_size(style).filter(|_| !is_image),
            has_colour: has_colour(style).filter(|_| !is_image),
            unclear_styles: BTreeSet::new(),
        }
    }

    pub fn may_hide(&self) -> bool {
        self.hiding.is_some() || [self.has_size, self.has_colour].contains(&Some(false))
    }
}

/// Whether a declaration hides an element, at least one that is flat or that clips its content.
pub(super) fn can_hide(property: &'static str, value: &str) -> bool {
    let others: &[_] = if property.starts_with("overflow") {
        &[("height", "0"), ("width", "0")]
    } else {
        &[("overflow", "hidden")]
    };
    let style = others.iter().copied().chain([(property, value)]).collect();
    Concealment::of_style(&FoundTag::default(), &style).may_hide()
}

/// Whether a value may hide an element if it is given to the right property.
pub(super) fn is_hiding_word(word: &str) -> bool {
    ["clip", "collapse", "hidden", "none"].contains(&word)
        || is_transparent(word)
        || parse_number(word).is_some_and(|number| number <= 0.0)
}

/// The tags from which a text inherits that it has no size, and no colour.
#[derive(Clone, Copy, Default)]
struct Faintness {
    size: Option<usize>,
    colour: Option<usize>,
}

impl Faintness {
    fn inside(self, source: usize, concealment: &Concealment) -> Faintness {
        let inherit = |outer, is_visible| match is_visible {
            Some(true) => None,
            Some(false) => Some(source),
            None => outer,
        };
        Faintness {
            size: inherit(self.size, concealment.has_size),
            colour: inherit(self.colour, concealment.has_colour),
        }
    }
}

/// Marks the hidden nodes of a tree, and returns the tags that have hidden them.
pub(super) fn mark_hidden_nodes(nodes: &mut [HtmlNode], text: &MixedText<'_>) -> Losses {
    if text.destination == Destination::Notes {
        return Losses::new();
    }
    let incomplete = text.sheets.incomplete.iter();
    let mut losses: Losses = incomplete.map(|tag| (*tag, Loss::StyleSheet)).collect();
    for (tag, concealment) in text.concealments.iter().enumerate() {
        let unclear = concealment.unclear_styles.iter();
        losses.extend(unclear.map(|sheet| (sheet.unwrap_or(tag), Loss::StyleSheet)));
    }
    let mut is_seen = vec![false; nodes.len()];
    let mut faint_elements = Vec::new();

    let mut pending = vec![(ROOT, Faintness::default())];
    while let Some((index, mut faintness)) = pending.pop() {
        let node = &mut nodes[index];
        if node.mark == Mark::Removed {
            continue;
        }

        if let Some(source) = node.source {
            let concealment = &text.concealments[source];
            if let Some(hiding) = concealment.hiding {
                hide(node, hiding);
                losses.insert((source, describe_loss(text, source)));
                continue;
            }
            if concealment.may_hide() {
                faint_elements.push(index);
            }
            faintness = faintness.inside(source, concealment);
        }

        let has_words = !node.text.trim_ascii().is_empty();
        if let Some(source) = faintness.size.or(faintness.colour).filter(|_| has_words) {
            node.mark = Mark::Removed;
            losses.insert((source, describe_loss(text, source)));
        } else {
            is_seen[index] = has_words || node.tag.name == "img";
        }
        pending.extend(node.children.iter().map(|child| (*child, faintness)));
    }

    // Otherwise an item without a visible word would leave its bullet.
    let shows_something = find_ancestors(nodes, |node| is_seen[node]);
    for index in faint_elements {
        if !shows_something[index] {
            hide(&mut nodes[index], Hiding::Blank);
        }
    }
    losses
}

fn hide(node: &mut HtmlNode, hiding: Hiding) {
    if hiding == Hiding::Blank && node.tag.is_among("td th") {
        node.children.clear();
    } else {
        node.mark = Mark::Removed;
    }
}

fn describe_loss(text: &MixedText<'_>, source: usize) -> Loss {
    let tag = &text.tags[source];
    // Decks with any other hidden element, or with anything in a title, have always built.
    let is_error = text.destination == Destination::Blocks
        && text.concealments[source].is_declared
        && tag.partner.is_some()
        && !text.is_allowed(tag);
    Loss::Hidden { is_error }
}

fn find_declared_hiding(tag: &FoundTag) -> Option<Hiding> {
    let is_hiding = |class: &str| HIDDEN_CLASSES.contains(&class.to_lowercase().as_str());
    if tag.attribute("hidden").is_some() || tag.classes().any(is_hiding) {
        return Some(Hiding::NoBox);
    }
    find_hiding_style(|property, value| tag.has_style(property, value))
}

fn find_hiding_style(is_set: impl Fn(&str, &str) -> bool) -> Option<Hiding> {
    let mut styles = HIDING_STYLES.into_iter();
    let (.., hiding) = styles.find(|(property, value, _)| is_set(property, value))?;
    Some(hiding)
}

fn find_other_hiding(tag: &FoundTag, style: &Style<'_>) -> Option<Hiding> {
    // `d-none d-md-block` is only hidden on phones.
    let shows_if_wide = |class: &str| {
        let widths = ["d-sm-", "d-md-", "d-lg-", "d-xl-"];
        widths.iter().any(|width| class.starts_with(width)) && !class.ends_with("none")
    };
    let has_class = |classes: &[&str]| {
        tag.classes().any(|class| classes.contains(&class)) && !tag.classes().any(shows_if_wide)
    };
    // Word shows a reviewer's comment in the margin, but copies it with the text.
    let is_comment = style
        .get("mso-element")
        .is_some_and(|kind| kind.starts_with("comment"))
        || tag.classes().any(|class| class.starts_with("MsoComment"));

    if is_comment || has_class(&REMOVING_CLASSES) || tag.attribute("popover").is_some() {
        return Some(Hiding::NoBox);
    }
    let is_blank = has_class(&BLANKING_CLASSES)
        || read_number(style, "opacity").is_some_and(|opacity| opacity <= 0.0)
        || has_no_area(style)
        || is_off_screen(style);
    is_blank.then_some(Hiding::Blank)
}

/// Whether an element is clipped or scaled to nothing.
fn has_no_area(style: &Style<'_>) -> bool {
    let clips = |property| has_word(style, property, "hidden") || has_word(style, property, "clip");
    let is_zero = |property| read_number(style, property) == Some(0.0);
    // Padding is how a box without a height gets the shape of a video.
    let has_padding = ["padding-top", "padding-bottom"]
        .into_iter()
        .any(|side| read_number(style, side).is_some_and(|padding| padding > 0.0));
    let is_flat = (is_zero("height") || is_zero("max-height")) && !has_padding;
    let is_narrow = is_zero("width") || is_zero("max-width");

    let value = |property: &str| style.get(property).unwrap_or(&"").replace(' ', "");
    (is_flat && (clips("overflow") || clips("overflow-y")))
        || (is_narrow && (clips("overflow") || clips("overflow-x")))
        || ["rect(0", "rect(1px"]
            .iter()
            .any(|start| value("clip").starts_with(start))
            && !value("clip").contains(|digit| ('2'..='9').contains(&digit))
        || ["inset(50%)", "inset(100%)", "circle(0)"].contains(&&*value("clip-path"))
        || ["scale(0)", "scale(0,", "scalex(0)", "scaley(0)"]
            .iter()
            .any(|scale| value("transform").contains(scale))
        || value("scale") == "0"
}

fn is_off_screen(style: &Style<'_>) -> bool {
    ["left", "top", "margin-left", "text-indent"]
        .into_iter()
        .any(|property| read_number(style, property).is_some_and(|offset| offset <= OFF_SCREEN))
}

fn has_size(style: &Style<'_>) -> Option<bool> {
    let size = style.get("font-size")?;
    if read_number(style, "font-size") == Some(0.0) {
        return Some(false);
    }
    // Twice no size is still none.
    let is_relative = ["%", "em", "ex", "er", "inherit"]
        .iter()
        .any(|unit| size.ends_with(unit));
    (!is_relative || size.ends_with("rem")).then_some(true)
}

fn has_colour(style: &Style<'_>) -> Option<bool> {
    let colour = style
        .get("-webkit-text-fill-color")
        .or(style.get("color"))?;
    if ["inherit", "currentcolor"].contains(colour) {
        return None;
    }
    let shows_background = has_word(style, "background-clip", "text")
        || has_word(style, "-webkit-background-clip", "text");
    Some(shows_background || !is_transparent(colour))
}

/// Recognizes `transparent`, `#fff0`, `rgba(0, 0, 0, 0)` and `hsl(0 0% 0% / 0)`.
fn is_transparent(colour: &str) -> bool {
    if let Some(digits) = colour.strip_prefix('#') {
        return (digits.len() == 4 && digits.ends_with('0'))
            || (digits.len() == 8 && digits.ends_with("00"));
    }
    let Some((_, arguments)) = colour.trim_end_matches(')').split_once('(') else {
        return colour == "transparent";
    };
    let alpha = match arguments.rsplit_once('/') {
        Some((_, alpha)) => Some(alpha),
        None => arguments.split(',').nth(3),
    };
    alpha.and_then(parse_number) == Some(0.0)
}

fn read_number(style: &Style<'_>, property: &str) -> Option<f32> {
    parse_number(style.get(property)?)
}

fn has_word(style: &Style<'_>, property: &str, word: &str) -> bool {
    let value = style.get(property).unwrap_or(&"");
    value.split(' ').any(|other| other == word)
}

/// Parses a number, and ignores its unit.
pub(super) fn parse_number(value: &str) -> Option<f32> {
    let is_unit = |sign: char| sign.is_alphabetic() || sign == '%';
    value.trim().trim_end_matches(is_unit).parse().ok()
}
