//! Serializes a picture, and adds presentation attributes for its classes. They keep it readable on
//! hosts whose security policy blocks the CSS of the page, and in programs such as PowerPoint,
//! which do not support CSS variables. Where the CSS applies, it overrides all of them.

use crate::draw::style::look::RoleLooks;
use rustc_hash::FxHashMap;
use std::borrow::Cow;
use std::fmt::Write;
use std::sync::LazyLock;
use svg::node::Node;

/// Attributes with their values.
type Attributes = &'static [(&'static str, &'static str)];

/// A tiny style sheet. Each entry has the class that the parent must have (or `""`), the class or
/// tag name to match, and the attributes to set. Later entries override earlier ones. `--ink` and
/// the like are colours of the theme, and `--accent` is that of the role. `--tone` and `--tint` are
/// those of the nearest value for lines and for large areas.
const FALLBACK_ATTRIBUTES: &[(&str, &str, Attributes)] = &[
    (
        "",
        "stage",
        &[
            ("direction", "ltr"),
            ("fill", "--ink"),
            ("text-anchor", "middle"),
        ],
    ),
    (
        "",
        "wide",
        &[
            ("fill", "none"),
            ("stroke", "--line"),
            ("stroke-width", "2"),
        ],
    ),
    ("", "title", &[("fill", "--ink"), ("stroke", "none")]),
    (
        "",
        "behind-title",
        &[("fill", "--paper"), ("stroke", "none")],
    ),
    // The layouts for other screens, and the rings around actors that can be clicked.
    ("", "beside", &[("display", "none")]),
    ("", "tall", &[("display", "none")]),
    ("", "ring", &[("display", "none")]),
    ("", "route", &[("display", "none")]),
    ("", "idle", &[("display", "inline")]),
    ("", "stays", &[("display", "inline")]),
    ("", "headers", &[("fill", "--muted"), ("font-size", ".8em")]),
    ("", "roles", &[("font-weight", "700")]),
    ("roles", "text", &[("fill", "--accent")]),
    (
        "",
        "panel",
        &[("fill", "--surface"), ("stroke", "--accent")],
    ),
    (
        "dead",
        "panel",
        &[("fill", "--paper"), ("stroke-dasharray", "5 5")],
    ),
    (
        "",
        "look",
        &[
            ("fill", "none"),
            ("stroke", "--accent"),
            ("stroke-width", "3"),
        ],
    ),
    ("", "shape", &[("fill", "--accent")]),
    ("", "inset", &[("fill", "none"), ("stroke", "--on-accent")]),
    // Some programs resolve `em` against the wrong font size, so this is 0.35em in units.
    ("", "initial", &[("dy", "8"), ("fill", "--on-accent")]),
    (
        "",
        "label",
        &[("font-size", ".8em"), ("text-anchor", "start")],
    ),
    ("", "value", &[("text-anchor", "end")]),
    ("", "cells", &[("text-anchor", "middle")]),
    ("cells", "rect", &[("fill", "none"), ("stroke", "--line")]),
    (
        "",
        "more",
        &[("font-size", ".75em"), ("font-weight", "400")],
    ),
    (
        "dots",
        "circle",
        &[("fill", "none"), ("stroke", "--accent")],
    ),
    ("dots", "line", &[("stroke", "--muted")]),
    ("dots", "filled", &[("fill", "--accent")]),
    ("bubble", "rect", &[("fill", "--quiet")]),
    ("pill", "rect", &[("fill", "--accent")]),
    (
        "pill",
        "text",
        &[("fill", "--on-accent"), ("font-size", ".8em")],
    ),
    ("", "body", &[("fill", "--accent")]),
    (
        "",
        "wire",
        &[
            ("fill", "none"),
            ("stroke", "--line"),
            ("stroke-width", "2"),
        ],
    ),
    (
        "",
        "decisive",
        &[
            ("fill", "none"),
            ("stroke", "--alarm"),
            ("stroke-width", "3"),
        ],
    ),
    ("", "reason", &[("fill", "--alarm"), ("font-weight", "700")]),
    (
        "wall",
        "text",
        &[("fill", "--alarm"), ("font-size", ".8em")],
    ),
    ("", "offstage", &[("visibility", "hidden")]),
    ("", "ground", &[("fill", "--surface"), ("stroke", "--line")]),
    ("", "lifts", &[("visibility", "hidden")]),
    (
        "",
        "lift",
        &[
            ("fill", "--surface"),
            ("stroke", "--ink"),
            ("stroke-width", "2"),
        ],
    ),
    ("", "disc", &[("stroke", "--line")]),
    ("tag", "rect", &[("fill", "--ink")]),
    ("tag", "text", &[("fill", "--paper")]),
    ("", "replaced", &[("fill", "--muted"), ("stroke", "none")]),
    (
        "",
        "bracket",
        &[
            ("fill", "none"),
            ("stroke", "--tone"),
            ("stroke-width", "3"),
        ],
    ),
    (
        "",
        "member-halo",
        &[("fill", "--tint"), ("stroke", "--tone")],
    ),
    ("", "plate", &[("fill", "--paper"), ("stroke", "none")]),
    (
        "set-label",
        "text",
        &[("fill", "--ink"), ("stroke", "none")],
    ),
    ("callout", "frame", &[("fill", "none"), ("stroke", "--ink")]),
    (
        "callout",
        "text",
        &[
            ("fill", "--ink"),
            ("font-weight", "700"),
            ("stroke", "none"),
        ],
    ),
    ("", "halo", &[("fill", "--accent"), ("fill-opacity", ".13")]),
    (
        "",
        "trail",
        &[
            ("fill", "none"),
            ("stroke", "--tone"),
            ("stroke-width", "2.5"),
        ],
    ),
    ("trail", "head", &[("fill", "--tone")]),
    (
        "",
        "ahead",
        &[("stroke-dasharray", "1 7"), ("stroke-linecap", "round")],
    ),
    (
        "blame",
        "path",
        &[
            ("fill", "none"),
            ("stroke", "--alarm"),
            ("stroke-width", "4"),
        ],
    ),
    (
        "wall",
        "path",
        &[
            ("fill", "none"),
            ("stroke", "--ink"),
            ("stroke-linecap", "round"),
            ("stroke-width", "6"),
        ],
    ),
    ("sign", "circle", &[("fill", "--alarm")]),
    (
        "sign",
        "text",
        &[("fill", "--paper"), ("font-weight", "700")],
    ),
    // Time lines. Their parts lie deeper in the group, and so match it as a state.
    ("", "history", &[("fill", "--ink"), ("stroke", "none")]),
    (
        "history",
        "time",
        &[("stroke", "--line"), ("stroke-width", "2")],
    ),
    (
        "history",
        "sent",
        &[("stroke", "--accent"), ("stroke-width", "2")],
    ),
    (
        "history",
        "cross",
        &[("stroke", "--alarm"), ("stroke-width", "4")],
    ),
    ("history", "gone", &[("stroke-dasharray", "3 8")]),
    ("history", "lost", &[("stroke-dasharray", "8 7")]),
    // Space-time diagrams.
    (
        "",
        "names",
        &[
            ("direction", "ltr"),
            ("text-anchor", "middle"),
            ("width", "360"),
        ],
    ),
    ("names", "text", &[("fill", "--accent")]),
    (
        "",
        "lanes",
        &[("direction", "ltr"), ("font-size", "13"), ("width", "360")],
    ),
    ("", "mark", &[("text-anchor", "middle")]),
    // Animated pictures.
    (
        "",
        "animated",
        &[
            ("font-family", "Segoe UI, Helvetica, Arial, sans-serif"),
            ("font-size", "17"),
        ],
    ),
    ("", "back", &[("fill", "--paper")]),
    ("", "connection", &[("fill", "none"), ("stroke", "--line")]),
    ("", "said", &[("fill", "--ink"), ("text-anchor", "middle")]),
    ("said", "mark", &[("fill", "--quiet")]),
    ("", "swatch", &[("fill", "--fill")]),
    ("", "done", &[("fill", "--muted")]),
    ("", "all", &[("display", "none"), ("fill", "--ink")]),
];

