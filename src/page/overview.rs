//! Turns a deck into its overview page, where the browser's search finds the text of every slide.

use crate::deck::columns::SlideColumn;
use crate::deck::slides::Slide;
use crate::diagnostic::Diagnostics;
use crate::draw::stage;
use crate::page::context::{OverviewPage, SmallSlide};
use crate::page::policy::{Sealed, seal_around};
use crate::page::slide::{Pages, text_style};
use crate::scene::Scene;
use tera::Value;

/// Renders the overview. `scenes` has one entry per slide.
pub fn overview(
    pages: &Pages<'_>,
    scenes: &[Option<&Scene>],
    diagnostics: &mut Diagnostics,
) -> Option<Sealed> {
    let (deck, templates) = (pages.deck, pages.templates);
    let images = deck.slides.iter().map(|it| it.caption.images.as_str());
    let text = text_style(images);
    let style = templates
        .styles
        .with(&["stage", "history", text, "overview"]);

    let title = format!("{} · {}", templates.words.of("overview"), pages.words.title);
    let small = |(slide, scene): (&Slide, &Option<&Scene>)| small(pages, slide, *scene);
    let page = OverviewPage {
        head: pages.head(
            title,
            Value::safe_string(&style),
            templates.scripts.get("first"),
        ),
        script: templates.scripts.get("reader"),
        slides: deck.slides.iter().zip(scenes).map(small).collect(),
    };

    let page = templates.fill("overview.html", &page, diagnostics)?;
    Some(seal_around(page, &[]))
}

fn small(pages: &Pages<'_>, slide: &Slide, scene: Option<&Scene>) -> SmallSlide {
    let images = &slide.caption.images;
    let images = (!images.is_empty())
        .then(|| format!("<div class=\"stage images\" aria-hidden=\"true\">{images}</div>"));
    let picture = scene.map(|scene| stage::thumbnail(scene, pages.looks));

    SmallSlide {
        state: slide.number,
        // A state above the last slide's number cannot be confused with any displayed number.
        row: Some(slide.state).filter(|state| *state > pages.words.last),
        page: slide.page.clone(),
        heading: pages.heading(slide).to_string(),
        picture: picture.or(images),
        words: words(slide, scene),
    }
}

/// Returns all text of a slide except its heading, starting with what is visible at once.
fn words(slide: &Slide, scene: Option<&Scene>) -> String {
    let is_visible = slide.opacity > 0.0;
    let caption = is_visible.then_some(slide.caption.text.as_str());
    let more = slide.texts_where(SlideColumn::is_template_text);
    let more = more.map(|(_, text)| text.text.as_str());

    let play = scene.and_then(|scene| scene.play.as_ref());
    let beats = play.into_iter().flat_map(|play| &play.story.beats);
    // Answers are Markdown, whose markers are not displayed.
    let answers: Vec<String> = play
        .into_iter()
        .flat_map(|play| &play.answers)
        .map(|answer| answer.say.value.replace(['*', '`'], ""))
        .collect();

    let texts: Vec<&str> = caption
        .into_iter()
        .chain([slide.question.text.as_str()])
        .chain(more)
        .chain(beats.map(|beat| beat.text.as_str()))
        .chain(answers.iter().map(String::as_str))
        .filter(|text| !text.is_empty())
        .collect();
    texts.join(" ")
}
