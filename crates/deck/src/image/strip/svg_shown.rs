//! Turns the tree of an SVG into the set of nodes that it needs to look as it does.
//!
//! The search starts at the root, skips what is hidden, and follows references, so that a
//! definition which only a hidden layer uses goes with that layer.

use super::svg_styles::{Sheets, Style, plain_attribute};
use percent_encoding::percent_decode_str;
use roxmltree::{Document, Node};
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
    is_kept: bool,
    /// Whether it has been searched as a visible node, and as an invisible one.
    is_searched: [bool; 2],
}

/// The nodes of an SVG that matter for its look.
pub(super) struct ShownNodes<'a, 'i> {
    states: Vec<NodeState>,
    by_id: FxHashMap<&'a str, Node<'a, 'i>>,
    /// The nodes that are still to be searched, and whether each is invisible.
    pending: Vec<(Node<'a, 'i>, bool)>,
    /// Whether some clipping path is scaled to the size of what it clips.
    has_relative_clips: bool,
    /// The ids that the kept nodes refer to.
    pub used_ids: FxHashSet<String>,
    pub sheets: Sheets,
}

impl<'a, 'i> ShownNodes<'a, 'i> {
    pub fn find(document: &'a Document<'i>) -> Self {
        let mut shown = ShownNodes {
            states: Vec::new(),
            by_id: FxHashMap::default(),
            pending: vec![(document.root_element(), false)],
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
        while let Some((node, is_invisible)) = shown.pending.pop() {
            shown.search(node, is_invisible);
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
            is_kept: false,
            is_searched: [false; 2],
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
            self.pending.push((node, false));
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
        if let (Some(name), Some(target)) = (name, linked.or(animation.parent())) {
            self.state_mut(target).style.animate(name);
        }
        // An animation of another element runs wherever it stands.
        if linked.is_some() && (name.is_some() || animation.has_tag_name("animateMotion")) {
            self.pending.push((animation, false));
        }
    }

    fn linked_node(&self, node: Node<'_, '_>) -> Option<Node<'a, 'i>> {
        let url = plain_attribute(node, "href").or(node.attribute((XLINK, "href")))?;
        let id = percent_decode_str(url.trim().strip_prefix('#')?).decode_utf8_lossy();
        self.by_id.get(&*id).copied()
    }

    /// Keeps a node, and searches those of its children that may be seen.
    fn search(&mut self, node: Node<'a, 'i>, is_invisible: bool) {
        let is_searched = &mut self.state_mut(node).is_searched[usize::from(is_invisible)];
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
            let is_invisible = style.hides("visibility").unwrap_or(is_invisible);
            let is_hidden = match role {
                Role::Unused | Role::Definition => true,
                Role::Part | Role::Global => false,
                _ if style.hides("display") == Some(true) => true,
                Role::Flowing => false,
                Role::Graphic => self.is_unseen(child, is_invisible),
            };
            if !is_hidden {
                self.pending.push((child, is_invisible));
            }
        }
    }

    /// Whether a graphic is transparent or invisible, and its size matters to nothing else.
    fn is_unseen(&self, graphic: Node<'_, '_>, is_invisible: bool) -> bool {
        let turns_visible = |node| self.state(node).style.hides("visibility") == Some(false);
        // An element can be visible within an invisible one, also within a copy that `use` makes.
        let may_be_visible = |node| {
            let mut copied = self
                .linked_node(node)
                .into_iter()
                .flat_map(|n| n.descendants());
            turns_visible(node)
                || copied.any(|node| turns_visible(node) || node.has_tag_name("use"))
        };
        let needs_its_shape = |ancestor: Node<'_, '_>| {
            self.state(ancestor).style.uses_bounding_box
                || ancestor.has_tag_name("clipPath")
                || (self.has_relative_clips && ancestor.has_attribute("clip-path"))
        };
        let is_transparent = self.state(graphic).style.hides("opacity") == Some(true);
        (is_transparent || (is_invisible && !graphic.descendants().any(may_be_visible)))
            && !graphic.ancestors().skip(1).any(needs_its_shape)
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
            self.pending.extend(target.map(|target| (*target, false)));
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
