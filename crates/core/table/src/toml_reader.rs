//! Reads TOML into values with spans, and reports unknown keys.
//!
//! A caller takes each key that it knows from a [`TableReader`] and then calls
//! [`TableReader::report_unknown_keys`]. Any key that is left is unknown, and the requested names
//! are offered as suggestions. Unlike serde, this reports all errors in one pass.
//!
//! A `take_*` method returns `None` or an empty list if its key is missing. It does the same, after
//! reporting an error, if the value has the wrong type.

use crate::cells::{NO_BREAK_SPACE, normalize_no_break_spaces};
use crate::tsv::BYTES_MAX;
use diagnostic::reader::{self, Reader};
use diagnostic::{
    Diagnostic, Diagnostics, Source, Span, control_character_error, is_forbidden_control_char,
    suggest, truncate_for_message, with_article,
};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use toml::de::{DeString, DeTable, DeValue};
use toml_parser::lexer::TokenKind;

/// The maximum number of tokens in a file, apart from white space. A scene has about a hundred.
const TOKENS_MAX: usize = 1_500_000;
/// The maximum number of syntax errors that are looked at. Finding the line of each takes time.
const SYNTAX_ERRORS_MAX: usize = 1_000;

/// A value with its span in the source.
#[derive(Clone, Debug)]
pub struct Spanned<T> {
    /// The value.
    pub value: T,
    /// Its span.
    pub span: Span,
}

/// The strings of a list, which have no keys, or of a table, with their keys.
pub type NamedStrings = Vec<(Option<Spanned<String>>, Spanned<String>)>;

/// A value that has a short form and a long one.
pub enum StringOrTable<'a> {
    /// The short form.
    String(Spanned<String>),
    /// The long form.
    Table(TableReader<'a>),
}

/// A TOML table whose keys are removed as they are read.
pub struct TableReader<'a> {
    /// The reader of the file, for reporting errors in values.
    pub reader: &'a Reader,
    span: Span,
    entries: Vec<Entry<'a>>,
    requested: Vec<&'static str>,
}

/// A key with its value, or with one of the values in its list.
#[derive(Clone, Copy)]
struct Entry<'a> {
    reader: &'a Reader,
    name: &'a toml::Spanned<DeString<'a>>,
    value: &'a toml::Spanned<DeValue<'a>>,
}

