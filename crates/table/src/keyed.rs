//! Reads TOML into values with spans, and reports unknown keys.
//!
//! A caller takes each key that it knows from a [`TableReader`] and then calls
//! [`TableReader::report_unknown_keys`]. Any key that is left is unknown, and the requested names
//! are offered as suggestions. Unlike serde, this reports all errors in one pass.
//!
//! A `take_*` method returns `None` or an empty list if its key is missing. It does the same, after
//! reporting an error, if the value has the wrong type.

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

/// A value with its span in the source.
#[derive(Clone, Debug)]
pub struct Placed<T> {
    /// The value.
    pub value: T,
    /// Its span.
    pub place: Place,
}

/// The strings of a list, which have no keys, or of a table, with their keys.
pub type NamedStrings = Vec<(Option<Placed<String>>, Placed<String>)>;

/// A TOML table whose keys are removed as they are read.
pub struct Keys<'a> {
    /// The reader of the file, for reporting errors in values.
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

/// Parses TOML and passes its root table to `read_root`. Reports syntax errors and returns `None`
/// if there are any.
pub fn read<T>(
    source: &Arc<Source>,
    diagnostics: &mut Diagnostics,
    read_root: impl FnOnce(Keys<'_>) -> T,
) -> Option<T> {
    let normalized;
    let (mut table, mut errors) = DeTable::parse_recoverable(&source.text);
    // No-break spaces are invisible, so accept a file in which they are the only problem.
    if !errors.is_empty() {
        normalized = with_spaces(&source.text);
        let corrected = DeTable::parse_recoverable(&normalized);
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
            read_root(Keys::of(reader, table.get_ref(), source.place(0..0)))
        })
    })
}

/// Serializes `text` as a TOML string. Prefers single quotes if they avoid escapes.
pub fn quoted(text: &str) -> String {
    let is_plain = |ch: char| !ch.is_control() && ch != '\'';
    if text.contains(['"', '\\']) && text.chars().all(is_plain) {
        return format!("'{text}'");
    }
    format!("\"{}\"", escaped(text, false))
}

/// Escapes `text` for a double-quoted TOML string. With `is_multiline`, line feeds stay as they
/// are.
pub(crate) fn escaped(text: &str, is_multiline: bool) -> String {
    let mut escaped = String::with_capacity(text.len());
    for ch in text.chars() {
        match ch {
            '"' | '\\' => escaped.extend(['\\', ch]),
            '\n' if !is_multiline => escaped.push_str("\\n"),
            '\t' => escaped.push_str("\\t"),
            ch if ch.is_control() && ch != '\n' => {
                escaped.push_str(&format!("\\u{:04X}", u32::from(ch)));
            }
            ch => escaped.push(ch),
        }
    }
    escaped
}

/// Replaces the no-break spaces outside strings, which are easy to type by accident on a Mac. Each
/// takes two bytes and becomes two spaces, so all offsets stay valid.
fn with_spaces(text: &str) -> String {
    let (mut normalized, mut is_quoted) = (String::with_capacity(text.len()), false);
    for ch in text.chars() {
        is_quoted = ch != '\n' && is_quoted != (ch == '"');
        match ch {
            NO_BREAK_SPACE if !is_quoted => normalized.push_str("  "),
            ch => normalized.push(ch),
        }
    }
    normalized
}

/// The help text for a backslash that was not meant as an escape.
const BACKSLASH: &str = "put a text with a backslash in single quotes, `'` `'`; in double quotes, \
                         it changes the next letter";

