//! Turns a PDF into one SVG per page, which looks like the page and knows its text and links.
//!
//! This lets a teacher add interactive slides to an existing lecture. The difficulty is that a PDF
//! only says what to paint where. It does not mark titles or speaker notes, and it may hold text
//! that nobody was meant to see.
//!
//! For example, a page has "Quiz" in large letters, a question, and an answer under a white box. In
//! [`convert`], `scan` lists everything that the page paints, and `hidden` finds that the answer is
//! covered. `text` joins the other glyphs into lines, `title` picks "Quiz", and `erase` removes the
//! answer from the drawing, so that students cannot uncover it. For images,
//! `visible_pixels` and `blank` do the same.
//!
//! # The result
//!
//! Glyphs are drawn as outlines, so a page needs no fonts. For search and screen readers, the SVG
//! ends with an invisible group `id="page-text"` with the page's number in `data-page`. It has a
//! `<title>`, a `<text>` for each line, and an `<a>` around a `<rect>` for each link. A link to
//! another page is `#page=N`. Pages are counted from 1, without those that only have notes.
//! A large image that several pages show is stored once, and they link to it as `#image=N`.
//!
//! **Invariant:** an SVG has no text and no pixels that the audience of the PDF cannot see.
//!
//! Start with [`convert`]. `notes` separates speaker notes from slides, and `streams` refuses files
//! that would unpack to too much data.

mod blank;
mod comments;
mod data_url;
mod erase;
mod hairlines;
mod hidden;
mod images;
mod layers;
mod links;
mod mark;
mod notes;
mod regions;
mod scan;
mod shared_images;
mod slide;
mod spans;
mod streams;
mod strings;
mod text;
mod text_layer;
mod title;
mod visible_pixels;
mod warnings;

pub use crate::notes::{Doubt, SlidePart};

use crate::images::ImageRewriter;
use crate::links::Destinations;
use crate::notes::PageLayout;
use crate::regions::{POINTS_MAX, SharedRegions};
use crate::scan::{PAGE_PIXELS_MAX, PAGE_STEPS_MAX, PageScan};
use crate::shared_images::SharedImages;
use crate::slide::Slide;
use crate::streams::IMAGE_PIXELS_MAX;
use crate::streams::UNPACKED_BYTES_MAX;
use crate::strings::decode_text_string;
use crate::text_layer::TextLayer;
use crate::visible_pixels::find_visible_pixels;
use crate::warnings::{Warnings, describe_pages};
use hayro_svg::RenderCache;
use hayro_svg::hayro_interpret::InterpreterCache;
use hayro_svg::hayro_syntax::object::{Dict, String as PdfString};
use hayro_svg::hayro_syntax::page::Page;
use hayro_svg::hayro_syntax::{LoadPdfError, Pdf};
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt;
use std::panic::{self, AssertUnwindSafe};

/// The maximum size of a PDF, in bytes.
pub const FILE_BYTES_MAX: usize = 100 << 20;
/// The maximum number of pages.
pub const PAGES_MAX: usize = 500;
/// The maximum size of all converted pages, in bytes. A deck cannot hold more images.
const OUTPUT_BYTES_MAX: usize = 64 << 20;
/// The same if a shared image counts for each page. The slides of a deck cannot embed more.
const EMBEDDED_BYTES_MAX: usize = 512 << 20;
/// The maximum size of one converted page, in bytes. A deck cannot hold a larger image.
const PAGE_BYTES_MAX: usize = 16 << 20;
/// The maximum number of marks, clipping paths and groups on all pages. All are in memory at once.
const STEPS_MAX: usize = 2_000_000;
/// A PDF that begins with notes needs a slide for every so many pages, or it counts as only notes.
/// A single slide proves nothing, because LaTeX may add a page of its own to the notes.
const PAGES_PER_SLIDE_MAX: usize = 3;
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
    /// The `data:` URL of each image that several pages link to, counted from 0.
    pub images: Vec<String>,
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
    /// It has note pages without their slides.
    OnlyNotes,
    /// Its pages may have notes, and nothing tells which part of them is the slide.
    MayHaveNotes(Doubt),
    /// It needs a password.
    Encrypted,
    /// The file or its converted pages exceed this limit.
    TooLarge(Limit),
    /// It has this many pages.
    TooManyPages(usize),
    /// The page with this number has an image with too many pixels.
    ImageTooLarge(usize),
    /// The page with this number has too many letters and shapes, or is too large as an image.
    TooDetailed(usize),
}

