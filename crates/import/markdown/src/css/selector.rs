//! Parses the selectors of CSS, and matches them against the elements of a slide.

use crate::dom::{Element, is_one_of};
use cssparser::{Parser, Token};

/// The classes of the elements that the programs put around every slide.
pub const FRAME_CLASSES: &str =
    "reveal reveal-viewport slides slide present remark-slide remark-slide-content slidev-layout";
/// The pseudo-classes that do not hold while a slide is only shown.
const STATES: &str = "active checked empty focus focus-visible focus-within hover target visited";
/// The maximum number of elements that a selector describes.
const PARTS_MAX: usize = 8;

/// What a selector can know about an element. The slide itself has no name.
pub struct Identity {
    name: String,
    /// Its classes as `.class`, and its `#id`.
    pub marks: Vec<String>,
}

impl Identity {
    /// Returns the name, the classes and the id of an element.
    pub fn new(element: &Element) -> Identity {
        let classes = element.classes().map(|class| format!(".{class}"));
        let id = element.has("id").then(|| format!("#{}", element.get("id")));
        Identity {
            name: element.name.replace("x-image", "img"),
            marks: classes.chain(id).collect(),
        }
    }
}

/// The part of a selector that describes one element.
#[derive(Default)]
struct Part {
    name: String,
    marks: Vec<String>,
    /// Whether it is a child of the part before it, and not any descendant.
    is_child: bool,
}

impl Part {
    fn matches(&self, element: &Identity) -> bool {
        // The slide stands for all the elements around its content.
        let is_frame = is_one_of(&self.name, "html body section")
            || (self.name == "div" && !self.marks.is_empty());
        let is_slide = element.name.is_empty();
        let matches_name =
            self.name.is_empty() || self.name == element.name || (is_slide && is_frame);
        matches_name && self.marks.iter().all(|mark| element.marks.contains(mark))
    }
}

/// A selector without commas.
#[derive(Default)]
pub struct Selector {
    parts: Vec<Part>,
    /// Whether it has conditions that are not checked, such as `:nth-child(2)`.
    pub is_approximate: bool,
    /// Whether it selects what is inserted before or after an element.
    pub is_insertion: bool,
}

/// The weight of a selector in the cascade. Its fields are compared in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Specificity {
    n_ids: usize,
    n_classes: usize,
    n_names: usize,
}

/// The punctuation before a name, which decides what it is the name of.
#[derive(Default)]
enum Prefix {
    #[default]
    None,
    Dot,
    Colon,
    /// Any longer one, such as the `::` of a pseudo-element.
    Other,
}

impl Selector {
    /// Returns `None` for a selector that selects no content of a slide.
    pub fn parse(text: &str) -> Option<Selector> {
        let mut parser = Parser::new(text.trim());
        let mut selector = Selector::default();
        let mut part = Part::default();
        let mut is_in_part = false;
        let mut prefix = Prefix::None;

        while let Ok(token) = parser.next_including_whitespace().cloned() {
            let is_combinator =
                matches!(token, Token::WhiteSpace(_) | Token::Delim('>' | '+' | '~'));
            if is_combinator && is_in_part {
                selector.parts.push(std::mem::take(&mut part));
            }
            is_in_part = !is_combinator;

            match (std::mem::take(&mut prefix), token) {
                (_, Token::WhiteSpace(_) | Token::Delim('*')) => {}
                (_, Token::Delim('>')) => part.is_child = true,
                (_, Token::Delim('+' | '~')) => {
                    // Siblings are not known, so this part takes the place of its sibling.
                    part.is_child = selector.parts.pop()?.is_child;
                    selector.is_approximate = true;
                }
                (_, Token::Delim('.')) => prefix = Prefix::Dot,
                (Prefix::None, Token::Colon) => prefix = Prefix::Colon,
                (_, Token::Colon) => prefix = Prefix::Other,
                (_, Token::IDHash(id)) => part.marks.push(format!("#{id}")),
                (Prefix::None, Token::Ident(name)) => part.name = name.to_lowercase(),
                (Prefix::Dot, Token::Ident(class)) => part.marks.push(format!(".{class}")),
                (_, Token::Ident(name)) if is_one_of(&name, "before after") => {
                    selector.is_insertion = true;
                }
                (Prefix::Colon, Token::Ident(name)) if &*name == "root" => {
                    part.name = "html".into();
                }
                (Prefix::Colon, Token::Ident(name)) if is_one_of(&name, STATES) => return None,
                (Prefix::Colon, Token::Ident(_) | Token::Function(_))
                | (_, Token::SquareBracketBlock) => {
                    selector.is_approximate = true;
                }
                _ => return None,
            }
        }

        selector.parts.push(part);
        (is_in_part && selector.parts.len() <= PARTS_MAX).then_some(selector)
    }

    /// Returns a class or an id that every selected element has, or nothing.
    pub fn key(&self) -> &str {
        let mark = self.parts.last().and_then(|part| part.marks.first());
        mark.map_or("", String::as_str)
    }

    /// Returns the classes and ids in it.
    pub fn marks(&self) -> impl Iterator<Item = &String> {
        self.parts.iter().flat_map(|part| &part.marks)
    }

    /// Returns the numbers of its ids, classes and names.
    pub fn specificity(&self) -> Specificity {
        let count_marks = |prefix| self.marks().filter(|mark| mark.starts_with(prefix)).count();
        let named_parts = self.parts.iter().filter(|part| !part.name.is_empty());
        Specificity {
            n_ids: count_marks('#'),
            n_classes: count_marks('.'),
            n_names: named_parts.count(),
        }
    }

    /// Whether it selects the last element of `path`, which begins with the slide.
    ///
    /// The parts are matched from right to left, each with the nearest element that fits, and
    /// without backtracking.
    pub fn matches(&self, path: &[Identity]) -> bool {
        let mut end = path.len();
        let mut is_adjacent = true;
        for part in self.parts.iter().rev() {
            let start = if is_adjacent { end - 1 } else { 0 };
            let Some(found) = (start..end).rfind(|index| part.matches(&path[*index])) else {
                return false;
            };

            // The slide stands for several nested elements, so it can match again.
            end = found.max(1);
            is_adjacent = part.is_child;
        }
        true
    }
}
