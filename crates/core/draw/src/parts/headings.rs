//! Finds the areas of the names of roles, the headers of values and the title of a box.

use crate::geometry::{Rect, Size, point, text_rect};
use crate::layout::Layout;
use crate::layout::card::FontMetrics;
use crate::layout::contents::role_name;
use crate::parts::shape_parts;
use markup::measure;
use scene::Picture;

/// The name of a role or the header of a value, in its place.
pub(crate) struct PlacedHeading {
    pub area: Rect,
    pub text: String,
}

/// Returns the gap for a title in the upper edge of a box. In the middle, it would seem to belong
/// to the role there.
pub(crate) fn title_rect(title: &str, area: Rect, font: FontMetrics) -> Rect {
    let font_size = font.value_size;
    let padding = font_size * 2 / 3;
    let width = measure::bold_text_width(title, font_size) + padding;
    let x = (area.left() + font_size + width / 2).min(area.x);
    Rect::from_centre(point(x, area.top()), Size::new(width, font_size))
}

/// Lists the names of the roles and the headers of their values, each with its area.
pub(crate) fn list_headings(picture: &Picture, layout: &Layout) -> Vec<PlacedHeading> {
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

pub(super) fn role_names(picture: &Picture) -> impl Iterator<Item = String> {
    picture
        .cast()
        .roles()
        .map(|index| role_name(picture, index))
}
