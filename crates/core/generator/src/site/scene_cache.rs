//! Keeps what has been made from each scene from one build of a deck to the next: its film, its
//! pictures, its controls and its print version.
//!
//! These parts take most of the time of a build, and most changes are to a caption or to one scene.
//!
//! **Invariant:** a build has the same bytes with and without it. A part depends on
//!
//! - the table of its scene and the results of its searches, and on those of the figures of rules;
//! - what the deck decides for all scenes together, which is in their pictures and answers:
//!   colours, wires, the order of answers, and the neighbours with which a layout is shared;
//! - some facts about its slide, which the page that asks for it names.
//!
//! These make up its key. A change to any file other than the scenes and the table of slides
//! empties the cache.

use crate::page::renderer::{EarlierParts, Part};
use crate::site::content::Content;
use crate::site::inputs::{Inputs, is_slide_table};
use crate::site::read::files::load_optional_file;
use diagnostic::Diagnostics;
use draw::storyboard::Storyboard;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use toml_edit::DocumentMut;

const SCENES: &str = "scenes.toml";

/// The hash of all that a scene depends on.
type SceneKey = [u8; 32];
/// The parts by scene and description, each with whether it was used since the last good build.
type PartsByKey = BTreeMap<(SceneKey, String), (Part, bool)>;

/// The parts of the last build.
#[derive(Default)]
pub struct SceneCache {
    inputs: Arc<Inputs>,
    /// The text of each scene's table, by the name of the scene.
    tables: BTreeMap<String, String>,
    parts: Mutex<PartsByKey>,
}

impl SceneCache {
    /// Prepares for a build of `inputs`, and forgets the parts if any may be out of date.
    pub(super) fn set_inputs(&mut self, inputs: &Arc<Inputs>) {
        let have_same_files = || {
            list_shared_files(&self.inputs).eq(list_shared_files(inputs))
                && self.inputs.templates == inputs.templates
        };
        if !self.lock().is_empty() && !have_same_files() {
            self.parts = Mutex::default();
        }
        if self.inputs.content.files.get(SCENES) != inputs.content.files.get(SCENES) {
            self.tables = read_scene_tables(inputs).unwrap_or_default();
        }
        self.inputs = Arc::clone(inputs);
    }

    /// Forgets the parts that the build which has just succeeded did not need.
    pub(super) fn forget_unused(&mut self) {
        (self.lock()).retain(|_, (_, is_used)| std::mem::take(is_used));
    }

    /// Returns the cache as the pages of `content` use it.
    pub(super) fn for_content<'c>(&'c self, content: &'c Content) -> impl EarlierParts + 'c {
        let names = content.scenes.iter().map(|scene| &*scene.parsed.name);
        CacheOfContent {
            cache: self,
            content,
            keys: names.map(|name| (name, OnceLock::new())).collect(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, PartsByKey> {
        self.parts.lock().expect("nothing panics under the lock")
    }
}

struct CacheOfContent<'c> {
    cache: &'c SceneCache,
    content: &'c Content,
    /// The key of each scene, by its name. A preview needs only one.
    keys: BTreeMap<&'c str, OnceLock<Option<SceneKey>>>,
}

impl CacheOfContent<'_> {
    /// Returns `None` if the text of a table is not known.
    fn compute_key(&self, storyboard: &Storyboard<'_>) -> Option<SceneKey> {
        let (content, scene) = (self.content, storyboard.scene());
        let language = &content.deck.as_ref()?.settings.language;
        let answers = scene.run.as_ref().map(|run| &run.answers);
        let variants = scene.number_variants.iter().map(|variant| &variant.picture);
        let pictures = Vec::from_iter(variants.chain(storyboard.pictures_of_layout()));
        let decided = (language, &content.looks, answers, pictures);
        let mut hash = Sha256::new_with_prefix(format!("{:?}", (&scene.parsed.name, decided)));

        for (index, other) in content.scenes.iter().enumerate() {
            let name = &other.parsed.name;
            if *name == scene.parsed.name || other.parsed.algorithm().is_some() {
                let table = self.cache.tables.get(name)?;
                let results = content.scene_results.get(index);
                hash.update(format!("{:?}", (name, table, results)));
            }
        }
        Some(hash.finalize().into())
    }
}

impl EarlierParts for CacheOfContent<'_> {
    fn find_or_make(
        &self,
        of: &Storyboard<'_>,
        description: &str,
        make: &dyn Fn() -> Part,
    ) -> Part {
        // The end of a story has the name of its scene, and is only one picture.
        if of.scene().ending.is_some() {
            return make();
        }
        let scene_key = self.keys[&*of.scene().parsed.name].get_or_init(|| self.compute_key(of));
        let Some(scene_key) = scene_key else {
            return make();
        };
        let key = (*scene_key, description.to_string());

        // Without the lock, two threads can make parts at once.
        let known = self
            .cache
            .lock()
            .get(&key)
            .map(|(part, _)| Arc::clone(part));
        let part = known.unwrap_or_else(make);
        self.cache.lock().insert(key, (Arc::clone(&part), true));
        part
    }
}

