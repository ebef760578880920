//! The settings of one attempt to place a system, and the sizes that follow from them.

use crate::geometry::{Point, Rect, Size, point};
use crate::layout::figure::Form;
use crate::layout::index::LanePair;
use crate::layout::needs::Needs;
use crate::layout::scale::Scale;
use crate::number::Percent;
use scene::cast::{Actor, RoleIndex};
use std::collections::BTreeSet;

/// The shortest arrow that still has a shaft, in percent of the font size.
pub(super) const ARROW_LENGTH_MIN: Percent = Percent(200);

/// How much room the messages get.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Spacing {
    /// Labels fit on their arrows.
    Comfortable,
    /// If need be, labels stand beside their arrows. This is for the smallest scale.
    Tight,
}

/// One attempt to place a system.
pub(super) struct Planner<'a> {
    pub needs: &'a Needs<'a>,
    pub wires: BTreeSet<(Actor, Actor)>,
    pub scale: Scale,
    pub frame: Rect,
    pub form: Form,
    /// The most lines in a label.
    pub n_lines: usize,
    pub spacing: Spacing,
}

impl Planner<'_> {
    pub fn cell(&self, role: RoleIndex) -> Rect {
        self.needs.lanes[self.needs.lane_of(role)].cell(self.form, self.scale)
    }

    /// Returns how far a tab may reach above the cards of a role.
    pub fn tab_rise(&self, role: RoleIndex) -> i32 {
        self.needs.lanes[self.needs.lane_of(role)].tab_rise(self.form, self.scale)
    }

    pub fn label_size(&self, one: RoleIndex, other: RoleIndex) -> Size {
        let link = LanePair::new(self.needs.lane_of(one), self.needs.lane_of(other));
        self.needs.label_size(link, self.scale.font, self.n_lines)
    }

    pub fn are_joined(&self, one: Actor, other: Actor) -> bool {
        self.wires.contains(&(one.min(other), one.max(other)))
    }

    /// Whether one of these roles is in the box.
    pub fn has_box(&self, roles: &[RoleIndex]) -> bool {
        let cluster = self.needs.picture().cluster();
        cluster.is_some_and(|cluster| roles.iter().any(|role| cluster.roles.contains(role)))
    }

    pub fn along(&self, size: Size) -> i32 {
        if self.needs.is_tall {
            size.height
        } else {
            size.width
        }
    }

    pub fn across(&self, size: Size) -> i32 {
        if self.needs.is_tall {
            size.width
        } else {
            size.height
        }
    }

    pub fn point(&self, along: i32, across: i32) -> Point {
        let offset = if self.needs.is_tall {
            point(across, along)
        } else {
            point(along, across)
        };
        self.frame.centre() + offset
    }
}
