//! Reads the YAML of front matter into texts by their path, such as `format.revealjs.footer`.
//!
//! It accepts any input, because Marp and remark do: `footer: Week 3: [Paxos](…)` is not YAML.

use crate::text::{dedent, strip_around};

/// Values in the order written. The path of an item of a list ends in its number, from 1.
#[derive(Clone, Debug, Default)]
pub struct Yaml {
    /// Each path with its value.
    pub entries: Vec<(String, String)>,
}

/// The maximum depth of keys that are read.
const DEPTH_MAX: usize = 12;

impl Yaml {
    /// Parses a block of YAML.
    pub fn parse(text: &str) -> Yaml {
        let mut yaml = Yaml::default();
        let block = unfold_braces(text).unwrap_or_else(|| dedent(text));
        yaml.read_block("", &block, 0);
        yaml
    }

    /// Splits a file into its front matter and the rest.
    pub fn split_front_matter(text: &str) -> (Yaml, &str) {
        match find_front_matter(text) {
            Some((matter, body)) => (Yaml::parse(matter), body),
            None => (Yaml::default(), text),
        }
    }

    /// Adds a value, which overrides earlier ones at the same path.
    pub fn push(&mut self, path: impl Into<String>, value: impl Into<String>) {
        self.entries.push((path.into(), value.into()));
    }

    /// Returns the paths of all values.
    pub fn paths(&self) -> impl Iterator<Item = &str> {
        self.entries.iter().map(|(path, _)| path.as_str())
    }

    /// Returns the last value at a path, or nothing.
    pub fn get(&self, path: &str) -> &str {
        let found = self.entries.iter().rfind(|(key, _)| key == path);
        found.map_or("", |(_, value)| value)
    }

    /// Whether there is a value at a path that JavaScript takes for true, such as `yes` or `1`.
    pub fn is_truthy(&self, path: &str) -> bool {
        let value = self.get(path).to_lowercase();
        !matches!(value.as_str(), "" | "false" | "0" | "null" | "~")
    }

    /// Returns the value at a path, or those of the list there, or the names in that list.
    pub fn list(&self, path: &str) -> Vec<&str> {
        let mut items = Vec::new();
        for (key, value) in &self.entries {
            let Some(rest) = key.strip_prefix(path) else {
                continue;
            };
            let field = rest.trim_start_matches(|ch: char| ch == '.' || ch.is_numeric());
            if matches!(field, "" | "name") && !value.is_empty() {
                items.push(value.as_str());
            }
        }
        items
    }

    /// Whether there is a value at or below a top-level key.
    pub fn has(&self, key: &str) -> bool {
        self.paths().any(|path| path.split('.').next() == Some(key))
    }

    /// Reads a mapping or a list that is not indented. All its paths begin with `prefix`.
    fn read_block(&mut self, prefix: &str, text: &str, depth: usize) {
        if depth >= DEPTH_MAX {
            return;
        }

        let mut lines = text.lines().peekable();
        let mut n_items = 0;
        while let Some(line) = lines.next() {
            let mut below = Vec::new();
            while let Some(nested) = lines.next_if(|next| is_nested_in(line, next)) {
                below.push(nested);
            }
            let below = below.join("\n");

            if let Some(item) = line.strip_prefix("- ") {
                n_items += 1;
                let path = format!("{prefix}{n_items}");
                if split_key(item).is_some() {
                    // The item is a mapping, whose first key is on the line of the dash.
                    self.read_value(path, "", &format!("  {item}\n{below}"), depth);
                } else {
                    self.read_value(path, item.trim(), &below, depth);
                }
            } else if let Some((key, value)) = split_key(line) {
                self.read_value(format!("{prefix}{key}"), value, &below, depth);
            }
        }
    }

