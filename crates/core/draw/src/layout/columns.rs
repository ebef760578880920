//! Places the roles side by side, each in a lane with its name above it.
//!
//! Each lane starts in the best form that is low enough, and then one lane after another switches
//! to a compact form, and after that to its narrowest one. Of the choices that leave the gaps the
//! width that they need, the cheapest wins.

use crate::geometry::{Rect, Side, Size, point};
use crate::layout::figure::{self, Form};
use crate::layout::index::{LaneIndex, PerLane};
use crate::layout::lane_needs::Lane;
use crate::layout::needs::{DiagramSize, Needs};
use crate::layout::plan::{self, Block, Formation, Plan, TRUNK_PITCH};
use crate::layout::scale::{SMALL, Scale};
use crate::layout::{circle, gaps};
use crate::number::{Percent, count_to_i32};

/// With this many actors, a lane becomes a table rather than make the whole picture smaller.
const TABLE_ACTORS_MIN: i32 = 4;
/// With this many, it may become a dense one.
const GROUP_MIN: i32 = 3;
/// The most values that have their names above them. More would read as one long list.
const PAIRS_MAX: usize = 2;
/// With more values than this, any lane may become a table at a small scale.
const SMALL_CARD_VALUES_MAX: usize = 4;
/// The width that a circle leaves for each hidden role, in percent of the font size.
const HIDDEN_ROLE_ROOM: Percent = Percent(gaps::HIDDEN_GAP.0 + 50);
/// The margin below the last trunk, in the same unit.
const TRUNK_MARGIN: Percent = Percent(20);
/// The most that a trunk moves away from its cards if there is room, in the same unit.
const TRUNK_SPREAD: Percent = Percent(80);
/// The least radius of shapes in a dense table, in the same unit, and those in lower pictures.
/// Large shapes keep it from looking like a spreadsheet.
const TABLE_RADII: [Percent; 3] = [Percent(148), Percent(136), Percent(124)];
/// The height to which the rows of such a table are stretched if there is room, in the same unit.
const TABLE_ROW_HEIGHT_MAX: Percent = Percent(450);
/// The most that a card is stretched to the height of others, in percent.
const STRETCH_MAX: Percent = Percent(130);
/// The same if they stand in the same rows.
const ROW_STRETCH_MAX: Percent = Percent(160);
/// The gap that cards keep if there is room, in percent of their least gap.
const PREFERRED_CARD_GAP: Percent = Percent(150);

/// Whether the actors of a group show the names of their values themselves.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Grouping {
    Cards,
    /// Every group is a dense table.
    Tables,
}

/// Returns whether a picture has groups whose cards are so high that tables may be better.
pub(super) fn suits_tables(needs: &Needs<'_>) -> bool {
    let has_tall_cards =
        |lane: &Lane<'_>| lane.n_actors >= GROUP_MIN && lane.n_values() > PAIRS_MAX;
    let has_own_formation = needs.is_in_rows() || needs.is_circle();
    needs.lanes.iter().any(has_tall_cards)
        && needs.diagram.is_none()
        && needs.picture().columns().is_none()
        && !has_own_formation
}

/// Returns the plan for one size, or `None` if the actors do not fit into `frame`.
pub(super) fn place(
    needs: &Needs<'_>,
    scale: Scale,
    frame: Rect,
    grouping: Grouping,
) -> Option<Plan> {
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
        are_tables: grouping == Grouping::Tables,
    };
    if needs.is_circle() {
        return gaps::spread(needs, scale, frame, columns.build_circle()?, diagram);
    }

    if !columns.are_tables {
        return columns.place_lanes();
    }

    TABLE_RADII.into_iter().find_map(|least| {
        let radius = scale.radius.max(scale.em(least));
        let scale = Scale { radius, ..scale };
        Columns { scale, ..columns }.place_lanes()
    })
}

