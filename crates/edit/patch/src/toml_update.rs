//! Changes a value in a TOML document by changing only those of its parts that differ.
//!
//! A form sends a whole table when one of its fields changes. Writing that anew would lose the
//! comments in it, and turn `[scene.pay.registers]` into one long line.

use crate::toml_value::KeyValue;
use toml_edit::{Array, Item, Key, RawString, Value};

type Entries = [(String, KeyValue)];

/// Sets or removes an entry, whose value is `old`. Returns `None` if `table` is no table.
pub(crate) fn set_entry(table: &mut Item, key: &str, old: &KeyValue, new: &KeyValue) -> Option<()> {
    // The space before a closing brace belongs to the last value, which may be another one soon.
    let is_padded = replace_last_suffix(table, " ", "");
    let entries = table.as_table_like_mut()?;
    let is_updated = entries
        .get_mut(key)
        .is_some_and(|item| update(item, old, new).is_some());
    match new.to_toml() {
        None => drop(entries.remove(key)),
        Some(_) if is_updated => {}
        Some(value) => drop(entries.insert(key, Item::Value(value))),
    }
    if is_padded {
        replace_last_suffix(table, "", " ");
    }
    Some(())
}

/// Returns `None` if the item has a header of its own, and has to be replaced as a whole.
fn update(item: &mut Item, old: &KeyValue, new: &KeyValue) -> Option<()> {
    if old == new {
        return Some(());
    }
    if let (KeyValue::Table { entries: old }, KeyValue::Table { entries: new }) = (old, new) {
        return update_table(item, old, new);
    }
    if let (Some(old), Some(new)) = (list_items(old), list_items(new)) {
        return update_list(item, &old, &new);
    }

    let (value, mut replacement) = (item.as_value_mut()?, new.to_toml()?);
    if let (Value::String(old), KeyValue::Text(text)) = (&*value, new)
        && old.display_repr().starts_with('\'')
        && !text.contains(['\'', '\n'])
    {
        // Single quotation marks cannot hold every character.
        replacement = format!("'{text}'").parse().unwrap_or(replacement);
    }
    *replacement.decor_mut() = value.decor().clone();
    *value = replacement;
    Some(())
}

fn update_table(table: &mut Item, old: &Entries, new: &Entries) -> Option<()> {
    let position = |entries: &Entries, key: &str| entries.iter().position(|(it, _)| it == key);
    let is_padded = replace_last_suffix(table, " ", "");

    for (index, (key, value)) in old.iter().enumerate() {
        if let Some(kept) = position(new, key) {
            set_entry(table, key, value, &new[kept].1)?;
            continue;
        }
        let entries = table.as_table_like_mut()?;
        let decor = entries.key(key)?.leaf_decor().clone();
        let item = entries.remove(key)?;
        // A new key in the place of one that is gone is its new name.
        if let Some((name, renamed)) = new
            .get(index)
            .filter(|(name, _)| position(old, name).is_none())
        {
            let key = Key::new(name).with_leaf_decor(decor);
            entries.entry_format(&key).or_insert(item);
            set_entry(table, name, value, renamed)?;
        }
    }
    for (key, value) in new {
        if !table.as_table_like()?.contains_key(key) {
            set_entry(table, key, &KeyValue::Nothing, value)?;
        }
    }

    // The order matters in a cast. The sort also reaches dotted keys, which it leaves as they are.
    let compare = |one: &Key, other: &Key| match (position(new, one), position(new, other)) {
        (Some(one), Some(other)) => one.cmp(&other),
        _ => std::cmp::Ordering::Equal,
    };
    let keys = table.as_table_like()?.iter();
    if !keys.map(|(key, _)| position(new, key)).is_sorted() {
        match table {
            Item::Table(table) => table.sort_values_by(|one, _, other, _| compare(one, other)),
            _ => (table.as_inline_table_mut()?)
                .sort_values_by(|one, _, other, _| compare(one, other)),
        }
    }
    if is_padded {
        replace_last_suffix(table, "", " ");
    }
    Some(())
}

/// Returns the items of a list that is not empty.
fn list_items(value: &KeyValue) -> Option<Vec<KeyValue>> {
    let items: Vec<KeyValue> = match value.clone() {
        KeyValue::List(texts) => texts.into_iter().map(KeyValue::Text).collect(),
        KeyValue::Numbers(numbers) => numbers.into_iter().map(KeyValue::Number).collect(),
        KeyValue::Tables(tables) => (tables.into_iter())
            .map(|entries| KeyValue::Table { entries })
            .collect(),
        _ => return None,
    };
    (!items.is_empty()).then_some(items)
}

fn update_list(list: &mut Item, old: &[KeyValue], new: &[KeyValue]) -> Option<()> {
    // What is added or removed lies before the items with which both end.
    let ends = old.iter().rev().zip(new.iter().rev());
    let n_last = ends.take_while(|(one, other)| one == other).count();
    let (old, new) = (&old[..old.len() - n_last], &new[..new.len() - n_last]);

    for (index, (before, after)) in old.iter().zip(new).enumerate() {
        update(list.get_mut(index)?, before, after)?;
    }
    for index in (new.len()..old.len()).rev() {
        match list {
            Item::ArrayOfTables(tables) => drop(tables.remove(index)),
            _ => remove_item(list.as_array_mut()?, index),
        }
    }
    for (index, added) in new.iter().enumerate().skip(old.len()) {
        let value = added.to_toml()?;
        match list {
            Item::ArrayOfTables(tables) if n_last == 0 => {
                tables.push(Item::Value(value).into_table().ok()?);
            }
            _ => insert_item(list.as_array_mut()?, index, value),
        }
    }
    Some(())
}

