//! Describes the text of a slide in the terms of Synod.

use crate::css::Length;
use crate::host::CopiedImage;
use crate::style::{BoxKind, TextStyle};

/// A part of a line.
#[derive(Clone, Debug, PartialEq)]
pub enum Inline {
    Text(String),
    Code(String),
    /// A formula, with its dollar signs.
    Formula(String),
    Styled(TextStyle, Vec<Inline>),
    /// The target of a link, and its words.
    Link(String, Vec<Inline>),
    Image(Image),
    Break,
}

impl Inline {
    /// Whether it is an image.
    pub fn is_image(&self) -> bool {
        matches!(self, Inline::Image(_))
    }

    /// Whether it is text that consists of white space.
    pub fn is_space(&self) -> bool {
        matches!(self, Inline::Text(text) if text.trim().is_empty())
    }

    /// Whether it is white space or a line break.
    pub fn is_blank(&self) -> bool {
        *self == Inline::Break || self.is_space()
    }
}

/// A block of a slide.
#[derive(Clone, Debug, PartialEq)]
pub enum Block {
    Paragraph(Vec<Inline>),
    /// The level of a heading, from 1, and its words.
    Heading(u8, Vec<Inline>),
    /// Small words that belong to the image above them, if there is one.
    Caption(Vec<Inline>),
    List(List),
    Quote(Quote),
    Code {
        info: String,
        code: String,
    },
    Table(Table),
    /// Images side by side.
    Images(Vec<Image>),
    Columns(Vec<Column>),
    Pause,
}

/// A list with bullets or numbers.
#[derive(Clone, Debug, PartialEq)]
pub struct List {
    /// The number of the first item, if they have numbers.
    pub start: Option<u32>,
    pub items: Vec<Vec<Block>>,
    pub is_incremental: bool,
}

/// A quotation, or a box if it has a kind.
#[derive(Clone, Debug, PartialEq)]
pub struct Quote {
    pub kind: Option<BoxKind>,
    pub title: Vec<Inline>,
    pub blocks: Vec<Block>,
}

/// A table, each of whose cells is a line.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// The alignment of each column.
    pub alignments: Vec<Alignment>,
    /// The head, and then the other rows.
    pub rows: Vec<Vec<Vec<Inline>>>,
}

/// How a column of a table aligns its text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Alignment {
    Default,
    Centre,
    Right,
}

/// One of the columns in a row.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    /// Its width in percent.
    pub width: Option<f64>,
    pub blocks: Vec<Block>,
}

/// An image, and how it is shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Image {
    pub file: CopiedImage,
    pub description: String,
    pub caption: String,
    /// Its place on the slide, unless it is part of the text.
    pub place: Option<Place>,
    pub width: Option<Length>,
}

/// Where an image stands: beside the text, or behind all of it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Place {
    Left,
    Right,
    Fill,
}

/// Returns the words of a line without their markup.
pub fn plain_text(line: &[Inline]) -> String {
    let mut output = String::new();
    for inline in line {
        match inline {
            Inline::Text(text) | Inline::Code(text) | Inline::Formula(text) => output += text,
            Inline::Styled(_, inner) | Inline::Link(_, inner) => output += &plain_text(inner),
            Inline::Image(image) => output += &image.description,
            Inline::Break => output.push(' '),
        }
    }
    output
}

/// Removes the spaces and line breaks at both ends of a line.
pub fn trim_line(mut line: Vec<Inline>) -> Vec<Inline> {
    while line.last().is_some_and(Inline::is_blank) {
        line.pop();
    }
    let n_leading = line.iter().take_while(|inline| inline.is_blank()).count();
    line.drain(..n_leading);
    line
}

/// Strikes out all text of some blocks, including headings, boxes and tables.
pub fn strike_out(blocks: &mut [Block]) {
    for block in blocks {
        match block {
            Block::Paragraph(line) | Block::Heading(_, line) | Block::Caption(line) => {
                strike_out_line(line);
            }
            Block::List(list) => {
                for item in &mut list.items {
                    strike_out(item);
                }
            }
            Block::Quote(quote) => {
                strike_out_line(&mut quote.title);
                strike_out(&mut quote.blocks);
            }
            Block::Table(table) => table.rows.iter_mut().flatten().for_each(strike_out_line),
            Block::Columns(columns) => {
                for column in columns {
                    strike_out(&mut column.blocks);
                }
            }
            Block::Code { .. } | Block::Images(_) | Block::Pause => {}
        }
    }
}

/// Gives a style to the paragraphs and lists among some blocks.
pub fn apply_style(blocks: &mut [Block], style: TextStyle) {
    for block in blocks {
        match block {
            Block::Paragraph(line) => style_line(line, style),
            Block::List(list) => {
                for item in &mut list.items {
                    apply_style(item, style);
                }
            }
            _ => {}
        }
    }
}

fn strike_out_line(line: &mut Vec<Inline>) {
    if !line.is_empty() {
        style_line(line, TextStyle::Struck);
    }
}

fn style_line(line: &mut Vec<Inline>, style: TextStyle) {
    let has_style = matches!(line[..], [Inline::Styled(outer, _)] if outer == style);
    if !has_style {
        *line = vec![Inline::Styled(style, std::mem::take(line))];
    }
}
