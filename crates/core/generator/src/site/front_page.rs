//! Turns the cards of several decks into the front page and the search of their site.

use crate::page::context::{Card, ExitLink};
use crate::page::course::front_page;
use crate::page::course::series::SITE_SEARCH_PAGE;
use crate::page::templates::{Templates, built_in};
use crate::site::inputs::Folder;
use crate::site::output::Site;
use crate::site::read::templates::merge_with_built_in_templates;
use diagnostic::{Diagnostics, has_errors};
use std::sync::Arc;

/// Builds the front page and the search of several decks from the folder name and card of each.
/// Adds errors to `diagnostics`; returns `None` if there is one.
pub fn build_front_page(
    own_templates: &Folder,
    title: &str,
    links: &[ExitLink],
    cards: &[(String, Card)],
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let first = cards.first().map(|(_, card)| card);
    let templates = load_site_templates(own_templates, first, diagnostics);
    let page = front_page::render_front_page(&templates, title, links, cards, diagnostics)?;
    let search = front_page::render_site_search(&templates, title, cards, diagnostics)?;
    let files = [("index.html", page), (SITE_SEARCH_PAGE, search)];
    let site = Site {
        title: title.to_string(),
        files: files.map(|(name, page)| (name.to_string(), page)).into(),
        ..Site::default()
    };
    (!has_errors(diagnostics)).then_some(site)
}

/// Loads the templates for the pages that decks share, with the theme and language of the first.
pub(super) fn load_site_templates(
    own_templates: &Folder,
    first: Option<&Card>,
    diagnostics: &mut Diagnostics,
) -> Templates {
    let files = merge_with_built_in_templates(own_templates, diagnostics);
    let language = first.map_or(words::DEFAULT_LANGUAGE, |card| &card.language);
    let words = Arc::new(built_in::load_words_for_language(
        language,
        &files,
        diagnostics,
    ));
    let theme = first.map_or(deck::settings::DEFAULT_THEME, |card| &card.theme);
    Templates::new(&files, theme, &words, diagnostics)
}
