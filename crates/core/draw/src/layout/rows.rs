//! Places the roles one below the other: on a phone, and where a single role has a row to itself.
//!
//! Each role takes the first formation that is narrow enough. If that is a table for one of them,
//! all share its columns. The lanes are then stacked with the least gaps that they need, and the
//! spare height goes to the diagram and to these gaps.

use crate::geometry::{Rect, Size, point};
use crate::layout::circle;
use crate::layout::figure::{Form, heading_lift, name_gap};
use crate::layout::index::{GapIndex, LaneIndex, PerLane};
use crate::layout::needs::Needs;
use crate::layout::note;
use crate::layout::plan::{self, Block, Formation, Plan};
use crate::layout::scale::{SMALL, Scale};
use crate::number::{Percent, count_to_i32};

// These lengths are in percent of the font size.
/// What an arrow needs besides its label.
const ARROW_ROOM: Percent = Percent(130);
/// The most that a gap gets of the spare height.
const EXTRA_GAP_MAX: Percent = Percent(600);
/// The room beside a column for the wires that lead to its actors.
const SIDE_ROOM: Percent = Percent(250);
/// The room beside a row for the wires that skip it.
const TRUNK_ROOM: Percent = Percent(80);
/// The gap above a diagram.
const DIAGRAM_GAP: Percent = Percent(100);
/// The spare height that a picture keeps on a phone: a line for notes at each end.
const PHONE_NOTES_ROOM: Percent = Percent(400);
/// The height that a circle leaves for each hidden role.
const HIDDEN_ROLE_ROOM: Percent = Percent(350);
/// The height that it leaves in any case.
const CIRCLE_MARGIN: Percent = Percent(120);
/// The height for the reason of a refusal, which is a second line of its label.
const REASON_ROOM: Percent = Percent(140);

/// The share of the spare height for a gap with wires or bands.
const USED_GAP_WEIGHT: i32 = 3;
/// The share for any other gap.
const EMPTY_GAP_WEIGHT: i32 = 1;
/// The percentage of its share that a gap gets if it is next to a hidden role.
const HIDDEN_GAP_SHARE: Percent = Percent(25);
/// The preferred gap between two peers with a straight wire, in percent of the lane's width.
const PAIR_GAP: Percent = Percent(40);
/// The percentage of a label's width that the arcs beside a column make room for.
const ARC_LABEL_SHARE: Percent = Percent(75);
/// The fewest actors that form the columns of a table.
const TABLE_COLUMNS_MIN: i32 = 3;

/// Returns the plan for one size, which may be higher than `frame`. Returns `None` if it is wider.
pub(super) fn place(needs: &Needs<'_>, scale: Scale, frame: Rect) -> Option<Plan> {
    let diagram = needs.diagram_size(scale.font);
    if diagram.is_some_and(|diagram| diagram.min.width > frame.width) {
        return None;
    }

    let for_diagram = diagram.map_or(0, |diagram| scale.em(DIAGRAM_GAP) + diagram.min.height);
    let rows = Rows {
        needs,
        scale,
        room: Size {
            width: frame.width,
            height: frame.height - for_diagram,
        },
    };
    let mut blocks: PerLane<Block> = needs
        .lanes
        .indices()
        .map(|index| rows.build(index))
        .collect::<Option<_>>()?;
    if needs.is_tall && blocks.iter().any(|block| block.form == Form::TableColumn) {
        blocks = rows.build_table().unwrap_or(blocks);
    }

    let mut gaps: Vec<i32> = blocks
        .gaps()
        .map(|index| rows.measure_gap(index, &blocks))
        .collect();
    let cards_height: i32 = blocks.iter().map(|block| block.bounds().height).sum();
    let height_min = cards_height + gaps.iter().sum::<i32>() + for_diagram;

    // The diagram gets up to half of the spare height, and the gaps share the rest.
    let spare = (frame.height - height_min).max(0);
    let diagram_growth = diagram.map_or(0, |diagram| {
        (spare / 2).min(diagram.max.height - diagram.min.height)
    });
    rows.widen_gaps(&mut gaps, &blocks, spare - diagram_growth);

    // The notes below the last lane are not always there, so the cards move to the middle.
    if diagram.is_none() && !needs.is_tall {
        let left_over = frame.height - cards_height - gaps.iter().sum::<i32>();
        gaps[0] += (gaps[gaps.len() - 1] - gaps[0]).min(left_over).max(0);
    }
    let content_height = cards_height + gaps.iter().sum::<i32>() + for_diagram + diagram_growth;

    // A phone has better uses for the height that is still left.
    let mut size = frame.size();
    if needs.is_tall {
        size.height = size.height.min(content_height + scale.em(PHONE_NOTES_ROOM));
    }
    size.height = size.height.max(content_height);

    let picture_area = Rect::from_centre(frame.centre(), size);
    rows.stack(&mut blocks, &gaps, picture_area, content_height);
    let diagram_area = diagram.map(|diagram| {
        let height = diagram.min.height + diagram_growth;
        Rect {
            x: frame.x,
            y: frame.y + (content_height - height) / 2,
            width: frame.width.min(diagram.max.width),
            height,
        }
    });

    Some(Plan {
        scale,
        blocks,
        diagram_area,
        size,
        message_lines: 1,
    })
}

