//! Turns a PDF into one SVG per page, which looks like the page and knows its text and links.
//!
//! Glyphs are drawn as outlines, so a page needs no fonts. For search and screen readers, the SVG
//! ends with an invisible group `id="page-text"` with the page's number in `data-page`. It has a
//! `<title>`, a `<text>` for each line, and an `<a>` around a `<rect>` for each link. A link to
//! another page is `#page=N`. Pages are counted from 1, without those that only have notes.
//!
//! **Invariant:** an SVG has no text that the audience of the PDF cannot see.

mod hidden;
mod images;
mod links;
mod notes;
mod scan;
mod slide;
mod strings;
mod text;

use crate::images::ImageShrinker;
use crate::links::Destinations;
use crate::scan::{IMAGE_PIXELS_MAX, PageScan};
use crate::slide::Slide;
use crate::strings::decode_text_string;
use hayro_svg::RenderCache;
use hayro_svg::hayro_interpret::InterpreterCache;
use hayro_svg::hayro_syntax::object::{Dict, String as PdfString};
use hayro_svg::hayro_syntax::{LoadPdfError, Pdf};
use serde::Serialize;
use std::fmt;
use std::panic::{self, AssertUnwindSafe};

/// The maximum size of a PDF, in bytes.
pub const FILE_BYTES_MAX: usize = 100 << 20;
/// The maximum number of pages.
pub const PAGES_MAX: usize = 500;
/// The maximum size of all converted pages, in bytes. A deck cannot hold more images.
const OUTPUT_BYTES_MAX: usize = 64 << 20;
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
    /// The speaker's notes on each page, as plain text.
    pub notes: Vec<String>,
    /// What is left out or may look different, one sentence each.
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
    let property = |bytes: Option<&[u8]>| {
        decode_text_string(bytes.unwrap_or_default())
            .trim()
            .replace('\n', " ")
    };
    let mut document = Document {
        author: property(pdf.metadata().author.as_deref()),
        language: property(language.as_ref().map(PdfString::as_bytes)),
        pages: Vec::new(),
        notes: Vec::new(),
        warnings: Vec::new(),
    };

    let scans = scan_pages(&pdf)?;
    let layouts = notes::find_layouts(&scans, &property(pdf.metadata().creator.as_deref()));
    let number = |index: usize| {
        layouts[..=index]
            .iter()
            .filter(|it| it.slide.is_some())
            .count()
    };
    let destinations = Destinations::new(&pdf, &catalog, (0..scans.len()).map(number).collect());
    let (cache, mut shrinker, mut n_bytes) = (RenderCache::new(), ImageShrinker::default(), 0);
    for (index, (page, scan)) in pdf.pages().iter().zip(&scans).enumerate() {
        let mut notes = notes::list_comments(page);
        notes.extend(
            layouts[index]
                .notes
                .map(|area| Slide::new(scan, area).plain_text()),
        );
        if let Some(area) = layouts[index].slide {
            let slide = Slide::new(scan, area);
            let (links, has_media) = destinations.list_links(page, index);
            let (drawing, mut problems) = slide.draw(page, &cache);
            problems.extend(has_media.then(|| "embedded video or audio will not play".into()));
            let warnings = problems
                .iter()
                .map(|it| format!("page {}: {it}", index + 1));
            document.warnings.extend(warnings);

            let svg = shrinker.shrink_images(&drawing) + &slide.text_layer(number(index), &links);
            n_bytes += svg.len();
            if n_bytes > OUTPUT_BYTES_MAX {
                return Err(Error::TooLarge);
            }
            document.pages.push(svg);
            document.notes.push(String::new());
            // Without notes, the second screen may repeat the slide.
            notes.retain(|it| *it != slide.plain_text());
        }
        if let Some(all) = document.notes.last_mut() {
            *all = format!("{all}\n\n{}", notes.join("\n\n"))
                .trim()
                .to_string();
        }
    }
    if layouts.iter().any(|it| it.notes.is_some()) {
        let warning = "the note pages are not published; their text is in the speaker's notes, \
                       without pictures or formatting";
        document.warnings.insert(0, warning.to_string());
    }
    Ok(document)
}

fn scan_pages(pdf: &Pdf) -> Result<Vec<PageScan>, Error> {
    let cache = InterpreterCache::new();
    let scans = pdf.pages().iter().zip(1..).map(|(page, number)| {
        let scan = scan::scan_page(page, &cache);
        let fits = scan.pixels_max <= IMAGE_PIXELS_MAX;
        fits.then_some(scan).ok_or(Error::ImageTooLarge(number))
    });
    scans.collect()
}
