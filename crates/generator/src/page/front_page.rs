//! Turns the cards of several decks into the front page that links to them.

use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::draw::animation::{self, InlineAnimation};
use crate::draw::stage;
use crate::page::chunks::Contents;
use crate::page::context::{
    Card, DeckContext, ExitLink, FrontPage, FrontPageEntry, PageHead, Prerequisite, TextDirection,
};
use crate::page::csp::{POLICY_PLACEHOLDER, insert_csp};
use crate::page::series::{STUDIO_FOLDER, encode_path_segment};
use crate::page::slide::PageRenderer;
use crate::page::templates::Templates;
use crate::scene::Scene;
use crate::scene::diagram;
use crate::story::reading_time_ms;
use crate::table::toml_reader::Spanned;
use tera::Value;

impl PageRenderer<'_> {
    /// Builds the deck's card for the front page. `scenes` has one entry per slide, and `featured`
    /// is the scene to animate.
    pub fn build_front_page_card(
        &self,
        scenes: &[Option<&Scene>],
        featured: Option<&Scene>,
    ) -> Card {
        let settings = &self.deck.settings;
        let words = &self.templates.words;
        let minutes = self.reading_minutes(scenes);

        let picture = self.series.and_then(|series| {
            let playable = featured.and_then(|scene| Some((scene, scene.play.as_ref()?)));
            let animated = playable.map(|(scene, play)| {
                // All cards share one page, so their animations need distinct names.
                let name = format!("d{}", series.nth);
                animation::draw_inline_animation(scene, play, self.looks, &name)
            });

            animated.or_else(|| {
                let svg = stage::draw_thumbnail(scenes.iter().find_map(|it| *it)?, self.looks);
                Some(InlineAnimation {
                    svg,
                    ..InlineAnimation::default()
                })
            })
        });
        let InlineAnimation {
            svg,
            subtitles: said,
            style,
        } = picture.unwrap_or_default();

        Card {
            title: settings.title.clone(),
            change: !self.deck_context.studio.is_empty(),
            description: settings.description.clone(),
            learn: settings.learn.clone(),
            learn_heading: words.text("you_will_understand").to_string(),
            needs_heading: words.text("read_first").to_string(),
            needs: settings.prerequisites.clone(),
            language: settings.language.clone(),
            time: words.format_plural("minutes_to_read", minutes, &minutes.to_string()),
            picture: Some(svg).filter(|svg| !svg.is_empty()),
            said,
            style,
            theme: settings.theme.clone(),
            n_slides: self.deck.slides.len(),
            downloads: Vec::new(),
        }
    }

    /// Estimates the time to read every slide and watch every story, in minutes.
    fn reading_minutes(&self, scenes: &[Option<&Scene>]) -> u64 {
        let slides = self.deck.slides.iter().zip(scenes).map(|(slide, scene)| {
            let play = scene.and_then(|scene| scene.play.as_ref());
            let story_ms = play
                .and_then(|play| play.story.schedule.beat_ends_ms.last())
                .copied()
                .unwrap_or(0);

            // A caption asks a question, and thinking about it takes as long as reading it.
            reading_time_ms(slide.heading_text())
                + 2 * reading_time_ms(&slide.caption.text)
                + story_ms
        });
        slides.map(u64::from).sum::<u64>().div_ceil(60_000)
    }
}

/// Returns the URL of the first page of the deck in `folder`.
fn first_page_url(folder: &str) -> String {
    format!("{}/index.html", encode_path_segment(folder))
}

/// Returns the links to the files of the deck in `folder` that readers can download.
fn link_to_downloads(folder: &str, card: &Card) -> Vec<ExitLink> {
    let links = card.downloads.iter().map(|(format, file)| ExitLink {
        page: [folder, file].map(encode_path_segment).join("/"),
        words: format.to_string(),
    });
    links.collect()
}

/// Looks up the prerequisites of `card` among `earlier_decks`, and warns about each one that is
/// missing.
fn resolve_prerequisites<'a>(
    card: &Card,
    earlier_decks: &'a [(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Vec<Prerequisite<'a>> {
    let mut prerequisites = Vec::new();
    for Spanned { value: name, span } in &card.needs {
        let Some((folder, deck)) = earlier_decks.iter().find(|(folder, _)| folder == name) else {
            let message = format!("`{name}` does not come before this deck");
            let help =
                format!("list `{name}` earlier on the command line, or remove it from `needs`");
            diagnostics.push(Diagnostic::warning(span.clone(), message).help(help));
            continue;
        };

        prerequisites.push(Prerequisite {
            title: &deck.title,
            language: &deck.language,
            page: first_page_url(folder),
        });
    }
    prerequisites
}

/// Renders the front page from the folder and the card of each deck. If rendering fails, adds the
/// error to `diagnostics` and returns `None`.
pub fn render_front_page(
    templates: &Templates,
    title: &str,
    links: &[ExitLink],
    cards: &[(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Option<Contents> {
    let first = cards.first();
    let language = first.map_or(String::new(), |(_, card)| card.language.clone());
    let direction = TextDirection::for_language(&language);
    let context = DeckContext {
        title: title.to_string(),
        language,
        direction,
        ..DeckContext::default()
    };

    let mut sheets = vec!["stage", "history", "moving", "values", "shapes", "emphasis"];
    sheets.extend(diagram::KINDS.iter().map(|(name, _)| *name));
    sheets.push("front");
    let mut style = templates.styles.concat_with_common(&sheets);
    style.extend(cards.iter().map(|(_, card)| card.style.as_str()));

    let decks = cards
        .iter()
        .enumerate()
        .map(|(index, (folder, card))| FrontPageEntry {
            number: index + 1,
            page: first_page_url(folder),
            needs: resolve_prerequisites(card, &cards[..index], diagnostics),
            downloads: link_to_downloads(folder, card),
            direction: TextDirection::for_language(&card.language),
            card,
        });
    let context = FrontPage {
        head: PageHead {
            deck: &Value::from_serializable(&context),
            title: title.to_string(),
            policy: POLICY_PLACEHOLDER,
            style: Value::safe_string(&style),
            first: templates.scripts.get("first"),
            preview: None,
        },
        studio: if cards.iter().any(|(_, card)| card.change) {
            format!("{STUDIO_FOLDER}/index.html")
        } else {
            String::new()
        },
        links,
        decks: decks.collect(),
    };
    Some(insert_csp(templates.render("front.html", &context, diagnostics)?).html)
}
