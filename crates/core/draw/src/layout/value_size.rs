//! Measures the values that stand beside shapes.

use crate::layout::card::{self, FontMetrics, RegisterSlot};
use crate::number::Percent;
use markup::measure;
use scene::{DisplayRegister, ValueForm};

/// The padding around the text of a value, both sides together, in percent of the font size.
pub(crate) const CHIP_PADDING: Percent = Percent(60);
/// The least width of a value, in the same unit, so that one letter shows enough colour.
const CHIP_WIDTH_MIN: Percent = Percent(150);
/// The height of the colour behind a value, in the same unit. It leaves a gap between two rows.
pub(crate) const CHIP_HEIGHT: Percent = Percent(128);
/// The most characters in a short number, its sign included.
const SHORT_NUMBER_LENGTH_MAX: usize = 3;

/// Returns the width that a value needs, in percent of the font size.
pub fn value_width_percent(register: &DisplayRegister) -> Percent {
    let width = card::max_value_width_percent(register);
    match register.form {
        ValueForm::Text(_) => (width + CHIP_PADDING).max(CHIP_WIDTH_MIN),
        _ => width,
    }
}

/// Returns how far to the right of the middle of its slot a value without a colour is centred.
pub(crate) fn bare_text_offset(text: &str, slot: RegisterSlot, font: FontMetrics) -> i32 {
    slot.text_end.map_or(0, |end| {
        end - measure::bold_text_width(text, font.value_size) / 2
    })
}

/// Returns whether a register holds numbers of a few digits.
pub(crate) fn is_short_number(register: &DisplayRegister) -> bool {
    let ValueForm::Text(widest) = &register.form else {
        return false;
    };
    let is_digit_or_dash = |character| matches!(character, '0'..='9' | '−' | '–');
    widest.chars().count() <= SHORT_NUMBER_LENGTH_MAX && widest.chars().all(is_digit_or_dash)
}
