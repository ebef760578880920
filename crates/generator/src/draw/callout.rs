//! Draws the callouts of a still picture, each at the nearest free place beside what it is about.
//!
//! `web/player/draw/callouts.js` draws them while a page plays. It can measure the picture, and so
//! also finds room among values, and in diagrams.

use crate::draw::arrangement::Arrangement;
use crate::draw::figure::draw_rounded_rect;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::message_placement::{PlacementArea, point_at_fraction};
use crate::draw::value_size::value_width_percent;
use crate::measure;
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::picture::callout::Callout;
use crate::scene::picture::flight::Flight;
use svg::node::element::{Group, Path, Text};

/// The gap between several targets and the frame around them, in units.
const FRAME_GAP: i32 = 5;
/// The longest pointer, in letters.
const POINTER_MAX: i32 = 3;
/// The height of a value, in percent of its font size.
const VALUE_HEIGHT: i32 = 136;
/// The number of points at which the line of a message, or a pointer, is kept free.
const SAMPLES_PER_LINE: i32 = 16;

/// Draws those callouts that have room in `view`, and adds them to the obstacles in `space`.
pub(super) fn draw_callouts(
    scene: &Scene,
    callouts: &[Callout],
    flights: &[Flight],
    view: Rect,
    space: &mut PlacementArea<'_>,
) -> Group {
    let bounds = std::mem::replace(&mut space.bounds, view);
    let letter = space.arrangement.font.label_font_size();
    let lines = flights.iter().map(|it| space.course_among(it, flights, 0));
    let along = |line: Vec<Point>| {
        let fractions =
            (0..=SAMPLES_PER_LINE).map(|it| f64::from(it) / f64::from(SAMPLES_PER_LINE));
        fractions.map(move |it| Rect::from_centre(point_at_fraction(&line, it), Size::ZERO))
    };
    let on_lines: Vec<Rect> = lines.flat_map(along).collect();

    let mut group = Group::new().set("class", "callouts");
    for callout in callouts {
        let targets = callout.actors.iter();
        let targets = targets.map(|it| target_rect(scene, callout, *it, space));
        let Some(targets) = targets.collect::<Option<Vec<Rect>>>() else {
            continue;
        };
        let others = list_parts(scene, space.arrangement);
        let others: Vec<Rect> = others.filter(|it| !targets.contains(it)).collect();
        // Neighbours share one frame.
        let whole = targets.iter().copied().reduce(Rect::union);
        let frame =
            whole.filter(|it| targets.len() > 1 && !others.iter().any(|a| a.overlaps(*it, 0)));
        let frame = frame.map(|it| Rect {
            width: it.width + 2 * FRAME_GAP,
            height: it.height + 2 * FRAME_GAP,
            ..it
        });
        let targets = frame.map_or(targets, |it| vec![it]);
        let size = Size {
            width: measure::bold_text_width(&callout.text, letter) + letter,
            height: letter * 8 / 5,
        };
        let is_free = |plate: &Rect| {
            let mut nearby = on_lines.iter().chain(&targets);
            space.is_unobstructed(*plate) && !nearby.any(|it| plate.overlaps(*it, letter / 2))
        };
        let others = [others, space.names.clone()].concat();
        let mut places = list_places(size, &targets, letter).into_iter();
        if let Some(plate) = places.find(|it| is_free(it) && can_point(*it, &targets, &others)) {
            space.names.push(plate);
            let drawn = draw_callout(&callout.text, plate, &targets, letter);
            let frame = frame.map(|it| draw_rounded_rect("frame", it, letter / 2));
            group = group.add(frame.into_iter().fold(drawn, Group::add));
        }
    }
    space.bounds = bounds;
    group
}

/// Lists the places for a plate that are in reach of all targets, the nearest first.
fn list_places(size: Size, targets: &[Rect], letter: i32) -> Vec<Rect> {
    let (first, step, reach) = (targets[0], letter * 2 / 3, POINTER_MAX * letter);
    let [across, down] =
        [first.width + size.width, first.height + size.height].map(|it| (it / 2 + reach) / step);
    let offsets = (-across..=across).flat_map(|x| (-down..=down).map(move |y| (x, y)));
    let places = offsets.filter_map(|(x, y)| {
        let plate = Rect::from_centre(first.centre().plus(point(x * step, y * step)), size);
        let gaps = targets.iter().map(|it| {
            let [from, to] = nearest_points(plate, *it);
            from.distance_to(to)
        });
        let gap = gaps.max().filter(|it| (1..=reach).contains(it))?;
        // It looks placed on purpose if it lines up with its target.
        Some((2 * gap + step * x.abs().min(y.abs()), plate))
    });
    let mut places: Vec<(i32, Rect)> = places.collect();
    places.sort_by_key(|(cost, _)| *cost);
    places.into_iter().map(|(_, plate)| plate).collect()
}

