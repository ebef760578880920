//! Lays out one actor: a card that holds its shape, its values, and the tab that names its state.
//!
//! The shape is in the middle of the card's height or width, and the padding is the same on
//! opposite sides. The tab is on the upper edge, and rises as far as it must to clear the contents.
//!
//! Positions here are relative to the centre of the shape.

mod named;
mod table;

use crate::geometry::{ORIGIN, Point, Rect, RelativeSize, Size, point};
use crate::layout::card::{self, ActorCard, RegisterSlot};
use crate::layout::classic_card::{self, CardForm};
use crate::layout::contents::{RoleContents, ValueWidths};
use crate::layout::scale::Scale;
use crate::layout::state_tag;
use crate::layout::value_size::{CHIP_HEIGHT, CHIP_PADDING};
use crate::number::Percent;

/// The space around the centre of a shape, in percent of its radius. It includes its ring.
const SHAPE_EXTENT: Percent = Percent(114);
/// The least distance from a ring to the border of its card.
const BORDER_GAP: i32 = 3;
/// The least distance from a ring to the text beside it.
const RING_TEXT_GAP: i32 = 7;
/// The distance from a tab to what is below it.
const TAB_GAP: i32 = 2;
/// The height of a register's name, in percent of its font size.
const NAME_HEIGHT: Percent = Percent(118);
/// The least gap between a name and its value, in percent of the card's horizontal padding.
const NAME_GAP: Percent = Percent(110);
/// The most that a list widens so that two rows of dots share a line, in percent.
const WIDTH_FOR_PAIR_MAX: Percent = Percent(125);
/// The least width of a card without values, in percent of its height.
const BARE_WIDTH_MIN: Percent = Percent(94);

/// How the parts of an actor are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// Only the shape.
    Bare,
    /// The shape, and beside it a list of names and values.
    Wide,
    /// The same with the shape on the right.
    Mirrored,
    /// The shape, and beside it each name above its value.
    Compact,
    /// The shape, and below it a list of names and values.
    Stacked,
    /// The shape, and below it each name above its value.
    Upright,
    /// The shape, and below it the only value. Its name is above the first actor.
    Stack,
    /// The shape and the values in a row. Their names are above the first actor.
    TableRow,
    /// A narrower table row: the role's name is above the headings.
    DenseRow,
    /// The shape and the values in a column. Their names are before the first actor.
    TableColumn,
}

impl Form {
    /// Returns whether the names of the values take a line below that of the role.
    pub fn has_second_heading_line(self) -> bool {
        matches!(self, Form::DenseRow | Form::Stack)
    }
}

/// The layout of one actor.
#[derive(Clone, Debug)]
pub(crate) struct Figure {
    /// The positions of its parts.
    pub card: ActorCard,
    /// The heading of each value, if it is the first actor of a table.
    pub headings: Vec<Rect>,
    /// How far its tab reaches above its card.
    pub tab_rise: i32,
}

impl Figure {
    /// Returns a figure without headings and tabs.
    pub fn plain(card: ActorCard) -> Figure {
        Figure {
            card,
            headings: Vec::new(),
            tab_rise: 0,
        }
    }

    /// Returns its bounding box, with its speech bubble.
    pub fn bounds(&self) -> Rect {
        // The badge of a service is in a corner, so such a card is placed by its middle.
        let anchor = match self.card.name {
            Some(_) => card::outline_rect(&self.card, 0).centre(),
            None => self.card.badge,
        };
        Rect::from_centre(-anchor, self.card.size())
    }

    /// Returns its bounding box without its speech bubble.
    pub fn body(&self) -> Rect {
        card::outline_rect(&self.card, 0).shifted(self.bounds().centre())
    }

    /// Adds padding on opposite sides until its card has at least this size, so that it lines up
    /// with others.
    pub fn stretched(mut self, mut size: Size) -> Figure {
        let body = self.body();
        if !self.card.has_border {
            return self;
        }
        if self.card.slots.is_empty() {
            size.width = size.width.max(bare_width(size.height));
        }

        let growth = size.max(body.size());
        let growth = Size::new(growth.width - body.width, growth.height - body.height);
        self.card.body_width += growth.width;
        self.card.width = self.card.width.max(self.card.body_width);
        self.card.height += growth.height;
        // The tab rises with the edge once that has passed its middle.
        let to_edge = self.body().top() - body.top();
        let lift = (self.card.tag_offset.y - self.body().top()).max(0);
        if self.card.name.is_none() {
            self.card.tag_offset.y -= lift;
            self.tab_rise = (self.tab_rise + to_edge + lift).max(0);
        }
        for heading in &mut self.headings {
            if heading.y < body.top() {
                heading.y -= growth.height / 2;
            } else {
                heading.x -= growth.width / 2;
            }
        }
        self
    }
}

