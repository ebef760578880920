//! Decides what each column of somebody's table is used for.
//!
//! `[columns]` in `deck.toml` comes first, then our own names, and then the names that other people
//! use. An unknown column is never put on the slides, because it may be private.

use crate::deck::columns::names::{Meaning, meaning_of};
use crate::deck::columns::{COLUMNS, CellType, SlideColumn};
use crate::deck::image::has_image_extension;
use crate::deck::slides::cells::parse_whole_number;
use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Diagnostic, Source, truncate_for_message};
use crate::table::header::bare_name;
use crate::table::rows::normalize_name;
use crate::table::schema::{Column, FoundColumn, Schema};
use crate::table::toml_reader::{self, TableReader, to_toml_string_literal};
use std::collections::BTreeMap;

/// The use of a column. The parts of a caption are in the order in which they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ColumnUse {
    /// One of our own columns. Several can be the caption, and each is then a paragraph.
    Own(SlideColumn),
    /// A caption that appears after a pause.
    Answer,
    /// An item of the list in the caption.
    Point,
    /// The file name of an image in the caption.
    Image,
    /// A running number, which is ignored.
    Number,
    /// Anything else, which is ignored, too.
    Unknown,
}

/// A first row with a longer cell is a slide rather than a header.
const HEADER_CHARS_MAX: usize = 60;

const TITLE: ColumnUse = ColumnUse::Own(SlideColumn::Title);
const TEXT: ColumnUse = ColumnUse::Own(SlideColumn::Subtitle);
const HEADLINE: ColumnUse = ColumnUse::Own(SlideColumn::Headline);
const NOTES: ColumnUse = ColumnUse::Own(SlideColumn::Notes);

impl ColumnUse {
    /// Returns its key in `[columns]`.
    pub fn key(self) -> &'static str {
        match self {
            ColumnUse::Own(column) => column.name(),
            ColumnUse::Answer => "answer",
            ColumnUse::Point => "points",
            ColumnUse::Image => "image",
            ColumnUse::Number | ColumnUse::Unknown => "ignored",
        }
    }

    /// Whether it is the running text of a caption.
    pub fn is_text(self) -> bool {
        matches!(self, TEXT | ColumnUse::Answer)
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
    chosen: BTreeMap<String, ColumnUse>,
}

impl SlideSchema {
    /// Reads `[columns]` from the files of a deck. Its errors are reported with the other settings.
    pub fn for_deck(files: &BTreeMap<String, Vec<u8>>) -> SlideSchema {
        let ignored = &mut Vec::new();
        let bytes = files.get("deck.toml").map_or(&[][..], Vec::as_slice);
        let source = Source::from_bytes("", bytes, ignored);
        toml_reader::parse(&source, ignored, |mut keys| SlideSchema::take(&mut keys))
            .unwrap_or_default()
    }

    /// Takes `[columns]` from the keys of `deck.toml`.
    pub fn take(settings: &mut TableReader<'_>) -> SlideSchema {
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
        for column_use in own.chain(others) {
            for header in keys.take_string_or_strings(column_use.key()) {
                schema
                    .chosen
                    .insert(normalize_name(&header.value), column_use);
            }
        }
        keys.report_unknown_keys();
        schema
    }

    /// Returns the use of each column.
    ///
    /// # Errors
    ///
    /// If two columns could be meant, or none.
    pub fn assign_uses(&self, found: &[FoundColumn]) -> Result<Vec<ColumnUse>, Box<Diagnostic>> {
        let mut header = ColumnAssignment {
            found,
            uses: found.iter().map(|column| self.chosen_use(column)).collect(),
        };

        if has_own_header(found) {
            header.assign_own_names(|_, _| true);
        } else {
            header.assign_title()?;
            header.assign_caption()?;
            header.assign_own_names(could_be_own_column);
        }
        header.assign_first(Meaning::Notes, NOTES);
        header.assign_all(Meaning::Number, ColumnUse::Number);

        let uses = header
            .uses
            .iter()
            .map(|column_use| column_use.unwrap_or(ColumnUse::Unknown));
        let uses: Vec<ColumnUse> = uses.collect();
        let is_words = |column_use: &ColumnUse| {
            column_use.is_text() || matches!(*column_use, TITLE | ColumnUse::Point)
        };
        if !uses.iter().any(is_words) {
            return Err(Box::new(header.no_text_error()));
        }
        Ok(uses)
    }

    fn chosen_use(&self, column: &FoundColumn) -> Option<ColumnUse> {
        self.chosen.get(&normalize_name(&column.header)).copied()
    }

