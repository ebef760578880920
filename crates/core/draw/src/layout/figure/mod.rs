//! Lays out one actor: a card that holds its shape, its values, and the tag that names its state.
//!
//! The shape is in the middle of the card's height or width, and the padding is the same on
//! opposite sides. A tag is rarely seen, so it takes whatever free place there is inside the card.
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
/// The least distance from a ring or a tag to the border of its card.
const BORDER_GAP: i32 = 3;
/// The height of a register's name, in percent of its font size.
const NAME_HEIGHT: Percent = Percent(118);
/// The least gap between a name and its value, in percent of the card's horizontal padding.
const NAME_GAP: Percent = Percent(110);
/// The padding beside values that stand below their shape, in the same unit.
const STACK_PADDING: Percent = Percent(120);
/// The most that a card widens so that its tag has room beside its shape, in percent.
const WIDTH_FOR_TAG_MAX: Percent = Percent(115);
/// The least width of a card without values, in percent of its height.
const BARE_WIDTH_MIN: Percent = Percent(94);

/// How the parts of an actor are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// Only the shape. A tag is below the card, so that this can stay small.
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
    /// The shape and the values in a row. Their names are above the first actor.
    TableRow,
    /// A narrower table row: its tag is below the values, and the role's name above the headings.
    DenseRow,
    /// The shape and the values in a column. Their names are before the first actor.
    TableColumn,
}

/// The layout of one actor.
#[derive(Clone, Debug)]
pub(crate) struct Figure {
    /// The positions of its parts.
    pub card: ActorCard,
    /// The heading of each value, if it is the first actor of a table.
    pub headings: Vec<Rect>,
}

impl Figure {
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
        if self.card.tag_offset.y > body.bottom() {
            self.card.tag_offset.y += growth.height / 2;
        } else if self.card.is_tag_left_aligned && self.card.tag_offset.y > 0 {
            // Below the values, it shares the new room with the border.
            self.card.tag_offset.y += growth.height / 3;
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
            Form::Upright | Form::TableColumn => CardForm::Tower,
        };
        let font = card::FontMetrics::for_size(scale.font.value_size);
        return Figure {
            card: classic_card::lay_out_card(classic, form, font),
            headings: Vec::new(),
        };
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
        Form::Bare => builder.card_above_tag(),
        _ if contents.values.is_empty() => builder.bare_card(),
        Form::TableColumn if contents.is_uniform => builder.table_column(),
        Form::DenseRow if contents.is_uniform => builder.dense_row(),
        Form::Wide | Form::TableRow | Form::DenseRow => {
            builder.beside_shape(builder.names_beside_values())
        }
        Form::Mirrored => builder.before_shape(builder.names_beside_values()),
        Form::Compact => builder.beside_shape(builder.names_above_values()),
        Form::Stacked => builder.below_shape(builder.names_beside_values()),
        Form::Upright | Form::TableColumn => builder.below_shape(builder.names_above_values()),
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
    tag: TagPlace,
    slots: Vec<RegisterSlot>,
    headings: Vec<Rect>,
}

/// Where the tag that names a state is anchored.
#[derive(Clone, Copy)]
enum TagPlace {
    Centre(Point),
    Start(Point),
}

