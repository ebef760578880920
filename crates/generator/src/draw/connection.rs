//! Routes the line along which the messages between two actors travel.
//!
//! A line runs straight from card to card unless another actor is in the way. In that case it takes
//! a detour along a lane below all cards (on a phone, to their right). Actors that stand in a
//! column and send to each other have lines beside it, each on its own track. Messages are visible
//! on the part of the line where they cover no card.

use crate::draw::arrangement::{Arrangement, Connection};
use crate::draw::card::FontMetrics;
use crate::draw::figure::RING_GAP;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::measure;
use crate::scene::Scene;
use crate::scene::cast::Actor;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// The number of samples per segment at which a message is tested against the cards.
const SAMPLES_PER_SEGMENT: i32 = 30;
/// The distance that messages keep from cards, so that they do not touch the rings around them.
/// `web/player/draw/connections.js` uses one less, because positions are rounded.
pub const CLEARANCE: i32 = RING_GAP + 2;
/// The distance that they keep where the line bends. It is larger because rounded corners bring
/// messages closer to the cards.
const BEND_CLEARANCE: i32 = CLEARANCE + 5;
/// The minimum length of the part on which a message is visible.
const VISIBLE_LENGTH_MIN: i32 = 8;
/// The radius of a line's rounded corners.
const CORNER_RADIUS: i32 = 30;
/// The minimum distance between two tracks.
const TRACK_SPACING: i32 = 9;
/// The distance between two detours.
const DETOUR_SPACING: i32 = 6;
/// The minimum number of characters in a text that is broken into two lines.
const WRAP_CHARS_MIN: usize = 10;

/// The routes of the lines that cannot go straight.
pub struct Routing<'a> {
    /// The lines that take a detour around all actors, innermost first.
    pub detours: Vec<(Actor, Actor)>,
    /// The height of the messages on detours; on a phone, their width.
    pub message_thickness: i32,
    /// The tracks beside each role whose actors stand in a column and send to each other.
    pub tracks: BTreeMap<usize, &'a Tracks>,
    /// Whether roles are arranged in rows.
    pub is_tall: bool,
}

/// The lines beside a column of actors, each with its track.
pub type Tracks = BTreeMap<(Actor, Actor), Track>;

/// Where a line runs beside a column of actors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Track {
    /// The side of the column: -1 is left, 1 is right.
    pub side: i32,
    /// Its position from the column outwards, from 0.
    pub index: i32,
}

/// Returns the connections between these pairs of roles in the order in which their detours nest,
/// innermost first, so that they do not cross.
pub fn detours_innermost_first(
    scene: &Scene,
    role_pairs: &BTreeSet<(usize, usize)>,
) -> Vec<(Actor, Actor)> {
    if role_pairs.is_empty() {
        return Vec::new();
    }

    let mut lines: Vec<(Actor, Actor)> = scene
        .connections
        .iter()
        .filter(|(a, b)| role_pairs.contains(&(a.role, b.role)))
        .copied()
        .collect();
    lines.sort_by_key(|(a, b)| (b.role - a.role, *a, *b));
    lines
}

/// Returns the width of the lane that holds these detours; 0 if there are none.
pub fn detour_lane_width(detours: &[(Actor, Actor)], message_thickness: i32) -> i32 {
    match i32::try_from(detours.len()) {
        Ok(count @ 1..) => message_thickness + 2 * CLEARANCE + DETOUR_SPACING * (count - 1),
        _ => 0,
    }
}

/// Assigns tracks to the lines beside a role whose actors stand in a column and send to each other.
/// If `is_tall`, neighbours reach each other through the gap between them, and lines to other roles
/// pass the column, too.
///
/// Greedy interval colouring: shorter lines get the inner tracks, and lines share a track only if
/// one ends before the other begins.
pub fn assign_tracks_to_connections(scene: &Scene, role: usize, is_tall: bool) -> Tracks {
    let column = Column {
        scene,
        role,
        is_tall,
    };
    let length = |a: Actor, b: Actor| column.position_of(b) - column.position_of(a);
    let mut lines: Vec<(Actor, Actor)> = scene
        .connections
        .iter()
        .copied()
        .filter(|(a, b)| column.connection_runs_beside(*a, *b))
        .collect();
    lines.sort_by_key(|(a, b)| (length(*a, *b), *a, *b));

    let mut tracks = Tracks::new();
    for (a, b) in lines {
        // Two lines run alongside each other if each begins before the other ends.
        let alongside = tracks
            .iter()
            .filter(|((c, d), _)| length(*c, b) > 0 && length(a, *d) > 0);
        let taken: BTreeSet<Track> = alongside.map(|(_, track)| *track).collect();

        let side = column.connection_side_sign(a, b);
        let mut all = (0..).map(|index| Track { side, index });
        let free = all.find(|track| !taken.contains(track));
        tracks.insert((a, b), free.expect("there is always another track"));
    }
    tracks
}

