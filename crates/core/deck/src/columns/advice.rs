//! Turns the columns that the slides probably lack into a message with a `[columns]` to copy.
//!
//! A table gets at most one such message, and it shows the whole section, including what the deck
//! already has there. So following it never repeats a key, and never undoes earlier advice.

use crate::columns::names::{Meaning, choice_label, meaning_of};
use crate::columns::uses::{ColumnUse, SlideSchema, TEXT, TITLE};
use diagnostic::{Diagnostic, truncate_for_message};
use markup::image::has_image_extension;
use std::collections::BTreeMap;
use table::header::bare_name;
use table::rows::normalize_name;
use table::schema::FoundColumn;
use table::toml_reader::to_toml_string_literal;

/// A first row with a longer cell is a slide rather than a header.
const HEADER_CHARS_MAX: usize = 60;

/// The uses that we propose for the ignored columns of a table.
pub(crate) struct Advice<'a> {
    schema: &'a SlideSchema,
    found: &'a [FoundColumn],
    /// The current use of each column. Empty if they could not be assigned.
    uses: &'a [ColumnUse],
    /// The new uses, by the position of their column.
    proposed: BTreeMap<usize, ColumnUse>,
}

impl<'a> Advice<'a> {
    pub fn new(schema: &'a SlideSchema, found: &'a [FoundColumn], uses: &'a [ColumnUse]) -> Self {
        Advice {
            schema,
            found,
            uses,
            proposed: BTreeMap::new(),
        }
    }

    /// Reports the columns that only a table without our own header would show.
    pub fn into_left_out_error(mut self) -> Option<Diagnostic> {
        for position in self.open_columns(|column| !column.samples.is_empty()) {
            if let Some(column_use) = use_if_left_out(&self.found[position]) {
                self.proposed.insert(position, column_use);
            }
        }

        let first = quote_header(&self.found[*self.proposed.keys().next()?]);
        let subject = match self.proposed.len() - 1 {
            0 => first,
            n_more => format!("{first} and {n_more} more"),
        };
        let message =
            format!("the column {subject} would be left out, because the table has `subtitle`");
        self.error(&message)
    }

    /// Reports that the slides get no choices, text or title, although ignored columns may be that.
    pub fn into_unused_text_error(mut self) -> Option<Diagnostic> {
        let titles = self.open_columns(|column| could_be_shown(column) && is_like_title(column));
        if !self.uses.contains(&TITLE)
            && let Some(title) = titles.first()
        {
            self.proposed.insert(*title, TITLE);
        }
        let message = self.propose_caption();
        self.error(message.unwrap_or("the slides would have no titles"))
    }

    /// Returns the error for a table in which no column is known to be for the slides.
    pub fn into_no_text_error(mut self) -> Diagnostic {
        let texts = self.open_columns(|column| could_be_shown(column) && !is_like_answer(column));
        let title = texts
            .iter()
            .find(|position| is_like_title(&self.found[**position]));
        if let Some(title) = title.or(texts.first()) {
            self.proposed.insert(*title, TITLE);
        }
        self.propose_caption();

        let mut help = "if this row is already a slide, insert one above it that names each \
                        column: `title` and `subtitle`, or `question` and `answer`, \
                        then `point 1`, `point 2` and so on for a list, and any word for the rest"
            .to_string();
        let is_sentence = |column: &FoundColumn| column.header.chars().count() > HEADER_CHARS_MAX;
        if !self.proposed.is_empty() && !self.found.iter().any(is_sentence) {
            help += &format!("\nif it is the header, {}", self.settings_help());
        }
        let message = "cannot tell which columns go on the slides";
        Diagnostic::error(self.found[0].span.clone(), message).help(help)
    }

    /// Returns the error for two or more columns that could have the same use.
    pub fn into_ambiguity_error(
        mut self,
        column_use: ColumnUse,
        positions: &[usize],
    ) -> Diagnostic {
        let (first, second) = (&self.found[positions[0]], &self.found[positions[1]]);
        let message = format!(
            "both {} and {} could be the `{}`",
            quote_header(first),
            quote_header(second),
            column_use.key()
        );
        let help = if normalize_name(&first.header) == normalize_name(&second.header) {
            "rename one of them".to_string()
        } else if column_use.is_text() {
            self.propose(positions, column_use);
            format!(
                "list those that readers should see: {}",
                self.settings_help()
            )
        } else {
            self.propose(&positions[..1], column_use);
            format!("choose one: {}", self.settings_help())
        };
        Diagnostic::error(second.span.clone(), message).help(help)
    }

    /// Proposes what the captions lack, if anything, and returns a message about it.
    fn propose_caption(&mut self) -> Option<&'static str> {
        let answers = self.open_columns(is_like_answer);
        let has_answer = self.uses.contains(&ColumnUse::Answer);
        let answer = answers.first().copied().filter(|_| !has_answer);

        let is_question =
            |column: &FoundColumn| meaning_of(&column.header) == Some(Meaning::Question);
        let is_quiz = has_answer || answer.is_some() || self.found.iter().any(is_question);
        let choices = self.open_columns(|column| choice_label(&column.header).is_some());
        if is_quiz && choices.len() > 1 {
            self.propose(&choices, TEXT);
            self.propose(answer.as_slice(), ColumnUse::Answer);
            return Some("the slides would lack these choices");
        }

