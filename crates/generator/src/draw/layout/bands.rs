//! Places the roles one below the other: on a phone, and where a single role has a row to itself.

use crate::draw::geometry::{Rect, Size, point};
use crate::draw::layout::circle;
use crate::draw::layout::figure::{Form, count_to_i32};
use crate::draw::layout::needs::Needs;
use crate::draw::layout::plan::{self, Block, Formation, Plan};
use crate::draw::layout::scale::{SMALL, Scale, TINY};
use crate::draw::parts::bracket;

// These lengths are in percent of the font size.
/// What an arrow needs besides its label.
const ARROW_ROOM: i32 = 130;
/// The most that a gap gets of the spare height.
const EXTRA_GAP_MAX: i32 = 600;
/// The room beside a column for the wires that lead to its actors.
const SIDE_ROOM: i32 = 250;

/// Returns the plan for one size, which may be higher than `frame`. Returns `None` if it is wider.
pub(super) fn place(needs: &Needs<'_>, scale: Scale, frame: Rect) -> Option<Plan> {
    let diagram = needs.diagram_size(scale.font);
    if diagram.is_some_and(|diagram| diagram.min.width > frame.width) {
        return None;
    }
    let for_diagram = diagram.map_or(0, |diagram| scale.em(100) + diagram.min.height);
    let bands = Bands {
        needs,
        scale,
        room: Size {
            width: frame.width,
            height: frame.height - for_diagram,
        },
    };
    let mut blocks: Vec<Block> = (0..needs.lanes.len())
        .map(|index| bands.build(index))
        .collect::<Option<_>>()?;

    let mut gaps: Vec<i32> = (0..=blocks.len())
        .map(|index| bands.measure_gap(index, &blocks))
        .collect();
    let cards_height: i32 = blocks.iter().map(|block| block.bounds().height).sum();
    let mut height = cards_height + gaps.iter().sum::<i32>() + for_diagram;

    // The diagram gets up to half of the spare height, and the gaps with wires share the rest.
    let spare = (frame.height - height).max(0);
    let growth = diagram.map_or(0, |diagram| {
        (spare / 2).min(diagram.max.height - diagram.min.height)
    });
    let weight = |index: usize| {
        if needs.has_wires_before(index) || needs.lanes[index - 1].n_brackets > 0 {
            3
        } else {
            1
        }
    };
    let total_weight: i32 = (1..blocks.len()).map(weight).sum();
    for (index, gap) in gaps.iter_mut().enumerate().take(blocks.len()).skip(1) {
        let mut extra = (spare - growth) * weight(index) / total_weight;
        if !needs.is_inner_gap(index) {
            extra /= 4;
        }
        *gap += extra.min(scale.em(EXTRA_GAP_MAX));
    }
    height = cards_height + gaps.iter().sum::<i32>() + for_diagram + growth;

    // A phone has better uses for the rest, apart from a line for notes at each end.
    let filled = if needs.is_tall {
        frame.height.min(height + scale.em(400))
    } else {
        frame.height
    };
    let size = Size {
        width: frame.width,
        height: filled.max(height),
    };
    let mut y = frame.y - height / 2;
    for (index, block) in blocks.iter_mut().enumerate() {
        block.shift(point(frame.x, y + gaps[index] - block.bounds().top()));
        y = block.bounds().bottom();
        if !needs.is_visible(index) {
            let outwards = if index < needs.visible_lanes()[0] {
                -1
            } else {
                1
            };
            block.shift(point(0, frame.y + outwards * size.height / 2 - y));
        }
    }
    let diagram_area = diagram.map(|diagram| Rect {
        x: frame.x,
        y: frame.y + (height - diagram.min.height - growth) / 2,
        width: frame.width.min(diagram.max.width),
        height: diagram.min.height + growth,
    });
    Some(Plan {
        scale,
        blocks,
        diagram_area,
        size,
        message_lines: 1,
    })
}

struct Bands<'a> {
    needs: &'a Needs<'a>,
    scale: Scale,
    /// What the diagram leaves.
    room: Size,
}

