//! Places the roles side by side, under one row of headings.

use crate::draw::geometry::point;
use crate::draw::layout::attempt::{Attempt, BlockLayout, DiagramSize};
use crate::draw::layout::block::{ACTOR_GAP, Block, PlacedActor};
use crate::draw::layout::figure::{Figure, Placement};
use crate::draw::layout::spacing::Spacing;
use crate::draw::layout::widths::{self, diagram_gap};
use crate::scene::View;

/// Returns the blocks and the area of the diagram, or `None` if they do not fit.
pub(super) fn place(attempt: Attempt<'_>) -> Option<BlockLayout> {
    let diagram = (attempt.problem.diagram).map(|it| (it.measure)(attempt.font));
    let continues_rows = attempt.problem.continued_role().is_some();
    if diagram.is_some_and(|it| !continues_rows && it.min.height > attempt.frame.height) {
        return None;
    }

    let mut blocks = if attempt.problem.is_circle() {
        build_circle(attempt, diagram)?
    } else {
        build_columns(attempt, diagram.map_or(0, |it| it.footer))?
    };
    let diagram_area = widths::spread(attempt, &mut blocks, diagram)?;
    Some((blocks, diagram_area))
}

/// Returns the block of the role that stands in a circle, among those of hidden roles.
fn build_circle(attempt: Attempt<'_>, diagram: Option<DiagramSize>) -> Option<Vec<Block>> {
    let mut room = attempt.frame.size();
    let for_messages: i32 = attempt.message_gaps(|it| it.width).iter().sum();
    room.width -= diagram.map_or(0, |it| diagram_gap(attempt) + it.min.width);
    room.width -= for_messages + attempt.radius;

    let build = |lane: usize| {
        let builder = attempt.block_builder(lane);
        let mut block = match builder.role.is_hidden {
            true => builder.column(&builder.figure(Placement::Column), 2 * attempt.radius, 0, 1),
            false => builder.circle(room, false)?,
        };
        block.shift(point(0, attempt.frame.y - block.bounds().y));
        Some(block)
    };
    (0..attempt.problem.roles.len()).map(build).collect()
}

/// Returns how far a figure reaches above its anchor, and below it.
fn vertical_extents(figure: &Figure) -> (i32, i32) {
    let (anchor, card) = (point(0, 0), figure.card.clone());
    let actor = PlacedActor { anchor, card };
    let rect = actor.rect().union(actor.symmetric_body());
    (-rect.top(), rect.bottom())
}

/// Returns the column of each role at its height. All shapes are at x = 0.
fn build_columns(attempt: Attempt<'_>, footer: i32) -> Option<Vec<Block>> {
    let Attempt { problem, frame, .. } = attempt;
    let lanes = 0..problem.roles.len();
    let busiest = problem.busiest_gap();
    let continued = problem.continued_role();
    let value_side = |lane: usize| if lane < busiest { -1 } else { 1 };

    // A single actor has the height to itself, and a header would be far from its value.
    let are_single = problem.has_only_singles();
    // Their names stand below them, because routes pass above.
    let has_names_below = are_single && continued.is_none() && problem.picture.view == View::Shapes;
    let figure = |lane: usize| {
        let role = &problem.roles[lane];
        let has_list = role.count == 1 && Some(role.index) != continued;
        let placement = match has_list {
            true if has_names_below => Placement::BelowName,
            true => Placement::ListBelow(1),
            false => Placement::Row(value_side(lane)),
        };
        attempt.block_builder(lane).figure(placement)
    };
    let figures: Vec<Figure> = lanes.clone().map(figure).collect();

    let has_headings = problem.visible_roles().len() > 1
        || continued.is_some()
        || figures.iter().any(|it| !it.headers.is_empty());
    let heading = i32::from(has_headings && !has_names_below) * attempt.font.heading_height();
    let is_passed = are_single && lanes.clone().any(|it| attempt.is_passed(it));
    // Otherwise, the panel behind the first row keeps away from the headings.
    let headroom = match is_passed {
        true => attempt.radius * 3 / 4,
        false => i32::from(has_headings && attempt.spacing < Spacing::Tight) * attempt.radius / 6,
    };
    let height = frame.height - heading - headroom - footer;

    let pitches = choose_pitches(attempt, &figures, height)?;
    let extents: Vec<(i32, i32)> = (lanes.clone())
        .map(|lane| {
            let half = pitches[lane] * (problem.roles[lane].count - 1) / 2;
            let (up, down) = vertical_extents(&figures[lane]);
            (half + up, half + down)
        })
        .collect();
    let (up, down) = (extents.iter()).fold((0, 1), |(a, b), (c, d)| (a.max(*c), b.max(*d)));
    let spare = (height - up - down).max(0);

    // Single shapes stay level, even if one has a longer list.
    if has_names_below && up + down > height {
        return None;
    }

    // The headings stay at the top, unless they would be far from everything.
    let slack = attempt.radius;
    let top = frame.top() + (spare / 2 - slack).max(0);
    let first = top + heading + headroom;
    let last = frame.bottom() - footer;
    let middle = first + (spare / 2).min(slack) + up.min(height * up / (up + down));

    let column = |lane: usize| {
        let (up, down) = extents[lane];
        let y = middle.min(last - down).max(first + up);
        let builder = attempt.block_builder(lane);
        let mut heading_y = top + builder.name_size().height / 2 - y;
        if problem.stands_apart(lane) {
            heading_y = heading_y.max(-up - attempt.radius / 6 - heading * 3 / 4);
        }
        let mut block = builder.column(&figures[lane], pitches[lane], heading_y, -value_side(lane));
        block.shift(point(0, y));
        block
    };
    Some(lanes.map(column).collect())
}

/// Returns the distance between the rows of each lane. Lanes with equally many actors share it.
fn choose_pitches(attempt: Attempt<'_>, figures: &[Figure], height: i32) -> Option<Vec<i32>> {
    let roles = &attempt.problem.roles;
    let pitch = |count: i32| {
        let alike = (figures.iter().zip(roles)).filter(|(_, role)| role.count == count);
        // Unless room is short, a panel can enclose a row with its tag.
        let height_of = |figure: &Figure| match vertical_extents(figure) {
            (up, down) if attempt.spacing < Spacing::Tight => up + down + ACTOR_GAP,
            _ => figure.card.height,
        };
        let own = alike.clone().map(|(figure, _)| height_of(figure)).max()?;
        let own = own.max(2 * attempt.radius);
        let extents = alike.map(|(figure, _)| vertical_extents(figure));
        let room = height - extents.map(|(up, down)| up + down).fold(own, i32::max);
        // However much room there is, actors stay close enough to be seen as a group.
        let wanted = (own + attempt.radius).max(height * if count == 2 { 50 } else { 36 } / 100);
        let pitch = wanted.min(room / (count - 1).max(1));
        (room >= 0 && (count == 1 || pitch >= own + ACTOR_GAP)).then_some(pitch)
    };
    roles.iter().map(|role| pitch(role.count)).collect()
}
