//! Turns three versions of a TOML file into one that has the changes of both sides.
//!
//! A merge by words keeps the author's comments and layout, so it comes first. But it can declare a
//! key twice, or make `"server 2"` from `"server 1"` and `"client 2"`. Then the values are merged
//! as wholes instead.

use crate::merge::text::{Merged, Versions, merge_text, merge_whole};
use diagnostic::Source;
use patch::toml_patch::{edit_to_set_key, is_valid_toml, read_value};
use patch::toml_value::KeyValue;
use table::toml_strings::find_toml_strings;

/// The keys whose values are texts or code. Any other string is one unit, such as a name or a
/// colour.
const TEXT_KEYS: [&str; 6] = ["title", "description", "author", "footer", "macros", "say"];

/// Merges the versions of the string that a key has.
pub fn merge_setting(key: &str, strings: Versions<&str>) -> Merged<String> {
    if TEXT_KEYS.contains(&key) {
        merge_text(strings)
    } else {
        merge_whole(strings.map(String::from).as_ref())
    }
}

/// Merges the versions of `deck.toml` or `scenes.toml`.
pub fn merge_settings(files: Versions<&str>) -> Merged<String> {
    let by_words = merge_text(files);
    let sides = [files.wanted, files.current];
    // A file with errors has no values.
    if !is_valid_toml(files.base) || !sides.into_iter().all(is_valid_toml) {
        return by_words;
    }

    let typed = sides.map(list_whole_strings).concat();
    let is_sound = |file: &str| {
        let strings = list_whole_strings(file);
        is_valid_toml(file) && strings.iter().all(|string| typed.contains(string))
    };
    if is_sound(&by_words.own) && is_sound(&by_words.other) {
        return by_words;
    }

    let mut by_keys = Merged::without_conflict(files.current.to_string());
    let roots = files.map(|file| read_value(&Source::new("", file), &[]));
    merge_value(&[], roots.as_ref(), &mut by_keys);
    by_keys
}

fn list_whole_strings(file: &str) -> Vec<String> {
    let mut strings = find_toml_strings(&Source::new("", file));
    strings.retain(|string| {
        !string
            .keys
            .last()
            .is_some_and(|key| TEXT_KEYS.contains(&&**key))
    });
    let values = strings.into_iter().map(|string| string.text.value);
    values.collect()
}

/// Writes the merged value at `path` into both `files`, which have the current one.
fn merge_value(path: &[&str], values: Versions<&KeyValue>, files: &mut Merged<String>) {
    if let (KeyValue::Table { entries }, KeyValue::Table { .. }) = (values.wanted, values.current) {
        let removed = list_entries(values.base).iter();
        let removed =
            removed.filter(|(key, _)| *find_entry(values.wanted, key) == KeyValue::Nothing);
        for (key, _) in entries.iter().chain(removed) {
            let inner = values.map(|table| find_entry(table, key));
            merge_value(&[path, &[key]].concat(), inner, files);
        }
        return;
    }

    let merged = merge_whole(values);
    files.has_conflict |= merged.has_conflict;
    for (file, value) in [
        (&mut files.own, merged.own),
        (&mut files.other, merged.other),
    ] {
        if value != *values.current
            && let Some((range, text)) = edit_to_set_key(&Source::new("", &**file), path, &value)
        {
            file.replace_range(range, &text);
        }
    }
}

fn list_entries(table: &KeyValue) -> &[(String, KeyValue)] {
    match table {
        KeyValue::Table { entries } => entries,
        _ => &[],
    }
}

fn find_entry<'v>(table: &'v KeyValue, key: &str) -> &'v KeyValue {
    let entry = list_entries(table).iter().find(|(name, _)| name == key);
    entry.map_or(&KeyValue::Nothing, |(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::{Versions, merge_settings};

    #[test]
    fn each_value_is_from_one_side_and_each_key_stands_once() {
        // The base, the wanted and the current version, and the two results.
        let cases = [
            ["n = 3\n", "n = 4\n", "n = 5\n", "n = 4\n", "n = 5\n"],
            [
                "do = \"client 1\"\n",
                "do = \"server 1\"\n",
                "do = \"client 2\"\n",
                "do = \"server 1\"\n",
                "do = \"client 2\"\n",
            ],
            [
                "a = 1\n",
                "a = 1\nb = 2\nc = 3\n",
                "b = 4\na = 1\n",
                "b = 2\na = 1\nc = 3\n",
                "b = 4\na = 1\nc = 3\n",
            ],
            [
                "say = \"a b\"\n",
                "say = \"x b\"\n",
                "say = \"a y\"\n",
                "say = \"x y\"\n",
                "say = \"x y\"\n",
            ],
        ];
        for [base, wanted, current, own, other] in cases {
            let merged = merge_settings(Versions {
                base,
                wanted,
                current,
            });
            assert_eq!([&*merged.own, &*merged.other], [own, other]);
            assert_eq!(merged.has_conflict, own != other);
        }
    }
}
