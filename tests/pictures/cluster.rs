//! Tests the wires, arrows, bands and verdicts of pictures with several actors in each role.

use crate::pictures::colours::make_deck;
use draw::frame::Frame;
use draw::frame::occupied::{Line, Occupied};
use draw::geometry::{Rect, polyline};
use draw::layout::Layout;
use draw::layout::viewport::{TALL, Viewport, WIDE};
use draw::parts::drawing::Drawing;
use draw::storyboard::Storyboard;
use generator::site::content::load_for_export;
use std::sync::Arc;
use support::deck::try_build;

/// Voters answer a chair, who tells the clerks. A clerk that is clicked disagrees, and asks again.
const VOTE: &str = "role chair\n    votes = {}  \"votes {count(votes)}/2\"\n    \
    action ask by hand\n        when votes = {}\n        send ask() to voters\n    \
    on yes() from v\n        add v to votes\n        if count(votes) = 3\n            \
    send result() to clerks\n\
    role voter\n    asked = 0  \"asked\"\n    \
    on ask() from c\n        asked = 1\n        send yes() to c\n    on recount()\n        asked = 2\n\
    role clerk\n    noted = 0  \"noted\"\n    on result()\n        noted = 1\n    \
    action doubt by hand\n        when noted = 0\n        noted = 2\n        send recount() to voters\n\
    judge same \"\" else \"split\"\n    all a, b in clerks: a.noted = b.noted\n";

/// Returns the end of a story of one sentence with these keys, in a viewport.
fn place(keys: &str, viewport: Viewport) -> (Occupied, Arc<Layout>) {
    let scene = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ chair = 3, voter = 3, clerk = 3 }}\n\
         drive = \"auto\"\nstory = [{{ say = \"They vote.\", {keys} }}]\n"
    );
    let inputs = make_deck(VOTE, &scene, "");
    let (site, messages) = try_build(&inputs);
    assert!(site.is_some(), "{messages}");

    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    let scene = &content.scenes[0];
    let storyboard = Storyboard::alone(scene, &content.looks);
    let layout = storyboard.layout(viewport);
    let drawing = Drawing::new(&scene.picture, &content.looks, &layout);
    let frame = Frame::place(drawing, (&storyboard.key_frames()[0]).into());
    (frame.occupied, layout)
}

fn solid_lines(occupied: &Occupied) -> Vec<&Line> {
    Vec::from_iter(occupied.lines.iter().filter(|line| !line.is_faint))
}

fn area_of(occupied: &Occupied, text: &str) -> Rect {
    let mut items = occupied.items.iter();
    let item = items.find(|item| item.text == text);
    item.unwrap_or_else(|| panic!("“{text}” has no place")).area
}

const ANSWERS: &str = r#"do = "chair 1", until = "rest", arrows = "yes""#;

#[test]
fn one_line_around_the_cards_stands_for_the_wires_that_skip_a_lane() {
    let (occupied, layout) = place(ANSWERS, WIDE);
    let [line] = &layout.bundle().lines[..] else {
        panic!("{:?}", layout.bundle());
    };
    assert!(
        !layout
            .actor_rects()
            .any(|card| polyline::crosses(line, card))
    );

    let mut idle = occupied.lines.iter().filter(|line| line.is_faint);
    assert!(idle.all(|wire| wire.points.len() == 2), "none has a branch");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn arrowheads_at_one_card_are_apart_and_their_label_covers_no_other() {
    for viewport in [WIDE, TALL] {
        let (occupied, layout) = place(ANSWERS, viewport);
        let arrows = solid_lines(&occupied);

        // A heading may cut an arrow into two lines.
        let chair = layout.actor_rects().next().expect("it is the first");
        let ends = arrows.iter().filter_map(|arrow| arrow.points.last());
        let mut tips = Vec::from_iter(ends.map(|tip| Rect::from_point(*tip)));
        tips.retain(|tip| chair.gap_to(*tip) < 5);
        assert_eq!(tips.len(), 3, "{arrows:?}");
        for (one, other) in [(0, 1), (1, 2), (0, 2)] {
            let head_width = layout.font().value_size * 3 / 4;
            assert!(tips[one].gap_to(tips[other]) >= head_width, "{tips:?}");
        }

        let label = area_of(&occupied, "yes");
        let n_covered = arrows.iter().filter(|it| it.crosses(label)).count();
        assert!(n_covered <= 1, "{label:?}, {arrows:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn bands_that_share_an_actor_overlap_there_and_their_names_keep_clear() {
    let keys = r#"do = "chair 1", until = "rest", arrows = [], callouts = { "voter 1, voter 2" = "old", "voter 2, voter 3" = "new" }"#;
    for viewport in [WIDE, TALL] {
        let (occupied, layout) = place(keys, viewport);
        let [old, new] = Vec::from_iter(occupied.bands.iter().map(|band| band.area))[..] else {
            panic!("{:?}", occupied.bands);
        };
        let voters = layout.actor_rects().skip(3).take(3);
        let held = voters.map(|card| [old, new].map(|band| band.contains(card)));
        assert_eq!(
            Vec::from_iter(held),
            [[true, false], [true, true], [false, true]]
        );

        assert!(old.contains(area_of(&occupied, "old")) && new.contains(area_of(&occupied, "new")));
        assert!(!area_of(&occupied, "old").overlaps(new, 0));
        assert!(!area_of(&occupied, "new").overlaps(old, 0));
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_callout_on_one_row_of_the_lanes_is_a_band_across_them() {
    let keys = r#"do = "chair 1", until = "rest", arrows = [], callouts = { "chair 1, voter 1, clerk 1" = "one" }"#;
    for viewport in [WIDE, TALL] {
        let (occupied, layout) = place(keys, viewport);
        let band = occupied.bands[0].area;
        for actor in layout.actors() {
            let card = layout.whole_rect(actor);
            let is_member = actor.number == 1;
            assert_eq!(
                [band.contains(card), band.overlaps(card, 0)],
                [is_member; 2]
            );
        }
        assert!(band.contains(area_of(&occupied, "one")));
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_callout_does_not_lie_between_two_cards() {
    for number in 1..=3 {
        let keys = format!(r#"{ANSWERS}, callouts = {{ "chair {number}: votes" = "✓ won" }}"#);
        for viewport in [WIDE, TALL] {
            let (occupied, layout) = place(&keys, viewport);
            let chairs = layout.actor_rects().take(3).reduce(Rect::union);
            let callout = area_of(&occupied, "✓ won");
            assert!(!chairs.expect("there are three").overlaps(callout, 0));
        }
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_verdict_stands_on_the_band_of_those_who_disagree() {
    let keys = r#"do = "clerk 1", until = "rest", arrows = []"#;
    for viewport in [WIDE, TALL] {
        let (occupied, layout) = place(keys, viewport);
        let verdict = area_of(&occupied, "≠ split");
        assert!(
            occupied
                .bands
                .iter()
                .any(|band| band.area.contains(verdict))
        );

        let nearest = layout
            .actors()
            .min_by_key(|it| layout.whole_rect(*it).gap_to(verdict));
        assert_eq!(
            nearest.map(|it| it.role),
            layout.actors().last().map(|it| it.role)
        );
    }
}
