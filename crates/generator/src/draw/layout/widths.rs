//! Divides the width of a picture among its lanes and the gaps between them.
//!
//! Each gets a fixed share, and more only if its contents need that. So slides with the same roles
//! have the same lanes, and the outer ones line up with the margins of the slide.

use crate::draw::geometry::{Rect, Size, point};
use crate::draw::layout::attempt::{Attempt, DiagramSize};
use crate::draw::layout::block::{Block, Formation};
use crate::draw::layout::spacing::Spacing;
use crate::draw::queue;

/// The weights with which a lane and a diagram share the width.
const LANE_WEIGHT: i32 = 8;
const DIAGRAM_WEIGHT: i32 = 16;
/// Those of the gap with the most routes, of others with routes, and of one with arcs.
const GAP_WEIGHTS: [i32; 3] = [18, 9, 3];
/// That of every gap in a still picture.
const STILL_GAP_WEIGHT: i32 = 8;
/// The widest gap between two lanes, and the widest at an edge, in percent of the width.
const GAPS_MAX: [i32; 2] = [54, 16];
/// The narrowest gap between two lanes, in percent of the font size.
const GAP_MIN: i32 = 80;
/// The narrowest gap in which routes can be followed, in the same unit: between single actors, if
/// they fan out, and if they cross.
const BUSY_GAPS: [i32; 3] = [0, 800, 900];

/// A lane, a gap or a diagram, as far as its width is concerned.
#[derive(Clone, Copy)]
struct Span {
    min: i32,
    max: i32,
    weight: i32,
}

impl Span {
    fn fixed(width: i32) -> Span {
        Span {
            min: width,
            max: width,
            weight: 0,
        }
    }
}

/// Returns widths that are in proportion to their weights as far as their limits allow, and that
/// fill as much of `total` as they can. Returns `None` if they do not fit.
fn divide(total: i32, spans: &[Span]) -> Option<Vec<i32>> {
    // Eighths of a unit keep the rounding error small.
    let widths = |eighths: i32| {
        let width = move |it: &Span| (it.weight * eighths / 8).min(it.max).max(it.min);
        spans.iter().map(width)
    };
    let fits = |eighths: i32| widths(eighths).sum::<i32>() <= total;
    // A binary search, from the highest bit down.
    let bits = (0..=(8 * total.max(1)).ilog2()).rev().map(|it| 1 << it);
    let largest = bits.fold(0, |low, bit| if fits(low + bit) { low + bit } else { low });
    fits(largest).then(|| widths(largest).collect())
}

/// Returns the gap between the last lane and the diagram.
pub(super) fn diagram_gap(attempt: Attempt<'_>) -> i32 {
    let is_close = attempt.problem.continued_role().is_some() && attempt.spacing > Spacing::Roomy;
    (attempt.font).percent_of_value_size(if is_close { 60 } else { 160 })
}

/// Returns how far each block reaches to the left of its shapes and to the right.
fn measure_extents(attempt: Attempt<'_>, blocks: &[Block], gaps: &[i32]) -> Vec<(i32, i32)> {
    let extent = |block: &Block| (-block.bounds().left(), block.bounds().right());
    let mut extents: Vec<(i32, i32)> = blocks.iter().map(extent).collect();
    if let Some((first, last)) = attempt.problem.boxed_lanes() {
        let title = attempt.box_padding().1;
        let own: i32 = extents[first..=last].iter().map(|(a, b)| a + b).sum();
        let own = own + gaps[first + 1..=last].iter().sum::<i32>();
        let overhang = (title.width - own).max(0) / 2;
        extents[first].0 += overhang;
        extents[last].1 += overhang;
    }
    extents
}

