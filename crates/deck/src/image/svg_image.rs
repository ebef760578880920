//! Makes an author's SVG self-contained by embedding the raster images that it links to, because
//! browsers load no resources for an SVG in an `<img>`.

use crate::image::raster_image;
use crate::image::strip::{self, svg::ImageError};
use percent_encoding::percent_decode_str;
use std::collections::{BTreeMap, BTreeSet};
use svg::node::Attributes;
use svg::parser::{Event, Parser};

/// The size that browsers give to an SVG that does not declare one.
const DEFAULT_SIZE: (f64, f64) = (300.0, 150.0);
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
    /// The URLs of linked images that are not among the files of the deck.
    pub missing_images: Vec<String>,
}

/// Strips the SVG at `path`, and embeds the linked images that it shows.
pub(crate) fn load_svg_embedding_images(
    text: &str,
    path: &str,
    files: &BTreeMap<String, Vec<u8>>,
) -> Result<SvgImage, ImageError> {
    let mut urls = BTreeSet::new();
    let mut missing_images = BTreeSet::new();
    let mut n_bytes = 0;
    let mut embed = |url: &str| {
        urls.insert(url.to_string());
        if urls.len() > LINKS_MAX || n_bytes > LINKED_BYTES_MAX {
            return String::new();
        }
        let bytes = find_linked_image(url, path, files).unwrap_or_default();
        n_bytes += bytes.len();
        raster_image::to_data_url(bytes).unwrap_or_else(|| {
            missing_images.insert(url.to_string());
            strip::file_name(url).to_string()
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

    let Some(Event::Tag(_, _, root_attributes)) = Parser::new(&text).next() else {
        return Err(ImageError::Invalid);
    };
    Ok(SvgImage {
        size: svg_dimensions(&root_attributes),
        text,
        missing_images: missing_images.into_iter().collect(),
    })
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

/// Returns the file that an SVG links to. Drawing programs often write its absolute path on the
/// author's machine, so any file of the same name will do.
fn find_linked_image<'f>(
    url: &str,
    svg_path: &str,
    files: &'f BTreeMap<String, Vec<u8>>,
) -> Option<&'f [u8]> {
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
    if let Some(bytes) = files.get(&folders.join("/")) {
        return Some(bytes);
    }

    let name = url.rsplit('/').next();
    let is_named = |path: &String| path.rsplit('/').next() == name;
    let (_, bytes) = files.iter().find(|(path, _)| is_named(path))?;
    Some(bytes)
}

/// Returns the size of an SVG: its `width` and `height`, or else that of its `viewBox`.
fn svg_dimensions(attributes: &Attributes) -> (f64, f64) {
    let length = |name: &str| parse_pixel_length(attributes.get(name)?);
    if let Some(width) = length("width")
        && let Some(height) = length("height")
    {
        return (width, height);
    }

    let view = attributes.get("viewBox").map_or("", |view| &**view);
    let numbers: Vec<f64> = view
        .split(|c: char| c == ',' || c.is_whitespace())
        .filter_map(|number| number.parse().ok())
        .collect();
    match numbers[..] {
        // A `viewBox` begins with its left and top edge.
        [_, _, width, height]
            if is_plausible_pixel_length(width) && is_plausible_pixel_length(height) =>
        {
            (width, height)
        }
        _ => DEFAULT_SIZE,
    }
}

fn parse_pixel_length(text: &str) -> Option<f64> {
    let length = text.trim_end_matches("px").parse().ok()?;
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
            (
                format!("<svg xmlns=\"{SVG_NAMESPACE}\"/>"),
                Some((300.0, 150.0)),
            ),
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
                "<svg xmlns='{SVG_NAMESPACE}' xmlns:xlink='http://www.w3.org/1999/xlink'>\
                 <image xlink:href=\"{address}\"/></svg>"
            );
            let drawing =
                load_svg_embedding_images(&text, "pictures/a.svg", &files).expect("it is one");
            assert_eq!(drawing.missing_images.is_empty(), is_there, "{address}");
            assert_eq!(
                drawing.text.contains("href=\"data:image/gif;base64,"),
                is_there
            );
        }
    }
}
