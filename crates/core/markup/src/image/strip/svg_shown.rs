//! Turns the tree of an SVG into the set of nodes that it needs to look as it does.
//!
//! The search starts at the root, skips what is hidden, and follows references, so that a
//! definition which only a hidden layer uses goes with that layer.

use super::svg_blank::{Drawing, find_blank_graphics};
use super::svg_geometry::Coordinates;
use super::svg_styles::{Sheets, Style, plain_attribute};
use percent_encoding::percent_decode_str;
use roxmltree::{Document, Node, NodeId};
use rustc_hash::{FxHashMap, FxHashSet};

pub(super) const SVG: &str = "http://www.w3.org/2000/svg";
pub(super) const XLINK: &str = "http://www.w3.org/1999/xlink";
const HTML: &str = "http://www.w3.org/1999/xhtml";
const MATHML: &str = "http://www.w3.org/1998/Math/MathML";

/// What a node does in a drawing.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Role {
    /// It is drawn by itself, unless it is hidden.
    Graphic,
    /// It is laid out with its neighbours, so it takes room even if it is invisible.
    Flowing,
    /// It only counts if something refers to it.
    Definition,
    /// It is a part of its parent, such as the stop of a gradient.
    Part,
    /// It applies wherever it is: a style sheet or a font.
    Global,
    /// It is never shown.
    Unused,
}

fn find_role(node: Node<'_, '_>, parent_role: Role) -> Role {
    let parent = node.parent().unwrap_or(node).tag_name();
    let is_in_html = parent_role != Role::Unused && parent.namespace() != Some(SVG);
    if node.is_text() {
        let holds_text = ["text", "tspan", "textPath", "a", "foreignObject"];
        let is_shown = is_in_html || holds_text.contains(&parent.name());
        return if is_shown { Role::Part } else { Role::Unused };
    }
    let name = node.tag_name().name();
    match node.tag_name().namespace() {
        _ if !node.is_element() => Role::Unused,
        Some(SVG | HTML) if name == "style" => Role::Global,
        Some(SVG) if name == "a" && parent_role == Role::Flowing => Role::Flowing,
        Some(SVG) if name == "a" && parent.name() == "text" => Role::Flowing,
        Some(SVG) if name == "svg" && parent_role == Role::Flowing => Role::Flowing,
        Some(SVG) => find_svg_role(name),
        _ if ["script", "title", "meta", "link", "template"].contains(&name) => Role::Unused,
        _ if name.starts_with("annotation") => Role::Unused,
        Some(HTML | MATHML) if parent.name() == "foreignObject" => Role::Flowing,
        _ if is_in_html => Role::Flowing,
        _ => Role::Unused,
    }
}

fn find_svg_role(name: &str) -> Role {
    match name {
        "path" | "g" | "use" | "rect" | "circle" | "ellipse" | "line" | "polyline" | "polygon"
        | "text" | "image" | "svg" | "a" | "switch" | "foreignObject" => Role::Graphic,
        "tspan" | "textPath" => Role::Flowing,
        "defs" | "symbol" | "clipPath" | "mask" | "marker" | "pattern" | "linearGradient"
        | "radialGradient" | "filter" => Role::Definition,
        "stop" | "set" | "animate" | "animateMotion" | "animateTransform" | "mpath" | "glyph"
        | "missing-glyph" | "hkern" | "vkern" | "font-face" => Role::Part,
        "font" => Role::Global,
        // The steps of filters.
        _ if name.starts_with("fe") => Role::Part,
        _ => Role::Unused,
    }
}

/// What the search knows about a node.
#[derive(Clone, Copy)]
struct NodeState {
    role: Role,
    style: Style,
    /// Whether its shape may matter to an ancestor, even if it is not seen.
    is_shape_needed: bool,
    /// Whether something in it may be visible, even if it inherits that it is not.
    may_turn_visible: bool,
    is_kept: bool,
    /// Whether it has been searched, by the two properties of a [`Visit`].
    is_searched: [[bool; 2]; 2],
}

/// How the search has reached a node.
#[derive(Clone, Copy)]
struct Visit {
    is_invisible: bool,
    /// Whether it is drawn where it stands. Something that refers to it may move and repaint it.
    is_in_place: bool,
}

const FROM_ROOT: Visit = Visit {
    is_invisible: false,
    is_in_place: true,
};
const BY_REFERENCE: Visit = Visit {
    is_invisible: false,
    is_in_place: false,
};

/// The nodes of an SVG that matter for its look.
pub(super) struct ShownNodes<'a, 'i> {
    states: Vec<NodeState>,
    by_id: FxHashMap<&'a str, Node<'a, 'i>>,
    /// The nodes that are still to be searched.
    pending: Vec<(Node<'a, 'i>, Visit)>,
    /// The texts and images that leave no trace where they stand.
    blank: FxHashSet<NodeId>,
    /// Whether some clipping path is scaled to the size of what it clips.
    has_relative_clips: bool,
    /// The ids that the kept nodes refer to.
    pub used_ids: FxHashSet<String>,
    pub sheets: Sheets,
}

