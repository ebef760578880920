//! Turns the colours that a deck writes as codes into legible ones, for light and for dark mode.
//!
//! The colour of a role is that of its words, and the background of the letters on its shapes. A
//! code that is too pale or too dark for either is made as much darker or lighter as it needs.

use crate::style::theme::{CONTRAST_MIN, ThemeColour, contrast_ratio, parse_colour};
use diagnostic::{Diagnostic, Diagnostics, Span};
use markup::OWN_COLOUR_CLASSES;
use std::collections::BTreeMap;

/// The colours of a theme that lie behind or on the colour of a role.
const NEIGHBOURS: [&str; 3] = ["paper", "surface", "on-accent"];

/// Those of the house colour, in light and in dark mode. In the dark, the cover has it on `quiet`.
const HOUSE_NEIGHBOURS: [&[&str]; 2] = [&NEIGHBOURS, &["paper", "surface", "quiet"]];

/// Red, green and blue.
pub(crate) type Channels = [u8; 3];

/// The colours that a deck writes as codes, each for light and for dark mode.
#[derive(Clone, Debug, Default)]
pub(crate) struct OwnColours(Vec<[Channels; 2]>);

impl OwnColours {
    /// Returns the class of a colour, or reports at `span` that none is left.
    pub fn add(
        &mut self,
        colour: Channels,
        span: &Span,
        diagnostics: &mut Diagnostics,
    ) -> Option<&'static str> {
        let known = self.0.iter().position(|modes| *modes == [colour; 2]);
        let Some(class) = OWN_COLOUR_CLASSES.get(known.unwrap_or(self.0.len())) else {
            let message = format!("a deck can have at most {} colour codes", self.0.len());
            let help = "use one of the earlier codes again, or a name such as `pink`";
            diagnostics.push(Diagnostic::error(span.clone(), message).help(help));
            return None;
        };
        if known.is_none() {
            self.0.push([colour; 2]);
        }
        Some(class)
    }

    /// Makes each colour legible with the colours of a theme.
    pub fn adapt_to_theme(&mut self, theme: &BTreeMap<&str, ThemeColour>) {
        for mode in 0..2 {
            let neighbours = look_up(theme, &NEIGHBOURS, mode);
            for modes in &mut self.0 {
                modes[mode] = make_legible(modes[mode], &neighbours);
            }
        }
    }

    /// Lists each class with its colour in light mode.
    pub fn in_light_mode(&self) -> impl Iterator<Item = (String, String)> {
        let colours = self.0.iter().map(|[light, _dark]| format_code(*light));
        OWN_COLOUR_CLASSES
            .map(String::from)
            .into_iter()
            .zip(colours)
    }

    /// Returns the rules that give each class its colour, within the selector `scope`.
    pub fn to_css(&self, scope: &str) -> String {
        let rules = OWN_COLOUR_CLASSES
            .iter()
            .zip(&self.0)
            .map(|(class, modes)| {
                let [light, dark] = modes.map(format_code);
                format!(
                    "{scope} {{ --{class}: light-dark({light}, {dark}); }}\n\
                 .{class} {{ --accent: var(--{class}); }}\n\
                 @media (forced-colors: active) {{ .{class} {{ --accent: CanvasText; }} }}\n"
                )
            });
        rules.collect()
    }
}

/// Returns a house colour as a value of CSS that is legible in both modes of a theme.
pub(crate) fn house_colour_css(colour: Channels, theme: &BTreeMap<&str, ThemeColour>) -> String {
    let [light, dark] = [0, 1].map(|mode| {
        let neighbours = look_up(theme, HOUSE_NEIGHBOURS[mode], mode);
        format_code(make_legible(colour, &neighbours))
    });
    format!("light-dark({light}, {dark})")
}

/// Returns those of the named colours that a theme has, in one mode.
fn look_up(theme: &BTreeMap<&str, ThemeColour>, names: &[&str], mode: usize) -> Vec<Channels> {
    names
        .iter()
        .filter_map(|name| parse_colour(&theme.get(name)?.modes[mode]))
        .collect()
}

/// Returns the colour of the nearest lightness that has enough contrast with all `neighbours`. If a
/// theme leaves none, the colour stays as it is. It keeps its hue and saturation, as in HSL,
/// because white would turn a dark blue into the grey of a crash.
fn make_legible(colour: Channels, neighbours: &[Channels]) -> Channels {
    // A lightness is the sum of the highest and the lowest channel, from 0 to 510.
    let [red, green, blue] = colour.map(i32::from);
    let own = red.max(green).max(blue) + red.min(green).min(blue);
    let chroma_max = |lightness: i32| (255 - (lightness - 255).abs()).max(1);
    let with_lightness = |lightness: i32| {
        [red, green, blue].map(|channel| {
            let offset = (2 * channel - own) * chroma_max(lightness) / chroma_max(own);
            (lightness.midpoint(offset)).clamp(0, 255) as u8
        })
    };
    let is_legible = |candidate: &Channels| {
        let mut ratios = neighbours
            .iter()
            .map(|other| contrast_ratio(*candidate, *other));
        ratios.all(|ratio| ratio >= CONTRAST_MIN)
    };
    let lightnesses = (0..=510).flat_map(|change| [own - change, own + change]);
    let mut candidates = lightnesses
        .filter(|it| (0..=510).contains(it))
        .map(with_lightness);
    candidates.find(is_legible).unwrap_or(colour)
}

fn format_code([red, green, blue]: Channels) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}
