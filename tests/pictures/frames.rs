//! Tests that nothing covers anything, at the end of every sentence of every lesson.

use crate::course::lessons::{deck_folders, shared_bank_content, shared_content};
use crate::pictures::colours::make_deck;
use draw::frame::Frame;
use draw::frame::occupied::{Item, ItemKind, Occupied};
use draw::frame::placer::Layer;
use draw::geometry::Rect;
use draw::layout::Layout;
use draw::layout::viewport::{BESIDE_PANEL, PRINT_FRAME, TALL, WIDE};
use draw::parts::drawing::Drawing;
use draw::storyboard::{Storyboard, Storyboards};
use generator::site::content::Content;
use generator::site::content::load_for_export;
use scene::cast::Actor;
use scene::picture::frames::moment::Moment;
use std::sync::Arc;
use support::deck::try_build;

/// The widest gap between a label and its pointer.
const LINE_GAP_MAX: i32 = 8;

/// Describes each text that another text, a shape or a token covers, and each that a line strikes
/// through.
fn list_faults(Occupied { items, lines, .. }: &Occupied) -> Vec<String> {
    let mut faults = Vec::new();
    let texts: Vec<&Item> = items.iter().filter(|it| it.kind.has_words()).collect();
    for (index, Item { area, kind, text }) in texts.iter().enumerate() {
        let covered = (texts[..index].iter()).filter(|it| it.area.overlaps(*area, -1));
        faults.extend(covered.map(|it| format!("“{text}” covers “{}”", it.text)));
        let shapes = items.iter().filter(|item| item.kind == ItemKind::Shape);
        for shape in shapes.filter(|shape| shape.area.overlaps(*area, -1)) {
            faults.push(format!("the shape “{}” covers “{text}”", shape.text));
        }
        if *kind == ItemKind::Text && lines.iter().any(|it| it.crosses(area.grown(-1))) {
            faults.push(format!("a line strikes through “{text}”"));
        }
    }
    faults
}

/// Describes each text that the frame of a value touches, and each value with two frames.
fn list_frame_faults(occupied: &Occupied) -> Vec<String> {
    let mut faults = Vec::new();
    for (index, frame) in occupied.value_frames.iter().enumerate() {
        for Item { area, kind, text } in &occupied.items {
            if *kind != ItemKind::Text || !frame.overlaps(*area, 0) {
                continue;
            }

            // The area of a chip or a list includes its padding, so a frame follows its edge.
            let is_on_chip = (frame.y, frame.height) == (area.y, area.height);
            let is_on_edge = is_on_chip && area.grown(1).contains(*frame);
            if !is_on_edge && !frame.contains(area.grown(1)) {
                faults.push(format!("a frame touches “{text}”: {frame:?}, {area:?}"));
            }
            let mut earlier = occupied.value_frames[..index].iter();
            if earlier.any(|other| other.contains(*area)) {
                faults.push(format!("“{text}” has two frames"));
            }
        }
    }
    faults
}

/// Describes each text that the ring of a shape or the border of a card touches.
fn list_outline_faults(occupied: &Occupied, layout: &Layout) -> Vec<String> {
    let mut faults = Vec::new();
    let actors = layout.actors();
    for actor in actors.filter(|actor| layout.card(*actor).is_shape) {
        let ring = layout.ring_rect(actor);
        let border = layout.whole_rect(actor);
        let mut panels = layout.shapes().panels().iter();
        let has_border = layout.card(actor).has_border || panels.any(|panel| *panel == border);

        for Item { area, kind, text } in &occupied.items {
            if *kind != ItemKind::Text {
                continue;
            }
            let gap = area.nearest_to(ring.centre()) - ring.centre();
            let touches_ring = match layout.card(actor).name {
                Some(_) => ring.overlaps(*area, 1) && !ring.contains(area.grown(1)),
                None => gap.x.pow(2) + gap.y.pow(2) <= (ring.width / 2).pow(2),
            };
            if touches_ring {
                faults.push(format!("a ring touches “{text}”: {ring:?}, {area:?}"));
            }
            if has_border && border.overlaps(*area, 1) && !border.contains(area.grown(1)) {
                faults.push(format!("a border touches “{text}”: {border:?}, {area:?}"));
            }
        }
    }
    faults
}

/// Describes each callout that stands on an empty cell, where it would look like an entry.
fn list_callouts_on_cells(occupied: &Occupied, moment: Moment<'_>) -> Vec<String> {
    let mut faults = Vec::new();
    for Item { area, text, .. } in &occupied.items {
        let is_callout = moment.overlay.callouts.iter().any(|it| it.text == *text);
        if is_callout && occupied.empty_cells.iter().any(|it| it.overlaps(*area, 0)) {
            faults.push(format!("“{text}” stands on a cell"));
        }
    }
    faults
}

