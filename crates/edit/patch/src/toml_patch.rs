//! Computes edits that change the values of a TOML file.
//!
//! The edits preserve everything else: comments, key order and whitespace.

use crate::toml_update::set_entry;
use crate::toml_value::KeyValue;
use diagnostic::{Source, Span};
use std::ops::Range;
use std::sync::Arc;
use table::toml_reader::{Spanned, escape_for_toml_string};
use table::toml_strings::KeyedString;
use toml::de::{DeTable, DeValue};
use toml_edit::{DocumentMut, Item, Table};

/// A byte range and the text that replaces it.
pub type Edit = (Range<usize>, String);

/// Returns the keys of all tables in a file. The path of each ends with the key itself.
pub fn find_toml_keys(source: &Arc<Source>) -> Vec<KeyedString> {
    let (root, _) = DeTable::parse_recoverable(&source.text);
    let root = DeValue::Table(root.into_inner());
    let mut found = Vec::new();
    let mut pending = vec![(Vec::new(), &root)];

    while let Some((path, value)) = pending.pop() {
        let path_to = |key: String| [&path[..], &[key]].concat();
        for (key, inner) in value.as_table().into_iter().flatten() {
            let text = Spanned {
                value: key.to_string(),
                span: source.span(key.span()),
            };
            let keys = path_to(key.to_string());
            pending.push((keys.clone(), inner.get_ref()));
            found.push(KeyedString { keys, text });
        }
        for (index, item) in value.as_array().into_iter().flatten().enumerate() {
            pending.push((path_to(index.to_string()), item.get_ref()));
        }
    }
    found
}

/// Returns whether a text is TOML without errors.
pub fn is_valid_toml(text: &str) -> bool {
    DeTable::parse(text).is_ok()
}

/// Serializes a key, with quotation marks if it needs them.
pub fn format_key(name: &str) -> String {
    toml_edit::Key::new(name).to_string()
}

/// Serializes `text` as a replacement for the string at `original`, in the same quoting style if
/// possible.
pub fn quote_in_original_style(text: &str, original: &Span) -> String {
    let old_literal = &original.source.text[original.range.clone()];
    // Single-quoted strings have no escapes, so they cannot hold every text.
    let fits_literal_string = |delimiter: &str| {
        let is_control = |ch: char| ch.is_control() && ch != '\n';
        !text.contains(delimiter) && !text.ends_with('\'') && !text.contains(is_control)
    };

    if old_literal.starts_with("\"\"\"") || old_literal.starts_with("'''") {
        // TOML drops a line break right after the opening quotes, so a text that starts with one
        // needs another.
        let has_break = old_literal[3..].starts_with('\n') || text.starts_with('\n');
        let start = if has_break { "\n" } else { "" };
        if old_literal.starts_with('\'') && fits_literal_string("'''") {
            return format!("'''{start}{text}'''");
        }
        return format!("\"\"\"{start}{}\"\"\"", escape_for_toml_string(text, true));
    }
    if old_literal.starts_with('\'') && fits_literal_string("'") && !text.contains('\n') {
        return format!("'{text}'");
    }
    format!("\"{}\"", escape_for_toml_string(text, false))
}

/// Returns the edit that sets or removes the value at `key_path`, creating parent tables as needed.
/// Returns `None` if the file is invalid or a parent is not a table. An array index counts as a
/// key.
pub fn edit_to_set_key(source: &Source, key_path: &[&str], value: &KeyValue) -> Option<Edit> {
    let mut document: DocumentMut = source.text.parse().ok()?;
    let (last, tables) = key_path.split_last()?;

    let mut item = document.as_item_mut();
    for key in tables {
        if item.is_array() || item.is_array_of_tables() {
            item = item.get_mut(key.parse::<usize>().ok()?)?;
            continue;
        }
        let table = item.as_table_like_mut()?;
        if matches!(value, KeyValue::Nothing) && !table.contains_key(key) {
            return Some((0..0, String::new()));
        }
        item = table.entry(key).or_insert_with(|| {
            let mut new = Table::new();
            // `[role.client]` needs no `[role]` above it.
            new.set_implicit(true);
            Item::Table(new)
        });
    }

    set_entry(item, last, &read_value(source, key_path), value)?;
    Some(minimal_edit(&source.text, &document.to_string()))
}

/// Describes which table to copy, and under which name.
pub struct TableCopy<'a> {
    /// The file to copy from.
    pub source: &'a Source,
    /// The key of its parent table, such as `scene`.
    pub parent: &'a str,
    /// The name of the original.
    pub name: &'a str,
    /// The name of the copy.
    pub new_name: &'a str,
    /// The keys to leave out of the copy.
    pub omitted_keys: &'a [&'a str],
}

