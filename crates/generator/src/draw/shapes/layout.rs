//! Places the roles of a scene one after the other: in columns on a wide screen, and in rows on a
//! phone. Roles never share a column, so slides with the same roles have them in the same places.
//!
//! The search tries fonts, sizes of shapes and ways to wrap messages, cheapest first. For each, it
//! picks the cheapest blocks that fit together.

use crate::draw::arrangement::{Arrangement, ShapeLayout};
use crate::draw::card::FontMetrics;
use crate::draw::connection::{self, CLEARANCE};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::measure;
use crate::draw::shapes::block::{
    Block, BlockBuilder, FigureCache, Formation, Role, places_on_circle,
};
use crate::draw::shapes::figure_layout::{Contents, count_to_i32, shape_extent};
use crate::draw::shapes::route::{self, PlacedBlock};
use crate::draw::viewport::{LEGIBLE_FONT_PX, Viewport};
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::picture::describe;
use std::collections::{BTreeMap, BTreeSet};

/// The margin at the edges of a picture, in units.
const MARGIN: i32 = 8;
/// The largest font. Beyond it, the words would outweigh the shapes.
const FONT_SIZE_MAX: i32 = 30;
/// The radii of shapes in percent of the font size, with their costs. The initial in the smallest
/// is still as large as a label.
const RADIUS_OPTIONS: [(i32, i32); 5] = [(200, 0), (172, 4), (146, 11), (122, 22), (98, 38)];
/// The maximum number of lines in a message, with the costs. With 0, gaps have no room for texts.
const MESSAGE_LINE_OPTIONS: [(usize, i32); 3] = [(1, 0), (2, 6), (0, 60)];
/// The distance that a message can at least be seen to travel between columns, and between rows.
const TRAVEL: [i32; 2] = [26, 14];
/// The widest gap between two columns.
const GAP_MAX: i32 = 430;

/// The space that a diagram needs after the last role, for a font.
pub type MeasureDiagram<'a> = &'a dyn Fn(FontMetrics) -> DiagramSize;

/// The sizes at which a diagram can be drawn.
#[derive(Clone, Copy, Debug)]
pub struct DiagramSize {
    /// The smallest one.
    pub min: Size,
    /// The size beyond which it gains nothing.
    pub max: Size,
}

/// Everything that the arrangement of a scene depends on, apart from a diagram.
#[derive(Debug)]
struct Problem {
    roles: Vec<Role>,
    /// One for each role.
    figures: Vec<FigureCache>,
    /// The longest message between each pair of roles.
    messages: BTreeMap<(usize, usize), String>,
    /// The pairs of actors that need a route, each with whether it is always drawn.
    connections: BTreeMap<(Actor, Actor), bool>,
    /// The first and the last role in the box, if there is one, and the width of its title in
    /// percent of the font size.
    cluster: Option<(usize, usize, i32)>,
    /// Whether readers choose among messages, which must then be legible.
    needs_message_texts: bool,
    viewport: Viewport,
}

/// The decisions that all roles share.
#[derive(Clone, Copy, Debug)]
struct Choice {
    cost: i32,
    font: FontMetrics,
    radius: i32,
    message_lines: usize,
    is_in_rows: bool,
}

/// A block for each role, which all fit.
struct Solution {
    cost: i32,
    choice: Choice,
    blocks: Vec<Block>,
    size: Size,
    diagram: Option<DiagramSize>,
}

/// Returns a key that is equal for scenes with the same arrangement.
pub fn cache_key(scene: &Scene, viewport: Viewport) -> String {
    format!("{:?}", Problem::new(scene, viewport))
}

/// Arranges the actors of a scene as shapes, and leaves room for a diagram if there is one.
pub fn arrange_shapes(
    scene: &Scene,
    viewport: Viewport,
    diagram: Option<MeasureDiagram<'_>>,
) -> Arrangement {
    let mut problem = Problem::new(scene, viewport);
    loop {
        if let Some(solution) = problem.solve(diagram) {
            return problem.place(solution);
        }
        // Nothing fits, so the picture gets more units, and is scaled down.
        problem.viewport.width += problem.viewport.width / 4;
        problem.viewport.height += problem.viewport.height / 4;
    }
}