/// Returns whether the pointers of a plate cross none of the `others`.
fn can_point(plate: Rect, targets: &[Rect], others: &[Rect]) -> bool {
    let mut points = targets.iter().flat_map(|target| {
        let [base, tip] = pointer_ends(plate, *target);
        (0..SAMPLES_PER_LINE).map(move |it| base.part_way(tip, it, SAMPLES_PER_LINE))
    });
    !points.any(|point| {
        let point = Rect::from_centre(point, Size::ZERO);
        others.iter().any(|it| it.overlaps(point, 0))
    })
}

/// Returns the area of an actor's shape, or of its card.
fn shape_rect(actor: Actor, arrangement: &Arrangement) -> Rect {
    let card = arrangement.card(actor);
    match card.is_shape {
        true => Rect::from_centre(
            arrangement.shape_centre(actor),
            Size::square(2 * card.radius),
        ),
        false => arrangement.actor_rect_without_bubble(actor),
    }
}

/// Lists the values beside a shape, each with the name of its register.
fn value_rects<'a>(
    scene: &'a Scene,
    actor: Actor,
    arrangement: &'a Arrangement,
) -> impl Iterator<Item = (&'a String, Rect)> {
    let card = arrangement.card(actor);
    let slots = card.slots.iter().filter(|_| card.is_shape);
    (slots.zip(scene.visible_registers(actor))).map(move |(slot, (_, register))| {
        let [width, height] = [value_width_percent(register), VALUE_HEIGHT]
            .map(|it| arrangement.font.percent_of_value_size(it));
        let centre = arrangement.actor_rects[&actor].centre().plus(slot.value);
        (
            &register.register,
            Rect::from_centre(centre, Size { width, height }),
        )
    })
}

/// Lists the shapes and the values, which no pointer may cross.
fn list_parts<'a>(scene: &'a Scene, arrangement: &'a Arrangement) -> impl Iterator<Item = Rect> {
    scene.cast.actors().flat_map(move |actor| {
        let values = value_rects(scene, actor, arrangement).map(|(_, rect)| rect);
        values.chain([shape_rect(actor, arrangement)])
    })
}

/// Returns the area that a callout points at in an actor, unless that is in a diagram.
fn target_rect(
    scene: &Scene,
    callout: &Callout,
    actor: Actor,
    space: &PlacementArea<'_>,
) -> Option<Rect> {
    let arrangement = space.arrangement;
    let Some(register) = (callout.register.as_ref()).filter(|_| arrangement.card(actor).is_shape)
    else {
        return Some(shape_rect(actor, arrangement));
    };
    let mut values = value_rects(scene, actor, arrangement);
    values.find_map(|(name, rect)| (name == register).then_some(rect))
}

/// Returns the ends of a pointer. It begins inside the plate, which hides its base.
fn pointer_ends(plate: Rect, target: Rect) -> [Point; 2] {
    let inner = Rect {
        width: plate.width - plate.height,
        height: 0,
        ..plate
    };
    nearest_points(inner, target)
}

/// Returns the point of each rectangle at which a pointer from the first to the second ends.
fn nearest_points(plate: Rect, target: Rect) -> [Point; 2] {
    let clamp = |it: Point, to: Rect| {
        point(
            it.x.clamp(to.left(), to.right()),
            it.y.clamp(to.top(), to.bottom()),
        )
    };
    let start = clamp(target.centre(), plate);
    [start, clamp(start, target)]
}

fn draw_callout(text: &str, plate: Rect, targets: &[Rect], letter: i32) -> Group {
    let mut group = Group::new().set(
        "class",
        match text.chars().next() {
            Some('✕') => "callout bad",
            Some('✓') => "callout good",
            _ => "callout",
        },
    );
    for target in targets {
        let [base, tip] = pointer_ends(plate, *target);
        let direction = tip.minus(base);
        let [left, right] = [1, -1].map(|side| {
            let across = point(side * direction.y, -side * direction.x);
            base.towards(base.plus(across), letter / 2)
        });
        let corners = [tip, left, right].map(|it| format!("{} {}", it.x, it.y));
        let pointer = Path::new().set("class", "backing");
        group = group.add(pointer.set("d", format!("M{}z", corners.join("L"))));
    }
    let text = Text::new(text).set("x", plate.x).set("y", plate.y);
    group
        .set("font-size", letter)
        .add(draw_rounded_rect("backing", plate, letter * 2 / 5))
        .add(text.set("dy", ".35em"))
}
