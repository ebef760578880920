//! Turns an offset in a file into everything that can be written there.
//!
//! In the tables of a deck, we write a placeholder there and parse the deck again: the error lists
//! every name that would be valid, so a new key or column needs no change here. A line of a
//! protocol can rarely be parsed before it is complete, so there we offer the names that are in
//! scope.

use crate::ide::syntax::{
    EnclosingBlocks, is_in_comment, line_at, previous_token, protocol_word_at, word_at,
};
use crate::ide::values::complete_value_entry;
use crate::ide::{TextEdit, is_protocol};
use crate::slice::{decode_text_file, reduce_deck_to_offset_context};
use diagnostic::{Diagnostics, Source};
use generator::site::{self, Inputs};
use patch::toml_syntax::{WordContext, word_context};
use protocol::analysis::uses::NameUse;
use protocol::ast::STATEMENT_KEYWORDS;
use protocol::builtin::builtin_names;
use protocol::highlight::{KEYWORDS, TOP_LEVEL_KEYWORDS, UNCOLOURED_KEYWORDS};
use protocol::lexer::Token;
use protocol::parse::top_level_item_keywords;
use std::collections::BTreeMap;
use std::ops::{ControlFlow, Range};
use std::sync::Arc;

/// Something that can be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// Its entry in the list.
    pub label: String,
    /// Its kind, such as `register`; may be empty.
    pub kind: &'static str,
    /// The edit that writes it.
    pub edit: TextEdit,
}

/// Returns everything that fits at an offset.
pub fn completions_at(deck: &Inputs, file: &str, offset: usize) -> Vec<Completion> {
    match decode_text_file(deck, file) {
        Some(source) if is_protocol(file) => complete_in_protocol(&source, offset),
        Some(source) => complete_in_toml_or_table(deck, file, &source, offset),
        None => Vec::new(),
    }
}

/// A name that nobody chooses, and that is not similar to any other, so it is always an error.
const PLACEHOLDER: &str = "zzzzzzzz";

fn complete_in_toml_or_table(
    deck: &Inputs,
    file: &str,
    source: &Arc<Source>,
    offset: usize,
) -> Vec<Completion> {
    if let Some(entries) = complete_value_entry(deck, file, source, offset) {
        return entries
            .into_iter()
            .map(|(label, edit)| Completion {
                label,
                kind: "",
                edit,
            })
            .collect();
    }

    let range = word_at(&source.text, offset);
    let mut deck = reduce_deck_to_offset_context(deck, file, offset);
    let whole = decode_text_file(&deck, file).map_or(String::new(), |source| source.text.clone());
    let before = &whole[..range.start];
    let after = &whole[range.end..];

    // The syntax around the cursor may be ambiguous. The first reading that yields names wins.
    for (prefix, suffix) in placeholder_affixes(file, &whole, &range) {
        let probe = format!("{before}{prefix}{PLACEHOLDER}{suffix}{after}");
        let files = &mut deck.content.files;
        files.insert(file.to_string(), probe.into_bytes());
        let mut diagnostics = Diagnostics::new();
        site::load_content(&deck, &mut |_| ControlFlow::Continue(()), &mut diagnostics);

        let suggestions = diagnostics
            .iter()
            .filter_map(|diagnostic| diagnostic.help.as_ref()?.instead.as_ref());
        let mut found = Vec::new();
        for suggestion in suggestions {
            // Some names have several words, like `client 1`. The completion replaces them all.
            let Some((first, last)) = suggestion.of.split_once(PLACEHOLDER) else {
                continue;
            };
            let start = range.start - first.len().min(range.start);
            let span = source.span(start..(range.end + last.len()).min(whole.len()));

            // The value only served the parser: the author writes it.
            let end = if suffix.starts_with(" =") {
                " = "
            } else {
                suffix
            };
            found.extend(suggestion.known.iter().map(|name| Completion {
                label: name.clone(),
                kind: "",
                edit: (span.clone(), format!("{prefix}{name}{end}")),
            }));
        }

        if !found.is_empty() {
            return found;
        }
    }
    Vec::new()
}

