//! Adds the diagram to a frame. Diagrams place their own parts, and report them as obstacles.

use crate::diagram;
use crate::diagram::obstacle::Obstacle;
use crate::diagram::sequence_diagram;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, Placer};
use scene::diagram::DiagramKind;

impl Placer<'_> {
    pub(super) fn place_diagram(&mut self) {
        let Placer {
            drawing, picture, ..
        } = *self;
        let (drawn, mut obstacles) = match (self.moment.history, picture.diagram()) {
            (Some(history), _) => sequence_diagram::draw_sequence_diagram(drawing, history),
            (None, Some(own)) => diagram::draw_at(drawing, own, own.now_ms),
            (None, None) => return,
        };

        // A page also shows the entries that the sentence has removed from a grid.
        if let Some(grid) = picture.diagram()
            && matches!(*grid.kind, DiagramKind::Grid(_))
            && !self.moment.overlay.callouts.is_empty()
        {
            let (_, earlier) = diagram::draw_at(drawing, grid, self.moment.since_ms);
            obstacles.extend(
                earlier
                    .into_iter()
                    .filter(|obstacle| matches!(obstacle, Obstacle::Surface(_))),
            );
        }

        for obstacle in obstacles {
            if let Obstacle::Dot(area) | Obstacle::Surface(area) = obstacle {
                self.occupied.diagram_marks.push(area);
            }
            match obstacle {
                Obstacle::Dot(area) => self.occupied.add(area, ItemKind::Shape, ""),
                Obstacle::Surface(area) => self.occupied.add(area, ItemKind::Surface, ""),
                Obstacle::Text(area, text) => self.occupied.add(area, ItemKind::Text, &text),
                Obstacle::Label(area, text) => self.occupied.add(area, ItemKind::Plate, &text),
                Obstacle::Background(area) => self.occupied.backgrounds.push(area),
                Obstacle::EmptyCell(area) => self.occupied.empty_cells.push(area),
                Obstacle::Dashes(area) => self.occupied.dashed_cells.push(area),
                Obstacle::Line(points) => self.occupied.add_line(points),
                Obstacle::FaintLine(points) => self.occupied.add_faint_line(points),
            }
        }
        self.add(Layer::Diagram, drawn);
    }
}
