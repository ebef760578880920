//! Divides the width that cards leave among the gaps between lanes, the margins and the diagram.
//!
//! Each gap gets what its labels, arcs, notes and queues need. The rest goes mostly to the gaps in
//! which wires cross.

use crate::geometry::{Rect, Side, point};
use crate::layout::figure::Form;
use crate::layout::index::{GapIndex, LaneIndex, LanePair, PerLane};
use crate::layout::needs::{DiagramSize, Needs};
use crate::layout::note::band_padding;
use crate::layout::plan::{Block, Formation, Plan};
use crate::layout::queue;
use crate::layout::scale::Scale;
use crate::number::Percent;
use scene::Picture;

// These lengths are in percent of the font size.
/// The narrowest gap between two lanes. A trunk can turn in it.
const GAP_MIN: Percent = Percent(170);
/// What an arrow needs besides its label.
const ARROW_ROOM: Percent = Percent(180);
/// The same for a slanted wire with a wrapped label, above and below which it stays visible.
const SLANTED_ARROW_ROOM: Percent = Percent(ARROW_ROOM.0 / 4);
/// The narrowest gap in which crossing wires can be followed, and a refusal has room for its
/// reason.
const BUSY_GAP: Percent = Percent(950);
/// The narrowest other gap with wires, if the width is tight.
const TIGHT_GAP: Percent = Percent(330);
/// The room in which the messages of a hidden role come in.
pub(super) const HIDDEN_GAP: Percent = Percent(220);
/// The gap before a diagram.
const DIAGRAM_GAP: Percent = Percent(160);
/// The same if it continues the rows of the last lane.
const CONTINUED_DIAGRAM_GAP: Percent = Percent(30);
/// What a queue needs besides its slots.
const QUEUE_MARGIN: Percent = Percent(100);

/// The widest gap, in percent of the picture's width.
const GAP_MAX: Percent = Percent(38);
/// The least that the busiest gap gets among many groups, in the same unit: of cards, and of
/// tables.
const BUSY_SHARES_MIN: [Percent; 2] = [Percent(18), Percent(15)];
/// The least that lanes must leave free if messages pass between them, in the same unit.
const MESSAGE_ROOM_MIN: Percent = Percent(22);
/// What the gaps keep beyond their needs when the margins are made equal, in the same unit.
const SPARE_ROOM_MIN: Percent = Percent(4);
/// With more lanes than this, the margins get little of the spare width.
const LANES_WITH_MARGINS_MAX: usize = 3;
/// A share is counted in fractions of a unit, which keeps the rounding error small.
const SHARES_PER_UNIT: i32 = 8;

// The shares of the spare width.
const MARGIN_WEIGHT: i32 = 3;
const NARROW_MARGIN_WEIGHT: i32 = 1;
const EMPTY_WEIGHT: i32 = 3;
const WIRES_WEIGHT: i32 = 4;
const BUSY_WEIGHT: i32 = 10;
const DIAGRAM_WEIGHT: i32 = 16;

/// A gap or a diagram, as far as its width is concerned.
#[derive(Clone, Copy)]
struct Span {
    min: i32,
    max: i32,
    weight: i32,
}

impl Span {
    /// Returns its width if each unit of weight is worth `share`. Its minimum beats its maximum.
    fn width(&self, share: i32) -> i32 {
        let proportional = self.weight * share / SHARES_PER_UNIT;
        proportional.min(self.max).max(self.min)
    }
}