/// A role whose actors stand in a column.
struct Column<'a> {
    scene: &'a Scene,
    role: usize,
    is_tall: bool,
}

impl Column<'_> {
    /// Returns the position of an actor along the column. Other roles come before or after it.
    fn position_of(&self, actor: Actor) -> i32 {
        match actor.role.cmp(&self.role) {
            Ordering::Less => 0,
            Ordering::Equal => i32::from(actor.number),
            Ordering::Greater => i32::from(self.scene.cast.roles[self.role].1) + 1,
        }
    }

    /// Whether the line between two actors runs beside the column.
    fn connection_runs_beside(&self, a: Actor, b: Actor) -> bool {
        let has_both_ends = a.role == self.role && b.role == self.role;
        let has_an_end = a.role == self.role || b.role == self.role;
        has_both_ends && !self.is_tall
            || has_an_end && self.is_tall && self.position_of(b) - self.position_of(a) > 1
    }

    /// Returns the side of the column on which that line runs: -1 is left, 1 is right.
    fn connection_side_sign(&self, a: Actor, b: Actor) -> i32 {
        let roles = &self.scene.cast.roles;
        let other = if a.role == self.role { b } else { a };
        let is_right = if other.role == self.role {
            // The first column has its tracks on the left, where no other role is.
            self.role > 0 || roles.len() == 1 || self.is_tall
        } else {
            // The side that is nearer to the actor in the other role's row.
            2 * other.number > roles[other.role].1 + 1
        };
        if is_right { 1 } else { -1 }
    }
}

/// Returns the distance from one track to the next, and the width of all tracks on one side of a
/// column. If there are few tracks, messages fit side by side on them. On a phone, messages rest in
/// the gaps between the actors instead.
pub fn track_spacing_and_width(tracks: &Tracks, message_width: i32, is_tall: bool) -> (i32, i32) {
    let count = tracks
        .values()
        .map(|track| track.index + 1)
        .max()
        .unwrap_or(0);
    if is_tall {
        return (
            TRACK_SPACING,
            if count == 0 {
                0
            } else {
                CLEARANCE + TRACK_SPACING * count
            },
        );
    }

    // A few tracks are a message and 4 units apart. Many move closer together, to span about one
    // and a half messages.
    let step = (message_width + 4)
        .min(message_width * 3 / 2 / (count - 1).max(1))
        .max(TRACK_SPACING);
    (
        step,
        2 * CLEARANCE + 2 + message_width + step * (count - 1).max(0),
    )
}

/// Breaks the text of a message into at most two lines, at the space nearest to its middle.
pub fn wrap_message_text(text: &str, lines_max: usize) -> Vec<String> {
    let spaces = text.match_indices(' ').map(|(offset, _)| offset);
    match spaces.min_by_key(|offset| (*offset).max(text.len() - offset - 1)) {
        Some(offset) if lines_max > 1 && text.chars().count() >= WRAP_CHARS_MIN => {
            // The second line may begin with a foreign word. If the text is in a right-to-left
            // script (U+0590 to U+08FF), a right-to-left mark keeps its direction.
            let first = text.chars().find(|character| character.is_alphabetic());
            let is_right_to_left = matches!(first, Some('\u{590}'..='\u{8FF}'));
            let mark = if is_right_to_left { "\u{200F}" } else { "" };
            vec![
                text[..offset].to_string(),
                format!("{mark}{}", &text[offset + 1..]),
            ]
        }
        _ => vec![text.to_string()],
    }
}

/// Returns the size of a message with this text on up to `lines_max` lines; with 0 lines it is a
/// dot. `web/player/draw/pill.js` measures the same.
pub fn measure_message_pill(text: &str, font: FontMetrics, lines_max: usize) -> Size {
    let font_size = font.label_font_size();
    if lines_max == 0 {
        return Size {
            width: font_size,
            height: font_size,
        };
    }

    let lines = wrap_message_text(text, lines_max);
    let widths = lines
        .iter()
        .map(|line| measure::bold_text_width(line, font_size));
    let lines_max = i32::try_from(lines.len()).expect("one or two");
    // The padding is 0.5em at each side and 0.25em above and below, and a line is 1.2em high.
    Size {
        width: widths.max().unwrap_or(0) + font_size,
        height: lines_max * font_size * 6 / 5 + font_size / 2,
    }
}

/// Whether every message is visible and passes behind no actor.
pub fn are_connections_unobstructed(arrangement: &Arrangement) -> bool {
    arrangement
        .connections
        .iter()
        .all(|connection| connection.is_clear)
}

