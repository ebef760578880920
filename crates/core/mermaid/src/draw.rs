//! Draws a diagram as strips of SVG: one for the participants, and one for each row.
//!
//! A page can then keep the first strip in place while the others scroll, and paper can break
//! between them. Each strip has its own piece of every lifeline, activation and frame.

use crate::diagram::{Diagram, Message, NotePlace, Row, RowKind, Tip};
use crate::layout::{BLOCK_INSET, Layout, PADDING};
use crate::text::{FONT_SIZE, LINE_HEIGHT, Lines, Measure, escape};

/// The number of colours that participants take in turn.
const N_COLOURS: usize = 6;
/// The room above and below the content of a row.
const MARGIN: i32 = 7;
/// With more rows than this, messages move closer together, so that about a dozen fit a slide.
const SPACIOUS_ROWS_MAX: usize = 6;
/// The distance from the top of a line of text to its baseline.
const BASELINE: i32 = 15;
const ACTIVATION_HALF_WIDTH: i32 = 5;
/// The size of the loop of a message to oneself.
const LOOP_WIDTH: i32 = 30;
const LOOP_HEIGHT: i32 = 16;
/// A stick figure, from the top of its head, and the height that it takes.
const PERSON: &str = "m0 10a5 5 0 0 1 0-10a5 5 0 0 1 0 10v9l-7 8m7-8l7 8m-15-14h16";
const PERSON_HEIGHT: i32 = 31;

/// A part of a diagram that has its whole width.
#[derive(Default)]
pub struct Strip {
    pub height: i32,
    /// The lifelines, which are there before the row appears.
    pub backdrop: String,
    pub content: String,
    /// Whether it lies inside a `rect`.
    pub is_shaded: bool,
}

/// Draws the rows of a diagram from top to bottom.
pub struct Painter<'a> {
    diagram: &'a Diagram,
    layout: &'a Layout,
    measure: Measure,
    /// For each open block, whether it has a frame rather than a shade.
    open_blocks: Vec<bool>,
}

/// The shapes of a row, before those that run through it are added.
struct RowShapes {
    svg: String,
    height: i32,
    /// The height at which activations and lifelines begin or end.
    event_y: i32,
}