/// Moves the blocks into their lanes. Returns `None` if they leave too little room.
pub(super) fn spread(
    needs: &Needs<'_>,
    scale: Scale,
    frame: Rect,
    mut blocks: PerLane<Block>,
    diagram: Option<DiagramSize>,
) -> Option<Plan> {
    let lane_widths = measure_lanes(needs, scale, &blocks);
    let room = frame.width - lane_widths.iter().sum::<i32>();
    if needs_room_for_messages(needs) && room < MESSAGE_ROOM_MIN.of(frame.width) {
        return None;
    }

    let gaps = Gaps {
        needs,
        scale,
        blocks: &blocks,
        width: frame.width,
    };
    let diagram_gap = before_diagram(needs, scale);
    let diagram_span = diagram.map(|diagram| Span {
        min: diagram_gap + diagram.min.width,
        max: diagram_gap + diagram.max.width,
        weight: DIAGRAM_WEIGHT,
    });

    // Labels wrap only if they do not fit on one line. `widths` has the gap before each lane, the
    // one after the last lane, and then the diagram.
    let (message_lines, widths) = [1, 2].into_iter().find_map(|n_lines| {
        let spans = blocks.gaps().map(|gap| gaps.measure(gap, n_lines));
        let mut spans: Vec<Span> = spans.chain(diagram_span).collect();
        if diagram.is_none() {
            gaps.balance_margins(&mut spans, room);
        }
        Some((n_lines, divide(room, &spans)?))
    })?;

    // The lanes follow each other from left to right, and hidden ones move to the nearer edge.
    let mut x = frame.left() + (room - widths.iter().sum::<i32>()) / 2;
    let last_gap = blocks.last_index().gap_after();
    let spare_margin = widths[last_gap.position()] - gaps.measure(last_gap, message_lines).min;
    x += gaps.offset_to_centre_shapes().clamp(0, spare_margin);
    let first_visible = needs.visible_lanes()[0];
    for (index, block) in blocks.indices().zip(blocks.iter_mut()) {
        x += widths[index.gap_before().position()];
        let centre = if needs.is_visible(index) {
            x + lane_widths[index] / 2
        } else if index < first_visible {
            frame.left()
        } else {
            frame.right()
        };
        block.shift(point(centre - block.bounds().x, 0));
        x += lane_widths[index];
    }

    // If rows continue in the diagram, the gap with their notes comes after it.
    if !needs.has_continued_rows() {
        x += widths[last_gap.position()];
    }
    let diagram_area = diagram.map(|diagram| {
        let width = widths[last_gap.position() + 1] - diagram_gap;
        let free_height = frame.height - 2 * scale.card_gap;
        Rect {
            x: x + diagram_gap + width / 2,
            y: frame.y,
            width,
            height: free_height.min(diagram.max.height).max(diagram.min.height),
        }
    });

    Some(Plan {
        scale,
        blocks,
        diagram_area,
        size: frame.size(),
        message_lines,
    })
}

/// Returns the gap between the last lane and the diagram.
pub(super) fn before_diagram(needs: &Needs<'_>, scale: Scale) -> i32 {
    if needs.has_continued_rows() {
        scale.em(CONTINUED_DIAGRAM_GAP)
    } else {
        scale.em(DIAGRAM_GAP)
    }
}

/// Returns whether [`MESSAGE_ROOM_MIN`] applies.
fn needs_room_for_messages(needs: &Needs<'_>) -> bool {
    let has_wires_between_lanes = needs.links.keys().any(|link| link.first != link.last);
    has_wires_between_lanes && !needs.is_circle() && !needs.picture().is_exercise()
}

/// Returns the width of each lane with its name, and with the title of a box around it.
fn measure_lanes(needs: &Needs<'_>, scale: Scale, blocks: &PerLane<Block>) -> PerLane<i32> {
    let widths = blocks.indices().map(|index| {
        let name = needs.lanes[index].name_size(scale.font);
        let width = blocks[index].bounds().width.max(name.width);
        if needs.boxed_lanes() == Some(LanePair::new(index, index)) {
            return width.max(needs.box_spacing(scale).title.width);
        }
        width
    });
    widths.collect()
}

/// Returns widths that are in proportion to their weights as far as their limits allow, and that
/// fill as much of `total` as they can. Returns `None` if they do not fit.
fn divide(total: i32, spans: &[Span]) -> Option<Vec<i32>> {
    let widths = |share: i32| spans.iter().map(move |span| span.width(share));
    let fits = |share: i32| widths(share).sum::<i32>() <= total;
    if !fits(0) {
        return None;
    }

    // A binary search for the largest share that fits.
    let mut fitting = 0;
    let mut too_large = SHARES_PER_UNIT * total + 1;
    while fitting + 1 < too_large {
        let middle = (fitting + too_large) / 2;
        if fits(middle) {
            fitting = middle;
        } else {
            too_large = middle;
        }
    }
    Some(widths(fitting).collect())
}

/// Measures the gaps between the lanes, and the two margins.
struct Gaps<'a> {
    needs: &'a Needs<'a>,
    scale: Scale,
    blocks: &'a PerLane<Block>,
    /// The width of the picture.
    width: i32,
}

