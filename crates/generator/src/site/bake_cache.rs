//! Keeps baked slides from one build of a deck to the next.
//!
//! Baking takes half of the time of a build, and most changes are to a title or a caption. Without
//! this cache, an author who saves twice in a row would wait for the first build.
//!
//! **Invariant:** a build has the same bytes with and without it. A film depends on the table of
//! slides only through the [`BakingKey`], and a change to any other file empties the cache.

use crate::page::renderer::PageRenderer;
use crate::page::slide::baked::{BakingKey, Bakings};
use crate::site::inputs::Inputs;
use crate::site::read::files::differ_only_in_slides;
use crate::site::translations::Edition;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The baked slides of the last build.
#[derive(Default)]
pub struct BakeCache {
    inputs: Arc<Inputs>,
    /// By the language of the translation, or `None` for the original.
    by_language: BTreeMap<Option<String>, (BakingKey, Bakings)>,
}

impl BakeCache {
    /// Prepares for a build of `inputs`, and forgets the slides if they may be out of date.
    pub(super) fn set_inputs(&mut self, inputs: &Arc<Inputs>) {
        if self.inputs.searches != inputs.searches || !differ_only_in_slides(&self.inputs, inputs) {
            self.by_language.clear();
        }
        self.inputs = Arc::clone(inputs);
    }

    /// Gives `pages` the slides of the last build if they fit. Otherwise keeps those that it bakes.
    pub(super) fn share_with(&mut self, pages: &mut PageRenderer<'_>, edition: Edition<'_>) {
        let Some(key) = pages.baking_key() else {
            return;
        };
        let language = edition
            .translation()
            .map(|translation| translation.language.clone());
        match self.by_language.get(&language) {
            Some((last_key, bakings)) if *last_key == key => pages.bakings = bakings.clone(),
            _ => {
                let entry = (key, pages.bakings.clone());
                self.by_language.insert(language, entry);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::BakeCache;
    use crate::site::{self, DeckReader, Inputs, Progress};
    use std::ops::ControlFlow;
    use std::sync::Arc;

    const TABLE: &str = "title\tsubtitle\tscene\nA deck\t\tone\nA slide\tShort.\tone\n";
    const SCENES: &str = r#"
[scene.one]
protocol = "ping"
cast = { client = 1, server = 1 }

[scene.three]
protocol = "ping"
cast = { client = 1, server = 3 }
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
        for (file, old, new, is_reused) in [
            // The first build finds the cache empty.
            ("slides.tsv", "A slide", "The slide", false),
            ("slides.tsv", "Short.", "Brief.", true),
            ("slides.tsv", "The slide", "Our slide", true),
            ("slides.tsv", "Brief.", &long_caption, false),
            ("slides.tsv", "A deck\t", "\t", false),
            ("slides.tsv", "\t\tone", "\t\tthree", false),
            ("scenes.toml", "server = 1", "server = 2", false),
            ("protocols/ping.protocol", "asks", "calls", false),
            ("translations/de.tsv", "Kunde", "Kundin", false),
        ] {
            let bytes = inputs.content.files.get_mut(file).expect("the deck has it");
            *bytes = String::from_utf8_lossy(bytes).replace(old, new).into();
            let before = cache
                .by_language
                .get(&None)
                .map(|(_, bakings)| Arc::clone(bakings));

            let mut errors = Vec::new();
            let shared = Arc::new(inputs.clone());
            let rebuilt = site::rebuild(&shared, &mut cache, on_progress, &mut errors);
            let fresh = site::build(&DeckReader::new(&inputs), None, on_progress, &mut errors);
            let (rebuilt, fresh) = rebuilt.zip(fresh).unwrap_or_else(|| panic!("{errors:?}"));
            assert_eq!(fresh.simulated_scenes, [], "{new}");
            assert!(rebuilt.all_files() == fresh.all_files(), "{new}");

            let (_, after) = &cache.by_language[&None];
            let is_same = before.is_some_and(|before| Arc::ptr_eq(&before, after));
            assert_eq!(is_same, is_reused, "{new}");
        }
    }
}