/// Describes each callout or name of a set that runs on from a heading, is nearer to other actors
/// than to its own or to its line, or is outside its band.
fn list_stray_labels(occupied: &Occupied, layout: &Layout, moment: Moment<'_>) -> Vec<String> {
    let callouts = moment.overlay.callouts.iter();
    let callouts = callouts.map(|it| (&it.text, &it.actors, it.register.is_none()));
    let sets = moment.overlay.outlines.iter();
    let labels: Vec<_> = callouts
        .chain(sets.map(|it| (&it.label, &it.members, true)))
        .collect();

    let mut faults = Vec::new();
    for Item { area, kind, text } in &occupied.items {
        let named: Vec<_> = labels.iter().filter(|it| it.0 == text).collect();
        if *kind != ItemKind::Plate || named.is_empty() {
            continue;
        }
        if occupied.continues_heading(*area) {
            faults.push(format!("“{text}” runs on from a heading"));
        }

        let mut lines = occupied.lines.iter().filter(|line| !line.is_faint);
        if lines.any(|line| line.crosses(area.grown(LINE_GAP_MAX))) {
            continue;
        }
        let is_own = |actor: &Actor| named.iter().any(|it| it.1.contains(actor));
        let gap_to = |actor: Actor| layout.whole_rect(actor).gap_to(*area);
        let own_gap = layout.actors().filter(is_own).map(gap_to).min();
        // The cells of a grid need not be near their actors.
        let is_at_value = named.iter().any(|it| !it.2);
        if !is_at_value && own_gap > layout.actors().map(gap_to).min() {
            faults.push(format!("“{text}” is nearer to another actor"));
        }
        let mut bands = occupied.bands.iter();
        let band = bands.find(|band| named.iter().any(|it| *it.1 == band.members));
        if named.len() == 1 && band.is_some_and(|band| !band.area.grown(1).contains(*area)) {
            faults.push(format!("“{text}” is outside its band"));
        }
    }
    faults
}

/// Returns the faults of a deck, and the number of its frames and of those with notes.
fn check_deck(content: &Content) -> (Vec<String>, [[usize; 2]; 4]) {
    let (mut faults, mut counts) = (Vec::new(), [[0; 2]; 4]);
    let deck = content.deck.as_ref().expect("it is valid");
    let storyboards = Storyboards::new(deck.scene_names(), &content.scenes, &content.looks);

    for storyboard in storyboards.all().iter().map(Storyboard::for_paper) {
        let scene = storyboard.scene();
        if scene.parsed.algorithm().is_some() {
            continue;
        }
        let opening = scene.opening_moment();
        let key_frames: Vec<_> = storyboard
            .key_frames()
            .iter()
            .chain(storyboard.preview())
            .collect();

        for (viewport, counts) in [WIDE, BESIDE_PANEL, TALL, PRINT_FRAME]
            .iter()
            .zip(&mut counts)
        {
            let arrangement = storyboard.layout(*viewport);
            let moments = [opening.moment()].into_iter();
            for (number, moment) in moments
                .chain(key_frames.iter().copied().map(Moment::from))
                .enumerate()
            {
                let drawing = Drawing::new(&scene.picture, &content.looks, &arrangement);
                let frame = Frame::place(drawing, moment);
                let mut found = list_faults(&frame.occupied);
                found.extend(list_frame_faults(&frame.occupied));
                found.extend(list_outline_faults(&frame.occupied, &arrangement));
                found.extend(list_callouts_on_cells(&frame.occupied, moment));
                found.extend(list_stray_labels(&frame.occupied, &arrangement, moment));
                let is_written = |text: &str| {
                    let mut items = frame.occupied.items.iter();
                    items.any(|it| it.kind == ItemKind::Plate && it.text.ends_with(text))
                };
                let lost = (moment.overlay.callouts.iter()).filter(|it| !is_written(&it.text));
                found.extend(lost.map(|it| format!("“{}” is lost", it.text)));

                let place = format!(
                    "{}, sentence {number}, {} wide",
                    scene.parsed.name, viewport.width
                );
                faults.extend(found.iter().map(|it| format!("{place}: {it}")));
                counts[0] += 1;
                counts[1] += usize::from(frame.layers.contains_key(&Layer::Notes));
            }
        }
    }
    (faults, counts)
}

