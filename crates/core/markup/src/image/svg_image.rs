//! Makes an author's SVG self-contained by embedding the raster images that it links to, because
//! browsers load no resources for an SVG in an `<img>`.

use crate::image::raster_image;
use crate::image::strip::svg_geometry::{DEFAULT_FONT_SIZE, parse_length};
use crate::image::strip::{self, svg::ImageError};
use percent_encoding::percent_decode_str;
use std::collections::{BTreeMap, BTreeSet};
use svg::node::Attributes;
use svg::parser::{Event, Parser};

/// A declared width or height of this many pixels or more is ignored.
const LENGTH_PIXELS_MAX: f64 = 1e6;

/// The maximum number of different images that an SVG links to.
const LINKS_MAX: usize = 1_000;
/// The maximum size of the images that are embedded in one SVG, in bytes. Every link counts.
const LINKED_BYTES_MAX: usize = 64 << 20;

/// A self-contained SVG.
pub(crate) struct SvgImage {
    /// Its text.
    pub text: String,
    /// Its width and height in pixels.
    pub size: (f64, f64),
}

/// Strips the SVG at `path`, and embeds the linked images that it shows.
pub(crate) fn load_svg_embedding_images(
    text: &str,
    path: &str,
    files: &BTreeMap<String, Vec<u8>>,
) -> Result<SvgImage, ImageError> {
    let mut urls = BTreeSet::new();
    let mut missing = None;
    let mut n_bytes = 0;
    let mut embed = |url: &str| {
        urls.insert(url.to_string());
        if urls.len() > LINKS_MAX || n_bytes > LINKED_BYTES_MAX {
            return String::new();
        }
        let bytes = find_linked_image(url, path, files).map_or(&[][..], |linked| &files[linked]);
        n_bytes += bytes.len();
        raster_image::to_data_url(bytes).unwrap_or_else(|| {
            missing.get_or_insert_with(|| url.to_string());
            String::new()
        })
    };
    let text = strip::svg::strip(&keep_light_colours(text), 0, &mut embed)?;
    if urls.len() > LINKS_MAX {
        return Err(ImageError::TooLarge(format!("{LINKS_MAX} images")));
    }
    if n_bytes > LINKED_BYTES_MAX {
        let megabytes = LINKED_BYTES_MAX >> 20;
        return Err(ImageError::TooLarge(format!("{megabytes} MB of images")));
    }
    if let Some(url) = missing {
        return Err(ImageError::Missing(url));
    }

    let Some(Event::Tag(_, _, root_attributes)) = Parser::new(&text).next() else {
        return Err(ImageError::Invalid);
    };
    Ok(SvgImage {
        size: svg_dimensions(&root_attributes).ok_or(ImageError::NoSize)?,
        text,
    })
}

/// Lists the files that the image at `path` shows by linking to them. Only an SVG has any.
pub fn list_linked_images(path: &str, files: &BTreeMap<String, Vec<u8>>) -> Vec<String> {
    let mut urls = BTreeSet::new();
    let text = str::from_utf8(&files[path]).unwrap_or_default();
    // A build reports what is wrong with the file.
    let _ = strip::svg::strip(text, 0, &mut |url| {
        urls.insert(url.to_string());
        String::new()
    });
    let linked = urls
        .iter()
        .filter_map(|url| find_linked_image(url, path, files));
    linked.cloned().collect()
}

/// Keeps a drawing from switching to white lines in dark mode, as those of draw.io do. Slides show
/// every image on white.
fn keep_light_colours(text: &str) -> String {
    if !text.contains("color-scheme") {
        return text.to_string();
    }
    let mut text = text.to_string();
    for space in ["", " "] {
        text = text.replace(
            &format!("color-scheme:{space}light dark"),
            "color-scheme:light",
        );
        text = text.replace(&format!("prefers-color-scheme:{space}dark"), "max-width:0");
    }
    text
}

/// Returns the path of the file that an SVG links to. Drawing programs often write its absolute
/// path on the author's machine, so any file of the same name will do.
fn find_linked_image<'f>(
    url: &str,
    svg_path: &str,
    files: &'f BTreeMap<String, Vec<u8>>,
) -> Option<&'f String> {
    let url = raster_image::normalize_to_nfc(&percent_decode_str(url).decode_utf8_lossy())
        .replace('\\', "/");

    // A URL is relative to the folder of the SVG.
    let mut folders: Vec<&str> = svg_path.split('/').collect();
    folders.pop();
    for part in url.split('/') {
        match part {
            "." => {}
            ".." => drop(folders.pop()),
            part => folders.push(part),
        }
    }
    if let Some((path, _)) = files.get_key_value(&folders.join("/")) {
        return Some(path);
    }

    let name = url.rsplit('/').next();
    files.keys().find(|path| path.rsplit('/').next() == name)
}

