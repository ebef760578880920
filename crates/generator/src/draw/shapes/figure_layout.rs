//! Places the values of an actor around its shape, and the headers that label them.

use crate::draw::card::{self, Card, FontMetrics, RegisterSlot};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::measure;
use crate::scene::picture::palette::Mark;
use crate::scene::{DisplayRegister, Scene, ValueForm};

/// The padding around the text of a value, both sides together, in percent of the font size.
const CHIP_PADDING: i32 = 60;
/// The distance from one row of values to the next, in percent of the font size.
const ROW_PITCH: i32 = 152;
/// The distance between two columns of values, in percent of the font size.
const COLUMN_GAP: i32 = 50;
/// The space around the centre of a shape, in percent of its radius. It includes its timer.
const SHAPE_EXTENT: i32 = 114;
/// The additional space above a shape for a crown, in percent of its radius.
const CROWN_HEIGHT: i32 = 42;

/// The measurements of what the actors of a role show, independent of the font size.
#[derive(Clone, Debug)]
pub struct Contents {
    /// The visible registers.
    pub values: Vec<ValueSize>,
    /// The index in `values` of the register that fills the shape.
    pub main: Option<usize>,
    /// Whether that needs no label in front of it: it is a word among few values, and the label
    /// would be repeated.
    is_main_unlabelled: bool,
    /// Whether all actors have the same registers, so that headers can label them.
    pub is_uniform: bool,
    has_crown: bool,
    /// The width of the widest speech bubble, in percent of the font size.
    bubble_width: i32,
}

/// The widths of a label and of its value, in percent of their font sizes.
#[derive(Clone, Copy, Debug, Default)]
pub struct ValueSize {
    label: i32,
    value: i32,
    /// Whether it is a row of cells.
    pub is_list: bool,
}

/// Where the values of an actor are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Placement {
    /// Beside the shape, in columns of this many values.
    Beside(usize),
    /// The main value is below the shape, and the others are beside it, as above.
    MainBelow(usize),
    /// Below the shape, one under the other.
    Below,
}

/// Where the labels of the values are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Labels {
    /// In headers above the first actor, in the same pattern as the values.
    Above,
    /// In headers to the left of the first actor.
    Left,
    /// In front of each value, where actors do not line up.
    Inline,
}

/// The layout of one actor.
#[derive(Clone, Debug)]
pub struct Figure {
    /// The positions of its parts.
    pub card: Card,
    /// Whether it has values beside its shape.
    pub has_values_beside: bool,
    /// Whether it has values below its shape.
    pub has_values_below: bool,
    /// The header of each value. Above a column, it is relative to the middle of the card's top
    /// edge; left of a row, to the middle of its left edge. Empty if labels are inline.
    pub headers: Vec<Rect>,
}

impl Contents {
    /// Measures the role at this index of the cast.
    pub fn measure(scene: &Scene, role: usize) -> Contents {
        let mut values: Vec<ValueSize> = Vec::new();
        let mut labels: Vec<Vec<&str>> = Vec::new();
        let mut bubble_width = 0;
        for actor in scene.cast.actors_of_role(role) {
            let registers: Vec<&DisplayRegister> =
                scene.visible_registers(actor).map(|(_, it)| it).collect();
            values.resize(values.len().max(registers.len()), ValueSize::default());
            for (size, register) in values.iter_mut().zip(&registers) {
                size.label = size
                    .label
                    .max(measure::regular_text_width(&register.name, 100));
                size.value = size.value.max(value_width_percent(register));
                size.is_list |= matches!(register.form, ValueForm::Cells { .. });
            }
            labels.push(registers.iter().map(|it| it.name.as_str()).collect());
            let bubble = scene.bubbles.get(&actor);
            bubble_width =
                bubble_width.max(bubble.map_or(0, |it| card::speech_bubble_width_percent(it)));
        }

        let longest = labels.iter().max_by_key(|it| it.len());
        let source = scene.palette.sources.get(&role);
        let first = scene.cast.actors_of_role(role).next();
        let mut visible = first.into_iter().flat_map(|it| scene.visible_registers(it));
        let n_values = values.len();
        Contents {
            values,
            main: source.and_then(|source| visible.position(|(index, _)| index == source.index)),
            is_main_unlabelled: labels.len() > 1
                && n_values <= 2
                && source.is_some_and(|it| !it.is_by_equality),
            is_uniform: (labels.iter()).all(|it| longest.is_some_and(|all| all.starts_with(it))),
            has_crown: (scene.palette.marks.iter()).any(|(_, mark)| *mark == Mark::Crown),
            bubble_width,
        }
    }

