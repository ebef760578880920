//! Turns the tree of a slide into blocks, and records what has no equivalent in Synod.

mod code;
mod image_file;
mod image_label;
mod inline;
mod layout;
mod losses;
mod media;
mod paragraph;
mod steps;
mod table;

use crate::blocks::{Block, Inline, List, apply_style, strike_out, trim_line};
use crate::css::{self, Dimension, Length, StyleSheet};
use crate::dom::{Element, Node, is_one_of};
use crate::host::Host;
use crate::latex;
use crate::markup::Renderer;
use crate::source::{SourceDeck, SourceSlide};
use crate::style::TextStyle;
use crate::writer::write_single_line;

/// The maximum depth of lists and boxes, which is well below that of Synod.
const NESTING_MAX: usize = 5;
/// A list that starts at a higher number starts at 1 instead.
const LIST_START_MAX: u32 = 999_999;

/// What the elements around a node mean for it.
#[derive(Clone, Copy, Default)]
struct Context {
    /// The number of lists, boxes and columns around it. Only without any can columns begin.
    depth: usize,
    is_incremental: bool,
    is_in_notes: bool,
    /// The width that an element around it gives to images.
    image_width: Option<Length>,
}

impl Context {
    fn nested(self) -> Context {
        Context {
            depth: self.depth + 1,
            ..self
        }
    }

    fn can_nest(self) -> bool {
        self.depth < NESTING_MAX
    }

    /// Passes the width of a class such as `width-50` on to the images in its element.
    fn with_image_width_of(mut self, element: &Element) -> Context {
        if element.classes().any(|class| class.starts_with("width-")) {
            self.image_width = css::size(element, Dimension::Width);
        }
        self
    }

    /// Returns the context for the content of a block.
    fn inside(mut self, element: &Element) -> Context {
        if self.is_in_notes || element.has_class("nonincremental") {
            self.is_incremental = false;
        } else if element.name == "v-clicks" || element.has_class("incremental") {
            self.is_incremental = true;
        }
        self.with_image_width_of(element)
    }
}

/// The blocks of a slide.
pub struct SlideBlocks {
    /// What the audience sees.
    pub blocks: Vec<Block>,
    pub notes: Vec<Block>,
}

/// Converts the slides of one deck.
pub struct Converter<'a> {
    deck: &'a SourceDeck,
    host: &'a mut dyn Host,
    renderer: Renderer,
    styles: StyleSheet,
    /// The folder of the file that the current slide comes from.
    folder: String,
    /// The blocks that go to the end of the current slide.
    footnotes: Vec<Block>,
    notes: Vec<Block>,
    losses: Vec<String>,
}

