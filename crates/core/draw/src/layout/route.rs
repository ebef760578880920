//! Routes the wires between actors. They are straight between neighbouring lanes and in a circle.
//! Peers in a line reach each other in arcs, and wires that skip a lane share a trunk around it.
//! A wire that would still pass through a third actor takes a detour.
//!
//! The branches by which several actors join a trunk would look like wires between those actors.
//! So while they are idle, one line, the *bundle*, leads from lane to lane instead.

use crate::geometry::connection::{cut_corners, round_corners};
use crate::geometry::polyline::Polyline;
use crate::geometry::{ORIGIN, Point, Rect, Side, point};
use crate::layout::Bundle;
use crate::layout::detour::Obstacles;
use crate::layout::figure::{Figure, Form, shape_extent};
use crate::layout::index::{LaneIndex, LanePair, PerLane};
use crate::layout::needs::Needs;
use crate::layout::plan::{Formation, Plan, TRUNK_PITCH};
use crate::layout::state_tag::has_tags_while_working;
use crate::number::{Percent, count_to_i32};
use scene::View;
use scene::cast::Actor;

/// The distance between an actor and the end of a wire.
pub(super) const END_GAP: i32 = 3;
/// The middle part of a card's side in which wires may end, in percent of that side.
pub(crate) const PORT_RANGE: Percent = Percent(75);
/// The least distance from a trunk to the cards that it passes, and to the edge of a phone.
const TRUNK_GAP_MIN: i32 = 4;
const TRUNK_EDGE_GAP: i32 = 1;

// These lengths are in percent of the font size.
/// How far before a corner a wire begins to bend.
const CORNER_REACH: Percent = Percent(150);
/// The greatest distance between two trunks, which has room for a label.
const TRUNK_PITCH_MAX: Percent = Percent(120);
/// The distance between the trunks that leave a single actor.
const TRUNK_PORT_PITCH: Percent = Percent(100);
/// The distance from a lane to the branch that leads from its actors to a trunk, which has room for
/// a bend and an arrowhead.
const BRANCH_DISTANCE: Percent = Percent(150);
/// The greatest depth of the arc between two adjacent peers.
const INNER_ARC_DEPTH_MAX: Percent = Percent(260);
/// The greatest distance from one arc to the next longer one.
const ARC_PITCH_MAX: Percent = Percent(150);

/// Finds the routes in one plan.
pub(super) struct Router<'a> {
    pub needs: &'a Needs<'a>,
    pub plan: &'a Plan,
    /// The figure of each lane.
    pub figures: &'a PerLane<Figure>,
}

/// An actor at which a wire ends.
#[derive(Clone, Copy)]
struct End {
    lane: LaneIndex,
    /// Its position in that lane.
    index: usize,
    /// Its card, or its shape with its tag.
    body: Rect,
    /// The point that wires aim at.
    centre: Point,
    /// The radius of its shape, if it has no card.
    bare_radius: Option<i32>,
}

/// The path that the wires between two lanes take around the lanes in between.
struct LaneTrunk {
    /// The rectangle along which it runs.
    outline: Rect,
    /// The side of that rectangle on which it does.
    side: Side,
    /// The lanes that it joins.
    link: LanePair,
}

impl End {
    /// Returns the point on one of its sides at which a wire to `target` begins. All wires of a
    /// card meet there, and a frame moves their arrowheads apart.
    fn port(self, side: Side, target: Point) -> Point {
        if self.bare_radius.is_some() && side != Side::Below {
            return self.exit_towards(target);
        }
        let inner = Rect::from_centre(self.body.centre(), self.body.size().scaled(PORT_RANGE));
        let place = inner.nearest_to(self.centre);
        self.body.grown(END_GAP).project(side, place)
    }

