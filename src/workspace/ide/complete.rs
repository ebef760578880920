//! Finds what can be written at a place.
//!
//! In the tables of a deck, we write a word there that nobody knows, and read the deck again: the
//! mistake lists everything that would be right. A line of a protocol can rarely be read before it
//! is complete, so there we offer the names that its place can see.

use crate::diagnostic::{Diagnostics, Source};
use crate::protocol;
use crate::protocol::analysis::uses::Use;
use crate::protocol::builtin::function_names;
use crate::protocol::parse::lines_at_margin;
use crate::protocol::token::Token;
use crate::protocol::tree::STATEMENTS;
use crate::protocol::words::{AT_MARGIN, KEYWORDS, PLAIN};
use crate::site::{self, Inputs};
use crate::table::toml_syntax::{WordContext, word_context};
use crate::workspace::ide::syntax::{
    EnclosingBlocks, is_in_comment, line_at, previous_token, protocol_word_at, word_at,
};
use crate::workspace::ide::{TextEdit, is_protocol};
use crate::workspace::slice::{near, text};
use std::collections::BTreeMap;
use std::ops::{ControlFlow, Range};
use std::sync::Arc;

/// Something that can be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// What it is called.
    pub label: String,
    /// What it is, such as `register`; may be empty.
    pub kind: &'static str,
    /// The edit that writes it.
    pub edit: TextEdit,
}

/// Everything that fits at `at`.
pub fn complete(deck: &Inputs, file: &str, at: usize) -> Vec<Completion> {
    match text(deck, file) {
        Some(source) if is_protocol(file) => in_protocol(&source, at),
        Some(source) => in_table(deck, file, &source, at),
        None => Vec::new(),
    }
}

/// A name that nobody chooses, and that is not similar to any other.
const NONSENSE: &str = "zzzzzzzz";

fn in_table(deck: &Inputs, file: &str, source: &Arc<Source>, at: usize) -> Vec<Completion> {
    let range = word_at(&source.text, at);
    let mut deck = near(deck, file, at);
    let whole = text(&deck, file).map_or(String::new(), |source| source.text.clone());
    let (before, after) = (&whole[..range.start], &whole[range.end..]);

    for (open, close) in ways(file, &whole, &range) {
        let written = format!("{before}{open}{NONSENSE}{close}{after}");
        let files = &mut deck.content.files;
        files.insert(file.to_string(), written.into_bytes());
        let mut mistakes = Diagnostics::new();
        site::read_content(&deck, &mut |_| ControlFlow::Continue(()), &mut mistakes);

        let advice = mistakes
            .iter()
            .filter_map(|mistake| mistake.help.as_ref()?.instead.as_ref());
        let mut all = Vec::new();
        for instead in advice {
            // Some names have several words: `client 1`.
            let Some((first, last)) = instead.of.split_once(NONSENSE) else {
                continue;
            };
            let start = range.start - first.len().min(range.start);
            let place = source.place(start..(range.end + last.len()).min(whole.len()));

            // A key goes on with its value.
            let end = if close.ends_with('0') { " = " } else { close };
            all.extend(instead.known.iter().map(|name| Completion {
                label: name.clone(),
                kind: "",
                edit: (place.clone(), format!("{open}{name}{end}")),
            }));
        }

        if !all.is_empty() {
            return all;
        }
    }
    Vec::new()
}

/// What may have to stand around a word so that a table can be read: nothing for a part of a text,
/// a value for a key, or the quotes of a text.
fn ways(file: &str, text: &str, word: &Range<usize>) -> &'static [(&'static str, &'static str)] {
    if !file.ends_with(".toml") {
        return &[("", "")];
    }
    match word_context(text, word) {
        WordContext::InString | WordContext::Key => &[("", "")],
        WordContext::Value => &[("\"", "\"")],
        WordContext::AfterComma => &[("", " = 0"), ("\"", "\"")],
        WordContext::NewKey => &[("", " = 0")],
    }
}

fn in_protocol(source: &Arc<Source>, at: usize) -> Vec<Completion> {
    let text = &source.text;
    let range = protocol_word_at(text, at);
    if is_in_comment(source, range.start) {
        return Vec::new();
    }

    let uses = protocol::names(source);
    let names = Names {
        source,
        uses: &uses,
        at: range.start,
    };

    let mut all = match previous_token(source, range.start) {
        None if range.start == line_at(text, at).start => words("keyword", lines_at_margin()),
        None => names.beginnings(),
        _ if text[..range.start].ends_with('@') => names.of(&["label"]),
        Some(Token::Symbol(".")) => names.of(&["register", "field"]),
        Some(Token::Name(word)) if word == "on" || word == "send" => names.of(&["message"]),
        Some(Token::Name(word)) if word == "reset" => names.of(&["action"]),
        _ => names.values(),
    };

    // What is written already is no help.
    all.remove(&text[range.clone()]);
    let place = source.place(range);
    all.into_iter()
        .map(|(label, kind)| Completion {
            edit: (place.clone(), label.clone()),
            label,
            kind,
        })
        .collect()
}

/// Names, and what they stand for.
type Known = BTreeMap<String, &'static str>;

fn words<'a>(kind: &'static str, all: impl IntoIterator<Item = &'a str>) -> Known {
    all.into_iter()
        .map(|word| (word.to_string(), kind))
        .collect()
}

/// The names of a protocol, as seen from a place.
struct Names<'a> {
    source: &'a Arc<Source>,
    uses: &'a [Use],
    at: usize,
}

impl Names<'_> {
    /// All names of these kinds.
    fn of(&self, kinds: &[&str]) -> Known {
        self.which(|one| kinds.contains(&one.kind))
    }

    fn which(&self, is_seen: impl Fn(&Use) -> bool) -> Known {
        let seen = self
            .uses
            .iter()
            .filter(|one| one.range.start != self.at && is_seen(one));
        seen.map(|one| (self.source.text[one.range.clone()].to_string(), one.kind))
            .collect()
    }

    /// How an indented line can begin.
    fn beginnings(&self) -> Known {
        let role = EnclosingBlocks::find(self.source, self.at).item;
        let mut all =
            self.which(|one| one.kind == "register" && role.contains(&one.declared.start));

        let statements = STATEMENTS.into_iter().chain(["action", "on", "when"]);
        all.extend(words("keyword", statements));
        all.extend(words("keyword", ["all", "some"]));
        all
    }

    /// What can stand in the middle of a line.
    fn values(&self) -> Known {
        let text = &self.source.text;
        let EnclosingBlocks { item, role, scope } = EnclosingBlocks::find(self.source, self.at);
        let is_role = role.is_some();

        let mut all = self.which(|one| match one.kind {
            "register" => is_role && item.contains(&one.declared.start),
            "name" => scope.contains(&one.declared.start),
            "role" | "limit" | "word" | "record" => true,
            "message" => !is_role,
            _ => false,
        });

        all.extend(words("function", function_names()));
        all.extend(words("keyword", KEYWORDS.into_iter().chain(PLAIN)));

        if !text[line_at(text, self.at)].starts_with(' ') {
            all.extend(words("keyword", AT_MARGIN));
        }
        all
    }
}
