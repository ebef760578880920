//! Arranges the actors of one role as a block: a column, a row or a circle, with its name and its
//! headers. Lists the candidates with their costs, in the units of [`crate::draw::layout`].

use crate::draw::card::FontMetrics;
use crate::draw::connection::CLEARANCE;
use crate::draw::geometry::{EllipseStart, Point, Rect, Size, point, points_on_ellipse};
use crate::draw::shapes::figure_layout::{
    Contents, Figure, FigureBuilder, Labels, Placement, count_to_i32, shape_extent,
};
use rustc_hash::FxHashMap;
use std::cell::RefCell;
use std::rc::Rc;

/// The minimum distance between two actors.
const ACTOR_GAP: i32 = 6;
/// The smallest distance between two arcs.
const ARC_SPACING: i32 = 12;
/// The width of the lane in which lines pass a column on a phone.
const LANE_WIDTH: i32 = 22;
/// The step by which a circle grows until its actors fit.
const CIRCLE_STEP: usize = 12;

/// The cost of each additional row of values in a figure, whose header is harder to follow.
const ROW_COST: i32 = 11;
/// The cost of each repeated label.
const INLINE_LABEL_COST: i32 = 8;

/// A role, independent of the font size.
#[derive(Clone, Debug)]
pub struct Role {
    /// The number of its actors.
    pub count: i32,
    /// What they show.
    pub contents: Contents,
    /// The width of its name, in percent of the font size. A single role has no name.
    pub name_width: i32,
    /// The pairs of its actors that send to each other, by their indices.
    pub peers: Vec<(usize, usize)>,
    /// The side on which no other role is: -1 for the first role, 1 for the last, or else 0.
    pub outer_side: i32,
    /// Their places on a circle; see [`places_on_circle`].
    pub circle: Vec<(i32, i32)>,
}

/// Returns the places of actors on a circle, in thousandths of its radius.
pub fn places_on_circle(count: i32) -> Vec<(i32, i32)> {
    match count {
        ..=2 => Vec::new(),
        // An even number has nobody in the middle, where values would be in the way of messages.
        _ if count % 2 == 0 => points_on_ellipse(count, EllipseStart::TopLeft),
        _ => points_on_ellipse(count, EllipseStart::Top),
    }
}

/// The figures of a role, by font size, radius, and the arguments of [`FigureBuilder::lay_out`].
/// The search asks for each of them again with every way to wrap messages.
pub type FigureCache = RefCell<FxHashMap<(i32, i32, Placement, Labels, i32), Rc<Figure>>>;

/// How the actors of a role are positioned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Formation {
    /// One below the other.
    Column,
    /// Side by side.
    Row,
    /// Around an ellipse with these radii.
    Circle(i32, i32),
}

/// A candidate for the actors of a role.
#[derive(Clone, Debug)]
pub struct Block {
    /// How they are positioned.
    pub formation: Formation,
    /// What it costs.
    pub cost: i32,
    /// The layout of each actor.
    pub figure: Rc<Figure>,
    /// The layout of the actors in the left half of a circle, if theirs differs.
    pub mirrored: Option<Rc<Figure>>,
    /// The smallest size, with the name and the headers, but without the lane.
    pub size: Size,
    /// The space for the name and the headers, to the left of the actors and above them.
    pub inset: Point,
    /// The width of the lane for messages, to the left of a column or above a row.
    pub lane: i32,
    /// The distance between the arcs in that lane, which lead to more and more distant peers.
    pub arc_spacing: i32,
    /// The smallest distance from one actor to the next in a column or a row.
    pub pitch: i32,
    /// Whether the name is to the left of the actors instead of above them.
    pub has_name_beside: bool,
}

/// The conditions under which the blocks of a role are laid out.
#[derive(Clone, Copy)]
pub struct BlockBuilder<'a> {
    /// The role.
    pub role: &'a Role,
    /// Its figures that have been laid out so far.
    pub figures: &'a FigureCache,
    /// The font.
    pub font: FontMetrics,
    /// The radius of shapes.
    pub radius: i32,
    /// The size of the largest message between two of its actors.
    pub message: Size,
    /// Whether roles follow each other downwards.
    pub is_in_rows: bool,
    /// The height of the picture or, in rows, its width.
    pub cross_size: i32,
}

