//! Places the words that explain a moment: its callouts, and the reason for a refusal.

use crate::draw::diagram;
use crate::draw::frame::occupied::{ItemKind, value_rect};
use crate::draw::frame::outline::draw_bracket;
use crate::draw::frame::placer::{Layer, Placer};
use crate::draw::frame::plate::pointer_ends;
use crate::draw::geometry::polyline::{self, Polyline};
use crate::draw::geometry::{Rect, Side, Size};
use crate::draw::layout::card;
use crate::draw::layout::figure::count_to_i32;
use crate::draw::parts::bracket;
use crate::draw::parts::figure::draw_rounded_rect;
use crate::draw::parts::note::Plate;
use crate::scene::ValueForm;
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::picture::callout::Callout;
use svg::node::element::Group;

/// The gap between a target and the frame around it.
const FRAME_GAP: i32 = 3;
/// The widest frame around several cells, in letters.
const JOINED_MAX: i32 = 7;

/// What a callout points at.
pub(super) struct Targets {
    areas: Vec<Rect>,
    /// The values that get a frame.
    frames: Vec<Rect>,
    /// The lines of its bracket, if it has one. They are empty if a set has drawn the same.
    bracket: Option<Vec<Polyline>>,
}

/// Returns the classes of a callout. One that begins with a sign has its colour.
pub(super) fn class_of_callout(text: &str) -> &'static str {
    match text.chars().next() {
        Some('✕') => "callout bad",
        Some('✓') => "callout good",
        _ => "callout",
    }
}

