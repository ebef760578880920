//! Finds the speaker's notes: on a second screen, on pages of their own, or in annotations.

use crate::scan::{MarkKind, PageScan};
use crate::strings::decode_text_string;
use hayro_svg::hayro_interpret::kurbo::Rect;
use hayro_svg::hayro_syntax::object::{Array, Dict, Name, String as PdfString};
use hayro_svg::hayro_syntax::page::Page;

/// The ratio of width to height above which a page is wider than any single screen.
const DOUBLE_PAGE_RATIO: f64 = 2.5;
/// The programs that can put notes beside a slide.
const TYPESETTERS: [&str; 3] = ["TeX", "Typst", "Touying"];
/// The sizes of the small copy of a slide in the corner of Beamer's note pages.
const THUMBNAIL_SCALES: [f64; 2] = [0.25, 0.125];
/// The annotations whose contents are no comment, but a description or the visible text.
const NO_COMMENTS: [&str; 7] = [
    "FreeText",
    "Link",
    "Movie",
    "Popup",
    "RichMedia",
    "Screen",
    "Widget",
];
/// The flags of an annotation that is not shown on a screen.
const NOT_SHOWN: u32 = 0b10_0010;

/// The parts of a page.
pub struct PageLayout {
    /// What the audience sees. `None` if the page only has notes on the slide before it.
    pub slide: Option<Rect>,
    pub notes: Option<Rect>,
}

/// Divides each page. `creator` is the program that wrote the PDF.
pub fn find_layouts(scans: &[PageScan], creator: &str) -> Vec<PageLayout> {
    let is_typeset = TYPESETTERS.iter().any(|it| creator.contains(it));
    // The notes are on the same side of all pages, but a page without any may lack the thumbnail.
    let has_notes = |side: &usize| {
        scans
            .iter()
            .any(|it| below_thumbnail(it, halves(it.area)[*side][1]).is_some())
    };
    let side = (0..4).find(has_notes);

    let layout = |(index, scan): (usize, &PageScan)| {
        let is_double = scan.area.width() > DOUBLE_PAGE_RATIO * scan.area.height();
        if let Some(side) = side.or((is_double && is_typeset).then_some(0)) {
            let [slide, notes] = halves(scan.area)[side];
            let notes = below_thumbnail(scan, notes).or(Some(notes));
            return PageLayout {
                slide: Some(slide),
                notes,
            };
        }
        let notes = below_thumbnail(scan, scan.area).filter(|_| index > 0);
        PageLayout {
            slide: notes.is_none().then_some(scan.area),
            notes,
        }
    };
    scans.iter().enumerate().map(layout).collect()
}

/// The slide and the notes, if those are on the right, on the left, below or above.
fn halves(page: Rect) -> [[Rect; 2]; 4] {
    let (x, y) = page.center().into();
    let (left, right) = (Rect { x1: x, ..page }, Rect { x0: x, ..page });
    let (top, bottom) = (Rect { y1: y, ..page }, Rect { y0: y, ..page });
    [[left, right], [right, left], [top, bottom], [bottom, top]]
}

/// If an area has the header of a Beamer note page, returns the rest of it.
fn below_thumbnail(scan: &PageScan, area: Rect) -> Option<Rect> {
    let has_box = |wanted: Rect| {
        let sides = |it: Rect| [it.x0, it.y0, it.x1, it.y1];
        let mut fills = scan
            .marks
            .iter()
            .filter(|it| matches!(it.kind, MarkKind::Fill));
        fills.any(|fill| (0..4).all(|it| (sides(fill.bounds)[it] - sides(wanted)[it]).abs() < 0.2))
    };
    THUMBNAIL_SCALES.into_iter().find_map(|scale| {
        let (x0, y1) = (
            area.x1 - scale * area.width(),
            area.y0 + scale * area.height(),
        );
        let has_header = has_box(Rect { y1, ..area }) && has_box(Rect { x0, y1, ..area });
        has_header.then_some(Rect { y0: y1, ..area })
    })
}

/// Returns the texts of the sticky notes and other comments on a page.
pub fn list_comments(page: &Page<'_>) -> Vec<String> {
    let annotations = page.raw().get::<Array<'_>>("Annots");
    let comment = |annotation: Dict<'_>| {
        let kind = annotation.get::<Name<'_>>("Subtype")?;
        let is_shown = annotation.get::<u32>("F").unwrap_or(0) & NOT_SHOWN == 0;
        let text = annotation.get::<PdfString<'_>>("Contents")?;
        (!is_shown || !NO_COMMENTS.contains(&kind.as_str()))
            .then(|| decode_text_string(text.as_bytes()))
    };
    let annotations = annotations.iter().flat_map(Array::iter::<Dict<'_>>);
    annotations.filter_map(comment).collect()
}