/// Returns the edit that appends a copy of a table to `source`, or `None` if there is no such
/// table.
pub fn edit_to_append_table_copy(source: &Source, spec: &TableCopy<'_>) -> Option<Edit> {
    let from: DocumentMut = spec.source.text.parse().ok()?;
    let table = from.get(spec.parent)?.get(spec.name)?;

    let mut copy = DocumentMut::new();
    let mut parent_table = Table::new();
    parent_table.set_implicit(true);
    let mut table = table.clone().into_table().ok()?;
    for key in spec.omitted_keys {
        table.remove(key);
    }
    parent_table.insert(spec.new_name, Item::Table(table));
    copy.insert(spec.parent, Item::Table(parent_table));

    let end = source.text.len();
    // Leave a blank line before the copy.
    let gap = match source.text.as_str() {
        "" => "",
        text if text.ends_with('\n') => "\n",
        _ => "\n\n",
    };
    let copy = copy.to_string();
    Some((end..end, format!("{gap}{}\n", copy.trim())))
}

/// Returns the value at `key_path`. It is `Nothing` if there is none.
pub fn read_value(source: &Source, key_path: &[&str]) -> KeyValue {
    let (root, _) = DeTable::parse_recoverable(&source.text);
    let root = toml::Spanned::new(0..0, DeValue::Table(root.into_inner()));
    let found = key_path.iter().try_fold(&root, |value, key| {
        let value = value.get_ref();
        let by_index = || value.get(key.parse::<usize>().ok()?);
        value.get(*key).or_else(by_index)
    });
    found.map_or(KeyValue::Nothing, |value| from_toml(value, &source.text))
}

fn from_toml(value: &toml::Spanned<DeValue<'_>>, file: &str) -> KeyValue {
    let number = |value: &DeValue<'_>| {
        let integer = value.as_integer()?;
        i64::from_str_radix(integer.as_str(), integer.radix()).ok()
    };
    let table = |value: &DeValue<'_>| {
        let mut entries: Vec<_> = value.as_table()?.iter().collect();
        entries.sort_by_key(|(key, _)| key.span().start);
        let entries = entries.into_iter();
        Some(Vec::from_iter(entries.map(|(key, inner)| {
            (key.to_string(), from_toml(inner, file))
        })))
    };
    let known = match value.get_ref() {
        DeValue::Boolean(flag) => Some(KeyValue::Truth(*flag)),
        DeValue::String(text) => Some(KeyValue::Text(text.to_string())),
        DeValue::Array(items) => {
            let items = || items.iter().map(toml::Spanned::get_ref);
            let texts: Option<_> = items().map(|it| it.as_str().map(String::from)).collect();
            let numbers = || items().map(number).collect::<Option<_>>();
            let tables = || items().map(table).collect::<Option<_>>();
            (texts.map(KeyValue::List))
                .or_else(|| numbers().map(KeyValue::Numbers))
                .or_else(|| tables().map(KeyValue::Tables))
        }
        other => (table(other).map(|entries| KeyValue::Table { entries }))
            .or_else(|| number(other).map(KeyValue::Number)),
    };
    known.unwrap_or_else(|| KeyValue::Other {
        toml: file.get(value.span()).unwrap_or_default().to_string(),
    })
}

/// Returns the path of the key that begins last before `offset`, with at most `depth` keys. An
/// array index counts as a key.
pub fn find_keys_at(source: &Source, offset: usize, depth: usize) -> Vec<String> {
    fn search(value: &DeValue<'_>, offset: usize, depth: usize) -> Option<(usize, Vec<String>)> {
        let entries = value.as_table().into_iter().flatten();
        let entries = entries.map(|(key, value)| (key.to_string(), key.span().start, value));
        let items = value.as_array().into_iter().flatten().enumerate();
        let items = items.map(|(index, item)| (index.to_string(), item.span().start, item));
        let paths = entries.chain(items).filter_map(|(key, start, value)| {
            let inner = search(value.get_ref(), offset, depth.checked_sub(1)?);
            let own = (start <= offset).then(|| (start, Vec::new()));
            let (start, mut path) = inner.or(own)?;
            path.insert(0, key);
            Some((start, path))
        });
        paths.max_by_key(|(start, _)| *start)
    }
    // The span of a table begins at its bracket, before its key.
    let (before, after) = source.text.split_at(offset);
    let is_header = after.starts_with('[') && !before.trim_end().ends_with('=');
    let offset = offset + after.find(['\n', ']']).filter(|_| is_header).unwrap_or(0);
    let (root, _) = DeTable::parse_recoverable(&source.text);
    let root = DeValue::Table(root.into_inner());
    search(&root, offset, depth).map_or(Vec::new(), |(_, path)| path)
}

/// Returns one edit that turns `before` into `after`, leaving out their common prefix and suffix.
pub fn minimal_edit(before: &str, after: &str) -> Edit {
    let prefix_len: usize = before
        .char_indices()
        .zip(after.char_indices())
        .take_while(|(one, other)| one.1 == other.1)
        .map(|((_, ch), _)| ch.len_utf8())
        .sum();

    // The suffix is sought only after the prefix, or the two could overlap, as in `aa` to `aaa`.
    let (old, new) = (&before[prefix_len..], &after[prefix_len..]);
    let suffix_len: usize = old
        .chars()
        .rev()
        .zip(new.chars().rev())
        .take_while(|(one, other)| one == other)
        .map(|(ch, _)| ch.len_utf8())
        .sum();
    let range = prefix_len..before.len() - suffix_len;
    (
        range,
        after[prefix_len..after.len() - suffix_len].to_string(),
    )
}

