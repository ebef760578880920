//! Turns a PDF into one SVG per page, which looks like the page and knows its text and links.
//!
//! Glyphs are drawn as outlines, so a page needs no fonts. For search and screen readers, the SVG
//! ends with an invisible group `id="page-text"` with the page's number in `data-page`. It has a
//! `<title>`, a `<text>` for each line, and an `<a>` around a `<rect>` for each link. A link to
//! another page is `#page=N`. Pages are counted from 1.

mod images;
mod links;
mod text;

use crate::images::ImageShrinker;
use crate::links::{Destinations, Link};
use crate::text::{Line, PageScan};
use hayro_svg::hayro_interpret::{InterpreterSettings, InterpreterWarning};
use hayro_svg::hayro_syntax::object::{Dict, String as PdfString};
use hayro_svg::hayro_syntax::page::Page;
use hayro_svg::hayro_syntax::{LoadPdfError, Pdf};
use hayro_svg::{RenderCache, SvgRenderSettings};
use serde::Serialize;
use std::fmt::{self, Write};
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Arc, Mutex, PoisonError};

/// The maximum size of a PDF, in bytes.
pub const FILE_BYTES_MAX: usize = 100 << 20;
/// The maximum number of pages.
pub const PAGES_MAX: usize = 500;
/// The maximum size of all converted pages, in bytes. A deck cannot hold more images.
const OUTPUT_BYTES_MAX: usize = 64 << 20;
/// The maximum number of pixels in one image. Decoding takes about ten bytes of memory for each.
const IMAGE_PIXELS_MAX: u64 = 80_000_000;
/// How far from the start and from the end of a file readers look for its markers, in bytes.
const MARKER_DISTANCE_MAX: usize = 4096;

/// A converted PDF.
#[derive(Debug, Serialize)]
pub struct Document {
    /// The author from its properties; may be empty.
    pub author: String,
    /// Its language tag; may be empty.
    pub language: String,
    /// The SVG of each page.
    pub pages: Vec<String>,
    /// What may look different, one sentence each.
    pub warnings: Vec<String>,
}

/// The reason why a PDF cannot be converted. Its message follows the name of the file.
#[derive(Debug, PartialEq, Eq)]
pub enum Error {
    /// The file is something else.
    NotPdf,
    /// Its end is missing.
    Incomplete,
    /// It cannot be parsed, or a page cannot be drawn.
    Damaged,
    /// It needs a password.
    Encrypted,
    /// The file or its converted pages are too large.
    TooLarge,
    /// It has this many pages.
    TooManyPages(usize),
    /// The page with this number has an image with too many pixels.
    ImageTooLarge(usize),
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let smaller = "export it with smaller images, or split it";
        match self {
            Error::NotPdf => write!(out, "is not a PDF; export your slides as PDF"),
            Error::Incomplete => write!(out, "is incomplete; download or export it again"),
            Error::Damaged => write!(out, "is damaged; export it again"),
            Error::Encrypted => {
                write!(out, "is password-protected; save a copy without a password")
            }
            Error::TooLarge => write!(
                out,
                "is too large: the limit is {} MB for the PDF and {} MB for its pages as images; \
                 {smaller}",
                FILE_BYTES_MAX >> 20,
                OUTPUT_BYTES_MAX >> 20
            ),
            Error::TooManyPages(n) => {
                write!(out, "has {n} pages, but the limit is {PAGES_MAX}; split it")
            }
            Error::ImageTooLarge(page) => write!(
                out,
                "has an image of more than {} megapixels on page {page}; {smaller}",
                IMAGE_PIXELS_MAX / 1_000_000
            ),
        }
    }
}

/// Converts all pages of a PDF.
///
/// # Errors
///
/// If the file is not a complete PDF that opens without a password, or if it exceeds a limit.
pub fn convert(bytes: Vec<u8>) -> Result<Document, Error> {
    if bytes.len() > FILE_BYTES_MAX {
        return Err(Error::TooLarge);
    }
    let contains = |part: &[u8], marker: &[u8]| part.windows(marker.len()).any(|it| it == marker);
    if !contains(&bytes[..bytes.len().min(MARKER_DISTANCE_MAX)], b"%PDF-") {
        return Err(Error::NotPdf);
    }
    // The parser would repair such a file, and return its missing pages as empty ones.
    let end = &bytes[bytes.len().saturating_sub(MARKER_DISTANCE_MAX)..];
    if !contains(end, b"%%EOF") {
        return Err(Error::Incomplete);
    }

    // The library trusts some numbers in the file.
    panic::catch_unwind(AssertUnwindSafe(|| convert_pages(bytes))).unwrap_or(Err(Error::Damaged))
}

