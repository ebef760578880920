//! Lists the spots for the words of each callout, and draws them at the best one.
//!
//! A callout about a value is best right next to that, with a short pointer across the padding of
//! its card. One about two actors of a circle stands on the straight line between them. In a grid,
//! it may also stand at the end of its row, or in the row of the legend. Any callout may stand
//! around its targets, and becomes a note if nothing is free. One about a set names a band.

use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, NoteTone, Placer};
use crate::frame::plate::{Link, PART_TOLERANCE, Spot, Subject, cost};
use crate::frame::targets::Targets;
use crate::geometry::{Rect, Side};
use crate::layout::note::{GAP, pointer_length};
use crate::parts::note::draw_pointers;
use scene::appearance::callout::Callout;
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use svg::node::element::Group;

/// A pointer crosses less of a card than this, in multiples of the font size.
const EDGE_GAP_EM: i32 = 2;

// The costs of spots that do not point at the value that a callout is about.
const LEVEL_WITH_VALUE_COST: i32 = 130;
const ONLY_AT_CARD_COST: i32 = 200;
const END_OF_ROW_COST: i32 = 220;
const UNPOINTED_END_OF_ROW_COST: i32 = 420;
const OUTSIDE_ROWS_COST: i32 = 650;

impl Placer<'_> {
    /// Places the callouts that are not the names of bands.
    pub(super) fn place_callouts(&mut self, all_targets: Vec<Targets>) {
        for (callout, targets) in self.moment.overlay.callouts.iter().zip(all_targets) {
            if !self.names_band(callout) {
                self.place_callout(callout, &targets);
            }
        }
    }

    fn place_callout(&mut self, callout: &Callout, targets: &Targets) {
        let Callout { text, actors, .. } = callout;
        let tone = NoteTone::from_text(text);
        let mut group = self.group_for_callout(tone, actors);
        for frame in &targets.frames {
            if let Some(drawn) = self.draw_value_frame("frame", *frame) {
                group = group.add(drawn);
            }
        }

        let subject = Subject {
            actors,
            areas: &targets.areas,
        };
        let mut spots = self.list_spots_at_value(actors, &targets.frames);
        let ring_cost = ONLY_AT_CARD_COST * i32::from(!spots.is_empty());
        spots.extend(self.find_spot_between(subject));
        spots.extend(self.list_spots_at_grid(&targets.frames));
        spots.extend(self.list_spots_around(subject, Link::Pointers, ring_cost));

        if let Some(place) = self.find_place(self.list_plate_forms(text, true), spots, subject) {
            self.occupy(&place, text);
            group = place.plate.draw(group.add(draw_pointers(&place.lines)));
            group = self.describe_callout(group, callout);
        } else {
            self.add_note(actors, text, tone);
            // The column of a cell need not be below its actor.
            if let (Some(note), [frame]) = (self.notes.last_mut(), &targets.frames[..]) {
                note.x = frame.x;
            }
        }
        self.add(Layer::Callouts, group);
    }

    /// Tells screen readers whom a callout is about.
    pub(super) fn describe_callout(&self, group: Group, callout: &Callout) -> Group {
        let name_of = |actor: &Actor| self.picture.cast().display_name(*actor);
        let names: Vec<String> = callout.actors.iter().map(name_of).collect();
        let label = format!("{}: {}", names.join(", "), callout.text);
        group.set("role", "img").set("aria-label", label)
    }

    /// Lists the spots beside a card that are next to one of its values, or at least level with it.
    fn list_spots_at_value(&self, actors: &[Actor], frames: &[Rect]) -> Vec<Spot> {
        let (&[actor], &[value]) = (actors, frames) else {
            return Vec::new();
        };
        // If its row goes on in a grid, the far end of that would be nowhere near.
        let card = self.layout.actor_rect_without_bubble(actor);
        if card != self.layout.whole_rect(actor) || !value.overlaps(card, 0) {
            return Vec::new();
        }

        let mut spots = Vec::new();
        for side in [Side::Right, Side::Left, Side::Below, Side::Above] {
            let edge = Rect::from_point(card.project(side, value.centre()));
            let (link, mut cost) = if self.is_next_to(value, edge) {
                (Link::Pointer(value), 0)
            } else if side.along() == Side::Below {
                (Link::Pointer(edge), LEVEL_WITH_VALUE_COST)
            } else {
                continue;
            };
            cost += cost::OTHER_SIDE * i32::from(self.find_note_side(actors) != Some(side));
            let far = pointer_length(self.layout.font());
            for (gap, cost) in [(far, cost), (GAP, cost + cost::WITHOUT_POINTER)] {
                spots.extend(Spot::beside(edge, side, gap, link, cost).sliding(self.font_size));
            }
        }
        spots
    }

    /// Returns whether there is only padding between a value and a point on the edge of its card.
    fn is_next_to(&self, value: Rect, edge: Rect) -> bool {
        let between = value.union(edge).grown(-PART_TOLERANCE);
        let mut items = self.occupied.items.iter();
        value.gap_to(edge) < EDGE_GAP_EM * self.font_size
            && !items.any(|item| {
                item.kind != ItemKind::Surface
                    && item.area.overlaps(between, 0)
                    && !item.area.overlaps(value, -PART_TOLERANCE)
            })
    }

    /// Returns the middle of the line between two actors of a circle.
    fn find_spot_between(&self, Subject { actors, areas }: Subject<'_>) -> Option<Spot> {
        let (&[one, other], &[from, to]) = (actors, areas) else {
            return None;
        };
        if one.role != other.role || self.find_note_side(actors).is_some() {
            return None;
        }
        // Beside their wire, the line would look like a second one.
        let touches = |area: Rect, end| area.overlaps(Rect::from_point(end), self.font_size);
        let [start, end] = match self.layout.route(one, other)[..] {
            [start, end] if touches(from, start) && touches(to, end) => [start, end],
            _ => [from.centre(), to.centre()],
        };
        let line = [from.exit(start, end), to.exit(end, start)];
        // The plate hides the idle wire there on purpose.
        let cost = -2 * cost::HIDES_FAINT_LINE - cost::BESIDE_FAINT_LINE;
        Some(Spot::centred(
            line[0].part_way(line[1], 1, 2),
            Link::Line(line),
            cost,
        ))
    }

    /// Lists the spots at the end of a grid's row and outside its rows, if these frames are in one.
    fn list_spots_at_grid(&self, frames: &[Rect]) -> Vec<Spot> {
        let occupied = &self.occupied;
        let diagram = self.picture.diagram();
        let cells = occupied.diagram_marks.iter().chain(&occupied.empty_cells);
        let grid = cells.copied().reduce(Rect::union).filter(|grid| {
            diagram.is_some_and(|diagram| matches!(*diagram.kind, DiagramKind::Grid(_)))
                && frames.first().is_some_and(|frame| grid.overlaps(*frame, 0))
        });
        let Some(grid) = grid else {
            return Vec::new();
        };

        let mut spots = Vec::new();
        if let &[frame] = frames {
            let rows = occupied.panels.iter().filter(|row| row.overlaps(frame, 0));
            let row = Rect {
                y: frame.y,
                ..rows.copied().fold(grid, Rect::union)
            };
            // The pointer may cross empty cells, but no entry.
            spots.extend([
                Spot::beside(row, Side::Right, GAP, Link::Pointer(frame), END_OF_ROW_COST),
                Spot::beside(row, Side::Right, GAP, Link::None, UNPOINTED_END_OF_ROW_COST),
            ]);
        }

        // A pointer from here would cross other rows, so only the frame shows what it is about.
        let rows = Rect::enclosing(&occupied.panels).filter(|rows| rows.overlaps(grid, 0));
        let (area, side) = match rows {
            Some(rows) => (rows, Side::Below),
            None => (grid.grown(self.layout.font().value_size), Side::Above),
        };
        let outside = Spot::beside(area, side, GAP, Link::None, OUTSIDE_ROWS_COST);
        spots.extend(outside.sliding(area.width));
        spots
    }
}
