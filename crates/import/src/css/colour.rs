//! Parses the colours of CSS, and tells whether one can be seen on another.

use cssparser::color::{parse_hash_color, parse_named_color};

/// The maximum difference in a channel, out of 255, at which text cannot be read.
const INVISIBLE_MAX: f64 = 16.0;
const CHANNEL_MAX: f64 = 255.0;
/// A colour with more green than this is light. Green contributes most to brightness.
const DARK_GREEN_MAX: f64 = 128.0;

/// A colour with channels up to 255, and an opacity up to 1.
#[derive(Clone, Copy, Debug)]
pub struct Colour {
    pub channels: [f64; 3],
    alpha: f64,
}

impl Colour {
    /// The default colour of text.
    pub const BLACK: Colour = Colour::new([0.0; 3], 1.0);
    /// The default colour of a slide.
    pub const WHITE: Colour = Colour::new([CHANNEL_MAX; 3], 1.0);

    const fn new(channels: [f64; 3], alpha: f64) -> Colour {
        Colour { channels, alpha }
    }

    /// Parses a name, `#…`, `rgb(…)` or `hsl(…)`.
    pub fn parse(text: &str) -> Option<Colour> {
        let text = text.trim();
        let (red, green, blue, alpha) = if let Some(hex) = text.strip_prefix('#') {
            parse_hash_color(hex.as_bytes()).ok()?
        } else if let Some((name, arguments)) = text.split_once('(') {
            return Colour::parse_function(name, arguments.strip_suffix(')')?);
        } else if text == "transparent" {
            (0, 0, 0, 0.0)
        } else {
            let (red, green, blue) = parse_named_color(text).ok()?;
            (red, green, blue, 1.0)
        };
        Some(Colour::new([red, green, blue].map(f64::from), alpha.into()))
    }

    /// Returns what is seen where it covers `below`. `None` stands for an unknown colour.
    pub fn over(self, below: Option<Colour>) -> Option<Colour> {
        let below = match below {
            Some(below) => below,
            None if self.alpha >= 1.0 => self,
            None => return None,
        };
        let mixed = std::array::from_fn(|index| {
            self.alpha * self.channels[index] + (1.0 - self.alpha) * below.channels[index]
        });
        Some(Colour::new(mixed, 1.0))
    }

    /// Whether text of this colour cannot be read on a background, which may be unknown.
    pub fn is_invisible_on(self, background: Option<Colour>) -> bool {
        let difference = background.map_or(CHANNEL_MAX, |background| {
            let pairs = self.channels.into_iter().zip(background.channels);
            pairs
                .map(|(one, other)| (one - other).abs())
                .fold(0.0, f64::max)
        });
        self.alpha * difference <= INVISIBLE_MAX
    }

    /// Whether dark text suits it as a background.
    pub fn is_light(self) -> bool {
        let [_, green, _] = self.channels;
        green > DARK_GREEN_MAX
    }

    /// Writes an opaque colour as CSS.
    pub fn to_css(self) -> String {
        let [red, green, blue] = self.channels;
        format!("rgb({red},{green},{blue})")
    }

    fn parse_function(name: &str, arguments: &str) -> Option<Colour> {
        let words: Vec<&str> = arguments
            .split([',', ' ', '/'])
            .filter(|word| !word.is_empty())
            .collect();
        let (components, rest) = words.split_first_chunk::<3>()?;

        let channels = match name {
            "rgb" | "rgba" => {
                let [red, green, blue] = components.map(|word| parse_number(word, CHANNEL_MAX));
                [red?, green?, blue?]
            }
            "hsl" | "hsla" => {
                let [hue, saturation, lightness] = components;
                hsl_to_rgb(
                    parse_number(hue.trim_end_matches("deg"), 360.0)?,
                    parse_number(saturation, 1.0)?,
                    parse_number(lightness, 1.0)?,
                )
            }
            _ => return None,
        };
        let alpha = rest.first().and_then(|word| parse_number(word, 1.0));
        Some(Colour::new(channels, alpha.unwrap_or(1.0)))
    }
}

/// Parses a number, or a percentage of `full`.
pub fn parse_number(text: &str, full: f64) -> Option<f64> {
    match text.strip_suffix('%') {
        Some(percent) => Some(percent.parse::<f64>().ok()? * full / 100.0),
        None => text.parse().ok(),
    }
}

/// Converts HSL to RGB. The colour wheel is divided into 12 sectors of 30 degrees, over which each
/// channel follows the same trapezoid wave, a third of a turn apart from the other two.
fn hsl_to_rgb(hue_degrees: f64, saturation: f64, lightness: f64) -> [f64; 3] {
    let amplitude = saturation * lightness.min(1.0 - lightness);
    [0.0, 8.0, 4.0].map(|phase| {
        let sector = (phase + hue_degrees / 30.0).rem_euclid(12.0);
        let wave = (sector - 3.0).min(9.0 - sector).clamp(-1.0, 1.0);
        CHANNEL_MAX * (lightness - amplitude * wave)
    })
}
