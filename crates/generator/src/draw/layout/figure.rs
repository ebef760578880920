//! Places the values of an actor around its shape, and the headers that label them.

use crate::draw::card::{self, Card, FontMetrics, RegisterSlot};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::spacing::Spacing;
use crate::draw::state_tag;
use crate::draw::value_size::{is_short_number, value_width_percent};
use crate::measure;
use crate::scene::{DisplayRegister, Picture, ValueForm};

/// The distance from one value of a list to the next, in percent of the font size.
const ROW_PITCH: i32 = 152;
/// The space around the centre of a shape, in percent of its radius. It includes its timer.
const SHAPE_EXTENT: i32 = 114;
/// The space around the centre of a shape that outlines may enclose, in the same unit.
pub const OUTLINE_EXTENT: i32 = 142;

/// The measurements of what the actors of a role show, independent of the font size.
#[derive(Clone, Debug)]
pub struct Contents {
    /// The visible registers.
    pub values: Vec<ValueSize>,
    /// The index in `values` of the one that needs no label in front of it: it is a word that fills
    /// the shape, it is the only value, and the label would be repeated.
    unlabelled: Option<usize>,
    /// Whether all actors have the same registers, so that headers can label them.
    pub is_uniform: bool,
    /// The width of the widest tag that names a state, in percent of its font size; 0 for none.
    tag_width: i32,
    /// Whether a tally may take the place of that.
    has_tally: bool,
    /// Whether outlines may enclose its shapes.
    pub is_outlined: bool,
    /// The width of the widest speech bubble, in percent of the font size.
    bubble_width: i32,
}

/// The widths of a label and of its value, in percent of their font sizes.
#[derive(Clone, Copy, Debug, Default)]
pub struct ValueSize {
    label: i32,
    /// The width of the value.
    pub value: i32,
    /// Whether it is a row of cells.
    pub is_list: bool,
    is_number: bool,
}

/// Where the values of an actor are, and their labels. Each has a side: 1 is to the right of the
/// shape or below it, and -1 is to the left or above.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// In a row, with headers above the first actor.
    Row(i32),
    /// In a list beside the shape, each with its label.
    ListBeside(i32),
    /// In a list below or above the shape, each with its label.
    ListBelow(i32),
    /// In a list below the shape and the name of its role.
    BelowName,
    /// In a column below the shape, with headers to the left of the first actor.
    Column,
}

/// The layout of one actor.
#[derive(Clone, Debug)]
pub struct Figure {
    /// The positions of its parts.
    pub card: Card,
    /// The header of each value, if labels are not part of the figure. Above a row, only `x` counts
    /// and is relative to the shape; beside a column, only `y` does.
    pub headers: Vec<Rect>,
    /// How far below the shape the name of its role stands, unless that is a heading.
    pub name_y: Option<i32>,
}

impl Contents {
    /// Measures the role at this index of the cast.
    pub fn measure(picture: &Picture, role: usize) -> Contents {
        let mut values: Vec<ValueSize> = Vec::new();
        let mut labels: Vec<Vec<&str>> = Vec::new();
        let mut bubble_width = 0;
        for actor in picture.cast.actors_of_role(role) {
            let registers: Vec<&DisplayRegister> =
                picture.visible_registers(actor).map(|(_, it)| it).collect();
            values.resize(values.len().max(registers.len()), ValueSize::default());
            for (size, register) in values.iter_mut().zip(&registers) {
                size.label = size
                    .label
                    .max(measure::regular_text_width(&register.name, 100));
                size.value = size.value.max(value_width_percent(register));
                size.is_number |= is_short_number(register);
                size.is_list |= matches!(register.form, ValueForm::Cells { .. });
            }
            labels.push(registers.iter().map(|it| it.name.as_str()).collect());
            let bubble = picture.bubbles.get(&actor);
            bubble_width =
                bubble_width.max(bubble.map_or(0, |it| card::speech_bubble_width_percent(it)));
        }

        let longest = labels.iter().max_by_key(|it| it.len());
        let source = (picture.palette.sources.get(&role))
            .filter(|it| !it.is_by_equality && labels.len() > 1 && values.len() == 1);
        let first = picture.cast.actors_of_role(role).next();
        let mut visible = first
            .into_iter()
            .flat_map(|it| picture.visible_registers(it));
        Contents {
            unlabelled: source.and_then(|it| visible.position(|(index, _)| index == it.index)),
            values,
            is_uniform: (labels.iter()).all(|it| longest.is_some_and(|all| all.starts_with(it))),
            tag_width: state_tag::reserved_width_percent(picture, role),
            has_tally: (picture.traffic.tallies.iter()).any(|it| it.role == role),
            is_outlined: picture.options.outlined_roles.contains(&role),
            bubble_width,
        }
    }
}

