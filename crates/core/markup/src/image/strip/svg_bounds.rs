//! Turns the styles of an SVG's element into upper bounds for what its text paints.
//!
//! A declaration that certainly applies replaces a bound, and one that may apply can only raise it.
//! Only properties that we know are allowed: any other, such as `filter`, `transform` or
//! `animation`, may draw an element anywhere and in any colour.

use super::svg_geometry::{DEFAULT_FONT_SIZE, parse_length};
use super::svg_styles::{ATTRIBUTE, Rank, Sheets, is_zero, split_priority};
use roxmltree::{NS_XML_URI, Node};
use std::sync::LazyLock;

/// The properties that neither move a text or an image, nor make it larger or visible, unless
/// [`Bounds::apply`] says otherwise. A `*` stands for any ending.
static HARMLESS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let names = include_str!("svg_properties.txt");
    names.split_whitespace().collect()
});
/// How much of a value is read. No length or colour is longer.
const VALUE_BYTES_MAX: usize = 60;
/// The largest font size with a name, `xxx-large`, in multiples of the usual one.
const NAMED_FONT_SCALE_MAX: f64 = 3.0;

/// The most that the styles of an element allow. Lengths are in pixels.
#[derive(Clone, Copy)]
pub(super) struct Bounds {
    pub font_size: f64,
    pub letter_spacing: f64,
    pub word_spacing: f64,
    /// The share of a line that lies to the left of its position.
    pub left_share: f64,
    /// The share of a line that lies to the right of its position.
    pub right_share: f64,
    /// How far the baseline is from that of the surrounding text, in multiples of the font size.
    pub baseline_shift: f64,
    /// Whether the spaces and line breaks of the source may take room.
    pub keeps_spaces: bool,
    /// Whether it may be underlined or struck out. That line has the colour of an outer element.
    pub is_decorated: bool,
    /// Whether an image may be drawn beyond its own area.
    pub overflows: bool,
    /// Whether letters may run from right to left.
    may_run_backwards: bool,
    // Each of these is zero for a text that paints nothing.
    fill: f64,
    fill_opacity: f64,
    stroke: f64,
    stroke_opacity: f64,
    stroke_width: f64,
}

impl Bounds {
    /// The bounds outside the root.
    pub const INITIAL: Bounds = Bounds {
        font_size: DEFAULT_FONT_SIZE,
        letter_spacing: 0.0,
        word_spacing: 0.0,
        left_share: 0.0,
        right_share: 1.0,
        baseline_shift: 0.0,
        keeps_spaces: false,
        is_decorated: false,
        overflows: false,
        may_run_backwards: false,
        fill: 1.0,
        fill_opacity: 1.0,
        stroke: 0.0,
        stroke_opacity: 1.0,
        stroke_width: 1.0,
    };

    /// Returns the bounds of a child of the element that has these, or `None` if it has none.
    pub fn of_child(&self, child: Node<'_, '_>, sheets: &Sheets) -> Option<Bounds> {
        let mut declarations = Vec::new();
        sheets.for_each_declaration(child, |property, value, rank, is_certain| {
            declarations.push(Declaration::new(property, value, rank, is_certain));
        })?;
        // The font comes first, because other lengths depend on it. The strongest comes last.
        declarations.sort_by_key(|declaration| (!declaration.is_font_size(), declaration.rank));

        let mut bounds = Bounds {
            baseline_shift: 0.0,
            ..*self
        };
        bounds.keeps_spaces |= child.attribute((NS_XML_URI, "space")) == Some("preserve");
        for declaration in &declarations {
            if declaration.is_font_size() {
                bounds.apply_font_size(declaration, self.font_size)?;
            } else {
                bounds.apply(declaration)?;
            }
        }
        if bounds.may_run_backwards {
            (bounds.left_share, bounds.right_share) = (1.0, 1.0);
        }
        Some(bounds)
    }

    /// Whether letters may leave a trace.
    pub fn paints(&self) -> bool {
        self.fill * self.fill_opacity > 0.0 || self.outline_width() > 0.0 || self.is_decorated
    }

    /// Returns the width of the visible stroke around letters.
    pub fn outline_width(&self) -> f64 {
        self.stroke * self.stroke_opacity * self.stroke_width
    }

    fn apply_font_size(&mut self, declaration: &Declaration, outer_size: f64) -> Option<()> {
        let parse = |text: &str| parse_length(text, Some(outer_size), Some(outer_size));
        let value = declaration.value.as_str();
        if declaration.property == "font" {
            // In `bold 700 12px/2 serif`, the size is the first number with a unit.
            let mut words = value.split(' ').flat_map(|word| word.split('/').next());
            let size =
                words.find(|word| word.starts_with(is_numeric) && !word.ends_with(is_numeric));
            self.font_size = self.font_size.max(parse(size?)?);
        } else if value.chars().all(|c| c.is_ascii_alphabetic() || c == '-') {
            let scale = if value == "medium" {
                1.0
            } else {
                NAMED_FONT_SCALE_MAX
            };
            self.font_size = (scale * outer_size.max(DEFAULT_FONT_SIZE)).max(self.font_size);
        } else {
            let size = parse(value).filter(|size| *size >= 0.0)?;
            declaration.limit_length(&mut self.font_size, size);
        }
        Some(())
    }

