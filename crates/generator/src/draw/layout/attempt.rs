//! What the layout knows about a picture: its roles in the order of their lanes, and the room that
//! they need at one size.

use crate::draw::card::{CardContents, FontMetrics};
use crate::draw::connection::{self, CLEARANCE};
use crate::draw::geometry::{Rect, Size};
use crate::draw::layout::block::{Block, BlockBuilder, Role};
use crate::draw::layout::figure::{Contents, count_to_i32};
use crate::draw::layout::spacing::Spacing::{self, Tight, Wrapped};
use crate::frame::describe;
use crate::measure;
use crate::scene::cast::Actor;
use crate::scene::{Picture, View};
use std::collections::BTreeSet;

/// The most peers that stand in a circle, and the most values that each of them may show there.
const CIRCLE_MAX: (i32, usize) = (8, 3);
/// The most values of all of them together. More are easier to compare in columns.
const CIRCLE_VALUES_MAX: i32 = 10;
/// The widest value in a circle, in percent of the font size.
const CIRCLE_VALUE_WIDTH_MAX: i32 = 850;

/// A diagram that shares the picture with the actors.
#[derive(Clone, Copy)]
pub struct DiagramRequest<'a> {
    /// Returns its sizes for a font.
    pub measure: &'a dyn Fn(FontMetrics) -> DiagramSize,
    /// The role whose rows it continues. That is the last lane.
    pub role: Option<usize>,
}

/// The sizes at which a diagram can be drawn.
#[derive(Clone, Copy, Debug)]
pub struct DiagramSize {
    /// The smallest one.
    pub min: Size,
    /// The size beyond which it gains nothing.
    pub max: Size,
    /// The height that it needs below the rows that it continues.
    pub footer: i32,
}

/// Everything about a picture that does not depend on the size.
pub(super) struct Problem<'a> {
    pub picture: &'a Picture,
    /// The roles in the order of their lanes.
    pub roles: Vec<Role>,
    /// The pairs of actors that need a route.
    pub pairs: BTreeSet<(Actor, Actor)>,
    pub diagram: Option<DiagramRequest<'a>>,
    pub is_tall: bool,
}

/// One size on the scale, with the space that is available.
#[derive(Clone, Copy)]
pub(super) struct Attempt<'a> {
    pub problem: &'a Problem<'a>,
    pub font: FontMetrics,
    pub radius: i32,
    pub spacing: Spacing,
    /// The area for the blocks and the diagram.
    pub frame: Rect,
}

/// The blocks in the order of their lanes, and the area of the diagram.
pub(super) type BlockLayout = (Vec<Block>, Option<Rect>);

impl<'a> Problem<'a> {
    pub fn new(
        picture: &'a Picture,
        diagram: Option<DiagramRequest<'a>>,
        is_tall: bool,
    ) -> Problem<'a> {
        let flights = picture.still.flights.iter().filter(|it| it.from != it.to);
        let flights = flights.map(|it| (it.from.min(it.to), it.from.max(it.to)));
        let pairs: BTreeSet<(Actor, Actor)> = flights.chain(picture.connections.clone()).collect();

        let hidden = &picture.options.hidden_roles;
        let role = |(index, (name, count)): (usize, &(String, u8))| {
            let name = describe::role_display_name(picture, name, *count);
            let is_hidden = hidden.contains(&index);
            let has_name = picture.cast.roles.len() - hidden.len() > 1 && !is_hidden;
            Role {
                index,
                count: i32::from(*count),
                contents: Contents::measure(picture, index),
                cards: (picture.view == View::Cards).then(|| CardContents::measure(picture, index)),
                name_width: i32::from(has_name) * measure::bold_text_width(&name, 100),
                has_peers: !is_hidden
                    && pairs
                        .iter()
                        .any(|(a, b)| a.role == index && b.role == index),
                is_endless: picture.traffic.is_endless,
                is_hidden,
            }
        };
        let mut roles: Vec<Role> = picture.cast.roles.iter().enumerate().map(role).collect();

