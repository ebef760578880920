//! Tests which wires a still picture leaves out.

use crate::course::lessons::shared_content;
use synod::draw::still::draw_print_picture;
use synod::scene::picture::key_frames::build_key_frames;

#[test]
fn a_still_has_no_wires_across_its_arcs() {
    let content = shared_content("replicated-log");
    let mut scenes = content.scenes.iter();
    let scene = scenes
        .find(|scene| scene.parsed.name == "stable")
        .expect("the page has it");
    let frames = build_key_frames(&scene.picture, scene.play().expect("the page has it"));
    let count_wires = |index: usize| {
        let picture = draw_print_picture(scene, Some(&frames[index]), &content.looks);
        picture.matches("route stays").count()
    };

    assert_eq!(count_wires(0), 0, "the servers talk among themselves");
    assert_eq!(count_wires(2), 3, "the client sends a request");
}
