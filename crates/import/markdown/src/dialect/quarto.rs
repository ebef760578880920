//! Turns a deck of Quarto or Pandoc into slides, with its settings, shortcodes and references.

use crate::bibliography::Bibliography;
use crate::dialect::pandoc::{InlineSyntax, hides_by_metadata};
use crate::dialect::quarto_project::Project;
use crate::dialect::splitter::{self, REFERENCES};
use crate::dialect::styles;
use crate::host::{Host, read_text};
use crate::latex;
use crate::source::{BackgroundLayout, SourceDeck, SourceSlide};
use crate::text::{excerpt, remove_comments};
use crate::yaml::Yaml;

/// The deepest level of the headings that begin a slide, unless the deck sets `slide-level`.
const DEFAULT_SLIDE_LEVEL: usize = 2;
/// The dates that Quarto works out when it renders a deck.
const COMPUTED_DATES: [&str; 3] = ["today", "now", "last-modified"];

/// Adds the slides and settings of `text` to `deck`.
pub fn read(text: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let (matter, body) = Yaml::split_front_matter(text);
    let mut project = Project::find(host, matter);
    let bibliography = read_bibliography(&project, host, deck);
    read_styles(&project, host, deck);
    read_settings(&mut project, deck);
    deck.slides.extend(title_slide(&mut project));

    // The caller reports a deck that includes too much.
    let body = project.expand(body);
    deck.has_too_many_inclusions = project.is_beyond_limits;
    if host.check_limits().is_err() || deck.has_too_many_inclusions {
        return;
    }
    let slide_level = project.option("slide-level").parse();
    add_slides(&body, slide_level.unwrap_or(DEFAULT_SLIDE_LEVEL), deck);

    let mut syntax = InlineSyntax::new(bibliography);
    for slide in deck.slides.iter_mut().filter(|slide| !slide.is_too_long()) {
        syntax.rewrite_slide(slide);
    }
    add_references(&syntax.references(), &mut deck.slides);
}

fn read_bibliography(
    project: &Project<'_>,
    host: &dyn Host,
    deck: &mut SourceDeck,
) -> Bibliography {
    let mut bibliography = Bibliography::default();
    for path in project.files("bibliography") {
        match read_text(host, &path, &["bib"]) {
            Some(bibtex) => bibliography.read(&bibtex),
            None => deck.losses.push(format!(
                "the bibliography `{}` cannot be read",
                excerpt(&path)
            )),
        }
    }
    bibliography
}

fn read_styles(project: &Project<'_>, host: &dyn Host, deck: &mut SourceDeck) {
    for theme in project.files("theme") {
        styles::add_theme(&theme, host, deck);
    }
    for url in project.files("css") {
        styles::add_file(&url, host, deck);
    }
    for (settings, folder) in project.settings() {
        styles::add_included_styles(settings, folder, host, deck);
    }

    if let Some(name) = project.missing_extension() {
        let sheet = format!("the extension `{name}` (as `_extensions/{name}`)");
        deck.unread_sheets.insert(sheet);
    }
}

fn read_settings(project: &mut Project<'_>, deck: &mut SourceDeck) {
    deck.title = project.text("title");
    deck.footer = project.text("footer");
    deck.logo = project.text("logo");
    deck.language = project.text("lang");
    deck.author = project.names("author");
    deck.is_incremental = project.option("incremental") == "true";

    for prefix in ["", "execute.", "knitr.opts_chunk."] {
        for key in ["echo", "eval", "include", "output"] {
            let value = project.option(&format!("{prefix}{key}"));
            if !value.is_empty() {
                deck.cell_options.push(key, value);
            }
        }
    }
}

/// Returns the slide that Quarto makes of the settings, if they have a title.
fn title_slide(project: &mut Project<'_>) -> Option<SourceSlide> {
    let title = project.text("title");
    if title.is_empty() {
        return None;
    }

    let date = project.text("date");
    let mut details = vec![project.names("author"), project.names("institute")];
    if !COMPUTED_DATES.contains(&date.as_str()) {
        details.push(date);
    }
    details.retain(|detail| !detail.is_empty());
    let details = details.join("<br>");
    let subtitle = project.text("subtitle");

    let mut slide = SourceSlide::with_text(format!("# {title}\n\n{subtitle}\n\n{details}"));
    let background = project.option("title-slide-attributes.data-background-image");
    slide.add_background(background, BackgroundLayout::Cover);
    slide.add_note(project.option("title-slide-attributes.data-notes"));
    Some(slide)
}

/// Splits the body of a deck into slides, and records what is on none of them.
fn add_slides(body: &str, slide_level: usize, deck: &mut SourceDeck) {
    let (body, comments) = remove_comments(body);
    deck.record_lost_comments(&comments);
    if hides_by_metadata(&body) {
        let loss = "content that depends on `when-meta` or `unless-meta` is hidden or left out";
        deck.losses.push(loss.to_string());
    }

    let split = splitter::split(&body, slide_level);
    deck.slides.extend(split.slides);
    deck.link_source = body;

    let (macros, others) = split_off_macros(&split.dropped);
    if !macros.is_empty() {
        let text = format!("<div hidden>\n\n{macros}</div>");
        deck.slides.insert(0, SourceSlide::with_text(text));
    }
    if !others.trim().is_empty() {
        let loss = "content that is only for other formats is left out";
        deck.losses.push(loss.to_string());
    }
}

/// Splits a text into the formulas that define macros, and the rest. Authors hide those formulas
/// in every format, and Pandoc still applies them.
fn split_off_macros(text: &str) -> (String, String) {
    let mut macros = String::new();
    let mut others = String::new();
    for (index, part) in text.split("$$").enumerate() {
        let is_formula = index % 2 == 1;
        if is_formula && latex::defines_macros(part) {
            let lines: Vec<&str> = part
                .lines()
                .filter(|line| !line.trim().is_empty())
                .collect();
            macros += &format!("$$\n{}\n$$\n\n", lines.join("\n"));
        } else {
            others += part;
        }
    }
    (macros, others)
}

/// Puts the references where the deck wants them, or on a slide at its end.
fn add_references(references: &str, slides: &mut Vec<SourceSlide>) {
    let list = format!("<div class=\"nonincremental\">\n\n{references}\n</div>");
    let has_place = slides.iter().any(|slide| slide.text.contains(REFERENCES));
    for slide in slides.iter_mut() {
        slide.text = slide.text.replace(REFERENCES, &list);
    }
    if has_place || references.is_empty() {
        return;
    }

    // A last slide with only one line is taken for the heading of the references.
    match slides.last_mut() {
        Some(last) if last.text.trim().lines().count() == 1 => last.text += &format!("\n\n{list}"),
        _ => slides.push(SourceSlide::with_text(format!("## References\n\n{list}"))),
    }
}
