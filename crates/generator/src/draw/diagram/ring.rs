//! Places the actors of a role around a ring, and draws its places in the colours of their owners.
//!
//! Each actor stands at its first place; its other places get a pin. Messages between neighbours
//! go around the ring, and others through its middle. Other roles stand before the ring.

use crate::draw::diagram::Canvas;
use crate::draw::diagram::obstacle::Obstacle;
use crate::draw::geometry::{Point, Rect, Size, point, polyline};
use crate::draw::layout::card::{ActorCard, FontMetrics};
use crate::draw::layout::contents::RoleContents;
use crate::draw::layout::figure::{self, Form, count_to_i32, shape_extent};
use crate::draw::layout::scale::Scale;
use crate::draw::layout::viewport::Viewport;
use crate::draw::layout::{Connection, Layout, ShapeLayout};
use crate::draw::parts::figure::draw_rounded_rect;
use crate::draw::parts::shape_parts::with_fill;
use crate::measure;
use crate::moment::describe;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::diagram::ring::{Ring, RingState};
use std::collections::BTreeMap;
use svg::node::element::{Circle, Group, Path, Text};

/// A full turn, in the unit of angles. They begin at the top, and grow clockwise.
const TURN: i32 = 7_200;
/// The margin at the edges of a picture, and the gap between two actors.
const GAP: i32 = 6;
/// The radius of shapes, and the smallest radius of the ring, in percent of the font size.
const SHAPE_RADIUS: i32 = 122;
const RING_RADIUS_MIN: i32 = 430;
/// The radius of the hole, and of the circle of numbers, in percent of that of the ring.
const HOLE: i32 = 58;
const NUMBERS: i32 = 79;
const CENTRE: Point = point(0, 0);

/// By how much a ring may be wider than high, in percent of its radius. A slide is low and wide.
const STRETCHES: [i32; 3] = [70, 35, 0];

/// The size of a ring, which is an ellipse.
#[derive(Clone, Copy)]
struct Oval {
    /// Half its height.
    radius: i32,
    /// What half its width has more than that.
    stretch: i32,
}

impl Oval {
    /// Returns the point at an angle, on the ellipse that is `distance` high.
    fn at(self, angle: i32, distance: i32) -> Point {
        // Equal angles would give longer arcs at the top than at the sides. A wave with two periods
        // evens them out. Its height is the first term of the series for the arc length of an
        // ellipse: the stretch over 4π times the sum of the axes, at the middle of the band.
        let unevenness = TURN * self.stretch / (13 * (self.stretch + self.radius * 8 / 5));
        let angle = angle - polar(2 * angle, unevenness).x;
        point(
            polar(angle, distance + self.stretch).x,
            polar(angle, distance).y,
        )
    }

    /// Returns the bounding box of the pin at an angle.
    fn pin_rect(self, angle: i32, font: FontMetrics) -> Rect {
        let radius = font.label_font_size() * 105 / 100;
        let centre = self.at(angle, self.radius + radius);
        Rect::from_centre(centre, Size::square(2 * radius))
    }

    /// Returns the bounding box of the ellipse that is `distance` high.
    fn bounds(self, distance: i32) -> Rect {
        let corner = point(distance + self.stretch, distance);
        Rect::from_corners(CENTRE.minus(corner), corner)
    }

    /// Returns whether a rectangle reaches into the ring.
    fn overlaps(self, rect: Rect) -> bool {
        let x = 0.clamp(rect.left(), rect.right()) * self.radius / (self.radius + self.stretch);
        CENTRE.distance_to(point(x, 0.clamp(rect.top(), rect.bottom()))) < self.radius
    }
}

/// Returns the point at this angle and distance from the centre. The last digits of a sine differ
/// between machines, and rounding removes them.
fn polar(angle: i32, distance: i32) -> Point {
    let (sin, cos) = (std::f64::consts::TAU * f64::from(angle) / f64::from(TURN)).sin_cos();
    let scale = |part: f64| ((part * 1e4).round() * f64::from(distance) / 1e4).round() as i32;
    point(scale(sin), scale(-cos))
}

/// Returns the angle of the middle of a place.
fn angle_of_place(ring: &Ring, place: usize) -> i32 {
    TURN * count_to_i32(place) / count_to_i32(ring.size)
}

fn square(centre: Point, side: i32) -> Rect {
    let size = Size {
        width: side,
        height: side,
    };
    Rect::from_centre(centre, size)
}