impl Placer<'_> {
    /// Finds the targets of each callout, and reserves their frames and brackets.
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

    fn find_targets(&mut self, callout: &Callout) -> Targets {
        let layout = self.layout;
        let (mut areas, mut frames) = (Vec::new(), Vec::new());
        for &actor in &callout.actors {
            let value = callout
                .register
                .as_ref()
                .and_then(|name| self.find_value(actor, name, callout.entry));
            frames.extend(value.map(|value| self.frame_around(actor, value)));

            // No pointer crosses a card.
            let shape = layout.shape_rect(actor);
            let area = if layout.card(actor).has_border {
                layout.whole_rect(actor)
            } else {
                value
                    .or_else(|| self.find_last_event(shape))
                    .unwrap_or(shape)
            };
            areas.push(area.grown(FRAME_GAP));
        }

        let mut bracket = None;
        if areas.len() > 1 && areas != frames {
            let is_drawn = self.brackets.contains(&callout.actors);
            bracket = if is_drawn {
                Some(Vec::new())
            } else {
                self.add_bracket(&callout.actors)
            };
        }
        if let Some(whole) = self.join_neighbours(&areas).filter(|_| areas == frames) {
            (areas, frames) = (vec![whole], vec![whole]);
        }
        Targets {
            areas,
            frames,
            bracket,
        }
    }

    fn frame_around(&self, actor: Actor, value: Rect) -> Rect {
        let mut frame = value.grown(FRAME_GAP);
        // On a card, the next line is too close for a gap.
        if self.layout.card(actor).has_border {
            frame.height = value.height;
        }
        frame
    }

    /// Returns one frame around the cells of several rows, unless it would enclose something else.
    fn join_neighbours(&self, cells: &[Rect]) -> Option<Rect> {
        let whole = cells.iter().copied().reduce(Rect::union)?;
        let is_between = |area: Rect| {
            area.overlaps(whole, -2) && !cells.iter().any(|cell| cell.overlaps(area, -2))
        };
        let is_clean = !self.occupied.items.iter().any(|item| is_between(item.area));
        (is_clean && whole.width < JOINED_MAX * self.letter).then_some(whole)
    }

    pub(super) fn place_callouts(&mut self, targets: Vec<Targets>) {
        for (callout, targets) in self.moment.overlay.callouts.iter().zip(targets) {
            let (text, class) = (&callout.text, class_of_callout(&callout.text));
            let mut group = Group::new().set("class", class);
            for frame in &targets.frames {
                group = group.add(draw_rounded_rect("frame", *frame, self.letter / 3));
            }

            let mut lines = targets.bracket.clone().unwrap_or_default();
            if let Some((plate, pointed_at)) = self.find_callout_plate(callout, &targets) {
                for target in pointed_at {
                    let pointer = pointer_ends(plate.area, target, self.letter).to_vec();
                    self.occupied.add_line(pointer.clone(), false);
                    lines.push(pointer);
                }
                self.occupied.add(plate.area, ItemKind::Plate, text);

                let names = callout
                    .actors
                    .iter()
                    .map(|actor| self.picture.cast.display_name(*actor));
                let label = format!("{}: {text}", names.collect::<Vec<_>>().join(", "));
                group = plate
                    .draw(group)
                    .set("role", "img")
                    .set("aria-label", label);
            } else {
                self.add_note(&callout.actors, text, class);
            }
            self.add(Layer::Callouts, group.add(draw_bracket(&lines)));
        }
    }

    /// Returns the place of a callout's words, and the areas to which lines lead from there.
    fn find_callout_plate<'t>(
        &self,
        callout: &'t Callout,
        targets: &Targets,
    ) -> Option<(Plate<'t>, Vec<Rect>)> {
        let text = &callout.text;
        if targets.bracket.is_some() {
            if let Some(plate) = self.find_plate_at_bracket(text, &callout.actors) {
                return Some((plate, Vec::new()));
            }
            let whole = targets.areas.iter().copied().reduce(Rect::union)?;
            return Some((self.find_plate_around(text, &[whole])?, Vec::new()));
        }

        let reserved = match callout.actors[..] {
            [actor] => self.find_plate_at_card(text, actor, targets.frames.first().copied()),
            _ => None,
        };
        match reserved {
            Some((plate, area)) => Some((plate, vec![area])),
            None => Some((
                self.find_plate_around(text, &targets.areas)?,
                targets.areas.clone(),
            )),
        }
    }

    /// Finds the place beside an actor of a lane, level with one of its values if that is given.
    /// Also returns the part of the actor that it is next to.
    fn find_plate_at_card<'t>(
        &self,
        text: &'t str,
        actor: Actor,
        value: Option<Rect>,
    ) -> Option<(Plate<'t>, Rect)> {
        let (card, side) = (
            self.layout.actor_rect_without_bubble(actor),
            self.layout.note_side(actor.role)?,
        );
        // The far end of a row in a grid would be nowhere near.
        if card != self.layout.whole_rect(actor) {
            return None;
        }

        let mut places = Vec::new();
        let row = value.map(|value| Rect {
            y: value.y,
            height: 0,
            ..card
        });
        if let Some((value, row)) = value.zip(row) {
            places.extend([(row, Side::Right), (row, Side::Left)]);
            if side == Side::Below && card.bottom() - value.bottom() < self.letter {
                places.push((
                    Rect {
                        x: value.x,
                        width: value.width,
                        ..card
                    },
                    side,
                ));
            }
            places.sort_by_key(|(_, other)| *other != side);
        }
        places.extend([(card, side), (card, side.opposite())]);

        let depth = bracket::depth(self.count_brackets(actor.role).max(1), self.layout.font);
        // Without room for a pointer, it touches its card.
        let mut tries = [depth, 0]
            .into_iter()
            .flat_map(|gap| places.iter().map(move |place| (*place, gap)));
        tries.find_map(|((area, side), gap)| {
            let beyond = Rect::from_centre(area.centre().moved(side, gap), area.size());
            let plate = self.find_plate_beside(text, beyond, side)?;
            let target = row
                .filter(|_| matches!(side, Side::Left | Side::Right))
                .map_or(area, |row| {
                    Rect::from_centre(row.project(side, row.centre()), Size::default())
                });
            let pointer = polyline::bounds(&pointer_ends(plate.area, target, self.letter));
            (!self.occupied.covers_text(pointer)).then_some((plate, target))
        })
    }

    /// Returns the area of a register, or of one of its entries.
    fn find_value(&self, actor: Actor, name: &str, entry: Option<usize>) -> Option<Rect> {
        let (picture, layout) = (self.picture, self.layout);
        let mut registers = picture.registers.get(&actor)?.iter().enumerate();
        let (index, register) = registers.find(|it| it.1.register == name)?;
        let Some(area) = value_rect(picture, layout, actor, index) else {
            return diagram::find_in_grid(picture, layout, actor, (index, entry));
        };
        let ValueForm::Cells { items, .. } = &register.form else {
            return Some(Rect {
                width: area.width.max(area.height),
                ..area
            });
        };

        let n_cells = card::visible_list_cell_count(&register.form).max(1);
        let n_hidden = items.len().saturating_sub(n_cells);
        let nth = entry
            .unwrap_or(items.len())
            .saturating_sub(n_hidden)
            .clamp(1, n_cells);
        let width = area.width / count_to_i32(n_cells);
        let x = area.left() + count_to_i32(nth) * width - width / 2;
        Some(Rect { x, width, ..area })
    }

    /// On a line of time, a callout is about what has happened last.
    fn find_last_event(&self, shape: Rect) -> Option<Rect> {
        let has_bars =
            (self.picture.diagram.iter()).any(|it| matches!(*it.kind, DiagramKind::Bars(_)));
        let is_vertical = self.layout.is_tall && !has_bars;
        let items = self.occupied.items.iter();
        let parts = items.filter(|it| it.text.is_empty());
        let own = parts.map(|it| it.area).filter(|it| match is_vertical {
            true => (it.x - shape.x).abs() < 3,
            false => (it.y - shape.y).abs() < 3,
        });
        (own.filter(|_| has_bars || self.moment.history.is_some())).max_by_key(|it| it.x + it.y)
    }

    /// Marks the values for which an actor has refused a message. Unless the label of a message
    /// already `has_comparison`, it is a note beside the actor.
    pub(super) fn place_reason(&mut self, has_comparison: bool) {
        let hidden = &self.picture.options.hidden_roles;
        let reason = self.moment.overlay.reason.as_ref();
        let Some(reason) = reason.filter(|reason| !hidden.contains(&reason.actor.role)) else {
            return;
        };
        for name in &reason.registers {
            if let Some(value) = self.find_value(reason.actor, name, None) {
                self.add(
                    Layer::Reason,
                    draw_rounded_rect(
                        "decisive",
                        self.frame_around(reason.actor, value),
                        self.letter / 3,
                    ),
                );
            }
        }
        if has_comparison {
            return;
        }

        let text = reason.halves.join(" ");
        let card = self.layout.actor_rect_without_bubble(reason.actor);
        let Some(plate) = self.find_plate_around(&text, &[card]) else {
            return self.add_note(&[reason.actor], &text, "callout bad");
        };
        self.occupied.add(plate.area, ItemKind::Plate, &text);
        self.add(Layer::Reason, plate.draw(Group::new()));
    }
}