        // A hidden role is at the nearer edge. A diagram takes the far one.
        let last = roles.iter().rposition(|it| !it.is_hidden);
        let continued = diagram.and_then(|it| it.role);
        roles.sort_by_key(|it| match it.is_hidden {
            true if Some(it.index) > last && diagram.is_none() => 3,
            true => 0,
            false => 1 + i32::from(Some(it.index) == continued),
        });
        Problem {
            picture,
            roles,
            pairs,
            diagram,
            is_tall,
        }
    }

    /// Returns the roles that are not hidden.
    pub fn visible_roles(&self) -> Vec<&Role> {
        self.roles.iter().filter(|it| !it.is_hidden).collect()
    }

    /// Returns the position of a role's lane.
    pub fn lane_of(&self, role: usize) -> usize {
        let lane = self.roles.iter().position(|it| it.index == role);
        lane.expect("every role has a lane")
    }

    /// Returns the lanes of two roles, the earlier one first.
    fn lanes_of(&self, a: usize, b: usize) -> (usize, usize) {
        let [a, b] = [a, b].map(|it| self.lane_of(it));
        (a.min(b), a.max(b))
    }

    /// Returns the role whose rows go on in the diagram.
    pub fn continued_role(&self) -> Option<usize> {
        self.diagram.and_then(|it| it.role)
    }

    /// Returns whether the gap before a lane has a visible role on both sides.
    pub fn is_between_visible(&self, gap: usize) -> bool {
        let is_visible = |lane: usize| self.roles.get(lane).is_some_and(|it| !it.is_hidden);
        gap > 0 && is_visible(gap - 1) && is_visible(gap)
    }

    /// Returns the lane before which the most routes pass. Of equals, it is the nearest to the
    /// middle. Values stand on the sides that face away from there.
    pub fn busiest_gap(&self) -> usize {
        let lanes = self
            .pairs
            .iter()
            .map(|(a, b)| self.lanes_of(a.role, b.role));
        let lanes: Vec<_> = lanes.collect();
        let rank = |gap: &usize| {
            let count = lanes.iter().filter(|(a, b)| a < gap && gap <= b).count();
            (
                count,
                std::cmp::Reverse((2 * gap).abs_diff(self.roles.len())),
            )
        };
        let gaps = (1..self.roles.len()).filter(|it| self.is_between_visible(*it));
        let gaps = gaps.filter(|_| !lanes.is_empty());
        gaps.max_by_key(rank).unwrap_or(0)
    }

    /// Returns whether messages get little room, because the table of an exercise matters more than
    /// the runs that explain it.
    pub fn is_aside(&self) -> bool {
        self.picture.options.is_exercise && self.diagram.is_some()
    }

    /// Returns whether every role has just one actor.
    pub fn has_only_singles(&self) -> bool {
        self.visible_roles().iter().all(|it| it.count == 1)
    }

    /// Returns whether a lane has a single shape, while others have several. Its name and its panel
    /// then stay close to that.
    pub fn stands_apart(&self, lane: usize) -> bool {
        let role = &self.roles[lane];
        let is_single = role.count == 1 && self.continued_role() != Some(role.index);
        is_single && role.cards.is_none() && !self.has_only_singles()
    }

    /// Returns whether messages move, so that they need the widest gap.
    pub fn plays(&self) -> bool {
        self.picture.plays()
    }

    /// Returns whether the actors are peers that stand in a circle. With other roles, or with
    /// many lists or values to compare, they stand in a line.
    pub fn is_circle(&self) -> bool {
        let [role] = self.visible_roles()[..] else {
            return false;
        };
        // On a phone, their lists are in a table, and many have no room for messages in a line.
        let is_crowded = self.is_tall && role.count > 4 && !self.picture.options.is_exercise;
        let has_rows = self.continued_role().is_some() && !is_crowded;
        let values = &role.contents.values;
        let has_room_for_lists = role.count == 3 && !self.is_tall;
        role.has_peers
            && !has_rows
            && (3..=CIRCLE_MAX.0).contains(&role.count)
            && values.len() <= CIRCLE_MAX.1
            && role.count * count_to_i32(values.len()) <= CIRCLE_VALUES_MAX
            && values.iter().all(|it| it.value <= CIRCLE_VALUE_WIDTH_MAX)
            && (has_room_for_lists || !values.iter().any(|it| it.is_list))
    }

    /// Returns the first and the last lane in the box, if there is one.
    pub fn boxed_lanes(&self) -> Option<(usize, usize)> {
        let roles = self.picture.cluster.as_ref()?.roles.iter();
        let lanes = (roles.map(|it| self.lane_of(*it))).filter(|it| !self.roles[*it].is_hidden);
        Some((lanes.clone().min()?, lanes.max()?))
    }
}

