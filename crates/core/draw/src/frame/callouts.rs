//! Places the words of each callout, and the pointers from there to its targets.
//!
//! A callout first tries the room that the layout has reserved beside its bracket or its card, and
//! then any place around its targets. One about two actors of a circle stands on the straight line
//! between them. In a grid, it may also stand at the end of its row, or in the row of the legend.
//! If none is free, it becomes a note. Where it has to stand at another value, it names its own.

use crate::frame::actors::padded_value_rect;
use crate::frame::brackets::draw_bracket;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, NoteTone, Placer};
use crate::frame::plate::pointer_ends;
use crate::frame::targets::Targets;
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Rect, Side};
use crate::layout::note::Plate;
use scene::appearance::callout::Callout;
use scene::cast::Actor;
use scene::diagram::DiagramKind;

/// The words of a callout in their place.
pub(super) struct CalloutPlace<'t> {
    pub plate: Plate<'t>,
    /// The areas to which pointers lead from there.
    pub pointed_at: Vec<Rect>,
}

impl Placer<'_> {
    pub(super) fn place_callouts(&mut self, targets: Vec<Targets>) {
        for (callout, targets) in self.moment.overlay.callouts.iter().zip(targets) {
            self.place_callout(callout, targets);
        }
    }

    fn place_callout(&mut self, callout: &Callout, targets: Targets) {
        let text = &callout.text;
        let tone = NoteTone::from_text(text);
        let mut group = self.group_for_callout(tone, &callout.actors);
        for frame in &targets.frames {
            if let Some(drawn) = self.draw_value_frame("frame", *frame) {
                group = group.add(drawn);
            }
        }

        let names = self.join_initials(callout.actors.iter().copied());
        let with_names = format!("{names}: {text}");
        let (mut place, mut lines) = match self.find_place_between(callout, &targets) {
            Some((place, line)) => {
                self.occupied.add_line(line.clone());
                (Some(place), vec![line])
            }
            None => (self.find_callout_place(text, callout, &targets), Vec::new()),
        };
        let with_label = self.label_if_at_another_value(callout, place.as_ref());
        if let Some(labelled) = with_label.as_deref() {
            place = self
                .find_callout_place(labelled, callout, &targets)
                .or(place);
        }
        if let Some(grid) = self.grid_around(&targets.frames)
            && !place
                .as_ref()
                .is_some_and(|place| self.is_plainly_at_cell(callout, place))
        {
            place = self
                .find_place_beside_grid(text, grid, &targets.frames)
                .or_else(|| self.find_place_outside_rows(&with_names, grid))
                .or(place);
        }

        if let Some(place) = &mut place
            && let Some(subject) = Rect::enclosing(&targets.areas)
        {
            let pill = self.grow_into_pill(place.plate.clone(), subject, &callout.actors);
            // Its pointers move with it.
            let pointers = place.pointed_at.iter();
            let mut pointers = pointers.map(|it| pointer_ends(pill.area, *it, self.font_size));
            if !pointers.any(|pointer| self.occupied.strikes_text(&pointer)) {
                place.plate = pill;
            }
        }
        if let Some(bracket) = targets.bracket {
            lines.extend(bracket);
            let plate = place.as_ref().map(|place| place.plate.area);
            lines.extend(plate.and_then(|plate| self.add_stem(plate, &callout.actors)));
        }
        if let Some(CalloutPlace { plate, pointed_at }) = place {
            for target in pointed_at {
                let pointer = pointer_ends(plate.area, target, self.font_size).to_vec();
                self.occupied.add_line(pointer.clone());
                lines.push(pointer);
            }
            self.occupied.add(plate.area, ItemKind::Plate, text);
            group = plate
                .draw(group.add(draw_bracket(&lines)))
                .set("role", "img")
                .set("aria-label", self.alt_text(callout));
        } else {
            group = group.add(draw_bracket(&lines));
            self.add_note(&callout.actors, text, tone);
            // The column of a cell need not be below its actor.
            if let (Some(note), [frame]) = (self.notes.last_mut(), &targets.frames[..]) {
                note.x = frame.x;
            }
        }
        self.add(Layer::Callouts, group);
    }

    /// If the pointer of a callout ends nearer to another value on the card than to its own,
    /// returns its text after the label of that one.
    fn label_if_at_another_value(
        &self,
        callout: &Callout,
        place: Option<&CalloutPlace<'_>>,
    ) -> Option<String> {
        let (&[actor], name) = (&callout.actors[..], callout.register.as_deref()?) else {
            return None;
        };
        let place = place?;
        let [_, end] = pointer_ends(place.plate.area, *place.pointed_at.first()?, self.font_size);
        let registers = self.picture.registers(actor);
        let value_at = |index| padded_value_rect(self.picture, self.layout, actor, index);
        let own = registers.iter().position(|shown| shown.register == name)?;
        let value = value_at(own)?;
        let others = (0..registers.len()).filter(|index| *index != own);
        let mut others = others.filter_map(value_at);

        // A callout at the side of a row is level with its value. In a table, so are the others.
        let is_level = |area: Rect| (area.top()..=area.bottom()).contains(&end.y);
        let is_own_row = is_level(value) && !others.clone().any(is_level);
        // One above or below a list seems to be about the nearest row, however short its value is.
        let gap_to = |area: Rect| area.gap_to(Rect::from_point(end));
        let rise_to = |area: Rect| (area.y - end.y).abs();
        let is_nearer = |other| gap_to(other) < gap_to(value) || rise_to(other) < rise_to(value);
        let is_at_another = !is_own_row && others.any(is_nearer);

        let words = callout.text.trim_start_matches(['✓', '✕', ' ']);
        let sign = &callout.text[..callout.text.len() - words.len()];
        is_at_another.then(|| format!("{sign}{}: {words}", registers[own].name))
    }

    fn alt_text(&self, callout: &Callout) -> String {
        let name_of = |actor: &Actor| self.picture.cast().display_name(*actor);
        let names: Vec<String> = callout.actors.iter().map(name_of).collect();
        format!("{}: {}", names.join(", "), callout.text)
    }

    /// Finds the place between two actors of a circle, and the line that joins them behind it.
    fn find_place_between<'t>(
        &self,
        callout: &'t Callout,
        targets: &Targets,
    ) -> Option<(CalloutPlace<'t>, Polyline)> {
        let (&[one, other], &[from, to]) = (&callout.actors[..], &targets.areas[..]) else {
            return None;
        };
        let is_circle = one.role == other.role && self.bracket_side(&callout.actors).is_none();
        if !is_circle || self.grid_around(&targets.frames).is_some() {
            return None;
        }
        // Beside their wire, the line would look like a second one.
        let mut wires = self.layout.connections().iter();
        let on_wire = wires.find_map(|wire| match wire.corners[..] {
            [start, end] if (wire.from, wire.to) == (one, other) => Some([start, end]),
            [start, end] if (wire.from, wire.to) == (other, one) => Some([end, start]),
            _ => None,
        });
        let ends = on_wire
            .filter(|[start, end]| {
                let touches =
                    |area: Rect, end| area.overlaps(Rect::from_point(end), self.font_size);
                touches(from, *start) && touches(to, *end)
            })
            .unwrap_or([from.centre(), to.centre()]);
        let (plate, line) = self.find_plate_between(&callout.text, [from, to], ends)?;
        let pointed_at = Vec::new();
        Some((CalloutPlace { plate, pointed_at }, line.to_vec()))
    }

    fn find_callout_place<'t>(
        &self,
        text: &'t str,
        callout: &Callout,
        targets: &Targets,
    ) -> Option<CalloutPlace<'t>> {
        // A bracket takes the place of pointers.
        if targets.bracket.is_some() {
            let plate = match self.find_plate_at_bracket(text, &callout.actors) {
                Some(plate) => plate,
                None => self.find_plate_around(text, &[Rect::enclosing(&targets.areas)?])?,
            };
            return Some(CalloutPlace {
                plate,
                pointed_at: Vec::new(),
            });
        }

        let value = targets.frames.first().copied();
        if let [actor] = callout.actors[..]
            && let Some(place) = self.find_place_at_card(text, actor, value)
        {
            return Some(place);
        }

        Some(CalloutPlace {
            plate: self.find_plate_around(text, &targets.areas)?,
            pointed_at: targets.areas.clone(),
        })
    }

    /// Returns the bounding box of a grid's cells and swatches, if these frames are in it.
    fn grid_around(&self, frames: &[Rect]) -> Option<Rect> {
        if !matches!(*self.picture.diagram()?.kind, DiagramKind::Grid(_)) {
            return None;
        }
        let cells = self
            .occupied
            .diagram_marks
            .iter()
            .chain(&self.occupied.empty_cells);
        let grid = cells.copied().reduce(Rect::union)?;
        grid.overlaps(*frames.first()?, 0).then_some(grid)
    }

    /// Returns whether a place is near its cells, and outside the rows of other actors.
    fn is_plainly_at_cell(&self, callout: &Callout, place: &CalloutPlace<'_>) -> bool {
        let area = place.plate.area;
        let is_near = |cell: &Rect| cell.gap_to(area) < 2 * self.font_size;
        place.pointed_at.iter().any(is_near) && !self.is_on_another_card(area, &callout.actors)
    }

    /// Finds the place at the end of a row. The pointer may cross empty cells, but no entry.
    fn find_place_beside_grid<'t>(
        &self,
        text: &'t str,
        grid: Rect,
        frames: &[Rect],
    ) -> Option<CalloutPlace<'t>> {
        let &[frame] = frames else {
            return None;
        };
        let rows = self.occupied.panels.iter().copied();
        let whole = rows
            .filter(|row| row.overlaps(frame, 0))
            .fold(grid, Rect::union);
        let row = Rect {
            y: frame.y,
            height: 0,
            ..whole
        };
        let plate = self.find_plate_beside(text, row, Side::Right)?;

        let pointer = pointer_ends(plate.area, frame, self.font_size);
        let is_crossed = |entry: &Rect| polyline::crosses(&pointer, *entry);
        let is_blocked = self.occupied.diagram_marks.iter().any(is_crossed);
        let pointed_at = if is_blocked { Vec::new() } else { vec![frame] };
        Some(CalloutPlace { plate, pointed_at })
    }

    /// Finds a place in the row of the legend, or above the headings of a grid that stands apart
    /// from its actors. A pointer from there would cross other rows.
    fn find_place_outside_rows<'t>(&self, text: &'t str, grid: Rect) -> Option<CalloutPlace<'t>> {
        let rows = Rect::enclosing(&self.occupied.panels).filter(|rows| rows.overlaps(grid, 0));
        let plate = if let Some(rows) = rows {
            // Next to the legend, the two would read as one phrase.
            let start = Rect {
                x: rows.left() + 2 * self.font_size,
                width: 4 * self.font_size,
                ..rows
            };
            self.find_plate_beside(text, start, Side::Below)?
        } else {
            let with_headings = grid.grown(self.layout.font().value_size);
            let plate = self.find_plate_beside(text, with_headings, Side::Above);
            plate.filter(|plate| !self.is_on_another_card(plate.area.grown(self.font_size), &[]))?
        };
        Some(CalloutPlace {
            plate,
            pointed_at: Vec::new(),
        })
    }
}
