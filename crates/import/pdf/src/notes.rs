//! Divides pages into slides and the speaker's notes, which may be on a second screen or on pages
//! of their own.
//!
//! A PDF does not mark its notes, so we go by the best evidence there is:
//!
//! 1. the part of the page that the lecturer has chosen;
//! 2. the header of Beamer's note pages, which has a thumbnail of the slide;
//! 3. the missing background of Beamer's plain note pages.
//!
//! Any other page with room for a slide and its notes is refused, because a wrong guess would
//! publish them.

use self::SlidePart::{Bottom, Left, Right, Top, Whole};
use crate::mark::{Mark, MarkKind};
use crate::scan::PageScan;
use hayro_svg::hayro_interpret::kurbo::{Point, Rect};

/// The ratio of width to height above which a page is wider than any single screen.
const DOUBLE_PAGE_RATIO: f64 = 2.45;
/// The ratio up to which a page is taller than any single screen.
const TALL_PAGE_RATIO: f64 = 1.05;
/// How far the edges of a background may be from those of its slide, in points.
const BACKGROUND_TOLERANCE: f64 = 2.0;
/// How far the boxes in the header of a note page may be from their expected places, in points.
const HEADER_TOLERANCE: f64 = 0.2;
/// The sizes of the small copy of a slide in the corner of Beamer's note pages.
const THUMBNAIL_SCALES: [f64; 2] = [0.25, 0.125];
/// Where the first mark of a plain note page begins, in points: at a margin of 1 cm or indented as
/// in a list, and at the very top.
const NOTE_START: Rect = Rect::new(26.0, -1.0, 60.0, 24.0);

const NOTES_KEPT: &str = "the text is in the speaker's notes, without pictures or formatting";

/// The part of each page that the audience sees. The other half has the speaker's notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlidePart {
    /// The left half.
    Left,
    /// The right half.
    Right,
    /// The top half.
    Top,
    /// The bottom half.
    Bottom,
    /// All of the page.
    Whole,
}

impl SlidePart {
    /// All parts, the halves first.
    pub const ALL: [SlidePart; 5] = [Left, Right, Top, Bottom, Whole];

    /// Returns the word for it in messages and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Left => "left",
            Right => "right",
            Top => "top",
            Bottom => "bottom",
            Whole => "whole",
        }
    }

    /// Returns the part with this name.
    pub fn from_name(name: &str) -> Option<SlidePart> {
        SlidePart::ALL.into_iter().find(|part| part.name() == name)
    }

    fn opposite(self) -> SlidePart {
        match self {
            Left => Right,
            Right => Left,
            Top => Bottom,
            Bottom => Top,
            Whole => Whole,
        }
    }

    /// Returns this part of a page.
    fn crop(self, page: Rect) -> Rect {
        let Point { x, y } = page.center();
        match self {
            Left => Rect { x1: x, ..page },
            Right => Rect { x0: x, ..page },
            Top => Rect { y1: y, ..page },
            Bottom => Rect { y0: y, ..page },
            Whole => page,
        }
    }
}

/// The parts of a page.
pub struct PageLayout {
    /// What the audience sees. `None` if the page only has notes on the slide before it.
    pub slide: Option<Rect>,
    /// What only the speaker sees.
    pub notes: Option<Rect>,
    /// What the lecturer should know about this division.
    pub warning: Option<String>,
}

/// The pages that may have notes beside or below their slide.
#[derive(Debug, PartialEq, Eq)]
pub struct Doubt {
    /// Their numbers.
    pub pages: Vec<usize>,
    /// The halves of the first one, beginning with that which usually is the slide.
    pub halves: [SlidePart; 2],
}

/// Divides each page, as `chosen` or else as it looks. `creator` is the program that wrote the PDF.
pub fn find_layouts(
    scans: &[PageScan],
    creator: &str,
    chosen: Option<SlidePart>,
) -> Result<Vec<PageLayout>, Doubt> {
    let part = match chosen.or_else(|| find_half_by_header(scans)) {
        Some(part) => part,
        None => find_doubt(scans).map_or(Ok(Whole), Err)?,
    };
    // Beamer paints a background on every slide, but none on a note page, whatever its template.
    let may_have_plain_notes =
        chosen.is_none() && creator.contains("Beamer") && scans.iter().any(has_background);

    let mut layouts = Vec::new();
    for (index, scan) in scans.iter().enumerate() {
        let layout = if part != Whole {
            split_page(scan, part)
        } else if let Some(notes) = find_area_below_header(scan, scan.area) {
            note_page(notes)
        } else if may_have_plain_notes && index > 0 && looks_like_plain_notes(scan) {
            note_page(scan.area)
        } else {
            slide_page(scan.area)
        };
        layouts.push(layout);
    }
    Ok(layouts)
}

