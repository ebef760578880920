//! The record of what is occupied in a picture.

use crate::draw::geometry::polyline::{self, Polyline};
use crate::draw::geometry::{Rect, Size, point, text_rect};
use crate::draw::layout::value_size::{CHIP_HEIGHT, value_width_percent};
use crate::draw::layout::{Layout, card};
use crate::draw::parts::headings::{list_headings, title_rect};
use crate::draw::parts::{figure, shape_parts, state_tag, wiring};
use crate::measure;
use crate::protocol::format::replace_none_with_dash;
use crate::scene::cast::Actor;
use crate::scene::{Picture, ValueForm};

/// Something that nothing may cover.
#[derive(Clone, Debug)]
pub struct Item {
    /// Its bounding box.
    pub area: Rect,
    /// What kind of thing it is.
    pub kind: ItemKind,
    /// Its words.
    pub text: String,
}

/// A kind of item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ItemKind {
    /// An actor, a token or a sign.
    Shape,
    /// Something with texts of its own on it: a card, a cell or a bar.
    Surface,
    /// A text through which a line would strike.
    Text,
    /// A text on a background that interrupts lines.
    Plate,
}

/// A wire, a pointer or the like.
#[derive(Clone, Debug)]
pub struct Line {
    /// Its corners.
    pub points: Polyline,
    bounds: Rect,
    /// Whether it is only a part of the background, which may be covered.
    pub is_faint: bool,
}

impl Line {
    /// Returns whether it passes through an area.
    pub fn crosses(&self, area: Rect) -> bool {
        self.bounds.overlaps(area, 1) && polyline::crosses(&self.points, area)
    }
}

/// Everything that has a place so far.
#[derive(Clone, Debug)]
pub struct Occupied {
    /// The room that there is.
    pub bounds: Rect,
    /// What nothing may cover.
    pub items: Vec<Item>,
    /// The lines.
    pub lines: Vec<Line>,
    /// What is better left uncovered: empty cells, and outlines.
    pub(super) backgrounds: Vec<Rect>,
    /// The panels, on whose edges nothing should lie.
    pub(super) panels: Vec<Rect>,
}

impl Occupied {
    /// Records the actors as they are in this picture, with their headings.
    pub(super) fn by_actors(picture: &Picture, layout: &Layout, bounds: Rect) -> Occupied {
        let panels = layout.shapes.iter().flat_map(|it| &it.panels);
        let mut occupied = Occupied {
            bounds,
            items: Vec::new(),
            lines: Vec::new(),
            backgrounds: Vec::new(),
            panels: panels.copied().chain(layout.cluster).collect(),
        };
        for (area, text) in list_headings(picture, layout) {
            occupied.add(area, ItemKind::Text, &text);
        }
        if let Some((area, cluster)) = layout.cluster.zip(picture.cluster.as_ref()) {
            let title = title_rect(&cluster.title, area, layout.font);
            occupied.add(title, ItemKind::Plate, &cluster.title);
        }
        let hidden = &picture.options.hidden_roles;
        for actor in picture
            .cast
            .actors()
            .filter(|it| !hidden.contains(&it.role))
        {
            occupied.add_actor(picture, layout, actor);
        }
        // These pass behind cards, and behind the halos of other texts.
        let texts = occupied.list_bare_texts();
        for wire in wiring::list_staying(picture, layout) {
            for piece in polyline::interrupt(wire.corners.clone(), &texts) {
                occupied.add_line(piece, true);
            }
        }
        occupied
    }

