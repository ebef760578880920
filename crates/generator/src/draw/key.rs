//! Draws the key below a picture, which names the kinds of tokens in the reader's own run.

use crate::draw::arrangement::Arrangement;
use crate::draw::bounds::used_bounds;
use crate::draw::geometry::{Rect, point};
use crate::draw::messages::draw_token_of_kind;
use crate::measure;
use crate::scene::Picture;
use crate::scene::picture::traffic::MessageKind;
use crate::simulation::settle::Drive;
use svg::node::element::{Group, Text};

/// The room for a token before its name, the gap after that, and the height of a row, in percent of
/// the font size.
const TOKEN_ROOM: i32 = 125;
const GAP: i32 = 80;
const ROW_HEIGHT: i32 = 115;
/// The largest font size.
const FONT_MAX: i32 = 22;
/// With fewer actors that each wait for a click, all messages have labels.
const ACTORS_MIN: usize = 5;

fn has_tokens(picture: &Picture) -> bool {
    let shows_messages = (picture.diagram.iter()).all(|it| it.shows_messages());
    let has_kinds = picture.traffic.kinds.len() > 1 && !picture.options.is_exercise;
    has_kinds && shows_messages && picture.sequence_diagram.is_none()
}

/// Returns the height that a slide leaves for the key. Where actors act by themselves, it is a
/// must.
pub(super) fn reserved_height(picture: &Picture) -> i32 {
    let is_busy = picture.drive == Some(Drive::Auto);
    i32::from(is_busy && has_tokens(picture)) * FONT_MAX * (ROW_HEIGHT + 5) / 100
}

/// Draws the key, if a run may need one, and returns its area, too.
pub(super) fn draw_key(picture: &Picture, arrangement: &Arrangement) -> Option<(Group, Rect)> {
    let is_large = picture.cast.actors().count() >= ACTORS_MIN;
    let is_busy = reserved_height(picture) > 0;
    let is_crowded = has_tokens(picture) && is_large && picture.drive? == Drive::Step;
    if !is_busy && !is_crowded {
        return None;
    }

    let kinds = &picture.traffic.kinds;
    let size = arrangement.font.tag_font_size().min(FONT_MAX);
    let em = |percent: i32| size * percent / 100;
    let width =
        |it: &MessageKind| em(TOKEN_ROOM + GAP) + measure::regular_text_width(&it.label, size);
    let width_of = |row: &[MessageKind]| row.iter().map(width).sum::<i32>() - em(GAP);
    // The rows are about equally long.
    let lengths = (1..=kinds.len()).map(|n_rows| kinds.len().div_ceil(n_rows));
    let fits =
        |length: &usize| (kinds.chunks(*length)).all(|it| width_of(it) <= arrangement.size.width);
    let length = lengths.into_iter().find(fits).unwrap_or(1);

    let mut key = Group::new().set("class", "key").set("font-size", size);
    let top = used_bounds(arrangement).bottom() + em(10);
    let mut bottom = top;
    for row in kinds.chunks(length) {
        let mut x = -width_of(row) / 2;
        for kind in row {
            let is_refusal = picture.options.refusals.contains(&kind.id);
            let token = draw_token_of_kind(picture, Some(kind), "", em(62));
            let name = Text::new(kind.label.as_str()).set("dy", ".35em");
            let place = point(x + em(50), bottom + em(ROW_HEIGHT) / 2);
            let item = Group::new()
                .set("class", if is_refusal { "kind refusal" } else { "kind" })
                .set("data-kind", kind.name.as_str())
                .set("transform", place.to_svg_translate());
            key = key.add(item.add(token).add(name.set("x", em(TOKEN_ROOM - 50))));
            x += width(kind);
        }
        bottom += em(ROW_HEIGHT);
    }
    let half = arrangement.size.width / 2;
    let area = Rect::from_corners(point(-half, top), point(half, bottom));
    // Where each step takes a click, most messages have labels, so it must not shrink a slide.
    let has_room = is_busy || arrangement.is_tall || bottom <= arrangement.size.height / 2;
    has_room.then(|| (key.set("aria-hidden", "true"), area))
}
