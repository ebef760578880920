//! Rewrites the images in a drawn page, so that they are small and hold only what the page shows.
//!
//! The library embeds the pixels of each as a PNG, without any metadata. In its full size, that
//! takes ten times the space of the JPEG that a photo came from.

use crate::blank::blank_hidden_pixels;
use crate::data_url::{PNG_PREFIX, decode_data_url};
use crate::visible_pixels::VisiblePixels;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use image::DynamicImage;
use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::{CompressionType, FilterType, PngEncoder};
use sha2::{Digest, Sha256};
use std::collections::btree_map::{BTreeMap, Entry};

/// Browsers would skip pixels when they scale such an image down, and letters in it would break up.
const PIXELATED: &str = " style=\"image-rendering: pixelated\"";
/// The size of an image below which it is not made smaller, in Base64 characters.
const SHRINK_CHARS_MIN: usize = 8_000;
/// The size below which an image is probably a grid of colours that must keep its sharp edges.
const GRID_CHARS_MAX: usize = 1_500;
/// The maximum width and height of an image. A slide is no wider on most screens.
const PIXELS_MAX: u32 = 2_400;
/// In a photo, more than one in so many pixels differs from its neighbour.
const PHOTO_CHANGE_RATIO: usize = 4;
/// The quality of photos, from 1 to 100.
const JPEG_QUALITY: u8 = 85;

/// Rewrites images, and remembers the results, because a background is on every page.
#[derive(Default)]
pub struct ImageRewriter {
    /// The new data URL for each image, by a hash of it and of its visible pixels: the Base64 of a
    /// photo has tens of megabytes.
    cache: BTreeMap<[u8; 32], String>,
}

impl ImageRewriter {
    /// Returns an SVG, which has one element per line, with new images. `visible` has their visible
    /// pixels by the offsets of their elements. Returns `None` if an image cannot be rewritten.
    pub fn rewrite_images(
        &mut self,
        svg: &str,
        visible: &BTreeMap<usize, VisiblePixels>,
    ) -> Option<String> {
        let mut output = String::new();
        let mut offset = 0;
        for line in svg.split_inclusive('\n') {
            if let Some(start) = line.find(PNG_PREFIX)
                && let Some((url, after)) = line[start..].split_once('"')
            {
                output.extend([
                    &line[..start],
                    self.find_or_rewrite(url, visible.get(&offset))?,
                    "\"",
                ]);
                if url.len() - PNG_PREFIX.len() > GRID_CHARS_MAX {
                    output.push_str(&after.replace(PIXELATED, ""));
                } else {
                    output.push_str(after);
                }
            } else {
                output.push_str(line);
            }
            offset += line.len();
        }
        Some(output)
    }

    fn find_or_rewrite(&mut self, url: &str, visible: Option<&VisiblePixels>) -> Option<&str> {
        let hash = Sha256::new_with_prefix(url).chain_update(format!("{visible:?}"));
        Some(match self.cache.entry(hash.finalize().into()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(entry) => entry.insert(rewrite(url, visible)?),
        })
    }
}

/// Returns the data URL of an image without its hidden pixels, and smaller if it can be.
fn rewrite(url: &str, visible: Option<&VisiblePixels>) -> Option<String> {
    let original = decode_data_url(url)?;
    let blanked = blank_hidden_pixels(&original, visible);
    let is_large = url.len() - PNG_PREFIX.len() >= SHRINK_CHARS_MIN;
    if !is_large {
        return blanked.map_or(Some(url.to_string()), |image| encode(&image, false));
    }

    // A blank area would make a photo look like a diagram, so the original decides.
    let original = scale_down(original);
    let Some(blanked) = blanked else {
        let encoded = encode(&original, is_photo(&original))?;
        return Some(if encoded.len() < url.len() {
            encoded
        } else {
            url.to_string()
        });
    };
    encode(&scale_down(blanked), is_photo(&original))
}

fn scale_down(image: DynamicImage) -> DynamicImage {
    if image.width().max(image.height()) > PIXELS_MAX {
        return image.thumbnail(PIXELS_MAX, PIXELS_MAX);
    }
    image
}

fn encode(image: &DynamicImage, is_photo: bool) -> Option<String> {
    let mut bytes = Vec::new();
    // An image of which nothing shows has become one transparent pixel.
    let format = if is_photo && image.width() > 1 {
        let encoder = JpegEncoder::new_with_quality(&mut bytes, JPEG_QUALITY);
        image.to_rgb8().write_with_encoder(encoder).ok()?;
        "jpeg"
    } else {
        let encoder =
            PngEncoder::new_with_quality(&mut bytes, CompressionType::Default, FilterType::Up);
        image.write_with_encoder(encoder).ok()?;
        "png"
    };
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
