//! Warns about colours of a theme that are hard to read on each other.

use crate::page::templates::built_in::DEFAULT_VALUE_COLOURS;
use diagnostic::{Diagnostic, Diagnostics, Source};
use draw::style::theme::{CONTRAST_MIN, contrast_ratio, parse_colour, parse_theme_colours};
use scene::appearance::fill::Fill;
use std::sync::Arc;

/// The background colours of a theme, each with the text colours used on it.
const COLOUR_PAIRS: [(&str, &[&str]); 3] = [
    ("paper", &["ink", "muted", "alarm", "house"]),
    (
        "surface",
        &[
            "ink", "muted", "alarm", "client", "server", "replica", "proposer", "acceptor",
            "learner",
        ],
    ),
    (
        "on-accent",
        &[
            "client", "server", "replica", "proposer", "acceptor", "learner",
        ],
    ),
];

/// Warns about text colours with too little contrast, in light and in dark mode.
pub(super) fn warn_about_low_contrast(theme: &Arc<Source>, diagnostics: &mut Diagnostics) {
    let colours = parse_theme_colours(&theme.text);
    let defaults = parse_theme_colours(DEFAULT_VALUE_COLOURS);
    let fills = Fill::ALL.into_iter().chain(Fill::SHADES);
    let fills: Vec<String> = fills.map(|fill| format!("value-{}", fill.name())).collect();
    let pairs = COLOUR_PAIRS
        .iter()
        .flat_map(|(ground, texts)| texts.iter().map(move |text| (*ground, *text)))
        .chain(fills.iter().map(|fill| (fill.as_str(), "on-value")));

    for (ground, text) in pairs {
        let look_up = |name: &str| colours.get(name).or_else(|| defaults.get(name));
        // The warning points at a colour that the theme sets, which may be only one of the two.
        let blamed = if text == "on-value" {
            [ground, text]
        } else {
            [text, ground]
        };
        let own = blamed.into_iter().find_map(|name| colours.get(name));
        let (Some(background), Some(foreground), Some(own)) = (look_up(ground), look_up(text), own)
        else {
            continue;
        };

        for (mode_index, mode) in ["light", "dark"].into_iter().enumerate() {
            let span = theme.span(own.range.clone());
            let (Some(background), Some(foreground)) = (
                parse_colour(&background.modes[mode_index]),
                parse_colour(&foreground.modes[mode_index]),
            ) else {
                let message = format!("cannot check the contrast of `{text}` on `{ground}`");
                let help = "write colours as `#rrggbb`";
                diagnostics.push(Diagnostic::warning(span, message).help(help));
                // The message does not name the mode, so one is enough for both.
                break;
            };

            let ratio = contrast_ratio(background, foreground);
            if ratio < CONTRAST_MIN {
                let message = format!(
                    "`{text}` on `{ground}` has a contrast ratio of {ratio:.1}:1 in {mode} mode"
                );
                let help = "use a ratio of at least 4.5:1 to keep text readable";
                diagnostics.push(Diagnostic::warning(span, message).help(help));
            }
        }
    }
}
