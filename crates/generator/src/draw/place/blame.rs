//! Turns the cause of a violation into marks around its values, and a line that joins its actors.

use crate::draw::arrangement::Arrangement;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::place::occupied::Kind;
use crate::draw::place::placer::{Layer, Placer};
use crate::draw::shape_parts::{draw_chip, ring_rect};
use crate::draw::{polyline, state_tag};
use crate::scene::Picture;
use crate::scene::cast::Actor;
use std::fmt::Write;
use svg::node::element::{Circle, Group, Path, Text};

/// The room that the stroke of a mark needs on each side.
const STROKE_MARGIN: i32 = 4;
/// The diameter of the sign, in percent of the font size of labels.
const SIGN_SIZE: i32 = 170;
/// That of a sign at the corner of a shape.
const CORNER_SIGN_SIZE: i32 = 130;

/// The lines that join actors, and the place of their sign.
struct Joint {
    lines: Vec<[Point; 2]>,
    sign: Point,
}

impl Placer<'_> {
    pub(super) fn place_blame(&mut self) {
        let Some(blame) = &self.moment.overlay.blame else {
            return;
        };
        let (picture, arrangement) = (self.picture, self.arrangement);
        let mut actors = blame.actors.clone();
        actors.retain(|it| !picture.options.hidden_roles.contains(&it.role));
        let mut path = String::new();
        for &actor in &actors {
            let values = blame.values.iter().filter(|it| it.0 == actor);
            let marks: Vec<_> =
                (values.filter_map(|it| draw_value_mark(picture, *it, arrangement))).collect();
            if marks.is_empty() && state_tag::current_text(picture, actor).is_none() {
                path += &circle_path(ring_of_actor(actor, arrangement));
            }
            marks.into_iter().for_each(|it| self.add(Layer::Blame, it));
        }

        let joint = self.find_joint(&actors);
        for [a, b] in joint.iter().flat_map(|it| &it.lines) {
            let _ = write!(path, "M{} {}L{} {}", a.x, a.y, b.x, b.y);
            self.occupied.add_line(vec![*a, *b], false);
        }
        self.add(Layer::Blame, Path::new().set("d", path));
        let text = if blame.is_disagreement { "≠" } else { "!" };
        let signs = match joint {
            Some(joint) => vec![sign_rect(joint.sign, arrangement)],
            None => actors
                .iter()
                .filter_map(|it| self.find_corner(*it))
                .collect(),
        };
        for area in signs {
            self.occupied.add(area, Kind::Shape, "");
            let sign = Group::new()
                .set("class", "sign")
                .set("transform", area.centre().to_svg_translate())
                .add(Circle::new().set("r", area.width / 2))
                .add(Text::new(text).set("dy", ".35em"));
            self.add(Layer::Blame, sign);
        }
    }

    /// Finds a corner of a shape for its own sign. The upper right one is for the cross of a crash.
    fn find_corner(&self, actor: Actor) -> Option<Rect> {
        let (centre, radius) = (
            self.arrangement.shape_centre(actor),
            self.arrangement.card(actor).radius,
        );
        let size = Size::square(self.letter * CORNER_SIGN_SIZE / 100);
        let corners = [(-1, -1), (-1, 1), (1, 1), (1, -1)].into_iter();
        let areas = corners
            .map(|(x, y)| Rect::from_centre(centre.plus(point(x * radius, y * radius)), size));
        areas.min_by_key(|area| {
            let mut texts = self
                .occupied
                .items
                .iter()
                .filter(|it| it.kind != Kind::Shape);
            texts.any(|it| it.area.overlaps(*area, 0))
        })
    }

    /// Finds a way to join actors that covers nothing: a bracket if they stand in a line, or else
    /// spokes. Lines to many actors of several roles would cross everything.
    fn find_joint(&self, actors: &[Actor]) -> Option<Joint> {
        let (arrangement, gap) = (self.arrangement, self.letter);
        let is_scattered = actors.len() > 2 && actors.iter().any(|it| it.role != actors[0].role);
        if actors.len() < 2 || is_scattered {
            return None;
        }
        let rings: Vec<Rect> = (actors.iter().map(|it| ring_of_actor(*it, arrangement))).collect();
        let areas = actors
            .iter()
            .map(|it| arrangement.actor_rect_without_bubble(*it));
        let area = areas
            .chain(rings.iter().copied())
            .fold(rings[0], Rect::union);

        // In a circle there is room towards its centre. Elsewhere it may be on any side.
        let middle = mean_centre(&rings);
        let centre = mean_centre(&Vec::from_iter(arrangement.actor_rects.values().copied()));
        let inwards = (0..4).map(|it| middle.towards(centre, middle.distance_to(centre) * it / 3));
        let around = [2 * gap, 4 * gap].into_iter().flat_map(|far| {
            [(0, far), (0, -far), (far, 0), (-far, 0)].map(|(x, y)| middle.plus(point(x, y)))
        });
        let spokes = inwards.chain(around).map(|sign| {
            let spoke = |ring: &Rect| [ring.centre().towards(sign, ring.width / 2), sign];
            let lines = rings.iter().map(spoke).collect();
            Joint { lines, sign }
        });
        let mut joints = list_brackets(&rings, area, gap).into_iter().chain(spokes);
        joints.find(|Joint { lines, sign }| {
            let others = self.occupied.items.iter().map(|it| it.area);
            let mut others =
                others.filter(|it| !rings.iter().any(|ring| ring.centre() == it.centre()));
            self.occupied.is_free(sign_rect(*sign, arrangement), -1)
                && !others.any(|area| lines.iter().any(|it| polyline::crosses(it, area)))
        })
    }
}