impl Gaps<'_> {
    /// Gives each margin the room that the other one needs, as far as that squeezes no gap. The
    /// cards then stand in the middle also while no note is shown.
    fn balance_margins(&self, spans: &mut [Span], room: i32) {
        let lanes = self.needs.visible_lanes();
        let margins = [lanes[0].gap_before(), lanes[lanes.len() - 1].gap_after()];
        let [left, right] = margins.map(GapIndex::position);
        let needed = spans.iter().map(|span| span.min).sum::<i32>() + SPARE_ROOM_MIN.of(self.width);
        let missing = spans[left].min - spans[right].min;

        let narrower = if missing > 0 { right } else { left };
        spans[narrower].min += missing.abs().min(room - needed).max(0);
    }

    /// Returns how far to the right the lanes must move if the last one has bare shapes on most
    /// slides. The room for its cards is empty there, and would look like a wider margin.
    fn offset_to_centre_shapes(&self) -> i32 {
        let last = self.blocks.last_index();
        let contents = &self.needs.lanes[last].contents;
        let bare = contents.iter().filter(|role| role.values.is_empty());
        let n_bare = bare.count();

        // The picture that is being arranged is listed twice, and must not tip the balance.
        let n_bare_slides = n_bare - usize::from(contents[0].values.is_empty());
        let is_mostly_bare = 2 * n_bare_slides >= contents.len();
        if !is_mostly_bare
            || !self.needs.is_inner_gap(last.gap_before())
            || self.needs.diagram.is_some()
        {
            return 0;
        }
        self.blocks[last].cell.x
    }

    /// Measures a gap for labels and notes of up to `n_lines`.
    fn measure(&self, gap: GapIndex, n_lines: usize) -> Span {
        let Gaps { needs, scale, .. } = *self;
        let before = gap.lane_before();
        let for_left_lane = before.map_or(0, |index| self.room_beside(index, Side::Right, n_lines));
        let for_right_lane = self.room_beside(gap.lane_after(), Side::Left, n_lines);
        let mut min = for_left_lane
            .max(for_right_lane)
            .max(self.room_for_queues(gap))
            .max(self.room_for_wires(gap, n_lines));

        if !needs.is_inner_gap(gap) {
            let is_margin = needs.is_visible(gap.lane_after())
                || before.is_some_and(|index| needs.is_visible(index));
            let is_crowded = needs.visible_lanes().len() > LANES_WITH_MARGINS_MAX;
            let weight = if is_crowded || needs.diagram.is_some() {
                NARROW_MARGIN_WEIGHT
            } else {
                MARGIN_WEIGHT
            };
            return Span {
                min,
                max: self.width,
                weight: i32::from(is_margin && !self.is_tight()) * weight,
            };
        }

        min = min.max(scale.em(GAP_MIN));
        if let Some(boxed) = needs.boxed_lanes()
            && (gap == boxed.first.gap_before() || gap == boxed.last.gap_after())
        {
            min += needs.box_spacing(scale).padding;
        }

        // While labels have to wrap, no gap takes more than it needs.
        let max = if n_lines > 1 && !self.is_busy(gap) {
            self.measure(gap, 1).min
        } else {
            GAP_MAX.of(self.width)
        };
        let weight = self.weigh_inner_gap(gap);
        Span { min, max, weight }
    }

    /// Returns how much of the spare width a gap between two visible lanes gets.
    fn weigh_inner_gap(&self, gap: GapIndex) -> i32 {
        if !self.needs.has_wires_across(gap) {
            return EMPTY_WEIGHT;
        }
        let is_only_gap = self.needs.visible_lanes().len() == 2;
        if is_only_gap || self.is_busy(gap) {
            BUSY_WEIGHT
        } else {
            WIRES_WEIGHT
        }
    }

    fn are_tables(&self) -> bool {
        self.blocks.iter().any(|block| block.form == Form::DenseRow)
    }

    /// Returns whether the lanes leave so little width that only the busiest gap gets all it needs.
    fn is_tight(&self) -> bool {
        self.needs.has_many_groups() || self.are_tables()
    }

    /// Returns whether a gap has the most wires, and these cross or carry the reasons for refusals.
    fn is_busy(&self, gap: GapIndex) -> bool {
        let needs = self.needs;
        if needs.busiest_gap(self.scale.font) != Some(gap) {
            return false;
        }
        let [before, after] = needs.lanes.beside(gap);
        let has_crossings = before.n_actors > 1 && after.n_actors > 1;
        has_crossings || needs.has_refusals()
    }

    /// Returns the room for the arrows that lead straight across a gap, with their labels.
    fn room_for_wires(&self, gap: GapIndex, n_lines: usize) -> i32 {
        let Gaps { needs, scale, .. } = *self;
        if !needs.has_wires_across(gap) {
            return 0;
        }

        // The messages of hidden roles are rarely drawn, and those of exercises only explain.
        let is_secondary = !needs.is_inner_gap(gap) || needs.picture().is_exercise();
        if is_secondary && (n_lines > 1 || needs.is_circle()) {
            return scale.em(HIDDEN_GAP);
        }

        // The labels of the other gaps then stand at the ends of their lanes.
        if self.is_tight() && n_lines > 1 && !self.is_busy(gap) {
            return scale.em(TIGHT_GAP);
        }

        let label = needs.gap_label_size(gap, scale.font, n_lines);
        let arrow_room = if needs.has_only_singles() || n_lines == 1 {
            ARROW_ROOM
        } else {
            SLANTED_ARROW_ROOM
        };
        let for_label = label.width + scale.em(arrow_room);
        if self.is_busy(gap) {
            let share = BUSY_SHARES_MIN[usize::from(self.are_tables())].of(self.width);
            let share = i32::from(needs.has_many_groups()) * share;
            return for_label.max(scale.em(BUSY_GAP)).max(share);
        }
        for_label
    }

    /// Returns the room for the arcs and the notes on one side of a lane.
    fn room_beside(&self, index: LaneIndex, side: Side, n_lines: usize) -> i32 {
        if !self.needs.is_visible(index) || self.blocks[index].formation == Formation::Circle {
            return 0;
        }

        let lane = &self.needs.lanes[index];
        let block = &self.blocks[index];
        let for_arcs = if block.arc_side == side {
            block.arc_room
        } else {
            0
        };
        let for_notes = if block.note_side == side {
            self.room_for_notes(index, n_lines)
        } else {
            0
        };
        let for_panel = if lane.is_continued && side == Side::Right {
            self.scale.padding_x
        } else {
            0
        };
        for_arcs.max(for_notes) + for_panel
    }

    /// Returns the room for the notes of a lane, if labels have up to `n_label_lines`.
    fn room_for_notes(&self, index: LaneIndex, n_label_lines: usize) -> i32 {
        let lane = &self.needs.lanes[index];
        let font = self.scale.font;

        // Notes may always take two lines. Once labels have to wrap, they also get a smaller font.
        if n_label_lines == 1 {
            lane.notes_size(font, font.label_font_size(), 2).width
        } else if lane.is_continued || self.is_tight() && !lane.has_bands {
            // The empty cells of a grid have room for words, and so have the ends of a lane.
            i32::from(lane.has_bands) * band_padding(font)
        } else {
            lane.notes_size(font, font.tag_font_size(), 2).width
        }
    }

    /// Returns the room for the queues of a game that is enough in every picture.
    fn room_for_queues(&self, gap: GapIndex) -> i32 {
        let pictures = self.needs.pictures.iter();
        let rooms = pictures.map(|picture| self.room_for_queues_in(picture, gap));
        rooms.max().unwrap_or(0)
    }

    fn room_for_queues_in(&self, picture: &Picture, gap: GapIndex) -> i32 {
        let Gaps { needs, scale, .. } = *self;
        let mut room = 0;
        for (&role, senders) in &picture.traffic().queued_senders {
            // A queue faces its first sender in another lane, or else the arcs of its peers.
            let receiver = needs.lane_of(role);
            let mut sender_lanes = senders.iter().map(|sender| needs.lane_of(*sender));
            let is_right = match sender_lanes.find(|lane| *lane != receiver) {
                Some(sender) => sender > receiver,
                None => self.blocks[receiver].arc_side == Side::Right,
            };

            let queue_gap = if is_right {
                receiver.gap_after()
            } else {
                receiver.gap_before()
            };
            if queue_gap == gap && !needs.is_circle() {
                room += queue::slot_size(picture, role, scale.font).width + scale.em(QUEUE_MARGIN);
            }
        }
        room
    }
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
