//! Turns pictures that share a layout into what they need room for: their lanes, the messages
//! between these, and their diagram.

use crate::geometry::{RelativeSize, Size};
use crate::layout::card::FontMetrics;
use crate::layout::index::{GapIndex, LaneIndex, LanePair, PerLane};
use crate::layout::lane_needs::Lane;
use crate::layout::message::measure_message_pill;
use crate::layout::scale::Scale;
use crate::number::{Percent, count_to_i32};
use scene::Picture;
use scene::cast::{Actor, RoleIndex};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The fewest peers that stand in a circle.
const CIRCLE_ACTORS_MIN: i32 = 3;
/// The most peers that do.
const CIRCLE_ACTORS_MAX: i32 = 8;
/// The most values of all of them together. More are easier to compare in columns.
const CIRCLE_VALUES_MAX: i32 = 10;
/// The widest value in a circle, in percent of the font size.
const CIRCLE_VALUE_WIDTH_MAX: Percent = Percent(850);
/// With this many lanes, the wires between groups need all the width that they can get.
const MANY_LANES_MIN: usize = 4;
/// The most peers in a line that leave room for their messages on a phone.
const PHONE_LINE_ACTORS_MAX: i32 = 4;

// These lengths are in percent of the font size.
/// The padding inside the box around some roles.
const BOX_PADDING: Percent = Percent(70);
/// The same around services, which have no heading between them and its title.
const SYSTEM_BOX_PADDING: Percent = Percent(105);
/// The padding around its title, both sides together.
const BOX_TITLE_PADDING: Percent = Percent(100);
/// The height of its title.
const BOX_TITLE_HEIGHT: Percent = Percent(150);

/// A diagram that shares the picture with the actors.
#[derive(Clone, Copy)]
pub(crate) struct DiagramRequest<'a> {
    /// Returns its sizes in a picture, which may be that of a neighbouring slide.
    pub measure: &'a dyn Fn(&Picture, FontMetrics) -> Option<DiagramSize>,
    /// The role whose rows it continues. That is the last lane.
    pub role: Option<RoleIndex>,
}

/// The sizes at which a diagram can be drawn.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DiagramSize {
    /// The smallest one.
    pub min: Size,
    /// The size beyond which it gains nothing.
    pub max: Size,
    /// The height that it needs below the rows that it continues.
    pub footer: i32,
}

/// What some pictures with the same cast need, at any size.
pub(super) struct Needs<'a> {
    /// The pictures. The first is the one that is being arranged.
    pub pictures: Vec<&'a Picture>,
    pub lanes: PerLane<Lane<'a>>,
    /// The widest labels between each two lanes that have wires.
    pub links: BTreeMap<LanePair, BTreeSet<&'a str>>,
    pub diagram: Option<DiagramRequest<'a>>,
    pub is_tall: bool,
    /// The results of [`Needs::label_size`] by link, font size and number of lines. The search for
    /// a layout asks for the same ones with each form of cards that it tries.
    label_sizes: RefCell<BTreeMap<(LanePair, i32, usize), Size>>,
}

/// The room that the box around some roles takes.
#[derive(Default)]
pub(super) struct RoleBoxSpacing {
    pub padding: i32,
    pub title: Size,
}

/// Returns the pairs of actors that need a route, each in the order of the cast.
pub(super) fn list_pairs(picture: &Picture) -> BTreeSet<(Actor, Actor)> {
    let mut pairs = picture.connections().drawn().clone();
    for flight in &picture.still().flights {
        if flight.from != flight.to {
            pairs.insert((flight.from.min(flight.to), flight.from.max(flight.to)));
        }
    }
    pairs
}

impl<'a> Needs<'a> {
    /// Measures the lanes of some pictures, puts them in order, and finds the links between them.
    pub fn measure(
        pictures: Vec<&'a Picture>,
        diagram: Option<DiagramRequest<'a>>,
        is_tall: bool,
    ) -> Needs<'a> {
        let continued_role = diagram.and_then(|diagram| diagram.role);
        let mut lanes: PerLane<Lane<'a>> = pictures[0]
            .cast()
            .roles()
            .map(|role| Lane::measure(&pictures, role, continued_role == Some(role)))
            .collect();

        // Hidden roles move to the front. Those after the last visible role stay at the end, unless
        // a diagram is there. A lane that continues in the diagram is the last visible one.
        let last_visible = lanes
            .iter()
            .rfind(|lane| !lane.is_hidden)
            .map(|lane| lane.role);
        lanes.sort_by_key(|lane| {
            let is_at_end = Some(lane.role) > last_visible && diagram.is_none();
            (is_at_end, !lane.is_hidden, lane.is_continued)
        });

