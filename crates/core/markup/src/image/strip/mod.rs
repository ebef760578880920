//! Turns an image file into one that carries only what it shows.
//!
//! Cameras and editors store much more: a position, an uncropped thumbnail, a hidden layer. Each
//! format has a list of the parts that are kept. Pixels are copied, never compressed again.

mod avif;
mod raster;
pub(super) mod svg;
mod svg_blank;
mod svg_bounds;
pub(super) mod svg_geometry;
mod svg_shown;
mod svg_styles;
mod svg_text;
#[cfg(test)]
mod tests;

pub(super) use raster::find_orientation;

use self::svg::ImageError;
use base64::Engine;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::prelude::BASE64_STANDARD;
use imagesize::{Compression, ImageType};
use memchr::memmem;
use percent_encoding::percent_decode_str;

/// How deep images may be embedded in one another.
pub(super) const NESTING_MAX: usize = 8;
/// Decodes what browsers decode.
const LENIENT_BASE64: GeneralPurpose = GeneralPurpose::new(
    &base64::alphabet::STANDARD,
    GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// Returns an image with only its pixels, colour profile, orientation and animation, or an SVG
/// with only what it draws. A deck builds the same from the result as from the original.
///
/// Returns `None` for a file that cannot be read as PNG, JPEG, GIF, WebP, AVIF or SVG.
pub fn strip_metadata(bytes: &[u8]) -> Option<Vec<u8>> {
    strip_nested(bytes, 0).ok()?
}

/// `nesting` is the number of images around this one. The only error is that there are too many.
fn strip_nested(bytes: &[u8], nesting: usize) -> Result<Option<Vec<u8>>, ImageError> {
    Ok(match imagesize::image_type(bytes) {
        Ok(ImageType::Gif) => raster::strip_gif(bytes),
        Ok(ImageType::Heif(Compression::Av1)) => avif::strip(bytes),
        Ok(ImageType::Jpeg) => Some(raster::strip_jpeg(bytes)),
        Ok(ImageType::Png) => raster::strip_png(bytes),
        Ok(ImageType::Webp) => raster::strip_webp(bytes),
        _ => {
            let text = std::str::from_utf8(bytes).unwrap_or_default();
            match svg::strip(text, nesting, &mut |url| shorten_full_path(url).into()) {
                Err(ImageError::TooDeep) => return Err(ImageError::TooDeep),
                stripped => stripped.ok().map(String::into_bytes),
            }
        }
    })
}

/// A full path names the author's folders, and a linked image is also found by its file name.
fn shorten_full_path(url: &str) -> &str {
    if super::is_full_path(&url.replace('\\', "/")) {
        file_name(url)
    } else {
        url
    }
}

/// Returns the last part of a path or a URL.
fn file_name(url: &str) -> &str {
    url.rsplit(['/', '\\']).next().unwrap_or_default()
}

/// Applies [`strip_metadata`] to each image that a style sheet or a template has as a `data:` URL.
pub fn strip_embedded_images(text: &str) -> String {
    replace_data_urls(text, |url| strip_data_url(url, 0).ok()?)
}

/// Replaces each `data:` URL for which `replace` returns another.
fn replace_data_urls(text: &str, mut replace: impl FnMut(&str) -> Option<String>) -> String {
    let mut output = String::new();
    let mut end = 0;
    for start in memmem::find_iter(text.as_bytes(), b"data:") {
        if start < end {
            continue;
        }
        let rest = &text[start..];
        let length = match text[..start].chars().next_back() {
            Some(quote @ ('"' | '\'' | '`')) => rest.find(quote),
            Some('(') => rest.find(')'),
            _ => rest.find([' ', '\n', '"', '\'', ')', '>']),
        };
        let url = &rest[..length.unwrap_or(rest.len())];
        // A template may fill in a part of a drawing.
        let is_whole = !url.contains("{{") && !url.contains("{%");
        let stripped = is_whole.then(|| replace(url)).flatten();
        output += &text[end..start];
        output += stripped.as_deref().unwrap_or(url);
        end = start + url.len();
    }
    output + &text[end..]
}

/// Returns `None` if the URL does not hold an image.
fn strip_data_url(url: &str, nesting: usize) -> Result<Option<String>, ImageError> {
    let Some((media_type, bytes)) = decode_data_url(url) else {
        return Ok(None);
    };
    // A Windows bitmap has nothing but pixels and colours.
    let stripped = if bytes.starts_with(b"BM") {
        Some(bytes)
    } else {
        strip_nested(&bytes, nesting + 1)?
    };
    Ok(stripped.map(|bytes| format!("{media_type};base64,{}", BASE64_STANDARD.encode(bytes))))
}

/// Returns the start of a `data:` URL up to the end of its media type, and its data.
fn decode_data_url(url: &str) -> Option<(&str, Vec<u8>)> {
    let (header, data) = url.split_once(',')?;
    let media_type = header.split(';').next()?;
    let unescape = || percent_decode_str(data).collect::<Vec<u8>>();
    let bytes = if header.trim_end().to_lowercase().ends_with("base64") {
        // Editors break the data into lines, which end with a backslash in CSS.
        let join_lines = || {
            let mut joined = unescape();
            joined.retain(|byte| *byte > b' ' && *byte != b'\\');
            LENIENT_BASE64.decode(joined).ok()
        };
        LENIENT_BASE64.decode(data).ok().or_else(join_lines)?
    } else {
        unescape()
    };
    Some((media_type, bytes))
}

/// Reads an unsigned number whose most significant byte comes first.
fn read_big_endian(bytes: &[u8], start: usize, n_bytes: usize) -> Option<usize> {
    let digits = bytes.get(start..)?.get(..n_bytes)?;
    let append = |number: usize, byte: &u8| Some(number.checked_mul(256)? | usize::from(*byte));
    digits.iter().try_fold(0, append)
}

/// Reads an unsigned number whose least significant byte comes first.
fn read_little_endian(bytes: &[u8], start: usize, n_bytes: usize) -> Option<usize> {
    let mut digits = bytes.get(start..)?.get(..n_bytes)?.to_vec();
    digits.reverse();
    read_big_endian(&digits, 0, n_bytes)
}
