//! Decides what each column of somebody's table is used for.
//!
//! `[columns]` in `deck.toml` comes first, then our own names, and then the names that other people
//! use. An unknown column is never put on the slides, because it may be private.

use crate::columns::advice::{Advice, could_be_shown, quote_header, use_if_left_out};
use crate::columns::names::{Meaning, choice_label, meaning_of};
use crate::columns::sheets::SheetColumns;
use crate::columns::uses::{ColumnUse, SlideSchema, TEXT, TITLE};
use crate::columns::{COLUMNS, CellType, SlideColumn};
use crate::whole_number::parse_whole_number;
use diagnostic::Diagnostic;
use diagnostic::reader::Reader;
use markup::image::has_image_extension;
use table::header::bare_name;
use table::rows::normalize_name;
use table::schema::{Column, FoundColumn, Schema};

const HEADLINE: ColumnUse = ColumnUse::Own(SlideColumn::Headline);
const QUESTION: ColumnUse = ColumnUse::Own(SlideColumn::Question);
const NOTES: ColumnUse = ColumnUse::Own(SlideColumn::Notes);

impl SlideSchema {
    /// Returns the use of each column.
    ///
    /// # Errors
    ///
    /// If two columns could be meant, or none.
    pub(crate) fn assign_uses(
        &self,
        found: &[FoundColumn],
    ) -> Result<Vec<ColumnUse>, Box<Diagnostic>> {
        let uses = self.match_names(found)?;
        let is_words = |column_use: &ColumnUse| {
            column_use.is_text() || matches!(*column_use, TITLE | ColumnUse::Point)
        };
        if !uses.iter().any(is_words) {
            return Err(Box::new(
                Advice::new(self, found, &uses).into_no_text_error(),
            ));
        }
        Ok(uses)
    }

    /// Returns the use that the name of each column suggests. Fails if two could have the same.
    fn match_names(&self, found: &[FoundColumn]) -> Result<Vec<ColumnUse>, Box<Diagnostic>> {
        let mut header = ColumnAssignment {
            schema: self,
            found,
            meanings: found
                .iter()
                .map(|column| meaning_of(&column.header))
                .collect(),
            uses: found.iter().map(|column| self.chosen_use(column)).collect(),
        };

        if has_own_header(found) {
            header.assign_own_names(|_, _| true);
        } else {
            header.assign_title()?;
            header.assign_caption()?;
            header.assign_own_names(could_be_own_column);
        }
        header.assign_front_of_card();
        header.mark_lists();
        header.assign_first(Meaning::Notes, NOTES);
        header.assign_all(Meaning::Number, ColumnUse::Number);

        let uses = header
            .uses
            .iter()
            .map(|column_use| column_use.unwrap_or(ColumnUse::Unknown));
        Ok(uses.collect())
    }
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
        let is_own_header = has_own_header(found);
        let advice = Advice::new(self, found, &uses);
        let unused = if is_own_header {
            advice.into_left_out_error()
        } else {
            advice.into_unused_text_error()
        };
        if let Some(unused) = unused {
            reader.report(unused);
        }