/// A limit for a whole PDF.
#[derive(Debug, PartialEq, Eq)]
pub enum Limit {
    /// The size of the file.
    File,
    /// The size of its streams.
    Unpacked,
    /// The number of its letters and shapes.
    Steps,
    /// The number of points in its detailed drawings.
    Points,
    /// The size of the converted pages.
    Output,
    /// Their size with a copy of each shared image.
    Embedded,
}

impl fmt::Display for Limit {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (subject, number, unit) = match self {
            Limit::File => ("the file has", FILE_BYTES_MAX >> 20, "MB"),
            Limit::Unpacked => ("it has", UNPACKED_BYTES_MAX as usize >> 20, "MB unpacked"),
            Limit::Steps => (
                "it has",
                STEPS_MAX / 1_000_000,
                "million letters and shapes",
            ),
            Limit::Points => (
                "its drawings have",
                POINTS_MAX / 1_000_000,
                "million points",
            ),
            Limit::Output => ("its pages take", OUTPUT_BYTES_MAX >> 20, "MB as images"),
            Limit::Embedded => (
                "its pages take",
                EMBEDDED_BYTES_MAX >> 20,
                "MB as slides, each with its own copy of their images",
            ),
        };
        write!(out, "{subject} more than {number} {unit}")
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let smaller = "export it with smaller images, or split it";
        match self {
            Error::NotPdf => write!(out, "is not a PDF; export your slides as PDF"),
            Error::Incomplete => write!(out, "is incomplete; download or export it again"),
            Error::Damaged => write!(out, "is damaged; export it again"),
            Error::OnlyNotes => write!(
                out,
                "has the speaker's notes, but not their slides; import the PDF of the slides"
            ),
            Error::MayHaveNotes(Doubt {
                pages,
                halves: [usual, other],
            }) => write!(
                out,
                "may have the speaker's notes on {}; say which half is the slide with `--slide {}` \
                 or `--slide {}`, or publish the whole pages with `--slide whole`",
                describe_pages(pages),
                usual.name(),
                other.name()
            ),
            Error::Encrypted => {
                write!(out, "is password-protected; save a copy without a password")
            }
            Error::TooLarge(limit @ (Limit::Steps | Limit::Points)) => {
                write!(out, "is too large: {limit}; split it")
            }
            Error::TooLarge(limit) => write!(out, "is too large: {limit}; {smaller}"),
            Error::TooManyPages(n_pages) => {
                write!(
                    out,
                    "has {n_pages} pages, but the limit is {PAGES_MAX}; split it"
                )
            }
            Error::ImageTooLarge(page) => write!(
                out,
                "has an image of more than {} megapixels on page {page}, or more than {} in all \
                 images of that page; {smaller}",
                IMAGE_PIXELS_MAX / 1_000_000,
                PAGE_PIXELS_MAX / 1_000_000
            ),
            Error::TooDetailed(page) => write!(
                out,
                "has too much on page {page}: the limits are {PAGE_STEPS_MAX} letters and shapes, \
                 and {} MB as an image; replace its drawings with a PNG or JPEG",
                PAGE_BYTES_MAX >> 20
            ),
        }
    }
}

/// What the editor and the studio get for a PDF.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum Reply {
    /// It has been converted.
    Converted(Document),
    /// The author has to say which part of its pages is the slide.
    Question {
        /// The pages that may have notes, such as `pages 1–3`.
        doubtful: String,
        /// The names of the parts to choose from.
        parts: [&'static str; 3],
    },
}

/// Like [`convert`], but returns doubt about notes as a question. `part` is the answer, or empty.
///
/// # Errors
///
/// As for [`convert`], apart from that doubt.
pub fn convert_or_ask(bytes: Vec<u8>, part: &str) -> Result<Reply, Error> {
    match convert(bytes, SlidePart::from_name(part)) {
        Err(Error::MayHaveNotes(Doubt {
            pages,
            halves: [usual, other],
        })) => Ok(Reply::Question {
            doubtful: describe_pages(&pages),
            parts: [usual, other, SlidePart::Whole].map(SlidePart::name),
        }),
        result => result.map(Reply::Converted),
    }
}

