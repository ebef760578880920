//! Tests which wires a still picture leaves out.

use crate::course::lessons::shared_content;
use synod::draw::storyboard::Storyboard;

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
    assert_eq!(count_wires(2), 3, "the client sends a request");
}