    fn apply(&mut self, declaration: &Declaration) -> Option<()> {
        let (property, value) = (declaration.property.as_str(), declaration.value.as_str());
        let font_size = self.font_size;
        let length = || parse_length(value, None, Some(font_size));
        let paint = || f64::from(!is_transparent(value));
        let opacity = || f64::from(!is_zero(value));
        match (property, value) {
            ("fill", _) => declaration.limit(&mut self.fill, paint()),
            ("stroke", _) => declaration.limit(&mut self.stroke, paint()),
            ("fill-opacity", _) => declaration.limit(&mut self.fill_opacity, opacity()),
            ("stroke-opacity", _) => declaration.limit(&mut self.stroke_opacity, opacity()),
            ("stroke-width", _) => {
                let width = length().filter(|width| *width >= 0.0)?;
                declaration.limit(&mut self.stroke_width, width);
            }
            ("letter-spacing" | "word-spacing", _) => {
                let spacing = if value == "normal" { 0.0 } else { length()? };
                self.may_run_backwards |= spacing < 0.0;
                let bound = match property {
                    "letter-spacing" => &mut self.letter_spacing,
                    _ => &mut self.word_spacing,
                };
                declaration.limit_length(bound, spacing.abs());
            }
            ("text-anchor", _) => {
                let (left, right) = match value {
                    "start" => (0.0, 1.0),
                    "middle" => (0.5, 0.5),
                    "end" => (1.0, 0.0),
                    _ => (1.0, 1.0),
                };
                declaration.limit(&mut self.left_share, left);
                declaration.limit(&mut self.right_share, right);
            }
            ("direction", _) => self.may_run_backwards |= value != "ltr",
            ("unicode-bidi", _) => self.may_run_backwards |= value != "normal",
            ("white-space", _) => self.keeps_spaces |= value != "normal" && value != "nowrap",
            ("text-decoration" | "text-decoration-line", _) => self.is_decorated |= value != "none",
            ("overflow", _) => self.overflows |= value != "hidden",
            ("baseline-shift", "sub" | "super") => self.baseline_shift = 1.0,

            // Inkscape writes these with the values that change nothing.
            ("baseline-shift", "baseline" | "0")
            | ("writing-mode", "horizontal-tb" | "lr-tb" | "lr")
            | ("text-indent", "0")
            | ("filter" | "font-size-adjust" | "vector-effect", "none") => {}
            ("baseline-shift" | "writing-mode" | "transform-origin", _)
            | ("filter" | "font-size-adjust" | "vector-effect", _)
            | ("display", "contents") => return None,
            // The other attributes are no styles, or are as harmless.
            _ if !declaration.is_css || is_harmless(property) => {}
            _ => return None,
        }
        Some(())
    }
}

/// A property that an attribute, a rule or an inline style sets.
struct Declaration {
    property: String,
    /// In lower case.
    value: String,
    rank: Rank,
    is_certain: bool,
    is_css: bool,
}

impl Declaration {
    fn new(property: &str, value: &str, rank: Rank, is_certain: bool) -> Declaration {
        let is_css = rank.0 != ATTRIBUTE;
        let (value, rank) = if is_css {
            split_priority(value, rank)
        } else {
            (value, rank)
        };
        // It may be a whole image.
        let start = &value[..value.floor_char_boundary(VALUE_BYTES_MAX)];
        Declaration {
            property: property.to_string(),
            value: start.trim().to_lowercase(),
            rank,
            is_certain,
            is_css,
        }
    }

    fn is_font_size(&self) -> bool {
        self.property == "font-size" || (self.property == "font" && self.is_css)
    }

    /// Sets a bound to what this declares, or only raises it if this may not apply.
    fn limit(&self, bound: &mut f64, declared: f64) {
        *bound = if self.is_certain {
            declared
        } else {
            bound.max(declared)
        };
    }

    /// Like [`Declaration::limit`], but browsers may ignore a length in CSS that has no unit.
    fn limit_length(&self, bound: &mut f64, declared: f64) {
        let may_be_ignored = self.is_css && self.value.ends_with(is_numeric);
        self.limit(
            bound,
            if may_be_ignored {
                bound.max(declared)
            } else {
                declared
            },
        );
    }
}

fn is_numeric(character: char) -> bool {
    character.is_ascii_digit() || character == '.'
}

fn is_transparent(paint: &str) -> bool {
    // The parser of colours also takes `0000`, which CSS does not.
    let has_alpha = ["#", "rgb", "hsl"]
        .iter()
        .any(|start| paint.starts_with(start));
    paint == "none"
        || paint == "transparent"
        || (has_alpha && csscolorparser::parse(paint).is_ok_and(|colour| colour.a == 0.0))
}

fn is_harmless(property: &str) -> bool {
    HARMLESS.iter().any(|name| match name.strip_suffix('*') {
        Some(start) => property.starts_with(start),
        None => property == *name,
    })
}
