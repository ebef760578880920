//! Turns a list into a row of cells, and a set of actors into a row of dots.
//!
//! All lengths are in percent of the font size. A row is positioned by its `right` edge.

use crate::layout::card;
use crate::layout::card::DOT_PITCH;
use crate::layout::value_size::CHIP_HEIGHT;
use crate::number::{Percent, count_to_i32, format_percent_as_em};
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::Palette;
use svg::node::element::{Circle, Group, Line, Rectangle, Text};

/// The inset on each side of a cell, which separates it from its neighbours.
const CELL_INSET: Percent = Percent(6);
const CELL_CORNER_RADIUS: Percent = Percent(30);
/// The font size of the marker that counts hidden entries.
const MARKER_FONT_SIZE: Percent = Percent(75);
const DOT_RADIUS: Percent = Percent(34);
/// The distance from the centres of the dots to the line that shows a majority.
const UNDERLINE_OFFSET: Percent = Percent(55);

/// An entry of a list, as its cell shows it.
pub(crate) struct ListCellEntry<'a> {
    text: &'a str,
    fill: Option<Fill>,
}

/// Looks up the colour of each item of a list. `value` is the text of the whole list.
pub(crate) fn colour_entries<'a>(
    items: &'a [String],
    value: &str,
    palette: &Palette,
) -> Vec<ListCellEntry<'a>> {
    // A cell abbreviates the name of an actor, whose colour needs the whole name.
    let names: Vec<&str> = value.split(", ").collect();
    let has_names = names.len() == items.len();

    let mut entries = Vec::new();
    for (index, text) in items.iter().enumerate() {
        let fill = palette.fill_of_text(if has_names { names[index] } else { text });
        entries.push(ListCellEntry { text, fill });
    }
    entries
}

/// Draws the last entries of a list, one per cell, and empty cells for entries to come. If some are
/// hidden, an overflow marker in front says how many.
pub(crate) fn draw_list_cells(
    entries: &[ListCellEntry<'_>],
    cell_width: Percent,
    n_cells: usize,
    right: Percent,
) -> Group {
    // If there is only one cell, the marker stands beside it.
    let n_marker_cells = usize::from(entries.len() > n_cells && n_cells > 1);
    let n_hidden = (entries.len() + n_marker_cells).saturating_sub(n_cells);
    let row_left = right - count_to_i32(n_cells) * cell_width;

    let mut group = Group::new();
    for index in 0..n_cells {
        let left = row_left + count_to_i32(index) * cell_width;
        let mut cell = draw_empty_cell(left, cell_width);
        let mut content = "";
        if index < n_marker_cells {
            // The marker takes the place of this cell, which stays in the markup.
            cell = cell.set("visibility", "hidden");
        } else if let Some(entry) = entries.get(n_hidden + index - n_marker_cells) {
            content = entry.text;
            cell = cell.set("class", "filled");
            if let Some(fill) = entry.fill {
                cell = cell.set("data-fill", fill.name());
            }
        }

        let text = Text::new(content)
            .set("x", format_percent_as_em(left + cell_width / 2))
            .set("dy", ".35em");
        group = group.add(cell).add(text);
    }

    // The marker is centred in the first cell, or in its own space to the left of a single cell.
    let marker_x = if n_cells > 1 {
        row_left + cell_width / 2
    } else {
        right - cell_width - card::OVERFLOW_MARKER_WIDTH / 2
    };
    group.add(draw_overflow_marker(n_hidden, marker_x))
}

/// Draws one dot for each actor that can be in a set, and fills those that are. If the protocol
/// asks for a majority, a line under the dots shows that there is one.
pub(crate) fn draw_membership_dots(
    members: &[bool],
    shows_majority: bool,
    right: Percent,
) -> Group {
    let mut group = Group::new();
    let n_members = members.len();
    let last_x = right - DOT_PITCH / 2;
    let x = |index: usize| last_x - count_to_i32(n_members - 1 - index) * DOT_PITCH;

    for (index, is_member) in members.iter().enumerate() {
        let mut dot = Circle::new()
            .set("cx", format_percent_as_em(x(index)))
            .set("r", format_percent_as_em(DOT_RADIUS));
        if *is_member {
            dot = dot.set("class", "filled");
        }
        group = group.add(dot);
    }

    // The line reaches the outer edges of the first and last dot.
    if shows_majority && n_members > 0 {
        let is_majority = members.iter().filter(|is_member| **is_member).count() > n_members / 2;
        let line = Line::new()
            .set("x1", format_percent_as_em(x(0) - DOT_RADIUS))
            .set("x2", format_percent_as_em(x(n_members - 1) + DOT_RADIUS))
            .set("y1", format_percent_as_em(UNDERLINE_OFFSET))
            .set("y2", format_percent_as_em(UNDERLINE_OFFSET))
            .set("visibility", if is_majority { "inherit" } else { "hidden" });
        group = group.add(line);
    }
    group
}

fn draw_empty_cell(left: Percent, width: Percent) -> Rectangle {
    Rectangle::new()
        .set("x", format_percent_as_em(left + CELL_INSET))
        .set("y", format_percent_as_em(-CHIP_HEIGHT / 2))
        .set("width", format_percent_as_em(width - 2 * CELL_INSET))
        .set("height", format_percent_as_em(CHIP_HEIGHT))
        .set("rx", format_percent_as_em(CELL_CORNER_RADIUS))
}

fn draw_overflow_marker(n_hidden: usize, x: Percent) -> Text {
    let text = if n_hidden > 0 {
        format!("+{n_hidden}…")
    } else {
        String::new()
    };
    // The marker has a smaller font, so its own `em` is smaller by that factor.
    Text::new(text)
        .set("class", "more")
        .set(
            "x",
            format_percent_as_em(Percent::ratio(x.0, MARKER_FONT_SIZE.0)),
        )
        .set("dy", ".35em")
}

#[cfg(test)]
mod tests {
    use super::{ListCellEntry, Percent, draw_list_cells, draw_membership_dots};

    #[test]
    fn a_list_says_how_many_entries_it_hides() {
        let items = ["deposit", "withdraw", "pay"].map(|text| ListCellEntry { text, fill: None });
        for (count, shown, hidden) in [(3, 3, ""), (2, 1, "+2…"), (1, 1, "+2…")] {
            let drawn = draw_list_cells(&items, Percent(300), count, Percent::ZERO).to_string();
            let is_shown = |item: &&ListCellEntry<'_>| drawn.contains(item.text);
            assert_eq!(items.iter().filter(is_shown).count(), shown, "{drawn}");
            assert!(drawn.contains("pay") && drawn.contains(hidden), "{drawn}");
            assert_eq!(drawn.contains('…'), !hidden.is_empty(), "{drawn}");
        }
    }

    #[test]
    fn each_member_of_a_set_has_its_own_dot() {
        let drawn =
            |members: &[bool]| draw_membership_dots(members, true, Percent::ZERO).to_string();
        assert_ne!(drawn(&[false, true, true]), drawn(&[true, true, false]));
        // The line under the dots says that these are a majority.
        assert!(drawn(&[false, true, true]).contains("\"inherit\""));
        assert!(drawn(&[false, true, false]).contains("\"hidden\""));
    }
}
