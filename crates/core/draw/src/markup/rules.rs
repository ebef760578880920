//! A tiny style sheet, which maps classes to the presentation attributes that stand in for the CSS.
//!
//! Later rules override earlier ones. A value that begins with `--` is a colour:
//!
//! - `--accent` is that of the role.
//! - `--fill` is that of the nearest value, and `--on-fill` that of text on it.
//! - `--tone` and `--tint` are the variants of `--fill` for lines and for large areas.
//! - Any other, such as `--ink`, is a colour of the theme.

/// The name of an attribute, and its value.
pub(super) type SvgAttribute<'a> = (&'a str, &'a str);

/// A rule of the style sheet.
pub(super) struct FallbackRule {
    /// The class that the parent must have, or the state that it must be in.
    pub parent: Option<&'static str>,
    /// The class to match. If there is a `parent`, it may also be a tag name.
    pub selector: &'static str,
    pub attributes: &'static [SvgAttribute<'static>],
}

/// The rules for all pictures.
pub(super) const COMMON_RULES: &[FallbackRule] = &[
    class(
        "stage",
        &[
            ("direction", "ltr"),
            ("fill", "--ink"),
            ("text-anchor", "middle"),
        ],
    ),
    class(
        "wide",
        &[
            ("fill", "none"),
            ("stroke", "--line"),
            ("stroke-width", "2"),
        ],
    ),
    class("title", &[("fill", "--ink"), ("stroke", "none")]),
    class("behind-title", &[("fill", "--paper"), ("stroke", "none")]),
    // The layouts for other screens, and the rings around actors that can be clicked.
    class("beside", &[("display", "none")]),
    class("tall", &[("display", "none")]),
    class("ring", &[("display", "none")]),
    class("route", &[("display", "none")]),
    class("idle", &[("display", "inline")]),
    class("stays", &[("display", "inline")]),
    class("headers", &[("fill", "--muted"), ("font-size", ".8em")]),
    class("roles", &[("font-weight", "700")]),
    inside("roles", "text", &[("fill", "--accent")]),
    class("panel", &[("fill", "--surface"), ("stroke", "--accent")]),
    inside(
        "dead",
        "panel",
        &[("fill", "--paper"), ("stroke-dasharray", "5 5")],
    ),
    class(
        "look",
        &[
            ("fill", "none"),
            ("stroke", "--accent"),
            ("stroke-width", "3"),
        ],
    ),
    class("shape", &[("fill", "--accent")]),
    class("inset", &[("fill", "none"), ("stroke", "--on-accent")]),
    // Some programs resolve `em` against the wrong font size, so this is 0.35em in units.
    class("initial", &[("dy", "8"), ("fill", "--on-accent")]),
    class("label", &[("font-size", ".8em"), ("text-anchor", "start")]),
    class("value", &[("text-anchor", "end")]),
    class("cells", &[("text-anchor", "middle")]),
    inside("cells", "rect", &[("fill", "none"), ("stroke", "--line")]),
    class("more", &[("font-size", ".75em"), ("font-weight", "400")]),
    inside(
        "dots",
        "circle",
        &[("fill", "none"), ("stroke", "--accent")],
    ),
    inside("dots", "line", &[("stroke", "--muted")]),
    inside("dots", "filled", &[("fill", "--accent")]),
    inside("bubble", "rect", &[("fill", "--quiet")]),
    inside("pill", "rect", &[("fill", "--accent")]),
    inside(
        "pill",
        "text",
        &[("fill", "--on-accent"), ("font-size", ".8em")],
    ),
    class("body", &[("fill", "--accent")]),
    class(
        "wire",
        &[
            ("fill", "none"),
            ("stroke", "--line"),
            ("stroke-width", "2"),
        ],
    ),
    class(
        "decisive",
        &[
            ("fill", "none"),
            ("stroke", "--alarm"),
            ("stroke-width", "3"),
        ],
    ),
    class("reason", &[("fill", "--alarm"), ("font-weight", "700")]),
    inside(
        "wall",
        "text",
        &[("fill", "--alarm"), ("font-size", ".8em")],
    ),
    class("offstage", &[("visibility", "hidden")]),
    class("ground", &[("fill", "--surface"), ("stroke", "--line")]),
    class("rows", &[("visibility", "hidden")]),
    class(
        "highlight",
        &[
            ("fill", "--surface"),
            ("stroke", "--accent"),
            ("stroke-width", "2.5"),
        ],
    ),
    class("replaced", &[("fill", "--muted"), ("stroke", "none")]),
    class(
        "pointer-line",
        &[("stroke", "--tone"), ("stroke-width", "2")],
    ),
    class(
        "set-band",
        &[
            ("fill", "--tint"),
            ("fill-opacity", ".7"),
            ("fill-rule", "evenodd"),
            ("stroke", "--tone"),
        ],
    ),
    class("strike", &[("stroke", "--ink"), ("stroke-width", "1.5")]),
    class("member-halo", &[("fill", "--tint"), ("stroke", "--tone")]),
    class("plate", &[("fill", "--paper"), ("stroke", "none")]),
    inside(
        "set-label",
        "text",
        &[("fill", "--ink"), ("stroke", "none")],
    ),
    inside("callout", "plate", &[("stroke", "--ink")]),
    inside("callout", "frame", &[("fill", "none"), ("stroke", "--ink")]),
    inside(
        "callout",
        "text",
        &[
            ("fill", "--ink"),
            ("font-weight", "700"),
            ("stroke", "none"),
        ],
    ),
    class("halo", &[("fill", "--accent"), ("fill-opacity", ".13")]),
    class(
        "trail",
        &[
            ("fill", "none"),
            ("stroke", "--tone"),
            ("stroke-width", "2.5"),
        ],
    ),
    inside("trail", "head", &[("fill", "--tone")]),
    class(
        "ahead",
        &[("stroke-dasharray", "1 7"), ("stroke-linecap", "round")],
    ),
    inside(
        "blame",
        "path",
        &[
            ("fill", "none"),
            ("stroke", "--alarm"),
            ("stroke-width", "4"),
        ],
    ),
    inside(
        "wall",
        "path",
        &[
            ("fill", "none"),
            ("stroke", "--ink"),
            ("stroke-linecap", "round"),
            ("stroke-width", "6"),
        ],
    ),
    inside("bad", "set-band", &[("stroke", "--alarm")]),
    inside("sign", "circle", &[("fill", "--alarm")]),
    inside(
        "sign",
        "text",
        &[("fill", "--paper"), ("font-weight", "700")],
    ),
    // Time lines. Their parts lie deeper in the group, and so match it as a state.
    class("history", &[("fill", "--ink"), ("stroke", "none")]),
    inside(
        "history",
        "time",
        &[("stroke", "--line"), ("stroke-width", "2")],
    ),
    inside(
        "history",
        "sent",
        &[("stroke", "--accent"), ("stroke-width", "2")],
    ),
    inside(
        "history",
        "cross",
        &[("stroke", "--alarm"), ("stroke-width", "4")],
    ),
    inside("history", "gone", &[("stroke-dasharray", "3 8")]),
    inside("history", "lost", &[("stroke-dasharray", "8 7")]),
    // Space-time diagrams.
    class("names", &[("direction", "ltr"), ("text-anchor", "middle")]),
    inside("names", "text", &[("fill", "--accent")]),
    class("lanes", &[("direction", "ltr"), ("font-size", "13")]),
    class("mark", &[("text-anchor", "middle")]),
    // Animated pictures.
    class(
        "animated",
        &[
            ("font-family", "Segoe UI, Helvetica, Arial, sans-serif"),
            ("font-size", "17"),
        ],
    ),
    class("back", &[("fill", "--paper")]),
    class("connection", &[("fill", "none"), ("stroke", "--line")]),
    class("said", &[("fill", "--ink"), ("text-anchor", "middle")]),
    inside("said", "mark", &[("fill", "--quiet")]),
    class("swatch", &[("fill", "--fill")]),
    class("done", &[("fill", "--muted")]),
    class("all", &[("display", "none"), ("fill", "--ink")]),
];

