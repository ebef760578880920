//! Describes a deck that has been split into slides, whose texts are Markdown with HTML.

use crate::dom::is_one_of;
use crate::host::count_text_bytes;
use crate::text::{encode_attribute, excerpt, up_to};
use crate::yaml::Yaml;
use std::collections::BTreeSet;

/// The functions of CSS that make a colour.
const COLOUR_FUNCTIONS: &str = "rgb rgba hsl hsla hwb lab lch oklab oklch color color-mix";
/// The maximum size of the text or the notes of a slide, apart from embedded images, in bytes.
pub const SLIDE_BYTES_MAX: usize = 200_000;

/// A program for slides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Dialect {
    /// Marp.
    Marp,
    /// Slidev.
    Slidev,
    /// Quarto, or Pandoc, on which it is built.
    Quarto,
    /// remark, or xaringan, which is built on it.
    Remark,
    /// reveal.js.
    #[default]
    Reveal,
}

impl Dialect {
    /// Returns the name of the program.
    pub fn name(self) -> &'static str {
        match self {
            Dialect::Marp => "Marp",
            Dialect::Slidev => "Slidev",
            Dialect::Quarto => "Quarto",
            Dialect::Remark => "remark",
            Dialect::Reveal => "reveal.js",
        }
    }

    /// Returns how many of Synod's pixels one pixel of its slides is.
    pub(crate) fn pixel_size(self) -> f64 {
        match self {
            Dialect::Marp => 1.0,
            Dialect::Slidev => 1.3,
            Dialect::Quarto | Dialect::Remark | Dialect::Reveal => 1.05,
        }
    }
}

/// A deck before its conversion. Texts that it does not have are empty.
#[derive(Debug, Default)]
pub struct SourceDeck {
    pub dialect: Dialect,
    pub title: String,
    pub description: String,
    pub author: String,
    pub language: String,
    pub footer: String,
    pub logo: String,
    /// Its own style sheets.
    pub css: String,
    /// The style sheets that cannot be read, as they are named in the error.
    pub unread_sheets: BTreeSet<String>,
    /// The text with its definitions of links.
    pub link_source: String,
    /// Whether the end of a line is a line break on the slide.
    pub keeps_line_breaks: bool,
    /// Whether the items of all lists appear one by one.
    pub is_incremental: bool,
    /// Whether environments such as `align` number their rows without `\tag`.
    pub numbers_equations: bool,
    /// The default options of the cells of code that the program runs, such as `echo`.
    pub cell_options: Yaml,
    /// Whether it includes files more often than its reader follows, as an endless loop does.
    pub has_too_many_inclusions: bool,
    pub slides: Vec<SourceSlide>,
    pub losses: Vec<String>,
}

impl SourceDeck {
    /// Records that these comments are left out, if there are any.
    pub fn record_lost_comments(&mut self, comments: &[String]) {
        if let Some(first) = comments.first() {
            let loss = format!("comments are left out, such as `{}`", excerpt(first));
            self.losses.push(loss);
        }
    }
}

/// A slide before its conversion.
#[derive(Clone, Debug, Default)]
pub struct SourceSlide {
    pub text: String,
    pub notes: String,
    /// The name by which links refer to it.
    pub id: String,
    /// The folder of the file that it comes from, if that is included in another.
    pub folder: String,
    /// The classes of the slide itself.
    pub classes: String,
    /// The colour or gradient of its background, if it has its own.
    pub background: String,
    /// The style sheets that apply only to it.
    pub css: String,
    pub is_hidden: bool,
    /// Whether it is laid out as the title of the deck or of a section.
    pub is_opener: bool,
    pub losses: Vec<String>,
}

/// How a background image is laid out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BackgroundLayout {
    /// It fills the slide.
    Cover,
    /// It is shown whole.
    Contain,
    Left,
    Right,
}

impl BackgroundLayout {
    /// Returns the layout for a value of `background-size`.
    pub fn from_size(size: &str) -> BackgroundLayout {
        match size {
            "contain" => BackgroundLayout::Contain,
            _ => BackgroundLayout::Cover,
        }
    }

    /// Returns the word that follows `bg` in the image options of Marp.
    fn marp_option(self) -> &'static str {
        match self {
            BackgroundLayout::Cover => "",
            BackgroundLayout::Contain => "contain",
            BackgroundLayout::Left => "left",
            BackgroundLayout::Right => "right",
        }
    }
}

impl SourceSlide {
    /// Returns a slide that has only a text.
    pub fn with_text(text: String) -> SourceSlide {
        SourceSlide {
            text,
            ..SourceSlide::default()
        }
    }

    /// Adds a paragraph to the notes.
    pub fn add_note(&mut self, note: &str) {
        self.notes.extend([note, "\n\n"]);
    }

    /// Adds a background. The programs use the same keys for images, colours and gradients.
    pub fn add_background(&mut self, value: &str, layout: BackgroundLayout) {
        let value = match value.split_once("url(") {
            Some((_, argument)) => up_to(argument, &[')']),
            None => value,
        };
        let value = value.trim().trim_matches(['"', '\'']);

        let function = value.split_once('(').map_or("", |(name, _)| name);
        let is_paint = function.ends_with("gradient") || is_one_of(function, COLOUR_FUNCTIONS);
        if value.contains(['.', '/']) && !is_paint {
            self.add_background_image(value, layout);
        } else if !value.is_empty() {
            self.background = value.to_string();
        }
    }

    /// Adds a video or a page that fills the slide.
    pub fn add_embedded_page(&mut self, url: &str) {
        self.text += &format!("\n\n<iframe src=\"{}\"></iframe>\n", encode_attribute(url));
    }

    /// Whether its text or its notes would take long to convert.
    pub fn is_too_long(&self) -> bool {
        [&self.text, &self.notes].iter().any(|text| {
            text.len() > SLIDE_BYTES_MAX && count_text_bytes(text.as_bytes()) > SLIDE_BYTES_MAX
        })
    }

    /// Whether there is nothing on it, and nothing to say about it.
    pub fn is_blank(&self) -> bool {
        self.text.trim().is_empty() && self.notes.trim().is_empty() && self.losses.is_empty()
    }

    fn add_background_image(&mut self, url: &str, layout: BackgroundLayout) {
        let url = encode_attribute(url);
        let option = layout.marp_option();
        let image = format!("\n\n<img src=\"{url}\" data-options=\"bg {option}\">\n\n");

        // An image that is shown whole stays in the text, where a pause would hold it back.
        if layout == BackgroundLayout::Contain && self.text.contains("<x-pause") {
            self.text.insert_str(0, &image);
        } else {
            self.text += &image;
        }
    }
}
