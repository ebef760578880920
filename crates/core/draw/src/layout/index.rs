//! The positions of lanes, and of the gaps between them.
//!
//! ```text
//! | gap 0 | lane 0 | gap 1 | lane 1 | gap 2 |
//! ```
//!
//! Lanes are not always in the order of the cast, because hidden roles move to the edges. A role,
//! its lane and the gap before that often have the same number, so mixing them up would go
//! unnoticed in most pictures. These types let the compiler tell them apart.

use std::ops::{Deref, DerefMut, Index, IndexMut};

/// The position of a lane, counted from the left, or from the top on a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LaneIndex(usize);

impl LaneIndex {
    pub const FIRST: LaneIndex = LaneIndex(0);
    pub const SECOND: LaneIndex = LaneIndex(1);

    pub fn previous(self) -> Option<LaneIndex> {
        self.gap_before().lane_before()
    }

    pub fn gap_before(self) -> GapIndex {
        GapIndex(self.0)
    }

    pub fn gap_after(self) -> GapIndex {
        GapIndex(self.0 + 1)
    }
}

/// The position of a gap. The first and the last gap are the margins of the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct GapIndex(usize);

impl GapIndex {
    /// Returns its position in a list of all gaps.
    pub fn position(self) -> usize {
        self.0
    }

    pub fn lane_before(self) -> Option<LaneIndex> {
        self.0.checked_sub(1).map(LaneIndex)
    }

    /// After the last gap, this is past the end, where [`PerLane::get`] finds nothing.
    pub fn lane_after(self) -> LaneIndex {
        LaneIndex(self.0)
    }

    /// Returns the lanes on its two sides, unless it is the first gap.
    pub fn sides(self) -> Option<LanePair> {
        Some(LanePair::new(self.lane_before()?, self.lane_after()))
    }
}

/// The positions of two lanes, in order. They may be the same.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LanePair {
    pub first: LaneIndex,
    pub last: LaneIndex,
}

impl LanePair {
    /// Orders two positions.
    pub fn new(one: LaneIndex, other: LaneIndex) -> LanePair {
        LanePair {
            first: one.min(other),
            last: one.max(other),
        }
    }

    /// Lists the lanes from the first to the last, both included.
    pub fn spanned(self) -> impl Iterator<Item = LaneIndex> {
        (self.first.0..=self.last.0).map(LaneIndex)
    }

    /// Lists the lanes that lie strictly between the two.
    pub fn skipped(self) -> impl Iterator<Item = LaneIndex> {
        (self.first.0 + 1..self.last.0).map(LaneIndex)
    }
}

/// One value for each lane. It works like a slice that is indexed by [`LaneIndex`].
#[derive(Clone)]
pub(super) struct PerLane<T>(Vec<T>);

impl<T> PerLane<T> {
    pub fn get(&self, lane: LaneIndex) -> Option<&T> {
        self.0.get(lane.0)
    }

    pub fn indices(&self) -> impl Iterator<Item = LaneIndex> + use<T> {
        (0..self.len()).map(LaneIndex)
    }

    pub fn last_index(&self) -> LaneIndex {
        LaneIndex(self.len() - 1)
    }

    /// Lists all gaps, including the two margins.
    pub fn gaps(&self) -> impl Iterator<Item = GapIndex> + use<T> {
        (0..=self.len()).map(GapIndex)
    }

    /// Lists the gaps that have a lane on both sides.
    pub fn gaps_between(&self) -> impl Iterator<Item = GapIndex> + Clone + use<T> {
        (1..self.len()).map(GapIndex)
    }

    /// Returns the values before and after a gap, which must not be a margin.
    pub fn beside(&self, gap: GapIndex) -> [&T; 2] {
        [&self.0[gap.0 - 1], &self.0[gap.0]]
    }
}

impl<T> FromIterator<T> for PerLane<T> {
    fn from_iter<I: IntoIterator<Item = T>>(values: I) -> Self {
        PerLane(Vec::from_iter(values))
    }
}

impl<T> Index<LaneIndex> for PerLane<T> {
    type Output = T;

    fn index(&self, lane: LaneIndex) -> &T {
        &self.0[lane.0]
    }
}

impl<T> IndexMut<LaneIndex> for PerLane<T> {
    fn index_mut(&mut self, lane: LaneIndex) -> &mut T {
        &mut self.0[lane.0]
    }
}

impl<T> Deref for PerLane<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.0
    }
}

impl<T> DerefMut for PerLane<T> {
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.0
    }
}
