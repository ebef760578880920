//! Places the panels behind actors: quiet ones that hold the values of a lane or of an actor
//! together, and those that lift an actor while a sentence is about it.

use crate::draw::geometry::{Rect, point};
use crate::draw::layout::attempt::Attempt;
use crate::draw::layout::block::{Block, Formation, Role};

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
    let lane_of = |lane: usize| {
        let is_column = blocks[lane].formation == Formation::Column && !roles[lane].is_hidden;
        blocks[lane].lane.filter(|_| is_column)
    };

    // All lanes are equally high, and begin below their headings.
    let lanes = || (0..blocks.len()).filter(|it| lane_of(*it).is_some());
    let all = lanes()
        .flat_map(|it| &rows[it])
        .copied()
        .reduce(Rect::union);
    let heights = all.map(|all| {
        let first = lanes().find(|it| !attempt.problem.stands_apart(*it));
        let name = blocks[first.unwrap_or(0)].name;
        let below_headings = name.bottom() + attempt.font.percent_of_value_size(25);
        let top = below_headings.min(all.top() - LANE_INSET);
        let bottom = all.bottom() + (all.top() - top).min(attempt.radius / 2);
        let bottom = bottom.min(attempt.frame.bottom());
        (top, bottom.max(all.bottom() + LANE_INSET))
    });

    let panels = rows.iter().enumerate().map(|(lane, rows)| {
        let role = &roles[lane];
        let Some(((left, right), (top, bottom))) = lane_of(lane).zip(heights) else {
            return place_without_lane(attempt, role, &blocks[lane], rows);
        };
        let [left, right] = [left - LANE_INSET, right + LANE_INSET];
        let whole = Rect::from_corners(point(left, top), point(right, bottom));
        // A single lane has the whole width, so that an empty gutter does not push it off centre.
        let is_alone = lanes().count() == 1
            && attempt.problem.diagram.is_none_or(|it| it.role.is_some())
            && attempt
                .problem
                .scene
                .cluster
                .as_ref()
                .is_none_or(|it| it.roles.is_empty());
        let whole = match is_alone {
            true => Rect {
                x: attempt.frame.x,
                width: attempt.frame.width + 2 * LANE_INSET,
                ..whole
            },
            false => whole,
        };
        // Beside columns, a single actor would be lost in a lane of their height.
        let whole = match rows[..] {
            [row] if attempt.problem.stands_apart(lane) => Rect {
                y: row.y,
                height: row.height + 2 * LANE_INSET,
                ..whole
            },
            _ => whole,
        };
        let across = |row: &Rect| match role.count == 1 {
            true => whole,
            false => {
                let room = 2 * (row.y - top).min(bottom - row.y) - 2 * LANE_INSET;
                let room = rows
                    .get(1)
                    .map_or(room, |it| room.min(it.y - rows[0].y - 8));
                // A row begins after the arcs, unless it is one of an exercise's options.
                let start = if attempt.problem.is_aside() {
                    whole.left()
                } else {
                    left
                };
                Rect {
                    x: (start + whole.right()) / 2,
                    y: row.y,
                    width: whole.right() - start - 2 * LANE_INSET,
                    height: row
                        .height
                        .max(room.min(row.height + attempt.radius * 2 / 3)),
                }
            }
        };
        Panels {
            quiet: vec![whole],
            rows: rows.iter().map(across).collect(),
        }
    });
    panels.collect()
}

/// Gives each actor that has values a panel of its own, or all of them one if they share headers.
fn place_without_lane(attempt: Attempt<'_>, role: &Role, block: &Block, rows: &[Rect]) -> Panels {
    // In a circle, panels would be in the way of outlines.
    let is_outlined = (attempt.problem.scene.options.outlined_roles).contains(&role.index);
    let is_bare = is_outlined && block.formation == Formation::Circle;
    let rows = if is_bare { Vec::new() } else { rows.to_vec() };

    let quiet = match rows.iter().copied().reduce(Rect::union) {
        _ if role.contents.values.is_empty() || role.is_hidden => Vec::new(),
        _ if block.headers.is_empty() => rows.clone(),
        Some(all) if !attempt.problem.is_tall => {
            let all = all.union(block.bounds_with_gutter());
            let height = (all.height + attempt.radius).min(attempt.frame.height);
            let width = attempt.frame.width + 2 * LANE_INSET;
            vec![Rect {
                x: attempt.frame.x,
                y: all.y,
                width,
                height,
            }]
        }
        _ => Vec::new(),
    };
    Panels { quiet, rows }
}

/// Returns a panel around each actor of a block. Neighbours do not touch.
fn row_rects(attempt: Attempt<'_>, block: &Block) -> Vec<Rect> {
    let pitch = match &block.actors[..] {
        [first, second, ..] => second.anchor.minus(first.anchor),
        _ => point(i32::MAX, i32::MAX),
    };
    let is_narrow = block.formation == Formation::Row && attempt.problem.is_tall;
    let padding = attempt.radius / if is_narrow { 8 } else { 3 };
    let shapes = block.actors.iter().filter(|it| it.card.is_shape);
    let rects = shapes.map(|actor| {
        let mut rect = actor.symmetric_body();
        (rect.width, rect.height) = (rect.width + 2 * padding, rect.height + attempt.radius / 3);
        match block.formation {
            Formation::Column => rect.height = rect.height.min(pitch.y - 4),
            // A pair stands at the margins, and has room to spare.
            Formation::Row if block.actors.len() == 2 && !attempt.problem.is_tall => {
                let room = attempt.frame.right() + LANE_INSET - block.actors[1].anchor.x;
                rect.width = rect.width.max((2 * room).min(pitch.x * 2 / 3));
                rect.height = (rect.height + attempt.radius).min(attempt.frame.height);
            }
            Formation::Row => rect.width = rect.width.min(pitch.x - 4),
            Formation::Circle => {}
        }
        // A tag needs more air below it than a shape does above.
        rect.y += (actor.body().top() - rect.top() - padding).max(0) / 2;
        rect
    });
    rects.collect()
}