/// The rules that follow those in a picture of shapes.
pub(super) const SHAPE_RULES: &[FallbackRule] = &[
    class("area", &[("fill", "none")]),
    class(
        "boxed",
        &[
            ("fill", "--accent"),
            ("fill-opacity", ".07"),
            ("stroke", "--line"),
        ],
    ),
    inside("dead", "boxed", &[("stroke-dasharray", "5 4")]),
    class("why", &[("fill", "--on-fill")]),
    class(
        "shape",
        &[
            ("fill", "--fill"),
            ("stroke", "--tone"),
            ("stroke-width", "2"),
        ],
    ),
    class("inset", &[("stroke", "--tone")]),
    class("initial", &[("fill", "--on-fill")]),
    inside(
        "full-name",
        "text",
        &[("fill", "--accent"), ("font-weight", "700")],
    ),
    class("tab", &[("fill", "--accent")]),
    class("tag", &[("fill", "--on-accent"), ("font-weight", "700")]),
    class("crown", &[("fill", "--accent")]),
    class("crashed", &[("stroke", "--paper"), ("stroke-width", "3")]),
    class("value", &[("text-anchor", "middle")]),
    class("chip", &[("fill", "--fill")]),
    inside(
        "blamed",
        "chip",
        &[("stroke", "--alarm"), ("stroke-width", "4")],
    ),
    inside("value", "text", &[("fill", "--on-fill")]),
    inside("cells", "filled", &[("fill", "--fill")]),
    inside(
        "pill",
        "rect",
        &[
            ("fill", "--fill"),
            ("stroke", "--tone"),
            ("stroke-width", "2"),
        ],
    ),
    inside("pill", "text", &[("fill", "--on-fill")]),
    class(
        "body",
        &[
            ("fill", "--fill"),
            ("stroke", "--tone"),
            ("stroke-width", "2"),
        ],
    ),
    // The player changes these states, so `values.css` resets their attributes.
    inside(
        "dashed",
        "shape",
        &[("stroke-dasharray", "8 5"), ("stroke-width", "5")],
    ),
    inside("faded", "shape", &[("fill-opacity", ".28")]),
    inside("faded", "chip", &[("fill-opacity", ".28")]),
    inside("faded", "initial", &[("fill", "--muted")]),
    inside(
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

/// Returns a rule for every element with a class.
const fn class(
    selector: &'static str,
    attributes: &'static [SvgAttribute<'static>],
) -> FallbackRule {
    FallbackRule {
        parent: None,
        selector,
        attributes,
    }
}

/// Returns a rule for the elements with a class or a tag name inside `parent`.
const fn inside(
    parent: &'static str,
    selector: &'static str,
    attributes: &'static [SvgAttribute<'static>],
) -> FallbackRule {
    FallbackRule {
        parent: Some(parent),
        selector,
        attributes,
    }
}
