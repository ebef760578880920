//! Reads BibTeX, and writes citations by author and year.

use crate::text::{
    after_last, bracketed, delimited, encode_attribute, non_empty, single_spaced, up_to,
};
use std::collections::BTreeMap;

/// The works that a deck can cite, by their keys.
#[derive(Default)]
pub struct Bibliography {
    works: BTreeMap<String, Work>,
}

/// The fields of an entry, without LaTeX.
pub struct Work {
    fields: BTreeMap<String, String>,
}

impl Bibliography {
    /// Adds the entries of a file.
    pub fn read(&mut self, bibtex: &str) {
        for entry in format!("\n{bibtex}").split("\n@").skip(1) {
            if let Some((_, body)) = entry.split_once('{')
                && let Some((key, fields)) = body.split_once(',')
            {
                self.works
                    .insert(key.trim().to_string(), Work::parse(fields));
            }
        }
    }

    /// Returns the work that is cited by this key.
    pub fn get(&self, key: &str) -> Option<&Work> {
        self.works.get(key)
    }
}

impl Work {
    /// Returns the authors as a citation names them.
    pub fn short_authors(&self) -> String {
        let authors = self
            .field(&["author", "editor", "title"])
            .unwrap_or_default();
        let surnames: Vec<String> = authors
            .split(" and ")
            .map(|name| encode_attribute(surname(name)))
            .collect();
        match &surnames[..] {
            [first, _, _, ..] => format!("{first} et al."),
            one_or_two => one_or_two.join(" and "),
        }
    }

    /// Returns the year of publication, or "n.d." for "no date".
    pub fn year(&self) -> String {
        let date = self.escaped_field(&["year", "date"]);
        let year = up_to(&date, &['-']);
        non_empty(year).unwrap_or("n.d.").to_string()
    }

    /// Returns its entry in the list of references, in Markdown.
    pub fn reference(&self) -> String {
        let authors = self.escaped_field(&["author", "editor"]);
        let venue = self.escaped_field(&["journal", "journaltitle", "booktitle", "publisher"]);
        [authors, self.year(), self.linked_title(), venue]
            .iter()
            .filter(|part| !part.is_empty())
            .map(|part| format!("{}. ", part.trim_end_matches('.')))
            .collect()
    }

    /// Parses fields such as `title = {Paxos}, author = "Lamport", year = 1998`.
    fn parse(mut rest: &str) -> Work {
        let mut fields = BTreeMap::new();
        while let Some((name, after)) = rest.split_once('=') {
            let name = name.trim_matches(|ch: char| !ch.is_alphabetic());
            let after = after.trim_start();
            let bare = up_to(after, &[',', '}']);
            let (value, length) = bracketed(after, '{', '}')
                .or_else(|| delimited(after, "\"", "\""))
                .unwrap_or((bare, bare.len()));

            fields.insert(name.to_lowercase(), remove_latex(value));
            rest = &after[length..];
        }
        Work { fields }
    }

    /// Returns its title in italics, as a link if it has a DOI or a URL.
    fn linked_title(&self) -> String {
        let title = self.escaped_field(&["title"]);
        if title.is_empty() {
            return title;
        }

        let doi_url = self
            .field(&["doi"])
            .map(|doi| format!("https://doi.org/{doi}"));
        match doi_url.as_deref().or(self.field(&["url"])) {
            Some(url) => format!("<a href=\"{}\"><em>{title}</em></a>", encode_attribute(url)),
            None => format!("<em>{title}</em>"),
        }
    }

    /// Returns the first of these fields that it has.
    fn field(&self, names: &[&str]) -> Option<&str> {
        names
            .iter()
            .find_map(|name| self.fields.get(*name))
            .map(String::as_str)
    }

    /// Returns the first of these fields that it has, escaped for Markdown, or nothing.
    fn escaped_field(&self, names: &[&str]) -> String {
        encode_attribute(self.field(names).unwrap_or_default())
    }
}

/// Returns the surname in `Lamport, Leslie` or `Leslie Lamport`.
fn surname(name: &str) -> &str {
    match name.split_once(',') {
        Some((surname, _)) => surname,
        None => after_last(name, ' '),
    }
}

/// Removes braces, and replaces the commands for accents with combining characters.
fn remove_latex(value: &str) -> String {
    let plain = single_spaced(&value.replace(['{', '}'], ""));
    let mut output = String::new();
    let mut chars = plain.chars();
    while let Some(ch) = chars.next() {
        let command = if ch == '\\' { chars.next() } else { None };
        if let Some(accent) = command.and_then(combining_accent) {
            // In Unicode, the accent follows its letter.
            output.extend(chars.next());
            output.push(accent);
        } else {
            output.push(command.unwrap_or(ch));
        }
    }
    output
}

fn combining_accent(command: char) -> Option<char> {
    match command {
        '`' => Some('\u{300}'),
        '\'' => Some('\u{301}'),
        '^' => Some('\u{302}'),
        '~' => Some('\u{303}'),
        '"' => Some('\u{308}'),
        _ => None,
    }
}
