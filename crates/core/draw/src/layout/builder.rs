//! The only way to create a [`Layout`]. Lanes, rings, bars and lifelines each find their places in
//! their own way, and all hand them in here to be checked.

use crate::geometry::{Point, Rect};
use crate::layout::card::ActorCard;
use crate::layout::shapes::ShapeLayout;
use crate::layout::{Bundle, Connection, Format, Layout};
use scene::cast::{Actor, Cast};
use std::collections::BTreeMap;

/// A layout that has not been checked yet, and so cannot be read.
#[must_use]
pub(crate) struct LayoutBuilder {
    layout: Layout,
}

impl LayoutBuilder {
    /// Starts with what every layout has: a card for each role, and a place for each actor.
    pub fn new(format: Format, cards: Vec<ActorCard>, actor_rects: BTreeMap<Actor, Rect>) -> Self {
        let layout = Layout {
            format,
            cards,
            actor_rects,
            connections: Vec::new(),
            bundle: Bundle::default(),
            name_positions: Vec::new(),
            cluster: None,
            diagram_area: None,
            shapes: ShapeLayout::default(),
        };
        LayoutBuilder { layout }
    }

    /// Adds the wires, which must be sorted by their ends.
    pub fn connections(mut self, connections: Vec<Connection>) -> Self {
        self.layout.connections = connections;
        self
    }

    /// Adds the line that stands for the wires which skip a lane.
    pub fn bundle(mut self, bundle: Bundle) -> Self {
        self.layout.bundle = bundle;
        self
    }

    /// Adds the centre of each role's name, in the order of the cast.
    pub fn name_positions(mut self, name_positions: Vec<Point>) -> Self {
        self.layout.name_positions = name_positions;
        self
    }

    /// Adds the box that groups some roles, if there is one.
    pub fn cluster(mut self, cluster: Option<Rect>) -> Self {
        self.layout.cluster = cluster;
        self
    }

    /// Reserves an area for the diagram, if there is one.
    pub fn diagram_area(mut self, diagram_area: Option<Rect>) -> Self {
        self.layout.diagram_area = diagram_area;
        self
    }

    /// Adds the parts around shapes. They are left out if the actors are plain cards.
    pub fn shapes(mut self, shapes: ShapeLayout) -> Self {
        if self.layout.has_shapes() {
            self.layout.shapes = shapes;
        }
        self
    }

    /// Returns the layout. Panics if it is not a complete layout of `cast`.
    pub fn build(self, cast: &Cast) -> Layout {
        self.layout.assert_complete(cast);
        self.layout
    }
}