        let mut needs = Needs {
            pictures,
            lanes,
            links: BTreeMap::new(),
            diagram,
            is_tall,
            label_sizes: RefCell::default(),
        };
        for picture in needs.pictures.clone() {
            needs.add_links(picture);
        }
        needs
    }

    /// Returns the picture that is being arranged.
    pub fn picture(&self) -> &'a Picture {
        self.pictures[0]
    }

    /// Returns the position of a role's lane.
    pub fn lane_of(&self, role: RoleIndex) -> LaneIndex {
        let lane = self
            .lanes
            .indices()
            .find(|&index| self.lanes[index].role == role);
        lane.expect("every role has a lane")
    }

    /// Returns whether there is a lane at this position, and it is not hidden.
    pub fn is_visible(&self, index: LaneIndex) -> bool {
        self.lanes.get(index).is_some_and(|lane| !lane.is_hidden)
    }

    /// Lists the positions of the lanes that are not hidden.
    pub fn visible_lanes(&self) -> Vec<LaneIndex> {
        self.lanes
            .indices()
            .filter(|index| self.is_visible(*index))
            .collect()
    }

    /// Returns whether a gap has a visible lane on both sides.
    pub fn is_inner_gap(&self, gap: GapIndex) -> bool {
        gap.sides()
            .is_some_and(|sides| self.is_visible(sides.first) && self.is_visible(sides.last))
    }

    /// Returns whether wires lead straight across a gap.
    pub fn has_wires_across(&self, gap: GapIndex) -> bool {
        gap.sides()
            .is_some_and(|sides| self.links.contains_key(&sides))
    }

    /// Returns whether the actors of a lane send to each other.
    pub fn has_peers(&self, index: LaneIndex) -> bool {
        self.links.contains_key(&LanePair::new(index, index))
    }

    /// Returns whether the rows of a lane continue in the diagram.
    pub fn has_continued_rows(&self) -> bool {
        self.lanes.iter().any(|lane| lane.is_continued)
    }

    /// Returns whether each visible lane has a single actor.
    pub fn has_only_singles(&self) -> bool {
        self.lanes
            .iter()
            .all(|lane| lane.is_hidden || lane.n_actors == 1)
    }

    /// Returns whether there are many lanes, and not just a single actor in each.
    pub fn has_many_groups(&self) -> bool {
        let visible = self.lanes.iter().filter(|lane| !lane.is_hidden);
        visible.count() >= MANY_LANES_MIN && !self.has_only_singles()
    }

    /// Returns whether one of the pictures marks messages as refusals.
    pub fn has_refusals(&self) -> bool {
        self.pictures
            .iter()
            .any(|picture| !picture.options().refusals.is_empty())
    }

    /// Returns the gap with the most wires, or else with the widest label, if messages move at all.
    pub fn busiest_gap(&self, font: FontMetrics) -> Option<GapIndex> {
        let is_still = |picture: &&Picture| picture.traffic().kinds.is_empty();
        if self.pictures.iter().all(is_still) {
            return None;
        }

        let gaps = self
            .lanes
            .gaps_between()
            .filter(|gap| self.is_inner_gap(*gap) && self.has_wires_across(*gap));
        gaps.max_by_key(|&gap| {
            let [before, after] = self.lanes.beside(gap);
            let n_wires = before.n_actors * after.n_actors;
            (n_wires, self.gap_label_size(gap, font, 1).width)
        })
    }

    /// Lists the links that skip a visible lane, the shortest first.
    pub fn list_trunks(&self) -> Vec<LanePair> {
        let mut trunks: Vec<_> = self.links.keys().copied().collect();
        trunks.retain(|link| link.skipped().any(|index| self.is_visible(index)));
        trunks.sort_by_key(|link| link.skipped().count());
        trunks
    }

    /// Returns the size of the largest label between the actors of one lane.
    pub fn peer_label_size(&self, index: LaneIndex, font: FontMetrics, n_lines: usize) -> Size {
        self.label_size(LanePair::new(index, index), font, n_lines)
    }

    /// Returns the size of the largest label between the lanes on both sides of a gap.
    pub fn gap_label_size(&self, gap: GapIndex, font: FontMetrics, n_lines: usize) -> Size {
        gap.sides()
            .map_or(Size::ZERO, |sides| self.label_size(sides, font, n_lines))
    }

    /// Returns the sizes that suit the diagrams of all pictures.
    pub fn diagram_size(&self, font: FontMetrics) -> Option<DiagramSize> {
        let measure = self.diagram?.measure;
        let sizes = self
            .pictures
            .iter()
            .filter_map(|picture| measure(picture, font));
        sizes.reduce(|one, other| DiagramSize {
            min: one.min.max(other.min),
            max: one.max.max(other.max),
            footer: one.footer.max(other.footer),
        })
    }

    /// Returns whether the actors are peers that stand in a circle. With other roles, or with
    /// many lists or values to compare, they stand in a line.
    pub fn is_circle(&self) -> bool {
        let [index] = self.visible_lanes()[..] else {
            return false;
        };
        let lane = &self.lanes[index];
        let is_count_suitable = (CIRCLE_ACTORS_MIN..=CIRCLE_ACTORS_MAX).contains(&lane.n_actors);
        if !self.has_peers(index) || !is_count_suitable {
            return false;
        }

        // Rows that continue in a diagram stay in a line. On a phone, the diagram is a separate
        // table, so they may form a circle if a line would leave no room for messages.
        let is_crowded =
            self.is_tall && lane.n_actors > PHONE_LINE_ACTORS_MAX && !self.picture().is_exercise();
        if lane.is_continued && !is_crowded {
            return false;
        }

        if lane.n_actors * count_to_i32(lane.n_values()) > CIRCLE_VALUES_MAX {
            return false;
        }
        let has_room_for_lists = lane.n_actors == CIRCLE_ACTORS_MIN && !self.is_tall;
        let mut values = lane.contents.iter().flat_map(|contents| &contents.values);
        values.all(|widths| {
            widths.value <= CIRCLE_VALUE_WIDTH_MAX && (has_room_for_lists || !widths.is_list)
        })
    }

    /// Returns whether roles follow each other downwards. A single role has the whole width for a
    /// row, unless its peers or a diagram need it.
    pub fn is_in_rows(&self) -> bool {
        let is_row = match self.visible_lanes()[..] {
            [index] => self.lanes[index].n_actors < CIRCLE_ACTORS_MIN || !self.has_peers(index),
            _ => false,
        };
        self.is_tall || (is_row && self.diagram.is_none())
    }

    /// Returns the first and the last lane in the box around some roles, if there is one.
    pub fn boxed_lanes(&self) -> Option<LanePair> {
        let roles = self.picture().cluster()?.roles.iter();
        let lanes = roles
            .map(|role| self.lane_of(*role))
            .filter(|index| self.is_visible(*index));
        Some(LanePair::new(lanes.clone().min()?, lanes.max()?))
    }

    /// Returns the padding inside that box and the size of its title, which are 0 without a box.
    pub fn box_spacing(&self, scale: Scale) -> RoleBoxSpacing {
        let cluster = match self.picture().cluster() {
            Some(cluster) if self.boxed_lanes().is_some() => cluster,
            _ => return RoleBoxSpacing::default(),
        };
        let title = RelativeSize {
            width: Percent::bold_width(&cluster.title) + BOX_TITLE_PADDING,
            height: BOX_TITLE_HEIGHT,
        };
        let padding = match self.picture().system() {
            Some(_) => SYSTEM_BOX_PADDING,
            None => BOX_PADDING,
        };
        RoleBoxSpacing {
            padding: scale.em(padding),
            title: title.at(scale.font.value_size),
        }
    }

    /// Records which lanes have wires between them in a picture, with their widest labels.
    fn add_links(&mut self, picture: &'a Picture) {
        let role_pairs: BTreeSet<_> = list_pairs(picture)
            .into_iter()
            .map(|(from, to)| (from.role, to.role))
            .collect();

        for (from, to) in role_pairs {
            let link = LanePair::new(self.lane_of(from), self.lane_of(to));
            if !self.is_visible(link.first) && !self.is_visible(link.last) {
                continue;
            }
            let labels = self.links.entry(link).or_default();
            if let Some(widest) = picture.widest_message(from, to) {
                labels.insert(widest);
            }
        }
    }

    /// Returns the size of the largest label between two lanes.
    pub fn label_size(&self, link: LanePair, font: FontMetrics, n_lines: usize) -> Size {
        let mut known = self.label_sizes.borrow_mut();
        let key = (link, font.message_font_size(), n_lines);
        *known.entry(key).or_insert_with(|| {
            let labels = self.links.get(&link).into_iter().flatten();
            labels
                .map(|label| measure_message_pill(label, font, n_lines))
                .fold(Size::ZERO, Size::max)
        })
    }
}

/// Returns whether the actors of two pictures stand alike: in a circle, in rows or in columns.
pub(crate) fn have_same_formation(one: &Picture, other: &Picture) -> bool {
    let one = Needs::measure(vec![one], None, false);
    let other = Needs::measure(vec![other], None, false);
    let is_lone_circle =
        |needs: &Needs<'_>| needs.is_circle() && needs.picture().diagram().is_none();
    is_lone_circle(&one) == is_lone_circle(&other)
        && one.is_in_rows() == other.is_in_rows()
        && one.boxed_lanes() == other.boxed_lanes()
}
