//! The schema of the slide table: one row for each column.
//!
//! The header parser, messages, completion, translation, the editor and the test of
//! `docs/decks.md` all read this table. Messages list the columns in its order.

pub(crate) mod advice;
pub(crate) mod assign;
pub(crate) mod names;
mod sheets;
pub mod uses;

use markup::TextFormat;
use serde::{Deserialize, Serialize};
use table::schema::Column;

/// The part of the editor in which a column, a scene key or another text appears.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Group {
    /// The texts and settings of the current slide.
    Slide,
    /// The run that its scene narrates, and the questions about it.
    Story,
    /// The actors in its scene, and what readers can do to them.
    Picture,
    /// The protocol that its scene plays.
    Protocol,
    /// Everything that is the same on all slides.
    Deck,
}

/// Defines [`SlideColumn`] and [`COLUMNS`] from the same rows, so that neither can miss a column.
macro_rules! slide_columns {
    ($($(#[$doc:meta])+
       $variant:ident $name:literal: $cell_type:expr, $presence:ident, $group:ident, $label:literal;
    )+) => {
        /// A column of the slide table.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum SlideColumn {
            $($(#[$doc])+ #[serde(rename = $name)] $variant,)+
        }

        impl SlideColumn {
            /// All columns, in the order of the schema.
            pub const ALL: &[SlideColumn] = &[$(SlideColumn::$variant),+];

            /// Returns the column's row of the schema.
            pub const fn spec(self) -> ColumnSpec {
                use {CellType::*, TextFormat::*, TextUse::*};
                match self {
                    $(SlideColumn::$variant => ColumnSpec {
                        name: $name,
                        cell_type: $cell_type,
                        presence: Presence::$presence,
                        group: Group::$group,
                        label: $label,
                    },)+
                }
            }
        }

        /// The columns as the table parser and writer take them, indexed by `SlideColumn as usize`.
        pub const COLUMNS: &[Column] = &[$(SlideColumn::$variant.spec().to_header_column()),+];
    };
}

slide_columns! {
    /// The number of the slide, which also sorts it.
    State "state": Number, Optional, Slide, "number";
    /// The title, or the name of the section if there is a headline.
    Title "title": Text(Line, Layout), Required, Slide, "title";
    /// The caption.
    Subtitle "subtitle": Text(Caption, Layout), Required, Slide, "text";
    /// The opacity of the caption.
    Opacity "opacity": Fraction, Optional, Slide, "opacity of the text";
    /// Whether the reader may go back.
    PrevEnabled "prevenabled": Flag, Optional, Slide, "readers can go back";
    /// Whether the reader may go on.
    NextEnabled "nextenabled": Flag, Optional, Slide, "readers can go on";
    /// Whether the reader may reset the picture.
    ResetEnabled "resetenabled": Flag, Optional, Picture, "readers can reset the picture";
    /// The speaker notes.
    Notes "notes": Text(Notes, Speaker), Optional, Slide, "notes";
    /// The statement that the slide makes.
    Headline "headline": Text(Line, Layout), Optional, Slide, "headline";
    /// The question that replaces the headline until the story has ended.
    Question "question": Text(Line, Layout), Optional, Slide, "question";
    /// Further reading.
    More "more": Text(Block, Template), Optional, Slide, "more";
    /// The scene that the slide shows.
    Scene "scene": SceneName, Optional, Picture, "scene";
    /// Whether a scene starts again if the slide before has it, too.
    Rewind "rewind": Flag, Optional, Picture, "the picture starts again";
    /// Whether the slide is left out.
    Hidden "hidden": Flag, Optional, Slide, "hidden";
    /// Whether the items of lists appear one by one.
    OneByOne "onebyone": Flag, Optional, Slide, "points appear one by one";
    /// The number of the slide, which does not sort it.
    Page "page": Number, Optional, Slide, "page number";
}

/// A row of the schema.
#[derive(Clone, Copy, Debug)]
pub struct ColumnSpec {
    /// The name in the header of the table.
    pub name: &'static str,
    /// The type of its cells.
    pub cell_type: CellType,
    /// Whether every table must have the column.
    pub presence: Presence,
    /// The part of the editor that shows it.
    pub group: Group,
    /// Its label in the editor.
    pub label: &'static str,
}

/// The type of the cells in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellType {
    /// A whole number.
    Number,
    /// A number from 0 to 1.
    Fraction,
    /// Yes or no.
    Flag,
    /// The name of a scene.
    SceneName,
    /// Markdown. Exactly these columns are translated, and edited as texts.
    Text(TextFormat, TextUse),
}

/// How the text of a column reaches its audience.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextUse {
    /// The code in `page` decides where it goes: a title may be a heading or a section label.
    Layout,
    /// `page.html` gets its HTML as `slide.NAME`.
    Template,
    /// Only the speaker sees it. It must never be part of a slide's page.
    Speaker,
}

/// Whether a table may leave a column out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// A table that is written for Synod has it. In any other, it is read as empty.
    Required,
    /// It may be missing.
    Optional,
}

impl SlideColumn {
    /// Looks up a column by its name in the header.
    pub(crate) fn from_name(name: &str) -> Option<SlideColumn> {
        let mut columns = SlideColumn::ALL.iter().copied();
        columns.find(|column| column.name() == name)
    }

    /// Returns the text columns in reading order: headings, caption, further reading, notes.
    pub fn text_columns() -> Vec<SlideColumn> {
        let mut columns = SlideColumn::ALL.to_vec();
        columns.retain(|column| column.text_format().is_some());
        columns.sort_by_key(|column| column.text_format());
        columns
    }

    /// Returns the name in the header.
    pub const fn name(self) -> &'static str {
        self.spec().name
    }

    /// Returns the Markdown that the column accepts, or `None` if it is not a text column.
    pub fn text_format(self) -> Option<TextFormat> {
        match self.spec().cell_type {
            CellType::Text(format, _) => Some(format),
            _ => None,
        }
    }

    /// Whether its cells are texts that can have paragraphs and lists.
    pub fn is_block_text(self) -> bool {
        self.text_format()
            .is_some_and(|format| format != TextFormat::Line)
    }

    /// Whether its cells are texts that readers see, as opposed to settings and speaker notes.
    pub fn is_public_text(self) -> bool {
        matches!(
            self.spec().cell_type,
            CellType::Text(_, TextUse::Layout | TextUse::Template)
        )
    }

    /// Whether `page.html` gets its HTML as `slide.NAME`.
    pub fn is_text_passed_to_template(self) -> bool {
        matches!(self.spec().cell_type, CellType::Text(_, TextUse::Template))
    }
}

impl ColumnSpec {
    const fn to_header_column(self) -> Column {
        Column {
            name: self.name,
            kind: match self.cell_type {
                CellType::Number | CellType::Flag => "int",
                CellType::Fraction => "float",
                CellType::SceneName | CellType::Text(..) => "string",
            },
            optional: matches!(self.presence, Presence::Optional),
        }
    }
}
