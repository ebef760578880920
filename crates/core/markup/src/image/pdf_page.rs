//! Reads the title, the text and the links of a page that was imported from a PDF.
//!
//! The page is an SVG that ends with an invisible group, which `crates/import/pdf` describes.
//! Browsers show it as an image, in which nothing can be found or clicked, so a slide repeats the
//! group above it.

use crate::code::highlight::escape_html;
use crate::links;
use sha2::{Digest, Sha256};
use svg::node::Attributes;
use svg::node::element::tag::Type;
use svg::parser::{Event, Parser};

const GROUP_START: &[u8] = b"<g id=\"page-text\"";
/// The start of the file name of an image that several pages link to.
pub const IMAGE_PREFIX: &str = "page-image-";
/// The number of hexadecimal digits that follow it.
pub const IMAGE_ID_DIGITS: usize = 16;
/// The number of a page that a newer PDF no longer has.
pub const DROPPED: usize = 0;

/// The text of an imported page.
#[derive(Debug, Default)]
pub struct PageText {
    /// Its number in the PDF.
    pub number: usize,
    /// Its title; may be empty.
    pub title: String,
    lines: Vec<OverlayLine>,
    links: Vec<Link>,
}

/// A line of text, and where the page shows it.
#[derive(Debug)]
struct OverlayLine {
    text: String,
    x: f64,
    y: f64,
    font_size: f64,
    length: f64,
}

#[derive(Debug)]
struct Link {
    target: String,
    label: String,
    /// Its `x`, `y`, width and height.
    area: [f64; 4],
}

/// Splits an imported page into its drawing and its invisible group. Returns `None` for any other
/// file.
pub fn split_page(file: &[u8]) -> Option<(&[u8], &[u8])> {
    if !file.starts_with(b"<svg ") {
        return None;
    }
    let start = memchr::memmem::rfind(file, GROUP_START)?;
    Some(file.split_at(start))
}

/// Returns the name that the file of the image with this `data:` URL has beside the pages.
pub fn image_file_name(data_url: &[u8]) -> String {
    let hash = Sha256::digest(data_url);
    let id: String = hash[..IMAGE_ID_DIGITS / 2]
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect();
    let is_jpeg = data_url.starts_with(b"data:image/jpeg");
    format!("{IMAGE_PREFIX}{id}.{}", if is_jpeg { "jpg" } else { "png" })
}

/// Returns an imported page with the number [`DROPPED`].
pub fn mark_as_dropped(file: &[u8]) -> Vec<u8> {
    let (drawing, group) = split_page(file).unwrap_or((file, &[]));
    let attribute = |number: usize| format!("data-page=\"{number}\"");
    let old = attribute(PageText::parse(file).unwrap_or_default().number);
    let group = String::from_utf8_lossy(group).replacen(&old, &attribute(DROPPED), 1);
    [drawing, group.as_bytes()].concat()
}

/// Returns the name of the image that fills the slide with this text, as an import writes it.
pub fn find_page_name(text: &str) -> Option<&str> {
    let (_, from_description) = text.split_once("![fill:")?;
    let (_, from_name) = from_description.split_once("](")?;
    let name = from_name.split(')').next()?;
    name.ends_with(".svg").then_some(name)
}

impl PageText {
    /// Reads the text of an imported page. Returns `None` for any other file.
    pub fn parse(file: &[u8]) -> Option<PageText> {
        let (_drawing, group) = split_page(file)?;
        let group = std::str::from_utf8(group).ok()?;

        let mut page = PageText::default();
        let mut open = "";
        for event in Parser::new(group) {
            match event {
                Event::Tag(_, Type::End, _) => open = "",
                Event::Tag(name, _, attributes) => {
                    open = name;
                    page.add_element(name, &attributes);
                }
                Event::Text(text) => match (open, page.lines.last_mut()) {
                    ("title", _) => page.title = unescape_xml(text),
                    ("text", Some(line)) => line.text = unescape_xml(text),
                    _ => {}
                },
                _ => {}
            }
        }
        Some(page)
    }

    fn add_element(&mut self, name: &str, attributes: &Attributes) {
        let text = |name| text_attribute(attributes, name);
        let number = |name| number_attribute(attributes, name);
        match (name, self.links.last_mut()) {
            ("g", _) => self.number = text("data-page").parse().unwrap_or_default(),
            ("text", _) => self.lines.push(OverlayLine {
                text: String::new(),
                x: number("x"),
                y: number("y"),
                font_size: number("font-size"),
                length: number("textLength"),
            }),
            ("a", _) => self.links.push(Link {
                target: text("href"),
                label: text("aria-label"),
                area: [0.0; 4],
            }),
            ("rect", Some(link)) => link.area = ["x", "y", "width", "height"].map(number),
            _ => {}
        }
    }

    /// Returns all lines as one text.
    pub fn to_plain_text(&self) -> String {
        let lines: Vec<&str> = self.lines.iter().map(|line| line.text.as_str()).collect();
        lines.join(" ")
    }

    /// Returns the SVG that lies on top of a page of this size. `resolve_link` returns the address
    /// for a target, or `None` to leave the link out.
    pub(crate) fn to_overlay(
        &self,
        width: usize,
        height: usize,
        resolve_link: impl Fn(&str) -> Option<String>,
    ) -> String {
        let attribute = |text: &str| escape_html(text).replace('"', "&quot;");
        let mut svg = format!("<svg viewBox=\"0 0 {width} {height}\" role=\"none\">");

        for OverlayLine {
            text,
            x,
            y,
            font_size,
            length,
        } in &self.lines
        {
            // The space keeps the words of two lines apart when they are copied.
            svg += &format!(
                "<text x=\"{x}\" y=\"{y}\" font-size=\"{font_size}\" textLength=\"{length}\" \
                 lengthAdjust=\"spacingAndGlyphs\">{} </text>",
                escape_html(text)
            );
        }

        for link in &self.links {
            let Some(address) = resolve_link(&link.target) else {
                continue;
            };
            let [x, y, width, height] = link.area;
            let label = if link.label.is_empty() {
                &address
            } else {
                &link.label
            };
            svg += &format!(
                "<a{} href=\"{}\" aria-label=\"{}\">\
                 <rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"/></a>",
                links::new_tab_attributes(&address),
                attribute(&address),
                attribute(label)
            );
        }
        svg + "</svg>"
    }
}

/// Returns the value of an attribute, which is empty if it is missing.
fn text_attribute(attributes: &Attributes, name: &str) -> String {
    match attributes.get(name) {
        Some(value) => unescape_xml(value),
        None => String::new(),
    }
}

/// Returns the value of an attribute, or 0 if that is not a finite number.
fn number_attribute(attributes: &Attributes, name: &str) -> f64 {
    match text_attribute(attributes, name).parse::<f64>() {
        Ok(number) if number.is_finite() => number,
        _ => 0.0,
    }
}

/// Control characters are left out, because a page must not contain them.
fn unescape_xml(text: &str) -> String {
    let text = quick_xml::escape::unescape(text).unwrap_or(text.into());
    text.replace(char::is_control, "")
}