    /// Returns whether an actor has a speech bubble.
    pub fn has_bubble(&self) -> bool {
        self.bubble_width > 0
    }
}

/// Returns the width that a value needs, in percent of the font size.
pub fn value_width_percent(register: &DisplayRegister) -> i32 {
    let is_text = matches!(register.form, ValueForm::Text(_));
    card::max_value_width_percent(register) + if is_text { CHIP_PADDING } else { 0 }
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
}

impl FigureBuilder<'_> {
    /// Lays out a figure. `side` is 1 if values beside the shape are to its right, or else -1.
    pub fn lay_out(self, placement: Placement, labels: Labels, side: i32) -> Figure {
        let all = 0..self.contents.values.len();
        let (below, beside, n_rows): (Vec<usize>, Vec<usize>, usize) = match placement {
            Placement::Beside(n_rows) => (Vec::new(), all.collect(), n_rows),
            Placement::Below => (all.collect(), Vec::new(), 1),
            Placement::MainBelow(n_rows) => {
                let (main, others) = all.partition(|it| Some(*it) == self.contents.main);
                (main, others, n_rows)
            }
        };

        // Until the end, positions are relative to the centre of the shape.
        let extent = shape_extent(self.radius);
        let pitch = self.font.percent_of_value_size(ROW_PITCH);
        let mut parts = Parts::around_shape(self);
        let width = self.column_width(&below, labels);
        parts.add_column(self, &below, labels, point(0, extent + pitch / 2), width);

        let mut edge = extent.max(width / 2);
        let mut columns: Vec<&[usize]> = beside.chunks(n_rows.max(1)).collect();
        if side < 0 {
            // They are added outwards, but read from left to right.
            columns.reverse();
        }
        for column in columns {
            // Without labels in between, the first column can be closer to the shape.
            let gap = if edge == extent { 20 } else { COLUMN_GAP };
            let width = self.column_width(column, labels);
            let x = edge + self.font.percent_of_value_size(gap) + width / 2;
            let top = (1 - count_to_i32(column.len())) * pitch / 2;
            parts.add_column(self, column, labels, point(side * x, top), width);
            edge = x + width / 2;
        }

        Figure {
            has_values_beside: !beside.is_empty(),
            has_values_below: !below.is_empty(),
            ..parts.into_figure(self, labels)
        }
    }

    /// Lays out an actor without values that has its speech bubble on this side.
    pub fn lay_out_with_bubble_beside(self, side: i32) -> Figure {
        let contents = &Contents {
            bubble_width: 0,
            ..self.contents.clone()
        };
        let figure =
            FigureBuilder { contents, ..self }.lay_out(Placement::Below, Labels::Inline, 1);
        let width = self.contents.bubble_width;
        Figure {
            card: card::add_bubble_beside(figure.card, width, side, self.font),
            ..figure
        }
    }

    /// Returns the widths of the label in front of a value, with its gap, and of the value.
    fn inline_widths(self, index: usize, labels: Labels) -> (i32, i32) {
        let Contents {
            values,
            main,
            is_main_unlabelled,
            ..
        } = self.contents;
        let size = values[index];
        let is_unlabelled = *main == Some(index) && *is_main_unlabelled && !size.is_list;
        let needs_label = labels == Labels::Inline && !is_unlabelled;
        let label = if needs_label && size.label > 0 {
            self.label_width(index) + self.font.percent_of_value_size(15)
        } else {
            0
        };
        (label, self.font.percent_of_value_size(size.value))
    }

    fn label_width(self, index: usize) -> i32 {
        self.font.label_font_size() * self.contents.values[index].label / 100
    }

    /// Returns the widths of the labels and of the values in those rows that have both.
    fn labelled_widths(self, column: &[usize], labels: Labels) -> (i32, i32) {
        let rows = column.iter().map(|it| self.inline_widths(*it, labels));
        let labelled = rows.filter(|(label, _)| *label > 0);
        labelled.fold((0, 0), |(a, b), (c, d)| (a.max(c), b.max(d)))
    }

    fn column_width(self, column: &[usize], labels: Labels) -> i32 {
        let (label, value) = self.labelled_widths(column, labels);
        let widths = column.iter().map(|index| {
            let header = if labels == Labels::Above {
                self.label_width(*index)
            } else {
                0
            };
            header.max(self.inline_widths(*index, labels).1)
        });
        widths.fold(label + value, i32::max)
    }
}