/// Where the notes of the first and the last lane stand.
#[derive(Clone, Copy, PartialEq)]
enum OuterNotes {
    InMargins,
    InGaps,
}

/// Builds the columns of a picture at one scale.
#[derive(Clone, Copy)]
struct Columns<'a> {
    needs: &'a Needs<'a>,
    scale: Scale,
    frame: Rect,
    diagram: Option<DiagramSize>,
    /// Whether every group is a dense table.
    are_tables: bool,
}

impl Columns<'_> {
    fn place_lanes(&self) -> Option<Plan> {
        // Notes are best in the margins, where no wires are. Many lanes need that width themselves.
        let has_inner_lanes = self.needs.visible_lanes().len() > 2;
        let in_gaps = has_inner_lanes.then_some(OuterNotes::InGaps);

        let cost_of = |plan: &Plan| plan.cost_of_arrangement(self.needs);
        let mut best: Option<Plan> = None;
        for forms in self.list_candidates()? {
            let Some(blocks) = self.build_columns(&forms) else {
                continue;
            };
            for outer_notes in [OuterNotes::InMargins].into_iter().chain(in_gaps) {
                let plans = best
                    .into_iter()
                    .chain(self.spread(blocks.clone(), outer_notes));
                best = plans.min_by_key(cost_of);
                if best.as_ref().is_some_and(|it| cost_of(it) == 0) {
                    return best;
                }
            }
        }
        best
    }

    /// Lists the choices of a form for each lane, from the widest to the narrowest. Returns `None`
    /// if a lane is too high in every form.
    fn list_candidates(&self) -> Option<Vec<PerLane<Form>>> {
        let lanes = &self.needs.lanes;
        let forms_by_lane: PerLane<_> = lanes.iter().map(|lane| self.list_forms(lane)).collect();
        if forms_by_lane.iter().any(Vec::is_empty) {
            return None;
        }

        // The cards with the fewest values are the first to turn narrow.
        let mut flexible: Vec<LaneIndex> = lanes
            .indices()
            .filter(|index| forms_by_lane[*index].len() > 1)
            .collect();
        flexible.sort_by_key(|index| lanes[*index].n_values());

        // Compact cards look best among each other, so lanes with equally many values turn
        // together.
        let mut candidates: Vec<PerLane<Form>> = Vec::new();
        for is_compact in [true, false] {
            for n_narrow in 0..=flexible.len() {
                let (narrow, wide) = flexible.split_at(n_narrow);
                if let Some((&last_narrow, &first_wide)) = narrow.last().zip(wide.first())
                    && lanes[last_narrow].n_values() == lanes[first_wide].n_values()
                    && (is_compact || are_equal_groups(&lanes[last_narrow], &lanes[first_wide]))
                {
                    continue;
                }

                let mut chosen: PerLane<Form> =
                    forms_by_lane.iter().map(|forms| forms[0]).collect();
                for &index in narrow {
                    let mut forms = forms_by_lane[index].iter().copied();
                    let form = forms.rfind(|form| !is_compact || *form == Form::Compact);
                    chosen[index] = form.unwrap_or(chosen[index]);
                }
                if !candidates.iter().any(|known| **known == *chosen) {
                    candidates.push(chosen);
                }
            }
        }

        if let Some(mirrored) = candidates.first().and_then(|forms| self.mirror_last(forms)) {
            candidates.insert(0, mirrored);
        }
        Some(candidates)
    }

    /// Turns the cards of the last lane inwards, if no slide has cards both there and in the lane
    /// before. The two then share their room, so every slide is centred although no shape moves.
    fn mirror_last(&self, forms: &PerLane<Form>) -> Option<PerLane<Form>> {
        let Columns { needs, scale, .. } = *self;
        let ([_, .., before, last], [.., Form::Wide, Form::Wide]) = (&*needs.lanes, &**forms)
        else {
            return None;
        };
        let index = forms.last_index();

        let mut slides = before.contents.iter().zip(&last.contents);
        let take_turns = last.n_values() > 0
            && slides.all(|(one, other)| one.values.is_empty() || other.values.is_empty());
        let is_gap_free = needs.is_inner_gap(index.gap_before())
            && !needs.has_wires_across(index.gap_before())
            && !needs.has_peers(index.previous()?)
            && needs.boxed_lanes().is_none();
        let is_plain = |lane: &Lane<'_>| {
            let mut contents = lane.contents.iter();
            contents.all(|role| role.classic.is_none() && role.bubble_width == Percent::ZERO)
        };
        if !(take_turns && is_gap_free && is_plain(before) && is_plain(last)) {
            return None;
        }

        let fits = last.cell(Form::Wide, scale).width <= before.cell(Form::Wide, scale).width;
        let mut mirrored: PerLane<Form> = forms.iter().copied().collect();
        mirrored[index] = Form::Mirrored;
        fits.then_some(mirrored)
    }

    /// Moves the columns into their lanes, if they leave the gaps enough width.
    fn spread(&self, mut blocks: PerLane<Block>, outer_notes: OuterNotes) -> Option<Plan> {
        for (index, block) in blocks.indices().zip(blocks.iter_mut()) {
            self.reserve_arcs(index, block);
            block.note_side = self.choose_note_side(index, block, outer_notes);
        }
        gaps::spread(self.needs, self.scale, self.frame, blocks, self.diagram)
    }

    /// Returns the block of the role that stands in a circle, among those of hidden roles.
    fn build_circle(&self) -> Option<PerLane<Block>> {
        let Columns {
            needs,
            scale,
            frame,
            ..
        } = *self;
        let for_diagram = self.diagram.map_or(0, |diagram| {
            gaps::before_diagram(needs, scale) + diagram.min.width
        });
        let n_hidden = count_to_i32(needs.lanes.len()) - 1;
        let for_hidden = n_hidden * scale.em(HIDDEN_ROLE_ROOM);
        let room = Size {
            width: frame.width - for_diagram - for_hidden - scale.card_gap,
            height: frame.height - 2 * scale.card_gap,
        };

        let mut blocks = Vec::new();
        for (index, lane) in needs.lanes.indices().zip(needs.lanes.iter()) {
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
        Some(PerLane::from_iter(blocks))
    }

    /// Returns the height of what stands above the cards of a lane: its name, headings and a tab.
    fn head_height(&self, lane: &Lane<'_>, form: Form) -> i32 {
        let scale = self.scale;
        let tab_rise = lane.tab_rise(form, scale);
        let lift = figure::heading_lift(tab_rise, scale);
        let gap = if form.has_second_heading_line() {
            figure::dense_name_rise(scale) + scale.name_gap() / 2 + lift
        } else if self.needs.has_continued_rows() {
            lift
        } else {
            figure::name_gap(tab_rise.max(lane.band_rise(scale)), scale)
        };
        scale.font.heading_height() + gap
    }

    /// Returns the area for cards: below a head of this height, and above the trunks or the legend.
    fn room(&self, above: i32) -> Rect {
        let mut below = self.diagram.map_or(0, |diagram| diagram.footer);

        let n_trunks = count_to_i32(self.needs.list_trunks().len());
        if n_trunks > 0 {
            below += n_trunks * self.scale.em(TRUNK_PITCH) + self.scale.em(TRUNK_MARGIN);
        }

        Rect {
            y: self.frame.y + (above - below) / 2,
            height: self.frame.height - above - below,
            ..self.frame
        }
    }

    fn is_dense_table(&self, lane: &Lane<'_>) -> bool {
        self.are_tables && lane.n_actors > 1
    }

    /// Returns the least distance from one card of a lane to the next.
    fn card_gap(&self, lane: &Lane<'_>, form: Form) -> i32 {
        let usual = self.scale.card_gap / if form == Form::TableRow { 2 } else { 1 };
        lane.gap_with_tab(form, self.scale, usual)
    }

    /// Returns the height of a lane whose cells are as close together as they may be.
    fn packed_height(&self, lane: &Lane<'_>, form: Form, cell: Rect) -> i32 {
        lane.n_actors * cell.height + (lane.n_actors - 1) * self.card_gap(lane, form)
    }

    /// Lists the forms in which a lane is low enough: the best one, and then ever narrower ones.
    fn list_forms(&self, lane: &Lane<'_>) -> Vec<Form> {
        let fits = |form: Form, cell: Rect| {
            self.packed_height(lane, form, cell) <= self.room(self.head_height(lane, form)).height
        };

        let mut forms = Vec::new();
        let mut narrowest = i32::MAX;
        for &form in self.list_card_forms(lane) {
            let cell = lane.cell(form, self.scale);
            if fits(form, cell) && cell.width < narrowest {
                forms.push(form);
                narrowest = cell.width;
            }
        }

        // A table is the last resort.
        if forms.is_empty()
            && self.may_be_table(lane)
            && fits(Form::TableRow, lane.cell(Form::TableRow, self.scale))
        {
            forms.push(Form::TableRow);
        }
        forms
    }

    /// Lists the forms of cards that suit a lane, the best first.
    fn list_card_forms(&self, lane: &Lane<'_>) -> &'static [Form] {
        let has_only_singles = self.needs.has_only_singles();
        let has_few_values = lane.n_values() <= PAIRS_MAX;
        let has_headings = lane.contents.iter().all(|role| role.is_uniform);
        if lane.is_continued {
            &[]
        } else if lane.n_values() == 0 {
            &[Form::Bare]
        } else if self.is_dense_table(lane) && (has_headings || !has_few_values) {
            &[Form::DenseRow]
        } else if self.are_tables && has_few_values {
            &[Form::Compact]
        } else if self.needs.has_many_groups() && lane.n_values() == 1 {
            // Crossing wires need every unit of the width.
            if lane.n_actors > 1 && has_headings {
                &[Form::Upright, Form::Stack, Form::Compact]
            } else {
                &[Form::Upright, Form::Compact]
            }
        } else if has_only_singles && has_few_values {
            &[Form::Stacked, Form::Upright]
        } else if has_only_singles {
            &[Form::Stacked, Form::Wide]
        } else if has_few_values {
            &[Form::Wide, Form::Compact, Form::Stacked, Form::Upright]
        } else {
            &[Form::Wide, Form::Stacked]
        }
    }

    fn may_be_table(&self, lane: &Lane<'_>) -> bool {
        // Alone, a table has all the width that it wants.
        let is_alone = self.needs.visible_lanes().len() == 1;
        let is_small = self.scale.font.value_size <= SMALL.font.value_size;
        let has_too_many_values = is_small && lane.n_values() > SMALL_CARD_VALUES_MAX;
        lane.is_continued || is_alone || has_too_many_values || lane.n_actors >= TABLE_ACTORS_MIN
    }

    /// Returns the column of each lane at its height. All begin below the highest head, so one may
    /// not fit after all.
    fn build_columns(&self, forms: &PerLane<Form>) -> Option<PerLane<Block>> {
        let lanes = &self.needs.lanes;
        let with_forms = || lanes.iter().zip(forms.iter().copied());
        let heads = with_forms().map(|(lane, form)| self.head_height(lane, form));
        let room = self.room(heads.max()?);
        let is_too_high = |(lane, form): (&Lane<'_>, Form)| {
            self.packed_height(lane, form, lane.cell(form, self.scale)) > room.height
        };
        if with_forms().any(is_too_high) {
            return None;
        }

        let cells = self.measure_cells(forms, room.height);
        let all_cells = cells
            .iter()
            .copied()
            .fold(cells[LaneIndex::FIRST], Rect::union);

        let mut blocks = Vec::new();
        for (index, lane) in lanes.indices().zip(lanes.iter()) {
            // Lanes with equally many actors have the same rows.
            let alike = with_forms().zip(cells.iter());
            let alike = alike.filter(|((other, _), _)| other.n_actors == lane.n_actors);
            let (mut height, mut tab_rise, mut pitch_min) = (0, 0, 0);
            for ((other, form), cell) in alike {
                height = height.max(cell.height);
                tab_rise = tab_rise.max(other.tab_rise(form, self.scale));
                pitch_min = pitch_min.max(cell.height + self.card_gap(other, form));
            }
            let cell = cells[index];
            let pitch_max = (room.height - cell.height) / (lane.n_actors - 1).max(1);
            let pitch = self.choose_pitch(lane, height, tab_rise, room.height);
            let pitch = pitch.max(pitch_min.min(pitch_max));
            let mut block =
                Block::line(Formation::Column, forms[index], cell, lane.n_actors, pitch);
            if cell.y == 0 {
                block.card_size.height = cell.height;
            }

            // Single shapes stay level, even if one has a longer list.
            let is_level = self.needs.has_only_singles() && all_cells.height <= room.height;
            let offset_y = i32::from(is_level) * (cell.y - all_cells.y);
            block.shift(point(0, room.y + offset_y));
            blocks.push(block);
        }

        let rise = self.measure_rise(&blocks, room);
        for block in &mut blocks {
            block.shift(point(0, -rise));
        }
        Some(PerLane::from_iter(blocks))
    }

    /// Returns how far single actors rise so that the picture is in the middle with its trunks,
    /// which use spare height. The many wires of groups are hidden most of the time.
    fn measure_rise(&self, blocks: &[Block], room: Rect) -> i32 {
        if !self.needs.has_only_singles() {
            return 0;
        }
        let lowest = blocks.iter().map(|block| block.bounds().bottom()).max();
        let spare = room.bottom() - lowest.unwrap_or(0);
        let n_trunks = count_to_i32(self.needs.list_trunks().len());
        let spread_max = n_trunks * self.scale.em(TRUNK_SPREAD);
        (spare * n_trunks / (n_trunks + 2)).clamp(0, spread_max / 2)
    }

    /// Returns the cell of each lane. Those with the shape in the middle of their height become
    /// equally high, as far as they are similar and have room.
    fn measure_cells(&self, forms: &PerLane<Form>, room: i32) -> PerLane<Rect> {
        let lanes = || self.needs.lanes.iter().zip(forms.iter().copied());
        let mut cells: Vec<Rect> = lanes()
            .map(|(lane, form)| lane.cell(form, self.scale))
            .collect();

        // The width is what limits a dense table, so its rows fill the height.
        let gaps = lanes().map(|(lane, form)| self.card_gap(lane, form));
        let gap = gaps.fold(PREFERRED_CARD_GAP.of(self.scale.card_gap), i32::max);
        for ((lane, _), cell) in lanes().zip(&mut cells) {
            if self.is_dense_table(lane) && cell.y == 0 {
                let height = (room + gap) / self.count_rows() - gap;
                let height = height.min(self.scale.em(TABLE_ROW_HEIGHT_MAX));
                cell.height = cell.height.max(height - height % 2);
            }
        }

        let stretched = lanes().zip(&cells).map(|((lane, form), &cell)| {
            if cell.y != 0 || !lane.contents[0].has_card {
                return cell;
            }
            let mut height = cell.height;
            for ((other_lane, _), other) in lanes().zip(&cells) {
                let stretch_max = if other_lane.n_actors == lane.n_actors {
                    ROW_STRETCH_MAX
                } else {
                    STRETCH_MAX
                };
                let is_similar = other.y == 0 && other.height <= stretch_max.of(cell.height);
                if is_similar && self.packed_height(lane, form, *other) <= room {
                    height = height.max(other.height);
                }
            }
            let width = cell.width.max(figure::bare_width(height));
            Rect {
                width,
                height,
                ..cell
            }
        });
        stretched.collect()
    }

    /// Returns the distance from one actor to the next. They stay close enough to be seen as a
    /// group, unless the queues of a game need the height.
    fn choose_pitch(&self, lane: &Lane<'_>, cell_height: i32, tab_rise: i32, height: i32) -> i32 {
        // Where the gaps are tight, all lanes begin and end together, which leaves room for labels
        // between fewer actors.
        let n_rows = if self.is_dense_table(lane) || self.needs.has_many_groups() {
            self.count_rows()
        } else {
            lane.n_actors
        };

        let is_game = !self.needs.picture().traffic().queued_labels.is_empty();
        let share = if is_game {
            height / n_rows
        } else {
            // This leaves the height of half an actor free.
            height * 2 / (2 * n_rows + 1)
        };
        // A tab has to be plainly nearer to its own card than to the one above.
        let gap = PREFERRED_CARD_GAP.of(self.scale.card_gap);
        let preferred = share.max(cell_height + gap.max(tab_rise + self.scale.card_gap));
        let first_to_last = (preferred * (n_rows - 1)).min(height - cell_height);
        first_to_last / (lane.n_actors - 1).max(1)
    }

    /// Returns the most actors in one lane.
    fn count_rows(&self) -> i32 {
        let lanes = self.needs.lanes.iter();
        lanes.map(|lane| lane.n_actors).fold(1, i32::max)
    }

    /// Makes room for the arcs between peers, on the side where they are least in the way.
    fn reserve_arcs(&self, index: LaneIndex, block: &mut Block) {
        let Columns { needs, scale, .. } = *self;
        if !needs.has_peers(index) {
            return;
        }

        let lane = &needs.lanes[index];
        let mut label_width = needs.peer_label_size(index, scale.font, 2).width;
        // The table of an exercise matters more than the runs that explain it.
        if needs.picture().is_exercise() {
            label_width /= 2;
        }
        block.arc_room = plan::arc_room(lane.n_actors, label_width, scale);

        let is_first = !needs.is_inner_gap(index.gap_before());
        block.arc_side = if is_first || lane.is_continued {
            Side::Left
        } else {
            Side::Right
        };
    }

    /// Returns the side of a lane on which its notes are least in the way.
    fn choose_note_side(&self, index: LaneIndex, block: &Block, outer_notes: OuterNotes) -> Side {
        let needs = self.needs;
        let lane = &needs.lanes[index];
        if lane.n_actors == 1 {
            let font = self.scale.font;
            let notes = lane.notes_size(font, font.message_font_size(), 1);
            let room_below = self.frame.bottom() - block.bounds().bottom();
            if room_below >= notes.height {
                return Side::Below;
            }
        }

        let is_first = !needs.is_inner_gap(index.gap_before());
        let is_last = !needs.is_inner_gap(index.gap_after());
        let is_left_free = !needs.has_wires_across(index.gap_before());
        // The strip of a band would lie behind all the wires of a gap.
        let inner_gap = if is_first {
            index.gap_after()
        } else {
            index.gap_before()
        };
        let outer_notes = if lane.has_bands && needs.has_wires_across(inner_gap) {
            OuterNotes::InMargins
        } else {
            outer_notes
        };
        let is_left = if is_first {
            !is_last && outer_notes == OuterNotes::InMargins
        } else if is_last {
            outer_notes == OuterNotes::InGaps || (index > LaneIndex::SECOND && is_left_free)
        } else {
            is_left_free && needs.has_wires_across(index.gap_after())
        };
        if is_left { Side::Left } else { Side::Right }
    }
}

/// Returns whether two lanes are groups of the same size.
fn are_equal_groups(one: &Lane<'_>, other: &Lane<'_>) -> bool {
    one.n_actors >= GROUP_MIN && one.n_actors == other.n_actors
}