    /// Warns if the slides get no title or no text, although an ignored column may be that.
    fn warn_about_unused_text(&self, reader: &Reader, found: &[FoundColumn], uses: &[ColumnUse]) {
        let mut unused = found.iter().zip(uses).filter_map(|(column, column_use)| {
            let is_open = *column_use == ColumnUse::Unknown && self.chosen_use(column).is_none();
            (is_open && could_be_shown(column)).then_some(column)
        });
        let has_text = uses
            .iter()
            .any(|column_use| column_use.is_text() || *column_use == ColumnUse::Point);

        if !has_text {
            if let Some(column) = unused.max_by_key(|column| count_words(column)) {
                let help = showing_help(&setting_line(TEXT, column));
                reader.warning(&column.span, "the slides have no text", help);
            }
        } else if !uses.contains(&TITLE)
            && let Some(column) = unused.find(|column| is_like_title(column))
        {
            let help = showing_help(&setting_line(TITLE, column));
            reader.warning(&column.span, "the slides have no titles", help);
        }
    }
}

/// Warns about a column that only a table without our own header would show. Returns whether it is
/// such a column.
fn warn_if_left_out(reader: &Reader, column: &FoundColumn, text: &FoundColumn) -> bool {
    let line = match meaning_of(&column.header) {
        Some(Meaning::Text | Meaning::List) => list_line(TEXT, [text, column]),
        Some(Meaning::Point) => setting_line(ColumnUse::Point, column),
        Some(Meaning::Image) => setting_line(ColumnUse::Image, column),
        _ => return false,
    };
    let message = format!(
        "the column {} is ignored, because the table has `subtitle`",
        quote_header(column)
    );
    reader.warning(&column.span, message, showing_help(&line));
    true
}

impl Schema for SlideSchema {
    fn columns(&self) -> &[Column] {
        COLUMNS
    }

    fn is_alias(&self, header: &str) -> bool {
        let name = normalize_name(header.trim().trim_matches('"'));
        meaning_of(header).is_some() || self.chosen.contains_key(&name)
    }

    fn rename_columns(
        &self,
        reader: &Reader,
        found: &[FoundColumn],
    ) -> Option<Vec<Option<String>>> {
        let uses = match self.assign_uses(found) {
            Ok(uses) => uses,
            Err(error) => {
                reader.report(*error);
                return None;
            }
        };
        self.warn_about_unused_text(reader, found, &uses);

        let is_own_header = has_own_header(found);
        let first_text = uses.iter().position(|column_use| column_use.is_text());
        let mut names = Vec::new();
        for (position, (column, column_use)) in found.iter().zip(uses).enumerate() {
            // In our own header, the parser checks the types, and warns about unknown names.
            let is_left_to_parser = match column_use {
                _ if column.header.is_empty() => true,
                _ if !is_own_header || self.chosen_use(column).is_some() => false,
                ColumnUse::Own(own) => own_column(column) == Some(own),
                ColumnUse::Unknown if own_column(column).is_none() => {
                    !first_text.is_some_and(|text| warn_if_left_out(reader, column, &found[text]))
                }
                _ => false,
            };
            if is_left_to_parser {
                names.push(None);
                continue;
            }

            let name = if first_text == Some(position) {
                TEXT.key().to_string()
            } else if let ColumnUse::Own(own) = column_use
                && column_use != TEXT
            {
                own.name().to_string()
            } else {
                format!("column {}", position + 1)
            };
            names.push(Some(name));
        }
        Some(names)
    }

    /// With both `title` and `subtitle`, the table would lose its points and images.
    fn header_for_new_column<'a>(&self, name: &'a str) -> &'a str {
        match SlideColumn::from_name(name) {
            Some(SlideColumn::Title) => "heading",
            Some(SlideColumn::Subtitle) => "text",
            _ => name,
        }
    }
}

/// Says how the columns are read, unless they have our own names.
pub fn describe_uses(found: &[FoundColumn], uses: &[ColumnUse]) -> Option<String> {
    let mut read = Vec::new();
    let mut ignored = Vec::new();
    let mut has_other_names = !has_own_header(found);
    for (column, column_use) in found.iter().zip(uses) {
        if column.header.is_empty() {
            continue;
        }
        let name = quote_header(column);
        let names_files = column.samples.iter().any(|cell| has_image_extension(cell));
        match column_use {
            ColumnUse::Number | ColumnUse::Unknown => ignored.push(name),
            ColumnUse::Image if !names_files => ignored.push(name),
            _ => {
                has_other_names |= own_column(column).map(ColumnUse::Own) != Some(*column_use);
                read.push(format!("{name} as {}", column_use.key()));
            }
        }
    }

    let mut line = format!("reading {}", read.join(", "));
    if !ignored.is_empty() {
        line += &format!(
            "; ignoring {} (`[columns]` in deck.toml changes this)",
            ignored.join(", ")
        );
    }
    has_other_names.then_some(line)
}

