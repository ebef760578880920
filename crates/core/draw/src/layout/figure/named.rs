//! Lays out the card of a service: its name, and below that its values.

use crate::geometry::{Rect, RelativeSize, Size, point};
use crate::layout::card::{self, ActorCard};
use crate::layout::contents::RoleContents;
use crate::layout::figure::{Builder, Figure, Form, ValueBlock, measure_rise, shift_slots};
use crate::layout::scale::Scale;
use crate::number::Percent;

// These lengths are in percent of the font size.
/// The radius of the shape before the name.
const ICON_RADIUS: Percent = Percent(72);
/// The gap between the two.
const ICON_GAP: Percent = Percent(25);
/// Without a shape, the badge only carries marks, such as the cross of a crash. With this radius,
/// they are at the right corners of a card that has only a name.
const MARKS_RADIUS: Percent = Percent(115);
/// How far the centre of that badge is from the upper right corner, in both directions.
const MARKS_INSET: Percent = Percent(95);
/// The padding at each side.
const PADDING: RelativeSize = RelativeSize::new(Percent(55), Percent(48));
/// The extra gap between the name of a value and the value, for the frame of a callout.
const VALUE_GAP: Percent = Percent(20);
/// The least width of the contents, so that a short name has room for its wires.
const WIDTH_MIN: Percent = Percent(200);

/// Lays out a card whose name has the size `name`, in percent of its font size.
pub(super) fn lay_out(
    contents: &RoleContents,
    name: RelativeSize,
    form: Form,
    scale: Scale,
) -> Figure {
    let builder = Builder { contents, scale };
    let name = name.at(scale.font.value_size);
    let padding = PADDING.at(scale.font.value_size);
    let tag = builder.tag_size();
    let icon = if contents.has_shape {
        RelativeSize::new(2 * ICON_RADIUS + ICON_GAP, 2 * ICON_RADIUS).at(scale.font.value_size)
    } else {
        Size::ZERO
    };

    let header = Size::new(icon.width + name.width, icon.height.max(name.height));
    let texts = lay_out_values(builder, form, header.width);

    let inner_width = header.width.max(texts.size.width).max(scale.em(WIDTH_MIN));
    let width = (inner_width + 2 * padding.width).max(tag.width);
    let height = header.height + texts.size.height + 2 * padding.height;
    let header_y = padding.height + (header.height - height) / 2;
    let tab = builder.place_tab(0, -height / 2, header_y - header.height / 2);
    let texts_top = header_y + header.height / 2;

    let (radius, badge) = if contents.has_shape {
        let radius = scale.em(ICON_RADIUS);
        (radius, point(radius - header.width / 2, header_y))
    } else {
        let inset = scale.em(MARKS_INSET);
        (
            scale.em(MARKS_RADIUS),
            point(width / 2 - inset, inset - height / 2),
        )
    };
    let card = ActorCard {
        width,
        body_width: width,
        height,
        bubble_height: 0,
        badge,
        radius,
        name: Some(Rect::from_centre(point(icon.width / 2, header_y), name)),
        tag_offset: tab - badge,
        slots: shift_slots(texts.slots, point(-texts.size.width / 2, texts_top)),
        has_border: true,
        is_shape: true,
    };
    Figure {
        card: card::add_bubble_above(card, contents.bubble_width, scale.font),
        headings: Vec::new(),
        tab_rise: measure_rise(tag, tab.y, -height / 2),
    }
}

/// Rows of a name and a value are at least as wide as the header.
fn lay_out_values(builder: Builder<'_>, form: Form, header_width: i32) -> ValueBlock {
    if matches!(form, Form::Compact | Form::Upright | Form::TableColumn) {
        return builder.names_above_values();
    }
    let mut rows = builder.names_beside_values();
    let growth = (header_width - rows.size.width).max(builder.scale.em(VALUE_GAP));
    rows.size.width += growth;
    for slot in &mut rows.slots {
        slot.value.x += growth;
    }
    // A name that follows another value in its line moves with that.
    let names = rows.slots.iter_mut().filter_map(|slot| slot.name.as_mut());
    for name in names.filter(|name| name.x > 0) {
        name.x += growth;
    }
    rows
}
