//! Collects the glyphs of a page into lines of text.
//!
//! A PDF only says where each glyph is, so spaces and line breaks are inferred from the gaps. These
//! are measured in ems, that is, as multiples of the font size.

use crate::strings::add_accent;
use hayro_svg::hayro_interpret::kurbo::{Point, Rect, Vec2};
use unicode_bidi::{BidiClass, BidiInfo, Level, bidi_class};

/// The gap between two glyphs from which it is a space, in ems.
const SPACE_MIN: f64 = 0.14;
/// The gap from which two glyphs belong to different texts, such as the cells of a table, in ems.
const GAP_MAX: f64 = 1.5;
/// The smallest gap in a line, in ems. It is negative, because accents go back over their letters.
const GAP_MIN: f64 = -1.0;
/// How far a subscript or an accent may be above or below its neighbour, in ems.
const VERTICAL_SHIFT_MAX: f64 = 0.6;
/// How far the centre of an accent may be beside that of its letter, in ems.
const ACCENT_SHIFT_MAX: f64 = 0.25;
/// The height of a glyph's centre above its baseline, in ems.
const CENTRE_HEIGHT: f64 = 0.3;
/// The distance below which two equal glyphs are one that is drawn twice, in ems.
const REPEAT_DISTANCE_MAX: f64 = 0.08;
/// The length of the longest text that is recognised when it is drawn again in the same place.
const REPEATED_GLYPHS_MAX: usize = 200;
/// A line runs from right to left if one in so many letters does. Latin terms are common in Hebrew
/// and Arabic sentences, and are often the longer words.
const RIGHT_TO_LEFT_RATIO: usize = 3;
/// The share of a page's height that is above its footer.
const FOOTER_ZONE: f64 = 0.9;

/// A glyph in the coordinates of the page.
#[derive(Clone)]
pub struct PlacedGlyph {
    pub text: String,
    /// The start of its baseline.
    pub origin: Point,
    /// The vector to the start of the next glyph.
    pub advance: Vec2,
    /// The direction of the text, with a length of 1.
    pub direction: Vec2,
    pub size: f64,
    /// Whether no font has its outline.
    pub is_missing: bool,
    /// Whether it can be seen, but the PDF does not say which character it is.
    pub is_unknown: bool,
}

/// A line of text, from the start of its baseline.
pub struct Line {
    pub text: String,
    pub x: f64,
    pub y: f64,
    pub size: f64,
    pub width: f64,
}

impl Line {
    /// Whether it is at the bottom of its page.
    pub fn is_footer(&self, page_height: f64) -> bool {
        self.y > FOOTER_ZONE * page_height
    }
}

/// Whether a line lacks a symbol. One that begins a line is probably a bullet.
pub fn has_unknown_symbols(glyphs: &[PlacedGlyph]) -> bool {
    glyphs
        .array_windows()
        .any(|[previous, glyph]| glyph.is_unknown && previous.gap_in_same_line(glyph).is_some())
}

/// Returns the text that an area covers.
pub fn find_text_in_area(glyphs: &[PlacedGlyph], area: Rect) -> String {
    let lines = join_into_lines(glyphs.iter().filter(|glyph| area.contains(glyph.centre())));
    join_texts(&lines, " ")
}

/// Joins the texts of lines.
pub fn join_texts(lines: &[Line], separator: &str) -> String {
    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    texts.join(separator)
}

/// Joins glyphs in the order in which they are drawn, which is mostly the order of reading.
pub fn join_into_lines<'g>(glyphs: impl Iterator<Item = &'g PlacedGlyph>) -> Vec<Line> {
    let mut letters: Vec<PlacedGlyph> = Vec::new();
    for glyph in glyphs {
        // Shadows and imitated bold type draw a glyph, a word or a line twice.
        let mut recent = letters.iter().rev().take(REPEATED_GLYPHS_MAX);
        if !recent.any(|earlier| glyph.repeats(earlier)) {
            letters.push(glyph.clone());
        }
    }

    letters.dedup_by(|next, previous| previous.merge_accent(next));
    letters
        .chunk_by_mut(are_in_same_line)
        .filter_map(to_line)
        .collect()
}

fn are_in_same_line(glyph: &PlacedGlyph, next: &PlacedGlyph) -> bool {
    if glyph.gap_in_same_line(next).is_some() {
        return true;
    }
    let may_go_back = glyph.is_right_to_left() || next.is_right_to_left();
    may_go_back && next.gap_in_same_line(glyph).is_some()
}

