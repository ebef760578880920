//! Tests the rules of the layout: its sizes, neighbouring slides, wires and the names in a picture.

use crate::course::lessons::{read_clean_content, shared_content};
use crate::pages::markup::bank_deck;
use crate::pictures::colours::{KITCHEN, kitchen, make_deck, pictures};
use draw::layout::Layout;
use draw::layout::viewport::{TALL, Viewport, WIDE};
use draw::storyboard::{Storyboard, Storyboards};
use generator::site::content::load_for_export;
use scene::Scene;
use std::sync::Arc;
use support::deck::{build_or_panic, page_html, try_build};

/// Lays out scenes as if consecutive slides showed them.
fn arrange_neighbours(scenes: &[Scene], viewport: Viewport) -> Vec<Arc<Layout>> {
    let looks = Default::default();
    let names = scenes.iter().map(|scene| Some(scene.parsed.name.as_str()));
    let storyboards = Storyboards::new(names, scenes, &looks);
    storyboards
        .all()
        .iter()
        .map(|storyboard| storyboard.layout(viewport))
        .collect()
}

fn parse_scenes(scenes: &str) -> Vec<Scene> {
    let inputs = make_deck("", scenes, "");
    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    content.scenes
}

#[test]
fn the_last_paxos_slides_keep_their_size_and_no_wire_touches_a_card() {
    let bank = read_clean_content("bank", &bank_deck());
    let paxos = shared_content("paxos");
    for (deck, name, size) in [
        (&bank, "large", 18),
        (&bank, "automatic", 17),
        (paxos, "large", 18),
        (paxos, "automatic", 18),
    ] {
        let mut scenes = deck.scenes.iter();
        let scene = scenes
            .find(|scene| scene.parsed.name == name)
            .expect("it exists");
        let looks = Default::default();
        let storyboard = Storyboard::alone(scene, &looks);
        assert!(storyboard.value_font_size_px() >= size, "{name}");

        let arrangement = storyboard.layout(WIDE);
        // In a window of 1366 by 650 pixels, the picture is 1250 wide.
        let on_laptop = |units: i32| f64::from(units * 1250) / f64::from(arrangement.size().width);
        assert!(on_laptop(arrangement.font().value_size) >= 16.5, "{name}");
        for card in arrangement.cards() {
            // A tenth of the radius is left for the ring.
            assert!(on_laptop(2 * card.radius) * 0.9 >= 44.0, "{name}: {card:?}");
        }
        let on_phone = storyboard.layout(TALL).size();
        assert!(
            on_phone.width == TALL.width && on_phone.height <= 450,
            "{name}: {on_phone:?}"
        );

        for piece in arrangement
            .connections()
            .iter()
            .flat_map(|wire| wire.corners.windows(2))
        {
            for place in (0..=20).map(|step| piece[0].part_way(piece[1], step, 20)) {
                let mut cards = arrangement.actor_rects();
                assert!(
                    cards.all(|card| card.nearest_to(place) != place),
                    "{name}: {place:?}"
                );
            }
        }
    }
}

#[test]
fn neighbours_hold_still_unless_that_costs_two_sizes() {
    let scene = |name: &str, registers: &str| {
        format!(
            "[scene.{name}]\ncast = {{ guest = 1, cook = 2 }}\nregisters.cook = {{ {registers} }}\n"
        )
    };
    let six = ["a", "b", "c", "d", "e", "f"].map(|name| format!("{name} = \"mushroom soup\""));
    let scenes = parse_scenes(
        &[
            scene("a", "n = 1"),
            scene("b", "dish = \"soup\""),
            scene("c", &six.join(", ")),
        ]
        .concat(),
    );

    for viewport in [WIDE, TALL] {
        let [first, second] =
            [0, 1].map(|index| arrange_neighbours(&scenes, viewport).remove(index));
        for actor in scenes[0].picture.cast().actors() {
            assert_eq!(first.shape_centre(actor), second.shape_centre(actor));
        }
    }
    let sizes = [0, 1, 2].map(|index| {
        arrange_neighbours(&scenes, WIDE)
            .remove(index)
            .font()
            .value_size
    });
    assert!(matches!(sizes, [30, 30, ..=21]), "{sizes:?}");
}

