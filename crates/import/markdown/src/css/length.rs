//! Parses lengths, and finds the size of an element in its style, its attributes or its classes.

use crate::dom::Element;

/// Tailwind counts in quarters of a `rem`.
const TAILWIND_UNIT_PX: f64 = 4.0;

/// A width or a height.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Length {
    Percent(f64),
    Pixels(f64),
}

/// A direction in which an element is measured.
#[derive(Clone, Copy)]
pub enum Dimension {
    Width,
    Height,
}

impl Length {
    /// Parses a positive length of CSS, or a number of pixels.
    pub fn parse(text: &str) -> Option<Length> {
        let unit = text.trim_start_matches(|ch: char| ch.is_ascii_digit() || ch == '.');
        let number: f64 = text.strip_suffix(unit)?.parse().ok()?;
        if number <= 0.0 {
            return None;
        }

        let pixels_per_unit = match unit {
            "%" | "vw" | "vh" => return Some(Length::Percent(number)),
            "" | "px" => 1.0,
            "pt" => 4.0 / 3.0,
            "rem" => 16.0,
            "em" => 28.0,
            "cm" => 37.8,
            "in" => 96.0,
            _ => return None,
        };
        Some(Length::Pixels(number * pixels_per_unit))
    }
}

/// Returns the width or the height of an element.
pub fn size(element: &Element, dimension: Dimension) -> Option<Length> {
    let (name, limit) = match dimension {
        Dimension::Width => ("width", "max-width"),
        Dimension::Height => ("height", "max-height"),
    };
    let values = [element.style(name), element.get(name), element.style(limit)];
    if let Some(length) = values.into_iter().find_map(Length::parse) {
        return Some(length);
    }
    element
        .classes()
        .find_map(|class| size_of_class(class, dimension))
}

/// Parses both parts of a fraction, and returns it as a percentage.
pub fn fraction_to_percent(numerator: &str, denominator: &str) -> Option<f64> {
    let numerator: f64 = numerator.parse().ok()?;
    let denominator: f64 = denominator.parse().ok()?;
    Some(100.0 * numerator / denominator)
}

/// Parses a class such as `width-50`, or Tailwind's `w-1/2`, `w-40` and `max-w-[300px]`.
fn size_of_class(class: &str, dimension: Dimension) -> Option<Length> {
    let (long_prefix, short_prefix) = match dimension {
        Dimension::Width => ("width-", "w-"),
        Dimension::Height => ("height-", "h-"),
    };
    if let Some(percent) = class.strip_prefix(long_prefix) {
        return percent.parse().ok().map(Length::Percent);
    }

    let value = class
        .trim_start_matches("max-")
        .strip_prefix(short_prefix)?;
    if let Some((numerator, denominator)) = value.split_once('/') {
        fraction_to_percent(numerator, denominator).map(Length::Percent)
    } else if let Ok(units) = value.parse::<f64>() {
        Some(Length::Pixels(TAILWIND_UNIT_PX * units))
    } else {
        Length::parse(value.trim_matches(['[', ']']))
    }
}
