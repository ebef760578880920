//! Turns TOML text into keys and values with their places, and reports every unknown key.
//!
//! Code that reads a table asks a [`Keys`] for each key it knows and then calls [`Keys::finish`].
//! Any key that was not asked for is unknown, and the names that were asked for are suggested
//! instead.

use crate::cells::{NO_BREAK_SPACE, breakable};
use diagnostic::reader::{self, Reader};
use diagnostic::{
    Diagnostic, Diagnostics, Place, Source, is_control, no_text, short, suggest, with_article,
};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use toml::Spanned;
use toml::de::{DeString, DeTable, DeValue};

/// A value and its place in the source.
#[derive(Clone, Debug)]
pub struct Placed<T> {
    /// The value.
    pub value: T,
    /// Its place.
    pub place: Place,
}

/// Strings, some of which have a name.
pub type NamedStrings = Vec<(Option<Placed<String>>, Placed<String>)>;

/// The keys of one table that have not been read yet.
pub struct Keys<'a> {
    /// The file, through which mistakes in the values can be reported.
    pub reader: &'a Reader,
    place: Place,
    entries: Vec<Entry<'a>>,
    asked: Vec<&'static str>,
}

/// A key with its value, or with one of the values in its list.
#[derive(Clone, Copy)]
struct Entry<'a> {
    reader: &'a Reader,
    name: &'a Spanned<DeString<'a>>,
    value: &'a Spanned<DeValue<'a>>,
}

/// Reads TOML and passes its top-level table to `read`. Adds mistakes to `diagnostics`, and returns
/// `None` if the text is not TOML.
pub fn read<T>(
    source: &Arc<Source>,
    diagnostics: &mut Diagnostics,
    read: impl FnOnce(Keys<'_>) -> T,
) -> Option<T> {
    let spaced;
    let (mut table, mut errors) = DeTable::parse_recoverable(&source.text);
    if !errors.is_empty() {
        spaced = with_spaces(&source.text);
        let corrected = DeTable::parse_recoverable(&spaced);
        if corrected.1.is_empty() {
            (table, errors) = corrected;
        }
    }

    // After a syntax error the parser guesses how to continue, so only the first error on a line is
    // useful.
    let mut lines = BTreeSet::new();
    for error in &errors {
        let range = character_range(&source.text, error.span().unwrap_or(0..0));
        let message = error.message().trim().replace('\n', ", ").to_lowercase();
        if lines.insert(source.place(range.clone()).line_and_column().0) {
            diagnostics.push(syntax(source, range, message));
        }
    }

    errors.is_empty().then(|| {
        reader::read(source, diagnostics, |reader| {
            read(Keys::of(reader, table.get_ref(), source.place(0..0)))
        })
    })
}

/// A text as TOML, in single quotes if it needs backslashes in double ones.
pub fn quoted(text: &str) -> String {
    let is_plain = |letter: char| !letter.is_control() && letter != '\'';
    if text.contains(['"', '\\']) && text.chars().all(is_plain) {
        return format!("'{text}'");
    }
    format!("\"{}\"", escaped(text, false))
}

/// A text as it stands between double quotation marks, of which three keep its lines.
pub(crate) fn escaped(text: &str, keeps_lines: bool) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '"' | '\\' => escaped.extend(['\\', letter]),
            '\n' if !keeps_lines => escaped.push_str("\\n"),
            '\t' => escaped.push_str("\\t"),
            letter if letter.is_control() && letter != '\n' => {
                escaped.push_str(&format!("\\u{:04X}", u32::from(letter)));
            }
            letter => escaped.push(letter),
        }
    }
    escaped
}

/// A text in which spaces between texts are ordinary ones. On a Mac, they easily become others. All
/// places stay the same.
fn with_spaces(text: &str) -> String {
    let (mut spaced, mut is_quoted) = (String::with_capacity(text.len()), false);
    for letter in text.chars() {
        is_quoted = letter != '\n' && is_quoted != (letter == '"');
        match letter {
            NO_BREAK_SPACE if !is_quoted => spaced.push_str("  "),
            letter => spaced.push(letter),
        }
    }
    spaced
}

/// How to write a text with backslashes.
const BACKSLASH: &str = "put a text with a backslash in single quotes, `'` `'`; in double quotes, \
                         it changes the next letter";