impl Bands<'_> {
    /// Returns the first formation of a lane that is narrow enough.
    fn build(&self, index: usize) -> Option<Block> {
        let Bands {
            needs,
            scale,
            mut room,
        } = *self;
        if needs.is_circle() && needs.is_visible(index) {
            let n_hidden = count_to_i32(needs.lanes.len()) - 1;
            room.height -= n_hidden * scale.em(350) + scale.em(120);
            return circle::place(needs, index, scale, room);
        }

        // A phone is short of height, and a slide is not.
        let forms: &[Form] = match (needs.is_tall, needs.lanes[index].n_values()) {
            (true, 1) => &[Form::Wide, Form::Compact, Form::Upright, Form::TableColumn],
            (true, _) => &[Form::Wide, Form::Stacked, Form::TableColumn, Form::Upright],
            (false, 1) => &[Form::Stacked, Form::Upright, Form::TableColumn],
            (false, _) => &[Form::Stacked, Form::TableColumn],
        };
        let row = forms.iter().find_map(|form| self.build_row(index, *form));

        // Wires from other roles are hard to follow to a column, so smaller cards come first.
        let is_alone = needs.visible_lanes().len() == 1;
        let may_be_column =
            scale.font == TINY.font || is_alone && scale.font.value_size <= SMALL.font.value_size;
        if row.is_some() || !may_be_column {
            return row;
        }
        [Form::TableRow, Form::Wide, Form::Stacked]
            .into_iter()
            .find_map(|form| self.build_column(index, form))
    }

    fn build_row(&self, index: usize, form: Form) -> Option<Block> {
        let Bands { needs, scale, room } = *self;
        let lane = &needs.lanes[index];
        let cell = lane.cell(form, scale);
        let headings = lane.figures(form, scale).flat_map(|figure| figure.headings);
        let indent = cell.left() - headings.fold(cell, Rect::union).left();
        let width = room.width - indent;

        // Two peers send straight across the gap between them, if a label has room there.
        let is_pair = lane.n_actors == 2 && needs.has_peers(index);
        let label = needs.label_size((index, index), scale.font, 2);
        let pair_gap = label.width + 2 * scale.em(ARROW_ROOM);
        let is_straight = is_pair && (!needs.is_tall || 2 * cell.width + pair_gap <= width);
        let gap = if is_straight {
            pair_gap
        } else {
            scale.card_gap
        };
        let is_too_few_for_table = form == Form::TableColumn && lane.n_actors < 3;
        if lane.n_actors * cell.width + (lane.n_actors - 1) * gap > width || is_too_few_for_table {
            return None;
        }

        let wanted = if is_straight {
            cell.width + pair_gap.max(width * 2 / 5)
        } else if needs.is_tall {
            (width + gap) / lane.n_actors
        } else {
            (cell.width + 2 * gap).max(width / (lane.n_actors + 1))
        };
        let pitch = wanted.min((width - cell.width) / (lane.n_actors - 1).max(1));
        let mut block = Block::line(Formation::Row, form, cell, lane.n_actors, pitch);
        block.shift(point(indent / 2, 0));
        if needs.has_peers(index) && !is_straight {
            let label = needs.label_size((index, index), scale.font, 1);
            block.arc_room = plan::arc_room(lane.n_actors, label.height, scale);
        }
        Some(block)
    }

    fn build_column(&self, index: usize, form: Form) -> Option<Block> {
        let Bands { needs, scale, room } = *self;
        let lane = &needs.lanes[index];
        let cell = lane.cell(form, scale);
        let label = needs.label_size((index, index), scale.font, 2);
        let side_room = if needs.has_peers(index) {
            plan::arc_room(lane.n_actors, label.width * 3 / 4, scale)
        } else if needs.links.is_empty() {
            0
        } else {
            scale.em(SIDE_ROOM)
        };
        if side_room + cell.width > room.width || form == Form::TableRow && lane.n_actors == 1 {
            return None;
        }

        let pitch = cell.height + 2 * scale.card_gap;
        let mut block = Block::line(Formation::Column, form, cell, lane.n_actors, pitch);
        block.arc_room = (2 * side_room).min(room.width - cell.width);
        block.shift(point(block.arc_room / 2, 0));
        Some(block)
    }

    /// Returns the space before a band. One more gap follows the last band.
    fn measure_gap(&self, index: usize, blocks: &[Block]) -> i32 {
        let Bands { needs, scale, .. } = *self;
        let font = scale.font;
        let mut gap = scale.card_gap;

        if let Some(block) = blocks.get(index).filter(|_| needs.is_visible(index)) {
            // A tag may interrupt the upper border of a card.
            gap = needs.lanes[index]
                .name_size(font)
                .height
                .max(font.tag_font_size() / 2);
            if block.form == Form::TableRow {
                gap = font.heading_height();
            } else if block.formation == Formation::Row {
                gap = gap.max(block.arc_room);
            }
        }
        if needs.has_wires_before(index) {
            let label = needs.label_size((index - 1, index), font, 1);
            let for_reason = if needs.has_refusals() && needs.busiest_gap(font) == Some(index) {
                scale.em(240)
            } else {
                0
            };
            gap = gap.max(label.height + for_reason + scale.em(ARROW_ROOM));
        }
        if index > 0 && needs.is_visible(index - 1) && !needs.is_circle() {
            let above = &needs.lanes[index - 1];
            // On a phone, notes move below the picture if they have to.
            gap = if needs.is_tall {
                gap.max(bracket::depth(above.n_brackets, font) + gap / 2)
            } else {
                gap.max(above.notes_size(font, font.message_font_size(), 1).height)
            };
        }

        let (padding, title) = needs.box_padding(scale);
        match needs.boxed_lanes() {
            Some((first, _)) if index > 0 && first == index => gap + title.height,
            Some((_, last)) if last + 1 == index => gap + padding,
            _ => gap,
        }
    }
}
