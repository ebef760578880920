//! Turns a deck into its overview page, where the browser's search finds the text of every slide.

use crate::page::context::{OverviewEntry, OverviewPage};
use crate::page::csp::{FinishedPage, insert_csp_allowing_frames};
use crate::page::documents::shared_images::SharedImages;
use crate::page::renderer::PageRenderer;
use crate::page::slide::text;
use crate::page::templates::styles;
use deck::columns::SlideColumn;
use deck::slides::Slide;
use diagnostic::Diagnostics;
use scene::Scene;
use std::sync::Arc;

/// Renders the overview.
pub(crate) fn render_overview(
    pages: &PageRenderer<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<FinishedPage> {
    let templates = pages.templates;
    let mut slides = Vec::new();
    for index in 0..pages.deck.slides.len() {
        slides.push(build_overview_entry(pages, index));
    }

    let stylesheets = list_stylesheets(&pages.deck.slides, &pages.scenes);
    let thumbnails = slides.iter_mut().filter_map(|entry| entry.picture.as_mut());
    let image_css = SharedImages::extract_repeated(thumbnails.collect());
    let style = templates.styles.concat_with_common(&stylesheets) + &image_css;

    let title = format!(
        "{} · {}",
        templates.words.text("overview"),
        pages.deck_context.title
    );
    let context = OverviewPage {
        head: pages.build_page_head(
            title,
            templates.styles.finish(&style),
            templates.scripts.get("first"),
        ),
        script: templates.scripts.get(pages.script_for_text()),
        slides,
    };

    let page = templates.render("overview.html", &context, diagnostics)?;
    Some(insert_csp_allowing_frames(page, &[]))
}

/// Returns the names of the style sheets that the overview needs, in the order of the cascade.
fn list_stylesheets(slides: &[Slide], scenes: &[Option<&Scene>]) -> Vec<&'static str> {
    let mut names = vec![
        "stage", "history", "values", "shapes", "emphasis", "tokens", "cards",
    ];
    let has_images = slides.iter().flat_map(text::list_images).next().is_some();
    if has_images {
        // `text.css` also styles the images of captions.
        names.push("text");
    }
    names.push("overview");
    names.extend(styles::diagram_styles(scenes.iter().flatten().copied()));
    names
}

fn build_overview_entry(pages: &PageRenderer<'_>, index: usize) -> OverviewEntry {
    let slide = &pages.deck.slides[index];
    let thumbnail = match pages.storyboards.of_slide(index) {
        Some(storyboard) => {
            let svg = pages.reuse_or_make(index, "thumbnail", || storyboard.draw_thumbnail());
            Some(Arc::unwrap_or_clone(svg))
        }
        None => images_as_thumbnail(slide),
    };
    // `state` is the slide's number in the table. Above the last displayed number, it cannot be
    // mistaken for that of another slide.
    let is_state_unambiguous = slide.state > pages.deck_context.last;

    OverviewEntry {
        displayed_number: slide.number,
        number_in_table: is_state_unambiguous.then_some(slide.state),
        page: slide.page.clone(),
        heading: pages.heading_text(slide).to_string(),
        untitled: slide.heading_text().is_empty() && slide.page != pages.deck.slides[0].page,
        question: slide.question.text.clone(),
        picture: thumbnail,
        words: searchable_text(slide, pages.scenes[index]),
    }
}

fn images_as_thumbnail(slide: &Slide) -> Option<String> {
    let images: String = text::list_images(slide).collect();
    if images.is_empty() {
        return None;
    }
    Some(format!(
        "<div class=\"stage images\" aria-hidden=\"true\">{images}</div>"
    ))
}

/// Returns all text of a slide except its heading, starting with what is visible at once.
fn searchable_text(slide: &Slide, scene: Option<&Scene>) -> String {
    let mut texts: Vec<&str> = Vec::new();
    if slide.opacity > 0.0 {
        texts.push(&slide.caption.text);
    }
    if let Some(backdrop) = text::find_backdrop(slide, scene) {
        texts.push(&backdrop.text);
    }
    texts.push(&slide.question.text);
    for (_, cell) in slide.texts_where(SlideColumn::is_text_passed_to_template) {
        texts.push(&cell.text);
    }
    if let Some(play) = scene.and_then(Scene::play) {
        texts.extend(play.story().beats.iter().map(|beat| beat.text.as_str()));
    }

    // Answers are Markdown, whose markers are not displayed.
    let answers: Vec<String> = scene
        .into_iter()
        .flat_map(|scene| scene.answers_on(slide))
        .map(|answer| answer.say.value.replace(['*', '`'], ""))
        .collect();

    texts.extend(answers.iter().map(String::as_str));
    texts.retain(|text| !text.is_empty());
    texts.join(" ")
}
