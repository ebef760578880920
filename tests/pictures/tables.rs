//! Tests the rows into which a low picture puts its crowded roles, and the arrows between them.

use crate::course::lessons::shared_content;
use crate::pictures::colours::make_deck;
use draw::frame::Frame;
use draw::frame::occupied::Occupied;
use draw::geometry::Rect;
use draw::layout::Layout;
use draw::layout::viewport::{TALL, Viewport, WIDE};
use draw::parts::drawing::Drawing;
use draw::storyboard::Storyboard;
use generator::site::content::load_for_export;
use std::sync::Arc;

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
fn the_tab_of_a_crashed_actor_is_on_the_upper_edge_of_its_row() {
    let (occupied, layout) = place_story();
    let tag = find_text(&occupied, "crashed");
    let rows = Vec::from_iter(layout.actor_rects().filter(|row| row.overlaps(tag, 0)));
    assert!(
        matches!(rows[..], [row] if tag.top() < row.top()),
        "{tag:?}, {rows:?}"
    );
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

/// Lays out the last two slides of Paxos. Each comes with the cards of its four lanes.
fn arrange_large_clusters(viewport: Viewport) -> [(Arc<Layout>, Vec<Vec<Rect>>); 2] {
    let paxos = shared_content("paxos");
    ["large", "automatic"].map(|name| {
        let mut scenes = paxos.scenes.iter();
        let scene = scenes.find(|scene| scene.parsed.name == name);
        let layout = Storyboard::alone(scene.expect("it exists"), &paxos.looks).layout(viewport);
        let actors = Vec::from_iter(layout.actors());
        let lanes = actors.chunk_by(|one, next| one.role == next.role);
        let cards = lanes.map(|lane| lane.iter().map(|it| layout.actor_rect(*it)).collect());
        let cards = cards.collect();
        (layout, cards)
    })
}

#[test]
fn a_large_cluster_is_a_table_only_if_it_is_low_and_most_room_is_where_most_wires_cross() {
    for (height, is_table) in [(240, true), (260, true), (390, false), (456, false)] {
        for (layout, lanes) in arrange_large_clusters(Viewport { height, ..WIDE }) {
            let headers = Vec::from_iter(layout.shapes().headers());
            assert_eq!(headers.len() >= 7, is_table, "{height}: {headers:?}");

            for [one, next] in headers.array_windows() {
                assert!(one.gap_to(*next) >= 12, "{one:?}, {next:?}");
            }
            for (card, lane) in layout.cards().iter().zip(&lanes).skip(1) {
                for slot in card.slots.iter().filter(|slot| slot.name.is_none()) {
                    let x = lane[0].x + slot.value.x;
                    assert!(headers.iter().any(|header| header.x == x), "{x}");
                }
            }

            let [before, busy, after] = [0, 1, 2].map(|it| lanes[it][0].gap_to(lanes[it + 1][0]));
            assert!(busy > before.max(after), "{before}, {busy}, {after}");
        }
    }
}

#[test]
fn a_large_cluster_fits_on_a_phone_with_its_cards_in_columns() {
    for (layout, lanes) in arrange_large_clusters(TALL) {
        let size = layout.size();
        assert!(size.width == TALL.width && size.height <= 440, "{size:?}");
        let columns = |lane: &[Rect]| Vec::from_iter(lane.iter().map(|it| (it.x, it.width)));
        assert_eq!(columns(&lanes[1]), columns(&lanes[2]));
        assert_eq!(columns(&lanes[1]), columns(&lanes[3]));
    }
}
