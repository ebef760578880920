//! Sizes and places images, and turns videos and whatever else is on the web into links.

use crate::blocks::{Block, Image, Inline, Place, trim_line};
use crate::convert::image_file::copy_image;
use crate::convert::image_label::{ImageLabel, is_background};
use crate::convert::{Context, Converter};
use crate::css::{self, Dimension, Length};
use crate::dom::Element;
use crate::host::CopiedImage;
use crate::style::TextStyle;
use crate::text::{contains_any, excerpt, file_name, non_empty};
use percent_encoding::percent_decode_str;

/// An image stays inside its line up to this height, and below this width.
const ICON_HEIGHT_PX: f64 = 80.0;
const ICON_WIDTH_PX: f64 = 300.0;
/// The rough size of one percent, for deciding whether an image is an icon.
const PIXELS_PER_PERCENT: f64 = 12.0;
const SLIDE_HEIGHT_PX: f64 = 720.0;
/// The default width of a background that takes one side of its slide.
const SPLIT_BACKGROUND_WIDTH: Length = Length::Percent(50.0);
/// The width of a faded background, which is moved beside the text.
const FADED_BACKGROUND_WIDTH: Length = Length::Percent(35.0);
const YOUTUBE_WATCH_URL: &str = "https://www.youtube.com/watch?v=";

impl Converter<'_> {
    /// Copies the logo of the deck, and returns its path or nothing.
    pub fn copy_logo(&mut self, url: &str) -> String {
        if url.is_empty() {
            return String::new();
        }
        match copy_image(url, &self.folder, self.host) {
            Ok(image) => image.path,
            Err(message) => {
                self.record_loss(format!("the logo `{}` {message}", excerpt(url)));
                String::new()
            }
        }
    }

    /// Converts a background, or an image with a caption.
    pub(super) fn convert_figure(&mut self, element: &Element, context: Context) -> Vec<Block> {
        let mut blocks = Vec::new();
        match self.convert_image(element, context) {
            Inline::Image(image) if image.place.is_some() => {
                self.footnotes.push(Block::Images(vec![image]));
            }
            Inline::Image(image) => blocks.push(Block::Images(vec![image])),
            words if is_background(element) && !context.is_in_notes => {
                let small = Inline::Styled(TextStyle::Small, vec![words]);
                self.footnotes.push(Block::Paragraph(vec![small]));
            }
            words => blocks.push(Block::Paragraph(vec![words])),
        }

        if element.has("data-figure") {
            let caption = trim_line(self.convert_inlines(&element.children, context));
            if !caption.is_empty() {
                blocks.push(Block::Caption(caption));
            }
        }
        blocks
    }

    /// Returns an image, or the words that stand for it.
    pub(super) fn convert_image(&mut self, element: &Element, context: Context) -> Inline {
        let url = first_attribute(element, &["src", "data-src", ":src"])
            .unwrap_or_default()
            .trim_matches('\'');
        let label = ImageLabel::parse(element, self.deck.dialect);
        if url.contains("//")
            && let Some(target) = self.resolve_link(url)
        {
            self.record_loss(format!("a remote image is now a link: {url}"));
            let words = non_empty(&label.description).unwrap_or(host_name(url));
            return Inline::Link(target, vec![Inline::Text(format!("Image: {words}"))]);
        }

        let description = match label.description.as_str() {
            "" => describe_by_name(url),
            description => description.to_string(),
        };
        let tooltip = element.get("title").trim();
        if !tooltip.is_empty() && !description.contains(tooltip) {
            self.record_loss(format!("the tooltip `{}` is left out", excerpt(tooltip)));
        }

        let copied = if context.is_in_notes {
            Err("cannot be shown in notes or in the footer".into())
        } else {
            copy_image(url, &self.folder, self.host)
        };
        let file = match copied {
            Ok(file) => file,
            Err(message) => {
                self.record_loss(format!("the image `{}` {message}", excerpt(url)));
                return placeholder("Image", &description);
            }
        };

        let mut image = Image {
            width: self.find_width(element, &label, &file),
            file,
            description,
            caption: String::new(),
            place: None,
        };
        if label.has_option("bg") {
            self.place_background(&mut image, &label);
        } else if !is_icon(&image) {
            image.place = floating_side(element);
        }
        image.width = image.width.or(context.image_width);
        Inline::Image(image)
    }

    /// Returns the link that stands for a video or an embedded page.
    pub(super) fn convert_embedded(&mut self, element: &Element) -> Inline {
        let url = find_embedded_url(element);
        let is_video = element.name == "video"
            || contains_any(&url, &["youtu", "vimeo"])
            || url.ends_with(".mp4");
        let label = if element.name == "audio" {
            "Audio"
        } else if is_video {
            "Video"
        } else {
            "Embedded page"
        };
        let noun = label.to_lowercase();

        if url.contains("//")
            && let Some(target) = self.resolve_link(&url)
        {
            self.record_loss(format!("the {noun} is now a link: {url}"));
            let words = format!("{label}: {}", host_name(&url));
            return Inline::Link(target, vec![Inline::Text(words)]);
        }
        self.record_loss(format!("the {noun} `{}` is left out", excerpt(&url)));
        let path = percent_decode_str(&url).decode_utf8_lossy();
        placeholder(label, &excerpt(file_name(&path)))
    }

    /// Returns the width that gives an image the width or the height that its author asked for.
    fn find_width(
        &self,
        element: &Element,
        label: &ImageLabel,
        file: &CopiedImage,
    ) -> Option<Length> {
        let option = |names| Length::parse(label.option(names)?.value);
        let width = option("w width").or_else(|| css::size(element, Dimension::Width));
        let height = option("h height").or_else(|| css::size(element, Dimension::Height));

        let scale = self.deck.dialect.pixel_size();
        let aspect_ratio = file.width as f64 / file.height.max(1) as f64;
        let pixels = match (width, height) {
            (Some(Length::Pixels(width)), _) => width * scale,
            (_, Some(Length::Pixels(height))) => height * scale * aspect_ratio,
            (None, Some(Length::Percent(height))) => {
                height / 100.0 * SLIDE_HEIGHT_PX * aspect_ratio
            }
            _ => return width,
        };
        Some(Length::Pixels(pixels))
    }

    /// Sets the place and the width of a background.
    fn place_background(&self, image: &mut Image, label: &ImageLabel) {
        if let Some(side) = label.option("left right") {
            image.place = match side.name {
                "left" => Some(Place::Left),
                _ => Some(Place::Right),
            };
            image.width = Length::parse(side.value).or(Some(SPLIT_BACKGROUND_WIDTH));
            return;
        }

        // Synod cannot fade an image, and in full colour it would drown the text.
        if label.has_option("opacity") {
            image.place = Some(Place::Right);
            image.width = Some(FADED_BACKGROUND_WIDTH);
            return;
        }

        // Only the first background fills the slide, and only if it may be cropped.
        let is_scaled = image.width.is_some() || label.has_percentage();
        let is_shown_whole = is_scaled || label.has_option("fit contain auto");
        let follows_another = self
            .footnotes
            .iter()
            .any(|block| matches!(block, Block::Images(_)));
        if !is_shown_whole && !follows_another {
            image.place = Some(Place::Fill);
        }
        image.width = None;
    }
}