/// Places the actors of a picture around its ring, with the largest font that fits.
pub fn arrange(picture: &Picture, ring: &Ring, viewport: Viewport) -> Layout {
    // The smallest fonts are only for pictures that cannot grow.
    let mut fonts = &viewport.fonts[..viewport.fonts.len() - 2];
    let mut size = viewport.size();
    let roles = 0..picture.cast.roles.len();
    let contents: Vec<RoleContents> = roles
        .map(|role| RoleContents::measure(picture, role))
        .collect();
    loop {
        for &(value_size, _) in fonts {
            let planner = Planner {
                picture,
                ring,
                contents: &contents,
                font: FontMetrics::for_size(value_size),
                size,
                is_tall: viewport.is_tall,
            };
            if let Some(layout) = planner.arrange() {
                return layout;
            }
        }
        // Nothing fits, so the picture gets more units, and is scaled down.
        fonts = &fonts[fonts.len() - 1..];
        size.width += size.width / 4;
        size.height += size.height / 4;
    }
}

/// An actor at its position, relative to the centre of the ring.
struct RingActor {
    card: ActorCard,
    shape: Point,
    /// Its angle, if it stands at the ring.
    angle: Option<i32>,
}

impl RingActor {
    fn rect(&self) -> Rect {
        let Point { x, y } = self.card.badge;
        Rect::from_centre(point(self.shape.x - x, self.shape.y - y), self.card.size())
    }
}

/// Arranges a picture with one font.
struct Planner<'a> {
    picture: &'a Picture,
    ring: &'a Ring,
    /// What the actors of each role show.
    contents: &'a [RoleContents],
    font: FontMetrics,
    size: Size,
    is_tall: bool,
}

