//! Turns a picture with a ring into a layout, for one font.
//!
//! This is a first-fit search over the radius of the ring, the smallest angle between actors, and
//! the stretch. A candidate fits if no actors overlap and all are inside the picture. Positions are
//! relative to the centre of the ring until the layout is built.

use crate::diagram::ring::oval::{Oval, TURN, angle_of_place};
use crate::diagram::ring::route::RingRouter;
use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::layout::builder::LayoutBuilder;
use crate::layout::card::{ActorCard, FontMetrics};
use crate::layout::contents::RoleContents;
use crate::layout::figure::{self, Form, shape_extent};
use crate::layout::scale::Scale;
use crate::layout::shapes::ShapeLayout;
use crate::layout::{Connection, Format, Layout};
use crate::number::{Percent, count_to_i32};
use markup::measure;
use scene::cast::{Actor, RoleIndex};
use scene::diagram::ring::Ring;
use scene::picture::describe;
use scene::{Picture, View};
use std::collections::BTreeMap;

/// The margin at the edges of a picture, and the gap between two actors, in units.
const GAP: i32 = 6;
/// The number of steps from the largest radius to the smallest.
const N_RADIUS_STEPS: i32 = 8;
/// The smallest of these steps, in units.
const RADIUS_STEP_MIN: usize = 4;
/// By how much a ring may be wider than high, in percent of its radius. A slide is low and wide.
const STRETCHES: &[Percent] = &[Percent(70), Percent(35), Percent(0)];
/// The angle that the diagonal of a square takes up, in percent of a turn, if half its side is as
/// long as the radius. This is a little more than √2 / π.
const DIAGONAL_ANGLE: i32 = 47;
/// An equal share of the circle for each of the nine actors that a role may have.
const EQUAL_SHARE: i32 = TURN / 9;
/// How often neighbours are pushed apart. Nine actors at one place need a few dozen passes.
const N_SPREAD_PASSES: usize = 100;

// These lengths are in percent of the font size.
const SHAPE_RADIUS: Percent = Percent(122);
const RING_RADIUS_MIN: Percent = Percent(430);
const CARD_PADDING_X: Percent = Percent(40);
const CARD_PADDING_Y: Percent = Percent(20);
/// The gap below a row of actors that are not on the ring, and beside a column of them.
const ROW_GAP: Percent = Percent(200);
const COLUMN_GAP: Percent = Percent(500);
/// The height of the name of their role.
const NAME_HEIGHT: Percent = Percent(130);

/// Arranges a picture with one font.
pub(super) struct RingPlanner<'a> {
    pub picture: &'a Picture,
    pub ring: &'a Ring,
    /// What the actors of each role show.
    pub contents: &'a [RoleContents],
    pub font: FontMetrics,
    pub size: Size,
    pub is_tall: bool,
}

/// A ring with all actors around it, which may or may not fit.
struct RingCandidate {
    oval: Oval,
    actors: BTreeMap<Actor, RingActor>,
    /// The centre of the name of each role.
    name_positions: Vec<Point>,
    /// The bounding box of everything.
    bounds: Rect,
}

/// An actor at its position.
struct RingActor {
    card: ActorCard,
    shape_centre: Point,
    /// Its angle, if it stands at the ring.
    angle: Option<i32>,
}