/// The entries that follow in a picture of shapes. `--fill` is the colour of the nearest value, and
/// `--on-fill` that of text on it. The first column may also be a state of the enclosing figure.
const SHAPE_FALLBACK_ATTRIBUTES: &[(&str, &str, Attributes)] = &[
    ("", "area", &[("fill", "none")]),
    ("", "boxed", &[("fill", "--surface"), ("stroke", "--line")]),
    ("", "why", &[("fill", "--on-fill")]),
    (
        "",
        "shape",
        &[
            ("fill", "--fill"),
            ("stroke", "--tone"),
            ("stroke-width", "2"),
        ],
    ),
    ("", "inset", &[("stroke", "--tone")]),
    ("", "initial", &[("fill", "--on-fill")]),
    ("", "crown", &[("fill", "--accent")]),
    (
        "",
        "crashed",
        &[("stroke", "--paper"), ("stroke-width", "3")],
    ),
    ("", "value", &[("text-anchor", "middle")]),
    ("", "chip", &[("fill", "--fill")]),
    (
        "blamed",
        "chip",
        &[("stroke", "--alarm"), ("stroke-width", "4")],
    ),
    ("value", "text", &[("fill", "--on-fill")]),
    ("cells", "filled", &[("fill", "--fill")]),
    (
        "pill",
        "rect",
        &[
            ("fill", "--fill"),
            ("stroke", "--tone"),
            ("stroke-width", "2"),
        ],
    ),
    ("pill", "text", &[("fill", "--on-fill")]),
    (
        "",
        "body",
        &[
            ("fill", "--fill"),
            ("stroke", "--tone"),
            ("stroke-width", "2"),
        ],
    ),
    // The player changes these states, so `values.css` resets their attributes.
    (
        "dashed",
        "shape",
        &[("stroke-dasharray", "8 5"), ("stroke-width", "5")],
    ),
    ("faded", "shape", &[("fill-opacity", ".28")]),
    ("faded", "chip", &[("fill-opacity", ".28")]),
    ("faded", "initial", &[("fill", "--muted")]),
    (
        "isolated",
        "ring",
        &[
            ("display", "inline"),
            ("fill", "none"),
            ("stroke", "--alarm"),
            ("stroke-dasharray", "7 6"),
        ],
    ),
];

