//! Tests which wires a still picture leaves out, and which have arrowheads.

use crate::course::lessons::shared_content;
use crate::pictures::colours::make_deck;
use draw::storyboard::Storyboard;
use std::collections::BTreeSet;
use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};

#[test]
fn a_still_has_no_wires_across_its_arcs() {
    let content = shared_content("replicated-log");
    let mut scenes = content.scenes.iter();
    let scene = scenes
        .find(|scene| scene.parsed.name == "stable")
        .expect("the page has it");
    let storyboard = Storyboard::alone(scene, &content.looks);
    let frames = storyboard.key_frames();
    let count_wires = |index: usize| {
        let picture = storyboard.draw_print_picture(Some(&frames[index]));
        picture.matches("route stays").count()
    };

    assert_eq!(count_wires(0), 0, "the servers talk among themselves");
    assert_eq!(count_wires(2), 2, "the client's arrow replaces one");
}

/// Returns the page of a picture that inherits this channel from the one before.
fn page_with_channel(channel: &str) -> String {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = format!(
        "[scene.a]\ncast = {{ web-shop = 1, bank = 1 }}\nchannels = [{channel:?}]\n\
         [scene.b]\nafter = \"a\"\nslides = [0]\n"
    );
    page_html(
        &build_or_panic(&make_inputs(table.as_bytes(), &scenes)),
        "index.html",
    )
}

#[test]
fn a_channel_with_an_arrow_or_a_label_has_an_arrowhead() {
    for (channel, expected) in [
        ("web-shop > bank", [false, false]),
        ("web-shop bank", [false, false]),
        ("web-shop -> bank", [true, false]),
        ("web-shop-->bank", [true, false]),
        ("web-shop → bank", [true, false]),
        ("web-shop > bank: HTTPS", [true, false]),
        ("web-shop bank: HTTPS", [true, false]),
        ("web-shop <- bank: HTTPS", [false, true]),
        ("web-shop <-> bank: HTTPS", [true, true]),
    ] {
        let page = page_with_channel(channel);
        let has_arrow =
            |ends| page.contains(&format!("data-between=\"{ends}\" data-course=\"arrived\""));
        assert_eq!(
            ["web-shop 1, bank 1", "bank 1, web-shop 1"].map(has_arrow),
            expected,
            "{channel}"
        );
        assert_eq!(
            page.contains("class=\"head\""),
            expected.contains(&true),
            "{channel}"
        );
        assert_eq!(
            page.contains("HTTPS"),
            channel.contains("HTTPS"),
            "{channel}"
        );
    }
}

#[test]
fn a_story_refuses_a_label_on_a_channel() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let scenes = "[scene.a]\nslides = [0]\ncast = { shop = 1, bank = 1 }\n\
                  channels = ['shop > bank: HTTPS']\n\
                  story = [{ say = 'It pays.', do = 'shop > bank: pay' }]\n";
    let (_, messages) = try_build(&make_inputs(table.as_bytes(), scenes));
    assert!(
        messages.contains("only a still picture has labels"),
        "{messages}"
    );
}

#[test]
fn two_messages_on_one_wire_are_both_drawn() {
    let protocol = "role shop\n    sent = 0\n    action pay by hand\n        when sent = 0\n        \
        sent = 1\n        send coin() to banks\n    action mark by hand\n        \
        when sent = 1\n        sent = 2\n        send marker() to banks\n\
        role bank\n    coins = 0  \"coins\"\n    on coin()\n        coins = 1\n    \
        on marker()\n        coins = 0\n";
    for (keys, courses) in [
        (
            r#"do = ["shop: pay", "shop: mark"], until = "0 s""#,
            ["moves", "moves"],
        ),
        (
            r#"do = ["shop: pay", "duplicate shop > bank"], until = "0 s""#,
            ["moves", "moves"],
        ),
        (
            r#"do = ["shop: pay", "duplicate shop > bank"], until = "rest""#,
            ["arrived", "arrived"],
        ),
        (
            r#"do = ["shop: pay", "duplicate shop > bank", "bank gets coin"], until = "0 s""#,
            ["arrived", "moves"],
        ),
    ] {
        let scene = format!(
            "[scene.a]\nprotocol = \"p\"\ncast = {{ shop = 1, bank = 1 }}\ndrive = \"auto\"\n\
             story = [{{ say = \"It pays.\", arrows = \"coin\", {keys} }}]\n"
        );
        let site = build_or_panic(&make_deck(protocol, &scene, ""));
        let html = page_html(&site, "print.html");
        let picture = html.rsplit("class=\"stage\"").next().expect("it has one");
        let after = |text: &str| {
            picture
                .split(text)
                .skip(1)
                .filter_map(|it| it.split('"').next())
                .collect::<Vec<_>>()
        };
        assert_eq!(after("data-course=\""), courses, "{keys}");
        assert_eq!(picture.matches("class=\"capsule").count(), 2, "{keys}");

        // Only those that follow each other share an arrow.
        let heads: BTreeSet<_> = after("class=\"head\" d=\"").into_iter().collect();
        assert_eq!(
            heads.len(),
            if courses[0] == "moves" { 1 } else { 2 },
            "{keys}"
        );
    }
}
