//! Parses where an image goes and how wide it is. Authors write that before its description:
//! `![right 40%: two servers](a.png)`. The forms of Marp and Pandoc work, too.

/// The width of a slide in the pixels that authors mean.
const SLIDE_PIXELS: f64 = 1280.0;
/// The width of its text in the same pixels.
const TEXT_PIXELS: f64 = 1184.0;
/// The size of a `rem` on a projector, in the same pixels.
const REM_PIXELS: f64 = 16.0;

/// The place and the size that an author wants for an image.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct ImageOptions {
    /// The side of the text: `left` or `right`.
    pub side: Option<&'static str>,
    /// Whether it fills the slide.
    pub fills: bool,
    /// Its width.
    pub width: Option<Width>,
}

/// The width of an image.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Width {
    /// A part of the width of the text or the column.
    Percent(f64),
    /// A length on a slide of 1280 by 720 pixels.
    Pixels(f64),
}

impl ImageOptions {
    /// Splits an alt text into its options and the description.
    pub fn parse(alt: &str) -> (ImageOptions, &str) {
        let alt = alt.trim();
        let mut options = ImageOptions::default();
        let mut rest = alt;
        // `right of a` and `40% of all` are descriptions, so options count only up to a colon.
        let mut confirmed = (options, rest);
        let mut is_background = false;

        while !rest.is_empty() {
            let (word, after) = rest.split_once(' ').unwrap_or((rest, ""));
            let (name, value) = word.split_once(':').unwrap_or((word, ""));
            let width = Width::parse(value);
            rest = after.trim_start();
            if name == "bg" {
                is_background = true;
            } else if !options.apply_option(name, width) {
                break;
            }
            options.fills = (options.fills || is_background) && options.side.is_none();

            if !value.is_empty() && width.is_none() {
                // The description follows the colon without a space.
                let through_word = &alt[..alt.len() - after.len()];
                let value_start = through_word.trim_end_matches(' ').len() - value.len();
                return (options, &alt[value_start..]);
            }
            if is_background || word.contains(':') || rest.is_empty() {
                confirmed = (options, rest);
            }
            if word.ends_with(':') {
                break;
            }
        }
        confirmed
    }

    /// Reads Pandoc's `{width=40%}` from the text after an image. Returns its length, or 0.
    pub fn read_attributes(&mut self, text: &str) -> usize {
        if let Some(after_key) = text.strip_prefix("{width=")
            && let Some((value, after_brace)) = after_key.split_once('}')
            && let Some(width) = Width::parse(value.trim_matches('"'))
        {
            self.width = Some(width);
            return text.len() - after_brace.len();
        }
        0
    }

    /// Applies the option `name`, with the width after its colon. Returns whether it is an option.
    fn apply_option(&mut self, name: &str, width: Option<Width>) -> bool {
        match name {
            "fill" => self.fills = true,
            "left" | "right" => {
                self.side = Some(if name == "left" { "left" } else { "right" });
                self.width = width.or(self.width);
            }
            "w" | "width" if width.is_some() => self.width = width,
            // A width on its own needs a unit: `40%` or `320px`.
            _ if name.ends_with(['%', 'x']) && Width::parse(name).is_some() => {
                self.width = Width::parse(name);
            }
            _ => return false,
        }
        true
    }
}

impl Width {
    fn parse(text: &str) -> Option<Width> {
        match text.strip_suffix('%') {
            Some(percent) => parse_capped(percent, 100.0).map(Width::Percent),
            None => parse_capped(text.trim_end_matches("px"), SLIDE_PIXELS).map(Width::Pixels),
        }
    }

    /// Returns it as a CSS length.
    pub fn to_css(self) -> String {
        match self {
            Width::Percent(percent) => format!("{percent}%"),
            Width::Pixels(pixels) => format!("{}rem", pixels / REM_PIXELS),
        }
    }

    /// Returns it in percent of the width of the text.
    pub fn to_percent(self) -> f64 {
        match self {
            Width::Percent(percent) => percent,
            Width::Pixels(pixels) => (pixels * 100.0 / TEXT_PIXELS).min(100.0).ceil(),
        }
    }
}

/// Parses a number of at least 1, limits it to `max`, and rounds it.
fn parse_capped(text: &str, max: f64) -> Option<f64> {
    let number: f64 = text.parse().ok()?;
    if !number.is_finite() || number < 1.0 {
        return None;
    }
    Some(number.min(max).round())
}

#[cfg(test)]
mod tests {
    use super::ImageOptions;

    #[test]
    fn options_come_before_the_description() {
        for (alt, expected) in [
            ("right 40%: a b", "right 40%|a b"),
            ("left:a b", "left|a b"),
            ("right: 3 servers", "right|3 servers"),
            ("bg left:40% a", "left 40%|a"),
            ("width:100px", "6.25rem|"),
            ("320px: fill: a", "20rem|fill: a"),
            ("fill: a", "fill|a"),
            ("bg", "fill|"),
            ("right of a", "|right of a"),
            ("40% of all: a", "|40% of all: a"),
            ("width: the gap", "|width: the gap"),
        ] {
            let (options, description) = ImageOptions::parse(alt);
            let words = options
                .side
                .into_iter()
                .chain(options.fills.then_some("fill"));
            let words = words
                .map(String::from)
                .chain(options.width.map(|width| width.to_css()));
            let words = words.collect::<Vec<_>>().join(" ");
            assert_eq!(format!("{words}|{description}"), expected);
        }
    }
}
