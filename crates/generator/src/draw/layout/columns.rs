//! Places the roles side by side, each in a lane with its name above it.

use crate::draw::geometry::{Rect, Side, Size, point};
use crate::draw::layout::figure::{Form, count_to_i32};
use crate::draw::layout::needs::{DiagramSize, Lane, Needs};
use crate::draw::layout::plan::{self, Block, Formation, Plan, TRUNK_PITCH};
use crate::draw::layout::scale::{SMALL, Scale};
use crate::draw::layout::{circle, gaps};

/// With this many actors, a lane becomes a table rather than make the whole picture smaller.
const TABLE_ACTORS_MIN: i32 = 4;
/// The most values that have their names above them. More would read as one long list.
const PAIRS_MAX: usize = 2;

/// Returns the plan for one size, or `None` if the actors do not fit into `frame`.
pub(super) fn place(needs: &Needs<'_>, scale: Scale, frame: Rect) -> Option<Plan> {
    let diagram = needs.diagram_size(scale.font);
    let is_table = needs.has_continued_rows();
    if diagram.is_some_and(|diagram| !is_table && diagram.min.height > frame.height) {
        return None;
    }
    let columns = Columns {
        needs,
        scale,
        frame,
        diagram,
    };
    if needs.is_circle() {
        return gaps::spread(needs, scale, frame, columns.build_circle()?, diagram);
    }

    let forms: Vec<Vec<Form>> = needs
        .lanes
        .iter()
        .map(|lane| columns.list_forms(lane))
        .collect();
    if forms.iter().any(Vec::is_empty) {
        return None;
    }

    // If the width is short, the cards with the fewest values are the first to turn narrow. Among
    // many groups they do so anyway, because crossing wires need every unit.
    let mut by_values: Vec<usize> = (0..forms.len())
        .filter(|index| forms[*index].len() > 1)
        .collect();
    by_values.sort_by_key(|index| needs.lanes[*index].n_values());
    let is_crowded = needs.visible_lanes().len() > 3 && !needs.has_only_singles();
    let n_narrow_min = by_values
        .partition_point(|index| is_crowded && needs.lanes[*index].n_values() <= PAIRS_MAX);

    // Notes are best in the margins, where no wires are. Many lanes need that width themselves.
    let may_use_gaps = needs.visible_lanes().len() > 2;
    for has_margins in [true, false]
        .into_iter()
        .filter(|has_margins| *has_margins || may_use_gaps)
    {
        for n_narrow in n_narrow_min..=by_values.len() {
            let (narrow, wide) = by_values.split_at(n_narrow);
            if narrow
                .last()
                .zip(wide.first())
                .is_some_and(|(one, other)| look_alike(&needs.lanes[*one], &needs.lanes[*other]))
            {
                continue;
            }
            let chosen = forms.iter().enumerate().map(|(index, forms)| {
                if narrow.contains(&index) {
                    forms[forms.len() - 1]
                } else {
                    forms[0]
                }
            });
            let mut blocks = columns.build_columns(&chosen.collect::<Vec<_>>());
            for (index, block) in blocks.iter_mut().enumerate() {
                columns.choose_sides(index, block, has_margins);
            }
            if let Some(plan) = gaps::spread(needs, scale, frame, blocks, diagram) {
                return Some(plan);
            }
        }
    }
    None
}

/// Returns whether two lanes are such similar groups that their cards should have the same form.
fn look_alike(one: &Lane<'_>, other: &Lane<'_>) -> bool {
    one.n_actors > 2 && one.n_actors == other.n_actors && one.n_values() == other.n_values()
}

struct Columns<'a> {
    needs: &'a Needs<'a>,
    scale: Scale,
    frame: Rect,
    diagram: Option<DiagramSize>,
}