/// Parses TOML and passes its root table to `read_root`. Reports syntax errors and returns `None`
/// if there are any.
pub fn parse<T>(
    source: &Arc<Source>,
    diagnostics: &mut Diagnostics,
    read_root: impl FnOnce(TableReader<'_>) -> T,
) -> Option<T> {
    if let Some(error) = size_error(source) {
        diagnostics.push(error);
        return None;
    }
    let normalized;
    let (mut table, mut errors) = DeTable::parse_recoverable(&source.text);
    // No-break spaces are invisible, so accept a file in which they are the only problem.
    if !errors.is_empty() {
        normalized = replace_unquoted_no_break_spaces(&source.text);
        let corrected = DeTable::parse_recoverable(&normalized);
        if corrected.1.is_empty() {
            (table, errors) = corrected;
        }
    }

    // After a syntax error the parser guesses how to continue, so only the first error on a line is
    // useful.
    let mut lines = BTreeSet::new();
    for error in errors.iter().take(SYNTAX_ERRORS_MAX) {
        let range = clamp_to_char_boundaries(&source.text, error.span().unwrap_or(0..0));
        let message = error.message().trim().replace('\n', ", ").to_lowercase();
        if lines.insert(source.span(range.clone()).line_and_column().0) {
            diagnostics.push(syntax_error(source, range, message));
        }
    }

    errors.is_empty().then(|| {
        reader::with_reader(source, diagnostics, |reader| {
            read_root(TableReader::new(reader, table.get_ref(), source.span(0..0)))
        })
    })
}

/// Returns an error if a file is too large to be parsed.
fn size_error(source: &Arc<Source>) -> Option<Diagnostic> {
    let text = &source.text;
    let (offset, limit) = if text.len() > BYTES_MAX {
        (0, format!("{} MB", BYTES_MAX >> 20))
    } else if text.len() > TOKENS_MAX {
        let tokens = toml_parser::Source::new(text).lex();
        let mut tokens =
            tokens.filter(|it| !matches!(it.kind(), TokenKind::Whitespace | TokenKind::Newline));
        (
            tokens.nth(TOKENS_MAX)?.span().start(),
            format!("{TOKENS_MAX} keys, values and signs"),
        )
    } else {
        return None;
    };
    let message = format!("this file has more than {limit}");
    Some(
        Diagnostic::error(source.span(offset..offset), message).help("split the deck into several"),
    )
}

/// Serializes `text` as a TOML string. Prefers single quotes if they avoid escapes.
pub fn to_toml_string_literal(text: &str) -> String {
    let is_plain = |ch: char| !ch.is_control() && ch != '\'';
    if text.contains(['"', '\\']) && text.chars().all(is_plain) {
        return format!("'{text}'");
    }
    format!("\"{}\"", escape_for_toml_string(text, false))
}

/// Escapes `text` for a double-quoted TOML string. With `is_multiline`, line feeds stay as they
/// are.
pub fn escape_for_toml_string(text: &str, is_multiline: bool) -> String {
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
fn replace_unquoted_no_break_spaces(text: &str) -> String {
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
const BACKSLASH_HELP: &str = "in double quotes, a backslash starts an escape sequence; put the \
                              string in single quotes instead: `'…'`";

/// Builds the diagnostic for a syntax error. The parser often fails some way after the real cause,
/// so this looks for the usual ones: curly quotes, a missing quote, and a missing comma at the end
/// of a line.
fn syntax_error(source: &Arc<Source>, range: Range<usize>, message: String) -> Diagnostic {
    let (before, after) = source.text.split_at(range.start);
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line_end = after
        .find('\n')
        .map_or(source.text.len(), |newline| range.start + newline);
    let line = source.text[line_start..line_end].trim_end();

    if after.starts_with(['“', '”', '„', '‘', '’']) {
        return Diagnostic::error(source.span(range), "this string uses curly quotes")
            .help("use straight quotes, `\"`; some editors replace them as you type");
    }

    // An odd number of quotes proves nothing if the file has multi-line strings.
    let quotes = line.replace("\\\"", "").matches('"').count();
    if quotes % 2 == 1 && !source.text.contains("\"\"\"") {
        let span = source.span(line_start..line_start + line.len());
        return Diagnostic::error(span, "a quote `\"` is missing on this line").help(
            "put `\"` before and after each string; for a quote inside a string, write `\\\"`",
        );
    }

    // The parser points at the next value, but the comma belongs at the end of an earlier line.
    let last = before.trim_end();
    if message.starts_with("missing comma") && last.len() < line_start {
        return Diagnostic::error(source.span(last.len()..last.len()), message)
            .help("add `,` here, or close the list or table before it");
    }

    let help = match message.as_str() {
        message if message.starts_with("missing escaped value") => BACKSLASH_HELP,
        "duplicate key" => "this key is set twice; delete one of them",
        message if message.starts_with("invalid unquoted key") => {
            "use the letters a to z, or put the key in quotes; to give a role a display name, set \
             `name` in deck.toml"
        }
        message if message.starts_with("missing comma") && last.ends_with('"') => {
            "put `,` between values; for a quote inside a string, write `\\\"`"
        }
        _ => "write `key = value`, with strings in `\"…\"`, lists in `[…]` and tables in `{…}`",
    };
    Diagnostic::error(source.span(range), message).help(help)
}

impl<'a> TableReader<'a> {
    fn new(reader: &'a Reader, table: &'a DeTable<'a>, span: Span) -> TableReader<'a> {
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

        TableReader {
            reader,
            span,
            entries,
            requested: Vec::new(),
        }
    }

    /// Returns the span of this table.
    pub fn span(&self) -> &Span {
        &self.span
    }

    /// Returns each unread key with the span of its whole `key = value`, in source order. Skips
    /// tables that have a `[header]` of their own.
    pub fn unread_entry_spans(&self) -> Vec<(String, Span)> {
        let entries = self
            .entries
            .iter()
            .filter(|entry| !entry.is_table_with_header());
        entries
            .map(|entry| {
                let range = entry.name.span().start..entry.end_offset();
                (entry.name.get_ref().to_string(), self.reader.span(range))
            })
            .collect()
    }

    /// Returns the unread keys, except those with an empty list or table.
    pub fn unread_keys(&self) -> Vec<Spanned<String>> {
        let entries = self.entries.iter();
        let filled = entries.filter(|entry| match entry.value.get_ref() {
            DeValue::Array(items) => !items.is_empty(),
            DeValue::Table(table) => !table.is_empty(),
            _ => true,
        });
        let key = |entry: &Entry<'_>| Spanned {
            value: entry.name.get_ref().to_string(),
            span: self.reader.span(entry.name.span()),
        };
        filled.map(key).collect()
    }

    /// Returns whether the key `name` is present and unread.
    pub fn contains_key(&self, name: &str) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.name.get_ref() == name)
    }

    /// Returns whether the unread key `name` is a list.
    pub fn has_list(&self, name: &str) -> bool {
        let mut entries = self.entries.iter();
        entries.any(|it| it.name.get_ref() == name && it.value.get_ref().as_array().is_some())
    }

    /// Returns whether the unread key `name` is a table.
    pub fn has_table(&self, name: &str) -> bool {
        let mut entries = self.entries.iter();
        entries.any(|it| it.name.get_ref() == name && it.value.get_ref().as_table().is_some())
    }

    /// Returns the unread key `name` if it is a string, without taking it.
    pub fn peek_string(&self, name: &str) -> Option<&str> {
        let entry = (self.entries.iter()).find(|entry| entry.name.get_ref() == name)?;
        entry.value.get_ref().as_str()
    }

    /// Takes a string.
    pub fn take_string(&mut self, name: &'static str) -> Option<Spanned<String>> {
        self.take_entry(name)?.read_string()
    }

    /// Takes a value of any type, and returns only its span.
    pub fn take_value_span(&mut self, name: &'static str) -> Option<Span> {
        Some(self.take_entry(name)?.value_span())
    }

    /// Takes either `true`, for which it returns the span, or a list of strings.
    pub fn take_true_or_strings(
        &mut self,
        name: &'static str,
    ) -> (Option<Span>, Vec<Spanned<String>>) {
        let Some(entry) = self.take_entry(name) else {
            return (None, Vec::new());
        };

        if entry.value.get_ref().as_bool() == Some(true) {
            return (Some(entry.value_span()), Vec::new());
        }

        let texts = entry.read_list("`true`, or a list in `[` `]`");
        (None, texts.filter_map(Entry::read_string).collect())
    }

    /// Takes a boolean that defaults to `false`.
    pub fn take_bool(&mut self, name: &'static str) -> bool {
        self.take_flag(name).is_some()
    }

    /// Takes a boolean, and returns its span if it is `true`.
    pub fn take_flag(&mut self, name: &'static str) -> Option<Span> {
        let entry = self.take_entry(name)?;
        let (span, value) = (entry.value_span(), entry.value.get_ref().as_bool());
        let value = value.or_else(|| entry.report_wrong_type("`true` or `false`"))?;
        value.then_some(span)
    }

    /// Takes a non-negative integer.
    pub fn take_integer(&mut self, name: &'static str) -> Option<Spanned<u32>> {
        self.take_entry(name)?.read_integer()
    }

    /// Takes a table.
    pub fn take_table(&mut self, name: &'static str) -> Option<TableReader<'a>> {
        self.take_entry(name)?.read_table()
    }

    /// Takes a table. A value of another type is an error with this `help`.
    pub fn take_table_with_help(
        &mut self,
        name: &'static str,
        help: &str,
    ) -> Option<TableReader<'a>> {
        let entry = self.take_entry(name)?;
        match entry.value.get_ref().as_table() {
            Some(_) => entry.read_table(),
            None => entry.report_wrong_type_with_help(EXPECTED_TABLE, help),
        }
    }

    /// Takes a list of strings.
    pub fn take_strings(&mut self, name: &'static str) -> Vec<Spanned<String>> {
        self.take_entry(name)
            .map(Entry::read_strings)
            .unwrap_or_default()
    }

    /// Takes a single string or a list of strings.
    pub fn take_string_or_strings(&mut self, name: &'static str) -> Vec<Spanned<String>> {
        match self.take_entry(name) {
            Some(entry) if entry.value.get_ref().is_str() => {
                entry.read_string().into_iter().collect()
            }
            entry => entry.map(Entry::read_strings).unwrap_or_default(),
        }
    }

    /// Takes a list of tables.
    pub fn take_tables(&mut self, name: &'static str) -> Vec<TableReader<'a>> {
        let entry = self.take_entry(name).into_iter();
        let items = entry.flat_map(|entry| entry.read_list(EXPECTED_LIST));
        items.filter_map(Entry::read_table).collect()
    }

    /// Takes a list of non-negative integers.
    pub fn take_integers(&mut self, name: &'static str) -> Vec<Spanned<u32>> {
        self.take_entry(name)
            .map(Entry::read_integers)
            .unwrap_or_default()
    }

    /// Reads all remaining keys as integers, in source order.
    pub fn into_integer_entries(self) -> Vec<(Spanned<String>, u32)> {
        self.read_remaining_entries(|entry| Some(entry.read_integer()?.value))
    }

    /// Reads all remaining keys as lists of integers, in source order.
    pub fn into_integer_list_entries(self) -> Vec<(Spanned<String>, Vec<Spanned<u32>>)> {
        self.read_remaining_entries(|entry| Some(entry.read_integers()))
    }

    /// Reads all remaining keys as strings, in source order.
    pub fn into_string_entries(self) -> Vec<(Spanned<String>, Spanned<String>)> {
        self.read_remaining_entries(Entry::read_string)
    }

    /// Reads each remaining key as either a list or a table of strings, in source order. A number
    /// in a table counts as its text.
    pub fn into_list_or_table_entries(self) -> Vec<(Spanned<String>, NamedStrings)> {
        self.read_remaining_entries(|entry| {
            if entry.value.get_ref().as_table().is_none() {
                let texts = entry.read_strings().into_iter();
                return Some(texts.map(|text| (None, text)).collect());
            }

            let table = entry.read_table()?;
            let named = table
                .read_remaining_entries(Entry::read_string_or_number)
                .into_iter();
            Some(named.map(|(name, text)| (Some(name), text)).collect())
        })
    }

    /// Reads each remaining key as either a string or a table, in source order.
    pub fn into_string_or_table_entries(self) -> Vec<(Spanned<String>, StringOrTable<'a>)> {
        self.read_remaining_entries(|entry| match entry.value.get_ref().as_table() {
            Some(_) => entry.read_table().map(StringOrTable::Table),
            None => entry.read_string().map(StringOrTable::String),
        })
    }

    /// Reads all remaining keys as tables, in source order.
    pub fn into_table_entries(self) -> Vec<(Spanned<String>, TableReader<'a>)> {
        self.read_remaining_entries(Entry::read_table)
    }

    /// Returns the names of the keys that have been asked for so far.
    pub fn requested_keys(&self) -> Vec<&'static str> {
        self.requested.clone()
    }

    /// Reports and removes the unread keys that belong at the top of the file. A line that is added
    /// at the end of a file lands in the table of the last `[header]`.
    pub fn report_misplaced_keys(&mut self, top_level: &[&str]) {
        let header = &self.span.source.text[self.span.range.clone()];
        let is_misplaced = |entry: &mut Entry<'_>| {
            header.starts_with('[')
                && top_level.contains(&entry.name.get_ref().as_ref())
                && !entry.value.get_ref().is_table()
        };
        for entry in self.entries.extract_if(.., is_misplaced) {
            let Spanned { value: name, span } = entry.read_key();
            let header = truncate_for_message(header);
            let message = format!("`{name}` is a setting of the deck, but stands in `{header}`");
            let help = "move it to the top of the file, above the first line in square brackets";
            self.reader.error(&span, message, help);
        }
    }

    /// Reports every key that was not taken.
    pub fn report_unknown_keys(self) {
        for Entry { name, .. } in self.entries {
            if self.reader.has_too_many_diagnostics() {
                break;
            }
            let help = suggest::unknown_name_help(name.get_ref(), self.requested.iter().copied());
            let message = format!("unknown key `{}`", truncate_for_message(name.get_ref()));
            self.reader
                .error(&self.reader.span(name.span()), message, help);
        }
    }

    /// Removes the entry `name`, and remembers the name as a suggestion for unknown keys.
    fn take_entry(&mut self, name: &'static str) -> Option<Entry<'a>> {
        self.requested.push(name);
        let index = self
            .entries
            .iter()
            .position(|entry| entry.name.get_ref() == name)?;
        Some(self.entries.remove(index))
    }

    fn read_remaining_entries<T>(
        self,
        read_value: impl Fn(Entry<'a>) -> Option<T>,
    ) -> Vec<(Spanned<String>, T)> {
        let mut entries = Vec::new();
        for entry in self.entries {
            let key = entry.read_key();
            if let Some(value) = read_value(entry) {
                entries.push((key, value));
            }
        }
        entries
    }
}

/// How error messages describe a list and a table.
const EXPECTED_LIST: &str = "a list in `[` `]`";
const EXPECTED_TABLE: &str = "a table in `{` `}`";

impl<'a> Entry<'a> {
    fn value_span(self) -> Span {
        self.reader.span(self.value.span())
    }

    /// Returns the key. Reports control characters, which a quoted key can contain as escapes.
    fn read_key(self) -> Spanned<String> {
        let key = Spanned {
            value: self.name.get_ref().to_string(),
            span: self.reader.span(self.name.span()),
        };
        if let Some(control) = key.value.chars().find(|ch| is_forbidden_control_char(*ch)) {
            self.reader
                .report(control_character_error(key.span.clone(), control));
        }
        key
    }

    /// Returns whether this is a table with a header such as `[scene.crash.limits]`. The span of
    /// such a table is its header, so it starts before the key.
    fn is_table_with_header(self) -> bool {
        self.value.span().start < self.name.span().start
    }

    /// Returns the offset at which the value ends. For a dotted key such as `limits.tries = 2`, the
    /// implicit table has the span of its key, so the end is that of its last value.
    fn end_offset(self) -> usize {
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
                .end_offset()
            })
            .max()
            .unwrap_or(value.end)
    }

    fn read_string(self) -> Option<Spanned<String>> {
        let Some(text) = self.value.get_ref().as_str() else {
            return self.report_wrong_type("a string");
        };

        // A string can contain a control character as an escape such as `\u0007`. Usually it is an
        // accident: in the TeX commands `\frac` and `\binom`, TOML sees a form feed and a
        // backspace.
        if let Some(control) = text.chars().find(|ch| is_forbidden_control_char(*ch)) {
            let error = control_character_error(self.value_span(), control);
            let is_formula = matches!(control, '\u{8}' | '\u{c}');
            self.reader.report(if is_formula {
                error.help(BACKSLASH_HELP)
            } else {
                error
            });
        }

        Some(Spanned {
            value: normalize_no_break_spaces(text).into_owned(),
            span: self.value_span(),
        })
    }

    /// Returns a number as it is written, so that `1.50` keeps its zero.
    fn read_string_or_number(self) -> Option<Spanned<String>> {
        let value = self.value.get_ref();
        let integer = value.as_integer().map(ToString::to_string);
        match integer.or_else(|| value.as_float().map(ToString::to_string)) {
            Some(value) => Some(Spanned {
                value,
                span: self.value_span(),
            }),
            None => self.read_string(),
        }
    }

    fn read_integer(self) -> Option<Spanned<u32>> {
        let number = self.value.get_ref().as_integer();
        match number.and_then(|number| u32::from_str_radix(number.as_str(), number.radix()).ok()) {
            Some(value) => Some(Spanned {
                value,
                span: self.value_span(),
            }),
            None => self.report_wrong_type("a whole number, 0 or more"),
        }
    }

    /// Returns the items of a list. For any other value, reports that it must be `expected`.
    fn read_list(self, expected: &str) -> impl Iterator<Item = Entry<'a>> + use<'a> {
        let items = self
            .value
            .get_ref()
            .as_array()
            .or_else(|| self.report_wrong_type(expected));
        items
            .into_iter()
            .flat_map(|items| items.iter())
            .map(move |value| Entry { value, ..self })
    }

    fn read_integers(self) -> Vec<Spanned<u32>> {
        self.read_list(EXPECTED_LIST)
            .filter_map(Entry::read_integer)
            .collect()
    }

    fn read_strings(self) -> Vec<Spanned<String>> {
        self.read_list(EXPECTED_LIST)
            .filter_map(Entry::read_string)
            .collect()
    }

    fn read_table(self) -> Option<TableReader<'a>> {
        match self.value.get_ref().as_table() {
            Some(table) => Some(TableReader::new(self.reader, table, self.value_span())),
            None => self.report_wrong_type(EXPECTED_TABLE),
        }
    }

    fn report_wrong_type<T>(self, expected: &str) -> Option<T> {
        self.report_wrong_type_with_help(expected, &format!("write {expected}"))
    }

    fn report_wrong_type_with_help<T>(self, expected: &str, help: &str) -> Option<T> {
        let actual = with_article(self.value.get_ref().type_str());
        let message = format!("`{}` must be {expected}, not {actual}", self.name.get_ref());
        self.reader.error(&self.value_span(), message, help);
        None
    }
}

/// Clamps `range` to the text, and widens it to character boundaries.
fn clamp_to_char_boundaries(text: &str, range: Range<usize>) -> Range<usize> {
    let start = text.floor_char_boundary(range.start.min(text.len()));
    start..text.ceil_char_boundary(range.end.clamp(start, text.len()))
}