/// Keeps the combinations of blocks, each with its length and cost, that cost less than `cost_max`
/// and than all shorter ones.
fn keep_unbeaten(combinations: &mut Vec<(i32, i32, Vec<usize>)>, cost_max: i32) {
    combinations.sort();
    let mut cheapest = cost_max;
    combinations.retain(|(_, cost, _)| {
        let is_cheaper = *cost < cheapest;
        cheapest = cheapest.min(*cost);
        is_cheaper
    });
}

impl Problem {
    fn new(scene: &Scene, viewport: Viewport) -> Problem {
        let flights = scene.still.flights.iter().filter(|it| it.from != it.to);
        let flights = flights.map(|it| (it.from.min(it.to), it.from.max(it.to)));
        let pairs: BTreeSet<(Actor, Actor)> = flights.chain(scene.connections.clone()).collect();

        let role = |(index, (name, count)): (usize, &(String, u8))| {
            let name = describe::role_display_name(scene, name, *count);
            let peers = (pairs.iter()).filter(|(a, b)| a.role == index && b.role == index);
            let position = |actor: &Actor| usize::from(actor.number) - 1;
            let has_name = scene.cast.roles.len() > 1;
            Role {
                count: i32::from(*count),
                circle: places_on_circle(i32::from(*count)),
                contents: Contents::measure(scene, index),
                name_width: i32::from(has_name) * measure::bold_text_width(&name, 90),
                peers: peers.map(|(a, b)| (position(a), position(b))).collect(),
                outer_side: i32::from(index + 1 == scene.cast.roles.len()) - i32::from(index == 0),
            }
        };
        let cluster = scene.cluster.as_ref().and_then(|it| {
            let title = measure::bold_text_width(&it.title, 100);
            Some((*it.roles.first()?, *it.roles.last()?, title))
        });
        let is_permanent = |pair: &(Actor, Actor)| scene.permanent_connections.contains(pair);
        Problem {
            roles: scene.cast.roles.iter().enumerate().map(role).collect(),
            figures: vec![FigureCache::default(); scene.cast.roles.len()],
            messages: scene.widest_messages.clone(),
            connections: pairs.iter().map(|it| (*it, is_permanent(it))).collect(),
            cluster,
            needs_message_texts: (scene.play.iter()).any(|it| it.drive.has_manual_delivery()),
            viewport,
        }
    }

    fn solve(&self, diagram: Option<MeasureDiagram<'_>>) -> Option<Solution> {
        let mut best: Option<Solution> = None;
        for choice in self.choices_by_cost(diagram.is_some()) {
            let cost_max = best.as_ref().map_or(i32::MAX, |best| best.cost);
            if choice.cost >= cost_max {
                break;
            }
            let solution = self.choose_blocks(choice, diagram.map(|it| it(choice.font)), cost_max);
            best = solution.filter(|it| it.cost < cost_max).or(best);
        }
        best
    }

    fn choices_by_cost(&self, has_diagram: bool) -> Vec<Choice> {
        let directions: &[(bool, i32)] = match (self.viewport.is_tall, self.roles.len()) {
            (true, _) if has_diagram => &[(true, 0)],
            (true, _) => &[(true, 0), (false, 8)],
            (false, 1) if !has_diagram => &[(false, 0), (true, 0)],
            (false, _) => &[(false, 0)],
        };
        let n_options = if self.messages.is_empty() { 1 } else { 3 };
        let fonts = self.viewport.fonts.iter();

        let mut choices = Vec::new();
        for &(value_size, row, font_cost) in fonts.filter(|it| it.0 <= FONT_SIZE_MAX) {
            let font = FontMetrics {
                value_size,
                row_height: value_size * row / 100,
            };
            for (radius, radius_cost) in RADIUS_OPTIONS {
                for &(message_lines, lines_cost) in &MESSAGE_LINE_OPTIONS[..n_options] {
                    let is_illegible = message_lines == 0 && self.needs_message_texts;
                    let cost = font_cost + radius_cost + lines_cost + 240 * i32::from(is_illegible);
                    choices.extend(directions.iter().map(|&(is_in_rows, more)| Choice {
                        cost: cost + more,
                        font,
                        radius: font.percent_of_value_size(radius),
                        message_lines,
                        is_in_rows,
                    }));
                }
            }
        }
        choices.sort_by_key(|choice| choice.cost);
        choices
    }

