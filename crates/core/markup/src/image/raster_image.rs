//! Detects the format and size of raster images, and encodes them as `data:` URLs.

use crate::image::strip_metadata;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use imagesize::{Compression, ImageType};
use unicode_normalization::UnicodeNormalization;

/// The format and the size of a raster image.
pub(crate) struct RasterHeader {
    /// The subtype of its media type, such as `png`.
    pub media_subtype: &'static str,
    /// Its width in pixels.
    pub width: usize,
    /// Its height in pixels.
    pub height: usize,
}

/// Normalizes a file name to NFC, as keyboards type it. macOS stores `ö` as two characters.
pub fn normalize_to_nfc(name: &str) -> String {
    name.nfc().collect()
}

/// Encodes a raster image as a `data:` URL, without its metadata. Returns `None` if the format is
/// not supported.
pub(crate) fn to_data_url(image_bytes: &[u8]) -> Option<String> {
    let subtype = detect_format_and_size(image_bytes)?.media_subtype;
    let data = BASE64_STANDARD.encode(strip_metadata(image_bytes)?);
    Some(format!("data:image/{subtype};base64,{data}"))
}

/// Reads the header of a raster image. Returns `None` if the format is not supported.
pub(crate) fn detect_format_and_size(bytes: &[u8]) -> Option<RasterHeader> {
    let media_subtype = match imagesize::image_type(bytes).ok()? {
        ImageType::Gif => "gif",
        ImageType::Heif(Compression::Av1) => "avif",
        ImageType::Jpeg => "jpeg",
        ImageType::Png => "png",
        ImageType::Webp => "webp",
        _ => return None,
    };
    let size = imagesize::blob_size(bytes).ok()?;
    Some(RasterHeader {
        media_subtype,
        width: size.width,
        height: size.height,
    })
}
