//! Turns "this is wrong, here" into a message that points at a place in an input.
//!
//! Everything that reads input adds its diagnostics to one list and continues, so that an author
//! sees all mistakes at once. Nothing is printed here: [`report::render`] returns text, and the
//! `cli` module prints it.

mod encoding;
pub mod help;
pub mod reader;
pub mod report;
pub mod shown;
pub mod suggest;

use crate::help::Help;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

/// An input file as its author knows it: its path as typed, and its text.
#[derive(Debug, PartialEq, Eq)]
pub struct Source {
    /// Where the text came from, as shown in messages.
    pub path: String,
    /// The whole text, without a byte order mark.
    pub text: String,
    /// The cells of a spreadsheet, in the order of the text, each of which begins on a new line.
    /// Empty for a text file.
    pub cells: Vec<SheetCell>,
}

/// A part of a text file that is written again.
#[derive(Clone, Debug)]
pub enum Part<'a> {
    /// A range of its text, with the bytes that it has.
    Old(Range<usize>),
    /// The same for all of it from here on.
    Rest(usize),
    /// Another text.
    New(&'a str),
}

/// A cell of a spreadsheet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SheetCell {
    /// Where its text begins.
    pub start: usize,
    /// Its row, from 0.
    pub row: u32,
    /// Its column, from 0.
    pub column: u32,
    /// The number behind its text, if there is one: 0.5 for `50%`.
    pub number: Option<String>,
    /// What its author has to know about it.
    pub note: Option<Note>,
    /// Whether its row is hidden.
    pub is_row_hidden: bool,
    /// Whether its column is hidden.
    pub is_column_hidden: bool,
}

/// Says that a text is not what its author sees in a spreadsheet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The problem, as in a [`Diagnostic`].
    pub message: String,
    /// How to fix it.
    pub help: String,
}

impl SheetCell {
    /// Its name in the spreadsheet: `B7`.
    pub fn name(&self) -> String {
        let mut column = self.column + 1;

        let mut letters = Vec::new();
        while column > 0 {
            letters.insert(0, char::from(b'A' + ((column - 1) % 26) as u8));
            column = (column - 1) / 26;
        }

        format!("{}{}", letters.iter().collect::<String>(), self.row + 1)
    }
}

/// A range of a source's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The text that the offsets refer to.
    pub source: Arc<Source>,
    /// Byte offsets, at character boundaries.
    pub range: Range<usize>,
}

/// Whether a diagnostic stops the build.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// Stops the build; no files are written.
    Mistake,
    /// Worth a look; the build continues.
    Warning,
}

/// A message for the author about an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// Whether it stops the build.
    pub severity: Severity,
    /// The problem: lower case, no full stop, names in backticks.
    pub message: String,
    /// The place of the problem. A message about a whole file points at its start.
    pub place: Place,
    /// A short text next to the caret.
    pub label: String,
    /// Related places, each with its own label.
    pub also: Vec<(Place, String)>,
    /// How to fix it.
    pub help: Option<Help>,
    /// A scene that shows it, as `scenes.toml` would have it.
    pub scene: Option<String>,
}

/// The diagnostics so far, in no particular order.
pub type Diagnostics = Vec<Diagnostic>;

/// The number of diagnostics after which we stop reading, because each takes more memory than the
/// mistake itself.
const DIAGNOSTICS_MAX: usize = 10_000;
/// The maximum number of characters that a message quotes from a word.
const QUOTED_MAX: usize = 100;

/// Whether there are so many diagnostics that the rest need not be read.
pub fn is_enough(diagnostics: &[Diagnostic]) -> bool {
    diagnostics.len() >= DIAGNOSTICS_MAX
}

impl Source {
    /// A text file.
    pub fn new(path: impl Into<String>, text: impl Into<String>) -> Arc<Source> {
        Arc::new(Source {
            path: path.into(),
            text: text.into(),
            cells: Vec::new(),
        })
    }