/// Returns the size of an SVG: its `width` and `height`, or else that of its `viewBox`.
fn svg_dimensions(attributes: &Attributes) -> Option<(f64, f64)> {
    let length = |name: &str| parse_pixel_length(attributes.get(name)?);
    length("width").zip(length("height")).or_else(|| {
        let parts = attributes
            .get("viewBox")?
            .split([',', ' ', '\t', '\n', '\r']);
        // A `viewBox` begins with its left and top edge.
        let mut numbers = parts.filter(|part| !part.is_empty()).skip(2);
        let mut next = || numbers.next()?.parse().ok().filter(|it: &f64| *it > 0.0);
        let (width, height) = next().zip(next())?;
        // Its units may be of any size.
        let longer = width.max(height);
        let scale = if is_plausible_pixel_length(longer) {
            1.0
        } else {
            1000.0 / longer
        };
        longer
            .is_finite()
            .then_some((width * scale, height * scale))
    })
}

fn parse_pixel_length(text: &str) -> Option<f64> {
    let length = parse_length(text, None, Some(DEFAULT_FONT_SIZE))?;
    is_plausible_pixel_length(length).then_some(length)
}

fn is_plausible_pixel_length(length: f64) -> bool {
    (1.0..LENGTH_PIXELS_MAX).contains(&length)
}

#[cfg(test)]
mod tests {
    use super::load_svg_embedding_images;
    use std::collections::BTreeMap;

    const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

    #[test]
    fn an_svg_has_its_size_however_it_is_written() {
        for (written, expected) in [
            (
                format!("<svg xmlns=\"{SVG_NAMESPACE}\" viewBox=\"0 0\n40\t30\"/>"),
                Some((40.0, 30.0)),
            ),
            (
                format!("<svg xmlns='{SVG_NAMESPACE}' width='2in' height='72pt'/>"),
                Some((192.0, 96.0)),
            ),
            (
                format!("<svg xmlns='{SVG_NAMESPACE}' width='100%' height='100%'/>"),
                None,
            ),
            (
                format!("<s:svg xmlns:s='{SVG_NAMESPACE}' width='4px' height='3'/>"),
                Some((4.0, 3.0)),
            ),
            (
                format!(
                    "\u{FEFF}<!DOCTYPE svg [<!ENTITY ns '{SVG_NAMESPACE}'>]>\
                     <svg xmlns='&ns;' viewBox='0,0,4,3'/>"
                ),
                Some((4.0, 3.0)),
            ),
            (format!("<svg xmlns=\"{SVG_NAMESPACE}\"/>"), None),
            ("<svg/>".to_string(), None),
            (
                "<html xmlns=\"http://www.w3.org/1999/xhtml\"/>".to_string(),
                None,
            ),
            ("nothing".to_string(), None),
        ] {
            let drawing = load_svg_embedding_images(&written, "a.svg", &BTreeMap::new());
            assert_eq!(
                drawing.ok().map(|drawing| drawing.size),
                expected,
                "{written}"
            );
        }
    }

    #[test]
    fn linked_images_are_embedded() {
        let gif = b"GIF89a\x01\0\x01\0\0\0\0".to_vec();
        let names = ["pictures/two words.gif", "über.gif"];
        let files = BTreeMap::from(names.map(|name| (name.to_string(), gif.clone())));
        for (address, is_there) in [
            ("two%20words.gif", true),
            ("../%C3%BCber.gif", true),
            ("file:///home/ann/u%CC%88ber.gif", true),
            ("C:\\photos\\two words.gif", true),
            ("other.gif", false),
            ("https://example.org/a.gif", false),
            ("data:image/gif;base64,", true),
        ] {
            let text = format!(
                "<svg xmlns='{SVG_NAMESPACE}' xmlns:xlink='http://www.w3.org/1999/xlink' \
                 viewBox='0 0 1 1'><image xlink:href=\"{address}\"/></svg>"
            );
            let drawing = load_svg_embedding_images(&text, "pictures/a.svg", &files);
            let is_embedded = drawing.map(|it| it.text.contains("href=\"data:image/gif;base64,"));
            assert_eq!(is_embedded.ok(), is_there.then_some(true), "{address}");
        }
    }
}
