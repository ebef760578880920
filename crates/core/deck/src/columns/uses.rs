//! The uses that a column can have, and those that `[columns]` in `deck.toml` chooses.

use crate::columns::SlideColumn;
use diagnostic::{Source, truncate_for_message};
use std::collections::BTreeMap;
use table::rows::normalize_name;
use table::schema::FoundColumn;
use table::toml_reader::{self, TableReader};

/// The use of a column. The parts of a caption are in the order in which they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ColumnUse {
    /// One of our own columns. Several can be the caption, and each is then a paragraph.
    Own(SlideColumn),
    /// A caption that appears after a pause.
    Answer,
    /// A text whose lines are the items of a list.
    List,
    /// An item of the list in the caption.
    Point,
    /// The file name of an image in the caption.
    Image,
    /// A running number, which is ignored.
    Number,
    /// Anything else, which is ignored, too.
    Unknown,
}

pub(super) const TITLE: ColumnUse = ColumnUse::Own(SlideColumn::Title);
pub(super) const TEXT: ColumnUse = ColumnUse::Own(SlideColumn::Subtitle);

impl ColumnUse {
    /// Returns its key in `[columns]`.
    pub fn key(self) -> &'static str {
        match self {
            ColumnUse::Own(column) => column.name(),
            ColumnUse::Answer => "answer",
            ColumnUse::List => TEXT.key(),
            ColumnUse::Point => "points",
            ColumnUse::Image => "image",
            ColumnUse::Number | ColumnUse::Unknown => "ignored",
        }
    }

    /// Whether it is the running text of a caption.
    pub fn is_text(self) -> bool {
        matches!(self, TEXT | ColumnUse::Answer | ColumnUse::List)
    }

    /// Whether it is any part of a caption.
    pub fn is_in_caption(self) -> bool {
        self.is_text() || matches!(self, ColumnUse::Point | ColumnUse::Image)
    }
}

/// The schema of a deck's table of slides.
#[derive(Clone, Debug, Default)]
pub struct SlideSchema {
    /// The uses that `[columns]` gives, by the normalized header of their column. Several tables
    /// may share these settings, so a table need not have all of these columns.
    pub(super) chosen: BTreeMap<String, ColumnUse>,
    /// The headers as `[columns]` spells them, if the deck has that section.
    pub(super) section: Option<BTreeMap<ColumnUse, Vec<String>>>,
    /// Whether the deck has a `deck.toml`, which need not be next to its table.
    pub(super) has_settings: bool,
}

impl SlideSchema {
    /// Reads `[columns]` from the files of a deck. Its errors are reported with the other settings.
    pub fn for_deck(files: &BTreeMap<String, Vec<u8>>) -> SlideSchema {
        let ignored = &mut Vec::new();
        let bytes = files.get("deck.toml").map_or(&[][..], Vec::as_slice);
        let source = Source::from_bytes("", bytes, ignored);
        let schema = toml_reader::parse(&source, ignored, |mut keys| {
            SlideSchema::take(&mut keys, &[])
        });
        SlideSchema {
            has_settings: !bytes.is_empty(),
            ..schema.unwrap_or_default()
        }
    }

    /// Takes `[columns]` from the keys of `deck.toml`, of which `top_level` names the others.
    pub(crate) fn take(settings: &mut TableReader<'_>, top_level: &[&str]) -> SlideSchema {
        let mut schema = SlideSchema::default();
        let Some(mut keys) = settings.take_table("columns") else {
            return schema;
        };

        let own = SlideColumn::ALL.iter().copied().map(ColumnUse::Own);
        let others = [
            ColumnUse::Answer,
            ColumnUse::Point,
            ColumnUse::Image,
            ColumnUse::Unknown,
        ];
        let section = schema.section.insert(BTreeMap::new());
        for column_use in own.chain(others) {
            for header in keys.take_string_or_strings(column_use.key()) {
                schema
                    .chosen
                    .insert(normalize_name(&header.value), column_use);
                section.entry(column_use).or_default().push(header.value);
            }
        }
        keys.report_misplaced_keys(top_level);
        keys.report_unknown_keys();
        schema
    }

    pub(crate) fn chosen_use(&self, column: &FoundColumn) -> Option<ColumnUse> {
        if self.chosen.is_empty() {
            return None;
        }
        let find = |header: &str| self.chosen.get(&normalize_name(header)).copied();
        // Advice shortens a long header.
        find(&column.header).or_else(|| find(&truncate_for_message(&column.header)))
    }
}
