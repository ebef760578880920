//! Writes the CSS that scales the picture of a slide, and moves its parts to their places in each
//! layout. `footer` is the height of what stands below a layout, such as notes.

use crate::geometry::{Point, Rect, Size, point};
use crate::layout::card::{self, ActorCard, FontMetrics, RING_GAP};
use crate::layout::viewport::{LEGIBLE_FONT_PX, WIDE};
use crate::layout::{Layout, state_tag};
use crate::number::format_two_decimals_max;
use crate::parts::figure::{self, CardBorder};
use crate::parts::{badge, bubble, check_mark, shape_parts};
use scene::Picture;
use scene::cast::is_plain_name;

/// The side of a picture's square view box, in units. A browser fits the square to the shorter side
/// of the available space, and what lies outside the square is still visible.
pub(crate) const VIEW_BOX_SIDE: i32 = WIDE.height;

/// Returns the scale at which a layout fills a slide's picture.
pub(crate) fn zoom(layout: &Layout, footer: i32) -> String {
    let side = layout.size().width.min(layout.size().height + footer);
    format_two_decimals_max(f64::from(VIEW_BOX_SIDE) / f64::from(side))
}

/// Returns the smallest size in pixels at which all text of a picture is legible.
pub(crate) fn min_legible_size(layout: &Layout, footer: i32) -> Size {
    // An initial is scaled with its badge. The shapes of a hidden role are points.
    let mut smallest = layout.font().tag_font_size();
    for card in layout
        .cards()
        .iter()
        .filter(|card| card.radius > 1 && card.name.is_none())
    {
        let font_size = badge::initial_font_size(card, layout.font());
        smallest = smallest.min(badge::badge_scale_percent(card).of(font_size));
    }
    let hundredths = (100 * smallest.max(1)).min(layout.font().label_font_hundredths());

    // The zoom has only two decimals, which may cost half a percent.
    let side = layout.size().width.min(layout.size().height + footer);
    let zoom_percent = (100 * VIEW_BOX_SIDE + side / 2) / side;
    let hundredths = hundredths.min(hundredths * zoom_percent * side / (100 * VIEW_BOX_SIDE));

    // Rounds up, so that the text is never smaller than the limit.
    let scale_up = |size: i32| (100 * size * LEGIBLE_FONT_PX + hundredths - 1) / hundredths.max(1);
    Size {
        width: scale_up(layout.size().width),
        height: scale_up(layout.size().height + footer),
    }
}

/// Returns the CSS rule with the aspect ratio and the minimum height of a picture.
pub(crate) fn picture_size_css(layout: &Layout, footer: i32) -> String {
    let width = layout.size().width;
    let height = layout.size().height + footer;
    let least = min_legible_size(layout, footer).height;
    format!(".stage{{--ratio:{width}/{height};--least:{least}px}}")
}

/// Returns the CSS rules that say where values without a colour end, for `shapes.css`. Values that
/// are check marks get their rules, too.
pub(crate) fn value_alignment_css(picture: &Picture, layout: &Layout) -> String {
    let mut style = String::new();
    let mut actors = picture.cast().actors();
    if actors.any(|actor| picture.check_mark_register(actor).is_some()) {
        style += check_mark::CSS;
    }
    for (card, (role, _)) in layout.cards().iter().zip(picture.cast().role_sizes()) {
        for (index, slot) in card.slots.iter().enumerate() {
            if let Some(end) = slot.text_end {
                style += &format!("{} .v{index}{{--end:{end}px}}", role_selector(role));
            }
        }
    }
    style
}