/// Serializes a picture, without line breaks around text, which some browser engines render as
/// spaces.
pub fn serialize_svg_with_fallbacks(picture: &dyn Node, looks: &RoleLooks) -> String {
    let root = ParentContext {
        classes: &[],
        accent: None,
        is_in_shape: false,
        state: "",
        fill: Colours::EMPTY,
        is_hidden: false,
    };
    let mut writer = SvgWriter {
        looks,
        output: String::new(),
    };
    writer.write_node(picture, &root);
    writer.output
}

/// Serializes a part of a picture that a script inserts. Wherever that runs, the CSS applies, too.
pub fn serialize_for_script(part: &dyn Node) -> String {
    let Some(own) = part.get_attributes() else {
        return part.to_string();
    };
    let mut attributes: Vec<_> = own.iter().collect();
    attributes.sort_unstable_by_key(|(name, _)| *name);
    let mut output = format!("<{}", part.get_name());
    for (name, value) in attributes {
        output.extend([" ", name, "=\""]);
        write_escaped(&mut output, value);
        output.push('"');
    }
    match part.get_children().map_or(&[][..], Vec::as_slice) {
        [] => output + "/>",
        children => {
            output.push('>');
            output.extend(children.iter().map(|it| serialize_for_script(&**it)));
            output + "</" + part.get_name() + ">"
        }
    }
}

/// The state that an element inherits from its parent.
struct ParentContext<'a> {
    classes: &'a [&'a str],
    /// The colour of its role.
    accent: Option<&'a str>,
    is_in_shape: bool,
    /// The state of an enclosing figure (`faded`, `dashed`), `history` in time lines, or empty.
    state: &'static str,
    fill: Colours<'a>,
    is_hidden: bool,
}

/// The colours of a shape or a value, and of the text on it, as in [`FALLBACK_ATTRIBUTES`].
#[derive(Clone, Copy)]
enum Colours<'a> {
    /// These two.
    Named(&'static str, &'static str),
    /// Those of the value colour with this name.
    Value(&'a str),
}

impl Colours<'_> {
    const EMPTY: Colours<'static> = Colours::Named("surface", "ink");

    /// Returns the name of the theme's colour that a variable such as `--fill` stands for here.
    fn name_of<'a>(&'a self, variable: &'a str) -> Cow<'a, str> {
        match (variable, self) {
            ("fill", Colours::Value(name)) => format!("value-{name}").into(),
            ("tone", Colours::Value(name)) => format!("value-{name}-line").into(),
            ("tint", Colours::Value(name)) => format!("value-{name}-tint").into(),
            ("on-fill", Colours::Value(_)) => "on-value".into(),
            ("tone", Colours::Named("accent", _)) => "accent".into(),
            ("tone", _) => "muted".into(),
            ("tint", _) => "quiet".into(),
            ("fill", Colours::Named(name, _)) | ("on-fill", Colours::Named(_, name)) => {
                (*name).into()
            }
            _ => variable.into(),
        }
    }
}