impl<'a> Painter<'a> {
    pub fn new(diagram: &'a Diagram, layout: &'a Layout, measure: Measure) -> Painter<'a> {
        Painter {
            diagram,
            layout,
            measure,
            open_blocks: Vec::new(),
        }
    }

    /// Draws the title, the boxes around participants, and their names.
    pub fn draw_head(&self) -> Strip {
        let Layout {
            width,
            lifelines,
            names,
            n_name_rows,
            ..
        } = self.layout;
        let title = Lines::wrap(&self.diagram.title, *width, self.measure);
        let mut content = text("strong", &title, width / 2, 0);
        let groups_top = title.height() + if title.lines.is_empty() { 2 } else { MARGIN };
        let (groups, groups_height) = self.draw_groups(groups_top);
        content += &groups;

        let has_people = self
            .diagram
            .participants
            .iter()
            .any(|participant| participant.is_actor);
        let names_top = groups_top + groups_height + if has_people { PERSON_HEIGHT } else { 0 };
        let box_height = names.iter().map(Lines::height).max().unwrap_or(0) + 2 * MARGIN;
        let row_height = box_height + 4;
        let height = names_top + *n_name_rows as i32 * row_height;
        let padding = if self.layout.label_width_min > 0 {
            PADDING / 2
        } else {
            PADDING
        };

        let mut backdrop = String::new();
        for (index, participant) in self.diagram.participants.iter().enumerate() {
            let (name, x) = (&names[index], lifelines[index]);
            let top = names_top + (index % n_name_rows) as i32 * row_height;
            let box_width = name.width + padding;
            let middle = centre_within(x, box_width, 1, width - 1);
            let mut shapes =
                rounded_rect("who", middle - box_width / 2, top, box_width, box_height);
            shapes += &text(
                "strong",
                name,
                middle,
                top + (box_height - name.height()) / 2,
            );
            if participant.is_actor {
                shapes += &path(
                    "shaft",
                    &format!("M{x} {}{PERSON}", names_top - PERSON_HEIGHT),
                );
            }
            content += &coloured(index, &shapes);
            if participant.created_at.is_none() {
                backdrop += &coloured(index, &path("life", &format!("M{x} {top}V{height}")));
            }
        }
        Strip {
            height,
            backdrop,
            content,
            is_shaded: false,
        }
    }

    /// Draws a bracket above the participants of each box. Returns them with their height.
    fn draw_groups(&self, top: i32) -> (String, i32) {
        let Layout {
            width, lifelines, ..
        } = self.layout;
        let border_before = |index: usize| match (index.checked_sub(1), lifelines.get(index)) {
            (Some(previous), Some(x)) => (lifelines[previous] + x) / 2,
            (None, _) => 0,
            (_, None) => *width,
        };
        let groups: Vec<(Lines, i32, i32)> = (self.diagram.groups.iter())
            .map(|group| {
                let left = border_before(group.participants.start) + 3;
                let right = border_before(group.participants.end) - 3;
                (
                    Lines::wrap(&group.name, right - left, self.measure),
                    left,
                    right,
                )
            })
            .collect();
        let Some(names_height) = groups.iter().map(|(name, ..)| name.height()).max() else {
            return (String::new(), 0);
        };

        let line_y = top + names_height + 2;
        let brackets = groups.iter().map(|(name, left, right)| {
            text(
                "condition",
                name,
                (left + right) / 2,
                line_y - 2 - name.height(),
            ) + &path("border", &format!("M{left} {}v-5H{right}v5", line_y + 5))
        });
        (brackets.collect(), names_height + 12)
    }

    /// Draws the row with this index. Each must be drawn once, in order.
    pub fn draw_row(&mut self, index: usize) -> Strip {
        let row = &self.diagram.rows[index];
        let ended = self.open_blocks.pop_if(|_| row.kind == RowKind::BlockEnd);
        let shapes = match &row.kind {
            RowKind::Message(message) => self.draw_message(index, message),
            RowKind::Note(place) => self.draw_note(row, *place),
            RowKind::BlockStart(Some(keyword)) | RowKind::Divider(keyword) => {
                self.draw_block_label(row, keyword)
            }
            RowKind::BlockEnd if ended == Some(true) => {
                let (left, right) = self.frame_sides(self.open_blocks.len());
                let svg = path("border", &format!("M{left} 0V{MARGIN}H{right}V0"));
                RowShapes {
                    svg,
                    height: MARGIN + 2,
                    event_y: MARGIN,
                }
            }
            RowKind::BlockStart(None) | RowKind::BlockEnd => RowShapes {
                svg: String::new(),
                height: 4,
                event_y: 2,
            },
        };

        let lifelines = self.draw_lifelines(index, &shapes);
        let is_shaded = self.open_blocks.contains(&false);
        let mut content = self.draw_open_blocks(shapes.height);
        // The shade has covered the lifelines of the backdrop.
        content += if is_shaded { &lifelines } else { "" };
        content += &self.draw_activations(index, &shapes);
        content += &shapes.svg;

        if let RowKind::BlockStart(keyword) = row.kind {
            self.open_blocks.push(keyword.is_some());
        }
        Strip {
            height: shapes.height,
            backdrop: lifelines,
            content,
            is_shaded,
        }
    }

    /// Returns the left and right side of a block inside so many others.
    fn frame_sides(&self, depth: usize) -> (i32, i32) {
        let inset = 1 + depth as i32 * BLOCK_INSET;
        (inset, self.layout.width - inset)
    }

    fn draw_open_blocks(&self, height: i32) -> String {
        let blocks = self
            .open_blocks
            .iter()
            .enumerate()
            .map(|(depth, has_frame)| {
                let (left, right) = self.frame_sides(depth);
                if *has_frame {
                    path("border", &format!("M{left} 0v{height}M{right} 0v{height}"))
                } else {
                    // It reaches into the next strip, or rounding could leave a seam.
                    rect("shade", left, 0, right - left, height + 1)
                }
            });
        blocks.collect()
    }

    fn draw_lifelines(&self, row: usize, shapes: &RowShapes) -> String {
        let mut svg = String::new();
        for (index, participant) in self.diagram.participants.iter().enumerate() {
            let (created, destroyed) = (participant.created_at, participant.destroyed_at);
            if created.is_some_and(|first| row < first) || destroyed.is_some_and(|last| row > last)
            {
                continue;
            }
            let top = if created == Some(row) {
                shapes.event_y
            } else {
                0
            };
            let bottom = if destroyed == Some(row) {
                shapes.event_y
            } else {
                shapes.height
            };
            let class = format!("life p{}", index % N_COLOURS);
            svg += &path(
                &class,
                &format!("M{} {top}V{bottom}", self.layout.lifelines[index]),
            );
        }
        svg
    }

    /// Returns how often a participant is active before a row, and after it.
    fn count_activations(&self, row: usize, participant: usize) -> (i32, i32) {
        let count = |row: usize| {
            let active = self.diagram.rows[row].active.iter();
            active.filter(|active| **active == participant).count() as i32
        };
        (row.checked_sub(1).map_or(0, count), count(row))
    }

    fn draw_activations(&self, row: usize, shapes: &RowShapes) -> String {
        let mut svg = String::new();
        for (index, x) in self.layout.lifelines.iter().enumerate() {
            let (n_before, n_after) = self.count_activations(row, index);
            for level in 0..n_before.max(n_after) {
                let top = if level < n_before { 0 } else { shapes.event_y };
                let bottom = if level < n_after {
                    shapes.height + 1
                } else {
                    shapes.event_y
                };
                let left = x + (level - 1) * ACTIVATION_HALF_WIDTH;
                svg += &coloured(
                    index,
                    &rect("busy", left, top, 2 * ACTIVATION_HALF_WIDTH, bottom - top),
                );
            }
            if self.diagram.participants[index].destroyed_at == Some(row) {
                svg += &path(
                    "shaft crossed",
                    &format!("M{x} {}m-7-7l14 14m0-14l-14 14", shapes.event_y),
                );
            }
        }
        svg
    }

    /// Wraps the label of a message or a note. Returns it with the sides that it must stay within.
    fn wrap_label(&self, row: &Row) -> (Lines, i32, i32) {
        let (frame_left, frame_right) = self.frame_sides(self.open_blocks.len());
        let (left, right) = self.layout.room_for_label(row);
        let (left, right) = (left.max(frame_left - 1), right.min(frame_right + 1));
        let room = right - left - PADDING;
        let width = room
            .max(self.layout.label_width_min)
            .min(frame_right - frame_left - PADDING + 2);
        let label = Lines::wrap(&row.text, width, self.measure);
        if label.width > room {
            (label, frame_left, frame_right)
        } else {
            (label, left, right)
        }
    }

    /// Returns where an arrow meets a participant, on the side in `direction`, which is 1 or -1.
    fn attachment(&self, row: usize, participant: usize, direction: i32) -> i32 {
        let (n_before, n_after) = self.count_activations(row, participant);
        let n_active = n_before.max(n_after);
        // Further activations are stacked to the right.
        let n_bars = if direction > 0 {
            n_active
        } else {
            n_active.min(1)
        };
        self.layout.lifelines[participant] + direction * (1 + n_bars * ACTIVATION_HALF_WIDTH)
    }

    fn draw_message(&self, index: usize, message: &Message) -> RowShapes {
        let Message {
            from,
            to,
            arrow,
            number,
        } = message;
        let (label, left, right) = self.wrap_label(&self.diagram.rows[index]);
        let (from_x, to_x) = (self.layout.lifelines[*from], self.layout.lifelines[*to]);
        let middle = centre_within((from_x + to_x) / 2, label.width + PADDING / 2, left, right);
        let is_over_number = number.is_some() && (middle - from_x).abs() < label.width / 2 + 12;
        let is_spacious = self.diagram.rows.len() <= SPACIOUS_ROWS_MAX || label.lines.is_empty();
        let top = if is_spacious { MARGIN } else { 1 };
        let start_y = top + label.height() + if is_over_number { 10 } else { 5 };

        let outwards = if to < from { -1 } else { 1 };
        let inwards = if from == to { -1 } else { outwards };
        let start = self.attachment(index, *from, outwards);
        let end = self.attachment(index, *to, -inwards);
        let (end_y, route) = if from == to {
            let reach = LOOP_WIDTH.min(self.layout.width - start - 2);
            (
                start_y + LOOP_HEIGHT,
                format!("h{reach}v{LOOP_HEIGHT}H{end}"),
            )
        } else {
            (start_y, format!("H{end}"))
        };

        let class = if arrow.is_dashed {
            "shaft dashed"
        } else {
            "shaft"
        };
        let mut shapes = path(class, &format!("M{start} {start_y}{route}"));
        let mut tail_x = start;
        if let Some(number) = number {
            let width = 11 + 7 * number.len() as i32;
            shapes += &rounded_rect("point", from_x - width / 2, start_y - 9, width, 18);
            shapes += &format!(
                r#"<text class="ordinal" x="{from_x}" y="{}">{number}</text>"#,
                start_y + 4
            );
            tail_x = from_x + outwards * width / 2;
        }
        shapes += &tip(arrow.tail, tail_x, start_y, -outwards);
        shapes += &tip(arrow.head, end, end_y, inwards);

        RowShapes {
            svg: text_on_plate("words", &label, middle, top) + &coloured(*from, &shapes),
            height: end_y + MARGIN + 2,
            event_y: end_y,
        }
    }

    fn draw_note(&self, row: &Row, place: NotePlace) -> RowShapes {
        /// The distance from a lifeline to a note beside it, and how far one over two juts out.
        const OFFSET: i32 = 8;
        let (label, left, right) = self.wrap_label(row);
        let lifelines = &self.layout.lifelines;
        let mut width = label.width + PADDING - 2 * OFFSET + 4;
        let middle = match place {
            NotePlace::LeftOf(index) => lifelines[index] - OFFSET - width / 2,
            NotePlace::RightOf(index) => lifelines[index] + OFFSET + width / 2,
            NotePlace::Over(first, last) => {
                width = width.max(lifelines[last] - lifelines[first] + 4 * OFFSET);
                (lifelines[first] + lifelines[last]) / 2
            }
        };

        let middle = centre_within(middle, width, left + 2, right - 2);
        let height = label.height() + 10;
        let svg = rounded_rect("memo", middle - width / 2, MARGIN, width, height)
            + &text("words", &label, middle, MARGIN + 5);
        RowShapes {
            svg,
            height: MARGIN + height + 3,
            event_y: MARGIN + height,
        }
    }

    /// Draws the top of a frame or a line across it, with the keyword and the condition below.
    fn draw_block_label(&self, row: &Row, keyword: &str) -> RowShapes {
        let is_divider = matches!(row.kind, RowKind::Divider(_));
        let (left, right) = self.frame_sides(self.open_blocks.len() - usize::from(is_divider));
        let tab_width = (self.measure)(keyword, FONT_SIZE) + 14;
        let tab_height = LINE_HEIGHT + 4;
        let keyword = Lines::wrap(keyword, tab_width, self.measure);
        let condition = Lines::wrap(&row.text, right - left - tab_width - PADDING, self.measure);
        let height = MARGIN + tab_height.max(condition.height() + 4);

        let mut svg = rect("keyword", left, MARGIN, tab_width, tab_height);
        svg += &text("strong", &keyword, left + tab_width / 2, MARGIN + 2);
        svg += &text_on_plate(
            "condition",
            &condition,
            left + tab_width + 8 + condition.width / 2,
            MARGIN + 2,
        );
        svg += &if is_divider {
            path("border dashed", &format!("M{left} {MARGIN}H{right}"))
        } else {
            path(
                "border",
                &format!("M{left} {height}V{MARGIN}H{right}V{height}"),
            )
        };
        RowShapes {
            svg,
            height,
            event_y: height,
        }
    }
}