impl TagPlace {
    fn start_of(tag: Rect) -> TagPlace {
        TagPlace::Start(point(tag.left(), tag.y))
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

    /// Returns the area of the widest tag, if its upper edge has its middle at `top`.
    fn tag_below(self, top: Point) -> Rect {
        let size = self.tag_size();
        Rect::from_centre(point(top.x, top.y + size.height / 2), size)
    }

    /// Returns where a tag begins below rows of values, clear of the frame that the last may get.
    fn tag_top(self, rows_bottom: i32) -> i32 {
        rows_bottom - self.row_spacing() / 2 + BORDER_GAP
    }

    fn tag_below_shape(self) -> Rect {
        self.tag_below(point(0, self.extent()))
    }

    /// Returns the area that a card needs around a tag, which is empty if there is none.
    fn with_margin(self, tag: Rect) -> Rect {
        if tag.width == 0 {
            return Rect::from_point(ORIGIN);
        }
        let mut area = tag.grown(BORDER_GAP.max(self.scale.padding_y / 2));
        // The corners are round.
        area.width += self.scale.padding_x / 2;
        area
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

    /// Aligns names to the left, and values to the right.
    fn names_beside_values(self) -> ValueBlock {
        let scale = self.scale;
        let values = &self.contents.values;

        let mut width = 0;
        for widths in values {
            let name = self.name_size(widths).width + NAME_GAP.of(scale.padding_x);
            width = width.max(name + self.old_value_width(widths) + scale.em(widths.value));
        }

        let mut slots = Vec::new();
        let mut height = 0;
        for widths in values {
            let y = height + scale.font.row_height / 2;
            slots.push(RegisterSlot {
                name: Some(point(0, y)),
                value: point(width - scale.em(widths.value) / 2, y),
                text_end: Some(scale.em(widths.value - CHIP_PADDING) / 2),
            });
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

    /// Returns the shape and its tag, without a card.
    fn free_shape(self) -> Parts {
        let shape = Rect::from_centre(ORIGIN, Size::square(2 * self.extent()));
        let tag = self.tag_below_shape();
        Parts {
            border: shape.union(tag),
            tag: TagPlace::Centre(tag.centre()),
            slots: Vec::new(),
            headings: Vec::new(),
        }
    }

    /// Returns a card that is about square, with the shape in its middle.
    fn bare_card(self) -> Parts {
        let for_tag = self.with_margin(self.tag_below_shape());
        let half_height = self.inset().height.max(for_tag.bottom());
        let half_width = for_tag.right().max(self.inset().height);
        let width = (2 * half_width).max(bare_width(2 * half_height));
        Parts {
            border: Rect::from_centre(ORIGIN, Size::new(width, 2 * half_height)),
            ..self.free_shape()
        }
    }

    fn card_above_tag(self) -> Parts {
        let half = self.inset().height;
        Parts {
            border: Rect::from_centre(ORIGIN, Size::square(2 * half)),
            tag: TagPlace::Centre(self.tag_below(point(0, half + BORDER_GAP)).centre()),
            ..self.free_shape()
        }
    }

    /// Puts the texts to the right of the shape. The tag is below the shape, unless the card is
    /// smaller with the tag below the texts.
    fn beside_shape(self, texts: ValueBlock) -> Parts {
        let inset = self.inset();
        let half_texts = texts.size.height / 2;
        let tag_top = self.tag_top(half_texts);
        let tags = [
            self.tag_below_shape(),
            self.tag_below(point(inset.width + self.tag_size().width / 2, tag_top)),
        ];

        let choices = tags.map(|tag| {
            let for_tag = self.with_margin(tag);
            let left = inset.width.max(-for_tag.left());
            let right = (left + texts.size.width + self.scale.padding_x).max(for_tag.right());
            let for_texts = half_texts + self.rows_padding();
            let bottom = inset.height.max(for_texts).max(for_tag.bottom());
            let border = Rect::from_corners(point(-left, -bottom), point(right, bottom));
            (border, tag)
        });
        let (border, tag) = choices
            .into_iter()
            .min_by_key(|(border, _)| border.width * border.height)
            .expect("there are two");
        Parts {
            border,
            tag: if tag.x == 0 {
                TagPlace::Centre(tag.centre())
            } else {
                TagPlace::start_of(tag)
            },
            slots: shift_slots(texts.slots, point(-border.left(), -half_texts)),
            headings: Vec::new(),
        }
    }

    /// Puts the texts to the left of the shape.
    fn before_shape(self, texts: ValueBlock) -> Parts {
        let width = texts.size.width;
        let mut parts = self.beside_shape(texts);
        let shift = point(2 * parts.border.left() - width, 0);
        parts.slots = shift_slots(parts.slots, shift);
        if let TagPlace::Start(start) = &mut parts.tag {
            *start += shift;
        }
        parts.border.x = -parts.border.x;
        parts
    }

    /// Centres the texts below the shape. The tag is beside the shape, if the card is wide enough.
    /// Otherwise it comes last, because “faulty” above “certificate” would be read as one phrase.
    fn below_shape(self, texts: ValueBlock) -> Parts {
        let inset = self.inset();
        let padding = STACK_PADDING.of(self.scale.padding_x);
        let half_width = inset.width.max(texts.size.width / 2 + padding);
        let texts_top = self.extent() + self.scale.padding_y / 3;
        let texts_bottom = texts_top + texts.size.height;

        let size = self.tag_size();
        let left = self.extent() + self.scale.padding_x / 2;
        let mut tag = Rect::from_centre(point(left + size.width / 2, 0), size);
        if self.with_margin(tag).right() > WIDTH_FOR_TAG_MAX.of(half_width) {
            tag = self.tag_below(point(0, self.tag_top(texts_bottom)));
        }

        let for_tag = self.with_margin(tag);
        let half_width = half_width.max(for_tag.right());
        let bottom = (texts_bottom + self.rows_padding()).max(for_tag.bottom());
        Parts {
            border: Rect::from_corners(
                point(-half_width, -inset.height),
                point(half_width, bottom),
            ),
            tag: TagPlace::Centre(tag.centre()),
            slots: shift_slots(texts.slots, point(-texts.size.width / 2, texts_top)),
            headings: Vec::new(),
        }
    }

    /// Turns the parts into a card, whose positions are relative to its own centre.
    fn finish(self, parts: Parts) -> Figure {
        let badge = -parts.border.centre();
        let (TagPlace::Centre(tag_offset) | TagPlace::Start(tag_offset)) = parts.tag;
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
            is_tag_left_aligned: matches!(parts.tag, TagPlace::Start(_)),
            is_shape: true,
        };
        let card = card::add_bubble_above(card, self.contents.bubble_width, self.scale.font);

        // Headings make way for a speech bubble.
        let mut headings = parts.headings;
        for heading in &mut headings {
            if heading.y < parts.border.top() {
                heading.y -= card.bubble_height;
            } else {
                heading.x -= (card.width - card.body_width) / 2;
            }
        }
        Figure { card, headings }
    }
}

fn shift_slots(slots: Vec<RegisterSlot>, by: Point) -> Vec<RegisterSlot> {
    let shifted = slots.into_iter().map(|slot| RegisterSlot {
        name: slot.name.map(|name| name + by),
        value: slot.value + by,
        ..slot
    });
    shifted.collect()
}