    /// Reads bytes as text, in which every line ends with a line feed. Characters that cannot be
    /// read become `U+FFFD`. They are reported as one mistake, and so are control characters.
    pub fn read(path: &str, bytes: &[u8], diagnostics: &mut Diagnostics) -> Arc<Source> {
        let (text, is_whole) = encoding::decoded(bytes);
        let text = encoding::with_line_feeds(text);

        let source = Source::new(path, text);

        if !is_whole {
            let excel = match path.rsplit('.').next() {
                Some("tsv") => ", or in Excel as “Unicode Text”",
                Some("csv") => ", in Excel as “CSV UTF-8”",
                _ => "",
            };

            let not_text = |place, _| {
                let message = format!("`{path}` is not UTF-8 text");
                let help = format!("save the file as UTF-8{excel}");
                Diagnostic::mistake(place, message).help(help)
            };

            let is_wrong = |letter| letter == char::REPLACEMENT_CHARACTER;
            source.find(is_wrong, not_text, diagnostics);
        }

        source.check(diagnostics);
        source
    }

    /// The bytes of a text file in which other texts stand at these ranges of its `text`, as
    /// [`Source::read`] returns it. The ranges are in their order and do not overlap.
    ///
    /// Everything else keeps its bytes: the encoding, a byte order mark, and line ends. Those in
    /// the new texts are written like the first one of the file. `None` if the bytes are not text,
    /// or if a range is not in it.
    pub fn replaced(bytes: &[u8], edits: &[(Range<usize>, &str)]) -> Option<Vec<u8>> {
        let mut parts = Vec::new();
        let mut next = 0;
        for (range, new) in edits {
            parts.extend([Part::Old(next..range.start), Part::New(new)]);
            next = range.end;
        }
        parts.push(Part::Rest(next));

        Source::composed(bytes, &parts)
    }

    /// The same for a text file that consists of these parts, in any order.
    pub fn composed(bytes: &[u8], parts: &[Part<'_>]) -> Option<Vec<u8>> {
        encoding::composed(bytes, parts)
    }

    /// Reports letters that a program has misread, and control characters, which are invisible.
    pub fn check(self: &Arc<Self>, diagnostics: &mut Diagnostics) {
        if let Some((range, meant)) = encoding::garbled(&self.text) {
            let is = short(&self.text[range.clone()]).into_owned();
            let was = short(&meant);
            let message = format!("`{is}` was `{was}` before a program misread this file");
            let help = "open the earlier file as UTF-8 (in Excel: Data, From Text/CSV, 65001), or \
                        write these letters again";
            diagnostics.push(Diagnostic::warning(self.place(range), message).help(help));
        }

        self.find(is_control, no_text, diagnostics);
    }

    /// Reports the first character that `is_wrong`, and how many more there are.
    fn find(
        self: &Arc<Self>,
        is_wrong: impl Fn(char) -> bool,
        mistake: impl Fn(Place, char) -> Diagnostic,
        diagnostics: &mut Diagnostics,
    ) {
        let mut wrong = self
            .text
            .char_indices()
            .filter(|(_, letter)| is_wrong(*letter));

        if let Some((at, letter)) = wrong.next() {
            let label = match wrong.count() {
                0 => String::new(),
                more => format!("and {more} more in this file"),
            };

            let place = self.place(at..at + letter.len_utf8());
            diagnostics.push(mistake(place, letter).label(label));
        }
    }

    /// The place of `range`, in bytes, in this source.
    pub fn place(self: &Arc<Self>, range: Range<usize>) -> Place {
        Place {
            source: self.clone(),
            range,
        }
    }
}

impl Place {
    /// The cell of a spreadsheet that it is in.
    pub fn cell(&self) -> Option<&SheetCell> {
        let cells = &self.source.cells;
        let after = cells.partition_point(|cell| cell.start <= self.range.start);
        cells.get(after.checked_sub(1)?)
    }