impl<'a, 'i> ShownNodes<'a, 'i> {
    /// `canvas` has the coordinates within the root, if it is known what the image shows of them.
    pub fn find(document: &'a Document<'i>, canvas: Option<Coordinates>) -> Self {
        let mut shown = ShownNodes {
            states: Vec::new(),
            by_id: FxHashMap::default(),
            pending: vec![(document.root_element(), FROM_ROOT)],
            blank: FxHashSet::default(),
            has_relative_clips: false,
            used_ids: FxHashSet::default(),
            sheets: Sheets::default(),
        };
        for node in document.descendants() {
            shown.add_node(node);
        }
        for element in document.descendants().filter(Node::is_element) {
            let is_svg = element.tag_name().namespace() == Some(SVG);
            shown.state_mut(element).style = shown.sheets.compute_style(element, is_svg);
        }
        for element in document.descendants() {
            shown.add_animation(element);
        }
        for parent in document.descendants().filter(Node::has_children) {
            let is_needed = shown.needs_shapes_within(parent);
            for child in parent.children() {
                shown.state_mut(child).is_shape_needed = is_needed;
            }
        }
        shown.mark_what_may_turn_visible(document);

        let drawing = Drawing {
            sheets: &shown.sheets,
            style: &|node| shown.state(node).style,
            linked_node: &|node| shown.linked_node(node),
        };
        shown.blank = find_blank_graphics(document.root_element(), canvas, &drawing);

        while let Some((node, visit)) = shown.pending.pop() {
            shown.search(node, visit);
        }
        shown
    }

    pub fn contains(&self, node: Node<'_, '_>) -> bool {
        self.state(node).is_kept
    }

    pub fn role(&self, node: Node<'_, '_>) -> Role {
        self.state(node).role
    }

    fn state(&self, node: Node<'_, '_>) -> &NodeState {
        &self.states[node.id().get_usize()]
    }

    fn state_mut(&mut self, node: Node<'_, '_>) -> &mut NodeState {
        &mut self.states[node.id().get_usize()]
    }

    /// Nodes must be added in the order of the document, which is that of their numbers.
    fn add_node(&mut self, node: Node<'a, 'i>) {
        let parent_role = node
            .parent()
            .map_or(Role::Unused, |parent| self.role(parent));
        let role = find_role(node, parent_role);
        self.states.push(NodeState {
            role,
            style: Style::default(),
            is_shape_needed: false,
            may_turn_visible: false,
            is_kept: false,
            is_searched: Default::default(),
        });
        if role == Role::Unused {
            return;
        }
        if let Some(id) = plain_attribute(node, "id") {
            self.by_id.entry(id).or_insert(node);
        }
        if role == Role::Definition {
            self.has_relative_clips |= node.attribute("clipPathUnits") == Some("objectBoundingBox");
        } else if role == Role::Global {
            self.pending.push((node, BY_REFERENCE));
            let is_for_css = matches!(node.attribute("type"), None | Some("text/css"));
            let is_conditional = !is_for_css || node.has_attribute("media");
            self.sheets.add(&own_text(node), is_conditional);
        }
    }

    fn add_animation(&mut self, animation: Node<'a, 'i>) {
        if self.role(animation) != Role::Part {
            return;
        }
        let name = animation.attribute("attributeName");
        let linked = self.linked_node(animation);
        if name.is_none() && !animation.has_tag_name("animateMotion") {
            return;
        }
        if let Some(target) = linked.or(animation.parent()) {
            let style = &mut self.state_mut(target).style;
            style.is_animated = true;
            style.animate(name.unwrap_or("transform"));
        }
        // An animation of another element runs wherever it stands.
        if linked.is_some() {
            self.pending.push((animation, BY_REFERENCE));
        }
    }

    /// An element can be visible within an invisible one, also within a copy that `use` makes.
    fn mark_what_may_turn_visible(&mut self, document: &'a Document<'i>) {
        let turns_visible = |state: &NodeState| state.style.hides("visibility") == Some(false);
        let index = |node: Node<'_, '_>| node.id().get_usize();
        // Backwards, every node comes before its parent.
        let mut has_visible_copy = vec![false; self.states.len()];
        for node in document.descendants().rev() {
            has_visible_copy[index(node)] = turns_visible(self.state(node))
                || node.has_tag_name("use")
                || node.children().any(|child| has_visible_copy[index(child)]);
        }
        for node in document.descendants().rev() {
            self.state_mut(node).may_turn_visible = turns_visible(self.state(node))
                || (self.linked_node(node)).is_some_and(|linked| has_visible_copy[index(linked)])
                || node
                    .children()
                    .any(|child| self.state(child).may_turn_visible);
        }
    }