#[test]
fn a_few_wires_are_in_every_printed_step_and_many_only_in_the_first() {
    // Two of the four are replaced by their arrows.
    for (n_cooks, expected) in [(2, [4, 2]), (5, [10, 0])] {
        let scene =
            kitchen("a", ["soup", "pie"], "").replace("cook = 2", &format!("cook = {n_cooks}"));
        let printed = pictures(
            &build_or_panic(&make_deck(KITCHEN, &scene, "")),
            "print.html",
        );
        let counts: Vec<usize> = printed
            .iter()
            .map(|svg| svg.matches("class=\"route ").count())
            .collect();
        assert_eq!(counts, expected);
    }
}

#[test]
fn numbered_labels_end_with_the_number_of_their_actor() {
    let deck = |name: &str| {
        make_deck(
            KITCHEN,
            &kitchen("a", ["soup", "pie"], &format!("numbered = [\"{name}\"]")),
            "",
        )
    };
    let page = page_html(&build_or_panic(&deck("guest.wants")), "index.html");
    assert!(page.contains(">wants 1<") && page.contains(">wants 2<"));

    let (site, messages) = try_build(&deck("want"));
    assert!(site.is_none() && messages.contains("`wants`"), "{messages}");
}

const PINGS: &str = r#"role shop
    sent = 0
    action ping by hand
        when sent < 20
        sent = sent + 1
        send ping() to servers as "ping {sent}"
role server
    seen = no or yes
    on ping()
        seen = yes
"#;

fn ping_scene(n_pings: usize) -> String {
    let story = "{ say = \"Ping.\", do = \"shop 1\", until = \"rest\" },".repeat(n_pings);
    format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ shop = 1, server = 1 }}\n\
             picture = \"lines\"\nstory = [{story}]\n"
    )
}

#[test]
fn each_printed_step_of_long_time_lines_has_its_own_arrow() {
    let printed = pictures(
        &build_or_panic(&make_deck(PINGS, &ping_scene(14), "")),
        "print.html",
    );
    assert_eq!(printed.len(), 15);
    for (number, svg) in printed.iter().enumerate().skip(1) {
        assert!(
            svg.contains(&format!(">ping {number}<")),
            "sentence {number}"
        );
    }
}

#[test]
fn lifelines_with_the_same_initial_get_a_second_letter() {
    let page = page_html(
        &build_or_panic(&make_deck(PINGS, &ping_scene(1), "")),
        "index.html",
    );
    assert!(page.contains(">Sh<") && page.contains(">Se<"));
}

#[test]
fn a_label_that_is_cut_gets_a_warning() {
    for (label, is_cut) in [("ping", false), ("POST /api/v2/orders/4217/payments", true)] {
        let mut deck = make_deck(&PINGS.replace("ping {sent}", label), &ping_scene(2), "");
        deck.extras.advice = true;
        let (site, messages) = try_build(&deck);
        assert!(site.is_some(), "{messages}");
        assert_eq!(
            messages.matches("`ping` is cut").count(),
            usize::from(is_cut),
            "{messages}"
        );
    }
}

#[test]
fn a_highlighted_role_keeps_its_colour() {
    let scene = "[scene.a]\ncast = { guest = 1, cook = 2 }\nlit = [\"cook\"]\n\
        registers = { cook = { dish = \"soup\" }, \"cook 2\" = { dish = \"pie\" } }\n";
    let page = page_html(&build_or_panic(&make_deck("", scene, "")), "index.html");
    let cooks: Vec<&str> = page
        .split('<')
        .filter(|tag| tag.contains("figure solid lit"))
        .collect();
    assert!(
        cooks.len() >= 2 && cooks.iter().all(|tag| !tag.contains("data-fill")),
        "{cooks:?}"
    );
}

#[test]
fn values_beside_their_names_end_at_the_same_edge() {
    let scenes = parse_scenes(
        "[scene.a]\ncast = { guest = 1, cook = 2 }\n\
         registers.cook = { pots = \"1\", dish = \"onion soup\" }\n",
    );
    let layout = arrange_neighbours(&scenes, WIDE).remove(0);
    let [short, long] = [0, 1].map(|index| {
        let slot = layout.cards()[1].slots[index];
        slot.value.x + slot.text_end.expect("it is beside its name")
    });
    assert!((short - long).abs() <= 1, "{short}, {long}");
}

