//! Finds what a name in a file of the deck stands for.

use crate::diagnostic::{Place, Source};
use crate::protocol;
use crate::protocol::analysis::uses::Use;
use crate::protocol::token::Token;
use crate::site::Inputs;
use crate::table::toml_syntax::string_contents;
use crate::workspace::ide::is_protocol;
use crate::workspace::ide::syntax::{previous_token, word_at};
use crate::workspace::slice::{SCENES, scene_sections, text};
use std::sync::Arc;

/// Something with a name in a protocol.
pub struct Thing {
    /// The protocol.
    pub source: Arc<Source>,
    /// All names in it.
    pub uses: Vec<Use>,
    /// The name that was asked about.
    pub asked: Use,
}

impl Thing {
    /// Its name where it is declared.
    pub fn name(&self) -> &str {
        &self.source.text[self.asked.declared.clone()]
    }

    /// Every place where its protocol names it.
    pub fn places(&self) -> Vec<Place> {
        let same = self
            .uses
            .iter()
            .filter(|one| one.declared == self.asked.declared);
        same.map(|one| self.source.place(one.range.clone()))
            .collect()
    }

    /// Where it is declared. For a message, these are the rules that handle it.
    fn definitions(&self) -> Vec<Place> {
        let mut handled = self.places();
        handled.retain(|place| {
            let before = previous_token(&place.source, place.range.start);
            self.asked.kind == "message"
                && matches!(before, Some(Token::Name(word)) if word == "on")
        });

        if handled.is_empty() {
            handled.push(self.source.place(self.asked.declared.clone()));
        }
        handled
    }
}

/// What the name at `at` stands for. Outside protocols, a name may stand for several things.
pub fn things(deck: &Inputs, file: &str, at: usize) -> Vec<Thing> {
    let Some(source) = text(deck, file) else {
        return Vec::new();
    };
    if is_protocol(file) {
        let uses = protocol::names(&source);
        let asked = uses
            .iter()
            .find(|one| one.range.start <= at && at <= one.range.end);
        let thing = asked.map(|asked| thing(&source, &uses, asked.clone()));
        return thing.into_iter().collect();
    }

    let name = &source.text[word_at(&source.text, at)];
    // In a scene, only the protocols that it names count.
    let named = (file == SCENES).then(|| strings_of_scene_at(&source.text, at));
    let named = named.flatten();

    let mut things = Vec::new();
    for path in deck.content.files.keys() {
        let Some(protocol) = protocol_in(path) else {
            continue;
        };
        if named
            .as_ref()
            .is_some_and(|named| !named.iter().any(|name| name == protocol))
        {
            continue;
        }
        let Some(source) = text(deck, path) else {
            continue;
        };

        let uses = protocol::names(&source);
        let mut found = uses.clone();
        found.retain(|one| one.kind != "name" && source.text[one.range.clone()] == *name);

        found.sort_by_key(|one| one.declared.start);
        found.dedup_by_key(|one| one.declared.start);
        things.extend(found.into_iter().map(|asked| thing(&source, &uses, asked)));
    }
    things
}

/// Returns the strings in the scene around an offset, or `None` outside all scenes.
fn strings_of_scene_at(text: &str, offset: usize) -> Option<Vec<String>> {
    let sections = scene_sections(text);
    let scene = sections
        .iter()
        .find(|section| section.range.contains(&offset))?;
    let parts = sections.iter().filter(|section| section.name == scene.name);
    let strings = parts.flat_map(|section| string_contents(&text[section.range.clone()]));
    Some(strings.collect())
}

fn thing(source: &Arc<Source>, uses: &[Use], asked: Use) -> Thing {
    Thing {
        source: source.clone(),
        uses: uses.to_vec(),
        asked,
    }
}

/// The name of a protocol, by its file.
fn protocol_in(file: &str) -> Option<&str> {
    file.strip_prefix("protocols/")?.strip_suffix(".protocol")
}

/// Every place where the protocol names what the name at `at` stands for.
pub fn places(deck: &Inputs, file: &str, at: usize) -> Vec<Place> {
    let things = things(deck, file, at);
    things.iter().flat_map(Thing::places).collect()
}

/// Where the name at `at` is defined: in a protocol, as a scene, or as a protocol.
pub fn definitions(deck: &Inputs, file: &str, at: usize) -> Vec<Place> {
    let things = things(deck, file, at);
    let mut all: Vec<Place> = things.iter().flat_map(Thing::definitions).collect();
    let Some(source) = text(deck, file).filter(|_| !is_protocol(file)) else {
        return all;
    };

    let name = &source.text[word_at(&source.text, at)];
    let protocol = text(deck, &format!("protocols/{name}.protocol"));
    all.extend(protocol.map(|protocol| protocol.place(0..0)));

    if let Some(scenes) = text(deck, SCENES).filter(|_| file != SCENES) {
        let mut sections = scene_sections(&scenes.text).into_iter();
        let scene = sections.find(|section| section.name == name);
        all.extend(scene.map(|section| scenes.place(section.name_range)));
    }
    all
}
