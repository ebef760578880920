//! Turns a new name for a symbol into edits in all files of a deck.
//!
//! In its protocol, we know every occurrence. In the other files, we follow the errors of a build:
//! wherever it rejects the old name and would accept the new one, the new one belongs. Prose that
//! merely contains the same word therefore stays as it is.

use crate::ide::symbols::{Symbol, symbols_at};
use crate::ide::syntax::word_at;
use crate::ide::values::rename_value_entry;
use crate::ide::{TextEdit, is_protocol};
use crate::slice::{blank_unselected_scenes, decode_text_file};
use diagnostic::help::Suggestion;
use diagnostic::{Diagnostic, Diagnostics, Source, Span};
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::{self, Inputs};
use protocol::analysis::names::default_plural;
use std::ops::{ControlFlow, Range};
use std::sync::Arc;
use verify::SearchMode;

/// How often a deck is parsed again at most. Each corrected error may uncover others.
const ROUNDS_MAX: usize = 12;
/// The files besides protocols that may contain names.
const FILES_WITH_NAMES: [&str; 4] = [SCENES_FILE, "slides.tsv", "slides.csv", "deck.toml"];

/// A spelling of the symbol before and after the renaming.
struct NamePair {
    old: String,
    new: String,
}

/// A name that can be renamed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RenameTarget {
    /// The word at the cursor.
    pub span: Span,
    /// The name as it is declared, which editors offer for editing.
    pub name: String,
}

/// Returns the name at an offset, if it can be renamed.
pub fn rename_target(deck: &Inputs, file: &str, offset: usize) -> Option<RenameTarget> {
    let source = decode_text_file(deck, file)?;
    let symbol = symbols_at(deck, file, offset).into_iter().next()?;

    // Outside a protocol, the symbol's own range is in another file.
    let range = if is_protocol(file) {
        symbol.occurrence.range.clone()
    } else {
        word_at(&source.text, offset)
    };
    Some(RenameTarget {
        span: source.span(range),
        name: symbol.name().to_string(),
    })
}

/// Returns the edits that rename the symbol at an offset.
///
/// # Errors
///
/// The reason why it cannot have this name.
pub fn rename_symbol_at(
    deck: &Inputs,
    file: &str,
    offset: usize,
    new_name: &str,
) -> Result<Vec<TextEdit>, String> {
    let symbol = symbols_at(deck, file, offset)
        .into_iter()
        .next()
        .ok_or("nothing in a protocol has this name")?;
    let pairs = old_and_new_names_with_plurals(&symbol, new_name);

    let mut edits: Vec<TextEdit> = Vec::new();
    for span in symbol.references() {
        let spelling = &span.source.text[span.range.clone()];
        if let Some(pair) = pairs.iter().find(|pair| pair.old == spelling) {
            edits.push((span, pair.new.clone()));
        }
    }

    // The new name may be a keyword, or be taken. That only shows if the protocol had no errors.
    let renamed = apply_edits(&symbol.source, &edits);
    if protocol::compile(&symbol.source).is_ok()
        && let Err(errors) = protocol::compile(&renamed)
    {
        let first = errors.first().map(message_with_help).unwrap_or_default();
        return Err(first);
    }

    // The kind `name` is local to a rule or a claim.
    if symbol.occurrence.kind != "name" {
        edits.extend(rename_edits_outside_protocol(deck, &renamed, &pairs));
    }
    if symbol.occurrence.kind == "word"
        && let Some((span, text)) =
            rename_value_entry(deck, &symbol.source, symbol.name(), new_name)
        && !has_edit_at(&edits, &span)
    {
        edits.push((span, text));
    }
    Ok(edits)
}

fn has_edit_at(edits: &[TextEdit], span: &Span) -> bool {
    edits
        .iter()
        .any(|(other, _)| other.source.path == span.source.path && other.range == span.range)
}

