//! Assembles a tree from the starts and ends of elements, and the words between them.
//!
//! Tags and highlights need not nest with the Markdown around them: `**a <u>b** c</u>`. An element
//! that is interrupted like this goes on with the next words, as it would in a browser.

use crate::caption::blocks;
use crate::caption::tree::{Kind, Marker, Node, Tree};
use crate::markdown::filler::strip_filler_chars;
use crate::markdown::markers::{self, Piece};

/// A tree that is being read.
#[derive(Default)]
pub(crate) struct TreeBuilder {
    /// The nodes that are complete and whose parent is not.
    nodes: Vec<Node>,
    /// The open elements, each with the index of its first child in `nodes`.
    open: Vec<(Kind, usize)>,
    /// The elements that go on with the next words, from the outermost.
    interrupted: Vec<Kind>,
    /// The spaces since the last node. They are dropped if the line ends here, which it may do only
    /// because an image has been taken out.
    spaces: String,
    /// Whether there has been a pause.
    pub has_pause: bool,
}

impl TreeBuilder {
    /// Begins an element.
    pub fn open(&mut self, kind: Kind) {
        self.prepare_for(&kind);
        self.open.push((kind, self.nodes.len()));
    }

    /// Adds a node without children.
    pub fn push(&mut self, kind: Kind) {
        let follows_break = self.last_child() == Some(&Kind::Break);
        match kind {
            Kind::Break if self.is_at_line_start() => return self.spaces.clear(),
            Kind::Break => self.spaces.clear(),
            // A pause has a line of its own only in the source.
            Kind::Marker(Marker::Pause) if follows_break => drop(self.nodes.pop()),
            _ => {}
        }
        self.has_pause |= kind == Kind::Marker(Marker::Pause);
        self.prepare_for(&kind);
        self.nodes.push(Node::new(kind, Vec::new()));
    }

    /// Adds a block that is written like running text. A paragraph goes on after it.
    pub fn push_block_amid_text(&mut self, block: Node) {
        let around = self.open.iter().rfind(|(kind, _)| kind.is_block());
        let is_in_paragraph = matches!(around, Some((Kind::Paragraph, _)));
        if is_in_paragraph {
            self.close_block();
        }
        self.prepare_for(&block.kind);
        self.nodes.push(block);
        if is_in_paragraph {
            self.open(Kind::Paragraph);
        }
    }

    /// Adds a text of the prepared Markdown, with the markers in it.
    pub fn push_text(&mut self, text: &str) {
        // Other spaces indent a line.
        if text.trim_ascii().is_empty() && self.spaces.is_empty() && self.is_at_line_start() {
            return;
        }
        if text.trim().is_empty() {
            return self.spaces.push_str(&strip_filler_chars(text));
        }

        for piece in markers::split_at_markers(text) {
            match piece {
                Piece::Words(words) => self.push_words(words),
                Piece::Highlight if self.is_open("mark") => {}
                Piece::Highlight => self.open(Kind::Styled("mark")),
                Piece::HighlightEnd => self.close_inline("mark"),
                Piece::Pause => self.push(Kind::Marker(Marker::Pause)),
                Piece::BoxStart(kind) => self.push(Kind::Marker(Marker::BoxStart(kind))),
                Piece::Column(width) => self.push(Kind::Marker(Marker::ColumnStart(width))),
                Piece::ColumnsEnd => self.push(Kind::Marker(Marker::ColumnsEnd)),
            }
        }
    }

    /// Ends the innermost element of running text with this tag, if one is open.
    pub fn close_inline(&mut self, tag: &str) {
        self.flush_spaces();
        if let Some(index) = self.interrupted.iter().rposition(|kind| kind.tag() == tag) {
            self.interrupted.remove(index);
        } else if self.is_open(tag) {
            self.interrupt_while(|kind| kind.tag() != tag);
            self.close_last();
        }
    }