    /// The line and column of the start, both counted from 1. Columns count characters.
    pub fn line_and_column(&self) -> (usize, usize) {
        let before = &self.source.text[..self.range.start];
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        let line = before.bytes().filter(|byte| *byte == b'\n').count() + 1;
        (line, before[line_start..].chars().count() + 1)
    }
}

impl Diagnostic {
    /// A diagnostic that stops the build.
    pub fn mistake(place: Place, message: impl Into<String>) -> Diagnostic {
        Diagnostic {
            severity: Severity::Mistake,
            message: message.into(),
            place,
            label: String::new(),
            also: Vec::new(),
            help: None,
            scene: None,
        }
    }

    /// A diagnostic that does not stop the build.
    pub fn warning(place: Place, message: impl Into<String>) -> Diagnostic {
        Diagnostic {
            severity: Severity::Warning,
            ..Diagnostic::mistake(place, message)
        }
    }

    /// Adds a text next to the caret.
    pub fn label(mut self, label: impl Into<String>) -> Diagnostic {
        self.label = label.into();
        self
    }

    /// Adds advice on how to fix the problem.
    pub fn help(mut self, help: impl Into<Help>) -> Diagnostic {
        self.help = Some(help.into());
        self
    }

    /// Adds a related place.
    pub fn also(mut self, place: Place, label: impl Into<String>) -> Diagnostic {
        self.also.push((place, label.into()));
        self
    }
}

/// Whether this is a control character other than a tab or the end of a line.
pub fn is_control(letter: char) -> bool {
    letter.is_control() && !matches!(letter, '\t' | '\n' | '\r')
}

/// A mistake about a control character.
pub fn no_text(place: Place, letter: char) -> Diagnostic {
    let code = u32::from(letter);
    let message = format!("this text contains a control character, U+{code:04X}");
    Diagnostic::mistake(place, message).help("remove it, or write a space")
}

/// Whether any of these diagnostics stops the build.
pub fn any_mistake(diagnostics: &[Diagnostic]) -> bool {
    diagnostics
        .iter()
        .any(|diagnostic| diagnostic.severity == Severity::Mistake)
}

/// A word as quoted in messages, shortened if it is very long.
pub fn short(word: &str) -> Cow<'_, str> {
    match word.char_indices().nth(QUOTED_MAX) {
        Some((end, _)) => Cow::Owned(format!("{}…", &word[..end])),
        None => Cow::Borrowed(word),
    }
}

/// The word with its article: `a proposer`, `an acceptor`.
pub fn with_article(word: &str) -> String {
    let is_vowel = word.starts_with(['a', 'e', 'i', 'o', 'u']);
    let article = if is_vowel { "an" } else { "a" };
    format!("{article} {word}")
}

/// A number with its noun, in the singular or the plural: `1 slide`, `1,000 slides`.
pub fn counted(number: impl TryInto<u64>, noun: &str) -> String {
    let number = number.try_into().unwrap_or(u64::MAX);
    let ending = if number == 1 { "" } else { "s" };
    format!("{} {noun}{ending}", grouped(number))
}

/// Writes a number with commas between groups of three digits.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();

    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{SheetCell, counted, grouped};

    #[test]
    fn cells_have_the_names_of_a_spreadsheet() {
        for (row, column, expected) in [
            (0, 0, "A1"),
            (6, 1, "B7"),
            (9, 25, "Z10"),
            (0, 26, "AA1"),
            (0, 702, "AAA1"),
        ] {
            assert_eq!(
                SheetCell {
                    start: 0,
                    row,
                    column,
                    ..SheetCell::default()
                }
                .name(),
                expected
            );
        }
    }

    #[test]
    fn one_thing_is_in_the_singular() {
        for (number, expected) in [(0, "0 slides"), (1, "1 slide"), (1_000, "1,000 slides")] {
            assert_eq!(counted(number, "slide"), expected);
        }
    }

    #[test]
    fn digits_stand_in_groups_of_three() {
        for (number, expected) in [
            (0, "0"),
            (999, "999"),
            (1_000, "1,000"),
            (1_234_567, "1,234,567"),
        ] {
            assert_eq!(grouped(number), expected);
        }
    }
}
