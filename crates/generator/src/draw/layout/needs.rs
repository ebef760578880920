//! Turns pictures that share a layout into what they need room for: their lanes, the messages
//! between these, and their notes.

use crate::draw::geometry::connection::measure_message_pill;
use crate::draw::geometry::{Rect, Size};
use crate::draw::layout::card::{self, FontMetrics};
use crate::draw::layout::contents::RoleContents;
use crate::draw::layout::figure::{self, Figure, Form, count_to_i32};
use crate::draw::layout::scale::Scale;
use crate::draw::parts::headings::role_name;
use crate::draw::parts::{bracket, note};
use crate::measure;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use std::collections::{BTreeMap, BTreeSet};

/// The most peers that stand in a circle.
const CIRCLE_ACTORS_MAX: i32 = 8;
/// The most values of all of them together. More are easier to compare in columns.
const CIRCLE_VALUES_MAX: i32 = 10;
/// The widest value in a circle, in percent of the font size.
const CIRCLE_VALUE_WIDTH_MAX: i32 = 850;

/// A diagram that shares the picture with the actors.
#[derive(Clone, Copy)]
pub struct DiagramRequest<'a> {
    /// Returns its sizes in a picture, which may be that of a neighbouring slide.
    pub measure: &'a dyn Fn(&Picture, FontMetrics) -> Option<DiagramSize>,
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

/// What some pictures with the same cast need, at any size.
pub(super) struct Needs<'a> {
    /// The pictures. The first is the one that is being arranged.
    pub pictures: Vec<&'a Picture>,
    pub lanes: Vec<Lane<'a>>,
    /// The widest labels between each two lanes that have wires, the earlier lane first.
    pub links: BTreeMap<(usize, usize), BTreeSet<&'a str>>,
    pub diagram: Option<DiagramRequest<'a>>,
    pub is_tall: bool,
}

/// The actors of one role.
pub(super) struct Lane<'a> {
    /// Its index in the cast.
    pub role: usize,
    pub n_actors: i32,
    /// What they show in each picture.
    contents: Vec<RoleContents>,
    /// The width of the role's name, in percent of its font size; 0 if it has none.
    name_width: i32,
    /// The words that stand beside them at some time.
    notes: BTreeSet<&'a str>,
    /// The most brackets that do so at once.
    pub n_brackets: i32,
    /// Whether the scene hides them. They are then points at the edge of the picture.
    pub is_hidden: bool,
    /// Whether their rows go on in the diagram.
    pub is_continued: bool,
}

/// Returns the pairs of actors that need a route, each in the order of the cast.
pub(super) fn list_pairs(picture: &Picture) -> BTreeSet<(Actor, Actor)> {
    let mut pairs = picture.connections.clone();
    for flight in picture
        .still
        .flights
        .iter()
        .filter(|flight| flight.from != flight.to)
    {
        pairs.insert((flight.from.min(flight.to), flight.from.max(flight.to)));
    }
    pairs
}

impl<'a> Needs<'a> {
    pub fn measure(
        pictures: Vec<&'a Picture>,
        diagram: Option<DiagramRequest<'a>>,
        is_tall: bool,
    ) -> Needs<'a> {
        let continued_role = diagram.and_then(|diagram| diagram.role);
        let mut lanes: Vec<Lane<'a>> = (0..pictures[0].cast.roles.len())
            .map(|role| Lane::measure(&pictures, role, continued_role == Some(role)))
            .collect();

