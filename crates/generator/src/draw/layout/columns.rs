//! Places the roles side by side, under one row of headings.
//!
//! Shapes stand at fixed shares of the width, and move only as far as their values make them. So
//! slides with the same roles have the same lanes.

use crate::draw::geometry::{Rect, point};
use crate::draw::layout::attempt::{Attempt, DiagramSize, Placed};
use crate::draw::layout::spacing::Spacing;

use crate::draw::layout::block::{ACTOR_GAP, Block, PlacedActor};
use crate::draw::layout::figure::{Figure, Placement, count_to_i32};

/// The distance from the first lane to the last, in percent of the width: for two lanes, for three,
/// and for more.
const SPANS: [i32; 3] = [58, 76, 84];
/// The weights with which the busiest gap and the others share that distance.
const GAP_WEIGHTS: [i32; 2] = [5, 3];
/// The narrowest gap in which routes that cross can be followed, in percent of the font size.
const CROSSING_GAP: i32 = 1000;

/// Returns the blocks and the area of the diagram, or `None` if they do not fit.
pub(super) fn place(attempt: Attempt<'_>) -> Option<Placed> {
    let diagram = (attempt.problem.diagram).map(|it| (it.measure)(attempt.font));
    let continues_rows = attempt.problem.diagram.is_some_and(|it| it.role.is_some());
    if diagram.is_some_and(|it| !continues_rows && it.min.height > attempt.frame.height) {
        return None;
    }

    let mut blocks = if attempt.problem.is_circle() {
        build_circle(attempt, diagram)?
    } else {
        build_columns(attempt, diagram.map_or(0, |it| it.footer))?
    };
    let diagram_area = spread_horizontally(attempt, &mut blocks, diagram)?;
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

fn diagram_gap(attempt: Attempt<'_>) -> i32 {
    let continues_rows = attempt.problem.diagram.is_some_and(|it| it.role.is_some());
    (attempt.font).percent_of_value_size(if continues_rows && attempt.spacing > Spacing::Roomy {
        60
    } else {
        160
    })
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
    let continued = problem.diagram.and_then(|it| it.role);
    let value_side = |lane: usize| if lane < busiest { -1 } else { 1 };

    // A single actor has the height to itself, and a header would be far from its value.
    let are_single = (problem.roles.iter()).all(|it| it.count == 1 || it.is_hidden);
    let figure = |lane: usize| {
        let role = &problem.roles[lane];
        let has_list = role.count == 1 && Some(role.index) != continued;
        let placement = match has_list {
            true => Placement::ListBelow(1),
            false => Placement::Row(value_side(lane)),
        };
        attempt.block_builder(lane).figure(placement)
    };
    let figures: Vec<Figure> = lanes.clone().map(figure).collect();

    let has_headings = problem.visible_roles().len() > 1
        || continued.is_some()
        || figures.iter().any(|it| !it.headers.is_empty());
    let heading = i32::from(has_headings) * attempt.font.heading_height();
    // Routes pass single actors between their names and their shapes.
    let is_passed = are_single && lanes.clone().any(|it| attempt.is_passed(it));
    // Otherwise, the panel behind the first row keeps away from the headings.
    let headroom = match is_passed {
        true => attempt.radius * 2 / 3,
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

    // The headings stay at the top, unless they would be far from everything.
    let slack = if are_single {
        attempt.radius / 4
    } else {
        attempt.radius
    };
    let top = frame.top() + (spare / 2 - slack).max(0);
    let first = top + heading + headroom;
    let last = frame.bottom() - footer;
    let middle = first + (spare / 2).min(slack) + up.min(height * up / (up + down));

    let column = |lane: usize| {
        let (up, down) = extents[lane];
        let y = middle.min(last - down).max(first + up);
        let builder = attempt.block_builder(lane);
        let heading_y = top + builder.name_size().height / 2 - y;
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

/// Returns how far each block reaches to the left of its shapes and to the right, and the gap that
/// it needs before it. One more gap follows the last block.
fn measure_widths(attempt: Attempt<'_>, blocks: &[Block]) -> (Vec<(i32, i32)>, Vec<i32>) {
    let extent = |block: &Block| (-block.bounds().left(), block.bounds().right());
    let mut extents: Vec<(i32, i32)> = blocks.iter().map(extent).collect();
    let mut gaps = attempt.message_gaps(|it| it.width);
    gaps.push(0);

    for (lane, block) in blocks.iter().enumerate() {
        let gap = &mut gaps[lane + usize::from(block.free_side > 0)];
        *gap = block.gutter.max(*gap);
    }
    // Messages may pass below the headings.
    for (lane, block) in blocks.iter().enumerate() {
        let (all, actors) = (block.bounds(), block.actor_bounds());
        gaps[lane] = (gaps[lane] - (actors.left() - all.left())).max(0);
        gaps[lane + 1] = (gaps[lane + 1] - (all.right() - actors.right())).max(0);
    }
    if attempt.spacing < Spacing::Tight && attempt.problem.has_crossing_routes() {
        let gap = &mut gaps[attempt.problem.busiest_gap()];
        *gap = attempt.font.percent_of_value_size(CROSSING_GAP).max(*gap);
    }
    // The values of one lane must not seem to belong to the next.
    let roles = &attempt.problem.roles;
    for lane in (1..roles.len()).filter(|it| !roles[it - 1].is_hidden && !roles[*it].is_hidden) {
        gaps[lane] =
            gaps[lane].max((attempt.font).percent_of_value_size(attempt.spacing.lane_gap()));
    }

    if let Some((first, last)) = attempt.problem.boxed_lanes() {
        let (padding, title) = attempt.box_padding();
        let own: i32 = extents[first..=last].iter().map(|(a, b)| a + b).sum();
        let own = own + gaps[first + 1..=last].iter().sum::<i32>();
        let overhang = (title.width - own).max(0) / 2;
        extents[first].0 += overhang + i32::from(first > 0) * padding;
        extents[last].1 += overhang + i32::from(last + 1 < blocks.len()) * padding;
    }
    (extents, gaps)
}

/// Moves the blocks into their lanes, and returns the area of the diagram, if there is one.
#[allow(clippy::option_option, reason = "the outer one says whether they fit")]
fn spread_horizontally(
    attempt: Attempt<'_>,
    blocks: &mut [Block],
    diagram: Option<DiagramSize>,
) -> Option<Option<Rect>> {
    let Attempt { problem, frame, .. } = attempt;
    let (extents, mut gaps) = measure_widths(attempt, blocks);
    let mut diagram_width = diagram.map_or(0, |it| it.min.width);
    let diagram_gap = diagram.map_or(0, |_| diagram_gap(attempt));
    // The panel behind a row needs room at both ends.
    let padding = attempt.radius / 3;
    let widths = extents.iter().map(|(left, right)| left + right);
    let needed = widths.chain(gaps.iter().copied()).sum::<i32>();
    let mut spare = frame.width - needed - diagram_gap - diagram_width - 2 * padding;
    if spare < 0 {
        return None;
    }
    // Arcs need no more than their gutter, but routes between lanes look better for being long.
    let share = if problem.visible_roles().len() > 1 {
        spare * 3 / 5
    } else {
        spare
    };
    let growth = diagram.map_or(0, |it| share.min(it.max.width - it.min.width));
    (diagram_width, spare) = (diagram_width + growth, spare - growth);

    let wishes = wish_for_wider_gaps(attempt, blocks, &extents, &gaps);
    let total = wishes.iter().sum::<i32>().max(spare).max(1);
    for (lane, wish) in wishes.into_iter().enumerate() {
        gaps[lane] += wish * spare / total;
    }
    for (lane, block) in blocks.iter_mut().enumerate() {
        let gap = gaps[lane + usize::from(block.free_side > 0)];
        let wanted = block.gutter + i32::from(block.gutter > 0) * 3 * attempt.radius;
        block.gutter = wanted.min(gap).max(block.gutter);
    }

    let mut end = 0;
    let mut axes = Vec::new();
    for ((left, right), gap) in extents.iter().zip(&gaps) {
        axes.push(end + gap + left);
        end += gap + left + right;
    }
    end += gaps[blocks.len()] + diagram_gap + diagram_width;

    // Shapes are centred, or else everything if there is a diagram or only one lane.
    let visible = (axes.iter().zip(&problem.roles)).filter(|(_, role)| !role.is_hidden);
    let visible: Vec<i32> = visible.map(|(axis, _)| *axis).collect();
    let middle = match visible[..] {
        [first, .., last] if diagram.is_none() => (first + last) / 2,
        [only] if diagram.is_none() => {
            only + blocks
                .iter()
                .map(|it| it.bounds_with_gutter().x)
                .sum::<i32>()
        }
        _ => end / 2,
    };
    let start = (-middle).min(frame.right() - padding - end);
    let start = start.max(frame.left() + padding);
    let first_visible = problem.roles.iter().position(|it| !it.is_hidden);
    for (lane, (block, axis)) in blocks.iter_mut().zip(axes).enumerate() {
        let x = match problem.roles[lane].is_hidden {
            true if Some(lane) < first_visible => frame.left(),
            true => frame.right(),
            false => start + axis,
        };
        block.shift(point(x, 0));
    }

    Some(diagram.map(|it| Rect {
        x: start + end - diagram_width / 2,
        width: diagram_width,
        height: frame.height.min(it.max.height),
        ..frame
    }))
}

/// Returns by how much each gap would have to grow for the lanes to be in their usual places.
fn wish_for_wider_gaps(
    attempt: Attempt<'_>,
    blocks: &[Block],
    extents: &[(i32, i32)],
    gaps: &[i32],
) -> Vec<i32> {
    let roles = &attempt.problem.roles;
    let busiest = usize::from(attempt.problem.plays()) * attempt.problem.busiest_gap();
    let n_gaps = count_to_i32(attempt.problem.visible_roles().len()) - 1;
    let span = SPANS[usize::try_from(n_gaps - 1).unwrap_or(0).min(2)] * attempt.frame.width / 100;
    // Without routes, a wide gap would only be empty.
    let span = if attempt.problem.pairs.is_empty() && n_gaps == 1 {
        span * 2 / 3
    } else {
        span
    };
    let total_weight =
        GAP_WEIGHTS[usize::from(busiest == 0)] + GAP_WEIGHTS[1] * (n_gaps - 1).max(0);

    let wish = |lane: usize| {
        if lane == 0 || roles[lane - 1].is_hidden || roles[lane].is_hidden {
            return i32::from(blocks[lane].gutter > 0) * 3 * attempt.radius;
        }
        let weight = GAP_WEIGHTS[usize::from(lane != busiest)];
        let distance = extents[lane - 1].1 + gaps[lane] + extents[lane].0;
        let for_messages = i32::from(lane == busiest) * 2 * attempt.radius;
        (span * weight / total_weight - distance).max(for_messages)
    };
    (0..roles.len()).map(wish).collect()
}
