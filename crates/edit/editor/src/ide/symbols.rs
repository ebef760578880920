//! Turns a name in a file of a deck into its symbol, with definitions and references.

use crate::ide::is_protocol;
use crate::ide::syntax::{previous_token, word_at};
use crate::slice::{decode_text_file, scene_sections};
use diagnostic::{Source, Span};
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{protocol_name, protocol_path};
use patch::toml_syntax::decode_all_toml_strings;
use protocol::analysis::uses::NameUse;
use protocol::lexer::Token;
use std::sync::Arc;

/// Something with a name in a protocol, such as a role, a register or a message.
pub struct Symbol {
    /// The protocol.
    pub source: Arc<Source>,
    /// All names in it.
    pub uses: Vec<NameUse>,
    /// One occurrence of the symbol.
    pub occurrence: NameUse,
}

impl Symbol {
    fn new(source: &Arc<Source>, uses: &[NameUse], occurrence: NameUse) -> Symbol {
        Symbol {
            source: source.clone(),
            uses: uses.to_vec(),
            occurrence,
        }
    }

    /// Returns its name as it is declared.
    pub fn name(&self) -> &str {
        &self.source.text[self.occurrence.declared.clone()]
    }

    /// Returns all its occurrences in its protocol.
    pub fn references(&self) -> Vec<Span> {
        let same = self
            .uses
            .iter()
            .filter(|usage| usage.declared == self.occurrence.declared);
        same.map(|usage| self.source.span(usage.range.clone()))
            .collect()
    }

    /// Returns its declaration. A message has none, so it gets the rules that handle it.
    fn definitions(&self) -> Vec<Span> {
        let mut handlers = self.references();
        handlers.retain(|span| {
            let before = previous_token(&span.source, span.range.start);
            self.occurrence.kind == "message"
                && matches!(before, Some(Token::Name(word)) if word == "on")
        });

        if handlers.is_empty() {
            handlers.push(self.source.span(self.occurrence.declared.clone()));
        }
        handlers
    }
}

/// Resolves the name at an offset. Outside protocols, it may match several symbols.
pub fn symbols_at(deck: &Inputs, file: &str, offset: usize) -> Vec<Symbol> {
    let Some(source) = decode_text_file(deck, file) else {
        return Vec::new();
    };
    if is_protocol(file) {
        let uses = protocol::resolve_names(&source);
        let occurrence = uses
            .iter()
            .find(|usage| usage.range.start <= offset && offset <= usage.range.end);
        let symbol = occurrence.map(|occurrence| Symbol::new(&source, &uses, occurrence.clone()));
        return symbol.into_iter().collect();
    }

    let name = &source.text[word_at(&source.text, offset)];
    // In a scene, only the protocols that it names count.
    let named = if file == SCENES_FILE {
        strings_of_scene_at(&source.text, offset)
    } else {
        None
    };

    let mut symbols = Vec::new();
    for path in deck.content.files.keys() {
        let Some(protocol) = protocol_name(path) else {
            continue;
        };
        if named
            .as_ref()
            .is_some_and(|named| !named.iter().any(|name| name == protocol))
        {
            continue;
        }
        let Some(source) = decode_text_file(deck, path) else {
            continue;
        };

        let uses = protocol::resolve_names(&source);
        // The kind `name` is local to a rule or a claim, so other files cannot refer to it.
        let mut found = uses.clone();
        found.retain(|usage| usage.kind != "name" && source.text[usage.range.clone()] == *name);

        found.sort_by_key(|usage| usage.declared.start);
        found.dedup_by_key(|usage| usage.declared.start);
        symbols.extend(
            found
                .into_iter()
                .map(|occurrence| Symbol::new(&source, &uses, occurrence)),
        );
    }
    symbols
}

/// Returns the strings in the scene around an offset, or `None` outside all scenes.
fn strings_of_scene_at(text: &str, offset: usize) -> Option<Vec<String>> {
    let sections = scene_sections(text);
    let scene = sections
        .iter()
        .find(|section| section.range.contains(&offset))?;
    let parts = sections.iter().filter(|section| section.name == scene.name);
    let strings = parts.flat_map(|section| decode_all_toml_strings(&text[section.range.clone()]));
    Some(strings.collect())
}

/// Returns the occurrences in protocols of the symbols that the name at an offset refers to.
pub fn find_references(deck: &Inputs, file: &str, offset: usize) -> Vec<Span> {
    let symbols = symbols_at(deck, file, offset);
    symbols.iter().flat_map(Symbol::references).collect()
}

/// Returns where the name at an offset is defined: in a protocol, as a scene, or as a protocol.
pub fn find_definitions(deck: &Inputs, file: &str, offset: usize) -> Vec<Span> {
    let symbols = symbols_at(deck, file, offset);
    let mut spans: Vec<Span> = symbols.iter().flat_map(Symbol::definitions).collect();
    if is_protocol(file) {
        return spans;
    }
    let Some(source) = decode_text_file(deck, file) else {
        return spans;
    };

    let name = &source.text[word_at(&source.text, offset)];
    let protocol = decode_text_file(deck, &protocol_path(name));
    spans.extend(protocol.map(|protocol| protocol.span(0..0)));

    if file != SCENES_FILE
        && let Some(scenes) = decode_text_file(deck, SCENES_FILE)
    {
        let mut sections = scene_sections(&scenes.text).into_iter();
        let scene = sections.find(|section| section.name == name);
        spans.extend(scene.map(|section| scenes.span(section.name_range)));
    }
    spans
}