/// Returns the least width of a card without values that has this height. It is even.
pub(crate) fn bare_width(height: i32) -> i32 {
    2 * BARE_WIDTH_MIN.of(height / 2)
}

/// Returns how far the name of a dense table's role stands above its headings.
pub(crate) fn dense_name_rise(scale: Scale) -> i32 {
    scale.font.label_font_size()
}

/// Lays out an actor. In a table, headings keep away from the role's name, which is `name_width`
/// wide.
pub(crate) fn lay_out(
    contents: &RoleContents,
    form: Form,
    mut scale: Scale,
    name_width: i32,
) -> Figure {
    if let Some(classic) = &contents.classic {
        let form = match form {
            Form::Bare | Form::Wide | Form::Mirrored | Form::Compact => CardForm::Rows,
            Form::TableRow | Form::DenseRow => CardForm::Rows,
            Form::Stacked => CardForm::Stack,
            Form::Upright | Form::Stack | Form::TableColumn => CardForm::Tower,
        };
        let font = card::FontMetrics::for_size(scale.font.value_size);
        return Figure::plain(classic_card::lay_out_card(classic, form, font));
    }

    if let Some(name) = contents.name {
        return named::lay_out(contents, name, form, scale);
    }

    if form == Form::TableRow {
        scale.radius = table::row_radius(scale);
    }
    let builder = Builder { contents, scale };
    let parts = match form {
        Form::TableRow if contents.values.len() == 1 && !contents.is_continued => {
            builder.single_value_row()
        }
        Form::TableRow if contents.is_uniform => builder.table_row(name_width),
        _ if contents.values.is_empty() && !contents.has_card => builder.free_shape(),
        _ if contents.values.is_empty() => builder.bare_card(),
        Form::TableColumn if contents.is_uniform => builder.table_column(),
        Form::DenseRow if contents.is_uniform => builder.dense_row(),
        Form::Stack if contents.is_uniform => builder.stack(),
        Form::Bare | Form::Wide | Form::TableRow | Form::DenseRow => {
            builder.beside_shape(builder.names_beside_values())
        }
        Form::Mirrored => builder.before_shape(builder.names_beside_values()),
        Form::Compact => builder.beside_shape(builder.names_above_values()),
        Form::Stacked => builder.below_shape(builder.names_beside_values()),
        Form::Upright | Form::Stack | Form::TableColumn => {
            builder.below_shape(builder.names_above_values())
        }
    };
    builder.finish(parts)
}

/// Returns the distance from the centre of a shape to the edge of its space.
pub(crate) fn shape_extent(radius: i32) -> i32 {
    SHAPE_EXTENT.of(radius)
}

/// Names and values, relative to their upper left corner.
struct ValueBlock {
    size: Size,
    slots: Vec<RegisterSlot>,
}

/// The parts of a figure, relative to the centre of its shape.
struct Parts {
    border: Rect,
    /// The middle of the tab, unless that is on the upper edge.
    tag: Option<Point>,
    slots: Vec<RegisterSlot>,
    headings: Vec<Rect>,
}

impl Parts {
    fn new(border: Rect, slots: Vec<RegisterSlot>) -> Parts {
        Parts {
            border,
            tag: None,
            slots,
            headings: Vec::new(),
        }
    }
}

/// Arranges the contents of a role in the different forms.
#[derive(Clone, Copy)]
struct Builder<'a> {
    contents: &'a RoleContents,
    scale: Scale,
}