/// Returns the room that the queues of a game need in each gap. Each is on the side of a sender.
fn measure_queues(attempt: Attempt<'_>, blocks: &[Block]) -> Vec<i32> {
    let Attempt { problem, font, .. } = attempt;
    let mut gaps = vec![0; blocks.len() + 1];
    for (role, senders) in &problem.picture.traffic.queued_senders {
        let lane = problem.lane_of(*role);
        let is_after = match senders
            .iter()
            .map(|it| problem.lane_of(*it))
            .find(|it| *it != lane)
        {
            _ if blocks[lane].formation == Formation::Circle => continue,
            Some(sender) => sender > lane,
            None => blocks[lane].free_side > 0,
        };
        let gap = &mut gaps[lane + usize::from(is_after)];
        let percent = if attempt.spacing == Spacing::Tight {
            85
        } else {
            100
        };
        *gap += i32::from(*gap == 0) * attempt.radius + font.value_size;
        *gap += queue::slot_size(problem.picture, *role, font).width * percent / 100;
    }
    gaps
}

/// Returns the room that each block needs before it. One more gap follows the last block.
fn measure_gaps(attempt: Attempt<'_>, blocks: &[Block]) -> Vec<i32> {
    let Attempt { problem, font, .. } = attempt;
    let mut gaps = attempt.message_gaps(|it| it.width);
    gaps.push(0);

    for (lane, block) in blocks.iter().enumerate() {
        let gap = &mut gaps[lane + usize::from(block.free_side > 0)];
        *gap = block.gutter.max(*gap);
    }
    for (gap, queues) in gaps.iter_mut().zip(measure_queues(attempt, blocks)) {
        *gap = queues.max(*gap);
    }
    // Messages may pass below the headings.
    for (lane, block) in blocks.iter().enumerate() {
        let (all, mut actors) = (block.bounds(), block.actor_bounds());
        // Between single actors, they also stay above the lists.
        if problem.has_only_singles() && block.actors[0].card.has_list_below() {
            actors = Rect::from_centre(block.actors[0].anchor, Size::square(2 * attempt.radius));
        }
        gaps[lane] = (gaps[lane] - (actors.left() - all.left())).max(0);
        gaps[lane + 1] = (gaps[lane + 1] - (all.right() - actors.right())).max(0);
    }
    let busiest = problem.busiest_gap();
    if attempt.spacing < Spacing::Tight && problem.plays() && busiest > 0 {
        let n_groups = problem.roles[busiest - 1..=busiest]
            .iter()
            .filter(|it| it.count > 1);
        gaps[busiest] =
            (font.percent_of_value_size(BUSY_GAPS[n_groups.count()])).max(gaps[busiest]);
    }
    if let Some((first, last)) = problem.boxed_lanes() {
        let least = 3 * attempt.box_padding().0 + font.percent_of_value_size(GAP_MIN);
        for gap in [first, last + 1] {
            gaps[gap] = gaps[gap].max(i32::from(problem.is_between_visible(gap)) * least);
        }
    }
    gaps
}

/// Lists the gap before each lane and the lane, then one more gap, and the diagram.
fn list_spans(
    attempt: Attempt<'_>,
    blocks: &[Block],
    extents: &[(i32, i32)],
    gaps: &[i32],
    diagram: Option<DiagramSize>,
) -> Vec<Span> {
    let Attempt { problem, frame, .. } = attempt;
    let is_alone = problem.visible_roles().len() == 1;
    // The panel behind a row needs room at both ends. Messages may rest there, too.
    let padding = |lane: usize| {
        let is_visible = problem.roles.get(lane).is_some_and(|it| !it.is_hidden);
        i32::from(is_visible) * attempt.radius / 3
    };
    let gap = |lane: usize| {
        let is_inner = problem.is_between_visible(lane);
        let least = i32::from(is_inner) * attempt.font.percent_of_value_size(GAP_MIN);
        let weight = match gaps[lane] {
            // Still pictures of the same roles differ in their messages.
            _ if is_inner && !problem.plays() && !problem.picture.options.is_exercise => {
                STILL_GAP_WEIGHT
            }
            0 => 0,
            _ if problem.is_aside() => 0,
            _ if !is_inner => GAP_WEIGHTS[2],
            // The lists below single actors keep them apart anyway.
            _ if problem.has_only_singles() && lane != problem.busiest_gap() => GAP_WEIGHTS[2],
            _ => GAP_WEIGHTS[usize::from(lane != problem.busiest_gap())],
        };
        Span {
            min: least.max(gaps[lane] - padding(lane) - lane.checked_sub(1).map_or(0, padding)),
            max: frame.width * GAPS_MAX[usize::from(!is_inner)] / 100,
            weight,
        }
    };
    let lane = |lane: usize| {
        let width = extents[lane].0 + extents[lane].1;
        let min = width + 2 * padding(lane);
        if problem.roles[lane].is_hidden || blocks[lane].formation == Formation::Circle {
            return Span::fixed(min);
        }
        // A lane that goes on in a diagram leaves the room to that.
        let is_continued = problem.continued_role() == Some(problem.roles[lane].index);
        let max = match is_continued || is_alone {
            true => width + attempt.radius * 3 / 2,
            false if problem.has_only_singles() && blocks.len() > 3 => min,
            false if problem.pairs.is_empty() => frame.width,
            false => (width + 5 * attempt.radius).max(frame.width / 5),
        };
        let weight = LANE_WEIGHT * (1 + 3 * i32::from(is_continued || is_alone));
        Span { min, max, weight }
    };

    let mut spans: Vec<Span> = (0..blocks.len())
        .flat_map(|it| [gap(it), lane(it)])
        .collect();
    spans.push(gap(blocks.len()));
    spans.push(diagram.map_or(Span::fixed(0), |it| Span {
        min: diagram_gap(attempt) + it.min.width,
        max: diagram_gap(attempt) + it.max.width,
        weight: DIAGRAM_WEIGHT,
    }));
    spans
}

