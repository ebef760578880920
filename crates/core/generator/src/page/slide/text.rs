//! Decides where the text and the images of a slide go, and which style sheets they need.

use crate::page::context::TakeawaysContext;
use crate::page::renderer::PageRenderer;
use deck::columns::SlideColumn;
use deck::slides::Slide;
use markup::caption::Caption;
use markup::caption::images::{Backdrop, SlideImages};
use markup::caption::tree::{Kind, Node};
use scene::Scene;
use std::borrow::Cow;

/// The maximum number of words below the headline of a slide that opens a deck.
const OPENING_WORDS_MAX: usize = 20;

/// The optional style sheets that a text needs.
#[derive(Clone, Copy, Default)]
pub(crate) struct TextStyles {
    text: bool,
    blocks: bool,
    mermaid: bool,
}

impl TextStyles {
    /// Returns those that a text needs, with the images that have been taken out of it.
    pub fn of_text(caption: &Caption) -> TextStyles {
        TextStyles {
            text: caption.tree.has(needs_text_style) || !caption.images.figures.is_empty(),
            blocks: caption.tree.has(needs_blocks_style),
            mermaid: caption.tree.has(|kind| matches!(kind, Kind::Diagram(_))),
        }
    }

    /// Returns those that any text on a slide needs.
    pub fn of_slide(slide: &Slide, scene: Option<&Scene>) -> TextStyles {
        let runs = scene.into_iter().flat_map(|scene| &scene.run);
        let scene_texts = runs.flat_map(|run| {
            run.texts
                .sentences
                .values()
                .chain([&run.texts.introduction])
        });
        let columns = slide.texts_where(SlideColumn::is_public_text);
        let texts = columns
            .map(|(_, text)| text)
            .chain(scene_texts.map(AsRef::as_ref));

        let mut styles: TextStyles = texts.map(TextStyles::of_text).collect();
        // Beside a scene, a backdrop is a small image in the caption.
        styles.text |= scene.is_some() && slide.caption.images.backdrop.is_some();
        styles
    }

    /// Returns the names of the style sheets. A name is empty if that one is not needed.
    pub fn names(self) -> [&'static str; 3] {
        let name = |name, is_needed| if is_needed { name } else { "" };
        [
            name("text", self.text),
            name("blocks", self.blocks),
            name("mermaid", self.mermaid),
        ]
    }
}

impl FromIterator<TextStyles> for TextStyles {
    fn from_iter<I: IntoIterator<Item = TextStyles>>(styles: I) -> TextStyles {
        let mut union = TextStyles::default();
        for style in styles {
            union.text |= style.text;
            union.blocks |= style.blocks;
            union.mermaid |= style.mermaid;
        }
        union
    }
}

fn needs_text_style(kind: &Kind) -> bool {
    use Kind::{Code, Columns, FootnoteMark, Formula, Image, Styled, Table};
    matches!(
        kind,
        Table | Code(_) | Formula(_) | Image(_) | Styled("sub" | "sup") | FootnoteMark(_) | Columns
    )
}

fn needs_blocks_style(kind: &Kind) -> bool {
    match kind {
        Kind::Heading | Kind::Styled("mark") | Kind::Quote(Some(_)) | Kind::Columns => true,
        Kind::Code(code) => code.has_colours || code.is_pseudocode,
        Kind::Image(figure) => figure.sizing.is_some(),
        _ => false,
    }
}

/// Returns the blocks of a slide's caption. An invisible one has none.
pub(crate) fn visible_blocks(slide: &Slide) -> &[Node] {
    if slide.opacity > 0.0 {
        &slide.caption.tree.0
    } else {
        &[]
    }
}

/// Whether a slide only introduces what follows: it has nothing but a headline, perhaps with a
/// subheading or small print, or it is the first one and has little more.
pub(crate) fn is_section_opener(index: usize, slide: &Slide) -> bool {
    let blocks = visible_blocks(slide);
    let headings = blocks.iter().filter(|block| block.kind == Kind::Heading);
    let has_only_subtitles = blocks.iter().all(is_subtitle) && headings.count() <= 1;

    // The first of some flash cards is short, too.
    let is_flash_card = slide.is_card || blocks.first().is_some_and(|block| block.step > 0);
    let is_short_first_slide = index == 0
        && !is_flash_card
        && slide.caption.text.split_whitespace().count() <= OPENING_WORDS_MAX;

    (has_only_subtitles || is_short_first_slide)
        && !blocks.iter().any(|block| block.has(&is_more_than_prose))
}

