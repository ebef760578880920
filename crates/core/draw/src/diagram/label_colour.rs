//! Turns the text of a label into the colour of its value, like `web/player/draw/label_colour.js`.

use crate::parts::shape_parts::with_fill;
use crate::style::look::RoleLooks;
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::Palette;
use svg::Node;
use svg::node::element::Group;

/// Returns the colour of the value that a label is, names, or ends with.
pub(crate) fn fill_of_label(palette: &Palette, label: &str) -> Option<Fill> {
    palette
        .fill_of_value(label)
        .or_else(|| palette.fill_of_text(label))
        .or_else(|| fill_of_last_word(palette, label))
}

/// Returns the name that the theme has for the colour of a value, or else `fallback`.
pub(crate) fn colour_name(fill: Option<Fill>, fallback: &str) -> String {
    match fill {
        Some(fill) => format!("value-{}", fill.name()),
        None => fallback.to_string(),
    }
}

/// Adds a background to a group, in the colour of a value. The attribute `fill` is for programs
/// that ignore the style sheet.
pub(crate) fn with_value_colour(
    group: Group,
    mut background: impl Node,
    fill: Option<Fill>,
    looks: &RoleLooks,
) -> Group {
    let colour = looks.light_mode_colour(&colour_name(fill, "surface"));
    background.assign("fill", colour.unwrap_or("none"));
    with_fill(group, fill).add(background)
}

fn fill_of_last_word(palette: &Palette, label: &str) -> Option<Fill> {
    let (before, last_word) = label.rsplit_once(' ')?;
    // The last entry of a list does not stand for the list.
    if before.ends_with(',') {
        return None;
    }
    palette.fill_of_value(last_word)
}
