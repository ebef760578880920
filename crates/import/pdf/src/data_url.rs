//! Turns the data URL with which the library embeds an image into its pixels.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use image::{DynamicImage, ImageFormat};

pub const PNG_PREFIX: &str = "data:image/png;base64,";

/// Returns `None` if the URL has no valid PNG.
pub fn decode_data_url(url: &str) -> Option<DynamicImage> {
    let bytes = BASE64_STANDARD.decode(url.strip_prefix(PNG_PREFIX)?).ok()?;
    image::load_from_memory_with_format(&bytes, ImageFormat::Png).ok()
}