    fn message_size(&self, pair: (usize, usize), choice: Choice) -> Size {
        let text = self.messages.get(&pair).filter(|text| !text.is_empty());
        let measure = |text: &String| {
            connection::measure_message_pill(text, choice.font, choice.message_lines)
        };
        text.map_or(Size::ZERO, measure)
    }

    /// Returns the padding inside the box of a cluster, and the height of its title.
    fn cluster_padding(&self, font: FontMetrics) -> (i32, i32) {
        let has_box = i32::from(self.cluster.is_some());
        let size = |percent| has_box * font.percent_of_value_size(percent);
        (size(60), size(170))
    }

    /// Returns the size that the blocks can use in a picture of this size.
    fn usable_size(&self, size: Size, choice: Choice) -> Size {
        let (padding, title) = self.cluster_padding(choice.font);
        Size {
            width: size.width - 2 * MARGIN - 2 * padding,
            height: size.height - 2 * MARGIN - padding - title,
        }
    }

    fn block_builder(&self, role: usize, choice: Choice, size: Size) -> BlockBuilder<'_> {
        BlockBuilder {
            role: &self.roles[role],
            figures: &self.figures[role],
            font: choice.font,
            radius: choice.radius,
            message: self.message_size((role, role), choice),
            is_in_rows: choice.is_in_rows,
            cross_size: choice.main_and_cross(self.usable_size(size, choice)).1,
        }
    }

    /// Returns the space that messages need before each role; 0 if none pass there.
    fn message_gaps(&self, choice: Choice) -> Vec<i32> {
        let mut gaps = vec![0; self.roles.len()];
        let mut pairs: Vec<(usize, usize)> = self.messages.keys().copied().collect();
        pairs.sort_by_key(|(a, b)| b - a);
        for (a, b) in pairs.into_iter().filter(|(a, b)| a != b) {
            let size = self.message_size((a, b), choice);
            // Between rows, the messages to all actors of a role may need a second line.
            let count = self.roles[a].count.max(self.roles[b].count);
            let is_crowded = choice.is_in_rows && size.width * count > self.viewport.width;
            let length = choice.main_and_cross(size).0 * (1 + i32::from(is_crowded));
            let needed = length + 2 * CLEARANCE + TRAVEL[usize::from(choice.is_in_rows)];
            // A message that passes several gaps can rest in any of them.
            if let Some(widest) = gaps[a + 1..=b].iter_mut().max() {
                *widest = needed.max(*widest);
            }
        }
        gaps
    }

    /// Returns the smallest gap before a block, given the space that messages need there.
    fn gap_before(&self, role: usize, block: &Block, message_gap: i32, choice: Choice) -> i32 {
        let is_lane_before = choice.is_in_rows == (block.formation == Formation::Row);
        let lane = if is_lane_before { block.lane } else { 0 };
        let (padding, title) = self.cluster_padding(choice.font);
        let box_edge = match self.cluster {
            Some((first, ..)) if first == role && role > 0 && choice.is_in_rows => title,
            Some((first, last, _)) if role > 0 && (first == role || last + 1 == role) => padding,
            _ => 0,
        };
        // The values of one column must not seem to belong to the next.
        let least = if choice.is_in_rows { 60 } else { 130 };
        let least = i32::from(role > 0) * choice.font.percent_of_value_size(least);
        message_gap.max(lane).max(least) + box_edge
    }

    /// Returns the space after the last role: for a diagram, or else for the bracket that joins the
    /// values that break a claim.
    fn trailing_space(&self, choice: Choice, diagram: Option<DiagramSize>) -> i32 {
        match diagram {
            Some(diagram) => choice.main_and_cross(diagram.min).0 + choice.font.value_size,
            None if choice.is_in_rows || self.viewport.is_tall => 0,
            None => choice.font.percent_of_value_size(110),
        }
    }

    /// Picks the cheapest blocks that fit, by dynamic programming: after each role, it keeps the
    /// combinations that no other beats in both length and cost, and that stay below `cost_max`.
    fn choose_blocks(
        &self,
        choice: Choice,
        diagram: Option<DiagramSize>,
        cost_max: i32,
    ) -> Option<Solution> {
        let viewport = self.viewport;
        let tallest = viewport.heights.last().map_or(100, |(percent, _)| *percent);
        let height = viewport.height * if choice.is_in_rows { tallest } else { 100 } / 100;
        let size = Size {
            height,
            ..viewport.size()
        };
        let (main_size, cross_size) = choice.main_and_cross(self.usable_size(size, choice));
        let title = self
            .cluster
            .map_or(0, |it| choice.font.percent_of_value_size(it.2));
        let diagram_cross = diagram.map_or(0, |it| choice.main_and_cross(it.min).1);
        if diagram_cross > cross_size || title > size.width - 2 * MARGIN {
            return None;
        }

        // Most choices fail here, before any figure is laid out.
        let gaps = self.message_gaps(choice);
        let shapes = count_to_i32(self.roles.len()) * 2 * shape_extent(choice.radius);
        let least = shapes + gaps.iter().sum::<i32>();
        if least + self.trailing_space(choice, diagram) > main_size {
            return None;
        }

        let mut candidates = Vec::new();
        let mut front = vec![(self.trailing_space(choice, diagram), 0, Vec::new())];
        for (role, message_gap) in gaps.into_iter().enumerate() {
            let mut blocks = self.block_builder(role, choice, size).candidates();
            // The roles in a box share the width of its title.
            let boxed = self
                .cluster
                .filter(|(first, last, _)| (first..=last).contains(&&role));
            if let Some((first, last, _)) = boxed.filter(|_| !choice.is_in_rows) {
                let share = title / count_to_i32(last - first + 1);
                blocks
                    .iter_mut()
                    .for_each(|it| it.size.width = it.size.width.max(share));
            }
            let mut longer = Vec::new();
            for (index, block) in blocks.iter().enumerate() {
                let gap = self.gap_before(role, block, message_gap, choice);
                let own = gap + choice.main_and_cross(block.size).0;
                let fitting = front
                    .iter()
                    .filter(|(length, ..)| length + own <= main_size);
                longer.extend(fitting.map(|(length, cost, indices)| {
                    (
                        length + own,
                        cost + block.cost,
                        [&indices[..], &[index]].concat(),
                    )
                }));
            }
            keep_unbeaten(&mut longer, cost_max - choice.cost);
            if longer.is_empty() {
                return None;
            }
            front = longer;
            candidates.push(blocks);
        }

        let sized = front.into_iter().map(|(length, cost, indices)| {
            let needed = if choice.is_in_rows {
                size.height - main_size + length
            } else {
                0
            };
            let (height, height_cost) = self.cheapest_height(needed, choice.font);
            (choice.cost + cost + height_cost, height, indices)
        });
        let (cost, height, indices) = sized.min()?;
        let blocks = candidates.into_iter().zip(indices);
        Some(Solution {
            cost,
            choice,
            blocks: blocks
                .map(|(mut all, index)| all.swap_remove(index))
                .collect(),
            size: Size { height, ..size },
            diagram,
        })
    }

    /// Returns the first height of the viewport that is enough, and its cost. That includes 1 for
    /// every two pixels that are hidden even when the text is as small as it may be.
    fn cheapest_height(&self, needed: i32, font: FontMetrics) -> (i32, i32) {
        let viewport = self.viewport;
        let mut heights = (viewport.heights.iter())
            .map(|(percent, cost)| (viewport.height * percent / 100, *cost));
        let (height, cost) = heights.find(|it| it.0 >= needed).unwrap_or((needed, 0));
        let height_min = height * LEGIBLE_FONT_PX / font.label_font_size();
        let hidden = viewport
            .visible_height
            .map_or(0, |it| (height_min - it).max(0));
        (height, cost + hidden / 2)
    }

    /// Distributes the spare space along the main axis. Returns the gap before each role, and the
    /// length of the diagram.
    fn distribute_spare_space(&self, solution: &mut Solution) -> (Vec<i32>, i32) {
        let Solution {
            choice, diagram, ..
        } = *solution;
        let message_gaps = self.message_gaps(choice);
        let mut gaps: Vec<i32> = (solution.blocks.iter().zip(&message_gaps).enumerate())
            .map(|(role, (block, gap))| self.gap_before(role, block, *gap, choice))
            .collect();
        let lengths = solution
            .blocks
            .iter()
            .map(|it| choice.main_and_cross(it.size).0);
        let used = lengths.chain(gaps.iter().copied()).sum::<i32>();
        let main_size = choice
            .main_and_cross(self.usable_size(solution.size, choice))
            .0;
        let mut spare = main_size - used - self.trailing_space(choice, diagram);

        let mut diagram_length = 0;
        if let Some(DiagramSize { min, max }) = diagram {
            let [min, max] = [min, max].map(|size| choice.main_and_cross(size).0);
            diagram_length = min + (spare * 2 / 3).min(max - min).max(0);
            spare -= diagram_length - min;
        }
        let n_sharing = count_to_i32(gaps.len()).min(2);
        for block in &mut solution.blocks {
            if let Formation::Circle(x, y) = &mut block.formation {
                // A circle may become somewhat wider than it is high.
                let (radius, length, limit) = if choice.is_in_rows {
                    (y, &mut block.size.height, *x)
                } else {
                    (x, &mut block.size.width, *y * 17 / 10)
                };
                let more = (spare / 2 / n_sharing).min(limit - *radius).max(0);
                *radius += more;
                *length += 2 * more;
                spare -= 2 * more;
            }
        }

        // Arcs between peers move apart, so that their messages do not cover each other.
        for (role, (block, gap)) in solution.blocks.iter_mut().zip(&mut gaps).enumerate() {
            let n_spaces = self.roles[role].count - 2;
            let is_lane_before = choice.is_in_rows == (block.formation == Formation::Row);
            if is_lane_before
                && block.lane > 0
                && n_spaces > 0
                && !self.roles[role].peers.is_empty()
            {
                let thickness = choice
                    .main_and_cross(self.message_size((role, role), choice))
                    .0;
                let room = (*gap - block.lane + spare / 2) / n_spaces;
                let more = room.min(thickness * 3 / 4 - block.arc_spacing).max(0);
                block.arc_spacing += more;
                block.lane += more * n_spaces;
                spare -= (block.lane - *gap).max(0);
                *gap = block.lane.max(*gap);
            }
        }

        // Gaps in which messages rest get more than others.
        let weight = |role: usize| if message_gaps[role] > 0 { 3 } else { 2 };
        let total: i32 = (1..gaps.len()).map(weight).sum();
        for (role, gap) in gaps.iter_mut().enumerate().skip(1) {
            let limit = match (choice.is_in_rows, message_gaps[role]) {
                (true, _) => *gap + choice.radius * 3 / 2,
                (false, 0) => GAP_MAX / 2,
                (false, _) => GAP_MAX,
            };
            *gap += (spare * weight(role) / total).min(limit - *gap).max(0);
        }
        (gaps, diagram_length)
    }

    fn place(&self, mut solution: Solution) -> Arrangement {
        let (gaps, diagram_length) = self.distribute_spare_space(&mut solution);
        let Solution { choice, size, .. } = solution;
        let (padding, title) = self.cluster_padding(choice.font);
        let frame = Rect::from_centre(
            point(0, (title - padding) / 2),
            self.usable_size(size, choice),
        );

        // Everything is centred on the main axis.
        let lengths = solution
            .blocks
            .iter()
            .map(|it| choice.main_and_cross(it.size).0);
        let trailing = self.trailing_space(choice, solution.diagram);
        let grown = solution
            .diagram
            .map_or(0, |it| diagram_length - choice.main_and_cross(it.min).0);
        let total = lengths.clone().chain(gaps.iter().copied()).sum::<i32>() + trailing + grown;
        let mut position = -total / 2;
        let mut next_area = |gap: i32, length: i32| {
            position += gap + length;
            choice.slice(frame, position - length, length)
        };
        let areas: Vec<Rect> = (gaps.iter().zip(lengths))
            .map(|(gap, length)| next_area(*gap, length))
            .collect();
        let diagram_area = solution.diagram.map(|diagram| {
            let area = next_area(choice.font.value_size, diagram_length);
            Rect {
                width: area.width.min(diagram.max.width),
                height: area.height.min(diagram.max.height),
                ..area
            }
        });

        let placer = BlockPlacer {
            problem: self,
            solution: &solution,
        };
        let mut blocks: Vec<PlacedBlock> = (areas.into_iter().enumerate())
            .map(|(role, area)| placer.place_block(role, area))
            .collect();
        if !choice.is_in_rows {
            let top = blocks.iter().map(|it| it.name.y).min().unwrap_or(0);
            blocks.iter_mut().for_each(|block| block.name.y = top);
        }
        self.assemble(&solution, &blocks, frame, diagram_area)
    }

    fn assemble(
        &self,
        Solution { choice, size, .. }: &Solution,
        blocks: &[PlacedBlock],
        frame: Rect,
        diagram_area: Option<Rect>,
    ) -> Arrangement {
        let mut shapes = ShapeLayout::default();
        let mut actor_rects = BTreeMap::new();
        for (role, block) in blocks.iter().enumerate() {
            for (number, (rect, figure)) in (1..).zip(&block.actors) {
                actor_rects.insert(Actor { role, number }, *rect);
                if figure.card != block.block.figure.card {
                    (shapes.mirrored_cards).insert(Actor { role, number }, figure.card.clone());
                }
            }
            let headers = block.headers.iter().enumerate();
            shapes
                .headers
                .extend(headers.map(|(index, rect)| ((role, index), *rect)));
            shapes.used_areas.push(block.bounds());
        }

        let (padding, title) = self.cluster_padding(choice.font);
        let cluster = self.cluster.and_then(|(first, last, title_width)| {
            let inner = shapes.used_areas[first..=last]
                .iter()
                .copied()
                .reduce(Rect::union)?;
            let width = inner
                .width
                .max(choice.font.percent_of_value_size(title_width));
            Some(Rect {
                y: inner.y + (padding - title) / 2,
                width: width + 2 * padding,
                height: inner.height + padding + title,
                ..inner
            })
        });
        let router = route::Router {
            blocks,
            frame,
            is_in_rows: choice.is_in_rows,
        };
        let connections = self.connections.iter().map(|(&(from, to), is_drawn)| {
            let message = self.message_size((from.role, to.role), *choice);
            router.connect(from, to, message, *is_drawn)
        });
        // In rows, a name begins at its position.
        let name_position = |block: &PlacedBlock<'_>| {
            let name = block.name;
            point(
                if choice.is_in_rows {
                    name.left()
                } else {
                    name.x
                },
                name.y,
            )
        };
        Arrangement {
            font: choice.font,
            cards: blocks
                .iter()
                .map(|it| it.block.figure.card.clone())
                .collect(),
            actor_rects,
            connections: connections.collect(),
            name_positions: blocks.iter().map(name_position).collect(),
            cluster,
            // Gaps that were sized for dots still show a text wherever it fits, and it may wrap.
            message_lines_max: if choice.message_lines == 1 { 1 } else { 2 },
            size: *size,
            is_tall: choice.is_in_rows,
            shapes: Some(shapes),
            diagram_area,
        }
    }
}

