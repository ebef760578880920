//! Parses the colours of CSS, and tells whether one can be seen on another.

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

    /// Parses a colour in any notation of CSS.
    pub fn parse(text: &str) -> Option<Colour> {
        // The library also takes digits without `#`, which browsers ignore.
        if text.trim().bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return None;
        }
        let colour = csscolorparser::parse(text).ok()?.clamp();
        let [red, green, blue, _] = colour.to_rgba8().map(f64::from);
        Some(Colour::new([red, green, blue], colour.a.into()))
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
}