/// Routes the line between two actors, for messages of this size.
pub fn route_connection(
    arrangement: &Arrangement,
    from: Actor,
    to: Actor,
    mut message_size: Size,
    routing: &Routing<'_>,
) -> Connection {
    let a = arrangement.actor_rect_without_bubble(from);
    let b = arrangement.actor_rect_without_bubble(to);
    let detour_index = routing.detours.iter().position(|line| *line == (from, to));
    if detour_index.is_some() && routing.is_tall {
        // On a phone the lane is narrow, so messages in it are dots.
        let dot = arrangement.font.value_size / 2;
        message_size = Size {
            width: dot,
            height: dot,
        };
    }

    let mut tracks = [from.role, to.role]
        .map(|role| routing.tracks.get(&role))
        .into_iter()
        .flatten();
    let beside = tracks.find_map(|all| Some((all, all.get(&(from, to))?)));

    let corners = if let Some(detour_index) = detour_index {
        route_detour(arrangement, a, b, message_size, routing, detour_index)
    } else if let Some((all, track)) = beside {
        let (step, _) = track_spacing_and_width(all, message_size.width, routing.is_tall);
        // The first track is far enough from the cards for a message that is centred on it.
        let mut first_offset = 1 + message_size.width / 2;
        if routing.is_tall {
            // Messages rest in the gaps between the actors.
            first_offset = TRACK_SPACING;
            message_size = Size {
                width: 0,
                height: 0,
            };
        }
        route_along_track(a, b, *track, CLEARANCE + first_offset + step * track.index)
    } else if from.role == to.role {
        vec![border_point_towards(a, b), border_point_towards(b, a)]
    } else {
        vec![
            facing_edge_midpoint(a, b, routing.is_tall),
            facing_edge_midpoint(b, a, routing.is_tall),
        ]
    };
    let is_clear = is_clear_of_cards(arrangement, from, to, &corners, message_size);
    Connection {
        from,
        to,
        corners,
        is_drawn: true,
        is_clear,
    }
}

/// Returns the middle of the edge that faces the other card. If roles are arranged in columns, that
/// is the left or the right edge, except within a column.
fn facing_edge_midpoint(card: Rect, other: Rect, is_tall: bool) -> Point {
    // The distances are doubled so that halving the sizes does not round.
    let is_beside = 2 * (card.x - other.x).abs() >= card.width + other.width;
    let is_above = 2 * (card.y - other.y).abs() >= card.height + other.height;
    let is_vertical = if is_tall { is_above } else { !is_beside };

    if is_vertical {
        let is_below = other.y > card.y;
        point(card.x, if is_below { card.bottom() } else { card.top() })
    } else {
        let is_right = other.x > card.x;
        point(if is_right { card.right() } else { card.left() }, card.y)
    }
}

/// Returns where the line between the centres of two cards leaves the first card.
fn border_point_towards(card: Rect, other: Rect) -> Point {
    let dx = other.x - card.x;
    let dy = other.y - card.y;
    // Comparing slopes tells whether the line leaves through a vertical or a horizontal edge.
    if dx.abs() * card.height > dy.abs() * card.width {
        let x = card.width / 2 * dx.signum();
        point(card.x + x, card.y + dy * x / dx)
    } else if dy != 0 {
        let y = card.height / 2 * dy.signum();
        point(card.x + dx * y / dy, card.y + y)
    } else {
        card.centre()
    }
}

/// Returns the corners of a detour: out of one card, along the lane beyond all cards, and into the
/// other.
fn route_detour(
    arrangement: &Arrangement,
    a: Rect,
    b: Rect,
    message_size: Size,
    routing: &Routing<'_>,
    detour_index: usize,
) -> Vec<Point> {
    let bounds = arrangement
        .actor_rects
        .values()
        .copied()
        .reduce(Rect::union)
        .expect("a cast has an actor");
    let int = |number: usize| i32::try_from(number).expect("a cast has few lines");
    let beyond =
        routing.message_thickness / 2 + BEND_CLEARANCE + DETOUR_SPACING * int(detour_index);

    // Lines that leave different actors of a role stay apart. Near their receivers, they join.
    let role = routing.detours[detour_index].0.role;
    let later = routing.detours[detour_index + 1..]
        .iter()
        .filter(|(from, _)| from.role == role);
    let apart = BEND_CLEARANCE + DETOUR_SPACING * int(later.count());

    if routing.is_tall {
        let x = bounds.right() + beyond;
        let y1 = a.bottom() + message_size.height / 2 + apart;
        let y2 = b.top() - message_size.height / 2 - BEND_CLEARANCE;

        return vec![
            point(a.x, a.bottom()),
            point(a.x, y1),
            point(x, y1),
            point(x, y2),
            point(b.x, y2),
            point(b.x, b.top()),
        ];
    }

    let y = bounds.bottom() + beyond;
    let x1 = a.right() + message_size.width / 2 + apart;
    let x2 = b.left() - message_size.width / 2 - BEND_CLEARANCE;

    vec![
        point(a.right(), a.y),
        point(x1, a.y),
        point(x1, y),
        point(x2, y),
        point(x2, b.y),
        point(b.left(), b.y),
    ]
}