impl Choice {
    /// Converts a size to its extents along the roles and across them.
    fn main_and_cross(self, Size { width, height }: Size) -> (i32, i32) {
        if self.is_in_rows {
            (height, width)
        } else {
            (width, height)
        }
    }

    /// Returns a part of the frame. `start` is on the main axis, relative to its centre.
    fn slice(self, frame: Rect, start: i32, length: i32) -> Rect {
        let middle = start + length / 2;
        if self.is_in_rows {
            Rect {
                y: frame.y + middle,
                height: length,
                ..frame
            }
        } else {
            Rect {
                x: frame.x + middle,
                width: length,
                ..frame
            }
        }
    }
}

/// Positions the actors of each block within its area.
struct BlockPlacer<'a> {
    problem: &'a Problem,
    solution: &'a Solution,
}

impl<'a> BlockPlacer<'a> {
    fn place_block(&self, role: usize, area: Rect) -> PlacedBlock<'a> {
        let Solution { choice, size, .. } = *self.solution;
        let block = &self.solution.blocks[role];
        let card = &block.figure.card;
        let count = self.problem.roles[role].count;
        let in_line = |first: Point, step: Point| {
            let centre = |index: i32| point(first.x + index * step.x, first.y + index * step.y);
            let rect = |index| {
                (
                    Rect::from_centre(centre(index), card.size()),
                    &*block.figure,
                )
            };
            (0..count).map(rect).collect::<Vec<_>>()
        };

