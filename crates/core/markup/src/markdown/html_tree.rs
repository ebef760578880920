//! Turns HTML into a tree as a browser does, which supplies missing tags and repairs the nesting.

use crate::markdown::html_tags::FoundTag;
use html5ever::tendril::{StrTendril, TendrilSink};
use html5ever::tree_builder::{ElementFlags, NodeOrText, QuirksMode, TreeSink};
use html5ever::{Attribute, ParseOpts, QualName};
use std::borrow::Cow;
use std::cell::{Ref, RefCell};

/// The index of the document itself.
pub(crate) const ROOT: usize = 0;

/// The attribute in which a start tag has its index among those of its cell.
pub(crate) const SOURCE_ATTRIBUTE: &str = "data-synod-source";

/// An element or a text. Nodes refer to each other by their indices.
#[derive(Default)]
pub(crate) struct HtmlNode {
    /// The start tag of an element, without a range.
    pub tag: FoundTag,
    /// Empty in an element.
    pub text: String,
    pub children: Vec<usize>,
    /// The index of the tag that has begun it, unless the parser has supplied it.
    pub source: Option<usize>,
    pub mark: Mark,
    parent: Option<usize>,
    name: Option<QualName>,
}

/// What [`prune`] does with a node. Until then it stays, because a hidden row or column still
/// decides where other cells are.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Mark {
    #[default]
    Kept,
    Removed,
}

impl HtmlNode {
    pub fn from_tag(tag: FoundTag) -> HtmlNode {
        let source = tag.attribute(SOURCE_ATTRIBUTE);
        HtmlNode {
            source: source.and_then(|index| index.parse().ok()),
            tag,
            ..HtmlNode::default()
        }
    }
}

/// Parses the content of a page's body.
pub(crate) fn parse_html(html: &str) -> Vec<HtmlNode> {
    let nodes = Nodes(RefCell::new(vec![HtmlNode::default()]));
    html5ever::parse_document(nodes, ParseOpts::default())
        .one(format!("<!doctype html><body>{html}"))
}

/// Returns the text in a node, with its line breaks.
pub(crate) fn collect_text(nodes: &[HtmlNode], node: &HtmlNode) -> String {
    let mut text = String::new();
    let mut pending = vec![node];
    while let Some(node) = pending.pop() {
        if node.tag.name == "br" || (node.tag.is_among("div p") && !text.ends_with('\n')) {
            text.push('\n');
        }
        text += &node.text;
        pending.extend(node.children.iter().rev().map(|child| &nodes[*child]));
    }
    text
}

/// Lists a node and all that are in it.
pub(crate) fn list_descendants(nodes: &[HtmlNode], node: usize) -> Vec<usize> {
    let mut found = vec![node];
    let mut n_visited = 0;
    while let Some(&next) = found.get(n_visited) {
        found.extend(&nodes[next].children);
        n_visited += 1;
    }
    found
}

/// If the tree has more levels than this, returns the index of the innermost tag on the way there.
pub(crate) fn find_too_deep_tag(nodes: &[HtmlNode], depth_max: usize) -> Option<usize> {
    let mut pending = vec![(ROOT, 0, 0)];
    while let Some((index, depth, outer_source)) = pending.pop() {
        let source = nodes[index].source.unwrap_or(outer_source);
        if depth > depth_max {
            return Some(source);
        }
        let children = nodes[index].children.iter().rev();
        pending.extend(children.map(|child| (*child, depth + 1, source)));
    }
    None
}

/// Returns for each node whether it or a node in it passes a test.
pub(crate) fn find_ancestors(nodes: &[HtmlNode], test: impl Fn(usize) -> bool) -> Vec<bool> {
    let mut is_found = vec![false; nodes.len()];
    // In this order, children come before their parents.
    for node in list_descendants(nodes, ROOT).into_iter().rev() {
        is_found[node] = test(node) || nodes[node].children.iter().any(|child| is_found[*child]);
    }
    is_found
}

/// Takes the nodes that are marked as removed out of the tree, and joins the texts around them.
pub(crate) fn prune(nodes: &mut [HtmlNode]) {
    for parent in list_descendants(nodes, ROOT) {
        let mut kept: Vec<usize> = Vec::new();
        for child in std::mem::take(&mut nodes[parent].children) {
            let is_text = |node: &usize| nodes[*node].tag.name.is_empty();
            match kept.last().copied().filter(is_text) {
                _ if nodes[child].mark == Mark::Removed => {}
                Some(previous) if is_text(&child) => {
                    let text = std::mem::take(&mut nodes[child].text);
                    nodes[previous].text += &text;
                }
                _ => kept.push(child),
            }
        }
        nodes[parent].children = kept;
    }
}

