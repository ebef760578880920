//! Measures what stands beside actors: a few words such as a callout or the name of a band.

use crate::geometry::{ORIGIN, Rect, RelativeSize, Size};
use crate::layout::card::FontMetrics;
use crate::number::{Percent, count_to_i32};
use markup::measure::bold_text_width;

/// The gap that a note keeps to other things.
pub(crate) const GAP: i32 = 3;
/// The length of the line from a callout to its card, in percent of the font size of messages.
const POINTER_LENGTH: Percent = Percent(75);
/// How far a band reaches beyond its cards, in percent of the font size of values.
const BAND_PADDING: Percent = Percent(36);
/// The width that each set adds to the halo of a member.
pub(crate) const HALO_WIDTH: i32 = 6;
/// The distance from one line to the next, in percent of the font size.
pub(crate) const LINE_HEIGHT: Percent = Percent(115);
/// The padding above and below the lines together, in percent of the font size.
const PADDING: Percent = Percent(15);
/// What a pill has beyond the padding of other plates, in the same unit.
const PILL_PADDING: RelativeSize = RelativeSize::new(Percent(60), Percent(15));
/// The most characters in a text that is never broken.
const ONE_LINE_MAX: usize = 8;

/// A few words on a background, which interrupts the wires behind them.
#[derive(Clone)]
pub(crate) struct Plate<'a> {
    pub area: Rect,
    pub font_size: i32,
    pub lines: Vec<&'a str>,
    /// Whether it has round ends and an outline.
    pub is_pill: bool,
}

impl<'a> Plate<'a> {
    /// Returns a plate at the origin.
    pub fn new(lines: Vec<&'a str>, font_size: i32) -> Plate<'a> {
        let widths = lines.iter().map(|line| bold_text_width(line, font_size));
        let size = Size {
            width: widths.max().unwrap_or(0) + font_size / 2,
            height: (PADDING + count_to_i32(lines.len()) * LINE_HEIGHT).of(font_size),
        };
        Plate {
            area: Rect::from_centre(ORIGIN, size),
            font_size,
            lines,
            is_pill: false,
        }
    }

    /// Returns a plate with round ends at the origin, which takes more room.
    pub fn pill(lines: Vec<&'a str>, font_size: i32) -> Plate<'a> {
        let mut plate = Plate::new(lines, font_size);
        let extra = PILL_PADDING.at(font_size);
        plate.area.width += extra.width;
        plate.area.height += extra.height;
        plate.is_pill = true;
        plate
    }

    pub fn corner_radius(&self) -> i32 {
        if self.is_pill {
            (PADDING + PILL_PADDING.height + LINE_HEIGHT).of(self.font_size) / 2
        } else {
            self.font_size / 3
        }
    }
}

/// Returns a text in one line, and in two of similar length if it has a space for that.
pub(crate) fn list_forms(text: &str) -> Vec<Vec<&str>> {
    let mut forms = vec![vec![text]];
    let spaces = text.match_indices(' ').map(|(offset, _)| offset);
    // A sign at the start stays with its word.
    let spaces = spaces.filter(|offset| text[..*offset].chars().count() > 1);
    if let Some(middle) = spaces.min_by_key(|offset| (2 * offset).abs_diff(text.len()))
        && text.chars().count() > ONE_LINE_MAX
    {
        forms.push(vec![&text[..middle], &text[middle + 1..]]);
    }
    forms
}

/// Returns the size of a text on up to `n_lines`.
pub(crate) fn measure(text: &str, font_size: i32, n_lines: usize) -> Size {
    let form = list_forms(text).into_iter().take(n_lines).next_back();
    Plate::new(form.unwrap_or_default(), font_size).area.size()
}

/// Returns the length of the line from a callout to its card.
pub(crate) fn pointer_length(font: FontMetrics) -> i32 {
    POINTER_LENGTH.of(font.message_font_size())
}

/// Returns how far a band reaches beyond its cards.
pub(crate) fn band_padding(font: FontMetrics) -> i32 {
    font.percent_of_value_size(BAND_PADDING)
}
