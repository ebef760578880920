//! Loads the images of a text, and decides which stay in it and which become the slide's picture.

use crate::caption::builder::TreeBuilder;
use crate::caption::input::{Input, TextKind};
use crate::caption::tree::{Kind, LoadedImage, Node};
use crate::code::highlight::escape_html;
use crate::image::Image;
use crate::image::options::{ImageOptions, Width};
use crate::image::pdf_page::PageText;
use crate::links;
use std::ops::Range;
use std::sync::Arc;

/// The proportions of a photo that can be cropped to those of a screen without losing its subject.
const CROPPED_RATIOS: Range<f64> = 1.3..2.2;

/// The images that have been taken out of the text of a slide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SlideImages {
    /// Those that take the place of a picture.
    pub figures: Vec<LoadedImage>,
    /// Whether they come after the text.
    pub follow_text: bool,
    /// The side of the text on which the author wants them: `left` or `right`.
    pub side: Option<&'static str>,
    /// The width that they get there, in percent.
    pub width: Option<u8>,
    /// The image that fills the slide, if there is one.
    pub backdrop: Option<Box<Backdrop>>,
}

/// An image that fills its slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backdrop {
    /// Its `<img>`.
    pub image: String,
    /// Whether it may be cropped to the shape of the screen.
    pub is_croppable: bool,
    /// For an imported page, the SVG that makes its text and its links usable.
    pub overlay: Option<String>,
    /// The text of that page.
    pub text: String,
}

/// An image as the author has written it: `![ALT](NAME "TITLE")`.
pub(super) struct RawImage<'a> {
    pub name: &'a str,
    pub alt: &'a str,
    pub title: &'a str,
    pub range: Range<usize>,
    /// Whether it is in the main text of a slide, and in nothing but a paragraph.
    pub is_on_slide: bool,
}

impl SlideImages {
    /// Returns the HTML of the figures.
    pub fn figures_html(&self) -> String {
        let mut html = String::new();
        for LoadedImage { image, title, .. } in &self.figures {
            if title.is_empty() {
                html.push_str(image);
            } else {
                let words = format!("<figcaption>{}</figcaption>", escape_html(title));
                html.extend(["<figure>", image, &words, "</figure>"]);
            }
        }
        html
    }

    /// Loads an image, and adds it to these or to the text. Returns the offset at which its
    /// attributes end.
    pub(super) fn place(
        &mut self,
        input: &mut Input<'_>,
        raw: &RawImage<'_>,
        text: &mut TreeBuilder,
    ) -> usize {
        let (mut options, description) = ImageOptions::parse(raw.alt);
        let end = raw.range.end + options.read_attributes(&input.text[raw.range.end..]);

        let Some(image) = load_image(input, raw, options, description) else {
            return end;
        };
        let reveal = input.context.reveal;
        let is_after_pause = reveal.begins_with_pause || text.has_pause;
        let is_answer = reveal.is_card && is_after_pause;
        if options.fills && raw.is_on_slide && !is_answer && self.backdrop.is_none() {
            self.backdrop = Some(Box::new(render_backdrop(input, &image, description)));
            if !raw.title.is_empty() {
                text.push_block_amid_text(small_paragraph(raw.title));
            }
            return end;
        }

        let mut figure = LoadedImage {
            image: image.to_img_tag(description),
            title: raw.title.to_string(),
            sizing: None,
        };
        let has_own_place = input.markdown.has_columns()
            || is_after_pause
            || options.width.is_some() && options.side.is_none();
        if raw.is_on_slide && !has_own_place {
            if self.figures.is_empty() {
                self.follow_text = text.has_words();
            }
            self.figures.push(figure);
            self.side = self.side.or(options.side);
            let percent = options.width.map(|width| width.to_percent() as u8);
            self.width = self.width.or(percent);
            return end;
        }

        // The image stays in the text.
        let default_width = raw.is_on_slide.then_some(Width::Percent(100.0));
        match options.width.or(default_width) {
            Some(width) => {
                let (x, y) = image.size();
                figure.sizing = Some(format!("--width:{};--ratio:{x}/{y}", width.to_css()));
            }
            None => warn_about_unsized_image(input, raw),
        }
        text.push(Kind::Image(Box::new(figure)));
        end
    }
}

/// Warns if an image without a width will not look as its author probably expects.
fn warn_about_unsized_image(input: &mut Input<'_>, raw: &RawImage<'_>) {
    // In a cell with real line breaks, `<br>` does not end a list.
    let before = input.text[..raw.range.start].trim_end_matches("<br>");
    if before.ends_with('\n') && input.kind == TextKind::SlideText {
        let message = "this image belongs to the list or quotation above it, so it is small";
        let help = "to give it its own place, leave an empty line before it; in a cell \
                    without line breaks, that is `<br><br>`";
        input.report_warning(raw.range.clone(), message, help);
    }
}

/// Returns the words below a figure that has no place for them.
pub(super) fn small_paragraph(words: &str) -> Node {
    let text = Node::new(Kind::Text(words.to_string()), Vec::new());
    Node::new(
        Kind::Paragraph,
        vec![Node::new(Kind::Styled("small"), vec![text])],
    )
}

/// Loads an image, and reports what is wrong with it.
fn load_image(
    input: &mut Input<'_>,
    raw: &RawImage<'_>,
    options: ImageOptions,
    description: &str,
) -> Option<Arc<Image>> {
    let RawImage { name, range, .. } = raw;
    let image = match Image::load(name, input.context.files) {
        Ok(image) => image,
        Err((message, help)) => {
            input.report_error(range.clone(), message, help);
            return None;
        }
    };

    if description.is_empty() {
        let message = "this image has no alt text for screen readers";
        let side = options
            .side
            .map_or(String::new(), |side| format!("{side}: "));
        let help =
            format!("describe it between the brackets: `![{side}two copies of a ledger]({name})`");
        input.report_warning(range.clone(), message, help);
    }
    for (message, help) in image.list_warnings(name, false) {
        input.report_warning(range.clone(), message, help);
    }
    input.context.images.insert(&image);
    Some(image)
}

fn render_backdrop(input: &Input<'_>, image: &Image, description: &str) -> Backdrop {
    let file = (!image.is_photo()).then(|| &input.context.files[&image.path]);
    let page = file.and_then(|file| PageText::parse(file));
    let folder = image.path.rfind('/').map_or("", |end| &image.path[..=end]);
    let resolve_link = |target: &str| {
        if links::is_external_url(target) {
            return Some(target.to_string());
        }
        (input.context.resolve_page)(&format!("{folder}{target}"))?.into_page()
    };

    let (width, height) = image.size();
    let overlay = page
        .as_ref()
        .map(|page| page.to_overlay(width, height, resolve_link));
    Backdrop {
        image: image.to_img_tag(description),
        is_croppable: image.is_photo() && CROPPED_RATIOS.contains(&(width as f64 / height as f64)),
        overlay,
        text: page.map(|page| page.to_plain_text()).unwrap_or_default(),
    }
}