        if self
            .uses
            .iter()
            .any(|other| other.is_text() || *other == ColumnUse::Point)
        {
            return None;
        }
        if let Some(answer) = answer {
            self.proposed.insert(answer, ColumnUse::Answer);
        } else {
            let texts = self.open_columns(could_be_shown).into_iter().rev();
            let longest = texts.max_by_key(|position| count_words(&self.found[*position]))?;
            self.proposed.insert(longest, TEXT);
        }
        Some("the slides would have no text")
    }

    fn propose(&mut self, positions: &[usize], column_use: ColumnUse) {
        self.proposed
            .extend(positions.iter().map(|position| (*position, column_use)));
    }

    /// Returns the positions of the columns that pass a test, and about which nobody has decided.
    fn open_columns(&self, test: fn(&FoundColumn) -> bool) -> Vec<usize> {
        let is_open = |position: &usize| {
            let column = &self.found[*position];
            self.uses[*position] == ColumnUse::Unknown
                && !self.proposed.contains_key(position)
                && self.schema.chosen_use(column).is_none()
                && test(column)
        };
        (0..self.uses.len()).filter(is_open).collect()
    }

    fn error(&self, message: &str) -> Option<Diagnostic> {
        let first = &self.found[*self.proposed.keys().next()?];
        let columns = if self.proposed.len() == 1 {
            "this column"
        } else {
            "these columns"
        };
        let help = format!(
            "list what is private as `ignored` under `[columns]`; if readers should see \
             {columns}, {}",
            self.settings_help()
        );
        Some(Diagnostic::error(first.span.clone(), message).help(help))
    }

    fn settings_help(&self) -> String {
        let instruction = match self.schema.section {
            Some(_) => "replace the settings for columns in `deck.toml` with these",
            None if self.schema.has_settings => "write this at the end of the deck's `deck.toml`",
            None => "write this at the end of a file `deck.toml` next to the table",
        };

        let mut help = format!("{instruction}:\n[columns]");
        for (column_use, headers) in self.new_section() {
            let literals: Vec<String> = headers
                .iter()
                .map(|header| to_toml_string_literal(header))
                .collect();
            let value = match &literals[..] {
                [only] => only.clone(),
                several => format!("[{}]", several.join(", ")),
            };
            help += &format!("\n{} = {value}", column_use.key());
        }
        help
    }

    fn new_section(&self) -> BTreeMap<ColumnUse, Vec<String>> {
        let mut section = self.schema.section.clone().unwrap_or_default();
        // Once the section names one text, the others are no longer found by their names.
        let names_text = self
            .proposed
            .values()
            .any(|column_use| column_use.is_text());
        for (position, column) in self.found.iter().enumerate() {
            let kept = self.uses.get(position).filter(|column_use| {
                names_text && column_use.is_text() && self.schema.chosen_use(column).is_none()
            });
            let column_use = match self.proposed.get(&position).or(kept) {
                Some(ColumnUse::List) => TEXT,
                Some(other) => *other,
                None => continue,
            };
            let header = truncate_for_message(&column.header).to_string();
            section.entry(column_use).or_default().push(header);
        }
        section
    }
}

/// Returns the use that a column would have in a table without our own header.
pub(crate) fn use_if_left_out(column: &FoundColumn) -> Option<ColumnUse> {
    match meaning_of(&column.header)? {
        Meaning::Text | Meaning::List if bare_name(&column.header) != TEXT.key() => Some(TEXT),
        Meaning::Point => Some(ColumnUse::Point),
        Meaning::Image => Some(ColumnUse::Image),
        _ => None,
    }
}

pub(crate) fn quote_header(column: &FoundColumn) -> String {
    format!(
        "`{}`",
        truncate_for_message(&column.header).replace('\n', " ")
    )
}

/// Whether advice may name a column for the slides: it has words, and is not private or a style.
pub(crate) fn could_be_shown(column: &FoundColumn) -> bool {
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
            && (!cell.starts_with('#') || cell.contains(' '))
    };
    let is_mostly_words = 2 * column.samples.iter().filter(is_words).count() > column.samples.len();
    let sounds_private = PRIVATE_WORDS.iter().any(|word| name.contains(word));
    let is_style = ["color", "colour"].iter().any(|word| name.ends_with(word));
    !name.is_empty() && is_mostly_words && !sounds_private && !is_style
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

/// Whether a word of the header names the answer or the back of a card.
pub(crate) fn is_like_answer(column: &FoundColumn) -> bool {
    const WORDS: &str = "answer answers correct correctanswer solution back antwort lösung richtig \
                         rückseite übersetzung bedeutung réponse verso traduction définition \
                         respuesta solución reverso traducción definición risposta resposta \
                         antwoord ответ 答案 答え 정답";
    let name = column.header.to_lowercase();
    let mut words = name.split(|letter: char| !letter.is_alphabetic());
    choice_label(&name).is_none() && words.any(|word| WORDS.split(' ').any(|known| known == word))
}
