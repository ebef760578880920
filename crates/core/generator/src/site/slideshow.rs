//! The drawing stage of a build: turns a deck whose scenes have run into what its slides show.

use crate::page::context::OtherLanguage;
use crate::page::course::series::Series;
use crate::page::renderer::PageRenderer;
use crate::page::templates::Templates;
use crate::site::content::Content;
use crate::site::split_slides::find_continuing_slides;
use deck::Deck;
use deck::slides::Slide;
use draw::storyboard::Storyboards;
use markup::caption::Caption;
use scene::Scene;
use std::collections::BTreeSet;

/// A deck as readers get it, with a storyboard for each scene. The site, the editor's preview and
/// the exports all render their pages from one, so they agree on what a slide shows.
pub(super) struct Slideshow<'a> {
    pub content: &'a Content,
    pub deck: &'a Deck,
    pub storyboards: Storyboards<'a>,
}

impl<'a> Slideshow<'a> {
    /// Returns `None` if the slides could not be parsed.
    ///
    /// If the deck turns stories off, this removes them from `content`. That happens only now,
    /// because they are still checked, and can be edited and exported as pictures.
    pub fn new(content: &'a mut Content) -> Option<Slideshow<'a>> {
        let deck = content.deck.as_mut()?;
        if !deck.settings.has_stories {
            content.scenes = content.scenes.drain(..).map(Scene::without_story).collect();
            remove_questions(deck, &content.scenes);
        }

        // The slide before has answered the question that a copy of its row still has.
        let continuing = find_continuing_slides(deck, &content.scenes);
        for index in &continuing {
            remove_question(&mut deck.slides[*index]);
        }

        let deck = content.deck.as_ref()?;
        let mut storyboards = Storyboards::new(deck.scene_names(), &content.scenes, &content.looks);
        for index in continuing {
            storyboards.show_ending(index);
        }
        Some(Slideshow {
            content,
            deck,
            storyboards,
        })
    }

    /// Creates the renderer of its pages. `series` is its position if it is one of several decks,
    /// and `languages` are its translations.
    pub fn renderer<'r>(
        &'r self,
        templates: &'r Templates,
        series: Option<&'r Series>,
        languages: Vec<OtherLanguage>,
    ) -> PageRenderer<'r> {
        let looks = &self.content.looks;
        PageRenderer::new(
            self.deck,
            looks,
            &self.storyboards,
            templates,
            series,
            languages,
        )
    }
}

/// Removes the questions that stand in for a headline until a story ends. Those of games and
/// exercises stay.
fn remove_questions(deck: &mut Deck, scenes: &[Scene]) {
    let mut story_scenes = BTreeSet::new();
    for scene in scenes {
        let Some(play) = scene.play() else { continue };
        if !play.search().is_dare() && scene.parsed.exercise().is_none() {
            story_scenes.insert(&scene.parsed.name);
        }
    }

    for slide in &mut deck.slides {
        let had_story = slide
            .scene
            .as_ref()
            .is_some_and(|name| story_scenes.contains(name));
        if had_story {
            remove_question(slide);
        }
    }
}

/// Removes the question of a slide, unless that would leave it without a heading.
fn remove_question(slide: &mut Slide) {
    if !slide.heading_text().is_empty() {
        slide.question = Caption::default();
    }
}