    fn needs_shapes_within(&self, node: Node<'_, '_>) -> bool {
        let state = self.state(node);
        state.is_shape_needed
            || state.style.uses_bounding_box
            || node.has_tag_name("clipPath")
            || (self.has_relative_clips && node.has_attribute("clip-path"))
    }

    fn linked_node(&self, node: Node<'_, '_>) -> Option<Node<'a, 'i>> {
        let url = plain_attribute(node, "href").or(node.attribute((XLINK, "href")))?;
        let id = percent_decode_str(url.trim().strip_prefix('#')?).decode_utf8_lossy();
        self.by_id.get(&*id).copied()
    }

    /// Keeps a node, and searches those of its children that may be seen.
    fn search(&mut self, node: Node<'a, 'i>, visit: Visit) {
        let by_place = &mut self.state_mut(node).is_searched[usize::from(visit.is_invisible)];
        let is_searched = &mut by_place[usize::from(visit.is_in_place)];
        if std::mem::replace(is_searched, true) {
            return;
        }
        for ancestor in node.ancestors() {
            if std::mem::replace(&mut self.state_mut(ancestor).is_kept, true) {
                break;
            }
            self.follow_references(ancestor);
        }

        for child in node.children() {
            let NodeState { role, style, .. } = *self.state(child);
            let visit = Visit {
                is_invisible: style.hides("visibility").unwrap_or(visit.is_invisible),
                ..visit
            };
            let is_hidden = match role {
                Role::Unused | Role::Definition => true,
                Role::Part | Role::Global => false,
                _ if style.hides("display") == Some(true) => true,
                Role::Flowing => false,
                Role::Graphic => self.is_unseen(child, visit),
            };
            if !is_hidden {
                self.pending.push((child, visit));
            }
        }
    }

    /// Whether a graphic is transparent, invisible or blank, and its size matters to nothing else.
    fn is_unseen(&self, graphic: Node<'_, '_>, visit: Visit) -> bool {
        let is_transparent = self.state(graphic).style.hides("opacity") == Some(true);
        let is_blank = visit.is_in_place && self.blank.contains(&graphic.id());
        let is_invisible = visit.is_invisible && !self.state(graphic).may_turn_visible;
        (is_transparent || is_blank || is_invisible) && !self.state(graphic).is_shape_needed
    }

    fn follow_references(&mut self, node: Node<'a, 'i>) {
        let mut ids = Vec::new();
        if self.role(node) == Role::Global {
            collect_url_ids(&own_text(node), &mut ids);
        }
        for attribute in node.attributes() {
            let value = attribute.value();
            match attribute.name() {
                _ if !matches!(attribute.namespace(), None | Some(XLINK)) => {}
                "d" | "points" | "transform" => {}
                // A link does not show its target.
                "href" if node.has_tag_name("a") => {}
                "href" => ids.extend(value.trim().strip_prefix('#').map(str::to_string)),
                // Such as `fade.end + 1s`.
                "begin" | "end" => {
                    for time in value.replace('\\', "").split(';').map(str::trim) {
                        let dots = time.match_indices('.').take(9);
                        ids.extend(dots.map(|(dot, _)| time[..dot].to_string()));
                    }
                }
                "from" | "to" | "values" => {
                    let urls = value
                        .split(';')
                        .filter_map(|url| url.trim().strip_prefix('#'));
                    ids.extend(urls.map(str::to_string));
                    collect_url_ids(value, &mut ids);
                }
                _ => collect_url_ids(value, &mut ids),
            }
        }
        for id in ids {
            let id = percent_decode_str(&id).decode_utf8_lossy().into_owned();
            let target = self.by_id.get(id.as_str());
            self.pending
                .extend(target.map(|target| (*target, BY_REFERENCE)));
            self.used_ids.insert(id);
        }
    }
}

/// Returns the text directly within an element, which comments may have split.
pub(super) fn own_text(element: Node<'_, '_>) -> String {
    let texts = element.children().filter(Node::is_text);
    texts.filter_map(|node| node.text()).collect()
}

/// Collects the id of each `url(#id)`.
fn collect_url_ids(css: &str, ids: &mut Vec<String>) {
    for open in memchr::memchr_iter(b'(', css.as_bytes()) {
        let name = css.get(open.saturating_sub(3)..open).unwrap_or_default();
        let argument = css[open + 1..].trim_start().trim_start_matches(['"', '\'']);
        if name.eq_ignore_ascii_case("url")
            && argument.starts_with('#')
            && let Ok(url) = cssparser::Parser::new(&css[open - 3..]).expect_url()
        {
            ids.extend(url.strip_prefix('#').map(str::to_string));
        }
    }
}
