//! Turns the registers of a role into the card of `picture = "cards"`: a badge, with names and
//! values beside or below it.

use crate::geometry::point;
use crate::layout::card::{
    ActorCard, FontMetrics, RegisterSlot, add_bubble_above, badge_only_card,
    max_value_width_percent, speech_bubble_width_percent,
};
use crate::number::{Percent, count_to_i32};
use scene::cast::RoleIndex;
use scene::{Picture, ValueForm};

// These lengths are in percent of the font size of values.
/// The radius of a badge without registers.
const LONE_BADGE_RADIUS: Percent = Percent(160);
/// The radius of a badge beside its registers.
const SIDE_BADGE_RADIUS: Percent = Percent(125);
/// The radius of a badge above its registers.
const TOP_BADGE_RADIUS: Percent = Percent(120);
/// The least distance between a name and its value beside the badge.
const ROWS_NAME_GAP: Percent = Percent(60);
/// The same below the badge.
const STACK_NAME_GAP: Percent = Percent(40);
/// The padding of a card whose badge is on top.
const STACK_PADDING: Percent = Percent(50);
/// The height of a text below its name.
const TOWER_TEXT_HEIGHT: Percent = Percent(125);
/// The height of a list below its name. Cells are taller than text.
const TOWER_CELLS_HEIGHT: Percent = Percent(155);
/// How far a value is raised above the middle of that height.
const TOWER_VALUE_RISE: Percent = Percent(3);

/// The padding of a card whose badge is at the side. It is in percent of the row height, so that it
/// tightens along with the rows at small fonts.
const ROWS_PADDING: Percent = Percent(44);

/// How the parts of a card are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum CardForm {
    /// The badge, and beside it names on the left and values on the right.
    Rows,
    /// The badge on top, names and values below.
    Stack,
    /// The badge on top, then each name above its value.
    Tower,
}

/// The measurements of what the cards of a role contain, independent of the font size.
#[derive(Clone, Debug)]
pub(crate) struct CardContents {
    registers: Vec<RegisterWidths>,
    /// The width of their widest speech bubble, in percent of the value font size.
    bubble_width: Percent,
    /// Whether there are lists. Their cells are taller than text.
    has_cells: bool,
}

/// The widths of the name and the value of a register, in percent of their font sizes.
#[derive(Clone, Copy, Debug, Default)]
struct RegisterWidths {
    name: Percent,
    value: Percent,
}

impl CardContents {
    /// Measures the cards of the role at index `role` of the cast.
    pub fn measure(picture: &Picture, role: RoleIndex) -> CardContents {
        let mut registers: Vec<RegisterWidths> = Vec::new();
        let mut widest_bubble = Percent::ZERO;
        let mut has_cells = false;

        for actor in picture.cast().actors_of_role(role) {
            for (slot, (_, register)) in picture.visible_registers(actor).enumerate() {
                if slot == registers.len() {
                    registers.push(RegisterWidths::default());
                }

                let name_width = Percent::regular_width(&register.name);
                let widths = &mut registers[slot];
                widths.name = widths.name.max(name_width);
                widths.value = widths.value.max(max_value_width_percent(register));
                has_cells |= matches!(register.form, ValueForm::Cells { .. });
            }

            if let Some(text) = picture.bubble(actor) {
                widest_bubble = widest_bubble.max(speech_bubble_width_percent(text));
            }
        }

        CardContents {
            registers,
            bubble_width: widest_bubble,
            has_cells,
        }
    }

    /// Whether the actors show no registers, and so are badges without a card.
    pub fn has_no_registers(&self) -> bool {
        self.registers.is_empty()
    }
}

/// Lays out the card of a role in this form.
pub(crate) fn lay_out_card(
    contents: &CardContents,
    form: CardForm,
    font: FontMetrics,
) -> ActorCard {
    let card = if contents.has_no_registers() {
        badge_only_card(font.percent_of_value_size(LONE_BADGE_RADIUS))
    } else {
        match form {
            CardForm::Rows => lay_out_beside_badge(contents, font),
            CardForm::Stack => {
                lay_out_below_badge(contents, measure_stack_row(contents, font), font)
            }
            CardForm::Tower => {
                lay_out_below_badge(contents, measure_tower_row(contents, font), font)
            }
        }
    };
    add_bubble_above(card, contents.bubble_width, font)
}