#[test]
fn bare_shapes_are_centred_although_a_neighbour_has_cards() {
    let cast = "cast = { guest = 3, cook = 3 }";
    let scenes = parse_scenes(&format!(
        "[scene.a]\n{cast}\n[scene.b]\n{cast}\n[scene.c]\n{cast}\nregisters.cook = {{ n = 1 }}\n"
    ));
    for (Scene { picture, .. }, layout) in scenes.iter().zip(arrange_neighbours(&scenes, WIDE)) {
        let actors = picture.cast().actors();
        let sum: i32 = actors.map(|actor| layout.shape_centre(actor).x).sum();
        assert!((sum / 6).abs() <= 12, "{sum}");
    }
}

#[test]
fn slides_that_present_one_role_each_are_centred_and_have_names_beside_values() {
    let cast = "cast = { proposer = 3, acceptor = 3, learner = 3 }";
    let mut scenes = format!("[scene.roles]\n{cast}\n");
    for (role, register) in [
        ("proposer", "request"),
        ("acceptor", "voted for"),
        ("learner", "applies"),
    ] {
        scenes += &format!(
            "[scene.{role}]\n{cast}\nlit = [\"{role}\"]\n\
             registers.{role} = {{ \"{register}\" = \"add 10\" }}\n"
        );
    }
    let scenes = parse_scenes(&scenes);

    let mut places = Vec::new();
    for layout in arrange_neighbours(&scenes, WIDE) {
        for slot in layout.cards().iter().flat_map(|card| &card.slots) {
            assert_eq!(slot.name.map(|name| name.y), Some(slot.value.y));
        }
        let areas = layout.actor_rects();
        let all = areas.reduce(|all, area| all.union(area));
        assert!(all.is_some_and(|all| all.x.abs() <= 12), "{all:?}");
        let actors = layout.actors();
        places.push(Vec::from_iter(
            actors.map(|actor| layout.shape_centre(actor)),
        ));
    }
    places.dedup();
    assert_eq!(places.len(), 1, "the shapes hold still");
}

#[test]
fn a_shape_is_in_the_middle_of_its_card_and_a_tab_is_on_its_upper_edge() {
    for registers in ["", "a = 1", "a = 1, b = 2", "a = 1, b = 2, c = 3"] {
        for n_cooks in [1, 3] {
            let scenes = parse_scenes(&format!(
                "[scene.a]\ncast = {{ guest = 1, cook = {n_cooks} }}\ndead = [\"cook 1\"]\n\
                 registers.cook = {{ {registers} }}\n"
            ));
            for viewport in [WIDE, TALL] {
                let layout = arrange_neighbours(&scenes, viewport).remove(0);
                for card in layout.cards() {
                    assert!(card.has_border, "{card:?}");
                    assert!(card.badge.x == 0 || card.badge.y == 0, "{card:?}");
                }

                let cook = &layout.cards()[1];
                let above_edge = -cook.height / 2 - (cook.badge.y + cook.tag_offset.y);
                let half_tab = layout.font().value_size / 2;
                assert!((-1..half_tab).contains(&above_edge), "{cook:?}");
            }
        }
    }
}

#[test]
fn peers_that_are_alone_and_have_no_values_need_no_cards() {
    let scenes = parse_scenes("[scene.a]\ncast = { cook = 5 }\nchannels = [\"cook cook\"]\n");
    assert!(!arrange_neighbours(&scenes, WIDE)[0].cards()[0].has_border);
}

#[test]
fn spare_room_goes_to_the_shapes_but_not_to_the_font() {
    let scenes = parse_scenes(
        "[scene.a]\ncast = { guest = 1, cook = 3 }\nregisters.cook = { dish = \"soup\" }\n",
    );
    let [low, high] = [340, 456].map(|height| {
        let layout = arrange_neighbours(&scenes, Viewport { height, ..WIDE }).remove(0);
        (layout.font().value_size, layout.cards()[1].radius)
    });
    assert!(low.0 == high.0 && low.1 < high.1, "{low:?}, {high:?}");
}

#[test]
fn cards_are_in_the_middle_although_a_note_needs_one_margin() {
    let scenes = parse_scenes(
        "[scene.a]\ncast = { guest = 1, cook = 3 }\nregisters.cook = { dish = \"soup\" }\n\
         callouts = { cook = \"all of them disagree\" }\n",
    );
    let layout = arrange_neighbours(&scenes, WIDE).remove(0);
    let all = layout.actor_rects().reduce(|all, area| all.union(area));
    assert!(all.is_some_and(|all| all.x.abs() <= 2), "{all:?}");
}