/// Returns the layout of a page that only has notes.
fn note_page(notes: Rect) -> PageLayout {
    PageLayout {
        slide: None,
        notes: Some(notes),
        warning: Some(format!("the note pages are not published; {NOTES_KEPT}")),
    }
}

/// Returns the layout of a page that is published as a whole.
fn slide_page(page: Rect) -> PageLayout {
    PageLayout {
        slide: Some(page),
        notes: None,
        warning: None,
    }
}

/// Returns the layout of a page that has its slide in `half`, and notes in the other half.
fn split_page(scan: &PageScan, half: SlidePart) -> PageLayout {
    let notes = half.opposite().crop(scan.area);
    let slide = half.name();
    let other = half.opposite().name();
    PageLayout {
        slide: Some(half.crop(scan.area)),
        notes: find_area_below_header(scan, notes).or(Some(notes)),
        warning: Some(format!(
            "the {slide} half is the slide, and the {other} half is not published; {NOTES_KEPT}"
        )),
    }
}

/// If a page has the shape of two screens, returns the one that usually has the slide.
fn usual_half(page: Rect) -> Option<SlidePart> {
    match page.width() / page.height() {
        ratio if ratio > DOUBLE_PAGE_RATIO => Some(Left),
        ratio if ratio < TALL_PAGE_RATIO => Some(Top),
        _ => None,
    }
}

/// Returns the half that has the slide, if the other half has Beamer's header on any page. The
/// notes are on the same side of all pages, but a page without any may lack the header.
fn find_half_by_header(scans: &[PageScan]) -> Option<SlidePart> {
    for half in [Left, Right, Top, Bottom] {
        for scan in scans {
            let notes = half.opposite().crop(scan.area);
            if find_area_below_header(scan, notes).is_some() {
                return Some(half);
            }
        }
    }
    None
}

/// Returns the pages that have the shape of two screens, and something on each.
fn find_doubt(scans: &[PageScan]) -> Option<Doubt> {
    let mut doubt = None;
    for (index, scan) in scans.iter().enumerate() {
        if let Some(usual) = usual_half(scan.area)
            && let halves = [usual, usual.opposite()]
            && halves.iter().all(|half| has_content(scan, *half))
        {
            let pages = Vec::new();
            doubt
                .get_or_insert(Doubt { pages, halves })
                .pages
                .push(index + 1);
        }
    }
    doubt
}

/// Whether a half of a page has more than the background. A scan is an image of the whole page.
fn has_content(scan: &PageScan, half: SlidePart) -> bool {
    let area = half.crop(scan.area);
    scan.marks.iter().any(|mark| {
        let is_background = matches!(mark.kind, MarkKind::Fill)
            && is_same_box(mark.bounds, scan.area, BACKGROUND_TOLERANCE);
        !is_background && mark.bounds.overlaps(area)
    })
}

/// Whether a page looks like a note page of Beamer that has no header.
fn looks_like_plain_notes(scan: &PageScan) -> bool {
    let starts_notes = |mark: &Mark| NOTE_START.contains(mark.bounds.origin());
    !has_background(scan) && scan.marks.first().is_some_and(starts_notes)
}

/// Whether a shape or an image fills exactly the page.
fn has_background(scan: &PageScan) -> bool {
    scan.marks
        .iter()
        .any(|mark| !mark.is_glyph() && is_same_box(mark.bounds, scan.area, BACKGROUND_TOLERANCE))
}

/// If an area has the header of a Beamer note page, returns the rest of it. That header is a bar
/// along the top, with a thumbnail of the slide at its right end.
fn find_area_below_header(scan: &PageScan, area: Rect) -> Option<Rect> {
    for scale in THUMBNAIL_SCALES {
        let bar = Rect {
            y1: area.y0 + scale * area.height(),
            ..area
        };
        let thumbnail = Rect {
            x0: area.x1 - scale * area.width(),
            ..bar
        };
        if has_filled_box(scan, bar) && has_filled_box(scan, thumbnail) {
            return Some(Rect { y0: bar.y1, ..area });
        }
    }
    None
}

fn has_filled_box(scan: &PageScan, bounds: Rect) -> bool {
    scan.marks.iter().any(|mark| {
        matches!(mark.kind, MarkKind::Fill) && is_same_box(mark.bounds, bounds, HEADER_TOLERANCE)
    })
}

fn is_same_box(one: Rect, other: Rect, tolerance: f64) -> bool {
    (one.x0 - other.x0).abs() < tolerance
        && (one.y0 - other.y0).abs() < tolerance
        && (one.x1 - other.x1).abs() < tolerance
        && (one.y1 - other.y1).abs() < tolerance
}