impl Columns<'_> {
    /// Returns the block of the role that stands in a circle, among those of hidden roles.
    fn build_circle(&self) -> Option<Vec<Block>> {
        let Columns {
            needs,
            scale,
            frame,
            ..
        } = *self;
        let for_diagram = self.diagram.map_or(0, |diagram| {
            gaps::before_diagram(needs, scale) + diagram.min.width
        });
        let for_hidden = (count_to_i32(needs.lanes.len()) - 1) * scale.em(gaps::HIDDEN_GAP + 50);
        let room = Size {
            width: frame.width - for_diagram - for_hidden - scale.card_gap,
            height: frame.height - 2 * scale.card_gap,
        };

        let mut blocks = Vec::new();
        for (index, lane) in needs.lanes.iter().enumerate() {
            let mut block = if lane.is_hidden {
                let cell = lane.cell(Form::Wide, scale);
                Block::line(
                    Formation::Column,
                    Form::Wide,
                    cell,
                    lane.n_actors,
                    2 * scale.radius,
                )
            } else {
                circle::place(needs, index, scale, room)?
            };
            block.shift(point(0, frame.y));
            blocks.push(block);
        }
        Some(blocks)
    }

    /// Returns the area for cards: below the headings, and above the trunks or the legend.
    fn room(&self) -> Rect {
        let n_trunks = count_to_i32(self.needs.list_trunks().len());
        let for_trunks = if n_trunks > 0 {
            self.scale.em(TRUNK_PITCH) * n_trunks + self.scale.em(20)
        } else {
            0
        };
        let below = for_trunks + self.diagram.map_or(0, |diagram| diagram.footer);
        let above = self.scale.font.heading_height()
            + if n_trunks > 0 {
                self.scale.padding_y
            } else {
                0
            };
        Rect {
            y: self.frame.y + (above - below) / 2,
            height: self.frame.height - above - below,
            ..self.frame
        }
    }

    fn card_gap(&self, form: Form) -> i32 {
        if form == Form::TableRow {
            self.scale.card_gap / 2
        } else {
            self.scale.card_gap
        }
    }

    /// Lists the forms in which a lane is low enough: the best one, and then ever narrower ones.
    fn list_forms(&self, lane: &Lane<'_>) -> Vec<Form> {
        let height_max = self.room().height;
        let fits = |form: Form, cell: Rect| {
            lane.n_actors * cell.height + (lane.n_actors - 1) * self.card_gap(form) <= height_max
        };
        let cards: &[Form] = match (self.needs.has_only_singles(), lane.n_values() <= PAIRS_MAX) {
            _ if lane.is_continued => &[],
            (true, true) => &[Form::Stacked, Form::Upright],
            (true, false) => &[Form::Stacked, Form::Wide],
            (false, true) => &[Form::Wide, Form::Compact, Form::Stacked, Form::Upright],
            (false, false) => &[Form::Wide, Form::Stacked],
        };

        let mut forms = Vec::new();
        let mut narrowest = i32::MAX;
        for &form in cards {
            let cell = lane.cell(form, self.scale);
            if fits(form, cell) && cell.width < narrowest {
                forms.push(form);
                narrowest = cell.width;
            }
        }

        // Alone, a table has all the width that it wants.
        let is_alone = self.needs.visible_lanes().len() == 1;
        let is_hopeless =
            self.scale.font.value_size <= SMALL.font.value_size && lane.n_values() > 4;
        let may_be_table =
            lane.is_continued || is_alone || is_hopeless || lane.n_actors >= TABLE_ACTORS_MIN;
        if forms.is_empty()
            && may_be_table
            && fits(Form::TableRow, lane.cell(Form::TableRow, self.scale))
        {
            forms.push(Form::TableRow);
        }
        forms
    }

    /// Returns the column of each lane at its height.
    fn build_columns(&self, forms: &[Form]) -> Vec<Block> {
        let (lanes, room) = (&self.needs.lanes, self.room());
        let cells: Vec<Rect> = lanes
            .iter()
            .zip(forms)
            .map(|(lane, form)| lane.cell(*form, self.scale))
            .collect();
        let all_cells = cells.iter().copied().fold(cells[0], Rect::union);

        let mut blocks = Vec::new();
        for (index, lane) in lanes.iter().enumerate() {
            // Lanes with equally many actors have the same rows.
            let alike = lanes
                .iter()
                .zip(&cells)
                .filter(|(other, _)| other.n_actors == lane.n_actors);
            let height = alike.map(|(_, cell)| cell.height).fold(0, i32::max);
            let pitch = self.choose_pitch(lane, height, room.height);
            let mut block = Block::line(
                Formation::Column,
                forms[index],
                cells[index],
                lane.n_actors,
                pitch,
            );

            // Single shapes stay level, even if one has a longer list.
            let is_level = self.needs.has_only_singles() && all_cells.height <= room.height;
            let drop = if is_level {
                cells[index].y - all_cells.y
            } else if lane.n_values() == 0 {
                // The tag of a bare shape must not tilt its wires.
                cells[index]
                    .y
                    .clamp(0, (room.height - block.bounds().height).max(0) / 2)
            } else {
                0
            };
            block.shift(point(0, room.y + drop));
            blocks.push(block);
        }
        blocks
    }

    /// Returns the distance from one actor to the next. They stay close enough to be seen as a
    /// group, unless the queues of a game need the height.
    fn choose_pitch(&self, lane: &Lane<'_>, cell_height: i32, height: i32) -> i32 {
        let is_game = !self.needs.picture().traffic.queued_labels.is_empty();
        let share = if is_game {
            height / lane.n_actors
        } else {
            height * 2 / (2 * lane.n_actors + 1)
        };
        let wanted = share.max(cell_height + self.scale.card_gap * 3 / 2);
        wanted.min((height - cell_height) / (lane.n_actors - 1).max(1))
    }

    /// Puts the arcs and the notes of a lane on the sides where they are least in the way.
    fn choose_sides(&self, index: usize, block: &mut Block, has_margins: bool) {
        let Columns { needs, scale, .. } = *self;
        let lane = &needs.lanes[index];
        let (is_first, is_last) = (!needs.is_inner_gap(index), !needs.is_inner_gap(index + 1));

        if needs.has_peers(index) {
            let label = needs.label_size((index, index), scale.font, 2);
            // The table of an exercise matters more than the runs that explain it.
            let label_width = if needs.picture().options.is_exercise {
                label.width / 2
            } else {
                label.width
            };
            block.arc_room = plan::arc_room(lane.n_actors, label_width, scale);
            block.arc_side = if is_first || lane.is_continued {
                Side::Left
            } else {
                Side::Right
            };
        }

        let is_left = match (is_first, is_last) {
            (true, true) => false,
            (true, false) => has_margins,
            (false, true) => !has_margins || index > 1 && !needs.has_wires_before(index),
            (false, false) => needs.has_wires_before(index + 1) && !needs.has_wires_before(index),
        };
        block.note_side = if is_left { Side::Left } else { Side::Right };

        let room_below = self.frame.bottom() - block.bounds().bottom();
        if lane.n_actors == 1
            && room_below
                >= lane
                    .notes_size(scale.font, scale.font.message_font_size(), 1)
                    .height
        {
            block.note_side = Side::Below;
        }
    }
}