struct SvgWriter<'a> {
    looks: &'a RoleLooks,
    output: String,
}

impl SvgWriter<'_> {
    /// Writes an element or a text node.
    fn write_node(&mut self, element: &dyn Node, parent: &ParentContext<'_>) {
        let Some(own) = element.get_attributes() else {
            return write!(self.output, "{element}").expect("writing to memory cannot fail");
        };

        // Reserves room for the few attributes that its classes add.
        let name = element.get_name();
        let mut attributes = Vec::with_capacity(own.len() + 4);
        attributes.extend(own.iter().map(|(name, value)| (name.as_str(), &**value)));

        let class = attributes.iter().find(|(name, _)| *name == "class");
        let class = class.map_or("", |(_, class)| *class);
        let classes: Vec<&str> = class.split_ascii_whitespace().collect();

        let looks = self.looks;
        // A crashed actor loses the colour of its role, and so does everything inside it.
        let attribute = |name: &str| own.get(name).map(|value| &**value);
        let accent = if classes.contains(&"dead") {
            looks.light_mode_colour("muted")
        } else if classes.contains(&"refusal") {
            looks.light_mode_colour("alarm")
        } else {
            classes
                .iter()
                .find_map(|class| looks.accent_colour_of_class(class))
                .or(parent.accent)
        };

        let has_class = |names: &[&str]| classes.iter().any(|it| names.contains(it));
        let is_in_shape = parent.is_in_shape || has_class(&["figure", "shapes"]);
        let mark = attribute("data-mark");
        let state = match mark {
            _ if has_class(&["dead", "dim"]) => "faded",
            _ if has_class(&["history"]) => "history",
            Some("dashed") => "dashed",
            _ => parent.state,
        };
        let is_solid = has_class(&["solid"]) || matches!(mark, Some("crown" | "solid"));
        let fill = match attribute("data-fill") {
            _ if [attribute("data-state"), attribute("data-course")].contains(&Some("lost")) => {
                Colours::Named("paper", "muted")
            }
            _ if has_class(&["refusal"]) => Colours::Named("accent", "on-accent"),
            Some(fill) => Colours::Value(fill),
            None if is_solid && has_class(&["figure"]) => Colours::Named("accent", "on-accent"),
            // Its text keeps the colour that it inherits.
            None if has_class(&["value"]) => Colours::Named("none", ""),
            None if has_class(&["pill", "token"]) => Colours::EMPTY,
            None => parent.fill,
        };
        let colour = |name: &str| match name {
            "accent" => accent,
            "none" => Some("none"),
            name => looks.light_mode_colour(name),
        };

        // The contents of a hidden element need no fallback attributes.
        if !parent.is_hidden {
            let matching = matching_fallback_attributes(name, &classes, parent, is_in_shape);
            for (name, value) in matching {
                let variable = value.strip_prefix("--");
                let value = variable.map_or(Some(value), |it| colour(&fill.name_of(it)));
                // A custom theme may lack a colour.
                let Some(value) = value else { continue };
                attributes.retain(|(other, _)| *other != name);
                attributes.push((name, value));
            }
        }
        // The `svg` crate keeps attributes in a hash map, so they are sorted for stable output.
        attributes.sort_unstable_by_key(|(name, _)| *name);

        self.output.extend(["<", name]);
        for (name, value) in &attributes {
            self.output.extend([" ", name, "=\""]);
            write_escaped(&mut self.output, value);
            self.output.push('"');
        }

        let is_hidden = attributes.contains(&("display", "none"));
        let context = ParentContext {
            classes: &classes,
            accent,
            is_in_shape,
            state,
            fill,
            is_hidden: parent.is_hidden || is_hidden,
        };
        self.write_children_and_close(element, &context);
    }

    /// Finishes the start tag of an element, and writes its children and its end tag.
    fn write_children_and_close(&mut self, element: &dyn Node, context: &ParentContext<'_>) {
        let name = element.get_name();
        let children = element.get_children().map_or(&[][..], Vec::as_slice);
        if children.is_empty() {
            return self.output.push_str("/>");
        }

        self.output.push('>');
        let mut has_lines = false;
        for child in children {
            // A blob is an element that has already been turned into markup.
            let is_element = child.get_attributes().is_some() || child.get_name() == "blob";
            has_lines = is_element && name != "text" || name == "style";
            if has_lines {
                self.output.push('\n');
            }
            self.write_node(&**child, context);
        }
        if has_lines {
            self.output.push('\n');
        }
        self.output.extend(["</", name, ">"]);
    }
}

