//! Gives the elements of a slide their styles, and marks the text that has the colour of its
//! background as hidden.
//!
//! This is a simplified cascade of CSS, in one walk over the tree. On the way down, each element
//! gets the declarations that match it, ordered by precedence, and inherits two colours: that of
//! its text and that behind it. On the way up, it reports whether anything in it can be seen.

use crate::css::colour::Colour;
use crate::css::selector::{FRAME_CLASSES, Identity, Selector, Specificity};
use crate::css::sheet::{Declaration, StyleSheet, parse_declarations};
use crate::css::visibility::{hides, is_step};
use crate::dom::{Element, Node, is_one_of};
use crate::source::SourceSlide;

/// The attribute of a formula that holds the colour behind it, if that is known.
pub const BACKGROUND: &str = "x-background";
/// The elements that show something other than text.
const PICTURE_TAGS: &str = "img x-image iframe video audio embed object youtube";

/// Applies the style sheet of a deck, and that of one slide, to the tree of this slide.
pub fn apply_styles(deck_sheet: &StyleSheet, slide: &SourceSlide, tree: &mut Element) {
    let mut frame = Element::default();
    frame.set("class", FRAME_CLASSES);
    let slide_sheet = StyleSheet::parse(&slide.css);
    let mut cascade = Cascade {
        deck_sheet,
        slide_sheet: &slide_sheet,
        path: vec![Identity::new(&frame)],
        has_picture: tree.has_descendant(&|element| is_one_of(&element.name, PICTURE_TAGS)),
    };

    // The programs hide every slide until its turn, so only a slide's own classes count for that.
    let hides_every_slide = cascade.compute_style(&frame).hides();

    frame.set("class", format!("{FRAME_CLASSES} {}", slide.classes));
    frame.set("id", &slide.id);
    if !slide.background.is_empty() {
        frame.set("style", format!("background:{}", slide.background));
    }
    cascade.path = vec![Identity::new(&frame)];
    let style = cascade.compute_style(&frame);
    if style.hides() && !hides_every_slide {
        tree.children = vec![hide(std::mem::take(&mut tree.children))];
    }

    let paint = Paint::of_slide(tree, &style.all);
    cascade.style_children(tree, paint);
}

/// The state of the walk over one slide.
struct Cascade<'s> {
    deck_sheet: &'s StyleSheet,
    slide_sheet: &'s StyleSheet,
    /// The slide, and the elements down to the current one.
    path: Vec<Identity>,
    has_picture: bool,
}

/// The declarations for an element, the strongest last.
#[derive(Default)]
struct ComputedStyle {
    all: Vec<Declaration>,
    /// The same without those of the theme, unless they decide whether it is visible.
    own: Vec<Declaration>,
}

/// A declaration that applies to an element.
struct Match {
    declaration: Declaration,
    precedence: Precedence,
    /// Whether it applies to all elements of that name on the slide.
    is_theme: bool,
}

/// Of two equally important declarations, the greater one wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    Rule {
        specificity: Specificity,
        sheet_index: usize,
        position: usize,
    },
    StyleAttribute,
}

/// The colours of an element. `None` stands for an unknown one, such as that of a photo.
#[derive(Clone, Copy)]
struct Paint {
    text: Option<Colour>,
    background: Option<Colour>,
}

/// What an element shows. That of a parent is the greatest of its children's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Content {
    Empty,
    Invisible,
    Visible,
}

