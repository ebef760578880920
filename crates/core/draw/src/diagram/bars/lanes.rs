//! Turns the actors of a picture with bars into a layout, for one font and height.
//!
//! From left to right, there is a gutter for messages, the column of actors, and the area of bars.

use crate::diagram::bars::axis::AXIS_HEIGHT;
use crate::geometry::{Rect, connection, point};
use crate::layout::builder::LayoutBuilder;
use crate::layout::card::{self, ActorCard, FontMetrics};
use crate::layout::message::{self, CLEARANCE};
use crate::layout::shapes::ShapeLayout;
use crate::layout::viewport::Viewport;
use crate::layout::{Connection, Format, Layout};
use crate::number::Percent;
use scene::cast::Actor;
use scene::diagram::bars::Bars;
use scene::{Picture, View};
use std::collections::BTreeMap;
use std::ops::Range;

/// The margin at the edges, in units.
const MARGIN: i32 = 8;
/// The radius of an actor, in percent of the distance between two lanes.
const RADIUS_OF_PITCH: Percent = Percent(37);

// These lengths are in percent of the font size.
/// The largest distance between two lanes.
const PITCH_MAX: Percent = Percent(430);
/// The gap between an actor and the start of its lane.
const ACTOR_GAP: Percent = Percent(40);
/// The last number is centred on the end of the axis, so half of it needs this room beyond that.
const LAST_NUMBER_ROOM: Percent = Percent(80);

const WIDE_LIMITS: BarLaneLimits = BarLaneLimits {
    pitch_min: Percent(235),
    radius_max: Percent(150),
    message_lines_max: 1,
};
/// In a portrait window, bars and messages have two lines of text.
const TALL_LIMITS: BarLaneLimits = BarLaneLimits {
    pitch_min: Percent(330),
    radius_max: Percent(125),
    message_lines_max: 2,
};

/// Places the actors and the area of the bars. Returns `None` if the lanes do not fit.
pub(crate) fn arrange(
    picture: &Picture,
    settings: &Bars,
    font: FontMetrics,
    viewport: Viewport,
) -> Option<Layout> {
    let em = |percent| font.percent_of_value_size(percent);
    let limits = if viewport.is_tall {
        TALL_LIMITS
    } else {
        WIDE_LIMITS
    };

    // The lanes share the height that the axis leaves, and are centred together with it.
    let n_lanes = i32::try_from(settings.lanes.len()).ok()? + i32::from(settings.has_shared_band());
    let pitch = ((viewport.height - 2 * MARGIN - em(AXIS_HEIGHT)) / n_lanes).min(em(PITCH_MAX));
    let top = -(n_lanes * pitch + em(AXIS_HEIGHT)) / 2;
    let bottom = -top;

    let radius = RADIUS_OF_PITCH.of(pitch).min(em(limits.radius_max));
    // The ring around an actor is a quarter larger than its shape.
    let ring_radius = radius * 5 / 4;

    let left = MARGIN / 2 - viewport.width / 2;
    let right = viewport.width / 2;
    let gutter = gutter_width(picture, settings, font, &limits);
    let actor_x = left + gutter + ring_radius;
    let right_margin = match settings.subdivisions() {
        Some(_) => em(LAST_NUMBER_ROOM),
        None => 2 * MARGIN,
    };
    let area = Rect::from_corners(
        point(actor_x + ring_radius + em(ACTOR_GAP), top),
        point(right - right_margin, bottom),
    );
    if pitch < em(limits.pitch_min) || area.right() - actor_x < viewport.width / 2 {
        return None;
    }

    let card = ActorCard {
        is_shape: true,
        ..card::badge_only_card(radius)
    };
    let mut actor_rects = BTreeMap::new();
    for (row, actor) in (0..).zip(picture.cast().actors()) {
        let centre = point(actor_x, top + row * pitch + pitch / 2);
        actor_rects.insert(actor, Rect::from_centre(centre, card.size()));
    }

    let whole = Rect::from_corners(point(left, top), point(right, bottom));
    let mut shapes = place_panels(&actor_rects, left + gutter - MARGIN / 2..right, pitch);
    shapes.mark_used(whole);

    let format = Format {
        view: View::Shapes,
        font,
        size: viewport.size(),
        is_tall: viewport.is_tall,
        message_lines_max: limits.message_lines_max,
    };
    let connections = route_through_gutter(picture, &actor_rects, left, gutter);
    let builder = LayoutBuilder::new(format, vec![card; picture.cast().n_roles()], actor_rects)
        .connections(connections)
        .diagram_area(Some(area))
        .shapes(shapes);
    Some(builder.build(picture.cast()))
}

/// Puts a panel behind the lane of each actor, across the same range of x coordinates.
fn place_panels(actor_rects: &BTreeMap<Actor, Rect>, xs: Range<i32>, pitch: i32) -> ShapeLayout {
    let mut shapes = ShapeLayout::default();
    let half_height = pitch / 2 - MARGIN / 2;
    for rect in actor_rects.values() {
        shapes.add_panel(Rect::from_corners(
            point(xs.start, rect.y - half_height),
            point(xs.end, rect.y + half_height),
        ));
    }
    shapes
}

/// Returns the y coordinate of each lane. The band of a shared value comes last.
pub(crate) fn lane_ys(settings: &Bars, layout: &Layout) -> Vec<i64> {
    let mut ys = Vec::new();
    for (actor, _) in &settings.lanes {
        ys.push(i64::from(layout.actor_centre(*actor).y));
    }

    if settings.has_shared_band()
        && let Some(&first) = ys.iter().min()
        && let Some(&last) = ys.iter().max()
    {
        let top = layout.diagram_area().map_or(0, Rect::top);
        let half_pitch = first - i64::from(top);
        ys.push(last + 2 * half_pitch);
    }
    ys
}

/// The limits that depend on the kind of window.
struct BarLaneLimits {
    /// The smallest distance between two lanes, in percent of the font size.
    pitch_min: Percent,
    /// The largest radius of an actor, in percent of the font size.
    radius_max: Percent,
    message_lines_max: usize,
}

/// Returns the room that the widest message needs, or 0 if no messages are shown.
fn gutter_width(
    picture: &Picture,
    settings: &Bars,
    font: FontMetrics,
    limits: &BarLaneLimits,
) -> i32 {
    if !settings.shows_messages {
        return 0;
    }

    let n_lines = limits.message_lines_max;
    let widths = picture
        .widest_messages()
        .map(|message| message::measure_message_pill(message, font, n_lines).width);
    widths.max().map_or(0, |width| width + 2 * CLEARANCE)
}

/// Routes each message along the middle of the gutter, if there is one.
fn route_through_gutter(
    picture: &Picture,
    actor_rects: &BTreeMap<Actor, Rect>,
    gutter_left: i32,
    gutter_width: i32,
) -> Vec<Connection> {
    if gutter_width <= 0 {
        return Vec::new();
    }

    let middle = gutter_left + gutter_width / 2;
    let right = gutter_left + gutter_width;
    let mut connections = Vec::new();
    for (from, to) in picture.connections().with_omitted() {
        let start = point(right, actor_rects[&from].y);
        let end = point(right, actor_rects[&to].y);
        let corners = [start, point(middle, start.y), point(middle, end.y), end];
        connections.push(Connection {
            from,
            to,
            corners: connection::cut_corners(&corners),
            is_drawn: false,
            is_detour: false,
        });
    }
    connections
}