impl Planner<'_> {
    fn shape_radius(&self) -> i32 {
        self.font.percent_of_value_size(SHAPE_RADIUS)
    }

    /// Returns the distance from the centre at which shapes stand.
    fn orbit(&self, radius: i32) -> i32 {
        radius + GAP + self.shape_extent()
    }

    /// Returns the distance from the centre of a shape to the edge of its space, with its timer.
    fn shape_extent(&self) -> i32 {
        shape_extent(self.shape_radius())
    }

    fn card(&self, role: usize, form: Form) -> ActorCard {
        let scale = Scale {
            font: self.font,
            radius: self.shape_radius(),
            padding_x: self.font.percent_of_value_size(40),
            padding_y: self.font.percent_of_value_size(20),
            card_gap: GAP,
        };
        figure::lay_out(&self.contents[role], form, scale, 0).card
    }

    /// Returns the layout with the largest ring that fits.
    fn arrange(&self) -> Option<Layout> {
        let smallest = self.font.percent_of_value_size(RING_RADIUS_MIN);
        let cross = match self.is_tall {
            true => self.size.width,
            false => self.size.height,
        };
        let largest = cross / 2 - 2 * GAP - 2 * self.shape_extent();
        let step = usize::try_from((largest - smallest) / 8).unwrap_or(0);
        let mut radii = (smallest..=largest).rev().step_by(step.max(4));
        // Actors with many values need more than their shapes, up to an equal share of the circle.
        radii.find_map(|radius| {
            // The angle that the diagonal of a shape's square takes up.
            let shape = TURN * self.shape_extent() * 47 / (100 * self.orbit(radius));
            let mut gaps = [shape, shape * 3 / 2, TURN / 9].into_iter();
            gaps.find_map(|gap| {
                let stretches = STRETCHES.iter().filter(|it| !self.is_tall || **it == 0);
                let mut ovals = stretches.map(|it| Oval {
                    radius,
                    stretch: radius * it / 100,
                });
                ovals.find_map(|oval| self.arrange_around(oval, gap.max(shape)))
            })
        })
    }

    /// `gap` is the smallest angle between two actors.
    fn arrange_around(&self, oval: Oval, gap: i32) -> Option<Layout> {
        let mut actors = self.place_members(oval, gap);
        let around = oval.bounds(self.orbit(oval.radius) + self.shape_radius());
        let rects = actors.values().map(RingActor::rect);
        let (names, bounds) = self.place_other_roles(rects.fold(around, Rect::union), &mut actors);

        // A phone scrolls, so its picture is as high as necessary.
        let mut size = self.size;
        if self.is_tall {
            size.height = size.height.max(bounds.height + 2 * GAP);
        }
        let rects: Vec<Rect> = actors.values().map(RingActor::rect).collect();
        let are_apart = (rects.iter().enumerate())
            .all(|(index, a)| rects[..index].iter().all(|b| !a.overlaps(*b, 0)));
        if !are_apart || bounds.width + GAP > size.width || bounds.height + GAP > size.height {
            return None;
        }

        let shift = |it: Point| point(it.x - bounds.x, it.y - bounds.y);
        let shift_rect = |it: Rect| Rect::from_centre(shift(it.centre()), it.size());
        let first_card = |role| actors[&Actor { role, number: 1 }].card.clone();
        let cards: Vec<ActorCard> = (0..self.picture.cast.roles.len()).map(first_card).collect();
        let shapes = ShapeLayout {
            obstacles: self.obstacles(oval).map(shift_rect).collect(),
            // `draw` expects the ring first.
            used_areas: vec![shift_rect(oval.bounds(oval.radius)), shift_rect(bounds)],
            ..ShapeLayout::default()
        };
        let connections = self.picture.connections.iter().map(|&(from, to)| {
            let corners = self.route(&actors, [from, to], oval);
            Connection {
                from,
                to,
                corners: corners.into_iter().map(shift).collect(),
                is_drawn: false,
            }
        });
        Some(Layout {
            font: self.font,
            actor_rects: (actors
                .keys()
                .copied()
                .zip(rects.into_iter().map(shift_rect)))
            .collect(),
            connections: connections.collect(),
            name_positions: names.into_iter().map(shift).collect(),
            cluster: None,
            message_lines_max: 2,
            size,
            is_tall: self.is_tall,
            shapes: Some(shapes),
            diagram_area: None,
            cards,
        })
    }

    /// Returns the bounding boxes of the numbers and pins. Messages keep away from them, but may
    /// still rest in the hole, and around the ring.
    fn obstacles(&self, oval: Oval) -> impl Iterator<Item = Rect> {
        let pins = (self.ring.pinned_places())
            .map(move |place| oval.pin_rect(angle_of_place(self.ring, place), self.font));
        let numbers = (0..self.ring.size).map(move |place| {
            let centre = oval.at(
                angle_of_place(self.ring, place),
                oval.radius * NUMBERS / 100,
            );
            square(centre, self.font.value_size)
        });
        numbers.chain(pins)
    }

    fn place_members(&self, oval: Oval, gap: i32) -> BTreeMap<Actor, RingActor> {
        let orbit = self.orbit(oval.radius);
        let angles = spread_angles(self.ring, gap);

        let place = |angle: i32| {
            let card = self.card(
                self.ring.role,
                if self.is_tall {
                    Form::Upright
                } else {
                    Form::Wide
                },
            );
            let mut placed = RingActor {
                card,
                shape: oval.at(angle, orbit),
                angle: Some(angle),
            };
            // Values must not reach into the ring.
            let mut distance = orbit;
            while !placed.card.slots.is_empty() && oval.overlaps(placed.rect()) {
                distance += GAP;
                placed.shape = oval.at(angle, distance);
            }
            placed
        };
        let members = self.picture.cast.actors_of_role(self.ring.role);
        members.zip(angles.into_iter().map(place)).collect()
    }

    /// Puts each other role in a column to the left of `bounds`, or in a row above it. Returns the
    /// positions of all names, and the bounds of everything.
    fn place_other_roles(
        &self,
        mut bounds: Rect,
        actors: &mut BTreeMap<Actor, RingActor>,
    ) -> (Vec<Point>, Rect) {
        let em = |percent| self.font.percent_of_value_size(percent);
        let mut names = Vec::new();
        for (role, (name, count)) in self.picture.cast.roles.iter().enumerate().rev() {
            let name = describe::role_display_name(self.picture, name, *count);
            let width = measure::bold_text_width(&name, self.font.label_font_size());
            let mut centre = CENTRE;
            if role != self.ring.role {
                let card = self.card(role, Form::Stacked);
                let (count, step) = (i32::from(*count), card.size());
                for (index, actor) in (0..).zip(self.picture.cast.actors_of_role(role)) {
                    let along = |length: i32| (2 * index + 1 - count) * (length + GAP) / 2;
                    let at = match self.is_tall {
                        true => point(along(step.width), bounds.top() - em(200) - step.height / 2),
                        false => {
                            point(bounds.left() - em(500) - step.width / 2, along(step.height))
                        }
                    };
                    let placed = RingActor {
                        card: card.clone(),
                        shape: point(at.x + card.badge.x, at.y + card.badge.y),
                        angle: None,
                    };
                    actors.insert(actor, placed);
                }
                let own = self.picture.cast.actors_of_role(role);
                let block = own.map(|it| actors[&it].rect()).reduce(Rect::union);
                let block = block.unwrap_or(bounds);
                centre = point(block.x, block.top() - em(65));
                let height = em(130);
                let name = Rect::from_centre(centre, Size { width, height });
                bounds = bounds.union(block).union(name);
            }
            names.insert(0, centre);
        }
        (names, bounds)
    }

    fn route(
        &self,
        actors: &BTreeMap<Actor, RingActor>,
        ends: [Actor; 2],
        oval: Oval,
    ) -> Vec<Point> {
        let [a, b] = ends.map(|it| &actors[&it]);
        let mut corners = Vec::new();
        if let Some((from, to)) = a.angle.zip(b.angle) {
            // The shorter way around, which is negative if it is anticlockwise.
            let way = |to: i32| (to - from + TURN / 2).rem_euclid(TURN) - TURN / 2;
            let is_passed = |it: i32| way(it) * way(to) > 0 && way(it).abs() < way(to).abs();
            let is_blocked = actors.values().filter_map(|it| it.angle).any(is_passed);
            let middle = from + way(to) / 2;
            let has_room_outside = oval.stretch > 0 && polar(middle, 100).x.abs() > 70;
            if is_blocked || way(to).abs() < TURN / 6 && !has_room_outside {
                corners.push(CENTRE);
            } else if way(to).abs() < TURN / 6 {
                corners.push(oval.at(middle, self.orbit(oval.radius) + 4 * self.font.value_size));
            } else {
                let n_steps = way(to).abs() / (TURN / 40);
                corners.extend((1..n_steps).map(|step| {
                    // The route bulges where the corners of the picture have room.
                    let angle = from + way(to) * step / n_steps;
                    let Point { x, y } = polar(angle, 100);
                    let bulge = (x * y / 50).pow(2) * self.font.value_size / 20_000;
                    oval.at(angle, self.orbit(oval.radius) + bulge)
                }));
            }
        }
        let reach = self.shape_radius();
        let start = (a.shape).towards(corners.first().copied().unwrap_or(b.shape), reach);
        let end = (b.shape).towards(corners.last().copied().unwrap_or(a.shape), reach);
        [&[start], &corners[..], &[end]].concat()
    }
}

