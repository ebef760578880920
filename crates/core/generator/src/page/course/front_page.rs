//! Turns the cards of several decks into the pages that they share: the front page, the search, and
//! redirects from one deck to another.

use crate::page::chunks::Contents;
use crate::page::context::{
    Card, DeckContext, ExitLink, FrontPage, FrontPageEntry, PageHead, Prerequisite, RedirectPage,
    TextDirection,
};
use crate::page::course::search::{SearchedDeck, render_search_page};
use crate::page::course::series::{SITE_SEARCH_PAGE, STUDIO_FOLDER, encode_path_segment};
use crate::page::csp::{POLICY_PLACEHOLDER, insert_csp};
use crate::page::renderer::PageRenderer;
use crate::page::templates::Templates;
use crate::page::templates::css_fallbacks::add_css_fallbacks;
use diagnostic::{Diagnostic, Diagnostics};
use draw::animation::{self, InlineAnimation};
use draw::storyboard::Storyboard;
use scene::{Scene, diagram};
use story::reading_time_ms;
use table::toml_reader::Spanned;
use tera::Value;

const MS_PER_MINUTE: u64 = 60_000;

impl PageRenderer<'_> {
    /// Builds the deck's card for the front page. `featured` is the scene to animate.
    pub fn build_front_page_card(&self, featured: Option<&Storyboard<'_>>) -> Card {
        let settings = &self.deck.settings;
        let words = &self.templates.words;
        let minutes = self.reading_minutes();

        let picture = self.draw_card_picture(featured).unwrap_or_default();
        let picture = self.with_own_colours(picture);
        let search_index = match self.series {
            Some(_) => self.build_search_index(),
            None => String::new(),
        };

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
            picture: (!picture.svg.is_empty()).then_some(picture.svg),
            said: picture.subtitles,
            style: picture.style,
            part: String::new(),
            read: self.deck_context.read.clone(),
            pages: self.list_pages(),
            keys: self.slide_keys.join(" "),
            first: self.deck_context.first,
            search_index,
            theme: settings.theme.clone(),
            n_slides: self.deck.slides.len(),
            downloads: Vec::new(),
        }
    }

    /// Animates the featured scene, or else draws the first one. Returns `None` outside a series.
    fn draw_card_picture(&self, featured: Option<&Storyboard<'_>>) -> Option<InlineAnimation> {
        let series = self.series?;
        if let Some(storyboard) = featured
            && let Some(play) = storyboard.scene().play()
        {
            // All cards share one page, so their animations need distinct names.
            let name = format!("d{}", series.nth);
            let drawn = animation::draw_inline_animation(storyboard, play, &name);
            return Some(drawn);
        }

        let first = (0..self.scenes.len()).find_map(|index| self.storyboards.of_slide(index))?;
        Some(InlineAnimation {
            svg: first.draw_thumbnail(),
            ..InlineAnimation::default()
        })
    }

    /// Keeps the deck's colour codes within its picture, because all cards share one page.
    fn with_own_colours(&self, mut picture: InlineAnimation) -> InlineAnimation {
        let mark = format!("data-deck='{}'", self.series.map_or(0, |series| series.nth));
        let css = self.looks.own_colours_css(&format!("[{mark}]"));
        if !css.is_empty() {
            picture.svg = picture.svg.replacen("<svg", &format!("<svg {mark}"), 1);
            picture.style += &add_css_fallbacks(&css);
        }
        picture
    }

    /// Estimates the time to read every slide and watch every story, in minutes.
    fn reading_minutes(&self) -> u64 {
        let slides = self
            .deck
            .slides
            .iter()
            .zip(&self.scenes)
            .map(|(slide, scene)| {
                let play = scene.and_then(Scene::play);
                let story_ms = play
                    .and_then(|play| play.story().schedule.beat_ends_ms.last())
                    .copied()
                    .unwrap_or(0);

                // A caption asks a question, and thinking about it takes as long as reading it.
                reading_time_ms(slide.heading_text())
                    + 2 * reading_time_ms(&slide.caption.text)
                    + story_ms
            });
        slides.map(u64::from).sum::<u64>().div_ceil(MS_PER_MINUTE)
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
            let help = format!("list `{name}` earlier, or remove it from `needs`");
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

/// Returns the context of a page that belongs to a site, and to none of its decks.
fn build_site_context(title: &str, language: &str) -> Value {
    Value::from_serializable(&DeckContext {
        title: title.to_string(),
        language: language.to_string(),
        direction: TextDirection::for_language(language),
        search: SITE_SEARCH_PAGE.to_string(),
        ..DeckContext::default()
    })
}

/// Renders a page that leads to `url`, which is a slide of the deck with this card. `is_index` says
/// whether the page itself is the first of its folder.
pub(crate) fn render_redirect(
    templates: &Templates,
    card: &Card,
    url: &str,
    is_index: bool,
    diagnostics: &mut Diagnostics,
) -> Option<Contents> {
    let head = PageHead {
        deck: &build_site_context(&card.title, &card.language),
        title: card.title.clone(),
        policy: POLICY_PLACEHOLDER,
        style: "".into(),
        first: "".into(),
        is_index,
        preview: None,
    };
    let page = templates.render("moved.html", &RedirectPage::new(head, url), diagnostics)?;
    Some(insert_csp(page).html)
}

/// Renders the page that searches all decks.
pub(crate) fn render_site_search(
    templates: &Templates,
    title: &str,
    cards: &[(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Option<Contents> {
    let language = cards.first().map_or("", |(_, card)| &card.language);
    let indexed = cards
        .iter()
        .filter(|(_, card)| !card.search_index.is_empty());
    let decks = indexed.map(|(folder, card)| SearchedDeck {
        folder: format!("{}/", encode_path_segment(folder)),
        title: &card.title,
        read: &card.read,
        index: &card.search_index,
    });
    let decks: Vec<SearchedDeck<'_>> = decks.collect();

    let site = build_site_context(title, language);
    let page = render_search_page(templates, title, &site, &decks, diagnostics)?;
    Some(page.html)
}

/// Renders the front page from the folder and the card of each deck. If rendering fails, adds the
/// error to `diagnostics` and returns `None`.
pub(crate) fn render_front_page(
    templates: &Templates,
    title: &str,
    links: &[ExitLink],
    cards: &[(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Option<Contents> {
    let language = cards.first().map_or("", |(_, card)| &card.language);
    let mut sheets = vec![
        "stage", "history", "moving", "values", "shapes", "emphasis", "tokens", "cards",
    ];
    sheets.extend(diagram::KINDS.iter().map(|(name, _)| *name));
    sheets.extend(["front", "progress"]);
    let mut style = templates.styles.concat_with_common(&sheets);
    style.extend(cards.iter().map(|(_, card)| card.style.as_str()));

    let decks = cards
        .iter()
        .enumerate()
        .map(|(index, (folder, card))| FrontPageEntry {
            number: index + 1,
            page: first_page_url(folder),
            folder: format!("{}/", encode_path_segment(folder)),
            needs: resolve_prerequisites(card, &cards[..index], diagnostics),
            downloads: link_to_downloads(folder, card),
            direction: TextDirection::for_language(&card.language),
            card,
        });
    let context = FrontPage {
        head: PageHead {
            deck: &build_site_context(title, language),
            title: title.to_string(),
            policy: POLICY_PLACEHOLDER,
            style: templates.styles.finish(&style),
            first: templates.scripts.get("first"),
            is_index: true,
            preview: None,
        },
        studio: if cards.iter().any(|(_, card)| card.change) {
            format!("{STUDIO_FOLDER}/index.html")
        } else {
            String::new()
        },
        links,
        decks: decks.collect(),
        has_parts: cards.iter().any(|(_, card)| !card.part.is_empty()),
        script: templates.scripts.get("progress"),
    };
    Some(insert_csp(templates.render("front.html", &context, diagnostics)?).html)
}
