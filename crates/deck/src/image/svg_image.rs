//! Makes an author's SVG self-contained by embedding the raster images that it links to, because
//! browsers load no resources for an SVG in an `<img>`.

use crate::image::{pdf_page, raster_image};
use percent_encoding::percent_decode_str;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use svg::node::Attributes;
use svg::parser::{Event, Parser};

/// The namespace of SVG.
const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";
/// The size that browsers give to an SVG that does not declare one.
const DEFAULT_SIZE: (f64, f64) = (300.0, 150.0);
/// A declared width or height of this many pixels or more is ignored.
const LENGTH_PIXELS_MAX: f64 = 1e6;

/// The maximum number of different images that an SVG links to.
const LINKS_MAX: usize = 1_000;
/// The maximum size of the images that are embedded in one SVG, in bytes. Every link counts.
const LINKED_BYTES_MAX: usize = 64 << 20;

/// Why a file cannot be shown as an SVG.
#[derive(Debug)]
pub(crate) enum SvgError {
    /// It is something else.
    Invalid,
    /// It links to more than this.
    TooLarge(String),
}

/// A self-contained SVG.
pub(crate) struct SvgImage {
    /// Its text.
    pub text: String,
    /// Its width and height in pixels.
    pub size: (f64, f64),
    /// The URLs of linked images that are not among the files of the deck.
    pub missing_images: Vec<String>,
}

/// Parses the SVG at `path`, and embeds its linked images.
pub(crate) fn load_svg_embedding_images(
    text: &str,
    path: &str,
    files: &BTreeMap<String, Vec<u8>>,
) -> Result<SvgImage, SvgError> {
    // A byte order mark is not part of the XML.
    let text = text.trim_start_matches('\u{FEFF}');
    let mut tags = Parser::new(text).filter_map(|event| match event {
        Event::Tag(name, _, attributes) => Some(Some((name, attributes))),
        Event::Error(_) => Some(None),
        _ => None,
    });
    // The first tag is the root. A syntax error before it means that this is no SVG.
    let (name, attributes) = tags.next().flatten().ok_or(SvgError::Invalid)?;
    if !is_svg_root(name, &attributes) {
        return Err(SvgError::Invalid);
    }

    let mut drawing = SvgImage {
        // Git may check an SVG out with CRLF on Windows. The page must be the same everywhere.
        text: keep_light_colours(&text.replace("\r\n", "\n")),
        size: svg_dimensions(&attributes),
        missing_images: vec![],
    };

    // An imported page links to nothing, and parsing its thousands of glyphs would slow each build.
    if pdf_page::split_page(text.as_bytes()).is_none() && text.contains("href") {
        drawing.embed_images(&list_linked_images(tags.flatten()), path, files)?;
    }
    Ok(drawing)
}

/// Whether a tag is `svg` in the namespace of SVG.
fn is_svg_root(tag: &str, attributes: &Attributes) -> bool {
    // The names may have a prefix: `<svg:svg xmlns:svg="…">`.
    let (prefix, name) = tag.rsplit_once(':').unwrap_or(("", tag));
    let key = if prefix.is_empty() {
        "xmlns"
    } else {
        &format!("xmlns:{prefix}")
    };
    let Some(namespace) = attributes.get(key) else {
        return false;
    };

    // Some programs write the namespace as an entity: `&ns_svg;`.
    name == "svg" && (**namespace == *SVG_NAMESPACE || namespace.starts_with('&'))
}

/// Returns the URLs of the images that have to be loaded, but at most one more than the limit.
fn list_linked_images<'t>(tags: impl Iterator<Item = (&'t str, Attributes)>) -> BTreeSet<String> {
    let mut urls = BTreeSet::new();
    let is_image = |name: &str| matches!(name.rsplit(':').next(), Some("image" | "feImage"));
    for (_, attributes) in tags.filter(|(name, _)| is_image(name)) {
        let url = ["href", "xlink:href"]
            .iter()
            .find_map(|name| attributes.get(*name));
        // References within the file and images that are already embedded need no loading.
        if let Some(url) = url
            && !url.starts_with('#')
            && !url.starts_with("data:")
        {
            urls.insert(url.to_string());
        }
        if urls.len() > LINKS_MAX {
            break;
        }
    }
    urls
}

impl SvgImage {
    /// Replaces the URLs with the images themselves, and lists those that are missing.
    fn embed_images(
        &mut self,
        urls: &BTreeSet<String>,
        path: &str,
        files: &BTreeMap<String, Vec<u8>>,
    ) -> Result<(), SvgError> {
        if urls.len() > LINKS_MAX {
            return Err(SvgError::TooLarge(format!("{LINKS_MAX} images")));
        }

        let mut linked = BTreeMap::new();
        for url in urls {
            if let Some(bytes) = find_linked_image(url, path, files)
                && raster_image::detect_format_and_size(bytes).is_some()
            {
                linked.insert(url.as_str(), bytes);
            } else {
                self.missing_images.push(url.clone());
            }
        }
        if linked.is_empty() {
            return Ok(());
        }

        // The parser gives no positions, so we replace whole quoted values.
        let mut n_bytes = 0;
        for quote in ["\"", "'"] {
            let mut parts: Vec<Cow<'_, str>> = Vec::new();
            for part in self.text.split(quote) {
                let Some(bytes) = linked.get(part) else {
                    parts.push(part.into());
                    continue;
                };

                n_bytes += bytes.len();
                if n_bytes > LINKED_BYTES_MAX {
                    let megabytes = LINKED_BYTES_MAX >> 20;
                    return Err(SvgError::TooLarge(format!("{megabytes} MB of images")));
                }
                let data_url = raster_image::to_data_url(bytes);
                parts.push(data_url.map_or(part.into(), Cow::Owned));
            }
            self.text = parts.join(quote);
        }
        Ok(())
    }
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
    use super::{SVG_NAMESPACE, load_svg_embedding_images};
    use std::collections::BTreeMap;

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
                "<svg xmlns=\"&ns;\" viewBox=\"0,0,4,3\"/>".to_string(),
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
            let text =
                format!("<svg xmlns='{SVG_NAMESPACE}'><image xlink:href=\"{address}\"/></svg>");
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