struct Nodes(RefCell<Vec<HtmlNode>>);

impl Nodes {
    fn add(&self, node: HtmlNode) -> usize {
        let mut nodes = self.0.borrow_mut();
        nodes.push(node);
        nodes.len() - 1
    }

    /// Inserts a child before `sibling`, or else at the end. Neighbouring texts are joined.
    fn insert(&self, parent: usize, sibling: Option<usize>, child: NodeOrText<usize>) {
        let mut nodes = self.0.borrow_mut();
        let children = &nodes[parent].children;
        let position = sibling
            .and_then(|sibling| children.iter().rposition(|child| *child == sibling))
            .unwrap_or(children.len());
        let previous = children[..position].last().copied();

        let child = match child {
            NodeOrText::AppendNode(node) => node,
            NodeOrText::AppendText(text) => {
                if let Some(previous) = previous.filter(|node| nodes[*node].name.is_none()) {
                    return nodes[previous].text.push_str(&text);
                }
                nodes.push(HtmlNode {
                    text: text.to_string(),
                    ..HtmlNode::default()
                });
                nodes.len() - 1
            }
        };
        nodes[child].parent = Some(parent);
        nodes[parent].children.insert(position, child);
    }
}

impl TreeSink for Nodes {
    type Handle = usize;
    type Output = Vec<HtmlNode>;
    type ElemName<'a> = Ref<'a, QualName>;

    fn finish(self) -> Vec<HtmlNode> {
        self.0.into_inner()
    }

    fn get_document(&self) -> usize {
        ROOT
    }

    fn elem_name<'a>(&'a self, target: &'a usize) -> Ref<'a, QualName> {
        Ref::map(self.0.borrow(), |nodes| {
            nodes[*target].name.as_ref().expect("it is an element")
        })
    }

    fn create_element(&self, name: QualName, attributes: Vec<Attribute>, _: ElementFlags) -> usize {
        let tag = FoundTag {
            name: name.local.to_string(),
            attributes,
            ..FoundTag::default()
        };
        self.add(HtmlNode {
            name: Some(name),
            ..HtmlNode::from_tag(tag)
        })
    }

    fn create_comment(&self, _: StrTendril) -> usize {
        self.add(HtmlNode::default())
    }

    fn create_pi(&self, _: StrTendril, _: StrTendril) -> usize {
        self.add(HtmlNode::default())
    }

    fn append(&self, parent: &usize, child: NodeOrText<usize>) {
        self.insert(*parent, None, child);
    }

    fn append_before_sibling(&self, sibling: &usize, child: NodeOrText<usize>) {
        self.append_based_on_parent_node(sibling, &ROOT, child);
    }

    fn append_based_on_parent_node(
        &self,
        sibling: &usize,
        other: &usize,
        child: NodeOrText<usize>,
    ) {
        if let NodeOrText::AppendNode(node) = &child {
            self.remove_from_parent(node);
        }
        let parent = self.0.borrow()[*sibling].parent;
        self.insert(parent.unwrap_or(*other), Some(*sibling), child);
    }

    fn remove_from_parent(&self, target: &usize) {
        let mut nodes = self.0.borrow_mut();
        if let Some(parent) = nodes[*target].parent.take() {
            nodes[parent].children.retain(|child| child != target);
        }
    }

    fn reparent_children(&self, node: &usize, parent: &usize) {
        let children = std::mem::take(&mut self.0.borrow_mut()[*node].children);
        for child in children {
            self.append(parent, NodeOrText::AppendNode(child));
        }
    }

    fn get_template_contents(&self, target: &usize) -> usize {
        *target
    }

    fn same_node(&self, one: &usize, other: &usize) -> bool {
        one == other
    }

    fn parse_error(&self, _: Cow<'static, str>) {}

    fn set_quirks_mode(&self, _: QuirksMode) {}

    fn add_attrs_if_missing(&self, _: &usize, _: Vec<Attribute>) {}

    fn append_doctype_to_document(&self, _: StrTendril, _: StrTendril, _: StrTendril) {}
}
