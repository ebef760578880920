//! Moves the images of a document with many slides into its style sheet, where each is stored once.
//!
//! Without a script, only CSS can show one embedded image in several places. The `<img>` stays,
//! with its description and a blank image of the same size, and gets the real one as background.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use markup::image::PLACEHOLDER_PREFIX;
use memchr::memmem;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use rustc_hash::FxHashMap;
use std::fmt::Write;
use std::ops::Range;
use svg::parser::{Event, Parser};

/// What precedes the data URL of an image in HTML.
const TAG_START: &str = "<img src=\"";
/// The `;base64,` of an image ends within this many bytes after `data:image/`.
const URL_HEADER_BYTES_MAX: usize = 16;
/// Browsers leave out backgrounds when they print, unless a page insists.
const COMMON_CSS: &str = "img[data-image]{background-position:center!important;\
    background-repeat:no-repeat!important;background-size:var(--fit,contain)!important;\
    -webkit-print-color-adjust:exact;color-adjust:exact;print-color-adjust:exact}";

/// The images in the style sheet of a document.
#[derive(Default)]
pub(crate) struct SharedImages {
    /// The number of each data URL, counted from 0.
    numbers: FxHashMap<String, usize>,
    /// For each number, the attributes that give an SVG its size. `None` for other images.
    svg_sizes: Vec<Option<String>>,
}

impl SharedImages {
    /// Moves the images that occur more than once in `texts`, except for large ones, which have a
    /// file. Returns the CSS that shows them.
    pub fn extract_repeated(texts: Vec<&mut String>) -> String {
        let mut images = SharedImages::default();
        let mut counts = FxHashMap::default();
        for text in &texts {
            for url in find_image_urls(text).map(|range| &text[range]) {
                let count: &mut usize = counts.entry(url).or_default();
                *count += 1;
                if *count == 2 && !url.starts_with(PLACEHOLDER_PREFIX) {
                    images.add(url);
                }
            }
        }
        for text in texts {
            images.replace_in(text);
        }
        images.to_css()
    }

    /// Adds an image unless it is already there, and returns its number.
    pub fn add(&mut self, url: &str) -> usize {
        if let Some(number) = self.numbers.get(url) {
            return *number;
        }
        self.numbers.insert(url.to_string(), self.numbers.len());
        self.svg_sizes.push(copy_svg_size(url));
        self.numbers.len() - 1
    }

    /// Makes each `<img>` that shows one of the images refer to it.
    pub fn replace_in(&self, html: &mut String) {
        if self.numbers.is_empty() {
            return;
        }

        let mut output = String::new();
        let mut end = 0;
        for url in find_image_urls(html) {
            let Some(number) = self.numbers.get(&html[url.clone()]) else {
                continue;
            };
            let size = match &self.svg_sizes[*number] {
                Some(size) => size.clone(),
                None => copy_img_size(&html[url.end..]),
            };
            let before = &html[end..url.start];
            write!(
                output,
                "{before}data:image/svg+xml,%3Csvg%20xmlns='http://www.w3.org/2000/svg'\
                 {size}/%3E\" data-image=\"{number}"
            )
            .expect("strings can grow");
            end = url.end;
        }
        if end > 0 {
            *html = output + &html[end..];
        }
    }

    /// Returns the rules that show the images.
    pub fn to_css(&self) -> String {
        let mut images: Vec<(&String, &usize)> = self.numbers.iter().collect();
        images.sort_unstable_by_key(|(_, number)| **number);

        let mut css = String::from(if images.is_empty() { "" } else { COMMON_CSS });
        for (url, number) in images {
            let selector = image_selector(*number);
            write!(css, "{selector}{{background-image:url({url})!important}}")
                .expect("strings can grow");
        }
        css
    }
}

/// Returns the attributes for the size of an `<img>`, as part of a URL.
fn copy_img_size(after_url: &str) -> String {
    let [width, height] = [" width=\"", " height=\""].map(|attribute| {
        let (_, value) = after_url.split_once(attribute).unwrap_or_default();
        value.split('"').next().unwrap_or_default()
    });
    format!("%20width='{width}'%20height='{height}'")
}