impl Cascade<'_> {
    /// Styles the children of an element, and hides the invisible ones. If it returns `Invisible`,
    /// the caller has to hide the whole element instead.
    fn style_children(&mut self, parent: &mut Element, paint: Paint) -> Content {
        let mut contents = Vec::with_capacity(parent.children.len());
        for node in &mut parent.children {
            contents.push(match node {
                Node::Element(element) => self.style_element(element, paint),
                node if node.is_blank() => Content::Empty,
                Node::Text(_) => paint.text_content(),
            });
        }

        // What is invisible is hidden in the largest pieces, so that the notes keep its structure.
        let is_slide = parent.name.is_empty();
        let must_stay =
            is_slide || is_one_of(&parent.name, "td th tr thead tbody") || parent.is_notes();
        let overall = contents.iter().copied().max().unwrap_or(Content::Empty);
        if overall == Content::Empty || (overall == Content::Invisible && !must_stay) {
            return overall;
        }

        for (node, content) in parent.children.iter_mut().zip(contents) {
            if content == Content::Invisible {
                let invisible = std::mem::replace(node, Node::Text(String::new()));
                *node = hide(vec![invisible]);
            }
        }
        Content::Visible
    }

    fn style_element(&mut self, element: &mut Element, inherited: Paint) -> Content {
        self.path.push(Identity::new(element));
        let style = self.compute_style(element);
        element.set("style", style.to_attribute());

        let paint = self.find_paint(element, &style, inherited);
        if is_one_of(&element.name, "x-math pre")
            && let Some(background) = paint.background
        {
            element.set(BACKGROUND, background.to_css());
        }

        let content = match element.name.as_str() {
            "x-math" => paint.text_content(),
            name if is_one_of(name, PICTURE_TAGS) => Content::Visible,
            _ => self.style_children(element, paint),
        };
        self.path.pop();
        content
    }

    /// Returns the colours of an element. In doubt, a colour is unknown, so the text is kept.
    fn find_paint(&self, element: &Element, style: &ComputedStyle, mut inherited: Paint) -> Paint {
        let floats = element.has_class("absolute") || element.style("position") == "absolute";
        let may_cover_picture = floats && self.has_picture;
        let is_fill_class = |class: &str| class.starts_with("bg-") && class != "bg-white";
        if may_cover_picture || element.has("bg") || element.classes().any(is_fill_class) {
            inherited.background = None;
        }

        // Highlighted code has colours of its own, which suit a dark box.
        if element.name == "pre" && !inherited.has_light_background() {
            inherited.text = None;
        }

        // Themes and steps have more colours than their rules tell.
        let mut paint = inherited.with(&style.all);
        let turns_invisible = paint.is_invisible() && !inherited.is_invisible();
        let is_deliberate = inherited.with(&style.own).is_invisible() && !is_step(element);
        if (turns_invisible && !is_deliberate) || element.has_class("bg-clip-text") {
            paint.text = None;
        }
        paint
    }

    /// Returns the style of the current element, with its variables resolved.
    fn compute_style(&self, element: &Element) -> ComputedStyle {
        let mut matches = self.match_rules();
        for declaration in inline_declarations(element) {
            matches.push(Match {
                declaration,
                precedence: Precedence::StyleAttribute,
                is_theme: false,
            });
        }
        matches.sort_by_key(|found| (found.declaration.is_important, found.precedence));

        let mut style = ComputedStyle::default();
        for found in matches {
            let mut declaration = found.declaration;
            let value = self.slide_sheet.resolve(&declaration.value);
            declaration.value = self.deck_sheet.resolve(value).to_string();

            let decides_visibility = is_one_of(&declaration.name, "display visibility opacity")
                && !is_one_of(&declaration.value, "flex grid");
            if !found.is_theme || decides_visibility {
                style.own.push(declaration.clone());
            }
            style.all.push(declaration);
        }
        style
    }

    /// Returns the declarations that the style sheets have for the current element.
    fn match_rules(&self) -> Vec<Match> {
        let slide = &self.path[0];
        let mut matches = Vec::new();
        for (sheet_index, sheet) in [self.deck_sheet, self.slide_sheet].iter().enumerate() {
            for rule in sheet.find_rules(&self.path) {
                let is_theme = rule.selector.marks().all(|mark| slide.marks.contains(mark));
                let precedence = Precedence::Rule {
                    specificity: rule.selector.specificity(),
                    sheet_index,
                    position: rule.position,
                };
                for declaration in rule.declarations.iter() {
                    if applies(declaration, &rule.selector, is_theme) {
                        matches.push(Match {
                            declaration: declaration.clone(),
                            precedence,
                            is_theme,
                        });
                    }
                }
            }
        }
        matches
    }
}

