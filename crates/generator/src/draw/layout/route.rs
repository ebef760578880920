//! Routes the wires between actors. They are straight between neighbouring lanes and in a circle.
//! Peers in a line reach each other in arcs, and wires that skip a lane share a trunk around it.

use crate::draw::geometry::connection::cut_corners;
use crate::draw::geometry::polyline::Polyline;
use crate::draw::geometry::{Point, Rect, Side, Size, point};
use crate::draw::layout::figure::{Figure, Form, count_to_i32, shape_extent};
use crate::draw::layout::needs::Needs;
use crate::draw::layout::plan::{Formation, Plan, TRUNK_PITCH};
use crate::scene::cast::Actor;

/// The distance between an actor and the end of a wire.
const END_GAP: i32 = 3;
/// How far the end of a wire leans towards the other one, in percent of their offset. This keeps
/// arrowheads apart.
const LEAN: i32 = 9;

/// Finds the routes in one plan.
pub(super) struct Router<'a> {
    pub needs: &'a Needs<'a>,
    pub plan: &'a Plan,
    /// The figure of each lane.
    pub figures: &'a [Figure],
}

/// An actor at which a wire ends.
#[derive(Clone, Copy)]
struct End {
    lane: usize,
    /// Its position in that lane.
    index: usize,
    /// Its card, or its shape with its tag.
    body: Rect,
    /// The point that wires aim at.
    centre: Point,
    /// The radius of its shape, if it has no card.
    bare_radius: Option<i32>,
}

impl End {
    /// Returns the point on one of its sides at which a wire to `target` begins.
    fn port(self, side: Side, target: Point) -> Point {
        if self.bare_radius.is_some() && side != Side::Below {
            return self.exit_towards(target);
        }
        let leaning = self.centre.part_way(target, LEAN, 100);
        let inner = Rect::from_centre(self.body.centre(), self.body.size().scaled(75));
        self.body
            .grown(END_GAP)
            .project(side, inner.nearest_to(leaning))
    }

    /// Returns the point at which the straight line to `target` leaves it.
    fn exit_towards(self, target: Point) -> Point {
        match self.bare_radius {
            Some(radius) => self.centre.towards(target, radius + END_GAP),
            None => self.body.grown(END_GAP).exit(self.centre, target),
        }
    }
}

