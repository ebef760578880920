//! Places the panels behind actors. A quiet one always holds an actor and its values together,
//! and a lifted one lies on top of it while a sentence is about that actor.

use crate::draw::geometry::{Rect, point};
use crate::draw::layout::attempt::Attempt;
use crate::draw::layout::block::{Block, Formation};

/// How far a lane reaches beyond its rows, in units. The margin of a picture has room for that.
const LANE_INSET: i32 = 5;

/// The panels of one block.
pub struct Panels {
    /// Those that are always there.
    pub quiet: Vec<Rect>,
    /// The one that lifts each actor. Cards have none.
    pub rows: Vec<Rect>,
}

/// Returns the panels of each block.
pub(super) fn place(attempt: Attempt<'_>, blocks: &[Block]) -> Vec<Panels> {
    let roles = &attempt.problem.roles;
    let rows: Vec<Vec<Rect>> = blocks.iter().map(|it| row_rects(attempt, it)).collect();
    let edges_of = |lane: usize| {
        let is_column = blocks[lane].formation == Formation::Column && !roles[lane].is_hidden;
        blocks[lane].lane_edges.filter(|_| is_column)
    };

    // All lanes are equally high, and begin below their headings.
    let lanes = || (0..blocks.len()).filter(|it| edges_of(*it).is_some());
    let all = lanes().flat_map(|it| &rows[it]).copied();
    let heights = all.reduce(Rect::union).map(|all| {
        let first = lanes().find(|it| !attempt.problem.stands_apart(*it));
        let name = blocks[first.unwrap_or(0)].name;
        let below_headings = name.bottom() + attempt.font.percent_of_value_size(25);
        let top = below_headings.min(all.top() - LANE_INSET);
        let bottom = all.bottom() + (all.top() - top).min(attempt.radius / 2);
        let bottom = bottom.min(attempt.frame.bottom());
        (top, bottom.max(all.bottom() + LANE_INSET))
    });

    let place = |(lane, rows): (usize, &Vec<Rect>)| {
        let (problem, role) = (attempt.problem, &roles[lane]);
        let is_continued = problem.continued_role() == Some(role.index) && !problem.is_tall;
        // In a game, a tally is there from the start.
        let traffic = &problem.picture.traffic;
        let has_tally = !traffic.queued_labels.is_empty()
            && traffic.tallies.iter().any(|it| it.role == role.index);
        let has_values = !role.contents.values.is_empty() || is_continued || has_tally;
        let is_outlined = role.contents.is_outlined;
        let is_list = blocks[lane].actors[0].card.has_list_below();
        let edges = edges_of(lane)
            .filter(|_| (is_continued || has_values && problem.is_aside()) && !is_list);
        let rows = match edges.zip(heights) {
            Some(((left, right), (top, bottom))) => {
                let [left, right] = [left - LANE_INSET, right + LANE_INSET];
                let area = Rect::from_corners(point(left, top), point(right, bottom));
                widen_rows(attempt, area, rows)
            }
            // In a circle, panels would be in the way of outlines.
            None if is_outlined && blocks[lane].formation == Formation::Circle => Vec::new(),
            None => rows.clone(),
        };
        let is_bare = !has_values || role.is_hidden;
        let quiet = if is_bare { Vec::new() } else { rows.clone() };
        Panels { quiet, rows }
    };
    rows.iter().enumerate().map(place).collect()
}

/// Returns a rectangle of the same height that has the whole width of the picture.
fn with_full_width(attempt: Attempt<'_>, rect: Rect) -> Rect {
    Rect {
        x: attempt.frame.x,
        width: attempt.frame.width + 2 * LANE_INSET,
        ..rect
    }
}

/// Returns the rows of a lane that has this area. They reach across it.
fn widen_rows(attempt: Attempt<'_>, area: Rect, rows: &[Rect]) -> Vec<Rect> {
    let problem = attempt.problem;
    let [first, second, ..] = rows[..] else {
        let own = rows.iter().map(|row| Rect {
            y: row.y,
            height: row.height,
            ..area
        });
        return own.collect();
    };
    // A row begins after the arcs, unless an exercise shows all rows as a table.
    let is_alone = problem.visible_roles().len() == 1
        && problem.diagram.is_none_or(|it| it.role.is_some())
        && problem.boxed_lanes().is_none();
    let across = match is_alone && problem.is_aside() {
        true => with_full_width(attempt, area),
        false => area,
    };
    let (left, right) = (across.left() + LANE_INSET, across.right() - LANE_INSET);
    let widen = |row: &Rect| {
        let in_lane = 2 * ((row.y - area.top()).min(area.bottom() - row.y) - LANE_INSET);
        let room = in_lane.min(second.y - first.y - 2 * LANE_INSET);
        Rect {
            x: (left + right) / 2,
            y: row.y,
            width: right - left,
            height: (room.min(row.height + attempt.radius * 2 / 3)).max(row.height),
        }
    };
    let mut rows: Vec<Rect> = rows.iter().map(widen).collect();
    let height = rows.iter().map(|it| it.height).min().unwrap_or(0);
    rows.iter_mut().for_each(|it| it.height = height);
    rows
}

/// Returns how far the panel of an actor reaches beyond it on each side.
pub fn panel_padding(attempt: Attempt<'_>, formation: Formation) -> i32 {
    let is_narrow = formation == Formation::Row && attempt.problem.is_tall;
    attempt.radius / if is_narrow { 8 } else { 4 }
}

/// Returns a panel around each actor of a block. Neighbours do not touch.
fn row_rects(attempt: Attempt<'_>, block: &Block) -> Vec<Rect> {
    let pitch = match &block.actors[..] {
        [first, second, ..] => second.anchor.minus(first.anchor),
        _ => point(i32::MAX, i32::MAX),
    };
    let padding = panel_padding(attempt, block.formation);
    let shapes = block.actors.iter().filter(|it| it.card.is_shape);
    let rects = shapes.map(|actor| {
        let is_in_column = block.formation == Formation::Column;
        let mut rect = if is_in_column {
            actor.symmetric_body()
        } else {
            actor.body()
        };
        // Above a list, messages come up to the shape, and their labels would lie across the edge.
        if actor.card.has_list_below() && !attempt.problem.is_tall {
            let first = actor.card.slots[0].value.y - actor.card.badge.y + actor.anchor.y;
            let top = first - attempt.font.percent_of_value_size(92);
            // The name of the role may be its title.
            let is_title = block.name.width > 0 && block.name.y > actor.anchor.y;
            let top = if is_title { block.name.top() - 8 } else { top };
            let bottom = rect.bottom() + attempt.font.percent_of_value_size(28);
            let [left, right] = [rect.left() - padding, rect.right() + padding];
            return Rect::from_corners(point(left, top), point(right, bottom));
        }
        (rect.width, rect.height) = (rect.width + 2 * padding, rect.height + attempt.radius / 3);
        match block.formation {
            Formation::Column => rect.height = rect.height.min(pitch.y - 2 * LANE_INSET),
            Formation::Row => rect.width = rect.width.min(pitch.x - 4),
            Formation::Circle => {}
        }
        // A tag needs more air below it than a shape does above.
        rect.y += (actor.body().top() - rect.top() - padding).max(0) / 2;
        rect
    });
    rects.collect()
}
