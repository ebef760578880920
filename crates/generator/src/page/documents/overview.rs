//! Turns a deck into its overview page, where the browser's search finds the text of every slide.

use crate::deck::columns::SlideColumn;
use crate::deck::slides::Slide;
use crate::diagnostic::Diagnostics;
use crate::draw::still;
use crate::page::context::{OverviewEntry, OverviewPage};
use crate::page::csp::{FinishedPage, insert_csp_allowing_frames};
use crate::page::documents::shared_images::SharedImages;
use crate::page::renderer::PageRenderer;
use crate::page::slide::text;
use crate::page::templates::styles;
use crate::scene::Scene;
use tera::Value;

/// Renders the overview. `scenes` has one entry per slide.
pub fn render_overview(
    pages: &PageRenderer<'_>,
    scenes: &[Option<&Scene>],
    diagnostics: &mut Diagnostics,
) -> Option<FinishedPage> {
    let (deck, templates) = (pages.deck, pages.templates);
    let mut images = deck.slides.iter().flat_map(text::list_images);
    let text = images.next().map_or("", |_| "text");
    let mut names = vec![
        "stage", "history", "values", "shapes", "emphasis", "tokens", "cards", text, "overview",
    ];
    names.extend(styles::diagram_styles(scenes.iter().flatten().copied()));

    let title = format!(
        "{} · {}",
        templates.words.text("overview"),
        pages.deck_context.title
    );
    let small =
        |(slide, scene): (&Slide, &Option<&Scene>)| build_overview_entry(pages, slide, *scene);
    let mut slides: Vec<OverviewEntry> = deck.slides.iter().zip(scenes).map(small).collect();
    let pictures = slides.iter_mut().filter_map(|it| it.picture.as_mut());
    let style = templates.styles.concat_with_common(&names)
        + &SharedImages::extract_repeated(pictures.collect());
    let page = OverviewPage {
        head: pages.build_page_head(
            title,
            Value::safe_string(&style),
            templates.scripts.get("first"),
        ),
        script: templates.scripts.get(pages.script_for_text()),
        slides,
    };

    let page = templates.render("overview.html", &page, diagnostics)?;
    Some(insert_csp_allowing_frames(page, &[]))
}

fn build_overview_entry(
    pages: &PageRenderer<'_>,
    slide: &Slide,
    scene: Option<&Scene>,
) -> OverviewEntry {
    let images: String = text::list_images(slide).collect();
    let images = (!images.is_empty())
        .then(|| format!("<div class=\"stage images\" aria-hidden=\"true\">{images}</div>"));
    let picture = scene.map(|scene| still::draw_thumbnail(scene, pages.looks));

    OverviewEntry {
        state: slide.number,
        // A state above the last slide's number cannot be confused with any displayed number.
        row: Some(slide.state).filter(|state| *state > pages.deck_context.last),
        page: slide.page.clone(),
        heading: pages.heading_text(slide).to_string(),
        untitled: slide.heading_text().is_empty() && slide.page != pages.deck.slides[0].page,
        picture: picture.or(images),
        words: searchable_text(slide, scene),
    }
}

/// Returns all text of a slide except its heading, starting with what is visible at once.
fn searchable_text(slide: &Slide, scene: Option<&Scene>) -> String {
    let is_visible = slide.opacity > 0.0;
    let caption = is_visible.then_some(slide.caption.text.as_str());
    let more = slide.texts_where(SlideColumn::is_text_passed_to_template);
    let more = more.map(|(_, text)| text.text.as_str());

    let play = scene.and_then(Scene::play);
    let beats = play.into_iter().flat_map(|play| &play.story.beats);
    // Answers are Markdown, whose markers are not displayed.
    let answers: Vec<String> = scene
        .into_iter()
        .flat_map(|scene| scene.answers_on(slide))
        .map(|answer| answer.say.value.replace(['*', '`'], ""))
        .collect();

    let texts: Vec<&str> = caption
        .into_iter()
        .chain(text::find_backdrop(slide, scene).map(|it| it.text.as_str()))
        .chain([slide.question.text.as_str()])
        .chain(more)
        .chain(beats.map(|beat| beat.text.as_str()))
        .chain(answers.iter().map(String::as_str))
        .filter(|text| !text.is_empty())
        .collect();
    texts.join(" ")
}