/// Builds and measures the lanes of a picture at one scale.
struct Rows<'a> {
    needs: &'a Needs<'a>,
    scale: Scale,
    /// What the diagram leaves.
    room: Size,
}

impl Rows<'_> {
    /// Returns the first formation of a lane that is narrow enough.
    fn build(&self, index: LaneIndex) -> Option<Block> {
        let Rows {
            needs,
            scale,
            mut room,
        } = *self;
        if needs.is_circle() && needs.is_visible(index) {
            let n_hidden = count_to_i32(needs.lanes.len()) - 1;
            room.height -= n_hidden * scale.em(HIDDEN_ROLE_ROOM) + scale.em(CIRCLE_MARGIN);
            room.width -= needs.lanes[index].halo_width;
            room.height -= needs.lanes[index].halo_width;
            return circle::place(needs, index, scale, room);
        }

        for &form in self.list_row_forms(index) {
            if let Some(row) = self.build_row(index, form, self.measure_headings(index, form)) {
                return Some(row);
            }
        }

        // Wires from other roles are hard to follow to a column, so smaller cards come first.
        let is_alone = needs.visible_lanes().len() == 1;
        let is_small = scale.font.value_size <= SMALL.font.value_size;
        let may_be_column = scale.is_tiny() || (is_alone && is_small);
        if !may_be_column {
            return None;
        }
        [Form::TableRow, Form::Wide, Form::Stacked]
            .into_iter()
            .find_map(|form| self.build_column(index, form))
    }

    /// Lists the forms to try in a row, the best first.
    fn list_row_forms(&self, index: LaneIndex) -> &'static [Form] {
        let has_one_value = self.needs.lanes[index].n_values() == 1;
        // A phone is short of height, so it begins with the low forms.
        if self.needs.is_tall && has_one_value {
            &[Form::Wide, Form::Compact, Form::Upright, Form::TableColumn]
        } else if self.needs.is_tall {
            &[Form::Wide, Form::Stacked, Form::TableColumn, Form::Upright]
        } else if has_one_value {
            &[Form::Stacked, Form::Upright, Form::TableColumn]
        } else {
            &[Form::Stacked, Form::TableColumn]
        }
    }

    /// Puts all lanes to the right of one column with their names and headings, if they fit there.
    fn build_table(&self) -> Option<PerLane<Block>> {
        let Rows { needs, scale, .. } = *self;
        let indents = needs.visible_lanes().into_iter().map(|index| {
            let lane = &needs.lanes[index];
            let for_name = lane.name_size(scale.font).width + scale.card_gap;
            let is_group = lane.n_actors >= TABLE_COLUMNS_MIN;
            for_name.max(i32::from(is_group) * self.measure_headings(index, Form::TableColumn))
        });
        let indent = indents.max()?;

        let blocks = needs.lanes.indices().map(|index| {
            if !needs.is_visible(index) {
                return self.build(index);
            }
            let forms = [
                Form::TableColumn,
                Form::Wide,
                Form::Compact,
                Form::Stacked,
                Form::Upright,
            ];
            forms
                .into_iter()
                .find_map(|form| self.build_row(index, form, indent))
        });
        blocks.collect()
    }

    /// Returns the width of the headings that stand to the left of the first actor of a table.
    fn measure_headings(&self, index: LaneIndex, form: Form) -> i32 {
        let lane = &self.needs.lanes[index];
        let cell = lane.cell(form, self.scale);
        let headings = lane
            .figures(form, self.scale)
            .flat_map(|figure| figure.headings);
        cell.left() - headings.fold(cell, Rect::union).left()
    }

    /// Puts the actors of a lane side by side, if they fit to the right of `indent`.
    fn build_row(&self, index: LaneIndex, form: Form, indent: i32) -> Option<Block> {
        let Rows { needs, scale, room } = *self;
        let lane = &needs.lanes[index];
        if form == Form::TableColumn && lane.n_actors < TABLE_COLUMNS_MIN {
            return None;
        }

        let mut cell = lane.cell(form, scale);
        let width = room.width - indent;

        // Two peers send straight across the gap between them, if a label has room there.
        let is_pair = lane.n_actors == 2 && needs.has_peers(index);
        let label = needs.peer_label_size(index, scale.font, 2);
        let pair_gap = label.width + 2 * scale.em(ARROW_ROOM);
        let is_straight = is_pair && (!needs.is_tall || 2 * cell.width + pair_gap <= width);
        let gap = if is_straight {
            pair_gap
        } else {
            scale.card_gap
        };
        if lane.n_actors * cell.width + (lane.n_actors - 1) * gap > width {
            return None;
        }

        // Wires that skip a lane pass it on the right, if the cards can make room for them.
        let spare = width - lane.n_actors * (cell.width + gap) + gap;
        let has_trunk = lane.n_actors > 1 && !needs.list_trunks().is_empty();
        let trunk_room = i32::from(has_trunk) * spare.min(scale.em(TRUNK_ROOM));
        let width = width - trunk_room;

        let preferred_pitch = if is_straight {
            cell.width + pair_gap.max(PAIR_GAP.of(width))
        } else if needs.is_tall {
            (width + gap) / lane.n_actors
        } else {
            (cell.width + 2 * gap).max(width / (lane.n_actors + 1))
        };
        let pitch_max = (width - cell.width) / (lane.n_actors - 1).max(1);
        let pitch = preferred_pitch.min(pitch_max);

        // The cards of a table fill its columns.
        let mut card_size = Size::ZERO;
        if needs.is_tall && form == Form::TableColumn {
            cell.width = pitch - gap;
            card_size.width = cell.width;
        }

        let mut block = Block {
            card_size,
            ..Block::line(Formation::Row, form, cell, lane.n_actors, pitch)
        };
        block.shift(point((indent - trunk_room) / 2, 0));
        if needs.has_peers(index) && !is_straight {
            let label = needs.peer_label_size(index, scale.font, 1);
            block.arc_room = plan::arc_room(lane.n_actors, label.height, scale);
        }
        Some(block)
    }

    /// Puts the actors of a lane one below the other, if they fit with their wires beside them.
    fn build_column(&self, index: LaneIndex, form: Form) -> Option<Block> {
        let Rows { needs, scale, room } = *self;
        let lane = &needs.lanes[index];
        if form == Form::TableRow && lane.n_actors == 1 {
            return None;
        }

        let cell = lane.cell(form, scale);
        let label = needs.peer_label_size(index, scale.font, 2);
        let side_room = if needs.has_peers(index) {
            plan::arc_room(lane.n_actors, ARC_LABEL_SHARE.of(label.width), scale)
        } else if needs.links.is_empty() {
            0
        } else {
            scale.em(SIDE_ROOM)
        };
        if side_room + cell.width > room.width {
            return None;
        }

        let pitch = cell.height + lane.gap_with_tab(form, scale, 2 * scale.card_gap);
        let mut block = Block::line(Formation::Column, form, cell, lane.n_actors, pitch);
        block.arc_room = (2 * side_room).min(room.width - cell.width);
        block.shift(point(block.arc_room / 2, 0));
        Some(block)
    }

    /// Returns the space before a lane. One more gap follows the last lane.
    fn measure_gap(&self, index: GapIndex, blocks: &PerLane<Block>) -> i32 {
        let Rows { needs, scale, .. } = *self;
        let font = scale.font;
        let below = index.lane_after();
        let for_lane_below = if needs.is_visible(below) {
            self.room_above(below, &blocks[below])
        } else {
            scale.card_gap
        };

        // Even where no wire crosses a gap, a detour may have to run along it.
        let mut gap = for_lane_below.max(i32::from(needs.is_inner_gap(index)) * scale.card_gap);
        if needs.has_wires_across(index) {
            let label = needs.gap_label_size(index, font, 1);
            let for_reason = if needs.has_refusals() && needs.busiest_gap(font) == Some(index) {
                scale.em(REASON_ROOM)
            } else {
                0
            };
            gap = gap.max(label.height + for_reason + scale.em(ARROW_ROOM));
        }

        if let Some(above) = index.lane_before()
            && needs.is_visible(above)
            && !needs.is_circle()
        {
            let above = &needs.lanes[above];
            // On a phone, notes move below the picture if they have to, but a band cannot. Tabs are
            // rare, and share the gap with its name.
            gap = if !needs.is_tall {
                gap.max(above.notes_size(font, font.message_font_size(), 1).height)
            } else if above.has_bands {
                let strip = note::measure("", font.tag_font_size(), 1).height + note::GAP;
                let below = if needs.has_wires_across(index) {
                    gap / 2
                } else {
                    i32::from(needs.is_visible(below)) * (note::GAP + scale.name_gap())
                };
                gap.max(strip + below)
            } else {
                gap
            };
        }

        if needs.is_circle() {
            let halos = needs.lanes.iter().map(|lane| lane.halo_width + note::GAP);
            gap = halos.fold(gap, i32::max);
        }

        let spacing = needs.box_spacing(scale);
        match needs.boxed_lanes() {
            Some(boxed) if below != LaneIndex::FIRST && boxed.first == below => {
                gap + spacing.title.height
            }
            Some(boxed) if boxed.last.gap_after() == index => gap + spacing.padding,
            _ => gap,
        }
    }

    /// Returns the room that a visible lane needs for its name, headings and arcs.
    fn room_above(&self, index: LaneIndex, block: &Block) -> i32 {
        let font = self.scale.font;
        let lane = &self.needs.lanes[index];
        let tab_rise = lane.tab_rise(block.form, self.scale);
        if block.form == Form::TableRow {
            // The name is level with the headings. Without any, it keeps its usual gap.
            let mut figures = lane.figures(block.form, self.scale);
            let has_headings = lane.is_continued || figures.all(|it| !it.headings.is_empty());
            let gap = if has_headings {
                heading_lift(tab_rise, self.scale)
            } else {
                name_gap(tab_rise, self.scale)
            };
            return font.heading_height() + gap;
        }

        let name = lane.name_size(font);
        let room_beside = block.bounds().left() + self.room.width / 2;
        let is_name_beside =
            block.formation == Formation::Row && name.width + self.scale.card_gap <= room_beside;
        let for_name = if is_name_beside || name.height == 0 {
            lane.gap_with_tab(block.form, self.scale, self.scale.name_gap())
        } else {
            name.height + name_gap(tab_rise, self.scale)
        };
        if block.formation == Formation::Row {
            for_name.max(block.arc_room)
        } else {
            for_name
        }
    }

    /// Shares spare height among the gaps between lanes, according to their weights. The name of
    /// a band below the last lane comes first, because anywhere else it would name other actors.
    fn widen_gaps(&self, gaps: &mut [i32], blocks: &PerLane<Block>, mut spare: i32) {
        if let (Some(lane), Some(below)) = (self.needs.lanes.last(), gaps.last_mut())
            && lane.has_bands
            && !self.needs.is_circle()
        {
            let font = self.scale.font;
            let missing = lane.notes_size(font, font.label_font_size(), 1).height - *below;
            if (0..=spare).contains(&missing) {
                *below += missing;
                spare -= missing;
            }
        }

        let between_lanes = self.needs.lanes.gaps_between();
        // The notes below any other lane need a line of their own, above the next lane's name.
        for gap in between_lanes.clone() {
            let [above, _] = self.needs.lanes.beside(gap);
            let font = self.scale.font;
            let notes = above.notes_size(font, font.message_font_size(), 1).height;
            if notes > 0 && self.needs.is_inner_gap(gap) {
                let below = gap.lane_after();
                let wanted = notes + self.room_above(below, &blocks[below]);
                let extra = (wanted - gaps[gap.position()]).clamp(0, spare);
                gaps[gap.position()] += extra;
                spare -= extra;
            }
        }

        let total_weight: i32 = between_lanes.clone().map(|gap| self.weigh_gap(gap)).sum();
        for gap in between_lanes {
            let mut extra = spare * self.weigh_gap(gap) / total_weight;
            if !self.needs.is_inner_gap(gap) {
                extra = HIDDEN_GAP_SHARE.of(extra);
            }
            gaps[gap.position()] += extra.min(self.scale.em(EXTRA_GAP_MAX));
        }
    }

    fn weigh_gap(&self, gap: GapIndex) -> i32 {
        let [above, _] = self.needs.lanes.beside(gap);
        if above.has_bands || self.needs.has_wires_across(gap) {
            USED_GAP_WEIGHT
        } else {
            EMPTY_GAP_WEIGHT
        }
    }

    /// Stacks the blocks in the middle of `area`, and moves hidden ones to its nearer edge.
    fn stack(&self, blocks: &mut PerLane<Block>, gaps: &[i32], area: Rect, content_height: i32) {
        let mut y = area.y - content_height / 2;
        for (index, block) in blocks.indices().zip(blocks.iter_mut()) {
            block.shift(point(
                area.x,
                y + gaps[index.gap_before().position()] - block.bounds().top(),
            ));
            y = block.bounds().bottom();

            if !self.needs.is_visible(index) {
                let is_above = index < self.needs.visible_lanes()[0];
                let edge = if is_above { area.top() } else { area.bottom() };
                block.shift(point(0, edge - y));
            }
        }
    }
}
