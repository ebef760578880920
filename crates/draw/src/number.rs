//! Converts counts to lengths, and formats fractions in the same way in all pictures and CSS.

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
pub fn format_percent_as_em(percent: i32) -> String {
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
    use super::{format_percent_as_em, format_two_decimals_max};

    #[test]
    fn lengths_in_em_are_written_like_other_numbers() {
        for percent in -250..250 {
            let number = format_two_decimals_max(f64::from(percent) / 100.0);
            assert_eq!(format_percent_as_em(percent), format!("{number}em"));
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
