//! Turns the Markdown of other slide programs into that of Synod.
//!
//! Marp, Slidev, Quarto, remark and reveal.js each extend Markdown with their own syntax for notes,
//! columns and steps, and authors mix in HTML. To avoid five converters, we first rewrite each
//! dialect's syntax as HTML tags, and convert the resulting tree in one way.
//!
//! Take this slide from a Marp file:
//!
//! ```text
//! # Quorums
//!
//! Any two overlap.
//!
//! <!-- Ask why. -->
//! ```
//!
//! [`convert_deck`] returns a slide with the title "Quorums", the text "Any two overlap." and the
//! speaker note "Ask why.", because Marp treats comments as notes.
//!
//! # What always holds
//!
//! - Content that is not carried over is recorded as a loss, so that the author can be told.
//! - Notes are separated from a slide before its text is converted, so the audience never sees
//!   them.
//! - Other files, such as images, are reached only through the caller's [`host::Host`].
//!
//! In the order of the data: `dialect` splits a file into slides and rewrites its syntax, `markup`
//! and `dom` parse each slide into a tree, `convert` turns that into the `blocks` that Synod has,
//! `slide` chooses the title and the place of images, and `writer` writes Markdown.

mod bibliography;
mod blocks;
mod cells;
mod convert;
mod css;
mod dialect;
mod dom;
mod escape;
mod formula;
pub mod host;
mod latex;
mod markup;
mod results;
mod slide;
mod source;
mod style;
mod text;
mod writer;
mod yaml;

use crate::convert::Converter;
pub use crate::escape::escape_line;
use crate::host::Host;
pub use crate::slide::Slide;
pub use crate::source::Dialect;
use crate::source::SourceDeck;

/// The text of a slide with nothing on it.
const BLANK: &str = "&nbsp;";

/// The maximum number of slides.
const SLIDES_MAX: usize = 2_000;
/// The maximum number of headings and rules. More would not fit on [`SLIDES_MAX`] slides.
const HEADINGS_AND_RULES_MAX: usize = 20 * SLIDES_MAX;
/// The maximum number of style rules for one tag or class. Each of its elements is tested with all.
const COMPETING_RULES_MAX: usize = 2_000;

/// A deck in the Markdown of Synod.
#[derive(Debug)]
pub struct Deck {
    /// The program that it was written for.
    pub dialect: Dialect,
    /// The keys of `deck.toml` that have a value. The title is among them.
    pub settings: Vec<(&'static str, String)>,
    /// Its slides.
    pub slides: Vec<Slide>,
    /// What could not be carried over and belongs to no slide.
    pub losses: Vec<String>,
}

/// Converts the text of the file `name`.
///
/// # Errors
///
/// If it has too many slides, includes too much, or has a style sheet that cannot be read. The
/// message follows its name.
pub fn convert_deck(name: &str, text: &str, host: &mut dyn Host) -> Result<Deck, String> {
    let mut source = read_within_limits(name, text, host)?;
    let deck = convert_source(name, &source, host);
    host.check_limits()?;

    remove_empty_slides(&mut source, &deck.slides);
    if source.slides.len() == deck.slides.len() {
        return Ok(deck);
    }

    // Links to later slides now have other numbers, so the deck is converted again.
    let deck = convert_source(name, &source, host);
    host.check_limits()?;
    Ok(deck)
}

fn read_within_limits(name: &str, text: &str, host: &dyn Host) -> Result<SourceDeck, String> {
    let too_many_slides = || format!("has more than {SLIDES_MAX} slides; split it");

    // Splitting a text takes seconds if it consists of nothing but the starts of slides.
    let n_headings_and_rules = text::lines_outside_code(text)
        .filter(|line| line.starts_with('#') || line.starts_with("---") || text::is_rule(line))
        .count();
    if n_headings_and_rules > HEADINGS_AND_RULES_MAX {
        return Err(too_many_slides());
    }

    let source = dialect::read_deck(name, &text::normalize(text), host);
    host.check_limits()?;
    if source.slides.len() > SLIDES_MAX {
        return Err(too_many_slides());
    }
    if source.has_too_many_inclusions {
        return Err(
            "includes files too often or too deeply; check that none includes itself, or \
                    split it"
                .to_string(),
        );
    }
    if let Some(index) = source.slides.iter().position(|slide| slide.is_too_long()) {
        let (number, limit) = (index + 1, source::SLIDE_BYTES_MAX);
        return Err(format!(
            "has more than {limit} bytes on slide {number}; split that slide"
        ));
    }
    if !source.unread_sheets.is_empty() {
        let sheets = Vec::from_iter(source.unread_sheets).join(", ");
        return Err(format!(
            "has styles that cannot be read, and that may hide text such as a solution: {}; save a \
             copy of each beside the deck, as CSS of at most {} MB, and refer to that copy. If one \
             hides nothing, remove the reference to it instead",
            sheets.replace(char::is_control, " "),
            host::TEXT_BYTES_MAX >> 20
        ));
    }
    if css::StyleSheet::parse(&source.css).count_competing_rules() > COMPETING_RULES_MAX {
        return Err(format!(
            "has more than {COMPETING_RULES_MAX} style rules for one tag or class; export it as PDF"
        ));
    }
    Ok(source)
}

fn convert_source(name: &str, source: &SourceDeck, host: &mut dyn Host) -> Deck {
    let mut converter = Converter::new(source, host);
    let mut slides = Vec::new();
    for source_slide in &source.slides {
        let mut slide = slide::convert(source_slide, &mut converter);
        // A blank row would be skipped, and all later slides would change their numbers.
        if slide.title.is_empty() && slide.text.is_empty() {
            slide.text = BLANK.to_string();
        }
        slides.push(slide);
    }

    let title = choose_title(name, source, &slides);
    let mut settings = vec![
        ("title", text::normalize(&title)),
        ("description", markup::to_plain_text(&source.description)),
        ("author", markup::to_plain_text(&source.author)),
        ("language", source.language.clone()),
        ("footer", converter.convert_line(&source.footer)),
        ("logo", converter.copy_logo(&source.logo)),
    ];
    settings.retain(|(_, value)| !value.is_empty());

    let mut losses = source.losses.clone();
    losses.extend(converter.take_losses());
    Deck {
        dialect: source.dialect,
        settings,
        slides,
        losses,
    }
}

/// Returns the title of the deck, or else that of its first slide, or else the name of its file.
fn choose_title(name: &str, source: &SourceDeck, slides: &[Slide]) -> String {
    let first_slide_title = slides.first().map_or("", |slide| &slide.title);
    let file_stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let candidates = [
        markup::to_plain_text(&source.title),
        markup::to_plain_text(first_slide_title),
        file_stem.to_string(),
    ];
    candidates
        .into_iter()
        .find(|title| !title.trim().is_empty())
        .unwrap_or_else(|| "Slides".to_string())
}

/// Removes the slides that turned out empty, because they only define macros or run set-up code.
fn remove_empty_slides(source: &mut SourceDeck, converted: &[Slide]) {
    let originals = std::mem::take(&mut source.slides);
    for (original, slide) in originals.into_iter().zip(converted) {
        let is_empty =
            slide.text == BLANK && slide.losses.is_empty() && original.notes.trim().is_empty();
        if !is_empty {
            source.slides.push(original);
        } else if !slide.notes.is_empty() {
            source.losses.push(format!(
                "hidden content between slides is left out: `{}`",
                text::excerpt(&slide.notes.replace('`', ""))
            ));
        }
    }
}
