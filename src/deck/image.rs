//! Turns the name of an image into an `<img>` that contains the image, so that a page remains a
//! single file.
//!
//! An SVG in an `<img>` cannot run scripts or load anything.

use crate::deck::code::escaped;
use crate::deck::{drawing, photo};
use crate::diagnostic::help::Help;
use crate::diagnostic::suggest;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The endings of images that all browsers show.
pub const ENDINGS: [&str; 7] = ["avif", "gif", "jpeg", "jpg", "png", "svg", "webp"];

/// The maximum size of an image file, in bytes.
pub const FILE_BYTES_MAX: usize = 16 << 20;
/// The maximum size of all images of a deck, in bytes.
pub const TOTAL_BYTES_MAX: usize = 64 << 20;
/// The maximum number of folders between the folder of a deck and an image.
pub const DEPTH_MAX: usize = 8;

/// The maximum width and height that a screen can make use of, in pixels.
const PIXELS_MAX: usize = 4_000;
/// The maximum size that opens without a delay, in bytes.
const BYTES_MAX: usize = 2_000_000;

/// An image for a page.
pub struct Image {
    address: String,
    width: usize,
    height: usize,
    /// What is odd about the image, and what to do about it.
    pub advice: Vec<(String, &'static str)>,
}

impl Image {
    /// Finds the image called `name` among the files of a deck. If that fails, returns what is
    /// wrong and a remedy.
    pub fn read(name: &str, files: &BTreeMap<String, Vec<u8>>) -> Result<Image, (String, Help)> {
        let path = photo::composed(&name.replace("%20", " ")).replace('\\', "/");
        let path = path.trim_start_matches("./");
        let bytes = find(name, path, files)?;
        let Some(image) = measured(bytes, path, files) else {
            let message = format!("`{name}` does not contain an image");
            return Err((message, "open the original, and save it as PNG".into()));
        };

        let data = BASE64_STANDARD.encode(&image.bytes);
        Ok(Image {
            address: format!("data:image/{};base64,{data}", image.kind),
            width: image.width,
            height: image.height,
            advice: image.advice(name),
        })
    }

    /// The image as HTML. `described` says what it shows.
    pub fn html(&self, described: &str) -> String {
        let Image {
            address,
            width,
            height,
            ..
        } = self;
        let described = escaped(described).replace('"', "&quot;");
        format!("<img src=\"{address}\" alt=\"{described}\" width=\"{width}\" height=\"{height}\">")
    }

    /// The CSS properties of an element that has the image as its background, in its proportions.
    pub fn background(&self) -> String {
        let Image {
            address,
            width,
            height,
            ..
        } = self;
        format!("--ratio:{width}/{height};background-image:url({address})")
    }
}

/// The image at `path`, which is called `name` in the text.
fn find<'f>(
    name: &str,
    path: &str,
    files: &'f BTreeMap<String, Vec<u8>>,
) -> Result<&'f [u8], (String, Help)> {
    let wrong = |message: &str, help: &str| Err((format!("`{name}` {message}"), help.into()));

    if path.contains("//") || path.starts_with("data:") {
        let help = "save the image beside `slides.tsv`, and write the name of that file";
        return wrong("is on the web, and slides load nothing from there", help);
    }
    if path.starts_with('/') || path.contains(':') || path.split('/').any(|part| part == "..") {
        let help = "copy the image into that folder, beside `slides.tsv`";
        return wrong("is outside the folder of the deck", help);
    }
    if !is_image(path) {
        let help = "save it as PNG, JPEG or SVG";
        return wrong("is not an image that browsers can show", help);
    }
    let depth = path.matches('/').count();
    if depth > DEPTH_MAX {
        let message = format!("is more than {DEPTH_MAX} folders deep");
        return wrong(&message, "move it closer to `slides.tsv`");
    }

    files.get(path).map(Vec::as_slice).ok_or_else(|| {
        let names = files.keys().map(String::as_str);
        let mut remedy = suggest::remedy(path, names.filter(|name| is_image(name)));
        // Nested folders may hold anything, so files beyond the limits are skipped there.
        if depth > 1 {
            remedy.text += &format!(
                " (in nested folders, Synod skips images above {} MB, and stops at {} MB in all)",
                FILE_BYTES_MAX >> 20,
                TOTAL_BYTES_MAX >> 20
            );
        }
        (format!("there is no image `{name}`"), remedy)
    })
}

/// Whether a file is named like an image that browsers can show.
pub fn is_image(path: &str) -> bool {
    let ending = path.rsplit('.').next().unwrap_or_default().to_lowercase();
    ENDINGS.contains(&ending.as_str())
}

/// The subtype of the media type of an SVG.
const DRAWING: &str = "svg+xml";

/// An image and what is inside it.
struct SizedImage<'a> {
    /// The subtype of its media type.
    kind: &'static str,
    /// The image itself.
    bytes: Cow<'a, [u8]>,
    /// Its size in pixels.
    width: usize,
    height: usize,
    /// The photos that a drawing should contain and does not.
    missing: Vec<String>,
}
impl SizedImage<'_> {
    /// What is odd about the image `name`, and what to do about it.
    fn advice(&self, name: &str) -> Vec<(String, &'static str)> {
        let mut advice: Vec<_> = self
            .missing
            .iter()
            .map(|photo| {
                let help = "copy it into the folder of the deck, or embed it in the drawing: in \
                        Inkscape with Extensions, Images, Embed";
                let message =
                    format!("`{name}` shows `{photo}`, which is not in the deck, so it is missing");
                (message, help)
            })
            .collect();

        let (width, height) = (self.width, self.height);
        if width.max(height) > PIXELS_MAX && self.kind != DRAWING {
            advice.push((
                format!("`{name}` has {width} × {height} pixels, more than any screen can show"),
                "scale it down to a width of about 2000 pixels",
            ));
        } else if self.bytes.len() > BYTES_MAX {
            let megabytes = self.bytes.len() / 1_000_000;
            advice.push((
                format!("`{name}` has {megabytes} MB, so its slide opens slowly"),
                "save a photo as JPEG, and scale it down to a width of about 2000 pixels",
            ));
        }
        advice
    }
}

fn measured<'a>(
    bytes: &'a [u8],
    path: &str,
    files: &BTreeMap<String, Vec<u8>>,
) -> Option<SizedImage<'a>> {
    if imagesize::image_type(bytes).is_ok() {
        let (kind, width, height) = photo::size(bytes)?;
        return Some(SizedImage {
            kind,
            bytes: bytes.into(),
            width,
            height,
            missing: Vec::new(),
        });
    }

    let drawing = drawing::read(std::str::from_utf8(bytes).ok()?, path, files)?;
    let (width, height) = drawing.size;
    Some(SizedImage {
        kind: DRAWING,
        bytes: drawing.text.into_bytes().into(),
        width: width.ceil() as usize,
        height: height.ceil() as usize,
        missing: drawing.missing,
    })
}