/// Returns the names that change. The plural of a role follows its name.
fn old_and_new_names_with_plurals(symbol: &Symbol, new_name: &str) -> Vec<NamePair> {
    let old = symbol.name();
    let mut pairs = vec![NamePair {
        old: old.to_string(),
        new: new_name.to_string(),
    }];
    if symbol.occurrence.kind == "role" {
        pairs.push(NamePair {
            old: default_plural(old),
            new: default_plural(new_name),
        });
    }
    pairs
}

fn message_with_help(error: &Diagnostic) -> String {
    let help = error.help.as_deref().unwrap_or_default();
    format!("{}: {help}", error.message)
        .trim_end_matches([':', ' '])
        .to_string()
}

/// Applies edits, which must be in the order of the text.
fn apply_edits(source: &Source, edits: &[TextEdit]) -> Arc<Source> {
    let mut text = String::new();
    let mut copied = 0;
    for (span, new_name) in edits {
        text.push_str(&source.text[copied..span.range.start]);
        text.push_str(new_name);
        copied = span.range.end;
    }
    text.push_str(&source.text[copied..]);
    Source::new(source.path.as_str(), text)
}

/// A file in which some names have been replaced already.
struct RenameDraft {
    file: &'static str,
    source: Arc<Source>,
    /// The old names in `source`, in the order of the text.
    names: Vec<NameOccurrence>,
    /// Their ranges in the text that was parsed last.
    parsed_ranges: Vec<Range<usize>>,
}

/// A word that is spelled like an old name. It is replaced once an error shows that it is one.
struct NameOccurrence {
    range: Range<usize>,
    new_name: String,
    is_replaced: bool,
}

impl RenameDraft {
    fn new(deck: &Inputs, file: &'static str, pairs: &[NamePair]) -> Option<RenameDraft> {
        let source = decode_text_file(deck, file)?;
        let mut names = Vec::new();
        for NamePair { old, new } in pairs {
            for (offset, _) in source.text.match_indices(old.as_str()) {
                let range = offset..offset + old.len();
                let is_whole_word = word_at(&source.text, offset) == range;
                if is_whole_word {
                    names.push(NameOccurrence {
                        range,
                        new_name: new.clone(),
                        is_replaced: false,
                    });
                }
            }
        }

        names.sort_by_key(|name| name.range.start);
        Some(RenameDraft {
            file,
            source,
            names,
            parsed_ranges: Vec::new(),
        })
    }

    /// Returns the edits for the names that have been replaced so far.
    fn edits(&self) -> Vec<TextEdit> {
        self.names
            .iter()
            .filter(|name| name.is_replaced)
            .map(|name| (self.source.span(name.range.clone()), name.new_name.clone()))
            .collect()
    }

    /// Returns the text for the next build, and remembers where the names are in it. Scenes without
    /// any of the names cannot change, so they are left out.
    fn text_for_next_build(&mut self) -> String {
        self.parsed_ranges = self.name_ranges_after_edits();

        let text = apply_edits(&self.source, &self.edits()).text.clone();
        if self.file != SCENES_FILE {
            return text;
        }
        blank_unselected_scenes(&text, |scene| {
            self.parsed_ranges
                .iter()
                .any(|name| scene.contains(&name.start))
        })
    }

    /// Returns the ranges of all names after the replacements so far.
    fn name_ranges_after_edits(&self) -> Vec<Range<usize>> {
        let mut bytes_inserted = 0;
        let mut bytes_removed = 0;
        let mut ranges = Vec::new();
        for name in &self.names {
            let start = name.range.start + bytes_inserted - bytes_removed;
            let length = if name.is_replaced {
                name.new_name.len()
            } else {
                name.range.len()
            };
            ranges.push(start..start + length);
            bytes_inserted += length;
            bytes_removed += name.range.len();
        }
        ranges
    }

    /// Replaces the names in a range of the text that was parsed last. Returns whether any is new.
    fn accept_renames_in_range(&mut self, error_range: &Range<usize>) -> bool {
        let mut has_changed = false;
        for (name, range) in self.names.iter_mut().zip(&self.parsed_ranges) {
            let is_in_error = error_range.start <= range.start && range.end <= error_range.end;
            if is_in_error && !name.is_replaced {
                name.is_replaced = true;
                has_changed = true;
            }
        }
        has_changed
    }
}

