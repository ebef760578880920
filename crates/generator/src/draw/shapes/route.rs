//! Routes the messages between shapes. Neighbouring roles are joined by straight lines. A role in
//! between is passed where it leaves room, and peers in a line reach each other in arcs beside it.

use crate::draw::arrangement::Connection;
use crate::draw::connection::CLEARANCE;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::shapes::block::{Block, Formation};
use crate::draw::shapes::figure_layout::{Figure, shape_extent};
use crate::scene::cast::Actor;

/// The actors of a role at their positions.
pub struct PlacedBlock<'a> {
    /// Its measurements.
    pub block: &'a Block,
    /// The bounding box and the layout of each actor.
    pub actors: Vec<(Rect, &'a Figure)>,
    /// The bounding boxes of its headers.
    pub headers: Vec<Rect>,
    /// The bounding box of its name.
    pub name: Rect,
}

impl PlacedBlock<'_> {
    /// Returns the bounding box of everything in it, with its lane.
    pub fn bounds(&self) -> Rect {
        let actors = self.actor_bounds();
        let lane = self.block.lane;
        let corner = match self.block.formation {
            Formation::Column => point(actors.left() - lane, actors.top()),
            _ => point(actors.left(), actors.top() - lane),
        };
        let lane = Rect::from_corners(corner, actors.centre());
        self.obstacles().fold(lane, Rect::union)
    }

    fn actor_bounds(&self) -> Rect {
        let rects = self.actors.iter().map(|(rect, _)| *rect);
        rects.reduce(Rect::union).expect("a role has an actor")
    }

    fn obstacles(&self) -> impl Iterator<Item = Rect> {
        let actors = self.actors.iter().map(|(rect, _)| *rect);
        let texts = self.headers.iter().copied().chain([self.name]);
        actors.chain(texts.filter(|it| it.width > 0))
    }
}

/// One end of a route.
#[derive(Clone, Copy)]
struct End<'a> {
    block: &'a PlacedBlock<'a>,
    rect: Rect,
    figure: &'a Figure,
    /// The centre of its shape.
    shape: Point,
}

impl End<'_> {
    /// Returns the point at which a line towards `target` leaves the shape.
    fn edge_towards(self, target: Point) -> Point {
        let extent = shape_extent(self.figure.card.radius);
        self.shape.towards(target, extent * 92 / 100)
    }
}

/// Finds the routes in one arrangement.
pub struct Router<'a> {
    /// The roles, in order.
    pub blocks: &'a [PlacedBlock<'a>],
    /// The area that routes stay in.
    pub frame: Rect,
    /// Whether roles follow each other downwards.
    pub is_in_rows: bool,
}

