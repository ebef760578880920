//! What all pages of a deck are rendered with. Each kind of page adds its methods in its own file.

use crate::page::context::{
    DeckContext, ExitLink, OtherLanguage, PageHead, PrintedScene, TextDirection,
};
use crate::page::course::series::{
    SITE_SEARCH_PAGE, Series, SiteDeck, encode_path_segment, url_from_translation,
};
use crate::page::csp::POLICY_PLACEHOLDER;
use crate::page::player::wire::scene::SceneMode;
use crate::page::slide_parts::{Baking, TextBox};
use crate::page::templates::Templates;
use crate::page::{order, slide_keys};
use deck::Deck;
use draw::storyboard::{Storyboard, Storyboards};
use draw::style::look::RoleLooks;
use scene::Scene;
use std::any::{Any, TypeId};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use tera::Value;

/// Renders the pages of one deck.
pub(crate) struct PageRenderer<'a> {
    pub(crate) deck: &'a Deck,
    pub(crate) looks: &'a RoleLooks,
    pub(crate) storyboards: &'a Storyboards<'a>,
    /// The scene of each slide.
    pub(crate) scenes: Vec<Option<&'a Scene>>,
    pub(crate) deck_context: DeckContext,
    /// `deck_context`, serialized once for all pages.
    pub(crate) deck_value: Value,
    pub(crate) templates: &'a Templates,
    pub(crate) series: Option<&'a Series>,
    next_deck: Option<NextDeck>,
    /// The key of each slide for a reader's progress.
    pub(crate) slide_keys: Vec<String>,
    /// The print version of each slide's scene, drawn on first use.
    pub(crate) print_cache: Vec<OnceLock<Arc<PrintedScene>>>,
    /// The film of each slide, baked on first use.
    pub(crate) bakings: Vec<OnceLock<Arc<Baking>>>,
    /// What earlier builds have made from the scenes, if the deck is being edited.
    pub(crate) earlier_parts: Option<&'a dyn EarlierParts>,
    /// The box for the text of each slide with a picture, measured on first use.
    pub(crate) text_boxes: OnceLock<Vec<Option<TextBox>>>,
    /// The CSS of the slides so far. Many slides have the same.
    css_cache: Mutex<BTreeMap<SlideStyle, Value>>,
    pub(crate) scene_mode: SceneMode,
}

/// Something that has been made from a scene, such as its film or its print version.
pub(crate) type Part = Arc<dyn Any + Send + Sync>;

/// Keeps parts from one build to the next.
pub(crate) trait EarlierParts: Sync {
    /// Returns the part of a scene that `description` stands for. Calls `make` if it is not known.
    fn find_or_make(&self, of: &Storyboard<'_>, description: &str, make: &dyn Fn() -> Part)
    -> Part;
}

/// The deck that follows in a series.
struct NextDeck {
    url: String,
    title: String,
}

/// The parts of a slide's CSS that vary within a deck.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SlideStyle {
    /// The names of the style sheets that it needs.
    pub stylesheets: Vec<&'static str>,
    /// The generated rules for its texts.
    pub text_css: String,
    /// The generated rules for its picture.
    pub picture_css: String,
}

impl<'a> PageRenderer<'a> {
    /// Creates a renderer for `deck`. `series` is its position if it is one of several decks, and
    /// `languages` are its translations.
    pub fn new(
        deck: &'a Deck,
        looks: &'a RoleLooks,
        storyboards: &'a Storyboards<'a>,
        templates: &'a Templates,
        series: Option<&'a Series>,
        languages: Vec<OtherLanguage>,
    ) -> PageRenderer<'a> {
        let settings = &deck.settings;
        let context = DeckContext {
            title: settings.title.clone(),
            description: settings.description.clone(),
            author: settings.author.clone(),
            language: settings.language.clone(),
            direction: TextDirection::for_language(&settings.language),
            states: order::encode_slide_states_as_ranges(&deck.slides),
            pages: order::encode_page_names(&deck.slides),
            last: deck.slides.last().map_or(0, |slide| slide.number),
            footer: deck.footer.html.clone(),
            logo: !deck.logo.is_empty(),
            keeps_captions: !settings.has_stories,
            front: series.map_or(String::new(), |_| "../index.html".to_string()),
            read: unused_page_name(deck, "read"),
            search: match series {
                Some(_) => format!("../{SITE_SEARCH_PAGE}"),
                None => unused_page_name(deck, "search"),
            },
            shares_search: series.is_some(),
            first: deck.slides.first().map_or(0, |slide| slide.number),
            studio: match series {
                Some(series) if settings.is_editable => series.studio.clone(),
                _ => String::new(),
            },
            languages,
        };

