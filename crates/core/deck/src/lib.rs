//! Turns the table of slides and `deck.toml` into the texts of a deck: its slides in order, and the
//! footer and logo that they share.
//!
//! Authors write one row per slide, often in a spreadsheet. They choose their own names for the
//! columns, and copy and hide rows. This package works out what they mean, so that later stages get
//! a [`Deck`] with finished HTML, and never have to look at a cell.
//!
//! # Example
//!
//! These are some cells of the row for page 15 in `content/slides.tsv`:
//!
//! ```text
//! page      15
//! headline  Prepare: the proposer asks first
//! subtitle  ... That is **phase 1**. ... Click the <span class='proposer'>proposer</span> ...
//! scene     prepare
//! ```
//!
//! 1. [`columns`] decides from the header what each column is for. Here, `subtitle` is the caption,
//!    which is the text below the picture.
//! 2. [`slides`] puts the row in its place, names its page `15.html`, and checks that the deck has
//!    a scene called `prepare`.
//! 3. The package `markup` turns each text into HTML.
//!
//! The result is a [`Slide`]. It only has the name of its scene, which other packages run and draw.
//!
//! # What always holds
//!
//! - A [`Deck`] has at least one slide, and the first is `index.html`.
//! - Invalid input becomes a diagnostic with its position, never a panic. Parsing continues, so
//!   callers must check the diagnostics for errors even if they get a deck.
//! - Nothing here touches the disk. Images come from the files that the caller passes in.
//!
//! # Where to read on
//!
//! Start with [`slides::parse_slides`]. [`settings`] parses `deck.toml`.

pub mod columns;
pub mod settings;
pub mod slides;
pub mod title;
mod whole_number;

pub use crate::columns::Group;

use crate::settings::Settings;
use crate::slides::{Slide, Slides};
use diagnostic::{Diagnostic, Diagnostics, Span};
use markup::caption::{Caption, CaptionContext};
use markup::image::Image;
use std::cell::RefCell;
use std::collections::BTreeMap;
use table::toml_reader::Spanned;
use table::tsv::Cell;

/// The texts of a deck.
#[derive(Debug)]
pub struct Deck {
    /// The settings from `deck.toml`.
    pub settings: Settings,
    /// The slides in order; there is at least one.
    pub slides: Vec<Slide>,
    /// The scene of each row that has one, even if it is hidden, by the row's index in the table.
    pub scenes_by_row: BTreeMap<usize, String>,
    /// The line at the bottom of every slide; may be empty.
    pub footer: Caption,
    /// The CSS rule for the logo on every slide; may be empty.
    pub logo: String,
}

impl Deck {
    /// Joins slides with their settings, and renders the footer and the logo. Returns `None` if no
    /// slide is visible.
    pub fn new(
        settings: Settings,
        slides: Slides,
        captions: &CaptionContext<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Deck> {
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
            scenes_by_row: slides.scenes_by_row,
            footer,
            logo,
        })
    }

    /// Returns the name of the scene on each slide, in order, with `None` for a slide of text.
    pub fn scene_names(&self) -> impl Iterator<Item = Option<&str>> {
        self.slides.iter().map(|slide| slide.scene.as_deref())
    }

    /// Whether the slide at `index` is the cover: the first slide, if it has no title.
    pub fn is_cover(&self, index: usize) -> bool {
        index == 0 && self.slides[index].title.text.is_empty()
    }

    /// Whether a slide shows this scene, if only a hidden one, or it is the deck's `picture`.
    pub fn uses_scene(&self, name: &str) -> bool {
        let picture = self.settings.picture.as_ref();
        self.scenes_by_row.values().any(|scene| scene == name)
            || picture.is_some_and(|picture| picture.value == name)
    }

    /// Gives each link to another deck the target that `change` returns for its folder and its
    /// page. Without one, it becomes plain text. Returns the links that stay, as `folder/page`.
    pub fn change_links_to_other_decks(
        &mut self,
        change: &dyn Fn(&str, &str) -> Option<String>,
    ) -> Vec<Spanned<String>> {
        let kept = RefCell::new(Vec::new());
        let change_in = |text: &mut Caption, span: &Span| {
            text.change_links(&|target: &str| {
                let path = target.strip_prefix("../").unwrap_or_default();
                let Some((folder, page)) = path.split_once('/') else {
                    return Some(target.to_string());
                };
                let changed = change(folder, page)?;
                let (value, span) = (path.to_string(), span.clone());
                kept.borrow_mut().push(Spanned { value, span });
                Some(changed)
            });
        };

        if let Some(footer) = &self.settings.footer {
            change_in(&mut self.footer, &footer.span);
        }
        for slide in &mut self.slides {
            let lines = [&mut slide.title, &mut slide.headline, &mut slide.question];
            let blocks = [&mut slide.caption, &mut slide.more, &mut slide.notes];
            for text in lines.into_iter().chain(blocks) {
                change_in(text, &slide.span);
            }
        }
        kept.into_inner()
    }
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
    markup::caption::render_inline_markdown(&cell, captions, diagnostics)
}

/// Returns the CSS rule that shows the logo. Reports an image that cannot be used.
fn logo_css(
    name: &Spanned<String>,
    captions: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<String> {
    match Image::load(&name.value, captions.files) {
        Ok(image) => {
            for (message, help) in image.list_warnings(&name.value, true) {
                diagnostics.push(Diagnostic::warning(name.span.clone(), message).help(help));
            }
            Some(format!(".logo{{{}}}", image.to_css_background()))
        }
        Err((message, help)) => {
            diagnostics.push(Diagnostic::error(name.span.clone(), message).help(help));
            None
        }
    }
}
