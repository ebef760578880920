//! Turns the code of a number format, such as `#,##0.00;[Red]-0.00`, into sections of pieces.
//!
//! The parser of `ssfmt` cannot serve here: it drops `General` after a text, the language of a
//! date, and the dot in `hh.mm`.

use ssfmt::ast::Condition;
use std::iter::Peekable;
use std::str::Chars;

/// The format of some numbers, or of texts.
#[derive(Debug, Default)]
pub struct Section {
    /// For which numbers it is, unless its position says so.
    pub condition: Option<Condition>,
    /// The language of its dates: a tag, or a Windows locale ID in hexadecimal.
    pub language: Option<String>,
    /// What it shows.
    pub pieces: Vec<Piece>,
}

/// A part of a section.
#[derive(Clone, Debug, PartialEq)]
pub enum Piece {
    /// A text that is shown as it is.
    Literal(String),
    /// A character without quotes, and how often it is repeated. Its meaning depends on whether the
    /// section is for a date.
    Code(char, usize),
    /// The `+` or `-` after the `E` of an exponent, with that letter.
    Exponent(String),
    /// A duration in hours, minutes or seconds, as in `[hh]`.
    Elapsed(char, usize),
    /// `AM/PM`.
    AmPm,
    /// The number with as many digits as it needs.
    General,
    /// `@`, the cell's text.
    Text,
}

/// Splits a format into its sections. There is at least one.
pub fn parse_sections(code: &str) -> Vec<Section> {
    let (mut sections, mut section) = (Vec::new(), Section::default());
    let mut chars = code.chars().peekable();
    loop {
        if let Some(piece) = read_keyword(&mut chars) {
            section.pieces.push(piece);
            continue;
        }
        let Some(letter) = chars.next() else { break };
        let mut read_until = |end| chars.by_ref().take_while(|it| *it != end).collect();
        let piece = match letter {
            ';' => {
                sections.push(std::mem::take(&mut section));
                continue;
            }
            '[' => {
                let content: String = read_until(']');
                section.add_bracket(&content);
                continue;
            }
            '"' => Piece::Literal(read_until('"')),
            '\\' => Piece::Literal(chars.next().into_iter().collect()),
            // These align numbers: `_` leaves the width of the next character, and `*` repeats it.
            '_' | '*' => {
                chars.next();
                Piece::Literal(if letter == '_' { " " } else { "" }.into())
            }
            '@' => Piece::Text,
            'E' | 'e'
                if matches!(section.pieces.last(), Some(Piece::Code('0' | '#' | '.', _)))
                    && matches!(chars.peek(), Some('+' | '-')) =>
            {
                Piece::Exponent(std::iter::once(letter).chain(chars.next()).collect())
            }
            _ => {
                let repeats = std::iter::from_fn(|| chars.next_if_eq(&letter));
                Piece::Code(letter, 1 + repeats.count())
            }
        };
        section.pieces.push(piece);
    }
    sections.push(section);
    sections
}

fn read_keyword(chars: &mut Peekable<Chars<'_>>) -> Option<Piece> {
    for (keyword, piece) in [
        ("general", Piece::General),
        ("am/pm", Piece::AmPm),
        ("a/p", Piece::AmPm),
        ("上午/下午", Piece::AmPm),
    ] {
        let mut ahead = chars.clone();
        let mut letters = keyword.chars();
        if letters.all(|letter| {
            ahead
                .next()
                .is_some_and(|it| it.eq_ignore_ascii_case(&letter))
        }) {
            *chars = ahead;
            return Some(piece);
        }
    }
    None
}

impl Section {
    /// Adds what stands between brackets. Colours and other kinds of digits change no value.
    fn add_bracket(&mut self, content: &str) {
        let lower = content.to_ascii_lowercase();
        let unit = ['h', 'm', 's']
            .into_iter()
            .find(|unit| !lower.is_empty() && lower.chars().all(|it| it == *unit));
        if let Some(unit) = unit {
            self.pieces.push(Piece::Elapsed(unit, lower.len()));
        } else if let Some(rest) = content.strip_prefix('$') {
            let (currency, language) = rest.split_once('-').unwrap_or((rest, ""));
            self.pieces.push(Piece::Literal(currency.into()));
            self.language = (!language.is_empty()).then(|| language.to_string());
        } else if let Some(condition) = parse_condition(content) {
            self.condition = Some(condition);
        }
    }

    /// Whether it shows a date, a time or a duration. The zeros in `ss.00` are part of a time.
    pub fn is_date(&self) -> bool {
        let (mut has_date, mut is_after_dot) = (false, false);
        for piece in &self.pieces {
            match piece {
                Piece::General | Piece::Code('#' | '?', _) => return false,
                Piece::Code('0', _) if !has_date || !is_after_dot => return false,
                Piece::Code(letter, _) => has_date |= letter.is_ascii_alphabetic(),
                Piece::Elapsed(..) | Piece::AmPm => has_date = true,
                _ => {}
            }
            is_after_dot = matches!(piece, Piece::Code('.' | ',', 1));
        }
        has_date
    }

    /// Returns all that it shows as it is written.
    pub fn literal_text(&self) -> String {
        let is_digit = |it: &&Piece| matches!(it, Piece::Code('0' | '#' | '?' | '.' | ',', _));
        let pieces = self.pieces.iter().filter(|it| !is_digit(it));
        pieces.map(Piece::as_literal).collect()
    }
}

impl Piece {
    /// Returns what it shows where it has no other meaning.
    pub fn as_literal(&self) -> String {
        match self {
            Piece::Literal(text) => text.clone(),
            Piece::Code(letter, count) => letter.to_string().repeat(*count),
            _ => String::new(),
        }
    }
}

fn parse_condition(text: &str) -> Option<Condition> {
    let number = text.trim_start_matches(['<', '>', '=']);
    let limit = number.trim().parse().ok()?;
    Some(match &text[..text.len() - number.len()] {
        "<" => Condition::LessThan(limit),
        "<=" => Condition::LessOrEqual(limit),
        ">" => Condition::GreaterThan(limit),
        ">=" => Condition::GreaterOrEqual(limit),
        "=" => Condition::Equal(limit),
        "<>" => Condition::NotEqual(limit),
        _ => return None,
    })
}