impl Router<'_> {
    /// Returns the corners of the route from one actor to another.
    pub fn route(&self, from: Actor, to: Actor) -> Polyline {
        let (start, end) = (self.find_end(from), self.find_end(to));
        if start.lane > end.lane {
            return self.route(to, from).into_iter().rev().collect();
        }
        if start.lane == end.lane {
            return self.route_between_peers(start, end);
        }
        self.route_along_trunk(start, end)
            .unwrap_or_else(|| self.route_straight(start, end))
    }

    fn find_end(&self, actor: Actor) -> End {
        let (lane, index) = (
            self.needs.lane_of(actor.role),
            usize::from(actor.number) - 1,
        );
        let (block, figure) = (&self.plan.blocks[lane], &self.figures[lane]);
        let (anchor, card) = (block.anchors[index], &figure.card);
        let mut body = figure.body().shifted(anchor);
        // A neighbouring slide may have a higher card, whose wires stay level here.
        let middle = point(body.x, anchor.y + block.cell.y);
        let middle = body.grown(-card.radius).nearest_to(middle);
        // An arrow from above stops before a tag on the upper border.
        if self.needs.lanes[lane].has_tags() && card.tag_offset.y < 0 {
            let tag = Size::square(self.plan.scale.font.tag_font_size());
            body = body.union(Rect::from_centre(anchor.plus(card.tag_offset), tag));
        }

        let is_bare = card.slots.is_empty() && block.form != Form::TableRow;
        // Between single actors, wires are level with their shapes, and leave the rest to notes.
        let is_level = self.needs.has_only_singles() && !self.needs.is_in_bands();
        End {
            lane,
            index,
            body,
            centre: if is_bare || is_level { anchor } else { middle },
            bare_radius: is_bare.then_some(shape_extent(card.radius)),
        }
    }

    /// Returns the side on which the next lane is, and the one on which trunks run.
    fn sides(&self) -> (Side, Side) {
        if self.needs.is_in_bands() {
            (Side::Below, Side::Right)
        } else {
            (Side::Right, Side::Below)
        }
    }

    fn route_straight(&self, mut start: End, end: End) -> Polyline {
        let (forwards, _) = self.sides();
        // A single actor that is hidden is nowhere in particular, so its messages come in level.
        let lane = &self.needs.lanes[start.lane];
        if lane.is_hidden && lane.n_actors == 1 {
            start.centre = start.body.project(forwards, end.centre);
            start.body = Rect::from_centre(start.centre, start.body.size());
        }

        let mut corners = self.leave(start, forwards, end.centre);
        corners.extend(
            self.leave(end, forwards.opposite(), start.centre)
                .into_iter()
                .rev(),
        );
        round_corners(&corners, self.plan.scale.em(100))
    }

    /// Returns the points by which a wire leaves its lane on one side.
    fn leave(&self, end: End, side: Side, target: Point) -> Polyline {
        let block = &self.plan.blocks[end.lane];
        match block.formation {
            Formation::Circle => vec![end.exit_towards(target)],
            // In a band, the wires of a column run beside it.
            Formation::Column if self.needs.is_in_bands() => {
                let turn = point(block.bounds().left() - block.arc_room / 2, end.centre.y);
                vec![
                    end.port(Side::Left, turn),
                    turn,
                    block.bounds().project(side, turn),
                ]
            }
            _ => vec![end.port(side, target)],
        }
    }

    /// Returns the way around the lanes between two actors, unless there are none. A phone may have
    /// no room for it, and then the wire passes behind their cards.
    fn route_along_trunk(&self, start: End, end: End) -> Option<Polyline> {
        let Plan {
            scale,
            blocks,
            size,
            ..
        } = self.plan;
        let (forwards, outwards) = self.sides();
        let trunks = self.needs.list_trunks();
        let level = 1 + count_to_i32(
            trunks
                .iter()
                .position(|link| *link == (start.lane, end.lane))?,
        );
        let passed = blocks[start.lane..=end.lane]
            .iter()
            .map(|block| block.bounds())
            .reduce(Rect::union)?;

        // With room to spare, trunks are far enough apart for labels.
        let spare = if outwards == Side::Below {
            size.height / 2 - passed.bottom()
        } else {
            size.width / 2 - passed.right()
        };
        let pitch =
            (spare / (count_to_i32(trunks.len()) + 1)).clamp(scale.em(TRUNK_PITCH), scale.em(120));
        if self.needs.is_in_bands() && level * pitch > spare {
            return None;
        }
        let trunk = passed.grown(level * pitch);

        let join = |end: End, side: Side| {
            let lane = &self.needs.lanes[end.lane];
            if lane.n_actors == 1 || lane.is_hidden {
                // The longer trunk is the outer one, so they do not cross.
                let inset = (count_to_i32(trunks.len()) - level) * scale.em(100);
                let foot = trunk.project(outwards, end.centre.moved(side, inset));
                return vec![end.body.grown(END_GAP).project(outwards, foot), foot];
            }
            // The branch stays near its own lane, and below the straight wires.
            let branch = blocks[end.lane].bounds().grown(scale.em(100));
            let turn = branch.project(side, end.centre.moved(outwards, scale.radius * 2 / 3));
            vec![
                end.body.grown(END_GAP).project(side, turn),
                turn,
                trunk.project(outwards, turn),
            ]
        };
        let mut corners = join(start, forwards);
        corners.extend(join(end, forwards.opposite()).into_iter().rev());
        Some(round_corners(&corners, scale.em(100)))
    }

    fn route_between_peers(&self, start: End, end: End) -> Polyline {
        let (block, scale) = (&self.plan.blocks[start.lane], self.plan.scale);
        if block.arc_room == 0 {
            return vec![
                start.exit_towards(end.centre),
                end.exit_towards(start.centre),
            ];
        }

        // The further apart the peers are, the deeper their arc.
        let n_between = count_to_i32(start.index.abs_diff(end.index)) - 1;
        let n_arcs = count_to_i32(block.anchors.len()) - 1;
        let shallowest = (block.arc_room / 2).min(scale.em(260));
        let depth =
            shallowest + n_between * ((block.arc_room - shallowest) / n_arcs).min(scale.em(150));

        let [[first, out], [last, back]] = [(start, end), (end, start)].map(|(own, other)| {
            // Shorter arcs begin nearer to each other, so that they stay inside the longer ones.
            let inset = scale.radius * (n_arcs - 1 - n_between) / n_arcs * 2 / 3;
            let level = own.centre.towards(other.centre, inset);
            [END_GAP, depth].map(|distance| own.body.grown(distance).project(block.arc_side, level))
        });
        cut_corners(&[first, out, back, last])
    }
}

/// Adds a point before and after each corner, so that the curve of a route is straight elsewhere.
fn round_corners(corners: &[Point], reach: i32) -> Polyline {
    let mut rounded = vec![corners[0]];
    for three in corners.windows(3) {
        let corner = three[1];
        let near = |other: Point| corner.towards(other, reach.min(corner.distance_to(other) / 2));
        rounded.extend([near(three[0]), corner, near(three[2])]);
    }
    rounded.push(corners[corners.len() - 1]);
    rounded
}
