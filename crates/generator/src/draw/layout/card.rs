//! Turns the registers of a role's actors into a card: the positions of the badge, the names and
//! the values. There is room for the longest value that readers may see, so nothing moves during a
//! run.

use crate::draw::geometry::{Point, Rect, Size, point};
use crate::measure;
use crate::scene::{DisplayRegister, Picture, ValueForm};

/// The maximum number of cells of a list on a card. Of a longer list, the card shows the last
/// entries and how many are hidden.
pub const CELLS_MAX: usize = 4;
/// The width of the overflow marker (`+2…`), in percent of the font size. It replaces the first
/// cell, or stands beside it if there is only one.
pub const OVERFLOW_MARKER_WIDTH: i32 = 190;
/// The maximum width of all cells of a list together, in percent of the font size.
const CELLS_WIDTH_MAX: i32 = 1150;

/// How the parts of a card are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CardForm {
    /// The badge, and beside it names on the left and values on the right.
    Rows,
    /// The badge on top, names and values below.
    Stack,
    /// The badge on top, then each name above its value.
    Tower,
}

/// The font size and the row height of a card, in units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FontMetrics {
    /// The font size of values.
    pub value_size: i32,
    /// The distance from one row of a card to the next.
    pub row_height: i32,
}

impl FontMetrics {
    /// Returns the metrics for a font size of values.
    pub fn for_size(value_size: i32) -> FontMetrics {
        FontMetrics {
            value_size,
            row_height: value_size * 140 / 100,
        }
    }

    /// Returns the font size of names: 26, 22, 19 and 15 at the four sizes of a slide. It shrinks
    /// more slowly than that of values. `stage.css` has the same formula.
    #[inline]
    pub fn label_font_size(self) -> i32 {
        let hundredths = (68 * self.value_size + 380).min(88 * self.value_size);
        (hundredths + 50) / 100
    }

    /// Returns the font size of messages.
    pub fn message_font_size(self) -> i32 {
        self.label_font_size() + 2
    }

    /// Returns the font size of tags and of replaced values, which is the smallest.
    pub fn tag_font_size(self) -> i32 {
        let label = self.label_font_size();
        (label - 2).max(label.min(15))
    }

    /// Returns the height of the row with names and headers, and of the gap below it.
    pub fn heading_height(self) -> i32 {
        self.label_font_size() * 155 / 100
    }

    /// Converts a length in percent of the label font size to units.
    fn percent_of_label_size(self, percent: i32) -> i32 {
        self.label_font_size() * percent / 100
    }

    /// Converts a length in percent of the value font size to units.
    #[inline]
    pub fn percent_of_value_size(self, percent: i32) -> i32 {
        self.value_size * percent / 100
    }
}

/// The layout of an actor, relative to the centre of its bounding box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActorCard {
    /// The full width, speech bubble included.
    pub width: i32,
    /// The width without the speech bubble.
    pub body_width: i32,
    /// The full height, speech bubble included.
    pub height: i32,
    /// The part of the height that is reserved at the top for the speech bubble.
    pub bubble_height: i32,
    /// The centre of the badge.
    pub badge: Point,
    /// The radius of the badge.
    pub radius: i32,
    /// The position of each register.
    pub slots: Vec<RegisterSlot>,
    /// The way from the badge to the tags that name its state.
    pub tag_offset: Point,
    /// Whether it is a shape with a border around it and its values.
    pub has_border: bool,
    /// Whether the actor is a shape in the colour of its value, unlike with `picture = "cards"`.
    pub is_shape: bool,
}

/// The position of a register on its card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RegisterSlot {
    /// Where its name begins. `None` if a header has the name.
    pub name: Option<Point>,
    /// Where its value ends on a card, or the middle of its value beside a shape.
    pub value: Point,
}

impl ActorCard {
    /// The full size.
    #[inline]
    pub fn size(&self) -> Size {
        Size {
            width: self.width,
            height: self.height,
        }
    }
}

/// The measurements of what the cards of a role contain, independent of the font size.
#[derive(Clone, Debug)]
pub struct CardContents {
    registers: Vec<RegisterWidths>,
    /// The width of their widest speech bubble, in percent of the value font size.
    bubble_width: i32,
    /// Whether there are lists. Their cells are taller than text.
    has_cells: bool,
}

/// The widths of the name and the value of a register, in percent of their font sizes.
#[derive(Clone, Copy, Debug, Default)]
struct RegisterWidths {
    name: i32,
    value: i32,
}