/// The parts of a figure, relative to the centre of its shape.
struct Parts {
    bounds: Rect,
    slots: Vec<RegisterSlot>,
    /// For each value, the middle of its column, and the number of values below it there.
    columns: Vec<(i32, i32)>,
}

impl Parts {
    fn around_shape(builder: FigureBuilder<'_>) -> Parts {
        let extent = shape_extent(builder.radius);
        let crown = i32::from(builder.contents.has_crown) * builder.radius * CROWN_HEIGHT / 100;
        let slot = RegisterSlot {
            name: None,
            value: point(0, 0),
        };
        let count = builder.contents.values.len();
        Parts {
            bounds: Rect::from_corners(point(-extent, -extent - crown), point(extent, extent)),
            slots: vec![slot; count],
            columns: vec![(0, 0); count],
        }
    }

    /// Adds a column of values. `first` is the middle of its first row.
    fn add_column(
        &mut self,
        builder: FigureBuilder<'_>,
        column: &[usize],
        labels: Labels,
        first: Point,
        width: i32,
    ) {
        let height = builder.font.percent_of_value_size(ROW_PITCH);
        let (label_width, value_width) = builder.labelled_widths(column, labels);
        let left = first.x - (label_width + value_width) / 2;
        for (row, index) in (0..).zip(column) {
            let centre = point(first.x, first.y + row * height);
            let (own_label_width, own_width) = builder.inline_widths(*index, labels);
            let has_label = own_label_width > 0;
            // Among labelled values beside a shape, one without a label stays close to the shape.
            let inwards = if label_width > 0 {
                first.x.signum() * (width - own_width) / 2
            } else {
                0
            };
            self.slots[*index] = RegisterSlot {
                name: has_label.then_some(point(left, centre.y)),
                value: if has_label {
                    point(left + label_width + value_width / 2, centre.y)
                } else {
                    point(centre.x - inwards, centre.y)
                },
            };
            self.columns[*index] = (first.x, count_to_i32(column.len()) - 1 - row);
            self.bounds = (self.bounds).union(Rect::from_centre(centre, Size { width, height }));
        }
    }

    /// Centres the parts on their bounds, and adds the headers and the speech bubble.
    fn into_figure(self, builder: FigureBuilder<'_>, labels: Labels) -> Figure {
        let Parts { bounds, .. } = self;
        let shift = |it: Point| point(it.x - bounds.x, it.y - bounds.y);
        let slots = self.slots.iter().map(|slot| RegisterSlot {
            name: slot.name.map(shift),
            value: shift(slot.value),
        });
        let card = Card {
            width: bounds.width,
            body_width: bounds.width,
            height: bounds.height,
            badge: shift(point(0, 0)),
            slots: slots.collect(),
            is_shape: true,
            ..card::badge_only_card(builder.radius)
        };
        let card = card::add_bubble_above(card, builder.contents.bubble_width, builder.font);

        let height = builder.font.label_font_size() * 118 / 100;
        let headers = (self.columns.iter().enumerate()).filter_map(|(index, (x, n_below))| {
            let width = builder.label_width(index);
            let centre = match labels {
                // The ring around a shape reaches a little beyond its figure.
                Labels::Above => point(x - bounds.x, -(2 * n_below + 1) * height / 2 - height / 7),
                Labels::Left => point(-width / 2 - height / 3, card.slots[index].value.y),
                Labels::Inline => return None,
            };
            Some(Rect::from_centre(centre, Size { width, height }))
        });
        Figure {
            headers: headers.collect(),
            card,
            has_values_beside: false,
            has_values_below: false,
        }
    }
}

/// Converts a number of values or actors.
pub fn count_to_i32(count: usize) -> i32 {
    i32::try_from(count).expect("a scene limits what it shows")
}