impl<'a> Attempt<'a> {
    /// Returns the builder for the block in a lane.
    pub fn block_builder(self, lane: usize) -> BlockBuilder<'a> {
        let role = &self.problem.roles[lane];
        BlockBuilder {
            role,
            font: self.font,
            radius: self.radius,
            message: self.message_size((role.index, role.index)),
            spacing: self.spacing,
        }
    }

    /// Returns the most lines that the text of a message has.
    pub fn message_lines(self) -> usize {
        1 + usize::from(self.spacing >= Wrapped)
    }

    /// Returns the size that is reserved for the messages between two roles.
    fn message_size(self, roles: (usize, usize)) -> Size {
        let picture = self.problem.picture;
        let text = picture
            .widest_messages
            .get(&roles)
            .filter(|it| !it.is_empty());
        let size = text.map_or(Size::ZERO, |it| {
            connection::measure_message_pill(it, self.font, self.message_lines())
        });
        // Readers who choose among messages have to read them.
        let is_chosen = picture.drive.is_some_and(|it| it.has_manual_delivery());
        let width = match self.spacing {
            _ if self.problem.is_aside() => size.width / 2,
            Tight if !is_chosen => size.width * 2 / 3,
            _ => size.width,
        };
        Size { width, ..size }
    }

    /// Returns the space that messages need before each lane; 0 if none pass there. `length` is how
    /// much of that a message of some size takes.
    pub fn message_gaps(self, length: impl Fn(Size) -> i32) -> Vec<i32> {
        let problem = self.problem;
        let mut gaps = vec![0; problem.roles.len()];
        let mut pairs: Vec<_> = (problem.picture.widest_messages.keys())
            .map(|&(a, b)| (problem.lanes_of(a, b), (a, b)))
            .filter(|((a, b), _)| !(problem.roles[*a].is_hidden && problem.roles[*b].is_hidden))
            .collect();
        pairs.sort_by_key(|((a, b), _)| b - a);
        for ((a, b), roles) in pairs {
            let needed = length(self.message_size(roles)) + 2 * CLEARANCE + self.font.value_size;
            // A message that passes several gaps can rest in any of them.
            if let Some(widest) = gaps[a + 1..=b].iter_mut().max() {
                *widest = needed.max(*widest);
            }
        }
        gaps
    }

    /// Returns whether routes have to get past a lane.
    pub fn is_passed(self, lane: usize) -> bool {
        let mut pairs = self.problem.pairs.iter();
        pairs.any(|(a, b)| {
            let (first, last) = self.problem.lanes_of(a.role, b.role);
            first < lane && lane < last
        })
    }

    /// Returns the padding inside the box around some roles, and the size of its title.
    pub fn box_padding(self) -> (i32, Size) {
        let cluster = self.problem.picture.cluster.as_ref();
        let Some(cluster) = cluster.filter(|it| it.actors.is_empty()) else {
            return (0, Size::ZERO);
        };
        let title = Size {
            width: measure::bold_text_width(&cluster.title, self.font.value_size)
                + self.font.value_size,
            height: self.font.percent_of_value_size(190),
        };
        (self.font.percent_of_value_size(70), title)
    }
}
