//! Parses HTML into a tree.
//!
//! A browser's rules for building the tree do not fit: components of Vue close themselves, and the
//! tags that stand for the syntax of other programs can be anywhere.

use crate::text::normalize;
use crate::text::strip_around;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use html5ever::tendril::StrTendril;
use html5ever::tokenizer::states::RawKind;
use html5ever::tokenizer::{
    BufferQueue, Tag, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The maximum depth of the tree. Deeper elements become siblings, which bounds all recursion.
const DEPTH_MAX: usize = 48;
const VOID_TAGS: &str = "br col embed hr img input link meta source track wbr";
const BLOCK_TAGS: &str = "article aside blockquote center dd details div dl dt figcaption figure \
    footer h1 h2 h3 h4 h5 h6 header hr li main nav ol p pre section summary table tbody td \
    template tfoot th thead tr ul caption v-clicks x-column x-columns";

/// A part of a document.
#[derive(Clone, Debug)]
pub enum Node {
    Text(String),
    Element(Element),
}

/// An element, with its name and those of its attributes in lower case.
#[derive(Clone, Debug, Default)]
pub struct Element {
    pub name: String,
    pub attributes: BTreeMap<String, String>,
    pub children: Vec<Node>,
}

/// Whether `word` is one of the words in `list`, which are separated by spaces.
pub fn is_one_of(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Whether elements of this name end a paragraph.
pub fn is_block_tag(name: &str) -> bool {
    is_one_of(name, BLOCK_TAGS)
}

impl Element {
    /// Returns an element without attributes.
    pub fn new(name: &str, children: Vec<Node>) -> Element {
        Element {
            name: name.to_string(),
            attributes: BTreeMap::new(),
            children,
        }
    }

    /// Parses a text into the children of an element without a name.
    pub fn parse(html: &str) -> Element {
        let input = BufferQueue::default();
        input.push_back(StrTendril::from_slice(html));
        let stack = vec![Element::default()];
        let sink = Sink {
            open: RefCell::new(OpenElements { stack }),
        };
        let tokenizer = Tokenizer::new(sink, TokenizerOpts::default());

        // The sink never suspends the tokenizer, so one call consumes all input.
        let _ = tokenizer.feed(&input);
        tokenizer.end();

        let mut open = tokenizer.sink.open.into_inner();
        open.close_from(1);
        open.stack.pop().unwrap_or_default()
    }

    /// Parses a single start tag.
    pub fn parse_tag(tag: &str) -> Element {
        Element::parse(tag)
            .elements()
            .next()
            .cloned()
            .unwrap_or_default()
    }

    /// Returns the value of an attribute, or nothing.
    pub fn get(&self, attribute: &str) -> &str {
        self.attributes.get(attribute).map_or("", String::as_str)
    }

    /// Sets the value of an attribute.
    pub fn set(&mut self, attribute: &str, value: impl Into<String>) {
        self.attributes.insert(attribute.to_string(), value.into());
    }

    /// Whether it has an attribute, even an empty one.
    pub fn has(&self, attribute: &str) -> bool {
        self.attributes.contains_key(attribute)
    }

    /// Returns the words of its `class`.
    pub fn classes(&self) -> impl Iterator<Item = &str> {
        self.get("class").split_whitespace()
    }

    /// Whether it has one of the classes in `list`.
    pub fn has_class(&self, list: &str) -> bool {
        self.classes().any(|class| is_one_of(class, list))
    }

    /// Returns the value of a property in its `style`, or nothing.
    pub fn style(&self, property: &str) -> &str {
        // The last declaration wins.
        for declaration in self.get("style").rsplit(';') {
            if let Some((name, value)) = declaration.split_once(':')
                && name.trim() == property
            {
                return value.trim().trim_end_matches("!important").trim();
            }
        }
        ""
    }

    /// Returns the children that are elements.
    pub fn elements(&self) -> impl Iterator<Item = &Element> {
        self.children.iter().filter_map(|node| match node {
            Node::Element(element) => Some(element),
            Node::Text(_) => None,
        })
    }

    /// Whether any element inside it passes a test.
    pub fn has_descendant(&self, test: &dyn Fn(&Element) -> bool) -> bool {
        self.elements()
            .any(|child| test(child) || child.has_descendant(test))
    }

    /// Returns all text in it, including the source of formulas.
    pub fn text(&self) -> String {
        let mut output = String::new();
        for node in &self.children {
            match node {
                Node::Text(text) => output += text,
                Node::Element(element) if element.name == "br" => output.push('\n'),
                Node::Element(element) => {
                    output += element.get("tex");
                    output += &element.text();
                }
            }
        }
        output
    }

    /// Whether it is an image, written in HTML or in Markdown.
    pub fn is_image(&self) -> bool {
        is_one_of(&self.name, "img x-image")
    }

    /// Whether it holds speaker notes.
    pub fn is_notes(&self) -> bool {
        self.has_class("notes speaker-notes")
    }

    /// Adds to its classes and its style, and replaces other attributes.
    fn add_attributes(&mut self, attributes: BTreeMap<String, String>) {
        for (name, value) in attributes {
            let merged = match self.attributes.get(&name) {
                Some(old) if name == "class" => format!("{old} {value}"),
                Some(old) if name == "style" => format!("{old};{value}"),
                _ => value,
            };
            self.attributes.insert(name, merged);
        }
    }
}

impl Node {
    /// Whether it is only white space.
    pub fn is_blank(&self) -> bool {
        matches!(self, Node::Text(text) if text.trim().is_empty())
    }
}

/// Builds the tree from the tokens of html5ever.
struct Sink {
    open: RefCell<OpenElements>,
}

impl TokenSink for Sink {
    type Handle = ();

    fn process_token(&self, token: Token, _: u64) -> TokenSinkResult<()> {
        let mut open = self.open.borrow_mut();
        match token {
            Token::CharacterTokens(text) => open.append(Node::Text(normalize(&text))),
            Token::TagToken(tag) if tag.kind == TagKind::EndTag => open.close(&tag.name, ""),
            Token::TagToken(tag) => {
                open.start(&tag);
                if is_one_of(&tag.name, "script style") && !tag.self_closing {
                    return TokenSinkResult::RawData(RawKind::Rawtext);
                }
            }
            _ => {}
        }
        TokenSinkResult::Continue
    }
}

/// The elements that are open, beginning with the root.
struct OpenElements {
    stack: Vec<Element>,
}

/// Returns the content of an element that has it as Markdown in an attribute, as the cells of
/// Quarto's generated tables do.
fn render_quarto_attribute(element: &Element) -> Option<Vec<Node>> {
    let markdown = match element.attributes.get("data-qmd-base64") {
        Some(encoded) => String::from_utf8(BASE64_STANDARD.decode(encoded).ok()?).ok()?,
        None => element.attributes.get("data-qmd")?.clone(),
    };
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, pulldown_cmark::Parser::new(&markdown));
    let inner = strip_around(html.trim(), "<p>", "</p>").unwrap_or(&html);
    Some(Element::parse(inner).children)
}

impl OpenElements {
    fn append(&mut self, node: Node) {
        let Some(parent) = self.stack.last_mut() else {
            return;
        };
        match (parent.children.last_mut(), node) {
            (Some(Node::Text(text)), Node::Text(more)) => text.push_str(&more),
            (_, node) => parent.children.push(node),
        }
    }

    fn start(&mut self, tag: &Tag) {
        let mut element = Element::new(&tag.name, Vec::new());
        for attribute in &tag.attrs {
            element.set(&attribute.name.local, normalize(&attribute.value));
        }
        if element.name == "x-attributes" {
            self.attach(element.attributes);
            return;
        }
        element.children = render_quarto_attribute(&element).unwrap_or_default();
        self.close_implied(&element.name);

        // Notes may be one level deeper, or their content would end up on the slide.
        let is_too_deep = self.stack.len() >= DEPTH_MAX + usize::from(element.is_notes());
        if tag.self_closing || is_one_of(&tag.name, VOID_TAGS) || is_too_deep {
            self.append(Node::Element(element));
        } else {
            self.stack.push(element);
        }
    }

    /// Closes the elements whose end tag may be left out before a start tag with this name.
    fn close_implied(&mut self, name: &str) {
        let is_in_paragraph = self.stack.last().is_some_and(|parent| parent.name == "p");
        match name {
            "li" => self.close("li", "ul ol"),
            "tr" => self.close("tr", "table"),
            "td" | "th" => {
                self.close("td", "tr table");
                self.close("th", "tr table");
            }
            _ if is_in_paragraph && is_block_tag(name) => self.close("p", ""),
            _ => {}
        }
    }

    /// Gives attributes to the element just before them, or else to the one around them.
    fn attach(&mut self, attributes: BTreeMap<String, String>) {
        // Markdown wraps attributes on a line of their own in a paragraph, which does not count.
        let is_own_paragraph = |open: &Element| open.name == "p" && open.children.is_empty();
        let n_skipped = usize::from(self.stack.last().is_some_and(is_own_paragraph));
        let Some(parent) = self.stack.iter_mut().nth_back(n_skipped) else {
            return;
        };

        let is_adjacent = !parent.children.last().is_some_and(Node::is_blank);
        match parent.children.iter_mut().rfind(|node| !node.is_blank()) {
            Some(Node::Element(last))
                if is_adjacent || is_block_tag(&last.name) || last.name == "img" =>
            {
                last.add_attributes(attributes);
            }
            _ => parent.add_attributes(attributes),
        }
    }

    /// Closes the innermost element with this name, unless one of `limits` is inside it. Notes end
    /// only with their own tag, so that a stray one cannot put them on the slide.
    fn close(&mut self, name: &str, limits: &str) {
        for (index, open) in self.stack.iter().enumerate().rev() {
            if open.name == name {
                self.close_from(index);
                return;
            }
            let bounds_paragraph = name == "p" && is_block_tag(&open.name);
            if open.is_notes() || is_one_of(&open.name, limits) || bounds_paragraph {
                return;
            }
        }
    }

    /// Closes the element at `index` and all inside it. The root stays open.
    fn close_from(&mut self, index: usize) {
        while self.stack.len() > index.max(1) {
            let element = self.stack.pop().unwrap_or_default();
            self.append(Node::Element(element));
        }
    }
}
