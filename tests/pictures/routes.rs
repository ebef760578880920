//! Tests on random casts that every arrow joins its sender and its receiver, and nobody else.

use draw::frame::wires::shift_for_reply;
use draw::geometry::connection::smooth;
use draw::geometry::{Point, Rect, polyline};
use draw::layout::Layout;
use draw::layout::viewport::{BESIDE_PANEL, PRINT_FRAME, TALL, WIDE};
use draw::storyboard::Storyboard;
use scene::Picture;
use scene::cast::Actor;
use simulation::rng::SeededRng;
use support::reference_runs::parse_scenes;
use support::suite::quick_or_full;

const ROLES: [&str; 8] = [
    "web",
    "gateway",
    "db",
    "recommendations",
    "cache",
    "pod",
    "notifications",
    "ledger",
];
const VALUES: [&str; 3] = ["ok", "waiting", "connection pool exhausted"];
/// The greatest distance from the end of an arrow to its actor, in units.
const END_GAP_MAX: i32 = 14;

/// Writes a still picture, with or without a box, or a story, with or without `channels`.
fn write_scene(seed: u32) -> String {
    let mut rng = SeededRng::new([seed, 1, 2, 3]);
    let mut below = |bound: usize| rng.next_below(bound as u32) as usize;
    let is_story = seed % 4 >= 2;
    let mut roles = ROLES.to_vec();
    roles.rotate_left(below(8));
    roles.truncate(3 + below(6));

    let (mut cast, mut registers, mut wires) = (Vec::new(), Vec::new(), Vec::new());
    for (index, role) in roles.iter().enumerate() {
        cast.push(format!(
            "{role} = {}",
            [1, 1, 1, 1, 1, 1, 1, 2, 3, 5][below(10)]
        ));
        match VALUES.get(below(6)) {
            Some(value) if is_story => registers.push(format!("{role} = {{ state = '{value}' }}")),
            Some(value) => registers.push(format!("{role} = ['state {value}']")),
            None => {}
        }
        for _ in 0..index.min(1 + below(2)) {
            wires.push((roles[below(index)], role));
        }
    }

    let (cast, registers) = (cast.join(", "), registers.join(", "));
    let mut scene = format!("[scene.s]\ncast = {{ {cast} }}\nregisters = {{ {registers} }}\n");
    let channels = Vec::from_iter(wires.iter().map(|(from, to)| format!("{from} {to}")));
    let boxed = Vec::from_iter(roles.iter().skip(1).step_by(1 + below(3)).take(3));
    scene += &match seed % 4 {
        0 => format!("channels = {channels:?}\n"),
        1 => format!("channels = {channels:?}\ncluster = {{ title = 'ours', roles = {boxed:?} }}"),
        2 => String::new(),
        _ => format!("channels = {:?}\n", &channels[..channels.len() / 2]),
    };
    for (from, to) in wires.iter().filter(|_| is_story) {
        scene += &format!("[[scene.s.story]]\nsay = 'Next.'\ndo = '{from} 1 > {to}: get'\n");
    }
    scene
}

fn find_fault(line: &[Point], from: Actor, to: Actor, layout: &Layout) -> Option<String> {
    let body = |actor| layout.actor_rect_without_bubble(actor);
    for (end, actor) in [(line[0], from), (line[line.len() - 1], to)] {
        if body(actor).gap_to(Rect::from_point(end)) > END_GAP_MAX {
            return Some(format!("misses {actor:?}"));
        }
    }
    let mut others = layout.actors().filter(|actor| ![from, to].contains(actor));
    let third = others.find(|actor| polyline::crosses(line, body(*actor).grown(-1)))?;
    Some(format!("passes through {third:?}"))
}

fn list_faults(picture: &Picture, layout: &Layout) -> Vec<String> {
    let mut faults = Vec::new();
    for (one, other) in picture.connections().with_omitted() {
        for (from, to) in [(one, other), (other, one)] {
            let wire = layout.route(from, to);
            let reply = shift_for_reply(layout, &wire, [from, to], layout.font().value_size);
            for (kind, corners) in [("wire", wire), ("reply", reply)] {
                let fault = find_fault(&smooth(corners), from, to, layout);
                faults.extend(fault.map(|fault| format!("{kind} {from:?} > {to:?} {fault}")));
            }
        }
    }

    for (index, actor) in layout.actors().enumerate() {
        let area = layout.actor_rect(actor);
        let mut earlier = layout.actor_rects().take(index);
        if earlier.any(|other| other.overlaps(area, 0)) {
            faults.push(format!("{actor:?} overlaps another card"));
        }
        if let (Some(cluster), Some(boxed)) = (picture.cluster(), layout.cluster())
            && picture.shows_system()
            && cluster.roles.contains(&actor.role) != boxed.overlaps(area, 0)
        {
            faults.push(format!("{actor:?} is on the wrong side of the box"));
        }
    }
    faults
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn arrows_join_their_actors_and_pass_through_nobody_else() {
    let mut failures = Vec::new();
    for seed in 0..quick_or_full(80, 400) {
        let text = write_scene(seed);
        let scene = &parse_scenes("en", &[], text.as_bytes())["s"];
        for viewport in [WIDE, BESIDE_PANEL, TALL, PRINT_FRAME] {
            let layout = Storyboard::alone(scene, &Default::default()).layout(viewport);
            if let Some(fault) = list_faults(&scene.picture, &layout).first() {
                failures.push(format!(
                    "seed {seed}, {} wide: {fault}\n{text}",
                    viewport.width
                ));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
