//! Tests the rows into which a low picture puts its crowded roles, and the arrows between them.

use crate::pictures::colours::make_deck;
use std::sync::Arc;
use synod::draw::frame::Frame;
use synod::draw::frame::occupied::Occupied;
use synod::draw::geometry::Rect;
use synod::draw::layout::Layout;
use synod::draw::layout::viewport::{Viewport, WIDE};
use synod::draw::parts::drawing::Drawing;
use synod::draw::storyboard::Storyboard;
use synod::site::content::load_for_export;

const PROTOCOL: &str = r#"role proposer
    serial  = number(self)  "serial"
    answers = 0             "answers"
    asked   = no or yes     "asked"
    action ask by hand
        when asked = no
        asked = yes
        send ask(serial) to acceptors
    on agree()
        answers = answers + 1
    on refuse()
        serial = 4

role acceptor
    highest = 2 if number(self) = 2 else 0  "highest serial"
    vote    = none                          "voted for"
    on ask(serial) from p
        when serial > highest
        highest = serial
        send agree() to p
    on ask(serial) from p
        send refuse() to p
"#;

const SCENE: &str = r#"[scene.a]
protocol = "p"
cast = { proposer = 3, acceptor = 3 }
drive = "auto"
refusals = ["refuse"]
dead = ["acceptor 1"]
[[scene.a.story]]
say = "One refuses."
do = ["proposer 1", "acceptor 3 gets ask", "acceptor 2 gets ask"]
arrows = ["agree", "refuse"]
"#;

fn place_story() -> (Occupied, Arc<Layout>) {
    let inputs = make_deck(PROTOCOL, SCENE, "");
    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    let scene = &content.scenes[0];
    let storyboard = Storyboard::alone(scene, &content.looks);
    let (width, height) = (640, 220);
    let layout = storyboard.layout(Viewport {
        width,
        height,
        ..WIDE
    });
    let drawing = Drawing::new(&scene.picture, &content.looks, &layout);
    let occupied = Frame::place(drawing, (&storyboard.key_frames()[0]).into()).occupied;
    (occupied, layout)
}

fn find_text(occupied: &Occupied, text: &str) -> Rect {
    let item = occupied.items.iter().find(|item| item.text == text);
    item.expect("it is in the picture").area
}

#[test]
fn the_tag_of_a_crashed_actor_is_inside_its_row() {
    let (occupied, layout) = place_story();
    let tag = find_text(&occupied, "crashed");
    assert!(layout.actor_rects().any(|row| row.contains(tag)), "{tag:?}");
}

#[test]
fn arrowheads_at_one_row_keep_apart() {
    let (occupied, layout) = place_story();
    let arrows = occupied.lines.iter().filter(|line| !line.is_faint);
    let tips = Vec::from_iter(arrows.filter_map(|arrow| arrow.points.last()));
    let [one, other] = tips[..] else {
        panic!("{tips:?}");
    };
    let arrowhead_width = layout.font().value_size * 2 / 3;
    assert!(
        one.x == other.x && (one.y - other.y).abs() >= arrowhead_width,
        "{tips:?}"
    );
}

#[test]
fn the_label_of_a_refusal_covers_no_other_arrow() {
    let (occupied, _) = place_story();
    let label = find_text(&occupied, "refuse");
    let arrows = occupied.lines.iter().filter(|line| !line.is_faint);
    assert!(arrows.filter(|arrow| arrow.crosses(label)).count() <= 1);
}
