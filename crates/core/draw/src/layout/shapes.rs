//! The places of the parts that surround shapes, such as panels and the headers of a table.

use crate::geometry::{Rect, Side};
use scene::cast::{Actor, Cast, RoleIndex};
use std::collections::BTreeMap;

/// Identifies the header above one value of all actors of a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct HeaderId {
    /// The index of the role in the cast.
    pub role: RoleIndex,
    /// The position among the role's visible registers. Hidden registers do not count.
    pub slot: usize,
}

/// The parts of a layout that plain cards do not have. It starts empty, and nothing is placed
/// twice.
#[derive(Clone, Debug, Default)]
pub struct ShapeLayout {
    /// By the index of the role.
    note_sides: BTreeMap<RoleIndex, Side>,
    panels: Vec<Rect>,
    rows: BTreeMap<Actor, Rect>,
    headers: BTreeMap<HeaderId, Rect>,
    lifeline_names: BTreeMap<Actor, Rect>,
    obstacles: Vec<Rect>,
    used_areas: Vec<Rect>,
}

impl ShapeLayout {
    /// Returns the side of a role that has room for its notes and bands. A circle has none.
    pub fn note_side(&self, role: RoleIndex) -> Option<Side> {
        self.note_sides.get(&role).copied()
    }

    /// Returns the panels behind diagrams, and behind the rows that continue in one.
    pub fn panels(&self) -> &[Rect] {
        &self.panels
    }

    /// Returns the panel of an actor whose row continues in a diagram.
    pub(crate) fn row(&self, actor: Actor) -> Option<Rect> {
        self.rows.get(&actor).copied()
    }

    /// Returns the bounding box of a header, or `None` if this layout does not show it.
    pub(crate) fn header(&self, id: HeaderId) -> Option<Rect> {
        self.headers.get(&id).copied()
    }

    /// Lists the bounding boxes of all headers that are shown.
    pub fn headers(&self) -> impl ExactSizeIterator<Item = Rect> {
        self.headers.values().copied()
    }

    /// Lists the area of the full name at the start of each lifeline, if there is room for these.
    pub(crate) fn lifeline_names(&self) -> impl Iterator<Item = (&Actor, &Rect)> {
        self.lifeline_names.iter()
    }

    /// Returns the parts of a diagram that messages must not cover, if it has no area of its own.
    pub(crate) fn obstacles(&self) -> &[Rect] {
        &self.obstacles
    }

    /// Returns the areas that cropping must keep, in the order in which they were marked.
    pub(crate) fn used_areas(&self) -> &[Rect] {
        &self.used_areas
    }

    pub(crate) fn place_notes(&mut self, role: RoleIndex, side: Side) {
        let earlier = self.note_sides.insert(role, side);
        assert!(earlier.is_none(), "a role has one side for notes");
    }

    pub(crate) fn place_row(&mut self, actor: Actor, area: Rect) {
        let earlier = self.rows.insert(actor, area);
        assert!(earlier.is_none(), "an actor has one row");
    }

    pub(crate) fn place_header(&mut self, id: HeaderId, area: Rect) {
        let earlier = self.headers.insert(id, area);
        assert!(earlier.is_none(), "a value has one header");
    }

    pub(crate) fn place_lifeline_name(&mut self, actor: Actor, area: Rect) {
        let earlier = self.lifeline_names.insert(actor, area);
        assert!(earlier.is_none(), "a lifeline has one name");
    }

    pub(crate) fn add_panel(&mut self, area: Rect) {
        self.panels.push(area);
    }

    pub(crate) fn add_obstacle(&mut self, area: Rect) {
        self.obstacles.push(area);
    }

    pub(crate) fn mark_used(&mut self, area: Rect) {
        self.used_areas.push(area);
    }

    pub(super) fn remove_panels(&mut self) {
        self.panels.clear();
    }

    /// Asserts that no part belongs to a role or an actor outside `cast`.
    pub(super) fn assert_belongs_to(&self, cast: &Cast) {
        let header_roles = self.headers.keys().map(|header| &header.role);
        for &role in self.note_sides.keys().chain(header_roles) {
            assert!(cast.has_role(role), "the role is in the cast");
        }
        for actor in self.rows.keys().chain(self.lifeline_names.keys()) {
            assert!(
                actor.number <= cast.role_size(actor.role),
                "the actor is in the cast"
            );
        }
    }
}