/// Returns the texts to try before and after the placeholder so that the file parses: nothing
/// inside a string, a value after a key, or quotes around a value.
fn placeholder_affixes(
    file: &str,
    text: &str,
    word: &Range<usize>,
) -> &'static [(&'static str, &'static str)] {
    if !file.ends_with(".toml") {
        return &[("", "")];
    }
    // Some tables only look at a key if its value is a string.
    match word_context(text, word) {
        WordContext::InString | WordContext::Key => &[("", "")],
        WordContext::Value => &[("\"", "\"")],
        WordContext::AfterComma => &[("", " = 0"), ("\"", "\""), ("", " = \"\"")],
        WordContext::NewKey => &[("", " = 0"), ("", " = \"\"")],
    }
}

fn complete_in_protocol(source: &Arc<Source>, offset: usize) -> Vec<Completion> {
    let text = &source.text;
    let range = protocol_word_at(text, offset);
    if is_in_comment(source, range.start) {
        return Vec::new();
    }

    let uses = protocol::resolve_names(source);
    let cursor = NameLookup {
        source,
        uses: &uses,
        offset: range.start,
    };

    let mut found = match previous_token(source, range.start) {
        None if range.start == line_at(text, offset).start => {
            completion_candidates_of_kind("keyword", top_level_item_keywords())
        }
        None => cursor.statement_candidates(),
        _ if text[..range.start].ends_with('@') => cursor.names_of_kinds(&["label"]),
        Some(Token::Symbol(".")) => cursor.names_of_kinds(&["register", "field"]),
        Some(Token::Name(word)) if word == "on" || word == "send" => {
            cursor.names_of_kinds(&["message"])
        }
        Some(Token::Name(word)) if word == "reset" => cursor.names_of_kinds(&["action"]),
        _ => cursor.expression_candidates(),
    };

    // The word that is already there is no completion.
    found.remove(&text[range.clone()]);
    let span = source.span(range);
    found
        .into_iter()
        .map(|(label, kind)| Completion {
            edit: (span.clone(), label.clone()),
            label,
            kind,
        })
        .collect()
}

/// Names, each with its kind.
type Candidates = BTreeMap<String, &'static str>;

fn completion_candidates_of_kind<'a>(
    kind: &'static str,
    found: impl IntoIterator<Item = &'a str>,
) -> Candidates {
    found
        .into_iter()
        .map(|word| (word.to_string(), kind))
        .collect()
}

/// The names of a protocol, as seen from an offset.
struct NameLookup<'a> {
    source: &'a Arc<Source>,
    uses: &'a [NameUse],
    offset: usize,
}