/// Returns the path of the circle inside a square.
fn circle_path(square: Rect) -> String {
    let radius = square.width / 2;
    let half = |x: i32| format!("a{radius} {radius} 0 0 1 {x} 0");
    let (top, bottom) = (half(2 * radius), half(-2 * radius));
    format!("M{} {}{top}{bottom}", square.left(), square.y)
}

fn move_to_actor(rect: Rect, actor: Actor, arrangement: &Arrangement) -> Rect {
    let Point { x, y } = arrangement.actor_rects[&actor].centre();
    Rect::from_centre(point(rect.x + x, rect.y + y), rect.size())
}

fn ring_of_actor(actor: Actor, arrangement: &Arrangement) -> Rect {
    move_to_actor(ring_rect(arrangement.card(actor)), actor, arrangement)
}

fn sign_rect(centre: Point, arrangement: &Arrangement) -> Rect {
    let side = arrangement.font.label_font_size() * SIGN_SIZE / 100;
    Rect::from_centre(
        centre,
        Size {
            width: side,
            height: side,
        },
    )
}

/// Draws the mark around the value of a register, unless the picture leaves that out.
fn draw_value_mark(
    picture: &Picture,
    (actor, index): (Actor, usize),
    arrangement: &Arrangement,
) -> Option<Group> {
    let mut visible = picture.visible_registers(actor).enumerate();
    let (slot, (_, register)) = visible.find(|(_, (other, _))| *other == index)?;
    let place = Rect::from_centre(arrangement.card(actor).slots[slot].value, Size::ZERO);
    let centre = move_to_actor(place, actor, arrangement).centre();
    let mark = Group::new()
        .set("class", "value blamed")
        .set("transform", centre.to_svg_translate());
    Some(mark.add(draw_chip(register)))
}

fn mean_centre(rects: &[Rect]) -> Point {
    let count = i32::try_from(rects.len()).expect("a cast has few actors");
    let mean = |of: fn(&Rect) -> i32| rects.iter().map(of).sum::<i32>() / count;
    point(mean(|it| it.x), mean(|it| it.y))
}

/// Returns the brackets on both sides of an area, if the rings in it form a column or a row.
fn list_brackets(rings: &[Rect], area: Rect, gap: i32) -> Vec<Joint> {
    let is_column = rings.iter().all(|it| (it.x - rings[0].x).abs() < gap);
    if !is_column && rings.iter().any(|it| (it.y - rings[0].y).abs() >= gap) {
        return Vec::new();
    }
    // With the axes swapped for a row, `x` runs away from the actors and `y` along them.
    let swap = |it: Point| if is_column { it } else { point(it.y, it.x) };
    let places: Vec<i32> = rings.iter().map(|it| swap(it.centre()).y).collect();
    let [first, last] = [i32::min, i32::max].map(|it| places.iter().copied().fold(places[0], it));
    let half = swap(point(area.width, area.height)).x / 2 + STROKE_MARGIN;

    let bracket = |(side, depth): (i32, i32)| {
        let edge = swap(area.centre()).x + side * half;
        let back = edge + side * depth;
        let teeth = places.iter().map(|y| [point(edge, *y), point(back, *y)]);
        let lines = teeth.chain([[point(back, first), point(back, last)]]);
        Joint {
            lines: lines.map(|line| line.map(swap)).collect(),
            sign: swap(point(back, (first + last) / 2)),
        }
    };
    [(1, gap), (1, gap / 2), (-1, gap), (-1, gap / 2)]
        .map(bracket)
        .into()
}
