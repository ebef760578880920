//! Tells from the classes and colours of an element which kind of box it looks like.

use crate::css::colour::Colour;
use crate::dom::{Element, is_one_of};
use crate::style::BoxKind;
use crate::text::up_to;

/// The names of colours and of boxes that stand for each kind of box.
const BOX_WORDS: [(BoxKind, &str); 5] = [
    (BoxKind::Caution, "red rose pink danger error alert caution"),
    (
        BoxKind::Warning,
        "orange yellow amber warning warn attention",
    ),
    (
        BoxKind::Tip,
        "green emerald lime teal tip success hint exercise question example",
    ),
    (BoxKind::Important, "purple violet fuchsia indigo important"),
    (
        BoxKind::Note,
        "blue sky cyan gray grey slate zinc neutral stone note info primary",
    ),
];
/// The classes that make a box without saying more.
const BOX_CLASSES: &str = "alert box callout card danger definition example exercise hint \
    important info lemma note question success theorem tip warning admonition";
/// The prefixes of the classes that go on to name a colour or a kind.
const BOX_PREFIXES: [&str; 6] = [
    "bg-",
    "border-",
    "callout-",
    "alert-",
    "content-box-",
    "box-",
];
/// A colour whose channels differ by less than this, out of 255, counts as a grey.
const CHROMA_MIN: i32 = 12;

/// Returns the kind of box that an element looks like.
pub fn box_kind(element: &Element) -> Option<BoxKind> {
    if let Some(kind) = element.classes().find_map(kind_of_class) {
        return Some(kind);
    }

    let fill = find_fill(element);
    let has_frame =
        element.has_class("border border-2") || element.style("border").contains("solid");
    let is_box = element.has_class(BOX_CLASSES) || has_frame || fill.is_some();
    if !is_box {
        return None;
    }

    let kind = fill
        .and_then(kind_of_colour)
        .or_else(|| element.classes().find_map(kind_of_word));
    Some(kind.unwrap_or(BoxKind::Note))
}

/// Returns the kind of box that has about this colour, unless it is a grey.
pub fn kind_of_colour(colour: &str) -> Option<BoxKind> {
    let name = colour
        .trim_start_matches("light")
        .trim_start_matches("dark");
    if is_one_of(name, "gray grey") {
        return None;
    }
    if let Some(kind) = kind_of_word(name) {
        return Some(kind);
    }

    let [red, green, blue] = Colour::parse(colour)?.channels.map(|value| value as i32);
    let chroma = red.max(green).max(blue) - red.min(green).min(blue);
    if chroma < CHROMA_MIN {
        return None;
    }

    // The strongest channel decides. Orange begins a third of the way from red to yellow.
    let is_reddish = red >= green && red >= blue;
    let is_orange = is_reddish && 3 * (green - blue) > chroma;
    Some(if is_orange {
        BoxKind::Warning
    } else if is_reddish {
        BoxKind::Caution
    } else if green >= blue {
        BoxKind::Tip
    } else if red > green {
        BoxKind::Important
    } else {
        BoxKind::Note
    })
}

/// Returns the kind that a class such as `bg-red-100` or `warning-box` names.
fn kind_of_class(class: &str) -> Option<BoxKind> {
    let name = BOX_PREFIXES
        .iter()
        .find_map(|prefix| class.strip_prefix(prefix))
        .or_else(|| class.strip_suffix("-box"))?;
    kind_of_word(up_to(name, &['-', '/']))
}

fn kind_of_word(word: &str) -> Option<BoxKind> {
    let (kind, _) = BOX_WORDS.iter().find(|(_, words)| is_one_of(word, words))?;
    Some(*kind)
}

/// Returns the background of an element, unless it is blank or an image.
fn find_fill(element: &Element) -> Option<&str> {
    [
        element.style("background"),
        element.style("background-color"),
    ]
    .into_iter()
    .find(|fill| !matches!(*fill, "" | "none" | "white" | "transparent" | "#fff"))
    .filter(|fill| !fill.contains("url("))
}