/// Removes an item with the comment after it.
fn remove_item(list: &mut Array, index: usize) {
    let (own, next) = (read_gap(list, index), read_gap(list, index + 1));
    let suffix = list.remove(index).decor().suffix().cloned();
    match (own.split_once('\n'), next.split_once('\n')) {
        (Some((line_end, _)), Some((_, rest))) => {
            write_gap(list, index, &[line_end, rest].join("\n"));
        }
        _ if index < list.len() => write_gap(list, index, &own),
        // Without a last comma, the space before the bracket belongs to the last item.
        _ => list.set_trailing(
            suffix
                .filter(|_| !list.trailing_comma())
                .unwrap_or(next.into()),
        ),
    }
}

/// Inserts an item, on a line of its own if its neighbour has one.
fn insert_item(list: &mut Array, index: usize, value: Value) {
    if index == list.len()
        && !list.trailing_comma()
        && let Some(last) = list.iter_mut().last()
    {
        let end = last.decor().suffix().cloned().unwrap_or_default();
        last.decor_mut().set_suffix("");
        list.set_trailing(end);
    }
    let neighbour = read_gap(list, index.min(list.len().saturating_sub(1)));
    let next = read_gap(list, index);
    list.insert_formatted(index, value.decorated("", ""));

    if let (Some((_, indent)), Some((line_end, rest))) =
        (neighbour.rsplit_once('\n'), next.split_once('\n'))
    {
        write_gap(list, index, &format!("{line_end}\n{indent}"));
        write_gap(list, index + 1, &format!("\n{rest}"));
    } else if index == 0 {
        write_gap(list, 0, &next);
        write_gap(list, 1, " ");
    } else {
        write_gap(list, index, " ");
    }
}

/// Returns the spaces and comments before an item, or before the closing bracket. The first line of
/// these still belongs to the item before.
fn read_gap(list: &Array, index: usize) -> String {
    let gap = match list.get(index) {
        Some(item) => item.decor().prefix(),
        None => Some(list.trailing()),
    };
    gap.and_then(RawString::as_str)
        .unwrap_or_default()
        .to_string()
}

fn write_gap(list: &mut Array, index: usize, gap: &str) {
    match list.get_mut(index) {
        Some(item) => item.decor_mut().set_prefix(gap),
        None => list.set_trailing(gap),
    }
}

/// Replaces the text after the last value of an inline table, and returns whether it was `old`.
fn replace_last_suffix(item: &mut Item, old: &str, new: &str) -> bool {
    let Some((_, last)) = item
        .as_inline_table_mut()
        .and_then(|table| table.iter_mut().last())
    else {
        return false;
    };
    let is_old = last.decor().suffix().and_then(|suffix| suffix.as_str()) == Some(old);
    if is_old {
        last.decor_mut().set_suffix(new);
    }
    is_old
}

#[cfg(test)]
mod tests {
    use crate::toml_patch::{edit_to_set_key, read_value};
    use diagnostic::Source;

    #[test]
    fn only_what_differs_is_written() {
        for (before, after) in [
            (
                "a = { b = 'x', c = 1.5 }",
                "a = { b = 'x', c = 1.5, d = 1 }",
            ),
            (
                "a = { b = [[1], 'x'], c = 1 }",
                "a = { b = [[1], 'x'], c = 2 }",
            ),
            (
                "a = { b = 1, c = 2, d = 3 }",
                "a = { b = 1, \"e f\" = 2, d = 3 }",
            ),
            ("a = { b = 1, c = 2 }", "a = { b = 1 }"),
            (
                "[a]\n# b\nb = 1 # c\nd = 2\n",
                "[a]\n# b\ne = 1 # c\nd = 2\n",
            ),
            ("[a.b]\nc = 'x' # d\ne = 1\n", "[a.b]\nc = 'x' # d\ne = 2\n"),
            ("a.b = 'x'\na.c = 1\n", "a.b = 'x'\na.c = 2\n"),
            ("a = ['x', 'y']", "a = ['x', 'y', \"z\"]"),
            ("a = ['x', 'y']", "a = [\"z\", 'x', 'y']"),
            ("a = ['x', 'y']", "a = ['x', 'z']"),
            ("a = ['x', 'y']", "a = ['y']"),
            ("a = ['x', 'y']", "a = ['x']"),
            (
                "a = [\n  1, # b\n  2, # c\n  # d\n  3,\n]",
                "a = [\n  1, # b\n  # d\n  3,\n]",
            ),
            ("a = [\n  1, # b\n  2, # c\n]", "a = [\n  1, # b\n]"),
            ("a = [\n  1, # b\n]", "a = [\n  1, # b\n  2,\n]"),
            ("a = [\n  1,\n  2\n]", "a = [\n  1,\n  2,\n  3\n]"),
            ("a = [\n  1,\n  2\n]", "a = [\n  1\n]"),
            (
                "[[a]] # b\nc = 1\n\n[[a]]\nc = 2\n",
                "[[a]] # b\nc = 1\n\n[[a]]\nc = 3\n",
            ),
            ("[[a]] # b\nc = 1\n", "[[a]] # b\nc = 1\n\n[[a]]\nc = 3\n"),
        ] {
            let mut file = format!("{}\n", before.trim_end());
            let value = read_value(&Source::new("a.toml", after), &["a"]);
            let edit = edit_to_set_key(&Source::new("a.toml", file.as_str()), &["a"], &value);
            let (range, text) = edit.expect("it is TOML");
            file.replace_range(range, &text);
            assert_eq!(file.trim_end(), after.trim_end());
        }
    }
}