/// Whether a block is a subheading or small print that is visible at once.
fn is_subtitle(block: &Node) -> bool {
    let first = block.children.iter().find(|node| !node.kind.is_blank());
    let starts_small = first.is_some_and(|node| node.kind == Kind::Styled("small"));
    let is_small_print = block.kind == Kind::Paragraph && starts_small;
    block.step == 0 && (block.kind == Kind::Heading || is_small_print)
}

fn is_more_than_prose(kind: &Kind) -> bool {
    match kind {
        Kind::Item | Kind::Table | Kind::Code(_) | Kind::Image(_) => true,
        Kind::Columns | Kind::Quote(Some(_)) | Kind::Diagram(_) => true,
        Kind::Formula(formula) => formula.is_block,
        _ => false,
    }
}

/// Returns the image that fills a slide. A scene takes its place.
pub(crate) fn find_backdrop<'s>(slide: &'s Slide, scene: Option<&Scene>) -> Option<&'s Backdrop> {
    if scene.is_none() && slide.opacity > 0.0 {
        slide.caption.images.backdrop.as_deref()
    } else {
        None
    }
}

/// Returns the HTML of a slide's caption, and that of its images if they take the place of the
/// picture. On a slide with a scene, the images stay in the caption.
pub(crate) fn caption_and_standalone_images<'s>(
    slide: &'s Slide,
    scene: Option<&Scene>,
) -> (Cow<'s, str>, Option<String>) {
    // An invisible caption is left out, so that screen readers do not read it aloud.
    if slide.opacity <= 0.0 {
        return (Cow::default(), None);
    }

    let Caption { html, images, .. } = &slide.caption;
    let backdrop = images.backdrop.as_ref();
    if let Some(scene) = scene {
        let html = scene.picture.palette().colour_bold_values(&slide.caption);
        let backdrop = backdrop.map_or("", |backdrop| &backdrop.image);
        let inline_images = [backdrop, &images.figures_html()].concat();
        if inline_images.is_empty() {
            return (html, None);
        }
        return (format!("{html}\n<p>{inline_images}</p>").into(), None);
    }

    let figures = images_html(images);
    let Some(backdrop) = backdrop else {
        return (html.into(), figures);
    };
    let standalone = backdrop_html(backdrop, !html.is_empty()) + &figures.unwrap_or_default();
    (html.into(), Some(standalone))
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
fn images_html(images: &SlideImages) -> Option<String> {
    let figures = images.figures_html();
    if figures.is_empty() {
        return None;
    }

    let mut attributes = String::new();
    if images.follow_text {
        attributes += " data-follow";
    }
    if let Some(side) = images.side {
        attributes += &format!(" data-side=\"{side}\"");
    }
    if let Some(width) = images.width {
        attributes += &format!(" data-width=\"{width}\"");
    }
    Some(format!(
        "<div class=\"stage images\"{attributes}>{figures}</div>"
    ))
}

/// Returns the `<img>` elements of a slide's main text, wherever they are on the slide.
pub(crate) fn list_images(slide: &Slide) -> impl Iterator<Item = &str> {
    let Caption { tree, images, .. } = &slide.caption;
    let mut all: Vec<&str> = Vec::new();
    if let Some(backdrop) = &images.backdrop {
        all.push(&backdrop.image);
    }
    all.extend(images.figures.iter().map(|figure| figure.image.as_str()));
    tree.for_each(|node| {
        if let Kind::Image(figure) = &node.kind {
            all.push(&figure.image);
        }
    });
    all.into_iter()
}

/// Whether a slide has no images to arrange, no steps, and no panel with more.
pub(crate) fn has_only_text(slide: &Slide) -> bool {
    slide.caption.images.figures.is_empty()
        && slide.caption.n_steps == 0
        && slide.more.html.is_empty()
}

impl PageRenderer<'_> {
    /// Returns the parts of the deck's summary, if this slide has one that begins with a list.
    pub(super) fn build_takeaways(&self, index: usize) -> Option<TakeawaysContext> {
        let slides = &self.deck.slides;
        if index + 1 != slides.len() || self.is_cover(index) {
            return None;
        }
        let [points, heading, reading] = slides[index].more.split_after_list()?;
        Some(TakeawaysContext {
            points,
            heading,
            reading,
        })
    }
}