    fn add_actor(&mut self, picture: &Picture, layout: &Layout, actor: Actor) {
        let (card, font) = (layout.card(actor), layout.font);
        let centre = layout.actor_rects[&actor].centre();
        let name = picture.cast.actor_name(actor);
        self.add(layout.shape_rect(actor), ItemKind::Shape, &name);
        if let Some(text) = picture.bubbles.get(&actor) {
            let percents = [card::speech_bubble_width_percent(text), 145];
            let [width, height] = percents.map(|it| font.percent_of_value_size(it));
            let top = centre.plus(figure::bubble_position(text, card, font));
            let area = Rect::from_centre(top.plus(point(0, height / 2)), Size { width, height });
            self.add(area, ItemKind::Plate, text);
        }
        if !card.is_shape {
            return;
        }
        if card.has_border {
            self.add(layout.whole_rect(actor), ItemKind::Surface, &name);
        }
        if let Some(text) = state_tag::current_text(picture, actor) {
            let tag = state_tag::tag_rect(measure::bold_text_width(text, 100), 0, font);
            let place = centre.plus(state_tag::tag_position(card));
            self.add(text_rect(place, tag.size()), ItemKind::Text, text);
        }
        if shape_parts::has_crown(picture, actor) && !picture.dead.contains(&actor) {
            let above = layout
                .shape_centre(actor)
                .minus(point(0, card.radius * 6 / 5));
            let crown = Rect::from_centre(above, Size::square(card.radius / 2));
            self.add(crown, ItemKind::Shape, &name);
        }
        for (slot, (index, register)) in card.slots.iter().zip(picture.visible_registers(actor)) {
            if let Some(start) = slot.name {
                let height = font.label_font_size();
                let width = measure::regular_text_width(&register.name, height);
                let middle = centre.plus(start).plus(point(width / 2, 0));
                let area = text_rect(middle, Size { width, height });
                self.add(area, ItemKind::Text, &register.name);
            }
            let area = value_rect(picture, layout, actor, index);
            self.items.extend(area.map(|area| Item {
                area,
                kind: ItemKind::Text,
                text: register.value.clone(),
            }));
        }
    }

    pub(super) fn add(&mut self, area: Rect, kind: ItemKind, text: &str) {
        let text = text.to_string();
        self.items.push(Item { area, kind, text });
    }

    pub(super) fn add_line(&mut self, points: Polyline, is_faint: bool) {
        self.lines.push(Line {
            bounds: polyline::bounds(&points),
            points,
            is_faint,
        });
    }

    /// Returns whether an area is inside the bounds, and keeps this distance from all items.
    pub(super) fn is_free(&self, area: Rect, gap: i32) -> bool {
        self.bounds.contains(area) && !self.items.iter().any(|it| it.area.overlaps(area, gap))
    }

    /// Returns whether something in this area would hide a part of a text.
    pub(super) fn covers_text(&self, area: Rect) -> bool {
        let mut texts = self
            .items
            .iter()
            .filter(|item| matches!(item.kind, ItemKind::Text | ItemKind::Plate));
        texts.any(|text| text.area.overlaps(area, 0))
    }

    /// Lists the areas of the texts that wires must leave a gap for.
    pub(super) fn list_bare_texts(&self) -> Vec<Rect> {
        let texts = self.items.iter().filter(|it| it.kind == ItemKind::Text);
        texts.map(|it| it.area.grown(2)).collect()
    }

    /// Counts the lines of one kind that pass through an area.
    pub(super) fn count_lines(&self, area: Rect, is_faint: bool) -> i32 {
        let lines = self.lines.iter().filter(|it| it.is_faint == is_faint);
        lines.map(|it| i32::from(it.crosses(area))).sum()
    }

    /// Returns whether an area is partly inside a panel, and partly outside.
    pub(super) fn is_on_edge(&self, area: Rect) -> bool {
        (self.panels.iter()).any(|it| it.overlaps(area, 0) && !it.contains(area))
    }

    /// Returns the bounding box of all items and lines, and of `least`.
    pub fn extent(&self, least: Rect) -> Rect {
        let items = self.items.iter().map(|it| it.area);
        let all = items.chain(self.lines.iter().map(|it| it.bounds));
        all.map(|it| it.grown(3)).fold(least, Rect::union)
    }
}

/// Returns the area of the register with this index, if it stands beside a shape. A value without a
/// colour may be much narrower than its place.
pub(super) fn value_rect(
    picture: &Picture,
    layout: &Layout,
    actor: Actor,
    index: usize,
) -> Option<Rect> {
    let card = Some(layout.card(actor)).filter(|it| it.is_shape)?;
    let mut visible = card.slots.iter().zip(picture.visible_registers(actor));
    let (slot, (_, register)) = visible.find(|(_, (other, _))| *other == index)?;
    let mut percents = [value_width_percent(register), CHIP_HEIGHT];
    let is_text = matches!(register.form, ValueForm::Text(_));
    if is_text && (picture.palette.fill_of_register(picture, actor, index)).is_none() {
        let width = measure::bold_text_width(&replace_none_with_dash(&register.value), 100);
        percents = [percents[0].min(width + 15), 95];
    }
    let [width, height] = percents.map(|it| layout.font.percent_of_value_size(it));
    let centre = layout.actor_rects[&actor].centre().plus(slot.value);
    Some(Rect::from_centre(centre, Size { width, height }))
}
