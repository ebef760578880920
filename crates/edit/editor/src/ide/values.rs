//! Completes and renames the entries of the table `[value]` in `deck.toml`.
//!
//! Errors cannot lead the way here, as they do elsewhere: a build only knows which words pictures
//! show after it has played every story, which takes too long while somebody types.

use crate::ide::syntax::word_at;
use crate::ide::{TextEdit, is_protocol};
use crate::slice::decode_text_file;
use diagnostic::Source;
use generator::site::Inputs;
use generator::site::read::deck_files::SETTINGS_FILE;
use patch::toml_syntax::{WordContext, word_context};
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::Mark;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

/// Returns the words or the styles that fit at an offset, each with the edit that writes it.
/// Returns `None` outside the table.
pub(super) fn complete_value_entry(
    deck: &Inputs,
    file: &str,
    source: &Arc<Source>,
    offset: usize,
) -> Option<Vec<(String, TextEdit)>> {
    if file != SETTINGS_FILE {
        return None;
    }
    let text = &source.text;
    let lines = entry_lines(text);
    let has_cursor = |line: &&Range<usize>| (line.start..=line.end).contains(&offset);
    let line = lines.iter().find(has_cursor)?;
    let before = &text[line.start..offset];
    if before.contains('#') {
        return Some(Vec::new());
    }

    let range = word_at(text, offset);
    let names = if before.contains('=') {
        let styles = Fill::choices().map(Fill::name);
        let styles = styles.chain(Mark::ALL.map(Mark::name)).chain(["plain"]);
        styles.map(String::from).collect()
    } else {
        let mut words = declared_words(deck, |_| true);
        for other in lines.iter().filter(|other| *other != line) {
            words.remove(&text[key_of_line(text, other)]);
        }
        Vec::from_iter(words)
    };

    let (prefix, suffix) = match word_context(text, &range) {
        WordContext::InString | WordContext::Key => ("", ""),
        WordContext::Value | WordContext::AfterComma => ("\"", "\""),
        WordContext::NewKey => ("", " = "),
    };
    let completions = names.into_iter().map(|name| {
        let written = format!("{prefix}{name}{suffix}");
        (name, (source.span(range.clone()), written))
    });
    Some(completions.collect())
}

/// Returns the edit by which a word of `protocol` keeps its style under a new name. There is none
/// if another protocol still has the word, or if the new name has a style of its own.
pub(super) fn rename_value_entry(
    deck: &Inputs,
    protocol: &Source,
    old: &str,
    new: &str,
) -> Option<TextEdit> {
    let source = decode_text_file(deck, SETTINGS_FILE)?;
    let text = &source.text;
    let lines = entry_lines(text);
    let find_key = |name: &str| {
        let mut keys = lines.iter().map(|line| key_of_line(text, line));
        keys.find(|key| text[key.clone()] == *name)
    };
    let key = find_key(old)?;
    if find_key(new).is_some() {
        return None;
    }

    let elsewhere = declared_words(deck, |other| other.path != protocol.path);
    (!elsewhere.contains(old)).then(|| (source.span(key), new.to_string()))
}

/// Returns the words of the selected protocols.
fn declared_words(deck: &Inputs, is_selected: impl Fn(&Source) -> bool) -> BTreeSet<String> {
    let files = deck.content.files.keys().filter(|file| is_protocol(file));
    let mut words = BTreeSet::new();
    for source in files.filter_map(|file| decode_text_file(deck, file)) {
        if is_selected(&source) {
            let uses = protocol::resolve_names(&source).into_iter();
            let uses = uses.filter(|usage| usage.kind == "word");
            words.extend(uses.map(|usage| source.text[usage.range].to_string()));
        }
    }
    words
}

/// Returns the lines below the header `[value]`. The text need not be valid TOML.
fn entry_lines(text: &str) -> Vec<Range<usize>> {
    let mut lines = Vec::new();
    let mut start = 0;
    let mut is_inside = false;
    for line in text.split('\n') {
        if let Some(header) = line.trim_start().strip_prefix('[') {
            is_inside = header.split(']').next().map(str::trim) == Some("value");
        } else if is_inside {
            lines.push(start..start + line.len());
        }
        start += line.len() + 1;
    }
    lines
}

/// Returns the range of the first word of a line, without quotes.
fn key_of_line(text: &str, line: &Range<usize>) -> Range<usize> {
    let rest = text[line.clone()].trim_start_matches([' ', '\t', '"', '\'']);
    word_at(text, line.end - rest.len())
}
