//! Detects the program that a deck was written for, and splits the deck into slides by its rules.

mod attributes;
mod detect;
mod footnotes;
mod html_notes;
mod marp;
mod marp_theme;
mod obsidian;
mod page;
mod pandoc;
mod pattern;
mod quarto;
mod quarto_project;
mod remark;
mod remark_markup;
mod reveal;
mod sheet_files;
mod slidev;
mod splitter;
mod styles;

use crate::cells;
use crate::dialect::sheet_files::SheetReader;
use crate::dom::is_one_of;
use crate::host::Host;
use crate::source::{Dialect, SourceDeck, SourceSlide};
use crate::text::Fences;
use crate::yaml::Yaml;

/// Splits the text of the file `name` into slides.
pub fn read_deck(name: &str, text: &str, host: &dyn Host) -> SourceDeck {
    let extension = name.rsplit('.').next().unwrap_or_default().to_lowercase();
    let is_page = is_one_of(&extension, "html htm");
    let dialect = if is_page {
        detect::in_page(text)
    } else {
        detect::in_markdown(&extension, text, host)
    };

    let (matter, _) = Yaml::split_front_matter(text);
    let mut deck = SourceDeck {
        dialect,
        title: matter.get("title").to_string(),
        description: matter.get("description").to_string(),
        author: matter.list("author").join(", "),
        language: matter.get("lang").to_string(),
        link_source: text.to_string(),
        numbers_equations: numbers_equations(dialect, text, &matter),
        ..SourceDeck::default()
    };
    styles::read_deck_styles(text, is_page, host, &mut deck);

    match dialect {
        Dialect::Marp => marp::read(text, host, &mut deck),
        Dialect::Slidev => slidev::read(text, host, &mut deck),
        Dialect::Quarto => quarto::read(text, host, &mut deck),
        Dialect::Remark if is_page => remark::read_page(text, host, &mut deck),
        Dialect::Remark => remark::read(text, &mut deck),
        Dialect::Reveal if is_page => reveal::read_page(text, host, &mut deck),
        Dialect::Reveal => reveal::read(text, host, &mut deck),
    }

    styles::add_written_styles(text, host, &mut deck);
    // By now, `link_source` also has what the deck includes.
    if deck.link_source != text {
        styles::add_written_styles(&deck.link_source.clone(), host, &mut deck);
    }
    let cell_options = cells::find_default_options(&deck.link_source);
    deck.cell_options.entries.extend(cell_options);

    for slide in &mut deck.slides {
        hide_foreign_notes(slide);
        slide.text = obsidian::convert_embeds(&slide.text);
        slide.notes = obsidian::convert_embeds(&slide.notes);
        let css = styles::find_written_styles(&slide.text, dialect, styles::Scope::Slide);
        let unread = &mut deck.unread_sheets;
        slide.css = SheetReader { host, unread }.expand(&css);
    }
    // The caller refuses such a deck.
    if deck.slides.iter().any(SourceSlide::is_too_long) {
        return deck;
    }
    footnotes::move_to_their_slides(&mut deck.slides);
    deck.slides.retain(|slide| !slide.is_blank());
    deck
}

/// Moves what follows remark's `???` to the notes, in case the program was not recognised.
fn hide_foreign_notes(slide: &mut SourceSlide) {
    let mut fences = Fences::default();
    let mut offset = 0;
    for line in slide.text.split_inclusive('\n') {
        if !fences.is_code(line) && line.trim_end() == "???" {
            let end = offset + line.len();
            slide.notes = format!("{}\n\n{}", &slide.text[end..], slide.notes);
            slide.text.truncate(offset);
            let loss = "the text after `???` has been moved to the notes";
            slide.losses.push(loss.to_string());
            return;
        }
        offset += line.len();
    }
}

/// KaTeX numbers the rows of `align`. MathJax does so only if a script asks for it.
fn numbers_equations(dialect: Dialect, text: &str, matter: &Yaml) -> bool {
    let uses_katex = dialect == Dialect::Slidev || selects_katex(matter);
    uses_katex || page::scripts(text).any(turns_on_numbering)
}

fn selects_katex(matter: &Yaml) -> bool {
    let is_math_key = |key: &str| is_one_of(key, "math html-math-method");
    matter
        .entries
        .iter()
        .any(|(path, value)| value == "katex" && path.split('.').any(is_math_key))
}

fn turns_on_numbering(script: &str) -> bool {
    ["autoNumber:", "tags:"]
        .iter()
        .filter_map(|key| script.split_once(key))
        .map(|(_, value)| value.trim_start_matches([' ', '"', '\'']))
        .any(|value| !value.starts_with("none"))
}