impl Router<'_> {
    /// Routes the messages between two actors, which are given in the order of the cast.
    pub fn connect(&self, from: Actor, to: Actor, message: Size, is_drawn: bool) -> Connection {
        let (a, b) = (self.end(from), self.end(to));
        let corners = if from.role == to.role {
            route_between_peers(a, b, i32::from(to.number - from.number))
        } else {
            self.route_between_roles(a, b, &self.blocks[from.role + 1..to.role], message)
        };
        Connection {
            from,
            to,
            corners,
            is_clear: true,
            is_drawn,
        }
    }

    fn end(&self, actor: Actor) -> End<'_> {
        let block = &self.blocks[actor.role];
        let (rect, figure) = block.actors[usize::from(actor.number) - 1];
        End {
            block,
            rect,
            figure,
            shape: point(rect.x + figure.card.badge.x, rect.y + figure.card.badge.y),
        }
    }

    fn route_between_roles(
        &self,
        a: End<'_>,
        b: End<'_>,
        between: &[PlacedBlock<'_>],
        message: Size,
    ) -> Vec<Point> {
        let mut corners = self.way_out(a, 1);
        let mut way_in = self.way_out(b, -1);
        way_in.reverse();

        let target = way_in.first().copied().unwrap_or(b.shape);
        for block in between {
            let from = corners.last().copied().unwrap_or(a.shape);
            corners.extend(self.pass(block, from, target, message));
        }
        let starts_at_shape = self.way_out(a, 1).is_empty();
        let ends_at_shape = way_in.is_empty();
        corners.extend(way_in);

        if starts_at_shape {
            corners.insert(
                0,
                a.edge_towards(corners.first().copied().unwrap_or(b.shape)),
            );
        }
        if ends_at_shape {
            corners.push(b.edge_towards(corners[corners.len() - 1]));
        }
        corners
    }

    /// Returns the corners that lead from an actor past its own values and peers, towards later
    /// roles if `direction` is 1, or else towards earlier ones. Empty if nothing is in the way.
    fn way_out(&self, end: End<'_>, direction: i32) -> Vec<Point> {
        let End { rect, shape, .. } = end;
        if !self.is_in_rows {
            let is_in_the_way = end.figure.has_values_beside && (rect.x - shape.x) * direction > 0;
            let port = point(rect.x + direction * (rect.width / 2 + 2), shape.y);
            return Vec::from_iter(is_in_the_way.then_some(port));
        }
        if end.block.block.formation == Formation::Column {
            let x = rect.left() - end.block.block.lane / 2;
            let bounds = end.block.bounds();
            let beside = point(x, shape.y);
            let y = bounds.y + direction * bounds.height / 2;
            return vec![end.edge_towards(beside), beside, point(x, y)];
        }
        let is_in_the_way = end.figure.has_values_below && direction > 0;
        Vec::from_iter(is_in_the_way.then_some(point(shape.x, rect.bottom() + 2)))
    }

    /// Returns the two corners between which a route passes a role: in the opening that is nearest
    /// to the straight line, unless that is too narrow for the message.
    fn pass(&self, block: &PlacedBlock<'_>, from: Point, to: Point, message: Size) -> [Point; 2] {
        // With the axes swapped in rows, `x` runs along the roles and `y` across them.
        let swap = |it: Point| {
            if self.is_in_rows {
                point(it.y, it.x)
            } else {
                it
            }
        };
        let span = |it: Rect| {
            (
                swap(point(it.left(), it.top())),
                swap(point(it.right(), it.bottom())),
            )
        };
        let (from, to) = (swap(from), swap(to));
        let (start, end) = span(block.actor_bounds());
        let straight =
            from.y + (to.y - from.y) * ((start.x + end.x) / 2 - from.x) / (to.x - from.x).max(1);
        let thickness = swap(point(message.width, message.height)).y.min(48) + CLEARANCE;

        let mut blocked: Vec<(i32, i32)> = (block.obstacles().map(span))
            .map(|(start, end)| (start.y, end.y))
            .collect();
        blocked.sort_unstable();
        let (first, last) = span(self.frame);
        // A line may run in the margin of the picture.
        let mut free_from = first.y - CLEARANCE;
        let mut openings = Vec::new();
        for (start, end) in blocked.into_iter().chain([(last.y + CLEARANCE, 0)]) {
            if start > free_from {
                let inset = thickness.min(start - free_from) / 2;
                let y = straight.clamp(free_from + inset, start - inset);
                openings.push(((y - straight).abs() + 4 * (thickness - 2 * inset), y));
            }
            free_from = free_from.max(end);
        }
        let y = openings.into_iter().min().map_or(straight, |(_, y)| y);
        [start.x - CLEARANCE, end.x + CLEARANCE].map(|x| swap(point(x, y)))
    }
}

/// Routes between two actors of one role that are `distance` places apart.
fn route_between_peers(a: End<'_>, b: End<'_>, distance: i32) -> Vec<Point> {
    let Block {
        lane,
        arc_spacing,
        formation,
        ..
    } = *a.block.block;
    if lane == 0 {
        return vec![a.edge_towards(b.shape), b.edge_towards(a.shape)];
    }

    // The innermost arc leaves room for a message that is centred on it.
    let n_arcs = i32::try_from(a.block.actors.len()).expect("a role has few actors") - 1;
    let offset = (lane - arc_spacing * (n_arcs - 1)) / 2 + arc_spacing * (distance - 1);
    let bend = |from: i32, to: i32| from + (to - from) / (distance + 3);
    let [first, second] = [(a, b), (b, a)].map(|(own, other)| match formation {
        Formation::Column => point(own.rect.left() - offset, bend(own.shape.y, other.shape.y)),
        _ => point(bend(own.shape.x, other.shape.x), own.rect.top() - offset),
    });
    vec![a.edge_towards(first), first, second, b.edge_towards(second)]
}
