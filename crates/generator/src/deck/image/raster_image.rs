//! Detects the format and size of raster images, and encodes them as `data:` URLs.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use imagesize::{Compression, ImageType};
use unicode_normalization::UnicodeNormalization;

/// Normalizes a file name to NFC, as keyboards type it. macOS stores `ö` as two characters.
pub fn normalize_to_nfc(name: &str) -> String {
    name.nfc().collect()
}

/// Encodes a raster image as a `data:` URL. Returns `None` if the format is not supported.
pub fn to_data_url(image_bytes: &[u8]) -> Option<String> {
    let (kind, _, _) = detect_format_and_size(image_bytes)?;
    Some(format!(
        "data:image/{kind};base64,{}",
        BASE64_STANDARD.encode(image_bytes)
    ))
}

/// Returns the media subtype of a raster image, and its width and height in pixels.
pub fn detect_format_and_size(bytes: &[u8]) -> Option<(&'static str, usize, usize)> {
    let kind = match imagesize::image_type(bytes).ok()? {
        ImageType::Gif => "gif",
        ImageType::Heif(Compression::Av1) => "avif",
        ImageType::Jpeg => "jpeg",
        ImageType::Png => "png",
        ImageType::Webp => "webp",
        _ => return None,
    };
    let size = imagesize::blob_size(bytes).ok()?;
    Some((kind, size.width, size.height))
}