    /// Ends the innermost block.
    pub fn close_block(&mut self) {
        if let Some((Kind::Paragraph, _)) = self.open.last() {
            self.spaces.clear();
            if self.last_child() == Some(&Kind::Break) {
                self.nodes.pop();
            }
        }
        self.flush_spaces();
        self.interrupt_while(|kind| !kind.is_block());
        self.close_last();
    }

    /// Ends a footnote, which has been opened as a quotation.
    pub fn close_footnote(&mut self, number: usize) {
        self.close_block();
        let content = self
            .nodes
            .pop()
            .map(|quote| quote.children)
            .unwrap_or_default();
        self.nodes.extend(blocks::build_footnote(number, content));
    }

    /// Whether the text so far has anything to read.
    pub fn has_words(&self) -> bool {
        let is_read = |kind: &Kind| match kind {
            Kind::Text(_) => !kind.is_blank(),
            kind => matches!(kind, Kind::Formula(_) | Kind::Code(_) | Kind::Diagram(_)),
        };
        self.nodes.iter().any(|node| node.has(&is_read))
    }

    /// Returns the tree.
    pub fn finish(mut self) -> Tree {
        self.flush_spaces();
        self.interrupt_while(|_| true);
        Tree(blocks::build_columns(self.nodes))
    }

    fn push_words(&mut self, words: &str) {
        // Any kind of running text will do here.
        self.prepare_for(&Kind::SoftBreak);
        let first_child = self.open.last().map_or(0, |(_, start)| *start);
        match self.nodes[first_child..]
            .last_mut()
            .map(|node| &mut node.kind)
        {
            Some(Kind::Text(before)) => before.push_str(words),
            _ => {
                let text = Kind::Text(words.to_string());
                self.nodes.push(Node::new(text, Vec::new()));
            }
        }
    }

    /// Adds the pending spaces. A block interrupts running text, and anything else resumes it.
    fn prepare_for(&mut self, kind: &Kind) {
        self.flush_spaces();
        if kind.is_block() {
            self.interrupt_while(|kind| !kind.is_block());
        } else {
            let start = self.nodes.len();
            let resumed = self.interrupted.drain(..).map(|kind| (kind, start));
            self.open.extend(resumed);
        }
    }

    fn flush_spaces(&mut self) {
        if !self.spaces.is_empty() {
            let spaces = std::mem::take(&mut self.spaces);
            self.push_words(&spaces);
        }
    }

    /// Closes open elements from the innermost, and remembers them so that they can be resumed.
    fn interrupt_while(&mut self, is_interrupted: impl Fn(&Kind) -> bool) {
        while let Some((kind, _)) = self.open.last()
            && is_interrupted(kind)
        {
            self.interrupted.insert(0, kind.clone());
            self.close_last();
        }
    }

    fn close_last(&mut self) {
        let Some((kind, start)) = self.open.pop() else {
            return;
        };
        if matches!(kind, Kind::Paragraph | Kind::Cell(_)) {
            self.interrupted.clear();
        }

        let is_line_marker = |node: &Node| match node.kind {
            Kind::Marker(marker) => !matches!(marker, Marker::BoxStart(_)),
            _ => false,
        };
        // Markers and images that have been taken out leave no empty paragraph behind.
        if kind == Kind::Paragraph && self.nodes[start..].iter().all(is_line_marker) {
            return;
        }
        let children = self.nodes.drain(start..).collect();
        self.nodes.push(match kind {
            Kind::Quote(_) => blocks::build_quote(children),
            kind => Node::new(kind, children),
        });
    }

    fn is_open(&self, tag: &str) -> bool {
        let open = self.open.iter().map(|(kind, _)| kind);
        open.chain(&self.interrupted).any(|kind| kind.tag() == tag)
    }

    fn last_child(&self) -> Option<&Kind> {
        let first_child = self.open.last().map_or(0, |(_, start)| *start);
        self.nodes[first_child..].last().map(|node| &node.kind)
    }

    fn is_at_line_start(&self) -> bool {
        match self.last_child() {
            Some(last) => *last == Kind::Break,
            None => matches!(self.open.last(), Some((Kind::Paragraph, _))),
        }
    }
}
