//! The tree into which a text is parsed, and the questions that it answers.

use crate::code::CodeBlock;
use crate::code::highlight::html_to_plain_text;

/// A parsed text. It has blocks at the top, or running text if it is a single line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tree(pub Vec<Node>);

/// A part of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// What it is.
    pub kind: Kind,
    /// The step at which it appears; 0 if it appears with the block around it.
    pub step: usize,
    /// Its parts.
    pub children: Vec<Node>,
}

/// The kinds of nodes: first those of running text, then the blocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Words.
    Text(String),
    /// The end of a line on the page.
    Break,
    /// The end of a line that is only a space on the page.
    SoftBreak,
    /// Words in a tag without attributes, such as `strong` or `code`.
    Styled(&'static str),
    /// Words in the colour of a role, with its CSS class.
    Role(&'static str),
    /// A link, with its target.
    Link(String),
    /// A link to a deck that is not published with this one.
    DisabledLink(String),
    /// The number of a footnote.
    FootnoteMark(usize),
    /// A formula.
    Formula(Box<ConvertedFormula>),
    /// An image that stays where it is written.
    Image(Box<LoadedImage>),
    /// A mark that says how to arrange the nodes around it, and is not shown.
    Marker(Marker),

    /// A paragraph.
    Paragraph,
    /// The one level of headings below the title of a slide.
    Heading,
    /// A horizontal line.
    Rule,
    /// A quotation, or a box if it has a kind.
    Quote(Option<&'static str>),
    /// The first line of a box.
    BoxTitle,
    /// A list, with the number of its first item if they have numbers.
    List(Option<u64>),
    /// An item of a list. In a list without blank lines, it holds running text.
    Item,
    /// A table.
    Table,
    /// The first row of a table.
    HeadRow,
    /// Any other row.
    Row,
    /// A cell, with the CSS class that aligns it.
    Cell(Option<&'static str>),
    /// A block of code.
    Code(Box<CodeBlock>),
    /// A sequence diagram. Its child is the text below it, if it has one.
    Diagram(Box<DiagramFigure>),
    /// Columns side by side.
    Columns,
    /// One of them, with its share of the width.
    Column(Option<u32>),
}

/// The markup that Markdown itself does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Marker {
    /// The next block appears at the next step.
    Pause,
    /// Makes a box of this kind of the quotation that it begins.
    BoxStart(&'static str),
    /// Begins a column, perhaps with a width in percent.
    ColumnStart(Option<u32>),
    /// Ends the columns.
    ColumnsEnd,
}

/// A formula that has been converted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConvertedFormula {
    /// Its `<math>` element.
    pub mathml: String,
    /// Whether it stands on a line of its own.
    pub is_block: bool,
}

/// A sequence diagram that has been parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramFigure {
    /// Its participants and messages.
    pub diagram: mermaid::diagram::Diagram,
    /// The number of steps before its first message, if its text appears in steps.
    pub n_steps_before: Option<usize>,
    /// The side of the slide's text on which the author wants it: `left` or `right`.
    pub side: Option<&'static str>,
    /// The width that it gets there, in percent.
    pub width: Option<u32>,
}

/// An image that has been loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadedImage {
    /// Its `<img>`.
    pub image: String,
    /// The words below it; may be empty.
    pub title: String,
    /// The CSS that gives it a width within the text.
    pub sizing: Option<String>,
}

impl Tree {
    /// Whether it has such a node, at any depth.
    pub fn has(&self, is_wanted: impl Fn(&Kind) -> bool) -> bool {
        self.0.iter().any(|node| node.has(&is_wanted))
    }

    /// Calls `visit` with each node, in the order of the text.
    pub fn for_each<'t>(&'t self, mut visit: impl FnMut(&'t Node)) {
        walk_nodes(&self.0, &mut visit);
    }

    /// Returns the text without markup.
    pub(crate) fn to_plain_text(&self, capacity: usize) -> String {
        nodes_to_plain_text(&self.0, capacity)
    }

    /// Changes the target of each link, or disables it. Returns whether anything has changed.
    pub(crate) fn change_links(&mut self, change: &impl Fn(&str) -> Option<String>) -> bool {
        fn walk(nodes: &mut [Node], change: &impl Fn(&str) -> Option<String>) -> bool {
            let mut has_changed = false;
            for node in nodes {
                if let Kind::Link(target) = &mut node.kind {
                    let changed = change(target);
                    has_changed |= changed.as_ref() != Some(target);
                    let old = std::mem::take(target);
                    node.kind = changed.map_or(Kind::DisabledLink(old), Kind::Link);
                }
                has_changed |= walk(&mut node.children, change);
            }
            has_changed
        }
        walk(&mut self.0, change)
    }
}

/// Calls `visit` with each of these nodes and their parts, in the order of the text.
pub fn walk_nodes<'t>(nodes: &'t [Node], visit: &mut impl FnMut(&'t Node)) {
    for node in nodes {
        visit(node);
        walk_nodes(&node.children, visit);
    }
}