/// Writes an attribute value, escaped.
fn write_escaped(output: &mut String, value: &str) {
    let mut from = 0;
    for (offset, byte) in value.bytes().enumerate() {
        let escaped = match byte {
            b'&' => "&amp;",
            b'<' => "&lt;",
            b'>' => "&gt;",
            b'"' => "&quot;",
            b'\'' => "&apos;",
            _ => continue,
        };
        output.extend([&value[from..offset], escaped]);
        from = offset + 1;
    }
    output.push_str(&value[from..]);
}

/// Returns the fallback attributes for an element with this tag name and these classes.
fn matching_fallback_attributes(
    tag_name: &str,
    classes: &[&str],
    context: &ParentContext<'_>,
    is_in_shape: bool,
) -> impl Iterator<Item = (&'static str, &'static str)> {
    let entry = |index: usize| match index.checked_sub(FALLBACK_ATTRIBUTES.len()) {
        Some(index) => SHAPE_FALLBACK_ATTRIBUTES[index],
        None => FALLBACK_ATTRIBUTES[index],
    };
    /// The indices of the entries for each class or tag name.
    static ENTRIES: LazyLock<FxHashMap<&str, Vec<usize>>> = LazyLock::new(|| {
        let mut entries = FxHashMap::<_, Vec<_>>::default();
        for (index, (_, selector, _)) in FALLBACK_ATTRIBUTES
            .iter()
            .chain(SHAPE_FALLBACK_ATTRIBUTES)
            .enumerate()
        {
            entries.entry(*selector).or_default().push(index);
        }
        entries
    });

    let mut found = Vec::new();
    for selector in classes.iter().chain([&tag_name]) {
        for &index in ENTRIES.get(selector).map_or(&[][..], Vec::as_slice) {
            if index >= FALLBACK_ATTRIBUTES.len() && !is_in_shape {
                continue;
            }
            let (parent, ..) = entry(index);
            // An entry without a parent matches only a class, never a tag: `title` is both.
            let applies = match parent {
                "" => classes.contains(selector),
                _ => context.classes.contains(&parent) || context.state == parent,
            };
            if applies {
                found.push(index);
            }
        }
    }

    // Back in the order of the table, so that later entries override earlier ones.
    found.sort_unstable();
    found
        .into_iter()
        .flat_map(move |index| entry(index).2)
        .copied()
}

#[cfg(test)]
mod tests {
    use super::serialize_svg_with_fallbacks;
    use crate::draw::style::look::RoleLooks;
    use svg::node::element::{Group, Rectangle, Text};

    #[test]
    fn a_picture_has_the_light_colours_of_its_theme() {
        let theme =
            ":root { --surface: light-dark(#fff, #000); --client: #1f5fbf; --muted: grey; }";
        let looks = RoleLooks::default().with_theme_colours(theme);
        for (class, stroke) in [
            ("client", "#1f5fbf"),
            ("client dead", "grey"),
            ("server", ""),
        ] {
            let panel = Rectangle::new().set("class", "panel");
            let initial = Text::new("C").set("class", "initial");
            let figure = Group::new().set("class", class).add(panel).add(initial);
            let svg = serialize_svg_with_fallbacks(&figure, &looks);
            assert!(svg.contains("class=\"panel\" fill=\"#fff\""), "{svg}");
            assert_eq!(
                svg.contains("stroke-dasharray"),
                class.ends_with("dead"),
                "{svg}"
            );
            assert_eq!(
                svg.contains(&format!("stroke=\"{stroke}\"")),
                !stroke.is_empty(),
                "{svg}"
            );
            // This theme has no colour for text on an accent.
            assert!(svg.contains("class=\"initial\" dy=\"8\">"), "{svg}");
        }
    }
}
