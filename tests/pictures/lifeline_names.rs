//! Tests that the lifelines of services have full names.

use crate::course::lessons::shared_content;
use support::reference_runs::parse_scenes;
use synod::draw::diagram::space_time_diagram::draw_diagram_in_page_slices;
use synod::draw::storyboard::Storyboard;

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