        let next_in_series = series.and_then(|series| series.next.as_ref());
        PageRenderer {
            deck,
            looks,
            storyboards,
            scenes: storyboards.scenes_by_slide(),
            deck_value: Value::from_serializable(&context),
            deck_context: context,
            templates,
            series,
            next_deck: next_in_series.map(|(folder, title)| {
                let url = format!("../{}/index.html", encode_path_segment(folder));
                NextDeck {
                    url,
                    title: title.clone(),
                }
            }),
            slide_keys: slide_keys::list_slide_keys(&deck.slides),
            print_cache: deck.slides.iter().map(|_| OnceLock::new()).collect(),
            bakings: deck.slides.iter().map(|_| OnceLock::new()).collect(),
            earlier_parts: None,
            text_boxes: OnceLock::new(),
            css_cache: Mutex::default(),
            scene_mode: SceneMode::Playing,
        }
    }

    /// Links a translation to the front page and to the next deck of `series`.
    pub fn with_links_from_translation(mut self, series: &Series, decks: &[SiteDeck]) -> Self {
        let language = &self.deck.settings.language;
        self.next_deck = series.next.as_ref().map(|(folder, title)| {
            let url = url_from_translation(decks, language, folder, "index.html");
            NextDeck {
                url,
                title: title.clone(),
            }
        });
        self.deck_context.front = "../../index.html".to_string();
        self.deck_value = Value::from_serializable(&self.deck_context);
        self
    }

    /// Sets how the scenes of slides are played.
    pub fn with_scene_mode(self, scene_mode: SceneMode) -> PageRenderer<'a> {
        PageRenderer { scene_mode, ..self }
    }

    /// Returns what `make` makes from the scene of the slide at `index`, or has made from the same
    /// scene in an earlier build. `options` must have all that it takes from the table of slides.
    /// The type of the result tells the parts of a scene apart.
    pub(crate) fn reuse_or_make<T: Any + Send + Sync>(
        &self,
        index: usize,
        options: impl Debug,
        make: impl Fn() -> T,
    ) -> Arc<T> {
        let Some((earlier, storyboard)) = self.earlier_parts.zip(self.storyboards.of_slide(index))
        else {
            return Arc::new(make());
        };
        let description = format!("{:?}", (TypeId::of::<T>(), options));
        let part = earlier.find_or_make(storyboard, &description, &|| Arc::new(make()));
        part.downcast().expect("its description has its type")
    }

    pub(crate) fn build_page_head(
        &self,
        title: String,
        style: Value,
        early_script: Value,
    ) -> PageHead<'_> {
        PageHead {
            deck: &self.deck_value,
            title,
            policy: POLICY_PLACEHOLDER,
            style,
            first: early_script,
            is_index: false,
            preview: None,
        }
    }

    /// Returns the file names of all slides, separated by spaces.
    pub(crate) fn list_pages(&self) -> String {
        let pages: Vec<&str> = self.deck.slides.iter().map(|slide| &*slide.page).collect();
        pages.join(" ")
    }

    /// Returns the link to the start of the next deck, if there is one.
    pub(crate) fn next_deck_link(&self) -> Option<ExitLink> {
        let NextDeck { url, title } = self.next_deck.as_ref()?;
        let words = &self.templates.words;
        Some(ExitLink {
            page: url.clone(),
            words: words.format_text("next_lesson", &[("title", title)]),
        })
    }

    /// Returns the link to the front page, if there is one.
    pub(super) fn front_page_link(&self) -> Option<ExitLink> {
        let words = self.templates.words.text("all_lessons").to_string();
        let page = self.deck_context.front.clone();
        (!page.is_empty()).then_some(ExitLink { page, words })
    }

    /// Returns the name of the script for a page with only text. A deck's own `reader.js` replaces
    /// it, too.
    pub(crate) fn script_for_text(&self) -> &'static str {
        if self.templates.scripts.is_custom("reader") {
            "reader"
        } else {
            "text"
        }
    }

    /// Concatenates the CSS for `style` once, so that all slides with this style share one string.
    pub(super) fn cached_css(&self, style: SlideStyle) -> Value {
        let mut cache = self
            .css_cache
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let text = cache.entry(style).or_insert_with_key(|style| {
            let parts = self.templates.styles.concat_with_common(&style.stylesheets);
            self.templates
                .styles
                .finish(&(parts + &style.text_css + &self.deck.logo + &style.picture_css))
        });
        text.clone()
    }
}

/// Returns the file name of a generated page. If a slide has that name, the slide keeps it, and the
/// generated page gets a number.
fn unused_page_name(deck: &Deck, name: &str) -> String {
    let mut page = format!("{name}.html");
    let mut number = 1;
    while deck.slides.iter().any(|slide| slide.page == page) {
        number += 1;
        page = format!("{name}-{number}.html");
    }
    page
}