/// Lists the files on which all parts depend.
fn list_shared_files(inputs: &Inputs) -> impl Iterator<Item = (&String, &Vec<u8>)> {
    let files = inputs.content.files.iter();
    files.filter(|(name, _)| !is_slide_table(name) && *name != SCENES)
}

fn read_scene_tables(inputs: &Inputs) -> Option<BTreeMap<String, String>> {
    let source = load_optional_file(&inputs.content, SCENES, &mut Diagnostics::new());
    let document: DocumentMut = source.text.parse().ok()?;
    let scenes = document.get("scene")?.as_table_like()?.iter();
    // As a value, a table includes the tables below it.
    let write = |table: &toml_edit::Item| Some(table.clone().into_value().ok()?.to_string());
    scenes
        .map(|(name, table)| Some((name.to_string(), write(table)?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::{Part, SceneCache};
    use crate::page::slide_parts::Baking;
    use crate::site::{self, DeckReader, Inputs, Progress};
    use std::ops::ControlFlow;
    use std::sync::Arc;

    const TABLE: &str = "title\tsubtitle\tscene\nA deck\t\tone\nA slide\tShort.\tone\n\
                         More\tText.\tthree\nAll\t\trules\nSome\t\task\n";
    const SCENES: &str = r#"
[scene.one]
protocol = "ping"
cast = { client = 1, server = 1 }

[scene.three]
protocol = "ping"
cast = { client = 1, server = 3 }

[[scene.three.story]]
say = "It asks."
do = "client 1"

# These have the same picture, and each is in the key of the other.
[scene.rules]
protocol = "ping"
rules = true

[scene.ask]
protocol = "ping"
rules = ["client.ask"]
"#;
    const PROTOCOL: &str = r#"
role client outside
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send request() to servers
        say "{self} asks."

role server
    heard = 0  "heard"
    on request() from client
        heard = heard + 1
        say "{self} has heard it."
"#;

    #[test]
    fn a_rebuild_bakes_only_after_changes_to_a_film_and_equals_a_fresh_build() {
        let mut inputs = Inputs::default();
        for (name, text) in [
            ("slides.tsv", TABLE),
            ("deck.toml", "title = \"A deck\"\nbake = true\n"),
            ("scenes.toml", SCENES),
            ("protocols/ping.protocol", PROTOCOL),
            ("translations/de.tsv", "text\ttranslation\nclient\tKunde\n"),
        ] {
            inputs.content.files.insert(name.into(), text.into());
        }

        let long_caption = "This caption takes room from its picture. ".repeat(5);
        let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
        let mut cache = SceneCache::default();
        // Each language has two films: the first two slides share one.
        for (file, old, new, n_baked) in [
            // The first build finds the cache empty.
            ("slides.tsv", "A slide", "The slide", 4),
            ("slides.tsv", "Short.", "Brief.", 0),
            ("slides.tsv", "The slide", "Our slide", 0),
            ("scenes.toml", "[scene.one]", "# A comment\n[scene.one]", 0),
            ("scenes.toml", "It asks.", "It calls.", 2),
            ("slides.tsv", "Brief.", &long_caption, 2),
            ("scenes.toml", "server = 1", "server = 2", 2),
            ("protocols/ping.protocol", "asks", "calls", 4),
            ("translations/de.tsv", "Kunde", "Kundin", 4),
        ] {
            let bytes = inputs.content.files.get_mut(file).expect("the deck has it");
            *bytes = String::from_utf8_lossy(bytes).replace(old, new).into();
            let before = cache.lock().clone();

            let mut errors = Vec::new();
            let shared = Arc::new(inputs.clone());
            let rebuilt = site::rebuild(&shared, &mut cache, on_progress, &mut errors);
            let fresh = site::build(&DeckReader::new(&inputs), None, on_progress, &mut errors);
            let (rebuilt, fresh) = rebuilt.zip(fresh).unwrap_or_else(|| panic!("{errors:?}"));
            assert_eq!(fresh.simulated_scenes, [], "{new}");
            assert!(rebuilt.all_files() == fresh.all_files(), "{new}");

            let after = cache.lock();
            let is_new = |part: &&Part| !before.values().any(|(old, _)| Arc::ptr_eq(old, part));
            let parts = after.values().map(|(part, _)| part);
            let films = parts.filter(is_new).filter(|part| part.is::<Baking>());
            assert_eq!(films.count(), n_baked, "{new}");
        }
    }
}