/// Moves the blocks into their lanes, and returns the area of the diagram, if there is one.
#[allow(clippy::option_option, reason = "the outer one says whether they fit")]
pub(super) fn spread(
    attempt: Attempt<'_>,
    blocks: &mut [Block],
    diagram: Option<DiagramSize>,
) -> Option<Option<Rect>> {
    let Attempt { problem, frame, .. } = attempt;
    let gaps = measure_gaps(attempt, blocks);
    let extents = measure_extents(attempt, blocks, &gaps);
    let spans = list_spans(attempt, blocks, &extents, &gaps, diagram);
    let widths = divide(frame.width, &spans)?;

    let spare = frame.width - widths.iter().sum::<i32>();
    let mut x = frame.left() + spare / 2;
    let first_visible = problem.roles.iter().position(|it| !it.is_hidden);
    let mut padding = 0;
    for (lane, (block, (left, right))) in blocks.iter_mut().zip(extents).enumerate() {
        let (gap, width) = (widths[2 * lane], widths[2 * lane + 1]);
        padding = (width - left - right) / 2;
        let axis = match problem.roles[lane].is_hidden {
            true if Some(lane) < first_visible => frame.left(),
            true => frame.right(),
            false => x + gap + padding + left,
        };
        block.shift(point(axis, 0));
        block.lane_edges = Some((x + gap, x + gap + width));
        x += gap + width;

        let room = padding + widths[2 * lane + 2 * usize::from(block.free_side > 0)];
        let wanted = block.gutter + i32::from(block.gutter > 0) * 2 * attempt.radius;
        block.gutter = wanted.min(room).max(block.gutter);
    }

    let [gap, width] = [0, 1].map(|it| widths[2 * blocks.len() + it]);
    let (mut end, width) = (x + gap + width, width - diagram_gap(attempt));
    // A diagram that continues the last lane stands in it, before its padding.
    let last = blocks.last_mut().and_then(|it| it.lane_edges.as_mut());
    if let Some((_, right)) = last.filter(|_| problem.continued_role().is_some()) {
        (*right, end) = (end, end - padding);
    }
    Some(diagram.map(|it| Rect {
        x: end - width / 2,
        width,
        height: frame.height.min(it.max.height),
        ..frame
    }))
}

#[cfg(test)]
mod tests {
    use super::{Span, divide};

    #[test]
    fn a_span_has_its_share_unless_it_needs_more() {
        let span = |min, weight| Span {
            min,
            max: 500,
            weight,
        };
        let divided = |min| divide(400, &[span(min, 1), span(0, 2), span(0, 1)]);
        assert_eq!(divided(10), Some(vec![100, 200, 100]));
        assert_eq!(divided(100), divided(10));
        assert_eq!(divided(250), Some(vec![250, 100, 50]));
        assert_eq!(divided(401), None);
    }
}