impl RingPlanner<'_> {
    /// Returns the layout with the largest ring that fits.
    pub fn arrange(&self) -> Option<Layout> {
        let stretches = if self.is_tall {
            &[Percent::ZERO]
        } else {
            STRETCHES
        };
        for radius in self.radii() {
            for separation in self.separations(radius) {
                for percent in stretches {
                    let stretch = percent.of(radius);
                    let candidate = self.place_actors(Oval { radius, stretch }, separation);
                    if self.fits(&candidate) {
                        return Some(self.build_layout(&candidate));
                    }
                }
            }
        }
        None
    }

    /// Returns the radii to try, largest first.
    fn radii(&self) -> impl Iterator<Item = i32> {
        let room = if self.is_tall {
            self.size.width
        } else {
            self.size.height
        };
        let largest = room / 2 - 2 * GAP - 2 * self.shape_extent();
        let smallest = self.em(RING_RADIUS_MIN);
        let step = usize::try_from((largest - smallest) / N_RADIUS_STEPS).unwrap_or(0);
        (smallest..=largest)
            .rev()
            .step_by(step.max(RADIUS_STEP_MIN))
    }

    /// Returns the minimum angles between two actors to try. Actors with many values need more than
    /// their shapes, up to an equal share of the circle.
    fn separations(&self, radius: i32) -> [i32; 3] {
        let for_shape = TURN * self.shape_extent() * DIAGONAL_ANGLE / (100 * self.orbit(radius));
        [for_shape, for_shape * 3 / 2, EQUAL_SHARE.max(for_shape)]
    }

    /// Places the members of the ring at least the angle `separation` apart, then the other roles.
    fn place_actors(&self, oval: Oval, separation: i32) -> RingCandidate {
        let n_roles = self.picture.cast().n_roles();
        let mut candidate = RingCandidate {
            oval,
            actors: BTreeMap::new(),
            // The name of the ring's own role stays in the hole.
            name_positions: vec![ORIGIN; n_roles],
            bounds: oval.bounds(self.orbit(oval.radius) + self.shape_radius()),
        };

        let members = self.picture.cast().actors_of_role(self.ring.role);
        for (actor, angle) in members.zip(spread_angles(self.ring, separation)) {
            let member = self.place_member(oval, angle);
            candidate.bounds = candidate.bounds.union(member.rect());
            candidate.actors.insert(actor, member);
        }

        // Each role is put before everything so far, so the last one goes first.
        for role in self.picture.cast().roles().rev() {
            if role != self.ring.role {
                self.place_other_role(role, &mut candidate);
            }
        }
        candidate
    }

    fn place_member(&self, oval: Oval, angle: i32) -> RingActor {
        let form = if self.is_tall {
            Form::Upright
        } else {
            Form::Wide
        };
        let mut radius = self.orbit(oval.radius);
        let mut member = RingActor {
            card: self.card(self.ring.role, form),
            shape_centre: oval.point_at(angle, radius),
            angle: Some(angle),
        };

        // Values must not reach into the ring, so the actor moves outwards until they are clear.
        while !member.card.slots.is_empty() && oval.overlaps(member.rect()) {
            radius += GAP;
            member.shape_centre = oval.point_at(angle, radius);
        }
        member
    }

    /// Puts a role in a column to the left of everything so far, or in a row above it.
    fn place_other_role(&self, role: RoleIndex, candidate: &mut RingCandidate) {
        let cast = self.picture.cast();
        let name = cast.name_of_role(role);
        let count = cast.role_size(role);
        let bounds = candidate.bounds;
        let card = self.card(role, Form::Stacked);
        let Size { width, height } = card.size();

        for (index, actor) in (0..).zip(cast.actors_of_role(role)) {
            // The row or column is centred on the ring.
            let half_steps = 2 * index + 1 - i32::from(count);
            let centre = if self.is_tall {
                let y = bounds.top() - self.em(ROW_GAP) - height / 2;
                point(half_steps * (width + GAP) / 2, y)
            } else {
                let x = bounds.left() - self.em(COLUMN_GAP) - width / 2;
                point(x, half_steps * (height + GAP) / 2)
            };
            let placed = RingActor {
                card: card.clone(),
                shape_centre: centre + card.badge,
                angle: None,
            };
            candidate.actors.insert(actor, placed);
        }

        // The name of the role stands above its actors.
        let role_bounds = cast
            .actors_of_role(role)
            .map(|actor| candidate.actors[&actor].rect())
            .reduce(Rect::union)
            .unwrap_or(bounds);
        let name = describe::role_display_name(self.picture, name, count);
        let name_rect = Rect {
            x: role_bounds.x,
            y: role_bounds.top() - self.em(NAME_HEIGHT / 2),
            width: measure::bold_text_width(&name, self.font.label_font_size()),
            height: self.em(NAME_HEIGHT),
        };
        candidate.name_positions[role] = name_rect.centre();
        candidate.bounds = bounds.union(role_bounds).union(name_rect);
    }

    fn fits(&self, candidate: &RingCandidate) -> bool {
        let bounds = candidate.bounds;
        let size = self.picture_size(bounds);
        bounds.width + GAP <= size.width
            && bounds.height + GAP <= size.height
            && !candidate.has_overlapping_actors()
    }

    fn picture_size(&self, bounds: Rect) -> Size {
        // A phone scrolls, so its picture is as high as necessary.
        let mut size = self.size;
        if self.is_tall {
            size.height = size.height.max(bounds.height + 2 * GAP);
        }
        size
    }

    /// Centres a candidate in the picture, and adds the routes of messages.
    fn build_layout(&self, candidate: &RingCandidate) -> Layout {
        let RingCandidate {
            oval,
            actors,
            name_positions,
            bounds,
        } = candidate;
        let shift = -bounds.centre();

        let cards = self
            .picture
            .cast()
            .roles()
            .map(|role| actors[&Actor { role, number: 1 }].card.clone())
            .collect();
        let actor_rects = actors
            .iter()
            .map(|(actor, placed)| (*actor, placed.rect().shifted(shift)))
            .collect();
        let mut shapes = ShapeLayout::default();
        for obstacle in self.obstacles(*oval) {
            shapes.add_obstacle(obstacle.shifted(shift));
        }
        // `draw` expects the ring first.
        shapes.mark_used(oval.bounds(oval.radius).shifted(shift));
        shapes.mark_used(bounds.shifted(shift));

        let format = Format {
            view: View::Shapes,
            font: self.font,
            size: self.picture_size(*bounds),
            is_tall: self.is_tall,
            message_lines_max: 2,
        };
        LayoutBuilder::new(format, cards, actor_rects)
            .connections(self.connections(candidate, shift))
            .name_positions(name_positions.iter().map(|&name| name + shift).collect())
            .shapes(shapes)
            .build(self.picture.cast())
    }

    /// Returns the bounding boxes of the numbers and pins. Messages keep away from them, but may
    /// still rest in the hole, and around the ring.
    fn obstacles(&self, oval: Oval) -> Vec<Rect> {
        let number_size = Size::square(self.font.value_size);
        let mut obstacles = Vec::new();
        for place in 0..self.ring.size {
            let centre = oval.point_at(angle_of_place(self.ring, place), oval.numbers_radius());
            obstacles.push(Rect::from_centre(centre, number_size));
        }
        for place in self.ring.pinned_places() {
            obstacles.push(oval.pin_rect(angle_of_place(self.ring, place), self.font));
        }
        obstacles
    }

    /// Routes all connections of the picture, and moves them by `shift`.
    fn connections(&self, candidate: &RingCandidate, shift: Point) -> Vec<Connection> {
        let actors = &candidate.actors;
        let router = RingRouter {
            oval: candidate.oval,
            orbit: self.orbit(candidate.oval.radius),
            actor_angles: actors.values().filter_map(|actor| actor.angle).collect(),
            font_size: self.font.value_size,
        };

        let mut connections = Vec::new();
        for (from, to) in self.picture.connections().with_omitted() {
            let route = self.route(&router, &actors[&from], &actors[&to]);
            connections.push(Connection {
                from,
                to,
                corners: route.into_iter().map(|corner| corner + shift).collect(),
                is_drawn: false,
                is_detour: false,
            });
        }
        connections
    }

    /// Returns the route between the edges of two shapes. It is straight unless both are members.
    fn route(&self, router: &RingRouter, from: &RingActor, to: &RingActor) -> Vec<Point> {
        let corners = match (from.angle, to.angle) {
            (Some(from), Some(to)) => router.corners(from, to),
            _ => Vec::new(),
        };

        let after_start = corners.first().copied().unwrap_or(to.shape_centre);
        let before_end = corners.last().copied().unwrap_or(from.shape_centre);
        let start = from.shape_centre.towards(after_start, self.shape_radius());
        let end = to.shape_centre.towards(before_end, self.shape_radius());
        [&[start], &corners[..], &[end]].concat()
    }

    fn card(&self, role: RoleIndex, form: Form) -> ActorCard {
        let scale = Scale {
            font: self.font,
            radius: self.shape_radius(),
            padding_x: self.em(CARD_PADDING_X),
            padding_y: self.em(CARD_PADDING_Y),
            card_gap: GAP,
        };
        figure::lay_out(&self.contents[role], form, scale, 0).card
    }

    /// Returns the distance from the centre at which shapes stand.
    fn orbit(&self, ring_radius: i32) -> i32 {
        ring_radius + GAP + self.shape_extent()
    }

    /// Returns the distance from the centre of a shape to the edge of its space, with its timer.
    fn shape_extent(&self) -> i32 {
        shape_extent(self.shape_radius())
    }

    fn shape_radius(&self) -> i32 {
        self.em(SHAPE_RADIUS)
    }

    fn em(&self, percent: Percent) -> i32 {
        self.font.percent_of_value_size(percent)
    }
}

