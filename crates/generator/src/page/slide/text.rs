//! Decides where the text and the images of a slide go, and which style sheets they need.

use crate::deck::caption::Caption;
use crate::deck::caption::images::{Backdrop, SlideImages};
use crate::deck::caption::tree::{Kind, Node};
use crate::deck::columns::SlideColumn;
use crate::deck::slides::Slide;
use crate::scene::Scene;
use std::borrow::Cow;

/// The maximum number of words below the headline of a slide that opens a deck.
const OPENING_WORDS_MAX: usize = 20;

/// Which of the style sheets that only some texts need are needed.
#[derive(Clone, Copy, Default)]
pub struct TextStyles {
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
        let texts = scene.into_iter().flat_map(|it| &it.run).map(|it| &it.texts);
        let told = texts.flat_map(|it| it.sentences.values().chain([&it.introduction]));
        let columns = slide.texts_where(SlideColumn::is_public_text);
        let texts = columns.map(|(_, text)| text).chain(told.map(AsRef::as_ref));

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
        let add = |all: TextStyles, one: TextStyles| TextStyles {
            text: all.text || one.text,
            blocks: all.blocks || one.blocks,
            mermaid: all.mermaid || one.mermaid,
        };
        styles.into_iter().fold(TextStyles::default(), add)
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
pub fn visible_blocks(slide: &Slide) -> &[Node] {
    if slide.opacity > 0.0 {
        &slide.caption.tree.0
    } else {
        &[]
    }
}

/// Whether a slide only introduces what follows: it has nothing but a headline, perhaps with a
/// subheading or small print, or it is the first one and has little more.
pub fn is_section_opener(index: usize, slide: &Slide) -> bool {
    let is_more_than_lines = |kind: &Kind| match kind {
        Kind::Item | Kind::Table | Kind::Code(_) | Kind::Image(_) => true,
        Kind::Columns | Kind::Quote(Some(_)) | Kind::Diagram(_) => true,
        Kind::Formula(formula) => formula.is_block,
        _ => false,
    };
    let is_subtitle = |block: &Node| {
        let first = block.children.iter().find(|it| !it.kind.is_blank());
        let is_small = first.is_some_and(|it| it.kind == Kind::Styled("small"));
        block.step == 0
            && (block.kind == Kind::Heading || block.kind == Kind::Paragraph && is_small)
    };

    let blocks = visible_blocks(slide);
    let n_headings = blocks.iter().filter(|it| it.kind == Kind::Heading).count();
    // The first of some flash cards is short, too.
    let is_answer = blocks.first().is_some_and(|block| block.step > 0);
    let is_short =
        || slide.caption.text.split_whitespace().count() <= OPENING_WORDS_MAX && !is_answer;
    (blocks.iter().all(is_subtitle) && n_headings < 2 || index == 0 && is_short())
        && !blocks.iter().any(|it| it.has(&is_more_than_lines))
}

/// Returns the image that fills a slide. A scene takes its place.
pub fn find_backdrop<'s>(slide: &'s Slide, scene: Option<&Scene>) -> Option<&'s Backdrop> {
    slide
        .caption
        .images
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
    let Caption { html, images, .. } = &slide.caption;
    let backdrop = &images.backdrop;
    match scene {
        // An invisible caption is left out, so that screen readers do not read it aloud.
        _ if slide.opacity <= 0.0 => (Cow::default(), None),
        Some(scene) => {
            let html = scene.picture.palette.colour_bold_values(&slide.caption);
            let backdrop = backdrop.as_ref().map_or("", |it| &it.image);
            match [backdrop, &images.figures_html()].concat().as_str() {
                "" => (html, None),
                images => (format!("{html}\n<p>{images}</p>").into(), None),
            }
        }
        None => {
            let backdrop = backdrop
                .as_ref()
                .map(|it| backdrop_html(it, !html.is_empty()));
            let parts = backdrop.into_iter().chain(images_html(images));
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
fn images_html(images: &SlideImages) -> Option<String> {
    let attributes = [
        images.follow_text.then(|| " data-follow".to_string()),
        images.side.map(|side| format!(" data-side=\"{side}\"")),
        images.width.map(|width| format!(" data-width=\"{width}\"")),
    ];
    let attributes: String = attributes.into_iter().flatten().collect();
    let images = images.figures_html();
    (!images.is_empty()).then(|| format!("<div class=\"stage images\"{attributes}>{images}</div>"))
}

/// Returns the `<img>` elements of a slide's main text, wherever they are on the slide.
pub fn list_images(slide: &Slide) -> impl Iterator<Item = &str> {
    let Caption { tree, images, .. } = &slide.caption;
    let mut all = Vec::from_iter(images.backdrop.iter().map(|it| it.image.as_str()));
    all.extend(images.figures.iter().map(|it| it.image.as_str()));
    tree.for_each(|node| {
        if let Kind::Image(figure) = &node.kind {
            all.push(&figure.image);
        }
    });
    all.into_iter()
}

/// Whether a slide has no images to arrange, no steps, and no panel with more.
pub fn has_only_text(slide: &Slide) -> bool {
    slide.caption.images.figures.is_empty()
        && slide.caption.n_steps == 0
        && slide.more.html.is_empty()
}