/// Converts all pages of a PDF. `part` says where on each page the slide is.
///
/// # Errors
///
/// If the file is not a complete PDF that opens without a password, if it exceeds a limit, or if
/// its pages may have notes and there is no `part`.
pub fn convert(bytes: Vec<u8>, part: Option<SlidePart>) -> Result<Document, Error> {
    if bytes.len() > FILE_BYTES_MAX {
        return Err(Error::TooLarge(Limit::File));
    }

    let start = &bytes[..bytes.len().min(MARKER_DISTANCE_MAX)];
    if !contains_marker(start, b"%PDF-") {
        return Err(Error::NotPdf);
    }

    // The parser would repair a truncated file, and return its missing pages as empty ones.
    let end = &bytes[bytes.len().saturating_sub(MARKER_DISTANCE_MAX)..];
    if !contains_marker(end, b"%%EOF") {
        return Err(Error::Incomplete);
    }

    // The library trusts some numbers in the file, and a scan unwinds when it reaches a limit.
    match panic::catch_unwind(AssertUnwindSafe(|| convert_pages(bytes, part))) {
        Ok(result) => result,
        Err(cause) => Err(cause.downcast().map_or(Error::Damaged, |error| *error)),
    }
}

fn convert_pages(bytes: Vec<u8>, part: Option<SlidePart>) -> Result<Document, Error> {
    let pdf = open(bytes)?;
    let catalog = pdf.xref().get::<Dict<'_>>(pdf.xref().root_id());
    let catalog = catalog.unwrap_or_else(Dict::empty);
    let language = catalog.get::<PdfString<'_>>("Lang");
    let creator = decode_property(pdf.metadata().creator.as_deref());

    let scans = scan_pages(&pdf)?;
    let layouts = notes::find_layouts(&scans, &creator, part).map_err(Error::MayHaveNotes)?;
    if has_only_notes(&layouts) {
        return Err(Error::OnlyNotes);
    }

    let slides = crop_slides(&scans, &layouts);
    let mut warnings = Warnings::default();
    let (pages, images) = draw_slides(&pdf, &catalog, &slides, &layouts, &mut warnings)?;

    Ok(Document {
        author: decode_property(pdf.metadata().author.as_deref()),
        language: decode_property(language.as_ref().map(PdfString::as_bytes)),
        pages,
        images,
        notes: collect_notes(pdf.pages(), &scans, &slides, &layouts),
        warnings: warnings.into_sentences(),
    })
}

/// Parses a PDF, and checks the limits that do not depend on the contents of its pages.
fn open(bytes: Vec<u8>) -> Result<Pdf, Error> {
    let pdf = Pdf::new(bytes).map_err(|error| match error {
        LoadPdfError::Decryption(_) => Error::Encrypted,
        LoadPdfError::Invalid => Error::Damaged,
    })?;

    let n_pages = pdf.pages().len();
    if n_pages == 0 {
        return Err(Error::Damaged);
    }
    if n_pages > PAGES_MAX {
        return Err(Error::TooManyPages(n_pages));
    }
    if !streams::fit_when_unpacked(&pdf) {
        return Err(Error::TooLarge(Limit::Unpacked));
    }
    Ok(pdf)
}

fn scan_pages(pdf: &Pdf) -> Result<Vec<PageScan>, Error> {
    let cache = InterpreterCache::new();
    let mut regions = SharedRegions::default();
    let mut scans = Vec::new();
    let mut n_steps = 0;

    for (index, page) in pdf.pages().iter().enumerate() {
        let scan = scan::scan_page(page, index + 1, &cache, &mut regions);
        n_steps += scan.n_steps;
        if n_steps > STEPS_MAX {
            return Err(Error::TooLarge(Limit::Steps));
        }
        scans.push(scan);
    }
    Ok(scans)
}

fn has_only_notes(layouts: &[PageLayout]) -> bool {
    let n_slides = layouts
        .iter()
        .filter(|layout| layout.slide.is_some())
        .count();
    layouts[0].slide.is_none() && PAGES_PER_SLIDE_MAX * n_slides < layouts.len()
}

/// Returns the slide on each page, or `None` for a page that only has notes.
fn crop_slides<'s>(scans: &'s [PageScan], layouts: &[PageLayout]) -> Vec<Option<Slide<'s>>> {
    scans
        .iter()
        .zip(layouts)
        .map(|(scan, layout)| layout.slide.map(|area| Slide::new(scan, area)))
        .collect()
}