    /// Returns how far from its centre a wire may end in one direction.
    fn port_room(self, direction: Side) -> i32 {
        let edge = self.body.project(direction, self.centre);
        PORT_RANGE.of(self.bare_radius.unwrap_or(self.centre.distance_to(edge)))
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
        if let Some(columns) = self.needs.picture().columns() {
            return self.route_in_system(columns, from, to);
        }

        let start = self.find_end(from);
        let end = self.find_end(to);
        if start.lane > end.lane {
            return self.route(to, from).into_iter().rev().collect();
        }
        if start.lane == end.lane {
            return self.route_between_peers(start, end);
        }

        let corners = match self.find_trunk(LanePair::new(start.lane, end.lane)) {
            Some(trunk) => self.route_along_trunk(start, end, &trunk),
            None => self.route_straight(start, end),
        };
        round_corners(&corners, self.plan.scale.em(CORNER_REACH))
    }

    /// Returns the actors that wires have to avoid.
    pub fn find_obstacles(&self) -> Obstacles {
        let actors = self.needs.picture().cast().actors();
        let bodies: Vec<(Actor, Rect)> = actors
            .filter(|actor| self.needs.is_visible(self.needs.lane_of(actor.role)))
            .map(|actor| (actor, self.find_end(actor).body))
            .collect();
        let bounds = Rect::from_centre(ORIGIN, self.plan.size);
        Obstacles::new(&bodies, bounds, self.plan.scale.font.value_size)
    }

    /// Returns another route between two actors, if `route` passes through a third.
    pub fn find_detour(
        &self,
        route: &[Point],
        actors: [Actor; 2],
        obstacles: &Obstacles,
    ) -> Option<Polyline> {
        if !obstacles.block(route, actors) {
            return None;
        }

        let [start, end] = actors.map(|actor| self.find_end(actor));
        let mut way = obstacles.find_way(actors, start.centre, end.centre)?;
        let last = way.len() - 1;
        way[0] = start.exit_towards(way[1]);
        way[last] = end.exit_towards(way[last - 1]);
        Some(obstacles.round(&way, actors))
    }

    fn find_end(&self, actor: Actor) -> End {
        let lane = self.needs.lane_of(actor.role);
        let index = usize::from(actor.number) - 1;
        let block = &self.plan.blocks[lane];
        let figure = &self.figures[lane];
        let card = &figure.card;
        let anchor = block.anchors[index];
        let body = figure.body().shifted(anchor);

        // Wires from above end over the tab of an actor that may have one while it gets messages.
        let is_from_above = self.needs.is_in_rows() || block.formation == Formation::Circle;
        let has_tab = is_from_above && has_tags_while_working(self.needs.picture(), actor.role);
        let rise = i32::from(has_tab) * figure.tab_rise;
        let body = body.union(body.shifted(point(0, -rise)));

        // A neighbouring slide may have a higher card, whose wires stay level here.
        let middle = point(body.x, anchor.y + block.cell.y);
        let middle = body.grown(-card.radius).nearest_to(middle);

        let is_bare = card.slots.is_empty() && !card.has_border && block.form != Form::TableRow;
        // Between single actors, wires are level with their shapes, and leave the rest to notes.
        let is_level =
            self.needs.has_only_singles() && card.name.is_none() && !self.needs.is_in_rows();
        End {
            lane,
            index,
            body,
            centre: if is_bare || is_level { anchor } else { middle },
            bare_radius: is_bare.then_some(shape_extent(card.radius)),
        }
    }

    /// Returns the side on which the next lane is.
    fn forwards(&self) -> Side {
        if self.needs.is_in_rows() {
            Side::Below
        } else {
            Side::Right
        }
    }

    fn route_straight(&self, mut start: End, end: End) -> Polyline {
        let forwards = self.forwards();

        // A single actor that is hidden is nowhere in particular, so its messages come in level.
        let lane = &self.needs.lanes[start.lane];
        if lane.is_hidden && lane.n_actors == 1 {
            start.centre = start.body.project(forwards, end.centre);
            start.body = Rect::from_centre(start.centre, start.body.size());
        }

        let mut corners = self.leave(start, forwards, end.centre);
        let from_end = self.leave(end, forwards.opposite(), start.centre);
        corners.extend(from_end.into_iter().rev());
        corners
    }