fn convert_pages(bytes: Vec<u8>) -> Result<Document, Error> {
    let pdf = Pdf::new(bytes).map_err(|error| match error {
        LoadPdfError::Decryption(_) => Error::Encrypted,
        LoadPdfError::Invalid => Error::Damaged,
    })?;
    match pdf.pages().len() {
        0 => return Err(Error::Damaged),
        n_pages if n_pages > PAGES_MAX => return Err(Error::TooManyPages(n_pages)),
        _ => {}
    }

    let catalog = pdf.xref().get::<Dict<'_>>(pdf.xref().root_id());
    let catalog = catalog.unwrap_or_else(Dict::empty);
    let language = catalog.get::<PdfString<'_>>("Lang");
    let mut document = Document {
        author: decode_text_string(pdf.metadata().author.as_deref().unwrap_or_default()),
        language: language.map_or(String::new(), |it| decode_text_string(it.as_bytes())),
        pages: Vec::new(),
        warnings: Vec::new(),
    };

    let destinations = Destinations::new(&pdf, &catalog);
    let scans = text::scan_pages(pdf.pages());
    let (cache, mut shrinker, mut n_bytes) = (RenderCache::new(), ImageShrinker::default(), 0);
    if let Some(index) = scans.iter().position(|it| it.pixels_max > IMAGE_PIXELS_MAX) {
        return Err(Error::ImageTooLarge(index + 1));
    }
    for (index, (page, scan)) in pdf.pages().iter().zip(&scans).enumerate() {
        let (drawing, mut problems) = draw_page(page, &cache);
        let (links, has_media) = destinations.list_links(page, index);
        problems.extend(has_media.then_some("embedded video or audio will not play"));
        let warnings = problems
            .iter()
            .map(|it| format!("page {}: {it}", index + 1));
        document.warnings.extend(warnings);

        let svg = add_text_layer(
            &shrinker.shrink_images(&drawing),
            page,
            index + 1,
            scan,
            &links,
        );
        n_bytes += svg.len();
        if n_bytes > OUTPUT_BYTES_MAX {
            return Err(Error::TooLarge);
        }
        document.pages.push(svg);
    }
    Ok(document)
}

/// Returns a page as SVG, and what is missing from it.
fn draw_page<'a>(page: &'a Page<'a>, cache: &RenderCache<'a>) -> (String, Vec<&'static str>) {
    let problems = Arc::new(Mutex::new(Vec::new()));
    let sink = Arc::clone(&problems);
    let settings = InterpreterSettings {
        warning_sink: Arc::new(move |warning| {
            let problem = match warning {
                InterpreterWarning::UnsupportedFont => "a font cannot be read",
                InterpreterWarning::ImageDecodeFailure => "an image cannot be read",
                _ => return,
            };
            let mut problems = sink.lock().unwrap_or_else(PoisonError::into_inner);
            if !problems.contains(&problem) {
                problems.push(problem);
            }
        }),
        ..InterpreterSettings::default()
    };

    let white = SvgRenderSettings {
        bg_color: [u8::MAX; 4],
    };
    let svg = hayro_svg::convert(page, cache, &settings, &white);
    let mut problems = problems.lock().unwrap_or_else(PoisonError::into_inner);
    if page.raw().contains_key("Contents") && page.page_stream().is_none() {
        problems.push("its contents cannot be read");
    }
    // The drawing has no text, so indentation only takes up space.
    let lines = svg.lines().flat_map(|line| [line.trim_start(), "\n"]);
    (lines.collect(), problems.clone())
}

/// Appends the invisible group with the title, the lines and the links of a page.
fn add_text_layer(
    drawing: &str,
    page: &Page<'_>,
    number: usize,
    scan: &PageScan,
    links: &[Link],
) -> String {
    let end = drawing.trim_end();
    // A blank page is an empty element.
    let mut svg = match end.strip_suffix("</svg>") {
        Some(start) => start.to_string(),
        None => format!("{}>\n", end.trim_end_matches("/>")),
    };

    let (title, lines) = text::find_title(&scan.lines, f64::from(page.render_dimensions().1));
    let mut write = |line: fmt::Arguments<'_>| writeln!(svg, "{line}").expect("strings can grow");
    write(format_args!(
        "<g id=\"page-text\" data-page=\"{number}\" display=\"none\">"
    ));
    write(format_args!("<title>{}</title>", escape_xml(&title)));
    for Line {
        text,
        x,
        y,
        size,
        width,
    } in lines
    {
        write(format_args!(
            "<text x=\"{x:.1}\" y=\"{y:.1}\" font-size=\"{size:.1}\" textLength=\"{width:.1}\">\
             {}</text>",
            escape_xml(text)
        ));
    }
    for Link { area, target } in links {
        let label = text::find_text_in_area(&scan.glyphs, *area);
        // Beamer puts twenty tiny arrows on each page, which the slide's own keys replace.
        if label.is_empty() && area.height().min(area.width()) < links::ICON_SIZE_MAX {
            continue;
        }
        write(format_args!(
            "<a href=\"{}\" aria-label=\"{}\">\
             <rect x=\"{:.1}\" y=\"{:.1}\" width=\"{:.1}\" height=\"{:.1}\"/></a>",
            escape_xml(target),
            escape_xml(&label),
            area.x0,
            area.y0,
            area.width(),
            area.height()
        ));
    }
    svg + "</g>\n</svg>\n"
}

fn escape_xml(text: &str) -> String {
    let text = text.replace(
        |it: char| it.is_control() || matches!(it, '\u{fffe}' | '\u{ffff}'),
        "",
    );
    let text = text.replace('&', "&amp;").replace('"', "&quot;");
    text.replace('<', "&lt;").replace('>', "&gt;")
}

/// Decodes a string from the properties of a PDF. Without a byte order mark, it is nearly Latin-1.
fn decode_text_string(bytes: &[u8]) -> String {
    let text = match bytes {
        [0xFE, 0xFF, rest @ ..] => {
            let units = rest
                .chunks_exact(2)
                .map(|it| u16::from_be_bytes([it[0], it[1]]));
            String::from_utf16_lossy(&units.collect::<Vec<_>>())
        }
        [0xEF, 0xBB, 0xBF, rest @ ..] => String::from_utf8_lossy(rest).into_owned(),
        _ => bytes.iter().copied().map(char::from).collect(),
    };
    text.replace(char::is_control, "").trim().to_string()
}