        let first_text = uses.iter().position(|column_use| column_use.is_text());
        let mut names = Vec::new();
        for (position, (column, column_use)) in found.iter().zip(uses).enumerate() {
            // In our own header, the parser checks the types, and warns about unknown names.
            let is_left_to_parser = match column_use {
                _ if column.header.is_empty() => true,
                _ if !is_own_header || self.chosen_use(column).is_some() => false,
                ColumnUse::Own(own) => own_column(column) == Some(own),
                ColumnUse::Unknown if own_column(column).is_none() => {
                    use_if_left_out(column).is_none()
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

    fn could_be_meant_instead(&self, other: &[FoundColumn], first: &[FoundColumn]) -> bool {
        let [other, first] = [other, first].map(|found| {
            let uses = self.match_names(found).ok();
            SheetColumns::new(found, uses.as_deref(), has_own_header(found))
        });
        other.could_be_meant_instead_of(&first)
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
pub(crate) fn describe_uses(found: &[FoundColumn], uses: &[ColumnUse]) -> Option<String> {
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
    schema: &'a SlideSchema,
    found: &'a [FoundColumn],
    /// What the header of each of them means.
    meanings: Vec<Option<Meaning>>,
    uses: Vec<Option<ColumnUse>>,
}

impl ColumnAssignment<'_> {
    fn has(&self, wanted: ColumnUse) -> bool {
        self.uses.contains(&Some(wanted))
    }

    /// Returns the positions of the columns with this meaning that have no use yet.
    fn free_columns(&self, meaning: Meaning) -> Vec<usize> {
        let free = (0..self.found.len()).filter(|position| self.uses[*position].is_none());
        free.filter(|position| self.meanings[*position] == Some(meaning))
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
        let mut candidates = self.free_columns(meaning);
        if candidates.len() > 1 && !self.has(column_use) {
            if column_use == TEXT {
                candidates.extend(self.free_lists());
            }
            let advice = Advice::new(self.schema, self.found, &[]);
            return Err(Box::new(
                advice.into_ambiguity_error(column_use, &candidates),
            ));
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
        for meaning in [Title, Heading, Topic, Headline] {
            self.assign_only(meaning, TITLE)?;
        }
        if self.has(QUESTION) {
            return self.assign_only(Headline, HEADLINE);
        }

        self.assign_only(Question, TITLE)?;
        // A flash card with a topic has that as a label above its question.
        if self.has(ColumnUse::Answer) || !self.free_columns(Meaning::Answer).is_empty() {
            self.assign_only(Question, HEADLINE)?;
            // Without any of those, the text is the question.
            self.assign_only(Meaning::Text, TITLE)?;
        }
        self.assign_only(Headline, HEADLINE)
    }

    fn assign_caption(&mut self) -> Result<(), Box<Diagnostic>> {
        if !self.has(TEXT) && !self.has(ColumnUse::Answer) {
            self.assign_only(Meaning::Answer, ColumnUse::Answer)?;
            if !self.has(ColumnUse::Answer) {
                self.assign_only(Meaning::Text, TEXT)?;
                for position in self.free_lists() {
                    self.uses[position] = Some(TEXT);
                }
            }
        }
        let free = (0..self.found.len()).filter(|position| self.uses[*position].is_none());
        let is_choice = |position: &usize| choice_label(&self.found[*position].header).is_some();
        let choices: Vec<usize> = free.filter(is_choice).collect();
        if self.has(ColumnUse::Answer) && choices.len() > 1 {
            for position in choices {
                self.uses[position] = Some(TEXT);
            }
        }
        if !self.has(ColumnUse::Point) {
            self.assign_all(Meaning::Point, ColumnUse::Point);
        }
        self.assign_first(Meaning::Image, ColumnUse::Image);
        Ok(())
    }

    /// Returns the free columns that hold lists. In a quiz, `points` are a score.
    fn free_lists(&self) -> Vec<usize> {
        let mut lists = self.free_columns(Meaning::List);
        lists.retain(|position| {
            let column = &self.found[*position];
            column.samples.is_empty() || could_be_shown(column)
        });
        lists
    }

    /// Beside an answer, or without a title, `question` is a heading and not that of a story.
    fn assign_front_of_card(&mut self) {
        let is_card = self.has(ColumnUse::Answer);
        if is_card {
            self.assign_all(Meaning::QuestionDetails, TEXT);
        }

        let Some(question) = self.uses.iter().position(|other| *other == Some(QUESTION)) else {
            return;
        };
        if !self.has(TITLE) {
            self.uses[question] = Some(TITLE);
        } else if is_card && !self.has(HEADLINE) {
            self.uses[question] = Some(HEADLINE);
        }
    }

    fn mark_lists(&mut self) {
        for (column, column_use) in self.found.iter().zip(&mut self.uses) {
            if *column_use == Some(TEXT) && meaning_of(&column.header) == Some(Meaning::List) {
                *column_use = Some(ColumnUse::List);
            }
        }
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
