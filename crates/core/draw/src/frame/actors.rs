//! Turns the actors of a picture into the areas that they occupy. Every frame starts with these.

use crate::frame::occupied::{ItemKind, Occupied};
use crate::geometry::{Rect, RelativeSize, Side, Size, polyline, text_rect};
use crate::layout::value_size::{CHIP_HEIGHT, CHIP_PADDING, bare_text_offset, value_width_percent};
use crate::layout::{Layout, card_name, state_tag};
use crate::number::Percent;
use crate::parts::headings::{list_headings, title_rect};
use crate::parts::{bubble, shape_parts, wiring};
use markup::measure;
use protocol::format::replace_none_with_dash;
use scene::cast::Actor;
use scene::{Picture, ValueForm};

/// The distance from the centre of a shape to that of its crown, in percent of its radius.
const CROWN_OFFSET_PERCENT: Percent = Percent(100);
/// The padding of a value without a colour, both sides together, and its height, in percent of the
/// font size.
const BARE_VALUE_BOX: RelativeSize = RelativeSize {
    width: Percent(15),
    height: Percent(95),
};
/// The same for the frame around such a value.
const FRAMED_VALUE_BOX: RelativeSize = RelativeSize {
    width: Percent(CHIP_PADDING.0 + 10),
    height: CHIP_HEIGHT,
};

/// Records the actors as they are in this picture, with their headings and their wires.
pub(super) fn record_actors(picture: &Picture, layout: &Layout, bounds: Rect) -> Occupied {
    let panels = layout.shapes().panels();
    let mut occupied = Occupied {
        bounds,
        items: Vec::new(),
        lines: Vec::new(),
        bands: Vec::new(),
        headings: Vec::new(),
        value_frames: Vec::new(),
        backgrounds: Vec::new(),
        empty_cells: Vec::new(),
        dashed_cells: Vec::new(),
        diagram_marks: Vec::new(),
        panels: panels.iter().copied().chain(layout.cluster()).collect(),
    };

    for heading in list_headings(picture, layout) {
        occupied.add(heading.area, ItemKind::Text, &heading.text);
        occupied.headings.push(heading.area);
    }
    for (actor, area) in layout.shapes().lifeline_names() {
        occupied.add(
            *area,
            ItemKind::Text,
            &card_name::full_name(picture, *actor),
        );
    }
    if let Some(area) = layout.cluster()
        && let Some(cluster) = picture.cluster()
    {
        let title = title_rect(&cluster.title, area, layout.font());
        occupied.add(title, ItemKind::Plate, &cluster.title);
    }
    for actor in visible_actors(picture) {
        record_actor(picture, layout, actor, &mut occupied);
    }

    // These wires pass behind cards, and behind the halos of other texts.
    let texts = occupied.list_bare_texts();
    for wire in wiring::list_staying(picture, layout) {
        for piece in polyline::interrupt(wire.corners.clone(), &texts) {
            occupied.add_faint_line(piece);
        }
    }
    occupied
}

/// Returns the actors whose roles are not hidden.
pub(super) fn visible_actors(picture: &Picture) -> impl Iterator<Item = Actor> {
    let hidden = &picture.options().hidden_roles;
    picture
        .cast()
        .actors()
        .filter(|actor| !hidden.contains(&actor.role))
}

/// Returns the area of the register with this index, if it stands beside a shape.
fn value_rect(picture: &Picture, layout: &Layout, actor: Actor, index: usize) -> Option<Rect> {
    measure_value(picture, layout, actor, index, BARE_VALUE_BOX)
}

/// Like [`value_rect`], but with the padding that a frame needs. A colour has that already.
pub(super) fn padded_value_rect(
    picture: &Picture,
    layout: &Layout,
    actor: Actor,
    index: usize,
) -> Option<Rect> {
    measure_value(picture, layout, actor, index, FRAMED_VALUE_BOX)
}

fn measure_value(
    picture: &Picture,
    layout: &Layout,
    actor: Actor,
    index: usize,
    bare_box: RelativeSize,
) -> Option<Rect> {
    let card = layout.card(actor);
    if !card.is_shape {
        return None;
    }
    let mut visible = picture.visible_registers(actor);
    let position = visible.position(|(other, _)| other == index)?;
    let slot = card.slots.get(position)?;
    let register = &picture.registers(actor)[index];
    let mut centre = layout.actor_centre(actor) + slot.value;

    // A value without a colour may be much narrower than its slot.
    let mut size_percent = RelativeSize::new(value_width_percent(register), CHIP_HEIGHT);
    let is_text = matches!(register.form, ValueForm::Text(_));
    let palette = picture.palette();
    if is_text && palette.fill_of_register(picture, actor, index).is_none() {
        let text = register
            .placeholder()
            .unwrap_or_else(|| replace_none_with_dash(&register.value));
        let width = Percent::bold_width(&text).min(size_percent.width - BARE_VALUE_BOX.width);
        size_percent = RelativeSize::new(width + bare_box.width, bare_box.height);
        centre.x += bare_text_offset(&text, *slot, layout.font());
    }

    let mut size = size_percent.at(layout.font().value_size);
    // An odd height would lose a unit when it is halved, and pointers would end inside the chip.
    if size_percent.height == CHIP_HEIGHT {
        size.height += size.height % 2;
    }
    Some(Rect::from_centre(centre, size))
}

fn record_actor(picture: &Picture, layout: &Layout, actor: Actor, occupied: &mut Occupied) {
    let card = layout.card(actor);
    let centre = layout.actor_centre(actor);
    let name = picture.cast().actor_name(actor);

    occupied.add(layout.shape_rect(actor), ItemKind::Shape, &name);
    if let Some(text) = picture.bubble(actor) {
        let area = bubble::bubble_rect(text, card, layout.font()).shifted(centre);
        occupied.add(area, ItemKind::Plate, text);
    }
    if !card.is_shape {
        return;
    }

    if card.has_border {
        occupied.add(layout.whole_rect(actor), ItemKind::Surface, &name);
    }
    if let Some(text) = state_tag::current_text(picture, actor) {
        let tab = state_tag::tag_rect(card, state_tag::tab_width_percent(text), layout.font());
        occupied.add(tab.shifted(centre), ItemKind::Tab, text);
    }
    if shape_parts::has_crown(picture, actor) && !picture.is_dead(actor) {
        let offset = CROWN_OFFSET_PERCENT.of(card.radius);
        let place = layout.shape_centre(actor).moved(Side::Above, offset);
        let crown = Rect::from_centre(place, Size::square(card.radius / 2));
        occupied.add(crown, ItemKind::Shape, &name);
    }
    record_registers(picture, layout, actor, occupied);
}

fn record_registers(picture: &Picture, layout: &Layout, actor: Actor, occupied: &mut Occupied) {
    let centre = layout.actor_centre(actor);
    let font_size = layout.font().label_font_size();
    let slots = &layout.card(actor).slots;

    for (slot, (index, register)) in slots.iter().zip(picture.visible_registers(actor)) {
        if let Some(start) = slot.name {
            let width = measure::regular_text_width(&register.name, font_size);
            let middle = centre + start.moved(Side::Right, width / 2);
            let area = text_rect(middle, Size::new(width, font_size));
            occupied.add(area, ItemKind::Text, &register.name);
        }
        if let Some(area) = value_rect(picture, layout, actor, index) {
            occupied.add(area, ItemKind::Text, &register.value);
        }
    }
}
