//! Percentages, counts as lengths, and one way to format fractions in all pictures and CSS.

use markup::measure;
use std::ops::{Add, Div, Mul, Neg, Sub};

/// A length relative to another one, most often to the font size.
///
/// A picture is measured once and then tried at several sizes, so most lengths start out relative.
/// They cannot be mixed with units until `Percent::of` has said what they are relative to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Percent(pub i32);

impl Percent {
    /// No length at all.
    pub(crate) const ZERO: Percent = Percent(0);
    /// The whole length.
    pub(crate) const FULL: Percent = Percent(100);

    /// Returns this part of a length, rounded towards zero: 138% of 27 is 37.
    #[inline]
    pub(crate) const fn of(self, whole: i32) -> i32 {
        whole * self.0 / 100
    }

    /// Returns how much `part` is of `whole`, rounded towards zero.
    pub(crate) const fn ratio(part: i32, whole: i32) -> Percent {
        Percent(100 * part / whole)
    }

    /// Returns the width of a bold text, relative to its font size.
    pub(crate) fn bold_width(text: &str) -> Percent {
        Percent(measure::bold_text_width(text, 100))
    }

    /// Returns the width of a regular text, relative to its font size.
    pub fn regular_width(text: &str) -> Percent {
        Percent(measure::regular_text_width(text, 100))
    }

    /// Returns it as the factor of a `scale` transform: 1.5 for 150%.
    pub(crate) fn to_factor(self) -> f64 {
        f64::from(self.0) / 100.0
    }
}

impl Add for Percent {
    type Output = Percent;

    fn add(self, other: Percent) -> Percent {
        Percent(self.0 + other.0)
    }
}

impl Sub for Percent {
    type Output = Percent;

    fn sub(self, other: Percent) -> Percent {
        Percent(self.0 - other.0)
    }
}

impl Neg for Percent {
    type Output = Percent;

    fn neg(self) -> Percent {
        Percent(-self.0)
    }
}

impl Mul<Percent> for i32 {
    type Output = Percent;

    fn mul(self, percent: Percent) -> Percent {
        Percent(self * percent.0)
    }
}

impl Div<i32> for Percent {
    type Output = Percent;

    fn div(self, divisor: i32) -> Percent {
        Percent(self.0 / divisor)
    }
}

/// Rounds to a hundredth: `12.5`, `3`, `-0.25`. Never `-0`, never `1e-7`.
pub fn format_two_decimals_max(value: f64) -> String {
    assert!(value.is_finite(), "{value} has no place in a picture");
    let rounded = (value * 100.0).round() / 100.0;
    // This is also true of -0.0, which would be printed with its sign.
    if rounded == 0.0 {
        "0".to_string()
    } else {
        rounded.to_string()
    }
}

/// Formats a length in percent of the font size as `em`.
pub(crate) fn format_percent_as_em(Percent(percent): Percent) -> String {
    // Every picture has hundreds of these, and integers print several times as fast as floats.
    let sign = if percent < 0 { "-" } else { "" };
    let whole = percent.unsigned_abs() / 100;
    match percent.unsigned_abs() % 100 {
        0 => format!("{sign}{whole}em"),
        hundredths if hundredths % 10 == 0 => format!("{sign}{whole}.{}em", hundredths / 10),
        hundredths => format!("{sign}{whole}.{hundredths:02}em"),
    }
}

/// Converts a number of values or actors.
pub fn count_to_i32(count: usize) -> i32 {
    i32::try_from(count).expect("a scene limits what it shows")
}

#[cfg(test)]
mod tests {
    use super::{Percent, format_percent_as_em, format_two_decimals_max};

    #[test]
    fn percentages_round_towards_zero() {
        assert_eq!(Percent(138).of(27), 37);
        assert_eq!(Percent(50).of(-3), -1);
        assert_eq!(Percent::ratio(2, 3), Percent(66));
    }

    #[test]
    fn lengths_in_em_are_written_like_other_numbers() {
        for percent in -250..250 {
            let number = format_two_decimals_max(f64::from(percent) / 100.0);
            assert_eq!(
                format_percent_as_em(Percent(percent)),
                format!("{number}em")
            );
        }
    }

    #[test]
    fn numbers_have_at_most_two_decimals_and_no_exponent() {
        for (value, expected) in [
            (12.5, "12.5"),
            (3.0, "3"),
            (-0.25, "-0.25"),
            (-0.001, "0"),
            (1e-7, "0"),
            (0.1 + 0.2, "0.3"),
            (1_234_567.891, "1234567.89"),
        ] {
            assert_eq!(format_two_decimals_max(value), expected);
        }
    }
}