impl RingCandidate {
    fn has_overlapping_actors(&self) -> bool {
        let rects: Vec<Rect> = self.actors.values().map(RingActor::rect).collect();
        for (index, rect) in rects.iter().enumerate() {
            if rects[..index].iter().any(|other| rect.overlaps(*other, 0)) {
                return true;
            }
        }
        false
    }
}

impl RingActor {
    fn rect(&self) -> Rect {
        Rect::from_centre(self.shape_centre - self.card.badge, self.card.size())
    }
}

/// Returns the angle of each member: that of its place, unless it has to make room for a neighbour.
/// Members without a place are spread evenly.
///
/// This is an iterative relaxation. Each pass goes once around the ring, and moves two neighbours
/// that are closer than `separation` apart by equal amounts.
fn spread_angles(ring: &Ring, separation: i32) -> Vec<i32> {
    let n_members = ring.members.len();
    let separation = separation.min(TURN / count_to_i32(n_members));

    let mut angles = Vec::with_capacity(n_members);
    for (index, member) in ring.members.iter().enumerate() {
        angles.push(match member.home {
            Some(place) => angle_of_place(ring, place),
            None => TURN * count_to_i32(index) / count_to_i32(n_members),
        });
    }

    let mut clockwise: Vec<usize> = (0..n_members).collect();
    clockwise.sort_by_key(|&member| angles[member]);

    for _ in 0..N_SPREAD_PASSES {
        for (position, &member) in clockwise.iter().enumerate() {
            let next = clockwise[(position + 1) % n_members];
            let mut distance = angles[next] - angles[member];
            // The last pair wraps around the top.
            if position + 1 == n_members {
                distance += TURN;
            }

            let push = (separation - distance).max(0) / 2;
            angles[member] -= push;
            angles[next] += push;
        }
    }
    angles
}
