//! Turns the actors and the register that a callout names into the areas that it points at.

use crate::diagram;
use crate::frame::actors::padded_value_rect;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::Placer;
use crate::geometry::Rect;
use crate::layout::card;
use crate::number::count_to_i32;
use crate::parts::figure::draw_rounded_rect;
use scene::ValueForm;
use scene::appearance::callout::Callout;
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use svg::node::element::Rectangle;

/// The gap between a target and the frame around it.
const FRAME_GAP: i32 = 3;
/// A frame around several cells is narrower than this multiple of the font size.
const JOINED_WIDTH_LIMIT_EM: i32 = 7;
/// How far an item may reach into a frame without counting as enclosed.
const OVERLAP_TOLERANCE: i32 = 2;
/// An event belongs to an actor if it is nearer than this to the actor's timeline.
const TIMELINE_TOLERANCE: i32 = 3;

/// What a callout points at.
pub(super) struct Targets {
    /// The areas at which its pointers end.
    pub areas: Vec<Rect>,
    /// The frames around its values.
    pub frames: Vec<Rect>,
}

impl Placer<'_> {
    /// Finds the targets of each callout, and reserves their frames.
    pub(super) fn mark_targets(&mut self) -> Vec<Targets> {
        let mut all = Vec::new();
        for callout in &self.moment.overlay.callouts {
            let targets = self.find_targets(callout);
            for frame in &targets.frames {
                self.occupied.add(*frame, ItemKind::Surface, "");
            }
            all.push(targets);
        }
        all
    }

    /// Returns the area of a register, or of one of its entries.
    pub(super) fn find_value(
        &self,
        actor: Actor,
        name: &str,
        entry: Option<usize>,
    ) -> Option<Rect> {
        let mut registers = self.picture.registers(actor).iter().enumerate();
        let (index, register) = registers.find(|(_, shown)| shown.register == name)?;
        let Some(area) = padded_value_rect(self.picture, self.layout, actor, index) else {
            return diagram::find_in_grid(self.picture, self.layout, actor, index, entry);
        };
        let ValueForm::Cells { items, .. } = &register.form else {
            return Some(area);
        };

        // A list shows only its last entries. Entries and cells count from 1.
        let n_cells = card::visible_list_cell_count(&register.form).max(1);
        let n_hidden = items.len().saturating_sub(n_cells);
        let entry = entry.unwrap_or(items.len());
        let cell = entry.saturating_sub(n_hidden).clamp(1, n_cells);

        let width = area.width / count_to_i32(n_cells);
        let x = area.left() + count_to_i32(cell) * width - width / 2;
        Some(Rect { x, width, ..area })
    }

    pub(super) fn frame_around(&self, actor: Actor, value: Rect) -> Rect {
        // On a card, the name and the next line are too close for a gap.
        let card = self.layout.card(actor);
        let is_at_name = card.slots.iter().any(|slot| slot.name.is_some())
            && self.layout.actor_rect(actor).overlaps(value, 0);
        if card.has_border || is_at_name {
            value
        } else {
            value.grown(FRAME_GAP)
        }
    }

    /// Draws a frame, unless the value has one already.
    pub(super) fn draw_value_frame(&mut self, class: &str, frame: Rect) -> Option<Rectangle> {
        let frames = &mut self.occupied.value_frames;
        if frames
            .iter()
            .any(|other| other.grown(FRAME_GAP).contains(frame))
        {
            return None;
        }
        frames.push(frame);
        let drawn = draw_rounded_rect(class, frame, self.font_size / 3);

        // A solid line would make a provisional entry look final.
        let mut cells = self.occupied.dashed_cells.iter();
        let Some(&cell) = cells.find(|cell| frame.contains(Rect::from_point(cell.centre()))) else {
            return Some(drawn);
        };
        // The frame of a single entry lies on that entry's own dashes.
        let drawn = if cell.grown(2 * FRAME_GAP).contains(frame) {
            draw_rounded_rect(class, cell, cell.height / 5)
        } else {
            drawn
        };
        Some(drawn.set("stroke-dasharray", "8 5"))
    }

    fn find_targets(&self, callout: &Callout) -> Targets {
        let register = callout.register.as_ref();
        let mut areas = Vec::new();
        let mut frames = Vec::new();
        for &actor in &callout.actors {
            let value = register.and_then(|name| self.find_value(actor, name, callout.entry));
            let frame = value.map(|value| self.frame_around(actor, value));
            frames.extend(frame);
            areas.push(self.area_to_point_at(actor, frame));
        }

        // If all targets are framed values, one frame may join them.
        if areas == frames
            && let Some(joined) = self.join_neighbours(&frames)
        {
            areas = vec![joined];
            frames = vec![joined];
        }
        Targets { areas, frames }
    }

    fn area_to_point_at(&self, actor: Actor, frame: Option<Rect>) -> Rect {
        // No pointer crosses a card. On a phone, the cells of a grid are outside of it.
        let card = self.layout.whole_rect(actor);
        if self.layout.card(actor).has_border && frame.is_none_or(|frame| frame.overlaps(card, 0)) {
            return card.grown(FRAME_GAP).union(self.rect_with_halos(actor));
        }
        let shape = self.layout.shape_rect(actor);
        frame.unwrap_or_else(|| {
            self.find_last_event(shape)
                .unwrap_or(shape)
                .grown(FRAME_GAP)
        })
    }

    /// On the timeline that starts at a shape, a callout is about what has happened last.
    fn find_last_event(&self, shape: Rect) -> Option<Rect> {
        let diagram = self.picture.diagram();
        let has_bars = diagram.is_some_and(|diagram| matches!(*diagram.kind, DiagramKind::Bars(_)));
        if !has_bars && self.moment.history.is_none() {
            return None;
        }

        // Time runs to the right or downwards.
        let is_vertical = self.layout.is_tall() && !has_bars;
        let events = self.occupied.diagram_marks.iter().copied();
        let on_timeline = events.filter(|event| {
            let offset = event.centre() - shape.centre();
            let across = if is_vertical { offset.x } else { offset.y };
            across.abs() < TIMELINE_TOLERANCE
        });
        on_timeline.max_by_key(|event| event.x + event.y)
    }

    /// Returns one frame around the cells of several rows, unless it would enclose something else.
    fn join_neighbours(&self, cells: &[Rect]) -> Option<Rect> {
        let joined = Rect::enclosing(cells)?;
        if joined.width >= JOINED_WIDTH_LIMIT_EM * self.font_size {
            return None;
        }

        for item in &self.occupied.items {
            let encloses_item = |frame: &Rect| frame.overlaps(item.area, -OVERLAP_TOLERANCE);
            if encloses_item(&joined) && !cells.iter().any(encloses_item) {
                return None;
            }
        }
        Some(joined)
    }
}