/// Moves the middle of something just far enough for it to lie between two sides.
fn centre_within(middle: i32, width: i32, left: i32, right: i32) -> i32 {
    middle.min(right - width / 2).max(left + width / 2)
}

/// Draws the end of an arrow that points in `direction`, which is 1 or -1.
fn tip(tip: Tip, x: i32, y: i32, direction: i32) -> String {
    let back = x - 11 * direction;
    let (above, below) = (y - 5, y + 5);
    match tip {
        Tip::Plain => String::new(),
        Tip::Filled => path("point", &format!("M{back} {above}L{x} {y}L{back} {below}z")),
        Tip::Open => path("shaft", &format!("M{back} {above}L{x} {y}L{back} {below}")),
        Tip::Cross => path(
            "shaft crossed",
            &format!("M{back} {above}L{x} {below}M{back} {below}L{x} {above}"),
        ),
        Tip::UpperHalf => path("point", &format!("M{back} {above}L{x} {y}H{back}z")),
        Tip::LowerHalf => path("point", &format!("M{back} {below}L{x} {y}H{back}z")),
        Tip::UpperStick => path("shaft", &format!("M{back} {above}L{x} {y}")),
        Tip::LowerStick => path("shaft", &format!("M{back} {below}L{x} {y}")),
    }
}

fn coloured(participant: usize, shapes: &str) -> String {
    format!(r#"<g class="p{}">{shapes}</g>"#, participant % N_COLOURS)
}

fn path(class: &str, data: &str) -> String {
    format!(r#"<path class="{class}" d="{data}"/>"#)
}

fn rect(class: &str, x: i32, y: i32, width: i32, height: i32) -> String {
    format!(r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}"/>"#)
}

fn rounded_rect(class: &str, x: i32, y: i32, width: i32, height: i32) -> String {
    format!(r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="7"/>"#)
}

fn text(class: &str, label: &Lines, middle: i32, top: i32) -> String {
    let lines = (0..).zip(&label.lines).map(|(index, line)| {
        let y = top + index * LINE_HEIGHT + BASELINE;
        format!(
            r#"<text class="{class}" x="{middle}" y="{y}">{}</text>"#,
            escape(line)
        )
    });
    lines.collect()
}

/// Draws a text that hides the lifelines behind it.
fn text_on_plate(class: &str, label: &Lines, middle: i32, top: i32) -> String {
    rect(
        "backing",
        middle - label.width / 2,
        top,
        label.width,
        label.height(),
    ) + &text(class, label, middle, top)
}
