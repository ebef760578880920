//! The result of a build: the files of a deck, and what commands need to know about them.

use crate::page::chunks::Contents;
use crate::page::context::Card;
use crate::page::slide::baked::SimulatedScene;
use crate::page::slide::steps::count_text_steps;
use deck::slides::Slide;
use markup::image::Image;
use scene::Scene;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use table::toml_reader::Spanned;

/// A finished deck.
#[derive(Debug, Default)]
pub struct Site {
    /// The title of the deck.
    pub title: String,
    /// Its card on the front page.
    pub card: Card,
    /// The files, by path: pages, and the large images of all languages in `images/`.
    pub files: BTreeMap<String, Contents>,
    /// The new contents of `.checks`, to pass to the next build.
    pub checks: String,
    /// The number of searches that were postponed.
    pub unsearched: usize,
    /// The number of claims that hold as far as they were checked, which is not in every order.
    #[doc(hidden)]
    pub n_partly_checked_claims: usize,
    /// The URL at which the deck will be published, or empty.
    pub address: String,
    /// The pages that refer to a preview image of their slide, which the caller still has to
    /// render.
    pub previews: Vec<String>,
    /// The pages with a list that appears one point at a time. Their previews show all points.
    #[doc(hidden)]
    pub pages_with_points: BTreeSet<String>,
    /// The slides in order.
    #[doc(hidden)]
    pub slides: Vec<SlidePage>,
    /// The key of each of them, which stays the same when the slide moves.
    #[doc(hidden)]
    pub slide_keys: Vec<String>,
    /// The pages of its baked slides with the simulator instead, by name. They are no files.
    #[doc(hidden)]
    pub simulated_pages: BTreeMap<String, Contents>,
    /// The presenter window with the speaker notes, if the deck has some that its files leave out.
    #[doc(hidden)]
    pub private_presenter_page: Option<Contents>,
    /// The scenes that keep the simulator, although the deck asks for baking.
    #[doc(hidden)]
    pub simulated_scenes: Vec<SimulatedScene>,
    /// The number of slides that play, if the deck asks for baking.
    #[doc(hidden)]
    pub n_slides_to_bake: Option<usize>,
    /// All images in its texts.
    #[doc(hidden)]
    pub images: Vec<Arc<Image>>,
    /// The targets of its links to other decks, such as `raft/3.html#beat=2`.
    #[doc(hidden)]
    pub links_to_other_decks: Vec<Spanned<String>>,
    /// The same deck in other languages, by language tag. The tag is also the name of its folder.
    pub translations: BTreeMap<String, Site>,
}

/// The page of a slide.
#[derive(Clone, Debug)]
pub struct SlidePage {
    /// The number that readers see.
    pub number: u32,
    /// The name of its file.
    pub page: String,
    /// How often Next stays on the slide: for a sentence, a point of a list, or an answer.
    pub n_steps: usize,
    /// Whether it is an exercise.
    pub is_exercise: bool,
}

impl SlidePage {
    pub(super) fn new(slide: &Slide, scene: Option<&Scene>) -> SlidePage {
        let is_exercise = scene.is_some_and(|scene| scene.parsed.exercise().is_some());
        let n_steps = match scene.and_then(Scene::play) {
            _ if is_exercise => 1,
            Some(play) => play.story().beats.len(),
            None => count_text_steps(slide, scene),
        };
        SlidePage {
            number: slide.number,
            page: slide.page.clone(),
            n_steps,
            is_exercise,
        }
    }
}

impl Site {
    /// Returns all files by path, including those of translations.
    pub fn all_files(&self) -> BTreeMap<String, &Contents> {
        let files = self.files.iter();
        let mut all: BTreeMap<String, &Contents> =
            files.map(|(name, file)| (name.clone(), file)).collect();

        for (language, site) in &self.translations {
            let files = site.files.iter();
            all.extend(files.map(|(name, file)| (format!("{language}/{name}"), file)));
        }
        all
    }

    /// Returns whether the deck has speaker notes that its files leave out.
    #[doc(hidden)]
    pub fn omits_notes(&self) -> bool {
        self.private_presenter_page.is_some()
    }

    /// Puts the speaker notes into the presenter windows, for a site that only its author sees.
    #[doc(hidden)]
    pub fn show_notes_to_presenter(&mut self) {
        if let Some(page) = self.private_presenter_page.take() {
            self.files.insert("present.html".to_string(), page);
        }
        (self.translations.values_mut()).for_each(Site::show_notes_to_presenter);
    }

    /// Returns the page at a path with the simulator, if its slide is baked.
    #[doc(hidden)]
    pub fn simulated_page(&self, path: &str) -> Option<&Contents> {
        match path.split_once('/') {
            Some((language, name)) => self.translations.get(language)?.simulated_page(name),
            None => self.simulated_pages.get(path),
        }
    }

    /// Like [`Site::all_files`], but with the bytes, which are assembled for one file at a time.
    pub fn all_bytes(&self) -> impl Iterator<Item = (String, Cow<'_, [u8]>)> {
        let files = self.all_files().into_iter();
        files.map(|(name, contents)| (name, contents.bytes()))
    }
}
