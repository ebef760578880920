//! Turns the cards of several decks into the front page that links to them.

use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::draw::animation::{self, Preview};
use crate::draw::stage;
use crate::page::contents::Contents;
use crate::page::context::{
    Card, DeckWords, Direction, FrontDeck, FrontPage, NeededDeck, PageHead,
};
use crate::page::policy::{PLACEHOLDER, seal};
use crate::page::series::{STUDIO, encoded};
use crate::page::slide::Pages;
use crate::page::templates::Templates;
use crate::scene::Scene;
use crate::story::reading_ms;
use crate::table::keyed::Placed;
use tera::Value;

impl Pages<'_> {
    /// Builds the deck's card for the front page. `scenes` has one entry per slide, and `featured`
    /// is the scene to animate.
    pub fn card(&self, scenes: &[Option<&Scene>], featured: Option<&Scene>) -> Card {
        let settings = &self.deck.settings;
        let words = &self.templates.words;
        let minutes = self.minutes(scenes);

        let picture = self.series.and_then(|series| {
            let playable = featured.and_then(|scene| Some((scene, scene.play.as_ref()?)));
            let animated = playable.map(|(scene, play)| {
                // All cards share one page, so their animations need distinct names.
                let name = format!("d{}", series.nth);
                animation::preview(scene, play, self.looks, &name)
            });

            animated.or_else(|| {
                let svg = stage::thumbnail(scenes.iter().find_map(|it| *it)?, self.looks);
                Some(Preview {
                    svg,
                    ..Preview::default()
                })
            })
        });
        let Preview { svg, said, style } = picture.unwrap_or_default();

        Card {
            title: settings.title.clone(),
            change: !self.words.studio.is_empty(),
            description: settings.description.clone(),
            learn: settings.learn.clone(),
            learn_heading: words.of("you_will_understand").to_string(),
            needs_heading: words.of("read_first").to_string(),
            needs: settings.needs.clone(),
            language: settings.language.clone(),
            time: words.counted("minutes_to_read", minutes, &minutes.to_string()),
            picture: Some(svg).filter(|svg| !svg.is_empty()),
            said,
            style,
            theme: settings.theme.clone(),
            n_slides: self.deck.slides.len(),
        }
    }

    /// Estimates the time to read every slide and watch every story, in minutes.
    fn minutes(&self, scenes: &[Option<&Scene>]) -> u64 {
        let slides = self.deck.slides.iter().zip(scenes).map(|(slide, scene)| {
            let play = scene.and_then(|scene| scene.play.as_ref());
            let story_ms = play
                .and_then(|play| play.story.times.ends.last())
                .copied()
                .unwrap_or(0);

            // A caption asks a question, and thinking about it takes as long as reading it.
            reading_ms(slide.name()) + 2 * reading_ms(&slide.caption.text) + story_ms
        });
        slides.map(u64::from).sum::<u64>().div_ceil(60_000)
    }
}

/// Returns the URL of the first page of the deck in `folder`.
fn first_page(folder: &str) -> String {
    format!("{}/index.html", encoded(folder))
}

/// Looks up the prerequisites of `card` among `earlier_decks`, and warns about each one that is
/// missing.
fn needed<'a>(
    card: &Card,
    earlier_decks: &'a [(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Vec<NeededDeck<'a>> {
    let mut prerequisites = Vec::new();
    for Placed { value: name, place } in &card.needs {
        let Some((folder, deck)) = earlier_decks.iter().find(|(folder, _)| folder == name) else {
            let message = format!("`{name}` does not come before this deck");
            let help = format!("name `{name}` earlier in the command, or remove it from `needs`");
            diagnostics.push(Diagnostic::warning(place.clone(), message).help(help));
            continue;
        };

        prerequisites.push(NeededDeck {
            title: &deck.title,
            language: &deck.language,
            page: first_page(folder),
        });
    }
    prerequisites
}

/// Renders the front page from the folder and the card of each deck. If rendering fails, adds the
/// error to `diagnostics` and returns `None`.
pub fn page(
    templates: &Templates,
    title: &str,
    cards: &[(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Option<Contents> {
    let first = cards.first();
    let language = first.map_or(String::new(), |(_, card)| card.language.clone());
    let direction = Direction::of(&language);
    let context = DeckWords {
        title: title.to_string(),
        language,
        direction,
        ..DeckWords::default()
    };

    let mut style = templates
        .styles
        .with(&["stage", "history", "moving", "front"]);
    style.extend(cards.iter().map(|(_, card)| card.style.as_str()));

    let decks = cards
        .iter()
        .enumerate()
        .map(|(index, (folder, card))| FrontDeck {
            number: index + 1,
            page: first_page(folder),
            needs: needed(card, &cards[..index], diagnostics),
            direction: Direction::of(&card.language),
            card,
        });
    let context = FrontPage {
        head: PageHead {
            deck: &Value::from_serializable(&context),
            title: title.to_string(),
            policy: PLACEHOLDER,
            style: Value::safe_string(&style),
            first: templates.scripts.get("first"),
            preview: None,
        },
        studio: if cards.iter().any(|(_, card)| card.change) {
            format!("{STUDIO}/index.html")
        } else {
            String::new()
        },
        decks: decks.collect(),
    };
    Some(seal(templates.fill("front.html", &context, diagnostics)?).html)
}
