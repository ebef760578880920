//! Keeps baked slides from one build of a deck to the next.
//!
//! Baking takes nearly half of the time of a build, and most changes are to a caption or to one
//! scene.
//!
//! **Invariant:** a build has the same bytes with and without it. A film depends on the table of
//! its scene, on the results of that scene's searches, on the figures of rules, and on what
//! `page::slide::baked` calls its surroundings. These make up its key. A change to any file
//! other than the scenes and the table of slides empties the cache.

use crate::page::slide::baked::{BakedSlides, Baking};
use crate::site::content::Content;
use crate::site::inputs::{Inputs, is_slide_table};
use crate::site::read::files::load_optional_file;
use diagnostic::Diagnostics;
use scene::Scene;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use toml_edit::DocumentMut;

const SCENES: &str = "scenes.toml";

/// The slides by the hash of their key, each with whether it was used since the last good build.
type SlidesByKey = BTreeMap<[u8; 32], (Arc<Baking>, bool)>;

/// The baked slides of the last build.
#[derive(Default)]
pub struct BakeCache {
    inputs: Arc<Inputs>,
    /// The text of each scene's table, by the name of the scene.
    tables: BTreeMap<String, String>,
    slides: Mutex<SlidesByKey>,
}

impl BakeCache {
    /// Prepares for a build of `inputs`, and forgets the slides if any may be out of date.
    pub(super) fn set_inputs(&mut self, inputs: &Arc<Inputs>) {
        let have_same_files = || {
            list_shared_files(&self.inputs).eq(list_shared_files(inputs))
                && self.inputs.templates == inputs.templates
        };
        if !self.lock().is_empty() && !have_same_files() {
            self.slides = Mutex::default();
        }
        if self.inputs.content.files.get(SCENES) != inputs.content.files.get(SCENES) {
            self.tables = read_scene_tables(inputs).unwrap_or_default();
        }
        self.inputs = Arc::clone(inputs);
    }

    /// Forgets the slides that the build which has just succeeded did not need.
    pub(super) fn forget_unused(&mut self) {
        (self.lock()).retain(|_, (_, is_used)| std::mem::take(is_used));
    }

    /// Returns the cache as the pages of `content` use it.
    pub(super) fn for_content<'c>(&'c self, content: &'c Content) -> impl BakedSlides + 'c {
        CacheOfContent {
            cache: self,
            content,
        }
    }

    fn lock(&self) -> MutexGuard<'_, SlidesByKey> {
        self.slides.lock().expect("nothing panics under the lock")
    }
}

struct CacheOfContent<'c> {
    cache: &'c BakeCache,
    content: &'c Content,
}

impl BakedSlides for CacheOfContent<'_> {
    fn find_or_bake(
        &self,
        scene: &Scene,
        surroundings: &str,
        bake: &dyn Fn() -> Baking,
    ) -> Arc<Baking> {
        let CacheOfContent { cache, content } = self;
        let language = content.deck.as_ref().map(|deck| &deck.settings.language);
        let mut hash = Sha256::new_with_prefix(format!("{language:?}{surroundings}"));
        for (other, results) in content.scenes.iter().zip(&content.scene_results) {
            let name = &other.parsed.name;
            if *name == scene.parsed.name || other.parsed.algorithm().is_some() {
                let Some(table) = cache.tables.get(name) else {
                    return Arc::new(bake());
                };
                hash.update(format!("{:?}", (name, table, results)));
            }
        }
        let key = hash.finalize().into();

        // Without the lock, two threads can bake at once.
        let known = cache.lock().get(&key).map(|(slide, _)| Arc::clone(slide));
        let slide = known.unwrap_or_else(|| Arc::new(bake()));
        cache.lock().insert(key, (Arc::clone(&slide), true));
        slide
    }
}

/// Lists the files on which all films depend.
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
    use super::BakeCache;
    use crate::site::{self, DeckReader, Inputs, Progress};
    use std::ops::ControlFlow;
    use std::sync::Arc;

    const TABLE: &str =
        "title\tsubtitle\tscene\nA deck\t\tone\nA slide\tShort.\tone\nMore\tText.\tthree\n";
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
        let mut cache = BakeCache::default();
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
            let is_new = |(slide, _): &&_| !before.values().any(|(old, _)| Arc::ptr_eq(old, slide));
            assert_eq!(after.values().filter(is_new).count(), n_baked, "{new}");
        }
    }
}