        // A hidden role is at the nearer edge, unless a diagram has taken that.
        let last_visible = lanes.iter().rposition(|lane| !lane.is_hidden);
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
        };
        for picture in needs.pictures.clone() {
            let pairs = list_pairs(picture)
                .into_iter()
                .map(|(from, to)| (from.role, to.role));
            for roles in pairs.collect::<BTreeSet<_>>() {
                let [one, other] = [roles.0, roles.1].map(|role| needs.lane_of(role));
                if needs.is_visible(one) || needs.is_visible(other) {
                    let labels = needs
                        .links
                        .entry((one.min(other), one.max(other)))
                        .or_default();
                    labels.extend(picture.widest_messages.get(&roles).map(String::as_str));
                }
            }
        }
        needs
    }

    /// Returns the picture that is being arranged.
    pub fn picture(&self) -> &'a Picture {
        self.pictures[0]
    }

    /// Returns the position of a role's lane.
    pub fn lane_of(&self, role: usize) -> usize {
        let lane = self.lanes.iter().position(|lane| lane.role == role);
        lane.expect("every role has a lane")
    }

    pub fn is_visible(&self, index: usize) -> bool {
        self.lanes.get(index).is_some_and(|lane| !lane.is_hidden)
    }

    /// Lists the positions of the lanes that are not hidden.
    pub fn visible_lanes(&self) -> Vec<usize> {
        (0..self.lanes.len())
            .filter(|index| self.is_visible(*index))
            .collect()
    }

    /// Returns whether the gap before a lane has a visible lane on both sides.
    pub fn is_inner_gap(&self, index: usize) -> bool {
        index > 0 && self.is_visible(index - 1) && self.is_visible(index)
    }

    /// Returns whether wires lead straight across the gap before a lane.
    pub fn has_wires_before(&self, index: usize) -> bool {
        index > 0 && self.links.contains_key(&(index - 1, index))
    }

    /// Returns whether the actors of a lane send to each other.
    pub fn has_peers(&self, index: usize) -> bool {
        self.links.contains_key(&(index, index))
    }

    pub fn has_continued_rows(&self) -> bool {
        self.lanes.iter().any(|lane| lane.is_continued)
    }

    pub fn has_only_singles(&self) -> bool {
        self.lanes
            .iter()
            .all(|lane| lane.is_hidden || lane.n_actors == 1)
    }

    pub fn has_refusals(&self) -> bool {
        self.pictures
            .iter()
            .any(|picture| !picture.options.refusals.is_empty())
    }

    /// Returns the gap with the most wires, or else with the widest label, if messages move at all.
    pub fn busiest_gap(&self, font: FontMetrics) -> Option<usize> {
        if self
            .pictures
            .iter()
            .all(|picture| picture.traffic.kinds.is_empty())
        {
            return None;
        }
        let gaps = (1..self.lanes.len())
            .filter(|gap| self.is_inner_gap(*gap) && self.has_wires_before(*gap));
        gaps.max_by_key(|&gap| {
            let n_wires = self.lanes[gap - 1].n_actors * self.lanes[gap].n_actors;
            (n_wires, self.label_size((gap - 1, gap), font, 1).width)
        })
    }

    /// Lists the links that skip a visible lane, the shortest first.
    pub fn list_trunks(&self) -> Vec<(usize, usize)> {
        let mut trunks: Vec<_> = self.links.keys().copied().collect();
        trunks.retain(|(first, last)| (first + 1..*last).any(|index| self.is_visible(index)));
        trunks.sort_by_key(|(first, last)| last - first);
        trunks
    }

    /// Returns the size of the largest label between two lanes.
    pub fn label_size(&self, link: (usize, usize), font: FontMetrics, n_lines: usize) -> Size {
        let labels = self.links.get(&link).into_iter().flatten();
        labels
            .map(|label| measure_message_pill(label, font, n_lines))
            .fold(Size::ZERO, Size::max)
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
        // On a phone, their lists are in a table, and many have no room for messages in a line.
        let is_crowded = self.is_tall && lane.n_actors > 4 && !self.picture().options.is_exercise;
        let has_room_for_lists = lane.n_actors == 3 && !self.is_tall;
        let mut values = lane.contents.iter().flat_map(|contents| &contents.values);

        self.has_peers(index)
            && (!lane.is_continued || is_crowded)
            && (3..=CIRCLE_ACTORS_MAX).contains(&lane.n_actors)
            && lane.n_actors * count_to_i32(lane.n_values()) <= CIRCLE_VALUES_MAX
            && values.all(|widths| {
                widths.value <= CIRCLE_VALUE_WIDTH_MAX && (has_room_for_lists || !widths.is_list)
            })
    }

    /// Returns whether roles follow each other downwards. A single role has the whole width for a
    /// row, unless its peers or a diagram need it.
    pub fn is_in_bands(&self) -> bool {
        let is_row = match self.visible_lanes()[..] {
            [index] => self.lanes[index].n_actors < 3 || !self.has_peers(index),
            _ => false,
        };
        self.is_tall || is_row && self.diagram.is_none()
    }

    /// Returns the first and the last lane in the box around some roles, if there is one.
    pub fn boxed_lanes(&self) -> Option<(usize, usize)> {
        let roles = self.picture().cluster.as_ref()?.roles.iter();
        let lanes = roles
            .map(|role| self.lane_of(*role))
            .filter(|index| self.is_visible(*index));
        Some((lanes.clone().min()?, lanes.max()?))
    }

    /// Returns the padding inside that box, and the size of its title.
    pub fn box_padding(&self, scale: Scale) -> (i32, Size) {
        let Some(cluster) = self.boxed_lanes().and(self.picture().cluster.as_ref()) else {
            return (0, Size::ZERO);
        };
        let title = Size {
            width: measure::bold_text_width(&cluster.title, 100) + 100,
            height: 150,
        };
        (scale.em(70), title.scaled(scale.font.value_size))
    }
}