/// Returns the distance from the centre of a shape to the edge of its space.
pub fn shape_extent(radius: i32) -> i32 {
    radius * SHAPE_EXTENT / 100
}

/// Lays out figures with one font and one radius.
#[derive(Clone, Copy)]
pub struct FigureBuilder<'a> {
    /// What the figures show.
    pub contents: &'a Contents,
    /// The font.
    pub font: FontMetrics,
    /// The radius of their shapes.
    pub radius: i32,
    /// The width of the name above the shapes, which headers keep away from.
    pub name_width: i32,
    /// How far apart columns are.
    pub spacing: Spacing,
}

impl FigureBuilder<'_> {
    /// Lays out a figure.
    pub fn lay_out(self, placement: Placement) -> Figure {
        // Until the end, positions are relative to the centre of the shape.
        let (shape, tag_offset) = self.shape_bounds(placement);
        let (slots, areas, headers) = match placement {
            Placement::Row(side) => self.place_row(side, tag_offset.map(|_| shape)),
            _ => self.place_list(placement, shape, tag_offset),
        };
        let name = (placement == Placement::BelowName).then(|| self.name_rect(shape));
        let bounds = areas.into_iter().fold(shape, Rect::union);

        let shift = |it: Point| point(it.x - bounds.x, it.y - bounds.y);
        let slots = slots.iter().map(|slot| RegisterSlot {
            name: slot.name.map(shift),
            value: shift(slot.value),
        });
        let card = Card {
            width: bounds.width,
            body_width: bounds.width,
            height: bounds.height,
            badge: shift(point(0, 0)),
            slots: slots.collect(),
            tag_offset,
            tag_drop: self.tag_drop(),
            is_shape: true,
            ..card::badge_only_card(self.radius)
        };
        let card = card::add_bubble_above(card, self.contents.bubble_width, self.font);
        Figure {
            card,
            headers,
            name_y: name.map(|it| it.y),
        }
    }

    /// Returns the distance from the centre of the shape within which no value may stand.
    fn extent(self) -> i32 {
        match self.contents.is_outlined {
            true => self.radius * OUTLINE_EXTENT / 100,
            false => shape_extent(self.radius),
        }
    }

    /// A tally keeps clear of the ring around an actor that can be clicked.
    fn tag_drop(self) -> i32 {
        i32::from(self.contents.has_tally) * self.radius / 4
    }

    /// Returns the space of the shape with its tags, and their offset unless they are below it.
    fn shape_bounds(self, placement: Placement) -> (Rect, Option<Point>) {
        let extent = self.extent();
        let shape = Rect::from_corners(point(-extent, -extent), point(extent, extent));
        let tag = state_tag::tag_rect(self.contents.tag_width, self.radius, self.font);
        let tag = tag.shifted(point(0, self.tag_drop()));
        match placement {
            _ if tag.width == 0 => (shape, None),
            Placement::Row(side) if self.spacing <= Spacing::Roomy => {
                let x = side * (extent + tag.width / 2 + self.radius / 8);
                (shape.union(Rect { x, y: 0, ..tag }), Some(point(x, 0)))
            }
            // Below a shape in a circle, a tag would be in the way of messages. It heads the list.
            Placement::ListBeside(side) if self.contents.values.len() <= 2 => {
                let list = self.font.percent_of_value_size(ROW_PITCH)
                    * count_to_i32(self.contents.values.len());
                let x = side * (extent + self.font.percent_of_value_size(30) + tag.width / 2);
                let place = point(x, -list / 2);
                (
                    shape.union(Rect::from_centre(place, tag.size())),
                    Some(place),
                )
            }
            // At the top of an upright circle, it is on the outside, above the cross of a crash.
            Placement::ListBelow(-1) => {
                let y = -extent.max(self.radius * 8 / 5) - tag.height / 2;
                (shape.union(Rect { y, ..tag }), Some(point(0, y)))
            }
            _ => (shape.union(tag), None),
        }
    }

    /// Returns the line below a shape for the name of its role. The label of a reply passes above.
    fn name_rect(self, shape: Rect) -> Rect {
        let top = shape.bottom() + self.radius / 4;
        Rect::from_corners(point(0, top), point(0, top + self.font.heading_height()))
    }

    fn label_size(self, value: ValueSize) -> Size {
        let font_size = self.font.label_font_size();
        Size {
            width: font_size * value.label / 100,
            height: font_size * 118 / 100,
        }
    }

    /// Returns the slots, the areas that they cover, and their headers. `tagged` is the space of
    /// the shape if its tags are beside it.
    fn place_row(
        self,
        side: i32,
        tagged: Option<Rect>,
    ) -> (Vec<RegisterSlot>, Vec<Rect>, Vec<Rect>) {
        let em = |percent| self.font.percent_of_value_size(percent);
        let mut values = self.contents.values.clone();
        // They are added outwards, but read from left to right.
        if side < 0 {
            values.reverse();
        }

        // A header may reach over the edge of a shape, and a value under that of the role's name.
        let is_roomy = self.spacing <= Spacing::Roomy;
        let [gap, header_gap] = self.spacing.column_gaps().map(em);
        let mut edge = tagged.map_or(self.extent(), |it| it.width - self.extent()) - gap / 2;
        let mut header_edge = self.name_width / 2;
        let mut columns = Vec::new();
        for value in values {
            let (width, label) = (em(value.value), self.label_size(value));
            let replaced = i32::from(is_roomy && value.is_number && side > 0) * width / 2;
            // Two headers must not read as one phrase.
            let header_x = header_edge + label.width / 2 + header_gap;
            let x = (edge + replaced + width / 2 + gap).max(header_x);
            (edge, header_edge) = (x + width / 2, x + label.width / 2);
            let (centre, height) = (point(side * x, 0), em(ROW_PITCH));
            let area = Rect::from_centre(centre, Size { width, height });
            columns.push((area, Rect::from_centre(centre, label)));
        }
        if side < 0 {
            columns.reverse();
        }

        let (areas, headers): (Vec<Rect>, _) = columns.into_iter().unzip();
        let slots = areas.iter().map(|it| RegisterSlot {
            name: None,
            value: it.centre(),
        });
        (slots.collect(), areas, headers)
    }

    fn place_list(
        self,
        placement: Placement,
        shape: Rect,
        tag_offset: Option<Point>,
    ) -> (Vec<RegisterSlot>, Vec<Rect>, Vec<Rect>) {
        let em = |percent| self.font.percent_of_value_size(percent);
        let Contents {
            values, unlabelled, ..
        } = self.contents;
        let has_label = |index: usize| {
            let is_needless = *unlabelled == Some(index) && !values[index].is_list;
            placement != Placement::Column && !is_needless && values[index].label > 0
        };
        let labelled = (0..values.len()).filter(|it| has_label(*it));
        let label_width = labelled.map(|it| self.label_size(values[it]).width + em(40));
        let label_width = label_width.max().unwrap_or(0);
        // A number has room before it for the one that it has replaced.
        let has_labels = label_width > 0 && placement != Placement::ListBeside(-1);
        // Values share their middle. Rows of cells would push that far from the labels.
        let shares_middle = |it: &&ValueSize| !it.is_list || label_width == 0;
        let column = values.iter().filter(shares_middle).map(|it| it.value).max();
        let numbers = values.iter().filter(|it| it.is_number && has_labels);
        let for_replaced = numbers.map(|it| em(it.value) * 5 / 4).max().unwrap_or(0);
        // Beside a shape, that would tear a number from its label, so the room comes after it.
        let [before, after] = match placement {
            Placement::ListBeside(_) => [0, for_replaced],
            _ => [for_replaced, 0],
        };
        let indent = |it: &ValueSize| match column.filter(|_| shares_middle(&it)) {
            Some(column) => (em(column) / 2).max(before),
            None => em(it.value) / 2,
        };
        let room = |it: &ValueSize| indent(it) + (em(it.value) / 2).max(after);
        let value_width = values.iter().map(room).max().unwrap_or(0);

        let pitch = em(ROW_PITCH);
        let size = Size {
            width: label_width + value_width,
            height: pitch * count_to_i32(values.len()),
        };
        let centre = match placement {
            Placement::ListBeside(side) => {
                let (edge, y) = match tag_offset {
                    Some(_) => (self.extent(), self.font.tag_font_size() * 3 / 5),
                    None => (shape.right(), 0),
                };
                point(side * (edge + em(30) + size.width / 2), y)
            }
            Placement::ListBelow(-1) => point(0, shape.top() - size.height / 2),
            Placement::BelowName => {
                point(0, self.name_rect(shape).bottom() + em(15) + size.height / 2)
            }
            _ => point(0, shape.bottom() + self.radius / 5 + size.height / 2),
        };
        let area = Rect::from_centre(centre, size);

        let y = |index: usize| area.top() + pitch / 2 + count_to_i32(index) * pitch;
        let slots = (0..values.len()).map(|index| RegisterSlot {
            // A label ends close to its value.
            name: has_label(index).then(|| {
                let own = self.label_size(values[index]).width + em(40);
                point(area.left() + label_width - own, y(index))
            }),
            value: point(area.left() + label_width + indent(&values[index]), y(index)),
        });
        let headers = (values.iter().enumerate())
            .filter(|_| placement == Placement::Column)
            .map(|(index, it)| Rect::from_centre(point(0, y(index)), self.label_size(*it)));
        let areas = Vec::from_iter((!values.is_empty()).then_some(area));
        (slots.collect(), areas, headers.collect())
    }
}

/// Converts a number of values or actors.
pub fn count_to_i32(count: usize) -> i32 {
    i32::try_from(count).expect("a scene limits what it shows")
}