/// Returns the text of these nodes without markup.
pub fn nodes_to_plain_text(nodes: &[Node], capacity: usize) -> String {
    let mut text = String::with_capacity(capacity);
    for node in nodes {
        node.push_plain_text(&mut text);
    }
    text.truncate(text.trim_end().len());
    text.drain(..text.len() - text.trim_start().len());
    text
}

impl Node {
    /// Creates a node that is there from the start.
    pub(crate) fn new(kind: Kind, children: Vec<Node>) -> Node {
        Node {
            kind,
            step: 0,
            children,
        }
    }

    /// Whether it is such a node, or has one at any depth.
    pub fn has(&self, is_wanted: &impl Fn(&Kind) -> bool) -> bool {
        is_wanted(&self.kind) || self.children.iter().any(|child| child.has(is_wanted))
    }

    /// Returns its words if they are bold and have no other markup.
    pub fn as_bold_text(&self) -> Option<&str> {
        match (&self.kind, self.children.as_slice()) {
            (Kind::Styled("strong"), [only]) => only.kind.as_text(),
            _ => None,
        }
    }

    /// Whether it is a paragraph of nothing but images, of which the first has a width.
    pub(crate) fn is_row_of_figures(&self) -> bool {
        if self.kind != Kind::Paragraph {
            return false;
        }

        let kinds = self.children.iter().map(|child| &child.kind);
        let mut parts = kinds.filter(|kind| !kind.is_blank());
        let Some(Kind::Image(first)) = parts.next() else {
            return false;
        };
        first.sizing.is_some() && parts.all(|kind| matches!(kind, Kind::Image(_)))
    }

    fn push_plain_text(&self, text: &mut String) {
        // In an item, a block can follow running text directly.
        if self.kind.is_block() && text.ends_with(|last: char| !last.is_whitespace()) {
            text.push(' ');
        }
        for (index, child) in (0..).zip(&self.children) {
            // A list that begins elsewhere than at 1 keeps its numbers, because they may be
            // content: `1998. Lamport`.
            if let Kind::List(Some(first @ (0 | 2..))) = self.kind {
                text.push_str(&format!("{}. ", first + index));
            }
            child.push_plain_text(text);
        }
        match &self.kind {
            Kind::Text(words) => text.push_str(words),
            Kind::Formula(formula) => text.push_str(&html_to_plain_text(&formula.mathml)),
            Kind::Code(code) => text.push_str(&code.source),
            Kind::Diagram(figure) => text.push_str(&figure.diagram.describe_steps().join("\n")),
            Kind::HeadRow | Kind::Row => text.push('\n'),
            Kind::Break | Kind::SoftBreak | Kind::Item | Kind::Cell(_) => text.push(' '),
            Kind::Paragraph | Kind::Heading | Kind::BoxTitle => text.push(' '),
            _ => {}
        }
    }
}

impl Kind {
    /// Returns the name of its HTML element, which is empty if it has none.
    pub(crate) fn tag(&self) -> &'static str {
        match self {
            Kind::Text(_) | Kind::SoftBreak | Kind::Marker(_) => "",
            Kind::Break => "br",
            Kind::Styled(tag) => tag,
            Kind::Role(_) => "span",
            Kind::Link(_) | Kind::DisabledLink(_) => "a",
            Kind::FootnoteMark(_) => "sup",
            Kind::Formula(_) => "math",
            Kind::Image(_) => "img",
            Kind::Paragraph | Kind::BoxTitle => "p",
            Kind::Heading => "h2",
            Kind::Rule => "hr",
            Kind::Quote(_) => "blockquote",
            Kind::List(None) => "ul",
            Kind::List(Some(_)) => "ol",
            Kind::Item => "li",
            Kind::Table => "table",
            Kind::HeadRow | Kind::Row => "tr",
            Kind::Cell(_) => "td",
            Kind::Code(_) => "pre",
            Kind::Columns | Kind::Column(_) | Kind::Diagram(_) => "div",
        }
    }

    /// Whether it is not a part of running text.
    pub fn is_block(&self) -> bool {
        use Kind::{Break, DisabledLink, FootnoteMark, Link, Role, SoftBreak, Styled, Text};
        let is_words = matches!(self, Text(_) | Styled(_) | Role(_) | Break | SoftBreak);
        let is_reference = matches!(self, Link(_) | DisabledLink(_) | FootnoteMark(_));
        let is_object = matches!(self, Kind::Formula(_) | Kind::Image(_) | Kind::Marker(_));
        !(is_words || is_reference || is_object)
    }

    /// Whether it is only spaces or the end of a line.
    pub fn is_blank(&self) -> bool {
        matches!(self, Kind::Break | Kind::SoftBreak)
            || self.as_text().is_some_and(|words| words.trim().is_empty())
    }

    /// Returns its words if it is a text.
    pub fn as_text(&self) -> Option<&str> {
        match self {
            Kind::Text(words) => Some(words),
            _ => None,
        }
    }
}
