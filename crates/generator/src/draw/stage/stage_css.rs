//! Writes the CSS that scales the picture of a slide, and moves its parts to their places in each
//! layout. `footer` is the height of what stands below a layout, such as notes.

use crate::draw::geometry::{Point, Size, point};
use crate::draw::layout::Layout;
use crate::draw::layout::card::{self, ActorCard, FontMetrics};
use crate::draw::layout::viewport::{LEGIBLE_FONT_PX, WIDE};
use crate::draw::number::format_two_decimals_max;
use crate::draw::parts::{figure, shape_parts, state_tag};
use crate::scene::Picture;

/// The side of a picture's square view box, in units. A browser fits the square to the shorter side
/// of the available space, and what lies outside the square is still visible.
pub(crate) const VIEW_BOX_SIDE: i32 = WIDE.height;

/// Returns the scale at which a layout fills a slide's picture.
pub(crate) fn zoom(layout: &Layout, footer: i32) -> String {
    let side = layout.size.width.min(layout.size.height + footer);
    format_two_decimals_max(f64::from(VIEW_BOX_SIDE) / f64::from(side))
}

/// Returns the smallest size in pixels at which all text of a picture is legible.
pub(crate) fn min_legible_size(layout: &Layout, footer: i32) -> Size {
    // An initial is scaled with its badge. The shapes of a hidden role are points.
    let font = layout.font;
    let initial = |it| figure::initial_font_size(it, font) * figure::badge_scale_percent(it) / 100;
    let initials = layout.cards.iter().filter(|it| it.radius > 1).map(initial);
    let smallest = initials.fold(font.tag_font_size(), i32::min).max(1);

    // Rounds up, so that the text is never smaller than the limit.
    let scale_up = |size: i32| (size * LEGIBLE_FONT_PX + smallest - 1) / smallest;
    Size {
        width: scale_up(layout.size.width),
        height: scale_up(layout.size.height + footer),
    }
}

/// Returns the CSS rule with the aspect ratio and the minimum height of a picture.
pub(crate) fn picture_size_css(layout: &Layout, footer: i32) -> String {
    let (width, height) = (layout.size.width, layout.size.height + footer);
    let least = min_legible_size(layout, footer).height;
    // Copies of earlier players and style sheets read the font size of labels from `--name`.
    let label = layout.font.label_font_size();
    format!(
        ".stage{{--ratio:{width}/{height};--least:{least}px;--with-notes:{height}/{}}}\
         .world{{--name:{label}px}}",
        layout.size.height
    )
}

/// Returns the CSS rules that move everything to its position in this layout.
pub(crate) fn css_to_apply_layout(picture: &Picture, layout: &Layout, footer: i32) -> String {
    let (font, zoom) = (layout.font, zoom(layout, footer));
    let rise = css_translate(point(0, -footer / 2));
    let mut style = format!(
        "{}.world{{font-size:{}px;transform:scale({zoom}) {rise}}}",
        picture_size_css(layout, footer),
        font.value_size
    );

    for (index, name) in (1..).zip(&layout.name_positions) {
        let translation = css_translate(*name);
        style.push_str(&format!(
            ".roles :nth-child({index}){{transform:{translation}}}"
        ));
    }

    for (index, position) in (1..).zip(shape_parts::header_positions(picture, layout)) {
        let declarations = css_to_place_or_hide(position);
        style.push_str(&format!(".headers :nth-child({index}){{{declarations}}}"));
    }

    for (role, card) in layout.cards.iter().enumerate() {
        let name = &picture.cast.roles[role].0;
        for (selector, declarations) in card_css_rules(card, font) {
            style.push_str(&format!("[data-role={name}] {selector}{{{declarations}}}"));
        }
    }

    for (actor, area) in &layout.actor_rects {
        let name = picture.cast.actor_name(*actor);
        let translation = css_translate(area.centre());
        style.push_str(&format!(
            "[data-actor=\"{name}\"]{{transform:{translation}}}"
        ));

        let card = layout.card(*actor);
        let Some(says) = picture.bubbles.get(actor) else {
            continue;
        };

        let bubble = css_translate(figure::bubble_position(says, card, font));
        style.push_str(&format!(
            "[data-actor=\"{name}\"] .bubble{{transform:{bubble}}}"
        ));
    }
    style
}

/// Returns a selector and its CSS declarations for each part of a card.
fn card_css_rules(card: &ActorCard, font: FontMetrics) -> Vec<(String, String)> {
    let mut rules = Vec::new();
    let body = if card.is_shape {
        (
            ".area",
            (card::outline_rect(card, 0), figure::corner_radius(font)),
        )
    } else {
        (".panel", figure::ring_geometry(card, 0, font))
    };
    let ring = (".ring", figure::ring_geometry(card, figure::RING_GAP, font));
    for (selector, (area, corner)) in [body, ring] {
        let (x, y, width, height) = (area.left(), area.top(), area.width, area.height);
        let declarations =
            format!("x:{x}px;y:{y}px;width:{width}px;height:{height}px;rx:{corner}px");
        rules.push((selector.to_string(), declarations));
    }

    let scale = format_two_decimals_max(f64::from(figure::badge_scale_percent(card)) / 100.0);
    let (position, size) = (
        css_translate(card.badge),
        figure::initial_font_size(card, font),
    );
    let badge = format!("transform:{position} scale({scale});font-size:{size}px");
    rules.push((".badge".to_string(), badge));
    let position = css_translate(state_tag::tag_position(card));
    let tags = format!("transform:{position};font-size:{}px", font.tag_font_size());
    rules.push((".tags".to_string(), tags));

    for (index, slot) in card.slots.iter().enumerate() {
        rules.push((format!(".n{index}"), css_to_place_or_hide(slot.name)));
        rules.push((
            format!(".v{index}"),
            format!("transform:{}", css_translate(slot.value)),
        ));
    }
    rules
}

fn css_to_place_or_hide(position: Option<Point>) -> String {
    let place = |position| format!("display:inline;transform:{}", css_translate(position));
    position.map_or("display:none".to_string(), place)
}

/// Like [`Point::to_svg_translate`], but in CSS syntax.
fn css_translate(Point { x, y }: Point) -> String {
    format!("translate({x}px,{y}px)")
}