/// Returns the corners of a line out of the side of one card, along a track at `distance` from the
/// column, and into the side of the other.
fn route_along_track(a: Rect, b: Rect, track: Track, distance: i32) -> Vec<Point> {
    let edge = |card: Rect| card.x + track.side * card.width / 2;
    let x = match track.side {
        1 => edge(a).max(edge(b)) + distance,
        _ => edge(a).min(edge(b)) - distance,
    };

    // Outer tracks attach nearer to the middle of a card, so that the lines do not cross.
    let port = |card: Rect| card.height / 4 / (track.index + 1);
    let y1 = a.y + port(a);
    let y2 = b.y - port(b);
    vec![
        point(edge(a), y1),
        point(x, y1),
        point(x, y2),
        point(edge(b), y2),
    ]
}

/// Returns whether the line passes behind no other actor, and has exactly one stretch on which a
/// message covers no card, which is long enough.
fn is_clear_of_cards(
    arrangement: &Arrangement,
    from: Actor,
    to: Actor,
    corners: &[Point],
    message_size: Size,
) -> bool {
    let bounds = corners
        .iter()
        .map(|corner| Rect::from_centre(*corner, message_size))
        .reduce(Rect::union)
        .expect("a line has two ends");

    // Broad phase: most cards are nowhere near the line. The margin is one more than needed,
    // because the centre of a rectangle is rounded.
    let near = arrangement
        .actor_rects
        .iter()
        .filter(|(_, card)| bounds.overlaps(**card, CLEARANCE + 1));
    let near: Vec<(bool, Rect)> = near
        .map(|(actor, card)| ([from, to].contains(actor), *card))
        .collect();

    let points = sample_polyline(corners);
    let dot = Size {
        width: 0,
        height: 0,
    };
    // The line itself must stay 4 units away from every card except those at its ends.
    let mut others = near.iter().filter(|(is_own, _)| !is_own);
    let is_free = !others.any(|(_, card)| {
        points
            .iter()
            .any(|sample| box_overlaps_card(*card, *sample, dot, 4))
    });

    let pieces: Vec<&[Point]> = points
        .split(|sample| {
            near.iter()
                .any(|(_, card)| box_overlaps_card(*card, *sample, message_size, CLEARANCE))
        })
        .filter(|piece| !piece.is_empty())
        .collect();
    let longest = pieces.first().copied().unwrap_or_default();

    let is_long = match (longest.first(), longest.last()) {
        (Some(first), Some(last)) => {
            (first.x - last.x).abs() + (first.y - last.y).abs() >= VISIBLE_LENGTH_MIN
        }
        _ => false,
    };

    // A width of 0 means that the picture has no messages, only lines.
    is_free && (message_size.width == 0 || (pieces.len() == 1 && is_long))
}

/// Whether a box of this size centred on `point` comes within `margin` of a card.
#[inline]
fn box_overlaps_card(card: Rect, point: Point, size: Size, margin: i32) -> bool {
    Rect::from_centre(point, size).overlaps(card, margin)
}

/// Samples a line at evenly spaced points on each of its segments.
fn sample_polyline(corners: &[Point]) -> Vec<Point> {
    let mut points = Vec::with_capacity(corners.len() * (SAMPLES_PER_SEGMENT as usize + 1));
    for ends in corners.windows(2) {
        for index in 0..=SAMPLES_PER_SEGMENT {
            let interpolate = |from: i32, to: i32| from + (to - from) * index / SAMPLES_PER_SEGMENT;
            points.push(point(
                interpolate(ends[0].x, ends[1].x),
                interpolate(ends[0].y, ends[1].y),
            ));
        }
    }

    points
}

/// Formats a line as SVG path data, with rounded corners.
pub fn rounded_path_data(corners: &[Point]) -> String {
    let Point { x, y } = corners[0];
    let mut path = format!("M{x} {y}");

    for three in corners.windows(3) {
        let Point { x, y } = three[1];
        let before = rounded_corner_start(three[1], three[0]);
        let after = rounded_corner_start(three[1], three[2]);
        path.push_str(&format!(
            "L{} {}Q{x} {y} {} {}",
            before.x, before.y, after.x, after.y
        ));
    }

    let Point { x, y } = corners[corners.len() - 1];
    path.push_str(&format!("L{x} {y}"));
    path
}

/// Returns the point on the segment from `from` to `to` where the rounded corner at `from` begins.
fn rounded_corner_start(corner: Point, towards: Point) -> Point {
    // A corner takes at most half of a segment, which leaves the rest for the next one.
    corner.towards(towards, CORNER_RADIUS.min(corner.distance_to(towards) / 2))
}