/// Returns the opening of a scene of peers on a phone, with its layout.
fn place_on_phone(keys: &str) -> (Occupied, Arc<Layout>) {
    let peers = "role peer\n    heard = {}\n    vote = 0  \"vote\"\n    \
        action greet by hand\n        when vote = 0\n        vote = 1\n        \
        send hello() to peers\n    on hello() from p\n        add p to heard\n";
    let scene = format!("[scene.a]\nprotocol = \"p\"\ncast = {{ peer = 3 }}\n{keys}\n");
    let inputs = make_deck(peers, &scene, "");
    let (site, messages) = try_build(&inputs);
    assert!(site.is_some(), "{messages}");
    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    let scene = &content.scenes[0];
    let layout = Storyboard::alone(scene, &content.looks).layout(TALL);
    let drawing = Drawing::new(&scene.picture, &content.looks, &layout);
    let frame = Frame::place(drawing, scene.opening_moment().moment());
    (frame.occupied, layout)
}

#[test]
fn a_callout_on_two_actors_of_a_circle_has_one_straight_line() {
    let (occupied, _) = place_on_phone("callouts = { \"peer 1, peer 3\" = \"a tie\" }");
    let lines: Vec<_> = occupied.lines.iter().filter(|it| !it.is_faint).collect();
    let words = occupied.items.iter().find(|it| it.text == "a tie");
    assert!(lines.len() == 1 && lines[0].points.len() == 2, "{lines:?}");
    assert!(lines[0].crosses(words.expect("it has a place").area));
}

#[test]
fn a_circle_on_a_phone_has_room_for_two_halos() {
    let (occupied, layout) = place_on_phone("outline = [\"heard\"]");
    // The page has a margin at each side, but none above and below.
    let visible = Rect {
        width: occupied.bounds.width + 12,
        ..occupied.bounds
    };
    for actor in layout.actors() {
        let halo = layout.whole_rect(actor).grown(12);
        assert!(visible.contains(halo), "{halo:?}, {visible:?}");
    }
}

#[test]
fn a_token_on_a_text_is_a_fault() {
    let content = shared_bank_content();
    let scene = &content.scenes[1];
    let arrangement = Storyboard::alone(scene, &content.looks).layout(WIDE);
    let drawing = Drawing::new(&scene.picture, &content.looks, &arrangement);
    let mut occupied = Frame::place(drawing, scene.opening_moment().moment()).occupied;
    assert!(list_faults(&occupied).is_empty());

    let token = Item {
        kind: ItemKind::Shape,
        text: "token".into(),
        ..occupied.items[0].clone()
    };
    occupied.items.push(token);
    assert_eq!(
        list_faults(&occupied),
        ["the shape “token” covers “Client”"]
    );
}

#[test]
fn a_text_on_a_ring_or_a_border_is_a_fault() {
    let content = shared_bank_content();
    let scene = &content.scenes[1];
    let layout = Storyboard::alone(scene, &content.looks).layout(WIDE);
    let opening = scene.opening_moment();
    let drawing = Drawing::new(&scene.picture, &content.looks, &layout);
    let mut occupied = Frame::place(drawing, opening.moment()).occupied;
    assert!(list_outline_faults(&occupied, &layout).is_empty());

    let server = scene
        .picture
        .cast()
        .actors()
        .last()
        .expect("it has a server");
    for (outline, fault) in [
        (layout.ring_rect(server), "a ring touches"),
        (layout.whole_rect(server), "a border touches"),
    ] {
        occupied.items[0].area = Rect {
            y: outline.top(),
            height: 2,
            ..outline
        };
        let faults = list_outline_faults(&occupied, &layout);
        assert!(faults.concat().starts_with(fault), "{faults:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "draws the whole course: tests/run")]
fn no_text_of_a_lesson_is_covered_struck_through_or_lost() {
    let folders = deck_folders();
    let (mut faults, mut counts) = (Vec::new(), [[0; 2]; 4]);
    for name in folders.into_keys() {
        let (own, more) = check_deck(shared_content(&name));
        faults.extend(own.iter().map(|it| format!("{name}/{it}")));
        for (sum, count) in counts
            .as_flattened_mut()
            .iter_mut()
            .zip(more.as_flattened())
        {
            *sum += count;
        }
    }
    // Where there is no room at all, a label takes any free place. That has to stay rare.
    let is_stray = |it: &String| it.ends_with("its band") || it.ends_with("another actor");
    let (strays, faults): (Vec<_>, Vec<_>) = faults.into_iter().partition(is_stray);
    assert!(strays.len() <= 12, "{}", strays.join("\n"));
    println!("frames and those with notes: {counts:?}");
    assert!(
        faults.is_empty(),
        "{} faults:\n{}",
        faults.len(),
        faults.join("\n")
    );
    // Notes are the last resort, so a slide should hardly need any.
    let [n_frames, n_with_notes] = counts[0];
    assert!(
        n_frames > 2000 && n_with_notes < n_frames / 100,
        "{counts:?}"
    );
}