/// The columns of a header, with the uses that they have got so far.
struct ColumnAssignment<'a> {
    found: &'a [FoundColumn],
    uses: Vec<Option<ColumnUse>>,
}

impl ColumnAssignment<'_> {
    fn has(&self, wanted: ColumnUse) -> bool {
        self.uses.contains(&Some(wanted))
    }

    /// Returns the positions of the columns with this meaning that have no use yet.
    fn free_columns(&self, meaning: Meaning) -> Vec<usize> {
        let free = (0..self.found.len()).filter(|position| self.uses[*position].is_none());
        free.filter(|position| meaning_of(&self.found[*position].header) == Some(meaning))
            .collect()
    }

    fn assign_all(&mut self, meaning: Meaning, column_use: ColumnUse) {
        for position in self.free_columns(meaning) {
            self.uses[position] = Some(column_use);
        }
    }

    fn assign_first(&mut self, meaning: Meaning, column_use: ColumnUse) {
        if !self.has(column_use)
            && let Some(first) = self.free_columns(meaning).first()
        {
            self.uses[*first] = Some(column_use);
        }
    }

    /// Like [`ColumnAssignment::assign_first`], but it is an error if there is a choice.
    fn assign_only(
        &mut self,
        meaning: Meaning,
        column_use: ColumnUse,
    ) -> Result<(), Box<Diagnostic>> {
        if let [first, second, ..] = self.free_columns(meaning)[..]
            && !self.has(column_use)
        {
            let error = ambiguity_error(column_use, &self.found[first], &self.found[second]);
            return Err(Box::new(error));
        }
        self.assign_first(meaning, column_use);
        Ok(())
    }

    fn assign_own_names(&mut self, is_plausible: fn(SlideColumn, &FoundColumn) -> bool) {
        let mut taken = SlideColumn::ALL.to_vec();
        taken.retain(|own| self.has(ColumnUse::Own(*own)));
        if self.has(ColumnUse::Answer) {
            taken.push(SlideColumn::Subtitle);
        }

        for (column, column_use) in self.found.iter().zip(&mut self.uses) {
            if column_use.is_none()
                && let Some(own) = own_column(column)
                && !taken.contains(&own)
                && is_plausible(own, column)
            {
                *column_use = Some(ColumnUse::Own(own));
            }
        }
    }

    fn assign_title(&mut self) -> Result<(), Box<Diagnostic>> {
        use Meaning::{Heading, Headline, Question, Title, Topic};
        for meaning in [Title, Heading, Topic, Headline, Question] {
            self.assign_only(meaning, TITLE)?;
        }
        // A flash card with a topic has that as a label above its question.
        if self.has(ColumnUse::Answer) || !self.free_columns(Meaning::Answer).is_empty() {
            self.assign_only(Question, HEADLINE)?;
        }
        self.assign_only(Headline, HEADLINE)
    }

    fn assign_caption(&mut self) -> Result<(), Box<Diagnostic>> {
        if !self.has(TEXT) && !self.has(ColumnUse::Answer) {
            self.assign_only(Meaning::Answer, ColumnUse::Answer)?;
            if !self.has(ColumnUse::Answer) {
                self.assign_only(Meaning::Text, TEXT)?;
                // In a quiz, `points` are a score.
                for position in self.free_columns(Meaning::List) {
                    let column = &self.found[position];
                    self.uses[position] =
                        (column.samples.is_empty() || could_be_shown(column)).then_some(TEXT);
                }
            }
        }
        if !self.has(ColumnUse::Point) {
            self.assign_all(Meaning::Point, ColumnUse::Point);
        }
        self.assign_first(Meaning::Image, ColumnUse::Image);
        Ok(())
    }

    /// Returns the error for a table in which no column is known to be for the slides.
    fn no_text_error(&self) -> Diagnostic {
        let mut texts = Vec::new();
        for (column, column_use) in self.found.iter().zip(&self.uses) {
            if column_use.is_none() && could_be_shown(column) {
                texts.push(column);
            }
        }

        let mut lines = Vec::new();
        if !texts.is_empty() {
            let title_position = texts.iter().position(|column| is_like_title(column));
            let title = texts.remove(title_position.unwrap_or(0));
            let text = texts.into_iter().max_by_key(|column| count_words(column));
            lines.push(setting_line(TITLE, title));
            lines.extend(text.map(|column| setting_line(TEXT, column)));
        }

        let mut help = "if this row is already a slide, insert one above it that names each \
                        column: `title` and `subtitle`, or `question` and `answer`, \
                        then `point 1`, `point 2` and so on for a list, and any word for the rest"
            .to_string();
        let has_sentence = self
            .found
            .iter()
            .any(|column| column.header.chars().count() > HEADER_CHARS_MAX);
        if !lines.is_empty() && !has_sentence {
            help += &format!("\nif it is the header, {}", settings_help(&lines));
        }
        let message = "cannot tell which columns go on the slides";
        Diagnostic::error(self.found[0].span.clone(), message).help(help)
    }
}

