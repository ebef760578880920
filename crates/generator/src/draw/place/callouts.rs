//! Places the words that explain a moment: its callouts, and the reason for a refusal.

use crate::draw::figure::draw_rounded_rect;
use crate::draw::geometry::{Rect, point};
use crate::draw::place::occupied::{Kind, value_rect};
use crate::draw::place::placer::{Layer, Placer};
use crate::draw::place::plate::{Plate, Request, list_forms, pointer_ends};
use crate::draw::{card, diagram};
use crate::scene::ValueForm;
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::picture::callout::Callout;
use svg::node::element::{Group, Path};

/// The gap between a target and the frame around it.
const FRAME_GAP: i32 = 4;
/// The most room that each of several targets in one frame takes, in letters.
const JOINED_MAX: i32 = 7;

/// What a callout points at.
pub(super) struct Targets {
    areas: Vec<Rect>,
    /// Those of them that get a frame, because they have no edge of their own.
    frames: Vec<Rect>,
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
    /// Finds the targets of each callout, and reserves their frames.
    pub(super) fn mark_targets(&mut self) -> Vec<Targets> {
        let callouts = self.moment.overlay.callouts.iter();
        let all: Vec<Targets> = callouts.map(|it| self.find_targets(it)).collect();
        for frame in all.iter().flat_map(|it| &it.frames) {
            self.occupied.add(*frame, Kind::Shape, "");
        }
        all
    }

    pub(super) fn place_callouts(&mut self, targets: Vec<Targets>) {
        for (callout, Targets { areas, frames }) in self.moment.overlay.callouts.iter().zip(targets)
        {
            let text = &callout.text;
            let names = callout
                .actors
                .iter()
                .map(|it| self.picture.cast.display_name(*it));
            let name = format!("{}: {text}", names.collect::<Vec<_>>().join(", "));
            let frames = (frames.iter()).map(|it| draw_rounded_rect("frame", *it, self.letter / 2));
            let group = Group::new().set("class", class_of_callout(text));
            let mut group = frames.fold(group, Group::add);
            let plate = self.find_plate(&Request {
                forms: list_forms(text),
                targets: &areas,
                has_pointer: true,
            });
            match plate {
                Some(plate) => {
                    group = self.draw_pointing_plate(group, &plate, &areas);
                    group = group.set("role", "img").set("aria-label", name);
                    self.occupied.add(plate.area, Kind::Plate, text);
                }
                None => self.add_note(&callout.actors, text, class_of_callout(text)),
            }
            self.add(Layer::Callouts, group);
        }
    }

    fn draw_pointing_plate(
        &mut self,
        mut group: Group,
        plate: &Plate<'_>,
        targets: &[Rect],
    ) -> Group {
        for target in targets {
            let [base, tip] = pointer_ends(plate.area, *target, self.letter);
            let (direction, letter) = (tip.minus(base), self.letter);
            // A long pointer is slim, so that it does not become a shape of its own.
            let half = letter * letter * 6 / 5 / base.distance_to(tip).max(1);
            let [left, right] = [1, -1].map(|side| {
                let across = point(side * direction.y, -side * direction.x);
                base.towards(base.plus(across), half.clamp(letter / 5, letter * 3 / 5))
            });
            let corners = [tip, left, right].map(|it| format!("{} {}", it.x, it.y));
            let pointer = Path::new().set("class", "backing");
            group = group.add(pointer.set("d", format!("M{}z", corners.join("L"))));
            self.occupied
                .add_line(vec![base, tip.towards(base, FRAME_GAP)], false);
        }
        let backing = draw_rounded_rect("backing", plate.area, plate.font_size * 2 / 5);
        plate.write(group.add(backing))
    }

    /// Neighbours share one frame, unless that would enclose something else.
    fn find_targets(&self, callout: &Callout) -> Targets {
        let found = callout
            .actors
            .iter()
            .map(|it| self.find_target(callout, *it));
        let (areas, are_bare): (Vec<Rect>, Vec<bool>) =
            found.map(|it| (it.0.grown(FRAME_GAP), it.1)).unzip();
        let whole = areas.iter().copied().reduce(Rect::union).filter(|whole| {
            let is_between =
                |it: Rect| it.overlaps(*whole, -2) && !areas.iter().any(|own| own.overlaps(it, -2));
            let count = i32::try_from(areas.len()).unwrap_or(1);
            let (short, long) = (whole.width.min(whole.height), whole.width.max(whole.height));
            count > 1
                && short.max(long / count) < JOINED_MAX * self.letter
                && !self.occupied.items.iter().any(|it| is_between(it.area))
        });
        let Some(whole) = whole else {
            let bare = areas.iter().zip(are_bare).filter(|it| it.1);
            let frames = bare.map(|it| *it.0).collect();
            return Targets { areas, frames };
        };
        let is_outlined = callout.register.is_none() && !self.moment.overlay.outlines.is_empty();
        let whole = whole.grown(if callout.register.is_some() {
            1
        } else {
            FRAME_GAP
        });
        Targets {
            areas: vec![whole],
            frames: Vec::from_iter((!is_outlined).then_some(whole)),
        }
    }

