//! Reads the YAML of front matter into texts by their path, such as `format.revealjs.footer`.
//!
//! It accepts any input, because Marp and remark do: `footer: Week 3: [Paxos](…)` is not YAML.

use crate::text::dedent;

/// Values in the order written. The path of an item of a list ends in its number, from 1.
#[derive(Clone, Debug, Default)]
pub struct Yaml(pub Vec<(String, String)>);

/// The maximum depth of keys that are read.
const DEPTH_MAX: usize = 12;

impl Yaml {
    /// Parses a block of YAML.
    pub fn parse(text: &str) -> Yaml {
        let mut yaml = Yaml::default();
        yaml.read_block("", &unfold_braces(text).unwrap_or_else(|| dedent(text)), 0);
        yaml
    }

    /// Splits a file into its front matter and the rest.
    pub fn split_front_matter(text: &str) -> (Yaml, &str) {
        let split = || {
            let (first, rest) = text.trim_start().split_once('\n')?;
            let end = ["\n---", "\n...\n"]
                .iter()
                .filter_map(|it| rest.find(it))
                .min()?;
            let body = rest[end + 1..]
                .split_once('\n')
                .map_or("", |(_, body)| body);
            let yaml = &rest[..end];
            (first.trim_end() == "---" && is_mapping(yaml)).then(|| (Yaml::parse(yaml), body))
        };
        split().unwrap_or((Yaml::default(), text))
    }

    /// Returns the last value at a path, or nothing.
    pub fn get(&self, path: &str) -> &str {
        let found = self.0.iter().rev().find(|(key, _)| key == path);
        found.map_or("", |(_, value)| value)
    }

    /// Whether there is a value at a path that JavaScript takes for true, such as `yes` or `1`.
    pub fn is_truthy(&self, path: &str) -> bool {
        !["", "false", "0", "null", "~"].contains(&&*self.get(path).to_lowercase())
    }

    /// Returns the value at a path, or those of the list there, or the names in that list.
    pub fn list(&self, path: &str) -> Vec<&str> {
        let is_item = |key: &str| {
            let rest = key.strip_prefix(path);
            let rest =
                rest.map(|it| it.trim_start_matches(|it: char| it == '.' || it.is_numeric()));
            matches!(rest, Some("" | "name"))
        };
        let items = self
            .0
            .iter()
            .filter(|(key, value)| is_item(key) && !value.is_empty());
        items.map(|(_, value)| value.as_str()).collect()
    }

    /// Whether there is a value at or below a top-level key.
    pub fn has(&self, key: &str) -> bool {
        self.0
            .iter()
            .any(|(path, _)| path.split('.').next() == Some(key))
    }

    fn read_block(&mut self, prefix: &str, text: &str, depth: usize) {
        let (mut lines, mut n_items) = (text.lines().peekable(), 0);
        while let Some(line) = lines.next().filter(|_| depth < DEPTH_MAX) {
            let item = line.strip_prefix("- ");
            let is_nested = |next: &&str| {
                let is_own_item = item.is_none() && next.starts_with("- ");
                next.is_empty() || next.starts_with([' ', '\t']) || is_own_item
            };
            let below: Vec<&str> = std::iter::from_fn(|| lines.next_if(is_nested)).collect();
            let below = below.join("\n");
            if let Some(item) = item {
                n_items += 1;
                let path = format!("{prefix}{n_items}");
                match split_key(item) {
                    Some(_) => self.read_value(path, "", &format!("  {item}\n{below}"), depth),
                    None => self.read_value(path, item.trim(), &below, depth),
                }
            } else if let Some((key, value)) = split_key(line) {
                self.read_value(format!("{prefix}{key}"), value, &below, depth);
            }
        }
    }

    fn read_value(&mut self, path: String, value: &str, below: &str, depth: usize) {
        let below = dedent(below);
        let is_block = is_mapping(&below) || below.trim_start().starts_with("- ");
        let folded = format!("{value} {}", below.replace('\n', " "));
        let list = folded
            .trim()
            .strip_prefix('[')
            .and_then(|it| it.strip_suffix(']'));
        if (value.is_empty() || value.starts_with("# ")) && is_block {
            self.read_block(&format!("{path}."), &below, depth + 1);
        } else if ["|", "|-", "|+"].contains(&value) {
            self.0.push((path, below.trim().to_string()));
        } else if [">", ">-", ">+"].contains(&value) {
            self.0
                .push((path, below.replace('\n', " ").trim().to_string()));
        } else if let Some(list) = list {
            let items = (1..).zip(list.split(','));
            self.0
                .extend(items.map(|(index, item)| (format!("{path}.{index}"), unquote(item))));
        } else {
            self.0.push((path, unquote(&folded)));
        }
    }
}

/// Whether the first line that is not a comment has a key.
pub fn is_mapping(text: &str) -> bool {
    let unfolded = unfold_braces(text);
    let mut lines = unfolded.as_deref().unwrap_or(text).lines().map(str::trim);
    lines
        .find(|it| !it.is_empty() && !it.starts_with('#'))
        .and_then(split_key)
        .is_some()
}

/// Writes `{ a: 1, b: 2 }` with one key on each line.
fn unfold_braces(text: &str) -> Option<String> {
    let entries = text.trim().strip_prefix('{')?.strip_suffix('}')?.split(',');
    Some(
        entries
            .map(|it| it.trim().replacen("\":", "\": ", 1) + "\n")
            .collect(),
    )
}

/// Splits a line such as `key: value`.
pub fn split_key(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line
        .split_once(": ")
        .or_else(|| Some((line.trim_end().strip_suffix(':')?, "")))?;
    let key = key.trim_end().trim_matches(['"', '\'']);
    let is_name = key
        .chars()
        .all(|it| it.is_alphanumeric() || "_-:.$".contains(it));
    (is_name && !key.is_empty()).then_some((key, value.trim()))
}

fn unquote(value: &str) -> String {
    let value = value.trim();
    let quoted = |quote| Some(value.strip_prefix(quote)?.rsplit_once(quote)?.0);
    match (quoted('"'), quoted('\'')) {
        (Some(inner), _) => inner.replace("\\\"", "\"").replace("\\\\", "\\"),
        (_, Some(inner)) => inner.replace("''", "'"),
        _ => value
            .split(" #")
            .next()
            .unwrap_or_default()
            .trim()
            .to_string(),
    }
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