    /// Reads a value that begins with `value` on the line of its key, and continues `below` it.
    fn read_value(&mut self, path: String, value: &str, below: &str, depth: usize) {
        let below = dedent(below);
        let starts_below = value.is_empty() || value.starts_with("# ");
        let is_block = is_mapping(&below) || below.trim_start().starts_with("- ");
        let folded = format!("{value} {}", below.replace('\n', " "));

        if starts_below && is_block {
            self.read_block(&format!("{path}."), &below, depth + 1);
        } else if matches!(value, "|" | "|-" | "|+") {
            self.push(path, below.trim());
        } else if matches!(value, ">" | ">-" | ">+") {
            self.push(path, below.replace('\n', " ").trim());
        } else if let Some(list) = strip_around(folded.trim(), "[", "]") {
            for (number, item) in (1..).zip(list.split(',')) {
                self.push(format!("{path}.{number}"), unquote(item));
            }
        } else {
            self.push(path, unquote(&folded));
        }
    }
}

/// Whether the first line that is not a comment has a key.
pub fn is_mapping(text: &str) -> bool {
    let unfolded = unfold_braces(text);
    let mut lines = unfolded.as_deref().unwrap_or(text).lines().map(str::trim);
    lines
        .find(|line| !line.is_empty() && !line.starts_with('#'))
        .and_then(split_key)
        .is_some()
}

/// Splits a line such as `key: value`.
pub fn split_key(line: &str) -> Option<(&str, &str)> {
    let (key, value) = match line.split_once(": ") {
        Some(parts) => parts,
        None => (line.trim_end().strip_suffix(':')?, ""),
    };
    let key = key.trim_end().trim_matches(['"', '\'']);
    let is_name = key
        .chars()
        .all(|ch| ch.is_alphanumeric() || "_-:.$".contains(ch));
    (is_name && !key.is_empty()).then_some((key, value.trim()))
}

/// Returns the YAML between the rules at the start of a file, and the text below them.
fn find_front_matter(text: &str) -> Option<(&str, &str)> {
    let (first_line, rest) = text.trim_start().split_once('\n')?;
    if first_line.trim_end() != "---" {
        return None;
    }

    let end = ["\n---", "\n...\n"]
        .iter()
        .filter_map(|rule| rest.find(rule))
        .min()?;
    let matter = &rest[..end];
    let (_rule, body) = rest[end + 1..].split_once('\n').unwrap_or_default();
    is_mapping(matter).then_some((matter, body))
}

/// Whether `line` is part of the value of `parent`. A list below a key needs no indentation.
fn is_nested_in(parent: &str, line: &str) -> bool {
    let is_item_of_key = line.starts_with("- ") && !parent.starts_with("- ");
    line.is_empty() || line.starts_with([' ', '\t']) || is_item_of_key
}

/// Writes `{ a: 1, b: 2 }` with one key on each line.
fn unfold_braces(text: &str) -> Option<String> {
    let entries = strip_around(text.trim(), "{", "}")?.split(',');
    let lines = entries.map(|entry| entry.trim().replacen("\":", "\": ", 1) + "\n");
    Some(lines.collect())
}

/// Returns a scalar without its quotes, its escapes and the comment after it.
fn unquote(value: &str) -> String {
    let value = value.trim();
    let split_quoted = |quote| value.strip_prefix(quote)?.rsplit_once(quote);
    if let Some((inner, _)) = split_quoted('"') {
        return inner.replace("\\\"", "\"").replace("\\\\", "\\");
    }
    if let Some((inner, _)) = split_quoted('\'') {
        return inner.replace("''", "'");
    }
    let before_comment = value.split(" #").next().unwrap_or_default();
    before_comment.trim().to_string()
}

#[cfg(test)]
mod tests {
    use super::Yaml;

    #[test]
    fn values_are_found_by_their_path() {
        let yaml = Yaml::parse(
            "a:\n  b: \"x: y\" # why\n  c: |\n    one\n    two\nwho:\n- name: A\n  org: U\n- B\n\
             d: [1, '2']\nloose: Week 3: [a](b)",
        );
        assert_eq!([yaml.get("a.b"), yaml.get("a.c")], ["x: y", "one\ntwo"]);
        assert_eq!([yaml.list("who"), yaml.list("d")], [["A", "B"], ["1", "2"]]);
        assert_eq!(yaml.get("loose"), "Week 3: [a](b)");
    }
}
