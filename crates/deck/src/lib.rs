//! Turns the table of slides and `deck.toml` into the texts of a deck: its slides in order, and the
//! footer and logo that they share.
//!
//! This module knows nothing of scenes but their names. Invalid rows become diagnostics, never
//! panics.

pub mod caption;
pub mod code;
pub mod columns;
pub mod formula;
pub mod image;
pub mod markdown;
pub mod measure;
pub mod settings;
pub mod slides;
pub mod title;
pub mod value_names;

pub use crate::caption::sanitizer::ROLES;
pub use crate::columns::Group;

use crate::caption::{Caption, CaptionContext};
use crate::image::Image;
use crate::settings::Settings;
use crate::slides::Slide;
use crate::slides::slide_scenes::SceneNames;
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::collections::BTreeSet;
use std::sync::Arc;
use table::toml_reader::Spanned;
use table::tsv::Cell;

/// The texts of a deck.
#[derive(Debug)]
pub struct Deck {
    /// The settings from `deck.toml`.
    pub settings: Settings,
    /// The slides in order; there is at least one.
    pub slides: Vec<Slide>,
    /// The scenes that only hidden slides show.
    pub hidden_scenes: BTreeSet<String>,
    /// The line at the bottom of every slide; may be empty.
    pub footer: Caption,
    /// The CSS rule for the logo on every slide; may be empty.
    pub logo: String,
}

impl Deck {
    /// Returns the name of the scene on each slide, in order, with `None` for a slide of text.
    pub fn scene_names(&self) -> impl Iterator<Item = Option<&str>> {
        self.slides.iter().map(|slide| slide.scene.as_deref())
    }

    /// Gives each link to another deck the target that `change` returns for its folder and its
    /// page. Without one, it becomes plain text.
    pub fn change_links_to_other_decks(&mut self, change: &dyn Fn(&str, &str) -> Option<String>) {
        let change = |target: &str| {
            if let Some(path) = target.strip_prefix("../")
                && let Some((folder, page)) = path.split_once('/')
            {
                return change(folder, page);
            }
            Some(target.to_string())
        };

        self.footer.change_links(&change);
        for slide in &mut self.slides {
            let lines = [&mut slide.title, &mut slide.headline, &mut slide.question];
            let blocks = [&mut slide.caption, &mut slide.more, &mut slide.notes];
            for text in lines.into_iter().chain(blocks) {
                text.change_links(&change);
            }
        }
    }
}

/// Parses the slides of a deck with these settings. They can show any of `scenes`. With
/// `has_numbered_pages`, no page is named after its scene. Returns `None` if there are no slides or
/// no settings.
pub fn parse_deck(
    settings: Option<Settings>,
    slides: &Arc<Source>,
    scenes: &SceneNames<'_>,
    captions: &CaptionContext<'_>,
    has_numbered_pages: bool,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    let slides = slides::parse_slides(slides, scenes, captions, has_numbered_pages, diagnostics);
    let settings = settings?;

    let footer = match &settings.footer {
        Some(text) => render_footer(text, captions, diagnostics),
        None => Caption::default(),
    };
    let logo = match &settings.logo {
        Some(name) => logo_css(name, captions, diagnostics).unwrap_or_default(),
        None => String::new(),
    };

    if slides.visible.is_empty() {
        return None;
    }
    Some(Deck {
        settings,
        slides: slides.visible,
        hidden_scenes: slides.hidden_scenes,
        footer,
        logo,
    })
}

fn render_footer(
    footer: &Spanned<String>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let cell = Cell {
        text: &footer.value,
        span: footer.span.clone(),
    };
    caption::render_inline_markdown(&cell, captions, diagnostics)
}

/// Returns the CSS rule that shows the logo. Reports an image that cannot be used.
fn logo_css(
    name: &Spanned<String>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<String> {
    match Image::load(&name.value, captions.files) {
        Ok(image) => {
            diagnostics.extend(image.warnings.iter().map(|(message, help)| {
                Diagnostic::warning(name.span.clone(), message.as_str()).help(*help)
            }));
            Some(format!(".logo{{{}}}", image.to_css_background()))
        }
        Err((message, help)) => {
            diagnostics.push(Diagnostic::error(name.span.clone(), message).help(help));
            None
        }
    }
}