/// Returns the line that these glyphs make, unless it is blank.
fn to_line(glyphs: &mut [PlacedGlyph]) -> Option<Line> {
    let n_right_to_left = glyphs
        .iter()
        .filter(|glyph| glyph.is_right_to_left())
        .count();
    let parts = if n_right_to_left > 0 {
        // Programs draw such a line from either end.
        sort_along_baseline(glyphs);
        to_reading_order(&texts_with_spaces(glyphs), n_right_to_left)
    } else {
        texts_with_spaces(glyphs)
    };
    let text = parts.concat();
    let words: Vec<&str> = text.split_whitespace().collect();

    let non_blank = glyphs.iter().filter(|glyph| !glyph.text.trim().is_empty());
    let start = glyphs[0].origin;
    let end = non_blank.clone().next_back()?.end();
    Some(Line {
        text: words.join(" "),
        x: start.x,
        y: start.y,
        size: non_blank.map(|glyph| glyph.size).fold(0.0, f64::max),
        width: end.distance(start),
    })
}

fn sort_along_baseline(glyphs: &mut [PlacedGlyph]) {
    let direction = glyphs[0].direction;
    let position = |glyph: &PlacedGlyph| glyph.origin.to_vec2().dot(direction);
    glyphs.sort_by(|one, other| position(one).total_cmp(&position(other)));
}

/// Returns the text of each glyph that has one, and a space for each wide gap.
fn texts_with_spaces(glyphs: &[PlacedGlyph]) -> Vec<&str> {
    let mut parts = vec![glyphs[0].text.as_str()];
    for [glyph, next] in glyphs.array_windows() {
        let gap = glyph.gap_in_same_line(next);
        if gap.is_none_or(|gap| gap > SPACE_MIN) {
            parts.push(" ");
        }
        parts.push(&next.text);
    }
    parts.retain(|part| !part.is_empty());
    parts
}

/// Takes the texts of glyphs from left to right, and returns them in reading order.
///
/// The Unicode bidirectional algorithm is made for the opposite conversion. But it works by
/// reversing runs of letters, so applying it a second time restores their order.
fn to_reading_order<'t>(parts: &[&'t str], n_right_to_left: usize) -> Vec<&'t str> {
    let n_letters = parts
        .iter()
        .filter(|part| part.contains(char::is_alphabetic))
        .count();
    let base_level = if RIGHT_TO_LEFT_RATIO * n_right_to_left >= n_letters {
        Level::rtl()
    } else {
        Level::ltr()
    };

    // The letters of a ligature are already in order, so the first one stands for all.
    let letters: String = parts
        .iter()
        .filter_map(|part| part.chars().next())
        .collect();
    let levels_by_byte = BidiInfo::new(&letters, Some(base_level)).levels;
    let levels: Vec<Level> = letters
        .char_indices()
        .map(|(offset, _)| levels_by_byte[offset])
        .collect();

    let order = BidiInfo::reorder_visual(&levels);
    order.into_iter().map(|index| parts[index]).collect()
}

impl PlacedGlyph {
    /// Estimates its centre from its baseline and its font size.
    pub fn centre(&self) -> Point {
        let up = Vec2::new(self.direction.y, -self.direction.x);
        self.origin + self.advance / 2.0 + up * self.size * CENTRE_HEIGHT
    }

    /// Returns the end of its baseline.
    fn end(&self) -> Point {
        self.origin + self.advance
    }

    fn repeats(&self, earlier: &PlacedGlyph) -> bool {
        earlier.text == self.text
            && earlier.origin.distance(self.origin) < REPEAT_DISTANCE_MAX * self.size
    }

    /// Merges the next glyph into this one if they are a letter and its accent, in either order.
    /// Returns whether they are.
    fn merge_accent(&mut self, next: &PlacedGlyph) -> bool {
        let offset = (next.centre() - self.centre()) / self.size;
        let along = offset.dot(self.direction);
        let across = offset.cross(self.direction);
        if along.abs() > ACCENT_SHIFT_MAX || across.abs() > VERTICAL_SHIFT_MAX {
            return false;
        }

        // The result has the position of the letter.
        if let Some(text) = add_accent(&next.text, &self.text) {
            *self = PlacedGlyph { text, ..*next };
            return true;
        }
        if let Some(text) = add_accent(&self.text, &next.text) {
            self.text = text;
            return true;
        }
        false
    }

    fn is_right_to_left(&self) -> bool {
        self.text
            .contains(|letter| matches!(bidi_class(letter), BidiClass::R | BidiClass::AL))
    }

    /// Returns the gap to the next glyph in ems, if that glyph continues the line.
    fn gap_in_same_line(&self, next: &PlacedGlyph) -> Option<f64> {
        let offset = (next.origin - self.end()) / self.size.max(next.size);
        let along = offset.dot(self.direction);
        let across = offset.cross(self.direction);

        let is_same_line = across.abs() < VERTICAL_SHIFT_MAX && (GAP_MIN..GAP_MAX).contains(&along);
        is_same_line.then_some(along)
    }
}