/// Returns the angle of each actor: that of its place, unless it has to make room for a neighbour.
/// Actors without a place are spread evenly.
fn spread_angles(ring: &Ring, gap: i32) -> Vec<i32> {
    let count = ring.members.len();
    let wanted = ring.members.iter().enumerate().map(|(index, member)| {
        let even = TURN * count_to_i32(index) / count_to_i32(count);
        (
            member.home.map_or(even, |it| angle_of_place(ring, it)),
            index,
        )
    });
    let mut sorted: Vec<(i32, usize)> = wanted.collect();
    sorted.sort_unstable();

    let gap = gap.min(TURN / count_to_i32(count));
    // Each pass pushes neighbours apart. Nine actors at one place need a few dozen.
    for index in (0..count).cycle().take(100 * count) {
        let next = (index + 1) % count;
        let lack = gap - (sorted[next].0 - sorted[index].0 + if next == 0 { TURN } else { 0 });
        sorted[index].0 -= lack.max(0) / 2;
        sorted[next].0 += lack.max(0) / 2;
    }
    sorted.sort_unstable_by_key(|(_, index)| *index);
    sorted.into_iter().map(|(angle, _)| angle).collect()
}

/// Draws the ring at the time of the canvas.
pub fn draw(ring: &Ring, canvas: Canvas<'_>) -> Group {
    let shapes = canvas.layout.shapes.as_ref();
    let Some(area) = shapes.and_then(|it| it.used_areas.first()) else {
        return Group::new();
    };
    let painter = RingPainter {
        ring,
        canvas,
        state: ring.state_at(canvas.now_ms),
        centre: area.centre(),
        radius: area.height / 2,
        stretch: (area.width - area.height) / 2,
    };

    let mut group = Group::new()
        .set("role", "img")
        .set("stroke", "none")
        .set("aria-label", ring.describe(painter.state))
        .set("font-size", canvas.layout.font.label_font_size())
        .set("font-weight", 700)
        .set("transform", area.centre().to_svg_translate());
    let places = 0..ring.size;
    let cells = places.clone().map(|place| painter.draw_place(place));
    group = cells.fold(group, Group::add);
    let edges = places.clone().map(|place| painter.draw_edge(place));
    let stems = (0..ring.members.len()).map(|member| painter.draw_stem(member));
    group = edges.chain(stems).fold(group, Group::add);
    let numbers = places
        .clone()
        .filter_map(|place| painter.draw_number(place));
    let pins = places.filter_map(|place| painter.draw_pin(place));
    // Messages keep away from a pin even while it is hidden, so that they rest at the same places.
    let obstacles = ring.pinned_places().map(|place| {
        draw_rounded_rect("pinned", painter.pin_rect(place), 0)
            .set("fill", "none")
            .set("data-obstacle", "")
    });
    numbers
        .chain(pins)
        .fold(obstacles.fold(group, Group::add), Group::add)
        .add(painter.draw_direction())
}