fn own_column(column: &FoundColumn) -> Option<SlideColumn> {
    SlideColumn::from_name(&bare_name(&column.header))
}

/// Whether a table is written for Synod. Its slides then get nothing from other columns.
fn has_own_header(found: &[FoundColumn]) -> bool {
    let has = |wanted| {
        found
            .iter()
            .any(|column| own_column(column) == Some(wanted))
    };
    has(SlideColumn::Title) && has(SlideColumn::Subtitle)
}

/// In somebody else's table, `state` may be *draft* or *Ohio*, and `page` that of a book.
fn could_be_own_column(own: SlideColumn, column: &FoundColumn) -> bool {
    let is_number = |cell: &String| parse_whole_number(cell).is_some();
    own.spec().cell_type != CellType::Number || column.samples.iter().all(is_number)
}

/// Whether advice may name a column for the slides: it has words, and does not sound private.
fn could_be_shown(column: &FoundColumn) -> bool {
    const PRIVATE_WORDS: [&str; 8] = [
        "note",
        "notiz",
        "nota",
        "comment",
        "kommentar",
        "priva",
        "intern",
        "speaker",
    ];
    let name = column.header.to_lowercase();
    let is_words = |cell: &&String| {
        cell.contains(char::is_alphabetic)
            && !has_image_extension(cell)
            && !cell.starts_with("http")
    };
    let is_mostly_words = 2 * column.samples.iter().filter(is_words).count() > column.samples.len();
    let sounds_private = PRIVATE_WORDS.iter().any(|word| name.contains(word));
    !name.is_empty() && is_mostly_words && !sounds_private
}

fn is_like_title(column: &FoundColumn) -> bool {
    const WORDS: [&str; 9] = [
        "title",
        "titel",
        "titre",
        "título",
        "titolo",
        "заголовок",
        "标题",
        "タイトル",
        "제목",
    ];
    let name = column.header.to_lowercase();
    WORDS.iter().any(|word| name.contains(word))
}

fn count_words(column: &FoundColumn) -> usize {
    column
        .samples
        .iter()
        .map(|cell| cell.split_whitespace().count())
        .sum()
}

fn ambiguity_error(column_use: ColumnUse, first: &FoundColumn, second: &FoundColumn) -> Diagnostic {
    let key = column_use.key();
    let message = format!(
        "both {} and {} could be the `{key}`",
        quote_header(first),
        quote_header(second)
    );
    let help = if normalize_name(&first.header) == normalize_name(&second.header) {
        "rename one of them".to_string()
    } else if column_use.is_text() {
        let line = list_line(column_use, [first, second]);
        format!(
            "list those that readers should see: {}",
            settings_help(&[line])
        )
    } else {
        format!(
            "choose one: {}",
            settings_help(&[setting_line(column_use, first)])
        )
    };
    Diagnostic::error(second.span.clone(), message).help(help)
}

fn quote_header(column: &FoundColumn) -> String {
    format!(
        "`{}`",
        truncate_for_message(&column.header).replace('\n', " ")
    )
}

fn setting_line(column_use: ColumnUse, column: &FoundColumn) -> String {
    let header = to_toml_string_literal(&truncate_for_message(&column.header));
    format!("{} = {header}", column_use.key())
}

fn list_line(column_use: ColumnUse, columns: [&FoundColumn; 2]) -> String {
    let [first, second] = columns.map(|column| to_toml_string_literal(&column.header));
    format!("{} = [{first}, {second}]", column_use.key())
}

fn showing_help(line: &str) -> String {
    format!(
        "if readers should see this column, {}",
        settings_help(&[line.to_string()])
    )
}

fn settings_help(lines: &[String]) -> String {
    format!(
        "write this at the end of a file `deck.toml` next to the table:\n[columns]\n{}",
        lines.join("\n")
    )
}
