//! Turns the cause of a violation into marks around its values, and a line that joins its actors.
//!
//! This is for paper and animations. `web/player/draw/blame.js` draws the same on a page.

use crate::draw::arrangement::Arrangement;
use crate::draw::card;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::message_placement::{PlacementArea, point_at_fraction};
use crate::draw::shape_parts::{draw_chip, ring_rect};
use crate::frame::overlay::Blame;
use crate::scene::Scene;
use crate::scene::cast::Actor;
use svg::node::element::{Circle, Group, Path, Text};

/// The room that the stroke of a mark needs on each side.
const STROKE_MARGIN: i32 = 4;
/// The diameter of the sign, in percent of the font size of labels.
const SIGN_SIZE: i32 = 170;

/// The lines that join actors, and the place of their sign.
struct Joint {
    lines: Vec<[Point; 2]>,
    sign: Point,
}

/// Draws the blame over a scene, and returns its bounding box, too.
pub(super) fn draw_blame(scene: &Scene, blame: &Blame, space: &PlacementArea<'_>) -> (Group, Rect) {
    let arrangement = space.arrangement;
    let rings: Vec<Rect> = (blame.actors.iter())
        .map(|actor| ring_of_actor(*actor, arrangement))
        .collect();
    let mut path: String = rings.iter().map(circle_path).collect();

    let joint = match rings[..] {
        [ring] => place_sign_on_ring(ring, arrangement),
        // Lines to many actors of several roles would cross everything.
        [ring, _, _, ..]
            if blame
                .actors
                .iter()
                .any(|it| it.role != blame.actors[0].role) =>
        {
            place_sign_on_ring(ring, arrangement)
        }
        _ => choose_joint(scene, blame, &rings, space),
    };
    let lines = joint.lines.iter();
    path.extend(lines.map(|[a, b]| format!("M{} {}L{} {}", a.x, a.y, b.x, b.y)));
    let area = sign_rect(joint.sign, arrangement);
    let text = Text::new(if blame.is_disagreement { "≠" } else { "!" });
    let sign = Group::new()
        .set("class", "sign")
        .set("transform", joint.sign.to_svg_translate())
        .add(Circle::new().set("r", area.width / 2))
        .add(text.set("dy", ".35em"));

    let mut bounds = rings.iter().copied().fold(area, Rect::union);
    bounds.width += 2 * STROKE_MARGIN;
    bounds.height += 2 * STROKE_MARGIN;

    let group = Group::new().set("class", "blame");
    let group = group.add(Path::new().set("d", path));
    let marks = (blame.values.iter()).filter_map(|it| draw_value_mark(scene, *it, arrangement));
    (marks.chain([sign]).fold(group, Group::add), bounds)
}

/// A single actor has its sign at the upper left, clear of a crown and of the cross of a crash.
fn place_sign_on_ring(ring: Rect, arrangement: &Arrangement) -> Joint {
    let offset = (ring.width * 3 / 8).max(sign_rect(ring.centre(), arrangement).width / 2);
    Joint {
        lines: Vec::new(),
        sign: point(ring.x - offset, ring.y - offset),
    }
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
    scene: &Scene,
    (actor, index): (Actor, usize),
    arrangement: &Arrangement,
) -> Option<Group> {
    let mut visible = scene.visible_registers(actor).enumerate();
    let (slot, (_, register)) = visible.find(|(_, (other, _))| *other == index)?;
    let place = Rect::from_centre(arrangement.card(actor).slots[slot].value, Size::ZERO);
    let centre = move_to_actor(place, actor, arrangement).centre();
    let mark = Group::new()
        .set("class", "value blamed")
        .set("transform", centre.to_svg_translate());
    Some(mark.add(draw_chip(register)))
}

/// Returns the path of the circle inside a square.
fn circle_path(square: &Rect) -> String {
    let radius = square.width / 2;
    let half = |x: i32| format!("a{radius} {radius} 0 0 1 {x} 0");
    let (top, bottom) = (half(2 * radius), half(-2 * radius));
    format!("M{} {}{top}{bottom}", square.left(), square.y)
}

/// Chooses how to join actors: with a bracket if they stand in a line, or else with spokes. The
/// first joint that covers the least wins.
fn choose_joint(scene: &Scene, blame: &Blame, rings: &[Rect], space: &PlacementArea<'_>) -> Joint {
    let arrangement = space.arrangement;
    let gap = arrangement.font.label_font_size();
    let areas = (blame.actors.iter()).map(|actor| arrangement.actor_rect_without_bubble(*actor));
    let area = areas
        .chain(rings.iter().copied())
        .fold(rings[0], Rect::union);

    // In a circle there is room towards its centre. Elsewhere it may be on any side.
    let middle = mean_centre(rings);
    let centre = mean_centre(&Vec::from_iter(arrangement.actor_rects.values().copied()));
    let inwards = (0..4).map(|it| middle.towards(centre, middle.distance_to(centre) * it / 3));
    let around = [2 * gap, 4 * gap].into_iter().flat_map(|far| {
        [(0, far), (0, -far), (far, 0), (-far, 0)].map(|(x, y)| point(middle.x + x, middle.y + y))
    });
    let spokes = inwards.chain(around).map(|sign| {
        let spoke = |ring: &Rect| [ring.centre().towards(sign, ring.width / 2), sign];
        let lines = rings.iter().map(spoke).collect();
        Joint { lines, sign }
    });

    let obstacles = list_obstacles(scene, space);
    let cost = |joint: &Joint| {
        let lines = joint.lines.iter();
        let points: Vec<Rect> = lines
            .flat_map(|line| (0..=20).map(|it| point_at_fraction(line, f64::from(it) / 20.0)))
            .map(|it| Rect::from_centre(it, Size::ZERO))
            .collect();
        let sign = sign_rect(joint.sign, arrangement);
        let is_crossed = |rect: &Rect| points.iter().any(|it| rect.overlaps(*it, -3));
        let cost = |it: &Rect| u32::from(is_crossed(it)) + 3 * u32::from(it.overlaps(sign, -1));
        obstacles.iter().map(cost).sum::<u32>()
    };
    let joints = list_brackets(rings, area, gap).into_iter().chain(spokes);
    joints.min_by_key(cost).expect("there are spokes")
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

/// Returns the rectangles of all shapes, values and names.
fn list_obstacles(scene: &Scene, space: &PlacementArea<'_>) -> Vec<Rect> {
    let arrangement = space.arrangement;
    let font = arrangement.font;
    let mut obstacles = space.names.clone();
    for actor in scene.cast.actors() {
        let card = arrangement.card(actor);
        let side = card.radius * 7 / 4;
        let shape = Rect::from_centre(
            card.badge,
            Size {
                width: side,
                height: side,
            },
        );
        let slots = card.slots.iter().zip(scene.visible_registers(actor));
        let values = slots.map(|(slot, (_, register))| {
            let width = font.percent_of_value_size(card::max_value_width_percent(register));
            Rect::from_centre(
                slot.value,
                Size {
                    width,
                    height: font.value_size,
                },
            )
        });
        let own = values.chain([shape]);
        obstacles.extend(own.map(|rect| move_to_actor(rect, actor, arrangement)));
    }
    obstacles
}
