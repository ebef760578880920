//! Gives something another name, in all files of a deck.
//!
//! In its protocol, we know every place of the name. In the other files, we follow the mistakes of
//! a build: wherever it misses the old name and would accept the new one, the new one belongs.

use crate::diagnostic::help::Instead;
use crate::diagnostic::{Diagnostic, Diagnostics, Place, Source};
use crate::protocol;
use crate::protocol::analysis::names::{former_plural, plural};
use crate::site::{self, Inputs};
use crate::verify::Searches;
use crate::workspace::ide::symbols::{Thing, things};
use crate::workspace::ide::syntax::word_at;
use crate::workspace::ide::{TextEdit, is_protocol};
use crate::workspace::slice::{SCENES, keep_scenes, text};
use std::ops::{ControlFlow, Range};
use std::sync::Arc;

/// How often a deck is read again. After each mistake that is corrected, a build may see others.
const ROUNDS_MAX: usize = 12;
/// The files besides protocols that may contain names.
const FILES: [&str; 4] = [SCENES, "slides.tsv", "slides.csv", "deck.toml"];

/// An old name and the new one.
type Pair = (String, String);

/// A name that can be renamed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RenameTarget {
    /// The word at the cursor.
    pub span: Place,
    /// The name as it is declared, which editors offer for editing.
    pub name: String,
}

/// Returns the name at an offset, if it can be renamed.
pub fn rename_target(deck: &Inputs, file: &str, offset: usize) -> Option<RenameTarget> {
    let source = text(deck, file)?;
    let symbol = things(deck, file, offset).into_iter().next()?;

    // Outside a protocol, the symbol's own range is in another file.
    let range = if is_protocol(file) {
        symbol.asked.range.clone()
    } else {
        word_at(&source.text, offset)
    };
    Some(RenameTarget {
        span: source.place(range),
        name: symbol.name().to_string(),
    })
}

/// The places of the old name at `at`, each with the new name.
///
/// # Errors
///
/// The reason why it cannot have this name.
pub fn rename(deck: &Inputs, file: &str, at: usize, new: &str) -> Result<Vec<TextEdit>, String> {
    let thing = things(deck, file, at)
        .into_iter()
        .next()
        .ok_or("nothing in a protocol has this name")?;
    let pairs = pairs(&thing, new);

    let mut edits: Vec<TextEdit> = Vec::new();
    for place in thing.places() {
        let written = &place.source.text[place.range.clone()];
        if let Some((_, new)) = pairs.iter().find(|(old, _)| old == written) {
            edits.push((place, new.clone()));
        }
    }

    // The new name may have another meaning, or belong to something else.
    let renamed = replaced(&thing.source, &edits);
    if let (Ok(_), Err(mistakes)) = (protocol::read(&thing.source), protocol::read(&renamed)) {
        let first = mistakes.first().map(said).unwrap_or_default();
        return Err(first);
    }

    if thing.asked.kind != "name" {
        edits.extend(elsewhere(deck, &renamed, &pairs));
    }
    Ok(edits)
}

/// The names that change. The plural of a role follows its name.
fn pairs(thing: &Thing, new: &str) -> Vec<Pair> {
    let old = thing.name();
    let mut pairs = vec![(old.to_string(), new.to_string())];
    if thing.asked.kind == "role" {
        pairs.push((plural(old), plural(new)));
        if former_plural(old) != plural(old) {
            pairs.push((former_plural(old), plural(new)));
        }
    }
    pairs
}

fn said(mistake: &Diagnostic) -> String {
    let help = mistake.help.as_deref().unwrap_or_default();
    format!("{}: {help}", mistake.message)
        .trim_end_matches([':', ' '])
        .to_string()
}

/// A text after these edits, which are in its order.
fn replaced(source: &Source, edits: &[TextEdit]) -> Arc<Source> {
    let mut text = String::new();
    let mut at = 0;
    for (place, new) in edits {
        text.push_str(&source.text[at..place.range.start]);
        text.push_str(new);
        at = place.range.end;
    }
    text.push_str(&source.text[at..]);
    Source::new(source.path.as_str(), text)
}

/// A file in which some names have been replaced already.
struct Draft {
    file: &'static str,
    source: Arc<Source>,
    /// Each place of an old name, the new one, and whether it has been replaced.
    names: Vec<(Range<usize>, String, bool)>,
    /// The same places in the text that was read last.
    read: Vec<Range<usize>>,
}