/// A syntax error. The parser often notices a mistake only after its place, so this looks for the
/// usual ones: curly quotes, a missing quote, and a missing comma at the end of a line.
fn syntax(source: &Arc<Source>, range: Range<usize>, message: String) -> Diagnostic {
    let (before, after) = source.text.split_at(range.start);
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line_end = after
        .find('\n')
        .map_or(source.text.len(), |newline| range.start + newline);
    let line = source.text[line_start..line_end].trim_end();

    if after.starts_with(['“', '”', '„', '‘', '’']) {
        return Diagnostic::mistake(source.place(range), "this text has curly quotes")
            .help("put it in straight quotes, `\"`; some editors replace them as you type");
    }

    let quotes = line.replace("\\\"", "").matches('"').count();
    if quotes % 2 == 1 && !source.text.contains("\"\"\"") {
        let place = source.place(line_start..line_start + line.len());
        return Diagnostic::mistake(place, "a quote `\"` is missing on this line")
            .help("put `\"` before and after each text; inside a text, write `\\\"`");
    }

    let last = before.trim_end();
    if message.starts_with("missing comma") && last.len() < line_start {
        return Diagnostic::mistake(source.place(last.len()..last.len()), message)
            .help("add `,` here, or close the list or table before it");
    }

    let help = match message.as_str() {
        message if message.starts_with("missing escaped value") => BACKSLASH,
        message if message.starts_with("invalid unquoted key") => {
            "use the letters a to z; to show readers another name for a role, set `name` in \
             deck.toml"
        }
        message if message.starts_with("missing comma") && last.ends_with('"') => {
            "put `,` between two values; inside a text, write `\\\"` for a quote"
        }
        _ => "write `key = value`, with texts in `\"` `\"`, lists in `[` `]`, tables in `{` `}`",
    };
    Diagnostic::mistake(source.place(range), message).help(help)
}

impl<'a> Keys<'a> {
    fn of(reader: &'a Reader, table: &'a DeTable<'a>, place: Place) -> Keys<'a> {
        let mut entries: Vec<Entry<'a>> = table
            .iter()
            .map(|(name, value)| Entry {
                reader,
                name,
                value,
            })
            .collect();
        // TOML tables are unordered, but a cast is drawn in the order in which its author wrote it.
        entries.sort_by_key(|entry| entry.name.span().start);

        Keys {
            reader,
            place,
            entries,
            asked: Vec::new(),
        }
    }

    /// Where this table starts.
    pub fn place(&self) -> &Place {
        &self.place
    }

    /// The places of all keys that have not been read yet, each with its value, in the order
    /// written. Those under headers of their own are missing.
    pub fn written(&self) -> Vec<(String, Place)> {
        let entries = self.entries.iter().filter(|entry| !entry.has_header());
        entries
            .map(|entry| {
                let range = entry.name.span().start..entry.end();
                (entry.name.get_ref().to_string(), self.reader.place(range))
            })
            .collect()
    }

    /// The keys that have not been read yet, except those with an empty list or table.
    pub fn unread(&self) -> Vec<Placed<String>> {
        let entries = self.entries.iter();
        let filled = entries.filter(|entry| match entry.value.get_ref() {
            DeValue::Array(items) => !items.is_empty(),
            DeValue::Table(table) => !table.is_empty(),
            _ => true,
        });
        let key = |entry: &Entry<'_>| Placed {
            value: entry.name.get_ref().to_string(),
            place: self.reader.place(entry.name.span()),
        };
        filled.map(key).collect()
    }