/// Draws the parts of a ring around (0, 0). Colours are attributes, too, for programs that ignore
/// CSS.
struct RingPainter<'a> {
    ring: &'a Ring,
    canvas: Canvas<'a>,
    state: &'a RingState,
    centre: Point,
    radius: i32,
    stretch: i32,
}

impl RingPainter<'_> {
    fn at(&self, angle: i32, distance: i32) -> Point {
        let (radius, stretch) = (self.radius, self.stretch);
        Oval { radius, stretch }.at(angle, distance)
    }

    fn colour(&self, name: &str) -> &str {
        (self.canvas.looks.light_mode_colour(name)).unwrap_or("gray")
    }

    fn actor(&self, member: usize) -> Actor {
        Actor {
            role: self.ring.role,
            number: u8::try_from(member + 1).expect("a role has few actors"),
        }
    }

    /// Returns an empty group in the colour of the first of these actors, and that colour.
    fn group_of(&self, class: &str, owners: &[usize]) -> (Group, &str) {
        let Canvas { picture, looks, .. } = self.canvas;
        let Some(actor) = owners.first().map(|it| self.actor(*it)) else {
            return (Group::new().set("class", class), self.colour("paper"));
        };
        let state = match owners.len() {
            1 if picture.dead.contains(&actor) => "down",
            1 => "owned",
            _ => "contested",
        };
        let accent = looks.look_of_actor(&picture.cast, actor).class;
        let group = Group::new()
            .set("class", format!("{class} {accent}"))
            .set("data-owner", state);
        let fill = picture.palette.fill_of_actor(picture, actor);
        let name = fill.filter(|_| state != "down").map(|it| it.name());
        let name = name.map_or("quiet".to_string(), |it| format!("value-{it}"));
        (with_fill(group, fill), self.colour(&name))
    }

    fn stroke(&self, class: &str, data: String, colour: &str, width: i32) -> Path {
        let path = Path::new().set("class", class).set("d", data);
        let path = path.set("fill", "none").set("stroke-width", width);
        path.set("stroke", self.colour(colour))
    }

    /// Returns the angle at which a place ends, and the next one begins.
    fn end_of_place(&self, place: usize) -> i32 {
        TURN * count_to_i32(2 * place + 1) / count_to_i32(2 * self.ring.size)
    }

    fn draw_place(&self, place: usize) -> Group {
        let Ring { size, .. } = *self.ring;
        let (outer, inner) = (self.radius, self.radius * HOLE / 100);
        let [start, end] = [place + size - 1, place].map(|it| self.end_of_place(it % size));
        let corners = [(start, outer), (end, outer), (end, inner), (start, inner)]
            .map(|(angle, distance)| self.at(angle, distance));
        self.canvas.report(Obstacle::Background(
            polyline::bounds(&corners).shifted(self.centre),
        ));
        let [a, b, c, d] = corners.map(coordinates);
        let [wide, narrow] = [outer, inner].map(|it| it + self.stretch);
        let (group, fill) = self.group_of("ring-place", &self.state.owners[place]);
        let data = format!("M{a}A{wide} {outer} 0 0 1 {b}L{c}A{narrow} {inner} 0 0 0 {d}z");
        let path = Path::new().set("d", data).set("fill", fill);
        group.add(path.set("stroke", self.colour("line")))
    }

    /// Draws the number of a place. It may be wider than the place, so it is a layer of its own.
    fn draw_number(&self, place: usize) -> Option<Group> {
        let Ring { size, .. } = *self.ring;
        // If not all numbers fit, every second, fourth or eighth is written.
        let distance = self.radius * NUMBERS / 100;
        let letter = self.canvas.layout.font.label_font_size();
        let needed = measure::bold_text_width(&size.to_string(), letter) + letter / 4;
        let room = distance * 628 / 100 / count_to_i32(size);
        let step = usize::try_from((needed - 1) / room.max(1) + 1).unwrap_or(1);
        let step = step.next_power_of_two();
        if !place.is_multiple_of(step) || place + step > size {
            return None;
        }
        let at = self.at(angle_of_place(self.ring, place), distance);
        let number = self.ring.number_of_place(place).to_string();
        self.canvas
            .report_text(&number, letter, at.plus(self.centre), None);
        let number = Text::new(number)
            .set("data-obstacle", "")
            .set("dy", ".35em");
        let (group, _) = self.group_of("ring-number", &self.state.owners[place]);
        let group = group.set("data-place", place);
        Some(group.add(number.set("x", at.x).set("y", at.y)))
    }

    /// Draws the gap after a place, which shows if the next one has another owner.
    fn draw_edge(&self, place: usize) -> Path {
        let [from, to] = [self.radius * HOLE / 100 - 2, self.radius + 2]
            .map(|distance| coordinates(self.at(self.end_of_place(place), distance)));
        let edge = self.stroke("ring-edge", format!("M{from}L{to}"), "paper", 6);
        let owners = &self.state.owners;
        match owners[place] == owners[(place + 1) % self.ring.size] {
            true => edge.set("display", "none"),
            false => edge,
        }
    }

    /// Draws the line that joins an actor to the place at which it stands, while it has that place.
    fn draw_stem(&self, member: usize) -> Path {
        let (layout, actor) = (self.canvas.layout, self.actor(member));
        let (rect, card) = (layout.actor_rects[&actor], layout.card(actor));
        let x = rect.x + card.badge.x - self.centre.x;
        let shape = point(x, rect.y + card.badge.y - self.centre.y);
        let home = self.ring.members[member].home;
        let foot = self.at(angle_of_place(self.ring, home.unwrap_or(0)), self.radius);
        let [from, to] = [foot, shape.towards(foot, card.radius * 3 / 4)].map(coordinates);
        let stem = self.stroke("ring-stem", format!("M{from}L{to}"), "muted", 4);
        match home.is_some_and(|home| self.state.places[member].contains(&home)) {
            true => stem,
            false => stem.set("display", "none"),
        }
    }

    fn pin_rect(&self, place: usize) -> Rect {
        let (radius, stretch) = (self.radius, self.stretch);
        let font = self.canvas.layout.font;
        Oval { radius, stretch }.pin_rect(angle_of_place(self.ring, place), font)
    }

    /// Draws the pin of the actors that have a place without standing there. A picture that plays
    /// needs it even while it is hidden.
    fn draw_pin(&self, place: usize) -> Option<Group> {
        let members = &self.ring.members;
        let holders = self.ring.pinned_at(self.state, place);
        if holders.is_empty() && !self.canvas.picture.plays() {
            return None;
        }

        let area = self.pin_rect(place);
        if !holders.is_empty() {
            self.canvas.report(Obstacle::Dot(
                area.shifted(self.centre).grown(-area.width / 7),
            ));
        }
        let (at, radius) = (area.centre(), area.width / 2);
        let (group, fill) = self.group_of("ring-pin", &holders);
        let circle = Circle::new().set("r", radius).set("fill", fill);
        let initials = holders.first().map_or("", |it| &members[*it].initials);
        let group = group
            .set("transform", at.to_svg_translate())
            .add(circle.set("stroke", self.colour("muted")))
            .add(Text::new(initials).set("dy", ".35em"));
        Some(match holders.is_empty() {
            true => group.set("display", "none"),
            false => group,
        })
    }

    /// Draws the arrow in the hole, which says that places are counted clockwise.
    fn draw_direction(&self) -> Path {
        let radius = self.radius * HOLE * 72 / 10_000;
        // It stays above the middle, where the name of the role may be.
        let (start, end) = (-TURN / 10, TURN / 10);
        let back = self
            .at(end, radius)
            .towards(self.at(end - TURN / 22, radius), 14);
        let barb = |side: i32| back.plus(point(2 * side, -7 * side));
        let [from, tip, outer, inner] = [
            self.at(start, radius),
            self.at(end, radius),
            barb(1),
            barb(-1),
        ]
        .map(coordinates);
        let wide = radius + self.stretch;
        let data = format!("M{from}A{wide} {radius} 0 0 1 {tip}M{outer}L{tip}L{inner}");
        self.stroke("ring-direction", data, "line", 4)
    }
}

fn coordinates(Point { x, y }: Point) -> String {
    format!("{x} {y}")
}