impl Draft {
    fn new(deck: &Inputs, file: &'static str, pairs: &[Pair]) -> Option<Draft> {
        let source = text(deck, file)?;
        let mut names = Vec::new();
        for (old, new) in pairs {
            let all = source
                .text
                .match_indices(old.as_str())
                .map(|(at, _)| at..at + old.len());
            let whole = all.filter(|range| word_at(&source.text, range.start) == *range);
            names.extend(whole.map(|range| (range, new.clone(), false)));
        }

        names.sort_by_key(|(range, ..)| range.start);
        Some(Draft {
            file,
            source,
            names,
            read: Vec::new(),
        })
    }

    /// The names that have been replaced so far.
    fn edits(&self) -> Vec<TextEdit> {
        let done = self.names.iter().filter(|(.., done)| *done);
        done.map(|(range, new, _)| (self.source.place(range.clone()), new.clone()))
            .collect()
    }

    /// The text so far, to be read. Scenes without any of the names cannot change, so they are left
    /// out.
    fn text(&mut self) -> String {
        self.read = self.now();

        let text = replaced(&self.source, &self.edits()).text.clone();
        if self.file != SCENES {
            return text;
        }
        keep_scenes(&text, |scene| {
            self.read.iter().any(|name| scene.contains(&name.start))
        })
    }

    /// The current places of all names.
    fn now(&self) -> Vec<Range<usize>> {
        let mut longer = 0;
        let mut shorter = 0;
        let mut places = Vec::new();
        for (range, new, done) in &self.names {
            let start = range.start + longer - shorter;
            let length = if *done { new.len() } else { range.len() };
            places.push(start..start + length);
            longer += length;
            shorter += range.len();
        }
        places
    }

    /// Replaces the names in a place of the text that was read last. Returns whether there are any.
    fn replace(&mut self, place: &Range<usize>) -> bool {
        let mut is_new = false;
        for ((.., done), range) in self.names.iter_mut().zip(&self.read) {
            if !*done && place.start <= range.start && range.end <= place.end {
                (*done, is_new) = (true, true);
            }
        }
        is_new
    }
}

/// The places outside the protocol in which a build misses the old names.
fn elsewhere(deck: &Inputs, renamed: &Source, pairs: &[Pair]) -> Vec<TextEdit> {
    let mut drafts: Vec<Draft> = FILES
        .iter()
        .filter_map(|file| Draft::new(deck, file, pairs))
        .filter(|draft| !draft.names.is_empty())
        .collect();
    let mut deck = Inputs {
        searches: Searches::Later,
        ..deck.clone()
    };

    let folder = format!("{}/", deck.content.name);
    let protocol = renamed.path.strip_prefix(&folder).unwrap_or(&renamed.path);
    let files = &mut deck.content.files;
    files.insert(protocol.to_string(), renamed.text.clone().into_bytes());

    for _ in 0..ROUNDS_MAX {
        let mut names = drafts.iter().flat_map(|draft| &draft.names);
        if names.all(|(.., done)| *done) {
            break;
        }

        for draft in &mut drafts {
            let files = &mut deck.content.files;
            files.insert(draft.file.to_string(), draft.text().into_bytes());
        }

        let mut mistakes = Diagnostics::new();
        site::read_content(&deck, &mut |_| ControlFlow::Continue(()), &mut mistakes);

        let mut is_new = false;
        for mistake in mistakes.iter().filter(|mistake| is_missed(mistake, pairs)) {
            let Place { source, range } = &mistake.place;
            let file = source.path.strip_prefix(&folder).unwrap_or_default();
            let draft = drafts.iter_mut().find(|draft| draft.file == file);
            is_new |= draft.is_some_and(|draft| draft.replace(range));
        }

        if !is_new {
            break;
        }
    }
    drafts.iter().flat_map(Draft::edits).collect()
}

/// Whether a mistake is about an old name, and the new one would be right.
fn is_missed(mistake: &Diagnostic, pairs: &[Pair]) -> bool {
    let instead = mistake.help.as_ref().and_then(|help| help.instead.as_ref());
    let Some(Instead { of, known, .. }) = instead else {
        return false;
    };

    pairs
        .iter()
        .any(|(old, new)| of.contains(old) && known.contains(&of.replace(old, new)))
}
