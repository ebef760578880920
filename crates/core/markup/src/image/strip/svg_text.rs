//! Turns a `text` of an SVG into the largest area that it can cover, whatever the reader's fonts.
//!
//! We follow the pen through the text, but know only a rectangle in which it must be. An `x` or a
//! `y` narrows that down, and each character widens it by more than a letter can. All that moves
//! letters by an amount, such as `dy`, is added up and becomes a margin around the whole text.
//!
//! For example, `<text x="600" y="50">No</text>` in a font of 10 pixels has its pen between 600 and
//! 630. With the margin, it stays between (585, 35) and (645, 65).

use super::svg_bounds::Bounds;
use super::svg_geometry::read_lengths;
use super::svg_styles::plain_attribute;
use kurbo::{Insets, Rect, Size};
use roxmltree::Node;
use unicode_normalization::char::is_combining_mark;

// These are multiples of the font size. A bold `W` is about 1.1 wide, and an emoji 1.4.
/// The most that a letter of an alphabet such as Latin, Cyrillic or Arabic advances the pen.
const LETTER_WIDTH_MAX: f64 = 1.5;
/// The same for any other character, such as a long dash or an arrow.
const SYMBOL_WIDTH_MAX: f64 = 3.0;
/// How far a character reaches from the pen, on any baseline.
const OVERHANG_MAX: f64 = 1.5;
/// How much one more accent on a letter adds to that.
const ACCENT_HEIGHT_MAX: f64 = 0.5;
/// How far a line break moves the pen down, in browsers that break lines.
const LINE_HEIGHT_MAX: f64 = 2.0;
/// How far the sharp corner of an outline reaches, in multiples of its width.
const MITER_MAX: f64 = 2.0;

/// A `text`, or an element within it.
pub(super) struct TextElement<'a, 'i> {
    pub node: Node<'a, 'i>,
    pub bounds: Bounds,
    /// Whether its `opacity` is zero.
    pub is_transparent: bool,
    pub parts: Vec<TextPart<'a, 'i>>,
}

pub(super) enum TextPart<'a, 'i> {
    Characters(&'a str),
    Element(TextElement<'a, 'i>),
}

impl TextElement<'_, '_> {
    /// Whether any of its characters may leave a trace.
    pub fn paints(&self) -> bool {
        !self.is_transparent
            && self.parts.iter().any(|part| match part {
                TextPart::Characters(text) => self.bounds.paints() && self.has_ink(text),
                TextPart::Element(inner) => inner.paints(),
            })
    }

    /// Returns an area that contains the text, or `None` if there is no telling.
    pub fn find_largest_area(&self, viewport: Size) -> Option<Rect> {
        let mut layout = Layout {
            viewport,
            ..Layout::default()
        };
        layout.add_limits(self, true)?;
        layout.write(self, Rect::ZERO, false)?;

        let margin = OVERHANG_MAX * layout.font_size + MITER_MAX * layout.outline_width;
        let area = layout.widen(layout.ink?, layout.stretch) + layout.shifts;
        Some(area.inflate(margin, margin))
    }

    fn has_ink(&self, characters: &str) -> bool {
        self.bounds.is_decorated || !characters.trim_ascii().is_empty()
    }

    /// Returns the lengths in an attribute such as `x`. A link has none.
    fn lengths(&self, name: &str, whole: f64, font_size: Option<f64>) -> Option<Vec<f64>> {
        if self.node.has_tag_name("a") {
            return Some(Vec::new());
        }
        read_lengths(self.node, name, whole, font_size)
    }

