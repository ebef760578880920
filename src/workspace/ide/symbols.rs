//! Finds what a name in a file of the deck stands for.

use crate::diagnostic::{Place, Source};
use crate::protocol;
use crate::protocol::analysis::uses::Use;
use crate::site::Inputs;
use crate::workspace::ide::position::word;
use crate::workspace::slice::{all_scenes, text};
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
            let before = place.source.text[..place.range.start].trim_end_matches(' ');
            before.ends_with("on") && self.asked.kind == "message"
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
    if file.ends_with(".protocol") {
        let uses = protocol::names(&source);
        let asked = uses
            .iter()
            .find(|one| one.range.start <= at && at <= one.range.end);
        let thing = asked.map(|asked| thing(&source, &uses, asked.clone()));
        return thing.into_iter().collect();
    }

    let name = &source.text[word(&source.text, at, true)];
    let scenes = all_scenes(&source.text);
    let scene = scenes.into_iter().find(|(_, range)| range.contains(&at));

    // A scene is about the protocol that it names.
    let around = scene
        .filter(|_| file == "scenes.toml")
        .map(|(_, range)| &source.text[range]);

    let mut things = Vec::new();
    for path in deck.content.files.keys() {
        let Some(protocol) = protocol_in(path) else {
            continue;
        };
        if around.is_some_and(|scene| !scene.contains(&format!("\"{protocol}\""))) {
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
    let Some(source) = text(deck, file).filter(|_| !file.ends_with(".protocol")) else {
        return all;
    };

    let name = &source.text[word(&source.text, at, true)];
    let protocol = text(deck, &format!("protocols/{name}.protocol"));
    all.extend(protocol.map(|protocol| protocol.place(0..0)));

    if let Some(scenes) = text(deck, "scenes.toml").filter(|_| file != "scenes.toml") {
        let mut known = all_scenes(&scenes.text).into_iter();
        if let Some((_, range)) = known.find(|(scene, _)| *scene == name) {
            let start = range.start + "[scene.".len();
            all.push(scenes.place(start..start + name.len()));
        }
    }
    all
}
