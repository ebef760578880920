//! Decides where the text and the images of a slide go, and which style sheets they need.

use crate::deck::caption::{Backdrop, Caption};
use crate::deck::columns::SlideColumn;
use crate::deck::slides::Slide;
use crate::scene::Scene;
use std::borrow::Cow;

/// The style sheets that only some texts need, each with the markup that needs it. `<su` matches
/// both `<sub>` and `<sup>`.
const STYLES: [(&str, &[&str]); 2] = [
    (
        "text",
        &["<table", "<pre", "<math", "<img", "<su", "class=\"columns"],
    ),
    (
        "blocks",
        &[
            "<h2",
            "<mark",
            "data-box",
            "code-",
            "pseudocode",
            "class=\"sized",
            "class=\"columns",
        ],
    ),
];

/// Returns the image that fills a slide. A scene takes its place.
pub fn find_backdrop<'s>(slide: &'s Slide, scene: Option<&Scene>) -> Option<&'s Backdrop> {
    slide
        .caption
        .backdrop
        .as_deref()
        .filter(|_| scene.is_none() && slide.opacity > 0.0)
}

/// Returns the HTML of a slide's caption, and that of its images if they take the place of the
/// picture. On a slide with a scene, the images stay in the caption.
pub fn caption_and_standalone_images<'s>(
    slide: &'s Slide,
    scene: Option<&Scene>,
) -> (Cow<'s, str>, Option<String>) {
    let Caption {
        html,
        images,
        backdrop,
        ..
    } = &slide.caption;
    match scene {
        // An invisible caption is left out, so that screen readers do not read it aloud.
        _ if slide.opacity <= 0.0 => (Cow::default(), None),
        Some(scene) => {
            let html = scene.palette.colour_bold_values(html);
            let backdrop = backdrop.as_ref().map_or("", |it| &it.image);
            let images = Some([backdrop, images].concat()).filter(|it| !it.is_empty());
            let images = images.map(|images| format!("\n<p>{images}</p>"));
            ((html + &images.unwrap_or_default()).into(), None)
        }
        None => {
            let backdrop = backdrop
                .as_ref()
                .map(|it| backdrop_html(it, !html.is_empty()));
            let parts = backdrop.into_iter().chain(images_html(&slide.caption));
            (
                html.into(),
                parts.reduce(|backdrop, images| backdrop + &images),
            )
        }
    }
}

/// Behind a text, an image is only decoration, so any may be cropped.
fn backdrop_html(backdrop: &Backdrop, has_text: bool) -> String {
    let (class, overlay) = match &backdrop.overlay {
        Some(overlay) => (" pdf-page", overlay.as_str()),
        None if backdrop.is_croppable || has_text => (" cropped", ""),
        None => ("", ""),
    };
    format!(
        "<div class=\"backdrop{class}\">{}{overlay}</div>",
        backdrop.image
    )
}

/// Wraps the images of a slide in an element that stands in for a picture.
fn images_html(caption: &Caption) -> Option<String> {
    let attributes = [
        caption.images_follow.then(|| " data-follow".to_string()),
        caption
            .images_side
            .map(|side| format!(" data-side=\"{side}\"")),
        caption
            .images_width
            .map(|width| format!(" data-width=\"{width}\"")),
    ];
    let attributes: String = attributes.into_iter().flatten().collect();
    let images = &caption.images;
    (!images.is_empty()).then(|| format!("<div class=\"stage images\"{attributes}>{images}</div>"))
}

/// Returns the `<img>` elements of a slide's main text, wherever they are on the slide.
pub fn list_images(slide: &Slide) -> impl Iterator<Item = &str> {
    let Caption {
        html,
        images,
        backdrop,
        ..
    } = &slide.caption;
    let texts = backdrop.iter().map(|it| &it.image).chain([images, html]);
    texts.flat_map(|html| {
        // A description may contain `>`, but no quotation mark.
        let tag = |(start, _)| Some(&html[start..start + html[start..].find("\">")? + 2]);
        html.match_indices("<img ").filter_map(tag)
    })
}

/// Whether a slide has no images to arrange, no steps, and no panel with more.
pub fn has_only_text(slide: &Slide) -> bool {
    slide.caption.images.is_empty() && slide.caption.n_steps == 0 && slide.more.html.is_empty()
}

/// Returns all texts of a slide as HTML.
pub fn list_html<'s>(slide: &'s Slide, scene: Option<&'s Scene>) -> impl Iterator<Item = &'s str> {
    let play = scene.and_then(|scene| scene.play.as_ref());
    let beats = play.into_iter().flat_map(|play| &play.story.beats);
    let sentences = beats.map(|beat| beat.html.as_str());
    let about = play.map(|play| play.introduction_html.as_str());
    let small_backdrop = scene.and(slide.caption.backdrop.as_ref());

    let columns = slide.texts_where(SlideColumn::is_public_text);
    let all = columns.flat_map(|(_, text)| [&text.html, &text.images]);
    let all = all.chain(small_backdrop.map(|it| &it.image));
    all.map(String::as_str).chain(sentences).chain(about)
}

/// Returns the names of the style sheets that these texts need. A name is empty if they do not.
pub fn find_style_names<'t>(texts: impl Iterator<Item = &'t str>) -> [&'static str; 2] {
    let mut names = [""; 2];
    for text in texts.filter(|text| !text.is_empty()) {
        for (name, (style, markup)) in names.iter_mut().zip(STYLES) {
            if name.is_empty() && markup.iter().any(|markup| text.contains(markup)) {
                *name = style;
            }
        }
    }
    names
}
