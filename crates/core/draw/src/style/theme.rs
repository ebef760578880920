//! Parses the colours out of a theme's CSS, mixes them, and measures their contrast.

use markup::css;
use std::collections::BTreeMap;
use std::ops::Range;

/// The minimum contrast between text and its background (WCAG 2.2, 1.4.3).
pub const CONTRAST_MIN: f64 = 4.5;
/// How much of a colour remains when it is mixed with black for lines, in percent.
const LINE_STRENGTH: u32 = 70;
/// How much of it remains when it is mixed with white for a tint, in percent.
const TINT_STRENGTH: u32 = 30;
/// The largest value of a colour channel.
const CHANNEL_MAX: u32 = 255;

/// A colour of a theme.
#[derive(Debug)]
pub struct ThemeColour {
    /// Its CSS value in light and in dark mode.
    pub modes: [String; 2],
    /// The byte range of its declaration in the theme.
    pub range: Range<usize>,
}

/// Parses the custom properties of a theme, by name without the `--`.
pub fn parse_theme_colours(css: &str) -> BTreeMap<&str, ThemeColour> {
    let mut colours = BTreeMap::new();
    let rules = css::parse_css_rules(css);
    for block in rules.iter().filter_map(|rule| rule.block) {
        for (name, value) in css::parse_css_declarations(block) {
            let Some(bare_name) = name.strip_prefix("--") else {
                continue;
            };

            // Both are slices of the theme, so the pointers give their offsets.
            let start = name.as_ptr() as usize - css.as_ptr() as usize;
            let end = value.as_ptr() as usize + value.len() - css.as_ptr() as usize;
            let colour = ThemeColour {
                modes: resolve_light_dark(value),
                range: start..end,
            };
            colours.insert(bare_name, colour);
        }
    }
    colours
}

/// Returns the darker tone of a colour that is used for lines, as `values.css` mixes it.
pub(crate) fn darken(colour: &str) -> String {
    map_channels(colour, |channel| channel * LINE_STRENGTH / 100)
}

/// Returns the tint of a colour.
pub(crate) fn lighten(colour: &str) -> String {
    map_channels(colour, |channel| {
        CHANNEL_MAX - (CHANNEL_MAX - channel) * TINT_STRENGTH / 100
    })
}

/// Mixes two colours in equal parts. Returns the first unless both can be parsed.
pub(crate) fn mix(one: &str, other: &str) -> String {
    let (Some(first), Some(second)) = (parse_colour(one), parse_colour(other)) else {
        return one.to_string();
    };
    let [red, green, blue] = [0, 1, 2].map(|channel| first[channel].midpoint(second[channel]));
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// Resolves `light-dark()` in a CSS value, for light and for dark mode.
pub fn resolve_light_dark(value: &str) -> [String; 2] {
    let light = css::replace_function_calls(value, "light-dark", |arguments| arguments[0].clone());
    // Taking the last argument, not the second, also copes with a call that has only one.
    let dark = css::replace_function_calls(value, "light-dark", |arguments| {
        arguments[arguments.len() - 1].clone()
    });
    [light, dark]
}

/// Changes each channel of a colour. One that cannot be parsed stays as it is.
fn map_channels(colour: &str, change: fn(u32) -> u32) -> String {
    let Some(channels) = parse_colour(colour) else {
        return colour.to_string();
    };
    let [red, green, blue] = channels.map(u32::from).map(change);
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// Parses an opaque colour of CSS into red, green and blue.
pub fn parse_colour(colour: &str) -> Option<[u8; 3]> {
    let [red, green, blue, opacity] = csscolorparser::parse(colour).ok()?.to_rgba8();
    (opacity == u8::MAX).then_some([red, green, blue])
}

/// Returns the contrast ratio of two colours, from 1 to 21. The formula is that of WCAG 2.2.
pub fn contrast_ratio(first: [u8; 3], second: [u8; 3]) -> f64 {
    let (first, second) = (relative_luminance(first), relative_luminance(second));
    // WCAG adds 0.05 for ambient light, which also keeps black from dividing by zero.
    (first.max(second) + 0.05) / (first.min(second) + 0.05)
}

/// Returns the relative luminance of an sRGB colour. The constants are those of WCAG 2.2.
fn relative_luminance(colour: [u8; 3]) -> f64 {
    let linear = colour.map(|channel| {
        let channel = f64::from(channel) / 255.0;
        // This undoes the gamma curve of sRGB, which is linear near black.
        if channel <= 0.04045 {
            channel / 12.92
        } else {
            ((channel + 0.055) / 1.055).powf(2.4)
        }
    });
    // The weights are the eye's sensitivity to red, green and blue.
    0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]
}

#[cfg(test)]
mod tests {
    use super::{contrast_ratio, parse_colour, parse_theme_colours};

    #[test]
    fn contrast_ratios_match_wcag() {
        // Black on white, and the greys just above and just below the minimum of 4.5.
        for (one, other, expected) in [
            ("#000", "#ffffff", 21.0),
            ("#767676", "#fff", 4.54),
            ("#777", "#fff", 4.48),
        ] {
            let colour = |text| parse_colour(text).expect("it is a colour");
            let ratio = contrast_ratio(colour(one), colour(other));
            assert!((ratio - expected).abs() < 0.01, "{one} on {other}: {ratio}");
        }
        assert_eq!(parse_colour("#f008"), None);
        assert_eq!(parse_colour("#12"), None);
    }

    #[test]
    fn a_colour_may_have_brackets_and_comments_around_it() {
        let theme = "/* --ink: red; */ :root { /* text: */ --ink: light-dark(rgb(0, 0, 0), #eee); \
                     --paper: white }";
        let colours = parse_theme_colours(theme);
        assert_eq!(colours["ink"].modes, ["rgb(0, 0, 0)", "#eee"]);
        assert_eq!(colours["paper"].modes, ["white", "white"]);
        let at = colours["ink"].range.clone();
        assert_eq!(&theme[at], "--ink: light-dark(rgb(0, 0, 0), #eee)");
    }
}