impl BlockBuilder<'_> {
    /// Lists the blocks that fit across the picture.
    pub fn candidates(self) -> Vec<Block> {
        let mut blocks = Vec::new();
        let Role { count, peers, .. } = self.role;
        // If even the bare shapes are too many for a line, no figure needs to be laid out.
        let fits_across = count * 2 * shape_extent(self.radius) <= self.cross_size;
        if self.is_in_rows && *count > 1 || !self.is_in_rows && fits_across {
            let columns = self.column_figures().into_iter();
            blocks.extend(columns.map(|(cost, figure)| self.column(cost, figure)));
        }
        if self.is_in_rows && fits_across {
            for (cost, figure) in self.row_figures() {
                blocks.push(self.row(cost, figure.clone(), true));
                blocks.push(self.row(cost + 3, figure, false));
            }
        }
        if *count > 2 && !peers.is_empty() {
            let n_values = self.role.contents.values.len();
            let placements = [(0, Placement::Beside(n_values)), (6, Placement::Below)];
            // In a crowded circle, the few messages between neighbours may have to shrink.
            let Size { width, height } = self.message;
            let message = Size {
                width: width * 6 / 10,
                height: height * 6 / 10,
            };
            for (cost, placement) in placements {
                let roomy = self.circle(cost, placement);
                let crowded = || BlockBuilder { message, ..self }.circle(cost + 14, placement);
                blocks.extend(roomy.into_iter().chain(crowded()));
            }
        }

        blocks.retain(|block| {
            let size = block.size;
            let lane = if block.formation == Formation::Column {
                block.lane
            } else {
                0
            };
            let cross = if self.is_in_rows {
                size.width + lane
            } else {
                size.height
            };
            cross <= self.cross_size
        });
        blocks
    }

    fn figure_builder(&self) -> FigureBuilder<'_> {
        FigureBuilder {
            contents: &self.role.contents,
            font: self.font,
            radius: self.radius,
        }
    }

    fn figure(self, placement: Placement, labels: Labels, side: i32) -> Rc<Figure> {
        let key = (self.font.value_size, self.radius, placement, labels, side);
        let lay_out = || Rc::new(self.figure_builder().lay_out(placement, labels, side));
        (self.figures.borrow_mut().entry(key).or_insert_with(lay_out)).clone()
    }

    /// Returns the figures in which each value has its own label.
    fn inline_figures(self) -> Vec<(i32, Rc<Figure>)> {
        let n_values = self.role.contents.values.len();
        let placements = [
            (0, Placement::Below),
            (2, Placement::Beside(n_values)),
            (8, Placement::Beside(n_values.div_ceil(2))),
        ];
        let figure = |(cost, placement)| (cost, self.figure(placement, Labels::Inline, 1));
        placements.map(figure).into()
    }

    fn column_figures(self) -> Vec<(i32, Rc<Figure>)> {
        let Role {
            count, contents, ..
        } = self.role;
        let n_values = contents.values.len();
        if n_values == 0 {
            let mut figures = vec![(0, self.figure(Placement::Below, Labels::Inline, 1))];
            if contents.has_bubble() && self.role.outer_side != 0 {
                let side = self.role.outer_side;
                let figure = self.figure_builder().lay_out_with_bubble_beside(side);
                figures.push((2, Rc::new(figure)));
            }
            return figures;
        }
        if *count == 1 || !contents.is_uniform {
            return self.inline_figures();
        }

        let rows_cost = |n_rows: usize| ROW_COST * (count_to_i32(n_rows) - 1);
        // A bubble points at the middle of a figure, and a first role should begin with its shape.
        let prefers_below = contents.has_bubble() || self.role.outer_side < 0 && n_values == 1;
        let [beside, below] = if prefers_below { [3, 0] } else { [0, 3] };
        let mut placements = vec![(below + rows_cost(n_values), Placement::Below)];
        for n_rows in 1..=n_values.min(3) {
            // Headers in several rows and several columns are the hardest to match with values.
            let is_matrix = n_rows > 1 && n_rows < n_values;
            let cost = beside + rows_cost(n_rows) + ROW_COST * i32::from(is_matrix) / 2;
            placements.push((cost, Placement::Beside(n_rows)));
            if contents.main.is_some() && n_rows < n_values {
                placements.push((4 + rows_cost(n_rows), Placement::MainBelow(n_rows)));
            }
        }
        // The first role has its values on the outside, so that its messages leave from the shapes.
        let is_mirrored =
            self.role.outer_side < 0 && self.role.peers.is_empty() && !self.is_in_rows;
        let side = if is_mirrored { -1 } else { 1 };
        let figure = |(cost, placement)| (cost, self.figure(placement, Labels::Above, side));
        placements.into_iter().map(figure).collect()
    }

    fn row_figures(self) -> Vec<(i32, Rc<Figure>)> {
        let Role {
            count, contents, ..
        } = self.role;
        let n_values = contents.values.len();
        if *count == 1 || !contents.is_uniform || n_values == 0 {
            return self.inline_figures();
        }
        let inline_cost = INLINE_LABEL_COST * count_to_i32(n_values);
        vec![
            (0, self.figure(Placement::Below, Labels::Left, 1)),
            (6, self.figure(Placement::Beside(n_values), Labels::Left, 1)),
            (
                inline_cost,
                self.figure(Placement::Below, Labels::Inline, 1),
            ),
        ]
    }

    /// Returns the size of the role's name; zero if it has none.
    pub fn name_size(self) -> Size {
        let has_name = self.role.name_width > 0;
        Size {
            width: self.font.percent_of_value_size(self.role.name_width),
            height: i32::from(has_name) * self.font.percent_of_value_size(125),
        }
    }

    /// Returns the lane for the arcs between peers in a line, with room for a message this thick.
    fn peer_lane(self, thickness: i32) -> i32 {
        let Role { count, peers, .. } = self.role;
        if peers.is_empty() {
            return 0;
        }
        thickness.max(LANE_WIDTH) + 2 * CLEARANCE + ARC_SPACING * (count - 2)
    }

    /// Peers in a line are the harder to follow the more they are.
    fn peer_cost(self) -> i32 {
        let Role { count, peers, .. } = self.role;
        if peers.is_empty() {
            0
        } else {
            3 + 8 * (count - 2)
        }
    }

    fn column(self, cost: i32, figure: Rc<Figure>) -> Block {
        let name = self.name_size();
        let headers = figure.headers.iter().map(|it| -it.top()).max();
        let top = name.height + headers.unwrap_or(0);
        let pitch = figure.card.height + ACTOR_GAP;
        // Between other rows, lines need a lane to get past the column.
        let is_between_rows = self.is_in_rows && name.width > 0;
        let lane = self.peer_lane(self.message.width);
        Block {
            formation: Formation::Column,
            cost: cost + self.peer_cost() + if is_between_rows { 12 } else { 1 },
            size: Size {
                width: figure.card.width.max(name.width),
                height: top + pitch * self.role.count - ACTOR_GAP,
            },
            inset: point(0, top),
            lane: lane.max(i32::from(is_between_rows) * LANE_WIDTH),
            pitch,
            figure,
            mirrored: None,
            arc_spacing: ARC_SPACING,
            has_name_beside: false,
        }
    }

    fn row(self, cost: i32, figure: Rc<Figure>, prefers_name_beside: bool) -> Block {
        let Role { count, peers, .. } = self.role;
        let name = self.name_size();
        // The name needs the place beside the first shape, where the headers of values may be.
        let has_name_beside =
            prefers_name_beside && (figure.headers.is_empty() || !figure.has_values_beside);
        let headers = figure.headers.iter().map(|it| -it.left()).max();
        let inset = if has_name_beside {
            point(headers.unwrap_or(0).max(name.width + ACTOR_GAP), 0)
        } else {
            point(headers.unwrap_or(0), name.height)
        };

        // Two peers send straight across the gap between them.
        let is_pair = *count == 2 && !peers.is_empty() && !figure.has_values_beside;
        let for_message = 2 * shape_extent(self.radius) + self.message.width + 6 * CLEARANCE;
        let mut pitch = figure.card.width + ACTOR_GAP;
        if is_pair {
            pitch = pitch
                .max(figure.card.width + self.message.width + 3 * CLEARANCE)
                .max(for_message);
        }
        Block {
            formation: Formation::Row,
            cost: cost + if is_pair { 0 } else { self.peer_cost() },
            size: Size {
                width: inset.x + pitch * (count - 1) + figure.card.width,
                height: inset.y + figure.card.height,
            },
            inset,
            lane: if is_pair {
                0
            } else {
                self.peer_lane(self.message.height)
            },
            pitch,
            figure,
            mirrored: None,
            arc_spacing: ARC_SPACING,
            has_name_beside,
        }
    }

    fn circle(self, cost: i32, placement: Placement) -> Option<Block> {
        let contents = &self.role.contents;
        let figure = self.figure(placement, Labels::Inline, 1);
        let mirrored =
            (figure.has_values_beside).then(|| self.figure(placement, Labels::Inline, -1));
        let n_labels = figure
            .card
            .slots
            .iter()
            .filter(|it| it.name.is_some())
            .count();
        // Lists are only easy to compare if they line up, and other roles must reach into a circle.
        let cost = cost
            + INLINE_LABEL_COST * (count_to_i32(n_labels) - 1).max(0)
            + 12 * i32::from(contents.values.iter().any(|it| it.is_list))
            + 12 * i32::from(self.role.name_width > 0);

        let inset = point(0, self.name_size().height);
        let beyond_centre = figure.card.width / 2 - figure.card.badge.x;
        let margins = Size {
            width: 2 * beyond_centre,
            height: inset.y + figure.card.height,
        };
        let mut block = Block {
            formation: Formation::Circle(0, 0),
            cost,
            figure,
            mirrored,
            size: margins,
            inset,
            lane: 0,
            pitch: 0,
            arc_spacing: ARC_SPACING,
            has_name_beside: false,
        };

        // The circle takes the whole cross size, and as little of the other as it can.
        let cross_margin = if self.is_in_rows {
            margins.width
        } else {
            margins.height
        };
        let fixed = (self.cross_size - cross_margin) / 2;
        let radii = (fixed * 3 / 4..=fixed * 4).step_by(CIRCLE_STEP);
        let radii: Vec<(i32, i32)> = match self.is_in_rows {
            true => radii.map(|it| (fixed, it)).collect(),
            false => radii.map(|it| (it, fixed)).collect(),
        };
        let mut has_room = |&(x, y): &(i32, i32)| {
            block.formation = Formation::Circle(x, y);
            fixed > 0 && self.has_room_in_circle(&block)
        };
        // A larger circle has more room. Most have none at any size, which one test shows.
        radii.last().filter(|it| has_room(it))?;
        let smallest = radii.get(radii.partition_point(|it| !has_room(it)));
        let &(x, y) = smallest.filter(|it| has_room(it))?;
        block.size.width += 2 * x;
        block.size.height += 2 * y;
        Some(block)
    }

    /// Returns whether no actors overlap, and a message has room between any two peers.
    fn has_room_in_circle(self, block: &Block) -> bool {
        let actors = block.circle_positions(self.role);
        let rects: Vec<Rect> = actors.iter().map(|(rect, _)| *rect).collect();
        let are_apart = (rects.iter().enumerate())
            .all(|(index, a)| rects[..index].iter().all(|b| !a.overlaps(*b, ACTOR_GAP)));

        let shape = |index: usize| {
            let (rect, figure) = actors[index];
            point(rect.x + figure.card.badge.x, rect.y + figure.card.badge.y)
        };
        are_apart
            && self.role.peers.iter().all(|(a, b)| {
                let (from, to) = (shape(*a), shape(*b));
                // In tenths of the way.
                [5, 4, 6, 3, 7].into_iter().any(|part| {
                    let at = |from: i32, to: i32| from + (to - from) * part / 10;
                    let pill =
                        Rect::from_centre(point(at(from.x, to.x), at(from.y, to.y)), self.message);
                    [a, b]
                        .iter()
                        .all(|it| !pill.overlaps(rects[**it], CLEARANCE))
                })
            })
    }
}

impl Block {
    /// Returns the rectangle and the figure of each actor of a circle, relative to its centre.
    pub fn circle_positions(&self, role: &Role) -> Vec<(Rect, &Figure)> {
        let Formation::Circle(radius_x, radius_y) = self.formation else {
            return Vec::new();
        };
        let place = |(x, y): (i32, i32)| {
            let figure = self
                .mirrored
                .as_deref()
                .filter(|_| x < 0)
                .unwrap_or(&self.figure);
            let centre = point(
                x * radius_x / 1000 - figure.card.badge.x,
                y * radius_y / 1000,
            );
            (Rect::from_centre(centre, figure.card.size()), figure)
        };
        role.circle.iter().copied().map(place).collect()
    }
}