impl ComputedStyle {
    fn hides(&self) -> bool {
        self.all
            .iter()
            .any(|declaration| hides(&declaration.name, &declaration.value))
    }

    fn to_attribute(&self) -> String {
        self.own
            .iter()
            .flat_map(|declaration| [&declaration.name, ":", &declaration.value, ";"])
            .collect()
    }
}

impl Paint {
    /// Returns the colours that the content of a slide inherits.
    fn of_slide(tree: &Element, declarations: &[Declaration]) -> Paint {
        let paper = Paint {
            text: None,
            background: Some(Colour::WHITE),
        };
        let mut paint = paper.with(declarations);

        // If all of a slide seems invisible, its background comes from a theme that was not read.
        if paint.is_invisible() || tree.has_descendant(&is_background_image) {
            paint.background = None;
        }
        if paint.text.is_none() && paint.has_light_background() {
            paint.text = Some(Colour::BLACK);
        }
        paint
    }

    /// Returns the colours after some declarations have been applied.
    fn with(mut self, declarations: &[Declaration]) -> Paint {
        let value_of = |properties| strongest_value(declarations, properties);
        if let Some(value) = value_of("color -webkit-text-fill-color")
            && value != "currentcolor"
        {
            self.text = Colour::parse(value);
        }

        if let Some(value) = value_of("background background-color background-image") {
            let fill = match value {
                "currentcolor" => self.text,
                _ => Colour::parse(value),
            };
            self.background = fill.and_then(|fill| fill.over(self.background));
        }

        // Such letters are drawn with a gradient or an outline.
        if value_of("background-clip -webkit-background-clip") == Some("text")
            || value_of("-webkit-text-stroke").is_some()
        {
            self.text = None;
        }
        self
    }

    fn is_invisible(self) -> bool {
        self.text
            .is_some_and(|text| text.is_invisible_on(self.background))
    }

    fn has_light_background(self) -> bool {
        self.background.is_some_and(Colour::is_light)
    }

    /// Returns what text in these colours shows.
    fn text_content(self) -> Content {
        if self.is_invisible() {
            Content::Invisible
        } else {
            Content::Visible
        }
    }
}

/// Returns the value that wins among some properties, unless it only resets them.
fn strongest_value<'d>(declarations: &'d [Declaration], properties: &str) -> Option<&'d str> {
    let strongest = declarations
        .iter()
        .rfind(|declaration| is_one_of(&declaration.name, properties))?;
    match strongest.value.as_str() {
        "none" | "inherit" | "initial" | "unset" => None,
        value => Some(value),
    }
}

/// Whether a declaration counts for an element that its selector matches.
fn applies(declaration: &Declaration, selector: &Selector, is_theme: bool) -> bool {
    let Declaration { name, value, .. } = declaration;
    if selector.is_insertion {
        return name == "content";
    }
    if !selector.is_approximate {
        return true;
    }

    // A rule that only may match can hide an element, but does nothing else.
    let whitens = name == "color" && is_one_of(value, "transparent white #fff #ffffff");
    !is_theme && (hides(name, value) || whitens)
}

/// Returns the declarations that are written in the attributes of an element.
fn inline_declarations(element: &Element) -> Vec<Declaration> {
    let style = element.get("style");
    if element.name == "font" && element.has("color") {
        return parse_declarations(&format!("color:{};{style}", element.get("color")));
    }
    parse_declarations(style)
}

fn is_background_image(element: &Element) -> bool {
    let first_option = element.get("data-options").split(' ').next();
    first_option == Some("bg") || (element.name == "x-image" && is_one_of("bg", &element.text()))
}

fn hide(children: Vec<Node>) -> Node {
    let mut span = Element::new("span", children);
    span.set("hidden", "");
    Node::Element(span)
}