impl<'a> Lane<'a> {
    fn measure(pictures: &[&'a Picture], role: usize, is_continued: bool) -> Lane<'a> {
        let mut lane = Lane {
            role,
            n_actors: i32::from(pictures[0].cast.roles[role].1),
            contents: pictures
                .iter()
                .map(|picture| RoleContents::measure(picture, role))
                .collect(),
            name_width: measure::bold_text_width(&role_name(pictures[0], role), 100),
            notes: BTreeSet::new(),
            n_brackets: 0,
            is_hidden: pictures[0].options.hidden_roles.contains(&role),
            is_continued,
        };
        for picture in pictures {
            lane.add_notes(picture);
        }
        lane
    }

    fn add_notes(&mut self, picture: &'a Picture) {
        for callout in picture
            .options
            .callouts
            .by_moment()
            .into_iter()
            .flatten()
            .flatten()
        {
            let n_own = callout
                .actors
                .iter()
                .filter(|actor| actor.role == self.role)
                .count();
            if n_own > 0 {
                self.notes.insert(&callout.text);
            }
            if n_own > 1 {
                self.n_brackets = self.n_brackets.max(1);
            }
        }

        if picture.options.outlined_roles.contains(&self.role) {
            // A still picture has one set, and in a run two may overlap.
            let n_sets = if picture.options.outlines.is_empty() {
                1
            } else {
                2
            };
            self.n_brackets = self.n_brackets.max(n_sets);
            self.notes
                .extend(picture.traffic.outline_names.iter().map(String::as_str));
            self.notes
                .extend(picture.cluster.iter().map(|cluster| cluster.title.as_str()));
        }
    }

    /// Returns the most values that one of its actors shows.
    pub fn n_values(&self) -> usize {
        self.contents
            .iter()
            .map(|contents| contents.values.len())
            .max()
            .unwrap_or(0)
    }

    /// Returns whether its actors may get a tag in the picture that is being arranged.
    pub fn has_tags(&self) -> bool {
        self.contents[0].tag_width > 0
    }

    /// Returns the size of the role's name, with the space around it.
    pub fn name_size(&self, font: FontMetrics) -> Size {
        if self.name_width == 0 {
            return Size::ZERO;
        }
        Size {
            width: self.name_width * font.label_font_size() / 100,
            height: font.heading_height(),
        }
    }

    /// Returns the room that its brackets and its largest note need beside or below it.
    pub fn notes_size(&self, font: FontMetrics, font_size: i32, n_lines: usize) -> Size {
        let sizes = self
            .notes
            .iter()
            .map(|text| note::measure(text, font_size, n_lines));
        let Some(largest) = sizes.reduce(Size::max) else {
            return Size::ZERO;
        };
        let before = bracket::depth(self.n_brackets.max(1), font) + 2 * note::GAP;
        Size {
            width: before + largest.width,
            height: before + largest.height,
        }
    }

    /// Lays out its actors in each picture.
    pub fn figures(&self, form: Form, scale: Scale) -> impl Iterator<Item = Figure> {
        self.contents.iter().map(move |contents| {
            if self.is_hidden {
                return Figure {
                    card: card::badge_only_card(1),
                    headings: Vec::new(),
                };
            }
            figure::lay_out(contents, form, scale, self.name_size(scale.font).width)
        })
    }

    /// Returns the room around the shape of an actor that is enough in every picture.
    pub fn cell(&self, form: Form, scale: Scale) -> Rect {
        let bounds = self.figures(form, scale).map(|figure| figure.bounds());
        bounds.reduce(Rect::union).expect("there is a picture")
    }
}