#[cfg(test)]
mod tests {
    use super::{KeyValue, edit_to_set_key, find_keys_at, quote_in_original_style, read_value};
    use diagnostic::Source;
    use table::toml_strings::find_toml_strings;

    /// Returns `file` with its first string replaced by `text`.
    fn replace_first_string(file: &str, text: &str) -> String {
        let source = Source::new("a.toml", file);
        let span = find_toml_strings(&source).remove(0).text.span;
        let mut file = file.to_string();
        file.replace_range(span.range.clone(), &quote_in_original_style(text, &span));
        file
    }

    #[test]
    fn a_string_keeps_its_quotation_marks() {
        for (file, text, expected) in [
            ("a = \"x\" # y", "z", "a = \"z\" # y"),
            ("a = 'x'", "say \"no\"", "a = 'say \"no\"'"),
            ("a = 'x'", "it's", "a = \"it's\""),
            (
                "a = \"x\"",
                "$\\frac 1 2$\n- b",
                "a = \"$\\\\frac 1 2$\\n- b\"",
            ),
            (
                "a = \"\"\"\nx\ny\"\"\"",
                "1\n\"\"\"",
                "a = \"\"\"\n1\n\\\"\\\"\\\"\"\"\"",
            ),
            ("a = '''x'''", "\n1", "a = '''\n\n1'''"),
        ] {
            assert_eq!(replace_first_string(file, text), expected);
        }
    }

    #[test]
    fn quoted_strings_round_trip() {
        let texts = [
            "",
            "a",
            "\"",
            "'",
            "\\",
            "\n",
            "\ta\n\n'''b",
            "\"\"\"",
            "é\u{7f}\u{1}'",
            "'\n",
        ];
        for file in ["a = \"\"", "a = ''", "a = \"\"\"\"\"\"", "a = '''\n'''"] {
            for text in texts {
                let file = replace_first_string(file, text);
                let source = Source::new("a.toml", file.as_str());
                assert_eq!(find_toml_strings(&source)[0].text.value, text, "{file}");
            }
        }
    }

    #[test]
    fn a_path_leads_through_an_array() {
        let path = ["a", "1", "c"];
        for (file, expected) in [
            (
                "a = [{ b = 1 }, { b = 2 }] # d\n",
                "a = [{ b = 1 }, { b = 2, c = 3 }] # d\n",
            ),
            (
                "[[a]]\nb = 1\n[[a]]\nb = 2\n",
                "[[a]]\nb = 1\n[[a]]\nb = 2\nc = 3\n",
            ),
        ] {
            let source = Source::new("a.toml", file);
            let edit = edit_to_set_key(&source, &path, &KeyValue::Number(3));
            let (range, new) = edit.expect("there is room for it");
            let mut after = file.to_string();
            after.replace_range(range, &new);
            assert_eq!(after, expected);
            assert!(edit_to_set_key(&source, &["a", "2", "c"], &KeyValue::Number(3)).is_none());

            let source = Source::new("a.toml", expected);
            assert!(matches!(read_value(&source, &path), KeyValue::Number(3)));
            let offset = expected.find('c').expect("it was added");
            assert_eq!(find_keys_at(&source, offset, 3), path);
            assert_eq!(find_keys_at(&source, offset, 1), ["a"]);
        }
    }

    #[test]
    fn a_new_key_changes_nothing_else() {
        let text = |text: &str| KeyValue::Text(text.to_string());
        for (file, expected) in [
            ("a = 1 # b\n", "a = 1 # b\n\n[role.client]\nname = \"x\"\n"),
            (
                "[role.client] # c\nshape = 'box'\n\n# d\n[role.other]\n",
                "[role.client] # c\nshape = 'box'\nname = \"x\"\n\n# d\n[role.other]\n",
            ),
            (
                "role.client = { name = \"y\" } # e\n",
                "role.client = { name = \"x\" } # e\n",
            ),
            (
                "[role.client]\n# f\nname = \"y\" # g\n",
                "[role.client]\n# f\nname = \"x\" # g\n",
            ),
        ] {
            let source = Source::new("a.toml", file);
            let edit = edit_to_set_key(&source, &["role", "client", "name"], &text("x"));
            let (range, new) = edit.expect("there is room for it");
            let mut after = file.to_string();
            after.replace_range(range, &new);
            assert_eq!(after, expected);
        }
        let source = Source::new("a.toml", "role = 1\n");
        assert!(edit_to_set_key(&source, &["role", "client"], &text("x")).is_none());
    }
}
