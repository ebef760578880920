//! Tests the names on the lifelines of a sequence diagram, and the labels between them.

use crate::course::lessons::shared_content;
use draw::diagram::space_time_diagram::draw_diagram_in_page_slices;
use draw::frame::Frame;
use draw::layout::viewport::TALL;
use draw::parts::drawing::Drawing;
use draw::storyboard::Storyboard;
use scene::picture::frames::moment::Moment;
use support::reference_runs::parse_scenes;

#[test]
fn services_with_the_same_initial_have_full_names_on_their_lifelines() {
    let text = "[scene.s]\ncast = { payments = 1, postgres = 1 }\npicture = 'lines'\n\
                story = [{ say = 'Save.', do = 'payments > postgres: insert' }]";
    let scene = &parse_scenes("en", &[], text.as_bytes())["s"];
    let looks = &shared_content("replicated-log").looks;
    let slices = draw_diagram_in_page_slices(
        &scene.picture,
        scene.play().expect("the page has it"),
        looks,
        &[],
        "",
    );
    for svg in [
        &slices[0].svg,
        &Storyboard::alone(scene, looks).draw_print_picture(None),
    ] {
        assert!(svg.to_lowercase().contains(">postgres</text>"), "{svg}");
    }
}

#[test]
fn the_label_of_a_message_keeps_off_the_lifeline_that_it_crosses() {
    let text = "[scene.s]\ncast = { shop = 1, bank = 2 }\npicture = 'lines'\n\
                story = [{ say = 'Ask both.', do = 'shop > bank: prepare' }]";
    let scene = &parse_scenes("en", &[], text.as_bytes())["s"];
    let looks = &shared_content("replicated-log").looks;
    let storyboard = Storyboard::alone(scene, looks);
    let layout = storyboard.layout(TALL);
    let drawing = Drawing::new(&scene.picture, looks, &layout);
    let frame = Frame::place(drawing, Moment::from(&storyboard.key_frames()[0]));

    let items = frame.occupied.items.iter();
    let labels: Vec<_> = items.filter(|item| item.text == "prepare").collect();
    assert_eq!(labels.len(), 2);
    for (label, actor) in labels
        .iter()
        .flat_map(|it| layout.actors().map(move |actor| (it, actor)))
    {
        let line = layout.ring_rect(actor).centre().x;
        assert!(
            (label.area.centre().x - line).abs() > label.area.width / 2,
            "{:?}",
            label.area
        );
    }
}