impl CardContents {
    /// Measures the cards of the role at index `role` of the cast.
    pub fn measure(picture: &Picture, role: usize) -> CardContents {
        let mut registers: Vec<RegisterWidths> = Vec::new();
        let mut widest_bubble = 0;
        let mut has_cells = false;

        for actor in picture.cast.actors_of_role(role) {
            let displayed: Vec<_> = picture.visible_registers(actor).map(|(_, it)| it).collect();
            registers.resize(
                registers.len().max(displayed.len()),
                RegisterWidths::default(),
            );

            for (widths, register) in registers.iter_mut().zip(displayed) {
                // The width at font size 100 is the width in percent.
                widths.name = widths
                    .name
                    .max(measure::regular_text_width(&register.name, 100));
                widths.value = widths.value.max(max_value_width_percent(register));
                has_cells |= matches!(register.form, ValueForm::Cells { .. });
            }

            let sentence = picture.bubbles.get(&actor);
            widest_bubble =
                widest_bubble.max(sentence.map_or(0, |text| speech_bubble_width_percent(text)));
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

/// Returns the maximum width of a register's value, in percent of the font size.
pub fn max_value_width_percent(register: &DisplayRegister) -> i32 {
    match &register.form {
        // Even an empty value gets the width of one digit.
        ValueForm::Text(widest) => {
            measure::bold_text_width(widest, 100).max(measure::bold_text_width("8", 100))
        }
        ValueForm::Cells {
            widest,
            len_max: most,
            ..
        } => {
            let cells = visible_list_cell_count(&register.form);
            let hidden = if cells == 1 && *most > 1 {
                OVERFLOW_MARKER_WIDTH
            } else {
                0
            };
            count_to_i32(cells) * list_cell_width_percent(widest) + hidden
        }
        // `figure` draws the dots 0.95em apart.
        ValueForm::Dots { members, .. } => count_to_i32(members.len()) * 95,
    }
}

/// Returns the width of a list cell with this text, padding included, in percent of the font size.
pub fn list_cell_width_percent(widest_text: &str) -> i32 {
    // The padding is 0.26em at each side. A cell is at least 1.4em wide, which makes it about
    // square.
    (measure::bold_text_width(widest_text, 100) + 52).max(140)
}

/// Returns how many cells of a list a card shows; 0 for other values.
pub fn visible_list_cell_count(form: &ValueForm) -> usize {
    let ValueForm::Cells {
        len_max: most,
        widest,
        ..
    } = form
    else {
        return 0;
    };
    // Wide entries get fewer cells, but even an empty list or a very wide entry gets one.
    let fit = usize::try_from(CELLS_WIDTH_MAX / list_cell_width_percent(widest)).unwrap_or(0);
    (*most).min(CELLS_MAX).min(fit).max(1)
}

fn count_to_i32(n: usize) -> i32 {
    i32::try_from(n).expect("a scene limits what it shows")
}

/// Returns the width of a speech bubble, in percent of the value font size.
pub fn speech_bubble_width_percent(text: &str) -> i32 {
    // The padding is 0.5em at each side.
    measure::regular_text_width(text, 100) + 100
}

/// Lays out the card of a role in this form.
pub fn lay_out_card(contents: &CardContents, form: CardForm, font: FontMetrics) -> ActorCard {
    let card = match form {
        _ if contents.has_no_registers() => badge_only_card(font.percent_of_value_size(160)),
        CardForm::Rows => lay_out_registers_beside_badge(contents, font),
        CardForm::Stack => lay_out_registers_below_badge(contents, false, font),
        CardForm::Tower => lay_out_registers_below_badge(contents, true, font),
    };
    add_bubble_above(card, contents.bubble_width, font)
}

/// Makes room above a card for a speech bubble whose width is in percent of the font size.
pub fn add_bubble_above(card: ActorCard, bubble_width: i32, font: FontMetrics) -> ActorCard {
    if bubble_width == 0 {
        return card;
    }
    // The speech bubble is at the top, so everything else moves down by half its height.
    // A bubble reaches down 1.75em with its tail, which leaves 0.15em above the actor.
    let above = font.percent_of_value_size(190);
    let lower = |position: Point| point(position.x, position.y + above / 2);
    let slots = card.slots.iter().map(|slot| RegisterSlot {
        name: slot.name.map(lower),
        value: lower(slot.value),
    });
    ActorCard {
        width: card.width.max(font.percent_of_value_size(bubble_width)),
        height: card.height + above,
        bubble_height: above,
        badge: lower(card.badge),
        slots: slots.collect(),
        ..card
    }
}

/// Returns the card of an actor without registers, which is just a badge.
pub fn badge_only_card(radius: i32) -> ActorCard {
    let size = 2 * radius;
    ActorCard {
        width: size,
        body_width: size,
        height: size,
        bubble_height: 0,
        badge: point(0, 0),
        radius,
        slots: Vec::new(),
        tag_offset: point(0, 0),
        has_border: false,
        is_shape: false,
    }
}

/// Lays out names and values beside the badge.
fn lay_out_registers_beside_badge(contents: &CardContents, font: FontMetrics) -> ActorCard {
    // The padding follows the row height, so it tightens along with the rows at small fonts.
    let pad = font.row_height * 44 / 100;
    let radius = font.percent_of_value_size(125);
    let n_rows = count_to_i32(contents.registers.len());
    let height = (2 * radius).max(n_rows * font.row_height) + pad;

    // A name and its value are at least 0.6em apart.
    let widths = contents.registers.iter().map(|widths| {
        font.percent_of_label_size(widths.name) + font.percent_of_value_size(60 + widths.value)
    });
    let text_width = widths.max().unwrap_or(0);
    let width = 2 * radius + text_width + 3 * pad;
    let slot = |index: i32| {
        // The rows are centred on the middle of the card.
        let y = (2 * index + 1 - n_rows) * font.row_height / 2;
        RegisterSlot {
            name: Some(point(width / 2 - pad - text_width, y)),
            value: point(width / 2 - pad, y),
        }
    };
    let slots = (0..n_rows).map(slot).collect();
    ActorCard {
        width,
        body_width: width,
        height,
        bubble_height: 0,
        badge: point(pad + radius - width / 2, 0),
        radius,
        slots,
        tag_offset: point(0, 0),
        has_border: false,
        is_shape: false,
    }
}

/// Lays out names and values below the badge: side by side, unless it `has_names_above_values`.
fn lay_out_registers_below_badge(
    contents: &CardContents,
    has_names_above_values: bool,
    font: FontMetrics,
) -> ActorCard {
    let pad = font.percent_of_value_size(50);
    let radius = font.percent_of_value_size(120);
    let count = count_to_i32(contents.registers.len());
    // The height of a value below its name, in percent of the font size. The cells of a list are
    // 136 high, so they need more than text.
    let value = if contents.has_cells { 155 } else { 125 };
    let register_height = if has_names_above_values {
        font.label_font_size() + font.percent_of_value_size(value)
    } else {
        font.row_height
    };

    let width = contents
        .registers
        .iter()
        .map(|widths| {
            if has_names_above_values {
                font.percent_of_label_size(widths.name)
                    .max(font.percent_of_value_size(widths.value))
            } else {
                // A name and its value are at least 0.4em apart.
                font.percent_of_label_size(widths.name)
                    + font.percent_of_value_size(40 + widths.value)
            }
        })
        .max()
        .unwrap_or(0)
        .max(2 * radius)
        + 2 * pad;
    let height = pad + 2 * radius + pad / 2 + count * register_height + pad / 2;
    let top = -height / 2 + pad + 2 * radius + pad / 2;

    let left = pad - width / 2;
    let right = width / 2 - pad;

    let slots = (0..count).map(|index| {
        let y = top + index * register_height;
        let (name, value) = if has_names_above_values {
            (
                y + font.label_font_size() / 2,
                y + register_height - font.percent_of_value_size(value / 2 + 3),
            )
        } else {
            (y + register_height / 2, y + register_height / 2)
        };
        RegisterSlot {
            name: Some(point(left, name)),
            value: point(right, value),
        }
    });

    ActorCard {
        width,
        body_width: width,
        height,
        bubble_height: 0,
        badge: point(0, -height / 2 + pad + radius),
        radius,
        slots: slots.collect(),
        tag_offset: point(0, 0),
        has_border: false,
        is_shape: false,
    }
}

/// Returns the rectangle of an actor without its speech bubble, grown by `outset` on each side.
pub fn outline_rect(card: &ActorCard, outset: i32) -> Rect {
    Rect {
        x: 0,
        y: card.bubble_height / 2,
        width: card.body_width + 2 * outset,
        height: card.height - card.bubble_height + 2 * outset,
    }
}