impl<'a> Converter<'a> {
    /// Prepares the style sheets and the link definitions of a deck.
    pub fn new(deck: &'a SourceDeck, host: &'a mut dyn Host) -> Converter<'a> {
        Converter {
            deck,
            host,
            renderer: Renderer::new(deck),
            styles: StyleSheet::parse(&deck.css),
            folder: String::new(),
            footnotes: Vec::new(),
            notes: Vec::new(),
            losses: Vec::new(),
        }
    }

    /// Returns the blocks of a slide, and those of its notes.
    pub fn convert_slide(&mut self, slide: &SourceSlide) -> SlideBlocks {
        self.folder.clone_from(&slide.folder);
        let mut tree = self.renderer.parse(&slide.text);
        css::apply_styles(&self.styles, slide, &mut tree);
        let mut notes = self.renderer.parse(&slide.notes);
        self.remove_private_elements(&mut tree, &mut notes);
        self.record_slide_losses(slide, &tree);

        // The notes come first, because the hidden elements among them may define macros.
        let in_notes = Context {
            depth: 1,
            is_in_notes: true,
            ..Context::default()
        };
        self.notes = self.convert_nodes(&notes.children, in_notes);

        let on_slide = Context {
            is_incremental: self.deck.is_incremental,
            ..Context::default()
        };
        let mut blocks = self.convert_nodes(&tree.children, on_slide);
        blocks.append(&mut self.footnotes);
        SlideBlocks {
            blocks,
            notes: std::mem::take(&mut self.notes),
        }
    }

    /// Converts a line that is on no slide, such as the footer.
    pub fn convert_line(&mut self, markdown: &str) -> String {
        let context = Context {
            is_in_notes: true,
            ..Context::default()
        };
        let mut tree = self.renderer.parse(markdown);
        css::apply_styles(&self.styles, &SourceSlide::default(), &mut tree);
        self.remove_private_elements(&mut tree, &mut Element::default());
        separate_spans(&mut tree);
        let line = self.convert_inlines(&tree.children, context);
        write_single_line(&line).replace("<br>", " · ")
    }

    /// Moves notes and hidden elements to `notes`, so that no later step can show them.
    fn remove_private_elements(&mut self, parent: &mut Element, notes: &mut Element) {
        if let Some(note) = parent.attributes.get("data-notes") {
            notes.children.push(Node::Text(note.clone()));
        }

        for node in std::mem::take(&mut parent.children) {
            let Node::Element(mut element) = node else {
                parent.children.push(node);
                continue;
            };
            // Jupyter ends each heading with a link to itself.
            if is_one_of(&element.name, "script style") || element.has_class("anchor-link") {
                continue;
            }

            if element.is_notes() || css::is_hidden(&element) {
                self.move_to_notes(element, parent, notes);
            } else {
                self.remove_private_elements(&mut element, notes);
                parent.children.push(Node::Element(element));
            }
        }
    }

    fn move_to_notes(&mut self, element: Element, parent: &mut Element, notes: &mut Element) {
        if !element.is_notes() && !latex::defines_macros(&element.text()) {
            self.record_loss("hidden content has been moved to the notes");
        }

        // Without the cell, those after it would move to other columns.
        if is_one_of(&element.name, "td th") {
            let empty_cell = Element::new(&element.name, Vec::new());
            parent.children.push(Node::Element(empty_cell));
        }

        let content = Element::new("div", element.children);
        notes.children.push(Node::Element(content));
    }

    /// Converts siblings. Running text is collected in a line until a block ends it.
    fn convert_nodes(&mut self, nodes: &[Node], context: Context) -> Vec<Block> {
        let is_column = |node: &Node| layout::as_column(node).is_some();
        let mut blocks = Vec::new();
        let mut line = Vec::new();
        let mut rest = nodes;
        while let Some((node, after)) = rest.split_first() {
            // Adjacent columns form a grid, even without an element around them.
            if is_column(node) {
                let n_cells = rest
                    .iter()
                    .take_while(|sibling| is_column(sibling) || sibling.is_blank())
                    .count();
                paragraph::flush(&mut line, &mut blocks);
                blocks.extend(self.convert_grid(&rest[..n_cells], &[], context));
                rest = &rest[n_cells..];
                continue;
            }

            match node {
                // A pause here would tear the sentence apart, so all of it appears at once.
                Node::Element(element) if paragraph::is_step_inside_line(element, after) => {
                    if line.iter().all(Inline::is_blank) && !context.is_in_notes {
                        blocks.push(Block::Pause);
                    }
                    line.extend(self.convert_inlines(std::slice::from_ref(node), context));
                }
                Node::Element(element) if paragraph::ends_paragraph(element, &line) => {
                    paragraph::flush(&mut line, &mut blocks);
                    blocks.extend(self.convert_element(element, context));
                }
                _ => line.extend(self.convert_inlines(std::slice::from_ref(node), context)),
            }
            rest = after;
        }
        paragraph::flush(&mut line, &mut blocks);
        blocks
    }

    fn convert_element(&mut self, element: &Element, context: Context) -> Vec<Block> {
        self.record_element_losses(element);
        let mut blocks = self.convert_by_tag(element, context.inside(element));

        let is_step = css::is_step(element) || element.name == "x-pause";
        if is_step && !context.is_in_notes {
            blocks.insert(0, Block::Pause);
        }

        if css::is_struck(element) {
            strike_out(&mut blocks);
            if element.name == "pre" || element.has_descendant(&|inner| inner.name == "pre") {
                self.record_loss("a block of code is no longer struck out");
            }
        }
        blocks
    }

    fn convert_by_tag(&mut self, element: &Element, context: Context) -> Vec<Block> {
        if let Some(level) = heading_level(element) {
            let line = trim_line(self.convert_inlines(&element.children, context));
            if line.is_empty() {
                return Vec::new();
            }
            return vec![Block::Heading(level, line)];
        }

        match element.name.as_str() {
            "ul" | "ol" if context.can_nest() => vec![self.convert_list(element, context)],
            "blockquote" if context.can_nest() => self.convert_quote(element, context),
            "pre" => self.convert_code(element, context),
            "table" => self.convert_table(element, context),
            "img" | "x-image" => self.convert_figure(element, context),
            _ => self.convert_container(element, context),
        }
    }

    /// Converts an element whose meaning lies in its classes.
    fn convert_container(&mut self, element: &Element, context: Context) -> Vec<Block> {
        if element.name == "figcaption" || element.has_class("caption") {
            let line = self.convert_inlines(&element.children, context);
            return vec![Block::Caption(trim_line(line))];
        }
        if css::is_footnote(element) && !context.is_in_notes {
            let mut blocks = self.convert_nodes(&element.children, context.nested());
            apply_style(&mut blocks, TextStyle::Small);
            self.footnotes.extend(blocks);
            return Vec::new();
        }
        if context.can_nest()
            && element.name != "li"
            && let Some(kind) = css::box_kind(element)
        {
            return self.convert_box(element, kind, context);
        }

        let mut blocks = match css::grid_columns(element) {
            Some(widths) => self.convert_grid(&element.children, &widths, context),
            None if element.name == "v-clicks" => self.convert_steps(element, context),
            None => self.convert_nodes(&element.children, context),
        };

        let mut styles = inline::find_styles(element);
        if styles.is_empty() {
            styles.extend(implied_style(element, &blocks, context));
        }
        for style in styles {
            apply_style(&mut blocks, style);
        }
        blocks
    }

    /// Converts an element each of whose children is a step.
    fn convert_steps(&mut self, element: &Element, context: Context) -> Vec<Block> {
        let mut blocks = Vec::new();
        for block in self.convert_nodes(&element.children, context) {
            // The items of a list are steps already.
            if !matches!(block, Block::List(_) | Block::Pause) {
                blocks.push(Block::Pause);
            }
            blocks.push(block);
        }
        blocks
    }

    fn convert_list(&mut self, list: &Element, context: Context) -> Block {
        let inner = Context {
            is_incremental: false,
            ..context.nested()
        };
        let children = list.children.iter().filter(|child| !child.is_blank());
        let mut items: Vec<Vec<Block>> = Vec::new();
        for child in children {
            let blocks = self.convert_nodes(std::slice::from_ref(child), inner);
            match (child, items.last_mut()) {
                // People write a nested list beside the item that it belongs to.
                (Node::Element(nested), Some(above)) if is_one_of(&nested.name, "ul ol") => {
                    above.extend(blocks);
                }
                _ => items.push(blocks),
            }
        }

        let start = match list.get("start").parse() {
            Ok(start) if start <= LIST_START_MAX => start,
            _ => 1,
        };
        Block::List(List {
            start: (list.name == "ol").then_some(start),
            items,
            is_incremental: context.is_incremental,
        })
    }
}