        let actors = match block.formation {
            Formation::Column => {
                let x = area.x + if choice.is_in_rows { block.lane / 2 } else { 0 };
                let (first, pitch) = self.spread(role, area.top(), area.height);
                in_line(point(x, first), point(0, pitch))
            }
            Formation::Row => {
                let (first, pitch) = self.spread(role, area.left(), area.width);
                in_line(point(first, area.y + block.inset.y / 2), point(pitch, 0))
            }
            Formation::Circle(..) => {
                let shift = |it: Rect| Rect {
                    x: it.x + area.x,
                    y: it.y + area.y + block.inset.y / 2,
                    ..it
                };
                let actors = block
                    .circle_positions(&self.problem.roles[role])
                    .into_iter();
                actors.map(|(rect, figure)| (shift(rect), figure)).collect()
            }
        };

        let first = actors[0].0;
        let is_row = block.formation == Formation::Row;
        let origin = if is_row {
            point(first.left(), first.y)
        } else {
            point(first.x, first.top())
        };
        let headers = (block.figure.headers.iter())
            .map(|it| Rect::from_centre(point(origin.x + it.x, origin.y + it.y), it.size()));

        let name = self.problem.block_builder(role, choice, size).name_size();
        let top = actors.iter().map(|(rect, _)| rect.top()).min().unwrap_or(0);
        let name_y = if block.has_name_beside {
            first.y + card.badge.y
        } else {
            top - block.inset.y + name.height / 2
        };
        let name_x = match block.formation {
            Formation::Column => first.x + card.body_offset_x,
            _ if choice.is_in_rows => area.left() + name.width / 2,
            _ => area.x,
        };
        PlacedBlock {
            block,
            actors,
            headers: headers.collect(),
            name: Rect::from_centre(point(name_x, name_y), name),
        }
    }

    /// Returns the centre of the first actor of a column or a row, and the distance to the next.
    /// Roles in the same formation share their middle, and their pitch if they are equally many,
    /// so that their shapes line up.
    fn spread(&self, role: usize, start: i32, length: i32) -> (i32, i32) {
        let Solution { blocks, choice, .. } = self.solution;
        let block = &blocks[role];
        let is_row = block.formation == Formation::Row;
        // The inset, the length of an actor, and the offset of its shape, along the line.
        let measure = |it: &Block| {
            let card = &it.figure.card;
            if is_row {
                (it.inset.x, card.width, card.badge.x)
            } else {
                (it.inset.y, card.height, card.badge.y)
            }
        };
        let count = self.problem.roles[role].count;
        let pitch_max = |it: &Block| {
            let (inset, own, _) = measure(it);
            (length - inset - own) / (count - 1).max(1)
        };

        let is_along_cross_axis = is_row == choice.is_in_rows;
        let alike = (blocks.iter().zip(&self.problem.roles))
            .filter(|(other, _)| is_along_cross_axis && other.formation == block.formation);
        let equally_many = alike.clone().filter(|(_, other)| other.count == count);
        let longest = equally_many
            .clone()
            .map(|(it, _)| it.pitch)
            .fold(block.pitch, i32::max);
        // However much room there is, actors stay close enough to be seen as a group.
        let spacing = choice.radius
            * if is_row && !self.problem.viewport.is_tall {
                4
            } else {
                3
            }
            / 2;
        let is_pair = is_row && count == 2 && !self.problem.roles[role].peers.is_empty();
        let wanted = longest + spacing * if is_pair { 2 } else { 1 };
        let common = equally_many
            .map(|(it, _)| pitch_max(it))
            .fold(wanted, i32::min);
        let pitch = common.min(pitch_max(block)).max(block.pitch);

        let (inset, own, shape_offset) = measure(block);
        let common_inset = alike.map(|(it, _)| measure(it).0).fold(inset, i32::max);
        let span = pitch * (count - 1);
        // A single row or column is centred as a whole, and not on its shapes.
        let shape_offset = if blocks.len() > 1 && !is_row {
            shape_offset
        } else {
            0
        };
        let centred = start + (length + common_inset) / 2 - span / 2 - shape_offset;
        let first = centred
            .min(start + length - own / 2 - span)
            .max(start + inset + own / 2);
        (first, pitch)
    }
}