    /// Returns the points by which a wire leaves its lane on one side.
    fn leave(&self, end: End, side: Side, target: Point) -> Polyline {
        let block = &self.plan.blocks[end.lane];
        match block.formation {
            Formation::Circle => vec![end.exit_towards(target)],
            // In a row, the wires of a column run beside it.
            Formation::Column if self.needs.is_in_rows() => {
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

    /// Returns the trunk of a link that skips a lane. A phone may have no room for it.
    fn find_trunk(&self, link: LanePair) -> Option<LaneTrunk> {
        let trunks = self.needs.list_trunks();
        let n_trunks = count_to_i32(trunks.len());
        let n_inner = count_to_i32(trunks.iter().position(|other| *other == link)?);

        let bounds_of = |lane| self.plan.blocks[lane].bounds();
        let passed = link.spanned().map(bounds_of).reduce(Rect::union)?;
        let side = self.forwards().along();
        let picture = Rect::from_centre(ORIGIN, self.plan.size);
        let spare = match side {
            Side::Right => picture.right() - passed.right(),
            _ => picture.bottom() - passed.bottom(),
        };

        // With room to spare, trunks are far enough apart for labels.
        let scale = self.plan.scale;
        let even_pitch = spare / (n_trunks + 1);
        let pitch = even_pitch.clamp(scale.em(TRUNK_PITCH), scale.em(TRUNK_PITCH_MAX));
        let mut outline = passed.grown((n_inner + 1) * pitch);

        // On a phone, they may all have to share the edge of the picture.
        if side == Side::Right && outline.right() > picture.right() - TRUNK_EDGE_GAP {
            outline = picture.grown(-TRUNK_EDGE_GAP);
            let skipped = link.skipped().map(bounds_of).reduce(Rect::union)?;
            if skipped.right() + TRUNK_GAP_MIN > outline.right() {
                return None;
            }
        }
        Some(LaneTrunk {
            outline,
            side,
            link,
        })
    }

    /// Returns the line that stands for the idle wires on trunks with branches.
    pub fn bundle(&self) -> Bundle {
        let mut bundle = Bundle::default();
        if self.needs.picture().columns().is_some() {
            return bundle;
        }

        let lanes = &self.needs.lanes;
        let mut links = self.needs.list_trunks();
        links.retain(|link| lanes[link.first].n_actors > 1 || lanes[link.last].n_actors > 1);
        // It follows the outermost of their trunks.
        let trunk = links.last().and_then(|link| self.find_trunk(*link));

        for link in links {
            let roles = [link.first, link.last].map(|lane| lanes[lane].role);
            bundle.roles.push(roles);
            let (Some(trunk), true) = (&trunk, self.has_idle_wires(link)) else {
                continue;
            };

            let [[start, bend], [end, last_bend]] = roles.map(|role| {
                let last = self.needs.picture().cast().actors_of_role(role).last();
                let body = self.find_end(last.expect("a role has an actor")).body;
                [body.grown(END_GAP), trunk.outline].map(|it| it.project(trunk.side, body.centre()))
            });
            let corners = [start, bend, last_bend, end];
            let has_room = [(start, bend), (end, last_bend)].iter().all(|(end, bend)| {
                end.moved(trunk.side, end.distance_to(*bend)) == *bend
                    && end.distance_to(*bend) >= TRUNK_GAP_MIN
            });
            if has_room && !self.find_obstacles().block_all(&corners) {
                bundle.lines.push(corners.to_vec());
            }
        }
        bundle
    }

    /// Returns whether this picture, and not just a neighbour, has wires between two visible lanes
    /// that its author does not draw.
    fn has_idle_wires(&self, link: LanePair) -> bool {
        let connections = self.needs.picture().connections();
        let mut idle = connections.drawn().difference(connections.permanent());
        let lane_of = |actor: &Actor| self.needs.lane_of(actor.role);
        self.needs.picture().view() == View::Shapes
            && self.needs.is_visible(link.first)
            && self.needs.is_visible(link.last)
            && idle.any(|(from, to)| LanePair::new(lane_of(from), lane_of(to)) == link)
    }

    fn route_along_trunk(&self, start: End, end: End, trunk: &LaneTrunk) -> Polyline {
        let forwards = self.forwards();
        let mut corners = self.join_trunk(start, forwards, trunk);
        let from_end = self.join_trunk(end, forwards.opposite(), trunk);
        corners.extend(from_end.into_iter().rev());
        corners
    }

    /// Returns the points from an actor to a trunk, which it follows in `direction`.
    fn join_trunk(&self, end: End, direction: Side, trunk: &LaneTrunk) -> Polyline {
        let scale = self.plan.scale;
        let lane = &self.needs.lanes[end.lane];
        let border = end.body.grown(END_GAP);

        let has_room = trunk.side == Side::Below
            || border.right() + scale.em(TRUNK_PITCH) <= trunk.outline.right();
        if (lane.n_actors == 1 && has_room) || lane.is_hidden {
            let inset = self.trunk_inset(end, direction, trunk.link);
            let start = end.centre.moved(direction, inset);
            let junction = trunk.outline.project(trunk.side, start);
            return vec![border.project(trunk.side, junction), junction];
        }

        // The branch stays near its own lane, and below the straight wires.
        let lane_bounds = self.plan.blocks[end.lane].bounds();
        let skipped = trunk
            .link
            .skipped()
            .filter(|lane| self.needs.is_visible(*lane));
        let gaps = skipped.map(|lane| self.plan.blocks[lane].bounds().gap_to(lane_bounds));
        let distance = gaps.fold(scale.em(BRANCH_DISTANCE), |most, gap| most.min(gap * 3 / 4));
        let branch = lane_bounds.grown(distance);
        let offset = off_centre(scale.radius).min(end.port_room(trunk.side));
        let start = end.centre.moved(trunk.side, offset);
        let turn = branch.project(direction, start);
        let junction = trunk.outline.project(trunk.side, turn);
        vec![border.project(direction, turn), turn, junction]
    }

    /// Returns how far from the centre of a single actor a trunk begins. An inner trunk starts
    /// further ahead, so that it does not cross the outer ones of the same actor.
    fn trunk_inset(&self, end: End, direction: Side, link: LanePair) -> i32 {
        let mut trunks = self.needs.list_trunks();
        trunks.retain(|trunk| trunk.first == end.lane || trunk.last == end.lane);
        let n_own = trunks.len();
        trunks.retain(|trunk| trunk.first == link.first || trunk.last == link.last);

        // If other trunks leave in the opposite direction, the centre stays free between them.
        let first_port = i32::from(trunks.len() < n_own);
        let last_port = first_port + count_to_i32(trunks.len()) - 1;
        let n_inner = trunks.iter().take_while(|trunk| **trunk != link).count();
        let pitch = end.port_room(direction) / last_port.max(1);
        (last_port - count_to_i32(n_inner)) * pitch.min(self.plan.scale.em(TRUNK_PORT_PITCH))
    }

    /// Returns the arc between two actors of a lane, or a straight wire if the lane has no arcs.
    fn route_between_peers(&self, start: End, end: End) -> Polyline {
        let block = &self.plan.blocks[start.lane];
        let scale = self.plan.scale;
        if block.arc_room == 0 {
            return vec![
                start.exit_towards(end.centre),
                end.exit_towards(start.centre),
            ];
        }

        // The further apart the peers are, the deeper their arc.
        let n_between = count_to_i32(start.index.abs_diff(end.index)) - 1;
        let n_arcs = count_to_i32(block.anchors.len()) - 1;
        let inner_depth = (block.arc_room / 2).min(scale.em(INNER_ARC_DEPTH_MAX));
        let pitch = ((block.arc_room - inner_depth) / n_arcs).min(scale.em(ARC_PITCH_MAX));
        let depth = inner_depth + n_between * pitch;

        // The ends of shorter arcs are nearer to each other, so that they stay inside longer ones.
        let n_longer = n_arcs - 1 - n_between;
        let inset = off_centre(scale.radius * n_longer / n_arcs);
        let from = start.centre.towards(end.centre, inset);
        let to = end.centre.towards(start.centre, inset);
        cut_corners(&[
            start.body.grown(END_GAP).project(block.arc_side, from),
            start.body.grown(depth).project(block.arc_side, from),
            end.body.grown(depth).project(block.arc_side, to),
            end.body.grown(END_GAP).project(block.arc_side, to),
        ])
    }
}

/// Returns how far a wire starts from the centre of an actor: two thirds of the room that it has.
fn off_centre(room: i32) -> i32 {
    room * 2 / 3
}
