//! Draws the callouts of a still picture, each at the nearest free place beside what it is about.
//!
//! `web/player/draw/callouts.js` draws them while a page plays. It can measure the picture, and so
//! also finds room among values, and in diagrams.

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

/// How many places are tried to each side, half a letter apart.
const STEPS: (i32, i32) = (30, 12);
/// The number of points at which the line of a message is kept free.
const SAMPLES_PER_LINE: i32 = 16;

/// Draws those callouts that have room, and adds them to the obstacles in `space`.
pub(super) fn draw_callouts(
    scene: &Scene,
    callouts: &[Callout],
    flights: &[Flight],
    space: &mut PlacementArea<'_>,
) -> Group {
    let letter = space.arrangement.font.label_font_size();
    let lines = flights.iter().map(|it| space.course(it.from, it.to, 0));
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
        let targets: Vec<Rect> = targets.collect();
        let size = Size {
            width: measure::bold_text_width(&callout.text, letter) + letter,
            height: letter * 8 / 5,
        };
        let distance = |plate: &Rect| -> i32 {
            let gaps = targets.iter().map(|it| {
                let [from, to] = nearest_points(*plate, *it);
                from.distance_to(to)
            });
            let first = targets[0].centre();
            4 * gaps.sum::<i32>() + plate.centre().distance_to(first)
        };
        let offsets = (-STEPS.0..=STEPS.0)
            .flat_map(|right| (-STEPS.1..=STEPS.1).map(move |down| (right, down)));
        let places = offsets.map(|(right, down)| {
            let offset = point(right * letter / 2, down * letter / 2);
            Rect::from_centre(targets[0].centre().plus(offset), size)
        });
        let is_free = |plate: &Rect| {
            let mut nearby = on_lines.iter().chain(&targets);
            space.is_unobstructed(*plate) && !nearby.any(|it| plate.overlaps(*it, letter * 2 / 3))
        };
        if let Some(plate) = places.filter(is_free).min_by_key(distance) {
            space.names.push(plate);
            group = group.add(draw_callout(&callout.text, plate, &targets, letter));
        }
    }
    group
}

/// Returns the area of the value that a callout points at in an actor, or else that of its shape.
fn target_rect(scene: &Scene, callout: &Callout, actor: Actor, space: &PlacementArea<'_>) -> Rect {
    let arrangement = space.arrangement;
    let card = arrangement.card(actor);
    let mut slots = card.slots.iter().zip(scene.visible_registers(actor));
    let found = slots.find(|(_, (_, it))| Some(&it.register) == callout.register.as_ref());
    match found {
        _ if !card.is_shape => arrangement.actor_rect_without_bubble(actor),
        Some((slot, (_, register))) => {
            let [width, height] = [value_width_percent(register), 136]
                .map(|it| arrangement.font.percent_of_value_size(it));
            let centre = arrangement.actor_rects[&actor].centre().plus(slot.value);
            Rect::from_centre(centre, Size { width, height })
        }
        None => Rect::from_centre(
            arrangement.shape_centre(actor),
            Size::square(2 * card.radius),
        ),
    }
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
    // A pointer begins inside the plate, which hides its base.
    let inner = Rect {
        width: plate.width - plate.height,
        height: 0,
        ..plate
    };
    for target in targets {
        let [base, tip] = nearest_points(inner, *target);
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