/// Builds the diagnostic for a syntax error. The parser often fails some way after the real cause,
/// so this looks for the usual ones: curly quotes, a missing quote, and a missing comma at the end
/// of a line.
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

    // An odd number of quotes proves nothing if the file has multi-line strings.
    let quotes = line.replace("\\\"", "").matches('"').count();
    if quotes % 2 == 1 && !source.text.contains("\"\"\"") {
        let span = source.place(line_start..line_start + line.len());
        return Diagnostic::mistake(span, "a quote `\"` is missing on this line")
            .help("put `\"` before and after each text; inside a text, write `\\\"`");
    }

    // The parser points at the next value, but the comma belongs at the end of an earlier line.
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
    fn of(reader: &'a Reader, table: &'a DeTable<'a>, span: Place) -> Keys<'a> {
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
            place: span,
            entries,
            asked: Vec::new(),
        }
    }

    /// Returns the span of this table.
    pub fn place(&self) -> &Place {
        &self.place
    }

    /// Returns each unread key with the span of its whole `key = value`, in source order. Skips
    /// tables that have a `[header]` of their own.
    pub fn written(&self) -> Vec<(String, Place)> {
        let entries = self.entries.iter().filter(|entry| !entry.has_header());
        entries
            .map(|entry| {
                let range = entry.name.span().start..entry.end();
                (entry.name.get_ref().to_string(), self.reader.place(range))
            })
            .collect()
    }

    /// Returns the unread keys, except those with an empty list or table.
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

    /// Returns whether the key `name` is present and unread.
    pub fn has(&self, name: &str) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.name.get_ref() == name)
    }

    /// Takes a string.
    pub fn string(&mut self, name: &'static str) -> Option<Placed<String>> {
        self.take(name)?.string()
    }

    /// Takes a value of any type, and returns only its span.
    pub fn ignore(&mut self, name: &'static str) -> Option<Place> {
        Some(self.take(name)?.place())
    }

    /// Takes either `true`, for which it returns the span, or a list of strings.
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

    /// Takes a boolean that defaults to `false`.
    pub fn is_true(&mut self, name: &'static str) -> bool {
        let value = self.take(name).and_then(|entry| {
            let value = entry.value.get_ref().as_bool();
            value.or_else(|| entry.wrong_type("`true` or `false`"))
        });
        value.unwrap_or_default()
    }

    /// Takes a non-negative integer.
    pub fn integer(&mut self, name: &'static str) -> Option<Placed<u32>> {
        self.take(name)?.integer()
    }

    /// Takes a table.
    pub fn table(&mut self, name: &'static str) -> Option<Keys<'a>> {
        self.take(name)?.table()
    }

    /// Takes a table. A value of another type is an error with this `help`.
    pub fn table_with_help(&mut self, name: &'static str, help: &str) -> Option<Keys<'a>> {
        let entry = self.take(name)?;
        match entry.value.get_ref().as_table() {
            Some(_) => entry.table(),
            None => entry.mistaken(TABLE, help),
        }
    }

    /// Takes a list of strings.
    pub fn strings(&mut self, name: &'static str) -> Vec<Placed<String>> {
        self.take(name).map(Entry::strings).unwrap_or_default()
    }

    /// Takes a single string or a list of strings.
    pub fn string_or_strings(&mut self, name: &'static str) -> Vec<Placed<String>> {
        match self.take(name) {
            Some(entry) if entry.value.get_ref().is_str() => entry.string().into_iter().collect(),
            entry => entry.map(Entry::strings).unwrap_or_default(),
        }
    }

    /// Takes a list of tables.
    pub fn tables(&mut self, name: &'static str) -> Vec<Keys<'a>> {
        let entry = self.take(name).into_iter();
        let items = entry.flat_map(|entry| entry.list(LIST));
        items.filter_map(Entry::table).collect()
    }

    /// Takes a list of non-negative integers.
    pub fn integers(&mut self, name: &'static str) -> Vec<Placed<u32>> {
        self.take(name).map(Entry::integers).unwrap_or_default()
    }

    /// Reads all remaining keys as integers, in source order.
    pub fn all_integers(self) -> Vec<(Placed<String>, u32)> {
        self.rest(|entry| Some(entry.integer()?.value))
    }

    /// Reads all remaining keys as lists of integers, in source order.
    pub fn all_lists_of_integers(self) -> Vec<(Placed<String>, Vec<Placed<u32>>)> {
        self.rest(|entry| Some(entry.integers()))
    }

    /// Reads all remaining keys as strings, in source order.
    pub fn all_strings(self) -> Vec<(Placed<String>, Placed<String>)> {
        self.rest(Entry::string)
    }

    /// Reads each remaining key as either a list or a table of strings, in source order.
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

    /// Reads all remaining keys as tables, in source order.
    pub fn all_tables(self) -> Vec<(Placed<String>, Keys<'a>)> {
        self.rest(Entry::table)
    }

    /// Reports every key that was not taken.
    pub fn finish(self) {
        for Entry { name, .. } in self.entries {
            let help = suggest::remedy(name.get_ref(), self.asked.iter().copied());
            let message = format!("unknown key `{}`", short(name.get_ref()));
            self.reader
                .mistake(&self.reader.place(name.span()), message, help);
        }
    }

    /// Removes the entry `name`, and remembers the name as a suggestion for unknown keys.
    fn take(&mut self, name: &'static str) -> Option<Entry<'a>> {
        self.asked.push(name);
        let index = self
            .entries
            .iter()
            .position(|entry| entry.name.get_ref() == name)?;
        Some(self.entries.remove(index))
    }

    fn rest<T>(self, read_value: impl Fn(Entry<'a>) -> Option<T>) -> Vec<(Placed<String>, T)> {
        let mut entries = Vec::new();
        for entry in self.entries {
            let key = entry.key();
            if let Some(value) = read_value(entry) {
                entries.push((key, value));
            }
        }
        entries
    }
}

/// How error messages describe a list and a table.
const LIST: &str = "a list in `[` `]`";
const TABLE: &str = "a table in `{` `}`";

impl<'a> Entry<'a> {
    fn place(self) -> Place {
        self.reader.place(self.value.span())
    }

    /// Returns the key. Reports control characters, which a quoted key can contain as escapes.
    fn key(self) -> Placed<String> {
        let key = Placed {
            value: self.name.get_ref().to_string(),
            place: self.reader.place(self.name.span()),
        };
        if let Some(control) = key.value.chars().find(|ch| is_control(*ch)) {
            self.reader.report(no_text(key.place.clone(), control));
        }
        key
    }

    /// Returns whether this is a table with a header such as `[scene.crash.limits]`. The span of
    /// such a table is its header, so it starts before the key.
    fn has_header(self) -> bool {
        self.value.span().start < self.name.span().start
    }

    /// Returns the offset at which the value ends. For a dotted key such as `limits.tries = 2`, the
    /// implicit table has the span of its key, so the end is that of its last value.
    fn end(self) -> usize {
        let (name, value) = (self.name.span(), self.value.span());
        let table = self.value.get_ref().as_table().filter(|_| name == value);
        let children = table.into_iter().flat_map(DeTable::iter);
        children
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

        // A string can contain a control character as an escape such as `\u0007`. Usually it is an
        // accident: in the TeX commands `\frac` and `\binom`, TOML sees a form feed and a
        // backspace.
        if let Some(control) = text.chars().find(|ch| is_control(*ch)) {
            let error = no_text(self.place(), control);
            let is_formula = matches!(control, '\u{8}' | '\u{c}');
            self.reader.report(if is_formula {
                error.help(BACKSLASH)
            } else {
                error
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

    /// Returns the items of a list. For any other value, reports that it must be `expected`.
    fn list(self, expected: &str) -> impl Iterator<Item = Entry<'a>> + use<'a> {
        let items = self
            .value
            .get_ref()
            .as_array()
            .or_else(|| self.wrong_type(expected));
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

    fn wrong_type<T>(self, expected: &str) -> Option<T> {
        self.mistaken(expected, &format!("write {expected}"))
    }

    fn mistaken<T>(self, expected: &str, help: &str) -> Option<T> {
        let actual = with_article(self.value.get_ref().type_str());
        let message = format!("`{}` must be {expected}, not {actual}", self.name.get_ref());
        self.reader.mistake(&self.place(), message, help);
        None
    }
}

/// Clamps `range` to the text, and widens it to character boundaries.
fn character_range(text: &str, range: Range<usize>) -> Range<usize> {
    let start = text.floor_char_boundary(range.start.min(text.len()));
    start..text.ceil_char_boundary(range.end.clamp(start, text.len()))
}