impl Builder<'_> {
    /// Returns the distance from the centre of the shape to the edge of its space.
    fn extent(self) -> i32 {
        shape_extent(self.scale.radius)
    }

    /// Returns the distances from the centre of the shape to the borders next to it. The ring is
    /// not always seen, so it lies in the padding.
    fn inset(self) -> Size {
        let radius = card::SHAPE_RADIUS_PERCENT.of(self.scale.radius);
        let padded = Size::new(radius + self.scale.padding_x, radius + self.scale.padding_y);
        let around_ring = self.extent() + BORDER_GAP.max(self.scale.padding_y * 2 / 3);
        padded.max(Size::square(around_ring))
    }

    /// Returns the padding above and below rows of values, which have some space of their own.
    fn rows_padding(self) -> i32 {
        self.scale.padding_y - self.row_spacing() / 2
    }

    /// Returns the gap between the colours of two rows.
    fn row_spacing(self) -> i32 {
        self.scale.font.row_height - self.scale.em(CHIP_HEIGHT)
    }

    /// Returns the size of the widest tag, which is zero if there is none.
    fn tag_size(self) -> Size {
        state_tag::tag_size(self.contents.tag_width, self.scale.font)
    }

    /// Returns the distance from the centre of the shape to the texts beside it.
    fn text_start(self) -> i32 {
        self.inset().width.max(self.extent() + RING_TEXT_GAP)
    }

    /// Returns the middle of a tab on the upper edge of a card, whose contents begin at `top`.
    fn place_tab(self, x: i32, edge: i32, top: i32) -> Point {
        point(x, edge.min(top - TAB_GAP - self.tag_size().height / 2))
    }

    /// Returns the middle of the tab: above the values if these are beside the shape, where it
    /// needs least height, and else above the shape.
    fn place_tab_of(self, Parts { border, slots, .. }: &Parts) -> Point {
        let (half_tab, extent) = (self.tag_size().width / 2, self.extent());
        let leeway = (border.width / 2 - half_tab).max(0);
        let x = border.x + border.x.signum() * leeway.min(extent);

        // It may hide a part of the ring, but keeps clear of the shape.
        let radius = card::SHAPE_RADIUS_PERCENT.of(self.scale.radius);
        let mut top = -i32::from(x.abs() < radius + half_tab) * (radius + 1);
        for slot in slots {
            top = top.min(slot.value.y - self.scale.em(CHIP_HEIGHT) / 2);
            let half_name = self.scale.font.label_font_size() / 2;
            top = top.min(slot.name.map_or(0, |name| name.y - half_name));
        }
        self.place_tab(x, border.top(), top)
    }

    fn name_size(self, widths: &ValueWidths) -> Size {
        RelativeSize::new(widths.name, NAME_HEIGHT).at(self.scale.font.label_font_size())
    }

    /// Returns the room before a value for the one that it has replaced.
    fn old_value_width(self, widths: &ValueWidths) -> i32 {
        if self.scale.is_tiny() {
            return 0;
        }
        widths.old_value.of(self.scale.font.tag_font_size())
    }

    /// Aligns names to the left, and values to the right. Two rows of dots share a line, if that
    /// makes the list hardly any wider.
    fn names_beside_values(self) -> ValueBlock {
        let scale = self.scale;
        let name_gap = NAME_GAP.of(scale.padding_x);
        let width_of = |widths: &ValueWidths| {
            // Dots have some space of their own.
            let name = self.name_size(widths).width + name_gap / (1 + i32::from(widths.is_dots));
            name + self.old_value_width(widths) + scale.em(widths.value)
        };
        let line_width = |line: &[ValueWidths]| {
            line.iter()
                .map(|it| width_of(it) + 2 * name_gap)
                .sum::<i32>()
                - 2 * name_gap
        };

        let values = &self.contents.values;
        let widest = values.iter().map(width_of).max().unwrap_or(0);
        let lines = values.chunk_by(|one, next| one.is_dots && next.is_dots);
        let lines = Vec::from_iter(lines.flat_map(|dots| {
            let fits = line_width(dots) <= WIDTH_FOR_PAIR_MAX.of(widest);
            dots.chunks(if fits { dots.len() } else { 1 })
        }));
        let width = lines.iter().map(|line| line_width(line)).fold(0, i32::max);

        let mut slots = Vec::new();
        let mut height = 0;
        for line in lines {
            let y = height + scale.font.row_height / 2;
            let mut left = 0;
            for (index, widths) in line.iter().enumerate() {
                let is_last = index + 1 == line.len();
                if is_last && index > 0 {
                    left = width - width_of(widths);
                }
                let right = if is_last {
                    width
                } else {
                    left + width_of(widths)
                };
                slots.push(RegisterSlot {
                    name: Some(point(left, y)),
                    value: point(right - scale.em(widths.value) / 2, y),
                    text_end: Some(scale.em(widths.value - CHIP_PADDING) / 2),
                });
                left = right + 2 * name_gap;
            }
            height += scale.font.row_height;
        }
        ValueBlock {
            size: Size { width, height },
            slots,
        }
    }

    /// Centres each name above its value.
    fn names_above_values(self) -> ValueBlock {
        let scale = self.scale;
        let values = &self.contents.values;
        let widest = |widths| self.name_size(widths).width.max(scale.em(widths.value));
        let width = values.iter().map(widest).max().unwrap_or(0);

        let mut slots = Vec::new();
        let mut height = 0;
        for widths in values {
            // A name must be nearer to its own value than to the one above.
            if height > 0 {
                height += scale.padding_y;
            }
            let name = self.name_size(widths);
            slots.push(RegisterSlot {
                name: Some(point((width - name.width) / 2, height + name.height / 2)),
                value: point(width / 2, height + name.height + scale.font.row_height / 2),
                text_end: None,
            });
            height += name.height + scale.font.row_height;
        }
        ValueBlock {
            size: Size { width, height },
            slots,
        }
    }

    /// Returns the shape with its tag below it, without a card.
    fn free_shape(self) -> Parts {
        let shape = Rect::from_centre(ORIGIN, Size::square(2 * self.extent()));
        let size = self.tag_size();
        let tag = Rect::from_centre(point(0, self.extent() + size.height / 2), size);
        Parts {
            tag: Some(tag.centre()),
            ..Parts::new(shape.union(tag), Vec::new())
        }
    }

    /// Returns a square card with the shape in its middle.
    fn bare_card(self) -> Parts {
        let size = Size::square(2 * self.inset().height);
        Parts::new(Rect::from_centre(ORIGIN, size), Vec::new())
    }

    /// Puts the texts to the right of the shape.
    fn beside_shape(self, texts: ValueBlock) -> Parts {
        let inset = self.inset();
        let half_texts = texts.size.height / 2;
        let right = self.text_start() + texts.size.width + self.scale.padding_x;
        let bottom = inset.height.max(half_texts + self.rows_padding());
        Parts::new(
            Rect::from_corners(point(-inset.width, -bottom), point(right, bottom)),
            shift_slots(texts.slots, point(self.text_start(), -half_texts)),
        )
    }

    /// Puts the texts to the left of the shape.
    fn before_shape(self, texts: ValueBlock) -> Parts {
        let shift = point(-2 * self.text_start() - texts.size.width, 0);
        let mut parts = self.beside_shape(texts);
        parts.slots = shift_slots(parts.slots, shift);
        parts.border.x = -parts.border.x;
        parts
    }

    /// Centres the texts below the shape.
    fn below_shape(self, texts: ValueBlock) -> Parts {
        let inset = self.inset();
        let half_width = inset.width.max(texts.size.width / 2 + self.scale.padding_x);
        let texts_top = self.extent() + self.scale.padding_y / 3;
        let bottom = texts_top + texts.size.height + self.rows_padding();
        Parts::new(
            Rect::from_corners(point(-half_width, -inset.height), point(half_width, bottom)),
            shift_slots(texts.slots, point(-texts.size.width / 2, texts_top)),
        )
    }

    /// Turns the parts into a card, whose positions are relative to its own centre.
    fn finish(self, mut parts: Parts) -> Figure {
        // The tabs of cards side by side must not meet.
        let tab = self.tag_size();
        let missing = (tab.width + TAB_GAP - self.scale.card_gap - parts.border.width).max(0);
        parts.border.width += missing + missing % 2;

        let tag_offset = parts.tag.unwrap_or_else(|| self.place_tab_of(&parts));
        let tab_rise = measure_rise(tab, tag_offset.y, parts.border.top());
        let badge = -parts.border.centre();
        let card = ActorCard {
            width: parts.border.width,
            body_width: parts.border.width,
            height: parts.border.height,
            bubble_height: 0,
            badge,
            radius: self.scale.radius,
            has_border: self.contents.has_card,
            name: None,
            slots: shift_slots(parts.slots, badge),
            tag_offset,
            is_shape: true,
        };
        let card = card::add_bubble_above(card, self.contents.bubble_width, self.scale.font);

        // Headings make way for a speech bubble and for the tab.
        let mut headings = parts.headings;
        for heading in &mut headings {
            if heading.y < parts.border.top() {
                heading.y -= card.bubble_height.max(heading_lift(tab_rise, self.scale));
            } else {
                heading.x -= (card.width - card.body_width) / 2;
            }
        }
        Figure {
            card,
            headings,
            tab_rise,
        }
    }
}

/// Returns how far a tab whose middle is at `y` reaches above an edge.
fn measure_rise(tab: Size, y: i32, edge: i32) -> i32 {
    i32::from(tab.height > 0) * (edge - y + tab.height / 2).max(0)
}

/// Returns the extra gap between the name of a role and its first card. Some letters reach down,
/// and would touch a tab.
pub(crate) fn name_gap(tab_rise: i32, scale: Scale) -> i32 {
    let lift = heading_lift(tab_rise, scale);
    scale
        .name_gap()
        .max(lift + i32::from(lift > 0) * 2 * TAB_GAP)
}

/// Returns how far a heading moves up for a tab. Its line has some space of its own.
pub(crate) fn heading_lift(tab_rise: i32, scale: Scale) -> i32 {
    let space = (scale.font.heading_height() - scale.font.label_font_size()) / 2;
    i32::from(tab_rise > 0) * (tab_rise + 2 * TAB_GAP - space).max(0)
}

fn shift_slots(slots: Vec<RegisterSlot>, by: Point) -> Vec<RegisterSlot> {
    let shifted = slots.into_iter().map(|slot| RegisterSlot {
        name: slot.name.map(|name| name + by),
        value: slot.value + by,
        ..slot
    });
    shifted.collect()
}