/// Returns the attributes for the size of an SVG, as part of a URL. Pixels would not do, because a
/// drawing with only a `viewBox` takes all the room that it gets.
fn copy_svg_size(url: &str) -> Option<String> {
    let data = url.strip_prefix("data:image/svg+xml;base64,")?;
    let text = String::from_utf8(BASE64_STANDARD.decode(data).ok()?).ok()?;
    let attributes = Parser::new(&text).find_map(|event| match event {
        Event::Tag(_, _, attributes) => Some(attributes),
        _ => None,
    })?;

    let mut size = String::new();
    for name in ["width", "height", "viewBox"] {
        if let Some(value) = attributes.get(name) {
            let value = utf8_percent_encode(value, NON_ALPHANUMERIC);
            size += &format!("%20{name}='{value}'");
        }
    }
    Some(size)
}

/// Returns the selector of the rule that has an image.
pub(crate) fn image_selector(number: usize) -> String {
    format!("img[data-image=\"{number}\"]")
}

/// Finds the data URL of each `<img>` in `html`.
fn find_image_urls(html: &str) -> impl Iterator<Item = Range<usize>> {
    find_data_urls(html).filter(|url| html[..url.start].ends_with(TAG_START))
}

/// Finds the data URLs of the images of a deck, in attributes and in CSS.
pub(crate) fn find_data_urls(text: &str) -> impl Iterator<Item = Range<usize>> {
    let bytes = text.as_bytes();
    memchr::memchr_iter(b':', bytes)
        .filter_map(|colon| colon.checked_sub("data".len()))
        .filter_map(move |start| data_url_at(bytes, start))
}

/// Returns the range of the data URL at `start`, if there is one in quotes or parentheses.
fn data_url_at(bytes: &[u8], start: usize) -> Option<Range<usize>> {
    let rest = bytes[start..].strip_prefix(b"data:image/")?;
    let closing = match bytes[..start].last()? {
        b'"' => b'"',
        b'(' => b')',
        _ => return None,
    };
    let data = &rest[..memchr::memchr(closing, rest)?];
    let header = &data[..data.len().min(URL_HEADER_BYTES_MAX)];
    memmem::find(header, b";base64,")?;

    // An author's text may look like this, too, and must not reach a style sheet.
    let is_plain = |byte: &u8| byte.is_ascii_alphanumeric() | b"+/=;,".contains(byte);
    let is_url = data.iter().fold(true, |all, byte| all & is_plain(byte));
    let end = bytes.len() - rest.len() + data.len();
    is_url.then_some(start..end)
}

#[cfg(test)]
mod tests {
    use super::{BASE64_STANDARD, Engine, SharedImages, find_data_urls};

    #[test]
    fn only_repeated_images_move() {
        let image = |data: &str| {
            format!("<img src=\"data:image/png;base64,{data}\" alt=\"a\" width=\"4\" height=\"3\">")
        };
        let mut texts = [image("AAAA") + &image("BBBB"), image("BBBB")];
        let css = SharedImages::extract_repeated(texts.iter_mut().collect());
        assert!(css.contains("BBBB") && !css.contains("AAAA"));
        assert_eq!(texts[0], image("AAAA") + &texts[1]);
        assert!(texts[1].contains("width='4'%20height='3'/%3E\" data-image=\"0\" alt=\"a\""));
    }

    #[test]
    fn the_blank_image_has_no_width_if_the_drawing_has_none() {
        let data = BASE64_STANDARD.encode("<svg viewBox='0 0 4 3'/>");
        let mut text =
            format!("<img src=\"data:image/svg+xml;base64,{data}\" width=\"4\">").repeat(2);
        SharedImages::extract_repeated(vec![&mut text]);
        assert!(
            text.contains("svg'%20viewBox='0%200%204%203'/%3E"),
            "{text}"
        );
    }

    #[test]
    fn a_text_that_imitates_an_image_stays_a_text() {
        assert_eq!(
            find_data_urls("\"data:image/png;base64,)}p{a:b\"").count(),
            0
        );
    }
}