    /// Returns the area that a callout points at in an actor, and whether that is a bare text.
    fn find_target(&self, callout: &Callout, actor: Actor) -> (Rect, bool) {
        let value =
            (callout.register.as_ref()).and_then(|it| self.find_value(actor, it, callout.entry));
        value.unwrap_or_else(|| {
            let shape = self.arrangement.shape_rect(actor);
            (self.find_last_event(shape).unwrap_or(shape), false)
        })
    }

    /// Returns the area of a register, or of one of its entries, and whether that is a bare text.
    fn find_value(&self, actor: Actor, name: &str, entry: Option<usize>) -> Option<(Rect, bool)> {
        let (picture, arrangement) = (self.picture, self.arrangement);
        let mut registers = picture.registers.get(&actor)?.iter().enumerate();
        let (index, register) = registers.find(|it| it.1.register == name)?;
        let Some(area) = value_rect(picture, arrangement, actor, index) else {
            let cell = diagram::find_in_grid(picture, arrangement, actor, (index, entry));
            return cell.map(|it| (it, false));
        };
        Some(match &register.form {
            ValueForm::Cells { items, .. } => {
                let count = card::visible_list_cell_count(&register.form).max(1);
                let nth = entry
                    .unwrap_or(items.len())
                    .saturating_sub(items.len().saturating_sub(count));
                let [count, nth] =
                    [count, nth.clamp(1, count)].map(|it| i32::try_from(it).unwrap_or(1));
                let width = area.width / count;
                let x = area.left() + nth * width - width / 2;
                (Rect { x, width, ..area }, false)
            }
            ValueForm::Text(_)
                if picture
                    .palette
                    .fill_of_register(picture, actor, index)
                    .is_none() =>
            {
                let width = area.width.max(area.height * 3 / 4);
                (Rect { width, ..area }, true)
            }
            _ => (area, false),
        })
    }

    /// On a line of time, a callout is about what has happened last.
    fn find_last_event(&self, shape: Rect) -> Option<Rect> {
        let has_bars =
            (self.picture.diagram.iter()).any(|it| matches!(*it.kind, DiagramKind::Bars(_)));
        let is_vertical = self.arrangement.is_tall && !has_bars;
        let items = self.occupied.items.iter();
        let parts = items.filter(|it| it.kind == Kind::Shape && it.text.is_empty());
        let own = parts.map(|it| it.area).filter(|it| match is_vertical {
            true => (it.x - shape.x).abs() < 3,
            false => (it.y - shape.y).abs() < 3,
        });
        (own.filter(|_| has_bars || self.moment.history.is_some())).max_by_key(|it| it.x + it.y)
    }

    /// Marks the values for which an actor has refused a message, and writes the comparison nearby.
    pub(super) fn place_reason(&mut self) {
        let hidden = &self.picture.options.hidden_roles;
        let reason = self.moment.overlay.reason.as_ref();
        let Some(reason) = reason.filter(|it| !hidden.contains(&it.actor.role)) else {
            return;
        };
        let values =
            (reason.registers.iter()).filter_map(|it| self.find_value(reason.actor, it, None));
        let marks: Vec<Rect> = values.map(|it| it.0.grown(FRAME_GAP)).collect();
        for mark in &marks {
            self.add(
                Layer::Reason,
                draw_rounded_rect("decisive", *mark, self.letter / 3),
            );
        }

        let shape = self.arrangement.shape_rect(reason.actor);
        let text = reason.halves.join(" ");
        let plate = self.find_plate(&Request {
            forms: vec![
                vec![&text],
                reason.halves.iter().map(String::as_str).collect(),
            ],
            targets: &[marks.first().map_or(shape, |it| it.union(shape))],
            has_pointer: false,
        });
        let Some(plate) = plate else {
            return self.add_note(&[reason.actor], &text, "callout bad");
        };
        self.occupied.add(plate.area, Kind::Plate, &text);
        let backing = draw_rounded_rect("comparison", plate.area, self.letter / 3);
        self.add(Layer::Reason, plate.write(Group::new().add(backing)));
    }
}
