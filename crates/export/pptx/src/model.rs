//! The contents of a presentation. `web/screen/types.js` describes the same values as JSON.
//!
//! All lengths are CSS pixels on a slide of 1280 by 720.

use serde::Deserialize;

/// A colour as red, green, blue and opacity, each from 0 to 255.
pub type Colour = [u8; 4];
/// A rectangle as left, top, width and height.
pub type Frame = [f64; 4];

/// A presentation.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Presentation {
    /// Its title.
    pub title: String,
    /// Its author, or empty.
    pub author: String,
    /// The language tag of its texts.
    pub language: String,
    /// The colours of its theme: text, background, a second one of each, and six accents.
    pub colours: [Colour; 10],
    /// The image files that pictures refer to by index.
    pub images: Vec<Image>,
    /// Its slides.
    pub slides: Vec<Slide>,
}

/// An image file.
#[derive(Debug, Deserialize)]
pub struct Image {
    /// Its format.
    pub format: ImageFormat,
    /// Its bytes in Base64.
    pub data: String,
}

/// The image formats that PowerPoint reads.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub enum ImageFormat {
    /// PNG.
    Png,
    /// JPEG.
    Jpeg,
    /// GIF.
    Gif,
    /// SVG, which needs a raster image beside it for older programs.
    Svg,
}

/// A slide.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Slide {
    /// Whether it is the title slide.
    pub cover: bool,
    /// Its shapes, from back to front.
    pub shapes: Vec<Shape>,
    /// The speaker's notes.
    pub notes: Vec<Paragraph>,
}

/// Anything on a slide. It is a group, a picture or a table if it has that field.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Shape {
    /// Its name in the selection pane.
    pub name: String,
    /// Its alternative text.
    pub description: String,
    /// Its position and size before it is rotated.
    pub frame: Frame,
    /// Its clockwise rotation in degrees.
    pub rotation: f64,
    /// The placeholder of the layout that it fills.
    pub placeholder: Option<Placeholder>,
    /// Where a click on it leads.
    pub link: Option<Link>,
    /// Its outline.
    pub geometry: Geometry,
    /// The colour inside the outline.
    pub fill: Option<Colour>,
    /// The line along the outline.
    pub line: Option<Line>,
    /// The text in it.
    pub text: Option<Text>,
    /// The members of a group.
    pub shapes: Vec<Shape>,
    /// The image of a picture.
    pub picture: Option<Picture>,
    /// The cells of a table.
    pub table: Option<Table>,
}

/// The role of a text in the outline of a presentation.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub enum Placeholder {
    /// The title of its slide.
    Title,
    /// The main text of its slide.
    Body,
}

/// The target of a link.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Link {
    /// An absolute URL.
    Url(String),
    /// The index of a slide.
    Slide(usize),
}

/// The outline of a shape.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Geometry {
    /// Its frame.
    #[default]
    Rectangle,
    /// Its frame, with corners of this radius.
    Rounded(f64),
    /// The ellipse in its frame.
    Ellipse,
    /// A path, relative to the corner of its frame.
    Path(Vec<Segment>),
}

/// A part of a path.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Segment {
    /// Starts a subpath at a point.
    Move([f64; 2]),
    /// A straight line to a point.
    Line([f64; 2]),
    /// A cubic Bézier curve: two control points and the end.
    Curve([[f64; 2]; 3]),
    /// A straight line to the start of the subpath.
    Close,
}

/// The style of a line.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Line {
    /// Its colour.
    pub colour: Colour,
    /// Its width.
    pub width: f64,
    /// The lengths of dashes and gaps in turn; empty if it is solid.
    pub dashes: Vec<f64>,
    /// Whether its ends are round.
    pub round: bool,
}

/// The text in a shape or a cell.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Text {
    /// Its paragraphs.
    pub paragraphs: Vec<Paragraph>,
    /// Its distance from the left, top, right and bottom edge.
    pub insets: [f64; 4],
    /// Whether it is a label: one line that never wraps, in the middle of its frame.
    pub label: bool,
    /// The gap between its two columns, if it has two.
    pub gap: Option<f64>,
}

/// A paragraph.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Paragraph {
    /// Its parts.
    pub runs: Vec<Run>,
    /// Its alignment.
    pub align: Align,
    /// Whether it runs from right to left.
    pub rtl: bool,
    /// Its depth in a list, from 0.
    pub level: u8,
    /// Its distance from the edge at which lines start.
    pub margin: f64,
    /// The space above it.
    pub before: f64,
    /// The distance between its lines, as a multiple of the font size; 0 for the default.
    pub leading: f64,
    /// The marker of a list item.
    pub bullet: Option<Bullet>,
}

/// The alignment of a paragraph.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Align {
    /// At the left edge.
    #[default]
    Left,
    /// In the middle.
    Center,
    /// At the right edge.
    Right,
}

/// The marker of a list item.
#[derive(Debug, Deserialize)]
pub struct Bullet {
    /// How far it hangs in front of the text.
    pub hanging: f64,
    /// The first number of its list, if that is numbered.
    pub start: Option<i64>,
    /// Its colour, if that is not the one of the theme's text.
    pub colour: Option<Colour>,
}

/// A piece of text in one style.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Run {
    /// Its characters. A line feed breaks the line.
    pub text: String,
    /// Its font size; 0 for the default.
    pub size: f64,
    /// Its colour.
    pub colour: Option<Colour>,
    /// The colour behind it.
    pub highlight: Option<Colour>,
    /// The styles that it has.
    pub styles: Vec<Style>,
    /// Where a click on it leads.
    pub link: Option<Link>,
}

/// A style of text.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "lowercase")]
pub enum Style {
    /// Bold.
    Bold,
    /// Italic.
    Italic,
    /// Underlined.
    Underline,
    /// Struck out.
    Strike,
    /// A subscript.
    Sub,
    /// A superscript.
    Sup,
    /// In the font for code.
    Code,
    /// In the font for formulas.
    Math,
}

/// An image on a slide.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Picture {
    /// The index of its raster image.
    pub image: usize,
    /// The index of the same image as SVG.
    pub svg: Option<usize>,
    /// The fractions that are cut off at the left, top, right and bottom.
    pub crop: [f64; 4],
}

/// A table.
#[derive(Debug, Deserialize)]
pub struct Table {
    /// The widths of its columns.
    pub columns: Vec<f64>,
    /// Whether its first row has the headings.
    pub header: bool,
    /// Its rows.
    pub rows: Vec<Row>,
}

/// A row of a table.
#[derive(Debug, Deserialize)]
pub struct Row {
    /// Its height.
    pub height: f64,
    /// The line below it.
    pub line: Option<Line>,
    /// One text for each column.
    pub cells: Vec<Text>,
}
