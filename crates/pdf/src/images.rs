//! Makes the images in a drawn page small. The library embeds each as a PNG in its full size, which
//! takes ten times the space of the JPEG that a photo came from.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::{CompressionType, FilterType, PngEncoder};
use image::{DynamicImage, ImageFormat};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

const PNG_PREFIX: &str = "data:image/png;base64,";
/// Browsers would skip pixels when they scale such an image down, and letters in it would break up.
const PIXELATED: &str = " style=\"image-rendering: pixelated\"";
/// The size of an image below which it is left as it is, in Base64 characters.
const SHRINK_CHARS_MIN: usize = 8_000;
/// The size below which an image is probably a grid of colours that must keep its sharp edges.
const GRID_CHARS_MAX: usize = 1_500;
/// The maximum width and height of an image. A slide is no wider on most screens.
const PIXELS_MAX: u32 = 2_400;
/// In a photo, more than one in so many pixels differs from its neighbour.
const PHOTO_CHANGE_RATIO: usize = 4;
/// The quality of photos, from 1 to 100.
const JPEG_QUALITY: u8 = 85;

/// Shrinks images, and remembers the results, because a background is on every page.
#[derive(Default)]
pub struct ImageShrinker {
    /// The new data URL for each image, by its hash: the Base64 of a photo has tens of megabytes.
    cache: BTreeMap<[u8; 32], Option<String>>,
}

impl ImageShrinker {
    /// Returns an SVG, which has one element per line, with smaller images.
    pub fn shrink_images(&mut self, svg: &str) -> String {
        let mut output = String::new();
        for line in svg.split_inclusive('\n') {
            if let Some((before, rest)) = line.split_once(PNG_PREFIX)
                && let Some((data, after)) = rest.split_once('"')
                && data.len() > GRID_CHARS_MAX
            {
                output.push_str(before);
                self.append_data_url(&mut output, data);
                output.push('"');
                output.push_str(&after.replace(PIXELATED, ""));
            } else {
                output.push_str(line);
            }
        }
        output
    }

    /// Appends the URL of a smaller version of the PNG in `data`, or else of that PNG itself.
    fn append_data_url(&mut self, output: &mut String, data: &str) {
        let entry = self.cache.entry(Sha256::digest(data).into());
        match entry.or_insert_with(|| shrink(data)) {
            Some(url) => output.push_str(url),
            None => output.extend([PNG_PREFIX, data]),
        }
    }
}

/// Returns a data URL that is shorter than the PNG in `data`, if there is one.
fn shrink(data: &str) -> Option<String> {
    if data.len() < SHRINK_CHARS_MIN {
        return None;
    }

    let original = BASE64_STANDARD.decode(data).ok()?;
    let mut image = image::load_from_memory_with_format(&original, ImageFormat::Png).ok()?;
    if image.width().max(image.height()) > PIXELS_MAX {
        image = image.thumbnail(PIXELS_MAX, PIXELS_MAX);
    }

    let mut bytes = Vec::new();
    let format = if is_photo(&image) {
        let encoder = JpegEncoder::new_with_quality(&mut bytes, JPEG_QUALITY);
        image.to_rgb8().write_with_encoder(encoder).ok()?;
        "jpeg"
    } else {
        let encoder =
            PngEncoder::new_with_quality(&mut bytes, CompressionType::Default, FilterType::Up);
        image.write_with_encoder(encoder).ok()?;
        "png"
    };

    if bytes.len() >= original.len() {
        return None;
    }
    let encoded = BASE64_STANDARD.encode(&bytes);
    Some(format!("data:image/{format};base64,{encoded}"))
}

/// Whether an image is opaque and has few flat areas. JPEG would blur the edges in a diagram.
fn is_photo(image: &DynamicImage) -> bool {
    let n_channels = usize::from(image.color().channel_count());
    let pixels = image.as_bytes().chunks_exact(n_channels);
    let is_translucent = |pixel: &[u8]| pixel[n_channels - 1] < u8::MAX;
    if image.color().has_alpha() && pixels.clone().any(is_translucent) {
        return false;
    }

    let n_pixels = pixels.len();
    let neighbours = pixels.clone().zip(pixels.skip(1));
    let n_changes = neighbours.filter(|(left, right)| left != right).count();
    n_changes > n_pixels / PHOTO_CHANGE_RATIO
}