/// Returns the style that stands for the role or the font size of an element with these blocks.
fn implied_style(element: &Element, blocks: &[Block], context: Context) -> Option<TextStyle> {
    let is_term = is_one_of(&element.name, "dt summary");
    let is_subtitle =
        context.depth > 0 && element.has_class("text-lg text-xl text-2xl") && blocks.len() == 1;
    if is_term || is_subtitle {
        return Some(TextStyle::Bold);
    }

    let is_faded = element.get("class").contains("opacity-");
    let is_small = element.has_class("text-xs tiny") || (element.has_class("text-sm") && is_faded);
    is_small.then_some(TextStyle::Small)
}

fn heading_level(element: &Element) -> Option<u8> {
    element.name.strip_prefix('h')?.parse().ok()
}

/// Puts a separator between the parts of a footer that touch, which only its styles set apart.
fn separate_spans(parent: &mut Element) {
    let (mut previous_text, mut previous_name) = (String::new(), String::new());
    for mut node in std::mem::take(&mut parent.children) {
        let (text, name) = match &mut node {
            Node::Text(text) => (text.clone(), String::new()),
            Node::Element(element) => {
                separate_spans(element);
                (element.text(), element.name.clone())
            }
        };
        if !text.is_empty() {
            // A span may also colour the first letter of a word.
            let begins_part = text.starts_with(|ch: char| ch.is_uppercase() || ch.is_numeric())
                || (text.starts_with(|ch: char| ch.is_alphabetic() || "©@#".contains(ch))
                    && name == previous_name);
            let ends_part =
                previous_text.ends_with(|ch: char| ch.is_alphanumeric() || ").!?".contains(ch));
            if ends_part && begins_part && (name == "span" || previous_name == "span") {
                parent.children.push(Node::Text(" · ".to_string()));
            }
            (previous_text, previous_name) = (text, name);
        }
        parent.children.push(node);
    }
}