/// Whether an image is small enough to stand between words.
pub fn is_icon(image: &Image) -> bool {
    let width_px = match image.width {
        Some(Length::Pixels(pixels)) => pixels,
        Some(Length::Percent(percent)) => PIXELS_PER_PERCENT * percent,
        None => image.file.width as f64,
    };
    let is_low = width_px * image.file.height as f64 <= ICON_HEIGHT_PX * image.file.width as f64;
    is_low && width_px < ICON_WIDTH_PX
}

fn floating_side(element: &Element) -> Option<Place> {
    for (side, place) in [("left", Place::Left), ("right", Place::Right)] {
        if element.style("float") == side
            || element.get("align") == side
            || element.has_class(&format!("float-{side} {side}-0"))
        {
            return Some(place);
        }
    }
    None
}

/// Returns the address of a video or a page, which may be in a child such as `<source>`.
fn find_embedded_url(element: &Element) -> String {
    let url = if element.name == "youtube" {
        format!("{YOUTUBE_WATCH_URL}{}", element.get("id"))
    } else {
        let mut sources = std::iter::once(element).chain(element.elements());
        let url = sources.find_map(|source| first_attribute(source, &["src", "data-src", "data"]));
        url.unwrap_or_default().to_string()
    };

    // YouTube's embedded player does not work on a page of its own.
    match url.split_once("youtube.com/embed/") {
        Some((_, video)) => format!("{YOUTUBE_WATCH_URL}{}", video.replacen('?', "&", 1)),
        None => url,
    }
}

/// Returns the value of the first of these attributes that is not empty.
fn first_attribute<'e>(element: &'e Element, names: &[&str]) -> Option<&'e str> {
    names.iter().find_map(|name| non_empty(element.get(name)))
}

/// Returns the `example.org` of `https://example.org/page`.
fn host_name(url: &str) -> &str {
    url.split('/').nth(2).unwrap_or_default()
}

/// Returns the words that mark where something is missing.
fn placeholder(label: &str, detail: &str) -> Inline {
    let words = Inline::Text(format!("({label}: {detail})"));
    Inline::Styled(TextStyle::Italic, vec![words])
}

/// Makes a description of a file name: `two-phase_commit.png` shows "Two phase commit".
fn describe_by_name(url: &str) -> String {
    let path = percent_decode_str(url).decode_utf8_lossy();
    let name = file_name(&path);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let words = excerpt(&stem.replace(|ch: char| !ch.is_alphanumeric(), " "));

    let mut chars = words.chars();
    match chars.next() {
        Some(first) if !url.starts_with("data:") => first.to_uppercase().chain(chars).collect(),
        _ => "Illustration".to_string(),
    }
}