/// Returns edits wherever a build with the renamed protocol rejects the old names.
fn rename_edits_outside_protocol(
    deck: &Inputs,
    renamed: &Source,
    pairs: &[NamePair],
) -> Vec<TextEdit> {
    let mut drafts: Vec<RenameDraft> = FILES_WITH_NAMES
        .iter()
        .filter_map(|file| RenameDraft::new(deck, file, pairs))
        .filter(|draft| !draft.names.is_empty())
        .collect();
    let mut deck = Inputs {
        searches: SearchMode::CachedOnly,
        ..deck.clone()
    };

    let protocol = deck.content.file_at(&renamed.path).to_string();
    let files = &mut deck.content.files;
    files.insert(protocol, renamed.text.clone().into_bytes());

    for _ in 0..ROUNDS_MAX {
        let mut names = drafts.iter().flat_map(|draft| &draft.names);
        if names.all(|name| name.is_replaced) {
            break;
        }

        for draft in &mut drafts {
            let files = &mut deck.content.files;
            files.insert(
                draft.file.to_string(),
                draft.text_for_next_build().into_bytes(),
            );
        }

        let mut errors = Diagnostics::new();
        site::load_content(&deck, &mut |_| ControlFlow::Continue(()), &mut errors);

        let mut has_changed = false;
        for error in errors
            .iter()
            .filter(|error| is_about_old_name(error, pairs))
        {
            let Span { source, range } = &error.place;
            let file = deck.content.file_at(&source.path);
            let draft = drafts.iter_mut().find(|draft| draft.file == file);
            has_changed |= draft.is_some_and(|draft| draft.accept_renames_in_range(range));
        }

        // The remaining occurrences cause no error, so they mean something else.
        if !has_changed {
            break;
        }
    }
    drafts.iter().flat_map(RenameDraft::edits).collect()
}

/// Returns whether an error is about an old name, and the new one would be valid.
fn is_about_old_name(error: &Diagnostic, pairs: &[NamePair]) -> bool {
    let instead = error.help.as_ref().and_then(|help| help.instead.as_ref());
    let Some(Suggestion { of, known, .. }) = instead else {
        return false;
    };

    pairs
        .iter()
        .any(|NamePair { old, new }| of.contains(old) && known.contains(&of.replace(old, new)))
}

#[cfg(test)]
mod tests {
    use super::rename_symbol_at;
    use generator::site::Inputs;

    #[test]
    fn the_settings_of_pictures_follow_a_new_name() {
        let protocol = "role cook\n    dish = soup or pie \"makes\"\n    \
             action stir\n        when dish = soup\n        dish = pie\n";
        let scenes = "[scene.one]\nprotocol = \"p\"\ncast = { cook = 2 }\n\
                      show = [\"cook.dish\"]\nfill = { cook = \"dish\" }\n";
        let mut deck = Inputs::default();
        let files = [
            ("deck.toml", "title = \"A\"\n[value]\npie = \"pink\"\n"),
            ("slides.tsv", "title\tsubtitle\tscene\nA\tB\tone\n"),
            ("scenes.toml", scenes),
            ("protocols/p.protocol", protocol),
        ];
        deck.content.name = "content".into();
        deck.content.files = files.map(|(name, text)| (name.into(), text.into())).into();

        for (name, file, count) in [
            ("pie", "deck.toml", 1),
            ("dish", "scenes.toml", 2),
            ("cook", "scenes.toml", 3),
        ] {
            let offset = protocol.find(name).expect("it is there");
            let edits = rename_symbol_at(&deck, "protocols/p.protocol", offset, "other");
            let spans = edits
                .expect("the name is free")
                .into_iter()
                .map(|(span, _)| span);
            let found: Vec<String> = spans
                .filter(|span| span.source.path.ends_with(file))
                .map(|span| span.source.text[span.range.clone()].to_string())
                .collect();
            assert_eq!(found, vec![name; count]);
        }
    }
}