/// The room for one register below the badge. The offsets count from its top.
#[derive(Clone, Copy)]
struct CardRowMetrics {
    width: i32,
    height: i32,
    name_offset: i32,
    value_offset: i32,
}

/// Lays out names and values beside the badge.
fn lay_out_beside_badge(contents: &CardContents, font: FontMetrics) -> ActorCard {
    let padding = ROWS_PADDING.of(font.row_height);
    let radius = font.percent_of_value_size(SIDE_BADGE_RADIUS);
    let n_rows = count_to_i32(contents.registers.len());
    let text_width = side_by_side_width(contents, ROWS_NAME_GAP, font);
    let width = padding + 2 * radius + padding + text_width + padding;
    let height = (2 * radius).max(n_rows * font.row_height) + padding;

    let text_right = width / 2 - padding;
    let slots = (0..n_rows).map(|index| {
        // The rows are centred on the middle of the card.
        let y = (2 * index + 1 - n_rows) * font.row_height / 2;
        RegisterSlot {
            name: Some(point(text_right - text_width, y)),
            value: point(text_right, y),
            text_end: None,
        }
    });

    ActorCard {
        width,
        body_width: width,
        height,
        badge: point(padding + radius - width / 2, 0),
        slots: slots.collect(),
        ..badge_only_card(radius)
    }
}

/// Lays out names and values below the badge, with one `row` for each register.
fn lay_out_below_badge(
    contents: &CardContents,
    row: CardRowMetrics,
    font: FontMetrics,
) -> ActorCard {
    let padding = font.percent_of_value_size(STACK_PADDING);
    let radius = font.percent_of_value_size(TOP_BADGE_RADIUS);
    let n_rows = count_to_i32(contents.registers.len());
    let badge_height = padding + 2 * radius + padding / 2;
    let width = row.width.max(2 * radius) + 2 * padding;
    let height = badge_height + n_rows * row.height + padding / 2;

    let top = -height / 2;
    let slots = (0..n_rows).map(|index| {
        let row_top = top + badge_height + index * row.height;
        RegisterSlot {
            name: Some(point(padding - width / 2, row_top + row.name_offset)),
            value: point(width / 2 - padding, row_top + row.value_offset),
            text_end: None,
        }
    });

    ActorCard {
        width,
        body_width: width,
        height,
        badge: point(0, top + padding + radius),
        slots: slots.collect(),
        ..badge_only_card(radius)
    }
}

/// Measures a row that has the name beside the value.
fn measure_stack_row(contents: &CardContents, font: FontMetrics) -> CardRowMetrics {
    CardRowMetrics {
        width: side_by_side_width(contents, STACK_NAME_GAP, font),
        height: font.row_height,
        name_offset: font.row_height / 2,
        value_offset: font.row_height / 2,
    }
}

/// Measures a row that has the name above the value.
fn measure_tower_row(contents: &CardContents, font: FontMetrics) -> CardRowMetrics {
    let row_widths = contents.registers.iter().map(|widths| {
        let name_width = font.percent_of_label_size(widths.name);
        name_width.max(font.percent_of_value_size(widths.value))
    });
    let value_height = if contents.has_cells {
        TOWER_CELLS_HEIGHT
    } else {
        TOWER_TEXT_HEIGHT
    };
    let height = font.label_font_size() + font.percent_of_value_size(value_height);
    CardRowMetrics {
        width: row_widths.max().unwrap_or(0),
        height,
        name_offset: font.label_font_size() / 2,
        value_offset: height - font.percent_of_value_size(value_height / 2 + TOWER_VALUE_RISE),
    }
}

/// Returns the width of the widest register, with a gap between its name and its value.
fn side_by_side_width(contents: &CardContents, gap_percent: Percent, font: FontMetrics) -> i32 {
    let row_widths = contents.registers.iter().map(|widths| {
        font.percent_of_label_size(widths.name)
            + font.percent_of_value_size(gap_percent + widths.value)
    });
    row_widths.max().unwrap_or(0)
}