/// Returns the CSS rules that move everything to its position in this layout.
pub(crate) fn css_to_apply_layout(picture: &Picture, layout: &Layout, footer: i32) -> String {
    let font = layout.font();
    let zoom = zoom(layout, footer);
    let rise = css_translate(point(0, -footer / 2));
    let mut style = format!(
        "{}.world{{font-size:{}px;transform:scale({zoom}) {rise}}}",
        picture_size_css(layout, footer),
        font.value_size
    );

    for (index, position) in (1..).zip(layout.name_positions()) {
        let declarations = css_to_place(*position);
        style += &format!(".roles :nth-child({index}){{{declarations}}}");
    }

    for (index, header) in (1..).zip(shape_parts::list_headers(picture, layout)) {
        let declarations = css_to_place_or_hide(header.area.map(Rect::centre));
        style += &format!(".headers :nth-child({index}){{{declarations}}}");
    }

    for ((index, role), card) in picture.cast().named_roles().zip(layout.cards()) {
        let selector = role_selector(role);
        let has_tags = !state_tag::list_tags(picture, index).is_empty();
        let tag_rule = has_tags.then(|| tag_css_rule(card, font));
        for rule in card_css_rules(card, font).into_iter().chain(tag_rule) {
            style += &format!("{selector} {rule}");
        }
    }

    for actor in layout.actors() {
        let selector = format!("[data-actor=\"{}\"]", picture.cast().actor_name(actor));
        style += &format!("{selector}{{{}}}", css_to_place(layout.actor_centre(actor)));

        if let Some(text) = picture.bubble(actor) {
            let position = bubble::bubble_position(text, layout.card(actor), font);
            style += &format!("{selector} .bubble{{{}}}", css_to_place(position));
        }
    }
    style
}

/// Selects the actors of a role. No valid name has a character that needs an escape in quotes.
fn role_selector(role: &str) -> String {
    if is_plain_name(role) {
        format!("[data-role={role}]")
    } else {
        format!("[data-role=\"{role}\"]")
    }
}

/// Returns a CSS rule for each part of a card.
fn card_css_rules(card: &ActorCard, font: FontMetrics) -> Vec<String> {
    let mut rules = Vec::new();
    if card.is_shape {
        let border = CardBorder {
            area: card::outline_rect(card, 0),
            corner_radius: figure::corner_radius(font),
        };
        rules.push(border_rule(".area", &border));
    } else {
        rules.push(border_rule(".panel", &figure::ring_geometry(card, 0, font)));
    }
    let ring = figure::ring_geometry(card, RING_GAP, font);
    rules.push(border_rule(".ring", &ring));

    let position = css_translate(card.badge);
    let scale = format_two_decimals_max(badge::badge_scale_percent(card).to_factor());
    let font_size = badge::initial_font_size(card, font);
    rules.push(format!(
        ".badge{{transform:{position} scale({scale});font-size:{font_size}px}}"
    ));

    if let Some(name) = card.name {
        rules.push(format!(".full-name{{{}}}", css_to_place(name.centre())));
    }

    for (index, slot) in card.slots.iter().enumerate() {
        rules.push(format!(".n{index}{{{}}}", css_to_place_or_hide(slot.name)));
        let end = slot
            .text_end
            .map_or("initial".to_string(), |end| format!("{end}px"));
        rules.push(format!(
            ".v{index}{{{};--end:{end}}}",
            css_to_place(slot.value)
        ));
    }
    rules
}

fn tag_css_rule(card: &ActorCard, font: FontMetrics) -> String {
    let placement = css_to_place(state_tag::tag_position(card));
    let font_size = font.tag_font_size();
    format!(".tags{{{placement};font-size:{font_size}px}}")
}

fn border_rule(selector: &str, border: &CardBorder) -> String {
    let Rect { width, height, .. } = border.area;
    let x = border.area.left();
    let y = border.area.top();
    let radius = border.corner_radius;
    format!("{selector}{{x:{x}px;y:{y}px;width:{width}px;height:{height}px;rx:{radius}px}}")
}

fn css_to_place(position: Point) -> String {
    format!("transform:{}", css_translate(position))
}

fn css_to_place_or_hide(position: Option<Point>) -> String {
    match position {
        Some(position) => format!("display:inline;{}", css_to_place(position)),
        None => "display:none".to_string(),
    }
}

/// Like [`Point::to_svg_translate`], but in CSS syntax.
fn css_translate(Point { x, y }: Point) -> String {
    format!("translate({x}px,{y}px)")
}