impl NameLookup<'_> {
    /// Returns all names of these kinds, in any scope.
    fn names_of_kinds(&self, kinds: &[&str]) -> Candidates {
        self.names_where(|usage| kinds.contains(&usage.kind))
    }

    fn names_where(&self, is_visible: impl Fn(&NameUse) -> bool) -> Candidates {
        // The word at the cursor counts as a use of its own, however incomplete it is.
        let visible = self
            .uses
            .iter()
            .filter(|usage| usage.range.start != self.offset && is_visible(usage));
        visible
            .map(|usage| {
                (
                    self.source.text[usage.range.clone()].to_string(),
                    usage.kind,
                )
            })
            .collect()
    }

    /// Returns the words that can begin an indented line.
    fn statement_candidates(&self) -> Candidates {
        let role = EnclosingBlocks::find(self.source, self.offset).item;
        let mut found = self
            .names_where(|usage| usage.kind == "register" && role.contains(&usage.declared.start));

        let statements = STATEMENT_KEYWORDS
            .into_iter()
            .chain(["action", "on", "when"]);
        found.extend(completion_candidates_of_kind("keyword", statements));
        found.extend(completion_candidates_of_kind("keyword", ["all", "some"]));
        found
    }

    /// Returns the words that can stand in the middle of a line.
    fn expression_candidates(&self) -> Candidates {
        let text = &self.source.text;
        let EnclosingBlocks { item, role, scope } = EnclosingBlocks::find(self.source, self.offset);
        let is_role = role.is_some();

        let mut found = self.names_where(|usage| match usage.kind {
            "register" => is_role && item.contains(&usage.declared.start),
            "name" => scope.contains(&usage.declared.start),
            "role" | "limit" | "word" | "record" => true,
            "message" => !is_role,
            _ => false,
        });

        found.extend(completion_candidates_of_kind("function", builtin_names()));
        found.extend(completion_candidates_of_kind(
            "keyword",
            KEYWORDS.into_iter().chain(UNCOLOURED_KEYWORDS),
        ));

        if !text[line_at(text, self.offset)].starts_with(' ') {
            found.extend(completion_candidates_of_kind("keyword", TOP_LEVEL_KEYWORDS));
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::completions_at;
    use generator::site::Inputs;

    const PROTOCOL: &str = "role cook\n    dish = soup or pie \"cooks\"\n    \
                            pots = 0 \"pots\"\n    \
                            action stir\n        when dish = soup\n        dish = pie\n";

    /// Returns the labels of the completions at the `|` in `text`.
    fn complete(file: &str, text: &str) -> Vec<String> {
        let mut deck = Inputs::default();
        let files = [
            ("deck.toml", "title = \"A\"\n"),
            ("photo.svg", "<svg viewBox='0 0 9 9'/>"),
            ("protocols/p.protocol", PROTOCOL),
            (file, &text.replace('|', "")),
        ];
        deck.content.files = files.map(|(name, text)| (name.into(), text.into())).into();
        let completions = completions_at(&deck, file, text.find('|').expect("it has a cursor"));
        completions
            .into_iter()
            .map(|completion| completion.label)
            .collect()
    }

    #[test]
    fn a_scene_that_continues_another_knows_the_earlier_ones() {
        let start = "[scene.one]\ncast = { client = 1 }\n[scene.two]\n";
        let complete = |rest: &str| complete("scenes.toml", &format!("{start}{rest}\n"));
        assert_eq!(complete("after = \"|\""), ["one"]);
        let actors = complete("after = \"one\"\nlit = [\"|\"]");
        assert!(
            actors.iter().any(|actor| actor.starts_with("client")),
            "{actors:?}"
        );
    }

    #[test]
    fn the_keys_of_pictures_are_offered_with_their_values() {
        let start = "[scene.one]\nprotocol = \"p\"\ncast = { cook = 2 }\n";
        for (rest, expected) in [
            (
                "|",
                &["show", "fill", "picture", "grid", "ring", "bars", "chart"][..],
            ),
            ("picture = \"|\"", &["cards", "lines", "shapes"]),
            ("show = [\"|\"]", &["dish", "cook.pots"]),
            ("fill = { cook = \"|\" }", &["dish", "none"]),
            ("fill = { | }", &["cook"]),
        ] {
            let labels = complete("scenes.toml", &format!("{start}{rest}\n"));
            let is_offered = |name: &&str| labels.iter().any(|label| label == name);
            assert!(expected.iter().all(is_offered), "{rest}: {labels:?}");
        }
    }

    #[test]
    fn the_top_of_the_settings_offers_the_house_colour() {
        assert!(complete("deck.toml", "|\n").contains(&"colour".to_string()));
    }

    #[test]
    fn the_table_of_values_offers_words_and_styles() {
        let complete = |rest: &str| complete("deck.toml", &format!("title = \"A\"\n{rest}\n"));
        assert!(complete("[|]").contains(&"value".to_string()));
        assert_eq!(complete("[value]\n|"), ["pie", "soup"]);
        assert_eq!(complete("[value]\npie = \"blue\"\ns|"), ["soup"]);
        assert_eq!(complete("[value]\n# |"), [""; 0]);
        let styles = complete("[value]\npie = \"|\"");
        assert_eq!(
            styles.join(" "),
            "yellow blue green pink orange purple red teal grey crown dashed solid plain"
        );
    }

    #[test]
    fn images_are_offered_by_their_names() {
        let labels = complete("slides.tsv", "title\tsubtitle\nA\t![B](|.svg)\n");
        assert_eq!(labels, ["photo.svg"]);
    }
}