/// Returns the SVG of each slide and the images that they share. Records the problems of each page.
fn draw_slides<'a>(
    pdf: &'a Pdf,
    catalog: &Dict<'a>,
    slides: &[Option<Slide<'_>>],
    layouts: &[PageLayout],
    warnings: &mut Warnings,
) -> Result<(Vec<String>, Vec<String>), Error> {
    let footers: BTreeSet<String> = slides
        .iter()
        .flatten()
        .flat_map(Slide::list_footers)
        .collect();
    let slide_number = |index: usize| slides[..=index].iter().flatten().count();
    let slide_numbers = (0..slides.len()).map(slide_number).collect();
    let destinations = Destinations::new(pdf, catalog, slide_numbers);

    let cache = RenderCache::new();
    let mut rewriter = ImageRewriter::default();
    let mut svgs = Vec::new();
    let mut shared = SharedImages::default();
    let (mut n_own_bytes, mut n_embedded_bytes) = (0, 0);

    for (index, page) in pdf.pages().iter().enumerate() {
        let page_number = index + 1;
        if let Some(warning) = &layouts[index].warning {
            warnings.add(page_number, warning.clone());
        }
        let Some(slide) = &slides[index] else {
            continue;
        };

        let (links, has_media) = destinations.list_links(page, index);
        let (drawing, problems) = slide.draw(page, &cache, &footers);
        for problem in problems {
            warnings.add(page_number, problem);
        }
        if has_media {
            warnings.add(page_number, "embedded video or audio will not play".into());
        }

        let text_layer = TextLayer {
            slide,
            number: slide_number(index),
            links: &links,
        };
        let drawing = find_visible_pixels(&drawing, slide.area)
            .and_then(|visible| rewriter.rewrite_images(&drawing, &visible))
            .ok_or(Error::TooDetailed(page_number))?;
        let text_layer = text_layer.to_string() + "</svg>\n";
        let svg = shared.link_images(&drawing) + &text_layer;

        let n_bytes = drawing.len() + text_layer.len();
        n_embedded_bytes += n_bytes;
        n_own_bytes += svg.len();
        if n_bytes > PAGE_BYTES_MAX {
            return Err(Error::TooDetailed(page_number));
        }
        if n_own_bytes + shared.count_bytes() > OUTPUT_BYTES_MAX {
            return Err(Error::TooLarge(Limit::Output));
        }
        // A slide has its page in Base64.
        if n_embedded_bytes / 3 * 4 > EMBEDDED_BYTES_MAX {
            return Err(Error::TooLarge(Limit::Embedded));
        }
        svgs.push(svg);
    }

    let images = shared.embed_unshared_images(&mut svgs);
    if svgs.iter().chain(&images).map(String::len).sum::<usize>() > OUTPUT_BYTES_MAX {
        return Err(Error::TooLarge(Limit::Output));
    }
    Ok((svgs, images))
}

/// Returns the notes of each slide: those on its own page, and those on the note pages after it.
fn collect_notes(
    pages: &[Page<'_>],
    scans: &[PageScan],
    slides: &[Option<Slide<'_>>],
    layouts: &[PageLayout],
) -> Vec<String> {
    let mut notes_by_slide = Vec::new();
    let mut pending = Vec::new();

    for (index, page) in pages.iter().enumerate() {
        pending.extend(comments::list_comments(page));
        if let Some(area) = layouts[index].notes {
            pending.push(Slide::new(&scans[index], area).plain_text());
        }

        if let Some(slide) = &slides[index] {
            notes_by_slide.push(String::new());
            // Without notes, the second screen may repeat the slide.
            pending.retain(|note| *note != slide.plain_text());
        }

        // Notes that come before the first slide stay pending until then.
        if let Some(notes) = notes_by_slide.last_mut() {
            let joined = format!("{notes}\n\n{}", pending.join("\n\n"));
            *notes = joined.trim().to_string();
            pending.clear();
        }
    }
    notes_by_slide
}

/// Decodes a property of the document as a single line. A missing one is empty.
fn decode_property(bytes: Option<&[u8]>) -> String {
    let text = decode_text_string(bytes.unwrap_or_default());
    text.trim().replace('\n', " ")
}

fn contains_marker(bytes: &[u8], marker: &[u8]) -> bool {
    bytes.windows(marker.len()).any(|window| window == marker)
}
