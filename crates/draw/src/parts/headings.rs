//! Measures and draws the names of roles, the headers of values and the title of a box.

use crate::geometry::{Rect, Size, point, text_rect};
use crate::layout::Layout;
use crate::layout::card::FontMetrics;
use crate::parts::shape_parts;
use crate::style::look::RoleLooks;
use deck::measure;
use scene::cast::is_plain_name;
use scene::picture::describe;
use scene::{Picture, View};
use svg::node::element::{Group, Text};

/// The name of a role or the header of a value, in its place.
pub struct PlacedHeading {
    pub area: Rect,
    pub text: String,
}

/// Returns the gap for a title in the upper edge of a box. In the middle, it would seem to belong
/// to the role there.
pub fn title_rect(title: &str, area: Rect, font: FontMetrics) -> Rect {
    let font_size = font.value_size;
    let padding = font_size * 2 / 3;
    let width = measure::bold_text_width(title, font_size) + padding;
    let x = (area.left() + font_size + width / 2).min(area.x);
    Rect::from_centre(point(x, area.top()), Size::new(width, font_size))
}

/// Returns the name above a role. That of a hidden one is empty, and so is that of the only one
/// left. Services have their names on their cards.
pub fn role_name(picture: &Picture, index: usize) -> String {
    let hidden = &picture.options().hidden_roles;
    if picture.shows_system()
        || hidden.contains(&index)
        || hidden.len() + 1 >= picture.cast().roles.len()
    {
        return String::new();
    }
    let (role, n_actors) = &picture.cast().roles[index];
    // A name such as `s3` gets neither a capital nor a plural.
    if !is_plain_name(role) && !picture.cast().display_names.contains_key(role) {
        return role.clone();
    }
    let name = describe::role_display_name(picture, role, *n_actors);

    // A name with capitals of its own, such as "iPhone", stays as it is.
    if picture.view() == View::Cards || name.chars().any(char::is_uppercase) {
        return name;
    }
    let mut letters = name.chars();
    match letters.next() {
        Some(first) => first.to_uppercase().chain(letters).collect(),
        None => name,
    }
}

/// Lists the names of the roles and the headers of their values, each with its area.
pub fn list_headings(picture: &Picture, layout: &Layout) -> Vec<PlacedHeading> {
    let font_size = layout.font().label_font_size();
    let mut headings = Vec::new();

    if layout.name_positions().len() > 1 {
        for (text, centre) in role_names(picture).zip(layout.name_positions()) {
            let width = measure::bold_text_width(&text, font_size);
            let area = text_rect(*centre, Size::new(width, font_size));
            headings.push(PlacedHeading { area, text });
        }
    }

    for header in shape_parts::list_headers(picture, layout) {
        if let Some(area) = header.area {
            headings.push(PlacedHeading {
                area: text_rect(area.centre(), Size::new(area.width, font_size)),
                text: header.text.to_string(),
            });
        }
    }

    headings.retain(|heading| !heading.text.is_empty());
    headings
}

/// Draws the name of each role once, above its actors.
pub fn draw_role_names(picture: &Picture, looks: &RoleLooks, layout: &Layout) -> Group {
    let mut group = Group::new()
        .set("class", "roles")
        .set("aria-hidden", "true");
    if layout.name_positions().len() < 2 {
        return group;
    }

    let names = role_names(picture).zip(&picture.cast().roles);
    for ((name, (role, _)), position) in names.zip(layout.name_positions()) {
        let text = Text::new(name)
            .set("class", looks.look_of_role(role).class)
            .set("transform", position.to_svg_translate())
            .set("dy", ".35em");
        group = group.add(text);
    }
    group
}

fn role_names(picture: &Picture) -> impl Iterator<Item = String> {
    (0..picture.cast().roles.len()).map(|index| role_name(picture, index))
}