    fn inner_elements(&self) -> impl Iterator<Item = &TextElement<'_, '_>> {
        self.parts.iter().filter_map(|part| match part {
            TextPart::Characters(_) => None,
            TextPart::Element(inner) => Some(inner),
        })
    }
}

/// The largest values among all elements of a text, and where its characters can be.
#[derive(Default)]
struct Layout {
    viewport: Size,
    font_size: f64,
    outline_width: f64,
    /// The extra room after a character.
    spacing: f64,
    /// The shares of a line that lie to the left and to the right of its position.
    left_share: f64,
    right_share: f64,
    /// The sum of all `textLength`.
    stretch: f64,
    /// The sum of all that moves characters, in each direction.
    shifts: Insets,
    /// Where the pen can have been for the characters so far.
    ink: Option<Rect>,
}

impl Layout {
    /// Raises the limits to those of an element and of all within it.
    fn add_limits(&mut self, element: &TextElement<'_, '_>, is_whole_text: bool) -> Option<()> {
        let (node, bounds) = (element.node, &element.bounds);
        if node.has_tag_name("textPath") || plain_attribute(node, "rotate").is_some() {
            return None;
        }
        self.font_size = self.font_size.max(bounds.font_size);
        self.outline_width = self.outline_width.max(bounds.outline_width());
        self.spacing = self
            .spacing
            .max(bounds.letter_spacing + bounds.word_spacing);
        self.left_share = self.left_share.max(bounds.left_share);
        self.right_share = self.right_share.max(bounds.right_share);

        // With only a new `y`, a line begins where the last would end if that were not anchored.
        let Size { width, height } = self.viewport;
        let n_x = element.lengths("x", width, None)?.len();
        let n_y = element.lengths("y", height, None)?.len();
        if n_y > n_x.max(usize::from(is_whole_text)) {
            self.right_share = 1.0;
        }

        let font_size = Some(bounds.font_size);
        for length in element.lengths("textLength", width.max(height), font_size)? {
            // It would also move the characters that have positions of their own.
            if n_x > 1 || n_y > 1 || element.inner_elements().next().is_some() {
                return None;
            }
            self.stretch += length.abs();
        }
        // An anchor can turn a step to the right into one to the left.
        let dx = element.lengths("dx", width, font_size)?;
        let sideways: f64 = dx.iter().map(|step| step.abs()).sum();
        let raised = bounds.baseline_shift * self.font_size;
        self.shifts = self.shifts + Insets::uniform_xy(sideways, raised);
        for step in element.lengths("dy", height, font_size)? {
            self.shifts.y0 += (-step).max(0.0);
            self.shifts.y1 += step.max(0.0);
        }

        (element.inner_elements()).try_for_each(|inner| self.add_limits(inner, false))
    }

    /// Writes an element with a pen that is somewhere in `pen`, and returns where it is afterwards.
    /// Within an element that has a list of positions, any character may get one of those.
    fn write(
        &mut self,
        element: &TextElement<'_, '_>,
        mut pen: Rect,
        is_in_list: bool,
    ) -> Option<Rect> {
        let xs = element.lengths("x", self.viewport.width, None)?;
        let ys = element.lengths("y", self.viewport.height, None)?;
        let before = pen;
        (pen.x0, pen.x1) = find_range(&xs).unwrap_or((pen.x0, pen.x1));
        (pen.y0, pen.y1) = find_range(&ys).unwrap_or((pen.y0, pen.y1));
        if is_in_list {
            pen = pen.union(before);
        }

        let is_in_list = is_in_list || xs.len() > 1 || ys.len() > 1;
        for part in &element.parts {
            pen = match part {
                TextPart::Characters(text) => self.write_characters(element, text, pen),
                // If it turns out to have no characters, its position does not count.
                TextPart::Element(inner) => pen.union(self.write(inner, pen, is_in_list)?),
            };
        }
        Some(pen)
    }

    fn write_characters(&mut self, element: &TextElement<'_, '_>, text: &str, pen: Rect) -> Rect {
        let keeps_spaces = element.bounds.keeps_spaces;
        let mut length = 0.0;
        let mut is_after_space = false;
        let mut is_after_accent = false;
        for character in text.chars() {
            let is_space = character.is_ascii_whitespace();
            if keeps_spaces || !(is_space && is_after_space) {
                let is_letter = character.len_utf8() <= 2;
                let width = if is_letter {
                    LETTER_WIDTH_MAX
                } else {
                    SYMBOL_WIDTH_MAX
                };
                length += width * self.font_size + self.spacing;
            }
            is_after_space = is_space;

            // Any number of accents can be stacked above and below one letter.
            let is_accent = !character.is_ascii() && is_combining_mark(character);
            if is_accent && is_after_accent {
                self.shifts =
                    self.shifts + Insets::uniform_xy(0.0, ACCENT_HEIGHT_MAX * self.font_size);
            }
            is_after_accent = is_accent;
            if keeps_spaces && character == '\n' {
                self.shifts.y1 += LINE_HEIGHT_MAX * self.font_size;
            }
        }

        let pen = self.widen(pen, length);
        self.ink = if element.has_ink(text) {
            Some(self.ink.map_or(pen, |ink| ink.union(pen)))
        } else {
            // Spaces are not seen, but in an anchored line they push the letters before them.
            let push = Insets::new(self.left_share * length, 0.0, 0.0, 0.0);
            self.ink.map(|ink| ink + push)
        };
        pen
    }

    /// Adds the room for a line of this length that begins anywhere in an area.
    fn widen(&self, area: Rect, length: f64) -> Rect {
        area + Insets::new(
            self.left_share * length,
            0.0,
            self.right_share * length,
            0.0,
        )
    }
}

fn find_range(positions: &[f64]) -> Option<(f64, f64)> {
    let positions = || positions.iter().copied();
    positions()
        .reduce(f64::min)
        .zip(positions().reduce(f64::max))
}