    /// Whether there is anything at `name` that has not been read yet.
    pub fn has(&self, name: &str) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.name.get_ref() == name)
    }

    /// The string at `name`.
    pub fn string(&mut self, name: &'static str) -> Option<Placed<String>> {
        self.take(name)?.string()
    }

    /// The place of the value at `name`, whatever its type.
    pub fn ignore(&mut self, name: &'static str) -> Option<Place> {
        Some(self.take(name)?.place())
    }

    /// The place of the value at `name` if it is `true`, otherwise the strings in the list there.
    pub fn true_or_strings(&mut self, name: &'static str) -> (Option<Place>, Vec<Placed<String>>) {
        let Some(entry) = self.take(name) else {
            return (None, Vec::new());
        };

        if entry.value.get_ref().as_bool() == Some(true) {
            return (Some(entry.place()), Vec::new());
        }

        let texts = entry.list("`true`, or a list in `[` `]`");
        (None, texts.filter_map(Entry::string).collect())
    }

    /// Whether the value at `name` is `true`.
    pub fn is_true(&mut self, name: &'static str) -> bool {
        let value = self.take(name).and_then(|entry| {
            let value = entry.value.get_ref().as_bool();
            value.or_else(|| entry.wrong_type("`true` or `false`"))
        });
        value.unwrap_or_default()
    }

    /// The whole number at `name`.
    pub fn integer(&mut self, name: &'static str) -> Option<Placed<u32>> {
        self.take(name)?.integer()
    }

    /// The table at `name`.
    pub fn table(&mut self, name: &'static str) -> Option<Keys<'a>> {
        self.take(name)?.table()
    }

    /// Returns the table at `name`. Another type of value is an error with this `help`.
    pub fn table_with_help(&mut self, name: &'static str, help: &str) -> Option<Keys<'a>> {
        let entry = self.take(name)?;
        match entry.value.get_ref().as_table() {
            Some(_) => entry.table(),
            None => entry.mistaken(TABLE, help),
        }
    }

    /// The strings in the list at `name`; empty if it is missing.
    pub fn strings(&mut self, name: &'static str) -> Vec<Placed<String>> {
        self.take(name).map(Entry::strings).unwrap_or_default()
    }

    /// The string at `name`, or the strings in the list there; empty if it is missing.
    pub fn string_or_strings(&mut self, name: &'static str) -> Vec<Placed<String>> {
        match self.take(name) {
            Some(entry) if entry.value.get_ref().is_str() => entry.string().into_iter().collect(),
            entry => entry.map(Entry::strings).unwrap_or_default(),
        }
    }

    /// The tables in the list at `name`; empty if it is missing.
    pub fn tables(&mut self, name: &'static str) -> Vec<Keys<'a>> {
        let entry = self.take(name).into_iter();
        let items = entry.flat_map(|entry| entry.list(LIST));
        items.filter_map(Entry::table).collect()
    }

    /// The whole numbers in the list at `name`; empty if it is missing.
    pub fn integers(&mut self, name: &'static str) -> Vec<Placed<u32>> {
        self.take(name).map(Entry::integers).unwrap_or_default()
    }

    /// All remaining keys with their whole numbers, in the order written.
    pub fn all_integers(self) -> Vec<(Placed<String>, u32)> {
        self.rest(|entry| Some(entry.integer()?.value))
    }

    /// All remaining keys with the whole numbers in their lists, in the order written.
    pub fn all_lists_of_integers(self) -> Vec<(Placed<String>, Vec<Placed<u32>>)> {
        self.rest(|entry| Some(entry.integers()))
    }

    /// All remaining keys with their strings, in the order written.
    pub fn all_strings(self) -> Vec<(Placed<String>, Placed<String>)> {
        self.rest(Entry::string)
    }

    /// All remaining keys, in the order written, each with the strings in its list, or with the
    /// names and the strings in its table.
    pub fn all_lists_or_tables(self) -> Vec<(Placed<String>, NamedStrings)> {
        self.rest(|entry| {
            if entry.value.get_ref().as_table().is_none() {
                let texts = entry.strings().into_iter();
                return Some(texts.map(|text| (None, text)).collect());
            }

            let named = entry.table()?.all_strings().into_iter();
            Some(named.map(|(name, text)| (Some(name), text)).collect())
        })
    }

    /// All remaining keys with their tables, in the order written.
    pub fn all_tables(self) -> Vec<(Placed<String>, Keys<'a>)> {
        self.rest(Entry::table)
    }

    /// Reports every key that was not asked for.
    pub fn finish(self) {
        for Entry { name, .. } in self.entries {
            let remedy = suggest::remedy(name.get_ref(), self.asked.iter().copied());
            let message = format!("unknown key `{}`", short(name.get_ref()));
            self.reader
                .mistake(&self.reader.place(name.span()), message, remedy);
        }
    }

    fn take(&mut self, name: &'static str) -> Option<Entry<'a>> {
        self.asked.push(name);
        let at = self
            .entries
            .iter()
            .position(|entry| entry.name.get_ref() == name)?;
        Some(self.entries.remove(at))
    }

    fn rest<T>(self, read: impl Fn(Entry<'a>) -> Option<T>) -> Vec<(Placed<String>, T)> {
        let mut all = Vec::new();
        for entry in self.entries {
            let key = entry.key();
            if let Some(value) = read(entry) {
                all.push((key, value));
            }
        }
        all
    }
}

/// What lists and tables look like.
const LIST: &str = "a list in `[` `]`";
const TABLE: &str = "a table in `{` `}`";

impl<'a> Entry<'a> {
    fn place(self) -> Place {
        self.reader.place(self.value.span())
    }

    /// Its name, which may contain a control character as an escape sequence.
    fn key(self) -> Placed<String> {
        let key = Placed {
            value: self.name.get_ref().to_string(),
            place: self.reader.place(self.name.span()),
        };
        if let Some(control) = key.value.chars().find(|letter| is_control(*letter)) {
            self.reader.report(no_text(key.place.clone(), control));
        }
        key
    }

    /// Whether its values come after a line like `[scene.crash.limits]`, which is then their place.
    fn has_header(self) -> bool {
        self.value.span().start < self.name.span().start
    }

    /// Where its value ends, or the last one of several: `limits.tries = 2`.
    fn end(self) -> usize {
        let (name, value) = (self.name.span(), self.value.span());
        let table = self.value.get_ref().as_table().filter(|_| name == value);
        let inside = table.into_iter().flat_map(DeTable::iter);
        inside
            .map(|(name, value)| {
                Entry {
                    name,
                    value,
                    ..self
                }
                .end()
            })
            .max()
            .unwrap_or(value.end)
    }

    fn string(self) -> Option<Placed<String>> {
        let Some(text) = self.value.get_ref().as_str() else {
            return self.wrong_type("a string");
        };

        // A string may contain a control character as an escape sequence, such as `\u0007`, or
        // because it begins a formula with `\frac` or `\binom`.
        if let Some(control) = text.chars().find(|letter| is_control(*letter)) {
            let mistake = no_text(self.place(), control);
            let is_formula = matches!(control, '\u{8}' | '\u{c}');
            self.reader.report(if is_formula {
                mistake.help(BACKSLASH)
            } else {
                mistake
            });
        }

        Some(Placed {
            value: breakable(text).into_owned(),
            place: self.place(),
        })
    }

    fn integer(self) -> Option<Placed<u32>> {
        let number = self.value.get_ref().as_integer();
        match number.and_then(|number| u32::from_str_radix(number.as_str(), number.radix()).ok()) {
            Some(value) => Some(Placed {
                value,
                place: self.place(),
            }),
            None => self.wrong_type("a whole number, 0 or more"),
        }
    }

    /// The values in its list. Another value is a mistake, because it must be what is `wanted`.
    fn list(self, wanted: &str) -> impl Iterator<Item = Entry<'a>> + use<'a> {
        let items = self
            .value
            .get_ref()
            .as_array()
            .or_else(|| self.wrong_type(wanted));
        items
            .into_iter()
            .flat_map(|items| items.iter())
            .map(move |value| Entry { value, ..self })
    }

    fn integers(self) -> Vec<Placed<u32>> {
        self.list(LIST).filter_map(Entry::integer).collect()
    }

    fn strings(self) -> Vec<Placed<String>> {
        self.list(LIST).filter_map(Entry::string).collect()
    }

    fn table(self) -> Option<Keys<'a>> {
        match self.value.get_ref().as_table() {
            Some(table) => Some(Keys::of(self.reader, table, self.place())),
            None => self.wrong_type(TABLE),
        }
    }

    fn wrong_type<T>(self, wanted: &str) -> Option<T> {
        self.mistaken(wanted, &format!("write {wanted}"))
    }

    fn mistaken<T>(self, wanted: &str, help: &str) -> Option<T> {
        let given = with_article(self.value.get_ref().type_str());
        let message = format!("`{}` must be {wanted}, not {given}", self.name.get_ref());
        self.reader.mistake(&self.place(), message, help);
        None
    }
}

/// Extends `range` to character boundaries, and limits it to the text.
fn character_range(text: &str, range: Range<usize>) -> Range<usize> {
    let start = text.floor_char_boundary(range.start.min(text.len()));
    start..text.ceil_char_boundary(range.end.clamp(start, text.len()))
}
